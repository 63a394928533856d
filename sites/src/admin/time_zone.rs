//! The realm's time zone is stored inside the default start time. Forms and reviews show the two apart.

use passquorum_domain::config::daily_time::DailyTime;

pub(super) const ZONE_LABEL: &str = "Time zone";
/// What follows the time of day if a start time names its zone.
pub(super) const ZONE_SEPARATORS: [char; 3] = [' ', '+', '-'];

pub(super) fn time_of_day(start: DailyTime) -> String {
    start.to_string().split(ZONE_SEPARATORS).next().unwrap_or_default().to_owned()
}
