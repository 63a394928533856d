//! A user who confuses the emailed codes of two runs.

use super::{MAX_THINK_TIME, SimulatedBrowser, UserBehaviour, UserWorkloadContext, WorkflowDriver, realm};
use futures::future::join;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

/// After this time a user may request another code, by these fast clocks.
const CODE_RESEND_INTERVAL: Duration = Duration::from_secs(12);

impl UserWorkloadContext {
    /// A user requests a code, requests another one for a second run as soon as that is allowed, and types the second code in the
    /// first run.
    pub(super) async fn mix_codes_up(self: Arc<Self>) {
        if self.sites.post.is_none() {
            return;
        }
        // Any other task of this user would replace the codes, or cause a lock.
        let Some(person) = self.persons.reserve() else { return };
        // Not every node has the workflow yet.
        sleep(MAX_THINK_TIME).await;
        let walk = |manner| {
            WorkflowDriver::new(
                &self,
                SimulatedBrowser::new(&self.stage, &self.sites),
                person.clone(),
                manner,
            )
        };
        let mut first = walk(UserBehaviour::Late);
        let mut second = walk(UserBehaviour::Flooding);
        let task = realm::EMAIL_CODE_WORKFLOW.to_string();
        join(first.through(&task, 4), async {
            sleep(CODE_RESEND_INTERVAL).await;
            second.through(&task, 4).await;
        })
        .await;
    }
}
