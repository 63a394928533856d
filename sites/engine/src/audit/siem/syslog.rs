//! A syslog message (RFC 5424) in the frame that TLS carries (RFC 5425).

use super::{PRODUCT_NAME, SiemRecord, format_time};

/// The facility *log audit*.
const FACILITY_LOG_AUDIT: u8 = 13;
const SEVERITY_WARNING: u8 = 4;
const SEVERITY_INFO: u8 = 6;
const MAX_HOSTNAME_LEN: usize = 255;

/// The message with its length before it, or else with a line feed after it. `line` is the record in the receiver's format.
///
/// The line gets no byte order mark: parsers of JSON and CEF would take it for content.
pub fn format_frame(record: &SiemRecord, host: &str, line: &str, line_feed: bool) -> String {
    let priority =
        FACILITY_LOG_AUDIT * 8 + if record.is_warning() { SEVERITY_WARNING } else { SEVERITY_INFO };
    let host: String = host.chars().filter(char::is_ascii_graphic).take(MAX_HOSTNAME_LEN).collect();
    let host = if host.is_empty() { "-" } else { host.as_str() };
    let message = format!(
        "<{priority}>1 {} {host} {PRODUCT_NAME} - {} - {line}",
        format_time(record.time),
        record.event
    );
    if line_feed { message + "\n" } else { format!("{} {message}", message.len()) }
}
