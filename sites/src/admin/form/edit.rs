//! The only way in which the site edits the configuration. A form names the revision that it is based on. The site
//! shows what would change, and saves it once the administrator confirms. If the edit is refused, the site shows the
//! form again with its problems or with what changed meanwhile.

use super::confirm::EditPreview;
use super::fields::{EditStage, FormReader, refill, without_effect};
use super::inputs::{FormSection, InputControl, element_id, mark};
use super::review::ChangeReview;
use super::{confirm, lockout_warnings};
use crate::admin::context::AdminContext;
use crate::page_error::PageError;
use crate::staff;
use crate::staff::not_permitted;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig, differences, summary};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{
    self, DraftEdit, EditError, EditSource, PasswordOrigin,
};
use passquorum_sites_engine::configuration::{consequences, save_warnings, scripts};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::profiles::former_profiles;
use passquorum_sites_engine::staff::sign_in;
use std::sync::Arc;

pub(crate) const MERGED_MESSAGE: &str = "The configuration has changed since you opened the form. Those changes stay, because they do not conflict with yours.";

pub(crate) fn refused(refusal: EditError) -> Result<EditOutcome, AppError> {
    match refusal {
        EditError::Stale(present) => Ok(EditOutcome::Stale(present)),
        EditError::Invalid(problems) => Ok(EditOutcome::Invalid(problems)),
        EditError::LevelTooLow { needs, level } => {
            let message = format!(
                "this needs feature level {needs}, and the realm is at level {level}; finish the upgrade first ({})",
                ErrorCode::UpgradeUnfinished
            );
            Ok(EditOutcome::Invalid(vec![ConfigProblem { field: String::new(), message }]))
        }
        EditError::NoRealm => Err(Rejection::NoRealm.into()),
        EditError::Failed(failure) => Err(failure),
    }
}

/// An edit as it was sent.
pub(crate) struct SubmittedEdit {
    /// The revision that the editor saw.
    pub(crate) base: Revision,
    pub(crate) change: ConfigChange,
    /// The problems found while parsing the form.
    pub(crate) problems: Vec<ConfigProblem>,
    pub(crate) step: EditStage,
    /// Whether the edit restores earlier settings unchanged.
    pub(crate) is_kept: bool,
    /// What the administrator has asked to know before confirming.
    pub(crate) notes: Vec<String>,
    /// Whether it may be saved on top of later revisions that changed other fields.
    pub(crate) merges: bool,
}

impl SubmittedEdit {
    /// Lets the edit merge with later revisions. A form with numbered sections must be read with [`AdminContext::seen`].
    pub(crate) fn merging(self) -> Self {
        Self { merges: true, ..self }
    }

    /// Creates an edit from a form. Call it after all fields are read, since it takes their problems.
    pub(crate) fn new(fields: &mut FormReader, change: ConfigChange) -> Result<Self, AppError> {
        let base = fields.raw("revision").parse().map(Revision);
        let base =
            base.map_err(|_| AppError::bad_input("The form does not say which revision it is based on."))?;
        let problems = fields.take_problems();
        let step = EditStage::of(fields);
        Ok(Self { base, change, problems, step, is_kept: false, notes: Vec::new(), merges: false })
    }
}

/// How an edit ended.
pub(crate) enum EditOutcome {
    /// The edit was saved as this revision.
    Saved(Revision),
    /// Nothing was changed: it would not be valid.
    Invalid(Vec<ConfigProblem>),
    /// Nothing was changed: the configuration has changed meanwhile. This is the present one.
    Stale(Arc<RealmConfig>),
    /// Nothing was changed: the administrator must confirm these effects first.
    Unconfirmed(EditPreview),
    /// Nothing was changed: the administrator went back to the form.
    Back,
}

/// Redirects after a save.
pub(crate) fn saved(path: &str, revision: Revision) -> Response {
    Redirect::to(&format!("{path}?saved={revision}")).into_response()
}

/// The message at the top of a page about the last action.
#[derive(Default)]
pub(crate) enum PageNotice {
    #[default]
    None,
    /// An edit was saved as this revision.
    Saved(Revision),
    /// The administrator returned to a form without saving it.
    Unsaved,
    /// The action succeeded.
    Success(String),
    /// The action failed.
    Error(String),
}

impl PageNotice {
    /// The notice after a save.
    pub(crate) fn after(saved: Option<Revision>) -> Self {
        saved.map_or(Self::None, Self::Saved)
    }
}

/// A page with one form.
pub(crate) struct EditForm {
    pub(crate) title: String,
    /// The part of the site it belongs to; one of the navigation's paths.
    pub(crate) part: &'static str,
    /// Where the form is sent.
    pub(crate) action: String,
    pub(crate) sections: Vec<FormSection>,
    /// Links to related pages.
    pub(crate) related: Vec<(String, String)>,
    /// Buttons beside the form: the URL, the label, and whether the action is destructive.
    pub(crate) buttons: Vec<(String, &'static str, bool)>,
}

#[derive(Template)]
#[template(path = "admin/edit.html")]
struct EditPage {
    page: PageLayout,
    part: &'static str,
    editor: EditForm,
    /// Whether the administrator may submit the form.
    may_save: bool,
    /// Whether the form shows typed values that are not saved.
    is_unsaved: bool,
    revision: Revision,
    notice: PageNotice,
    /// Problems with the ids of their inputs, where there is one.
    problems: Vec<(String, String)>,
    stale: Option<ChangeReview>,
}

impl EditForm {
    /// Whether files are sent with the form.
    fn takes_files(&self) -> bool {
        let mut inputs = self.sections.iter().flat_map(|section| &section.inputs);
        inputs.any(|input| matches!(input.control, InputControl::File { .. }))
    }

    /// Shows the form for editing.
    pub(crate) fn show(
        mut self,
        context: &AdminContext,
        revision: Revision,
        mut notice: PageNotice,
    ) -> Result<Response, PageError> {
        for input in self.sections.iter_mut().flat_map(|section| &mut section.inputs) {
            if matches!(input.control, InputControl::Checkbox(false)) && context.ticked == Some(&input.id()) {
                input.control = InputControl::Checkbox(true);
                notice = PageNotice::Success(format!(
                    "“{}” has been selected for you. Nothing is saved yet.",
                    input.label
                ));
            }
        }
        self.render(context, StatusCode::OK, revision, notice, &[], None)
    }

    /// Shows the form after the action of a button beside it was refused.
    pub(crate) fn refuse(
        self,
        context: &AdminContext,
        revision: Revision,
        why: String,
    ) -> Result<Response, PageError> {
        self.render(context, StatusCode::CONFLICT, revision, PageNotice::Error(why), &[], None)
    }

    /// Proposes the edit and responds with the result. `locate` maps the configuration's problems to the form's inputs.
    pub(crate) async fn save(
        self,
        context: &AdminContext,
        fields: &FormReader,
        edit: SubmittedEdit,
        locate: impl Fn(Vec<ConfigProblem>) -> Vec<ConfigProblem>,
    ) -> Result<Response, PageError> {
        let here = self.action.clone();
        self.save_and_go(&here, context, fields, edit, locate).await
    }

    /// Like [`Self::save`], but leads to another page after a save.
    pub(crate) async fn save_and_go(
        mut self,
        path: &str,
        context: &AdminContext,
        fields: &FormReader,
        edit: SubmittedEdit,
        locate: impl Fn(Vec<ConfigProblem>) -> Vec<ConfigProblem>,
    ) -> Result<Response, PageError> {
        let unused = without_effect(&self.sections, fields);
        if edit.step == EditStage::Submitted && edit.problems.is_empty() && !unused.is_empty() {
            refill(&mut self.sections, fields);
            confirm::seal(&context.app.ports, context.visit.browser, &mut self.sections, fields)?;
            mark(&mut self.sections, &unused);
            return self.render(
                context,
                StatusCode::UNPROCESSABLE_ENTITY,
                edit.base,
                PageNotice::None,
                &unused,
                None,
            );
        }
        let verdict = context.propose(&edit, &self.title).await?;
        if !matches!(verdict, EditOutcome::Saved(_)) {
            refill(&mut self.sections, fields);
            confirm::seal(&context.app.ports, context.visit.browser, &mut self.sections, fields)?;
        }
        match verdict {
            EditOutcome::Saved(revision) => Ok(saved(path, revision)),
            EditOutcome::Unconfirmed(outlook) => {
                let carried = confirm::carried(&self.sections, fields);
                confirm::page(
                    context,
                    self.part,
                    self.action.as_str(),
                    &self.title,
                    edit.base,
                    outlook,
                    carried,
                )
            }
            EditOutcome::Back => self.show(context, edit.base, PageNotice::Unsaved),
            EditOutcome::Invalid(problems) => {
                let problems = locate(problems);
                mark(&mut self.sections, &problems);
                let status = StatusCode::UNPROCESSABLE_ENTITY;
                self.render(context, status, edit.base, PageNotice::None, &problems, None)
            }
            EditOutcome::Stale(present) => {
                let (differences, mut problems) = compare(&present, edit.change);
                problems.extend(edit.problems);
                let problems = locate(problems);
                mark(&mut self.sections, &problems);
                let stale = Some(differences);
                self.render(
                    context,
                    StatusCode::CONFLICT,
                    present.revision,
                    PageNotice::None,
                    &problems,
                    stale,
                )
            }
        }
    }

    /// Makes the sections that the administrator may not change read-only, and removes the buttons and links that they
    /// may not use. Returns whether they may save.
    fn lock(&mut self, page: &PageLayout) -> bool {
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
        context: &AdminContext,
        status: StatusCode,
        revision: Revision,
        notice: PageNotice,
        problems: &[ConfigProblem],
        stale: Option<ChangeReview>,
    ) -> Result<Response, PageError> {
        let page = context.page(self.title.clone())?;
        let is_unsaved = matches!(notice, PageNotice::Unsaved) || !problems.is_empty() || stale.is_some();
        let problems = self.summary(problems);
        let may_save = self.lock(&page);
        let part = self.part;
        render_as(
            status,
            &EditPage { page, part, editor: self, may_save, is_unsaved, revision, notice, problems, stale },
        )
    }

    fn summary(&self, problems: &[ConfigProblem]) -> Vec<(String, String)> {
        let input = |name: &str| {
            self.sections.iter().flat_map(|section| &section.inputs).find(|input| input.name == name)
        };
        let entry = |problem: &ConfigProblem| match input(&problem.field) {
            Some(input) => (element_id(&input.name), format!("{}: {}", input.label, problem.message)),
            None if problem.field.is_empty() => (String::new(), problem.message.clone()),
            None => (String::new(), problem.to_string()),
        };
        problems.iter().map(entry).collect()
    }
}

/// Applies a change to the present configuration, and returns the differences or the problems.
pub(crate) fn compare(present: &RealmConfig, change: ConfigChange) -> (ChangeReview, Vec<ConfigProblem>) {
    match present.with(change) {
        Ok(yours) => (ChangeReview::of(present, &yours), Vec::new()),
        Err(problems) => (ChangeReview::default(), problems),
    }
}

impl AdminContext {
    /// Refuses an edit that exceeds the administrator's rights, and names the parts that they may not change.
    pub(crate) async fn permit(&self, present: &RealmConfig, next: &RealmConfig) -> Result<(), AppError> {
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
    pub(crate) async fn outlook(
        &self,
        present: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<EditPreview, AppError> {
        let mut warnings: Vec<_> = self.loss(present, next).await?.map(str::to_owned).into_iter().collect();
        warnings
            .extend(lockout_warnings::lockout(self, &present.general.factors, &next.general.factors).await?);
        warnings.extend(consequences::of(&self.app.ports, present, next).await);
        warnings.extend(former_profiles::attribute_conflicts(&self.app.ports, present, next).await);
        warnings.extend(scripts::not_allowed(&self.app.ports, present, next));
        warnings.extend(save_warnings::warnings(&self.app.ports, present, next).await);
        Ok(EditPreview { review: ChangeReview::of(present, next), warnings, notes: Vec::new() })
    }

    /// Warns if the administrator would lose their own full role or access by this edit.
    async fn loss(
        &self,
        present: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<Option<&'static str>, AppError> {
        if present.administrators == next.administrators || !self.rights.are_full() {
            return Ok(None);
        }
        let then = sign_in::rights(&self.app.ports, next, &self.staff).await?;
        Ok(match (then.is_none(), then.are_full()) {
            (true, _) => Some("After this change you will lose access to this site."),
            (false, false) => {
                Some("After this change you will lose the full role, and will not be able to undo it.")
            }
            (false, true) => None,
        })
    }

    /// Proposes an edit if it is confirmed. `note` describes it in the audit.
    pub(crate) async fn propose(&self, edit: &SubmittedEdit, note: &str) -> Result<EditOutcome, AppError> {
        if edit.step == EditStage::Back {
            // If a sealed secret has expired, ask for it as soon as the administrator returns to the form.
            let is_whole = edit.problems.is_empty();
            return Ok(if is_whole {
                EditOutcome::Back
            } else {
                EditOutcome::Invalid(edit.problems.clone())
            });
        }
        let ports = &self.app.ports;
        let wanted = editing::ConfigEdit {
            problems: edit.problems.clone(),
            source: if edit.is_kept { EditSource::Earlier } else { EditSource::New },
            ..editing::ConfigEdit::new(edit.base, edit.change.clone(), PasswordOrigin::SealedHere)
        };
        let drafted = async {
            let wanted = if edit.merges { editing::merged(ports, wanted).await? } else { wanted };
            DraftEdit::of(ports, wanted).await
        };
        let draft = match drafted.await {
            Ok(draft) => draft,
            Err(refusal) => return refused(refusal),
        };
        if let Some(next) = &draft.next {
            self.permit(&draft.present, next).await?;
            staff::reauthentication::permit_edit(&self.app, &self.staff, &draft.present, next).await?;
        }
        let judged = match draft.judge(ports).await {
            Ok(judged) => judged,
            Err(refusal) => return refused(refusal),
        };
        let is_merged = judged.present.revision != edit.base;
        // A confirmation that is sent twice must not make an empty revision.
        if edit.step != EditStage::Confirmed
            || (is_merged && differences(&judged.present, &judged.next).is_empty())
        {
            let mut outlook = self.outlook(&judged.present, &judged.next).await?;
            outlook.warnings.extend(judged.key_left_out());
            let notes =
                edit.notes.iter().cloned().chain(is_merged.then(|| MERGED_MESSAGE.to_owned())).collect();
            return Ok(EditOutcome::Unconfirmed(EditPreview { notes, ..outlook }));
        }
        let note = format!("{note}, by {}", self.staff.display_name);
        judged
            .commit(ports, self.staff.actor(), &note)
            .await
            .map_or_else(refused, |revision| Ok(EditOutcome::Saved(revision)))
    }
}
