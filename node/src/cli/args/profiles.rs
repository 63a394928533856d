//! The grammar of the commands for many users' profiles.

use super::OutputArgs;
use clap::{Args, Subcommand};
use std::path::PathBuf;

/// A part of `user`. Each task can be interrupted and run again; it then continues with the remaining profiles.
#[derive(Debug, Subcommand)]
pub enum ProfilesCommand {
    /// Move profiles to the connection's current attribute, and encrypt them with the current data key.
    #[command(name = "migrate-profiles")]
    Migrate(MigrateArgs),
    /// Remove users' security questions and other methods, so that they have to register again.
    Unregister(UnregisterArgs),
    /// Import security questions and answers from a CSV or Excel file, as if each user had registered.
    #[command(name = "import-profiles")]
    Import(ImportProfilesArgs),
}

/// `user migrate-profiles`.
#[derive(Debug, Clone, Args)]
pub struct MigrateArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The alias of the domain connection.
    #[arg(long = "domain")]
    pub alias: String,
    /// Also accept profiles that passquorum did not write itself, such as after a restore of the directory. Find out first who
    /// changed them: anyone who can write the attribute may have put a user's earlier profile back.
    #[arg(long)]
    pub accept_rewritten: bool,
    /// Only show what would change.
    #[arg(long)]
    pub dry_run: bool,
}

/// `user unregister`.
#[derive(Debug, Clone, Args)]
pub struct UnregisterArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
    /// Whose profiles.
    #[command(flatten)]
    pub who: UserSelectionArgs,
    /// Also remove profiles that this realm cannot decrypt. Without this option they stay, since they may belong to another
    /// realm.
    #[arg(long)]
    pub unreadable: bool,
    /// Only show what would change.
    #[arg(long)]
    pub dry_run: bool,
    /// Do not ask for confirmation.
    #[arg(long)]
    pub yes: bool,
}

/// Whose profiles.
#[derive(Debug, Clone, Args)]
#[group(required = true, multiple = false)]
pub struct UserSelectionArgs {
    /// A user: logon name, UPN or email address; can be repeated.
    #[arg(long = "user", value_name = "NAME")]
    pub users: Vec<String>,
    /// The members of this group: direct, nested and primary.
    #[arg(long, value_name = "DN")]
    pub group: Option<String>,
    /// All users below this object, such as an OU.
    #[arg(long = "ou", value_name = "DN")]
    pub below: Option<String>,
}

/// `user import-profiles`.
#[derive(Debug, Clone, Args)]
pub struct ImportProfilesArgs {
    /// Which node does the work, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// A CSV file or an Excel workbook with the columns user, question and answer, one answer on each line; `-` reads standard
    /// input. A question that is not in the policy's list becomes the user's own question.
    pub file: PathBuf,
    #[command(flatten)]
    pub text: super::EncodingArgs,
    /// Replace existing profiles. Without this option, users who have one keep it.
    #[arg(long)]
    pub replace: bool,
    /// Only show what would change.
    #[arg(long)]
    pub dry_run: bool,
}
