//! Wraps a node's consensus port and records in the ledger what the sites and the email sender request, and the cluster's answers.

use super::mailer::code_in;
use crate::fact_log::{Fact, FactLog, RunNumber};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::authentication::lockout::AttemptVerdict;
use passquorum_domain::authentication::method_attempt::MethodAttempt;
use passquorum_domain::email::EmailMessage;
use passquorum_domain::ports::{ClusterStatus, Consensus, Consistency, ProposeError, ReadError, Vault};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::command::{Action, Command, SequenceStep};
use passquorum_domain::state::outcome::CommandEffect;
use passquorum_domain::state::outcome::{CommandOutcome, step_outcomes};
use passquorum_domain::types::ids::AttemptId;
use passquorum_domain::types::ids::{EmailId, NodeId, RequestId};
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::{Mutex, MutexGuard, PoisonError};
use uuid::Uuid;

tokio::task_local! {
    /// The run to which the present request belongs.
    pub(super) static RUN: RunNumber;
}

pub(super) struct RecordingConsensus {
    pub(super) inner: Arc<dyn Consensus>,
    pub(super) ledger: Arc<FactLog>,
    /// Opens the queued emails.
    pub(super) vault: Arc<dyn Vault>,
    /// The attempts that fail without a check, because their account is locked under another name.
    pub(super) barred: Mutex<BTreeSet<AttemptId>>,
}

impl RecordingConsensus {
    fn barred(&self) -> MutexGuard<'_, BTreeSet<AttemptId>> {
        self.barred.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records an email that a node wants to queue, and returns it.
    fn unseal(&self, id: EmailId, content: &Sealed) -> Option<EmailMessage> {
        let plaintext = self.vault.open(KeyPurpose::Mail, id.0.as_bytes(), content).ok()?;
        let email: EmailMessage = serde_json::from_slice(&plaintext).ok()?;
        self.ledger.note(Fact::EmailProposed(id, email.message_id.clone()));
        Some(email)
    }
}

/// The same command with another request id. A repeated form would send it with the same id, which the cluster answers without applying it
/// again.
fn again(command: &Command) -> Command {
    let (RequestId::Internal(id) | RequestId::Client(id)) = command.request;
    let another = Uuid::from_u128(id.as_u128() ^ 1);
    Command { request: RequestId::internal(command.at, another), ..command.clone() }
}

/// The steps of a sequence, or else the command itself.
pub(super) fn split(command: &Command) -> Vec<Command> {
    let Action::Sequence(sequence) = &command.action else { return vec![command.clone()] };
    let steps = sequence.0.steps.iter().cloned();
    steps
        .map(|SequenceStep { request, actor, detail, action }| Command {
            request,
            at: command.at,
            actor,
            detail,
            action,
        })
        .collect()
}

impl RecordingConsensus {
    /// Records a command. Returns the fact for its success, and a repetition that must then be refused.
    fn record(&self, command: &Command) -> (Option<Fact>, Option<(Command, Fact)>) {
        let node = self.inner.node_id();
        let run = RUN.try_with(|run| *run).ok();
        let mut when_done = None;
        let mut when_taken_again = None;
        let count = |attempt: &MethodAttempt| {
            if let Some(run) = run {
                self.ledger.note(Fact::RunSubject(run, attempt.counter));
            }
            Some(Fact::AttemptCounted(node, attempt.id, attempt.counter))
        };
        if let Action::WithEmails(_, promised) | Action::QueuePromisedEmails(promised) = &command.action {
            for mail in &promised.emails {
                self.unseal(mail.id, &mail.content);
            }
            when_done = promised.emails.first().map(|mail| Fact::EmailQueued(mail.id));
        }
        match command.action.bare() {
            Action::DecideAttempt { attempt, target: AttemptTarget::User(subject), right } => {
                self.ledger.note(Fact::AttemptChecked(node, *attempt, *subject, *right));
            }
            // A method that cannot be guessed may fail in any number of runs.
            Action::DecideMethodAttempt { attempt, right } if *right || attempt.method.is_some() => {
                self.ledger.note(Fact::AttemptChecked(node, attempt.id, attempt.counter, *right));
            }
            Action::DecideNamedAttempt { attempt, right } => {
                let MethodAttempt { id, counter, method, .. } = attempt.account;
                if *right || (method.is_some() && !self.barred().contains(&id)) {
                    self.ledger.note(Fact::AttemptChecked(node, id, counter, *right));
                }
            }
            Action::CountMethodAttempt(attempt) => when_done = count(attempt),
            Action::CountNamedAttempt(attempt) => when_done = count(&attempt.account),
            Action::LiftLock(subject) => drop(self.ledger.note(Fact::LockoutLifted(*subject))),
            Action::CountAttempt { attempt, target: AttemptTarget::User(subject), .. } => {
                if let Some(run) = run {
                    self.ledger.note(Fact::RunSubject(run, *subject));
                }
                when_done = Some(Fact::AttemptCounted(node, *attempt, *subject));
            }
            Action::OpenTicket { ticket, subject, kind, .. } => {
                when_done = Some(Fact::TicketOpened(node, *ticket, *subject, *kind));
            }
            Action::QueueMail { id, content, .. } => {
                self.unseal(*id, content);
                when_done = Some(Fact::EmailQueued(*id));
            }
            Action::ChangeCredential { emails, .. } => {
                for mail in emails {
                    self.unseal(mail.id, &mail.content);
                }
            }
            Action::SendMailCode(new) => {
                let email = new.mail.as_ref();
                let written = email.and_then(|mail| self.unseal(mail.id, &mail.content));
                if let Some(run) = run {
                    let code = written.as_ref().and_then(code_in);
                    self.ledger.note(Fact::CodeGenerated(run, new.subject, code));
                }
                when_done = Some(Fact::CodeStored(new.subject, email.map(|mail| mail.id)));
            }
            Action::SpendMailCode { subject, .. } => {
                when_taken_again = Some((again(command), Fact::CodeAcceptedAgain(*subject)));
            }
            Action::SpendPasscode { subject, .. } => {
                when_taken_again = Some((again(command), Fact::PasscodeAcceptedAgain(*subject)));
            }
            Action::EndSession { subject: Some(subject), .. } => when_done = Some(Fact::RunEnded(*subject)),
            Action::RememberPasswords { subject, .. } => when_done = Some(Fact::PasswordRecorded(*subject)),
            Action::ClaimMail { id, claim } => when_done = Some(Fact::EmailClaimed(*id, command.at, *claim)),
            Action::PutOffMail { id, prolonged: Some(claim), .. } => {
                self.ledger.note(Fact::ClaimReleased(*id, command.at, *claim));
            }
            _ => {}
        }
        (when_done, when_taken_again)
    }
}

#[async_methods]
impl Consensus for RecordingConsensus {
    async fn propose(&self, command: Command) -> Result<CommandOutcome, ProposeError> {
        let steps = split(&command);
        // What follows the use of a proof is meant only if that is accepted.
        let is_conditional =
            |index: usize| index > 0 && steps.first().is_some_and(|first| first.action.relies_on_proof());
        let records: Vec<_> = steps
            .iter()
            .enumerate()
            .map(|(index, step)| (!is_conditional(index)).then(|| self.record(step)))
            .collect();
        let outcome = self.inner.propose(command).await?;
        for ((step, record), outcome) in steps.iter().zip(records).zip(step_outcomes(&outcome)) {
            let (when_done, when_taken_again) = record.unwrap_or_else(|| self.record(step));
            match (&outcome, when_done) {
                (
                    Ok(CommandEffect::Attempt(AttemptVerdict::Barred { .. })),
                    Some(Fact::AttemptCounted(_, id, _)),
                ) => {
                    self.barred().insert(id);
                }
                (Ok(_), Some(fact)) => drop(self.ledger.note(fact)),
                _ => {}
            }
            if let (Ok(_), Some((again, fact))) = (&outcome, when_taken_again)
                && let Ok(Ok(_)) = self.inner.propose(again).await
            {
                self.ledger.note(fact);
            }
        }
        Ok(outcome)
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<RealmState>, ReadError> {
        self.inner.read(consistency).await
    }

    fn local_state(&self) -> Arc<RealmState> {
        self.inner.local_state()
    }

    fn node_id(&self) -> NodeId {
        self.inner.node_id()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.status()
    }
}
