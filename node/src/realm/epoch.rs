//! Code that `backup restore` and `realm recover` share: the number of a new epoch, and the CA that certifies its first
//! node.

use crate::host::env::NodeEnv;
use crate::keys::certifier::RealmCertifier;
use crate::keys::keyring::Keyring;
use passquorum_domain::ports::{Entropy, random_uuid};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::{NodeId, RequestId};
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;

/// The number of a new epoch: the time in seconds, but always higher than the previous epoch. So two clusters that
/// are made from the same backup or disks have different epochs.
pub(crate) fn next_number(previous: u32, now: Timestamp) -> u32 {
    u32::try_from(now.0 / 1000).unwrap_or(u32::MAX).max(previous.saturating_add(1))
}

/// The CA of a realm that is not running.
pub(crate) fn certifier(keyring: Arc<Keyring>, env: &NodeEnv) -> RealmCertifier {
    RealmCertifier { keyring, clock: Arc::clone(&env.clock), entropy: Arc::clone(&env.entropy) }
}

/// Tells the operator of a realm that was at this level before its new epoch.
pub(crate) fn describe_raise(before: FeatureLevel) -> Option<String> {
    let floor = FeatureLevel::FLOOR;
    (before < floor).then(|| {
        format!(
            "the realm is raised from feature level {before} to {floor}, so its old release cannot run it any more; stop the nodes \
             of that release yourself, since they may not read the epoch mark"
        )
    })
}

/// Applies an action of the founder's operator to a realm that is not running.
pub(crate) fn apply(
    state: &mut RealmState,
    action: Action,
    founder: NodeId,
    at: Timestamp,
    entropy: &dyn Entropy,
) -> Result<(), Rejection> {
    let request = RequestId::internal(at, random_uuid(entropy));
    let command = Command { request, at, actor: Actor::LocalOperator(founder), detail: None, action };
    state.apply(command).outcome.map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn epochs_follow_the_clock_and_never_fall_behind_the_one_before() {
        assert_eq!(next_number(1, Timestamp(1_800_000_000_999)), 1_800_000_000);
        assert_eq!(next_number(1_800_000_000, Timestamp(1_800_000_000_999)), 1_800_000_001);
        assert_eq!(next_number(7, Timestamp(0)), 8);
    }
}
