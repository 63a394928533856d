//! The realm configuration: what an administrator edits, revision by revision.
//!
//! A configuration is changed only by [`RealmConfig::with_change`], which returns every problem at once. Secrets in it are
//! sealed before they get here.

pub mod admin_role;
mod any_method;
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
mod identity;
pub mod languages;
mod leavers;
mod level_6_messages;
pub mod log_rule;
mod logon;
mod method_list;
mod missing_ids;
mod named_objects;
mod offline;
pub mod passwords;
mod patch;
mod personal_data;
mod protections;
mod reports;
mod role_groups;
mod roles;
mod save_checks;
pub mod schedule;
mod setting_key;
mod sharing;
mod undo;
mod validation_error;
mod validator;
mod vouching;
mod webhooks;
mod workflow_bundle;
pub mod written;

pub use branding::{
    AccentColours, Branding, Colour, ColourScheme, ImageFormat, Logo, LogoError, LowContrastError,
    ParseColourError,
};
pub use connection::{DirectoryEndpoint, DomainConnection, LdapsSettings};
pub use difference::{FieldDifference, ObjectChange, ObjectDifference, PathPart, diff_configs, summarize};
pub use general::{GeneralSettings, MirrorSettings};
pub use history::{HistoryDatabase, HistorySettings, RetentionHold};
pub use identity::ObjectIdentity;
pub use logon::{LogonIdentifier, LogonSettings, PersonSearch, VisibleAttribute};
pub use missing_ids::complete_ids;
pub use named_objects::{NamedObject, ObjectPurpose};
pub use offline::OfflineSettings;
pub use personal_data::{PersonalData, mask_name};
pub use reports::{PeriodDirection, ReportKind, ReportSettings};
pub use save_checks::INVALID_BASE_MESSAGE;
pub use sharing::ConnectionUse;
pub use undo::{UndoError, undo_change};
pub use validation_error::{ConfigObjectKind, InvalidField, LimitUnit, ValidationError};
pub use workflow_bundle::{BundledQuestion, BundledWorkflows, MissingQuestionsError};

use self::validation_error::range_error;
use crate::config::admin_role::AdministratorGroup;

use crate::policy::ManagementPolicy;
use crate::policy::scope::RoleScope;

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
    /// The change that leads to `next`. It holds only the general settings or one policy, if nothing else differs.
    #[must_use]
    pub fn between(current: &RealmConfig, next: RealmConfig) -> Self {
        let next = RealmConfig { revision: current.revision.next(), ..next };
        let part = match next.policies.iter().find(|policy| current.policy(policy.id) != Some(*policy)) {
            Some(policy) => Self::PutPolicy(Box::new(policy.clone())),
            None => Self::SetGeneral(next.general.clone()),
        };
        if current.with_change(part.clone()).is_ok_and(|result| result == next) {
            part
        } else {
            Self::Replace(Box::new(next))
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
    /// The largest encoded size that a leader accepts.
    pub const MAX_BYTES: usize = 960 * 1024;

    /// The configuration with which a realm's log begins. The raise to feature level 12 adds the safeguards.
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

    #[must_use]
    pub fn connection(&self, id: ConnectionId) -> Option<&DomainConnection> {
        self.connections.iter().find(|connection| connection.id == id)
    }

    #[must_use]
    pub fn policy(&self, id: PolicyId) -> Option<&ManagementPolicy> {
        self.policies.iter().find(|policy| policy.id == id)
    }

    /// Applies a change and raises the revision. If the result is invalid, returns a message for each problem.
    pub fn with_change(&self, change: ConfigChange) -> Result<Self, Vec<ConfigProblem>> {
        self.with_change_by(change, ValidationRules::Current)
            .map_err(|errors| errors.into_iter().map(ConfigProblem::from).collect())
    }

    /// Like [`Self::with_change`], but returns the problems as codes, the form that the state stores.
    pub(crate) fn with_change_by(
        &self,
        change: ConfigChange,
        rules: ValidationRules,
    ) -> Result<Self, Vec<InvalidField>> {
        let mut next = self.clone();
        match change {
            ConfigChange::PutConnection(connection) => {
                upsert(&mut next.connections, *connection, |left, right| left.id == right.id);
            }
            ConfigChange::RemoveConnection(id) => {
                remove(&mut next.connections, "connections", |connection| connection.id == id)?;
            }
            ConfigChange::PutPolicy(policy) => {
                upsert(&mut next.policies, *policy, |left, right| left.id == right.id);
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
        let mut validator = next.validate(rules);
        validator.check_full_role_remains(self, &next);
        let problems = validator.problems;
        if problems.is_empty() { Ok(next) } else { Err(problems) }
    }

    /// Validates the configuration and returns a message for each problem.
    #[must_use]
    pub fn problems(&self) -> Vec<ConfigProblem> {
        self.invalid_fields(ValidationRules::Current).into_iter().map(ConfigProblem::from).collect()
    }

    pub(crate) fn invalid_fields(&self, rules: ValidationRules) -> Vec<InvalidField> {
        self.validate(rules).problems
    }

    fn validate(&self, rules: ValidationRules) -> ConfigValidator {
        let connections =
            self.connections.iter().map(|connection| (connection.id, connection.has_users())).collect();
        let sends_email = self.general.email.is_some();
        let factors = self.general.factors.clone();
        let mut validator =
            ConfigValidator { rules, connections, sends_email, factors, problems: Vec::new() };
        validator.check_text("general.organisation", &self.general.organisation, 1..=100);
        validator.check_lockout("general.source_limit", &self.general.source_limit);
        for (index, policy) in self.policies.iter().enumerate() {
            let path = format!("policies[{index}].first_password");
            validator.check_first_password(&path, &policy.first_password, &self.general.factors);
            validator.check_policy_email(&format!("policies[{index}].mail"), &policy.email);
        }
        validator.check_max_failures(
            "general.attempts.staff_max_failures",
            self.general.attempts.staff_max_failures,
        );
        validator.check_span("general.session", self.general.session, Span::minutes(1), Span::hours(8));
        validator.check_span(
            "general.certificate_life",
            self.general.certificate_life,
            Span::hours(1),
            Span::hours(24 * 398),
        );
        if let Some(mirror) = &self.general.mirror {
            validator.check_mirror("general.mirror", mirror);
        }
        if let Some(email) = &self.general.email {
            validator.check_email("general.mail", email);
        }
        if let Some(identifier) = &self.general.logon.identifier {
            validator.check_attribute("general.logon.identifier.attribute", &identifier.attribute);
            validator.check_text("general.logon.identifier.label", &identifier.label, 1..=100);
        }
        if let Some(search) = &self.general.logon.search {
            if !(1..=PersonSearch::MAX_USERS).contains(&search.max_results) {
                validator
                    .add_error("general.logon.search.most".to_owned(), range_error(1, 20, LimitUnit::People));
            }
            if self.general.personal_data == PersonalData::Hidden {
                validator.add_error("general.logon.search".to_owned(), ValidationError::HiddenNames);
            }
        }
        validator.problems.extend(self.general.branding.validate(rules));
        validator.check_webhooks("general.webhooks", &self.general.webhooks);
        validator.check_factor_settings("general.factors", &self.general.factors);
        validator.check_leavers("general.leavers", &self.general.leavers);
        validator.check_leaver_days(self.general.leaver_days);
        validator.check_passwords("general.passwords", self);
        validator.check_connected_systems(self);
        validator.check_windows_domains(self);
        validator.check_account_filters(self);
        validator.check_offline(&self.general);
        validator.check_reports(&self.general.reports);
        validator.check_history(&self.general.history);
        validator.check_list_len("general.inside_networks", self.general.inside_networks.len());
        validator.check_list_len("general.monitors", self.general.monitors.len());
        validator.check_list_len("general.logging", self.general.logging.len());
        let mut aliases = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, connection) in self.connections.iter().enumerate() {
            let path = format!("connections[{index}]");
            validator.check_connection(&path, connection);
            if !aliases.insert(connection.alias.to_lowercase()) {
                validator.add_error(format!("{path}.alias"), ValidationError::RepeatedAlias);
            }
            if !ids.insert(connection.id) {
                validator.add_error(
                    format!("{path}.id"),
                    ValidationError::RepeatedId(ConfigObjectKind::Connection),
                );
            }
        }
        let mut names = BTreeSet::new();
        let mut ids = BTreeSet::new();
        for (index, policy) in self.policies.iter().enumerate() {
            let path = format!("policies[{index}]");
            validator.check_policy(&path, policy, &self.general.passwords.word_lists);
            if !names.insert(policy.name.to_lowercase()) {
                validator.add_error(
                    format!("{path}.name"),
                    ValidationError::RepeatedName(ConfigObjectKind::Policy),
                );
            }
            if !ids.insert(policy.id) {
                validator
                    .add_error(format!("{path}.id"), ValidationError::RepeatedId(ConfigObjectKind::Policy));
            }
        }
        validator.check_administrators(self);
        for (index, scope) in self.helpdesk.iter().enumerate() {
            validator.check_connection_id(format!("helpdesk[{index}].connection"), scope.connection);
        }
        validator
    }
}

fn upsert<T>(items: &mut Vec<T>, item: T, is_same: impl Fn(&T, &T) -> bool) {
    match items.iter_mut().find(|existing| is_same(existing, &item)) {
        Some(existing) => *existing = item,
        None => items.push(item),
    }
}

fn remove<T>(
    items: &mut Vec<T>,
    field: &str,
    predicate: impl Fn(&T) -> bool,
) -> Result<(), Vec<InvalidField>> {
    let before = items.len();
    items.retain(|item| !predicate(item));
    if items.len() == before {
        return Err(vec![InvalidField { field: field.to_owned(), error: ValidationError::NotThere }]);
    }
    Ok(())
}

/// The rules by which a configuration is validated. A log replays each refusal by the rules of its time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ValidationRules {
    /// They refuse StartTLS, and a logo of more than 24 KiB.
    Original,
    Current,
}

/// Collects the problems of a configuration. Each part adds its checks beside its fields.
struct ConfigValidator {
    rules: ValidationRules,
    /// The connections, and whether each has users.
    connections: BTreeMap<ConnectionId, bool>,
    /// Whether the realm has mail servers.
    sends_email: bool,
    factors: Box<factors::FactorSettings>,
    problems: Vec<InvalidField>,
}

#[cfg(test)]
mod tests;
