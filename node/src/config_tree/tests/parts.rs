//! A policy moves from one realm's tree to another realm.

use super::*;
use crate::host::env::SystemEntropy;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_sites_engine::configuration::default_policy;
use rand::rngs::StdRng;
use rand::seq::SliceRandom as _;
use rand::{RngExt as _, SeedableRng as _};

/// All ids differ between two such realms.
pub(super) fn realm(number: u128) -> RealmConfig {
    let mut config = config();
    let id = ConnectionId(Uuid::from_u128(number));
    config.connections[0].id = id;
    config.administrators[0].connection = id;
    config.general.organisation = format!("Realm {number}");
    let allowed_ous = vec![DistinguishedName::parse(&format!("OU={number},DC=x")).unwrap()];
    config.policies.push(default_policy::build(
        "Everyone",
        UserScope { allowed_ous, ..UserScope::empty(id) },
        &SystemEntropy,
    ));
    config.turn_protections_on();
    config
}

fn apply(
    from: &RealmConfig,
    to: &RealmConfig,
    part: &str,
    keep: &[String],
) -> Result<RealmConfig, ParseTreeError> {
    apply_tree(&ConfigTree::from_config(from, defaults()).unwrap(), to, &[part.to_owned()], keep)
}

fn apply_tree(
    source: &ConfigTree,
    to: &RealmConfig,
    parts: &[String],
    keep: &[String],
) -> Result<RealmConfig, ParseTreeError> {
    Ok(source.parse_parts(to, parts, keep, defaults())?.config)
}

/// Renames some objects, and lets some take each other's names.
fn draw_names<'a>(names: impl Iterator<Item = &'a mut String>, random: &mut StdRng) {
    let mut names: Vec<_> = names.collect();
    names.shuffle(random);
    match (random.random_range(0..3), names.as_mut_slice()) {
        (0, [one, other, ..]) => std::mem::swap(*one, *other),
        (1, [one, ..]) => **one = format!("Renamed {}", random.random::<u32>()),
        _ => {}
    }
}

/// What a tree becomes through edits that parts can carry: all but removals and a new order.
fn draw_edits(config: &RealmConfig, random: &mut StdRng) -> RealmConfig {
    let mut next = config.clone();
    for mut policy in config.policies.iter().cloned() {
        if random.random_bool(0.5) {
            policy.id = PolicyId(Uuid::from_u128(random.random()));
            policy.name = format!("New {}", random.random::<u32>());
            for workflow in &mut policy.workflows {
                workflow.id = WorkflowId(Uuid::from_u128(random.random()));
            }
            next.policies.insert(random.random_range(0..=next.policies.len()), policy);
        }
    }
    for policy in &mut next.policies {
        policy.lockout.threshold = random.random_range(1..100);
        draw_names(policy.workflows.iter_mut().map(|workflow| &mut workflow.name), random);
        draw_names(policy.qa.questions.iter_mut().map(|question| &mut question.text), random);
    }
    draw_names(next.policies.iter_mut().map(|policy| &mut policy.name), random);
    draw_names(next.connections.iter_mut().map(|connection| &mut connection.alias), random);
    next.general.organisation = "Edited".to_owned();
    next
}

proptest! {
    #![proptest_config(seeded(4))]

    #[test]
    fn a_tree_applied_in_parts_equals_the_tree_applied_whole(config in arbitrary::config(), seed: u64) {
        let mut random = StdRng::seed_from_u64(seed);
        let tree = ConfigTree::from_config(&draw_edits(&config, &mut random), defaults()).unwrap();
        let mut whole = tree.parse(&config, defaults()).unwrap().config;
        let part_of = |path: &String| path.split('/').take(2).collect::<Vec<_>>().join("/");
        let mut parts: Vec<_> = tree.0.keys().filter(|path| *path != TREE_FILE).map(part_of).collect();
        parts.dedup();
        parts.shuffle(&mut random);
        // New policies go last, in the order of the parts.
        whole.policies.sort_by_key(|policy| {
            let id = policy.id.to_string();
            let has_id = |part| tree.0.get(&format!("{part}/policy.toml")).is_some_and(|text| text.contains(&id));
            parts.iter().position(has_id).filter(|_| config.policy(policy.id).is_none())
        });
        let apply = |to: &RealmConfig, parts: &[String]| {
            apply_tree(&tree, to, parts, &[]).map_err(|problems| problems.to_string())
        };
        let differences = |next: RealmConfig| diff_configs(&whole, &next);
        prop_assert_eq!(apply(&config, &parts).map(differences), Ok(vec![]));

        // One part alone may be refused, such as half of an exchange of names. It must not spoil the later ones.
        let mut stepwise = config.clone();
        for part in &parts {
            stepwise = apply(&stepwise, std::slice::from_ref(part)).unwrap_or(stepwise);
        }
        let mut stepwise = apply(&stepwise, &parts).unwrap();
        stepwise.policies[config.policies.len()..]
            .sort_by_key(|policy| whole.policies.iter().position(|other| other.id == policy.id));
        prop_assert_eq!(differences(stepwise), vec![]);
    }
}

#[test]
fn a_renamed_policy_or_connection_stays_what_the_other_files_refer_to() {
    let mut production = realm(1);
    let mut delegates = production.administrators[0].clone();
    delegates.role = AdminRole::PolicyAdministrator([production.policies[0].id].into());
    production.administrators.push(delegates);
    let mut test = production.clone();
    test.policies[0].name = "Treasury".to_owned();
    for part in ["policies/treasury", "./policies/Treasury/"] {
        assert_eq!(apply(&test, &production, part, &[]).as_ref(), Ok(&test));
    }
    assert_eq!(
        apply(&test, &production, "policies/treasury", &["name".to_owned()]).as_ref(),
        Ok(&production)
    );
    let mut test = production.clone();
    test.connections[0].alias = "HQ".to_owned();
    assert_eq!(apply(&test, &production, "connections/hq.toml", &[]), Ok(test));
}

#[test]
fn a_copied_folder_with_the_same_id_does_not_replace_its_original() {
    let production = realm(1);
    let mut test = production.clone();
    test.policies.insert(0, production.policies[0].clone());
    test.policies[0].name = "Copy".to_owned();
    let refusal = apply(&test, &production, "policies/copy", &[]).unwrap_err().to_string();
    assert!(refusal.contains("UUID"), "{refusal}");
}

#[test]
fn a_reworded_question_of_another_realm_is_a_new_one() {
    let (mut test, production) = (realm(1), realm(2));
    test.policies[0].qa.questions[0].text = "What else?".to_owned();
    let next = apply(&test, &production, "policies/everyone", &[]).unwrap();
    assert_eq!(next.policies[0].qa.questions[0], test.policies[0].qa.questions[0]);
}

#[test]
fn the_target_keeps_its_url_and_a_renamed_workflow_its_value() {
    let (mut test, mut production) = (realm(1), realm(2));
    test.policies[0].first_password.address = "https://test.example.com".parse().ok();
    production.policies[0].first_password.address = "https://pw.example.com".parse().ok();
    production.policies[0].workflows[0].hidden = true;
    test.policies[0].workflows[0].name = "Start here".to_owned();
    let mut expected = production.clone();
    expected.policies[0].workflows[0].name = "Start here".to_owned();
    let keep = ["scope", "first_password.address", "hidden"].map(str::to_owned);
    assert_eq!(apply(&test, &production, "policies/everyone", &keep), Ok(expected));
}

#[test]
fn the_recipe_works_whether_or_not_the_target_has_operators_and_a_url() {
    let keep = ["scope", "helpdesk.groups", "first_password.address"].map(str::to_owned);
    let (test, mut production) = (realm(1), realm(2));
    assert_eq!(apply(&test, &production, "policies/everyone", &keep), Ok(production.clone()));
    let (connection, group) =
        (production.connections[0].id, DistinguishedName::parse("CN=Desk,DC=example").unwrap());
    production.policies[0].helpdesk.groups.push(RoleScope { connection, group });
    assert_eq!(apply(&test, &production, "policies/everyone", &keep), Ok(production));
}

#[test]
fn a_problem_has_the_file_and_line_of_the_source_also_with_a_kept_key() {
    const FILE: &str = "policies/everyone/policy.toml";
    let mut production = realm(1);
    let source = ConfigTree::from_config(&production, defaults()).unwrap();
    production.policies[0].name = "Former name".to_owned();
    for wrong in ["threshold = 0 #", "threshold = true #"] {
        let mut source = source.clone();
        let text = source.0.get_mut(FILE).unwrap();
        *text = text.replace("threshold =", wrong);
        let line = text.lines().position(|line| line.starts_with(wrong)).map(|index| index + 1);
        let parts = ["policies/everyone".to_owned()];
        let problems = apply_tree(&source, &production, &parts, &["scope".to_owned()]).unwrap_err().0;
        assert_eq!((problems[0].file.as_str(), problems[0].line), (FILE, line), "{problems:?}");
    }
}

#[test]
fn a_policy_moves_by_name_and_nothing_else_changes() {
    let (mut test, production) = (realm(1), realm(2));
    test.policies[0].lockout.threshold = 9;
    let mut expected = production.clone();
    expected.policies[0].lockout.threshold = 9;
    assert_eq!(apply(&test, &production, "policies/everyone/", &["scope".to_owned()]), Ok(expected));
    assert!(apply(&test, &production, "policies/everyone", &["scopes".to_owned()]).is_err());
    for part in ["policies/nobody", "tree.toml", "mail.toml", ""] {
        assert!(apply(&test, &production, part, &[]).is_err(), "{part}");
    }

    test.policies[0].name = "Finance".to_owned();
    let next = apply(&test, &production, "policies/finance", &[]).unwrap();
    assert_eq!(next.policies[0], production.policies[0]);
    assert_eq!(next.policies[1].scope[0].connection, production.connections[0].id);
}

#[test]
fn a_date_needs_no_quotation_marks() {
    let mut config = realm(1);
    config.policies[0].safeguards.registration_until = Some("2027-03-31".to_owned().try_into().unwrap());
    let mut tree = ConfigTree::from_config(&config, defaults()).unwrap();
    let quoted = tree.parse(&config, defaults());
    let text = tree.0.get_mut("policies/everyone/policy.toml").unwrap();
    assert!(text.contains("\"2027-03-31\""));
    *text = text.replace("\"2027-03-31\"", "2027-03-31");
    assert_eq!(tree.parse(&config, defaults()), quoted);
}
