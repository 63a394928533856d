//! What the methods of our objects share.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::ptr::NonNull;
use windows::Win32::Foundation::{E_OUTOFMEMORY, E_POINTER, E_UNEXPECTED};
use windows::Win32::System::Com::{CoTaskMemAlloc, CoTaskMemFree};
use windows::Win32::UI::Shell::{CPUS_LOGON, CPUS_UNLOCK_WORKSTATION, CREDENTIAL_PROVIDER_USAGE_SCENARIO};
use windows_core::{Interface, PWSTR, Result};

/// The other scenarios are changing a password, prompts in a session, and VPNs.
pub(crate) fn is_logon(scenario: CREDENTIAL_PROVIDER_USAGE_SCENARIO) -> bool {
    matches!(scenario, CPUS_LOGON | CPUS_UNLOCK_WORKSTATION)
}

/// Turns a panic into an error. It would otherwise end the logon screen.
pub(crate) fn catch_panic<T>(work: impl FnOnce() -> Result<T>) -> Result<T> {
    catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(|_| Err(E_UNEXPECTED.into()))
}

/// Calls a method and keeps its code. The bindings would turn `S_FALSE` into `S_OK`, so it travels as an `Err`.
/// Getters do not use this: with an `Err` the bindings would report success and leave the value unwritten.
macro_rules! forward {
    ($object:expr, $method:ident $(, $argument:expr)*) => {{
        let object = $object;
        match (object.vtable().$method)(object.as_raw() $(, $argument)*) {
            windows::Win32::Foundation::S_OK => Ok(()),
            code => Err(windows_core::Error::from_hresult(code)),
        }
    }};
}
pub(crate) use forward;

/// An optional interface as an argument of `forward!`.
pub(crate) fn raw_or_null(object: Option<&impl Interface>) -> *mut std::ffi::c_void {
    object.map_or(std::ptr::null_mut(), Interface::as_raw)
}

/// Writes a result.
///
/// # Safety
/// `out` is null or writable.
pub(crate) unsafe fn write_out<T>(out: *mut T, value: T) -> Result<()> {
    // SAFETY: as the caller promises.
    unsafe { NonNull::new(out).ok_or(E_POINTER)?.write(value) };
    Ok(())
}

/// A copy that the receiver frees.
pub(crate) fn alloc_copy<T: Copy>(items: &[T]) -> Result<*mut T> {
    // SAFETY: the memory has the size of the items, and is aligned for any type.
    unsafe {
        let copy =
            NonNull::new(CoTaskMemAlloc(size_of_val(items)).cast::<T>()).ok_or(E_OUTOFMEMORY)?.as_ptr();
        copy.copy_from_nonoverlapping(items.as_ptr(), items.len());
        Ok(copy)
    }
}

pub(crate) fn alloc_text(text: &str) -> Result<PWSTR> {
    alloc_copy(&text.encode_utf16().chain([0]).collect::<Vec<_>>()).map(PWSTR)
}

/// Reads and frees a text that a method has allocated.
///
/// # Safety
/// `text` is null, or was allocated by COM and is not used again.
pub(crate) unsafe fn take_text(text: PWSTR) -> Option<String> {
    // SAFETY: as the caller promises.
    unsafe {
        let copy = (!text.is_null()).then(|| String::from_utf16_lossy(text.as_wide()));
        CoTaskMemFree(Some(text.0.cast()));
        copy
    }
}
