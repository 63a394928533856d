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
    part: &'static str,
    action: String,
    note: String,
    revision: Revision,
    outlook: EditPreview,
    carried: Vec<(String, String)>,
}

/// Shows what an edit would change.
pub(crate) fn page(
    context: &AdminContext,
    part: &'static str,
    action: &str,
    note: &str,
    revision: Revision,
    outlook: EditPreview,
    carried: Vec<(String, String)>,
) -> Result<Response, PageError> {
    let page = context.page("Check your changes")?;
    let action = action.to_owned();
    let note = note.to_owned();
    render(&ConfirmPage { page, part, action, note, revision, outlook, carried })
}

/// The name of the field that carries the sealed copy of a secret.
fn kept(name: &str) -> String {
    format!("{name}.kept")
}

/// Restores the secrets that were typed on an earlier page, unless the form has new values for them. If a secret can no
/// longer be unsealed, the administrator must type it again.
pub(crate) fn opened(ports: &Ports, browser: BrowserId, form: FormData) -> FormReader {
    let sealed: Vec<_> = form
        .iter()
        .filter_map(|(name, sealed)| Some((name.strip_suffix(".kept")?.to_owned(), sealed.to_owned())))
        .filter(|(name, sealed)| !sealed.is_empty() && form.text(name).unwrap_or("").is_empty())
        .collect();
    let mut lost = Vec::new();
    let mut form = form;
    for (name, sealed) in sealed {
        match SealedCookie::FormInput.open::<(String, String)>(ports, browser, &sealed) {
            Some((of, secret)) if of == name => form = form.with(&name, Some(secret)),
            _ => lost.push(name),
        }
    }
    let mut fields = FormReader::new(form);
    for name in lost {
        fields.refuse(&name, "enter it again: the service keeps it for only 15 minutes");
    }
    fields
}

/// Seals the secrets of a form, so that the next page can carry them.
pub(crate) fn seal(
    ports: &Ports,
    browser: BrowserId,
    sections: &mut [FormSection],
    fields: &FormReader,
) -> Result<(), AppError> {
    for input in sections.iter_mut().flat_map(|section| &mut section.inputs) {
        let typed = fields.raw(&input.name);
        if let (InputControl::Secret(sealed), false) = (&mut input.control, typed.is_empty()) {
            if typed.len() > MAX_SECRET_BYTES {
                return Err(AppError::bad_input("A password is longer than allowed."));
            }
            let expires = ports.now().plus(SEALED_SECRET_TTL);
            *sealed = Some(SealedCookie::FormInput.seal(ports, browser, expires, &(&input.name, typed))?);
        }
    }
    Ok(())
}

/// The fields that the confirmation page sends again: all posted fields, but secrets only in sealed form.
pub(crate) fn carried(sections: &[FormSection], fields: &FormReader) -> Vec<(String, String)> {
    let mut carried = fields.sent();
    for input in sections.iter().flat_map(|section| &section.inputs) {
        if let InputControl::Secret(sealed) = &input.control {
            let place = kept(&input.name);
            carried.retain(|(name, _)| *name != input.name && *name != place);
            carried.extend(sealed.clone().map(|sealed| (place, sealed)));
        }
    }
    carried
}

/// The effects that an edit would have.
#[derive(Default)]
pub(crate) struct EditPreview {
    /// What it would change.
    pub(crate) review: ChangeReview,
    /// Warnings to read before confirming, in whole sentences.
    pub(crate) warnings: Vec<String>,
    pub(crate) notes: Vec<String>,
}
