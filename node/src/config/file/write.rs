//! Writes `node.toml`.

use super::{MIB, commands, otlp};
use crate::config::{LogFormat, NodeConfig, ServedSite, VoterPolicy};
use std::fmt::Write as _;
use std::path::Path;
use std::time::Duration;
use toml::Value;

#[must_use]
pub fn render(config: &NodeConfig) -> String {
    let text = |text: &str| Value::String(text.to_owned()).to_string();
    let file = |path: &Path| text(&path.to_string_lossy());
    let seconds = |span: Duration| text(&format!("{}s", span.as_secs()));
    let mut out = String::from("# Settings of this host only. The realm's configuration is replicated.\n");
    let mut write_line = |key: &str, value: String| {
        let _ = if value.is_empty() { writeln!(out, "\n[{key}]") } else { writeln!(out, "{key} = {value}") };
    };
    write_line("name", text(&config.name));
    write_line("cluster", String::new());
    write_line("address", text(config.cluster_address.as_str()));
    if let Some(listen) = &config.cluster_listen {
        write_line("listen", text(listen.as_str()));
    }
    let VoterPolicy { stabilisation, dead_voter_after, dead_learner_after, min_voters } = config.voters;
    write_line("stabilisation", seconds(stabilisation));
    if let Some(span) = dead_voter_after {
        write_line("dead_voter_after", seconds(span));
    }
    if let Some(span) = dead_learner_after {
        write_line("dead_learner_after", seconds(span));
    }
    write_line("fewest_voters", min_voters.to_string());
    write_line("site", String::new());
    write_line("address", text(config.site_address.as_str()));
    write_line("url", text(config.site_url.as_str()));
    if let Some(site) = &config.site_certificate {
        write_line("certificate", file(&site.certificate));
        write_line("key", file(&site.key));
        if let Some(password) = &site.key_password_file {
            write_line("key_password_file", file(password));
        }
    }
    write_line("trusted_proxies", toml_array(&config.trusted_proxies));
    if let Some(address) = &config.plain_address {
        write_line("plain_address", text(address.as_str()));
    }
    if !config.proxy_protocol_from.is_empty() {
        write_line("proxy_protocol_from", toml_array(&config.proxy_protocol_from));
    }
    if config.served_sites != ServedSite::ALL {
        write_line("serves", toml_array(&config.served_sites));
    }
    if let Some(locales) = &config.site_locales {
        write_line("locales", file(locales));
    }
    if let Some(list) = &config.breached_passwords {
        write_line("breached_passwords", file(list));
    }
    write_line("connections", config.site_connections.total.to_string());
    write_line("connections_per_source", config.site_connections.per_source.to_string());
    write_line("drain", seconds(config.drain));
    write_line("raft", String::new());
    write_line("heartbeat_ms", config.timing.heartbeat.as_millis().to_string());
    write_line("election_min_ms", config.timing.election_min.as_millis().to_string());
    write_line("election_max_ms", config.timing.election_max.as_millis().to_string());
    if let Some(engine) = config.engine {
        write_line("storage", String::new());
        write_line("engine", text(&engine.to_string()));
    }
    write_line("log", String::new());
    write_line("format", text(if config.log.format == LogFormat::Json { "json" } else { "text" }));
    write_line("filter", text(&config.log.filter));
    if let Some(log) = &config.log.file {
        write_line("file", file(&log.path));
        write_line("file_mib", (log.max_bytes / MIB).to_string());
        write_line("files_kept", log.max_old_files.to_string());
    }
    if let Some(settings) = &config.otlp {
        otlp::render(settings, &mut write_line);
    }
    if !config.name_servers.is_empty() || config.directory_site.is_some() {
        write_line("directory", String::new());
        write_line("name_servers", toml_array(&config.name_servers));
    }
    if let Some(site) = &config.directory_site {
        write_line("site", text(site.as_str()));
    }
    if let Some(proxy) = &config.proxy {
        write_line("proxy", String::new());
        write_line("url", text(&format!("http://{}", proxy.address)));
        if let Some(account) = &proxy.account {
            write_line("user", text(&account.user));
            write_line("password_file", file(&account.password_file));
        }
        write_line("except", toml_array(&proxy.exceptions));
    }
    commands::render(&config.commands, &mut write_line);
    if let Some(path) = &config.local_storage {
        write_line("legacy", String::new());
        write_line("local_storage", file(path));
    }
    if let Some(directory) = &config.demo_directory {
        write_line("demo", String::new());
        write_line("directory", file(directory));
    }
    if config.drill_clock_offset_ms != 0 {
        write_line("drill", String::new());
        write_line("clock_offset_ms", config.drill_clock_offset_ms.to_string());
    }
    out
}

fn toml_array(items: &[impl ToString]) -> String {
    Value::Array(items.iter().map(|item| item.to_string().into()).collect()).to_string()
}
