//! A reset in a browser whose requests go to nodes of both releases in turn.

use super::Site;
use passquorum_tests::rig::visitor::Visitor;

/// Each form goes to the other node than its page came from.
pub(super) async fn check_reset(site: &Site, nodes: [u64; 2], name: &str, recovery_code: &str) {
    let [first, second] = nodes.map(|id| site.realm.node(id).unwrap().health.clone());
    let mut visitor = Visitor::new();
    visitor.identify(&first, "forgot-password", name).await;
    let password = format!("Kettle-{}-Planted-Twice", nodes[0]);
    let forms: [(&[(&str, &str)], &str); 4] = [
        (&[("method", "1")], "name=\"code\""),
        (&[("code", recovery_code)], "name=\"add-app\""),
        (&[], "name=\"new\""),
        (&[("new", &password), ("confirm", &password)], "<span class=\"mark\" "),
    ];
    assert!(visitor.page().contains("name=\"method\" value=\"1\""), "{}", visitor.page());
    for ((fields, expected), node) in forms.into_iter().zip([&second, &first].into_iter().cycle()) {
        visitor.step(node, fields).await;
        assert!(visitor.page().contains(expected), "{name} at {node}: {}", visitor.page());
    }
}
