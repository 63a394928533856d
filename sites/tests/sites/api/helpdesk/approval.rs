//! Two operators ask for an approval and give it through a program.

use super::*;
use passquorum_domain::policy::safeguards::ApproverKind;

#[tokio::test]
async fn a_program_needs_a_second_operator_too() {
    let mut helpdesk = HelpdeskClient::of(crate::helpdesk_tasks::approval::realm(ApproverKind::Staff)).await;
    helpdesk
        .about("alice", "verify", "", json!({ "reason": "Called back" }))
        .await
        .problem(400, "PQ-BAD-INPUT");
    let request = json!({ "reason": "Called back", "tasks": ["assign-passcode"] });
    let response = helpdesk.about("alice", "verify", "", request).await.turn();
    let decide = json!({ "id": response["person"]["caller"]["approval"]["id"], "decision": "approve" });
    helpdesk.act(HelpdeskTask::AssignPasscode, "").await.problem(403, "PQ-FORBIDDEN");
    let first = helpdesk.session.clone();
    helpdesk
        .post("approvals", "", json!({ "session": first, "decide": decide }))
        .await
        .problem(403, "PQ-FORBIDDEN");
    helpdesk.sign_in("olga", "Olga-0ld-Secret").await.turn();
    let list = helpdesk.post("approvals", "", json!({ "session": helpdesk.session })).await.turn();
    assert_eq!(list["requests"][0]["tasks"], json!(["assign-passcode"]));
    helpdesk.post("approvals", "", json!({ "session": helpdesk.session, "decide": decide })).await.turn();
    helpdesk.session = first;
    helpdesk.act(HelpdeskTask::AssignPasscode, "").await.turn();
    helpdesk.act(HelpdeskTask::AssignPasscode, "").await.problem(403, "PQ-FORBIDDEN");
}
