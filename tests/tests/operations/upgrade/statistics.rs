//! The count of users who can reset only inside, which needs feature level 10.

use super::Site;
use crate::LIMIT;
use passquorum_tests::wait;

pub(super) async fn check_count(site: &Site, node: u64, is_finalised: bool) {
    let show = ["tasks", "show", "--json"];
    let before = site.json(node, &show).await["statistics"].clone();
    site.run_cli(&site.new, node, &["tasks", "run", "statistics"]).await.unwrap();
    let after = wait::until("the users are counted again", LIMIT, || async {
        let after = site.json(node, &show).await["statistics"].clone();
        (after != before).then_some(after)
    })
    .await
    .unwrap();
    assert_eq!(after["policies"][0]["inside_only"].is_u64(), is_finalised, "{after}");
}
