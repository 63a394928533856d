//! What `node switch` tells the operator after it fails.

use passquorum_domain::ports::MemberStatus;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;

/// The failed command may itself have been the way back, so the hint does not say which voter to keep.
pub(super) fn half_done_hint(members: &[MemberStatus], target: NodeId) -> Option<String> {
    let voters = members.iter().filter(|member| member.joined_as == Some(NodeRole::Voter));
    let ids: Vec<NodeId> = voters.map(|voter| voter.id).collect();
    let [first, second] = ids.as_slice() else { return None };
    ids.contains(&target).then(|| {
        format!(
            "The switch is half done: nodes {first} and {second} are both voters, and the realm stops if either fails.\n\
             To finish it, start all nodes, open the firewall from node {target} to their cluster ports, and repeat this command.\n\
             To go back, use the id of the former voter: passquorum node transfer-leader --to ID, then passquorum node switch --to ID"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn member(id: u64, role: NodeRole) -> MemberStatus {
        let fields = json!({ "id": id, "name": "n", "role": "voter", "leader": false, "site_url": "" });
        let member: MemberStatus = serde_json::from_value(fields).unwrap();
        MemberStatus { joined_as: Some(role), ..member }
    }

    #[test]
    fn a_switch_is_half_done_only_if_its_target_is_one_of_two_voters() {
        for (role, target, expected) in
            [(NodeRole::Voter, 2, true), (NodeRole::Voter, 9, false), (NodeRole::SiteLearner, 2, false)]
        {
            let members = [member(1, NodeRole::Voter), member(2, role), member(3, NodeRole::DmzLearner)];
            assert_eq!(half_done_hint(&members, NodeId(target)).is_some(), expected, "{role} {target}");
        }
    }
}
