//! The functions that PAM calls, and those of PAM that the module calls.

use crate::relay::{self, PamHost, PamItem, PamMessageStyle, RelayOutcome};
use std::ffi::{CStr, c_char, c_int, c_uint, c_void};
use std::panic::catch_unwind;
use std::ptr;
use std::time::Duration;
use zeroize::{Zeroize as _, Zeroizing};

const PAM_SUCCESS: c_int = 0;
const PAM_AUTH_ERR: c_int = 7;
const PAM_IGNORE: c_int = 25;

// By its full name, so that the build needs no development package.
#[link(name = "libpam.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    fn pam_get_item(handle: *mut c_void, item: c_int, value: *mut *const c_char) -> c_int;
    fn pam_set_item(handle: *mut c_void, item: c_int, value: *const c_char) -> c_int;
    fn pam_get_authtok(
        handle: *mut c_void,
        item: c_int,
        value: *mut *const c_char,
        prompt: *const c_char,
    ) -> c_int;
    fn pam_prompt(
        handle: *mut c_void,
        style: c_int,
        response: *mut *mut c_char,
        format: *const c_char,
        ...
    ) -> c_int;
    fn pam_fail_delay(handle: *mut c_void, microseconds: c_uint) -> c_int;
    safe fn geteuid() -> u32;
    fn free(memory: *mut c_void);
}

/// The handle of the call that is under way.
struct PamHandle(*mut c_void);

impl PamHost for PamHandle {
    fn is_root(&self) -> bool {
        geteuid() == 0
    }

    fn item(&self, item: PamItem) -> Option<&CStr> {
        let mut value = ptr::null();
        // SAFETY: the handle is valid during the call, and each `PamItem` is a text.
        let found = unsafe { pam_get_item(self.0, item as c_int, &raw mut value) } == PAM_SUCCESS;
        // SAFETY: PAM keeps the text until the item is set, which takes `&mut self`.
        (found && !value.is_null()).then(|| unsafe { CStr::from_ptr(value) })
    }

    fn prompt_password(&mut self) {
        // SAFETY: the handle is valid. Without a prompt PAM uses its own.
        unsafe { pam_get_authtok(self.0, PamItem::Password as c_int, &mut ptr::null(), ptr::null()) };
    }

    fn set_password(&mut self, password: &CStr) -> bool {
        // SAFETY: the handle is valid, and PAM copies the text.
        unsafe { pam_set_item(self.0, PamItem::Password as c_int, password.as_ptr()) == PAM_SUCCESS }
    }

    fn converse(&mut self, style: PamMessageStyle, text: &CStr) -> Option<Zeroizing<Vec<u8>>> {
        let mut response = ptr::null_mut();
        // SAFETY: the handle is valid, and the format takes one text.
        let code =
            unsafe { pam_prompt(self.0, style as c_int, &raw mut response, c"%s".as_ptr(), text.as_ptr()) };
        if response.is_null() {
            return None;
        }
        // SAFETY: the answer is a text from `malloc` that now belongs to the module.
        unsafe {
            let bytes =
                std::slice::from_raw_parts_mut(response.cast::<u8>(), CStr::from_ptr(response).count_bytes());
            let copy = Zeroizing::new(bytes.to_vec());
            bytes.zeroize();
            free(response.cast());
            (code == PAM_SUCCESS).then_some(copy)
        }
    }

    fn delay_failure(&mut self, delay: Duration) {
        // SAFETY: the handle is valid.
        unsafe { pam_fail_delay(self.0, c_uint::try_from(delay.as_micros()).unwrap_or_default()) };
    }
}

/// # Safety
/// PAM passes a valid handle and `count` texts.
#[unsafe(no_mangle)]
unsafe extern "C" fn pam_sm_authenticate(
    handle: *mut c_void,
    _flags: c_int,
    count: c_int,
    arguments: *const *const c_char,
) -> c_int {
    let outcome = catch_unwind(|| {
        let indices = 0..usize::try_from(count).unwrap_or_default();
        // SAFETY: each place holds a text that outlives this call.
        let options =
            indices.filter_map(|index| unsafe { CStr::from_ptr(*arguments.add(index)) }.to_str().ok());
        relay::authenticate(&mut PamHandle(handle), &options.collect::<Vec<_>>())
    });
    if matches!(outcome, Ok(RelayOutcome::Stop)) { PAM_AUTH_ERR } else { PAM_IGNORE }
}

#[unsafe(no_mangle)]
extern "C" fn pam_sm_setcred(_: *mut c_void, _: c_int, _: c_int, _: *const *const c_char) -> c_int {
    PAM_IGNORE
}
