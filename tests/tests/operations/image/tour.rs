//! The tour by the container command of its page, in a browser outside the container's network.

use super::{Bundle, ends_with};
use crate::package::{read_stdout, run};
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::https::{self, Trust};
use passquorum_tests::{ports, wait};
use serde_json::Value;
use std::io::{BufRead as _, BufReader, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr};
use std::process::{Child, Command};
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};

const START_TIMEOUT: Duration = Duration::from_secs(180);
/// Reserved for tests of networks, with room for four addresses for each port.
const TEST_NETWORK: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 0);

/// A running tour, and a veth pair that leads to it. The pair ends with the container's network.
struct TourContainer {
    runc: Child,
    pid: String,
    address: Ipv4Addr,
}

impl TourContainer {
    /// No other test has this port, so the link takes its name and its addresses from it.
    async fn start(bundle: &Bundle, arguments: &str, port: u16) -> Self {
        let mut runc = bundle.start(Some(&format!("{arguments} --base-port {}", port - 10)));
        let mut output = BufReader::new(runc.stdout.take().unwrap());
        let reading = tokio::task::spawn_blocking(move || {
            let link = format!("http://localhost:{port}/");
            let is_ready = (&mut output).lines().any(|line| line.unwrap().trim() == link);
            (is_ready, output.into_inner())
        });
        let (is_ready, output) =
            wait::within("the tour is ready", START_TIMEOUT, reading).await.unwrap().unwrap();
        runc.stdout = Some(output);
        assert!(is_ready, "{:?}", runc.wait_with_output());

        let state: Value = serde_json::from_str(&read_stdout(&mut bundle.runc(&["state"]))).unwrap();
        let [host, address] =
            [1, 2].map(|place| Ipv4Addr::from_bits(TEST_NETWORK.to_bits() + 4 * u32::from(port) + place));
        let container = Self { runc, pid: state["pid"].to_string(), address };
        for line in [
            format!("link add tour{port} type veth peer name eth0 netns {}", container.pid),
            format!("address add {host}/30 dev tour{port}"),
            format!("link set tour{port} up"),
        ] {
            run(Command::new("ip").args(line.split(' ')));
        }
        container.run_in_network(&format!("ip address add {address}/30 dev eth0"));
        container.run_in_network("ip link set eth0 up");
        container
    }

    fn run_in_network(&self, line: &str) -> String {
        read_stdout(Command::new("nsenter").args(["--net", "--target", &self.pid]).args(line.split(' ')))
    }

    /// Tries each port on which anything listens in the container, and returns those that answer from outside.
    async fn open_ports(&self) -> Vec<u16> {
        let table = self.run_in_network("ss --no-header --listening --tcp --numeric");
        let local_address = |row: &str| row.split_whitespace().nth(3).unwrap().parse().unwrap();
        let listeners: Vec<SocketAddr> = table.lines().map(local_address).collect();
        assert!(listeners.len() >= 9, "three nodes have two ports each, and the tour has three:\n{table}");
        let mut open = Vec::new();
        for listener in listeners {
            match TcpStream::connect((self.address, listener.port())).await {
                Ok(_) => open.push(listener.port()),
                Err(error) => {
                    assert_eq!(error.kind(), ErrorKind::ConnectionRefused, "{listener}");
                    assert!(listener.ip().is_loopback(), "{listener}");
                }
            }
        }
        open.sort_unstable();
        open.dedup();
        open
    }

    /// An engine passes Ctrl-C on to the container's first process.
    fn press_ctrl_c(self, bundle: &Bundle) {
        run(bundle.runc(&["kill"]).arg("SIGINT"));
        assert!(ends_with(self.runc, 0).contains("Stopping the nodes"));
    }
}

/// Does what an engine does for `-p 127.0.0.1:PORT:PORT`.
async fn publish(container: Ipv4Addr, port: u16) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await.unwrap();
    tokio::spawn(async move {
        while let Ok((mut outside, _)) = listener.accept().await {
            tokio::spawn(async move {
                let mut inside = TcpStream::connect((container, port)).await?;
                tokio::io::copy_bidirectional(&mut outside, &mut inside).await
            });
        }
    });
}

/// The words after the image's name.
fn documented_arguments(version: &str) -> String {
    let page = std::fs::read_to_string(crate::shipped("../docs/tour.md")).unwrap();
    let start = format!("docker run --rm -p 127.0.0.1:8453:8453 localhost/passquorum:{version} ");
    let arguments = page.lines().find_map(|line| line.strip_prefix(&start));
    arguments.unwrap_or_else(|| panic!("docs/tour.md has no line that begins with: {start}")).to_owned()
}

async fn send(browser: &Browser, entries: &[(&str, &str)], then: &str) {
    for (field, value) in entries {
        browser.fill(field, value).await.unwrap();
    }
    browser.submit().await.unwrap();
    browser.wait_for_text(then).await.unwrap();
}

/// Loads the guide until it has an element, and returns the element's text.
async fn guide_shows(browser: &Browser, guide: &str, css: &str) -> String {
    let shown = || async {
        browser.open(guide).await.unwrap();
        browser.texts(css).await.ok()?.into_iter().next()
    };
    wait::until(css, crate::LIMIT, shown).await.unwrap()
}

async fn reset_a_password_and_restart_a_node(browser: &Browser, guide: &str) {
    let code = guide_shows(browser, guide, ".app-code").await;
    browser.open(&format!("{guide}/self-service/start/forgot-password")).await.unwrap();
    send(browser, &[("Your user name", "alice")], "Confirm that it is you").await;
    send(browser, &[("code", &code)], "Choose a new password").await;
    let new = "Tour-Passphrase-77";
    send(browser, &[("New password", new), ("New password again", new)], "Your password has been changed")
        .await;
    assert!(guide_shows(browser, guide, ".wiki-change").await.contains("alice"));
    guide_shows(browser, guide, ".email").await;
    let emails = browser
        .execute("return [...document.querySelectorAll('.letter')].map(one => one.textContent).join(' ')");
    let emails = emails.await.unwrap();
    let links: Vec<_> =
        emails.as_str().unwrap().split_whitespace().filter(|word| word.contains("://")).collect();
    assert!(!links.is_empty() && links.iter().all(|link| link.starts_with(guide)), "{emails}");

    // The list may be refreshed between finding its button and pressing it, so a script does both at once.
    browser.execute("document.querySelector(\"[aria-label='Kill node-3']\").click()").await.unwrap();
    browser.wait_for_text("Stopped").await.unwrap();
    browser.execute("document.querySelector(\"[aria-label='Start node-3']\").click()").await.unwrap();
    let is_back = || async { (browser.text().await.ok()?.matches("Follower").count() == 2).then_some(()) };
    wait::until("the guide shows two followers", crate::LIMIT, is_back).await.unwrap();
}

#[tokio::test]
async fn the_tour_works_from_outside_its_container_which_opens_only_the_guide_and_only_when_asked() {
    let _guard = crate::TURN.lock().await;
    let folder = tempfile::tempdir().unwrap();
    let bundle = Bundle::build(folder.path());

    let closed = TourContainer::start(&bundle, "demo --tour", ports::block(1).unwrap()).await;
    assert_eq!(closed.open_ports().await, [0_u16; 0]);
    closed.press_ctrl_c(&bundle);

    let port = ports::block(1).unwrap();
    let container = TourContainer::start(&bundle, &documented_arguments(&bundle.version), port).await;
    assert_eq!(container.open_ports().await, [port]);

    let direct = format!("{}:{port}", container.address);
    let client = https::builder(Trust::Anyone).unwrap().no_proxy().timeout(crate::LIMIT).build().unwrap();
    for (host, status) in
        [(format!("localhost:{port}"), 200), (direct.clone(), 403), (format!("other.example:{port}"), 403)]
    {
        for path in ["/", "/self-service/"] {
            let response = client.get(format!("http://{direct}{path}")).header("host", &host).send().await;
            assert_eq!(response.unwrap().status(), status, "{host}{path}");
        }
    }

    publish(container.address, port).await;
    let browser = Browser::start(folder.path(), Viewport::Desktop, Scripts::Allowed).await.unwrap();
    reset_a_password_and_restart_a_node(&browser, &format!("http://localhost:{port}")).await;
    browser.stop().await.unwrap();
    container.press_ctrl_c(&bundle);
}
