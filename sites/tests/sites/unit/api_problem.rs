//! The HTTP statuses of the API's errors.

use http::StatusCode;
use passquorum_domain::ports::ProposeError;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites::api::ApiError;

#[test]
fn every_code_has_a_status_that_says_it_failed() {
    for code in ErrorCode::ALL {
        let status = ApiError::new(*code, "").status;
        assert!(status.is_client_error() || status.is_server_error(), "{code}: {status}");
    }
}

#[test]
fn unapplied_and_unknown_outcomes_have_different_statuses() {
    assert_eq!(ApiError::from(ProposeError::NoQuorum).status, StatusCode::SERVICE_UNAVAILABLE);
    assert_eq!(ApiError::from(ProposeError::Unknown).status, StatusCode::GATEWAY_TIMEOUT);
    assert_eq!(ApiError::from(Rejection::TooOld).status, StatusCode::GATEWAY_TIMEOUT);
}
