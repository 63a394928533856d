//! The faults of a configuration. The log and the state store a code and values; the message is formatted for display.
//!
//! At feature level 6 the state stores the messages themselves. They must match release 94daba4 byte for byte, which
//! `raft/tests/releases` checks. If you reword a fault, add its old wording to `level_6_messages`.

use super::ConfigProblem;
use super::branding::{LogoError, LowContrastError};
use super::factors::FactorConfigError;
use super::passwords::PasswordConfigError;
use crate::directory::DirectoryKind;
use crate::email::EmailTemplateError;
use crate::policy::helpdesk::CallerQuestions;
use crate::policy::workflow::{CustomActivityError, WorkflowConfigError};
use crate::types::time::Span;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A field of a configuration that is not valid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvalidField {
    /// Where, as a path such as `policies[0].lockout.threshold`.
    pub field: String,
    #[serde(rename = "fault")]
    pub error: ValidationError,
}

impl From<InvalidField> for ConfigProblem {
    fn from(InvalidField { field, error }: InvalidField) -> Self {
        Self { field, message: error.to_string() }
    }
}

/// The unit of a limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LimitUnit {
    Attempts,
    Characters,
    Entries,
    Kinds,
    Languages,
    /// Users.
    People,
    Questions,
    Seconds,
    Texts,
    Webhooks,
    Workflows,
    Days,
}

impl fmt::Display for LimitUnit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Attempts => "attempts",
            Self::Characters => "characters",
            Self::Entries => "entries",
            Self::Kinds => "kinds of character",
            Self::Languages => "languages",
            Self::People => "people",
            Self::Questions => "questions",
            Self::Seconds => "seconds",
            Self::Texts => "texts",
            Self::Webhooks => "webhooks",
            Self::Workflows => "workflows",
            Self::Days => "days",
        })
    }
}

/// The kind of object whose id or name is a duplicate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ConfigObjectKind {
    Connection,
    Policy,
    Webhook,
    Workflow,
}

impl fmt::Display for ConfigObjectKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Connection => "connection",
            Self::Policy => "policy",
            Self::Webhook => "webhook",
            Self::Workflow => "workflow",
        })
    }
}

/// The fault for a number outside `least..=most`.
pub(super) fn range_error(min: u64, max: u64, unit: LimitUnit) -> ValidationError {
    ValidationError::Between { min, max, unit }
}

/// Times are written as they must be typed, since the API reads a bare number as milliseconds.
fn describe_range(min: u64, max: u64, unit: LimitUnit) -> String {
    match unit {
        LimitUnit::Seconds => format!("{} to {}", Span::seconds(min), Span::seconds(max)),
        _ => format!("{min} to {max} {unit}"),
    }
}

fn question_kind_name(questions: CallerQuestions) -> &'static str {
    match questions {
        CallerQuestions::Mandatory => "mandatory",
        CallerQuestions::Helpdesk => "helpdesk",
        CallerQuestions::Both => "mandatory and helpdesk",
    }
}

/// Why a field is invalid, and how to correct it. Append new faults at the end; each needs a feature level.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ValidationError {
    /// A line of text that is too short, too long or not one line.
    #[error("use {min} to {max} characters, none of them control characters")]
    Line {
        #[serde(rename = "least")]
        min: usize,
        #[serde(rename = "most")]
        max: usize,
    },
    /// Like [`Self::Line`], for a text that may be empty.
    #[error("use at most {max} characters, none of them control characters")]
    OptionalLine {
        #[serde(rename = "most")]
        max: usize,
    },
    /// A number out of its bounds.
    #[error("use {}", describe_range(*min, *max, *unit))]
    Between {
        #[serde(rename = "least")]
        min: u64,
        #[serde(rename = "most")]
        max: u64,
        #[serde(rename = "of")]
        unit: LimitUnit,
    },
    /// Too many of something.
    #[error("use at most {max} {unit}")]
    #[serde(rename = "at-most")]
    OverLimit {
        #[serde(rename = "most")]
        max: usize,
        #[serde(rename = "of")]
        unit: LimitUnit,
    },
    /// Too large a number.
    #[error("use at most {0}")]
    TooHigh(u32),
    #[error("another {0} has this id; a new one needs a new UUID")]
    RepeatedId(ConfigObjectKind),
    #[error("another {0} has this name")]
    RepeatedName(ConfigObjectKind),
    #[error("another question has this id")]
    RepeatedQuestionId,
    #[error("another connection has this alias; share that one instead")]
    RepeatedAlias,
    /// The object to remove does not exist.
    #[error("there is none with this id; it may have been removed already")]
    NotThere,

    /// A connection that the realm does not have.
    #[error("there is no domain connection with this id; add it first")]
    UnknownConnection,
    /// The name of the mirror's container is invalid.
    #[error("use a name such as CN=_QPMStorageContainer,CN=System,DC=...")]
    ContainerName,
    /// The former attribute is the present one.
    #[error("name the attribute that held profiles before this one, or none")]
    FormerAttribute,
    /// No certificate of a CA.
    #[error("give at least one PEM certificate of a CA")]
    NoAuthority,
    /// An optional list of CAs is neither empty nor PEM.
    #[error("give PEM certificates of CAs, or leave it empty")]
    NotAnAuthority,
    /// No domain controller.
    #[error("name at least one domain controller, as ldaps://host")]
    NoController,
    /// Only the controller that the visitor's computer names.
    #[error(
        "name others too, such as default: most visitors' computers do not say which controller they use"
    )]
    OnlyClientController,
    /// The base does not say which domain it is.
    #[error("for this the base has to end with the domain, such as DC=example,DC=com")]
    BaseWithoutDomain,
    /// A controller's address is invalid.
    #[error("use ldaps://host or ldaps://host:port")]
    ControllerAddress,
    /// Push sites are set, but the base names no domain.
    #[error("to push, the base has to end with the domain, such as DC=example,DC=com")]
    PushWithoutDomain,
    /// Too many AD sites.
    #[error("name 16 sites at most: replication reaches the others by itself")]
    TooManySites,
    #[error("this site is named before")]
    RepeatedSite,
    /// An attribute name is invalid.
    #[error("use an LDAP attribute name such as comment")]
    AttributeName,
    /// A distinguished name that no object can have.
    #[error(
        "a quote is opened and not closed, so that the name stands for nobody; close it, or write \\\" for one that belongs to the name"
    )]
    OpenQuote,
    /// A password under a key that was removed.
    #[error("it is encrypted with a key that the realm does not have; enter the password again")]
    LostKey,

    /// A workflow's list of activities is invalid.
    #[error(transparent)]
    Workflow(WorkflowConfigError),
    /// A built-in workflow occurs twice.
    #[error("the policy has this workflow already")]
    RepeatedWorkflow,
    /// A code by email without a mail server.
    #[error("a code goes by email, but no mail server is configured; do that first")]
    NoMailServer,
    /// A custom activity is invalid.
    #[error(transparent)]
    CustomActivity(CustomActivityError),
    /// Translations of options for a field that has none.
    #[error("take these out: there is nothing to choose from")]
    NothingToChoose,
    /// Options whose translations do not match them.
    #[error("name the {0} things to choose from in their order, all different, each in 1 to 100 characters")]
    OtherChoice(usize),

    /// More questions for a caller than there are.
    #[error("use 1 to {available}, the number of the policy's {} questions", question_kind_name(*.kind))]
    CallerQuestions {
        /// How many questions of this kind the policy has.
        #[serde(rename = "there")]
        available: usize,
        #[serde(rename = "of")]
        kind: CallerQuestions,
    },
    /// Operators would need answers that the policy stores only as hashes.
    #[error(
        "the answers to mandatory questions are not kept for this; keep them, or ask helpdesk questions only"
    )]
    AnswersNotKept,
    /// A question that is not on the list.
    #[error("a question to be asked is not on the policy's list")]
    QuestionNotListed,
    /// A question whose answer operators may see.
    #[error("a question to be asked is for the helpdesk, whose operators may see the answer")]
    QuestionForHelpdesk,
    #[error("a question is to be asked twice")]
    RepeatedQuestion,
    /// Questions that no profile has.
    #[error("nobody registers questions of these kinds under this policy")]
    #[serde(rename = "nobody-registers")]
    QuestionsNeverRegistered,
    /// More optional questions than there are.
    #[error("there are not so many optional questions")]
    TooFewOptional,
    /// A profile without a question.
    #[error("a profile needs at least one question")]
    NoQuestion,

    /// The bounds on a password's length are invalid.
    #[error("use a minimum length from 1 and a maximum up to 256")]
    PasswordLength,
    /// A rule that refuses nothing.
    #[error("give at least one bound: without one the rule refuses nothing")]
    NoBound,
    /// A list of words that is empty or too long.
    #[error("use 1 to 5000 words; a longer list can be one of breached passwords")]
    Words,
    /// A rule on user properties names none.
    #[error("name at least one property")]
    NoProperty,

    /// No group could administer the realm.
    #[error("keep at least one group with the full role; else nobody could change this again")]
    NoFullRole,
    /// A role for no policy.
    #[error("name at least one policy")]
    NoPolicy,
    /// A role for a policy that was removed.
    #[error("it names a policy that is not there; take it out of the role first")]
    UnknownPolicy,

    /// No mail server, or too many.
    #[error("name one to ten SMTP servers")]
    MailServers,
    /// A mail server's host is invalid.
    #[error("use a host name or an address, without a port")]
    HostName,
    /// The port is 0.
    #[error("use a port from 1 to 65535")]
    Port,
    /// A password without TLS.
    #[error("a password is never sent in clear; use starttls or tls, or no account")]
    PasswordInClear,
    /// Two texts for one email.
    #[error("there is another text for this email in this language")]
    RepeatedText,
    /// An email text has an unknown parameter or an unmatched brace.
    #[error(transparent)]
    Template(EmailTemplateError),
    /// A webhook that selects no events.
    #[error("select at least one event type")]
    NoEvent,

    /// A password expiry rule names no day.
    #[error("name at least one number of days before the password expires")]
    NoDay,
    /// Too many reminders, or too long a time.
    #[error("use at most {max} numbers of days from 1 to {max_days}")]
    Days {
        /// The maximum number of reminders.
        #[serde(rename = "most")]
        max: usize,
        /// The maximum number of days.
        #[serde(rename = "longest")]
        max_days: u16,
    },
    /// Two entries for one domain.
    #[error("there is an entry for this domain before; put both together")]
    RepeatedDomain,
    /// A scope of leavers names no group or OU.
    #[error("name a group or an OU of people who have left")]
    #[serde(rename = "nobody-left")]
    EmptyLeaverScope,
    /// The search would show names that the realm hides.
    #[error("a search shows names, and the realm hides them on every page; choose one of both")]
    HiddenNames,
    /// A picture that is not accepted.
    #[error(transparent)]
    Logo(LogoError),
    /// A colour has too little contrast.
    #[error(transparent)]
    LowContrast(LowContrastError),
    /// An address for help that cannot become a link.
    #[error("use an address of at most 500 characters that begins with https://, http:// or mailto:")]
    HelpAddress,
    /// A factor that cannot be used.
    #[error(transparent)]
    Factor(FactorConfigError),
    #[error(transparent)]
    Password(PasswordConfigError),
    #[error(
        "computers find the realm's key in its service connection points: name a storage container for clients first"
    )]
    OfflineWithoutMirror,
    #[error("name at least one recipient, or select no report")]
    ReportsWithoutRecipient,
    #[error(
        "the native format does not go to syslog and holds no names or notes; choose flat, ocsf-1.8 or cef"
    )]
    NativeFormat,
    #[error("use 1 to 3660 days")]
    Retention,
    #[error("only a server at a loopback address, such as 127.0.0.1, may be used without TLS")]
    DatabaseInClear,
    #[error(
        "an activity follows the policy's methods, but the policy has no list; set one on its tab Methods, or in [methods]"
    )]
    NoMethodList,
    #[error("name each method once, and at most 15")]
    RepeatedMethod,
    #[error("offer enough methods for what users need, privileged users too; at least one")]
    TooFewMethods,
    #[error("security questions are among the offered methods, so they do not end; remove them or this date")]
    QuestionsOffered,
    #[error("use 1 to 168 hours")]
    PasscodeHours,
    #[error(
        "name a provider of text messages whose request has %TO% and %MESSAGE%, and that checks no codes itself"
    )]
    NoTextProvider,
    #[error("syslog has no headers and no tokens; leave this empty")]
    NotForSyslog,
    #[error("this applies only to an address that starts with syslog+tls://")]
    OnlyForSyslog,
    #[error("tokens need a token URL, a client ID and the client's secret")]
    IncompleteClient,
    #[error("only Active Directory has this, and the connection leads to {0}; remove it")]
    OnlyActiveDirectory(DirectoryKind),
    #[error("this connection only gets passwords, and no user comes from it; name another one")]
    ConnectionWithoutUsers,
    #[error(
        "there is no connected system {0}; add it on the page Connected systems, or with passquorum password connected-system set"
    )]
    UnknownSystem(String),
    #[error("this connected system is named before")]
    RepeatedSystem,
    #[error("use the service's base URL without a query, such as https://scim.example.com/v2")]
    ScimAddress,
    #[error(
        "this base joins two directories whose users the realm keeps apart; use a base within one of them"
    )]
    SpansDirectories,
    #[error("this filter is for OpenLDAP and 389, and the connection leads to {0}; remove it")]
    FilterUnsupported(DirectoryKind),
    #[error("use 2 or more, and give the policy a list that offers so many methods; or leave this empty")]
    OutsideMethods,
}
