//! The form that says which domains' controllers get the password rules.

use super::{PAGE_PATH, change, indexed};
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
use passquorum_sites_engine::configuration::settings::password as settings;

pub(in crate::admin) const CONTROLLERS_PATH: &str = "/admin/passwords/controllers";

fn prefix(connection: ConnectionId) -> String {
    format!("controllers.{connection}")
}

pub(super) fn editor(config: &RealmConfig) -> EditForm {
    let sections = config.windows_domains().map(|connection| {
        let stored = config.general.passwords.controllers.iter().find(|domain| domain.connection == connection.id);
        let at = prefix(connection.id);
        let container = InputControl::Line(stored.map(|domain| domain.container.to_string()).unwrap_or_default());
        let mut inputs = vec![setting_inputs::own(&at, &settings::RULES_CONTAINER, container).saying("Leave it empty to enforce the rules at the sites only.")];
        inputs.extend(setting_inputs::inputs(&at, settings::CONTROLLER_SETTINGS, &stored));
        let note = "Each writable controller needs the agent and the filter. passquorum passwords agent-settings prints the agent's settings.";
        FormSection::new(format!("Controllers of {}", connection.alias), note, inputs)
    });
    let mut sections: Vec<_> = sections.collect();
    if sections.is_empty() {
        let why = "Only Active Directory has password filters, and the realm has no such domain.".to_owned();
        sections.push(FormSection::note("Domain controllers", &[why]));
    }
    super::editor("Password rules on domain controllers", CONTROLLERS_PATH, sections)
}

fn read(fields: &mut FormReader, connection: ConnectionId) -> Option<ControllerSettings> {
    let at = prefix(connection);
    let input = format!("{at}.{}", settings::RULES_CONTAINER.field);
    let typed = Some(fields.text(&input)).filter(|typed| !typed.is_empty())?;
    let container =
        DistinguishedName::parse(&typed).map_err(|error| fields.refuse(&input, &error.to_string())).ok()?;
    let usual =
        ControllerSettings { connection, container, on_failure: FailureMode::Open, without_proof: false };
    Some(setting_inputs::read(fields, &at, settings::CONTROLLER_SETTINGS, &usual))
}

pub(in crate::admin) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, PageNotice::None)
}

pub(in crate::admin) async fn save(
    context: AdminContext,
    CsrfCheckedForm(posted): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut fields = FormReader::new(posted);
    let controllers: Vec<_> =
        config.windows_domains().filter_map(|connection| read(&mut fields, connection.id)).collect();
    let next = PasswordSettings { controllers: controllers.clone(), ..(*config.general.passwords).clone() };
    let edit = SubmittedEdit::new(&mut fields, change(&config, next))?;
    let input_of = |field: &str| {
        let (index, _) = indexed(field.strip_prefix("general.passwords.controllers")?)?;
        Some(format!("{}.{}", prefix(controllers.get(index)?.connection), settings::RULES_CONTAINER.field))
    };
    let located = |problem: ConfigProblem| ConfigProblem {
        field: input_of(&problem.field).unwrap_or(problem.field),
        ..problem
    };
    editor(&config)
        .save_and_go(PAGE_PATH, &context, &fields, edit, |problems| {
            problems.into_iter().map(&located).collect()
        })
        .await
}
