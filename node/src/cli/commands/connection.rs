//! `connection set`: adds or changes a domain connection. The service account's password is read from standard input
//! and sent only over the node's local socket. The node encrypts it before it proposes the change.

mod lookup;

use super::{CliError, data_dir, doctor, eprint_line, first_steps, input_file, print_line, secret_input};
use crate::cli::args::ConnectionArgs;
use crate::cli::client::LocalClient;
use crate::config::file;
use crate::host::env::SystemEntropy;
use crate::realm::controller_check::ROUTE_PATH;
use http::{HeaderName, Method, header};
use passquorum_ad_sync::{DnsResolver, discovery};
use passquorum_domain::config::{DomainConnection, INVALID_BASE_MESSAGE, LdapsSettings, RealmConfig};
use passquorum_domain::directory::{
    AdSite, ControllerAddress, DirectoryKind, DistinguishedName, SearchFilter, ServerEntry,
};
use passquorum_domain::ports::{DirectoryErrorKind, random_uuid};
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::ids::ConnectionId;
use secrecy::{ExposeSecret as _, SecretString};
use serde_json::{Value, json};
use zeroize::Zeroizing;

pub(super) async fn run(args: ConnectionArgs) -> Result<(), CliError> {
    let ca_pem = args.authorities.as_deref().map(input_file::read_ca_certificates).transpose()?;
    validate_args(&args)?;
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    // The operator learns of a missing node or option before typing a password.
    let config: RealmConfig = client.get("/api/v1/config").await?;
    let (id, mut args) = lookup::resolve_connection(args, &config, || random_uuid(&SystemEntropy));
    let stored = config.connection(ConnectionId(id)).and_then(DomainConnection::ldaps);
    let endpoint = RequiredSettings::complete(&args, ca_pem, &config, stored)?;
    let password = if args.bind_name.is_some() {
        Some(read_password()?)
    } else {
        secret_input::read_optional_line(
            "The service account's password (it is not shown), or only Enter to keep it:",
        )?
    };
    if args.kind.is_none() && config.connection(ConnectionId(id)).is_none() {
        args.kind = choose_kind(discover_kind(&args).await)?;
    }
    let password = password.as_ref().map(|password| password.expose_secret());
    let body = Zeroizing::new(request_body(&args, &endpoint, password).to_string());
    let path = format!("/api/v1/connections/{id}{}", args.force.query());
    let revision = format!("\"{}\"", config.revision);
    let mut headers = vec![(header::IF_MATCH, revision.as_str())];
    if args.abandon_former_profiles {
        headers.push((HeaderName::from_static("passquorum-abandon-former-profiles"), "yes"));
    }
    let response = client.send(Method::PUT, &path, &headers, body.as_bytes().to_vec()).await?;
    let mut response: Value = serde_json::from_slice(response.body())?;
    if !args.output.json {
        // The checks below name each controller.
        response.get_mut("failed_tests").map(Value::take);
    }
    super::print_warnings(&response);
    let revision = response.get("revision").unwrap_or(&Value::Null);
    if args.output.json {
        return print_line(&json!({ "connection": id, "revision": revision }).to_string());
    }
    print_line(&format!("connection {id} is set; the configuration is at revision {revision} now"))?;
    // A connection that replaces no working one is saved although it fails: its controllers may be reachable later.
    let mut checks = doctor::directory::check_connection(&client, ConnectionId(id), &args.alias).await;
    if doctor::directory::are_all_ok(&checks) {
        checks.extend(doctor::directory::check_writable(&client, ConnectionId(id), &endpoint.base).await);
    }
    for check in checks {
        eprint_line(&check.to_text());
    }
    warn_of_password_expiry(&client, ConnectionId(id)).await;
    first_steps::print_next_step(&client).await;
    Ok(())
}

/// What every request must have.
#[derive(Default)]
struct RequiredSettings {
    servers: Vec<String>,
    base: String,
    authorities: String,
    bind_name: String,
}

impl RequiredSettings {
    fn complete(
        args: &ConnectionArgs,
        ca_pem: Option<String>,
        config: &RealmConfig,
        stored: Option<&LdapsSettings>,
    ) -> Result<Self, CliError> {
        let stored = |option| {
            let unknown = || {
                let known: Vec<_> = config.connections.iter().map(|other| other.alias.as_str()).collect();
                let only =
                    if known.is_empty() { String::new() } else { format!(", only {}", known.join(", ")) };
                format!("the realm has no connection {}{only}; to add one, give {option}", args.alias)
            };
            stored.ok_or_else(|| CliError::usage(unknown()))
        };
        let or_stored = |given: Option<String>, option, read: fn(&LdapsSettings) -> String| {
            given.map_or_else(|| stored(option).map(read), Ok)
        };
        Ok(Self {
            servers: if args.servers.is_empty() { &stored("--server")?.servers } else { &args.servers }
                .clone(),
            base: or_stored(args.base.clone(), "--base", |stored| stored.base.to_string())?,
            authorities: or_stored(ca_pem, "--authorities", |stored| stored.authorities.clone())?,
            bind_name: or_stored(args.bind_name.clone(), "--account", |stored| stored.bind_name.clone())?,
        })
    }
}

pub(super) async fn warn_of_password_expiry(client: &LocalClient, id: ConnectionId) {
    let path = format!("{ROUTE_PATH}/{id}/password-expiry");
    if let Ok(Some(notice)) = client.get::<Option<Finding>>(&path).await {
        eprint_line(&format!("warning: {} {}", notice.what, notice.remedy));
    }
}

/// Checks the options before it asks for a password, so that errors name the option. The node checks the rest, and
/// accepts values that are already stored.
fn validate_args(args: &ConnectionArgs) -> Result<(), CliError> {
    if let Some(base) = &args.base {
        let base = DistinguishedName::parse(base).ok().filter(|base| base.syntax_error().is_none());
        let base = base.ok_or_else(|| CliError::usage(format!("--base: {INVALID_BASE_MESSAGE}")))?;
        for server in &args.servers {
            ServerEntry::parse_with_base(server, &base).map_err(|error| {
                CliError::usage(format!("--server {}: {error}", super::escape_controls(server)))
            })?;
        }
    }
    for group in args.protected_groups.iter().filter(|group| !group.is_empty()) {
        DistinguishedName::parse(group).map_err(|_| {
            CliError::usage(format!(
                "--protected-group {}: use the group's DN",
                super::escape_controls(group)
            ))
        })?;
    }
    for (option, filter) in
        [("--user-filter", &args.user_filter), ("--disabled-filter", &args.disabled_filter)]
    {
        if let Some(filter) = filter.as_ref().filter(|filter| !filter.is_empty()) {
            filter.parse::<SearchFilter>().map_err(|error| CliError::usage(format!("{option}: {error}")))?;
        }
    }
    for site in args.push_sites.iter().filter(|site| !site.is_empty()) {
        AdSite::parse(site).map_err(|error| {
            CliError::usage(format!(
                "--push-site {}: use the name of an AD site: {error}",
                super::escape_controls(site)
            ))
        })?;
    }
    Ok(())
}

/// The kind that the first server's root DSE shows. No password is sent.
async fn discover_kind(args: &ConnectionArgs) -> Option<Result<DirectoryKind, DirectoryErrorKind>> {
    let address = ControllerAddress::parse(args.servers.first()?).ok()?;
    let node = file::load(&data_dir(&args.output.local.dir).ok()?).ok()?;
    let resolver = match node.name_servers.as_slice() {
        [] => DnsResolver::from_system(),
        servers => DnsResolver::from_servers(servers),
    };
    let result = discovery::discover(&resolver, &address).await;
    match &result {
        Ok(found) if !found.kind.is_default() => eprint_line(&format!("{address} is {}", found.kind)),
        Err(error) if !args.output.json && !error.reason.needs_client_certificate() => {
            eprint_line(&format!(
                "{address} does not show its kind; without --kind it counts as Active Directory"
            ));
        }
        _ => {}
    }
    Some(result.map(|found| found.kind).map_err(|error| error.reason))
}

/// `None` stands for the default kind.
fn choose_kind(
    discovered: Option<Result<DirectoryKind, DirectoryErrorKind>>,
) -> Result<Option<DirectoryKind>, CliError> {
    match discovered {
        Some(Ok(kind)) if !kind.is_default() => Ok(Some(kind)),
        Some(Err(reason)) if reason.needs_client_certificate() => Err(CliError::usage(format!(
            "cannot detect the kind of the first server: {reason}; use both --kind and --client-certificate"
        ))),
        _ => Ok(None),
    }
}

fn request_body(args: &ConnectionArgs, required: &RequiredSettings, password: Option<&str>) -> Value {
    let ConnectionArgs { alias, profile_attribute, .. } = args;
    let RequiredSettings { servers, base, authorities, bind_name } = required;
    let former = &args.former_profile_attribute;
    let sites: Vec<_> = args.push_sites.iter().filter(|site| !site.is_empty()).collect();
    // Without the option, the sites stay as they are.
    let sites = (!args.push_sites.is_empty()).then_some(sites);
    let groups: Vec<_> = args.protected_groups.iter().filter(|group| !group.is_empty()).collect();
    let groups = (!args.protected_groups.is_empty()).then_some(groups);
    let ldaps = json!({
        "servers": servers,
        "base": base,
        "authorities": authorities,
        "bind_name": bind_name,
        "bind_password": password,
        "push_sites": sites,
        "kind": args.kind,
        "passwords_only": args.passwords_only,
        "protected_groups": groups,
        "user_filter": args.user_filter,
        "disabled_filter": args.disabled_filter,
        "client_certificate": args.client_certificate,
    });
    json!({
        "alias": alias,
        "profile_attribute": profile_attribute.as_deref().unwrap_or(args.kind.unwrap_or_default().default_profile_attribute()),
        "former_profile_attribute": former,
        "endpoint": { "ldaps": ldaps },
    })
}

pub(super) fn read_password() -> Result<SecretString, CliError> {
    let password = secret_input::read_line("The service account's password, then Enter (it is not shown):")?;
    if password.expose_secret().is_empty() {
        return Err(CliError::usage("enter the service account's password on standard input"));
    }
    Ok(password)
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::types::tls_failure::TlsFailure;
    use std::assert_matches;

    #[test]
    fn a_server_that_demands_a_certificate_gets_no_default_kind() {
        let demand = DirectoryErrorKind::Tls(TlsFailure::ClosedAfterCertificateRequest);
        assert!(choose_kind(Some(Err(demand))).is_err());
        assert_matches!(choose_kind(Some(Err(DirectoryErrorKind::Unreachable))), Ok(None));
    }
}
