//! `realm drill watch`: probes each site URL once a second while people cause a real failure.
//!
//! Invariant: from its first probe until the report is written it needs no answer of the API, whose node may be the one that fails.

mod entrance;

use super::conditions::LiveRealm;
use super::interruptions::AttemptSeries;
use super::journal::DrillJournal;
use super::load::Attempt;
use super::node_log::NodeLog;
use super::realm_record;
use super::report_file::ReportOutput;
use crate::cli::args::WatchArgs;
use crate::cli::client::LocalClient;
use crate::cli::commands::{CliError, data_dir, eprint_line, escape_controls, local_data_dir};
use crate::host::env::SystemClock;
use crate::server::supervise;
use entrance::{Entrance, ProbeFailure};
use futures::future::join_all;
use futures::stream::{FuturesUnordered, StreamExt as _};
use passquorum_domain::ports::Clock as _;
use passquorum_domain::state::drill::DrillWatch;
use passquorum_domain::types::address::{HostPort, SiteUrl};
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::utc;
use passquorum_sites::api::types::{WatchEntrance, WatchResponse};
use passquorum_sites::drill_report::{DrillEvent, DrillReport, NodeHistory, NodePeriod};
use passquorum_sites_engine::self_service::drill::{DrillAnswer, NodeState};
use serde_json::json;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::signal::unix;
use tokio::time::{Instant, MissedTickBehavior, interval, interval_at, timeout};

const INTERVAL: Duration = Duration::from_secs(1);
const CHECK_TIMEOUT: Duration = Duration::from_secs(30);

type ProbeResult = Result<(NodeId, DrillAnswer), ProbeFailure>;

struct Watch {
    realm: LiveRealm,
    journal: DrillJournal,
    /// One for each entrance.
    series: Vec<AttemptSeries>,
    serving_nodes: BTreeSet<NodeId>,
}

pub(super) async fn run(args: WatchArgs) -> Result<(), CliError> {
    let limit = args.duration.unwrap_or(DrillWatch::MAX_DURATION);
    if !(1000..=DrillWatch::MAX_DURATION.0).contains(&limit.0) {
        return Err(CliError::usage("--for: use one second to four hours, such as 10m"));
    }
    args.dmz.as_ref().map(|host| dmz_address(host, "443")).transpose()?;
    let (dir, as_json) = (&args.output.local.dir, args.output.json);
    let client = LocalClient::new(data_dir(dir)?);
    let realm = LiveRealm::fetch(&client).await?;
    if args.dmz.is_some() && realm.dmz_nodes().next().is_none() {
        return Err(CliError::usage("--dmz: the realm has no DMZ node; leave the option out"));
    }
    let output = match local_data_dir(dir) {
        Some(data) => ReportOutput::of_node(&data, args.report.as_deref(), as_json)?,
        None => {
            let remedy = "run the drill in a folder that this user can write to";
            ReportOutput::new(&std::env::current_dir()?, remedy, args.report.as_deref(), as_json)?
        }
    };
    let signal = supervise::stop_signal()?;
    let mut hangup = unix::signal(unix::SignalKind::hangup())?;
    let WatchResponse { id, entrances } = client.post("/api/v1/drills/watches", &json!({})).await?;

    let mut watch =
        Watch { journal: DrillJournal::default(), realm, series: Vec::new(), serving_nodes: [].into() };
    watch.journal.nodes = NodeLog::of_realm(&client, &watch.realm.status);
    watch.journal.add_untested("the change of a password, users' methods and emails: no account was changed");
    args.note.iter().for_each(|note| watch.journal.add_remark(format!("The operator's note: {note}")));
    let entrances = watch.keep_reachable(choose_entrances(&entrances, &args)?, args.dmz.is_some()).await;
    let start = Instant::now();
    let lost = if entrances.is_empty() {
        watch.journal.add_violation("this host reaches no site URL; run the drill where users work");
        None
    } else {
        eprint_line("Cause the failure now, and repair it. Then end the drill with Ctrl-C.");
        let stop = timeout(Duration::from_millis(limit.0), async {
            tokio::select! {
                _ = signal => {}
                _ = hangup.recv() => {}
            }
        });
        watch.probe_until(&entrances, stop).await;
        watch.check_end(&entrances).await
    };

    let mut report = watch.journal.into_report("watch", watch.realm.subject(), start, &watch.series, lost);
    describe_nodes(&mut report);
    let result = output.write(&report);
    realm_record::send_report(&client, &report, Some(id)).await;
    result
}

/// Where the DMZ shares its URL with the internal nodes, only `--dmz` tells them apart.
fn choose_entrances(offered: &[WatchEntrance], args: &WatchArgs) -> Result<Vec<Entrance>, CliError> {
    let mut entrances = Vec::new();
    for WatchEntrance { url: name, dmz, pass } in offered {
        let url: SiteUrl = name.parse()?;
        let (name, address) = match args.dmz.as_ref().filter(|_| *dmz) {
            Some(host) => {
                let address = dmz_address(host, url.authority().rsplit(':').next().unwrap_or_default())?;
                (format!("{name} (DMZ, at {address})"), address.to_string())
            }
            None if *dmz && offered.iter().any(|other| !other.dmz && other.url == *name) => continue,
            None if *dmz => (format!("{name} (DMZ)"), url.authority()),
            None => (name.clone(), url.authority()),
        };
        entrances.push(Entrance { name, url, address, pass: pass.clone() });
    }
    Ok(entrances)
}

fn dmz_address(host: &str, default_port: &str) -> Result<HostPort, CliError> {
    let address = host.parse().or_else(|_| format!("{host}:{default_port}").parse());
    address.map_err(|_| {
        CliError::usage("--dmz: use a name or an address, such as 10.9.0.10 or lb.corp.example:443")
    })
}

impl Watch {
    /// A URL to which this host cannot connect proves nothing: a firewall may be in between.
    async fn keep_reachable(&mut self, entrances: Vec<Entrance>, has_dmz_address: bool) -> Vec<Entrance> {
        let results = join_all(entrances.iter().map(Entrance::probe)).await;
        let mut reachable = Vec::new();
        let mut served_by = BTreeSet::new();
        for (entrance, result) in entrances.into_iter().zip(results) {
            let name = entrance.name.clone();
            match result {
                Err(ProbeFailure { cause, has_connected: false }) => {
                    let part = format!("{name}, which the drill's host does not reach ({cause})");
                    eprint_line(&format!("Not watching {part}"));
                    self.journal.add_untested(part);
                    continue;
                }
                result => served_by.extend(result.ok().map(|(node, _)| node)),
            }
            eprint_line(&format!("Watching {name}"));
            self.series.push(AttemptSeries { name, interval: INTERVAL, attempts: Vec::new() });
            reachable.push(entrance);
        }
        let is_inside = |url: &str| {
            let mut nodes = self.realm.nodes.iter();
            nodes.any(|node| node.site_url == url && node.role.holds_keys() && served_by.contains(&node.id))
        };
        if !has_dmz_address && self.realm.dmz_nodes().any(|node| is_inside(&node.site_url)) {
            eprint_line(
                "Not watching the DMZ, since its URL leads to internal nodes here; name its load balancer with --dmz",
            );
        }
        reachable
    }

    /// No probe waits for the one before, so that a hanging one hides nothing.
    async fn probe_until(&mut self, entrances: &[Entrance], stop: impl Future) {
        let mut ticks = interval_at(Instant::now() + INTERVAL / 2, INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
        let (mut probes, mut stop) = (FuturesUnordered::new(), std::pin::pin!(stop));
        loop {
            tokio::select! {
                _ = ticks.tick() => probes.extend(entrances.iter().enumerate().map(|(index, entrance)| async move {
                    (index, Instant::now(), entrance.probe().await)
                })),
                Some((index, started_at, result)) = probes.next() => self.record(index, started_at, result),
                _ = &mut stop => break,
            }
        }
        while let Some((index, started_at, result)) = probes.next().await {
            self.record(index, started_at, result);
        }
    }

    fn record(&mut self, index: usize, started_at: Instant, result: ProbeResult) {
        let (key, failure) = match result {
            Ok((node, DrillAnswer::Written { number, nodes })) => {
                self.serving_nodes.insert(node);
                self.journal.nodes.add(nodes);
                (number.into(), None)
            }
            Ok((_, DrillAnswer::TooSoon | DrillAnswer::Ended(_))) => return,
            Err(failure) => (0, Some(failure.cause)),
        };
        let Some(series) = self.series.get_mut(index) else { return };
        let place = series.attempts.partition_point(|attempt| attempt.started_at < started_at);
        let before = series.attempts.last().and_then(|attempt| attempt.failure.as_ref());
        if place == series.attempts.len() && before != failure.as_ref() {
            let time =
                utc::strftime(self.realm.zone.to_local(SystemClock.now()), "%H:%M:%S").unwrap_or_default();
            let news = failure.as_ref().map_or("works again".to_owned(), |cause| format!("fails: {cause}"));
            eprint_line(&escape_controls(&format!("{time}  {} {news}", series.name)));
        }
        series.attempts.insert(place, Attempt { key, started_at, ended_at: Instant::now(), failure });
    }

    /// Ends the passes. Returns how many acknowledged writes are lost, if that is known.
    async fn check_end(&mut self, entrances: &[Entrance]) -> Option<usize> {
        for AttemptSeries { name, attempts, .. } in &self.series {
            match attempts.last().map(|last| &last.failure) {
                Some(None) => {}
                Some(Some(cause)) => {
                    self.journal.add_violation(format!("{name} did not work at the end: {cause}"))
                }
                None => self.journal.add_violation(format!("the drill ended before {name} was tried")),
            }
        }
        for node in self.realm.nodes.iter().filter(|node| node.removed_at.is_none()) {
            if !self.serving_nodes.contains(&node.id) {
                let kind = if node.role.holds_keys() { "node" } else { "DMZ node" };
                self.journal.add_untested(format!(
                    "the site of the {kind} {}: no attempt passed through it",
                    node.name
                ));
            }
        }
        let asking = async {
            let mut ticks = interval(INTERVAL);
            loop {
                ticks.tick().await;
                for entrance in entrances {
                    if let Some(writes) = entrance.end_watch().await {
                        return BTreeSet::from_iter(writes.into_iter().map(u64::from));
                    }
                }
            }
        };
        let Ok(kept) = timeout(CHECK_TIMEOUT, asking).await else {
            self.journal.add_violation("the writes could not be checked at the end");
            return None;
        };
        let attempts = self.series.iter().flat_map(|series| &series.attempts);
        let lost =
            attempts.filter(|attempt| attempt.is_acknowledged() && !kept.contains(&attempt.key)).count();
        if lost > 0 {
            self.journal.add_violation(format!("{lost} acknowledged writes are lost"));
        }
        Some(lost)
    }
}

/// Adds what a reader would otherwise have to find in the picture.
fn describe_nodes(report: &mut DrillReport) {
    report.timeline = report.members.iter().flat_map(node_events).collect();
    report.timeline.sort_by_key(|event| event.at_ms);
    let is_silent = |period: &NodePeriod| period.state == NodeState::Silent;
    let down = report.members.iter().filter(|node| node.periods.last().is_some_and(is_silent));
    report.remarks.extend(down.map(|node| format!("{} still did not answer at the end.", node.name)));
    if report.rto_ms == 0 && !report.members.iter().flat_map(|node| &node.periods).any(is_silent) {
        report
            .not_tested
            .insert(0, "a failover: every node and every address answered throughout".to_owned());
    }
}

fn node_events(node: &NodeHistory) -> Vec<DrillEvent> {
    let mut before = NodeState::Running;
    let events = node.periods.iter().filter_map(|period| {
        let news = match (std::mem::replace(&mut before, period.state), period.state) {
            (before, now) if before == now => return None,
            (_, NodeState::Leader) => "is the leader",
            (_, NodeState::Silent) => "is found not to answer",
            (NodeState::Silent, NodeState::Running) => "answers again",
            (_, NodeState::Running) => return None,
        };
        Some(DrillEvent { at_ms: period.from_ms, what: format!("{} {news}", node.name) })
    });
    events.collect()
}
