//! Turns elements into a plan: the domain connections to create, and a note for each element.
//!
//! A domain connection is an element that contains the guide's word for a domain name. The other settings in the same
//! element belong to it.

use super::keywords::{self, LegacyKeyword};
use super::reader::{self, XmlElement, XmlReadError};
use super::{LegacyInventory, LegacySetting};
use crate::config::HostPort;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_text::TextEncoding;
use serde::Serialize;
use sha2::{Digest as _, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// The parent element of a setting.
type ParentIndex = Option<usize>;

/// The default of the replaced product.
const DEFAULT_PROFILE_ATTRIBUTE: &str = "comment";

/// A domain connection, as far as the files describe it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LegacyConnection {
    /// The same domain always gets the same id.
    pub id: ConnectionId,
    pub domain: String,
    /// The short name that users type.
    pub alias: String,
    /// In the form that `connection set` accepts.
    pub servers: Vec<String>,
    pub base: DistinguishedName,
    /// The service account, if the files name it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub account: Option<String>,
    pub profile_attribute: String,
}

/// The result for some files.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct ImportPlan {
    /// The connections to create.
    pub connections: Vec<LegacyConnection>,
    /// Every element.
    #[serde(flatten)]
    pub inventory: LegacyInventory,
}

impl ImportPlan {
    /// Reads files, each given by name and content.
    pub fn from_files(
        files: &[(String, Vec<u8>)],
        encoding: TextEncoding,
    ) -> Result<Self, (String, XmlReadError)> {
        let mut plan = Self::default();
        let mut attribute = None;
        for (file, bytes) in files {
            let elements = reader::parse_elements(bytes, encoding).map_err(|error| (file.clone(), error))?;
            plan.add_file(file, &elements, &mut attribute);
        }
        if let Some(attribute) = attribute {
            plan.connections
                .iter_mut()
                .for_each(|connection| connection.profile_attribute.clone_from(&attribute));
        }
        Ok(plan)
    }

    fn add_file(&mut self, file: &str, elements: &[XmlElement], attribute: &mut Option<String>) {
        let mut ids: BTreeSet<_> = self.connections.iter().map(|existing| existing.id).collect();
        let mut groups: BTreeMap<ParentIndex, LegacyConnection> = BTreeMap::new();
        // Domains come first, since the settings of a domain may precede its name.
        for element in elements {
            if let (Some(LegacyKeyword::Domain), Some(value)) =
                (keywords::lookup(&element.name), &element.value)
                && !groups.contains_key(&element.parent)
                && let Some(connection) = connection_for_domain(value)
                && ids.insert(connection.id)
            {
                groups.insert(element.parent, connection);
            }
        }
        let mut seen = BTreeSet::new();
        for element in elements.iter().filter(|element| !element.is_container) {
            let parent_connection = groups.get_mut(&element.parent);
            let (decision, note) = import_element(element, parent_connection, attribute, &mut seen);
            let value = if decision == ImportDecision::Unknown { None } else { element.value.clone() };
            let item = LegacySetting {
                file: file.to_owned(),
                path: element.path.clone(),
                name: element.name.clone(),
                value,
                note,
            };
            match decision {
                ImportDecision::Imported => self.inventory.taken.push(item),
                ImportDecision::Manual => self.inventory.by_hand.push(item),
                ImportDecision::Unknown => self.inventory.unknown.push(item),
            }
        }
        self.connections.extend(groups.into_values());
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ImportDecision {
    Imported,
    Manual,
    Unknown,
}

/// Decides about one element, and stores what it takes over.
fn import_element(
    element: &XmlElement,
    parent_connection: Option<&mut LegacyConnection>,
    attribute: &mut Option<String>,
    seen: &mut BTreeSet<(ParentIndex, LegacyKeyword)>,
) -> (ImportDecision, String) {
    let unknown = |note: &str| (ImportDecision::Unknown, note.to_owned());
    let imported = |note: String| (ImportDecision::Imported, note);
    let manual = |note: &str| (ImportDecision::Manual, note.to_owned());
    let Some(keyword) = keywords::lookup(&element.name) else {
        let secret = keywords::hints_at_secret(&element.name);
        return unknown(if secret {
            "not known: not taken over; its name hints at a secret"
        } else {
            "not known: not taken over"
        });
    };
    let Some(value) = element.value.as_deref().map(str::trim).filter(|value| !value.is_empty()) else {
        return unknown("it is empty");
    };
    if let LegacyKeyword::Manual(advice) = keyword {
        return manual(advice);
    }
    let group = if keyword == LegacyKeyword::ProfileAttribute { None } else { element.parent };
    if !seen.insert((group, keyword)) && keyword != LegacyKeyword::Controllers {
        return manual("this setting occurs more than once; the first one was used");
    }
    match (keyword, parent_connection) {
        (LegacyKeyword::ProfileAttribute, _) => {
            *attribute = Some(value.to_owned());
            imported("the profile attribute of every connection".to_owned())
        }
        (LegacyKeyword::Domain, Some(connection)) if connection.domain == normalize_domain(value) => {
            imported(format!("a domain connection, users below {}", connection.base.as_str()))
        }
        (LegacyKeyword::Domain, _) => manual("not a domain's DNS name, or a domain that occurred before"),
        (LegacyKeyword::Alias, Some(connection)) => {
            connection.alias = value.to_owned();
            imported(format!("the alias of {}", connection.domain))
        }
        (LegacyKeyword::Account, Some(connection)) => {
            connection.account = Some(value.to_owned());
            imported(format!("the service account of {}; enter its password by hand", connection.domain))
        }
        (LegacyKeyword::Controllers, Some(connection)) => {
            let split = value.split([',', ';', ' ', '\t', '\n', '\r']).filter(|part| !part.is_empty());
            let Some(servers) = split.map(ldaps_url).collect::<Option<Vec<_>>>() else {
                return manual("not a list of host names; name the controllers with --server");
            };
            connection.servers.retain(|server| server.starts_with("ldaps://"));
            connection.servers.extend(servers);
            imported(format!("domain controllers of {}", connection.domain))
        }
        (
            LegacyKeyword::Alias
            | LegacyKeyword::Account
            | LegacyKeyword::Controllers
            | LegacyKeyword::Manual(_),
            _,
        ) => unknown("it does not belong to a domain: not taken over"),
    }
}

fn ldaps_url(host: &str) -> Option<String> {
    let host = host.trim_end_matches('.');
    let is_host_name = host.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '.');
    (is_host_name && format!("{host}:636").parse::<HostPort>().is_ok()).then(|| format!("ldaps://{host}"))
}

fn normalize_domain(text: &str) -> String {
    text.trim().trim_end_matches('.').to_ascii_lowercase()
}

/// The connection for a DNS name of a domain, with everything that follows from the name.
fn connection_for_domain(text: &str) -> Option<LegacyConnection> {
    let domain = normalize_domain(text);
    let is_label = |label: &str| {
        (1..=63).contains(&label.len()) && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    };
    if domain.len() > 253 || !domain.contains('.') || !domain.split('.').all(is_label) {
        return None;
    }
    let base = domain.split('.').map(|label| format!("DC={label}")).collect::<Vec<_>>().join(",");
    let digest: [u8; 32] = Sha256::digest(format!("connection to {domain}")).into();
    let bytes = *digest.first_chunk()?;
    Some(LegacyConnection {
        id: ConnectionId(uuid::Builder::from_custom_bytes(bytes).into_uuid()),
        alias: domain.clone(),
        servers: vec![format!("dns://{domain}")],
        base: DistinguishedName::parse(&base).ok()?,
        domain,
        account: None,
        profile_attribute: DEFAULT_PROFILE_ATTRIBUTE.to_owned(),
    })
}

#[cfg(test)]
mod tests;
