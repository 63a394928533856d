//! Forms that edit the configuration. A form names the revision that it is based on. If its edit is refused, the site shows
//! it again with its problems or with what changed meanwhile.

use super::confirm;
use super::fields::{EditStage, FormReader, SAVE_ANYWAY_FIELD, find_ineffective_inputs, refill};
use super::inputs::{FormSection, InputControl, attach_problems, element_id};
use super::review::ChangeReview;
use super::review::labels::describe_problem;
use crate::admin::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig};
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::error::AppError;
use std::sync::Arc;

pub(crate) const FAILED_TEST_REMARK: &str = ", despite a failed test";
pub(crate) const MERGED_MESSAGE: &str = "The configuration has changed since you opened the form. Those changes stay, because they do not conflict with yours.";

/// An edit as it was sent.
pub(crate) struct SubmittedEdit {
    /// The revision that the editor saw.
    pub(crate) base: Revision,
    pub(crate) change: ConfigChange,
    /// The problems found while parsing the form.
    pub(crate) problems: Vec<ConfigProblem>,
    /// The warnings that only this form can know.
    pub(crate) warnings: Vec<String>,
    pub(crate) stage: EditStage,
    /// Whether the edit restores earlier settings unchanged.
    pub(crate) is_restore: bool,
    /// What the administrator has asked to know before confirming.
    pub(crate) notes: Vec<String>,
    /// Whether it may be saved on top of later revisions that changed other fields.
    pub(crate) may_merge: bool,
    /// Whether the administrator accepts that its test fails.
    pub(crate) saves_anyway: bool,
}

impl SubmittedEdit {
    /// Lets the edit merge with later revisions. A form with numbered sections must be read with [`AdminContext::base_config`].
    pub(crate) fn allow_merge(self) -> Self {
        Self { may_merge: true, ..self }
    }

    /// Creates an edit from a form. Call it after all fields are read, since it takes their problems.
    pub(crate) fn new(fields: &mut FormReader, change: ConfigChange) -> Result<Self, AppError> {
        let base = fields.raw("revision").parse().map(Revision);
        let base =
            base.map_err(|_| AppError::bad_input("The form does not say which revision it is based on."))?;
        let problems = fields.take_problems();
        let stage = EditStage::from_form(fields);
        Ok(Self {
            base,
            change,
            problems,
            warnings: Vec::new(),
            stage,
            is_restore: false,
            notes: Vec::new(),
            may_merge: false,
            saves_anyway: stage == EditStage::Confirmed && fields.raw(SAVE_ANYWAY_FIELD) == "yes",
        })
    }
}

/// The pages around an edit.
pub(crate) struct EditRoute<'a> {
    pub(crate) menu_path: &'static str,
    /// Where the confirmation is sent.
    pub(crate) action: &'a str,
    /// Where a save leads.
    pub(crate) saved_path: &'a str,
    /// Describes the edit in the review and the audit.
    pub(crate) note: &'a str,
}

/// An edit that returns to its page: it is invalid or stale, or the administrator went back.
pub(crate) struct UnsavedEdit {
    pub(crate) status: StatusCode,
    /// The revision that the form is based on from now on.
    pub(crate) revision: Revision,
    pub(crate) problems: Vec<ConfigProblem>,
    /// The present configuration, if it has changed meanwhile.
    pub(crate) latest: Option<Arc<RealmConfig>>,
    /// What the edit would change in that configuration.
    pub(crate) conflict: Option<ChangeReview>,
}

impl UnsavedEdit {
    pub(crate) fn went_back(&self) -> bool {
        self.status == StatusCode::OK
    }

    /// The message for a page that has no inputs to show problems at. `verb` is a participle, such as `removed`.
    pub(crate) fn notice(&self, verb: &str) -> PageNotice {
        if self.went_back() {
            PageNotice::None
        } else if self.latest.is_some() {
            PageNotice::Error(format!("The configuration changed in the meantime, so nothing was {verb}."))
        } else {
            PageNotice::Error(format!("Nothing was {verb}: {}.", self.list_problems()))
        }
    }

    fn list_problems(&self) -> String {
        self.problems.iter().map(|problem| describe_problem(problem, None)).collect::<Vec<_>>().join("; ")
    }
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
    pub(crate) fn after_save(saved: Option<Revision>) -> Self {
        saved.map_or(Self::None, Self::Saved)
    }
}

/// A page with one form.
pub(crate) struct EditForm {
    pub(crate) title: String,
    /// The part of the site it belongs to; one of the navigation's paths.
    pub(crate) menu_path: &'static str,
    /// Where the form is sent.
    pub(crate) action: String,
    pub(crate) sections: Vec<FormSection>,
    /// Links to related pages.
    pub(crate) related_links: Vec<(String, String)>,
    /// Buttons beside the form: the URL, the label, and whether the action is destructive.
    pub(crate) buttons: Vec<(String, &'static str, bool)>,
}

#[derive(Template)]
#[template(path = "admin/edit.html")]
struct EditPage {
    page: PageLayout,
    menu_path: &'static str,
    editor: EditForm,
    /// Whether the administrator may submit the form.
    may_save: bool,
    /// Whether the form shows typed values that are not saved.
    is_unsaved: bool,
    revision: Revision,
    notice: PageNotice,
    /// Problems with the ids of their inputs, where there is one.
    problems: Vec<(String, String)>,
    conflict: Option<ChangeReview>,
}

impl EditForm {
    /// Whether files are sent with the form.
    fn has_file_input(&self) -> bool {
        let mut inputs = self.sections.iter().flat_map(|section| &section.inputs);
        inputs.any(|input| matches!(input.control, InputControl::File { .. }))
    }

    fn has_fold(&self) -> bool {
        self.sections.iter().any(|section| section.folds_rest)
    }

    fn has_problem_in_fold(&self) -> bool {
        let folded = self.sections.iter().skip_while(|section| !section.folds_rest);
        folded.flat_map(|section| &section.inputs).any(|input| input.problem.is_some())
    }

    /// Shows the form for editing.
    pub(crate) fn show(
        mut self,
        context: &AdminContext,
        revision: Revision,
        mut notice: PageNotice,
    ) -> Result<Response, PageError> {
        for input in self.sections.iter_mut().flat_map(|section| &mut section.inputs) {
            if matches!(input.control, InputControl::Checkbox(false))
                && context.preselected_checkbox == Some(&input.id())
            {
                input.control = InputControl::Checkbox(true);
                notice = PageNotice::Success(format!(
                    "“{}” has been selected for you. Nothing is saved yet.",
                    input.label
                ));
            }
        }
        self.render(context, StatusCode::OK, revision, notice, &[], None)
    }

    /// Removes the object of this form, after a review.
    pub(crate) async fn remove(
        self,
        context: &AdminContext,
        mut fields: FormReader,
        change: ConfigChange,
        note: &str,
    ) -> Result<Response, PageError> {
        let edit = SubmittedEdit::new(&mut fields, change)?;
        let action = format!("{}/remove", self.action);
        let route =
            EditRoute { menu_path: self.menu_path, action: &action, saved_path: self.menu_path, note };
        context.save(&edit, route, fields.to_pairs()).await?.or_else(|unsaved| {
            let notice = if unsaved.status == StatusCode::UNPROCESSABLE_ENTITY {
                let problems = unsaved.list_problems();
                PageNotice::Error(format!("It is still in use, so it was not removed. {problems}."))
            } else {
                unsaved.notice("removed")
            };
            let status = if unsaved.went_back() { StatusCode::OK } else { StatusCode::CONFLICT };
            self.render(context, status, unsaved.revision, notice, &[], None)
        })
    }

    /// Proposes the edit and responds with the result. `locate` maps the configuration's problems to the form's inputs.
    pub(crate) async fn save(
        self,
        context: &AdminContext,
        fields: &FormReader,
        edit: SubmittedEdit,
        locate: impl Fn(Vec<ConfigProblem>) -> Vec<ConfigProblem>,
    ) -> Result<Response, PageError> {
        let path = self.action.clone();
        self.save_and_redirect(&path, context, fields, edit, locate).await
    }

    /// Like [`Self::save`], but leads to another page after a save.
    pub(crate) async fn save_and_redirect(
        mut self,
        path: &str,
        context: &AdminContext,
        fields: &FormReader,
        edit: SubmittedEdit,
        locate: impl Fn(Vec<ConfigProblem>) -> Vec<ConfigProblem>,
    ) -> Result<Response, PageError> {
        let ineffective = find_ineffective_inputs(&self.sections, fields);
        refill(&mut self.sections, fields);
        confirm::seal_secrets(&context.app.ports, context.request.browser, &mut self.sections, fields)?;
        if edit.stage == EditStage::Submitted && edit.problems.is_empty() && !ineffective.is_empty() {
            attach_problems(&mut self.sections, &ineffective);
            return self.render(
                context,
                StatusCode::UNPROCESSABLE_ENTITY,
                edit.base,
                PageNotice::None,
                &ineffective,
                None,
            );
        }
        let route = EditRoute {
            menu_path: self.menu_path,
            action: &self.action,
            saved_path: path,
            note: &self.title,
        };
        let hidden_fields = confirm::hidden_fields(&self.sections, fields);
        let result = context.save(&edit, route, hidden_fields).await?;
        result.or_else(|unsaved| {
            if unsaved.went_back() {
                return self.show(context, edit.base, PageNotice::Unsaved);
            }
            let problems = locate(unsaved.problems);
            attach_problems(&mut self.sections, &problems);
            self.render(
                context,
                unsaved.status,
                unsaved.revision,
                PageNotice::None,
                &problems,
                unsaved.conflict,
            )
        })
    }

    /// Makes the sections that the administrator may not change read-only, and removes the buttons and links that they
    /// may not use. Returns whether they may save.
    fn restrict_to_rights(&mut self, page: &PageLayout) -> bool {
        let may_save = page.can_post(&self.action);
        for section in &mut self.sections {
            section.is_read_only = !may_save || (section.needs_full_role && !page.rights.is_full());
        }
        self.buttons.retain(|(path, ..)| page.can_post(path));
        self.related_links.retain(|(path, _)| page.can_open(path));
        may_save
    }

    fn render(
        mut self,
        context: &AdminContext,
        status: StatusCode,
        revision: Revision,
        notice: PageNotice,
        problems: &[ConfigProblem],
        conflict: Option<ChangeReview>,
    ) -> Result<Response, PageError> {
        let page = context.page_layout(self.title.clone())?;
        let is_unsaved = matches!(notice, PageNotice::Unsaved) || !problems.is_empty() || conflict.is_some();
        let problems = self.summarize_problems(problems);
        super::present_names::add_hints(&context.app.ports.consensus.local_state(), &mut self.sections);
        let may_save = self.restrict_to_rights(&page);
        let menu_path = self.menu_path;
        render_with_status(
            status,
            &EditPage {
                page,
                menu_path,
                editor: self,
                may_save,
                is_unsaved,
                revision,
                notice,
                problems,
                conflict,
            },
        )
    }

    fn summarize_problems(&self, problems: &[ConfigProblem]) -> Vec<(String, String)> {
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
pub(crate) fn review_change(
    current: &RealmConfig,
    change: ConfigChange,
) -> (ChangeReview, Vec<ConfigProblem>) {
    match current.with_change(change) {
        Ok(next) => (ChangeReview::between(current, &next), Vec::new()),
        Err(problems) => (ChangeReview::default(), problems),
    }
}
