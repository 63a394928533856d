//! Tests the examples in the README, the pages under `docs/` and the runbooks with the code that reads them.
//!
//! An example of settings names its file in the first line: `[cluster]    # node.toml`.

use crate::cli::args::Cli;
use crate::config::{NodeConfig, file};
use crate::config_tree::{self, ConfigTree};
use crate::host::data_dir::DataDir;
use crate::host::env::SystemEntropy;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use passquorum_domain::config::written::SafeDefaults;
use passquorum_domain::config::{DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::configuration::default_policy;
use std::fs;
use std::path::Path;
use toml::Value;
use uuid::Uuid;

/// The file that a tree contains after a mail server was configured.
const EMAIL_TOML: &str =
    "sender = 'it@corp.example'\nsender_name = 'IT'\nservers = [{ host = 'mail.corp.example', port = 25 }]\n";

fn read_pages() -> Vec<String> {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folders = ["docs", "ops/runbooks"].map(|folder| fs::read_dir(project.join(folder)).unwrap());
    let files = folders.into_iter().flatten().map(|entry| entry.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|extension| extension == "md"));
    pages.chain([project.join("README.md")]).map(|path| fs::read_to_string(path).unwrap()).collect()
}

/// All examples in one language.
pub(crate) fn examples(language: &str) -> Vec<String> {
    let pages = read_pages();
    let blocks = pages.iter().flat_map(|page| page.split("```").skip(1).step_by(2));
    let found = blocks.filter_map(|block| block.strip_prefix(language)?.strip_prefix('\n'));
    let found: Vec<_> = found.map(str::to_owned).collect();
    assert!(!found.is_empty(), "no page has an example in {language}");
    found
}

/// The examples of settings, each with its file.
fn settings_examples() -> impl Iterator<Item = (String, String)> {
    examples("toml").into_iter().map(|example| {
        let first = example.lines().next().unwrap_or_default();
        let file = first.rsplit_once("# ").map(|(_, file)| file.to_owned());
        (file.unwrap_or_else(|| panic!("of which file is this?\n{example}")), example)
    })
}

/// Commands in running text, such as `passquorum status`.
fn mentioned_commands(page: &str) -> Vec<String> {
    let text = page.split("```").step_by(2).collect::<String>();
    let spans = text.split('`').skip(1).step_by(2);
    spans.map(|span| span.replace('\n', " ")).filter(|span| span.starts_with("passquorum ")).collect()
}

/// A file with an example inserted.
fn merge_example(file: &str, example: &str) -> String {
    let read = |text: &str| match text.parse::<toml::Table>() {
        Ok(table) => Value::Table(table),
        Err(error) => panic!("{text}\n{error}"),
    };
    let mut base = read(file);
    merge_value(&mut base, read(example));
    config_tree::to_text("", &base).unwrap()
}

fn merge_value(target: &mut Value, example: Value) {
    match (target, example) {
        (Value::Table(target), Value::Table(example)) => {
            for (key, value) in example {
                merge_value(target.entry(key).or_insert(Value::Boolean(false)), value);
            }
        }
        (target, example) => *target = example,
    }
}

/// Splits a line into words as a shell does.
fn shell_words(line: &str) -> Vec<String> {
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
fn sample_config() -> RealmConfig {
    let connection = ConnectionId(Uuid::from_u128(1));
    let people = DistinguishedName::parse("OU=People,DC=corp,DC=example").unwrap();
    let scope = UserScope { allowed_ous: vec![people], ..UserScope::empty(connection) };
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
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        }),
        profile_attribute: "comment".to_owned(),
        former_profile_attribute: None,
    });
    realm.policies.push(default_policy::build("Everyone", scope, &SystemEntropy));
    realm
}

/// The error of a command line, unless it is only shortened or contains a placeholder.
fn find_error(line: &str) -> Option<clap::Error> {
    let argv = shell_words(line).into_iter().take_while(|word| !matches!(word.as_str(), "<" | ">"));
    let is_placeholder = |value: &str| {
        value.contains('…')
            || value.chars().all(|character| character.is_ascii_uppercase() || character == ':')
    };
    Cli::from_arguments(argv).err().filter(|error| {
        !matches!(error.get(ContextKind::InvalidValue), Some(ContextValue::String(value)) if is_placeholder(value))
    })
}

#[test]
fn each_command_is_one_that_there_is() {
    for example in examples("sh") {
        for line in example.replace("\\\n", " ").lines().map(str::trim) {
            let line = line.strip_prefix("sudo -u passquorum ").unwrap_or(line);
            if line.starts_with("passquorum ")
                && let Some(error) = find_error(line)
            {
                panic!("{line}\n{error}");
            }
        }
    }
}

#[test]
fn no_example_passes_a_join_token_as_an_argument() {
    let text = read_pages().concat().replace("--token=", "--token ");
    let values: Vec<_> =
        text.split("--token ").skip(1).filter_map(|rest| rest.split([' ', '`']).next()).collect();
    assert!(!values.is_empty() && values.iter().all(|value| *value == "-"), "{values:?}");
}

#[test]
fn each_command_of_the_released_manual_is_accepted() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/golden/66eb5fee/manual-commands.txt");
    for line in fs::read_to_string(path).unwrap().lines() {
        let Some(error) = find_error(line) else { continue };
        // Running text names a command without its arguments.
        let is_mention = matches!(
            error.kind(),
            ErrorKind::MissingRequiredArgument
                | ErrorKind::DisplayHelp
                | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
                | ErrorKind::DisplayVersion
        );
        assert!(is_mention, "{line}\n{error}");
    }
}

#[test]
fn each_command_that_the_text_mentions_is_one_that_there_is() {
    let mentioned: Vec<_> = read_pages().iter().flat_map(|page| mentioned_commands(page)).collect();
    assert!(!mentioned.is_empty(), "no page mentions a command");
    for command in mentioned {
        if let Err(error) = Cli::from_arguments(shell_words(&command)) {
            let is_unknown =
                matches!(error.kind(), ErrorKind::InvalidSubcommand | ErrorKind::UnknownArgument);
            assert!(!is_unknown, "{command}\n{error}");
        }
    }
}

#[test]
fn each_setting_of_a_node_is_one_that_there_is() {
    let data = DataDir::new(Path::new("data"));
    let [cluster, site] = ["n1.corp.example:7400", "0.0.0.0:8443"].map(|address| address.parse().unwrap());
    let base = file::render(&NodeConfig::new(data.clone(), "n1".to_owned(), cluster, site, None));
    for (_, example) in settings_examples().filter(|(file_name, _)| file_name == "node.toml") {
        if let Err(error) = file::from_toml(&data, &merge_example(&base, &example)) {
            panic!("{example}\n{error}");
        }
    }
}

#[test]
fn each_part_of_a_tree_makes_a_valid_configuration() {
    let realm = sample_config();
    let defaults = SafeDefaults::at_level(FeatureLevel::CURRENT, Timestamp(0));
    let mut base = ConfigTree::from_config(&realm, defaults).unwrap();
    base.0.insert("mail.toml".to_owned(), EMAIL_TOML.to_owned());
    base.0.insert("factors.toml".to_owned(), String::new());
    base.0.insert("passwords.toml".to_owned(), String::new());
    for (file_name, example) in settings_examples().filter(|(file_name, _)| file_name != "node.toml") {
        let mut tree = base.clone();
        let found = tree.0.iter_mut().find(|(path, _)| path.ends_with(&file_name));
        let (_, text) = found.unwrap_or_else(|| panic!("no tree has a file {file_name}"));
        *text = merge_example(text, &example);
        if let Err(problems) = tree.parse(&realm, defaults) {
            panic!("{example}\n{problems}");
        }
    }
}
