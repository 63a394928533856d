//! A month of sample history. The new realm's clock starts a month ago and runs through the days, so the records are ordinary
//! commands and their hash chain is whole. Each has the detail *Sample data*.

use crate::cli::commands::CliError;
use crate::host::env::{SystemClock, SystemEntropy};
use crate::keys::bootstrap::FIRST_NODE;
use crate::keys::keyring::Keyring;
use passquorum_domain::authentication::credential::{Credential, CredentialKind};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::email::EmailResult;
use passquorum_domain::ports::ListedUser;
use passquorum_domain::ports::{Clock, Consensus as _, Vault as _, random_uuid};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::ids::{CredentialId, EmailId, KeyedHash, RequestId, TicketId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_factors::totp;
use passquorum_raft::Cluster;
use passquorum_sites_engine::users::credential_content;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use std::sync::atomic::{AtomicU64, Ordering};

const HISTORY_DAYS: u32 = 30;
const MILLIS_PER_DAY: u64 = Span::days(1).0;
const RECORD_DETAIL: &str = "Sample data";
/// How the logon name of a sample user begins.
pub(super) const SAMPLE_USER_PREFIX: &str = "sample";

/// The key of the authenticator app that alice, hugo and ada share. It is public, like the demo's passwords.
pub(super) fn app_key() -> totp::TotpKey {
    totp::TotpKey::new(b"the sample app of the tour......")
}

/// A clock that stands still between the records.
pub(super) struct SampleClock(AtomicU64);

impl SampleClock {
    pub(super) fn a_month_ago() -> Self {
        Self(AtomicU64::new(
            SystemClock.now().minus(Span::days(HISTORY_DAYS)).0 / MILLIS_PER_DAY * MILLIS_PER_DAY,
        ))
    }

    /// It never goes back, and never passes the real time.
    fn advance_to(&self, at: Timestamp) {
        self.0.fetch_max(at.min(SystemClock.now()).0, Ordering::Relaxed);
    }
}

impl Clock for SampleClock {
    fn now(&self) -> Timestamp {
        Timestamp(self.0.load(Ordering::Relaxed))
    }
}

pub(super) struct SampleHistory<'a> {
    cluster: &'a Cluster,
    keyring: &'a Keyring,
    clock: &'a SampleClock,
    rng: SmallRng,
}

impl<'a> SampleHistory<'a> {
    pub(super) fn new(cluster: &'a Cluster, keyring: &'a Keyring, clock: &'a SampleClock) -> Self {
        Self { cluster, keyring, clock, rng: SmallRng::seed_from_u64(1) }
    }

    pub(super) async fn configure(&self, config: RealmConfig) -> Result<(), CliError> {
        let base = self.cluster.local_state().config().map(|config| config.revision).unwrap_or_default();
        let change = Action::change_config(base, ConfigChange::Replace(Box::new(config)));
        self.propose(Actor::LocalOperator(FIRST_NODE), change).await
    }

    pub(super) async fn generate(mut self, users: &[ListedUser]) -> Result<(), CliError> {
        let subjects = |name: &str| {
            let matching = users.iter().filter(|user| user.account.starts_with(name));
            matching
                .map(|user| self.keyring.keyed_hash(KeyPurpose::Subject, &user.user.guid.0))
                .collect::<Result<Vec<_>, _>>()
        };
        let samples = subjects(SAMPLE_USER_PREFIX)?;
        let operators = subjects("hugo")?;
        for owner in [subjects("alice")?, subjects("hugo")?, subjects("ada")?].concat() {
            self.add_credential(owner, CredentialKind::App, app_key()).await?;
        }
        let mut registered = Vec::new();
        for user in samples {
            self.clock.advance_to(self.clock.now().plus(Span::minutes(4)));
            registered.extend(self.register_sample(user).await?.map(|kind| (user, kind)));
        }
        for day in (self.clock.now().0 / MILLIS_PER_DAY + 1)..=SystemClock.now().0 / MILLIS_PER_DAY {
            self.generate_day(day, &registered, &operators).await?;
        }
        Ok(())
    }

    /// Returns the method that the user resets with, if they register at all. Nobody holds their secrets.
    async fn register_sample(&mut self, user: KeyedHash) -> Result<Option<CredentialKind>, CliError> {
        let kinds: &[_] = match self.rng.random_range(0..100) {
            0..14 => &[],
            14..45 => &[CredentialKind::Passkey],
            45..60 => &[CredentialKind::Passkey, CredentialKind::App],
            60..80 => &[CredentialKind::App],
            _ => &[CredentialKind::App, CredentialKind::RecoveryCodes],
        };
        for kind in kinds {
            self.add_credential(user, *kind, ()).await?;
        }
        Ok(kinds.first().copied())
    }

    /// `day` counts from 1970, which began on a Thursday.
    async fn generate_day(
        &mut self,
        day: u64,
        users: &[(KeyedHash, CredentialKind)],
        operators: &[KeyedHash],
    ) -> Result<(), CliError> {
        let start = Timestamp(day * MILLIS_PER_DAY);
        self.clock.advance_to(start);
        self.record_event(Actor::LocalOperator(FIRST_NODE), AuditEvent::BackupBegun, None).await?;
        let visits = match day % 7 {
            2 | 3 => self.rng.random_range(1..4),
            4 => self.rng.random_range(15..21),
            _ => self.rng.random_range(7..14),
        };
        for visit in 0..visits {
            let at = start.plus(Span::minutes(7 * 60 + visit * 600 / visits + self.rng.random_range(0..20)));
            let Some(&(user, kind)) = users.choose(&mut self.rng).filter(|_| at < SystemClock.now()) else {
                break;
            };
            self.clock.advance_to(at);
            let operator = operators.first().filter(|_| self.rng.random_ratio(1, 6));
            self.generate_visit(
                user,
                kind,
                operator.map_or(Actor::User(user), |operator| Actor::Helpdesk(*operator)),
            )
            .await?;
            if visit == 0 && day.is_multiple_of(6) {
                let email = EmailId(random_uuid(&SystemEntropy));
                let result = EmailResult::Refused { code: 550 };
                self.record_event(Actor::Realm, AuditEvent::MailClosed(email, result), Some(user)).await?;
            }
        }
        Ok(())
    }

    async fn generate_visit(
        &mut self,
        user: KeyedHash,
        method: CredentialKind,
        actor: Actor,
    ) -> Result<(), CliError> {
        let task = match self.rng.random_range(0..10) {
            0..3 => TicketKind::Unlock,
            3..5 if actor == Actor::User(user) => TicketKind::Change,
            _ => TicketKind::Reset,
        };
        if self.rng.random_ratio(1, 5) {
            self.record_event(Actor::Anonymous, AuditEvent::AttemptFailed, Some(user)).await?;
        }
        let proof = match (&actor, task) {
            (Actor::Helpdesk(_), _) => {
                AuditEvent::CallerVerified { until: self.clock.now().plus(Span::minutes(10)) }
            }
            (_, TicketKind::Change) => AuditEvent::AttemptSucceeded,
            _ => AuditEvent::CredentialUsed(method),
        };
        let ticket = TicketId(random_uuid(&SystemEntropy));
        for event in [
            proof,
            AuditEvent::TicketOpened(ticket, task),
            AuditEvent::TicketClosed(ticket, TicketResult::Done),
        ] {
            self.record_event(actor.clone(), event, Some(user)).await?;
        }
        Ok(())
    }

    async fn add_credential(
        &mut self,
        subject: KeyedHash,
        kind: CredentialKind,
        secret: impl serde::Serialize,
    ) -> Result<(), CliError> {
        let id = CredentialId(random_uuid(&SystemEntropy));
        let content = credential_content::seal(self.keyring, subject, id, RECORD_DETAIL.to_owned(), secret)?;
        let count = if kind == CredentialKind::RecoveryCodes { Credential::RECOVERY_CODE_COUNT } else { 0 };
        let codes = (0..count).map(|_| KeyedHash(self.rng.random())).collect::<Vec<_>>().into();
        let credential = Credential {
            id,
            kind,
            content,
            added: self.clock.now(),
            last_used: None,
            counter: 0,
            drift: 0,
            codes,
        };
        self.propose(Actor::User(subject), Action::AddCredential { subject, credential }).await
    }

    async fn record_event(
        &self,
        actor: Actor,
        event: AuditEvent,
        subject: Option<KeyedHash>,
    ) -> Result<(), CliError> {
        self.propose(actor, Action::Record { event, subject }).await
    }

    async fn propose(&self, actor: Actor, action: Action) -> Result<(), CliError> {
        let at = self.clock.now();
        let detail = self.keyring.seal(KeyPurpose::AuditDetail, &[], RECORD_DETAIL.as_bytes())?;
        let request = RequestId::internal(at, random_uuid(&SystemEntropy));
        self.cluster.propose(Command { request, at, actor, detail: Some(detail), action }).await??;
        Ok(())
    }
}
