//! The form of one connected system. Inputs are named by their paths below the system.

use super::{PART, indexed};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{Edit, Editor, Notice};
use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::{Control, Input, Section};
use crate::admin::form::{confirm, described};
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::connected_systems::{ConnectedSystem, LdapTarget, ScimTarget, SystemTarget};
use passquorum_domain::config::{Fault, Problem, RealmConfig};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::configuration::connected_systems;
use passquorum_sites_engine::configuration::service_secrets::{ClearSecret, fill_token, pending};
use passquorum_sites_engine::configuration::settings::password as settings;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::ports::Ports;
use serde_json::json;

/// No name of a system has a hyphen.
const NEW_LDAP: &str = "new-ldap";
const NEW_SCIM: &str = "new-scim";

const LDAP: &str = "target.ldap";
const SCIM: &str = "target.scim";

pub(super) fn stored<'c>(config: &'c RealmConfig, name: &str) -> Result<&'c ConnectedSystem, Failure> {
    let system = name.parse().ok().and_then(|name| config.connected_system(&name));
    system.ok_or_else(|| Failure::new(ErrorCode::NotFound))
}

struct SystemForm {
    system: ConnectedSystem,
    is_new: bool,
    action: String,
}

impl SystemForm {
    /// The form that the last part of a path stands for.
    fn at(config: &RealmConfig, part: &str) -> Result<Self, Failure> {
        let action = format!("{PART}/systems/{part}");
        let target = match part {
            NEW_LDAP => {
                let likely = config.connections.iter().max_by_key(|connection| !connection.has_users());
                let connection = likely.map(|connection| connection.id.0).unwrap_or_default();
                json!({ "ldap": { "connection": connection, "excluded_groups": [] } })
            }
            NEW_SCIM => {
                json!({ "scim": { "url": "https://localhost", "token": pending(), "excluded_groups": [] } })
            }
            name => return Ok(Self { system: stored(config, name)?.clone(), is_new: false, action }),
        };
        let blank = serde_json::from_value(json!({ "name": "new", "label": "", "target": target }));
        Ok(Self {
            system: blank.map_err(|error| Failure::internal(error.to_string()))?,
            is_new: true,
            action,
        })
    }

    fn editor(&self, config: &RealmConfig) -> Editor {
        let Self { system, is_new, action } = self;
        let name = is_new.then(|| described::own("", &settings::SYSTEM_NAME, Control::Line(String::new())));
        let inputs = name.into_iter().chain(described::inputs("", settings::SYSTEM, system)).collect();
        let note = "It gets the new passwords of the policies that select it on their tab Password rules.";
        let target = match &system.target {
            SystemTarget::Ldap(ldap) => Section::new(
                "Directory",
                "Add its connection on the page Domains first.",
                ldap_inputs(ldap, config),
            ),
            SystemTarget::Scim(scim) => Section::new("SCIM 2.0 service", "", scim_inputs(scim, *is_new)),
        };
        let sections = vec![Section::new("Connected system", note, inputs), target];
        if *is_new {
            return super::editor("New connected system", action, sections);
        }
        let buttons = vec![(format!("{action}/remove"), "Remove this connected system", true)];
        Editor { buttons, ..super::editor(format!("Connected system {}", system.name), action, sections) }
    }

    fn read(
        &self,
        ports: &Ports,
        config: &RealmConfig,
        fields: &mut Fields,
    ) -> Result<ConnectedSystem, Failure> {
        let mut system = described::read(fields, "", settings::SYSTEM, &self.system);
        if self.is_new {
            system = described::read(fields, "", &[settings::SYSTEM_NAME], &system);
            if config.connected_system(&system.name).is_some() {
                fields.refuse(settings::SYSTEM_NAME.field, "another connected system has this name");
            }
        }
        match &mut system.target {
            SystemTarget::Ldap(ldap) => read_ldap(fields, ldap),
            SystemTarget::Scim(scim) => read_scim(ports, config, fields, scim)?,
        }
        Ok(system)
    }
}

fn ldap_inputs(ldap: &LdapTarget, config: &RealmConfig) -> Vec<Input> {
    let options = config.connections.iter().map(|one| (one.id.to_string(), one.alias.clone())).collect();
    let choice = Control::Choice { value: ldap.connection.to_string(), options };
    let mut inputs = vec![described::own(LDAP, &settings::SYSTEM_CONNECTION, choice)];
    inputs.extend(described::inputs(LDAP, settings::LDAP_TARGET, ldap));
    inputs
}

fn read_ldap(fields: &mut Fields, ldap: &mut LdapTarget) {
    *ldap = described::read(fields, LDAP, settings::LDAP_TARGET, ldap);
    let input = format!("{LDAP}.{}", settings::SYSTEM_CONNECTION.field);
    match fields.raw(&input).parse() {
        Ok(connection) => ldap.connection = connection,
        Err(_) => fields.refuse(&input, &Fault::UnknownConnection.to_string()),
    }
}

fn scim_inputs(scim: &ScimTarget, is_new: bool) -> Vec<Input> {
    let url = if is_new { String::new() } else { scim.url.to_string() };
    let mut inputs = vec![
        described::own(SCIM, &settings::SCIM_URL, Control::Line(url)),
        described::own(SCIM, &settings::SCIM_TOKEN, Control::Secret(None)),
    ];
    inputs.extend(described::inputs(SCIM, settings::SCIM_TARGET, scim));
    inputs
}

fn read_scim(
    ports: &Ports,
    config: &RealmConfig,
    fields: &mut Fields,
    scim: &mut ScimTarget,
) -> Result<(), Failure> {
    *scim = described::read(fields, SCIM, &[&[settings::SCIM_URL], settings::SCIM_TARGET].concat(), scim);
    let input = format!("{SCIM}.{}", settings::SCIM_TOKEN.field);
    let typed = Some(fields.text(&input)).filter(|typed| !typed.is_empty());
    let stored = &config.general.passwords.connected_systems;
    let problem = match typed.map(ClearSecret::parse).transpose() {
        Ok(entered) => fill_token(ports, scim, stored, entered.as_ref())?.map(str::to_owned),
        Err(error) => Some(error.to_string()),
    };
    if let Some(problem) = problem {
        fields.refuse(&input, &problem);
    }
    Ok(())
}

fn located(problem: Problem) -> Problem {
    let path = problem.field.strip_prefix("general.passwords.connected_systems").and_then(indexed);
    let input = path.and_then(|(_, path)| path.split('[').next()).map(str::to_owned);
    Problem { field: input.unwrap_or(problem.field), ..problem }
}

/// Every form, for the search. The forms for a new system stand in while there is none.
pub(super) fn editors(config: &RealmConfig) -> Vec<Editor> {
    let mut parts: Vec<_> =
        config.general.passwords.connected_systems.iter().map(|one| one.name.as_str()).collect();
    if parts.is_empty() {
        parts = vec![NEW_LDAP, NEW_SCIM];
    }
    parts.into_iter().filter_map(|part| Some(SystemForm::at(config, part).ok()?.editor(config))).collect()
}

pub(in crate::admin) async fn show(
    context: AdminContext,
    Path(part): Path<String>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    SystemForm::at(&config, &part)?.editor(&config).show(&context, config.revision, Notice::None)
}

pub(in crate::admin) async fn save(
    context: AdminContext,
    Path(part): Path<String>,
    Checked(posted): Checked,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let config = context.config().await?;
    let form = SystemForm::at(&config, &part)?;
    let mut fields = confirm::opened(ports, context.visit.browser, posted);
    let system = form.read(ports, &config, &mut fields)?;
    // It is not merged with later revisions: a mix of two versions could pair the URL of one with the token of the other.
    let edit = Edit::new(&mut fields, connected_systems::put(&config, system, None))?;
    let locate = |problems: Vec<Problem>| problems.into_iter().map(located).collect();
    form.editor(&config).save_and_go(PART, &context, &fields, edit, locate).await
}

pub(in crate::admin) async fn remove(
    context: AdminContext,
    Path(name): Path<String>,
    Checked(posted): Checked,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let change = connected_systems::remove(&config, &stored(&config, &name)?.name);
    super::propose_removal(&context, SystemForm::at(&config, &name)?.editor(&config), posted, change).await
}
