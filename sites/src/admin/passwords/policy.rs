//! The form of one password policy. Before it is saved, it can show what the change means for the members of a group.

use super::{PART, change, indexed, rule_form};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{Edit, Editor, Notice};
use crate::admin::form::fields::{Fields, Step};
use crate::admin::form::inputs::{Control, Input, Lookup, Section};
use crate::admin::form::translations::Languages;
use crate::admin::form::{described, lookup, translations};
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, Problem, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::password_policy::{PasswordPolicy, PasswordScope, PolicyMessage, PolicyMode};
use passquorum_domain::ports::{ObjectKind, fresh_uuid};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites_engine::configuration::settings::password as settings;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::passwords::what_if::what_if;

pub(in crate::admin) const NEW: &str = "/admin/passwords/policies/new";
const PLACE: &str = "place";
const WHAT_IF: &str = "what_if";

pub(super) fn path(id: PolicyId) -> String {
    format!("{PART}/policies/{id}")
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

pub(super) fn editor(policy: &PasswordPolicy, config: &RealmConfig, languages: &Languages) -> Editor {
    let place = place_of(config, policy.id);
    let mut first = described::inputs("", settings::POLICY, policy);
    let hint = "1 is the first. Only the first enabled policy that matches a user applies.";
    first.push(Input::number(
        PLACE,
        "Priority",
        hint,
        place.unwrap_or(config.general.passwords.policies.len()) + 1,
    ));
    let mut sections =
        vec![Section::new("Password policy", "Its rules apply in addition to those of the domain.", first)];
    sections.extend(config.user_connections().map(|connection| {
        let at = scope_field(connection.id);
        let scope = policy.scope.iter().find(|scope| scope.connection == connection.id);
        let names = |setting, names: Option<&Vec<DistinguishedName>>| {
            let lines: Vec<_> = names.into_iter().flatten().map(DistinguishedName::as_str).collect();
            described::own(&at, setting, Control::Lines(lines.join("\n")))
        };
        let inputs = vec![
            Input::check(&at, &format!("For users of {}", connection.alias), "", scope.is_some()),
            names(&settings::OUS, scope.map(|scope| &scope.ous)).looking_up(Lookup::ous(connection.id)),
            names(&settings::GROUPS, scope.map(|scope| &scope.groups))
                .looking_up(Lookup::groups(connection.id)),
        ];
        let note = "Enter one name per line. With both OUs and groups, a user needs both.";
        Section::new(format!("Users in {}", connection.alias), note, inputs)
    }));
    let mut sections: Vec<_> = sections.into_iter().map(|section| section.in_tab("Name and users")).collect();
    sections.extend(
        rule_form::sections(&policy.rules, languages).into_iter().map(|section| section.in_tab("Rules")),
    );
    let message = policy.message.clone().unwrap_or_default();
    let mut inputs = vec![described::own("message", &settings::MESSAGE, Control::Line(message.text.clone()))];
    inputs.extend(languages.lines("message.texts", settings::MESSAGE.label, &message.texts));
    inputs.extend(described::inputs("message", &[settings::HIDES_RULES], &message));
    let section = Section::new("Custom message", "", inputs).in_tab("Rules");
    sections.push(if policy.message.is_some() { section } else { section.folded() });
    let hint = "Before anything is saved, you see how many of its members would get which rules.";
    sections.push(Section::new(
        "What would change",
        "",
        vec![
            Input::line(WHAT_IF, "Show the effect on this group", hint, "")
                .looking_up(Lookup::Objects(ObjectKind::Group, None)),
        ],
    ));
    let title =
        place.map_or("New password policy".to_owned(), |_| format!("Password policy {}", policy.name));
    let buttons =
        Vec::from_iter(place.map(|_| (format!("{}/remove", path(policy.id)), "Remove this policy", true)));
    Editor { buttons, ..super::editor(title, path(policy.id), sections) }
}

/// Reads the form back. Also returns the prefix of each rule's inputs.
fn read(
    fields: &mut Fields,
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
        PasswordPolicy { scope, rules, message, ..described::read(fields, "", settings::POLICY, present) },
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

fn parse(id: &str) -> Result<PolicyId, Failure> {
    id.parse().map_err(|_| Failure::new(ErrorCode::NotFound))
}

async fn form(context: &AdminContext, id: PolicyId) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&stored_or_new(&config, id), &config, &Languages::of(&context.app)).show(
        context,
        config.revision,
        Notice::None,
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
    place_of(&*context.config().await?, id).ok_or_else(|| Failure::new(ErrorCode::NotFound))?;
    form(&context, id).await
}

pub(in crate::admin) async fn save(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(posted): Checked,
) -> Result<Response, PageError> {
    let config = context.seen(&posted).await?;
    let present = stored_or_new(&config, parse(&id)?);
    let mut fields = Fields::new(posted);
    let editor = editor(&present, &config, &Languages::of(&context.app));
    lookup::resolve(&context.app.ports, &config, &editor.sections, &mut fields).await;
    let (policy, prefixes) = read(&mut fields, &present, &config);
    let mut next = (*config.general.passwords).clone();
    next.policies.retain(|other| other.id != policy.id);
    let place = fields.number(PLACE, 1_usize).saturating_sub(1).min(next.policies.len());
    next.policies.insert(place, policy.clone());
    let change = change(&config, next);
    let notes = effects(&context, &mut fields, &config, &change).await?;
    let edit = Edit { notes, ..Edit::new(&mut fields, change)?.merging() };
    let located = |problem: Problem| Problem {
        field: input_of(&problem.field, place, &policy, &prefixes).unwrap_or(problem.field),
        ..problem
    };
    editor
        .save_and_go(PART, &context, &fields, edit, |problems| problems.into_iter().map(&located).collect())
        .await
}

/// What the change means for the group that the administrator has named, if any.
async fn effects(
    context: &AdminContext,
    fields: &mut Fields,
    config: &RealmConfig,
    change: &ConfigChange,
) -> Result<Vec<String>, Failure> {
    let typed = fields.text(WHAT_IF);
    let is_asked = !typed.is_empty() && fields.is_readable() && Step::of(fields) == Step::Sent;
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
            fields.refuse(WHAT_IF, &why);
            Vec::new()
        }
    })
}

pub(in crate::admin) async fn remove(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(posted): Checked,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut next = (*config.general.passwords).clone();
    let removed = next
        .policies
        .remove(place_of(&config, parse(&id)?).ok_or_else(|| Failure::new(ErrorCode::NotFound))?);
    let editor = editor(&removed, &config, &Languages::of(&context.app));
    super::propose_removal(&context, editor, posted, change(&config, next)).await
}
