//! The section `[proxy]` of `node.toml`.

use super::{ConfigReader, parse_absolute_path, parse_value};
use crate::config::{HostPort, OutgoingProxy, ProxyAccount};

impl ConfigReader {
    pub(super) fn read_proxy(&mut self) -> Option<OutgoingProxy> {
        let user = self.read_optional("proxy.user", |user| match user.contains(':') {
            true => Err("basic authentication allows no colon in a name".to_owned()),
            false => Ok(user.to_owned()),
        });
        let account = match (user, self.read_optional("proxy.password_file", parse_absolute_path)) {
            (Some(user), Some(password_file)) => Some(ProxyAccount { user, password_file }),
            (None, None) => None,
            _ => {
                self.add_problem(
                    "proxy.user",
                    "give both proxy.user and proxy.password_file, or neither".to_owned(),
                );
                None
            }
        };
        let exceptions = self.read_list("proxy.except", parse_value);
        let address = match account.is_some() || !exceptions.is_empty() {
            true => self.read_required("proxy.url", parse_proxy_url),
            false => self.read_optional("proxy.url", parse_proxy_url),
        };
        Some(OutgoingProxy { address: address?, account, exceptions })
    }
}

/// The message does not quote the URL, which may hold a password.
fn parse_proxy_url(url: &str) -> Result<HostPort, String> {
    let address = url.trim().trim_end_matches('/').trim_start_matches("http://");
    address.parse().map_err(|_| "use http://HOST:PORT; an account goes into proxy.user".to_owned())
}
