//! Both releases read the count of users.

use super::Site;
use crate::LIMIT;
use passquorum_tests::wait;

pub(super) async fn check_count(site: &Site, via: u64, other: u64) {
    let show = ["tasks", "show", "--json"];
    let before = site.json(other, &show).await["statistics"].clone();
    site.run_cli(&site.new, via, &["tasks", "run", "statistics"]).await.unwrap();
    let after = wait::until("the users are counted again", LIMIT, || async {
        let after = site.json(other, &show).await["statistics"].clone();
        (after != before).then_some(after)
    })
    .await
    .unwrap();
    assert!(after["policies"][0]["inside_only"].is_u64(), "{after}");
}
