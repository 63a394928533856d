//! Tests which controllers of a domain are asked about an account's lock.

use crate::connections::settings;
use crate::fake_controller::{
    Act, BIND, FakeController, LdapRequest, MODIFY, PERSON, SEARCH, entry, honest, result,
};
use crate::hostile::directory;
use crate::ldaps::open;
use crate::people::one;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::logon_state::ExpectedState;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::time::Instant;

const UNLOCKED: ExpectedState =
    ExpectedState { unlocked: true, new_password: false, enabled: false, must_change: false };

fn found(request: &LdapRequest, attribute: &str, value: &[u8]) -> Vec<Act> {
    vec![Act::Send(
        [entry(request.id, PERSON, &[(attribute, value)]), result(request.id, 0x65, 0, None)].concat(),
    )]
}

#[tokio::test(start_paused = true)]
async fn a_lock_is_read_and_ended_at_a_listed_controller_and_at_the_pdc_emulator() {
    for is_listed in [true, false] {
        let is_locked = AtomicBool::new(true);
        let far = FakeController::start(Vec::new(), move |request| {
            is_locked.fetch_and(request.operation != MODIFY, Ordering::SeqCst);
            if request.base.starts_with("<GUID") && is_locked.load(Ordering::SeqCst) {
                return found(request, "msDS-User-Account-Control-Computed", b"16");
            }
            vec![Act::Send(honest(request))]
        })
        .await;
        let pdc = far.dc();
        let near = FakeController::start(Vec::new(), move |request| match request.base.as_str() {
            "CN=DC2,DC=corp" if !is_listed => found(request, "dNSHostName", pdc.as_bytes()),
            _ if request.has(b"fSMORoleOwner") => {
                found(request, "fSMORoleOwner", b"CN=NTDS Settings,CN=DC2,DC=corp")
            }
            _ => vec![Act::Send(honest(request))],
        })
        .await;
        let authorities = [near.ca_pem(), far.ca_pem()].concat();
        let mut settings =
            settings(DirectoryKind::ActiveDirectory, near.url(), authorities, "svc".to_owned());
        settings.servers.extend(is_listed.then(|| far.url()));
        let directory = open(&settings, "secret");
        assert!(directory.probe(false).await.works());
        let alice = one(directory.as_ref(), "alice").await.user;
        assert!(directory.logon_state(&alice, UNLOCKED).await.unwrap().status.locked, "{is_listed}");
        directory.unlock(&alice).await.unwrap();
        assert!(directory.logon_state(&alice, UNLOCKED).await.unwrap().confirms(UNLOCKED), "{is_listed}");
    }
}

#[tokio::test(start_paused = true)]
async fn silent_controllers_cost_one_time_limit_together() {
    let near = FakeController::honest().await;
    let second = FakeController::start(Vec::new(), |_| vec![Act::Silence]).await;
    let third = FakeController::start(Vec::new(), |_| vec![Act::Silence]).await;
    let directory = directory(&[&near, &second, &third]);
    let alice = one(directory.as_ref(), "alice").await.user;
    let started = Instant::now();
    directory.unlock(&alice).await.unwrap();
    directory.logon_state(&alice, UNLOCKED).await.unwrap();
    assert!(started.elapsed() < Duration::from_secs(3), "{:?}", started.elapsed());
}

#[tokio::test]
async fn a_read_only_controller_gets_no_password() {
    let got_bind = Arc::new(AtomicBool::new(false));
    let seen = Arc::clone(&got_bind);
    let read_only = FakeController::start(Vec::new(), move |request| {
        seen.fetch_or(request.operation == BIND, Ordering::SeqCst);
        match request.operation {
            SEARCH => found(request, "supportedCapabilities", b"1.2.840.113556.1.4.1920"),
            _ => vec![Act::Send(honest(request))],
        }
    })
    .await;
    let writable = FakeController::honest().await;
    let directory = directory(&[&read_only, &writable]);
    let alice = one(directory.as_ref(), "alice").await.user;
    directory.unlock(&alice).await.unwrap();
    assert_eq!(directory.probe(false).await.serving, [writable.dc()]);
    directory.check_controllers().await;
    assert!(!got_bind.load(Ordering::SeqCst));
}
