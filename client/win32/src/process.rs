//! Starts our program in a job, so that it ends with its parent and starts no other.

use crate::logon_screen;
use passquorum_windows::calls::{check, narrow, wide};
use passquorum_windows::security::{self, SYSTEM_SID, WindowsToken};
use std::ffi::c_void;
use std::io;
use std::os::windows::io::{AsRawHandle as _, FromRawHandle as _, OwnedHandle};
use std::path::Path;
use std::ptr::{self, null, null_mut};
use windows_sys::Win32::Foundation::{HANDLE, UNICODE_STRING};
use windows_sys::Win32::Security::Authorization::{SE_KERNEL_OBJECT, SE_OBJECT_TYPE, SE_WINDOW_OBJECT};
use windows_sys::Win32::Security::{
    CreateRestrictedToken, DISABLE_MAX_PRIVILEGE, GetTokenInformation, LOGON32_LOGON_SERVICE, LogonUserW,
    SID_AND_ATTRIBUTES, SetTokenInformation, TokenIntegrityLevel, TokenSessionId,
};
use windows_sys::Win32::Storage::FileSystem::{READ_CONTROL, WRITE_DAC};
use windows_sys::Win32::System::Environment::{CreateEnvironmentBlock, DestroyEnvironmentBlock};
use windows_sys::Win32::System::JobObjects as jobs;
use windows_sys::Win32::System::StationsAndDesktops as desktops;
use windows_sys::Win32::System::Threading as threads;
use windows_sys::Win32::UI::WindowsAndMessaging as windows;

const MEDIUM_INTEGRITY: &str = "S-1-16-8192";
/// `SE_GROUP_INTEGRITY`.
const SE_GROUP_INTEGRITY: u32 = 0x20;
/// All of `JOB_OBJECT_UILIMIT_*`: no windows or hooks of other processes, clipboard, settings, desktops or shutdown.
const UI_LIMITS: u32 = 0xff;
/// To query and traverse a directory of named objects, and to create objects and directories in it.
const NAMED_OBJECTS_ACCESS: u32 = 0xf;

/// A process that ends when this is dropped, or when our own ends.
pub struct JobProcess {
    process: OwnedHandle,
    _job: OwnedHandle,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ChildProcessPolicy {
    None,
    /// They start outside the job, since Windows cannot nest a job that limits the user interface.
    InOwnJob,
}

/// Starts a program with our rights on our desktop.
pub fn start(program: &Path, arguments: &[&str], children: ChildProcessPolicy) -> io::Result<JobProcess> {
    let limit = match children {
        ChildProcessPolicy::None => jobs::JOB_OBJECT_LIMIT_ACTIVE_PROCESS,
        ChildProcessPolicy::InOwnJob => jobs::JOB_OBJECT_LIMIT_SILENT_BREAKAWAY_OK,
    };
    spawn(program, arguments, None, job(limit, 0)?)
}

pub fn is_system() -> io::Result<bool> {
    Ok(WindowsToken::own()?.user()? == SYSTEM_SID)
}

/// Runs a program without privileges and at medium integrity, and returns its exit code. From SYSTEM it runs as a new
/// logon of LOCAL SERVICE, which is anonymous on the network. From another account it runs as that one.
pub fn run_confined(program: &Path, arguments: &[&str]) -> io::Result<u32> {
    let own = WindowsToken::own()?;
    let mut session = 0_u32;
    let place = (&raw mut session).cast();
    // SAFETY: this class is a number of four bytes.
    check("finding the session", unsafe {
        GetTokenInformation(own.raw(), TokenSessionId, place, 4, &mut 0)
    })?;
    let (token, _guest) = if is_system()? {
        let token = local_service(session)?;
        let guest = DesktopGrant::admit(token.logon()?, session)?;
        (token, Some(guest))
    } else {
        (own, None)
    };
    let job = job(jobs::JOB_OBJECT_LIMIT_ACTIVE_PROCESS, UI_LIMITS)?;
    // SAFETY: the job is open, and Windows checks the window. Without the grant the program's window has no owner.
    unsafe { jobs::UserHandleGrantAccess(logon_screen::owner(), job.as_raw_handle(), 1) };
    let child = spawn(program, arguments, Some(&restricted(&token)?), job)?;
    let mut code = 0;
    // SAFETY: the handle is open.
    unsafe {
        threads::WaitForSingleObject(child.process.as_raw_handle(), threads::INFINITE);
        check("waiting", threads::GetExitCodeProcess(child.process.as_raw_handle(), &mut code))?;
    }
    Ok(code)
}

fn local_service(session: u32) -> io::Result<WindowsToken> {
    let name = wide("LocalService");
    let domain = wide("NT AUTHORITY");
    // SAFETY: both texts end with a zero, and the call writes a new handle. The session is a number of four bytes.
    unsafe {
        let log_on = |to| LogonUserW(name.as_ptr(), domain.as_ptr(), null(), LOGON32_LOGON_SERVICE, 0, to);
        let token = WindowsToken::from("logging on as LOCAL SERVICE", log_on)?;
        let session = ptr::from_ref(&session).cast();
        check("choosing the session", SetTokenInformation(token.raw(), TokenSessionId, session, 4))?;
        Ok(token)
    }
}

fn restricted(token: &WindowsToken) -> io::Result<WindowsToken> {
    let administrators = security::sid(security::ADMINISTRATORS_SID)?;
    let medium = security::sid(MEDIUM_INTEGRITY)?;
    let disabled = SID_AND_ATTRIBUTES { Sid: administrators.0, Attributes: 0 };
    let label = SID_AND_ATTRIBUTES { Sid: medium.0, Attributes: SE_GROUP_INTEGRITY };
    // SAFETY: the SIDs outlive the calls, and the first call writes a new handle.
    unsafe {
        let token = WindowsToken::from("dropping privileges", |to| {
            CreateRestrictedToken(token.raw(), DISABLE_MAX_PRIVILEGE, 1, &disabled, 0, null(), 0, null(), to)
        })?;
        let place = ptr::from_ref(&label).cast();
        let bytes = size_of_val(&label) as u32;
        check("lowering the integrity", SetTokenInformation(token.raw(), TokenIntegrityLevel, place, bytes))?;
        Ok(token)
    }
}

/// A logon that may show windows on our desktop until this is dropped.
struct DesktopGrant {
    logon: String,
    named_objects: OwnedHandle,
}

impl DesktopGrant {
    fn admit(logon: String, session: u32) -> io::Result<Self> {
        let guest = Self { logon, named_objects: named_objects(session)? };
        for (object, kind, rights) in guest.objects() {
            // SAFETY: each handle is open and of its kind.
            unsafe { security::allow(object, kind, &guest.logon, Some(rights | READ_CONTROL)) }?;
        }
        Ok(guest)
    }

    fn objects(&self) -> [(HANDLE, SE_OBJECT_TYPE, u32); 3] {
        let station = windows::WINSTA_READATTRIBUTES
            | windows::WINSTA_ACCESSGLOBALATOMS
            | windows::WINSTA_ACCESSCLIPBOARD
            | windows::WINSTA_EXITWINDOWS
            | windows::WINSTA_READSCREEN;
        let desktop = desktops::DESKTOP_CREATEWINDOW
            | desktops::DESKTOP_CREATEMENU
            | desktops::DESKTOP_HOOKCONTROL
            | desktops::DESKTOP_READOBJECTS
            | desktops::DESKTOP_WRITEOBJECTS;
        let [own_station, own_desktop] = station_and_desktop();
        [
            (own_station, SE_WINDOW_OBJECT, station.cast_unsigned()),
            (own_desktop, SE_WINDOW_OBJECT, desktop),
            (self.named_objects.as_raw_handle(), SE_KERNEL_OBJECT, NAMED_OBJECTS_ACCESS),
        ]
    }
}

impl Drop for DesktopGrant {
    fn drop(&mut self) {
        for (object, kind, _) in self.objects() {
            // SAFETY: each handle is open and of its kind. Rights that stay are those of a logon that has ended.
            let _ = unsafe { security::allow(object, kind, &self.logon, None) };
        }
    }
}

fn station_and_desktop() -> [HANDLE; 2] {
    // SAFETY: the calls take no pointer, and their handles need not be closed.
    unsafe {
        [desktops::GetProcessWindowStation(), desktops::GetThreadDesktop(threads::GetCurrentThreadId())]
    }
}

/// The session's directory of named objects, in which the browser control creates its locks.
fn named_objects(session: u32) -> io::Result<OwnedHandle> {
    /// `OBJECT_ATTRIBUTES`: length, root, name, flags, and two pointers that stay null.
    #[repr(C)]
    struct ObjectAttributes(u32, HANDLE, *const UNICODE_STRING, u32, [usize; 2]);
    #[link(name = "ntdll")]
    unsafe extern "system" {
        fn NtOpenDirectoryObject(
            handle: *mut HANDLE,
            access: u32,
            attributes: *const ObjectAttributes,
        ) -> i32;
    }
    let mut path = wide(format!(r"\Sessions\{session}\BaseNamedObjects"));
    let bytes = 2 * (path.len() as u16 - 1);
    let name = UNICODE_STRING { Length: bytes, MaximumLength: bytes, Buffer: path.as_mut_ptr() };
    let attributes = ObjectAttributes(size_of::<ObjectAttributes>() as u32, null_mut(), &name, 0, [0; 2]);
    let mut handle = null_mut();
    // SAFETY: the name outlives the call, which writes a new handle if it succeeds.
    unsafe {
        match NtOpenDirectoryObject(&mut handle, READ_CONTROL | WRITE_DAC, &attributes) {
            0 => Ok(OwnedHandle::from_raw_handle(handle)),
            status => Err(io::Error::other(format!("opening the session's objects failed: {status:#x}"))),
        }
    }
}

fn job(limit: u32, ui_limits: u32) -> io::Result<OwnedHandle> {
    let mut limits = jobs::JOBOBJECT_EXTENDED_LIMIT_INFORMATION::default();
    limits.BasicLimitInformation.ActiveProcessLimit = 1;
    // Windows' report of a crash is a dialog with links.
    limits.BasicLimitInformation.LimitFlags =
        limit | jobs::JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | jobs::JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
    // SAFETY: the handle is new, and each class is given its own structure.
    unsafe {
        let raw = jobs::CreateJobObjectW(null(), null());
        check("creating a job", (!raw.is_null()).into())?;
        let job = OwnedHandle::from_raw_handle(raw);
        let set = |class, value: *const c_void, bytes: usize| {
            check("limiting the job", jobs::SetInformationJobObject(raw, class, value, bytes as u32))
        };
        set(jobs::JobObjectExtendedLimitInformation, ptr::from_ref(&limits).cast(), size_of_val(&limits))?;
        if ui_limits != 0 {
            set(
                jobs::JobObjectBasicUIRestrictions,
                ptr::from_ref(&ui_limits).cast(),
                size_of_val(&ui_limits),
            )?;
        }
        Ok(job)
    }
}

fn name_of(object: HANDLE) -> io::Result<String> {
    let mut name = [0_u16; 256];
    let place = name.as_mut_ptr().cast();
    let bytes = size_of_val(&name) as u32;
    // SAFETY: the buffer has that many bytes.
    let named =
        unsafe { desktops::GetUserObjectInformationW(object, desktops::UOI_NAME, place, bytes, &mut 0) };
    check("naming the desktop", named).map(|()| narrow(&name))
}

fn spawn(
    program: &Path,
    arguments: &[&str],
    token: Option<&WindowsToken>,
    job: OwnedHandle,
) -> io::Result<JobProcess> {
    if arguments.iter().any(|argument| argument.contains(['"', '\\', '\0'])) {
        return Err(io::Error::other("an argument has a quotation mark or a backslash"));
    }
    let quoted: String = arguments.iter().map(|argument| format!(" \"{argument}\"")).collect();
    let path = wide(program);
    let mut line = wide(format!("\"{}\"{quoted}", program.display()));
    let [station, desktop] = station_and_desktop().map(name_of);
    let mut desktop = wide(format!(r"{}\{}", station?, desktop?));
    let startup = threads::STARTUPINFOW {
        cb: size_of::<threads::STARTUPINFOW>() as u32,
        lpDesktop: desktop.as_mut_ptr(),
        ..Default::default()
    };
    let mut started = threads::PROCESS_INFORMATION::default();
    let mut environment = null_mut();
    let flags = threads::CREATE_SUSPENDED | threads::CREATE_UNICODE_ENVIRONMENT;
    let path = path.as_ptr();
    let line = line.as_mut_ptr();
    let no = null();
    let step = format!("starting {}", program.display());
    // SAFETY: all texts end with a zero and outlive the calls. A success writes two new handles.
    unsafe {
        if let Some(token) = token.map(WindowsToken::raw) {
            check("making an environment", CreateEnvironmentBlock(&mut environment, token, 0))?;
            let create = threads::CreateProcessAsUserW;
            let created = check(
                &step,
                create(token, path, line, no, no, 0, flags, environment, null(), &startup, &mut started),
            );
            DestroyEnvironmentBlock(environment);
            created?;
        } else {
            check(
                &step,
                threads::CreateProcessW(path, line, no, no, 0, flags, null(), null(), &startup, &mut started),
            )?;
        }
        let [process, _thread] =
            [started.hProcess, started.hThread].map(|raw| OwnedHandle::from_raw_handle(raw));
        let assigned = jobs::AssignProcessToJobObject(job.as_raw_handle(), started.hProcess);
        if let Err(error) = check("putting the process into its job", assigned) {
            threads::TerminateProcess(started.hProcess, 1);
            return Err(error);
        }
        windows::AllowSetForegroundWindow(started.dwProcessId);
        threads::ResumeThread(started.hThread);
        Ok(JobProcess { process, _job: job })
    }
}
