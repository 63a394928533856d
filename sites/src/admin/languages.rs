//! Which languages the realm offers, and a new one.

pub(super) mod file;
pub(super) mod texts;

use super::context::AdminContext;
use super::form::edit::{Edit, Editor, Notice};
use super::form::fields::Fields;
use super::form::inputs::{Input, Section};
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::languages::{LanguageSettings, OwnTexts};
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::language::Language;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::configuration::settings::general::LANGUAGES;
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::locale::{Locales, Texts};
use std::collections::BTreeSet;

pub(super) const PART: &str = "/admin/languages";
const OFFERED: &str = "general.languages.offered.";
const TAG: &str = "new-tag";
const NAME: &str = "new-name";

fn named(texts: &Texts) -> String {
    format!("{} ({})", texts.name(), texts.language())
}

/// The texts of the language that a URL names.
fn texts_of(app: &App, config: &RealmConfig, tag: &str) -> Result<Texts, Failure> {
    let language = tag.parse().map_err(|_| Failure::new(ErrorCode::NotFound))?;
    Ok(app.settings.locales.in_realm(&config.general).texts(&language))
}

fn change(config: &RealmConfig, languages: LanguageSettings) -> ConfigChange {
    ConfigChange::SetGeneral(GeneralSettings { languages: Box::new(languages), ..config.general.clone() })
}

/// Replaces the realm's own texts in one language.
fn with_texts(config: &RealmConfig, language: &Language, texts: OwnTexts) -> ConfigChange {
    let mut languages = LanguageSettings::clone(&config.general.languages);
    languages.texts.insert(language.clone(), texts);
    languages.texts.retain(|_, texts| !texts.is_empty());
    change(config, languages)
}

/// The languages that an administrator can turn on and off. Those of a node's own files are always offered.
fn choices(config: &RealmConfig) -> BTreeSet<Language> {
    let known = Locales::built_in().in_realm(&config.general).known();
    known.into_iter().filter(|language| *language != Language::english()).collect()
}

pub(super) fn editor(config: &RealmConfig, app: &App) -> Editor {
    let locales = app.settings.locales.in_realm(&config.general);
    let settings = &config.general.languages;
    let choice = |language: Language| {
        Input::check(
            format!("{OFFERED}{language}"),
            &named(&locales.texts(&language)),
            "",
            settings.offers(&language),
        )
    };
    let note = "Pages, emails and text messages come in English and in the languages that you select. A language model wrote the translations, and no native speaker has read them.";
    let new = vec![
        Input::line(TAG, "Language tag", "Such as fi or fr-ca.", ""),
        Input::line(NAME, "Name of the language", "As its speakers write it, such as Suomi.", ""),
    ];
    let about_new =
        "You then translate its texts here or upload a catalogue, and select it above when it is ready.";
    let edited =
        locales.known().into_iter().filter(|one| locales.has(one) || settings.texts.contains_key(one));
    Editor {
        title: "Languages".to_owned(),
        part: PART,
        action: PART.to_owned(),
        sections: vec![
            Section::new(LANGUAGES.label, note, choices(config).into_iter().map(choice).collect()),
            Section::new("Add a language", about_new, new),
        ],
        related: edited
            .map(|one| (format!("{PART}/{one}"), format!("Texts: {}", locales.texts(&one).name())))
            .collect(),
        buttons: Vec::new(),
    }
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config, &context.app).show(&context, config.revision, Notice::after(context.saved))
}

pub(super) async fn save(context: AdminContext, Checked(form): Checked) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = Fields::new(form);
    let mut languages = LanguageSettings::clone(&config.general.languages);
    let ticked: BTreeSet<Language> =
        fields.ticked(OFFERED).iter().filter_map(|tag| tag.parse().ok()).collect();
    if choices(&config).iter().any(|language| ticked.contains(language) != languages.offers(language)) {
        languages.offered = ticked.into_iter().chain([Language::english()]).collect();
    }
    let tag = fields.text(TAG).replace('_', "-");
    let name = fields.text(NAME);
    let mut next = PART.to_owned();
    match tag.parse::<Language>() {
        _ if tag.is_empty() && name.is_empty() => {}
        Err(error) => fields.refuse(TAG, &error.to_string()),
        Ok(_) if name.is_empty() => fields.refuse(NAME, "enter the name that users choose it by"),
        Ok(language) => {
            next = format!("{PART}/{language}");
            languages.texts.entry(language).or_default().insert("language-name".to_owned(), name);
        }
    }
    let edit = Edit::new(&mut fields, change(&config, languages))?.merging();
    editor(&config, &context.app).save_and_go(&next, &context, &fields, edit, |problems| problems).await
}
