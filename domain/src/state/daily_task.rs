//! Tasks that the leader runs for many users, daily or on chosen days: their kinds, what a run covers, and its
//! progress.
//!
//! Invariants: the runs of a task follow one another without a gap, and each covers the time from the end of the last
//! run to its own end. So a missed day is made up for. Within a run users are processed in the order of their keyed
//! hashes. The command that advances a run past some users also queues their emails and records their invitations, so
//! it does no harm if another node believes that it leads.

mod registration;
mod selection;
mod statistics;

pub use registration::Invitee;
pub use selection::ReminderSelection;
pub use statistics::{AbleUsers, PolicyStatistics, UserStatistics};

use crate::config::RealmConfig;
use crate::config::schedule::TaskKind;
use crate::policy::ManagementPolicy;
use crate::policy::enforcement::ReminderRule;
use crate::policy::password_policy::PasswordPolicy;
use crate::policy::profile::RequirementsDigest;
use crate::state::absence::AbsenceChange;
use crate::state::invitation::Invitation;
use crate::types::document::JsonDocument;
use crate::types::ids::{ApiTokenId, ConnectionId, EmailId, KeyedHash, PolicyId};
use crate::types::sealed::Sealed;
use crate::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DailyTask {
    /// Invites users of a domain to register, and reminds them.
    Registration(ConnectionId),
    /// Reminds users of a domain whose passwords expire.
    PasswordExpiry(ConnectionId),
    /// Counts the users of the realm.
    Statistics,
    /// [`Self::AbsentAccounts`] for only the groups and OUs of leavers in one domain. It runs only on request.
    Leavers(ConnectionId),
    /// Makes users of a domain change passwords that are too old for their password policy.
    PasswordAge(ConnectionId),
    /// Emails reports.
    Reports,
    /// Clears the accounts of users who have left. It covers all domains, since a key names none.
    AbsentAccounts,
}

impl DailyTask {
    /// The domain that it covers, if it is about one.
    #[must_use]
    pub fn connection(self) -> Option<ConnectionId> {
        match self {
            Self::Registration(connection)
            | Self::PasswordExpiry(connection)
            | Self::Leavers(connection)
            | Self::PasswordAge(connection) => Some(connection),
            Self::Statistics | Self::Reports | Self::AbsentAccounts => None,
        }
    }

    #[must_use]
    pub fn kind(self) -> TaskKind {
        match self {
            Self::Registration(_) => TaskKind::Registration,
            Self::PasswordExpiry(_) => TaskKind::PasswordExpiry,
            Self::Statistics => TaskKind::Statistics,
            Self::Leavers(_) | Self::AbsentAccounts => TaskKind::Leavers,
            Self::PasswordAge(_) => TaskKind::PasswordAge,
            Self::Reports => TaskKind::Reports,
        }
    }

    /// The name of the task's kind.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.kind().name()
    }

    /// Whether it needs a mail server.
    #[must_use]
    pub fn sends_email(self) -> bool {
        self.sends_reminders() || self == Self::Reports
    }

    /// Whether it writes to users.
    #[must_use]
    pub fn sends_reminders(self) -> bool {
        matches!(self, Self::Registration(_) | Self::PasswordExpiry(_))
    }

    /// The tasks that a configuration schedules.
    #[must_use]
    pub fn for_config(config: &RealmConfig) -> Vec<Self> {
        let mut tasks = vec![Self::Statistics];
        tasks.extend((!config.general.reports.mailed.is_empty()).then_some(Self::Reports));
        tasks.extend(config.general.clears_leavers().then_some(Self::AbsentAccounts));
        for connection in config.user_connections().map(|connection| connection.id) {
            let serves = |predicate: fn(&ManagementPolicy) -> bool| {
                let policies = config.policies.iter().filter(|policy| predicate(policy));
                policies.flat_map(|policy| &policy.scope).any(|scope| scope.connection == connection)
            };
            if serves(ManagementPolicy::tracks_registration) {
                tasks.push(Self::Registration(connection));
            }
            if serves(|policy| policy.enforcement.password_expiry.is_some()) {
                tasks.push(Self::PasswordExpiry(connection));
            }
            let limits_age =
                |policy: &PasswordPolicy| policy.age_rule().is_some_and(|age| age.max_days.is_some());
            if config.password_scopes(connection).any(|(policy, _)| limits_age(policy)) {
                tasks.push(Self::PasswordAge(connection));
            }
        }
        tasks
    }

    /// The id of the email to one user in one run.
    #[must_use]
    pub fn email_id(self, run: u64, subject: KeyedHash) -> EmailId {
        let mut hasher = Sha256::new();
        hasher.update(self.name());
        hasher.update(self.connection().map_or([0; 16], |connection| *connection.0.as_bytes()));
        hasher.update(run.to_be_bytes());
        hasher.update(subject.0);
        let mut bytes = [0; 16];
        bytes.iter_mut().zip(hasher.finalize()).for_each(|(to, from)| *to = from);
        EmailId::for_task(bytes)
    }
}

/// The stored state of a task.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskRecord {
    /// When an operator requested it, if it has not started since.
    #[serde(rename = "asked_at")]
    pub requested_at: Option<Timestamp>,
    /// The present run, or the last one.
    pub run: Option<TaskRun>,
}

impl TaskRecord {
    /// The run that is under way.
    #[must_use]
    pub fn active_run(&self) -> Option<&TaskRun> {
        self.run.as_ref().filter(|run| run.ended_at.is_none())
    }
}

/// One run of a task.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskRun {
    /// What it covers.
    pub plan: TaskPlan,
    #[serde(rename = "begun_at")]
    pub started_at: Timestamp,
    /// All users up to this one are done.
    #[serde(rename = "place")]
    pub cursor: Option<KeyedHash>,
    /// The results so far.
    pub counted: TaskCount,
    /// The error code that blocks the run, if any.
    #[serde(rename = "trouble")]
    pub last_error: Option<String>,
    pub ended_at: Option<Timestamp>,
    /// The run writes to these users, whether they are due or not.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub selection: Option<ReminderSelection>,
    /// How many accounts were younger than [`TaskPlan::MIN_ACCOUNT_AGE`], if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub too_new: Option<u64>,
    /// The start of the first run that recorded invitations. Runs below feature level 10 compute them from dates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub records_since: Option<Timestamp>,
    /// The start of the first run at feature level 11. Older programs count a code to the work mailbox as a registration.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mailbox_ignored_since: Option<Timestamp>,
}

impl TaskRun {
    #[must_use]
    pub fn new(plan: TaskPlan, at: Timestamp) -> Self {
        Self {
            plan,
            started_at: at,
            cursor: None,
            counted: TaskCount::default(),
            last_error: None,
            ended_at: None,
            selection: None,
            too_new: None,
            records_since: None,
            mailbox_ignored_since: None,
        }
    }
}

/// What a run covers. It stays the same for the whole run, whichever node leads.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskPlan {
    /// Counts the runs of the task from 1.
    pub number: u64,
    /// The start of the covered period, exclusive.
    pub after: Timestamp,
    /// The end of the covered period, inclusive.
    pub until: Timestamp,
    /// The policies whose users are invited, and since when.
    pub rounds: BTreeMap<PolicyId, InvitationRound>,
}

/// Since when a policy invites its users.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvitationRound {
    /// The invitation time for users who had not registered by then.
    pub since: Timestamp,
    /// The policy's requirements for a profile when they were last seen to change.
    pub requirements: RequirementsDigest,
    /// When the requirements changed. This is the invitation time for users whose profile does not meet them.
    pub changed: Timestamp,
}

/// Why a user has to act on their profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProfileGap {
    /// The user has no profile.
    Missing,
    /// The profile does not satisfy the policy.
    Outdated,
}

/// The email that a user gets about a missing or outdated profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProfileNoticeKind {
    Invitation,
    Reminder,
}

/// The results for the users of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskCount {
    /// Users who were written to, or counted.
    pub people: u64,
    /// Users who have no email address.
    pub without_address: u64,
    /// Users who could not be processed.
    pub failed: u64,
}

impl TaskCount {
    #[must_use]
    pub fn plus(self, other: Self) -> Self {
        Self {
            people: self.people.saturating_add(other.people),
            without_address: self.without_address.saturating_add(other.without_address),
            failed: self.failed.saturating_add(other.failed),
        }
    }
}

impl InvitationRound {
    /// The invitation time for an account created at `created`.
    #[must_use]
    pub fn invites_at(&self, gap: ProfileGap, created: Timestamp) -> Timestamp {
        let start = match gap {
            ProfileGap::Missing => self.since,
            ProfileGap::Outdated => self.since.max(self.changed),
        };
        start.max(created)
    }
}

impl TaskPlan {
    /// Younger accounts are left to the next run: a controller may not know them yet, or its clock may be behind.
    pub const MIN_ACCOUNT_AGE: Span = Span::hours(1);
    /// How far into the future a run can reach. The next run always comes within a week.
    const MAX_LOOKAHEAD: Span = Span::hours(8 * 24);

    /// Plans the next run. For registration it returns `None` until the clock has passed the end of the last run, so
    /// that no user is invited twice. A last run that reaches too far ahead was planned by a wrong clock, possibly
    /// years off. The task then starts over as if it had never run.
    ///
    /// Expiry reminders go out early rather than late: a run covers all that fall due before the next scheduled run. So
    /// an extra run in between may have no user to remind.
    #[must_use]
    pub fn next(task: DailyTask, last: Option<&Self>, now: Timestamp, config: &RealmConfig) -> Option<Self> {
        let number = last.map_or(1, |last| last.number.saturating_add(1));
        let last = last.filter(|last| last.until <= now.plus(Self::MAX_LOOKAHEAD));
        let after = last.map_or(Timestamp(0), |last| last.until);
        let settled = now.minus(Self::MIN_ACCOUNT_AGE);
        let until = match task {
            DailyTask::Registration(_) => Some(settled).filter(|until| *until > after)?,
            DailyTask::Statistics
            | DailyTask::Leavers(_)
            | DailyTask::AbsentAccounts
            | DailyTask::PasswordAge(_)
            | DailyTask::Reports => settled.max(after),
            DailyTask::PasswordExpiry(_) => {
                let next = config.general.run_times(task.kind()).next_after(now).unwrap_or_default();
                now.plus(Span::hours(24)).max(next).max(after)
            }
        };
        let round = |policy: &ManagementPolicy| {
            let requirements = RequirementsDigest::for_invitations(policy);
            let round = match last.and_then(|last| last.rounds.get(&policy.id)) {
                Some(round) if round.requirements == requirements => *round,
                Some(round) => InvitationRound { requirements, changed: until, ..*round },
                None if policy.enforcement.registration.is_some() => {
                    InvitationRound { since: until, requirements, changed: until }
                }
                None => return None,
            };
            Some((policy.id, round))
        };
        let rounds = match task {
            DailyTask::Registration(_) => config.policies.iter().filter_map(round).collect(),
            DailyTask::PasswordExpiry(_)
            | DailyTask::Statistics
            | DailyTask::Leavers(_)
            | DailyTask::AbsentAccounts
            | DailyTask::PasswordAge(_)
            | DailyTask::Reports => BTreeMap::new(),
        };
        Some(Self { number, after, until, rounds })
    }

    /// Whether the run covers this moment.
    fn covers(&self, at: Timestamp) -> bool {
        self.after < at && at <= self.until
    }

    /// The email for a user who is invited at this moment. If several are due, the invitation comes first, and
    /// missed reminders become one.
    #[must_use]
    pub fn due_notice(&self, rule: &ReminderRule, invited_at: Timestamp) -> Option<ProfileNoticeKind> {
        let mut reminders = rule.days.iter().map(|days| invited_at.plus(days_of(*days)));
        if self.covers(invited_at) {
            Some(ProfileNoticeKind::Invitation)
        } else {
            reminders.any(|at| self.covers(at)).then_some(ProfileNoticeKind::Reminder)
        }
    }

    /// Whether this run reminds a user whose password expires at `expires`.
    #[must_use]
    pub fn is_expiry_reminder_due(&self, rule: &ReminderRule, expires: Timestamp) -> bool {
        rule.days.iter().any(|days| self.covers(expires.minus(days_of(*days))))
    }
}

fn days_of(days: u16) -> Span {
    Span::hours(24 * u64::from(days))
}

/// A step of a task, as it is committed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TaskStep {
    /// An operator requests a run.
    #[serde(rename = "Ask")]
    Request,
    /// The next run starts; refused if it has started already, or the last one has not ended.
    Begin(JsonDocument<TaskPlan>),
    /// The run advances past some users; refused if its place is not the one that the proposing node saw.
    Advance(Box<TaskAdvance>),
    /// The run cannot go on now; a stable code says why.
    Hold {
        run: u64,
        code: String,
    },
    /// The run ends.
    End {
        run: u64,
        /// The results since the last step.
        counted: TaskCount,
        /// The result of the statistics task; `None` for other tasks.
        statistics: Option<JsonDocument<UserStatistics>>,
    },
    /// A run for selected users starts; refused if the last run has not ended.
    Remind(JsonDocument<ReminderSelection>),
    /// The run leaves this many new accounts to a later one.
    Skip {
        run: u64,
        too_new: u64,
    },
    /// An advance that also stores these users' invitations.
    Invite(Box<TaskAdvance>, Vec<(KeyedHash, Invitation)>),
    UpdateAbsences(Vec<AbsenceChange>),
    /// Marks an API token, or removes its mark.
    MarkToken {
        id: ApiTokenId,
        creator_left: bool,
    },
    /// Forgets who could reset at the last count, and requests another.
    AcceptLosses,
}

/// How a run advances.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskAdvance {
    pub run: u64,
    /// The position that the proposing node saw.
    pub from: Option<KeyedHash>,
    /// The new position.
    pub to: KeyedHash,
    /// The results for the users in between.
    pub counted: TaskCount,
    /// The emails to them, [`TaskAdvance::MAX_EMAILS`] at most.
    #[serde(rename = "mails")]
    pub emails: Vec<TaskEmail>,
}

impl TaskAdvance {
    /// The maximum number of emails in one step.
    pub const MAX_EMAILS: usize = 16;
    /// A task may fill the outbox up to this many waiting emails. The rest is reserved for interactive use.
    pub const OUTBOX_QUOTA: usize = 400;
}

/// An email to a user in a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskEmail {
    /// The user.
    pub subject: KeyedHash,
    /// The sealed [`crate::email::EmailMessage`]; its id is [`DailyTask::email_id`].
    pub content: Sealed,
    /// When it expires.
    pub not_after: Timestamp,
}

#[cfg(test)]
mod tests;
