//! `join`: makes this host a node of a realm, with a single-use token.

use super::ownership::owned_data_dir;
use super::{CliError, CliExitCode, print_result, secret_input};
use crate::cli::args::{JoinArgs, NewNodeArgs};
use crate::cli::discover;
use crate::cli::join_client::{self, JoinError};
use crate::config::{HostPort, NodeConfig, SiteUrl, file};
use crate::host::data_dir::DataDir;
use crate::host::env::NodeEnv;
use crate::keys::node_keys::{KeyFolder, NewKeys};
use crate::keys::token::JoinTokenText;
use passquorum_domain::ports::{JoinGrant, JoinRequest};
use passquorum_domain::state::command::NewNode;
use passquorum_domain::types::error_code::ErrorCode;
use secrecy::{ExposeSecret, SecretString};
use std::net::{IpAddr, ToSocketAddrs as _};
use zeroize::Zeroizing;

pub(super) async fn run(args: JoinArgs) -> Result<(), CliError> {
    let token = args.token.ok_or_else(|| {
        CliError::usage(
            "--token is missing; create one on a voter with: passquorum token create --role voter. Then add --token - here, \
             which asks for it",
        )
    })?;
    let config = new_node_config(&args.node)?;
    let text = read_token(&token)?;
    let servers = match &args.discover {
        Some(domain) => {
            discover::lookup_sites(domain).await.map_err(|error| CliError::unavailable(error.to_string()))?
        }
        None => args.server,
    };
    let grant = join(&config, &servers, &text).await?;
    let start = config.data.start_command();
    let result = serde_json::json!({ "realm": grant.realm, "node": grant.node, "role": grant.role });
    print_result(
        args.node.output.json,
        &result,
        &format!(
            "this host is now node {} ({}) of realm {}; start it with: {start}",
            grant.node, grant.role, grant.realm
        ),
    )
}

pub(super) fn read_token(argument: &SecretString) -> Result<Zeroizing<String>, CliError> {
    Ok(Zeroizing::new(match argument.expose_secret() {
        "-" => {
            secret_input::read_line("The token, then Enter (it is not shown):")?.expose_secret().to_owned()
        }
        token => token.to_owned(),
    }))
}

/// The settings of a new node. Its directory must not contain a node yet.
pub(super) fn new_node_config(args: &NewNodeArgs) -> Result<NodeConfig, CliError> {
    let data = owned_data_dir(&args.output.local.dir)?;
    refuse_existing(&data)?;
    refuse_unwritable(&data)?;
    let name = args.name.trim();
    if !(1..=100).contains(&name.chars().count()) || name.chars().any(char::is_control) {
        return Err(CliError::usage("--name: use 1 to 100 characters, none of them control characters"));
    }
    let cluster = args.cluster_address.clone();
    let site = args.site_address.clone();
    let cluster_listen = listen_override(&cluster, |host| {
        let found = (host, 0).to_socket_addrs();
        found.map(|found| found.map(|address| address.ip()).collect()).unwrap_or_default()
    });
    let config = NodeConfig::new(data, name.to_owned(), cluster, site, args.site_url.clone());
    Ok(NodeConfig { cluster_listen, engine: args.engine, initial_zone: args.zone.clone(), ..config })
}

/// Where to listen for peers if this host resolves its own name to loopback, where no peer could connect. Debian's
/// installer writes such a line into `/etc/hosts`.
fn listen_override(cluster: &HostPort, resolve: impl Fn(&str) -> Vec<IpAddr>) -> Option<HostPort> {
    let (host, port) = cluster.as_str().rsplit_once(':')?;
    if cluster.ip().is_some() || host.eq_ignore_ascii_case("localhost") {
        return None;
    }
    let found = resolve(host);
    let is_loopback = !found.is_empty() && found.iter().all(IpAddr::is_loopback);
    is_loopback.then(|| format!("0.0.0.0:{port}").parse().ok()).flatten()
}

pub(super) fn refuse_existing(data: &DataDir) -> Result<(), CliError> {
    if data.config_file().exists() || data.keys_dir().join("node.key").exists() || data.store_dir().exists() {
        let dir = data.path().display();
        let start = data.start_command();
        return Err(CliError::usage(format!(
            "{dir} already contains a node; choose another --dir, use `passquorum node rejoin` after a recovery, or start it with: {start}"
        )));
    }
    Ok(())
}

/// `join` would otherwise notice this only after it has used up its token.
fn refuse_unwritable(data: &DataDir) -> Result<(), CliError> {
    let Some(nearest) = data.path().ancestors().find(|folder| folder.exists()) else { return Ok(()) };
    rustix::fs::access(nearest, rustix::fs::Access::WRITE_OK).map_err(|error| {
        CliError::failed(format!(
            "cannot write to {}: {error}; nothing was changed. Choose a directory of this user with --dir",
            nearest.display()
        ))
    })
}

pub(super) fn describe_node(config: &NodeConfig, keys: &NewKeys) -> NewNode {
    NewNode {
        name: config.name.clone(),
        cluster_address: config.cluster_address.to_string(),
        site_url: config.site_url.to_string(),
        wrap_key: keys.wrap.public_key().to_bytes(),
    }
}

/// Joins and writes everything that `run` needs. The servers are tried in turn until one has received the token.
pub(super) async fn join(
    config: &NodeConfig,
    servers: &[SiteUrl],
    token: &str,
) -> Result<JoinGrant, CliError> {
    join_with(config, servers, token, false).await
}

/// The same. With `dmz_only` the voter refuses a token for another role, before it uses it up.
pub(super) async fn join_with(
    config: &NodeConfig,
    servers: &[SiteUrl],
    token: &str,
    dmz_only: bool,
) -> Result<JoinGrant, CliError> {
    let parsed = JoinTokenText::parse(token).map_err(|error| CliError::usage(error.to_string()))?;
    let env = NodeEnv::system()?;
    let keys = NewKeys::generate(env.entropy.as_ref())?;
    let request = JoinRequest {
        token: parsed.reveal(),
        node: describe_node(config, &keys),
        csr: keys.signing_request()?,
        zone: config.initial_zone.clone(),
        dmz_only,
    };
    let mut errors = Vec::new();
    for server in servers {
        let failure = match join_client::join(server, &parsed, &request).await {
            Ok(grant) => {
                config.data.create()?;
                let folder = KeyFolder { path: config.data.keys_dir(), protection: env.protection };
                keys.save(&folder, &grant.certificate, &grant.authority)?;
                crate::host::secret_file::write(&config.data.config_file(), file::render(config).as_bytes())?;
                return Ok(grant);
            }
            // After an unknown outcome the token may be used up, and another server would then report a used token.
            Err(JoinError::Refused(problem))
                if problem.is_temporary() && problem.code != ErrorCode::UnknownOutcome.as_str() =>
            {
                CliError::unavailable(format!("{server}: {problem}"))
            }
            Err(JoinError::Refused(problem)) => {
                errors.push(CliError { exit: CliExitCode::Failed, message: format!("{server}: {problem}") });
                break;
            }
            Err(error @ JoinError::Unreachable { .. }) => CliError::unavailable(format!(
                "{error}; the token is not used up. --server takes the site address of a running voter, such as \
                 https://HOST:8443; see there: passquorum status"
            )),
            Err(error @ JoinError::Untrusted { .. }) => error.into(),
            Err(error) => {
                errors.push(CliError::failed(format!(
                    "{error}. The token may be used up. If passquorum node list on a voter shows {}, that node can never \
                     start: remove it with passquorum node remove ID, and join with a new token",
                    config.name
                )));
                break;
            }
        };
        errors.push(failure);
    }
    Err(combine_errors(&errors))
}

/// The answers of all servers that were tried. The last one decides the exit code.
fn combine_errors(errors: &[CliError]) -> CliError {
    let Some(last) = errors.last() else {
        return CliError::usage("--server: enter the URL of a running voter");
    };
    let messages: Vec<&str> = errors.iter().map(|error| error.message.as_str()).collect();
    CliError { exit: last.exit, message: messages.join("\n") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_that_finds_its_own_name_at_loopback_listens_where_others_can_connect() {
        let listens = |cluster: &str, found: &[&str]| {
            let found: Vec<IpAddr> = found.iter().map(|ip| ip.parse().unwrap()).collect();
            listen_override(&cluster.parse().unwrap(), |_| found.clone()).map(|listen| listen.to_string())
        };
        let everywhere = Some("0.0.0.0:7400".to_owned());
        assert_eq!(listens("n1.corp.example:7400", &["127.0.1.1"]), everywhere);
        assert_eq!(listens("n1:7400", &["::1", "127.0.0.1"]), everywhere);
        for (cluster, found) in [
            ("n1.corp.example:7400", &["10.0.0.11"][..]),
            ("n1.corp.example:7400", &["127.0.1.1", "10.0.0.11"]),
            ("n1.corp.example:7400", &[]),
            ("127.0.0.1:7400", &["127.0.0.1"]),
            ("localhost:7400", &["127.0.0.1"]),
        ] {
            assert_eq!(listens(cluster, found), None, "{cluster} {found:?}");
        }
    }
}
