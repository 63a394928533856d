//! How the realm's trees are written and read.

use super::CliError;
use crate::cli::client::LocalClient;
use crate::host::env::SystemClock;
use passquorum_domain::config::written::SafeDefaults;
use passquorum_domain::ports::{Clock as _, ClusterStatus};

pub(super) async fn fetch(client: &LocalClient) -> Result<Option<SafeDefaults>, CliError> {
    let status: ClusterStatus = client.get("/api/v1/status").await?;
    Ok(SafeDefaults::at_level(status.level, SystemClock.now()))
}
