//! What the realm publishes about itself in Active Directory, for legacy clients and operators.
//!
//! Invariants: equal states give equal bytes. Every user of a domain may be able to read this, so it never has a
//! secret, a sealed value, a key, a counter, a ticket or an audit record. This module must not know where it is
//! written to.

use crate::config::DomainConnection;
use crate::directory::DistinguishedName;
use crate::policy::ManagementPolicy;
use crate::policy::methods::ListedMethod;
use crate::policy::profile::RequirementsDigest;
use crate::policy::scope::UserScope;
use crate::state::RealmState;
use crate::state::instance::{Instance, NodeRole};
use crate::types::blob::Blob;
use crate::types::ids::{NodeId, PolicyId, RealmId, Revision};
use serde::{Deserialize, Serialize};

/// The version of the document format. Readers ignore what they do not know.
const FORMAT_VERSION: u32 = 1;

/// The published document.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MirrorDocument {
    /// The version of the document format.
    pub format: u32,
    pub realm: RealmId,
    /// The revision of its configuration.
    pub revision: Revision,
    /// The node that leads.
    pub leader: NodeId,
    /// The nodes that serve sites, by id.
    pub nodes: Vec<ServingNode>,
    /// The management policies, in order.
    pub policies: Vec<ServingPolicy>,
}

/// A node that serves sites.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServingNode {
    pub id: NodeId,
    pub name: String,
    pub role: NodeRole,
    /// Where browsers reach it.
    pub site_url: String,
}

/// The users of a policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServingPolicy {
    pub id: PolicyId,
    pub name: String,
    /// The users whom it serves, by domain.
    pub scope: Vec<ServedDomain>,
    /// What it requires of a profile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub requirements: Option<RequirementsDigest>,
}

/// The users of one domain that a policy serves.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServedDomain {
    /// The domain connection's alias.
    pub domain: String,
    /// As in [`UserScope`].
    pub allowed_groups: Vec<DistinguishedName>,
    /// As in [`UserScope`].
    pub allowed_ous: Vec<DistinguishedName>,
    /// As in [`UserScope`].
    pub denied_groups: Vec<DistinguishedName>,
    /// As in [`UserScope`].
    pub denied_ous: Vec<DistinguishedName>,
    /// Where the users' profiles are, the present attribute before the former.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub profile_attributes: Vec<String>,
}

impl MirrorDocument {
    /// What a leader publishes of a state; `None` before there is a realm.
    #[must_use]
    pub fn from_state(state: &RealmState, leader: NodeId) -> Option<Self> {
        let realm = state.realm()?;
        let config = state.config()?;
        let domain = |scope: UserScope| ServedDomain {
            domain: config.connection(scope.connection).map(|found| found.alias.clone()).unwrap_or_default(),
            profile_attributes: config
                .connection(scope.connection)
                .map(profile_attributes)
                .unwrap_or_default(),
            allowed_groups: scope.allowed_groups,
            allowed_ous: scope.allowed_ous,
            denied_groups: scope.denied_groups,
            denied_ous: scope.denied_ous,
        };
        let policy = |policy: &ManagementPolicy| ServingPolicy {
            id: policy.id,
            name: policy.name.clone(),
            scope: policy
                .scope
                .iter()
                .map(|scope| domain(state.known_objects(scope.connection).present_scope(scope)))
                .collect(),
            // Clients before 0.5.0 see only profiles, and would keep reminding users who have registered other methods.
            requirements: (policy.has_derived_list()
                || policy.method_list().offered == [ListedMethod::Questions])
            .then(|| RequirementsDigest::from_policy(&policy.qa)),
        };
        let node = |instance: &Instance| ServingNode {
            id: instance.id,
            name: instance.name.clone(),
            role: instance.role,
            site_url: instance.site_url.clone(),
        };
        Some(Self {
            format: FORMAT_VERSION,
            realm: realm.id,
            revision: config.revision,
            leader,
            nodes: state.instances().filter(|instance| instance.is_active()).map(node).collect(),
            policies: config.policies.iter().map(policy).collect(),
        })
    }

    /// The document: JSON on one line.
    #[must_use]
    #[expect(clippy::expect_used, reason = "structs of numbers and texts always have a JSON form")]
    pub fn to_document(&self) -> Blob {
        serde_json::to_vec(self).expect("a projection has a JSON form").into()
    }
}

fn profile_attributes(connection: &DomainConnection) -> Vec<String> {
    let former = connection.former_profile_attribute.iter();
    std::iter::once(&connection.profile_attribute).chain(former).cloned().collect()
}

/// Above this size in bytes, operators are advised to shrink the document.
const SIZE_WARNING_BYTES: usize = 64 * 1024;

/// How large one part of the document is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SectionSize {
    pub section: String,
    pub bytes: usize,
}

impl MirrorDocument {
    /// How large each part of the document is: the nodes, the scope of each policy, and the rest.
    #[must_use]
    pub fn section_sizes(&self) -> Vec<SectionSize> {
        // The whole document serialises, so its parts do too.
        let bytes = |json: Result<Vec<u8>, _>| json.map_or(0, |json: Vec<u8>| json.len());
        let total = self.to_document().as_bytes().len();
        let mut sizes =
            vec![SectionSize { section: "nodes".to_owned(), bytes: bytes(serde_json::to_vec(&self.nodes)) }];
        sizes.extend(self.policies.iter().map(|policy| SectionSize {
            section: format!("policy {}", policy.name),
            bytes: bytes(serde_json::to_vec(policy)),
        }));
        let itemized: usize = sizes.iter().map(|size| size.bytes).sum();
        sizes.push(SectionSize { section: "the rest".to_owned(), bytes: total.saturating_sub(itemized) });
        sizes
    }
}

/// Advice on shrinking a document with these sections; `None` if it is small enough.
#[must_use]
pub fn size_advice(sizes: &[SectionSize]) -> Option<String> {
    let total: usize = sizes.iter().map(|size| size.bytes).sum();
    let largest = sizes.iter().max_by_key(|size| size.bytes).filter(|_| total > SIZE_WARNING_BYTES)?;
    Some(format!(
        "{} KiB are replicated to every domain controller at each change; most of it, {} KiB, is {}: name a few groups \
         that hold the others instead of many groups and OUs",
        total / 1024,
        largest.bytes / 1024,
        largest.section
    ))
}

/// Whether both states are certain to give the same projection. This must be cheap: it runs after every applied batch.
#[must_use]
pub fn has_same_projection(one: &RealmState, other: &RealmState) -> bool {
    let revision = |state: &RealmState| state.config().map(|config| config.revision);
    one.level() == other.level()
        && revision(one) == revision(other)
        && (one.objects.ptr_eq(&other.objects) || one.objects == other.objects)
        && one.offline().offered_key() == other.offline().offered_key()
        && (one.instances.ptr_eq(&other.instances) || one.instances == other.instances)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_document_of_an_earlier_level_is_read_and_says_nothing_of_profiles() {
        let document = r#"{"id":"00000000-0000-0000-0000-000000000000","name":"staff","scope":[{"domain":"CORP",
            "allowed_groups":[],"allowed_ous":[],"denied_groups":[],"denied_ous":[]}]}"#;
        let policy: ServingPolicy = serde_json::from_str(document).unwrap();
        assert_eq!((policy.requirements, policy.scope[0].profile_attributes.len()), (None, 0));
        let written = serde_json::to_string(&policy).unwrap();
        assert!(!written.contains("requirements") && !written.contains("profile_attributes"), "{written}");
    }

    #[test]
    fn the_parts_add_up_to_the_document_and_a_large_one_gets_advice() {
        let scope = |groups: usize| ServedDomain {
            domain: "CORP".to_owned(),
            allowed_groups: vec![DistinguishedName::parse("CN=a group,DC=corp").unwrap(); groups],
            allowed_ous: Vec::new(),
            denied_groups: Vec::new(),
            denied_ous: Vec::new(),
            profile_attributes: Vec::new(),
        };
        let policy = |name: &str, groups| ServingPolicy {
            id: PolicyId(uuid::Uuid::nil()),
            name: name.to_owned(),
            scope: vec![scope(groups)],
            requirements: None,
        };
        let mut shown = MirrorDocument {
            format: FORMAT_VERSION,
            realm: RealmId(uuid::Uuid::nil()),
            revision: Revision(1),
            leader: NodeId(1),
            nodes: Vec::new(),
            policies: vec![policy("small", 1)],
        };
        let total = |sizes: &[SectionSize]| sizes.iter().map(|size| size.bytes).sum::<usize>();
        assert_eq!(total(&shown.section_sizes()), shown.to_document().as_bytes().len());
        assert_eq!(size_advice(&shown.section_sizes()), None);
        shown.policies.push(policy("of many groups", 10_000));
        let text = size_advice(&shown.section_sizes()).unwrap_or_default();
        assert!(text.contains("is policy of many groups"), "{text}");
    }
}
