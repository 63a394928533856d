//! What a ticket system needs from the helpdesk.

use super::HelpdeskClient;
use crate::api::Api;
use crate::fakes::World;
use crate::helpdesk_tasks::by_method::subject;
use crate::helpdesk_tasks::{act, all, configure, hilda, named};
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::ids::{NodeId, TicketId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::audit::note::split_detail;
use serde_json::json;
use uuid::Uuid;

fn is_audited(world: &World, ending: &str) -> bool {
    let state = world.consensus.state();
    state.audit().filter_map(|record| record.detail.as_ref()).any(|detail| {
        split_detail(&world.vault.open(KeyPurpose::AuditDetail, &[], detail).unwrap()).0.ends_with(ending)
    })
}

#[tokio::test]
async fn a_ticket_number_is_audited_from_the_site_and_the_api() {
    let world = World::new();
    configure(&world, all());
    let mut browser = hilda(&world).await;
    let page = browser.submit("/helpdesk/find", &[("name", "alice"), ("ticket", " INC-1 ")]).await;
    assert!(page.html.contains(r#"<input type="hidden" name="ticket" value="INC-1">"#));
    act(&mut browser, "/helpdesk/force-change", &named(&world, "alice", "1"), &[("ticket", "INC-1")]).await;
    assert!(is_audited(&world, ": ticket INC-1"));

    let helpdesk = HelpdeskClient::of(world).await;
    let body = json!({ "task": "assign-passcode", "ticket": "INC-2" });
    helpdesk.about("alice", "task", "", body).await.turn();
    assert!(is_audited(helpdesk.world(), ": ticket INC-2"));
    let body = json!({ "task": "assign-passcode", "ticket": "9".repeat(65) });
    let refused = helpdesk.about("alice", "task", "", body).await.problem(400, "PQ-BAD-INPUT");
    assert_eq!(refused["problems"][0]["field"], "ticket");
}

#[tokio::test]
async fn another_change_in_progress_is_not_taken_for_a_repetition() {
    let world = World::new();
    configure(&world, all());
    let open = Action::OpenTicket {
        ticket: TicketId(Uuid::from_u128(9)),
        subject: subject(&world, "alice"),
        kind: TicketKind::Reset,
        node: NodeId(1),
        life: Span::minutes(2),
    };
    world.consensus.apply(open).unwrap();
    let helpdesk = HelpdeskClient::of(world).await;
    let answer = helpdesk.about("alice", "task", "INC-1", json!({ "task": "reset-password" })).await;
    assert_eq!(answer.problem(409, "PQ-TICKET-USED")["conflict"], "busy");
}

#[tokio::test]
async fn an_administrators_passcode_takes_a_ticket_number() {
    let api = Api::new();
    configure(&api.world, all());
    for (route, ticket) in [("passcode", "INC-1"), ("withdraw-passcode", "INC-2")] {
        let body = json!({ "name": "bob", "ticket": ticket }).to_string();
        api.call("POST", &format!("/api/v1/methods/{route}"), &[], body).await;
        assert!(is_audited(&api.world, &format!("bob: ticket {ticket}")), "{route}");
    }
}
