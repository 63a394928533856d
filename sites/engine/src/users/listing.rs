//! Gives callers the listing of a connection. They share it, and it goes on when a caller gives up.

mod reading;

pub(crate) use reading::{configured_content, read_listing};

use crate::error::AppError;
use crate::ports::Ports;
use crate::ports::listings::{Listing, ListingContent, ListingSlot};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::time::{Span, Timestamp};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// A quicker listing is not worth a rest.
const MIN_COSTLY_DURATION: Duration = Duration::from_millis(250);
const MAX_REST: Duration = Duration::from_secs(24 * 3600);

/// Orders the starts of jobs and listings, which a clock may not tell apart.
fn next_sequence_number() -> u64 {
    static SEQUENCE: AtomicU64 = AtomicU64::new(0);
    SEQUENCE.fetch_add(1, Ordering::SeqCst)
}

/// A request or a round of tasks. Its parts share each listing that has started after it.
#[derive(Clone)]
pub struct Job {
    number: u64,
    started_at: Instant,
    /// The time of an earlier listing that had to do.
    fallback: Arc<OnceLock<Timestamp>>,
}

tokio::task_local! {
    static JOB: Job;
}

impl Job {
    #[must_use]
    pub fn start() -> Self {
        Self { number: next_sequence_number(), started_at: Instant::now(), fallback: Arc::default() }
    }

    pub(crate) fn current() -> Self {
        JOB.try_with(Self::clone).unwrap_or_else(|_| Self::start())
    }

    pub fn run<F: Future>(self, work: F) -> impl Future<Output = F::Output> {
        JOB.scope(self, work)
    }
}

/// A sentence for the reader if the present job has used an earlier listing.
#[must_use]
pub fn describe_age(ports: &Ports) -> Option<String> {
    let listed_at = ports.zone().format(*Job::current().fallback.get()?);
    Some(format!("The directory is still being read, so this uses its users and groups of {listed_at}."))
}

/// Which listing a caller accepts, besides one that starts after its job.
#[derive(Clone, Copy)]
pub(crate) enum Freshness {
    Fresh,
    /// The last one, once the job has taken this long. Without any, the caller goes on waiting.
    FreshWithin(Duration),
    YoungerThan(Span),
    /// One that has not yet rested this many times as long as it took.
    Resting(u32),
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
    let started = request.find_result().ok_or_else(|| tokio::spawn(Box::pin(request.clone().fulfil())));
    async move {
        let mut task = match started {
            Ok(result) => return result,
            Err(task) => task,
        };
        let mut result = None;
        if let Freshness::FreshWithin(limit) = freshness {
            result = timeout_at(request.job.started_at + limit, &mut task).await.ok();
            let last =
                request.ports.listings.with_slot(request.connection.id, |slot| request.last(slot).cloned());
            if let Some((_, last)) = last.filter(|_| result.is_none()) {
                request.job.fallback.get_or_init(|| last.listed_at);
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

/// The same with what this configuration needs.
pub(crate) async fn get_configured(
    ports: &Ports,
    config: &RealmConfig,
    id: ConnectionId,
    freshness: Freshness,
) -> Result<Arc<Listing>, AppError> {
    let connection = config.connection(id).ok_or(Rejection::NotFound)?;
    Ok(get(ports, connection, configured_content(config, id), freshness).await?)
}

/// Fresh listings of all directories. While one is down, the others are not listed again and again.
pub(crate) async fn get_all(ports: &Ports, config: &RealmConfig) -> Result<Vec<Arc<Listing>>, AppError> {
    let connections: Vec<_> = config.user_connections().map(|connection| connection.id).collect();
    for connection in &connections {
        ports.directories.open(*connection).await?.check_connection().await?;
    }
    let mut listings = Vec::new();
    for connection in connections {
        listings.push(get_configured(ports, config, connection, Freshness::Fresh).await?);
    }
    Ok(listings)
}
