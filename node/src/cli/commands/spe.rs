//! `spe`: diagnoses what a legacy client at the logon screen would find.

use super::{CliError, CliExitCode, answer, input_file, plain, secret_input};
use crate::cli::args::{DiagnoseArgs, SpeCommand};
use crate::cli::spe::diagnosis::{self, DiagnosisInput, DomainAccess};
use crate::cli::spe::report::DiagnosisReport;
use passquorum_client::settings::{ClientSettings, ClientSettingsError, ProxySettings, ProxySource};
use passquorum_domain::types::time::Timestamp;
use std::time::{SystemTime, UNIX_EPOCH};

pub(super) async fn run(command: SpeCommand) -> Result<CliExitCode, CliError> {
    match command {
        SpeCommand::Diagnose(args) => diagnose(args).await,
    }
}

async fn diagnose(args: DiagnoseArgs) -> Result<CliExitCode, CliError> {
    let json = args.json;
    let authorities = input_file::authorities(&args.authorities)?;
    let settings = settings(&args)?;
    let domain = match args.bind_name {
        Some(account) => Some(DomainAccess {
            servers: args.servers,
            name_servers: args.name_servers,
            account,
            password: secret_input::from(
                &args.password_file,
                "The account's password, then Enter (it is not shown):",
            )?,
        }),
        None => None,
    };
    let since = SystemTime::now().duration_since(UNIX_EPOCH)?;
    let now = Timestamp(u64::try_from(since.as_millis())?);
    let report =
        diagnosis::walk(DiagnosisInput { settings, domain, authorities, max_age: args.max_age, now }).await?;
    print(&report, json)?;
    Ok(if report.is_good() {
        CliExitCode::Success
    } else if report.is_temporary() {
        CliExitCode::Unavailable
    } else {
        CliExitCode::Failed
    })
}

fn print(report: &DiagnosisReport, json: bool) -> Result<(), CliError> {
    if json {
        let line = serde_json::json!({ "good": report.is_good(), "url": report.url, "steps": report.steps });
        return answer(&line.to_string());
    }
    for step in &report.steps {
        // Removes control characters, which could come from the directory or a server. Line breaks are our own.
        let lines = step.to_string().split('\n').map(plain).collect::<Vec<_>>().join("\n");
        answer(&lines)?;
    }
    match (&report.url, report.is_good()) {
        (Some(url), true) => answer(&format!("a client reaches {}", plain(url))),
        (Some(url), false) => {
            answer(&format!("a client reaches {}, but there are problems on the way", plain(url)))
        }
        (None, _) => answer("a client does not reach the site"),
    }
}

fn settings(args: &DiagnoseArgs) -> Result<ClientSettings, CliError> {
    let mut settings = match &args.settings {
        Some(file) => ClientSettings::read_route(&input_file::text(file)?)
            .map_err(|error: ClientSettingsError| CliError::usage(format!("{}: {error}", file.display())))?,
        None => ClientSettings::default(),
    };
    let given = |option: &Option<String>, held: Option<String>| option.clone().or(held);
    settings.url = given(&args.url, settings.url);
    settings.override_url = given(&args.override_url, settings.override_url);
    settings.affinity = given(&args.affinity, settings.affinity);
    settings.attempts = args.attempts.unwrap_or(settings.attempts);
    let place = match (&args.proxy, &args.proxy_script) {
        (Some(server), _) => Some(ProxySource::Server(server.clone())),
        (None, Some(script)) => Some(ProxySource::Script(script.clone())),
        (None, None) => None,
    };
    if let Some(place) = place {
        let held = settings.proxy.take();
        let (bypass, direct_fallback) =
            held.map_or_else(|| (Vec::new(), false), |held| (held.bypass, held.direct_fallback));
        settings.proxy = Some(ProxySettings { place, bypass, direct_fallback });
    }
    Ok(settings)
}
