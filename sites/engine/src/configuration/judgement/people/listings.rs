//! Lists the directories for both versions of the configuration: once, or also through the draft of a changed connection.

use crate::configuration::directory_trial::has_filter;
use crate::ports::Ports;
use crate::ports::listings::Listing;
use crate::survey::UserSurvey;
use crate::users::listing::{self, Freshness};
use futures::future::{join, join_all};
use passquorum_domain::config::{DomainConnection, ObjectPurpose, RealmConfig};
use std::sync::Arc;
use std::time::Duration;

/// No other caller could use this listing, so it ends with its request.
const DRAFT_TIMEOUT: Duration = Duration::from_secs(40);

/// Fails with a sentence for each directory that could not be listed.
pub(super) async fn read<'c>(
    ports: &Ports,
    current: &'c RealmConfig,
    next: &'c RealmConfig,
    freshness: Freshness,
) -> Result<[UserSurvey<'c>; 2], Vec<String>> {
    let list = |config| {
        join_all(needed_connections(config, current).map(move |connection| async move {
            let listing = Box::pin(list_connection(ports, [current, next], connection, freshness)).await;
            listing.map_err(|cause| format!("The users of {} could not be listed: {cause}", connection.alias))
        }))
    };
    let (before, after) = join(list(current), list(next)).await;
    let mut failures: Vec<_> =
        before.iter().chain(&after).filter_map(|result| result.clone().err()).collect();
    failures.sort();
    failures.dedup();
    let survey = |config, listings: Vec<_>| UserSurvey::new(config, listings.into_iter().flatten().collect());
    if failures.is_empty() { Ok([survey(current, before), survey(next, after)]) } else { Err(failures) }
}

/// Those of the policies and roles, and those whose filters may be new.
fn needed_connections<'c>(
    config: &'c RealmConfig,
    current: &'c RealmConfig,
) -> impl Iterator<Item = &'c DomainConnection> {
    let mut named = config.named_objects();
    named.retain(|object| {
        matches!(
            object.purpose,
            ObjectPurpose::Allowed(_) | ObjectPurpose::Administrators | ObjectPurpose::Operators
        )
    });
    config.connections.iter().filter(move |connection| {
        named.iter().any(|object| object.connection == connection.id)
            || (has_filter(connection) && !current.connections.contains(connection))
    })
}

async fn list_connection(
    ports: &Ports,
    [current, next]: [&RealmConfig; 2],
    connection: &DomainConnection,
    freshness: Freshness,
) -> Result<Arc<Listing>, String> {
    let mut content = listing::configured_content(next, connection.id);
    content.add(listing::configured_content(current, connection.id));
    let is_same = |saved: &&DomainConnection| {
        **saved == DomainConnection { alias: saved.alias.clone(), ..connection.clone() }
    };
    if let Some(saved) = current.connection(connection.id).filter(is_same) {
        return listing::get(ports, saved, content, freshness).await.map_err(|error| error.to_string());
    }
    let renamed = ports.consensus.local_state().with_present_names(next);
    let reading = async {
        let draft = renamed.connection(connection.id).unwrap_or(connection);
        let directory = ports.directories.open_draft(draft).await?;
        listing::read_listing(ports, connection, &*directory, content, None).await
    };
    listing::Job::current().record_wait(connection.id);
    let result = listing::within(DRAFT_TIMEOUT, reading).await.ok_or("the directory took too long")?;
    result.map(Arc::new).map_err(|error| error.to_string())
}
