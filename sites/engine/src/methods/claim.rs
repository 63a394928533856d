//! A claim to be a user, and what every method does with it: derive secrets, count attempts, use up credentials.

use super::MethodOutcome;
use super::exchanges::ExchangeRunner;
use crate::app::App;
use crate::attempt::{AttemptIds, Claimant, CountedAttempt, UncountedAttempt, limits};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::ports::Ports;
use crate::visitor::origin::VisitorOrigin;
use passquorum_domain::authentication::credential::CredentialUse;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{CredentialId, ExchangeId, KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use zeroize::Zeroizing;

pub struct IdentityClaim<'a> {
    pub app: &'a App,
    pub config: &'a RealmConfig,
    /// None for an unknown name, which gets the same pages and never passes.
    pub user: Option<&'a UserRef>,
    /// The key of the user's credentials and exchanges.
    pub subject: KeyedHash,
    /// Whether the visitor has proved nothing so far. Then no answer, and not its time, may depend on the user.
    pub is_stranger: bool,
    /// Names this one dialogue, and contains a random id that no visitor knows. Challenges and ids derive from it.
    pub session: String,
    /// When the dialogue ends at the latest.
    pub expires: Timestamp,
    pub position: DialogueState,
    pub claimant: Claimant,
    /// The operator who verifies a caller.
    pub operator: Option<Actor>,
    pub origin: VisitorOrigin,
    /// The id of the request in the log.
    pub request: Uuid,
    /// The note for the audit: name, origin and method.
    pub note: String,
    pub texts: Texts,
}

/// The user whose factors are looked up.
#[derive(Clone, Copy)]
pub struct FactorOwner<'a> {
    pub ports: &'a Ports,
    /// None for an unknown name.
    pub user: Option<&'a UserRef>,
    pub subject: KeyedHash,
}

/// Where a dialogue stands. The visitor carries it, sealed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct DialogueState {
    /// The number of forms so far.
    pub tries: u32,
    /// The exchange that the present page is about.
    pub pending: Option<ExchangeId>,
}

impl DialogueState {
    #[must_use]
    pub fn after(self, turn: &MethodOutcome) -> Self {
        let pending = if let MethodOutcome::Next(pending) = turn { *pending } else { self.pending };
        Self { tries: self.tries.saturating_add(1), pending }
    }
}

impl<'a> IdentityClaim<'a> {
    /// Unpredictable bytes that are the same throughout the dialogue, at every node.
    pub fn draw(&self, purpose: &str, values: &[&str]) -> Result<[u8; 32], AppError> {
        let data = Zeroizing::new(
            serde_json::to_vec(&("passquorum claim", &self.session, self.subject, purpose, values))
                .map_err(AppError::internal)?,
        );
        Ok(self.app.ports.vault.keyed_hash(KeyPurpose::Session, &data)?.0)
    }

    /// Like [`Self::draw`], but only a repetition of the same form gets the same bytes.
    pub fn draw_for_form(&self, purpose: &str, values: &[&str]) -> Result<[u8; 32], AppError> {
        self.draw(&format!("{purpose} {}", self.position.tries), values)
    }

    /// The id of the exchange that this form starts with these values.
    pub fn exchange(&self, purpose: &str, values: &[&str]) -> Result<ExchangeId, AppError> {
        Ok(ExchangeId(id_of(self.draw_for_form(&format!("exchange {purpose}"), values)?)))
    }

    pub fn owner(&self) -> FactorOwner<'a> {
        FactorOwner { ports: &self.app.ports, user: self.user, subject: self.subject }
    }

    /// Remembers a passed outside factor, since the realm does not see when the user loses it.
    pub(super) async fn mark_had_factor(&self) {
        let ports = &self.app.ports;
        if !ports.is_at(FeatureLevel::NINTH) || ports.consensus.local().ever_had_factor(self.subject) {
            return;
        }
        // The proof is used up, so the user could not try again. Their next proof sets the mark.
        if let Err(failure) = ports.commit(self.actor(), Action::MarkHadFactor(self.subject)).await {
            tracing::warn!(%failure, "could not record that a user has passed an outside factor");
        }
    }

    pub fn exchanges(&self) -> ExchangeRunner<'a> {
        ExchangeRunner {
            ports: &self.app.ports,
            subject: self.subject,
            actor: self.actor(),
            note: self.note.clone(),
            until: self.expires,
        }
    }

    /// The id of the credential that this dialogue registers.
    pub fn new_credential(&self) -> Result<CredentialId, AppError> {
        Ok(CredentialId(id_of(self.draw("credential", &[])?)))
    }

    /// The id of a command that the dialogue commits once for these values. The cluster remembers it until the end.
    pub(super) fn command(&self, purpose: &str, values: &[&str]) -> Result<RequestId, AppError> {
        Ok(RequestId::internal(self.expires, id_of(self.draw(&format!("command {purpose}"), values)?)))
    }

    /// The user's account. None for an unknown name.
    pub async fn record(&self) -> Result<Option<UserRecord>, AppError> {
        let Some(user) = self.user else { return Ok(None) };
        Ok(Some(self.app.ports.directories.open(user.connection).await?.read(user).await?))
    }

    pub(super) fn actor(&self) -> Actor {
        let visitor = if self.is_stranger { Actor::Anonymous } else { Actor::User(self.subject) };
        self.operator.clone().unwrap_or(visitor)
    }

    /// Counts an attempt with these values. A repetition of the same form is the same attempt, so the values must contain
    /// everything that decides the result.
    pub async fn count(
        &self,
        method: Option<GuessableMethod>,
        values: &[&str],
    ) -> Result<CountedAttempt, AppError> {
        let source = match self.operator {
            None => Some(
                limits::count_source(&self.app.ports, self.origin).await?.in_dialogue(self.claimant.dialogue),
            ),
            Some(_) => None,
        };
        let names = AttemptIds::until(self.expires, self.draw_for_form("attempt", values)?)?;
        self.attempt(method).count(names, source).await
    }

    pub(super) fn attempt(&self, method: Option<GuessableMethod>) -> UncountedAttempt<'_> {
        let Self { app, config, claimant, .. } = *self;
        UncountedAttempt { app, config, claimant, method, operator: self.operator.clone(), note: &self.note }
    }

    /// Whether messages count against an allowance that no stranger can use up.
    pub(crate) fn has_own_messages(&self) -> bool {
        !self.is_stranger && self.claimant.rules(self.config).separate_counters
    }

    /// Commits that an attempt was right.
    pub async fn passed(&self, counted: &CountedAttempt) -> MethodOutcome {
        // The proof is used up, so the user could not try again. An attempt that stays counted does no harm.
        if let Err(failure) = counted.decide(&self.app.ports, true).await {
            tracing::warn!(%failure, "could not take back an attempt that was right");
        }
        MethodOutcome::Done
    }

    /// Commits that an attempt was wrong, and says so at a field. Fails if it was the last one before the lock.
    pub async fn failed(
        &self,
        counted: &CountedAttempt,
        field: &str,
        message: MessageKey,
    ) -> Result<MethodOutcome, AppError> {
        let ports = &self.app.ports;
        counted.decide(ports, false).await?;
        let policy = self.claimant.policy.and_then(|policy| self.config.policy(policy));
        let lockout = policy.map_or(LockoutSettings::DEFAULT, |policy| policy.lockout);
        Ok(MethodOutcome::wrong(field, counted.left_under(message, lockout, ports)?))
    }

    /// Proves the claim with a credential. `find` says which use `typed` is, if any, and the cluster accepts each use once.
    /// `moment` names whatever else the result of `find` depends on.
    pub(super) async fn spend(
        &self,
        method: Option<GuessableMethod>,
        field: &str,
        wrong: MessageKey,
        typed: &str,
        moment: &str,
        find: impl FnOnce(&RealmState) -> Option<(CredentialId, CredentialUse)>,
    ) -> Result<MethodOutcome, AppError> {
        let ports = &self.app.ports;
        let request = self.command("use", &[typed])?;
        // One state for both questions: a repetition at another node may use the credential up at any time.
        let state = ports.current().await?;
        if matches!(state.answered(request), Some(Ok(_))) {
            return Ok(MethodOutcome::Done);
        }
        let counted = self.count(method, &[typed, moment]).await?;
        let Some((id, used)) = find(&state).filter(|_| self.user.is_some()) else {
            return self.failed(&counted, field, wrong).await;
        };
        let action = Action::UseCredential { subject: self.subject, id, used };
        match ports.commit_as(request, self.actor(), action, Some(ports.seal_detail(&self.note)?)).await {
            Ok(_) => Ok(self.passed(&counted).await),
            Err(failure) if failure.code == ErrorCode::TokenInvalid => {
                self.failed(&counted, field, wrong).await
            }
            Err(failure) => Err(failure),
        }
    }
}

fn id_of(hash: [u8; 32]) -> Uuid {
    uuid::Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid()
}
