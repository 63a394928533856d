//! Whether one user can reset their own password now, and if not, the first thing in their way.

use super::blocked_methods::BlockedMethods;
use super::profile_store::StoredProfile;
use super::reset_ability::{MissingMethods, ResetProofs, UserRegistration};
use super::user_methods;
use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::factor_status::FactorStatus;
use crate::methods::{FactorOwner, credentials};
use crate::ports::Ports;
use crate::users::DirectoryMatch;
use crate::{notify, users};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, CodeAddress, Factor, Workflow, WorkflowKind};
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
    SmartCard,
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
            ResetObstacle::SmartCard => MessageKey("smart-card-only"),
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
        matched: &DirectoryMatch,
        stored: &StoredProfile,
    ) -> Result<Self, AppError> {
        let config = state.config().ok_or(Rejection::NoRealm)?;
        let now = ports.now();
        let record = &matched.record;
        let subject = users::subject(ports, &record.user)?;
        let Some(reset_workflow) = policy.workflow(WorkflowKind::ForgotPassword) else {
            return Ok(ResetObstacle::NotOffered.into());
        };
        if let Some(obstacle) =
            find_account_obstacle(ports, config, policy, reset_workflow, matched, stored).await?
        {
            return Ok(obstacle.into());
        }
        if state.locked_until(AttemptTarget::User(subject), now).is_some()
            || state.objection_lock_end(subject, now).is_some()
        {
            return Ok(ResetObstacle::Locked.into());
        }
        let blocked = BlockedMethods::read(state, policy, subject, now);
        let is_blocked = |method: &ListedMethod| blocked.contains(method);

        let suspended = state.suspended_methods(subject);
        let has_answers = stored.has_answers() && !suspended.contains(&MethodId::Answers);
        let is_registered = has_answers || user_methods::has_usable_credential(state, subject);
        let receives_email = |to| {
            let is_private = to != CodeAddress::Directory && stored.has_private_address();
            has_address(matched, stored, to)
                && !suspended.contains(&if is_private {
                    MethodId::PrivateAddress
                } else {
                    MethodId::WorkAddress
                })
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
            works_outside &= proofs.usable_methods(state, registration, receives_email, is_blocked).is_ok();
        }
        let proofs = ResetProofs::at_time(config, policy, now).for_user(ports, &record.user, factors).await?;
        Ok(match proofs.usable_methods(state, registration, receives_email, |_| false) {
            Ok(registered) => {
                let Ok(methods) = proofs.usable_methods(state, registration, receives_email, is_blocked)
                else {
                    let text = blocked.append_end(MessageKey("verdict-methods-blocked").into());
                    return Ok(Self { text, ..Self::from(ResetObstacle::Locked) });
                };
                let mut text = describe_methods(config, &methods);
                if !works_outside && has_outside_visitors(state, config) {
                    text = MessageKey("verdict-inside-only").with("verdict", text);
                }
                if methods != registered {
                    text = blocked.append_end(MessageKey("verdict-others-blocked").with("verdict", text));
                }
                Self { can_reset: true, obstacle: None, text }
            }
            Err(_) if !suspended.is_empty() => {
                Self { text: MessageKey("verdict-suspended").into(), ..Self::from(obstacle) }
            }
            Err(_) if needs_passcode => {
                Self { text: MessageKey("verdict-needs-passcode").into(), ..Self::from(obstacle) }
            }
            Err(_) if matches!(stored, StoredProfile::Foreign) && policy.uses_questions() => {
                Self { text: MessageKey("verdict-unreadable").into(), ..Self::from(obstacle) }
            }
            Err(_) if is_too_late => {
                Self { text: MessageKey("verdict-registration-ended").into(), ..Self::from(obstacle) }
            }
            Err(missing) if is_registered => {
                Self { text: describe_missing(config, &missing), ..Self::from(obstacle) }
            }
            Err(_) => obstacle.into(),
        })
    }
}

/// Whether a user who keeps only `stored` may still pass a reset. Locks do not count, because they end.
pub(super) async fn may_reset_without_credentials(
    ports: &Ports,
    state: &RealmState,
    policy: &ManagementPolicy,
    matched: &DirectoryMatch,
    stored: &StoredProfile,
) -> Result<bool, AppError> {
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let Some(workflow) = policy.workflow(WorkflowKind::ForgotPassword) else { return Ok(false) };
    if find_account_obstacle(ports, config, policy, workflow, matched, stored).await?.is_some() {
        return Ok(false);
    }
    let user = &matched.record.user;
    let subject = users::subject(ports, user)?;
    let owner = FactorOwner { ports, user: Some(user), subject };
    let settings = &config.general.factors;
    let factors =
        FactorStatus::read(owner, state, settings, policy, &[]).await?.without_credentials(settings);
    let proofs = ResetProofs::at_time(config, policy, ports.now()).for_user(ports, user, factors).await?;
    let has_answers = matches!(stored, StoredProfile::Profile(registered) if registered.has_questions());
    let registration = UserRegistration { subject, is_registered: has_answers, has_answers };
    Ok(proofs.usable_methods(state, registration, |to| has_address(matched, stored, to), |_| false).is_ok())
}

async fn find_account_obstacle(
    ports: &Ports,
    config: &RealmConfig,
    policy: &ManagementPolicy,
    workflow: &Workflow,
    DirectoryMatch { record, directory }: &DirectoryMatch,
    stored: &StoredProfile,
) -> Result<Option<ResetObstacle>, AppError> {
    let enables_account = workflow.activities.iter().any(|step| matches!(step, Activity::EnableAccount(_)));
    if record.status.disabled && !enables_account {
        return Ok(Some(ResetObstacle::Disabled));
    }
    if !policy.safeguards.allows_password(record.status, ports.consensus.local_state().level()) {
        return Ok(Some(ResetObstacle::SmartCard));
    }
    if !directory.may_change_password(&record.user).await? {
        return Ok(Some(ResetObstacle::PasswordManaged));
    }
    let notices = workflow.notices.unwrap_or(policy.notices);
    let has_address = !notify::notice_addresses(ports, record, stored.private_address()).is_empty();
    Ok(notify::ensure_notifiable(config, policy, notices, has_address)
        .is_err()
        .then_some(ResetObstacle::NoNotification))
}

fn has_address(matched: &DirectoryMatch, stored: &StoredProfile, to: CodeAddress) -> bool {
    (to != CodeAddress::Private && notify::email_address(&matched.record).is_some())
        || (to != CodeAddress::Directory && stored.has_private_address())
}

/// Without inside networks, only the visitors of a DMZ node are outside.
fn has_outside_visitors(state: &RealmState, config: &RealmConfig) -> bool {
    !config.general.inside_networks.is_empty()
        || state.instances().any(|node| node.is_active() && !node.role.holds_keys())
}

fn join(names: impl Iterator<Item = Message>) -> Option<Message> {
    names.reduce(|list, next| MessageKey("list-of").with("list", list).with("next", next))
}

fn describe_missing(config: &RealmConfig, missing: &MissingMethods) -> Message {
    // Some languages inflect the "with-" texts, so those do not fit here.
    let title = |method: &ListedMethod| -> Message {
        match method {
            ListedMethod::Questions => MessageKey("fact-questions").into(),
            ListedMethod::EmailCode => MessageKey("off-email-code").into(),
            ListedMethod::Factor(Factor::App) => credentials::title(CredentialKind::App).into(),
            ListedMethod::Factor(Factor::Passkey) => credentials::title(CredentialKind::Passkey).into(),
            ListedMethod::Factor(Factor::RecoveryCode) => {
                credentials::title(CredentialKind::RecoveryCodes).into()
            }
            ListedMethod::Factor(external) => config.general.factors.label(external).into(),
        }
    };
    let verdict = Message::from(MessageKey("verdict-too-few"));
    let Some(list) = join(missing.suitable.iter().map(title)) else { return verdict };
    MessageKey("verdict-missing").with("verdict", verdict).with("count", missing.count).with("methods", list)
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
    let list = join(methods.iter().map(name));
    list.map_or(MessageKey("verdict-can").into(), |list| MessageKey("verdict-can-with").with("methods", list))
}
