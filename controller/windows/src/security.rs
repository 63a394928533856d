//! Accounts, tokens, and who may use an object.

use crate::calls::{check_bool, check_code, from_wide, from_wide_ptr, to_wide};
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

pub fn parse_sid(text: &str) -> io::Result<LocalPtr<c_void>> {
    let mut sid = LocalPtr(null_mut());
    // SAFETY: the text ends with a zero.
    check_bool("reading a SID", unsafe { ConvertStringSidToSidW(to_wide(text).as_ptr(), &mut sid.0) })?;
    Ok(sid)
}

/// # Safety
/// `sid` is valid.
pub unsafe fn sid_to_string(sid: PSID) -> io::Result<String> {
    let mut buffer = LocalPtr(null_mut());
    // SAFETY: as the caller promises. The result ends with a zero.
    unsafe {
        check_bool("writing a SID", ConvertSidToStringSidW(sid, &mut buffer.0))
            .map(|()| from_wide_ptr(buffer.0))
    }
}

/// The domain and the name of an account.
pub fn lookup_account(sid_text: &str) -> io::Result<(String, String)> {
    let sid = parse_sid(sid_text)?;
    let mut domain = [0; 257];
    let mut name = [0; 257];
    let mut kind = 0;
    let name_ptr = name.as_mut_ptr();
    let domain_ptr = domain.as_mut_ptr();
    // SAFETY: both buffers are longer than the call is told.
    let found =
        unsafe { LookupAccountSidW(null(), sid.0, name_ptr, &mut 256, domain_ptr, &mut 256, &mut kind) };
    check_bool("looking up an account", found).map(|()| (from_wide(&domain), from_wide(&name)))
}

pub struct WindowsToken(pub OwnedHandle);

impl WindowsToken {
    /// # Safety
    /// `open` writes a new handle if it succeeds.
    pub unsafe fn open_with(step: &str, open: impl FnOnce(*mut HANDLE) -> i32) -> io::Result<Self> {
        let mut handle = null_mut();
        check_bool(step, open(&raw mut handle))?;
        // SAFETY: as the caller promises.
        Ok(Self(unsafe { OwnedHandle::from_raw_handle(handle) }))
    }

    pub fn for_current_process() -> io::Result<Self> {
        // SAFETY: the call writes a new handle.
        unsafe {
            Self::open_with("opening the token", |handle| {
                OpenProcessToken(GetCurrentProcess(), TOKEN_ALL_ACCESS, handle)
            })
        }
    }

    pub fn as_raw(&self) -> HANDLE {
        self.0.as_raw_handle()
    }

    /// The SID in the answer to a class that has one at this offset.
    fn query_sid(&self, class: TOKEN_INFORMATION_CLASS, offset: usize) -> io::Result<String> {
        let mut buffer = [0_u64; 32];
        let bytes = size_of_val(&buffer) as u32;
        let start = buffer.as_mut_ptr();
        // SAFETY: the buffer is aligned, and holds the structure with the longest SID.
        unsafe {
            check_bool(
                "reading the token",
                GetTokenInformation(self.as_raw(), class, start.cast(), bytes, &mut 0),
            )?;
            sid_to_string((*start.byte_add(offset).cast::<SID_AND_ATTRIBUTES>()).Sid)
        }
    }

    pub fn user_sid(&self) -> io::Result<String> {
        self.query_sid(TokenUser, 0)
    }

    /// The SID that only this logon has.
    pub fn logon_sid(&self) -> io::Result<String> {
        self.query_sid(TokenLogonSid, std::mem::offset_of!(TOKEN_GROUPS, Groups))
    }
}

/// Gives a SID these rights to an object, or with `None` takes all its rights away.
///
/// # Safety
/// `object` is an open handle of this kind.
pub unsafe fn set_access(
    object: HANDLE,
    kind: SE_OBJECT_TYPE,
    trustee: &str,
    rights: Option<u32>,
) -> io::Result<()> {
    let trustee = parse_sid(trustee)?;
    let entry = EXPLICIT_ACCESS_W {
        grfAccessPermissions: rights.unwrap_or_default(),
        grfAccessMode: if rights.is_some() { GRANT_ACCESS } else { REVOKE_ACCESS },
        grfInheritance: 0,
        Trustee: TRUSTEE_W { ptstrName: trustee.0.cast(), ..TRUSTEE_W::default() },
    };
    let mut descriptor = LocalPtr(null_mut());
    let mut old = null_mut();
    let mut new = LocalPtr(null_mut());
    let part = DACL_SECURITY_INFORMATION;
    let none = null_mut();
    // SAFETY: as the caller promises. The old list lies in the descriptor, which outlives its use.
    unsafe {
        let code = GetSecurityInfo(object, kind, part, none, none, &mut old, null_mut(), &mut descriptor.0);
        check_code("reading permissions", code)?;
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
