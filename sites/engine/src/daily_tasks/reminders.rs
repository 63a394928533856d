//! Finds the users whom a run has to invite or remind, and writes the mail to each.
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
use passquorum_domain::state::daily_task::{
    DailyTask, ProfileGap, ProfileNoticeKind, TaskEmail, TaskPlan, TaskRun,
};
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::Timestamp;

const NEVER: Timestamp = Timestamp(u64::MAX);

/// A user who may be due for a mail.
pub(super) struct ReminderCandidate {
    pub(super) subject: KeyedHash,
    guid: ObjectGuid,
    /// When the account was created, or when the domain lets the password expire.
    at: Timestamp,
    /// Whether a password policy can let the password expire too.
    can_age: bool,
}

/// The result of looking at one user.
pub(super) enum ReminderOutcome {
    /// The user is not due.
    NotDue,
    /// The user is due, but has no mail address.
    NoAddress,
    /// The directory gave no usable answer about this user.
    Failed,
    Due(TaskEmail),
}

fn rule(task: DailyTask, policy: &ManagementPolicy) -> Option<&ReminderRule> {
    match task {
        DailyTask::Registration(_) => policy.enforcement.registration.as_ref(),
        DailyTask::PasswordExpiry(_) => policy.enforcement.password_expiry.as_ref(),
        DailyTask::Statistics | DailyTask::Leavers(_) | DailyTask::PasswordAge(_) | DailyTask::Reports => {
            None
        }
    }
}

/// Returns the users behind the run's place who may be due, in the order in which a run handles them.
pub(super) async fn due(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
) -> Result<Vec<ReminderCandidate>, AppError> {
    let config = ports.current_config().await?;
    let directory = ports.directories.open(connection).await?;
    let expiry = matches!(task, DailyTask::PasswordExpiry(_));
    let mut pages = directory.list(&UserFilter { expiry, ..UserFilter::default() }).await?;
    let mut people = Vec::new();
    while let Some(page) = pages.next().await? {
        for ListedUser { user, created, password_expires, password_set, .. } in page {
            // An account without a creation date counts as old.
            let at = if expiry { password_expires } else { Some(created.unwrap_or_default()) };
            let by_policies = password_set.into_iter().flat_map(|set| age::possible_ends(&config, set));
            if !at.into_iter().chain(by_policies).any(|at| may_be_due(&config, task, &run.plan, at)) {
                continue;
            }
            let subject = users::subject(ports, &user)?;
            if Some(subject) > run.place {
                people.push(ReminderCandidate {
                    subject,
                    guid: user.guid,
                    at: at.unwrap_or(NEVER),
                    can_age: password_set.is_some(),
                });
            }
        }
    }
    people.sort_unstable_by_key(|person| person.subject);
    // A user who is moved while the list is read may be in it twice.
    people.dedup_by_key(|person| person.subject);
    Ok(people)
}

/// Whether any policy could send a mail now to a user with this date.
fn may_be_due(config: &RealmConfig, task: DailyTask, plan: &TaskPlan, at: Timestamp) -> bool {
    config.policies.iter().any(|policy| {
        let Some(rule) = rule(task, policy) else { return false };
        match (task, plan.rounds.get(&policy.id)) {
            (DailyTask::Registration(_), Some(round)) => [ProfileGap::Missing, ProfileGap::Outdated]
                .into_iter()
                .any(|lack| plan.call(rule, round.invites_at(lack, at)).is_some()),
            (DailyTask::PasswordExpiry(_), _) => plan.reminds_of(rule, at),
            _ => false,
        }
    })
}

/// Checks one user, and writes the mail if it is due.
pub(super) async fn look_at(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    plan: &TaskPlan,
    person: &ReminderCandidate,
) -> Result<ReminderOutcome, AppError> {
    match judged(ports, task, connection, plan, person).await {
        Ok(seen) => Ok(seen),
        Err(ReminderError::User(error)) => {
            tracing::warn!(user = %person.guid, %error, "cannot check whether a user needs a reminder");
            Ok(ReminderOutcome::Failed)
        }
        Err(ReminderError::Fatal(failure)) => Err(failure),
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
            | DirectoryErrorKind::Refused
            | DirectoryErrorKind::SizeLimit
            | DirectoryErrorKind::TooLarge => Self::User(error),
            _ => Self::Fatal(error.into()),
        }
    }
}

impl From<AppError> for ReminderError {
    fn from(failure: AppError) -> Self {
        Self::Fatal(failure)
    }
}

async fn judged(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    plan: &TaskPlan,
    person: &ReminderCandidate,
) -> Result<ReminderOutcome, ReminderError> {
    let Some(config) = ports.local_config() else { return Ok(ReminderOutcome::NotDue) };
    let Some(settings) = &config.general.mail else { return Ok(ReminderOutcome::NotDue) };
    let user = UserRef { connection, guid: person.guid, dc: String::new() };
    let Some(matches) = users::matches_of(ports, &config, &user).await? else {
        return Ok(ReminderOutcome::NotDue);
    };
    let assessment = standing::assess(&config, &matches).await?;
    // A password expires also for a user who cannot register.
    let serving = if matches!(task, DailyTask::PasswordExpiry(_)) {
        assessment.covering()?
    } else {
        assessment.serving()?
    };
    let Some(ServingPolicy { policy, matched, .. }) = serving else { return Ok(ReminderOutcome::NotDue) };
    let record = &matched.record;
    let status = matched.record.status;
    // A user whom the policy serves through another connection is handled in that connection's run.
    if record.user.connection != connection || status.disabled || status.expired {
        return Ok(ReminderOutcome::NotDue);
    }
    let Some(rule) = rule(task, policy) else { return Ok(ReminderOutcome::NotDue) };
    if is_left_out(rule, matched).await? {
        return Ok(ReminderOutcome::NotDue);
    }
    let by_policy = if person.can_age { age::ends(ports, &config, matched).await?.enforced } else { None };
    let by_policy = match by_policy {
        Some(_) if !matched.directory.may_change_password(&matched.record.user).await? => None,
        end => end,
    };
    let ends = person.at.min(by_policy.unwrap_or(NEVER));
    let template = match task {
        DailyTask::PasswordExpiry(_) if ends > ports.now() && plan.reminds_of(rule, ends) => {
            Some(EmailTemplate::PasswordExpiry)
        }
        DailyTask::Registration(_) => called(ports, plan, policy, rule, matched, person).await?,
        DailyTask::PasswordExpiry(_)
        | DailyTask::Statistics
        | DailyTask::Leavers(_)
        | DailyTask::PasswordAge(_)
        | DailyTask::Reports => None,
    };
    let Some(template) = template else { return Ok(ReminderOutcome::NotDue) };
    if !notify::wants_reminders(ports, policy, person.subject) {
        return Ok(ReminderOutcome::NotDue);
    }
    let Some(to) = notify::address(record) else { return Ok(ReminderOutcome::NoAddress) };
    let expires = (template == EmailTemplate::PasswordExpiry).then_some(ends);
    let id = task.mail(plan.number, person.subject);
    let language = notify::preferred_language(matched).await?;
    let recipient = notify::EmailRecipient { record, address: to, language: language.as_ref() };
    let content = notify::reminder(ports, settings, recipient, id, template, expires)?;
    let latest = ports.now().plus(QueuedEmail::MAX_LIFETIME);
    let not_after = expires.map_or(latest, |expires| expires.min(latest));
    Ok(ReminderOutcome::Due(TaskEmail { subject: person.subject, content, not_after }))
}

async fn is_left_out(rule: &ReminderRule, matched: &DirectoryMatch) -> Result<bool, DirectoryError> {
    let here = rule.except.iter().filter(|group| group.connection == matched.record.user.connection);
    let groups: Vec<DistinguishedName> = here.map(|group| group.group.clone()).collect();
    if groups.is_empty() {
        return Ok(false);
    }
    let belonging = matched.directory.belonging(&matched.record, &groups, &[]).await?;
    for group in &belonging.gone {
        tracing::warn!(%group, "a group that is excluded from reminders does not exist");
    }
    Ok(!belonging.to.is_empty())
}

/// Chooses the invitation or reminder for a user, if they still have to register or update and the time has come.
async fn called(
    ports: &Ports,
    plan: &TaskPlan,
    policy: &ManagementPolicy,
    rule: &ReminderRule,
    matched: &DirectoryMatch,
    person: &ReminderCandidate,
) -> Result<Option<EmailTemplate>, DirectoryError> {
    let Some(round) = plan.rounds.get(&policy.id) else { return Ok(None) };
    let user = &matched.record.user;
    let stored = profile_store::read(ports, &*matched.directory, user).await?;
    let state = ports.consensus.local();
    let subject = person.subject;
    let has_enough = user_methods::are_enough(policy, &state, subject, stored.has_private_address());
    let has_answers = matches!(&stored, StoredProfile::Profile(registered) if registered.has_questions());
    let user = UserRegistration { subject, is_registered: has_answers || has_enough, has_answers };
    let can_reset =
        state.config().is_none_or(|config| ResetProofs::of(config, policy).are_passed_by(&state, user));
    let lack = match stored {
        _ if !can_reset => ProfileGap::Missing,
        _ if has_enough => return Ok(None),
        StoredProfile::Profile(RegisteredProfile { profile, made_under })
            if has_answers && user_methods::answers_count(policy, &state, subject) =>
        {
            if policy.qa.is_satisfied_by(&profile, made_under) {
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
    let since = if policy.methods.is_some() { ProfileGap::Outdated } else { lack };
    let call = plan.call(rule, round.invites_at(since, person.at));
    Ok(call.map(|call| match (lack, call) {
        (ProfileGap::Missing, ProfileNoticeKind::Invitation) => EmailTemplate::RegistrationInvitation,
        (ProfileGap::Missing, ProfileNoticeKind::Reminder) => EmailTemplate::RegistrationReminder,
        (ProfileGap::Outdated, ProfileNoticeKind::Invitation) => EmailTemplate::UpdateInvitation,
        (ProfileGap::Outdated, ProfileNoticeKind::Reminder) => EmailTemplate::UpdateReminder,
    }))
}
