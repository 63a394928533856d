//! The parts of Windows that the client's credential provider and program call. On other systems the crate is empty.
//!
//! Reading order: [`registry`], [`computer`], [`folder`] and [`logons`] (facts and state), [`policy`], [`process`] (starting
//! programs), [`com`], then what users see: [`form`], [`browser`] and [`shell`].

#![cfg(windows)]
#![expect(unsafe_code, reason = "each module calls functions of Windows")]
#![expect(
    clippy::macro_metavars_in_unsafe,
    reason = "the body of a `method!` is unsafe code, as its text says"
)]

pub mod browser;
pub mod com;
pub mod computer;
pub mod folder;
pub mod form;
pub mod logons;
pub mod policy;
pub mod process;
pub mod registry;
mod security;
pub mod shell;
mod window;

use std::ffi::OsStr;
use std::io;
use std::os::windows::ffi::OsStrExt as _;

/// The text in UTF-16, ended by a zero.
fn wide(text: impl AsRef<OsStr>) -> Vec<u16> {
    text.as_ref().encode_wide().chain([0]).collect()
}

/// The text up to the first zero.
fn narrow(units: &[u16]) -> String {
    String::from_utf16_lossy(units.split(|unit| *unit == 0).next().unwrap_or_default())
}

/// # Safety
/// `start` is null, or a text that ends with a zero.
unsafe fn text(start: *const u16) -> String {
    if start.is_null() {
        return String::new();
    }
    // SAFETY: all units up to the zero exist.
    unsafe { narrow(std::slice::from_raw_parts(start, (0..).take_while(|at| *start.add(*at) != 0).count())) }
}

/// For functions that return an error's number, or 0.
fn check_code(step: &str, code: u32) -> io::Result<()> {
    if code == 0 {
        return Ok(());
    }
    Err(io::Error::other(format!("{step} failed: {}", io::Error::from_raw_os_error(code.cast_signed()))))
}

/// For functions that return 0 and leave the error with the thread.
fn check(step: &str, succeeded: i32) -> io::Result<()> {
    if succeeded != 0 {
        return Ok(());
    }
    Err(io::Error::other(format!("{step} failed: {}", io::Error::last_os_error())))
}
