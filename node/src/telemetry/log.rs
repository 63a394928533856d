//! Sets up logging: to standard error or to files of limited size, and optionally to a collector
//! ([`crate::telemetry::otlp`]). Nothing is redacted here, because no secret can reach the log: secret types do not
//! reveal their value in `Debug`, and no log statement takes a request body, a header or a query.
//!
//! The replicated configuration can change the node's own filter while the node runs.

pub(crate) mod filter;

use crate::config::{LogFormat, LogSettings, NodeConfig};
use crate::host::shutdown::ShutdownSignal;
use crate::telemetry::log_file::LogFile;
use crate::telemetry::otlp::{self, CollectorError, OtlpExporter};
use filter::LogFilter;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::ids::NodeId;
use passquorum_raft::PeerIdentity;
use std::io::{self, Write as _};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use tokio::sync::watch;
use tracing::Subscriber;
use tracing_subscriber::filter::filter_fn;
use tracing_subscriber::fmt::writer::BoxMakeWriter;
use tracing_subscriber::layer::{Layered, SubscriberExt as _};
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::util::SubscriberInitExt as _;
use tracing_subscriber::{EnvFilter, Layer, Registry, fmt, reload};

/// Why logging cannot be set up.
#[derive(Debug, thiserror::Error)]
pub enum LogError {
    #[error("log.file: {path}: {source}")]
    File { path: PathBuf, source: io::Error },
    #[error(transparent)]
    Collector(#[from] CollectorError),
}

/// Changes the log filter while the process runs.
pub struct LogControl {
    base: LogFilter,
    traces: bool,
    filter: reload::Handle<EnvFilter, Registry>,
}

/// Installs the log subscriber of this process. Further calls have no effect.
///
/// # Errors
/// Returns [`LogError`].
pub fn install(
    config: &NodeConfig,
    identity: &PeerIdentity,
) -> Result<(LogControl, Option<OtlpExporter>), LogError> {
    let settings = &config.log;
    let traces = config.otlp.as_ref().is_some_and(|otlp| otlp.signals.traces);
    let base = LogFilter::parse(&settings.filter);
    let (filter, handle) = reload::Layer::new(base.with_rules(&[], NodeId(0), traces));
    let resource = || otlp::resource(&config.name, identity);
    let otlp = config.otlp.as_ref().map(|otlp| OtlpExporter::start(otlp, resource())).transpose()?;
    let (exporter, otlp_layer) = otlp.unzip();
    if let Err(error) = build_subscriber(filter, otlp_layer, settings)?.try_init() {
        tracing::debug!(%error, "logging is already set up");
    }
    if !base.problems.is_empty() {
        report_filter_problems(&base.problems, settings);
    }
    Ok((LogControl { base, traces, filter: handle }, exporter))
}

/// Reports mistakes in the filter to the log and also to standard error, because the filter may hide errors, and
/// nobody may read the log file.
fn report_filter_problems(problems: &[String], settings: &LogSettings) {
    const FILTER_HINT: &str = "use a filter such as info or info,passquorum_raft=debug";
    let problems = problems.join("; ");
    tracing::error!(%problems, "log.filter in node.toml is wrong: {FILTER_HINT}");
    if settings.file.is_some() || !tracing::enabled!(tracing::Level::ERROR) {
        // Standard error is closed, so this cannot be reported.
        let _ = writeln!(io::stderr(), "log.filter in node.toml is wrong: {problems}; {FILTER_HINT}");
    }
}

/// The filter is at the bottom, then the collector, which gets everything that passes the filter, and at the top the
/// log lines, which omit traces. If the last two were swapped, the filter would be evaluated again for every log
/// statement of every library.
fn build_subscriber<C>(
    filter: reload::Layer<EnvFilter, Registry>,
    otlp_layer: Option<C>,
    settings: &LogSettings,
) -> Result<impl Subscriber + Send + Sync + use<C>, LogError>
where
    C: Layer<Layered<reload::Layer<EnvFilter, Registry>, Registry>> + Send + Sync + 'static,
{
    let lines =
        output_layer(settings)?.with_filter(filter_fn(|metadata| metadata.target() != otlp::TRACE_TARGET));
    Ok(tracing_subscriber::registry().with(filter).with(otlp_layer).with(lines))
}

fn output_layer<S>(settings: &LogSettings) -> Result<Box<dyn Layer<S> + Send + Sync>, LogError>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
{
    let writer = match &settings.file {
        Some(file) => {
            let log_file = LogFile::open(file.clone());
            let log_file = log_file.map_err(|source| LogError::File { path: file.path.clone(), source })?;
            BoxMakeWriter::new(Mutex::new(log_file))
        }
        None => BoxMakeWriter::new(io::stderr),
    };
    let layer = fmt::layer().with_writer(writer).with_ansi(false);
    Ok(match settings.format {
        LogFormat::Text => layer.boxed(),
        LogFormat::Json => layer.json().flatten_event(true).boxed(),
    })
}

impl LogControl {
    /// Applies the realm's logging rules for one node until the signal to stop.
    pub async fn follow_rules(
        self,
        node: NodeId,
        mut states: watch::Receiver<Arc<RealmState>>,
        mut stop: ShutdownSignal,
    ) {
        let mut active_rules = Vec::new();
        loop {
            let state = states.borrow_and_update().clone();
            let rules = state.config().map(|config| config.general.logging.clone()).unwrap_or_default();
            if rules != active_rules {
                tracing::info!(
                    rules = ?rules.iter().map(ToString::to_string).collect::<Vec<_>>(),
                    "applying the realm's logging rules"
                );
                if let Err(error) = self.filter.reload(self.base.with_rules(&rules, node, self.traces)) {
                    tracing::warn!(%error, "cannot apply the realm's logging rules");
                }
                active_rules = rules;
            }
            let changed = tokio::select! {
                changed = states.changed() => changed.is_ok(),
                () = stop.stopped() => return,
            };
            if !changed {
                stop.stopped().await;
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::config::log_rule::LogRule;
    use tracing::level_filters::LevelFilter;

    /// What passes the filter for one component, at three levels.
    fn lets(base: &str, rules: &[&str], node: u64) -> [bool; 3] {
        let rules: Vec<LogRule> = rules.iter().map(|rule| rule.parse().unwrap()).collect();
        let filter = LogFilter::parse(base).with_rules(&rules, NodeId(node), false);
        let subscriber = Registry::default().with(filter);
        tracing::subscriber::with_default(subscriber, || {
            [
                tracing::enabled!(target: "passquorum_raft::election", tracing::Level::DEBUG),
                tracing::enabled!(target: "passquorum_raft::election", tracing::Level::INFO),
                tracing::enabled!(target: "passquorum_sites::api", tracing::Level::DEBUG),
            ]
        })
    }

    #[test]
    fn one_verbose_component_turns_request_ids_on() {
        for (base, has_ids) in [("info", false), ("info,directory=debug", true)] {
            let filter = LogFilter::parse(base).with_rules(&[], NodeId(1), false);
            tracing::subscriber::with_default(Registry::default().with(filter), || {
                let span = passquorum_sites_engine::request_log::span(uuid::Uuid::nil());
                assert_eq!(span.id().is_some(), has_ids, "{base}");
            });
        }
    }

    /// Accepts everything, like the collector.
    struct Taker;

    impl<S: Subscriber> Layer<S> for Taker {}

    #[test]
    fn a_collector_does_not_have_statements_judged_that_the_filter_leaves_out() {
        let (filter, _handle) = reload::Layer::new(LogFilter::parse("info").with_rules(&[], NodeId(1), true));
        let subscriber = build_subscriber(filter, Some(Taker), &LogSettings::default()).unwrap();
        assert_eq!(subscriber.max_level_hint(), Some(LevelFilter::INFO));
    }

    #[test]
    fn rules_stand_over_the_nodes_own_filter_for_their_component_and_node() {
        assert_eq!(lets("info", &[], 1), [false, true, false]);
        assert_eq!(lets("info", &["raft=debug"], 1), [true, true, false]);
        assert_eq!(lets("info", &["2:debug"], 1), [false, true, false], "meant for another node");
        assert_eq!(lets("info", &["2:debug"], 2), [true, true, true]);
        assert_eq!(lets("trace", &["warn", "sites=debug"], 1), [false, false, true]);
    }
}
