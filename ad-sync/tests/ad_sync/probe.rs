//! Tests the probe of a directory, and the pause after a refused bind.

use crate::connections::{profiles, settings};
use crate::fake_controller::{
    Act, BIND, FakeController, SEARCH, element, entry, honest, message, page_end, result, text,
};
use crate::ldaps::names;
use crate::people::CONNECTION;
use passquorum_ad_sync::{BindMonitor, BindPassword, BindPurpose, ldaps, metering};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{DirectoryKind, LoginName};
use passquorum_domain::ports::directory_probe::ControllerFailure;
use passquorum_domain::ports::{Directory, Entropy, RightsQuery};
use passquorum_domain::types::time::Timestamp;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

/// Pauses each controller that has refused, and all after two.
#[derive(Default)]
pub(crate) struct Refusals {
    controllers: Mutex<Vec<String>>,
    pub(crate) reach: Mutex<Option<bool>>,
    lock: Arc<tokio::sync::Mutex<()>>,
}

impl BindMonitor for Refusals {
    fn is_paused(&self) -> bool {
        self.controllers.lock().unwrap().len() > 1
    }

    fn may_bind(&self, dc: &str, purpose: BindPurpose) -> bool {
        let has_refused = self.controllers.lock().unwrap().iter().any(|other| other == dc);
        purpose == BindPurpose::ManualCheck || !(has_refused || self.is_paused())
    }

    fn bind_lock(&self, _: &str) -> Arc<tokio::sync::Mutex<()>> {
        Arc::clone(&self.lock)
    }

    fn record_accepted(&self, dc: &str) {
        self.controllers.lock().unwrap().retain(|other| other != dc);
    }

    fn record_refused(&self, failure: &ControllerFailure, _: bool) {
        self.controllers.lock().unwrap().push(failure.error.dc.clone());
    }

    fn record_reach(&self, works: bool) {
        *self.reach.lock().unwrap() = Some(works);
    }
}

pub(crate) fn settings_for(controllers: &[&FakeController]) -> LdapsSettings {
    let authorities = controllers.iter().map(|controller| controller.ca_pem()).collect();
    let mut settings =
        settings(DirectoryKind::ActiveDirectory, String::new(), authorities, "svc-sspr".to_owned());
    settings.servers = controllers.iter().map(|controller| controller.url()).collect();
    settings
}

pub(crate) fn open(controllers: &[&FakeController], refusals: &Arc<Refusals>) -> Arc<dyn Directory> {
    let settings = settings_for(controllers);
    let password = BindPassword { secret: "secret".into(), monitor: Some(Arc::clone(refusals) as _) };
    ldaps::open(CONNECTION, &settings, names(), password, profiles(&settings)).unwrap()
}

async fn refusing(code: &str) -> FakeController {
    let words = format!("80090308: LdapErr: AcceptSecurityContext error, data {code}, v3839");
    let response = element(BIND + 1, &[vec![10, 1, 49], text(""), text(words)]);
    FakeController::start(Vec::new(), move |request| match request.operation {
        BIND => vec![Act::Send(message(request.id, response.clone()))],
        _ => vec![Act::Send(honest(request))],
    })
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
async fn concurrent_requests_and_checks_cost_one_refusal() {
    let controller = refusing("52e").await;
    let refusals = Arc::default();
    let directory = open(&[&controller], &refusals);
    let name = LoginName::parse("alice").unwrap();
    futures::future::join_all((0..8).map(|_| directory.find_user(&name))).await;
    assert_eq!(directory.probe(false).await.skipped, [controller.dc()]);
    directory.check_connection().await.unwrap_err();
    directory.lockouts().await.unwrap_err();
    assert_eq!(refusals.controllers.lock().unwrap().len(), 1);
    assert_eq!(*refusals.reach.lock().unwrap(), Some(false));
}

#[tokio::test]
async fn one_refusing_replica_stops_nothing() {
    let first = refusing("52e").await;
    let second = FakeController::honest().await;
    let findings = open(&[&first, &second], &Arc::default()).probe(false).await.findings("CORP");
    assert_eq!(findings[0].code.as_str(), "controller-down");
    let refusals = Arc::default();
    open(&[&first, &second], &refusals).find_user(&LoginName::parse("alice").unwrap()).await.unwrap();
    assert_eq!(*refusals.reach.lock().unwrap(), Some(true));
}

#[tokio::test]
async fn a_servers_own_trouble_pauses_no_bind() {
    let first = refusing("51f").await;
    let second = refusing("51f").await;
    let third = FakeController::honest().await;
    let refusals = Arc::default();
    let probe = open(&[&first, &second, &third], &refusals).probe(false).await;
    assert_eq!(probe.serving, [third.dc()]);
    assert!(refusals.controllers.lock().unwrap().is_empty());
    assert!(probe.findings("CORP")[0].what.contains("cannot check logons"), "{probe:?}");
}

#[tokio::test]
async fn only_an_administrators_check_binds_during_a_pause() {
    let controller = FakeController::honest().await;
    let refusals =
        Arc::new(Refusals { controllers: Mutex::new(vec![controller.dc()]), ..Refusals::default() });
    let directory = open(&[&controller], &refusals);
    let name = LoginName::parse("alice").unwrap();
    directory.find_user(&name).await.unwrap_err();
    directory.check_rights(&RightsQuery::default()).await.ok();
    directory.find_user(&name).await.unwrap();
}

struct ZeroEntropy;

impl Entropy for ZeroEntropy {
    fn fill(&self, bytes: &mut [u8]) {
        bytes.fill(0);
    }
}

#[tokio::test]
async fn later_looks_at_the_controllers_cost_no_bind() {
    let binds = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&binds);
    let controller = FakeController::start(Vec::new(), move |request| {
        counter.fetch_add(usize::from(request.operation == BIND), Ordering::SeqCst);
        let is_list = request.operation == SEARCH && !request.base.is_empty();
        vec![Act::Send(if is_list { page_end(request.id, "") } else { honest(request) })]
    })
    .await;
    let settings = settings(
        DirectoryKind::ActiveDirectory,
        controller.url(),
        controller.ca_pem().to_owned(),
        "svc-sspr".to_owned(),
    );
    let controllers =
        ldaps::controllers::LdapsControllers::open(CONNECTION, &settings, names(), "secret".into()).unwrap();
    for _ in 0..3 {
        controllers.observe_all(None, &ZeroEntropy).await.unwrap();
    }
    assert_eq!(binds.load(Ordering::SeqCst), 1);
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

#[tokio::test]
async fn metered_work_counts_each_search_and_needs_no_bind_after_a_probe() {
    let operations = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&operations);
    let controller = FakeController::start(Vec::new(), move |request| {
        seen.lock().unwrap().push(request.operation);
        vec![Act::Send(honest(request))]
    })
    .await;
    let directory = open(&[&controller], &Arc::default());
    assert!(directory.probe(false).await.works());
    operations.lock().unwrap().clear();
    let name = LoginName::parse("alice").unwrap();
    let searches = metering::count_searches(async {
        tokio::try_join!(directory.find_user(&name), directory.find_user(&name)).unwrap();
    })
    .await;
    assert!(searches >= 2);
    assert_eq!(*operations.lock().unwrap(), vec![SEARCH; searches as usize]);
}

#[tokio::test]
async fn a_probe_compares_the_clock_with_the_controllers() {
    let controller = FakeController::start(Vec::new(), |request| {
        if request.operation != SEARCH || !request.has(b"currentTime") {
            return vec![Act::Send(honest(request))];
        }
        let time: [(&str, &[u8]); 1] = [("currentTime", b"20010102030405.0Z")];
        vec![Act::Send([entry(request.id, "", &time), result(request.id, 0x65, 0, None)].concat())]
    })
    .await;
    let mut probe = open(&[&controller], &Arc::default()).probe(false).await;
    assert!(probe.clock_finding("CORP").unwrap().what.contains("s ahead of"));
    probe.clock_ahead_ms = Some(-5000);
    assert_eq!(probe.clock_finding("CORP"), None);
}
