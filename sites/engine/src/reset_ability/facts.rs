//! The facts about one user that decide whether they can reset, from the directory or from a listing.

use crate::error::AppError;
use crate::methods::factor_status::{self, FactorStatus};
use crate::methods::{self, FactorOwner, credentials};
use crate::ports::Ports;
use crate::ports::listings::ListedAccount;
use crate::profiles::profile_store::StoredProfile;
use crate::reset_ability::rules::{ResetRules, reset_options};
use crate::users::directory_number::NumberTrust;
use crate::users::private_address::PrivateAddress;
use crate::users::{DirectoryMatch, standing};
use crate::{notify, users};
use futures::future::try_join;
use passquorum_domain::authentication::credential::{Credential, CredentialKind};
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::directory::AccountStatus;
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::workflow::{AuthenticationMethods, CodeAddress, Factor};
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::contact_kind::ContactKind;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;

#[derive(Clone)]
pub(crate) struct ResetFacts<'p> {
    pub(super) subject: KeyedHash,
    pub(super) status: AccountStatus,
    /// Only an access list shows this and the next, so they hold for every listed user.
    pub(super) may_change_password: bool,
    pub(super) is_delegated: bool,
    pub(crate) factors: FactorStatus,
    /// Methods that the user has but cannot use now.
    pub(super) blocked: Vec<ListedMethod>,
    pub(super) has_answers: bool,
    pub(super) has_outdated_answers: bool,
    /// None in a listing, where any answers count.
    pub(super) profile: Option<&'p QaProfile>,
    has_work_address: bool,
    /// The forgotten password usually closes that mailbox.
    pub(super) reads_work_mailbox: bool,
    pub(super) has_private_address: bool,
    /// Whether a code to it can be the additional method outside. A listing does not show aliases.
    pub(super) is_address_second_method: bool,
    /// The kind of the recorded contact, if it serves.
    pub(super) contact: Option<ContactKind>,
    pub(super) suspended: BTreeSet<MethodId>,
    /// For each step, whether its requirement for privileged users applies.
    pub(super) privileged_steps: Vec<bool>,
}

impl<'p> ResetFacts<'p> {
    pub(crate) async fn read(
        ports: &Ports,
        state: &RealmState,
        rules: &ResetRules<'_>,
        DirectoryMatch { record, directory }: &DirectoryMatch,
        stored: &'p StoredProfile,
    ) -> Result<Self, AppError> {
        let settings = &rules.config.general.factors;
        let user = &record.user;
        let subject = users::subject(ports, user)?;
        let owner = FactorOwner { ports, user: Some(user), subject };
        let factors = FactorStatus::read(owner, state, settings, rules.policy, &[]).await?;
        let mut blocked = Vec::new();
        if credentials::has_usable(state, subject, CredentialKind::Phone) {
            // A provider may be unable to contact the registered number.
            for factor in factors.factors() {
                if matches!(factor, Factor::Provider(_))
                    && !methods::is_available(factor, settings, owner).await?
                {
                    blocked.push(ListedMethod::Factor(factor.clone()));
                }
            }
        }
        let mut privileged_steps = Vec::new();
        for step in rules.steps() {
            let requirement = standing::privileged_requirement(ports, rules.config, user, step).await?;
            privileged_steps.push(requirement.is_some());
        }
        let rights = directory.missing_rights(std::slice::from_ref(user));
        let (may_change_password, missing) = try_join(directory.may_change_password(user), rights).await?;
        let options = reset_options(rules.config, rules.policy).unwrap_or_default();
        let options = ResetOptions { unlock: options.unlock && record.status.locked, ..options };
        let is_delegated =
            !record.status.is_hidden && missing.values().all(|missing| options.first_used(missing).is_none());
        let private = PrivateAddress::find(ports, subject, stored);
        let is_address_second_method = match &private {
            Some(private) if rules.config.takes_private_address(rules.policy) => {
                private.is_second_method(&**directory, record).await?
            }
            _ => false,
        };
        let registered =
            if let StoredProfile::Profile(registered) = stored { Some(registered) } else { None };
        Ok(Self {
            subject,
            status: record.status,
            may_change_password,
            is_delegated,
            factors,
            blocked,
            has_answers: stored.has_answers(),
            has_outdated_answers: registered.is_some_and(|registered| {
                registered.has_questions()
                    && !rules.policy.qa.is_satisfied_by(&registered.profile, registered.requirements)
            }),
            profile: registered.map(|registered| &registered.profile),
            has_work_address: notify::email_address(record).is_some(),
            reads_work_mailbox: false,
            has_private_address: private.is_some(),
            is_address_second_method,
            contact: serving_contact(state, rules, subject, ports.now()),
            suspended: state.suspended_methods(subject),
            privileged_steps,
        })
    }

    /// Asks the directory nothing.
    pub(crate) fn from_listing(
        state: &RealmState,
        rules: &ResetRules<'_>,
        account: &ListedAccount,
        numbers: &NumberTrust<'_>,
        needs_more: impl Fn(&AuthenticationMethods) -> bool,
    ) -> Self {
        let subject = numbers.subject;
        let settings = &rules.config.general.factors;
        let address = state.private_address(subject);
        let reaches =
            |factor: &Factor| factor_status::reaches_listed_user(factor, settings, account, numbers);
        Self {
            subject,
            status: account.status,
            may_change_password: true,
            is_delegated: true,
            factors: FactorStatus::from_state(state, settings, rules.policy, subject, reaches),
            blocked: Vec::new(),
            has_answers: account.answers.is_some(),
            has_outdated_answers: account
                .answers
                .is_some_and(|digest| digest != RequirementsDigest::from_policy(&rules.policy.qa)),
            profile: None,
            has_work_address: account.values.get("mail").is_some_and(|address| {
                passquorum_text::strip_invisible(address).trim().parse::<EmailAddress>().is_ok()
            }),
            reads_work_mailbox: false,
            has_private_address: address.is_some() || account.has_private_address,
            is_address_second_method: address.map_or(account.is_address_guarded, Credential::implies_factor),
            contact: serving_contact(state, rules, subject, numbers.ports.now()),
            suspended: state.suspended_methods(subject),
            privileged_steps: rules.steps().iter().map(needs_more).collect(),
        }
    }

    /// For questions in which a reset that may work counts as one that does.
    pub(crate) fn with_work_mailbox(&self) -> Self {
        Self { reads_work_mailbox: true, ..self.clone() }
    }

    pub(super) fn without_answers(&self) -> Self {
        Self { has_answers: false, ..self.clone() }
    }

    pub(crate) fn has_factor(&self) -> bool {
        !self.factors.factors().is_empty()
    }

    pub(crate) fn has_address(&self) -> bool {
        (self.has_work_address && !self.suspended.contains(&MethodId::WorkAddress))
            || (self.has_private_address && !self.suspended.contains(&MethodId::PrivateAddress))
    }

    pub(crate) fn is_privileged(&self) -> bool {
        self.privileged_steps.contains(&true)
    }

    pub(super) fn receives_code(&self, to: CodeAddress) -> bool {
        if to == CodeAddress::RecordedContact {
            return self.contact.is_some();
        }
        if to != CodeAddress::Directory && self.has_private_address {
            return !self.suspended.contains(&MethodId::PrivateAddress);
        }
        to != CodeAddress::Private
            && self.reads_work_mailbox
            && self.has_work_address
            && !self.suspended.contains(&MethodId::WorkAddress)
    }
}

fn serving_contact(
    state: &RealmState,
    rules: &ResetRules<'_>,
    subject: KeyedHash,
    now: Timestamp,
) -> Option<ContactKind> {
    state.serving_contact(subject, now)?.kind.filter(|kind| rules.config.reaches_contact(rules.policy, *kind))
}
