//! `status --watch`: refreshes the status each second until Ctrl-C. A terminal shows it in place, on its alternate
//! screen. Without a terminal, and with `--json`, each refresh adds lines.
//!
//! If the node does not answer, the view shows that and continues.

use super::findings::{fetch_status, refresh_notices, severity_label};
use super::{NodeOutage, render, render_json};
use crate::cli::args::StatusArgs;
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, print_line};
use crate::host::data_dir::DataDir;
use crate::server::supervise;
use passquorum_domain::projections::findings::Severity;
use std::io::{IsTerminal as _, Write as _};
use std::time::Duration;

const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

pub(super) async fn run(client: &LocalClient, data: &DataDir, args: &StatusArgs) -> Result<(), CliError> {
    let as_json = args.output.json;
    let stop = supervise::stop_signal()?;
    tokio::pin!(stop);
    let screen = (!as_json && std::io::stdout().is_terminal()).then(AlternateScreen::enter).transpose()?;
    // Once only, since they may cost requests to the directories.
    refresh_notices(client).await;
    let mut outage: Option<(String, NodeOutage)> = None;
    loop {
        let view = match fetch_status(client).await {
            Ok(status) => {
                outage = None;
                if as_json { render_json(&status)? } else { render(&status, args.verbose) }
            }
            Err(error) => {
                // The check reads the whole store, so it is repeated only when the error changes.
                let message = error.to_string();
                outage.take_if(|(previous, _)| *previous != message);
                let (_, current) = outage.get_or_insert_with(|| (message, NodeOutage::new(data, &error)));
                if as_json { current.to_json() } else { current.to_text() }
            }
        };
        match &screen {
            Some(screen) => screen.draw(&view)?,
            None => print_line(&view)?,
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
