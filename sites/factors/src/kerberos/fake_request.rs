//! Makes the requests that a domain and a browser would make, for tests.

use super::der::{
    APPLICATION_CLASS, BIT_STRING, CONTEXT_CLASS, INTEGER, OCTET_STRING, OID, SEQUENCE, encode_fields,
    encode_text, encode_time, encode_value,
};
use super::pac::{
    DOMAIN_ID_OFFSET, FIXED_PART_LEN, IF_RELEVANT, KDC_SIGNATURE, KEY_USAGE_SIGNATURE, LOGON_INFO,
    SERVER_SIGNATURE, USER_ID_OFFSET, WIN2K_PAC,
};
use super::{
    AP_REQUEST_TAG, AUTHENTICATOR_TAG, ENC_TICKET_PART_TAG, KERBEROS_OID, KEY_USAGE_AUTHENTICATOR,
    KEY_USAGE_TICKET, SPNEGO_OID, TICKET_TAG, cipher_suite,
};
use picky_krb::crypto::ChecksumSuite;

/// The contents of a request. Times are written as `20260921141320Z`.
#[derive(Debug, Clone, Copy)]
pub struct FakeKerberosRequest<'a> {
    pub service_realm: &'a str,
    pub salt: &'a str,
    pub password: &'a str,
    /// The number of the encryption type.
    pub cipher: u8,
    /// The first byte of the ticket's flags.
    pub flags: u8,
    pub realm: &'a str,
    /// The user in the ticket, with `/` between the parts of the name.
    pub user: &'a str,
    /// The user's number in the domain `S-1-5-21-1-2-3`, once for each PAC in the ticket.
    pub rids: &'a [u32],
    /// Whether the client has made the PAC, without the service's key.
    pub is_pac_forged: bool,
    pub start: &'a str,
    pub end: &'a str,
    /// The user in the authenticator.
    pub sender: &'a str,
    pub sent_at: &'a str,
}

impl FakeKerberosRequest<'_> {
    /// The request in SPNEGO.
    #[must_use]
    pub fn to_spnego(&self) -> Option<Vec<u8>> {
        let mechanisms = encode_value(SEQUENCE, &encode_value(OID, KERBEROS_OID));
        let start = encode_fields([(0, mechanisms), (2, encode_value(OCTET_STRING, &self.to_gss_token()?))]);
        Some(encode_value(
            APPLICATION_CLASS,
            &[encode_value(OID, SPNEGO_OID), encode_value(CONTEXT_CLASS, &start)].concat(),
        ))
    }

    /// The request in a GSS-API token.
    #[must_use]
    pub fn to_gss_token(&self) -> Option<Vec<u8>> {
        Some(encode_value(
            APPLICATION_CLASS,
            &[encode_value(OID, KERBEROS_OID), vec![1, 0], self.to_ap_request()?].concat(),
        ))
    }

    #[must_use]
    pub fn to_ap_request(&self) -> Option<Vec<u8>> {
        let cipher = cipher_suite(&[self.cipher]).or(cipher_suite(&[18])).ok()?.cipher();
        let key = cipher.generate_key_from_password(self.password.as_bytes(), self.salt.as_bytes()).ok()?;
        let session = vec![7; cipher.key_size()];
        let seal = |key: &[u8], usage, plaintext: Vec<u8>| {
            Some(self.encode_with_etype(2, &cipher.encrypt(key, usage, &plaintext).ok()?))
        };
        let ticket = encode_fields([
            (1, encode_text(self.service_realm)),
            (3, seal(&key, KEY_USAGE_TICKET, self.ticket_content(&session, &key)?)?),
        ]);
        let authenticator = encode_fields([
            (1, encode_text(self.realm)),
            (2, encode_name(self.sender)),
            (5, encode_time(self.sent_at)),
        ]);
        let authenticator = seal(
            &session,
            KEY_USAGE_AUTHENTICATOR,
            encode_value(APPLICATION_CLASS | AUTHENTICATOR_TAG, &authenticator),
        )?;
        Some(encode_value(
            APPLICATION_CLASS | AP_REQUEST_TAG,
            &encode_fields([(3, encode_value(APPLICATION_CLASS | TICKET_TAG, &ticket)), (4, authenticator)]),
        ))
    }

    /// The part of the ticket that the domain encrypts.
    pub(crate) fn ticket_content(&self, session_key: &[u8], service_key: &[u8]) -> Option<Vec<u8>> {
        let signer = if self.is_pac_forged { session_key } else { service_key };
        let wrapped = |rid: &u32| {
            Some(encode_element(
                IF_RELEVANT,
                &encode_value(SEQUENCE, &encode_element(WIN2K_PAC, &build_pac(*rid, signer)?)),
            ))
        };
        let pacs = self.rids.iter().map(wrapped).collect::<Option<Vec<_>>>()?;
        let content = encode_fields([
            (0, encode_value(BIT_STRING, &[0, self.flags, 0, 0, 0])),
            (1, self.encode_with_etype(1, session_key)),
            (2, encode_text(self.realm)),
            (3, encode_name(self.user)),
            (5, encode_time(self.start)),
            (7, encode_time(self.end)),
            (10, encode_value(SEQUENCE, &pacs.concat())),
        ]);
        Some(encode_value(APPLICATION_CLASS | ENC_TICKET_PART_TAG, &content))
    }

    fn encode_with_etype(&self, number: u8, bytes: &[u8]) -> Vec<u8> {
        encode_fields([
            (0, encode_value(INTEGER, &[self.cipher])),
            (number, encode_value(OCTET_STRING, bytes)),
        ])
    }
}

fn encode_element(kind: &[u8], data: &[u8]) -> Vec<u8> {
    encode_fields([(0, encode_value(INTEGER, kind)), (1, encode_value(OCTET_STRING, data))])
}

/// A PAC with the logon information and both signatures.
fn build_pac(rid: u32, key: &[u8]) -> Option<Vec<u8>> {
    let numbers = |all: &[u32]| all.iter().flat_map(|number| number.to_le_bytes()).collect::<Vec<_>>();
    let mut info = vec![0; FIXED_PART_LEN];
    // The user's name has three letters, so padding follows it.
    for (offset, number) in [(72, 1), (USER_ID_OFFSET, rid), (DOMAIN_ID_OFFSET, 2)] {
        info.get_mut(offset..offset + 4)?.copy_from_slice(&number.to_le_bytes());
    }
    info.extend(
        [numbers(&[3, 0, 3, 0, 0, 4]), vec![1, 4, 0, 0, 0, 0, 0, 5], numbers(&[21, 1, 2, 3])].concat(),
    );
    let (kind, suite) = if key.len() == 16 {
        (15, ChecksumSuite::HmacSha196Aes128)
    } else {
        (16, ChecksumSuite::HmacSha196Aes256)
    };
    let size = u32::try_from(info.len()).ok()?;
    let head =
        numbers(&[3, 0, SERVER_SIGNATURE, 16, 56, 0, KDC_SIGNATURE, 16, 72, 0, LOGON_INFO, size, 88, 0]);
    let mut pac = [head, numbers(&[kind, 0, 0, 0, kind, 0, 0, 0]), info].concat();
    let signature = suite.hasher().checksum(key, KEY_USAGE_SIGNATURE, &pac).ok()?;
    pac.get_mut(60..72)?.copy_from_slice(&signature);
    pac.get_mut(76..88)?.fill(7);
    Some(pac)
}

fn encode_name(name: &str) -> Vec<u8> {
    encode_fields([(1, encode_value(SEQUENCE, &name.split('/').flat_map(encode_text).collect::<Vec<_>>()))])
}
