//! Attempts to prove a secret. Each is committed as counted before the secret is checked, and decided afterwards.

mod claimant;
pub mod limits;

pub use claimant::Claimant;

use crate::app::App;
use crate::error::AppError;
use crate::locale::{Message, MessageKey, text};
use crate::ports::Ports;
use limits::SourceAttempts;
use passquorum_domain::authentication::lockout::{AttemptTarget, AttemptVerdict, LockoutSettings};
use passquorum_domain::authentication::method_attempt::{GuessableMethod, MethodAttempt};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::{CommandEffect, Rejection};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{AttemptId, KeyedHash, RequestId};
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::{Builder, Uuid};

/// An attempt that the cluster has counted. A secret may only be checked with one of these.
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
}

/// The ids of an attempt and of the command that counts it. A repetition with the same ids is not another attempt.
#[derive(Debug, Clone, Copy)]
pub struct AttemptIds {
    request: RequestId,
    attempt: AttemptId,
}

impl AttemptIds {
    /// New random ids.
    pub fn fresh(ports: &Ports) -> Self {
        let request = RequestId::internal(ports.now(), fresh_uuid(&*ports.entropy));
        Self { request, attempt: AttemptId(fresh_uuid(&*ports.entropy)) }
    }

    /// Ids that derive from a hash. The cluster remembers them until `then`.
    pub fn until(then: Timestamp, hash: [u8; 32]) -> Result<Self, AppError> {
        let (request, attempt) = two(hash)?;
        Ok(Self { request: RequestId::internal(then, request), attempt: AttemptId(attempt) })
    }

    /// The same, but remembered for a day.
    pub fn for_a_day(KeyedHash(hash): KeyedHash) -> Result<Self, AppError> {
        let (request, attempt) = two(hash)?;
        Ok(Self { request: RequestId::Client(request), attempt: AttemptId(attempt) })
    }
}

fn two(hash: [u8; 32]) -> Result<(Uuid, Uuid), AppError> {
    let (one, other) = hash.split_at(16);
    let id = |half: &[u8]| half.try_into().map(|half| Builder::from_random_bytes(half).into_uuid());
    Ok((id(one).map_err(AppError::internal)?, id(other).map_err(AppError::internal)?))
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
        let details = self.details(AttemptId(Uuid::nil())).await?;
        self.refusal(details.as_deref()).await?.map_or(Ok(()), |refusal| Err(refusal.into()))
    }

    /// Counts it with these ids. `source` is what the request was counted as against its address.
    pub async fn count(
        self,
        mut names: AttemptIds,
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
        let (counted, details) = loop {
            let AttemptIds { request, attempt } = names;
            let details = self.details(attempt).await?;
            let plain = Action::CountAttempt { attempt, target: AttemptTarget::User(subject), policy };
            let action = details.clone().map_or(plain, Action::CountMethodAttempt);
            match ports.commit_as(request, actor.clone(), action, Some(detail.clone())).await {
                // The cluster remembers that it refused this request because of a lock, but that lock has ended since.
                Err(failure) if failure.until.is_some_and(|until| until <= ports.now()) => {
                    names = AttemptIds::fresh(ports);
                }
                other => break (other.map_err(unsure)?, details),
            }
        };
        let CommandEffect::Attempt(AttemptVerdict::Counted { remaining }) = counted else {
            return Err(AppError::internal(format!("an attempt was answered with {counted:?}")));
        };
        let next_refusal = match details.as_deref().filter(|_| remaining == 0) {
            Some(last) => ports.current().await?.refusal_of(last, ports.now()),
            None => None,
        };
        Ok(CountedAttempt {
            attempt: names.attempt,
            subject,
            operator: self.operator,
            remaining,
            details,
            next_refusal,
            source,
        })
    }

    async fn details(&self, id: AttemptId) -> Result<Option<Box<MethodAttempt>>, AppError> {
        let app = self.app;
        let config = self.config;
        let password_limit = match self.method {
            Some(GuessableMethod::Password) if config.general.attempts.one_password_counter => {
                app.domain_lockouts.password_limit(&app.ports, config).await
            }
            _ => None,
        };
        if password_limit.is_none() && !self.claimant.rules(config).are_on() {
            return Ok(None);
        }
        Ok(Some(Box::new(MethodAttempt {
            password_limit,
            ..self.claimant.attempt(&app.ports, id, self.method)?
        })))
    }

    /// The cluster is asked only if this node knows of a lock, which may have ended since.
    async fn refusal(&self, details: Option<&MethodAttempt>) -> Result<Option<Rejection>, AppError> {
        let ports = &self.app.ports;
        let Some(details) = details else {
            let until = ports.locked_until(AttemptTarget::User(self.claimant.counter)).await?;
            return Ok(until.map(|until| Rejection::Locked { until }));
        };
        if ports.consensus.local().refusal_of(details, ports.now()).is_none() {
            return Ok(None);
        }
        Ok(ports.current().await?.refusal_of(details, ports.now()))
    }
}

/// The failure if it is unknown whether the attempt was counted. Then the secret is not checked.
fn unsure(failure: AppError) -> AppError {
    if failure.code == ErrorCode::UnknownOutcome { failure.saying(text::ATTEMPT_UNSURE) } else { failure }
}

impl CountedAttempt {
    /// Commits the result. It is no error if the counter is gone by now, because the helpdesk or a successful attempt reset it: this
    /// attempt was counted before it was checked.
    pub async fn decide(&self, ports: &Ports, right: bool) -> Result<(), AppError> {
        let settled = self.settle(ports, right).await;
        if let Some(source) = self.source.as_ref().filter(|_| right) {
            source.take_back(ports).await;
        }
        match settled {
            Err(failure) if failure.code != ErrorCode::NotFound => Err(failure),
            _ => Ok(()),
        }
    }

    /// Commits the result, but fails with [`ErrorCode::NotFound`] if the attempt was decided before or its counter is gone.
    pub async fn settle(&self, ports: &Ports, right: bool) -> Result<(), AppError> {
        let target = AttemptTarget::User(self.subject);
        let person = || if right { Actor::User(self.subject) } else { Actor::Anonymous };
        let actor = self.operator.clone().unwrap_or_else(person);
        let action = match self.details.clone() {
            Some(attempt) => Action::DecideMethodAttempt { attempt, right },
            None => Action::DecideAttempt { attempt: self.attempt, target, right },
        };
        ports.commit(actor, action).await.map(drop).map_err(unsure)
    }

    /// The message for a wrong attempt, with the number of attempts left. Fails if this was the last one.
    pub fn left_after(
        &self,
        message: MessageKey,
        policy: &ManagementPolicy,
        ports: &Ports,
    ) -> Result<Message, AppError> {
        self.left_under(message, policy.lockout, ports)
    }

    /// The same under these settings.
    pub fn left_under(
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
            left => Ok(MessageKey("attempts-left").with("wrong", Message::from(message)).with("count", left)),
        }
    }
}
