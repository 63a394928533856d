//! Finds the users whom a run has to invite or remind, and writes the mail to each.
//!
//! The list of a domain only shows by its dates which users may be due. Each of them is then looked up as on the Self-Service site: which
//! policy serves them, whether a group excludes them, and what their profile lacks.

use crate::failure::Failure;
use crate::passwords::age;
use crate::ports::Ports;
use crate::profiles::profile_store::{self, Registered, Stored};
use crate::profiles::reset_ability::{Registrant, ResetProofs};
use crate::profiles::user_methods;
use crate::users::DirectoryMatch;
use crate::users::standing::{self, ServingPolicy};
use crate::{notify, users};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DistinguishedName, ListedUser, ObjectGuid, UserRef};
use passquorum_domain::mail::{MailTemplate, QueuedMail};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::ports::{DirectoryError, DirectoryReason, Listing};
use passquorum_domain::state::daily_task::{Call, DailyTask, Lack, TaskMail, TaskPlan, TaskRun};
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
pub(super) enum Seen {
    /// The user is not due.
    Nothing,
    /// The user is due, but has no mail address.
    WithoutAddress,
    /// The directory gave no usable answer about this user.
    Failed,
    Due(TaskMail),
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
) -> Result<Vec<ReminderCandidate>, Failure> {
    let config = ports.current_config().await?;
    let directory = ports.directories.open(connection).await?;
    let expiry = matches!(task, DailyTask::PasswordExpiry(_));
    let mut pages = directory.list(&Listing { expiry, ..Listing::default() }).await?;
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
            (DailyTask::Registration(_), Some(round)) => [Lack::Profile, Lack::Update]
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
) -> Result<Seen, Failure> {
    match judged(ports, task, connection, plan, person).await {
        Ok(seen) => Ok(seen),
        Err(Stopped::ThisUser(error)) => {
            tracing::warn!(user = %person.guid, %error, "cannot check whether a user needs a reminder");
            Ok(Seen::Failed)
        }
        Err(Stopped::Everyone(failure)) => Err(failure),
    }
}

/// Why a user could not be checked.
enum Stopped {
    /// Only this user is affected.
    ThisUser(DirectoryError),
    /// Every other user would fail in the same way now.
    Everyone(Failure),
}

impl From<DirectoryError> for Stopped {
    fn from(error: DirectoryError) -> Self {
        match error.reason {
            DirectoryReason::AccessDenied
            | DirectoryReason::Ambiguous
            | DirectoryReason::ForeignValue
            | DirectoryReason::NotFound
            | DirectoryReason::Refused
            | DirectoryReason::SizeLimit
            | DirectoryReason::TooLarge => Self::ThisUser(error),
            _ => Self::Everyone(error.into()),
        }
    }
}

impl From<Failure> for Stopped {
    fn from(failure: Failure) -> Self {
        Self::Everyone(failure)
    }
}

async fn judged(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    plan: &TaskPlan,
    person: &ReminderCandidate,
) -> Result<Seen, Stopped> {
    let Some(config) = ports.local_config() else { return Ok(Seen::Nothing) };
    let Some(settings) = &config.general.mail else { return Ok(Seen::Nothing) };
    let user = UserRef { connection, guid: person.guid, dc: String::new() };
    let Some(matches) = users::matches_of(ports, &config, &user).await? else { return Ok(Seen::Nothing) };
    let assessment = standing::assess(&config, &matches).await?;
    // A password expires also for a user who cannot register.
    let serving = if matches!(task, DailyTask::PasswordExpiry(_)) {
        assessment.covering()?
    } else {
        assessment.serving()?
    };
    let Some(ServingPolicy { policy, matched, .. }) = serving else { return Ok(Seen::Nothing) };
    let record = &matched.record;
    let status = matched.record.status;
    // A user whom the policy serves through another connection is handled in that connection's run.
    if record.user.connection != connection || status.disabled || status.expired {
        return Ok(Seen::Nothing);
    }
    let Some(rule) = rule(task, policy) else { return Ok(Seen::Nothing) };
    if is_left_out(rule, matched).await? {
        return Ok(Seen::Nothing);
    }
    let by_policy = if person.can_age { age::ends(ports, &config, matched).await?.enforced } else { None };
    let by_policy = match by_policy {
        Some(_) if !matched.directory.may_change_password(&matched.record.user).await? => None,
        end => end,
    };
    let ends = person.at.min(by_policy.unwrap_or(NEVER));
    let template = match task {
        DailyTask::PasswordExpiry(_) if ends > ports.now() && plan.reminds_of(rule, ends) => {
            Some(MailTemplate::PasswordExpiry)
        }
        DailyTask::Registration(_) => called(ports, plan, policy, rule, matched, person).await?,
        DailyTask::PasswordExpiry(_)
        | DailyTask::Statistics
        | DailyTask::Leavers(_)
        | DailyTask::PasswordAge(_)
        | DailyTask::Reports => None,
    };
    let Some(template) = template else { return Ok(Seen::Nothing) };
    if !notify::wants_reminders(ports, policy, person.subject) {
        return Ok(Seen::Nothing);
    }
    let Some(to) = notify::address(record) else { return Ok(Seen::WithoutAddress) };
    let expires = (template == MailTemplate::PasswordExpiry).then_some(ends);
    let id = task.mail(plan.number, person.subject);
    let language = notify::preferred_language(matched).await?;
    let recipient = notify::EmailRecipient { record, address: to, language: language.as_ref() };
    let content = notify::reminder(ports, settings, recipient, id, template, expires)?;
    let latest = ports.now().plus(QueuedMail::LONGEST);
    let not_after = expires.map_or(latest, |expires| expires.min(latest));
    Ok(Seen::Due(TaskMail { subject: person.subject, content, not_after }))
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
) -> Result<Option<MailTemplate>, DirectoryError> {
    let Some(round) = plan.rounds.get(&policy.id) else { return Ok(None) };
    let user = &matched.record.user;
    let stored = profile_store::read(ports, &*matched.directory, user).await?;
    let state = ports.consensus.local();
    let subject = person.subject;
    let has_enough = user_methods::are_enough(policy, &state, subject, stored.has_private_address());
    let has_answers = matches!(&stored, Stored::Profile(registered) if registered.has_questions());
    let user = Registrant { subject, is_registered: has_answers || has_enough, has_answers };
    let can_reset =
        state.config().is_none_or(|config| ResetProofs::of(config, policy).are_passed_by(&state, user));
    let lack = match stored {
        _ if !can_reset => Lack::Profile,
        _ if has_enough => return Ok(None),
        Stored::Profile(Registered { profile, made_under })
            if has_answers && user_methods::answers_count(policy, &state, subject) =>
        {
            if policy.qa.is_satisfied_by(&profile, made_under) {
                return Ok(None);
            }
            Lack::Update
        }
        Stored::Profile(_) | Stored::Nothing | Stored::Rewritten(_) | Stored::Foreign => Lack::Profile,
    };
    // A change of the list of methods invites again.
    let since = if policy.methods.is_some() { Lack::Update } else { lack };
    let call = plan.call(rule, round.invites_at(since, person.at));
    Ok(call.map(|call| match (lack, call) {
        (Lack::Profile, Call::Invitation) => MailTemplate::RegistrationInvitation,
        (Lack::Profile, Call::Reminder) => MailTemplate::RegistrationReminder,
        (Lack::Update, Call::Invitation) => MailTemplate::UpdateInvitation,
        (Lack::Update, Call::Reminder) => MailTemplate::UpdateReminder,
    }))
}
