//! The daily count of users. The state gets numbers, and the history gets the census.

use crate::error::AppError;
use crate::methods::credentials;
use crate::ports::Ports;
use crate::profiles::user_count::{self, PolicyCount, UserCount};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::DomainConnection;
use passquorum_domain::state::daily_task::{PolicyStatistics, UserStatistics};
use passquorum_domain::types::feature_level::FeatureLevel;

pub(super) async fn count(ports: &Ports) -> Result<UserStatistics, AppError> {
    let config = ports.current_config().await?;
    let (UserCount { users, unserved, policies, left_out, .. }, census) =
        user_count::with_users(ports, &config).await?;
    let local = ports.consensus.local();
    let served = || census.iter().filter(|user| user.policy.is_some());
    let having =
        |kind| (kind, served().filter(|user| credentials::has(&local, user.subject, kind)).count() as u64);
    let with_credentials =
        CredentialKind::ALL.into_iter().filter(|_| ports.is_at(FeatureLevel::EIGHTH)).map(having).collect();
    if let Err(error) = ports.history.keep_users(census).await {
        tracing::warn!(%error, "the history did not take the census; the next report takes another one");
    }
    let with_questions = policies.iter().map(|policy| policy.with_profile).sum();
    let of_policy =
        |PolicyCount { id, users, registered, can_reset, must_update, locked, .. }| PolicyStatistics {
            policy: id,
            users,
            registered,
            can_reset: ports.is_at(FeatureLevel::EIGHTH).then_some(can_reset),
            must_update,
            locked,
        };
    let is_left_out =
        |connection: &&DomainConnection| left_out.iter().any(|out| out.domain == connection.alias);
    let counted = UserStatistics {
        counted_at: ports.now(),
        users,
        unserved,
        with_credentials,
        policies: policies.into_iter().map(of_policy).collect(),
        left_out: config.connections.iter().filter(is_left_out).map(|connection| connection.id).collect(),
        ..UserStatistics::default()
    };
    let state = ports.current().await?;
    if state.level() < FeatureLevel::SEVENTH {
        return Ok(counted);
    }
    Ok(UserStatistics { with_questions: Some(with_questions), ..counted.following(state.statistics()) })
}
