//! The grammar of the commands for a user's methods.

use super::OutputArgs;
use clap::{Args, Subcommand};

/// A part of `user`.
#[derive(Debug, Subcommand)]
pub enum MethodsCommand {
    /// Show the apps, passkeys, phone number and recovery codes of a user.
    #[command(name = "methods")]
    List(ListMethodsArgs),
    /// Remove a user's lost method. If it was their last one, they need a temporary access code to register again.
    /// Works for administrators and operators too.
    #[command(name = "remove-method")]
    Remove(RemoveMethodsArgs),
    /// Clear a user's "This was not me" report. Their suspended methods work again, so first remove stolen ones. A
    /// disputed recorded contact is removed until the next import. Works for administrators and operators too.
    #[command(name = "clear-objection")]
    Clear(ListMethodsArgs),
    /// Issue a temporary access code, with which a user registers their methods again. Works for administrators and
    /// operators too.
    Passcode(PasscodeArgs),
    /// Send a new employee a link with which they choose their first password.
    FirstPassword(FirstPasswordArgs),
    /// Revoke a user's unused temporary access code or first-password link.
    WithdrawPasscode {
        /// Which user.
        #[command(flatten)]
        of: ListMethodsArgs,
        /// The number of a ticket in your service desk, for the audit log.
        #[arg(long, value_name = "NUMBER")]
        ticket: Option<String>,
    },
}

/// `user methods`, `user clear-objection` and `user withdraw-passcode`.
#[derive(Debug, Clone, Args)]
pub struct ListMethodsArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user: logon name, UPN or email address.
    pub user: String,
}

/// `user remove-method`.
#[derive(Debug, Clone, Args)]
pub struct RemoveMethodsArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user: logon name, UPN or email address.
    pub user: String,
    /// The name or id of the method, as `user methods` shows them.
    #[arg(required_unless_present = "all", conflicts_with = "all")]
    pub id: Option<String>,
    /// Remove all of the user's methods. What their profile holds, such as security questions, stays unless it is suspended.
    #[arg(long)]
    pub all: bool,
}

/// `user passcode`.
#[derive(Debug, Clone, Args)]
pub struct PasscodeArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user: logon name, UPN or email address.
    pub user: String,
    /// For how many hours it is valid.
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=168))]
    pub hours: u64,
    /// The number of a ticket in your service desk, for the audit log.
    #[arg(long, value_name = "NUMBER")]
    pub ticket: Option<String>,
}

/// `user first-password`.
#[derive(Debug, Clone, Args)]
pub struct FirstPasswordArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user: logon name, UPN or email address.
    pub user: String,
    /// Their private email address or phone number.
    #[arg(long, value_name = "ADDRESS")]
    pub to: String,
    /// The first day on which the link works, such as 2027-03-01. Without it the link works at once.
    #[arg(long, value_name = "DATE")]
    pub valid_from: Option<String>,
    /// The language of the message, such as de.
    #[arg(long)]
    pub language: Option<String>,
    /// The number of a ticket in your service desk, for the audit log.
    #[arg(long, value_name = "NUMBER")]
    pub ticket: Option<String>,
}
