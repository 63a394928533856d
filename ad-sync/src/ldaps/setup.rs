//! Builds the directory of a domain connection from its settings.

use super::LdapsDirectory;
use crate::connection::dns::DnsResolver;
use crate::kinds;
use crate::ldaps::push::ChangePusher;
use crate::pool::{self, BindPassword, LdapPool, ReadOnlyControllers};
use crate::users::profile::ProfileAttributes;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::{AdSite, ServerEntry};
use passquorum_domain::ports::{Directory, DirectoryError};
use passquorum_domain::types::ids::ConnectionId;
use std::sync::Arc;

/// Opens the directory of one domain connection. Sends nothing yet.
///
/// # Errors
/// `Tls` when the CAs are not PEM certificates; `Unreachable` when the name of a server has an
/// unknown form.
///
/// # Panics
/// When called outside a tokio runtime.
pub fn open(
    connection: ConnectionId,
    settings: &LdapsSettings,
    resolver: Arc<DnsResolver>,
    bind_password: BindPassword,
    attributes: ProfileAttributes,
) -> Result<Arc<dyn Directory>, DirectoryError> {
    let dialect = kinds::dialect_for(settings.kind);
    let open = |servers, read_only| {
        pool::open(
            connection,
            settings,
            dialect.schema(),
            servers,
            read_only,
            Arc::clone(&resolver),
            bind_password.clone(),
        )
    };
    let main_pool = open(pool::parse_servers(connection, settings)?, ReadOnlyControllers::Skip)?;
    let pusher = match (settings.push_sites.as_slice(), settings.base.dns_domain()) {
        ([], _) | (_, None) => None,
        (sites, Some(domain)) => {
            let site_entry =
                |site: &AdSite| ServerEntry::InSite { domain: domain.clone(), site: site.clone() };
            let targets = open(sites.iter().map(site_entry).collect(), ReadOnlyControllers::Include)?;
            Some(ChangePusher::new(Arc::clone(&main_pool), targets))
        }
    };
    let base = settings.base.clone();
    let push_sites = settings.push_sites.clone();
    Ok(Arc::new(LdapsDirectory {
        dialect,
        connection,
        base,
        shared_reads: super::user_requests::shared_reads(dialect, &attributes),
        attributes,
        pool: main_pool,
        push_sites,
        was_probed: Default::default(),
        pusher,
    }))
}

/// The directory on the controllers of this pool, without pushes.
pub(crate) fn from_pool(
    connection: ConnectionId,
    settings: &LdapsSettings,
    attributes: ProfileAttributes,
    pool: Arc<LdapPool>,
) -> impl Directory + use<> {
    let dialect = kinds::dialect_for(settings.kind);
    let base = settings.base.clone();
    LdapsDirectory {
        dialect,
        connection,
        base,
        shared_reads: super::user_requests::shared_reads(dialect, &attributes),
        attributes,
        pool,
        push_sites: Vec::new(),
        pusher: None,
        was_probed: Default::default(),
    }
}
