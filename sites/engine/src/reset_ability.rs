//! Whether a user can pass their policy's *Forgot my password*, inside and outside, and what is missing or in the way.
//!
//! [`ResetRules::judge`] alone decides that. Registration, invitations, verdicts, counts and plans show or count its result.

mod blocked_methods;
pub mod explanation;
pub(crate) mod facts;
pub mod obstacle;
pub(crate) mod rules;
pub mod verdict;

use self::facts::ResetFacts;
use self::obstacle::ResetObstacle;
use self::rules::{ResetRules, has_outside_visitors};
use crate::error::AppError;
use crate::methods::choice::{ChoiceRules, is_contact};
use crate::methods::factor_status::FactorStatus;
use crate::methods::{credential_kind, credentials};
use crate::ports::Ports;
use crate::profiles::profile_store::{self, StoredProfile};
use crate::profiles::question_pool::QuestionPool;
use crate::users::DirectoryMatch;
use crate::users::closed_account::is_closed_for;
use futures::future::join;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, CodeAddress, RegistrableMethod, WorkflowKind,
};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::daily_task::ProfileGap;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::contact_kind::ContactKind;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResetAbility {
    pub inside: ResetAccess,
    /// The same as inside in a realm where nobody is outside.
    pub outside: ResetAccess,
    /// What stops the reset whatever the user's methods are.
    pub obstacle: Option<ResetObstacle>,
    /// Whether the user has methods of their own, and lacks none inside.
    pub is_registered: bool,
    /// The same without security questions.
    pub has_other_methods: bool,
    /// Whether the user needs their answers, and these no longer satisfy the policy.
    pub must_update: bool,
    /// Whether a code to the work mailbox would make up for what is missing inside.
    pub needs_work_mailbox: bool,
    /// Whether the obstacle is the required email, and the user can register an address for it.
    pub needs_private_address: bool,
    /// Whether a custom *Register* asks for more than the user has, although a reset may not.
    has_too_few_kinds: bool,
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
    /// The user can register each of these, and each lowers the count.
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
        Ok(rules.judge(state, &ResetFacts::read(ports, state, &rules, matched, stored).await?))
    }

    #[must_use]
    pub fn can_reset(&self, location: Location) -> bool {
        self.obstacle.is_none()
            && if location == Location::Inside { &self.inside } else { &self.outside }.is_ready()
    }

    /// What to register next. None if the user has enough wherever the policy allows a reset.
    #[must_use]
    pub fn missing(&self) -> Option<&MissingMethods> {
        self.inside.missing().or(self.outside.missing())
    }

    /// The obstacle, unless registering would remove it.
    #[must_use]
    pub fn lasting_obstacle(&self) -> Option<ResetObstacle> {
        self.obstacle.filter(|_| !self.needs_private_address)
    }

    /// What the user could do about their methods, whether an obstacle remains or not.
    #[must_use]
    pub fn gap(&self) -> Option<ProfileGap> {
        let lacks_method = match self.missing() {
            Some(missing) => !missing.suitable.is_empty(),
            None => !self.is_registered || self.has_too_few_kinds,
        };
        (lacks_method || self.needs_private_address)
            .then_some(ProfileGap::Missing)
            .or(self.must_update.then_some(ProfileGap::Outdated))
    }
}

impl ResetRules<'_> {
    pub(crate) fn judge(&self, state: &RealmState, facts: &ResetFacts<'_>) -> ResetAbility {
        let inside = self.access(Location::Inside, facts);
        let outside = if has_outside_visitors(state, self.config) {
            self.access(Location::Outside, facts)
        } else {
            inside.clone()
        };
        let has_enough = |facts: &ResetFacts<'_>| self.access(Location::Inside, facts).missing().is_none();
        let lacks_method = inside.missing().is_some();
        let counts_by_list = !self.policy.has_derived_list();
        let has_own = facts.has_factor() || (facts.has_private_address && counts_by_list);
        let is_registered = !lacks_method
            && (has_own || facts.has_answers || (facts.has_private_address && inside.is_ready()));
        let (has_other_methods, has_too_few_kinds) = if counts_by_list {
            let needs_answers = facts.has_answers && !has_enough(&facts.without_answers());
            (is_registered && has_own && !needs_answers, false)
        } else {
            self.judge_registration(state, facts)
        };
        let obstacle = self.find_obstacle(facts);
        ResetAbility {
            obstacle,
            needs_private_address: obstacle == Some(ResetObstacle::NoNotification)
                && !facts.has_private_address
                && !self.lacks_notice(true)
                && (self.config.takes_private_address(self.policy)
                    || self.code_addresses().iter().any(|to| *to != CodeAddress::Directory)),
            is_registered,
            has_other_methods,
            must_update: facts.has_outdated_answers
                && !has_other_methods
                && (is_registered || !counts_by_list),
            needs_work_mailbox: lacks_method
                && !self.code_addresses().is_empty()
                && has_enough(&facts.with_work_mailbox()),
            has_too_few_kinds,
            inside,
            outside,
        }
    }

    /// For a policy with a derived list: whether credentials complete its *Register*, and whether that asks for more kinds.
    fn judge_registration(&self, state: &RealmState, facts: &ResetFacts<'_>) -> (bool, bool) {
        let (mut has_credential, mut asks_for_more, mut has_too_few) = (false, false, false);
        for activity in
            self.policy.workflow(WorkflowKind::Register).into_iter().flat_map(|workflow| &workflow.activities)
        {
            asks_for_more |= matches!(activity, Activity::EditProfile(_));
            if let Activity::RegisterMethods(settings) = activity {
                let kinds = settings.offered.iter().filter_map(|method| method.credential_kind());
                let kinds = kinds.filter(|kind| credentials::has_usable(state, facts.subject, *kind)).count();
                let others = [
                    (RegistrableMethod::PrivateAddress, facts.has_private_address),
                    (RegistrableMethod::Questions, facts.has_answers),
                ];
                let [address, answers] =
                    others.map(|(method, has)| usize::from(has && settings.offered.contains(&method)));
                has_credential |= kinds > 0;
                asks_for_more |= kinds + address < settings.min_count.into();
                has_too_few |=
                    kinds + address + answers < settings.min_count.into() && settings.min_count > 1;
            }
        }
        (has_credential && !asks_for_more, has_too_few)
    }

    pub(crate) fn access(&self, location: Location, facts: &ResetFacts<'_>) -> ResetAccess {
        let steps = if location == Location::Inside { &self.inside } else { &self.outside };
        let Some(steps) = steps else { return ResetAccess::Closed };
        let mut methods = Vec::new();
        for (index, choice) in steps.iter().enumerate() {
            let rules = ChoiceRules {
                choice,
                settings: &self.config.general.factors,
                is_privileged: facts.privileged_steps.get(index) == Some(&true),
                ever_had_factor: facts.factors != FactorStatus::NeverHad,
                is_contact_a_number: facts.contact == Some(ContactKind::Number),
            };
            let accepted = choice.offered.iter().filter(|method| rules.accepts(method));
            let (usable, others): (Vec<&AuthenticationMethod>, Vec<_>) = accepted.partition(|method| {
                self.can_use(method, facts)
                    && (facts.is_address_second_method != is_contact(method) || !choice.is_supplement(method))
            });
            let count = rules.missing_count(usable.iter().copied());
            if count > 0 {
                let helpful = others
                    .into_iter()
                    .filter(|method| rules.missing_count(usable.iter().copied().chain([*method])) < count);
                let suitable =
                    helpful.filter(|method| self.is_registrable(method)).filter_map(to_listed).collect();
                return ResetAccess::Missing(MissingMethods { count, suitable });
            }
            methods.extend(usable.into_iter().filter_map(to_listed));
        }
        ResetAccess::Ready(methods)
    }

    fn can_use(&self, method: &AuthenticationMethod, facts: &ResetFacts<'_>) -> bool {
        let has_method = match method {
            AuthenticationMethod::Questions(settings) => {
                facts.has_answers
                    && !facts.suspended.contains(&MethodId::Answers)
                    && facts.profile.is_none_or(|profile| {
                        QuestionPool::find(&self.policy.qa, settings, profile).is_some()
                    })
            }
            AuthenticationMethod::Factor(factor) => facts.factors.factors().contains(factor),
            AuthenticationMethod::MailCode(code) => facts.receives_code(code.to),
            AuthenticationMethod::Password(_) => false,
        };
        has_method && to_listed(method).is_none_or(|listed| !facts.blocked.contains(&listed))
    }

    fn is_registrable(&self, method: &AuthenticationMethod) -> bool {
        match method {
            AuthenticationMethod::Questions(_) => true,
            AuthenticationMethod::Factor(factor) => {
                credential_kind(factor, &self.config.general.factors).is_some()
            }
            AuthenticationMethod::MailCode(code) => {
                matches!(code.to, CodeAddress::Private | CodeAddress::PrivateOrDirectory)
            }
            AuthenticationMethod::Password(_) => false,
        }
    }

    /// The first thing that the account itself, and not its methods, puts in the way.
    fn find_obstacle(&self, facts: &ResetFacts<'_>) -> Option<ResetObstacle> {
        let workflow = self.policy.workflow(WorkflowKind::ForgotPassword)?;
        let status = facts.status;
        let obstacles = [
            (status.has_ended(), ResetObstacle::Expired),
            (is_closed_for(status, &workflow.activities), ResetObstacle::Disabled),
            (!self.policy.safeguards.allows_password(status), ResetObstacle::SmartCard),
            (!facts.may_change_password, ResetObstacle::PasswordManaged),
            (self.lacks_notice(facts.has_address()), ResetObstacle::NoNotification),
            (!facts.is_delegated, ResetObstacle::NotDelegated),
        ];
        obstacles.into_iter().find_map(|(holds, obstacle)| holds.then_some(obstacle))
    }
}

fn to_listed(method: &AuthenticationMethod) -> Option<ListedMethod> {
    match method {
        AuthenticationMethod::Questions(_) => Some(ListedMethod::Questions),
        AuthenticationMethod::Factor(factor) => Some(ListedMethod::Factor(factor.clone())),
        AuthenticationMethod::MailCode(_) => (!is_contact(method)).then_some(ListedMethod::EmailCode),
        AuthenticationMethod::Password(_) => None,
    }
}
