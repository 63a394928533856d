//! An identity provider with its own sign-in page (`ops/rig/openid.sh`).

use std::path::{Path, PathBuf};

use super::RigError;
use super::script::Script;

/// The id of its one client, which has no secret and must use PKCE.
pub const CLIENT: &str = "passquorum";

/// An identity provider; it stops when dropped.
#[derive(Debug)]
pub struct IdentityProvider {
    script: Script,
    address: String,
}

impl IdentityProvider {
    /// Starts it with its files in `dir`, for a client with the return address `back`. Each user's name is their password too.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn start(dir: &Path, port: u16, back: &str, users: &[&str]) -> Result<Self, RigError> {
        // For a browser this is another site than 127.0.0.1.
        let address = format!("127.0.0.2:{port}");
        let settings = vec![
            ("RIG_LISTEN", address.clone()),
            ("RIG_RETURN", back.to_owned()),
            ("RIG_USERS", users.join(" ")),
        ];
        let provider = Self { script: Script::new("openid.sh", dir, settings), address };
        provider.script.run("up").await?;
        Ok(provider)
    }

    /// Stops it.
    ///
    /// # Errors
    /// [`RigError::Failed`] when a process is left.
    pub async fn stop(&self) -> Result<(), RigError> {
        self.script.run("down").await
    }

    /// Its issuer identifier.
    pub fn url(&self) -> String {
        format!("https://{}", self.address)
    }

    /// The CA of its certificate, a PEM file.
    pub fn ca_file(&self) -> PathBuf {
        self.script.dir().join("ca.crt")
    }
}

impl Drop for IdentityProvider {
    fn drop(&mut self) {
        // A drop has no caller to report an error to.
        let _ = self.script.run_blocking("down");
    }
}
