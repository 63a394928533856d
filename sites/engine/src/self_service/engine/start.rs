//! Starts a run for a login name or from a link.

use crate::app::App;
use crate::app::follow_ups::{FailedRequest, Requester};
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::first_password::{self, NewAccount};
use crate::locale::{MessageKey, Texts, text};
use crate::run::{self, ProofBasis, RunProgress, RunSubject, WorkflowRevision, after_link, plan_steps};
use crate::self_service::admission::check_start_limit;
use crate::self_service::tasks::{RequestedTask, find_offering_policy};
use crate::users;
use crate::users::UserMatch;
use crate::users::standing::{self, ServingPolicy};
use crate::visitor::Visitor;
use crate::visitor::origin::VisitorOrigin;
use crate::{outcomes, request_log};
use futures::future::poll_immediate;
use passquorum_domain::authentication::lockout::AttemptTarget;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ClientController, LoginName, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Workflow, WorkflowKind};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use tracing::Instrument as _;
use uuid::Uuid;

/// The user for whom a visitor starts a run.
pub(crate) struct RequestedUser<'a> {
    pub(crate) visitor: &'a Visitor,
    pub(crate) login_name: &'a str,
    /// The user whom the visitor chose from a search.
    pub(crate) search_result: Option<UserRef>,
    /// The domain that the visitor chose from the list.
    pub(crate) domain: Option<&'a str>,
    /// The domain controller that the visitor's computer uses.
    pub(crate) client_dc: Option<ClientController>,
}

/// Starts a run: finds the user, the policy and the workflow by a linearizable read.
pub(super) async fn begin_run(
    app: &App,
    origin: VisitorOrigin,
    task: RequestedTask,
    requested: &RequestedUser<'_>,
) -> Result<RunProgress, AppError> {
    let RequestedUser { login_name, domain, .. } = requested;
    let ports = &app.ports;
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let name = &config
        .general
        .logon
        .parse_login_name(login_name, *domain)
        .map_err(|_| AppError::bad_input(text::NAME_INVALID))?;
    let now = ports.now();
    check_start_limit(app, &state, config, origin)?;
    app.visitor_addresses.record(ports, config, requested.visitor);
    let location = requested.visitor.location(&app.ports, config);
    // Before the name is looked up, so that every name gets this refusal.
    if task.is_closed_to_all(config, location) {
        audit_not_served(app, origin, name, NotServedReason::TaskClosedOutside).await;
        return Err(AppError::excused(MessageKey("task-inside-only")));
    }
    let is_reset = matches!(task, RequestedTask::Kind(WorkflowKind::ForgotPassword));
    let resolved = resolve_user(app, &state, config, task, name, requested).await;
    if let Err(error) = &resolved
        && is_reset
        && outcomes::counts(error)
    {
        let user =
            requested.search_result.clone().map_or_else(|| Requester::Typed(name.clone()), Requester::Found);
        app.follow_ups.failed.push(FailedRequest {
            step: outcomes::LOOKUP,
            user,
            error: error.clone(),
            has_proof: false,
        });
    }
    let (policy, workflow, subject) = match resolved? {
        Ok(resolved) => resolved,
        Err(reason) => {
            audit_not_served(app, origin, name, reason).await;
            let decoy = users::DecoyUser::new(ports, config, name)?;
            let serving = config.policies.iter().filter(|policy| policy.has_allowed_scope());
            let decoy_workflow = decoy.policies().chain(serving).find_map(|policy| {
                Some((
                    policy,
                    task.find_workflow(policy).filter(|workflow| policy.is_open(workflow, location))?,
                ))
            });
            let (policy, workflow) = decoy_workflow.map_or_else(|| find_offering_policy(config, task), Ok)?;
            (policy, workflow, RunSubject::Decoy { hash: decoy.subject })
        }
    };
    if let Some(until) = state.locked_until(AttemptTarget::User(subject.hash()), now) {
        return Err(AppError { until: Some(until), ..AppError::new(ErrorCode::Locked) });
    }
    let activities = plan_steps(&workflow.activities);
    // The run keeps only its beginning. A decoy address made from a long display name would show that no user exists.
    let login_name = name.without_decoration().to_string();
    let plan = WorkflowRevision { revision: config.revision, workflow: workflow.id };
    Ok(RunProgress {
        kind: workflow.kind,
        has_outside_rules: policy.requires_more(location),
        name_key: Some(users::decoy_subject(ports, config, name)?),
        name: workflow.name.clone(),
        position: run::first_step_from(&activities, 0),
        plan: Some(plan),
        ..RunProgress::new(ports, config, policy.id, subject, &login_name)
    })
}

/// Starts the run of a link for a first password.
pub(super) async fn begin_run_from_link(
    app: &App,
    origin: VisitorOrigin,
    code: &str,
    texts: &Texts,
) -> Result<RunProgress, AppError> {
    let ports = &app.ports;
    let state = app.ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let (NewAccount { policy, record, subject: hash, .. }, link) =
        first_password::verify_link(ports, &state, origin, code).await?;
    let basis =
        Some(ProofBasis { is_ordinary: true, ..ProofBasis::new(state.revocation(hash).mark, &record) });
    let plan = WorkflowRevision { revision: config.revision, workflow: WorkflowId(Uuid::nil()) };
    Ok(RunProgress {
        kind: WorkflowKind::UsePasscode,
        name: texts.text("link-title"),
        position: after_link::START_INDEX,
        skipped: (0..after_link::START_INDEX).collect(),
        link: Some(link),
        plan: Some(plan),
        ..RunProgress::new(
            ports,
            config,
            policy.id,
            RunSubject::User { user: record.user, hash, basis },
            &record.account,
        )
    })
}

/// Why a name gets a run that never passes a proof. Only the audit shows it.
#[derive(Debug, Clone, Copy)]
pub(crate) enum NotServedReason {
    NoSuchUser,
    Ambiguous,
    AccessAccount,
    PrivilegedInDelegatedPolicy,
    AdministratorGroupMissing,
    OutsideEveryScope,
    TaskNotOffered,
    TaskClosedOutside,
}

impl NotServedReason {
    /// The word in audit notes, which must not change.
    fn as_str(self) -> &'static str {
        match self {
            Self::NoSuchUser => "NoSuchUser",
            Self::Ambiguous => "Ambiguous",
            Self::AccessAccount => "AccessAccount",
            Self::PrivilegedInDelegatedPolicy => "PrivilegedInDelegatedPolicy",
            Self::AdministratorGroupMissing => "AdministratorGroupMissing",
            Self::OutsideEveryScope => "OutsideEveryScope",
            Self::TaskNotOffered => "TaskNotOffered",
            Self::TaskClosedOutside => "TaskClosedOutside",
        }
    }
}

type ResolvedUser<'c> = (&'c ManagementPolicy, &'c Workflow, RunSubject);

pub(crate) async fn resolve_user<'c>(
    app: &App,
    state: &RealmState,
    config: &'c RealmConfig,
    task: RequestedTask,
    name: &LoginName,
    requested: &RequestedUser<'_>,
) -> Result<Result<ResolvedUser<'c>, NotServedReason>, AppError> {
    let found = match &requested.search_result {
        Some(user) => users::find_by_ref(&app.ports, config, user)
            .await
            .map(|matches| matches.map_or(UserMatch::NotFound, UserMatch::One)),
        None => users::find_near(&app.ports, config, name, requested.client_dc.as_ref()).await,
    };
    let matches = match found.map_err(|error| users::lookup_error(error, config, name))? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound => return Ok(Err(NotServedReason::NoSuchUser)),
        UserMatch::Ambiguous => return Ok(Err(NotServedReason::Ambiguous)),
    };
    let hash = users::subject(&app.ports, matches.user())?;
    let could_reset = state
        .statistics()
        .and_then(|count| count.able_users.as_ref())
        .is_some_and(|able| able.sample.contains(&hash.into()));
    // A rehearsal has no typed name.
    if could_reset
        && matches!(task, RequestedTask::Kind(WorkflowKind::ForgotPassword))
        && !requested.login_name.is_empty()
    {
        app.follow_ups.begun.push((tokio::time::Instant::now(), matches.user().clone()));
    }
    let assessment = standing::assess(config, &matches).await?;
    let Some(ServingPolicy { policy, matched, .. }) = assessment.serving_policy()? else {
        return Ok(Err(match assessment.skip_reason() {
            _ if assessment.standing.is_access_account() => NotServedReason::AccessAccount,
            Some(_) if assessment.standing.is_unknown() => NotServedReason::AdministratorGroupMissing,
            Some(_) => NotServedReason::PrivilegedInDelegatedPolicy,
            None => NotServedReason::OutsideEveryScope,
        }));
    };
    let Some(workflow) = task.find_workflow(policy) else { return Ok(Err(NotServedReason::TaskNotOffered)) };
    if !policy.is_open(workflow, requested.visitor.location(&app.ports, config)) {
        return Ok(Err(NotServedReason::TaskClosedOutside));
    }
    let is_ordinary = !assessment.standing.is_privileged();
    let basis =
        Some(ProofBasis { is_ordinary, ..ProofBasis::new(state.revocation(hash).mark, &matched.record) });
    Ok(Ok((policy, workflow, RunSubject::User { user: matched.record.user.clone(), hash, basis })))
}

/// Does not wait for the commit. Far from the quorum, the time grid would not hide that a known name needs none.
async fn audit_not_served(app: &App, origin: VisitorOrigin, name: &LoginName, reason: NotServedReason) {
    let (ports, note) =
        (app.ports.clone(), format!("{}: {}", AuditNote::sign_in(name, origin), reason.as_str()));
    let mut commit = Box::pin(async move {
        let event = AuditEvent::NotServed(Site::SelfService);
        if let Err(error) = ports.record_audit(Actor::Anonymous, event, None, &note).await {
            tracing::warn!(failure = %error, "could not record that a name was not served");
        }
    });
    // The first poll proposes it, so it comes before the run's later records.
    if poll_immediate(&mut commit).await.is_none() {
        passquorum_spawn::spawn(commit.instrument(request_log::current_span()));
    }
}
