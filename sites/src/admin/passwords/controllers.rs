//! The form that says which domains' controllers get the password rules.

use super::{PAGE_PATH, config_change, split_index};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{FormSection, InputControl};
use crate::admin::form::setting_inputs;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::passwords::{ControllerSettings, PasswordSettings};
use passquorum_domain::config::{ConfigProblem, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_rules::controller::published::FailureMode;
use passquorum_sites_engine::settings::password as settings;

pub(in crate::admin) const CONTROLLERS_PATH: &str = "/admin/passwords/controllers";

fn field_prefix(connection: ConnectionId) -> String {
    format!("controllers.{connection}")
}

pub(super) fn edit_form(config: &RealmConfig) -> EditForm {
    let sections = config.windows_domains().map(|connection| {
        let stored = config.general.passwords.controllers.iter().find(|domain| domain.connection == connection.id);
        let prefix = field_prefix(connection.id);
        let container = InputControl::Line(stored.map(|domain| domain.container.to_string()).unwrap_or_default());
        let mut inputs = vec![setting_inputs::custom_input(&prefix, &settings::RULES_CONTAINER, container).append_hint("Leave it empty if domain controllers should not enforce the rules.")];
        inputs.extend(setting_inputs::inputs(&prefix, settings::CONTROLLER_SETTINGS, &stored));
        let note = "Install passquorum's agent and password filter on each writable domain controller. passquorum password agent-settings prints the agent's settings.";
        FormSection::new(format!("Controllers of {}", connection.alias), note, inputs)
    });
    let mut sections: Vec<_> = sections.collect();
    if sections.is_empty() {
        let note = "Only Active Directory has password filters, and the realm has no such domain.".to_owned();
        sections.push(FormSection::note("Domain controllers", &[note]));
    }
    super::edit_form("Password rules on domain controllers", CONTROLLERS_PATH, sections)
}

fn read_settings(fields: &mut FormReader, connection: ConnectionId) -> Option<ControllerSettings> {
    let prefix = field_prefix(connection);
    let input = format!("{prefix}.{}", settings::RULES_CONTAINER.field);
    let text = Some(fields.text(&input)).filter(|text| !text.is_empty())?;
    let container = DistinguishedName::parse(&text)
        .map_err(|error| fields.add_problem(&input, &error.to_string()))
        .ok()?;
    let defaults =
        ControllerSettings { connection, container, on_failure: FailureMode::Open, without_proof: false };
    Some(setting_inputs::read(fields, &prefix, settings::CONTROLLER_SETTINGS, &defaults))
}

pub(in crate::admin) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config).show(&context, config.revision, PageNotice::None)
}

pub(in crate::admin) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut fields = FormReader::new(form);
    let controllers: Vec<_> =
        config.windows_domains().filter_map(|connection| read_settings(&mut fields, connection.id)).collect();
    let next = PasswordSettings { controllers: controllers.clone(), ..(*config.general.passwords).clone() };
    let edit = SubmittedEdit::new(&mut fields, config_change(&config, next))?;
    let input_name = |field: &str| {
        let (index, _) = split_index(field.strip_prefix("general.passwords.controllers")?)?;
        Some(format!(
            "{}.{}",
            field_prefix(controllers.get(index)?.connection),
            settings::RULES_CONTAINER.field
        ))
    };
    let locate_problem = |problem: ConfigProblem| ConfigProblem {
        field: input_name(&problem.field).unwrap_or(problem.field),
        ..problem
    };
    edit_form(&config)
        .save_and_redirect(PAGE_PATH, &context, &fields, edit, |problems| {
            problems.into_iter().map(&locate_problem).collect()
        })
        .await
}
