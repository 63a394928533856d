//! The storage container port: the object in Active Directory that shows the realm to legacy clients.
//!
//! Every write carries a [`Fence`]. A write is an atomic compare-and-swap on the fence that was last read, on one
//! domain controller. The fence never decreases. So a deposed leader that wakes up cannot overwrite what its successor
//! wrote, however late its request arrives.

use super::{DirectoryError, DirectoryErrorKind};
use crate::types::blob::Blob;
use passquorum_async_methods::async_methods;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::str::FromStr;

/// Which leader wrote, and from which state. Later leaders have higher fences, and so have later states of
/// one leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Fence {
    /// The leader's term. It comes first in the order.
    pub term: u64,
    /// The last log index of the state that was written.
    pub index: u64,
}

impl fmt::Display for Fence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.term, self.index)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a fence is a term and a log index, such as 3.141")]
pub struct ParseFenceError;

impl FromStr for Fence {
    type Err = ParseFenceError;

    fn from_str(text: &str) -> Result<Self, ParseFenceError> {
        let (term, index) = text.split_once('.').ok_or(ParseFenceError)?;
        let number = |digits: &str| digits.parse().map_err(|_| ParseFenceError);
        let fence = Self { term: number(term)?, index: number(index)? };
        // Accept the canonical form only. We never write another, and could not delete it by value.
        if fence.to_string() == text { Ok(fence) } else { Err(ParseFenceError) }
    }
}

/// What a container holds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ContainerContent {
    /// The fence it was written under.
    pub fence: Fence,
    /// The document; empty if it was removed by hand.
    pub document: Blob,
}

/// A cheap change marker: two marks are equal if the object did not change in between. Read the mark before the object,
/// so that no change is missed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ChangeMarker(pub u64);

impl ChangeMarker {
    /// Hashes a value into a mark.
    #[must_use]
    pub fn from_hash(value: &impl Hash) -> Self {
        let mut hasher = DefaultHasher::new();
        value.hash(&mut hasher);
        Self(hasher.finish())
    }
}

/// A container was not read or not written. Unless it says otherwise, nothing was changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ContainerError {
    /// The domain controller cannot be used now.
    #[error("{0}; nothing was written")]
    Unreachable(DirectoryError),
    /// The access account lacks a right.
    #[error("{0}; allow the access account to create and write the container")]
    Denied(DirectoryError),
    /// The container has a higher fence, from a newer leader or a later write of this one.
    #[error("the container was written under fence {found}, and {attempted} is lower; nothing was written")]
    Stale {
        /// The fence in the directory.
        found: Fence,
        /// The fence of the refused write.
        attempted: Fence,
    },
    /// It has changed since it was read.
    #[error("the container was changed meanwhile; nothing was written")]
    Changed,
    /// Another realm or program owns the container.
    #[error("{0}; name another container, or remove that one")]
    Foreign(DirectoryError),
    /// The write got no answer. It may have taken effect, or may still do so.
    #[error("{0}")]
    Unknown(DirectoryError),
    /// Refused for another reason.
    #[error("{0}; nothing was written")]
    Refused(DirectoryError),
}

impl From<DirectoryError> for ContainerError {
    fn from(error: DirectoryError) -> Self {
        match error.reason {
            DirectoryErrorKind::Unreachable
            | DirectoryErrorKind::Tls(_)
            | DirectoryErrorKind::PasswordSealed
            | DirectoryErrorKind::ReadOnly
            | DirectoryErrorKind::NoStartTls
            | DirectoryErrorKind::RootDseHidden
            | DirectoryErrorKind::BindRefused => Self::Unreachable(error),
            DirectoryErrorKind::AccessDenied => Self::Denied(error),
            DirectoryErrorKind::ForeignValue => Self::Foreign(error),
            DirectoryErrorKind::Changed => Self::Changed,
            DirectoryErrorKind::NoResponse => Self::Unknown(error),
            _ => Self::Refused(error),
        }
    }
}

/// One container on one domain controller.
#[async_methods]
pub trait StorageContainer: Send + Sync {
    /// Its content; `None` if it does not exist yet, or was emptied.
    async fn read(&self) -> Result<Option<ContainerContent>, ContainerError>;

    /// Returns a mark that changes whenever the result of [`StorageContainer::read`] does.
    async fn change_marker(&self) -> Result<ChangeMarker, ContainerError> {
        let content = self.read().await?;
        let snapshot = content.as_ref().map(|content| (content.fence, content.document.as_bytes()));
        Ok(ChangeMarker::from_hash(&snapshot))
    }

    /// Removes it, so that it is created again. Refuses the container of another realm or program. A missing
    /// container is no failure.
    async fn remove(&self) -> Result<(), ContainerError>;

    /// Replaces the content if it is still under the fence that was `expected`, and creates the container if it
    /// does not exist. Refuses a `fence` below `expected` without sending anything.
    async fn compare_and_swap(
        &self,
        expected: Option<Fence>,
        fence: Fence,
        document: &Blob,
    ) -> Result<(), ContainerError>;
}

impl Fence {
    /// Whether this fence may replace the one that was seen.
    pub fn check_not_stale(self, expected: Option<Self>) -> Result<(), ContainerError> {
        match expected {
            Some(found) if found > self => Err(ContainerError::Stale { found, attempted: self }),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_term_is_higher_whatever_the_index_and_within_a_term_the_index_decides() {
        let fence = |term, index| Fence { term, index };
        let ascending = [fence(1, 9), fence(2, 3), fence(2, 4), fence(10, 0)];
        assert!(ascending.is_sorted());
        let stale = ContainerError::Stale { found: fence(2, 3), attempted: fence(1, 9) };
        assert_eq!(fence(1, 9).check_not_stale(Some(fence(2, 3))), Err(stale));
        assert_eq!(fence(2, 3).check_not_stale(Some(fence(2, 3))), Ok(()));
        assert_eq!(fence(1, 9).check_not_stale(None), Ok(()));
    }

    #[test]
    fn a_fence_is_read_back_and_in_no_other_spelling() {
        let fence = Fence { term: 3, index: 141 };
        assert_eq!((fence.to_string().as_str(), "3.141".parse()), ("3.141", Ok(fence)));
        for text in
            ["", "3", "3.", ".1", "03.141", "+3.141", "3.141 ", "3.141.5", "-1.1", "3.99999999999999999999"]
        {
            assert_eq!(text.parse::<Fence>(), Err(ParseFenceError), "{text}");
        }
    }
}
