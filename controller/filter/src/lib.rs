//! The password filter that LSASS loads on a Windows controller. On other systems the crate is empty.
//!
//! A crash or a wait here stops the whole controller. So the filter reads local files only, lets no panic out, and
//! leaves the event log to a thread of its own.

#![cfg(windows)]

mod exports;

use passquorum_local::event::Event;
use passquorum_local::file::{LocalRules, Unusable};
use passquorum_local::folder::{Folder, Item, Stamp};
use passquorum_local::verdict::{Request, Verdict, judge};
use std::alloc::System;
use std::io::ErrorKind;
use std::sync::mpsc::{self, SyncSender};
use std::sync::{Arc, LazyLock, Mutex, OnceLock, PoisonError};
use zeroizing_alloc::ZeroAlloc;

/// Wipes each copy of a password when it is freed.
#[global_allocator]
static ALLOCATOR: ZeroAlloc<System> = ZeroAlloc(System);

/// More events than this are dropped while the event log is slow.
const MOST_WAITING_EVENTS: usize = 1000;

static FOLDER: LazyLock<Folder> = LazyLock::new(Folder::default);
static EVENTS: OnceLock<SyncSender<Event>> = OnceLock::new();
/// Locked only to copy or to replace the pointer.
static CACHE: Mutex<Option<(Stamp, Arc<LocalRules>)>> = Mutex::new(None);

fn start() {
    // The message of a panic could quote the password.
    std::panic::set_hook(Box::new(|_| {}));
    EVENTS.get_or_init(|| {
        let (sender, events) = mpsc::sync_channel::<Event>(MOST_WAITING_EVENTS);
        // Without the thread the filter still judges passwords, and logs nothing.
        let _ = std::thread::Builder::new().spawn(move || events.iter().for_each(|event| event.log()));
        sender
    });
    passquorum_windows::filter_mark::set();
}

fn accepts(request: Request<'_>) -> bool {
    let load = || {
        #[cfg(feature = "planted-panic")]
        assert!(request.password != "planted-panic");
        rules()
    };
    let mut log = |event| drop(EVENTS.get().map(|events| events.try_send(event)));
    judge(request, &FOLDER, load, &mut log) != Verdict::Refused
}

/// The rules in the local file, which is read again only when it has changed.
fn rules() -> Result<Arc<LocalRules>, Unusable> {
    let cache = || CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let cached = cache().clone();
    let present =
        Stamp::of(&FOLDER.path(Item::Rules)).map_err(Unusable::from).and_then(|stamp| match &cached {
            Some((known, rules)) if *known == stamp => Ok(rules.clone()),
            _ => {
                let rules = Arc::new(LocalRules::load(&FOLDER)?);
                *cache() = Some((stamp, rules.clone()));
                Ok(rules)
            }
        });
    match (present, cached) {
        // Windows refuses to open a file for a moment while it is replaced, or while a virus scanner holds it.
        (Err(Unusable::Unreadable(error)), Some((_, former))) if error.kind() != ErrorKind::NotFound => {
            Ok(former)
        }
        (present, _) => present,
    }
}
