//! Names the users whose objection is open, or has recently alerted the administrators.

use crate::audit::note::AuditNote;
use crate::methods::grants;
use crate::ports::Ports;
use futures::future::OptionFuture;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::contact::ContactEvent;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use std::cmp::Reverse;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

const MAX_NAMES: usize = 20;
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ObjectionKind {
    Open,
    /// It came during a recovery, and so locked nothing.
    AlertOnly,
    Contact,
}

pub struct ObjectorList {
    pub kind: ObjectionKind,
    /// Logon names, the latest objection first.
    pub names: Vec<String>,
    /// The users beyond the limit, and those whom neither the directory nor the audit names.
    pub unnamed_count: usize,
}

/// Leaves out empty lists. An alert leaves nothing to clear, so it is listed for a fixed time.
pub async fn list(ports: &Ports, state: &RealmState) -> Vec<ObjectorList> {
    let now = ports.now();
    let mut open: Vec<_> = state.open_objections(now).collect();
    open.sort_by_key(|subject| Reverse(state.objection(*subject, now).map(|objection| objection.at)));
    let alerted = state.users_with_event(EventKind::ObjectionAlerted, now);
    let mut contacts: Vec<_> = state.open_contact_objections().collect();
    contacts.sort_by_key(|subject| Reverse(state.contact_objection(*subject)));
    let deadline = Instant::now() + LOOKUP_TIMEOUT;
    let mut lists = Vec::new();
    for (kind, subjects) in
        [(ObjectionKind::Open, open), (ObjectionKind::AlertOnly, alerted), (ObjectionKind::Contact, contacts)]
    {
        let mut names = Vec::new();
        for subject in subjects.iter().copied().take(MAX_NAMES) {
            let read =
                (Instant::now() < deadline).then(|| timeout_at(deadline, read_name(ports, state, subject)));
            let name = OptionFuture::from(read).await.and_then(Result::ok).flatten();
            names.extend(name.or_else(|| find_audited_name(ports, state, subject)));
        }
        if !subjects.is_empty() {
            lists.push(ObjectorList { kind, unnamed_count: subjects.len() - names.len(), names });
        }
    }
    lists
}

async fn read_name(ports: &Ports, state: &RealmState, subject: KeyedHash) -> Option<String> {
    let Some(account) = state.objecting_account(subject) else {
        return Some(ports.history.user(subject).await.ok()??.name);
    };
    let user = grants::unmask_account(ports, subject, account).ok()?;
    let directory = ports.directories.open(user.connection).await.ok()?;
    let record = directory.read_user(&user).await.ok()?;
    Some(ports.local_config()?.logon_name(user.connection, &record.account))
}

fn find_audited_name(ports: &Ports, state: &RealmState, subject: KeyedHash) -> Option<String> {
    let record = state.audit_of(subject).find(|record| {
        matches!(record.event, AuditEvent::Objected { .. } | AuditEvent::Contact(ContactEvent::Suspended))
    })?;
    let note = ports.vault.open(KeyPurpose::AuditDetail, &[], state.readable_detail(record)?).ok()?;
    AuditNote(&String::from_utf8_lossy(&note)).quoted_name()
}
