//! How the pages look: the organisation's own logo, colours, name, help text and footer.
//!
//! The logo is in the configuration, so that it needs no commands or storage of its own. Every revision has it, so its size
//! is limited.

mod colour;
mod logo;

pub use colour::{AccentColours, Colour, ColourScheme, LowContrastError, ParseColourError};
pub use logo::{ImageFormat, Logo, LogoError};

use super::{InvalidField, ValidationError, ValidationRules};
use serde::{Deserialize, Serialize};

/// The organisation's branding. Unset fields use the product's defaults.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Branding {
    /// What the product is called at the foot of each page; at most 60 characters.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub product: String,
    /// The picture at the head of each page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub logo: Option<Logo>,
    /// The logo on dark pages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dark_logo: Option<Logo>,
    /// The colour of links, buttons and marks.
    #[serde(default, skip_serializing_if = "AccentColours::is_default")]
    pub accent: AccentColours,
    /// Where the link for help leads.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub help: String,
    /// The helpdesk's telephone number; at most 40 characters.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub phone: String,
    /// A line at the foot of each page; at most 200 characters.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub footer: String,
}

/// How an address for help may start. Nothing else becomes a link.
const HELP_URL_SCHEMES: [&str; 3] = ["https://", "http://", "mailto:"];

impl Branding {
    /// Encodes a link for help that was entered as a browser shows it.
    pub fn normalize_help(&mut self) {
        self.help = passquorum_text::read_pasted_link(&self.help);
    }

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    pub(super) fn validate(&self, rules: ValidationRules) -> Vec<InvalidField> {
        let mut problems = Vec::new();
        let mut add = |field: &str, error| {
            problems.push(InvalidField { field: format!("general.looks.{field}"), error });
        };
        let lines =
            [("product", &self.product, 60), ("phone", &self.phone, 40), ("footer", &self.footer, 200)];
        for (field, text, max_len) in lines {
            if text.chars().count() > max_len || text.chars().any(char::is_control) {
                add(field, ValidationError::OptionalLine { max: max_len });
            }
        }
        for (field, logo) in [("logo", &self.logo), ("dark_logo", &self.dark_logo)] {
            if let Some(error) = logo.as_ref().and_then(|logo| logo.validation_error(rules)) {
                add(field, ValidationError::Logo(error));
            }
        }
        for (scheme, colour) in self.accent.colours() {
            if let Err(error) = scheme.check_contrast(colour) {
                add(&format!("accent.{}", scheme.name()), ValidationError::LowContrast(error));
            }
        }
        let is_link = HELP_URL_SCHEMES.iter().any(|scheme| {
            self.help.strip_prefix(scheme).is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'))
        });
        let is_plain = self.help.len() <= 500 && self.help.bytes().all(|byte| byte.is_ascii_graphic());
        let is_valid = self.help.is_empty() || (is_link && is_plain);
        if !is_valid {
            add("help", ValidationError::HelpAddress);
        }
        problems
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_is_checked_and_named() {
        let branding = Branding {
            product: "x".repeat(61),
            logo: Some(Logo::from(b"GIF89a".to_vec())),
            dark_logo: Some(Logo::from(Vec::new())),
            accent: AccentColours { light: Some("#ffdd00".parse().unwrap()), dark: None },
            help: "javascript:alert(1)".into(),
            phone: "1".repeat(41),
            footer: "two\nlines".into(),
        };
        let fields: Vec<_> =
            branding.validate(ValidationRules::Current).into_iter().map(|problem| problem.field).collect();
        let named = ["product", "phone", "footer", "logo", "dark_logo", "accent.light", "help"];
        assert_eq!(fields, named.map(|name| format!("general.looks.{name}")));
        assert_eq!(Branding::default().validate(ValidationRules::Current), []);
    }

    #[test]
    fn help_is_a_url_or_email_address() {
        let is_valid = |help: &str| {
            Branding { help: help.into(), ..Branding::default() }
                .validate(ValidationRules::Current)
                .is_empty()
        };
        for good in ["https://help.corp.example/reset?a=1", "http://intranet/", "mailto:help@corp.example"] {
            assert!(is_valid(good), "{good}");
        }
        for bad in [
            "//help",
            "https://",
            "https:///x",
            "data:text/html,x",
            "https://a b",
            " https://a",
            "HTTPS",
            "https://a/\u{202e}",
        ] {
            assert!(!is_valid(bad), "{bad}");
        }
    }
}
