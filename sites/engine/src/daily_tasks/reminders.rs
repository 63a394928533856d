//! Finds the users whom a run has to invite or remind, and writes the email to each.
//!
//! The list of a domain only shows by its dates which users may be due. Each of them is then looked up as on the Self-Service site: which
//! policy serves them, whether a group excludes them, and what their profile lacks.

use crate::error::AppError;
use crate::passwords::age;
use crate::ports::Ports;
use crate::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use crate::profiles::reset_ability::{ResetProofs, UserRegistration};
use crate::profiles::user_methods;
use crate::users::DirectoryMatch;
use crate::users::standing::{self, ServingPolicy};
use crate::{notify, users};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DistinguishedName, ListedUser, ObjectGuid, UserRef};
use passquorum_domain::email::{EmailTemplate, QueuedEmail};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, UserFilter};
use passquorum_domain::state::daily_task::{DailyTask, ProfileGap, ProfileNoticeKind, TaskEmail, TaskRun};
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::Timestamp;

const NEVER: Timestamp = Timestamp(u64::MAX);

/// A user who may be due for an email.
pub(super) struct ReminderCandidate {
    pub(super) subject: KeyedHash,
    guid: ObjectGuid,
    /// When the account was created, or when the domain lets the password expire.
    at: Timestamp,
    /// Whether a password policy can let the password expire too.
    can_age: bool,
}

pub(super) struct CandidateList {
    pub(super) candidates: Vec<ReminderCandidate>,
    /// The accounts that are left to a later run.
    pub(super) too_new: u64,
}

/// The result of looking at one user.
pub(super) enum ReminderOutcome {
    /// The user is not due.
    NotDue,
    /// The user is due, but has no email address.
    NoAddress,
    /// The directory gave no usable answer about this user.
    Failed,
    Due(TaskEmail),
}

fn reminder_rule(task: DailyTask, policy: &ManagementPolicy) -> Option<&ReminderRule> {
    match task {
        DailyTask::Registration(_) => policy.enforcement.registration.as_ref(),
        DailyTask::PasswordExpiry(_) => policy.enforcement.password_expiry.as_ref(),
        DailyTask::Statistics | DailyTask::Leavers(_) | DailyTask::PasswordAge(_) | DailyTask::Reports => {
            None
        }
    }
}

/// Returns the users behind the run's place who may be due, in the order in which a run handles them.
pub(super) async fn list_candidates(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
) -> Result<CandidateList, AppError> {
    let config = ports.current_config().await?;
    let directory = ports.directories.open(connection).await?;
    let with_expiry = matches!(task, DailyTask::PasswordExpiry(_));
    let mut pages = directory.list_users(&UserFilter { with_expiry, ..UserFilter::default() }).await?;
    let mut candidates = Vec::new();
    let mut too_new = 0;
    while let Some(page) = pages.next_page().await? {
        for ListedUser { user, dn, created, password_expires, password_set, .. } in page {
            // An account without a creation date counts as old.
            let at = if with_expiry { password_expires } else { Some(created.unwrap_or_default()) };
            let policy_expiries =
                password_set.into_iter().flat_map(|set_at| age::possible_expiries(&config, set_at));
            if !at.into_iter().chain(policy_expiries).any(|at| may_be_due(&config, task, run, at)) {
                too_new += u64::from(!with_expiry && created > Some(run.plan.until));
                continue;
            }
            let subject = users::subject(ports, &user)?;
            let is_selected =
                run.selection.as_ref().is_none_or(|selection| selection.may_include(subject, &dn));
            if is_selected && Some(subject) > run.cursor {
                candidates.push(ReminderCandidate {
                    subject,
                    guid: user.guid,
                    at: at.unwrap_or(NEVER),
                    can_age: password_set.is_some(),
                });
            }
        }
    }
    candidates.sort_unstable_by_key(|candidate| candidate.subject);
    // A user who is moved while the list is read may be in it twice.
    candidates.dedup_by_key(|candidate| candidate.subject);
    Ok(CandidateList { candidates, too_new })
}

/// Whether any policy could send an email now to a user with this date.
fn may_be_due(config: &RealmConfig, task: DailyTask, run: &TaskRun, at: Timestamp) -> bool {
    if let Some(selection) = &run.selection {
        return matches!(task, DailyTask::Registration(_)) || selection.expires.contains(&at);
    }
    let plan = &run.plan;
    config.policies.iter().any(|policy| {
        let Some(rule) = reminder_rule(task, policy) else { return false };
        match (task, plan.rounds.get(&policy.id)) {
            (DailyTask::Registration(_), Some(round)) => [ProfileGap::Missing, ProfileGap::Outdated]
                .into_iter()
                .any(|gap| plan.due_notice(rule, round.invites_at(gap, at)).is_some()),
            (DailyTask::PasswordExpiry(_), _) => plan.is_expiry_reminder_due(rule, at),
            _ => false,
        }
    })
}

/// Checks one user, and writes the email if it is due.
pub(super) async fn check_user(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
    candidate: &ReminderCandidate,
) -> Result<ReminderOutcome, AppError> {
    match prepare_reminder(ports, task, connection, run, candidate).await {
        Ok(outcome) => Ok(outcome),
        Err(ReminderError::User(error)) => {
            tracing::warn!(user = %candidate.guid, %error, "cannot check whether a user needs a reminder");
            Ok(ReminderOutcome::Failed)
        }
        Err(ReminderError::Fatal(error)) => Err(error),
    }
}

/// Why a user could not be checked.
enum ReminderError {
    /// Only this user is affected.
    User(DirectoryError),
    /// Every other user would fail in the same way now.
    Fatal(AppError),
}

impl From<DirectoryError> for ReminderError {
    fn from(error: DirectoryError) -> Self {
        match error.reason {
            DirectoryErrorKind::AccessDenied
            | DirectoryErrorKind::Ambiguous
            | DirectoryErrorKind::ForeignValue
            | DirectoryErrorKind::NotFound
            | DirectoryErrorKind::ObjectClassViolation
            | DirectoryErrorKind::Refused
            | DirectoryErrorKind::SizeLimit
            | DirectoryErrorKind::TooLarge => Self::User(error),
            _ => Self::Fatal(error.into()),
        }
    }
}

impl From<AppError> for ReminderError {
    fn from(error: AppError) -> Self {
        Self::Fatal(error)
    }
}

async fn prepare_reminder(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
    candidate: &ReminderCandidate,
) -> Result<ReminderOutcome, ReminderError> {
    let Some(config) = ports.local_config() else { return Ok(ReminderOutcome::NotDue) };
    let Some(settings) = &config.general.email else { return Ok(ReminderOutcome::NotDue) };
    let user = UserRef { connection, guid: candidate.guid, dc: String::new() };
    let Some(matches) = users::find_by_ref(ports, &config, &user).await? else {
        return Ok(ReminderOutcome::NotDue);
    };
    let assessment = standing::assess(&config, &matches).await?;
    // A password expires also for a user who cannot register.
    let serving = if matches!(task, DailyTask::PasswordExpiry(_)) {
        assessment.covering_policy()?
    } else {
        assessment.serving_policy()?
    };
    let Some(ServingPolicy { policy, matched, .. }) = serving else { return Ok(ReminderOutcome::NotDue) };
    let record = &matched.record;
    let status = matched.record.status;
    // A user whom the policy serves through another connection is handled in that connection's run.
    if record.user.connection != connection || status.disabled || status.expired {
        return Ok(ReminderOutcome::NotDue);
    }
    let rule = reminder_rule(task, policy);
    let is_covered = match &run.selection {
        Some(selection) => selection.policy.is_none_or(|id| id == policy.id),
        None => rule.is_some(),
    };
    if !is_covered || is_excluded(ports, rule, matched).await? {
        return Ok(ReminderOutcome::NotDue);
    }
    let policy_expiry =
        if candidate.can_age { age::policy_expiries(ports, &config, matched).await?.enforced } else { None };
    let policy_expiry = match policy_expiry {
        Some(_) if !matched.directory.may_change_password(&matched.record.user).await? => None,
        end => end,
    };
    let expires_at = candidate.at.min(policy_expiry.unwrap_or(NEVER));
    let is_expiry_due = || match &run.selection {
        Some(selection) => selection.expires.contains(&expires_at),
        None => rule.is_some_and(|rule| run.plan.is_expiry_reminder_due(rule, expires_at)),
    };
    let template = match task {
        DailyTask::PasswordExpiry(_) if expires_at > ports.now() && is_expiry_due() => {
            Some(EmailTemplate::PasswordExpiry)
        }
        DailyTask::Registration(_) => {
            let is_staff = assessment.standing.is_staff();
            choose_registration_template(ports, run, policy, rule, matched, candidate, is_staff).await?
        }
        DailyTask::PasswordExpiry(_)
        | DailyTask::Statistics
        | DailyTask::Leavers(_)
        | DailyTask::PasswordAge(_)
        | DailyTask::Reports => None,
    };
    let Some(template) = template else { return Ok(ReminderOutcome::NotDue) };
    if !notify::receives_reminders(ports, policy, candidate.subject) {
        return Ok(ReminderOutcome::NotDue);
    }
    let Some(to) = notify::email_address(record) else { return Ok(ReminderOutcome::NoAddress) };
    let expires = (template == EmailTemplate::PasswordExpiry).then_some(expires_at);
    let id = task.email_id(run.plan.number, candidate.subject);
    let language = notify::preferred_language(ports, matched, Some(policy)).await?;
    let recipient =
        notify::EmailRecipient { record, policy: policy.id, address: to, language: language.as_ref() };
    let content = notify::compose_reminder(ports, settings, recipient, id, template, expires)?;
    let latest = ports.now().plus(QueuedEmail::MAX_LIFETIME);
    let not_after = expires.map_or(latest, |expires| expires.min(latest));
    Ok(ReminderOutcome::Due(TaskEmail { subject: candidate.subject, content, not_after }))
}

async fn is_excluded(
    ports: &Ports,
    rule: Option<&ReminderRule>,
    matched: &DirectoryMatch,
) -> Result<bool, DirectoryError> {
    let Some(rule) = rule else { return Ok(false) };
    let local_groups = rule.except.iter().filter(|group| group.connection == matched.record.user.connection);
    let groups: Vec<DistinguishedName> = local_groups.map(|group| group.group.clone()).collect();
    if groups.is_empty() {
        return Ok(false);
    }
    let known = ports.consensus.local_state().known_objects(matched.record.user.connection);
    let membership =
        users::objects::read_memberships(&known, &*matched.directory, &matched.record, &groups, &[]).await?;
    for group in &membership.not_found {
        tracing::warn!(%group, "a group that is excluded from reminders does not exist");
    }
    Ok(!membership.member_of.is_empty())
}

/// Chooses the invitation or reminder for a user, if they still have to register or update and the time has come.
async fn choose_registration_template(
    ports: &Ports,
    run: &TaskRun,
    policy: &ManagementPolicy,
    rule: Option<&ReminderRule>,
    matched: &DirectoryMatch,
    candidate: &ReminderCandidate,
    is_staff: bool,
) -> Result<Option<EmailTemplate>, DirectoryError> {
    let user = &matched.record.user;
    let stored = profile_store::read(ports, &*matched.directory, user).await?;
    let state = ports.consensus.local_state();
    let subject = candidate.subject;
    let has_enough = user_methods::has_enough_methods(policy, &state, subject, stored.has_private_address());
    let has_answers = matches!(&stored, StoredProfile::Profile(registered) if registered.has_questions());
    let user = UserRegistration { subject, is_registered: has_answers || has_enough, has_answers };
    let can_reset = state.config().is_none_or(|config| {
        ResetProofs::new(config, policy).with_staff_needs(is_staff).is_satisfied_by(&state, user)
    });
    let gap = match stored {
        _ if !can_reset => ProfileGap::Missing,
        _ if has_enough => return Ok(None),
        StoredProfile::Profile(RegisteredProfile { profile, requirements })
            if has_answers && user_methods::are_answers_sufficient(policy, &state, subject) =>
        {
            if policy.qa.is_satisfied_by(&profile, requirements) {
                return Ok(None);
            }
            ProfileGap::Outdated
        }
        StoredProfile::Profile(_)
        | StoredProfile::Empty
        | StoredProfile::Rewritten(_)
        | StoredProfile::Foreign => ProfileGap::Missing,
    };
    // A change of the list of methods invites again.
    let schedule_gap = if policy.methods.is_some() { ProfileGap::Outdated } else { gap };
    let invited_at =
        run.plan.rounds.get(&policy.id).map(|round| round.invites_at(schedule_gap, candidate.at));
    let notice_kind = if run.selection.is_none() {
        rule.zip(invited_at).and_then(|(rule, at)| run.plan.due_notice(rule, at))
    } else if invited_at.is_some_and(|at| at <= run.plan.until) {
        Some(ProfileNoticeKind::Reminder)
    } else {
        Some(ProfileNoticeKind::Invitation)
    };
    Ok(notice_kind.map(|notice_kind| match (gap, notice_kind) {
        (ProfileGap::Missing, ProfileNoticeKind::Invitation) => EmailTemplate::RegistrationInvitation,
        (ProfileGap::Missing, ProfileNoticeKind::Reminder) => EmailTemplate::RegistrationReminder,
        (ProfileGap::Outdated, ProfileNoticeKind::Invitation) => EmailTemplate::UpdateInvitation,
        (ProfileGap::Outdated, ProfileNoticeKind::Reminder) => EmailTemplate::UpdateReminder,
    }))
}
