//! The daily count of users. The state gets numbers, and the history gets the census.

use crate::error::AppError;
use crate::methods::credentials;
use crate::ports::Ports;
use crate::survey::losses;
use crate::user_count::{self, PolicyCount, UserCount};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::ports::history::CensusRegistration;
use passquorum_domain::state::daily_task::{PolicyStatistics, UserStatistics};

pub(super) async fn count_users(ports: &Ports) -> Result<UserStatistics, AppError> {
    let config = ports.current_config().await?;
    let (UserCount { users, unserved, policies, left_out, .. }, census) =
        user_count::take_census_with(ports, &config, crate::census::freshness(ports).await).await?;
    let local = ports.consensus.local_state();
    let served_users = || {
        census
            .iter()
            .filter(|user| user.policy.is_some() && user.registration != CensusRegistration::Disabled)
    };
    let count_with = |kind| {
        (
            kind,
            served_users().filter(|user| credentials::has_usable(&local, user.subject, kind)).count() as u64,
        )
    };
    let with_credentials = CredentialKind::FACTORS.into_iter().map(count_with).collect();
    if let Err(error) = crate::census::store(ports, census).await {
        tracing::warn!(%error, "the history did not take the census; the next report takes another one");
    }
    let with_questions = policies.iter().map(|policy| policy.with_questions).sum();
    let to_statistics =
        |PolicyCount { id, users, registered, can_reset, inside_only, must_update, locked, .. }| {
            PolicyStatistics {
                policy: id,
                users,
                registered,
                can_reset: Some(can_reset),
                inside_only: Some(inside_only),
                must_update,
                locked,
            }
        };
    let is_skipped =
        |connection: &&DomainConnection| left_out.iter().any(|skipped| skipped.domain == connection.alias);
    let statistics = UserStatistics {
        counted_at: ports.now(),
        users,
        unserved,
        with_credentials,
        policies: policies.into_iter().map(to_statistics).collect(),
        left_out: config.connections.iter().filter(is_skipped).map(|connection| connection.id).collect(),
        with_questions: Some(with_questions),
        able_users: Box::pin(losses::count_able_users(ports, &config)).await?,
        ..UserStatistics::default()
    };
    Ok(statistics.with_trend_from(ports.current_state().await?.statistics()))
}
