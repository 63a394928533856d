//! Finds what a user lacks, and an email that asks only for what they can do.

use crate::error::AppError;
use crate::methods::FactorOwner;
use crate::methods::factor_status::FactorStatus;
use crate::notify::ReminderText;
use crate::ports::Ports;
use crate::profiles::profile_store::{RegisteredProfile, StoredProfile};
use crate::profiles::reset_ability::ResetAbility;
use crate::profiles::user_methods;
use crate::users::DirectoryMatch;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Factor, WorkflowKind};
use passquorum_domain::state::daily_task::{ProfileGap, ProfileNoticeKind};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;

const LAST_MINUTE_OF_DAY: Span = Span::minutes(24 * 60 - 1);

pub(super) struct RegistrationNeed {
    pub(super) gap: ProfileGap,
    factors: FactorStatus,
    /// Whether the user is staff whose first factor takes an administrator's passcode.
    needs_staff_passcode: bool,
    /// False if no further method would let the user reset.
    can_be_met: bool,
}

impl RegistrationNeed {
    /// None if the user has nothing to do.
    pub(super) async fn read(
        ports: &Ports,
        config: &RealmConfig,
        policy: &ManagementPolicy,
        matched: &DirectoryMatch,
        subject: KeyedHash,
        stored: &StoredProfile,
        staff_factors: &[Factor],
    ) -> Result<Option<Self>, AppError> {
        let state = ports.consensus.local_state();
        let ability = ResetAbility::of_user(ports, &state, policy, matched, stored).await?;
        let has_enough =
            user_methods::has_enough_methods(policy, &state, subject, stored.has_private_address());
        let has_answers = matches!(stored, StoredProfile::Profile(registered) if registered.has_questions());
        let gap = match stored {
            _ if ability.missing().is_some() => ProfileGap::Missing,
            _ if has_enough => return Ok(None),
            StoredProfile::Profile(RegisteredProfile { profile, requirements })
                if has_answers && user_methods::are_answers_sufficient(policy, &state, subject) =>
            {
                if policy.qa.is_satisfied_by(profile, *requirements) {
                    return Ok(None);
                }
                ProfileGap::Outdated
            }
            _ => ProfileGap::Missing,
        };
        let settings = &config.general.factors;
        let owner = FactorOwner { ports, user: Some(&matched.record.user), subject };
        let factors = FactorStatus::read(owner, &state, settings, policy, staff_factors).await?;
        Ok(Some(Self {
            gap,
            factors,
            needs_staff_passcode: settings.staff.first_factor_needs_passcode && !staff_factors.is_empty(),
            can_be_met: ability.obstacle.is_none()
                && (!has_enough || ability.missing().is_none_or(|missing| !missing.suitable.is_empty())),
        }))
    }

    /// None if the user has no way to register.
    pub(super) fn choose_text(
        &self,
        policy: &ManagementPolicy,
        kind: ProfileNoticeKind,
        deadline: Option<Date>,
        now: Timestamp,
    ) -> Option<ReminderText> {
        let template = match (self.gap, kind) {
            (ProfileGap::Missing, ProfileNoticeKind::Invitation) => EmailTemplate::RegistrationInvitation,
            (ProfileGap::Missing, ProfileNoticeKind::Reminder) => EmailTemplate::RegistrationReminder,
            (ProfileGap::Outdated, ProfileNoticeKind::Invitation) => EmailTemplate::UpdateInvitation,
            (ProfileGap::Outdated, ProfileNoticeKind::Reminder) => EmailTemplate::UpdateReminder,
        };
        let needs_passcode = self.needs_staff_passcode
            || deadline.is_some_and(|last| last.is_past(now))
            || (policy.workflow(WorkflowKind::Register).is_none() && policy.accepts_passcodes());
        let (variant, expires) = match self.factors {
            _ if !self.can_be_met => return None,
            _ if self.gap == ProfileGap::Outdated => (None, None),
            FactorStatus::Available(_) => (Some(EmailParameter::HasMethod), None),
            FactorStatus::NeverHad if !needs_passcode => (
                policy.safeguards.registration_inside_only.then_some(EmailParameter::InsideOnly),
                deadline.map(|last| last.start().plus(LAST_MINUTE_OF_DAY)),
            ),
            _ if policy.accepts_passcodes() => (Some(EmailParameter::NeedsPasscode), None),
            _ => return None,
        };
        Some(ReminderText { template, expires, variant })
    }
}
