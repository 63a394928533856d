//! The duties of the leading node for the whole realm, apart from the cluster's own. Every node that holds the realm
//! key runs these tasks, and each task waits until the node leads.

use super::{named, until_stop};
use crate::background::controllers::ControllerMonitor;
use crate::background::email::EmailSender;
use crate::background::history::NodeHistory;
use crate::background::webhooks::WebhookSender;
use crate::host::shutdown::ShutdownSignal;
use passquorum_ad_sync::mirror::MirrorTask;
use passquorum_sites::DailyTasks;
use std::sync::Arc;
use tokio::task::JoinSet;

pub(super) struct LeaderTasks {
    pub(super) mirror: MirrorTask,
    pub(super) daily: DailyTasks,
    pub(super) postman: EmailSender,
    pub(super) messenger: WebhookSender,
    pub(super) controllers: ControllerMonitor,
    /// Its embedded store is filled whether or not the node leads.
    pub(super) history: Arc<NodeHistory>,
}

impl LeaderTasks {
    /// Runs the duties until the signal to stop.
    pub(super) fn begin(self, tasks: &mut JoinSet<&'static str>, stop: &ShutdownSignal) {
        let Self { mirror, daily, postman, messenger, controllers, history } = self;
        tasks.spawn(named("the mirror", until_stop(mirror.run(), stop.clone())));
        tasks.spawn(named("the daily tasks", until_stop(daily.run(), stop.clone())));
        tasks.spawn(named("the mail", until_stop(postman.run(), stop.clone())));
        tasks.spawn(named("the webhooks", until_stop(messenger.run(), stop.clone())));
        tasks.spawn(named("the domain controllers", until_stop(controllers.run(), stop.clone())));
        tasks.spawn(named("the history", until_stop(history.run(), stop.clone())));
    }
}
