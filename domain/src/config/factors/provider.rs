//! Providers of text messages, calls and push notifications, each described by templates of HTTP requests.

mod parameter;
mod templates;
#[cfg(test)]
mod tests;
mod validation;

pub use parameter::{ProviderParameter, TemplateSegment};
pub use templates::ProviderTemplate;
pub use validation::ProviderConfigError;

use crate::policy::workflow::{Identifier, UserAttribute};
use crate::types::sealed::Sealed;
use crate::types::time::Span;
use crate::webhook::WebhookUrl;
use regex_lite::{Regex, RegexBuilder};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MessageProvider {
    /// The name after `provider:`.
    pub name: Identifier,
    /// What users call it.
    pub label: String,
    pub channel: MessageChannel,
    /// The account at the provider: `%USER%`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub user: String,
    /// Its password or key, sealed with [`MessageProvider::context`]: `%PASS%`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password: Option<Sealed>,
    /// Send `user` and `password` by HTTP basic authentication.
    #[serde(default)]
    pub basic_authentication: bool,
    /// Where `user` and `password` get a bearer token for the requests, as client credentials. `basic_authentication` then applies there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token_url: Option<WebhookUrl>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub token_scope: String,
    /// `%SENDERID%`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub sender_id: String,
    /// PEM certificates of the CAs that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
    /// The time for each request.
    pub timeout: Span,
    /// The attribute by which the provider knows a user: `%ACCOUNT%`.
    pub user_attribute: UserAttribute,
    /// The attributes with telephone numbers, in order of preference.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub phone_attributes: Vec<UserAttribute>,
    /// Prefer the number that the user has registered.
    #[serde(default)]
    pub registered_numbers: bool,
    /// How `%TO%` is written.
    #[serde(default)]
    pub number_format: NumberFormat,
    /// The country code of numbers that are written without one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country_code: Option<u16>,
    /// The beginnings of the numbers that may get a message, such as `+49`; when empty all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub allowed_prefixes: Vec<String>,
    /// `%MESSAGE%`, with `%CODE%` in it; when empty a text in the user's language.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub message: String,
    /// How many digits a code has.
    pub digits: u8,
    /// How long a code or a request for approval is valid.
    pub life: Span,
    /// Sends the message, places the call or pushes the notification. Its `url` is empty if users read the code from a token.
    pub start: ProviderRequest,
    /// Asks whether the user has approved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub poll: Option<ProviderRequest>,
    /// Checks a typed code that the provider has made. Without `poll` and `check` the realm makes and checks the code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub check: Option<ProviderRequest>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageChannel {
    Sms,
    Call,
    Push,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NumberFormat {
    /// `+4930123456`
    #[default]
    Plus,
    /// `4930123456`
    Plain,
    /// `004930123456`
    Zeros,
    /// As the directory has it.
    Raw,
}

/// The template of one request, and how to read its answer.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ProviderRequest {
    pub method: HttpMethod,
    /// Parameters may stand in its path and query.
    pub url: String,
    /// Each as `Name: value`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub headers: Vec<String>,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub body: String,
    /// The body's content type, and how values are written into it.
    pub encoding: BodyEncoding,
    /// The statuses of answers that the patterns apply to, such as `200` or `401`; when empty 200 to 299. Only
    /// 200 to 299 can accept; another listed status is a refusal.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub statuses: Vec<String>,
    /// A regular expression that an answer matches if the message was sent, the user approved or the code is right.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub accepted: String,
    /// A regular expression that an answer matches if the provider or the user refused.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub refused: String,
    /// A regular expression whose first group finds the provider's id of the request: `%REFERENCE%`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub reference: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "UPPERCASE")]
pub enum HttpMethod {
    #[default]
    Post,
    Get,
    Put,
    /// For SCIM. No configuration has it.
    #[serde(skip)]
    Patch,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BodyEncoding {
    #[default]
    Form,
    Json,
    Xml,
    Plain,
}

impl ProviderRequest {
    /// Compiles a pattern. The limit bounds the time that it takes to match an answer.
    pub fn compile_pattern(text: &str) -> Result<Regex, regex_lite::Error> {
        RegexBuilder::new(text).size_limit(32 * 1024).build()
    }

    #[must_use]
    pub fn uses(&self, parameter: ProviderParameter) -> bool {
        [&self.url, &self.body].into_iter().chain(&self.headers).any(|text| parameter.occurs_in(text))
    }
}

impl MessageProvider {
    /// The longest `timeout`. One form may wait for two requests, and a node answers within a minute.
    pub const MAX_TIMEOUT: Span = Span::seconds(20);

    /// Whether the realm makes and checks the code.
    #[must_use]
    pub fn uses_realm_code(&self) -> bool {
        self.poll.is_none() && self.check.is_none()
    }

    /// Whether a proof begins with a message, a call or a notification.
    #[must_use]
    pub fn sends_message(&self) -> bool {
        !self.start.url.is_empty()
    }

    /// Whether any request contains this parameter, also by way of the message.
    #[must_use]
    pub fn uses(&self, parameter: ProviderParameter) -> bool {
        self.requests().any(|request| {
            request.uses(parameter)
                || (request.uses(ProviderParameter::Message) && parameter.occurs_in(&self.message))
        })
    }

    fn requests(&self) -> impl Iterator<Item = &ProviderRequest> {
        std::iter::once(&self.start).chain(&self.poll).chain(&self.check)
    }

    #[must_use]
    pub fn uses_registered_numbers(&self) -> bool {
        self.registered_numbers && self.channel != MessageChannel::Push
    }

    /// What the password is bound to: the servers of all requests and of tokens.
    #[must_use]
    pub fn context(&self) -> Vec<u8> {
        let server = |url: &str| {
            let (scheme, rest) = url.split_once("://").unwrap_or_default();
            format!(" {scheme}://{}", rest.split(['/', '?']).next().unwrap_or_default().to_lowercase())
        };
        let urls = self.requests().map(|request| request.url.as_str());
        let servers: std::collections::BTreeSet<_> =
            urls.chain(self.token_url.iter().map(WebhookUrl::as_str)).map(server).collect();
        format!("provider{}", servers.into_iter().collect::<String>()).into_bytes()
    }
}
