//! Merge patches, drawn from the same random configurations as trees.

use super::*;
use rand::rngs::StdRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use serde_json::{Map, Value, json};

const PATCHES_PER_CONFIG: usize = 40;

/// Whatever somebody might call an item, but for its position.
fn keys_of(item: &Value) -> Vec<String> {
    let members = ["id", "name", "alias", "text", "group", "address", "host", "kind", "connection"];
    let values = members.into_iter().filter_map(|member| item.get(member)?.as_str().map(str::to_owned));
    let tagged = item.get("rule").unwrap_or(item).as_object().filter(|members| members.len() == 1);
    let tags = tagged.into_iter().flat_map(|members| members.keys().cloned());
    values.chain(tags).filter(|key| key.parse::<usize>().is_err()).collect()
}

/// Each list that has items, with the keys that lead to it.
fn collect_lists<'a>(value: &'a Value, path: &[String], lists: &mut Vec<(Vec<String>, &'a [Value])>) {
    let inner: Vec<_> = match value {
        Value::Object(members) => members.iter().map(|(name, member)| (name.clone(), member)).collect(),
        Value::Array(items) if !items.is_empty() => {
            lists.push((path.to_vec(), items));
            items.iter().filter_map(|item| Some((keys_of(item).into_iter().next()?, item))).collect()
        }
        _ => Vec::new(),
    };
    for (key, member) in inner {
        collect_lists(member, &[path, &[key]].concat(), lists);
    }
}

/// Adds, removes and renames items. The names come from the list itself, so that they collide.
fn draw_changes(items: &[Value], random: &mut StdRng) -> Value {
    let mut names: Vec<_> = items.iter().flat_map(keys_of).collect();
    names.push("spare".to_owned());
    let mut changes = Map::new();
    for _ in 0..random.random_range(1..4) {
        let mut item = items.choose(random).unwrap().clone();
        let [key, name] = [(); 2].map(|()| names.choose(random).unwrap().clone());
        let member = ["name", "alias", "text"].into_iter().find(|member| item.get(member).is_some());
        match (random.random_range(0..4), member) {
            (0, _) => changes.insert(key, Value::Null),
            (1, Some(member)) => changes.insert(key, json!({ member: name })),
            (2, Some(member)) => {
                item[member] = json!(name);
                changes.insert("-".to_owned(), item)
            }
            _ => changes.insert("-".to_owned(), item),
        };
    }
    Value::Object(changes)
}

proptest! {
    #![proptest_config(seeded(2))]

    #[test]
    fn a_patch_that_is_sent_twice_changes_no_more_than_once(config in arbitrary::config(), seed: u64) {
        let mut random = StdRng::seed_from_u64(seed);
        let document = json!(config);
        let mut lists = Vec::new();
        collect_lists(&document, &[], &mut lists);
        let (mut changed, mut repeated) = (0, Vec::new());
        // Few patches fit a small configuration, so the draws go on until one has changed it.
        for draw in 0..50 * PATCHES_PER_CONFIG {
            if draw >= PATCHES_PER_CONFIG && changed > 0 {
                break;
            }
            let (path, items) = lists.choose(&mut random).unwrap();
            let patch = path.iter().rfold(draw_changes(items, &mut random), |inner, key| json!({ key: inner }));
            let Ok(once) = config.with_patch(&patch, defaults()) else { continue };
            changed += usize::from(once != config);
            if once.with_patch(&patch, defaults()).is_ok_and(|twice| twice != once) {
                repeated.push(format!("{:.200}", patch.to_string()));
            }
        }
        prop_assert!(repeated.is_empty(), "{} of {changed}: {:#?}", repeated.len(), repeated.first());
        prop_assert!(changed > 0);
    }
}

fn patch_policy(config: &RealmConfig, patch: Value) -> Result<RealmConfig, String> {
    config
        .with_patch(&json!({ "policies": { "Everyone": patch } }), defaults())
        .map_err(|problem| problem.message)
}

fn rules(config: &RealmConfig) -> Value {
    json!(config.policies[0])["password_rules"].take()
}

fn realm_with_rules(rules: Value) -> RealmConfig {
    let mut config = parts::realm(1);
    config.policies[0].password_rules =
        passquorum_domain::policy::password_rules::deserialize(rules).unwrap();
    config
}

#[test]
fn an_object_without_a_name_goes_by_its_kind_or_its_position() {
    let length = |min: u32| json!({ "Length": { "min": min, "max": 64 } });
    let words = |word: &str| json!({ "Dictionary": { "words": [word], "anywhere": true } });
    let config = realm_with_rules(json!([length(8), words("abc")]));
    for (patch, expected) in [
        (json!({ "length": null }), json!([words("abc")])),
        (json!({ "0": null }), json!([words("abc")])),
        (json!({ "Length": { "min": 9 } }), json!([length(9), words("abc")])),
        (json!({ "Length": { "Length": { "min": 9 } } }), json!([length(9), words("abc")])),
        (json!({ "0": null, "1": words("xyz") }), json!([words("xyz")])),
        (json!({ "Length": null, "-": length(9) }), json!([words("abc"), length(9)])),
        (json!({ "-": words("abc") }), rules(&config)),
        (json!({ "-": words("xyz") }), json!([length(8), words("abc"), words("xyz")])),
    ] {
        let next = patch_policy(&config, json!({ "password_rules": patch })).unwrap();
        assert_eq!(rules(&next), expected, "{patch}");
    }
    let two = realm_with_rules(json!([words("abc"), words("xyz")]));
    let refusal = patch_policy(&two, json!({ "password_rules": { "Dictionary": null } })).unwrap_err();
    assert!(refusal.contains("several"), "{refusal}");

    let connection = config.connections[0].id.to_string();
    let patch = json!({ "workflows": { "register": { "hidden": true } }, "scope": { connection: null } });
    let next = patch_policy(&config, patch).unwrap();
    assert!(next.policies[0].scope.is_empty());
    assert!(next.policies[0].workflows.iter().any(|workflow| workflow.hidden));
}

#[test]
fn a_patch_takes_the_names_that_trees_and_warnings_show() {
    let config = parts::realm(1);
    let (id, alias) = (config.connections[0].id.to_string(), config.connections[0].alias.as_str());
    let patched = |connection: &str, workflow: &str| {
        let helpdesk = json!({ "-": { "connection": connection, "group": "CN=Desk,DC=corp" } });
        let policy = json!({ "workflows": { workflow: { "hidden": true } }, "scope": { connection: null } });
        config
            .with_patch(&json!({ "helpdesk": helpdesk, "policies": { "Everyone": policy } }), defaults())
            .unwrap()
    };
    assert_eq!(patched(alias, "Set up password recovery"), patched(&id, "Register"));
}

#[test]
fn a_group_that_is_listed_twice_can_be_removed() {
    let mut config = config();
    config.helpdesk = vec![config.administrators[0].members(); 2];
    let patch = json!({ "helpdesk": { config.helpdesk[0].group.as_str(): null } });
    assert_eq!(config.with_patch(&patch, defaults()).unwrap().helpdesk, []);
}

#[test]
fn an_equal_item_in_another_notation_is_not_added_again() {
    let patch = json!({ "general": { "monitors": { "-": "10.1.0.0/16, 10.2.0.0/16" } } });
    let once = config().with_patch(&patch, defaults()).unwrap();
    assert_eq!(once.with_patch(&patch, defaults()).unwrap(), once);
}

#[test]
fn a_patch_that_would_go_on_to_another_object_is_refused() {
    let mut config = parts::realm(1);
    let workflows = &mut config.policies[0].workflows;
    workflows.iter_mut().for_each(|workflow| workflow.name.push('!'));
    let other = workflows.iter_mut().find(|workflow| json!(workflow.kind) != "register").unwrap();
    other.name = "Register".to_owned();
    let id = other.id;
    let refusal = patch_policy(&config, json!({ "workflows": { "Register": null } })).unwrap_err();
    assert!(refusal.contains("use ids"), "{refusal}");
    let next = patch_policy(&config, json!({ "workflows": { "Register": { "hidden": true } } })).unwrap();
    assert!(next.policies[0].workflows.iter().all(|workflow| workflow.hidden == (workflow.id == id)));
}

#[test]
fn an_object_without_an_id_is_added_once_and_then_changed() {
    let webhook = |group: &str| json!({ "name": "SIEM", "url": "syslog+tls://siem.corp.example:6514", "events": [group] });
    let patch = |group| json!({ "general": { "webhooks": { "-": [webhook(group)] } } });
    let once = parts::realm(1).with_patch(&patch("accounts"), defaults()).unwrap();
    assert_eq!(once.with_patch(&patch("accounts"), defaults()).unwrap(), once);
    let changed = once.with_patch(&patch("nodes"), defaults()).unwrap();
    let ([first], [second]) = (&once.general.webhooks[..], &changed.general.webhooks[..]) else {
        panic!("{changed:?}")
    };
    assert_eq!((first.id, json!(second.events)), (second.id, json!(["nodes"])));
}

#[test]
fn a_tree_without_ids_means_the_same_objects() {
    let config = parts::realm(1);
    let mut tree = ConfigTree::from_config(&config, defaults()).unwrap();
    let expected = tree.parse(&config, defaults()).unwrap();
    for (_, text) in tree.0.iter_mut().filter(|(path, _)| path.starts_with("policies/")) {
        *text = text.split_inclusive('\n').filter(|line| !line.starts_with("id = ")).collect();
    }
    assert_eq!(tree.parse(&config, defaults()).unwrap(), expected);
    let elsewhere = RealmConfig { policies: Vec::new(), ..config };
    let added = tree.parse(&elsewhere, defaults()).unwrap().config;
    assert_ne!(added.policies[0].id, expected.config.policies[0].id);
    assert_eq!(tree.parse(&added, defaults()).unwrap().config, added);
}

#[test]
fn a_key_reaches_a_name_with_dots_and_a_misspelt_one_is_refused() {
    let mut config = parts::realm(1);
    config.policies[0].name = "R.and.D".to_owned();
    let set = |key: &str, value| config.with_patch(&config.patch_for_key(key, value), defaults());
    let key = "policies.r.and.d.lockout.threshold";
    assert_eq!(set(key, json!(4)).unwrap().value_of_key(key).unwrap(), 4);
    let unset = "policies.R.and.D.safeguards.registration_days";
    assert_eq!(set(unset, Value::Null).unwrap(), config);
    assert_eq!(config.value_of_key(unset).unwrap(), Value::Null);
    for key in
        ["policies.R.and.D.safeguards.registration_day", "general.sesion", "genral", "policies.R.and.E.name"]
    {
        assert!(set(key, Value::Null).is_err() && config.value_of_key(key).is_err(), "{key}");
    }
}
