//! The notations of time in directories.

use crate::connection::{LdapConnection, filter};
use crate::error::LdapRequestError;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;

/// The time of the controller's clock as a Windows FILETIME. The domain decides by this clock.
pub(crate) async fn read_server_time(connection: &LdapConnection) -> Result<Option<i64>, LdapRequestError> {
    let root = connection.read("", filter::ANY_OBJECT, &["currentTime"]).await?;
    Ok(root.as_ref().and_then(|root| root.text("currentTime")).and_then(generalized_to_file_time))
}

/// The milliseconds between 1601 and 1970.
const UNIX_EPOCH_OFFSET_MS: i64 = 11_644_473_600_000;

/// Converts a generalized time.
pub(crate) fn parse_generalized(text: &str) -> Option<Timestamp> {
    generalized_to_file_time(text).and_then(from_file_time)
}

/// Converts a Windows FILETIME; `None` when it means never.
pub(crate) fn from_file_time(ticks: i64) -> Option<Timestamp> {
    let milliseconds = (0 < ticks && ticks < i64::MAX).then_some(ticks / 10_000 - UNIX_EPOCH_OFFSET_MS)?;
    u64::try_from(milliseconds).ok().map(Timestamp)
}

/// Converts a generalized time such as `20260102030405.0Z` to a Windows FILETIME: 100 ns since 1601-01-01.
fn generalized_to_file_time(text: &str) -> Option<i64> {
    Some((utc::parse_generalized(text)? * 1000 + UNIX_EPOCH_OFFSET_MS) * 10_000)
}

/// The generalized time of an instant.
pub(crate) fn format_generalized(at: Timestamp) -> String {
    utc::format(at).chars().filter(char::is_ascii_digit).take(14).chain(['Z']).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_controllers_clock_reads_as_file_time() {
        assert_eq!(generalized_to_file_time("16010101000000.0Z"), Some(0));
        assert_eq!(generalized_to_file_time("19700101000000.0Z"), Some(116_444_736_000_000_000));
        assert_eq!(generalized_to_file_time("20240229123456.0Z"), Some(133_536_836_960_000_000));
        assert_eq!(generalized_to_file_time("2024"), None);
        assert_eq!(generalized_to_file_time("é"), None);
    }

    #[test]
    fn a_time_that_means_never_has_no_instant() {
        assert_eq!(parse_generalized("19700101000001.0Z"), Some(Timestamp(1000)));
        assert_eq!(from_file_time(116_444_736_000_010_000), Some(Timestamp(1)));
        assert_eq!([0, i64::MAX, -1, 1].map(from_file_time), [None; 4]);
    }
}
