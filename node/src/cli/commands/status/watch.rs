//! `status --watch`: refreshes the status each second until Ctrl-C. A terminal shows it in place, on its alternate
//! screen. Without a terminal, and with `--json`, each refresh adds lines.
//!
//! If the node does not answer, the view shows that and continues.

use super::{fetch_notices, render, render_json, severity_label};
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, print_line};
use crate::server::supervise;
use crate::telemetry::health::NodeStatus;
use passquorum_domain::projections::findings::Severity;
use serde_json::json;
use std::io::{IsTerminal as _, Write as _};
use std::time::Duration;

const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

pub(super) async fn run(client: &LocalClient, as_json: bool) -> Result<(), CliError> {
    let stop = supervise::stop_signal()?;
    tokio::pin!(stop);
    let screen = (!as_json && std::io::stdout().is_terminal()).then(AlternateScreen::enter).transpose()?;
    // Once only, since they may cost requests to the directories.
    let notices = fetch_notices(client).await;
    loop {
        let result = client.get::<NodeStatus>("/status").await;
        let result = result.map(|status| NodeStatus { notices: notices.clone(), ..status });
        match (&screen, as_json) {
            (_, true) => print_line(&match result {
                Ok(status) => render_json(&status)?,
                Err(error) => json!({ "error": error.to_string() }).to_string(),
            })?,
            (Some(screen), _) => {
                screen.draw(&result.map_or_else(|error| error.to_string(), |status| render(&status)))?
            }
            (None, _) => {
                print_line(&result.map_or_else(|error| error.to_string(), |status| render(&status)))?
            }
        }
        tokio::select! {
            _ = &mut stop => return Ok(()),
            () = tokio::time::sleep(REFRESH_INTERVAL) => {}
        }
    }
}

/// The terminal's alternate screen. When it closes, the earlier contents are back (xterm control sequences).
struct AlternateScreen {
    colours: bool,
}

impl AlternateScreen {
    fn enter() -> std::io::Result<Self> {
        write_stdout("\x1b[?1049h\x1b[?25l")?;
        // See no-color.org.
        Ok(Self { colours: std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty()) })
    }

    fn draw(&self, view: &str) -> std::io::Result<()> {
        let mut frame = String::from("\x1b[H");
        for line in view.lines() {
            let colour = if self.colours { line_colour(line) } else { "" };
            frame.push_str(colour);
            frame.extend(line.chars().filter(|c| !c.is_control()));
            frame.push_str("\x1b[0m\x1b[K\r\n");
        }
        frame.push_str("\x1b[J\r\nCtrl-C ends");
        write_stdout(&frame)
    }
}

impl Drop for AlternateScreen {
    fn drop(&mut self) {
        // The terminal is gone, so this cannot be reported.
        let _ = write_stdout("\x1b[?25h\x1b[?1049l");
    }
}

fn line_colour(line: &str) -> &'static str {
    let has_label = |severity| line.starts_with(severity_label(severity));
    if has_label(Severity::Bad) || line.contains("quorum NO") {
        "\x1b[1;31m"
    } else if has_label(Severity::Warning) {
        "\x1b[1;33m"
    } else if line.contains("  leader ") && !line.starts_with("leader") {
        "\x1b[1m"
    } else {
        ""
    }
}

fn write_stdout(text: &str) -> std::io::Result<()> {
    let mut out = std::io::stdout();
    out.write_all(text.as_bytes())?;
    out.flush()
}
