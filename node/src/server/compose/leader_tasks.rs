//! The duties of the leading node for the whole realm, apart from the cluster's own. Every node that holds the realm
//! key runs these tasks, and each task waits until the node leads.

use super::{run_until_stopped, spawn_named};
use crate::background::backup::BackupScheduler;
use crate::background::controllers::ControllerMonitor;
use crate::background::directory_probe::DirectoryProber;
use crate::background::email::EmailSender;
use crate::background::epoch_watch::EpochWatcher;
use crate::background::history::NodeHistory;
use crate::background::mirror_monitor::MonitoredMirror;
use crate::background::position_keeper::{self, DirectoryPlaces};
use crate::background::service_probe::ServiceProbe;
use crate::background::webhooks::WebhookSender;
use crate::background::{outcome_streaks, rehearsal, site_probe};
use crate::host::data_dir::DataDir;
use crate::host::shutdown::ShutdownSignal;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_sites::DailyTasks;
use passquorum_sites_engine::configuration::{notices, tracking};
use passquorum_sites_engine::methods::recovered_codes;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::self_service::rehearsal::Rehearser;
use passquorum_sites_engine::survey::markers::MarkerPublisher;
use std::sync::Arc;
use tokio::sync::watch;
use tokio::task::JoinSet;

/// Runs tasks from the floor on, until the signal to stop.
pub(super) struct Duties<'a> {
    pub(super) tasks: &'a mut JoinSet<&'static str>,
    pub(super) states: watch::Receiver<Arc<RealmState>>,
    pub(super) stop: &'a ShutdownSignal,
}

impl Duties<'_> {
    pub(super) fn spawn(&mut self, name: &'static str, duty: impl Future<Output = ()> + Send + 'static) {
        let mut states = self.states.clone();
        let task = async move {
            if states.wait_for(|state| state.level() >= FeatureLevel::FLOOR).await.is_ok() {
                duty.await;
            }
        };
        spawn_named(self.tasks, name, run_until_stopped(task, self.stop.clone()));
    }
}

pub(super) struct LeaderTasks {
    /// Runs whether or not the node leads.
    pub(super) epoch_watcher: EpochWatcher,
    pub(super) position_places: DirectoryPlaces,
    pub(super) mirror: MonitoredMirror,
    pub(super) daily: DailyTasks,
    /// Runs whether or not the node leads.
    pub(super) prober: DirectoryProber,
    /// Runs whether or not the node leads.
    pub(super) backup_scheduler: BackupScheduler,
    /// Runs whether or not the node leads.
    pub(super) rehearser: Rehearser,
    pub(super) notice_ports: Ports,
    pub(super) data: DataDir,
    pub(super) email_sender: EmailSender,
    pub(super) webhook_sender: WebhookSender,
    pub(super) service_probe: ServiceProbe,
    pub(super) controllers: ControllerMonitor,
    /// Its embedded store is filled whether or not the node leads.
    pub(super) history: Arc<NodeHistory>,
}

impl LeaderTasks {
    pub(super) fn spawn(self, duties: &mut Duties<'_>) {
        let Self {
            epoch_watcher,
            position_places,
            mirror,
            daily,
            prober,
            backup_scheduler,
            rehearser,
            notice_ports,
            data,
            email_sender,
            webhook_sender,
            service_probe,
            controllers,
            history,
        } = self;
        let positions = position_keeper::run(Arc::clone(&epoch_watcher.cluster), position_places);
        duties.spawn("the position of the log", positions);
        duties.spawn("the epoch marks", epoch_watcher.run());
        duties.spawn("the mirror", mirror.run());
        duties.spawn("the daily tasks", daily.run());
        duties.spawn("the backups", backup_scheduler.run());
        let streaks = outcome_streaks::run(notice_ports.clone(), data.clone());
        duties.spawn("the failed requests", streaks);
        let sites = site_probe::run(notice_ports.clone(), data);
        duties.spawn("the site URLs", sites);
        let objects = tracking::keep_updated(notice_ports.clone());
        duties.spawn("the groups and OUs", objects);
        let markers = MarkerPublisher::new(notice_ports.clone()).run();
        duties.spawn("the markers", markers);
        duties.spawn("the recovery codes", recovered_codes::keep_reviewing(notice_ports.clone()));
        let notices = notices::keep_updated(notice_ports);
        duties.spawn("the notices", notices);
        duties.spawn("the rehearsals", rehearsal::run(rehearser));
        duties.spawn("the mail", email_sender.run());
        duties.spawn("the outside services", service_probe.run());
        duties.spawn("the webhooks", webhook_sender.run());
        duties.spawn("the directories", prober.run());
        duties.spawn("the domain controllers", controllers.run());
        duties.spawn("the history", history.run());
    }
}
