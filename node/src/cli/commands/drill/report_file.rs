//! Where a drill's report goes: into a folder as JSON and as a page, to the file that `--report` names, and to the terminal.

use super::{drill_error, report};
use crate::cli::commands::{CliError, print_line, print_note};
use crate::host::data_dir::DataDir;
use crate::host::secret_file::{self, NewSecretFile};
use passquorum_sites::drill_report::DrillReport;
use rustix::fs::{Mode, OFlags};
use std::io;
use std::os::unix::fs::{MetadataExt as _, fchown};
use std::path::{Path, PathBuf};

/// The names for a temporary cluster, whose folder has no other report.
pub(super) const FILE_NAMES: [&str; 2] = ["report.json", "report.html"];

pub(super) struct ReportOutput<'a> {
    dir: PathBuf,
    copy: Option<&'a Path>,
    as_json: bool,
}

impl<'a> ReportOutput<'a> {
    /// Fails before the drill if its report could not be written afterwards. `remedy` is for a `dir` that is not writable.
    pub(super) fn new(
        dir: &Path,
        remedy: &str,
        copy: Option<&'a Path>,
        as_json: bool,
    ) -> Result<Self, CliError> {
        if copy.is_some_and(|file| has_extension(file, "pdf")) {
            return Err(CliError::usage(
                "--report: name a file that ends in .html, and print it to PDF in a browser",
            ));
        }
        NewSecretFile::create(&dir.join(FILE_NAMES[0]))
            .map_err(|error| drill_error(format!("{error}; {remedy}")))?;
        copy.map(NewSecretFile::create).transpose().map_err(|error| {
            drill_error(format!(
                "{error}; choose another --report: a file in a folder that this user can write to"
            ))
        })?;
        Ok(Self { dir: dir.to_owned(), copy, as_json })
    }

    /// For a drill on the realm of this host's node.
    pub(super) fn of_node(data: &DataDir, copy: Option<&'a Path>, as_json: bool) -> Result<Self, CliError> {
        let dir = data.drills_dir();
        let remedy = format!(
            "nothing was changed. Make {} a folder that the node's user owns and can write to",
            dir.display()
        );
        create_drills_dir(data).map_err(|error| drill_error(format!("{error}; {remedy}")))?;
        Self::new(&dir, &remedy, copy, as_json)
    }

    /// One place that fails does not keep the report from the others. A failed drill is an error too.
    pub(super) fn write(&self, report: &DrillReport) -> Result<(), CliError> {
        let (json, html) = (serde_json::to_string(report)?, report.to_html()?);
        let time = report.started.replace(['-', ':'], "");
        let name =
            if report.live { format!("{time}-{}.json", report.drill) } else { FILE_NAMES[0].to_owned() };
        let (file, page) = (self.dir.join(&name), self.dir.join(name).with_extension("html"));
        let save = |file: &Path| {
            let is_page = has_extension(file, "html");
            secret_file::write(file, if is_page { &html } else { &json }.as_bytes()).map(|()| file.to_owned())
        };
        let results: Vec<_> = [&*file, &page].into_iter().chain(self.copy).map(save).collect();
        print_line(&if self.as_json { json } else { report::to_text(report) })?;
        if let Some(error) = results.iter().find_map(|result| result.as_ref().err()) {
            let remedy = match results.iter().flatten().next() {
                Some(saved) => format!("take it from {}", saved.display()),
                None => "keep the printed one".to_owned(),
            };
            return Err(drill_error(format!(
                "the drill has ended, but cannot save its report to {error}; {remedy}"
            )));
        }
        print_note(self.as_json, &format!("\nThe report is in {}, and beside it as JSON.", page.display()))?;
        report.ok.ok_or_else(|| drill_error("the drill failed".to_owned()))
    }
}

fn has_extension(file: &Path, extension: &str) -> bool {
    file.extension().is_some_and(|own| own.eq_ignore_ascii_case(extension))
}

/// Root gives the folder to the node's user, who runs later drills.
fn create_drills_dir(data: &DataDir) -> io::Result<()> {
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
