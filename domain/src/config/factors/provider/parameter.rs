//! The `%PARAMETERS%` in the templates of a provider.

use serde::{Deserialize, Serialize};
use std::fmt;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProviderParameter {
    /// The telephone number.
    To,
    Message,
    User,
    Pass,
    SenderId,
    /// The realm's id of the request.
    RequestId,
    Code,
    Account,
    /// The provider's id of the request.
    Reference,
    /// Two digits that both the page and the notification show.
    Number,
    /// The extension of the telephone number, if it has one.
    Extension,
    /// The language of the message with a region, such as `de-DE`.
    Language,
}

/// A part of a template.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TemplateSegment<'t> {
    Text(&'t str),
    Parameter(ProviderParameter),
}

impl ProviderParameter {
    pub const ALL: [Self; 12] = [
        Self::To,
        Self::Message,
        Self::User,
        Self::Pass,
        Self::SenderId,
        Self::RequestId,
        Self::Code,
        Self::Account,
        Self::Reference,
        Self::Number,
        Self::Extension,
        Self::Language,
    ];

    /// As it stands in a template.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::To => "%TO%",
            Self::Message => "%MESSAGE%",
            Self::User => "%USER%",
            Self::Pass => "%PASS%",
            Self::SenderId => "%SENDERID%",
            Self::RequestId => "%REQUESTID%",
            Self::Code => "%CODE%",
            Self::Account => "%ACCOUNT%",
            Self::Reference => "%REFERENCE%",
            Self::Number => "%NUMBER%",
            Self::Extension => "%EXTENSION%",
            Self::Language => "%LANGUAGE%",
        }
    }

    /// Splits a template. Any other percent sign is text, as in `%20`.
    pub fn split_template(template: &str) -> impl Iterator<Item = TemplateSegment<'_>> {
        let leading =
            |text: &str| Self::ALL.into_iter().find(|parameter| text.starts_with(parameter.as_str()));
        let mut rest = template;
        std::iter::from_fn(move || {
            if let Some(parameter) = leading(rest) {
                rest = rest.strip_prefix(parameter.as_str())?;
                return Some(TemplateSegment::Parameter(parameter));
            }
            let mut signs = rest.match_indices('%').map(|(index, _)| index);
            let end =
                signs.find(|index| rest.get(*index..).and_then(leading).is_some()).unwrap_or(rest.len());
            let (text, after) = rest.split_at_checked(end)?;
            rest = after;
            (!text.is_empty()).then_some(TemplateSegment::Text(text))
        })
    }

    #[must_use]
    pub fn occurs_in(self, template: &str) -> bool {
        Self::split_template(template).any(|segment| segment == TemplateSegment::Parameter(self))
    }

    /// Whether a template has something that looks like a parameter but is none, such as `%PHONE%` or `%to%`.
    pub(super) fn is_misspelt_in(template: &str) -> bool {
        let resembles_parameter = |word: &str| {
            let is_capitals = word.bytes().all(|byte| byte.is_ascii_uppercase() || byte == b'_');
            let is_known = |parameter: &Self| parameter.as_str().trim_matches('%').eq_ignore_ascii_case(word);
            // Two capitals are a percent-encoded byte. At feature level 7 `%language%` was text.
            (is_capitals && word.len() > 2)
                || Self::ALL.iter().filter(|parameter| **parameter != Self::Language).any(is_known)
        };
        Self::split_template(template).any(|segment| {
            let TemplateSegment::Text(text) = segment else { return false };
            let closed = text.rsplit_once('%').map_or("", |(before, _)| before);
            closed.split('%').skip(1).any(resembles_parameter)
        })
    }
}

impl fmt::Display for ProviderParameter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}
