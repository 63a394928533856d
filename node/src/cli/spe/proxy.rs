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
pub(super) async fn ways(
    settings: Option<&ProxySettings>,
    target: &TargetUrl,
    net: &DiagnosisClient,
    report: &mut DiagnosisReport,
) -> Vec<ProxyChoice> {
    let Some(settings) = settings else { return vec![ProxyChoice::Direct] };
    let mut ways = match settings.route(target) {
        Ok(ProxyRoute::Bypassed) => {
            report.good(DiagnosisStage::Proxy, None, format!("{} is reached without the proxy", target.host));
            return vec![ProxyChoice::Direct];
        }
        Ok(ProxyRoute::Server(host, port)) => vec![ProxyChoice::Proxy(host, port)],
        Ok(ProxyRoute::Script(script)) => match read(script, net).await {
            Ok(text) => of_script(script, &text, report),
            Err(why) => {
                report.wrong(DiagnosisStage::Proxy, Some(script), Fault::ProxyScriptUnreadable, why);
                Vec::new()
            }
        },
        Err(why) => {
            report.wrong(DiagnosisStage::Proxy, None, Fault::ProxySettingsWrong, why.to_string());
            Vec::new()
        }
    };
    if settings.direct_fallback && !ways.contains(&ProxyChoice::Direct) {
        ways.push(ProxyChoice::Direct);
    }
    ways
}

async fn read(script: &str, net: &DiagnosisClient) -> Result<String, String> {
    let Some(target) = TargetUrl::parse(script) else {
        let saved = bounded_file::read(Path::new(script)).map_err(|error| error.to_string())?;
        return passquorum_text::decode(&saved).map(|decoded| decoded.text).map_err(|why| why.to_string());
    };
    let answer = net
        .get(&target, &ProxyChoice::Direct, &mut StageNotes::new())
        .await
        .map_err(|problem| problem.saw)?;
    if !answer.status().is_success() {
        return Err(format!("the server answered {}", answer.status()));
    }
    Ok(String::from_utf8_lossy(answer.body()).into_owned())
}

fn of_script(script: &str, text: &str, report: &mut DiagnosisReport) -> Vec<ProxyChoice> {
    let Some(read) = ProxyScript::read(text) else {
        let saw = "the script contains neither PROXY host:port nor DIRECT";
        report.wrong(DiagnosisStage::Proxy, Some(script), Fault::ProxyScriptUnreadable, saw);
        return Vec::new();
    };
    let ProxyScript { results, taken } = &read;
    if results.iter().all(|result| result == taken) {
        report.good(DiagnosisStage::Proxy, Some(script), format!("the script can only return {taken:?}"));
    } else {
        let saw = format!(
            "the script can return {}; it is not run here, and {taken:?} is assumed",
            results.iter().map(|result| format!("{result:?}")).collect::<Vec<_>>().join(", ")
        );
        report.doubtful(DiagnosisStage::Proxy, Some(script), Fault::ProxyScriptAssumed, saw);
    }
    read.ways()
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
        assert_eq!(of_script("s", one, &mut report), [through("p.example", 8080), ProxyChoice::Direct]);
        assert_eq!(report.steps[0].fault, None);
        let two = "if (isPlainHostName(host)) return 'DIRECT'; /* 'PROXY x:1' */ return 'PROXY q:3128';";
        assert_eq!(of_script("s", two, &mut report), [through("q", 3128)]);
        assert_eq!(report.steps[1].fault, Some(Fault::ProxyScriptAssumed));
        assert!(of_script("s", "return x;", &mut report).is_empty());
        assert_eq!(report.steps[2].fault, Some(Fault::ProxyScriptUnreadable));
    }
}
