//! A drill's report is kept in a folder of its own, and copied to the file that `--report` names.

use super::drill_error;
use super::report::DrillReport;
use crate::cli::args::DrillArgs;
use crate::cli::commands::{CliError, print_line};
use crate::host::data_dir::DataDir;
use crate::host::secret_file::{self, NewSecretFile};
use rustix::fs::{Mode, OFlags};
use std::io;
use std::os::unix::fs::{MetadataExt as _, fchown};
use std::path::Path;

pub(super) const FILE_NAME: &str = "report.json";

/// Creates the folder for the reports of live drills. Root gives it to the node's user, who runs later drills.
pub(super) fn create_drills_dir(data: &DataDir) -> io::Result<()> {
    let dir = data.drills_dir();
    if dir.is_dir() {
        return Ok(());
    }
    DataDir::new(&dir).create()?;
    if rustix::process::geteuid().is_root() {
        let parent = data.path().metadata()?;
        let handle = rustix::fs::open(&dir, OFlags::DIRECTORY | OFlags::NOFOLLOW, Mode::empty())?;
        fchown(handle, Some(parent.uid()), Some(parent.gid()))?;
    }
    Ok(())
}

/// Fails before the drill if its report could not be written afterwards. `remedy` is for a `dir` that is not writable.
pub(super) fn check(dir: &Path, remedy: &str, args: &DrillArgs) -> Result<(), CliError> {
    NewSecretFile::create(&dir.join(FILE_NAME)).map_err(|error| drill_error(format!("{error}; {remedy}")))?;
    let file = args.report.as_deref().map(NewSecretFile::create).transpose();
    file.map(drop).map_err(|error| {
        drill_error(format!(
            "{error}; choose another --report: a file in a folder that this user can write to"
        ))
    })
}

/// Saves and prints the report. One place that fails does not keep it from the others.
pub(super) fn save(report: &DrillReport, file: &Path, args: &DrillArgs) -> Result<(), CliError> {
    let json = report.to_json();
    let files = std::iter::once(file).chain(args.report.as_deref());
    let results: Vec<_> =
        files.map(|file| secret_file::write(file, json.as_bytes()).map(|()| file)).collect();
    print_line(&if args.json { json } else { report.to_text() })?;
    let Some(error) = results.iter().find_map(|result| result.as_ref().err()) else { return Ok(()) };
    let remedy = match results.iter().flatten().next() {
        Some(saved) => format!("take it from {}", saved.display()),
        None => "keep the printed one".to_owned(),
    };
    Err(drill_error(format!("the drill has ended, but cannot save its report to {error}; {remedy}")))
}
