//! Whether one user can reset their own password now, and if not, the first thing in their way.

use super::profile_store::StoredProfile;
use super::reset_ability::{ResetProofs, UserRegistration};
use super::user_methods;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::FactorOwner;
use crate::methods::factor_status::FactorStatus;
use crate::ports::Ports;
use crate::users::DirectoryMatch;
use crate::{notify, users};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, CodeAddress, Factor, WorkflowKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::outcome::Rejection;
use serde::Serialize;

#[derive(Debug, Clone, Serialize)]
pub struct ResetVerdict {
    pub can_reset: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<ResetObstacle>,
    pub text: Message,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ResetObstacle {
    NoPolicy,
    NotOffered,
    Disabled,
    PasswordManaged,
    Staff,
    NoNotification,
    Locked,
    NotRegistered,
    TooFewMethods,
}

impl From<ResetObstacle> for ResetVerdict {
    fn from(obstacle: ResetObstacle) -> Self {
        let text = match obstacle {
            ResetObstacle::NoPolicy => MessageKey("verdict-no-policy"),
            ResetObstacle::NotOffered => MessageKey("verdict-not-offered"),
            ResetObstacle::Disabled => MessageKey("verdict-disabled"),
            ResetObstacle::PasswordManaged => MessageKey("verdict-password-managed"),
            ResetObstacle::Staff => MessageKey("verdict-staff"),
            ResetObstacle::NoNotification => MessageKey("verdict-no-notification"),
            ResetObstacle::Locked => MessageKey("verdict-locked"),
            ResetObstacle::NotRegistered => MessageKey("verdict-not-registered"),
            ResetObstacle::TooFewMethods => MessageKey("verdict-too-few"),
        };
        Self { can_reset: false, obstacle: Some(obstacle), text: text.into() }
    }
}

impl ResetVerdict {
    /// Checks what *Forgot my password* checks, apart from scripts. What the user cannot change by registering comes first.
    pub async fn evaluate(
        ports: &Ports,
        state: &RealmState,
        policy: &ManagementPolicy,
        DirectoryMatch { record, directory }: &DirectoryMatch,
        stored: &StoredProfile,
    ) -> Result<Self, AppError> {
        let config = state.config().ok_or(Rejection::NoRealm)?;
        let now = ports.now();
        let subject = users::subject(ports, &record.user)?;
        let Some(reset_workflow) = policy.workflow(WorkflowKind::ForgotPassword) else {
            return Ok(ResetObstacle::NotOffered.into());
        };
        let enables_account =
            reset_workflow.activities.iter().any(|step| matches!(step, Activity::EnableAccount(_)));
        let is_locked = state.user_counter(subject, now).is_some_and(|counter| {
            counter.admin_lock_end(now).is_some()
                || (counter.lock_end(now).is_some() && !policy.safeguards.separate_counters)
        });
        let obstacle = if record.status.disabled && !enables_account {
            Some(ResetObstacle::Disabled)
        } else if !directory.may_change_password(&record.user).await? {
            Some(ResetObstacle::PasswordManaged)
        } else if notify::ensure_notifiable(
            config,
            policy,
            reset_workflow.notices.unwrap_or(policy.notices),
            record,
        )
        .is_err()
        {
            Some(ResetObstacle::NoNotification)
        } else {
            (is_locked || state.objection_lock_end(subject, now).is_some()).then_some(ResetObstacle::Locked)
        };
        if let Some(obstacle) = obstacle {
            return Ok(obstacle.into());
        }

        let has_answers = matches!(stored, StoredProfile::Profile(registered) if registered.has_questions());
        let is_registered = has_answers || user_methods::has_usable_credential(state, subject);
        let receives_email = |to| {
            (to != CodeAddress::Private && notify::email_address(record).is_some())
                || (to != CodeAddress::Directory && stored.has_private_address())
        };
        let owner = FactorOwner { ports, user: Some(&record.user), subject };
        let factors = FactorStatus::read(owner, state, &config.general.factors, policy, &[]).await?;
        let needs_passcode = factors == FactorStatus::Lost;
        let obstacle =
            if is_registered { ResetObstacle::TooFewMethods } else { ResetObstacle::NotRegistered };
        let registration = UserRegistration { subject, is_registered, has_answers };
        let is_too_late = factors == FactorStatus::NeverHad
            && !policy.safeguards.allows_first_registration(Location::Inside, now);
        let mut works_outside = policy.is_open(reset_workflow, Location::Outside);
        if policy.requires_more(Location::Outside) {
            let outside = policy.at_location(Location::Outside);
            let proofs = ResetProofs::at_time(config, &outside, now)
                .for_user(ports, &record.user, factors.clone())
                .await?;
            works_outside &= proofs.usable_methods(state, registration, receives_email).is_some();
        }
        let proofs = ResetProofs::at_time(config, policy, now).for_user(ports, &record.user, factors).await?;
        Ok(match proofs.usable_methods(state, registration, receives_email) {
            Some(methods) => {
                let mut text = describe_methods(config, &methods);
                if !works_outside && has_outside_visitors(state, config) {
                    text = MessageKey("verdict-inside-only").with("verdict", text);
                }
                Self { can_reset: true, obstacle: None, text }
            }
            None if needs_passcode => {
                Self { text: MessageKey("verdict-needs-passcode").into(), ..Self::from(obstacle) }
            }
            None if matches!(stored, StoredProfile::Foreign) && policy.uses_questions() => {
                Self { text: MessageKey("verdict-unreadable").into(), ..Self::from(obstacle) }
            }
            None if is_too_late => {
                Self { text: MessageKey("verdict-registration-ended").into(), ..Self::from(obstacle) }
            }
            None => obstacle.into(),
        })
    }
}

/// Without inside networks, only the visitors of a DMZ node are outside.
fn has_outside_visitors(state: &RealmState, config: &RealmConfig) -> bool {
    !config.general.inside_networks.is_empty()
        || state.instances().any(|node| node.is_active() && !node.role.holds_keys())
}

fn describe_methods(config: &RealmConfig, methods: &[ListedMethod]) -> Message {
    let name = |method: &ListedMethod| -> Message {
        match method {
            ListedMethod::Questions => MessageKey("with-questions").into(),
            ListedMethod::EmailCode => MessageKey("with-email-code").into(),
            ListedMethod::Factor(Factor::App) => MessageKey("with-app").into(),
            ListedMethod::Factor(Factor::Passkey) => MessageKey("with-passkey").into(),
            ListedMethod::Factor(Factor::RecoveryCode) => MessageKey("with-recovery-code").into(),
            ListedMethod::Factor(external) => config.general.factors.label(external).into(),
        }
    };
    let list = methods
        .iter()
        .map(name)
        .reduce(|list, next| MessageKey("list-of").with("list", list).with("next", next));
    list.map_or(MessageKey("verdict-can").into(), |list| MessageKey("verdict-can-with").with("methods", list))
}
