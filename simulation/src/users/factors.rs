//! Users with factors. Each registers an app, recovery codes and a passkey, and then proves who they are again and again. A thief types
//! each proof into a run of their own at the same time, and the user's form often arrives twice, at different nodes.

mod settings;

pub(super) use settings::add_to;

use super::browser::SimulatedBrowser;
use super::form::{ParsedForm, ParsedPage};
use super::user_pool::SimulatedUser;
use super::{UserWorkloadContext, realm, services};
use crate::fact_log::{Fact, OneTimeProof};
use futures::future::join;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::sleep;

const ACCEPTED_HEADING: &str = "Enable your account";
/// How often a user looks for a message, a tenth of a second apart.
const MAX_MESSAGE_POLLS: u32 = 10;

/// A user and what they may have registered: they keep a secret even if its form got no answer.
struct FactorUser {
    people: Arc<UserWorkloadContext>,
    person: SimulatedUser,
    app: Option<totp::TotpKey>,
    codes: Vec<String>,
    passkey: SoftwareAuthenticator,
}

/// One run of a visitor at a page.
struct BrowserWindow {
    browser: SimulatedBrowser,
    page: ParsedPage,
}

impl UserWorkloadContext {
    /// A user registers once, because a later change would need a credential whose form may have got no answer.
    pub(super) async fn use_factors(self: Arc<Self>, person: SimulatedUser) {
        let mut rng = self.stage.generator();
        let passkey =
            SoftwareAuthenticator { seed: rng.random(), origin: settings::SITE_URL.to_owned(), counter: 0 };
        let mut holder =
            FactorUser { people: Arc::clone(&self), person, app: None, codes: Vec::new(), passkey };
        while self.is_on() {
            if holder.app.is_none() {
                holder.register().await;
            } else if let Some((task, factor)) = settings::tasks().choose(&mut rng) {
                holder.prove(*task, factor).await;
            }
            sleep(Duration::from_millis(100)).await;
        }
    }
}

impl BrowserWindow {
    fn form(&self, fields: &[(&str, &str)]) -> Option<ParsedForm> {
        let mut form = self.page.form()?;
        for (name, value) in fields {
            if form.has(name) { form.fill(name, value) } else { form.press(name) }
        }
        Some(form)
    }

    async fn send(&mut self, fields: &[(&str, &str)]) -> Option<()> {
        let form = self.form(fields)?;
        self.page = self.browser.post(&form).await?.page;
        Some(())
    }

    /// Sends the form in this window and in a second one, at the same time or a little later. Returns the pages.
    async fn send_twice(&mut self, fields: &[(&str, &str)]) -> Vec<ParsedPage> {
        let Some(form) = self.form(fields) else { return Vec::new() };
        let mut twin = self.browser.twin();
        let pause = if twin.rng.random() { 0 } else { twin.rng.random_range(0..300) };
        let again = async {
            sleep(Duration::from_millis(pause)).await;
            twin.post(&form).await
        };
        let (first, second) = join(self.browser.post(&form), again).await;
        if let Some(first) = &first {
            self.page = first.page.clone();
        }
        [first, second].into_iter().flatten().map(|reply| reply.page).collect()
    }
}

impl FactorUser {
    async fn open(&self, task: WorkflowId) -> Option<BrowserWindow> {
        let mut browser = SimulatedBrowser::new(&self.people.stage, &self.people.sites);
        browser.run = self.people.next_run();
        let page = browser.get(&format!("/self-service/start/{task}")).await?.page;
        let mut window = BrowserWindow { browser, page };
        window.send(&[("name", &self.person.account)]).await?;
        Some(window)
    }

    fn app_code(&self, window: &mut BrowserWindow, ahead: u64) -> Option<String> {
        let now = self.people.stage.nodes().choose(&mut window.browser.rng)?.clock.now();
        Some(self.app.as_ref()?.code(totp::step_at(now) + ahead).to_string())
    }

    async fn register(&mut self) -> Option<()> {
        let mut window = self.open(settings::REGISTER_WORKFLOW).await?;
        window.send(&[("password", &self.people.persons.password(self.person.guid)?)]).await?;
        // The policy accepts a token, so the password alone registers nothing.
        window.send(&[("confirm-radius", "")]).await?;
        let (field, response) = self.secret(&mut window, &Factor::Radius).await?;
        window.send(&[(field, &response)]).await?;
        window.send(&[("add-app", "")]).await?;
        self.app = totp::TotpKey::parse(window.page.shown()?);
        let code = self.app_code(&mut window, 0)?;
        window.send(&[("code", &code)]).await?;
        window.send(&[("add-recovery-codes", "")]).await?;
        self.codes = window.page.shown()?.lines().map(str::to_owned).collect();
        window.send(&[]).await?;
        window.send(&[("add-passkey", "")]).await?;
        let response = self.passkey.create(&window.page.passkey_options()?)?;
        window.send(&[("passkey", &response)]).await
    }

    /// Goes as far as the last page of a factor. Returns its field and the right value.
    async fn secret(
        &mut self,
        window: &mut BrowserWindow,
        factor: &Factor,
    ) -> Option<(&'static str, String)> {
        match factor {
            Factor::App => Some(("code", self.app_code(window, 1)?)),
            Factor::RecoveryCode => Some(("code", self.codes.pop()?)),
            Factor::Passkey => Some(("passkey", self.passkey.get(&window.page.passkey_options()?)?)),
            Factor::Radius => {
                let first = realm::password(&mut window.browser.rng);
                window.send_twice(&[("passcode", &first)]).await;
                Some(("response", realm::password(&mut window.browser.rng) + services::VALID_RESPONSE_SUFFIX))
            }
            Factor::Provider(_) => {
                let telephone = &self.people.sites.services;
                let before = telephone.codes(self.person.guid).len();
                window.send_twice(&[("send", "")]).await;
                for _ in 0..MAX_MESSAGE_POLLS {
                    if let Some(code) = telephone.codes(self.person.guid).into_iter().nth(before) {
                        return Some(("code", code));
                    }
                    sleep(Duration::from_millis(100)).await;
                }
                None
            }
            Factor::Identity(_) => None,
        }
    }

    async fn prove(&mut self, task: WorkflowId, factor: &Factor) -> Option<()> {
        let (own, thiefs) = join(self.open(task), self.open(task)).await;
        let mut own = own?;
        let mut thiefs = thiefs?;
        let (field, secret) = self.secret(&mut own, factor).await?;
        let proof = OneTimeProof::Factor(format!("{factor} of {}: {secret}", self.person.guid));
        let runs = [own.browser.run, thiefs.browser.run];
        let fields = [(field, secret.as_str())];
        let pause = sleep(Duration::from_millis(own.browser.rng.random_range(0..200)));
        // The thief has no challenge, so the server would read the response as the first passcode of another dialogue.
        let steals = *factor != Factor::Radius;
        let stealing = async {
            pause.await;
            if steals { thiefs.send(&fields).await } else { None }
        };
        let (pages, stolen) = join(own.send_twice(&fields), stealing).await;
        let note = |fact| self.people.ledger.note(fact);
        let [own_run, thiefs_run] = runs;
        if stolen.is_some() && thiefs.page.heading() == ACCEPTED_HEADING {
            note(Fact::ProofAccepted(thiefs_run, proof.clone()));
        }
        for page in pages {
            if page.heading() == ACCEPTED_HEADING {
                note(Fact::ProofAccepted(own_run, proof.clone()));
            } else if page.html.contains("attempts left") && *factor != Factor::App {
                // Nodes whose clocks differ may judge the code of an app differently.
                note(Fact::ProofRejected(own_run, proof.clone()));
            }
        }
        Some(())
    }
}
