//! An offline reset from end to end: a laptop with SSSD, Chromium as a phone without scripts, HAProxy and a real domain. The
//! controller is stopped whenever the laptop is used away from it. The leader dies on the way.

use crate::World;
use crate::helpdesk_methods::begin_registration;
use crate::journey::{
    FORGOTTEN, balance, choose_password, give_answers, look, nothing_planted_is_on_disk, save_screenshot,
    screenshots,
};
use crate::mirror::{LONG, mirror};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::command_line::parse;
use passquorum_tests::rig::laptop::Laptop;
use passquorum_tests::rig::realm::write_secret;
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::time::Instant;

const BY_OPERATOR: &str = "Planted-Operators-Passw0rd-2";

fn turn_on(config: &mut Value, site: &str) {
    mirror(config);
    // This is the laptop's primary group, which `memberOf` does not name.
    config["general"]["offline"] =
        json!({ "computers": [format!("CN=Domain Computers,CN=Users,{BASE}")], "address": site });
    let policy = &mut config["policies"][0];
    policy["helpdesk"] = json!({ "tasks": ["reset-password"], "offline": true });
    let workflows = policy["workflows"].as_array_mut().unwrap().iter_mut();
    for activity in workflows.flat_map(|workflow| workflow["activities"].as_array_mut().unwrap()) {
        if let Some(reset) = activity.get_mut("ResetPassword") {
            reset["offline"] = true.into();
        }
    }
}

impl World {
    /// The laptop as `computer list` shows it.
    async fn listed(&self, via: u64) -> Option<Value> {
        let listed = parse(&self.realm.passquorum(via, &["computer", "list", "--json"]).await.ok()?).ok()?;
        listed["computers"].get(0).cloned()
    }

    /// Lets the laptop synchronise until it has the realm's newest key, and returns that key's fingerprint.
    async fn enrols(&self, laptop: &Laptop) -> String {
        let enrolled = wait::until("the laptop has the newest key", LONG, || async {
            laptop.sync().await.ok()?;
            self.listed(1).await.filter(|listed| listed["readiness"] == "ready")
        });
        enrolled.await.unwrap()["realm_key"].as_str().unwrap().to_owned()
    }

    /// Starts the controller again, and waits until these nodes use it.
    async fn controller_returns(&self, nodes: &[u64]) {
        self.domain.resume().await.unwrap();
        for node in nodes {
            wait::until("the node reaches the controller", LONG, || self.listed(*node)).await.unwrap();
        }
    }
}

/// Goes from a QR code's link to the page for the new password, and fills it in.
async fn scan(phone: &Browser, link: &str, new: &str) {
    phone.open(link).await.unwrap();
    phone.fill("Your user name", "alice").await.unwrap();
    phone.submit().await.unwrap();
    give_answers(phone).await;
    choose_password(phone, new).await;
}

async fn response(browser: &Browser) -> String {
    browser.texts("#response code").await.unwrap().join(" ")
}

#[tokio::test]
async fn a_user_far_from_the_network_resets_on_a_phone_and_logs_on_at_the_laptop_while_the_leader_dies() {
    let mut world = World::start_with_own_domain().await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let old = seeded_password("alice");
    world.reconfigure(1, |config| turn_on(config, &site)).await;
    let laptop = Laptop::join(&world.dir.path().join("laptop"), &world.domain).await.unwrap();
    let first_key = world.enrols(&laptop).await;
    let table = world.realm.passquorum(2, &["computer", "list"]).await.unwrap();
    let row: Vec<_> = table.lines().nth(1).unwrap().split_whitespace().collect();
    assert_eq!([row[0], row[1], row[5], row[6]], ["LAP1", "linux", &first_key, "ready"], "{table}");
    assert!(laptop.log_on("alice", &old).await.unwrap().accepted);
    let phone = Browser::start(&screenshots(), Viewport::Phone, Scripts::Blocked).await.unwrap();
    begin_registration(&phone, &site, "alice", "Choose your security questions").await;
    give_answers(&phone).await;
    phone.wait_for_text("Your security questions have been saved").await.unwrap();

    // The backup has only the first key. The laptop takes the second without a visit.
    let [backup, secret] =
        ["realm.backup", "passphrase"].map(|name| world.dir.path().join(name).display().to_string());
    write_secret(secret.as_ref(), "five planted words open this backup").unwrap();
    world.realm.passquorum(2, &["backup", &backup, "--passphrase-file", &secret]).await.unwrap();
    world.realm.passquorum(1, &["key", "rotate"]).await.unwrap();
    let resealed =
        wait::until("the key for offline reset is sealed under the new data key", LONG, || async {
            let keys = parse(&world.realm.passquorum(1, &["key", "status", "--json"]).await.ok()?).ok()?;
            (keys["sealing"] == 2 && keys["uses"]["1"]["to_reseal"] == 0).then_some(())
        });
    resealed.await.unwrap();
    world.realm.passquorum(1, &["key", "offline", "rotate"]).await.unwrap();
    let refused =
        world.realm.passquorum(1, &["key", "offline", "retire", &first_key]).await.unwrap_err().to_string();
    assert!(refused.contains("computers that still use this key: 1"), "{refused}");
    assert_ne!(world.enrols(&laptop).await, first_key);
    world.realm.passquorum(1, &["key", "offline", "retire", &first_key]).await.unwrap();

    world.domain.interrupt().await.unwrap();
    let began = Instant::now();
    let reset = laptop.begin_reset("alice").await.unwrap();
    let link = reset.link.clone().unwrap();
    let to_challenge = began.elapsed();
    assert!(link.starts_with(&site), "{link}");
    world.controller_returns(&[1, 2, 3]).await;
    let began = Instant::now();
    scan(&phone, &link, FORGOTTEN).await;
    let leader = world.leader(1).await;
    world.realm.cluster.kill9(leader).await.unwrap();
    save_screenshot(&phone, "40-offline-new-password").await;
    phone.submit().await.unwrap();
    phone.wait_for_text("Type this response at your computer").await.unwrap();
    let code = response(&phone).await;
    let at_site = began.elapsed();
    for language in ["ar", "de", "en"] {
        phone.click(&format!(".languages a[href$='lang={language}']")).await.unwrap();
        assert_eq!(response(&phone).await, code);
        save_screenshot(&phone, &format!("40-offline-response-{language}")).await;
    }
    world.realm.cluster.restart(leader).await.unwrap();

    world.domain.interrupt().await.unwrap();
    let began = Instant::now();
    let logon = reset.finish(&code, FORGOTTEN).await.unwrap();
    assert!(logon.accepted && logon.cached, "{}", logon.text);
    eprintln!(
        "to the challenge {to_challenge:.1?}, at the site {at_site:.1?}, to the logon {:.1?}",
        began.elapsed()
    );
    assert!(!laptop.log_on("alice", &old).await.unwrap().accepted);
    assert!(laptop.log_on("alice", FORGOTTEN).await.unwrap().accepted);
    let second = laptop.begin_reset("alice").await.unwrap();

    world.controller_returns(&[1, 2, 3]).await;
    laptop.reconnect().await.unwrap();
    let logon = laptop.log_on("alice", FORGOTTEN).await.unwrap();
    assert!(logon.accepted && !logon.cached, "{}", logon.text);
    assert!(!laptop.log_on("alice", &old).await.unwrap().accepted);
    scan(&phone, &link, BY_OPERATOR).await;
    phone.submit().await.unwrap();
    phone.wait_for_text("This challenge was answered before").await.unwrap();

    // An operator does the same for a caller, once the laptop is no longer revoked.
    let helpdesk = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    helpdesk.open(&link).await.unwrap();
    look(&helpdesk, "41-offline-start").await;
    helpdesk.open(&format!("{site}/helpdesk/")).await.unwrap();
    helpdesk.fill("User name", "hugo").await.unwrap();
    helpdesk.fill("Password", &seeded_password("hugo")).await.unwrap();
    helpdesk.submit().await.unwrap();
    helpdesk.wait_for_text("Find a user").await.unwrap();
    helpdesk.fill("Name, email, phone or department", "alice").await.unwrap();
    helpdesk.submit().await.unwrap();
    for (command, text) in
        [("revoke", "has revoked offline reset"), ("reinstate", "Response for the computer")]
    {
        world.realm.passquorum(3, &["computer", command, "lap1"]).await.unwrap();
        helpdesk.wait_for_text("Reset the password").await.unwrap();
        helpdesk.click("#how-typed").await.unwrap();
        let typed = [
            ("#new", BY_OPERATOR),
            ("#confirm", BY_OPERATOR),
            ("#computer", &second.computer),
            ("#challenge", &second.challenge),
        ];
        for (field, value) in typed {
            helpdesk.execute(&format!("document.querySelector('{field}').value = '{value}'")).await.unwrap();
        }
        helpdesk
            .click("form[action='/helpdesk/reset'] button:last-of-type:not([type=button])")
            .await
            .unwrap();
        helpdesk.wait_for_text(text).await.unwrap();
    }
    let code = response(&helpdesk).await;
    look(&helpdesk, "42-offline-helpdesk").await;
    helpdesk.stop().await.unwrap();
    world.domain.interrupt().await.unwrap();
    let logon = second.finish(&code, BY_OPERATOR).await.unwrap();
    assert!(logon.accepted && logon.cached, "{}", logon.text);
    let third = laptop.begin_reset("alice").await.unwrap();
    third.screen.end().await.unwrap();
    nothing_planted_is_on_disk(&world);

    for id in 1..=3 {
        world.realm.cluster.kill9(id).await.unwrap();
        world.realm.destroy(id).unwrap();
    }
    world.realm.restore(1, &backup, &secret).await.unwrap();
    world.controller_returns(&[1]).await;
    assert_eq!(world.listed(1).await.unwrap()["readiness"], "unknown-key");
    let status = world.realm.passquorum(1, &["key", "offline", "status"]).await.unwrap();
    assert!(status.contains("offline reset is paused until") && status.contains(&first_key), "{status}");
    scan(&phone, &third.link.unwrap().replace(&site, &world.base(1)), "Planted-Third-Passw0rd-3").await;
    phone.submit().await.unwrap();
    phone.wait_for_text("restored from an older backup").await.unwrap();

    phone.stop().await.unwrap();
    balancer.stop().await.unwrap();
    laptop.stop().await.unwrap();
    world.stop().await;
}
