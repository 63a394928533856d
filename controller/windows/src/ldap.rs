//! A connection to a controller through Windows' own LDAP client, as the account of the process.

use crate::calls::to_wide;
use std::ffi::c_void;
use std::fmt;
use std::ptr::{self, null, null_mut};
use std::time::Duration;
use windows_sys::Win32::Networking::Ldap as api;
use windows_sys::Win32::Networking::Ldap::{
    LDAP, LDAP_BERVAL, LDAP_TIMEVAL, LDAPControlW, LDAPMessage, LDAPModW,
};

/// `LDAP_AUTH_NEGOTIATE` of winldap.h: Kerberos, or else NTLM.
const LDAP_AUTH_NEGOTIATE: u32 = 0x0486;

#[derive(Debug, Clone, Copy)]
pub struct LdapError {
    step: &'static str,
    pub code: u32,
}

impl fmt::Display for LdapError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // SAFETY: Windows returns a static text, or null.
        let message = unsafe { from_wide_ptr(api::ldap_err2stringW(self.code)) };
        write!(f, "{} failed with LDAP error {}, {message}", self.step, self.code)
    }
}

fn check_code(step: &'static str, code: u32) -> Result<(), LdapError> {
    if code == 0 { Ok(()) } else { Err(LdapError { step, code }) }
}

/// Memory of the LDAP client, and the function that frees it.
struct LdapPtr<T>(*mut T, unsafe extern "C" fn(*mut T) -> u32);

impl<T> Drop for LdapPtr<T> {
    fn drop(&mut self) {
        if !self.0.is_null() {
            // SAFETY: each `LdapPtr` is made with the function that belongs to its pointer, and is its only owner.
            unsafe { self.1(self.0) };
        }
    }
}

/// The items of an array up to its first zero or null.
///
/// # Safety
/// `start` is null, or such an array that lives for `'a`.
unsafe fn null_terminated_slice<'a, T: Default + PartialEq>(start: *const T) -> &'a [T] {
    if start.is_null() {
        return &[];
    }
    // SAFETY: all items up to the terminator exist.
    unsafe {
        std::slice::from_raw_parts(
            start,
            (0..).take_while(|index| *start.add(*index) != T::default()).count(),
        )
    }
}

/// # Safety
/// `start` is null, or a text that ends with a zero.
unsafe fn from_wide_ptr(start: *const u16) -> String {
    // SAFETY: as the caller promises.
    String::from_utf16_lossy(unsafe { null_terminated_slice(start) })
}

/// # Safety
/// `value` is null, or a value of the LDAP client.
unsafe fn berval_bytes(value: *const LDAP_BERVAL) -> Vec<u8> {
    // SAFETY: a value that is not empty points to as many bytes as it says.
    unsafe {
        let value = value.as_ref().filter(|value| value.bv_len > 0);
        value.map_or_else(Vec::new, |value| {
            std::slice::from_raw_parts(value.bv_val, value.bv_len as usize).to_vec()
        })
    }
}

/// `page` is how many entries the controller returns at a time.
#[derive(Clone, Copy)]
pub enum WinLdapScope {
    Object,
    Children { page: u16 },
    Subtree { page: u16 },
}

pub struct WinLdapSearch<'a> {
    pub base: &'a str,
    pub scope: WinLdapScope,
    pub filter: &'a str,
    pub attributes: &'a [&'a str],
}

pub struct WinLdapEntry {
    pub dn: String,
    /// The values of each attribute of the search, in its order.
    pub values: Vec<Vec<Vec<u8>>>,
}

pub struct WinLdapConnection {
    session: LdapPtr<LDAP>,
    timeout: LDAP_TIMEVAL,
}

impl WinLdapConnection {
    /// Connects, and binds with Negotiate. All traffic is signed and sealed.
    pub fn open(host: &str, timeout: Duration) -> Result<Self, LdapError> {
        let host = to_wide(host);
        let mut timeout =
            LDAP_TIMEVAL { tv_sec: timeout.as_secs().try_into().unwrap_or(i32::MAX), tv_usec: 0 };
        // SAFETY: the name ends with a zero. The session is checked before its use. Each option takes either a pointer
        // to a number that outlives the call, or 0 and 1 in place of the pointer.
        unsafe {
            let session = LdapPtr(api::ldap_initW(host.as_ptr(), api::LDAP_PORT), api::ldap_unbind);
            if session.0.is_null() {
                return Err(LdapError { step: "the start", code: api::LdapGetLastError() });
            }
            let set = |step, option: u32, value: *const c_void| {
                check_code(step, api::ldap_set_optionW(session.0, option.cast_signed(), value))
            };
            set("choosing version 3", api::LDAP_OPT_PROTOCOL_VERSION, ptr::from_ref(&3_u32).cast())?;
            set("switching referrals off", api::LDAP_OPT_REFERRALS, null())?;
            let binds = !cfg!(feature = "without-bind");
            if binds {
                let enabled = ptr::without_provenance(1);
                set("demanding signing", api::LDAP_OPT_SIGN, enabled)?;
                set("demanding sealing", api::LDAP_OPT_ENCRYPT, enabled)?;
                // The name is that of one host, not of a domain in which any controller would do.
                set("naming the host", api::LDAP_OPT_AREC_EXCLUSIVE, enabled)?;
                set("limiting the time", api::LDAP_OPT_TIMELIMIT, ptr::from_ref(&timeout.tv_sec).cast())?;
            }
            check_code("the connection", api::ldap_connect(session.0, &mut timeout))?;
            if binds {
                check_code("the bind", api::ldap_bind_sW(session.0, null(), null(), LDAP_AUTH_NEGOTIATE))?;
            }
            Ok(Self { session, timeout })
        }
    }

    pub fn search(
        &mut self,
        search: &WinLdapSearch<'_>,
        on_entry: &mut dyn FnMut(WinLdapEntry),
    ) -> Result<(), LdapError> {
        let session = self.session.0;
        let base = to_wide(search.base);
        let filter = to_wide(search.filter);
        let names: Vec<_> = search.attributes.iter().map(to_wide).collect();
        let attributes: Vec<_> = names.iter().map(|name| name.as_ptr()).chain([null()]).collect();
        let (scope, page_size) = match search.scope {
            WinLdapScope::Object => (api::LDAP_SCOPE_BASE, None),
            WinLdapScope::Children { page } => (api::LDAP_SCOPE_ONELEVEL, Some(page)),
            WinLdapScope::Subtree { page } => (api::LDAP_SCOPE_SUBTREE, Some(page)),
        };
        let mut cookie = Vec::new();
        loop {
            let control = page_size.map(|size| self.page_control(size, &mut cookie)).transpose()?;
            let controls = [control.as_ref().map_or(null(), |control| control.0.cast_const()), null()];
            let mut page = LdapPtr(null_mut(), api::ldap_msgfree);
            // SAFETY: all texts end with a zero, both arrays end with null, and all outlive the call. The entries
            // belong to the page, which lives until they are copied.
            unsafe {
                let code = api::ldap_search_ext_sW(
                    session,
                    base.as_ptr(),
                    scope,
                    filter.as_ptr(),
                    attributes.as_ptr(),
                    0,
                    controls.as_ptr(),
                    null(),
                    &mut self.timeout,
                    0,
                    &mut page.0,
                );
                check_code("a search", code)?;
                let mut entry = api::ldap_first_entry(session, page.0);
                while !entry.is_null() {
                    on_entry(self.copy_entry(entry, &names));
                    entry = api::ldap_next_entry(session, entry);
                }
            }
            if control.is_some() {
                cookie = self.next_cookie(&page)?;
            }
            if cookie.is_empty() {
                return Ok(());
            }
        }
    }

    fn page_control(&self, size: u16, cookie: &mut [u8]) -> Result<LdapPtr<LDAPControlW>, LdapError> {
        let mut value = LDAP_BERVAL { bv_len: cookie.len() as u32, bv_val: cookie.as_mut_ptr() };
        let value = if cookie.is_empty() { null_mut() } else { &raw mut value };
        let mut control = LdapPtr(null_mut(), api::ldap_control_freeW);
        // SAFETY: the cookie outlives the call, which copies it.
        let code =
            unsafe { api::ldap_create_page_controlW(self.session.0, size.into(), value, 1, &mut control.0) };
        check_code("asking for a page", code).map(|()| control)
    }

    /// Empty after the last page.
    fn next_cookie(&self, page: &LdapPtr<LDAPMessage>) -> Result<Vec<u8>, LdapError> {
        let session = self.session.0;
        let mut controls = LdapPtr(null_mut(), api::ldap_controls_freeW);
        let mut result = 0;
        let mut count = 0;
        let mut cookie = null_mut();
        // SAFETY: the page is a result of this session, and stays ours. The cookie is copied before it is freed.
        unsafe {
            let code = api::ldap_parse_resultW(
                session,
                page.0,
                &mut result,
                null_mut(),
                null_mut(),
                null_mut(),
                &mut controls.0,
                false,
            );
            check_code("reading a page", code)?;
            check_code("a search", result)?;
            check_code(
                "finding the next page",
                api::ldap_parse_page_controlW(session, controls.0, &mut count, &mut cookie),
            )?;
            let copy = berval_bytes(cookie);
            if !cookie.is_null() {
                api::ber_bvfree(cookie);
            }
            Ok(copy)
        }
    }

    /// # Safety
    /// `entry` is part of a living result of this session, and each name ends with a zero.
    unsafe fn copy_entry(&self, entry: *mut LDAPMessage, names: &[Vec<u16>]) -> WinLdapEntry {
        // SAFETY: as the caller promises. The name and the values are copied before they are freed.
        unsafe {
            let name = api::ldap_get_dnW(self.session.0, entry);
            let dn = from_wide_ptr(name);
            api::ldap_memfreeW(name);
            let values = |name: &Vec<u16>| {
                let values = LdapPtr(
                    api::ldap_get_values_lenW(self.session.0, entry, name.as_ptr()),
                    api::ldap_value_free_len,
                );
                null_terminated_slice(values.0).iter().map(|value| berval_bytes(*value)).collect()
            };
            WinLdapEntry { dn, values: names.iter().map(values).collect() }
        }
    }

    /// Creates an object with these values. Those of one attribute must follow one another.
    pub fn add(&mut self, dn: &str, values: &[(&str, &str)]) -> Result<(), LdapError> {
        check_code("adding an object", self.send_change(api::ldap_add_sW, api::LDAP_MOD_ADD, dn, values))
    }

    /// Gives each attribute these values, which must follow one another.
    pub fn replace(&mut self, dn: &str, values: &[(&str, &str)]) -> Result<(), LdapError> {
        check_code(
            "changing an object",
            self.send_change(api::ldap_modify_sW, api::LDAP_MOD_REPLACE, dn, values),
        )
    }

    fn send_change(
        &mut self,
        send: unsafe extern "C" fn(*mut LDAP, *const u16, *mut *mut LDAPModW) -> u32,
        operation: u32,
        dn: &str,
        values: &[(&str, &str)],
    ) -> u32 {
        let mut texts: Vec<_> = values.iter().map(|(name, value)| (to_wide(name), to_wide(value))).collect();
        let mut lists = Vec::new();
        for attribute in texts.chunk_by_mut(|previous, next| previous.0 == next.0) {
            let list: Vec<_> =
                attribute.iter_mut().map(|(_, value)| value.as_mut_ptr()).chain([null_mut()]).collect();
            lists.extend(attribute.first_mut().map(|(name, _)| (name.as_mut_ptr(), list)));
        }
        let mut changes = Vec::new();
        for (name, list) in &mut lists {
            let mod_vals = api::LDAPModW_0 { modv_strvals: list.as_mut_ptr() };
            changes.push(LDAPModW { mod_op: operation, mod_type: *name, mod_vals });
        }
        let mut pointers: Vec<_> = changes.iter_mut().map(ptr::from_mut).chain([null_mut()]).collect();
        // SAFETY: all texts end with a zero, all arrays end with null, and all outlive the call.
        unsafe { send(self.session.0, to_wide(dn).as_ptr(), pointers.as_mut_ptr()) }
    }
}
