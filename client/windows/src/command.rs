//! The command line.

mod directory;
mod machine;
mod offline;
mod remind;
mod site;
mod status;
mod sync;

use passquorum_win32::computer;
use std::io::{self, Write as _};
use std::process::ExitCode;

const USAGE: &str = "\
usage: passquorum-windows-client COMMAND
  status               shows settings, site and enrolment
  sync [CONTROLLER]    reads the site's address, enrols and keeps the shortcuts; as SYSTEM
  run                  does so again after each RefreshIntervalMinutes
  remind [CONTROLLER]  reminds the user to register, until the session ends
  window               opens the site as the link at the logon screen does
  offline [SID]        opens the dialog of offline reset; as SYSTEM";

pub(crate) fn run() -> ExitCode {
    let arguments: Vec<_> =
        std::env::args_os().skip(1).map(|one| one.to_string_lossy().into_owned()).collect();
    let arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
    computer::use_parents_console();
    let result = match arguments[..] {
        ["status"] => status::print(),
        ["sync"] | ["sync", _] => {
            sync::once(arguments.get(1).copied()).and_then(|done| writeln!(io::stdout(), "{done}"))
        }
        ["run"] => sync::repeat(),
        ["remind"] | ["remind", _] => remind::repeat(arguments.get(1).copied()),
        ["window"] => site::open(),
        [site::CONFINED, language, url, proxy] => return site::browse(language, url, proxy),
        ["offline"] | ["offline", _] => offline::run(arguments.get(1).copied()),
        _ => Err(io::Error::other(USAGE)),
    };
    let Err(error) = result else { return ExitCode::SUCCESS };
    let _ = writeln!(io::stderr(), "{error}");
    ExitCode::FAILURE
}
