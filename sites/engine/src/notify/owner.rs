//! Where the owner of an account gets its notices, and in which language.

use super::language::preferred_language;
use super::{EmailDraft, LOOKUP_TIMEOUT, email_address, seal_translated};
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::private_address::find_address;
use crate::users::stored_profile::{self, StoredProfile};
use crate::users::{self, DirectoryMatch};
use futures::future::try_join;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::email::{EmailAddress, EmailSettings};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::{EmailId, KeyedHash};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Sealed;
use tokio::time::timeout;

/// The addresses that are not suspended. An impostor's new password may open the one at work, so that is not enough.
/// Without the `profile` it is only that one.
pub(crate) fn notice_addresses(
    ports: &Ports,
    record: &UserRecord,
    profile: Option<&StoredProfile>,
) -> Vec<EmailAddress> {
    let subject = users::subject(ports, &record.user).ok();
    let suspended =
        subject.map(|subject| ports.consensus.local_state().suspended_methods(subject)).unwrap_or_default();
    let addresses = all_addresses(ports, record, profile);
    addresses.filter(|(method, _)| !suspended.contains(method)).map(|(_, address)| address).collect()
}

fn all_addresses(
    ports: &Ports,
    record: &UserRecord,
    profile: Option<&StoredProfile>,
) -> impl Iterator<Item = (MethodId, EmailAddress)> {
    let subject = users::subject(ports, &record.user).ok();
    let private = subject.zip(profile).and_then(|(subject, profile)| find_address(ports, subject, profile));
    let addresses = [(MethodId::WorkAddress, email_address(record)), (MethodId::PrivateAddress, private)];
    addresses.into_iter().filter_map(|(method, address)| Some((method, address?)))
}

/// Then `require_notification` does not stop the helpdesk or a passcode, or an impostor's password would stay in place.
pub(crate) fn has_suspended_address(state: &RealmState, subject: KeyedHash) -> bool {
    [MethodId::WorkAddress, MethodId::PrivateAddress]
        .iter()
        .any(|address| state.is_suspended(subject, address))
}

pub(crate) struct AccountOwner {
    pub(crate) addresses: Vec<EmailAddress>,
    /// With the suspended ones.
    pub(super) all_addresses: Vec<EmailAddress>,
    pub(crate) language: Option<Language>,
}

impl AccountOwner {
    /// If the directory fails, the owner still gets the notice at work.
    pub(crate) async fn read(ports: &Ports, record: &UserRecord, policy: Option<&ManagementPolicy>) -> Self {
        let read = async {
            let matched = DirectoryMatch {
                record: Box::new(record.clone()),
                directory: ports.directories.open(record.user.connection).await?,
            };
            try_join(
                stored_profile::read(ports, &*matched.directory, &record.user),
                preferred_language(ports, &matched, policy),
            )
            .await
        };
        let found = timeout(LOOKUP_TIMEOUT, Box::pin(read)).await.ok().and_then(Result::ok);
        let (profile, language) = found.unwrap_or_else(|| {
            tracing::warn!(user = %record.user.guid, "a notice may miss a private address: the directory did not return the profile");
            (StoredProfile::Empty, None)
        });
        Self {
            addresses: notice_addresses(ports, record, Some(&profile)),
            all_addresses: all_addresses(ports, record, Some(&profile)).map(|(_, address)| address).collect(),
            language,
        }
    }

    /// The visitor may be an impostor, so a notice in their language has the owner's too.
    pub(crate) fn seal_notice(
        &self,
        id: EmailId,
        ports: &Ports,
        settings: &EmailSettings,
        to: EmailAddress,
        draft: EmailDraft<'_>,
    ) -> Result<Sealed, AppError> {
        let own = self.language.as_ref();
        seal_translated(
            id,
            ports,
            settings,
            to,
            EmailDraft { language: draft.language.or(own), ..draft },
            own,
        )
    }
}
