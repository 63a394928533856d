//! The form of one connected system. Inputs are named by their paths below the system.

use super::{SYSTEMS_PATH, split_index};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, InputControl, LookupKind};
use crate::admin::form::{confirm, lookup, setting_inputs};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::connected_systems::{ConnectedSystem, LdapTarget, ScimTarget, SystemTarget};
use passquorum_domain::config::{ConfigProblem, RealmConfig, ValidationError};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::configuration::connected_systems;
use passquorum_sites_engine::configuration::service_secrets::{PlaintextSecret, fill_token, placeholder};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::settings::password as settings;
use serde_json::json;

/// No name of a system has a hyphen.
const NEW_LDAP: &str = "new-ldap";
const NEW_SCIM: &str = "new-scim";

const LDAP_PREFIX: &str = "target.ldap";
const SCIM_PREFIX: &str = "target.scim";

pub(super) fn find_system<'c>(config: &'c RealmConfig, name: &str) -> Result<&'c ConnectedSystem, AppError> {
    let system = name.parse().ok().and_then(|name| config.connected_system(&name));
    system.ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

struct SystemForm {
    system: ConnectedSystem,
    is_new: bool,
    action: String,
}

impl SystemForm {
    /// The form that the last part of a path stands for.
    fn from_segment(config: &RealmConfig, segment: &str) -> Result<Self, AppError> {
        let action = format!("{SYSTEMS_PATH}/{segment}");
        let target = match segment {
            NEW_LDAP => {
                let default_connection =
                    config.connections.iter().max_by_key(|connection| !connection.has_users());
                let connection = default_connection.map(|connection| connection.id.0).unwrap_or_default();
                json!({ "ldap": { "connection": connection, "excluded_groups": [] } })
            }
            NEW_SCIM => {
                json!({ "scim": { "url": "https://localhost", "token": placeholder(), "excluded_groups": [] } })
            }
            name => return Ok(Self { system: find_system(config, name)?.clone(), is_new: false, action }),
        };
        let blank = serde_json::from_value(json!({ "name": "new", "label": "", "target": target }));
        Ok(Self {
            system: blank.map_err(|error| AppError::internal(error.to_string()))?,
            is_new: true,
            action,
        })
    }

    fn edit_form(&self, config: &RealmConfig) -> EditForm {
        let Self { system, is_new, action } = self;
        let name = is_new.then(|| {
            setting_inputs::custom_input("", &settings::SYSTEM_NAME, InputControl::Line(String::new()))
        });
        let inputs =
            name.into_iter().chain(setting_inputs::inputs("", settings::SYSTEM_SETTINGS, system)).collect();
        let note = "This system gets a user's new password only if their policy selects it under Advanced, Password rules.";
        let target = match &system.target {
            SystemTarget::Ldap(ldap) => FormSection::new(
                "Directory",
                "Add its connection on the Domains page first.",
                ldap_inputs(ldap, config),
            ),
            SystemTarget::Scim(scim) => FormSection::new("SCIM 2.0 service", "", scim_inputs(scim, *is_new)),
        };
        let sections = vec![FormSection::new("Connected system", note, inputs), target];
        let form = EditForm {
            menu_path: SYSTEMS_PATH,
            ..super::edit_form("New connected system", action, sections)
        };
        if *is_new {
            return form;
        }
        let buttons = vec![(format!("{action}/remove"), "Remove this connected system", true)];
        EditForm { title: format!("Connected system {}", system.name), buttons, ..form }
    }

    async fn read_system(
        &self,
        ports: &Ports,
        config: &RealmConfig,
        fields: &mut FormReader,
    ) -> Result<ConnectedSystem, AppError> {
        let mut system = setting_inputs::read(fields, "", settings::SYSTEM_SETTINGS, &self.system);
        if self.is_new {
            system = setting_inputs::read(fields, "", &[settings::SYSTEM_NAME], &system);
            if config.connected_system(&system.name).is_some() {
                fields.add_problem(settings::SYSTEM_NAME.field, "another connected system has this name");
            }
        }
        match &mut system.target {
            SystemTarget::Ldap(ldap) => read_ldap(ports, config, fields, ldap).await,
            SystemTarget::Scim(scim) => read_scim(ports, config, fields, scim)?,
        }
        Ok(system)
    }
}

fn ldap_inputs(ldap: &LdapTarget, config: &RealmConfig) -> Vec<EditInput> {
    let options = config
        .connections
        .iter()
        .map(|connection| (connection.id.to_string(), connection.alias.clone()))
        .collect();
    let choice = InputControl::Choice { value: ldap.connection.to_string(), options };
    let mut inputs = vec![setting_inputs::custom_input(LDAP_PREFIX, &settings::SYSTEM_CONNECTION, choice)];
    inputs.extend(setting_inputs::inputs(LDAP_PREFIX, settings::LDAP_TARGET, ldap));
    for input in inputs.iter_mut().filter(|input| input.name.ends_with("excluded_groups")) {
        input.lookup = Some(LookupKind::groups(ldap.connection));
    }
    inputs
}

async fn read_ldap(ports: &Ports, config: &RealmConfig, fields: &mut FormReader, ldap: &mut LdapTarget) {
    let input = format!("{LDAP_PREFIX}.{}", settings::SYSTEM_CONNECTION.field);
    match fields.raw(&input).parse() {
        Ok(connection) => ldap.connection = connection,
        Err(_) => fields.add_problem(&input, &ValidationError::UnknownConnection.to_string()),
    }
    let sections = [FormSection::new("", "", ldap_inputs(ldap, config))];
    lookup::resolve_short_names(ports, config, &sections, fields).await;
    *ldap = setting_inputs::read(fields, LDAP_PREFIX, settings::LDAP_TARGET, ldap);
}

fn scim_inputs(scim: &ScimTarget, is_new: bool) -> Vec<EditInput> {
    let url = if is_new { String::new() } else { scim.url.to_string() };
    let mut inputs = vec![
        setting_inputs::custom_input(SCIM_PREFIX, &settings::SCIM_URL, InputControl::Line(url)),
        setting_inputs::custom_input(SCIM_PREFIX, &settings::SCIM_TOKEN, InputControl::Secret(None)),
    ];
    inputs.extend(setting_inputs::inputs(SCIM_PREFIX, settings::SCIM_TARGET, scim));
    inputs
}

fn read_scim(
    ports: &Ports,
    config: &RealmConfig,
    fields: &mut FormReader,
    scim: &mut ScimTarget,
) -> Result<(), AppError> {
    *scim = setting_inputs::read(
        fields,
        SCIM_PREFIX,
        &[&[settings::SCIM_URL], settings::SCIM_TARGET].concat(),
        scim,
    );
    let input = format!("{SCIM_PREFIX}.{}", settings::SCIM_TOKEN.field);
    let text = Some(fields.text(&input)).filter(|text| !text.is_empty());
    let stored = &config.general.passwords.connected_systems;
    let problem = match text.map(PlaintextSecret::parse).transpose() {
        Ok(token) => fill_token(ports, scim, stored, token.as_ref())?.map(str::to_owned),
        Err(error) => Some(error.to_string()),
    };
    if let Some(problem) = problem {
        fields.add_problem(&input, &problem);
    }
    Ok(())
}

fn locate_problem(problem: ConfigProblem) -> ConfigProblem {
    let path = problem.field.strip_prefix("general.passwords.connected_systems").and_then(split_index);
    let input = path.and_then(|(_, path)| path.split('[').next()).map(str::to_owned);
    ConfigProblem { field: input.unwrap_or(problem.field), ..problem }
}

/// Every form, for the search. The forms for a new system stand in while there is none.
pub(super) fn edit_forms(config: &RealmConfig) -> Vec<EditForm> {
    let mut segments: Vec<_> =
        config.general.passwords.connected_systems.iter().map(|system| system.name.as_str()).collect();
    if segments.is_empty() {
        segments = vec![NEW_LDAP, NEW_SCIM];
    }
    segments
        .into_iter()
        .filter_map(|segment| Some(SystemForm::from_segment(config, segment).ok()?.edit_form(config)))
        .collect()
}

pub(in crate::admin) async fn show_form(
    context: AdminContext,
    Path(segment): Path<String>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    SystemForm::from_segment(&config, &segment)?.edit_form(&config).show(
        &context,
        config.revision,
        PageNotice::None,
    )
}

pub(in crate::admin) async fn submit_form(
    context: AdminContext,
    Path(segment): Path<String>,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let config = context.config().await?;
    let form = SystemForm::from_segment(&config, &segment)?;
    let mut fields = confirm::restore_secrets(ports, context.request.browser, form_data);
    let system = form.read_system(ports, &config, &mut fields).await?;
    // It is not merged with later revisions: a mix of two versions could pair the URL of one with the token of the other.
    let edit = SubmittedEdit::new(&mut fields, connected_systems::put(&config, system, None))?;
    let locate = |problems: Vec<ConfigProblem>| problems.into_iter().map(locate_problem).collect();
    form.edit_form(&config).save_and_redirect(SYSTEMS_PATH, &context, &fields, edit, locate).await
}

pub(in crate::admin) async fn delete_system(
    context: AdminContext,
    Path(name): Path<String>,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let change = connected_systems::remove(&config, &find_system(&config, &name)?.name);
    super::propose_removal(
        &context,
        SystemForm::from_segment(&config, &name)?.edit_form(&config),
        form_data,
        change,
    )
    .await
}
