//! Checks the owner of the data directory. `init`, `join`, `backup restore`, `realm recover` and `run` write files that only their
//! owner can read. If a different user wrote them, the node could not start.

use super::{CliError, data_dir};
use crate::host::data_dir::DataDir;
use std::path::Path;

/// The data directory. If it exists, it must belong to this user.
pub(super) fn owned_data_dir(dir: &Path) -> Result<DataDir, CliError> {
    let data = data_dir(dir)?;
    if let Some(owner) = other_owner(&data)? {
        return Err(CliError::usage(format!(
            "{} belongs to the user {owner}, who could not read files that another user writes there; run this as \
             that user: sudo -u {owner} passquorum …",
            data.path().display()
        )));
    }
    Ok(data)
}

/// The data directory of a node that is about to run. A directory that root owns is accepted, because root can lend
/// it to another user, as with volumes of containers.
pub(super) fn data_dir_to_run(dir: &Path) -> Result<DataDir, CliError> {
    let data = data_dir(dir)?;
    match other_owner(&data)? {
        Some(owner) if owner != "root" => {
            let run_command = format!("passquorum run --dir {}", data.path().display());
            let start = data.start_command();
            let start = if start == run_command { format!("sudo -u {owner} {run_command}") } else { start };
            Err(CliError::failed(format!(
                "{} belongs to the user {owner}, and its node must run as that user; nothing was changed. Start it with: {start}",
                data.path().display()
            )))
        }
        _ => Ok(data),
    }
}

/// The owner, if the directory exists and belongs to another user.
fn other_owner(data: &DataDir) -> Result<Option<String>, CliError> {
    let owner =
        data.owner().map_err(|error| CliError::failed(format!("{}: {error}", data.path().display())))?;
    let user = rustix::process::geteuid().as_raw();
    Ok(owner.filter(|(owner, _)| *owner != user).map(|(_, name)| name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_of_this_user_or_none_at_all_is_taken() {
        let folder = tempfile::tempdir().unwrap();
        for dir in [folder.path(), &folder.path().join("new")] {
            assert!(owned_data_dir(dir).is_ok() && data_dir_to_run(dir).is_ok());
        }
    }
}
