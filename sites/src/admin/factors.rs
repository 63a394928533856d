//! The page *Factors*: an overview of the settings for factors, and one form for each part. Staff sign-in is such a form.

mod issuer;
pub(super) mod passcode;
mod provider;
mod radius;
mod sites;
mod staff;
pub(super) mod test_page;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection, InputControl};
use super::form::{confirm, lookup, setting_inputs};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use passquorum_domain::config::factors::{FactorSettings, ProviderTemplate};
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings, RealmConfig};
use passquorum_domain::projections::{self, findings::Finding};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::configuration::service_secrets::{self, PlaintextSecret, SecretEdit};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::settings::Setting;
use serde::Serialize;
use std::collections::BTreeMap;

pub(super) const PAGE_PATH: &str = "/admin/factors";
pub(super) const STAFF_PATH: &str = "/admin/factors/staff";

/// The form for one part of the settings.
trait FactorSettingsForm: Send + Sync {
    fn editor(&self, config: &RealmConfig) -> EditForm;

    /// Writes what was entered into `next`, which starts as the present settings.
    fn read(&self, reader: &mut FactorFormReader, config: &RealmConfig, next: &mut FactorSettings);
}

/// A form while it is read.
struct FactorFormReader {
    fields: FormReader,
    /// The secrets that were typed or removed, by their paths below the settings.
    secret_edits: BTreeMap<String, SecretEdit>,
    /// Paths below the settings, each with the prefix of its inputs. The first one that fits applies.
    input_prefixes: Vec<(String, String)>,
}

impl FactorFormReader {
    /// Reads the secret of the server, provider or issuer at `path`, whose inputs begin with `prefix`.
    fn read_secret(&mut self, path: String, prefix: &str, setting: &Setting) {
        let input = format!("{prefix}.{}", setting.field);
        let field = format!("{path}.{}", setting.field);
        let value = self.fields.raw(&input);
        if !value.is_empty() {
            match PlaintextSecret::parse(value.to_owned()) {
                Ok(plaintext) => drop(self.secret_edits.insert(field, SecretEdit::Set(plaintext))),
                Err(error) => self.fields.add_problem(&input, &error.to_string()),
            }
        } else if self.fields.is_checked(&format!("{prefix}.{REMOVE_SECRET_FIELD}")) {
            self.secret_edits.insert(field, SecretEdit::Remove);
        }
        self.input_prefixes.push((path, prefix.to_owned()));
    }

    /// Maps a problem of the configuration to one of these inputs.
    fn locate_problem(&self, problem: ConfigProblem, inputs: &[String]) -> ConfigProblem {
        let Some(path) = problem.field.strip_prefix("general.factors.") else { return problem };
        let input_name = self
            .input_prefixes
            .iter()
            .find_map(|(from, prefix)| Some(format!("{prefix}{}", path.strip_prefix(from)?)));
        let input_name = input_name.unwrap_or_else(|| path.to_owned());
        let list = input_name.rsplit_once('[').map_or(input_name.as_str(), |(list, _)| list);
        let is_within = |input: &&String| {
            input.strip_prefix(list).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        match inputs.iter().find(|input| **input == input_name).or_else(|| inputs.iter().find(is_within)) {
            Some(input) => ConfigProblem { field: input.clone(), ..problem },
            None => problem,
        }
    }
}

/// The box that removes a stored secret.
const REMOVE_SECRET_FIELD: &str = "without_secret";

/// The inputs of settings, with the input of their secret in its place.
fn inputs_with_secret(
    prefix: &str,
    settings: &[Setting],
    secret: &Setting,
    object: &impl Serialize,
) -> Vec<EditInput> {
    let inputs = |setting: &Setting| match setting.field == secret.field {
        true => vec![setting_inputs::custom_input(prefix, setting, InputControl::Secret(None))],
        false => setting_inputs::inputs(prefix, &[*setting], object),
    };
    settings.iter().flat_map(inputs).collect()
}

fn remove_secret_checkbox(prefix: &str) -> EditInput {
    EditInput::checkbox(format!("{prefix}.{REMOVE_SECRET_FIELD}"), "Remove the stored secret", "", false)
}

fn edit_form(title: impl Into<String>, action: String, sections: Vec<FormSection>) -> EditForm {
    EditForm {
        title: title.into(),
        menu_path: PAGE_PATH,
        action,
        sections,
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

/// The form that a path below [`PAGE_PATH`] stands for. A new provider starts from the template in the query.
fn find_form(
    settings: &FactorSettings,
    form_id: &str,
    query: Option<&str>,
) -> Result<Box<dyn FactorSettingsForm>, AppError> {
    let form: Option<Box<dyn FactorSettingsForm>> = match form_id.split_once('-') {
        None if form_id == "sites" => Some(Box::new(sites::SitesForm)),
        None if form_id == "radius" => Some(Box::new(radius::RadiusForm)),
        None if form_id == "staff" => Some(Box::new(staff::StaffSignInForm)),
        Some(("new", "provider")) => {
            let key = query.and_then(|query| query.strip_prefix("template="));
            provider::ProviderForm::new(key).map(|form| Box::new(form) as _)
        }
        Some(("new", "issuer")) => issuer::IssuerForm::new().map(|form| Box::new(form) as _),
        Some(("provider", name)) => {
            provider::ProviderForm::find(settings, name).map(|form| Box::new(form) as _)
        }
        Some(("issuer", name)) => issuer::IssuerForm::find(settings, name).map(|form| Box::new(form) as _),
        _ => None,
    };
    form.ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

/// Every form, for the search. The forms for a new provider and a new issuer stand in while there is none.
pub(super) fn edit_forms(config: &RealmConfig) -> Vec<EditForm> {
    let settings = &config.general.factors;
    let mut form_ids = ["sites", "radius", "staff"].map(str::to_owned).to_vec();
    form_ids.extend(settings.providers.iter().map(|provider| format!("provider-{}", provider.name)));
    form_ids.extend(settings.issuers.iter().map(|issuer| format!("issuer-{}", issuer.name)));
    form_ids.extend(settings.providers.is_empty().then(|| "new-provider".to_owned()));
    form_ids.extend(settings.issuers.is_empty().then(|| "new-issuer".to_owned()));
    form_ids
        .iter()
        .filter_map(|form_id| Some(find_form(settings, form_id, None).ok()?.editor(config)))
        .collect()
}

#[derive(Template)]
#[template(path = "admin/factors.html")]
struct FactorsPage<'s> {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    settings: &'s FactorSettings,
    /// The factors that policies can use.
    available: Vec<String>,
    findings: Vec<Finding>,
    templates: [ProviderTemplate; ProviderTemplate::ALL.len()],
}

pub(super) async fn show_overview(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let settings = &*config.general.factors;
    render(&FactorsPage {
        page: context.page_layout("Strong methods")?,
        menu_path: PAGE_PATH,
        notice: PageNotice::after_save(context.saved_revision),
        settings,
        available: settings.available_factors().iter().map(|factor| settings.label(factor)).collect(),
        findings: projections::factors::findings(&context.app.ports.consensus.local_state()),
        templates: ProviderTemplate::ALL,
    })
}

pub(super) async fn show_form(
    context: AdminContext,
    Path(form_id): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let form = find_form(&config.general.factors, &form_id, uri.query())?;
    form.editor(&config).show(&context, config.revision, PageNotice::after_save(context.saved_revision))
}

fn build_change(config: &RealmConfig, factors: Box<FactorSettings>) -> ConfigChange {
    ConfigChange::SetGeneral(GeneralSettings { factors, ..config.general.clone() })
}

pub(super) async fn save_form(
    context: AdminContext,
    Path(form_id): Path<String>,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form_data).await?;
    let stored = &config.general.factors;
    let form = find_form(stored, &form_id, None)?;
    let mut reader = FactorFormReader {
        fields: confirm::restore_secrets(&context.app.ports, context.request.browser, form_data),
        secret_edits: BTreeMap::new(),
        input_prefixes: Vec::new(),
    };
    let editor = form.editor(&config);
    lookup::resolve_short_names(&context.app.ports, &config, &editor.sections, &mut reader.fields).await;
    let mut next = stored.clone();
    form.read(&mut reader, &config, &mut next);
    let missing = service_secrets::fill_secrets(&context.app.ports, &mut next, stored, &reader.secret_edits);
    for ConfigProblem { field, message } in missing.map_err(AppError::from)? {
        reader.fields.add_problem(&format!("general.factors.{field}"), &message);
    }
    let edit = SubmittedEdit::new(&mut reader.fields, build_change(&config, next))?.allow_merge();
    let inputs = editor.sections.iter().flat_map(|section| &section.inputs);
    let inputs: Vec<_> = inputs.map(|input| input.name.clone()).collect();
    let locate = |problems: Vec<ConfigProblem>| {
        problems.into_iter().map(|problem| reader.locate_problem(problem, &inputs)).collect()
    };
    let menu_path = editor.menu_path;
    editor.save_and_redirect(menu_path, &context, &reader.fields, edit, locate).await
}

/// Removes a provider or an issuer.
pub(super) async fn remove_entry(
    context: AdminContext,
    Path(form_id): Path<String>,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let editor = find_form(&config.general.factors, &form_id, None)?.editor(&config);
    let mut next = config.general.factors.clone();
    match form_id.split_once('-') {
        Some(("provider", name)) => next.providers.retain(|provider| provider.name.as_str() != name),
        Some(("issuer", name)) => next.issuers.retain(|issuer| issuer.name.as_str() != name),
        _ => return Err(AppError::new(ErrorCode::NotFound).into()),
    }
    let note = format!("Removed: {}", editor.title);
    editor.remove(&context, FormReader::new(form_data), build_change(&config, next), &note).await
}

/// Puts an item in the place of the stored one, or at the end. Returns its index.
fn replace_or_push<T>(items: &mut Vec<T>, index: Option<usize>, item: T) -> usize {
    match index.and_then(|index| items.get_mut(index)) {
        Some(stored) => *stored = item,
        None => items.push(item),
    }
    index.unwrap_or(items.len().saturating_sub(1))
}
