//! The part of the fuzz target about the lists that operators bring.

use super::{build, exported};

/// Reads each line as one of a published list, and as one of a controller's export.
pub(crate) fn lines(data: &[u8]) {
    for line in data.split(|byte| *byte == b'\n') {
        build::hash_of(line);
        str::from_utf8(line).ok().and_then(exported::entry);
    }
}
