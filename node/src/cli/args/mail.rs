//! The grammar of `mail`.

use super::OutputArgs;
use clap::{Args, Subcommand, ValueEnum};
use passquorum_domain::email::{EmailAddress, OauthClient, SmtpSecurity};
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
    /// Set the mail servers. The password of an account is read from standard input.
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
    /// A mail server, as HOST or HOST:PORT (25 without a port); can be repeated, in order of preference.
    #[arg(long = "server", value_name = "HOST[:PORT]", required = true)]
    pub servers: Vec<String>,
    /// How the connection to the servers is encrypted.
    #[arg(long, value_enum, default_value = "starttls")]
    pub security: SmtpSecurityArg,
    /// A PEM file with the CA certificates of the servers [default: those of this host]
    #[arg(long)]
    pub authorities: Option<PathBuf>,
    /// The account with which to sign in to the servers.
    #[arg(long)]
    pub user: Option<String>,
    /// The OAuth token URL of that account, for servers that accept no password, such as Exchange Online:
    /// https://login.microsoftonline.com/TENANT/oauth2/v2.0/token. Enter the client secret instead of a password.
    #[arg(long, value_name = "URL", requires = "user", requires = "oauth_client")]
    #[arg(value_parser = |text: &str| WebhookUrl::try_from(text.to_owned()))]
    pub oauth_token_url: Option<WebhookUrl>,
    /// The OAuth client id of the application that was registered to send email.
    #[arg(long, value_name = "ID", requires = "oauth_token_url")]
    pub oauth_client: Option<String>,
    /// The OAuth scope of the tokens.
    #[arg(long, value_name = "SCOPE", default_value_t = OauthClient::exchange_online_scope())]
    pub oauth_scope: String,
    /// The sender's address.
    #[arg(long)]
    pub sender: EmailAddress,
    /// The sender's name.
    #[arg(long, default_value = "passquorum")]
    pub sender_name: String,
    /// An administrator's address, for alerts and notifications; can be repeated. Without any, alerts go to the full administrators.
    #[arg(long = "administrator", value_name = "ADDRESS")]
    pub administrators: Vec<EmailAddress>,
    /// The fallback language, for users whose own language is not available.
    #[arg(long, default_value = "en")]
    pub language: Language,
    /// How many emails the servers accept in a minute; 30 for Exchange Online.
    #[arg(long, value_name = "NUMBER")]
    pub max_per_minute: Option<u32>,
    /// How many emails the servers accept in a day; 10000 for Exchange Online.
    #[arg(long, value_name = "NUMBER")]
    pub max_per_day: Option<u32>,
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
