//! Tests with controllers that answer slowly, wrongly or never. Their certificates are trusted, and still their answers
//! must do no harm. The clock is paused, so that time limits are exact.

use crate::fake_controller::{
    Act, BIND, FakeController, LdapRequest, MODIFY, PERSON, SEARCH, element, empty_page, entry, honest,
    message, person, result, text,
};
use crate::ldaps::open;
use crate::people::{CONNECTION, dn, one, password};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{LoginName, ObjectGuid, UserRef};
use passquorum_domain::ports::{
    Directory, DirectoryErrorKind, ResetOptions, RetrySafety, UserFilter, UserLookup,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::sealed::Sealed;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::time::Instant;

/// The time limit for a request on one controller (`REQUEST_TIMEOUT` of the pool), and one second more for the error to arrive.
const DEADLINE: Duration = Duration::from_secs(21);
const PLAIN: ResetOptions = ResetOptions { unlock: false, must_change: false };

pub(crate) fn directory(controllers: &[&FakeController]) -> Arc<dyn Directory> {
    let authorities: String = controllers.iter().map(|controller| controller.ca_pem()).collect();
    let settings = LdapsSettings {
        servers: controllers.iter().map(|controller| controller.url()).collect(),
        base: dn("DC=corp,DC=example,DC=test"),
        authorities,
        bind_name: "svc@corp.example.test".to_owned(),
        bind_password: Sealed(Blob::from(Vec::new())),
        push_sites: Vec::new(),
        kind: Default::default(),
        passwords_only: false,
        user_filter: None,
        disabled_filter: None,
        client_certificate: None,
        protected_groups: Vec::new(),
    };
    open(&settings, "Svc-Passw0rd-1")
}

/// A controller that answers correctly until a search for a user, which it answers with `acts`.
async fn hostile(acts: impl Fn(&LdapRequest) -> Vec<Act> + Send + Sync + 'static) -> FakeController {
    let script = move |ldap_request: &LdapRequest| match ldap_request.operation {
        SEARCH if !ldap_request.base.is_empty() => acts(ldap_request),
        _ => vec![Act::Send(honest(ldap_request))],
    };
    FakeController::start(Vec::new(), script).await
}

fn alice() -> LoginName {
    LoginName::parse("alice").unwrap()
}

/// Expects that this controller is reported as unreachable in time, that no more than `max_bytes` bytes of it are read, and
/// that the next controller serves.
async fn is_skipped(name: &str, controller: FakeController, max_bytes: usize) {
    let started_at = Instant::now();
    let error = directory(&[&controller]).find_user(&alice()).await.unwrap_err();
    assert_eq!((error.reason, error.retry), (DirectoryErrorKind::Unreachable, RetrySafety::Safe), "{name}");
    assert_eq!(error.dc, controller.dc(), "{name}");
    let second = FakeController::honest().await;
    let found = directory(&[&controller, &second]).find_user(&alice()).await;
    let Ok(UserLookup::One(record)) = &found else { panic!("{name}: {found:?}") };
    assert_eq!(record.user.dc, second.dc(), "{name}");
    assert!(started_at.elapsed() < 2 * DEADLINE, "{name}: {:?}", started_at.elapsed());
    assert!(controller.sent() < max_bytes, "{name}: {} bytes", controller.sent());
}

#[tokio::test(start_paused = true)]
async fn an_invalid_answer_is_an_error_in_time_and_the_next_controller_serves() {
    const LITTLE: usize = 64 * 1024;
    let sends = |bytes: fn(u32) -> Vec<u8>| {
        hostile(move |ldap_request| vec![Act::Send(bytes(ldap_request.id)), Act::Silence])
    };
    is_skipped("silence", hostile(|_| vec![Act::Silence]).await, LITTLE).await;
    is_skipped("a closed door", hostile(|_| vec![Act::Close]).await, LITTLE).await;
    is_skipped("drips", hostile(|ldap_request| vec![Act::Drip(person(ldap_request.id))]).await, LITTLE).await;
    is_skipped("another's id", sends(|id| person(id + 1)).await, LITTLE).await;
    let bind_again = |id| result(id, 0x61, 0, None);
    is_skipped("an answer of another kind", sends(bind_again).await, LITTLE).await;
    let unsolicited = |_| {
        let oid = element(0x8a, &[b"1.3.6.1.4.1.1466.20036".to_vec()]);
        message(0, element(0x78, &[vec![10, 1, 52], text(""), text(""), oid]))
    };
    is_skipped("a notice of disconnection", sends(unsolicited).await, LITTLE).await;
    is_skipped("no LDAP", sends(|_| b"HTTP/1.1 400 Bad Request\r\n\r\n".to_vec()).await, LITTLE).await;
    is_skipped("an absurd size", sends(|_| vec![0x30, 0x84, 0x7f, 0xff, 0xff, 0xff]).await, LITTLE).await;
    is_skipped("a size of eight bytes", sends(|_| [&[0x30, 0x88][..], &[0xff; 8]].concat()).await, LITTLE)
        .await;
    let cut = |id| person(id)[..40].to_vec();
    is_skipped(
        "half an answer",
        hostile(move |ldap_request| vec![Act::Send(cut(ldap_request.id)), Act::Close]).await,
        LITTLE,
    )
    .await;
    let inside = |id| message(id, vec![0x64, 0x50, 4, 1, b'x']);
    is_skipped("an element that is longer than its message", sends(inside).await, LITTLE).await;
    is_skipped("a name that is not UTF-8", sends(|id| entry(id, b"CN=\xff", &[])).await, LITTLE).await;
    let deep = |id| message(id, (0..5_000).fold(Vec::new(), |inner, _| element(0x30, &[inner])));
    is_skipped("depth", sends(deep).await, LITTLE).await;
}

#[tokio::test(start_paused = true)]
async fn an_answer_that_is_too_long_is_not_read_to_its_end() {
    // More than the sockets buffer before the connection is closed.
    const MUCH: usize = 64 * 1024 * 1024;
    is_skipped("entries", hostile(|ldap_request| vec![Act::Flood(person(ldap_request.id))]).await, MUCH)
        .await;
    let reference = |ldap_request: &LdapRequest| {
        message(ldap_request.id, element(0x73, &[text("ldap://elsewhere.example")]))
    };
    is_skipped(
        "references",
        hostile(move |ldap_request| vec![Act::Flood(reference(ldap_request))]).await,
        MUCH,
    )
    .await;
    let endless =
        hostile(|_| vec![Act::Send(vec![0x30, 0x84, 0, 0xff, 0xff, 0xff]), Act::Flood(vec![4; 8192])]);
    is_skipped("one endless answer", endless.await, MUCH).await;
}

/// This test runs in real time, since it measures bytes and no time limit.
#[tokio::test]
async fn a_page_of_a_list_is_not_read_to_its_end_when_it_takes_too_much_memory() {
    const EACH: usize = 8 * 1024 * 1024;
    let heavy = |ldap_request: &LdapRequest| {
        let account = vec![b'a'; EACH];
        entry(ldap_request.id, PERSON, &[("objectGUID", &[7; 16]), ("sAMAccountName", &account)])
    };
    let controller = hostile(move |ldap_request| vec![Act::Flood(heavy(ldap_request))]).await;
    let listed = directory(&[&controller]).list_users(&UserFilter::default()).await.map(drop);
    assert_eq!(listed.unwrap_err().reason, DirectoryErrorKind::Unreachable);
    assert!(controller.sent() < 16 * EACH, "{} bytes", controller.sent());
}

#[tokio::test]
async fn an_endless_list_of_empty_pages_ends_with_an_error() {
    let request_count = Arc::new(AtomicU32::new(0));
    let count = Arc::clone(&request_count);
    let empty = hostile(move |ldap_request| match count.fetch_add(1, Ordering::SeqCst) {
        0..2000 => vec![Act::Send(empty_page(ldap_request.id))],
        _ => vec![Act::Close],
    });
    let empty = empty.await;
    let mut list = directory(&[&empty]).list_users(&UserFilter::default()).await.unwrap();
    let error = loop {
        match list.next_page().await {
            Ok(page) => assert_eq!(page, Some(Vec::new())),
            Err(error) => break error,
        }
    };
    assert_eq!(error.dc, empty.dc());
    assert_eq!(request_count.load(Ordering::SeqCst), 1001);
}

#[tokio::test(start_paused = true)]
async fn a_bind_that_is_answered_before_it_is_sent_is_no_bind() {
    let greeting = vec![Act::Send(result(1, 0x61, 0, None))];
    let eager = FakeController::start(greeting, |_| vec![Act::Silence]).await;
    is_skipped("an answer to no bind", eager, 1024).await;
    let mute = FakeController::start(Vec::new(), |ldap_request| match ldap_request.operation {
        BIND => vec![Act::Silence],
        _ => vec![Act::Send(honest(ldap_request))],
    });
    is_skipped("a bind without an answer", mute.await, 1024).await;
}

#[tokio::test(start_paused = true)]
async fn a_referral_is_an_answer_and_is_not_followed() {
    let elsewhere = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("ldap://{}/DC=corp", elsewhere.local_addr().unwrap());
    let at_the_end = url.clone();
    let refers =
        hostile(move |ldap_request| vec![Act::Send(result(ldap_request.id, 0x65, 10, Some(&at_the_end)))])
            .await;
    let error = directory(&[&refers]).find_user(&alice()).await.unwrap_err();
    assert_eq!((error.reason, error.ad_code), (DirectoryErrorKind::Refused, Some(10)));

    let beside = hostile(move |ldap_request| {
        let reference = message(ldap_request.id, element(0x73, &[text(&url)]));
        vec![Act::Send([reference, honest(ldap_request)].concat())]
    });
    let beside = beside.await;
    assert_eq!(one(directory(&[&beside]).as_ref(), "alice").await.account, "alice");
    let visit = tokio::time::timeout(Duration::from_secs(60), elsewhere.accept()).await;
    assert!(visit.is_err(), "the referral was followed");
}

#[tokio::test(start_paused = true)]
async fn a_controller_that_is_busy_or_stopping_is_skipped_for_changes_too() {
    for code in [51, 52] {
        let busy = FakeController::start(Vec::new(), move |ldap_request| match ldap_request.operation {
            SEARCH if !ldap_request.base.is_empty() => {
                vec![Act::Send(result(ldap_request.id, 0x65, code, None))]
            }
            MODIFY => vec![Act::Send(result(ldap_request.id, 0x67, code, None))],
            _ => vec![Act::Send(honest(ldap_request))],
        });
        let busy = busy.await;
        let second = FakeController::honest().await;
        let error = directory(&[&busy]).find_user(&alice()).await.unwrap_err();
        let expected = (DirectoryErrorKind::Unreachable, Some(u32::from(code)), RetrySafety::Safe);
        assert_eq!((error.reason, error.ad_code, error.retry), expected);
        let directory = directory(&[&busy, &second]);
        let mut alice = one(directory.as_ref(), "alice").await.user;
        assert_eq!(alice.dc, second.dc());
        alice.dc = busy.dc();
        directory.reset_password(&alice, &password("New-Harbor-1"), PLAIN).await.unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn attributes_with_malformed_values_are_an_error() {
    let strange: [(&str, &[u8]); 2] = [("objectGUID", &[7; 3]), ("sAMAccountName", b"\xff\xfe")];
    let strange = hostile(move |ldap_request| {
        vec![Act::Send(
            [entry(ldap_request.id, PERSON, &strange), result(ldap_request.id, 0x65, 0, None)].concat(),
        )]
    });
    let error = directory(&[&strange.await]).find_user(&alice()).await.unwrap_err();
    assert_eq!((error.reason, error.retry), (DirectoryErrorKind::AccessDenied, RetrySafety::Pointless));
}

#[tokio::test(start_paused = true)]
async fn a_change_that_is_answered_with_nonsense_may_have_happened() {
    for nonsense in [|id| person(id), |_| vec![0x30, 0x84, 0xff, 0xff, 0xff, 0xff], |_| Vec::new()] {
        let nonsense: fn(u32) -> Vec<u8> = nonsense;
        let controller =
            FakeController::start(Vec::new(), move |ldap_request| match ldap_request.operation {
                MODIFY => vec![Act::Send(nonsense(ldap_request.id)), Act::Silence],
                _ => vec![Act::Send(honest(ldap_request))],
            });
        let controller = controller.await;
        let second = FakeController::honest().await;
        let directory = directory(&[&controller, &second]);
        let alice = one(directory.as_ref(), "alice").await.user;
        let error = directory.reset_password(&alice, &password("New-Harbor-1"), PLAIN).await.unwrap_err();
        assert_eq!((error.reason, error.retry), (DirectoryErrorKind::NoResponse, RetrySafety::Unknown));
    }
}

#[tokio::test(start_paused = true)]
async fn many_slow_answers_have_one_deadline() {
    let slow =
        hostile(|ldap_request| vec![Act::Wait(Duration::from_secs(9)), Act::Send(honest(ldap_request))])
            .await;
    let directory = directory(&[&slow]);
    let user = one(directory.as_ref(), "alice").await;
    let groups = vec![dn("CN=a,DC=corp"); 20];
    let started_at = Instant::now();
    let error = directory.read_memberships(&user, &groups, &[]).await.unwrap_err();
    assert_eq!(error.reason, DirectoryErrorKind::Unreachable);
    assert!(started_at.elapsed() < DEADLINE, "{:?}", started_at.elapsed());
}

#[tokio::test(start_paused = true)]
async fn a_slow_controller_does_not_hold_up_requests_to_another() {
    let slow = hostile(|_| vec![Act::Silence]).await;
    let quick = FakeController::honest().await;
    let directory = directory(&[&slow, &quick]);
    let user = |dc: String| UserRef { connection: CONNECTION, guid: ObjectGuid([7; 16]), dc };
    // More requests than the slow controller has slots.
    let waiting: Vec<_> = (0..12)
        .map(|_| {
            let directory = Arc::clone(&directory);
            let user = user(slow.dc());
            tokio::spawn(async move { directory.read_user(&user).await })
        })
        .collect();
    tokio::time::sleep(Duration::from_secs(1)).await;
    let started_at = Instant::now();
    for _ in 0..20 {
        let record = directory.read_user(&user(quick.dc())).await.unwrap();
        assert_eq!(record.user.dc, quick.dc());
    }
    assert!(started_at.elapsed() < Duration::from_secs(1), "{:?}", started_at.elapsed());
    // The other controller serves the waiting requests in the end.
    for read in waiting {
        assert_eq!(read.await.unwrap().unwrap().user.dc, quick.dc());
    }
    let started_at = Instant::now();
    directory.find_user(&alice()).await.unwrap();
    assert!(started_at.elapsed() < Duration::from_secs(1), "the silent controller is tried last");
}

const ROOT: [(&str, &[u8]); 2] =
    [("defaultNamingContext", b"DC=corp"), ("supportedControl", b"1.2.840.113556.1.4.2239")];

#[tokio::test(start_paused = true)]
async fn a_reset_carries_policy_hints_where_they_are_offered_and_their_refusal_is_the_end() {
    // [0] { SEQUENCE { OID, criticality TRUE, value: SEQUENCE { INTEGER 1 } } } (MS-ADTS 3.1.1.3.4.1.27).
    let hints: Vec<u8> =
        [&[0x04, 23][..], b"1.2.840.113556.1.4.2239", &[1, 1, 0xff, 4, 5, 0x30, 3, 2, 1, 1]].concat();
    let requests = Arc::new(Mutex::new(Vec::new()));
    let kept = Arc::clone(&requests);
    let refuses = FakeController::start(Vec::new(), move |ldap_request| match ldap_request.operation {
        SEARCH if ldap_request.base.is_empty() => {
            vec![Act::Send(
                [entry(ldap_request.id, "", &ROOT), result(ldap_request.id, 0x65, 0, None)].concat(),
            )]
        }
        MODIFY => {
            kept.lock().unwrap().push(ldap_request.raw.clone());
            // unavailableCriticalExtension
            vec![Act::Send(result(ldap_request.id, 0x67, 12, None))]
        }
        _ => vec![Act::Send(honest(ldap_request))],
    });
    let refuses = refuses.await;
    let directory = directory(&[&refuses]);
    let alice = one(directory.as_ref(), "alice").await.user;
    let error = directory.reset_password(&alice, &password("New-Harbor-1"), PLAIN).await.unwrap_err();
    assert_eq!((error.reason, error.ad_code), (DirectoryErrorKind::Refused, Some(12)));
    directory
        .change_password(&alice, &password("Old-Harbor-1"), &password("New-Harbor-1"))
        .await
        .unwrap_err();
    directory.unlock(&alice).await.unwrap_err();
    let carried: Vec<_> = requests
        .lock()
        .unwrap()
        .iter()
        .map(|request| request.windows(hints.len()).any(|part| part == hints))
        .collect();
    assert_eq!(carried, [true, false, false], "one modification each, and the control with the reset only");
}
