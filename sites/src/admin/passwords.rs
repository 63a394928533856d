//! The page *Passwords*: the rules in their order, word lists, the domain controllers, and the rules of one user.

pub(super) mod controllers;
pub(super) mod policy;
pub mod rule_form;
pub(super) mod system_list;
pub(super) mod systems;
pub(super) mod word_lists;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice};
use super::form::fields::FormReader;
use super::form::inputs::FormSection;
use super::form::translations::TranslationLanguages;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::passwords::PasswordSettings;
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::policy::password_policy::{PasswordPolicy, PasswordScope, PolicyMode};
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::controllers::EnforcementStatus;
use passquorum_domain::state::recent_events::EventKind;
use passquorum_sites_engine::locale::{Message, text};
use passquorum_sites_engine::passwords::explanation::{RulesExplanation, explain};
use passquorum_sites_engine::passwords::rule_texts::describe_policy;
use passquorum_sites_engine::visitor::FormData;

pub(super) const PAGE_PATH: &str = "/admin/passwords";
pub(super) const SYSTEMS_PATH: &str = "/admin/passwords/systems";

#[derive(Template)]
#[template(path = "admin/passwords.html")]
struct PasswordsPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    rows: Vec<PasswordPolicyRow>,
    /// The name of each list and the number of its words.
    lists: Vec<(String, usize)>,
    has_windows_domain: bool,
    controllers: Vec<DomainControllers>,
    rules_lookup: Option<RulesLookup>,
}

struct PasswordPolicyRow {
    link: String,
    name: String,
    mode: PolicyMode,
    /// Whether earlier policies are for all of its users.
    is_overridden: bool,
    scope: Vec<String>,
    rules: Vec<String>,
    /// How many passwords it would have refused.
    would_refuse: u64,
}

/// The name whose rules were asked for, with the answer.
struct RulesLookup {
    name: String,
    result: Result<RulesExplanation, Message>,
}

fn describe_scope(config: &RealmConfig, scope: &PasswordScope) -> String {
    let alias = config.connection(scope.connection).map_or("", |connection| &connection.alias);
    let join_names = |names: &[DistinguishedName]| {
        names.iter().map(DistinguishedName::as_str).collect::<Vec<_>>().join(" or ")
    };
    match (scope.ous.as_slice(), scope.groups.as_slice()) {
        ([], []) => format!("All users of {alias}"),
        (ous, []) => format!("Below {}", join_names(ous)),
        ([], groups) => format!("Members of {}", join_names(groups)),
        (ous, groups) => format!("Members of {} below {}", join_names(groups), join_names(ous)),
    }
}

fn policy_rows(config: &RealmConfig, state: &RealmState) -> Vec<PasswordPolicyRow> {
    let row = |policy: &PasswordPolicy, link, scope| PasswordPolicyRow {
        link,
        name: policy.name.clone(),
        mode: policy.mode,
        is_overridden: config.is_overridden(policy),
        scope,
        rules: describe_policy(policy),
        would_refuse: state.recent_events(None, EventKind::WouldBeRefused(policy.id)).count,
    };
    let standalone = config.general.passwords.policies.iter().map(|policy| {
        let scope = policy.scope.iter().map(|scope| describe_scope(config, scope)).collect();
        row(policy, policy::policy_path(policy.id), scope)
    });
    let embedded = config.policies.iter().map(|policy| {
        let scope = vec!["Users of this policy".to_owned()];
        row(&policy.password_policy(), format!("/admin/policies/{}#f-length", policy.id), scope)
    });
    standalone.chain(embedded).collect()
}

/// The CSS class of a controller's badge.
pub(super) fn badge_class(enforcement: &EnforcementStatus) -> &'static str {
    match enforcement {
        EnforcementStatus::Enforces => "good",
        EnforcementStatus::NotProved => "",
        EnforcementStatus::OldRules => "warn",
        EnforcementStatus::DoesNotEnforce | EnforcementStatus::RefusesEverything => "bad",
    }
}

async fn render_page(
    context: &AdminContext,
    status: StatusCode,
    rules_lookup: Option<RulesLookup>,
) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let config = context.config().await?;
    let lists =
        config.general.passwords.word_lists.iter().map(|(name, words)| (name.clone(), words.iter().count()));
    let overview = PasswordsPage {
        page: context.page_layout("Passwords")?,
        menu_path: PAGE_PATH,
        notice: PageNotice::after_save(context.saved_revision),
        rows: policy_rows(&config, &state),
        has_windows_domain: config.windows_domains().next().is_some(),
        lists: lists.collect(),
        controllers: DomainControllers::from_state(&state),
        rules_lookup,
    };
    render_with_status(status, &overview)
}

pub(super) async fn show_overview(context: AdminContext) -> Result<Response, PageError> {
    render_page(&context, StatusCode::OK, None).await
}

/// Shows the rules of one user.
pub(super) async fn show_user_rules(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let name = form.text("name").unwrap_or("").trim();
    let (status, result) = match LoginName::parse(name) {
        Ok(parsed) => (StatusCode::OK, Ok(explain(&context.app.ports, &parsed).await?)),
        Err(_) => (StatusCode::UNPROCESSABLE_ENTITY, Err(text::NAME_INVALID.into())),
    };
    render_page(
        &context,
        status,
        Some(RulesLookup { name: name.chars().take(LoginName::MAX_LEN).collect(), result }),
    )
    .await
}

/// Proposes to remove what `editor` edits.
async fn propose_removal(
    context: &AdminContext,
    editor: EditForm,
    form: FormData,
    change: ConfigChange,
) -> Result<Response, PageError> {
    let note = format!("Removed: {}", editor.title);
    editor.remove(context, FormReader::new(form), change, &note).await
}

/// Every form, for the search. The form for a new policy stands in while there is none.
pub(super) fn edit_forms(config: &RealmConfig, languages: &TranslationLanguages) -> Vec<EditForm> {
    let policies =
        config.general.passwords.policies.iter().map(|policy| policy::edit_form(policy, config, languages));
    let mut editors: Vec<_> = policies.collect();
    if editors.is_empty() {
        editors.push(EditForm {
            action: policy::NEW_POLICY_PATH.to_owned(),
            ..policy::edit_form(&PasswordPolicy::empty(), config, languages)
        });
    }
    editors.extend([word_lists::edit_form(config), controllers::edit_form(config)]);
    editors.extend(systems::edit_forms(config));
    editors
}

fn edit_form(title: impl Into<String>, action: impl Into<String>, sections: Vec<FormSection>) -> EditForm {
    EditForm {
        title: title.into(),
        menu_path: PAGE_PATH,
        action: action.into(),
        sections,
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

fn config_change(config: &RealmConfig, passwords: PasswordSettings) -> ConfigChange {
    ConfigChange::SetGeneral(GeneralSettings { passwords: Box::new(passwords), ..config.general.clone() })
}

/// The index at the start of a path such as `[2].name`, and the rest behind its dot.
fn split_index(path: &str) -> Option<(usize, &str)> {
    let (index, rest) = path.strip_prefix('[')?.split_once(']')?;
    Some((index.parse().ok()?, rest.trim_start_matches('.')))
}
