//! Realms at the feature levels before and after grants recorded their basis.

use crate::fakes::World;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::NodeId;

pub(super) const LEVELS: [u32; 2] = [9, 10];

pub(crate) fn raise_to(world: &World, level: u32) {
    for from in (world.consensus.state().level().number()..level).map(FeatureLevel::from) {
        world
            .consensus
            .apply(Action::RaiseLevel { from, to: from.next(), confirmed_nodes: vec![NodeId(1)] })
            .unwrap();
    }
}

pub(super) fn world_at(level: u32, helpdesk: super::HelpdeskPolicy) -> World {
    let world = World::new();
    raise_to(&world, level);
    super::configure(&world, helpdesk);
    super::by_method::take_methods(&world, 1);
    world
}
