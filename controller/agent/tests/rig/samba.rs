//! The agent on the rig's Samba controller. The test takes the leader's part.

use crate::{AGENT, OPS, run};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ldap3::{LdapConn, Mod, Scope as Depth, SearchEntry};
use passquorum_local::event::ControllerEvent;
use passquorum_local::file::LocalRules;
use passquorum_local::fixtures::{policy, published_rules};
use passquorum_local::folder::{LocalFile, LocalFolder};
use passquorum_local::verdict::{FilterRequest, check_password};
use passquorum_rules::breaches::build_test_list;
use passquorum_rules::controller::published::{
    BreachListId, PublishedPolicy, RuleSet, SIGNATURE_PURPOSE, breaches_container, signed_bytes,
};
use passquorum_rules::controller::report::{self, AgentReport};
use passquorum_rules::scope::PolicyScope;
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING as P256, EcdsaKeyPair, KeyPair as _};
use std::os::unix::net::UnixDatagram;
use std::path::PathBuf;
use std::process::{Child, Command};
use std::time::{Duration, SystemTime};

const BASE: &str = "DC=corp,DC=example,DC=test";
const CONTAINER: &str = "CN=rules,CN=One Identity,CN=System,DC=corp,DC=example,DC=test";
/// More users than one page of a search holds.
const CROWD: u32 = 1100;
const REALM: &str = "0a0a0a0a-1111-2222-3333-444444444444";

/// A running controller, and the agent if it runs. Both are stopped when this is dropped.
struct Rig {
    temporary: tempfile::TempDir,
    agent: Option<Child>,
}

impl Rig {
    fn at(&self, path: &str) -> PathBuf {
        self.temporary.path().join(path)
    }

    fn samba(&self, command: &str) -> Command {
        let mut script = Command::new(format!("{OPS}/rig/samba.sh"));
        script
            .arg(command)
            .arg(self.at("dc"))
            .envs([("RIG_DC_IP", "127.0.0.71"), ("RIG_MADE_AT", "127.0.0.11")]);
        script.env(
            "RIG_SETTINGS",
            format!("check password script = {}", self.at("passquorum-check").display()),
        );
        script
    }

    fn agent(&self, command: &str) -> Command {
        let mut agent = Command::new(AGENT);
        agent.arg("--config").arg(self.at("agent.toml")).arg(command);
        agent.envs([("PASSQUORUM_SYSLOG", self.at("syslog")), ("SMB_CONF_PATH", self.at("dc/etc/smb.conf"))]);
        agent
    }

    /// Whether the command succeeds, and what it prints.
    fn run_agent(&self, command: &str) -> (bool, String) {
        let output = self.agent(command).output().unwrap();
        (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
    }

    fn folder(&self) -> LocalFolder {
        LocalFolder::new(self.at("folder"))
    }

    /// The policy and the rules that refuse the password.
    fn refusal(&self, account: &str, password: &str) -> String {
        let folder = self.folder();
        let mut refusal = String::new();
        check_password(
            FilterRequest { account, full_name: "", password },
            &folder,
            || LocalRules::load(&folder),
            &mut |event| {
                let ControllerEvent::Refused(refused) = event else { panic!("{event}") };
                refusal = format!("{}: {}", refused.policy, refused.rules.join(" "));
            },
        );
        refusal
    }
}

impl Drop for Rig {
    fn drop(&mut self) {
        if let Some(agent) = &mut self.agent {
            let _ = (agent.kill(), agent.wait());
        }
        let _ = self.samba("down").status();
    }
}

struct Leader {
    ldap: LdapConn,
    key: EcdsaKeyPair,
}

fn new_key() -> EcdsaKeyPair {
    let random = SystemRandom::new();
    EcdsaKeyPair::from_pkcs8(&P256, EcdsaKeyPair::generate_pkcs8(&P256, &random).unwrap().as_ref(), &random)
        .unwrap()
}

impl Leader {
    fn add(&mut self, dn: &str, values: &[(&str, &str)]) {
        let values = values.iter().map(|(name, value)| (*name, [*value].into())).collect();
        self.ldap.add(dn, values).unwrap().success().unwrap();
    }

    fn set(&mut self, dn: &str, attribute: &str, values: &[&str]) {
        let change = Mod::Replace(attribute, values.iter().copied().collect());
        self.ldap.modify(dn, vec![change]).unwrap().success().unwrap();
    }

    fn get(&mut self, dn: &str, attribute: &str) -> String {
        let (mut found, _) =
            self.ldap.search(dn, Depth::Base, "(objectClass=*)", [attribute]).unwrap().success().unwrap();
        SearchEntry::construct(found.remove(0)).attrs[attribute][0].clone()
    }

    fn store(&mut self, dn: &str, text: &str) {
        let pieces = passquorum_text::chunks::split(text.as_bytes(), "1.1").unwrap();
        let pieces: Vec<_> = pieces.iter().map(|chunk| std::str::from_utf8(chunk).unwrap()).collect();
        self.set(dn, "serviceBindingInformation", &pieces);
    }

    fn publish(&mut self, rules: &RuleSet, issued: u64) {
        let sign = |text: &str| self.key.sign(&SystemRandom::new(), &signed_bytes(SIGNATURE_PURPOSE, text));
        let document =
            rules.to_signed_document(issued, |text| sign(text).map(|signature| signature.as_ref().to_vec()));
        self.store(CONTAINER, &document.unwrap());
    }

    fn report(&mut self) -> AgentReport {
        let dn = format!("{},CN=DC1,OU=Domain Controllers,{BASE}", report::REPORT_RDN);
        serde_json::from_str(&self.get(&dn, report::REPORT_ATTRIBUTE)).unwrap()
    }
}

fn people(name: &str) -> String {
    format!("CN={name},OU=People,{BASE}")
}

/// Each policy refuses the password `x`. A long word list makes the document span several values.
fn rule_set(list: &[u8]) -> RuleSet {
    let rules =
        |more: &str| serde_json::from_str(&format!(r#"[{{"Length":{{"min":2,"max":64}}}}{more}]"#)).unwrap();
    let details = r#",{"Properties":{"attributes":["OTHERtelephone"],"shortest":4}},{"Breached":{}},{"Dictionary":{"lists":["long"]}}"#;
    let outside = PolicyScope::Both { ous: vec![format!("ou=outside, {BASE}")], groups: Vec::new() };
    let policies = vec![
        policy("primary", &[&people("Outer")], rules("")),
        policy("nested", &[&people("sspr-users")], rules(details)),
        PublishedPolicy { scope: outside, ..policy("ou", &[], rules("")) },
        policy("users", &[&format!("CN=Users,CN=Builtin,{BASE}")], rules("")),
    ];
    let words: String = (0..9000).map(|number| format!("wört{number}\n")).collect();
    let lists = [("long".into(), passquorum_rules::words::WordList::from_lines(&words))].into();
    let breaches = BreachListId::from_reader(list).ok();
    RuleSet {
        realm: REALM.into(),
        container: CONTAINER.into(),
        lists,
        breaches,
        ..published_rules(policies).rules
    }
}

fn fill(leader: &mut Leader) {
    for dn in [CONTAINER, &breaches_container(CONTAINER)] {
        leader.add(dn, &[("objectClass", "serviceConnectionPoint")]);
    }
    // Dave's primary group is in a circle with the group that the policy names.
    leader.add(&people("Primary"), &[("objectClass", "group"), ("member", &people("dave"))]);
    leader.add(&people("Outer"), &[("objectClass", "group"), ("member", &people("Primary"))]);
    leader.set(&people("Primary"), "member", &[&people("dave"), &people("Outer")]);
    let id = leader.get(&people("Primary"), "primaryGroupToken");
    leader.set(&people("dave"), "primaryGroupID", &[&id]);
    leader.set(&people("carol"), "otherTelephone", &["555 1930", "555 8472"]);
    leader.add(&people("till"), &[("objectClass", "user"), ("sAMAccountName", "till$")]);
}

#[test]
fn the_agent_follows_the_rules_and_the_users_of_a_real_controller() {
    let mut rig = Rig { temporary: tempfile::tempdir().unwrap(), agent: None };
    let socket = rig.at("dc/private/ldap_priv/ldapi").display().to_string();
    let key = new_key();
    let config = format!(
        "realm = '{REALM}'\nrealm_key = '{}'\ncontainer = '{CONTAINER}'\nfolder = '{}'\nsocket = '{socket}'\ninterval = 1",
        STANDARD.encode(key.public_key()),
        rig.folder().root().display(),
    );
    std::fs::write(rig.at("agent.toml"), config).unwrap();
    let fails_with = |rig: &Rig, text: &str| {
        let (is_well, printed) = rig.run_agent("once");
        assert!(!is_well && printed.contains(text), "{printed}");
    };
    fails_with(&rig, "cannot read its controller's directory");

    run(&mut rig.samba("restore"));
    run(Command::new(format!("{OPS}/rig/crowd.py")).arg(CROWD.to_string()).arg(rig.at("dc")));
    run(&mut rig.samba("up"));
    let mut leader =
        Leader { ldap: LdapConn::new(&format!("ldapi://{}", socket.replace('/', "%2f"))).unwrap(), key };
    fails_with(&rig, "which is missing, so Samba refuses every password");
    std::fs::write(rig.at("passquorum-check"), "").unwrap();
    fails_with(&rig, "there are no rules at");

    fill(&mut leader);
    let list = build_test_list(["Breached-1"]);
    let rules = rule_set(&list);
    leader.store(&breaches_container(CONTAINER), &STANDARD.encode(&list));
    leader.publish(&rules, 10);
    let (is_well, printed) = rig.run_agent("once");
    assert!(is_well, "{printed}");
    let policies =
        ["dave", "carol", "ivan", "ada", "till$", "DC1$", "new"].map(|account| rig.refusal(account, "x"));
    assert_eq!(
        policies,
        ["primary: length", "nested: length", "ou: length", "users: length", "users: length", "", ""]
    );
    assert!((1..=CROWD).all(|number| rig.refusal(&format!("crowd{number}"), "x") == "users: length"));
    let broken =
        ["Call-8472", "Breached-1", "Wört8999", "Call-8473"].map(|password| rig.refusal("carol", password));
    assert_eq!(broken, ["nested: properties", "nested: breached", "nested: dictionary", ""]);

    let mut next = rules.clone();
    next.policies.push(policy(
        "lost",
        &[&people("Gone"), &people("alice"), "no name", "DC=elsewhere"],
        Vec::new(),
    ));
    leader.publish(&next, 9);
    fails_with(&rig, "older than the installed ones");
    let key = std::mem::replace(&mut leader.key, new_key());
    leader.publish(&next, 11);
    fails_with(&rig, "not signed by this agent's realm");
    leader.store(CONTAINER, "damaged");
    rig.folder().write_if_changed(LocalFile::Rules, b"damaged").unwrap();
    fails_with(&rig, "the rules in the directory are damaged");
    assert_eq!(leader.report().version, Some(rules.version()));

    leader.key = key;
    leader.publish(&next, 11);
    let strict = format!("CN=Strict,CN=Password Settings Container,CN=System,{BASE}");
    leader.set(BASE, "pwdProperties", &["0"]);
    leader.set(&strict, "msDS-PasswordComplexityEnabled", &["FALSE"]);
    fails_with(&rig, "complexity is off in CN=Strict");
    let problems = leader.report().problems;
    let count = |text| problems.iter().filter(|problem| problem.contains(text)).count();
    assert_eq!(
        (count("complexity is off"), count("no such group"), problems.len()),
        (2, 4, 6),
        "{problems:#?}"
    );
    leader.set(BASE, "pwdProperties", &["1"]);
    leader.set(&strict, "msDS-PasswordComplexityEnabled", &["TRUE"]);

    let syslog = UnixDatagram::bind(rig.at("syslog")).unwrap();
    syslog.set_read_timeout(Some(Duration::from_mins(2))).unwrap();
    let wait_for = |text: &str| {
        let mut line = [0; 2000];
        while !syslog.recv(&mut line).map(|end| String::from_utf8_lossy(&line[..end]).contains(text)).unwrap()
        {
        }
    };
    rig.agent = Some(rig.agent("run").spawn().unwrap());
    wait_for("event 220");
    fails_with(&rig, "another agent uses this folder");
    leader.publish(&rules, 12);
    wait_for("event 221");
    let AgentReport { runs, version, filter_is_active, problems, .. } = leader.report();
    assert_eq!(
        (runs, version, filter_is_active, problems),
        (true, Some(rules.version()), Some(true), vec![])
    );
    assert!(rig.run_agent("status").0);

    let agent = rig.agent.as_mut().unwrap();
    run(Command::new("kill").arg(agent.id().to_string()));
    assert!(agent.wait().unwrap().success());
    assert!(
        !leader.report().runs
            && !rig.folder().is_agent_running(SystemTime::now())
            && !rig.run_agent("status").0
    );
}
