//! Stores a private address as a credential. One in an older profile is removed there when it changes. Below feature level 12 it stays
//! in the profile, and so does one that is no second method outside.

use crate::activity::{edit_profile, hooks};
use crate::error::AppError;
use crate::locale::text;
use crate::methods::guard::ChangePermit;
use crate::methods::{credential_changes, credentials};
use crate::profiles::profile_store::{self, RegisteredProfile, StoredProfile};
use crate::profiles::stored_answers;
use crate::run::{NextStep, RunContext, StepResult, prepare_email_removal, remove_email_separately};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::profile::{DirectoryProfile, RequirementsDigest};
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::ports::{Directory, DirectoryError};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::error_code::ErrorCode;
use std::sync::Arc;

pub(super) enum AddressStore {
    Credential,
    Profile(Box<CurrentProfile>),
}

impl AddressStore {
    pub(super) async fn read(context: &RunContext<'_>) -> Result<Self, AppError> {
        let (ports, user) = (&context.app.ports, context.require_user()?);
        let is_new_in_realm = ports.has_safe_defaults()
            || (context.config().takes_private_address(context.policy()?) && is_guarded(context));
        let is_credential = ports.consensus.local_state().private_address(context.subject()).is_some()
            || (is_new_in_realm
                && !profile_store::read(ports, &*context.open_directory(user).await?, user)
                    .await?
                    .has_private_address());
        Ok(if is_credential {
            Self::Credential
        } else {
            Self::Profile(Box::new(CurrentProfile::read(context).await?))
        })
    }

    /// The step that replaces the address with this one, or removes it.
    pub(super) async fn save(
        self,
        context: &RunContext<'_>,
        permit: ChangePermit,
        address: Option<EmailAddress>,
    ) -> Result<StepResult, AppError> {
        let former = match self {
            Self::Profile(profile) if address.is_none() || !context.app.ports.has_safe_defaults() => {
                return profile.save_address(context, permit, address).await;
            }
            Self::Profile(profile) => Some(profile),
            Self::Credential => None,
        };
        // The script or command around the activity may refuse the user.
        let result = hooks::execute(context, Box::pin(async { Ok(StepResult::changed()) })).await?;
        match (&result.next, address) {
            (NextStep::Advance(_), Some(address)) => {
                // First, or it would return with the removal of the new one.
                if let Some(profile) = former {
                    profile.remove_address(context, permit.clone()).await?;
                }
                let claim = context.identity_claim(&CredentialKind::PrivateAddress);
                credential_changes::add_private_address(&claim, &permit, &address, is_guarded(context))
                    .await?;
            }
            (NextStep::Advance(_), None) => remove_credential(context, &permit).await?,
            _ => {}
        }
        Ok(result)
    }
}

pub(super) async fn remove_credential(
    context: &RunContext<'_>,
    permit: &ChangePermit,
) -> Result<(), AppError> {
    let ports = &context.app.ports;
    let credentials = credentials::list(ports, &ports.consensus.local_state(), context.subject());
    match credentials.iter().find(|credential| credential.kind == CredentialKind::PrivateAddress) {
        Some(address) => context.remove_credential(permit, address).await,
        None => Ok(()),
    }
}

/// Whether the guard asks this user for more than the password.
pub(super) fn is_guarded(context: &RunContext<'_>) -> bool {
    context.app.ports.consensus.local_state().ever_had_factor(context.subject())
}

/// The person's profile as the directory has it now.
pub(super) struct CurrentProfile {
    directory: Arc<dyn Directory>,
    user: UserRef,
    stored: DirectoryProfile,
    registered: RegisteredProfile,
}

impl CurrentProfile {
    /// Reads the profile. Fails for a foreign value, or for questions that were written outside passquorum: storing an
    /// address would either make them valid again or lose them. The user has to choose new questions first.
    async fn read(context: &RunContext<'_>) -> Result<Self, AppError> {
        let user = context.require_user()?.clone();
        let directory = context.open_directory(&user).await?;
        let stored = directory.read_profile(&user).await?;
        let registered = match profile_store::open(&context.app.ports, &user, &stored) {
            StoredProfile::Profile(registered) => registered,
            StoredProfile::Rewritten(registered) if registered.has_questions() => {
                return Err(AppError::new(ErrorCode::ProfileRewritten).with_message(text::QUESTIONS_FIRST));
            }
            StoredProfile::Empty | StoredProfile::Rewritten(_) => {
                RegisteredProfile { profile: QaProfile::default(), requirements: RequirementsDigest::NONE }
            }
            StoredProfile::Foreign => {
                return Err(AppError::new(ErrorCode::ForeignValue).with_message(text::QUESTIONS_FIRST));
            }
        };
        Ok(Self { directory, user, stored, registered })
    }

    async fn save_address(
        self,
        context: &RunContext<'_>,
        permit: ChangePermit,
        address: Option<EmailAddress>,
    ) -> Result<StepResult, AppError> {
        let former =
            self.registered.profile.private_address.clone().filter(|former| Some(former) != address.as_ref());
        let work = self.prepare_write(context, permit, address)?;
        let ticketed = prepare_email_removal(context, former, TicketKind::WritePrivateAddress, work).await?;
        hooks::execute_ticketed(context, ticketed, edit_profile::step_result).await
    }

    /// Removes the address beside the step's own work.
    pub(super) async fn remove_address(
        self,
        context: &RunContext<'_>,
        permit: ChangePermit,
    ) -> Result<(), AppError> {
        let Some(former) = self.registered.profile.private_address.clone() else { return Ok(()) };
        let work = self.prepare_write(context, permit, None)?;
        remove_email_separately(context, former, TicketKind::WritePrivateAddress, work).await
    }

    fn prepare_write(
        self,
        context: &RunContext<'_>,
        permit: ChangePermit,
        address: Option<EmailAddress>,
    ) -> Result<impl Future<Output = Result<(), DirectoryError>> + use<>, AppError> {
        let Self { directory, user, stored, registered: RegisteredProfile { profile, requirements } } = self;
        let ports = &context.app.ports;
        // Seal the kept answers again too. Otherwise they would stay under an older key, unnoticed inside a newly
        // sealed profile.
        let profile = stored_answers::reseal(&*ports.vault, user.guid, profile)?;
        let is_address_guarded = address.is_some() && is_guarded(context);
        let profile = QaProfile { private_address: address, is_address_guarded, ..profile };
        let next = if profile == QaProfile::default() {
            None
        } else {
            let registered = RegisteredProfile { profile, requirements };
            Some(profile_store::seal_for(ports, &user, registered, &stored)?)
        };
        Ok(async move { profile_store::write(&permit, &*directory, &user, &stored, next.as_ref()).await })
    }
}
