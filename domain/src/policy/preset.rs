//! The presets with which a new policy can begin.

use super::ManagementPolicy;
use super::helpdesk::{CallerVerification, HelpdeskTask};
use super::methods::{ListedMethod, MethodList};
use super::recommended::built_in_factors;
use super::workflow::{PrivilegedRequirement, ProofRequirement};
use passquorum_rules::rule::{CommonRule, LengthRule, Rule};
use std::fmt;
use std::str::FromStr;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PolicyPreset {
    Standard,
    Strict,
    Classic,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use standard, strict or classic")]
pub struct ParsePresetError;

impl PolicyPreset {
    pub const ALL: [Self; 3] = [Self::Standard, Self::Strict, Self::Classic];

    /// Its name and what it means, for administrators.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Standard => "Standard: one method",
            Self::Strict => "Strict: passkey or two methods",
            Self::Classic => "Classic: questions (weak)",
        }
    }

    /// Gives a new policy this preset and the recommended safeguards. Passkeys are left out unless the realm `has_passkeys`.
    pub fn set_up(self, policy: &mut ManagementPolicy, has_passkeys: bool) {
        self.apply(policy, has_passkeys);
        policy.add_safeguards(|_| true);
    }

    /// Sets what differs between the presets, in a policy that has default settings.
    pub fn apply(self, policy: &mut ManagementPolicy, has_passkeys: bool) {
        let (needs, min) = match self {
            Self::Standard => (ProofRequirement::default(), 12),
            Self::Strict => (ProofRequirement::PASSKEY_OR_TWO, 15),
            Self::Classic => {
                return policy.set_methods(MethodList {
                    offered: vec![ListedMethod::Questions],
                    ..MethodList::default()
                });
            }
        };
        policy.set_methods(MethodList {
            offered: built_in_factors(has_passkeys).map(ListedMethod::Factor).collect(),
            needs,
            privileged: Some(PrivilegedRequirement {
                groups: Vec::new(),
                needs: ProofRequirement::PASSKEY_OR_TWO,
            }),
            questions_until: None,
        });
        policy.password_rules =
            vec![Rule::Length(LengthRule { min, max: 128 }).into(), Rule::Common(CommonRule {}).into()];
        policy.safeguards.require_notification = self == Self::Strict;
        let helpdesk = &mut policy.helpdesk;
        helpdesk.tasks = [
            HelpdeskTask::UnlockProfile,
            HelpdeskTask::UnlockAccount,
            HelpdeskTask::ResetPassword,
            HelpdeskTask::AssignPasscode,
        ]
        .into();
        helpdesk.verification = Some(CallerVerification { questions: 0, ..CallerVerification::FORM_DEFAULT });
        helpdesk.another_way = true;
        helpdesk.passcode_hours = Some(1);
    }
}

impl fmt::Display for PolicyPreset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Standard => "standard",
            Self::Strict => "strict",
            Self::Classic => "classic",
        })
    }
}

impl FromStr for PolicyPreset {
    type Err = ParsePresetError;

    fn from_str(text: &str) -> Result<Self, ParsePresetError> {
        Self::ALL
            .into_iter()
            .find(|preset| preset.to_string().eq_ignore_ascii_case(text.trim()))
            .ok_or(ParsePresetError)
    }
}
