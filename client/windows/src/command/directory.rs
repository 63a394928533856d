//! The core's directory over Windows' own LDAP client, signed and sealed, as the account of the process.

use passquorum_client::directory::{
    ClientDirectory, ClientDirectoryError, ClientEntry, ClientSearch, ClientSearchScope, MAX_ENTRIES,
    NOT_FOUND_CODES,
};
use passquorum_win32::computer;
use passquorum_windows::ldap::{self, LdapError, WinLdapConnection};
use std::io;
use std::time::Duration;

const LDAP_TIMEOUT: Duration = Duration::from_secs(20);

pub(super) struct WinLdapDirectory {
    host: String,
    connection: WinLdapConnection,
}

impl WinLdapDirectory {
    /// Connects to this controller, or else to one of this domain, or else to one of the computer's.
    pub(super) fn open(controller: Option<&str>, domain: Option<&str>) -> io::Result<Self> {
        let connect = |host: String| match WinLdapConnection::open(&host, LDAP_TIMEOUT) {
            Ok(connection) => Ok(Self { host, connection }),
            Err(error) => Err(io::Error::other(format!("{host}: {error}"))),
        };
        match controller {
            Some(host) => connect(host.to_owned()),
            None => connect(computer::find_controller(domain, false)?)
                .or_else(|_| connect(computer::find_controller(domain, true)?)),
        }
    }

    fn wrap_error(&self, error: LdapError) -> ClientDirectoryError {
        ClientDirectoryError(format!("{}: {error}", self.host))
    }
}

impl ClientDirectory for WinLdapDirectory {
    fn search(&mut self, search: ClientSearch<'_>) -> Result<Vec<ClientEntry>, ClientDirectoryError> {
        let ClientSearch { base, scope, filter, attributes } = search;
        let scope = match scope {
            ClientSearchScope::Object => ldap::WinLdapScope::Object,
            ClientSearchScope::Children => ldap::WinLdapScope::Children { page: MAX_ENTRIES as u16 },
            ClientSearchScope::Subtree => ldap::WinLdapScope::Subtree { page: MAX_ENTRIES as u16 },
        };
        let mut entries = Vec::new();
        let mut collect = |ldap::WinLdapEntry { dn, values }| {
            if entries.len() < MAX_ENTRIES {
                entries
                    .push(ClientEntry::new(dn, attributes.iter().map(|name| (*name).to_owned()).zip(values)));
            }
        };
        match self.connection.search(&ldap::WinLdapSearch { base, scope, filter, attributes }, &mut collect) {
            Err(error) if !NOT_FOUND_CODES.contains(&error.code) => Err(self.wrap_error(error)),
            _ => Ok(entries),
        }
    }

    fn write_keywords(
        &mut self,
        dn: &str,
        class: &str,
        keywords: &[String],
    ) -> Result<(), ClientDirectoryError> {
        let mut values: Vec<_> = keywords.iter().map(|keyword| ("keywords", keyword.as_str())).collect();
        let written = match self.connection.replace(dn, &values) {
            Err(error) if NOT_FOUND_CODES.contains(&error.code) => {
                values.extend([("objectClass", "serviceConnectionPoint"), ("serviceClassName", class)]);
                self.connection.add(dn, &values)
            }
            result => result,
        };
        written.map_err(|error| self.wrap_error(error))
    }
}
