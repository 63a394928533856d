//! The agent on Windows: a service that runs as LocalSystem and binds to its own controller as that account.

mod lsa;
pub(crate) mod selftest;
pub(crate) mod setup;

use crate::agent::AgentHost;
use crate::config::AgentConfig;
use crate::directory::{
    AgentDirectory, AgentDirectoryError, AgentEntry, AgentSearch, AgentSearchScope, LDAP_TIMEOUT,
    NOT_FOUND_CODES, PAGE_SIZE,
};
use crate::error::AgentError;
use passquorum_local::folder::LocalFolder;
use passquorum_windows::ldap::{self, LdapError, WinLdapConnection};
use passquorum_windows::{filter_marker, service};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::mpsc::Receiver;

const SERVICE_NAME: &str = "passquorum-agent";

pub(crate) const ACTIVATION_HINT: &str =
    "restart Windows; with LSA protection on, Microsoft must sign the filter";

pub(crate) fn default_config_path() -> PathBuf {
    LocalFolder::default().root().join("agent.toml")
}

/// Calls `run` with a channel that receives the request to stop the service. `run` logs why it fails.
pub(crate) fn serve(config: &Path, run: fn(&Path, &Receiver<()>) -> io::Result<()>) -> io::Result<()> {
    let config = config.to_owned();
    service::run(SERVICE_NAME, move |stop| run(&config, stop).is_ok()).map_err(|error| {
        io::Error::other(format!("{error}; start the service {SERVICE_NAME} instead, or use `once`"))
    })
}

pub(crate) struct WindowsLdap {
    host: String,
    connection: Option<WinLdapConnection>,
}

impl WindowsLdap {
    pub(crate) fn new(config: &AgentConfig) -> Self {
        Self { host: config.socket.clone().unwrap_or_else(|| "localhost".into()), connection: None }
    }

    fn with_connection(
        &mut self,
        work: impl FnOnce(&mut WinLdapConnection) -> Result<(), LdapError>,
    ) -> Result<(), AgentDirectoryError> {
        let connection =
            self.connection.take().map_or_else(|| WinLdapConnection::open(&self.host, LDAP_TIMEOUT), Ok);
        let result = connection.and_then(|mut connection| work(&mut connection).map(|()| connection));
        self.connection =
            Some(result.map_err(|error| AgentDirectoryError(format!("{}: {error}", self.host)))?);
        Ok(())
    }
}

impl AgentDirectory for WindowsLdap {
    fn search(
        &mut self,
        search: AgentSearch<'_>,
        on_entry: &mut dyn FnMut(AgentEntry),
    ) -> Result<(), AgentDirectoryError> {
        let AgentSearch { base, depth, kind, attributes } = search;
        let scope = if depth == AgentSearchScope::Subtree {
            ldap::WinLdapScope::Subtree { page: PAGE_SIZE }
        } else {
            ldap::WinLdapScope::Object
        };
        let search = ldap::WinLdapSearch { base, scope, filter: kind.filter(), attributes };
        let mut on_ldap_entry = |ldap::WinLdapEntry { dn, values }| {
            on_entry(AgentEntry::new(dn, attributes.iter().map(|name| (*name).to_owned()).zip(values)));
        };
        self.with_connection(|connection| match connection.search(&search, &mut on_ldap_entry) {
            Err(error) if NOT_FOUND_CODES.contains(&error.code) => Ok(()),
            result => result,
        })
    }

    fn write(&mut self, dn: &str, attribute: &str, value: &str) -> Result<(), AgentDirectoryError> {
        self.with_connection(|connection| match connection.replace(dn, &[(attribute, value)]) {
            Err(error) if NOT_FOUND_CODES.contains(&error.code) => {
                connection.add(dn, &[("objectClass", "serviceConnectionPoint"), (attribute, value)])
            }
            result => result,
        })
    }
}

pub(crate) struct WindowsHost;

impl WindowsHost {
    pub(crate) fn new(_: &AgentConfig) -> Self {
        Self
    }
}

impl AgentHost for WindowsHost {
    fn filter_is_active(&mut self) -> Result<Option<bool>, AgentError> {
        Ok(Some(filter_marker::is_set()))
    }
}
