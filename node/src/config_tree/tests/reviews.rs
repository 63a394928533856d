//! Changes every setting of the random configurations in turn, and reads the Admin site's review of it.

use crate::config_tree::arbitrary;
use passquorum_domain::config::RealmConfig;
use passquorum_sites::admin::form::review::comparison::compare_configs;
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use uuid::Uuid;

/// Valid as a name, and as the Base64 of a secret.
const NEW_TEXT: &str = "replacements";
const SECRETS: [&str; 5] = ["bind_password", "password", "secret", "token", "credential"];
const TRANSLATIONS: [&str; 6] = ["names", "descriptions", "texts", "labels", "instructions", "options"];

/// For each setting, the documents that have it and the pointers to it.
type Occurrences<'a> = BTreeMap<String, Vec<(&'a Value, String)>>;

fn collect<'a>(document: &'a Value, pointer: &str, setting: &str, found: &mut Occurrences<'a>) {
    let value = document.pointer(pointer).unwrap();
    let keys: Vec<String> = match value {
        Value::Object(members) => members.keys().filter(|key| *key != "revision").cloned().collect(),
        Value::Array(items) => (0..items.len()).map(|index| index.to_string()).collect(),
        _ => Vec::new(),
    };
    let is_list = value.is_array() || TRANSLATIONS.iter().any(|name| setting.ends_with(name));
    for key in keys {
        let pointer = format!("{pointer}/{}", key.replace('~', "~0").replace('/', "~1"));
        let setting = format!("{setting}/{}", if is_list { "*" } else { &key });
        collect(document, &pointer, &setting, found);
        found.entry(setting).or_default().push((document, pointer));
    }
}

/// The configuration with another value or without this one, if its types allow that.
fn edited(document: &Value, pointer: &str, value: Option<Value>) -> Option<RealmConfig> {
    let mut document = document.clone();
    let (parent, key) = pointer.rsplit_once('/')?;
    if let Some(value) = value {
        *document.pointer_mut(pointer)? = value;
    } else if let Some(items) = document.pointer_mut(parent)?.as_array_mut() {
        items.remove(key.parse().ok()?);
    } else {
        document.pointer_mut(parent)?.as_object_mut()?.remove(key);
    }
    serde_json::from_value(document).ok()
}

/// Ignores names in quotation marks, which may contain anything.
fn is_path(label: &str) -> bool {
    let words: String = label.split('“').filter_map(|part| part.rsplit('”').next()).collect();
    words.is_empty() || words.replace(". ", " ").contains(['.', '_', '['])
}

fn is_id_or_hash(word: &str) -> bool {
    let hash = word.strip_circumfix('(', ')');
    Uuid::parse_str(word).is_ok()
        || hash.is_some_and(|hash| hash.len() == 8 && u32::from_str_radix(hash, 16).is_ok())
}

fn check_review(setting: &str, current: &RealmConfig, next: &RealmConfig) {
    let objects = compare_configs(current, next);
    assert!(!objects.is_empty(), "the review misses {setting}");
    let is_secret = SECRETS.contains(&setting.rsplit('/').next().unwrap());
    for object in &objects {
        assert!(!is_path(&object.heading), "{setting}: {}", object.heading);
        for row in object.rows.iter().chain(&object.detail_rows) {
            assert!(!is_path(&row.label) && row.before != row.after, "{setting}: {row:?}");
            for text in row.before.iter().chain(&row.after) {
                assert!(!text.split([' ', ',']).any(is_id_or_hash), "{setting}: {row:?}");
                assert!(!is_secret || ["hidden", "replaced"].contains(&text.as_str()), "{setting}: {row:?}");
            }
        }
    }
}

#[test]
fn every_changed_setting_is_reviewed_in_words() {
    let mut runner = TestRunner::deterministic();
    let configs = arbitrary::config();
    let documents: Vec<_> =
        (0..64).map(|_| json!(configs.new_tree(&mut runner).unwrap().current())).collect();
    let mut settings = Occurrences::new();
    for document in &documents {
        collect(document, "", "", &mut settings);
    }
    let mut count = 0;
    for (setting, occurrences) in &settings {
        let (document, pointer) = &occurrences[0];
        let current: RealmConfig = serde_json::from_value(Value::clone(document)).unwrap();
        let value = document.pointer(pointer).unwrap();
        let changed = match value {
            Value::Bool(is_on) => json!(!is_on),
            Value::Number(number) => json!(number.as_u64().unwrap() + 1),
            Value::Array(items) => items.iter().rev().cloned().collect(),
            _ => json!(NEW_TEXT),
        };
        let mut others = occurrences.iter().filter_map(|(document, pointer)| document.pointer(pointer));
        for value in [Some(changed), others.find(|other| *other != value).cloned(), None] {
            if let Some(next) = edited(document, pointer, value).filter(|next| *next != current) {
                check_review(setting, &current, &next);
                count += 1;
            }
        }
    }
    assert!(count > 500, "only {count} changes were reviewed");
}
