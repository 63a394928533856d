//! The files that operators write: `node.toml`, configuration trees, and text catalogues. `full` contains all
//! settings, `least` only the required ones.

use crate::golden::{golden, releases, report};
use passquorum_domain::config::RealmConfig;
use passquorum_node::config::file::{self, ConfigFileError};
use passquorum_node::config_tree::{ConfigTree, folder};
use passquorum_node::host::data_dir::DataDir;
use passquorum_sites::{LocaleError, Locales};
use std::collections::BTreeSet;
use std::path::Path;
use toml::Value;

/// The settings of a released file that are missing or different in the current one.
fn missing(file: &str, released: &str, now: &str) -> BTreeSet<String> {
    let read = |text: &str| Value::Table(text.parse().unwrap());
    let mut lines = BTreeSet::new();
    compare(file, &read(released), &read(now), &mut lines);
    lines
}

fn compare(path: &str, released: &Value, now: &Value, lines: &mut BTreeSet<String>) {
    match (released, now) {
        (Value::Table(released), Value::Table(now)) => {
            for (key, value) in released {
                let path = format!("{path} {key}");
                match now.get(key) {
                    Some(now) => compare(&path, value, now, lines),
                    None => drop(lines.insert(path)),
                }
            }
        }
        (Value::Array(released), Value::Array(now)) if released.len() == now.len() => {
            released.iter().zip(now).for_each(|(released, now)| compare(path, released, now, lines));
        }
        _ if released == now => {}
        _ => drop(lines.insert(format!("{path} = {released}"))),
    }
}

#[test]
fn each_released_setting_of_a_node_is_read_and_written_as_before() {
    for release in releases() {
        let folder = golden().join(&release).join("node");
        let of = |name: &str| DataDir::new(&folder.join(name));
        let refused = |name: &str| match file::load(&of(name)) {
            Ok(_) => Vec::new(),
            Err(ConfigFileError::Keys { problems, .. }) => problems,
            Err(error) => panic!("{error}"),
        };
        let refused = ["full", "least"].into_iter().flat_map(refused);
        report(
            &release,
            "node",
            refused.map(|problem| format!("{}: {}", problem.key, problem.message)).collect(),
        );
        let full = of("full");
        let written = file::render(&file::load(&full).unwrap());
        let released = std::fs::read_to_string(full.config_file()).unwrap();
        report(&release, "node/full", missing("node.toml", &released, &written));
    }
}

fn write_tree(folder: &Path, config: &RealmConfig) {
    for (file, text) in ConfigTree::from_config(config, None).unwrap().0 {
        let path = folder.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
}

#[test]
fn each_released_configuration_is_read_and_written_as_before() {
    for release in releases() {
        let path = golden().join(&release).join("config");
        let exported = std::fs::read_to_string(path.join("config.json")).unwrap();
        let config: RealmConfig = serde_json::from_str(&exported).unwrap_or_else(|error| {
            panic!("The configuration that release {release} exported can no longer be imported: {error}")
        });
        if std::env::var("PASSQUORUM_RELEASE").is_ok_and(|new| new == release) {
            write_tree(&path.join("full"), &config);
        }
        let trees =
            ["full", "least"].map(|name| folder::read(&path.join(name), Default::default(), drop).unwrap());
        let problems =
            trees.iter().filter_map(|tree| tree.parse(&config, None).err()).flat_map(|problems| problems.0);
        report(&release, "config", problems.map(|problem| problem.to_string()).collect());

        let [full, _] = trees;
        assert_eq!(full.parse(&config, None).unwrap().config, config);
        let now = ConfigTree::from_config(&config, None).unwrap().0;
        let of_file =
            |(file, text): (&String, &String)| missing(file, text, now.get(file).map_or("", String::as_str));
        report(&release, "config/full", full.0.iter().flat_map(of_file).collect());
        // An upgrade must not change a tree that is under version control, apart from the comments at the head of its files.
        for (file, released) in &full.0 {
            let lines = |text: &str| -> Vec<String> {
                text.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
            };
            assert_eq!(lines(&now[file]), lines(released), "{file}");
        }
    }
}

#[test]
fn an_operators_catalogue_of_each_release_is_accepted() {
    for release in releases() {
        let released = std::fs::read_to_string(golden().join(&release).join("locales/fr.ftl")).unwrap();
        let mut texts: Vec<_> = released.lines().collect();
        let folder = tempfile::tempdir().unwrap();
        let mut refused = BTreeSet::new();
        // Each error names only the first mistake.
        loop {
            std::fs::write(folder.path().join("fr.ftl"), texts.join("\n")).unwrap();
            match Locales::with_directory(folder.path()) {
                Ok(_) => break,
                Err(LocaleError::InvalidCatalogue { error, .. }) => {
                    texts[error.line - 1] = "";
                    refused.insert(error.reason);
                }
                Err(error) => panic!("{error}"),
            }
        }
        report(&release, "locales", refused);
    }
}
