//! The domain users who have logged on to this computer, and the call that changes a cached logon.

use passquorum_windows::calls::check_code;
use passquorum_windows::security::lookup_account;
use std::cmp::Reverse;
use std::io;
use std::ptr::null_mut;
use uuid::Uuid;
use windows_registry::LOCAL_MACHINE;
use windows_sys::Win32::Security::Authentication::Identity as lsa;
use windows_sys::Win32::Security::Authentication::Identity::{
    LSA_STRING, LSA_UNICODE_STRING, MSV1_0_CHANGEPASSWORD_REQUEST,
};
use zeroize::Zeroizing;

const PROFILE_LIST_KEY: &str = r"SOFTWARE\Microsoft\Windows NT\CurrentVersion\ProfileList";
const WINLOGON_KEY: &str = r"SOFTWARE\Microsoft\Windows NT\CurrentVersion\Winlogon";
const GROUP_POLICY_KEY: &str = r"SOFTWARE\Microsoft\Windows\CurrentVersion\Group Policy";
const AUTH_PACKAGE: &str = "MICROSOFT_AUTHENTICATION_PACKAGE_V1_0";
/// The end of the SID of a domain's group Protected Users.
const PROTECTED_USERS_SID_SUFFIX: &str = "-525";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WindowsUser {
    pub sid: String,
    /// The `objectGUID`.
    pub guid: Uuid,
    /// The NetBIOS name.
    pub domain: String,
    pub name: String,
    pub not_cached: Option<NotCachedReason>,
}

/// Why Windows holds no logon of a user who has a profile.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NotCachedReason {
    /// As many others as `CachedLogonsCount` allows have logged on since.
    Evicted,
    ProtectedUser,
}

/// How many users' logons Windows keeps.
#[must_use]
pub fn cache_size() -> usize {
    let count = LOCAL_MACHINE.open(WINLOGON_KEY).and_then(|key| key.get_string("CachedLogonsCount"));
    count.ok().and_then(|count| count.trim().parse().ok()).unwrap_or(10).min(50)
}

/// The users with a profile and a GUID, which local accounts lack. The last to log on comes first.
///
/// No function lists the cache, and reading it from the registry is what thieves of credentials do. So the order in which the
/// profiles were loaded stands for that of the logons. A profile without that time counts as cached.
#[must_use]
pub fn list_users() -> Vec<WindowsUser> {
    let user = |sid: String| {
        let profile = LOCAL_MACHINE.open(format!(r"{PROFILE_LIST_KEY}\{sid}")).ok()?;
        let guid = profile.get_string("Guid").ok()?.parse().ok()?;
        let (domain, name) = name_at_last_logon(&sid).or_else(|| lookup_account(&sid).ok())?;
        let [high, low] =
            ["High", "Low"].map(|half| profile.get_u32(format!("LocalProfileLoadTime{half}")).ok());
        let not_cached = is_protected(&sid).then_some(NotCachedReason::ProtectedUser);
        Some((high.zip(low), WindowsUser { sid, guid, domain, name, not_cached }))
    };
    let sids: Vec<_> =
        LOCAL_MACHINE.open(PROFILE_LIST_KEY).and_then(|key| Ok(key.keys()?.collect())).unwrap_or_default();
    // Windows sets a damaged profile aside under the SID with `.bak`.
    let mut users: Vec<_> = sids.into_iter().filter(|sid| !sid.contains('.')).filter_map(user).collect();
    users.sort_by_key(|(loaded, _)| Reverse(*loaded));
    let size = cache_size();
    for (loaded, user) in users.iter_mut().filter(|(_, user)| user.not_cached.is_none()).skip(size) {
        user.not_cached = (loaded.is_some() || size == 0).then_some(NotCachedReason::Evicted);
    }
    users.into_iter().map(|(_, user)| user).collect()
}

/// Without a controller Windows may not resolve a SID. Group policy has noted the name.
fn name_at_last_logon(sid: &str) -> Option<(String, String)> {
    let name = LOCAL_MACHINE
        .open(format!(r"{GROUP_POLICY_KEY}\DataStore\{sid}\0"))
        .ok()?
        .get_string("szName")
        .ok()?;
    name.split_once('\\').map(|(domain, name)| (domain.to_owned(), name.to_owned()))
}

/// By the groups that group policy has noted at the last logon.
fn is_protected(sid: &str) -> bool {
    let Ok(key) = LOCAL_MACHINE.open(format!(r"{GROUP_POLICY_KEY}\{sid}\GroupMembership")) else {
        return false;
    };
    let mut groups = key.values().into_iter().flatten().filter_map(|(_, group)| String::try_from(group).ok());
    groups.any(|group| group.starts_with("S-1-5-21-") && group.ends_with(PROTECTED_USERS_SID_SUFFIX))
}

/// LSA takes one block of memory: the request, and behind it the texts to which it points.
#[repr(C)]
struct ChangePasswordBuffer {
    request: MSV1_0_CHANGEPASSWORD_REQUEST,
    texts: [[u16; 257]; 3],
}

fn lsa_unicode_string(buffer: &mut [u16; 257], text: &str) -> io::Result<LSA_UNICODE_STRING> {
    let length = text.encode_utf16().count();
    if length >= buffer.len() {
        return Err(io::Error::other("a name or the password is longer than Windows allows"));
    }
    buffer.iter_mut().zip(text.encode_utf16()).for_each(|(slot, unit)| *slot = unit);
    let bytes = 2 * length as u16;
    Ok(LSA_UNICODE_STRING { Length: bytes, MaximumLength: bytes + 2, Buffer: buffer.as_mut_ptr() })
}

fn check_status(step: &str, status: i32) -> io::Result<()> {
    // SAFETY: the call takes no pointer.
    check_code(&format!("{step} (status {status:#x})"), unsafe { lsa::LsaNtStatusToWinError(status) })
}

fn lsa_string(text: &'static str) -> LSA_STRING {
    LSA_STRING {
        Length: text.len() as u16,
        MaximumLength: text.len() as u16,
        Buffer: text.as_ptr().cast_mut(),
    }
}

/// Makes the user's cached logon accept this password. It needs the privilege to act as part of the system.
pub fn change_cached_password(user: &WindowsUser, password: &str) -> io::Result<()> {
    let mut memory = Zeroizing::new(vec![0_u64; size_of::<ChangePasswordBuffer>().div_ceil(8)]);
    // SAFETY: the memory is aligned and large enough, and all zeros is a valid block.
    let block = unsafe { &mut *memory.as_mut_ptr().cast::<ChangePasswordBuffer>() };
    let [domain, name, new] = &mut block.texts;
    block.request.MessageType = lsa::MsV1_0ChangeCachedPassword;
    block.request.DomainName = lsa_unicode_string(domain, &user.domain)?;
    block.request.AccountName = lsa_unicode_string(name, &user.name)?;
    block.request.NewPassword = lsa_unicode_string(new, password)?;
    let mut connection = null_mut();
    let mut package = 0;
    let mut response = null_mut();
    let mut status = 0;
    let request = memory.as_ptr().cast();
    let bytes = size_of::<ChangePasswordBuffer>() as u32;
    // SAFETY: the block outlives the call. Connection and answer are given back after their use.
    unsafe {
        check_status(
            "connecting to LSA",
            lsa::LsaRegisterLogonProcess(&lsa_string("passquorum"), &mut connection, &mut 0),
        )?;
        let found = lsa::LsaLookupAuthenticationPackage(connection, &lsa_string(AUTH_PACKAGE), &mut package);
        let result = check_status("finding the package MSV1_0", found).and_then(|()| {
            let call = lsa::LsaCallAuthenticationPackage;
            check_status(
                "calling LSA",
                call(connection, package, request, bytes, &mut response, &mut 0, &mut status),
            )
        });
        if !response.is_null() {
            lsa::LsaFreeReturnBuffer(response);
        }
        lsa::LsaDeregisterLogonProcess(connection);
        result.and_then(|()| check_status("changing the cached logon", status))
    }
}
