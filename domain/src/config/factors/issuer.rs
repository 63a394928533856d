//! Identity providers that the realm reaches by OpenID Connect.

use super::FactorConfigError;
use crate::config::{ConfigValidator, ValidationError};
use crate::directory::DistinguishedName;
use crate::policy::workflow::Identifier;
use crate::types::ids::ConnectionId;
use crate::types::sealed::Sealed;
use crate::webhook::WebhookUrl;
use serde::{Deserialize, Deserializer, Serialize, de};

fn deserialize_exact_url<'de, D: Deserializer<'de>>(deserializer: D) -> Result<WebhookUrl, D::Error> {
    String::deserialize(deserializer)?.parse::<WebhookUrl>().map_err(de::Error::custom)
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OidcIssuer {
    /// The name after `identity:`.
    pub name: Identifier,
    /// What users call it.
    pub label: String,
    /// The issuer identifier, exactly as its tokens have it. Discovery starts there.
    #[serde(deserialize_with = "deserialize_exact_url")]
    pub url: WebhookUrl,
    pub client: String,
    /// The client's secret, sealed with [`OidcIssuer::context`]. A public client has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub secret: Option<Sealed>,
    /// Scopes besides `openid`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub scopes: Vec<String>,
    /// The claim that names the user.
    pub claim: String,
    /// The directory attribute that must have the claim's value.
    pub attribute: String,
    /// PEM certificates of the CAs that may sign its certificate; when empty those that the node's host trusts.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub authorities: String,
    /// The claim that lists the groups of a member of staff. Without it the directory decides about roles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub groups_claim: Option<String>,
    /// The groups that the values of that claim stand for.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub groups: Vec<ClaimedGroup>,
    /// The claim that says how the user signed in.
    #[serde(default, skip_serializing_if = "AssuranceClaim::is_default")]
    pub assurance_claim: AssuranceClaim,
    /// An ID token must have one of these values in that claim. Nothing is required without any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub assurance_values: Vec<String>,
    /// The administrator's statement that the domain password alone signs nobody in there.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub independent: bool,
    /// It signs staff in, and is no factor.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub sign_in_only: bool,
}

/// A claim in which an issuer says how strong a sign-in was.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum AssuranceClaim {
    /// The authentication context class (OpenID Connect Core, 2).
    #[default]
    Acr,
    /// The authentication methods (RFC 8176).
    Amr,
    /// The authentication contexts of Entra ID.
    Acrs,
}

impl AssuranceClaim {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Acr => "acr",
            Self::Amr => "amr",
            Self::Acrs => "acrs",
        }
    }

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// A value of the groups claim, and the group whose roles it gives.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClaimedGroup {
    pub value: String,
    pub connection: ConnectionId,
    pub group: DistinguishedName,
}

impl OidcIssuer {
    /// What the secret is bound to.
    #[must_use]
    pub fn context(&self) -> Vec<u8> {
        format!("issuer {} {}", self.url, self.client).into_bytes()
    }

    /// Whether it can serve as a factor although a sign-in there may take only the domain password.
    #[must_use]
    pub fn lacks_assurance(&self) -> bool {
        self.assurance_values.is_empty() && !self.independent && !self.sign_in_only
    }
}

impl ConfigValidator {
    pub(super) fn check_issuer(&mut self, path: &str, issuer: &OidcIssuer) {
        self.check_text(&format!("{path}.label"), &issuer.label, 1..=100);
        if issuer.url.as_str().contains('?') {
            self.add_error(format!("{path}.url"), ValidationError::Factor(FactorConfigError::IssuerAddress));
        }
        self.check_text(&format!("{path}.client"), &issuer.client, 1..=255);
        self.check_list_len(&format!("{path}.scopes"), issuer.scopes.len());
        issuer.scopes.iter().for_each(|scope| self.check_text(&format!("{path}.scopes"), scope, 1..=255));
        self.check_text(&format!("{path}.claim"), &issuer.claim, 1..=255);
        self.check_attribute(&format!("{path}.attribute"), &issuer.attribute);
        if let Some(claim) = &issuer.groups_claim {
            self.check_text(&format!("{path}.groups_claim"), claim, 1..=255);
        }
        self.check_entry_count(format!("{path}.assurance_values"), issuer.assurance_values.len(), 0);
        for value in &issuer.assurance_values {
            self.check_text(&format!("{path}.assurance_values"), value, 1..=128);
        }
        self.check_list_len(&format!("{path}.groups"), issuer.groups.len());
        for (index, group) in issuer.groups.iter().enumerate() {
            self.check_text(&format!("{path}.groups[{index}].value"), &group.value, 1..=255);
            self.check_connection_id(format!("{path}.groups[{index}].connection"), group.connection);
        }
    }
}
