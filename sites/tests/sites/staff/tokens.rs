//! The Tokens page: it lists each token with its creator, creates tokens that expire, and revokes tokens.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use super::{administrator, fields_of, location, look, set};
use crate::fakes::World;
use http::StatusCode;
use passquorum_domain::ports::{Consensus, Vault};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::state::instance::NodeRole;
use passquorum_domain::state::token::{ApiScope, ApiToken, JoinToken};
use passquorum_domain::types::ids::{ApiTokenId, JoinTokenId, KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use uuid::Uuid;

const PATH: &str = "/admin/tokens";

async fn make(world: &World, actor: Actor, action: Action) {
    let at = world.consensus.state().totals().latest;
    let request = RequestId::Internal(Uuid::new_v4());
    let command = Command { request, at, actor, detail: None, action };
    world.consensus.propose(command).await.unwrap().unwrap();
}

fn revoke(id: Uuid) -> String {
    format!("{PATH}/{id}/revoke")
}

#[tokio::test]
async fn a_site_learner_refers_to_the_voters() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    browser.get(PATH).await;
    make(&world, Actor::Realm, Action::SetNodeRole(world.consensus.node_id(), NodeRole::SiteLearner)).await;
    let page = browser.post(PATH, &[("name", "nightly report")]).await;
    assert!(page.html.contains("Use one of these servers"), "{}", page.html);
}

#[tokio::test]
async fn tokens_are_listed_with_who_made_them_and_revoked() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let state = world.consensus.state();
    let rita = state.audit().find_map(|record| match record.event {
        AuditEvent::SignedIn(_) => record.subject,
        _ => None,
    });
    let api = Uuid::from_u128(0xa1);
    let join = Uuid::from_u128(0xa2);
    let expires_at = state.totals().latest.plus(Span::hours(1));
    let token = ApiToken {
        id: ApiTokenId(api),
        secret: KeyedHash([1; 32]),
        name: "nightly report".into(),
        scopes: [ApiScope::Read, ApiScope::Labels].into(),
        expires_at: None,
    };
    make(&world, Actor::Administrator(rita.unwrap()), Action::CreateApiToken(token)).await;
    let token = JoinToken {
        id: JoinTokenId(join),
        secret: KeyedHash([2; 32]),
        role: NodeRole::Voter,
        expires_at,
        used_by: None,
    };
    make(&world, Actor::Realm, Action::CreateJoinToken(token)).await;

    let page = browser.get(PATH).await;
    for text in ["nightly report", "read, labels", "by root", "Never", "voter", "by the realm"] {
        assert!(page.html.contains(text), "{text} is missing: {}", page.html);
    }
    for id in [api, join] {
        let done = browser.submit(&revoke(id), &[]).await;
        assert_eq!(location(&done), "/admin/tokens?revoked=yes", "{}", done.html);
        assert!(browser.post(&revoke(id), &[]).await.html.contains("was already revoked"));
    }
    let state = world.consensus.state();
    assert_eq!((state.api_tokens().count(), state.join_tokens().count()), (0, 0));
    let revoked =
        state.audit().find(|record| matches!(record.event, AuditEvent::ApiTokenRevoked(_))).unwrap();
    let note = world.vault.open(KeyPurpose::AuditDetail, &[], revoked.detail.as_ref().unwrap()).unwrap();
    assert_eq!(note.as_slice(), b"nightly report; scopes: read, labels; never ends");
}

#[tokio::test]
async fn a_token_is_made_for_ninety_days_is_shown_once_and_leads_to_no_key() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get(PATH).await);
    assert!(fields.contains(&("days".to_owned(), "90".to_owned())), "{fields:?}");
    let send = async |browser: &mut crate::browser::Browser, fields: &[(String, String)]| {
        let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        browser.submit(PATH, &fields).await
    };
    let page = send(&mut browser, &fields).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "{}", page.html);
    assert!(
        page.html.contains("Choose what the token may do") && page.html.contains("use 1 to 100 characters")
    );
    set(&mut fields, "token-name", "portal");
    set(&mut fields, "scope.nodes", "on");
    set(&mut fields, "scope.backup", "on");
    let page = send(&mut browser, &fields).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY, "these lead to the realm's keys");
    set(&mut fields, "scope.workflows", "on");
    let page = send(&mut browser, &fields).await;
    assert!(page.html.contains("<code class=\"passcode\">pqa1.x</code>"), "{}", page.html);
    assert!(!look(&mut browser, PATH).await.html.contains("pqa1.x"));
}

/// Creates the tokens 11 to 14, each by the one before it.
pub(crate) async fn make_chain(world: &World) {
    let id = |number| ApiTokenId(Uuid::from_u128(number));
    for number in 11..=14 {
        let token = ApiToken {
            id: id(number),
            secret: KeyedHash([1; 32]),
            name: format!("link {number}"),
            scopes: [ApiScope::Read].into(),
            expires_at: None,
        };
        let maker = if number == 11 { Actor::Realm } else { Actor::ApiToken(id(number - 1)) };
        make(world, maker, Action::CreateApiToken(token)).await;
    }
}

#[tokio::test]
async fn revoking_a_token_offers_to_revoke_those_that_it_made() {
    let world = World::new();
    make_chain(&world).await;
    let mut browser = administrator(&world).await;
    let path = revoke(Uuid::from_u128(12));
    let page = browser.submit(&path, &[]).await.html;
    assert_eq!(["link 11", "link 13", "link 14"].map(|name| page.contains(name)), [false, true, true]);
    assert_eq!(world.consensus.state().api_tokens().count(), 3);
    browser.submit(&path, &[("descendants", "on")]).await;
    assert_eq!(world.consensus.state().api_tokens().count(), 1);
}
