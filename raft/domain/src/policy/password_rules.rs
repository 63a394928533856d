//! Password rules of a management policy. The site checks them before it asks the directory. They only add to what
//! the domain demands.

mod patterns;
mod words;

pub use patterns::{RepetitionRule, SequenceRule, SymmetryRule};
pub use words::{DictionaryRule, PropertiesRule, UserProperty};

use crate::authentication::secret::Password;
use crate::directory::{DomainPasswordRules, UserRecord};
use serde::{Deserialize, Serialize};

/// One rule with its settings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PasswordRule {
    /// Bounds on the number of characters.
    Length(LengthRule),
    /// Requires several kinds of character, and can refuse the user's names.
    Complexity(ComplexityRule),
    /// Limits repeated characters.
    Repetition(RepetitionRule),
    /// Limits sequences such as `abc`.
    Sequence(SequenceRule),
    /// Limits palindromes.
    Symmetry(SymmetryRule),
    /// Refuses the words of a list.
    Dictionary(DictionaryRule),
    /// Refuses the user's account details.
    Properties(PropertiesRule),
    /// Refuses passwords known from breaches.
    Breached(BreachedRule),
}

/// Refuses what is on the list of breached passwords that each node has ([`crate::ports::BreachList`]).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BreachedRule {}

/// Bounds on the number of characters (Unicode scalar values).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LengthRule {
    /// At least 1.
    pub min: u32,
    /// At most 256.
    pub max: u32,
}

/// Kinds of character: upper case, lower case, letters of scripts without case, digits, others (MS-SAMR 3.1.1.7.2).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ComplexityRule {
    /// How many of the five kinds; 1 to 4.
    pub min_kinds: u8,
    /// Whether the account name (three characters or more) and parts of the display name are refused inside.
    pub forbid_names: bool,
}

/// The account details that the rules need.
#[derive(Debug, Clone, Default)]
pub struct PasswordOwner {
    /// sAMAccountName.
    pub account: String,
    /// displayName.
    pub display_name: String,
    /// userPrincipalName; may be empty.
    pub principal_name: String,
    /// mail; may be empty.
    pub mail: String,
}

impl From<UserRecord> for PasswordOwner {
    fn from(record: UserRecord) -> Self {
        Self {
            account: record.account,
            display_name: record.display_name,
            principal_name: record.upn.unwrap_or_default(),
            mail: record.mail.unwrap_or_default(),
        }
    }
}

/// A rule that a password breaks. Its text is for the user who chooses the password.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Violation {
    /// Too few characters.
    #[error("Use at least {min} characters.")]
    TooShort { min: u32 },
    /// Too many characters.
    #[error("Use at most {max} characters.")]
    TooLong { max: u32 },
    /// Too few kinds of character.
    #[error("Mix at least {min_kinds} of: capital letters, small letters, digits, other characters.")]
    TooFewKinds { min_kinds: u8 },
    /// Holds the account name or part of the display name.
    #[error("Leave out your name and your logon name.")]
    HoldsName,
    /// The same character too often in a row.
    #[error("Use the same character at most {most} times in a row.")]
    RepeatedInARow { most: u32 },
    /// The same character too often.
    #[error("Use the same character at most {most} times.")]
    RepeatedAnywhere { most: u32 },
    /// A sequence such as `abc` is too long.
    #[error("Use at most {most} letters or digits in their order, such as abc or 321.")]
    Sequence { most: u32 },
    /// The whole password is a palindrome.
    #[error("Choose one that does not read the same from behind.")]
    Palindrome,
    /// Its end is its beginning in reverse.
    #[error("At most {most} characters at the beginning may stand at the end in reverse.")]
    MirroredEnds { most: u32 },
    /// Contains a palindrome that is too long.
    #[error("At most {most} characters in a row may read the same from behind.")]
    PalindromeInside { most: u32 },
    /// Holds a word of the dictionary.
    #[error("Choose one without a common word.")]
    HoldsWord,
    /// Contains one of the user's account details.
    #[error("Leave out what your account says of you.")]
    HoldsProperty,
    /// Known from a breach.
    #[error("This password is known from a data breach. Choose another one.")]
    Breached,
}

impl PasswordRule {
    /// Returns the violations of this rule. The caller checks for breached passwords, since that needs the node's list.
    #[must_use]
    pub fn check(&self, password: &Password, owner: &PasswordOwner) -> Vec<Violation> {
        match self {
            Self::Length(rule) => rule.check(password),
            Self::Complexity(rule) => rule.check(password, owner),
            Self::Repetition(rule) => rule.check(password),
            Self::Sequence(rule) => rule.check(password),
            Self::Symmetry(rule) => rule.check(password),
            Self::Dictionary(rule) => rule.check(password),
            Self::Properties(rule) => rule.check(password, owner),
            Self::Breached(BreachedRule {}) => Vec::new(),
        }
    }

    /// The rule in the form that a page shows.
    #[must_use]
    pub fn told(&self) -> Self {
        match self {
            Self::Dictionary(rule) => Self::Dictionary(rule.without_words()),
            rule => rule.clone(),
        }
    }
}

impl LengthRule {
    fn check(self, password: &Password) -> Vec<Violation> {
        let length = u32::try_from(password.expose().chars().count()).unwrap_or(u32::MAX);
        if length < self.min {
            vec![Violation::TooShort { min: self.min }]
        } else if length > self.max {
            vec![Violation::TooLong { max: self.max }]
        } else {
            Vec::new()
        }
    }
}

impl ComplexityRule {
    fn check(self, password: &Password, owner: &PasswordOwner) -> Vec<Violation> {
        let text = password.expose();
        let kinds: [fn(char) -> bool; 5] = [
            char::is_uppercase,
            char::is_lowercase,
            |c| c.is_alphabetic() && !c.is_uppercase() && !c.is_lowercase(),
            char::is_numeric,
            |c| !c.is_alphanumeric(),
        ];
        let present = kinds.iter().filter(|kind| text.chars().any(kind)).count();
        let mut violations = Vec::new();
        if present < usize::from(self.min_kinds) {
            violations.push(Violation::TooFewKinds { min_kinds: self.min_kinds });
        }
        if self.forbid_names && owner.names().any(|name| text.to_lowercase().contains(&name)) {
            violations.push(Violation::HoldsName);
        }
        violations
    }
}

/// The delimiters at which Active Directory splits a display name (MS-SAMR 3.1.1.7.2).
const BETWEEN_NAMES: [char; 7] = [',', '.', '-', '_', ' ', '#', '\t'];

impl PasswordOwner {
    /// The whole account name, and the parts of the display name, of three characters or more, in lower case.
    pub fn names(&self) -> impl Iterator<Item = String> + '_ {
        // A missing display name falls back to the account name, which must not be split into parts.
        let has_display_name = self.display_name != self.account;
        let parts = has_display_name.then(|| self.display_name.split(BETWEEN_NAMES)).into_iter().flatten();
        std::iter::once(self.account.as_str())
            .chain(parts)
            .filter(|name| name.chars().nth(2).is_some())
            .map(str::to_lowercase)
    }
}

/// Merges the policy's rules with the domain's. For length and complexity the stricter value wins. All other rules
/// apply as they are.
#[must_use]
pub fn effective_rules(own: &[PasswordRule], domain: Option<&DomainPasswordRules>) -> Vec<PasswordRule> {
    let mut length = LengthRule { min: 1, max: 256 };
    let mut complexity: Option<ComplexityRule> = None;
    let mut others = Vec::new();
    let from_domain = domain.into_iter().flat_map(domain_rules).collect::<Vec<_>>();
    for rule in own.iter().chain(&from_domain) {
        match rule {
            PasswordRule::Length(rule) => {
                length = LengthRule { min: length.min.max(rule.min), max: length.max.min(rule.max) };
            }
            PasswordRule::Complexity(rule) => {
                let merged = complexity.get_or_insert(*rule);
                merged.min_kinds = merged.min_kinds.max(rule.min_kinds);
                merged.forbid_names |= rule.forbid_names;
            }
            other if others.contains(other) => {}
            other => others.push(other.clone()),
        }
    }
    let merged =
        std::iter::once(PasswordRule::Length(length)).chain(complexity.map(PasswordRule::Complexity));
    merged.chain(others).collect()
}

fn domain_rules(domain: &DomainPasswordRules) -> Vec<PasswordRule> {
    let mut rules = vec![PasswordRule::Length(LengthRule { min: domain.min_length, max: 256 })];
    if domain.complexity {
        rules.push(PasswordRule::Complexity(ComplexityRule { min_kinds: 3, forbid_names: true }));
    }
    rules
}

/// Every violation of every rule.
#[must_use]
pub fn check_password(rules: &[PasswordRule], password: &Password, owner: &PasswordOwner) -> Vec<Violation> {
    rules.iter().flat_map(|rule| rule.check(password, owner)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directory::RulesSource;

    fn password(text: &str) -> Password {
        Password::parse(text.into()).unwrap()
    }

    #[test]
    fn the_stricter_of_policy_and_domain_holds() {
        let own = [PasswordRule::Length(LengthRule { min: 12, max: 64 })];
        let domain =
            DomainPasswordRules { source: RulesSource::Domain, min_length: 8, complexity: true, history: 5 };
        let rules = effective_rules(&own, Some(&domain));
        let owner = PasswordOwner {
            account: "alice".into(),
            display_name: "Alice Test".into(),
            ..PasswordOwner::default()
        };
        assert_eq!(
            check_password(&rules, &password("short"), &owner),
            vec![Violation::TooShort { min: 12 }, Violation::TooFewKinds { min_kinds: 3 }]
        );
        assert_eq!(check_password(&rules, &password("My-ALICE-pass1"), &owner), vec![Violation::HoldsName]);
        assert!(check_password(&rules, &password("Correct-Horse-7"), &owner).is_empty());
        assert_eq!(
            check_password(&rules, &password(&"Aa1-".repeat(20)), &owner),
            vec![Violation::TooLong { max: 64 }]
        );
    }

    #[test]
    fn names_shorter_than_three_characters_do_not_count() {
        let owner =
            PasswordOwner { account: "al".into(), display_name: "A Li".into(), ..PasswordOwner::default() };
        assert_eq!(owner.names().count(), 0);
    }

    #[test]
    fn the_domains_complexity_is_as_strict_as_the_domain_and_no_stricter() {
        let domain =
            DomainPasswordRules { source: RulesSource::Domain, min_length: 7, complexity: true, history: 0 };
        let rules = effective_rules(&[], Some(&domain));
        let check = |text: &str, account: &str, display_name: &str| {
            let (account, display_name) = (account.to_owned(), display_name.to_owned());
            check_password(
                &rules,
                &password(text),
                &PasswordOwner { account, display_name, ..<_>::default() },
            )
        };
        for taken in ["كلمة-السر-2025", "סיסמה-2025", "密码密码-2025", "パスワード-2025", "Пароль-2025"]
        {
            assert!(check(taken, "alice", "Alice").is_empty(), "{taken}");
        }
        assert_eq!(check("كلمةالسر2025", "alice", "Alice"), [Violation::TooFewKinds { min_kinds: 3 }]);
        for (text, account, display_name) in [
            ("My-brien-2025", "sob", "Sean O'Brien"),
            ("My-extern-2025", "ext7", "Eva Ott (extern)"),
            ("My-backup-2025", "svc-backup", "svc-backup"),
        ] {
            assert!(check(text, account, display_name).is_empty(), "{text}");
        }
        for (text, account, display_name) in [
            ("My-O'BRIEN-2025", "sob", "Sean O'Brien"),
            ("My-svc-backup-2025", "svc-backup", "svc-backup"),
            ("My-backup-2025", "svc7", "Nightly#Backup"),
            ("My-ott-2025", "eva7", "Eva\tOtt"),
        ] {
            assert_eq!(check(text, account, display_name), [Violation::HoldsName], "{text}");
        }
    }
}
