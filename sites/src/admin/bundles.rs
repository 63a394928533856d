//! Exports the workflows of a policy as a signed file, and imports such a file from another realm. An import is
//! confirmed and saved like any other edit.

use super::context::AdminContext;
use super::form::edit::{Edit, Editor, Notice};
use super::form::fields::Fields;
use super::form::inputs::{Input, Section};
use super::form::upload::Upload;
use super::policy::{PART, parse};
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_TYPE};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::{Bundle, BundleError};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;
use passquorum_sites_engine::configuration::bundles;
use passquorum_sites_engine::failure::Failure;
use passquorum_text::decode;
use std::collections::BTreeSet;

const FILE: &str = "bundle";
const TRUST: &str = "trust";
/// The name prefix of the checkboxes that select workflows.
const CHOSEN: &str = "workflow.";

fn find(config: &RealmConfig, id: &str) -> Result<ManagementPolicy, Failure> {
    config.policy(parse(id)?).cloned().ok_or_else(|| Failure::new(ErrorCode::NotFound))
}

/// Returns the file with the selected workflows.
pub(super) async fn export(
    context: AdminContext,
    Path(id): Path<String>,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let policy = find(&*context.config().await?, &id)?;
    let chosen = Fields::new(form).ticked(CHOSEN);
    let chosen = chosen.iter().map(|id| id.parse()).collect::<Result<BTreeSet<WorkflowId>, _>>();
    let chosen = chosen.map_err(|_| Failure::new(ErrorCode::NotFound))?;
    let text = bundles::export(&context.app.ports, context.staff.actor(), &policy, &chosen).await?;
    let headers = [
        (CONTENT_TYPE, "application/toml"),
        (CONTENT_DISPOSITION, "attachment; filename=\"workflows.toml\""),
        (CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, text).into_response())
}

fn editor(policy: &ManagementPolicy, title: String) -> Editor {
    let list = format!("{PART}/{}/workflows", policy.id);
    let inputs = vec![
        Input::file(
            FILE,
            "File",
            "A file that you exported on a policy's workflow page or with passquorum workflows export. It must be unchanged, because it is signed. At most 500 KiB.",
            ".toml",
        ),
        Input::line(
            TRUST,
            "Fingerprint of the other realm",
            "Only for a file from another realm: the CA fingerprint that passquorum status shows there. It is not stored.",
            "",
        ),
    ];
    let note = "A workflow that already exists in the policy is replaced. Others are added. If a workflow asks particular questions, they must be in this policy's list in the same words. You see the changes before they are saved.";
    Editor {
        title,
        part: PART,
        action: format!("{list}/import"),
        sections: vec![Section::new("Workflows from a file", note, inputs)],
        related: vec![(list, format!("Workflows of {}", policy.name))],
        buttons: Vec::new(),
    }
}

/// Shows the import form.
pub(super) async fn show(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = find(&config, &id)?;
    let title = format!("Import workflows into {}", policy.name);
    editor(&policy, title).show(&context, config.revision, Notice::after(context.saved))
}

/// Reads the uploaded file. A problem is reported at the field where the administrator can correct it.
fn read(context: &AdminContext, fields: &mut Fields) -> Option<Bundle> {
    let trust = fields.text(TRUST);
    let trusted = if trust.is_empty() { Ok(None) } else { trust.parse().map(Some) };
    let trusted = trusted.map_err(|error| fields.refuse(TRUST, &format!("{error}"))).ok()?;
    let sent =
        STANDARD.decode(fields.text(FILE)).ok().and_then(|sent| decode(&sent).ok()).map(|sent| sent.text);
    let Some(text) = sent.filter(|text| !text.is_empty()) else {
        fields.refuse(FILE, "choose a workflow file");
        return None;
    };
    let refuse = |error: BundleError| {
        let field = if matches!(error, BundleError::Stranger(_)) { TRUST } else { FILE };
        fields.refuse(field, &error.to_string());
    };
    context.app.ports.bundles.read(&text, trusted).map_err(refuse).ok()
}

/// Shows what the file would change, and saves the change once the administrator confirms it.
pub(super) async fn import(
    context: AdminContext,
    Path(id): Path<String>,
    Upload(form): Upload,
) -> Result<Response, PageError> {
    let policy = find(&*context.config().await?, &id)?;
    let mut fields = Fields::new(form);
    let (title, next) = match read(&context, &mut fields) {
        Some(Bundle { signer, contents }) => {
            let next = policy.with_workflows(contents);
            let next = next.map_err(|missing| fields.refuse(FILE, &missing.to_string())).ok();
            (format!("Workflows for {}, signed by {signer}", policy.name), next)
        }
        None => (format!("Import workflows into {}", policy.name), None),
    };
    let next = next.unwrap_or_else(|| policy.clone());
    let edit = Edit::new(&mut fields, ConfigChange::PutPolicy(Box::new(next)))?;
    editor(&policy, title).save(&context, &fields, edit, |problems| problems).await
}
