//! Downloads and uploads all texts of one language as a Fluent file.

use super::{PAGE_PATH, language_label, texts_change, texts_for_tag};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::upload::MultipartForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::{IntoResponse as _, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_TYPE};
use passquorum_domain::config::languages::CustomTexts;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::locale::{Locales, Texts, realm_texts};

const FILE_FIELD: &str = "catalogue";
const CLEAR_FIELD: &str = "clear";

pub(crate) async fn download_catalogue(
    context: AdminContext,
    Path(tag): Path<String>,
) -> Result<Response, PageError> {
    let texts = texts_for_tag(&context.app, &*context.config().await?, &tag)?;
    let name = format!("attachment; filename=\"{}.ftl\"", texts.language());
    let headers = [
        (CONTENT_TYPE, "text/plain; charset=utf-8"),
        (CONTENT_DISPOSITION, &name),
        (CACHE_CONTROL, "no-store"),
    ];
    Ok((headers, realm_texts::to_annotated_catalogue(&texts.all_patterns())).into_response())
}

fn edit_form(texts: &Texts) -> EditForm {
    let note = "The file replaces all your own texts in this language. Only those that differ from the built-in ones are stored.";
    let inputs = vec![
        EditInput::file(
            FILE_FIELD,
            "Catalogue",
            "A Fluent file in UTF-8, as you downloaded it.",
            ".ftl,text/plain",
        ),
        EditInput::checkbox(CLEAR_FIELD, "Remove all your own texts instead", "", false),
    ];
    let list_path = format!("{PAGE_PATH}/{}", texts.language());
    EditForm {
        title: format!("Upload a catalogue: {}", language_label(texts)),
        menu_path: PAGE_PATH,
        action: format!("{list_path}/upload"),
        sections: vec![FormSection::new("File", note, inputs)],
        related_links: vec![(list_path, "All texts of this language".to_owned())],
        buttons: Vec::new(),
    }
}

fn read_catalogue(
    fields: &FormReader,
    node_locales: &Locales,
    language: &Language,
) -> Result<CustomTexts, String> {
    let bytes = STANDARD
        .decode(fields.text(FILE_FIELD))
        .map_err(|_| "choose the file again: the upload was incomplete")?;
    match (bytes.is_empty(), fields.is_checked(CLEAR_FIELD)) {
        (true, true) => return Ok(CustomTexts::new()),
        (false, false) => {}
        _ => {
            return Err("either choose a file that is not empty, or select the option to remove your texts"
                .to_owned());
        }
    }
    let text = passquorum_text::decode_commented(&bytes).map_err(|error| error.to_string())?;
    let texts =
        realm_texts::parse_overrides(&text, node_locales, language).map_err(|error| error.to_string())?;
    Some(texts)
        .filter(|texts| !texts.is_empty())
        .ok_or_else(|| "no text in this file differs from the built-in ones".to_owned())
}

pub(crate) async fn show_form(context: AdminContext, Path(tag): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&texts_for_tag(&context.app, &config, &tag)?).show(&context, config.revision, PageNotice::None)
}

pub(crate) async fn submit_form(
    context: AdminContext,
    Path(tag): Path<String>,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let texts = texts_for_tag(&context.app, &config, &tag)?;
    let mut fields = FormReader::new(form);
    let custom_texts = read_catalogue(&fields, &context.app.settings.locales, texts.language());
    let custom_texts =
        custom_texts.inspect_err(|error| fields.add_problem(FILE_FIELD, error)).unwrap_or_default();
    let edit =
        SubmittedEdit::new(&mut fields, texts_change(&config, texts.language(), custom_texts))?.allow_merge();
    let list_path = format!("{PAGE_PATH}/{}", texts.language());
    edit_form(&texts).save_and_redirect(&list_path, &context, &fields, edit, |problems| problems).await
}
