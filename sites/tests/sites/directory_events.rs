//! Every setting that selects users or computers by a group or an OU, against everything that can happen to that object.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

mod conformance;
mod references;
mod treatment;

use crate::daily_tasks::hire;
use crate::fakes::{SECOND, World};
use crate::size::sample;
use passquorum_domain::directory::DistinguishedName;
use passquorum_sites_engine::configuration::tracking;
use references::{Effect, Reference};
use treatment::observe;

/// A member of the object, a member of its namesake, and a bystander.
const USERS: [&str; 3] = ["alice", "bob", "carol"];
const PARENT: &str = "OU=Plant,DC=example,DC=com";
const USERS_OU: &str = "OU=Users,DC=example,DC=com";

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

#[derive(Debug, Clone, Copy)]
enum Event {
    Rename,
    Move,
    RenameParent,
    Delete,
    NamesakeAfterDelete,
    NamesakeAfterRename,
}

impl Event {
    const ALL: [Self; 6] = [
        Self::Rename,
        Self::Move,
        Self::RenameParent,
        Self::Delete,
        Self::NamesakeAfterDelete,
        Self::NamesakeAfterRename,
    ];

    fn deletes(self) -> bool {
        matches!(self, Self::Delete | Self::NamesakeAfterDelete)
    }

    fn has_namesake(self) -> bool {
        matches!(self, Self::NamesakeAfterDelete | Self::NamesakeAfterRename)
    }

    fn apply(self, world: &World, reference: Reference) {
        let directory = reference.directory(world);
        let name = reference.name();
        match self {
            Self::Rename | Self::NamesakeAfterRename => {
                directory.rename(&name, &name.replace("Night", "Late"))
            }
            Self::Move => directory.rename(&name, &name.replace("Plant", "Archive")),
            Self::RenameParent => directory.rename(PARENT, &PARENT.replace("Plant", "Factory")),
            Self::Delete | Self::NamesakeAfterDelete => {
                directory.edit("alice", |user| user.record.dn = dn(&format!("CN=alice,{USERS_OU}")));
                directory.delete(&name);
            }
        }
        if self.has_namesake() {
            create_object(world, reference, "bob");
        }
    }

    /// Which of [`USERS`] the realm must treat as members afterwards. An OU is emptied before it is deleted.
    fn expected_members(self, reference: Reference) -> [bool; 3] {
        let outlives_object = reference.effect() != Effect::Grants && !reference.is_ou();
        [
            !self.deletes() || outlives_object,
            self.has_namesake() && reference.effect() == Effect::Restricts,
            false,
        ]
    }
}

/// The number of the user's laptop.
fn laptop_number(account: &str) -> u8 {
    account.as_bytes()[0]
}

fn create_object(world: &World, reference: Reference, member: &str) {
    let directory = reference.directory(world);
    let name = reference.name();
    if reference.is_ou() {
        directory.create_ou(&name);
        directory.edit(member, |user| user.record.dn = dn(&format!("CN={member},{name}")));
    } else {
        let laptop = format!("LAP{}$", laptop_number(member));
        let account = if reference == Reference::OfflineComputers { laptop.as_str() } else { member };
        directory.create_group(&name);
        directory.edit(account, |user| user.groups.push(dn(&name)));
    }
}

async fn realm(reference: Reference) -> World {
    let world = World::new();
    hire(&world, ["carol", "dave"].map(str::to_owned));
    for account in USERS {
        world.directory.edit(account, |user| {
            user.record.dn = dn(&format!("CN={account},{USERS_OU}"));
            user.record.email = Some(format!("{account}@corp.example"));
        });
        let mut twin = world.directory.user(account);
        twin.record.user.connection = SECOND;
        twin.record.user.guid.0[0] ^= 0xff;
        world.second.add(twin);
    }
    reference.configure(&world).await;
    create_object(&world, reference, "alice");
    tracking::refresh(&world.ports()).await;
    world
}

/// One line for each pair of a reference and an event after which some user is treated wrongly.
async fn failing_cells(events: &[Event], mut is_sampled: impl FnMut() -> bool) -> Vec<String> {
    let mut failures = Vec::new();
    let unserved = observe(&realm(Reference::DeniedGroup).await, Reference::DeniedGroup).await.remove(0);
    for reference in Reference::ALL {
        let before = observe(&realm(reference).await, reference).await;
        let (member, outsider) = (&before[0], &before[2]);
        assert_ne!(member, outsider, "{reference:?} has no effect that this test sees");
        for event in events.iter().copied().filter(|_| is_sampled()) {
            let mut expected =
                event.expected_members(reference).map(|is_member| if is_member { member } else { outsider });
            if event.has_namesake() && reference.effect() == Effect::ChoosesPolicy {
                expected[1] = &unserved;
            }
            let world = realm(reference).await;
            event.apply(&world, reference);
            for moment in ["at once", "after a refresh"] {
                let after = observe(&world, reference).await;
                if let Some(index) = (0..USERS.len()).find(|index| after[*index] != *expected[*index]) {
                    let (account, found, expected) = (USERS[index], &after[index], expected[index]);
                    failures.push(format!(
                        "{reference:?} x {event:?}, {account} {moment}: {found:?}, expected {expected:?}"
                    ));
                    break;
                }
                tracking::refresh(&world.ports()).await;
            }
        }
    }
    failures
}

#[tokio::test]
async fn every_reference_follows_its_object() {
    assert_eq!(failing_cells(&Event::ALL, sample(5)).await, [""; 0]);
}
