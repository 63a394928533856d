//! The messages with which a node copies a voter's store. They contain names, so only nodes that hold keys exchange them.

use crate::row::{Head, Row};
use crate::store::Store;
use passquorum_domain::ports::history::CountedUser;
use passquorum_domain::types::ids::KeyedHash;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// An answer ends with the item that passes this size, so that it does not delay proposals on its connection.
const BYTES: usize = 256 * 1024;
const ITEMS: usize = 400;

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Question {
    EntriesAfter(Option<Head>),
    UsersAfter(Option<KeyedHash>),
}

/// Answers a peer's question. Returns `None` if the question or the store cannot be read.
pub async fn answer(store: &dyn Store, question: &[u8]) -> Option<Vec<u8>> {
    match serde_json::from_slice(question).ok()? {
        Question::EntriesAfter(head) => lines(&store.following(head, ITEMS).await.ok()?),
        Question::UsersAfter(subject) => lines(&store.users(subject, ITEMS).await.ok()?),
    }
}

/// Asks for the rows that a store with this head lacks.
pub async fn entries<F>(head: Option<Head>, ask: impl FnOnce(Vec<u8>) -> F) -> Option<Vec<Row>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    items(&ask(serde_json::to_vec(&Question::EntriesAfter(head)).ok()?).await?)
}

/// Asks for the users after a subject.
pub async fn users<F>(after: Option<KeyedHash>, ask: impl FnOnce(Vec<u8>) -> F) -> Option<Vec<CountedUser>>
where
    F: Future<Output = Option<Vec<u8>>>,
{
    items(&ask(serde_json::to_vec(&Question::UsersAfter(after)).ok()?).await?)
}

fn lines(items: &[impl Serialize]) -> Option<Vec<u8>> {
    let mut written = Vec::new();
    for item in items {
        serde_json::to_writer(&mut written, item).ok()?;
        written.push(b'\n');
        if written.len() > BYTES {
            break;
        }
    }
    Some(written)
}

fn items<T: DeserializeOwned>(answer: &[u8]) -> Option<Vec<T>> {
    serde_json::Deserializer::from_slice(answer).into_iter().collect::<Result<_, _>>().ok()
}
