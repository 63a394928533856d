//! The domain connections: a list, a form for each, and a test of whether its controllers can be reached.

use super::connection_form::{locate_problems, read, sections, with_new_id};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, LookupKind};
use crate::admin::form::upload::MultipartForm;
use crate::admin::form::{confirm, lookup};
use crate::admin::passwords;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::{
    ConfigChange, ConfigProblem, ConnectionUse, DirectoryEndpoint, DomainConnection, RealmConfig,
};
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::EnforcementRules;
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, DirectoryError, PushReport, random_uuid};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites_engine::configuration::sealed_passwords;
use passquorum_sites_engine::configuration::service_checks::remedy_for_form;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::profiles::former_profiles;
use std::collections::BTreeSet;

const PAGE_PATH: &str = "/admin/connections";

#[derive(Template)]
#[template(path = "admin/connections.html")]
struct ConnectionListPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    rows: Vec<ConnectionRow>,
}

struct ConnectionRow {
    id: ConnectionId,
    alias: String,
    kind: DirectoryKind,
    has_users: bool,
    servers: String,
    attribute: String,
}

impl From<&DomainConnection> for ConnectionRow {
    fn from(connection: &DomainConnection) -> Self {
        Self {
            id: connection.id,
            alias: connection.alias.clone(),
            kind: connection.kind(),
            has_users: connection.has_users(),
            servers: match &connection.endpoint {
                DirectoryEndpoint::Ldaps(ldaps) => ldaps.servers.join(", "),
                DirectoryEndpoint::Embedded => "embedded directory".to_owned(),
            },
            attribute: connection.profile_attribute.clone(),
        }
    }
}

pub(crate) async fn list_connections(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let rows = config.connections.iter().map(ConnectionRow::from).collect();
    let notice = PageNotice::after_save(context.saved_revision);
    render(&ConnectionListPage { page: context.page_layout("Domains")?, menu_path: PAGE_PATH, notice, rows })
}

/// Links to where a connection is used.
fn usage_links(config: &RealmConfig, id: ConnectionId) -> Vec<(String, String)> {
    let link = |usage: ConnectionUse<'_>| match usage {
        ConnectionUse::Policy(id, name) => {
            (format!("/admin/policies/{id}"), format!("Policy {name} serves its users"))
        }
        ConnectionUse::Administrators => roles_link("One of its groups may use the Admin site"),
        ConnectionUse::Helpdesk => roles_link("One of its groups may use the Helpdesk site"),
        ConnectionUse::Mirror => {
            ("/admin/general".to_owned(), "It contains the storage container for legacy clients".to_owned())
        }
        ConnectionUse::Leavers => ("/admin/general".to_owned(), "Users who have left".to_owned()),
        ConnectionUse::Passwords => {
            (passwords::PAGE_PATH.to_owned(), "Password policies and their controllers".to_owned())
        }
        ConnectionUse::ConnectedSystem => (
            format!("{}#systems", passwords::PAGE_PATH),
            "A connected system gets passwords through it".to_owned(),
        ),
        ConnectionUse::StaffSignIn => ("/admin/factors".to_owned(), "Admin and Helpdesk sign-in".to_owned()),
    };
    config.connection_uses(id).into_iter().map(link).collect()
}

/// The policies that serve the users of a connection.
fn serving_policies(config: &RealmConfig, id: ConnectionId) -> Vec<(PolicyId, &str)> {
    let serves = |policy: &&ManagementPolicy| policy.scope.iter().any(|scope| scope.connection == id);
    config.policies.iter().filter(serves).map(|policy| (policy.id, policy.name.as_str())).collect()
}

/// For a connection with several uses, the section that limits a change to some policies.
fn apply_to_section(config: &RealmConfig, id: ConnectionId) -> Option<FormSection> {
    let policies = serving_policies(config, id);
    if config.connection_uses(id).len() < 2 || policies.is_empty() {
        return None;
    }
    let inputs = policies.into_iter().map(|(id, name)| {
        EditInput::checkbox(policy_checkbox_name(id), &format!("Only for the policy {name}"), "", false)
    });
    let note = "If you select nothing, the change applies everywhere. If you select policies, they get a copy of this connection with the values above. The copy needs another alias. The original does not change.";
    Some(FormSection::new("Apply the change to", note, inputs.collect()))
}

fn policy_checkbox_name(policy: PolicyId) -> String {
    format!("only.{policy}")
}

/// Builds the change that a form asks for: of the connection itself, or of a copy for the policies in `copied_for`.
/// Also returns problems about profiles that the copy would no longer find.
async fn build_change(
    context: &AdminContext,
    config: &RealmConfig,
    connection: DomainConnection,
    copied_for: &[PolicyId],
) -> Result<(ConfigChange, Vec<ConfigProblem>), AppError> {
    let original = config.connection(connection.id).filter(|_| !copied_for.is_empty());
    let Some(original) = original else {
        return Ok((ConfigChange::PutConnection(Box::new(connection)), Vec::new()));
    };
    let ports = &context.app.ports;
    let copy = with_new_id(ports, connection, ConnectionId(random_uuid(&*ports.entropy)))?;
    let problems = former_profiles::check_connection(ports, original, config.connections.len(), &copy).await;
    let mut next = config.clone();
    for policy in next.policies.iter_mut().filter(|policy| copied_for.contains(&policy.id)) {
        let EnforcementRules { registration, password_expiry } = &mut policy.enforcement;
        let exceptions = registration.iter_mut().chain(password_expiry).flat_map(|rule| &mut rule.except);
        let scopes = policy.scope.iter_mut().map(|scope| &mut scope.connection);
        let references = scopes.chain(exceptions.map(|group| &mut group.connection));
        references.filter(|id| **id == original.id).for_each(|id| *id = copy.id);
    }
    next.connections.push(copy);
    Ok((ConfigChange::Replace(Box::new(next)), problems))
}

fn roles_link(label: &str) -> (String, String) {
    ("/admin/roles".to_owned(), label.to_owned())
}

pub(crate) fn edit_form(config: &RealmConfig, id: ConnectionId) -> EditForm {
    let current = config.connection(id);
    let path = format!("{PAGE_PATH}/{id}");
    let mut sections = sections(current);
    for input in sections.iter_mut().flat_map(|section| &mut section.inputs) {
        if input.name == "protected_groups" {
            match current {
                Some(_) => input.lookup = Some(LookupKind::groups(id)),
                None => input.hint.push_str(" Enter one DN per line, or save the domain first to search it."),
            }
        }
    }
    sections.extend(apply_to_section(config, id));
    let uses = usage_links(config, id);
    if !uses.is_empty() {
        sections.push(FormSection::note("Where this domain is used", &[]).with_links(uses));
    }
    EditForm {
        title: current.map_or("New domain".to_owned(), |connection| format!("Domain {}", connection.alias)),
        menu_path: PAGE_PATH,
        sections,
        related_links: Vec::new(),
        buttons: current
            .map(|_| {
                vec![
                    (format!("{path}/test"), "Test the saved connection", false),
                    (format!("{path}/remove"), "Remove this domain", true),
                ]
            })
            .unwrap_or_default(),
        action: path,
    }
}

/// Shows the form for a new connection.
pub(crate) async fn show_new_connection(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = ConnectionId(random_uuid(&*context.app.ports.entropy));
    edit_form(&config, id).show(&context, config.revision, PageNotice::None)
}

pub(crate) async fn show_connection(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    render_form(&context, &id, PageNotice::after_save(context.saved_revision)).await
}

async fn render_form(context: &AdminContext, id: &str, notice: PageNotice) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = parse_id(id)?;
    config.connection(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    edit_form(&config, id).show(context, config.revision, notice)
}

fn parse_id(id: &str) -> Result<ConnectionId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

/// Saves a new or an existing connection.
pub(crate) async fn save_connection(
    context: AdminContext,
    Path(id): Path<String>,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let id = parse_id(&id)?;
    let config = context.base_config(&form).await?;
    let current = config.connection(id);
    let mut fields = confirm::restore_secrets(&context.app.ports, context.request.browser, form);
    let editor = edit_form(&config, id);
    lookup::resolve_short_names(&context.app.ports, &config, &editor.sections, &mut fields).await;
    let connection = read(&context.app.ports, &mut fields, id, current)?;
    let selected = serving_policies(&config, id).into_iter().map(|(policy, _)| policy);
    let selected: Vec<_> =
        selected.filter(|policy| fields.is_checked(&policy_checkbox_name(*policy))).collect();
    if current.is_some() && fields.raw("bind_password").is_empty() {
        require_password_if_redirected(&context, &mut fields, &connection).await?;
    }
    // A form with invalid values is refused anyway, so it needs no copy.
    let copied_for = if fields.is_valid() { selected.as_slice() } else { &[] };
    let (change, problems) = build_change(&context, &config, connection, copied_for).await?;
    let mut edit = SubmittedEdit::new(&mut fields, change)?.allow_merge();
    edit.problems.extend(problems);
    editor.save(&context, &fields, edit, locate_problems).await
}

/// Asks for the password again at each input whose change would send the stored password elsewhere. This also applies
/// to a copy of the connection, for which the password is sealed again.
async fn require_password_if_redirected(
    context: &AdminContext,
    fields: &mut FormReader,
    connection: &DomainConnection,
) -> Result<(), AppError> {
    let state = context.app.ports.current_state().await?;
    let change = ConfigChange::PutConnection(Box::new(connection.clone()));
    for ConfigProblem { field, message } in
        sealed_passwords::find_misdirected(&state, &change, &BTreeSet::new())
    {
        fields.add_problem(field.rsplit('.').next().unwrap_or(&field), &message);
    }
    Ok(())
}

/// Tests whether each controller of the saved connection can be reached and accepts the access account.
pub(crate) async fn test_connection(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (checks, pushes) = match context.app.ports.directories.open(parse_id(&id)?).await {
        Ok(directory) => (directory.check_controllers().await, directory.push_report()),
        Err(error) => {
            (vec![ControllerCheck { dc: error.dc.clone(), outcome: CheckOutcome::Failed(error) }], None)
        }
    };
    render_form(&context, &id, test_notice(&checks, pushes.as_ref())).await
}

/// Describes the results of the changes that this node pushed to other AD sites.
fn describe_pushes(pushes: &PushReport) -> String {
    let failure = |(dc, last): &(String, Result<(), DirectoryError>)| match last {
        Ok(()) => None,
        Err(error) => {
            Some(format!("The last change could not be sent directly to {dc}: {}.", describe_error(error)))
        }
    };
    let mut sentences: Vec<_> = pushes.last_results.iter().filter_map(failure).collect();
    let reached = pushes.last_results.len() - sentences.len();
    sentences.insert(
        0,
        format!("This node has sent changes directly to {reached} domain controllers in other sites."),
    );
    if pushes.skipped > 0 {
        sentences.push(format!(
            "{} changes came too fast to send directly. Replication delivers them.",
            pushes.skipped
        ));
    }
    sentences.join(" ")
}

fn describe_error(error: &DirectoryError) -> String {
    let code = error.ad_code.map(|code| format!(" (code {code:#x})")).unwrap_or_default();
    format!("{}{code}", crate::admin::form::page_wording(&error.explanation()))
}

fn test_notice(checks: &[ControllerCheck], pushes: Option<&PushReport>) -> PageNotice {
    if checks.is_empty() {
        return PageNotice::Error("DNS lists no domain controller for this domain.".to_owned());
    }
    let message = checks.iter().map(|ControllerCheck { dc, outcome }| match outcome {
        CheckOutcome::Healthy => format!("{dc}: reachable, and it accepts the service account."),
        CheckOutcome::Skipped => format!("{dc}: not checked."),
        CheckOutcome::Failed(error) => {
            format!("{dc}: {}. {}", describe_error(error), remedy_for_form(error.remedy()))
        }
    });
    let message = message.chain(pushes.map(describe_pushes)).collect::<Vec<_>>().join(" ");
    let are_pushed = pushes.is_none_or(|pushes| pushes.last_results.iter().all(|(_, last)| last.is_ok()));
    if are_pushed && checks.iter().all(|check| check.outcome == CheckOutcome::Healthy) {
        PageNotice::Success(message)
    } else {
        PageNotice::Error(message)
    }
}

pub(crate) async fn remove_connection(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = parse_id(&id)?;
    let config = context.config().await?;
    let current = config.connection(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let note = format!("Removed domain {}", current.alias);
    edit_form(&config, id)
        .remove(&context, FormReader::new(form), ConfigChange::RemoveConnection(id), &note)
        .await
}
