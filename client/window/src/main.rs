//! `passquorum-window`: the link on a Linux login screen, and the locked window that it opens.
//!
//! Read `link` first, then `window`. Each is a process of its own, so a closed window leaves nothing in memory.
//! `site` says where the window may go and `tunnel` enforces it on the network. `toolkit` calls GTK and WebKit.

mod head;
mod link;
mod locale;
mod site;
mod toolkit;
mod tunnel;
mod window;

use std::io::Write;
use std::process::ExitCode;
use std::time::Duration;

use rustix::process::{Pid, geteuid, getuid};

const USAGE: &str = "usage: passquorum-window link GREETER_PID IDLE_SECONDS
       passquorum-window open PARENT_PID IDLE_SECONDS";

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            log(&problem);
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<(), String> {
    let arguments: Vec<_> =
        std::env::args_os().skip(1).map(|argument| argument.to_string_lossy().into_owned()).collect();
    let [command, owner, idle_timeout] = arguments.as_slice() else { return Err(USAGE.to_owned()) };
    let owner = owner.parse().ok().filter(|pid| *pid > 0).and_then(Pid::from_raw).ok_or(USAGE)?;
    let idle_timeout = idle_timeout.parse().map(Duration::from_secs).map_err(|_| USAGE)?;
    if getuid().is_root() || geteuid().is_root() {
        return Err("a browser must not run as root: start this program as the greeter's user".to_owned());
    }
    exit_with_process(owner)?;
    match command.as_str() {
        "link" => link::show(idle_timeout),
        "open" => window::show(idle_timeout),
        _ => Err(USAGE.to_owned()),
    }
}

/// Ends this process as soon as `owner` ends. A thread waits for that, so it also works while the window is busy.
fn exit_with_process(owner: Pid) -> Result<(), String> {
    use rustix::event::{PollFd, PollFlags, poll};
    use rustix::process::{PidfdFlags, pidfd_open};
    let pidfd = pidfd_open(owner, PidfdFlags::empty()).map_err(|error| {
        format!(
            "cannot watch process {}: {error}; it must be running, on Linux 5.3 or later",
            owner.as_raw_nonzero()
        )
    })?;
    std::thread::spawn(move || {
        while poll(&mut [PollFd::new(&pidfd, PollFlags::IN)], None) == Err(rustix::io::Errno::INTR) {}
        toolkit::exit();
    });
    Ok(())
}

/// Unlike `eprintln!`, this survives a log that was closed.
fn log(message: &str) {
    let _ = writeln!(std::io::stderr(), "{message}");
}
