//! Reports whether a client uses a proxy, and which. A proxy script is read but not run.

use super::connect::{DiagnosisClient, StageNotes};
use super::report::{DiagnosisReport, DiagnosisStage, Fault};
use crate::host::bounded_file;
use passquorum_client::proxy::{ProxyChoice, ProxyRoute, ProxyScript};
use passquorum_client::settings::ProxySettings;
use passquorum_client::target_url::TargetUrl;
use std::path::Path;

/// The connections that a client tries for a host, in order. If the settings allow none, the result is empty and the
/// report says why.
pub(super) async fn resolve_routes(
    settings: Option<&ProxySettings>,
    target: &TargetUrl,
    client: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> Vec<ProxyChoice> {
    let Some(settings) = settings else { return vec![ProxyChoice::Direct] };
    let mut routes = match settings.route(target) {
        Ok(ProxyRoute::Bypassed) => {
            report.pass(DiagnosisStage::Proxy, None, format!("{} is reached without the proxy", target.host));
            return vec![ProxyChoice::Direct];
        }
        Ok(ProxyRoute::Server(host, port)) => vec![ProxyChoice::Proxy(host, port)],
        Ok(ProxyRoute::Script(script)) => match fetch_script(script, client).await {
            Ok(text) => script_routes(script, &text, report),
            Err(error) => {
                report.fail(DiagnosisStage::Proxy, Some(script), Fault::ProxyScriptUnreadable, error);
                Vec::new()
            }
        },
        Err(error) => {
            report.fail(DiagnosisStage::Proxy, None, Fault::ProxySettingsWrong, error.to_string());
            Vec::new()
        }
    };
    if settings.direct_fallback && !routes.contains(&ProxyChoice::Direct) {
        routes.push(ProxyChoice::Direct);
    }
    routes
}

async fn fetch_script(script: &str, client: &DiagnosisClient) -> Result<String, String> {
    let Some(target) = TargetUrl::parse(script) else {
        let bytes = bounded_file::read(Path::new(script)).map_err(|error| error.to_string())?;
        return passquorum_text::decode_lossy(&bytes).map_err(|error| error.to_string());
    };
    let response = client
        .get(&target, &ProxyChoice::Direct, &mut StageNotes::new())
        .await
        .map_err(|error| error.detail)?;
    if !response.status().is_success() {
        return Err(format!("the server answered {}", response.status()));
    }
    Ok(String::from_utf8_lossy(response.body()).into_owned())
}

fn script_routes(script: &str, text: &str, report: &mut DiagnosisReport) -> Vec<ProxyChoice> {
    let Some(parsed) = ProxyScript::parse(text) else {
        let detail = "the script contains neither PROXY host:port nor DIRECT";
        report.fail(DiagnosisStage::Proxy, Some(script), Fault::ProxyScriptUnreadable, detail);
        return Vec::new();
    };
    let ProxyScript { results, selected } = &parsed;
    if results.iter().all(|result| result == selected) {
        report.pass(DiagnosisStage::Proxy, Some(script), format!("the script can only return {selected:?}"));
    } else {
        let detail = format!(
            "the script can return {}; it is not run here, and {selected:?} is assumed",
            results.iter().map(|result| format!("{result:?}")).collect::<Vec<_>>().join(", ")
        );
        report.warn(DiagnosisStage::Proxy, Some(script), Fault::ProxyScriptAssumed, detail);
    }
    parsed.choices()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn through(host: &str, port: u16) -> ProxyChoice {
        ProxyChoice::Proxy(host.to_owned(), port)
    }

    #[test]
    fn a_script_that_returns_one_thing_is_read_and_any_other_is_assumed() {
        let mut report = DiagnosisReport::default();
        let one = "function FindProxyForURL(url, host) { // \"DIRECT\"\n return \"PROXY p.example:8080; DIRECT\"; }";
        assert_eq!(script_routes("s", one, &mut report), [through("p.example", 8080), ProxyChoice::Direct]);
        assert_eq!(report.steps[0].fault, None);
        let two = "if (isPlainHostName(host)) return 'DIRECT'; /* 'PROXY x:1' */ return 'PROXY q:3128';";
        assert_eq!(script_routes("s", two, &mut report), [through("q", 3128)]);
        assert_eq!(report.steps[1].fault, Some(Fault::ProxyScriptAssumed));
        assert!(script_routes("s", "return x;", &mut report).is_empty());
        assert_eq!(report.steps[2].fault, Some(Fault::ProxyScriptUnreadable));
    }
}
