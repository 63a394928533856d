//! The mark by which the agent sees that LSASS has loaded the filter. The list of notification packages cannot show
//! that: Windows reads it only when it starts, and LSA protection may refuse the DLL.
//!
//! The mark is a volatile key of the registry, so it is gone after a restart.

use crate::calls::to_wide;
use std::ptr::{null, null_mut};
use windows_sys::Win32::System::Registry::{
    HKEY_LOCAL_MACHINE, KEY_READ, REG_OPTION_VOLATILE, RegCloseKey, RegCreateKeyExW, RegOpenKeyExW,
};

const MARKER_KEY: &str = r"SYSTEM\CurrentControlSet\Control\passquorum-filter-loaded";

/// If this fails, the agent reports the filter as not active.
pub fn set() {
    let name = to_wide(MARKER_KEY);
    let mut key = null_mut();
    // SAFETY: the name ends with a zero, and the key is closed only if it was opened.
    unsafe {
        let root = HKEY_LOCAL_MACHINE;
        let option = REG_OPTION_VOLATILE;
        if RegCreateKeyExW(root, name.as_ptr(), 0, null(), option, KEY_READ, null(), &mut key, null_mut())
            == 0
        {
            RegCloseKey(key);
        }
    }
}

#[must_use]
pub fn is_set() -> bool {
    let name = to_wide(MARKER_KEY);
    let mut key = null_mut();
    // SAFETY: the name ends with a zero, and the key is closed only if it was opened.
    unsafe {
        RegOpenKeyExW(HKEY_LOCAL_MACHINE, name.as_ptr(), 0, KEY_READ, &mut key) == 0 && RegCloseKey(key) == 0
    }
}
