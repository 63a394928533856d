//! Finds and changes the texts of one language.

use super::{PAGE_PATH, language_label, texts_change, texts_for_tag};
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
use passquorum_text::fold_accents;

const TEXT_FIELD: &str = "text";
const MAX_ROWS: usize = 50;

#[derive(Template)]
#[template(path = "admin/texts.html")]
struct TextListPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    tag: String,
    search: String,
    match_count: usize,
    rows: Vec<TextRow>,
}

struct TextRow {
    key: String,
    english: String,
    text: String,
    is_custom: bool,
}

/// Lists the texts that have all words of `?search=` in their name, in English or in the language. The realm's own come first.
pub(crate) async fn list_texts(
    context: AdminContext,
    Path(tag): Path<String>,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let texts = texts_for_tag(&context.app, &config, &tag)?;
    let search =
        FormData::parse(uri.query().unwrap_or("").as_bytes())?.text("search").unwrap_or("").to_owned();
    let words = fold_accents(&search);
    let mut patterns = texts.all_patterns();
    let custom_texts = config.general.languages.texts.get(texts.language());
    let row = |(key, english): (String, String)| {
        let text = patterns.remove(&key)?;
        let haystack = fold_accents(&format!("{key} {english} {text}"));
        let is_custom = custom_texts.is_some_and(|custom_texts| custom_texts.contains_key(&key));
        words.split(' ').all(|word| haystack.contains(word)).then_some(TextRow {
            key,
            english,
            text,
            is_custom,
        })
    };
    let mut rows: Vec<_> = Texts::english().all_patterns().into_iter().filter_map(row).collect();
    rows.sort_by_key(|row| !row.is_custom);
    let match_count = rows.len();
    rows.truncate(MAX_ROWS);
    let page = context.page_layout(format!("Texts: {}", language_label(&texts)))?;
    let notice = PageNotice::after_save(context.saved_revision);
    render(&TextListPage {
        page,
        menu_path: PAGE_PATH,
        notice,
        tag: texts.language().to_string(),
        search,
        match_count,
        rows,
    })
}

/// A catalogue cannot hold an empty text, so it has a dash for no notice.
fn maintenance_section(texts: &Texts, text: &str) -> FormSection {
    let hint =
        "The start page shows it. Leave it empty for none. Languages without their own show the English one.";
    let input = EditInput::text(TEXT_FIELD, "Text", hint, if text == "-" { "" } else { text });
    FormSection::new(texts.name(), "", vec![input])
}

fn edit_form(texts: &Texts, key: &str) -> Result<EditForm, AppError> {
    let found = Texts::english().all_patterns().remove(key).zip(texts.all_patterns().remove(key));
    let (english, text) = found.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let english: Vec<_> =
        std::iter::once(english).chain(realm_texts::translator_notes().remove(key)).collect();
    let values: Vec<_> = realm_texts::parameter_names(key).map(|name| format!("{{ ${name} }}")).collect();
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
    let list_path = format!("{PAGE_PATH}/{}", texts.language());
    let (title, sections) = if key == "maintenance-notice" {
        ("Maintenance notice".to_owned(), vec![maintenance_section(texts, &text)])
    } else {
        let section = FormSection::new(texts.name(), "", vec![input.append_hint(&values)]);
        (format!("Text {key}"), vec![FormSection::note("In English", &english), section])
    };
    Ok(EditForm {
        title: format!("{title}: {}", language_label(texts)),
        menu_path: PAGE_PATH,
        action: format!("{list_path}/texts/{key}"),
        sections,
        related_links: vec![(list_path, "All texts of this language".to_owned())],
        buttons: Vec::new(),
    })
}

pub(crate) async fn show_form(
    context: AdminContext,
    Path((tag, key)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&texts_for_tag(&context.app, &config, &tag)?, &key)?.show(
        &context,
        config.revision,
        PageNotice::after_save(context.saved_revision),
    )
}

pub(crate) async fn submit_form(
    context: AdminContext,
    Path((tag, key)): Path<(String, String)>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let texts = texts_for_tag(&context.app, &config, &tag)?;
    let editor = edit_form(&texts, &key)?;
    let language = texts.language();
    let mut fields = FormReader::new(form);
    let input = fields.paragraphs(TEXT_FIELD).trim().to_owned();
    let mut custom_texts = config.general.languages.texts.get(language).cloned().unwrap_or_default();
    let built_in =
        context.app.settings.locales.texts(language).all_patterns().remove(&key).unwrap_or_default();
    let effective = if input.is_empty() { &built_in } else { &input };
    custom_texts.remove(&key);
    custom_texts.extend((*effective != built_in).then(|| (key.clone(), input.clone())));
    let examples = [1, 2, 5]
        .into_iter()
        .filter_map(|number| realm_texts::render_example(language, &key, effective, number).ok());
    let mut notes: Vec<_> = examples.map(|example| format!("Preview: {example}")).collect();
    notes.dedup();
    let edit = SubmittedEdit {
        notes,
        ..SubmittedEdit::new(&mut fields, texts_change(&config, language, custom_texts))?.allow_merge()
    };
    let locate_problem = |problem| ConfigProblem { field: TEXT_FIELD.to_owned(), ..problem };
    editor.save(&context, &fields, edit, |problems| problems.into_iter().map(locate_problem).collect()).await
}
