//! The parser of bearer tokens.

use passquorum_sites::api::auth::parse_bearer;

#[test]
fn a_bearer_header_is_taken_apart_only_when_it_is_whole() {
    let id = "0190a3c4-0000-4000-8000-000000000001";
    assert!(parse_bearer(&format!("Bearer pqa1.{id}.s3cret")).is_some_and(|(_, secret)| secret == "s3cret"));
    assert!(parse_bearer(&format!("bearer pqa1.{id}.s")).is_some());
    for broken in ["", "Bearer", "Basic pqa1.x.y", "Bearer pqa1.x.y", &format!("Bearer pqa1.{id}.")] {
        assert_eq!(parse_bearer(broken), None, "{broken}");
    }
}
