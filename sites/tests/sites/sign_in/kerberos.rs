//! The sign-in by a Kerberos ticket.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use super::second_factor::{FACTOR, PASSWORD, configure, demand, is_in, notes};
use crate::browser::{Browser, Page};
use crate::factors::{add_codes, overview, registering};
use crate::fakes::{CONNECTION, Quorum, World};
use crate::staff::{location, look};
use axum::body::Body;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::{StatusCode, header};
use passquorum_domain::config::factors::{KerberosDomain, StaffRole};
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, LdapsSettings};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_factors::kerberos::FakeKerberosRequest;

const PATH: &str = "/admin/sign-in/kerberos";
/// Rita's request at the time at which a world begins.
const RITA: FakeKerberosRequest<'static> = FakeKerberosRequest {
    service_realm: "EXAMPLE.COM",
    salt: "EXAMPLE.COMolga",
    password: "Olga-0ld-Secret",
    cipher: 18,
    flags: 0,
    realm: "EXAMPLE.COM",
    user: "root",
    rids: &[4],
    is_pac_forged: false,
    start: "20260921080000Z",
    end: "20260921180000Z",
    sender: "root",
    sent_at: "20260921141320Z",
};

/// A realm that accepts tickets for its access account, which is Olga's.
fn accepting() -> World {
    let world = registering();
    let mut connection = world.consensus.state().config().unwrap().connection(CONNECTION).unwrap().clone();
    let password =
        world.vault.seal(KeyPurpose::ServiceAccount, CONNECTION.0.as_bytes(), RITA.password.as_bytes());
    connection.endpoint = DirectoryEndpoint::Ldaps(LdapsSettings {
        servers: vec!["ldaps://dc1.example.com".into()],
        base: DistinguishedName::parse("DC=example,DC=com").unwrap(),
        authorities: include_str!("../authorities/one.pem").into(),
        // The salt has the directory's spelling.
        bind_name: "EXAMPLE\\OLGA".into(),
        bind_password: password.unwrap(),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    });
    world.consensus.configure(ConfigChange::PutConnection(Box::new(connection)));
    configure(&world, |factors| factors.staff.kerberos = vec![KerberosDomain { connection: CONNECTION }]);
    world
}

async fn present(world: &World, node: &str, token: &[u8]) -> (Browser, Page) {
    let mut browser = Browser::new(world.node(node));
    let request = browser
        .request("GET", PATH)
        .header(header::AUTHORIZATION, format!("Negotiate {}", STANDARD.encode(token)));
    let page = browser.send(request.body(Body::empty()).unwrap()).await;
    (browser, page)
}

#[tokio::test]
async fn negotiate_challenge_offers_other_sign_in_methods() {
    assert_eq!(look(&mut Browser::new(World::new().node("n1")), PATH).await.status, StatusCode::NOT_FOUND);
    let mut browser = Browser::new(accepting().node("n1"));
    assert!(browser.get("/admin/sign-in").await.html.contains(PATH));
    let page = look(&mut browser, PATH).await;
    assert_eq!(page.status, StatusCode::UNAUTHORIZED);
    assert_eq!(page.headers[header::WWW_AUTHENTICATE], "Negotiate");
    assert!(page.html.contains("sent no Kerberos ticket") && page.html.contains("name=\"password\""));
}

#[tokio::test]
async fn one_request_signs_in_once_although_it_goes_to_three_nodes_at_the_same_time() {
    let world = accepting();
    let token = RITA.to_spnego().unwrap();
    world.consensus.set_quorum(Quorum::Slow);
    let sent = futures::future::join_all(["n1", "n2", "n3"].map(|node| present(&world, node, &token))).await;
    world.consensus.set_quorum(Quorum::Whole);
    let mut inside = 0;
    for (mut browser, _) in sent {
        inside += usize::from(is_in(&mut browser).await);
    }
    assert_eq!(inside, 1);
    assert!(notes(&world, AuditEvent::SignedIn(Site::Admin)).ends_with("by Kerberos\n"));
    assert_eq!(notes(&world, AuditEvent::SignInRefused(Site::Admin)).matches("was used before").count(), 2);
}

#[tokio::test]
async fn invalid_ticket_is_rejected_and_audited() {
    let of = |rid| FakeKerberosRequest { rids: &[rid], ..RITA }.to_spnego();
    for (token, cause) in [
        (Some(b"NTLMSSP\0\x01".to_vec()), "sent NTLM"),
        (Some(b"nonsense".to_vec()), "not a Kerberos request"),
        (
            FakeKerberosRequest { service_realm: "OTHER.COM", ..RITA }.to_ap_request(),
            "settings do not accept",
        ),
        (FakeKerberosRequest { realm: "PARTNER.COM", ..RITA }.to_ap_request(), "belongs to another domain"),
        (FakeKerberosRequest { password: "Old", ..RITA }.to_ap_request(), "does not open the ticket"),
        (FakeKerberosRequest { rids: &[], ..RITA }.to_ap_request(), "PAC"),
        (FakeKerberosRequest { is_pac_forged: true, ..RITA }.to_ap_request(), "PAC"),
        (FakeKerberosRequest { rids: &[1, 4], ..RITA }.to_ap_request(), "PAC"),
        (of(99), "finds no user"),
        // The name in the ticket is still that of the administrator.
        (of(1), "NoRole"),
        (of(3), "AccessAccount"),
    ] {
        let world = accepting();
        let (mut browser, page) = present(&world, "n1", &token.unwrap()).await;
        assert_eq!(page.status, StatusCode::FORBIDDEN, "{cause}");
        assert!(!page.headers.contains_key(header::WWW_AUTHENTICATE) && !is_in(&mut browser).await);
        let notes = notes(&world, AuditEvent::SignInRefused(Site::Admin));
        assert!(notes.contains(cause), "{cause}: {notes}");
    }
}

#[tokio::test]
async fn a_ticket_does_not_replace_the_second_factor() {
    let world = accepting();
    let codes = add_codes(&mut overview(&world, "root", PASSWORD).await.0).await;
    demand(&world, StaffRole::Full);
    let (mut browser, page) = present(&world, "n1", &RITA.to_spnego().unwrap()).await;
    assert_eq!(location(&page), FACTOR);
    assert!(!is_in(&mut browser).await);
    browser.get(FACTOR).await;
    browser.submit(FACTOR, &[("code", &codes[0])]).await;
    assert!(is_in(&mut browser).await);
}
