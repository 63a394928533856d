//! Translations that have lost a value or a part of the date.

use passquorum_domain::config::{GeneralSettings, RealmConfig};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::locale::{Locales, MessageKey, Texts, realm_texts, text_review};

fn with_text(key: &str, text: &str) -> GeneralSettings {
    let mut general = RealmConfig::empty().general;
    general.languages.texts.insert(Language::english(), [(key.to_owned(), text.to_owned())].into());
    general
}

#[test]
fn an_unusable_stored_text_falls_back_with_a_finding() {
    let call = MessageKey("provider-message-call").with("code", "123".to_owned());
    for (key, text) in [
        ("provider-message-call", "｛ $code ｝"),
        ("provider-message-call", "{ $code ->\n*[other] Hello\n}"),
        ("date-time", "dd.MM.yyyy HH:mm"),
        ("date-time", "D MMMM YYYY hh:mm"),
    ] {
        let general = with_text(key, text);
        let texts = Locales::built_in().for_realm(&general).texts(&Language::english());
        assert_eq!(texts.format(&call), "Your code is 123.");
        assert_eq!(texts.format_time(Timestamp(0)), "1 Jan 1970, 00:00 UTC");
        assert_eq!(text_review::findings(&general).len(), 1, "{text}");
    }
    assert!(text_review::findings(&with_text("link-message", "{$link}")).is_empty());
}

#[test]
fn a_stored_date_form_is_used() {
    for (form, expected) in
        [("YYYY-MM-DD hh:mm", "1970-12-01 00:00 UTC"), ("MMM D, YYYY hh.mm", "Dec 1, 1970 00.00 UTC")]
    {
        let texts = Locales::built_in().for_realm(&with_text("date-time", form)).texts(&Language::english());
        assert_eq!(texts.format_time(Timestamp(334 * 86_400_000)), expected);
    }
}

#[test]
fn a_lost_value_or_a_translated_case_gets_a_warning() {
    let warnings = |text| {
        text_review::warnings(&RealmConfig::empty().general, &with_text("span-minutes", text)).concat()
    };
    assert!(warnings("$count min").contains("leaves out { $count }"));
    assert!(warnings("{ $count ->\n[yksi] a\n*[other] b\n}").contains("[yksi]"));
    assert_eq!(warnings("{ $count ->\n[0] a\n[few] b\n*[other] c\n}"), "");
}

#[test]
fn the_date_form_is_explained_and_previewed() {
    let english = Language::english();
    let file = realm_texts::to_annotated_catalogue(&Texts::english().all_patterns());
    assert!(file.contains("24 hours.\ndate-time ="));
    assert!(realm_texts::parse_overrides(&file, &Locales::built_in(), &english).unwrap().is_empty());
    assert_eq!(
        realm_texts::render_example(&english, "date-time", "D.M.YYYY hh:mm", 1).unwrap(),
        "31.1.2030 14:05"
    );
}

#[test]
fn a_non_breaking_space_after_a_key_is_named() {
    let result =
        realm_texts::parse_overrides("span-minutes\u{a0}= a\n", &Locales::built_in(), &Language::english());
    assert!(result.unwrap_err().to_string().contains("non-breaking"));
}
