//! `user policy`: shows which policy serves a user and why, and whether they can reset their password.

use super::{CliError, data_dir, escape_controls, print_line};
use crate::cli::args::ExplainArgs;
use crate::cli::client::LocalClient;
use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Deserialize)]
#[serde(tag = "found", rename_all = "snake_case")]
enum ExplainResult {
    #[serde(rename = "nobody")]
    NotFound,
    Several,
    One {
        dn: String,
        domain: String,
        #[serde(default)]
        account_locked: bool,
        standing: SummaryText,
        policies: Vec<ExplainedPolicy>,
        verdict: VerdictText,
    },
}

#[derive(Deserialize)]
struct SummaryText {
    text: String,
}

#[derive(Deserialize)]
struct VerdictText {
    text: String,
    invitation: Option<String>,
}

#[derive(Deserialize)]
struct ExplainedPolicy {
    name: String,
    why: String,
    serves: bool,
}

pub(super) async fn run(args: &ExplainArgs) -> Result<(), CliError> {
    let ExplainArgs { output, user } = args;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let body = json!({ "name": user });
    let response: Value = client.post("/api/v1/users/explain", &body).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    print_explanation(response)
}

pub(super) fn print_explanation(response: Value) -> Result<(), CliError> {
    match serde_json::from_value(response)
        .map_err(|error| CliError::unavailable(format!("the node's answer cannot be read: {error}")))?
    {
        ExplainResult::NotFound => Err(CliError::unavailable("no user of a domain has this name")),
        ExplainResult::Several => Err(CliError::unavailable(
            "more than one user has this name; use DOMAIN\\name or the user principal name",
        )),
        ExplainResult::One { dn, domain, account_locked, standing, policies, verdict } => {
            print_line(&format!("{} in {}", escape_controls(&dn), escape_controls(&domain)))?;
            print_line(&format!("standing: {}", escape_controls(&standing.text)))?;
            if account_locked {
                print_line("the domain has locked the account")?;
            }
            for (position, policy) in (1..).zip(&policies) {
                print_line(&format!(
                    "{position}. {}: {}",
                    escape_controls(&policy.name),
                    escape_controls(&policy.why)
                ))?;
            }
            if !policies.iter().any(|policy| policy.serves) {
                print_line("no policy serves this user")?;
            }
            if let Some(invitation) = verdict.invitation {
                print_line(&escape_controls(&invitation))?;
            }
            print_line(&escape_controls(&verdict.text))
        }
    }
}
