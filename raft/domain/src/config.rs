//! The realm configuration: what an administrator edits, revision by revision.
//!
//! A configuration is changed only by [`RealmConfig::with`], which returns every problem at once. Secrets in it are
//! sealed before they get here.

pub mod admin_role;
pub mod attempts;
mod branding;
mod ca_certificates;
pub mod clock_zone;
pub mod connected_systems;
mod connection;
mod custom_activity;
pub mod daily_time;
mod destination;
mod difference;
mod domain_names;
mod email;
mod enforcement;
pub mod factors;
mod first_password;
mod general;
mod history;
pub mod languages;
mod leavers;
pub mod log_rule;
mod logon;
mod method_list;
mod offline;
pub mod passwords;
mod personal_data;
mod reports;
mod roles;
mod save_checks;
pub mod schedule;
mod sharing;
mod undo;
mod validation_error;
mod validator;
mod webhooks;
mod workflow_bundle;

pub use branding::{
    AccentColours, Branding, Colour, ColourScheme, ImageFormat, Logo, LogoError, LowContrastError,
    ParseColourError,
};
pub use connection::{DirectoryEndpoint, DomainConnection, LdapsSettings};
pub use difference::{FieldDifference, ObjectChange, ObjectDifference, PathPart, differences, summary};
pub use general::{GeneralSettings, MirrorSettings};
pub use history::{HistoryDatabase, HistorySettings};
pub use logon::{LogonIdentifier, LogonSettings, PersonSearch, VisibleAttribute};
pub use offline::OfflineSettings;
pub use personal_data::{PersonalData, masked};
pub use reports::{PeriodDirection, ReportKind, ReportSettings};
pub use save_checks::{INVALID_BASE_MESSAGE, NamedObject};
pub use sharing::ConnectionUse;
pub use undo::{UndoError, undone};
pub use validation_error::{ConfigObjectKind, InvalidField, LimitUnit, ValidationError};
pub use workflow_bundle::{BundledQuestion, BundledWorkflows, MissingQuestionsError};

use self::validation_error::between;
use crate::authentication::method_attempt::{AttemptOrigin, GuessRules};
use crate::config::admin_role::AdministratorGroup;

use crate::policy::ManagementPolicy;
use crate::policy::scope::RoleScope;

use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{ConnectionId, PolicyId, Revision};

use crate::types::time::Span;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Everything that is configured for the whole realm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RealmConfig {
    /// Grows with each accepted change.
    pub revision: Revision,
    /// The domains that users live in.
    pub connections: Vec<DomainConnection>,
    /// The management policies, in order: the first whose scope holds a user serves that user.
    pub policies: Vec<ManagementPolicy>,
    /// The groups that may use the Admin site, and what they may do there.
    pub administrators: Vec<AdministratorGroup>,
    /// The groups that may use the Helpdesk site.
    pub helpdesk: Vec<RoleScope>,
    pub general: GeneralSettings,
}

impl ConfigChange {
    /// The lowest feature level that allows this change.
    #[must_use]
    pub fn needs(&self) -> FeatureLevel {
        match self {
            Self::PutConnection(connection) => connection.needs(),
            Self::SetGeneral(general) => general.needs(),
            Self::Replace(config) => config.needs(),
            Self::PutPolicy(policy) => policy.needs(),
            Self::SetAdministrators(groups) => AdministratorGroup::all_need(groups),
            Self::RemoveConnection(_) | Self::RemovePolicy(_) | Self::SetHelpdesk(_) => FeatureLevel::START,
        }
    }
}

/// A change to the configuration.
#[expect(clippy::large_enum_variant, reason = "there is one at a time, and few of them")]
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ConfigChange {
    /// Adds a connection, or replaces the one with its id.
    PutConnection(Box<DomainConnection>),
    /// Removes a connection.
    RemoveConnection(ConnectionId),
    /// Adds a policy, or replaces the one with its id.
    PutPolicy(Box<ManagementPolicy>),
    /// Removes a policy.
    RemovePolicy(PolicyId),
    /// Replaces the administrators' groups.
    SetAdministrators(Vec<AdministratorGroup>),
    /// Replaces the helpdesk's groups.
    SetHelpdesk(Vec<RoleScope>),
    /// Replaces the general settings.
    SetGeneral(GeneralSettings),
    /// Replaces everything but the revision: an import.
    Replace(Box<RealmConfig>),
}

/// A problem of a configuration: where it is, and what to do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{field}: {message}")]
pub struct ConfigProblem {
    /// Where, as a path such as `policies[0].lockout.threshold`.
    pub field: String,
    /// What is wrong and what would be right.
    pub message: String,
}

impl RealmConfig {
    /// Parses a configuration without validating it. Not generic, so that the parser is compiled here and not in each crate.
    pub fn from_json(json: &[u8]) -> Result<Self, serde_json::Error> {
        serde_json::from_slice(json)
    }

    /// The rules against guesses at one place, for a user of this policy.
    #[must_use]
    pub fn guess_rules(&self, place: AttemptOrigin, policy: Option<PolicyId>) -> GuessRules {
        let (separate_counters, max_failures) = match (place, policy.and_then(|id| self.policy(id))) {
            (AttemptOrigin::SignIn, _) => {
                (self.general.attempts.staff_separate_counters, self.general.attempts.staff_max_failures)
            }
            (_, Some(policy)) => (policy.safeguards.separate_counters, policy.safeguards.max_failures),
            (_, None) => (false, None),
        };
        GuessRules { separate_counters, max_failures }
    }

    /// Whether some rule spares the browsers in which a user has succeeded.
    #[must_use]
    pub fn remembers_browsers(&self) -> bool {
        let of_policy =
            |policy: &ManagementPolicy| self.guess_rules(AttemptOrigin::SelfService, Some(policy.id));
        self.guess_rules(AttemptOrigin::SignIn, None).are_on()
            || self.policies.iter().map(of_policy).any(GuessRules::are_on)
    }

    /// The configuration of a new realm.
    #[must_use]
    pub fn empty() -> Self {
        Self {
            revision: Revision(0),
            connections: Vec::new(),
            policies: Vec::new(),
            administrators: Vec::new(),
            helpdesk: Vec::new(),
            general: GeneralSettings::initial(),
        }
    }

    /// The lowest feature level that allows this configuration.
    #[must_use]
    pub fn needs(&self) -> FeatureLevel {
        let connections = self.connections.iter().map(DomainConnection::needs);
        let policies = self.policies.iter().map(ManagementPolicy::needs);
        let others = [self.general.needs(), AdministratorGroup::all_need(&self.administrators)];
        connections.chain(policies).chain(others).max().unwrap_or_default()
    }

    #[must_use]
    pub fn connection(&self, id: ConnectionId) -> Option<&DomainConnection> {
        self.connections.iter().find(|connection| connection.id == id)
    }

    #[must_use]
    pub fn policy(&self, id: PolicyId) -> Option<&ManagementPolicy> {
        self.policies.iter().find(|policy| policy.id == id)
    }

    /// Applies a change and raises the revision. If the result is invalid, returns a message for each problem.
    pub fn with(&self, change: ConfigChange) -> Result<Self, Vec<ConfigProblem>> {
        self.changed(change, FeatureLevel::CURRENT)
            .map_err(|faults| faults.into_iter().map(ConfigProblem::from).collect())
    }

    /// Like [`Self::with`], but returns the problems as codes, the form that the state stores.
    pub(crate) fn changed(
        &self,
        change: ConfigChange,
        level: FeatureLevel,
    ) -> Result<Self, Vec<InvalidField>> {
        let mut next = self.clone();
        match change {
            ConfigChange::PutConnection(connection) => {
                put(&mut next.connections, *connection, |left, right| left.id == right.id);
            }
            ConfigChange::RemoveConnection(id) => {
                remove(&mut next.connections, "connections", |connection| connection.id == id)?;
            }
            ConfigChange::PutPolicy(policy) => {
                put(&mut next.policies, *policy, |left, right| left.id == right.id);
            }
            ConfigChange::RemovePolicy(id) => {
                remove(&mut next.policies, "policies", |policy| policy.id == id)?;
            }
            ConfigChange::SetAdministrators(groups) => next.administrators = groups,
            ConfigChange::SetHelpdesk(groups) => next.helpdesk = groups,
            ConfigChange::SetGeneral(general) => next.general = general,
            ConfigChange::Replace(config) => next = *config,
        }
        next.revision = self.revision.next();
        let mut check = next.checked(level);
        check.keeps_full_role(self, &next);
        let problems = check.problems;
        if problems.is_empty() { Ok(next) } else { Err(problems) }
    }

    /// Validates the configuration and returns a message for each problem.
    #[must_use]
    pub fn problems(&self) -> Vec<ConfigProblem> {
        self.faults(FeatureLevel::CURRENT).into_iter().map(ConfigProblem::from).collect()
    }

    pub(crate) fn faults(&self, level: FeatureLevel) -> Vec<InvalidField> {
        self.checked(level).problems
    }

    fn checked(&self, level: FeatureLevel) -> ConfigValidator {
        let known =
            self.connections.iter().map(|connection| (connection.id, connection.has_users())).collect();
        let sends_mail = self.general.mail.is_some();
        let factors = self.general.factors.clone();
        let mut check = ConfigValidator { level, known, sends_mail, factors, problems: Vec::new() };
        check.text("general.organisation", &self.general.organisation, 1..=100);
        check.lockout("general.source_limit", &self.general.source_limit);
        for (index, policy) in self.policies.iter().enumerate() {
            let at = format!("policies[{index}].first_password");
            check.first_password(&at, &policy.first_password, &self.general.factors);
        }
        check.max_failures("general.attempts.staff_max_failures", self.general.attempts.staff_max_failures);
        check.span("general.session", self.general.session, Span::minutes(1), Span::hours(8));
        check.span(
            "general.certificate_life",
            self.general.certificate_life,
            Span::hours(1),
            Span::hours(24 * 398),
        );
        if let Some(mirror) = &self.general.mirror {
            check.mirror("general.mirror", mirror);
        }
        if let Some(mail) = &self.general.mail {
            check.mail("general.mail", mail);
        }
        if let Some(identifier) = &self.general.logon.identifier {
            check.attribute("general.logon.identifier.attribute", &identifier.attribute);
            check.text("general.logon.identifier.label", &identifier.label, 1..=100);
        }
        if let Some(search) = &self.general.logon.search {
            if !(1..=PersonSearch::MAX_USERS).contains(&search.most) {
                check.add("general.logon.search.most".to_owned(), between(1, 20, LimitUnit::People));
            }
            if self.general.personal_data == PersonalData::Hidden {
                check.add("general.logon.search".to_owned(), ValidationError::HiddenNames);
            }
        }
        check.problems.extend(self.general.looks.problems(level));
        check.webhooks("general.webhooks", &self.general.webhooks);
        check.factor_settings("general.factors", &self.general.factors);
        check.leavers("general.leavers", &self.general.leavers);
        check.passwords("general.passwords", self);
        check.connected_systems(self);
        check.windows_domains(self);
        check.offline(&self.general);
        check.reports(&self.general.reports);
        check.history(&self.general.history);
        check.at_most_100("general.monitors", self.general.monitors.len());
        check.at_most_100("general.logging", self.general.logging.len());
        let mut aliases = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, connection) in self.connections.iter().enumerate() {
            let at = format!("connections[{index}]");
            check.connection(&at, connection);
            if !aliases.insert(connection.alias.to_lowercase()) {
                check.add(format!("{at}.alias"), ValidationError::RepeatedAlias);
            }
            if !ids.insert(connection.id) {
                check.add(format!("{at}.id"), ValidationError::RepeatedId(ConfigObjectKind::Connection));
            }
        }
        let mut names = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, policy) in self.policies.iter().enumerate() {
            let at = format!("policies[{index}]");
            check.policy(&at, policy);
            if !names.insert(policy.name.to_lowercase()) {
                check.add(format!("{at}.name"), ValidationError::RepeatedName(ConfigObjectKind::Policy));
            }
            if !ids.insert(policy.id) {
                check.add(format!("{at}.id"), ValidationError::RepeatedId(ConfigObjectKind::Policy));
            }
        }
        check.administrators(self);
        for (index, scope) in self.helpdesk.iter().enumerate() {
            check.connection_id(format!("helpdesk[{index}].connection"), scope.connection);
        }
        check
    }
}

fn put<T>(items: &mut Vec<T>, item: T, same: impl Fn(&T, &T) -> bool) {
    match items.iter_mut().find(|present| same(present, &item)) {
        Some(present) => *present = item,
        None => items.push(item),
    }
}

fn remove<T>(items: &mut Vec<T>, field: &str, which: impl Fn(&T) -> bool) -> Result<(), Vec<InvalidField>> {
    let before = items.len();
    items.retain(|item| !which(item));
    if items.len() == before {
        return Err(vec![InvalidField { field: field.to_owned(), fault: ValidationError::NotThere }]);
    }
    Ok(())
}

/// Collects the problems of a configuration. Each part adds its checks beside its fields.
struct ConfigValidator {
    level: FeatureLevel,
    /// The connections, and whether each has users.
    known: BTreeMap<ConnectionId, bool>,
    /// Whether the realm has mail servers.
    sends_mail: bool,
    factors: Box<factors::FactorSettings>,
    problems: Vec<InvalidField>,
}

#[cfg(test)]
mod tests;
