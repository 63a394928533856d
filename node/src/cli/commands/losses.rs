//! Decides and tells what users lose by `realm recover` or `backup restore`, before either changes anything.

use super::running_realm::RunningRealm;
use super::{CliError, confirm, eprint_line};
use crate::cli::args::{RecoveryCodeArgs, RestoreArgs};
use crate::keys::keyring::Keyring;
use crate::realm::epoch;
use passquorum_domain::ports::Vault as _;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::apply::{RecoveryCodeHandling, UserLosses};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use std::io::{IsTerminal as _, stderr, stdin};

pub(super) fn choose_code_handling(
    args: RecoveryCodeArgs,
    is_stolen: bool,
    state: &RealmState,
    keyring: &Keyring,
) -> Result<RecoveryCodeHandling, CliError> {
    Ok(if is_stolen || state.has_unresolved_ca_theft() {
        RecoveryCodeHandling::VoidAfterTheft
    } else if state.judges_recovery_codes() && !args.void_recovery_codes {
        RecoveryCodeHandling::Judge
    } else if args.keep_recovery_codes {
        let note = keyring.seal(KeyPurpose::AuditDetail, &[], b"Recovery codes were kept.")?;
        RecoveryCodeHandling::Keep { note }
    } else {
        RecoveryCodeHandling::Void
    })
}

/// Returns the losses that are certain.
pub(super) fn print(state: &RealmState, codes: &RecoveryCodeHandling, now: Timestamp) -> UserLosses {
    let (all, last_entry) = (state.user_losses(now), state.totals().latest);
    let seconds = now.since(last_entry).0 / 1000;
    let days = match seconds / 86_400 {
        0 => String::new(),
        days => format!("{days} d "),
    };
    eprint_line(&format!(
        "The last entry is {days}{} h {} min {} s old ({}). All later changes are lost: an app, passkey or phone number \
         that was added since is gone, and one that was removed or suspended since works again.",
        seconds / 3600 % 24,
        seconds / 60 % 60,
        seconds % 60,
        utc::format(last_entry)
    ));
    let losses = match codes {
        RecoveryCodeHandling::Judge | RecoveryCodeHandling::Keep { .. } => {
            UserLosses { recovery_codes: 0, only_recovery_codes: 0, ..all }
        }
        RecoveryCodeHandling::Void | RecoveryCodeHandling::VoidAfterTheft => all,
    };
    for (count, what) in [
        (all.passcodes, "a temporary access code"),
        (all.first_password_links, "a link for a first password"),
    ] {
        if count > 0 {
            eprint_line(&format!("Users who lose {what}: {count}"));
        }
    }
    eprint_line(&describe_codes(state, codes, all));
    if let Some(notice) = epoch::describe_raise(state.level()) {
        eprint_line(&format!("warning: {notice}."));
    }
    losses
}

fn describe_codes(state: &RealmState, codes: &RecoveryCodeHandling, all: UserLosses) -> String {
    let UserLosses { recovery_codes: count, only_recovery_codes: only, .. } = all;
    let void = |consequence: &str| {
        format!(
            "Users who lose their recovery codes: {count} ({only} of them have no app, passkey or phone number)\n{consequence} Once the realm \
             runs, this lists the users without codes: passquorum report methods --no-recovery-codes"
        )
    };
    match codes {
        RecoveryCodeHandling::Judge => format!(
            "Of {count} users with recovery codes, staff lose theirs, and so do those whose password was set after the last entry or \
             has no date. Codes that were used since then for an unlock or a call work once more, and so do lists that were \
             replaced or removed. --void-recovery-codes voids all."
        ),
        RecoveryCodeHandling::Keep { .. } => format!(
            "warning: the recovery codes of {count} users stay valid. A code that was used after the last entry works once more, \
             and so does a list that was replaced or removed since, perhaps because it was stolen."
        ),
        RecoveryCodeHandling::Void if state.judges_recovery_codes() => void(
            "Ordinary users without another method get an email, and may register with their password for 30 days, on the \
             company network.",
        ),
        RecoveryCodeHandling::Void => void(
            "Below feature level 12 the realm cannot tell which codes were used, and users without another method need a \
             temporary access code. --keep-recovery-codes keeps all codes, also the used ones.",
        ),
        RecoveryCodeHandling::VoidAfterTheft => {
            void("After a theft, users without another method need a temporary access code.")
        }
    }
}

/// Asks at a terminal. A script must confirm only that it stops a running realm. A test copy costs users nothing.
pub(super) fn confirm_restore(
    args: &RestoreArgs,
    state: &RealmState,
    codes: &RecoveryCodeHandling,
    running: Option<RunningRealm>,
    now: Timestamp,
) -> Result<(), CliError> {
    if args.test {
        let losses = state.user_losses(now);
        if losses.recovery_codes > 0 {
            eprint_line(&format!(
                "In this copy only, as after a real restore: {}",
                describe_codes(state, codes, losses)
            ));
        }
        return Ok(());
    }
    print(state, codes, now);
    eprint_line(
        "Users also lose security questions that were saved with a newer data key than the backup has, such as after an \
         earlier restore of this file. Once the realm runs, this lists them: passquorum user migrate-profiles --domain ALIAS --dry-run",
    );
    match (state.api_tokens().count(), args.keep_api_tokens) {
        (0, _) => {}
        (count, true) => eprint_line(&format!(
            "{count} API tokens stay valid, even if they were revoked after the backup."
        )),
        (count, false) => eprint_line(&format!("{count} API tokens are revoked.")),
    }
    eprint_line(if *codes == RecoveryCodeHandling::VoidAfterTheft {
        "This realm replaces the old one. A stolen CA signs no valid epoch mark, so stop the old nodes yourself."
    } else {
        "This realm replaces the old one, whose nodes stop when they read its mark in the directory."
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
