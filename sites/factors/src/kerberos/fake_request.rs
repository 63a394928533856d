//! Makes the requests that a domain and a browser would make, for tests.

use super::der::{
    APPLICATION_CLASS, BIT_STRING, CONTEXT_CLASS, GENERAL_STRING, GENERALIZED_TIME, INTEGER, OCTET_STRING,
    OID, SEQUENCE,
};
use super::pac::{
    DOMAIN_ID_OFFSET, FIXED_PART_LEN, IF_RELEVANT, KDC_SIGNATURE, KEY_USAGE_SIGNATURE, LOGON_INFO,
    SERVER_SIGNATURE, USER_ID_OFFSET, WIN2K_PAC,
};
use super::{
    AP_REQUEST_TAG, AUTHENTICATOR_TAG, ENC_TICKET_PART_TAG, KERBEROS_OID, KEY_USAGE_AUTHENTICATOR,
    KEY_USAGE_TICKET, SPNEGO_OID, TICKET_TAG, suite,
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
    pub sent: &'a str,
}

impl FakeKerberosRequest<'_> {
    /// The request in SPNEGO.
    #[must_use]
    pub fn negotiated(&self) -> Option<Vec<u8>> {
        let mechanisms = value(SEQUENCE, &value(OID, KERBEROS_OID));
        let start = fields([(0, mechanisms), (2, value(OCTET_STRING, &self.wrapped()?))]);
        Some(value(APPLICATION_CLASS, &[value(OID, SPNEGO_OID), value(CONTEXT_CLASS, &start)].concat()))
    }

    /// The request in a GSS-API token.
    #[must_use]
    pub fn wrapped(&self) -> Option<Vec<u8>> {
        Some(value(APPLICATION_CLASS, &[value(OID, KERBEROS_OID), vec![1, 0], self.bare()?].concat()))
    }

    #[must_use]
    pub fn bare(&self) -> Option<Vec<u8>> {
        let cipher = suite(&[self.cipher]).or(suite(&[18])).ok()?.cipher();
        let key = cipher.generate_key_from_password(self.password.as_bytes(), self.salt.as_bytes()).ok()?;
        let session = vec![7; cipher.key_size()];
        let seal = |key: &[u8], usage, clear: Vec<u8>| {
            Some(self.keyed(2, &cipher.encrypt(key, usage, &clear).ok()?))
        };
        let ticket = fields([
            (1, text(self.service_realm)),
            (3, seal(&key, KEY_USAGE_TICKET, self.ticket_content(&session, &key)?)?),
        ]);
        let authenticator = fields([(1, text(self.realm)), (2, name(self.sender)), (5, time(self.sent))]);
        let authenticator = seal(
            &session,
            KEY_USAGE_AUTHENTICATOR,
            value(APPLICATION_CLASS | AUTHENTICATOR_TAG, &authenticator),
        )?;
        Some(value(
            APPLICATION_CLASS | AP_REQUEST_TAG,
            &fields([(3, value(APPLICATION_CLASS | TICKET_TAG, &ticket)), (4, authenticator)]),
        ))
    }

    /// The part of the ticket that the domain encrypts.
    pub(crate) fn ticket_content(&self, session_key: &[u8], service_key: &[u8]) -> Option<Vec<u8>> {
        let signer = if self.is_pac_forged { session_key } else { service_key };
        let wrapped = |rid: &u32| {
            Some(element(IF_RELEVANT, &value(SEQUENCE, &element(WIN2K_PAC, &pac(*rid, signer)?))))
        };
        let pacs = self.rids.iter().map(wrapped).collect::<Option<Vec<_>>>()?;
        let content = fields([
            (0, value(BIT_STRING, &[0, self.flags, 0, 0, 0])),
            (1, self.keyed(1, session_key)),
            (2, text(self.realm)),
            (3, name(self.user)),
            (5, time(self.start)),
            (7, time(self.end)),
            (10, value(SEQUENCE, &pacs.concat())),
        ]);
        Some(value(APPLICATION_CLASS | ENC_TICKET_PART_TAG, &content))
    }

    fn keyed(&self, number: u8, bytes: &[u8]) -> Vec<u8> {
        fields([(0, value(INTEGER, &[self.cipher])), (number, value(OCTET_STRING, bytes))])
    }
}

fn element(kind: &[u8], data: &[u8]) -> Vec<u8> {
    fields([(0, value(INTEGER, kind)), (1, value(OCTET_STRING, data))])
}

/// A PAC with the logon information and both signatures.
fn pac(rid: u32, key: &[u8]) -> Option<Vec<u8>> {
    let numbers = |all: &[u32]| all.iter().flat_map(|number| number.to_le_bytes()).collect::<Vec<_>>();
    let mut info = vec![0; FIXED_PART_LEN];
    // The user's name has three letters, so padding follows it.
    for (place, number) in [(72, 1), (USER_ID_OFFSET, rid), (DOMAIN_ID_OFFSET, 2)] {
        info.get_mut(place..place + 4)?.copy_from_slice(&number.to_le_bytes());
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

fn time(time: &str) -> Vec<u8> {
    value(GENERALIZED_TIME, time.as_bytes())
}

fn value(tag: u8, content: &[u8]) -> Vec<u8> {
    let [.., high, low] = content.len().to_be_bytes();
    let length = if content.len() < 0x80 { vec![low] } else { vec![0x82, high, low] };
    [&[tag], length.as_slice(), content].concat()
}

fn fields<const N: usize>(fields: [(u8, Vec<u8>); N]) -> Vec<u8> {
    value(SEQUENCE, &fields.map(|(number, content)| value(CONTEXT_CLASS | number, &content)).concat())
}

fn text(text: &str) -> Vec<u8> {
    value(GENERAL_STRING, text.as_bytes())
}

fn name(name: &str) -> Vec<u8> {
    fields([(1, value(SEQUENCE, &name.split('/').flat_map(text).collect::<Vec<_>>()))])
}
