//! Code that `restore` and `recover` share: the number of a new epoch, and the CA that certifies its first
//! node.

use crate::host::env::NodeEnv;
use crate::keys::certifier::RealmCertifier;
use crate::keys::keyring::Keyring;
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
