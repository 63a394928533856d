//! The part of the fuzz target about OpenID Connect that needs no key set.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use super::{AuthorizationFlow, AuthorizationResponse, IdToken, IdTokenClaims, returning_to};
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
    let flow = AuthorizationFlow::fresh([0; 32]);
    if let (Ok(mut claims), Ok(more)) =
        (IdTokenClaims::parse(text.as_bytes()), IdTokenClaims::parse(text.as_bytes()))
    {
        let age = claims.check(&ISSUER, &flow, Timestamp(1_000_000)).ok().flatten();
        drop((claims.add(more), claims.identity(&ISSUER, age, IdToken(String::new()))));
    }
    let returned = AuthorizationResponse::parse(text);
    drop((returned.note(), flow.accept(returned)));
    let link = format!("https://i.example/?a=b&redirect_uri=x&state={}", "s".repeat(43));
    let back = returning_to(&link, "https://a.example/", text).expect("it is the link of a flow");
    assert_eq!(AuthorizationResponse::parse(&back).note().as_deref(), Some(text));
}

/// Claims that pass every check.
#[cfg(test)]
pub(crate) fn right_claims() -> Vec<u8> {
    let flow = AuthorizationFlow::fresh([0; 32]);
    let claims = json!({
        "iss": ISSUER.url.as_str(), "sub": "a", "aud": ["c"], "nonce": flow.nonce(), "iat": 1000, "exp": 1060,
        "auth_time": 990, "email": "a@b.example", "email_verified": true, "groups": ["g"],
    });
    let bytes = claims.to_string().into_bytes();
    IdTokenClaims::parse(&bytes).unwrap().check(&ISSUER, &flow, Timestamp(1_000_000)).unwrap();
    bytes
}
