//! What a client keeps on its disk. Each file is replaced whole and durably, so a crash leaves the old or the new.

use crate::settings::ClientSettings;
use crate::site_selection;
use crate::target_url::TargetUrl;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use zeroize::Zeroizing;

const FORMAT_VERSION: u32 = 1;

#[derive(Debug, thiserror::Error)]
pub enum ClientStoreError {
    #[error("cannot use {path}: {1}; check the rights and the free space", path = .0.display())]
    Io(PathBuf, #[source] io::Error),
    #[error("{path} is damaged; connect the computer to the domain, and the client replaces it", path = .0.display())]
    Damaged(PathBuf),
    #[error("{path} has format {1}, which a newer client wrote; upgrade the client or delete the file", path = .0.display())]
    FormatTooNew(PathBuf, u32),
}

/// What the last sync learnt about the site. Every user may read it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SiteCache {
    /// The URLs of the usable points, in order.
    pub point_urls: Vec<String>,
    /// The realm of the first of these points that names one.
    pub realm: Option<String>,
    /// When the points were read, in seconds since 1970.
    pub synced: u64,
}

impl SiteCache {
    /// The URLs to try, in order. All begin with `https://` or `http://`.
    #[must_use]
    pub fn urls(&self, settings: &ClientSettings) -> Vec<String> {
        let urls =
            site_selection::candidate_urls(settings, &self.point_urls).into_iter().flat_map(|(_, urls)| urls);
        urls.filter(|url| TargetUrl::parse(url).is_some()).collect()
    }
}

#[derive(Debug, Clone)]
pub struct ClientStore {
    folder: PathBuf,
    site_cache_path: PathBuf,
}

#[derive(Serialize, Deserialize)]
struct VersionedFile<T> {
    format: u32,
    content: T,
}

/// The files of the private folder. No other process reads or writes them while this exists.
pub(crate) struct LockedStore<'s> {
    folder: &'s Path,
    _lock: File,
}

impl ClientStore {
    /// `folder` holds the keys. On Windows the caller must create it so that only the system can use it. `site_cache_path` is
    /// the file of [`SiteCache`], in another folder. Touches no file yet.
    pub fn new(folder: impl Into<PathBuf>, site_cache_path: impl Into<PathBuf>) -> Self {
        Self { folder: folder.into(), site_cache_path: site_cache_path.into() }
    }

    /// Needs no rights and no lock. Empty before the first sync.
    ///
    /// # Errors
    /// When the file cannot be read.
    pub fn load_site_cache(&self) -> Result<SiteCache, ClientStoreError> {
        Ok(load(&self.site_cache_path)?.unwrap_or_default())
    }

    pub(crate) fn save_site_cache(&self, site_cache: &SiteCache) -> Result<(), ClientStoreError> {
        save(&self.site_cache_path, site_cache, ReadAccess::All)
    }

    /// Never hold this while waiting for a person or the network.
    pub(crate) fn lock(&self) -> Result<LockedStore<'_>, ClientStoreError> {
        Ok(LockedStore { folder: &self.folder, _lock: self.acquire_lock("state.lock")? })
    }

    /// Keeps a second sync waiting, but no logon.
    pub(crate) fn lock_for_sync(&self) -> Result<File, ClientStoreError> {
        self.acquire_lock("sync.lock")
    }

    fn acquire_lock(&self, name: &str) -> Result<File, ClientStoreError> {
        let path = self.folder.join(name);
        let file = create_parent_dir(&path, ReadAccess::Owner).and_then(|()| open_lock_file(&path));
        file.and_then(|file| file.lock().map(|()| file)).map_err(|error| ClientStoreError::Io(path, error))
    }
}

impl LockedStore<'_> {
    pub(crate) fn load<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, ClientStoreError> {
        load(&self.folder.join(name))
    }

    pub(crate) fn save(&self, name: &str, content: &impl Serialize) -> Result<(), ClientStoreError> {
        save(&self.folder.join(name), content, ReadAccess::Owner)
    }
}

fn load<T: DeserializeOwned>(path: &Path) -> Result<Option<T>, ClientStoreError> {
    let bytes = match fs::read(path) {
        Ok(bytes) => Zeroizing::new(bytes),
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(ClientStoreError::Io(path.to_owned(), error)),
    };
    // The parser's error could quote a key.
    let damaged = |_| ClientStoreError::Damaged(path.to_owned());
    match serde_json::from_slice::<VersionedFile<serde::de::IgnoredAny>>(&bytes).map_err(damaged)?.format {
        ..=FORMAT_VERSION => {
            Ok(Some(serde_json::from_slice::<VersionedFile<T>>(&bytes).map_err(damaged)?.content))
        }
        newer => Err(ClientStoreError::FormatTooNew(path.to_owned(), newer)),
    }
}

fn save(path: &Path, content: &impl Serialize, readers: ReadAccess) -> Result<(), ClientStoreError> {
    let write = || {
        // Large enough never to grow, which would leave a copy of the keys behind.
        let mut bytes = Zeroizing::new(Vec::with_capacity(8192));
        serde_json::to_writer(&mut *bytes, &VersionedFile { format: FORMAT_VERSION, content })?;
        create_parent_dir(path, readers)?;
        let temp_path = path.with_extension("new");
        // A crash may have left one.
        fs::remove_file(&temp_path).ok();
        let mut file = open_options(readers).write(true).create_new(true).open(&temp_path)?;
        set_mode(&temp_path, readers.mode() & 0o666)?;
        file.write_all(&bytes)?;
        file.sync_all()?;
        drop(file);
        fs::rename(&temp_path, path)?;
        sync_rename(path)
    };
    write().map_err(|error| ClientStoreError::Io(path.to_owned(), error))
}

#[derive(Clone, Copy)]
pub(crate) enum ReadAccess {
    Owner,
    All,
}

impl ReadAccess {
    fn mode(self) -> u32 {
        match self {
            Self::Owner => 0o700,
            Self::All => 0o755,
        }
    }
}

/// A lock on it ends when it is closed, also by a crash.
pub(crate) fn open_lock_file(path: &Path) -> io::Result<File> {
    open_options(ReadAccess::Owner).write(true).create(true).truncate(false).open(path)
}

pub(crate) fn create_parent_dir(file: &Path, readers: ReadAccess) -> io::Result<()> {
    let is_missing = |folder: &&Path| !folder.as_os_str().is_empty() && !folder.is_dir();
    let Some(folder) = file.parent().filter(is_missing) else { return Ok(()) };
    create_parent_dir(folder, ReadAccess::All)?;
    fs::create_dir_all(folder)?;
    set_mode(folder, readers.mode())
}

#[cfg(unix)]
pub(crate) fn open_options(readers: ReadAccess) -> OpenOptions {
    let mut options = OpenOptions::new();
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, readers.mode() & 0o666);
    options
}

/// Sets the mode whatever the umask is.
#[cfg(unix)]
fn set_mode(path: &Path, mode: u32) -> io::Result<()> {
    fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(mode))
}

#[cfg(unix)]
fn sync_rename(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), |folder| File::open(folder)?.sync_all())
}

/// On Windows a file inherits the rights of its folder.
#[cfg(not(unix))]
pub(crate) fn open_options(_: ReadAccess) -> OpenOptions {
    OpenOptions::new()
}

#[cfg(not(unix))]
fn set_mode(_: &Path, _: u32) -> io::Result<()> {
    Ok(())
}

/// Flushing a file on NTFS also writes the journal that holds its new name.
#[cfg(not(unix))]
fn sync_rename(path: &Path) -> io::Result<()> {
    OpenOptions::new().write(true).open(path)?.sync_all()
}
