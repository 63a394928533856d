//! *Custom activity*: a step that an administrator builds from a form, a script, and a node command that receives the
//! input. It must follow a proof of identity and never counts as one. In a helpdesk workflow it can also come first,
//! for the operator.
//!
//! Scripts receive only attributes from a fixed list, since a list of forbidden ones would miss the next secret.

mod control;

pub use control::*;

use crate::types::document;
use crate::types::translations::Translations;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeSet;
use std::fmt;
use uuid::Uuid;

/// The name of a field, a stored value or a command: a lower-case letter, then lower-case letters, digits and
/// underscores.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Identifier(String);

/// The text is not a valid [`Identifier`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use a lowercase letter, then up to 31 lowercase letters, digits and underscores")]
pub struct ParseIdentifierError;

impl Identifier {
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl std::str::FromStr for Identifier {
    type Err = ParseIdentifierError;
    fn from_str(text: &str) -> Result<Self, ParseIdentifierError> {
        let is_valid = text.len() <= 32
            && text.starts_with(|first: char| first.is_ascii_lowercase())
            && text.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'_');
        if is_valid { Ok(Self(text.to_owned())) } else { Err(ParseIdentifierError) }
    }
}

impl TryFrom<String> for Identifier {
    type Error = ParseIdentifierError;
    fn try_from(text: String) -> Result<Self, ParseIdentifierError> {
        text.parse()
    }
}

impl From<Identifier> for String {
    fn from(name: Identifier) -> Self {
        name.0
    }
}

impl fmt::Display for Identifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A user's attribute that a custom activity may receive. The list is closed: users of a domain may read
/// these of one another anyway, so the author of a script learns nothing new.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct UserAttribute(&'static str);

/// An attribute that custom activities never receive.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0} is not one of the attributes that may be read: {all}", all = UserAttribute::LDAP_NAMES.join(", "))]
pub struct UnreadableAttributeError(String);

impl UserAttribute {
    /// Their names in the directory.
    pub const LDAP_NAMES: [&'static str; 34] = [
        "sAMAccountName",
        "userPrincipalName",
        "displayName",
        "mail",
        "givenName",
        "sn",
        "title",
        "department",
        "company",
        "physicalDeliveryOfficeName",
        "telephoneNumber",
        "mobile",
        "l",
        "co",
        "preferredLanguage",
        "employeeID",
        "employeeNumber",
        "employeeType",
        "extensionAttribute1",
        "extensionAttribute2",
        "extensionAttribute3",
        "extensionAttribute4",
        "extensionAttribute5",
        "extensionAttribute6",
        "extensionAttribute7",
        "extensionAttribute8",
        "extensionAttribute9",
        "extensionAttribute10",
        "extensionAttribute11",
        "extensionAttribute12",
        "extensionAttribute13",
        "extensionAttribute14",
        "extensionAttribute15",
        "otherMobile",
    ];

    /// Its name in the directory, and in scripts.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.0
    }
}

impl std::str::FromStr for UserAttribute {
    type Err = UnreadableAttributeError;
    fn from_str(text: &str) -> Result<Self, UnreadableAttributeError> {
        let known = Self::LDAP_NAMES.into_iter().find(|name| name.eq_ignore_ascii_case(text));
        known.map(Self).ok_or_else(|| UnreadableAttributeError(text.to_owned()))
    }
}

impl<'de> Deserialize<'de> for UserAttribute {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

impl fmt::Display for UserAttribute {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Settings of a *Custom activity*.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CustomActivity {
    /// Its heading; 1 to 100 characters.
    pub name: String,
    /// Translations of `name`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub names: Translations,
    /// Instructions for users: paragraphs, with an empty line between them; at most
    /// [`CustomActivity::MAX_INSTRUCTION_LEN`] characters.
    pub instruction: String,
    /// Translations of `instruction`.
    #[serde(default, with = "document::only", skip_serializing_if = "Translations::is_empty")]
    pub instructions: Translations,
    /// Its form; at most [`CustomActivity::MAX_CONTROLS`].
    #[serde(default)]
    pub controls: Vec<FormControl>,
    /// The user's attributes that the script and the command receive.
    #[serde(default)]
    pub reads: BTreeSet<UserAttribute>,
    /// Functions by phase, in Rhai; at most [`CustomActivity::MAX_SCRIPT_LEN`] characters. Empty for none.
    #[serde(default)]
    pub script: String,
    /// The name of a command that the node's settings allow.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<Identifier>,
}

/// What is wrong with a custom activity. Fields are counted from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum CustomActivityError {
    /// The name is empty, too long, or has a control character.
    #[error("it needs a name of 1 to 100 characters, none of them control characters")]
    Name,
    #[error("its instruction has at most {} characters", CustomActivity::MAX_INSTRUCTION_LEN)]
    Instruction,
    #[error("its script has at most {} characters", CustomActivity::MAX_SCRIPT_LEN)]
    Script,
    #[error("its form has at most {} fields", CustomActivity::MAX_CONTROLS)]
    Controls,
    /// Two fields of one name.
    #[error("field {0} has the name of an earlier one")]
    Repeated(usize),
    /// A label is empty, too long, or has a control character.
    #[error("field {0} needs a label of 1 to 300 characters, none of them control characters")]
    Label(usize),
    /// A field's length bounds or options are invalid.
    #[error("field {0} {1}")]
    Bounds(usize, ControlConfigError),
    /// A secret that no command would receive.
    #[error("field {0} takes a secret, which goes to a command alone; name one")]
    #[serde(rename = "SecretForNobody")]
    SecretWithoutCommand(usize),
}

impl CustomActivityError {
    /// The field of the activity that the problem is about; empty if it is about the whole form.
    #[must_use]
    pub fn field_path(self) -> String {
        let (number, field) = match self {
            Self::Name => return ".name".to_owned(),
            Self::Instruction => return ".instruction".to_owned(),
            Self::Script => return ".script".to_owned(),
            Self::Controls => return String::new(),
            Self::Repeated(number) => (number, "id"),
            Self::Label(number) => (number, "label"),
            Self::Bounds(number, _) | Self::SecretWithoutCommand(number) => (number, "kind"),
        };
        format!(".controls[{}].{field}", number.saturating_sub(1))
    }
}

impl CustomActivity {
    /// The longest instruction, in characters.
    pub const MAX_INSTRUCTION_LEN: usize = 5_000;
    /// The longest script, in characters.
    pub const MAX_SCRIPT_LEN: usize = 20_000;
    /// The most fields of a form.
    pub const MAX_CONTROLS: usize = 12;

    /// A digest of the whole activity: another activity has the same one only if it is equal.
    #[must_use]
    pub fn digest(&self) -> Uuid {
        // Serialisation cannot fail: all map keys are strings.
        let json = serde_json::to_vec(self).unwrap_or_default();
        let mut bytes = [0; 16];
        bytes.iter_mut().zip(Sha256::digest(json)).for_each(|(to, from)| *to = from);
        uuid::Builder::from_custom_bytes(bytes).into_uuid()
    }

    /// The first problem, except in translations: the configuration's check names each of those with its
    /// place.
    pub(crate) fn config_error(&self) -> Option<CustomActivityError> {
        let is_line = |text: &str, max_len| {
            (1..=max_len).contains(&text.trim().chars().count()) && !text.chars().any(char::is_control)
        };
        let fits = |text: &str, max_len| text.chars().nth(max_len).is_none();
        if !is_line(&self.name, 100) {
            return Some(CustomActivityError::Name);
        }
        if !fits(&self.instruction, Self::MAX_INSTRUCTION_LEN) {
            return Some(CustomActivityError::Instruction);
        }
        if !fits(&self.script, Self::MAX_SCRIPT_LEN) {
            return Some(CustomActivityError::Script);
        }
        if self.controls.len() > Self::MAX_CONTROLS {
            return Some(CustomActivityError::Controls);
        }
        let mut ids = BTreeSet::new();
        (1..).zip(&self.controls).find_map(|(number, control)| {
            if !ids.insert(&control.id) {
                Some(CustomActivityError::Repeated(number))
            } else if !is_line(&control.label, 300) {
                Some(CustomActivityError::Label(number))
            } else if control.is_secret() && self.command.is_none() {
                Some(CustomActivityError::SecretWithoutCommand(number))
            } else {
                control.kind.config_error().map(|problem| CustomActivityError::Bounds(number, problem))
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_for_scripts_is_one_there() {
        for right in ["a", "badge_2", &"x".repeat(32)] {
            assert!(right.parse::<Identifier>().is_ok(), "{right}");
        }
        for wrong in ["", "Badge", "2nd", "_a", "a-b", "a b", "ä", "a.b", &"x".repeat(33)] {
            assert!(wrong.parse::<Identifier>().is_err(), "{wrong}");
        }
    }

    #[test]
    fn an_attribute_that_may_hold_a_secret_is_not_to_be_read() {
        assert_eq!("DEPARTMENT".parse::<UserAttribute>().unwrap().name(), "department");
        for secret in ["unicodePwd", "userPassword", "comment", "ms-Mcs-AdmPwd", "msDS-ManagedPassword", ""] {
            assert!(secret.parse::<UserAttribute>().is_err(), "{secret}");
        }
    }

    #[test]
    fn a_digest_tells_activities_apart_by_all_that_is_in_them() {
        let badge = || CustomActivity { name: "Badge".into(), ..CustomActivity::default() };
        assert_eq!(badge().digest(), badge().digest());
        let others = [
            CustomActivity { instruction: "Look at its back.".into(), ..badge() },
            CustomActivity { reads: ["mail".parse().unwrap()].into(), ..badge() },
            CustomActivity { script: "fn post_load(run) {}".into(), ..badge() },
            CustomActivity { command: Some("new_badge".parse().unwrap()), ..badge() },
        ];
        let digests: BTreeSet<_> = others.iter().chain([&badge()]).map(CustomActivity::digest).collect();
        assert_eq!(digests.len(), 5);
    }

    #[test]
    fn invalid_custom_activity_is_reported() {
        let text = |id: &str, kind| FormControl {
            id: id.parse().unwrap(),
            label: "Label".into(),
            labels: Translations::default(),
            required: true,
            kind,
            options: Translations::default(),
        };
        let default_text = ControlKind::Text(TextBounds::default());
        let right = CustomActivity {
            name: "Badge".into(),
            controls: vec![text("badge", default_text.clone())],
            ..CustomActivity::default()
        };
        assert_eq!(right.config_error(), None);
        let with = |controls: Vec<FormControl>| CustomActivity { controls, ..right.clone() }.config_error();
        let secret = || text("pin", ControlKind::Secret(TextBounds::default()));
        assert_eq!(
            with(vec![text("a", default_text.clone()), text("a", default_text.clone())]),
            Some(CustomActivityError::Repeated(2))
        );
        assert_eq!(with(vec![secret()]), Some(CustomActivityError::SecretWithoutCommand(1)));
        assert_eq!(with(vec![text("a", default_text); 13]), Some(CustomActivityError::Controls));
        let command = Some("check_pin".parse().unwrap());
        let sent = CustomActivity { controls: vec![secret()], command, ..right.clone() };
        assert_eq!(sent.config_error(), None);
        let long = "x".repeat(CustomActivity::MAX_SCRIPT_LEN + 1);
        assert_eq!(
            CustomActivity { script: long, ..right.clone() }.config_error(),
            Some(CustomActivityError::Script)
        );
        assert_eq!(
            CustomActivity { name: " ".into(), ..right }.config_error(),
            Some(CustomActivityError::Name)
        );
    }
}
