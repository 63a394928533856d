//! The exchange of findings between members.

use crate::rig::{Disk, Rig, eventually};
use passquorum_domain::ports::{Consensus, UpgradeAdmin};
use passquorum_domain::projections::findings;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::types::finding::Effect;
use passquorum_domain::types::finding::{Finding, FindingCode, Severity};
use passquorum_domain::types::health_report::BindObservation;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;

const REFUSED_BIND: BindObservation = BindObservation {
    credential: [7; 32],
    at: Timestamp(1),
    paused_until: Some(Timestamp(2)),
    refusal: None,
};

/// Lets node 1 call the others until the lookup has a result.
async fn exchange_until<T>(rig: &Rig, lookup: impl FnMut() -> Option<T>) -> T {
    let voter = rig.node(1);
    tokio::select! {
        () = voter.exchange_health() => panic!("the exchange has ended"),
        () = voter.follow_upgrade() => panic!("the upgrade is no longer followed"),
        result = eventually("the report arrives", lookup) => result,
    }
}

#[tokio::test(start_paused = true)]
async fn a_voter_passes_a_refused_bind_on() {
    let rig = Rig::three().await;
    rig.node(2).board().record_bind(REFUSED_BIND);
    exchange_until(&rig, || rig.node(3).board().last_bind(&REFUSED_BIND.credential)).await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_silent_node_is_reported_as_unanswered() {
    let mut rig = Rig::three().await;
    rig.crash(NodeId(3)).await;
    exchange_until(&rig, || rig.node(2).board().peers().remove(&NodeId(1))?.unanswered.take(&NodeId(3)))
        .await;
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_dmz_node_gets_no_diagnostic_bind_or_account_name() {
    let mut rig = Rig::three().await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    for id in [1, 2] {
        let finding = Finding::new(FindingCode::SharedId, "alice", "").with_diagnostic("alice");
        rig.node(id).board().set("test", vec![finding]);
        rig.node(id).board().record_bind(REFUSED_BIND);
    }
    let board = rig.node(dmz.0).board();
    let report = exchange_until(&rig, || board.peers().remove(&NodeId(2))).await;
    assert_eq!(report.findings.len(), 1);
    assert!(!format!("{board:?}").contains("alice"), "{board:?}");
    assert_eq!(board.last_bind(&REFUSED_BIND.credential), None);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_dmz_node_can_only_warn_about_itself() {
    let mut rig = Rig::three().await;
    let dmz = rig.join(NodeRole::DmzLearner, Disk::memory()).await;
    let finding = || Finding::new(FindingCode::DiskFailed, "what", "remedy");
    rig.node(dmz.0).board().set("test", vec![finding(), finding().on(NodeId(2)), finding().on(dmz)]);
    rig.node(dmz.0).board().record_bind(REFUSED_BIND);
    let board = rig.node(1).board();
    let report = exchange_until(&rig, || board.peers().remove(&dmz)).await;
    let marked = Finding { remedy: format!("DMZ node {dmz} advises: remedy"), ..finding() };
    assert_eq!(report.findings, [marked.on(dmz).with_severity(Severity::Warning).with_effect(Effect::None)]);
    assert_eq!(board.last_bind(&REFUSED_BIND.credential), None);
    rig.stop().await;
}

#[tokio::test(start_paused = true)]
async fn an_upgrade_is_reported_while_it_can_be_finished() {
    let mut rig = Rig::three().await;
    let learner = rig.join(NodeRole::SiteLearner, Disk::memory()).await.0;
    let is_reported = |rig: &Rig, id| {
        findings::assess(&*rig.node(id))
            .findings
            .iter()
            .any(|finding| finding.code == FindingCode::UpgradeUnfinished)
    };
    exchange_until(&rig, || is_reported(&rig, learner).then_some(())).await;
    let silent = rig.crash(NodeId(3)).await;
    exchange_until(&rig, || (!is_reported(&rig, learner)).then_some(())).await;
    rig.restart(silent).await;
    exchange_until(&rig, || is_reported(&rig, 1).then_some(())).await;
    rig.node(1).finalise_upgrade(Actor::Realm).await.unwrap();
    assert!(!is_reported(&rig, 1));
    rig.stop().await;
}
