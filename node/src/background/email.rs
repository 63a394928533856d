//! The leader's duty to send the mails of the outbox.
//!
//! Only a leader that a quorum confirms sends a mail. It first commits a claim, and the next leader does not touch the mail
//! before that claim expires. An attempt continues when leadership is lost, since its outcome is worth knowing. The leader
//! tries the servers in order until one accepts the mail; the mail counts as refused once every server that can be reached has
//! refused it. A server that has the whole mail but does not answer may have accepted it, so no other server gets it, and that
//! one has ten minutes to answer (RFC 5321, 4.5.3.2). The leader commits the outcome of each attempt; after a failed attempt,
//! the next one waits until the claim expires. An attempt without a recorded outcome may have crashed the node: such a mail is
//! tried once more, with no other at the same time, and then set aside.
//!
//! So each mail is sent at least once if a server accepts it. It is sent again only if the sending node did not get the
//! server's answer, or could not commit the outcome before its claim expired. This module keeps no state, and must not know
//! what mails are about.

mod bounded_stream;
mod branding;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
mod smtp;

pub(crate) use smtp::SmtpTransport;

use crate::keys::keyring::Keyring;
use async_trait::async_trait;
use passquorum_domain::config::{Branding, RealmConfig};
use passquorum_domain::email::{
    EmailClaim, EmailDeliveryError, EmailMessage, EmailResult, EmailSettings, OauthClient, QueuedEmail,
    SmtpServer,
};
use passquorum_domain::ports::{Clock, Consensus, Entropy, LeaderReads, Leadership, Vault as _, fresh_uuid};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::feature_level::FeatureLevel;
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

/// How many attempts run at the same time.
const MAX_CONCURRENT_SENDS: u32 = 4;
/// How often the outbox is checked when nothing new arrives.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The part of a claim that remains when an attempt is cut off, to commit its outcome.
const COMMIT_MARGIN: Span = Span::seconds(2);
/// How long a server may take when no other server can replace it (RFC 5321, 4.5.3.2).
const DATA_TIMEOUT: Span = Span::minutes(10);
/// How long the leader tries to commit an outcome.
const COMMIT_TIMEOUT: Span = Span::minutes(10);

/// The result of handing a mail to one server.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SendOutcome {
    Accepted,
    /// The server refused the mail for good, with this code.
    Refused(u16),
    /// The server may accept the mail later, or another server may accept it now.
    Deferred(TransientError),
    /// The server has the whole mail, but has not said whether it accepts it.
    NoResponse,
}

/// Whether a server already has the whole mail, so that only its answer is missing.
#[derive(Debug, Default)]
pub struct DataSentFlag(AtomicBool);

impl DataSentFlag {
    /// Call this when the last line of the mail is sent.
    pub fn mark_sent(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    fn was_made(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }
}

/// Why a server did not accept a mail for now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TransientError {
    /// What every node learns.
    pub trouble: EmailDeliveryError,
    /// What this node logs.
    pub why: String,
}

impl TransientError {
    pub fn new(trouble: EmailDeliveryError, why: impl Into<String>) -> Self {
        Self { trouble, why: why.into() }
    }
}

impl From<TransientError> for SendOutcome {
    fn from(setback: TransientError) -> Self {
        Self::Deferred(setback)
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

/// Sends one mail to one server.
#[async_trait]
pub trait EmailTransport: Send + Sync {
    /// May be cancelled at any point.
    async fn send(
        &self,
        server: &SmtpServer,
        account: Option<SmtpAccount<'_>>,
        settings: &EmailSettings,
        looks: &Branding,
        mail: &EmailMessage,
        delivery: &DataSentFlag,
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
    /// Decrypts the mails.
    pub keyring: Arc<Keyring>,
    pub clock: Arc<dyn Clock>,
    pub entropy: Arc<dyn Entropy>,
    pub transport: Arc<dyn EmailTransport>,
}

impl EmailSender {
    pub async fn run(self) {
        let places = Arc::new(Semaphore::new(MAX_CONCURRENT_SENDS as usize));
        let this = Arc::new(self);
        let mut states = this.states.clone();
        loop {
            let due = this.due(&states.borrow_and_update());
            if let (Some(term), true) = (this.term(), due.is_some()) {
                Arc::clone(&this).round(term, &places).await;
            }
            tokio::select! {
                biased;
                changed = states.wait_for(|state| this.term().is_some() && this.due(state) != due) => {
                    if changed.is_err() { return }
                }
                () = sleep(POLL_INTERVAL) => {}
            }
        }
    }

    /// The term in which this node leads, if it leads and has the keys.
    fn term(&self) -> Option<u64> {
        self.leadership.borrow().term_of(self.node).filter(|_| self.keyring.holds_key())
    }

    /// The mail that has waited longest, if any is due and a server is configured.
    fn due(&self, state: &RealmState) -> Option<EmailId> {
        state.config().and_then(|config| config.general.mail.as_ref())?;
        let now = self.clock.now();
        let due = state.outbox().filter(|mail| mail.is_due(now));
        due.min_by_key(|mail| (mail.queued_at, mail.id)).map(|mail| mail.id)
    }

    /// Tries each mail that is due in a state that a quorum confirms.
    async fn round(self: Arc<Self>, term: u64, places: &Arc<Semaphore>) {
        let read = match self.reads.read_as_leader().await {
            Ok(read) if read.term == term => read,
            _ => return,
        };
        let Some(config) = read.state.config().cloned() else { return };
        let now = self.clock.now();
        let mut due: Vec<QueuedEmail> =
            read.state.outbox().filter(|mail| mail.is_due(now)).cloned().collect();
        due.sort_by_key(|mail| (mail.queued_at, mail.id));
        // Takes only as many mails as can start at once. Later mails then use the newest configuration and state.
        for mail in due.into_iter().take(places.available_permits().max(1)) {
            // An earlier attempt at this mail may have crashed the node. It runs alone, so that no other mail becomes
            // suspect if the node crashes again.
            let needed = if mail.is_doubtful() { MAX_CONCURRENT_SENDS } else { 1 };
            let Ok(place) = Arc::clone(places).acquire_many_owned(needed).await else { return };
            if self.term() != Some(term) {
                return;
            }
            let this = Arc::clone(&self);
            let config = Arc::clone(&config);
            tokio::spawn(async move {
                this.attempt(term, &mail, &config, place).await;
            });
        }
    }

    async fn attempt(
        &self,
        term: u64,
        mail: &QueuedEmail,
        config: &RealmConfig,
        place: OwnedSemaphorePermit,
    ) {
        let (Some(settings), Some(content)) = (&config.general.mail, mail.content()) else { return };
        let id = mail.id;
        let until = self.clock.now().plus(mail.next_pause());
        let ends = self.cut_off();
        if let Err(why) = self.commit(Action::ClaimMail { id, claim: EmailClaim { term, until } }).await {
            tracing::debug!(mail = %id, %why, "could not reserve a mail for sending");
            return;
        }
        let mut hold =
            AttemptClaim { id, term, next_pause: mail.next_pause(), prolonged: None, place: Some(place) };
        if self.term() != Some(term) {
            return self.put_off(&hold, EmailDeliveryError::Handover).await;
        }
        let opened = self.keyring.open(KeyPurpose::Mail, id.0.as_bytes(), content);
        let written = opened.ok().and_then(|clear| serde_json::from_slice::<EmailMessage>(&clear).ok());
        let Some(written) = written else {
            tracing::error!(mail = %id, "cannot decrypt a mail in the queue");
            return self.put_off(&hold, EmailDeliveryError::Unsendable).await;
        };
        match self.hand_to_first(settings, &config.general.looks, &written, ends, &mut hold).await {
            Ok(result) => self.close(id, result).await,
            Err(trouble) => {
                let attempts = mail.attempts.saturating_add(1);
                tracing::warn!(mail = %id, attempts, %trouble, "no mail server accepted a mail");
                self.put_off(&hold, trouble).await;
            }
        }
    }

    /// When the time ends for servers that are tried from now on.
    fn cut_off(&self) -> Timestamp {
        self.clock.now().plus(QueuedEmail::ATTEMPT_TIMEOUT).minus(COMMIT_MARGIN)
    }

    /// Sends a mail to the first server that accepts it. Otherwise returns the refusal, if all servers that can be
    /// reached refuse it, or the reason why the last server that may accept it later does not accept it now.
    async fn hand_to_first(
        &self,
        settings: &EmailSettings,
        looks: &Branding,
        mail: &EmailMessage,
        mut ends: Timestamp,
        hold: &mut AttemptClaim,
    ) -> Result<EmailResult, EmailDeliveryError> {
        let mut trouble = None;
        let mut refusal = None;
        let mut is_put_off = false;
        let mut left = u64::try_from(settings.servers.len()).unwrap_or(u64::MAX);
        for server in &settings.servers {
            let account = match self.account(server) {
                Ok(account) => account,
                Err(why) => {
                    tracing::warn!(
                        server = server.address(),
                        why,
                        "skipped a mail server: its account cannot be used"
                    );
                    (trouble, is_put_off) = (Some(EmailDeliveryError::Account), true);
                    left = left.saturating_sub(1);
                    continue;
                }
            };
            // The remaining time is shared with the servers that come after this one.
            let share = Duration::from_millis(ends.since(self.clock.now()).0 / left.max(1));
            left = left.saturating_sub(1);
            let delivery = DataSentFlag::default();
            let mut handing = self.transport.send(server, account, settings, looks, mail, &delivery);
            let handed = match timeout(share, &mut handing).await {
                Ok(handed) => handed,
                Err(_) if left == 0 || delivery.was_made() => {
                    let handed = self.wait_on(handing, &delivery, hold).await;
                    // The wait has used up the time of the servers that come after this one.
                    ends = self.cut_off();
                    handed
                }
                Err(_) => silent(),
            };
            match handed {
                SendOutcome::Accepted => return Ok(EmailResult::Sent),
                SendOutcome::NoResponse => return Err(EmailDeliveryError::Unanswered),
                SendOutcome::Refused(code) => {
                    tracing::warn!(server = server.address(), code, "a mail server refused a mail");
                    refusal = refusal.or(Some(EmailResult::Refused { code }));
                }
                SendOutcome::Deferred(setback) => {
                    let server = server.address();
                    let why = setback.why;
                    tracing::warn!(server, why, "a mail server did not accept a mail for now");
                    is_put_off |= setback.trouble != EmailDeliveryError::Unreachable;
                    trouble = Some(setback.trouble);
                }
            }
        }
        match refusal {
            Some(refusal) if !is_put_off => Ok(refusal),
            _ => Err(trouble.unwrap_or(EmailDeliveryError::Unreachable)),
        }
    }

    /// Keeps waiting for a server that no other can replace. First it extends the claim, so that no other node sends
    /// the mail meanwhile. Other mails need not wait for this one.
    async fn wait_on(
        &self,
        handing: impl Future<Output = SendOutcome>,
        delivery: &DataSentFlag,
        hold: &mut AttemptClaim,
    ) -> SendOutcome {
        let pause = if delivery.was_made() { QueuedEmail::MAX_RETRY_DELAY } else { hold.next_pause };
        let waited = self.clock.now().plus(DATA_TIMEOUT);
        let claim = EmailClaim { term: hold.term, until: waited.plus(pause) };
        let may_prolong = self.states.borrow().level() >= FeatureLevel::SEVENTH;
        if may_prolong && self.commit(Action::ClaimMail { id: hold.id, claim }).await.is_ok() {
            hold.prolonged = Some(claim);
        }
        // The claim that an earlier slow server needed may be long enough already.
        if hold.prolonged.is_some_and(|claim| claim.until >= waited.plus(QueuedEmail::ATTEMPT_TIMEOUT)) {
            hold.place = None;
            if let Ok(handed) = timeout(Duration::from_millis(DATA_TIMEOUT.0), handing).await {
                return handed;
            }
        }
        if delivery.was_made() { SendOutcome::NoResponse } else { silent() }
    }

    fn account<'a>(&self, server: &'a SmtpServer) -> Result<Option<SmtpAccount<'a>>, &'static str> {
        let Some(login) = &server.login else { return Ok(None) };
        let context = SmtpServer::context(&server.host, &login.user, login.oauth.as_ref());
        let opened = self.keyring.open(KeyPurpose::MailAccount, &context, &login.password);
        let clear = opened.map_err(|_| "the password of its account cannot be decrypted")?;
        let text =
            std::str::from_utf8(&clear).map_err(|_| "the password of its account is not valid text")?;
        Ok(Some(SmtpAccount {
            user: &login.user,
            password: SecretString::from(Zeroizing::new(text.to_owned()).as_str()),
            oauth: login.oauth.as_ref(),
        }))
    }

    async fn close(&self, id: EmailId, result: EmailResult) {
        match self.insist(Action::CloseMail { id, result }).await {
            Ok(()) => tracing::info!(mail = %id, ?result, "finished with a mail"),
            Err(OutboxCommitError::Refused(why)) => {
                tracing::info!(mail = %id, why, "the outcome of a mail was already recorded")
            }
            Err(OutboxCommitError::Unavailable(why)) => {
                tracing::error!(mail = %id, ?result, why, "could not record the outcome of a mail");
            }
        }
    }

    /// Records why an attempt failed, so that every node knows.
    async fn put_off(&self, hold: &AttemptClaim, trouble: EmailDeliveryError) {
        let AttemptClaim { id, prolonged, .. } = *hold;
        if self.states.borrow().level() < FeatureLevel::SEVENTH {
            return;
        }
        if let Err(why) = self.insist(Action::PutOffMail { id, trouble, prolonged }).await {
            tracing::warn!(mail = %id, %why, "could not record why a mail is waiting");
        }
    }

    /// Commits the end of an attempt. It keeps trying for long, because without that record the mail would be sent
    /// again or would be suspected of crashing nodes.
    async fn insist(&self, end: Action) -> Result<(), OutboxCommitError> {
        let give_up = self.clock.now().plus(COMMIT_TIMEOUT);
        loop {
            match self.commit(end.clone()).await {
                Err(OutboxCommitError::Unavailable(_)) if self.clock.now() < give_up => {
                    sleep(POLL_INTERVAL).await
                }
                ended => return ended,
            }
        }
    }

    async fn commit(&self, action: Action) -> Result<(), OutboxCommitError> {
        let at = self.clock.now();
        let request = RequestId::internal(at, fresh_uuid(self.entropy.as_ref()));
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
    next_pause: Span,
    /// The longer claim, once the attempt has one.
    prolonged: Option<EmailClaim>,
    /// The place among the concurrent attempts.
    place: Option<OwnedSemaphorePermit>,
}

fn silent() -> SendOutcome {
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
