//! The leader's duty to send the emails of the outbox.
//!
//! Only a leader that a quorum confirms sends an email. It first commits a claim, and the next leader does not touch the email
//! before that claim expires. An attempt continues when leadership is lost, since its outcome is worth knowing. The leader
//! tries the servers in order until one accepts the email; the email counts as refused once every server that can be reached has
//! refused it. A server that has the whole email but does not answer may have accepted it, so no other server gets it, and that
//! one has ten minutes to answer (RFC 5321, 4.5.3.2). The leader commits the outcome of each attempt; after a failed attempt,
//! the next one waits until the claim expires. An attempt without a recorded outcome may have crashed the node: such an email is
//! tried once more, with no other at the same time, and then set aside.
//!
//! So each email is sent at least once if a server accepts it. It is sent again only if the sending node did not get the
//! server's answer, or could not commit the outcome before its claim expired. This module keeps no state, and must not know
//! what emails are about.

mod bounded_stream;
mod branding;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
mod services;
mod smtp;

pub(crate) use services::ServicesWithMail;
pub(crate) use smtp::SmtpTransport;

use crate::keys::keyring::Keyring;
use passquorum_async_methods::async_methods;
use passquorum_domain::config::{Branding, RealmConfig};
use passquorum_domain::email::{
    EmailClaim, EmailDeliveryError, EmailMessage, EmailResult, EmailSettings, OauthClient, QueuedEmail,
    SmtpServer,
};
use passquorum_domain::ports::{Clock, Consensus, Entropy, LeaderReads, Leadership, Vault as _, random_uuid};
use passquorum_domain::projections::mail;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::ids::{EmailId, NodeId, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use secrecy::SecretString;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio::time::{sleep, timeout};
use zeroize::Zeroizing;

/// How many attempts run at the same time. Exchange Online allows three connections.
const MAX_CONCURRENT_SENDS: u32 = 3;
/// How often the outbox is checked when nothing new arrives.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The part of a claim that remains when an attempt is cut off, to commit its outcome.
const COMMIT_MARGIN: Span = Span::seconds(2);
/// How long a server may take when no other server can replace it (RFC 5321, 4.5.3.2).
const DATA_TIMEOUT: Span = Span::minutes(10);
/// How long the leader tries to commit an outcome.
const COMMIT_TIMEOUT: Span = Span::minutes(10);

/// The result of handing an email to one server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SendOutcome {
    Accepted,
    /// The server has no such mailbox, and says so with this code.
    Refused(u16),
    /// The server may accept the email later, or another server may accept it now.
    Deferred(TransientError),
    /// The server has the whole email, but has not said whether it accepts it.
    NoResponse,
}

/// Whether a server already has the whole email, so that only its answer is missing.
#[derive(Debug, Default)]
pub struct DataSentFlag(AtomicBool);

impl DataSentFlag {
    /// Call this when the last line of the email is sent.
    pub fn mark_sent(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    fn is_sent(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}

/// Why a server did not accept an email for now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TransientError {
    /// What every node learns.
    pub kind: EmailDeliveryError,
    /// What this node logs.
    pub reason: String,
    /// The server's words, without the recipient. They may name the account, so they are not logged.
    pub diagnostic: String,
}

impl TransientError {
    pub fn new(kind: EmailDeliveryError, reason: impl Into<String>) -> Self {
        Self { kind, reason: reason.into(), diagnostic: String::new() }
    }
}

impl From<TransientError> for SendOutcome {
    fn from(transient: TransientError) -> Self {
        Self::Deferred(transient)
    }
}

/// An account at a mail server with its decrypted password.
pub struct SmtpAccount<'a> {
    pub user: &'a str,
    /// The password, or the secret of the OAuth client.
    pub password: SecretString,
    /// The OAuth client, if the server accepts only tokens.
    pub oauth: Option<&'a OauthClient>,
}

/// Sends one email to one server.
#[async_methods]
pub trait EmailTransport: Send + Sync {
    /// May be cancelled at any point.
    async fn send(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
        settings: &EmailSettings,
        branding: &Branding,
        email: &EmailMessage,
        data_sent: &DataSentFlag,
    ) -> SendOutcome;
}

/// What the duty needs.
pub struct EmailSender {
    pub node: NodeId,
    pub leadership: watch::Receiver<Leadership>,
    /// The states that this node has applied.
    pub states: watch::Receiver<Arc<RealmState>>,
    /// Reads that a quorum confirms.
    pub reads: Arc<dyn LeaderReads>,
    /// Commits claims and outcomes.
    pub consensus: Arc<dyn Consensus>,
    /// Decrypts the emails.
    pub keyring: Arc<Keyring>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub transport: Arc<dyn EmailTransport>,
}

impl EmailSender {
    pub async fn run(self) {
        let semaphore = Arc::new(Semaphore::new(MAX_CONCURRENT_SENDS as usize));
        let this = Arc::new(self);
        let mut states = this.states.clone();
        loop {
            let due = this.next_due(&states.borrow_and_update());
            if let (Some(term), true) = (this.leader_term(), due.is_some()) {
                Arc::clone(&this).send_next(term, &semaphore).await;
            }
            tokio::select! {
                biased;
                changed = states.wait_for(|state| this.leader_term().is_some() && this.next_due(state) != due) => {
                    if changed.is_err() { return }
                }
                () = sleep(POLL_INTERVAL) => {}
            }
        }
    }

    /// The term in which this node leads, if it leads and has the keys.
    fn leader_term(&self) -> Option<u64> {
        self.leadership.borrow().term_of(self.node).filter(|_| self.keyring.has_keys())
    }

    fn next_due(&self, state: &RealmState) -> Option<EmailId> {
        state.next_email(self.clock.now()).map(|email| email.id)
    }

    /// Starts an attempt at the next email of a state that a quorum confirms.
    async fn send_next(self: Arc<Self>, term: u64, semaphore: &Arc<Semaphore>) {
        // The choice follows the wait for a connection, so that a code that arrives meanwhile goes first.
        let Ok(mut permit) = Arc::clone(semaphore).acquire_owned().await else { return };
        let state = match self.reads.read_as_leader().await {
            Ok(read) if read.term == term => read.state,
            _ => return,
        };
        let Some(config) = state.config().cloned() else { return };
        let Some(email) = state.next_email(self.clock.now()).cloned() else { return };
        // An earlier attempt at this email may have crashed the node. It runs alone, so that no other email becomes
        // suspect if the node crashes again.
        if email.has_unfinished_attempt() {
            let Ok(others) = Arc::clone(semaphore).acquire_many_owned(MAX_CONCURRENT_SENDS - 1).await else {
                return;
            };
            permit.merge(others);
        }
        if self.leader_term() != Some(term) {
            return;
        }
        let Some(attempt) = self.claim(term, &email, permit).await else { return };
        passquorum_spawn::spawn(async move { self.attempt_delivery(&email, &config, attempt).await });
    }

    async fn claim(
        &self,
        term: u64,
        email: &QueuedEmail,
        permit: OwnedSemaphorePermit,
    ) -> Option<AttemptClaim> {
        let id = email.id;
        let retry_delay = email.next_retry_delay();
        let until = self.clock.now().plus(retry_delay);
        let deadline = self.attempt_deadline();
        if let Err(reason) = self.commit(Action::ClaimMail { id, claim: EmailClaim { term, until } }).await {
            tracing::debug!(mail = %id, why = %reason, "could not reserve a mail for sending");
            return None;
        }
        Some(AttemptClaim { id, term, deadline, retry_delay, extended: None, permit: Some(permit) })
    }

    async fn attempt_delivery(&self, email: &QueuedEmail, config: &RealmConfig, mut attempt: AttemptClaim) {
        let (Some(settings), Some(content)) = (&config.general.email, email.content()) else { return };
        let AttemptClaim { id, term, deadline, .. } = attempt;
        if self.leader_term() != Some(term) {
            return self.defer(&attempt, EmailDeliveryError::Handover).await;
        }
        let opened = self.keyring.open(KeyPurpose::Mail, id.0.as_bytes(), content);
        let message =
            opened.ok().and_then(|plaintext| serde_json::from_slice::<EmailMessage>(&plaintext).ok());
        let Some(message) = message else {
            tracing::error!(mail = %id, "cannot decrypt a mail in the queue");
            return self.defer(&attempt, EmailDeliveryError::Unsendable).await;
        };
        let mut branding = config.general.branding.clone();
        let policy = message.policy.and_then(|id| config.policy(id));
        if let Some(logo) = policy.and_then(|policy| policy.email.logo.clone()) {
            branding.logo = Some(logo.into());
        }
        let merged = policy.map(|policy| policy.email.merge_with(settings));
        let settings = merged.as_ref().unwrap_or(settings);
        let outcome = self.send_with_failover(settings, &branding, &message, deadline, &mut attempt).await;
        mail::record_attempt(&self.consensus.board(), email, &outcome, self.clock.now());
        match outcome {
            Ok(result) => self.record_result(id, result).await,
            Err(error) => {
                let attempts = email.attempts.saturating_add(1);
                tracing::warn!(mail = %id, attempts, trouble = %error, "no mail server accepted a mail");
                self.defer(&attempt, error).await;
            }
        }
    }

    /// When the time ends for servers that are tried from now on.
    fn attempt_deadline(&self) -> Timestamp {
        self.clock.now().plus(QueuedEmail::ATTEMPT_TIMEOUT).minus(COMMIT_MARGIN)
    }

    /// Sends an email to the first server that accepts it. Otherwise returns the refusal, if all servers that can be
    /// reached refuse it, or the reason why the last server that may accept it later does not accept it now.
    async fn send_with_failover(
        &self,
        settings: &EmailSettings,
        branding: &Branding,
        email: &EmailMessage,
        mut deadline: Timestamp,
        attempt: &mut AttemptClaim,
    ) -> Result<EmailResult, EmailDeliveryError> {
        let mut error = None;
        let mut refusal = None;
        let mut is_deferred = false;
        let mut remaining = u64::try_from(settings.servers.len()).unwrap_or(u64::MAX);
        for server in &settings.servers {
            let account = match decrypt_account(&self.keyring, server) {
                Ok(account) => account,
                Err(reason) => {
                    tracing::warn!(
                        server = server.address(),
                        why = reason,
                        "skipped a mail server: its account cannot be used"
                    );
                    (error, is_deferred) = (Some(EmailDeliveryError::Account), true);
                    remaining = remaining.saturating_sub(1);
                    continue;
                }
            };
            // The remaining time is shared with the servers that come after this one.
            let time_budget = Duration::from_millis(deadline.since(self.clock.now()).0 / remaining.max(1));
            remaining = remaining.saturating_sub(1);
            let data_sent = DataSentFlag::default();
            let mut send_future = self.transport.send(server, account, settings, branding, email, &data_sent);
            let outcome = match timeout(time_budget, &mut send_future).await {
                Ok(outcome) => outcome,
                Err(_) if remaining == 0 || data_sent.is_sent() => {
                    let outcome = self.extend_claim_and_wait(send_future, &data_sent, attempt).await;
                    // The wait has used up the time of the servers that come after this one.
                    deadline = self.attempt_deadline();
                    outcome
                }
                Err(_) => timeout_outcome(),
            };
            match outcome {
                SendOutcome::Accepted => return Ok(EmailResult::Sent),
                SendOutcome::NoResponse => return Err(EmailDeliveryError::Unanswered),
                SendOutcome::Refused(code) => {
                    tracing::warn!(server = server.address(), code, "a mail server refused a mail");
                    refusal = refusal.or(Some(EmailResult::Refused { code }));
                }
                SendOutcome::Deferred(transient) => {
                    let server = server.address();
                    let reason = transient.reason;
                    tracing::warn!(server, why = reason, "a mail server did not accept a mail for now");
                    if transient.kind != EmailDeliveryError::Unreachable {
                        (error, is_deferred) = (Some(transient.kind), true);
                    }
                    self.consensus.board().set_diagnostic(transient.kind.to_string(), transient.diagnostic);
                }
            }
        }
        match refusal {
            Some(refusal) if !is_deferred => Ok(refusal),
            _ => Err(error.unwrap_or(EmailDeliveryError::Unreachable)),
        }
    }

    /// Keeps waiting for a server that no other can replace. First it extends the claim, so that no other node sends
    /// the email meanwhile. Other emails need not wait for this one.
    async fn extend_claim_and_wait(
        &self,
        send_future: impl Future<Output = SendOutcome>,
        data_sent: &DataSentFlag,
        attempt: &mut AttemptClaim,
    ) -> SendOutcome {
        let retry_delay =
            if data_sent.is_sent() { QueuedEmail::MAX_RETRY_DELAY } else { attempt.retry_delay };
        let deadline = self.clock.now().plus(DATA_TIMEOUT);
        let claim = EmailClaim { term: attempt.term, until: deadline.plus(retry_delay) };
        if self.commit(Action::ClaimMail { id: attempt.id, claim }).await.is_ok() {
            attempt.extended = Some(claim);
        }
        // The claim that an earlier slow server needed may be long enough already.
        if attempt.extended.is_some_and(|claim| claim.until >= deadline.plus(QueuedEmail::ATTEMPT_TIMEOUT)) {
            attempt.permit = None;
            if let Ok(outcome) = timeout(Duration::from_millis(DATA_TIMEOUT.0), send_future).await {
                return outcome;
            }
        }
        if data_sent.is_sent() { SendOutcome::NoResponse } else { timeout_outcome() }
    }

    async fn record_result(&self, id: EmailId, result: EmailResult) {
        match self.commit_with_retry(Action::CloseMail { id, result }).await {
            Ok(()) => tracing::info!(mail = %id, ?result, "finished with a mail"),
            Err(OutboxCommitError::Refused(reason)) => {
                tracing::info!(mail = %id, why = reason, "the outcome of a mail was already recorded")
            }
            Err(OutboxCommitError::Unavailable(reason)) => {
                tracing::error!(mail = %id, ?result, why = reason, "could not record the outcome of a mail");
            }
        }
    }

    /// Records why an attempt failed, so that every node knows.
    async fn defer(&self, attempt: &AttemptClaim, error: EmailDeliveryError) {
        let AttemptClaim { id, extended, .. } = *attempt;
        if let Err(reason) =
            self.commit_with_retry(Action::PutOffMail { id, error, prolonged: extended }).await
        {
            tracing::warn!(mail = %id, why = %reason, "could not record why a mail is waiting");
        }
    }

    /// Commits the end of an attempt. It keeps trying for long, because without that record the email would be sent
    /// again or would be suspected of crashing nodes.
    async fn commit_with_retry(&self, action: Action) -> Result<(), OutboxCommitError> {
        let deadline = self.clock.now().plus(COMMIT_TIMEOUT);
        loop {
            match self.commit(action.clone()).await {
                Err(OutboxCommitError::Unavailable(_)) if self.clock.now() < deadline => {
                    sleep(POLL_INTERVAL).await
                }
                result => return result,
            }
        }
    }

    async fn commit(&self, action: Action) -> Result<(), OutboxCommitError> {
        let at = self.clock.now();
        let request = RequestId::internal(at, random_uuid(self.entropy.as_ref()));
        let command = Command { request, at, actor: Actor::Realm, detail: None, action };
        let outcome = self.consensus.propose(command).await;
        let outcome = outcome.map_err(|error| OutboxCommitError::Unavailable(error.to_string()))?;
        outcome.map(drop).map_err(|rejection| OutboxCommitError::Refused(rejection.to_string()))
    }
}

/// The claim of one attempt.
struct AttemptClaim {
    id: EmailId,
    term: u64,
    deadline: Timestamp,
    retry_delay: Span,
    /// The longer claim, once the attempt has one.
    extended: Option<EmailClaim>,
    /// The place among the concurrent attempts.
    permit: Option<OwnedSemaphorePermit>,
}

fn decrypt_account<'a>(
    keyring: &Keyring,
    server: &'a SmtpServer,
) -> Result<Option<SmtpAccount<'a>>, &'static str> {
    let Some(login) = &server.login else { return Ok(None) };
    let context = SmtpServer::context(&server.host, &login.user, login.oauth.as_ref());
    let opened = keyring.open(KeyPurpose::MailAccount, &context, &login.password);
    let plaintext = opened.map_err(|_| "the password of its account cannot be decrypted")?;
    let text =
        std::str::from_utf8(&plaintext).map_err(|_| "the password of its account is not valid text")?;
    Ok(Some(SmtpAccount {
        user: &login.user,
        password: SecretString::from(Zeroizing::new(text.to_owned()).as_str()),
        oauth: login.oauth.as_ref(),
    }))
}

fn timeout_outcome() -> SendOutcome {
    TransientError::new(EmailDeliveryError::Timeout, "it did not answer in time").into()
}

/// Why a command had no effect.
#[derive(Debug, thiserror::Error)]
enum OutboxCommitError {
    #[error("{0}")]
    Refused(String),
    #[error("{0}")]
    Unavailable(String),
}

#[cfg(test)]
mod tests;
