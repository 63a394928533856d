//! The rules that every storage container must keep, as a test suite.

use super::{ConformanceError, same};
use async_trait::async_trait;
use passquorum_domain::ports::{ContainerContent, ContainerError, Fence, StorageContainer};
use passquorum_domain::types::blob::Blob;

/// An administrator who edits the container by hand.
#[async_trait]
pub trait ExternalEditor: Send + Sync {
    /// Replaces the document and keeps the fence.
    async fn replace_document(&self, document: &[u8]);
    /// Deletes the container.
    async fn remove(&self);
}

/// One container that does not exist yet, as each of these sees it.
pub struct ContainerFixture<'a> {
    pub one: &'a dyn StorageContainer,
    /// Another node of the same realm as `one`.
    pub other: &'a dyn StorageContainer,
    /// A node of another realm that is configured with the same container.
    pub stranger: &'a dyn StorageContainer,
    pub editor: &'a dyn ExternalEditor,
}

/// # Errors
/// The first broken rule.
pub async fn verify(parties: &ContainerFixture<'_>) -> Result<(), ConformanceError> {
    let first = parties.beginning().await?;
    let second = parties.order(first).await?;
    let last = parties.race(second).await?;
    parties.stranger(last).await?;
    parties.editor(last).await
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
    async fn beginning(&self) -> Result<Fence, ConformanceError> {
        same("reading a missing container returns nothing", &held(self.one).await?, &None)?;
        let rule = "a missing container has no fence to replace";
        refused(rule, self.one.swap(Some(fence(1, 1)), fence(1, 2), &document("x")).await)?;
        same(rule, &held(self.one).await?, &None)?;

        let rule = "of two first writers one wins, and the other gets an error";
        self.contest(rule, None, [fence(1, 5), fence(2, 6)]).await
    }

    async fn order(&self, first: Fence) -> Result<Fence, ConformanceError> {
        let rule = "a higher fence replaces a lower one of any node, and the document is kept byte for byte";
        let second = fence(3, 7);
        let large = document(&"\u{e4}\0".repeat(LARGE_DOCUMENT_BYTES / 3));
        done(rule, self.other.swap(Some(first), second, &large).await)?;
        self.holds(rule, second, &large).await?;

        let rule = "a write with a fence below the one that was read is refused";
        let stale = self.one.swap(Some(second), fence(2, 900), &document("old")).await;
        same(rule, &stale, &Err(ContainerError::Stale { found: second, own: fence(2, 900) }))?;
        let rule = "a write over a fence that has changed since it was read is refused, with any new fence";
        for late in [fence(2, 6), fence(3, 1), fence(9, 9)] {
            refused(rule, self.one.swap(Some(first), late, &document("late")).await)?;
        }
        let rule = "a writer that read no container does not overwrite an existing one";
        for late in [first, fence(9, 9)] {
            refused(rule, self.one.swap(None, late, &document("late")).await)?;
        }
        self.holds(rule, second, &large).await?;
        Ok(second)
    }

    async fn race(&self, start: Fence) -> Result<Fence, ConformanceError> {
        let rule = "of two writers that read the same fence one wins, with the lower or the higher new fence";
        let mut last = start;
        for step in 1..=RACE_ROUNDS {
            let fences = [fence(10 + step, 1 + step % 2), fence(10 + step, 2 - step % 2)];
            last = self.contest(rule, Some(last), fences).await?;
        }
        Ok(last)
    }

    /// Both nodes write at once, each with its fence as the document. Returns the fence of the winner.
    async fn contest(
        &self,
        rule: &'static str,
        seen: Option<Fence>,
        fences: [Fence; 2],
    ) -> Result<Fence, ConformanceError> {
        let [left, right] = fences;
        let documents = [document(&left.to_string()), document(&right.to_string())];
        let [of_left, of_right] = &documents;
        let (one, other) =
            tokio::join!(self.one.swap(seen, left, of_left), self.other.swap(seen, right, of_right));
        let (kept, lost, shown) = match one {
            Ok(()) => (left, other, of_left),
            lost => {
                done(rule, other)?;
                (right, lost, of_right)
            }
        };
        refused(rule, lost)?;
        self.holds(rule, kept, shown).await?;
        Ok(kept)
    }

    async fn stranger(&self, last: Fence) -> Result<(), ConformanceError> {
        let rule = "another realm's container is foreign, and is never overwritten";
        let before = held(self.one).await?;
        match self.stranger.read().await {
            Err(ContainerError::Foreign(_)) => {}
            other => return Err(ConformanceError { rule, seen: format!("{other:?}") }),
        }
        for seen in [None, Some(last)] {
            refused(rule, self.stranger.swap(seen, fence(999, 9), &document("stranger")).await)?;
        }
        same(rule, &held(self.one).await?, &before)
    }

    async fn editor(&self, last: Fence) -> Result<(), ConformanceError> {
        let rule = "a document that an administrator changed can be restored under the same fence";
        self.editor.replace_document(b"edited").await;
        self.holds(rule, last, &document("edited")).await?;
        done(rule, self.one.swap(Some(last), last, &document("right")).await)?;
        self.holds(rule, last, &document("right")).await?;

        let rule = "a container that an administrator deleted is read as missing, and can be created again";
        self.editor.remove().await;
        same(rule, &held(self.other).await?, &None)?;
        refused(rule, self.one.swap(Some(last), fence(200, 1), &document("late")).await)?;
        same(rule, &held(self.other).await?, &None)?;
        done(rule, self.other.swap(None, fence(200, 2), &document("again")).await)?;
        self.holds(rule, fence(200, 2), &document("again")).await
    }

    async fn holds(&self, rule: &'static str, fence: Fence, document: &Blob) -> Result<(), ConformanceError> {
        let expected = Some(ContainerContent { fence, document: document.clone() });
        for reader in [self.one, self.other] {
            same(rule, &held(reader).await?, &expected)?;
        }
        Ok(())
    }
}

async fn held(container: &dyn StorageContainer) -> Result<Option<ContainerContent>, ConformanceError> {
    let rule = "a container can be read";
    container.read().await.map_err(|error| ConformanceError { rule, seen: format!("{error} ({error:?})") })
}

fn done(rule: &'static str, outcome: Result<(), ContainerError>) -> Result<(), ConformanceError> {
    outcome.map_err(|error| ConformanceError { rule, seen: format!("{error} ({error:?})") })
}

/// Expects that the container refused the write, since its fence was not the expected one.
fn refused(rule: &'static str, outcome: Result<(), ContainerError>) -> Result<(), ConformanceError> {
    same(rule, &outcome, &Err(ContainerError::Changed))
}
