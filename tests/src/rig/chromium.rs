//! The processes of a browser: which Chromium starts with which options, and how it is cleared for the next test.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;

use super::RigError;
use super::pool::Pool;
use super::process::{self, Group, Output};
use super::webdriver::{Session, field};

/// Headless shells that tests have finished with.
pub static IDLE_BROWSERS: Pool<Chromium> = Pool::empty();

const START: Duration = Duration::from_secs(60);
/// Debian's script in `/usr/bin` would leave the program running when the driver ends it.
const SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChromiumBuild {
    /// The same engine without the browser's own settings and dialogs. It takes half of the processor time.
    HeadlessShell,
    Full,
}

/// ChromeDriver and its browser; both are killed when dropped.
#[derive(Debug)]
pub struct Chromium {
    pub(super) session: Session,
    driver: Option<Group>,
    profile: TempDir,
}

impl Chromium {
    pub(super) async fn start(build: ChromiumBuild) -> Result<Self, RigError> {
        let profile = TempDir::with_prefix("browser-").map_err(RigError::io("the browser's profile"))?;
        let mut command = Command::new("chromedriver");
        command.args(["--port=0", "--allowed-ips=127.0.0.1"]);
        let mut driver = Group::start(command, &profile.path().join("chromedriver.log"), Output::Piped)?;
        let port = driver_port(&mut driver).await?;
        let capabilities = capabilities(build, profile.path());
        let session = Session::create(&format!("http://127.0.0.1:{port}"), capabilities).await?;
        Ok(Self { session, driver: Some(driver), profile })
    }

    /// Leaves one new tab. History, session storage, emulation and authenticators go with the old ones. Other storage
    /// belongs to an origin, and no two tests have the same port.
    pub(super) async fn clear(&mut self) -> Result<(), RigError> {
        let session = &mut self.session;
        let old_tabs = session.get("window/handles").await?;
        let new_tab = session.post("window/new", json!({ "type": "tab" })).await?;
        for tab in old_tabs.as_array().into_iter().flatten() {
            session.post("window", json!({ "handle": tab })).await?;
            session.remove("window").await?;
        }
        session.post("window", json!({ "handle": field(&new_tab, "handle")? })).await?;
        session.post_devtools("Network.clearBrowserCookies", json!({})).await?;
        // Reading the console empties it.
        session.post("se/log", json!({ "type": "browser" })).await?;
        session.disconnect()
    }

    pub(super) async fn stop(mut self) -> Result<(), RigError> {
        self.session.delete().await?;
        if let Some(driver) = self.driver.take() {
            driver.stop().await?;
        }
        process::none_left(self.profile.path()).await
    }
}

impl Drop for Chromium {
    fn drop(&mut self) {
        // Chromium leads a process group of its own and would outlive a driver that was killed.
        drop(self.driver.take());
        for pid in process::naming(self.profile.path()) {
            process::signal(pid, rustix::process::Signal::KILL);
        }
    }
}

fn capabilities(build: ChromiumBuild, profile: &Path) -> Value {
    let arguments = [
        "--headless=new",
        // The tests run as root, where Chromium's own sandbox does not start.
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--disable-dev-shm-usage",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--hide-scrollbars",
        // Each frame of a transition is drawn in software.
        "--force-prefers-reduced-motion",
        // A new frame for each page, a spare process and the pages of the toolbar cost a fifth of its processor time.
        "--disable-features=RenderDocument,SpareRendererForSitePerProcess,WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI",
    ];
    let mut arguments: Vec<String> = arguments.map(str::to_owned).to_vec();
    arguments.push(format!("--user-data-dir={}", profile.join("profile").display()));
    let options = match build {
        ChromiumBuild::HeadlessShell => {
            arguments.extend(
                ["--in-process-gpu", "--enable-features=NetworkServiceInProcess2"].map(str::to_owned),
            );
            // The driver's default would be a file beside the program.
            arguments.push("--enable-logging=stderr".to_owned());
            json!({ "args": arguments, "binary": SHELL })
        }
        ChromiumBuild::Full => json!({ "args": arguments }),
    };
    json!({
        // Under the other name the driver waits for the shell in vain.
        "browserName": if build == ChromiumBuild::HeadlessShell { "chrome-headless-shell" } else { "chrome" },
        "acceptInsecureCerts": true,
        "goog:loggingPrefs": { "browser": "ALL" },
        "goog:chromeOptions": options,
    })
}

/// ChromeDriver chooses a free port and prints it.
async fn driver_port(driver: &mut Group) -> Result<u16, RigError> {
    let Some(output) = driver.take_output() else {
        return Err(RigError::Contract { who: "the rig", answer: "no standard output".to_owned() });
    };
    let lines = tokio::task::spawn_blocking(move || {
        let mut lines = BufReader::new(output).lines().map_while(Result::ok);
        let port = lines.find_map(|line| port_of(&line));
        // What follows is read and dropped, so that the driver never blocks on it.
        std::thread::spawn(move || lines.for_each(drop));
        port
    });
    let port = tokio::time::timeout(START, lines).await.ok().and_then(Result::ok).flatten();
    port.ok_or_else(|| RigError::Contract { who: "ChromeDriver", answer: "it named no port".to_owned() })
}

/// The port in `ChromeDriver was started successfully on port 12345.`
fn port_of(line: &str) -> Option<u16> {
    line.split("successfully on port ").nth(1)?.trim_end_matches('.').parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_drivers_port_is_read_from_its_greeting() {
        assert_eq!(port_of("ChromeDriver was started successfully on port 39471."), Some(39471));
        assert_eq!(port_of("Only local connections are allowed."), None);
    }
}
