//! Reads a whole file, up to a maximum size, so that a wrong file such as a disk image is refused quickly.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// For certificates, keys and secrets.
const DEFAULT_MAX_MIB: u64 = 16;
/// Three times the largest configuration. Parsing TOML can take over 200 times the size of its text.
pub(crate) const MAX_SETTINGS_MIB: u64 = 3;

pub(crate) fn read_settings(path: &Path) -> io::Result<Vec<u8>> {
    read_limited(File::open(path)?, MAX_SETTINGS_MIB)
}

pub(crate) fn read(path: &Path) -> io::Result<Vec<u8>> {
    read_file(File::open(path)?)
}

pub(crate) fn read_file(file: File) -> io::Result<Vec<u8>> {
    read_limited(file, DEFAULT_MAX_MIB)
}

/// The file may be a pipe, which has no length.
pub(crate) fn read_limited(file: File, max_mib: u64) -> io::Result<Vec<u8>> {
    let max = max_mib << 20;
    let length = file.metadata()?.len();
    let too_large =
        || io::Error::other(format!("it is larger than {max_mib} MiB; check that it is the right file"));
    // Allocates once: growing would leave copies of a secret behind.
    let mut content =
        Vec::with_capacity(usize::try_from(length).ok().filter(|_| length <= max).ok_or_else(too_large)?);
    if file.take(max + 1).read_to_end(&mut content)? as u64 > max { Err(too_large()) } else { Ok(content) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_beyond_the_maximum_is_refused_and_so_is_an_endless_one() {
        let file = tempfile::NamedTempFile::new().unwrap();
        file.as_file().set_len(1 << 20).unwrap();
        assert_eq!(read_limited(file.reopen().unwrap(), 1).unwrap().len(), 1 << 20);
        file.as_file().set_len((1 << 20) + 1).unwrap();
        for file in [file.reopen().unwrap(), File::open("/dev/zero").unwrap()] {
            assert!(read_limited(file, 1).unwrap_err().to_string().starts_with("it is larger than 1 MiB"));
        }
    }
}
