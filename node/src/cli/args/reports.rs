//! The grammar of `report`.

use super::OutputArgs;
use clap::builder::PossibleValuesParser;
use clap::{Args, Subcommand};
use passquorum_domain::config::ReportKind;
use std::path::PathBuf;

/// `report`.
#[derive(Debug, Subcommand)]
pub enum ReportsCommand {
    /// List the reports, and the values for `report show --action`.
    List(OutputArgs),
    /// Print a report, or save it as a file. The audit log records that it was read.
    Show(Box<ReportArgs>),
    /// List the users who have security questions and nothing else, as CSV.
    Methods {
        /// Which node does the work, and the form of the answer.
        #[command(flatten)]
        output: OutputArgs,
        /// Instead, list the users whose recovery codes were voided or are used up, with their email addresses.
        #[arg(long)]
        no_recovery_codes: bool,
    },
}

/// `report show`.
#[derive(Debug, Clone, Args)]
pub struct ReportArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Which report.
    #[arg(value_parser = PossibleValuesParser::new(ReportKind::ALL.map(ReportKind::name)))]
    pub report: String,
    /// The first day, such as 2027-03-01 [default: a period of 30 days]
    #[arg(long, value_name = "DAY")]
    pub from: Option<String>,
    /// The last day.
    #[arg(long, value_name = "DAY")]
    pub to: Option<String>,
    /// Only the users of the policy with this name.
    #[arg(long)]
    pub policy: Option<String>,
    /// Only the users of the domain with this alias.
    #[arg(long)]
    pub domain: Option<String>,
    /// Only the users in this OU or below it. A unique short name works too.
    #[arg(long, value_name = "DN")]
    pub ou: Option<String>,
    /// Only this user or operator, by name or by subject: the 64 digits that end their link on the page Audit.
    #[arg(long)]
    pub user: Option<String>,
    /// Only this action, such as reset or unlock.
    #[arg(long)]
    pub action: Option<String>,
    /// Only rows whose detail has all these words, such as a ticket number.
    #[arg(long)]
    pub words: Option<String>,
    /// Read the directory again. Otherwise the users can be those of an hour ago.
    #[arg(long)]
    pub fresh: bool,
    /// Save the report in this file, whose name ends with .csv or .xlsx.
    #[arg(long = "out", alias = "file", conflicts_with = "json")]
    pub file: Option<PathBuf>,
}
