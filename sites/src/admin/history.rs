//! The kept revisions of the configuration, with their authors and changes. An administrator can roll back to a
//! revision, or undo one revision and keep the later ones. Both pages first show what would change.

use super::context::AdminContext;
use super::form::confirm::EditPreview;
use super::form::edit::{EditOutcome, PageNotice, SubmittedEdit, saved};
use super::form::fields::{EditStage, FormReader};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::staff::not_permitted;
use crate::view::{PageLayout, render, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig, summary};
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::history::{
    self, RestoreRevisionError, RevisionSummary, UndoRevisionError,
};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::visitor::FormData;
use std::sync::Arc;

const PAGE_PATH: &str = "/admin/history";
const MAX_ROWS: usize = 50;

#[derive(Template)]
#[template(path = "admin/history.html")]
struct RevisionListPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    current: Revision,
    /// Whether the administrator may undo changes.
    may_act: bool,
    rows: Vec<RevisionRow>,
}

struct RevisionRow {
    revision: Revision,
    at: String,
    who: String,
    note: String,
    changes: String,
    can_undo: bool,
}

impl From<RevisionSummary> for RevisionRow {
    fn from(entry: RevisionSummary) -> Self {
        Self {
            revision: entry.revision,
            at: entry.at.map_or_else(|| "not known".to_owned(), text::utc),
            who: entry.who.unwrap_or_else(|| "not known".to_owned()),
            note: entry.note.unwrap_or_default(),
            can_undo: entry.changes.as_ref().is_some_and(|changes| !changes.is_empty()),
            changes: entry.changes.map_or_else(String::new, |changes| summary(&changes)),
        }
    }
}

/// The list, latest first.
pub(super) async fn list(context: AdminContext) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    let current = config_of(&state)?.revision;
    let mut entries = history::entries(&context.app.ports, &state, None, MAX_ROWS);
    entries.retain(|entry| may_see(&context, &state, entry.revision));
    let rows = entries.into_iter().map(RevisionRow::from).collect();
    let notice = PageNotice::after(context.saved);
    let page = context.page("History")?;
    let may_act = context.rights.permit(Permission::Revert, None);
    render(&RevisionListPage { page, part: PAGE_PATH, notice, current, may_act, rows })
}

/// Whether the reader may see what a revision changed.
fn may_see(context: &AdminContext, state: &RealmState, revision: Revision) -> bool {
    let both = state.revision_before(revision).zip(state.revision(revision));
    context.rights.show_change(both.map(|(before, after)| (&*before.config, &*after.config)))
}

#[derive(Template)]
#[template(path = "admin/revision.html")]
struct RevisionPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    wanted: Revision,
    /// The revision that the button is based on.
    current: Revision,
    /// The effects of the rollback or undo.
    outlook: EditPreview,
    offer: RevertPrompt,
    /// Whether the administrator may carry it out.
    may_act: bool,
}

/// The page's texts for a rollback or an undo.
struct RevertPrompt {
    verb: &'static str,
    heading: &'static str,
    then: String,
    nothing: String,
    note: &'static str,
    button: String,
    refusal: &'static str,
    /// Why it cannot be done.
    refused: Option<String>,
    obstacles: Vec<String>,
}

impl RevertPrompt {
    fn back_to(wanted: Revision, current: Revision) -> Self {
        Self {
            verb: "rollback",
            heading: "Changes if you go back",
            then: format!("In revision {wanted}"),
            nothing: format!("This revision is the same as revision {current}, which is the current one."),
            note: "This creates a new revision with these contents. Access accounts get the passwords that they had then.",
            button: format!("Go back to revision {wanted}"),
            refusal: "You cannot go back to this revision",
            refused: None,
            obstacles: Vec::new(),
        }
    }

    fn without(wanted: Revision) -> Self {
        Self {
            verb: "undo",
            heading: "Changes if you undo it",
            then: format!("Without revision {wanted}"),
            nothing: "None of its changes are still in effect.".to_owned(),
            note: "This creates a new revision without this change. Later changes stay.",
            button: format!("Undo revision {wanted}"),
            refusal: "You cannot undo this revision alone",
            refused: None,
            obstacles: Vec::new(),
        }
    }

    fn refused(self, why: &impl std::fmt::Display, obstacles: &[ConfigProblem]) -> Self {
        let refused = Some(format!("{why}."));
        Self { refused, obstacles: obstacles.iter().map(ToString::to_string).collect(), ..self }
    }
}

fn config_of(state: &RealmState) -> Result<&Arc<RealmConfig>, AppError> {
    state.config().ok_or_else(|| AppError::new(ErrorCode::NotFound))
}

fn parse(id: &str) -> Result<Revision, AppError> {
    id.parse().map(Revision).map_err(|_| AppError::new(ErrorCode::NotFound))
}

async fn confirmation(
    context: &AdminContext,
    state: &RealmState,
    wanted: Revision,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let present = config_of(state)?;
    let kept = history::kept(state, wanted)?;
    if !context.rights.show_change(Some((present, &kept.config))) {
        context.permit(present, &kept.config).await?;
    }
    let offer = RevertPrompt::back_to(wanted, present.revision);
    let offer = match history::way_back(&context.app.ports, state, wanted) {
        Err(error @ RestoreRevisionError::Unreadable { .. }) => offer.refused(&error, error.problems()),
        _ => offer,
    };
    let outlook = context.outlook(present, &kept.config).await?;
    page_of(context, format!("Revision {wanted}"), wanted, present.revision, outlook, offer, notice)
}

fn page_of(
    context: &AdminContext,
    title: String,
    wanted: Revision,
    current: Revision,
    outlook: EditPreview,
    offer: RevertPrompt,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let status = if matches!(notice, PageNotice::Error(_)) { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = context.page(title)?;
    let may_act = context.rights.permit(Permission::Revert, None);
    let part = PAGE_PATH;
    render_as(status, &RevisionPage { page, part, notice, wanted, current, outlook, offer, may_act })
}

/// Renders the page that offers to undo one revision.
async fn undoing(
    context: &AdminContext,
    state: &RealmState,
    wanted: Revision,
    notice: PageNotice,
) -> Result<Response, PageError> {
    if !may_see(context, state, wanted) {
        return Err(not_permitted(&context.app, &context.staff, &format!("View revision {wanted}"))
            .await
            .into());
    }
    let present = config_of(state)?;
    let offer = RevertPrompt::without(wanted);
    let (offer, outlook) = match history::way_around(&context.app.ports, state, wanted) {
        Ok(change) => match present.with(change) {
            Ok(next) => (offer, context.outlook(present, &next).await?),
            Err(problems) => (
                offer.refused(&"Without this revision the configuration would not be valid", &problems),
                EditPreview::default(),
            ),
        },
        Err(UndoRevisionError::Restore(error @ RestoreRevisionError::NotStored { .. })) => {
            return Err(error.into());
        }
        Err(error) => (offer.refused(&error, error.problems()), EditPreview::default()),
    };
    let title = format!("Undo revision {wanted}");
    page_of(context, title, wanted, present.revision, outlook, offer, notice)
}

/// Shows what undoing a revision would change.
pub(super) async fn show_undo(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    undoing(&context, &state, wanted, PageNotice::None).await
}

/// Undoes one revision.
pub(super) async fn undo(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    let Ok(change) = history::way_around(&context.app.ports, &state, wanted) else {
        let why = "Nothing was undone.".to_owned();
        return undoing(&context, &state, wanted, PageNotice::Error(why)).await;
    };
    let edit = seen(form, change)?;
    match context.propose(&edit, &format!("Undid revision {wanted}")).await? {
        EditOutcome::Saved(revision) => Ok(saved(PAGE_PATH, revision)),
        EditOutcome::Stale(_) | EditOutcome::Unconfirmed(_) | EditOutcome::Back => {
            let why =
                "The configuration changed in the meantime, so nothing was undone. Check the changes again.";
            let present = context.app.ports.current().await?;
            undoing(&context, &present, wanted, PageNotice::Error(why.to_owned())).await
        }
        EditOutcome::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!(
                "Without this revision the configuration would not be valid: {}.",
                problems.join("; ")
            );
            undoing(&context, &state, wanted, PageNotice::Error(why)).await
        }
    }
}

/// An edit that counts as confirmed, since its page has already shown what it would change.
fn seen(form: FormData, change: ConfigChange) -> Result<SubmittedEdit, AppError> {
    let edit = SubmittedEdit::new(&mut FormReader::new(form), change)?;
    Ok(SubmittedEdit { step: EditStage::Confirmed, is_kept: true, ..edit })
}

/// Shows what a rollback to a revision would change.
pub(super) async fn show(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    confirmation(&context, &state, wanted, PageNotice::None).await
}

pub(super) async fn roll_back(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    let change: ConfigChange = history::way_back(&context.app.ports, &state, wanted)?;
    let edit = seen(form, change)?;
    match context.propose(&edit, &format!("Rolled back to revision {wanted}")).await? {
        EditOutcome::Saved(revision) => Ok(saved(PAGE_PATH, revision)),
        EditOutcome::Stale(_) | EditOutcome::Unconfirmed(_) | EditOutcome::Back => {
            let why = "The configuration changed in the meantime, so nothing was rolled back. Check the changes again.";
            let present = context.app.ports.current().await?;
            confirmation(&context, &present, wanted, PageNotice::Error(why.to_owned())).await
        }
        EditOutcome::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!("That revision is not valid any more: {}.", problems.join("; "));
            confirmation(&context, &state, wanted, PageNotice::Error(why)).await
        }
    }
}
