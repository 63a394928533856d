//! Files that only their owner may read. After a crash a file has either the old or the new content.

use super::bounded_file;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_text::{DecodeTextError, TextEncoding, decode_unchecked};
use secrecy::SecretString;
use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

/// Why a file with a secret cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum SecretFileError {
    #[error(
        "{}: other users can read {path} (mode {mode:03o}); remove their rights: chmod 600 {path}",
        ErrorCode::KeyExposed
    )]
    InsecureMode { path: PathBuf, mode: u32 },
    #[error(
        "{}: {path} belongs to user {owner}, and this runs as user {user}; {}",
        ErrorCode::KeyExposed,
        ownership_hint(path, *owner, *user)
    )]
    WrongOwner { path: PathBuf, owner: u32, user: u32 },
    #[error("{path}: {source}")]
    Io { path: PathBuf, source: io::Error },
}

impl SecretFileError {
    pub(crate) fn io(path: &Path) -> impl FnOnce(io::Error) -> Self {
        let path = path.to_owned();
        move |source| Self::Io { path, source }
    }
}

/// What to do about another user's file. Root should not take it over: a command that was run as root by mistake has
/// to be run as the owner.
fn ownership_hint(path: &Path, owner: u32, user: u32) -> String {
    match user {
        0 => format!("run it as that user: sudo -u '#{owner}' …"),
        _ => format!("give it to this user: chown {user} {}", path.display()),
    }
}

pub fn read(path: &Path) -> Result<Zeroizing<Vec<u8>>, SecretFileError> {
    let user = rustix::process::geteuid().as_raw();
    let file = File::open(path).map_err(|error| match path.metadata() {
        Ok(metadata) if error.kind() == io::ErrorKind::PermissionDenied && metadata.uid() != user => {
            SecretFileError::WrongOwner { path: path.to_owned(), owner: metadata.uid(), user }
        }
        _ => SecretFileError::io(path)(error),
    })?;
    let metadata = file.metadata().map_err(SecretFileError::io(path))?;
    check_permissions(path, metadata.permissions().mode() & 0o777, metadata.uid(), user)?;
    bounded_file::read_file(file).map(Zeroizing::new).map_err(SecretFileError::io(path))
}

/// The secret in a file: its first line, without byte order mark and line end.
pub fn first_line(bytes: &[u8]) -> Result<SecretString, DecodeTextError> {
    first_line_as(bytes, TextEncoding::default())
}

/// The same for a passphrase that opens a file. Backups exist whose passphrase was read as Windows-1252, or as UTF-16
/// without a byte order mark. A wrong reading opens nothing, so it does no harm.
pub fn passphrase(bytes: &[u8]) -> Result<SecretString, DecodeTextError> {
    first_line(bytes).or_else(|error| {
        let encoding = match bytes.iter().position(|byte| *byte == 0) {
            None => TextEncoding::WINDOWS_1252,
            Some(index) if index % 2 == 1 => TextEncoding::UTF_16LE,
            Some(_) => TextEncoding::UTF_16BE,
        };
        first_line_as(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes), encoding).map_err(|_| error)
    })
}

pub fn first_line_as(bytes: &[u8], encoding: TextEncoding) -> Result<SecretString, DecodeTextError> {
    let text = Zeroizing::new(decode_unchecked(bytes, encoding)?);
    Ok(SecretString::from(text.split('\n').next().unwrap_or_default()))
}

/// Checks that only one user can read a file with this mode and owner. Files of root are accepted for every user,
/// because root can read everything anyway.
fn check_permissions(path: &Path, mode: u32, owner: u32, user: u32) -> Result<(), SecretFileError> {
    if mode & 0o077 != 0 {
        return Err(SecretFileError::InsecureMode { path: path.to_owned(), mode });
    }
    if owner != user && owner != 0 {
        return Err(SecretFileError::WrongOwner { path: path.to_owned(), owner, user });
    }
    Ok(())
}

/// Writes a file with mode 0600: first under a temporary name, then synced and renamed.
pub fn write(path: &Path, content: &[u8]) -> Result<(), SecretFileError> {
    let mut file = NewSecretFile::create(path)?;
    file.write_all(content).map_err(SecretFileError::io(path))?;
    file.persist()
}

/// A new file with mode 0600 under a temporary name. It is deleted unless [`NewSecretFile::persist`] is called.
pub struct NewSecretFile {
    file: File,
    temp_path: PathBuf,
    path: PathBuf,
}

impl NewSecretFile {
    pub fn create(path: &Path) -> Result<Self, SecretFileError> {
        let mut temp_path = path.as_os_str().to_owned();
        temp_path.push(".new");
        let temp_path = PathBuf::from(temp_path);
        let result = (|| {
            check_replaceable(path)?;
            match std::fs::remove_file(&temp_path) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
                _ => {}
            }
            OpenOptions::new().read(true).write(true).create_new(true).mode(0o600).open(&temp_path)
        })();
        let file = result.map_err(SecretFileError::io(path))?;
        Ok(Self { file, temp_path, path: path.to_owned() })
    }

    pub(crate) fn as_file(&self) -> &File {
        &self.file
    }

    /// Opens the file for reading from its beginning.
    pub fn reader(&self) -> Result<File, SecretFileError> {
        File::open(&self.temp_path).map_err(SecretFileError::io(&self.temp_path))
    }

    /// Syncs the file and gives it its final name.
    pub fn persist(self) -> Result<(), SecretFileError> {
        let result = (|| {
            self.file.sync_all()?;
            std::fs::rename(&self.temp_path, &self.path)?;
            sync_parent_dir(&self.path)
        })();
        result.map_err(SecretFileError::io(&self.path))
    }
}

/// Renaming would fail on a folder only after the work is done, and would replace a pipe or a device.
pub(crate) fn check_replaceable(path: &Path) -> io::Result<()> {
    // `/dev/stdout` leads to a regular file when the output is redirected.
    let is_device = path.parent() == Some(Path::new("/dev"));
    if is_device || path.metadata().is_ok_and(|metadata| !metadata.is_file()) {
        return Err(io::Error::other("this is a folder, a pipe or a device, not a regular file"));
    }
    Ok(())
}

/// Makes a new or changed name in a folder durable.
pub(crate) fn sync_parent_dir(path: &Path) -> io::Result<()> {
    match path.parent() {
        None => Ok(()),
        Some(folder) if folder.as_os_str().is_empty() => File::open(".")?.sync_all(),
        Some(folder) => File::open(folder)?.sync_all(),
    }
}

impl Write for NewSecretFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

impl Drop for NewSecretFile {
    fn drop(&mut self) {
        // After `persist`, the temporary name no longer exists.
        drop(std::fs::remove_file(&self.temp_path));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn a_secret_reads_back_and_is_refused_when_others_may_read_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        write(&path, b"first").unwrap();
        write(&path, b"second").unwrap();
        assert_eq!(read(&path).unwrap().as_slice(), b"second");
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o640)).unwrap();
        let error = read(&path).unwrap_err();
        assert_matches!(error, SecretFileError::InsecureMode { mode: 0o640, .. }, "{error}");
        assert!(error.to_string().contains("PQ-KEY-EXPOSED") && error.to_string().contains("chmod 600"));
    }

    #[test]
    fn a_secret_of_another_user_is_refused_and_one_of_root_taken() {
        let path = Path::new("key");
        let words = |owner, user| check_permissions(path, 0o600, owner, user).unwrap_err().to_string();
        assert!(
            words(7, 8)
                .ends_with("belongs to user 7, and this runs as user 8; give it to this user: chown 8 key")
        );
        assert!(
            words(7, 0).ends_with("run it as that user: sudo -u '#7' …"),
            "root does not take over a user's keys"
        );
        assert!(check_permissions(path, 0o400, 0, 8).is_ok());
        assert!(check_permissions(path, 0o600, 8, 8).is_ok());
    }

    #[test]
    fn only_a_regular_file_is_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let pipe = folder.path().join("pipe");
        rustix::fs::mkfifoat(rustix::fs::CWD, &pipe, rustix::fs::Mode::RWXU).unwrap();
        let link = folder.path().join("link");
        std::os::unix::fs::symlink(folder.path(), &link).unwrap();
        for path in [folder.path(), &pipe, &link] {
            let error = write(path, b"report").unwrap_err().to_string();
            assert!(
                error.starts_with(path.to_str().unwrap()) && error.contains("not a regular file"),
                "{error}"
            );
        }
        assert!(check_replaceable(Path::new("/dev/no-such-device")).is_err());
    }

    #[test]
    fn a_file_that_is_not_kept_leaves_nothing_behind() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("file");
        let mut file = NewSecretFile::create(&path).unwrap();
        file.write_all(b"half").unwrap();
        drop(file);
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
    }
}
