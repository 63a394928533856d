//! Tells the operator what users lose by `realm recover` or `backup restore`, before either changes anything.

use super::running_realm::RunningRealm;
use super::{CliError, confirm, eprint_line};
use crate::cli::args::RestoreArgs;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::UserLosses;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use std::io::{IsTerminal as _, stderr, stdin};

/// `last_entry` is the time of the last change that the state has.
pub(super) fn print(losses: UserLosses, last_entry: Timestamp, now: Timestamp) {
    let UserLosses { recovery_codes, only_recovery_codes, passcodes, first_password_links } = losses;
    let seconds = now.since(last_entry).0 / 1000;
    let days = match seconds / 86_400 {
        0 => String::new(),
        days => format!("{days} d "),
    };
    eprint_line(&format!(
        "The last entry is {days}{} h {} min {} s old ({}). All later changes are lost: an app, passkey or phone number \
         that was added since is gone, and one that was removed since works again.",
        seconds / 3600 % 24,
        seconds / 60 % 60,
        seconds % 60,
        utc::format(last_entry)
    ));
    eprint_line(&format!(
        "Users who lose\n  \
         their recovery codes: {recovery_codes} ({only_recovery_codes} of them have no app, passkey or phone number)\n  \
         a temporary access code: {passcodes}\n  \
         a link for a first password: {first_password_links}"
    ));
    if recovery_codes > 0 {
        eprint_line(
            "The realm does not tell them. Once it runs, invite them to create new codes; this lists them with their \
             email addresses: passquorum report methods --no-recovery-codes",
        );
    }
}

/// Asks at a terminal. A script must confirm only that it stops a running realm. A test copy costs users nothing.
pub(super) fn confirm_restore(
    args: &RestoreArgs,
    state: &RealmState,
    running: Option<RunningRealm>,
    now: Timestamp,
) -> Result<(), CliError> {
    if args.test {
        return Ok(());
    }
    print(state.user_losses(now), state.totals().latest, now);
    eprint_line(
        "Users also lose security questions that were saved with a newer data key than the backup has, such as after an \
         earlier restore of this file. Once the realm runs, this lists them: passquorum user migrate-profiles --domain ALIAS --dry-run",
    );
    eprint_line(if args.replace {
        "This realm replaces the old one, whose nodes stop when they read its mark in the directory."
    } else {
        "Without --replace or --test, this creates a second live realm: old nodes that still run keep changing accounts."
    });
    let has_terminal = stdin().is_terminal() && stderr().is_terminal();
    if let Some(RunningRealm { evidence, .. }) = running {
        let objection = format!(
            "{evidence}. This restore would stop that realm, and lose its changes since the backup. To practise, use --test \
             instead of --replace"
        );
        if !has_terminal && !args.yes && !args.ca.stolen {
            return Err(CliError::failed(format!(
                "{objection}. To replace it, add --yes. Nothing was changed"
            )));
        }
        eprint_line(&format!("warning: {objection}."));
    }
    if args.yes || !has_terminal {
        return Ok(());
    }
    confirm::require_name("the command's name", "restore", "--yes")
}
