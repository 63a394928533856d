//! The form of one password policy. Before it is saved, it can show what the change means for the members of a group.

use super::{PAGE_PATH, change, indexed, rule_form};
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
use passquorum_domain::ports::{ObjectKind, fresh_uuid};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites_engine::configuration::settings::password as settings;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::passwords::what_if::what_if;

pub(in crate::admin) const NEW_POLICY_PATH: &str = "/admin/passwords/policies/new";
const POSITION_FIELD: &str = "place";
const WHAT_IF_FIELD: &str = "what_if";

pub(super) fn path(id: PolicyId) -> String {
    format!("{PAGE_PATH}/policies/{id}")
}

fn scope_field(connection: ConnectionId) -> String {
    format!("scope.{connection}")
}

fn place_of(config: &RealmConfig, id: PolicyId) -> Option<usize> {
    config.general.passwords.policies.iter().position(|policy| policy.id == id)
}

/// The stored policy, or a new one. As in the replaced product, a new one is for whole domains and is off. It replaces
/// the rules in force, so it begins with them.
fn stored_or_new(config: &RealmConfig, id: PolicyId) -> PasswordPolicy {
    let stored = config.general.passwords.policies.iter().find(|policy| policy.id == id);
    stored.cloned().unwrap_or_else(|| {
        let whole = |connection| PasswordScope { connection, ous: Vec::new(), groups: Vec::new() };
        let scope = config.user_connections().map(|connection| whole(connection.id)).collect();
        let in_force = config.user_connections().find_map(|one| config.general_password_policy(one.id));
        let rules = in_force.map(|policy| policy.rules).unwrap_or_default();
        PasswordPolicy { id, mode: PolicyMode::Off, scope, rules, ..PasswordPolicy::none() }
    })
}

pub(super) fn editor(
    policy: &PasswordPolicy,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> EditForm {
    let place = place_of(config, policy.id);
    let mut first = setting_inputs::inputs("", settings::POLICY_SETTINGS, policy);
    let hint = "1 is the first. Only the first enabled policy that matches a user applies.";
    first.push(EditInput::number(
        POSITION_FIELD,
        "Priority",
        hint,
        place.unwrap_or(config.general.passwords.policies.len()) + 1,
    ));
    let mut sections = vec![FormSection::new(
        "Password policy",
        "Its rules apply in addition to those of the domain.",
        first,
    )];
    sections.extend(config.user_connections().map(|connection| {
        let at = scope_field(connection.id);
        let scope = policy.scope.iter().find(|scope| scope.connection == connection.id);
        let names = |setting, names: Option<&Vec<DistinguishedName>>| {
            let lines: Vec<_> = names.into_iter().flatten().map(DistinguishedName::as_str).collect();
            setting_inputs::own(&at, setting, InputControl::Lines(lines.join("\n")))
        };
        let inputs = vec![
            EditInput::check(&at, &format!("For users of {}", connection.alias), "", scope.is_some()),
            names(&settings::SCOPE_OUS, scope.map(|scope| &scope.ous))
                .looking_up(LookupKind::ous(connection.id)),
            names(&settings::SCOPE_GROUPS, scope.map(|scope| &scope.groups))
                .looking_up(LookupKind::groups(connection.id)),
        ];
        let note = "Enter one name per line. With both OUs and groups, a user needs both.";
        FormSection::new(format!("Users in {}", connection.alias), note, inputs)
    }));
    let mut sections: Vec<_> = sections.into_iter().map(|section| section.in_tab("Name and users")).collect();
    sections.extend(
        rule_form::sections(&policy.rules, languages).into_iter().map(|section| section.in_tab("Rules")),
    );
    let message = policy.message.clone().unwrap_or_default();
    let mut inputs = vec![setting_inputs::own(
        "message",
        &settings::CUSTOM_MESSAGE,
        InputControl::Line(message.text.clone()),
    )];
    inputs.extend(languages.lines("message.texts", settings::CUSTOM_MESSAGE.label, &message.texts));
    inputs.extend(setting_inputs::inputs("message", &[settings::HIDES_RULES], &message));
    let section = FormSection::new("Custom message", "", inputs).in_tab("Rules");
    sections.push(if policy.message.is_some() { section } else { section.folded() });
    let hint = "Before anything is saved, you see how many of its members would get which rules.";
    sections.push(FormSection::new(
        "What would change",
        "",
        vec![
            EditInput::line(WHAT_IF_FIELD, "Show the effect on this group", hint, "")
                .looking_up(LookupKind::Objects(ObjectKind::Group, None)),
        ],
    ));
    let title =
        place.map_or("New password policy".to_owned(), |_| format!("Password policy {}", policy.name));
    let buttons =
        Vec::from_iter(place.map(|_| (format!("{}/remove", path(policy.id)), "Remove this policy", true)));
    EditForm { buttons, ..super::editor(title, path(policy.id), sections) }
}

/// Reads the form back. Also returns the prefix of each rule's inputs.
fn read(
    fields: &mut FormReader,
    present: &PasswordPolicy,
    config: &RealmConfig,
) -> (PasswordPolicy, Vec<String>) {
    let mut scope = Vec::new();
    for connection in config.user_connections().map(|connection| connection.id) {
        let at = scope_field(connection);
        if fields.is_checked(&at) {
            let [ous, groups] =
                ["ous", "groups"].map(|part| fields.distinguished_names(&format!("{at}.{part}")));
            scope.push(PasswordScope { connection, ous, groups });
        }
    }
    let (prefixes, rules) = rule_form::read(fields, &present.rules).into_iter().unzip();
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
            ..setting_inputs::read(fields, "", settings::POLICY_SETTINGS, present)
        },
        prefixes,
    )
}

/// Maps a problem with the policy at this place to its input.
fn input_of(field: &str, place: usize, policy: &PasswordPolicy, prefixes: &[String]) -> Option<String> {
    let (_, path) = indexed(field.strip_prefix("general.passwords.policies")?)
        .filter(|(at, path)| *at == place || *path == "name")?;
    if let Some(rule) = path.strip_prefix("rules") {
        return rule_form::input_of(rule, prefixes);
    }
    let Some((index, part)) = path.strip_prefix("scope").and_then(indexed) else {
        return Some(path.to_owned());
    };
    Some(format!("{}.{}", scope_field(policy.scope.get(index)?.connection), part.split('[').next()?))
}

fn parse(id: &str) -> Result<PolicyId, AppError> {
    id.parse().map_err(|_| AppError::new(ErrorCode::NotFound))
}

async fn form(context: &AdminContext, id: PolicyId) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&stored_or_new(&config, id), &config, &TranslationLanguages::of(&context.app)).show(
        context,
        config.revision,
        PageNotice::None,
    )
}

pub(in crate::admin) async fn new(context: AdminContext) -> Result<Response, PageError> {
    form(&context, PolicyId(fresh_uuid(&*context.app.ports.entropy))).await
}

pub(in crate::admin) async fn show(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let id = parse(&id)?;
    place_of(&*context.config().await?, id).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    form(&context, id).await
}

pub(in crate::admin) async fn save(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(posted): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.seen(&posted).await?;
    let present = stored_or_new(&config, parse(&id)?);
    let mut fields = FormReader::new(posted);
    let editor = editor(&present, &config, &TranslationLanguages::of(&context.app));
    lookup::resolve(&context.app.ports, &config, &editor.sections, &mut fields).await;
    let (policy, prefixes) = read(&mut fields, &present, &config);
    let mut next = (*config.general.passwords).clone();
    next.policies.retain(|other| other.id != policy.id);
    let place = fields.number(POSITION_FIELD, 1_usize).saturating_sub(1).min(next.policies.len());
    next.policies.insert(place, policy.clone());
    let change = change(&config, next);
    let notes = effects(&context, &mut fields, &config, &change).await?;
    let edit = SubmittedEdit { notes, ..SubmittedEdit::new(&mut fields, change)?.merging() };
    let located = |problem: ConfigProblem| ConfigProblem {
        field: input_of(&problem.field, place, &policy, &prefixes).unwrap_or(problem.field),
        ..problem
    };
    editor
        .save_and_go(PAGE_PATH, &context, &fields, edit, |problems| {
            problems.into_iter().map(&located).collect()
        })
        .await
}

/// What the change means for the group that the administrator has named, if any.
async fn effects(
    context: &AdminContext,
    fields: &mut FormReader,
    config: &RealmConfig,
    change: &ConfigChange,
) -> Result<Vec<String>, AppError> {
    let typed = fields.text(WHAT_IF_FIELD);
    let is_asked = !typed.is_empty() && fields.is_readable() && EditStage::of(fields) == EditStage::Submitted;
    let Some(next) = is_asked.then(|| config.with(change.clone()).ok()).flatten() else {
        return Ok(Vec::new());
    };
    let found = match DistinguishedName::parse(&typed) {
        Ok(group) => {
            what_if(&context.app, config, &next, &group).await?.ok_or("no domain has this group".to_owned())
        }
        Err(error) => Err(error.to_string()),
    };
    Ok(match found {
        Ok(effects) if effects.is_empty() => vec![format!("{typed} has no members.")],
        Ok(effects) => effects.iter().map(ToString::to_string).collect(),
        Err(why) => {
            fields.refuse(WHAT_IF_FIELD, &why);
            Vec::new()
        }
    })
}

pub(in crate::admin) async fn remove(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(posted): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut next = (*config.general.passwords).clone();
    let removed = next
        .policies
        .remove(place_of(&config, parse(&id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))?);
    let editor = editor(&removed, &config, &TranslationLanguages::of(&context.app));
    super::propose_removal(&context, editor, posted, change(&config, next)).await
}
