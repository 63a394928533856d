//! Changes what the realm records about a node. Changes of the membership have their own port.

use crate::error::AppError;
use crate::ports::Ports;
use passquorum_domain::ports::MemberStatus;
use passquorum_domain::projections::findings::{Finding, FindingCode};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;

/// Refuses the change if the node's URL is no longer `seen`. `staff_name` is for the audit note.
pub async fn set_site_url(
    ports: &Ports,
    actor: Actor,
    staff_name: Option<&str>,
    node: NodeId,
    seen: Option<&str>,
    url: SiteUrl,
) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    let Some(instance) = state.instance(node).filter(|instance| instance.is_active()) else {
        return Err(AppError::new(ErrorCode::NotFound).with_cause(format!("there is no active node {node}")));
    };
    let seen = seen.unwrap_or(&instance.site_url).to_owned();
    // Both forms are released, and a SIEM may parse them.
    let note = match staff_name {
        Some(name) => format!("{} (node {node}): {seen} -> {url}, by {name}", instance.name),
        None => format!("node {node}: {seen} -> {url}"),
    };
    let detail = Some(ports.seal_detail(&note)?);
    ports.commit_with_detail(actor, Action::SetSiteUrl { node, seen, url }, detail).await.map(drop)
}

/// Takes the members after a demotion, since another operator may have demoted a voter at the same time.
#[must_use]
pub fn demotion_warning(members: &[MemberStatus]) -> Option<String> {
    let risk = match members.iter().filter(|member| member.joined_as == Some(NodeRole::Voter)).count() {
        1 => "one voter is left, and the realm stops if it fails",
        2 => "two voters are left, and the realm stops if either fails",
        _ => return None,
    };
    Some(format!("{risk}; to add a voter, run `passquorum node set-role ID voter`"))
}

const DIRECTORY_CODES: [FindingCode; 3] =
    [FindingCode::DirectoryUnreachable, FindingCode::DirectoryTls, FindingCode::DirectoryLookup];

/// Why resets may fail after a switch to this voter.
#[must_use]
pub fn switch_warnings(findings: &[Finding], target: NodeId) -> Vec<String> {
    findings
        .iter()
        .filter(|finding| finding.node == Some(target) && DIRECTORY_CODES.contains(&finding.code))
        .map(|Finding { code, what, remedy, .. }| {
            format!("resets may fail with node {target} as the only voter: {what} [{code}] {remedy}")
        })
        .collect()
}

/// A switch must not leave a voter that reaches the directory for one that does not.
#[must_use]
pub fn switch_refusal(findings: &[Finding], voter: Option<NodeId>, target: NodeId) -> Option<String> {
    (switch_warnings(findings, voter?).is_empty() && !switch_warnings(findings, target).is_empty()).then(|| {
        format!("node {target} cannot use a directory that the present voter uses; correct that, or switch anyway with --force")
    })
}
