//! The markers of 20,000 unregistered users: their number and size, and which a registration rewrites.

use super::*;
use crate::mirror::mirror;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_tests::rig::samba::Object;
use std::collections::BTreeMap;

const MARKED: &str = "(keywords=passquorum.reminder)";

fn folder() -> String {
    format!("CN=One Identity,CN=System,{BASE}")
}

/// By name: the time of the last write, and the bytes of the access list. Only the service account can read both.
async fn read_markers(world: &World) -> BTreeMap<String, (String, usize)> {
    let output = tokio::process::Command::new("ldapsearch")
        .args(["-x", "-LLL", "-o", "ldif-wrap=no", "-H", &world.domain.url(), "-b", &folder()])
        .args(["-D", &format!("{SERVICE_ACCOUNT}@{DOMAIN}"), "-w", SERVICE_PASSWORD])
        .args([
            "-E",
            "!1.2.840.113556.1.4.801=::MAMCAQQ=",
            MARKED,
            "cn",
            "whenChanged",
            "nTSecurityDescriptor",
        ])
        .env("LDAPTLS_CACERT", world.domain.ca_file())
        .output();
    let text = String::from_utf8(output.await.unwrap().stdout).unwrap();
    let parse = |marker: Object| {
        let bytes = STANDARD.decode(marker.value("nTSecurityDescriptor")?).unwrap().len();
        Some((marker.value("cn")?, (marker.value("whenChanged")?, bytes)))
    };
    text.split("\n\n").map(Object::of).filter_map(parse).collect()
}

async fn is_reminded(world: &World, user: &str) -> bool {
    !world.domain.objects_as(user, &folder(), MARKED).await.unwrap().is_empty()
}

#[tokio::test]
async fn a_registration_rewrites_one_marker_and_a_new_leader_none() {
    let company = connect(World::start_with_own_domain().await).await;
    let world = &company.world;
    // Before the crowd comes, so that no plan waits for a long listing.
    world.reconfigure(1, |config| config["policies"][0]["scope"][0]["allowed_ous"] = json!([BASE])).await;
    world.domain.crowd(USERS).await.unwrap();
    let leader = world.leader(1).await;
    company.run(leader, &["policy", "users"]).await;
    world.reconfigure(leader, mirror).await;
    // The first marker may be from a listing before the crowd.
    let are_written = || async {
        let markers = read_markers(world).await;
        (markers.len() == 32 && markers.values().all(|(_, bytes)| *bytes > USERS / 2)).then_some(markers)
    };
    let before = wait::until("the markers are written", 2 * LIMIT, are_written).await.unwrap();
    let sizes = || before.values().map(|(_, bytes)| *bytes);
    let (least, most, total) = (sizes().min().unwrap(), sizes().max().unwrap(), sizes().sum::<usize>());
    eprintln!("{} markers of {least} to {most} bytes, {total} in all", before.len());
    assert!(total > 36 * USERS && most < 30_000);
    assert!(is_reminded(world, "alice").await);

    Visitor::new().register(&world.base(1), "alice", &seeded_password("alice"), ANSWERS).await;
    let registered_at = Instant::now();
    // Otherwise the next leader may have a listing from before the crowd.
    let next = world.other_than(&[leader]);
    company.run(next, &["policy", "users"]).await;
    company.run(leader, &["node", "transfer-leader", "--to", &next.to_string()]).await;
    let has_ended = || async { (!is_reminded(world, "alice").await).then_some(()) };
    wait::until("the reminder ends", 3 * LIMIT, has_ended).await.unwrap();
    let after = read_markers(world).await;
    let rewritten = Vec::from_iter(before.iter().zip(&after).filter(|(before, after)| before != after));
    eprintln!("the reminder ended after {:.0?}: {rewritten:?}", registered_at.elapsed());
    assert_eq!((rewritten.len(), after.len()), (1, before.len()));
    assert!(is_reminded(world, "bob").await);
    company.world.stop().await;
}
