//! The menu of a site, and the icons of menus and tiles.

use http::Method;
use passquorum_sites_engine::staff::permission::AdminRights;

/// The pages of a site, and which of them a signed-in user may open.
pub(crate) struct SiteMap {
    pub(crate) sections: &'static [MenuSection],
    /// Whether a user with these rights may request a URL of the site.
    pub(crate) is_permitted: fn(&Method, &str, &AdminRights) -> bool,
}

/// An entry of the menu. It leads to the first of its pages that the user may open.
pub(crate) struct MenuSection {
    pub(crate) label: &'static str,
    pub(crate) icon: Icon,
    /// The path and the label of each page.
    pub(crate) pages: &'static [(&'static str, &'static str)],
}

/// A link to the place where a common job is done.
pub(crate) struct ShortcutLink {
    pub(crate) group: &'static str,
    pub(crate) url: String,
    pub(crate) label: &'static str,
}

/// The outline of an icon, as an SVG path in a square of 24 units.
#[derive(Clone, Copy)]
pub(crate) struct Icon(pub(crate) &'static str);

impl Icon {
    pub(crate) const CHART: Self = Self("M4 4v16h16M9 16v-5M14 16V7M19 16v-3");
    pub(crate) const KEY: Self =
        Self("M7.5 12a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9M11 13l9-9M17 7l3 3M14 10l2 2");
    pub(crate) const OPEN_LOCK: Self = Self("M5 11h14v10H5zM8 11V7a4 4 0 0 1 7.7-1.5M12 15v2");
    pub(crate) const PANELS: Self = Self("M4 4h6v8H4zM14 4h6v4h-6zM4 16h6v4H4zM14 12h6v8h-6z");
    pub(crate) const PERSON: Self = Self("M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8M4 21c0-4 3.5-6 8-6s8 2 8 6");
    pub(crate) const PHONE: Self = Self("M7 2.5h10v19H7zM9.5 11l2 2 3-4M11 18h2");
    pub(crate) const PLUG: Self = Self("M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0zM12 17v4");
    pub(crate) const SERVERS: Self = Self("M4 4h16v6H4zM4 14h16v6H4zM7 7h1M7 17h1");
    pub(crate) const SHIELD: Self = Self("M12 3l8 3v6c0 4-3 7.5-8 9-5-1.5-8-5-8-9V6zM9 12l2 2 4-4");
    pub(crate) const SLIDERS: Self = Self("M4 6h16M4 12h16M4 18h16M9 4v4M16 10v4M8 16v4");
    pub(crate) const STEPS: Self = Self("M10 6h10M10 12h10M10 18h10M4 6h2M4 12h2M4 18h2");
}
