//! The addresses in the commands that add a node.

use passquorum_domain::ports::{ClusterStatus, MemberRole};
use passquorum_domain::types::address::SiteUrl;

pub(super) struct JoinAddresses {
    /// The name of the voter that the new node joins.
    pub(super) voter: String,
    /// `HOST:PORT` of that voter's own sites.
    pub(super) server: String,
    pub(super) site_url: String,
}

impl JoinAddresses {
    /// A voter behind a load balancer has not told the realm its port, so that of its URL or the usual one stands in.
    pub(super) fn find(status: &ClusterStatus) -> Option<Self> {
        let voters = status.members.iter().filter(|member| member.role == MemberRole::Voter);
        let voter = voters.min_by_key(|member| !member.leader)?;
        let (host, _) = voter.cluster_address.rsplit_once(':')?;
        let url: SiteUrl = voter.site_url.parse().ok()?;
        let (server, site_url) = if url.host().eq_ignore_ascii_case(host.trim_matches(['[', ']'])) {
            (url.authority(), "https://HOST:8443".to_owned())
        } else {
            let authority = url.authority();
            let port = authority.rsplit(':').next().filter(|port| *port != "443").unwrap_or("8443");
            (format!("{host}:{port}"), url.to_string())
        };
        Some(Self { voter: voter.name.clone(), server, site_url })
    }
}
