//! Parses the operator's filter (`log.filter` in `node.toml`) and adds the realm's logging rules.
//!
//! A mistake in a filter never silences the log. The library would take every unknown word for the name of a log
//! target, so `warning` alone would hide everything. So this parser uses the words that it understands, reports the
//! others, and logs everything that the filter does not mention at the default level.

use crate::config::LogSettings;
use crate::telemetry::component::log_target;
use crate::telemetry::otlp;
use passquorum_domain::config::log_rule::{LogComponent, LogRule, effective_level};
use passquorum_domain::types::ids::NodeId;
use passquorum_sites_engine::request_log;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::EnvFilter;
use tracing_subscriber::filter::Directive;

/// These targets log every attempt to reach a node that is down, five times a second. `passquorum_raft` logs once
/// that the node is down, and the node itself logs why it stopped.
const NOISY_TARGETS: [&str; 3] =
    ["openraft::replication", "openraft::core::heartbeat", "openraft::core::raft_core"];

/// A parsed filter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LogFilter {
    /// The filter in the library's syntax.
    text: String,
    /// The level for openraft.
    openraft: LevelFilter,
    /// The words that were not understood as written, each with its interpretation.
    pub(super) problems: Vec<String>,
}

impl LogFilter {
    /// Parses a filter as far as possible.
    pub(crate) fn parse(input: &str) -> Self {
        let mut problems = Vec::new();
        let mut directives: Vec<String> = Vec::new();
        let mut general = None;
        let mut openraft = None;
        for word in split_directives(input) {
            let normalized = match word.rsplit_once('=').filter(|_| !word.contains('[')) {
                Some((name, level_text)) => parse_target_directive(name, level_text, &word, &mut problems),
                None => parse_bare_directive(&word, &mut problems),
            };
            let Some(directive) = normalized.filter(|directive| directive.parse::<Directive>().is_ok())
            else {
                problems.push(format!("`{word}` is unknown and was ignored"));
                continue;
            };
            if let Ok(level) = directive.parse() {
                general = Some(level);
            } else if directive == "openraft" {
                openraft = Some(LevelFilter::TRACE);
            } else if let Some(level) =
                directive.strip_prefix("openraft=").and_then(|level| level.parse().ok())
            {
                openraft = Some(level);
            }
            directives.push(directive);
        }
        if general.is_none() {
            directives.insert(0, LogSettings::default().filter);
            openraft = openraft.or(Some(LevelFilter::ERROR));
        }
        let openraft = openraft.or(general).unwrap_or(LevelFilter::ERROR);
        Self { text: directives.join(","), openraft, problems }
    }

    /// Adds the rules for each component. Traces are switched on or off independently of the log levels.
    pub(crate) fn with_rules(&self, rules: &[LogRule], node: NodeId, traces: bool) -> EnvFilter {
        let mut openraft = self.openraft;
        let mut text = self.text.clone();
        for component in LogComponent::ALL {
            if let Some(level) = effective_level(rules, node, component).map(|level| level.as_str()) {
                text.push_str(&format!(",{}={level}", log_target(component)));
                if component == LogComponent::Openraft {
                    openraft = level.parse().unwrap_or(openraft);
                }
            }
        }
        if openraft < LevelFilter::DEBUG {
            let quiet = NOISY_TARGETS.map(|part| format!("{part}=off"));
            text = format!("{},{text}", quiet.join(","));
        }
        text.push_str(&format!(",{}={}", otlp::TRACE_TARGET, if traces { "info" } else { "off" }));
        // A verbose component needs the ids of requests, whatever the level of the sites is.
        if EnvFilter::try_new(&text).is_ok_and(|filter| filter.max_level_hint() >= Some(LevelFilter::DEBUG)) {
            text.push_str(&format!(",{}=debug", request_log::SPAN_TARGET));
        }
        EnvFilter::try_new(text).unwrap_or_else(|_| EnvFilter::new(LogSettings::default().filter))
    }
}

/// Splits a filter into directives, whatever separates them. A directive about spans may contain any character.
fn split_directives(input: &str) -> Vec<String> {
    let has_span = input.contains('[');
    let is_separator = |c: char| c == ',' || !has_span && (c.is_whitespace() || matches!(c, ';' | '|'));
    let joined = input.split('=').map(str::trim).collect::<Vec<_>>().join("=");
    joined.split(is_separator).map(str::trim).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// A log level, by its name in this or another program.
fn parse_level(word: &str) -> Option<&'static str> {
    Some(match word.to_lowercase().as_str() {
        "off" | "none" | "0" => "off",
        "error" | "err" | "errors" | "fatal" | "critical" | "1" => "error",
        "warn" | "warning" | "warnings" | "2" => "warn",
        "info" | "information" | "informational" | "notice" | "3" => "info",
        "debug" | "verbose" | "4" => "debug",
        "trace" | "all" | "5" => "trace",
        _ => return None,
    })
}

/// Parses a word without `=`: a level, or a target of which everything is logged.
fn parse_bare_directive(word: &str, problems: &mut Vec<String>) -> Option<String> {
    if let Some(level) = parse_level(word) {
        if word.parse::<LevelFilter>().is_err() {
            problems.push(format!("`{word}` is read as `{level}`"));
        }
        return Some(level.to_owned());
    }
    if !word.contains('[') && !is_component_target(word) {
        problems.push(format!(
            "`{word}` is not a level; to log everything from a library of this name, write `{word}=trace`"
        ));
    }
    Some(word.to_owned())
}

/// Whether a target belongs to a component of this program, or several of them begin with it.
fn is_component_target(name: &str) -> bool {
    LogComponent::ALL
        .map(log_target)
        .iter()
        .any(|component_target| component_target.starts_with(name) || name.starts_with(component_target))
}

/// Parses a target with its level.
fn parse_target_directive(
    name: &str,
    level_text: &str,
    word: &str,
    problems: &mut Vec<String>,
) -> Option<String> {
    let level = parse_level(level_text)?;
    let component_target =
        LogComponent::ALL.into_iter().find(|component| component.as_str() == name).map(log_target);
    let name = component_target.map_or_else(|| name.replace('-', "_"), str::to_owned);
    if name.starts_with("passquorum") && !is_component_target(&name) {
        let components = LogComponent::ALL.map(log_target).join(", ");
        problems.push(format!("`{word}`: there is no component {name}; the components are: {components}"));
    }
    let normalized = format!("{name}={level}");
    if level_text.parse::<LevelFilter>().is_err() {
        problems.push(format!("`{word}` is read as `{normalized}`"));
    }
    Some(normalized)
}

#[cfg(test)]
mod tests {
    use super::*;
    use tracing::Level;
    use tracing_subscriber::Registry;
    use tracing_subscriber::layer::SubscriberExt as _;

    /// The levels that pass for Raft, for the sites, and for the library that tries to reach nodes.
    fn lets(input: &str) -> [Option<Level>; 3] {
        let filter = LogFilter::parse(input).with_rules(&[], NodeId(1), false);
        tracing::subscriber::with_default(Registry::default().with(filter), || {
            macro_rules! most {
                ($target:literal) => {{
                    let levels = [
                        (tracing::enabled!(target: $target, Level::TRACE), Level::TRACE),
                        (tracing::enabled!(target: $target, Level::DEBUG), Level::DEBUG),
                        (tracing::enabled!(target: $target, Level::INFO), Level::INFO),
                        (tracing::enabled!(target: $target, Level::WARN), Level::WARN),
                        (tracing::enabled!(target: $target, Level::ERROR), Level::ERROR),
                    ];
                    levels.into_iter().find(|(is_let, _)| *is_let).map(|(_, level)| level)
                }};
            }
            [
                most!("passquorum_raft::election"),
                most!("passquorum_sites::api"),
                most!("openraft::replication"),
            ]
        })
    }

    #[test]
    fn nonstandard_filter_is_interpreted_and_reported() {
        use Level as L;
        for (input, raft, sites) in [
            ("warning", L::WARN, L::WARN),
            ("Information", L::INFO, L::INFO),
            ("WARNING,raft=verbose", L::DEBUG, L::WARN),
            ("inof", L::INFO, L::INFO),
            ("info,passquorum_raft=lots", L::INFO, L::INFO),
            ("passquorum_rfat=debug", L::INFO, L::INFO),
            ("größer als", L::INFO, L::INFO),
            ("=", L::INFO, L::INFO),
        ] {
            let [of_raft, of_sites, _] = lets(input);
            assert_eq!((of_raft, of_sites), (Some(raft), Some(sites)), "{input}");
            assert_ne!(LogFilter::parse(input).problems, Vec::<String>::new(), "{input}");
        }
    }

    #[test]
    fn a_filter_that_is_clear_holds_without_a_word() {
        use Level as L;
        for (input, raft, sites) in [
            ("", Some(L::INFO), Some(L::INFO)),
            ("info passquorum_raft=debug", Some(L::DEBUG), Some(L::INFO)),
            (" info ; passquorum_raft = debug ", Some(L::DEBUG), Some(L::INFO)),
            ("info,raft=debug", Some(L::DEBUG), Some(L::INFO)),
            ("info,passquorum-raft=debug", Some(L::DEBUG), Some(L::INFO)),
            ("passquorum_raft=debug", Some(L::DEBUG), Some(L::INFO)),
            ("error,passquorum_sites::api=trace", Some(L::ERROR), Some(L::TRACE)),
            ("DEBUG,hyper=off", Some(L::DEBUG), Some(L::DEBUG)),
            ("warn,passquorum=debug", Some(L::DEBUG), Some(L::DEBUG)),
            ("info,passquorum_raft", Some(L::TRACE), Some(L::INFO)),
            ("off", None, None),
        ] {
            let [of_raft, of_sites, _] = lets(input);
            assert_eq!((of_raft, of_sites), (raft, sites), "{input}");
            assert_eq!(LogFilter::parse(input).problems, Vec::<String>::new(), "{input}");
        }
    }

    #[test]
    fn each_try_to_reach_a_node_that_is_gone_is_logged_only_for_those_who_look_for_a_fault() {
        for quiet in
            ["info,openraft=error", "info", "warning", "passquorum_raft=debug", "debug,openraft=warn"]
        {
            assert_eq!(lets(quiet)[2], None, "{quiet}");
        }
        for (all, level) in [
            ("debug", Level::DEBUG),
            ("info,openraft=debug", Level::DEBUG),
            ("info,openraft", Level::TRACE),
            ("info,openraft::replication=error", Level::ERROR),
        ] {
            assert_eq!(lets(all)[2], Some(level), "{all}");
        }
        let rule: [LogRule; 1] = ["openraft=debug".parse().unwrap()];
        let filter = LogFilter::parse("info").with_rules(&rule, NodeId(1), false);
        assert!(!filter.to_string().contains("openraft::replication=off"), "{filter}");
    }
}
