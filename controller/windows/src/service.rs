//! Runs the process as a service of Windows.

use crate::wide;
use std::ffi::c_void;
use std::io;
use std::ptr::{null, null_mut};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicPtr, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use windows_sys::Win32::Foundation::{ERROR_CALL_NOT_IMPLEMENTED, ERROR_SERVICE_SPECIFIC_ERROR, NO_ERROR};
use windows_sys::Win32::System::Services::{
    RegisterServiceCtrlHandlerExW, SERVICE_ACCEPT_SHUTDOWN, SERVICE_ACCEPT_STOP, SERVICE_CONTROL_INTERROGATE,
    SERVICE_CONTROL_SHUTDOWN, SERVICE_CONTROL_STOP, SERVICE_RUNNING, SERVICE_STATUS, SERVICE_STOP_PENDING,
    SERVICE_STOPPED, SERVICE_TABLE_ENTRYW, SERVICE_WIN32_OWN_PROCESS, SetServiceStatus,
    StartServiceCtrlDispatcherW,
};

/// How long Windows should expect a stop to take, in milliseconds.
const STOP_TAKES: u32 = 120_000;

type Work = Box<dyn Fn(&Receiver<()>) -> bool + Send + Sync>;

// Windows calls plain functions, so what they need is in statics.
static SERVICE: OnceLock<(Vec<u16>, Work)> = OnceLock::new();
static STOP: OnceLock<Sender<()>> = OnceLock::new();
static HANDLE: AtomicPtr<c_void> = AtomicPtr::new(null_mut());

/// Calls `work` with a channel that receives the request to stop. `work` returns whether it ended well.
/// Fails if the service control manager did not start this process.
pub fn run(name: &str, work: impl Fn(&Receiver<()>) -> bool + Send + Sync + 'static) -> io::Result<()> {
    let (name, _) = SERVICE.get_or_init(|| (wide(name), Box::new(work)));
    let table = [
        SERVICE_TABLE_ENTRYW { lpServiceName: name.as_ptr().cast_mut(), lpServiceProc: Some(serve) },
        SERVICE_TABLE_ENTRYW::default(),
    ];
    // SAFETY: the table ends with an empty entry and outlives the call. Windows does not write to the name.
    if unsafe { StartServiceCtrlDispatcherW(table.as_ptr()) } == 0 {
        Err(io::Error::last_os_error())
    } else {
        Ok(())
    }
}

extern "system" fn serve(_: u32, _: *mut *mut u16) {
    let Some((name, work)) = SERVICE.get() else { return };
    let (stop, stopped) = mpsc::channel();
    STOP.get_or_init(|| stop);
    // SAFETY: the name ends with a zero and is static. The handler needs no context.
    let handle = unsafe { RegisterServiceCtrlHandlerExW(name.as_ptr(), Some(control), null()) };
    HANDLE.store(handle, Ordering::SeqCst);
    let accepted = SERVICE_ACCEPT_STOP | SERVICE_ACCEPT_SHUTDOWN;
    announce(SERVICE_RUNNING, SERVICE_STATUS { dwControlsAccepted: accepted, ..SERVICE_STATUS::default() });
    let mut end = SERVICE_STATUS::default();
    if !work(&stopped) {
        (end.dwWin32ExitCode, end.dwServiceSpecificExitCode) = (ERROR_SERVICE_SPECIFIC_ERROR, 1);
    }
    announce(SERVICE_STOPPED, end);
}

extern "system" fn control(request: u32, _: u32, _: *mut c_void, _: *mut c_void) -> u32 {
    match request {
        SERVICE_CONTROL_STOP | SERVICE_CONTROL_SHUTDOWN => {
            announce(
                SERVICE_STOP_PENDING,
                SERVICE_STATUS { dwWaitHint: STOP_TAKES, ..SERVICE_STATUS::default() },
            );
            let _ = STOP.get().map(|stop| stop.send(()));
            NO_ERROR
        }
        SERVICE_CONTROL_INTERROGATE => NO_ERROR,
        _ => ERROR_CALL_NOT_IMPLEMENTED,
    }
}

fn announce(state: u32, details: SERVICE_STATUS) {
    let status =
        SERVICE_STATUS { dwServiceType: SERVICE_WIN32_OWN_PROCESS, dwCurrentState: state, ..details };
    // SAFETY: the status outlives the call, and Windows checks the handle.
    unsafe { SetServiceStatus(HANDLE.load(Ordering::SeqCst), &status) };
}
