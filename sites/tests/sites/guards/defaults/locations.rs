//! Who is inside the company network.

use super::config;
use crate::browser::{Browser, start};
use crate::fakes::World;
use crate::identity::configure;
use axum::body::Body;
use http::{HeaderValue, Request};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::Consensus as _;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::token::{ApiScope, ApiToken};
use passquorum_domain::types::ids::ApiTokenId;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_sites::PeerAddress;
use serde_json::{Value, json};
use uuid::Uuid;

type Header = (&'static str, &'static str);

const TRUSTED_PROXY: &str = "192.0.2.1";
/// The peer, a header of the request, and whether the visitor is inside.
const VISITORS: [(&str, Option<Header>, bool); 15] = [
    ("10.1.2.3", None, true),
    ("172.31.0.9", None, true),
    ("169.254.1.1", None, true),
    ("127.0.0.1", None, true),
    ("fd00::7", None, true),
    ("::ffff:192.168.0.7", None, true),
    ("198.51.100.7", None, false),
    ("100.64.0.1", None, false),
    ("2001:db8::7", None, false),
    (TRUSTED_PROXY, Some(("x-forwarded-for", "10.1.2.3")), true),
    (TRUSTED_PROXY, Some(("x-forwarded-for", "198.51.100.7")), false),
    (TRUSTED_PROXY, Some(("x-forwarded-for", "198.51.100.7, 10.0.0.5")), false),
    ("10.0.0.5", Some(("x-forwarded-for", "10.1.2.3")), false),
    ("10.0.0.5", Some(("forwarded", "for=10.1.2.3")), false),
    ("10.1.2.3", Some(("x-forwarded-for", "10.1.2.3")), true),
];

pub(super) fn create_token(world: &World, number: u128, scope: ApiScope) -> String {
    let id = ApiTokenId(Uuid::from_u128(number));
    let secret = world.vault.keyed_hash(KeyPurpose::Token, b"secret").unwrap();
    let token =
        ApiToken { id, secret, name: format!("client-{number}"), scopes: [scope].into(), expires_at: None };
    world.consensus.apply(Action::CreateApiToken(token)).unwrap();
    format!("Bearer pqa1.{id}.secret")
}

pub(super) async fn post(
    world: &World,
    peer: &str,
    headers: &[(&str, &str)],
    path: &str,
    body: Value,
) -> crate::browser::Page {
    let mut request = Request::post(format!("/api/v1/{path}")).extension(PeerAddress(peer.parse().unwrap()));
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    Browser::new(world.node("n1")).send(request.body(Body::from(body.to_string())).unwrap()).await
}

pub(super) fn browser(world: &World, peer: &str, header: Option<Header>) -> Browser {
    let peer = PeerAddress(peer.parse().unwrap());
    let mark = move |mut request: Request<Body>| async move {
        request.extensions_mut().insert(peer);
        request.headers_mut().extend(
            header
                .map(|(name, value)| (name.parse().unwrap(), HeaderValue::from_static(value)))
                .into_iter()
                .collect::<Vec<(http::HeaderName, _)>>(),
        );
        request
    };
    Browser::new(world.sites("n1", 512).router().layer(axum::middleware::map_request(mark)))
}

#[tokio::test]
async fn without_a_list_only_unrouted_addresses_and_no_unlisted_proxy_are_inside() {
    let world = World::new();
    configure(&world, |config| {
        config.policies[0].safeguards.inside_only_tasks = [WorkflowKind::Register].into()
    });
    let token = create_token(&world, 1, ApiScope::Workflows);
    for (peer, header, is_inside) in VISITORS {
        let page = start(&mut browser(&world, peer, header), "register", "alice").await;
        assert_eq!(page.status == 200, is_inside, "a browser at {peer} with {header:?}");
        let headers = Vec::from_iter(header.into_iter().chain([("authorization", token.as_str())]));
        let page =
            post(&world, peer, &headers, "workflows/run", json!({ "workflow": "register", "name": "alice" }))
                .await;
        assert_eq!(page.status == 200, is_inside, "a program at {peer} with {header:?}: {}", page.html);
    }
    let findings = world.consensus.board().list();
    assert!(findings.is_empty(), "the last node saw no proxy: {findings:?}");
    start(&mut browser(&world, "10.0.0.5", Some(("via", "1.1 lb"))), "register", "alice").await;
    let finding = world.consensus.board().list().remove(0);
    assert!(
        finding.what.contains("10.0.0.5") && finding.what.contains("site.trusted_proxies"),
        "{finding:?}"
    );
}

#[tokio::test]
async fn the_set_up_asks_only_a_visitor_from_outside_for_the_company_networks() {
    for (peer, is_asked) in [("10.1.2.3", false), ("198.51.100.7", true)] {
        let world = World::with(RealmConfig::empty());
        let link = passquorum_sites_engine::configuration::setup::issue_link(
            &world.ports(),
            passquorum_domain::state::audit::Actor::Realm,
        )
        .await
        .unwrap();
        let mut visitor = browser(&world, peer, None);
        let page = visitor.get(link.strip_prefix("https://node-1.example.com").unwrap()).await;
        assert_eq!(
            page.html.contains("Your address 198.51.100.7 counts as outside"),
            is_asked,
            "{}",
            page.html
        );
        if is_asked {
            crate::setup::fill(&mut visitor, &page, &[("general.inside_networks", "198.51.100.0/24")]).await;
            assert!(config(&world).general.is_inside(peer.parse().unwrap()));
        }
    }
}
