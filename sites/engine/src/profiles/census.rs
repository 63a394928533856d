//! The census: each user with name, place and policy. The audit knows users only by keyed hashes, so reports and flat records take
//! their names from here.

use crate::app::App;
use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::user_count;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use std::sync::Arc;
use std::time::Duration;

/// How old a census may be for a report.
pub const MAX_CENSUS_AGE: Span = Span::hours(1);
/// How long a page waits for a census.
const CENSUS_TIMEOUT: Duration = Duration::from_secs(8);
/// How old the census must be before an unknown user causes another one.
const MIN_REFRESH_INTERVAL: Span = Span::minutes(10);

async fn is_younger(ports: &Ports, age: Span) -> Result<bool, AppError> {
    Ok(ports.history.counted_at().await?.is_some_and(|counted| ports.now().since(counted) < age))
}

/// Takes a census, unless the history has one that is younger than `age`.
pub async fn refresh(ports: &Ports, age: Span) -> Result<(), AppError> {
    if is_younger(ports, age).await? {
        return Ok(());
    }
    let (_, users) = user_count::with_users(ports, &*ports.current_config().await?).await?;
    Ok(ports.history.keep_users(users).await?)
}

/// How far a census has come when a page stops waiting for it.
pub enum CensusStatus {
    Fresh,
    InProgress,
    Failed(AppError),
}

/// Refreshes the census for a page. It goes on after the page is sent. A page that finds one under way waits for that one.
pub async fn soon(app: &App, age: Span) -> CensusStatus {
    let taken = async {
        let Ok(turn) = Arc::clone(&app.census).try_lock_owned() else {
            drop(app.census.lock().await);
            let is_fresh = is_younger(&app.ports, MAX_CENSUS_AGE).await?;
            return is_fresh.then_some(()).ok_or_else(|| AppError::new(ErrorCode::DirectoryUnreachable));
        };
        let ports = app.ports.clone();
        let own = tokio::spawn(async move {
            let _turn = turn;
            refresh(&ports, age).await
        });
        own.await.map_err(AppError::internal)?
    };
    match tokio::time::timeout(CENSUS_TIMEOUT, taken).await {
        Err(_) => CensusStatus::InProgress,
        Ok(ended) => ended.map_or_else(CensusStatus::Failed, |()| CensusStatus::Fresh),
    }
}

/// The logon name of a user. This may take a census, and so as long as the directory needs to list all users.
pub async fn name_of(ports: &Ports, subject: KeyedHash) -> Result<Option<String>, AppError> {
    if ports.history.user(subject).await?.is_none() {
        refresh(ports, MIN_REFRESH_INTERVAL).await?;
    }
    Ok(ports.history.user(subject).await?.map(|user| user.name))
}
