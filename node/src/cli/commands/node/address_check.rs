//! Tests a node's new URL or cluster address from this host, before the realm records it.

use crate::background::site_probe;
use crate::cli::args::ForceArgs;
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, eprint_line, escape_controls};
use crate::config::{HostPort, SiteUrl};
use crate::http::client::dial_any;
use crate::keys::ca::{CaError, check_host, host_of};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites::api::types::{KeysResponse, NodeResponse};

#[derive(Clone, Copy)]
pub(super) enum NewAddress<'a> {
    Site(&'a SiteUrl),
    Cluster(&'a HostPort),
}

impl<'a> NewAddress<'a> {
    fn as_str(self) -> &'a str {
        match self {
            Self::Site(url) => url.as_str(),
            Self::Cluster(address) => address.as_str(),
        }
    }

    /// A site's certificate is not judged: the node gets one for the new name only afterwards.
    async fn test(self) -> Result<(), String> {
        match self {
            Self::Site(url) => site_probe::check_answer(url).await,
            Self::Cluster(address) => {
                dial_any(address.as_str()).await.map(drop).map_err(|error| error.to_string())
            }
        }
    }

    async fn replaces_working(self, node: &NodeResponse) -> bool {
        match self {
            Self::Site(_) => match node.site_url.parse() {
                Ok(url) => NewAddress::Site(&url).test().await.is_ok(),
                Err(_) => false,
            },
            Self::Cluster(_) => match node.cluster_address.parse() {
                Ok(address) => NewAddress::Cluster(&address).test().await.is_ok(),
                Err(_) => false,
            },
        }
    }
}

pub(super) async fn check(
    client: &LocalClient,
    node: NodeId,
    new: NewAddress<'_>,
    ForceArgs { force }: ForceArgs,
) -> Result<(), CliError> {
    let address = new.as_str();
    let refuse = |reason: &str| {
        CliError::failed(escape_controls(&format!(
            "{reason}; nothing was changed. To save it anyway, add --force"
        )))
    };
    if let Some(error) = find_forbidden_name(client, node, address).await {
        let reason = format!("with {address} the node cannot renew its certificate: {error}");
        if !force {
            return Err(refuse(&reason));
        }
        eprint_line(&format!("warning: {reason}"));
    }
    if force {
        return Ok(());
    }
    // The change itself reports an unknown node, and needs no scope to read.
    let nodes: Vec<NodeResponse> = client.get("/api/v1/nodes?consistency=local").await.unwrap_or_default();
    let Some(node) = nodes.iter().find(|other| other.id == node) else { return Ok(()) };
    let Err(cause) = new.test().await else { return Ok(()) };
    let reason = format!("no node answers this host at {address}: {cause}");
    if new.replaces_working(node).await {
        return Err(refuse(&format!("{reason}. The present address works")));
    }
    eprint_line(&format!("test failed: {}", escape_controls(&reason)));
    Ok(())
}

async fn find_forbidden_name(client: &LocalClient, node: NodeId, address: &str) -> Option<CaError> {
    let keys: KeysResponse = client.get("/api/v1/keys?consistency=local").await.ok()?;
    let error = check_host(keys.ca.certificates.first()?, node, host_of(address)).err();
    error.filter(|error| matches!(error, CaError::ForbiddenName { .. }))
}
