//! The only way in which the site edits the configuration. A form names the revision that it is based on. The site
//! shows what would change, and saves it once the administrator confirms. If the edit is refused, the site shows the
//! form again with its problems or with what changed meanwhile.

use super::confirm::{self, Step};
use super::factors;
use super::fields::Fields;
use super::inputs::{Control, Section, element_id, mark, refill};
use crate::extract::Visit;
use crate::page_error::PageError;
use crate::staff;
use crate::staff::not_permitted;
use crate::view::{Page, render_as};
use askama::Template;
use axum::extract::FromRequestParts;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use http::request::Parts;
use passquorum_domain::config::{ConfigChange, ObjectDifference, Problem, RealmConfig, differences, summary};
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{self, Draft, Passwords, Refusal, Source};
use passquorum_sites_engine::configuration::saving;
use passquorum_sites_engine::configuration::scripts;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::people::permission::Rights;
use passquorum_sites_engine::people::sign_in;
use passquorum_sites_engine::ports::app::App;
use passquorum_sites_engine::profiles::former_profiles;
use passquorum_sites_engine::visitor::Form;
use passquorum_sites_engine::visitor::session::Staff;
use std::sync::Arc;

const MERGED: &str = "The configuration has changed since you opened the form. Those changes stay, because they do not conflict with yours.";

/// The ids of the boxes that a link may tick in a form. Links from anywhere reach the site, so this is no more than the dashboard needs.
pub(super) const HELPDESK_RESETS: &str = "f-helpdesk-tasks-reset-password";
pub(super) const TEST_MAIL: &str = "f-test";

/// The administrator and their request. Every handler behind the guard takes one.
pub(super) struct Desk {
    pub(super) app: App,
    pub(super) visit: Visit,
    pub(super) staff: Staff,
    /// What they may do.
    pub(super) rights: Rights,
    /// The new revision, if this page follows a successful save.
    pub(super) saved: Option<Revision>,
    /// The id of the box that the link to this page ticks.
    ticked: Option<&'static str>,
}

impl FromRequestParts<App> for Desk {
    type Rejection = PageError;

    async fn from_request_parts(parts: &mut Parts, app: &App) -> Result<Self, PageError> {
        let visit = Visit::from_request_parts(parts, app).await?;
        let staff = staff::signed_in(parts)?;
        let rights = staff::rights(parts)?;
        let query = parts.uri.query().unwrap_or("");
        let saved = query.strip_prefix("saved=").and_then(|number| number.parse().ok()).map(Revision);
        let ticked =
            [HELPDESK_RESETS, TEST_MAIL].into_iter().find(|id| query.strip_prefix("tick=") == Some(id));
        Ok(Self { app: app.clone(), visit, staff, rights, saved, ticked })
    }
}

impl Desk {
    /// The shell of a page.
    pub(super) fn page(&self, title: impl Into<String>) -> Result<Page, Failure> {
        let title: String = title.into();
        Ok(Page::new(&self.app, &self.visit, Site::Admin, title)?
            .for_rights(self.rights.clone(), &super::MAP))
    }

    /// Refuses an edit that exceeds the administrator's rights, and names the parts that they may not change.
    pub(super) async fn permit(&self, present: &RealmConfig, next: &RealmConfig) -> Result<(), Failure> {
        let beyond = self.rights.exceeded_by(present, next);
        if beyond.is_empty() {
            return Ok(());
        }
        let named = summary(&beyond);
        let failure = not_permitted(&self.app, &self.staff, &format!("Change of {named}")).await;
        Err(match failure.code {
            ErrorCode::Forbidden => failure.saying(format!(
                "Nothing was changed: your role on this site does not let you change {named}."
            )),
            _ => failure,
        })
    }

    /// The differences and warnings that replacing `present` with `next` would cause.
    pub(super) async fn outlook(
        &self,
        present: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<Outlook, Failure> {
        let mut warnings: Vec<_> = self.loss(present, next).await?.map(str::to_owned).into_iter().collect();
        warnings.extend(factors::lockout(self, &present.general.factors, &next.general.factors).await?);
        warnings.extend(former_profiles::in_the_way(&self.app.ports, present, next).await);
        warnings.extend(scripts::not_allowed(&self.app.ports, present, next));
        warnings.extend(saving::warnings(&self.app.ports, present, next).await);
        Ok(Outlook { differences: differences(present, next), warnings, notes: Vec::new() })
    }

    /// Warns if the administrator would lose their own full role or access by this edit.
    async fn loss(&self, present: &RealmConfig, next: &RealmConfig) -> Result<Option<&'static str>, Failure> {
        if present.administrators == next.administrators || !self.rights.are_full() {
            return Ok(None);
        }
        let then = sign_in::rights(&self.app.ports, next, &self.staff).await?;
        Ok(match (then.is_none(), then.are_full()) {
            (true, _) => Some("With this you yourself may not use this site any more."),
            (false, false) => Some("With this you yourself lose the full role, and cannot take it back."),
            (false, true) => None,
        })
    }

    /// Reads the configuration linearizably.
    pub(super) async fn config(&self) -> Result<Arc<RealmConfig>, Failure> {
        self.app.ports.current_config().await
    }

    /// The configuration that a form was built from, or the present one if that is no longer kept. Inputs are named by
    /// their places in its lists.
    pub(super) async fn seen(&self, form: &Form) -> Result<Arc<RealmConfig>, Failure> {
        let state = self.app.ports.current().await?;
        let base = form.text("revision").and_then(|number| number.parse().ok()).map(Revision);
        let kept = base.filter(|base| state.config().is_some_and(|present| present.revision != *base));
        let kept = kept.and_then(|base| state.revision(base)).map(|kept| &kept.config);
        Ok(Arc::clone(kept.or(state.config()).ok_or(Rejection::NoRealm)?))
    }

    /// Proposes an edit if it is confirmed. `note` describes it in the audit.
    pub(super) async fn propose(&self, edit: &Edit, note: &str) -> Result<Verdict, Failure> {
        if edit.step == Step::Back {
            // If a sealed secret has expired, ask for it as soon as the administrator returns to the form.
            let is_whole = edit.problems.is_empty();
            return Ok(if is_whole { Verdict::Back } else { Verdict::Invalid(edit.problems.clone()) });
        }
        let ports = &self.app.ports;
        let wanted = editing::Edit {
            problems: edit.problems.clone(),
            source: if edit.is_kept { Source::Earlier } else { Source::New },
            ..editing::Edit::new(edit.base, edit.change.clone(), Passwords::SealedHere)
        };
        let drafted = async {
            let wanted = if edit.merges { editing::merged(ports, wanted).await? } else { wanted };
            Draft::of(ports, wanted).await
        };
        let draft = match drafted.await {
            Ok(draft) => draft,
            Err(refusal) => return refused(refusal),
        };
        if let Some(next) = &draft.next {
            self.permit(&draft.present, next).await?;
            staff::fresh::permit_edit(&self.app, &self.staff, &draft.present, next).await?;
        }
        let judged = match draft.judge(ports).await {
            Ok(judged) => judged,
            Err(refusal) => return refused(refusal),
        };
        let is_merged = judged.present.revision != edit.base;
        // A confirmation that is sent twice must not make an empty revision.
        if edit.step != Step::Confirmed
            || (is_merged && differences(&judged.present, &judged.next).is_empty())
        {
            let mut outlook = self.outlook(&judged.present, &judged.next).await?;
            outlook.warnings.extend(judged.key_left_out());
            let notes = edit.notes.iter().cloned().chain(is_merged.then(|| MERGED.to_owned())).collect();
            return Ok(Verdict::Unconfirmed(Outlook { notes, ..outlook }));
        }
        let note = format!("{note}, by {}", self.staff.display_name);
        judged
            .commit(ports, self.staff.actor(), &note)
            .await
            .map_or_else(refused, |revision| Ok(Verdict::Saved(revision)))
    }
}

fn refused(refusal: Refusal) -> Result<Verdict, Failure> {
    match refusal {
        Refusal::Stale(present) => Ok(Verdict::Stale(present)),
        Refusal::Invalid(problems) => Ok(Verdict::Invalid(problems)),
        Refusal::Level { needs, level } => {
            let message = format!(
                "this needs feature level {needs}, and the realm is at level {level}; finish the upgrade first ({})",
                ErrorCode::UpgradeUnfinished
            );
            Ok(Verdict::Invalid(vec![Problem { field: String::new(), message }]))
        }
        Refusal::NoRealm => Err(Rejection::NoRealm.into()),
        Refusal::Failed(failure) => Err(failure),
    }
}

/// An edit as it was sent.
pub(super) struct Edit {
    /// The revision that the editor saw.
    pub(super) base: Revision,
    pub(super) change: ConfigChange,
    /// The problems found while parsing the form.
    pub(super) problems: Vec<Problem>,
    pub(super) step: Step,
    /// Whether the edit restores earlier settings unchanged.
    pub(super) is_kept: bool,
    /// What the administrator has asked to know before confirming.
    pub(super) notes: Vec<String>,
    /// Whether it may be saved on top of later revisions that changed other fields.
    pub(super) merges: bool,
}

impl Edit {
    /// Lets the edit merge with later revisions. A form with numbered sections must be read with [`Desk::seen`].
    pub(super) fn merging(self) -> Self {
        Self { merges: true, ..self }
    }

    /// Creates an edit from a form. Call it after all fields are read, since it takes their problems.
    pub(super) fn new(fields: &mut Fields, change: ConfigChange) -> Result<Self, Failure> {
        let base = fields.raw("revision").parse().map(Revision);
        let base =
            base.map_err(|_| Failure::bad_input("The form does not say which revision it is based on."))?;
        let (problems, step) = (fields.take_problems(), Step::of(fields));
        Ok(Self { base, change, problems, step, is_kept: false, notes: Vec::new(), merges: false })
    }
}

/// The effects that an edit would have.
#[derive(Default)]
pub(super) struct Outlook {
    /// What it would change.
    pub(super) differences: Vec<ObjectDifference>,
    /// Warnings to read before confirming, in whole sentences.
    pub(super) warnings: Vec<String>,
    pub(super) notes: Vec<String>,
}

/// How an edit ended.
pub(super) enum Verdict {
    /// The edit was saved as this revision.
    Saved(Revision),
    /// Nothing was changed: it would not be valid.
    Invalid(Vec<Problem>),
    /// Nothing was changed: the configuration has changed meanwhile. This is the present one.
    Stale(Arc<RealmConfig>),
    /// Nothing was changed: the administrator must confirm these effects first.
    Unconfirmed(Outlook),
    /// Nothing was changed: the administrator went back to the form.
    Back,
}

/// Redirects after a save.
pub(super) fn saved(path: &str, revision: Revision) -> Response {
    Redirect::to(&format!("{path}?saved={revision}")).into_response()
}

/// The message at the top of a page about the last action.
#[derive(Default)]
pub(super) enum Notice {
    #[default]
    None,
    /// An edit was saved as this revision.
    Saved(Revision),
    /// The administrator returned to a form without saving it.
    Unsaved,
    /// The action succeeded.
    Good(String),
    /// The action failed.
    Bad(String),
}

impl Notice {
    /// The notice after a save.
    pub(super) fn after(saved: Option<Revision>) -> Self {
        saved.map_or(Self::None, Self::Saved)
    }
}

/// A page with one form.
pub(super) struct Editor {
    pub(super) title: String,
    /// The part of the site it belongs to; one of the navigation's paths.
    pub(super) part: &'static str,
    /// Where the form is sent.
    pub(super) action: String,
    pub(super) sections: Vec<Section>,
    /// Links to related pages.
    pub(super) related: Vec<(String, String)>,
    /// Buttons beside the form: the URL, the label, and whether the action is destructive.
    pub(super) buttons: Vec<(String, &'static str, bool)>,
}

#[derive(Template)]
#[template(path = "admin/edit.html")]
struct EditPage {
    page: Page,
    part: &'static str,
    editor: Editor,
    /// Whether the administrator may submit the form.
    may_save: bool,
    /// Whether the form shows typed values that are not saved.
    is_unsaved: bool,
    revision: Revision,
    notice: Notice,
    /// Problems with the ids of their inputs, where there is one.
    problems: Vec<(String, String)>,
    stale: Option<Vec<ObjectDifference>>,
}

impl Editor {
    /// Whether files are sent with the form.
    fn takes_files(&self) -> bool {
        let mut inputs = self.sections.iter().flat_map(|section| &section.inputs);
        inputs.any(|input| matches!(input.control, Control::File { .. }))
    }

    /// Shows the form for editing.
    pub(super) fn show(
        mut self,
        desk: &Desk,
        revision: Revision,
        mut notice: Notice,
    ) -> Result<Response, PageError> {
        for input in self.sections.iter_mut().flat_map(|section| &mut section.inputs) {
            if matches!(input.control, Control::Check(false)) && desk.ticked == Some(&input.id()) {
                input.control = Control::Check(true);
                notice = Notice::Good(format!("“{}” is ticked for you. Nothing is saved yet.", input.label));
            }
        }
        self.render(desk, StatusCode::OK, revision, notice, &[], None)
    }

    /// Shows the form after the action of a button beside it was refused.
    pub(super) fn refuse(self, desk: &Desk, revision: Revision, why: String) -> Result<Response, PageError> {
        self.render(desk, StatusCode::CONFLICT, revision, Notice::Bad(why), &[], None)
    }

    /// Proposes the edit and responds with the result. `locate` maps the configuration's problems to the form's inputs.
    pub(super) async fn save(
        self,
        desk: &Desk,
        fields: &Fields,
        edit: Edit,
        locate: impl Fn(Vec<Problem>) -> Vec<Problem>,
    ) -> Result<Response, PageError> {
        let here = self.action.clone();
        self.save_and_go(&here, desk, fields, edit, locate).await
    }

    /// Like [`Self::save`], but leads to another page after a save.
    pub(super) async fn save_and_go(
        mut self,
        path: &str,
        desk: &Desk,
        fields: &Fields,
        edit: Edit,
        locate: impl Fn(Vec<Problem>) -> Vec<Problem>,
    ) -> Result<Response, PageError> {
        let verdict = desk.propose(&edit, &self.title).await?;
        if !matches!(verdict, Verdict::Saved(_)) {
            refill(&mut self.sections, fields);
            confirm::seal(desk, &mut self.sections, fields)?;
        }
        match verdict {
            Verdict::Saved(revision) => Ok(saved(path, revision)),
            Verdict::Unconfirmed(outlook) => {
                let carried = confirm::carried(&self.sections, fields);
                let where_to = (self.part, self.action.as_str());
                confirm::page(desk, where_to, &self.title, (edit.base, outlook), carried)
            }
            Verdict::Back => self.show(desk, edit.base, Notice::Unsaved),
            Verdict::Invalid(problems) => {
                let problems = locate(problems);
                mark(&mut self.sections, &problems);
                let status = StatusCode::UNPROCESSABLE_ENTITY;
                self.render(desk, status, edit.base, Notice::None, &problems, None)
            }
            Verdict::Stale(present) => {
                let (differences, mut problems) = compare(&present, edit.change);
                problems.extend(edit.problems);
                let problems = locate(problems);
                mark(&mut self.sections, &problems);
                let stale = Some(differences);
                self.render(desk, StatusCode::CONFLICT, present.revision, Notice::None, &problems, stale)
            }
        }
    }

    /// Makes the sections that the administrator may not change read-only, and removes the buttons and links that they
    /// may not use. Returns whether they may save.
    fn lock(&mut self, page: &Page) -> bool {
        let may_save = page.sends(&self.action);
        for section in &mut self.sections {
            section.is_locked = !may_save || (section.is_reserved && !page.rights.are_full());
        }
        self.buttons.retain(|(path, ..)| page.sends(path));
        self.related.retain(|(path, _)| page.opens(path));
        may_save
    }

    fn render(
        mut self,
        desk: &Desk,
        status: StatusCode,
        revision: Revision,
        notice: Notice,
        problems: &[Problem],
        stale: Option<Vec<ObjectDifference>>,
    ) -> Result<Response, PageError> {
        let page = desk.page(self.title.clone())?;
        let is_unsaved = matches!(notice, Notice::Unsaved) || !problems.is_empty() || stale.is_some();
        let problems = self.summary(problems);
        let may_save = self.lock(&page);
        let part = self.part;
        render_as(
            status,
            &EditPage { page, part, editor: self, may_save, is_unsaved, revision, notice, problems, stale },
        )
    }

    fn summary(&self, problems: &[Problem]) -> Vec<(String, String)> {
        let input = |name: &str| {
            self.sections.iter().flat_map(|section| &section.inputs).find(|input| input.name == name)
        };
        let entry = |problem: &Problem| match input(&problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None if problem.field.is_empty() => (String::new(), problem.message.clone()),
            None => (String::new(), problem.to_string()),
        };
        problems.iter().map(entry).collect()
    }
}

/// Applies a change to the present configuration, and returns the differences or the problems.
pub(super) fn compare(present: &RealmConfig, change: ConfigChange) -> (Vec<ObjectDifference>, Vec<Problem>) {
    match present.with(change) {
        Ok(yours) => (differences(present, &yours), Vec::new()),
        Err(problems) => (Vec::new(), problems),
    }
}
