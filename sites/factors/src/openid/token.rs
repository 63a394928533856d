//! The claims of an ID token: their checks (OpenID Connect Core, 3.1.3.7), and the identity that they state.

use super::error::quote_for_log;
use super::{AuthorizationFlow, MAX_AUTH_AGE, MAX_CLOCK_SKEW, OpenIdError};
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::directory::LoginName;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use std::fmt;
use subtle::ConstantTimeEq as _;

/// Entra ID dates its tokens back by this time. Any issuer may, since the nonce binds a token to its sign-in.
const MAX_BACKDATING: Span = Span::minutes(5);
/// The values of `amr` that name a password: that of RFC 8176, and the plain word.
const PASSWORD_METHODS: [&str; 2] = ["pwd", "password"];

/// The user whom an issuer has signed in.
#[derive(Debug, PartialEq, Eq)]
pub struct OpenIdIdentity {
    /// The value of the claim that names the user.
    pub value: String,
    /// The values of the groups claim.
    pub groups: BTreeSet<String>,
    /// How long ago the user signed in at the issuer, if it says so.
    pub age: Option<Span>,
    pub token: IdToken,
}

/// An ID token that has passed its checks. The issuer wants to see it again at the sign-out.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub struct IdToken(pub(super) String);

impl IdToken {
    #[must_use]
    pub fn fits(&self, max_len: usize) -> bool {
        self.0.len() <= max_len
    }
}

impl fmt::Debug for IdToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("IdToken(..)")
    }
}

#[derive(Deserialize)]
pub(super) struct IdTokenClaims(Map<String, Value>);

impl IdTokenClaims {
    pub(super) fn parse(payload: &[u8]) -> Result<Self, OpenIdError> {
        serde_json::from_slice(payload).map_err(|_| OpenIdError::Malformed)
    }

    /// Checks that the issuer has just made the token, for this client and this flow. Returns the age of the sign-in.
    pub(super) fn check(
        &self,
        issuer: &OidcIssuer,
        flow: &AuthorizationFlow,
        now: Timestamp,
    ) -> Result<Option<Span>, OpenIdError> {
        if self.text("iss")? != issuer.url.as_str() {
            return Err(OpenIdError::IssuerMismatch(quote_for_log(self.text("iss")?)));
        }
        self.text("sub")?;
        let audience = self.texts("aud");
        let client = issuer.client.as_str();
        let party = self.text("azp").ok().or((audience.len() == 1).then_some(client));
        let listed = self.0.get("aud").and_then(Value::as_array);
        let has_only_texts = listed.is_none_or(|values| values.iter().all(Value::is_string));
        if !has_only_texts || !audience.contains(client) || party != Some(client) {
            return Err(OpenIdError::Audience);
        }
        if !bool::from(self.text("nonce").unwrap_or_default().as_bytes().ct_eq(flow.nonce().as_bytes())) {
            return Err(OpenIdError::Nonce);
        }
        let issued = self.time("iat")?;
        let expired_for = now.since(self.time("exp")?);
        if expired_for > MAX_CLOCK_SKEW {
            return Err(OpenIdError::Expired(expired_for.0 / 1000));
        }
        let latest = issued.plus(MAX_BACKDATING);
        if self.0.get("nbf").is_some_and(|time| !time.is_number()) {
            return Err(OpenIdError::NoClaim(quote_for_log("nbf")));
        }
        let not_before = self.time("nbf").unwrap_or(issued).max(issued);
        let skew = now.since(latest).max(not_before.since(now));
        if skew > MAX_CLOCK_SKEW {
            return Err(OpenIdError::ClockSkew(skew.0 / 1000));
        }
        let claim = issuer.assurance_claim.name();
        let required = &issuer.assurance_values;
        let actual = self.texts(claim);
        if !required.is_empty() && !required.iter().any(|value| actual.contains(value.as_str())) {
            if actual.is_empty() {
                return Err(OpenIdError::NoClaim(quote_for_log(claim)));
            }
            return Err(OpenIdError::InsufficientAssurance(
                claim,
                quote_for_log(&Vec::from_iter(actual).join(" ")),
            ));
        }
        let methods = self.texts("amr");
        let is_password_only =
            !methods.is_empty() && methods.iter().all(|method| PASSWORD_METHODS.contains(method));
        if flow.is_strong_method && is_password_only && !issuer.independent {
            return Err(OpenIdError::PasswordOnly);
        }
        // Both times are by the issuer's clock.
        match self.time("auth_time").map(|signed_in| issued.since(signed_in)) {
            Ok(age) if flow.forces_sign_in && age > MAX_AUTH_AGE => Err(OpenIdError::NotFresh(age.0 / 1000)),
            Err(missing) if flow.forces_sign_in => Err(missing),
            age => Ok(age.ok()),
        }
    }

    /// Entra ID leaves the groups claim out above 200 groups, and names it in `_claim_names`.
    pub(super) fn check_groups(&self, issuer: &OidcIssuer) -> Result<(), OpenIdError> {
        let overflow_claim =
            issuer.groups_claim.as_ref().and_then(|name| self.0.get("_claim_names")?.get(name));
        overflow_claim.map_or(Ok(()), |_| Err(OpenIdError::TooManyGroups))
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    pub(super) fn lacks_configured_claim(&self, issuer: &OidcIssuer) -> bool {
        std::iter::once(&issuer.claim).chain(&issuer.groups_claim).any(|name| !self.has(name))
    }

    /// Adds the claims of the userinfo endpoint. Those of the signed token stay, but either can say that a value is not verified.
    pub(super) fn merge_user_info(&mut self, user_info: Self) -> Result<(), OpenIdError> {
        if user_info.text("sub").ok() != Some(self.text("sub")?) {
            return Err(OpenIdError::SubjectMismatch);
        }
        for (name, value) in user_info.0 {
            if !self.0.contains_key(&name) || (name.ends_with("_verified") && !is_true(&value)) {
                self.0.insert(name, value);
            }
        }
        Ok(())
    }

    pub(super) fn identity(
        &self,
        issuer: &OidcIssuer,
        age: Option<Span>,
        token: IdToken,
    ) -> Result<OpenIdIdentity, OpenIdError> {
        let name = issuer.claim.as_str();
        let value = match self.0.get(name) {
            Some(Value::Number(number)) if number.is_u64() => number.to_string(),
            _ => self.text(name)?.to_owned(),
        };
        // The directory would ignore spaces at the ends, and so take one name for another.
        if value.trim() != value
            || value.chars().count() > LoginName::MAX_LEN
            || value.contains(char::is_control)
        {
            return Err(OpenIdError::NoClaim(quote_for_log(name)));
        }
        if self.0.get(&format!("{name}_verified")).is_some_and(|verified| !is_true(verified)) {
            return Err(OpenIdError::Unverified(quote_for_log(name)));
        }
        let groups = issuer.groups_claim.iter().flat_map(|claim| self.texts(claim)).map(str::to_owned);
        Ok(OpenIdIdentity { value, groups: groups.collect(), age, token })
    }

    fn text(&self, name: &str) -> Result<&str, OpenIdError> {
        let text = self.0.get(name).and_then(Value::as_str).filter(|text| !text.is_empty());
        text.ok_or_else(|| OpenIdError::NoClaim(quote_for_log(name)))
    }

    /// A claim that is one text or a list of them.
    fn texts(&self, name: &str) -> BTreeSet<&str> {
        match self.0.get(name) {
            Some(Value::Array(values)) => values.iter().filter_map(Value::as_str).collect(),
            other => other.and_then(Value::as_str).into_iter().collect(),
        }
    }

    fn time(&self, name: &str) -> Result<Timestamp, OpenIdError> {
        let seconds = self.0.get(name).and_then(Value::as_f64).filter(|seconds| *seconds > 0.0);
        // The cast saturates.
        seconds
            .map(|seconds| Timestamp((seconds * 1000.0) as u64))
            .ok_or_else(|| OpenIdError::NoClaim(quote_for_log(name)))
    }
}

/// Some issuers write a truth value as text.
fn is_true(value: &Value) -> bool {
    *value == true || *value == "true"
}
