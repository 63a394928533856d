//! What a tree promises: it reads back as it was written, tells no secret, and names what is wrong with it.

mod parts;
mod patches;
mod reviews;

use super::arbitrary;
use super::*;
use passquorum_domain::config::{
    ConfigChange, DirectoryEndpoint, DomainConnection, LdapsSettings, diff_configs,
};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Timestamp;
use passquorum_storage::codec::{self, PayloadKind};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use uuid::Uuid;

const FORM: PayloadKind = PayloadKind::new(9999, 1);

fn seeded(cases: u32) -> ProptestConfig {
    ProptestConfig {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 0,
        ..ProptestConfig::with_cases(cases)
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn a_tree_reads_back_as_the_same_configuration_and_its_plan_is_empty(config in arbitrary::config()) {
        let tree = ConfigTree::from_config(&config, defaults()).unwrap();
        let read = tree.parse(&config, defaults()).map_err(|problems| TestCaseError::fail(problems.to_string()))?;
        prop_assert_eq!(read.revision, config.revision);
        prop_assert_eq!(&read.config, &config);
        prop_assert_eq!(diff_configs(&config, &read.config), vec![]);
        prop_assert_eq!(ConfigTree::from_config(&read.config, defaults()).unwrap(), tree, "the same configuration gives the same files");
        let before_finalising = ConfigTree::from_config(&config, None).unwrap();
        prop_assert_eq!(before_finalising.parse(&config, None).unwrap().config, config);
    }

    #[test]
    fn a_tree_without_the_paths_of_webhooks_reads_back_with_them(config in arbitrary::config()) {
        let tree = ConfigTree::from_config(&config.without_webhook_paths(), defaults()).unwrap();
        let read = tree.parse(&config, defaults()).map_err(|problems| TestCaseError::fail(problems.to_string()))?;
        prop_assert_eq!(read.config, config);
    }

    #[test]
    fn a_webhook_of_another_realm_takes_the_secrets_of_its_namesake(mut config in arbitrary::config()) {
        config.general.webhooks.truncate(1);
        let mut other = config.without_webhook_paths();
        for webhook in &mut other.general.webhooks {
            webhook.id.0 = Uuid::from_u128(!webhook.id.0.as_u128());
        }
        let read = ConfigTree::from_config(&other, defaults()).unwrap().parse(&config, defaults());
        prop_assert_eq!(read.map_err(|problems| TestCaseError::fail(problems.to_string()))?.config, config);
    }

    #[test]
    fn two_configurations_differ_exactly_when_they_are_not_the_same(
        one in arbitrary::config(),
        other in arbitrary::config(),
        mixed in any::<[bool; 4]>(),
    ) {
        let pick = |from_other: bool| if from_other { &other } else { &one };
        let next = RealmConfig {
            revision: other.revision,
            connections: pick(mixed[0]).connections.clone(),
            policies: pick(mixed[1]).policies.iter().rev().cloned().collect(),
            administrators: pick(mixed[2]).administrators.clone(),
            helpdesk: one.helpdesk.clone(),
            general: pick(mixed[3]).general.clone(),
        };
        let same = RealmConfig { revision: one.revision, ..next.clone() } == one;
        prop_assert_eq!(diff_configs(&one, &next).is_empty(), same);
    }

    #[test]
    fn another_order_is_a_difference(config in arbitrary::config(), list in 0..4) {
        let mut next = config.clone();
        match list {
            0 => next.connections.reverse(),
            1 => next.policies.reverse(),
            2 => next.policies.iter_mut().for_each(|policy| policy.qa.questions.reverse()),
            _ => next.policies.iter_mut().for_each(|policy| policy.workflows.reverse()),
        }
        prop_assert_eq!(diff_configs(&config, &next).is_empty(), config == next);
    }

    #[test]
    fn an_edit_enters_the_log_in_a_form_that_has_a_place_for_all_of_it(config in arbitrary::config()) {
        let change = ConfigChange::Replace(Box::new(config));
        let action = Action::change_config(Revision(1), change);
        let written = codec::encode(FORM, &action).unwrap();
        prop_assert_eq!(codec::decode::<Action>(FORM, &written).unwrap(), action);
    }

    #[test]
    fn a_tree_of_another_revision_says_so_and_nothing_else(config in arbitrary::config(), revision in 0_u64..99) {
        let moved = ConfigTree::from_config(&config, defaults()).unwrap().with_revision(Revision(revision));
        prop_assert_eq!(moved, ConfigTree::from_config(&RealmConfig { revision: Revision(revision), ..config }, defaults()).unwrap());
    }

    #[test]
    fn no_text_makes_reading_panic(config in arbitrary::config(), file in any::<prop::sample::Index>(), cut in any::<prop::sample::Index>(), put in "\\PC{0,8}") {
        let mut tree = ConfigTree::from_config(&config, defaults()).unwrap();
        let files: Vec<String> = tree.0.keys().cloned().collect();
        let text = tree.0.get_mut(file.get(&files)).unwrap();
        let mut chars: Vec<char> = text.chars().collect();
        let at = cut.index(chars.len());
        chars.splice(at..(at + 5).min(chars.len()), put.chars());
        *text = chars.into_iter().collect();
        let _ = tree.parse(&config, defaults());
    }
}

fn config() -> RealmConfig {
    let connection = ConnectionId(Uuid::from_u128(1));
    let dn = |text| DistinguishedName::parse(text).unwrap();
    let mut config = RealmConfig::empty();
    config.revision = Revision(7);
    config.connections.push(DomainConnection {
        id: connection,
        alias: "CORP".into(),
        endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
            servers: vec!["ldaps://dc1".into(), "ldaps://dc2".into()],
            base: dn("DC=x"),
            authorities: "-----BEGIN CERTIFICATE-----\nMII=\n-----END CERTIFICATE-----\n".into(),
            bind_name: "svc@x".into(),
            bind_password: Sealed(Blob::from(&b"planted"[..])),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        }),
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    });
    config.administrators.push(RoleScope { connection, group: dn("CN=Admins,DC=x") }.into());
    config.turn_protections_on();
    config
}

fn problems(tree: &ConfigTree) -> Vec<String> {
    tree.parse(&config(), defaults()).unwrap_err().0.iter().map(ToString::to_string).collect()
}

fn edited(file: &str, from: &str, to: &str) -> ConfigTree {
    let mut tree = ConfigTree::from_config(&config(), defaults()).unwrap();
    let text = tree.0.get_mut(file).unwrap();
    assert!(text.contains(from), "{text}");
    *text = text.replacen(from, to, 1);
    tree
}

#[test]
fn the_files_are_as_people_read_them() {
    let tree = ConfigTree::from_config(&config(), defaults()).unwrap();
    let connection = "\
# A domain that users live in. The service account's password is never here: \"kept\" leaves it as it is in
# the realm; `passquorum connection set` enters another.

id = \"00000000-0000-0000-0000-000000000001\"
alias = \"CORP\"
profile_attribute = \"comment\"

[endpoint.ldaps]
servers = [
    \"ldaps://dc1\",
    \"ldaps://dc2\",
]
base = \"DC=x\"
bind_name = \"svc@x\"
bind_password = \"kept\"
authorities = '''
-----BEGIN CERTIFICATE-----
MII=
-----END CERTIFICATE-----
'''
";
    assert_eq!(tree.0["connections/corp.toml"], connection);
    let administrators = "\
# Members of these groups may use the Admin site. `role` is full when it is left out, or read-only, auditor,
# responder, or policy-administrator with the names of its `policies`.

groups = [
    { connection = \"CORP\", group = \"CN=Admins,DC=x\" },
]
";
    assert_eq!(tree.0["administrators.toml"], administrators);
    let all: Vec<_> = tree.0.keys().map(String::as_str).collect();
    let files = [
        "administrators.toml",
        "connections/corp.toml",
        "factors.toml",
        "general.toml",
        "helpdesk.toml",
        "tree.toml",
    ];
    assert_eq!(all, files);
}

#[test]
fn a_group_keeps_its_connection_beside_one_whose_alias_differs_by_a_blank() {
    let mut config = config();
    let other = DomainConnection {
        id: ConnectionId(Uuid::from_u128(99)),
        alias: " CORP".into(),
        endpoint: DirectoryEndpoint::Embedded,
        ..config.connections[0].clone()
    };
    config.connections.insert(0, other);
    assert_eq!(
        ConfigTree::from_config(&config, defaults()).unwrap().parse(&config, defaults()).unwrap().config,
        config
    );
}

#[test]
fn no_sealed_value_is_written() {
    let sealed = serde_json::to_value(Sealed(Blob::from(&b"planted"[..]))).unwrap();
    let tree = ConfigTree::from_config(&config(), defaults()).unwrap();
    let texts: String = tree.0.values().cloned().collect();
    assert!(!texts.contains(sealed.as_str().unwrap()) && !texts.contains("planted"));
}

#[test]
fn unknown_fields_and_wrong_types_report_their_line() {
    let unknown = edited("general.toml", "organisation", "colour = \"blue\"\norganisation");
    let messages = problems(&unknown);
    assert!(
        messages[0].starts_with("general.toml:3: unknown field `colour`, expected one of `organisation`"),
        "{messages:?}"
    );
    for (typed, found) in [("\"many\"", "invalid type: string"), ("-1", "invalid value: integer `-1`")] {
        let wrong = edited("general.toml", "threshold = 100", &format!("threshold = {typed}"));
        let expected = "expected a whole number from 0 to 4294967295, without quotation marks";
        assert_eq!(problems(&wrong), [format!("general.toml:10: {found}, {expected}")]);
    }
    let schedule =
        edited("general.toml", "[source_limit]", "[schedules]\nleavers = \"sunday\"\n\n[source_limit]");
    assert!(problems(&schedule)[0].contains("this is not a schedule"), "{:?}", problems(&schedule));
    let span = edited("general.toml", "session = \"15m\"", "session = \"soon\"");
    assert!(
        problems(&span)[0].contains("general.toml:4: `soon`: this is not a length of time"),
        "{:?}",
        problems(&span)
    );
    let bare = edited("general.toml", "session = \"15m\"", "session = 900");
    assert_eq!(
        problems(&bare),
        ["general.toml:4: session: write a length of time with its unit, such as \"15m\""]
    );
    let elsewhere = edited("general.toml", "organisation", "webhooks = []\norganisation");
    assert_eq!(
        problems(&elsewhere),
        ["general.toml:3: webhooks: write this into a file of its own, webhooks.toml"]
    );
    let clear = edited("connections/corp.toml", "bind_password = \"kept\"", "bind_password = \"planted\"");
    assert_eq!(
        problems(&clear),
        [
            "connections/corp.toml:15: endpoint.ldaps.bind_password: a tree holds no secrets; write \"kept\", and enter the secret on the Admin site"
        ]
    );
}

#[test]
fn a_text_in_the_wrong_line_is_not_repeated() {
    let pasted = edited("general.toml", "session = \"15m\"", "session = \"15m\"\nleavers = \"planted\"");
    assert!(!problems(&pasted).concat().contains("planted"), "{:?}", problems(&pasted));
}

#[test]
fn invalid_value_is_reported_with_its_line() {
    let empty = edited("general.toml", "organisation = \"passquorum\"", "organisation = \"\"");
    assert_eq!(
        problems(&empty),
        ["general.toml:3: organisation: use 1 to 100 characters, none of them control characters"]
    );
    let server = edited("connections/corp.toml", "ldaps://dc2", "ldapi://dc2");
    assert_eq!(
        problems(&server),
        ["connections/corp.toml:11: endpoint.ldaps.servers[1]: use ldaps://host or ldaps://host:port"]
    );
    let unknown_alias = edited("administrators.toml", "connection = \"CORP\"", "connection = \"OTHER\"");
    let messages = "administrators.toml:5: groups[0].connection: no connection has the alias `OTHER`; expected one of the \
                aliases: `CORP`";
    assert_eq!(problems(&unknown_alias), [messages]);
    let typed = edited("administrators.toml", "connection = \"CORP\"", "connection = \"Corp\"");
    assert!(typed.parse(&config(), defaults()).is_ok(), "an alias has no case");
    let fresh = edited("connections/corp.toml", "000000000001", "000000000002");
    assert!(problems(&fresh)[0].ends_with("take parts with `config apply --only`"));
    assert!(
        problems(&fresh)[0]
            .starts_with("connections/corp.toml:15: bind_password: the realm keeps no password"),
        "{:?}",
        problems(&fresh)
    );
}

#[test]
fn the_settings_for_factors_have_times_aliases_and_no_secret() {
    let text = "[radius]\nlabel = \"Token\"\nuser_attribute = \"mail\"\nnas_identifier = \"pq\"\nservers = [\n    \
                { address = \"nps:1812\", secret = \"kept\", timeout = \"5s\" },\n]\n\n[staff]\nkerberos = [\n    \
                { connection = \"CORP\" },\n]\nsingle_sign_on_only = false\npasskeys = false\nfresh_for = \"5m\"\n\
                bulk_approval = true\n";
    let mut stored = config();
    *stored.general.factors = factors_from_text("f.toml", text.to_owned(), &stored, None).unwrap();
    stored.general.factors.radius.as_mut().unwrap().servers[0].secret = Sealed(Blob::from(&b"planted"[..]));
    let tree = ConfigTree::from_config(&stored, defaults()).unwrap();
    assert!(tree.0["factors.toml"].contains(text), "{}", tree.0["factors.toml"]);
    stored.turn_protections_on();
    assert_eq!(tree.parse(&stored, defaults()).unwrap().config, stored);
    let messages = problems(&tree);
    assert!(
        messages[0].starts_with("factors.toml:9: radius.servers[0].secret: the realm keeps no"),
        "{messages:?}"
    );
    assert!(messages[0].contains("set-secret radius:nps:1812 --from"), "{messages:?}");
}

#[test]
fn a_tree_names_the_connection_of_a_system_by_alias_and_keeps_a_token_for_its_url_only() {
    let mut stored = config();
    let ldap = serde_json::json!({ "connection": stored.connections[0].id, "excluded_groups": [] });
    let token = Sealed(Blob::from(&b"planted"[..]));
    let scim = serde_json::json!({ "url": "https://scim.example/v2", "token": token, "excluded_groups": [] });
    let systems = serde_json::json!([
        { "name": "unix", "label": "Unix", "target": { "ldap": ldap } },
        { "name": "wiki", "label": "Wiki", "target": { "scim": scim } },
    ]);
    stored.general.passwords.connected_systems = serde_json::from_value(systems).unwrap();
    let mut tree = ConfigTree::from_config(&stored, defaults()).unwrap();
    assert_eq!(tree.parse(&stored, defaults()).unwrap().config, stored);
    let text = tree.0.get_mut("passwords.toml").unwrap();
    assert!(text.contains("connection = \"CORP\"") && text.contains("token = \"kept\""), "{text}");
    *text = text.replace("scim.example", "other.example");
    let problems = tree.parse(&stored, defaults()).err().unwrap().to_string();
    assert!(
        problems.contains("connected_systems[1].target.scim.token: the realm keeps no token"),
        "{problems}"
    );
}

#[test]
fn missing_or_unlisted_file_is_reported() {
    let mut tree = ConfigTree::from_config(&config(), defaults()).unwrap();
    let helpdesk = tree.0.remove("helpdesk.toml").unwrap();
    tree.0.insert("connections/old.toml".into(), helpdesk);
    assert_eq!(
        problems(&tree),
        [
            "connections/old.toml: no list names this file; add it to tree.toml (or a workflow in its policy.toml), \
             or remove it",
            "helpdesk.toml: the file is missing; every exported configuration contains it",
        ]
    );
    let newer = edited("tree.toml", "format = 1", "format = 2");
    assert_eq!(problems(&newer), ["tree.toml:4: format 2 is not known here; this program reads format 1"]);
}

fn defaults() -> Option<SafeDefaults> {
    SafeDefaults::at_level(FeatureLevel::CURRENT, Timestamp(0))
}

#[test]
fn off_is_read_however_a_table_is_written() {
    let off = |edit: fn(&mut String)| {
        let mut tree = ConfigTree::from_config(&config(), defaults()).unwrap();
        let file = tree.0.get_mut("factors.toml").unwrap();
        file.clear();
        edit(file);
        tree.parse(&config(), defaults()).unwrap().config.general.factors.staff.max_token_days.is_none()
    };
    assert!(off(|file| file.push_str("[staff]\nmax_token_days = \"off\" # no limit\n")));
    assert!(off(|file| file.push_str("staff.max_token_days = 'Off'\r\nstaff.passkeys = false")));
    assert!(off(|file| file.push_str("staff = { max_token_days = 'off', passkeys = false }")));
    assert!(off(|file| file.push_str("staff = { passkeys = false, max_token_days = 'off' }")));
    assert!(!off(|file| file.push_str("[staff]")));
}
