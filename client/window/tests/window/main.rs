//! The link and the window on the real LightDM with its GTK greeter. These tests need root.

#![expect(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing, reason = "tests fail by panicking")]

mod locked;
mod screen;
mod servers;

use std::process::Command;

use screen::{GREETER, LINK, Screen, WINDOW, create_ca, link};
use serde_json::json;
use servers::{MARK, Server};

const PAGE: &str = include_str!("page.html");
const FRESH: &str = "/saw/fresh/en";

fn plain_page() -> String {
    PAGE.replace("CELLS", "")
}

#[test]
fn the_greeter_keeps_the_keyboard_and_gets_it_back_and_a_closed_window_leaves_nothing() {
    let authority = create_ca();
    let site = Server::site(&authority, &plain_page(), "");
    let screen = Screen::start(&authority, &site.url("/logon/"), &[]);
    screen.until("the link appears", || screen.shows(&[GREETER, LINK]));
    assert!(screen.has_keyboard(GREETER));

    screen.open();
    screen.until("the page loads", || site.count(FRESH) == 1);
    screen.act("key s e c r e t ctrl+a ctrl+c End ctrl+v period");
    screen.until("the page pastes what it copied", || site.count("/saw/typed/secretsecret.") == 1);
    screen.point(WINDOW, (600, 22), "click 1");
    screen.until_closed();
    screen.save("link");

    screen.open();
    screen.until("the page loads without its cookie", || site.count(FRESH) == 2);
    screen.act("key ctrl+v x period");
    screen.until("the clipboard is empty", || site.count("/saw/typed/x.") == 1);
    screen.escape();
    assert_eq!(screen.files_with(MARK), "");
    screen.log_on(|| ());
}

#[test]
fn the_window_runs_without_privileges_and_ends_with_the_greeter() {
    let authority = create_ca();
    let site = Server::site(&authority, &plain_page(), "");
    let screen = Screen::start(&authority, &site.url("/logon/"), &[]);
    let ours = || {
        let is_ours = |name: &str| name.starts_with("passquorum") || name.starts_with("WebKit");
        screen.processes().into_iter().filter(|[_, name, _]| is_ours(name)).collect::<Vec<_>>()
    };
    screen.log_on(|| {
        screen.open();
        screen.until("the page loads", || site.count(FRESH) == 1);
        let running = ours();
        assert!(running.iter().all(|[user, ..]| user == "lightdm"), "{running:?}");
        let namespace = |of: &str| running.iter().find(|[_, name, _]| name == of).unwrap()[2].clone();
        let is_sandboxed = namespace("WebKitWebProcess") != namespace("passquorum-window");
        assert_eq!(is_sandboxed, screen.logged("without its sandbox") == 0);
    });
    screen.until("nothing is left over the session", || screen.windows().is_empty() && ours().is_empty());
}

#[test]
fn the_link_waits_for_a_slow_greeter_and_takes_the_first_click() {
    let broken = Server::broken();
    let screen = Screen::start_without_greeter(&create_ca(), &broken.url("/"), &[]);
    screen.until("the link starts", || screen.logged("waits for the greeter") > 0 || screen.shows(&[LINK]));
    assert_eq!(screen.windows(), [""; 0]);
    screen.start_greeter();
    screen.open();
    screen.escape();
    assert_eq!(screen.logged("has not taken the keyboard"), 0);
}

#[test]
fn a_greeter_that_never_takes_the_keyboard_still_gets_the_link() {
    let screen = Screen::start_without_greeter(&create_ca(), "https://localhost/", &[]);
    screen.until_logged("has not taken the keyboard");
    screen.until("the link appears", || screen.shows(&[LINK]));
}

#[test]
fn idle_window_closes() {
    let authority = create_ca();
    let site = Server::site(&authority, &plain_page(), "");
    let screen = Screen::start(&authority, &site.url("/logon/"), &[("RIG_IDLE", "1")]);
    screen.click_link();
    screen.until_logged("without input");
    screen.until_closed();
}

#[test]
fn the_window_explains_a_site_that_it_cannot_reach_or_trust_and_takes_the_proxy_of_the_moment() {
    let (authority, other_ca) = (create_ca(), create_ca());
    let other = Server::broken();
    let site = Server::site(&authority, &plain_page(), &other.url("/"));
    let broken = Server::broken();
    let screen = Screen::start(&authority, &broken.url("/logon/"), &[]);
    screen.open();
    screen.until_logged("cannot load the site");
    screen.save("unreachable");

    screen.act("key Return");
    screen.until("the window tries again", || screen.logged("cannot load the site") == 2);
    screen.escape();

    screen.set_link(
        &json!({"url": site.url("/logon/"), "text": "Help", "proxy": format!("127.0.0.1:{}", broken.port)}),
    );
    screen.open();
    screen.until_logged("check the network and the proxy");
    screen.until("the window shows no empty page", || screen.logged("cannot load the site") == 3);
    screen.escape();

    let untrusted = Server::site(&other_ca, &plain_page(), "");
    screen.set_link(&link(&untrusted.url("/logon/")));
    screen.open();
    screen.until_logged("certificate is not trusted");
    screen.save("untrusted");
    screen.escape();
    assert_eq!(untrusted.count("/logon/"), 0);

    screen.set_link(&link(&site.url("/away")));
    screen.open();
    screen.until_logged("leads to another origin");
    screen.escape();
    assert_eq!(other.log(), [""; 0]);

    let proxy = Server::proxy(site.port);
    let through = format!("http://127.0.0.1:{}", proxy.port);
    screen.set_link(&json!({"url": site.url("/logon/"), "text": "Help", "proxy": through}));
    screen.open();
    screen.until("the page loads", || site.count(FRESH) == 1);
    assert!(proxy.count(&format!("localhost:{}", site.port)) > 0);
}

#[test]
fn the_window_and_the_site_use_the_language_of_the_screen() {
    let authority = create_ca();
    let site = Server::site(&authority, &plain_page(), "");
    let broken = Server::broken();
    let screen = Screen::start(&authority, &site.url("/logon/"), &[("RIG_LANG", "ar_EG.UTF-8")]);
    screen.open();
    screen.until("the page loads in Arabic", || site.count("/saw/fresh/ar-EG") == 1);
    // From right to left, the button that closes is on the left.
    screen.point(WINDOW, (40, 22), "click 1");
    screen.until_closed();
    screen.set_link(&json!({"url": broken.url("/"), "text": "نسيت كلمة المرور"}));
    screen.open();
    screen.until_logged("cannot load the site");
    screen.save("unreachable-ar");
}

#[test]
fn users_log_on_when_the_package_is_gone_and_lightdm_still_has_its_setting() {
    Screen::start(&create_ca(), "", &[("RIG_WINDOW", "")]).log_on(|| ());
}

#[test]
fn the_program_refuses_to_run_as_root() {
    let mut program = Command::new(env!("CARGO_BIN_EXE_passquorum-window"));
    let output = program.args(["open", &std::process::id().to_string(), "1"]).env_clear().output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("must not run as root"));
    assert!(!output.status.success());
}
