//! Draws nested security and distribution groups on a domain controller. A listing and a lookup must find the same members.

use crate::domain_controller::{BASE, DomainController};
use crate::ldaps::{SERVICE_PASSWORD, open};
use crate::people::{dn, one};
use crate::samba::settings;
use passquorum_domain::ports::UserFilter;
use proptest::prelude::*;
use proptest::sample::subsequence;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::TestRunner;
use std::fmt::Write as _;
use std::net::Ipv4Addr;

const GROUPS: usize = 60;
const USERS: [&str; 6] = ["alice", "bob", "carol", "dave", "erin", "frank"];

#[tokio::test]
async fn a_listing_and_a_lookup_agree_on_every_membership() {
    let samba = DomainController::start(Ipv4Addr::new(127, 0, 55, 97)).await;
    let name = |name: &str| format!("CN={name},OU=People,{BASE}");
    let groups = Vec::from_iter((0..GROUPS).map(|index| name(&format!("Drawn{index}"))));
    // Carol's primary group becomes SSPR-Staff, and the others keep Domain Users.
    let staff = samba.values(BASE, "(cn=SSPR-Staff)", "primaryGroupToken").await.concat();
    let primary = [format!("CN=Domain Users,CN=Users,{BASE}"), name("SSPR-Staff")];
    let people = [&USERS.map(name)[..], &primary].concat();
    let group = (any::<bool>(), subsequence(people, 0..2), subsequence(groups.clone(), 0..3));
    let mut runner = TestRunner::deterministic();
    let (mut additions, mut changes) = (
        String::new(),
        format!(
            "dn: {}\nchangetype: modify\nreplace: primaryGroupID\nprimaryGroupID: {staff}\n\n",
            name("carol")
        ),
    );
    for outer in &groups {
        let (is_security, people, inner) = group.new_tree(&mut runner).unwrap().current();
        writeln!(
            additions,
            "dn: {outer}\nchangetype: add\nobjectClass: group\ngroupType: {}\n",
            if is_security { -2_147_483_640 } else { 8 }
        )
        .unwrap();
        for member in people.iter().chain(&inner).filter(|member| *member != outer) {
            writeln!(changes, "dn: {outer}\nchangetype: modify\nadd: member\nmember: {member}\n").unwrap();
        }
    }
    samba.modify(&(additions + &changes)).await;

    let directory = open(&settings(&samba, &[&samba.url()]), SERVICE_PASSWORD);
    let groups = Vec::from_iter(groups.iter().map(|group| dn(group)));
    let filter = UserFilter { groups: groups.clone(), ..UserFilter::default() };
    let listed = directory.list_users(&filter).await.unwrap().next_page().await.unwrap().unwrap();
    for account in USERS {
        let (record, mut found) = (one(directory.as_ref(), account).await, Vec::new());
        // One by one, since a distribution group among them changes how the others are looked up.
        for group in groups.chunks(1) {
            found.extend(directory.read_memberships(&record, group, &[]).await.unwrap().member_of);
        }
        assert_eq!(found, listed.iter().find(|user| user.account == account).unwrap().groups, "{account}");
        assert!((1..GROUPS).contains(&found.len()), "{account}");
    }
    samba.stop().await;
}
