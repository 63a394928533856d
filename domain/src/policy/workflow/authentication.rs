//! The settings of activities in which users prove their identity, or that they are human.

use super::{Factor, MethodStrength, PrivilegedRequirement, ProofRequirement};
use crate::types::document;
use crate::types::ids::QuestionId;
use crate::types::time::Span;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashSet};

/// Settings of *Authenticate with password*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PasswordAuthentication {}

/// Settings of *Authenticate with security questions*.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionAuthentication {
    /// Which of the profile's questions are asked.
    #[serde(rename = "ask")]
    pub selection: QuestionSelection,
    /// The kinds of question that it may ask; empty for any.
    #[serde(default, with = "document::only", skip_serializing_if = "BTreeSet::is_empty")]
    pub from: BTreeSet<QuestionCategory>,
    /// What happens when the profile has too few questions for the draw.
    #[serde(default, with = "document::only", skip_serializing_if = "TooFewQuestions::is_default")]
    pub too_few: TooFewQuestions,
    /// Say which answers were wrong. An attacker can then guess them one by one.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub name_wrong: bool,
}

/// Which of the profile's questions are asked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum QuestionSelection {
    All,
    /// This many, drawn for each session.
    Random(u32),
    /// These questions of the list. A user who has not answered all of them cannot pass.
    These(Vec<QuestionId>),
}

/// A kind of question that a profile may have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum QuestionCategory {
    /// Everyone answers it.
    Mandatory,
    /// Picked from the list.
    Optional,
    /// Written by the user.
    Own,
}

/// What happens when a profile has fewer questions than are to be drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum TooFewQuestions {
    /// All of them are asked.
    #[default]
    AskAll,
    /// Users with such a profile cannot pass until they have updated it.
    Refuse,
}

impl TooFewQuestions {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

impl QuestionAuthentication {
    /// Asks these of the profile's questions, of any kind.
    #[must_use]
    pub fn with_selection(selection: QuestionSelection) -> Self {
        Self { selection, from: BTreeSet::new(), too_few: TooFewQuestions::AskAll, name_wrong: false }
    }

    /// Whether it never asks anything.
    pub(super) fn selects_no_question(&self) -> bool {
        match &self.selection {
            QuestionSelection::Random(count) => *count == 0,
            QuestionSelection::These(list) => list.is_empty(),
            QuestionSelection::All => false,
        }
    }
}

/// Settings of *Authenticate with passcode*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PasscodeAuthentication {}

/// The address that a code is sent to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CodeAddress {
    /// The `mail` attribute in the directory.
    #[default]
    Directory,
    /// The private address that the user registered.
    Private,
    /// The private address if the user has one, else the directory's.
    PrivateOrDirectory,
    /// The address or number that personnel has recorded. It never counts alone, so no configuration can name it.
    #[serde(skip_deserializing)]
    RecordedContact,
}

impl CodeAddress {
    /// Whether the code can go to the mailbox at work.
    #[must_use]
    pub fn may_be_at_work(self) -> bool {
        matches!(self, Self::Directory | Self::PrivateOrDirectory)
    }

    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// Settings of *Authenticate with a code by email*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EmailCodeAuthentication {
    /// How many digits a code has; [`EmailCodeAuthentication::DIGITS_RANGE`].
    pub digits: u8,
    /// How long it is valid; from [`EmailCodeAuthentication::MIN_LIFETIME`] to
    /// [`EmailCodeAuthentication::MAX_LIFETIME`].
    pub life: Span,
    /// The address that it is sent to.
    #[serde(default, with = "document::only", skip_serializing_if = "CodeAddress::is_default")]
    pub to: CodeAddress,
}

impl EmailCodeAuthentication {
    /// How many digits a code may have.
    pub const DIGITS_RANGE: std::ops::RangeInclusive<u8> = 6..=10;
    /// The minimum lifetime of a code.
    pub const MIN_LIFETIME: Span = Span::minutes(1);
    /// The maximum lifetime of a code.
    pub const MAX_LIFETIME: Span = Span::minutes(30);

    pub(super) fn is_valid(self) -> bool {
        Self::DIGITS_RANGE.contains(&self.digits)
            && (Self::MIN_LIFETIME..=Self::MAX_LIFETIME).contains(&self.life)
    }
}

impl Default for EmailCodeAuthentication {
    fn default() -> Self {
        Self { digits: 6, life: Span::minutes(10), to: CodeAddress::Directory }
    }
}

/// Settings of *Authentication methods*: ways to prove the user's identity, of which the user chooses enough.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AuthenticationMethods {
    /// The methods in display order; the first is preselected. At least two, without duplicates.
    pub offered: Vec<AuthenticationMethod>,
    /// How many of them a user has to pass.
    #[serde(default, with = "document::only", skip_serializing_if = "ProofRequirement::is_default")]
    pub needs: ProofRequirement,
    /// What privileged users have to pass in addition.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub privileged: Option<PrivilegedRequirement>,
    /// Questions count only for users who have registered none of the offered factors.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub questions_fade: bool,
    /// Questions that count are enough for a user who is not privileged. It is not stored: only a policy's list of
    /// methods sets it, while users move away from questions.
    #[serde(skip)]
    pub questions_suffice: bool,
    /// What a user has to pass before a code to their private address counts. It is not stored: only a policy's list sets it, outside.
    #[serde(skip)]
    pub before_private_address: Option<ProofRequirement>,
}

/// One way to prove the user's identity.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum AuthenticationMethod {
    /// With security questions.
    Questions(QuestionAuthentication),
    /// With the current directory password.
    Password(PasswordAuthentication),
    /// With a code that is sent by email.
    MailCode(EmailCodeAuthentication),
    /// With something that the user has.
    Factor(Factor),
}

impl AuthenticationMethod {
    #[must_use]
    pub fn factor(&self) -> Option<&Factor> {
        if let Self::Factor(factor) = self { Some(factor) } else { None }
    }

    #[must_use]
    pub fn strength(&self) -> MethodStrength {
        self.factor().map_or(MethodStrength::Basic, MethodStrength::for_factor)
    }
}

impl AuthenticationMethods {
    /// The most methods. A run remembers those that were passed in 16 bits.
    pub const MAX_METHODS: usize = 16;

    /// These methods, of which any one is enough.
    #[must_use]
    pub fn any_of(offered: Vec<AuthenticationMethod>) -> Self {
        Self {
            offered,
            needs: ProofRequirement::default(),
            privileged: None,
            questions_fade: false,
            questions_suffice: false,
            before_private_address: None,
        }
    }

    /// Whether any one method is enough for every user.
    #[must_use]
    pub fn accepts_any_one(&self) -> bool {
        self.needs.is_default() && self.privileged.is_none() && !self.questions_fade
    }

    /// Whether this offered method counts only in addition to others.
    #[must_use]
    pub fn is_supplement(&self, method: &AuthenticationMethod) -> bool {
        self.before_private_address.is_some() && matches!(method, AuthenticationMethod::MailCode(_))
    }

    /// Whether there are at least two methods and no duplicates.
    pub(super) fn is_valid(&self) -> bool {
        let kind = |method: &AuthenticationMethod| {
            (std::mem::discriminant(method), method.factor().map(ToString::to_string))
        };
        let kinds: HashSet<_> = self.offered.iter().map(kind).collect();
        self.offered.len() > 1 && kinds.len() == self.offered.len()
    }

    /// Whether a user who has every method can pass.
    pub(crate) fn is_attainable(&self) -> bool {
        let strengths: Vec<_> = self.offered.iter().map(AuthenticationMethod::strength).collect();
        let strictest =
            self.privileged.as_ref().map_or(self.needs, |privileged| privileged.needs.combine(self.needs));
        self.needs.methods > 0
            && strengths.len() <= Self::MAX_METHODS
            && strictest.missing_count(&strengths) == 0
    }

    /// The security questions among them.
    #[must_use]
    pub fn question_settings(&self) -> Option<&QuestionAuthentication> {
        self.offered.iter().find_map(|method| match method {
            AuthenticationMethod::Questions(settings) => Some(settings),
            _ => None,
        })
    }
}
