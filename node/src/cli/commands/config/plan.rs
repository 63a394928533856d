//! Prints the node's plan of a change, and acts on `--dry-run` and `--fail-on-warning`.

use crate::cli::args::PlanArgs;
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, CliExitCode, eprint_line, escape_controls, print_line};
use passquorum_domain::config::written::write_change;
use passquorum_domain::config::{ConfigChange, FieldDifference, ObjectChange, ObjectDifference};
use passquorum_domain::types::ids::Revision;
use passquorum_sites_engine::configuration::plan::{ChangePlan, ConfigChangeResponse};
use serde_json::{Value, json};

pub(super) const CHANGES_PATH: &str = "/api/v1/config/changes";
pub(in crate::cli::commands) const WARNING_FAILURE: &str =
    "the plan has warnings, so nothing was changed; correct them, or leave out --fail-on-warning";
/// Longer values are cut when they are printed.
const MAX_VALUE_LEN: usize = 100;

impl PlanArgs {
    pub(super) fn needs_dry_run(self) -> bool {
        self.dry_run || self.fail_on_warning
    }
}

pub(super) async fn fetch(
    client: &LocalClient,
    base: Revision,
    change: &ConfigChange,
) -> Result<Value, CliError> {
    Ok(client
        .post(CHANGES_PATH, &json!({ "base": base, "change": write_change(change), "dry_run": true }))
        .await?)
}

/// Takes the answer to a dry run. Returns the exit code if the command ends here, and nothing if it goes on to save.
pub(super) fn review(
    response: &Value,
    args: PlanArgs,
    as_json: bool,
) -> Result<Option<CliExitCode>, CliError> {
    let plan: ChangePlan = serde_json::from_value(response.clone())?;
    let is_clean = plan.warnings.is_empty() && plan.failed_tests.is_empty();
    if is_clean && !args.dry_run {
        return Ok(None);
    }
    let count = match plan.differences.len() {
        0 => "nothing would change".to_owned(),
        1 => "1 object would change".to_owned(),
        count => format!("{count} objects would change"),
    };
    if as_json {
        print_line(&response.to_string())?;
    } else {
        print_line(&format!("{}{count}", format_differences(&plan.differences)))?;
    }
    print_remarks(&plan);
    if args.fail_on_warning && !is_clean {
        return Err(CliError::failed(WARNING_FAILURE));
    }
    Ok(Some(if plan.differences.is_empty() { CliExitCode::Success } else { CliExitCode::Differs }))
}

pub(super) fn print_remarks(plan: &ChangePlan) {
    for (label, texts) in
        [("note", &plan.notes), ("warning", &plan.warnings), ("test failed", &plan.failed_tests)]
    {
        for text in texts {
            eprint_line(&format!("{label}: {}", escape_controls(text)));
        }
    }
}

/// Only the revision goes to standard output, where scripts read it.
pub(super) fn print_saved(
    response: &ConfigChangeResponse,
    suffix: &str,
    as_json: bool,
) -> Result<CliExitCode, CliError> {
    if as_json {
        return print_line(&serde_json::to_string(response)?).map(|()| CliExitCode::Success);
    }
    format_differences(&response.plan.differences).lines().for_each(eprint_line);
    print_remarks(&response.plan);
    print_line(&format!("the configuration is at revision {} now{suffix}", response.revision))?;
    Ok(CliExitCode::Success)
}

/// The differences as text, in whole lines.
pub(in crate::cli::commands) fn format_differences(changes: &[ObjectDifference]) -> String {
    let mut lines = String::new();
    for object in changes {
        let sign = match object.change {
            ObjectChange::Added => '+',
            ObjectChange::Removed => '-',
            ObjectChange::Changed => '~',
        };
        lines.push_str(&format!("{sign} {}\n", escape_controls(&object.object)));
        for field in &object.fields {
            lines.push_str(&format!("    {}\n", format_field(field)));
        }
    }
    lines
}

fn format_field(FieldDifference { field, before, after, .. }: &FieldDifference) -> String {
    let field = escape_controls(field);
    match (before.as_deref().map(quote_truncated), after.as_deref().map(quote_truncated)) {
        (Some(before), Some(after)) => format!("{field}: {before} -> {after}"),
        (None, Some(after)) => format!("{field}: + {after}"),
        (Some(before), None) => format!("{field}: - {before}"),
        (None, None) => field,
    }
}

/// A value in quotes, cut if it is long.
fn quote_truncated(value: &str) -> String {
    let line: String = escape_controls(value).chars().take(MAX_VALUE_LEN).collect();
    match value.chars().count() {
        count if count > MAX_VALUE_LEN => format!("\"{line}…\" ({count} characters)"),
        _ => format!("\"{line}\""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_printed_on_one_line_and_cannot_move_the_cursor() {
        assert_eq!(quote_truncated("CORP\\svc \"x\""), "\"CORP\\svc \"x\"\"");
        assert_eq!(quote_truncated("a\u{1b}[2Jb\nc"), "\"a\\u{1b}[2Jb\\nc\"");
        assert!(quote_truncated(&"é".repeat(500)).ends_with("…\" (500 characters)"));
    }
}
