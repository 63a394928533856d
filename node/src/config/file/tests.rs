//! Tests of reading and writing `node.toml`.

use super::*;
use crate::config::{OutgoingProxy, ProxyAccount};

fn full() -> NodeConfig {
    let mut config = NodeConfig::new(
        DataDir::new(Path::new("data")),
        "one \"quoted\"".to_owned(),
        "127.0.0.1:7400".parse().unwrap(),
        "127.0.0.1:8443".parse().unwrap(),
        None,
    );
    config.cluster_listen = Some("0.0.0.0:7400".parse().unwrap());
    config.site_certificate = Some(SiteCertificate {
        certificate: "/c".into(),
        key: "/k".into(),
        key_password_file: Some("/p".into()),
    });
    config.trusted_proxies = vec!["10.0.0.1".parse().unwrap()];
    config.plain_address = Some("10.0.0.11:8080".parse().unwrap());
    config.proxy_protocol_from = vec!["10.0.1.0/24".parse().unwrap()];
    config.served_sites = vec![ServedSite::Helpdesk];
    config.proxy = Some(OutgoingProxy {
        address: "proxy.example:3128".parse().unwrap(),
        account: Some(ProxyAccount { user: "CORP\\svc".to_owned(), password_file: "/p".into() }),
        exceptions: vec!["corp.example".parse().unwrap(), "10.0.0.0/8".parse().unwrap()],
    });
    config.site_locales = Some("/locales".into());
    config.breached_passwords = Some("/breached".into());
    config.site_connections = SiteConnectionLimits { total: 100, per_source: 10 };
    config.engine = "Sled".parse().ok();
    config.drain = Duration::from_secs(5);
    config.voters = VoterPolicy {
        stabilisation: Duration::ZERO,
        dead_voter_after: Some(DAYS_90),
        dead_learner_after: Some(MINUTE),
        min_voters: 5,
    };
    config.log.format = LogFormat::Json;
    config.log.file = Some(LogFileSettings { path: "/log".into(), max_bytes: 3 * MIB, max_old_files: 7 });
    config.otlp = Some(otlp::sample());
    config.name_servers = vec!["10.0.0.10:53".parse().unwrap(), "[::1]:5353".parse().unwrap()];
    config.directory_site = Some(AdSite::parse("Berlin").unwrap());
    config.commands = commands::sample();
    config.local_storage = Some("/Local.storage".into());
    config.demo_directory = Some("/demo.json".into());
    config.drill_clock_offset_ms = -90_000;
    config
}

#[test]
fn settings_read_back_as_they_were_written() {
    let table = render(&full()).parse::<toml::Table>().unwrap();
    assert_eq!(parse(full().data, table), Ok(full()));
}

#[test]
fn every_setting_stands_on_the_page_about_them() {
    const PAGE: &str = include_str!("../../../../docs/configuration.md");
    let settings = ConfigReader::new(render(&full()).parse().unwrap()).values.into_keys();
    let named = settings.filter(|key| !key.starts_with("commands."));
    let missing: Vec<_> = named.filter(|key| !PAGE.contains(&format!("`{key}`"))).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn numbers_may_be_in_quotation_marks_and_words_have_no_case() {
    let quoted = |line: &str| match line.split_once(" = ") {
        Some((key, number)) if number.parse::<i64>().is_ok() => format!("{key} = \"{number}\"\n"),
        _ => format!("{line}\n"),
    };
    let typed: String = render(&full()).lines().map(quoted).collect();
    let typed = typed.replace("\"json\"", "\"JSON\"");
    assert_ne!(typed, render(&full()));
    assert_eq!(parse(full().data, typed.parse().unwrap()), Ok(full()));
}

#[test]
fn a_file_that_is_no_text_is_no_missing_node() {
    let folder = tempfile::tempdir().unwrap();
    let data = DataDir::new(folder.path());
    assert!(load(&data).unwrap_err().to_string().contains("create a node"));
    std::fs::write(data.config_file(), b"PK\x03\x04\0").unwrap();
    let error = load(&data).unwrap_err().to_string();
    assert!(error.contains("NUL") && !error.contains("create a node"), "{error}");
}

#[test]
fn every_problem_is_named_at_once_with_its_key() {
    let text = "nmae = 'x'\n[cluster]\naddress = 'host'\ndead_voter_after = '30s'\ndead_learner_after = 7\n\
                    stabilisation = 'x'\nfewest_voters = 2\n[site]\naddress = 5\nurl = 'http://x'\nkey = '/k'\n\
                    trusted_proxies = ['x']\nlocales = 'x'\nbreached_passwords = 1\nconnections = 0\nconnections_per_source = 5000\ndrain = '2m'\n\
                    plain_address = 'h:80'\nserves = ['all']\n[proxy]\nurl = 'http://u:p@h:1'\nuser = 'u'\n\
                    [raft]\nheartbeat_ms = 1\nelection_min_ms = 20\n[log]\nformat = 'xml'\nfile = 'log'\nfile_mib = 0\n\
                    [otlp]\nendpoint = 'grpc://x'\nca = 'ca.pem'\nheaders = 7\nsend = ['metrics']\nurl = 'x'\n";
    let problems = parse(full().data, text.parse().unwrap()).unwrap_err();
    let keys: Vec<_> = problems.iter().map(|problem| problem.key.as_str()).collect();
    for key in [
        "name",
        "nmae",
        "cluster.address",
        "cluster.dead_voter_after",
        "cluster.dead_learner_after",
        "cluster.stabilisation",
        "cluster.fewest_voters",
        "site.address",
        "site.url",
        "site.certificate",
        "site.trusted_proxies",
        "site.locales",
        "site.breached_passwords",
        "site.connections",
        "site.connections_per_source",
        "site.drain",
        "site.plain_address",
        "site.serves",
        "proxy.url",
        "proxy.user",
        "raft.heartbeat_ms",
        "raft.election_min_ms",
        "log.format",
        "log.file",
        "log.file_mib",
        "otlp.endpoint",
        "otlp.ca",
        "otlp.headers",
        "otlp.send",
        "otlp.url",
    ] {
        assert!(keys.contains(&key), "{key} not in {keys:?}");
    }
}
