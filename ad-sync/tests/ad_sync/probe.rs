//! Tests the probe of a directory, and the pause after a refused bind.

use crate::connections::{profiles, settings};
use crate::fake_controller::{
    Act, BIND, FakeController, SEARCH, element, entry, honest, message, result, text,
};
use crate::ldaps::names;
use crate::people::CONNECTION;
use passquorum_ad_sync::{BindMonitor, BindPassword, ldaps};
use passquorum_domain::directory::{DirectoryKind, LoginName};
use passquorum_domain::ports::directory_probe::ControllerFailure;
use passquorum_domain::ports::{Directory, RightsQuery};
use passquorum_domain::types::time::Timestamp;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Counts the refusals since the last accepted bind.
#[derive(Default)]
struct Refusals(AtomicUsize);

impl BindMonitor for Refusals {
    fn is_paused(&self) -> bool {
        self.0.load(Ordering::SeqCst) > 0
    }

    fn record_accepted(&self) {
        self.0.store(0, Ordering::SeqCst);
    }

    fn record_refused(&self, _: &ControllerFailure) {
        self.0.fetch_add(1, Ordering::SeqCst);
    }
}

fn open(controllers: &[&FakeController], refusals: &Arc<Refusals>) -> Arc<dyn Directory> {
    let authorities = controllers.iter().map(|controller| controller.ca_pem()).collect();
    let mut settings =
        settings(DirectoryKind::ActiveDirectory, String::new(), authorities, "svc-sspr".to_owned());
    settings.servers = controllers.iter().map(|controller| controller.url()).collect();
    let password = BindPassword { secret: "secret".into(), monitor: Some(Arc::clone(refusals) as _) };
    ldaps::open(CONNECTION, &settings, names(), password, profiles(&settings)).unwrap()
}

async fn refusing(code: &str) -> FakeController {
    let words = format!("80090308: LdapErr: AcceptSecurityContext error, data {code}, v3839");
    let response = element(BIND + 1, &[vec![10, 1, 49], text(""), text(words)]);
    FakeController::start(Vec::new(), move |request| vec![Act::Send(message(request.id, response.clone()))])
        .await
}

#[tokio::test]
async fn a_refused_bind_names_the_directorys_reason() {
    for (code, cause) in [
        ("52e", "password is wrong"),
        ("52f", "restriction"),
        ("532", "password has expired"),
        ("533", "disabled"),
        ("701", "it has expired"),
        ("773", "must be changed"),
        ("775", "locked"),
    ] {
        let controller = refusing(code).await;
        let findings = open(&[&controller], &Arc::default()).probe(false).await.findings("CORP");
        assert!(findings[0].what.contains(cause) && findings[0].diagnostic.contains(code), "{findings:?}");
    }
}

#[tokio::test]
async fn checks_stop_binding_after_one_refusal() {
    let first = refusing("52e").await;
    let second = refusing("52e").await;
    let refusals = Arc::default();
    let directory = open(&[&first, &second], &refusals);
    assert_eq!(directory.probe(false).await.skipped, [second.dc()]);
    assert_eq!(directory.probe(false).await.skipped.len(), 2);
    directory.check_connection().await.unwrap_err();
    directory.strictest_lockout().await.unwrap_err();
    assert_eq!(refusals.0.load(Ordering::SeqCst), 1);
}

#[tokio::test]
async fn a_users_step_or_a_check_of_rights_ends_the_pause() {
    let controller = FakeController::honest().await;
    let refusals = Arc::new(Refusals(AtomicUsize::new(1)));
    let directory = open(&[&controller], &refusals);
    directory.find_user(&LoginName::parse("alice").unwrap()).await.unwrap();
    assert!(!refusals.is_paused());
    refusals.0.store(1, Ordering::SeqCst);
    directory.check_rights(&RightsQuery::default()).await.ok();
    assert!(!refusals.is_paused());
}

#[tokio::test]
async fn a_probe_reads_the_dates_of_the_account_and_the_certificate() {
    let controller = FakeController::start(Vec::new(), |request| {
        if request.operation != SEARCH || !request.has(b"svc-sspr") {
            return vec![Act::Send(honest(request))];
        }
        let dates: [(&str, &[u8]); 2] = [
            ("accountExpires", b"116444736000010000"),
            ("msDS-UserPasswordExpiryTimeComputed", b"116444736000020000"),
        ];
        vec![Act::Send(
            [entry(request.id, "CN=svc-sspr", &dates), result(request.id, 0x65, 0, None)].concat(),
        )]
    })
    .await;
    let probe = open(&[&controller], &Arc::default()).probe(false).await;
    assert_eq!(
        (probe.account_expires, probe.password_expires),
        (Some(Timestamp(1)), Some(Timestamp(2))),
        "{probe:?}"
    );
    assert_eq!(probe.certificates[0].subject, controller.dc());
}
