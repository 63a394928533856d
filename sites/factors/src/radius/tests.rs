//! Tests of the packets, with the example of RFC 2865, section 7.1.

use super::*;
use data_encoding::HEXLOWER;
use proptest::prelude::*;

const ACCEPT: &str = "0200002686fe220e7624ba2a1005f6bf9b55e0b20606000000010f06000000000e06c0a80103";

fn bytes(hex: &str) -> Vec<u8> {
    HEXLOWER.decode(hex.as_bytes()).unwrap()
}

fn server(secret: &str, accept_unsigned: bool) -> RadiusEndpoint {
    let address = "127.0.0.1:1812".parse().unwrap();
    let secret = Zeroizing::new(secret.into());
    RadiusEndpoint { address, secret, timeout: Span::seconds(1), accept_unsigned, sends_push: false }
}

fn request(user: &str, password: &str) -> Result<AccessRequest, RadiusError> {
    let password = Zeroizing::new(password.into());
    let request = RadiusRequest { user: user.into(), password, nas_identifier: "nas".into(), state: None };
    AccessRequest::new(
        &request,
        b"xyzzy5461",
        bytes("000f403f9473978057bd83d5cb98f4227a").try_into().unwrap(),
    )
}

#[test]
fn a_request_hides_the_password_as_the_standard_does_and_begins_with_its_signature() {
    let request = request("nemo", "arctangent").unwrap();
    assert!(HEXLOWER.encode(request.as_bytes()).contains("01066e656d6f02120dbe708d93d413ce3196e43f782a0aee"));
    assert_eq!(request.as_bytes()[20..22], [80, 18]);
}

#[test]
fn an_unsigned_answer_counts_only_where_that_is_allowed_and_only_with_the_right_secret() {
    let read = |server| request("nemo", "arctangent").unwrap().parse_response(&bytes(ACCEPT), &server);
    assert_eq!(read(server("xyzzy5461", true)).unwrap().verdict, RadiusResponseCode::Accept);
    assert_eq!(read(server("xyzzy5461", false)), Err(RadiusError::Unsigned));
    assert_eq!(read(server("another", true)), Err(RadiusError::WrongSecret));
}

#[test]
fn a_right_response_authenticator_does_not_make_up_for_a_wrong_signature() {
    use md5::{Digest as _, Md5};
    let request = request("nemo", "arctangent").unwrap();
    let head = [2, 0, 0, 38];
    let body = [&[80, 18][..], &[7; 16]].concat();
    let digest = Md5::digest([&head[..], &request.as_bytes()[4..20], &body, b"xyzzy5461"].concat());
    let answer = [&head[..], &digest, &body].concat();
    assert_eq!(request.parse_response(&answer, &server("xyzzy5461", true)), Err(RadiusError::WrongSecret));
}

#[test]
fn overlong_credentials_are_rejected_not_truncated() {
    assert!(request(&"u".repeat(253), &"p".repeat(128)).is_ok());
    assert!(request(&"u".repeat(254), "p").is_err());
    assert!(request("u", &"p".repeat(129)).is_err());
}

proptest! {
    #[test]
    fn no_changed_or_arbitrary_datagram_is_an_answer(
        (at, flip) in (0..38_usize, 1..=255_u8),
        body in prop::collection::vec(0..24_u8, 16..100),
    ) {
        let (request, server) = (request("nemo", "arctangent").unwrap(), server("xyzzy5461", true));
        let mut changed = bytes(ACCEPT);
        changed[at] ^= flip;
        prop_assert!(request.parse_response(&changed, &server).is_err());
        let arbitrary = [&[2, 0, 0, u8::try_from(body.len() + 4).unwrap()][..], &body].concat();
        prop_assert!(request.parse_response(&arbitrary, &server).is_err());
    }
}
