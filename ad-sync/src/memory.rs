//! A domain in memory: the one model behind the demonstration, the simulation and the tests of the sites.
//!
//! It imitates Active Directory as far as the `Directory` port shows it. It reads no clock and draws no random number.
//! A [`DomainHost`] wraps it: it keeps the domain, tells the time, and may delay, lose or refuse requests.

mod account;
mod domain;
mod objects;
mod port;

pub use account::{MemoryPolicy, MemoryPso, MemoryUser, StoredPassword};
pub use domain::MemoryDomain;
pub use objects::{DirectoryEvent, ObjectTree};

use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{ClientController, LoginName, ObjectGuid};
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind, PasswordCheck};
use passquorum_domain::types::time::Timestamp;

/// The `Directory` port of the domain that a host keeps.
#[derive(Clone)]
pub struct MemoryDirectory<H>(pub H);

impl<H> std::ops::Deref for MemoryDirectory<H> {
    type Target = H;

    fn deref(&self) -> &H {
        &self.0
    }
}

pub type MemoryResult<T> = Result<T, DirectoryErrorKind>;

/// Carries requests to a domain. Each action has exclusive access to it.
#[async_methods]
pub trait DomainHost: Send + Sync {
    type Password: StoredPassword;

    /// A request that is safe to repeat. A bind is one, although it counts a wrong password.
    async fn read<T, F>(
        &self,
        operation: &'static str,
        kind: ReadKind,
        action: F,
    ) -> Result<T, DirectoryError>
    where
        T: Send + 'static,
        F: FnOnce(&mut MemoryDomain<Self::Password>, Timestamp) -> MemoryResult<T> + Send + 'static;

    /// Changes one account. A refused action may have counted a wrong password.
    async fn write<F>(&self, guid: ObjectGuid, kind: WriteKind, action: F) -> Result<(), DirectoryError>
    where
        F: FnOnce(&mut MemoryUser<Self::Password>, &MemoryPolicy, Timestamp) -> MemoryResult<()>
            + Send
            + 'static;

    fn epoch_marks(&self) -> Option<&dyn EpochMarkStore> {
        None
    }

    /// The answer to a bind, as it reaches the caller.
    fn answer_bind(&self, check: PasswordCheck) -> Result<PasswordCheck, DirectoryError> {
        Ok(check)
    }
}

pub enum ReadKind {
    Plain,
    Lookup {
        name: LoginName,
        near: Option<ClientController>,
    },
    /// A search that no index helps.
    Scan,
}

pub enum WriteKind {
    ResetPassword(Password),
    ChangePassword(Password),
    Unlock,
    Enable,
    MustChange,
    Profile,
}

impl WriteKind {
    #[must_use]
    pub fn operation(&self) -> &'static str {
        match self {
            Self::ResetPassword(_) => "reset password",
            Self::ChangePassword(_) => "change password",
            Self::Unlock => "unlock account",
            Self::Enable => "enable account",
            Self::MustChange => "require a new password",
            Self::Profile => "write profile",
        }
    }
}

/// The error for this reason, with the code that Active Directory gives it.
#[must_use]
pub fn to_error(dc: &str, operation: &'static str, reason: DirectoryErrorKind) -> DirectoryError {
    let ad_code = match reason {
        DirectoryErrorKind::PasswordPolicy => Some(0x52D),
        DirectoryErrorKind::WrongPassword => Some(0x56),
        DirectoryErrorKind::AccountLocked => Some(0x775),
        DirectoryErrorKind::AccessDenied => Some(50),
        _ => None,
    };
    DirectoryError { ad_code, ..crate::error::from_kind(dc, operation, reason) }
}
