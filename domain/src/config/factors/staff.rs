//! How administrators and operators sign in to the Admin and Helpdesk sites.

use super::{FactorConfigError, FactorSettings};
use crate::config::admin_role::AdminRole;
use crate::config::validation_error::{LimitUnit, range_error};
use crate::config::{ConfigValidator, ValidationError};
use crate::policy::recommended::built_in_factors;
use crate::policy::scope::RoleScope;
use crate::policy::workflow::{Factor, Identifier};
use crate::types::ids::ConnectionId;
use crate::types::time::Span;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct StaffSignIn {
    /// The issuers at which staff may sign in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub issuers: Vec<Identifier>,
    /// The domains whose Kerberos tickets sign staff in. A ticket must be for the connection's access account.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub kerberos: Vec<KerberosDomain>,
    /// Refuse the sign-in with a password, except to the members of `emergency`.
    pub single_sign_on_only: bool,
    /// The groups whose members may always sign in with their password.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub emergency: Vec<RoleScope>,
    /// The roles that need a second factor.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub second_factor_roles: BTreeSet<StaffRole>,
    /// The factors that serve as the second one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub second_factors: Vec<Factor>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub first_factor_needs_passcode: bool,
    /// Let staff sign in with a passkey alone.
    pub passkeys: bool,
    /// How long after a sign-in an administrator may make changes without signing in again.
    pub fresh_for: Span,
    /// A second administrator has to approve each bulk task.
    pub bulk_approval: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub passcode_needs_password: bool,
    /// The maximum and default lifetime of new API tokens.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_token_days: Option<u16>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KerberosDomain {
    pub connection: ConnectionId,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum StaffRole {
    Full,
    ReadOnly,
    Auditor,
    PolicyAdministrator,
    Helpdesk,
    Responder,
}

impl StaffRole {
    pub const ALL: [Self; 6] = [
        Self::Full,
        Self::ReadOnly,
        Self::Auditor,
        Self::PolicyAdministrator,
        Self::Helpdesk,
        Self::Responder,
    ];
}

impl From<&AdminRole> for StaffRole {
    fn from(role: &AdminRole) -> Self {
        match role {
            AdminRole::Full => Self::Full,
            AdminRole::ReadOnly => Self::ReadOnly,
            AdminRole::Auditor => Self::Auditor,
            AdminRole::Responder => Self::Responder,
            AdminRole::PolicyAdministrator(_) => Self::PolicyAdministrator,
        }
    }
}

/// Why staff could not sign in with these settings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub enum StaffConfigError {
    #[error("name at least one strong method for the roles that need a second one")]
    NoSecondFactor,
    #[error("staff would have no way to sign in; name an issuer or a Kerberos domain, or allow passkeys")]
    NoOtherWay,
    #[error("name a group that may sign in with a password while single sign-on is not available")]
    NoEmergencyGroup,
}

impl Default for StaffSignIn {
    fn default() -> Self {
        Self {
            issuers: Vec::new(),
            kerberos: Vec::new(),
            single_sign_on_only: false,
            emergency: Vec::new(),
            second_factor_roles: BTreeSet::new(),
            second_factors: Vec::new(),
            first_factor_needs_passcode: false,
            passkeys: false,
            fresh_for: Span::minutes(10),
            bulk_approval: false,
            passcode_needs_password: false,
            max_token_days: None,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("use at most {0} days, the realm's limit for new tokens (max_token_days)")]
pub struct TokenLifetimeError(u16);

impl StaffSignIn {
    /// The longest passcode of staff who need a second factor.
    pub const PASSCODE_LIFETIME: Span = Span::hours(1);
    pub const DEFAULT_TOKEN_DAYS: u16 = 90;

    /// The lifetime of a new API token. `None` stands for no limit.
    pub fn token_lifetime(&self, requested: Option<Span>) -> Result<Option<Span>, TokenLifetimeError> {
        let Some(days) = self.max_token_days else { return Ok(requested) };
        let max = Span::days(days.into());
        if requested > Some(max) { Err(TokenLifetimeError(days)) } else { Ok(requested.or(Some(max))) }
    }

    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

impl FactorSettings {
    #[must_use]
    pub fn has_passkeys(&self) -> bool {
        self.available_factors().contains(&Factor::Passkey)
    }

    /// The factors that count once a role needs a second one.
    #[must_use]
    pub fn second_factors(&self) -> Vec<Factor> {
        match self.staff.second_factors.as_slice() {
            [] => built_in_factors(self.has_passkeys()).collect(),
            chosen => chosen.to_vec(),
        }
    }

    /// The raise to feature level 12 calls this, so logs replay it.
    pub fn require_second_factor(&mut self) {
        self.staff.second_factors = self.second_factors();
        self.staff.second_factor_roles = StaffRole::ALL.into();
    }
}

impl ConfigValidator {
    pub(super) fn check_staff_sign_in(&mut self, path: &str, staff: &StaffSignIn) {
        for name in &staff.issuers {
            let error = self.factors.setup_error(&Factor::Identity(name.clone()));
            if let Some(error) = error.filter(|error| !matches!(error, FactorConfigError::SignInOnly(_))) {
                self.add_error(format!("{path}.issuers"), ValidationError::Factor(error));
            }
        }
        self.check_entry_count(format!("{path}.second_factors"), staff.second_factors.len(), 0);
        staff
            .second_factors
            .iter()
            .for_each(|factor| self.check_factor(&format!("{path}.second_factors"), factor));
        if staff.passkeys {
            self.check_factor(&format!("{path}.passkeys"), &Factor::Passkey);
        }
        for (index, domain) in staff.kerberos.iter().enumerate() {
            self.check_connection_id(format!("{path}.kerberos[{index}].connection"), domain.connection);
        }
        self.check_list_len(&format!("{path}.emergency"), staff.emergency.len());
        for (index, group) in staff.emergency.iter().enumerate() {
            self.check_connection_id(format!("{path}.emergency[{index}].connection"), group.connection);
        }
        self.check_span(&format!("{path}.fresh_for"), staff.fresh_for, Span::minutes(1), Span::hours(1));
        if staff.max_token_days.is_some_and(|days| !(1..=3650).contains(&days)) {
            self.add_error(format!("{path}.max_token_days"), range_error(1, 3650, LimitUnit::Days));
        }
        let mut refuse = |field, error| {
            self.add_error(
                format!("{path}.{field}"),
                ValidationError::Factor(FactorConfigError::Staff(error)),
            )
        };
        if !staff.second_factor_roles.is_empty() && staff.second_factors.is_empty() {
            refuse("second_factors", StaffConfigError::NoSecondFactor);
        }
        if staff.single_sign_on_only
            && staff.issuers.is_empty()
            && staff.kerberos.is_empty()
            && !staff.passkeys
        {
            refuse("single_sign_on_only", StaffConfigError::NoOtherWay);
        }
        if staff.single_sign_on_only && staff.emergency.is_empty() {
            refuse("emergency", StaffConfigError::NoEmergencyGroup);
        }
    }
}
