//! The cost of reading the access lists of 20,000 users in 200 OUs, beside that of a listing.

use super::*;

const UNITS: usize = 200;

#[tokio::test]
async fn the_check_of_rights_reads_each_user_once_more() {
    let company = connect(World::start_with_own_domain().await).await;
    let world = &company.world;
    world.reconfigure(1, |config| config["policies"][0]["scope"][0]["allowed_ous"] = json!([BASE])).await;
    world.domain.crowd_in_units(USERS, UNITS).await.unwrap();
    let leader = world.leader(1).await;
    // Each node lists once for its rehearsals, which is no part of these jobs.
    for node in 1..=3 {
        company.run(node, &["policy", "users"]).await;
    }
    company.measure("a listing", 2, company.run(leader, &["policy", "users"])).await;
    company.measure("the daily task, with its listing", 4, company.run_tasks(leader, &["statistics"])).await;
    let count_holders = || async {
        let audit: Value =
            serde_json::from_str(&company.run(leader, &["policy", "audit", "--json"]).await).unwrap();
        let rights = &audit["directory_rights"];
        let holders =
            rights["holders"].as_array().unwrap().iter().filter(|holder| holder["users"] == USERS / UNITS);
        rights["checked_at"].is_number().then_some(holders.count())
    };
    assert_eq!(wait::until("the audit ends", LIMIT, count_holders).await.unwrap(), UNITS);
    company.world.stop().await;
}
