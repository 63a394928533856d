//! Records the results of the check of a directory's own ways in.

use super::ApplyContext;
use crate::state::RealmState;
use crate::state::audit::AuditEvent;
use crate::state::directory_check::{CheckResult, DirectoryCheck};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::types::ids::{ConnectionId, KeyedHash, PolicyId};

impl RealmState {
    #[must_use]
    pub fn directory_check(&self, connection: ConnectionId) -> DirectoryCheck {
        self.directory_checks.get(&connection).cloned().unwrap_or_default()
    }

    /// How many users of this policy an operator could take over in their directory, at the last check.
    #[must_use]
    pub fn operator_reach(&self, policy: PolicyId) -> u64 {
        let connections = self.config.iter().flat_map(|config| &config.connections);
        connections
            .filter_map(|connection| self.directory_checks.get(&connection.id)?.operator_reach.get(&policy))
            .sum()
    }
}

impl ApplyContext<'_> {
    pub(super) fn record_directory_check(
        &mut self,
        connection: ConnectionId,
        result: CheckResult,
    ) -> CommandOutcome {
        let mut check = self.state.directory_check(connection);
        match result {
            CheckResult::OperatorReach(reach) => check.operator_reach = reach,
            CheckResult::CheckedUntil(time) => {
                check.resets_until = check.resets_until.max(Some((time, KeyedHash([u8::MAX; 32]))))
            }
            CheckResult::ResetElsewhere(position @ (at, subject)) => {
                if check.resets_until.is_none_or(|until| position <= until) {
                    return Err(Rejection::ConditionFailed { current: None });
                }
                check.resets_until = Some(position);
                self.audit(AuditEvent::ResetElsewhere { at }, Some(subject));
            }
        }
        self.state.edit().directory_checks().insert(connection, check);
        Ok(CommandEffect::Done)
    }
}
