//! The schemas of the API's document come from the types, and that document and the manual describe each setting in the words of
//! the Admin site. Run this with PASSQUORUM_WRITE_GOLDEN=1 to write them again.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "what a test reads must be there"
)]

mod schemas;
mod shapes;
mod yaml;

use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::activity;
use passquorum_sites_engine::settings::{ALL_SECTIONS, Setting, SettingInput, duration_paths};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::{Path, PathBuf};

const DOCUMENT: &str = "sites/src/api/openapi.yaml";

fn project(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

/// Asserts that a file has the expected content. Writes it first if `PASSQUORUM_WRITE_GOLDEN` is set.
fn hold(path: &str, expected: &str) {
    if std::env::var_os("PASSQUORUM_WRITE_GOLDEN").is_some() {
        std::fs::write(project(path), expected).unwrap();
    }
    let present = std::fs::read_to_string(project(path)).unwrap();
    let differs = present.lines().zip(expected.lines()).find(|(present, expected)| present != expected);
    assert!(
        present == expected,
        "{path} is out of date; write it again with PASSQUORUM_WRITE_GOLDEN=1 ops/check.sh sites described: {differs:#?}"
    );
}

fn read_schemas() -> Value {
    let document: Value = yaml_serde::from_slice(&std::fs::read(project(DOCUMENT)).unwrap()).unwrap();
    document["components"]["schemas"].clone()
}

/// The name of the schema that this one refers to.
fn referred(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.rsplit('/').next()
}

/// The names of the schemas that have settings, those of activities too.
fn types(schemas: &Value) -> Vec<(String, Vec<Setting>)> {
    let configured = ALL_SECTIONS.iter().map(|item| (item.schema.to_owned(), item.settings.concat()));
    let kinds = activity::kinds();
    let of_activity = kinds.iter().filter(|one| !activity::settings(one).is_empty()).map(|one| {
        let written = serde_json::to_value(one).unwrap();
        let name = written.as_object().unwrap().keys().next().unwrap();
        let schema = referred(&schemas["Activity"]["properties"][name]);
        let schema = schema.unwrap_or_else(|| panic!("name the type of {name} in schemas.yaml"));
        (schema.to_owned(), activity::settings(one).to_vec())
    });
    configured.chain(of_activity).collect()
}

#[test]
fn config_tree_finds_every_duration_by_type() {
    for described in ALL_SECTIONS {
        let times = described
            .settings
            .concat()
            .into_iter()
            .filter(|setting| matches!(setting.input, SettingInput::Seconds));
        let found = duration_paths(described.location.split(',').next().unwrap());
        for time in times {
            assert!(
                found.iter().any(|path| path.ends_with(time.field)),
                "{}.{}",
                described.schema,
                time.field
            );
        }
    }
}

#[test]
fn the_document_of_the_api_has_the_schemas_of_the_types_and_the_words_of_the_admin_site() {
    const HEADING: &str = "\n  schemas:\n";
    let document = std::fs::read_to_string(project(DOCUMENT)).unwrap();
    let (by_hand, _) = document.split_once(HEADING).unwrap();
    let notes = std::fs::read_to_string(project("sites/tests/sites/described/schemas.yaml")).unwrap();
    let sources = shapes::Sources::read(&project(""));
    let mut schemas = schemas::generate(&sources, &notes, &yaml_serde::from_str(by_hand).unwrap());
    for (name, settings) in types(&schemas.iter().cloned().collect()) {
        let (_, schema) = schemas.iter_mut().find(|(other, _)| *other == name).unwrap();
        for Setting { field, label, hint, .. } in settings {
            let property =
                schema["properties"].get_mut(field).unwrap_or_else(|| panic!("{name} lacks {field}"));
            property["title"] = label.into();
            if !hint.is_empty() {
                property["description"] = hint.into();
            }
        }
    }
    hold(DOCUMENT, &format!("{by_hand}{HEADING}{}", yaml::write(&schemas)));
}

#[test]
fn the_pattern_of_a_factor_has_each_one_that_takes_no_name() {
    let schemas = read_schemas();
    let pattern = schemas["Factor"]["x-extensible-pattern"].as_str().unwrap();
    for name in Factor::UNNAMED.map(|factor| factor.to_string()) {
        assert!(pattern.split(['(', '|']).any(|word| word == name), "add {name} to Factor in schemas.yaml");
    }
}

#[test]
fn every_value_that_the_api_takes_has_a_name_on_the_admin_site() {
    let schemas = read_schemas();
    for (schema, settings) in types(&schemas) {
        for setting in settings {
            let (SettingInput::Choice(named) | SettingInput::MultiChoice(named)) = setting.input else {
                continue;
            };
            let mut inner = &schemas[&schema]["properties"][setting.field];
            while let Some(next) = referred(inner).map(|name| &schemas[name]).or(inner.get("items")) {
                inner = next;
            }
            let taken = inner["x-extensible-enum"].as_array().into_iter().flatten();
            let taken: BTreeSet<_> = taken.filter_map(Value::as_str).collect();
            let named: BTreeSet<_> = named.iter().map(|named| named.value).collect();
            assert_eq!(named, taken, "{schema}.{}", setting.field);
        }
    }
}

/// Descriptions must not assume a form: a file has no password field to leave empty, and the API counts in
/// milliseconds.
#[test]
fn the_words_of_a_setting_hold_outside_of_forms() {
    for (schema, settings) in types(&read_schemas()) {
        for setting in settings {
            let words = format!("{} {}", setting.label, setting.hint);
            for of_forms in ["(seconds)", "per line", "to keep", "no limit"] {
                assert!(!words.contains(of_forms), "{schema}.{}: {words}", setting.field);
            }
        }
    }
}

/// A cell of a table in the manual.
fn cell(text: &str) -> String {
    text.replace('|', "\\|").replace('*', "\\*").replace('[', "\\[")
}

fn row(page: &mut String, setting: &Setting) {
    let values = match setting.input {
        SettingInput::Choice(named) | SettingInput::MultiChoice(named) => named,
        _ => &[],
    };
    let values: Vec<_> = values.iter().map(|named| format!("`{}`: {}", named.value, named.label)).collect();
    let about = [setting.hint.to_owned(), values.join("; ")].into_iter().filter(|text| !text.is_empty());
    let about = cell(&about.collect::<Vec<_>>().join(" "));
    writeln!(page, "| `{}` | {} | {about} |", setting.field, cell(setting.label)).unwrap();
}

fn table<'s>(page: &mut String, settings: impl IntoIterator<Item = &'s Setting>) {
    page.push_str("| field | on the Admin site | what to know |\n|---|---|---|\n");
    settings.into_iter().for_each(|setting| row(page, setting));
}

#[test]
fn the_manual_has_the_words_of_the_admin_site() {
    let mut page = "# Settings of the realm\n\n\
        Use this page to find a setting in a tree of files or in the API by what the Admin site calls it, and the other way \
        round.\nTimes have a unit on the Admin site (`15 min`) and in a tree (`15m`), except in workflows. The API returns milliseconds.\n\
        *Find a setting* on the Admin site searches the same words. [Configuration](configuration.md) says how to change \
        settings from files.\n"
        .to_owned();
    for item in ALL_SECTIONS {
        write!(page, "\n## {}\n\n`{}`\n\n", item.title, item.location).unwrap();
        table(&mut page, item.settings.concat().iter());
    }
    page.push_str(
        "\n## Activities\n\nThey stand in `policies/NAME/workflows/NAME.toml`, with times in milliseconds.\n",
    );
    for kind in activity::kinds() {
        let words = activity::descriptor(&kind);
        write!(page, "\n### {}\n\n{}\n", words.label, words.description).unwrap();
        if !activity::settings(&kind).is_empty() {
            page.push('\n');
            table(&mut page, activity::settings(&kind));
        }
    }
    hold("docs/settings.md", &page);
}

#[test]
fn the_manual_has_every_error_code() {
    let mut page = "# Error codes\n\nPages, the API and the command line show these codes. `passquorum doctor --explain CODE` prints the same.\n\n\
        | code | meaning | what to do |\n|---|---|---|\n"
        .to_owned();
    for code in
        ErrorCode::ALL.iter().map(|code| (code.as_str(), code)).collect::<BTreeMap<_, _>>().into_values()
    {
        writeln!(page, "| `{code}` | {} | {} |", cell(code.meaning()), cell(code.remedy())).unwrap();
    }
    hold("docs/errors.md", &page);
}
