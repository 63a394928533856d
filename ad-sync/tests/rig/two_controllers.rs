//! Tests a domain with two real controllers that DNS names. One is killed before each call of the ports, and while it
//! works on the call. A change that may have happened is not repeated; any other request goes to the second controller.

mod calls;
mod pinned;

use crate::domain_controller::{BASE, DomainController};
use crate::ldaps::SERVICE_PASSWORD;
use crate::people::{CONNECTION, dn, one};
use crate::relay::Relay;
use crate::samba::settings;
use calls::{Call, Visit, undo};
use passquorum_ad_sync::{DnsResolver, ProfileAttributes, container, discovery, ldaps};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{ControllerAddress, LoginName};
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::types::ids::RealmId;
use pinned::{Duty, Leader};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinHandle;
use tokio::time::{Instant, interval, timeout};

const FIRST: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 44);
const SECOND: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 45);
const NAMES: [&str; 2] = ["dc1.corp.example.test", "dc2.corp.example.test"];
const LIMIT: Duration = Duration::from_secs(90);

async fn until<F: Future<Output = bool>>(what: &str, holds: impl Fn() -> F) {
    let look = async {
        let mut ticks = interval(Duration::from_millis(100));
        while !holds().await {
            ticks.tick().await;
        }
    };
    timeout(LIMIT, look).await.unwrap_or_else(|_| panic!("{what}: not within {LIMIT:?}"));
}

/// The two controllers, with the settings to find them.
struct Domain {
    controllers: [DomainController; 2],
    settings: LdapsSettings,
    names: Arc<DnsResolver>,
}

impl Domain {
    async fn start() -> Self {
        let first = DomainController::start_first(FIRST).await;
        first.crowd(1100).await;
        let second = first.join(SECOND).await;
        until("DNS names both controllers on both", || async {
            for at in [FIRST, SECOND] {
                let named = DnsResolver::from_servers(&[SocketAddr::from((at, 53))])
                    .lookup_srv("_ldap._tcp.Default-First-Site-Name._sites.dc._msdcs.corp.example.test.")
                    .await;
                if named.map_or(0, |services| services.len()) < 2 {
                    return false;
                }
            }
            true
        })
        .await;
        let resolver =
            Arc::new(DnsResolver::from_servers(&[FIRST, SECOND].map(|at| SocketAddr::from((at, 53)))));
        let settings = settings(&first, &["client", "dns://corp.example.test/Default-First-Site-Name"]);
        Self { controllers: [first, second], settings, names: resolver }
    }

    fn directory(&self, settings: &LdapsSettings) -> Arc<dyn Directory> {
        let attributes = ProfileAttributes::new("comment", None);
        let password = SERVICE_PASSWORD.into();
        ldaps::open(CONNECTION, settings, Arc::clone(&self.names), password, attributes).unwrap()
    }

    /// Waits until both controllers have the same values for all users.
    async fn in_step(&self) {
        until("the controllers replicate", || async {
            for attribute in ["pwdLastSet", "lockoutTime", "comment", "userAccountControl"] {
                let [one, other] = &self.controllers;
                if people(one, attribute).await != people(other, attribute).await {
                    return false;
                }
            }
            true
        })
        .await;
    }
}

async fn people(at: &DomainController, attribute: &str) -> Vec<String> {
    let mut values = at.values(&format!("OU=People,{BASE}"), "(objectClass=user)", attribute).await;
    values.sort();
    values
}

/// The outcome of a call, as its caller knows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CallOutcome {
    Done,
    /// The call changed nothing and may be repeated.
    NotDone,
    /// The call may have changed something.
    Unknown,
}

impl CallOutcome {
    fn of(outcome: &Result<(), DirectoryError>) -> Self {
        match outcome {
            Ok(()) => Self::Done,
            Err(error) => match (error.reason, error.retry) {
                (DirectoryErrorKind::Unreachable | DirectoryErrorKind::Tls(_), RetrySafety::Safe) => {
                    Self::NotDone
                }
                (DirectoryErrorKind::NoResponse, RetrySafety::Unknown) => Self::Unknown,
                _ => panic!("{error:?}"),
            },
        }
    }
}

#[tokio::test]
async fn each_call_ends_well_although_its_controller_is_killed_before_it_or_at_it() {
    let domain = Domain::start().await;
    both_controllers_are_discovered_from_the_domain_or_from_one_of_them().await;
    for dies in [0, 1] {
        a_controller_is_killed_before_each_call(&domain, dies).await;
    }
    a_controller_is_killed_while_it_works_on_each_call(&domain).await;
    a_container_is_kept_on_the_primary_controller(&domain).await;
    a_controller_serves_again_after_its_return(&domain).await;
}

/// The site's record does not tell that a name server knows the second controller's address: that is in another partition, which
/// replicates by itself. The later steps need it on both servers.
async fn both_controllers_are_discovered_from_the_domain_or_from_one_of_them() {
    for at in [FIRST, SECOND] {
        for name in ["ldaps://corp.example.test", "ldaps://dc1.corp.example.test"] {
            until(&format!("{name} leads to both controllers with the name server {at}"), || async {
                // A resolver remembers that a name is unknown, so each try has its own.
                let resolver = DnsResolver::from_servers(&[SocketAddr::from((at, 53))]);
                discovery::discover(&resolver, &ControllerAddress::parse(name).unwrap()).await.is_ok_and(
                    |discovery| {
                        let mut hosts: Vec<_> =
                            discovery.controllers.iter().map(|one| one.address.host()).collect();
                        hosts.sort_unstable();
                        hosts == NAMES && discovery.base == dn(BASE) && discovery.is_in_dns
                    },
                )
            })
            .await;
        }
    }
}

async fn a_controller_is_killed_before_each_call(domain: &Domain, dies: usize) {
    let round = dies as u8;
    let [dead, alive] = [dies, 1 - dies].map(|which| &domain.controllers[which]);
    undo(dead).await;
    let calls = Call::ALL.into_iter().filter(|call| dies == 0 || !call.begins_at_the_first());
    let mut visits = Vec::new();
    for call in calls {
        let directory = domain.directory(&domain.settings);
        visits.push(Visit::so_far(call, round, directory, NAMES[dies]).await);
    }
    let mut leaders = Vec::new();
    for duty in Duty::ALL.into_iter().filter(|_| dies == 0) {
        leaders.push((duty, Leader::new(duty, &domain.settings, &domain.names).so_far().await));
    }
    domain.in_step().await;
    dead.kill().await;
    for visit in &mut visits {
        let started_at = Instant::now();
        let outcome = CallOutcome::of(&visit.go_on().await);
        eprintln!(
            "{:?}, {} killed before: {outcome:?} after {:?}",
            visit.call,
            NAMES[dies],
            started_at.elapsed()
        );
        // The other controller cannot continue a list, so the caller has to start a new one.
        let expected = if visit.call == Call::NextPage { CallOutcome::NotDone } else { CallOutcome::Done };
        assert_eq!(outcome, expected, "{:?}", visit.call);
        if visit.call.changes() {
            assert!(visit.call.has_happened(round, alive).await, "{:?}", visit.call);
        }
    }
    for (duty, leader) in &leaders {
        let started_at = Instant::now();
        let outcome = CallOutcome::of(&leader.go_on().await);
        eprintln!("{duty:?}, {} killed before: {outcome:?} after {:?}", NAMES[dies], started_at.elapsed());
        assert_eq!(outcome, CallOutcome::NotDone, "{duty:?}");
    }
    dead.resume().await;
    domain.in_step().await;
    for (duty, leader) in &leaders {
        assert!(!duty.changes() || !leader.is_done().await, "{duty:?} was done elsewhere, or later");
    }
}

/// A call that the first controller has finished, but whose answer the relay keeps.
struct UnderWay {
    name: String,
    /// One relay in front of each controller.
    relays: [Relay; 2],
    expected: CallOutcome,
    result: JoinHandle<(CallOutcome, Instant)>,
}

async fn a_controller_is_killed_while_it_works_on_each_call(domain: &Domain) {
    const ROUND: u8 = 2;
    let [first, second] = &domain.controllers;
    undo(first).await;
    domain.in_step().await;
    let relays = || async {
        let relays = [FIRST, SECOND].map(|at| Relay::start(at, SocketAddr::from((at, 636))));
        let [first, second] = relays;
        let relays = [first.await, second.await];
        let servers = relays.iter().map(Relay::url).collect();
        (relays, LdapsSettings { servers, ..domain.settings.clone() })
    };
    let mut visits = Vec::new();
    let mut leaders = Vec::new();
    // `FindNear` chooses among the controllers that DNS names, and the relays are not among them.
    for call in Call::ALL.into_iter().filter(|call| *call != Call::FindNear) {
        let (relays, settings) = relays().await;
        let dc = relays[0].url().trim_start_matches("ldaps://").to_owned();
        visits.push((Visit::so_far(call, ROUND, domain.directory(&settings), &dc).await, relays));
    }
    for duty in Duty::ALL {
        let (relays, settings) = relays().await;
        leaders.push((duty, Leader::new(duty, &settings, &domain.names).so_far().await, relays));
    }
    let due = |call: Call| match call {
        Call::NextPage => CallOutcome::NotDone,
        _ if call.may_have_an_effect() => CallOutcome::Unknown,
        _ => CallOutcome::Done,
    };
    let mut under_way = Vec::new();
    for (duty, leader, relays) in leaders {
        relays[0].keep_answers_from(duty.decisive_request());
        let expected = if duty.changes() { CallOutcome::Unknown } else { CallOutcome::NotDone };
        let result = tokio::spawn(async move { (CallOutcome::of(&leader.go_on().await), Instant::now()) });
        under_way.push(UnderWay { name: format!("{duty:?}"), relays, expected, result });
    }
    // Calls that will go on to the other controller start last, since a request that has waited long for an answer
    // tries no further controller. The first controller needs some time for the changes.
    let (passed_on, others): (Vec<_>, Vec<_>) =
        visits.into_iter().partition(|(visit, _)| due(visit.call) == CallOutcome::Done);
    for visits in [others, passed_on] {
        for (mut visit, relays) in visits {
            let call = visit.call;
            relays[0].keep_answers_from(call.decisive_request());
            let result = tokio::spawn(async move { (CallOutcome::of(&visit.go_on().await), Instant::now()) });
            under_way.push(UnderWay { name: format!("{call:?}"), relays, expected: due(call), result });
        }
        for call in &under_way {
            let kept = timeout(LIMIT, call.relays[0].an_answer_is_kept()).await;
            assert!(kept.is_ok(), "{}: no controller answered", call.name);
        }
    }
    let killed = Instant::now();
    first.kill().await;
    for UnderWay { name, relays, expected, result } in under_way {
        let (outcome, at) = result.await.unwrap();
        eprintln!("{name}, {} killed during it: {outcome:?} after {:?}", NAMES[0], at.duration_since(killed));
        assert_eq!(outcome, expected, "{name}");
        assert_eq!(
            relays[1].visits() > 0,
            outcome == CallOutcome::Done,
            "{name}: whether the other controller was tried"
        );
    }
    first.resume().await;
    domain.in_step().await;
    for call in Call::ALL.into_iter().filter(|call| call.changes()) {
        assert!(call.has_happened(ROUND, second).await, "{call:?}: the killed controller had done it");
    }
    for duty in Duty::ALL {
        let leader = Leader::new(duty, &domain.settings, &domain.names);
        assert!(leader.is_done().await, "{duty:?}: the killed controller had done it");
    }
}

async fn a_container_is_kept_on_the_primary_controller(domain: &Domain) {
    let realm = RealmId(uuid::Uuid::nil());
    let name = dn(&format!("CN=_QPMStorageContainer,CN=System,{BASE}"));
    let resolver = Arc::clone(&domain.names);
    let container =
        container::open(realm, CONNECTION, &domain.settings, resolver, SERVICE_PASSWORD.into(), &name)
            .unwrap();
    assert_eq!(container.read().await.unwrap(), None);
}

async fn a_controller_serves_again_after_its_return(domain: &Domain) {
    let directory = domain.directory(&domain.settings);
    let dc_of_alice = || async { one(directory.as_ref(), "alice").await.user.dc };
    assert_eq!(dc_of_alice().await, NAMES[0]);
    domain.controllers[0].stop().await;
    assert_eq!(dc_of_alice().await, NAMES[1]);
    domain.controllers[0].resume().await;
    until("the first controller is asked again", || async { dc_of_alice().await == NAMES[0] }).await;
    for controller in &domain.controllers {
        controller.stop().await;
    }
    let error = directory.find_user(&LoginName::parse("alice").unwrap()).await.unwrap_err();
    assert_eq!((error.reason, error.retry), (DirectoryErrorKind::Unreachable, RetrySafety::Safe));
}
