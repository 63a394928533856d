//! The census: each user with name, place and policy. The audit knows users only by keyed hashes, so reports and flat records take
//! their names from here.

use crate::failure::Failure;
use crate::ports::Ports;
use crate::profiles::user_count;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;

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

/// The logon name of a user. This may take a census, and so as long as the directory needs to list all users.
pub async fn name_of(ports: &Ports, subject: KeyedHash) -> Result<Option<String>, Failure> {
    if ports.history.user(subject).await?.is_none() {
        refresh(ports, LEAST_AGE).await?;
    }
    Ok(ports.history.user(subject).await?.map(|user| user.name))
}
