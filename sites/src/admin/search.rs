//! Finds a setting by its name or description. Each search builds the forms and uses them as its index, so it knows
//! exactly their fields. It does not search their values. The page also shows the best sections of the manual.

use super::context::AdminContext;
use super::directory::connections;
use super::form::edit::EditForm;
use super::form::inputs::element_id;
use super::form::translations::TranslationLanguages;
use super::general::branding;
use super::mail::email_texts;
use super::manual::search::{ManualResult, STOP_WORDS, find_sections, is_for_developers};
use super::policy::questions;
use super::{designer, factors, general, mail, menu, policy, roles, safeguards, webhooks};
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_sites_engine::activity;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::safeguards::Safeguard;
use passquorum_sites_engine::visitor::FormData;
use passquorum_text::fold_accents;

/// The most results that the page shows.
const MAX_RESULTS: usize = 50;
const MAX_MANUAL_RESULTS: usize = 3;
/// A query is cut to this many characters.
const MAX_QUERY_LEN: usize = 100;

#[derive(Template)]
#[template(path = "admin/search.html")]
struct SettingSearchPage {
    page: PageLayout,
    menu_path: &'static str,
    query: String,
    manual_results: Vec<ManualResult>,
    /// Each setting, with the same setting on other forms.
    results: Vec<(SettingRow, Vec<SettingRow>)>,
    /// The number of results that are not shown.
    omitted_count: usize,
}

/// One setting of one form.
struct SettingRow {
    /// The page, and the field on it.
    link: String,
    form: String,
    section: String,
    label: String,
    hint: String,
    name: String,
}

/// Words that people use, and the words of the forms that they mean.
const SYNONYMS: [(&[&str], &[&str]); 17] = [
    (&["exclude", "excluded", "deny"], &["denied", "excluded"]),
    (&["email", "emails", "e-mail"], &["mail"]),
    (&["smtp", "relay", "exchange"], &["mail servers"]),
    (&["timeout", "time-out", "idle"], &["session", "time to answer"]),
    (&["branding", "brand", "theme", "design"], &["looks"]),
    (&["color", "colors", "colour"], &["colours"]),
    (
        &["ban", "banned", "block", "blocked", "blacklist", "forbid", "forbidden"],
        &["words to refuse", "dictionary", "word lists"],
    ),
    (&["recaptcha", "bot", "bots"], &["captcha"]),
    (&["min", "shortest"], &["minimum"]),
    (&["max", "longest"], &["maximum"]),
    (&["mfa", "2fa", "otp", "totp"], &["factor", "factors"]),
    (&["sso", "oidc", "openid"], &["issuers", "kerberos"]),
    (&["ldap", "ldaps", "dc"], &["controllers"]),
    (&["login", "logon"], &["logon", "sign in"]),
    (&["admin", "admins", "permission", "permissions"], &["administrators", "roles"]),
    (&["passcode", "passcodes"], &["temporary access code", "temporary access codes"]),
    (&["organization", "company"], &["organisation"]),
];

/// Jobs whose usual name is on no form: label, place, link, and other words for it.
const TOPICS: &[[&str; 4]] = &[
    [
        "Company network (office network)",
        "General",
        "/admin/general#f-general-inside-networks",
        "vpn lan inside",
    ],
    ["Someone has left the company", "Find a user", "/admin/users", "leaver offboarding"],
    ["Erase a leaver", "Users", "/admin/personal-data", "delete remove forget user person employee gdpr"],
    ["List of administrators", "Access", "/admin/administrators", "who which people members operators"],
    ["Find a ticket number", "Audit", "/admin/audit", "incident reference"],
    ["Show a maintenance notice", "Languages", "/admin/languages", "banner announcement start page"],
    [
        "Stop a node to patch it",
        "Cluster",
        "/admin/nodes#patching",
        "server patching patches updates reboot restart maintenance",
    ],
    [
        "Certificates and expiry dates",
        "Cluster",
        "/admin/nodes#expiry",
        "tls ssl expires expiration validity",
    ],
    ["Backups", "Dashboard", "/admin/#backups", "back up schedule restore"],
    ["Undo a change", "History", "/admin/history", "revert rollback roll back revision"],
    ["Who changed a setting", "History", "/admin/history", "settings configuration"],
    ["Add a node", "Cluster", "/admin/nodes#add-node", "join voter cluster"],
    ["Unregistered users", "Reports", "/admin/reports/show?report=must-register", "not registered invite"],
    ["Who reset a password", "Reports", "/admin/reports/show?report=resets", ""],
    [
        "Give users more time to register",
        "Reports",
        "/admin/reports/show?report=must-register",
        "extend new registration deadline",
    ],
    [
        "Users unable to reset from home",
        "Reports",
        "/admin/reports/show?report=must-register",
        "who cannot outside remote",
    ],
    ["Send the audit log to a SIEM or syslog server", "Webhooks", "/admin/webhooks", "logs splunk sentinel"],
    ["Text messages (SMS) and calls", "Strong methods", "/admin/factors", "phone mobile gateway"],
    [
        "MFA for administrators and operators",
        "Admin and Helpdesk sign-in",
        "/admin/factors/staff",
        "2fa totp multi-factor two-factor",
    ],
    [
        "Single sign-on (SSO) for administrators",
        "Admin and Helpdesk sign-in",
        "/admin/factors/staff",
        "kerberos",
    ],
    ["Identity providers for SSO", "Strong methods", "/admin/factors", "single sign-on oidc openid entra"],
];

/// The same for each policy: label, page, field, and other words.
const POLICY_TOPICS: [[&str; 4]; 3] = [
    [
        "Tries before a lockout",
        policy::PAGE_PATH,
        "lockout.threshold",
        "attempts retries wrong mistyped codes",
    ],
    [
        "Approval for callers without a method",
        safeguards::PAGE_PATH,
        "safeguards.approvers.staff",
        "second person four eyes",
    ],
    [
        "More methods outside the company network",
        safeguards::PAGE_PATH,
        "safeguards.outside_methods",
        "from home remote office",
    ],
];

fn topic_rows(config: &RealmConfig) -> Vec<SettingRow> {
    let mut rows: Vec<SettingRow> = Vec::new();
    for connection in &config.connections {
        let link = format!("/admin/connections/{}#{}", connection.id, element_id("bind_password"));
        rows.push(SettingRow::from_topic([
            "Service account",
            &connection.alias,
            &link,
            "bind user password access",
        ]));
    }
    for policy in &config.policies {
        let link = format!("{}/{}#{}", policy::PAGE_PATH, policy.id, element_id("methods.offered.app"));
        rows.push(SettingRow::from_topic(["The weakest way in", &policy.name, &link, "attacker risk"]));
        for [label, page, field, words] in POLICY_TOPICS {
            let link = format!("{page}/{}#{}", policy.id, element_id(field));
            rows.push(SettingRow::from_topic([label, &policy.name, &link, words]));
        }
        let label = "MFA for users: authenticator app (TOTP), passkey (FIDO2)";
        rows.push(SettingRow::from_topic([
            label,
            &policy.name,
            &link,
            "2fa otp webauthn multi-factor two-factor",
        ]));
    }
    rows.extend(TOPICS.iter().copied().map(SettingRow::from_topic));
    for safeguard in Safeguard::ALL {
        let link = format!("{}#{}", safeguards::PAGE_PATH, safeguard.name);
        let row = SettingRow::from_topic([safeguard.title, "Safeguards", &link, safeguard.name]);
        rows.push(SettingRow { hint: safeguard.effect.to_owned(), ..row });
    }
    for section in menu::SECTIONS {
        for &(link, label) in section.pages {
            if rows.iter().all(|row| row.label != label) {
                rows.push(SettingRow::from_topic([label, section.label, link, ""]));
            }
        }
    }
    rows
}

/// A text in small letters, with one space before, between and after its words.
fn normalize(text: &str) -> String {
    let text = fold_accents(text);
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" "))
}

/// A typed word, its plural and its synonyms, each [`normalize`].
fn expand_synonyms(word: &str) -> Vec<String> {
    let word = fold_accents(word);
    let entries = SYNONYMS.iter().filter(|(terms, _)| terms.contains(&word.as_str()));
    let synonyms = entries.flat_map(|(_, synonyms)| synonyms.iter().copied());
    let plural = format!("{word}s");
    [word.as_str(), plural.as_str()].into_iter().chain(synonyms).map(normalize).collect()
}

impl SettingRow {
    fn from_topic(topic: [&str; 4]) -> Self {
        let [label, form, link, name] = topic.map(str::to_owned);
        Self { link, form, section: String::new(), label, hint: String::new(), name }
    }

    /// How badly it fits, or `None` if a word is missing. Whole words come before parts of words. Among either, the
    /// label comes first, then the place of the setting, then its description.
    fn rank(&self, words: &[Vec<String>]) -> Option<usize> {
        let texts =
            [&self.label, &self.name, &self.section, &self.form, &self.hint].map(|text| normalize(text));
        let rank_word = |variants: &Vec<String>| {
            let whole_word_rank =
                texts.iter().position(|text| variants.iter().any(|word| text.contains(word)));
            let term = variants.first().map(|word| word.trim()).filter(|word| !word.is_empty())?;
            whole_word_rank.or_else(|| Some(texts.len() + texts.iter().position(|text| text.contains(term))?))
        };
        words.iter().map(rank_word).sum()
    }
}

/// The activities that a policy's workflows could have. Settings of an unused activity are on no form.
fn activity_rows(policy: &ManagementPolicy) -> impl Iterator<Item = SettingRow> {
    let link = format!("{}/{}/workflows", policy::PAGE_PATH, policy.id);
    let form = format!("Workflows of {}", policy.name);
    let kinds: Vec<_> = activity::kinds().iter().map(activity::descriptor).collect();
    kinds.into_iter().map(move |kind| SettingRow {
        link: link.clone(),
        form: form.clone(),
        section: "Activities to add".to_owned(),
        label: kind.label.to_owned(),
        hint: kind.description.to_owned(),
        name: kind.key.to_owned(),
    })
}

/// Every form that edits the configuration. The search shows those that its reader may see.
fn edit_forms(config: &RealmConfig, app: &App) -> Vec<EditForm> {
    let languages = &TranslationLanguages::from_app(app);
    let mut editors = vec![
        general::edit_form(config),
        branding::edit_form(config),
        super::languages::edit_form(config, app),
        mail::edit_form(config),
        email_texts::edit_form(),
        webhooks::edit_form(config),
        roles::edit_form(config),
        super::reports::settings::edit_form(config),
    ];
    editors.extend(factors::edit_forms(config));
    for policy in &config.policies {
        editors.push(policy::edit_form(policy, config, app));
        editors.push(safeguards::policy_values::edit_form(policy, config));
        editors.extend(config.general.email.is_some().then(|| mail::policy_email::edit_form(policy)));
        editors.push(questions::edit_form(policy, languages));
        let workflows = policy.workflows.iter();
        editors.extend(workflows.map(|workflow| designer::edit_form(policy, workflow, config, languages)));
    }
    editors.extend(super::passwords::edit_forms(config, languages));
    editors.extend(config.connections.iter().map(|connection| connections::edit_form(config, connection.id)));
    editors
}

fn setting_rows(editor: EditForm) -> Vec<SettingRow> {
    let EditForm { title, action, sections, .. } = editor;
    let mut settings = Vec::new();
    for section in sections {
        settings.extend(section.inputs.into_iter().map(|input| SettingRow {
            link: format!("{action}#{}", element_id(&input.name)),
            form: title.clone(),
            section: section.title.clone(),
            label: input.label,
            hint: input.hint,
            name: input.name,
        }));
    }
    settings
}

/// Each policy has the same settings, which would otherwise fill the page.
fn group_repeated(rows: impl Iterator<Item = SettingRow>) -> Vec<(SettingRow, Vec<SettingRow>)> {
    let mut groups: Vec<(SettingRow, Vec<SettingRow>)> = Vec::new();
    for row in rows {
        let group = groups.iter_mut().find(|(first, _)| {
            first.name == row.name && first.label == row.label && first.section == row.section
        });
        match group {
            Some((_, others)) => others.push(row),
            None => groups.push((row, Vec::new())),
        }
    }
    groups
}

/// Shows the matching settings, the best first.
pub(super) async fn search_settings(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let params = FormData::parse(uri.query().unwrap_or("").as_bytes())?;
    let query: String = params.text("q").unwrap_or("").trim().chars().take(MAX_QUERY_LEN).collect();
    let words = query.split_whitespace().filter(|word| !STOP_WORDS.contains(&word.to_lowercase().as_str()));
    let words: Vec<_> = words.map(expand_synonyms).collect();
    let page = context.page_layout("Find a setting")?;
    let mut results = Vec::new();
    if !words.is_empty() {
        let config = context.config().await?;
        let editors = edit_forms(&config, &context.app);
        let all = editors.into_iter().filter(|editor| page.can_open(&editor.action)).flat_map(setting_rows);
        let unused = config.policies.iter().flat_map(activity_rows).filter(|row| page.can_open(&row.link));
        let topics = topic_rows(&config).into_iter().filter(|row| page.can_open(&row.link));
        results = topics
            .chain(all)
            .chain(unused)
            .filter_map(|setting| Some((setting.rank(&words)?, setting)))
            .collect();
        results.sort_by_key(|(rank, _)| *rank);
    }
    let mut results = group_repeated(results.into_iter().map(|(_, setting)| setting));
    let omitted_count = results.len().saturating_sub(MAX_RESULTS);
    results.truncate(MAX_RESULTS);
    let manual = context.app.settings.manual.iter().filter(|page| !is_for_developers(page));
    let manual_results = find_sections(manual, &query, MAX_MANUAL_RESULTS);
    render(&SettingSearchPage {
        page,
        menu_path: "/admin/search",
        query,
        manual_results,
        results,
        omitted_count,
    })
}
