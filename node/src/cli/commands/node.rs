//! `node`: lists and changes the nodes of the realm.

mod address_check;
mod switch_advice;

use super::ownership::owned_data_dir;
use super::running_realm;
use super::status::findings::fetch_status;
use super::{
    CliError, data_dir, eprint_line, escape_controls, format_date, print_line, print_response, print_result,
};
use crate::cli::args::{
    MoveArgs, NodeArgs, NodeCommand, NodeMarkArgs, OutputArgs, RemoveArgs, ReplaceArgs, SetPeersArgs,
    SetRoleArgs, SetUrlArgs, SwitchArgs,
};
use crate::cli::client::LocalClient;
use crate::config::{HostPort, file};
use crate::host::data_dir::DataDir;
use crate::host::env::NodeEnv;
use crate::host::last_stop;
use crate::host::pid_file::PidFile;
use crate::keys::node_keys::{KeyFolder, NodeKeys};
use crate::server::compose;
use address_check::NewAddress;
use http::Method;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::{ProbeAnswer, recover_state};
use passquorum_sites::api::types::{LeaderTransferResponse, NodeResponse, RenewCertificateResponse};
use passquorum_sites_engine::nodes::{demotion_warning, switch_warnings};
use serde_json::{Value, json};
use std::collections::BTreeMap;

pub(super) async fn run(command: NodeCommand) -> Result<(), CliError> {
    match command {
        NodeCommand::List(output) => list_nodes(&output).await,
        NodeCommand::Show(args) => super::show::run(&args, "node", &["nodes"]).await,
        NodeCommand::Promote(args) => {
            let target = Target::find(args).await?;
            target.change(Method::POST, "/promote", Vec::new(), "promoted").await
        }
        NodeCommand::SetRole(args) => set_role(args).await,
        NodeCommand::Switch(args) => switch_voter(args).await,
        NodeCommand::SetUrl(SetUrlArgs { of, url, force }) => {
            let target = Target::find(of).await?;
            address_check::check(&client(&target.output)?, target.node, NewAddress::Site(&url), force)
                .await?;
            target.put("/site-url", &json!({ "url": url }), "given its URL").await
        }
        NodeCommand::Remove(RemoveArgs { of, force }) => {
            let target = Target::find(of).await?;
            let query = if force { "?force=true" } else { "" };
            let removal = target.change(Method::DELETE, query, Vec::new(), "removed");
            super::backup_warning::warn_after_removal(&target.output, target.node, removal).await
        }
        NodeCommand::Replace(ReplaceArgs { of, life }) => {
            let target = Target::find(of).await?;
            super::token::create_replacement_token(&target.output, target.node, life).await
        }
        NodeCommand::Rejoin(args) => super::rejoin::run(&args).await,
        NodeCommand::Move(MoveArgs { of, cluster_address, force }) => {
            let target = Target::find(of).await?;
            let address = NewAddress::Cluster(&cluster_address);
            address_check::check(&client(&target.output)?, target.node, address, force).await?;
            target.put("/address", &json!({ "cluster_address": cluster_address }), "moved").await?;
            eprint_line(
                "The address must match `address` under [cluster] in that node's node.toml, or the node may be cut off or move back.",
            );
            Ok(())
        }
        NodeCommand::SetPeers(args) => set_peers(args).await,
        NodeCommand::SetZone(args) => {
            let target = Target::find(args.of).await?;
            if args.off {
                return target
                    .change(Method::DELETE, "/zone", Vec::new(), "taken out of its data centre")
                    .await;
            }
            target.put("/zone", &json!({ "zone": args.zone }), "assigned to its data centre").await
        }
        NodeCommand::SetTieBreaker(NodeMarkArgs { of, off }) => {
            let outcome = if off { "unmarked as a tie-breaker" } else { "marked as a tie-breaker" };
            Target::find(of).await?.put("/tie-breaker", &json!({ "tie_breaker": !off }), outcome).await
        }
        NodeCommand::SetStandby(NodeMarkArgs { of, off }) => {
            let outcome = if off { "unmarked as the standby" } else { "marked as the standby" };
            Target::find(of).await?.put("/standby", &json!({ "standby": !off }), outcome).await
        }
        NodeCommand::Renew(output) => renew_certificate(&output).await,
        NodeCommand::Resume { output, force } => resume(&output, force).await,
        NodeCommand::TransferLeader(args) => {
            let body = match args.to {
                Some(to) => json!({ "to": find_node(&args.output, &to).await? }),
                None => json!({}),
            };
            let response: Value = client(&args.output)?.post("/api/v1/leader/transfer", &body).await?;
            print_response(&args.output, response, |LeaderTransferResponse { leader }| {
                Ok(vec![format!("node {leader} is the leader now")])
            })
        }
    }
}

fn client(output: &OutputArgs) -> Result<LocalClient, CliError> {
    Ok(LocalClient::new(data_dir(&output.local.dir)?))
}

async fn set_role(args: SetRoleArgs) -> Result<(), CliError> {
    let SetRoleArgs { of, role, force } = args;
    let target = Target::find(of).await?;
    target.put(&format!("/role?force={force}"), &json!({ "role": role }), &format!("made a {role}")).await?;
    let local = client(&target.output)?;
    if role != NodeRole::Voter
        && let Ok(status) = fetch_status(&local).await
        && let Some(warning) = demotion_warning(&status.cluster.members)
    {
        eprint_line(&format!("warning: {warning}"));
    }
    Ok(())
}

async fn switch_voter(args: SwitchArgs) -> Result<(), CliError> {
    let SwitchArgs { output, to, force } = args;
    let to = find_node(&output, &to).await?;
    let local = client(&output)?;
    let findings = fetch_status(&local).await.map(|status| status.findings).unwrap_or_default();
    for warning in switch_warnings(&findings, to) {
        eprint_line(&format!("warning: {}", escape_controls(&warning)));
    }
    let target = Target { output, node: to };
    let result = target
        .change(Method::POST, &format!("/switch?force={force}"), Vec::new(), "made the only voter")
        .await;
    let Err(mut error) = result else { return Ok(()) };
    let status = fetch_status(&local).await.ok();
    let hint = status.and_then(|status| switch_advice::half_done_hint(&status.cluster.members, to));
    if let Some(hint) = hint {
        error.message.push('\n');
        error.message.push_str(&hint);
    }
    Err(error)
}

async fn renew_certificate(output: &OutputArgs) -> Result<(), CliError> {
    let response: Value = client(output)?.post("/api/v1/certificate/renew", &json!({})).await?;
    if output.json {
        return print_line(&response.to_string());
    }
    let RenewCertificateResponse { ends_at } = serde_json::from_value(response)?;
    print_line(&format!("the node has a new certificate, which expires on {}", format_date(ends_at)))
}

fn data_dir_with_store(output: &OutputArgs) -> Result<DataDir, CliError> {
    let data = owned_data_dir(&output.local.dir)?;
    // Opening a storage that does not exist would create it.
    if !data.store_dir().is_dir() {
        return Err(CliError::usage(format!("{} contains no node", data.path().display())));
    }
    Ok(data)
}

async fn set_peers(args: SetPeersArgs) -> Result<(), CliError> {
    let mut addresses: BTreeMap<NodeId, HostPort> = BTreeMap::new();
    for peer in args.peers {
        if addresses.values().any(|address| *address == peer.address) {
            return Err(CliError::usage(format!(
                "{} is named twice; give each node its own address",
                peer.address
            )));
        }
        if addresses.insert(peer.node, peer.address).is_some() {
            return Err(CliError::usage(format!("node {} is named twice; give it one address", peer.node)));
        }
    }
    let data = data_dir_with_store(&args.output)?;
    let _claim = PidFile::acquire(&data.pid_file())?;
    check_own_address(&data, &addresses)?;
    passquorum_raft::set_peer_addresses(&data.store_dir(), &addresses).await?;
    if args.output.json {
        return print_line(&json!({ "peers": addresses }).to_string());
    }
    print_line("this node uses these addresses until the realm has recorded the moves:")?;
    for (node, address) in &addresses {
        print_line(&format!("  node {node}: {address}"))?;
    }
    let start = data.start_command();
    print_line(&format!("check its own address under [cluster] in node.toml, then start it with: {start}"))
}

fn check_own_address(data: &DataDir, addresses: &BTreeMap<NodeId, HostPort>) -> Result<(), CliError> {
    let folder = KeyFolder { path: data.keys_dir(), protection: NodeEnv::system()?.protection };
    // The node's id is in its keys, and this command must work without the credential that encrypts them.
    let Ok(keys) = NodeKeys::load(&folder) else { return Ok(()) };
    let own = keys.tls.identity.node;
    let configured = file::load(data)?.cluster_address;
    for (node, address) in addresses {
        if (*node == own) != (*address == configured) {
            return Err(CliError::usage(format!(
                "{node}={address} contradicts {}, which gives node {own} the address {configured}; nothing was changed. \
                 Correct the list, or `address` under [cluster]",
                data.config_file().display()
            )));
        }
    }
    Ok(())
}

/// Fails if a node of a newer epoch answers. One that cannot be asked may still run.
async fn refuse_second_realm(data: &DataDir) -> Result<(), CliError> {
    let env = NodeEnv::system()?;
    let folder = KeyFolder { path: data.keys_dir(), protection: env.protection.clone() };
    let Some(tls) = NodeKeys::load(&folder).ok().and_then(|keys| compose::peer_tls(&keys).ok()) else {
        return Ok(());
    };
    match running_realm::probe(&recover_state(&data.store_dir()).await?, tls, &env).await {
        Some(realm) if realm.answer == ProbeAnswer::NewerEpoch => Err(CliError::failed(format!(
            "{}, so two realms would change the same accounts; nothing was changed. Stop its nodes first, or add --force",
            realm.evidence
        ))),
        _ => Ok(()),
    }
}

async fn resume(output: &OutputArgs, force: bool) -> Result<(), CliError> {
    let data = data_dir_with_store(output)?;
    let _claim = PidFile::acquire(&data.pid_file())?;
    if !force {
        refuse_second_realm(&data).await?;
    }
    let epoch = passquorum_raft::resume_superseded(&data.store_dir())?.ok_or_else(|| {
        CliError::failed("this node was not stopped by a recovery or restore; nothing was changed")
    })?;
    last_stop::clear(&data);
    eprint_line(
        "warning: stop every node of the recovered or restored realm before you start this one, or both realms will change the \
         same accounts. This command finds only those at the addresses that this node knows. Once this realm runs again: passquorum realm accept-rollback",
    );
    if output.json {
        return print_line(&json!({ "ignored_epoch": epoch }).to_string());
    }
    print_line(&format!(
        "this node ignores epoch {epoch} from now on; start it with: {}",
        data.start_command()
    ))
}

async fn list_nodes(output: &OutputArgs) -> Result<(), CliError> {
    let nodes: Value = client(output)?.get("/api/v1/nodes").await?;
    if output.json {
        return print_line(&nodes.to_string());
    }
    let nodes: Vec<NodeResponse> = serde_json::from_value(nodes)?;
    print_line(&format!("{:>4}  {:<20} {:<13} {:<22} {}", "node", "name", "role", "peers", "site"))?;
    nodes.iter().try_for_each(|node| {
        let suffix = match (node.removed_at, node.leaving_since) {
            (Some(_), _) => "  (removed)",
            (None, Some(_)) => "  (leaving)",
            (None, None) => "",
        };
        let NodeResponse { id, name, role, cluster_address, site_url, .. } = node;
        let id = id.0;
        let role = role.as_str();
        print_line(&format!("{id:>4}  {name:<20} {role:<13} {cluster_address:<22} {site_url}{suffix}"))
    })
}

async fn find_node(output: &OutputArgs, input: &str) -> Result<NodeId, CliError> {
    if let Ok(id) = input.parse() {
        return Ok(NodeId(id));
    }
    let mut nodes: Vec<NodeResponse> = client(output)?.get("/api/v1/nodes?consistency=local").await?;
    // A node that has joined again has the name of a removed one.
    nodes.retain(|node| node.removed_at.is_none());
    Ok(super::show::find_one(&nodes, |node| [node.id.to_string(), node.name.clone()], input, "node list")?.id)
}

/// The node that a command changes.
struct Target {
    output: OutputArgs,
    node: NodeId,
}

impl Target {
    async fn find(NodeArgs { output, node }: NodeArgs) -> Result<Self, CliError> {
        Ok(Self { node: find_node(&output, &node).await?, output })
    }

    async fn put(&self, suffix: &str, body: &Value, outcome: &str) -> Result<(), CliError> {
        self.change(Method::PUT, suffix, body.to_string().into_bytes(), outcome).await
    }

    async fn change(
        &self,
        method: Method,
        suffix: &str,
        body: Vec<u8>,
        outcome: &str,
    ) -> Result<(), CliError> {
        let Self { output, node } = self;
        client(output)?.send(method, &format!("/api/v1/nodes/{node}{suffix}"), &[], body).await?;
        print_result(
            output.json,
            &json!({ "node": node, "done": outcome }),
            &format!("node {node} was {outcome}"),
        )
    }
}
