//! Windows' own folder and programs, and the time since it started.

use crate::calls::{check_bool, from_wide};
use std::io;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;
use windows_sys::Win32::System::SystemInformation::{GetSystemDirectoryW, GetTickCount64};

/// With sleep and hibernation.
#[must_use]
pub fn uptime() -> Duration {
    // SAFETY: the call takes nothing.
    Duration::from_millis(unsafe { GetTickCount64() })
}

/// `System32`.
pub fn system32_path() -> io::Result<PathBuf> {
    let mut path = [0; 260];
    // SAFETY: the buffer has the length that the call is given.
    let length = unsafe { GetSystemDirectoryW(path.as_mut_ptr(), 260) };
    check_bool("finding the system folder", (1..260).contains(&length).into())
        .map(|()| from_wide(&path).into())
}

/// Runs a program in [`system32_path`], and returns its output.
pub fn run_program(program: &str, arguments: &[&str]) -> io::Result<Vec<u8>> {
    let output =
        Command::new(system32_path()?.join(program)).args(arguments).stdin(Stdio::null()).output()?;
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        return Err(io::Error::other(format!("{program} {} failed: {}", arguments.join(" "), stderr.trim())));
    }
    Ok(output.stdout)
}
