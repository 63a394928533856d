//! Fuzz targets for what people and clients type. Built for tests and under `cfg(fuzzing)` only; each function takes
//! any bytes, and a finding is a panic.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

mod short_values;

pub use short_values::typed_values;

use crate::authentication::secret::{Password, SecurityAnswer};
use crate::config::{ConfigChange, RealmConfig};
use crate::directory::{ComputerName, DistinguishedName, LoginName};
use crate::state::command::NewNode;
use crate::state::label::LabelKey;
use crate::types::certificates::{CertificateFile, contains_private_key, normalize_ca_pem, normalize_pem};
use crate::types::ids::{Revision, TicketId};
use passquorum_offline::code::{Challenge, ResponseCode};
use passquorum_offline::record::{ComputerEnrolment, OfflineOffer};
use passquorum_rules::context::{AccountDetails, RuleContext};
use passquorum_rules::corpus::Corpus;
use passquorum_rules::rule::Rule;
use passquorum_rules::words::WordLists;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::LazyLock;

static CORPUS_RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    Corpus::load().into_iter().flat_map(|corpus| corpus.groups).flat_map(|group| group.rules).collect()
});

/// JSON of a whole configuration, of one change or patch, and of a node that introduces itself.
pub fn config_json(data: &[u8]) {
    if let Some(config) = roundtrip_json::<RealmConfig>(data) {
        let problem_count = config.problems().len();
        let is_accepted = try_change(ConfigChange::Replace(Box::new(config)));
        assert_eq!(
            is_accepted,
            problem_count == 0,
            "an import is taken exactly when nothing is wrong with it"
        );
    }
    if let Some(change) = roundtrip_json::<ConfigChange>(data) {
        try_change(change);
    }
    if let Ok(patch) = serde_json::from_slice::<serde_json::Value>(data) {
        // The second time, the patch meets the objects that it has added.
        let level = crate::types::feature_level::FeatureLevel::CURRENT;
        let defaults =
            crate::config::written::SafeDefaults::at_level(level, crate::types::time::Timestamp(0));
        drop(
            RealmConfig::empty()
                .with_patch(&patch, defaults)
                .and_then(|config| config.with_patch(&patch, defaults)),
        );
    }
    roundtrip_json::<NewNode>(data);
}

/// Reads a value; what was read has to survive being written and read again.
fn roundtrip_json<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(data: &[u8]) -> Option<T> {
    let value: T = serde_json::from_slice(data).ok()?;
    let json = serde_json::to_vec(&value).expect("what was read can be written");
    let reparsed: T = serde_json::from_slice(&json).expect("what was written can be read");
    assert_eq!(reparsed, value);
    Some(value)
}

fn try_change(change: ConfigChange) -> bool {
    let base = RealmConfig::empty();
    match base.with_change(change) {
        Ok(next) => {
            assert!(next.problems().is_empty());
            assert_eq!(next.revision, Revision(1));
            true
        }
        Err(problems) => {
            assert!(!problems.is_empty());
            false
        }
    }
}

/// Lines as the keywords that realm and computers publish, and as the names and codes that people type.
pub fn offline(data: &[u8]) {
    let lines: Vec<String> = String::from_utf8_lossy(data).lines().map(str::to_owned).collect();
    if let Some(enrolment) = ComputerEnrolment::from_keywords(&lines) {
        assert_eq!(ComputerEnrolment::from_keywords(&enrolment.to_keywords()), Some(enrolment));
    }
    if let Some(offer) = OfflineOffer::from_keywords(&lines) {
        assert_eq!(OfflineOffer::from_keywords(&offer.to_keywords()), Some(offer));
    }
    for line in &lines {
        if let Ok(name) = ComputerName::parse(line) {
            assert_eq!(ComputerName::parse(name.as_str()), Ok(name));
        }
        if let Ok(challenge) = line.parse::<Challenge>() {
            assert_eq!(challenge.to_string().parse(), Ok(challenge));
        }
        if let Ok(response) = line.parse::<ResponseCode>() {
            assert_eq!(response.to_string().parse(), Ok(response));
        }
    }
}

/// Feeds two lines of text to the parsers of names, ids, passwords and answers.
pub fn names(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    let (first, second) = text.split_once('\n').unwrap_or((text, ""));
    if let (Ok(one), Ok(two)) = (DistinguishedName::parse(first), DistinguishedName::parse(second)) {
        assert!(one.is_within(&one));
        assert!(!one.is_within(&two) || !two.is_within(&one) || one.is_same(&two));
        assert_eq!(DistinguishedName::parse(one.as_str()), Ok(one));
    }
    if let Ok(name) = LoginName::parse(first) {
        assert_eq!(LoginName::parse(&name.to_string()), Ok(name));
    }
    for query in crate::directory::PersonQuery::for_operator(first).into_iter().flatten() {
        let _ = query.matches(|_| Some(second));
    }
    if let Ok(key) = LabelKey::parse(first) {
        assert_eq!(key.as_str(), first);
    }
    if let Ok(id) = first.parse::<TicketId>() {
        assert_eq!(id.to_string().parse(), Ok(id));
    }
    if let Ok(answer) = SecurityAnswer::parse(first.to_owned()) {
        let normalized = answer.normalized();
        assert!(!normalized.starts_with(' ') && !normalized.ends_with(' '));
    }
    if let Ok(password) = Password::parse(first.to_owned()) {
        let account = second.to_owned();
        let display_name = text.to_owned();
        let owner = AccountDetails { account, display_name, ..AccountDetails::default() };
        let lists = WordLists::new();
        let context = RuleContext { current_password: Some(second), ..RuleContext::new(&owner, &lists) };
        for rule in &*CORPUS_RULES {
            let _ = rule.accepts(password.expose(), &context);
        }
    }
}

/// A file of certificates. Those that come out of it can be read again, none is lost when they are put in order, and a private key
/// never comes along.
pub fn certificate_files(data: &[u8]) {
    drop(normalize_pem(data));
    if let Some(pem) = std::str::from_utf8(data).ok().and_then(|text| normalize_ca_pem(text).ok()) {
        assert!(!contains_private_key(&pem), "{pem}");
        assert_eq!(normalize_ca_pem(&pem).as_ref(), Ok(&pem));
    }
    let Ok(found) = CertificateFile::parse(data) else { return };
    let mut all = CertificateFile { der: found.der.clone(), had_key: false };
    assert_eq!(CertificateFile::parse(found.to_pem().as_bytes()).as_ref(), Ok(&all));

    let first = found.der.first().expect("a file without certificates is refused").clone();
    let (_, leaf) = x509_parser::parse_x509_certificate(&first).expect("only certificates are taken");
    let mut chain = found.into_chain(leaf.public_key().raw);
    assert_eq!(chain.first(), Some(&first));
    chain.sort();
    all.der.sort();
    assert_eq!(chain, all.der);
}

#[cfg(test)]
#[path = "../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
pub(crate) mod tests {
    use super::replay::replay;
    use super::*;
    use crate::authentication::lockout::LockoutSettings;
    use crate::config::{DirectoryEndpoint, DomainConnection};
    use crate::policy::ManagementPolicy;
    use crate::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
    use crate::policy::scope::{RoleScope, UserScope};
    use crate::policy::workflow::Workflow;
    use crate::types::ids::{ConnectionId, PolicyId, QuestionId, WorkflowId};
    use passquorum_rules::rule::{LengthRule, Rule};
    use uuid::Uuid;

    fn dn(text: &str) -> DistinguishedName {
        DistinguishedName::parse(text).unwrap()
    }

    fn config() -> RealmConfig {
        let mut config = RealmConfig::empty();
        let connection = ConnectionId(Uuid::from_u128(1));
        config.connections.push(DomainConnection {
            id: connection,
            alias: "EXAMPLE".into(),
            endpoint: DirectoryEndpoint::Embedded,
            profile_attribute: "comment".into(),
            former_profile_attribute: None,
        });
        config.administrators.push(RoleScope { connection, group: dn("CN=Admins,DC=x") }.into());
        config.policies.push(policy(connection));
        config
    }

    pub(crate) fn policy(connection: ConnectionId) -> ManagementPolicy {
        let mut number = 100_u128;
        ManagementPolicy {
            id: PolicyId(Uuid::from_u128(2)),
            name: "Everyone".into(),
            scope: vec![UserScope {
                connection,
                allowed_groups: vec![dn("CN=Staff,DC=x")],
                allowed_ous: Vec::new(),
                denied_groups: Vec::new(),
                denied_ous: vec![dn("OU=Admins,DC=x")],
            }],
            qa: QaPolicy {
                questions: vec![SecurityQuestion::new(
                    QuestionId(Uuid::from_u128(3)),
                    QuestionKind::Mandatory,
                    "Which town were you born in?",
                )],
                optional_to_register: 0,
                user_defined_to_register: 1,
                min_question_length: 10,
                min_answer_length: 3,
                reject_same_answer: true,
                reject_answer_in_question: true,
                keep_mandatory_answers: false,
            },
            lockout: LockoutSettings::DEFAULT,
            password_rules: vec![Rule::Length(LengthRule { min: 8, max: 64 }).into()],
            notices: crate::email::NoticeRecipients::default(),
            helpdesk: crate::policy::helpdesk::HelpdeskPolicy::default(),
            enforcement: crate::policy::enforcement::EnforcementRules::default(),
            methods: None,
            safeguards: Default::default(),
            first_password: Default::default(),
            email: Default::default(),
            connected_systems: Vec::new(),
            workflows: Workflow::defaults(|| {
                number += 1;
                WorkflowId(Uuid::from_u128(number))
            }),
        }
    }

    fn json(value: &impl Serialize) -> Vec<u8> {
        serde_json::to_vec(value).unwrap()
    }

    #[test]
    fn every_input_of_config_json_passes() {
        let config = config();
        assert_eq!(config.problems(), []);
        let policy = Box::new(config.policies[0].clone());
        let node = NewNode {
            name: "node".into(),
            cluster_address: "host:1".into(),
            site_url: "https://host".into(),
            wrap_key: [1; 32],
        };
        let seeds = vec![
            ("config", json(&config)),
            ("general", json(&ConfigChange::SetGeneral(config.general.clone()))),
            ("policy", json(&ConfigChange::PutPolicy(policy))),
            ("remove", json(&ConfigChange::RemovePolicy(config.policies[0].id))),
            ("node", json(&node)),
        ];
        replay("config_json", config_json, seeds);
    }

    #[test]
    fn every_input_of_offline_passes() {
        let key = "pOCSkrZRwni5dyxWn1-puxPZBrRqtoyd-dwrRAn4ogk";
        let computer =
            format!("passquorum.keys=1;{key};{key};7\npassquorum.client=linux 1\npassquorum.seen=9");
        let realm = format!("passquorum.offline-key={key}\npassquorum.offline-url=https://pw.example");
        let typed = "CORP\\lap1$\n3NQK8-NZQMG\nsxjm 8ypn g3ol".to_owned();
        let seeds = [("computer", computer), ("realm", realm), ("typed", typed)];
        replay("offline", offline, seeds.map(|(name, text)| (name, text.into_bytes())).into());
    }

    #[test]
    fn every_input_of_certificate_files_passes() {
        replay("certificate_files", certificate_files, Vec::new());
    }

    #[test]
    fn every_input_of_names_passes() {
        let seeds = [
            ("dn", "CN=a\\,b,OU=People,DC=x\nou=people,dc=x"),
            ("account", "CORP\\alice"),
            ("address", "alice@example.com"),
            ("id", "0190a3c4-0000-4000-8000-000000000001"),
            ("answer", " \u{fb01}sh  \u{130}stanbul "),
            ("password", "Correct-Horse-7\ncorrect"),
        ];
        replay("names", names, seeds.map(|(name, text)| (name, text.as_bytes().to_vec())).into());
    }
}
