//! *Forgot my password* by FreeRADIUS and by a text message, in Chromium, through HAProxy, while nodes die. Then both services
//! fail in several ways.

use crate::World;
use crate::helpdesk::next_death;
use crate::journey::{FORGOTTEN, balance, choose_password, look, screenshots, start_task};
use crate::visitor::Visitor;
use passquorum_tests::http_request::HttpRequest;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https;
use passquorum_tests::rig::https::Trust;
use passquorum_tests::rig::radius::{RadiusServer, SECRET};
use passquorum_tests::rig::samba::{BASE, seeded_password};
use passquorum_tests::{ports, wait};
use reqwest::StatusCode;
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;

const SOON: Duration = Duration::from_secs(60);
const FAILED: &str = "returned an invalid response";
const ADMINISTRATOR: &str = "ada";
/// Each user's mobile number, and what an administrator reads about the gateway's answer for it.
const FAULTS: [(&str, &str, &str); 5] = [
    ("alice", "+49 171 3920001", "status 500"),
    ("carol", "+49 171 3920002", "did not answer in time"),
    ("dave", "+49 171 3920003", "does not match the patterns"),
    ("erin", "+49 171 3920004", "redirect 302"),
    ("frank", "+49 171 3920005", "longer than 262144 bytes"),
];

/// A gateway for text messages. The last digit of the number chooses its answer.
struct Gateway {
    url: String,
    requests: Arc<Mutex<Vec<HttpRequest>>>,
    served: JoinHandle<()>,
}

impl Gateway {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let requests: Arc<Mutex<Vec<HttpRequest>>> = Arc::default();
        let noted = Arc::clone(&requests);
        let served = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(Self::answer(stream, Arc::clone(&noted)));
            }
        });
        Self { url, requests, served }
    }

    async fn answer(mut stream: TcpStream, noted: Arc<Mutex<Vec<HttpRequest>>>) {
        let Ok(Some(request)) = HttpRequest::read(&mut stream).await else { return };
        let last = request.path.chars().last();
        noted.lock().unwrap().push(request);
        let queued = r#"{"status":"queued"}"#.to_owned();
        let (status, body) = match last {
            Some('1') => ("500 Broken", queued),
            // It stays silent until the node hangs up.
            Some('2') => return drop(stream.read(&mut [0]).await),
            Some('3') => ("200 OK", "<html>Welcome</html>".to_owned()),
            Some('4') => ("302 Found\r\nLocation: /elsewhere", queued),
            Some('5') => ("200 OK", queued.repeat(20_000)),
            _ => ("201 Created", queued),
        };
        let answer = format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        // The node hangs up on an answer that is too long.
        let _ = stream.write_all(answer.as_bytes()).await;
    }

    /// Waits for the message with this index, and returns its code.
    async fn code(&self, index: usize) -> String {
        let body = || async { self.requests.lock().unwrap().get(index).map(|request| request.body.clone()) };
        let body: Value =
            serde_json::from_slice(&wait::until("the message came", SOON, body).await.unwrap()).unwrap();
        body["text"].as_str().unwrap().split(' ').next().unwrap().to_owned()
    }
}

impl Drop for Gateway {
    fn drop(&mut self) {
        self.served.abort();
    }
}

async fn put_factors(world: &World, servers: &[(&str, &str)], gateway: &Gateway) {
    let server =
        |(address, secret): &(&str, &str)| json!({ "address": address, "secret": secret, "timeout": 3000 });
    let factors = json!({
        "radius": {
            "label": "Token", "user_attribute": "sAMAccountName", "nas_identifier": "passquorum",
            "servers": servers.iter().map(server).collect::<Vec<_>>(),
        },
        "staff": { "second_factor_roles": [] },
        "providers": [{
            "name": "sms", "label": "Text message", "channel": "sms", "timeout": 3000, "digits": 6, "life": 600_000,
            "user": "account", "password": "gateway-key", "basic_authentication": true,
            "user_attribute": "sAMAccountName", "phone_attributes": ["mobile", "employeeID"], "country_code": 49,
            "start": {
                "url": format!("{}/send?to=%TO%", gateway.url), "encoding": "json",
                "body": r#"{"text":"%MESSAGE%"}"#, "accepted": r#""status":"queued""#,
            },
        }],
    });
    let client = https::client(Trust::Ca(&std::fs::read(world.realm.ca_file()).unwrap())).unwrap();
    let url = format!("{}/factors", world.realm.cluster.node(1).unwrap().api);
    let token = &world.realm.api_token;
    let revision = client.get(&url).bearer_auth(token).send().await.unwrap().headers()["etag"].clone();
    let answer =
        client.put(&url).bearer_auth(token).header("if-match", revision).json(&factors).send().await.unwrap();
    assert_eq!(answer.status(), StatusCode::OK, "{}", answer.text().await.unwrap());
}

async fn configure(world: &World) {
    for (user, number, _) in FAULTS.into_iter().chain([("bob", "0171 3920000", "")]) {
        // Users can write their `mobile`, so it must be passed over.
        let change = format!(
            "dn: CN={user},OU=People,{BASE}\nchangetype: modify\nreplace: employeeID\nemployeeID: {number}\n-\n\
             replace: mobile\nmobile: +49 171 3920011\n"
        );
        world.domain.modify(&change).await.unwrap();
    }
    world
        .reconfigure(1, |config| {
            let workflows = config["policies"][0]["workflows"].as_array_mut().unwrap();
            let forgot = workflows.iter_mut().find(|workflow| workflow["kind"] == "forgot-password").unwrap();
            let offered = ["radius", "provider:sms"].map(|factor| json!({ "Factor": factor }));
            forgot["activities"] = json!([
                { "AuthenticationMethods": { "offered": offered } },
                { "ResetPassword": { "unlock": true, "must_change": false } },
            ]);
        })
        .await;
}

async fn choose(browser: &Browser, site: &str, name: &str, method: usize) {
    start_task(browser, site, "forgot-password", name).await;
    browser.wait_for_text("How do you want to prove who you are?").await.unwrap();
    browser.click(&format!("#method-{method}")).await.unwrap();
    browser.submit().await.unwrap();
}

async fn enter(browser: &Browser, page: &str, (label, value): (&str, &str)) {
    browser.wait_for_text(page).await.unwrap();
    browser.fill(label, value).await.unwrap();
    browser.submit().await.unwrap();
}

async fn reset(browser: &Browser, world: &World, name: &str) {
    choose_password(browser, FORGOTTEN).await;
    browser.submit().await.unwrap();
    browser.wait_for_text("Your password has been changed").await.unwrap();
    assert!(world.domain.bind_works(name, FORGOTTEN).await.unwrap());
}

/// Begins a test on the Admin site.
async fn try_factor(browser: &Browser, site: &str, factor: &str, name: &str) {
    browser.open(&format!("{site}/admin/factors/try?factor={factor}")).await.unwrap();
    browser.fill("User name", name).await.unwrap();
    browser.press("Start the test").await.unwrap();
    browser.wait_for_text("In this test the caller is").await.unwrap();
}

/// A user with the right passcode is not let in, and an administrator reads why.
async fn radius_fails(browser: &Browser, site: &str, name: &str, cause: &str) {
    let passcode = format!("pin-of-{name}");
    let user = async {
        let mut visitor = Visitor::new();
        visitor.identify(site, "forgot-password", name).await;
        visitor.step(site, &[("method", "0")]).await;
        visitor.step(site, &[("passcode", &passcode)]).await;
        assert!(visitor.page().contains(FAILED), "{name}: {}", visitor.page());
    };
    let administrator = async {
        try_factor(browser, site, "radius", name).await;
        browser.fill("Token code", &passcode).await.unwrap();
        browser.press("Continue").await.unwrap();
        browser.wait_for_text(cause).await.unwrap();
    };
    tokio::join!(user, administrator);
}

#[tokio::test]
async fn users_reset_by_radius_and_by_a_text_message_while_nodes_die_and_no_failing_service_lets_one_in() {
    let mut world = World::start().await;
    let own = tempfile::Builder::new().prefix("passquorum-radius-").tempdir().unwrap();
    let port = ports::block(2).unwrap();
    let radius = RadiusServer::start(own.path(), port).await.unwrap();
    let gateway = Gateway::start().await;
    let closed = format!("127.0.0.1:{}", port + 1);
    put_factors(&world, &[(&closed, SECRET), (radius.address(), SECRET)], &gateway).await;
    configure(&world).await;
    let balancer = balance(&world).await;
    let site = balancer.url();
    let mut dead = None;
    let browser = Browser::start(&screenshots(), Viewport::Desktop, Scripts::Allowed).await.unwrap();

    choose(&browser, &site, "alice", 0).await;
    enter(&browser, "Enter your token code", ("Token code", "pin-of-bob")).await;
    enter(&browser, "You have 4 attempts left.", ("Token code", "pin-of-alice")).await;
    browser.wait_for_text("Enter the code from your token").await.unwrap();
    look(&browser, "70-radius-challenge").await;
    next_death(&mut world, &mut dead).await;
    enter(&browser, "Enter the code from your token", ("Answer", "424242")).await;
    reset(&browser, &world, "alice").await;

    choose(&browser, &site, "bob", 1).await;
    browser.wait_for_text("We will send a text message").await.unwrap();
    browser.submit().await.unwrap();
    let code = gateway.code(0).await;
    browser.wait_for_text("If we can reach your phone").await.unwrap();
    look(&browser, "71-text-message").await;
    next_death(&mut world, &mut dead).await;
    enter(&browser, "If we can reach your phone", ("Code", &code)).await;
    reset(&browser, &world, "bob").await;
    world.realm.cluster.restart(dead.unwrap()).await.unwrap();
    let sent = |request: &HttpRequest| format!("{} {}", request.path, request.headers["authorization"]);
    let all: Vec<_> = gateway.requests.lock().unwrap().iter().map(sent).collect();
    assert_eq!(all, ["/send?to=%2B491713920000 Basic YWNjb3VudDpnYXRld2F5LWtleQ=="]);

    browser.open(&format!("{site}/admin/sign-in")).await.unwrap();
    browser.fill("User name", ADMINISTRATOR).await.unwrap();
    enter(&browser, "Password", ("Password", &seeded_password(ADMINISTRATOR))).await;
    browser.wait_for_text("Sign out").await.unwrap();
    for (name, _, cause) in FAULTS {
        try_factor(&browser, &site, "provider:sms", name).await;
        browser.press("Send the message").await.unwrap();
        browser.wait_for_text(cause).await.unwrap();
        assert!(!browser.text().await.unwrap().contains("Ask the caller for the code"));
    }
    assert_eq!(
        gateway.requests.lock().unwrap().len(),
        1 + FAULTS.len(),
        "no repetition, and no redirect is followed"
    );

    radius_fails(&browser, &site, "dave", "did not answer in time").await;
    radius_fails(&browser, &site, "carol", "did not answer in time").await;
    radius_fails(&browser, &site, "erin", "has no Message-Authenticator").await;
    look(&browser, "72-try-a-factor").await;
    put_factors(&world, &[(radius.address(), "Another-Shared-Secret")], &gateway).await;
    radius_fails(&browser, &site, "bob", "if the shared secret is wrong").await;

    browser.stop().await.unwrap();
    balancer.stop().await.unwrap();
    world.stop().await;
    radius.stop().await.unwrap();
}
