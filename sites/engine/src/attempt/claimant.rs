//! Who makes an attempt, where, and in which browser.

use crate::error::AppError;
use crate::ports::Ports;
use crate::visitor::session::BrowserId;
use passquorum_domain::authentication::method_attempt::{
    AttemptOrigin, GuessRules, GuessableMethod, MethodAttempt, NameKeys,
};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::ports::{VaultError, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::{AttemptId, KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;
use uuid::Uuid;

#[derive(Debug, Clone, Copy)]
pub struct Claimant {
    /// The user, or an unknown name.
    pub subject: KeyedHash,
    /// The key of their counter at this site.
    pub counter: KeyedHash,
    /// The policy whose lockout applies.
    pub policy: Option<PolicyId>,
    pub origin: AttemptOrigin,
    /// The random id of the run or sign-in.
    pub dialogue: Uuid,
    /// None if the visitor talks to a program or an operator.
    pub browser: Option<BrowserId>,
    pub location: Location,
    /// The keys of the typed name, while the visitor has passed no proof.
    pub name: Option<NameKeys>,
}

impl Claimant {
    /// A user for whom staff make the attempts. They count as a visitor's, so an operator adds no guesses.
    pub fn for_caller(ports: &Ports, subject: KeyedHash, policy: Option<PolicyId>) -> Self {
        let dialogue = random_uuid(&*ports.entropy);
        Self {
            subject,
            counter: subject,
            policy,
            origin: AttemptOrigin::SelfService,
            dialogue,
            browser: None,
            location: Location::Inside,
            name: None,
        }
    }

    pub fn guess_rules(&self, config: &RealmConfig) -> GuessRules {
        config.guess_rules(self.origin, self.policy)
    }

    /// The keys whose counters the visitor sees in place of the account's.
    pub(crate) fn shown_name(&self, ports: &Ports) -> Option<NameKeys> {
        self.name.filter(|name| name.subject != self.subject && ports.has_safe_defaults())
    }

    pub(super) fn to_attempt(
        self,
        ports: &Ports,
        id: AttemptId,
        method: Option<GuessableMethod>,
    ) -> Result<MethodAttempt, VaultError> {
        let Self { subject, counter, policy, .. } = self;
        let origin = match self.origin {
            origin if self.location == Location::Inside || !ports.has_safe_defaults() => origin,
            AttemptOrigin::SignIn => AttemptOrigin::SignInOutside,
            _ => AttemptOrigin::SelfServiceOutside,
        };
        let dialogue = self.derive_key(ports, "dialogue", self.dialogue.as_bytes())?;
        let browser = self.browser_key(ports)?;
        Ok(MethodAttempt {
            id,
            subject,
            counter,
            policy,
            origin,
            method,
            dialogue,
            browser,
            password_limit: None,
        })
    }

    /// Makes the browser known for methods that the user has just registered. A failure is only logged.
    pub(crate) async fn remember_browser(
        &self,
        ports: &Ports,
        config: &RealmConfig,
        methods: &[GuessableMethod],
    ) {
        let subject = self.subject;
        let methods = methods.iter().copied().collect();
        let remembered = async {
            let Some(browser) = self.browser_key(ports)?.filter(|_| config.remembers_browsers()) else {
                return Ok(());
            };
            ports
                .commit(Actor::User(subject), Action::RememberBrowser { subject, browser, methods })
                .await
                .map(drop)
        };
        if let Err::<_, AppError>(error) = remembered.await {
            tracing::warn!(failure = %error, "could not remember a user's browser");
        }
    }

    fn browser_key(&self, ports: &Ports) -> Result<Option<KeyedHash>, VaultError> {
        self.browser.map(|browser| self.derive_key(ports, "browser", browser.as_bytes())).transpose()
    }

    fn derive_key(&self, ports: &Ports, kind: &str, id: &[u8]) -> Result<KeyedHash, VaultError> {
        let data = [b"passquorum attempts of a ", kind.as_bytes(), &self.subject.0, id].concat();
        ports.vault.keyed_hash(KeyPurpose::Subject, &data)
    }
}
