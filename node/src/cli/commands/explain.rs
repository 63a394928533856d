//! `policy explain`: shows which policy serves a user and why, and whether they can reset their password.

use super::{CliError, answer, data_dir, plain};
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
        standing: Option<SummaryText>,
        policies: Vec<ExplainedPolicy>,
        verdict: Option<SummaryText>,
    },
}

/// A node of an earlier release sends none.
#[derive(Deserialize)]
struct SummaryText {
    text: String,
}

#[derive(Deserialize)]
struct ExplainedPolicy {
    name: String,
    why: String,
    serves: bool,
}

pub(super) async fn run(args: &ExplainArgs) -> Result<(), CliError> {
    let ExplainArgs { output, user } = args;
    let client = LocalClient::of(data_dir(&output.local.dir)?);
    let body = json!({ "name": user });
    let told: Value = client.post("/api/v1/users/explain", &body).await?;
    if output.json {
        return answer(&told.to_string());
    }
    match serde_json::from_value(told)
        .map_err(|error| CliError::not_now(format!("the node's answer cannot be read: {error}")))?
    {
        ExplainResult::NotFound => Err(CliError::not_now("no user of a domain has this name")),
        ExplainResult::Several => Err(CliError::not_now(
            "more than one user has this name; use DOMAIN\\name or the user principal name",
        )),
        ExplainResult::One { dn, domain, standing, policies, verdict } => {
            answer(&format!("{} in {}", plain(&dn), plain(&domain)))?;
            if let Some(standing) = standing {
                answer(&format!("standing: {}", plain(&standing.text)))?;
            }
            for (place, policy) in (1..).zip(&policies) {
                answer(&format!("{place}. {}: {}", plain(&policy.name), plain(&policy.why)))?;
            }
            if !policies.iter().any(|policy| policy.serves) {
                answer("no policy serves this user")?;
            }
            verdict.map_or(Ok(()), |verdict| answer(&plain(&verdict.text)))
        }
    }
}
