//! How the realm sends email.

use super::address::EmailAddress;
use super::template::EmailTemplate;
use crate::types::document;
use crate::types::language::Language;
use crate::types::pasted_list;
use crate::types::sealed::Sealed;
use crate::webhook::WebhookUrl;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EmailSettings {
    /// The SMTP servers in order: the first that accepts an email sends it.
    #[serde(default)]
    pub servers: Vec<SmtpServer>,
    /// The sender of all emails.
    pub sender: EmailAddress,
    /// The sender's name; at most 100 characters.
    pub sender_name: String,
    /// The recipients of notices to administrators.
    #[serde(default, deserialize_with = "pasted_list::deserialize")]
    pub administrators: Vec<EmailAddress>,
    /// The language of recipients whose own language has no texts.
    #[serde(default)]
    pub language: Language,
    /// The administrators' own texts, and those in further languages.
    #[serde(default)]
    pub texts: Vec<EmailText>,
    /// How many emails the servers accept in a minute.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub max_per_minute: Option<u32>,
    /// How many emails the servers accept in 24 hours.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub max_per_day: Option<u32>,
}

/// One SMTP server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SmtpServer {
    /// Its host name or address.
    pub host: String,
    #[serde(default = "SmtpServer::default_port")]
    pub port: u16,
    #[serde(default)]
    pub security: SmtpSecurity,
    /// PEM certificates of the CAs that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default)]
    pub authorities: String,
    /// The account that may send, if the server requires one.
    #[serde(default)]
    pub login: Option<SmtpLogin>,
}

/// An account at an SMTP server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SmtpLogin {
    pub user: String,
    /// The password or client secret, sealed under [`crate::types::sealed::KeyPurpose::MailAccount`] with
    /// [`SmtpServer::context`].
    pub password: Sealed,
    /// The client that gets tokens, if the server accepts nothing else.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub oauth: Option<OauthClient>,
}

/// An OAuth 2.0 client that uses the client credentials grant (RFC 6749, 4.4), as Exchange Online requires.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OauthClient {
    /// Where it gets tokens.
    pub token_url: WebhookUrl,
    /// The client's id.
    pub client: String,
    /// What the tokens are for.
    #[serde(default = "OauthClient::exchange_online_scope")]
    pub scope: String,
}

impl OauthClient {
    /// The scope of Exchange Online.
    #[must_use]
    pub fn exchange_online_scope() -> String {
        "https://outlook.office365.com/.default".to_owned()
    }
}

/// How email is protected on its way to the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SmtpSecurity {
    /// TLS starts after a greeting in clear. A server that does not offer it gets nothing.
    #[default]
    Starttls,
    /// TLS from the first byte.
    Tls,
    /// None: everyone on the way can read and change every email.
    None,
}

impl SmtpServer {
    /// The port of SMTP.
    #[must_use]
    pub fn default_port() -> u16 {
        25
    }

    /// The sealing context of a login. It binds a password to its host and user, and a client secret also to its token
    /// URL and client id.
    #[must_use]
    pub fn context(host: &str, user: &str, oauth: Option<&OauthClient>) -> Vec<u8> {
        let host = host.to_lowercase();
        // No host name and no URL has a blank in it.
        let context = match oauth {
            None => format!("{host} {user}"),
            Some(OauthClient { token_url, client, .. }) => {
                format!("{host} {} {} {client} {user}", token_url.as_str(), client.len())
            }
        };
        context.into_bytes()
    }

    #[must_use]
    pub fn address(&self) -> String {
        let Self { host, port, .. } = self;
        if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") }
    }

    /// The stored password of an account at a host, from any of these servers.
    #[must_use]
    pub fn stored_password<'a>(
        servers: &'a [Self],
        host: &str,
        user: &str,
        oauth: Option<&OauthClient>,
    ) -> Option<&'a Sealed> {
        let context = Self::context(host, user, oauth);
        let logins = servers.iter().filter_map(|server| Some((&server.host, server.login.as_ref()?)));
        let mut passwords = logins
            .filter(|(host, login)| Self::context(host, &login.user, login.oauth.as_ref()) == context)
            .map(|(_, login)| &login.password);
        passwords.next()
    }
}

/// A custom text. It overrides a built-in one or adds a language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EmailText {
    pub template: EmailTemplate,
    pub language: Language,
    /// The subject, with parameters such as `{task}`.
    pub subject: String,
    /// The text, with parameters. An empty line separates paragraphs.
    pub body: String,
}

/// The recipients of notices about the result of a policy's tasks. None are sent while no mail server is
/// configured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NoticeRecipients {
    pub user: bool,
    pub administrators: bool,
}

impl Default for NoticeRecipients {
    fn default() -> Self {
        Self { user: true, administrators: false }
    }
}

impl NoticeRecipients {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}
