//! Lets one request send each search about a user once.

use super::{LdapConnection, LdapEntry};
use crate::error::LdapRequestError;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Of the whole process: a request makes its change in a task of its own, perhaps through another connection to the same domain.
static CHANGES: AtomicU64 = AtomicU64::new(0);

/// Makes every request read again. It is called when an account may have changed.
pub(crate) fn record_change() {
    CHANGES.fetch_add(1, Ordering::SeqCst);
}

/// What one directory's requests share.
#[derive(Debug)]
pub(crate) struct SharedReads {
    /// Another access account may see other things.
    directory: u64,
    /// All that is read of a user at once.
    pub(crate) user_attributes: Vec<String>,
}

impl SharedReads {
    pub(crate) fn new(user_attributes: Vec<String>) -> Arc<Self> {
        static DIRECTORIES: AtomicU64 = AtomicU64::new(0);
        Arc::new(Self { directory: DIRECTORIES.fetch_add(1, Ordering::Relaxed), user_attributes })
    }
}

impl LdapConnection {
    /// From now on its searches may be answered from what the present request has read at this controller.
    pub(crate) fn share_reads(&mut self, reads: &Arc<SharedReads>, dc: &str) {
        self.shared = passquorum_request_cache::is_active().then(|| (Arc::clone(reads), dc.into()));
    }

    pub(crate) fn shared_reads(&self) -> Option<&SharedReads> {
        self.shared.as_ref().map(|(reads, _)| &**reads)
    }

    /// A refusal is shared like an answer.
    pub(super) async fn search_once(
        &self,
        describe: impl FnOnce() -> String,
        search: impl Future<Output = Result<Vec<LdapEntry>, LdapRequestError>>,
    ) -> Result<Vec<LdapEntry>, LdapRequestError> {
        let Some((reads, dc)) = &self.shared else { return search.await };
        let key = format!("{} {} {dc} {}", reads.directory, CHANGES.load(Ordering::SeqCst), describe());
        let answer = async {
            match search.await {
                Err(LdapRequestError::Refused(result)) => Ok(Err(result)),
                other => other.map(Ok),
            }
        };
        passquorum_request_cache::get_or_read(key, answer).await?.map_err(LdapRequestError::Refused)
    }
}
