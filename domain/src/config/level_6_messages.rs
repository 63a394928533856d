//! The messages of validation errors as release 94daba4 has them.
//!
//! At feature level 6 the audit chain includes a refusal's messages, so nodes whose wording differed would diverge.

use super::{ConfigProblem, InvalidField, ValidationError};

/// Each phrase that was reworded since, and its wording then.
const REWORDED_PHRASES: [(&str, &str); 14] = [
    ("to 1 with the background", "to 1 with the ground"),
    ("one PEM certificate of a CA", "one PEM certificate of an authority"),
    ("give PEM certificates of CAs", "give PEM certificates of authorities"),
    (
        "it is encrypted with a key that the realm does not have; enter the password again",
        "it is sealed under a key that the realm does not have, or not any more; enter the password anew",
    ),
    ("a code goes by email", "a code goes by mail"),
    ("registers questions of these kinds", "registers questions of these sorts"),
    ("a minimum length from 1 and a maximum", "a least length from 1 and a greatest"),
    ("another text for this email", "another text for this mail"),
    ("select at least one event type", "choose at least one sort of event, or everything"),
    ("} in this email; it has", "} in this mail; it has"),
    ("the hook of activity", "what stands around activity"),
    ("the minimum may not exceed the maximum", "no more at least than at most"),
    ("2 to 50 different options", "2 to 50 different things to choose from"),
    (
        "(Restart workflow if an error occurs) cannot be last",
        "restarts on an error of what comes after it, but nothing does",
    ),
];

impl InvalidField {
    pub(crate) fn into_level_6_problem(self) -> ConfigProblem {
        let message = match self.error {
            ValidationError::Between { min, max, unit } => format!("use {min} to {max} {unit}"),
            error => error.to_string(),
        };
        let message = REWORDED_PHRASES.iter().fold(message, |message, (new, old)| message.replace(new, old));
        ConfigProblem { field: self.field, message }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::workflow::WorkflowConfigError;

    /// The golden snapshot lacks this error.
    #[test]
    fn a_missing_mail_server_keeps_its_released_message() {
        let invalid = InvalidField { field: String::new(), error: ValidationError::NoMailServer };
        let message = invalid.into_level_6_problem().message;
        assert_eq!(message, "a code goes by mail, but no mail server is configured; do that first");
    }

    #[test]
    fn a_final_restart_keeps_its_released_message() {
        let error = ValidationError::Workflow(WorkflowConfigError::RestartsNothing(2));
        let message = InvalidField { field: String::new(), error }.into_level_6_problem().message;
        assert_eq!(message, "activity 2 restarts on an error of what comes after it, but nothing does");
    }
}
