//! The local socket: the same router as on the network, for users who may open the node's data directory.
//!
//! The socket has mode 0600. Its requests carry [`LocalOperator`], which gives them every scope of the API.

use crate::host::shutdown::ShutdownSignal;
use crate::http::connection;
use axum::Router;
use passquorum_sites::LocalOperator;
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use tokio::net::UnixListener;

#[derive(Debug, thiserror::Error)]
#[error("the local socket {path} cannot be made: {source} (its path may have at most about 100 characters)")]
pub struct SocketError {
    path: PathBuf,
    source: io::Error,
}

/// Creates the socket. The caller holds the lock of the data directory, so a socket from an earlier process can be
/// removed.
pub(crate) fn bind(path: &Path) -> Result<UnixListener, SocketError> {
    let result = (|| {
        match std::fs::remove_file(path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let listener = UnixListener::bind(path)?;
        std::fs::set_permissions(path, std::fs::Permissions::from_mode(0o600))?;
        Ok(listener)
    })();
    result.map_err(|source| SocketError { path: path.to_owned(), source })
}

/// Serves until the signal to stop.
pub(crate) async fn serve(listener: UnixListener, router: Router, mut stop: ShutdownSignal) {
    let mut connections = tokio::task::JoinSet::new();
    loop {
        let accepted = tokio::select! {
            accepted = listener.accept() => accepted,
            () = stop.stopped() => break,
        };
        while connections.try_join_next().is_some() {}
        match accepted {
            Ok((stream, _)) => {
                connections.spawn(connection::serve(stream, router.clone(), LocalOperator, stop.clone()));
            }
            Err(error) => {
                tracing::warn!(%error, "cannot accept a local connection");
                tokio::time::sleep(std::time::Duration::from_millis(50)).await;
            }
        }
    }
    drop(listener);
    while connections.join_next().await.is_some() {}
}
