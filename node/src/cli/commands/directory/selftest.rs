//! `directory selftest`: has the node test the domain, prints each result as it arrives, and writes the report.

use super::super::profiles::progress::LineBuffer;
use super::super::{CliError, answer, confirm, connection_of, data_dir, log, plain, secret_input};
use crate::cli::args::SelftestArgs;
use crate::cli::client::LocalClient;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{SelfTestOutcome, SelfTestResult};
use secrecy::ExposeSecret as _;
use serde::Deserialize;
use serde_json::json;
use std::fs::File;
use std::io::Write as _;

#[derive(Deserialize)]
struct SelfTestEvent {
    result: Option<SelfTestResult>,
    done: bool,
}

pub(super) async fn run(args: SelftestArgs) -> Result<(), CliError> {
    let SelftestArgs { output, alias, ou, account, controller, report, yes } = args;
    let client = LocalClient::of(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = connection_of(&config, &alias)?;
    if !yes {
        log(&format!(
            "On each controller this creates 9 users and 3 groups named pqtest-… in {}, locks one of the users by wrong passwords, and \
             deletes them all. It changes no other object.",
            plain(ou.as_str())
        ));
        confirm::by_name("the connection's alias", &alias, "--yes")?;
    }
    let password =
        secret_input::line(&format!("The password of {}, then Enter (it is not shown):", plain(&account)))?;
    if password.expose_secret().is_empty() {
        return Err(CliError::usage(format!("enter the password of {} on standard input", plain(&account))));
    }
    let unwritable =
        |path: &std::path::Path, error| CliError::usage(format!("cannot write {}: {error}", path.display()));
    let report =
        report.map(|path| File::create(&path).map_err(|error| unwritable(&path, error))).transpose()?;

    let asked = json!({ "ou": ou, "account": account, "password": password.expose_secret(), "controllers": controller });
    let mut results = Vec::new();
    let path = format!("/api/v1/connections/{}/selftest", connection.id);
    let ended = follow(&client, &path, &asked, &mut results, !output.json).await;
    if let Some(mut file) = report {
        file.write_all(anonymous(&results, ended.is_ok()).as_bytes())?;
    }
    ended?;
    answer(&if output.json { json!({ "results": results }).to_string() } else { summary(&results) })?;
    let Some(first) = results.iter().find(|result| result.outcome == SelfTestOutcome::Failed) else {
        return Ok(());
    };
    Err(CliError::failed(format!(
        "the self-test failed, first at `{}`: {}\nIf the access account lacks a right in the OU, `passquorum directory check --ou` names it.",
        plain(&first.check),
        plain(&first.observed)
    )))
}

async fn follow(
    client: &LocalClient,
    path: &str,
    asked: &serde_json::Value,
    results: &mut Vec<SelfTestResult>,
    prints: bool,
) -> Result<(), CliError> {
    let mut download = client.stream(path, asked).await?;
    let mut lines = LineBuffer::default();
    while let Ok(Some(piece)) = download.piece().await {
        for SelfTestEvent { result, done } in lines.take(&piece)? {
            if done {
                return Ok(());
            }
            let Some(result) = result else { continue };
            if prints {
                answer(&plain_lines(&rows(results.last(), &result, &result.controller, &result.observed)))?;
            }
            results.push(result);
        }
    }
    Err(CliError::not_now(
        "the connection to the node ended early; run the command again, which also deletes what is left in the OU",
    ))
}

fn plain_lines(rows: &[String]) -> String {
    rows.iter().map(|row| plain(row)).collect::<Vec<_>>().join("\n")
}

/// The result's row, behind a heading if it is the first of its controller.
fn rows(
    before: Option<&SelfTestResult>,
    result: &SelfTestResult,
    controller: &str,
    observed: &str,
) -> Vec<String> {
    let row = |outcome: &str, check: &str, expected: &str, observed: &str| {
        format!("  {outcome:8} {check:19} {expected:50} {observed}")
    };
    let mut rows = Vec::new();
    if before.is_none_or(|before| before.controller != result.controller) {
        rows.push(if result.controller.is_empty() { "the domain" } else { controller }.to_owned());
        rows.extend(before.is_none().then(|| row("result", "check", "expected", "observed")));
    }
    let outcome = match result.outcome {
        SelfTestOutcome::Passed => "passed",
        SelfTestOutcome::Failed => "FAILED",
        SelfTestOutcome::Skipped => "skipped",
    };
    rows.push(row(outcome, &result.check, &result.expected, observed));
    rows
}

fn count(results: &[SelfTestResult], outcome: SelfTestOutcome) -> usize {
    results.iter().filter(|result| result.outcome == outcome).count()
}

fn summary(results: &[SelfTestResult]) -> String {
    let [passed, failed, skipped] =
        [SelfTestOutcome::Passed, SelfTestOutcome::Failed, SelfTestOutcome::Skipped]
            .map(|outcome| count(results, outcome));
    format!("{passed} passed, {failed} failed, {skipped} skipped")
}

/// The table with numbers for the controllers, and without any other name.
fn anonymous(results: &[SelfTestResult], is_complete: bool) -> String {
    let mut lines = vec![format!("passquorum {} directory selftest", env!("CARGO_PKG_VERSION"))];
    let mut controllers = Vec::new();
    let mut before = None;
    for result in results {
        let known = controllers.iter().position(|known| *known == &result.controller);
        let place = known.unwrap_or(controllers.len());
        controllers.extend(known.is_none().then_some(&result.controller));
        lines.extend(rows(
            before,
            result,
            &format!("controller {}", place + 1),
            &result.observed_without_names(),
        ));
        before = Some(result);
    }
    lines.push(if is_complete { summary(results) } else { "the test did not run to its end".to_owned() });
    plain_lines(&lines) + "\n"
}
