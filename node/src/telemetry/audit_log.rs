//! Writes each audit record that this node applies to the log, so that a log collector keeps records longer than the
//! replicated state does.
//!
//! No line contains the name of a user, because records store names encrypted or as keyed hashes. Changes of labels are
//! frequent and logged at `debug`, everything else at `info`. All lines have their own target.

use crate::host::shutdown::ShutdownSignal;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{AuditEvent, AuditRecord};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use std::fmt::Debug;
use std::sync::Arc;
use tokio::sync::watch;
use tracing::Level;

/// The log target of the records.
const AUDIT_TARGET: &str = "audit";

/// Logs the records that are applied from now on, until the signal to stop. Records from before the node joined are
/// in the logs of other nodes.
pub(crate) async fn follow(
    node: NodeId,
    mut states: watch::Receiver<Arc<RealmState>>,
    mut stop: ShutdownSignal,
) {
    let mut last = states.borrow_and_update().totals().audit_seq;
    loop {
        let changed = tokio::select! {
            changed = states.changed() => changed.is_ok(),
            () = stop.stopped() => return,
        };
        if !changed {
            stop.stopped().await;
            return;
        }
        let state = states.borrow_and_update().clone();
        let joined_at = state.instance(node).map(|instance| instance.joined_at);
        last = log_records(&state, last, joined_at);
    }
}

/// Logs the records after the given one that are newer than the node's joining. Returns the number of the last one.
fn log_records(state: &RealmState, after: u64, joined_at: Option<Timestamp>) -> u64 {
    let records: Vec<_> = state.audit().rev().take_while(|record| record.seq > after).collect();
    let is_after_join = |record: &&AuditRecord| joined_at.is_some_and(|joined_at| joined_at <= record.at);
    records.into_iter().rev().filter(is_after_join).for_each(log_record);
    state.totals().audit_seq
}

fn log_record(record: &AuditRecord) {
    let AuditRecord { seq, at, actor, event, subject, .. } = record;
    let is_label = matches!(event, AuditEvent::LabelWritten(..) | AuditEvent::LabelRemoved(_));
    if is_label && !tracing::event_enabled!(target: AUDIT_TARGET, Level::DEBUG) {
        return;
    }
    let actor = variant_name(actor);
    let refused = refusal_code(event);
    let event = variant_name(event);
    let subject = subject.map(tracing::field::display);
    if is_label {
        tracing::debug!(target: AUDIT_TARGET, seq, at = at.0, actor, event, refused, subject, "audit");
    } else {
        tracing::info!(target: AUDIT_TARGET, seq, at = at.0, actor, event, refused, subject, "audit");
    }
}

/// The error code of a refusal.
fn refusal_code(event: &AuditEvent) -> Option<&'static str> {
    match event {
        AuditEvent::Refused(rejection) => Some(rejection.code().as_str()),
        _ => None,
    }
}

/// The name of an enum variant without its fields.
fn variant_name(value: &impl Debug) -> String {
    let mut name = format!("{value:?}");
    name.truncate(name.find(|c: char| !c.is_alphanumeric()).unwrap_or(name.len()));
    name
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::state::audit::{Actor, Site};
    use passquorum_domain::state::command::{Action, Command};
    use passquorum_domain::types::ids::{KeyedHash, RequestId};
    use uuid::Uuid;

    fn record(state: &mut RealmState, number: u8, actor: Actor, action: Action) {
        let request = RequestId::Internal(Uuid::from_u128(number.into()));
        let command = Command { request, at: Timestamp(1_000), actor, detail: None, action };
        drop(state.apply(command).outcome);
    }

    #[test]
    fn each_new_record_is_one_line_with_the_hash_of_a_person_and_nothing_else_of_anybody() {
        let mut state = RealmState::default();
        let person = KeyedHash([7; 32]);
        let before = |state: &RealmState| state.totals().audit_seq;
        record(&mut state, 1, Actor::Anonymous, Action::Sweep);
        let seen = before(&state);
        record(&mut state, 2, Actor::User(person), Action::LiftLock(person));
        let event = AuditEvent::SignedIn(Site::Admin);
        record(&mut state, 3, Actor::Realm, Action::Record { event, subject: Some(person) });
        let logged = |joined_at: Option<Timestamp>| {
            let lines = tempfile::NamedTempFile::new().unwrap();
            let file = Arc::new(lines.reopen().unwrap());
            let subscriber = tracing_subscriber::fmt().with_writer(file).with_ansi(false).finish();
            let last = tracing::subscriber::with_default(subscriber, || log_records(&state, seen, joined_at));
            assert_eq!(last, before(&state));
            std::fs::read_to_string(lines.path()).unwrap()
        };
        let text = logged(Some(Timestamp(1_000)));
        assert_eq!(text.lines().count(), 2, "{text}");
        assert!(text.contains("actor=\"User\" event=\"Refused\" refused="), "{text}");
        for later in [Some(Timestamp(1_001)), None] {
            assert_eq!(logged(later), "", "a new node does not log records from before it joined");
        }
    }

    #[test]
    fn a_variant_is_named_without_what_it_holds() {
        assert_eq!(variant_name(&Actor::User(KeyedHash([7; 32]))), "User");
        assert_eq!(variant_name(&AuditEvent::AttemptCounted { remaining: 3 }), "AttemptCounted");
        assert_eq!(variant_name(&AuditEvent::LockLifted), "LockLifted");
    }
}
