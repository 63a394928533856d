//! Runs a real OpenLDAP or 389 server with the test users of `ops/rig/ldap.sh`, and acts on it as root.

use crate::connections::{self, BASE};
use crate::logons::{Logon, LogonServer, Situation};
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::Directory;
use std::net::Ipv4Addr;
use std::process::{Output, Stdio};
use std::sync::Arc;
use std::time::Duration;
use tempfile::TempDir;
use tokio::process::Command;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/ldap.sh");
const PORT: u16 = 3636;
const CONSUMER_PORT: u16 = 3638;

/// It is stopped by its pid file when this value is dropped.
pub(crate) struct LdapServer {
    pub(crate) kind: DirectoryKind,
    pub(crate) address: Ipv4Addr,
    port: u16,
    folder: TempDir,
}

impl LdapServer {
    /// The access account has no rights yet.
    pub(crate) async fn start(kind: DirectoryKind, address: Ipv4Addr) -> Self {
        Self::start_with(kind, address, PORT, &[]).await
    }

    /// OpenLDAP with the configuration of Debian's package, which has no ppolicy.
    pub(crate) async fn start_debian(address: Ipv4Addr) -> Self {
        Self::start_with(DirectoryKind::Openldap, address, PORT, &[("RIG_KIND", "debian")]).await
    }

    async fn start_with(
        kind: DirectoryKind,
        address: Ipv4Addr,
        port: u16,
        environment: &[(&str, &str)],
    ) -> Self {
        let this = Self { kind, address, port, folder: tempfile::tempdir().unwrap() };
        let mut command = this.script("up");
        command.envs(environment.iter().copied());
        run(command.into()).await;
        this
    }

    /// The states that an account can have under the rig's password policy.
    pub(crate) fn situations(&self) -> Vec<Situation> {
        let lock = if self.port == CONSUMER_PORT { Situation::LockedAtConsumer } else { Situation::Locked };
        let mut situations = vec![Situation::Ordinary, lock];
        situations.extend(self.either(
            vec![
                Situation::Disabled { attribute: "pwdAccountLockedTime", value: "000001010000Z" },
                Situation::ExpiredAccount {
                    attribute: "pwdEndTime",
                    past: "20200101000000Z",
                    future: "20990101000000Z",
                },
                Situation::ExpiredPassword { attribute: "pwdChangedTime" },
            ],
            vec![
                Situation::Disabled { attribute: "nsAccountLock", value: "true" },
                Situation::ExpiredPassword { attribute: "passwordExpirationTime" },
            ],
        ));
        situations
    }

    pub(crate) async fn delegate(&self) -> Arc<dyn Directory> {
        run(self.script("delegate").into()).await;
        connections::open(&self.settings())
    }

    pub(crate) fn settings(&self) -> LdapsSettings {
        let authority = std::fs::read_to_string(self.folder.path().join("ca.crt")).unwrap();
        let url = format!("ldaps://{}:{}", self.address, self.port);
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
        let mut command = Command::new("ldapadd");
        // Without the control, OpenLDAP lets nobody write the date of a password.
        command.args(["-Q", "-Y", "EXTERNAL", "-e", "relax", "-H", &self.socket_url(), "-f"]).arg(file);
        run(command).await;
    }

    fn socket_url(&self) -> String {
        format!("ldapi://{}", self.folder.path().join("ldapi").display().to_string().replace('/', "%2F"))
    }

    /// Identifies the last replicated change of a user.
    async fn entry_csn(&self, account: &str) -> Vec<u8> {
        let mut command = Command::new("ldapsearch");
        command.args([
            "-Q",
            "-Y",
            "EXTERNAL",
            "-LLL",
            "-H",
            &self.socket_url(),
            "-b",
            &person(account),
            "entryCSN",
        ]);
        run(command).await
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
        let output = self.bind(user, password).await;
        match output.status.code() {
            Some(0) => true,
            Some(19 | 49 | 53) => false,
            other => panic!("{other:?}: {}", String::from_utf8_lossy(&output.stderr)),
        }
    }

    async fn bind(&self, user: &str, password: &str) -> Output {
        let file = self.folder.path().join("password");
        std::fs::write(&file, password).unwrap();
        let mut command = Command::new("ldapwhoami");
        command
            .args(["-x", "-e", "ppolicy", "-H", &self.settings().servers[0], "-D", &person(user), "-y"])
            .arg(file);
        command.env("LDAPTLS_CACERT", self.folder.path().join("ca.crt")).output().await.unwrap()
    }

    fn script(&self, verb: &str) -> std::process::Command {
        let mut command = std::process::Command::new(SCRIPT);
        command.arg(verb).arg(self.folder.path()).stdin(Stdio::null());
        command
            .env("RIG_KIND", self.kind.name())
            .env("RIG_LISTEN", format!("{}:{}", self.address, self.port));
        command
    }
}

impl Drop for LdapServer {
    fn drop(&mut self) {
        // A failed test has a message of its own.
        self.script("down").output().ok();
    }
}

impl LogonServer for LdapServer {
    async fn logon(&self, account: &str, password: &str) -> Logon {
        Logon::from_output(&self.bind(account, password).await)
    }

    async fn set_attribute(&self, account: &str, attribute: &str, value: &str) {
        self.replace(&person(account), attribute, value).await;
    }
}

/// Two OpenLDAP servers with the delegated rights. Users log on at the consumer, which is read-only and sends no referrals.
pub(crate) struct ReplicatedLdap {
    pub(crate) consumer: LdapServer,
    pub(crate) provider: LdapServer,
}

impl ReplicatedLdap {
    pub(crate) async fn start(address: Ipv4Addr) -> Self {
        let kind = DirectoryKind::Openldap;
        let provider = LdapServer::start(kind, address).await;
        let environment = [("RIG_PROVIDER", provider.folder.path().to_str().unwrap())];
        let consumer = LdapServer::start_with(kind, address, CONSUMER_PORT, &environment).await;
        provider.delegate().await;
        consumer.delegate().await;
        Self { consumer, provider }
    }

    /// Restarts the consumer after removing the socket through which it replicates.
    pub(crate) async fn interrupt_replication(&self) {
        run(self.consumer.script("down").into()).await;
        std::fs::remove_file(self.provider.folder.path().join("ldapi")).unwrap();
        run(self.consumer.script("up").into()).await;
    }
}

impl LogonServer for ReplicatedLdap {
    async fn logon(&self, account: &str, password: &str) -> Logon {
        self.consumer.logon(account, password).await
    }

    async fn set_attribute(&self, account: &str, attribute: &str, value: &str) {
        self.provider.set_attribute(account, attribute, value).await;
    }

    async fn wait_for_replication(&self, account: &str) {
        let replicated = async {
            while self.consumer.entry_csn(account).await != self.provider.entry_csn(account).await {}
        };
        tokio::time::timeout(Duration::from_secs(60), replicated).await.unwrap();
    }
}

pub(crate) fn person(account: &str) -> String {
    format!("uid={account},ou=People,{BASE}")
}

async fn run(mut command: Command) -> Vec<u8> {
    let output = command.output().await.unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}
