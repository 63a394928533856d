//! The part of the fuzz target about the lists that operators bring.

use super::{build, hash_export};

/// Reads the lines as those of a list of words, of a published list of hashes, and of a controller's export.
pub(crate) fn lines(data: &[u8]) {
    build::words::fuzz(&String::from_utf8_lossy(data));
    for line in data.split(|byte| *byte == b'\n') {
        build::parse_hash_line(line);
        str::from_utf8(line).ok().and_then(hash_export::parse_line);
    }
}
