//! The kept revisions of the configuration, with their authors and changes. An administrator can roll back to a
//! revision, or undo one revision and keep the later ones. Both pages first show what would change.

use super::context::AdminContext;
use super::form::confirm::EditPreview;
use super::form::edit::{EditRoute, FAILED_TEST_REMARK, PageNotice, SubmittedEdit};
use super::form::fields::{EditStage, FormReader};
use super::form::review::changes::ReviewedObject;
use super::form::review::comparison::compare_configs;
use super::form::review::labels::{describe_path, describe_problem};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::staff::deny_access;
use crate::view::{PageLayout, render, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig, UndoError, undo_change};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::audit::note::AuditNote;
use passquorum_sites_engine::configuration::history::{
    self, RestoreRevisionError, RevisionSummary, UndoRevisionError,
};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::helpdesk::history::OperatorNames;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::visitor::FormData;
use std::sync::Arc;

const PAGE_PATH: &str = "/admin/history";
const MAX_ROWS: usize = 50;

#[derive(Template)]
#[template(path = "admin/history.html")]
struct RevisionListPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    current: Revision,
    /// Whether the administrator may undo changes.
    can_revert: bool,
    rows: Vec<RevisionRow>,
}

struct RevisionRow {
    revision: Revision,
    at: Option<Timestamp>,
    author: String,
    note: String,
    summary: String,
    /// One sentence for each change.
    changes: Vec<String>,
}

impl RevisionRow {
    fn new(state: &RealmState, entry: &RevisionSummary, names: &OperatorNames) -> Self {
        let stored = state.revision(entry.revision);
        let versions = state.revision_before(entry.revision).zip(stored);
        let objects = versions.map(|(before, after)| compare_configs(&before.config, &after.config));
        let mut ordered: Vec<_> = objects.iter().flatten().collect();
        // An added or removed object says more than the settings that changed with it.
        ordered.sort_by_key(|object| object.badge().is_none());
        let changes: Vec<_> = ordered.into_iter().flat_map(ReviewedObject::sentences).collect();
        let summary = match changes.as_slice() {
            [] if objects.is_none() => "This is the oldest stored configuration.".to_owned(),
            [] => "Nothing changed.".to_owned(),
            [only] => format!("{only}."),
            [first, _] => format!("{first}, with 1 other change."),
            [first, others @ ..] => format!("{first}, with {} other changes.", others.len()),
        };
        let actor = stored.and_then(|stored| stored.origin.as_ref()).map(|origin| &origin.actor);
        let comment = entry.comment();
        let summary = match comment.and_then(|comment| AuditNote(comment).task_subject()) {
            Some(action) if action.starts_with("Undid ") || action.starts_with("Rolled back ") => {
                format!("{action}. {summary}")
            }
            _ => summary,
        };
        Self {
            revision: entry.revision,
            at: entry.at,
            author: actor
                .map_or_else(|| "not known".to_owned(), |actor| author_name(state, actor, names, comment)),
            note: comment.or(entry.note.as_deref()).unwrap_or_default().to_owned(),
            summary,
            changes,
        }
    }
}

/// A revision has only a keyed hash of a person. Without a logon name for it, the display name in the comment is used.
fn author_name(state: &RealmState, actor: &Actor, names: &OperatorNames, comment: Option<&str>) -> String {
    if let Some(name) = OperatorNames::actor_subject(actor).and_then(|person| names.get(person)) {
        return name.clone();
    }
    match actor {
        Actor::Administrator(_) | Actor::Helpdesk(_) | Actor::User(_) => comment
            .and_then(|comment| AuditNote(comment.trim_end_matches(FAILED_TEST_REMARK)).author())
            .unwrap_or("An administrator")
            .to_owned(),
        Actor::ApiToken(id) => state
            .api_token(*id)
            .map_or_else(|| "An API token".to_owned(), |token| format!("API token {}", token.name)),
        Actor::LocalOperator(node) => format!("Command line on node {node}"),
        Actor::Anonymous => "The set-up".to_owned(),
        Actor::Realm | Actor::JoinToken(_) => "The service".to_owned(),
    }
}

/// The list, latest first.
pub(super) async fn list_revisions(context: AdminContext) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let current = require_config(&state)?.revision;
    let mut entries = history::list_revisions(&context.app.ports, &state, None, MAX_ROWS);
    entries.retain(|entry| can_view(&context, &state, entry.revision));
    let authors = entries
        .iter()
        .filter_map(|entry| {
            OperatorNames::actor_subject(&state.revision(entry.revision)?.origin.as_ref()?.actor)
        })
        .collect();
    let names = OperatorNames::resolve_people(&context.app.ports, &state, authors).await;
    let rows = entries.iter().map(|entry| RevisionRow::new(&state, entry, &names)).collect();
    let notice = PageNotice::after_save(context.saved_revision);
    let page = context.page_layout("History")?;
    let can_revert = context.rights.allows(Permission::Revert, None);
    render(&RevisionListPage { page, menu_path: PAGE_PATH, notice, current, can_revert, rows })
}

/// Whether the reader may see what a revision changed.
fn can_view(context: &AdminContext, state: &RealmState, revision: Revision) -> bool {
    let revisions = state.revision_before(revision).zip(state.revision(revision));
    context.rights.can_view_change(revisions.map(|(before, after)| (&*before.config, &*after.config)))
}

#[derive(Template)]
#[template(path = "admin/revision.html")]
struct RevisionPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    target: Revision,
    /// The revision that the button is based on.
    current: Revision,
    /// The effects of the rollback or undo.
    preview: EditPreview,
    prompt: RevertPrompt,
    /// Whether the administrator may carry it out.
    can_revert: bool,
}

/// The page's texts for a rollback or an undo.
struct RevertPrompt {
    verb: &'static str,
    heading: &'static str,
    after_label: String,
    no_changes_text: String,
    note: &'static str,
    button: String,
    error_heading: &'static str,
    /// Why it cannot be done.
    error: Option<String>,
    problems: Vec<String>,
}

impl RevertPrompt {
    fn for_rollback(target: Revision, current: Revision) -> Self {
        Self {
            verb: "rollback",
            heading: "Changes if you go back",
            after_label: format!("In revision {target}"),
            no_changes_text: format!(
                "This revision is the same as revision {current}, which is the current one."
            ),
            note: "This creates a new revision with these contents. Service accounts get the passwords that they had then.",
            button: format!("Go back to revision {target}"),
            error_heading: "You cannot go back to this revision",
            error: None,
            problems: Vec::new(),
        }
    }

    fn for_undo(target: Revision) -> Self {
        Self {
            verb: "undo",
            heading: "Changes if you undo it",
            after_label: format!("Without revision {target}"),
            no_changes_text: "None of its changes are still in effect.".to_owned(),
            note: "This creates a new revision without this change. Later changes stay.",
            button: format!("Undo revision {target}"),
            error_heading: "You cannot undo this revision alone",
            error: None,
            problems: Vec::new(),
        }
    }

    fn with_error(self, reason: &impl std::fmt::Display, problems: Vec<String>) -> Self {
        let error = Some(format!("{reason}."));
        Self { error, problems, ..self }
    }
}

fn describe_problems(problems: &[ConfigProblem], change: Option<&ConfigChange>) -> Vec<String> {
    let config = match change {
        Some(ConfigChange::Replace(config)) => Some(&**config),
        _ => None,
    };
    problems.iter().map(|problem| describe_problem(problem, config)).collect()
}

fn require_config(state: &RealmState) -> Result<&Arc<RealmConfig>, AppError> {
    state.config().ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

fn parse_revision(id: &str) -> Result<Revision, AppError> {
    id.parse().map(Revision).map_err(|_| AppError::new(ErrorCode::NotFound))
}

async fn render_rollback_page(
    context: &AdminContext,
    state: &RealmState,
    target: Revision,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let current = require_config(state)?;
    let stored = history::find_revision(state, target)?;
    if !context.rights.can_view_change(Some((current, &stored.config))) {
        context.authorize_edit(current, &stored.config).await?;
    }
    let prompt = RevertPrompt::for_rollback(target, current.revision);
    let prompt = match history::change_to_restore(&context.app.ports, state, target) {
        Err(error @ RestoreRevisionError::Unreadable { .. }) => {
            prompt.with_error(&error, describe_problems(error.problems(), None))
        }
        _ => prompt,
    };
    let preview = context.preview_edit(current, &stored.config).await?;
    render_revision_page(
        context,
        format!("Revision {target}"),
        target,
        current.revision,
        preview,
        prompt,
        notice,
    )
}

fn render_revision_page(
    context: &AdminContext,
    title: String,
    target: Revision,
    current: Revision,
    preview: EditPreview,
    prompt: RevertPrompt,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let status = if matches!(notice, PageNotice::Error(_)) { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = context.page_layout(title)?;
    let can_revert = context.rights.allows(Permission::Revert, None);
    let menu_path = PAGE_PATH;
    render_with_status(
        status,
        &RevisionPage { page, menu_path, notice, target, current, preview, prompt, can_revert },
    )
}

/// Renders the page that offers to undo one revision.
async fn render_undo_page(
    context: &AdminContext,
    state: &RealmState,
    target: Revision,
    notice: PageNotice,
) -> Result<Response, PageError> {
    if !can_view(context, state, target) {
        return Err(deny_access(&context.app, &context.staff, &format!("View revision {target}"))
            .await
            .into());
    }
    let current = require_config(state)?;
    let prompt = RevertPrompt::for_undo(target);
    let (prompt, preview) = match history::change_to_undo(&context.app.ports, state, target) {
        Ok(change) => match current.with_change(change.clone()) {
            Ok(next) => (prompt, context.preview_edit(current, &next).await?),
            Err(problems) => (
                prompt.with_error(
                    &"Without this revision the configuration would not be valid",
                    describe_problems(&problems, Some(&change)),
                ),
                EditPreview::default(),
            ),
        },
        Err(UndoRevisionError::Restore(error @ RestoreRevisionError::NotStored { .. })) => {
            return Err(error.into());
        }
        Err(UndoRevisionError::Conflict { cause: UndoError::ChangedSince(paths), .. }) => {
            let later = find_conflicting_revision(state, target).unwrap_or(current.revision);
            let reason = format!(
                "Revision {later} changed the same settings again. Undo that revision first, or change the settings on their page"
            );
            let settings = paths.iter().map(|path| describe_path(path, None)).collect();
            (prompt.with_error(&reason, settings), EditPreview::default())
        }
        Err(error) => {
            (prompt.with_error(&error, describe_problems(error.problems(), None)), EditPreview::default())
        }
    };
    let title = format!("Undo revision {target}");
    render_revision_page(context, title, target, current.revision, preview, prompt, notice)
}

/// The revision since which `target` cannot be undone. A conflict that was itself undone does not count.
fn find_conflicting_revision(state: &RealmState, target: Revision) -> Option<Revision> {
    let before = &state.revision_before(target)?.config;
    let after = &state.revision(target)?.config;
    let conflicting = state.revisions().rev().take_while(|later| {
        matches!(undo_change(before, after, &later.config), Err(UndoError::ChangedSince(_)))
    });
    conflicting.last().map(|later| later.config.revision)
}

/// Shows what undoing a revision would change.
pub(super) async fn show_undo(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let target = parse_revision(&id)?;
    let state = context.app.ports.current_state().await?;
    render_undo_page(&context, &state, target, PageNotice::None).await
}

/// Undoes one revision.
pub(super) async fn submit_undo(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let target = parse_revision(&id)?;
    let state = context.app.ports.current_state().await?;
    let Ok(change) = history::change_to_undo(&context.app.ports, &state, target) else {
        let message = "Nothing was undone.".to_owned();
        return render_undo_page(&context, &state, target, PageNotice::Error(message)).await;
    };
    let action = format!("{PAGE_PATH}/{target}/undo");
    let note = format!("Undid revision {target}");
    let route = EditRoute { menu_path: PAGE_PATH, action: &action, saved_path: PAGE_PATH, note: &note };
    match revert(&context, form, change, route, "undone").await? {
        Ok(response) => Ok(response),
        Err(notice) => {
            let state = context.app.ports.current_state().await?;
            render_undo_page(&context, &state, target, notice).await
        }
    }
}

/// The edit counts as confirmed, since its page has shown the plan. Only a failed test of a server leads to a review.
async fn revert(
    context: &AdminContext,
    form: FormData,
    change: ConfigChange,
    route: EditRoute<'_>,
    verb: &str,
) -> Result<Result<Response, PageNotice>, PageError> {
    let edit = SubmittedEdit::new(&mut FormReader::new(form), change)?;
    if edit.stage == EditStage::Back {
        return Ok(Ok(Redirect::to(PAGE_PATH).into_response()));
    }
    let edit = SubmittedEdit { stage: EditStage::Confirmed, is_restore: true, ..edit };
    let hidden_fields = vec![("revision".to_owned(), edit.base.to_string())];
    let result = context.save(&edit, route, hidden_fields).await?;
    Ok(result.map_err(|unsaved| {
        if unsaved.latest.is_some() {
            return unsaved.notice(verb);
        }
        let problems = describe_problems(&unsaved.problems, Some(&edit.change)).join("; ");
        PageNotice::Error(format!("Nothing was {verb}: the configuration would not be valid: {problems}."))
    }))
}

/// Shows what a rollback to a revision would change.
pub(super) async fn show_rollback(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let target = parse_revision(&id)?;
    let state = context.app.ports.current_state().await?;
    render_rollback_page(&context, &state, target, PageNotice::None).await
}

pub(super) async fn submit_rollback(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let target = parse_revision(&id)?;
    let state = context.app.ports.current_state().await?;
    let change: ConfigChange = history::change_to_restore(&context.app.ports, &state, target)?;
    let action = format!("{PAGE_PATH}/{target}/rollback");
    let note = format!("Rolled back to revision {target}");
    let route = EditRoute { menu_path: PAGE_PATH, action: &action, saved_path: PAGE_PATH, note: &note };
    match revert(&context, form, change, route, "rolled back").await? {
        Ok(response) => Ok(response),
        Err(notice) => {
            let state = context.app.ports.current_state().await?;
            render_rollback_page(&context, &state, target, notice).await
        }
    }
}
