//! The messages with which a node copies a voter's store. They contain names, so only nodes that hold keys exchange them.

use crate::row::{EntryRow, StoreHead};
use crate::store::HistoryStore;
use passquorum_domain::ports::history::CensusUser;
use passquorum_domain::types::ids::KeyedHash;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// An answer ends with the item that passes this size, so that it does not delay proposals on its connection.
const RESPONSE_TARGET_BYTES: usize = 256 * 1024;
const MAX_RESPONSE_ITEMS: usize = 400;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum HistoryCopyRequest {
    EntriesAfter(Option<StoreHead>),
    UsersAfter(Option<KeyedHash>),
}

/// Answers a peer's question. Returns `None` if the question or the store cannot be read.
pub async fn answer(store: &dyn HistoryStore, question: &[u8]) -> Option<Vec<u8>> {
    match serde_json::from_slice(question).ok()? {
        HistoryCopyRequest::EntriesAfter(head) => {
            lines(&store.following(head, MAX_RESPONSE_ITEMS).await.ok()?)
        }
        HistoryCopyRequest::UsersAfter(subject) => {
            lines(&store.users(subject, MAX_RESPONSE_ITEMS).await.ok()?)
        }
    }
}

/// Asks for the rows that a store with this head lacks.
pub async fn entries<F>(head: Option<StoreHead>, ask: impl FnOnce(Vec<u8>) -> F) -> Option<Vec<EntryRow>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    items(&ask(serde_json::to_vec(&HistoryCopyRequest::EntriesAfter(head)).ok()?).await?)
}

/// Asks for the users after a subject.
pub async fn users<F>(after: Option<KeyedHash>, ask: impl FnOnce(Vec<u8>) -> F) -> Option<Vec<CensusUser>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    items(&ask(serde_json::to_vec(&HistoryCopyRequest::UsersAfter(after)).ok()?).await?)
}

fn lines(items: &[impl Serialize]) -> Option<Vec<u8>> {
    let mut written = Vec::new();
    for item in items {
        serde_json::to_writer(&mut written, item).ok()?;
        written.push(b'\n');
        if written.len() > RESPONSE_TARGET_BYTES {
            break;
        }
    }
    Some(written)
}

fn items<T: DeserializeOwned>(answer: &[u8]) -> Option<Vec<T>> {
    serde_json::Deserializer::from_slice(answer).into_iter().collect::<Result<_, _>>().ok()
}
