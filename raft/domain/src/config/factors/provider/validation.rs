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
    #[error("use only these parameters: {}", ProviderParameter::ALL.map(ProviderParameter::written).join(" "))]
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
    pub(in crate::config::factors) fn provider(&mut self, at: &str, provider: &MessageProvider) {
        self.provider_values(at, provider);
        self.provider_numbers(at, provider);
        // These have a value before the provider has answered.
        let mut known = vec![To, ProviderParameter::Extension, User, Pass, SenderId, Account];
        known.extend(provider.sends().then_some(RequestId));
        self.provider_start(at, provider, &known);
        known.extend((provider.sends() && !provider.start.reference.is_empty()).then_some(Reference));
        if let Some(poll) = &provider.poll {
            let at = format!("{at}.poll");
            self.provider_request(&at, poll, &known);
            self.require(
                poll.uses(Reference) || poll.uses(RequestId),
                &at,
                "url",
                ProviderConfigError::NoRequest,
            );
            self.require(!poll.accepted.is_empty(), &at, "accepted", ProviderConfigError::NoVerdict);
            self.require(poll.reference.is_empty(), &at, "reference", ProviderConfigError::LateReference);
        }
        known.push(Code);
        if let Some(check) = &provider.check {
            let at = format!("{at}.check");
            self.provider_request(&at, check, &known);
            self.require(check.uses(Code), &at, "url", ProviderConfigError::Lacks(Code));
            let is_bound = [To, Account, Reference, RequestId].into_iter().any(|one| check.uses(one));
            self.require(is_bound, &at, "url", ProviderConfigError::NoRecipient);
            let by_status = check.statuses.iter().any(|status| status.starts_with('4'));
            self.require(
                by_status || !check.accepted.is_empty(),
                &at,
                "accepted",
                ProviderConfigError::NoVerdict,
            );
            self.require(check.reference.is_empty(), &at, "reference", ProviderConfigError::LateReference);
        }
    }

    fn require(&mut self, holds: bool, at: &str, field: &str, fault: ProviderConfigError) {
        if !holds {
            self.add(format!("{at}.{field}"), ValidationError::Factor(FactorConfigError::Provider(fault)));
        }
    }

    fn provider_values(&mut self, at: &str, provider: &MessageProvider) {
        self.text(&format!("{at}.label"), &provider.label, 1..=100);
        self.text(&format!("{at}.user"), &provider.user, 0..=255);
        self.text(&format!("{at}.sender_id"), &provider.sender_id, 0..=100);
        self.text(&format!("{at}.message"), &provider.message, 0..=500);
        self.span(&format!("{at}.timeout"), provider.timeout, Span::seconds(1), MessageProvider::MAX_TIMEOUT);
        self.span(&format!("{at}.life"), provider.life, Span::seconds(30), Span::minutes(30));
        self.require((6..=10).contains(&provider.digits), at, "digits", ProviderConfigError::Digits);
        self.text(&format!("{at}.token_scope"), &provider.token_scope, 0..=500);
        let signs_in = provider.basic_authentication || provider.token_url.is_some();
        for (field, is_used, is_there) in [
            ("user", signs_in || provider.uses(User), !provider.user.is_empty()),
            ("password", signs_in || provider.uses(Pass), provider.password.is_some()),
            ("sender_id", provider.uses(SenderId), !provider.sender_id.is_empty()),
        ] {
            self.require(is_there || !is_used, at, field, ProviderConfigError::NoValue);
        }
        let authorities = provider.authorities.trim();
        let is_pem =
            authorities.contains("-----BEGIN CERTIFICATE-----") && authorities.len() <= MAX_CA_PEM_LEN;
        self.require(authorities.is_empty() || is_pem, at, "authorities", ProviderConfigError::Authorities);
    }

    fn provider_numbers(&mut self, at: &str, provider: &MessageProvider) {
        self.few(format!("{at}.phone_attributes"), provider.phone_attributes.len(), 0);
        let has_numbers = provider.takes_registered_numbers() || !provider.phone_attributes.is_empty();
        self.require(
            has_numbers || !provider.uses(To),
            at,
            "phone_attributes",
            ProviderConfigError::NoNumbers,
        );
        let is_reached = provider.start.uses(To) || !provider.takes_registered_numbers();
        self.require(is_reached, at, "start.url", ProviderConfigError::Lacks(To));
        let is_country = provider.country_code.is_none_or(|code| (1..=999).contains(&code));
        self.require(is_country, at, "country_code", ProviderConfigError::CountryCode);
        self.at_most_100(&format!("{at}.allowed_prefixes"), provider.allowed_prefixes.len());
        let is_prefix = |prefix: &String| {
            let digits = prefix.strip_prefix('+').filter(|digits| !digits.starts_with('0')).unwrap_or("");
            (1..=15).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit())
        };
        let are_prefixes = provider.allowed_prefixes.iter().all(is_prefix);
        self.require(are_prefixes, at, "allowed_prefixes", ProviderConfigError::Prefix);
    }

    fn provider_start(&mut self, at: &str, provider: &MessageProvider, known: &[ProviderParameter]) {
        let start = &provider.start;
        if *start == ProviderRequest::default() && provider.check.is_some() && provider.poll.is_none() {
            return;
        }
        let mut shown = vec![Account, SenderId];
        shown.extend(provider.has_own_code().then_some(Code));
        shown.extend(provider.poll.is_some().then_some(Number));
        self.template(at, "message", &provider.message, &shown);
        self.provider_request(
            &format!("{at}.start"),
            start,
            &[known, &shown, &[Message, ProviderParameter::Language]].concat(),
        );
        self.require(
            start.uses(To) || start.uses(Account),
            at,
            "start.url",
            ProviderConfigError::NoRecipient,
        );
        if provider.has_own_code() && !start.uses(Code) {
            self.require(start.uses(Message), at, "start.body", ProviderConfigError::Lacks(Message));
            let has_code = provider.message.is_empty() || Code.is_in(&provider.message);
            self.require(has_code, at, "message", ProviderConfigError::Lacks(Code));
        }
    }

    fn provider_request(&mut self, at: &str, request: &ProviderRequest, known: &[ProviderParameter]) {
        self.require(is_url(&request.url), at, "url", ProviderConfigError::Url);
        self.template(at, "url", &request.url, known);
        if request.headers.len() > MAX_HEADERS {
            self.add(
                format!("{at}.headers"),
                ValidationError::OverLimit { most: MAX_HEADERS, of: LimitUnit::Entries },
            );
        }
        for header in request.headers.iter().take(MAX_HEADERS) {
            self.text(&format!("{at}.headers"), header, 1..=1000);
            self.require(is_header(header), at, "headers", ProviderConfigError::Header);
            self.template(at, "headers", header, known);
        }
        if request.body.chars().count() > MAX_BODY_LEN {
            self.add(
                format!("{at}.body"),
                ValidationError::OverLimit { most: MAX_BODY_LEN, of: LimitUnit::Characters },
            );
        }
        self.template(at, "body", &request.body, known);
        let may_have_body = request.method != HttpMethod::Get;
        self.require(may_have_body || request.body.is_empty(), at, "body", ProviderConfigError::BodyOfGet);
        self.provider_answer(at, request);
    }

    fn provider_answer(&mut self, at: &str, request: &ProviderRequest) {
        let statuses = &request.statuses;
        self.at_most_100(&format!("{at}.statuses"), statuses.len());
        let is_status =
            |text: &String| text.len() == 3 && matches!(text.parse::<u16>(), Ok(200..=299 | 400..=499));
        self.require(statuses.iter().all(is_status), at, "statuses", ProviderConfigError::Status);
        let can_accept = statuses.is_empty() || statuses.iter().any(|status| status.starts_with('2'));
        self.require(can_accept, at, "statuses", ProviderConfigError::NoGoodStatus);
        let patterns = [
            ("accepted", &request.accepted),
            ("refused", &request.refused),
            ("reference", &request.reference),
        ];
        for (field, text) in patterns.into_iter().filter(|(_, text)| !text.is_empty()) {
            self.text(&format!("{at}.{field}"), text, 1..=300);
            let Ok(pattern) = ProviderRequest::pattern(text) else {
                self.require(false, at, field, ProviderConfigError::Pattern);
                continue;
            };
            self.require(!pattern.is_match(""), at, field, ProviderConfigError::MatchesNothing);
            self.require(
                field != "reference" || pattern.captures_len() > 1,
                at,
                field,
                ProviderConfigError::NoGroup,
            );
        }
    }

    fn template(&mut self, at: &str, field: &str, text: &str, known: &[ProviderParameter]) {
        self.require(
            !ProviderParameter::is_misspelt_in(text),
            at,
            field,
            ProviderConfigError::UnknownParameter,
        );
        for parameter in ProviderParameter::ALL.into_iter().filter(|parameter| !known.contains(parameter)) {
            self.require(!parameter.is_in(text), at, field, ProviderConfigError::Misplaced(parameter));
        }
    }
}

/// No value can choose the server, to which the password is bound.
fn is_url(template: &str) -> bool {
    let example = ProviderParameter::pieces(template).map(|piece| match piece {
        TemplateSegment::Text(text) => text,
        TemplateSegment::Parameter(_) => "%20",
    });
    example.collect::<String>().parse::<WebhookUrl>().is_ok_and(|url| !url.authority().contains('%'))
}

fn is_header(line: &str) -> bool {
    let name = line.split_once(':').map_or("", |(name, _)| name);
    !name.is_empty()
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
        && !RESERVED_HEADERS.iter().any(|own| own.eq_ignore_ascii_case(name))
}
