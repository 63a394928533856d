//! The duties of the leading node for the whole realm, apart from the cluster's own. Every node that holds the realm
//! key runs these tasks, and each task waits until the node leads.

use super::{Parts, named, until_stop};
use crate::background::controllers::{ControllerWatch, SharedList};
use crate::background::history::NodeHistory;
use crate::background::mail::{MailSender, Smtp};
use crate::background::webhooks::{WebhookSender, WebhookTiming};
use crate::breaches::BreachFile;
use crate::host::stop::Stop;
use crate::realm::directories::RealmDirectories;
use passquorum_ad_sync::mirror::Mirror;
use passquorum_domain::ports::Consensus as _;
use passquorum_sites::DailyTasks;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::profiles::logon_names::CensusNames;
use std::sync::Arc;
use tokio::task::JoinSet;

pub(super) struct Duties {
    pub(super) mirror: Mirror,
    pub(super) daily: DailyTasks,
    pub(super) postman: MailSender,
    pub(super) messenger: WebhookSender,
    pub(super) controllers: ControllerWatch,
    /// Its embedded store is filled whether or not the node leads.
    pub(super) history: Arc<NodeHistory>,
}

impl Duties {
    /// Runs the duties until the signal to stop.
    pub(super) fn begin(self, tasks: &mut JoinSet<&'static str>, stop: &Stop) {
        let Self { mirror, daily, postman, messenger, controllers, history } = self;
        tasks.spawn(named("the mirror", until_stop(mirror.run(), stop.clone())));
        tasks.spawn(named("the daily tasks", until_stop(daily.run(), stop.clone())));
        tasks.spawn(named("the mail", until_stop(postman.run(), stop.clone())));
        tasks.spawn(named("the webhooks", until_stop(messenger.run(), stop.clone())));
        tasks.spawn(named("the domain controllers", until_stop(controllers.run(), stop.clone())));
        tasks.spawn(named("the history", until_stop(history.run(), stop.clone())));
    }
}

impl Parts<'_> {
    pub(super) fn postman(&self) -> MailSender {
        let (cluster, env) = (self.cluster, self.env);
        let site = self.config.site_url.as_str().parse::<http::Uri>().ok();
        let host = site.as_ref().and_then(http::Uri::host).unwrap_or("localhost").to_owned();
        MailSender {
            node: cluster.node(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            consensus: Arc::clone(self.consensus),
            keyring: Arc::clone(self.keyring),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
            transport: Arc::new(Smtp::new(host)),
        }
    }

    pub(super) fn controller_watch(&self, directories: Arc<RealmDirectories>) -> ControllerWatch {
        let (cluster, env) = (self.cluster, self.env);
        ControllerWatch {
            node: cluster.node(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            consensus: Arc::clone(self.consensus),
            directories,
            certifier: Arc::clone(self.certifier),
            breaches: SharedList::new(self.config.breached_passwords.clone().map(BreachFile)),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
        }
    }

    pub(super) fn messenger(&self, ports: &Ports) -> WebhookSender {
        let (cluster, env) = (self.cluster, self.env);
        WebhookSender {
            node: cluster.node(),
            leadership: cluster.leadership(),
            states: cluster.states(),
            reads: Arc::clone(cluster) as _,
            consensus: Arc::clone(self.consensus),
            keyring: Arc::clone(self.keyring),
            clock: Arc::clone(&env.clock),
            entropy: Arc::clone(&env.entropy),
            names: Arc::new(CensusNames::new(ports.clone())),
            timing: WebhookTiming::default(),
        }
    }
}
