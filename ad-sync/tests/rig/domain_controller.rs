//! Runs a real Samba domain controller with the test users of `ops/rig/samba.sh`, and acts on it as its administrator.

use crate::logons::{Logon, LogonServer};
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::{Output, Stdio};
use tempfile::TempDir;
use tokio::io::AsyncWriteExt as _;
use tokio::process::Command;

/// The extended right User-Change-Password.
const CHANGE_PASSWORD: &str = "ab721a53-1e2f-11d0-9819-00aa0040529b";
pub(crate) const BASE: &str = "DC=corp,DC=example,DC=test";
pub(crate) const DOMAIN: &str = "corp.example.test";
/// This account may reset passwords, unlock accounts and write `comment` below `OU=People`, and nothing else.
pub(crate) const SERVICE_ACCOUNT: &str = "svc-sspr";
pub(crate) const ADMINISTRATOR: (&str, &str) = ("Administrator", "Adm1n-Passw0rd-rig1");
const CROWD: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/crowd.py");
const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/samba.sh");

/// A running domain controller. It is stopped by its pid file when this value is dropped.
pub(crate) struct DomainController {
    folder: TempDir,
    address: Ipv4Addr,
    /// More environment variables for the script.
    environment: Vec<(&'static str, String)>,
}

impl DomainController {
    /// Restores the prepared domain and starts it, for tests that use it by address. Panics with the script's message
    /// when a package is missing or the test does not run as root.
    pub(crate) async fn start(address: Ipv4Addr) -> Self {
        Self::started(address, vec![("RIG_MADE_AT", "127.0.0.11".to_owned())]).await
    }

    /// The same with its own address in DNS, so that other controllers can join.
    pub(crate) async fn start_first(address: Ipv4Addr) -> Self {
        Self::started(address, Vec::new()).await
    }

    async fn started(address: Ipv4Addr, environment: Vec<(&'static str, String)>) -> Self {
        let this = Self { folder: tempfile::tempdir().unwrap(), address, environment };
        this.run("restore").await;
        this.run("up").await;
        this
    }

    /// Starts a second controller, `dc2`, in the domain of this one, `dc1`.
    pub(crate) async fn join(&self, address: Ipv4Addr) -> Self {
        let environment = vec![
            ("RIG_DC_NAME", "dc2".to_owned()),
            ("RIG_FIRST_DC", self.directory().display().to_string()),
            ("RIG_FIRST_DC_IP", self.address.to_string()),
        ];
        let second = Self { folder: tempfile::tempdir().unwrap(), address, environment };
        second.run("join").await;
        second
    }

    pub(crate) async fn stop(&self) {
        self.run("down").await;
    }

    /// Kills it without a shutdown, as a power failure does.
    pub(crate) async fn kill(&self) {
        self.run("kill").await;
    }

    pub(crate) async fn resume(&self) {
        self.run("up").await;
    }

    pub(crate) fn url(&self) -> String {
        format!("ldaps://{}", self.address)
    }

    /// The PEM file of the CA that signed the controller's certificate.
    pub(crate) fn ca_file(&self) -> PathBuf {
        self.directory().join("tls/ca.crt")
    }

    /// Whether the user can bind with this password.
    pub(crate) async fn bind_works(&self, user: &str, password: &str) -> bool {
        let output = self.ldap("ldapsearch", (user, password), &["-s", "base", "-b", BASE, "dn"]).await;
        match output.status.code() {
            Some(0) => true,
            Some(49) => false,
            other => panic!("{other:?}: {}", String::from_utf8_lossy(&output.stderr)),
        }
    }

    /// The values of a user's attribute, as in LDIF.
    pub(crate) async fn attribute(&self, user: &str, name: &str) -> Vec<String> {
        self.values(BASE, &format!("(sAMAccountName={user})"), name).await
    }

    /// The values of an attribute of all matching objects below `base`.
    pub(crate) async fn values(&self, base: &str, filter: &str, name: &str) -> Vec<String> {
        let question = ["-LLL", "-o", "ldif-wrap=no", "-b", base, filter, name];
        let output = self.ldap("ldapsearch", ADMINISTRATOR, &question).await;
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let text = String::from_utf8(output.stdout).unwrap();
        // LDIF writes a value that is not plain text in base64, after two colons.
        let value = |line: &str| {
            Some(line.strip_prefix(name)?.strip_prefix(':')?.trim_start_matches([':', ' ']).to_owned())
        };
        text.lines().filter_map(value).collect()
    }

    /// Applies LDIF as the administrator.
    pub(crate) async fn modify(&self, ldif: &str) {
        let file = self.folder.path().join("change.ldif");
        std::fs::write(&file, ldif).unwrap();
        let output = self.ldap("ldapmodify", ADMINISTRATOR, &["-f", file.to_str().unwrap()]).await;
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    /// Adds `count` users below `OU=Crowd` (`ops/rig/crowd.py`).
    pub(crate) async fn crowd(&self, count: u32) {
        let mut command = Command::new(CROWD);
        command.arg(count.to_string()).arg(self.directory());
        let output = command.output().await.unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    /// Protects an object as the domain does with administrators: it inherits no rights, and only administrators have
    /// any.
    pub(crate) async fn protect(&self, dn: &str) {
        let sddl = format!(
            "O:DAG:DAD:PAI(A;;RPWPCRCCDCLCLORCWOWDSDDTSW;;;DA)(A;;RPLCLORC;;;AU)(OA;;CR;{CHANGE_PASSWORD};;WD)"
        );
        let ldif = format!(
            "dn: {dn}\nchangetype: modify\nreplace: nTSecurityDescriptor\nnTSecurityDescriptor: {sddl}\n-\n\
             replace: adminCount\nadminCount: 1\n"
        );
        let file = self.folder.path().join("protect.ldif");
        std::fs::write(&file, ldif).unwrap();
        self.tool("ldbmodify", &["-H", &self.database(), file.to_str().unwrap()]).await;
    }

    /// Does what the check box *User cannot change password* does.
    pub(crate) async fn forbid_password_change(&self, dn: &str) {
        let object = format!("--objectdn={dn}");
        let sddl = format!("--sddl=(OD;;CR;{CHANGE_PASSWORD};;WD)(OD;;CR;{CHANGE_PASSWORD};;PS)");
        self.tool("samba-tool", &["dsacl", "set", "-H", &self.database(), &object, &sddl]).await;
    }

    /// Runs a shell script on the controller's database.
    pub(crate) async fn run_script(&self, file: &str) {
        let settings = format!("--configfile={}", self.directory().join("etc/smb.conf").display());
        let mut command = Command::new("sh");
        command.arg(file).arg(settings).env("H", self.database());
        let output = command.output().await.unwrap();
        assert!(output.status.success(), "{file}: {}", String::from_utf8_lossy(&output.stderr));
    }

    pub(crate) fn database(&self) -> String {
        self.directory().join("private/sam.ldb").display().to_string()
    }

    /// Runs one of Samba's tools on this controller.
    pub(crate) async fn tool(&self, tool: &str, arguments: &[&str]) -> String {
        let settings = format!("--configfile={}", self.directory().join("etc/smb.conf").display());
        let output = Command::new(tool).args(arguments).arg(settings).output().await.unwrap();
        assert!(output.status.success(), "{tool}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    fn directory(&self) -> PathBuf {
        self.folder.path().join("dc")
    }

    pub(crate) async fn ldap(
        &self,
        tool: &str,
        (user, password): (&str, &str),
        arguments: &[&str],
    ) -> Output {
        let mut command = Command::new(tool);
        // The password goes through standard input, so that no process list shows it.
        command.args(["-x", "-o", "nettimeout=10", "-y", "/dev/stdin", "-H", &self.url()]);
        command.args(["-D", &format!("{user}@{DOMAIN}")]).args(arguments);
        command.env("LDAPTLS_CACERT", self.ca_file());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        child.stdin.take().unwrap().write_all(password.as_bytes()).await.unwrap();
        child.wait_with_output().await.unwrap()
    }

    fn script(&self, verb: &str) -> std::process::Command {
        let mut command = std::process::Command::new(SCRIPT);
        command.arg(verb).arg(self.directory()).env("RIG_DC_IP", self.address.to_string());
        command.envs(self.environment.iter().map(|(name, value)| (name, value))).stdin(Stdio::null());
        command
    }

    async fn run(&self, verb: &str) {
        let command = self.script(verb);
        let output = Command::from(command).output().await.unwrap();
        assert!(output.status.success(), "samba.sh {verb}: {}", String::from_utf8_lossy(&output.stderr));
    }
}

impl LogonServer for DomainController {
    async fn logon(&self, account: &str, password: &str) -> Logon {
        Logon::from_output(
            &self.ldap("ldapsearch", (account, password), &["-s", "base", "-b", "", "dn"]).await,
        )
    }

    async fn set_attribute(&self, account: &str, attribute: &str, value: &str) {
        let change = format!("changetype: modify\nreplace: {attribute}\n{attribute}: {value}");
        self.modify(&format!("dn: CN={account},OU=People,{BASE}\n{change}\n")).await;
    }
}

impl Drop for DomainController {
    fn drop(&mut self) {
        // Ignores errors: the controller may have stopped already, and a failed test has a message of its own.
        self.script("down").output().ok();
    }
}
