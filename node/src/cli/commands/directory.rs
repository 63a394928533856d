//! `directory`: the service account of a domain connection and its rights. The commands for legacy clients are in
//! `legacy`.
//!
//! `set-account` changes the account in one step. The node tries the new account at a domain controller before it
//! proposes the change, and keeps serving meanwhile.

mod legacy;
mod rights;
mod selftest;

use super::connection::read_password;
use super::{CliError, data_dir, find_connection, print_line};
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
        DirectoryCommand::Adopt { output, alias, dn, all, force } => {
            let client = LocalClient::new(data_dir(&output.local.dir)?);
            adopt(
                &client,
                alias.as_deref(),
                &dn.map_or_else(|| json!({ "all": all }), |dn| json!({ "dn": dn, "force": force })),
                output.json,
            )
            .await
        }
        DirectoryCommand::Selftest(args) => selftest::run(args).await,
        DirectoryCommand::Delegate(args) => print_delegation_script(&args),
        DirectoryCommand::Point(command) => legacy::run_points(command).await,
        DirectoryCommand::Mirror(command) => legacy::run_mirror(command).await,
    }
}

async fn adopt(
    client: &LocalClient,
    alias: Option<&str>,
    request: &Value,
    as_json: bool,
) -> Result<(), CliError> {
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let path = format!("/api/v1/connections/{}/adopt", find_connection(&config, alias)?.id);
    let response: Value = client.post(&path, request).await?;
    if as_json {
        return print_line(&response.to_string());
    }
    let effects: Vec<String> = serde_json::from_value(response.get("effects").cloned().unwrap_or_default())?;
    if effects.is_empty() {
        return print_line("Nothing was adopted: no deleted group or OU was recreated with the same name");
    }
    effects.iter().try_for_each(|effect| print_line(&format!("Adopted. {}", super::escape_controls(effect))))
}

fn print_delegation_script(args: &DelegateArgs) -> Result<(), CliError> {
    let script = match args.form {
        DelegationFormat::SambaTool => domain_delegation(args).map(|rights| rights.samba_script()),
        DelegationFormat::Dsacls => domain_delegation(args).and_then(|rights| rights.dsacls_script()),
        DelegationFormat::Openldap => server_delegation(args).map(|rights| rights.openldap_script()),
        DelegationFormat::Ds389 => server_delegation(args).map(|rights| rights.ds389_script()),
        DelegationFormat::AdLds => server_delegation(args).and_then(|rights| rights.ad_lds_script()),
    };
    print_line(script.map_err(CliError::usage)?.trim_end())
}

fn domain_delegation(args: &DelegateArgs) -> Result<DomainDelegation, String> {
    let DelegateArgs { account, ou, attribute, read, container, push, .. } = args.clone();
    let push = push.map(|target| match target {
        PushTarget::Controllers => PushRights::Changes,
        PushTarget::ReadOnlyToo => PushRights::Passwords,
    });
    let account = account.parse().map_err(|error| format!("--account: {error}"))?;
    Ok(DomainDelegation { account, ous: ou, attribute, extra_reads: read, containers: container, push })
}

fn server_delegation(args: &DelegateArgs) -> Result<ServerDelegation, String> {
    if args.push.is_some() || !args.container.is_empty() {
        return Err("--container and --push apply to Active Directory only; leave them out".to_owned());
    }
    Ok(ServerDelegation::new(&args.account, &args.ou, &args.attribute)?.with_extra_reads(args.read.clone()))
}

async fn set_account(args: AccountArgs) -> Result<(), CliError> {
    let AccountArgs { output, alias, bind_name, force } = args;
    let client = LocalClient::new(data_dir(&output.local.dir)?);
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let connection = find_connection(&config, alias.as_deref())?;
    let alias = super::escape_controls(&connection.alias);
    let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else {
        return Err(CliError::usage(format!("the connection {alias} has no service account")));
    };
    let bind_name = bind_name.unwrap_or_else(|| ldaps.bind_name.clone());
    let password = read_password()?;
    let body = json!({ "bind_name": bind_name, "bind_password": password.expose_secret() });
    let body = Zeroizing::new(body.to_string());
    let path = format!("/api/v1/connections/{}/account{}", connection.id, force.query());
    let revision = format!("\"{}\"", config.revision);
    let headers = [(header::IF_MATCH, revision.as_str())];
    let response = client.send(Method::PUT, &path, &headers, body.as_bytes().to_vec()).await?;
    let response: Value = serde_json::from_slice(response.body())?;
    super::print_warnings(&response);
    let revision = response.get("revision").unwrap_or(&Value::Null);
    if output.json {
        return print_line(&json!({ "connection": connection.id, "revision": revision }).to_string());
    }
    let result =
        if force.force { "this account was not tested" } else { "a domain controller accepted this account" };
    print_line(&format!(
        "{alias} now signs in as {}; {result}. The configuration is at revision {revision}",
        super::escape_controls(&bind_name)
    ))
}
