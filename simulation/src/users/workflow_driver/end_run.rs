//! A run ends when only the new password is missing: the user leaves it, or the realm revokes the user's proofs. An attacker with a copy
//! of the browser's cookies tries to continue it.

use super::{NEW_PASSWORD_HEADING, UserBehaviour, WorkflowDriver};
use crate::command_client;
use crate::fact_log::Fact;
use crate::users::form::{ParsedForm, ParsedPage};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::KeyedHash;
use rand::RngExt as _;

impl WorkflowDriver {
    /// Whether the user leaves the task at this page.
    pub(super) fn leaves(&mut self, page: &ParsedPage, form: &ParsedForm) -> bool {
        let holds_proof = page.heading() == NEW_PASSWORD_HEADING && !form.has("current");
        let can = self.manner == UserBehaviour::Honest && holds_proof;
        can && self.browser.rng.random_bool(0.25)
    }

    /// Ends the run. When the cluster has confirmed the end, the attacker requests a new password.
    pub(super) async fn leave(&mut self, mut form: ParsedForm) {
        let people = self.people.clone();
        let Ok(subject) = people.sites.keys.subject(self.person.guid) else { return };
        // Only one user leaves at a time, so that the recorded end belongs to this run.
        let mut in_doubt = people.left_in_doubt.lock().await;
        let is_revoked = people.stage.plan.safeguards && (*in_doubt || self.browser.rng.random());
        if *in_doubt && !is_revoked {
            return;
        }
        let mut attacker = self.browser.twin();
        if is_revoked {
            let revoke = Action::RevokeProofs { subject, by: None };
            let Some(Ok(_)) = command_client::send(&people.stage, &mut self.browser.rng, revoke).await else {
                return;
            };
        } else if !self.cancels(subject).await {
            *in_doubt = true;
            return;
        }
        let wish = self.type_password(&mut form, None);
        self.note(Fact::RequestedAfterEnd(self.run, wish));
        let response = attacker.post(&form).await.map(|reply| reply.page);
        self.log(|_| {
            format!("left the task; an attacker is told {:?}", response.as_ref().map(ParsedPage::heading))
        });
    }

    /// Returns whether the cluster has confirmed that this ended a run of the user.
    async fn cancels(&mut self, subject: KeyedHash) -> bool {
        let before = self.people.ledger.facts().len();
        self.browser.get("/self-service/?cancel").await;
        self.people.ledger.facts().iter().skip(before).any(|fact| *fact == Fact::RunEnded(subject))
    }
}
