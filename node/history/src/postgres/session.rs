//! One connection to a PostgreSQL server. It creates the tables if they are missing.

use crate::keys::HistoryKeys;
use crate::store::{SCHEMA_VERSION, unknown_format_message};
use passquorum_domain::config::HistoryDatabase;
use passquorum_domain::ports::Vault;
use passquorum_domain::ports::history::HistoryError;
use passquorum_domain::types::sealed::KeyPurpose;
use rustls::{ClientConfig, RootCertStore};
use std::error::Error as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinHandle;
use tokio_postgres::config::SslMode;
use tokio_postgres::{Client, Config};
use tokio_postgres_rustls::MakeRustlsConnect;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// All work is within a transaction and leaves nothing in the session, since a pooler may give each transaction another one. The server ends
/// the transaction of a node that has died, so that the next leader can write.
pub(super) const BEGIN_SQL: &str =
    "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = '40s';
    SET LOCAL idle_in_transaction_session_timeout = '15s'";

/// A database, and what it takes to connect to it.
pub struct PostgresConnector {
    pub database: HistoryDatabase,
    /// The CAs that may sign the server's certificate.
    pub roots: RootCertStore,
    /// It opens the password for each new connection.
    pub vault: Arc<dyn Vault>,
}

/// The reason for a failure, without the server's name.
pub(super) struct PostgresError(pub(super) String);

impl From<tokio_postgres::Error> for PostgresError {
    fn from(error: tokio_postgres::Error) -> Self {
        // The detail of a server's error may quote a row, so only its message is used.
        Self(match (error.as_db_error(), error.source()) {
            (Some(db_error), _) => db_error.message().to_owned(),
            (None, Some(cause)) => format!("{error}: {cause}"),
            (None, None) => error.to_string(),
        })
    }
}

impl From<HistoryError> for PostgresError {
    fn from(HistoryError(text): HistoryError) -> Self {
        Self(text)
    }
}

fn postgres_error(reason: impl ToString) -> PostgresError {
    PostgresError(reason.to_string())
}

/// Dropping it closes the connection, and the server rolls back.
pub(super) struct PostgresSession {
    pub(super) client: Client,
    connection_task: JoinHandle<()>,
}

impl Drop for PostgresSession {
    fn drop(&mut self) {
        self.connection_task.abort();
    }
}

impl PostgresConnector {
    fn config(&self) -> Result<Config, PostgresError> {
        let database = &self.database;
        if database.clear_text && !database.is_on_loopback() {
            return Err(postgres_error("only a server at a loopback address may be used without TLS"));
        }
        let (host, port) = database.address.as_str().rsplit_once(':').unwrap_or_default();
        let password = self.vault.open(KeyPurpose::ServiceSecret, &database.context(), &database.password);
        let mut config = Config::new();
        config
            .host(host.trim_matches(['[', ']']))
            .port(port.parse().map_err(postgres_error)?)
            .dbname(&database.name)
            .user(&database.user)
            .password(password.map_err(postgres_error)?.as_slice())
            .application_name("passquorum")
            .ssl_mode(if database.clear_text { SslMode::Disable } else { SslMode::Require })
            .keepalives_idle(Duration::from_secs(60));
        Ok(config)
    }

    pub(super) async fn connect(&self, keys: &HistoryKeys) -> Result<PostgresSession, PostgresError> {
        let tls = ClientConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(postgres_error)?
            .with_root_certificates(self.roots.clone())
            .with_no_client_auth();
        let config = self.config()?;
        let connected =
            tokio::time::timeout(CONNECT_TIMEOUT, config.connect(MakeRustlsConnect::new(tls))).await;
        let (client, connection) = connected.map_err(|_| {
            PostgresError(format!("no connection within {} seconds", CONNECT_TIMEOUT.as_secs()))
        })??;
        // The client's next call reports a broken connection.
        let session =
            PostgresSession { client, connection_task: tokio::spawn(async move { drop(connection.await) }) };
        session.client.batch_execute(BEGIN_SQL).await?;
        ensure_schema(&session.client, &keys.realm_mark()?).await?;
        session.client.batch_execute("COMMIT").await?;
        Ok(session)
    }
}

async fn ensure_schema(client: &Client, realm: &[u8]) -> Result<(), PostgresError> {
    const TABLE_EXISTS_SQL: &str =
        "SELECT 1 FROM pg_tables WHERE tablename = 'passquorum_store' AND schemaname = current_schema()";
    // The table has no key. Without a replica identity, a publication of all tables would forbid its updates.
    const NO_REPLICA_IDENTITY_SQL: &str = "SELECT 1 FROM pg_class
        WHERE oid = 'passquorum_store'::regclass AND relreplident = 'd' AND pg_has_role(relowner, 'USAGE')";
    // The lock keeps two nodes from creating the tables at once.
    client.batch_execute("SELECT pg_advisory_xact_lock(hashtext('passquorum_store'))").await?;
    if client.query_opt(TABLE_EXISTS_SQL, &[]).await?.is_none() {
        client.batch_execute(include_str!("schema.sql")).await?;
        client
            .execute(
                "INSERT INTO passquorum_store (format, realm) VALUES ($1, $2)",
                &[&SCHEMA_VERSION, &realm],
            )
            .await?;
    }
    if client.query_opt(NO_REPLICA_IDENTITY_SQL, &[]).await?.is_some() {
        client.batch_execute("ALTER TABLE passquorum_store REPLICA IDENTITY FULL").await?;
    }
    let store = client.query_one("SELECT format, realm FROM passquorum_store", &[]).await?;
    match (store.try_get(0)?, store.try_get::<_, &[u8]>(1)? == realm) {
        (SCHEMA_VERSION, true) => Ok(()),
        (SCHEMA_VERSION, false) => {
            Err(postgres_error("it holds the history of another realm; use an empty database"))
        }
        (other, _) => Err(PostgresError(unknown_format_message(other, SCHEMA_VERSION))),
    }
}
