//! The domain connections: a list, a form for each, and a test of whether its controllers can be reached.

use super::connection_form::{located, read, sections, under};
use crate::admin::context::AdminContext;
use crate::admin::form::confirm;
use crate::admin::form::edit::{EditForm, EditOutcome, PageNotice, SubmittedEdit, saved};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::upload::MultipartForm;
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
use passquorum_domain::ports::{CheckOutcome, ControllerCheck, DirectoryError, PushReport, fresh_uuid};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites_engine::configuration::sealed_passwords;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::profiles::former_profiles;
use std::collections::BTreeSet;

const PAGE_PATH: &str = "/admin/connections";

#[derive(Template)]
#[template(path = "admin/connections.html")]
struct ConnectionListPage {
    page: PageLayout,
    part: &'static str,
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

pub(crate) async fn list(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let rows = config.connections.iter().map(ConnectionRow::from).collect();
    let notice = PageNotice::after(context.saved);
    render(&ConnectionListPage { page: context.page("Domains")?, part: PAGE_PATH, notice, rows })
}

/// Links to where a connection is used.
fn uses(config: &RealmConfig, id: ConnectionId) -> Vec<(String, String)> {
    let link = |used: ConnectionUse<'_>| match used {
        ConnectionUse::Policy(id, name) => {
            (format!("/admin/policies/{id}"), format!("Policy {name} serves its users"))
        }
        ConnectionUse::Administrators => roles("One of its groups may use the Admin site"),
        ConnectionUse::Helpdesk => roles("One of its groups may use the Helpdesk site"),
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
        ConnectionUse::StaffSignIn => ("/admin/factors".to_owned(), "Staff sign-in".to_owned()),
    };
    config.uses_of(id).into_iter().map(link).collect()
}

/// The policies that serve the users of a connection.
fn served(config: &RealmConfig, id: ConnectionId) -> Vec<(PolicyId, &str)> {
    let serves = |policy: &&ManagementPolicy| policy.scope.iter().any(|scope| scope.connection == id);
    config.policies.iter().filter(serves).map(|policy| (policy.id, policy.name.as_str())).collect()
}

/// For a connection with several uses, the section that limits a change to some policies.
fn for_one(config: &RealmConfig, id: ConnectionId) -> Option<FormSection> {
    let policies = served(config, id);
    if config.uses_of(id).len() < 2 || policies.is_empty() {
        return None;
    }
    let inputs = policies
        .into_iter()
        .map(|(id, name)| EditInput::check(only(id), &format!("Only for the policy {name}"), "", false));
    let note = "If you select nothing, the change applies everywhere. If you select policies, they get a copy of this connection with the values above. The copy needs another alias. The original does not change.";
    Some(FormSection::new("Apply the change to", note, inputs.collect()))
}

fn only(policy: PolicyId) -> String {
    format!("only.{policy}")
}

/// Builds the change that a form asks for: of the connection itself, or of a copy for the policies in `copied_for`.
/// Also returns problems about profiles that the copy would no longer find.
async fn change(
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
    let copy = under(ports, connection, ConnectionId(fresh_uuid(&*ports.entropy)))?;
    let left = former_profiles::left_between(ports, original, config.connections.len(), &copy).await;
    let mut next = config.clone();
    for policy in next.policies.iter_mut().filter(|policy| copied_for.contains(&policy.id)) {
        let EnforcementRules { registration, password_expiry } = &mut policy.enforcement;
        let left_out = registration.iter_mut().chain(password_expiry).flat_map(|rule| &mut rule.except);
        let scopes = policy.scope.iter_mut().map(|scope| &mut scope.connection);
        let led_there = scopes.chain(left_out.map(|group| &mut group.connection));
        led_there.filter(|id| **id == original.id).for_each(|id| *id = copy.id);
    }
    next.connections.push(copy);
    Ok((ConfigChange::Replace(Box::new(next)), left))
}

fn roles(label: &str) -> (String, String) {
    ("/admin/roles".to_owned(), label.to_owned())
}

pub(crate) fn editor(config: &RealmConfig, id: ConnectionId) -> EditForm {
    let present = config.connection(id);
    let path = format!("{PAGE_PATH}/{id}");
    let mut sections = sections(present);
    sections.extend(for_one(config, id));
    EditForm {
        title: present.map_or("New domain".to_owned(), |connection| format!("Domain {}", connection.alias)),
        part: PAGE_PATH,
        sections,
        related: uses(config, id),
        buttons: present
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
pub(crate) async fn new(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = ConnectionId(fresh_uuid(&*context.app.ports.entropy));
    editor(&config, id).show(&context, config.revision, PageNotice::None)
}

pub(crate) async fn show(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    show_with(&context, &id, PageNotice::after(context.saved)).await
}

async fn show_with(context: &AdminContext, id: &str, notice: PageNotice) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = parse(id)?;
    config.connection(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    editor(&config, id).show(context, config.revision, notice)
}

fn parse(id: &str) -> Result<ConnectionId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

/// Saves a new or an existing connection.
pub(crate) async fn save(
    context: AdminContext,
    Path(id): Path<String>,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let id = parse(&id)?;
    let config = context.seen(&form).await?;
    let present = config.connection(id);
    let mut fields = confirm::opened(&context.app.ports, context.visit.browser, form);
    let connection = read(&context.app.ports, &mut fields, id, present)?;
    let ticked = served(&config, id).into_iter().map(|(policy, _)| policy);
    let ticked: Vec<_> = ticked.filter(|policy| fields.is_checked(&only(*policy))).collect();
    if present.is_some() && fields.raw("bind_password").is_empty() {
        refuse_misdirected(&context, &mut fields, &connection).await?;
    }
    // A form with invalid values is refused anyway, so it needs no copy.
    let copied_for = if fields.is_readable() { ticked.as_slice() } else { &[] };
    let (change, left) = change(&context, &config, connection, copied_for).await?;
    let mut edit = SubmittedEdit::new(&mut fields, change)?.merging();
    edit.problems.extend(left);
    editor(&config, id).save(&context, &fields, edit, located).await
}

/// Asks for the password again at each input whose change would send the stored password elsewhere. This also applies
/// to a copy of the connection, for which the password is sealed again.
async fn refuse_misdirected(
    context: &AdminContext,
    fields: &mut FormReader,
    connection: &DomainConnection,
) -> Result<(), AppError> {
    let state = context.app.ports.current().await?;
    let change = ConfigChange::PutConnection(Box::new(connection.clone()));
    for ConfigProblem { field, message } in sealed_passwords::misdirected(&state, &change, &BTreeSet::new()) {
        fields.refuse(field.rsplit('.').next().unwrap_or(&field), &message);
    }
    Ok(())
}

/// Tests whether each controller of the saved connection can be reached and accepts the access account.
pub(crate) async fn test(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let (checks, pushes) = match context.app.ports.directories.open(parse(&id)?).await {
        Ok(directory) => (directory.check_each().await, directory.pushes()),
        Err(error) => {
            (vec![ControllerCheck { dc: error.dc.clone(), outcome: CheckOutcome::Failed(error) }], None)
        }
    };
    show_with(&context, &id, verdict(&checks, pushes.as_ref())).await
}

/// Describes the results of the changes that this node pushed to other AD sites.
fn told_of_pushes(pushes: &PushReport) -> String {
    let failure = |(dc, last): &(String, Result<(), DirectoryError>)| match last {
        Ok(()) => None,
        Err(error) => {
            Some(format!("The last change could not be sent directly to {dc}: {}.", told_of(error)))
        }
    };
    let mut told: Vec<_> = pushes.last.iter().filter_map(failure).collect();
    let reached = pushes.last.len() - told.len();
    told.insert(
        0,
        format!("This node has sent changes directly to {reached} domain controllers in other sites."),
    );
    if pushes.left_out > 0 {
        told.push(format!(
            "{} changes came too fast to send directly. Replication delivers them.",
            pushes.left_out
        ));
    }
    told.join(" ")
}

fn told_of(error: &DirectoryError) -> String {
    let code = error.ad_code.map(|code| format!(" (code {code:#x})")).unwrap_or_default();
    format!("{}{code}", error.reason)
}

fn verdict(checks: &[ControllerCheck], pushes: Option<&PushReport>) -> PageNotice {
    if checks.is_empty() {
        return PageNotice::Error("DNS lists no domain controller for this domain.".to_owned());
    }
    let told = checks.iter().map(|ControllerCheck { dc, outcome }| match outcome {
        CheckOutcome::Healthy => format!("{dc}: reachable, and it accepts the access account."),
        CheckOutcome::Skipped => format!("{dc}: not checked."),
        CheckOutcome::Failed(error) => {
            format!("{dc}: {}. {}", told_of(error), error.reason.remedy())
        }
    });
    let told = told.chain(pushes.map(told_of_pushes)).collect::<Vec<_>>().join(" ");
    let are_pushed = pushes.is_none_or(|pushes| pushes.last.iter().all(|(_, last)| last.is_ok()));
    if are_pushed && checks.iter().all(|check| check.outcome == CheckOutcome::Healthy) {
        PageNotice::Success(told)
    } else {
        PageNotice::Error(told)
    }
}

pub(crate) async fn remove(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = parse(&id)?;
    let config = context.config().await?;
    let present = config.connection(id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::RemoveConnection(id))?;
    let note = format!("Removed domain {}", present.alias);
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(PAGE_PATH, revision)),
        EditOutcome::Back => editor(&config, id).show(&context, config.revision, PageNotice::None),
        EditOutcome::Unconfirmed(outlook) => {
            let action = format!("{PAGE_PATH}/{id}/remove");
            confirm::page(&context, PAGE_PATH, &action, &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!("It is still in use, so it was not removed. {}.", problems.join("; "));
            editor(&config, id).refuse(&context, config.revision, why)
        }
        EditOutcome::Stale(now) => {
            let why = "The configuration changed in the meantime, so nothing was removed.".to_owned();
            editor(&now, id).refuse(&context, now.revision, why)
        }
    }
}
