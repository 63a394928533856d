//! The grammar of `mail`.

use super::{Clearable, ForceArgs, OutputArgs};
use clap::{Args, Subcommand, ValueEnum};
use passquorum_domain::email::{EmailAddress, SmtpSecurity};
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::language::Language;
use passquorum_domain::webhook::WebhookUrl;
use std::path::PathBuf;

/// `mail`.
#[derive(Debug, Subcommand)]
pub enum MailCommand {
    /// Show the mail servers and the sender of emails.
    #[command(visible_aliases = ["list", "show"])]
    Servers(OutputArgs),
    /// Set the mail servers. Settings that are not given stay. The password of an account is read from standard input; an
    /// empty line keeps it for the same servers.
    Set(Box<SetMailArgs>),
    /// Queue a test email.
    Test(TestMailArgs),
    /// Show which emails are waiting and why, and whether recent emails were sent.
    Queue(OutputArgs),
    /// Send a waiting email now, even if it was set aside.
    Retry(RetryMailArgs),
}

/// `mail set`.
#[derive(Debug, Clone, Args)]
pub struct SetMailArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// A mail server, as HOST or HOST:PORT (25 without a port); can be repeated, in order of preference [default: no change]
    #[arg(long = "server", value_name = "HOST[:PORT]")]
    pub servers: Vec<String>,
    /// How the connection to the servers is encrypted [default: no change; starttls at first, and for another server instead of none]
    #[arg(long, value_enum)]
    pub security: Option<SmtpSecurityArg>,
    /// A PEM file with the CA certificates of the servers; '' for those of each node's host [default: no change]
    #[arg(long)]
    pub authorities: Option<Clearable<PathBuf>>,
    /// The account with which to sign in to the servers; '' for none [default: no change]
    #[arg(long)]
    pub user: Option<Clearable<String>>,
    /// The OAuth token URL of that account, for servers that accept no password, such as Exchange Online:
    /// https://login.microsoftonline.com/TENANT/oauth2/v2.0/token. Enter the client secret instead of a password. '' for
    /// none [default: no change]
    #[arg(long, value_name = "URL")]
    #[arg(value_parser = |text: &str| passquorum_text::read_pasted_link(text).parse::<Clearable<WebhookUrl>>())]
    pub oauth_token_url: Option<Clearable<WebhookUrl>>,
    /// The OAuth client id of the application that was registered to send email [default: no change]
    #[arg(long, value_name = "ID")]
    pub oauth_client: Option<String>,
    /// The OAuth scope of the tokens [default: no change; at first that of Exchange Online]
    #[arg(long, value_name = "SCOPE")]
    pub oauth_scope: Option<String>,
    /// The sender's address [default: no change]
    #[arg(long)]
    pub sender: Option<EmailAddress>,
    /// The sender's name [default: no change; at first passquorum]
    #[arg(long)]
    pub sender_name: Option<String>,
    /// An administrator's address, for alerts and notifications; can be repeated; '' for none, which sends alerts to the full
    /// administrators [default: no change]
    #[arg(long = "administrator", value_name = "ADDRESS")]
    pub administrators: Vec<Clearable<EmailAddress>>,
    /// The fallback language, for users whose own language is not available [default: no change; at first en]
    #[arg(long)]
    pub language: Option<Language>,
    /// How many emails the servers accept in a minute; 30 for Exchange Online; '' for no limit [default: no change]
    #[arg(long, value_name = "NUMBER")]
    pub max_per_minute: Option<Clearable<u32>>,
    /// How many emails the servers accept in a day; 10000 for Exchange Online; '' for no limit [default: no change]
    #[arg(long, value_name = "NUMBER")]
    pub max_per_day: Option<Clearable<u32>>,
    #[command(flatten)]
    pub force: ForceArgs,
}

/// `mail test`.
#[derive(Debug, Clone, Args)]
pub struct TestMailArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The recipient's address.
    pub to: EmailAddress,
}

/// `mail retry`.
#[derive(Debug, Clone, Args)]
pub struct RetryMailArgs {
    /// Which node to ask, and the form of the answer.
    #[command(flatten)]
    pub output: OutputArgs,
    /// The email's ID; `passquorum mail queue` shows it.
    pub id: EmailId,
}

/// How mail is protected on its way to a server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum SmtpSecurityArg {
    /// STARTTLS; a server that does not offer it gets no email.
    Starttls,
    /// Implicit TLS (SMTPS), usually on port 465.
    Tls,
    /// No encryption: anyone on the network path can read and change every email.
    None,
}

impl From<SmtpSecurityArg> for SmtpSecurity {
    fn from(security: SmtpSecurityArg) -> Self {
        match security {
            SmtpSecurityArg::Starttls => Self::Starttls,
            SmtpSecurityArg::Tls => Self::Tls,
            SmtpSecurityArg::None => Self::None,
        }
    }
}
