//! Which languages the realm offers, and a new one.

pub(super) mod file;
pub(super) mod texts;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::languages::{CustomTexts, LanguageSettings};
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::{Locales, Texts};
use passquorum_sites_engine::settings::general::OFFERED_LANGUAGES;
use std::collections::BTreeSet;

pub(super) const PAGE_PATH: &str = "/admin/languages";
const OFFERED_FIELD_PREFIX: &str = "general.languages.offered.";
const TAG_FIELD: &str = "new-tag";
const NAME_FIELD: &str = "new-name";

fn language_label(texts: &Texts) -> String {
    format!("{} ({})", texts.name(), texts.language())
}

/// The texts of the language that a URL names.
fn texts_for_tag(app: &App, config: &RealmConfig, tag: &str) -> Result<Texts, AppError> {
    let language = tag.parse().map_err(|_| AppError::new(ErrorCode::NotFound))?;
    Ok(app.settings.locales.for_realm(&config.general).texts(&language))
}

fn config_change(config: &RealmConfig, languages: LanguageSettings) -> ConfigChange {
    ConfigChange::SetGeneral(GeneralSettings { languages: Box::new(languages), ..config.general.clone() })
}

/// Replaces the realm's own texts in one language.
fn texts_change(config: &RealmConfig, language: &Language, texts: CustomTexts) -> ConfigChange {
    let mut languages = LanguageSettings::clone(&config.general.languages);
    languages.texts.insert(language.clone(), texts);
    languages.texts.retain(|_, texts| !texts.is_empty());
    config_change(config, languages)
}

/// The languages that an administrator can turn on and off. Those of a node's own files are always offered.
fn selectable_languages(config: &RealmConfig) -> BTreeSet<Language> {
    let languages = Locales::built_in().for_realm(&config.general).known_languages();
    languages.into_iter().filter(|language| *language != Language::english()).collect()
}

pub(super) fn edit_form(config: &RealmConfig, app: &App) -> EditForm {
    let locales = app.settings.locales.for_realm(&config.general);
    let settings = &config.general.languages;
    let choice = |language: Language| {
        EditInput::checkbox(
            format!("{OFFERED_FIELD_PREFIX}{language}"),
            &language_label(&locales.texts(&language)),
            "",
            settings.offers(&language),
        )
    };
    let note = "Pages, emails and text messages come in English and in the languages that you select. A language model wrote the translations, and no native speaker has read them.";
    let new_inputs = vec![
        EditInput::line(TAG_FIELD, "Language tag", "Such as fi or fr-ca.", ""),
        EditInput::line(NAME_FIELD, "Name of the language", "As its speakers write it, such as Suomi.", ""),
    ];
    let new_note =
        "You then translate its texts here or upload a catalogue, and select it above when it is ready.";
    let editable = locales
        .known_languages()
        .into_iter()
        .filter(|language| locales.is_offered(language) || settings.texts.contains_key(language));
    let links = editable
        .map(|language| (format!("{PAGE_PATH}/{language}"), language_label(&locales.texts(&language))));
    EditForm {
        title: "Languages".to_owned(),
        menu_path: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: vec![
            FormSection::new(
                OFFERED_LANGUAGES.label,
                note,
                selectable_languages(config).into_iter().map(choice).collect(),
            ),
            FormSection::note("Change the texts of a language", &[]).with_links(links.collect()),
            FormSection::new("Add a language", new_note, new_inputs),
        ],
        related_links: vec![(
            "/admin/languages/en/texts/maintenance-notice".to_owned(),
            "Show a maintenance notice".to_owned(),
        )],
        buttons: Vec::new(),
    }
}

pub(super) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config, &context.app).show(
        &context,
        config.revision,
        PageNotice::after_save(context.saved_revision),
    )
}

pub(super) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let mut fields = FormReader::new(form);
    let mut languages = LanguageSettings::clone(&config.general.languages);
    let selected: BTreeSet<Language> =
        fields.checked_with_prefix(OFFERED_FIELD_PREFIX).iter().filter_map(|tag| tag.parse().ok()).collect();
    if selectable_languages(&config)
        .iter()
        .any(|language| selected.contains(language) != languages.offers(language))
    {
        languages.offered = selected.into_iter().chain([Language::english()]).collect();
    }
    let tag = fields.text(TAG_FIELD).replace('_', "-");
    let name = fields.text(NAME_FIELD);
    let mut next_path = PAGE_PATH.to_owned();
    match tag.parse::<Language>() {
        _ if tag.is_empty() && name.is_empty() => {}
        Err(error) => fields.add_problem(TAG_FIELD, &error.to_string()),
        Ok(_) if name.is_empty() => fields.add_problem(NAME_FIELD, "enter the name that users choose it by"),
        Ok(language) => {
            next_path = format!("{PAGE_PATH}/{language}");
            languages.texts.entry(language).or_default().insert("language-name".to_owned(), name);
        }
    }
    let edit = SubmittedEdit::new(&mut fields, config_change(&config, languages))?.allow_merge();
    edit_form(&config, &context.app)
        .save_and_redirect(&next_path, &context, &fields, edit, |problems| problems)
        .await
}
