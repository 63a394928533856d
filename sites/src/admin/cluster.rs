//! The cluster as this node sees it: a diagram of the leader and lagging members, problems with their remedies, and
//! figures. The page works without a quorum, since that is when operators need it most.

pub mod diagram;
mod joining;
pub(super) mod node_url;

use super::context::AdminContext;
use super::drills;
use super::form::edit::PageNotice;
use crate::drill_report::DrillReport;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::extract::Query;
use axum::response::Response;
use diagram::ClusterDiagram;
use joining::JoinAddresses;
use passquorum_domain::ports::MemberRole;
use passquorum_domain::projections::controllers::DomainControllers;
use passquorum_domain::projections::findings::{
    self, Finding, FindingCode, LAG_THRESHOLD, Severity, VerdictState,
};
use passquorum_domain::projections::spare_voters::describe_spare_voters;
use passquorum_domain::projections::zones::ZoneLoss;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::placement::Placement;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::health_report::ExpiryKind;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::self_service::rehearsal::has_registration;
use passquorum_sites_engine::staff::permission::Permission;
use serde::Deserialize;
use std::collections::BTreeSet;

pub(super) const PAGE_PATH: &str = "/admin/nodes";

#[derive(Template)]
#[template(path = "admin/cluster.html")]
struct ClusterPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    expiries: BTreeSet<(Timestamp, String)>,
    joining: Option<JoinAddresses>,
    drills: Option<Vec<(u64, DrillReport)>>,
    view: ClusterOverview,
}

/// The node whose URL was just changed.
#[derive(Deserialize)]
pub(super) struct ChangedNodeQuery {
    changed: Option<NodeId>,
}

#[derive(Template)]
#[template(path = "admin/cluster_view.html")]
struct ClusterFragment {
    page: PageLayout,
    view: ClusterOverview,
}

pub(super) struct ClusterOverview {
    /// Whether users can reset.
    pub(super) verdict: &'static str,
    /// Its CSS class and symbol.
    pub(super) verdict_mark: (&'static str, char),
    /// Empty for policy administrators, since it may name other policies.
    pub(super) evidence: String,
    pub(super) quorum: bool,
    leader: String,
    term: u64,
    revision: u64,
    level: FeatureLevel,
    local_node: String,
    diagram: ClusterDiagram,
    spare_voters: String,
    zone_loss: String,
    /// Each finding with the CSS class and the label of its severity.
    pub(super) findings: Vec<(&'static str, &'static str, Finding)>,
    pub(super) rows: Vec<NodeRow>,
    /// The nodes that are known not to respond.
    pub(super) silent_count: usize,
    controllers: Vec<DomainControllers>,
}

pub(super) struct NodeRow {
    id: u64,
    name: String,
    role: &'static str,
    leader: bool,
    is_local: bool,
    placement: Placement,
    applied: String,
    lag: String,
    is_lagging: bool,
    responds: &'static str,
    engine: String,
    site_url: String,
    may_change_url: bool,
}

/// The label of a member's role, from its present Raft role and its intended role.
fn role_label(state: &RealmState, id: NodeId, raft_role: MemberRole) -> &'static str {
    let instance = state.instance(id);
    match (raft_role, instance.map(|instance| instance.role)) {
        _ if instance.is_some_and(|instance| instance.is_leaving()) => "Leaving",
        (MemberRole::Voter, _) => "Voter",
        (MemberRole::Learner, Some(NodeRole::Voter)) => "Learner, to become a voter",
        (MemberRole::Learner, Some(NodeRole::SiteLearner)) => "Site learner",
        (MemberRole::Learner, Some(NodeRole::DmzLearner)) => "DMZ node",
        (MemberRole::Learner, None) => "Learner",
    }
}

pub(super) fn build_overview(context: &AdminContext) -> ClusterOverview {
    let consensus = &context.app.ports.consensus;
    let status = &consensus.status();
    let state = &*consensus.local_state();
    let number = |number: Option<u64>| number.map_or("unknown".to_owned(), |number| number.to_string());
    let node_label =
        |id| state.instance(id).map_or(format!("node {id}"), |node| format!("{} (node {id})", node.name));
    let rows = status.members.iter().map(|member| NodeRow {
        id: member.id.0,
        role: role_label(state, member.id, member.role),
        name: member.name.clone(),
        leader: member.leader,
        placement: member.placement.clone(),
        is_local: member.id == status.node,
        applied: number(member.applied),
        lag: number(member.lag),
        engine: member.engine.map_or_else(|| "unknown".to_owned(), |engine| engine.to_string()),
        is_lagging: member.is_stalled || member.lag.is_some_and(|lag| lag >= LAG_THRESHOLD),
        responds: match member.is_responsive {
            Some(true) => "Yes",
            Some(false) => "No",
            None => "Not checked",
        },
        site_url: member.site_url.clone(),
        may_change_url: context.rights.is_full()
            && state.instance(member.id).is_some_and(|node| node.is_active()),
    });
    let role_of = |id| {
        let member = status.members.iter().find(|member| member.id == id);
        role_label(state, id, member.map_or(MemberRole::Learner, |member| member.role))
    };
    let controllers = DomainControllers::from_state(state);
    let findings::Assessment { findings: mut found, verdict } = findings::assess(consensus.as_ref());
    // A node withdraws this note only after its next rehearsal.
    found.retain(|finding| finding.code != FindingCode::NobodyRegistered || !has_registration(state));
    if !may_view_realm(context) {
        found = found.into_iter().filter_map(redact_for_policy_administrator).collect();
    }
    ClusterOverview {
        verdict: verdict.state.summary(),
        verdict_mark: match verdict.state {
            VerdictState::CanReset => ("good", '✓'),
            VerdictState::Unknown | VerdictState::Unchecked => ("", '?'),
            VerdictState::SomeCannotReset => ("warn", '!'),
            VerdictState::CannotReset | VerdictState::NotInService => ("bad", '✕'),
        },
        evidence: if may_view_realm(context) { verdict.evidence } else { String::new() },
        quorum: status.quorum,
        leader: status.leader.map_or("none known".to_owned(), node_label),
        term: status.term,
        revision: status.revision,
        level: status.level,
        local_node: node_label(status.node),
        diagram: ClusterDiagram::layout(status, role_of),
        findings: found.into_iter().map(with_badge).collect(),
        spare_voters: describe_spare_voters(status),
        zone_loss: ZoneLoss::from_members(&status.members).summary(),
        rows: rows.collect(),
        silent_count: status.members.iter().filter(|member| member.is_responsive == Some(false)).count(),
        controllers,
    }
}

/// The dates that any node reports, earliest first. API tokens have a page of their own.
fn list_expiries(context: &AdminContext) -> BTreeSet<(Timestamp, String)> {
    let board = context.app.ports.consensus.board();
    let reports = board.peers().into_values().chain([board.own()]);
    let rows = reports.flat_map(|report| report.expiries).filter_map(|expiry| {
        let label = match expiry.kind {
            ExpiryKind::AccessAccount => "Service account of",
            ExpiryKind::AccessPassword => "Password of the service account of",
            ExpiryKind::ControllerCertificate => "Certificate of the domain controller",
            ExpiryKind::SiteCertificate => "Certificate for browsers of",
            ExpiryKind::NodeCertificate => "Cluster certificate of",
            ExpiryKind::CaCertificate => "Certificate of",
            ExpiryKind::ApiToken => return None,
        };
        Some((expiry.at, format!("{label} {}", expiry.subject)))
    });
    rows.collect()
}

/// False for an administrator who may see only some policies.
pub(super) fn may_view_realm(context: &AdminContext) -> bool {
    [Permission::ViewSettings, Permission::ViewAudit]
        .into_iter()
        .any(|permission| context.rights.allows(permission, None))
}

/// Keeps outages and what concerns the nodes. Other findings name settings, groups and other policies.
fn redact_for_policy_administrator(finding: Finding) -> Option<Finding> {
    let is_about_cluster = matches!(
        finding.code,
        FindingCode::NoSpareVoter
            | FindingCode::VoterCount
            | FindingCode::UpgradeUnfinished
            | FindingCode::ControllerRules
    );
    let is_shown = is_about_cluster || finding.node.is_some() || finding.severity == Severity::Bad;
    is_shown.then(|| finding.with_diagnostic(""))
}

fn with_badge(finding: Finding) -> (&'static str, &'static str, Finding) {
    let (css_class, label) = match finding.severity {
        Severity::Bad => ("bad", "Error"),
        Severity::Warning => ("warn", "Warning"),
        Severity::Note => ("", "Note"),
    };
    (css_class, label, finding)
}

pub(super) async fn show_cluster(
    context: AdminContext,
    Query(query): Query<ChangedNodeQuery>,
) -> Result<Response, PageError> {
    let notice = query.changed.map_or(PageNotice::None, |node| {
        let changed = format!("The URL of node {node} has been changed.");
        let state = context.app.ports.consensus.local_state();
        match passquorum_domain::projections::factors::passkey_url_finding(&state) {
            Some(finding) => PageNotice::Error(format!("{changed} {} {}", finding.what, finding.remedy)),
            None => PageNotice::Success(changed),
        }
    });
    render(&ClusterPage {
        page: context.page_layout("Cluster")?,
        menu_path: PAGE_PATH,
        notice,
        expiries: if may_view_realm(&context) { list_expiries(&context) } else { BTreeSet::new() },
        joining: JoinAddresses::find(&context.app.ports.consensus.status(), context.app.settings.site_port)
            .filter(|_| may_view_realm(&context)),
        drills: context
            .rights
            .allows(Permission::ViewAudit, None)
            .then(|| drills::list_reports(&context.app.ports.consensus.local_state()).collect()),
        view: build_overview(&context),
    })
}

/// The part of the page that changes, for the script that refreshes it.
pub(super) async fn show_fragment(context: AdminContext) -> Result<Response, PageError> {
    render(&ClusterFragment { page: context.page_layout("Cluster")?, view: build_overview(&context) })
}
