//! Tests behaviour that only Windows domain controllers have, with fake controllers that follow a script.

use crate::fake_controller::{
    Act, FakeController, LdapRequest, MODIFY, PERSON, SEARCH, entry, honest, result,
};
use crate::hostile::directory;
use crate::ldaps::open;
use crate::people::{CONNECTION, dn, one, password};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{LoginName, ObjectGuid, UserRef};
use passquorum_domain::policy::scope::ScopeMemberships;
use passquorum_domain::ports::{CheckOutcome, DirectoryErrorKind, ResetOptions, RetrySafety, UserLookup};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::types::tls_failure::TlsFailure;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

const PLAIN: ResetOptions = ResetOptions { unlock: false, must_change: false };
const DOMAIN: &str = "DC=corp,DC=example,DC=test";
const HINTS: &[u8] = b"1.2.840.113556.1.4.2239";

/// The answer to a search with one result.
fn answer(request: &LdapRequest, dn: &str, attributes: &[(&str, &[u8])]) -> Vec<Act> {
    vec![Act::Send([entry(request.id, dn, attributes), result(request.id, 0x65, 0, None)].concat())]
}

fn alice(at: &FakeController) -> UserRef {
    UserRef { connection: CONNECTION, guid: ObjectGuid([7; 16]), dc: at.dc() }
}

#[tokio::test]
async fn a_read_only_controller_is_skipped() {
    // The first controller reports that it is read-only. The second one only answers each change with a referral.
    for capability in ["1.2.840.113556.1.4.1920", "1.2.840.113556.1.4.800"] {
        let read_only = FakeController::start(Vec::new(), move |request| match request.operation {
            SEARCH if request.base.is_empty() => {
                let capability = ("supportedCapabilities", capability.as_bytes());
                answer(request, "", &[("defaultNamingContext", DOMAIN.as_bytes()), capability])
            }
            MODIFY => vec![Act::Send(result(request.id, 0x67, 10, Some("ldap://dc1.corp.example.test")))],
            _ => vec![Act::Send(honest(request))],
        });
        let read_only = read_only.await;
        let writable = FakeController::honest().await;
        let both = directory(&[&read_only, &writable]);
        both.reset_password(&alice(&read_only), &password("New-Harbor-1"), PLAIN).await.unwrap();
        let says_so = capability.ends_with("1920");
        assert_eq!(one(both.as_ref(), "alice").await.user.dc == writable.dc(), says_so, "{capability}");
        let checks = both.check_controllers().await;
        assert_eq!(checks[0].outcome != CheckOutcome::Healthy, says_so, "{checks:?}");
        assert_eq!(checks[1].outcome, CheckOutcome::Healthy);

        let error = directory(&[&read_only]).unlock(&alice(&read_only)).await.unwrap_err();
        assert_eq!((error.reason, error.retry), (DirectoryErrorKind::ReadOnly, RetrySafety::Safe));
    }
}

#[tokio::test]
async fn a_user_whose_password_never_expires_need_not_change_it() {
    for (control, never) in [("512", false), ("66048", true), ("262656", true)] {
        let controller = FakeController::start(Vec::new(), move |request| match request.operation {
            SEARCH if !request.base.is_empty() => {
                let identity: [(&str, &[u8]); 2] = [("objectGUID", &[7; 16]), ("sAMAccountName", b"alice")];
                let state: [(&str, &[u8]); 2] =
                    [("userAccountControl", control.as_bytes()), ("pwdLastSet", b"0")];
                answer(request, PERSON, &[identity, state].concat())
            }
            _ => vec![Act::Send(honest(request))],
        });
        let controller = controller.await;
        let directory = directory(&[&controller]);
        let alice = one(directory.as_ref(), "alice").await;
        assert_eq!(alice.status.must_change_password, !never, "{control}");
        let outcome = directory.set_must_change(&alice.user).await.map_err(|error| error.reason);
        assert_eq!(outcome, if never { Err(DirectoryErrorKind::NeverDemanded) } else { Ok(()) }, "{control}");
    }
}

const DAY: &[u8] = b"-864000000000";
const THREE_DAYS: &[u8] = b"-2592000000000";
const STRICT: &str = "CN=Strict,CN=Password Settings Container,CN=System,DC=corp,DC=example,DC=test";

/// Whether a reset sends the control for the history, which also enforces the minimum age. That age is one day in the
/// domain and three days in the PSO. It is noon of 2 January 2026.
async fn obeys_the_history(password_set: &'static str, pso: &'static str, must_change: bool) -> bool {
    let held = Arc::new(AtomicBool::new(false));
    let seen = Arc::clone(&held);
    let controller =
        FakeController::start(Vec::new(), move |request| match (request.operation, request.base.as_str()) {
            (SEARCH, "") => {
                let domain = ("defaultNamingContext", DOMAIN.as_bytes());
                let hints = ("supportedControl", HINTS);
                answer(request, "", &[domain, hints, ("currentTime", b"20260102120000.0Z")])
            }
            (SEARCH, DOMAIN) => answer(request, DOMAIN, &[("minPwdAge", DAY)]),
            (SEARCH, STRICT) => answer(request, STRICT, &[("msDS-MinimumPasswordAge", THREE_DAYS)]),
            (SEARCH, _) => {
                let set = ("pwdLastSet", password_set.as_bytes());
                answer(request, PERSON, &[set, ("msDS-ResultantPSO", pso.as_bytes())])
            }
            _ => {
                seen.fetch_or(request.has(HINTS), Ordering::SeqCst);
                vec![Act::Send(honest(request))]
            }
        });
    let controller = controller.await;
    let options = ResetOptions { unlock: true, must_change };
    let new = password("New-Harbor-1");
    directory(&[&controller]).reset_password(&alice(&controller), &new, options).await.unwrap();
    held.load(Ordering::SeqCst)
}

#[tokio::test]
async fn a_user_who_forgot_the_password_on_the_day_of_its_change_can_reset_it() {
    let this_morning = "134118216000000000";
    let two_days_ago = "134116560000000000";
    assert!(obeys_the_history(two_days_ago, "", false).await);
    assert!(obeys_the_history("0", "", false).await, "the user had to change it");
    assert!(!obeys_the_history(this_morning, "", false).await);
    assert!(
        !obeys_the_history(two_days_ago, STRICT, false).await,
        "a PSO takes precedence over the domain's rules"
    );
    assert!(
        !obeys_the_history(two_days_ago, "", true).await,
        "the change at the next logon obeys the history instead"
    );
}

#[tokio::test]
async fn a_direct_member_is_recognised_although_member_of_is_not_readable() {
    const STAFF: &str = "CN=Staff,DC=corp,DC=example,DC=test";
    const OTHERS: &str = "CN=Others,DC=corp,DC=example,DC=test";
    let looks = Arc::new(AtomicUsize::new(0));
    let count = Arc::clone(&looks);
    let hides =
        FakeController::start(Vec::new(), move |request| match (request.operation, request.base.as_str()) {
            (SEARCH, STAFF) => answer(request, STAFF, &[("objectSid", &[5; 28])]),
            (SEARCH, OTHERS) => answer(request, OTHERS, &[("objectSid", &[6; 28])]),
            // The search by `memberOf` finds nothing, since the account may not read that attribute.
            (SEARCH, _) if request.has(b"1.2.840.113556.1.4.1941") => {
                vec![Act::Send(result(request.id, 0x65, 0, None))]
            }
            (SEARCH, DOMAIN) if request.has(b"member") => {
                assert!(request.has(PERSON.as_bytes()) || request.has(STAFF.as_bytes()));
                count.fetch_add(1, Ordering::SeqCst);
                answer(request, STAFF, &[("objectSid", &[5; 28])])
            }
            _ => vec![Act::Send(honest(request))],
        });
    let hides = hides.await;
    let directory = directory(&[&hides]);
    let alice = one(directory.as_ref(), "alice").await;
    let belonging = directory.read_memberships(&alice, &[dn(OTHERS), dn(STAFF)], &[]).await.unwrap();
    assert_eq!(belonging, ScopeMemberships { member_of: vec![dn(STAFF)], ..ScopeMemberships::default() });
    assert_eq!(looks.load(Ordering::SeqCst), 2, "one search for each level");
}

#[tokio::test]
async fn many_groups_and_the_protection_need_three_requests() {
    const BACKUP_OPERATORS: &[u8] = &[1, 2, 0, 0, 0, 0, 0, 5, 32, 0, 0, 0, 0x27, 2, 0, 0];
    const SALES: &str = "OU=Sales,DC=corp,DC=example,DC=test";
    let names = || (0..20).map(|number| format!("CN=Group {number},{DOMAIN}"));
    let requests = Arc::new(AtomicUsize::new(0));
    let count = Arc::clone(&requests);
    let controller = FakeController::start(Vec::new(), move |request| {
        count.fetch_add(1, Ordering::SeqCst);
        if request.has(b"tokenGroups") {
            answer(request, PERSON, &[("tokenGroups", BACKUP_OPERATORS)])
        } else if request.has(b"groupType") {
            let group = |name: String| {
                entry(request.id, &name, &[("objectSid", &[5; 28]), ("groupType", b"-2147483646")])
            };
            let groups = names().map(group).map(Act::Send);
            groups.chain(answer(request, SALES, &[("objectGUID", &[6; 16])])).collect()
        } else if request.has(b"member") {
            vec![Act::Send(result(request.id, 0x65, 0, None))]
        } else {
            vec![Act::Send(honest(request))]
        }
    });
    let controller = controller.await;
    let directory = directory(&[&controller]);
    let alice = one(directory.as_ref(), "alice").await;
    let groups: Vec<_> = names().map(|name| dn(&name)).collect();
    let before = requests.load(Ordering::SeqCst);
    let belonging = directory.read_memberships(&alice, &groups, &[dn(SALES)]).await.unwrap();
    assert!(belonging.is_protected && belonging.member_of.is_empty() && belonging.not_found.is_empty());
    assert_eq!(requests.load(Ordering::SeqCst) - before, 3);
}

/// A server with only old cipher suites answers with an alert. Windows closes the connection instead.
#[tokio::test]
async fn a_controller_without_usable_tls_has_another_error_than_an_unreachable_one() {
    let handshake_failure: &[u8] = &[21, 3, 3, 0, 2, 2, 40];
    for (answer, failure) in [
        (handshake_failure, TlsFailure::NoCommonCipher),
        (b"".as_slice(), TlsFailure::Reset),
        (b"220 hello\r\n".as_slice(), TlsFailure::NotTls),
    ] {
        let old = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("ldaps://{}", old.local_addr().unwrap());
        tokio::spawn(async move {
            loop {
                let (mut stream, _) = old.accept().await.unwrap();
                stream.read_exact(&mut [0; 5]).await.unwrap();
                stream.write_all(answer).await.unwrap();
                stream.shutdown().await.ok();
                stream.read_to_end(&mut Vec::new()).await.ok();
            }
        });
        let trusted = FakeController::honest().await;
        let settings = LdapsSettings {
            servers: vec![url, trusted.url()],
            base: dn(DOMAIN),
            authorities: trusted.ca_pem().to_owned(),
            bind_name: "svc".to_owned(),
            bind_password: Sealed(Blob::from(Vec::new())),
            push_sites: Vec::new(),
            kind: Default::default(),
            passwords_only: false,
            user_filter: None,
            disabled_filter: None,
            client_certificate: None,
            protected_groups: Vec::new(),
        };
        let alone = LdapsSettings { servers: settings.servers[..1].to_vec(), ..settings.clone() };
        let error = open(&alone, "Svc-Passw0rd-1").check_connection().await.unwrap_err();
        assert_eq!(
            (error.reason, error.retry),
            (DirectoryErrorKind::Tls(failure), RetrySafety::Safe),
            "{answer:?}"
        );
        assert!(error.to_string().contains("TLS"), "{error}");
        open(&settings, "Svc-Passw0rd-1").check_connection().await.unwrap();
    }
}

/// Samba ignores the size limit of a search, but not that of a page.
#[tokio::test]
async fn too_many_users_with_one_name_are_no_outage() {
    const PAGED: &[u8] = b"1.2.840.113556.1.4.319";
    let samba = FakeController::start(Vec::new(), |request| match request.operation {
        SEARCH if request.base == DOMAIN => {
            let size = if request.has(PAGED) { 16 } else { 17 };
            let people = (0..size).map(|number| {
                let account = format!("u{number}");
                let identity: [(&str, &[u8]); 2] =
                    [("objectGUID", &[number; 16]), ("sAMAccountName", account.as_bytes())];
                entry(request.id, format!("CN={account},{DOMAIN}"), &identity)
            });
            vec![Act::Send([people.collect::<Vec<_>>().concat(), result(request.id, 0x65, 0, None)].concat())]
        }
        _ => vec![Act::Send(honest(request))],
    });
    let samba = samba.await;
    let name = LoginName::parse("info@corp.example.test").unwrap();
    assert_eq!(directory(&[&samba]).find_user(&name).await, Ok(UserLookup::Ambiguous));
}

/// No document says that a controller accepts a removal and an addition in one modification of this attribute.
#[tokio::test]
async fn an_account_is_enabled_by_replacing_the_whole_value() {
    let seen = Arc::new(Mutex::new(Vec::new()));
    let kept = Arc::clone(&seen);
    let controller = FakeController::start(Vec::new(), move |request| match request.operation {
        SEARCH if !request.base.is_empty() => answer(request, PERSON, &[("userAccountControl", b"514")]),
        MODIFY => {
            kept.lock().unwrap().push(request.raw.clone());
            vec![Act::Send(honest(request))]
        }
        _ => vec![Act::Send(honest(request))],
    });
    let controller = controller.await;
    directory(&[&controller]).enable(&alice(&controller)).await.unwrap();
    let requests = seen.lock().unwrap().clone();
    // ENUMERATED 2 is replace (RFC 4511, 4.6).
    let replaces = [&[10, 1, 2][..], &[0x30]].concat();
    let holds = |part: &[u8]| requests[0].windows(part.len()).any(|window| window == part);
    assert!(requests.len() == 1 && holds(&replaces) && holds(b"512") && !holds(b"514"), "{requests:?}");
}
