//! Tests of Kerberos requests. The end-to-end tests have those of a real domain.

use super::*;
use proptest::prelude::*;
use std::sync::LazyLock;

/// 2026-09-21 14:13:20 UTC.
const NOW: Timestamp = Timestamp(1_790_000_000_000);
const GOOD: FakeKerberosRequest<'static> = FakeKerberosRequest {
    service_realm: "EXAMPLE.COM",
    salt: "EXAMPLE.COMsvc",
    password: "Svc-Secret",
    cipher: 18,
    flags: 0x40,
    realm: "EXAMPLE.COM",
    user: "jürgen",
    rids: &[1104],
    is_pac_forged: false,
    start: "20260921080000Z",
    end: "20260921180000Z",
    sender: "jürgen",
    sent_at: "20260921141320Z",
};

fn accept(token: &[u8]) -> Result<KerberosPrincipal, KerberosError> {
    let names = ["svc", "service", "HTTP/pw.example.com"].map(str::to_owned);
    KerberosRequest::parse(token)?
        .accept(&KerberosService { realm: "example.com", names: &names, password: b"Svc-Secret" }, NOW)
}

#[test]
fn a_request_is_accepted_in_each_wrapping_with_each_aes_and_each_salt() {
    let tokens = [
        GOOD.to_spnego(),
        FakeKerberosRequest { salt: "EXAMPLE.COMHTTPpw.example.com", ..GOOD }.to_ap_request(),
        FakeKerberosRequest { user: "root@example.com", sender: "root@example.com", ..GOOD }.to_ap_request(),
        FakeKerberosRequest { cipher: 17, sent_at: "20260921141820Z", ..GOOD }.to_gss_token(),
        FakeKerberosRequest { salt: "EXAMPLE.COMservice", sent_at: "20260921140820Z", ..GOOD }
            .to_ap_request(),
    ];
    for token in tokens {
        assert_eq!(accept(&token.unwrap()).unwrap().sid, "S-1-5-21-1-2-3-1104");
    }
}

#[test]
fn each_fault_of_a_request_has_its_own_cause() {
    use KerberosError::*;
    for (forged, cause) in [
        (FakeKerberosRequest { cipher: 23, ..GOOD }, NotAes),
        (FakeKerberosRequest { password: "Another", ..GOOD }, WrongKey),
        (FakeKerberosRequest { realm: "PARTNER.COM", ..GOOD }, ForeignUser),
        (FakeKerberosRequest { flags: 0x41, ..GOOD }, OutOfDate),
        (FakeKerberosRequest { start: "20260921141821Z", ..GOOD }, OutOfDate),
        (FakeKerberosRequest { end: "20260921140819Z", ..GOOD }, OutOfDate),
        (FakeKerberosRequest { end: "2026", ..GOOD }, Malformed),
        (FakeKerberosRequest { sender: "root", ..GOOD }, WrongAuthenticator),
        (FakeKerberosRequest { sent_at: "20260921141821Z", ..GOOD }, ClockSkew),
        (FakeKerberosRequest { sent_at: "20260921140819Z", ..GOOD }, ClockSkew),
        (FakeKerberosRequest { rids: &[], ..GOOD }, NoPac),
        (FakeKerberosRequest { rids: &[0], ..GOOD }, NoPac),
        (FakeKerberosRequest { rids: &[500, 1104], ..GOOD }, NoPac),
        (FakeKerberosRequest { is_pac_forged: true, ..GOOD }, UnsignedPac),
    ] {
        assert_eq!(accept(&forged.to_spnego().unwrap()), Err(cause), "{forged:?}");
    }
    assert_eq!(accept(b"NTLMSSP\0\x01\0\0\0"), Err(Ntlm));
    assert_eq!(accept(b""), Err(Malformed));
}

#[test]
fn times_are_read_across_leap_days() {
    for (text, seconds) in [
        ("19700101000000Z", Some(0)),
        ("20240229235959Z", Some(1_709_251_199)),
        ("21000301000000Z", Some(4_107_542_400)),
        ("19691231235959Z", None),
    ] {
        let bytes = [&[SEQUENCE, 19, CONTEXT_CLASS, 17, der::GENERALIZED_TIME, 15], text.as_bytes()].concat();
        assert_eq!(
            DerFields::from_sequence(&bytes).unwrap().time(0),
            seconds.map(|seconds: u64| Timestamp(seconds * 1_000))
        );
    }
}

#[test]
fn the_cipher_refuses_text_of_every_short_length() {
    for length in 0..100 {
        let encrypted = EncryptedData { etype: &[18], bytes: &vec![1; length] };
        assert_eq!(encrypted.open(&CipherSuite::Aes256CtsHmacSha196, &[2; 32], KEY_USAGE_TICKET), None);
    }
}

proptest! {
    #[test]
    fn no_input_makes_a_parser_panic(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        prop_assert!(KerberosRequest::parse(&bytes).is_err() && DecryptedTicket::parse(&bytes).is_none());
    }
}

proptest! {
    // Each case derives a key.
    #![proptest_config(ProptestConfig::with_cases(8))]
    #[test]
    fn a_changed_request_is_refused_or_is_the_same_request(place: prop::sample::Index, change in 1_u8..) {
        static TOKEN: LazyLock<Vec<u8>> = LazyLock::new(|| GOOD.to_spnego().unwrap());
        static CLIENT: LazyLock<KerberosPrincipal> = LazyLock::new(|| accept(&TOKEN).unwrap());
        let mut token = TOKEN.clone();
        *place.get_mut(&mut token) ^= change;
        prop_assert!(accept(&token).map_or(true, |client| client == *CLIENT));
    }
}
