//! The sections of the Admin site's menu, and their pages.

use super::factors::{self, passcode};
use super::{
    BRANDING_PATH, approvals, breach, cluster, contacts, directory_rights, languages, passwords,
    personal_data, reports, roles, safeguards, tokens, users,
};
use crate::view::navigation::{Icon, MenuSection};

pub(super) const SECTIONS: &[MenuSection] = &[
    MenuSection { label: "Dashboard", icon: Icon::PANELS, pages: &[("/admin/", "Dashboard")] },
    MenuSection {
        label: "Users",
        icon: Icon::PERSON,
        pages: &[
            (users::PAGE_PATH, "Find a user"),
            (approvals::PAGE_PATH, "Approvals"),
            (contacts::PAGE_PATH, "Import contacts"),
            (breach::PAGE_PATH, "After a breach"),
            (personal_data::PAGE_PATH, "Erase a leaver"),
        ],
    },
    MenuSection {
        label: "Self-service",
        icon: Icon::KEY,
        pages: &[
            ("/admin/policies", "Policies"),
            (safeguards::PAGE_PATH, "Safeguards"),
            (directory_rights::PAGE_PATH, "Who else can reset"),
            (passwords::PAGE_PATH, "Passwords"),
            (factors::PAGE_PATH, "Strong methods"),
            ("/admin/scripts", "Scripts"),
        ],
    },
    MenuSection {
        label: "Reporting",
        icon: Icon::CHART,
        pages: &[(reports::PAGE_PATH, "Reports"), ("/admin/audit", "Audit")],
    },
    MenuSection {
        label: "Connections",
        icon: Icon::PLUG,
        pages: &[
            ("/admin/connections", "Domains"),
            (passwords::SYSTEMS_PATH, "Connected systems"),
            ("/admin/mail", "Email"),
            ("/admin/webhooks", "Webhooks"),
            ("/admin/directory", "Clients"),
        ],
    },
    MenuSection {
        label: "Access",
        icon: Icon::SHIELD,
        pages: &[
            ("/admin/roles", "Roles"),
            (roles::members::PAGE_PATH, "List of administrators"),
            (factors::STAFF_PATH, "Admin and Helpdesk sign-in"),
            (passcode::PAGE_PATH, "Temporary access code"),
            (tokens::PAGE_PATH, "Tokens"),
        ],
    },
    MenuSection { label: "Cluster", icon: Icon::SERVERS, pages: &[(cluster::PAGE_PATH, "Cluster")] },
    MenuSection {
        label: "Settings",
        icon: Icon::SLIDERS,
        pages: &[
            ("/admin/general", "General"),
            (BRANDING_PATH, "Appearance"),
            (languages::PAGE_PATH, "Languages"),
            ("/admin/tasks", "Daily tasks"),
            ("/admin/history", "History"),
        ],
    },
];
