//! The attacker's moves with managers, vouchers, contacts, objections, text messages, custom workflows and old sessions.

use super::*;
use crate::daily_tasks::send_all;
use crate::guards::ways_in::configuration::CUSTOM_CHANGE;
use crate::guards::ways_in::scenario::SafeguardChoice;
use crate::method_list::contacts;
use crate::staff::{administrator, fields_of, send};
use http::StatusCode;

const OBJECTION_PATH: &str = "/self-service/not-me";

impl Attacker<'_> {
    pub(super) async fn prepare(&mut self, scenario: &Scenario) {
        let is_change_closed = scenario.safeguards.contains(&SafeguardChoice::Recommended)
            && !self.assets.contains(&AttackAsset::InsideAccess);
        // The wait for a new contact begins after all other waits.
        let mut tactics = scenario.tactics.clone();
        tactics.sort_by_key(|tactic| matches!(tactic, Tactic::ImportToken(_)));
        for tactic in &tactics {
            match tactic {
                Tactic::Contact => self.record_contact(CONTACT_ADDRESS, 7).await,
                Tactic::ImportToken(days) => self.record_contact(OWN_ADDRESS, *days).await,
                Tactic::Voucher => self.testbed.world.clock.forward(Span::days(7)),
                Tactic::Manager(days) => {
                    self.register_as_manager(scenario).await;
                    self.testbed.world.clock.forward(Span::days((*days).into()));
                }
                Tactic::TextMessages if self.holds("password") => self.write_number(),
                Tactic::CustomWorkflows if is_change_closed => {
                    let original = self.testbed.user(self.target).password;
                    let page = self.change_password(&CUSTOM_CHANGE.to_string()).await;
                    assert_eq!(self.testbed.user(self.target).password, original, "{}", page.html);
                }
                Tactic::OldSession => self.use_old_session().await,
                Tactic::Objections | Tactic::TextMessages | Tactic::CustomWorkflows => {}
            }
        }
        if let Some(secrets) = self.testbed.voucher_secrets.take() {
            let mut voucher = Self::new(self.testbed, scenario, Person::Manager, secrets);
            voucher.stolen_methods = vec!["password", "questions"];
            voucher.is_mailbox_watched = false;
            voucher.run("vouch").await;
            self.passcode = voucher.passcode;
            self.run("use-passcode").await;
        }
    }

    async fn record_contact(&self, address: &str, days: u8) {
        contacts::record(&self.testbed.world, &self.testbed.login_name(self.target), address).await;
        self.testbed.world.clock.forward(Span::days(days.into()));
    }

    async fn register_as_manager(&mut self, scenario: &Scenario) {
        let mut manager = Self::new(self.testbed, scenario, Person::Manager, CredentialSecrets::default());
        manager.stolen_methods = vec!["password"];
        manager.is_mailbox_watched = false;
        for task in ["register", "manage-profile"] {
            manager.run(task).await;
        }
        self.manager = Some(Box::new(manager));
    }

    fn write_number(&mut self) {
        let directory = &self.testbed.world.directory;
        *directory.is_self_written.lock().unwrap() = true;
        directory.details.lock().unwrap().insert((VICTIM.into(), "mobile".into()), OWN_NUMBER.into());
        self.stolen_methods.push("provider:sms");
    }

    async fn use_old_session(&self) {
        let world = &self.testbed.world;
        configure(world, |config| config.general.factors.staff.second_factor_roles.clear());
        let mut browser = administrator(world).await;
        world.clock.forward(Span::minutes(10));
        let path = format!("/admin/policies/{}", world.consensus.state().config().unwrap().policies[0].id);
        let mut fields = fields_of(&browser.get(&path).await);
        fields.retain(|(name, _)| !name.contains("approvers"));
        let page = send(&mut browser, &path, &fields).await;
        assert_eq!(page.status, StatusCode::UNAUTHORIZED, "{}", page.html);
        configure(world, |config| config.general.factors.staff.second_factor_roles = StaffRole::ALL.into());
    }

    /// Follows the link of each new notice in the target's mailbox, and returns how many objections were accepted.
    pub(super) async fn object_to_notices(&self) -> usize {
        let world = &self.testbed.world;
        let address = self.testbed.user(self.target).record.email;
        let mut emails = letters(world);
        emails.retain(|email| address.as_deref() == Some(email.to.as_str()));
        send_all(world);
        let mut accepted = 0;
        for url in
            emails.iter().filter_map(|email| email.text.lines().find(|line| line.contains(OBJECTION_PATH)))
        {
            let mut browser = Browser::new(world.node("n1"));
            browser.get(OBJECTION_PATH).await;
            let page = browser.submit(OBJECTION_PATH, &[("link", url)]).await;
            record_page("objection", &page);
            accepted += usize::from(page.status == StatusCode::OK);
            world.clock.forward(Span::seconds(1));
        }
        accepted
    }
}
