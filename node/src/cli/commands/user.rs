//! `user`: shows one user's policy, whether they can reset their password, and their methods.

use super::profiles::methods::print_credentials;
use super::{CliError, data_dir, explain, print_line};
use crate::cli::args::ExplainArgs;
use crate::cli::client::LocalClient;
use serde_json::{Value, json};

pub(super) async fn run(ExplainArgs { output, user }: &ExplainArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let body = json!({ "name": user });
    let methods: Value = client.post("/api/v1/methods/list", &body).await?;
    let policy: Value = client.post("/api/v1/users/explain", &body).await?;
    if output.json {
        return print_line(&json!({ "policy": policy, "methods": methods }).to_string());
    }
    explain::print_explanation(policy)?;
    print_line("\nApps, passkeys, phone numbers and recovery codes")?;
    print_credentials(methods, "registered")
}
