//! The confirmation page of an edit. It shows what would change and carries the form's fields, so that the
//! administrator can confirm them or return to the form.
//!
//! A typed secret is carried sealed, valid for this browser and for 15 minutes. So it is never shown, and is not lost
//! on a return to the form.

use super::fields::FormReader;
use super::inputs::{FormSection, InputControl};
use super::review::ChangeReview;
use crate::admin::context::AdminContext;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::{BrowserId, SealedCookie};

/// How long a typed secret stays valid in its sealed form.
const SEALED_SECRET_TTL: Span = Span::minutes(15);
/// The maximum length of a typed secret, in bytes.
const MAX_SECRET_BYTES: usize = 1_100;

#[derive(Template)]
#[template(path = "admin/confirm.html")]
struct ConfirmPage {
    page: PageLayout,
    menu_path: &'static str,
    action: String,
    note: String,
    revision: Revision,
    preview: EditPreview,
    hidden_fields: Vec<(String, String)>,
}

/// Shows what an edit would change.
pub(crate) fn render_page(
    context: &AdminContext,
    menu_path: &'static str,
    action: &str,
    note: &str,
    revision: Revision,
    preview: EditPreview,
    hidden_fields: Vec<(String, String)>,
) -> Result<Response, PageError> {
    let page = context.page_layout("Check your changes")?;
    let action = action.to_owned();
    let note = note.to_owned();
    render(&ConfirmPage { page, menu_path, action, note, revision, preview, hidden_fields })
}

/// The name of the field that carries the sealed copy of a secret.
fn sealed_field_name(name: &str) -> String {
    format!("{name}.kept")
}

/// Restores the secrets that were typed on an earlier page, unless the form has new values for them. If a secret can no
/// longer be unsealed, the administrator must type it again.
pub(crate) fn restore_secrets(ports: &Ports, browser: BrowserId, form: FormData) -> FormReader {
    let sealed: Vec<_> = form
        .iter()
        .filter_map(|(name, sealed)| Some((name.strip_suffix(".kept")?.to_owned(), sealed.to_owned())))
        .filter(|(name, sealed)| !sealed.is_empty() && form.text(name).unwrap_or("").is_empty())
        .collect();
    let mut expired = Vec::new();
    let mut form = form;
    for (name, sealed) in sealed {
        match SealedCookie::FormInput.open::<(String, String)>(ports, browser, &sealed) {
            Some((sealed_for, secret)) if sealed_for == name => form = form.with_field(&name, Some(secret)),
            _ => expired.push(name),
        }
    }
    let mut fields = FormReader::new(form);
    for name in expired {
        fields.add_problem(&name, "enter it again: the realm keeps it for only 15 minutes");
    }
    fields
}

/// Seals the secrets of a form, so that the next page can carry them.
pub(crate) fn seal_secrets(
    ports: &Ports,
    browser: BrowserId,
    sections: &mut [FormSection],
    fields: &FormReader,
) -> Result<(), AppError> {
    for input in sections.iter_mut().flat_map(|section| &mut section.inputs) {
        let secret = fields.raw(&input.name);
        if let (InputControl::Secret(sealed), false) = (&mut input.control, secret.is_empty()) {
            if secret.len() > MAX_SECRET_BYTES {
                return Err(AppError::bad_input("A password is longer than allowed."));
            }
            let expires = ports.now().plus(SEALED_SECRET_TTL);
            *sealed = Some(SealedCookie::FormInput.seal(ports, browser, expires, &(&input.name, secret))?);
        }
    }
    Ok(())
}

/// The fields that the confirmation page sends again: all posted fields, but secrets only in sealed form.
pub(crate) fn hidden_fields(sections: &[FormSection], fields: &FormReader) -> Vec<(String, String)> {
    let mut hidden_fields = fields.to_pairs();
    for input in sections.iter().flat_map(|section| &section.inputs) {
        if let InputControl::Secret(sealed) = &input.control {
            let sealed_name = sealed_field_name(&input.name);
            hidden_fields.retain(|(name, _)| *name != input.name && *name != sealed_name);
            hidden_fields.extend(sealed.clone().map(|sealed| (sealed_name, sealed)));
        }
    }
    hidden_fields
}

/// The effects that an edit would have.
#[derive(Default)]
pub(crate) struct EditPreview {
    /// What it would change.
    pub(crate) review: ChangeReview,
    /// Warnings to read before confirming, in whole sentences.
    pub(crate) warnings: Vec<String>,
    pub(crate) notes: Vec<String>,
    /// Why servers that it adds or changes do not work. Saving then needs a second confirmation.
    pub(crate) failed_tests: Vec<String>,
}
