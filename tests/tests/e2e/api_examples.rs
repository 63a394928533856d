//! Runs the examples for scripts in `docs/api.md`, as they are written, on a real domain.

use crate::World;
use passquorum_tests::rig::mail::{SmtpServer, header};
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::{ports, wait};
use serde_json::{Value, json};
use std::process::Output;
use std::time::Duration;
use tokio::process::Command;

const PAGE: &str = include_str!("../../../docs/api.md");
const POWERSHELL: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/powershell.sh");

fn examples(language: &str) -> [&'static str; 5] {
    let section = PAGE.split("\n## ").find(|section| section.starts_with("Examples for scripts")).unwrap();
    let blocks: Vec<_> = section.split("```").filter_map(|block| block.strip_prefix(language)).collect();
    blocks.try_into().unwrap()
}

async fn configure(world: &World, server: &SmtpServer) {
    let account = format!(
        "dn: CN=newhire,OU=People,{BASE}\nchangetype: add\nobjectClass: user\nsAMAccountName: newhire\nuserAccountControl: 544\n"
    );
    world.domain.modify(&account).await.unwrap();
    let authorities = std::fs::read_to_string(server.ca_file()).unwrap();
    let port: u16 = server.address().rsplit(':').next().unwrap().parse().unwrap();
    world
        .reconfigure(1, |config| {
            config["general"]["mail"] = json!({
                "servers": [{ "host": "127.0.0.1", "port": port, "authorities": authorities }],
                "sender": "realm@corp.example.test",
                "sender_name": "Realm",
            });
            let policy = &mut config["policies"][0];
            policy["first_password"] = json!({ "enabled": true });
            policy["workflows"].as_array_mut().unwrap().push(json!({
                "id": uuid::Uuid::new_v4().to_string(),
                "kind": "use-passcode",
                "name": "I have a passcode",
                "description": "",
                "enabled": true,
                "activities": [{ "AuthenticateWithPasscode": {} }, { "EditProfile": {} }],
            }));
        })
        .await;
}

fn printed(output: Output, should_succeed: bool) -> String {
    assert_eq!(output.status.success(), should_succeed, "{output:?}");
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

async fn run_examples(language: &str, shell: &str) {
    let [prelude, onboarding, offboarding, passcode, setting] = examples(language);
    let world = World::start().await;
    let server = SmtpServer::start(&world.dir.path().join("sink"), ports::block(1).unwrap()).await.unwrap();
    configure(&world, &server).await;
    let scopes = "first-password,profiles,helpdesk,config";
    let create = ["token", "create", "--api", "--name", "scripts", "--scope", scopes, "--json"];
    let token: Value = serde_json::from_str(&world.realm.passquorum(1, &create).await.unwrap()).unwrap();
    let run = async |example: &str| {
        Command::new(shell)
            .arg("-c")
            .arg(format!("{prelude}{example}"))
            .env("URL", world.base(1))
            .env("TOKEN", token["token"].as_str().unwrap())
            .env("OPERATOR", "hugo")
            .env("OPERATOR_PASSWORD", seeded_password("hugo"))
            .env("CURL_CA_BUNDLE", world.realm.ca_file())
            .env("SSL_CERT_FILE", world.realm.ca_file())
            .env("no_proxy", "127.0.0.1")
            .output()
            .await
            .unwrap()
    };

    printed(run(onboarding).await, true);
    let link = || async {
        server
            .emails()
            .unwrap()
            .into_iter()
            .find(|mail| header(mail, "X-Rig-To") == Some("newhire@home.example"))
    };
    wait::until("the link came", Duration::from_secs(180), link).await.unwrap();

    printed(run(offboarding).await, true);
    let withdrawal = world.realm.passquorum(1, &["user", "withdraw-passcode", "newhire"]).await;
    assert!(withdrawal.unwrap_err().to_string().contains("has no temporary access code"));
    assert!(printed(run(&offboarding.replace("newhire", "mistyped")).await, false).contains("PQ-NOT-FOUND"));
    let group = format!("CN=Mistyped,{BASE}");
    let by_group = ["user", "unregister", "--domain", "CORP", "--group", &group, "--yes"];
    assert!(
        world
            .realm
            .passquorum(1, &by_group)
            .await
            .unwrap_err()
            .to_string()
            .contains("does not exist in CORP")
    );

    let code = printed(run(passcode).await, true);
    assert!((8..30).contains(&code.trim().len()), "{code}");
    printed(run(passcode).await, false);
    let records = || async {
        let report = world.realm.passquorum(1, &["report", "show", "audit", "--words", "INC-4711"]).await;
        report.ok().filter(|rows| rows.contains("ticket INC-4711"))
    };
    wait::until("the audit log finds the ticket", Duration::from_secs(60), records).await.unwrap();

    assert!(printed(run(setting).await, true).contains("20m"));
    server.stop().await.unwrap();
    world.stop().await;
}

#[tokio::test]
async fn curl_does_the_four_jobs() {
    run_examples("sh", "bash").await;
}

#[tokio::test]
async fn powershell_does_the_four_jobs() {
    // This installs it, which would fail while only the realm's CA is trusted.
    printed(Command::new(POWERSHELL).args(["-c", "exit"]).output().await.unwrap(), true);
    run_examples("powershell", POWERSHELL).await;
}
