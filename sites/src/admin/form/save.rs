//! The only way in which the site saves the configuration: it authorises an edit, shows its plan, and commits it once confirmed.

use super::confirm::{self, EditPreview};
use super::edit::{EditRoute, FAILED_TEST_REMARK, MERGED_MESSAGE, SubmittedEdit, UnsavedEdit, review_change};
use super::fields::EditStage;
use super::lockout_warnings;
use super::page_wording;
use super::review::{ChangeReview, labels};
use crate::admin::context::AdminContext;
use crate::page_error::PageError;
use crate::staff::deny_access;
use axum::response::{IntoResponse, Redirect, Response};
use http::StatusCode;
use passquorum_domain::config::{ConfigProblem, RealmConfig, diff_configs, summarize};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::audit::note::AuditNote;
use passquorum_sites_engine::configuration::editing::{
    self, ConfigEdit, DraftEdit, EditError, EditSource, PasswordOrigin,
};
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::staff::sign_in;

enum EditOutcome {
    Saved(Revision),
    Unconfirmed(Box<EditPreview>),
}

fn describe_problem(problem: &ConfigProblem, config: &RealmConfig) -> String {
    labels::describe_problem(problem, Some(config))
}

fn return_to_form(edit: &SubmittedEdit, problems: Vec<ConfigProblem>) -> UnsavedEdit {
    let status = if problems.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    UnsavedEdit { status, revision: edit.base, problems, latest: None, conflict: None }
}

fn explain_refusal(edit: &SubmittedEdit, error: EditError) -> Result<UnsavedEdit, AppError> {
    let message = match error {
        EditError::Stale(latest) => {
            let (conflict, mut problems) = review_change(&latest, edit.change.clone());
            problems.extend_from_slice(&edit.problems);
            return Ok(UnsavedEdit {
                status: StatusCode::CONFLICT,
                revision: latest.revision,
                problems,
                latest: Some(latest),
                conflict: Some(conflict),
            });
        }
        EditError::Invalid(problems) => return Ok(return_to_form(edit, problems)),
        EditError::LevelTooLow { required, level } => format!(
            "this needs feature level {required}, and the realm is at level {level}; finish the upgrade first ({})",
            ErrorCode::UpgradeUnfinished
        ),
        EditError::Failed(error) if error.code == ErrorCode::TooLarge => error.user_message().to_string(),
        EditError::Failed(error) => return Err(error),
        EditError::NoRealm => return Err(Rejection::NoRealm.into()),
    };
    Ok(return_to_form(edit, vec![ConfigProblem { field: String::new(), message }]))
}

impl AdminContext {
    /// Responds with the review, which sends `hidden_fields` again, or with the redirect after a save. The caller shows an edit
    /// that gets neither.
    pub(crate) async fn save(
        &self,
        edit: &SubmittedEdit,
        route: EditRoute<'_>,
        hidden_fields: Vec<(String, String)>,
    ) -> Result<Result<Response, UnsavedEdit>, PageError> {
        if edit.stage == EditStage::Back {
            // If a sealed secret has expired, ask for it as soon as the administrator returns to the form.
            return Ok(Err(return_to_form(edit, edit.problems.clone())));
        }
        let EditRoute { menu_path, action, saved_path, note } = route;
        match Box::pin(self.propose_edit(edit, note)).await {
            Ok(EditOutcome::Saved(revision)) => {
                Ok(Ok(Redirect::to(&format!("{saved_path}?saved={revision}")).into_response()))
            }
            Ok(EditOutcome::Unconfirmed(preview)) => {
                confirm::render_page(self, menu_path, action, note, edit.base, *preview, hidden_fields)
                    .map(Ok)
            }
            Err(error) => Ok(Err(explain_refusal(edit, error)?)),
        }
    }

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
        // A plan may bind with an outdated password. A mere reader must not be able to lock the access account with it.
        let plan = if current.connections == next.connections || self.rights.allows(Permission::Revert, None)
        {
            ChangePlan::between(&self.app.ports, current, next, describe_problem).await
        } else {
            ChangePlan::default()
        };
        self.preview_plan(current, next, plan).await
    }

    /// Adds the warnings about this administrator's own access.
    async fn preview_plan(
        &self,
        current: &RealmConfig,
        next: &RealmConfig,
        plan: ChangePlan,
    ) -> Result<EditPreview, AppError> {
        let mut warnings: Vec<_> =
            self.access_loss_warning(current, next).await?.map(str::to_owned).into_iter().collect();
        warnings
            .extend(lockout_warnings::collect(self, &current.general.factors, &next.general.factors).await?);
        warnings.extend(plan.warnings);
        Ok(EditPreview {
            review: ChangeReview::between(current, next),
            warnings,
            notes: plan.notes,
            failed_tests: plan.failed_tests.iter().map(String::as_str).map(page_wording).collect(),
        })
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
    async fn propose_edit(&self, edit: &SubmittedEdit, note: &str) -> Result<EditOutcome, EditError> {
        let ports = &self.app.ports;
        let config_edit = ConfigEdit {
            problems: edit.problems.clone(),
            warnings: edit.warnings.clone(),
            source: if edit.is_restore { EditSource::Earlier } else { EditSource::New },
            ..ConfigEdit::new(edit.base, edit.change.clone(), PasswordOrigin::SealedHere)
        };
        let config_edit =
            if edit.may_merge { editing::rebase(ports, config_edit).await? } else { config_edit };
        let draft = DraftEdit::prepare(ports, config_edit).await?;
        if let Some(next) = &draft.next {
            self.authorize_edit(&draft.current, next).await?;
        }
        let validated = draft.validate(ports).await?;
        let (current, next) = (&*validated.current, &validated.next);
        let is_merged = current.revision != edit.base;
        // Only a valid and authorised edit may send its secrets to a server.
        let mut tests = ChangePlan::default();
        if !edit.saves_anyway {
            tests.test_servers(ports, current, next).await;
        }
        // A confirmation that is sent twice must not make an empty revision.
        if edit.stage != EditStage::Confirmed
            || !tests.failed_tests.is_empty()
            || (is_merged && diff_configs(current, next).is_empty())
        {
            let mut plan = validated.plan_with(ports, describe_problem).await;
            plan.failed_tests = tests.failed_tests;
            plan.notes.extend(tests.notes);
            plan.notes.extend_from_slice(&edit.notes);
            plan.notes.extend(is_merged.then(|| MERGED_MESSAGE.to_owned()));
            return Ok(EditOutcome::Unconfirmed(Box::new(self.preview_plan(current, next, plan).await?)));
        }
        let remark = if edit.saves_anyway { FAILED_TEST_REMARK } else { "" };
        let note = AuditNote::task(note, &self.staff.display_name, None) + remark;
        validated.commit(ports, self.staff.actor(), &note).await.map(EditOutcome::Saved)
    }
}
