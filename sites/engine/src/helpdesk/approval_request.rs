//! An operator asks a second person to approve tasks for a caller, and uses the approval.

use super::operator::OperatorContext;
use super::outcome::{HelpdeskOutcome, TaskReport, had_no_effect};
use super::person_status::PersonStatus;
use super::staff_approvers::{ApproverSearch, StaffApprover};
use super::{link, remove_method};
use crate::approvals::{self, ApprovalDetails, ApprovalTerms};
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::first_password::sending::RECIPIENT_FIELD;

use crate::locale::{Message, MessageKey};
use crate::methods::{credential_kind, grants};
use crate::notify::{self, EmailDraft};
use crate::ports::Ports;
use crate::self_service::tasks::ManagerTask;
use crate::users::{self, DirectoryMatch};
use crate::visitor::FormData;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::approval::{Approval, ApprovalChange, ApprovalRequest};
use passquorum_domain::state::command::{Action, GrantStep};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ApprovalId, EmailId, KeyedHash};
use std::collections::BTreeSet;

/// The field with the id of a request that its operator withdraws.
pub(super) const WITHDRAW_FIELD: &str = "withdraw";

pub fn task_field(task: HelpdeskTask) -> String {
    format!("task-{}", task.as_str())
}

impl PersonStatus {
    /// The tasks that a request may name. A workflow needs all of its tasks, also those that would change nothing.
    pub fn approvable_tasks(&self) -> Vec<HelpdeskTask> {
        let is_approvable = |task: &HelpdeskTask| {
            let mut workflows = self.policy.helpdesk.workflows.iter();
            let clears_objection = *task == HelpdeskTask::UnlockProfile && self.has_clearable_objection();
            ((self.is_effective(*task) || clears_objection) && self.check_allowed(*task, None).is_ok())
                || workflows.any(|workflow| self.check_allowed(*task, Some(workflow.id)).is_ok())
        };
        HelpdeskTask::ALL
            .into_iter()
            .filter(is_approvable)
            .filter(|task| self.check_deliverable(*task).is_ok())
            .collect()
    }

    pub(super) fn approved_terms(&self) -> Option<&ApprovalTerms> {
        self.approval.as_ref().filter(|approval| approval.is_approved()).map(|approval| &approval.terms)
    }

    /// The approved act in words, if it leaves the operator nothing to enter.
    pub fn approved_act(&self, task: HelpdeskTask) -> Option<&Message> {
        let terms = self.approved_terms()?;
        let is_exact = match task {
            HelpdeskTask::SendFirstPasswordLink => terms.to.is_some(),
            HelpdeskTask::RemoveMethod => !terms.methods.is_empty(),
            _ => false,
        };
        self.approval.as_ref()?.acts.iter().find(|(other, _)| is_exact && *other == task).map(|(_, act)| act)
    }

    /// Whether an approval to unlock self-service would be one to clear the objection.
    pub fn may_request_clearing(&self) -> bool {
        self.has_clearable_objection() && self.check_allowed(HelpdeskTask::UnlockProfile, None).is_ok()
    }
}

/// Reads what the tasks depend on, and checks it as the tasks will. Below feature level 12 a program may leave it out.
fn parse_terms(
    context: &OperatorContext,
    form: &FormData,
    user: &PersonStatus,
    tasks: &BTreeSet<HelpdeskTask>,
    problems: &mut FieldErrors,
) -> ApprovalTerms {
    let ports = &context.app.ports;
    let needs =
        |task, field| tasks.contains(&task) && (ports.has_safe_defaults() || form.text(field).is_some());
    let mut terms = ApprovalTerms::default();
    if needs(HelpdeskTask::SendFirstPasswordLink, RECIPIENT_FIELD)
        && let Some(link) = link::parse_options(form, user, ports.now(), problems)
    {
        (terms.to, terms.valid_from) = (Some(link.address()), link.first_day);
    }
    if needs(HelpdeskTask::RemoveMethod, remove_method::FIELD) {
        terms.methods = remove_method::parse_selection(form, user);
        terms.methods.credentials.retain(|id| user.credentials.iter().any(|credential| credential.id == *id));
        if terms.methods.is_empty() && user.is_applicable(HelpdeskTask::RemoveMethod) {
            problems.add(remove_method::FIELD, MessageKey("lost-method-choose"));
        }
    }
    terms.clear_objection = tasks.contains(&HelpdeskTask::UnlockProfile)
        && user.may_request_clearing()
        && form.text("objection") != Some("keep");
    terms
}

pub(super) async fn request(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    reason: String,
) -> HelpdeskOutcome {
    // A repeated form sends no second email.
    if user.is_approval_pending() {
        return Ok((user, TaskReport::default()));
    }
    let is_chosen = |task: &HelpdeskTask| form.text(&task_field(*task)).is_some();
    let tasks: BTreeSet<_> = user.approvable_tasks().into_iter().filter(is_chosen).collect();
    let mut problems = FieldErrors::default();
    if tasks.is_empty() {
        problems.add("", MessageKey("approval-choose"));
    }
    let terms = parse_terms(context, form, &user, &tasks, &mut problems);
    if !problems.is_empty() {
        return Ok((user, TaskReport::rejected(ErrorCode::BadInput, problems)));
    }
    let (manager_subject, manager) = find_eligible_manager(context, &user).await?.unzip();
    if manager.is_none() && !user.policy.safeguards.approvers.contains(&ApproverKind::Staff) {
        return Err(AppError::new(ErrorCode::Forbidden).with_message(MessageKey("approval-no-manager")));
    }
    let ports = &context.app.ports;
    let email = match &manager {
        Some(manager) => compose_email(ports, &user, manager).await?,
        None => None,
    };
    let search = ApproverSearch::new(context, &user);
    let staff = search.find_in_time().await;
    let task_names: Vec<_> = tasks.iter().map(ToString::to_string).collect();
    let mut note = format!("{}: {}; {reason}", context.audit_note(&user), task_names.join(", "));
    note.extend(terms.to.iter().map(|to| format!("; to {to}")));
    note.extend(terms.valid_from.map(|day| format!(" from {day}")));
    let state = ports.consensus.local_state();
    let exact = [
        (HelpdeskTask::RemoveMethod, !terms.methods.is_empty()),
        (HelpdeskTask::UnlockProfile, terms.clear_objection),
    ];
    for (task, _) in exact.into_iter().filter(|(_, is_exact)| *is_exact) {
        note = format!("{note}; {}", terms.describe(task, ports, &state, user.subject));
    }
    let details = ApprovalDetails {
        user: user.record.user.clone(),
        logon_name: user.name.clone(),
        display_name: user.record.display_name.clone(),
        operator: AuditNote::requester(&context.staff.display_name, &user.operator),
        manager: manager.map(|manager| manager.record.display_name),
        reason,
        staff: staff.iter().flatten().map(StaffApprover::name).collect(),
        terms,
        replaced: user.other_request.clone().map(|other| (other.requester, other.operator)),
    };
    let id = ApprovalId(random_uuid(&*ports.entropy));
    let request = ApprovalRequest {
        id,
        subject: user.subject,
        operator: context.staff.subject,
        manager: manager_subject,
        policy: user.policy.id,
        tasks,
        details: details.seal(ports, id)?,
    };
    let step = GrantStep::Approval(ApprovalChange::Request(Box::new(request), email));
    approvals::commit(ports, context.staff.actor(), step.into_action(user.basis.clone()), &note).await?;
    search.notify(staff).await;
    Ok((context.refresh_user(form, user).await, TaskReport::default()))
}

async fn find_eligible_manager(
    context: &OperatorContext,
    user: &PersonStatus,
) -> Result<Option<(KeyedHash, DirectoryMatch)>, AppError> {
    if !user.policy.safeguards.approvers.contains(&ApproverKind::Manager) {
        return Ok(None);
    }
    let ports = &context.app.ports;
    let Some(record) = grants::find_manager(ports, &user.record.user).await? else { return Ok(None) };
    let Some(matches) = users::find_by_ref(ports, &user.config, &record.user).await? else { return Ok(None) };
    let subject = users::subject(ports, matches.user())?;
    let serving = users::find_serving_policy(&user.config, &matches).await?;
    let choice = serving.and_then(|(policy, _)| user.config.approver_methods(policy, ports.now()));
    let state = ports.consensus.local_state();
    let added_by = ports.now().minus(Approval::MIN_METHOD_AGE);
    let offers_method =
        choice.iter().flat_map(|choice| &choice.offered).filter_map(|method| method.factor()).any(|factor| {
            match credential_kind(factor, &user.config.general.factors) {
                // What an outside service knows of the manager shows only when they try.
                None | Some(CredentialKind::Phone) => true,
                Some(kind) => state
                    .usable_credentials(subject)
                    .any(|credential| credential.kind == kind && credential.added <= added_by),
            }
        });
    let is_eligible = offers_method
        && subject != user.subject
        && subject != context.staff.subject
        && !state.is_barred_from_approving(subject, ports.now());
    Ok(is_eligible.then_some((subject, matches.first)))
}

/// The email has nothing that the operator typed.
async fn compose_email(
    ports: &Ports,
    user: &PersonStatus,
    manager: &DirectoryMatch,
) -> Result<Option<SealedEmail>, AppError> {
    let Some(settings) = &user.config.general.email else { return Ok(None) };
    let Some(to) = notify::email_address(&manager.record) else { return Ok(None) };
    let language = notify::preferred_language(ports, manager, Some(&user.policy)).await?;
    let values = notify::user_parameters(ports, &user.record, "")
        .with(EmailParameter::Link, &notify::link_url(ports, &user.policy, &ManagerTask::Approve.path()))
        .with_time(EmailParameter::Expires, ports.now().plus(Approval::PENDING_LIFETIME));
    let draft = EmailDraft {
        template: EmailTemplate::ApprovalRequest,
        policy: Some(user.policy.id),
        language: language.as_ref(),
        values: &values,
    };
    let id = EmailId(random_uuid(&*ports.entropy));
    Ok(Some(SealedEmail { id, content: notify::seal_email_with_id(id, ports, settings, to, draft)? }))
}

pub(super) async fn withdraw(
    context: &OperatorContext,
    form: &FormData,
    user: PersonStatus,
    id: &str,
) -> HelpdeskOutcome {
    if let Some(approval) = user.approval.as_ref().filter(|approval| id.parse() == Ok(approval.id)) {
        commit(context, &user, ApprovalChange::Withdraw(approval.id)).await?;
    }
    Ok((context.refresh_user(form, user).await, TaskReport::default()))
}

/// Runs a task. If an approval allows it, the use is committed first, so that two requests cannot both do the task.
pub(super) async fn use_for(
    context: &OperatorContext,
    user: &PersonStatus,
    task: HelpdeskTask,
    work: impl Future<Output = Result<Message, AppError>>,
) -> Result<Message, AppError> {
    let Some(approval) = user.approval.as_ref().filter(|_| user.is_approved()) else { return work.await };
    commit(context, user, ApprovalChange::Use(approval.id, task)).await?;
    let result = work.await;
    if result.as_ref().is_err_and(had_no_effect)
        && let Err(error) = commit(context, user, ApprovalChange::Restore(approval.id, task)).await
    {
        tracing::warn!(failure = %error, "a failed task has used its approval; the operator must ask again");
    }
    result
}

async fn commit(
    context: &OperatorContext,
    user: &PersonStatus,
    change: ApprovalChange,
) -> Result<(), AppError> {
    approvals::commit(
        &context.app.ports,
        context.staff.actor(),
        Action::Approval(change),
        &context.audit_note(user),
    )
    .await
}
