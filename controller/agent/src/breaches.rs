//! Installs the list of breached passwords that the signed rules name. Until it is there, the former list stays.

use crate::config::AgentConfig;
use crate::directory::AgentDirectory;
use crate::error::AgentError;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_local::folder::{FileStamp, LocalFile, LocalFolder};
use passquorum_rules::controller::published::{BreachListId, RuleSet, breaches_container};
use passquorum_rules::rule::Rule;
use std::fs::File;
use std::io;
use std::path::Path;

/// Remembers the hash of a file, which may have gigabytes, until the file changes.
#[derive(Default)]
struct FileHashCache(Option<(FileStamp, BreachListId)>);

impl FileHashCache {
    fn matches(&mut self, path: &Path, expected: &BreachListId) -> io::Result<bool> {
        let stamp = FileStamp::read(path)?;
        if stamp.len != expected.bytes {
            return Ok(false);
        }
        if self.0.as_ref().is_none_or(|(cached_stamp, _)| *cached_stamp != stamp) {
            self.0 = Some((stamp, BreachListId::from_reader(File::open(path)?)?));
        }
        Ok(self.0.as_ref().is_some_and(|(_, id)| id == expected))
    }
}

#[derive(Default)]
pub(crate) struct BreachListInstaller {
    installed: FileHashCache,
    source: FileHashCache,
    /// The revision of the object in the directory that did not hold this list.
    mismatch: Option<(Option<String>, BreachListId)>,
}

impl BreachListInstaller {
    pub(crate) fn install(
        &mut self,
        directory: &mut dyn AgentDirectory,
        config: &AgentConfig,
        rules: &RuleSet,
    ) -> Result<(), AgentError> {
        let folder = &config.folder;
        let Some(expected) = &rules.breaches else {
            let mut all_rules = rules.policies.iter().flat_map(|policy| &policy.rules);
            if all_rules.any(|rule| matches!(rule, Rule::Breached(_))) {
                return Err(AgentError::NoBreachList);
            }
            return folder.remove(LocalFile::Breaches).map_err(AgentError::disk(folder, LocalFile::Breaches));
        };
        if self.installed.matches(&folder.path(LocalFile::Breaches), expected).unwrap_or(false) {
            return Ok(());
        }
        if expected.is_in_directory() {
            self.download(directory, config, expected)?;
        } else {
            let source = config.breach_source.as_ref().ok_or(AgentError::NoBreachSource)?;
            self.copy_from(source, folder, expected)
                .map_err(|error| AgentError::BreachSource(source.clone(), error.to_string()))?;
        }
        self.installed = FileHashCache(
            FileStamp::read(&folder.path(LocalFile::Breaches)).ok().map(|stamp| (stamp, expected.clone())),
        );
        Ok(())
    }

    fn download(
        &mut self,
        directory: &mut dyn AgentDirectory,
        config: &AgentConfig,
        expected: &BreachListId,
    ) -> Result<(), AgentError> {
        let dn = breaches_container(&config.container);
        let attempt = Some((directory.read_revision(&dn)?, expected.clone()));
        if self.mismatch != attempt {
            let list = directory.read_chunked(&dn)?.and_then(|text| STANDARD.decode(text).ok());
            if let Some(list) =
                list.filter(|list| BreachListId::from_reader(list.as_slice()).is_ok_and(|id| id == *expected))
            {
                return config
                    .folder
                    .write_if_changed(LocalFile::Breaches, &list)
                    .map_err(AgentError::disk(&config.folder, LocalFile::Breaches));
            }
            self.mismatch = attempt;
        }
        Err(AgentError::BreachesInDirectory)
    }

    fn copy_from(&mut self, source: &Path, folder: &LocalFolder, expected: &BreachListId) -> io::Result<()> {
        let mismatch_error = || io::Error::other(format!("its SHA-256 is not {}", expected.sha256));
        if !self.source.matches(source, expected)? {
            return Err(mismatch_error());
        }
        // The source may have changed since it was hashed, so the bytes that count are those that are copied.
        folder.replace(LocalFile::Breaches, |copy| {
            let copied = BreachListId::from_reader(TeeReader(
                io::Read::take(File::open(source)?, expected.bytes),
                copy,
            ))?;
            if copied == *expected {
                return Ok(());
            }
            self.source = FileHashCache::default();
            Err(mismatch_error())
        })
    }
}

/// Writes all that is read through it.
struct TeeReader<R, W>(R, W);

impl<R: io::Read, W: io::Write> io::Read for TeeReader<R, W> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.0.read(buffer)?;
        self.1.write_all(buffer.split_at(count).0)?;
        Ok(count)
    }
}
