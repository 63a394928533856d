//! The program for Samba's `check password script`. Samba passes the password on standard input and the user in the
//! environment, and accepts the password if the program ends with 0. All writes to the directory wait meanwhile.

use passquorum_local::event::{Event, Refusal};
use passquorum_local::file::LocalRules;
use passquorum_local::folder::Folder;
use passquorum_local::verdict::{Request, Verdict, judge};
use passquorum_rules::facts::Facts;
use passquorum_rules::rule::{ComplexityRule, Rule};
use passquorum_rules::words::WordLists;
use std::alloc::System;
use std::io::{self, Read as _};
use std::process::ExitCode;
use zeroizing_alloc::ZeroAlloc;

#[global_allocator]
static ALLOCATOR: ZeroAlloc<System> = ZeroAlloc(System);

/// Enough to see that a password is longer than any policy accepts.
const MOST_BYTES: u64 = 4096;

fn main() -> ExitCode {
    // The message of a panic could quote the password.
    std::panic::set_hook(Box::new(|_| {}));
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let folder = match arguments.as_slice() {
        [] => Folder::default(),
        [option, path] if option == "--folder" => Folder::at(path),
        _ => {
            eprintln!("usage in smb.conf: check password script = /usr/bin/passquorum-check [--folder DIR]");
            return ExitCode::from(64);
        }
    };
    let password = match read_password() {
        Ok(password) => password,
        Err(error) => {
            eprintln!("passquorum-check: the password cannot be read from standard input: {error}");
            return ExitCode::from(74);
        }
    };
    let variable = |name| std::env::var_os(name).unwrap_or_default().to_string_lossy().into_owned();
    let account = variable("SAMBA_CPS_ACCOUNT_NAME");
    let full_name = variable("SAMBA_CPS_FULL_NAME");
    let request = Request { account: &account, full_name: &full_name, password: &password };
    match judge(request, &folder, || LocalRules::load(&folder), &mut |event| event.log()) {
        Verdict::Exempt => ExitCode::SUCCESS,
        Verdict::Accepted if is_complex(request) => ExitCode::SUCCESS,
        Verdict::Accepted | Verdict::Refused => ExitCode::FAILURE,
    }
}

fn read_password() -> io::Result<String> {
    let mut input = io::stdin().lock();
    let mut bytes = Vec::new();
    input.by_ref().take(MOST_BYTES).read_to_end(&mut bytes)?;
    // Samba refuses the password if the pipe closes before it has written all.
    io::copy(&mut input, &mut io::sink())?;
    // For SamrValidatePassword, Samba also sends a NUL and what follows the password in its memory.
    let password = bytes.split(|byte| *byte == 0).next().unwrap_or_default();
    Ok(String::from_utf8_lossy(password).into_owned())
}

/// Samba leaves out its own check of complexity when it calls a program.
fn is_complex(request: Request<'_>) -> bool {
    let rule = Rule::Complexity(ComplexityRule::OF_DOMAIN);
    let is_met = rule.accepts(request.password, &Facts::of(&request.owner(), &WordLists::new()));
    if !is_met {
        let account = request.account.into();
        let policy = "(domain)".into();
        Event::Refused(Refusal { account, policy, rules: vec![rule.name()] }).log();
    }
    is_met
}
