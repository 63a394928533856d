//! The management policies: their list, their forms, their questions and their workflows.

pub(super) mod enforcement_form;
pub(super) mod helpdesk_form;
pub(super) mod helpdesk_workflows;
pub mod methods_form;
pub mod password_form;
pub mod policy_form;
pub(super) mod policy_list;
pub(super) mod questions;
pub(super) mod workflows;

use super::context::AdminContext;
use super::form::edit::{EditForm, EditOutcome, PageNotice, SubmittedEdit, saved};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection};
use super::form::translations::TranslationLanguages;
use super::form::{confirm, lookup, preset};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use methods_form::MethodsContext;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::default_policy;
use passquorum_sites_engine::configuration::save_warnings::is_everybody;
use passquorum_sites_engine::error::AppError;
use policy_form::{blank, located, people, read, read_people, sections};
use std::collections::BTreeSet;

pub(super) const PAGE_PATH: &str = "/admin/policies";

/// The box that puts a new policy before the others.
const INSERT_FIRST_FIELD: &str = "first";
/// A field that the form for a new policy lacks. The form of the previous release has it.
const FULL_FORM_FIELD: &str = "lockout.threshold";

pub(super) fn editor(policy: &ManagementPolicy, config: &RealmConfig, app: &App) -> EditForm {
    let path = format!("{PAGE_PATH}/{}", policy.id);
    EditForm {
        title: config.policy(policy.id).map_or("New policy".to_owned(), |one| format!("Policy {}", one.name)),
        part: PAGE_PATH,
        sections: sections(
            policy,
            config,
            &TranslationLanguages::of(app),
            &MethodsContext::of(&app.ports, config),
        ),
        related: vec![
            (format!("{path}/questions"), "Edit the question list".to_owned()),
            (format!("{path}/workflows"), "Design the workflows".to_owned()),
        ],
        buttons: vec![(format!("{path}/remove"), "Remove this policy", true)],
        action: path,
    }
}

/// The form for a new policy. It asks only for the name, the users, a preset and the place in the order.
fn short_editor(policy: &ManagementPolicy, config: &RealmConfig, app: &App) -> EditForm {
    let mut sections = people(policy, config);
    if app.ports.is_at(FeatureLevel::EIGHTH) {
        sections.push(FormSection::new("Preset", "", vec![preset::input(PolicyPreset::Standard)]));
    }
    let for_all =
        config.policies.iter().find(|one| one.scope.iter().any(|scope| is_everybody(config, scope)));
    let hint = match for_all {
        Some(wide) => format!(
            "The policy {} serves everybody in its domain. After it, the new policy would serve nobody there.",
            wide.name
        ),
        None => "The first matching policy applies.".to_owned(),
    };
    let first =
        EditInput::check(INSERT_FIRST_FIELD, "Put it before the other policies", &hint, for_all.is_some());
    if !config.policies.is_empty() {
        sections.push(FormSection::new("Order", "", vec![first]));
    }
    if let Some(section) = sections.first_mut() {
        "You can change its methods, password rules and workflows once it is saved."
            .clone_into(&mut section.note);
    }
    let title = "New policy".to_owned();
    let action = format!("{PAGE_PATH}/{}", policy.id);
    EditForm { title, part: PAGE_PATH, action, sections, related: Vec::new(), buttons: Vec::new() }
}

/// The policy with this id, or a new policy with this id and default settings.
fn present_or_blank(context: &AdminContext, config: &RealmConfig, id: PolicyId) -> ManagementPolicy {
    config.policy(id).cloned().unwrap_or_else(|| {
        let mut policy = blank(id, || fresh_uuid(&*context.app.ports.entropy));
        // A question that another policy has keeps its id, so that users who move to this policy keep their answers.
        for question in &mut policy.qa.questions {
            let mut known = config.policies.iter().flat_map(|other| &other.qa.questions);
            if let Some(same) = known.find(|known| known.text == question.text && known.kind == question.kind)
            {
                question.clone_from(same);
            }
        }
        policy
    })
}

pub(super) fn parse(id: &str) -> Result<PolicyId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

/// Shows the form for a new policy.
pub(super) async fn new(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = PolicyId(fresh_uuid(&*context.app.ports.entropy));
    short_editor(&present_or_blank(&context, &config, id), &config, &context.app).show(
        &context,
        config.revision,
        PageNotice::None,
    )
}

pub(super) async fn show(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = config.policy(parse(&id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    editor(policy, &config, &context.app).show(&context, config.revision, PageNotice::after(context.saved))
}

/// Saves a new or an existing policy.
pub(super) async fn save(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = parse(&id)?;
    let config = context.seen(&form).await?;
    let present = present_or_blank(&context, &config, id);
    let mut fields = FormReader::new(form);
    let is_short = config.policy(id).is_none() && fields.raw(FULL_FORM_FIELD).is_empty();
    let editor = if is_short {
        short_editor(&present, &config, &context.app)
    } else {
        editor(&present, &config, &context.app)
    };
    if !context.rights.are_full() {
        fields.add_reserved(&editor.sections);
    }
    lookup::resolve(&context.app.ports, &config, &editor.sections, &mut fields).await;
    let factors = default_policy::factors(&context.app.ports, &config);
    let policy = if is_short {
        let mut policy = read_people(&mut fields, &present, &config);
        if let Some(preset) = preset::read(&fields) {
            preset.apply(&mut policy, default_policy::has_passkeys(&factors));
        }
        policy
    } else {
        read(&mut fields, &present, &config, || fresh_uuid(&*context.app.ports.entropy))
    };
    let change = default_policy::change(
        &config,
        policy.clone(),
        factors,
        is_short && fields.is_checked(INSERT_FIRST_FIELD),
    );
    let edit = SubmittedEdit::new(&mut fields, change)?.merging();
    editor.save(&context, &fields, edit, |problems| located(problems, &policy)).await
}

pub(super) async fn remove(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = config.policy(parse(&id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::RemovePolicy(policy.id))?;
    let note = format!("Removed policy {}", policy.name);
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(PAGE_PATH, revision)),
        EditOutcome::Back => {
            editor(policy, &config, &context.app).show(&context, config.revision, PageNotice::None)
        }
        EditOutcome::Unconfirmed(outlook) => {
            let action = format!("{PAGE_PATH}/{}/remove", policy.id);
            confirm::page(&context, PAGE_PATH, &action, &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!("It is still in use, so it was not removed. {}.", problems.join("; "));
            editor(policy, &config, &context.app).refuse(&context, config.revision, why)
        }
        EditOutcome::Stale(_) => {
            let why = "The configuration changed in the meantime, so nothing was removed.".to_owned();
            editor(policy, &config, &context.app).refuse(&context, config.revision, why)
        }
    }
}

/// The items after the first of each kind. An import may add them. The form has no inputs for them and must keep them.
pub(super) fn beyond_the_first<T: Clone, K: Ord>(items: &[T], sort: impl Fn(&T) -> K) -> Vec<T> {
    let mut seen = BTreeSet::new();
    items.iter().filter(|item| !seen.insert(sort(item))).cloned().collect()
}
