//! The scripts that delegate rights to the service account.

use passquorum_domain::directory::{DirectoryKind, DistinguishedName, PersonQuery};
use passquorum_sites_engine::configuration::delegation::{
    DomainDelegation, PushRights, ServerDelegation, quote_for_shell,
};
use proptest::prelude::*;
use std::process::Command;

const SYNCHRONIZE_RIGHT: &str = "1131f6ab-9c07-11d1-f79f-00c04fc2dcd2";

fn delegation_for(ou: &str) -> DomainDelegation {
    let dn = |text: &str| DistinguishedName::parse(text).unwrap();
    DomainDelegation {
        account: "CORP\\svc".parse().unwrap(),
        ous: vec![dn(ou)],
        attribute: "comment".to_owned(),
        containers: vec![dn("CN=One Identity,CN=System,DC=a,DC=b")],
        extra_reads: Vec::new(),
        push: None,
    }
}

/// The tests of the directory run that file on a Samba controller.
#[test]
fn the_script_is_the_one_that_was_run_on_samba() {
    let dn = |text: &str| DistinguishedName::parse(text).unwrap();
    let mut delegation = delegation_for("OU=People,DC=corp,DC=example,DC=test");
    delegation.account = "svc-fresh".parse().unwrap();
    delegation.ous.push(dn("OU=O'Brien & $(Sons),DC=corp,DC=example,DC=test"));
    delegation.containers = vec![dn("OU=Svc,DC=corp,DC=example,DC=test")];
    assert!(!delegation.samba_script().contains(SYNCHRONIZE_RIGHT), "only pushing changes needs it");
    delegation.push = Some(PushRights::Changes);
    assert_eq!(delegation.samba_script(), include_str!("../../../../ad-sync/tests/rig/delegation.sh"));
}

#[test]
fn the_batch_file_keeps_to_the_grammar_of_dsacls() {
    let text = delegation_for("OU=100% us,DC=a,DC=b").dsacls_script().unwrap();
    let lines: Vec<_> = text.split("\r\n").collect();
    let users = "dsacls \"OU=100%% us,DC=a,DC=b\" /I:S /G \"CORP\\svc:CA;Reset Password;user\" \
                 \"CORP\\svc:RPWP;lockoutTime;user\" \"CORP\\svc:RPWP;pwdLastSet;user\" \
                 \"CORP\\svc:RPWP;userAccountControl;user\" \"CORP\\svc:RPWP;comment;user\" \
                 \"CORP\\svc:RP;replPropertyMetaData;user\" \"CORP\\svc:RP;memberOf;user\" \
                 \"CORP\\svc:RP;accountExpires;user\" \
                 \"CORP\\svc:RP;msDS-User-Account-Control-Computed;user\" ";
    assert_eq!(lines[..2], ["@echo off", "chcp 65001 >nul"]);
    assert!(lines[3].starts_with(users) && lines[3].ends_with(";user\" || exit /b 1"), "{}", lines[3]);
    assert_eq!(lines[4], lines[3].replace(";user\"", ";inetOrgPerson\""));
    let settings = "dsacls \"CN=Password Settings Container,CN=System,DC=a,DC=b\" /I:T /G \"CORP\\svc:LCRPLORC\" || exit /b 1";
    assert_eq!(lines[5], settings);
    assert_eq!(lines[6], r#"dsacls "DC=a,DC=b" /G "CORP\svc:CA;Unexpire Password" || exit /b 1"#);
    assert!(lines[7].ends_with("/G \"CORP\\svc:CCDC;serviceConnectionPoint\" || exit /b 1"), "{}", lines[7]);
    assert!(delegation_for("OU=a\"b,DC=a").dsacls_script().is_err());
    let pushing = DomainDelegation { push: Some(PushRights::Passwords), ..delegation_for("DC=a,DC=b") };
    let text = pushing.dsacls_script().unwrap();
    for right in ["Replication Synchronization", "Read Only Replication Secret Synchronization"] {
        assert!(
            text.contains(&format!("dsacls \"DC=a,DC=b\" /G \"CORP\\svc:CA;{right}\" || exit /b 1")),
            "{text}"
        );
    }
}

#[test]
fn an_ou_is_named_as_it_is_however_it_was_typed() {
    let text = delegation_for("OU=Größe, DC=corp , DC=example").dsacls_script().unwrap();
    assert!(text.contains("dsacls \"OU=Größe,DC=corp,DC=example\" /I:S"), "{text}");
    assert!(text.contains("CN=System,DC=corp,DC=example\" /I:T"), "{text}");
}

#[test]
fn a_name_without_its_domain_is_refused() {
    assert!(delegation_for("OU=People").dsacls_script().is_err());
    let text = delegation_for("OU=x\\,dc=y,DC=Corp,dc=example").dsacls_script().unwrap();
    assert!(text.contains("CN=System,DC=Corp,dc=example\" /I:T"), "{text}");
}

#[test]
fn the_rig_grants_the_listed_attributes() {
    let rights = ServerDelegation::new("uid=svc,o=x", &[], "carLicense").unwrap();
    for (script, lists) in [
        (rights.openldap_script(), include_str!("../../../../ops/rig/attributes/openldap.txt")),
        (rights.ds389_script(), include_str!("../../../../ops/rig/attributes/389.txt")),
    ] {
        assert!(script.contains(lists), "{script}");
    }
}

#[test]
fn the_manual_names_the_listed_attributes() {
    let manual = include_str!("../../../../docs/active-directory.md");
    for kind in DirectoryKind::ALL {
        let list = kind.attributes();
        let read = [list.read, list.auxiliary].concat().join("`, `");
        let row = format!("| {kind} | `{}` | `{read}` |", list.written.join("`, `"));
        assert!(manual.contains(&row), "{row}");
    }
}

#[test]
fn searched_and_further_attributes_are_granted_for_reading() {
    let rights = DomainDelegation { extra_reads: vec!["pager".to_owned()], ..delegation_for("DC=a") };
    let script = rights.dsacls_script().unwrap();
    for name in
        PersonQuery::INDEXED_ATTRIBUTES.into_iter().chain(PersonQuery::SCANNED_ATTRIBUTES).chain(["pager"])
    {
        assert!(script.contains(&format!(":RP;{name};user")), "{name}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]
    #[test]
    fn any_name_is_one_word_to_a_shell(text in "[ -~é]{1,30}") {
        let echoed = Command::new("/bin/sh").arg("-c").arg(format!("printf %s {}", quote_for_shell(&text))).output().unwrap();
        prop_assert_eq!(String::from_utf8(echoed.stdout).unwrap(), text);
    }
}
