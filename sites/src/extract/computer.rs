//! The domain controller of the visitor's computer. A legacy client at the logon screen sends it as `?dc=NAME` in the
//! first URL. Each page passes it on to the next, until the form with the user name submits it. From then on the run
//! stays with the controller that it began on.
//!
//! Invariant: only a host name is passed on. The code that knows the controllers decides whether to use it.

use axum::extract::FromRequestParts;
use http::Uri;
use http::request::Parts;
use passquorum_domain::directory::ClientController;
use passquorum_sites_engine::self_service::tasks::CONTROLLER;
use std::convert::Infallible;

/// The domain controller that the request names for the visitor's computer, if any.
#[derive(Debug, Clone, Default)]
pub(crate) struct Computer(Option<ClientController>);

impl Computer {
    pub(crate) fn of(uri: &Uri) -> Self {
        let pairs = uri.query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
        let value = pairs.filter(|(key, _)| *key == CONTROLLER).map(|(_, value)| value).next();
        // A backslash is the only escaped character that such a name may contain.
        let value = value.map(|value| value.replace("%5C", "\\").replace("%5c", "\\"));
        Self(value.as_deref().and_then(ClientController::parse))
    }

    pub(crate) fn named(text: Option<&str>) -> Self {
        Self(text.and_then(ClientController::parse))
    }

    /// The query string for a URL: `?dc=NAME`, or empty.
    pub(crate) fn query(&self) -> String {
        self.0.as_ref().map_or_else(String::new, |named| format!("?{CONTROLLER}={}", named.as_str()))
    }

    /// The value for the form: the controller's name, or empty.
    pub(crate) fn name(&self) -> &str {
        self.0.as_ref().map_or("", ClientController::as_str)
    }
}

impl<S: Send + Sync> FromRequestParts<S> for Computer {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(Self::of(&parts.uri))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_hosts_name_is_handed_on() {
        let query = |uri: &str| Computer::of(&uri.parse().unwrap()).query();
        assert_eq!(query("/?dc=DC1.corp.example"), "?dc=dc1.corp.example");
        assert_eq!(query("/x?a=b&dc=%5C%5cDC1&dc=dc2"), "?dc=dc1");
        for none in
            ["/", "/?x", "/?dc", "/?dc=", "/?dc=a%0d%0aSet-Cookie", "/?dc=a/b", "/?dc=%22%3E", "/?DC=dc1"]
        {
            assert_eq!(query(none), "", "{none}");
        }
    }
}
