//! The service connection points by which a client finds the site and the realm's key.

use crate::directory::{ClientDirectory, ClientDirectoryError, ClientEntry, ClientSearch, ClientSearchScope};
use passquorum_offline::record::OfflineOffer;

/// The container of the points, below the domain.
pub const CONTAINER_RDN: &str = "CN=One Identity,CN=System";
pub const SEARCH_FILTER: &str = "(objectClass=serviceConnectionPoint)";
pub const SEARCH_ATTRIBUTES: &[&str] = &["cn", "keywords"];
/// The keyword of a marker, which lists users who must [register](crate::reminder) and names no site.
pub const MARKER_KEYWORD: &str = "passquorum.reminder";

/// The points directly in [`CONTAINER_RDN`]. Any computer can create points elsewhere.
pub(crate) fn read_all(
    directory: &mut dyn ClientDirectory,
    domain: &str,
) -> Result<Vec<DiscoveredPoint>, ClientDirectoryError> {
    let base = format!("{CONTAINER_RDN},{domain}");
    let search = ClientSearch {
        base: &base,
        scope: ClientSearchScope::Children,
        filter: SEARCH_FILTER,
        attributes: SEARCH_ATTRIBUTES,
    };
    Ok(directory.search(search)?.iter().map(DiscoveredPoint::from_entry).collect())
}

/// A service connection point with the values of its `keywords`; a missing keyword is `None`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DiscoveredPoint {
    pub dn: String,
    pub name: String,
    /// `CONFIGURATION.SERVER_URLS`, in the order of the attribute.
    pub urls: Vec<String>,
    /// `CONFIGURATION.TIME_STAMP`, unparsed.
    pub timestamp: Option<String>,
    /// `VERSION.ProductVersion`.
    pub version: Option<String>,
    /// `passquorum.realm`, which only this product writes.
    pub realm: Option<String>,
    /// `passquorum.node`, which only this product writes.
    pub node: Option<String>,
    /// What the realm offers for offline reset.
    pub offer: Option<OfflineOffer>,
    pub is_marker: bool,
}

impl DiscoveredPoint {
    #[must_use]
    pub fn from_entry(entry: &ClientEntry) -> Self {
        let name = entry.text("cn").unwrap_or_default().to_owned();
        Self { dn: entry.dn.clone(), name, ..Self::from_keywords(entry.texts("keywords")) }
    }

    /// Reads keywords as `NAME=value` or `NAME: value`, with names in any case: the exact form that the replaced
    /// product writes is not documented. Ignores other keywords.
    #[must_use]
    pub fn from_keywords<'k>(keywords: impl Iterator<Item = &'k str>) -> Self {
        let keywords: Vec<String> = keywords.map(str::to_owned).collect();
        let is_marker = keywords.iter().any(|keyword| keyword == MARKER_KEYWORD);
        let mut point = Self { offer: OfflineOffer::from_keywords(&keywords), is_marker, ..Self::default() };
        for keyword in &keywords {
            let Some((name, value)) = keyword.split_once(['=', ':']) else { continue };
            let name = name.trim().to_ascii_lowercase();
            let value = value.trim();
            let text = || Some(value.to_owned()).filter(|value| !value.is_empty());
            match name.as_str() {
                "configuration.server_urls" => {
                    let urls = value.split([';', ',']).map(str::trim).filter(|url| !url.is_empty());
                    point.urls.extend(urls.map(str::to_owned));
                }
                "configuration.time_stamp" => point.timestamp = text(),
                "version.productversion" => point.version = text(),
                "passquorum.realm" => point.realm = text(),
                "passquorum.node" => point.node = text(),
                _ => {}
            }
        }
        point
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn keywords_are_read_in_either_form_and_any_case() {
        let ours = DiscoveredPoint::from_keywords(
            [
                "CONFIGURATION.SERVER_URLS=https://a.example/PMUser/;https://b.example:8443/PMUser/?x=1",
                "CONFIGURATION.TIME_STAMP=2026-11-25T23:00:00Z",
                "VERSION.ProductVersion=0.1.0",
                "passquorum.realm=7",
                "passquorum.node=2",
            ]
            .into_iter(),
        );
        assert_eq!(ours.urls, ["https://a.example/PMUser/", "https://b.example:8443/PMUser/?x=1"]);
        assert_eq!(ours.timestamp.as_deref(), Some("2026-11-25T23:00:00Z"));
        assert_eq!((ours.version.as_deref(), ours.node.as_deref()), (Some("0.1.0"), Some("2")));
        let theirs = DiscoveredPoint::from_keywords(
            [
                "Configuration.Server_Urls: https://old.example/PMUser",
                "VERSION.PRODUCTVERSION : 5.9",
                "x",
                "",
            ]
            .into_iter(),
        );
        assert_eq!(theirs.urls, ["https://old.example/PMUser"]);
        assert_eq!((theirs.version.as_deref(), theirs.timestamp, theirs.realm), (Some("5.9"), None, None));
    }

    proptest! {
        #[test]
        fn any_keywords_are_read_without_a_panic(keywords in proptest::collection::vec(any::<String>(), 0..5)) {
            let point = DiscoveredPoint::from_keywords(keywords.iter().map(String::as_str));
            prop_assert!(point.urls.iter().all(|url| !url.trim().is_empty()));
        }
    }
}
