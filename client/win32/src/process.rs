//! Starts our program in a job, so that it ends with its parent and starts no other.

use crate::logon_screen;
use passquorum_windows::calls::{check_bool, from_wide, to_wide};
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
    spawn(program, arguments, None, create_job(limit, 0)?)
}

pub fn is_system() -> io::Result<bool> {
    Ok(WindowsToken::for_current_process()?.user_sid()? == SYSTEM_SID)
}

/// Runs a program without privileges and at medium integrity, and returns its exit code. From SYSTEM it runs as a new
/// logon of LOCAL SERVICE, which is anonymous on the network. From another account it runs as that one.
pub fn run_confined(program: &Path, arguments: &[&str]) -> io::Result<u32> {
    let process_token = WindowsToken::for_current_process()?;
    let mut session = 0_u32;
    let buffer = (&raw mut session).cast();
    // SAFETY: this class is a number of four bytes.
    check_bool("finding the session", unsafe {
        GetTokenInformation(process_token.as_raw(), TokenSessionId, buffer, 4, &mut 0)
    })?;
    let (token, _grant) = if is_system()? {
        let token = local_service_token(session)?;
        let grant = DesktopGrant::new(token.logon_sid()?, session)?;
        (token, Some(grant))
    } else {
        (process_token, None)
    };
    let job = create_job(jobs::JOB_OBJECT_LIMIT_ACTIVE_PROCESS, UI_LIMITS)?;
    // SAFETY: the job is open, and Windows checks the window. Without the grant the program's window has no owner.
    unsafe { jobs::UserHandleGrantAccess(logon_screen::owner(), job.as_raw_handle(), 1) };
    let child = spawn(program, arguments, Some(&restrict_token(&token)?), job)?;
    let mut code = 0;
    // SAFETY: the handle is open.
    unsafe {
        threads::WaitForSingleObject(child.process.as_raw_handle(), threads::INFINITE);
        check_bool("waiting", threads::GetExitCodeProcess(child.process.as_raw_handle(), &mut code))?;
    }
    Ok(code)
}

fn local_service_token(session: u32) -> io::Result<WindowsToken> {
    let name = to_wide("LocalService");
    let domain = to_wide("NT AUTHORITY");
    // SAFETY: both texts end with a zero, and the call writes a new handle. The session is a number of four bytes.
    unsafe {
        let log_on =
            |handle| LogonUserW(name.as_ptr(), domain.as_ptr(), null(), LOGON32_LOGON_SERVICE, 0, handle);
        let token = WindowsToken::open_with("logging on as LOCAL SERVICE", log_on)?;
        let session = ptr::from_ref(&session).cast();
        check_bool("choosing the session", SetTokenInformation(token.as_raw(), TokenSessionId, session, 4))?;
        Ok(token)
    }
}

fn restrict_token(token: &WindowsToken) -> io::Result<WindowsToken> {
    let administrators = security::parse_sid(security::ADMINISTRATORS_SID)?;
    let medium = security::parse_sid(MEDIUM_INTEGRITY)?;
    let disabled = SID_AND_ATTRIBUTES { Sid: administrators.0, Attributes: 0 };
    let label = SID_AND_ATTRIBUTES { Sid: medium.0, Attributes: SE_GROUP_INTEGRITY };
    // SAFETY: the SIDs outlive the calls, and the first call writes a new handle.
    unsafe {
        let token = WindowsToken::open_with("dropping privileges", |handle| {
            CreateRestrictedToken(
                token.as_raw(),
                DISABLE_MAX_PRIVILEGE,
                1,
                &disabled,
                0,
                null(),
                0,
                null(),
                handle,
            )
        })?;
        let buffer = ptr::from_ref(&label).cast();
        let bytes = size_of_val(&label) as u32;
        check_bool(
            "lowering the integrity",
            SetTokenInformation(token.as_raw(), TokenIntegrityLevel, buffer, bytes),
        )?;
        Ok(token)
    }
}

/// A logon that may show windows on our desktop until this is dropped.
struct DesktopGrant {
    logon_sid: String,
    named_objects: OwnedHandle,
}

impl DesktopGrant {
    fn new(logon_sid: String, session: u32) -> io::Result<Self> {
        let grant = Self { logon_sid, named_objects: open_named_objects(session)? };
        for (object, kind, rights) in grant.objects() {
            // SAFETY: each handle is open and of its kind.
            unsafe { security::set_access(object, kind, &grant.logon_sid, Some(rights | READ_CONTROL)) }?;
        }
        Ok(grant)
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
            let _ = unsafe { security::set_access(object, kind, &self.logon_sid, None) };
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
fn open_named_objects(session: u32) -> io::Result<OwnedHandle> {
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
    let mut path = to_wide(format!(r"\Sessions\{session}\BaseNamedObjects"));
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

fn create_job(limit: u32, ui_limits: u32) -> io::Result<OwnedHandle> {
    let mut limits = jobs::JOBOBJECT_EXTENDED_LIMIT_INFORMATION::default();
    limits.BasicLimitInformation.ActiveProcessLimit = 1;
    // Windows' report of a crash is a dialog with links.
    limits.BasicLimitInformation.LimitFlags =
        limit | jobs::JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | jobs::JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
    // SAFETY: the handle is new, and each class is given its own structure.
    unsafe {
        let raw = jobs::CreateJobObjectW(null(), null());
        check_bool("creating a job", (!raw.is_null()).into())?;
        let job = OwnedHandle::from_raw_handle(raw);
        let set = |class, value: *const c_void, bytes: usize| {
            check_bool("limiting the job", jobs::SetInformationJobObject(raw, class, value, bytes as u32))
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

fn object_name(object: HANDLE) -> io::Result<String> {
    let mut name = [0_u16; 256];
    let buffer = name.as_mut_ptr().cast();
    let bytes = size_of_val(&name) as u32;
    // SAFETY: the buffer has that many bytes.
    let result =
        unsafe { desktops::GetUserObjectInformationW(object, desktops::UOI_NAME, buffer, bytes, &mut 0) };
    check_bool("naming the desktop", result).map(|()| from_wide(&name))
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
    let path = to_wide(program);
    let mut line = to_wide(format!("\"{}\"{quoted}", program.display()));
    let [station, desktop] = station_and_desktop().map(object_name);
    let mut desktop = to_wide(format!(r"{}\{}", station?, desktop?));
    let startup = threads::STARTUPINFOW {
        cb: size_of::<threads::STARTUPINFOW>() as u32,
        lpDesktop: desktop.as_mut_ptr(),
        ..Default::default()
    };
    let mut process_info = threads::PROCESS_INFORMATION::default();
    let mut environment = null_mut();
    let flags = threads::CREATE_SUSPENDED | threads::CREATE_UNICODE_ENVIRONMENT;
    let path = path.as_ptr();
    let line = line.as_mut_ptr();
    let no_attributes = null();
    let step = format!("starting {}", program.display());
    // SAFETY: all texts end with a zero and outlive the calls. A success writes two new handles.
    unsafe {
        if let Some(token) = token.map(WindowsToken::as_raw) {
            check_bool("making an environment", CreateEnvironmentBlock(&mut environment, token, 0))?;
            let create = threads::CreateProcessAsUserW;
            let created = check_bool(
                &step,
                create(
                    token,
                    path,
                    line,
                    no_attributes,
                    no_attributes,
                    0,
                    flags,
                    environment,
                    null(),
                    &startup,
                    &mut process_info,
                ),
            );
            DestroyEnvironmentBlock(environment);
            created?;
        } else {
            check_bool(
                &step,
                threads::CreateProcessW(
                    path,
                    line,
                    no_attributes,
                    no_attributes,
                    0,
                    flags,
                    null(),
                    null(),
                    &startup,
                    &mut process_info,
                ),
            )?;
        }
        let [process, _thread] =
            [process_info.hProcess, process_info.hThread].map(|raw| OwnedHandle::from_raw_handle(raw));
        let assigned = jobs::AssignProcessToJobObject(job.as_raw_handle(), process_info.hProcess);
        if let Err(error) = check_bool("putting the process into its job", assigned) {
            threads::TerminateProcess(process_info.hProcess, 1);
            return Err(error);
        }
        windows::AllowSetForegroundWindow(process_info.dwProcessId);
        threads::ResumeThread(process_info.hThread);
        Ok(JobProcess { process, _job: job })
    }
}
