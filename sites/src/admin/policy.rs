//! The management policies: their list, their forms, their questions and their workflows.

pub(super) mod enforcement_form;
pub(super) mod helpdesk_form;
pub(super) mod helpdesk_workflows;
pub mod methods_form;
pub mod policy_form;
pub(super) mod policy_list;
mod preset_comparison;
pub(super) mod questions;
pub(super) mod workflows;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection};
use super::form::translations::TranslationLanguages;
use super::form::{lookup, preset};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use methods_form::MethodsContext;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::save_warnings::covers_all_users;
use passquorum_sites_engine::configuration::{default_policy, safeguards};
use passquorum_sites_engine::error::AppError;
use policy_form::{locate_problems, new_policy, read_name_and_scope, read_policy, scope_sections, sections};
use std::collections::BTreeSet;

pub(super) const PAGE_PATH: &str = "/admin/policies";

/// The box that puts a new policy before the others.
const INSERT_FIRST_FIELD: &str = "first";

pub(super) fn edit_form(policy: &ManagementPolicy, config: &RealmConfig, app: &App) -> EditForm {
    let path = format!("{PAGE_PATH}/{}", policy.id);
    let questions_link =
        policy.uses_questions().then(|| (format!("{path}/questions"), "Edit the question list".to_owned()));
    let workflows_link = (format!("{path}/workflows"), "Design the workflows".to_owned());
    let safeguards_link =
        (format!("/admin/safeguards/{}", policy.id), "Safeguards of this policy".to_owned());
    EditForm {
        title: config
            .policy(policy.id)
            .map_or("New policy".to_owned(), |stored| format!("Policy {}", stored.name)),
        menu_path: PAGE_PATH,
        sections: sections(
            policy,
            config,
            &TranslationLanguages::from_app(app),
            &MethodsContext::new(&app.ports, config),
        ),
        related_links: questions_link.into_iter().chain([safeguards_link, workflows_link]).collect(),
        buttons: vec![(format!("{path}/remove"), "Remove this policy", true)],
        action: path,
    }
}

/// The form for a new policy. It asks only for the name, the users, a preset and the place in the order.
fn creation_form(policy: &ManagementPolicy, config: &RealmConfig) -> EditForm {
    let mut sections = scope_sections(policy, config);
    sections.push(FormSection::new("Preset", "", vec![preset::input(PolicyPreset::Standard)]));
    let catch_all = config
        .policies
        .iter()
        .find(|stored| stored.scope.iter().any(|scope| covers_all_users(config, scope)));
    let hint = match catch_all {
        Some(catch_all) => format!(
            "The policy {} serves everybody in its domain. If placed after that policy, the new policy would serve nobody there.",
            catch_all.name
        ),
        None => "The first matching policy applies. If placed first, the new policy takes its users from all other policies, even stricter ones. If placed last, it serves only users whom no other policy serves.".to_owned(),
    };
    let insert_first =
        EditInput::checkbox(INSERT_FIRST_FIELD, "Put it before the other policies", &hint, true);
    if !config.policies.is_empty() {
        sections.push(FormSection::new("Order", "", vec![insert_first]));
    }
    if let Some(section) = sections.first_mut() {
        "You can change its methods, password rules and workflows once it is saved."
            .clone_into(&mut section.note);
    }
    let title = "New policy".to_owned();
    let action = format!("{PAGE_PATH}/{}", policy.id);
    EditForm { title, menu_path: PAGE_PATH, action, sections, related_links: Vec::new(), buttons: Vec::new() }
}

/// The policy with this id, or a new policy with this id and default settings.
fn stored_or_new(context: &AdminContext, config: &RealmConfig, id: PolicyId) -> ManagementPolicy {
    config.policy(id).cloned().unwrap_or_else(|| {
        let mut policy = new_policy(id, || random_uuid(&*context.app.ports.entropy));
        // A question that another policy has keeps its id, so that users who move to this policy keep their answers.
        for question in &mut policy.qa.questions {
            let mut existing = config.policies.iter().flat_map(|other| &other.qa.questions);
            if let Some(same) =
                existing.find(|existing| existing.text == question.text && existing.kind == question.kind)
            {
                question.clone_from(same);
            }
        }
        policy
    })
}

pub(super) fn parse_policy_id(id: &str) -> Result<PolicyId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

pub(super) fn find_policy<'c>(config: &'c RealmConfig, id: &str) -> Result<&'c ManagementPolicy, AppError> {
    config.policy(parse_policy_id(id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

/// Shows the form for a new policy.
pub(super) async fn show_new_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = PolicyId(random_uuid(&*context.app.ports.entropy));
    creation_form(&stored_or_new(&context, &config, id), &config).show(
        &context,
        config.revision,
        PageNotice::None,
    )
}

pub(super) async fn show_form(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = find_policy(&config, &id)?;
    edit_form(policy, &config, &context.app).show(
        &context,
        config.revision,
        PageNotice::after_save(context.saved_revision),
    )
}

/// Saves a new or an existing policy.
pub(super) async fn submit_form(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let id = parse_policy_id(&id)?;
    let config = context.base_config(&form).await?;
    let current = stored_or_new(&context, &config, id);
    let mut fields = FormReader::new(form);
    let is_creation_form = config.policy(id).is_none();
    let editor = if is_creation_form {
        creation_form(&current, &config)
    } else {
        edit_form(&current, &config, &context.app)
    };
    if !context.rights.is_full() {
        fields.add_read_only_values(&editor.sections);
    }
    lookup::resolve_short_names(&context.app.ports, &config, &editor.sections, &mut fields).await;
    let factors = default_policy::factors_for_first_node(&context.app.ports, &config);
    let mut safeguards_note = None;
    let policy = if is_creation_form {
        let mut policy = read_name_and_scope(&mut fields, &current, &config);
        preset::read(&fields).unwrap_or(PolicyPreset::Standard).set_up(&mut policy, factors.has_passkeys());
        safeguards_note = safeguards::inherit(&context.app.ports, &config, &mut policy);
        policy
    } else {
        read_policy(&mut fields, &current, &config, || random_uuid(&*context.app.ports.entropy))
    };
    let change = default_policy::change_to_save(
        &config,
        policy.clone(),
        factors,
        is_creation_form && fields.is_checked(INSERT_FIRST_FIELD),
    );
    let mut edit = SubmittedEdit::new(&mut fields, change)?.allow_merge();
    edit.notes.extend(safeguards_note);
    editor.save(&context, &fields, edit, |problems| locate_problems(problems, &policy)).await
}

pub(super) async fn delete_policy(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = find_policy(&config, &id)?;
    let note = format!("Removed policy {}", policy.name);
    let editor = edit_form(policy, &config, &context.app);
    editor.remove(&context, FormReader::new(form), ConfigChange::RemovePolicy(policy.id), &note).await
}

/// The items after the first of each kind. An import may add them. The form has no inputs for them and must keep them.
pub(super) fn duplicates_by_key<T: Clone, K: Ord>(items: &[T], key: impl Fn(&T) -> K) -> Vec<T> {
    let mut seen = BTreeSet::new();
    items.iter().filter(|item| !seen.insert(key(item))).cloned().collect()
}
