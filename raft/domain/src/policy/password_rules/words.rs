//! Rules on words that a password must not contain: those of a list, and details of the user's account.

use super::{PasswordOwner, Violation};
use crate::authentication::secret::Password;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use zeroize::Zeroizing;

/// Words that are refused, ignoring case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DictionaryRule {
    /// Each of 3 to 50 characters.
    pub words: BTreeSet<String>,
    /// Refuse a password that contains one anywhere, and not only one that equals one.
    pub anywhere: bool,
}

/// Account details that the user's password must not contain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PropertiesRule {
    /// Each value is split at characters other than letters and digits: `Peter_US` gives `Peter` and `US`.
    pub properties: BTreeSet<UserProperty>,
    /// Parts with fewer characters than this are ignored.
    pub shortest: u32,
}

/// A detail of the user's account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UserProperty {
    /// sAMAccountName.
    AccountName,
    /// displayName.
    DisplayName,
    /// userPrincipalName, without its domain.
    PrincipalName,
    /// mail, without its domain.
    Mail,
}

impl UserProperty {
    pub const ALL: [Self; 4] = [Self::AccountName, Self::DisplayName, Self::PrincipalName, Self::Mail];
}

impl DictionaryRule {
    /// The most words. They are part of each revision of the configuration; longer lists belong in the list
    /// of breached passwords.
    pub const MOST: usize = 5000;

    /// A copy without the word list, for display on a page.
    #[must_use]
    pub fn without_words(&self) -> Self {
        Self { words: BTreeSet::new(), anywhere: self.anywhere }
    }

    pub(super) fn check(&self, password: &Password) -> Vec<Violation> {
        let text = Zeroizing::new(password.expose().to_lowercase());
        let is_in = |word: &String| {
            let word = word.to_lowercase();
            if self.anywhere { text.contains(&word) } else { *text == word }
        };
        self.words.iter().any(is_in).then_some(Violation::HoldsWord).into_iter().collect()
    }
}

impl PropertiesRule {
    /// What the password of this user must not hold, in lower case.
    pub fn parts<'a>(&'a self, owner: &'a PasswordOwner) -> impl Iterator<Item = String> + 'a {
        let value = move |property: &UserProperty| match property {
            UserProperty::AccountName => owner.account.as_str(),
            UserProperty::DisplayName => owner.display_name.as_str(),
            UserProperty::PrincipalName => local_part(&owner.principal_name),
            UserProperty::Mail => local_part(&owner.mail),
        };
        let parts =
            self.properties.iter().map(value).flat_map(|value| value.split(|c: char| !c.is_alphanumeric()));
        parts.filter(move |part| part.chars().count() >= self.shortest.max(1) as usize).map(str::to_lowercase)
    }

    pub(super) fn check(&self, password: &Password, owner: &PasswordOwner) -> Vec<Violation> {
        let text = Zeroizing::new(password.expose().to_lowercase());
        let holds = self.parts(owner).any(|part| text.contains(&part));
        holds.then_some(Violation::HoldsProperty).into_iter().collect()
    }
}

fn local_part(address: &str) -> &str {
    address.split('@').next().unwrap_or(address)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn password(text: &str) -> Password {
        Password::parse(text.to_owned()).unwrap()
    }

    #[test]
    fn a_property_is_searched_part_by_part() {
        let owner = PasswordOwner {
            account: "Peter_US".into(),
            display_name: "Peter van Dyke".into(),
            principal_name: "p.dyke@corp.example".into(),
            mail: "peter.dyke@example.com".into(),
        };
        let rule = |properties: &[UserProperty], shortest| PropertiesRule {
            properties: properties.iter().copied().collect(),
            shortest,
        };
        let parts = |rule: &PropertiesRule| rule.parts(&owner).collect::<Vec<_>>().join(" ");
        assert_eq!(parts(&rule(&[UserProperty::AccountName], 2)), "peter us");
        assert_eq!(parts(&rule(&UserProperty::ALL, 3)), "peter peter van dyke dyke peter dyke");
        let strict = rule(&[UserProperty::AccountName], 2);
        assert_eq!(strict.check(&password("TRUST-no-1"), &owner), [Violation::HoldsProperty]);
        assert_eq!(rule(&[UserProperty::Mail], 3).check(&password("example-com"), &owner), []);
    }

    proptest! {
        #[test]
        fn a_word_is_found_however_it_is_written_and_wherever_it_stands(
            word in "[a-zä]{3,9}", before in "[0-9]{0,4}", after in "[0-9]{0,4}",
        ) {
            let rule = |anywhere| DictionaryRule { words: [word.clone()].into(), anywhere };
            let written = password(&format!("{before}{}{after}", word.to_uppercase()));
            prop_assert_eq!(rule(true).check(&written), [Violation::HoldsWord]);
            let is_whole = before.is_empty() && after.is_empty();
            prop_assert_eq!(rule(false).check(&written).len(), usize::from(is_whole));
            prop_assert_eq!(rule(true).check(&password(&format!("{before}-{after}"))), []);
        }
    }
}
