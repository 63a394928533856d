//! Brings a recent listing up to date with the profiles that the realm itself has written since, at any node.

use crate::ports::Ports;
use crate::ports::listings::{ListedAccount, Listing};
use crate::users::Subjects;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::KeyedHash;
use std::collections::BTreeSet;
use std::sync::Arc;

/// For more, a new listing costs less.
const MAX_USERS: usize = 500;

/// None if they are too many, or a task over many profiles has run. Records that have left the window wait for the next listing.
pub(super) fn find_written(state: &RealmState, listing: &Listing) -> Option<BTreeSet<KeyedHash>> {
    let mut users = BTreeSet::new();
    for record in state.audit().rev().take_while(|record| record.seq > listing.audit_seq) {
        match record.event {
            AuditEvent::ProfilesEnded { .. } => return None,
            AuditEvent::Unregistered(_) => users.extend(record.subject),
            AuditEvent::TicketClosed(id, _) => {
                use TicketKind::{EnforceUpdate, WritePrivateAddress, WriteProfile};
                let may_write = state.ticket(id).is_none_or(|ticket| {
                    matches!(ticket.kind, WriteProfile | EnforceUpdate | WritePrivateAddress)
                });
                users.extend(record.subject.filter(|_| may_write));
            }
            _ => {}
        }
    }
    (users.len() <= MAX_USERS).then_some(users)
}

pub(super) async fn catch_up(ports: &Ports, listing: Arc<Listing>) -> Result<Arc<Listing>, DirectoryError> {
    let state = ports.consensus.local_state();
    let Some(written) = find_written(&state, &listing).filter(|users| !users.is_empty()) else {
        return Ok(listing);
    };
    let id = listing.connection.id;
    let (directory, subjects) = (ports.directories.open(id).await?, Subjects::new(ports, id));
    let mut next = Listing { audit_seq: state.totals().audit_seq, ..Listing::clone(&listing) };
    for account in &mut next.accounts {
        if subjects.of(account.guid).is_ok_and(|subject| written.contains(&subject)) {
            let user = listing.user(account);
            let profile = match directory.read_profile(&user).await {
                Err(error)
                    if matches!(
                        error.reason,
                        DirectoryErrorKind::NotFound | DirectoryErrorKind::ForeignValue
                    ) =>
                {
                    None
                }
                profile => profile?.value,
            };
            *account = Arc::new(super::reading::with_profile(
                ports,
                ListedAccount::clone(account),
                &user,
                profile.as_ref(),
            ));
        }
    }
    let next = Arc::new(next);
    ports.listings.with_slot(id, |slot| {
        if let Some((_, last)) = slot.last.as_mut().filter(|(_, last)| Arc::ptr_eq(last, &listing)) {
            *last = Arc::clone(&next);
        }
    });
    Ok(next)
}
