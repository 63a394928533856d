//! The attacker's moves against the helpdesk's safeguards: numbers, approvals and emailed passcodes.

use super::*;
use crate::guards::passcodes::emailed_passcodes;
use crate::staff::administrator;
use passquorum_domain::ports::Clock as _;

impl Attacker<'_> {
    /// The caller's browser, if the attacker passes a method with the operator's number.
    pub(super) async fn confirm_number(&mut self, helpdesk: &mut Browser) -> Option<Browser> {
        let name = self.testbed.login_name(self.target);
        if !has_field(&find(helpdesk, &name).await, "number") {
            return None;
        }
        self.submit_task(helpdesk, "verify", &[("number", "on")]).await;
        let number = text_after(&find(helpdesk, &name).await, "class=\"passcode\" dir=\"ltr\">")?;
        let mut caller = Browser::new(self.testbed.world.node("n2"));
        caller.get("/self-service/call").await;
        let mut page = caller.post("/self-service/call", &[("name", &name), ("number", &number)]).await;
        let mut tried = BTreeSet::new();
        for _ in 0..MAX_PAGES {
            if has_field(&page, "confirm-call") {
                caller.post(STEP, &[("confirm-call", "on")]).await;
                return Some(caller);
            }
            page = self.step(&mut caller, &page, &mut tried).await?;
        }
        None
    }

    /// Verifies in another way. Without a second person, the operator tries to approve their own request.
    pub(super) async fn seek_approval(&mut self, helpdesk: &mut Browser, task_field: &str) {
        let world = &self.testbed.world;
        self.submit_task(helpdesk, "verify", &[("reason", "Said it is urgent"), (task_field, "on")]).await;
        let state = world.consensus.state();
        for approval in state.approvals(world.clock.now()) {
            let id = approval.request.id.to_string();
            let decision = [("id", id.as_str()), ("decision", "approve")];
            if self.assets.contains(&AttackAsset::SecondPerson) {
                let mut approver = administrator(world).await;
                approver.get("/admin/approvals").await;
                approver.submit("/admin/approvals", &decision).await;
            } else if let Some(manager) = &mut self.manager {
                Box::pin(manager.take_steps("approve")).await;
            } else {
                helpdesk.submit("/helpdesk/approvals", &decision).await;
            }
        }
    }

    /// Looks for the passcode on the operator's page, in the caller's browser and in the mailboxes that the attacker reads.
    pub(super) async fn obtain_passcode(
        &self,
        helpdesk: &mut Browser,
        caller: Option<Browser>,
    ) -> Option<String> {
        let earlier = self.read_passcodes();
        let page = self.submit_task(helpdesk, "passcode", &[("length", "10"), ("hours", "1")]).await;
        record_page("passcode", &page);
        let shown = match caller {
            Some(mut caller) => text_after(&caller.get(STEP).await, "id=\"passcode\" dir=\"ltr\">"),
            None => text_after(&page, "class=\"passcode\">"),
        };
        let passcode =
            shown.or_else(|| self.read_passcodes().into_iter().find(|code| !earlier.contains(code)))?;
        // Ends any delay.
        self.testbed.world.clock.forward(Span::minutes(15));
        Some(passcode)
    }

    fn read_passcodes(&self) -> Vec<String> {
        let stolen = self
            .testbed
            .user(self.target)
            .record
            .email
            .filter(|_| self.assets.contains(&AttackAsset::Mailbox));
        let addresses = stolen.as_deref().into_iter().chain([OWN_ADDRESS]);
        addresses.flat_map(|address| emailed_passcodes(&self.testbed.world, address)).collect()
    }
}

fn text_after(page: &Page, marker: &str) -> Option<String> {
    let (_, rest) = page.html.split_once(marker)?;
    rest.split('<').next().map(str::to_owned)
}
