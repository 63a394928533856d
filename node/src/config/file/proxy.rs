//! The section `[proxy]` of `node.toml`.

use super::{ConfigReader, from_text, path};
use crate::config::{HostPort, OutgoingProxy, ProxyAccount};

impl ConfigReader {
    pub(super) fn proxy(&mut self) -> Option<OutgoingProxy> {
        let user = self.optional("proxy.user", |user| match user.contains(':') {
            true => Err("basic authentication allows no colon in a name".to_owned()),
            false => Ok(user.to_owned()),
        });
        let account = match (user, self.optional("proxy.password_file", path)) {
            (Some(user), Some(password_file)) => Some(ProxyAccount { user, password_file }),
            (None, None) => None,
            _ => {
                self.problem(
                    "proxy.user",
                    "give both proxy.user and proxy.password_file, or neither".to_owned(),
                );
                None
            }
        };
        let except = self.list("proxy.except", from_text);
        let address = match account.is_some() || !except.is_empty() {
            true => self.required("proxy.url", address),
            false => self.optional("proxy.url", address),
        };
        Some(OutgoingProxy { address: address?, account, except })
    }
}

/// The message does not quote the URL, which may hold a password.
fn address(url: &str) -> Result<HostPort, String> {
    let address = url.trim().trim_end_matches('/').trim_start_matches("http://");
    address.parse().map_err(|_| "use http://HOST:PORT; an account goes into proxy.user".to_owned())
}
