//! Resets in a browser whose requests go to nodes of both releases in turn. Each form goes to the other node than its
//! page came from.

use super::{Site, words};
use crate::TURN;
use passquorum_tests::ports;
use passquorum_tests::rig::cluster::NodeInfo;
use passquorum_tests::rig::visitor::Visitor;
use std::collections::BTreeMap;
use std::path::Path;

const OLD_DMZ_NODE: u64 = 4;
const NEW_DMZ_NODE: u64 = 5;
const PASSWORD_PAGE: &str = "name=\"new\"";
const LAST_PAGE: &str = "<span class=\"mark\" ";

async fn submit(visitor: &mut Visitor, node: &str, fields: &[(&str, &str)], expected: &str) {
    visitor.step(node, fields).await;
    assert!(visitor.page().contains(expected), "{node} does not show {expected}: {}", visitor.page());
}

async fn set_password(visitor: &mut Visitor, node: &str) {
    let password = format!("Planted-{}-Kettle", rand::random::<u32>());
    submit(visitor, node, &[("new", &password), ("confirm", &password)], LAST_PAGE).await;
}

pub(super) async fn reset_by_code(site: &Site, nodes: [u64; 2], name: &str, recovery_code: &str) {
    let [first, second] = nodes.map(|id| &site.realm.node(id).unwrap().health);
    let mut visitor = Visitor::new();
    visitor.identify(first, "forgot-password", name).await;
    assert!(visitor.page().contains("name=\"code\""), "{}", visitor.page());
    submit(&mut visitor, second, &[("code", recovery_code)], "name=\"add-app\"").await;
    submit(&mut visitor, first, &[], PASSWORD_PAGE).await;
    set_password(&mut visitor, second).await;
}

/// Alice resets twice, and begins once at each node.
async fn reset_by_questions(site: &Site, nodes: [u64; 2]) {
    let accounts = &site.realm.demo_line().unwrap().accounts;
    let alice = accounts.iter().find(|account| account.user == "alice").unwrap();
    let [one, other] = nodes.map(|id| &site.realm.node(id).unwrap().health);
    for (first, second) in [(one, other), (other, one)] {
        let mut visitor = Visitor::new();
        visitor.identify(first, "forgot-password", &alice.user).await;
        let answers = alice.answers.as_object().unwrap().iter();
        let by_position: BTreeMap<_, _> = answers
            .filter_map(|(question, answer)| {
                Some((visitor.page().find(question.as_str())?, answer.as_str()?))
            })
            .collect();
        assert!(!by_position.is_empty(), "{first} asks no question: {}", visitor.page());
        let fields: Vec<_> =
            ["answer-0", "answer-1", "answer-2"].into_iter().zip(by_position.into_values()).collect();
        submit(&mut visitor, second, &fields, PASSWORD_PAGE).await;
        set_password(&mut visitor, first).await;
    }
}

async fn add_dmz_node(site: &mut Site, id: u64, program: &Path) {
    let port = ports::block(2).unwrap();
    let join = site.join_command(1, "dmz-learner", port).await;
    site.run_cli(program, id, &words(&join)).await.unwrap();
    let url = format!("https://127.0.0.1:{port}");
    let node = NodeInfo {
        id,
        pid: 0,
        self_service: format!("{url}/self-service/"),
        admin: format!("{url}/admin/"),
        helpdesk: format!("{url}/helpdesk/"),
        api: format!("{url}/api/v1"),
        health: url,
        restart: vec![
            program.display().to_string(),
            "run".into(),
            "--dir".into(),
            site.dir(id).display().to_string(),
        ],
    };
    site.realm.add(node).await.unwrap();
}

async fn upgrade(site: &mut Site, voter: u64) {
    site.change(voter, &site.new.clone()).await;
    for node in site.realm.nodes() {
        site.realm.ready(node.id).await.unwrap();
    }
}

/// A DMZ node chooses its voter, so the DMZ is asked while all voters run one release.
#[tokio::test]
async fn a_reset_alternates_between_both_releases_inside_and_in_the_dmz() {
    let _guard = TURN.lock().await;
    let mut site = Site::of_the_release_before().await;
    for (id, program) in [(OLD_DMZ_NODE, site.old.clone()), (NEW_DMZ_NODE, site.new.clone())] {
        add_dmz_node(&mut site, id, &program).await;
    }
    reset_by_questions(&site, [OLD_DMZ_NODE, NEW_DMZ_NODE]).await;

    upgrade(&mut site, 2).await;
    reset_by_questions(&site, [1, 2]).await;

    for voter in [1, 3] {
        upgrade(&mut site, voter).await;
    }
    reset_by_questions(&site, [OLD_DMZ_NODE, NEW_DMZ_NODE]).await;
    site.realm.stop().await.unwrap();
}
