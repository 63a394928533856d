//! Recognises a password that 389 refuses for a part of the user's names. Its error is that of any password that is too simple.

use super::policies::PolicyUser;
use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::ports::DirectoryErrorKind::PasswordRule;
use passquorum_domain::ports::PasswordRuleError;

const NAME_ATTRS: &[&str] = &["uid", "cn", "sn", "givenName", "ou", "mail"];

pub(super) async fn explain_refusal(
    outcome: Result<(), LdapRequestError>,
    connection: &LdapConnection,
    user: &PolicyUser,
    password: &Password,
) -> Result<(), LdapRequestError> {
    if matches!(outcome, Err(LdapRequestError::Reason(PasswordRule(PasswordRuleError::TooSimple))))
        && let Some(length) = user.policy.name_token_length
        && let Ok(Some(entry)) = connection.read(user.entry.dn(), filter::ANY_OBJECT, NAME_ATTRS).await
    {
        let mut names = NAME_ATTRS.iter().flat_map(|attribute| entry.texts(attribute));
        if names.any(|name| has_token(password.expose(), name, length as usize)) {
            return Err(LdapRequestError::Reason(PasswordRule(PasswordRuleError::NameToken(length))));
        }
    }
    outcome
}

/// Like the server, it ignores the case of ASCII letters only.
fn has_token(password: &str, name: &str, length: usize) -> bool {
    let chars: Vec<_> = name.chars().collect();
    chars.windows(length.max(1)).map(String::from_iter).any(|token| {
        password.as_bytes().windows(token.len()).any(|part| part.eq_ignore_ascii_case(token.as_bytes()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_any_run_of_characters_in_a_name() {
        assert!(has_token("MAPLE-47", "Example", 3));
        assert!(!has_token("MAPLE-47", "Example", 4));
        assert!(has_token("Hülle-47", "Müller", 4));
        assert!(!has_token("Hülse-47", "Müller", 3));
        assert!(!has_token("Li-47", "Li", 3));
    }
}
