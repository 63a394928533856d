//! Links to the commonest jobs of an administrator.

use crate::admin::context::{HELPDESK_RESETS, TEST_MAIL};
use crate::view::Page;
use passquorum_domain::config::RealmConfig;

/// The address and the label of each job that this administrator may do.
pub(super) fn of(config: &RealmConfig, page: &Page) -> Vec<(String, &'static str)> {
    // With several policies the administrator has to choose one first.
    let in_policy = |rest: &str| match config.policies.as_slice() {
        [only] => format!("/admin/policies/{}{rest}", only.id),
        _ => "/admin/policies".to_owned(),
    };
    let first_domain =
        config.connections.first().map(|connection| connection.id.to_string()).unwrap_or_default();
    let changes = [
        (in_policy("#f-length-min"), "Set the minimum password length"),
        (in_policy("#f-methods-offered-app"), "Choose how users prove who they are"),
        (in_policy("/questions#f-text"), "Add a security question"),
        (
            in_policy(&format!("?tick={HELPDESK_RESETS}#{HELPDESK_RESETS}")),
            "Let the helpdesk reset passwords",
        ),
        ("/admin/policies/new#f-name".to_owned(), "Add a policy for one group"),
        (format!("/admin/roles#f-administrators-{first_domain}"), "Give a group a role"),
        (format!("/admin/mail?tick={TEST_MAIL}#f-general-mail-sender"), "Set up and test email"),
        ("/admin/looks#f-general-looks-logo".to_owned(), "Change the logo"),
        ("/admin/history".to_owned(), "Undo a change"),
    ];
    let questions = [
        ("/admin/reports/show?report=must-register".to_owned(), "See who has not registered"),
        ("/admin/reports/show?report=user-actions#name".to_owned(), "See what a user did"),
    ];
    let uses_questions = config.policies.iter().any(|policy| policy.uses_questions());
    let changes =
        changes.into_iter().filter(|(address, _)| uses_questions || !address.contains("/questions"));
    let changes = changes.filter(|_| page.rights.are_full());
    changes.chain(questions).filter(|(address, _)| page.opens(address)).collect()
}
