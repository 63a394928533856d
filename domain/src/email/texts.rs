//! Fills in the text of an email.

use super::template::{EmailParameters, fill_template, to_html, to_single_line};
use crate::types::language::Language;

/// A rendered email.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RenderedEmail {
    pub language: Language,
    /// The subject: one line.
    pub subject: String,
    pub text: String,
    /// The text as HTML.
    pub html: String,
    button_label: String,
}

impl RenderedEmail {
    #[must_use]
    pub fn new(
        language: Language,
        subject: &str,
        body: &str,
        button_label: &str,
        values: &EmailParameters,
    ) -> Self {
        let text = fill_template(&body.replace("\r\n", "\n"), values);
        let subject = to_single_line(&fill_template(subject, values)).trim().to_owned();
        let html = to_html(language.as_str(), &subject, &text, button_label, values);
        Self { language, subject, text, html, button_label: button_label.to_owned() }
    }

    /// This email, followed by the same one in another language.
    #[must_use]
    pub fn with_translation(self, other: &Self, values: &EmailParameters) -> Self {
        if other.language == self.language {
            return self;
        }
        let text = format!("{}\n\n----\n\n{}", self.text.trim_end(), other.text);
        let subject = format!("{} / {}", self.subject, other.subject);
        let button_label = format!("{} / {}", self.button_label, other.button_label);
        let html = to_html(self.language.as_str(), &subject, &text, &button_label, values);
        Self { language: self.language, subject, text, html, button_label }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::email::{EmailParameter, EmailTemplate, check_template};
    use proptest::prelude::*;

    #[test]
    fn a_text_with_an_unknown_parameter_is_refused() {
        let check_text =
            |text| check_template(EmailTemplate::Test, text).map_err(|problem| problem.to_string());
        assert_eq!(check_text("{time} {site}"), Ok(()));
        assert!(
            check_text("{code}").unwrap_err().starts_with("there is no {code} in this email; it has {time}")
        );
        assert!(check_text("{user_nam").unwrap_err().starts_with("a brace"));
        assert!(check_text("}").unwrap_err().starts_with("a brace"));
        assert!(check_text("{}").unwrap_err().starts_with("there is no {}"));
        assert!(check_text("{{time}}").unwrap_err().starts_with("there is no {{time}"));
    }

    #[test]
    fn only_urls_of_the_realm_become_links() {
        let values = EmailParameters::default()
            .with(EmailParameter::Site, "https://pw.example")
            .with(EmailParameter::UserName, "https://other.example");
        let html = RenderedEmail::new(Language::english(), "", "{user_name}\n{site}\n", "Open", &values).html;
        assert!(html.contains("<a href=\"https://pw.example\">https://pw.example</a>"), "{html}");
        assert_eq!(html.matches("<a ").count(), 1);
    }

    proptest! {
        #[test]
        fn a_value_adds_no_line_no_markup_and_no_other_value(value in any::<String>()) {
            let values = EmailParameters::default()
                .with(EmailParameter::Code, "SECRET")
                .with(EmailParameter::UserName, &format!("{value}\r\nBcc: x@y.z\u{2028}{{code}}<b>"));
            let mail = RenderedEmail::new(Language::english(), "for {user_name}", "<{user_name}>\n", "Open", &values);
            prop_assert!(!mail.subject.chars().any(char::is_control));
            prop_assert_eq!(mail.text.lines().count(), 1);
            prop_assert!(!mail.text.contains("SECRET"));
            prop_assert_eq!(mail.html.matches('<').count(), 11, "{}", mail.html);
            prop_assert!(mail.html.len() < 4096);
        }

        #[test]
        fn what_passes_the_check_has_no_brace_left(text in "[a{}e_mit]{0,20}") {
            if check_template(EmailTemplate::Test, &text).is_ok() {
                let filled = fill_template(&text, &EmailParameters::default());
                prop_assert!(!filled.contains(['{', '}']), "{}", filled);
            }
        }
    }
}
