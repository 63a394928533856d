//! `computer diagnose`: diagnoses what a legacy client at the logon screen would find.

use super::{CliError, CliExitCode, escape_controls, input_file, print_line, secret_input};
use crate::cli::args::DiagnoseArgs;
use crate::cli::spe::diagnosis::{self, DiagnosisInput, DomainAccess};
use crate::cli::spe::report::DiagnosisReport;
use passquorum_client::settings::{ClientSettings, ClientSettingsError, ProxySettings, ProxySource};
use passquorum_domain::types::time::Timestamp;
use std::time::{SystemTime, UNIX_EPOCH};

pub(super) async fn diagnose(args: DiagnoseArgs) -> Result<CliExitCode, CliError> {
    let json = args.json;
    let ca_pem = input_file::read_ca_certificates(&args.authorities)?;
    let settings = client_settings(&args)?;
    let domain = match args.bind_name {
        Some(account) => Some(DomainAccess {
            servers: args.servers,
            name_servers: args.name_servers,
            account,
            password: secret_input::read_from(
                &args.password_file,
                "The account's password, then Enter (it is not shown):",
            )?,
        }),
        None => None,
    };
    let since = SystemTime::now().duration_since(UNIX_EPOCH)?;
    let now = Timestamp(u64::try_from(since.as_millis())?);
    let report =
        diagnosis::diagnose(DiagnosisInput { settings, domain, ca_pem, max_age: args.max_age, now }).await?;
    print_report(&report, json)?;
    Ok(if report.is_ok() {
        CliExitCode::Success
    } else if report.is_temporary() {
        CliExitCode::Unavailable
    } else {
        CliExitCode::Failed
    })
}

fn print_report(report: &DiagnosisReport, json: bool) -> Result<(), CliError> {
    if json {
        let line = serde_json::json!({ "good": report.is_ok(), "url": report.url, "steps": report.steps });
        return print_line(&line.to_string());
    }
    for step in &report.steps {
        // Removes control characters, which could come from the directory or a server. Line breaks are our own.
        let lines = step.to_string().split('\n').map(escape_controls).collect::<Vec<_>>().join("\n");
        print_line(&lines)?;
    }
    match (&report.url, report.is_ok()) {
        (Some(url), true) => print_line(&format!("a client reaches {}", escape_controls(url))),
        (Some(url), false) => print_line(&format!(
            "a client reaches {}, but there are problems on the way",
            escape_controls(url)
        )),
        (None, _) => print_line("a client does not reach the site"),
    }
}

fn client_settings(args: &DiagnoseArgs) -> Result<ClientSettings, CliError> {
    let mut settings = match &args.settings {
        Some(file) => ClientSettings::parse_for_routing(&input_file::read_toml(file, args.text.encoding)?)
            .map_err(|error: ClientSettingsError| CliError::usage(format!("{}: {error}", file.display())))?,
        None => ClientSettings::default(),
    };
    let override_with = |option: &Option<String>, current: Option<String>| option.clone().or(current);
    settings.url = override_with(&args.url, settings.url);
    settings.override_url = override_with(&args.override_url, settings.override_url);
    settings.affinity = override_with(&args.affinity, settings.affinity);
    settings.attempts = args.attempts.unwrap_or(settings.attempts);
    let location = match (&args.proxy, &args.proxy_script) {
        (Some(server), _) => Some(ProxySource::Server(server.clone())),
        (None, Some(script)) => Some(ProxySource::Script(script.clone())),
        (None, None) => None,
    };
    if let Some(location) = location {
        let current = settings.proxy.take();
        let (bypass, direct_fallback) =
            current.map_or_else(|| (Vec::new(), false), |current| (current.bypass, current.direct_fallback));
        settings.proxy = Some(ProxySettings { place: location, bypass, direct_fallback });
    }
    Ok(settings)
}
