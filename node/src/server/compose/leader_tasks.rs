//! The duties of the leading node for the whole realm, apart from the cluster's own. Every node that holds the realm
//! key runs these tasks, and each task waits until the node leads.

use super::{named_task, run_until_stopped};
use crate::background::backup::BackupScheduler;
use crate::background::controllers::ControllerMonitor;
use crate::background::directory_probe::DirectoryProber;
use crate::background::email::EmailSender;
use crate::background::epoch_watch::EpochWatcher;
use crate::background::history::NodeHistory;
use crate::background::mirror_monitor::MonitoredMirror;
use crate::background::service_probe::ServiceProbe;
use crate::background::webhooks::WebhookSender;
use crate::background::{outcome_streaks, rehearsal, site_probe};
use crate::host::data_dir::DataDir;
use crate::host::shutdown::ShutdownSignal;
use passquorum_sites::DailyTasks;
use passquorum_sites_engine::configuration::{notices, tracking};
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::profiles::markers::MarkerPublisher;
use passquorum_sites_engine::self_service::rehearsal::Rehearser;
use std::sync::Arc;
use tokio::task::JoinSet;

pub(super) struct LeaderTasks {
    /// Runs whether or not the node leads.
    pub(super) epoch_watcher: EpochWatcher,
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
    /// Runs the duties until the signal to stop.
    pub(super) fn spawn(self, tasks: &mut JoinSet<&'static str>, stop: &ShutdownSignal) {
        let Self {
            epoch_watcher,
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
        tasks.spawn(named_task("the epoch marks", run_until_stopped(epoch_watcher.run(), stop.clone())));
        tasks.spawn(named_task("the mirror", run_until_stopped(mirror.run(), stop.clone())));
        tasks.spawn(named_task("the daily tasks", run_until_stopped(daily.run(), stop.clone())));
        tasks.spawn(named_task("the backups", run_until_stopped(backup_scheduler.run(), stop.clone())));
        let streaks = outcome_streaks::run(notice_ports.clone(), data.clone());
        tasks.spawn(named_task("the failed requests", run_until_stopped(streaks, stop.clone())));
        let sites = site_probe::run(Arc::clone(&notice_ports.consensus), data);
        tasks.spawn(named_task("the site URLs", run_until_stopped(sites, stop.clone())));
        let objects = tracking::keep_updated(notice_ports.clone());
        tasks.spawn(named_task("the groups and OUs", run_until_stopped(objects, stop.clone())));
        let markers = MarkerPublisher::new(notice_ports.clone()).run();
        tasks.spawn(named_task("the markers", run_until_stopped(markers, stop.clone())));
        let notices = notices::keep_updated(notice_ports);
        tasks.spawn(named_task("the notices", run_until_stopped(notices, stop.clone())));
        tasks.spawn(named_task("the rehearsals", run_until_stopped(rehearsal::run(rehearser), stop.clone())));
        tasks.spawn(named_task("the mail", run_until_stopped(email_sender.run(), stop.clone())));
        tasks.spawn(named_task("the outside services", run_until_stopped(service_probe.run(), stop.clone())));
        tasks.spawn(named_task("the webhooks", run_until_stopped(webhook_sender.run(), stop.clone())));
        tasks.spawn(named_task("the directories", run_until_stopped(prober.run(), stop.clone())));
        tasks.spawn(named_task("the domain controllers", run_until_stopped(controllers.run(), stop.clone())));
        tasks.spawn(named_task("the history", run_until_stopped(history.run(), stop.clone())));
    }
}
