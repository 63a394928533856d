//! The messages with which a node copies a voter's store. They contain names, so only nodes that hold keys exchange them.

use crate::row::{EntryRow, StoreHead};
use crate::store::HistoryStore;
use passquorum_domain::ports::history::{CensusUser, FullRecord};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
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
    CensusSummary,
    PendingAfter(u64),
}

/// Enough of a store's census to tell that another store's differs.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CensusSummary {
    users: u64,
    latest: Option<Timestamp>,
}

impl CensusSummary {
    pub async fn read(store: &dyn HistoryStore) -> Option<Self> {
        Some(Self { users: store.count_users().await.ok()?, latest: store.last_census_at().await.ok()? })
    }

    pub async fn fetch<F>(send: impl FnOnce(Vec<u8>) -> F) -> Option<Self>
    where
        F: Future<Output = Option<Vec<u8>>>,
    {
        serde_json::from_slice(&send(serde_json::to_vec(&HistoryCopyRequest::CensusSummary).ok()?).await?)
            .ok()
    }
}

/// Answers a peer's question. Returns `None` if the question or the store cannot be read.
pub async fn handle_request(store: &dyn HistoryStore, request: &[u8]) -> Option<Vec<u8>> {
    match serde_json::from_slice(request).ok()? {
        HistoryCopyRequest::EntriesAfter(head) => {
            encode_items(&store.rows_after_head(head, MAX_RESPONSE_ITEMS).await.ok()?)
        }
        HistoryCopyRequest::CensusSummary => encode_items(&[CensusSummary::read(store).await?]),
        HistoryCopyRequest::PendingAfter(seq) => {
            encode_items(&store.pending_after(seq, MAX_RESPONSE_ITEMS).await.ok()?)
        }
        HistoryCopyRequest::UsersAfter(subject) => {
            encode_items(&store.users_after(subject, MAX_RESPONSE_ITEMS).await.ok()?)
        }
    }
}

/// Asks for the rows that a store with this head lacks.
pub async fn fetch_entries<F>(
    head: Option<StoreHead>,
    send: impl FnOnce(Vec<u8>) -> F,
) -> Option<Vec<EntryRow>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    decode_items(&send(serde_json::to_vec(&HistoryCopyRequest::EntriesAfter(head)).ok()?).await?)
}

/// Asks for the users after a subject.
pub async fn fetch_users<F>(
    after: Option<KeyedHash>,
    send: impl FnOnce(Vec<u8>) -> F,
) -> Option<Vec<CensusUser>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    decode_items(&send(serde_json::to_vec(&HistoryCopyRequest::UsersAfter(after)).ok()?).await?)
}

/// Asks for the records after a number that the store keeps whole for webhooks.
pub async fn fetch_pending<F>(after: u64, send: impl FnOnce(Vec<u8>) -> F) -> Option<Vec<FullRecord>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    decode_items(&send(serde_json::to_vec(&HistoryCopyRequest::PendingAfter(after)).ok()?).await?)
}

fn encode_items(items: &[impl Serialize]) -> Option<Vec<u8>> {
    let mut output = Vec::new();
    for item in items {
        serde_json::to_writer(&mut output, item).ok()?;
        output.push(b'\n');
        if output.len() > RESPONSE_TARGET_BYTES {
            break;
        }
    }
    Some(output)
}

fn decode_items<T: DeserializeOwned>(response: &[u8]) -> Option<Vec<T>> {
    serde_json::Deserializer::from_slice(response).into_iter().collect::<Result<_, _>>().ok()
}
