//! Finds the users whom a run has to invite or remind, and writes the email to each.
//!
//! The list of a domain only shows by its dates which users may be due. Each of them is then looked up as on the Self-Service site: which
//! policy serves them, whether a group excludes them, and what their profile lacks.

use super::DailyTasks;
use super::invitation_text::RegistrationNeed;
use crate::contacts;
use crate::contacts::messages::ContactSender;
use crate::error::AppError;
use crate::notify::ReminderText;
use crate::passwords::age;
use crate::ports::Ports;
use crate::profiles::profile_store;
use crate::users::DirectoryMatch;
use crate::users::listing::{self, Freshness};
use crate::users::standing::{self, ServingPolicy};
use crate::{notify, users};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{DistinguishedName, ObjectGuid, UserRef};
use passquorum_domain::email::{EmailTemplate, QueuedEmail};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::state::daily_task::{
    DailyTask, Invitee, ProfileGap, ProfileNoticeKind, TaskEmail, TaskRun,
};
use passquorum_domain::state::invitation::{Invitation, InvitationStatus};
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::Timestamp;

const NEVER: Timestamp = Timestamp(u64::MAX);

/// A user who may be due for an email.
#[derive(Clone, Copy)]
pub(super) struct ReminderCandidate {
    pub(super) subject: KeyedHash,
    pub(super) guid: ObjectGuid,
    /// When the account was created, or when the domain lets the password expire.
    pub(super) at: Timestamp,
    /// Whether a password policy can let the password expire too.
    pub(super) can_age: bool,
}

/// What a run does for one user.
#[derive(Clone, Copy)]
pub(super) enum UserWork {
    Check(ReminderCandidate),
    /// Stores this record without a lookup.
    Record(KeyedHash, Invitation),
}

impl UserWork {
    pub(super) fn subject(&self) -> KeyedHash {
        match self {
            Self::Check(candidate) => candidate.subject,
            Self::Record(subject, _) => *subject,
        }
    }
}

pub(super) struct CandidateList {
    /// In the order in which a run handles them.
    pub(super) candidates: Vec<UserWork>,
    /// The accounts that are left to a later run.
    pub(super) too_new: u64,
}

impl CandidateList {
    pub(super) fn new(mut candidates: Vec<UserWork>, too_new: u64) -> Self {
        candidates.sort_unstable_by_key(UserWork::subject);
        Self { candidates, too_new }
    }
}

/// The result of looking at one user, with the invitation to record.
pub(super) enum ReminderOutcome {
    /// The task does not apply to the user.
    NotDue,
    /// It applies, but the user gets no email now.
    Skipped(Option<Invitation>),
    /// The user is due, but has no email address.
    NoAddress(Option<Invitation>),
    /// The directory gave no usable answer about this user.
    Failed,
    Due(TaskEmail, Option<Invitation>),
}

fn reminder_rule(task: DailyTask, policy: &ManagementPolicy) -> Option<&ReminderRule> {
    match task {
        DailyTask::Registration(_) => policy.enforcement.registration.as_ref(),
        DailyTask::PasswordExpiry(_) => policy.enforcement.password_expiry.as_ref(),
        DailyTask::Statistics
        | DailyTask::Leavers(_)
        | DailyTask::AbsentAccounts
        | DailyTask::PasswordAge(_)
        | DailyTask::Reports => None,
    }
}

/// Returns the users behind the run's place who may be due by their dates.
pub(super) async fn list_candidates(
    ports: &Ports,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
) -> Result<CandidateList, AppError> {
    let config = ports.current_config().await?;
    let listing = listing::get_configured(ports, &config, connection, Freshness::RECENT).await?;
    let subjects = users::Subjects::new(ports, connection);
    let is_expiry = matches!(task, DailyTask::PasswordExpiry(_));
    let mut candidates = Vec::new();
    let mut too_new = 0;
    for account in &listing.accounts {
        // An account without a creation date counts as old.
        let at = if is_expiry { account.password_expires } else { Some(account.created.unwrap_or_default()) };
        let password_set = account.password_set.filter(|_| is_expiry);
        let policy_expiries =
            password_set.into_iter().flat_map(|set_at| age::possible_expiries(&config, set_at));
        if !at.into_iter().chain(policy_expiries).any(|at| may_be_due(&config, task, run, at)) {
            too_new += u64::from(!is_expiry && account.created > Some(run.plan.until));
            continue;
        }
        let subject = subjects.of(account.guid)?;
        let is_selected =
            run.selection.as_ref().is_none_or(|selection| selection.may_include(subject, &account.dn));
        if is_selected && Some(subject) > run.cursor {
            candidates.push(UserWork::Check(ReminderCandidate {
                subject,
                guid: account.guid,
                at: at.unwrap_or(NEVER),
                can_age: password_set.is_some(),
            }));
        }
    }
    Ok(CandidateList::new(candidates, too_new))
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
    tasks: &DailyTasks,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
    work: UserWork,
) -> Result<ReminderOutcome, AppError> {
    let ports = &tasks.ports;
    let candidate = match work {
        UserWork::Check(candidate) => candidate,
        UserWork::Record(_, invitation) => return Ok(ReminderOutcome::Skipped(Some(invitation))),
    };
    match users::share_reads(prepare_reminder(tasks, task, connection, run, &candidate)).await {
        // Without a record, every run would look the user up again.
        Ok(ReminderOutcome::NotDue) if run.records_invitations() => {
            let stored = resumed_invitation(ports, candidate.subject);
            Ok(ReminderOutcome::Skipped(Some(Invitation::next(
                stored,
                InvitationStatus::NotNeeded,
                ports.now(),
            ))))
        }
        Ok(outcome) => Ok(outcome),
        Err(ReminderError::User(error)) => {
            tracing::warn!(user = %candidate.guid, %error, cause = error.cause.as_deref(), "cannot check whether a user needs a reminder");
            Ok(ReminderOutcome::Failed)
        }
        Err(ReminderError::Fatal(error)) => Err(error),
    }
}

/// Only an enabled account is looked up, so its period runs.
fn resumed_invitation(ports: &Ports, subject: KeyedHash) -> Option<Invitation> {
    ports.consensus.local_state().invitation(subject).map(|stored| stored.resume(ports.now()))
}

/// Why a user could not be checked.
enum ReminderError {
    /// Only this user is affected.
    User(AppError),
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
            | DirectoryErrorKind::TooLarge => Self::User(error.into()),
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
    tasks: &DailyTasks,
    task: DailyTask,
    connection: ConnectionId,
    run: &TaskRun,
    candidate: &ReminderCandidate,
) -> Result<ReminderOutcome, ReminderError> {
    let ports = &tasks.ports;
    let Some(config) = ports.local_config() else { return Ok(ReminderOutcome::NotDue) };
    let Some(settings) = &config.general.email else { return Ok(ReminderOutcome::Skipped(None)) };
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
    if record.user.connection != connection {
        return Ok(ReminderOutcome::Skipped(None));
    }
    if status.disabled || status.expired {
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
    let subject = candidate.subject;
    let now = ports.now();
    let is_subscribed = notify::receives_reminders(ports, policy, subject);
    let mut contact = None;
    let (text, if_sent, if_unreachable) = if matches!(task, DailyTask::Registration(_)) {
        let profile = profile_store::read(ports, &*matched.directory, &record.user).await?;
        let staff_factors = assessment.standing.second_factors(&config);
        // The directory has just answered, so a failure is likely to concern only this user.
        let need = RegistrationNeed::read(ports, &config, policy, matched, subject, &profile, staff_factors)
            .await
            .map_err(ReminderError::User)?;
        let Some(need) = need else { return Ok(ReminderOutcome::NotDue) };
        let stored = resumed_invitation(ports, subject);
        let invitee = Invitee {
            subject,
            policy,
            gap: need.gap,
            created: candidate.at,
            stored,
            needs_work_mailbox: need.needs_work_mailbox,
        };
        let Some(kind) = run.registration_notice(invitee) else { return Ok(ReminderOutcome::Skipped(None)) };
        let [if_sent, if_unreachable] = [true, false].map(|is_sent| {
            run.records_invitations().then(|| next_invitation(run, stored, kind, is_sent, now))
        });
        let deadline = Invitation::deadline(if_sent, &policy.safeguards);
        contact = contacts::find_serving(ports, &config, policy, &record.user)
            .await
            .map_err(ReminderError::User)?;
        (need.choose_text(policy, kind, deadline, contact.is_some(), now), if_sent, if_unreachable)
    } else {
        let policy_expiry = if candidate.can_age {
            age::policy_expiries(ports, &config, matched).await?.enforced
        } else {
            None
        };
        let policy_expiry = match policy_expiry {
            Some(_) if !matched.directory.may_change_password(&matched.record.user).await? => None,
            end => end,
        };
        let expires_at = candidate.at.min(policy_expiry.unwrap_or(NEVER));
        let is_due = match &run.selection {
            Some(selection) => selection.expires.contains(&expires_at),
            None => rule.is_some_and(|rule| run.plan.is_expiry_reminder_due(rule, expires_at)),
        };
        let text = ReminderText {
            template: EmailTemplate::PasswordExpiry,
            expires: Some(expires_at),
            variant: None,
        };
        ((is_due && expires_at > now).then_some(text), None, None)
    };
    let Some(text) = text.filter(|_| is_subscribed) else {
        return Ok(ReminderOutcome::Skipped(if_unreachable));
    };
    let to = notify::email_address(record);
    if to.is_none() && contact.is_none() {
        return Ok(ReminderOutcome::NoAddress(if_unreachable));
    }
    let id = task.email_id(run.plan.number, subject);
    let language = notify::preferred_language(ports, matched, Some(policy)).await?;
    if let Some((_, contact)) = contact {
        let sender = ContactSender {
            ports,
            tokens: &tasks.provider_tokens,
            config: &config,
            policy,
            subject,
            language: language.as_ref(),
        };
        Box::pin(sender.invite(&contact, record, text, id)).await?;
    }
    let Some(to) = to else { return Ok(ReminderOutcome::Skipped(if_sent)) };
    let recipient =
        notify::EmailRecipient { record, policy: policy.id, address: to, language: language.as_ref() };
    let content = notify::compose_reminder(ports, settings, recipient, id, text, None)?;
    let not_after = now.plus(QueuedEmail::MAX_LIFETIME).min(text.expires.unwrap_or(NEVER));
    Ok(ReminderOutcome::Due(TaskEmail { subject, content, not_after }, if_sent))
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
    let state = ports.consensus.local_state();
    let membership =
        users::objects::read_memberships(&state, &*matched.directory, &matched.record, &groups, &[]).await?;
    for group in &membership.not_found {
        tracing::warn!(%group, "a group that is excluded from reminders does not exist");
    }
    Ok(!membership.member_of.is_empty())
}

/// The record of a user who is due for this kind of email, and gets it or not.
fn next_invitation(
    run: &TaskRun,
    stored: Option<Invitation>,
    kind: ProfileNoticeKind,
    is_sent: bool,
    now: Timestamp,
) -> Invitation {
    let status = if is_sent { InvitationStatus::Sent } else { InvitationStatus::Unreachable };
    let next = stored
        .filter(|stored| kind == ProfileNoticeKind::Reminder && stored.status == status)
        .unwrap_or_else(|| Invitation::next(stored, status, now));
    if run.restarts_periods() { Invitation { period_start: now, ..next } } else { next }
}
