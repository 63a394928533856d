//! Staff sign in through HAProxy by a ticket of a real domain, and with an app as their second factor. Nodes die between the steps.

use crate::World;
use crate::factors::app_code;
use crate::helpdesk::next_death;
use crate::journey::{balance, look, screenshots};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::samba::{BASE, SERVICE_ACCOUNT, SERVICE_PASSWORD, seeded_password};
use serde_json::{Value, json};
use std::process::Stdio;
use tokio::io::AsyncWriteExt as _;
use tokio::process::Command;

const HOST: &str = "pw.corp.example.test";

/// Prepares the access account as docs/staff-sign-in.md says.
async fn register_service(world: &World) {
    let quoted: Vec<u8> =
        format!("\"{SERVICE_PASSWORD}\"").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (name, value) in [
        ("servicePrincipalName", format!(" HTTP/{HOST}")),
        ("msDS-SupportedEncryptionTypes", " 24".to_owned()),
        ("unicodePwd", format!(": {}", STANDARD.encode(quoted))),
    ] {
        let dn = format!("CN={SERVICE_ACCOUNT},OU=Svc,{BASE}");
        let ldif = format!("dn: {dn}\nchangetype: modify\nreplace: {name}\n{name}:{value}\n");
        world.domain.modify(&ldif).await.unwrap();
    }
}

/// Runs a program on a computer of the domain, and returns all its output.
async fn on_client(world: &World, arguments: &[&str], input: &str) -> String {
    let dir = world.dir.path();
    let settings = std::fs::read_to_string(world.domain.dir().join("etc/krb5.conf")).unwrap();
    let settings = settings.replace("[libdefaults]", "[libdefaults]\n    dns_canonicalize_hostname = false");
    std::fs::write(dir.join("krb5.conf"), settings).unwrap();
    let mut command = Command::new(arguments[0]);
    command
        .args(&arguments[1..])
        .env("KRB5_CONFIG", dir.join("krb5.conf"))
        .env("KRB5CCNAME", dir.join("tickets"));
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).await.unwrap();
    let output = child.wait_with_output().await.unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8([output.stderr, output.stdout].concat()).unwrap()
}

/// Follows the Kerberos link of the Helpdesk site at this address, as a browser without cookies.
async fn curl(world: &World, base: &str, more: &[&str]) -> String {
    let port = base.trim_end_matches('/').rsplit(':').next().unwrap();
    let host = format!("{HOST}:{port}:127.0.0.1");
    let url = format!("https://{HOST}:{port}/helpdesk/sign-in/kerberos");
    let base_args = ["curl", "-sSvkL", "--noproxy", "*", "--cookie", "", "--resolve", &host, &url];
    on_client(world, &[&base_args, more].concat(), "").await
}

async fn sign_in(browser: &Browser, site: &str) {
    browser.open(&format!("{site}/admin/sign-in")).await.unwrap();
    look(browser, "50-staff-sign-in").await;
    browser.fill("User name", "ada").await.unwrap();
    browser.fill("Password", &seeded_password("ada")).await.unwrap();
    browser.submit().await.unwrap();
}

#[tokio::test]
async fn staff_sign_in_by_kerberos_and_with_a_second_factor_while_nodes_die() {
    let mut world = World::start_with_own_domain().await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let mut dead = None;
    register_service(&world).await;
    world
        .reconfigure(1, |config| {
            let kerberos = json!([{ "connection": config["connections"][0]["id"] }]);
            let staff =
                json!({ "kerberos": kerberos, "second_factor_roles": ["full"], "second_factors": ["app"] });
            config["general"]["factors"] = json!({ "staff": staff });
            let administrators = config["administrators"][0]["group"].clone();
            let policy = &mut config["policies"][0];
            policy["scope"][0]["allowed_groups"].as_array_mut().unwrap().push(administrators);
            let mut workflows = policy["workflows"].as_array_mut().unwrap().iter_mut();
            let register = workflows.find(|workflow| workflow["kind"] == "register").unwrap();
            register["activities"][1] = json!({ "RegisterMethods": { "offered": ["app"], "least": 1 } });
        })
        .await;

    let without = curl(&world, &site, &[]).await;
    assert!(without.contains(" 401") && without.contains("sent no Kerberos ticket"), "{without}");
    on_client(&world, &["kinit", "hugo"], &seeded_password("hugo")).await;
    let first = curl(&world, &site, &["--negotiate", "--user", ":"]).await;
    assert!(first.contains("/helpdesk/sign-out"), "{first}");
    let sent = |line: &&str| line.to_lowercase().starts_with("> authorization: negotiate");
    let header = first.lines().find(sent).unwrap().trim_start_matches("> ").trim();
    next_death(&mut world, &mut dead).await;
    let second = curl(&world, &site, &["--negotiate", "--user", ":"]).await;
    assert!(second.contains("/helpdesk/sign-out"), "{second}");
    for node in (1..=3).filter(|node| Some(*node) != dead) {
        let replayed = curl(&world, &world.base(node), &["--header", header]).await;
        assert!(replayed.contains("ticket of your browser was refused"), "{replayed}");
    }

    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    sign_in(&browser, &site).await;
    browser.wait_for_text("Enter your temporary access code").await.unwrap();
    look(&browser, "51-staff-no-factor").await;
    let via = world.other_than(&Vec::from_iter(dead));
    let given = world.realm.passquorum(via, &["user", "passcode", "ada", "--json"]).await.unwrap();
    let given: Value = serde_json::from_str(&given).unwrap();
    browser.fill("Temporary access code", given["passcode"].as_str().unwrap()).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Scan this QR code").await.unwrap();
    let key = browser.texts("#key").await.unwrap().remove(0);
    next_death(&mut world, &mut dead).await;
    browser.fill("Code from the app", &app_code(&key, 0)).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Save your recovery codes").await.unwrap();
    browser.click("#onward").await.unwrap();
    browser.wait_for_text("Reporting").await.unwrap();
    browser.press("Sign out").await.unwrap();
    browser.wait_for_text("Use your directory account.").await.unwrap();
    sign_in(&browser, &site).await;
    browser.wait_for_text("Enter the code from your app").await.unwrap();
    look(&browser, "52-staff-second-factor").await;
    next_death(&mut world, &mut dead).await;
    browser.fill("Code from the app", &app_code(&key, 30)).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Reporting").await.unwrap();

    browser.stop().await.unwrap();
    balancer.stop().await.unwrap();
    world.stop().await;
}
