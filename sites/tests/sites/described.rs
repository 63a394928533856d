//! The API's document and the manual describe each setting in the words of the Admin site. Run this with PASSQUORUM_WRITE_GOLDEN=1 to
//! write them again after a setting was added or a description changed.

#![expect(clippy::unwrap_used, clippy::panic, reason = "what a test reads must be there")]

use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::activity;
use passquorum_sites_engine::settings::{ALL_SECTIONS, Setting, SettingInput, duration_paths};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::{Path, PathBuf};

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
        "{path} does not describe the settings as the Admin site does; write it again with \
         PASSQUORUM_WRITE_GOLDEN=1 ops/check.sh sites described: {differs:#?}"
    );
}

/// The types of the API's document with their settings, those of activities too.
fn types(document: &str) -> Vec<(String, Vec<Setting>)> {
    let configured = ALL_SECTIONS.iter().map(|item| (item.schema.to_owned(), item.settings.concat()));
    let kinds = activity::kinds();
    let of_activity = kinds.iter().filter(|one| !activity::settings(one).is_empty()).map(|one| {
        let written = serde_json::to_value(one).unwrap();
        let name = written.as_object().unwrap().keys().next().unwrap().clone();
        let line = property(document, "Activity", &name);
        (referred(line).next().unwrap().to_owned(), activity::settings(one).to_vec())
    });
    configured.chain(of_activity).collect()
}

/// The line of a property in the document.
fn property<'d>(document: &'d str, schema: &str, field: &str) -> &'d str {
    let start = format!("    {schema}:");
    let end = format!("        {field}: {{");
    let mut lines = document.lines().skip_while(|line| *line != start).skip(1);
    let found =
        lines.by_ref().take_while(|line| line.starts_with("      ")).find(|line| line.starts_with(&end));
    found.unwrap_or_else(|| panic!("the document has no line for {field} of {schema}"))
}

/// The types that a line refers to.
fn referred(line: &str) -> impl Iterator<Item = &str> {
    line.split("#/components/schemas/").skip(1).map(|rest| rest.split('\'').next().unwrap())
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

/// The line with its setting's title and description at the end.
fn with_words(line: &str, setting: &Setting) -> String {
    let bare = line.split(", title: '").next().unwrap();
    let bare = if bare == line { line.strip_suffix('}').unwrap() } else { bare };
    let mut text = format!("{bare}, title: {}", quoted(setting.label));
    if !setting.hint.is_empty() {
        write!(text, ", description: {}", quoted(setting.hint)).unwrap();
    }
    text + "}"
}

/// The schema of a new setting. Bounds that are added to its line by hand stay.
fn schema_of(entry: SettingInput) -> Option<&'static str> {
    Some(match entry {
        SettingInput::Line | SettingInput::Block | SettingInput::Paragraphs => "type: string",
        SettingInput::OptionalLine | SettingInput::Date => "type: [string, 'null']",
        SettingInput::Lines | SettingInput::Groups => "type: array, items: {type: string}",
        SettingInput::Number => "type: integer",
        SettingInput::OptionalNumber => "type: [integer, 'null']",
        SettingInput::Seconds => "$ref: '#/components/schemas/Span'",
        SettingInput::Checkbox => "type: boolean",
        SettingInput::Choice(_) => "type: string, x-extensible-enum: []",
        SettingInput::MultiChoice(_) => "type: array, items: {type: string, x-extensible-enum: []}",
        SettingInput::Custom => return None,
    })
}

/// The document with a line for each setting that has none, and with the names of all factors.
fn with_every_setting(mut document: String) -> String {
    for (schema, settings) in types(&document) {
        for setting in settings {
            let start = document.find(&format!("\n    {schema}:\n")).unwrap() + schema.len() + 7;
            let block: Vec<_> =
                document[start..].lines().take_while(|line| line.starts_with("      ")).collect();
            let line = format!("        {}: {{", setting.field);
            if let Some(kind) =
                schema_of(setting.input).filter(|_| !block.iter().any(|one| one.starts_with(&line)))
            {
                let end = start + block.iter().map(|one| one.len() + 1).sum::<usize>();
                document.insert_str(end, &format!("{line}{kind}}}\n"));
            }
        }
    }
    let (before, rest) = document.split_once("    Factor: {type: string, x-extensible-pattern: '^(").unwrap();
    // The released pattern stays as it is, and new names follow it.
    let mut names: Vec<_> = rest.split_once("|(").unwrap().0.split('|').map(str::to_owned).collect();
    for name in Factor::UNNAMED.map(|factor| factor.to_string()) {
        if !names.contains(&name) {
            names.push(name);
        }
    }
    format!(
        "{before}    Factor: {{type: string, x-extensible-pattern: '^({}|({}",
        names.join("|"),
        rest.split_once("|(").unwrap().1
    )
}

/// The line with the values of a choice, if it lists them itself and they differ.
fn with_values(line: &str, entry: SettingInput) -> String {
    let (SettingInput::Choice(named) | SettingInput::MultiChoice(named), Some((before, rest))) =
        (entry, line.split_once("enum: ["))
    else {
        return line.to_owned();
    };
    let (listed, after) = rest.split_once(']').unwrap();
    let values: Vec<_> = named.iter().map(|named| named.value).collect();
    if BTreeSet::from_iter(listed.split(", ").map(|one| one.trim_matches('\'')))
        == values.iter().copied().collect()
    {
        return line.to_owned();
    }
    format!("{before}enum: [{}]{after}", values.join(", "))
}

#[test]
fn a_setting_without_a_line_in_the_document_gets_one_from_its_description() {
    let document = std::fs::read_to_string(project("sites/src/api/openapi.yaml")).unwrap();
    let without = document.replace(&format!("{}\n", property(&document, "General", "session")), "");
    let line = "        session: {$ref: '#/components/schemas/Span'}";
    assert_eq!(property(&with_every_setting(without), "General", "session"), line);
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
fn the_document_of_the_api_has_the_words_of_the_admin_site() {
    const PATH: &str = "sites/src/api/openapi.yaml";
    let document = with_every_setting(std::fs::read_to_string(project(PATH)).unwrap());
    let mut lines: Vec<String> = document.lines().map(str::to_owned).collect();
    for (schema, settings) in types(&document) {
        for setting in settings {
            let line = property(&document, &schema, setting.field);
            // Find the line by its memory address, since another type may have an identical line.
            let line_number = document[..line.as_ptr() as usize - document.as_ptr() as usize].lines().count();
            *lines.get_mut(line_number).unwrap() = with_words(&with_values(line, setting.input), &setting);
        }
    }
    hold(PATH, &(lines.join("\n") + "\n"));
}

#[test]
fn every_value_that_the_api_takes_has_a_name_on_the_admin_site() {
    let document = std::fs::read_to_string(project("sites/src/api/openapi.yaml")).unwrap();
    for (schema, settings) in types(&document) {
        for setting in settings {
            let (SettingInput::Choice(named) | SettingInput::MultiChoice(named)) = setting.input else {
                continue;
            };
            let line = property(&document, &schema, setting.field);
            let others = referred(line).map(|name| {
                let start = format!("    {name}: ");
                document.lines().find(|line| line.starts_with(&start)).unwrap()
            });
            let taken =
                std::iter::once(line).chain(others).find_map(|line| line.split_once("enum: [")).unwrap().1;
            let taken: BTreeSet<_> =
                taken.split(']').next().unwrap().split(", ").map(|one| one.trim_matches('\'')).collect();
            let named: BTreeSet<_> = named.iter().map(|named| named.value).collect();
            assert_eq!(named, taken, "{schema}.{}", setting.field);
        }
    }
}

/// Descriptions must not assume a form: a file has no password field to leave empty, and the API counts in
/// milliseconds.
#[test]
fn the_words_of_a_setting_hold_outside_of_forms() {
    let document = std::fs::read_to_string(project("sites/src/api/openapi.yaml")).unwrap();
    for (schema, settings) in types(&document) {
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
