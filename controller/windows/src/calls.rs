//! Texts and errors, as the functions of Windows take and return them.

use std::ffi::OsStr;
use std::io;
use std::os::windows::ffi::OsStrExt as _;

/// The text in UTF-16, ended by a zero.
pub fn to_wide(text: impl AsRef<OsStr>) -> Vec<u16> {
    text.as_ref().encode_wide().chain([0]).collect()
}

/// The text up to the first zero.
pub fn from_wide(units: &[u16]) -> String {
    String::from_utf16_lossy(units.split(|unit| *unit == 0).next().unwrap_or_default())
}

/// # Safety
/// `start` is null, or a text that ends with a zero.
pub unsafe fn from_wide_ptr(start: *const u16) -> String {
    if start.is_null() {
        return String::new();
    }
    // SAFETY: all units up to the zero exist.
    unsafe {
        from_wide(std::slice::from_raw_parts(
            start,
            (0..).take_while(|index| *start.add(*index) != 0).count(),
        ))
    }
}

/// For functions that return an error's number, or 0.
pub fn check_code(step: &str, code: u32) -> io::Result<()> {
    if code == 0 {
        return Ok(());
    }
    Err(io::Error::other(format!("{step} failed: {}", io::Error::from_raw_os_error(code.cast_signed()))))
}

/// For functions that return 0 and leave the error with the thread.
pub fn check_bool(step: &str, succeeded: i32) -> io::Result<()> {
    if succeeded != 0 {
        return Ok(());
    }
    Err(io::Error::other(format!("{step} failed: {}", io::Error::last_os_error())))
}
