//! Tests that the API accepts the example requests in `docs/api.md`.

use passquorum_sites_engine::helpdesk::api::{
    SearchRequest, SignInRequest, TaskRequest, VerifyCallerRequest,
};
use passquorum_sites_engine::self_service::api::{StartRunRequest, StepRequest};
use serde::de::DeserializeOwned;

const PAGE: &str = include_str!("../../../../docs/api.md");

/// Reads the body of a line such as `api run '{…}'`.
fn read<T: DeserializeOwned>(request: &str) {
    let (_, rest) = PAGE.split_once(&format!("\napi {request} '")).unwrap();
    let (body, _) = rest.split_once('\'').unwrap();
    if let Err(error) = serde_json::from_str::<T>(body) {
        panic!("{request}: {error}");
    }
}

#[test]
fn each_is_one_that_the_api_takes() {
    read::<StartRunRequest>("run");
    read::<StepRequest>("step");
    read::<SignInRequest>("sign-in");
    read::<SearchRequest>("person");
    read::<VerifyCallerRequest>("verify");
    read::<TaskRequest>("task");
}
