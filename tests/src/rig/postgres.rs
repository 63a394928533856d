//! PostgreSQL with TLS (`ops/rig/postgres.sh`). It has the empty databases `one` and `two`.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use super::RigError;
use super::script::Script;

pub const USER: &str = "passquorum";
pub const PASSWORD: &str = "Database-Passw0rd-rig1";

/// A PostgreSQL server; it stops when dropped.
#[derive(Debug)]
pub struct PostgresServer {
    script: Script,
    address: String,
}

impl PostgresServer {
    /// Starts it on a free port of 127.0.0.1, with its files in a new folder within `dir`.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn start(dir: &Path) -> Result<Self, RigError> {
        let no_port =
            || RigError::Failed { what: "finding a port".to_owned(), output: "none is free".to_owned() };
        let address = format!("127.0.0.1:{}", crate::ports::block(2).ok_or_else(no_port)?);
        // The server may run as another user.
        std::fs::set_permissions(dir, Permissions::from_mode(0o711))
            .map_err(RigError::io("opening the folder"))?;
        let settings = vec![("RIG_LISTEN", address.clone()), ("RIG_SECRET", PASSWORD.to_owned())];
        let server = Self { script: Script::new("postgres.sh", &dir.join("postgres"), settings), address };
        server.resume().await?;
        Ok(server)
    }

    /// Host and port.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The certificate of the CA that signed the server's.
    pub fn ca_file(&self) -> PathBuf {
        self.script.dir().join("ca.crt")
    }

    /// Runs SQL and returns the rows, one a line, with `|` between the columns.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the server's message.
    pub fn sql(&self, database: &str, sql: &str) -> Result<String, RigError> {
        let mut command = self.script.command("sql");
        let output =
            command.env("RIG_DATABASE", database).env("RIG_SQL", sql).output().map_err(RigError::io(sql))?;
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
        if output.status.success() {
            return Ok(text(&output.stdout));
        }
        Err(RigError::Failed { what: sql.to_owned(), output: text(&output.stderr) })
    }

    /// Starts PgBouncer in transaction mode before it. From then on [`Self::address`] is that of the pooler.
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn pool(&mut self) -> Result<(), RigError> {
        let port =
            self.address.rsplit(':').next().and_then(|port| port.parse::<u16>().ok()).unwrap_or_default();
        self.address = format!("127.0.0.1:{}", port + 1);
        self.script.run("pool").await
    }

    /// Stops it. Its data stays.
    ///
    /// # Errors
    /// [`RigError::Failed`] when a process is left.
    pub async fn stop(&self) -> Result<(), RigError> {
        self.script.run("down").await
    }

    /// Starts it again after [`Self::stop`].
    ///
    /// # Errors
    /// [`RigError::Failed`] with the script's output.
    pub async fn resume(&self) -> Result<(), RigError> {
        self.script.run("up").await
    }
}

impl Drop for PostgresServer {
    fn drop(&mut self) {
        // A drop has no caller to report an error to.
        let _ = self.script.run_blocking("down");
    }
}
