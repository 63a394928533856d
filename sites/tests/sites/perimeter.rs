//! The Self-Service site of a DMZ node: its pages, and what it hands to a voter.

#![expect(clippy::unwrap_used, reason = "a fake that is wrong must stop the test")]

use crate::browser::*;
use crate::fakes::*;
use http::StatusCode;
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::Vault;
use passquorum_domain::state::ticket::TicketState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites::AppError;
use passquorum_sites_engine::audit::note::split_detail;
use passquorum_sites_engine::self_service::wire::{VoterTransport, dispatch};
use passquorum_sites_engine::self_service::{SelfService, SelfServiceRequest, SelfServiceResponse};
use passquorum_sites_engine::visitor::Visitor;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

const NODE: NodeId = NodeId(4);
const NEW: [(&str, &str); 2] = [("new", "Correct-Horse-7"), ("confirm", "Correct-Horse-7")];

/// A voter behind a simulated stream: every request and answer is serialised and parsed again.
pub(crate) struct Wire {
    voter: Arc<dyn SelfService>,
    is_cut: AtomicBool,
}

impl Wire {
    pub(crate) fn to(world: &World) -> Arc<Self> {
        let voter = world.sites("voter", 512).self_service();
        Arc::new(Self { voter, is_cut: AtomicBool::new(false) })
    }
}

#[async_methods]
impl VoterTransport for Wire {
    async fn send(
        &self,
        visitor: &Visitor,
        request: SelfServiceRequest,
    ) -> Result<SelfServiceResponse, AppError> {
        if self.is_cut.load(Ordering::Relaxed) {
            return Err(AppError::new(ErrorCode::NoVoter));
        }
        let sent = serde_json::to_vec(&(visitor, &request)).unwrap();
        let (visitor, request): (Visitor, SelfServiceRequest) = serde_json::from_slice(&sent).unwrap();
        let response = dispatch(&*self.voter, &visitor.via_node(NODE), request).await;
        serde_json::from_slice::<Result<SelfServiceResponse, AppError>>(
            &serde_json::to_vec(&response).unwrap(),
        )
        .unwrap()
    }
}

#[tokio::test]
async fn a_visitor_registers_and_resets_through_a_node_that_holds_no_key() {
    let world = World::new();
    let perimeter = world.dmz_router(Wire::to(&world));
    let page = register(&perimeter, "alice", "Alice-0ld-Secret").await;
    assert_eq!(page.heading(), "Your security questions have been saved", "{}", page.html);
    let mut browser = Browser::new(perimeter.clone());
    let page = start(&mut browser, "forgot-password", "alice").await;
    assert!(page.html.contains("Which town were you born in?"), "{}", page.html);
    // A run can move between a DMZ node and a voter in both directions.
    browser.node = world.node("inside");
    let page = browser.post(STEP, &ANSWERS).await;
    assert_eq!(page.heading(), "Choose a new password", "{}", page.html);
    browser.node = perimeter;
    let page = browser.post(STEP, &[("new", "short"), ("confirm", "short")]).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("new-wrong"), "{}", page.html);
    let page = browser.post(STEP, &NEW).await;
    assert_eq!(page.heading(), "Your password has been changed", "{}", page.html);
    assert_eq!(world.directory.user("alice").password, "Correct-Horse-7");
    assert!(world.consensus.state().tickets().all(|ticket| ticket.state != TicketState::Open));
}

/// A voter of a later release, which asks for something that this one does not know.
struct LaterVoter(Arc<Wire>);

#[async_methods]
impl VoterTransport for LaterVoter {
    async fn send(
        &self,
        visitor: &Visitor,
        request: SelfServiceRequest,
    ) -> Result<SelfServiceResponse, AppError> {
        let SelfServiceResponse::Step(mut step) = self.0.send(visitor, request).await? else {
            return Err(forbidden());
        };
        assert!(step.run.activities.is_empty(), "no activity is named to another node");
        let page = &mut step.page;
        for (known, unknown) in [
            ("AuthenticateWithQuestions", "AuthenticateWithBadge"),
            ("Answer your security questions", "Hold your badge to the reader"),
            ("answer-0", "badge-number"),
        ] {
            assert!(page.contains(known), "{page}");
            *page = page.replace(known, unknown);
        }
        Ok(SelfServiceResponse::Step(step))
    }
}

fn forbidden() -> AppError {
    AppError::new(ErrorCode::Forbidden)
}

#[tokio::test]
async fn dmz_node_renders_an_unknown_step() {
    let world = World::new();
    let mut browser = Browser::new(world.node("inside"));
    start(&mut browser, "forgot-password", "alice").await;
    browser.node = world.dmz_router(Arc::new(LaterVoter(Wire::to(&world))));
    let page = browser.get(STEP).await;
    assert_eq!(page.heading(), "Hold your badge to the reader", "{}", page.html);
    assert!(page.html.contains("name=\"badge-number\""), "{}", page.html);
    assert!(page.html.contains("aria-current=\"step\""), "{}", page.html);
}

#[tokio::test]
async fn audit_names_the_node_reporting_the_source() {
    let world = World::new();
    let mut browser = Browser::new(world.dmz_router(Wire::to(&world)));
    start(&mut browser, "forgot-password", "nobody-of-this-name").await;
    let state = world.consensus.state();
    let notes: Vec<String> = state
        .audit()
        .filter_map(|record| world.vault.open(KeyPurpose::AuditDetail, &[], record.detail.as_ref()?).ok())
        .map(|note| split_detail(&note).0)
        .collect();
    assert!(notes.iter().any(|note| note.contains(" by way of node 4")), "{notes:?}");
}

#[tokio::test]
async fn dmz_source_limit_does_not_affect_other_routes() {
    let world = World::new();
    let perimeter = world.dmz_router(Wire::to(&world));
    let mut refused = None;
    for attempt in 0..1000 {
        let mut browser = Browser::new(perimeter.clone());
        let page = start(&mut browser, "forgot-password", &format!("nobody-{attempt}")).await;
        if page.status == StatusCode::TOO_MANY_REQUESTS {
            refused = Some(page);
            break;
        }
    }
    assert!(refused.expect("names cannot be tried without end").html.contains("PQ-TOO-MANY-REQUESTS"));
    let mut inside = Browser::new(world.node("inside"));
    assert_eq!(start(&mut inside, "forgot-password", "alice").await.status, StatusCode::OK);
}

#[tokio::test]
async fn without_a_voter_the_front_page_comes_and_every_step_says_why_it_does_not() {
    let world = World::new();
    let wire = Wire::to(&world);
    let mut browser = Browser::new(world.dmz_router(Arc::clone(&wire) as _));
    start(&mut browser, "forgot-password", "alice").await;
    wire.is_cut.store(true, Ordering::Relaxed);
    let path = "/self-service/start/forgot-password";
    let mut another = Browser { cookies: Default::default(), ..browser.clone() };
    assert_eq!(another.get("/self-service/").await.status, StatusCode::OK);
    let pages = [
        another.get(path).await,
        another.post(path, &[("name", "alice")]).await,
        browser.get(STEP).await,
        browser.post(STEP, &ANSWERS).await,
    ];
    for page in pages {
        assert_eq!(page.status, StatusCode::SERVICE_UNAVAILABLE, "{}", page.html);
        assert!(page.html.contains("PQ-NO-VOTER") && page.html.contains("Try again"), "{}", page.html);
        assert!(page.headers.contains_key("retry-after"));
    }
    wire.is_cut.store(false, Ordering::Relaxed);
    assert_eq!(browser.get(STEP).await.heading(), "Answer your security questions");
}

#[tokio::test]
async fn a_form_without_its_token_is_refused_by_the_voter() {
    let world = World::new();
    let mut browser = Browser::new(world.dmz_router(Wire::to(&world)));
    start(&mut browser, "forgot-password", "alice").await;
    browser.csrf = "forged".to_owned();
    for (path, fields) in
        [(STEP, ANSWERS.to_vec()), ("/self-service/start/forgot-password", vec![("name", "alice")])]
    {
        let page = browser.submit(path, &fields).await;
        assert_eq!(page.status, StatusCode::FORBIDDEN, "{path}");
        assert!(page.html.contains("PQ-CSRF"), "{}", page.html);
    }
}

#[tokio::test]
async fn dmz_node_serves_only_self_service() {
    let world = World::new();
    let mut browser = Browser::new(world.dmz_router(Wire::to(&world)));
    for path in ["/admin/", "/admin/sign-in", "/helpdesk/", "/helpdesk/sign-in", "/api/v1/status", "/PMAdmin"]
    {
        assert_eq!(browser.get(path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
    assert_eq!(browser.get("/PMUser").await.status, StatusCode::OK);
}
