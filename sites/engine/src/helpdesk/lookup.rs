//! Finds a user for an operator, also again before every task.

use super::approval_status::{OtherRequest, OwnApproval};
use super::call_status::CallStatus;
use super::caller::CallerProfile;
use super::objection::ObjectionStatus;
use super::operator::OperatorContext;
use super::person_status::{DEFAULT_HISTORY_ROWS, PersonRegistration, PersonStatus, logon_name};
use super::{caller, caller_dialogue, ticket_number};
use crate::audit::audit_text;
use crate::connected_systems;
use crate::contacts::ContactStatus;
use crate::error::AppError;
use crate::first_password::{NewAccount, sending};
use crate::locale::{MessageKey, text};
use crate::methods::grants;
use crate::methods::{calls, credentials, passcodes};
use crate::notify;
use crate::passwords::UserRules;
use crate::passwords::age::PasswordDates;
use crate::profiles::profile_store;
use crate::profiles::profile_store::StoredProfile;
use crate::reset_ability::ResetAbility;
use crate::reset_ability::verdict::ResetVerdict;
use crate::staff::sign_in;
use crate::users;
use crate::users::roles::may_help;
use crate::users::standing::{self, ServingPolicy, UserStanding};
use crate::users::{DirectoryMatch, DirectoryMatches, UserMatch};
use crate::visitor::FormData;
use passquorum_domain::authentication::grant::{Basis, GrantKind};
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::helpdesk::MustChangeMode;
use passquorum_domain::policy::scope::ScopePart;
use passquorum_domain::ports::logon_state::ExpectedState;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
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
pub async fn find_user(context: &OperatorContext, query: UserQuery<'_>) -> Result<LookupOutcome, AppError> {
    let ports = &context.app.ports;
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    // The operator is looked up each time: one who is disabled or leaves the group loses access at once.
    let Some(operator) = sign_in::find_session_member(ports, config, &context.staff).await? else {
        return Ok(LookupOutcome::NotServed);
    };
    let is_realm_operator = operator.is_in(&config.helpdesk).await?;
    let person = match query {
        UserQuery::ByName(name) => users::find(ports, config, name)
            .await
            .map_err(|error| users::lookup_error(error, config, name))?,
        UserQuery::ByRef(user) => {
            users::find_by_ref(ports, config, user).await?.map_or(UserMatch::NotFound, UserMatch::One)
        }
    };
    let matches = match person {
        UserMatch::One(matches) => matches,
        // An operator of some policies must not learn about other users.
        UserMatch::Ambiguous if is_realm_operator => return Ok(LookupOutcome::Ambiguous),
        UserMatch::Ambiguous | UserMatch::NotFound => return Ok(LookupOutcome::NotServed),
    };
    let assessment = standing::assess(config, &matches).await?;
    let Some(serving) = assessment.serving_policy()? else {
        if assessment.standing.is_unknown()
            && let Some(covering) = assessment.covering_policy()?
            && may_help(&operator, is_realm_operator, covering.policy).await?
        {
            return Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("standing-unknown")));
        }
        return Ok(LookupOutcome::NotServed);
    };
    if !may_help(&operator, is_realm_operator, serving.policy).await? {
        return Ok(LookupOutcome::NotServed);
    }
    let status =
        load_status(context, &state, serving, assessment.standing, &operator.matches, is_realm_operator)
            .await?;
    Ok(LookupOutcome::Served(Box::new(status)))
}

async fn load_status(
    context: &OperatorContext,
    state: &RealmState,
    ServingPolicy { policy, matched, mut admitted_by }: ServingPolicy<'_, '_>,
    standing: UserStanding,
    operator: &DirectoryMatches,
    is_realm_operator: bool,
) -> Result<PersonStatus, AppError> {
    let ports = &context.app.ports;
    let now = context.app.ports.now();
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let DirectoryMatch { record, directory } = matched;
    let subject = users::subject(ports, &record.user)?;
    let (ScopePart::Group(scope_name) | ScopePart::Ou(scope_name)) = &mut admitted_by;
    *scope_name = state.known_objects(record.user.connection).present_name(scope_name).clone();
    let guid = record.user.guid;
    let stored = profile_store::read(ports, &**directory, &record.user).await?;
    let is_own_account = subject == context.staff.subject;
    let is_privileged = is_own_account || standing.may_be_privileged();
    let counter = state.user_counter(subject, now);
    let locked = counter
        .and_then(|counter| counter.lock_end(now))
        .map(|until| (text::describe_span(until.since(now)), until));
    let history = state
        .audit_of(subject)
        .take(DEFAULT_HISTORY_ROWS)
        .map(|record| {
            (record.at, audit_text::describe_actor(&record.actor), audit_text::describe_event(&record.event))
        })
        .collect();
    let ability = ResetAbility::of_user(ports, state, policy, matched, &stored).await?;
    let to_caller_profile =
        |stored: StoredProfile| stored.into_profile().map(|profile| CallerProfile { subject, guid, profile });
    let mut passcode = passcodes::find_valid(state, subject, PasswordDate { set: record.password_set }, now);
    // The page must open although the directory of the passcode's sponsor may be down.
    if let Some(stored) = passcode
        && matches!(grants::stored_grant_holds(ports, state, stored.grant_kind(), record).await, Ok(false))
    {
        passcode = None;
    }
    let answers_count = policy.registers_questions()
        && (policy.has_derived_list() || ability.is_registered || !stored.has_answers());
    let registration = match (answers_count, ability.has_other_methods) {
        (true, has_other_methods) => PersonRegistration::from_profile(policy, &stored, has_other_methods),
        (false, true) => PersonRegistration::OtherMethods,
        (false, false) => PersonRegistration::NotRegistered,
    };
    let objection = ObjectionStatus::read(state, subject, record, &stored, passcode.is_some(), now);
    let new_account = match policy.first_password.enabled {
        true => NewAccount::check(ports, state, &record.user).await?.ok(),
        false => None,
    };
    let link_refusal =
        new_account.as_ref().and_then(|account| sending::find_refusal(ports, state, config, account));
    users::closed_account::check_readable(ports, record)?;
    let logon = directory.logon_state(&record.user, ExpectedState::default()).await?;
    let may_enforce_change = logon.enforces_change != Some(false);
    let mut status = PersonStatus {
        may_change_password: directory.may_change_password(&record.user).await?,
        may_get_password: policy.safeguards.allows_password(record.status),
        may_enforce_change,
        obstacles: logon.obstacles,
        account_locked_at: logon.locked_at,
        contact: ContactStatus::read(ports, state, subject).map(|status| status.into_message(now)),
        verdict: ResetVerdict::evaluate(ports, state, policy, matched, &stored).await?,
        password: PasswordDates::load(ports, config, matched, may_enforce_change).await?,
        config: Arc::clone(config),
        policy: policy.clone(),
        admitted_by,
        subject,
        name: logon_name(config, record),
        guid: record.user.guid.to_string(),
        registration,
        ability,
        can_enforce_update: policy.registers_questions()
            && matches!(
                &stored,
                StoredProfile::Profile(registered) if registered.has_questions() && !registered.is_outdated()
            ),
        locked,
        any_lock_until: state.latest_lock_end(subject, now),
        methods_off: state.disabled_methods(subject, policy.safeguards.guess_rules()).collect(),
        is_lock_imposed: counter.is_some_and(|counter| counter.admin_lock_end(now).is_some()),
        failures: counter.map_or(0, |counter| counter.failures),
        passcode_from: passcode.and_then(|passcode| passcode.valid_from),
        passcode_until: passcode.filter(|passcode| passcode.link.is_none()).map(|passcode| passcode.until),
        link_validity: passcode.and_then(|passcode| Some((passcode.link?.from, passcode.until))),
        new_until: new_account.map(|account| account.new_until),
        standing,
        is_own_account,
        operator: logon_name(config, &operator.first.record),
        is_realm_operator,
        basis: Basis {
            sponsors: vec![grants::staff_sponsor(ports, state, &context.staff, Some(policy.id))?],
            was_enabled: !record.status.is_closed(),
            ..state.new_basis(subject)
        },
        has_notice_address: !notify::notice_addresses(ports, record, Some(&stored)).is_empty()
            || notify::has_suspended_address(state, subject),
        caller_locked_until: [AttemptTarget::User(subject), AttemptTarget::UnknownBrowsers(subject)]
            .into_iter()
            .filter_map(|target| state.locked_until(target, now))
            .max(),
        is_locked_everywhere: state.locked_until(AttemptTarget::User(subject), now).is_some(),
        caller: caller::status(
            context,
            policy,
            is_privileged,
            to_caller_profile(stored),
            objection.as_ref(),
        )?,
        objection,
        call: CallStatus::read(context, state, policy, subject)?,
        call_declined_at: calls::find_recent_decline(state, subject, now),
        ticket_number: None,
        delivery_refusals: Vec::from_iter(
            link_refusal.map(|error| (HelpdeskTask::SendFirstPasswordLink, error)),
        ),
        approval: None,
        other_request: None,
        caller_methods: Vec::new(),
        credentials: credentials::list(ports, state, subject),
        rules: None,
        system_accounts: Vec::new(),
        history,
        record: (**record).clone(),
    };
    Box::pin(find_verification(context, state, &mut status)).await?;
    status.record.status = logon.status;
    let passcode_refusal = Box::pin(super::passcode::find_refusal(context, &status)).await;
    status.delivery_refusals.extend(passcode_refusal.map(|error| (HelpdeskTask::AssignPasscode, error)));
    if status.offers_manual_verification() && status.needs_approval() {
        status.other_request = OtherRequest::find(context, state, subject)?;
    }
    status.caller_methods = caller_dialogue::available_methods(context, &status).await?;
    let workflows = policy.helpdesk.workflows.iter().map(|workflow| Some(workflow.id));
    let mut workflow_ids = std::iter::once(None).chain(workflows);
    if workflow_ids.any(|workflow_id| status.check_allowed(HelpdeskTask::ResetPassword, workflow_id).is_ok())
    {
        let domain = directory.password_rules(&status.record.user).await?;
        if policy.helpdesk.must_change == MustChangeMode::OperatorChooses {
            status.system_accounts =
                connected_systems::find_accounts(ports, config, policy, &record.user).await;
        }
        let domain = connected_systems::merge_rules(domain, &status.system_accounts);
        status.rules = Some(
            UserRules::for_user(ports, config, Some(policy), &**directory, status.record.clone(), domain)
                .await?,
        );
    }
    Ok(status)
}

/// Marks the caller as verified if the operator has a call, a verification or an approval whose basis holds.
async fn find_verification(
    context: &OperatorContext,
    state: &RealmState,
    status: &mut PersonStatus,
) -> Result<(), AppError> {
    let ports = &context.app.ports;
    let subject = status.subject;
    let mut verified = None;
    if matches!(status.call, CallStatus::Waiting { .. } | CallStatus::Confirmed { .. }) {
        let basis = state.basis_of(GrantKind::Call, subject);
        if !grants::holds(ports, state, GrantKind::Call, &basis, &status.record).await? {
            status.call = CallStatus::Available;
        } else if let CallStatus::Confirmed { until, .. } = status.call {
            verified = Some((until, basis));
        }
    }
    if verified.is_none()
        && let Some((until, proof)) =
            caller::find_proof(context, &status.policy, subject, status.is_privileged())
    {
        let mut basis = proof.basis.unwrap_or_else(|| state.basis_of(GrantKind::Verification, subject));
        for operator in
            basis.sponsors.iter_mut().filter(|sponsor| sponsor.party.person == context.staff.subject)
        {
            operator.role = status.basis.sponsors.first().and_then(|present| present.role);
        }
        verified = grants::holds(ports, state, GrantKind::Verification, &basis, &status.record)
            .await?
            .then_some((until, basis));
    }
    if verified.is_none()
        && status.offers_manual_verification()
        && status.needs_approval()
        && let Some(approval) = OwnApproval::find(context, state, subject, status.policy.id)?
    {
        let basis = state.basis_of(GrantKind::Approval, subject);
        if grants::holds(ports, state, GrantKind::Approval, &basis, &status.record).await? {
            verified = approval.is_approved().then_some((approval.until, basis));
            status.approval = Some(approval);
        }
    }
    if let Some((until, basis)) = verified {
        status.caller = caller::CallerStatus::Verified(until);
        status.basis.user.methods = basis.user.methods;
        status.basis.sponsors.extend(basis.sponsors.into_iter().skip(1));
    }
    Ok(())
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
        Ok(match find_user(self, UserQuery::ByName(&name)).await? {
            LookupOutcome::Served(mut user) => {
                user.ticket_number = ticket_number::parse(form).map_err(AppError::bad_input)?;
                Ok(*user)
            }
            LookupOutcome::NotServed => Err(NOT_SERVED),
            LookupOutcome::Ambiguous => Err(AMBIGUOUS_NAME),
        })
    }

    /// Finds the user whom the operator saw. Fails if the name belongs to another account by now.
    pub async fn resolve_user(&self, form: &FormData) -> Result<PersonStatus, AppError> {
        let has_same_guid = |user: &PersonStatus| form.text("guid") == Some(user.guid.as_str());
        self.search(form)
            .await?
            .ok()
            .filter(has_same_guid)
            .ok_or_else(|| AppError::new(ErrorCode::NotFound).with_message(USER_NOT_FOUND))
    }

    /// Looks the user up again after a task. If that fails, the operator still reads the result, beside the earlier status.
    pub async fn refresh_user(&self, form: &FormData, previous: PersonStatus) -> PersonStatus {
        self.resolve_user(form).await.unwrap_or(previous)
    }
}
