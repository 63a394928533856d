//! Decides whom clients remind to register, and keeps the markers in the mirror's domain up to date.
//!
//! It uses the listing that other tasks have read. Every marker exists also without members, and the number of markers depends only
//! on the number of accounts. So what anybody can see of them says nothing about a user.

use crate::error::AppError;
use crate::methods::credential_kind;
use crate::methods::credentials::has_usable;
use crate::methods::factor_status::FactorStatus;
use crate::ports::Ports;
use crate::survey::{SurveyedReset, SurveyedUser, UserSurvey};
use crate::users::listing::Freshness;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, Factor, RegistrableMethod, WorkflowKind};
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{AuditEvent, ProfileTask};
use passquorum_domain::state::ticket::TicketKind;
use passquorum_domain::types::finding::Finding;
use passquorum_domain::types::finding_code::FindingCode;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// At most, on average. An access list holds about 1,800.
const ACCOUNTS_PER_MARKER: usize = 1_000;
/// The leader rests this many times as long as a round took, within the next two limits.
const REST_FACTOR: u32 = 200;
const MIN_REST: Duration = Duration::from_secs(20);
const MAX_REST: Duration = Duration::from_secs(120);
/// How often unchanged markers are compared with the directory.
const RECHECK_INTERVAL: Span = Span::hours(1);
/// The daily count replaces a listing before that.
const MAX_LISTING_AGE: Span = Span::hours(48);
/// Answers reach the listed controller within this time after their audit record, also from a distant site.
const MAX_WRITE_DELAY: Span = Span::days(1);

type Markers = Vec<BTreeSet<u32>>;

pub struct MarkerPublisher {
    ports: Ports,
    /// The connection of the mirror, until its markers are removed.
    connection: Option<ConnectionId>,
    /// What the directory had at that time.
    confirmed: Option<(Timestamp, Markers)>,
    /// When users have saved answers, which a listing may not show yet. Every node follows the audit for it, since it may lead later.
    answered: BTreeMap<KeyedHash, Timestamp>,
    audit_seq: u64,
}

impl MarkerPublisher {
    #[must_use]
    pub fn new(ports: Ports) -> Self {
        Self { ports, connection: None, confirmed: None, answered: BTreeMap::new(), audit_seq: 0 }
    }

    /// Runs until it is dropped.
    pub async fn run(mut self) {
        let mut rest = MIN_REST;
        loop {
            sleep(rest).await;
            let started_at = Instant::now();
            self.update().await;
            rest = started_at.elapsed().saturating_mul(REST_FACTOR).clamp(MIN_REST, MAX_REST);
        }
    }

    /// One round. Only the leader writes.
    pub async fn update(&mut self) {
        let Some(config) = self.ports.local_config() else { return };
        let mirrored = config.general.mirror.as_ref().and_then(|mirror| config.connection(mirror.connection));
        if mirrored.is_some() {
            self.follow_audit();
        }
        let status = self.ports.consensus.status();
        let mut error = None;
        if status.leader != Some(status.node) {
            (self.connection, self.confirmed) = (mirrored.map(|mirrored| mirrored.id), None);
        } else {
            error = self.publish(&config, mirrored, status.term).await.err();
        }
        let finding = error.map(|error| {
            Finding::new(
                FindingCode::MirrorFailing,
                "The leader cannot write the markers by which clients remind users to register.",
                "Let the service account create and delete serviceConnectionPoint objects in CN=One Identity,CN=System. \
                 The leader tries again by itself.",
            )
            .about("markers")
            .with_diagnostic(&error.to_string())
        });
        self.ports.consensus.board().set("markers", Vec::from_iter(finding));
    }

    fn follow_audit(&mut self) {
        for record in self.ports.consensus.local_state().audit_after(self.audit_seq) {
            self.audit_seq = record.seq;
            if matches!(
                record.event,
                AuditEvent::TicketOpened(_, TicketKind::WriteProfile)
                    | AuditEvent::ProfileTaken(ProfileTask::Import)
                    | AuditEvent::ProfilesTaken { task: ProfileTask::Import, .. }
            ) {
                self.answered.extend(record.subjects().map(|subject| (subject, record.at)));
            }
        }
        let oldest = self.ports.now().minus(MAX_LISTING_AGE).minus(MAX_WRITE_DELAY);
        self.answered.retain(|_, at| *at > oldest);
    }

    async fn publish(
        &mut self,
        config: &RealmConfig,
        mirrored: Option<&DomainConnection>,
        term: u64,
    ) -> Result<(), DirectoryError> {
        let id = mirrored.map(|mirrored| mirrored.id);
        if let Some(former) = std::mem::replace(&mut self.connection, id).filter(|former| Some(*former) != id)
        {
            self.confirmed = None;
            // Clients ignore what is left once the realm's points are a day old.
            if let Err(error) = self.ports.directories.publish_markers(former, &[]).await {
                tracing::warn!(%error, "cannot remove the markers of the former mirror");
            }
        }
        let Some(mirrored) = mirrored.filter(|mirrored| mirrored.kind().is_windows_domain()) else {
            return Ok(());
        };
        // A directory that cannot be listed has its own finding, and so has a mirror that fails.
        let Ok(markers) = self.list_members(config, mirrored).await else { return Ok(()) };
        let now = self.ports.now();
        let is_confirmed =
            |(at, confirmed): &(_, _)| now.since(*at) < RECHECK_INTERVAL && *confirmed == markers;
        if self.confirmed.as_ref().is_some_and(is_confirmed) || !self.has_written_mirror(term).await {
            return Ok(());
        }
        self.confirmed = None;
        if self.ports.directories.publish_markers(mirrored.id, &markers).await? {
            self.confirmed = Some((now, markers));
        }
        Ok(())
    }

    /// False for a former leader, a test copy, and a realm that was restored elsewhere.
    async fn has_written_mirror(&self, term: u64) -> bool {
        let Ok(Some(container)) = self.ports.directories.mirror_container().await else { return false };
        container.read().await.ok().flatten().is_some_and(|content| content.fence.term == term)
    }

    async fn list_members(
        &self,
        config: &RealmConfig,
        mirrored: &DomainConnection,
    ) -> Result<Markers, AppError> {
        let ports = &self.ports;
        let domain = mirrored.dns_domain();
        let in_domain = BTreeSet::from_iter(
            config.windows_domains().filter(|other| other.dns_domain() == domain).map(|other| other.id),
        );
        let survey = UserSurvey::read(
            ports,
            config,
            |id| in_domain.contains(&id),
            Freshness::YoungerThan(MAX_LISTING_AGE),
        )
        .await
        .require_all()?;
        let accounts: usize = survey.listings.iter().map(|listing| listing.accounts.len()).sum();
        // A power of two seldom changes, and each change moves users to other markers.
        let count = accounts.div_ceil(ACCOUNTS_PER_MARKER).next_power_of_two();
        let mut markers = vec![BTreeSet::new(); count];
        let (state, now) = (ports.consensus.local_state(), ports.now());
        let offers: BTreeMap<_, _> =
            config.policies.iter().map(|policy| (policy.id, first_methods(config, policy, now))).collect();
        let on_user = |user: SurveyedUser<'_>| {
            let Some(offered) = user.policy().and_then(|policy| offers.get(&policy.id)) else { return };
            let has_answers = user.account.answers.is_some()
                || self
                    .answered
                    .get(&user.subject)
                    .is_some_and(|at| at.plus(MAX_WRITE_DELAY) > user.listing.listed_at);
            let [first, second, ..] = user.subject.0;
            if in_domain.contains(&user.listing.connection.id)
                && !offered.is_empty()
                && !(has_answers && offered.contains(&RegistrableMethod::Questions))
                && may_register_first_factor(config, &state, &user, now)
                && let Some(marker) =
                    markers.get_mut(usize::from(u16::from_le_bytes([first, second])) % count)
            {
                marker.extend(user.account.relative_id);
            }
        };
        survey.for_each(ports, on_user).await?;
        Ok(markers)
    }
}

/// What a user can register inside, and thereby end the reminder.
fn first_methods(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    now: Timestamp,
) -> BTreeSet<RegistrableMethod> {
    let workflow =
        policy.workflow(WorkflowKind::Register).filter(|workflow| policy.is_open(workflow, Location::Inside));
    let mut methods = BTreeSet::new();
    for activity in workflow
        .into_iter()
        .flat_map(|workflow| config.expand_activities(policy, workflow, Location::Inside, now))
    {
        match activity {
            Activity::RegisterMethods(settings) => methods.extend(settings.offered),
            Activity::EditProfile(_) => methods.extend([RegistrableMethod::Questions]),
            _ => {}
        }
    }
    methods.remove(&RegistrableMethod::PrivateAddress);
    methods
}

/// Whether the user has no factor that is stored here, and needs no passcode to register one.
fn may_register_first_factor(
    config: &RealmConfig,
    state: &RealmState,
    user: &SurveyedUser<'_>,
    now: Timestamp,
) -> bool {
    let Some(SurveyedReset { rules, facts, .. }) = &user.reset else { return false };
    let settings = &config.general.factors;
    let is_stored = |factor: &Factor| {
        credential_kind(factor, settings).is_some_and(|kind| has_usable(state, user.subject, kind))
    };
    let may_register = match &facts.factors {
        FactorStatus::NeverHad => {
            !settings.staff.guards_first_factor() || user.standing.second_factors(config).is_empty()
        }
        FactorStatus::Lost => false,
        FactorStatus::Available(factors) => !factors.iter().any(is_stored),
    };
    may_register
        && !user.account.status.is_closed()
        && state.allows_first_registration(&rules.policy.safeguards, user.subject, Location::Inside, now)
}
