//! Names the users whose objection is open, or has recently alerted the administrators.

use crate::audit::note::AuditNote;
use crate::methods::grants;
use crate::ports::Ports;
use passquorum_domain::authentication::grant::MaskedAccount;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

const MAX_NAMES: usize = 20;
const DIRECTORY_TIMEOUT: Duration = Duration::from_secs(2);
/// An alert leaves nothing to clear, so it is listed for a fixed time.
const ALERT_PERIOD: Span = Span::days(7);

pub struct ObjectorList {
    /// Whether these objections came during a recovery, and so locked nothing.
    pub is_alert_only: bool,
    /// Logon names, the latest objection first.
    pub names: Vec<String>,
    /// The users beyond the limit, and those whom neither the directory nor the audit names.
    pub unnamed_count: usize,
}

/// Leaves out empty lists.
pub async fn list(ports: &Ports, state: &RealmState) -> Vec<ObjectorList> {
    let mut lists = vec![list_open(ports, state).await, list_alerts(ports, state)];
    lists.retain(|list| !list.names.is_empty() || list.unnamed_count > 0);
    lists
}

fn list_alerts(ports: &Ports, state: &RealmState) -> ObjectorList {
    let since = ports.now().minus(ALERT_PERIOD);
    let alert = AuditEvent::Objected { until: Timestamp(0) };
    let records = state.audit().rev().filter(|record| record.at > since && record.event == alert);
    let mut seen = BTreeSet::new();
    let subjects: Vec<_> =
        records.filter_map(|record| record.subject).filter(|subject| seen.insert(*subject)).collect();
    let names: Vec<_> = subjects
        .iter()
        .take(MAX_NAMES)
        .filter_map(|subject| find_audited_name(ports, state, *subject))
        .collect();
    ObjectorList { is_alert_only: true, unnamed_count: subjects.len() - names.len(), names }
}

async fn list_open(ports: &Ports, state: &RealmState) -> ObjectorList {
    let now = ports.now();
    let mut open: Vec<_> = state.open_objections(now).collect();
    open.sort_by_key(|(subject, _)| Reverse(state.objection(*subject, now).map(|objection| objection.at)));
    let total = open.len();
    let deadline = Instant::now() + DIRECTORY_TIMEOUT;
    let mut names = Vec::new();
    for (subject, account) in open.into_iter().take(MAX_NAMES) {
        let name = match account.filter(|_| Instant::now() < deadline) {
            Some(account) => timeout_at(deadline, read_name(ports, subject, account)).await.ok().flatten(),
            None => None,
        };
        names.extend(name.or_else(|| find_audited_name(ports, state, subject)));
    }
    ObjectorList { is_alert_only: false, unnamed_count: total - names.len(), names }
}

async fn read_name(ports: &Ports, subject: KeyedHash, account: MaskedAccount) -> Option<String> {
    let user = grants::unmask_account(ports, subject, account).ok()?;
    let directory = ports.directories.open(user.connection).await.ok()?;
    let record = directory.read_user(&user).await.ok()?;
    Some(ports.local_config()?.logon_name(user.connection, &record.account))
}

fn find_audited_name(ports: &Ports, state: &RealmState, subject: KeyedHash) -> Option<String> {
    let record =
        state.audit_of(subject).find(|record| matches!(record.event, AuditEvent::Objected { .. }))?;
    let note = ports.vault.open(KeyPurpose::AuditDetail, &[], state.readable_detail(record)?).ok()?;
    AuditNote(&String::from_utf8_lossy(&note)).quoted_name()
}
