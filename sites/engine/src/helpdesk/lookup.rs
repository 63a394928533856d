//! Finds a user for an operator, and checks before every task that the operator may do it.

use super::caller::CallerProfile;
use super::operator::OperatorContext;
use super::person_status::{DEFAULT_HISTORY_ROWS, PersonRegistration, PersonStatus, logon_name};
use super::{caller, caller_dialogue};
use crate::audit::audit_text;
use crate::connected_systems;
use crate::error::AppError;
use crate::first_password::NewAccount;
use crate::locale::{MessageKey, text};
use crate::methods::{credentials, passcodes};
use crate::passwords::UserRules;
use crate::passwords::age::PasswordDates;
use crate::profiles::profile_store::StoredProfile;
use crate::profiles::reset_ability::{ResetProofs, UserRegistration};
use crate::profiles::reset_verdict::ResetVerdict;
use crate::profiles::{profile_store, user_methods};
use crate::staff::sign_in;
use crate::users;
use crate::users::roles::GroupMember;
use crate::users::standing::{self, ServingPolicy, UserStanding};
use crate::users::{DirectoryMatch, DirectoryMatches, UserMatch};
use crate::visitor::FormData;
use passquorum_domain::authentication::method_attempt::AttemptOrigin;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::helpdesk::MustChangeMode;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use std::sync::Arc;

/// The user that an operator asks for.
pub enum UserQuery<'a> {
    ByName(&'a LoginName),
    /// A user that the operator found before.
    ByRef(&'a UserRef),
}

pub enum LookupOutcome {
    /// One user whom this operator may help.
    Served(Box<PersonStatus>),
    /// No user with this name whom this operator may help.
    NotServed,
    Ambiguous,
}

/// Looks a user up for an operator in the linearizable state. A user whom the operator may not help looks like an unknown name.
pub async fn look_up(context: &OperatorContext, wanted: UserQuery<'_>) -> Result<LookupOutcome, AppError> {
    let ports = &context.app.ports;
    let state = ports.current().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    // The operator is looked up each time: one who is disabled or leaves the group loses access at once.
    let Some(operator) = sign_in::in_use(ports, config, &context.staff).await? else {
        return Ok(LookupOutcome::NotServed);
    };
    let helps_all = operator.is_in(&config.helpdesk).await?;
    let person = match wanted {
        UserQuery::ByName(name) => {
            users::find(ports, config, name).await.map_err(|error| users::cannot_ask(error, config, name))?
        }
        UserQuery::ByRef(user) => {
            users::matches_of(ports, config, user).await?.map_or(UserMatch::NotFound, UserMatch::One)
        }
    };
    let matches = match person {
        UserMatch::One(matches) => matches,
        // An operator of some policies must not learn about other users.
        UserMatch::Ambiguous if helps_all => return Ok(LookupOutcome::Ambiguous),
        UserMatch::Ambiguous | UserMatch::NotFound => return Ok(LookupOutcome::NotServed),
    };
    let assessment = standing::assess(config, &matches).await?;
    let Some(serving) = assessment.serving()? else {
        if assessment.standing.is_unknown()
            && let Some(covering) = assessment.covering()?
            && may_help(&operator, helps_all, covering.policy).await?
        {
            return Err(AppError::new(ErrorCode::Forbidden).saying(MessageKey("standing-unknown")));
        }
        return Ok(LookupOutcome::NotServed);
    };
    if !may_help(&operator, helps_all, serving.policy).await? {
        return Ok(LookupOutcome::NotServed);
    }
    let status =
        status_of(context, &state, serving, assessment.standing, &operator.matches, helps_all).await?;
    Ok(LookupOutcome::Served(Box::new(status)))
}

/// Whether an operator may help the users of a policy. `helps_all` says that they are an operator of the realm.
pub(super) async fn may_help(
    operator: &GroupMember,
    helps_all: bool,
    policy: &ManagementPolicy,
) -> Result<bool, DirectoryError> {
    let is_named = helps_all || operator.is_in(&policy.helpdesk.groups).await?;
    Ok(is_named && !operator.is_kept_out(&policy.helpdesk.denied).await?)
}

async fn status_of(
    context: &OperatorContext,
    state: &RealmState,
    ServingPolicy { policy, matched, admitted_by }: ServingPolicy<'_, '_>,
    standing: UserStanding,
    operator: &DirectoryMatches,
    helps_all: bool,
) -> Result<PersonStatus, AppError> {
    let ports = &context.app.ports;
    let now = context.app.ports.now();
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let DirectoryMatch { record, directory } = matched;
    let subject = users::subject(ports, &record.user)?;
    let guid = record.user.guid;
    let stored = profile_store::read(ports, &**directory, &record.user).await?;
    // Below feature level 9 the realm does not remember an operator by an issuer's claim.
    let is_own = subject == context.staff.subject;
    let is_privileged = is_own || standing.may_be_privileged();
    let counter = state.user_counter(subject, now);
    let locked = counter
        .and_then(|counter| counter.locked_at(now))
        .map(|until| (text::in_words(until.since(now)), until));
    let history = state
        .audit_of(subject)
        .take(DEFAULT_HISTORY_ROWS)
        .map(|record| (record.at, audit_text::actor(&record.actor), audit_text::event(&record.event)))
        .collect();
    let has_other_methods = user_methods::are_enough(policy, state, subject, stored.has_private_address());
    let asked =
        |stored: StoredProfile| stored.profile().map(|profile| CallerProfile { subject, guid, profile });
    let passcode = passcodes::valid(state, subject, PasswordDate { set: record.password_set }, now);
    let registration = match (user_methods::answers_count(policy, state, subject), has_other_methods) {
        (true, _) => PersonRegistration::of(policy, &stored, has_other_methods),
        (false, true) => PersonRegistration::OtherMethods,
        (false, false) => PersonRegistration::NotRegistered,
    };
    let has_answers = matches!(&stored, StoredProfile::Profile(registered) if registered.has_questions());
    let registrant =
        UserRegistration { subject, is_registered: has_answers || has_other_methods, has_answers };
    let mut status = PersonStatus {
        verdict: ResetVerdict::of(ports, state, policy, matched, &stored).await?,
        password: PasswordDates::of(ports, config, matched).await?,
        config: Arc::clone(config),
        policy: policy.clone(),
        admitted_by,
        subject,
        name: logon_name(config, record),
        guid: record.user.guid.to_string(),
        registration,
        can_reset: ResetProofs::of(config, policy).are_passed_by(state, registrant),
        may_be_outdated: policy.registers_questions()
            && matches!(
                &stored,
                StoredProfile::Profile(registered) if registered.has_questions() && !registered.is_outdated()
            ),
        locked,
        any_lock: state.any_lock(subject, now),
        methods_off: (policy.safeguards.max_failures.into_iter())
            .flat_map(|max| state.methods_off(subject, AttemptOrigin::SelfService, max))
            .collect(),
        is_lock_imposed: counter.is_some_and(|counter| counter.imposed_lock(now).is_some()),
        failures: counter.map_or(0, |counter| counter.failures),
        passcode: passcode.filter(|passcode| passcode.link.is_none()).map(|passcode| passcode.until),
        link: passcode.and_then(|passcode| Some((passcode.link?.from, passcode.until))),
        is_new: policy.first_password.enabled && NewAccount::of(ports, state, &record.user).await?.is_ok(),
        standing,
        is_own,
        operator: logon_name(config, &operator.first.record),
        helps_all,
        caller: caller::caller(context, policy, subject, is_privileged, asked(stored))?,
        caller_methods: Vec::new(),
        credentials: credentials::list(ports, state, subject),
        rules: None,
        connected: Vec::new(),
        history,
        record: (**record).clone(),
    };
    status.caller_methods = caller_dialogue::offered(context, &status).await?;
    let workflows = policy.helpdesk.workflows.iter().map(|workflow| Some(workflow.id));
    let mut places = std::iter::once(None).chain(workflows);
    if places.any(|within| status.allows(HelpdeskTask::ResetPassword, within).is_ok()) {
        let domain = directory.password_rules(&status.record.user).await?;
        if policy.helpdesk.must_change == MustChangeMode::OperatorChooses {
            status.connected = connected_systems::accounts(ports, config, policy, &record.user).await;
        }
        let domain = connected_systems::with_their_rules(domain, &status.connected);
        status.rules =
            Some(UserRules::of(config, Some(policy), &**directory, status.record.clone(), domain).await?);
    }
    Ok(status)
}

pub const NOT_SERVED: MessageKey = MessageKey("not-served");

pub const USER_NOT_FOUND: MessageKey = MessageKey("not-there");

const AMBIGUOUS_NAME: MessageKey = MessageKey("several");

impl OperatorContext {
    /// Finds the user that the form names, or returns why the operator cannot see them.
    pub async fn search(&self, form: &FormData) -> Result<Result<PersonStatus, MessageKey>, AppError> {
        let Ok(name) = LoginName::parse(form.text("name").unwrap_or("")) else {
            return Ok(Err(text::NAME_INVALID));
        };
        Ok(match look_up(self, UserQuery::ByName(&name)).await? {
            LookupOutcome::Served(user) => Ok(*user),
            LookupOutcome::NotServed => Err(NOT_SERVED),
            LookupOutcome::Ambiguous => Err(AMBIGUOUS_NAME),
        })
    }

    /// Finds the user whom the operator saw. Fails if the name belongs to another account by now.
    pub async fn seen(&self, form: &FormData) -> Result<PersonStatus, AppError> {
        let same = |user: &PersonStatus| form.text("guid") == Some(user.guid.as_str());
        self.search(form)
            .await?
            .ok()
            .filter(same)
            .ok_or_else(|| AppError::new(ErrorCode::NotFound).saying(USER_NOT_FOUND))
    }

    /// Looks the user up again after a task. If that fails, the operator still reads the result, beside the earlier status.
    pub async fn seen_again(&self, form: &FormData, before: PersonStatus) -> PersonStatus {
        self.seen(form).await.unwrap_or(before)
    }

    /// Finds the user whom the operator saw and checks that the operator may do this task now. Every task begins with this.
    pub async fn helped(
        &self,
        form: &FormData,
        task: HelpdeskTask,
        within: Option<WorkflowId>,
    ) -> Result<PersonStatus, AppError> {
        let user = self.seen(form).await?;
        user.may(task, within)?;
        Ok(user)
    }
}
