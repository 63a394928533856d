//! The dry run of a draft for a named user. It reports which user the name matches, which policy serves them, what each
//! step would show and what would be done. It reads the directory and writes an audit record, but changes and counts
//! nothing else.

use super::DesignerContext;
use crate::admin::context::AdminContext;
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, LookupKind};
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::policy::PAGE_PATH;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRecord};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{Activity, Workflow};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_sites_engine::app::script_runs::ScriptRun;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{Texts, text};
use passquorum_sites_engine::self_service::dry_run::{DryRunRequest, DryRunStep, rehearse};
use passquorum_sites_engine::users::UserMatch;
use passquorum_sites_engine::visitor::step_form::{InputKind, StepField, StepForm};
use passquorum_sites_engine::{activity, users};
use std::sync::Arc;

/// The field with the name of the test user.
pub(super) const TEST_USER_FIELD: &str = "tester";

const OUT_OF_SCOPE_MESSAGE: &str = "This policy serves no user with this name.";

/// The field with the language in which to show the pages.
const LANGUAGE_FIELD: &str = "tester-language";

/// The inputs for the test user and the language.
pub(super) fn inputs(languages: &TranslationLanguages) -> Vec<EditInput> {
    let name = EditInput::line(TEST_USER_FIELD, "Test user", "Such as jdoe or CORP\\jdoe.", "")
        .looking_up(LookupKind::User);
    let none = (String::new(), "Original texts".to_owned());
    let all: Vec<_> = std::iter::once(none).chain(languages.to_choose()).collect();
    let language = EditInput::choice(LANGUAGE_FIELD, "Language of the pages", "", "", &all);
    std::iter::once(name).chain(Some(language).filter(|_| all.len() > 1)).collect()
}

/// The texts in the language that was chosen.
pub(super) fn spoken(context: &AdminContext, fields: &FormReader) -> Option<Texts> {
    context.app.locales().nearest(&fields.text(LANGUAGE_FIELD).parse().ok()?)
}

#[derive(Template)]
#[template(path = "admin/rehearsal.html")]
struct WorkflowDryRunPage {
    page: PageLayout,
    part: &'static str,
    path: String,
    carried: Vec<(String, String)>,
    typed: String,
    found: DryRunLookup,
}

/// The result of looking up the name.
enum DryRunLookup {
    /// There is no single user to report on, for this reason.
    Unresolved(&'static str),
    /// Exactly one user.
    Resolved(Box<DryRunUserView>),
}

/// The result of the dry run for one user.
struct DryRunUserView {
    dn: String,
    domain: String,
    /// The findings before the first step, each with whether it blocks the user.
    facts: Vec<(String, bool)>,
    steps: Vec<DryRunStepRow>,
    mails: Vec<String>,
}

/// The description of one step.
struct DryRunStepRow {
    label: &'static str,
    reached: bool,
    left_out: bool,
    shows: Vec<String>,
    /// What its script prints, and where.
    prints: Vec<String>,
    would: Option<String>,
    obstacle: Option<String>,
}

/// Shows the dry run of a draft. `config` already contains the draft.
pub(super) async fn page(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &Workflow,
    fields: &FormReader,
    config: RealmConfig,
    name: LoginName,
) -> Result<Response, PageError> {
    let typed = fields.text(TEST_USER_FIELD);
    let found = found(context, subject, draft, Arc::new(config), spoken(context, fields), &name).await?;
    let page = WorkflowDryRunPage {
        page: context.page(format!("Dry run of {}", draft.name))?,
        part: PAGE_PATH,
        path: subject.path(),
        carried: super::carried(fields),
        typed,
        found,
    };
    render(&page)
}

async fn found(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &Workflow,
    config: Arc<RealmConfig>,
    texts: Option<Texts>,
    name: &LoginName,
) -> Result<DryRunLookup, AppError> {
    let ports = &context.app.ports;
    let person = users::find(ports, &config, name).await?;
    let hash = match &person {
        UserMatch::One(ways) => Some(users::subject(ports, ways.user())?),
        UserMatch::NotFound | UserMatch::Ambiguous => None,
    };
    // Write the audit record before reading anything that only the user and their administrator may know.
    let note =
        format!("{} of {} on {name}, by {}", draft.name, subject.policy.name, context.staff.display_name);
    let event = AuditEvent::WorkflowRehearsed(subject.policy.id);
    ports.record(context.staff.actor(), event, hash, &note).await?;
    let (ways, hash) = match (person, hash) {
        (UserMatch::One(ways), Some(hash)) => (ways, hash),
        _ if !context.rights.are_full() => return Ok(DryRunLookup::Unresolved(OUT_OF_SCOPE_MESSAGE)),
        (UserMatch::Ambiguous, _) => {
            return Ok(DryRunLookup::Unresolved(
                "More than one user has this name. A visitor would see the next steps, but could never pass them.",
            ));
        }
        _ => {
            return Ok(DryRunLookup::Unresolved(
                "No user in any domain has this name. A visitor would see the next steps, but could never pass them.",
            ));
        }
    };
    let served = users::serving(&config, &ways).await?;
    // An administrator without the full role sees only the users whom this policy serves.
    if !context.rights.are_full() && served.is_none_or(|(policy, _)| policy.id != subject.policy.id) {
        return Ok(DryRunLookup::Unresolved(OUT_OF_SCOPE_MESSAGE));
    }
    let (serving, way) = served.map_or((None, &ways.first), |(policy, way)| (Some(policy), way));
    let record = &way.record;
    let connection = config.connection(record.user.connection).ok_or(Rejection::NotFound)?;
    let facts = facts(context, subject, draft, serving, record, hash).await?;
    let begins = facts.iter().all(|(_, stops)| !stops);
    let language = texts.as_ref().map(|texts| texts.language().clone());
    let texts = texts.unwrap_or_else(Texts::english);
    let steps = match serving.filter(|serving| serving.id == subject.policy.id) {
        None => Vec::new(),
        Some(serving) => {
            let trial = DryRunRequest {
                config: Arc::clone(&config),
                policy: serving.id,
                workflow: draft,
                user: &record.user,
                subject: hash,
                typed: name.to_string(),
                language,
                visitor: context.visit.visitor(),
                begins,
            };
            rehearse(&context.app, trial, &texts).await?
        }
    };
    Ok(DryRunLookup::Resolved(Box::new(DryRunUserView {
        dn: record.dn.to_string(),
        domain: connection.alias.clone(),
        facts,
        mails: mails(&config, &subject.policy, draft.notices, record, &steps),
        steps: steps.into_iter().map(|tried| step(tried, record)).collect(),
    })))
}

/// What is known before the first step.
async fn facts(
    context: &AdminContext,
    subject: &DesignerContext,
    draft: &Workflow,
    serving: Option<&ManagementPolicy>,
    record: &UserRecord,
    hash: KeyedHash,
) -> Result<Vec<(String, bool)>, AppError> {
    let ports = &context.app.ports;
    let mut facts = vec![match serving {
        None => (
            "No policy serves this user. The user would see the next steps, but could never pass them."
                .to_owned(),
            true,
        ),
        Some(policy) if policy.id != subject.policy.id => {
            (format!("Policy {} serves this user, not the policy of this workflow.", policy.name), true)
        }
        Some(policy) => (format!("Policy {} serves this user.", policy.name), false),
    }];
    if !draft.enabled {
        facts.push(("The workflow is currently not offered to users.".to_owned(), false));
    }
    let now = ports.now();
    if let Some(until) = ports.current().await?.any_lock(hash, now) {
        facts.push((format!("Self-service is locked for this user until {}.", text::utc(until)), true));
    }
    let status = &record.status;
    for (holds, words) in [
        (status.locked, "The domain has locked the account."),
        (status.disabled, "The account is disabled."),
        (status.expired, "The account has expired."),
        (status.must_change_password, "The password must be changed at the next logon, or has expired."),
    ] {
        if holds {
            facts.push((words.to_owned(), false));
        }
    }
    Ok(facts)
}

fn step(tried: DryRunStep, record: &UserRecord) -> DryRunStepRow {
    DryRunStepRow {
        label: activity::label(&tried.activity),
        reached: tried.reached,
        left_out: tried.left_out,
        shows: tried.view.and_then(Result::ok).map(shown).unwrap_or_default(),
        prints: tried.script.iter().flat_map(prints).collect(),
        would: activity::effect(&tried.activity, record).filter(|_| !tried.left_out),
        obstacle: tried.obstacle,
    }
}

fn prints(run: &ScriptRun) -> impl Iterator<Item = String> {
    run.printed.lines().map(move |line| format!("{}, {line}", run.place.phase.name()))
}

/// Summarises what a step shows. Never includes an answer.
fn shown(form: StepForm) -> Vec<String> {
    let text = form.text.into_iter().flat_map(|paragraph| paragraph.lines());
    let fields = form.groups.into_iter().flat_map(|group| group.fields);
    let field = |field: StepField| match field.takes {
        InputKind::Choice { options, .. } => {
            let options: Vec<_> = options.into_iter().map(|option| option.label).collect();
            Some(format!("Field: {} ({})", field.label, options.join(", ")))
        }
        InputKind::Text { .. } | InputKind::Checkbox => Some(format!("Field: {}", field.label)),
        InputKind::Note
        | InputKind::Shown
        | InputKind::QrCode
        | InputKind::Link
        | InputKind::Button { .. } => Some(field.label),
        InputKind::Fixed | InputKind::Work { .. } | InputKind::Passkey { .. } | InputKind::Wait { .. } => {
            None
        }
    };
    std::iter::once(form.title).chain(text).chain(fields.filter_map(field)).collect()
}

/// Describes who would get a mail about the result.
fn mails(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    own: Option<NoticeRecipients>,
    record: &UserRecord,
    steps: &[DryRunStep],
) -> Vec<String> {
    let notices = own.unwrap_or(policy.notices);
    let is_done = |activity: &Activity| activity.acts() || activity.command().is_some();
    if !steps.iter().any(|tried| tried.reached && !tried.left_out && is_done(&tried.activity)) {
        return vec!["None, because the workflow would do nothing.".to_owned()];
    }
    let Some(settings) = &config.general.mail else {
        return vec!["None, because there is no mail server.".to_owned()];
    };
    let mut mails = Vec::new();
    if notices.user {
        if !policy.optional_notifications().is_empty() {
            mails.push("Except for notifications that the user has turned off.".to_owned());
        }
        mails.push(match &record.mail {
            Some(address) => format!("To the user at {address}."),
            None => "None to the user, because the directory has no address.".to_owned(),
        });
    }
    if notices.administrators {
        mails.extend(
            settings
                .administrators
                .iter()
                .map(|address| format!("To the administrators at {}.", address.as_str())),
        );
    }
    if mails.is_empty() {
        mails.push("None, because the settings name no recipient.".to_owned());
    }
    mails
}
