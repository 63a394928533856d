//! `directory`: the access account of a domain connection and its rights. The commands for legacy clients are in
//! `legacy`.
//!
//! `set-account` changes the account in one step. The node tries the new account at a domain controller before it
//! proposes the change, and keeps serving meanwhile.

mod legacy;
mod rights;
mod selftest;

use super::connection::read_password;
use super::{CliError, answer, connection_of, data_dir};
use crate::cli::args::{AccountArgs, DelegateArgs, DelegationFormat, DirectoryCommand, PushTarget};
use crate::cli::client::LocalClient;
use http::{Method, header};
use passquorum_domain::config::{DirectoryEndpoint, RealmConfig};
use passquorum_sites_engine::configuration::delegation::{DomainDelegation, PushRights, ServerDelegation};
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};
use zeroize::Zeroizing;

pub(super) async fn run(command: DirectoryCommand) -> Result<(), CliError> {
    match command {
        DirectoryCommand::SetAccount(args) => set_account(args).await,
        DirectoryCommand::Check(args) => rights::check(args).await,
        DirectoryCommand::Selftest(args) => selftest::run(args).await,
        DirectoryCommand::Delegate(args) => delegate(&args),
        DirectoryCommand::Points(command) => legacy::points(command).await,
        DirectoryCommand::Mirror(command) => legacy::mirror(command).await,
    }
}

fn delegate(args: &DelegateArgs) -> Result<(), CliError> {
    let script = match args.form {
        DelegationFormat::SambaTool => in_domain(args).map(|rights| rights.samba_tool()),
        DelegationFormat::Dsacls => in_domain(args).and_then(|rights| rights.dsacls()),
        DelegationFormat::Openldap => on_server(args).map(|rights| rights.openldap()),
        DelegationFormat::Ds389 => on_server(args).map(|rights| rights.ds389()),
        DelegationFormat::AdLds => on_server(args).and_then(|rights| rights.ad_lds()),
    };
    answer(script.map_err(CliError::usage)?.trim_end())
}

fn in_domain(args: &DelegateArgs) -> Result<DomainDelegation, String> {
    let DelegateArgs { account, ou, attribute, container, push, .. } = args.clone();
    let push = push.map(|to| match to {
        PushTarget::Controllers => PushRights::Changes,
        PushTarget::ReadOnlyToo => PushRights::Passwords,
    });
    let account = account.parse().map_err(|why| format!("--account: {why}"))?;
    Ok(DomainDelegation { account, ous: ou, attribute, containers: container, push })
}

fn on_server(args: &DelegateArgs) -> Result<ServerDelegation, String> {
    if args.push.is_some() || !args.container.is_empty() {
        return Err("--container and --push apply to Active Directory only; leave them out".to_owned());
    }
    ServerDelegation::new(&args.account, &args.ou, &args.attribute)
}

async fn set_account(args: AccountArgs) -> Result<(), CliError> {
    let AccountArgs { output, alias, bind_name } = args;
    let client = LocalClient::of(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = connection_of(&config, &alias)?;
    let DirectoryEndpoint::Ldaps(present) = &connection.endpoint else {
        return Err(CliError::usage(format!("the connection {alias} has no access account")));
    };
    let bind_name = bind_name.unwrap_or_else(|| present.bind_name.clone());
    let password = read_password()?;
    let body = json!({ "bind_name": bind_name, "bind_password": password.expose_secret() });
    let body = Zeroizing::new(body.to_string());
    let path = format!("/api/v1/connections/{}/account", connection.id);
    let revision = format!("\"{}\"", config.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let changed = client.send(Method::PUT, &path, &headers, body.as_bytes().to_vec()).await?;
    let changed: Value = serde_json::from_slice(changed.body())?;
    super::tell_warnings(&changed);
    let revision = changed.get("revision").unwrap_or(&Value::Null);
    if output.json {
        return answer(&json!({ "connection": connection.id, "revision": revision }).to_string());
    }
    answer(&format!(
        "{alias} now signs in as {}; a domain controller accepted this account. The configuration is at revision {revision}",
        super::plain(&bind_name)
    ))
}
