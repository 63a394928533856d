//! `doctor`: explains the codes of errors and findings, and what to do about them. With `--check` it looks for what is wrong.

mod backup;
mod check;
pub(super) mod directory;
mod email;
mod host;
mod report;
mod request;

use super::{CliError, CliExitCode, data_dir, eprint_line, print_line, print_result};
use crate::cli::args::DoctorArgs;
use passquorum_domain::projections::findings::FindingCode;
use passquorum_domain::types::error_code::ErrorCode;
use serde_json::{Value, json};

const FINDINGS_PAGE: &str = include_str!("../../../../docs/findings.md");
const MAX_TYPOS: usize = 3;

pub(super) async fn run(args: &DoctorArgs) -> Result<CliExitCode, CliError> {
    if !args.check {
        return explain(args).map(|()| CliExitCode::Success);
    }
    let report = check::run(&data_dir(&args.local.dir)?).await;
    print_line(&if args.json { report.to_json().to_string() } else { report.to_text() })?;
    Ok(report.exit_code())
}

fn explain(args: &DoctorArgs) -> Result<(), CliError> {
    let Some(query) = args.code.as_ref().or(args.explain.as_ref()) else {
        let codes = Value::from_iter(ErrorCode::ALL.iter().map(|code| (code.as_str(), code.meaning())));
        let lines: Vec<_> = ErrorCode::ALL.iter().map(|code| format!("{code}: {}", code.meaning())).collect();
        print_result(args.json, &codes, &lines.join("\n"))?;
        eprint_line(
            "\nWhat to do about a code: passquorum doctor CODE. What is wrong with the realm now: passquorum status; with \
             a domain: passquorum directory check --domain ALIAS",
        );
        return Ok(());
    };
    let name = query.trim().to_lowercase();
    let error = ErrorCode::ALL.iter().find(|code| code.as_str().eq_ignore_ascii_case(&name));
    let text = error.map(|code| format!("{code}\n{}\n{}", code.meaning(), code.remedy()));
    if let Some((code, explanation)) =
        text.or_else(|| explain_finding(&name)).as_ref().and_then(|text| text.split_once('\n'))
    {
        let result = json!({ "code": code, "explanation": explanation });
        return print_result(args.json, &result, &format!("{code}\n{explanation}"));
    }
    let hint = closest_code(&name).map(|code| format!(" (did you mean {code}?)")).unwrap_or_default();
    Err(CliError::usage(format!(
        "there is no code {query}{hint}; `passquorum doctor` lists the error codes, and `passquorum doctor --check` checks this host"
    )))
}

/// Only the manual has a cause and a fix that hold for every finding of a code.
fn explain_finding(name: &str) -> Option<String> {
    let code = FindingCode::ALL.iter().find(|code| code.as_str() == name)?;
    let first_cell = format!("| `{code}` | ");
    let row = FINDINGS_PAGE.lines().find_map(|line| line.strip_prefix(&first_cell))?;
    let row = row.replace("](", " (manual: ").replace(" [", " ");
    let (cause, fix) = row.trim_end_matches([' ', '|']).split_once(" | ")?;
    Some(format!("{code}\nCause: {cause}.\n{}\nFix: {fix}.", code.impact()))
}

fn closest_code(name: &str) -> Option<&'static str> {
    let errors = ErrorCode::ALL.iter().map(|code| code.as_str());
    let codes = errors.chain(FindingCode::ALL.iter().map(|code| code.as_str()));
    let (typos, code) = codes.map(|code| (strsim::levenshtein(name, &code.to_lowercase()), code)).min()?;
    (typos <= MAX_TYPOS).then_some(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_finding_is_explained() {
        for code in FindingCode::ALL {
            assert!(explain_finding(code.as_str()).is_some(), "{code}");
        }
        assert!(explain_finding("voter-count").unwrap().ends_with("Fix: add voters (manual: nodes.md)."));
    }

    #[test]
    fn only_a_similar_code_is_suggested() {
        assert_eq!(closest_code("pq-no-qorum"), Some("PQ-NO-QUORUM"));
        assert_eq!(closest_code("voter_count"), Some("voter-count"));
        assert_eq!(closest_code("something else"), None);
    }
}
