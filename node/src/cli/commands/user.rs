//! `user`: everything about one user.

use super::profiles::methods::{self, print_credentials};
use super::{
    CliError, contacts, data_dir, escape_controls, explain, passwords, person, print_line, print_response,
    print_result, profiles,
};
use crate::cli::args::{ExplainArgs, ProfilesCommand, UnlockArgs, UserCommand};
use crate::cli::client::LocalClient;
use passquorum_sites_engine::helpdesk::unattended_unlock::UnlockedAccount;
use serde_json::{Value, json};

pub(super) async fn run(command: UserCommand) -> Result<(), CliError> {
    match command {
        UserCommand::Show(args) => show(&args).await,
        UserCommand::Policy(args) => explain::run(&args).await,
        UserCommand::PasswordRules(args) => passwords::explain(&args).await,
        UserCommand::Unlock(args) => unlock(&args).await,
        UserCommand::Methods(command) => methods::run(command).await,
        UserCommand::ImportContacts(args) => contacts::import(&args).await,
        UserCommand::ForgetClaim(args) => forget_claim(&args).await,
        UserCommand::Person(command) => person::run(command).await,
        UserCommand::EraseHistory(args) => person::erase("/api/v1/history/erase", &args).await,
        UserCommand::Profiles(ProfilesCommand::Migrate(args)) => profiles::migrate(&args).await,
        UserCommand::Profiles(ProfilesCommand::Unregister(args)) => profiles::unregister(&args).await,
        UserCommand::Profiles(ProfilesCommand::Import(args)) => profiles::import(&args).await,
    }
}

async fn unlock(UnlockArgs { output, user, ticket }: &UnlockArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let response = client.post("/api/v1/users/unlock", &json!({ "name": user, "ticket": ticket })).await?;
    print_response(output, response, |UnlockedAccount { user, was_locked }| {
        Ok(vec![format!("{user} {}", if was_locked { "is unlocked" } else { "was not locked" })])
    })
}

async fn forget_claim(ExplainArgs { output, user }: &ExplainArgs) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let body = json!({ "name": user }).to_string().into_bytes();
    client.send(http::Method::POST, "/api/v1/users/forget-claim", &[], body).await?;
    let text = format!("the claimed role of {} is forgotten", escape_controls(user));
    print_result(output.json, &json!({ "user": user }), &text)
}

async fn show(ExplainArgs { output, user }: &ExplainArgs) -> Result<(), CliError> {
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
