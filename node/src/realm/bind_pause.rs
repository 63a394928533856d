//! The pause after a directory has refused an access account, which keeps the nodes' checks from locking it. The nodes
//! share it through their boards.

use crate::host::env::SystemClock;
use passquorum_ad_sync::BindMonitor;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::ports::directory_probe::ControllerFailure;
use passquorum_domain::types::finding::Finding;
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

#[derive(Clone)]
pub(crate) struct BindPauses {
    board: Arc<FindingBoard>,
    windows: Arc<Mutex<BTreeMap<ConnectionId, Span>>>,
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
        Self { board, windows: Arc::default() }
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
        let binds = connections.iter().filter_map(|connection| self.of(connection).last_bind()).collect();
        SavedPauses { windows, binds }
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
    /// It outlasts the pause, until a bind is accepted.
    pub(crate) fn last_refusal(&self) -> Option<Finding> {
        self.last_bind()?.refusal
    }

    /// The refusal for which binds are paused now.
    pub(crate) fn cause(&self) -> Option<Finding> {
        self.last_refusal().filter(|_| self.is_paused())
    }

    fn last_bind(&self) -> Option<BindObservation> {
        self.pauses.board.last_bind(&self.credential)
    }

    fn is_paused_at(&self, now: Timestamp) -> bool {
        self.last_bind().and_then(|bind| bind.paused_until).is_some_and(|until| now < until)
    }

    fn record(&self, refusal: Option<Finding>) {
        let now = SystemClock.now();
        // It must replace the last observation even if that came from a faster clock.
        let at = self.last_bind().map_or(now, |last| now.max(last.at.plus(Span(1))));
        let window = self.pauses.windows().get(&self.connection).copied().unwrap_or(DEFAULT_LOCKOUT_WINDOW);
        let paused_until = refusal.is_some().then_some(now.plus(window).plus(MARGIN));
        self.pauses.board.record_bind(BindObservation {
            credential: self.credential,
            at,
            paused_until,
            refusal,
        });
    }
}

impl BindMonitor for BindPause {
    fn is_paused(&self) -> bool {
        self.is_paused_at(SystemClock.now())
    }

    fn record_accepted(&self) {
        if self.last_refusal().is_some() {
            self.record(None);
        }
    }

    fn record_refused(&self, failure: &ControllerFailure) {
        let alias = &self.alias;
        let finding = failure.to_finding(alias);
        let remedy = format!(
            "{} The nodes pause their checks, so as not to lock the account. After a repair in the directory run: \
             passquorum directory check --alias {alias}",
            finding.remedy
        );
        self.record(Some(Finding { remedy, ..finding }));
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
        pauses.of(&connection(1)).record_refused(&error(DirectoryErrorKind::BindRefused).into());
        pauses
    }

    #[test]
    fn a_pause_lasts_for_the_lockout_window_across_a_restart() {
        let file = serde_json::to_vec(&refused().save(&[connection(1)])).unwrap();
        let restarted = BindPauses::new(Arc::default());
        restarted.restore(serde_json::from_slice(&file).unwrap());
        let pause = restarted.of(&connection(1));
        let end = pause.last_bind().unwrap().at.plus(Span::hours(5));
        assert!(pause.is_paused_at(end) && !pause.is_paused_at(end.plus(MARGIN)));
    }

    #[test]
    fn a_pause_ends_with_a_new_secret_or_an_accepted_bind() {
        let pauses = refused();
        let pause = pauses.of(&connection(1));
        assert!(pause.is_paused() && !pauses.of(&connection(2)).is_paused());
        pause.record_accepted();
        assert!(!pause.is_paused() && pause.last_refusal().is_none());
    }
}
