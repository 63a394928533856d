//! The sign-in of the Admin and Helpdesk sites.

pub(crate) mod enrolment;
mod fresh;
mod kerberos;
mod recovery_codes;
pub(crate) mod second_factor;
mod sessions;
mod single_sign_on;

use crate::fakes::*;
use crate::staff::{administrator, fields_of, location, look, send, set};
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, LdapsSettings};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::DirectoryErrorKind;
use passquorum_domain::state::audit::{AuditEvent, Site};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::tls_failure::TlsFailure;
use passquorum_sites::AppError;
use passquorum_sites::{SiteSettings, SourceLimits};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::staff::sign_in as engine;
use passquorum_sites_engine::staff::sign_in::SignInDecision;
use passquorum_sites_engine::visitor::session::BrowserId;
use passquorum_sites_engine::visitor::session::StaffSession;
use passquorum_sites_engine::visitor::{FormData, Visitor};
use std::net::IpAddr;

pub(crate) async fn sign_in(
    world: &World,
    site: Site,
    name: &str,
    password: &str,
) -> Result<StaffSession, AppError> {
    let form = FormData::from(vec![
        ("name".to_owned(), name.to_owned()),
        ("password".to_owned(), password.to_owned()),
    ]);
    let typed = engine::parse_credentials(&form, &mut Default::default())
        .ok_or_else(|| AppError::internal("not readable"))?;
    let app = App::new(world.ports(), SourceLimits::new(SiteSettings::new("n1").into()));
    let (request, browser) = BrowserId::generate_with_request_id(&*app.ports.entropy);
    let visitor = Visitor::new(request, browser, IpAddr::from([192, 0, 2, 9]).into());
    match engine::sign_in(&app, &visitor, site, &typed).await? {
        SignInDecision::Session(staff) => Ok(*staff),
        SignInDecision::Pending(_) => Err(AppError::internal("a second factor is needed")),
    }
}

#[tokio::test]
async fn a_member_of_the_group_with_the_right_password_is_signed_in() {
    let world = World::new();
    let staff = sign_in(&world, Site::Admin, "EXAMPLE\\root", "Rita-0ld-Secret").await.unwrap();
    assert_eq!(staff.display_name, "Rita Root");
    let state = world.consensus.state();
    let record = state.audit().find(|record| record.event == AuditEvent::SignedIn(Site::Admin)).unwrap();
    assert_eq!(record.subject, Some(staff.subject));
}

#[tokio::test]
async fn no_role_a_wrong_password_and_no_such_user_are_refused_alike() {
    let world = World::new();
    for (site, name, password) in [
        (Site::Admin, "root", "wrong"),
        (Site::Admin, "alice", "Alice-0ld-Secret"),
        (Site::Admin, "zelda", "Alice-0ld-Secret"),
        (Site::Helpdesk, "root", "wrong"),
    ] {
        let error = sign_in(&world, site, name, password).await.unwrap_err();
        assert_eq!(error, AppError::new(ErrorCode::WrongCredentials), "{name}");
    }
    let state = world.consensus.state();
    let refusals = state.audit().filter(|record| matches!(record.event, AuditEvent::SignInRefused(_)));
    assert_eq!(refusals.count(), 4);
}

#[tokio::test]
async fn access_account_cannot_sign_in() {
    let world = World::new();
    let mut connection = config().connections.remove(0);
    connection.endpoint = DirectoryEndpoint::Ldaps(LdapsSettings {
        servers: vec!["ldaps://dc1".to_owned()],
        base: DistinguishedName::parse("DC=example,DC=com").unwrap(),
        authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
        bind_name: "EXAMPLE\\Root".to_owned(),
        bind_password: Sealed(Blob::from(Vec::new())),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    });
    world.consensus.configure(ConfigChange::PutConnection(Box::new(connection)));
    for password in ["wrong", "Rita-0ld-Secret"] {
        let error = sign_in(&world, Site::Admin, "root", password).await.unwrap_err();
        assert_eq!(error, AppError::new(ErrorCode::WrongCredentials));
    }
    // Attempts on the access account count like those on an unknown name, and never reach the domain.
    for _ in 0..3 {
        sign_in(&world, Site::Admin, "root", "wrong").await.unwrap_err();
    }
    let error = sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap_err();
    assert_eq!(error.code, ErrorCode::Locked);
    assert_eq!(world.directory.passwords_tried(), 0);
}

#[tokio::test]
async fn logon_restriction_counts_as_a_wrong_password() {
    let world = World::new();
    world.directory.edit("root", |user| user.is_restricted = true);
    for password in ["wrong", "Rita-0ld-Secret", "wrong", "Rita-0ld-Secret", "Rita-0ld-Secret"] {
        let error = sign_in(&world, Site::Admin, "root", password).await.unwrap_err();
        assert_eq!(error, AppError::new(ErrorCode::WrongCredentials), "{password}");
    }
    let error = sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap_err();
    assert_eq!(error.code, ErrorCode::Locked);
}

#[tokio::test]
async fn five_wrong_passwords_lock_each_site_for_staff_against_the_right_one_and_not_self_service() {
    let world = World::new();
    for name in ["root", "zelda"] {
        for site in [Site::Admin, Site::Helpdesk] {
            for _ in 0..5 {
                let error = sign_in(&world, site, name, "wrong").await.unwrap_err();
                assert_eq!(error.code, ErrorCode::WrongCredentials);
            }
            let error = sign_in(&world, site, name, "Rita-0ld-Secret").await.unwrap_err();
            assert_eq!(error.code, ErrorCode::Locked);
            assert!(error.until.is_some());
        }
        let mut browser = crate::browser::Browser::new(world.node("n1"));
        let page = crate::browser::start(&mut browser, "forgot-password", name).await;
        assert!(page.html.contains("answer-0"), "{}", page.html);
    }
    world.clock.forward(Span::minutes(15));
    sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap();
}

#[tokio::test]
async fn staff_at_the_wrong_site_lose_no_attempt() {
    let world = World::new();
    for (own, site, name, password, expected) in [
        (Site::Admin, Site::Helpdesk, "root", "Rita-0ld-Secret", "You have a role on the Admin site"),
        (Site::Helpdesk, Site::Admin, "hilda", "Hilda-0ld-Secret", "You have a role on the Helpdesk site"),
    ] {
        for _ in 0..7 {
            let error = sign_in(&world, site, name, password).await.unwrap_err();
            assert_eq!(error.code, ErrorCode::WrongCredentials);
            assert!(error.user_message().to_string().contains(expected), "{error}");
        }
        sign_in(&world, own, name, password).await.unwrap();
        for _ in 0..5 {
            let error = sign_in(&world, site, name, "wrong").await.unwrap_err();
            assert_eq!(error, AppError::new(ErrorCode::WrongCredentials), "a wrong one tells nothing");
        }
        assert_eq!(sign_in(&world, site, name, password).await.unwrap_err().code, ErrorCode::Locked);
        sign_in(&world, own, name, password).await.expect("the sites are counted apart");
    }
    for _ in 0..5 {
        let error = sign_in(&world, Site::Admin, "alice", "Alice-0ld-Secret").await.unwrap_err();
        assert_eq!(error, AppError::new(ErrorCode::WrongCredentials), "whoever has no role learns nothing");
    }
    let error = sign_in(&world, Site::Admin, "alice", "Alice-0ld-Secret").await.unwrap_err();
    assert_eq!(error.code, ErrorCode::Locked);
}

#[tokio::test]
async fn self_service_lockout_does_not_block_the_admin_site() {
    let world = World::new();
    let mut browser = crate::browser::Browser::new(world.node("n1"));
    for _ in 0..6 {
        crate::browser::start(&mut browser, "register", "root").await;
        browser.post(crate::browser::STEP, &[("password", "Wrong-Pass-1")]).await;
    }
    assert!(browser.post(crate::browser::STEP, &[("password", "Rita-0ld-Secret")]).await.is_locked());
    sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap();
}

#[tokio::test]
async fn without_any_policy_five_wrong_passwords_lock_too() {
    let world = World::new();
    let mut config = (**world.consensus.state().config().unwrap()).clone();
    config.policies.clear();
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
    for _ in 0..5 {
        sign_in(&world, Site::Admin, "root", "wrong").await.unwrap_err();
    }
    let error = sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap_err();
    assert_eq!(error.code, ErrorCode::Locked);
}

#[tokio::test]
async fn losing_the_role_ends_the_session() {
    let world = World::new();
    for (case, lose) in [
        ("no member", (|user| user.groups.clear()) as fn(&mut FakeUser)),
        ("disabled", |user| user.record.status.disabled = true),
        ("expired", |user| user.record.status.expired = true),
    ] {
        let mut browser = administrator(&world).await;
        let fields = fields_of(&browser.get("/admin/general").await);
        let before = world.directory.user("root");
        world.directory.edit("root", lose);
        let revision = world.consensus.state().config().unwrap().revision;
        let page = send(&mut browser, "/admin/general", &fields).await;
        assert_eq!(page.status, StatusCode::UNAUTHORIZED, "{case}: {}", page.html);
        assert_eq!(world.consensus.state().config().unwrap().revision, revision, "{case}");
        let state = world.consensus.state();
        assert_eq!(
            state.audit().next_back().unwrap().event,
            AuditEvent::SignInRefused(Site::Admin),
            "{case}"
        );
        world.directory.edit("root", |user| *user = before);
        assert_eq!(location(&look(&mut browser, "/admin/").await), "/admin/sign-in", "{case}");
    }
}

#[tokio::test]
async fn settings_stay_editable_during_outage_but_not_after_denial() {
    for (reason, status) in [
        (DirectoryErrorKind::Unreachable, StatusCode::SEE_OTHER),
        (DirectoryErrorKind::NoResponse, StatusCode::SEE_OTHER),
        (DirectoryErrorKind::Tls(TlsFailure::UnknownCa), StatusCode::SEE_OTHER),
        (DirectoryErrorKind::BindRefused, StatusCode::SEE_OTHER),
        (DirectoryErrorKind::AccessDenied, StatusCode::UNAUTHORIZED),
        (DirectoryErrorKind::NotFound, StatusCode::UNAUTHORIZED),
        (DirectoryErrorKind::Refused, StatusCode::UNAUTHORIZED),
    ] {
        let world = World::new();
        let mut browser = administrator(&world).await;
        let mut fields = fields_of(&browser.get("/admin/general").await);
        set(&mut fields, "general.organisation", "Mended");
        world.directory.set_controller(Controller::Fails(reason));
        let page = send(&mut browser, "/admin/general", &fields).await;
        assert_eq!(page.status, status, "{reason:?}: {}", page.html);
    }
}

#[tokio::test]
async fn deleted_group_neither_grants_nor_revokes_roles() {
    let world = World::new();
    let mut gone = config().administrators;
    gone[0].group = DistinguishedName::parse("CN=A gone group,DC=example,DC=com").unwrap();
    gone.extend(config().administrators);
    world.consensus.configure(ConfigChange::SetAdministrators(gone));
    world.directory.lose("CN=A gone group,DC=example,DC=com");
    sign_in(&world, Site::Admin, "root", "Rita-0ld-Secret").await.unwrap();
}
