//! Tells the user of a run where their methods are enough for a reset.

use super::RunContext;
use crate::locale::MessageKey;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::reset_ability::{MissingMethods, ResetAbility, ResetAccess};
use passquorum_domain::policy::methods::ListedMethod;

impl RunContext<'_> {
    /// None if it cannot be read. It is only advice, so the page then does without it.
    pub(crate) async fn reset_ability(&self) -> Option<ResetAbility> {
        let ports = &self.app.ports;
        let (policy, user) = (self.policy().ok()?, self.user()?);
        let state = ports.request_state().await.ok()?;
        Box::pin(ResetAbility::read(ports, &state, policy, user))
            .await
            .inspect_err(|error| tracing::warn!(failure = %error, "cannot tell a user whether their methods are enough"))
            .ok()
    }
}

/// None if the policy has no reset.
pub(crate) fn describe_ability(ability: &ResetAbility) -> Option<MessageKey> {
    let lacks_factor = |missing: &MissingMethods| !missing.suitable.contains(&ListedMethod::EmailCode);
    match ability.obstacle {
        _ if ability.needs_private_address && ability.inside.missing().is_some_and(lacks_factor) => {}
        _ if ability.needs_private_address => return Some(MessageKey("ability-needs-address")),
        Some(ResetObstacle::Disabled) => return Some(MessageKey("done-still-disabled")),
        Some(ResetObstacle::Expired) => return Some(MessageKey("done-still-expired")),
        Some(ResetObstacle::SmartCard) => return Some(MessageKey("smart-card-only")),
        Some(ResetObstacle::PasswordManaged) => return Some(MessageKey("verdict-password-managed")),
        Some(ResetObstacle::NoNotification) => return Some(MessageKey("reset-needs-notification")),
        Some(ResetObstacle::NotDelegated) => return Some(MessageKey("verdict-not-delegated")),
        _ if ability.needs_work_mailbox && ability.gap().is_none() => {
            return Some(MessageKey("verdict-work-mailbox"));
        }
        _ => {}
    }
    Some(match (&ability.inside, &ability.outside) {
        (ResetAccess::Closed, _) => return None,
        (ResetAccess::Missing(_), _) => MessageKey("ability-none"),
        (ResetAccess::Ready(_), ResetAccess::Missing(_)) => MessageKey("ability-missing-outside"),
        (ResetAccess::Ready(_), ResetAccess::Closed) => MessageKey("ability-closed-outside"),
        (ResetAccess::Ready(_), ResetAccess::Ready(_)) => MessageKey("ability-ready"),
    })
}
