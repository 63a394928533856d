//! A claim to be a user, and what every method does with it: derive secrets, count attempts, use up credentials.

use super::MethodOutcome;
use super::exchanges::ExchangeRunner;
use super::recovered_codes;
use super::suspension::{self, METHOD_SUSPENDED};
use crate::app::App;
use crate::attempt::{AttemptIds, Claimant, CountedAttempt, UncountedAttempt, failure};
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::ports::Ports;
use crate::visitor::origin::VisitorOrigin;
use passquorum_domain::authentication::credential::{CredentialKind, CredentialUse};
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::authentication::method_attempt::{AttemptOrigin, GuessableMethod};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, SequenceStep};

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
    pub is_unverified: bool,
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
    pub fn advance(self, outcome: &MethodOutcome) -> Self {
        let pending = if let MethodOutcome::Next(pending) = outcome { *pending } else { self.pending };
        Self { tries: self.tries.saturating_add(1), pending }
    }
}

impl<'a> IdentityClaim<'a> {
    /// Unpredictable bytes that are the same throughout the dialogue, at every node.
    pub fn derive_bytes(&self, purpose: &str, values: &[&str]) -> Result<[u8; 32], AppError> {
        let data = Zeroizing::new(
            serde_json::to_vec(&("passquorum claim", &self.session, self.subject, purpose, values))
                .map_err(AppError::internal)?,
        );
        Ok(self.app.ports.vault.keyed_hash(KeyPurpose::Session, &data)?.0)
    }

    /// Like [`Self::derive_bytes`], but only a repetition of the same form gets the same bytes.
    pub fn derive_form_bytes(&self, purpose: &str, values: &[&str]) -> Result<[u8; 32], AppError> {
        self.derive_bytes(&format!("{purpose} {}", self.position.tries), values)
    }

    /// The id of the exchange that this form starts with these values.
    pub fn exchange_id(&self, purpose: &str, values: &[&str]) -> Result<ExchangeId, AppError> {
        Ok(ExchangeId(uuid_from_hash(self.derive_form_bytes(&format!("exchange {purpose}"), values)?)))
    }

    pub fn owner(&self) -> FactorOwner<'a> {
        FactorOwner { ports: &self.app.ports, user: self.user, subject: self.subject }
    }

    /// Remembers a passed outside factor, since the realm does not see when the user loses it.
    pub(super) async fn mark_had_factor(&self) {
        let ports = &self.app.ports;
        if ports.consensus.local_state().ever_had_factor(self.subject) {
            return;
        }
        // The proof is used up, so the user could not try again. Their next proof sets the mark.
        if let Err(error) = ports.commit(self.actor(), Action::MarkHadFactor(self.subject)).await {
            tracing::warn!(failure = %error, "could not record that a user has passed an outside method");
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
    pub fn new_credential_id(&self) -> Result<CredentialId, AppError> {
        Ok(CredentialId(uuid_from_hash(self.derive_bytes("credential", &[])?)))
    }

    /// The id of a command that the dialogue commits once for these values. The cluster remembers it until the end.
    pub(super) fn command_id(&self, purpose: &str, values: &[&str]) -> Result<RequestId, AppError> {
        Ok(RequestId::internal(
            self.expires,
            uuid_from_hash(self.derive_bytes(&format!("command {purpose}"), values)?),
        ))
    }

    /// The user's account. None for an unknown name.
    pub async fn read_record(&self) -> Result<Option<UserRecord>, AppError> {
        let Some(user) = self.user else { return Ok(None) };
        Ok(Some(self.app.ports.directories.open(user.connection).await?.read_user(user).await?))
    }

    pub(super) fn is_suspended(&self, method: &MethodId) -> bool {
        self.app.ports.consensus.local_state().is_suspended(self.subject, method)
    }

    pub(super) fn actor(&self) -> Actor {
        let visitor = if self.is_unverified { Actor::Anonymous } else { Actor::User(self.subject) };
        self.operator.clone().unwrap_or(visitor)
    }

    /// Counts an attempt with these values. A repetition of the same form is the same attempt, so the values must contain
    /// everything that decides the result.
    pub async fn count_attempt(
        &self,
        method: Option<GuessableMethod>,
        values: &[&str],
    ) -> Result<CountedAttempt, AppError> {
        let ids = AttemptIds::from_hash_until(self.expires, self.derive_form_bytes("attempt", values)?)?;
        match self.operator {
            None => self.attempt(method).count_from(self.origin, ids).await,
            Some(_) => self.attempt(method).count(ids, None).await,
        }
    }

    pub(super) fn attempt(&self, method: Option<GuessableMethod>) -> UncountedAttempt<'_> {
        let Self { app, config, claimant, .. } = *self;
        UncountedAttempt { app, config, claimant, method, operator: self.operator.clone(), note: &self.note }
    }

    /// Whether messages count against an allowance that no stranger can use up.
    pub(crate) fn has_separate_message_quota(&self) -> bool {
        !self.is_unverified && self.claimant.guess_rules(self.config).separate_counters
    }

    /// The message for a wrong code. Before a proof, an unknown name gets it too.
    pub(crate) fn wrong_code_message(&self, after_proof: MessageKey) -> MessageKey {
        if self.is_unverified && self.operator.is_none() {
            MessageKey("wrong-name-or-code")
        } else {
            after_proof
        }
    }

    /// Commits that an attempt was right.
    pub async fn record_success(&self, attempt: &CountedAttempt) -> MethodOutcome {
        // The proof is used up, so the user could not try again. An attempt that stays counted does no harm.
        if let Err(error) = attempt.commit_result(&self.app.ports, None).await {
            tracing::warn!(failure = %error, "could not take back an attempt that was right");
        }
        MethodOutcome::Done(None)
    }

    /// Commits that an attempt was wrong, and says so at a field. Fails if it was the last one before the lock.
    pub(crate) async fn record_failure(
        &self,
        attempt: &CountedAttempt,
        field: &str,
        message: MessageKey,
        method_and_cause: [failure::FailureTerm; 2],
    ) -> Result<MethodOutcome, AppError> {
        let ports = &self.app.ports;
        attempt.commit_result(ports, Some(failure::detail(&self.note, &method_and_cause))).await?;
        let policy = self.claimant.policy.and_then(|policy| self.config.policy(policy));
        let lockout = policy.map_or(LockoutSettings::DEFAULT, |policy| policy.lockout);
        Ok(MethodOutcome::rejected(field, attempt.attempts_left_message_for(message, lockout, ports)?))
    }

    /// Proves the claim with a credential. `find` says which use `input` is, if any, and the cluster accepts each use once.
    /// `context` names whatever else the result of `find` depends on.
    pub(super) async fn consume_credential(
        &self,
        kind: CredentialKind,
        field: &str,
        error_key: MessageKey,
        input: &str,
        context: &str,
        find: impl FnOnce(&RealmState) -> Option<(CredentialId, CredentialUse)>,
    ) -> Result<MethodOutcome, AppError> {
        let ports = &self.app.ports;
        let request = self.command_id("use", &[input])?;
        // One state for both questions: a repetition at another node may use the credential up at any time.
        let state = ports.request_state().await?;
        if matches!(state.stored_outcome(request), Some(Ok(_))) {
            let same_kind = state.credentials(self.subject).filter(|credential| credential.kind == kind);
            let used = find(&state)
                .map(|(id, _)| id)
                .or_else(|| Some(same_kind.max_by_key(|credential| credential.last_used)?.id));
            return used.map(|id| MethodOutcome::Done(Some(id))).ok_or_else(super::method_removed_error);
        }
        let method = (kind == CredentialKind::App).then_some(GuessableMethod::App);
        let attempt = self.count_attempt(method, &[input, context]).await?;
        let (term, cause) = match kind {
            CredentialKind::App => (failure::APP, failure::INVALID),
            CredentialKind::Passkey => (failure::PASSKEY, failure::REFUSED),
            CredentialKind::Phone => (failure::PROVIDER, failure::INVALID),
            CredentialKind::PrivateAddress => (failure::EMAIL_CODE, failure::INVALID),
            CredentialKind::RecoveryCodes => (failure::RECOVERY_CODE, failure::INVALID),
        };
        let is_registered = state.credentials(self.subject).any(|credential| credential.kind == kind);
        let cause = if is_registered { cause } else { failure::UNREGISTERED };
        let Some((id, used)) = find(&state).filter(|_| attempt.admit(self.user).is_some()) else {
            return self.record_failure(&attempt, field, error_key, [term, cause]).await;
        };
        if state.is_suspended(self.subject, &MethodId::Credential(kind, id)) {
            // It fails if this was the last attempt. Otherwise the number of those left would suggest another try.
            self.record_failure(&attempt, field, METHOD_SUSPENDED, [term, failure::SUSPENDED]).await?;
            let is_task = self.operator.is_none() && self.claimant.origin == AttemptOrigin::SelfService;
            return match state.objection_lock_end(self.subject, ports.now()).filter(|_| is_task) {
                Some(until) => Err(suspension::lock_error(until)),
                None => Ok(MethodOutcome::rejected(field, METHOD_SUSPENDED)),
            };
        }
        if let Some(user) = self.user.filter(|_| kind == CredentialKind::RecoveryCodes) {
            recovered_codes::judge(ports, self.config, user, self.subject).await?;
        }
        let action = Action::UseCredential { subject: self.subject, id, used };
        let detail = Some(ports.seal_detail(&self.note)?);
        if attempt.commit_use(ports, SequenceStep { request, actor: self.actor(), detail, action }).await? {
            Ok(MethodOutcome::Done(Some(id)))
        } else {
            self.record_failure(&attempt, field, error_key, [term, cause]).await
        }
    }
}

fn uuid_from_hash(hash: [u8; 32]) -> Uuid {
    uuid::Builder::from_random_bytes(hash.first_chunk().copied().unwrap_or_default()).into_uuid()
}
