//! Which Chromium the tests start, and with which options.

use std::path::Path;

use serde_json::{Value, json};

/// Debian's script in `/usr/bin` would leave the program running when the driver ends it.
const SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChromiumBuild {
    /// The same engine without the browser's own settings and dialogs. It takes half of the processor time.
    HeadlessShell,
    Full,
    FullWithoutScripts,
}

pub(super) fn capabilities(build: ChromiumBuild, profile: &Path) -> Value {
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
        // 2 is Chromium's "block".
        ChromiumBuild::FullWithoutScripts => {
            json!({ "args": arguments, "prefs": { "profile.managed_default_content_settings.javascript": 2 } })
        }
    };
    json!({
        // Under the other name the driver waits for the shell in vain.
        "browserName": if build == ChromiumBuild::HeadlessShell { "chrome-headless-shell" } else { "chrome" },
        "acceptInsecureCerts": true,
        "goog:loggingPrefs": { "browser": "ALL" },
        "goog:chromeOptions": options,
    })
}
