//! Finds what a user lacks, and an email that asks only for what they can do.

use crate::error::AppError;
use crate::methods::FactorOwner;
use crate::methods::factor_status::FactorStatus;
use crate::notify::ReminderText;
use crate::ports::Ports;
use crate::profiles::profile_store::StoredProfile;
use crate::reset_ability::ResetAbility;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::users::DirectoryMatch;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Factor, WorkflowKind};
use passquorum_domain::state::daily_task::{ProfileGap, ProfileNoticeKind};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc::Date;

pub(super) struct RegistrationNeed {
    pub(super) gap: ProfileGap,
    factors: FactorStatus,
    /// Whether the user is staff whose first factor takes an administrator's passcode.
    needs_staff_passcode: bool,
    /// Set if the realm has voided the user's only method.
    reopened_until: Option<Timestamp>,
    pub(super) needs_work_mailbox: bool,
}

impl RegistrationNeed {
    /// None if the user has nothing to do, or if registering would not help them.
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
        // Staff need a factor to sign in, also if the service cannot reset their password.
        let is_useless = ability
            .lasting_obstacle()
            .is_some_and(|obstacle| obstacle != ResetObstacle::NotDelegated || staff_factors.is_empty());
        let Some(gap) = ability.gap().filter(|_| !is_useless) else { return Ok(None) };
        let settings = &config.general.factors;
        let owner = FactorOwner { ports, user: Some(&matched.record.user), subject };
        let factors = FactorStatus::read(owner, &state, settings, policy, staff_factors).await?;
        Ok(Some(Self {
            gap,
            factors,
            needs_staff_passcode: settings.staff.guards_first_factor() && !staff_factors.is_empty(),
            reopened_until: state.reopened_registration_end(subject, ports.now()),
            needs_work_mailbox: ability.needs_work_mailbox,
        }))
    }

    /// None if the user has no way to register.
    pub(super) fn choose_text(
        &self,
        policy: &ManagementPolicy,
        kind: ProfileNoticeKind,
        deadline: Option<Date>,
        has_contact: bool,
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
            _ if self.gap == ProfileGap::Outdated => (None, None),
            FactorStatus::Available(_) => (Some(EmailParameter::HasMethod), None),
            FactorStatus::NeverHad if !needs_passcode => (
                (policy.safeguards.registration_inside_only && !has_contact)
                    .then_some(EmailParameter::InsideOnly),
                deadline.map(Date::last_minute),
            ),
            FactorStatus::Lost if self.reopened_until.is_some() => {
                (Some(EmailParameter::CodesVoided), self.reopened_until)
            }
            _ if policy.accepts_passcodes() => (Some(EmailParameter::NeedsPasscode), None),
            _ => return None,
        };
        Some(ReminderText { template, expires, variant })
    }
}
