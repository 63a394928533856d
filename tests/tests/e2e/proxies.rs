//! The sites behind a reverse proxy with its shipped configuration, under a path prefix, in one browser profile. `ops/test.sh proxies` names
//! the proxies other than nginx.

use crate::demo::{data_of, leader, put, reconfigure_nodes};
use crate::journey::{choose_password, look, screenshots, start_task};
use crate::turn::Turn;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::cluster::{Cluster, binary};
use passquorum_tests::rig::command_line;
use passquorum_tests::rig::process::{Group, Output};
use passquorum_tests::rig::proxy::ReverseProxy;
use passquorum_tests::{ports, wait};
use serde_json::json;
use std::time::Duration;
use tokio::process::Command;

const LIMIT: Duration = Duration::from_secs(20);
const STAFF: [(&str, &str, &str); 2] = [("admin", "ada", "Ada Field"), ("helpdesk", "hugo", "Hugo Hill")];

async fn use_passkeys(cluster: &Cluster, site: &str) {
    put(cluster, "config", |config| {
        config["general"]["factors"]["sites"] = json!([site]);
        for workflow in config["policies"][0]["workflows"].as_array_mut().unwrap() {
            let (index, activity) = match workflow["kind"].as_str().unwrap() {
                "register" => (1, json!({ "RegisterMethods": { "offered": ["passkey"], "least": 1 } })),
                "forgot-password" => (0, json!({ "AuthenticateWithFactor": { "factor": "passkey" } })),
                _ => continue,
            };
            workflow["activities"][index] = activity;
        }
    })
    .await;
}

/// The status of a request whose path goes as it is written.
async fn status(url: &str, from: &str, header: &str) -> String {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--insecure", "--http1.1", "--ipv4", "--path-as-is", "--output", "/dev/null"]);
    curl.args(["--write-out", "%{http_code}", "--interface", from, "--header", header, url]);
    String::from_utf8(curl.output().await.unwrap().stdout).unwrap()
}

async fn only_inner_networks_reach_staff_and_a_long_ticket_passes(site: &str) {
    let claim = "X-Forwarded-For: 127.0.0.1";
    assert_eq!(status(&format!("{site}/self-service/"), "127.0.0.2", claim).await, "200");
    for path in ["admin/sign-in", "helpdesk/sign-in", "api/v1/status", "metrics", "PMAdmin"] {
        assert_eq!(status(&format!("{site}/{path}"), "127.0.0.2", claim).await, "403", "{path}");
    }
    let ticket = format!("Authorization: Negotiate {}", "A".repeat(64_000));
    assert_eq!(status(&format!("{site}/self-service/"), "127.0.0.1", &ticket).await, "200");
}

#[tokio::test]
async fn staff_sign_in_and_a_user_registers_and_resets_by_passkey_while_the_leader_is_killed() {
    let program = &std::env::var("PASSQUORUM_TEST_PROXY").unwrap_or_else(|_| "nginx".to_owned());
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-proxy-").tempdir().unwrap();
    let mut cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let port = ports::block(2).unwrap();
    // Browsers allow no passkeys at an IP address.
    let site = format!("https://localhost:{port}/pwreset");
    use_passkeys(&cluster, &site).await;
    reconfigure_nodes(&mut cluster, |settings| {
        let line = |line: &str| match line.starts_with("url = ") {
            true => format!("url = \"{site}\"\n"),
            false => format!("{line}\n"),
        };
        settings.lines().map(line).collect()
    })
    .await;
    let nodes: Vec<_> = cluster.nodes().map(|node| node.health.replace("https://", "")).collect();
    // The proxy outlives the cluster, which allows no process in its folder once it has stopped.
    let proxy_dir = tempfile::Builder::new().prefix("passquorum-proxy-").tempdir().unwrap();
    let files = proxy_dir.path().join("proxy");
    let authority = data_of(&cluster, 1).join("keys/authority.crt");
    let proxy = ReverseProxy::start(program, &files, port, &nodes, &authority).await.unwrap();
    only_inner_networks_reach_staff_and_a_long_ticket_passes(&site).await;

    let accounts = cluster.demo_line().unwrap().accounts.clone();
    let password = |name: &str| &accounts.iter().find(|account| account.user == name).unwrap().password;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    browser.add_authenticator().await.unwrap();
    for (path, name, shown) in STAFF {
        browser.open(&format!("{site}/{path}")).await.unwrap();
        browser.fill("User name", name).await.unwrap();
        browser.fill("Password", password(name)).await.unwrap();
        browser.submit().await.unwrap();
        browser.wait_for_text(shown).await.unwrap();
    }
    start_task(&browser, &site, "register", "bob").await;
    browser.wait_for_text("Enter your password").await.unwrap();
    browser.fill("Password", password("bob")).await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("Changes apply immediately.").await.unwrap();
    browser.press("Add a passkey").await.unwrap();
    browser.wait_for_text("Choose a place that you can reach").await.unwrap();
    browser.submit().await.unwrap();
    browser.wait_for_text("The method has been added.").await.unwrap();

    start_task(&browser, &site, "forgot-password", "bob").await;
    browser.wait_for_text("Your browser will ask for").await.unwrap();
    let first = wait::until("a leader", LIMIT, || leader(&cluster, 1)).await.unwrap();
    cluster.kill9(first).await.unwrap();
    browser.submit().await.unwrap();
    choose_password(&browser, "Proxied-Passphrase-77").await;
    look(&browser, &format!("80-behind-{program}")).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    for (path, _, shown) in STAFF {
        browser.open(&format!("{site}/{path}/")).await.unwrap();
        browser.wait_for_text(shown).await.unwrap();
    }
    let cookies = browser.cookies().await.unwrap();
    let bytes: usize = cookies.iter().map(|one| format!("{}={}; ", one["name"], one["value"]).len()).sum();
    assert!(bytes <= 4_000, "{cookies:?}");

    browser.stop().await.unwrap();
    let link = format!("{site}/self-service/first-password?code=secret-of-the-link");
    assert_eq!(status(&link, "127.0.0.2", "Accept: */*").await, "200");
    cluster.stop().await.unwrap();
    assert!(status(&link, "127.0.0.2", "Accept: */*").await.starts_with('5'));
    drop(proxy);
    let logs = ["log", "access.log"]
        .map(|name| std::fs::read_to_string(files.join(name)).unwrap_or_default())
        .concat();
    assert!(logs.contains("first-password") && !logs.contains("secret-of-the-link"), "{logs}");
}

/// Creates a node under a company's intermediate CA. The arguments are the program and the node's two addresses.
const INIT_WITH_COMPANY_CA: &str = "umask 077
    new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 900 -addext keyUsage=keyCertSign'
    $new -subj /CN=Root -keyout root.key -out root.crt
    $new -subj /CN=Issuing -keyout ca.key -out ca.crt -CA root.crt -CAkey root.key
    \"$0\" init --dir \"$PWD/node\" --name one --authority-cert ca.crt --authority-key ca.key \
        --site-address $1 --site-url https://$1/pwreset --cluster-address $2";

#[tokio::test]
async fn proxies_trust_a_company_ca_without_its_root() {
    let programs = std::env::var("PASSQUORUM_TEST_PROXY").unwrap_or_else(|_| "nginx haproxy".to_owned());
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-proxy-").tempdir().unwrap();
    let free_address = || format!("127.0.0.1:{}", ports::block(1).unwrap());
    let site = free_address();
    let mut init = Command::new("sh");
    init.args(["-ec", INIT_WITH_COMPANY_CA]).arg(binary().unwrap()).arg(&site).arg(free_address());
    init.current_dir(dir.path());
    command_line::run(init, "init with a company's CA", None).await.unwrap();
    // Earlier releases wrote only the plain certificate.
    let authority = dir.path().join("node/keys/authority.crt");
    std::fs::copy(dir.path().join("ca.crt"), &authority).unwrap();

    let mut run = std::process::Command::new(binary().unwrap());
    run.args(["run", "--dir"]).arg(dir.path().join("node"));
    let _node = Group::start(run, &dir.path().join("node.log"), Output::Log).unwrap();
    let ready = format!("https://{site}/ready");
    let is_ready = || async { (status(&ready, "127.0.0.1", "Accept: */*").await == "200").then_some(()) };
    wait::until("the node is ready", LIMIT, is_ready).await.unwrap();
    let nodes = vec![site; 3];
    for program in programs.split(' ') {
        let port = ports::block(2).unwrap();
        // It returns only once the node has answered through it.
        ReverseProxy::start(program, &dir.path().join(program), port, &nodes, &authority).await.unwrap();
    }
}
