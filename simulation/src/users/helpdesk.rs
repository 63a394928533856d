//! The operator at the Helpdesk site, who finds a caller, assigns a passcode and reads it out. The caller uses it at once. Attackers
//! try it too.

use super::browser::SimulatedBrowser;
use super::workflow_driver::{UserBehaviour, WorkflowDriver};
use super::{MAX_THINK_TIME, UserWorkloadContext, realm};
use crate::fact_log::Fact;
use crate::trace::TraceEventKind;
use passquorum_domain::directory::ObjectGuid;
use rand::RngExt as _;
use std::sync::Arc;
use tokio::time::sleep;

impl UserWorkloadContext {
    /// Helps one caller after another. Only realms that send email have a helpdesk.
    pub(super) async fn help_callers(self: Arc<Self>) {
        if self.sites.post.is_none() {
            return;
        }
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random_range(0.5..3.0))).await;
            let Some(caller) = self.persons.anybody(&mut rng) else { continue };
            let Some((guid, passcode)) = self.assign_passcode(&caller.account).await else { continue };
            self.ledger.note(Fact::PasscodeIssued(guid, passcode.clone()));
            self.persons.hears(guid, passcode);
            let Some(caller) = self.persons.again(guid) else { continue };
            let browser = SimulatedBrowser::new(&self.stage, &self.sites);
            WorkflowDriver::new(&self, browser, caller, UserBehaviour::Honest)
                .through("use-passcode", 6)
                .await;
        }
    }

    /// Assigns a passcode to the user with this name. Returns the user whom the site shows, and the passcode.
    async fn assign_passcode(&self, name: &str) -> Option<(ObjectGuid, String)> {
        let mut browser = SimulatedBrowser::new(&self.stage, &self.sites);
        browser.run = self.next_run();
        let event =
            TraceEventKind::Client(1000 + browser.run, format!("gives {name} a passcode as the operator"));
        self.stage.surroundings.trace.record(event);
        let mut sign_in = browser.get("/helpdesk/sign-in").await?.page.form_to("/helpdesk/sign-in")?;
        sign_in.fill("name", realm::OPERATOR_ACCOUNT);
        sign_in.fill("password", &self.persons.operators_password()?);
        let mut find = browser.post(&sign_in).await?.page.form_to("/helpdesk/find")?;
        find.fill("name", name);
        let assign = browser.post(&find).await?.page.form_to("/helpdesk/passcode")?;
        let page = browser.post(&assign).await?.page;
        Some((realm::named(assign.value("guid")?)?, page.passcode()?.to_owned()))
    }
}
