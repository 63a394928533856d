//! The requests to a provider of messages, calls or push notifications, and what its answers mean.
//!
//! Invariants: a value cannot change the structure of a request; no error contains a part of a request or an answer, since both
//! may hold the code.

mod escape;
#[cfg(test)]
mod tests;

use crate::oauth::{AccessTokenCache, AccessTokenError, ClientCredentials};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use escape::EscapeContext;
use passquorum_domain::config::factors::{
    BodyEncoding, HttpMethod, MessageChannel, MessageProvider, ProviderParameter, ProviderRequest,
    TemplateSegment,
};
use passquorum_domain::ports::{ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use zeroize::Zeroizing;

const MAX_REFERENCE_LEN: usize = 256;

pub struct ProviderClient {
    pub services: Arc<dyn ExternalServices>,
    pub provider: MessageProvider,
    pub password: Zeroizing<String>,
    pub tokens: AccessTokenCache,
    pub now: Timestamp,
}

/// The values that are the same in all requests of one proof.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct ProviderVariables {
    pub to: String,
    pub extension: String,
    pub account: String,
    pub request_id: String,
    pub reference: String,
    pub number: String,
    /// Only the first request has it.
    #[serde(skip)]
    pub language: String,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProviderError {
    #[error(transparent)]
    Service(#[from] ServiceError),
    #[error("it answered with the redirect {0}, which a node does not follow; enter the final address")]
    Redirect(u16),
    #[error("it answered with status {0}; check the account, the password and the request")]
    Status(u16),
    #[error("it refused to send, with status {0}")]
    Refused(u16),
    #[error("its answer with status {0} does not match the patterns of the request")]
    Unmatched(u16),
    #[error("the pattern `reference` finds no id of at most 256 bytes in its answer")]
    NoReference,
    #[error("with these values the address of the request is too long, or leads elsewhere")]
    Address,
    #[error("its settings lack this request, or a pattern is not valid")]
    Settings,
    #[error(transparent)]
    Token(#[from] AccessTokenError),
}

impl ProviderError {
    /// Whether one user's number or account can cause it. Some providers refuse a number in an answer with status 200.
    #[must_use]
    pub fn may_concern_recipient(&self) -> bool {
        match self {
            Self::Status(status) | Self::Refused(status) | Self::Unmatched(status) => {
                matches!(status, 200..=299 | 400 | 404 | 409 | 410 | 422)
            }
            Self::Address | Self::NoReference => true,
            Self::Service(_) | Self::Redirect(_) | Self::Settings | Self::Token(_) => false,
        }
    }
}

/// An answer with an expected status.
struct ProviderResponse {
    status: u16,
    body: Zeroizing<String>,
    /// None if no pattern matches.
    is_accepted: Option<bool>,
}

impl ProviderClient {
    /// Sends the message, and returns the provider's reference. `default_message` applies if the provider has no message of its own.
    pub async fn start(
        &self,
        values: &ProviderVariables,
        code: &str,
        default_message: &str,
    ) -> Result<String, ProviderError> {
        let request = &self.provider.start;
        let message = self.render_message(values, code, default_message);
        let response = self.call(request, values, code, &message).await?;
        match response.is_accepted {
            Some(true) if request.reference.is_empty() => Ok(String::new()),
            Some(true) => {
                let pattern = ProviderRequest::compile_pattern(&request.reference)
                    .map_err(|_| ProviderError::Settings)?;
                let found = pattern.captures(&response.body).and_then(|groups| groups.get(1));
                let found = found.filter(|id| (1..=MAX_REFERENCE_LEN).contains(&id.len()));
                found.map(|id| id.as_str().to_owned()).ok_or(ProviderError::NoReference)
            }
            Some(false) => Err(ProviderError::Refused(response.status)),
            None => Err(ProviderError::Unmatched(response.status)),
        }
    }

    /// Whether the user has approved. None while they have not decided.
    pub async fn poll(&self, values: &ProviderVariables) -> Result<Option<bool>, ProviderError> {
        let request = self.provider.poll.as_ref().ok_or(ProviderError::Settings)?;
        Ok(self.call(request, values, "", "").await?.is_accepted)
    }

    /// Whether the provider accepts a typed code.
    pub async fn check_code(&self, values: &ProviderVariables, code: &str) -> Result<bool, ProviderError> {
        let request = self.provider.check.as_ref().ok_or(ProviderError::Settings)?;
        let response = self.call(request, values, code, "").await?;
        let fallback = request.refused.is_empty().then_some(false);
        response.is_accepted.or(fallback).ok_or(ProviderError::Unmatched(response.status))
    }

    fn render_message(
        &self,
        values: &ProviderVariables,
        code: &str,
        default_message: &str,
    ) -> Zeroizing<String> {
        let MessageProvider { message, channel, sender_id, .. } = &self.provider;
        // A voice would read the digits as one large number.
        let pause = if *channel == MessageChannel::Call { ", " } else { "" };
        let code = Zeroizing::new(code.matches(|_: char| true).collect::<Vec<_>>().join(pause));
        let template = if message.is_empty() { default_message } else { message };
        fill_template(template, EscapeContext::Plain, |parameter| match parameter {
            ProviderParameter::Code => &code,
            ProviderParameter::Number => &values.number,
            ProviderParameter::Account => &values.account,
            ProviderParameter::SenderId => sender_id,
            other => other.as_str(),
        })
    }

    async fn call(
        &self,
        request: &ProviderRequest,
        values: &ProviderVariables,
        code: &str,
        message: &str,
    ) -> Result<ProviderResponse, ProviderError> {
        let response = self.send(request, || self.build_request(request, values, code, message)).await?;
        let status = response.status;
        let is_success = (200..300).contains(&response.status);
        let is_listed = request.statuses.contains(&status.to_string());
        if (300..400).contains(&status) {
            return Err(ProviderError::Redirect(status));
        }
        if !(is_listed || (is_success && request.statuses.is_empty())) {
            return Err(ProviderError::Status(status));
        }
        let body = Zeroizing::new(String::from_utf8_lossy(&response.body).into_owned());
        let matches = |text: &str, if_empty| match text {
            "" => Ok(if_empty),
            _ => ProviderRequest::compile_pattern(text)
                .map(|pattern| pattern.is_match(&body))
                .map_err(|_| ProviderError::Settings),
        };
        let is_accepted = if matches(&request.refused, !is_success)? {
            Some(false)
        } else {
            (is_success && matches(&request.accepted, true)?).then_some(true)
        };
        Ok(ProviderResponse { status, body, is_accepted })
    }

    /// A provider that answers 401 has done nothing, so the request goes again with a new token. Where 401 can also mean a wrong code, the
    /// token is new from the start: a second request would count as a second guess.
    async fn send(
        &self,
        template: &ProviderRequest,
        request: impl Fn() -> Result<HttpRequest, ProviderError>,
    ) -> Result<HttpResponse, ProviderError> {
        let MessageProvider { token_url: Some(token_url), user, token_scope, authorities: ca_pem, .. } =
            &self.provider
        else {
            return Ok(self.services.send_http(request()?).await?);
        };
        let client_id = user;
        let secret = &self.password;
        let uses_basic_auth = self.provider.basic_authentication;
        let credentials =
            ClientCredentials { token_url, client_id, secret, scope: token_scope, uses_basic_auth, ca_pem };
        let mut renews_token = template.statuses.iter().any(|status| status == "401");
        loop {
            let mut request = request()?;
            if renews_token {
                self.tokens.invalidate(&credentials).await;
            }
            let token = self.tokens.get(&*self.services, &credentials, self.now).await?;
            request.headers.push(("Authorization".to_owned(), format!("Bearer {}", *token).into()));
            let response = self.services.send_http(request).await?;
            if response.status != 401 || renews_token {
                return Ok(response);
            }
            renews_token = true;
        }
    }

    fn build_request(
        &self,
        request: &ProviderRequest,
        values: &ProviderVariables,
        code: &str,
        message: &str,
    ) -> Result<HttpRequest, ProviderError> {
        let provider = &self.provider;
        let value = |parameter| match parameter {
            ProviderParameter::To => values.to.as_str(),
            ProviderParameter::Extension => &values.extension,
            ProviderParameter::Message => message,
            ProviderParameter::User => &provider.user,
            ProviderParameter::Pass => &self.password,
            ProviderParameter::SenderId => &provider.sender_id,
            ProviderParameter::RequestId => &values.request_id,
            ProviderParameter::Code => code,
            ProviderParameter::Account => &values.account,
            ProviderParameter::Reference => &values.reference,
            ProviderParameter::Number => &values.number,
            ProviderParameter::Language => &values.language,
        };
        let url = fill_template(&request.url, EscapeContext::Url, value);
        // A server resolves these segments, whatever their encoding.
        if url
            .split('?')
            .take(1)
            .flat_map(|path| path.split('/'))
            .any(|segment| [".", ".."].contains(&segment))
        {
            return Err(ProviderError::Address);
        }
        let (context, content_type) = match request.encoding {
            BodyEncoding::Form => (EscapeContext::Url, "application/x-www-form-urlencoded"),
            BodyEncoding::Json => (EscapeContext::Json, "application/json"),
            BodyEncoding::Xml => (EscapeContext::Xml, "application/xml; charset=utf-8"),
            BodyEncoding::Plain => (EscapeContext::Plain, "text/plain; charset=utf-8"),
        };
        let mut headers = Vec::new();
        if request.method != HttpMethod::Get {
            headers.push(("Content-Type".to_owned(), Zeroizing::new(content_type.to_owned())));
        }
        if provider.basic_authentication && provider.token_url.is_none() {
            let pair = Zeroizing::new(format!("{}:{}", provider.user, *self.password));
            let mut field = Zeroizing::new("Basic ".to_owned());
            STANDARD.encode_string(pair.as_bytes(), &mut field);
            headers.push(("Authorization".to_owned(), field));
        }
        for (name, template) in request.headers.iter().filter_map(|line| line.split_once(':')) {
            headers.retain(|(existing, _)| !existing.eq_ignore_ascii_case(name));
            headers.push((name.to_owned(), fill_template(template.trim(), EscapeContext::Header, value)));
        }
        Ok(HttpRequest {
            method: request.method,
            url: url.parse().map_err(|_| ProviderError::Address)?,
            headers,
            body: Zeroizing::new(fill_template(&request.body, context, value).as_bytes().to_vec()),
            ca_pem: provider.authorities.clone(),
            timeout: provider.timeout,
        })
    }
}

/// A language with the region that voices of Twilio and TeleSign have for it.
#[must_use]
pub fn voice_language(language: &Language) -> String {
    const DEFAULT_LOCALES: &str =
        "ar-AE cs-CZ da-DK el-GR en-US he-IL hi-IN ja-JP ko-KR nb-NO sv-SE uk-UA vi-VN zh-CN";
    let tag = language.as_str();
    let (general, region) = tag.split_once('-').unwrap_or((tag, tag));
    let known = DEFAULT_LOCALES.split(' ').find(|known| known.split('-').next() == Some(tag));
    known.map_or_else(|| format!("{general}-{}", region.to_uppercase()), str::to_owned)
}

/// Fills a template in one pass, so a value that looks like a parameter stays text.
fn fill_template<'v>(
    template: &str,
    context: EscapeContext,
    value: impl Fn(ProviderParameter) -> &'v str,
) -> Zeroizing<String> {
    let mut text = Zeroizing::new(String::new());
    for segment in ProviderParameter::split_template(template) {
        match segment {
            TemplateSegment::Text(fixed) => text.push_str(fixed),
            TemplateSegment::Parameter(parameter) => {
                value(parameter).chars().for_each(|character| context.push_escaped(character, &mut text))
            }
        }
    }
    text
}
