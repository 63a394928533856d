//! What a server says about itself in its root entry (root DSE).

use super::{LdapConnectError, LdapConnection, UnboundConnection, filter};
use super::{LdapEntry, PASSWORD_POLICY_OID, POLICY_HINTS_OID};
use crate::error::{self, LdapRequestError};
use passquorum_domain::directory::{DirectoryKind, DistinguishedName};
use passquorum_domain::ports::DirectoryErrorKind;
use tokio::time::Instant;

/// The capabilities of MS-ADTS 3.1.1.3.4.3: a domain controller, AD LDS, and a read-only controller.
const CAP_ACTIVE_DIRECTORY: &str = "1.2.840.113556.1.4.800";
const CAP_AD_LDS: &str = "1.2.840.113556.1.4.1851";
const CAP_PARTIAL_SECRETS: &str = "1.2.840.113556.1.4.1920";

/// Inappropriate authentication, insufficient access rights, and unwilling to perform.
const DENIAL_CODES: [u32; 3] = [48, 50, 53];

pub(super) async fn read(
    connection: &LdapConnection,
    unbound: &UnboundConnection,
) -> Result<LdapEntry, LdapConnectError> {
    let started = Instant::now();
    match connection.read("", filter::ANY_OBJECT, RootDseInfo::ATTRIBUTES).await {
        Ok(Some(root)) => Ok(root),
        Err(LdapRequestError::Refused(result)) if !DENIAL_CODES.contains(&result.rc) => {
            Err(LdapConnectError::Unreachable(error::diagnostic(&result)))
        }
        Ok(None) | Err(LdapRequestError::Refused(_)) => {
            Err(LdapConnectError::Unsuitable(DirectoryErrorKind::RootDseHidden))
        }
        Err(_) => Err(unbound.unanswered("the search for its root entry", started)),
    }
}

impl LdapConnection {
    /// A domain controller's own DNS name, however it was addressed.
    pub(crate) fn host_name(&self) -> Option<&str> {
        self.root.host.as_deref()
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct RootDseInfo {
    /// `None` if the server does not say.
    pub(super) kind: Option<DirectoryKind>,
    pub(super) domain: String,
    pub(super) host: Option<String>,
    pub(super) contexts: Vec<String>,
    pub(super) policy_hints: bool,
    pub(super) password_policy: bool,
    pub(super) read_only: bool,
}

impl RootDseInfo {
    pub(super) const ATTRIBUTES: &[&str] = &[
        "defaultNamingContext",
        "namingContexts",
        "configurationNamingContext",
        "supportedControl",
        "supportedCapabilities",
        "objectClass",
        "vendorName",
        "dnsHostName",
    ];

    pub(super) fn from_entry(root: &LdapEntry) -> Self {
        let has = |attribute, value: &str| {
            root.texts(attribute).iter().any(|text| text.eq_ignore_ascii_case(value))
        };
        let candidates = [
            (DirectoryKind::AdLds, has("supportedCapabilities", CAP_AD_LDS)),
            (DirectoryKind::ActiveDirectory, has("supportedCapabilities", CAP_ACTIVE_DIRECTORY)),
            (DirectoryKind::Openldap, has("objectClass", "OpenLDAProotDSE")),
            (DirectoryKind::Ds389, has("vendorName", "389 Project")),
        ];
        // AD LDS lists its configuration and its schema too.
        let is_internal = |context: &&String| {
            root.text("configurationNamingContext")
                .is_some_and(|config_context| context.ends_with(config_context))
        };
        let contexts: Vec<_> =
            root.texts("namingContexts").iter().filter(|context| !is_internal(context)).cloned().collect();
        Self {
            kind: candidates.into_iter().find_map(|(kind, matches)| matches.then_some(kind)),
            domain: root
                .text("defaultNamingContext")
                .or(contexts.first().map(String::as_str))
                .unwrap_or_default()
                .to_owned(),
            host: root.text("dnsHostName").map(str::to_lowercase),
            contexts,
            policy_hints: has("supportedControl", POLICY_HINTS_OID),
            password_policy: has("supportedControl", PASSWORD_POLICY_OID),
            read_only: has("supportedCapabilities", CAP_PARTIAL_SECRETS),
        }
    }

    /// With the nearest suffix above `base` as its domain.
    pub(super) fn for_base(&self, base: &DistinguishedName) -> Self {
        let contains_base = |context: &&String| {
            DistinguishedName::parse(context).is_ok_and(|context| base.is_within(&context))
        };
        let nearest = self.contexts.iter().filter(contains_base).max_by_key(|context| context.len());
        Self { domain: nearest.map_or(base.as_str(), String::as_str).to_owned(), ..self.clone() }
    }
}
