//! Gives callers the listing of a connection. They share it, and it goes on when a caller gives up.

mod job;
mod own_writes;
mod reading;

pub use job::Job;
use job::next_sequence_number;
pub(crate) use job::within;
pub(crate) use reading::{configured_content, read_listing};

use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::{Listing, ListingContent, ListingSlot};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::{Span, Timestamp};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout_at;

pub(crate) const RECENT_AGE: Span = Span::hours(1);
/// A quicker listing is not worth a rest.
const MIN_COSTLY_DURATION: Duration = Duration::from_millis(250);
const MAX_REST: Duration = Duration::from_secs(24 * 3600);

/// A sentence for the reader if the present job has used an earlier listing.
#[must_use]
pub fn describe_age(ports: &Ports) -> Option<String> {
    let listed_at = ports.zone().format(*Job::current().shared.fallback.get()?);
    Some(format!("The directory is still being read, so this uses its users and groups of {listed_at}."))
}

/// Which listing a caller accepts, besides one that starts after its job.
#[derive(Clone, Copy)]
pub(crate) enum Freshness {
    Fresh,
    /// The last one, once the job has taken this long. Without any, the caller goes on waiting.
    FreshWithin(Duration),
    YoungerThan(Span),
    /// One under [`RECENT_AGE`] that began no earlier than this, unless somebody has started the job by hand.
    RecentSince(Timestamp),
    /// One that has not yet rested this many times as long as it took.
    Resting(u32),
}

impl Freshness {
    pub(crate) const RECENT: Self = Self::RecentSince(Timestamp(0));
}

#[derive(Clone)]
struct ListingRequest {
    ports: Ports,
    connection: DomainConnection,
    content: ListingContent,
    freshness: Freshness,
    job: Job,
}

impl ListingRequest {
    fn last<'s>(&self, slot: &'s ListingSlot) -> Option<&'s (u64, Arc<Listing>)> {
        slot.last
            .as_ref()
            .filter(|(_, last)| last.connection == self.connection && last.content.covers(&self.content))
    }

    fn accepts(&self, number: u64, listing: &Listing) -> bool {
        number > self.job.number
            || match self.freshness {
                Freshness::Fresh | Freshness::FreshWithin(_) => false,
                Freshness::YoungerThan(age) => self.ports.now().since(listing.listed_at) < age,
                Freshness::RecentSince(at) => {
                    !self.job.is_by_hand
                        && at <= listing.listed_at
                        && self.ports.now().since(listing.listed_at) < RECENT_AGE
                        && own_writes::find_written(&self.ports.consensus.local_state(), listing).is_some()
                }
                Freshness::Resting(factor) => {
                    listing.duration >= MIN_COSTLY_DURATION
                        && listing.ended_at.elapsed() < listing.duration.saturating_mul(factor).min(MAX_REST)
                }
            }
    }

    /// Callers share a failure too. Otherwise each would wait for its own.
    fn find_result(&self) -> Option<Result<Arc<Listing>, DirectoryError>> {
        self.ports.listings.with_slot(self.connection.id, |slot| {
            if let Some((_, listing)) =
                self.last(slot).filter(|(number, listing)| self.accepts(*number, listing))
            {
                return Some(Ok(Arc::clone(listing)));
            }
            if let Some((_, error)) = slot.failure.as_ref().filter(|(number, _)| *number > self.job.number) {
                return Some(Err(error.clone()));
            }
            slot.wanted.add(self.content.clone());
            None
        })
    }

    async fn fulfil(self) -> Result<Arc<Listing>, DirectoryError> {
        let (ports, id) = (&self.ports, self.connection.id);
        let _turn = ports.listings.with_slot(id, |slot| Arc::clone(&slot.turn)).lock_owned().await;
        if let Some(result) = self.find_result() {
            return result;
        }
        let number = next_sequence_number();
        let (mut content, previous) =
            ports.listings.with_slot(id, |slot| (std::mem::take(&mut slot.wanted), slot.last.clone()));
        if let Some(config) = ports.local_config() {
            content.add(configured_content(&config, id));
            ports.listings.retain(|other| other == id || config.connection(other).is_some());
        }
        let reading = async {
            let directory = ports.directories.open(id).await?;
            let previous = previous.as_ref().map(|(_, listing)| &**listing);
            read_listing(ports, &self.connection, &*directory, content, previous).await.map(Arc::new)
        };
        let result = reading.await;
        ports.listings.with_slot(id, |slot| match &result {
            Ok(listing) => (slot.last, slot.failure) = (Some((number, Arc::clone(listing))), None),
            Err(error) => slot.failure = Some((number, error.clone())),
        });
        result
    }
}

/// Returns a listing with the configuration's content and this. It starts at once, also if nobody awaits it.
pub(crate) fn get(
    ports: &Ports,
    connection: &DomainConnection,
    content: ListingContent,
    freshness: Freshness,
) -> impl Future<Output = Result<Arc<Listing>, DirectoryError>> + use<> {
    let request = ListingRequest {
        ports: ports.clone(),
        connection: connection.clone(),
        content,
        freshness,
        job: Job::current(),
    };
    let started = request.find_result().ok_or_else(|| passquorum_spawn::spawn(request.clone().fulfil()));
    async move {
        let mut task = match started {
            Ok(Ok(listing)) if matches!(freshness, Freshness::RecentSince(_)) => {
                return Box::pin(own_writes::catch_up(&request.ports, listing)).await;
            }
            Ok(result) => return result,
            Err(task) => task,
        };
        request.job.record_wait(request.connection.id);
        let mut result = None;
        if let Freshness::FreshWithin(limit) = freshness {
            result = timeout_at(request.job.started_at + limit, &mut task).await.ok();
            let last =
                request.ports.listings.with_slot(request.connection.id, |slot| request.last(slot).cloned());
            if let Some((_, last)) = last.filter(|_| result.is_none()) {
                request.job.shared.fallback.get_or_init(|| last.listed_at);
                return Ok(last);
            }
        }
        let result = match result {
            Some(result) => result,
            None => task.await,
        };
        result.unwrap_or_else(|_| {
            let (reason, retry) = (DirectoryErrorKind::Unreachable, RetrySafety::Safe);
            Err(DirectoryError { dc: String::new(), operation: "list users", reason, ad_code: None, retry })
        })
    }
}

/// The last listing, however old it is.
pub(crate) fn last(ports: &Ports, connection: &DomainConnection) -> Option<Arc<Listing>> {
    let (_, listing) = ports.listings.with_slot(connection.id, |slot| slot.last.clone())?;
    (listing.connection == *connection).then_some(listing)
}

/// The last listing if it is recent and has what this configuration needs. Otherwise the next caller may find one.
pub(crate) fn at_hand(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
) -> Option<Arc<Listing>> {
    let content = configured_content(config, connection.id);
    drop(get(ports, connection, content.clone(), Freshness::RECENT));
    last(ports, connection)
        .filter(|last| last.content.covers(&content) && ports.now().since(last.listed_at) < RECENT_AGE)
}

/// Like [`get`], with what this configuration needs.
pub(crate) async fn get_configured(
    ports: &Ports,
    config: &RealmConfig,
    id: ConnectionId,
    freshness: Freshness,
) -> Result<Arc<Listing>, AppError> {
    let connection = config.connection(id).ok_or(Rejection::NotFound)?;
    Ok(get(ports, connection, configured_content(config, id), freshness).await?)
}

/// Fails if any directory is down.
pub(crate) async fn check_connections(ports: &Ports, config: &RealmConfig) -> Result<(), DirectoryError> {
    let connections: Vec<_> = config.user_connections().map(|connection| connection.id).collect();
    for connection in connections {
        ports.directories.open(connection).await?.check_connection().await?;
    }
    Ok(())
}

/// The listings of all directories. While one is down, the others are not listed again and again.
pub(crate) async fn get_all(
    ports: &Ports,
    config: &RealmConfig,
    freshness: Freshness,
) -> Result<Vec<Arc<Listing>>, AppError> {
    let connections: Vec<_> = config.user_connections().map(|connection| connection.id).collect();
    check_connections(ports, config).await?;
    let mut listings = Vec::new();
    for connection in connections {
        listings.push(get_configured(ports, config, connection, freshness).await?);
    }
    Ok(listings)
}
