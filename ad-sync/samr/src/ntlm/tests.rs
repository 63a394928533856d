//! Tests NTLM with the example of MS-NLMP 4.2.4, and with challenges that ask for less.

use super::*;
use data_encoding::HEXLOWER;
use std::assert_matches;

const ACCOUNT: NtlmCredentials<'_> = NtlmCredentials { domain: "Domain", user: "User", password: "Password" };
const SERVER_NONCE: [u8; 8] = [0x01, 0x23, 0x45, 0x67, 0x89, 0xab, 0xcd, 0xef];

fn attributes(list: &[(u16, &[u8])]) -> Vec<u8> {
    let one = |(id, value): &(u16, &[u8])| {
        [&id.to_le_bytes(), &(value.len() as u16).to_le_bytes(), *value].concat()
    };
    list.iter().flat_map(one).collect()
}

fn answer(flags: u32, list: &[(u16, &[u8])]) -> Result<Vec<u8>, RpcError> {
    let info = [attributes(list), vec![0; 4]].concat();
    let size = (info.len() as u16).to_le_bytes();
    let header =
        [NTLM_MAGIC.as_slice(), &[2, 0, 0, 0], &[0; 8], &flags.to_le_bytes(), &SERVER_NONCE, &[0; 8]];
    let challenge = [header.concat().as_slice(), &size, &size, &[48, 0, 0, 0], &info].concat();
    authenticate(&challenge, "host/dc1", ACCOUNT, [7; 24]).map(|(message, _)| message)
}

#[test]
fn the_response_and_the_keys_are_those_of_the_specification() {
    let key = ACCOUNT.response_key();
    assert_eq!(HEXLOWER.encode(&*key), "0c868a403bfd7a93a3001ef22ef02e3f");
    let info = attributes(&[(2, &utf16("Domain")), (1, &utf16("Server")), (AV_EOL, &[])]);
    let (response, base_key) = compute_response(&key, SERVER_NONCE, [0xaa; 8], [0; 8], &info);
    assert_eq!(HEXLOWER.encode(&response[..16]), "68cd0ab851e51c96aabc927bebef6a1c");
    assert_eq!(HEXLOWER.encode(&*base_key), "8de40ccadbc14a82f15cb0ad0de95ca3");
    let encrypted = encrypt_key(&base_key, &NtlmKey::new([0x55; 16]));
    assert_eq!(HEXLOWER.encode(&encrypted), "c5dad2544fc9799094ce1ce90bc9d03e");
}

#[test]
fn a_sealed_message_is_that_of_the_specification() {
    let mut message = utf16("Plaintext");
    let signature = NtlmSession::new(&NtlmKey::new([0x55; 16])).seal(&[], &mut message, &[]);
    assert_eq!(HEXLOWER.encode(&message), "54e50165bf1936dc996020c1811b0f06fb5f");
    assert_eq!(HEXLOWER.encode(&signature), "010000007fb38ec5c55d497600000000");
}

#[test]
fn a_server_that_offers_less_gets_no_response() {
    let time = [(AV_TIMESTAMP, [1; 8].as_slice())];
    assert!(answer(NEGOTIATE_FLAGS, &time).is_ok());
    for bit in [0, 4, 5, 19, 23, 29, 30] {
        assert_matches!(
            answer(NEGOTIATE_FLAGS & !(1 << bit), &time),
            Err(RpcError::Downgrade(_)),
            "bit {bit}"
        );
    }
    assert_matches!(answer(NEGOTIATE_FLAGS, &[]), Err(RpcError::Downgrade(_)));
}

#[test]
fn the_server_cannot_choose_the_service_or_the_channel_or_switch_off_the_mic() {
    let list: [(u16, &[u8]); 4] = [
        (AV_TARGET_NAME, &utf16("ldap/dc2")),
        (AV_TIMESTAMP, &[1; 8]),
        (AV_FLAGS, &[0; 4]),
        (AV_CHANNEL_BINDINGS, &[9; 16]),
    ];
    let expected = attributes(&[
        (AV_TIMESTAMP, &[1; 8]),
        (AV_FLAGS, &[2, 0, 0, 0]),
        (AV_CHANNEL_BINDINGS, &[0; 16]),
        (AV_TARGET_NAME, &utf16("host/dc1")),
        (AV_EOL, &[]),
    ]);
    let lm_response = 24;
    let proof = 16;
    let start_of_blob = 28;
    let message = answer(NEGOTIATE_FLAGS, &list).unwrap();
    assert!(message[AUTHENTICATE_HEADER_LEN + lm_response + proof + start_of_blob..].starts_with(&expected));
}
