//! A service connection point: the object in Active Directory by which a client finds the Self-Service site of one
//! node.
//!
//! Its `keywords` say where the site is and when that was last confirmed. Two of them name the realm and the node
//! that it belongs to.

use super::Fence;
use crate::directory::DistinguishedName;
use crate::state::instance::Instance;
use crate::types::blob::Blob;
use crate::types::ids::{NodeId, RealmId};
use crate::types::time::Timestamp;
use crate::types::utc;
use passquorum_offline::record::OfflineOffer;
use serde::{Deserialize, Serialize};

/// The container of a domain's points, relative to the domain's DN.
pub const CONTAINER_RDN: &str = "CN=One Identity,CN=System";
/// The most characters of one keyword (`rangeUpper` of the attribute).
pub const MAX_KEYWORD_LEN: usize = 256;

const SERVER_URLS_KEYWORD: &str = "CONFIGURATION.SERVER_URLS";
const TIMESTAMP_KEYWORD: &str = "CONFIGURATION.TIME_STAMP";
const VERSION_KEYWORD: &str = "VERSION.ProductVersion";
const REALM_KEYWORD: &str = "passquorum.realm";
const NODE_KEYWORD: &str = "passquorum.node";

/// What the point of one node should show.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConnectionPoint {
    pub realm: RealmId,
    pub node: NodeId,
    /// Where its Self-Service site is, under the path that the replaced product had.
    pub url: String,
    /// What computers need to enrol for offline reset.
    pub offer: Option<OfflineOffer>,
}

impl ConnectionPoint {
    pub(crate) fn for_instance(realm: RealmId, instance: &Instance, offer: Option<OfflineOffer>) -> Self {
        let url = format!("{}/PMUser/", instance.site_url.trim_end_matches('/'));
        Self { realm, node: instance.id, url, offer }
    }

    /// Its common name.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}{}", Self::name_prefix(self.realm), self.node)
    }

    /// The common prefix of the names of a realm's points.
    #[must_use]
    pub fn name_prefix(realm: RealmId) -> String {
        format!("passquorum-{realm}-")
    }

    /// The keywords, in order. They carry this program's own version, since we do not know how a legacy client treats
    /// another product's version.
    #[must_use]
    pub fn keywords(&self, timestamp: Timestamp) -> Vec<String> {
        let mut keywords = self.stable_keywords();
        keywords.push(format!("{TIMESTAMP_KEYWORD}={}", utc::format(timestamp)));
        keywords
    }

    fn stable_keywords(&self) -> Vec<String> {
        let keywords = [
            format!("{SERVER_URLS_KEYWORD}={}", self.url),
            format!("{VERSION_KEYWORD}={}", env!("CARGO_PKG_VERSION")),
            format!("{REALM_KEYWORD}={}", self.realm),
            format!("{NODE_KEYWORD}={}", self.node),
        ];
        keywords.into_iter().chain(self.offer.iter().flat_map(OfflineOffer::to_keywords)).collect()
    }

    pub(crate) fn is_too_long(&self) -> bool {
        self.stable_keywords().iter().any(|keyword| keyword.chars().count() > MAX_KEYWORD_LEN)
    }
}

/// A service connection point that was found in the directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExistingPoint {
    pub dn: DistinguishedName,
    /// Its common name.
    pub name: String,
    /// Its keywords, in no order.
    pub keywords: Vec<String>,
    /// Its `serviceBindingInformation`, which is the URL again.
    pub bindings: Vec<String>,
    /// The raw value stored where this realm writes its fence.
    pub token: Option<Blob>,
    /// `token`, if it parses as a fence.
    pub fence: Option<Fence>,
}

/// The owner of a point.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum PointOwner {
    /// A node of this realm.
    Node { node: NodeId },
    /// Another realm.
    OtherRealm { realm: RealmId },
    /// Another program.
    Foreign,
}

impl ExistingPoint {
    /// Its owner. This realm's points are recognised by their names alone, which no other program uses.
    #[must_use]
    pub fn owner(&self, realm: RealmId) -> PointOwner {
        let prefix = format!("passquorum-{realm}-");
        let node = self.name.strip_prefix(&prefix).and_then(|digits| {
            let node = digits.parse().ok().map(NodeId)?;
            (node.to_string() == digits).then_some(node)
        });
        if let Some(node) = node {
            return PointOwner::Node { node };
        }
        match self.keyword(REALM_KEYWORD).and_then(|realm| realm.parse().ok()) {
            Some(other) if other != realm => PointOwner::OtherRealm { realm: other },
            _ => PointOwner::Foreign,
        }
    }

    /// Whether this realm keeps it for one of its nodes.
    #[must_use]
    pub fn belongs_to(&self, realm: RealmId) -> bool {
        matches!(self.owner(realm), PointOwner::Node { .. })
    }

    fn keyword(&self, name: &str) -> Option<&str> {
        self.keywords.iter().find_map(|keyword| keyword.strip_prefix(name)?.strip_prefix('='))
    }

    /// When the point was last confirmed.
    #[must_use]
    pub fn timestamp(&self) -> Option<Timestamp> {
        utc::parse(self.keyword(TIMESTAMP_KEYWORD)?)
    }

    /// The time stamp as written.
    #[must_use]
    pub fn timestamp_text(&self) -> Option<&str> {
        self.keyword(TIMESTAMP_KEYWORD)
    }

    /// The sites that it names.
    #[must_use]
    pub fn urls(&self) -> Vec<&str> {
        let urls = self.keyword(SERVER_URLS_KEYWORD).unwrap_or_default();
        urls.split(';').map(str::trim).filter(|url| !url.is_empty()).collect()
    }

    /// The program's version.
    #[must_use]
    pub fn version(&self) -> Option<&str> {
        self.keyword(VERSION_KEYWORD)
    }

    /// Whether it matches `point` exactly, ignoring the time stamp.
    #[must_use]
    pub fn matches(&self, point: &ConnectionPoint) -> bool {
        let expected = point.stable_keywords();
        let is_present = |keyword: &String| self.keywords.contains(keyword);
        self.keywords.len() == expected.len() + 1
            && expected.iter().all(is_present)
            && self.bindings == [point.url.as_str()]
    }
}
