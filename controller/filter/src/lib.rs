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
use std::time::{Duration, Instant};
use zeroizing_alloc::ZeroAlloc;

/// Wipes each copy of a password when it is freed.
#[global_allocator]
static ALLOCATOR: ZeroAlloc<System> = ZeroAlloc(System);

/// More events than this are dropped while the event log is slow.
const MOST_WAITING_EVENTS: usize = 1000;
/// A look at the file costs far more than a verdict, so the passwords of a bulk import share one.
const BETWEEN_LOOKS: Duration = Duration::from_millis(250);

static FOLDER: LazyLock<Folder> = LazyLock::new(Folder::default);
static EVENTS: OnceLock<SyncSender<Event>> = OnceLock::new();
/// Locked only to copy or to replace the pointer.
static CACHE: Mutex<Option<Cached>> = Mutex::new(None);

#[derive(Clone)]
struct Cached {
    rules: Arc<LocalRules>,
    stamp: Stamp,
    /// When the file was last seen with this stamp.
    confirmed: Instant,
}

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

/// Overwrites the stack that [`accepts`] has used. A hash function leaves its input there.
#[inline(never)]
fn wipe_stack() {
    std::hint::black_box(&mut [0_u8; 16 * 1024]);
}

#[inline(never)]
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
    let former = cache().clone();
    let confirmed = Instant::now();
    if let Some(former) = former.as_ref().filter(|former| confirmed - former.confirmed < BETWEEN_LOOKS) {
        return Ok(former.rules.clone());
    }
    let look = || {
        let stamp = Stamp::of(&FOLDER.path(Item::Rules))?;
        let rules = match &former {
            Some(former) if former.stamp == stamp => former.rules.clone(),
            _ => Arc::new(LocalRules::load(&FOLDER)?),
        };
        *cache() = Some(Cached { rules: rules.clone(), stamp, confirmed });
        Ok(rules)
    };
    match (look(), former) {
        // Windows refuses to open a file for a moment while it is replaced, or while a virus scanner holds it.
        (Err(Unusable::Unreadable(error)), Some(former)) if error.kind() != ErrorKind::NotFound => {
            Ok(former.rules)
        }
        (present, _) => present,
    }
}
