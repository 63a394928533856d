//! The core's directory over Windows' own LDAP client, signed and sealed, as the account of the process.

use passquorum_client::directory::{Directory, DirectoryError, Entry, MAX_ENTRIES, NOT_HERE, Scope, Search};
use passquorum_win32::computer;
use passquorum_windows::ldap::{self, Connection, LdapError};
use std::io;
use std::time::Duration;

const TIMEOUT: Duration = Duration::from_secs(20);

pub(super) struct Ldap {
    host: String,
    connection: Connection,
}

impl Ldap {
    /// Connects to this controller, or else to one of this domain, or else to one of the computer's.
    pub(super) fn open(controller: Option<&str>, domain: Option<&str>) -> io::Result<Self> {
        let connect = |host: String| match Connection::open(&host, TIMEOUT) {
            Ok(connection) => Ok(Self { host, connection }),
            Err(error) => Err(io::Error::other(format!("{host}: {error}"))),
        };
        match controller {
            Some(host) => connect(host.to_owned()),
            None => connect(computer::controller(domain, false)?)
                .or_else(|_| connect(computer::controller(domain, true)?)),
        }
    }

    fn error(&self, error: LdapError) -> DirectoryError {
        DirectoryError(format!("{}: {error}", self.host))
    }
}

impl Directory for Ldap {
    fn search(&mut self, search: Search<'_>) -> Result<Vec<Entry>, DirectoryError> {
        let Search { base, scope, filter, attributes } = search;
        let scope = match scope {
            Scope::Object => ldap::Scope::Object,
            Scope::Children => ldap::Scope::Children { page: MAX_ENTRIES as u16 },
            Scope::Subtree => ldap::Scope::Subtree { page: MAX_ENTRIES as u16 },
        };
        let mut entries = Vec::new();
        let mut keep = |ldap::Entry { dn, values }| {
            if entries.len() < MAX_ENTRIES {
                entries.push(Entry::new(dn, attributes.iter().map(|name| (*name).to_owned()).zip(values)));
            }
        };
        match self.connection.search(&ldap::Search { base, scope, filter, attributes }, &mut keep) {
            Err(error) if !NOT_HERE.contains(&error.code) => Err(self.error(error)),
            _ => Ok(entries),
        }
    }

    fn write_keywords(&mut self, dn: &str, class: &str, keywords: &[String]) -> Result<(), DirectoryError> {
        let mut values: Vec<_> = keywords.iter().map(|keyword| ("keywords", keyword.as_str())).collect();
        let written = match self.connection.replace(dn, &values) {
            Err(error) if NOT_HERE.contains(&error.code) => {
                values.extend([("objectClass", "serviceConnectionPoint"), ("serviceClassName", class)]);
                self.connection.add(dn, &values)
            }
            result => result,
        };
        written.map_err(|error| self.error(error))
    }
}
