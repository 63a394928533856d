//! Records the passwords that were reset in the directory, and not by the realm. A user who has changed theirs since is missed.

use super::{ServedUsers, commit};
use crate::error::AppError;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::directory_check::CheckResult;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_domain::types::time::Span;

/// The life of a ticket, and the five minutes by which the clocks of two controllers may differ.
const TICKET_REACH: Span = Span::minutes(10);
/// Less than the realm remembers its own resets.
const MAX_AGE: Span = Span::days(7);
/// The controller's times are whole seconds.
const CLOCK_STEP: Span = Span::seconds(2);

pub(super) async fn record(
    ports: &Ports,
    ServedUsers { listing, policies }: &ServedUsers,
) -> Result<(), AppError> {
    let connection = listing.connection.id;
    let checked = ports.current_state().await?.directory_check(connection).resets_until;
    let accounts = policies.keys().filter_map(|guid| listing.find(*guid));
    let forced = accounts.filter(|account| {
        checked.is_some() && account.status.must_change_password && account.password_set.is_none()
    });
    let forced = Vec::from_iter(forced.map(|account| account.guid));
    let Some(found) = ports.directories.open(connection).await?.read_pending_resets(&forced).await? else {
        return Ok(());
    };
    // Read after the directory, it has the ticket of every reset that was found.
    let (now, state) = (ports.now(), ports.current_state().await?);
    let until = found.now.minus(now.since(listing.listed_at)).minus(CLOCK_STEP);
    let mut resets = Vec::new();
    for (guid, at) in found.reset_at {
        let Some(account) = listing.find(guid) else { continue };
        let (subject, age) = (users::subject(ports, &listing.user(account))?, found.now.since(at));
        let is_ours = state
            .live_events(Some(subject), EventKind::ResetBegun, now)
            .any(|ticket| now.minus(age) <= ticket.at.plus(TICKET_REACH));
        if Some((at, subject)) > checked && at <= until && age < MAX_AGE && !is_ours {
            resets.push(((at, subject), account.name()));
        }
    }
    resets.sort_unstable();
    for (position, name) in resets {
        let detail = Some(ports.seal_detail(&format!("{}\\{name}", listing.connection.alias))?);
        ports
            .commit_with_detail(
                Actor::Realm,
                Action::CheckDirectory(connection, CheckResult::ResetElsewhere(position)),
                detail,
            )
            .await?;
    }
    commit(ports, connection, CheckResult::CheckedUntil(until)).await
}
