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
    /// A node knows only its own port, so it offers itself if it votes.
    pub(super) fn find(status: &ClusterStatus, own_port: u16) -> Option<Self> {
        let voters = status.members.iter().filter(|member| member.role == MemberRole::Voter);
        let voter = voters.min_by_key(|member| member.id != status.node)?;
        let (host, _) = voter.cluster_address.rsplit_once(':')?;
        let url: SiteUrl = voter.site_url.parse().ok()?;
        let server = format!("{host}:{own_port}");
        let is_own_url = url.authority().eq_ignore_ascii_case(&server);
        let site_url = if is_own_url { "https://HOST:8443".to_owned() } else { url.to_string() };
        Some(Self { voter: voter.name.clone(), server, site_url })
    }
}
