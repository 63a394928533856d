//! The few calls into GTK 3 and WebKitGTK, behind safe functions. All but [`exit`] belong to the main thread.
//!
//! The libraries are linked by the names of their runtime files, so a build needs no headers.

#![allow(unsafe_code, reason = "calls C libraries")]

mod gtk;
mod object;
pub(crate) mod webkit;

pub(crate) use gtk::{KeyboardFocus, ScreenArea, UiLayout, init, run, set_interval, set_right_to_left};
pub(crate) use object::ObjectRef;

use std::ffi::{CStr, CString, c_char, c_int, c_void};

type Pointer = *mut c_void;

unsafe extern "C" {
    safe fn _exit(status: c_int) -> !;
}

/// Ends the process at once. An orderly end of GTK would hand the clipboard to a clipboard manager.
pub(crate) fn exit() -> ! {
    _exit(0)
}

fn to_c_string(text: &str) -> CString {
    CString::new(text.replace('\0', "")).unwrap_or_default()
}

/// # Safety
/// `text` is null or a C string.
unsafe fn from_c_string(text: *const c_char) -> String {
    if text.is_null() {
        return String::new();
    }
    // SAFETY: by the caller's promise.
    unsafe { CStr::from_ptr(text) }.to_string_lossy().into_owned()
}
