//! Factors: the methods that rest on something a user has. Also how many methods a proof needs, and the activity in
//! which users register them.

use super::Identifier;
use crate::authentication::credential::CredentialKind;
use crate::policy::scope::RoleScope;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

/// A factor, written as `app`, `passkey`, `recovery-code`, `radius`, `provider:NAME` or `identity:NAME`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Factor {
    /// A code of an authenticator app (RFC 6238).
    App,
    Passkey,
    RecoveryCode,
    /// Whatever the realm's RADIUS servers ask for.
    Radius,
    /// A text message, call or push notification by the provider with this name.
    Provider(Identifier),
    /// A sign-in at the OpenID Connect issuer with this name.
    Identity(Identifier),
}

/// What checks and forms need to know about a factor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FactorTraits {
    pub strength: MethodStrength,
    /// Whether it works only in the user's own browser, at a known address of the sites. It then cannot verify a caller.
    pub needs_browser: bool,
    /// Whether a service outside the realm takes part.
    pub is_external: bool,
}

impl Factor {
    /// The factors that a realm has once, in the order in which forms list them.
    pub const UNNAMED: [Self; 4] = [Self::Passkey, Self::App, Self::RecoveryCode, Self::Radius];

    #[must_use]
    pub fn traits(&self) -> FactorTraits {
        let code =
            FactorTraits { strength: MethodStrength::Strong, needs_browser: false, is_external: false };
        match self {
            Self::App | Self::RecoveryCode => code,
            Self::Passkey => {
                FactorTraits { strength: MethodStrength::PhishingResistant, needs_browser: true, ..code }
            }
            Self::Radius | Self::Provider(_) => FactorTraits { is_external: true, ..code },
            Self::Identity(_) => FactorTraits { needs_browser: true, is_external: true, ..code },
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use app, passkey, recovery-code, radius, provider:NAME or identity:NAME")]
pub struct ParseFactorError;

impl FromStr for Factor {
    type Err = ParseFactorError;

    fn from_str(text: &str) -> Result<Self, ParseFactorError> {
        let text = text.trim().to_lowercase();
        let name = |name: &str| name.trim().parse().map_err(|_| ParseFactorError);
        match text.split_once(':') {
            Some(("provider", rest)) => name(rest).map(Self::Provider),
            Some(("identity", rest)) => name(rest).map(Self::Identity),
            _ => Self::UNNAMED.into_iter().find(|factor| factor.to_string() == text).ok_or(ParseFactorError),
        }
    }
}

impl fmt::Display for Factor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::App => f.write_str("app"),
            Self::Passkey => f.write_str("passkey"),
            Self::RecoveryCode => f.write_str("recovery-code"),
            Self::Radius => f.write_str("radius"),
            Self::Provider(name) => write!(f, "provider:{}", name.as_str()),
            Self::Identity(name) => write!(f, "identity:{}", name.as_str()),
        }
    }
}

impl TryFrom<String> for Factor {
    type Error = ParseFactorError;

    fn try_from(text: String) -> Result<Self, ParseFactorError> {
        text.parse()
    }
}

impl From<Factor> for String {
    fn from(factor: Factor) -> Self {
        factor.to_string()
    }
}

/// Settings of *Authenticate with a factor*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FactorAuthentication {
    pub factor: Factor,
}

/// How well a method resists an attacker.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MethodStrength {
    /// Questions, the password and a code by email.
    Basic,
    /// A factor.
    Strong,
    /// A passkey, which does not work on another site.
    PhishingResistant,
}

impl MethodStrength {
    #[must_use]
    pub fn for_factor(factor: &Factor) -> Self {
        factor.traits().strength
    }

    #[must_use]
    pub fn for_credential_kind(kind: CredentialKind) -> Self {
        match kind {
            CredentialKind::Passkey => Self::PhishingResistant,
            CredentialKind::App | CredentialKind::Phone | CredentialKind::RecoveryCodes => Self::Strong,
            CredentialKind::PrivateAddress => Self::Basic,
        }
    }
}

/// How many different methods a user has to pass. A passkey counts as strong too.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ProofRequirement {
    /// In all; at least 1.
    pub methods: u8,
    /// How many of them are factors.
    pub strong: u8,
    /// Whether one of them is a passkey.
    pub phishing_resistant: bool,
    /// Whether a passkey alone is enough, whatever the numbers say.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub passkey_suffices: bool,
}

impl Default for ProofRequirement {
    fn default() -> Self {
        Self::any(1)
    }
}

impl ProofRequirement {
    pub const PASSKEY_OR_TWO: Self = Self { passkey_suffices: true, ..Self::any(2) };

    /// This many methods of any strength.
    #[must_use]
    pub const fn any(methods: u8) -> Self {
        Self { methods, strong: 0, phishing_resistant: false, passkey_suffices: false }
    }

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// How many more methods a user needs at least, after passing methods of these strengths.
    #[must_use]
    pub fn missing_count(self, passed: &[MethodStrength]) -> usize {
        if self.passkey_suffices && passed.contains(&MethodStrength::PhishingResistant) {
            return 0;
        }
        let shortfall = |min: u8, strength| {
            usize::from(min)
                .saturating_sub(passed.iter().filter(|passed_strength| **passed_strength >= strength).count())
        };
        shortfall(self.methods.max(1), MethodStrength::Basic)
            .max(shortfall(self.strong, MethodStrength::Strong))
            .max(shortfall(self.phishing_resistant.into(), MethodStrength::PhishingResistant))
    }

    /// The requirement that asks for everything that either of the two asks for.
    #[must_use]
    pub fn combine(self, other: Self) -> Self {
        Self {
            methods: self.methods.max(other.methods),
            strong: self.strong.max(other.strong),
            phishing_resistant: self.phishing_resistant || other.phishing_resistant,
            passkey_suffices: [self, other]
                .iter()
                .all(|requirement| requirement.missing_count(&[MethodStrength::PhishingResistant]) == 0),
        }
    }
}

/// A stricter requirement for members of staff and of these groups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PrivilegedRequirement {
    #[serde(default)]
    pub groups: Vec<RoleScope>,
    pub needs: ProofRequirement,
}

/// Settings of *Register methods*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterMethods {
    /// What users can register; at least one.
    pub offered: BTreeSet<RegistrableMethod>,
    /// How many of these a user needs before they can continue.
    #[serde(rename = "least", default)]
    pub min_count: u8,
    #[serde(skip)]
    pub goal: RegistrationGoal,
}

/// When a user has registered enough. It is not stored: only steps that the realm adds have another than the default.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum RegistrationGoal {
    /// They have [`RegisterMethods::min_count`] of the offered things.
    #[default]
    Count,
    /// They can pass the list.
    PassList,
    /// The same after a proof by the list. Users skip the step if they could pass again and used no recovery code.
    PassListAgain,
    /// Nothing is demanded. The step follows a passcode, and users who have a factor skip it.
    MissingFactor,
}

impl RegistrationGoal {
    /// Whether every user of the workflow takes the step.
    #[must_use]
    pub fn is_unconditional(self) -> bool {
        matches!(self, Self::Count | Self::PassList)
    }

    /// Whether users finish the step only with enough methods for the policy's list.
    #[must_use]
    pub fn demands_list(self) -> bool {
        matches!(self, Self::PassList | Self::PassListAgain)
    }
}

/// Settings of *Authenticate with the policy's methods*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PolicyMethodsAuthentication {}

/// Settings of *Register the policy's methods*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterPolicyMethods {}

/// Something that a user can register.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RegistrableMethod {
    Passkey,
    App,
    Phone,
    RecoveryCodes,
    PrivateAddress,
    Questions,
}

impl RegistrableMethod {
    /// Its kind of credential, if it is a factor.
    #[must_use]
    pub fn credential_kind(self) -> Option<CredentialKind> {
        match self {
            Self::Passkey => Some(CredentialKind::Passkey),
            Self::App => Some(CredentialKind::App),
            Self::Phone => Some(CredentialKind::Phone),
            Self::RecoveryCodes => Some(CredentialKind::RecoveryCodes),
            Self::PrivateAddress | Self::Questions => None,
        }
    }
}

impl RegisterMethods {
    /// What works without further settings.
    #[must_use]
    pub fn with_defaults() -> Self {
        Self {
            offered: [RegistrableMethod::App, RegistrableMethod::RecoveryCodes, RegistrableMethod::Questions]
                .into(),
            min_count: 1,
            goal: RegistrationGoal::Count,
        }
    }

    pub(super) fn is_valid(&self) -> bool {
        !self.offered.is_empty() && usize::from(self.min_count) <= self.offered.len()
    }
}

#[cfg(test)]
mod tests {
    use super::MethodStrength::{Basic, PhishingResistant, Strong};
    use super::*;

    #[test]
    fn a_factor_is_read_as_it_is_written_and_as_people_type_it() {
        for text in ["app", "passkey", "recovery-code", "radius", "provider:sms", "identity:e_id"] {
            assert_eq!(text.parse::<Factor>().unwrap().to_string(), text);
        }
        assert_eq!(" Provider: SMS ".parse::<Factor>().unwrap().to_string(), "provider:sms");
        for text in ["", "sms", "provider:", "provider:a b", "app:one"] {
            assert_eq!(text.parse::<Factor>(), Err(ParseFactorError), "{text}");
        }
    }

    #[test]
    fn a_passkey_suffices_only_where_both_requirements_take_it_alone() {
        let needs = ProofRequirement::default().combine(ProofRequirement::PASSKEY_OR_TWO);
        assert_eq!([[PhishingResistant], [Strong]].map(|passed| needs.missing_count(&passed)), [0, 1]);
        assert_eq!(needs.combine(ProofRequirement::any(2)).missing_count(&[PhishingResistant]), 1);
    }

    #[test]
    fn a_stronger_method_counts_for_the_weaker_demands_but_only_once() {
        let needs = ProofRequirement { strong: 1, ..ProofRequirement::any(2) };
        assert_eq!(needs.missing_count(&[]), 2);
        assert_eq!(needs.missing_count(&[PhishingResistant]), 1);
        assert_eq!(needs.missing_count(&[Basic, Basic]), 1);
        assert_eq!(needs.missing_count(&[Basic, PhishingResistant]), 0);
        assert_eq!(
            ProofRequirement { phishing_resistant: true, ..needs }.missing_count(&[Strong, Strong]),
            1
        );
        assert_eq!(ProofRequirement { methods: 0, ..ProofRequirement::default() }.missing_count(&[]), 1);
    }
}
