//! The kinds of directory server that a connection can lead to.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DirectoryKind {
    #[default]
    ActiveDirectory,
    Openldap,
    #[serde(rename = "389")]
    Ds389,
    AdLds,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use active-directory, openldap, 389 or ad-lds")]
pub struct ParseDirectoryKindError;

impl DirectoryKind {
    pub const ALL: [Self; 4] = [Self::ActiveDirectory, Self::Openldap, Self::Ds389, Self::AdLds];

    /// As the configuration writes it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ActiveDirectory => "active-directory",
            Self::Openldap => "openldap",
            Self::Ds389 => "389",
            Self::AdLds => "ad-lds",
        }
    }

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Whether it has domain controllers in DNS, AD sites, computers and Kerberos.
    #[must_use]
    pub fn is_windows_domain(self) -> bool {
        self == Self::ActiveDirectory
    }

    /// The profile attribute of a connection that was of the `previous` kind. This kind's schema may lack the other's default.
    #[must_use]
    pub fn adopt_profile_attribute(self, previous: Self, attribute: &str) -> &str {
        if attribute == previous.default_profile_attribute() {
            self.default_profile_attribute()
        } else {
            attribute
        }
    }

    /// An attribute of the standard schema that has room for a profile, and that is rarely in use.
    #[must_use]
    pub fn default_profile_attribute(self) -> &'static str {
        match self {
            Self::ActiveDirectory | Self::AdLds => "comment",
            Self::Openldap | Self::Ds389 => "carLicense",
        }
    }
}

/// The product's name.
impl fmt::Display for DirectoryKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::ActiveDirectory => "Active Directory",
            Self::Openldap => "OpenLDAP",
            Self::Ds389 => "389 Directory Server",
            Self::AdLds => "AD LDS",
        })
    }
}

impl FromStr for DirectoryKind {
    type Err = ParseDirectoryKindError;

    fn from_str(text: &str) -> Result<Self, ParseDirectoryKindError> {
        Self::ALL
            .into_iter()
            .find(|kind| kind.name().eq_ignore_ascii_case(text))
            .ok_or(ParseDirectoryKindError)
    }
}
