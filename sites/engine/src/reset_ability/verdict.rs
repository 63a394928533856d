//! Whether one user can reset their own password now, and if not, the first thing in their way.

use crate::error::AppError;
use crate::locale::{Message, MessageKey};
use crate::methods::credentials;
use crate::methods::factor_status::FactorStatus;
use crate::ports::Ports;
use crate::profiles::profile_store::StoredProfile;
use crate::reset_ability::blocked_methods::BlockedMethods;
use crate::reset_ability::facts::ResetFacts;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::reset_ability::rules::{ResetRules, has_outside_visitors};
use crate::reset_ability::{MissingMethods, ResetAccess};
use crate::user_methods;
use crate::users;
use crate::users::DirectoryMatch;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Factor, WorkflowKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::invitation::{Invitation, InvitationStatus};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::utc::Date;
use serde::Serialize;

#[derive(Debug, Clone, Serialize)]
pub struct ResetVerdict {
    pub can_reset: bool,
    pub can_reset_outside: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<ResetObstacle>,
    pub text: Message,
    /// The invitation and deadline of a user who lacks a method.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invitation: Option<Message>,
}

impl From<ResetObstacle> for ResetVerdict {
    fn from(obstacle: ResetObstacle) -> Self {
        let text = match obstacle {
            ResetObstacle::NoPolicy => MessageKey("verdict-no-policy"),
            ResetObstacle::NotOffered => MessageKey("verdict-not-offered"),
            ResetObstacle::Disabled => MessageKey("verdict-disabled"),
            ResetObstacle::Expired => MessageKey("verdict-expired"),
            ResetObstacle::PasswordManaged => MessageKey("verdict-password-managed"),
            ResetObstacle::NotDelegated => MessageKey("verdict-not-delegated"),
            ResetObstacle::SmartCard => MessageKey("smart-card-only"),
            ResetObstacle::Staff => MessageKey("verdict-staff"),
            ResetObstacle::NoNotification => MessageKey("verdict-no-notification"),
            ResetObstacle::Locked => MessageKey("verdict-locked"),
            ResetObstacle::NotRegistered => MessageKey("verdict-not-registered"),
            ResetObstacle::TooFewMethods => MessageKey("verdict-too-few"),
        };
        Self {
            can_reset: false,
            can_reset_outside: false,
            obstacle: Some(obstacle),
            text: text.into(),
            invitation: None,
        }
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
        if policy.workflow(WorkflowKind::ForgotPassword).is_none() {
            return Ok(ResetObstacle::NotOffered.into());
        }
        let rules = ResetRules::at_time(config, policy, now);
        let mut facts = ResetFacts::read(ports, state, &rules, matched, stored).await?;
        let ability = rules.judge(state, &facts);
        // Protected staff still need the way to their first method, to sign in.
        let is_last =
            |obstacle: &ResetObstacle| *obstacle == ResetObstacle::NotDelegated && !ability.inside.is_ready();
        if let Some(obstacle) = ability.obstacle.filter(|obstacle| !is_last(obstacle)) {
            let verdict = Self::from(obstacle);
            let suitable = Vec::from_iter(ability.needs_private_address.then_some(ListedMethod::EmailCode));
            let missing = MissingMethods { count: 1, suitable };
            let text = append_missing(config, MessageKey("verdict-missing"), verdict.text, &missing);
            return Ok(Self { text, ..verdict });
        }
        if state.locked_until(AttemptTarget::User(subject), now).is_some()
            || state.objection_lock_end(subject, now).is_some()
        {
            return Ok(ResetObstacle::Locked.into());
        }
        let blocked = BlockedMethods::read(state, policy, subject, now);
        let suspended = state.suspended_methods(subject);
        let has_answers = stored.has_answers() && !suspended.contains(&MethodId::Answers);
        let is_registered = has_answers || user_methods::has_usable_credential(state, subject);
        let factors = facts.factors.clone();
        let needs_passcode = factors == FactorStatus::Lost;
        let obstacle =
            if is_registered { ResetObstacle::TooFewMethods } else { ResetObstacle::NotRegistered };
        let is_too_late = factors == FactorStatus::NeverHad
            && !state.allows_first_registration(&policy.safeguards, subject, Location::Inside, now);
        let deadline = state
            .registration_deadline(&policy.safeguards, subject)
            .filter(|_| factors == FactorStatus::NeverHad);
        let lacks_method = ability.missing().is_some();
        let invitation = state
            .invitation(subject)
            .filter(|_| lacks_method)
            .map(|invitation| describe_invitation(invitation, deadline));
        let verdict = match ability.inside {
            ResetAccess::Ready(registered) => {
                facts.blocked.extend(registered.iter().filter(|method| blocked.contains(method)).cloned());
                let ability = rules.judge(state, &facts);
                let ResetAccess::Ready(methods) = ability.inside else {
                    let text = blocked.append_end(MessageKey("verdict-methods-blocked").into());
                    return Ok(Self { text, ..Self::from(ResetObstacle::Locked) });
                };
                let mut text = describe_methods(config, &methods);
                let can_reset_outside = ability.outside.is_ready();
                if !can_reset_outside {
                    text = MessageKey("verdict-inside-only").with("verdict", text);
                }
                if methods != registered {
                    text = blocked.append_end(MessageKey("verdict-others-blocked").with("verdict", text));
                } else if let Some(missing) = ability.outside.missing() {
                    text = append_missing(config, MessageKey("verdict-missing-outside"), text, missing);
                } else if can_reset_outside
                    && has_outside_visitors(state, config)
                    && let Some(list) =
                        list_titles(config, &find_enough_only_inside(&rules, &mut facts, &methods))
                {
                    text = MessageKey("verdict-combined-outside").with("verdict", text).with("methods", list);
                }
                Self { can_reset: true, can_reset_outside, obstacle: None, text, invitation: None }
            }
            _ if ability.needs_work_mailbox => {
                Self { text: MessageKey("verdict-work-mailbox").into(), ..Self::from(obstacle) }
            }
            _ if !suspended.is_empty() => {
                Self { text: MessageKey("verdict-suspended").into(), ..Self::from(obstacle) }
            }
            _ if needs_passcode => {
                Self { text: MessageKey("verdict-needs-passcode").into(), ..Self::from(obstacle) }
            }
            _ if matches!(stored, StoredProfile::Foreign) && policy.uses_questions() => {
                Self { text: MessageKey("verdict-unreadable").into(), ..Self::from(obstacle) }
            }
            _ if is_too_late => {
                Self { text: MessageKey("verdict-registration-ended").into(), ..Self::from(obstacle) }
            }
            ResetAccess::Missing(missing) if is_registered => {
                let verdict = MessageKey("verdict-too-few").into();
                Self {
                    text: append_missing(config, MessageKey("verdict-missing"), verdict, &missing),
                    ..Self::from(obstacle)
                }
            }
            _ => obstacle.into(),
        };
        Ok(Self { invitation, ..verdict })
    }
}

/// Whether a user who keeps only `stored` may still pass a reset. Locks do not count, because they end.
pub(crate) async fn may_reset_without_credentials(
    ports: &Ports,
    state: &RealmState,
    policy: &ManagementPolicy,
    matched: &DirectoryMatch,
    stored: &StoredProfile,
) -> Result<bool, AppError> {
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let rules = ResetRules::at_time(config, policy, ports.now());
    let mut facts = ResetFacts::read(ports, state, &rules, matched, stored).await?.with_work_mailbox();
    facts.factors = facts.factors.without_credentials(&config.general.factors);
    facts.suspended.clear();
    Ok(rules.judge(state, &facts).can_reset(Location::Inside))
}

fn describe_invitation(invitation: Invitation, deadline: Option<Date>) -> Message {
    let status = match (invitation.status, invitation.sent_at) {
        (InvitationStatus::Sent, Some(at)) => MessageKey("invitation-sent").with("date", at),
        (InvitationStatus::Held, _) => MessageKey("invitation-held").into(),
        (InvitationStatus::Unreachable, _) => MessageKey("invitation-unreachable").into(),
        _ => MessageKey("invitation-none").into(),
    };
    let Some(last) = deadline else { return status };
    MessageKey("invitation-deadline").with("invitation", status).with("date", last.last_minute())
}

fn join(names: impl Iterator<Item = Message>) -> Option<Message> {
    names.reduce(|list, next| MessageKey("list-of").with("list", list).with("next", next))
}

fn append_missing(
    config: &RealmConfig,
    key: MessageKey,
    verdict: Message,
    missing: &MissingMethods,
) -> Message {
    let Some(list) = list_titles(config, &missing.suitable) else { return verdict };
    key.with("verdict", verdict).with("count", missing.count).with("methods", list)
}

/// The methods that are enough alone inside but not outside, and the private address if it can follow them.
fn find_enough_only_inside(
    rules: &ResetRules<'_>,
    facts: &mut ResetFacts<'_>,
    methods: &[ListedMethod],
) -> Vec<ListedMethod> {
    let is_supplement = facts.is_address_second_method
        && matches!(rules.access(Location::Outside, facts), ResetAccess::Ready(usable) if usable.contains(&ListedMethod::EmailCode));
    let supplement = is_supplement.then_some(ListedMethod::EmailCode);
    facts.blocked.extend(supplement.clone());
    let blocked_count = facts.blocked.len();
    let mut found = Vec::new();
    for method in methods {
        facts.blocked.extend(methods.iter().filter(|other| *other != method).cloned());
        if rules.access(Location::Inside, facts).is_ready()
            && !rules.access(Location::Outside, facts).is_ready()
        {
            found.push(method.clone());
        }
        facts.blocked.truncate(blocked_count);
    }
    found.extend(supplement.filter(|_| !found.is_empty()));
    found
}

fn list_titles(config: &RealmConfig, methods: &[ListedMethod]) -> Option<Message> {
    // Some languages inflect the "with-" texts, so those do not fit here.
    let title = |method: &ListedMethod| -> Message {
        match method {
            ListedMethod::Questions => MessageKey("fact-questions").into(),
            ListedMethod::EmailCode => MessageKey("private-address").into(),
            ListedMethod::Factor(Factor::App) => credentials::title(CredentialKind::App).into(),
            ListedMethod::Factor(Factor::Passkey) => credentials::title(CredentialKind::Passkey).into(),
            ListedMethod::Factor(Factor::RecoveryCode) => {
                credentials::title(CredentialKind::RecoveryCodes).into()
            }
            ListedMethod::Factor(external) => config.general.factors.label(external).into(),
        }
    };
    join(methods.iter().map(title))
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
