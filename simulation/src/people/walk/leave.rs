//! A user leaves a task when only the new password is missing. An attacker with a copy of the browser's cookies tries to continue it.

use super::{Manner, NEW_PASSWORD, Walk};
use crate::ledger::Fact;
use crate::people::form::{Form, Page};
use rand::Rng as _;

impl Walk {
    /// Whether the user leaves the task at this page. Only a realm at the newest feature level remembers that.
    pub(super) fn leaves(&mut self, page: &Page, form: &Form) -> bool {
        let holds_proof = page.heading() == NEW_PASSWORD && !form.has("current");
        let can = self.people.sites.post.is_some() && self.manner == Manner::Honest && holds_proof;
        can && self.browser.rng.gen_bool(0.25)
    }

    /// Opens the start page, which ends the run. When the cluster has confirmed the end, the attacker requests a new password.
    pub(super) async fn leave(&mut self, mut form: Form) {
        let people = self.people.clone();
        let Ok(subject) = people.sites.keys.subject(self.person.guid) else { return };
        // Only one user leaves at a time, so that the recorded end belongs to this run.
        let mut in_doubt = people.left_in_doubt.lock().await;
        if *in_doubt {
            return;
        }
        let mut attacker = self.browser.twin();
        let before = people.ledger.facts().len();
        self.browser.get("/self-service/").await;
        let facts = people.ledger.facts();
        if !facts.iter().skip(before).any(|fact| *fact == Fact::Ended(subject)) {
            *in_doubt = true;
            return;
        }
        let wish = self.type_password(&mut form, None);
        self.note(Fact::AskedAfterEnd(self.run, wish));
        let told = attacker.post(&form).await.map(|reply| reply.page);
        self.log(|_| format!("left the task; an attacker is told {:?}", told.as_ref().map(Page::heading)));
    }
}
