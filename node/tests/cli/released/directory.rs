//! What a realm writes to the directory for agents and clients. Agents refuse rules with a field that they do not know.

use crate::golden::{golden, parts, read_json};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::connection_point::ConnectionPoint;
use passquorum_domain::types::ids::{NodeId, RealmId};
use passquorum_domain::types::time::Timestamp;
use passquorum_node::keys::ca::{CertificateAuthority, NewCa, public_key_of_pem};
use passquorum_rules::controller::probe::{self, ProbeKind};
use passquorum_rules::controller::published::{
    BreachListId, SIGNATURE_PURPOSE, breaches_container, signed_bytes,
};
use passquorum_rules::controller::report;
use passquorum_rules::rule::Rule;
use passquorum_rules::scope::PolicyScope;
use std::collections::BTreeSet;
use std::path::Path;
use uuid::Uuid;

const REALM: RealmId = RealmId(Uuid::from_u128(1));

/// The lines that agents and clients depend on, for this configuration.
fn written(config: &RealmConfig) -> BTreeSet<String> {
    let domain = &config.general.passwords.controllers[0];
    let mut rules = config.rule_set(REALM, domain);
    rules.breaches = Some(BreachListId::from_reader(&b"list"[..]).unwrap());
    let document = rules.to_signed_document(7, |_| Ok::<_, ()>(b"signature".to_vec())).unwrap();
    let mut lines: BTreeSet<_> = document.lines().map(|line| format!("document {line}")).collect();
    lines.insert(format!("signed {}", signed_bytes(SIGNATURE_PURPOSE, "text").escape_ascii()));
    lines.insert(format!("breaches {}", breaches_container(&rules.container)));
    lines.insert(format!("report {} {}", report::REPORT_RDN, report::REPORT_ATTRIBUTE));
    let questions = [
        ProbeKind::Acceptable,
        ProbeKind::Unacceptable,
        ProbeKind::HasVersion(rules.version()),
        ProbeKind::AgentRuns,
    ];
    lines.extend(questions.map(|question| format!("probe {} {}", probe::PROBE_ACCOUNT, question.password())));

    let offered = [
        format!("passquorum.offline-key={}A", "B".repeat(42)),
        "passquorum.offline-url=https://pw.example".into(),
    ];
    let offer = passquorum_client::connection_point::DiscoveredPoint::from_keywords(
        offered.iter().map(String::as_str),
    )
    .offer;
    let point =
        ConnectionPoint { realm: REALM, node: NodeId(2), url: "https://n2.example/PMUser/".into(), offer };
    let keywords = point.keywords(Timestamp(1_800_000_000_000));
    lines.extend(
        keywords.iter().map(|line| format!("point {}", line.replace(env!("CARGO_PKG_VERSION"), "VERSION"))),
    );
    lines
}

/// Writes the files of a new release. A new CA signs the rules that the agent's test reads.
fn record(folder: &Path, config: &RealmConfig) {
    let new = NewCa::create(REALM, Timestamp(1_800_000_000_000)).unwrap();
    let authority = CertificateAuthority::open(&new.certificate, &new.key).unwrap();
    let mut rules = config.rule_set(REALM, &config.general.passwords.controllers[0]);
    // The directory of that test has no such groups, and no list of breached passwords.
    for policy in &mut rules.policies {
        policy.scope = PolicyScope::Both { ous: Vec::new(), groups: Vec::new() };
        policy.rules.retain(|rule| !matches!(rule, Rule::Breached(_)));
    }
    let document = rules.to_signed_document(7, |text| authority.sign_text(SIGNATURE_PURPOSE, text)).unwrap();
    let key = STANDARD.encode(public_key_of_pem(&new.certificate).unwrap());
    let settings =
        format!("realm = {:?}\nrealm_key = {key:?}\ncontainer = {:?}\n", rules.realm, rules.container);
    let lines = written(config).into_iter().map(|line| line + "\n").collect();
    std::fs::create_dir(folder).unwrap();
    for (name, text) in [("document.txt", document), ("agent.toml", settings), ("directory.txt", lines)] {
        std::fs::write(folder.join(name), text).unwrap();
    }
}

fn config_beside(controllers: &Path) -> RealmConfig {
    serde_json::from_value(read_json(&controllers.with_file_name("config").join("config.json"))).unwrap()
}

#[test]
fn the_realm_writes_what_the_agents_and_clients_of_each_release_read() {
    if let Ok(release) = std::env::var("PASSQUORUM_RELEASE") {
        let controllers = golden().join(release).join("controllers");
        record(&controllers, &config_beside(&controllers));
    }
    for controllers in parts("controllers") {
        let now = written(&config_beside(&controllers));
        let released = std::fs::read_to_string(controllers.join("directory.txt")).unwrap();
        let lacking: Vec<_> = released.lines().filter(|line| !now.contains(*line)).collect();
        assert!(lacking.is_empty(), "{lacking:#?} is not in {now:#?}");
    }
}
