//! The display names of the users in a report. They come from the node's listings, so the history stores none.

use crate::ports::Ports;
use crate::users;
use crate::users::listing::{self, Freshness};
use passquorum_domain::config::{PersonalData, RealmConfig};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use passquorum_reports::{ReportCell, ReportData};
use std::collections::{HashMap, HashSet};
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

const FRESHNESS: Freshness = Freshness::YoungerThan(Span::days(1));
/// After this the page has the names of an older listing, or only logon names.
const LIST_TIMEOUT: Duration = Duration::from_secs(2);

/// Adds a column for each one of users, after all others: scripts rely on the places of those.
pub(super) async fn add_columns(ports: &Ports, config: &RealmConfig, table: &mut ReportData) {
    let names = find(ports, config, table).await;
    let headings = table
        .columns
        .iter()
        .enumerate()
        .filter(|(_, heading)| ["User", "Operator", "By"].contains(&heading.as_str()));
    let added: Vec<_> =
        headings.map(|(index, heading)| (index, format!("{heading} (display name)"))).collect();
    for (index, heading) in added {
        table.columns.push(heading);
        for row in &mut table.rows {
            let name = row.get(index).and_then(subject_of).and_then(|subject| names.get(&subject));
            row.push(ReportCell::Text(name.cloned().unwrap_or_default()));
        }
    }
}

fn subject_of(cell: &ReportCell) -> Option<KeyedHash> {
    if let ReportCell::User { subject, .. } = cell { Some(*subject) } else { None }
}

/// Only users whom the report names already, so an erased one gets no name.
pub async fn find(ports: &Ports, config: &RealmConfig, table: &ReportData) -> HashMap<KeyedHash, String> {
    let wanted: HashSet<_> = table.rows.iter().flatten().filter_map(subject_of).collect();
    let mut names = HashMap::new();
    if wanted.is_empty() || config.general.personal_data == PersonalData::Hidden {
        return names;
    }
    let deadline = Instant::now() + LIST_TIMEOUT;
    for connection in config.user_connections() {
        let fresh =
            timeout_at(deadline, listing::get_configured(ports, config, connection.id, FRESHNESS)).await;
        let Some(listing) = fresh.ok().and_then(Result::ok).or_else(|| listing::last(ports, connection))
        else {
            continue;
        };
        let subjects = users::Subjects::new(ports, connection.id);
        names.extend(listing.accounts.iter().filter_map(|account| {
            let name = account.values.get("displayName")?;
            let subject = subjects.of(account.guid).ok()?;
            wanted.contains(&subject).then(|| (subject, name.to_owned()))
        }));
    }
    names
}
