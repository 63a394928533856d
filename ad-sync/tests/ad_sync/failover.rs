//! Tests which requests go on to a second controller: every LDAP result code for each kind of request, and silence.

use crate::connections::PLAIN;
use crate::fake_controller::{
    Act, BIND, FakeController, LdapRequest, MODIFY, PERSON, SEARCH, element, honest, message, page_end, text,
};
use crate::hostile::directory;
use crate::ldaps::names;
use crate::people::{CONNECTION, dn, one, password};
use crate::probe::{Refusals, open, settings_for};
use passquorum_ad_sync::container;
use passquorum_domain::directory::{LoginName, UserRecord};
use passquorum_domain::ports::{Directory, DirectoryErrorKind, StorageContainer, UserFilter};
use passquorum_domain::types::ids::RealmId;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

const DELETE: u8 = 0x4a;
const MIRROR: &str = "CN=Mirror,DC=corp";
/// The Win32 errors in Windows' text: one that no table has, a fault of the server, and a verdict.
const NO_MEMORY: u32 = 0x8;
const BUSY: u32 = 0x200E;
const WEAK_PASSWORD: u32 = 0x52D;

#[derive(Debug, Clone, Copy, PartialEq)]
enum RequestKind {
    Find,
    Read,
    List,
    Reset,
    Unlock,
    Change,
    CheckPassword,
    ReadMirror,
    WriteMirror,
}
use RequestKind::{Change, CheckPassword, Find, List, Read, ReadMirror, Reset, Unlock, WriteMirror};

impl RequestKind {
    /// The operation that the script answers.
    fn operation(self) -> u8 {
        match self {
            Find | Read | List | ReadMirror => SEARCH,
            Reset | Unlock | Change => MODIFY,
            CheckPassword => BIND,
            WriteMirror => DELETE,
        }
    }

    /// Whether the request goes to the second controller after this refusal.
    fn goes_on(self, code: u16, win32: Option<u32>) -> bool {
        let is_trouble = matches!((code, win32), (51 | 52, _) | (80, None) | (_, Some(BUSY)));
        let is_verdict =
            matches!((code, win32), (11 | 16 | 20 | 32 | 50, _) | (65, None)) || win32 == Some(WEAK_PASSWORD);
        match (self, code) {
            (ReadMirror | WriteMirror, _) => false,
            (CheckPassword, _) => matches!((code, win32), (51 | 52 | 80, _) | (49, Some(BUSY))),
            // The user is gone or in another domain, or the list is too long.
            (Read, 10 | 32) | (List, 4 | 11) => false,
            // The controller is read-only.
            (Reset | Unlock | Change, 10) => true,
            (Change, _) => is_trouble,
            _ => is_trouble || !is_verdict,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Answer {
    Success,
    Refusal(u16, Option<u32>),
    Close,
}

struct Script {
    operation: u8,
    answers: [Answer; 2],
    /// How often each controller got the operation.
    counts: [usize; 2],
}

impl Script {
    fn answer(&mut self, index: usize, request: &LdapRequest) -> Act {
        let is_login = match request.operation {
            SEARCH => request.base.is_empty(),
            BIND => !request.has(PERSON.as_bytes()),
            _ => false,
        };
        if self.operation == DELETE && request.base == MIRROR {
            return Act::Send(refusal(request, 32, None));
        }
        if is_login || request.operation != self.operation {
            return Act::Send(honest(request));
        }
        self.counts[index] += 1;
        match self.answers[index] {
            Answer::Success if request.has(b"1.2.840.113556.1.4.319") && !request.has(b"alice") => {
                Act::Send(page_end(request.id, ""))
            }
            Answer::Success => Act::Send(honest(request)),
            Answer::Refusal(code, win32) => Act::Send(refusal(request, code, win32)),
            Answer::Close => Act::Close,
        }
    }
}

fn refusal(request: &LdapRequest, code: u16, win32: Option<u32>) -> Vec<u8> {
    let words = win32.map(|win32| match request.operation {
        BIND => {
            format!("80090308: LdapErr: DSID-0C09044E, AcceptSecurityContext error, data {win32:x}, v4563")
        }
        _ => format!("{win32:08X}: SysErr: DSID-0205199E, problem 12, data 0\n\0"),
    });
    let tag = match request.operation {
        SEARCH => 0x65,
        DELETE => 0x6b,
        operation => operation + 1,
    };
    let code = match code.to_be_bytes() {
        [0, low] => vec![10, 1, low],
        [high, low] => vec![10, 2, high, low],
    };
    message(request.id, element(tag, &[code, text(""), text(words.unwrap_or_default())]))
}

struct ControllerPair {
    script: Arc<Mutex<Script>>,
    controllers: [FakeController; 2],
    monitor: Arc<Refusals>,
    directory: Arc<dyn Directory>,
    mirror: Arc<dyn StorageContainer>,
    alice: UserRecord,
}

impl ControllerPair {
    async fn start() -> Self {
        let script = Script { operation: SEARCH, answers: [Answer::Success; 2], counts: [0; 2] };
        let script = Arc::new(Mutex::new(script));
        let start = |index| {
            let script = Arc::clone(&script);
            FakeController::start(Vec::new(), move |request| {
                vec![script.lock().unwrap().answer(index, request)]
            })
        };
        let controllers = [start(0).await, start(1).await];
        let monitor = Arc::default();
        let directory = open(&controllers.each_ref(), &monitor);
        let (realm, settings) = (RealmId(uuid::Uuid::nil()), settings_for(&controllers.each_ref()));
        let mirror = container::open(realm, CONNECTION, &settings, names(), "secret".into(), &dn(MIRROR));
        let alice = one(directory.as_ref(), "alice").await;
        Self { script, controllers, monitor, directory, mirror: mirror.unwrap(), alice }
    }

    /// Returns the error, if the directory gave one, and how often each controller got the request.
    async fn send(
        &self,
        kind: RequestKind,
        answers: [Answer; 2],
    ) -> (Option<DirectoryErrorKind>, [usize; 2]) {
        *self.script.lock().unwrap() = Script { operation: kind.operation(), answers, counts: [0; 2] };
        let Self { directory, alice, .. } = self;
        let (old, new) = (password("Old-Harbor-1"), password("New-Harbor-1"));
        let error = match kind {
            Find => directory.find_user(&LoginName::parse("alice").unwrap()).await.err(),
            Read => directory.read_user(&alice.user).await.err(),
            List => directory.list_users(&UserFilter::default()).await.err(),
            Reset => directory.reset_password(&alice.user, &new, PLAIN).await.err(),
            Unlock => directory.unlock(&alice.user).await.err(),
            Change => directory.change_password(&alice.user, &old, &new).await.err(),
            CheckPassword => directory.check_password(alice, &old).await.err(),
            ReadMirror => self.mirror.read().await.err().and(None),
            WriteMirror => self.mirror.remove().await.err().and(None),
        };
        (error.map(|error| error.reason), self.script.lock().unwrap().counts)
    }

    /// What is wrong with the handling of this refusal by the first controller.
    async fn faults(&self, kind: RequestKind, code: u16, win32: Option<u32>, second: Answer) -> Vec<&str> {
        let (error, counts) = self.send(kind, [Answer::Refusal(code, win32), second]).await;
        let is_outage = *self.monitor.reach.lock().unwrap() == Some(false);
        let prefers_second = self.send(Find, [Answer::Success; 2]).await.1[0] == 0;
        if prefers_second {
            let back = self.send(Find, [Answer::Success, Answer::Refusal(80, Some(NO_MEMORY))]).await;
            assert_eq!(back.0, None);
        }
        let goes_on = kind.goes_on(code, win32);
        let is_served = goes_on && second == Answer::Success;
        // A read-only controller still serves searches.
        let is_read_only = kind.operation() == MODIFY && code == 10;
        let is_lost = goes_on && second == Answer::Close;
        let checks = [
            (counts[0] == 0, "the first controller is left out"),
            ((counts[1] > 0) != goes_on, "the second controller is asked, or is not"),
            (kind.operation() != SEARCH && counts.iter().any(|count| *count > 1), "it is repeated"),
            (is_served && error.is_some(), "it fails"),
            (is_lost != (error == Some(DirectoryErrorKind::NoResponse)), "the outcome is known, or is not"),
            (prefers_second != (is_served && !is_read_only), "the wrong controller is preferred"),
            (is_outage, "it counts as an outage"),
        ];
        checks.into_iter().filter_map(|(is_wrong, fault)| is_wrong.then_some(fault)).collect()
    }
}

#[tokio::test]
async fn a_refusal_goes_to_the_next_controller_unless_it_is_a_verdict() {
    let pair = ControllerPair::start().await;
    let (mut cases, mut disagreements) = (0, Vec::new());
    let kinds = [Find, Read, List, Reset, Unlock, Change, CheckPassword, ReadMirror, WriteMirror];
    // At the small size, each code is played with one kind of request.
    let stride = if std::env::var_os("PASSQUORUM_FULL_SIZE").is_some() { 1 } else { kinds.len() };
    for (index, kind) in kinds.into_iter().enumerate() {
        // IANA has registered codes up to 123, and 4096.
        for code in (1..=123).chain([4096]).skip(index % stride).step_by(stride) {
            for win32 in [None, Some(NO_MEMORY), Some(BUSY), Some(WEAK_PASSWORD)] {
                let mut seconds = vec![Answer::Success];
                seconds.extend(kind.goes_on(code, win32).then_some(Answer::Refusal(code, win32)));
                seconds.extend((kind == Reset && win32.is_none()).then_some(Answer::Close));
                for second in seconds {
                    let faults = pair.faults(kind, code, win32, second).await;
                    cases += 1;
                    if !faults.is_empty() {
                        disagreements
                            .push(format!("{kind:?}, {code}, {win32:x?}, then {second:?}: {faults:?}"));
                    }
                }
            }
        }
    }
    let some: Vec<_> = disagreements.iter().step_by(disagreements.len() / 30 + 1).collect();
    assert!(some.is_empty(), "{} of {cases} cases disagree, such as {some:#?}", disagreements.len());
}

#[tokio::test]
async fn an_unanswered_write_or_password_is_not_sent_again() {
    let pair = ControllerPair::start().await;
    for kind in [Reset, Unlock, Change, CheckPassword] {
        let outcome = pair.send(kind, [Answer::Close, Answer::Success]).await;
        assert_eq!(outcome, (Some(DirectoryErrorKind::NoResponse), [1, 0]), "{kind:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_controller_that_has_refused_is_preferred_again_after_five_minutes() {
    let pair = ControllerPair::start().await;
    pair.send(Reset, [Answer::Refusal(1, Some(0x2020)), Answer::Success]).await;
    for (minutes, preferred) in [(4, 1), (1, 0)] {
        tokio::time::advance(Duration::from_secs(60 * minutes)).await;
        assert_eq!(one(pair.directory.as_ref(), "alice").await.user.dc, pair.controllers[preferred].dc());
    }
}

#[tokio::test(start_paused = true)]
async fn a_controller_that_falls_silent_passes_a_read_on() {
    let is_hung = Arc::new(AtomicBool::new(false));
    let hangs = Arc::clone(&is_hung);
    let first = FakeController::start(Vec::new(), move |request| {
        vec![if hangs.load(Ordering::SeqCst) { Act::Silence } else { Act::Send(honest(request)) }]
    });
    let (first, second) = (first.await, FakeController::honest().await);
    let directory = directory(&[&first, &second]);
    assert_eq!(one(directory.as_ref(), "alice").await.user.dc, first.dc());
    is_hung.store(true, Ordering::SeqCst);
    assert_eq!(one(directory.as_ref(), "alice").await.user.dc, second.dc());
}

#[tokio::test(start_paused = true)]
async fn a_list_that_gets_no_page_goes_on_to_the_second_controller() {
    let is_page = |request: &LdapRequest| request.has(b"1.2.840.113556.1.4.319") && !request.base.is_empty();
    let first = FakeController::start(Vec::new(), move |request| {
        vec![if is_page(request) { Act::Silence } else { Act::Send(honest(request)) }]
    });
    let second = FakeController::start(Vec::new(), move |request| {
        vec![Act::Send(if is_page(request) { page_end(request.id, "") } else { honest(request) })]
    });
    let (first, second) = (first.await, second.await);
    assert_eq!(directory(&[&first, &second]).list_users(&UserFilter::default()).await.err(), None);
}

#[tokio::test(start_paused = true)]
async fn a_read_survives_a_firewall_that_drops_all_idle_connections() {
    for count in 1..=3 {
        let mut controllers = Vec::new();
        for _ in 0..count {
            // Only the first connection is dropped, which the check below leaves idle.
            let binds = AtomicUsize::new(0);
            let controller = FakeController::start(Vec::new(), move |request| {
                let is_first = binds.fetch_add(usize::from(request.operation == BIND), Ordering::SeqCst) == 1;
                vec![if is_first && request.has(b"alice") {
                    Act::Silence
                } else {
                    Act::Send(honest(request))
                }]
            });
            controllers.push(controller.await);
        }
        let directory = directory(&Vec::from_iter(&controllers));
        directory.check_controllers().await;
        one(directory.as_ref(), "alice").await;
    }
}
