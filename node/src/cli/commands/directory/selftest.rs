//! `directory selftest`: has the node test the domain, prints each result as it arrives, and writes the report.

use super::super::profiles::progress::LineBuffer;
use super::super::{
    CliError, confirm, data_dir, eprint_line, escape_controls, find_connection, print_line, secret_input,
};
use crate::cli::args::SelftestArgs;
use crate::cli::client::LocalClient;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::ports::{SelfTestOutcome, SelfTestResult};
use passquorum_sites::api::types::SelfTestLine;
use secrecy::ExposeSecret as _;
use serde_json::json;
use std::fs::File;
use std::io::Write as _;

pub(super) async fn run(args: SelftestArgs) -> Result<(), CliError> {
    let SelftestArgs { output, alias, ou, account, controller, report, yes } = args;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = find_connection(&config, alias.as_deref())?;
    if !yes {
        eprint_line(&format!(
            "On each controller this creates 9 users and 3 groups named pqtest-… in {}, locks one of the users by wrong passwords, and \
             deletes them all. It changes no other object.",
            escape_controls(ou.as_str())
        ));
        confirm::require_name("the connection's alias", &connection.alias, "--yes")?;
    }
    let password = secret_input::read_line(&format!(
        "The password of {}, then Enter (it is not shown):",
        escape_controls(&account)
    ))?;
    if password.expose_secret().is_empty() {
        return Err(CliError::usage(format!(
            "enter the password of {} on standard input",
            escape_controls(&account)
        )));
    }
    let unwritable =
        |path: &std::path::Path, error| CliError::usage(format!("cannot write {}: {error}", path.display()));
    let report =
        report.map(|path| File::create(&path).map_err(|error| unwritable(&path, error))).transpose()?;

    let request = json!({ "ou": ou, "account": account, "password": password.expose_secret(), "controllers": controller });
    let mut results = Vec::new();
    let path = format!("/api/v1/connections/{}/selftest", connection.id);
    let stream_result = stream_results(&client, &path, &request, &mut results, !output.json).await;
    if let Some(mut file) = report {
        file.write_all(render_anonymized(&results, stream_result.is_ok()).as_bytes())?;
    }
    stream_result?;
    print_line(&if output.json {
        json!({ "results": results }).to_string()
    } else {
        format_summary(&results)
    })?;
    let Some(first) = results.iter().find(|result| result.outcome == SelfTestOutcome::Failed) else {
        return ensure_any_passed(&results);
    };
    Err(CliError::failed(format!(
        "the self-test failed, first at `{}`: {}\nIf the service account lacks a right in the OU, `passquorum directory check --ou` names it.",
        escape_controls(&first.check),
        escape_controls(&first.observed)
    )))
}

fn ensure_any_passed(results: &[SelfTestResult]) -> Result<(), CliError> {
    if count_outcome(results, SelfTestOutcome::Passed) > 0 {
        return Ok(());
    }
    let reason = results.first().map_or("no check ran", |result| result.observed.as_str());
    Err(CliError::failed(format!(
        "the self-test tested nothing: {}\nAdd a writable server to the connection, or name one with --controller.",
        escape_controls(reason)
    )))
}

async fn stream_results(
    client: &LocalClient,
    path: &str,
    request: &serde_json::Value,
    results: &mut Vec<SelfTestResult>,
    should_print: bool,
) -> Result<(), CliError> {
    let mut download = client.stream_post(path, request).await?;
    let mut lines = LineBuffer::default();
    while let Ok(Some(chunk)) = download.next_chunk().await {
        for SelfTestLine { result, done } in lines.push_chunk(&chunk)? {
            if done {
                return Ok(());
            }
            let Some(result) = result else { continue };
            if should_print {
                print_line(&join_escaped(&format_rows(
                    results.last(),
                    &result,
                    &result.controller,
                    &result.observed,
                )))?;
            }
            results.push(result);
        }
    }
    Err(CliError::unavailable(
        "the connection to the node ended early; run the command again, which also deletes what is left in the OU",
    ))
}

fn join_escaped(rows: &[String]) -> String {
    rows.iter().map(|row| escape_controls(row)).collect::<Vec<_>>().join("\n")
}

/// The result's row, behind a heading if it is the first of its controller.
fn format_rows(
    previous: Option<&SelfTestResult>,
    result: &SelfTestResult,
    controller: &str,
    observed: &str,
) -> Vec<String> {
    let row = |outcome: &str, check: &str, expected: &str, observed: &str| {
        format!("  {outcome:8} {check:19} {expected:50} {observed}")
    };
    let mut rows = Vec::new();
    if previous.is_none_or(|previous| previous.controller != result.controller) {
        rows.push(if result.controller.is_empty() { "the domain" } else { controller }.to_owned());
        rows.extend(previous.is_none().then(|| row("result", "check", "expected", "observed")));
    }
    let outcome = match result.outcome {
        SelfTestOutcome::Passed => "passed",
        SelfTestOutcome::Failed => "FAILED",
        SelfTestOutcome::Skipped => "skipped",
    };
    rows.push(row(outcome, &result.check, &result.expected, observed));
    rows
}

fn count_outcome(results: &[SelfTestResult], outcome: SelfTestOutcome) -> usize {
    results.iter().filter(|result| result.outcome == outcome).count()
}

fn format_summary(results: &[SelfTestResult]) -> String {
    let [passed, failed, skipped] =
        [SelfTestOutcome::Passed, SelfTestOutcome::Failed, SelfTestOutcome::Skipped]
            .map(|outcome| count_outcome(results, outcome));
    format!("{passed} passed, {failed} failed, {skipped} skipped")
}

/// The table with numbers for the controllers, and without any other name.
fn render_anonymized(results: &[SelfTestResult], is_complete: bool) -> String {
    let mut lines = vec![format!("passquorum {} directory selftest", env!("CARGO_PKG_VERSION"))];
    let mut controllers = Vec::new();
    let mut previous = None;
    for result in results {
        let position = controllers.iter().position(|name| *name == &result.controller);
        let index = position.unwrap_or(controllers.len());
        controllers.extend(position.is_none().then_some(&result.controller));
        lines.extend(format_rows(
            previous,
            result,
            &format!("controller {}", index + 1),
            &result.observed_without_names(),
        ));
        previous = Some(result);
    }
    lines.push(if is_complete {
        format_summary(results)
    } else {
        "the test did not run to its end".to_owned()
    });
    join_escaped(&lines) + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_selftest_that_skips_every_check_fails_with_the_reason() {
        let skipped = SelfTestResult {
            controller: "dc1".to_owned(),
            check: "set-up".to_owned(),
            outcome: SelfTestOutcome::Skipped,
            expected: String::new(),
            observed: "the controller is read-only".to_owned(),
        };
        let passed = SelfTestResult { outcome: SelfTestOutcome::Passed, ..skipped.clone() };
        ensure_any_passed(&[skipped.clone(), passed]).unwrap();
        let error = ensure_any_passed(&[skipped]).unwrap_err();
        assert!(error.message.contains("tested nothing: the controller is read-only"), "{error:?}");
    }
}
