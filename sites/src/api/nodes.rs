//! Lists and changes the realm's nodes.

use super::ApiState;
use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::{ForceParam, PathParam, RawBody, ReadConsistency, commit};
use super::types::{LeaderTransferResponse, NodeResponse};
use super::warnings::warning_headers;
use axum::extract::State;
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode};
use passquorum_domain::ports::MembershipError;
use passquorum_domain::ports::{Consistency, RemovalMode, RoleChange};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::{Instance, InstanceStatus, NodeRole};
use passquorum_domain::state::placement::{Placement, PlacementChange, Zone};
use passquorum_domain::types::address::{HostPort, SiteUrl};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::nodes;
use serde::Deserialize;
use std::num::ParseIntError;
use std::str::FromStr;

impl NodeResponse {
    fn new(instance: &Instance, placement: Placement) -> Self {
        Self {
            id: instance.id,
            name: instance.name.clone(),
            role: instance.role,
            cluster_address: instance.cluster_address.clone(),
            site_url: instance.site_url.clone(),
            joined_at: instance.joined_at,
            leaving_since: match instance.status {
                InstanceStatus::Leaving(since) => Some(since),
                InstanceStatus::Active | InstanceStatus::Removed(_) => None,
            },
            removed_at: instance.removed_at(),
            placement,
        }
    }
}

/// `GET /api/v1/nodes`: all nodes by id, including removed ones.
pub(super) async fn list_nodes(
    State(ports): State<ApiState>,
    ReadConsistency(consistency): ReadConsistency,
) -> Result<Json<Vec<NodeResponse>>, ApiError> {
    let state = ports.consensus.read(consistency).await?;
    Ok(Json(
        state.instances().map(|instance| NodeResponse::new(instance, state.placement(instance.id))).collect(),
    ))
}

/// A node id in a path.
pub(super) struct NodeIdParam(NodeId);

impl FromStr for NodeIdParam {
    type Err = ParseIntError;
    fn from_str(text: &str) -> Result<Self, ParseIntError> {
        text.parse().map(|number| Self(NodeId(number)))
    }
}

/// `POST /api/v1/nodes/{id}/promote`.
pub(super) async fn promote_node(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
) -> Result<StatusCode, ApiError> {
    tracing::info!(actor = ?caller.actor, %node, "promote a node");
    ports.membership.promote(node, caller.actor).await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewNodeRole {
    role: NodeRole,
}

/// `PUT /api/v1/nodes/{id}/role`, with `{"role": "voter"}` or `{"role": "site-learner"}`.
pub(super) async fn set_role(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    ForceParam(removal): ForceParam,
    body: RawBody,
) -> Result<(StatusCode, HeaderMap), ApiError> {
    let NewNodeRole { role } = body.json()?;
    tracing::info!(actor = ?caller.actor, %node, %role, ?removal, "change a node's role");
    ports.membership.change_roles(RoleChange::Set(node, role), removal, caller.actor).await?;
    // The read brings this node's list of members up to date. Its failure does not undo the change.
    let is_checked = role != NodeRole::Voter && ports.consensus.read(Consistency::Linearizable).await.is_ok();
    let warning = nodes::demotion_warning(&ports.consensus.status().members).filter(|_| is_checked);
    Ok((StatusCode::NO_CONTENT, warning_headers(warning)))
}

/// `POST /api/v1/nodes/{id}/switch`.
pub(super) async fn switch_voter(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    ForceParam(removal): ForceParam,
) -> Result<(StatusCode, HeaderMap), ApiError> {
    let findings = ports.consensus.board().list();
    if removal == RemovalMode::Safe
        && let Some(reason) = nodes::switch_refusal(&findings, ports.consensus.status().leader, node)
    {
        return Err(MembershipError::Refused(reason).into());
    }
    let warnings = warning_headers(nodes::switch_warnings(&findings, node));
    tracing::info!(actor = ?caller.actor, %node, ?removal, "switch to another voter");
    ports.membership.change_roles(RoleChange::SwitchTo(node), removal, caller.actor).await?;
    Ok((StatusCode::NO_CONTENT, warnings))
}

/// `DELETE /api/v1/nodes/{id}`. With `?force=true` it also removes the last spare voter.
pub(super) async fn remove_node(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    ForceParam(removal): ForceParam,
) -> Result<(StatusCode, HeaderMap), ApiError> {
    let warnings = warning_headers(ports.consensus.local_state().backup_status().removal_warning(node));
    tracing::info!(actor = ?caller.actor, %node, ?removal, "remove a node");
    ports.membership.remove(node, removal, caller.actor).await?;
    Ok((StatusCode::NO_CONTENT, warnings))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewClusterAddress {
    cluster_address: HostPort,
}

/// `PUT /api/v1/nodes/{id}/address`, with `{"cluster_address": "host:port"}`.
pub(super) async fn set_cluster_address(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let NewClusterAddress { cluster_address } = body.json()?;
    tracing::info!(actor = ?caller.actor, %node, %cluster_address, "move a node");
    ports.membership.move_node(node, cluster_address, caller.actor).await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NewSiteUrl {
    url: SiteUrl,
}

/// `PUT /api/v1/nodes/{id}/site-url`, with `{"url": "https://…"}`.
pub(super) async fn set_site_url(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let NewSiteUrl { url } = body.json()?;
    nodes::set_site_url(&ports, caller.actor, None, node, None, url).await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Deserialize, Default)]
#[serde(deny_unknown_fields)]
struct LeaderTransferRequest {
    #[serde(default)]
    to: Option<NodeId>,
}

/// `POST /api/v1/leader/transfer`, with `{"to": id}`, `{}` or nothing.
pub(super) async fn transfer_leader(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Json<LeaderTransferResponse>, ApiError> {
    let transfer = if body.0.is_empty() { LeaderTransferRequest::default() } else { body.json()? };
    tracing::info!(actor = ?caller.actor, to = ?transfer.to, "transfer leadership");
    let leader = ports.membership.transfer_leader(transfer.to, caller.actor).await?;
    Ok(Json(LeaderTransferResponse { leader }))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ZoneRequest {
    zone: Zone,
}

/// `PUT /api/v1/nodes/{id}/zone`.
pub(super) async fn set_zone(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let ZoneRequest { zone } = body.json()?;
    place_node(&ports, caller, node, PlacementChange::Zone(zone)).await
}

/// `DELETE /api/v1/nodes/{id}/zone`.
pub(super) async fn remove_zone(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
) -> Result<StatusCode, ApiError> {
    place_node(&ports, caller, node, PlacementChange::NoZone).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TieBreakerRequest {
    tie_breaker: bool,
}

/// `PUT /api/v1/nodes/{id}/tie-breaker`.
pub(super) async fn set_tie_breaker(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let TieBreakerRequest { tie_breaker } = body.json()?;
    place_node(&ports, caller, node, PlacementChange::TieBreaker(tie_breaker)).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StandbyRequest {
    standby: bool,
}

/// `PUT /api/v1/nodes/{id}/standby`.
pub(super) async fn set_standby(
    State(ports): State<ApiState>,
    Extension(caller): Extension<ApiCaller>,
    PathParam(NodeIdParam(node)): PathParam<NodeIdParam>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let StandbyRequest { standby } = body.json()?;
    place_node(&ports, caller, node, PlacementChange::Standby(standby)).await
}

async fn place_node(
    ports: &ApiState,
    caller: ApiCaller,
    node: NodeId,
    change: PlacementChange,
) -> Result<StatusCode, ApiError> {
    let state = ports.consensus.read(Consistency::Linearizable).await?;
    let instance = state.instance(node).filter(|instance| instance.is_active());
    let role = instance.ok_or(MembershipError::NoSuchNode(node))?.role;
    if change == PlacementChange::TieBreaker(true) && role != NodeRole::Voter {
        return Err(MembershipError::RoleForbids(node, role).into());
    }
    if change == PlacementChange::Standby(true) && role != NodeRole::SiteLearner {
        let reason = format!("node {node} is a {role}; choose a site learner as the standby");
        return Err(MembershipError::Refused(reason).into());
    }
    commit(ports, caller.actor, Action::PlaceNode(node, change)).await?;
    Ok(StatusCode::NO_CONTENT)
}
