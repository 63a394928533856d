//! A directory for the position of the log, in which the production keeper of every node works.

use passquorum_ad_sync::memory::to_error;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_node::background::position_keeper::PositionPlaces;
use passquorum_node::realm::position_mark::PositionMark;
use sha2::{Digest as _, Sha256};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::sleep;
use uuid::Uuid;

/// Each way. Long enough for leaders to change meanwhile.
const LATENCY: Duration = Duration::from_millis(150);

#[derive(Clone, Default)]
pub struct PositionDirectory(Arc<Mutex<DirectoryContent>>);

#[derive(Default)]
pub(crate) struct DirectoryContent {
    pub(crate) texts: Vec<String>,
    pub(crate) is_unreachable: bool,
    pub(crate) writes: u32,
}

/// The simulated CA has another kind of key than marks need, so a hash stands for the signature.
pub(crate) fn sign(text: &str) -> Vec<u8> {
    Sha256::digest(text).to_vec()
}

impl PositionDirectory {
    pub(crate) fn content(&self) -> MutexGuard<'_, DirectoryContent> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn request<T>(&self, work: impl FnOnce(&mut DirectoryContent) -> T) -> Result<T, DirectoryError> {
        sleep(LATENCY).await;
        let answer = {
            let mut content = self.content();
            (!content.is_unreachable).then(|| work(&mut content))
        };
        sleep(LATENCY).await;
        answer.ok_or_else(|| to_error("simulated", "keep position", DirectoryErrorKind::Unreachable))
    }
}

#[async_methods]
impl PositionPlaces for PositionDirectory {
    fn list(&self) -> Vec<ConnectionId> {
        vec![ConnectionId(Uuid::nil())]
    }

    fn is_worth_asking(&self, _: ConnectionId) -> bool {
        true
    }

    async fn read(&self, _: ConnectionId) -> Result<Vec<String>, DirectoryError> {
        self.request(|content| content.texts.clone()).await
    }

    async fn replace(&self, _: ConnectionId, text: &str, former: &[String]) -> Result<(), DirectoryError> {
        self.request(|content| {
            content.writes += 1;
            content.texts.retain(|text| !former.contains(text));
            content.texts.push(text.to_owned());
        })
        .await
    }

    fn sign(&self, _: &RealmState, text: &str) -> Option<Vec<u8>> {
        Some(sign(text))
    }

    fn is_authentic(&self, _: &RealmState, mark: &PositionMark) -> bool {
        mark.signature == sign(&mark.signed_text())
    }
}
