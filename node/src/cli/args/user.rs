//! The grammar of `user`.

use super::{EraseArgs, ExplainArgs, MethodsCommand, PersonCommand, ProfilesCommand};
use clap::Subcommand;

/// `user`.
#[derive(Debug, Subcommand)]
pub enum UserCommand {
    /// Show a user's policy and methods, and whether they can reset their password; the same as `user USER`.
    Show(ExplainArgs),
    /// Show which policy applies to a user, and why.
    Policy(ExplainArgs),
    /// Show a user's effective password rules, and where each comes from.
    PasswordRules(ExplainArgs),
    #[command(flatten)]
    Methods(MethodsCommand),
    /// Stop protecting a user as an administrator or operator, after you removed their role at the identity provider.
    ForgetClaim(ExplainArgs),
    #[command(flatten)]
    Person(PersonCommand),
    /// Permanently erase a user's name and notes from the history. For a deleted account, this does the same as `user erase`.
    EraseHistory(EraseArgs),
    #[command(flatten)]
    Profiles(ProfilesCommand),
}
