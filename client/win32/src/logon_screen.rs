//! What a program must do that a link on the logon screen has started.

use std::io;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use windows_sys::Win32::Foundation::HWND;
use windows_sys::Win32::UI::Input::KeyboardAndMouse as input;

/// The option by which the credential provider passes the logon screen's window, as a number. It is 0 if there is none.
pub const WINDOW_OPTION: &str = "--logon-screen";
const INPUT_INTERVAL: Duration = Duration::from_secs(5);

static OWNER_WINDOW: AtomicUsize = AtomicUsize::new(0);

/// Makes this window the owner of ours, as `OnCreatingWindow` demands.
pub fn set_owner(number: &str) {
    OWNER_WINDOW.store(number.parse().unwrap_or(0), Ordering::Relaxed);
}

#[must_use]
pub fn owner() -> HWND {
    std::ptr::without_provenance_mut(OWNER_WINDOW.load(Ordering::Relaxed))
}

/// Keeps the logon screen from timing out until this process ends. Windows deselects a tile after 30 seconds without input, and
/// cancels its dialogs after two minutes. So this moves the mouse by nothing now and then. Unlike a longer limit in the registry,
/// that leaves nothing to restore after a crash. Our own windows count keys and clicks only, so they still close.
pub fn keep_awake() -> io::Result<()> {
    let mut movement = input::INPUT { r#type: input::INPUT_MOUSE, ..Default::default() };
    movement.Anonymous.mi = input::MOUSEINPUT { dwFlags: input::MOUSEEVENTF_MOVE, ..Default::default() };
    let repeat = move || {
        loop {
            // SAFETY: there is one structure of that size.
            unsafe { input::SendInput(1, &movement, size_of_val(&movement) as i32) };
            std::thread::park_timeout(INPUT_INTERVAL);
        }
    };
    std::thread::Builder::new().spawn(repeat).map(drop)
}
