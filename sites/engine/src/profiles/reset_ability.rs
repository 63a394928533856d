//! Whether a user can pass their policy's *Forgot my password*, inside and outside, and what is missing or in the way.
//!
//! Registration, invitations, verdicts, counts and plans all ask here.

use super::profile_store::{self, StoredProfile};
use super::question_pool::QuestionPool;
use super::reset_obstacle::ResetObstacle;
use crate::error::AppError;
use crate::methods::choice::ChoiceRules;
use crate::methods::factor_status::{self, FactorStatus};
use crate::methods::{self, FactorOwner, credentials};
use crate::ports::Ports;
use crate::users::closed_account::is_closed_for;
use crate::users::{DirectoryMatch, standing};
use crate::{notify, users};
use futures::future::join;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{AccountStatus, ListedUser, UserRecord, UserRef};
use passquorum_domain::email::EmailAddress;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, Factor, UserAttribute, WorkflowKind,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;

const EMAIL_ATTRIBUTE: &str = "mail";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResetAbility {
    pub inside: ResetAccess,
    /// The same as inside in a realm where nobody is outside.
    pub outside: ResetAccess,
    /// What stops the reset whatever the user's methods are.
    pub obstacle: Option<ResetObstacle>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ResetAccess {
    /// With the user's methods that count at this location.
    Ready(Vec<ListedMethod>),
    Missing(MissingMethods),
    /// The policy has no reset at this location.
    Closed,
}

/// What a user lacks at the first step that they cannot pass.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissingMethods {
    pub count: usize,
    /// Each of these lowers the count.
    pub suitable: Vec<ListedMethod>,
}

impl ResetAccess {
    #[must_use]
    pub fn is_ready(&self) -> bool {
        matches!(self, Self::Ready(_))
    }

    #[must_use]
    pub fn missing(&self) -> Option<&MissingMethods> {
        if let Self::Missing(missing) = self { Some(missing) } else { None }
    }
}

impl ResetAbility {
    /// Ignores what ends by itself: locks, and questions that users are moving away from.
    pub async fn read(
        ports: &Ports,
        state: &RealmState,
        policy: &ManagementPolicy,
        user: &UserRef,
    ) -> Result<Self, AppError> {
        let directory = ports.directories.open(user.connection).await?;
        let (record, stored) =
            join(directory.read_user(user), profile_store::read(ports, &*directory, user)).await;
        let (record, stored) = (Box::new(record?), stored?);
        Self::of_user(ports, state, policy, &DirectoryMatch { record, directory }, &stored).await
    }

    /// The same for a caller that has read the account and its profile.
    pub async fn of_user(
        ports: &Ports,
        state: &RealmState,
        policy: &ManagementPolicy,
        matched: &DirectoryMatch,
        stored: &StoredProfile,
    ) -> Result<Self, AppError> {
        let rules = ResetRules::new(state.config().ok_or(Rejection::NoRealm)?, policy);
        let proofs = rules.read_proofs(ports, state, &matched.record, stored).await?;
        let obstacle = rules.read_obstacle(state, matched, &proofs).await?;
        Ok(ResetAbility { obstacle, ..rules.ability(state, &proofs) })
    }

    /// What to register next. None if the user can reset wherever the policy allows it.
    #[must_use]
    pub fn missing(&self) -> Option<&MissingMethods> {
        self.inside.missing().or(self.outside.missing())
    }
}

/// What one user can prove.
pub(crate) struct UserProofs<'p> {
    pub(crate) factors: FactorStatus,
    /// Methods that the user has but cannot use now.
    pub(super) blocked: Vec<ListedMethod>,
    has_answers: bool,
    /// None in lists, where any answers count.
    profile: Option<&'p QaProfile>,
    has_work_address: bool,
    has_private_address: bool,
    pub(super) suspended: BTreeSet<MethodId>,
    /// For each step, whether its requirement for privileged users applies.
    privileged_steps: Vec<bool>,
}

impl UserProofs<'_> {
    pub(crate) fn has_factor(&self) -> bool {
        !self.factors.factors().is_empty()
    }

    pub(super) fn has_address(&self) -> bool {
        (self.has_work_address && !self.suspended.contains(&MethodId::WorkAddress))
            || (self.has_private_address && !self.suspended.contains(&MethodId::PrivateAddress))
    }

    fn receives_code(&self, to: CodeAddress) -> bool {
        if to != CodeAddress::Directory && self.has_private_address {
            return !self.suspended.contains(&MethodId::PrivateAddress);
        }
        to != CodeAddress::Private
            && self.has_work_address
            && !self.suspended.contains(&MethodId::WorkAddress)
    }
}

/// The proofs that a policy's reset asks for. A location has none if the reset is closed there.
pub(crate) struct ResetRules<'c> {
    config: &'c RealmConfig,
    pub(super) policy: &'c ManagementPolicy,
    inside: Option<Vec<AuthenticationMethods>>,
    outside: Option<Vec<AuthenticationMethods>>,
}

impl<'c> ResetRules<'c> {
    /// Without the questions that users are moving away from.
    pub(crate) fn new(config: &'c RealmConfig, policy: &'c ManagementPolicy) -> Self {
        Self::at_time(config, policy, Timestamp(u64::MAX))
    }

    pub(super) fn at_time(config: &'c RealmConfig, policy: &'c ManagementPolicy, now: Timestamp) -> Self {
        let [inside, outside] = [Location::Inside, Location::Outside].map(|location| {
            let workflow = policy
                .workflow(WorkflowKind::ForgotPassword)
                .filter(|workflow| policy.is_open(workflow, location))?;
            let activities = config.expand_activities(&policy.at_location(location), workflow, now);
            Some(activities.into_iter().filter_map(to_choice).collect::<Vec<_>>())
        });
        Self { config, policy, inside, outside }
    }

    /// Whether every user gets the same answer from both.
    pub(crate) fn is_equivalent(&self, other: &ResetRules<'_>) -> bool {
        let has_same_providers = self.policy.factors().all(|factor| match factor {
            Factor::Provider(name) => {
                self.config.general.factors.provider(name) == other.config.general.factors.provider(name)
            }
            _ => true,
        });
        has_same_providers
            && self.inside == other.inside
            && self.outside == other.outside
            && self.attributes() == other.attributes()
            && self.privileged_groups() == other.privileged_groups()
            && [true, false]
                .into_iter()
                .all(|has_address| self.lacks_notice(has_address) == other.lacks_notice(has_address))
    }

    fn steps(&self) -> &[AuthenticationMethods] {
        self.inside.as_deref().unwrap_or_default()
    }

    pub(crate) fn code_addresses(&self) -> Vec<CodeAddress> {
        let offered = self.steps().iter().flat_map(|step| &step.offered);
        offered
            .filter_map(
                |method| if let AuthenticationMethod::MailCode(code) = method { Some(code.to) } else { None },
            )
            .collect()
    }

    /// The groups whose members need more than others, those of staff included.
    pub(crate) fn privileged_groups(&self) -> Vec<RoleScope> {
        let requirements = self.steps().iter().filter_map(|step| step.privileged.as_ref());
        requirements
            .flat_map(|privileged| [standing::staff_groups(self.config), privileged.groups.clone()].concat())
            .collect()
    }

    /// What a list of users must include for [`Self::listed_proofs`].
    pub(crate) fn attributes(&self) -> Vec<&'static str> {
        let settings = &self.config.general.factors;
        let attributes = self.policy.factors().flat_map(|factor| factor_status::attributes(factor, settings));
        attributes.map(UserAttribute::name).chain([EMAIL_ATTRIBUTE]).collect()
    }

    pub(crate) async fn read_proofs<'p>(
        &self,
        ports: &Ports,
        state: &RealmState,
        record: &UserRecord,
        stored: &'p StoredProfile,
    ) -> Result<UserProofs<'p>, AppError> {
        let settings = &self.config.general.factors;
        let subject = users::subject(ports, &record.user)?;
        let owner = FactorOwner { ports, user: Some(&record.user), subject };
        let factors = FactorStatus::read(owner, state, settings, self.policy, &[]).await?;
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
        for step in self.steps() {
            let requirement =
                standing::privileged_requirement(ports, self.config, &record.user, step).await?;
            privileged_steps.push(requirement.is_some());
        }
        Ok(UserProofs {
            factors,
            blocked,
            has_answers: stored.has_answers(),
            profile: if let StoredProfile::Profile(registered) = stored {
                Some(&registered.profile)
            } else {
                None
            },
            has_work_address: notify::email_address(record).is_some(),
            has_private_address: stored.has_private_address(),
            suspended: state.suspended_methods(subject),
            privileged_steps,
        })
    }

    /// Asks the directory nothing. A list shows neither the content of a profile nor whether the domain protects an account.
    pub(crate) fn listed_proofs(
        &self,
        state: &RealmState,
        listed: &ListedUser,
        subject: KeyedHash,
        has_profile: bool,
        is_staff: bool,
        is_member: impl Fn(&RoleScope) -> bool,
    ) -> UserProofs<'static> {
        let settings = &self.config.general.factors;
        let address = listed.search_values.get(EMAIL_ATTRIBUTE);
        let groups =
            self.steps().iter().map(|step| step.privileged.iter().flat_map(|privileged| &privileged.groups));
        UserProofs {
            has_work_address: address.is_some_and(|address| {
                passquorum_text::strip_invisible(address).trim().parse::<EmailAddress>().is_ok()
            }),
            privileged_steps: groups.map(|mut groups| is_staff || groups.any(&is_member)).collect(),
            ..self.stored_proofs(state, subject, has_profile, |factor| {
                factor_status::reaches_listed_user(factor, settings, listed)
            })
        }
    }

    /// Those of an ordinary user who has every attribute.
    pub(crate) fn presumed_proofs(
        &self,
        state: &RealmState,
        subject: KeyedHash,
        has_profile: bool,
    ) -> UserProofs<'static> {
        let settings = &self.config.general.factors;
        self.stored_proofs(state, subject, has_profile, |factor| match factor {
            Factor::Provider(name) => settings.provider(name).is_some_and(|provider| {
                !provider.uses_registered_numbers() || !provider.phone_attributes.is_empty()
            }),
            _ => methods::credential_kind(factor, settings).is_none(),
        })
    }

    /// `reaches` says whether an outside factor can prove the user without a credential.
    fn stored_proofs(
        &self,
        state: &RealmState,
        subject: KeyedHash,
        has_profile: bool,
        reaches: impl Fn(&Factor) -> bool,
    ) -> UserProofs<'static> {
        UserProofs {
            factors: FactorStatus::from_state(
                state,
                &self.config.general.factors,
                self.policy,
                subject,
                reaches,
            ),
            blocked: Vec::new(),
            has_answers: has_profile,
            profile: None,
            has_work_address: true,
            has_private_address: has_profile
                && self.code_addresses().iter().any(|to| *to != CodeAddress::Directory),
            suspended: state.suspended_methods(subject),
            privileged_steps: Vec::new(),
        }
    }

    /// By the methods alone.
    pub(crate) fn ability(&self, state: &RealmState, proofs: &UserProofs<'_>) -> ResetAbility {
        let inside = self.access(Location::Inside, proofs);
        let outside = if has_outside_visitors(state, self.config) {
            self.access(Location::Outside, proofs)
        } else {
            inside.clone()
        };
        ResetAbility { inside, outside, obstacle: None }
    }

    pub(crate) fn access(&self, location: Location, proofs: &UserProofs<'_>) -> ResetAccess {
        let steps = if location == Location::Inside { &self.inside } else { &self.outside };
        let Some(steps) = steps else { return ResetAccess::Closed };
        let mut methods = Vec::new();
        for (index, choice) in steps.iter().enumerate() {
            let rules = ChoiceRules {
                choice,
                settings: &self.config.general.factors,
                is_privileged: proofs.privileged_steps.get(index) == Some(&true),
                ever_had_factor: proofs.factors != FactorStatus::NeverHad,
            };
            let accepted = choice.offered.iter().filter(|method| rules.accepts(method));
            let (usable, others): (Vec<&AuthenticationMethod>, Vec<_>) =
                accepted.partition(|method| self.can_use(method, proofs));
            let count = rules.missing_count(usable.iter().copied());
            if count > 0 {
                let helpful = others
                    .into_iter()
                    .filter(|method| rules.missing_count(usable.iter().copied().chain([*method])) < count);
                return ResetAccess::Missing(MissingMethods {
                    count,
                    suitable: helpful.filter_map(to_listed).collect(),
                });
            }
            methods.extend(usable.into_iter().filter_map(to_listed));
        }
        ResetAccess::Ready(methods)
    }

    fn can_use(&self, method: &AuthenticationMethod, proofs: &UserProofs<'_>) -> bool {
        let has_method = match method {
            AuthenticationMethod::Questions(settings) => {
                proofs.has_answers
                    && !proofs.suspended.contains(&MethodId::Answers)
                    && proofs.profile.is_none_or(|profile| {
                        QuestionPool::find(&self.policy.qa, settings, profile).is_some()
                    })
            }
            AuthenticationMethod::Factor(factor) => proofs.factors.factors().contains(factor),
            AuthenticationMethod::MailCode(code) => proofs.receives_code(code.to),
            AuthenticationMethod::Password(_) => false,
        };
        has_method && to_listed(method).is_some_and(|listed| !proofs.blocked.contains(&listed))
    }

    /// The first thing that the account itself, and not its methods, puts in the way. Only an access list shows `may_change_password`.
    pub(crate) fn find_obstacle(
        &self,
        state: &RealmState,
        status: AccountStatus,
        may_change_password: bool,
        proofs: &UserProofs<'_>,
    ) -> Option<ResetObstacle> {
        let workflow = self.policy.workflow(WorkflowKind::ForgotPassword)?;
        let obstacles = [
            (status.has_ended(), ResetObstacle::Expired),
            (is_closed_for(status, &workflow.activities), ResetObstacle::Disabled),
            (!self.policy.safeguards.allows_password(status, state.level()), ResetObstacle::SmartCard),
            (!may_change_password, ResetObstacle::PasswordManaged),
            (self.lacks_notice(proofs.has_address()), ResetObstacle::NoNotification),
        ];
        obstacles.into_iter().find_map(|(holds, obstacle)| holds.then_some(obstacle))
    }

    pub(super) async fn read_obstacle(
        &self,
        state: &RealmState,
        DirectoryMatch { record, directory }: &DirectoryMatch,
        proofs: &UserProofs<'_>,
    ) -> Result<Option<ResetObstacle>, AppError> {
        Ok(self.find_obstacle(
            state,
            record.status,
            directory.may_change_password(&record.user).await?,
            proofs,
        ))
    }

    /// Whether the policy requires an email about a reset, and none can be sent.
    pub(super) fn lacks_notice(&self, has_address: bool) -> bool {
        let notices =
            self.policy.workflow(WorkflowKind::ForgotPassword).and_then(|workflow| workflow.notices);
        notify::ensure_notifiable(
            self.config,
            self.policy,
            notices.unwrap_or(self.policy.notices),
            has_address,
        )
        .is_err()
    }

    /// Whether pages call the user registered. A code by email alone is not enough where *Register* asks for more.
    pub(crate) fn counts_as_registered(&self, proofs: &UserProofs<'_>, has_registered: bool) -> bool {
        (has_registered || proofs.has_factor()) && self.access(Location::Inside, proofs).missing().is_none()
    }
}

/// Without inside networks, only the visitors of a DMZ node are outside.
pub(crate) fn has_outside_visitors(state: &RealmState, config: &RealmConfig) -> bool {
    !config.general.inside_networks.is_empty()
        || state.instances().any(|node| node.is_active() && !node.role.holds_keys())
}

/// A step with one method is a choice of one.
fn to_choice(activity: Activity) -> Option<AuthenticationMethods> {
    let method = match activity {
        Activity::AuthenticationMethods(choice) => return Some(choice),
        Activity::AuthenticateWithQuestions(settings) => AuthenticationMethod::Questions(settings),
        Activity::AuthenticateWithMailCode(settings) => AuthenticationMethod::MailCode(settings),
        Activity::AuthenticateWithFactor(settings) => AuthenticationMethod::Factor(settings.factor),
        _ => return None,
    };
    Some(AuthenticationMethods::any_of(vec![method]))
}

fn to_listed(method: &AuthenticationMethod) -> Option<ListedMethod> {
    match method {
        AuthenticationMethod::Questions(_) => Some(ListedMethod::Questions),
        AuthenticationMethod::Factor(factor) => Some(ListedMethod::Factor(factor.clone())),
        AuthenticationMethod::MailCode(_) => Some(ListedMethod::EmailCode),
        AuthenticationMethod::Password(_) => None,
    }
}
