//! The client's program for Windows: the periodic sync, reminders, and the two windows of the logon screen.

// It starts at the logon screen and with each session, where a console must not appear.
#![cfg_attr(windows, windows_subsystem = "windows")]

#[cfg(windows)]
mod command;

#[cfg(windows)]
#[global_allocator]
static ALLOCATOR: zeroizing_alloc::ZeroAlloc<std::alloc::System> =
    zeroizing_alloc::ZeroAlloc(std::alloc::System);

fn main() -> std::process::ExitCode {
    #[cfg(windows)]
    return command::run();
    #[cfg(not(windows))]
    {
        eprintln!("this program is for Windows; build it with ops/windows.sh");
        std::process::ExitCode::FAILURE
    }
}
