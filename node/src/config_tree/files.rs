//! What each file of a tree holds. Where the domain's own types read well as TOML they are used as they are.

use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::email::{NoticeRecipients, PolicyEmail};
use passquorum_domain::policy::enforcement::EnforcementRules;
use passquorum_domain::policy::first_password::FirstPasswordSettings;
use passquorum_domain::policy::helpdesk::HelpdeskPolicy;
use passquorum_domain::policy::methods::MethodList;
use passquorum_domain::policy::password_policy::PolicyRule;
use passquorum_domain::policy::password_rules;
use passquorum_domain::policy::safeguards::Safeguards;
use passquorum_domain::policy::scope::{RoleScope, UserScope};
use passquorum_domain::policy::workflow::Identifier;
use passquorum_domain::types::ids::{ConnectionId, PolicyId, Revision};
use passquorum_domain::webhook::Webhook;
use serde::{Deserialize, Serialize};

/// `tree.toml`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct TreeFile {
    pub(super) format: u32,
    pub(super) revision: Revision,
    pub(super) connections: Vec<String>,
    pub(super) policies: Vec<String>,
}

/// `webhooks.toml`, where there are some.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct WebhooksFile {
    pub(super) webhooks: Vec<Webhook>,
}

/// `administrators.toml`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AdministratorsFile {
    pub(super) groups: Vec<AdministratorFile>,
}

/// One group of administrators. The connection is named by its alias, policies are by their names.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct AdministratorFile {
    pub(super) connection: String,
    pub(super) group: DistinguishedName,
    #[serde(default, skip_serializing_if = "TreeAdminRole::is_full")]
    pub(super) role: TreeAdminRole,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) policies: Vec<String>,
}

/// What a group of administrators may do.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum TreeAdminRole {
    #[default]
    Full,
    ReadOnly,
    Auditor,
    Responder,
    PolicyAdministrator,
}

impl TreeAdminRole {
    fn is_full(&self) -> bool {
        *self == Self::Full
    }
}

/// `helpdesk.toml`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RolesFile {
    pub(super) groups: Vec<RoleScope>,
}

/// `connections/NAME.toml`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ConnectionFile {
    pub(super) id: ConnectionId,
    pub(super) alias: String,
    pub(super) profile_attribute: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) former_profile_attribute: Option<String>,
    pub(super) endpoint: EndpointFile,
}

/// How a domain is reached.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[expect(clippy::large_enum_variant, reason = "only the demo has the small variant")]
pub(super) enum EndpointFile {
    Ldaps(LdapsSettings),
    Embedded,
}

/// `policies/NAME/policy.toml`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PolicyFile {
    pub(super) id: PolicyId,
    pub(super) name: String,
    pub(super) workflows: Vec<String>,
    pub(super) lockout: LockoutSettings,
    #[serde(default)]
    pub(super) scope: Vec<UserScope>,
    #[serde(default, skip_serializing_if = "NoticeRecipients::is_default")]
    pub(super) notices: NoticeRecipients,
    #[serde(default, skip_serializing_if = "HelpdeskPolicy::is_default")]
    pub(super) helpdesk: HelpdeskPolicy,
    #[serde(default, skip_serializing_if = "EnforcementRules::is_default")]
    pub(super) enforcement: EnforcementRules,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) methods: Option<MethodList>,
    #[serde(default, skip_serializing_if = "Safeguards::is_default")]
    pub(super) safeguards: Safeguards,
    #[serde(default, skip_serializing_if = "FirstPasswordSettings::is_default")]
    pub(super) first_password: FirstPasswordSettings,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) connected_systems: Vec<Identifier>,
    #[serde(rename = "mail", default, skip_serializing_if = "PolicyEmail::is_default")]
    pub(super) email: PolicyEmail,
}

/// `policies/NAME/password.toml`.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PasswordFile {
    #[serde(with = "password_rules")]
    pub(super) rules: Vec<PolicyRule>,
}
