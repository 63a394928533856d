//! Finds and changes the texts of one language.

use super::{PAGE_PATH, named, texts_of, with_texts};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::{OriginalUri, Path};
use axum::response::Response;
use passquorum_domain::config::ConfigProblem;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{Texts, realm_texts};
use passquorum_sites_engine::visitor::FormData;
use passquorum_text::unaccented;

const TEXT_FIELD: &str = "text";
const MAX_ROWS: usize = 50;

#[derive(Template)]
#[template(path = "admin/texts.html")]
struct TextListPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    tag: String,
    search: String,
    found: usize,
    rows: Vec<TextRow>,
}

struct TextRow {
    key: String,
    english: String,
    text: String,
    is_own: bool,
}

/// Lists the texts that have all words of `?search=` in their name, in English or in the language. The realm's own come first.
pub(crate) async fn list(
    context: AdminContext,
    Path(tag): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let texts = texts_of(&context.app, &config, &tag)?;
    let search =
        FormData::parse(uri.query().unwrap_or("").as_bytes())?.text("search").unwrap_or("").to_owned();
    let words = unaccented(&search);
    let mut patterns = texts.patterns();
    let own = config.general.languages.texts.get(texts.language());
    let row = |(key, english): (String, String)| {
        let text = patterns.remove(&key)?;
        let all = unaccented(&format!("{key} {english} {text}"));
        let is_own = own.is_some_and(|own| own.contains_key(&key));
        words.split(' ').all(|word| all.contains(word)).then_some(TextRow { key, english, text, is_own })
    };
    let mut rows: Vec<_> = Texts::english().patterns().into_iter().filter_map(row).collect();
    rows.sort_by_key(|row| !row.is_own);
    let found = rows.len();
    rows.truncate(MAX_ROWS);
    let page = context.page(format!("Texts: {}", named(&texts)))?;
    let notice = PageNotice::after(context.saved);
    render(&TextListPage {
        page,
        part: PAGE_PATH,
        notice,
        tag: texts.language().to_string(),
        search,
        found,
        rows,
    })
}

fn editor(texts: &Texts, key: &str) -> Result<EditForm, AppError> {
    let found = Texts::english().patterns().remove(key).zip(texts.patterns().remove(key));
    let (english, text) = found.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let values: Vec<_> = realm_texts::values(key).map(|name| format!("{{ ${name} }}")).collect();
    let values = if values.is_empty() {
        String::new()
    } else {
        format!("You can use these placeholders: {}.", values.join(", "))
    };
    let input = EditInput::text(
        TEXT_FIELD,
        "Text",
        "Leave it empty for the built-in text. The next page shows a preview.",
        &text,
    );
    let list = format!("{PAGE_PATH}/{}", texts.language());
    Ok(EditForm {
        title: format!("Text {key}: {}", named(texts)),
        part: PAGE_PATH,
        action: format!("{list}/texts/{key}"),
        sections: vec![
            FormSection::note("In English", &[english]),
            FormSection::new(texts.name(), "", vec![input.saying(&values)]),
        ],
        related: vec![(list, "All texts of this language".to_owned())],
        buttons: Vec::new(),
    })
}

pub(crate) async fn show(
    context: AdminContext,
    Path((tag, key)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&texts_of(&context.app, &config, &tag)?, &key)?.show(
        &context,
        config.revision,
        PageNotice::after(context.saved),
    )
}

pub(crate) async fn save(
    context: AdminContext,
    Path((tag, key)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let texts = texts_of(&context.app, &config, &tag)?;
    let editor = editor(&texts, &key)?;
    let language = texts.language();
    let mut fields = FormReader::new(form);
    let typed = fields.paragraphs(TEXT_FIELD).trim().to_owned();
    let mut own = config.general.languages.texts.get(language).cloned().unwrap_or_default();
    let usual = context.app.settings.locales.texts(language).patterns().remove(&key).unwrap_or_default();
    let shown = if typed.is_empty() { &usual } else { &typed };
    own.remove(&key);
    own.extend((*shown != usual).then(|| (key.clone(), typed.clone())));
    let examples =
        [1, 2, 5].into_iter().filter_map(|number| realm_texts::example(language, &key, shown, number).ok());
    let mut notes: Vec<_> = examples.map(|example| format!("Preview: {example}")).collect();
    notes.dedup();
    let edit = SubmittedEdit {
        notes,
        ..SubmittedEdit::new(&mut fields, with_texts(&config, language, own))?.merging()
    };
    let at_input = |problem| ConfigProblem { field: TEXT_FIELD.to_owned(), ..problem };
    editor.save(&context, &fields, edit, |problems| problems.into_iter().map(at_input).collect()).await
}
