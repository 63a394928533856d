//! Exports the workflows of a policy as a signed file, and imports such a file from another realm. An import is
//! confirmed and saved like any other edit.

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection};
use super::form::upload::MultipartForm;
use super::policy::{PAGE_PATH, find_policy};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_TYPE};
use passquorum_domain::config::ConfigChange;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{BundleError, SignedBundle};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites_engine::configuration::bundles;
use passquorum_sites_engine::error::AppError;
use passquorum_text::{TextEncoding, decode_toml};
use std::collections::BTreeSet;

const FILE_FIELD: &str = "bundle";
const TRUST_FIELD: &str = "trust";
/// The name prefix of the checkboxes that select workflows.
const WORKFLOW_FIELD_PREFIX: &str = "workflow.";

/// Returns the file with the selected workflows.
pub(super) async fn export_workflows(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let policy = find_policy(&*context.config().await?, &id)?.clone();
    let selected = FormReader::new(form).checked_with_prefix(WORKFLOW_FIELD_PREFIX);
    let selected = selected.iter().map(|id| id.parse()).collect::<Result<BTreeSet<WorkflowId>, _>>();
    let selected = selected.map_err(|_| AppError::new(ErrorCode::NotFound))?;
    let text = bundles::export(&context.app.ports, context.staff.actor(), &policy, &selected).await?;
    let headers = [
        (CONTENT_TYPE, "application/toml"),
        (CONTENT_DISPOSITION, "attachment; filename=\"workflows.toml\""),
        (CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, text).into_response())
}

fn import_form(policy: &ManagementPolicy, title: String) -> EditForm {
    let list_url = format!("{PAGE_PATH}/{}/workflows", policy.id);
    let inputs = vec![
        EditInput::file(
            FILE_FIELD,
            "File",
            "A file that you exported on a policy's workflow page or with passquorum policy workflow export. It must be unchanged, because it is signed. At most 500 KiB.",
            ".toml",
        ),
        EditInput::line(
            TRUST_FIELD,
            "Fingerprint of the other realm",
            "Only for a file from another realm: the CA fingerprint that passquorum status shows there. It is not stored.",
            "",
        ),
    ];
    let note = "A workflow that already exists in the policy is replaced. Others are added. If a workflow asks particular questions, they must be in this policy's list in the same words. You see the changes before they are saved.";
    EditForm {
        title,
        menu_path: PAGE_PATH,
        action: format!("{list_url}/import"),
        sections: vec![FormSection::new("Workflows from a file", note, inputs)],
        related_links: vec![(list_url, format!("Workflows of {}", policy.name))],
        buttons: Vec::new(),
    }
}

/// Shows the import form.
pub(super) async fn show_import(
    context: AdminContext,
    Path(id): Path<String>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = find_policy(&config, &id)?.clone();
    let title = format!("Import workflows into {}", policy.name);
    import_form(&policy, title).show(
        &context,
        config.revision,
        PageNotice::after_save(context.saved_revision),
    )
}

/// Reads the uploaded file. A problem is reported at the field where the administrator can correct it.
fn read_bundle(context: &AdminContext, fields: &mut FormReader) -> Option<SignedBundle> {
    let trust = fields.text(TRUST_FIELD);
    let trusted = if trust.is_empty() { Ok(None) } else { trust.parse().map(Some) };
    let trusted = trusted.map_err(|error| fields.add_problem(TRUST_FIELD, &format!("{error}"))).ok()?;
    let upload = STANDARD.decode(fields.text(FILE_FIELD)).unwrap_or_default();
    if upload.is_empty() {
        fields.add_problem(FILE_FIELD, "choose a workflow file");
        return None;
    }
    let text = decode_toml(&upload, TextEncoding::default());
    let text = text.map_err(|error| fields.add_problem(FILE_FIELD, &error.to_string())).ok()?;
    let refuse = |error: BundleError| {
        let field = if matches!(error, BundleError::UntrustedSigner(_)) { TRUST_FIELD } else { FILE_FIELD };
        fields.add_problem(field, &error.to_string());
    };
    context.app.ports.bundles.verify(&text, trusted).map_err(refuse).ok()
}

/// Shows what the file would change, and saves the change once the administrator confirms it.
pub(super) async fn import_workflows(
    context: AdminContext,
    Path(id): Path<String>,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let policy = find_policy(&*context.config().await?, &id)?.clone();
    let mut fields = FormReader::new(form);
    let (title, next) = match read_bundle(&context, &mut fields) {
        Some(SignedBundle { signer, contents }) => {
            let next = policy.with_workflows(contents);
            let next = next.map_err(|missing| fields.add_problem(FILE_FIELD, &missing.to_string())).ok();
            (format!("Workflows for {}, signed by {signer}", policy.name), next)
        }
        None => (format!("Import workflows into {}", policy.name), None),
    };
    let next = next.unwrap_or_else(|| policy.clone());
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::PutPolicy(Box::new(next)))?;
    import_form(&policy, title).save(&context, &fields, edit, |problems| problems).await
}
