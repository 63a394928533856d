//! The directory, through OpenLDAP's tools, signed and sealed with Kerberos.

use crate::{ClientCommandError, ldif, tool};
use passquorum_client::directory::{
    ClientDirectory, ClientDirectoryError, ClientEntry, ClientSearch, ClientSearchScope, MAX_ENTRIES,
    NOT_FOUND_CODES,
};
use std::ffi::OsString;
use std::process::Command;
use std::{fs, io};
use tempfile::TempDir;

const SIZE_LIMIT_EXCEEDED: i32 = 4;
const NO_SUCH_OBJECT: i32 = 32;
/// Otherwise DNS, which proves nothing, would choose the service that Kerberos authenticates.
const KERBEROS_CONFIG: &str = "[libdefaults]\ndns_canonicalize_hostname = false\nrdns = false\n";
/// Among a domain's servers: those that DNS names. This is SSSD's word for it.
pub(crate) const SRV_PLACEHOLDER: &str = "_srv_";

/// Kerberos tickets, and who they are for.
pub(crate) struct KerberosTickets {
    folder: TempDir,
    /// `None` for the default of the system.
    cache: Option<OsString>,
    pub(crate) account: String,
    realm: String,
    /// The computer's, from which it gets its tickets.
    keytab: Option<String>,
}

impl KerberosTickets {
    /// Those of the computer's account in `domain`, or else of the last one that the keytab lists.
    pub(crate) fn for_computer(keytab: &str, domain: Option<&str>) -> io::Result<Self> {
        let with_hint = |error| {
            io::Error::other(format!("{error}; run this as root on a computer that has joined a domain"))
        };
        let output = tool::run(tool::command("klist").args(["-k", keytab]), "")?;
        let principals = output
            .checked_stdout()
            .map_err(with_hint)?
            .split_whitespace()
            .filter_map(|word| word.split_once('@'));
        let accounts = principals.filter(|(name, _)| name.ends_with('$') && !name.contains('/'));
        let selected =
            accounts.max_by_key(|(_, realm)| domain.is_some_and(|domain| domain.eq_ignore_ascii_case(realm)));
        let (account, realm) = selected.ok_or_else(|| {
            with_hint(io::Error::other(format!("{keytab} has no key of a computer account")))
        })?;
        let tickets = Self::new(account, realm, None)?;
        let cache = Some(tickets.folder.path().join("tickets").into());
        Ok(Self { cache, keytab: Some(keytab.to_owned()), ..tickets })
    }

    /// Those that the calling user got at logon.
    pub(crate) fn for_user() -> Result<Self, ClientCommandError> {
        let cache = std::env::var_os("KRB5CCNAME");
        let output =
            tool::run(tool::command("klist").envs(cache.iter().map(|cache| ("KRB5CCNAME", cache))), "")?;
        let principal =
            output.unchecked_stdout()?.lines().find_map(|line| line.strip_prefix("Default principal: "));
        let no_ticket = || {
            ClientCommandError::Offline(
                "the user has no Kerberos ticket; log on while the domain is reachable".into(),
            )
        };
        let (account, realm) = principal.and_then(|name| name.rsplit_once('@')).ok_or_else(no_ticket)?;
        Ok(Self::new(account, realm, cache)?)
    }

    fn new(account: &str, realm: &str, cache: Option<OsString>) -> io::Result<Self> {
        let mut folder = tempfile::Builder::new();
        let folder = folder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700)).tempdir()?;
        fs::write(folder.path().join("krb5.conf"), KERBEROS_CONFIG)?;
        Ok(Self { folder, cache, account: account.to_owned(), realm: realm.to_owned(), keytab: None })
    }

    fn command(&self, name: &str) -> Command {
        let mut command = tool::command(name);
        command
            .env("KRB5_CONFIG", self.folder.path().join("krb5.conf:/etc/krb5.conf"))
            .env("LDAPNOINIT", "1");
        command.envs(self.cache.iter().map(|cache| ("KRB5CCNAME", cache)));
        command
    }

    /// Connects to the first of these servers that answers and is a controller of the account's domain.
    pub(crate) fn connect(&self, servers: &[String]) -> Result<OpenLdapDirectory<'_>, ClientCommandError> {
        let domain = self.realm.to_ascii_lowercase();
        let mut failure = ClientCommandError::Offline(format!(
            "no server is named for {domain}; check ad_server in sssd.conf"
        ));
        for server in servers {
            match self.query_host_name(server, &domain).map(|host| self.verify_controller(host, &domain)) {
                Ok(Ok(ldap)) => return Ok(ldap),
                Ok(Err(error)) => failure = error.into(),
                Err(error) if matches!(failure, ClientCommandError::Offline(_)) => {
                    failure = ClientCommandError::Offline(format!(
                        "no controller of {domain} is reachable ({error}); connect to its network"
                    ));
                }
                Err(_) => {}
            }
        }
        Err(failure)
    }

    /// What the server calls itself. Nothing proves it yet.
    fn query_host_name(&self, server: &str, domain: &str) -> io::Result<String> {
        let url = match server {
            // For such a URL the tools look up the domain's SRV records.
            SRV_PLACEHOLDER => format!("ldap:///dc%3D{}", domain.replace('.', "%2Cdc%3D")),
            host => format!("ldap://{host}"),
        };
        let mut search = self.command("ldapsearch");
        search.args(["-x", "-LLL", "-o", "nettimeout=5", "-H", &url, "-s", "base", "-b", "", "dnsHostName"]);
        let root = ldif::parse_entries(tool::run(&mut search, "")?.checked_stdout()?);
        let is_plain =
            |name: &&str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
        let name = root.first().and_then(|root| root.text("dnsHostName")).filter(is_plain);
        name.map(str::to_ascii_lowercase).ok_or_else(|| io::Error::other(format!("{url} names no host")))
    }

    /// Any computer of the domain may register `ldap/HOST` for itself, but only a controller has `ldap/HOST/DOMAIN`.
    fn verify_controller(&self, host: String, domain: &str) -> io::Result<OpenLdapDirectory<'_>> {
        if let Some(keytab) = &self.keytab {
            let principal = format!("{}@{}", self.account, self.realm);
            let output = tool::run(self.command("kinit").args(["-k", "-t", keytab, "--", &principal]), "")?;
            output.checked_stdout().map_err(|error| {
                io::Error::other(format!("{error}; check the clock, or join the domain again"))
            })?;
        }
        let output = tool::run(self.command("kvno").arg(format!("ldap/{host}/{domain}@{}", self.realm)), "")?;
        output.checked_stdout().map_err(|error| {
            io::Error::other(format!(
                "Kerberos does not confirm {host} as a controller of {domain}: {error}; check DNS"
            ))
        })?;
        Ok(OpenLdapDirectory { tickets: self, host })
    }
}

pub(crate) struct OpenLdapDirectory<'t> {
    tickets: &'t KerberosTickets,
    host: String,
}

impl OpenLdapDirectory<'_> {
    fn command(&self, name: &str) -> Command {
        let mut command = self.tickets.command(name);
        // A strength above 1 means sealed.
        command.args(["-Q", "-N", "-Y", "GSSAPI", "-O", "minssf=56", "-o", "nettimeout=5"]);
        command.args(["-H", &format!("ldap://{}", self.host)]);
        command
    }

    fn wrap_error(&self, error: &io::Error) -> ClientDirectoryError {
        ClientDirectoryError(format!("{}: {error}", self.host))
    }

    fn run_search(
        &self,
        ClientSearch { base, scope, filter, attributes }: ClientSearch<'_>,
    ) -> io::Result<Vec<ClientEntry>> {
        let scope = match scope {
            ClientSearchScope::Object => "base",
            ClientSearchScope::Children => "one",
            ClientSearchScope::Subtree => "sub",
        };
        let mut search = self.command("ldapsearch");
        search
            .args(["-LLL", "-z", &MAX_ENTRIES.to_string(), "-s", scope, "-b", base, "--", filter])
            .args(attributes);
        let found = tool::run(&mut search, "")?;
        Ok(ldif::parse_entries(match found.exit_code {
            SIZE_LIMIT_EXCEEDED => found.unchecked_stdout()?,
            code if NOT_FOUND_CODES.contains(&code.cast_unsigned()) => "",
            _ => found.checked_stdout()?,
        }))
    }

    fn upsert_keywords(&self, dn: &str, class: &str, keywords: &[String]) -> io::Result<()> {
        let keywords: String =
            keywords.iter().map(|keyword| ldif::encode_line("keywords", keyword)).collect();
        let change = |change_type: &str| {
            tool::run(
                &mut self.command("ldapmodify"),
                &format!("{}changetype: {change_type}{keywords}", ldif::encode_line("dn", dn)),
            )
        };
        let mut output = change("modify\nreplace: keywords\n")?;
        if output.exit_code == NO_SUCH_OBJECT {
            let class = ldif::encode_line("serviceClassName", class);
            output = change(&format!("add\nobjectClass: serviceConnectionPoint\n{class}"))?;
        }
        output.checked_stdout().map(drop)
    }
}

impl ClientDirectory for OpenLdapDirectory<'_> {
    fn search(&mut self, search: ClientSearch<'_>) -> Result<Vec<ClientEntry>, ClientDirectoryError> {
        self.run_search(search).map_err(|error| self.wrap_error(&error))
    }

    fn write_keywords(
        &mut self,
        dn: &str,
        class: &str,
        keywords: &[String],
    ) -> Result<(), ClientDirectoryError> {
        self.upsert_keywords(dn, class, keywords).map_err(|error| self.wrap_error(&error))
    }
}
