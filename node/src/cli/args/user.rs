//! The grammar of `user`.

use super::{EraseArgs, ExplainArgs, MethodsCommand, OutputArgs, PersonCommand, ProfilesCommand};
use clap::{Args, Subcommand};
use std::path::PathBuf;

/// `user`.
#[derive(Debug, Subcommand)]
pub enum UserCommand {
    /// Show a user's policy and methods, and whether they can reset their password; the same as `user USER`.
    Show(ExplainArgs),
    /// Show which policy applies to a user, and why.
    Policy(ExplainArgs),
    /// Show a user's effective password rules, and where each comes from.
    PasswordRules(ExplainArgs),
    /// Unlock an account that the domain has locked, and notify the user. At most three times a day for each user.
    Unlock(UnlockArgs),
    #[command(flatten)]
    Methods(MethodsCommand),
    /// Record the private address or number that personnel has for each user.
    ImportContacts(ImportContactsArgs),
    /// Stop protecting a user as an administrator or operator, after you removed their role at the identity provider.
    ForgetClaim(ExplainArgs),
    #[command(flatten)]
    Person(PersonCommand),
    /// Permanently erase a user's name and notes from the history. For a deleted account, this does the same as `user erase`.
    EraseHistory(EraseArgs),
    #[command(flatten)]
    Profiles(ProfilesCommand),
}

/// `user unlock`.
#[derive(Debug, Clone, Args)]
pub struct UnlockArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The user: logon name, UPN or email address.
    pub user: String,
    /// The number of a ticket in your service desk, for the audit log.
    #[arg(long, value_name = "NUMBER")]
    pub ticket: Option<String>,
}

/// `user import-contacts`.
#[derive(Debug, Clone, Args)]
pub struct ImportContactsArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// A CSV or XLSX file with a column User name, Work email or Employee number, and a column Contact, Private email or Mobile;
    /// `-` reads standard input. Users whom it omits keep their contact, and an empty cell removes it.
    pub file: PathBuf,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// Only show what would change.
    #[arg(long)]
    pub dry_run: bool,
}
