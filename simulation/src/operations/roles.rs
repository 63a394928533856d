//! Changes of roles, and the switch between two servers. The clients' history shows that no write is lost.

use super::operator::RealmOperator;
use crate::invariant::InvariantError;
use crate::invariant::membership::check_role;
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
        let state = operator.read().await?;
        check_role(&state, voter, NodeRole::Voter)?;
        check_role(&state, learner, NodeRole::SiteLearner)?;
    }
    Ok(())
}

async fn set_role(operator: &mut RealmOperator, node: NodeId, role: NodeRole) -> Result<(), InvariantError> {
    operator.strike_within(8);
    order(operator, RoleChange::Set(node, role)).await?;
    let state = operator.read().await?;
    check_role(&state, node, role)
}

pub(super) async fn order(operator: &mut RealmOperator, change: RoleChange) -> Result<(), InvariantError> {
    let step = format!("change roles with {change:?}");
    operator
        .repeat(&step, move |cluster| async move {
            cluster.change_roles(change, RemovalMode::Safe, Actor::Realm).await
        })
        .await
}
