//! Whether a user must register.
//!
//! Beside its service connection points the realm keeps markers, which only the users who must register can read.

use crate::connection_point::{self, DiscoveredPoint};
use crate::directory::{ClientDirectory, ClientDirectoryError};
use crate::language::UserLanguage;
use crate::site_selection::{MAX_AGE, PointFilter};
use crate::target_url::TargetUrl;
use crate::texts::Text;
use std::fmt;
use std::time::Duration;

/// After a click on a reminder. The changed marker may take three hours to reach the controller of another Active Directory site.
pub const PAUSE_AFTER_CLICK: Duration = Duration::from_hours(4);

/// Where a reminder leads. The logon screen's URL may offer nothing but a reset.
#[must_use]
pub fn registration_url(logon_url: &str) -> String {
    TargetUrl::parse(logon_url)
        .map_or_else(|| logon_url.to_owned(), |target| format!("{}/self-service/", target.base_url()))
}

/// What a client can report to its user.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RegistrationStatus {
    MustRegister,
    NotListed,
}

impl RegistrationStatus {
    /// Decides by the points that the user can read. The markers of a realm without a usable point may be outdated.
    #[must_use]
    pub fn from_points(points: &[DiscoveredPoint], filter: PointFilter<'_>) -> Self {
        let usable = filter.select_usable(points);
        let mut markers = points.iter().filter(|point| point.is_marker && point.realm.is_some());
        if markers.any(|marker| usable.iter().any(|point| point.realm == marker.realm)) {
            Self::MustRegister
        } else {
            Self::NotListed
        }
    }

    /// The reminder, if the user needs one.
    #[must_use]
    pub fn reminder_text(self, language: &UserLanguage) -> Option<&'static str> {
        (self == Self::MustRegister).then(|| Text::MustRegister.localize(language))
    }
}

impl fmt::Display for RegistrationStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::MustRegister => "the user must register",
            Self::NotListed => "no current marker lists the user, so clients show no reminder",
        })
    }
}

/// Asks about the user who is bound to the directory. With a `realm`, only that realm counts. `now` is the time since 1970.
///
/// # Errors
/// When the controller does not answer or refuses.
pub fn read_registration(
    directory: &mut dyn ClientDirectory,
    realm: Option<&str>,
    now: Duration,
) -> Result<RegistrationStatus, ClientDirectoryError> {
    let domain = directory.read_domain_dn()?;
    let points = connection_point::read_all(directory, &domain)?;
    Ok(RegistrationStatus::from_points(&points, PointFilter { affinity: realm, now, max_age: MAX_AGE }))
}
