//! Reads the header `Retry-After` (RFC 9110, 10.2.3).

use http::{HeaderMap, HeaderName, header};
use std::time::{Duration, SystemTime};

/// Longer times are cut to this, because they are probably a mistake.
const MAX_DELAY: Duration = Duration::from_secs(60 * 60);

/// The waiting time in an answer. The header has seconds, or a time by the server's own clock.
pub(crate) fn retry_after(headers: &HeaderMap) -> Option<Duration> {
    let text = |name: HeaderName| headers.get(name)?.to_str().ok().map(str::trim);
    let time = |text: &str| httpdate::parse_http_date(text).ok();
    let value = text(header::RETRY_AFTER)?;
    let delay = match value.parse() {
        Ok(seconds) => Duration::from_secs(seconds),
        Err(_) => {
            let now: SystemTime = time(text(header::DATE)?)?;
            time(value)?.duration_since(now).ok()?
        }
    };
    Some(delay.min(MAX_DELAY))
}

#[cfg(test)]
mod tests {
    use super::*;
    use http::HeaderValue;

    fn read(after: &'static str, date: &'static str) -> Option<u64> {
        let values = [(header::RETRY_AFTER, after), (header::DATE, date)];
        let headers = values.map(|(name, value)| (name, HeaderValue::from_static(value)));
        retry_after(&headers.into_iter().collect()).map(|delay| delay.as_secs())
    }

    #[test]
    fn a_server_says_how_long_in_seconds_or_until_when_by_its_own_clock() {
        let date = "Tue, 01 Jan 2030 10:00:00 GMT";
        assert_eq!(read("120", date), Some(120));
        assert_eq!(read(" 0 ", date), Some(0));
        assert_eq!(read("Tue, 01 Jan 2030 10:02:00 GMT", date), Some(120));
        assert_eq!(read("Tuesday, 01-Jan-30 10:02:00 GMT", date), Some(120));
        assert_eq!(read("Tue, 01 Jan 2030 10:02:00 GMT", ""), None, "the server's clock is not known");
        assert_eq!(read("Tue, 01 Jan 2030 09:00:00 GMT", date), None, "it is over");
        assert_eq!(read("soon", date), None);
    }

    #[test]
    fn retry_delay_is_capped_at_one_hour() {
        assert_eq!(read("31536000", ""), Some(3600));
        assert_eq!(read("99999999999999999999999999", ""), None);
    }
}
