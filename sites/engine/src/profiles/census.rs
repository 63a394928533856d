//! The census: each user with name, place and policy. The audit knows users only by keyed hashes, so reports and flat records take
//! their names from here.

use crate::failure::Failure;
use crate::ports::Ports;
use crate::ports::app::App;
use crate::profiles::user_count;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use std::time::Duration;

/// How old a census may be for a report.
pub const FRESH: Span = Span::hours(1);
/// How long a page waits for a census.
const PATIENCE: Duration = Duration::from_secs(8);
/// How old the census must be before an unknown user causes another one.
const LEAST_AGE: Span = Span::minutes(10);

/// Takes a census, unless the history has one that is younger than `age`.
pub async fn refresh(ports: &Ports, age: Span) -> Result<(), Failure> {
    if ports.history.counted_at().await?.is_some_and(|counted| ports.now().since(counted) < age) {
        return Ok(());
    }
    let (_, users) = user_count::with_users(ports, &*ports.current_config().await?).await?;
    Ok(ports.history.keep_users(users).await?)
}

/// How far a census has come when a page stops waiting for it.
pub enum Census {
    Fresh,
    UnderWay,
    Failed(Failure),
}

/// Refreshes the census for a page. It goes on after the page is sent, and a node takes one at a time.
pub async fn soon(app: &App, age: Span) -> Census {
    let app = app.clone();
    let taken = tokio::spawn(async move {
        let _turn = app.census.lock().await;
        refresh(&app.ports, age).await
    });
    match tokio::time::timeout(PATIENCE, taken).await {
        Err(_) => Census::UnderWay,
        Ok(ended) => ended
            .unwrap_or_else(|panic| Err(Failure::internal(panic)))
            .map_or_else(Census::Failed, |()| Census::Fresh),
    }
}

/// The logon name of a user. This may take a census, and so as long as the directory needs to list all users.
pub async fn name_of(ports: &Ports, subject: KeyedHash) -> Result<Option<String>, Failure> {
    if ports.history.user(subject).await?.is_none() {
        refresh(ports, LEAST_AGE).await?;
    }
    Ok(ports.history.user(subject).await?.map(|user| user.name))
}
