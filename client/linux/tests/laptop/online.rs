//! What the laptop does while the controller is in reach.

use crate::realm::{ORIGIN, Realm};
use crate::shows;
use passquorum_offline::keys::SecretKey;
use passquorum_tests::rig::laptop::Laptop;
use passquorum_tests::rig::samba::{BASE, Samba, seeded_password};
use serde_json::{Value, json};

const AS_UNPRIVILEGED_USER: &str = "setpriv --reuid nobody --regid nogroup --clear-groups";
/// With the ticket of her last logon.
const AS_ALICE: &str =
    "KRB5CCNAME=FILE:/run/tickets/$(id -u alice) setpriv --reuid alice --regid nogroup --clear-groups";
const SETTINGS: &str = "/etc/passquorum/client.toml";
/// Bob's, since the module must leave such passwords alone.
const WITH_QUESTION_MARK: &str = "?Questi0nable phrase";

async fn json_of(laptop: &Laptop, line: &str) -> Value {
    serde_json::from_str(&laptop.run(line).await.unwrap()).unwrap()
}

async fn fails(laptop: &Laptop, line: &str) -> String {
    laptop.run(&format!("exec 2>&1; if {line}; then exit 1; fi")).await.unwrap()
}

pub(crate) async fn the_package_is_installed(laptop: &Laptop) {
    let modules =
        laptop.run("grep ^auth /etc/pam.d/common-auth | grep -o 'pam_[a-z]*' | head -4").await.unwrap();
    assert_eq!(modules, "pam_unix\npam_passquorum\npam_sss\npam_deny\n");
    let checks = "cd /lib/systemd/system
        systemd-analyze verify --man=no --recursive-errors=no passquorum-client.service passquorum-client.timer
        systemd-analyze security --offline=true --threshold=35 passquorum-client.service
        test -e /etc/systemd/system/timers.target.wants/passquorum-client.timer
        test -e /etc/xdg/autostart/passquorum-remind.desktop
        . /etc/profile.d/passquorum-remind.sh";
    laptop.run(checks).await.unwrap();
}

pub(crate) async fn users_log_on_as_before(laptop: &Laptop, samba: &Samba) {
    Realm::set_password(samba, "bob", WITH_QUESTION_MARK).await;
    for (user, password) in [("alice", seeded_password("alice").as_str()), ("bob", WITH_QUESTION_MARK)] {
        let logon = laptop.log_on(user, password).await.unwrap();
        assert!(logon.accepted && !logon.cached, "{logon:?}");
    }
    assert!(!laptop.log_on("bob", "?wrong").await.unwrap().accepted);
    // SSSD now knows carol, who never logs on here.
    laptop.run("id carol").await.unwrap();
    let early = laptop.log_on("alice", "?").await.unwrap();
    assert!(!early.accepted);
    shows(&early.text, "not set up for offline reset yet");
    assert_eq!(samba.attribute("alice", "badPwdCount").await.unwrap(), ["0"]);
}

pub(crate) async fn the_laptop_enrols(laptop: &Laptop, samba: &Samba) -> Realm {
    shows(&laptop.sync().await.unwrap(), "no usable service connection point");
    let key = SecretKey::from_bytes([1; 32]);
    Realm::offer(samba, &key, "add\nobjectClass: serviceConnectionPoint").await;
    shows(&laptop.sync().await.unwrap(), "enrolled");
    let realm = Realm::read(samba, key).await;
    assert_eq!(realm.enrolment.client, concat!("linux ", env!("CARGO_PKG_VERSION")));
    let status = json_of(laptop, "passquorum-client status --json").await;
    assert_eq!(status["enrolment"]["key"], realm.enrolment.keys[0].computer.fingerprint());
    shows(&laptop.run("passquorum-client status").await.unwrap(), "offline reset:  ready");
    shows(
        &fails(laptop, &format!("{AS_UNPRIVILEGED_USER} ls /var/lib/passquorum-client")).await,
        "Permission denied",
    );
    shows(
        &fails(laptop, &format!("{AS_UNPRIVILEGED_USER} passquorum-client sync")).await,
        "run this as root",
    );
    realm
}

/// This time DNS names the controller, after a server that does not answer.
pub(crate) async fn it_follows_the_realms_key(laptop: &Laptop, samba: &Samba, earlier: &Realm) -> Realm {
    let key = SecretKey::from_bytes([2; 32]);
    Realm::offer(samba, &key, "modify\nreplace: keywords").await;
    let line = "printf '[domain/corp.example.test]\\nad_server = dc1:1, _srv_\\n' >/etc/sssd/conf.d/dns.conf
        passquorum-client sync; rm /etc/sssd/conf.d/dns.conf";
    shows(&laptop.run(line).await.unwrap(), "renewed");
    let realm = Realm::read(samba, key).await;
    assert_ne!(realm.enrolment.keys[0].computer, earlier.enrolment.keys[0].computer);
    realm
}

pub(crate) async fn a_server_that_is_no_controller_is_refused(laptop: &Laptop, samba: &Samba) {
    let change = |how| {
        let name = "servicePrincipalName: ldap/dc1.corp.example.test/corp.example.test";
        format!(
            "dn: CN=DC1,OU=Domain Controllers,{BASE}\nchangetype: modify\n{how}: servicePrincipalName\n{name}\n"
        )
    };
    samba.modify(&change("delete")).await.unwrap();
    shows(&fails(laptop, "passquorum-client sync").await, "Kerberos does not confirm dc1.corp.example.test");
    samba.modify(&change("add")).await.unwrap();
}

pub(crate) async fn every_user_can_request_the_link(laptop: &Laptop) {
    let url = format!("{ORIGIN}/logon/");
    assert_eq!(
        laptop.run(&format!("{AS_UNPRIVILEGED_USER} passquorum-client url")).await.unwrap().trim(),
        url
    );
    let link = format!("LANG=fr_CH.UTF-8 {AS_UNPRIVILEGED_USER} passquorum-client link");
    let plain =
        json!({ "url": url, "text": "J’ai oublié mon mot de passe", "proxy": null, "proxy_bypass": [] });
    assert_eq!(json_of(laptop, &link).await, plain);

    let more = "EnableProxy = true\nProxyServer = \"proxy:8080\"\nLinkTexts = { fr = \"Aide\" }";
    laptop.run(&format!("cp {SETTINGS} /run/settings; echo '{more}' >>{SETTINGS}")).await.unwrap();
    let set = json!({ "url": url, "text": "Aide", "proxy": "http://proxy:8080", "proxy_bypass": [] });
    assert_eq!(json_of(laptop, &link).await, set);

    laptop.run(&format!("echo 'Typo = 1' >{SETTINGS}")).await.unwrap();
    shows(&fails(laptop, &link).await, "client.toml: Typo");
    assert!(laptop.log_on("bob", WITH_QUESTION_MARK).await.unwrap().accepted);
    laptop.run(&format!("cp /run/settings {SETTINGS}")).await.unwrap();
}

pub(crate) async fn users_are_reminded(laptop: &Laptop, samba: &Samba) {
    let remind = format!("{AS_ALICE} passquorum-client remind");
    assert_eq!(laptop.run(&remind).await.unwrap(), "", "a realm of 0.4.0 has no markers");
    Realm::remind(samba, "bob").await;
    assert_eq!(laptop.run(&format!("{remind} --desktop; {remind}")).await.unwrap(), "");
    Realm::remind(samba, "alice").await;
    shows(&laptop.run(&remind).await.unwrap(), "Register now");

    // Scripts stand for the desktop: the user clicks the notification, and the browser ends the session.
    let desktop = r#"mkdir /run/desktop; cd /run/desktop; mkfifo -m 666 shown opened
        printf '#!/bin/sh\necho "$*" >shown; echo default' >notify-send
        printf '#!/bin/sh\necho "$*" >opened; kill $PPID' >xdg-open
        chmod 755 notify-send xdg-open; PATH=$PWD:$PATH"#;
    let seen = laptop.run(&format!("{desktop}\n{remind} --desktop & cat shown opened; wait")).await.unwrap();
    shows(&seen, "Register now");
    shows(&seen, &format!("\n{ORIGIN}/self-service/\n"));

    shows(
        &fails(laptop, &format!("{AS_UNPRIVILEGED_USER} passquorum-client remind")).await,
        "no Kerberos ticket",
    );
}

pub(crate) async fn winbind_is_reported_as_unsupported(laptop: &Laptop) {
    laptop.run("sed -i 's/^passwd:.*/passwd: files winbind/' /etc/nsswitch.conf").await.unwrap();
    shows(&laptop.run("passquorum-client status").await.unwrap(), "this computer uses Winbind");
    shows(&laptop.log_on("alice", "?").await.unwrap().text, "does not work with Winbind");
    laptop.run("sed -i 's/^passwd:.*/passwd: files sss/' /etc/nsswitch.conf").await.unwrap();
}

pub(crate) async fn a_purge_leaves_nothing(laptop: &Laptop) {
    laptop.run("DEBIAN_FRONTEND=noninteractive dpkg --no-triggers --purge passquorum-client").await.unwrap();
    let left = "find /etc/systemd /etc/xdg /etc/profile.d /var/lib /var/cache /var/log -maxdepth 3 -name 'passquorum-[cr][le]*'
        grep -h passquorum /etc/pam.d/common-auth || true";
    assert_eq!(laptop.run(left).await.unwrap(), "");
    assert!(laptop.log_on("bob", WITH_QUESTION_MARK).await.unwrap().accepted);
}
