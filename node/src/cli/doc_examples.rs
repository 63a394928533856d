//! Tests the examples in the README, the pages under `docs/` and the runbooks with the code that reads them.
//!
//! An example of settings names its file in the first line: `[cluster]    # node.toml`.

use crate::cli::args::Cli;
use crate::config::{NodeConfig, file};
use crate::config_tree::{self, ConfigTree};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemEntropy;
use clap::CommandFactory as _;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_sites_engine::configuration::default_policy;
use std::fs;
use std::path::Path;
use toml::Value;
use uuid::Uuid;

/// The file that a tree contains after a mail server was configured.
const EMAIL_TOML: &str =
    "sender = 'it@corp.example'\nsender_name = 'IT'\nservers = [{ host = 'mail.corp.example', port = 25 }]\n";

fn pages() -> Vec<String> {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folders = ["docs", "ops/runbooks"].map(|folder| fs::read_dir(project.join(folder)).unwrap());
    let files = folders.into_iter().flatten().map(|entry| entry.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|ending| ending == "md"));
    pages.chain([project.join("README.md")]).map(|path| fs::read_to_string(path).unwrap()).collect()
}

/// All examples in one language.
pub(crate) fn examples(language: &str) -> Vec<String> {
    let pages = pages();
    let blocks = pages.iter().flat_map(|page| page.split("```").skip(1).step_by(2));
    let found = blocks.filter_map(|block| block.strip_prefix(language)?.strip_prefix('\n'));
    let found: Vec<_> = found.map(str::to_owned).collect();
    assert!(!found.is_empty(), "no page has an example in {language}");
    found
}

/// The examples of settings, each with its file.
fn settings() -> impl Iterator<Item = (String, String)> {
    examples("toml").into_iter().map(|example| {
        let first = example.lines().next().unwrap_or_default();
        let file = first.rsplit_once("# ").map(|(_, file)| file.to_owned());
        (file.unwrap_or_else(|| panic!("of which file is this?\n{example}")), example)
    })
}

/// Commands in running text, such as `passquorum status`.
fn mentioned(page: &str) -> Vec<String> {
    let text = page.split("```").step_by(2).collect::<String>();
    let spans = text.split('`').skip(1).step_by(2);
    spans.map(|span| span.replace('\n', " ")).filter(|span| span.starts_with("passquorum ")).collect()
}

/// A file with an example inserted.
fn with(file: &str, example: &str) -> String {
    let read = |text: &str| match text.parse::<toml::Table>() {
        Ok(table) => Value::Table(table),
        Err(error) => panic!("{text}\n{error}"),
    };
    let mut whole = read(file);
    put(&mut whole, read(example));
    config_tree::to_text("", &whole).unwrap()
}

fn put(into: &mut Value, example: Value) {
    match (into, example) {
        (Value::Table(into), Value::Table(example)) => {
            for (key, value) in example {
                put(into.entry(key).or_insert(Value::Boolean(false)), value);
            }
        }
        (into, example) => *into = example,
    }
}

/// Splits a line into words as a shell does.
fn words(line: &str) -> Vec<String> {
    let mut words = Vec::new();
    let mut word = None::<String>;
    let mut quote = None;
    for c in line.chars() {
        match quote {
            Some(end) if c == end => quote = None,
            None if matches!(c, '"' | '\'') => quote = Some(c),
            None if c == ' ' => words.extend(word.take()),
            None if c == '#' && word.is_none() => break,
            _ => word.get_or_insert_default().push(c),
        }
    }
    words.extend(word);
    words
}

/// A realm with one policy, as on its first day.
fn realm() -> RealmConfig {
    let connection = ConnectionId(Uuid::from_u128(1));
    let people = DistinguishedName::parse("OU=People,DC=corp,DC=example").unwrap();
    let scope = UserScope { allowed_ous: vec![people], ..UserScope::of(connection) };
    let mut realm = RealmConfig::empty();
    realm.connections.push(DomainConnection {
        id: connection,
        alias: "CORP".to_owned(),
        endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
            servers: vec!["ldaps://dc1.corp.example".to_owned()],
            base: DistinguishedName::parse("DC=corp,DC=example").unwrap(),
            authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
            bind_name: "CORP\\passquorum".to_owned(),
            bind_password: Sealed(Blob::from(Vec::new())),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            protected_groups: Vec::new(),
        }),
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    });
    realm.policies.push(default_policy::policy("Everyone", scope, &SystemEntropy));
    realm
}

#[test]
fn each_command_is_one_that_there_is() {
    for example in examples("sh") {
        for line in example.replace("\\\n", " ").lines().map(str::trim) {
            let line = line.strip_prefix("sudo -u passquorum ").unwrap_or(line);
            if !line.starts_with("passquorum ") {
                continue;
            }
            let typed = words(line).into_iter().take_while(|word| !matches!(word.as_str(), "<" | ">"));
            let Err(error) = Cli::command().try_get_matches_from(typed) else { continue };
            // Skip examples that are shortened or contain a placeholder.
            let stands_for_another =
                |value: &str| value.contains('…') || value.chars().all(|letter| letter.is_ascii_uppercase());
            let value = error.get(ContextKind::InvalidValue);
            let is_right = matches!(value, Some(ContextValue::String(value)) if stands_for_another(value));
            assert!(is_right, "{line}\n{error}");
        }
    }
}

#[test]
fn each_command_that_the_text_mentions_is_one_that_there_is() {
    let mentioned: Vec<_> = pages().iter().flat_map(|page| mentioned(page)).collect();
    assert!(!mentioned.is_empty(), "no page mentions a command");
    for command in mentioned {
        if let Err(error) = Cli::command().try_get_matches_from(words(&command)) {
            let is_unknown =
                matches!(error.kind(), ErrorKind::InvalidSubcommand | ErrorKind::UnknownArgument);
            assert!(!is_unknown, "{command}\n{error}");
        }
    }
}

#[test]
fn each_setting_of_a_node_is_one_that_there_is() {
    let data = DataDir::at(Path::new("data"));
    let [cluster, site] = ["n1.corp.example:7400", "0.0.0.0:8443"].map(|address| address.parse().unwrap());
    let whole = file::render(&NodeConfig::new(data.clone(), "n1".to_owned(), cluster, site, None));
    for (_, example) in settings().filter(|(of, _)| of == "node.toml") {
        if let Err(error) = file::from_toml(&data, &with(&whole, &example)) {
            panic!("{example}\n{error}");
        }
    }
}

#[test]
fn each_part_of_a_tree_makes_a_valid_configuration() {
    let realm = realm();
    let mut whole = ConfigTree::of(&realm).unwrap();
    whole.0.insert("mail.toml".to_owned(), EMAIL_TOML.to_owned());
    whole.0.insert("factors.toml".to_owned(), String::new());
    whole.0.insert("passwords.toml".to_owned(), String::new());
    for (of, example) in settings().filter(|(of, _)| of != "node.toml") {
        let mut tree = whole.clone();
        let found = tree.0.iter_mut().find(|(path, _)| path.ends_with(&of));
        let (_, text) = found.unwrap_or_else(|| panic!("no tree has a file {of}"));
        *text = with(text, &example);
        if let Err(problems) = tree.parse(&realm) {
            panic!("{example}\n{problems}");
        }
    }
}
