//! One reset reaches Samba, OpenLDAP and `scim2-server`: with all of them up, one down, one refusing, and the node killed between them.

use crate::World;
use crate::journey::{ANSWERS, choose_password, give_answers, look, screenshots, start_task};
use crate::visitor::Visitor;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::rig::samba::seeded_password;
use passquorum_tests::rig::scim::{self, ScimServer};
use passquorum_tests::{ports, wait};
use serde_json::json;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Notify;

const TIMEOUT: Duration = Duration::from_secs(60);
const ACCEPTED: &str = "It accepted the new password.";
const SET: &str = "The new password is set.";
const PASSWORDS: [&str; 4] =
    ["Planted-Everywhere-1", "Planted-One-Is-Down-2", "Planted-One-Refuses-3", "Planted-Node-Dies-4"];

/// Stands between the nodes and the SCIM service, and can hold back a password.
#[derive(Default)]
struct Relay {
    holds: AtomicBool,
    has_held: Notify,
}

impl Relay {
    async fn serve(self: Arc<Self>, listener: TcpListener, service: String) {
        let mut held = Vec::new();
        while let Ok((mut node, _)) = listener.accept().await {
            let mut first = [0];
            if node.peek(&mut first).await.is_ok()
                && first == *b"P"
                && self.holds.swap(false, Ordering::SeqCst)
            {
                held.push(node);
                self.has_held.notify_one();
                continue;
            }
            let mut service = TcpStream::connect(&service).await.unwrap();
            tokio::spawn(async move { tokio::io::copy_bidirectional(&mut node, &mut service).await });
        }
    }
}

async fn configure(world: &World, directory: &LdapServer, scim_url: &str) {
    let realm = &world.realm;
    let authority = directory.ca_file().display().to_string();
    let connection = format!(
        "connection set --domain UNIX --kind openldap --passwords-only --server {} --base {} --authorities {authority} --account {}",
        directory.start_tls_url(),
        ldap::BASE,
        ldap::SERVICE_ACCOUNT,
    );
    let unix = format!(
        "password connected-system set unix --label Unix --domain UNIX --exclude-group cn=SSPR-Admins,ou=Groups,{} --policy Everyone",
        ldap::BASE
    );
    let wiki = format!(
        "password connected-system set wiki --label Wiki --scim-url {scim_url} --exclude-group Owners --policy Everyone"
    );
    for (line, secret) in [(connection, ldap::SERVICE_PASSWORD), (unix, ""), (wiki, scim::TOKEN)] {
        realm.passquorum_with_input(1, &line.split(' ').collect::<Vec<_>>(), secret).await.unwrap();
    }
    let people = format!("ou=People,{}", ldap::BASE);
    let rights =
        realm.passquorum(1, &["directory", "check", "--domain", "UNIX", "--ou", &people]).await.unwrap();
    assert!(rights.contains("reset passwords of users") && !rights.contains("carLicense"), "{rights}");
    let check = async |user| {
        realm.passquorum(1, &["password", "connected-system", "check", "unix", "--user", user]).await
    };
    assert!(check("alice").await.unwrap().contains("would go to uid=alice") && check("hugo").await.is_err());
    let client = https::client(Trust::Anyone).unwrap();
    for (system, user, words) in [
        ("unix", "hugo", "is in an excluded group"),
        ("unix", "heidi", "is disabled"),
        ("wiki", "alice", "would go to alice"),
        ("wiki", "bob", "is in an excluded group"),
        ("wiki", "carol", "is disabled"),
        ("wiki", "dave", "no account has the userName"),
    ] {
        let request = client
            .post(format!("{}/api/v1/connected-systems/{system}/check", world.base(1)))
            .bearer_auth(&realm.api_token);
        let response = request.json(&json!({ "user": user })).send().await.unwrap().text().await.unwrap();
        assert!(response.contains(words), "{system} {user}: {response}");
    }
}

async fn fill(service: &ScimServer) {
    service.create("User", json!({ "userName": "alice", "active": true })).await.unwrap();
    service.create("User", json!({ "userName": "carol", "active": false })).await.unwrap();
    let mut member = service.create("User", json!({ "userName": "bob" })).await.unwrap();
    for group in ["Editors", "Owners"] {
        member = service
            .create("Group", json!({ "displayName": group, "members": [{ "value": member }] }))
            .await
            .unwrap();
    }
}

/// The results in the order of the systems.
async fn reset(browser: &Browser, site: &str, password: &str, picture: &str) -> Vec<String> {
    start_task(browser, site, "forgot-password", "alice").await;
    give_answers(browser).await;
    choose_password(browser, password).await;
    look(browser, &format!("{picture}-ahead")).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    look(browser, picture).await;
    browser.texts(".systems li").await.unwrap()
}

#[tokio::test]
async fn one_reset_reaches_three_systems_and_a_failed_one_is_tried_again() {
    let mut world = World::start().await;
    let port = ports::block(3).unwrap();
    let dir = world.dir.path();
    let unix = dir.join("ldap");
    let wiki = dir.join("scim");
    let (directory, service) =
        tokio::try_join!(LdapServer::start(&unix, port), ScimServer::start(&wiki, port + 2)).unwrap();
    let relay = Arc::new(Relay::default());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let scim_url = format!("http://{}/v2", listener.local_addr().unwrap());
    let relaying = tokio::spawn(Arc::clone(&relay).serve(listener, service.address().to_owned()));
    fill(&service).await;
    configure(&world, &directory, &scim_url).await;
    let site = world.base(1);
    Visitor::new().register(&site, "alice", &seeded_password("alice"), ANSWERS).await;
    let works = async |world: &World, password| {
        let all = tokio::try_join!(
            world.domain.bind_works("alice", password),
            directory.bind_works("alice", password),
            service.has_password("alice", password)
        );
        <[bool; 3]>::from(all.unwrap())
    };
    let [everywhere, one_down, one_refuses, node_dies] = PASSWORDS;

    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    let results = reset(&browser, &site, everywhere, "systems-set").await;
    assert!(results.len() == 2 && results[0].contains(SET) && results[1].contains(ACCEPTED), "{results:?}");
    assert_eq!(works(&world, everywhere).await, [true; 3]);

    directory.stop().await.unwrap();
    let results = reset(&browser, &site, one_down, "systems-down").await;
    assert!(results[0].contains("did not reach it") && results[1].contains(ACCEPTED), "{results:?}");
    directory.resume().await.unwrap();
    assert_eq!(works(&world, one_down).await, [true, false, true]);
    browser.fill("New password", one_down).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("close this window").await.unwrap();
    assert_eq!(works(&world, one_down).await, [true; 3]);

    for earlier in [one_refuses, "Planted-In-Between-5"] {
        let change = format!(
            "dn: uid=alice,ou=People,{}\nchangetype: modify\nreplace: userPassword\nuserPassword: {earlier}\n",
            ldap::BASE
        );
        directory.modify(&change).await.unwrap();
    }
    let results = reset(&browser, &site, one_refuses, "systems-refused").await;
    assert!(results[0].contains("It refused") && results[1].contains(ACCEPTED), "{results:?}");
    assert_eq!(works(&world, one_refuses).await, [true, false, true]);
    browser.stop().await.unwrap();

    // A node whose last probe met the outage would pass the step to one that is not killed.
    let is_reached = || async {
        let status = world.realm.status(1).await.ok()?;
        let mut codes = status["findings"].as_array()?.iter().filter_map(|finding| finding["code"].as_str());
        codes.all(|code| !code.starts_with("directory-")).then_some(())
    };
    wait::until("every node reaches OpenLDAP again", TIMEOUT, is_reached).await.unwrap();
    let leader = world.leader(1).await;
    let dying = world.base(leader);
    let other = world.other_than(&[leader]);
    let mut visitor = Visitor::new();
    let form = [("new", node_dies), ("confirm", node_dies)];
    visitor.identify(&dying, "forgot-password", "alice").await;
    visitor.answer(&dying, ANSWERS).await;
    relay.holds.store(true, Ordering::SeqCst);
    tokio::select! {
        status = visitor.step(&dying, &form) => panic!("the node answered {status} without the SCIM service"),
        () = relay.has_held.notified() => {}
    }
    // Wrong binds would lock the account, so this asks the audit.
    let is_set = || async {
        let audit = world
            .realm
            .passquorum(other, &["report", "show", "audit", "--action", "connected", "--json"])
            .await
            .ok()?;
        (audit.matches("New password in a connected system: Done").count() == 6).then_some(())
    };
    wait::until("OpenLDAP has the password", TIMEOUT, is_set).await.unwrap();
    world.realm.cluster.kill9(leader).await.unwrap();
    let is_led = || async { world.realm.leader(other).await.filter(|new| *new != leader) };
    wait::until("another node leads", TIMEOUT, is_led).await.unwrap();
    assert_eq!(works(&world, node_dies).await, [true, true, false]);
    visitor.step(&world.base(other), &form).await;
    for words in ["Your password has been changed", SET, "It did not answer"] {
        assert!(visitor.page().contains(words), "{words}: {}", visitor.page());
    }
    visitor.step(&world.base(other), &[("password", node_dies)]).await;
    assert!(visitor.page().contains(SET) && visitor.page().contains(ACCEPTED), "{}", visitor.page());
    assert_eq!(works(&world, node_dies).await, [true; 3]);

    world.realm.passquorum(other, &["password", "connected-system", "remove", "unix"]).await.unwrap();
    let left = world.realm.passquorum(other, &["password", "connected-system", "list"]).await.unwrap();
    assert!(
        left.starts_with("wiki (Wiki): ")
            && left.trim().ends_with("used by Everyone")
            && !left.contains("unix"),
        "{left}"
    );

    let mut search = std::process::Command::new("grep");
    search
        .args(["-r", "-l", "-F", "-e", scim::TOKEN])
        .args(PASSWORDS.iter().flat_map(|password| ["-e", password]));
    let found = search.arg(world.dir.path().join("realm")).output().unwrap();
    assert_eq!((found.status.code(), String::from_utf8_lossy(&found.stdout)), (Some(1), "".into()));
    relaying.abort();
    tokio::try_join!(directory.stop(), service.stop()).unwrap();
    world.stop().await;
}
