//! Opens a directory over LDAPS.

use crate::people::CONNECTION;
use passquorum_ad_sync::{DnsResolver, ProfileAttributes, ldaps};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::ports::Directory;
use std::sync::Arc;

pub(crate) const SERVICE_PASSWORD: &str = "Svc-Passw0rd-sspr1";

/// The host's own name servers. These tests name the controllers by address.
pub(crate) fn names() -> Arc<DnsResolver> {
    Arc::new(DnsResolver::from_system())
}

pub(crate) fn open(settings: &LdapsSettings, bind_password: &str) -> Arc<dyn Directory> {
    ldaps::open(CONNECTION, settings, names(), bind_password.into(), ProfileAttributes::new("comment", None))
        .unwrap()
}
