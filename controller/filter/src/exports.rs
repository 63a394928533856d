//! The three functions that LSASS calls (ntsecapi.h).

#![expect(unsafe_code, reason = "LSASS finds the functions by name, and passes raw pointers")]

use passquorum_local::verdict::FilterRequest;
use std::panic::catch_unwind;

/// `UNICODE_STRING`: UTF-16 with its length in bytes, not ended by a zero.
#[repr(C)]
struct UnicodeString {
    length: u16,
    capacity: u16,
    buffer: *const u16,
}

/// # Safety
/// `text` is null or valid.
unsafe fn copy_string(text: *const UnicodeString) -> String {
    // SAFETY: as the caller promises. A buffer that is not null holds `length` bytes.
    unsafe {
        let Some(text) = text.as_ref().filter(|text| !text.buffer.is_null()) else { return String::new() };
        String::from_utf16_lossy(std::slice::from_raw_parts(text.buffer, usize::from(text.length / 2)))
    }
}

/// Always succeeds: otherwise LSASS would not ask the filter until Windows restarts.
#[unsafe(no_mangle)]
extern "system" fn InitializeChangeNotify() -> bool {
    let _ = catch_unwind(crate::init);
    true
}

/// Whether the password may be set.
///
/// # Safety
/// Each text is null, or valid until the function returns.
#[unsafe(no_mangle)]
unsafe extern "system" fn PasswordFilter(
    account: *const UnicodeString,
    full_name: *const UnicodeString,
    password: *const UnicodeString,
    _is_reset: u8,
) -> bool {
    let result = catch_unwind(|| {
        // SAFETY: as the caller promises.
        let [account, full_name, password] =
            [account, full_name, password].map(|text| unsafe { copy_string(text) });
        crate::accepts(FilterRequest { account: &account, full_name: &full_name, password: &password })
    });
    crate::wipe_stack();
    // The verdict catches its own panics. After any other, the account may be krbtgt, which must pass.
    result.unwrap_or(true)
}

/// LSASS calls this after it has stored a password. The filter has no use for that.
#[unsafe(no_mangle)]
extern "system" fn PasswordChangeNotify(
    _account: *const UnicodeString,
    _id: u32,
    _password: *const UnicodeString,
) -> i32 {
    0
}
