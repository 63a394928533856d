//! Settings of the realm that belong to no policy and no domain connection.

use super::{
    Branding, ConfigValidator, HistorySettings, LogonSettings, OfflineSettings, PersonalData, ReportSettings,
    ValidationError,
};
use crate::authentication::lockout::LockoutSettings;
use crate::config::attempts::AttemptSettings;
use crate::config::connected_systems::{ConnectedSystem, FIELD_PATH as SYSTEMS};
use crate::config::daily_time::DailyTime;
use crate::config::factors::{FactorSettings, ServiceSecret};
use crate::config::languages::LanguageSettings;
use crate::config::log_rule::LogRule;
use crate::config::passwords::PasswordSettings;
use crate::config::schedule::{RunTimes, Schedule, TaskKind};
use crate::directory::DistinguishedName;
use crate::email::EmailSettings;
use crate::policy::scope::UserScope;
use crate::types::address::IpNetwork;
use crate::types::document;
use crate::types::ids::ConnectionId;
use crate::types::pasted_list;
use crate::types::sealed::Sealed;
use crate::types::time::Span;
use crate::webhook::Webhook;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::net::IpAddr;

/// Settings that belong to no policy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GeneralSettings {
    /// The organisation's name on every page; at most 100 characters.
    pub organisation: String,
    /// How many attempts one network address may make.
    pub source_limit: LockoutSettings,
    /// How long a user may take from the first step to the last.
    pub session: Span,
    /// Where the leader shows the realm to legacy clients; nowhere by default.
    #[serde(default)]
    pub mirror: Option<MirrorSettings>,
    /// The networks that may read a node's status and metrics without a token, besides its own host and the
    /// realm's nodes.
    #[serde(default, deserialize_with = "pasted_list::deserialize")]
    pub monitors: Vec<IpNetwork>,
    /// How much the nodes write into their logs, where that differs from their own settings.
    #[serde(default)]
    pub logging: Vec<LogRule>,
    /// How long the certificates of nodes are valid. Each node renews its own at about two thirds of that.
    #[serde(default = "default_certificate_life")]
    pub certificate_life: Span,
    /// How the realm sends email; not at all by default.
    #[serde(rename = "mail", default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub email: Option<Box<EmailSettings>>,
    /// When the leader runs the daily tasks, unless `schedules` overrides it.
    #[serde(default, with = "document::only", skip_serializing_if = "DailyTime::is_default")]
    pub daily_tasks: DailyTime,
    /// What the pages show of the user whom they are about.
    #[serde(default, with = "document::only", skip_serializing_if = "PersonalData::is_default")]
    pub personal_data: PersonalData,
    /// How users identify themselves on the Self-Service site.
    #[serde(default, with = "document::only", skip_serializing_if = "LogonSettings::is_default")]
    pub logon: LogonSettings,
    /// The organisation's branding.
    #[serde(
        rename = "looks",
        default,
        with = "document::only",
        skip_serializing_if = "Branding::is_default"
    )]
    pub branding: Branding,
    /// The systems that receive audit records by HTTP; at most [`Webhook::MAX_PER_REALM`].
    #[serde(default, with = "document::only", skip_serializing_if = "Vec::is_empty")]
    pub webhooks: Vec<Webhook>,
    /// The users who have left, whose profiles are removed once a day. At most one entry for each domain.
    #[serde(default, with = "document::only", skip_serializing_if = "Vec::is_empty")]
    pub leavers: Vec<UserScope>,
    /// After how many days a disabled or missing account is cleared; never by default.
    #[serde(default, with = "document::only", skip_serializing_if = "Option::is_none")]
    pub leaver_days: Option<u16>,
    /// The kinds of daily tasks that have days or a time of their own.
    #[serde(default, with = "document::only", skip_serializing_if = "BTreeMap::is_empty")]
    pub schedules: BTreeMap<TaskKind, Schedule>,
    /// The services behind factors, and how staff sign in.
    #[serde(default, with = "document::only", skip_serializing_if = "FactorSettings::is_default")]
    pub factors: Box<FactorSettings>,
    /// Password policies, and the domains whose controllers enforce them.
    #[serde(default, with = "document::only", skip_serializing_if = "PasswordSettings::is_default")]
    pub passwords: Box<PasswordSettings>,
    /// Which computers may take a new password while they are away from the network.
    #[serde(default, with = "document::only", skip_serializing_if = "OfflineSettings::is_default")]
    pub offline: Box<OfflineSettings>,
    /// Which reports are emailed, and the allowance of users.
    #[serde(default, with = "document::only", skip_serializing_if = "ReportSettings::is_default")]
    pub reports: Box<ReportSettings>,
    /// How long the history keeps its entries, and the company's database for it.
    #[serde(default, with = "document::only", skip_serializing_if = "HistorySettings::is_default")]
    pub history: Box<HistorySettings>,
    #[serde(default, with = "document::only", skip_serializing_if = "AttemptSettings::is_default")]
    pub attempts: AttemptSettings,
    #[serde(default, with = "document::only", skip_serializing_if = "LanguageSettings::is_default")]
    pub languages: Box<LanguageSettings>,
    /// The organisation's own networks. If it is empty, the addresses that the internet does not route take its place.
    #[serde(default, serialize_with = "document::only::serialize", skip_serializing_if = "Vec::is_empty")]
    #[serde(deserialize_with = "pasted_list::deserialize_in_document")]
    pub inside_networks: Vec<IpNetwork>,
}

fn default_certificate_life() -> Span {
    Span::hours(24 * 90)
}

/// Where the realm is mirrored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MirrorSettings {
    /// The domain connection. Only the first of its domain controllers is written to, since a fence holds on one only.
    pub connection: ConnectionId,
    /// The object that holds the mirror. It is created if it is missing, but its parent must exist.
    pub container: DistinguishedName,
}

impl GeneralSettings {
    /// The settings of a new realm.
    pub(super) fn initial() -> Self {
        Self {
            organisation: "passquorum".to_owned(),
            source_limit: LockoutSettings {
                threshold: 100,
                duration: Span::minutes(5),
                reset_after: Span::minutes(5),
            },
            session: Span::minutes(15),
            mirror: None,
            monitors: Vec::new(),
            logging: Vec::new(),
            certificate_life: default_certificate_life(),
            email: None,
            daily_tasks: DailyTime::default(),
            personal_data: PersonalData::default(),
            logon: LogonSettings::default(),
            branding: Branding::default(),
            webhooks: Vec::new(),
            leavers: Vec::new(),
            leaver_days: None,
            schedules: BTreeMap::new(),
            factors: Box::default(),
            passwords: Box::default(),
            offline: Box::default(),
            reports: Box::default(),
            history: Box::default(),
            attempts: AttemptSettings::default(),
            languages: Box::default(),
            inside_networks: Vec::new(),
        }
    }

    /// Whether an address is in the company network.
    #[must_use]
    pub fn is_inside(&self, address: IpAddr) -> bool {
        if !self.inside_networks.is_empty() {
            return self.inside_networks.iter().any(|network| network.contains(address));
        }
        match address.to_canonical() {
            // A request without a peer comes from the node's own host.
            IpAddr::V4(address) => {
                address.is_loopback()
                    || address.is_private()
                    || address.is_link_local()
                    || address.is_unspecified()
            }
            IpAddr::V6(address) => {
                address.is_loopback() || address.is_unique_local() || address.is_unicast_link_local()
            }
        }
    }

    /// Whether any setting says who has left.
    #[must_use]
    pub fn clears_leavers(&self) -> bool {
        self.leaver_days.is_some() || !self.leavers.is_empty()
    }

    #[must_use]
    pub fn leaver_scope(&self, connection: ConnectionId) -> Option<&UserScope> {
        self.leavers.iter().find(|scope| scope.connection == connection)
    }

    /// When the tasks of a kind start.
    #[must_use]
    pub fn run_times(&self, kind: TaskKind) -> RunTimes {
        self.schedules.get(&kind).copied().unwrap_or_default().with_default_time(self.daily_tasks)
    }

    /// Each time of day in these settings, with its path below them.
    pub(super) fn daily_times(&self) -> impl Iterator<Item = (String, DailyTime)> {
        let overrides = self.schedules.iter();
        let overrides = overrides.filter_map(|(kind, schedule)| {
            Some((format!("schedules.{}", kind.name()), schedule.time_override()?))
        });
        overrides.chain([("daily_tasks".to_owned(), self.daily_tasks)])
    }
}

impl ConfigValidator {
    pub(super) fn check_mirror(&mut self, path: &str, mirror: &MirrorSettings) {
        self.check_connection_id(format!("{path}.connection"), mirror.connection);
        if !mirror.container.as_str().to_lowercase().starts_with("cn=") {
            self.add_error(format!("{path}.container"), ValidationError::ContainerName);
        }
    }
}

impl GeneralSettings {
    /// The domain whose computers may reset offline. `None` while offline reset is off.
    #[must_use]
    pub fn offline_domain(&self) -> Option<ConnectionId> {
        self.mirror.as_ref().filter(|_| !self.offline.computers.is_empty()).map(|mirror| mirror.connection)
    }
}

impl ConfigValidator {
    pub(super) fn check_offline(&mut self, general: &GeneralSettings) {
        const COMPUTERS_PATH: &str = "general.offline.computers";
        self.check_list_len(COMPUTERS_PATH, general.offline.computers.len());
        if !general.offline.computers.is_empty() && general.mirror.is_none() {
            self.add_error(COMPUTERS_PATH.to_owned(), ValidationError::OfflineWithoutMirror);
        }
    }
}

impl GeneralSettings {
    /// The secrets of factors and of connected systems, with their paths below the configuration.
    pub fn service_secrets(&self) -> impl Iterator<Item = ServiceSecret<'_>> {
        let factor_secrets = self
            .factors
            .secrets()
            .map(|secret| ServiceSecret { field: format!("general.factors.{}", secret.field), ..secret });
        let tokens = self.passwords.connected_systems.iter().enumerate().filter_map(|(index, system)| {
            let field = format!("{SYSTEMS}[{index}].target.scim.token");
            let scim = system.scim()?;
            Some(ServiceSecret { field, context: scim.context(), sealed: &scim.token })
        });
        factor_secrets.chain(tokens)
    }

    pub(crate) fn service_secrets_mut(&mut self) -> impl Iterator<Item = &mut Sealed> {
        let services = self.passwords.connected_systems.iter_mut().filter_map(ConnectedSystem::scim_mut);
        self.factors.secrets_mut().chain(services.map(|scim| &mut scim.token))
    }
}
