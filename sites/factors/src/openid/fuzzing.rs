//! The part of the fuzz target about OpenID Connect that needs no key set.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use super::{AuthorizationFlow, AuthorizationResponse, IdToken, IdTokenClaims, with_redirect_uri};
use passquorum_domain::config::factors::OidcIssuer;
use passquorum_domain::types::time::Timestamp;
use serde_json::json;
use std::sync::LazyLock;

static ISSUER: LazyLock<OidcIssuer> = LazyLock::new(|| {
    let issuer = json!({
        "name": "i", "label": "i", "url": "https://i.example", "client": "c",
        "claim": "email", "attribute": "mail", "groups_claim": "groups",
    });
    serde_json::from_value(issuer).expect("it is an issuer")
});

/// Reads the text as the claims of a token with a right signature, and as the URL of a browser's return.
pub(crate) fn claims_and_return(text: &str) {
    let flow = AuthorizationFlow::forced_sign_in([0; 32]);
    if let (Ok(mut claims), Ok(user_info)) =
        (IdTokenClaims::parse(text.as_bytes()), IdTokenClaims::parse(text.as_bytes()))
    {
        let age = claims.check(&ISSUER, &flow, Timestamp(1_000_000)).ok().flatten();
        drop((claims.merge_user_info(user_info), claims.identity(&ISSUER, age, IdToken(String::new()))));
    }
    let response = AuthorizationResponse::parse(text);
    drop((response.note(), flow.accept(response)));
    let link = format!("https://i.example/?a=b&redirect_uri=x&state={}", "s".repeat(43));
    let url = with_redirect_uri(&link, "https://a.example/", text).expect("it is the link of a flow");
    assert_eq!(AuthorizationResponse::parse(&url).note().as_deref(), Some(text));
}

/// Claims that pass every check.
#[cfg(test)]
pub(crate) fn valid_claims() -> Vec<u8> {
    let flow = AuthorizationFlow::forced_sign_in([0; 32]);
    let claims = json!({
        "iss": ISSUER.url.as_str(), "sub": "a", "aud": ["c"], "nonce": flow.nonce(), "iat": 1000, "exp": 1060,
        "auth_time": 990, "email": "a@b.example", "email_verified": true, "groups": ["g"],
    });
    let bytes = claims.to_string().into_bytes();
    IdTokenClaims::parse(&bytes).unwrap().check(&ISSUER, &flow, Timestamp(1_000_000)).unwrap();
    bytes
}
