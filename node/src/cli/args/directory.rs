//! The grammar of `directory`.

use super::{ForceArgs, OutputArgs};
use clap::{Args, Subcommand, ValueEnum};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use std::path::PathBuf;

/// `directory`.
#[derive(Debug, Subcommand)]
pub enum DirectoryCommand {
    /// Enter a new service account or its new password, which is read from standard input. It is saved only if a domain
    /// controller accepts it. This does not change the password in the directory.
    SetAccount(AccountArgs),
    /// Check that the service account has the rights that it needs, and no others. This changes nothing.
    Check(CheckArgs),
    /// Transfer the roles and policies of a deleted or renamed group or OU to a new one with the same name.
    Adopt {
        #[command(flatten)]
        output: OutputArgs,
        /// The alias of the domain connection [default: the only one]
        #[arg(long = "domain")]
        alias: Option<String>,
        /// The DN in the configuration, or the DN that the object had when it was deleted.
        #[arg(value_parser = parse_dn, required_unless_present = "all", conflicts_with = "all")]
        dn: Option<DistinguishedName>,
        /// Adopt for every deleted group and OU, for example after the directory was rebuilt.
        #[arg(long)]
        all: bool,
        /// Adopt although the original still exists. Its members lose its roles and policies.
        #[arg(long, conflicts_with = "all")]
        force: bool,
    },
    /// Test resets, changes, lockout, groups and profiles on your own controllers. This creates throw-away users and groups in one OU,
    /// and deletes them.
    Selftest(SelftestArgs),
    /// Print a script that delegates the required permissions to the service account, for a domain administrator to
    /// run. This contacts no node and no domain controller.
    Delegate(DelegateArgs),
    /// Show and remove the service connection points (SCPs) by which logon screen clients find the Self-Service site.
    #[command(subcommand)]
    Point(PointsCommand),
    /// Show or rebuild the mirror: the directory container from which clients read the realm's settings.
    #[command(subcommand)]
    Mirror(MirrorCommand),
}

/// `directory check`.
#[derive(Debug, Clone, Args)]
pub struct CheckArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
    /// Check the rights on users below this OU; can be repeated [default: the OUs that the policies serve]
    #[arg(long, value_name = "DN", value_parser = parse_dn)]
    pub ou: Vec<DistinguishedName>,
    /// Check the rights on this user; can be repeated.
    #[arg(long, value_name = "NAME")]
    pub user: Vec<String>,
    /// The container of the service connection points, such as CN=One Identity,CN=System,DC=…; can be repeated.
    #[arg(long, value_name = "DN", value_parser = parse_dn)]
    pub container: Vec<DistinguishedName>,
}

/// `directory selftest`. The password is read from standard input, never from the command line.
#[derive(Debug, Clone, Args)]
pub struct SelftestArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
    /// The OU for the test's users and groups. The service account needs its usual rights there.
    #[arg(long, value_name = "DN", value_parser = parse_dn)]
    pub ou: DistinguishedName,
    /// An account that may create and delete users and groups in that OU: DN, UPN or DOMAIN\name. Its password is read
    /// from standard input.
    #[arg(long, value_name = "NAME")]
    pub account: String,
    /// Test only this controller of the connection; can be repeated [default: all]
    #[arg(long, value_name = "NAME")]
    pub controller: Vec<String>,
    /// Also write the results to this file, without names or secrets, for a bug report.
    #[arg(long, value_name = "FILE")]
    pub report: Option<PathBuf>,
    /// Do not ask for confirmation.
    #[arg(long)]
    pub yes: bool,
}

/// `directory delegate`.
#[derive(Debug, Clone, Args)]
pub struct DelegateArgs {
    /// The tool that will run the script, or the kind of directory if that is not Active Directory.
    #[arg(long)]
    pub form: DelegationFormat,
    /// The service account, by its sAMAccountName; for dsacls with the domain, such as CORP\svc-sspr. For openldap,
    /// 389 and ad-lds, its DN.
    #[arg(long)]
    pub account: String,
    /// An OU whose users the realm serves; can be repeated.
    #[arg(long, value_name = "DN", value_parser = parse_dn, required = true)]
    pub ou: Vec<DistinguishedName>,
    /// The attribute that stores profiles. For openldap and 389 the default is carLicense.
    #[arg(long = "profile-attribute", alias = "attribute", default_value = "comment", value_parser = parse_attribute)]
    #[arg(default_value_if("form", "openldap", DirectoryKind::Openldap.default_profile_attribute()))]
    #[arg(default_value_if("form", "389", DirectoryKind::Ds389.default_profile_attribute()))]
    pub attribute: String,
    /// A further attribute of users that the realm reads, as `directory check` names it; can be repeated.
    #[arg(long, value_name = "ATTRIBUTE", value_parser = parse_attribute)]
    pub read: Vec<String>,
    /// An existing container for the mirror or the service connection points; can be repeated.
    #[arg(long, value_name = "DN", value_parser = parse_dn)]
    pub container: Vec<DistinguishedName>,
    /// Also grant the rights to push changes to AD sites (`connection set --push-site`).
    #[arg(long, value_name = "TO")]
    pub push: Option<PushTarget>,
}

/// Which controllers changes are pushed to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum PushTarget {
    /// Writable domain controllers.
    Controllers,
    /// Read-only domain controllers too, which fetch passwords themselves.
    ReadOnlyToo,
}

/// A tool that writes access lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum DelegationFormat {
    /// A shell script for Samba's own tools.
    SambaTool,
    /// A batch file for Windows.
    Dsacls,
    /// A shell script for OpenLDAP with its configuration in cn=config.
    Openldap,
    /// A shell script for 389 Directory Server.
    #[value(name = "389")]
    Ds389,
    /// A batch file for AD LDS.
    AdLds,
}

fn parse_attribute(text: &str) -> Result<String, String> {
    let is_name = text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    if is_name {
        Ok(text.to_owned())
    } else {
        Err("use the attribute's LDAP name, such as comment".to_owned())
    }
}

fn parse_dn(text: &str) -> Result<DistinguishedName, String> {
    let name = DistinguishedName::parse(text).map_err(|problem| problem.to_string())?;
    match name.syntax_error() {
        Some(_) => Err(r"use one DN without LDAP://, and write a comma within a name as \,".to_owned()),
        None => Ok(name),
    }
}

/// `directory point`.
#[derive(Debug, Subcommand)]
pub enum PointsCommand {
    /// List the service connection points of every domain: URLs, age, and what to do with each.
    #[command(visible_alias = "show")]
    List(OutputArgs),
    /// Remove a service connection point of another realm or product, such as One Identity Password Manager.
    Remove(RemovePointArgs),
}

/// `directory point remove`.
#[derive(Debug, Clone, Args)]
pub struct RemovePointArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// Its distinguished name, as `directory point list` shows it.
    pub dn: String,
    /// Do not ask for confirmation.
    #[arg(long)]
    pub yes: bool,
}

/// `directory mirror`.
#[derive(Debug, Subcommand)]
pub enum MirrorCommand {
    /// Show where the mirror is, whether it is current, and how large each part is.
    Show(OutputArgs),
    /// Remove the mirror; the leader writes it again within seconds.
    Rebuild(OutputArgs),
}

/// `directory set-account`. The password is read from standard input, never from the command line.
#[derive(Debug, Clone, Args)]
pub struct AccountArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The alias of the domain connection [default: the only one]
    #[arg(long = "domain")]
    pub alias: Option<String>,
    /// The service account: DN, UPN or DOMAIN\name [default: the current one]
    #[arg(long = "account")]
    pub bind_name: Option<String>,
    #[command(flatten)]
    pub force: ForceArgs,
}
