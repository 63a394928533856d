//! The settings of *Display user agreement*, and the parameters of its text.

use crate::types::document;
use crate::types::language::Language;
use crate::types::translations::Translations;
use serde::{Deserialize, Serialize};

/// Settings of *Display user agreement*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptAgreement {
    /// The text to accept; at most [`AcceptAgreement::MAX_LENGTH`] characters. An empty line separates paragraphs. An
    /// [`AgreementParameter`] in it is replaced when the text is shown.
    pub text: String,
    /// Translations of `text`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub texts: Translations,
}

impl AcceptAgreement {
    /// The longest text, in characters.
    pub const MAX_LENGTH: usize = 20_000;

    /// An agreement without translations.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), texts: Translations::default() }
    }

    /// The text for readers of a language.
    #[must_use]
    pub fn localize(&self, language: Option<&Language>) -> &str {
        self.texts.localize(&self.text, language)
    }

    /// Returns the text with its parameters replaced. A value that looks like a parameter is not replaced again.
    #[must_use]
    pub fn render(
        &self,
        language: Option<&Language>,
        value: impl Fn(AgreementParameter) -> String,
    ) -> String {
        let mut rest = self.localize(language);
        let mut out = String::with_capacity(rest.len());
        while let Some((before, tail)) = rest.find('#').map(|index| rest.split_at(index)) {
            out.push_str(before);
            let parameter =
                AgreementParameter::ALL.into_iter().find(|parameter| tail.starts_with(parameter.name()));
            let consumed = match parameter {
                Some(parameter) => {
                    out.push_str(&value(parameter));
                    parameter.name().len()
                }
                None => {
                    out.push('#');
                    1
                }
            };
            rest = tail.get(consumed..).unwrap_or_default();
        }
        out.push_str(rest);
        out
    }
}

/// The parameters of an agreement's text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AgreementParameter {
    /// The name of the user's account.
    AccountName,
    /// The user's display name.
    DisplayName,
    /// The name of the task.
    WorkflowName,
    OrganisationName,
}

impl AgreementParameter {
    pub const ALL: [Self; 4] =
        [Self::AccountName, Self::DisplayName, Self::WorkflowName, Self::OrganisationName];

    /// The placeholder as written in a text.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::AccountName => "#USER_ACCOUNT_NAME#",
            Self::DisplayName => "#USER_DISPLAY_NAME#",
            Self::WorkflowName => "#WORKFLOW_NAME#",
            Self::OrganisationName => "#ORGANISATION_NAME#",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameters_are_replaced_once_and_whatever_else_has_a_hash_stays() {
        let text = "#USER_ACCOUNT_NAME# of #ORGANISATION_NAME# (#1, #USER_X#, ##USER_DISPLAY_NAME##)";
        let agreement = AcceptAgreement::new(text);
        let filled = agreement.render(None, |parameter| match parameter {
            AgreementParameter::AccountName => "#USER_DISPLAY_NAME#".into(),
            other => format!("{other:?}"),
        });
        assert_eq!(filled, "#USER_DISPLAY_NAME# of OrganisationName (#1, #USER_X#, #DisplayName#)");
    }
}
