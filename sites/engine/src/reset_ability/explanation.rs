//! Explains for administrators whether a user can reset their password, and which policy serves them.

use crate::error::AppError;
use crate::passwords::age::PasswordDates;
use crate::ports::Ports;
use crate::profiles::profile_store;
use crate::reset_ability::obstacle::ResetObstacle;
use crate::reset_ability::verdict::ResetVerdict;
use crate::users;
use crate::users::UserMatch;
use crate::users::missing_groups::{self, MissingGroup};
use crate::users::roles::GroupMember;
use crate::users::standing::{self, PolicyDecision, SkipReason, UserStanding};
use passquorum_domain::config::ObjectPurpose;
use passquorum_domain::directory::{DistinguishedName, LoginName, UserRecord};
use passquorum_domain::policy::scope::{RoleScope, ScopeDecision, ScopePart};
use passquorum_domain::ports::logon_state::{AccountObstacles, ExpectedState};
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::known_objects::KnownObjects;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::ids::PolicyId;
use serde::Serialize;
use std::collections::BTreeSet;

/// The user with a name, and the decision of each policy.
#[derive(Debug, Serialize)]
#[serde(tag = "found", rename_all = "snake_case")]
pub enum PolicyExplanation {
    #[serde(rename = "nobody")]
    NotFound,
    /// More than one user has this name.
    Several,
    One {
        dn: String,
        /// The alias of the connection through which a policy serves the user, or else of the first that shows them.
        domain: String,
        /// Whether the domain has locked the account.
        account_locked: bool,
        standing: Box<StandingSummary>,
        policies: Vec<ExplainedDecision>,
        verdict: ResetVerdict,
        #[serde(skip)]
        account: Box<ExplainedAccount>,
    },
}

#[derive(Debug, Serialize)]
pub struct StandingSummary {
    pub staff: bool,
    pub protected: bool,
    pub access_account: bool,
    /// The groups that the realm remembers from an issuer's claim.
    pub claimed_groups: Vec<DistinguishedName>,
    pub text: String,
}

impl StandingSummary {
    fn new(
        standing: UserStanding,
        limits: AccountObstacles,
        claimed: &[RoleScope],
        missing: &[MissingGroup],
    ) -> Self {
        let labels = [
            standing.is_staff().then_some("staff"),
            standing.is_protected().then_some("protected account"),
            standing.is_access_account().then_some("access account"),
            standing.is_unknown().then_some("unknown"),
            (!standing.may_be_privileged()).then_some(if missing.is_empty() {
                "ordinary user"
            } else {
                "no known role"
            }),
            limits.has_workstation_limit.then_some("may log on only to certain computers"),
            limits.has_hour_limit.then_some("may log on only at certain hours"),
            limits.is_kerberos_only.then_some("in Protected Users (the sites cannot check the password)"),
        ];
        let mut text = labels.into_iter().flatten().collect::<Vec<_>>().join(", ");
        if !claimed.is_empty() {
            let names: Vec<_> = claimed.iter().map(|role| role.group.as_str()).collect();
            text = format!("{text} (an identity provider has claimed {})", names.join("; "));
        }
        if !missing.is_empty() {
            let causes: Vec<_> = missing.iter().map(describe_missing).collect();
            text = format!("{text}. {}", causes.join(" "));
        }
        Self {
            staff: standing.is_staff(),
            protected: standing.is_protected(),
            access_account: standing.is_access_account(),
            claimed_groups: claimed.iter().map(|role| role.group.clone()).collect(),
            text,
        }
    }
}

/// What only the Admin site shows.
#[derive(Debug)]
pub struct ExplainedAccount {
    /// The logon name, with the alias of the connection.
    pub name: String,
    pub record: UserRecord,
    pub subject: KeyedHash,
    pub password: PasswordDates,
    /// The titles of the user's roles on both sites.
    pub roles: BTreeSet<&'static str>,
}

#[derive(Debug, Serialize)]
pub struct ExplainedDecision {
    pub id: PolicyId,
    pub name: String,
    pub decision: ScopeDecision,
    /// The decision in words.
    pub why: String,
    /// Whether this policy serves the user: it is the first that allows them.
    pub serves: bool,
}

fn describe_missing(group: &MissingGroup) -> String {
    format!("{} {}", group.describe(), group.remedy())
}

fn with_present_name(known: &KnownObjects, mut decision: ScopeDecision) -> ScopeDecision {
    if let ScopeDecision::Allowed(part) | ScopeDecision::Denied(part) | ScopeDecision::Protected(part) =
        &mut decision
    {
        let (ScopePart::Group(name) | ScopePart::Ou(name)) = part;
        *name = known.present_name(name).clone();
    }
    decision
}

/// The user may not be in the object that a decision names.
fn membership_caveat(known: &KnownObjects, decision: &ScopeDecision) -> &'static str {
    let (ScopeDecision::Allowed(part) | ScopeDecision::Denied(part)) = decision else { return "" };
    let (ScopePart::Group(name) | ScopePart::Ou(name)) = part;
    let is_deleted = known.get(name).is_some_and(|record| record.is_deleted);
    if is_deleted { " (last known member of a deleted group)" } else { "" }
}

fn describe_decision(decision: &ScopeDecision, serves: bool, missing: &[MissingGroup]) -> String {
    if let ScopeDecision::Protected(part) = decision
        && let Some(group) = missing.iter().find(|group| group.purpose == ObjectPurpose::Protected)
    {
        return format!("excluded, although the user is {part}. {}", describe_missing(group));
    }
    match decision {
        ScopeDecision::Allowed(part) if serves => format!("applies: {part}"),
        ScopeDecision::Allowed(part) => {
            format!("would also serve this user ({part}), but an earlier policy decides")
        }
        ScopeDecision::Protected(part) => format!(
            "excluded: the user is {part}, but the account is protected, by adminCount or by a protected group. To serve it, name one of its groups under Safeguards"
        ),
        ScopeDecision::Denied(part) => format!("denied: {part}"),
        ScopeDecision::NotNamed => "not in its scope".to_owned(),
        ScopeDecision::InNamesake(ScopePart::Group(name) | ScopePart::Ou(name)) => format!(
            "undecided: the user is in another object that took the name of {name}. No policy serves them until you run passquorum directory adopt, or change that entry in the policy"
        ),
        ScopeDecision::Undecided(part) => format!(
            "undecided: it depends on who is {part}, but the directory has no such entry. Correct or remove that group or OU in the policy"
        ),
    }
}

fn describe_skip(reason: SkipReason, is_unknown: bool) -> &'static str {
    match reason {
        SkipReason::Delegated if is_unknown => {
            "passed over: this policy is delegated to policy administrators. A group of administrators is missing from the directory, so the user may be an administrator"
        }
        SkipReason::Delegated => {
            "passed over: this policy is delegated to policy administrators, so it serves no administrator, operator or protected account"
        }
        SkipReason::RequiresNoFactor => {
            "passed over: this policy requires no strong method. An earlier, delegated policy was passed over, so this user needs a policy that requires one"
        }
        SkipReason::AccessAccount => "passed over: no policy serves a connection's service account",
    }
}

pub async fn explain(ports: &Ports, name: &LoginName) -> Result<PolicyExplanation, AppError> {
    let state = ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let matches = match users::find(ports, config, name).await? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound => return Ok(PolicyExplanation::NotFound),
        UserMatch::Ambiguous => return Ok(PolicyExplanation::Several),
    };
    let mut serving = None;
    let subject = users::subject(ports, matches.user())?;
    let claimed = state.claimed_groups(subject, ports.now());
    let member = GroupMember::absent(matches, !claimed.is_empty());
    let matches = &member.matches;
    let assessment = standing::assess(config, matches).await?;
    let mut missing = Vec::new();
    let mut namesakes = Vec::new();
    for matched in matches.iter() {
        let connection = config.connection(matched.record.user.connection).ok_or(Rejection::NotFound)?;
        missing.extend(missing_groups::find(ports, config, connection).await?);
        if assessment.standing.is_staff() {
            let roles = standing::staff_groups(config);
            let groups = users::unique_names(
                roles.iter().filter(|role| role.connection == connection.id).map(|role| &role.group),
            );
            let memberships =
                users::objects::read_memberships(&state, &*matched.directory, &matched.record, &groups, &[])
                    .await?;
            namesakes.extend(memberships.in_namesake_of);
        }
    }
    missing.retain(MissingGroup::hides_standing);
    let mut roles = BTreeSet::new();
    if assessment.standing.is_staff() {
        roles.extend(member.administrator_groups(config).await?.iter().map(|group| group.role.title()));
        roles.extend(member.find_role_match(config, Site::Helpdesk).await?.map(|_| "operator"));
    }
    let logon =
        matches.first.directory.logon_state(&matches.first.record.user, ExpectedState::default()).await;
    let may_enforce_change = !logon.as_ref().is_ok_and(|logon| logon.enforces_change == Some(false));
    let account_locked =
        logon.as_ref().map_or(matches.first.record.status.locked, |logon| logon.status.locked);
    let limits = logon.map(|logon| logon.obstacles).unwrap_or_default();
    let mut standing = Box::new(StandingSummary::new(assessment.standing, limits, claimed, &missing));
    for name in namesakes {
        standing.text = format!(
            "{}. The user is in a group that took the name of the staff group {name}.",
            standing.text.trim_end_matches('.')
        );
    }
    let is_unknown = assessment.standing.is_unknown();
    let is_skipped = assessment.skip_reason() == Some(SkipReason::Delegated);
    let is_undecided = assessment.serving_policy().is_err();
    let decisions = assessment.decisions.into_iter().map(
        |PolicyDecision { policy, matched, scope: decision, skip_reason }| {
            let is_first = serving.is_none()
                && skip_reason.is_none()
                && matches!(
                    decision,
                    ScopeDecision::Allowed(_) | ScopeDecision::Protected(_) | ScopeDecision::InNamesake(_)
                );
            let serves = is_first && matches!(decision, ScopeDecision::Allowed(_));
            if is_first {
                serving = Some(matched);
            }
            let known = state.known_objects(matched.record.user.connection);
            ExplainedDecision {
                id: policy.id,
                name: policy.name.clone(),
                why: skip_reason.map_or_else(
                    || {
                        describe_decision(&with_present_name(&known, decision.clone()), serves, &missing)
                            + membership_caveat(&known, &decision)
                    },
                    |reason| describe_skip(reason, is_unknown).to_owned(),
                ),
                decision,
                serves,
            }
        },
    );
    let policies: Vec<ExplainedDecision> = decisions.collect();
    let matched = serving.unwrap_or(&matches.first);
    let record = &matched.record;
    let verdict = match policies
        .iter()
        .find(|decision| decision.serves)
        .and_then(|decision| config.policy(decision.id))
    {
        Some(policy) if !is_undecided => {
            let stored = profile_store::read(ports, &*matched.directory, &record.user).await?;
            ResetVerdict::evaluate(ports, &state, policy, matched, &stored).await?
        }
        _ if is_skipped && !is_unknown => ResetObstacle::Staff.into(),
        _ => ResetObstacle::NoPolicy.into(),
    };
    let account = Box::new(ExplainedAccount {
        name: config.logon_name(record.user.connection, &record.account),
        record: UserRecord::clone(record),
        subject,
        roles,
        password: PasswordDates::load(ports, config, matched, may_enforce_change).await?,
    });
    let domain = config.connection(record.user.connection).ok_or(Rejection::NotFound)?.alias.clone();
    Ok(PolicyExplanation::One {
        dn: record.dn.to_string(),
        domain,
        account_locked,
        standing,
        policies,
        verdict,
        account,
    })
}
