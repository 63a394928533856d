//! `connection set`: adds or changes a domain connection. The access account's password is read from standard input
//! and sent only over the node's local socket. The node encrypts it before it proposes the change.

mod lookup;

use super::{CliError, answer, data_dir, doctor, first_steps, input_file, log, secret_input};
use crate::cli::args::{ConnectionArgs, ConnectionCommand};
use crate::cli::client::LocalClient;
use crate::config::file;
use crate::host::env::SystemEntropy;
use http::{HeaderName, Method, header};
use passquorum_ad_sync::{DnsResolver, discovery};
use passquorum_domain::config::{INVALID_BASE_MESSAGE, RealmConfig};
use passquorum_domain::directory::{
    AdSite, ControllerAddress, DirectoryKind, DistinguishedName, ServerEntry,
};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::types::ids::ConnectionId;
use secrecy::{ExposeSecret as _, SecretString};
use serde_json::{Value, json};
use zeroize::Zeroizing;

pub(super) async fn run(ConnectionCommand::Set(args): ConnectionCommand) -> Result<(), CliError> {
    let authorities = input_file::authorities(&args.authorities)?;
    check(&args)?;
    let client = LocalClient::of(data_dir(&args.output.local.dir)?);
    // The operator learns of a missing node before typing a password.
    client.send(Method::GET, "/live", &[], Vec::new()).await?;
    let password = read_password()?;
    let present: Value = client.get("/api/v1/config").await?;
    let revision = format!("\"{}\"", present.get("revision").and_then(Value::as_u64).unwrap_or_default());
    let config: RealmConfig = serde_json::from_value(present)?;
    let (id, mut args) = lookup::of(args, &config, || fresh_uuid(&SystemEntropy));
    if args.kind.is_none() && config.connection(ConnectionId(id)).is_none() {
        args.kind = detect_kind(&args).await;
    }
    let body = Zeroizing::new(body(&args, &authorities, password.expose_secret()).to_string());
    let path = format!("/api/v1/connections/{id}");
    let mut headers = vec![(header::IF_MATCH, revision.as_str())];
    if args.abandon_former_profiles {
        headers.push((HeaderName::from_static("passquorum-abandon-former-profiles"), "yes"));
    }
    let changed = client.send(Method::PUT, &path, &headers, body.as_bytes().to_vec()).await?;
    let changed: Value = serde_json::from_slice(changed.body())?;
    super::tell_warnings(&changed);
    let revision = changed.get("revision").unwrap_or(&Value::Null);
    if args.output.json {
        return answer(&json!({ "connection": id, "revision": revision }).to_string());
    }
    answer(&format!("connection {id} is set; the configuration is at revision {revision} now"))?;
    // The connection stays as it is set: its controllers may be reachable later.
    for check in doctor::directory::connection(&client, ConnectionId(id), &args.alias).await {
        log(&check.in_words());
    }
    first_steps::tell_next(&client).await;
    Ok(())
}

/// Checks the options before it asks for a password, so that errors name the option. The node checks the rest, and
/// accepts values that are already stored.
fn check(args: &ConnectionArgs) -> Result<(), CliError> {
    let base = DistinguishedName::parse(&args.base).ok().filter(|base| base.misspelling().is_none());
    let base = base.ok_or_else(|| CliError::usage(format!("--base: {INVALID_BASE_MESSAGE}")))?;
    for server in &args.servers {
        ServerEntry::of_connection(server, &base)
            .map_err(|why| CliError::usage(format!("--server {}: {why}", super::plain(server))))?;
    }
    for group in args.protected_groups.iter().filter(|group| !group.is_empty()) {
        DistinguishedName::parse(group).map_err(|_| {
            CliError::usage(format!("--protected-group {}: use the group's DN", super::plain(group)))
        })?;
    }
    for site in args.push_sites.iter().filter(|site| !site.is_empty()) {
        AdSite::parse(site).map_err(|why| {
            CliError::usage(format!("--push-site {}: use the name of an AD site: {why}", super::plain(site)))
        })?;
    }
    Ok(())
}

/// The kind that the first server's root DSE shows, unless that is the default. No password is sent.
async fn detect_kind(args: &ConnectionArgs) -> Option<DirectoryKind> {
    let address = ControllerAddress::parse(args.servers.first()?).ok()?;
    let node = file::load(&data_dir(&args.output.local.dir).ok()?).ok()?;
    let names = match node.name_servers.as_slice() {
        [] => DnsResolver::of_host(),
        servers => DnsResolver::of_servers(servers),
    };
    let kind = discovery::discover(&names, &address).await.ok()?.kind;
    (!kind.is_usual()).then(|| {
        log(&format!("{address} is {kind}"));
        kind
    })
}

fn body(args: &ConnectionArgs, authorities: &str, password: &str) -> Value {
    let ConnectionArgs { alias, servers, base, bind_name, profile_attribute, .. } = args;
    let former = &args.former_profile_attribute;
    let sites: Vec<_> = args.push_sites.iter().filter(|site| !site.is_empty()).collect();
    // Without the option, the sites stay as they are.
    let sites = (!args.push_sites.is_empty()).then_some(sites);
    let groups: Vec<_> = args.protected_groups.iter().filter(|group| !group.is_empty()).collect();
    let groups = (!args.protected_groups.is_empty()).then_some(groups);
    let mut ldaps = json!({
        "servers": servers,
        "base": base,
        "authorities": authorities,
        "bind_name": bind_name,
        "bind_password": password,
        "push_sites": sites,
    });
    // A node of an earlier release refuses these fields, so they are sent only if given.
    let given = [
        ("kind", json!(args.kind)),
        ("passwords_only", json!(args.passwords_only)),
        ("protected_groups", json!(groups)),
    ]
    .into_iter();
    if let Some(fields) = ldaps.as_object_mut() {
        fields.extend(
            given.filter(|(_, value)| !value.is_null()).map(|(name, value)| (name.to_owned(), value)),
        );
    }
    json!({
        "alias": alias,
        "profile_attribute": profile_attribute.as_deref().unwrap_or(args.kind.unwrap_or_default().profile_attribute()),
        "former_profile_attribute": former,
        "endpoint": { "ldaps": ldaps },
    })
}

pub(super) fn read_password() -> Result<SecretString, CliError> {
    let password = secret_input::line("The access account's password, then Enter (it is not shown):")?;
    if password.expose_secret().is_empty() {
        return Err(CliError::usage("enter the access account's password on standard input"));
    }
    Ok(password)
}
