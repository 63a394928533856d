//! The status of a user for the helpdesk: their account, their security questions, their lock, and what the operator may do for them.

use super::by_method::{self, Offered};
use super::caller::{self, Caller, Person as Asked};
use super::desk::Desk;
use super::history::LATEST;
use crate::failure::Failure;
use crate::locale::audit_text;
use crate::locale::text;
use crate::locale::{Key, Message, Texts};
use crate::people::methods::credentials::{self, Listed};
use crate::people::passcodes;
use crate::people::passwords::UserRules;
use crate::people::passwords::wording::Reader;
use crate::people::sign_in::{self, Member};
use crate::people::{self, DirectoryMatch, DirectoryMatches, Person};
use crate::profiles::profile_store::{self, Stored};
use crate::profiles::user_methods;
use crate::visitor::step_form::RuleText;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{AccountStatus, LoginName, UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::{HelpdeskTask, HelpdeskWorkflow};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::State;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use serde::Serialize;
use std::sync::Arc;

/// The user that an operator asks for.
pub enum Wanted<'a> {
    Named(&'a LoginName),
    /// A user that the operator found before.
    Known(&'a UserRef),
}

pub enum Search {
    /// One user whom this operator may help.
    Served(Box<PersonStatus>),
    /// No user with this name whom this operator may help.
    NotServed,
    Several,
}

pub struct PersonStatus {
    pub config: Arc<RealmConfig>,
    pub policy: ManagementPolicy,
    pub subject: KeyedHash,
    /// `ALIAS\account`, which finds the same user again.
    pub name: String,
    /// The `objectGUID` that tasks are bound to.
    pub guid: String,
    pub registration: Registration,
    /// Whether the operator can still demand new security questions.
    pub may_be_outdated: bool,
    /// How long the lock after wrong answers lasts, in words, and when it ends.
    pub locked: Option<(Message, Timestamp)>,
    /// Whether an administrator has set that lock.
    pub is_lock_imposed: bool,
    /// Wrong or undecided attempts that count towards a lock.
    pub failures: u32,
    /// When an assigned passcode expires.
    pub passcode: Option<Timestamp>,
    /// Whether the user may use the Admin or the Helpdesk site. Operators cannot reset the passwords of staff, so that none can act as
    /// another.
    pub is_staff: bool,
    /// Whether it is the operator's own account. A thief of their password must not help themselves.
    pub is_own: bool,
    /// The logon name of the operator, in the form of `name`.
    pub operator: String,
    /// Whether the operator may help the users of all policies.
    helps_all: bool,
    pub caller: Caller,
    /// The methods that can verify the caller now.
    pub caller_methods: Vec<Offered>,
    pub credentials: Vec<Listed>,
    /// The rules for a new password. None if the operator may not set one.
    pub rules: Option<UserRules>,
    /// The latest audit records about the user, for programs: time, actor, event.
    pub history: Vec<(Timestamp, String, String)>,
    pub record: UserRecord,
}

/// The state of a user's security questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Registration {
    NotRegistered,
    /// The attribute for them holds data of another program.
    Foreign,
    /// The profile is not the one that passquorum wrote last.
    Rewritten,
    /// They meet the policy.
    Registered,
    /// The user must choose new ones at the next password reset.
    Outdated,
    /// The policy asks for more by now.
    NotEnough,
    /// The user has none, and needs none: their credentials meet the policy.
    OtherMethods,
}

impl Registration {
    fn of(policy: &ManagementPolicy, stored: &Stored, has_other_methods: bool) -> Self {
        match stored {
            Stored::Foreign => Self::Foreign,
            Stored::Rewritten(_) => Self::Rewritten,
            Stored::Profile(registered) if registered.is_outdated() => Self::Outdated,
            Stored::Profile(registered)
                if policy.qa.is_satisfied_by(&registered.profile, registered.made_under) =>
            {
                Self::Registered
            }
            Stored::Profile(registered) if registered.has_questions() => Self::NotEnough,
            Stored::Profile(_) | Stored::Nothing if has_other_methods => Self::OtherMethods,
            Stored::Profile(_) | Stored::Nothing => Self::NotRegistered,
        }
    }

    pub fn words(self) -> Key {
        match self {
            Self::NotRegistered => Key("not-registered"),
            Self::Foreign => Key("not-registered-foreign"),
            Self::Rewritten => Key("not-registered-rewritten"),
            Self::Registered => Key("registered"),
            Self::Outdated => Key("registered-outdated"),
            Self::NotEnough => Key("registered-not-enough"),
            Self::OtherMethods => Key("registered-other-methods"),
        }
    }
}

/// Looks a user up for an operator in the linearizable state. A user whom the operator may not help looks like an unknown name.
pub async fn look_up(desk: &Desk, wanted: Wanted<'_>) -> Result<Search, Failure> {
    let ports = &desk.app.ports;
    let state = ports.current().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    // The operator is looked up each time: one who is disabled or leaves the group loses access at once.
    let Some(operator) = sign_in::in_use(ports, config, &desk.staff).await? else {
        return Ok(Search::NotServed);
    };
    let helps_all = operator.is_in(&config.helpdesk).await?;
    let person = match wanted {
        Wanted::Named(name) => people::find(ports, config, name).await?,
        Wanted::Known(user) => {
            people::matches_of(ports, config, user).await?.map_or(Person::Nobody, Person::One)
        }
    };
    let matches = match person {
        Person::One(matches) => matches,
        // An operator of some policies must not learn about other users.
        Person::Several if helps_all => return Ok(Search::Several),
        Person::Several | Person::Nobody => return Ok(Search::NotServed),
    };
    let Some((policy, matched)) = people::serving(config, &matches).await? else {
        return Ok(Search::NotServed);
    };
    if !may_help(&operator, helps_all, policy).await? {
        return Ok(Search::NotServed);
    }
    let status = status_of(desk, &state, policy, (matched, &matches), (&operator.matches, helps_all)).await?;
    Ok(Search::Served(Box::new(status)))
}

/// Whether an operator may help the users of a policy. `helps_all` says that they are an operator of the realm.
pub(super) async fn may_help(
    operator: &Member,
    helps_all: bool,
    policy: &ManagementPolicy,
) -> Result<bool, DirectoryError> {
    let is_named = helps_all || operator.is_in(&policy.helpdesk.groups).await?;
    Ok(is_named && !operator.is_kept_out(&policy.helpdesk.denied).await?)
}

/// `ALIAS\account`.
pub(super) fn logon_name(config: &RealmConfig, record: &UserRecord) -> String {
    let connection = config.connection(record.user.connection);
    let alias = connection.map_or("", |connection| connection.alias.as_str());
    format!("{alias}\\{}", record.account)
}

async fn status_of(
    desk: &Desk,
    state: &State,
    policy: &ManagementPolicy,
    (matched, matches): (&DirectoryMatch, &DirectoryMatches),
    (operator, helps_all): (&DirectoryMatches, bool),
) -> Result<PersonStatus, Failure> {
    let (ports, now) = (&desk.app.ports, desk.app.ports.now());
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let DirectoryMatch { record, directory } = matched;
    let subject = people::subject(ports, record.user.guid)?;
    let guid = record.user.guid;
    let held = directory.read_profile(&record.user).await?;
    let stored = profile_store::open(ports, guid, &held);
    // An issuer's claim may make an operator of a user whom the directory does not show as staff.
    let is_own = subject == desk.staff.subject;
    let is_staff = is_own || sign_in::is_staff(config, matches).await?;
    let target = AttemptTarget::User(subject);
    let locked = state.locked_until(target, now).map(|until| (text::in_words(until.since(now)), until));
    let history = state
        .audit_of(subject)
        .take(LATEST)
        .map(|record| (record.at, audit_text::actor(&record.actor), audit_text::event(&record.event)))
        .collect();
    let has_other_methods = user_methods::are_enough(policy, state, subject, stored.has_private_address());
    let asked = |stored: Stored| stored.profile().map(|profile| Asked { subject, guid, profile });
    let mut status = PersonStatus {
        config: Arc::clone(config),
        policy: policy.clone(),
        subject,
        name: logon_name(config, record),
        guid: record.user.guid.to_string(),
        registration: Registration::of(policy, &stored, has_other_methods),
        may_be_outdated: matches!(
            &stored,
            Stored::Profile(registered) if registered.has_questions() && !registered.is_outdated()
        ),
        locked,
        is_lock_imposed: state.counter(target).is_some_and(|counter| counter.imposed_lock(now).is_some()),
        failures: state.counter(target).map_or(0, |counter| counter.failures),
        passcode: passcodes::valid(state, subject, PasswordDate { set: record.password_set }, now)
            .map(|passcode| passcode.until),
        is_staff,
        is_own,
        operator: logon_name(config, &operator.first.record),
        helps_all,
        caller: caller::caller(desk, policy, subject, is_staff, asked(stored))?,
        caller_methods: Vec::new(),
        credentials: credentials::list(ports, state, subject),
        rules: None,
        history,
        record: (**record).clone(),
    };
    status.caller_methods = by_method::offered(desk, &status).await?;
    let workflows = policy.helpdesk.workflows.iter().map(|workflow| Some(workflow.id));
    let mut places = std::iter::once(None).chain(workflows);
    if places.any(|within| status.allows(HelpdeskTask::ResetPassword, within).is_ok()) {
        let domain = directory.password_rules(&status.record.user).await?;
        let known = (status.record.clone(), domain);
        status.rules = Some(UserRules::of(config, Some(policy), &**directory, known).await?);
    }
    Ok(status)
}

impl PersonStatus {
    /// Whether the operator may do this task now, alone or within a workflow.
    pub fn may(&self, task: HelpdeskTask, within: Option<WorkflowId>) -> Result<(), Failure> {
        self.allows(task, within)?;
        if self.caller.may_be_helped() { Ok(()) } else { forbidden(Key("verify-first")) }
    }

    /// Whether an operator who sets a password may get a response for the caller's computer.
    pub fn resets_offline(&self) -> bool {
        self.policy.helpdesk.offline && self.config.general.offline_domain().is_some()
    }

    /// Whether the operator may verify the caller in another way now.
    pub fn offers_another_way(&self) -> bool {
        !self.caller.may_be_helped() && caller::allows_another_way(&self.policy.helpdesk, self.is_staff)
    }

    /// Whether only the lock keeps questions or methods from verifying the caller.
    pub fn waits_for_lock(&self) -> bool {
        let has_way = match self.caller {
            Caller::ToVerify(_) => true,
            Caller::NoQuestions => !self.policy.helpdesk.caller_factors.is_empty(),
            Caller::AsTheOperatorJudges | Caller::Verified(_) | Caller::Shown(_) => false,
        };
        has_way && self.locked.is_some()
    }

    /// Whether the task may be done for this user at all, once the caller is verified.
    fn allows(&self, task: HelpdeskTask, within: Option<WorkflowId>) -> Result<(), Failure> {
        if !self.policy.helpdesk.permits(task, within) {
            return forbidden(Key("policy-forbids"));
        }
        self.refuse_own_account()?;
        if self.is_staff && !(task == HelpdeskTask::UnlockProfile && self.helps_all) {
            return forbidden(Key("staff-not-helped"));
        }
        Ok(())
    }

    pub(super) fn refuse_own_account(&self) -> Result<(), Failure> {
        if self.is_own { forbidden(Key("own-account")) } else { Ok(()) }
    }

    /// Whether the page offers the task: it is allowed and would change something.
    pub fn offers(&self, task: HelpdeskTask) -> bool {
        self.has_use_of(task) && self.may(task, None).is_ok()
    }

    /// The workflows that the page offers: all tasks are allowed, and at least one would change something.
    pub fn workflows(&self) -> impl Iterator<Item = &HelpdeskWorkflow> {
        self.policy.helpdesk.workflows.iter().filter(|workflow| {
            let may = |task| {
                let has_place = task != HelpdeskTask::AssignPasscode || self.policy.takes_passcodes();
                has_place && self.may(task, Some(workflow.id)).is_ok()
            };
            workflow.tasks.iter().all(may) && workflow.tasks.iter().any(|task| self.has_use_of(task))
        })
    }

    /// Whether the task would change something.
    pub fn has_use_of(&self, task: HelpdeskTask) -> bool {
        let AccountStatus { locked, disabled, must_change_password, .. } = self.record.status;
        match task {
            HelpdeskTask::UnlockProfile => self.locked.is_some(),
            HelpdeskTask::AssignPasscode => self.policy.takes_passcodes(),
            HelpdeskTask::EnforceUpdate => self.may_be_outdated,
            HelpdeskTask::ResetPassword => true,
            HelpdeskTask::ForceChange => !must_change_password,
            HelpdeskTask::UnlockAccount => locked,
            HelpdeskTask::EnableAccount => disabled,
            HelpdeskTask::RemoveMethod => !self.credentials.is_empty(),
        }
    }

    /// The rules for a new password, in words for the operator.
    pub fn rule_texts(&self, texts: &Texts) -> Vec<RuleText> {
        self.rules.as_ref().map(|rules| rules.lines(Reader::Operator, true, texts)).unwrap_or_default()
    }

    /// What keeps the user from logging on to the domain.
    pub fn account(&self) -> Vec<Key> {
        let status = self.record.status;
        let words = [
            (status.locked, Key("account-locked")),
            (status.disabled, Key("account-disabled")),
            (status.expired, Key("account-expired")),
            (status.must_change_password, Key("account-must-change")),
        ];
        words.into_iter().filter_map(|(holds, word)| holds.then_some(word)).collect()
    }
}

fn forbidden(why: Key) -> Result<(), Failure> {
    Err(Failure::new(ErrorCode::Forbidden).saying(why))
}
