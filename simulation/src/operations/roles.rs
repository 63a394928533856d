//! Changes of roles, and the switch between two servers. The clients' history shows that no write is lost.

use super::operator::RealmOperator;
use crate::invariant::InvariantError;
use passquorum_domain::ports::{MembershipAdmin as _, RemovalMode, RoleChange};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::ids::NodeId;

/// The site learner takes the place of the leader, and that one the place of another voter.
pub(super) async fn exchange(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    operator.start_clients();
    let learner = operator.pick(NodeRole::SiteLearner, &[])?.id;
    set_role(operator, learner, NodeRole::Voter).await?;
    let leader = operator.stage.surroundings.watch.leader().unwrap_or(learner);
    set_role(operator, leader, NodeRole::SiteLearner).await?;
    let other = operator.pick(NodeRole::Voter, &[leader])?.id;
    set_role(operator, other, NodeRole::SiteLearner).await?;
    set_role(operator, leader, NodeRole::Voter).await
}

pub(super) async fn switch(operator: &mut RealmOperator) -> Result<(), InvariantError> {
    operator.start_clients();
    let mut voter = operator.pick(NodeRole::Voter, &[])?.id;
    let mut learner = operator.pick(NodeRole::SiteLearner, &[])?.id;
    for _ in 0..3 {
        operator.strike_within(16);
        order(operator, RoleChange::SwitchTo(learner)).await?;
        std::mem::swap(&mut voter, &mut learner);
        check_role(operator, voter, NodeRole::Voter).await?;
        check_role(operator, learner, NodeRole::SiteLearner).await?;
    }
    Ok(())
}

async fn set_role(operator: &mut RealmOperator, node: NodeId, role: NodeRole) -> Result<(), InvariantError> {
    operator.strike_within(8);
    order(operator, RoleChange::Set(node, role)).await?;
    check_role(operator, node, role).await
}

async fn order(operator: &mut RealmOperator, change: RoleChange) -> Result<(), InvariantError> {
    let step = format!("change roles with {change:?}");
    operator
        .repeat(&step, move |cluster| async move {
            cluster.change_roles(change, RemovalMode::Safe, Actor::Realm).await
        })
        .await
}

async fn check_role(
    operator: &mut RealmOperator,
    node: NodeId,
    role: NodeRole,
) -> Result<(), InvariantError> {
    let found = operator.read().await?.instance(node).map(|instance| instance.role);
    if found == Some(role) {
        return Ok(());
    }
    Err(InvariantError::new(
        "membership",
        format!("node {node} was reported to be a {role} now, and is {found:?}"),
    ))
}
