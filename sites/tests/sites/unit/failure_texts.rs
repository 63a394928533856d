//! The texts of failures and remedies.

use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::locale::Message;
use passquorum_sites_engine::locale::text::{
    DOMAIN_REFUSES_PASSWORD, WRONG_PASSWORD, what_happened, what_to_do,
};

#[test]
fn only_people_at_the_self_service_site_are_told_to_ask_the_helpdesk() {
    for code in ErrorCode::ALL.iter().copied() {
        for site in [Site::Helpdesk, Site::Admin] {
            let remedy = what_to_do(code, site).to_string();
            assert!(!remedy.to_lowercase().contains("helpdesk"), "{code} on {site:?}: {remedy}");
        }
    }
    assert!(what_to_do(ErrorCode::NoQuorum, Site::SelfService).to_string().contains("call the helpdesk"));
    let told = what_to_do(ErrorCode::NoQuorum, Site::Admin).to_string();
    assert!(told.contains("passquorum doctor --explain PQ-NO-QUORUM says"), "{told}");
}

/// The document quotes texts that users read.
#[test]
fn the_document_of_results_has_these_words() {
    const DOCUMENT: &str = include_str!("../../../../docs/directory-results.md");
    let refused = [ErrorCode::DirectoryRefused, ErrorCode::DirectoryUnreachable, ErrorCode::UnknownOutcome];
    let fields = [WRONG_PASSWORD, DOMAIN_REFUSES_PASSWORD].map(Message::from);
    for text in fields.into_iter().chain(refused.map(what_happened)) {
        assert!(DOCUMENT.contains(&format!("*{text}*")), "{text}");
    }
    for code in refused {
        assert!(DOCUMENT.contains(code.as_str()), "{code}");
    }
}
