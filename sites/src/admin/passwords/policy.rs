//! The form of one password policy. Before it is saved, it can show what the change means for the members of a group.

use super::{PAGE_PATH, config_change, rule_form, split_index};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::{EditStage, FormReader};
use crate::admin::form::inputs::{EditInput, FormSection, InputControl, LookupKind};
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::{lookup, setting_inputs, translations};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::password_policy::{PasswordPolicy, PasswordScope, PolicyMessage, PolicyMode};
use passquorum_domain::ports::{ObjectKind, random_uuid};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::passwords::what_if::preview_change;
use passquorum_sites_engine::settings::password as settings;

pub(in crate::admin) const NEW_POLICY_PATH: &str = "/admin/passwords/policies/new";
const POSITION_FIELD: &str = "place";
const WHAT_IF_FIELD: &str = "what_if";

pub(super) fn policy_path(id: PolicyId) -> String {
    format!("{PAGE_PATH}/policies/{id}")
}

fn scope_field(connection: ConnectionId) -> String {
    format!("scope.{connection}")
}

fn policy_index(config: &RealmConfig, id: PolicyId) -> Option<usize> {
    config.general.passwords.policies.iter().position(|policy| policy.id == id)
}

/// The stored policy, or a new one. As in the replaced product, a new one is for whole domains and is off. It replaces
/// the rules in force, so it begins with them.
fn stored_or_new(config: &RealmConfig, id: PolicyId) -> PasswordPolicy {
    let stored = config.general.passwords.policies.iter().find(|policy| policy.id == id);
    stored.cloned().unwrap_or_else(|| {
        let whole_domain = |connection| PasswordScope { connection, ous: Vec::new(), groups: Vec::new() };
        let scope = config.user_connections().map(|connection| whole_domain(connection.id)).collect();
        let effective_policy =
            config.user_connections().find_map(|connection| config.general_password_policy(connection.id));
        let rules = effective_policy.map(|policy| policy.rules).unwrap_or_default();
        PasswordPolicy { id, mode: PolicyMode::Off, scope, rules, ..PasswordPolicy::empty() }
    })
}

pub(super) fn edit_form(
    policy: &PasswordPolicy,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> EditForm {
    let position = policy_index(config, policy.id);
    let mut basic_inputs = setting_inputs::inputs("", settings::POLICY_SETTINGS, policy);
    let hint = "1 is the first. Only the first enabled policy that matches a user applies.";
    basic_inputs.push(EditInput::number(
        POSITION_FIELD,
        "Priority",
        hint,
        position.unwrap_or(config.general.passwords.policies.len()) + 1,
    ));
    let mut sections = vec![FormSection::new(
        "Password policy",
        "Its rules apply in addition to those of the domain.",
        basic_inputs,
    )];
    sections.extend(config.user_connections().map(|connection| {
        let prefix = scope_field(connection.id);
        let scope = policy.scope.iter().find(|scope| scope.connection == connection.id);
        let names = |setting, names: Option<&Vec<DistinguishedName>>| {
            let lines: Vec<_> = names.into_iter().flatten().map(DistinguishedName::as_str).collect();
            setting_inputs::custom_input(&prefix, setting, InputControl::Lines(lines.join("\n")))
        };
        let inputs = vec![
            EditInput::checkbox(&prefix, &format!("For users of {}", connection.alias), "", scope.is_some()),
            names(&settings::SCOPE_OUS, scope.map(|scope| &scope.ous))
                .with_lookup(LookupKind::ous(connection.id)),
            names(&settings::SCOPE_GROUPS, scope.map(|scope| &scope.groups))
                .with_lookup(LookupKind::groups(connection.id)),
        ];
        let note = "If you choose both OUs and groups, a user must match both.";
        FormSection::new(format!("Users in {}", connection.alias), note, inputs)
    }));
    let mut sections: Vec<_> = sections.into_iter().map(|section| section.in_tab("Name and users")).collect();
    sections.extend(
        rule_form::sections(rule_form::RuleOwner::PasswordPolicy, &policy.rules, languages)
            .into_iter()
            .map(|section| section.in_tab("Rules")),
    );
    let message = policy.message.clone().unwrap_or_default();
    let mut inputs = vec![setting_inputs::custom_input(
        "message",
        &settings::CUSTOM_MESSAGE,
        InputControl::Line(message.text.clone()),
    )];
    inputs.extend(languages.line_inputs("message.texts", settings::CUSTOM_MESSAGE.label, &message.texts));
    inputs.extend(setting_inputs::inputs("message", &[settings::HIDES_RULES], &message));
    let section = FormSection::new("Custom message", "", inputs).in_tab("Rules");
    sections.push(if policy.message.is_some() { section } else { section.collapsible() });
    let hint = "Before anything is saved, you see how many of the group's members would get which rules.";
    sections.push(FormSection::new(
        "What would change",
        "",
        vec![
            EditInput::line(WHAT_IF_FIELD, "Show the effect on this group", hint, "")
                .with_lookup(LookupKind::Objects(ObjectKind::Group, None)),
        ],
    ));
    let title =
        position.map_or("New password policy".to_owned(), |_| format!("Password policy {}", policy.name));
    let buttons = Vec::from_iter(
        position.map(|_| (format!("{}/remove", policy_path(policy.id)), "Remove this policy", true)),
    );
    EditForm { buttons, ..super::edit_form(title, policy_path(policy.id), sections) }
}

/// Reads the form back. Also returns the prefix of each rule's inputs.
fn read_policy(
    fields: &mut FormReader,
    current: &PasswordPolicy,
    config: &RealmConfig,
) -> (PasswordPolicy, Vec<String>) {
    let mut scope = Vec::new();
    for connection in config.user_connections().map(|connection| connection.id) {
        let prefix = scope_field(connection);
        if fields.is_checked(&prefix) {
            let [ous, groups] =
                ["ous", "groups"].map(|part| fields.distinguished_names(&format!("{prefix}.{part}")));
            scope.push(PasswordScope { connection, ous, groups });
        }
    }
    let (prefixes, rules) = rule_form::read_rules(fields, &current.rules).into_iter().unzip();
    let message = PolicyMessage {
        text: fields.text("message.text"),
        texts: translations::read(fields, "message.texts"),
        hides_rules: fields.is_checked("message.hides_rules"),
    };
    let message = (message != PolicyMessage::default()).then_some(message);
    (
        PasswordPolicy {
            scope,
            rules,
            message,
            ..setting_inputs::read(fields, "", settings::POLICY_SETTINGS, current)
        },
        prefixes,
    )
}

/// Maps a problem with the policy at this place to its input.
fn input_name(field: &str, position: usize, policy: &PasswordPolicy, prefixes: &[String]) -> Option<String> {
    let (_, path) = split_index(field.strip_prefix("general.passwords.policies")?)
        .filter(|(index, path)| *index == position || *path == "name")?;
    if let Some(rule) = path.strip_prefix("rules") {
        return rule_form::input_name(rule, prefixes);
    }
    let Some((index, part)) = path.strip_prefix("scope").and_then(split_index) else {
        return Some(path.to_owned());
    };
    Some(format!("{}.{}", scope_field(policy.scope.get(index)?.connection), part.split('[').next()?))
}

fn parse_id(id: &str) -> Result<PolicyId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

async fn render_form(context: &AdminContext, id: PolicyId) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&stored_or_new(&config, id), &config, &TranslationLanguages::from_app(&context.app)).show(
        context,
        config.revision,
        PageNotice::None,
    )
}

pub(in crate::admin) async fn show_new_form(context: AdminContext) -> Result<Response, PageError> {
    render_form(&context, PolicyId(random_uuid(&*context.app.ports.entropy))).await
}

pub(in crate::admin) async fn show_form(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let id = parse_id(&id)?;
    policy_index(&*context.config().await?, id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    render_form(&context, id).await
}

pub(in crate::admin) async fn submit_form(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let current = stored_or_new(&config, parse_id(&id)?);
    let mut fields = FormReader::new(form);
    let editor = edit_form(&current, &config, &TranslationLanguages::from_app(&context.app));
    lookup::resolve_short_names(&context.app.ports, &config, &editor.sections, &mut fields).await;
    let (policy, prefixes) = read_policy(&mut fields, &current, &config);
    let mut next = (*config.general.passwords).clone();
    next.policies.retain(|other| other.id != policy.id);
    let position = fields.number(POSITION_FIELD, 1_usize).saturating_sub(1).min(next.policies.len());
    next.policies.insert(position, policy.clone());
    let change = config_change(&config, next);
    let notes = preview_effects(&context, &mut fields, &config, &change).await?;
    let edit = SubmittedEdit { notes, ..SubmittedEdit::new(&mut fields, change)?.allow_merge() };
    let locate_problem = |problem: ConfigProblem| ConfigProblem {
        field: input_name(&problem.field, position, &policy, &prefixes).unwrap_or(problem.field),
        ..problem
    };
    editor
        .save_and_redirect(PAGE_PATH, &context, &fields, edit, |problems| {
            problems.into_iter().map(&locate_problem).collect()
        })
        .await
}

/// What the change means for the group that the administrator has named, if any.
async fn preview_effects(
    context: &AdminContext,
    fields: &mut FormReader,
    config: &RealmConfig,
    change: &ConfigChange,
) -> Result<Vec<String>, AppError> {
    let group_name = fields.text(WHAT_IF_FIELD);
    let is_requested =
        !group_name.is_empty() && fields.is_valid() && EditStage::from_form(fields) == EditStage::Submitted;
    let Some(next) = is_requested.then(|| config.with_change(change.clone()).ok()).flatten() else {
        return Ok(Vec::new());
    };
    let result = match DistinguishedName::parse(&group_name) {
        Ok(group) => preview_change(&context.app, config, &next, &group)
            .await?
            .ok_or("no domain has this group".to_owned()),
        Err(error) => Err(error.to_string()),
    };
    Ok(match result {
        Ok(effects) if effects.is_empty() => vec![format!("{group_name} has no members.")],
        Ok(effects) => effects.iter().map(ToString::to_string).collect(),
        Err(message) => {
            fields.add_problem(WHAT_IF_FIELD, &message);
            Vec::new()
        }
    })
}

pub(in crate::admin) async fn delete_policy(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut next = (*config.general.passwords).clone();
    let removed = next
        .policies
        .remove(policy_index(&config, parse_id(&id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))?);
    let editor = edit_form(&removed, &config, &TranslationLanguages::from_app(&context.app));
    super::propose_removal(&context, editor, form, config_change(&config, next)).await
}
