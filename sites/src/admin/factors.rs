//! The page *Factors*: an overview of the settings for factors and for the sign-in of staff, and one form for each part.

mod issuer;
pub(super) mod passcode;
mod provider;
mod radius;
mod sites;
mod staff;
pub(super) mod test_page;

use super::context::AdminContext;
use super::form::edit::{EditForm, EditOutcome, PageNotice, SubmittedEdit, saved};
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
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites_engine::configuration::service_secrets::{self, PlaintextSecret, SecretEdit};
use passquorum_sites_engine::configuration::settings::Setting;
use passquorum_sites_engine::error::AppError;
use serde::Serialize;
use std::collections::BTreeMap;

pub(super) const PAGE_PATH: &str = "/admin/factors";

/// The form for one part of the settings.
trait FactorSettingsForm: Send + Sync {
    fn editor(&self, config: &RealmConfig) -> EditForm;

    /// Writes what was entered into `next`, which starts as the present settings.
    fn read(&self, reading: &mut FactorFormReader, config: &RealmConfig, next: &mut FactorSettings);
}

/// A form while it is read.
struct FactorFormReader {
    fields: FormReader,
    level: FeatureLevel,
    /// The secrets that were typed or removed, by their paths below the settings.
    entered: BTreeMap<String, SecretEdit>,
    /// Paths below the settings, each with the prefix of its inputs. The first one that fits applies.
    places: Vec<(String, String)>,
}

impl FactorFormReader {
    /// Reads the secret of the server, provider or issuer at `path`, whose inputs begin with `at`.
    fn secret(&mut self, path: String, at: &str, setting: &Setting) {
        let input = format!("{at}.{}", setting.field);
        let field = format!("{path}.{}", setting.field);
        let typed = self.fields.raw(&input);
        if !typed.is_empty() {
            match PlaintextSecret::parse(typed.to_owned()) {
                Ok(clear) => drop(self.entered.insert(field, SecretEdit::Set(clear))),
                Err(error) => self.fields.refuse(&input, &error.to_string()),
            }
        } else if self.fields.is_checked(&format!("{at}.{REMOVE_SECRET_FIELD}")) {
            self.entered.insert(field, SecretEdit::Remove);
        }
        self.places.push((path, at.to_owned()));
    }

    /// Maps a problem of the configuration to one of these inputs.
    fn located(&self, problem: ConfigProblem, inputs: &[String]) -> ConfigProblem {
        let Some(path) = problem.field.strip_prefix("general.factors.") else { return problem };
        let moved =
            self.places.iter().find_map(|(from, at)| Some(format!("{at}{}", path.strip_prefix(from)?)));
        let moved = moved.unwrap_or_else(|| path.to_owned());
        let list = moved.rsplit_once('[').map_or(moved.as_str(), |(list, _)| list);
        let is_within = |input: &&String| {
            input.strip_prefix(list).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        match inputs.iter().find(|input| **input == moved).or_else(|| inputs.iter().find(is_within)) {
            Some(input) => ConfigProblem { field: input.clone(), ..problem },
            None => problem,
        }
    }
}

/// The box that removes a stored secret.
const REMOVE_SECRET_FIELD: &str = "without_secret";

/// The inputs of settings, with the input of their secret in its place.
fn with_secret(at: &str, settings: &[Setting], secret: &Setting, object: &impl Serialize) -> Vec<EditInput> {
    let inputs = |setting: &Setting| match setting.field == secret.field {
        true => vec![setting_inputs::own(at, setting, InputControl::Secret(None))],
        false => setting_inputs::inputs(at, &[*setting], object),
    };
    settings.iter().flat_map(inputs).collect()
}

fn without_secret(at: &str) -> EditInput {
    EditInput::check(format!("{at}.{REMOVE_SECRET_FIELD}"), "Remove the stored secret", "", false)
}

fn editor(title: impl Into<String>, action: String, sections: Vec<FormSection>) -> EditForm {
    EditForm {
        title: title.into(),
        part: PAGE_PATH,
        action,
        sections,
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

/// The form that a path below [`PAGE_PATH`] stands for. A new provider starts from the template in the query.
fn form_at(
    settings: &FactorSettings,
    part: &str,
    query: Option<&str>,
) -> Result<Box<dyn FactorSettingsForm>, AppError> {
    let form: Option<Box<dyn FactorSettingsForm>> = match part.split_once('-') {
        None if part == "sites" => Some(Box::new(sites::SitesForm)),
        None if part == "radius" => Some(Box::new(radius::RadiusForm)),
        None if part == "staff" => Some(Box::new(staff::StaffSignInForm)),
        Some(("new", "provider")) => {
            let key = query.and_then(|query| query.strip_prefix("template="));
            provider::ProviderForm::new(key).map(|form| Box::new(form) as _)
        }
        Some(("new", "issuer")) => issuer::IssuerForm::new().map(|form| Box::new(form) as _),
        Some(("provider", name)) => {
            provider::ProviderForm::of(settings, name).map(|form| Box::new(form) as _)
        }
        Some(("issuer", name)) => issuer::IssuerForm::of(settings, name).map(|form| Box::new(form) as _),
        _ => None,
    };
    form.ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

/// Every form, for the search. The forms for a new provider and a new issuer stand in while there is none.
pub(super) fn editors(config: &RealmConfig) -> Vec<EditForm> {
    let settings = &config.general.factors;
    let mut parts = ["sites", "radius", "staff"].map(str::to_owned).to_vec();
    parts.extend(settings.providers.iter().map(|provider| format!("provider-{}", provider.name)));
    parts.extend(settings.issuers.iter().map(|issuer| format!("issuer-{}", issuer.name)));
    parts.extend(settings.providers.is_empty().then(|| "new-provider".to_owned()));
    parts.extend(settings.issuers.is_empty().then(|| "new-issuer".to_owned()));
    parts.iter().filter_map(|part| Some(form_at(settings, part, None).ok()?.editor(config))).collect()
}

#[derive(Template)]
#[template(path = "admin/factors.html")]
struct FactorsPage<'s> {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    settings: &'s FactorSettings,
    /// The factors that policies can use.
    available: Vec<String>,
    staff: Vec<String>,
    findings: Vec<Finding>,
    templates: [ProviderTemplate; ProviderTemplate::ALL.len()],
}

pub(super) async fn overview(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let settings = &*config.general.factors;
    render(&FactorsPage {
        page: context.page("Factors")?,
        part: PAGE_PATH,
        notice: PageNotice::after(context.saved),
        settings,
        available: settings.available().iter().map(|factor| settings.label(factor)).collect(),
        staff: staff::in_words(&config),
        findings: projections::factors::findings(&context.app.ports.consensus.local()),
        templates: ProviderTemplate::ALL,
    })
}

pub(super) async fn show(
    context: AdminContext,
    Path(part): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let form = form_at(&config.general.factors, &part, uri.query())?;
    form.editor(&config).show(&context, config.revision, PageNotice::None)
}

fn change(config: &RealmConfig, factors: Box<FactorSettings>) -> ConfigChange {
    ConfigChange::SetGeneral(GeneralSettings { factors, ..config.general.clone() })
}

pub(super) async fn save(
    context: AdminContext,
    Path(part): Path<String>,
    CsrfCheckedForm(posted): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.seen(&posted).await?;
    let stored = &config.general.factors;
    let form = form_at(stored, &part, None)?;
    let level = context.app.ports.consensus.local().level();
    let mut reading = FactorFormReader {
        fields: confirm::opened(&context.app.ports, context.visit.browser, posted),
        level,
        entered: BTreeMap::new(),
        places: Vec::new(),
    };
    let editor = form.editor(&config);
    lookup::resolve(&context.app.ports, &config, &editor.sections, &mut reading.fields).await;
    let mut next = stored.clone();
    form.read(&mut reading, &config, &mut next);
    let missing = service_secrets::fill(&context.app.ports, &mut next, stored, &reading.entered);
    for ConfigProblem { field, message } in missing.map_err(AppError::from)? {
        reading.fields.refuse(&format!("general.factors.{field}"), &message);
    }
    let edit = SubmittedEdit::new(&mut reading.fields, change(&config, next))?.merging();
    let inputs = editor.sections.iter().flat_map(|section| &section.inputs);
    let inputs: Vec<_> = inputs.map(|input| input.name.clone()).collect();
    let locate = |problems: Vec<ConfigProblem>| {
        problems.into_iter().map(|one| reading.located(one, &inputs)).collect()
    };
    editor.save_and_go(PAGE_PATH, &context, &reading.fields, edit, locate).await
}

/// Removes a provider or an issuer.
pub(super) async fn remove(
    context: AdminContext,
    Path(part): Path<String>,
    CsrfCheckedForm(posted): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let editor = form_at(&config.general.factors, &part, None)?.editor(&config);
    let mut next = config.general.factors.clone();
    match part.split_once('-') {
        Some(("provider", name)) => next.providers.retain(|provider| provider.name.as_str() != name),
        Some(("issuer", name)) => next.issuers.retain(|issuer| issuer.name.as_str() != name),
        _ => return Err(AppError::new(ErrorCode::NotFound).into()),
    }
    let mut fields = FormReader::new(posted);
    let edit = SubmittedEdit::new(&mut fields, change(&config, next))?;
    let note = format!("Removed: {}", editor.title);
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(PAGE_PATH, revision)),
        EditOutcome::Back => editor.show(&context, config.revision, PageNotice::None),
        EditOutcome::Unconfirmed(outlook) => {
            let action = format!("{}/remove", editor.action);
            confirm::page(&context, PAGE_PATH, &action, &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(problems) => {
            let places: Vec<_> = problems.into_iter().map(|problem| problem.field).collect();
            let why = format!("It was not removed, because these settings need it: {}.", places.join(", "));
            editor.refuse(&context, config.revision, why)
        }
        EditOutcome::Stale(now) => {
            let why = "The configuration changed in the meantime, so nothing was removed.".to_owned();
            editor.refuse(&context, now.revision, why)
        }
    }
}

/// Puts an item in the place of the stored one, or at the end. Returns its index.
fn put<T>(items: &mut Vec<T>, place: Option<usize>, item: T) -> usize {
    match place.and_then(|place| items.get_mut(place)) {
        Some(stored) => *stored = item,
        None => items.push(item),
    }
    place.unwrap_or(items.len().saturating_sub(1))
}
