//! `passquorum-client`: the client for Linux. What all clients share is in the crate `passquorum-client`.
//!
//! The commands are in `sync`, `status`, `site`, `remind` and `reset`. They use `computer` (files and clocks), `sssd`,
//! `ldap` and `conversation` (the PAM module). `tool` runs the system's programs, and `ldif` reads what they print.

mod computer;
mod conversation;
mod ldap;
mod ldif;
mod remind;
mod reset;
mod site;
mod sssd;
mod status;
mod sync;
mod tool;

use std::io::{self, Write as _};
use std::process::ExitCode;

const USAGE: &str = "usage: passquorum-client COMMAND
  sync                find the site and enrol for offline reset (root)
  status [--json]     show the site, the enrolment and the last sync (root)
  url                 print the site's URL
  link                print the login screen's link as JSON
  remind [--desktop]  remind the calling user to register, if needed
  pam SCREEN          the dialogue of offline reset, for pam_passquorum.so
  --version";

/// Why a command failed, and what to do.
#[derive(Debug)]
enum ClientCommandError {
    Usage,
    /// No controller is in reach, which is normal for a laptop.
    Offline(String),
    Other(String),
}

impl<E: std::error::Error> From<E> for ClientCommandError {
    fn from(error: E) -> Self {
        Self::Other(error.to_string())
    }
}

impl ClientCommandError {
    fn message(&self) -> &str {
        match self {
            Self::Usage => USAGE,
            Self::Offline(message) | Self::Other(message) => message,
        }
    }
}

fn main() -> ExitCode {
    let args: Vec<_> = std::env::args_os().skip(1).map(|arg| arg.to_string_lossy().into_owned()).collect();
    let result = match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["sync"] => sync::run(),
        ["status"] => status::print_text(),
        ["status", "--json"] => status::print_json(),
        ["url"] => site::print_url(),
        ["link"] => site::print_link(),
        ["remind"] => remind::run_in_terminal(),
        ["remind", "--desktop"] => remind::run_on_desktop(),
        ["pam", screen] => reset::run(screen),
        ["--version"] => print(concat!("passquorum-client ", env!("CARGO_PKG_VERSION"))),
        ["--help"] => print(USAGE),
        _ => Err(ClientCommandError::Usage),
    };
    let Err(failure) = result else { return ExitCode::SUCCESS };
    writeln!(io::stderr(), "{}", failure.message()).ok();
    // The numbers of sysexits.h.
    ExitCode::from(match failure {
        ClientCommandError::Usage => 64,
        ClientCommandError::Offline(_) => 75,
        ClientCommandError::Other(_) => 1,
    })
}

fn print(line: impl std::fmt::Display) -> Result<(), ClientCommandError> {
    Ok(writeln!(io::stdout(), "{line}")?)
}
