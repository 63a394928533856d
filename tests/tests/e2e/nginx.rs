//! The sites behind nginx with its default buffers, in one browser profile.

use crate::TURNS;
use crate::demo::leader;
use crate::journey::{choose_password, screenshots, start_task};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::process::{Group, Output};
use passquorum_tests::{ports, wait};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

const LIMIT: Duration = Duration::from_secs(20);

/// Starts nginx in front of the nodes, and returns its URL.
async fn nginx(dir: &Path, cluster: &Cluster) -> (Group, String) {
    std::fs::create_dir_all(dir).unwrap();
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ops/rig/certificate.sh");
    let mut issue = Command::new("bash");
    issue.args(["-c", r#"source "$0" && issue_certificate nginx"#]).arg(script);
    assert!(issue.env("dir", dir).env("RIG_LISTEN", "127.0.0.1:0").status().unwrap().success());
    let (at, port) = (dir.display(), ports::block(1).unwrap());
    let servers: String =
        cluster.nodes().map(|node| node.health.replace("https://", "server ") + "; ").collect();
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|kind| format!("{kind}_temp_path {at}/{kind}; "))
        .concat();
    let settings = format!(
        "daemon off; master_process off; pid {at}/pid; events {{}}
         http {{ access_log off; {temporary}
           upstream nodes {{ {servers} }}
           server {{ listen 127.0.0.1:{port} ssl; ssl_certificate {at}/site.crt; ssl_certificate_key {at}/site.key;
             location / {{ proxy_pass https://nodes; proxy_set_header Host $http_host; }} }} }}"
    );
    std::fs::write(dir.join("nginx.conf"), settings).unwrap();
    let mut command = Command::new("/usr/sbin/nginx");
    command.args(["-e", "stderr", "-c"]).arg(dir.join("nginx.conf"));
    let process = Group::start(command, &dir.join("log"), Output::Log)
        .expect("nginx is missing: run ops/rig/install.sh");
    let listens = || async { tokio::net::TcpStream::connect(("127.0.0.1", port)).await.ok() };
    wait::until("nginx listens", LIMIT, listens).await.unwrap();
    (process, format!("https://127.0.0.1:{port}"))
}

#[tokio::test]
async fn one_browser_signs_in_to_both_staff_sites_and_resets_a_password_while_the_leader_is_killed() {
    let _turn = TURNS.acquire().await.unwrap();
    let dir = tempfile::Builder::new().prefix("passquorum-nginx-").tempdir().unwrap();
    let mut cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let accounts = cluster.demo_line().unwrap().accounts.clone();
    let account = |name: &str| accounts.iter().find(|account| account.user == name).unwrap();
    let (proxy, site) = nginx(&dir.path().join("nginx"), &cluster).await;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();

    let staff = [("admin", "ada", "Ada Field"), ("helpdesk", "hugo", "Hugo Hill")];
    for (path, name, shown) in staff {
        browser.open(&format!("{site}/{path}/sign-in")).await.unwrap();
        browser.fill("User name", name).await.unwrap();
        browser.fill("Password", &account(name).password).await.unwrap();
        browser.submit().await.unwrap();
        browser.wait_for_text(shown).await.unwrap();
    }
    start_task(&browser, &site, "forgot-password", "alice").await;
    browser.wait_for_text("Answer your security questions").await.unwrap();
    for (question, answer) in account("alice").answers.as_object().unwrap() {
        browser.fill(question, answer.as_str().unwrap()).await.unwrap();
    }
    let first = wait::until("a leader", LIMIT, || leader(&cluster, 1)).await.unwrap();
    cluster.kill9(first).await.unwrap();
    browser.submit().await.unwrap();
    choose_password(&browser, "Proxied-Passphrase-77").await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    for (path, _, shown) in staff {
        browser.open(&format!("{site}/{path}/")).await.unwrap();
        browser.wait_for_text(shown).await.unwrap();
    }
    let cookies = browser.cookies().await.unwrap();
    let bytes: usize = cookies.iter().map(|one| format!("{}={}; ", one["name"], one["value"]).len()).sum();
    assert!(bytes <= 4_000, "{cookies:?}");

    browser.stop().await.unwrap();
    proxy.stop().await.unwrap();
    cluster.stop().await.unwrap();
}
