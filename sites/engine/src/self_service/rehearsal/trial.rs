//! Takes one user through a reset: the lookup of their name, and the dry run of their workflow.

use crate::app::App;
use crate::error::AppError;
use crate::passwords::CONTRADICTORY_RULES;
use crate::ports::request_state;
use crate::run::RunSubject;
use crate::self_service::dry_run::{DryRunRequest, DryRunStep, simulate_run};
use crate::self_service::engine::start::{NotServedReason, RequestedUser, resolve_user};
use crate::self_service::tasks::RequestedTask;
use crate::users::closed_account::check_readable;
use crate::visitor::Visitor;
use crate::visitor::origin::UNKNOWN_ADDRESS;
use futures::future::BoxFuture;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRecord, UserRef};
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::ports::{Directory, DirectoryErrorKind};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_rules::context::AttributeName;
use std::collections::BTreeSet;
use std::sync::Arc;

const NO_VALID_PASSWORD: &str =
    "the password rules of the policy and the directory together need more characters than they allow";

pub(super) enum TrialOutcome {
    /// Every step works. The user may still have to register.
    Passed,
    /// This account says nothing about the others.
    Skipped,
    /// The node is busy, which visitors can cause, or waits for a leader.
    Postponed,
    NotServed,
    Refused(&'static str),
    /// A step does not let this user pass.
    Blocked(Box<AppError>),
    /// The node, the directory or a service has failed.
    Faulted(Box<AppError>),
}

pub(super) fn run<'a>(app: &'a App, user: &'a UserRef) -> BoxFuture<'a, TrialOutcome> {
    Box::pin(async move {
        match request_state::scope(crate::users::share_reads(Box::pin(try_reset(app, user)))).await {
            Ok(outcome) => outcome,
            Err(error) if matches!(error.code, ErrorCode::Busy | ErrorCode::NoQuorum) => {
                TrialOutcome::Postponed
            }
            Err(error) => TrialOutcome::Faulted(Box::new(error)),
        }
    })
}

async fn try_reset(app: &App, user: &UserRef) -> Result<TrialOutcome, AppError> {
    let ports = &app.ports;
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let directory = ports.directories.open(user.connection).await?;
    let record = match directory.read_user(user).await {
        Err(error) if error.reason == DirectoryErrorKind::NotFound => return Ok(TrialOutcome::Skipped),
        Ok(record) if record.status.is_closed() => return Ok(TrialOutcome::Skipped),
        record => record?,
    };
    check_readable(ports, &record)?;
    let Some(name) = read_login_name(config, &*directory, &record).await? else {
        return Ok(TrialOutcome::NotServed);
    };
    let visitor = Visitor::for_program(ports, &Actor::Realm, UNKNOWN_ADDRESS)?;
    let requested = RequestedUser {
        visitor: &visitor,
        login_name: "",
        search_result: None,
        domain: None,
        client_dc: None,
    };
    let task = RequestedTask::Kind(WorkflowKind::ForgotPassword);
    let (policy, workflow, subject) = match resolve_user(app, &state, config, task, &name, &requested).await?
    {
        Ok(resolved) => resolved,
        Err(NotServedReason::AccessAccount | NotServedReason::TaskNotOffered) => {
            return Ok(TrialOutcome::Skipped);
        }
        Err(_) => return Ok(TrialOutcome::NotServed),
    };
    let RunSubject::User { user, hash, basis } = subject else { return Ok(TrialOutcome::NotServed) };

    let mut workflow = workflow.clone();
    if let Some(change) = workflow.activities.iter().position(is_change) {
        workflow.activities.truncate(change + 1);
    }
    // The page for the new password would ask them for the user's accounts.
    let mut config = RealmConfig::clone(config);
    config.general.passwords.connected_systems.clear();
    let request = DryRunRequest {
        config: Arc::new(config),
        policy: policy.id,
        workflow: &workflow,
        user: &user,
        subject: hash,
        login_name: record.account,
        language: None,
        visitor,
        can_start: true,
    };
    let outcome = judge_steps(simulate_run(app, request, &app.texts_in(None)).await?)?;
    // Staff and protected accounts are often refused by design.
    let counts = basis.is_some_and(|basis| basis.is_ordinary) || matches!(outcome, TrialOutcome::Passed);
    Ok(if counts { outcome } else { TrialOutcome::Skipped })
}

/// What the user would type. `None` if they lack the attribute by which the realm identifies users.
async fn read_login_name(
    config: &RealmConfig,
    directory: &dyn Directory,
    record: &UserRecord,
) -> Result<Option<LoginName>, AppError> {
    let domain = config.connection(record.user.connection).map(|connection| connection.alias.clone());
    let Some(identifier) = &config.general.logon.identifier else {
        return Ok(Some(LoginName::Account { domain, account: record.account.clone() }));
    };
    let attribute = identifier.attribute.clone();
    let requested = BTreeSet::from_iter(AttributeName::try_from(attribute.clone()).ok());
    let values = directory.read_attribute_values(&record.user, &requested).await?;
    Ok(values.into_values().flatten().next().map(|value| LoginName::Value { domain, attribute, value }))
}

fn is_change(activity: &Activity) -> bool {
    matches!(activity, Activity::ResetPassword(_))
}

fn judge_steps(steps: Vec<DryRunStep>) -> Result<TrialOutcome, AppError> {
    let mut lacks_input = false;
    for step in steps {
        // Later scripts may need what the user enters in a custom activity.
        let is_custom = matches!(step.activity, Activity::Custom(_));
        let is_uncertain = lacks_input && (is_custom || step.activity.hooks().is_some());
        lacks_input |= is_custom;
        let Some(blocker) = step.blocker.filter(|_| !is_uncertain) else { continue };
        if blocker == CONTRADICTORY_RULES {
            return Ok(TrialOutcome::Refused(NO_VALID_PASSWORD));
        }
        let error = match step.view {
            Some(Err(error)) => error,
            _ => AppError::new(ErrorCode::Forbidden).with_cause(blocker),
        };
        if error.http_status() >= 500 || (is_change(&step.activity) && error.code != ErrorCode::Forbidden) {
            return Err(error);
        } else if !step.activity.authenticates() && (is_custom || is_change(&step.activity)) {
            return Ok(TrialOutcome::Blocked(Box::new(error)));
        }
    }
    Ok(TrialOutcome::Passed)
}
