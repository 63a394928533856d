//! OpenLDAP with ppolicy (`ops/rig/ldap.sh`).

use std::path::{Path, PathBuf};

use tokio::process::Command;

use super::RigError;
use super::command_line;
use super::script::Script;

/// The naming context.
pub const BASE: &str = "dc=ldap,dc=example,dc=test";
/// The access account.
pub const SERVICE_ACCOUNT: &str = "uid=svc-sspr,ou=Svc,dc=ldap,dc=example,dc=test";
/// Its password.
pub const SERVICE_PASSWORD: &str = "Svc-Passw0rd-sspr1";

const ADMINISTRATOR: (&str, &str) = ("uid=admin,ou=Svc,dc=ldap,dc=example,dc=test", "Adm1n-Passw0rd-rig1");

/// An OpenLDAP server; it stops when dropped.
#[derive(Debug)]
pub struct LdapServer {
    script: Script,
    host: &'static str,
    port: u16,
}

impl LdapServer {
    /// Starts it on 127.0.0.1 with its files in `dir`: StartTLS at `port`, LDAPS at the next one. The access account has the rights of
    /// the delegation script.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn start(dir: &Path, port: u16) -> Result<Self, RigError> {
        Self::start_at(dir, "127.0.0.1", port).await
    }

    /// As [`Self::start`], at another IPv4 address.
    ///
    /// # Errors
    /// As [`Self::start`].
    pub async fn start_at(dir: &Path, host: &'static str, port: u16) -> Result<Self, RigError> {
        let settings =
            vec![("RIG_KIND", "openldap".to_owned()), ("RIG_LISTEN", format!("{host}:{}", port + 1))];
        let server = Self { script: Script::new("ldap.sh", dir, settings), host, port };
        server.resume().await?;
        server.script.run("delegate").await?;
        Ok(server)
    }

    /// Its address for LDAPS.
    pub fn url(&self) -> String {
        format!("ldaps://{}:{}", self.host, self.port + 1)
    }

    /// Its address for StartTLS.
    pub fn start_tls_url(&self) -> String {
        format!("ldap://{}:{}", self.host, self.port)
    }

    /// The certificate of its CA, a PEM file.
    pub fn ca_file(&self) -> PathBuf {
        self.script.dir().join("ca.crt")
    }

    /// Whether a user of `ou=People` can bind with this password.
    ///
    /// # Errors
    /// [`RigError::Failed`] unless the server accepts or refuses the password.
    pub async fn bind_works(&self, user: &str, password: &str) -> Result<bool, RigError> {
        match self.run(("ldapwhoami", &[]), (&format!("uid={user},ou=People,{BASE}"), password), None).await {
            Err(RigError::Failed { output, .. }) if output.contains("Invalid credentials") => Ok(false),
            other => other.map(|_| true),
        }
    }

    /// Whether the server demands a new password of a user of `ou=People`.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the server's refusal.
    pub async fn must_change(&self, user: &str) -> Result<bool, RigError> {
        let search = ["-LLL", "-b", BASE, &format!("(&(uid={user})(pwdReset=TRUE))"), "1.1"];
        Ok(self.run(("ldapsearch", &search), ADMINISTRATOR, None).await?.contains("dn:"))
    }

    /// Applies changes in LDIF as an administrator.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the server's refusal.
    pub async fn modify(&self, ldif: &str) -> Result<(), RigError> {
        self.run(("ldapmodify", &[]), ADMINISTRATOR, Some(ldif)).await.map(drop)
    }

    /// Applies the lines of one LDIF modification to the settings of its database.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the server's refusal.
    pub async fn configure(&self, change: &str) -> Result<(), RigError> {
        let socket = self.script.dir().join("ldapi").display().to_string().replace('/', "%2F");
        let mut command = Command::new("ldapmodify");
        command.args(["-Q", "-Y", "EXTERNAL", "-H", &format!("ldapi://{socket}")]);
        let ldif = format!("dn: olcDatabase={{1}}mdb,cn=config\nchangetype: modify\n{change}\n");
        command_line::run(command, "ldapmodify", Some(ldif.as_str())).await.map(drop)
    }

    async fn run(
        &self,
        (tool, arguments): (&str, &[&str]),
        (dn, password): (&str, &str),
        input: Option<&str>,
    ) -> Result<String, RigError> {
        let mut command = Command::new(tool);
        command
            .args(["-x", "-H", &self.url(), "-D", dn, "-w", password])
            .args(arguments)
            .env("LDAPTLS_CACERT", self.ca_file());
        command_line::run(command, tool, input).await
    }

    /// Starts it again, with its data.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn resume(&self) -> Result<(), RigError> {
        self.script.run("up").await
    }

    /// # Errors
    /// [`RigError::Failed`] when a process is left.
    pub async fn stop(&self) -> Result<(), RigError> {
        self.script.run("down").await
    }
}

impl Drop for LdapServer {
    fn drop(&mut self) {
        // A drop has no caller to report an error to.
        let _ = self.script.run_blocking("down");
    }
}
