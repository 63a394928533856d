//! The texts of failures and remedies.

use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::Message;
use passquorum_sites_engine::locale::text::{
    DOMAIN_REFUSES_PASSWORD, NODE_HOLDS_NO_KEY, WRONG_PASSWORD, error_message, error_remedy,
};

#[test]
fn only_self_service_errors_mention_the_helpdesk() {
    for code in ErrorCode::ALL.iter().copied() {
        for site in [Site::Helpdesk, Site::Admin] {
            let remedy = error_remedy(code, site).to_string();
            assert!(!remedy.to_lowercase().contains("helpdesk"), "{code} on {site:?}: {remedy}");
        }
    }
    assert!(error_remedy(ErrorCode::NoQuorum, Site::SelfService).to_string().contains("call the helpdesk"));
    let advice = error_remedy(ErrorCode::NoQuorum, Site::Admin).to_string();
    assert!(advice.contains("passquorum doctor --explain PQ-NO-QUORUM says"), "{advice}");
}

#[test]
fn employees_get_no_advice_for_administrators() {
    for code in ErrorCode::ALL.iter().copied() {
        let remedy = error_remedy(code, Site::SelfService).to_string();
        for word in ["administrator", "passquorum", "node", "voter", "token", "configuration", "realm"] {
            assert!(!remedy.contains(word), "{code}: {remedy}");
        }
    }
}

#[test]
fn a_directory_refusal_blames_neither_network_nor_rights() {
    let error = |reason| {
        AppError::from(DirectoryError {
            dc: String::new(),
            operation: "",
            reason,
            ad_code: None,
            retry: RetrySafety::Pointless,
        })
    };
    assert!(error(DirectoryErrorKind::ReadOnly).to_string().contains("accepts no changes"));
    for reason in [DirectoryErrorKind::NeverDemanded, DirectoryErrorKind::CannotChange] {
        assert!(error(reason).remedy(Site::Helpdesk).to_string().contains("will not help"), "{reason}");
    }
}

/// The document quotes texts that users read.
#[test]
fn the_document_of_results_has_these_words() {
    const DOCUMENT: &str = include_str!("../../../../docs/directory-results.md");
    let refused = [ErrorCode::DirectoryRefused, ErrorCode::DirectoryUnreachable, ErrorCode::UnknownOutcome];
    let fields = [WRONG_PASSWORD, DOMAIN_REFUSES_PASSWORD].map(Message::from);
    for text in fields.into_iter().chain(refused.map(error_message)) {
        assert!(DOCUMENT.contains(&format!("*{text}*")), "{text}");
    }
    for code in refused {
        assert!(DOCUMENT.contains(code.as_str()), "{code}");
    }
}

/// The node that shows one of these cannot know what another node has done.
#[test]
fn no_text_of_an_outage_denies_a_change() {
    use ErrorCode::{
        Busy, ClockSkew, DirectoryRefused, DirectoryUnreachable, NoBreachList, NoQuorum, NoVoter,
    };
    let codes = [Busy, ClockSkew, DirectoryRefused, DirectoryUnreachable, NoBreachList, NoQuorum, NoVoter];
    for text in codes.map(error_message).into_iter().chain([Message::from(NODE_HOLDS_NO_KEY)]) {
        assert!(!text.to_string().to_lowercase().contains("nothing"), "{text}");
    }
    assert!(!include_str!("../../../../ops/haproxy/errors/no-node.html").contains("Nothing was"));
}
