//! A real Active Directory domain (`ops/rig/samba.sh`), and queries that bypass the product, such as a bind or the read
//! of an attribute. They use OpenLDAP's command-line tools over verified LDAPS.

use std::fmt;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use tokio::io::AsyncWriteExt;
use tokio::process::Command;

use super::RigError;
use super::script::Script;

/// The base DN of the domain.
pub const BASE: &str = "DC=corp,DC=example,DC=test";
/// The DNS name of the domain.
pub const DOMAIN: &str = "corp.example.test";
/// The service account that has delegated rights on `OU=People` and no others.
pub const SERVICE_ACCOUNT: &str = "svc-sspr";
/// Its password.
pub const SERVICE_PASSWORD: &str = "Svc-Passw0rd-sspr1";
const ADMINISTRATOR: &str = "Administrator";
pub const ADMINISTRATOR_PASSWORD: &str = "Adm1n-Passw0rd-rig1";

/// The result code `invalidCredentials` (RFC 4511, 4.1.9), with which the LDAP tools exit.
const INVALID_CREDENTIALS: i32 = 49;

/// The initial password of a seeded user.
pub fn seeded_password(user: &str) -> String {
    format!("Start-Passw0rd-{user}1")
}

/// How the domain answered a simple bind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Bind {
    /// The password is the right one, and the account may sign in.
    Accepted,
    /// Refused, with Active Directory's code in hex: 52e wrong password or no such user, 533 disabled, 773 must
    /// change the password, 775 locked.
    Refused(String),
}

/// What a controller does beyond the default.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// More lines for the section `[global]` of `smb.conf`.
    pub settings: Vec<String>,
    /// Whether it also serves SMB, which takes longer to start.
    pub smb: bool,
}

/// A running, freshly seeded domain; it stops when dropped.
pub struct Samba {
    script: Script,
    address: Ipv4Addr,
}

impl fmt::Debug for Samba {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Samba({} in {})", self.address, self.script.dir().display())
    }
}

impl Samba {
    /// The address of the domain controller that most tests use.
    pub const ADDRESS: Ipv4Addr = Ipv4Addr::new(127, 0, 0, 11);

    /// Puts the seeded domain in `dir`, starts it on `address` (in 127.0.0.0/8) and waits until it answers.
    /// Domains on different addresses run side by side. The first call on a machine also makes the domain.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output: not root, a package missing, the address taken.
    pub async fn start(dir: &Path, address: Ipv4Addr) -> Result<Self, RigError> {
        Self::start_with(dir, address, &Options::default()).await
    }

    /// The same with options.
    ///
    /// # Errors
    /// As for [`Samba::start`].
    pub async fn start_with(dir: &Path, address: Ipv4Addr, options: &Options) -> Result<Self, RigError> {
        let samba = Self::stopped(dir, address, options, vec![("RIG_MADE_AT", Self::ADDRESS.to_string())]);
        samba.script.run("restore").await?;
        samba.script.run("up").await?;
        Ok(samba)
    }

    /// A controller that does not run yet. `environment` has more variables for the script.
    pub(super) fn stopped(
        dir: &Path,
        address: Ipv4Addr,
        options: &Options,
        mut environment: Vec<(&'static str, String)>,
    ) -> Self {
        environment.extend([
            ("RIG_DC_IP", address.to_string()),
            ("RIG_SETTINGS", options.settings.join("\n")),
            ("RIG_SMB", if options.smb { "yes" } else { "no" }.to_owned()),
        ]);
        Self { script: Script::new("samba.sh", dir, environment), address }
    }

    /// The address of all its services, also of its name server.
    pub fn address(&self) -> Ipv4Addr {
        self.address
    }

    /// The folder with all its files, such as `etc/smb.conf`, `private/sam.ldb` and `log/`.
    pub fn dir(&self) -> &Path {
        self.script.dir()
    }

    /// The socket at which root speaks LDAP with the rights of the system, without a bind.
    pub fn privileged_socket(&self) -> PathBuf {
        self.dir().join("private/ldap_priv/ldapi")
    }

    /// Where it answers, for the configuration of the product.
    pub fn url(&self) -> String {
        format!("ldaps://{}", self.address)
    }

    /// The PEM file of the CA that issued the domain controller's certificate.
    pub fn ca_file(&self) -> PathBuf {
        self.script.dir().join("tls/ca.crt")
    }

    /// Empties the seeded OUs and the container of the service connection points, and makes the seeded users and groups
    /// again. The service account, the rights and the domain's settings stay as they are.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn reseed(&self) -> Result<(), RigError> {
        self.script.run("reseed").await
    }

    /// Takes the domain controller down, as an outage does; [`Samba::resume`] brings it back with its data.
    ///
    /// # Errors
    /// [`RigError::Failed`] when a process of it is left.
    pub async fn interrupt(&self) -> Result<(), RigError> {
        self.script.run("down").await
    }

    /// Brings the domain controller back.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn resume(&self) -> Result<(), RigError> {
        self.script.run("up").await
    }

    /// Tries a simple bind as `user` (a sAMAccountName).
    ///
    /// # Errors
    /// [`RigError::Failed`] when the domain cannot be queried.
    pub async fn bind(&self, user: &str, password: &str) -> Result<Bind, RigError> {
        let probe = ["-LLL", "-s", "base", "-b", BASE, "dn"];
        match self.ldap("ldapsearch", user, password, &probe, None).await? {
            ToolOutput { code: 0, .. } => Ok(Bind::Accepted),
            ToolOutput { code: INVALID_CREDENTIALS, errors, .. } => Ok(Bind::Refused(refusal(&errors))),
            answer => Err(answer.into_error("a bind")),
        }
    }

    /// Whether `password` signs `user` in.
    ///
    /// # Errors
    /// [`RigError::Failed`] when the domain cannot be queried.
    pub async fn bind_works(&self, user: &str, password: &str) -> Result<bool, RigError> {
        Ok(self.bind(user, password).await? == Bind::Accepted)
    }

    /// The values of an attribute of a user, as the domain's administrator reads them; base64 where the tool
    /// thinks that they are not text.
    ///
    /// # Errors
    /// [`RigError::Failed`] when the domain cannot be queried.
    pub async fn attribute(&self, user: &str, name: &str) -> Result<Vec<String>, RigError> {
        self.search(BASE, "sub", &format!("(sAMAccountName={user})"), name).await
    }

    /// The values of an attribute of the object with that DN, in the same way.
    ///
    /// # Errors
    /// [`RigError::Failed`] when the domain cannot be queried or has no such object.
    pub async fn object_attribute(&self, dn: &str, name: &str) -> Result<Vec<String>, RigError> {
        self.search(dn, "base", "(objectClass=*)", name).await
    }

    /// Every matching object below `base`, read with the rights of a seeded user.
    ///
    /// # Errors
    /// [`RigError::Failed`] when the domain cannot be queried.
    pub async fn objects_as(&self, user: &str, base: &str, filter: &str) -> Result<Vec<Object>, RigError> {
        let question = ["-LLL", "-o", "ldif-wrap=no", "-b", base, filter];
        let answer = self.ldap("ldapsearch", user, &seeded_password(user), &question, None).await?;
        if answer.code != 0 {
            return Err(answer.into_error("a search"));
        }
        Ok(answer.output.split("\n\n").filter(|text| text.starts_with("dn:")).map(Object::of).collect())
    }

    async fn search(
        &self,
        base: &str,
        scope: &str,
        filter: &str,
        name: &str,
    ) -> Result<Vec<String>, RigError> {
        let question = ["-LLL", "-o", "ldif-wrap=no", "-b", base, "-s", scope, filter, name];
        let answer = self.ldap("ldapsearch", ADMINISTRATOR, ADMINISTRATOR_PASSWORD, &question, None).await?;
        if answer.code != 0 {
            return Err(answer.into_error("a search"));
        }
        Ok(ldif_values(&answer.output, name))
    }

    /// Adds the users `crowd1` to `crowdCOUNT` below `OU=Crowd` (`ops/rig/crowd.py`).
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn crowd(&self, count: usize) -> Result<(), RigError> {
        self.crowd_in_units(count, 0).await
    }

    /// The same, divided among this many OUs, each of which is delegated to a group of its own.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn crowd_in_units(&self, count: usize, units: usize) -> Result<(), RigError> {
        let script = Script::new("crowd.py", self.script.dir(), vec![("RIG_UNITS", units.to_string())]);
        script.run(&count.to_string()).await
    }

    /// # Errors
    /// [`RigError::Failed`] with the tool's output.
    pub async fn sid(&self, account: &str) -> Result<String, RigError> {
        let found =
            self.run_on_database("ldbsearch", &[&format!("(sAMAccountName={account})"), "objectSid"]).await?;
        Ok(Object::of(&found).value("objectSid").unwrap_or_default())
    }

    /// # Errors
    /// [`RigError::Failed`] with the tool's output.
    pub async fn add_access_entry(&self, object: &str, sddl: &str) -> Result<(), RigError> {
        self.run_on_database(
            "samba-tool",
            &["dsacl", "set", &format!("--objectdn={object}"), &format!("--sddl={sddl}")],
        )
        .await
        .map(drop)
    }

    async fn run_on_database(&self, tool: &str, arguments: &[&str]) -> Result<String, RigError> {
        let (mut command, dir) = (Command::new(tool), self.dir().display());
        command.args(arguments).args([
            "-H",
            &format!("{dir}/private/sam.ldb"),
            &format!("--configfile={dir}/etc/smb.conf"),
        ]);
        super::command_line::run(command, tool, None).await
    }

    /// The processor time that its processes have taken so far.
    #[must_use]
    pub fn processor_time(&self) -> std::time::Duration {
        let dir = self.dir().display().to_string();
        let ticks = |process: PathBuf| {
            std::fs::read_to_string(process.join("maps")).ok().filter(|maps| maps.contains(&dir))?;
            let stat = std::fs::read_to_string(process.join("stat")).ok()?;
            let times = stat.rsplit_once(") ")?.1.split(' ').skip(11).take(2);
            times.map(|ticks| ticks.parse::<u64>().ok()).sum::<Option<u64>>()
        };
        let processes = std::fs::read_dir("/proc").into_iter().flatten().flatten();
        std::time::Duration::from_millis(
            10 * processes.filter_map(|process| ticks(process.path())).sum::<u64>(),
        )
    }

    /// The names of the users below `base` that match a filter.
    ///
    /// # Errors
    /// [`RigError::Failed`] when the domain cannot be queried.
    pub async fn accounts(&self, base: &str, filter: &str) -> Result<Vec<String>, RigError> {
        let name = "sAMAccountName";
        let question =
            ["-LLL", "-o", "ldif-wrap=no", "-E", "pr=1000/noprompt", "-b", base, "-s", "sub", filter, name];
        let answer = self.ldap("ldapsearch", ADMINISTRATOR, ADMINISTRATOR_PASSWORD, &question, None).await?;
        if answer.code != 0 {
            return Err(answer.into_error("a search"));
        }
        Ok(ldif_values(&answer.output, name))
    }

    /// Applies LDIF change records as the domain's administrator.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the domain controller's error.
    pub async fn modify(&self, ldif: &str) -> Result<(), RigError> {
        let file = tempfile::NamedTempFile::new().map_err(RigError::io("a temporary file"))?;
        std::fs::write(file.path(), ldif).map_err(RigError::io("a temporary file"))?;
        let answer =
            self.ldap("ldapmodify", ADMINISTRATOR, ADMINISTRATOR_PASSWORD, &[], Some(file.path())).await?;
        if answer.code == 0 { Ok(()) } else { Err(answer.into_error("a change")) }
    }

    /// Stops it and proves that none of its processes is left.
    ///
    /// # Errors
    /// [`RigError::Failed`] when a process is left.
    pub async fn stop(self) -> Result<(), RigError> {
        self.script.run("down").await
    }

    pub(super) async fn ldap(
        &self,
        tool: &str,
        user: &str,
        password: &str,
        arguments: &[&str],
        file: Option<&Path>,
    ) -> Result<ToolOutput, RigError> {
        let mut command = Command::new(tool);
        // The password comes by standard input, so that no list of processes shows it.
        command.args(["-x", "-o", "nettimeout=10", "-y", "/dev/stdin", "-H", &self.url()]);
        command.args(["-D", &format!("{user}@{DOMAIN}")]);
        if let Some(file) = file {
            command.arg("-f").arg(file);
        }
        command.args(arguments).env("LDAPTLS_CACERT", self.ca_file());
        ToolOutput::of(command, password).await
    }
}

impl Drop for Samba {
    fn drop(&mut self) {
        // Stopping twice is harmless. An error is ignored: either `stop` has reported it, or the test has already
        // failed.
        let _ = self.script.run_blocking("down");
    }
}

/// An object from a single search, so that all its attributes are from the same moment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Object(String);

impl Object {
    /// An object in LDIF with unfolded lines.
    pub fn of(ldif: &str) -> Self {
        Self(ldif.to_owned())
    }

    /// The values of an attribute, sorted.
    pub fn values(&self, name: &str) -> Vec<String> {
        let mut values = ldif_values(&self.0, name);
        values.sort();
        values
    }

    /// The value of an attribute; `None` unless it has exactly one.
    pub fn value(&self, name: &str) -> Option<String> {
        let mut values = self.values(name);
        let last = values.pop();
        last.filter(|_| values.is_empty())
    }
}

/// How a tool ended, and what it printed.
pub(super) struct ToolOutput {
    pub(super) code: i32,
    pub(super) output: String,
    pub(super) errors: String,
}

impl ToolOutput {
    /// Runs a tool with this standard input.
    pub(super) async fn of(mut command: Command, input: &str) -> Result<Self, RigError> {
        let tool = command.as_std().get_program().display().to_string();
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let mut child = command.spawn().map_err(RigError::io(&tool))?;
        if let Some(mut pipe) = child.stdin.take() {
            pipe.write_all(input.as_bytes()).await.map_err(RigError::io(&tool))?;
        }
        let output = child.wait_with_output().await.map_err(RigError::io(&tool))?;
        Ok(Self {
            code: output.status.code().unwrap_or(-1),
            output: String::from_utf8_lossy(&output.stdout).into_owned(),
            errors: String::from_utf8_lossy(&output.stderr).into_owned(),
        })
    }

    fn into_error(self, what: &str) -> RigError {
        RigError::Failed { what: what.to_owned(), output: self.errors }
    }
}

/// The code behind `data` in a refusal like `80090308: LdapErr: DSID-0C0903A9, comment: ..., data 52e, v1db1`.
fn refusal(text: &str) -> String {
    let code = text.split("data ").nth(1).and_then(|rest| rest.split([',', ' ', '\n']).next());
    code.unwrap_or_default().to_owned()
}

/// The values of `name` in LDIF with unfolded lines (RFC 2849).
fn ldif_values(ldif: &str, name: &str) -> Vec<String> {
    let value = |line: &str| {
        let rest = line.strip_prefix(name)?.strip_prefix(':')?;
        Some(rest.trim_start_matches(':').trim_start().to_owned())
    };
    ldif.lines().filter_map(value).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_code_of_a_refused_bind_is_read_from_the_servers_text() {
        let text = "ldap_bind: Invalid credentials (49)\n\tadditional info: 80090308: LdapErr: DSID-0C0903A9, \
                    comment: AcceptSecurityContext error, data 775, v1db1\n";
        assert_eq!(refusal(text), "775");
        assert_eq!(refusal("something else"), "");
    }

    #[test]
    fn values_are_read_from_ldif_as_text_or_as_base64() {
        let ldif = "dn: CN=a\ncomment: one: two\ncommentary: no\ncomment:: AAEC\n";
        assert_eq!(ldif_values(ldif, "comment"), ["one: two", "AAEC"]);
    }
}
