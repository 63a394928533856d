//! Tests that the catalogues have the same texts as each other, and those that the pages use.

use passquorum_domain::config::GeneralSettings;
use passquorum_domain::config::daily_time::DailyTime;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::types::ids::QuestionId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::locale::testing::{
    CATALOGUE_SOURCES, known_keys, parsed_languages, unparsed_locales,
};
use passquorum_sites_engine::locale::{
    LanguagePreferences, LocaleError, Locales, Message, MessageKey, Texts,
};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

fn texts(tag: &str) -> Texts {
    Locales::built_in().texts(&tag.parse().unwrap())
}

fn files(folder: &Path, ending: &str, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files(&path, ending, found);
        } else if path.extension().is_some_and(|extension| extension == ending) {
            found.push(path);
        }
    }
}

fn below(folder: &str, ending: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    files(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), ending, &mut found);
    found
}

/// The quoted strings that follow any of these beginnings.
fn quoted_behind(source: &str, beginnings: &[&str]) -> BTreeSet<String> {
    let behind = |beginning: &&str| {
        let rests = source.split(*beginning).skip(1).map(|rest| rest.trim_start().strip_prefix('"'));
        rests.filter_map(|rest| Some(rest?.split_once('"')?.0.to_owned())).collect::<Vec<_>>()
    };
    beginnings.iter().flat_map(behind).collect()
}

#[test]
fn only_a_language_that_is_used_is_parsed() {
    let locales = unparsed_locales();
    assert_eq!(locales.offered().map(Texts::name).collect::<BTreeSet<_>>().len(), 18);
    assert_eq!(locales.first_available([&"sv-fi".parse().unwrap()]).text("save"), "Spara");
    assert_eq!(parsed_languages(&locales), ["sv"]);
}

#[test]
fn programs_keep_iso_times_and_pages_convert_them() {
    let texts = Texts::english().with_zone("03:00 Europe/Berlin".parse::<DailyTime>().unwrap().zone());
    assert_eq!(texts.format_time(Timestamp(0)), "1970-01-01 01:00 Europe/Berlin");
    for (stored, shown) in [
        (
            "From 2026-12-31 23:05 UTC to 2027-03-04T09:05:00Z.",
            "From 1 Jan 2027, 00:05 to 4 Mar 2027, 10:05.",
        ),
        ("(until 2027-05-01), 2027-05-02 10:00:59 Europe/Berlin", "(until 1 May 2027), 2 May 2027, 10:00"),
        ("é  2027-05-01-a.backup b-2027-05-01 2027-13-01", "é  2027-05-01-a.backup b-2027-05-01 2027-13-01"),
    ] {
        assert_eq!(texts.clone().for_staff().convert_times(stored), shown);
    }
}

#[test]
fn a_time_is_written_as_the_language_does_on_the_realms_clock() {
    let text_for = |tag: &str, clock: &str| {
        let general = GeneralSettings {
            daily_tasks: clock.parse().unwrap(),
            ..passquorum_domain::config::RealmConfig::empty().general
        };
        Locales::built_in()
            .for_realm(&general)
            .texts(&tag.parse().unwrap())
            .format_time(Timestamp(1_772_615_100_000))
    };
    assert_eq!(text_for("en", "03:00"), "4 Mar 2026, 09:05 UTC");
    assert_eq!(text_for("en", "07:00-09:30"), "3 Mar 2026, 23:35 UTC-09:30");
    assert_eq!(text_for("en", "03:00 America/Sao_Paulo"), "4 Mar 2026, 06:05 UTC-03:00");
    assert_eq!(text_for("de", "03:00 Europe/Berlin"), "04.03.2026, 10:05 CET");
    for (tag, _) in CATALOGUE_SOURCES.iter().filter(|(tag, _)| *tag != "en") {
        let digits: String =
            text_for(tag, "03:00").chars().filter(|c| c.is_ascii_alphanumeric() && *c != '0').collect();
        assert!(
            ["22634", "43226"].iter().any(|date| digits.starts_with(date)) && digits.ends_with("95UTC"),
            "{tag}: {digits}"
        );
    }
}

#[test]
fn used_keys_match_the_catalogue_keys() {
    let mut used = BTreeSet::from(["language-name".to_owned()]);
    for path in below("templates", "html") {
        used.extend(quoted_behind(&std::fs::read_to_string(path).unwrap(), &["page.t(", "page.t_with("]));
    }
    for path in below(".", "rs").into_iter().filter(|path| !path.ends_with("unit/locale.rs")) {
        used.extend(quoted_behind(
            &std::fs::read_to_string(path).unwrap(),
            &["Key(", "self.t(", "page.t_with(", "texts.text(", "texts().text("],
        ));
    }
    assert_eq!(used, known_keys());
}

/// The words that a browser would show of a template itself, without tags and template instructions.
fn shown(template: &str) -> String {
    let mut text = template.to_owned();
    let attributes = ("{% macro state(", "{% endmacro %}");
    let others = [("{#", "#}"), ("{%", "%}"), ("{{", "}}"), ("<code>PQ-", "</code>"), ("<", ">")];
    for (start, end) in std::iter::once(attributes).chain(others) {
        let mut rest = String::new();
        let mut parts = text.split(start);
        rest.push_str(parts.next().unwrap_or_default());
        for part in parts {
            rest.push_str(part.split_once(end).map_or(part, |(_, after)| after));
        }
        text = rest;
    }
    text.replace("passquorum", "").replace("&#10003;", "")
}

#[test]
fn no_template_of_the_sites_in_many_languages_says_anything_by_itself() {
    let admin_alone = |path: &PathBuf| {
        path.parent().is_some_and(|folder| folder.ends_with("admin")) && !path.ends_with("sign_in.html")
    };
    let templates: Vec<_> =
        below("templates", "html").into_iter().filter(|path| !admin_alone(path)).collect();
    assert!(templates.len() >= 13, "{templates:?}");
    for path in templates {
        let mut template = std::fs::read_to_string(&path).unwrap();
        if path.ends_with("layout/field_state.html") {
            template = format!("<input{template}>");
        }
        let words = shown(&template);
        assert!(!words.chars().any(char::is_alphabetic), "{}: {:?}", path.display(), words.trim());
        for attribute in ["aria-label=", "placeholder=", "title=", " alt="] {
            let values = quoted_behind(&template, &[attribute]);
            let word = values.iter().find(|value| value.starts_with(char::is_alphabetic));
            assert_eq!(word, None, "{}: {attribute}", path.display());
        }
    }
}

/// A narrow page breaks lines at hyphens: `E-Mail` would leave an E at the end of a line.
#[test]
fn no_word_leaves_a_single_letter_at_the_end_of_a_line() {
    let leaves_one = |word: &&str| {
        let mut letters = word.trim_start_matches(|c: char| !c.is_alphanumeric()).chars();
        letters.next().is_some() && letters.next() == Some('-')
    };
    for (tag, source) in CATALOGUE_SOURCES {
        assert_eq!(source.split_whitespace().find(leaves_one), None, "{tag}");
    }
}

#[test]
fn numbers_are_counted_as_the_language_does() {
    let rule = |tag: &str, count: u64| texts(tag).format(&MessageKey("rule-min").with("count", count));
    assert_eq!(rule("en", 8), "At least 8 characters");
    assert_eq!(rule("de", 1), "Mindestens ein Zeichen");
    let minutes = |tag: &str, counts: [u64; 3]| {
        counts.map(|count| texts(tag).format(&MessageKey("span-minutes").with("count", count)))
    };
    assert_eq!(minutes("ru", [21, 22, 25]), ["21 минуту", "22 минуты", "25 минут"]);
    assert_eq!(minutes("pt-br", [0, 1, 2]), ["0 minuto", "1 minuto", "2 minutos"]);
    assert_eq!(rule("ar", 2), "حرفان على الأقل");
    assert_eq!(rule("ar", 8), "\u{2068}8\u{2069} أحرف على الأقل");
    assert_eq!(rule("ar", 12), "\u{2068}12\u{2069} حرفًا على الأقل");
    assert_eq!(rule("ar", 100), "\u{2068}100\u{2069} حرف على الأقل");
}

#[test]
fn a_message_is_put_into_another_in_the_same_language() {
    let wrong = Message::from(MessageKey("wrong-answer"));
    let left = MessageKey("attempts-left").with("wrong", wrong).with("count", 2_u64);
    assert_eq!(left.to_string(), "This answer is incorrect. You have 2 attempts left.");
    assert_eq!(texts("de").format(&left), "Diese Antwort ist nicht richtig. Sie haben noch 2 Versuche.");
    assert_eq!(left.localize(&texts("de")).to_string(), texts("de").format(&left));
}

#[test]
fn arabic_runs_from_right_to_left() {
    let direction = |tag: &str| texts(tag).direction();
    assert_eq!(["en", "de", "ar"].map(direction), ["ltr", "ltr", "rtl"]);
}

/// Reads an operator's catalogues from these files.
fn own(files: &[(&str, &str)]) -> Result<Locales, LocaleError> {
    static NUMBER: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
    let number = NUMBER.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
    let folder = std::env::temp_dir().join(format!("pq-locales-{}-{number}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    for (name, text) in files {
        std::fs::write(folder.join(name), text).unwrap();
    }
    let read = Locales::with_directory(&folder);
    std::fs::remove_dir_all(&folder).unwrap();
    read
}

#[test]
fn custom_texts_take_precedence_with_language_fallback() {
    let page = include_str!("../../../../docs/languages.md");
    let (_, example) = page.split_once("```ftl\n").unwrap();
    let (finnish, _) = example.split_once("```").unwrap();
    let files = [
        ("fi.ftl", finnish),
        ("fr.ftl", "home-title = Que voulez-vous faire ?"),
        ("fr-ca.ftl", "save = Sauvegarder\n"),
        ("de.ftl", "\u{feff}save = Sichern\r\n"),
        ("README.md", "not a catalogue"),
    ];
    let locales = own(&files).unwrap();
    let text = |tag: &str, key: &str| locales.nearest(&tag.parse().unwrap()).unwrap().text(key);
    assert_eq!(text("fr", "home-title"), "Que voulez-vous faire ?");
    assert_eq!(text("fr", "save"), "Enregistrer");
    assert_eq!([text("fi", "save"), text("fi", "cancel")], ["Tallenna", "Cancel"]);
    assert_eq!(text("fr-ca", "save"), "Sauvegarder");
    assert_eq!(text("fr-ca", "home-title"), "Que voulez-vous faire ?");
    assert_eq!(text("de", "save"), "Sichern");
    assert_eq!(text("de", "cancel"), "Abbrechen");
}

#[test]
fn catalogue_error_names_file_and_line() {
    let text_for = |name: &str, text: &str| own(&[(name, text)]).unwrap_err().to_string();
    let unknown = text_for("fr.ftl", "save = Enregistrer\n\nsaev = Enregistrer\n");
    assert!(unknown.ends_with("fr.ftl, line 3: there is no text named saev"), "{unknown}");
    let value = text_for("fr.ftl", "served-by = Servi par { $host }\n");
    assert!(value.ends_with("fr.ftl, line 1: the text served-by has no value named $host"), "{value}");
    let broken = text_for("fr.ftl", "save = Enregistrer\ncancel = { \n");
    assert!(broken.contains("fr.ftl, line "), "{broken}");
    let twice = text_for("fr.ftl", "save = A\nsave = B\n");
    assert!(twice.ends_with("save appears twice"), "{twice}");
    let deep = text_for("fr.ftl", &format!("save = A\ncancel = {}", "{".repeat(100_000)));
    assert!(deep.ends_with("fr.ftl, line 2: a text may open at most 200 brackets"), "{deep}");
    let name = text_for("french!.ftl", "save = Enregistrer\n");
    assert!(name.contains("name the file after its language"), "{name}");
}

#[test]
fn missing_translation_key_does_not_break_rendering() {
    assert_eq!(texts("de").text("no-such-text"), "no-such-text");
    assert_eq!(texts("de").format(&MessageKey("no-such-text").into()), "");
    assert_eq!(texts("de").format(&MessageKey("served-by").into()), "", "what is to be put in is not given");
}

#[test]
fn a_visitor_gets_what_was_chosen_then_what_the_browser_likes_then_the_realms_language() {
    let locales = Locales::built_in();
    let choose = |chosen: Option<&str>, accept_language: Option<&str>, default_language: Option<&str>| {
        let default_language = default_language.map(|tag| tag.parse().unwrap());
        let selected = chosen.map(|tag| tag.parse().unwrap());
        let spoken = locales.negotiate(LanguagePreferences {
            selected,
            accept_language,
            realm_default: default_language.as_ref(),
        });
        (spoken.texts.language().to_string(), spoken.preferred.map(String::from).unwrap_or_default())
    };
    let is = |language: &str, preferred: &str| (language.to_owned(), preferred.to_owned());
    assert_eq!(choose(None, None, None), is("en", ""));
    assert_eq!(choose(None, None, Some("de")), is("de", ""));
    assert_eq!(choose(None, Some("ar-EG, de;q=0.9"), Some("de")), is("ar", "ar-eg"));
    assert_eq!(choose(None, Some("fr, de;q=0.2, en;q=0.1"), None), is("de", "fr"));
    assert_eq!(choose(None, Some("fr"), Some("de")), is("de", "fr"));
    assert_eq!(choose(Some("ar"), Some("de"), Some("de")), is("ar", "ar"));
    assert_eq!(choose(Some("xx"), Some("de"), None), is("de", "de"));
}

#[test]
fn a_workflow_has_the_name_of_its_tile_under_its_stored_name_too() {
    for tag in ["en", "de", "ar"] {
        let texts = texts(tag);
        for (tile, stored, current) in [
            ("home-reset", "Forgot My Password", "Forgot my password"),
            ("home-change", "Manage My Passwords", "Change my password"),
            ("home-methods", "Register", "Set up password recovery"),
        ] {
            assert_eq!(texts.translate_default(stored), texts.text(tile), "{tag}");
            assert_eq!(texts.translate_default(current), texts.text(tile), "{tag}");
        }
    }
}

#[test]
fn the_questions_of_a_new_policy_are_translated() {
    for question in QaPolicy::with_default_questions(|| QuestionId(uuid::Uuid::nil())).questions {
        assert_ne!(texts("de").translate_default(&question.text), question.text);
    }
}

/// The Japanese text asks for the given name, and users have registered that answer.
#[test]
fn a_question_of_older_policies_keeps_its_translation() {
    let stored = "What is the middle name of your oldest cousin?";
    assert_eq!(texts("ja").translate_default(stored), "一番年上のいとこの下の名前は何ですか？");
}
