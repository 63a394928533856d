//! Accepts a Kerberos request (RFC 4120) as browsers send it: in SPNEGO (RFC 4178), in a GSS-API token (RFC 4121), or bare. Only AES is
//! accepted. The caller has to refuse an authenticator that it has seen before. The user is named by their SID: the name in a ticket
//! may be another account's by now, or one that the client chose.
//!
//! The cipher library gets no input before its length is checked, and parses nothing.

mod der;
#[cfg(any(test, feature = "authenticator"))]
mod fake_request;
#[cfg(any(test, fuzzing))]
pub(crate) mod fuzzing;
mod pac;
pub mod password_test;
#[cfg(test)]
mod tests;

#[cfg(any(test, feature = "authenticator"))]
pub use fake_request::FakeKerberosRequest;

use der::{APPLICATION_CLASS, BIT_STRING, CONTEXT_CLASS, DerFields, INTEGER, OCTET_STRING, OID, SEQUENCE};
use pac::Pac;
use passquorum_domain::types::time::{Span, Timestamp};
use picky_krb::crypto::CipherSuite;
use ring::{digest, hmac};
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

/// How far the clocks of the client, the domain and this node may differ.
pub const MAX_CLOCK_SKEW: Span = Span::minutes(5);

const SPNEGO_OID: &[u8] = &[0x2b, 6, 1, 5, 5, 2];
const KERBEROS_OID: &[u8] = &[0x2a, 0x86, 0x48, 0x86, 0xf7, 0x12, 1, 2, 2];
const NTLM_MAGIC: &[u8] = b"NTLMSSP\0";

/// The application numbers of the messages.
const TICKET_TAG: u8 = 1;
const AUTHENTICATOR_TAG: u8 = 2;
const ENC_TICKET_PART_TAG: u8 = 3;
const AP_REQUEST_TAG: u8 = 14;

/// The key usages of RFC 4120, section 7.5.1.
const KEY_USAGE_TICKET: i32 = 2;
const KEY_USAGE_AUTHENTICATOR: i32 = 11;

/// In the first byte of a ticket's flags: a postdated ticket that the domain has not validated.
const INVALID_FLAG: u8 = 0x01;
const CONFOUNDER_LEN: usize = 16;
const CHECKSUM_LEN: usize = 12;

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum KerberosError {
    #[error(
        "the browser sent NTLM, since it got no ticket; register the site's name as an SPN of the access account, and give it an A record: for a CNAME, browsers ask for the SPN of its target"
    )]
    Ntlm,
    #[error("the token is not a Kerberos request")]
    Malformed,
    #[error("the ticket does not use AES; allow AES for the access account, and set its password again")]
    NotAes,
    #[error("the ticket is for a domain whose tickets the settings do not accept")]
    OtherDomain,
    #[error(
        "the access account's password does not open the ticket; check that the SPN belongs to that account"
    )]
    WrongKey,
    #[error("the ticket's user belongs to another domain")]
    ForeignUser,
    #[error("the ticket has no PAC that names its user; do not turn the PAC off for the access account")]
    NoPac,
    #[error("the domain has not signed the PAC in the ticket")]
    UnsignedPac,
    #[error("the ticket has expired or is not valid yet")]
    OutOfDate,
    #[error("the authenticator does not belong to the ticket")]
    WrongAuthenticator,
    #[error("the clocks of the browser's computer and of this node differ by more than five minutes")]
    ClockSkew,
}

/// The account that tickets are for.
pub struct KerberosService<'a> {
    /// The DNS name of its domain.
    pub realm: &'a str,
    /// The names from which the domain may have made the salt of its key.
    pub names: &'a [String],
    pub password: &'a [u8],
}

/// The sender of an accepted request.
#[derive(Debug, PartialEq, Eq)]
pub struct KerberosPrincipal {
    /// Such as `S-1-5-21-1-2-3-1104`.
    pub sid: String,
    /// A hash of the encrypted authenticator. No change to the unprotected parts of a request changes it.
    pub authenticator: [u8; 16],
}

/// A request that is not checked yet.
pub struct KerberosRequest<'a> {
    realm: &'a str,
    ticket: EncryptedData<'a>,
    authenticator: EncryptedData<'a>,
}

struct EncryptedData<'a> {
    etype: &'a [u8],
    bytes: &'a [u8],
}

impl<'a> KerberosRequest<'a> {
    pub fn parse(token: &'a [u8]) -> Result<Self, KerberosError> {
        let is_ntlm = || token.windows(NTLM_MAGIC.len()).any(|window| window == NTLM_MAGIC);
        Self::decode(token)
            .ok_or_else(|| if is_ntlm() { KerberosError::Ntlm } else { KerberosError::Malformed })
    }

    fn decode(token: &'a [u8]) -> Option<Self> {
        let token = match strip_mechanism(token, SPNEGO_OID) {
            Some(negotiation) => DerFields::from_sequence(der::content(negotiation, CONTEXT_CLASS)?)?
                .content(2, OCTET_STRING)?,
            None => token,
        };
        let message =
            strip_mechanism(token, KERBEROS_OID).map_or(Some(token), |rest| rest.strip_prefix(&[1, 0]))?;
        let request = DerFields::from_message(message, AP_REQUEST_TAG)?;
        let ticket = DerFields::from_message(request.get(3)?, TICKET_TAG)?;
        Some(Self {
            realm: ticket.text(1)?,
            ticket: EncryptedData::parse(ticket.fields(3)?)?,
            authenticator: EncryptedData::parse(request.fields(4)?)?,
        })
    }

    /// Whether the ticket says that it is for a service in this domain.
    pub fn is_for_realm(&self, realm: &str) -> bool {
        self.realm.eq_ignore_ascii_case(realm)
    }

    pub fn accept(
        &self,
        service: &KerberosService<'_>,
        now: Timestamp,
    ) -> Result<KerberosPrincipal, KerberosError> {
        let suite = cipher_suite(self.ticket.etype)?;
        let open = |name: &String| {
            // The salt has the parts of a name such as `HTTP/host` without their separator.
            let salt = format!("{}{}", service.realm.to_uppercase(), name.replace('/', ""));
            let key = suite.cipher().generate_key_from_password(service.password, salt.as_bytes()).ok()?;
            let key = Zeroizing::new(key);
            Some((self.ticket.open(&suite, &key, KEY_USAGE_TICKET)?, key))
        };
        let (ticket, key) = service.names.iter().find_map(open).ok_or(KerberosError::WrongKey)?;
        let ticket = DecryptedTicket::parse(&ticket).ok_or(KerberosError::Malformed)?;
        if !ticket.realm.eq_ignore_ascii_case(service.realm) {
            return Err(KerberosError::ForeignUser);
        }
        if ticket.is_invalid
            || now.plus(MAX_CLOCK_SKEW) < ticket.start
            || ticket.end.plus(MAX_CLOCK_SKEW) < now
        {
            return Err(KerberosError::OutOfDate);
        }
        let created_at = self.authenticator_time(&ticket)?;
        if now.since(created_at).max(created_at.since(now)) > MAX_CLOCK_SKEW {
            return Err(KerberosError::ClockSkew);
        }
        let pac = ticket.pac.ok_or(KerberosError::NoPac)?;
        if !pac.is_signed(&key) {
            return Err(KerberosError::UnsignedPac);
        }
        let sid = pac.sid().ok_or(KerberosError::NoPac)?;
        let hash = digest::digest(&digest::SHA256, self.authenticator.bytes);
        Ok(KerberosPrincipal { sid, authenticator: hash.as_ref().first_chunk().copied().unwrap_or_default() })
    }

    /// When the ticket's user made the authenticator.
    fn authenticator_time(&self, ticket: &DecryptedTicket<'_>) -> Result<Timestamp, KerberosError> {
        let plaintext =
            self.authenticator.open(&cipher_suite(ticket.key_type)?, ticket.key, KEY_USAGE_AUTHENTICATOR);
        let created_at = plaintext.and_then(|plaintext| {
            let fields = DerFields::from_message(&plaintext, AUTHENTICATOR_TAG)?;
            let is_same =
                fields.text(1)? == ticket.realm && fields.fields(2)?.content(1, SEQUENCE)? == ticket.name;
            fields.time(5).filter(|_| is_same)
        });
        created_at.ok_or(KerberosError::WrongAuthenticator)
    }
}

/// The decrypted part of a ticket.
struct DecryptedTicket<'a> {
    is_invalid: bool,
    key_type: &'a [u8],
    key: &'a [u8],
    realm: &'a str,
    /// The parts of the user's name, still encoded.
    name: &'a [u8],
    start: Timestamp,
    end: Timestamp,
    pac: Option<Pac<'a>>,
}

impl<'a> DecryptedTicket<'a> {
    fn parse(plaintext: &'a [u8]) -> Option<Self> {
        let fields = DerFields::from_message(plaintext, ENC_TICKET_PART_TAG)?;
        let key = fields.fields(1)?;
        Some(Self {
            is_invalid: fields.content(0, BIT_STRING)?.get(1)? & INVALID_FLAG != 0,
            key_type: key.content(0, INTEGER)?,
            key: key.content(1, OCTET_STRING)?,
            realm: fields.text(2)?,
            name: fields.fields(3)?.content(1, SEQUENCE)?,
            start: fields.time(if fields.get(6).is_some() { 6 } else { 5 })?,
            end: fields.time(7)?,
            pac: fields.get(10).and_then(Pac::from_authorization_data),
        })
    }
}

impl<'a> EncryptedData<'a> {
    fn parse(fields: DerFields<'a>) -> Option<Self> {
        Some(Self { etype: fields.content(0, INTEGER)?, bytes: fields.content(2, OCTET_STRING)? })
    }

    fn open(&self, suite: &CipherSuite, key: &[u8], usage: i32) -> Option<Zeroizing<Vec<u8>>> {
        let cipher = suite.cipher();
        if key.len() != cipher.key_size() || self.bytes.len() < CONFOUNDER_LEN + CHECKSUM_LEN {
            return None;
        }
        // The library's own check of the checksum does not take constant time.
        let opened = cipher.decrypt_no_checksum(key, usage, self.bytes).ok()?;
        let plaintext = Zeroizing::new(opened.plaintext);
        let integrity_key = Zeroizing::new(opened.ki);
        let mut mac =
            hmac::Context::with_key(&hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &integrity_key));
        mac.update(&opened.confounder);
        mac.update(&plaintext);
        bool::from(mac.sign().as_ref().get(..CHECKSUM_LEN)?.ct_eq(&opened.checksum)).then_some(plaintext)
    }
}

/// What follows the mechanism's id in a GSS-API token of this mechanism.
fn strip_mechanism<'a>(token: &'a [u8], mechanism: &[u8]) -> Option<&'a [u8]> {
    let (tag, id, rest) = der::split_value(der::content(token, APPLICATION_CLASS)?)?;
    (tag == OID && id == mechanism).then_some(rest)
}

fn cipher_suite(etype: &[u8]) -> Result<CipherSuite, KerberosError> {
    match etype {
        [17] => Ok(CipherSuite::Aes128CtsHmacSha196),
        [18] => Ok(CipherSuite::Aes256CtsHmacSha196),
        _ => Err(KerberosError::NotAes),
    }
}
