//! The pages of the manual that the Admin site shows. They belong to the binary, so that an edit of a page rebuilds no library.

use passquorum_sites::ManualPage;

macro_rules! page {
    ($name:literal $(, $part:literal)* $(; $($picture:literal),+)?) => {
        ManualPage {
            name: $name,
            text: include_str!(concat!("../../docs/", $name, ".md")),
            site_paths: &[$($part),*],
            images: &[$($(($picture, include_bytes!(concat!("../../docs/", $picture)))),+)?],
        }
    };
}

pub(crate) const MANUAL_PAGES: &[ManualPage] = &[
    page!("admin-site"),
    page!("active-directory", "/admin/connections"),
    page!("after-a-breach", "/admin/breach"),
    page!("api"),
    page!("approvals", "/admin/approvals"),
    page!("backup"),
    page!("clients", "/admin/directory"),
    page!("concepts"; "diagram-concepts.svg"),
    page!("configuration", "/admin/policies", "/admin/users", "/admin/general", "/admin/history"),
    page!("connected-systems", "/admin/passwords/systems"),
    page!("controllers"; "diagram-controller-rules.svg"),
    page!("daily-tasks", "/admin/tasks"),
    page!("data-centres"; "diagram-data-centres.svg"),
    page!("directory-kinds"),
    page!("several-directories"),
    page!("directory-selftest"),
    page!("distance"),
    page!("errors"),
    page!("factors", "/admin/factors"),
    page!("findings"),
    page!("first-password"),
    page!("helpdesk"; "tour-helpdesk.png"),
    page!("history"),
    page!("install"; "diagram-network.svg"),
    page!("keys"),
    page!("languages", "/admin/languages", "/admin/looks"),
    page!("legacy-clients"),
    page!("locations"),
    page!("lockout"),
    page!("mail", "/admin/mail"),
    page!("methods"),
    page!("monitoring", "/admin/audit"),
    page!("objections"),
    page!("nodes", "/admin/nodes"),
    page!("offline-reset"; "diagram-offline-reset.svg"),
    page!("old-data"),
    page!("openid"),
    page!("operations"),
    page!("passwords", "/admin/passwords"; "tour-new-password.png"),
    page!("profiles"),
    page!("proofs"; "tour-self-service.png"),
    page!("providers"),
    page!("proxies"),
    page!("radius"),
    page!("reports", "/admin/", "/admin/reports"; "tour-dashboard.png"),
    page!("request-limits"),
    page!("role-changes"),
    page!("roles", "/admin/roles", "/admin/tokens"),
    page!("safeguards", "/admin/safeguards"),
    page!("side-by-side"),
    page!("siem", "/admin/webhooks"),
    page!("staff-sign-in", "/admin/factors/staff", "/admin/factors/passcode"),
    page!("workflows", "/admin/scripts"; "tour-designer.png"),
];

#[cfg(test)]
mod tests {
    #[test]
    fn each_page_has_the_pictures_that_it_shows() {
        for page in super::MANUAL_PAGES {
            let shown =
                page.text.split("![").skip(1).filter_map(|rest| rest.split_once("](")?.1.split(')').next());
            assert!(shown.eq(page.images.iter().map(|(name, _)| *name)), "{}", page.name);
        }
    }
}
