//! Invariant: the audit is a hash chain without gaps.

use super::InvariantError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::verify_chain;

pub fn check(state: &RealmState) -> Result<(), InvariantError> {
    verify_chain(state.audit())
        .map_err(|seq| InvariantError::new("audit-chain", format!("record {seq} does not follow")))
}
