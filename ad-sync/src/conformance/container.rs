//! The rules that every storage container must keep, as a test suite.

use super::{ConformanceError, expect_eq};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{ContainerContent, ContainerError, Fence, StorageContainer};
use passquorum_domain::types::blob::Blob;

/// An administrator who edits the container by hand.
#[async_methods]
pub trait ExternalEditor: Send + Sync {
    /// Replaces the document and keeps the fence.
    async fn replace_document(&self, document: &[u8]);
    /// Deletes the container.
    async fn remove(&self);
}

/// One container that does not exist yet, as each of these sees it.
pub struct ContainerFixture<'a> {
    pub node: &'a dyn StorageContainer,
    /// Another node of the same realm as `one`.
    pub peer: &'a dyn StorageContainer,
    /// A node of another realm that is configured with the same container.
    pub foreign_node: &'a dyn StorageContainer,
    pub editor: &'a dyn ExternalEditor,
}

/// # Errors
/// The first broken rule.
pub async fn verify(fixture: &ContainerFixture<'_>) -> Result<(), ConformanceError> {
    let first = fixture.check_creation().await?;
    let second = fixture.check_fence_order(first).await?;
    let last = fixture.check_races(second).await?;
    fixture.check_foreign_realm(last).await?;
    fixture.check_external_edits(last).await
}

const RACE_ROUNDS: u64 = 25;
/// Larger than one packet, and than any attribute with a size limit takes.
const LARGE_DOCUMENT_BYTES: usize = 300 * 1024;

fn fence(term: u64, index: u64) -> Fence {
    Fence { term, index }
}

fn document(text: &str) -> Blob {
    Blob::from(text.as_bytes())
}

impl ContainerFixture<'_> {
    async fn check_creation(&self) -> Result<Fence, ConformanceError> {
        expect_eq("reading a missing container returns nothing", &read_content(self.node).await?, &None)?;
        let rule = "a missing container has no fence to replace";
        expect_conflict(
            rule,
            self.node.compare_and_swap(Some(fence(1, 1)), fence(1, 2), &document("x")).await,
        )?;
        expect_eq(rule, &read_content(self.node).await?, &None)?;

        let rule = "of two first writers one wins, and the other gets an error";
        self.write_concurrently(rule, None, [fence(1, 5), fence(2, 6)]).await
    }

    async fn check_fence_order(&self, first: Fence) -> Result<Fence, ConformanceError> {
        let rule = "a higher fence replaces a lower one of any node, and the document is kept byte for byte";
        let second = fence(3, 7);
        let large = document(&"\u{e4}\0".repeat(LARGE_DOCUMENT_BYTES / 3));
        expect_ok(rule, self.peer.compare_and_swap(Some(first), second, &large).await)?;
        self.expect_content(rule, second, &large).await?;

        let rule = "a write with a fence below the one that was read is refused";
        let stale = self.node.compare_and_swap(Some(second), fence(2, 900), &document("old")).await;
        expect_eq(rule, &stale, &Err(ContainerError::Stale { found: second, attempted: fence(2, 900) }))?;
        let rule = "a write over a fence that has changed since it was read is refused, with any new fence";
        for late in [fence(2, 6), fence(3, 1), fence(9, 9)] {
            expect_conflict(rule, self.node.compare_and_swap(Some(first), late, &document("late")).await)?;
        }
        let rule = "a writer that read no container does not overwrite an existing one";
        for late in [first, fence(9, 9)] {
            expect_conflict(rule, self.node.compare_and_swap(None, late, &document("late")).await)?;
        }
        self.expect_content(rule, second, &large).await?;
        Ok(second)
    }

    async fn check_races(&self, start: Fence) -> Result<Fence, ConformanceError> {
        let rule = "of two writers that read the same fence one wins, with the lower or the higher new fence";
        let mut last = start;
        for step in 1..=RACE_ROUNDS {
            let fences = [fence(10 + step, 1 + step % 2), fence(10 + step, 2 - step % 2)];
            last = self.write_concurrently(rule, Some(last), fences).await?;
        }
        Ok(last)
    }

    /// Both nodes write at once, each with its fence as the document. Returns the fence of the winner.
    async fn write_concurrently(
        &self,
        rule: &'static str,
        expected: Option<Fence>,
        fences: [Fence; 2],
    ) -> Result<Fence, ConformanceError> {
        let [left, right] = fences;
        let documents = [document(&left.to_string()), document(&right.to_string())];
        let [left_document, right_document] = &documents;
        let (one, other) = tokio::join!(
            self.node.compare_and_swap(expected, left, left_document),
            self.peer.compare_and_swap(expected, right, right_document)
        );
        let (winner, loser_result, winning_document) = match one {
            Ok(()) => (left, other, left_document),
            loser_result => {
                expect_ok(rule, other)?;
                (right, loser_result, right_document)
            }
        };
        expect_conflict(rule, loser_result)?;
        self.expect_content(rule, winner, winning_document).await?;
        Ok(winner)
    }

    async fn check_foreign_realm(&self, last: Fence) -> Result<(), ConformanceError> {
        let rule = "another realm's container is foreign, and is never overwritten";
        let before = read_content(self.node).await?;
        match self.foreign_node.read().await {
            Err(ContainerError::Foreign(_)) => {}
            other => return Err(ConformanceError { rule, observed: format!("{other:?}") }),
        }
        for expected in [None, Some(last)] {
            expect_conflict(
                rule,
                self.foreign_node.compare_and_swap(expected, fence(999, 9), &document("stranger")).await,
            )?;
        }
        expect_eq(rule, &read_content(self.node).await?, &before)
    }

    async fn check_external_edits(&self, last: Fence) -> Result<(), ConformanceError> {
        let rule = "a document that an administrator changed can be restored under the same fence";
        self.editor.replace_document(b"edited").await;
        self.expect_content(rule, last, &document("edited")).await?;
        expect_ok(rule, self.node.compare_and_swap(Some(last), last, &document("right")).await)?;
        self.expect_content(rule, last, &document("right")).await?;

        let rule = "a container that an administrator deleted is read as missing, and can be created again";
        self.editor.remove().await;
        expect_eq(rule, &read_content(self.peer).await?, &None)?;
        expect_conflict(
            rule,
            self.node.compare_and_swap(Some(last), fence(200, 1), &document("late")).await,
        )?;
        expect_eq(rule, &read_content(self.peer).await?, &None)?;
        expect_ok(rule, self.peer.compare_and_swap(None, fence(200, 2), &document("again")).await)?;
        self.expect_content(rule, fence(200, 2), &document("again")).await
    }

    async fn expect_content(
        &self,
        rule: &'static str,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), ConformanceError> {
        let expected = Some(ContainerContent { fence, document: document.clone() });
        for reader in [self.node, self.peer] {
            expect_eq(rule, &read_content(reader).await?, &expected)?;
        }
        Ok(())
    }
}

async fn read_content(
    container: &dyn StorageContainer,
) -> Result<Option<ContainerContent>, ConformanceError> {
    let rule = "a container can be read";
    container
        .read()
        .await
        .map_err(|error| ConformanceError { rule, observed: format!("{error} ({error:?})") })
}

fn expect_ok(rule: &'static str, outcome: Result<(), ContainerError>) -> Result<(), ConformanceError> {
    outcome.map_err(|error| ConformanceError { rule, observed: format!("{error} ({error:?})") })
}

/// Expects that the container refused the write, since its fence was not the expected one.
fn expect_conflict(rule: &'static str, outcome: Result<(), ContainerError>) -> Result<(), ConformanceError> {
    expect_eq(rule, &outcome, &Err(ContainerError::Changed))
}
