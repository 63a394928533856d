//! Runs the conformance suite on the directory of these tests, with its leniency turned off.

#[path = "../../../../ad-sync/tests/shared/people.rs"]
#[allow(dead_code, clippy::panic, reason = "only the fixture is needed here")]
mod people;

use crate::fakes::{FakeHost, FakeUser};
use passquorum_ad_sync::conformance;
use passquorum_ad_sync::memory::{DirectoryEvent, MemoryPolicy, MemoryPso};
use passquorum_domain::directory::{ObjectGuid, UserRef};
use people::{CONNECTION, Layout, dn, first_password};

const LAYOUT: Layout<'_> = Layout {
    email_domain: "example.com",
    base: "DC=example,DC=com",
    groups: "OU=Groups,DC=example,DC=com",
    admins: "CN=Admins,OU=Groups,DC=example,DC=com",
    primary_group: "CN=Domain Users,OU=Groups,DC=example,DC=com",
};

#[tokio::test]
async fn the_fake_directory_conforms() {
    let fixture = people::fixture(&LAYOUT);
    let pso = dn("CN=Strict,CN=Password Settings Container,CN=System,DC=example,DC=com");
    let directory = FakeHost::of([]);
    *directory.minimum_length.lock().unwrap() = fixture.rules.min_length;
    directory.domain().policy = MemoryPolicy::default();
    directory.domain().objects.assumes_objects = false;
    let accounts = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan"];
    for (number, account) in (101_u8..).zip(accounts) {
        let reference = UserRef { connection: CONNECTION, guid: ObjectGuid([number; 16]), dc: String::new() };
        let name = dn(&format!("CN={account},{}", super::USERS_OU));
        let mut user = FakeUser::new(reference, name, account, first_password(account));
        user.groups.push(dn(LAYOUT.primary_group));
        user.record.email.clone_from(&user.record.upn);
        match account {
            "alice" => user.groups.push(fixture.outer_group.clone()),
            "carol" => user.groups.push(fixture.inner_group.clone()),
            "erin" => user.pso = Some(MemoryPso { dn: pso.clone(), min_length: 16 }),
            "frank" | "grace" => user.record.email = Some(fixture.shared_email.clone()),
            "heidi" => user.record.status.disabled = true,
            "ivan" => (user.is_read_only, user.record.email) = (true, Some(fixture.strict.upn.clone())),
            _ => {}
        }
        directory.add(user);
    }
    directory.create_group(LAYOUT.admins);
    directory.domain().objects.nest(&fixture.inner_group, &fixture.outer_group);

    assert_eq!(conformance::verify(&directory, &fixture).await.unwrap(), ["minimum age"]);
    let apply = async |event: DirectoryEvent| directory.domain().apply(&event);
    conformance::events::verify(&directory, "alice", apply).await.unwrap();
}
