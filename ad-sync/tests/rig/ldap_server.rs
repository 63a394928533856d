//! Runs a real OpenLDAP or 389 server with the test users of `ops/rig/ldap.sh`, and acts on it as root.

use crate::connections::{self, BASE};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::Directory;
use std::net::Ipv4Addr;
use std::process::Stdio;
use std::sync::Arc;
use tempfile::TempDir;
use tokio::process::Command;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/ldap.sh");

/// It is stopped by its pid file when this value is dropped.
pub(crate) struct LdapServer {
    pub(crate) kind: DirectoryKind,
    pub(crate) address: Ipv4Addr,
    folder: TempDir,
}

impl LdapServer {
    /// The access account has no rights yet.
    pub(crate) async fn start(kind: DirectoryKind, address: Ipv4Addr) -> Self {
        let this = Self { kind, address, folder: tempfile::tempdir().unwrap() };
        run(this.script("up").into()).await;
        this
    }

    pub(crate) async fn delegate(&self) -> Arc<dyn Directory> {
        run(self.script("delegate").into()).await;
        connections::open(&self.settings())
    }

    pub(crate) fn settings(&self) -> LdapsSettings {
        let authority = std::fs::read_to_string(self.folder.path().join("ca.crt")).unwrap();
        let url = format!("ldaps://{}:3636", self.address);
        let account = format!("uid=svc-sspr,ou=Svc,{BASE}");
        connections::settings(self.kind, url, authority, account)
    }

    /// The first on OpenLDAP, the second on 389.
    pub(crate) fn either<T>(&self, openldap: T, ds389: T) -> T {
        if self.kind == DirectoryKind::Openldap { openldap } else { ds389 }
    }

    /// Applies LDIF. A record without a change type adds an entry.
    pub(crate) async fn modify(&self, ldif: &str) {
        let file = self.folder.path().join("change.ldif");
        std::fs::write(&file, ldif).unwrap();
        let socket = self.folder.path().join("ldapi").display().to_string().replace('/', "%2F");
        let mut command = Command::new("ldapadd");
        // Without the control, OpenLDAP lets nobody write the date of a password.
        command
            .args(["-Q", "-Y", "EXTERNAL", "-e", "relax", "-H", &format!("ldapi://{socket}"), "-f"])
            .arg(file);
        run(command).await;
    }

    pub(crate) async fn replace(&self, dn: &str, attribute: &str, value: &str) {
        self.modify(&format!("dn: {dn}\nchangetype: modify\nreplace: {attribute}\n{attribute}: {value}\n"))
            .await;
    }

    /// Denies everybody but root this attribute of one entry.
    pub(crate) async fn hide(&self, dn: &str, attribute: &str) {
        self.modify(&self.either(
            format!(
                "dn: olcDatabase={{1}}mdb,cn=config\nchangetype: modify\nadd: olcAccess\n\
                 olcAccess: {{0}}to dn.base=\"{dn}\" attrs={attribute} by * none\n"
            ),
            format!(
                "dn: {dn}\nchangetype: modify\nadd: aci\n\
                 aci: (targetattr=\"{attribute}\")(version 3.0; acl \"hide\"; deny (all) userdn=\"ldap:///anyone\";)\n"
            ),
        ))
        .await;
    }

    /// Changes the default password policy. `attributes` has the setting's name on OpenLDAP and on 389.
    pub(crate) async fn set_policy(&self, attributes: (&str, &str), value: &str) {
        let default = format!("cn=default,ou=Policies,{BASE}");
        self.replace(self.either(&default, "cn=config"), self.either(attributes.0, attributes.1), value)
            .await;
    }

    /// Whether a user of `ou=People` can bind, as another client than ours finds it.
    pub(crate) async fn bind_works(&self, user: &str, password: &str) -> bool {
        let file = self.folder.path().join("password");
        std::fs::write(&file, password).unwrap();
        let mut command = Command::new("ldapwhoami");
        command.args(["-x", "-H", &self.settings().servers[0], "-D", &person(user), "-y"]).arg(file);
        let output = command.env("LDAPTLS_CACERT", self.folder.path().join("ca.crt")).output().await.unwrap();
        match output.status.code() {
            Some(0) => true,
            Some(19 | 49 | 53) => false,
            other => panic!("{other:?}: {}", String::from_utf8_lossy(&output.stderr)),
        }
    }

    fn script(&self, verb: &str) -> std::process::Command {
        let mut command = std::process::Command::new(SCRIPT);
        command.arg(verb).arg(self.folder.path()).stdin(Stdio::null());
        command.env("RIG_KIND", self.kind.name()).env("RIG_LISTEN", format!("{}:3636", self.address));
        command
    }
}

impl Drop for LdapServer {
    fn drop(&mut self) {
        // A failed test has a message of its own.
        self.script("down").output().ok();
    }
}

pub(crate) fn person(account: &str) -> String {
    format!("uid={account},ou=People,{BASE}")
}

async fn run(mut command: Command) {
    let output = command.output().await.unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
}
