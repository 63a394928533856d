//! The grammar of `node`.

use super::{ForceArgs, ObjectArgs, OutputArgs, RejoinArgs, parse_role};
use crate::config::{HostPort, SiteUrl};
use clap::{Args, Subcommand};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::placement::Zone;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Span;
use std::str::FromStr;

/// `node`.
#[derive(Debug, Subcommand)]
pub enum NodeCommand {
    /// List the nodes.
    List(OutputArgs),
    /// Show one node.
    Show(ObjectArgs),
    /// Give a node that joined as a voter its vote, once it is in sync.
    Promote(NodeArgs),
    /// Make a site learner a voter, or a voter a site learner, while it runs.
    SetRole(SetRoleArgs),
    /// Make a site learner the only voter, and the present voter a site learner. No write is lost.
    Switch(SwitchArgs),
    /// Change the URL at which users and legacy clients reach a node's sites.
    SetUrl(SetUrlArgs),
    /// Permanently remove a node. Its id is never used again.
    Remove(RemoveArgs),
    /// Replace a node: create the join token for its successor.
    Replace(ReplaceArgs),
    /// Join this stopped node to the realm again, with its settings but fresh data.
    Rejoin(RejoinArgs),
    /// Change the address at which the other nodes reach a node, such as one in the DMZ whose host moved. A node whose
    /// `cluster.address` was changed reports it itself when it starts.
    Move(MoveArgs),
    /// Give this stopped node the new cluster addresses of its peers, if too many have moved at once to elect a leader.
    SetPeers(SetPeersArgs),
    /// Assign a node to a data centre. `status` then shows whether the realm survives the loss of one.
    SetZone(SetZoneArgs),
    /// Make a voter the tie-breaker (witness). It counts towards the quorum, but leads only if no other voter can.
    SetTieBreaker(NodeMarkArgs),
    /// Mark a site learner as the standby. It takes over when the only voter is shut down cleanly, but not after a crash.
    SetStandby(NodeMarkArgs),
    /// Transfer leadership to another voter: the given one, or the one with the most complete log.
    TransferLeader(TransferArgs),
    /// Renew the key and certificate of this host's node now. The node also does this itself before they expire.
    Renew(OutputArgs),
    /// Let this stopped node start again after a mistaken `realm recover` or `backup restore` elsewhere (PQ-SUPERSEDED). Stop the
    /// recovered nodes first.
    Resume {
        #[command(flatten)]
        output: OutputArgs,
        /// Go on although a node of the recovered realm answers.
        #[arg(long)]
        force: bool,
    },
}

/// One node.
#[derive(Debug, Clone, Args)]
pub struct NodeArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The node's name or id.
    pub node: String,
}

/// `node set-role`.
#[derive(Debug, Clone, Args)]
pub struct SetRoleArgs {
    /// Which node.
    #[command(flatten)]
    pub of: NodeArgs,
    /// The new role: voter or site-learner.
    #[arg(value_parser = parse_role)]
    pub role: NodeRole,
    /// Demote the voter although another node is down or behind. That node may then need `node rejoin --force`.
    #[arg(long)]
    pub force: bool,
}

/// `node switch`.
#[derive(Debug, Clone, Args)]
pub struct SwitchArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The next voter's name or id.
    #[arg(long)]
    pub to: String,
    /// Switch although the next voter cannot use a directory, or a third node is down or behind. That node may then need
    /// `node rejoin --force`.
    #[arg(long)]
    pub force: bool,
}

/// `node set-url`.
#[derive(Debug, Clone, Args)]
pub struct SetUrlArgs {
    /// Which node.
    #[command(flatten)]
    pub of: NodeArgs,
    /// The new URL, such as https://pw.example.com.
    pub url: SiteUrl,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// `node remove`.
#[derive(Debug, Clone, Args)]
pub struct RemoveArgs {
    /// Which node.
    #[command(flatten)]
    pub of: NodeArgs,
    /// Remove the node although another voter is down and one more failure would then stop the realm. A removal that
    /// would stop the realm at once is still refused.
    #[arg(long)]
    pub force: bool,
}

/// `node move`.
#[derive(Debug, Clone, Args)]
pub struct MoveArgs {
    /// Which node.
    #[command(flatten)]
    pub of: NodeArgs,
    /// The new address.
    #[arg(value_name = "HOST:PORT")]
    pub cluster_address: HostPort,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// `node replace`.
#[derive(Debug, Clone, Args)]
pub struct ReplaceArgs {
    /// The node to replace, such as one whose host is lost. It is removed once the new node has taken over.
    #[command(flatten)]
    pub of: NodeArgs,
    /// How long the token is valid, such as 30m, 24h or 7d.
    #[arg(long, default_value = "24h")]
    pub life: Span,
}

/// `node transfer-leader`.
#[derive(Debug, Clone, Args)]
pub struct TransferArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The next leader's name or id.
    #[arg(long)]
    pub to: Option<String>,
}

/// `node set-zone`.
#[derive(Debug, Clone, Args)]
pub struct SetZoneArgs {
    /// Which node.
    #[command(flatten)]
    pub of: NodeArgs,
    /// The data centre's name, such as berlin-1.
    #[arg(required_unless_present = "off")]
    pub zone: Option<Zone>,
    /// Remove the node's data centre assignment.
    #[arg(long, conflicts_with = "zone")]
    pub off: bool,
}

/// `node set-tie-breaker` and `node set-standby`.
#[derive(Debug, Clone, Args)]
pub struct NodeMarkArgs {
    /// Which node.
    #[command(flatten)]
    pub of: NodeArgs,
    /// Turn this setting off for the node.
    #[arg(long)]
    pub off: bool,
}

/// `node set-peers`.
#[derive(Debug, Clone, Args)]
pub struct SetPeersArgs {
    /// The stopped node, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The id and new address of each node that has moved. The list replaces an earlier one.
    #[arg(required = true, value_name = "ID=HOST:PORT")]
    pub peers: Vec<PeerAddress>,
}

#[derive(Debug, Clone)]
pub struct PeerAddress {
    pub node: NodeId,
    pub address: HostPort,
}

impl FromStr for PeerAddress {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (node, address) =
            text.split_once('=').ok_or("use ID=HOST:PORT, such as 2=n2.corp.example:7400")?;
        let address = address.parse::<HostPort>().map_err(|error| error.to_string())?;
        let node =
            node.parse().map(NodeId).map_err(|_| "use a node's number, as `passquorum status` shows it")?;
        Ok(Self { node, address })
    }
}
