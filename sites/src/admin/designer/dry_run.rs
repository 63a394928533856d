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
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::self_service::dry_run::{DryRunRequest, DryRunStep, simulate_run};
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
        .with_lookup(LookupKind::User);
    let none = (String::new(), "Original texts".to_owned());
    let all: Vec<_> = std::iter::once(none).chain(languages.options()).collect();
    let language = EditInput::choice(LANGUAGE_FIELD, "Language of the pages", "", "", &all);
    std::iter::once(name).chain((all.len() > 1).then_some(language)).collect()
}

/// The texts in the language that was chosen.
pub(super) fn selected_texts(context: &AdminContext, fields: &FormReader) -> Option<Texts> {
    context.app.locales().nearest(&fields.text(LANGUAGE_FIELD).parse().ok()?)
}

#[derive(Template)]
#[template(path = "admin/dry_run.html")]
struct WorkflowDryRunPage {
    page: PageLayout,
    menu_path: &'static str,
    path: String,
    hidden_fields: Vec<(String, String)>,
    login_name: String,
    lookup: DryRunLookup,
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
    findings: Vec<(String, bool)>,
    steps: Vec<DryRunStepRow>,
    emails: Vec<String>,
}

/// The description of one step.
struct DryRunStepRow {
    label: &'static str,
    reached: bool,
    skipped: bool,
    page_summary: Vec<String>,
    /// What its script prints, and where.
    script_output: Vec<String>,
    effect: Option<String>,
    blocker: Option<String>,
}

/// Shows the dry run of a draft. `config` already contains the draft.
pub(super) async fn render_page(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &Workflow,
    fields: &FormReader,
    config: RealmConfig,
    name: LoginName,
) -> Result<Response, PageError> {
    let login_name = fields.text(TEST_USER_FIELD);
    let lookup =
        run_for_user(context, designer, draft, Arc::new(config), selected_texts(context, fields), &name)
            .await?;
    let page = WorkflowDryRunPage {
        page: context.page_layout(format!("Dry run of {}", draft.name))?,
        menu_path: PAGE_PATH,
        path: designer.path(),
        hidden_fields: super::hidden_fields(fields),
        login_name,
        lookup,
    };
    render(&page)
}

async fn run_for_user(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &Workflow,
    config: Arc<RealmConfig>,
    texts: Option<Texts>,
    name: &LoginName,
) -> Result<DryRunLookup, AppError> {
    let ports = &context.app.ports;
    let lookup = users::find(ports, &config, name).await?;
    let hash = match &lookup {
        UserMatch::One(matches) => Some(users::subject(ports, matches.user())?),
        UserMatch::NotFound | UserMatch::Ambiguous => None,
    };
    // Write the audit record before reading anything that only the user and their administrator may know.
    let note =
        format!("{} of {} on {name}, by {}", draft.name, designer.policy.name, context.staff.display_name);
    let event = AuditEvent::WorkflowRehearsed(designer.policy.id);
    ports.record_audit(context.staff.actor(), event, hash, &note).await?;
    let (matches, hash) = match (lookup, hash) {
        (UserMatch::One(matches), Some(hash)) => (matches, hash),
        _ if !context.rights.is_full() => return Ok(DryRunLookup::Unresolved(OUT_OF_SCOPE_MESSAGE)),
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
    let served = users::find_serving_policy(&config, &matches).await?;
    // An administrator without the full role sees only the users whom this policy serves.
    if !context.rights.is_full() && served.is_none_or(|(policy, _)| policy.id != designer.policy.id) {
        return Ok(DryRunLookup::Unresolved(OUT_OF_SCOPE_MESSAGE));
    }
    let (serving, matched) =
        served.map_or((None, &matches.first), |(policy, matched)| (Some(policy), matched));
    let record = &matched.record;
    let connection = config.connection(record.user.connection).ok_or(Rejection::NotFound)?;
    let findings = check_preconditions(context, designer, draft, serving, record, hash).await?;
    let can_start = findings.iter().all(|(_, blocks)| !blocks);
    let language = texts.as_ref().map(|texts| texts.language().clone());
    let texts = texts.unwrap_or_else(Texts::english);
    let steps = match serving.filter(|serving| serving.id == designer.policy.id) {
        None => Vec::new(),
        Some(serving) => {
            let request = DryRunRequest {
                config: Arc::clone(&config),
                policy: serving.id,
                workflow: draft,
                user: &record.user,
                subject: hash,
                login_name: name.to_string(),
                language,
                visitor: context.request.visitor(),
                can_start,
            };
            simulate_run(&context.app, request, &texts).await?
        }
    };
    Ok(DryRunLookup::Resolved(Box::new(DryRunUserView {
        dn: record.dn.to_string(),
        domain: connection.alias.clone(),
        findings,
        emails: describe_emails(&config, &designer.policy, draft.notices, record, &steps),
        steps: steps.into_iter().map(|step| step_row(step, record)).collect(),
    })))
}

/// What is known before the first step.
async fn check_preconditions(
    context: &AdminContext,
    designer: &DesignerContext,
    draft: &Workflow,
    serving: Option<&ManagementPolicy>,
    record: &UserRecord,
    hash: KeyedHash,
) -> Result<Vec<(String, bool)>, AppError> {
    let ports = &context.app.ports;
    let mut findings = vec![match serving {
        None => (
            "No policy serves this user. The user would see the next steps, but could never pass them."
                .to_owned(),
            true,
        ),
        Some(policy) if policy.id != designer.policy.id => {
            (format!("Policy {} serves this user, not the policy of this workflow.", policy.name), true)
        }
        Some(policy) => (format!("Policy {} serves this user.", policy.name), false),
    }];
    if !draft.enabled {
        findings.push(("The workflow is currently not offered to users.".to_owned(), false));
    }
    let now = ports.now();
    if let Some(until) = ports.current_state().await?.latest_lock_end(hash, now) {
        findings.push((
            format!(
                "Self-service is locked for this user until {}.",
                Texts::english().with_zone(ports.zone()).for_staff().format_time(until)
            ),
            true,
        ));
    }
    let status = &record.status;
    for (applies, message) in [
        (status.locked, "The domain has locked the account."),
        (status.disabled, "The account is disabled."),
        (status.expired, "The account has expired."),
        (status.must_change_password, "The password must be changed at the next logon, or has expired."),
        (status.smart_card_required, "The account requires a smart card."),
    ] {
        if applies {
            findings.push((message.to_owned(), false));
        }
    }
    Ok(findings)
}

fn step_row(step: DryRunStep, record: &UserRecord) -> DryRunStepRow {
    DryRunStepRow {
        label: activity::label(&step.activity),
        reached: step.reached,
        skipped: step.skipped,
        page_summary: step.view.and_then(Result::ok).map(summarize_form).unwrap_or_default(),
        script_output: step.script_runs.iter().flat_map(output_lines).collect(),
        effect: activity::describe_effect(&step.activity, record).filter(|_| !step.skipped),
        blocker: step.blocker,
    }
}

fn output_lines(run: &ScriptRun) -> impl Iterator<Item = String> {
    run.printed.lines().map(move |line| format!("{}, {line}", run.location.phase.name()))
}

/// Summarises what a step shows. Never includes an answer.
fn summarize_form(form: StepForm) -> Vec<String> {
    let text = form.text.into_iter().flat_map(|paragraph| paragraph.into_lines());
    let fields = form.groups.into_iter().flat_map(|group| group.fields);
    let field = |field: StepField| match field.input {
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

/// Describes who would get an email about the result.
fn describe_emails(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    workflow_notices: Option<NoticeRecipients>,
    record: &UserRecord,
    steps: &[DryRunStep],
) -> Vec<String> {
    let notices = workflow_notices.unwrap_or(policy.notices);
    let has_effect = |activity: &Activity| activity.makes_change() || activity.command().is_some();
    if !steps.iter().any(|step| step.reached && !step.skipped && has_effect(&step.activity)) {
        return vec!["None, because the workflow would do nothing.".to_owned()];
    }
    let Some(settings) = &config.general.email else {
        return vec!["None, because there is no mail server.".to_owned()];
    };
    let mut emails = Vec::new();
    if notices.user {
        if !policy.optional_notifications().is_empty() {
            emails.push("Except for notifications that the user has turned off.".to_owned());
        }
        emails.push(match &record.email {
            Some(address) => format!("To the user at {address}."),
            None => "None to the user, because the directory has no address.".to_owned(),
        });
    }
    if notices.administrators {
        emails.extend(
            settings
                .administrators
                .iter()
                .map(|address| format!("To the administrators at {}.", address.as_str())),
        );
    }
    if emails.is_empty() {
        emails.push("None, because the settings name no recipient.".to_owned());
    }
    emails
}
