//! The attacker's moves with managers, objections, text messages, custom workflows and old sessions.

use super::*;
use crate::daily_tasks::send_all;
use crate::guards::ways_in::configuration::CUSTOM_CHANGE;
use crate::guards::ways_in::scenario::SafeguardChoice;
use crate::staff::{administrator, fields_of, send};
use http::StatusCode;

const OBJECTION_PATH: &str = "/self-service/not-me";

impl Attacker<'_> {
    pub(super) async fn prepare(&mut self, scenario: &Scenario) {
        let is_change_closed = scenario.safeguards.contains(&SafeguardChoice::Recommended)
            && !self.assets.contains(&AttackAsset::InsideAccess);
        for tactic in &scenario.tactics {
            match tactic {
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
