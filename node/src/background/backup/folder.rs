//! One node's folder of scheduled backups: adds a verified file, and deletes old ones. Every function blocks.

use super::contents::Backup;
use super::is_inside;
use super::paced_file::{PacedFile, ReservingWriter};
use super::source::BackupJob;
use crate::host::own_files::RESERVED_DISK_BYTES;
use crate::host::secret_file::NewSecretFile;
use crate::keys::sealed_file::{SealedFile, SealedFileHeader};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::utc;
use rustix::fs::{Access, Advice, access, fadvise};
use std::cmp::Reverse;
use std::fs::{self, DirBuilder, File};
use std::io::{self, BufReader};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::sync::Weak;

/// More than the history leaves, so that a backup does not pause the history.
const RESERVE_BYTES: u64 = 2 * RESERVED_DISK_BYTES;
const NAME_PREFIX: &str = "passquorum-";

#[derive(Clone)]
pub(super) struct BackupFolder {
    path: PathBuf,
    node: NodeId,
}

impl BackupFolder {
    pub(super) fn new(parent: &Path, node: NodeId) -> Self {
        Self { path: parent.join(format!("node-{node}")), node }
    }

    pub(super) fn file_path(&self, header: &SealedFileHeader) -> PathBuf {
        let time = utc::strftime(header.at, "%Y%m%dT%H%M%SZ").unwrap_or_default();
        self.path.join(format!("{NAME_PREFIX}{time}-node-{}-{}.backup", self.node, header.index))
    }

    pub(super) fn create(&self, data_dir: &Path) -> io::Result<()> {
        if is_inside(&self.path, data_dir)? {
            return Err(io::Error::other("it is inside the node's data directory"));
        }
        DirBuilder::new().recursive(true).mode(0o700).create(&self.path)?;
        Ok(access(&self.path, Access::WRITE_OK)?)
    }

    /// Creates the folder, and deletes what a crash has left unfinished.
    pub(super) fn prepare(&self, data_dir: &Path) -> io::Result<()> {
        self.create(data_dir)?;
        self.list_files(".backup.new")?.into_iter().try_for_each(fs::remove_file)
    }

    /// Returns the file's size. The file gets its name only after it was read back. Fails once `owner` is gone.
    pub(super) fn add(&self, job: BackupJob, owner: &Weak<()>) -> io::Result<u64> {
        let new = NewSecretFile::create(&self.file_path(&job.header)).map_err(io::Error::other)?;
        let file = new.as_file();
        let key = job.write(PacedFile::new(ReservingWriter::new(file, RESERVE_BYTES), owner))?;
        file.sync_all()?;
        // Read from the disk and not from its cache, where the file system allows that.
        let _ = fadvise(file, 0, None, Advice::DontNeed);
        let input = PacedFile::new(new.reader().map_err(io::Error::other)?, owner);
        Backup::read_back(BufReader::new(input), key)
            .map_err(|error| io::Error::other(format!("the file does not read back: {error}")))?;
        let bytes = file.metadata()?.len();
        new.persist().map_err(io::Error::other)?;
        Ok(bytes)
    }

    /// Keeps `keep` files, the one that was just verified among them, and the last one for each recipient. Files of
    /// another epoch stay too: they may have what a restore has lost.
    pub(super) fn prune(&self, verified: &SealedFileHeader, keep: u32) -> io::Result<()> {
        let paths = self.list_files(".backup")?;
        let mut others: Vec<_> = paths.iter().filter_map(|path| self.read_own_header(path)).collect();
        others.retain(|other| {
            other.realm == verified.realm && other.epoch == verified.epoch && other != verified
        });
        others.sort_by_key(|other| Reverse((other.at, other.index)));
        let mut recipients = vec![&verified.recipient];
        for (other, newer_count) in others.iter().zip(1_u32..) {
            if !recipients.contains(&&other.recipient) {
                recipients.push(&other.recipient);
            } else if newer_count >= keep {
                fs::remove_file(self.file_path(other))?;
            }
        }
        Ok(())
    }

    /// `None` unless the file has the name that this node gave it.
    fn read_own_header(&self, path: &Path) -> Option<SealedFileHeader> {
        let header = SealedFile::read(File::open(path).ok()?).ok()?.header().clone();
        (self.file_path(&header) == path).then_some(header)
    }

    fn list_files(&self, suffix: &str) -> io::Result<Vec<PathBuf>> {
        let is_listed = |name: &str| name.starts_with(NAME_PREFIX) && name.ends_with(suffix);
        let mut paths = Vec::new();
        for entry in fs::read_dir(&self.path)? {
            let entry = entry?;
            if entry.file_name().to_str().is_some_and(is_listed) && entry.file_type()?.is_file() {
                paths.push(entry.path());
            }
        }
        Ok(paths)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::host::env::SystemEntropy;
    use crate::keys::keyring::WrapKey;
    use crate::keys::sealed_file::{Recipient, SealedFileKind, SealedFileWriter};
    use passquorum_domain::types::ids::RealmId;
    use passquorum_domain::types::time::Timestamp;
    use uuid::Uuid;

    fn header(index: u64, key: &WrapKey) -> SealedFileHeader {
        SealedFileHeader {
            contents: SealedFileKind::Backup,
            program: String::new(),
            realm: RealmId(Uuid::nil()),
            epoch: 2,
            term: 1,
            index,
            at: Timestamp(index),
            recipient: Recipient::from_key(key),
        }
    }

    #[test]
    fn pruning_keeps_the_newest_files_and_the_last_one_of_each_recipient() {
        let parent = tempfile::tempdir().unwrap();
        let folder = BackupFolder::new(parent.path(), NodeId(1));
        fs::create_dir(&folder.path).unwrap();
        let former = WrapKey::generate(&SystemEntropy);
        let present = WrapKey::generate(&SystemEntropy);
        let headers = [
            SealedFileHeader { epoch: 1, ..header(1, &present) },
            SealedFileHeader { realm: RealmId(Uuid::from_u128(1)), ..header(2, &present) },
            header(3, &former),
            header(4, &former),
            header(5, &present),
            header(6, &present),
            // The clock was set back before the newest one.
            SealedFileHeader { at: Timestamp(0), ..header(7, &present) },
        ];
        for header in &headers {
            let file = File::create(folder.file_path(header)).unwrap();
            SealedFileWriter::new(file, header, &SystemEntropy).unwrap().finish().unwrap();
        }
        let renamed = folder.path.join("passquorum-mine.backup");
        fs::copy(folder.file_path(&headers[4]), &renamed).unwrap();

        folder.prune(&headers[6], 2).unwrap();
        let kept = headers.iter().filter(|header| folder.file_path(header).exists());
        assert_eq!(kept.map(|header| header.index).collect::<Vec<_>>(), [1, 2, 4, 6, 7]);
        assert!(renamed.exists());
    }

    #[test]
    fn an_unfinished_file_is_deleted_before_the_next_backup() {
        let parent = tempfile::tempdir().unwrap();
        let data = tempfile::tempdir().unwrap();
        let folder = BackupFolder::new(parent.path(), NodeId(1));
        folder.prepare(data.path()).unwrap();
        let unfinished = folder.path.join("passquorum-1.backup.new");
        fs::write(&unfinished, "half").unwrap();
        folder.prepare(data.path()).unwrap();
        assert!(!unfinished.exists());
    }

    #[test]
    fn no_folder_is_created_in_the_data_directory() {
        let data = tempfile::tempdir().unwrap();
        assert!(BackupFolder::new(&data.path().join("store"), NodeId(1)).prepare(data.path()).is_err());
        assert_eq!(fs::read_dir(data.path()).unwrap().count(), 0);
    }
}
