//! A provider and its token server that take connections from tinyproxy alone.

use crate::demo::{leader, put, reconfigure_nodes};
use crate::legacy_client::proxy;
use crate::turn::Turn;
use crate::visitor::Visitor;
use passquorum_tests::http_request::HttpRequest;
use passquorum_tests::rig::cluster::Cluster;
use passquorum_tests::rig::realm::write_secret;
use passquorum_tests::{ports, wait};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::json;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;

/// The address from which the proxy connects.
const PROXY: &str = "127.0.0.2";
const SOON: Duration = Duration::from_secs(20);
const PASSED: &str = "Choose a new password";

/// Accepts the code 7654321 from a client with its token.
async fn provider(listener: TcpListener, tls: TlsAcceptor) {
    while let Ok((stream, peer)) = listener.accept().await {
        if peer.ip().to_string() != PROXY {
            continue;
        }
        // The leader's test connects and sends no request.
        let Ok(mut stream) = tls.accept(stream).await else { continue };
        let Ok(Some(request)) = HttpRequest::read(&mut stream).await else { continue };
        let (status, body) = match (request.path.as_str(), request.headers["authorization"].as_str()) {
            ("/token", "Basic Y2xpZW50OmtleQ==") => (200, r#"{"access_token":"t1"}"#),
            ("/verify?user=alice&code=7654321", "Bearer t1") => (200, "accepted"),
            _ => (400, ""),
        };
        let answer = format!("HTTP/1.1 {status} -\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        // A leader may be killed while its test asks for a token.
        let _ = stream.write_all(answer.as_bytes()).await;
    }
}

fn tls(dir: &Path) -> TlsAcceptor {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ops/rig/certificate.sh");
    let mut issue = std::process::Command::new("bash");
    issue.args(["-c", r#"source "$0" && issue_certificate provider"#]).arg(script);
    assert!(issue.env("dir", dir).env("RIG_LISTEN", "127.0.0.1:0").status().unwrap().success());
    let certificate = CertificateDer::from_pem_file(dir.join("site.crt")).unwrap();
    let key = PrivateKeyDer::from_pem_file(dir.join("site.key")).unwrap();
    let settings =
        rustls::ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()));
    let settings = settings.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    Arc::new(settings.with_single_cert(vec![certificate], key).unwrap()).into()
}

async fn page_after_the_code(cluster: &Cluster, node: u64) -> String {
    let mut visitor = Visitor::new();
    let site = &cluster.node(node).unwrap().health;
    visitor.identify(site, "forgot-password", "alice").await;
    visitor.step(site, &[("code", "7654321")]).await;
    visitor.page().to_owned()
}

async fn fails_with(cluster: &Cluster, log: &Path, cause: &str) {
    assert!(!page_after_the_code(cluster, 1).await.contains(PASSED));
    let logged = || async { std::fs::read_to_string(log).ok().filter(|text| text.contains(cause)) };
    wait::until(cause, SOON, logged).await.unwrap();
}

#[tokio::test]
async fn a_provider_is_reached_only_through_the_proxy_and_with_its_password() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-outgoing-").tempdir().unwrap();
    let mut cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("https://{}", listener.local_addr().unwrap());
    let served = tokio::spawn(provider(listener, tls(dir.path())));
    put(&cluster, "factors", |factors| {
        factors["providers"] = json!([{
            "name": "token", "label": "Token", "channel": "push", "start": {}, "timeout": 3000, "digits": 7, "life": 600_000,
            "user": "client", "password": "key", "basic_authentication": true, "token_url": format!("{url}/token"),
            "authorities": std::fs::read_to_string(dir.path().join("ca.crt")).unwrap(), "user_attribute": "sAMAccountName",
            "check": { "method": "GET", "url": format!("{url}/verify?user=%ACCOUNT%&code=%CODE%"), "accepted": "accepted" },
        }]);
    })
    .await;
    put(&cluster, "config", |config| {
        let mut workflows = config["policies"][0]["workflows"].as_array_mut().unwrap().iter_mut();
        let forgot = workflows.find(|workflow| workflow["kind"] == "forgot-password").unwrap();
        forgot["activities"][0] = json!({ "AuthenticateWithFactor": { "factor": "provider:token" } });
    })
    .await;
    fails_with(&cluster, &dir.path().join("demo/node-1.log"), "the OAuth token server").await;

    let port = ports::block(1).unwrap();
    let password = dir.path().join("proxy-password");
    let mut tinyproxy = proxy(dir.path(), port, &format!("BasicAuth node right\nBind {PROXY}")).await;
    write_secret(&password, "wrong\n").unwrap();
    let section = format!(
        "[proxy]\nurl = 'http://127.0.0.1:{port}'\nuser = 'node'\npassword_file = '{}'",
        password.display()
    );
    reconfigure_nodes(&mut cluster, |settings| format!("{settings}\n{section}\n")).await;
    fails_with(&cluster, &dir.path().join("node-1.log"), "proxy.password_file").await;

    std::fs::write(&password, "right\r\n").unwrap();
    let first = wait::until("a leader", SOON, || leader(&cluster, 1)).await.unwrap();
    cluster.kill9(first).await.unwrap();
    let page = page_after_the_code(&cluster, first % 3 + 1).await;
    assert!(page.contains(PASSED), "{page}");

    served.abort();
    tinyproxy.kill().await.unwrap();
    cluster.stop().await.unwrap();
}
