//! Accounts, tokens, and who may use an object.

use crate::calls::{check, check_code, narrow, text, wide};
use std::ffi::c_void;
use std::io;
use std::os::windows::io::{AsRawHandle as _, FromRawHandle as _, OwnedHandle};
use std::ptr::{null, null_mut};
use windows_sys::Win32::Foundation::{HANDLE, LocalFree};
use windows_sys::Win32::Security::Authorization::{
    ConvertSidToStringSidW, ConvertStringSidToSidW, EXPLICIT_ACCESS_W, GRANT_ACCESS, GetSecurityInfo,
    REVOKE_ACCESS, SE_OBJECT_TYPE, SetEntriesInAclW, SetSecurityInfo, TRUSTEE_W,
};
use windows_sys::Win32::Security::{
    DACL_SECURITY_INFORMATION, GetTokenInformation, LookupAccountSidW, PSID, SID_AND_ATTRIBUTES,
    TOKEN_ALL_ACCESS, TOKEN_GROUPS, TOKEN_INFORMATION_CLASS, TokenLogonSid, TokenUser,
};
use windows_sys::Win32::System::Threading::{GetCurrentProcess, OpenProcessToken};

pub const SYSTEM_SID: &str = "S-1-5-18";
pub const ADMINISTRATORS_SID: &str = "S-1-5-32-544";

/// Memory that Windows has allocated for us.
pub struct LocalPtr<T>(pub *mut T);

impl<T> Drop for LocalPtr<T> {
    fn drop(&mut self) {
        // SAFETY: the pointer is null or from `LocalAlloc`, and ours.
        unsafe { LocalFree(self.0.cast()) };
    }
}

pub fn sid(text: &str) -> io::Result<LocalPtr<c_void>> {
    let mut sid = LocalPtr(null_mut());
    // SAFETY: the text ends with a zero.
    check("reading a SID", unsafe { ConvertStringSidToSidW(wide(text).as_ptr(), &mut sid.0) })?;
    Ok(sid)
}

/// # Safety
/// `sid` is valid.
pub unsafe fn sid_text(sid: PSID) -> io::Result<String> {
    let mut written = LocalPtr(null_mut());
    // SAFETY: as the caller promises. The result ends with a zero.
    unsafe { check("writing a SID", ConvertSidToStringSidW(sid, &mut written.0)).map(|()| text(written.0)) }
}

/// The domain and the name of an account.
pub fn account_of(sid_text: &str) -> io::Result<(String, String)> {
    let sid = sid(sid_text)?;
    let mut domain = [0; 257];
    let mut name = [0; 257];
    let mut kind = 0;
    let to_name = name.as_mut_ptr();
    let to_domain = domain.as_mut_ptr();
    // SAFETY: both buffers are longer than the call is told.
    let found =
        unsafe { LookupAccountSidW(null(), sid.0, to_name, &mut 256, to_domain, &mut 256, &mut kind) };
    check("looking up an account", found).map(|()| (narrow(&domain), narrow(&name)))
}

pub struct WindowsToken(pub OwnedHandle);

impl WindowsToken {
    /// # Safety
    /// `open` writes a new handle if it succeeds.
    pub unsafe fn from(step: &str, open: impl FnOnce(*mut HANDLE) -> i32) -> io::Result<Self> {
        let mut handle = null_mut();
        check(step, open(&raw mut handle))?;
        // SAFETY: as the caller promises.
        Ok(Self(unsafe { OwnedHandle::from_raw_handle(handle) }))
    }

    pub fn own() -> io::Result<Self> {
        // SAFETY: the call writes a new handle.
        unsafe {
            Self::from("opening the token", |to| OpenProcessToken(GetCurrentProcess(), TOKEN_ALL_ACCESS, to))
        }
    }

    pub fn raw(&self) -> HANDLE {
        self.0.as_raw_handle()
    }

    /// The SID in the answer to a class that has one at this offset.
    fn sid(&self, class: TOKEN_INFORMATION_CLASS, offset: usize) -> io::Result<String> {
        let mut buffer = [0_u64; 32];
        let bytes = size_of_val(&buffer) as u32;
        let start = buffer.as_mut_ptr();
        // SAFETY: the buffer is aligned, and holds the structure with the longest SID.
        unsafe {
            check("reading the token", GetTokenInformation(self.raw(), class, start.cast(), bytes, &mut 0))?;
            sid_text((*start.byte_add(offset).cast::<SID_AND_ATTRIBUTES>()).Sid)
        }
    }

    pub fn user(&self) -> io::Result<String> {
        self.sid(TokenUser, 0)
    }

    /// The SID that only this logon has.
    pub fn logon(&self) -> io::Result<String> {
        self.sid(TokenLogonSid, std::mem::offset_of!(TOKEN_GROUPS, Groups))
    }
}

/// Gives a SID these rights to an object, or with `None` takes all its rights away.
///
/// # Safety
/// `object` is an open handle of this kind.
pub unsafe fn allow(object: HANDLE, kind: SE_OBJECT_TYPE, who: &str, rights: Option<u32>) -> io::Result<()> {
    let who = sid(who)?;
    let entry = EXPLICIT_ACCESS_W {
        grfAccessPermissions: rights.unwrap_or_default(),
        grfAccessMode: if rights.is_some() { GRANT_ACCESS } else { REVOKE_ACCESS },
        grfInheritance: 0,
        Trustee: TRUSTEE_W { ptstrName: who.0.cast(), ..TRUSTEE_W::default() },
    };
    let mut descriptor = LocalPtr(null_mut());
    let mut old = null_mut();
    let mut new = LocalPtr(null_mut());
    let part = DACL_SECURITY_INFORMATION;
    let none = null_mut();
    // SAFETY: as the caller promises. The old list lies in the descriptor, which outlives its use.
    unsafe {
        let read = GetSecurityInfo(object, kind, part, none, none, &mut old, null_mut(), &mut descriptor.0);
        check_code("reading permissions", read)?;
        // Without a list everybody has all rights. A new list would shut out all others.
        if old.is_null() {
            return Ok(());
        }
        check_code("merging permissions", SetEntriesInAclW(1, &entry, old, &mut new.0))?;
        check_code(
            "writing permissions",
            SetSecurityInfo(object, kind, part, null_mut(), null_mut(), new.0, null()),
        )
    }
}
