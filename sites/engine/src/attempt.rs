//! Attempts to prove a secret. Each is committed as counted before the secret is checked, and decided afterwards.

pub mod limits;
pub mod source_limits;

use crate::failure::Failure;
use crate::locale::{Key, Message, text};
use crate::ports::Ports;
use passquorum_domain::authentication::lockout::{AttemptTarget, AttemptVerdict, LockoutSettings};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::{Effect, Rejection};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{AttemptId, KeyedHash, PolicyId, RequestId};
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::{Builder, Uuid};

/// An attempt that the cluster has counted. A secret may only be checked with one of these.
#[derive(Serialize, Deserialize)]
pub struct Counted {
    attempt: AttemptId,
    subject: KeyedHash,
    /// The operator, if one makes the attempt with a caller's answers.
    operator: Option<Actor>,
    /// Attempts left before the lock.
    remaining: u32,
}

/// The ids of an attempt and of the command that counts it. A repetition with the same ids is not another attempt.
#[derive(Debug, Clone, Copy)]
pub struct AttemptNames {
    request: RequestId,
    attempt: AttemptId,
}

impl AttemptNames {
    /// New random ids.
    pub fn fresh(ports: &Ports) -> Self {
        let request = RequestId::internal(ports.now(), fresh_uuid(&*ports.entropy));
        Self { request, attempt: AttemptId(fresh_uuid(&*ports.entropy)) }
    }

    /// Ids that derive from a hash. The cluster remembers them until `then`.
    pub fn until(then: Timestamp, hash: [u8; 32]) -> Result<Self, Failure> {
        let (request, attempt) = two(hash)?;
        Ok(Self { request: RequestId::internal(then, request), attempt: AttemptId(attempt) })
    }

    /// The same, but remembered for a day.
    pub fn for_a_day(KeyedHash(hash): KeyedHash) -> Result<Self, Failure> {
        let (request, attempt) = two(hash)?;
        Ok(Self { request: RequestId::Client(request), attempt: AttemptId(attempt) })
    }
}

fn two(hash: [u8; 32]) -> Result<(Uuid, Uuid), Failure> {
    let (one, other) = hash.split_at(16);
    let id = |half: &[u8]| half.try_into().map(|half| Builder::from_random_bytes(half).into_uuid());
    Ok((id(one).map_err(Failure::internal)?, id(other).map_err(Failure::internal)?))
}

/// Counts an attempt. Fails with the end of the lock if the subject is locked. `note` (name, address) goes sealed into the audit.
pub async fn count(
    ports: &Ports,
    subject: KeyedHash,
    policy: Option<PolicyId>,
    note: &str,
) -> Result<Counted, Failure> {
    count_as(ports, AttemptNames::fresh(ports), None, (subject, policy), note).await
}

/// Counts an attempt that an operator makes with a caller's answers. `form` identifies the form, so that a repetition is not counted again.
pub async fn count_for(
    ports: &Ports,
    form: Option<KeyedHash>,
    operator: Actor,
    of: (KeyedHash, Option<PolicyId>),
    note: &str,
) -> Result<Counted, Failure> {
    let names = match form {
        Some(form) => AttemptNames::for_a_day(form)?,
        None => AttemptNames::fresh(ports),
    };
    count_as(ports, names, Some(operator), of, note).await
}

/// Counts an attempt with these ids.
pub async fn count_as(
    ports: &Ports,
    mut names: AttemptNames,
    operator: Option<Actor>,
    (subject, policy): (KeyedHash, Option<PolicyId>),
    note: &str,
) -> Result<Counted, Failure> {
    let actor = operator.clone().unwrap_or(Actor::Anonymous);
    let target = AttemptTarget::User(subject);
    // Attempts of operators go to the log even during a lock, so that the audit has them.
    if operator.is_none()
        && let Some(until) = ports.locked_until(target).await?
    {
        return Err(Rejection::Locked { until }.into());
    }
    let detail = ports.seal_detail(note)?;
    let counted = loop {
        let AttemptNames { request, attempt } = names;
        let action = Action::CountAttempt { attempt, target, policy };
        match ports.commit_as(request, actor.clone(), action, Some(detail.clone())).await {
            // The cluster remembers that it refused this request because of a lock, but that lock has ended since.
            Err(failure) if failure.until.is_some_and(|until| until <= ports.now()) => {
                names = AttemptNames::fresh(ports);
            }
            other => break other.map_err(unsure)?,
        }
    };
    match counted {
        Effect::Attempt(AttemptVerdict::Counted { remaining }) => {
            Ok(Counted { attempt: names.attempt, subject, operator, remaining })
        }
        other => Err(Failure::internal(format!("an attempt was answered with {other:?}"))),
    }
}

/// The failure if it is unknown whether the attempt was counted. Then the secret is not checked.
fn unsure(failure: Failure) -> Failure {
    if failure.code == ErrorCode::UnknownOutcome { failure.saying(text::ATTEMPT_UNSURE) } else { failure }
}

impl Counted {
    /// Commits the result. It is no error if the counter is gone by now, because the helpdesk or a successful attempt reset it: this
    /// attempt was counted before it was checked.
    pub async fn decide(&self, ports: &Ports, right: bool) -> Result<(), Failure> {
        match self.settle(ports, right).await {
            Err(failure) if failure.code != ErrorCode::NotFound => Err(failure),
            _ => Ok(()),
        }
    }

    /// Commits the result, but fails with [`ErrorCode::NotFound`] if the attempt was decided before or its counter is gone.
    pub async fn settle(&self, ports: &Ports, right: bool) -> Result<(), Failure> {
        let target = AttemptTarget::User(self.subject);
        let person = || if right { Actor::User(self.subject) } else { Actor::Anonymous };
        let actor = self.operator.clone().unwrap_or_else(person);
        let action = Action::DecideAttempt { attempt: self.attempt, target, right };
        ports.commit(actor, action).await.map(drop).map_err(unsure)
    }

    /// The message for a wrong attempt, with the number of attempts left. Fails if this was the last one.
    pub fn left_after(
        &self,
        message: Key,
        policy: &ManagementPolicy,
        ports: &Ports,
    ) -> Result<Message, Failure> {
        self.left_under(message, policy.lockout, ports)
    }

    /// The same under these settings.
    pub fn left_under(
        &self,
        message: Key,
        lockout: LockoutSettings,
        ports: &Ports,
    ) -> Result<Message, Failure> {
        match self.remaining {
            0 => {
                let until = ports.now().plus(lockout.duration);
                Err(Failure { until: Some(until), ..Failure::new(ErrorCode::Locked) })
            }
            left => Ok(Key("attempts-left").with("wrong", Message::from(message)).with("count", left)),
        }
    }
}
