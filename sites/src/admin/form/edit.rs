//! The only way in which the site edits the configuration. A form names the revision that it is based on. The site
//! shows what would change, and saves it once the administrator confirms. If the edit is refused, the site shows the
//! form again with its problems or with what changed meanwhile.

use super::confirm::EditPreview;
use super::fields::{EditStage, FormReader, SAVE_ANYWAY_FIELD, find_ineffective_inputs, refill};
use super::inputs::{FormSection, InputControl, attach_problems, element_id};
use super::review::{ChangeReview, labels};
use super::{confirm, lockout_warnings};
use crate::admin::context::AdminContext;
use crate::page_error::PageError;
use crate::staff::deny_access;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ConfigProblem, RealmConfig, diff_configs, summarize};
use passquorum_domain::projections::findings::Severity;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::editing::{
    self, DraftEdit, EditError, EditSource, PasswordOrigin,
};
use passquorum_sites_engine::configuration::{consequences, save_warnings, scripts, service_checks};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::profiles::former_profiles;
use passquorum_sites_engine::staff::sign_in;
use std::sync::Arc;

pub(crate) const FAILED_TEST_REMARK: &str = ", despite a failed test";
pub(crate) const MERGED_MESSAGE: &str = "The configuration has changed since you opened the form. Those changes stay, because they do not conflict with yours.";

pub(crate) fn outcome_from_error(error: EditError) -> Result<EditOutcome, AppError> {
    match error {
        EditError::Stale(current) => Ok(EditOutcome::Stale(current)),
        EditError::Invalid(problems) => Ok(EditOutcome::Invalid(problems)),
        EditError::LevelTooLow { required, level } => {
            let message = format!(
                "this needs feature level {required}, and the realm is at level {level}; finish the upgrade first ({})",
                ErrorCode::UpgradeUnfinished
            );
            Ok(EditOutcome::Invalid(vec![ConfigProblem { field: String::new(), message }]))
        }
        EditError::NoRealm => Err(Rejection::NoRealm.into()),
        EditError::Failed(error) if error.code == ErrorCode::TooLarge => {
            let message = error.user_message().to_string();
            Ok(EditOutcome::Invalid(vec![ConfigProblem { field: String::new(), message }]))
        }
        EditError::Failed(error) => Err(error),
    }
}

/// An edit as it was sent.
pub(crate) struct SubmittedEdit {
    /// The revision that the editor saw.
    pub(crate) base: Revision,
    pub(crate) change: ConfigChange,
    /// The problems found while parsing the form.
    pub(crate) problems: Vec<ConfigProblem>,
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
            stage,
            is_restore: false,
            notes: Vec::new(),
            may_merge: false,
            saves_anyway: stage == EditStage::Confirmed && fields.raw(SAVE_ANYWAY_FIELD) == "yes",
        })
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
pub(crate) fn redirect_saved(path: &str, revision: Revision) -> Response {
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

    /// Shows the form after the action of a button beside it was refused.
    pub(crate) fn render_refusal(
        self,
        context: &AdminContext,
        revision: Revision,
        message: String,
    ) -> Result<Response, PageError> {
        self.render(context, StatusCode::CONFLICT, revision, PageNotice::Error(message), &[], None)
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
        if edit.stage == EditStage::Submitted && edit.problems.is_empty() && !ineffective.is_empty() {
            refill(&mut self.sections, fields);
            confirm::seal_secrets(&context.app.ports, context.request.browser, &mut self.sections, fields)?;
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
        let outcome = context.propose_edit(&edit, &self.title).await?;
        if !matches!(outcome, EditOutcome::Saved(_)) {
            refill(&mut self.sections, fields);
            confirm::seal_secrets(&context.app.ports, context.request.browser, &mut self.sections, fields)?;
        }
        match outcome {
            EditOutcome::Saved(revision) => Ok(redirect_saved(path, revision)),
            EditOutcome::Unconfirmed(preview) => {
                let hidden_fields = confirm::hidden_fields(&self.sections, fields);
                confirm::render_page(
                    context,
                    self.menu_path,
                    self.action.as_str(),
                    &self.title,
                    edit.base,
                    preview,
                    hidden_fields,
                )
            }
            EditOutcome::Back => self.show(context, edit.base, PageNotice::Unsaved),
            EditOutcome::Invalid(problems) => {
                let problems = locate(problems);
                attach_problems(&mut self.sections, &problems);
                let status = StatusCode::UNPROCESSABLE_ENTITY;
                self.render(context, status, edit.base, PageNotice::None, &problems, None)
            }
            EditOutcome::Stale(current) => {
                let (differences, mut problems) = review_change(&current, edit.change);
                problems.extend(edit.problems);
                let problems = locate(problems);
                attach_problems(&mut self.sections, &problems);
                let conflict = Some(differences);
                self.render(
                    context,
                    StatusCode::CONFLICT,
                    current.revision,
                    PageNotice::None,
                    &problems,
                    conflict,
                )
            }
        }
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

impl AdminContext {
    /// Refuses an edit that exceeds the administrator's rights, and names the parts that they may not change.
    pub(crate) async fn authorize_edit(
        &self,
        current: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<(), AppError> {
        let forbidden = self.rights.forbidden_changes(current, next);
        if forbidden.is_empty() {
            return Ok(());
        }
        let paths = summarize(&forbidden);
        let names = labels::list_settings(&forbidden);
        let error = deny_access(&self.app, &self.staff, &format!("Change of {paths}")).await;
        Err(match error.code {
            ErrorCode::Forbidden => error.with_message(format!(
                "Nothing was changed: your role on this site does not let you change {names}."
            )),
            _ => error,
        })
    }

    /// The differences and warnings that replacing `current` with `next` would cause.
    pub(crate) async fn preview_edit(
        &self,
        current: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<EditPreview, AppError> {
        let mut warnings: Vec<_> =
            self.access_loss_warning(current, next).await?.map(str::to_owned).into_iter().collect();
        warnings
            .extend(lockout_warnings::collect(self, &current.general.factors, &next.general.factors).await?);
        warnings.extend(consequences::describe(&self.app.ports, current, next).await);
        warnings.extend(former_profiles::attribute_conflicts(&self.app.ports, current, next).await);
        warnings.extend(scripts::disallowed_commands_warning(&self.app.ports, current, next));
        warnings.extend(save_warnings::warnings(&self.app.ports, current, next).await);
        warnings.extend(save_warnings::unusable_warnings(next, |problem| {
            labels::describe_problem(problem, Some(next))
        }));
        Ok(EditPreview { review: ChangeReview::between(current, next), warnings, ..EditPreview::default() })
    }

    /// Warns if the administrator would lose their own full role or access by this edit.
    async fn access_loss_warning(
        &self,
        current: &RealmConfig,
        next: &RealmConfig,
    ) -> Result<Option<&'static str>, AppError> {
        if current.administrators == next.administrators || !self.rights.is_full() {
            return Ok(None);
        }
        let new_rights = sign_in::resolve_rights(&self.app.ports, next, &self.staff).await?;
        Ok(match (new_rights.is_empty(), new_rights.is_full()) {
            (true, _) => Some("After this change you will lose access to this site."),
            (false, false) => {
                Some("After this change you will lose the full role, and will not be able to undo it.")
            }
            (false, true) => None,
        })
    }

    /// Proposes an edit if it is confirmed. `note` describes it in the audit.
    pub(crate) async fn propose_edit(
        &self,
        edit: &SubmittedEdit,
        note: &str,
    ) -> Result<EditOutcome, AppError> {
        if edit.stage == EditStage::Back {
            // If a sealed secret has expired, ask for it as soon as the administrator returns to the form.
            let is_valid = edit.problems.is_empty();
            return Ok(if is_valid {
                EditOutcome::Back
            } else {
                EditOutcome::Invalid(edit.problems.clone())
            });
        }
        let ports = &self.app.ports;
        let config_edit = editing::ConfigEdit {
            problems: edit.problems.clone(),
            source: if edit.is_restore { EditSource::Earlier } else { EditSource::New },
            ..editing::ConfigEdit::new(edit.base, edit.change.clone(), PasswordOrigin::SealedHere)
        };
        let build_draft = async {
            let config_edit =
                if edit.may_merge { editing::rebase(ports, config_edit).await? } else { config_edit };
            DraftEdit::prepare(ports, config_edit).await
        };
        let draft = match build_draft.await {
            Ok(draft) => draft,
            Err(error) => return outcome_from_error(error),
        };
        if let Some(next) = &draft.next {
            self.authorize_edit(&draft.current, next).await?;
        }
        let validated = match draft.validate(ports).await {
            Ok(validated) => validated,
            Err(error) => return outcome_from_error(error),
        };
        let is_merged = validated.current.revision != edit.base;
        // Only a valid and authorised edit may send its secrets to a server.
        let findings = if edit.saves_anyway {
            Vec::new()
        } else {
            service_checks::check_changed(ports, &validated.current, &validated.next).await
        };
        let (advice, failures): (Vec<_>, Vec<_>) =
            findings.iter().partition(|finding| finding.severity == Severity::Note);
        // A confirmation that is sent twice must not make an empty revision.
        if edit.stage != EditStage::Confirmed
            || !failures.is_empty()
            || (is_merged && diff_configs(&validated.current, &validated.next).is_empty())
        {
            let mut preview = self.preview_edit(&validated.current, &validated.next).await?;
            preview.warnings.extend(validated.private_key_warning());
            preview.warnings.extend(advice.into_iter().map(service_checks::describe));
            preview.failed_tests = failures.into_iter().map(service_checks::describe).collect();
            let notes =
                edit.notes.iter().cloned().chain(is_merged.then(|| MERGED_MESSAGE.to_owned())).collect();
            return Ok(EditOutcome::Unconfirmed(EditPreview { notes, ..preview }));
        }
        let remark = if edit.saves_anyway { FAILED_TEST_REMARK } else { "" };
        let note = format!("{note}, by {}{remark}", self.staff.display_name);
        validated
            .commit(ports, self.staff.actor(), &note)
            .await
            .map_or_else(outcome_from_error, |revision| Ok(EditOutcome::Saved(revision)))
    }
}
