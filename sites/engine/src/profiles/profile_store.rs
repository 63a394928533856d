//! Reads and writes profiles in the directory. A write needs a permit of the guard.

pub(crate) use crate::users::stored_profile::seal_for;
pub use crate::users::stored_profile::{RegisteredProfile, StoredProfile, needs_reseal, open, read, seal};

use crate::methods::guard::ChangePermit;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::ports::{Directory, DirectoryError};

/// Replaces or clears the value in `current`, unless it has changed since it was read.
pub(crate) async fn write(
    _: &ChangePermit,
    directory: &dyn Directory,
    user: &UserRef,
    current: &DirectoryProfile,
    new_value: Option<&ProfileValue>,
) -> Result<(), DirectoryError> {
    directory.write_profile(user, current, new_value).await
}
