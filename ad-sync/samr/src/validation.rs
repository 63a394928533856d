//! The call `SamrValidatePassword` (MS-SAMR 3.1.5.13.7).

use crate::RpcError;
use crate::ntlm::{self, NtlmCredentials, NtlmSession};
use crate::rpc::{RpcConnection, SAMR_SYNTAX};
use crate::wire::{WireReader, length_u16, pad, utf16};
use std::fmt;
use tokio::io::{AsyncRead, AsyncWrite};
use zeroize::Zeroizing;

const OPNUM_VALIDATE_PASSWORD: u16 = 67;
/// `SamValidatePasswordReset`. A change would also be judged by an age and a history, which the caller has to supply.
const VALIDATION_TYPE_RESET: u16 = 3;
/// The length of `SAM_VALIDATE_PERSISTED_FIELDS`: times, counters and history. We send none and read none.
const PERSISTED_FIELDS_LEN: usize = 44;
/// The longest password of Active Directory, in bytes. Two such texts fit into the smallest fragment of any server.
const MAX_STRING_BYTES: usize = 512;
const STATUS_ACCESS_DENIED: u32 = 0xc000_0022;

/// A controller's verdict on a password (`SAM_VALIDATE_VALIDATION_STATUS`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValidationStatus {
    Accepted,
    /// Samba also answers this when its `check password script` refuses.
    NotComplex,
    FilterRefused,
    /// Another status, such as 6 for too short and 7 for too long.
    Other(u16),
}

impl fmt::Display for ValidationStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Accepted => f.write_str("accepted"),
            Self::NotComplex => f.write_str("refused as not complex enough"),
            Self::FilterRefused => f.write_str("refused by a password filter"),
            Self::Other(6) => f.write_str("refused as too short"),
            Self::Other(7) => f.write_str("refused as too long"),
            Self::Other(status) => write!(f, "refused with status {status}"),
        }
    }
}

/// A signed and encrypted binding to SAMR on one controller.
pub struct SamrClient<S> {
    connection: RpcConnection<S>,
    session: NtlmSession,
}

impl<S: AsyncRead + AsyncWrite + Unpin + Send> SamrClient<S> {
    /// Binds over a connection to the port from [`find_port`](crate::find_port). `host` is the controller's DNS name.
    /// `random` becomes the session key: draw it from a secure source for each binding.
    ///
    /// The controller does not answer the logon, so a wrong password shows at the first [`validate`](Self::validate).
    ///
    /// # Errors
    /// [`RpcError::Downgrade`] when the server offers less than NTLMv2 with all its protections.
    pub async fn bind(
        stream: S,
        host: &str,
        account: NtlmCredentials<'_>,
        random: [u8; 24],
    ) -> Result<Self, RpcError> {
        let mut connection = RpcConnection::new(stream);
        let challenge = connection.bind_with_token(&SAMR_SYNTAX, &ntlm::negotiate()).await?;
        let (response, session) = ntlm::authenticate(&challenge, &format!("host/{host}"), account, random)?;
        connection.authenticate(&response).await?;
        Ok(Self { connection, session })
    }

    /// Asks whether the controller would let an administrator set `password` for an account of this name. The account
    /// need not exist, and nothing is set. After an error or a cancelled call, bind again.
    ///
    /// # Errors
    /// [`RpcError::AccessDenied`] when the logon has failed, or the controller does not allow the call.
    pub async fn validate(&mut self, account: &str, password: &str) -> Result<ValidationStatus, RpcError> {
        let arguments = encode_request(account, password)?;
        parse_status(
            &self.connection.call_sealed(&mut self.session, OPNUM_VALIDATE_PASSWORD, &arguments).await?,
        )
    }
}

/// Encodes the type and `SAM_VALIDATE_PASSWORD_RESET_INPUT_ARG`.
fn encode_request(account: &str, password: &str) -> Result<Zeroizing<Vec<u8>>, RpcError> {
    let texts = [utf16(password), utf16(account)];
    if texts.iter().any(|text| text.len() > MAX_STRING_BYTES) {
        return Err(RpcError::TooLong);
    }
    let mut bytes = Zeroizing::new(Vec::with_capacity(3 * MAX_STRING_BYTES));
    // The type stands twice: as an argument, and as the tag of the union.
    bytes.extend([VALIDATION_TYPE_RESET.to_le_bytes(); 2].concat());
    pad(&mut bytes, 8);
    bytes.extend([0; PERSISTED_FIELDS_LEN]);
    for (pointer, text) in (1_u32..).zip(&texts) {
        bytes.extend([length_u16(text.len())?.to_le_bytes(); 2].concat());
        bytes.extend(pointer.to_le_bytes());
    }
    let no_hash = [0; 8];
    let must_change = 0;
    let clear_lockout = 0;
    bytes.extend(no_hash);
    bytes.extend([must_change, clear_lockout]);
    for text in &texts {
        pad(&mut bytes, 4);
        let units = u32::from(length_u16(text.len() / 2)?);
        let offset = 0;
        bytes.extend([units, offset, units].map(u32::to_le_bytes).concat());
        bytes.extend(text.iter());
    }
    Ok(bytes)
}

/// Decodes `SAM_VALIDATE_STANDARD_OUTPUT_ARG`. Windows appends a password history, which is skipped.
pub(crate) fn parse_status(results: &[u8]) -> Result<ValidationStatus, RpcError> {
    let mut reader = WireReader::new("answer to SamrValidatePassword", results);
    match reader.status()? {
        0 => {}
        STATUS_ACCESS_DENIED => return Err(RpcError::AccessDenied),
        status => return Err(RpcError::Failed(status)),
    }
    let pointer = reader.u32()?;
    let tag = reader.u16()?;
    reader.require(pointer != 0 && tag == VALIDATION_TYPE_RESET)?;
    reader.align(8)?;
    reader.take(PERSISTED_FIELDS_LEN)?;
    Ok(match reader.u16()? {
        0 => ValidationStatus::Accepted,
        8 => ValidationStatus::NotComplex,
        10 => ValidationStatus::FilterRefused,
        status => ValidationStatus::Other(status),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn results(verdict: u8, history: &[u8], status: u32) -> Vec<u8> {
        let start = [0, 0, 2, 0, 3, 0, 0, 0];
        [start.as_slice(), &[0xee; 44], &[verdict, 0, 0, 0], history, &status.to_le_bytes()].concat()
    }

    #[test]
    fn the_verdict_is_read_with_or_without_a_history_behind_it() {
        assert_eq!(parse_status(&results(10, &[], 0)).unwrap(), ValidationStatus::FilterRefused);
        assert_eq!(parse_status(&results(0, &[1; 12], 0)).unwrap(), ValidationStatus::Accepted);
    }

    #[test]
    fn a_failed_or_short_answer_is_no_verdict() {
        assert_matches!(parse_status(&results(0, &[], 0xc000_0022)), Err(RpcError::AccessDenied));
        assert_matches!(parse_status(&results(0, &[], 0xc000_00bb)), Err(RpcError::Failed(0xc000_00bb)));
        assert_matches!(parse_status(&[0; 60]), Err(RpcError::Malformed(_)));
        assert_matches!(
            parse_status(&[&results(0, &[], 0)[..52], &[0; 4]].concat()),
            Err(RpcError::Malformed(_))
        );
    }
}
