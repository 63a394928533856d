//! Runs the process as a service of Windows, and looks after an installed one.

use crate::calls::{check_bool, to_wide};
use crate::selftest::WindowsCheckOutcome;
use std::ffi::c_void;
use std::io;
use std::ptr::{null, null_mut};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicPtr, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use windows_sys::Win32::Foundation::{ERROR_CALL_NOT_IMPLEMENTED, ERROR_SERVICE_SPECIFIC_ERROR, NO_ERROR};
use windows_sys::Win32::System::Services as api;
use windows_sys::Win32::System::Services::{
    RegisterServiceCtrlHandlerExW, SERVICE_ACCEPT_SHUTDOWN, SERVICE_ACCEPT_STOP, SERVICE_CONTROL_INTERROGATE,
    SERVICE_CONTROL_SHUTDOWN, SERVICE_CONTROL_STOP, SERVICE_RUNNING, SERVICE_STATUS, SERVICE_STOP_PENDING,
    SERVICE_STOPPED, SERVICE_TABLE_ENTRYW, SERVICE_WIN32_OWN_PROCESS, SetServiceStatus,
    StartServiceCtrlDispatcherW,
};

/// How long Windows should expect a stop to take, in milliseconds.
const STOP_WAIT_HINT_MS: u32 = 120_000;

type ServiceFn = Box<dyn Fn(&Receiver<()>) -> bool + Send + Sync>;

// Windows calls plain functions, so what they need is in statics.
static SERVICE: OnceLock<(Vec<u16>, ServiceFn)> = OnceLock::new();
static STOP_SENDER: OnceLock<Sender<()>> = OnceLock::new();
static STATUS_HANDLE: AtomicPtr<c_void> = AtomicPtr::new(null_mut());

/// Calls `work` with a channel that receives the request to stop. `work` returns whether it ended well.
/// Fails if the service control manager did not start this process.
pub fn run(name: &str, work: impl Fn(&Receiver<()>) -> bool + Send + Sync + 'static) -> io::Result<()> {
    let (name, _) = SERVICE.get_or_init(|| (to_wide(name), Box::new(work)));
    let table = [
        SERVICE_TABLE_ENTRYW { lpServiceName: name.as_ptr().cast_mut(), lpServiceProc: Some(service_main) },
        SERVICE_TABLE_ENTRYW::default(),
    ];
    // SAFETY: the table ends with an empty entry and outlives the call. Windows does not write to the name.
    if unsafe { StartServiceCtrlDispatcherW(table.as_ptr()) } == 0 {
        Err(io::Error::last_os_error())
    } else {
        Ok(())
    }
}

extern "system" fn service_main(_: u32, _: *mut *mut u16) {
    let Some((name, work)) = SERVICE.get() else { return };
    let (stop, stopped) = mpsc::channel();
    STOP_SENDER.get_or_init(|| stop);
    // SAFETY: the name ends with a zero and is static. The handler needs no context.
    let handle = unsafe { RegisterServiceCtrlHandlerExW(name.as_ptr(), Some(control_handler), null()) };
    STATUS_HANDLE.store(handle, Ordering::SeqCst);
    let accepted = SERVICE_ACCEPT_STOP | SERVICE_ACCEPT_SHUTDOWN;
    set_status(SERVICE_RUNNING, SERVICE_STATUS { dwControlsAccepted: accepted, ..SERVICE_STATUS::default() });
    let mut final_status = SERVICE_STATUS::default();
    if !work(&stopped) {
        (final_status.dwWin32ExitCode, final_status.dwServiceSpecificExitCode) =
            (ERROR_SERVICE_SPECIFIC_ERROR, 1);
    }
    set_status(SERVICE_STOPPED, final_status);
}

extern "system" fn control_handler(request: u32, _: u32, _: *mut c_void, _: *mut c_void) -> u32 {
    match request {
        SERVICE_CONTROL_STOP | SERVICE_CONTROL_SHUTDOWN => {
            set_status(
                SERVICE_STOP_PENDING,
                SERVICE_STATUS { dwWaitHint: STOP_WAIT_HINT_MS, ..SERVICE_STATUS::default() },
            );
            let _ = STOP_SENDER.get().map(|stop| stop.send(()));
            NO_ERROR
        }
        SERVICE_CONTROL_INTERROGATE => NO_ERROR,
        _ => ERROR_CALL_NOT_IMPLEMENTED,
    }
}

fn set_status(state: u32, details: SERVICE_STATUS) {
    let status =
        SERVICE_STATUS { dwServiceType: SERVICE_WIN32_OWN_PROCESS, dwCurrentState: state, ..details };
    // SAFETY: the status outlives the call, and Windows checks the handle.
    unsafe { SetServiceStatus(STATUS_HANDLE.load(Ordering::SeqCst), &status) };
}

/// The service control manager, or a service.
struct ServiceHandle(api::SC_HANDLE);

impl ServiceHandle {
    fn open_service(name: &str, access: u32) -> io::Result<Self> {
        let check_handle = |step, handle: api::SC_HANDLE| {
            check_bool(step, (!handle.is_null()).into()).map(|()| Self(handle))
        };
        // SAFETY: the name ends with a zero, and the manager is open during the second call.
        unsafe {
            let manager = check_handle(
                "listing the services",
                api::OpenSCManagerW(null(), null(), api::SC_MANAGER_CONNECT),
            )?;
            check_handle("opening the service", api::OpenServiceW(manager.0, to_wide(name).as_ptr(), access))
        }
    }
}

impl Drop for ServiceHandle {
    fn drop(&mut self) {
        // SAFETY: the handle is open, and ours.
        unsafe { api::CloseServiceHandle(self.0) };
    }
}

/// Has Windows start the service again ten seconds after it crashed or ended with an error.
pub fn enable_restart_on_failure(name: &str) -> io::Result<()> {
    let service = ServiceHandle::open_service(name, api::SERVICE_CHANGE_CONFIG | api::SERVICE_START)?;
    let mut restart = api::SC_ACTION { Type: api::SC_ACTION_RESTART, Delay: 10_000 };
    let actions = api::SERVICE_FAILURE_ACTIONSW {
        dwResetPeriod: 86_400,
        cActions: 1,
        lpsaActions: &raw mut restart,
        ..Default::default()
    };
    let after_errors = api::SERVICE_FAILURE_ACTIONS_FLAG { fFailureActionsOnNonCrashFailures: 1 };
    let set = |level, value: *const c_void| {
        // SAFETY: each level is given its own structure.
        check_bool("setting the service's recovery", unsafe {
            api::ChangeServiceConfig2W(service.0, level, value)
        })
    };
    set(api::SERVICE_CONFIG_FAILURE_ACTIONS, (&raw const actions).cast())?;
    // Wine lacks this level, and an installation should not fail for it.
    let _ = set(api::SERVICE_CONFIG_FAILURE_ACTIONS_FLAG, (&raw const after_errors).cast());
    Ok(())
}

/// For a self-test: whether the service runs. `log` names the place that says why it does not.
#[must_use]
pub fn check_running(name: &str, log: &str) -> WindowsCheckOutcome {
    let mut status = SERVICE_STATUS::default();
    let result = ServiceHandle::open_service(name, api::SERVICE_QUERY_STATUS).and_then(|service| {
        // SAFETY: the handle is open.
        check_bool("asking the service", unsafe { api::QueryServiceStatus(service.0, &mut status) })
    });
    match result {
        Err(error) => WindowsCheckOutcome::failed(error, "install the MSI package again"),
        Ok(()) if status.dwCurrentState == SERVICE_RUNNING => {
            WindowsCheckOutcome::passed(format_args!("{name} runs"))
        }
        Ok(()) => WindowsCheckOutcome::failed(
            format_args!("{name} does not run"),
            format_args!("run `sc.exe start {name}`; if it stops again, see {log}"),
        ),
    }
}
