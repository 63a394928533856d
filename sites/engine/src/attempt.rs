//! Attempts to prove a secret. Each is committed as counted before the secret is checked, and decided afterwards.

mod claimant;
pub(crate) mod failure;
pub mod limits;

pub use claimant::Claimant;

use crate::app::App;
use crate::error::AppError;
use crate::locale::{Message, MessageKey, text};
use crate::ports::Ports;
use crate::ports::sequence::StepError;
use crate::visitor::origin::VisitorOrigin;
use failure::FailureDetail;
use limits::SourceAttempts;
use passquorum_domain::authentication::lockout::{AttemptTarget, AttemptVerdict, LockoutSettings};
use passquorum_domain::authentication::method_attempt::{
    GuessableMethod, MethodAttempt, NameKeys, NamedAttempt,
};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, SequenceStep};
use passquorum_domain::state::outcome::{CommandEffect, Rejection};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{AttemptId, KeyedHash, RequestId};
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::{Builder, Uuid};

/// An attempt that the cluster has counted. A secret may only be checked with one of these, and only if it [admits](Self::admit) the user.
#[derive(Serialize, Deserialize)]
pub struct CountedAttempt {
    attempt: AttemptId,
    subject: KeyedHash,
    /// The operator, if one makes the attempt with a caller's answers.
    operator: Option<Actor>,
    /// Attempts left before the lock.
    remaining: u32,
    /// Set if rules beyond the policy's lockout apply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    details: Option<Box<MethodAttempt>>,
    /// Why the next such attempt is refused if this one is wrong.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    next_refusal: Option<Rejection>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    source: Option<SourceAttempts>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    name: Option<NameKeys>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_barred: bool,
}

/// The ids of an attempt and of the command that counts it. A repetition with the same ids is not another attempt.
#[derive(Debug, Clone, Copy)]
pub struct AttemptIds {
    request: RequestId,
    attempt: AttemptId,
}

impl AttemptIds {
    /// New random ids.
    pub fn random(ports: &Ports) -> Self {
        let request = RequestId::internal(ports.now(), random_uuid(&*ports.entropy));
        Self { request, attempt: AttemptId(random_uuid(&*ports.entropy)) }
    }

    /// Ids that derive from a hash. The cluster remembers them until `until`.
    pub fn from_hash_until(until: Timestamp, hash: [u8; 32]) -> Result<Self, AppError> {
        let (request, attempt) = split_into_uuids(hash)?;
        Ok(Self { request: RequestId::internal(until, request), attempt: AttemptId(attempt) })
    }

    /// The same, but remembered for a day.
    pub fn from_hash_for_day(KeyedHash(hash): KeyedHash) -> Result<Self, AppError> {
        let (request, attempt) = split_into_uuids(hash)?;
        Ok(Self { request: RequestId::Client(request), attempt: AttemptId(attempt) })
    }
}

fn split_into_uuids(hash: [u8; 32]) -> Result<(Uuid, Uuid), AppError> {
    let (first, second) = hash.split_at(16);
    let id = |half: &[u8]| half.try_into().map(|half| Builder::from_random_bytes(half).into_uuid());
    Ok((id(first).map_err(AppError::internal)?, id(second).map_err(AppError::internal)?))
}

/// An attempt that is not counted yet.
pub struct UncountedAttempt<'a> {
    pub app: &'a App,
    pub config: &'a RealmConfig,
    pub claimant: Claimant,
    /// `None` for a method that cannot be guessed.
    pub method: Option<GuessableMethod>,
    /// The operator, if one makes the attempt for a caller.
    pub operator: Option<Actor>,
    /// The name and the address. They go sealed into the audit.
    pub note: &'a str,
}

impl UncountedAttempt<'_> {
    /// Fails if the attempt would be refused now. This writes nothing to the log.
    pub async fn check_locks(&self) -> Result<(), AppError> {
        let details = self.method_attempt(AttemptId(Uuid::nil())).await?;
        self.find_rejection(details.as_deref()).await?.map_or(Ok(()), |refusal| Err(refusal.into()))
    }

    /// Counts it with these ids. `source` is what the request was counted as against its address.
    pub async fn count(
        self,
        ids: AttemptIds,
        source: Option<SourceAttempts>,
    ) -> Result<CountedAttempt, AppError> {
        self.count_after(None, ids, source).await
    }

    /// Counts it against the visitor's address, and then against the user.
    pub(crate) async fn count_from(
        self,
        origin: VisitorOrigin,
        ids: AttemptIds,
    ) -> Result<CountedAttempt, AppError> {
        let ports = &self.app.ports;
        let (source, step) = limits::prepare_count(ports, origin, random_uuid(&*ports.entropy)).await?;
        let source = source.with_dialogue_step(self.claimant.dialogue);
        self.count_after(Some(step), ids, Some(source)).await
    }

    async fn count_after(
        self,
        source_step: Option<SequenceStep>,
        mut ids: AttemptIds,
        source: Option<SourceAttempts>,
    ) -> Result<CountedAttempt, AppError> {
        let ports = &self.app.ports;
        let Claimant { counter: subject, policy, .. } = self.claimant;
        let actor = self.operator.clone().unwrap_or(Actor::Anonymous);
        // Attempts of operators go to the log even during a lock, so that the audit has them.
        if self.operator.is_none() {
            self.check_locks().await?;
        }
        let detail = ports.seal_detail(self.note)?;
        let name = self.claimant.shown_name(ports);
        let (effect, details) = loop {
            let AttemptIds { request, attempt } = ids;
            let details = self.method_attempt(attempt).await?;
            let plain = Action::CountAttempt { attempt, target: AttemptTarget::User(subject), policy };
            let action = match (details.clone(), name) {
                (Some(account), Some(name)) => {
                    Action::CountNamedAttempt(Box::new(NamedAttempt { account: *account, name }))
                }
                (details, _) => details.map_or(plain, Action::CountMethodAttempt),
            };
            let own = SequenceStep { request, actor: actor.clone(), detail: Some(detail.clone()), action };
            match ports.commit_in_order(source_step.iter().cloned().chain([own]).collect()).await {
                Ok(effect) => break (effect, details),
                Err(StepError { step: 0, error }) if source_step.is_some() => {
                    return Err(explain_unknown_outcome(limits::explain_lock(error)));
                }
                // The cluster remembers that it refused this request because of a lock, but that lock has ended since.
                Err(StepError { error, .. }) if error.until.is_some_and(|until| until <= ports.now()) => {
                    ids = AttemptIds::random(ports);
                }
                Err(StepError { error, .. }) => return Err(explain_unknown_outcome(error)),
            }
        };
        let CommandEffect::Attempt(
            verdict @ (AttemptVerdict::Counted { remaining } | AttemptVerdict::Barred { remaining }),
        ) = effect
        else {
            return Err(AppError::internal(format!("an attempt was answered with {effect:?}")));
        };
        let next_refusal = match details.as_deref().filter(|_| remaining == 0) {
            Some(last) => self.shown_rejection(&*ports.current_state().await?, last),
            None => None,
        };
        Ok(CountedAttempt {
            attempt: ids.attempt,
            subject,
            operator: self.operator,
            remaining,
            details,
            next_refusal,
            source,
            name,
            is_barred: matches!(verdict, AttemptVerdict::Barred { .. }),
        })
    }

    async fn method_attempt(&self, id: AttemptId) -> Result<Option<Box<MethodAttempt>>, AppError> {
        let app = self.app;
        let config = self.config;
        let password_limit = match self.method {
            Some(GuessableMethod::Password) if config.general.attempts.limits_passwords() => {
                app.domain_lockouts.password_limit(&app.ports, config).await
            }
            _ => None,
        };
        if password_limit.is_none() && !self.claimant.guess_rules(config).is_enabled() {
            return Ok(None);
        }
        Ok(Some(Box::new(MethodAttempt {
            password_limit,
            ..self.claimant.to_attempt(&app.ports, id, self.method)?
        })))
    }

    /// The cluster is asked only if this node knows of a lock, which may have ended since.
    async fn find_rejection(&self, details: Option<&MethodAttempt>) -> Result<Option<Rejection>, AppError> {
        let ports = &self.app.ports;
        let Some(details) = details else {
            let until = ports.locked_until(AttemptTarget::User(self.claimant.counter)).await?;
            return Ok(until.map(|until| Rejection::Locked { until }));
        };
        if self.shown_rejection(&ports.consensus.local_state(), details).is_none() {
            return Ok(None);
        }
        Ok(self.shown_rejection(&*ports.current_state().await?, details))
    }

    fn shown_rejection(&self, state: &RealmState, account: &MethodAttempt) -> Option<Rejection> {
        let ports = &self.app.ports;
        match self.claimant.shown_name(ports) {
            Some(name) => {
                state.named_attempt_rejection(&NamedAttempt { account: account.clone(), name }, ports.now())
            }
            None => state.attempt_rejection(account, ports.now()),
        }
    }
}

/// The failure if it is unknown whether the attempt was counted. Then the secret is not checked.
fn explain_unknown_outcome(error: AppError) -> AppError {
    if error.code == ErrorCode::UnknownOutcome { error.with_message(text::ATTEMPT_UNSURE) } else { error }
}

impl CountedAttempt {
    /// What the secret is checked against. Nothing if the account is locked under another of its names: the attempt then fails as
    /// one for an unknown name does.
    pub(crate) fn admit<T>(&self, user: Option<T>) -> Option<T> {
        user.filter(|_| !self.is_barred)
    }

    /// Commits the result. It is no error if the counter is gone by now, because the helpdesk or a successful attempt reset it: this
    /// attempt was counted before it was checked. An attempt without a `failure` was right.
    pub(crate) async fn commit_result(
        &self,
        ports: &Ports,
        failure: Option<FailureDetail>,
    ) -> Result<(), AppError> {
        match ports.commit_in_order(self.result_steps(ports, failure)?).await {
            Err(StepError { error, .. }) if error.code != ErrorCode::NotFound => {
                Err(explain_unknown_outcome(error))
            }
            _ => Ok(()),
        }
    }

    /// Uses a proof up, and commits that the attempt was right. Returns false if the cluster refuses the proof: the attempt is then
    /// still undecided.
    pub(crate) async fn commit_use(&self, ports: &Ports, proof: SequenceStep) -> Result<bool, AppError> {
        let steps = std::iter::once(proof).chain(self.result_steps(ports, None)?).collect();
        match ports.commit_in_order(steps).await {
            Err(StepError { step: 0, error }) if error.code == ErrorCode::TokenInvalid => return Ok(false),
            Err(StepError { step: 0, error }) => return Err(error),
            // The proof is used up, so the user could not try again. An attempt that stays counted does no harm.
            Err(StepError { error, .. }) if error.code != ErrorCode::NotFound => {
                tracing::warn!(failure = %error, "could not take back an attempt that was right");
            }
            _ => {}
        }
        Ok(true)
    }

    /// The decision comes last, since only it can be refused.
    fn result_steps(
        &self,
        ports: &Ports,
        failure: Option<FailureDetail>,
    ) -> Result<Vec<SequenceStep>, AppError> {
        let refund =
            self.source.as_ref().filter(|_| failure.is_none()).and_then(|source| source.refund_step(ports));
        Ok(refund.into_iter().chain([self.decision(ports, failure)?]).collect())
    }

    /// Commits the result, but fails with [`ErrorCode::NotFound`] if the attempt was decided before or its counter is gone.
    pub(crate) async fn commit_result_once(
        &self,
        ports: &Ports,
        failure: Option<FailureDetail>,
    ) -> Result<(), AppError> {
        ports.commit_step(self.decision(ports, failure)?).await.map(drop).map_err(explain_unknown_outcome)
    }

    fn decision(&self, ports: &Ports, failure: Option<FailureDetail>) -> Result<SequenceStep, AppError> {
        let is_correct = failure.is_none();
        let detail = failure.map(|failure| failure.seal(ports)).transpose()?;
        let target = AttemptTarget::User(self.subject);
        let default_actor = || if is_correct { Actor::User(self.subject) } else { Actor::Anonymous };
        let actor = self.operator.clone().unwrap_or_else(default_actor);
        let action = match (self.details.clone(), self.name) {
            (Some(account), Some(name)) => Action::DecideNamedAttempt {
                attempt: Box::new(NamedAttempt { account: *account, name }),
                right: is_correct,
            },
            (Some(attempt), None) => Action::DecideMethodAttempt { attempt, right: is_correct },
            (None, _) => Action::DecideAttempt { attempt: self.attempt, target, right: is_correct },
        };
        Ok(SequenceStep { detail, ..ports.step(actor, action) })
    }

    /// The message for a wrong attempt, with the number of attempts left. Fails if this was the last one.
    pub fn attempts_left_message(
        &self,
        message: MessageKey,
        policy: &ManagementPolicy,
        ports: &Ports,
    ) -> Result<Message, AppError> {
        self.attempts_left_message_for(message, policy.lockout, ports)
    }

    /// The same under these settings.
    pub fn attempts_left_message_for(
        &self,
        message: MessageKey,
        lockout: LockoutSettings,
        ports: &Ports,
    ) -> Result<Message, AppError> {
        match self.remaining {
            0 => {
                let until = ports.now().plus(lockout.duration);
                Err(self.next_refusal.clone().unwrap_or(Rejection::Locked { until }).into())
            }
            remaining => {
                Ok(MessageKey("attempts-left").with("wrong", Message::from(message)).with("count", remaining))
            }
        }
    }
}
