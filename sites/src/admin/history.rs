//! The kept revisions of the configuration, with their authors and changes. An administrator can roll back to a
//! revision, or undo one revision and keep the later ones. Both pages first show what would change.

use super::context::AdminContext;
use super::form::confirm::EditPreview;
use super::form::edit::{Edit, Notice, Verdict, saved};
use super::form::fields::{Fields, Step};
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::staff::not_permitted;
use crate::view::{Page, render, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, Problem, RealmConfig, summary};
use passquorum_domain::state::State;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::history::{self, Irrecoverable, Irreversible, RevisionSummary};
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::visitor::Form;
use std::sync::Arc;

const PART: &str = "/admin/history";
const LATEST: usize = 50;

#[derive(Template)]
#[template(path = "admin/history.html")]
struct ListPage {
    page: Page,
    part: &'static str,
    notice: Notice,
    current: Revision,
    /// Whether the administrator may undo changes.
    may_act: bool,
    rows: Vec<Row>,
}

struct Row {
    revision: Revision,
    at: String,
    who: String,
    note: String,
    changes: String,
    can_undo: bool,
}

impl From<RevisionSummary> for Row {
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
    let mut entries = history::entries(&context.app.ports, &state, None, LATEST);
    entries.retain(|entry| may_see(&context, &state, entry.revision));
    let rows = entries.into_iter().map(Row::from).collect();
    let notice = Notice::after(context.saved);
    let page = context.page("History")?;
    let may_act = context.rights.permit(Permission::TakeBack, None);
    render(&ListPage { page, part: PART, notice, current, may_act, rows })
}

/// Whether the reader may see what a revision changed.
fn may_see(context: &AdminContext, state: &State, revision: Revision) -> bool {
    let both = state.revision_before(revision).zip(state.revision(revision));
    context.rights.show_change(both.map(|(before, after)| (&*before.config, &*after.config)))
}

#[derive(Template)]
#[template(path = "admin/revision.html")]
struct RevisionPage {
    page: Page,
    part: &'static str,
    notice: Notice,
    wanted: Revision,
    /// The revision that the button is based on.
    current: Revision,
    /// The effects of the rollback or undo.
    outlook: EditPreview,
    offer: Offer,
    /// Whether the administrator may carry it out.
    may_act: bool,
}

/// The page's texts for a rollback or an undo.
struct Offer {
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

impl Offer {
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

    fn refused(self, why: &impl std::fmt::Display, obstacles: &[Problem]) -> Self {
        let refused = Some(format!("{why}."));
        Self { refused, obstacles: obstacles.iter().map(ToString::to_string).collect(), ..self }
    }
}

fn config_of(state: &State) -> Result<&Arc<RealmConfig>, Failure> {
    state.config().ok_or_else(|| Failure::new(ErrorCode::NotFound))
}

fn parse(id: &str) -> Result<Revision, Failure> {
    id.parse().map(Revision).map_err(|_| Failure::new(ErrorCode::NotFound))
}

async fn confirmation(
    context: &AdminContext,
    state: &State,
    wanted: Revision,
    notice: Notice,
) -> Result<Response, PageError> {
    let present = config_of(state)?;
    let kept = history::kept(state, wanted)?;
    if !context.rights.show_change(Some((present, &kept.config))) {
        context.permit(present, &kept.config).await?;
    }
    let offer = Offer::back_to(wanted, present.revision);
    let offer = match history::way_back(&context.app.ports, state, wanted) {
        Err(error @ Irrecoverable::Unreadable { .. }) => offer.refused(&error, error.problems()),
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
    offer: Offer,
    notice: Notice,
) -> Result<Response, PageError> {
    let status = if matches!(notice, Notice::Bad(_)) { StatusCode::CONFLICT } else { StatusCode::OK };
    let page = context.page(title)?;
    let may_act = context.rights.permit(Permission::TakeBack, None);
    let part = PART;
    render_as(status, &RevisionPage { page, part, notice, wanted, current, outlook, offer, may_act })
}

/// Renders the page that offers to undo one revision.
async fn undoing(
    context: &AdminContext,
    state: &State,
    wanted: Revision,
    notice: Notice,
) -> Result<Response, PageError> {
    if !may_see(context, state, wanted) {
        return Err(not_permitted(&context.app, &context.staff, &format!("View revision {wanted}"))
            .await
            .into());
    }
    let present = config_of(state)?;
    let offer = Offer::without(wanted);
    let (offer, outlook) = match history::way_around(&context.app.ports, state, wanted) {
        Ok(change) => match present.with(change) {
            Ok(next) => (offer, context.outlook(present, &next).await?),
            Err(problems) => (
                offer.refused(&"Without this revision the configuration would not be valid", &problems),
                EditPreview::default(),
            ),
        },
        Err(Irreversible::Irrecoverable(error @ Irrecoverable::NotKept { .. })) => return Err(error.into()),
        Err(error) => (offer.refused(&error, error.problems()), EditPreview::default()),
    };
    let title = format!("Undo revision {wanted}");
    page_of(context, title, wanted, present.revision, outlook, offer, notice)
}

/// Shows what undoing a revision would change.
pub(super) async fn show_undo(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    undoing(&context, &state, wanted, Notice::None).await
}

/// Undoes one revision.
pub(super) async fn undo(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    let Ok(change) = history::way_around(&context.app.ports, &state, wanted) else {
        let why = "Nothing was undone.".to_owned();
        return undoing(&context, &state, wanted, Notice::Bad(why)).await;
    };
    let edit = seen(form, change)?;
    match context.propose(&edit, &format!("Undid revision {wanted}")).await? {
        Verdict::Saved(revision) => Ok(saved(PART, revision)),
        Verdict::Stale(_) | Verdict::Unconfirmed(_) | Verdict::Back => {
            let why =
                "The configuration changed in the meantime, so nothing was undone. Check the changes again.";
            let present = context.app.ports.current().await?;
            undoing(&context, &present, wanted, Notice::Bad(why.to_owned())).await
        }
        Verdict::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!(
                "Without this revision the configuration would not be valid: {}.",
                problems.join("; ")
            );
            undoing(&context, &state, wanted, Notice::Bad(why)).await
        }
    }
}

/// An edit that counts as confirmed, since its page has already shown what it would change.
fn seen(form: Form, change: ConfigChange) -> Result<Edit, Failure> {
    let edit = Edit::new(&mut Fields::new(form), change)?;
    Ok(Edit { step: Step::Confirmed, is_kept: true, ..edit })
}

/// Shows what a rollback to a revision would change.
pub(super) async fn show(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    confirmation(&context, &state, wanted, Notice::None).await
}

pub(super) async fn roll_back(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let wanted = parse(&id)?;
    let state = context.app.ports.current().await?;
    let change: ConfigChange = history::way_back(&context.app.ports, &state, wanted)?;
    let edit = seen(form, change)?;
    match context.propose(&edit, &format!("Rolled back to revision {wanted}")).await? {
        Verdict::Saved(revision) => Ok(saved(PART, revision)),
        Verdict::Stale(_) | Verdict::Unconfirmed(_) | Verdict::Back => {
            let why = "The configuration changed in the meantime, so nothing was rolled back. Check the changes again.";
            let present = context.app.ports.current().await?;
            confirmation(&context, &present, wanted, Notice::Bad(why.to_owned())).await
        }
        Verdict::Invalid(problems) => {
            let problems: Vec<_> = problems.iter().map(ToString::to_string).collect();
            let why = format!("That revision is not valid any more: {}.", problems.join("; "));
            confirmation(&context, &state, wanted, Notice::Bad(why)).await
        }
    }
}
