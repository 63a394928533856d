//! The program for Samba's `check password script`. Samba passes the password on standard input and the user in the
//! environment, and accepts the password if the program ends with 0. All writes to the directory wait meanwhile.

use passquorum_local::event::{ControllerEvent, FilterRefusal};
use passquorum_local::file::LocalRules;
use passquorum_local::folder::LocalFolder;
use passquorum_local::verdict::{FilterRequest, FilterVerdict, check_password};
use passquorum_rules::context::RuleContext;
use passquorum_rules::rule::{ComplexityRule, Rule};
use passquorum_rules::words::WordLists;
use std::alloc::System;
use std::io::{self, Read as _};
use std::process::ExitCode;
use zeroizing_alloc::ZeroAlloc;

#[global_allocator]
static ALLOCATOR: ZeroAlloc<System> = ZeroAlloc(System);

/// Enough to see that a password is longer than any policy accepts.
const MAX_INPUT_BYTES: u64 = 4096;

fn main() -> ExitCode {
    // The message of a panic could quote the password.
    std::panic::set_hook(Box::new(|_| {}));
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let folder = match arguments.as_slice() {
        [] => LocalFolder::default(),
        [option, path] if option == "--folder" => LocalFolder::new(path),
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
    let request = FilterRequest { account: &account, full_name: &full_name, password: &password };
    match check_password(request, &folder, || LocalRules::load(&folder), &mut |event| event.log()) {
        FilterVerdict::Exempt => ExitCode::SUCCESS,
        FilterVerdict::Accepted if is_complex(request) => ExitCode::SUCCESS,
        FilterVerdict::Accepted | FilterVerdict::Refused => ExitCode::FAILURE,
    }
}

fn read_password() -> io::Result<String> {
    let mut input = io::stdin().lock();
    let mut bytes = Vec::new();
    input.by_ref().take(MAX_INPUT_BYTES).read_to_end(&mut bytes)?;
    // Samba refuses the password if the pipe closes before it has written all.
    io::copy(&mut input, &mut io::sink())?;
    // For SamrValidatePassword, Samba also sends a NUL and what follows the password in its memory.
    let password = bytes.split(|byte| *byte == 0).next().unwrap_or_default();
    Ok(String::from_utf8_lossy(password).into_owned())
}

/// Samba leaves out its own check of complexity when it calls a program.
fn is_complex(request: FilterRequest<'_>) -> bool {
    let rule = Rule::Complexity(ComplexityRule::DOMAIN_DEFAULT);
    let is_met =
        rule.accepts(request.password, &RuleContext::new(&request.account_details(), &WordLists::new()));
    if !is_met {
        let account = request.account.into();
        let policy = "(domain)".into();
        ControllerEvent::Refused(FilterRefusal { account, policy, rules: vec![rule.name()] }).log();
    }
    is_met
}
