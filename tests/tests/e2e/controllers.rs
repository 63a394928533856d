//! The password rules on two Samba controllers, each with its agent and its check, and a realm of three nodes.
//!
//! With `--nocapture` the test prints how long each change took to reach the second controller, or to be shown.

mod corpus;
mod domain;

use crate::journey::{look, screenshots};
use domain::{CONTAINER, Domain};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::password_change::{Changed, Way};
use passquorum_tests::rig::samba::ADMINISTRATOR_PASSWORD;
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::time::{Duration, Instant};

const TIMEOUT: Duration = Duration::from_secs(180);
/// Only the policy of the user `c-length` refuses this.
const TOO_SHORT: &str = "Tiny-Fox-47";

#[tokio::test]
async fn every_way_to_change_a_password_gets_one_verdict_and_each_fault_of_a_controller_is_shown() {
    let mut domain = Domain::start().await;
    domain.shows("no agent runs yet", ["does-not-enforce"; 2]).await;
    for index in 0..2 {
        domain.start_agent(index).await;
    }
    domain.shows("the agents start", ["enforces"; 2]).await;
    the_self_test_sees_the_filter(&domain).await;
    corpus::runs_everywhere(&domain).await;
    // The agents run on with their settings, and must take the rules that are signed from now on.
    domain.realm.passquorum(domain.node, &["key", "rotate-ca"]).await.unwrap();
    domain.realm.passquorum(domain.node, &["key", "rotate-ca", "--continue"]).await.unwrap();
    edits_reach_the_second_controller(&domain).await;
    faults_are_shown(&mut domain).await;
    rules_of_another_realm_are_not_taken(&mut domain).await;

    domain.edit(|passwords| passwords["controllers"] = json!([])).await;
    domain.until_verdict(1, TOO_SHORT, Changed::Accepted).await;
    domain.stop().await;
}

async fn the_self_test_sees_the_filter(domain: &Domain) {
    let ou = "OU=People,DC=corp,DC=example,DC=test";
    let account = "Administrator@corp.example.test";
    let command = ["directory", "selftest", "--yes", "--domain", "CORP", "--ou", ou, "--account", account];
    let table =
        domain.realm.passquorum_with_input(domain.node, &command, ADMINISTRATOR_PASSWORD).await.unwrap();
    assert_eq!(table.matches("passed   password filter").count(), 2, "{table}");
}

async fn edits_reach_the_second_controller(domain: &Domain) {
    for round in 0..3 {
        let refused = format!("Edited-{round}-times");
        let rule = json!({ "rule": { "Dictionary": { "words": [refused] } } });
        domain.edit(|passwords| passwords["policies"][0]["rules"].as_array_mut().unwrap().push(rule)).await;
        let started_at = Instant::now();
        domain.until_verdict(1, &refused, Changed::RefusedByRules).await;
        eprintln!("from an edit to its enforcement on the second controller: {:.1?}", started_at.elapsed());
    }
}

async fn faults_are_shown(domain: &mut Domain) {
    // The leader dies too. The next one knows the controllers' states, and goes on looking.
    let leader = domain.realm.leader(domain.node).await.unwrap();
    domain.node = leader % 3 + 1;
    domain.realm.cluster.kill9(leader).await.unwrap();
    domain.kill_agent(1).await;
    let stopped =
        |controllers: &Value| controllers[0]["agent_runs"] == true && controllers[1]["agent_runs"] == false;
    domain.until_shown("an agent and the leader are killed", stopped).await;
    assert_eq!(domain.verdict(1, TOO_SHORT).await, Changed::RefusedByRules, "the last rules stay");
    domain.edit(|passwords| passwords["policies"][0]["name"] = json!("Renamed")).await;
    domain.shows("the rules change without the agent", ["enforces", "old-rules"]).await;
    operators_see_it(domain).await;

    std::fs::write(domain.rules_file(1), "damaged").unwrap();
    assert_eq!(domain.verdict(1, TOO_SHORT).await, Changed::Accepted, "it fails open");
    assert_eq!(
        domain.verdict(1, "onlysmallletters").await,
        Changed::RefusedByRules,
        "the domain's complexity stays"
    );
    domain.shows("the local rules are damaged", ["enforces", "does-not-enforce"]).await;

    domain.edit(|passwords| passwords["controllers"][0]["on_failure"] = json!("closed")).await;
    domain.start_agent(1).await;
    domain.shows("the agent is back", ["enforces"; 2]).await;
    domain.kill_agent(1).await;
    std::fs::write(domain.rules_file(1), "damaged").unwrap();
    std::fs::remove_file(domain.check(0)).unwrap();
    for index in 0..2 {
        assert_eq!(domain.verdict(index, "Quite-Good-471").await, Changed::RefusedByRules, "{index}");
    }
    domain.shows("one program is missing, and the other fails closed", ["refuses-everything"; 2]).await;
    domain.install_check(0);
    domain.start_agent(1).await;
}

async fn operators_see_it(domain: &Domain) {
    const FINDING: &str = "The domain controller dc2.corp.example.test runs old password rules.";
    let realm = &domain.realm;
    let node = domain.node;
    let status = realm.passquorum(node, &["status"]).await.unwrap();
    assert!(
        status.contains(FINDING) && status.contains("that enforce the password rules: 1 of 2"),
        "{status}"
    );
    let site = &realm.cluster.node(node).unwrap().health;
    let metrics = https::client(Trust::Anyone).unwrap().get(format!("{site}/metrics")).send().await.unwrap();
    let metrics = metrics.text().await.unwrap();
    for line in [
        r#"pq_controller_state{controller="dc2.corp.example.test",state="old-rules"} 1"#,
        r#"pq_controller_agent_runs{controller="dc2.corp.example.test"} 0"#,
        r#"pq_controller_rules_failing{domain="CORP"} 0"#,
    ] {
        assert!(metrics.contains(line), "{line}: {metrics}");
    }
    let explained = realm.passquorum(node, &["user", "password-rules", "c-length-2"]).await.unwrap();
    for line in [
        "At least 12 characters (from the password policy Renamed, everywhere)",
        "At least 8 characters (from the domain, everywhere; another rule is as strict or stricter)",
        "Must be changed after 42 days (from the domain",
    ] {
        assert!(explained.contains(line), "{line}: {explained}");
    }

    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    browser.open(&format!("{site}/admin/")).await.unwrap();
    browser.fill("User name", domain::ADMINISTRATOR).await.unwrap();
    browser.fill("Password", &seeded_password(domain::ADMINISTRATOR)).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text(FINDING).await.unwrap();
    look(&browser, "controllers-cluster").await;
    browser.press("Self-service").await.unwrap();
    browser.wait_for_text("Passwords").await.unwrap();
    browser.press("Passwords").await.unwrap();
    browser.wait_for_text("Which rules apply to a user?").await.unwrap();
    browser.fill("User name", "c-length-2").await.unwrap();
    browser.press("Explain").await.unwrap();
    browser.wait_for_text("Another rule is as strict or stricter").await.unwrap();
    look(&browser, "controllers-passwords").await;
    browser.press("Renamed").await.unwrap();
    browser.wait_for_text("Priority").await.unwrap();
    look(&browser, "controllers-policy").await;
    browser.fill("Minimum length", "14").await.unwrap();
    let everyone = format!("CN=Domain Users,CN=Users,{}", passquorum_tests::rig::samba::BASE);
    browser.fill("Show the effect on this group", &everyone).await.unwrap();
    browser.press("Review changes").await.unwrap();
    browser
        .wait_for_text("2 users would keep the rules of Renamed. New: At least 14 characters.")
        .await
        .unwrap();
    look(&browser, "controllers-what-if").await;
    browser.stop().await.unwrap();
}

async fn rules_of_another_realm_are_not_taken(domain: &mut Domain) {
    domain.shows("both are mended", ["enforces"; 2]).await;
    let fence = "pq1 00000000-0000-0000-0000-000000000007 9.9";
    // The document of a realm with another key: `pq-rules-1 9999999999999 AAAA`, a line break, and `{}`.
    let foreign = "cHEtcnVsZXMtMSA5OTk5OTk5OTk5OTk5IEFBQUEKe30=";
    let ldif = format!(
        "dn: {CONTAINER}\nchangetype: modify\nreplace: adminDescription\nadminDescription: {fence}\n-\n\
         replace: serviceBindingInformation\nserviceBindingInformation:: {foreign}\n"
    );
    domain.controllers[0].modify(&ldif).await.unwrap();
    let reported = |controllers: &Value| {
        (0..2).all(|index| controllers[index]["problems"].to_string().contains("another realm"))
    };
    domain.until_shown("another realm takes the container", reported).await;
    let output = domain.realm.passquorum(domain.node, &["password", "controllers"]).await.unwrap();
    assert!(
        output.contains("do not get the current password rules")
            && output.contains("does not belong to this realm"),
        "{output}"
    );
    assert_eq!(domain.verdict(1, TOO_SHORT).await, Changed::RefusedByRules, "the last rules stay");

    domain.controllers[0].modify(&format!("dn: {CONTAINER}\nchangetype: delete\n")).await.unwrap();
    let is_calm = |controllers: &Value| (0..2).all(|index| controllers[index]["problems"] == json!([]));
    domain.until_shown("the leader has created the container again", is_calm).await;
}

impl Domain {
    /// The verdict of a controller on a change by its user `c-length`.
    async fn verdict(&self, index: usize, password: &str) -> Changed {
        let user = format!("c-length-{}", index + 1);
        self.change(index, Way::Kpasswd, &user, password).await
    }

    async fn until_verdict(&self, index: usize, password: &str, expected: Changed) {
        let is_it = || async { (self.verdict(index, password).await == expected).then_some(()) };
        wait::until(&format!("{password} is {expected:?}"), TIMEOUT, is_it).await.unwrap();
    }

    async fn until_shown(&self, after: &str, is_it: impl Fn(&Value) -> bool) {
        let started_at = Instant::now();
        let shown = || async {
            let status = self.realm.status(self.node).await.ok()?;
            is_it(&status["controllers"][0]["controllers"]).then_some(())
        };
        let waited = wait::until(after, TIMEOUT, shown).await;
        let output = self.realm.passquorum(self.node, &["password", "controllers"]);
        assert!(waited.is_ok(), "{waited:?}: {:?}", output.await);
        eprintln!("shown after {:.0?}: {after}", started_at.elapsed());
    }

    async fn shows(&self, after: &str, states: [&str; 2]) {
        self.until_shown(after, |controllers| {
            (0..2).all(|index| controllers[index]["enforcement"] == states[index])
        })
        .await;
    }
}
