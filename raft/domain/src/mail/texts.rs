//! The texts of the mails: the built-in ones, and the choice between these and the administrators' own.

use super::settings::MailSettings;
use super::template::{MailTemplate, Parameters, as_html, filled, one_line};
use crate::types::language::Language;

mod arabic;
mod english;
mod german;

/// The languages that have every text.
#[must_use]
pub fn built_in_languages() -> [Language; 3] {
    [Language::english(), german::language(), arabic::language()]
}

/// A built-in text: subject and body.
fn built_in(template: MailTemplate, language: &Language) -> Option<(&'static str, &'static str)> {
    match language.as_str() {
        "en" => Some(english::text(template)),
        "de" => Some(german::text(template)),
        "ar" => Some(arabic::text(template)),
        _ => None,
    }
}

/// A rendered mail.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailWords {
    /// The language that was found.
    pub language: Language,
    /// The subject: one line.
    pub subject: String,
    pub text: String,
    /// The text as HTML.
    pub html: String,
}

/// The subject and body of a mail in one language, with parameters. An administrator's text comes before the
/// built-in one.
#[must_use]
pub fn own_or_built_in<'a>(
    settings: &'a MailSettings,
    template: MailTemplate,
    language: &Language,
) -> Option<(&'a str, &'a str)> {
    let own = settings.texts.iter().find(|text| text.template == template && text.language == *language);
    let own = own.map(|text| (text.subject.as_str(), text.body.as_str()));
    own.or_else(|| built_in(template, language))
}

/// A mail in the requested language, or else the nearest: without its region, then the realm's own language,
/// then English. In each language an administrator's text comes before the built-in one.
#[must_use]
pub fn words(
    settings: &MailSettings,
    template: MailTemplate,
    wanted: Option<&Language>,
    values: &Parameters,
) -> MailWords {
    let usual = &settings.language;
    let wanted = wanted.unwrap_or(usual);
    let order = [wanted.clone(), wanted.general(), usual.clone(), usual.general()];
    let found = order
        .into_iter()
        .find_map(|language| own_or_built_in(settings, template, &language).map(|words| (language, words)));
    let (language, (subject, body)) = found.unwrap_or_else(|| (Language::english(), english::text(template)));
    let text = filled(&body.replace("\r\n", "\n"), values);
    MailWords {
        subject: one_line(&filled(subject, values)).trim().to_owned(),
        html: as_html(language.as_str(), &text),
        text,
        language,
    }
}

#[cfg(test)]
mod tests;
