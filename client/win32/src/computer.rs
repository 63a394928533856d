//! Facts about this computer and session: names, domain, language and random bytes.

use passquorum_windows::calls::{check_bool, check_code, from_wide, from_wide_ptr, to_wide};
use std::io;
use std::path::PathBuf;
use std::ptr::{null, null_mut};
use uuid::Uuid;
use windows_registry::{Key, LOCAL_MACHINE};
use windows_sys::Win32::Globalization::{GetUserDefaultUILanguage, LCIDToLocaleName};
use windows_sys::Win32::NetworkManagement::NetManagement as network;
use windows_sys::Win32::Networking::ActiveDirectory as domain;
use windows_sys::Win32::Security::Authentication::Identity::RtlGenRandom;
use windows_sys::Win32::System::Com::CoTaskMemFree;
use windows_sys::Win32::System::Console::{
    ATTACH_PARENT_PROCESS, AttachConsole, GetStdHandle, STD_OUTPUT_HANDLE,
};
use windows_sys::Win32::System::SystemInformation::{ComputerNameNetBIOS, GetComputerNameExW};
use windows_sys::Win32::UI::Shell as shell;
use windows_sys::Win32::UI::WindowsAndMessaging::{GetSystemMetrics, SM_REMOTESESSION};

/// What the client remembers until Windows restarts. Only SYSTEM and Administrators can write there.
pub fn open_volatile_key() -> io::Result<Key> {
    let path = r"SYSTEM\CurrentControlSet\Control\passquorum-client";
    Ok(LOCAL_MACHINE.options().read().write().create().volatile().open(path)?)
}

/// Differs with each start of Windows. Fast startup is hibernation: it keeps this, and the uptime goes on.
pub fn boot_id() -> io::Result<Uuid> {
    let key = open_volatile_key()?;
    if let Some(boot) = key.get_string("Boot").ok().and_then(|boot| boot.parse().ok()) {
        return Ok(boot);
    }
    let mut bytes = [0; 16];
    fill_random(&mut bytes)?;
    let boot = Uuid::from_bytes(bytes);
    key.set_string("Boot", boot.to_string())?;
    Ok(boot)
}

pub fn fill_random(bytes: &mut [u8]) -> io::Result<()> {
    let count = bytes.len().try_into().map_err(io::Error::other)?;
    // SAFETY: the buffer has that many bytes.
    check_bool("drawing random bytes", unsafe { RtlGenRandom(bytes.as_mut_ptr().cast(), count) }.into())
}

/// The name of the computer's account, without `$`.
pub fn name() -> io::Result<String> {
    let mut name = [0; 64];
    // SAFETY: the buffer has the length that the call is given.
    let read = unsafe { GetComputerNameExW(ComputerNameNetBIOS, name.as_mut_ptr(), &mut 64) };
    check_bool("reading the computer's name", read).map(|()| from_wide(&name))
}

/// The display language, such as `de-AT`. For SYSTEM it is that of the logon screen.
#[must_use]
pub fn language() -> String {
    let mut name = [0; 85];
    // SAFETY: the buffer has the length that the call is given.
    unsafe { LCIDToLocaleName(GetUserDefaultUILanguage().into(), name.as_mut_ptr(), 85, 0) };
    from_wide(&name)
}

#[must_use]
pub fn is_remote_session() -> bool {
    // SAFETY: the call takes no pointer.
    unsafe { GetSystemMetrics(SM_REMOTESESSION) != 0 }
}

/// The NetBIOS name of the computer's domain. A computer that is joined to Entra ID only has none.
pub fn domain() -> io::Result<String> {
    let mut name = null_mut();
    let mut status = 0;
    // SAFETY: a success returns a text, which is read before it is freed.
    let domain = unsafe {
        check_code("finding the domain", network::NetGetJoinInformation(null(), &mut name, &mut status))?;
        let domain = from_wide_ptr(name);
        network::NetApiBufferFree(name.cast());
        domain
    };
    if status != network::NetSetupDomainName {
        return Err(io::Error::other(
            "this computer is in no Active Directory domain, so it finds no site and cannot enrol for offline reset; \
             join it to the domain, also as a hybrid join, or set SelfServiceUrl for the link alone",
        ));
    }
    Ok(domain)
}

/// The DNS name of a writable controller of this domain, or of the computer's. Windows remembers its choice unless it
/// is told to look `rediscover`.
pub fn find_controller(domain_name: Option<&str>, rediscover: bool) -> io::Result<String> {
    let required =
        domain::DS_DIRECTORY_SERVICE_REQUIRED | domain::DS_WRITABLE_REQUIRED | domain::DS_RETURN_DNS_NAME;
    let flags = required | if rediscover { domain::DS_FORCE_REDISCOVERY } else { 0 };
    let name = domain_name.map(to_wide);
    let mut found = null_mut();
    let name = name.as_ref().map_or(null(), Vec::as_ptr);
    // SAFETY: the name is null or ends with a zero. A success returns a buffer, which is read before it is freed.
    unsafe {
        check_code(
            "finding a domain controller",
            domain::DsGetDcNameW(null(), name, null(), null(), flags, &mut found),
        )?;
        let host = from_wide_ptr((*found).DomainControllerName);
        network::NetApiBufferFree(found.cast());
        Ok(host.trim_start_matches('\\').to_owned())
    }
}

#[derive(Debug, Clone, Copy)]
pub enum KnownFolder {
    ProgramData,
    /// That of the account of this process.
    LocalData,
    /// That of all users.
    Desktop,
    /// That of all users.
    StartMenu,
}

impl KnownFolder {
    pub fn path(self) -> io::Result<PathBuf> {
        let id = match self {
            Self::ProgramData => shell::FOLDERID_ProgramData,
            Self::LocalData => shell::FOLDERID_LocalAppData,
            Self::Desktop => shell::FOLDERID_PublicDesktop,
            Self::StartMenu => shell::FOLDERID_CommonPrograms,
        };
        let mut path = null_mut();
        // SAFETY: the path is null or a text that we must free, also after a failure.
        let (result, path) = unsafe {
            let found = (shell::SHGetKnownFolderPath(&id, 0, null_mut(), &mut path), from_wide_ptr(path));
            CoTaskMemFree(path.cast());
            found
        };
        check_code(&format!("finding the folder {self:?}"), result.cast_unsigned()).map(|()| path.into())
    }
}

/// Lets a program without a console of its own write to that of its caller, unless its output is redirected.
pub fn attach_parent_console() {
    // SAFETY: the calls take no pointer.
    unsafe {
        if GetStdHandle(STD_OUTPUT_HANDLE).is_null() {
            AttachConsole(ATTACH_PARENT_PROCESS);
        }
    }
}
