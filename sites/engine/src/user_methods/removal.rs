//! Removes what a user has in the state and in the directory. Every kind of removal takes these steps.

use crate::error::AppError;
use crate::methods::guard::ChangePermit;
use crate::ports::Ports;
use crate::profiles::profile_store::{self, StoredProfile};
use passquorum_domain::directory::UserRef;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::personal_data::PersonRemoval;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ProfileRemoval {
    Absent,
    /// It cannot be decrypted and may belong to another realm, so it stays.
    Foreign,
    Removed,
}

pub(crate) async fn remove_stored(
    ports: &Ports,
    actor: &Actor,
    removal: PersonRemoval,
    note: &str,
) -> Result<(), AppError> {
    ChangePermit::for_staff(actor)?;
    let action = Action::RemovePersonalData(Box::new(removal));
    ports.commit_with_detail(actor.clone(), action, Some(ports.seal_detail(note)?)).await.map(drop)
}

/// Removes the security questions and the private address.
pub(crate) async fn remove_profile(
    ports: &Ports,
    permit: &ChangePermit,
    user: &UserRef,
) -> Result<ProfileRemoval, DirectoryError> {
    let directory = ports.directories.open(user.connection).await?;
    let stored = directory.read_profile(user).await?;
    match profile_store::open(ports, user, &stored) {
        StoredProfile::Empty => Ok(ProfileRemoval::Absent),
        StoredProfile::Foreign => Ok(ProfileRemoval::Foreign),
        StoredProfile::Profile(_) | StoredProfile::Rewritten(_) => {
            profile_store::write(permit, &*directory, user, &stored, None).await?;
            Ok(ProfileRemoval::Removed)
        }
    }
}
