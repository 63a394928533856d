//! A user changes their own password at a controller, in each of the ways that bypass the product.

use std::io::Write as _;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use tempfile::NamedTempFile;
use tokio::process::Command;

use super::RigError;
use super::samba::{DOMAIN, Samba, ToolOutput};
use crate::wait::within;

const SAMR_CHANGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../ops/rig/samr_change.py");
const LIMIT: Duration = Duration::from_secs(60);

/// A protocol or tool that changes a password.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// One LDAP request that deletes the old `unicodePwd` and adds the new one.
    Ldap,
    /// MIT's `kpasswd`.
    Kpasswd,
    /// `SamrUnicodeChangePasswordUser2` over TCP, the call behind Ctrl+Alt+Del.
    Samr,
    /// `smbpasswd`, which calls `SamrUnicodeChangePasswordUser4` over SMB. The controller needs the option `smb`.
    Smbpasswd,
}

impl Way {
    /// Every way.
    pub const ALL: [Self; 4] = [Self::Ldap, Self::Kpasswd, Self::Samr, Self::Smbpasswd];

    /// What the tool prints for `STATUS_PASSWORD_RESTRICTION`, and for no other failure.
    fn refusal(self) -> &'static str {
        match self {
            Self::Ldap => "additional info: 0000052D",
            Self::Kpasswd => "Password change rejected",
            Self::Samr => "NTSTATUS 0xc000006c",
            Self::Smbpasswd => "some password update rule has been violated",
        }
    }
}

/// A controller's verdict on a new password.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Changed {
    /// The new password is set.
    Accepted,
    /// The domain's rules or the check program refused it.
    RefusedByRules,
}

/// A password as the value of `unicodePwd::` in LDIF.
pub fn unicode_pwd(password: &str) -> String {
    STANDARD.encode(format!("\"{password}\"").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>())
}

impl Samba {
    /// Changes the password of `user` (a sAMAccountName) at this controller, as that user.
    ///
    /// # Errors
    /// [`RigError::Failed`] for any failure other than a refusal by the rules, such as a wrong old password.
    pub async fn change_password(
        &self,
        way: Way,
        user: &str,
        old: &str,
        new: &str,
    ) -> Result<Changed, RigError> {
        let what = format!("changing the password of {user} by {way:?} at {}", self.address());
        if way != Way::Ldap && [old, new].iter().any(|password| password.contains(['\n', '\r', '\0'])) {
            return Err(RigError::Failed {
                what,
                output: "the tool reads a password as one line".to_owned(),
            });
        }
        let answer = within(&what, LIMIT, self.run_tool(way, user, old, new)).await??;
        let output = answer.output + &answer.errors;
        match answer.code {
            0 => Ok(Changed::Accepted),
            _ if output.contains(way.refusal()) => Ok(Changed::RefusedByRules),
            _ => Err(RigError::Failed { what, output }),
        }
    }

    async fn run_tool(&self, way: Way, user: &str, old: &str, new: &str) -> Result<ToolOutput, RigError> {
        let settings = self.dir().join("etc/smb.conf");
        let address = self.address().to_string();
        let typed = format!("{old}\n{new}\n{new}\n");
        match way {
            Way::Ldap => {
                let dn = self.attribute(user, "distinguishedName").await?.concat();
                let ldif = file(&format!(
                    "dn: {dn}\nchangetype: modify\ndelete: unicodePwd\nunicodePwd:: {}\n-\n\
                     add: unicodePwd\nunicodePwd:: {}\n",
                    unicode_pwd(old),
                    unicode_pwd(new)
                ))?;
                self.ldap("ldapmodify", user, old, &[], Some(ldif.path())).await
            }
            Way::Kpasswd => {
                let realm = DOMAIN.to_uppercase();
                let servers = file(&format!(
                    "[libdefaults]\ndns_lookup_kdc = false\nudp_preference_limit = 1\n\
                     [realms]\n{realm} = {{\nkdc = {address}\nkpasswd_server = {address}\n}}\n"
                ))?;
                let mut command = Command::new("kpasswd");
                command.arg(format!("{user}@{realm}")).env("KRB5_CONFIG", servers.path()).env("LC_ALL", "C");
                ToolOutput::of(command, &typed).await
            }
            Way::Samr => {
                // Only Debian's own Python has Samba's modules.
                let mut command = Command::new("/usr/bin/python3");
                command.arg(SAMR_CHANGE).arg(settings).args([&address, user]);
                ToolOutput::of(command, &typed).await
            }
            Way::Smbpasswd => {
                let mut command = Command::new("smbpasswd");
                command.arg("-c").arg(settings).args(["-s", "-r", &address, "-U", user]);
                ToolOutput::of(command, &typed).await
            }
        }
    }
}

fn file(text: &str) -> Result<NamedTempFile, RigError> {
    let written = NamedTempFile::new().and_then(|mut file| file.write_all(text.as_bytes()).map(|()| file));
    written.map_err(RigError::io("a temporary file"))
}
