//! Wraps a node's consensus port and records in the ledger what the sites and the mail sender request, and the cluster's answers.

use super::post::code_in;
use crate::ledger::{Fact, Ledger, Run};
use async_trait::async_trait;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::mail::Mail;
use passquorum_domain::ports::{ClusterStatus, Consensus, Consistency, ProposeError, ReadError, Vault};
use passquorum_domain::state::State;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::Outcome;
use passquorum_domain::types::ids::{MailId, NodeId, RequestId};
use passquorum_domain::types::sealed::{Purpose, Sealed};
use std::sync::Arc;
use uuid::Uuid;

tokio::task_local! {
    /// The run to which the present request belongs.
    pub(super) static RUN: Run;
}

pub(super) struct Witness {
    pub(super) inner: Arc<dyn Consensus>,
    pub(super) ledger: Arc<Ledger>,
    /// Opens the queued mails.
    pub(super) vault: Arc<dyn Vault>,
}

impl Witness {
    /// Records a mail that a node wants to queue, and returns it.
    fn unseal(&self, id: MailId, content: &Sealed) -> Option<Mail> {
        let clear = self.vault.open(Purpose::Mail, id.0.as_bytes(), content).ok()?;
        let mail: Mail = serde_json::from_slice(&clear).ok()?;
        self.ledger.note(Fact::Posted(id, mail.message_id.clone()));
        Some(mail)
    }
}

/// The same command with another request id. A repeated form would send it with the same id, which the cluster answers without applying it
/// again.
fn again(command: &Command) -> Command {
    let (RequestId::Internal(id) | RequestId::Client(id)) = command.request;
    let another = Uuid::from_u128(id.as_u128() ^ 1);
    Command { request: RequestId::internal(command.at, another), ..command.clone() }
}

#[async_trait]
impl Consensus for Witness {
    async fn propose(&self, command: Command) -> Result<Outcome, ProposeError> {
        let node = self.inner.node();
        let run = RUN.try_with(|run| *run).ok();
        let mut when_done = None;
        let mut when_taken_again = None;
        match &command.action {
            Action::DecideAttempt { attempt, target: AttemptTarget::User(subject), right } => {
                self.ledger.note(Fact::Checked(node, *attempt, *subject, *right));
            }
            // A method that cannot be guessed may fail in any number of runs.
            Action::DecideMethodAttempt { attempt, right } if *right || attempt.method.is_some() => {
                self.ledger.note(Fact::Checked(node, attempt.id, attempt.counter, *right));
            }
            Action::CountMethodAttempt(attempt) => {
                if let Some(run) = run {
                    self.ledger.note(Fact::About(run, attempt.counter));
                }
                when_done = Some(Fact::Counted(node, attempt.id, attempt.counter));
            }
            Action::LiftLock(subject) => drop(self.ledger.note(Fact::Lifted(*subject))),
            Action::CountAttempt { attempt, target: AttemptTarget::User(subject), .. } => {
                if let Some(run) = run {
                    self.ledger.note(Fact::About(run, *subject));
                }
                when_done = Some(Fact::Counted(node, *attempt, *subject));
            }
            Action::OpenTicket { ticket, subject, kind, .. } => {
                when_done = Some(Fact::Opened(node, *ticket, *subject, *kind));
            }
            Action::QueueMail { id, content, .. } => {
                self.unseal(*id, content);
                when_done = Some(Fact::Queued(*id));
            }
            Action::ChangeCredential { mails, .. } => {
                for mail in mails {
                    self.unseal(mail.id, &mail.content);
                }
            }
            Action::SendMailCode(new) => {
                let mail = new.mail.as_ref();
                let written = mail.and_then(|mail| self.unseal(mail.id, &mail.content));
                if let Some(run) = run {
                    let code = written.as_ref().and_then(code_in);
                    self.ledger.note(Fact::CodeMade(run, new.subject, code));
                }
                when_done = Some(Fact::CodeKept(new.subject, mail.map(|mail| mail.id)));
            }
            Action::SpendMailCode { subject, .. } => {
                when_taken_again = Some((again(&command), Fact::CodeTakenAgain(*subject)));
            }
            Action::SpendPasscode { subject, .. } => {
                when_taken_again = Some((again(&command), Fact::PasscodeTakenAgain(*subject)));
            }
            Action::EndSession { subject: Some(subject), .. } => when_done = Some(Fact::Ended(*subject)),
            Action::RememberPasswords { subject, .. } => when_done = Some(Fact::Remembered(*subject)),
            Action::ClaimMail { id, claim } => when_done = Some(Fact::Claimed(*id, command.at, *claim)),
            Action::PutOffMail { id, prolonged: Some(claim), .. } => {
                self.ledger.note(Fact::GaveBack(*id, command.at, *claim));
            }
            _ => {}
        }
        let outcome = self.inner.propose(command).await;
        if let (Ok(Ok(_)), Some(fact)) = (&outcome, when_done) {
            self.ledger.note(fact);
        }
        if let (Ok(Ok(_)), Some((again, fact))) = (&outcome, when_taken_again)
            && let Ok(Ok(_)) = self.inner.propose(again).await
        {
            self.ledger.note(fact);
        }
        outcome
    }

    async fn read(&self, consistency: Consistency) -> Result<Arc<State>, ReadError> {
        self.inner.read(consistency).await
    }

    fn local(&self) -> Arc<State> {
        self.inner.local()
    }

    fn node(&self) -> NodeId {
        self.inner.node()
    }

    fn status(&self) -> ClusterStatus {
        self.inner.status()
    }
}
