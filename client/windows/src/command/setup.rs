//! What the MSI package cannot do by its tables. Each step may be repeated.

use super::platform::{self, SERVICE_NAME};
use super::shortcuts;
use passquorum_win32::policy;
use passquorum_windows::{folder, service, system};
use std::{fs, io};

/// The last step of an installation, since the package cannot undo it.
pub(super) fn register() -> io::Result<()> {
    let register = || {
        folder::open_private(&policy::state_folder_path()?)?;
        service::enable_restart_on_failure(SERVICE_NAME)?;
        if system::system32_path()?.join("Tasks").join(SERVICE_NAME).exists() {
            // It fails if the task is not running.
            let _ = system::run_program("schtasks.exe", &["/End", "/TN", SERVICE_NAME]);
            system::run_program("schtasks.exe", &["/Delete", "/TN", SERVICE_NAME, "/F"])?;
        }
        Ok(())
    };
    register().inspect_err(platform::report_error)
}

/// If the removal is rolled back, the next sync makes all of this again.
pub(super) fn unregister() -> io::Result<()> {
    let unregister = || {
        shortcuts::remove_all()?;
        // This follows no link that a user may have put there.
        match fs::remove_dir_all(policy::state_folder_path()?) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let site = platform::site_cache_path()?;
        // The script of earlier releases has left each replaced program under a name that ends with `.old`. One may still be
        // loaded, which must not stop the removal.
        for file in fs::read_dir(site.parent().unwrap_or(&site))? {
            let file = file?.path();
            if file == site || file.extension().is_some_and(|extension| extension == "old") {
                let _ = fs::remove_file(file);
            }
        }
        Ok(())
    };
    unregister().inspect_err(platform::report_error)
}
