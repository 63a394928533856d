//! The entry point ("door") through which a visitor uses the Self-Service site. Only the first segment of the path
//! decides it. So one browser can use all doors side by side, and every node knows the door of a request.

/// An entry point of the Self-Service site. Pages link only to pages of the same door.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EntryPoint {
    /// A browser.
    Browser,
    /// The small window of a logon screen. No link leads out of it.
    Logon,
    /// The same under a released path.
    LegacyLogon,
}

impl EntryPoint {
    pub(crate) const ALL: [Self; 3] = [Self::Browser, Self::Logon, Self::LegacyLogon];

    /// The door that a path belongs to.
    pub(crate) fn from_path(path: &str) -> Self {
        Self::ALL
            .into_iter()
            .find(|entry_point| path.starts_with(entry_point.home_path()))
            .unwrap_or(Self::Browser)
    }

    /// The front page.
    pub(crate) const fn home_path(self) -> &'static str {
        match self {
            Self::Browser => "/self-service/",
            Self::Logon => "/logon/",
            Self::LegacyLogon => "/logon-old/",
        }
    }

    /// The front page without its last slash, as people type it.
    pub(crate) const fn base_path(self) -> &'static str {
        match self {
            Self::Browser => "/self-service",
            Self::Logon => "/logon",
            Self::LegacyLogon => "/logon-old",
        }
    }

    /// The path of the present step.
    pub(crate) const fn step_path(self) -> &'static str {
        match self {
            Self::Browser => "/self-service/step",
            Self::Logon => "/logon/step",
            Self::LegacyLogon => "/logon-old/step",
        }
    }

    /// Whether its pages are for a small window.
    pub(crate) fn is_logon_screen(self) -> bool {
        self != Self::Browser
    }
}
