//! A connection to a directory, and what each kind of directory cannot be used for.

use super::{ConfigValidator, RealmConfig, ValidationError};
use crate::directory::{
    AdSite, CLIENT_CONTROLLER, DEFAULT_CONTROLLER, DirectoryKind, DistinguishedName, SearchFilter,
};
use crate::types::document;
use crate::types::ids::ConnectionId;
use crate::types::sealed::Sealed;
use serde::{Deserialize, Serialize};

/// A connection to one domain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DomainConnection {
    pub id: ConnectionId,
    /// The name users see and may type before a backslash; at most 100 characters.
    pub alias: String,
    /// How it is reached.
    pub endpoint: DirectoryEndpoint,
    /// The user attribute that holds the sealed Q&A profile.
    pub profile_attribute: String,
    /// The attribute that held it before. A profile that has not been moved to the new attribute yet is read
    /// from here.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub former_profile_attribute: Option<String>,
}

/// How a domain is reached.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::large_enum_variant, reason = "only the demo has the small variant")]
pub enum DirectoryEndpoint {
    /// Domain controllers over LDAPS.
    Ldaps(LdapsSettings),
    /// The embedded demonstration directory of this host.
    Embedded,
}

/// Domain controllers or other LDAP servers, over TLS.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LdapsSettings {
    /// In order of preference. Each entry is one of:
    /// - `ldaps://host` or `ldaps://host:port`.
    /// - `ldap://host` or `ldap://host:port`, for StartTLS.
    /// - `dns://domain` or `dns://domain/site`, for the controllers listed in DNS.
    /// - [`CLIENT_CONTROLLER`] or [`DEFAULT_CONTROLLER`].
    pub servers: Vec<String>,
    /// Where users are searched.
    pub base: DistinguishedName,
    /// PEM certificates of the CAs that may sign the controllers' certificates.
    pub authorities: String,
    /// The access account: DN, UPN or `DOMAIN\name`.
    pub bind_name: String,
    /// Its password, sealed under [`crate::types::sealed::KeyPurpose::ServiceAccount`] with the connection id as context.
    pub bind_password: Sealed,
    /// The AD sites whose controllers receive a change of a user at once.
    #[serde(default, with = "document::only", skip_serializing_if = "Vec::is_empty")]
    pub push_sites: Vec<AdSite>,
    #[serde(default, with = "document::only", skip_serializing_if = "DirectoryKind::is_default")]
    pub kind: DirectoryKind,
    /// It serves only as a connected system: no user is looked up there by a typed name.
    #[serde(default, with = "document::only", skip_serializing_if = "std::ops::Not::not")]
    pub passwords_only: bool,
    /// Their members are protected accounts, beside those that Active Directory protects.
    #[serde(default, with = "document::only", skip_serializing_if = "Vec::is_empty")]
    pub protected_groups: Vec<DistinguishedName>,
    /// Which entries are users, in place of the kind's usual classes.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub user_filter: Option<SearchFilter>,
    /// Which users are disabled, beside those that the server marks.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub disabled_filter: Option<SearchFilter>,
    /// The path of a PEM file on each node, with a TLS client certificate and its key.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub client_certificate: Option<String>,
}

/// The start of an entry in [`LdapsSettings::servers`] for controllers that DNS names.
pub(super) const DNS_SCHEME: &str = "dns://";

/// Whether an entry stands for controllers of the connection's own domain.
pub(super) fn is_controller_keyword(server: &str) -> bool {
    [CLIENT_CONTROLLER, DEFAULT_CONTROLLER].contains(&server)
}

impl DomainConnection {
    #[must_use]
    pub fn ldaps(&self) -> Option<&LdapsSettings> {
        match &self.endpoint {
            DirectoryEndpoint::Ldaps(ldaps) => Some(ldaps),
            DirectoryEndpoint::Embedded => None,
        }
    }

    /// The embedded directory imitates Active Directory.
    #[must_use]
    pub fn kind(&self) -> DirectoryKind {
        self.ldaps().map(|ldaps| ldaps.kind).unwrap_or_default()
    }

    /// Whether users and staff come from it. Otherwise it only gets their passwords.
    #[must_use]
    pub fn has_users(&self) -> bool {
        self.ldaps().is_none_or(|ldaps| !ldaps.passwords_only)
    }
}

impl RealmConfig {
    /// The connections that users and staff come from.
    pub fn user_connections(&self) -> impl Iterator<Item = &DomainConnection> + Clone {
        self.connections.iter().filter(|connection| connection.has_users())
    }

    /// Those among them that lead to a Windows domain.
    pub fn windows_domains(&self) -> impl Iterator<Item = &DomainConnection> {
        self.user_connections().filter(|connection| connection.kind().is_windows_domain())
    }
}

impl ConfigValidator {
    pub(super) fn check_account_filters(&mut self, config: &RealmConfig) {
        for (index, connection) in config.connections.iter().enumerate() {
            let Some(ldaps) = connection.ldaps() else { continue };
            for (field, filter) in
                [("user_filter", &ldaps.user_filter), ("disabled_filter", &ldaps.disabled_filter)]
            {
                if filter.is_some() && !matches!(ldaps.kind, DirectoryKind::Openldap | DirectoryKind::Ds389) {
                    self.add_error(
                        format!("connections[{index}].{field}"),
                        ValidationError::FilterUnsupported(ldaps.kind),
                    );
                }
            }
        }
    }

    /// Refuses what only a Windows domain has, for connections of other kinds.
    pub(super) fn check_windows_domains(&mut self, config: &RealmConfig) {
        let general = &config.general;
        let mut windows_only = Vec::from_iter(
            general.mirror.iter().map(|mirror| ("general.mirror.connection".to_owned(), mirror.connection)),
        );
        for (index, domain) in general.passwords.controllers.iter().enumerate() {
            windows_only
                .push((format!("general.passwords.controllers[{index}].connection"), domain.connection));
        }
        for (index, domain) in general.factors.staff.kerberos.iter().enumerate() {
            windows_only
                .push((format!("general.factors.staff.kerberos[{index}].connection"), domain.connection));
        }
        for (index, connection) in config.connections.iter().enumerate() {
            let Some(ldaps) = connection.ldaps() else { continue };
            let servers = ldaps.servers.iter().enumerate();
            let located =
                servers.filter(|(_, server)| server.starts_with(DNS_SCHEME) || is_controller_keyword(server));
            let fields = located.map(|(server_index, _)| format!("servers[{server_index}]"));
            let fields = fields.chain(ldaps.push_sites.first().map(|_| "push_sites".to_owned()));
            windows_only.extend(fields.map(|field| (format!("connections[{index}].{field}"), connection.id)));
        }
        for (field, id) in windows_only {
            if let Some(kind) =
                config.connection(id).map(DomainConnection::kind).filter(|kind| !kind.is_windows_domain())
            {
                self.add_error(field, ValidationError::OnlyActiveDirectory(kind));
            }
        }
    }
}
