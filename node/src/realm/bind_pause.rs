//! The pause after a directory has refused an access account, which keeps the nodes' checks from locking it. The nodes
//! share it through their boards.
//!
//! A refusal pauses the binds at its controller. It pauses all if there is no other controller, or if a second one refuses
//! before any accepts. So one faulty replica stops nothing, and a wrong password costs two attempts.

use crate::host::env::SystemClock;
use passquorum_ad_sync::{BindMonitor, BindPurpose};
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::ports::directory_probe::{ControllerFailure, DirectoryProbe};
use passquorum_domain::types::finding::{Finding, FindingCode};
use passquorum_domain::types::finding_board::FindingBoard;
use passquorum_domain::types::health_report::BindObservation;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

const DEFAULT_LOCKOUT_WINDOW: Span = Span::minutes(30);
/// Allows for clocks that differ.
const MARGIN: Span = Span::minutes(1);
/// After a refusal that cannot lock the account.
const SHORT_PAUSE: Span = Span::seconds(20);
/// Requests wait this much longer than probes. Probes take turns, while requests would bind on all nodes at once.
const REQUEST_DELAY: Span = Span::minutes(5);

type BindLock = Arc<tokio::sync::Mutex<()>>;

/// What an observation on the board is about.
#[derive(Clone, Copy)]
enum PauseScope<'a> {
    Domain,
    Controller(&'a str),
    /// The last bind, at whichever controller.
    LastBind,
}

#[derive(Clone)]
pub(crate) struct BindPauses {
    board: Arc<FindingBoard>,
    windows: Arc<Mutex<BTreeMap<ConnectionId, Span>>>,
    locks: Arc<Mutex<BTreeMap<String, BindLock>>>,
}

/// What survives a restart.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedPauses {
    windows: BTreeMap<ConnectionId, Span>,
    binds: Vec<BindObservation>,
}

/// The pause of one name and password.
pub(crate) struct BindPause {
    pauses: BindPauses,
    connection: ConnectionId,
    alias: String,
    credential: [u8; 32],
}

impl BindPauses {
    pub(crate) fn new(board: Arc<FindingBoard>) -> Self {
        Self { board, windows: Arc::default(), locks: Arc::default() }
    }

    pub(crate) fn of(&self, connection: &DomainConnection) -> BindPause {
        let mut digest = Sha256::new();
        digest.update(connection.id.0.as_bytes());
        if let Some(ldaps) = connection.ldaps() {
            digest.update(ldaps.bind_name.as_bytes());
            // The sealed form, so that the digest allows no guess at the password.
            digest.update(ldaps.bind_password.0.as_bytes());
        }
        let alias = connection.alias.clone();
        BindPause {
            pauses: self.clone(),
            connection: connection.id,
            alias,
            credential: digest.finalize().into(),
        }
    }

    pub(crate) fn set_lockout_window(&self, connection: ConnectionId, window: Span) {
        self.windows().insert(connection, window);
    }

    pub(crate) fn save(&self, connections: &[DomainConnection]) -> SavedPauses {
        let mut windows = self.windows().clone();
        windows.retain(|id, _| connections.iter().any(|connection| connection.id == *id));
        SavedPauses { windows, binds: self.board.own().binds }
    }

    pub(crate) fn restore(&self, saved: SavedPauses) {
        self.windows().extend(saved.windows);
        for bind in saved.binds {
            self.board.record_bind(bind);
        }
    }

    fn windows(&self) -> MutexGuard<'_, BTreeMap<ConnectionId, Span>> {
        self.windows.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl BindPause {
    /// The refusal by the whole domain. It outlasts the pause, until a bind is accepted.
    pub(crate) fn last_refusal(&self) -> Option<Finding> {
        self.last_bind(PauseScope::Domain)?.refusal
    }

    /// The refusal for which all binds are paused now.
    pub(crate) fn cause(&self) -> Option<Finding> {
        self.last_refusal().filter(|_| self.is_paused())
    }

    /// The earlier refusals of the controllers that a probe has skipped.
    pub(crate) fn skipped_refusals(&self, probe: &DirectoryProbe) -> Vec<Finding> {
        let to_finding = |dc: &String| {
            let refusal = self.last_bind(PauseScope::Controller(dc))?.refusal?;
            if !probe.works() {
                return Some(refusal);
            }
            let note = Finding::new(FindingCode::ControllerDown, refusal.what, refusal.remedy);
            Some(note.about(format!("{}: {dc}", self.alias)).with_diagnostic(&refusal.diagnostic))
        };
        probe.skipped.iter().filter_map(to_finding).collect()
    }

    fn key(&self, scope: PauseScope<'_>) -> [u8; 32] {
        let suffix = match scope {
            PauseScope::Domain => return self.credential,
            PauseScope::Controller(dc) => dc,
            PauseScope::LastBind => "",
        };
        Sha256::new().chain_update(self.credential).chain_update(suffix).finalize().into()
    }

    fn last_bind(&self, scope: PauseScope<'_>) -> Option<BindObservation> {
        self.pauses.board.last_bind(&self.key(scope))
    }

    fn is_paused_at(&self, scope: PauseScope<'_>, now: Timestamp) -> bool {
        self.last_bind(scope).and_then(|bind| bind.paused_until).is_some_and(|until| now < until)
    }

    fn may_bind_at(&self, dc: &str, purpose: BindPurpose, now: Timestamp) -> bool {
        let at = match purpose {
            BindPurpose::Request => Timestamp(now.0.saturating_sub(REQUEST_DELAY.0)),
            BindPurpose::Probe => now,
            BindPurpose::ManualCheck => return true,
        };
        !self.is_paused_at(PauseScope::Domain, at) && !self.is_paused_at(PauseScope::Controller(dc), at)
    }

    fn record(&self, scope: PauseScope<'_>, refusal: Option<Finding>, paused_until: Option<Timestamp>) {
        let now = SystemClock.now();
        // It must replace the last observation even if that came from a faster clock.
        let at = self.last_bind(scope).map_or(now, |last| now.max(last.at.plus(Span(1))));
        self.pauses.board.record_bind(BindObservation {
            credential: self.key(scope),
            at,
            paused_until,
            refusal,
        });
    }
}

impl BindMonitor for BindPause {
    fn is_paused(&self) -> bool {
        self.is_paused_at(PauseScope::Domain, SystemClock.now())
    }

    fn may_bind(&self, dc: &str, purpose: BindPurpose) -> bool {
        self.may_bind_at(dc, purpose, SystemClock.now())
    }

    fn bind_lock(&self, dc: &str) -> Arc<tokio::sync::Mutex<()>> {
        let mut locks = self.pauses.locks.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(locks.entry(dc.to_owned()).or_default())
    }

    fn record_accepted(&self, dc: &str) {
        for scope in [PauseScope::Domain, PauseScope::Controller(dc), PauseScope::LastBind] {
            if self.last_bind(scope).is_some_and(|bind| bind.paused_until.is_some()) {
                self.record(scope, None, None);
            }
        }
    }

    fn record_refused(&self, failure: &ControllerFailure, has_other_controller: bool) {
        let now = SystemClock.now();
        let alias = &self.alias;
        let mut finding = failure.to_finding(alias);
        let until = if failure.error.may_lock_account() {
            finding.remedy = format!(
                "{} The nodes pause their binds, so as not to lock the account. After a repair in the directory run: \
                 passquorum directory check --domain {alias}",
                finding.remedy
            );
            let window = self.pauses.windows().get(&self.connection).copied();
            now.plus(window.unwrap_or(DEFAULT_LOCKOUT_WINDOW)).plus(MARGIN)
        } else {
            now.plus(SHORT_PAUSE)
        };
        let controller = PauseScope::Controller(&failure.error.dc);
        let is_second_controller =
            self.is_paused_at(PauseScope::LastBind, now) && !self.is_paused_at(controller, now);
        if !has_other_controller || is_second_controller || self.is_paused() {
            self.record(PauseScope::Domain, Some(finding.clone()), Some(until));
        }
        self.record(controller, Some(finding), Some(until));
        self.record(PauseScope::LastBind, None, Some(until));
    }

    fn record_reach(&self, works: bool) {
        self.pauses.board.set_reach(self.connection, Some(works && self.last_refusal().is_none()));
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use passquorum_domain::config::{DirectoryEndpoint, LdapsSettings};
    use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
    use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
    use passquorum_domain::types::blob::Blob;
    use passquorum_domain::types::sealed::Sealed;

    pub(crate) fn connection(sealed_password: u8) -> DomainConnection {
        DomainConnection {
            id: ConnectionId(uuid::Uuid::from_u128(1)),
            alias: "CORP".to_owned(),
            endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
                servers: vec!["ldaps://dc1".to_owned()],
                base: DistinguishedName::parse("DC=corp").unwrap(),
                authorities: String::new(),
                bind_name: "svc".to_owned(),
                bind_password: Sealed(Blob::from(vec![sealed_password])),
                push_sites: Vec::new(),
                kind: DirectoryKind::ActiveDirectory,
                passwords_only: false,
                user_filter: None,
                disabled_filter: None,
                client_certificate: None,
                protected_groups: Vec::new(),
            }),
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        }
    }

    pub(crate) fn error(reason: DirectoryErrorKind) -> DirectoryError {
        DirectoryError {
            dc: "dc1".to_owned(),
            operation: "bind",
            reason,
            ad_code: None,
            retry: RetrySafety::Pointless,
        }
    }

    fn refused() -> BindPauses {
        let pauses = BindPauses::new(Arc::default());
        pauses.set_lockout_window(connection(1).id, Span::hours(5));
        pauses.of(&connection(1)).record_refused(&error(DirectoryErrorKind::BindRefused).into(), false);
        pauses
    }

    #[test]
    fn a_pause_lasts_for_the_lockout_window_across_a_restart() {
        let file = serde_json::to_vec(&refused().save(&[connection(1)])).unwrap();
        let restarted = BindPauses::new(Arc::default());
        restarted.restore(serde_json::from_slice(&file).unwrap());
        let pause = restarted.of(&connection(1));
        let end = pause.last_bind(PauseScope::Domain).unwrap().at.plus(Span::hours(5));
        assert!(!pause.may_bind_at("dc2", BindPurpose::Probe, end));
        assert!(pause.may_bind_at("dc2", BindPurpose::Probe, end.plus(MARGIN)));
    }

    fn refusal(dc: &str, code: u32) -> ControllerFailure {
        DirectoryError { dc: dc.to_owned(), ad_code: Some(code), ..error(DirectoryErrorKind::BindRefused) }
            .into()
    }

    #[test]
    fn a_probe_soon_repeats_only_a_bind_that_cannot_lock() {
        for (code, is_repeated) in [(0x52E, false), (49, false), (0x532, true), (0x533, true), (0x775, true)]
        {
            let pause = BindPauses::new(Arc::default()).of(&connection(1));
            pause.record_refused(&refusal("dc1", code), false);
            let soon = pause.last_bind(PauseScope::Domain).unwrap().at.plus(SHORT_PAUSE);
            assert_eq!(pause.may_bind_at("dc1", BindPurpose::Probe, soon), is_repeated);
            assert!(!pause.may_bind_at("dc1", BindPurpose::Request, soon));
        }
    }

    #[test]
    fn only_two_refusing_controllers_in_a_row_pause_the_domain() {
        let pause = BindPauses::new(Arc::default()).of(&connection(1));
        pause.record_refused(&refusal("dc1", 0x52E), true);
        pause.record_accepted("dc2");
        pause.record_refused(&refusal("dc3", 0x52E), true);
        assert!(pause.last_refusal().is_none() && pause.may_bind("dc2", BindPurpose::Request));
        assert!(!pause.may_bind("dc1", BindPurpose::Probe));
        let probe = DirectoryProbe { skipped: vec!["dc1".to_owned()], ..DirectoryProbe::from_check(Ok(())) };
        assert_eq!(pause.skipped_refusals(&probe)[0].code, FindingCode::ControllerDown);
        pause.record_refused(&refusal("dc2", 0x52E), true);
        assert!(!pause.may_bind("dc4", BindPurpose::Probe));
    }

    #[test]
    fn a_pause_ends_with_a_new_secret_or_an_accepted_bind() {
        let pauses = refused();
        let pause = pauses.of(&connection(1));
        assert!(pause.is_paused() && !pauses.of(&connection(2)).is_paused());
        pause.record_accepted("dc1");
        assert!(!pause.is_paused() && pause.last_refusal().is_none());
    }
}
