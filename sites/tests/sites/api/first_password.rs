//! An HR system sends links for a first password.

use super::Api;
use crate::method_list::first_password::allow_links;
use crate::notify::letters;
use serde_json::json;

const PATH: &str = "/api/v1/first-password";

#[tokio::test]
async fn a_repeated_request_sends_one_link_and_refusals_name_their_cause() {
    let api = Api::new();
    let send = async |name: &str, to: &str| {
        let body = json!({ "name": name, "to": to, "language": "de" }).to_string();
        api.call("POST", PATH, &[("idempotency-key", "hire-1")], body).await
    };
    let off = send("alice", "alice@home.example").await.problem(403, "PQ-FORBIDDEN");
    assert!(off["detail"].as_str().unwrap().contains("An administrator can turn them on"));
    allow_links(&api.world);
    send("nobody", "alice@home.example").await.problem(404, "PQ-NOT-FOUND");
    send("root", "alice@home.example").await.problem(403, "PQ-FORBIDDEN");
    send("alice", "+49 171 3920012").await.problem(400, "PQ-BAD-INPUT");
    let first = send("alice", "alice@home.example").await.json();
    api.world.clock.forward(passquorum_domain::types::time::Span::minutes(1));
    assert_eq!(send("EXAMPLE\\alice", "alice@home.example").await.json(), first);
    let corrected = send("alice", "other@home.example").await.problem(409, "PQ-TICKET-USED");
    assert_eq!(corrected["conflict"], "key-used");
    let [email, _notice] = letters(&api.world).try_into().unwrap();
    assert!(email.text.contains("Ihr Benutzername ist alice"), "{}", email.text);
}
