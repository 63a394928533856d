//! Checks a provider: each request can be sent, reaches one user, and only that user's answer passes.

use super::ProviderParameter::{
    self, Account, Code, Message, Number, Pass, Reference, RequestId, SenderId, To, User,
};
use super::{HttpMethod, MessageProvider, ProviderRequest, TemplateSegment};
use crate::config::factors::FactorConfigError;
use crate::config::{ConfigValidator, LimitUnit, ValidationError};
use crate::types::time::Span;
use crate::webhook::WebhookUrl;
use serde::{Deserialize, Serialize};

const MAX_BODY_LEN: usize = 4000;
const MAX_CA_PEM_LEN: usize = 64 * 1024;
const MAX_HEADERS: usize = 16;
/// The node writes these itself.
const RESERVED_HEADERS: [&str; 4] = ["host", "content-length", "transfer-encoding", "connection"];

/// Why a provider cannot work with these settings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum ProviderConfigError {
    #[error("use 6 to 10 digits")]
    Digits,
    #[error(
        "use https://HOST/PATH, with parameters only in the path and the query; http:// only to the node's own host, such as \
         http://127.0.0.1:8088/"
    )]
    Url,
    #[error("use only these parameters: {}", ProviderParameter::ALL.map(ProviderParameter::as_str).join(" "))]
    UnknownParameter,
    #[error("{0} has no value here; remove it")]
    Misplaced(ProviderParameter),
    #[error("this must contain {0}")]
    Lacks(ProviderParameter),
    #[error("the requests use this value; enter it")]
    NoValue,
    #[error("use Name: value; the node itself sets Host, Content-Length, Transfer-Encoding and Connection")]
    Header,
    #[error("a GET request has no body; put the values into the query, or use POST")]
    BodyOfGet,
    #[error("use a status from 200 to 299 or from 400 to 499")]
    Status,
    #[error("list at least one status from 200 to 299, since no other can accept")]
    NoGoodStatus,
    #[error("use a regular expression without look-around, back references or Unicode classes")]
    Pattern,
    #[error("this pattern matches an empty answer; make it more exact")]
    MatchesNothing,
    #[error("put the provider's id into a group, such as \"id\":\"([^\"]+)\"")]
    NoGroup,
    #[error("only the request that starts a proof can find a reference")]
    LateReference,
    #[error("enter the pattern of a good answer; without it any answer would pass")]
    NoVerdict,
    #[error("name the user with %TO% or %ACCOUNT%")]
    NoRecipient,
    #[error("name the request with %REFERENCE% or %REQUESTID%; otherwise an older approval would pass")]
    NoRequest,
    #[error("%TO% needs a source of numbers; name an attribute, or allow registered numbers")]
    NoNumbers,
    #[error("use a country code from 1 to 999")]
    CountryCode,
    #[error("use + and the first digits of a number, such as +49")]
    Prefix,
    #[error("paste certificates in PEM format, or leave this empty")]
    Authorities,
}

impl ConfigValidator {
    pub(in crate::config::factors) fn check_provider(&mut self, path: &str, provider: &MessageProvider) {
        self.check_provider_values(path, provider);
        self.check_provider_numbers(path, provider);
        // These have a value before the provider has answered.
        let mut available = vec![To, ProviderParameter::Extension, User, Pass, SenderId, Account];
        available.extend(provider.sends_message().then_some(RequestId));
        self.check_provider_start(path, provider, &available);
        available
            .extend((provider.sends_message() && !provider.start.reference.is_empty()).then_some(Reference));
        if let Some(poll) = &provider.poll {
            let path = format!("{path}.poll");
            self.check_provider_request(&path, poll, &available);
            self.require(
                poll.uses(Reference) || poll.uses(RequestId),
                &path,
                "url",
                ProviderConfigError::NoRequest,
            );
            self.require(!poll.accepted.is_empty(), &path, "accepted", ProviderConfigError::NoVerdict);
            self.require(poll.reference.is_empty(), &path, "reference", ProviderConfigError::LateReference);
        }
        available.push(Code);
        if let Some(check) = &provider.check {
            let path = format!("{path}.check");
            self.check_provider_request(&path, check, &available);
            self.require(check.uses(Code), &path, "url", ProviderConfigError::Lacks(Code));
            let is_bound =
                [To, Account, Reference, RequestId].into_iter().any(|parameter| check.uses(parameter));
            self.require(is_bound, &path, "url", ProviderConfigError::NoRecipient);
            let by_status = check.statuses.iter().any(|status| status.starts_with('4'));
            self.require(
                by_status || !check.accepted.is_empty(),
                &path,
                "accepted",
                ProviderConfigError::NoVerdict,
            );
            self.require(check.reference.is_empty(), &path, "reference", ProviderConfigError::LateReference);
        }
    }

    fn require(&mut self, condition: bool, path: &str, field: &str, error: ProviderConfigError) {
        if !condition {
            self.add_error(
                format!("{path}.{field}"),
                ValidationError::Factor(FactorConfigError::Provider(error)),
            );
        }
    }

    fn check_provider_values(&mut self, path: &str, provider: &MessageProvider) {
        self.check_text(&format!("{path}.label"), &provider.label, 1..=100);
        self.check_text(&format!("{path}.user"), &provider.user, 0..=255);
        self.check_text(&format!("{path}.sender_id"), &provider.sender_id, 0..=100);
        self.check_text(&format!("{path}.message"), &provider.message, 0..=500);
        self.check_span(
            &format!("{path}.timeout"),
            provider.timeout,
            Span::seconds(1),
            MessageProvider::MAX_TIMEOUT,
        );
        self.check_span(&format!("{path}.life"), provider.life, Span::seconds(30), Span::minutes(30));
        self.require((6..=10).contains(&provider.digits), path, "digits", ProviderConfigError::Digits);
        self.check_text(&format!("{path}.token_scope"), &provider.token_scope, 0..=500);
        let signs_in = provider.basic_authentication || provider.token_url.is_some();
        for (field, is_used, is_set) in [
            ("user", signs_in || provider.uses(User), !provider.user.is_empty()),
            ("password", signs_in || provider.uses(Pass), provider.password.is_some()),
            ("sender_id", provider.uses(SenderId), !provider.sender_id.is_empty()),
        ] {
            self.require(is_set || !is_used, path, field, ProviderConfigError::NoValue);
        }
        let ca_pem = provider.authorities.trim();
        let is_pem = ca_pem.contains("-----BEGIN CERTIFICATE-----") && ca_pem.len() <= MAX_CA_PEM_LEN;
        self.require(ca_pem.is_empty() || is_pem, path, "authorities", ProviderConfigError::Authorities);
    }

    fn check_provider_numbers(&mut self, path: &str, provider: &MessageProvider) {
        self.check_entry_count(format!("{path}.phone_attributes"), provider.phone_attributes.len(), 0);
        let has_numbers = provider.uses_registered_numbers() || !provider.phone_attributes.is_empty();
        self.require(
            has_numbers || !provider.uses(To),
            path,
            "phone_attributes",
            ProviderConfigError::NoNumbers,
        );
        let is_reached = provider.start.uses(To) || !provider.uses_registered_numbers();
        self.require(is_reached, path, "start.url", ProviderConfigError::Lacks(To));
        let is_country = provider.country_code.is_none_or(|code| (1..=999).contains(&code));
        self.require(is_country, path, "country_code", ProviderConfigError::CountryCode);
        self.check_list_len(&format!("{path}.allowed_prefixes"), provider.allowed_prefixes.len());
        let is_prefix = |prefix: &String| {
            let digits = prefix.strip_prefix('+').filter(|digits| !digits.starts_with('0')).unwrap_or("");
            (1..=15).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
        };
        let are_prefixes = provider.allowed_prefixes.iter().all(is_prefix);
        self.require(are_prefixes, path, "allowed_prefixes", ProviderConfigError::Prefix);
    }

    fn check_provider_start(
        &mut self,
        path: &str,
        provider: &MessageProvider,
        available: &[ProviderParameter],
    ) {
        let start = &provider.start;
        if *start == ProviderRequest::default() && provider.check.is_some() && provider.poll.is_none() {
            return;
        }
        let mut message_parameters = vec![Account, SenderId];
        message_parameters.extend(provider.uses_realm_code().then_some(Code));
        message_parameters.extend(provider.poll.is_some().then_some(Number));
        self.check_template(path, "message", &provider.message, &message_parameters);
        self.check_provider_request(
            &format!("{path}.start"),
            start,
            &[available, &message_parameters, &[Message, ProviderParameter::Language]].concat(),
        );
        self.require(
            start.uses(To) || start.uses(Account),
            path,
            "start.url",
            ProviderConfigError::NoRecipient,
        );
        if provider.uses_realm_code() && !start.uses(Code) {
            self.require(start.uses(Message), path, "start.body", ProviderConfigError::Lacks(Message));
            let has_code = provider.message.is_empty() || Code.occurs_in(&provider.message);
            self.require(has_code, path, "message", ProviderConfigError::Lacks(Code));
        }
    }

    fn check_provider_request(
        &mut self,
        path: &str,
        request: &ProviderRequest,
        available: &[ProviderParameter],
    ) {
        self.require(is_valid_url(&request.url), path, "url", ProviderConfigError::Url);
        self.check_template(path, "url", &request.url, available);
        if request.headers.len() > MAX_HEADERS {
            self.add_error(
                format!("{path}.headers"),
                ValidationError::OverLimit { max: MAX_HEADERS, unit: LimitUnit::Entries },
            );
        }
        for header in request.headers.iter().take(MAX_HEADERS) {
            self.check_text(&format!("{path}.headers"), header, 1..=1000);
            self.require(is_valid_header(header), path, "headers", ProviderConfigError::Header);
            self.check_template(path, "headers", header, available);
        }
        if request.body.chars().count() > MAX_BODY_LEN {
            self.add_error(
                format!("{path}.body"),
                ValidationError::OverLimit { max: MAX_BODY_LEN, unit: LimitUnit::Characters },
            );
        }
        self.check_template(path, "body", &request.body, available);
        let may_have_body = request.method != HttpMethod::Get;
        self.require(may_have_body || request.body.is_empty(), path, "body", ProviderConfigError::BodyOfGet);
        self.check_provider_response(path, request);
    }

    fn check_provider_response(&mut self, path: &str, request: &ProviderRequest) {
        let statuses = &request.statuses;
        self.check_list_len(&format!("{path}.statuses"), statuses.len());
        let is_status =
            |text: &String| text.len() == 3 && matches!(text.parse::<u16>(), Ok(200..=299 | 400..=499));
        self.require(statuses.iter().all(is_status), path, "statuses", ProviderConfigError::Status);
        let can_accept = statuses.is_empty() || statuses.iter().any(|status| status.starts_with('2'));
        self.require(can_accept, path, "statuses", ProviderConfigError::NoGoodStatus);
        let patterns = [
            ("accepted", &request.accepted),
            ("refused", &request.refused),
            ("reference", &request.reference),
        ];
        for (field, text) in patterns.into_iter().filter(|(_, text)| !text.is_empty()) {
            self.check_text(&format!("{path}.{field}"), text, 1..=300);
            let Ok(pattern) = ProviderRequest::compile_pattern(text) else {
                self.require(false, path, field, ProviderConfigError::Pattern);
                continue;
            };
            self.require(!pattern.is_match(""), path, field, ProviderConfigError::MatchesNothing);
            self.require(
                field != "reference" || pattern.captures_len() > 1,
                path,
                field,
                ProviderConfigError::NoGroup,
            );
        }
    }

    fn check_template(&mut self, path: &str, field: &str, text: &str, available: &[ProviderParameter]) {
        self.require(
            !ProviderParameter::is_misspelt_in(text),
            path,
            field,
            ProviderConfigError::UnknownParameter,
        );
        for parameter in ProviderParameter::ALL.into_iter().filter(|parameter| !available.contains(parameter))
        {
            self.require(!parameter.occurs_in(text), path, field, ProviderConfigError::Misplaced(parameter));
        }
    }
}

/// No value can choose the server, to which the password is bound.
fn is_valid_url(template: &str) -> bool {
    let example = ProviderParameter::split_template(template).map(|segment| match segment {
        TemplateSegment::Text(text) => text,
        TemplateSegment::Parameter(_) => "%20",
    });
    example.collect::<String>().parse::<WebhookUrl>().is_ok_and(|url| !url.authority().contains('%'))
}

fn is_valid_header(line: &str) -> bool {
    let name = line.split_once(':').map_or("", |(name, _)| name);
    !name.is_empty()
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
        && !RESERVED_HEADERS.iter().any(|reserved| reserved.eq_ignore_ascii_case(name))
}
