//! Users in the protected and staff groups of another connected domain.

use super::*;
use crate::fakes::{Controller, SECOND};
use crate::identity;
use passquorum_domain::directory::{DistinguishedName, ForeignMembers, LoginName, SecurityId};
use passquorum_domain::policy::scope::RoleScope;
use passquorum_sites_engine::configuration::{foreign_members, tracking};
use passquorum_sites_engine::users::{self, UserMatch};

/// Alice is in a protected group of OTHER, and Bob in its group of administrators.
fn two_domains() -> World {
    let world = World::new();
    identity::connect(&world, SECOND, "OTHER", "DC=other");
    let admins = DistinguishedName::parse("CN=Admins,DC=other").unwrap();
    identity::configure(&world, |config| {
        config.administrators.push(RoleScope { connection: SECOND, group: admins.clone() }.into());
    });
    let [alice, bob] =
        ["alice", "bob"].map(|account| SecurityId(world.directory.user(account).record.user.guid.0.to_vec()));
    world.second.set_foreign_members(ForeignMembers {
        protected: [alice].into(),
        by_group: [(admins, [bob].into())].into(),
    });
    world
}

/// Whether Alice, Bob and Olga are protected, and whether they are staff.
async fn standings(world: &World) -> Vec<(bool, bool)> {
    let state = world.consensus.state();
    let config = state.config().unwrap();
    let mut standings = Vec::new();
    for account in ["alice", "bob", "olga"] {
        let name = LoginName::parse(&format!("EXAMPLE\\{account}")).unwrap();
        if let UserMatch::One(matches) = users::find(&world.ports(), config, &name).await.unwrap() {
            let standing = users::standing::assess(config, &matches).await.unwrap().standing;
            standings.push((standing.is_protected(), standing.is_staff()));
        }
    }
    standings
}

#[tokio::test]
async fn another_domains_groups_count_for_standing_also_while_it_is_down() {
    let world = two_domains();
    let expected = [(true, false), (false, true), (false, false)];
    assert_eq!(standings(&world).await, expected);
    tracking::refresh(&world.ports()).await;
    world.second.set_foreign_members(ForeignMembers::default());
    world.second.set_controller(Controller::Down);
    assert_eq!(standings(&world).await, expected);
    world.second.set_controller(Controller::Up);
    assert_eq!(standings(&world).await, [(false, false); 3]);
}

#[tokio::test]
async fn a_foreign_member_gets_no_role_and_the_group_gets_a_warning() {
    let world = two_domains();
    let mut browser = Browser::new(world.node("n1"));
    sign_in(&mut browser, "admin", "EXAMPLE\\bob", "Bob-0ld-Secret").await;
    assert!(!is_in(&mut browser).await);
    let state = world.consensus.state();
    let config = state.config().unwrap();
    let other = config.connection(SECOND).unwrap();
    let warnings = foreign_members::describe(&world.ports(), config, other, None).await;
    assert!(warnings.concat().contains("They get no role"), "{warnings:?}");
    assert!(foreign_members::describe(&world.ports(), config, other, Some(config)).await.is_empty());
}

#[tokio::test]
async fn a_namesake_of_a_staff_group_protects_its_foreign_members() {
    let world = two_domains();
    let name = "CN=Admins,DC=other";
    tracking::refresh(&world.ports()).await;
    world.second.delete(name);
    let olga = SecurityId(world.directory.user("olga").record.user.guid.0.to_vec());
    world.second.create_group(name);
    world.second.set_foreign_members(ForeignMembers {
        by_group: [(DistinguishedName::parse(name).unwrap(), [olga].into())].into(),
        ..ForeignMembers::default()
    });
    tracking::refresh(&world.ports()).await;
    assert_eq!(standings(&world).await, [(false, false), (false, true), (false, true)]);
}
