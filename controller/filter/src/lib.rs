//! The password filter that LSASS loads on a Windows controller. On other systems the crate is empty.
//!
//! A crash or a wait here stops the whole controller. So the filter reads local files only, lets no panic out, and
//! leaves the event log to a thread of its own.

#![cfg(windows)]

mod exports;

use passquorum_local::event::ControllerEvent;
use passquorum_local::file::{LocalRules, RulesFileError};
use passquorum_local::folder::{FileStamp, LocalFile, LocalFolder};
use passquorum_local::verdict::{FilterRequest, FilterVerdict, check_password};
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
const MAX_QUEUED_EVENTS: usize = 1000;
/// A look at the file costs far more than a verdict, so the passwords of a bulk import share one.
const FILE_CHECK_INTERVAL: Duration = Duration::from_millis(250);

static LOCAL_FOLDER: LazyLock<LocalFolder> = LazyLock::new(LocalFolder::default);
static EVENT_SENDER: OnceLock<SyncSender<ControllerEvent>> = OnceLock::new();
/// Locked only to copy or to replace the pointer.
static RULES_CACHE: Mutex<Option<CachedRules>> = Mutex::new(None);

#[derive(Clone)]
struct CachedRules {
    rules: Arc<LocalRules>,
    stamp: FileStamp,
    /// When the file was last seen with this stamp.
    checked_at: Instant,
}

fn init() {
    // The message of a panic could quote the password.
    std::panic::set_hook(Box::new(|_| {}));
    EVENT_SENDER.get_or_init(|| {
        let (sender, events) = mpsc::sync_channel::<ControllerEvent>(MAX_QUEUED_EVENTS);
        // Without the thread the filter still judges passwords, and logs nothing.
        let _ = std::thread::Builder::new().spawn(move || events.iter().for_each(|event| event.log()));
        sender
    });
    passquorum_windows::filter_marker::set();
}

/// Overwrites the stack that [`accepts`] has used. A hash function leaves its input there.
#[inline(never)]
fn wipe_stack() {
    std::hint::black_box(&mut [0_u8; 16 * 1024]);
}

#[inline(never)]
fn accepts(request: FilterRequest<'_>) -> bool {
    let load = || {
        #[cfg(feature = "planted-panic")]
        assert!(request.password != "planted-panic");
        load_cached_rules()
    };
    let mut log = |event| drop(EVENT_SENDER.get().map(|events| events.try_send(event)));
    check_password(request, &LOCAL_FOLDER, load, &mut log) != FilterVerdict::Refused
}

/// The rules in the local file, which is read again only when it has changed.
fn load_cached_rules() -> Result<Arc<LocalRules>, RulesFileError> {
    let cache = || RULES_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let cached = cache().clone();
    let checked_at = Instant::now();
    if let Some(cached) =
        cached.as_ref().filter(|cached| checked_at - cached.checked_at < FILE_CHECK_INTERVAL)
    {
        return Ok(cached.rules.clone());
    }
    let reload = || {
        let stamp = FileStamp::read(&LOCAL_FOLDER.path(LocalFile::Rules))?;
        let rules = match &cached {
            Some(cached) if cached.stamp == stamp => cached.rules.clone(),
            _ => Arc::new(LocalRules::load(&LOCAL_FOLDER)?),
        };
        *cache() = Some(CachedRules { rules: rules.clone(), stamp, checked_at });
        Ok(rules)
    };
    match (reload(), cached) {
        // Windows refuses to open a file for a moment while it is replaced, or while a virus scanner holds it.
        (Err(RulesFileError::Unreadable(error)), Some(cached)) if error.kind() != ErrorKind::NotFound => {
            Ok(cached.rules)
        }
        (result, _) => result,
    }
}
