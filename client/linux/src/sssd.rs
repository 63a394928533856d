//! SSSD: its settings, and the cached logons in its database.

use crate::computer::LinuxPlatform;
use crate::ldap::SRV_PLACEHOLDER;
use crate::{ldif, tool};
use passquorum_client::ClientPlatform as _;
use passquorum_client::directory::ClientEntry;
use passquorum_client::offline::{CachedLogon, CachedLogons, LogonError};
use sha_crypt::{PasswordHasher as _, ShaCrypt};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};
use zeroize::Zeroizing;

const HASH_ATTRIBUTE: &str = "cachedPassword";
const LAST_ONLINE_ATTRIBUTE: &str = "lastOnlineAuth";

/// The values of `sssd.conf` and `conf.d`, by section and name.
#[derive(Default)]
pub(crate) struct SssdConfig(BTreeMap<String, BTreeMap<String, String>>);

impl SssdConfig {
    /// Empty without SSSD.
    pub(crate) fn load() -> Self {
        let snippets = fs::read_dir("/etc/sssd/conf.d").into_iter().flatten().flatten();
        let snippets =
            snippets.filter(|file| file.file_name().to_str().is_some_and(|name| !name.starts_with('.')));
        let mut files: Vec<_> = snippets.map(|file| file.path()).collect();
        files.retain(|file| file.extension().is_some_and(|extension| extension == "conf"));
        files.sort();
        files.insert(0, "/etc/sssd/sssd.conf".into());
        let texts = files.iter().filter_map(|file| fs::read(file).ok());
        texts.fold(Self::default(), |config, text| config.merge(&String::from_utf8_lossy(&text)))
    }

    fn merge(mut self, text: &str) -> Self {
        let mut section = "";
        for line in text.lines().map(str::trim).filter(|line| !line.starts_with(['#', ';'])) {
            if let Some(name) = line.strip_circumfix('[', ']') {
                section = name.trim();
            } else if let Some((name, value)) = line.split_once('=') {
                self.0.entry(section.to_owned()).or_default().insert(name.trim().into(), value.trim().into());
            }
        }
        self
    }

    fn value(&self, section: &str, name: &str) -> Option<&str> {
        self.0.get(section)?.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }

    /// The names of the domains in use.
    fn domains(&self) -> impl Iterator<Item = &str> {
        self.0.keys().filter_map(|section| {
            let name = section.strip_prefix("domain/")?;
            let is_listed = split_list(self.value("sssd", "domains")).any(|listed| listed == name);
            let enabled = self.value(section, "enabled").map(|value| value.eq_ignore_ascii_case("true"));
            enabled.unwrap_or(is_listed).then_some(name)
        })
    }

    fn joined_section(&self) -> Option<&str> {
        self.domains().find(|name| self.value(&format!("domain/{name}"), "id_provider") == Some("ad"))
    }

    fn joined_value(&self, name: &str) -> Option<&str> {
        self.value(&format!("domain/{}", self.joined_section()?), name)
    }

    pub(crate) fn joined_domain(&self) -> Option<&str> {
        self.joined_value("ad_domain").or(self.joined_section())
    }

    pub(crate) fn keytab(&self) -> &str {
        self.joined_value("krb5_keytab").unwrap_or("/etc/krb5.keytab")
    }

    /// Whether SSSD compares a password with the cached one at all (`sysdb_cache_auth`). Times are in seconds since 1970.
    fn allows_cached_logon(&self, domain: &str, last_online: u64, now: u64) -> bool {
        let caches = self.value(&format!("domain/{domain}"), "cache_credentials");
        let days =
            self.value("pam", "offline_credentials_expiration").and_then(|days| days.parse::<u32>().ok());
        let is_expired =
            days.is_some_and(|days| days > 0 && now.saturating_sub(last_online) > u64::from(days) * 86_400);
        caches.is_some_and(|value| value.eq_ignore_ascii_case("true")) && !is_expired
    }

    pub(crate) fn servers(&self) -> Vec<String> {
        let first = split_list(self.joined_value("ad_server").or(Some(SRV_PLACEHOLDER)));
        first.chain(split_list(self.joined_value("ad_backup_server"))).map(str::to_owned).collect()
    }
}

fn split_list(value: Option<&str>) -> impl Iterator<Item = &str> {
    value.unwrap_or_default().split(',').map(str::trim).filter(|item| !item.is_empty())
}

/// SSSD's databases. The one for time stamps holds none of the attributes that change here.
#[derive(Default)]
pub(crate) struct SssdCache {
    /// The name of the last search, and the user whose logon it found usable.
    last_found: Option<(String, CachedUser)>,
}

struct CachedUser {
    database: PathBuf,
    entry: ClientEntry,
    is_usable: bool,
}

impl SssdCache {
    /// SSSD itself resolves the name, in whatever form it accepts. So no name reaches a filter.
    fn find_user(user: &str) -> io::Result<Option<CachedUser>> {
        const EXIT_NOT_FOUND: i32 = 2;
        let account = tool::run(tool::command("getent").args(["--service=sss", "--", "passwd", user]), "")?;
        if account.exit_code == EXIT_NOT_FOUND {
            return Ok(None);
        }
        let uid = account.checked_stdout()?.split(':').nth(2).and_then(|uid| uid.parse::<u32>().ok());
        let uid = uid.ok_or_else(|| io::Error::other("getent printed no user id"))?;
        let filter = format!(
            "(&(objectCategory=user)(uidNumber={uid})(|({HASH_ATTRIBUTE}=*)({LAST_ONLINE_ATTRIBUTE}=*)))"
        );
        let config = SssdConfig::load();
        let now = LinuxPlatform.now()?.calendar;
        let mut found = Vec::new();
        for domain in config.domains() {
            let database = Path::new("/var/lib/sss/db").join(format!("cache_{domain}.ldb"));
            if database.try_exists()? {
                let mut search = tool::command("ldbsearch");
                search.arg("-H").arg(&database).args([
                    "-b",
                    "cn=sysdb",
                    &filter,
                    "uniqueID",
                    HASH_ATTRIBUTE,
                    LAST_ONLINE_ATTRIBUTE,
                ]);
                let entries = ldif::parse_entries(tool::run(&mut search, "")?.checked_stdout()?);
                found.extend(entries.into_iter().map(|entry| {
                    let last_online =
                        entry.text(LAST_ONLINE_ATTRIBUTE).and_then(|time| time.parse().ok()).unwrap_or(0);
                    let is_usable = entry.text(HASH_ATTRIBUTE).is_some()
                        && config.allows_cached_logon(domain, last_online, now);
                    CachedUser { database: database.clone(), entry, is_usable }
                }));
            }
        }
        if found.len() > 1 {
            return Err(io::Error::other(format!(
                "several cached users have the id {uid}; give each a unique one"
            )));
        }
        Ok(found.pop())
    }

    /// `lastOnlineAuth` stays, so that SSSD's limit on the age of a cached logon still holds.
    fn write_password(database: &Path, entry: &ClientEntry, password: &str) -> io::Result<()> {
        let dn = ldif::encode_line("dn", &entry.dn);
        let now = LinuxPlatform.now()?.calendar;
        // Deleting the old value fails if SSSD has removed or changed it since the search.
        let old =
            Zeroizing::new(ldif::encode_line(HASH_ATTRIBUTE, entry.text(HASH_ATTRIBUTE).unwrap_or_default()));
        let new = Zeroizing::new(ldif::encode_line(HASH_ATTRIBUTE, &*new_hash(password)?));
        let change = Zeroizing::new(format!(
            "{dn}changetype: modify\ndelete: {HASH_ATTRIBUTE}\n{}-\nadd: {HASH_ATTRIBUTE}\n{}-\n\
             replace: lastCachedPasswordChange\nlastCachedPasswordChange: {now}\n-\n\
             replace: failedLoginAttempts\nfailedLoginAttempts: 0\n",
            *old, *new
        ));
        let output = tool::run(tool::command("ldbmodify").arg("-H").arg(database), &change)?;
        // Its errors may quote the hashes.
        match output.exit_code {
            0 => Ok(()),
            code => Err(io::Error::other(format!(
                "ldbmodify ended with {code} on {}; check the free space",
                database.display()
            ))),
        }
    }
}

fn new_hash(password: &str) -> io::Result<Zeroizing<String>> {
    let mut salt = [0; 12];
    LinuxPlatform.fill_random(&mut salt)?;
    sha512_crypt(password, &salt)
}

/// SHA-512 crypt as SSSD writes it: 16 characters of salt, and the default rounds, which it does not name.
fn sha512_crypt(password: &str, salt: &[u8; 12]) -> io::Result<Zeroizing<String>> {
    let hash = ShaCrypt::SHA512.hash_password_with_salt(password.as_bytes(), salt);
    let hash =
        Zeroizing::new(String::from(hash.map_err(|_| io::Error::other("the password could not be hashed"))?));
    Ok(Zeroizing::new(hash.replacen("$rounds=5000$", "$", 1)))
}

impl CachedLogons for SssdCache {
    fn find(&mut self, user: &str) -> Result<CachedLogon, LogonError> {
        self.last_found = None;
        let found = Self::find_user(user)
            .map_err(|error| LogonError(format!("cannot read SSSD's cache: {error}")))?;
        let Some(found) = found else { return Ok(CachedLogon::Unknown) };
        if !found.is_usable {
            return Ok(CachedLogon::Unusable);
        }
        let guid = found.entry.text("uniqueID").and_then(|guid| guid.parse().ok());
        self.last_found = Some((user.to_owned(), found));
        guid.map(CachedLogon::Usable)
            .ok_or_else(|| LogonError("SSSD has cached no objectGUID; use id_provider = ad".to_owned()))
    }

    /// Changes the very entry whose GUID the response was checked against.
    fn replace(&mut self, user: &str, password: &str) -> Result<(), LogonError> {
        let found = self.last_found.take().filter(|(name, ..)| name == user);
        let (_, CachedUser { database, entry, .. }) =
            found.ok_or_else(|| LogonError("the user has no cached logon".to_owned()))?;
        Self::write_password(&database, &entry, password)
            .map_err(|error| LogonError(format!("cannot write SSSD's cache: {error}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_equals_that_of_openssl_passwd() {
        assert_eq!(
            *sha512_crypt("Hello world!", &[0; 12]).unwrap(),
            "$6$................$xGFjj2cXuwcCKImw6sgKTCu52/t51iH0Som.28NKkglG2v4bOGyJFmQn75IYE37rYLxRhtcPUcd8iMpbCgCWI."
        );
    }

    #[test]
    fn the_joined_domain_is_one_in_use_and_a_snippet_overrides_the_main_file() {
        let main = "[sssd]\ndomains = local, corp\n[domain/before]\nid_provider = ad\n[domain/local]\nid_provider = ldap\n\
                    [domain/corp]\nid_provider=ad\nad_server = dc0\n# krb5_keytab = no\n";
        let config = SssdConfig::default()
            .merge(main)
            .merge("[domain/corp]\nad_server = dc1, _srv_\nad_backup_server = dc2");
        assert_eq!((config.joined_domain(), config.keytab()), (Some("corp"), "/etc/krb5.keytab"));
        assert_eq!(config.servers(), ["dc1", SRV_PLACEHOLDER, "dc2"]);
        assert_eq!(SssdConfig::default().servers(), [SRV_PLACEHOLDER]);
    }
}
