//! Reads and writes `node.toml`. Reading reports all problems at once, each with its key. An unknown key is a
//! problem.

mod commands;
mod otlp;
mod proxy;
mod write;

pub use write::render;

use super::{
    AdSite, DEFAULT_DRAIN, HostPort, LogFileSettings, LogFormat, LogSettings, NodeConfig, RaftTiming,
    ServedSite, SiteCertificate, SiteConnectionLimits, SiteUrl, VoterPolicy,
};
use crate::host::bounded_file;
use crate::host::data_dir::DataDir;
use passquorum_domain::types::time::Span;
use passquorum_text::{DecodeTextError, TextEncoding, add_lookalike_hint, decode_toml};
use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::time::Duration;
use toml::Value;

/// Each connection takes some tens of KiB.
const MAX_CONNECTIONS: usize = 65_536;
/// The largest log file, in MiB.
const MAX_LOG_MIB: usize = 1024;
const MAX_LOG_FILES: usize = 100;
const DNS_PORT: u16 = 53;
const MIB: u64 = 1024 * 1024;
const MINUTE: Duration = Duration::from_secs(60);
const DAYS_90: Duration = Duration::from_secs(90 * 24 * 60 * 60);

/// Why `node.toml` cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum ConfigFileError {
    #[error("{0} does not exist; create a node with `passquorum init` or `passquorum join`")]
    NotFound(PathBuf),
    #[error("{path}: {reason}")]
    NotText { path: PathBuf, reason: DecodeTextError },
    #[error("{path}: {source}")]
    Unreadable { path: PathBuf, source: std::io::Error },
    #[error("{path} is not valid TOML: {message}")]
    Syntax { path: PathBuf, message: String },
    #[error("{path} is not valid:\n{}", format_problems(problems))]
    Keys { path: PathBuf, problems: Vec<KeyProblem> },
}

/// A problem with one key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyProblem {
    /// The key, such as `site.address`.
    pub key: String,
    /// What is wrong, or which values are valid.
    pub message: String,
}

fn format_problems(problems: &[KeyProblem]) -> String {
    problems
        .iter()
        .map(|problem| format!("  {}: {}", problem.key, problem.message))
        .collect::<Vec<_>>()
        .join("\n")
}

pub fn load(data: &DataDir) -> Result<NodeConfig, ConfigFileError> {
    let path = data.config_file();
    let bytes = bounded_file::read_settings(&path).map_err(|source| match source.kind() {
        std::io::ErrorKind::NotFound => ConfigFileError::NotFound(path.clone()),
        _ => ConfigFileError::Unreadable { path: path.clone(), source },
    })?;
    let text = decode_toml(&bytes, TextEncoding::default())
        .map_err(|reason| ConfigFileError::NotText { path, reason })?;
    from_toml(data, &text)
}

pub(crate) fn from_toml(data: &DataDir, text: &str) -> Result<NodeConfig, ConfigFileError> {
    let path = data.config_file();
    let table = text.parse::<toml::Table>().map_err(|error| {
        let message = add_lookalike_hint(&error.to_string(), text, error.span().unwrap_or_default().start);
        ConfigFileError::Syntax { path: path.clone(), message }
    })?;
    parse(data.clone(), table).map_err(|problems| ConfigFileError::Keys { path, problems })
}

fn parse(data: DataDir, table: toml::Table) -> Result<NodeConfig, Vec<KeyProblem>> {
    let mut reader = ConfigReader::new(table);
    let name = reader.read_required("name", |text| {
        let is_valid = (1..=100).contains(&text.chars().count()) && !text.chars().any(char::is_control);
        is_valid.then(|| text.to_owned()).ok_or("use 1 to 100 characters".to_owned())
    });
    let cluster_address = reader.read_required("cluster.address", parse_value::<HostPort>);
    let cluster_listen = reader.read_optional("cluster.listen", parse_value::<HostPort>);
    let site_address = reader.read_required("site.address", parse_value::<HostPort>);
    let site_url = reader.read_required("site.url", parse_value::<SiteUrl>);
    let certificate = reader.read_optional("site.certificate", parse_absolute_path);
    let key = reader.read_optional("site.key", parse_absolute_path);
    let key_password_file = reader.read_optional("site.key_password_file", parse_absolute_path);
    let site_certificate = match (certificate, key) {
        (Some(certificate), Some(key)) => Some(SiteCertificate { certificate, key, key_password_file }),
        (None, None) if key_password_file.is_none() => None,
        _ => {
            reader.add_problem(
                "site.certificate",
                "give both site.certificate and site.key, or neither; for a PKCS#12 file, name it in both"
                    .to_owned(),
            );
            None
        }
    };
    let trusted_proxies = reader.read_list("site.trusted_proxies", parse_value);
    let plain_address = reader.read_optional("site.plain_address", |text| match trusted_proxies.is_empty() {
        true => Err("only trusted proxies may connect here; name them in site.trusted_proxies".to_owned()),
        false => parse_value(text),
    });
    let proxy_protocol_from = reader.read_list("site.proxy_protocol_from", parse_value);
    let served_sites = reader.read_served_sites();
    let proxy = reader.read_proxy();
    let site_locales = reader.read_optional("site.locales", parse_absolute_path);
    let breached_passwords = reader.read_optional("site.breached_passwords", parse_absolute_path);
    let site_connections = reader.read_connection_limits();
    let drain = reader
        .read_optional("site.drain", duration_between(Duration::ZERO, MINUTE, "use 0s to 60s, such as 5s"));
    let timing = reader.read_timing();
    let engine = reader.read_optional("storage.engine", parse_value);
    let voters = reader.read_voter_policy();
    let default = LogSettings::default();
    let format = reader.read_optional("log.format", |text| match text.to_ascii_lowercase().as_str() {
        "text" => Ok(LogFormat::Text),
        "json" => Ok(LogFormat::Json),
        _ => Err("use text or json".to_owned()),
    });
    // A bad filter is reported in the log and does not stop the node.
    let filter = reader.read_optional("log.filter", |text| Ok(text.to_owned()));
    let log = LogSettings {
        format: format.unwrap_or(default.format),
        filter: filter.unwrap_or(default.filter),
        file: reader.read_log_file(),
    };
    let otlp = reader.read_otlp();
    let local_storage = reader.read_optional("legacy.local_storage", parse_absolute_path);
    let name_servers = reader.read_list("directory.name_servers", |text| {
        let with_port =
            text.parse().or_else(|_| text.parse::<IpAddr>().map(|ip| SocketAddr::new(ip, DNS_PORT)));
        with_port.map_err(|_| format!("{text} is not an address such as 10.0.0.10 or 10.0.0.10:53"))
    });
    let directory_site = reader.read_optional("directory.site", |text| {
        AdSite::parse(text).map_err(|error| format!("use the name of an AD site such as Berlin: {error}"))
    });
    let commands = reader.read_commands();
    let demo_directory = reader.read_optional("demo.directory", parse_absolute_path);
    let drill_clock_offset_ms = reader.read_offset("drill.clock_offset_ms");
    let problems = reader.finish();
    match (name, cluster_address, site_address, site_url) {
        (Some(name), Some(cluster_address), Some(site_address), Some(site_url)) if problems.is_empty() => {
            Ok(NodeConfig {
                data,
                name,
                cluster_address,
                cluster_listen,
                initial_zone: None,
                site_address,
                site_url,
                site_certificate,
                trusted_proxies,
                plain_address,
                proxy_protocol_from,
                served_sites,
                proxy,
                site_locales,
                breached_passwords,
                site_connections,
                drain: drain.unwrap_or(DEFAULT_DRAIN),
                timing,
                engine,
                voters,
                log,
                otlp,
                name_servers,
                directory_site,
                commands,
                demo_directory,
                local_storage,
                drill_clock_offset_ms,
            })
        }
        _ => Err(problems),
    }
}

fn parse_value<T: std::str::FromStr<Err: std::fmt::Display>>(text: &str) -> Result<T, String> {
    text.parse().map_err(|error: T::Err| error.to_string())
}

/// Accepts a span within these limits.
fn duration_between(
    min: Duration,
    max: Duration,
    message: &'static str,
) -> impl Fn(&str) -> Result<Duration, String> {
    move |text| {
        let span = Duration::from_millis(text.parse::<Span>().map_err(|error| error.to_string())?.0);
        if (min..=max).contains(&span) { Ok(span) } else { Err(message.to_owned()) }
    }
}

fn parse_absolute_path(text: &str) -> Result<PathBuf, String> {
    if Path::new(text).is_absolute() { Ok(text.into()) } else { Err("use an absolute path".to_owned()) }
}

/// Takes the known keys out one by one. The keys that remain at the end are unknown.
struct ConfigReader {
    values: BTreeMap<String, Value>,
    problems: Vec<KeyProblem>,
}

/// A number, with or without quotation marks.
fn as_integer(value: &Value) -> Option<i64> {
    value.as_integer().or_else(|| value.as_str()?.trim().parse().ok())
}

impl ConfigReader {
    fn new(table: toml::Table) -> Self {
        let mut values = BTreeMap::new();
        for (section, value) in table {
            match value {
                Value::Table(keys) => {
                    values.extend(keys.into_iter().map(|(key, value)| (format!("{section}.{key}"), value)));
                }
                value => drop(values.insert(section, value)),
            }
        }
        Self { values, problems: Vec::new() }
    }

    fn add_problem(&mut self, key: &str, message: String) {
        self.problems.push(KeyProblem { key: key.to_owned(), message });
    }

    fn read_optional<T>(&mut self, key: &str, read: impl FnOnce(&str) -> Result<T, String>) -> Option<T> {
        let result = match self.values.remove(key)? {
            Value::String(text) => read(&text),
            other => Err(format!("use a string, not {}", other.type_str())),
        };
        result.map_err(|message| self.add_problem(key, message)).ok()
    }

    fn read_required<T>(&mut self, key: &str, read: impl FnOnce(&str) -> Result<T, String>) -> Option<T> {
        if !self.values.contains_key(key) {
            self.add_problem(key, "this key is required".to_owned());
        }
        self.read_optional(key, read)
    }

    fn read_list<T>(&mut self, key: &str, read: impl Fn(&str) -> Result<T, String>) -> Vec<T> {
        let Some(value) = self.values.remove(key) else { return Vec::new() };
        let Value::Array(items) = value else {
            self.add_problem(key, "use a list of strings".to_owned());
            return Vec::new();
        };
        let read = |item: &Value| item.as_str().ok_or("use a list of strings".to_owned()).and_then(&read);
        let (parsed, errors): (Vec<_>, Vec<_>) = items.iter().map(read).partition(Result::is_ok);
        errors.into_iter().filter_map(Result::err).for_each(|message| self.add_problem(key, message));
        parsed.into_iter().filter_map(Result::ok).collect()
    }

    fn read_millis(&mut self, key: &str, default: Duration) -> Duration {
        let value = match self.values.remove(key) {
            None => return default,
            Some(value) => as_integer(&value).and_then(|ms| u64::try_from(ms).ok()),
        };
        match value.filter(|ms| (10..=60_000).contains(ms)) {
            Some(ms) => Duration::from_millis(ms),
            None => {
                self.add_problem(key, "use 10 to 60000 milliseconds".to_owned());
                default
            }
        }
    }

    fn read_offset(&mut self, key: &str) -> i64 {
        let value = self.values.remove(key).map_or(Some(0), |value| as_integer(&value));
        value.unwrap_or_else(|| {
            self.add_problem(key, "use a whole number of milliseconds, such as 90000 or -90000".to_owned());
            0
        })
    }

    fn read_count(&mut self, key: &str, default: usize, max: usize) -> usize {
        let value = match self.values.remove(key) {
            None => return default,
            Some(value) => as_integer(&value).and_then(|count| usize::try_from(count).ok()),
        };
        value.filter(|count| (1..=max).contains(count)).unwrap_or_else(|| {
            self.add_problem(key, format!("use a whole number from 1 to {max}"));
            default
        })
    }

    fn read_served_sites(&mut self) -> Vec<ServedSite> {
        if !self.values.contains_key("site.serves") {
            return ServedSite::ALL.into();
        }
        self.read_list("site.serves", |text| {
            let site = ServedSite::ALL.into_iter().find(|site| site.to_string().eq_ignore_ascii_case(text));
            site.ok_or_else(|| format!("{text} is none of self-service, helpdesk, admin and api"))
        })
    }

    fn read_connection_limits(&mut self) -> SiteConnectionLimits {
        let default = SiteConnectionLimits::default();
        let total = self.read_count("site.connections", default.total, MAX_CONNECTIONS);
        let per_source =
            self.read_count("site.connections_per_source", default.per_source.min(total), MAX_CONNECTIONS);
        if per_source > total {
            self.add_problem("site.connections_per_source", "use no more than site.connections".to_owned());
        }
        SiteConnectionLimits { total, per_source }
    }

    fn read_log_file(&mut self) -> Option<LogFileSettings> {
        let max_mib = self.read_count("log.file_mib", 16, MAX_LOG_MIB);
        let max_old_files = self.read_count("log.files_kept", 4, MAX_LOG_FILES);
        let path = self.read_optional("log.file", parse_absolute_path)?;
        Some(LogFileSettings { path, max_bytes: max_mib as u64 * MIB, max_old_files })
    }

    fn read_timing(&mut self) -> RaftTiming {
        let default = RaftTiming::default();
        let timing = RaftTiming {
            heartbeat: self.read_millis("raft.heartbeat_ms", default.heartbeat),
            election_min: self.read_millis("raft.election_min_ms", default.election_min),
            election_max: self.read_millis("raft.election_max_ms", default.election_max),
        };
        if timing.election_min < timing.heartbeat.saturating_mul(3) {
            self.add_problem("raft.election_min_ms", "use at least three times raft.heartbeat_ms".to_owned());
        }
        if timing.election_max <= timing.election_min {
            self.add_problem("raft.election_max_ms", "use more than raft.election_min_ms".to_owned());
        }
        timing
    }

    fn read_voter_policy(&mut self) -> VoterPolicy {
        let default = VoterPolicy::default();
        let message = "use 0s to 90d, such as 10s";
        let stabilisation =
            self.read_optional("cluster.stabilisation", duration_between(Duration::ZERO, DAYS_90, message));
        let message = "use 1m to 90d, such as 24h";
        let dead_voter_after =
            self.read_optional("cluster.dead_voter_after", duration_between(MINUTE, DAYS_90, message));
        let dead_learner_after =
            self.read_optional("cluster.dead_learner_after", duration_between(MINUTE, DAYS_90, message));
        let min_voters = self.values.remove("cluster.fewest_voters").map(|value| {
            let number = as_integer(&value).and_then(|number| usize::try_from(number).ok());
            number.filter(|number| (3..=99).contains(number)).unwrap_or_else(|| {
                self.add_problem("cluster.fewest_voters", "use a whole number from 3 to 99".to_owned());
                default.min_voters
            })
        });
        VoterPolicy {
            stabilisation: stabilisation.unwrap_or(default.stabilisation),
            dead_voter_after,
            dead_learner_after,
            min_voters: min_voters.unwrap_or(default.min_voters),
        }
    }

    fn finish(mut self) -> Vec<KeyProblem> {
        for key in std::mem::take(&mut self.values).into_keys() {
            self.add_problem(&key, "this key is unknown".to_owned());
        }
        self.problems
    }
}

#[cfg(test)]
mod tests;
