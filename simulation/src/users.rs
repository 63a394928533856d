//! Simulated users and attackers who use the sites during faults. Users register, reset and change passwords, unlock accounts, and
//! repeat requests without an answer. Attackers guess at several nodes at once and replay old forms with old cookies. Meanwhile users
//! in the directory swap their names, leave, and are replaced by others with the same name. Some
//! users leave a task early, and an attacker tries to continue it.
//!
//! Half of the runs with users have a realm that sends email. There a
//! code by email or a passcode of the helpdesk can also prove who a user is. In further runs the users have [`factors`] instead,
//! [`offline_reset`] with laptops, or try their earlier passwords; or administrators respond to a [`breach`].
//!
//! The ledger records everything, and [`UserWorkload`]'s `judge` passes it to the invariants.

mod breach;
mod browser;
mod factors;
pub mod form;
mod helpdesk;
pub mod injected_bugs;
mod mailer;
mod mixed_codes;
mod offline_reset;
mod realm;
mod recording_consensus;
mod services;
mod sites;
mod user_pool;
mod workflow_driver;

use crate::clients;
use crate::context::node::{SimPorts, Workload};
use crate::context::{SimContext, SimPhase};
use crate::directory::{FaultRates, SimulatedController};
use crate::fact_log::{FactLog, InvariantInput, RunNumber};
use crate::history_workload::HistoryWorkload;
use crate::injected_bug::{InjectedBug, SitesBug};
use crate::invariant::{self, InvariantError};
use crate::keys::SimulatedKeys;
use crate::safeguards::SafeguardWorkload;
use crate::scenario::Scenario;
use crate::time::NodeClock;
use browser::SimulatedBrowser;
use futures::future::{BoxFuture, join, join_all, join3};
use mailer::SimulatedMailer;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::{NameError, ObjectGuid};
use passquorum_domain::email::{DeliveryAttempts, QueuedEmail};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_domain::ports::{Clock as _, Consensus as _};
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{Action, Command};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::RequestId;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use services::SimulatedServices;
use sites::SimulatedSites;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep, timeout};
use user_pool::UserPool;
use workflow_driver::{UserBehaviour, WorkflowDriver};

/// The longest pause between two actions of a user.
const MAX_THINK_TIME: Duration = Duration::from_millis(600);
/// In a realm that sends email, the nodes' clocks run three times as fast as the simulation. So a run has time for the half minute
/// between two codes and the minute between two attempts to send an email. Spans that the code measures by its clock, such as the life
/// of a ticket, are still much longer than the work within them.
const CLOCK_DRIFT_PPM: i64 = 2_000_000;
/// After the faults end, no email waits longer than this, not even one with a claim by a node whose clock was minutes ahead.
const OUTBOX_TIMEOUT: Duration = Duration::from_secs(200);
/// The tasks that attackers try.
const ATTACKED_TASKS: [&str; 3] = ["forgot-password", "unlock-account", "change-password"];
const USER_TASKS: [&str; 6] =
    ["register", "manage-profile", "forgot-password", "forgot-password", "unlock-account", "change-password"];

/// What the users of a run do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum UserScenario {
    Basic,
    Factors,
    OfflineReset,
    Passwords,
    Breach,
}

/// The users of a run, and the sites that they use.
pub struct UserWorkload {
    sites: Arc<SimulatedSites>,
    persons: Arc<UserPool>,
    threshold: u32,
    /// The number of users who work at the same time.
    active_users: u32,
    theme: UserScenario,
}

impl UserWorkload {
    pub fn of(seed: u64, sends_mail: bool, plant: Option<SitesBug>) -> Result<Self, NameError> {
        let mut rng = SmallRng::seed_from_u64(seed ^ 0x7e09_1e00);
        let climate = match rng.random_range(0..4) {
            0 => FaultRates { latency: FaultRates::LOW.latency, ..FaultRates::NONE },
            1 | 2 => FaultRates::LOW,
            _ => FaultRates::HIGH,
        };
        let mut domain = realm::domain(rng.random_range(3..7), &mut rng)?;
        // This has its own generator, so that runs without email do not depend on it.
        let mut lots = SmallRng::seed_from_u64(seed ^ 0x9057);
        if sends_mail {
            realm::enlarge(&mut domain, &mut lots)?;
        }
        let ledger = Arc::new(FactLog::default());
        let clock = Arc::new(NodeClock::default());
        let own = SmallRng::seed_from_u64(rng.random());
        let by_name = plant == Some(SitesBug::ResetByName);
        let controller = SimulatedController::new(domain, climate, own, clock, Arc::clone(&ledger), by_name);
        let controller = Arc::new(controller);
        let keys = SimulatedKeys::new(rng.random());
        let persons = Arc::new(UserPool::of(Arc::clone(&controller)));
        let loses = plant == Some(SitesBug::LoseEmail);
        let post = sends_mail.then(|| Arc::new(SimulatedMailer::new(Arc::clone(&ledger), lots, loses)));
        let services = SimulatedServices::new(Arc::clone(&ledger), SmallRng::seed_from_u64(seed ^ 0xfac7));
        let sites = Arc::new(SimulatedSites::new(controller, ledger, keys, post, services, plant));
        let threshold = rng.random_range(2..6);
        let active_users = rng.random_range(2..5);
        Ok(Self { sites, persons, threshold, active_users, theme: UserScenario::Basic })
    }

    /// Users with factors. Their thieves make many wrong attempts, so they are locked later.
    fn with_factors(self) -> Self {
        Self { theme: UserScenario::Factors, threshold: self.threshold * 4, ..self }
    }
}

/// The guests of a seed. Every third seed has users, and half of these realms send email. Of the other seeds, every fourth has users with
/// factors, and every eighth each has laptops, a password policy, a breach or history stores. With a planted bug that only users can reveal, every seed has them.
/// Where the safeguards are on and there are no users, they are tried with commands.
#[must_use]
pub fn guests(plan: &Scenario) -> Vec<Arc<dyn Workload>> {
    let seed = plan.seed;
    let plant = plan.plant;
    let lot = plan.theme;
    let trials = plan.safeguards.then(|| Arc::new(SafeguardWorkload) as Arc<dyn Workload>);
    let own = match plant {
        Some(InjectedBug::Sites(plant)) => Some(plant),
        _ => None,
    };
    if plant.map_or(lot % 6 == 1, injected_bugs::needs_factors) {
        let company = UserWorkload::of(seed, true, own).map(UserWorkload::with_factors);
        return company.into_iter().map(|company| Arc::new(company) as Arc<dyn Workload>).collect();
    }
    let is_chosen =
        |rest, bugs: &[&str]| plant.map_or(lot % 12 == rest, |plant| bugs.contains(&plant.name()));
    if is_chosen(2, &["keep-erased-notes", "copy-skips-entry"]) {
        return HistoryWorkload::of(seed, plant)
            .into_iter()
            .map(|guest| Arc::new(guest) as Arc<dyn Workload>)
            .chain(trials)
            .collect();
    }
    let themes: [(UserScenario, u64, &[&str]); 3] = [
        (UserScenario::OfflineReset, 11, &["answer-again"]),
        (UserScenario::Passwords, 8, &["forget-passwords"]),
        (UserScenario::Breach, 5, &["approve-own-task", "bulk-skips-user"]),
    ];
    if let Some((theme, ..)) = themes.into_iter().find(|(_, rest, bugs)| is_chosen(*rest, bugs)) {
        let company = UserWorkload::of(seed, true, own).map(|company| UserWorkload { theme, ..company });
        return company.into_iter().map(|company| Arc::new(company) as Arc<dyn Workload>).collect();
    }
    let needs_mail = plant.is_some_and(injected_bugs::needs_email);
    let shows = needs_mail || own.is_some() || plant.is_some_and(|plant| plant.name() == "replay-ticket");
    let may_send = plant.is_none_or(|plant| plant.name() == "keep-revoked-proofs");
    let sends_mail = needs_mail || (may_send && !lot.is_multiple_of(2));
    if !shows && !lot.is_multiple_of(3) {
        return trials.into_iter().collect();
    }
    UserWorkload::of(seed, sends_mail, own)
        .into_iter()
        .map(|company| Arc::new(company) as Arc<dyn Workload>)
        .collect()
}

impl Workload for UserWorkload {
    fn run(&self, ports: SimPorts) -> BoxFuture<'static, ()> {
        // Open the sites before anything else, so that no request reaches those of the previous process.
        match self.sites.open(&ports) {
            (_, Some(tasks)) if self.theme == UserScenario::Breach => Box::pin(breach::work_off(tasks)),
            (Some(postman), _) => Box::pin(postman.run()),
            (None, _) => Box::pin(async {}),
        }
    }

    fn perform(&self, stage: Arc<SimContext>) -> BoxFuture<'static, ()> {
        let people = Arc::new(UserWorkloadContext {
            stage,
            sites: Arc::clone(&self.sites),
            ledger: Arc::clone(&self.sites.ledger),
            persons: Arc::clone(&self.persons),
            runs: AtomicU32::new(0),
            left_in_doubt: Mutex::default(),
            theme: self.theme,
        });
        let threshold = self.threshold;
        let active_users = self.active_users;
        Box::pin(async move {
            let is_set_up = people.set_up(threshold).await;
            if is_set_up && people.theme == UserScenario::Factors {
                let users = people.persons.all().into_iter().zip(0..active_users * 2);
                join_all(users.map(|(person, _)| people.clone().use_factors(person))).await;
            } else if is_set_up && people.theme == UserScenario::OfflineReset {
                let screens = offline_reset::ChallengeLog::default();
                let users = (0..active_users * 2).map(|_| people.clone().travel(&screens));
                join(join_all(users), people.clone().keep_laptops(&screens)).await;
            } else if is_set_up && people.theme == UserScenario::Breach {
                if let Err(broken) = people.clone().respond_to_a_breach().await {
                    people.stage.surroundings.watch.breaks(broken);
                }
            } else if is_set_up && people.theme == UserScenario::Passwords {
                join_all((0..active_users).map(|_| people.clone().change_passwords())).await;
            } else if is_set_up {
                let work = (0..active_users).map(|_| people.clone().work());
                let others = join(people.clone().attack(), people.clone().upheaval());
                let newer = join(people.clone().mix_codes_up(), people.clone().help_callers());
                join3(join_all(work), others, newer).await;
            }
            people.sites.controller.calm();
            if let Some(post) = &people.sites.post {
                post.calm();
                if let Err(broken) = people.empty_outbox().await {
                    people.stage.surroundings.watch.breaks(broken);
                }
            }
        })
    }

    fn judge(&self, stage: &SimContext, state: &Arc<RealmState>) -> Result<(), InvariantError> {
        self.sites.controller.calm();
        let subject = |guid: ObjectGuid| self.sites.keys.subject(guid).ok().map(|hash| (guid, hash));
        let evidence = InvariantInput {
            facts: self.sites.ledger.facts(),
            subjects: self.persons.ever().into_iter().filter_map(subject).collect(),
            state: Arc::clone(state),
            threshold: self.threshold,
        };
        if self.theme == UserScenario::Breach {
            return invariant::bulk_exact::check(&evidence);
        }
        invariant::no_password_twice::check(&evidence)?;
        invariant::ended_runs::check(&evidence)?;
        invariant::nobody_elses_code::check(&evidence)?;
        invariant::code_in_its_run::check(&evidence)?;
        invariant::passcode_once::check(&evidence)?;
        invariant::factor_once::check(&evidence)?;
        invariant::asked_once::check(&evidence)?;
        invariant::answered_once::check(&evidence)?;
        invariant::codes_bounded::check(&evidence)?;
        invariant::reset_of_the_proved::check(&evidence)?;
        let tickets = invariant::one_change_per_ticket::check(&evidence)?;
        invariant::guesses_bounded::check(&evidence)?;
        invariant::outcome_accurate::check(&evidence)?;
        invariant::changes_audited::check(&evidence, &tickets)?;
        for node in stage.nodes() {
            invariant::no_secret_at_rest::check(node.id, &node.disk())?;
        }
        Ok(())
    }

    fn has_users(&self) -> bool {
        true
    }

    fn clock_gain(&self) -> i64 {
        if self.sites.post.is_some() { CLOCK_DRIFT_PPM } else { 0 }
    }
}

/// The users and attackers of a run.
struct UserWorkloadContext {
    stage: Arc<SimContext>,
    sites: Arc<SimulatedSites>,
    ledger: Arc<FactLog>,
    persons: Arc<UserPool>,
    runs: AtomicU32,
    /// Whether a user has left a run and it is unknown whether it ended. Locked while a user leaves a run.
    left_in_doubt: Mutex<bool>,
    theme: UserScenario,
}

impl UserWorkloadContext {
    fn next_run(&self) -> RunNumber {
        self.runs.fetch_add(1, Ordering::Relaxed)
    }

    fn is_on(&self) -> bool {
        self.stage.act() == SimPhase::Faults
    }

    /// Configures the realm as an administrator would. Returns false if the faults end first.
    async fn set_up(&self, threshold: u32) -> bool {
        let mut rng = self.stage.generator();
        while self.is_on() {
            for node in self.stage.nodes() {
                let ask = node.run_job(|ports| async move { ports.cluster.local_state() });
                let Ok(Ok(state)) = timeout(MAX_THINK_TIME, ask).await else { continue };
                let Some(config) = state.config() else { continue };
                if config.policy(realm::POLICY_ID).is_some() {
                    return true;
                }
                let base = config.revision;
                let Some(config) = self.configured(config, threshold) else { return false };
                let change = ConfigChange::Replace(Box::new(config));
                let action = Action::change_config(base, change);
                let at = node.clock.now();
                let request = RequestId::internal(at, clients::uuid(&mut rng));
                let command = Command { request, at, actor: Actor::Realm, detail: None, action };
                match clients::propose(&node, command).await {
                    Some(Ok(Ok(_))) => return true,
                    Some(Ok(Err(refusal))) if refusal.code() == ErrorCode::InvalidConfig => {
                        let broken = InvariantError::new("setup", format!("{refusal:?}"));
                        self.stage.surroundings.watch.breaks(broken);
                        return false;
                    }
                    _ => {}
                }
            }
            sleep(MAX_THINK_TIME).await;
        }
        false
    }

    /// Adds the settings that the users need.
    fn configured(&self, config: &RealmConfig, threshold: u32) -> Option<RealmConfig> {
        let mut config = realm::add_to(config.clone(), threshold).ok()?;
        if self.sites.post.is_some() {
            config.general.email = Some(Box::new(realm::email_settings().ok()?));
            let policy = config.policies.iter_mut().find(|policy| policy.id == realm::POLICY_ID)?;
            policy.workflows.retain(|task| task.kind != WorkflowKind::UsePasscode);
            policy.workflows.extend(realm::tasks_with_codes());
            if self.stage.plan.safeguards {
                config.turn_protections_on();
            }
            config.helpdesk.push(realm::operators().ok()?);
        }
        if self.theme == UserScenario::Factors {
            factors::add_to(&mut config, &self.sites.keys)?;
        }
        if self.theme == UserScenario::OfflineReset {
            offline_reset::add_to(&mut config)?;
        }
        if self.theme == UserScenario::Passwords {
            config.general.passwords.policies.push(realm::with_history());
        }
        Some(config)
    }

    /// Does one task after another as different users.
    async fn work(self: Arc<Self>) {
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random())).await;
            let Some(person) = self.persons.anybody(&mut rng) else { continue };
            let task = match person.answers.is_empty() && rng.random_bool(0.8) {
                true => "register",
                false => USER_TASKS.choose(&mut rng).copied().unwrap_or("register"),
            };
            let task = self.newer_task(&mut rng).unwrap_or_else(|| task.to_owned());
            let browser = SimulatedBrowser::new(&self.stage, &self.sites);
            let mut walk = WorkflowDriver::new(&self, browser, person, UserBehaviour::Honest);
            walk.through(&task, 7).await;
            if let Some(kept) = walk.kept.take().filter(|_| rng.random_bool(0.3)) {
                walk.replay(kept).await;
            }
        }
    }

    /// Changes the passwords of two users again and again.
    async fn change_passwords(self: Arc<Self>) {
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random())).await;
            let Some(person) = self.persons.all().into_iter().nth(rng.random_range(0..2)) else { return };
            let by_answers = if person.answers.is_empty() { "register" } else { "forgot-password" };
            let task = if rng.random() { by_answers } else { "change-password" };
            WorkflowDriver::new(
                &self,
                SimulatedBrowser::new(&self.stage, &self.sites),
                person,
                UserBehaviour::Honest,
            )
            .through(task, 7)
            .await;
        }
    }

    /// Guesses the secrets of one victim after another, from several browsers at once.
    async fn attack(self: Arc<Self>) {
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random_range(0.0..3.0))).await;
            let Some(victim) = self.persons.victim(&mut rng) else { return };
            let task = ATTACKED_TASKS.choose(&mut rng).copied().unwrap_or("forgot-password");
            let newer = self.newer_task(&mut rng);
            let floods = newer.is_some() && rng.random();
            let (manner, max_steps) =
                if floods { (UserBehaviour::Flooding, 8) } else { (UserBehaviour::Guessing, 5) };
            let task = newer.unwrap_or_else(|| task.to_owned());
            let bursts = (0..rng.random_range(1..5)).map(|_| {
                let browser = SimulatedBrowser::new(&self.stage, &self.sites);
                let mut walk = WorkflowDriver::new(&self, browser, victim.clone(), manner);
                let task = task.clone();
                async move { walk.through(&task, max_steps).await }
            });
            join_all(bursts).await;
        }
    }

    /// Sometimes chooses a task that only exists in a realm that sends email.
    fn newer_task(&self, rng: &mut SmallRng) -> Option<String> {
        self.sites.post.as_ref().filter(|_| rng.random_bool(0.4))?;
        Some(if rng.random_bool(0.7) {
            realm::EMAIL_CODE_WORKFLOW.to_string()
        } else {
            "use-passcode".to_owned()
        })
    }

    /// Waits until the outbox is empty, and checks the fate of each email.
    async fn empty_outbox(&self) -> Result<(), InvariantError> {
        let deadline = Instant::now() + OUTBOX_TIMEOUT;
        while Instant::now() < deadline {
            for node in self.stage.nodes() {
                let known = self.ledger.facts().len();
                let Some(Ok(state)) = clients::linearizable(&node).await else { continue };
                // An email that is set aside waits for an operator.
                let rests = |email: &QueuedEmail| {
                    email.content().is_none() || email.tries.unfinished >= DeliveryAttempts::MAX_UNFINISHED
                };
                if state.outbox().all(rests) {
                    return invariant::mails_delivered::check(&self.ledger.facts(), known, &state);
                }
                break;
            }
            sleep(MAX_THINK_TIME).await;
        }
        Err(InvariantError::new(
            "mails-delivered",
            format!("a mail is still waiting {OUTBOX_TIMEOUT:?} after the last fault"),
        ))
    }

    /// Swaps and reassigns names in the directory.
    async fn upheaval(self: Arc<Self>) {
        let mut rng = self.stage.generator();
        while self.is_on() {
            sleep(MAX_THINK_TIME.mul_f64(rng.random_range(0.5..6.0))).await;
            if rng.random() {
                self.persons.swap_names(&mut rng);
            } else if self.persons.replace(&mut rng).is_err() {
                return;
            }
        }
    }
}
