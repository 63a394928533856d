//! Reports whether a client uses a proxy, and which. A proxy script is read but not run.

use super::connect::{Net, Notes};
use super::report::{DiagnosisReport, Fault, Stage};
use crate::host::bounded_file;
use passquorum_client::proxy::{Route, Script, Way};
use passquorum_client::settings::ProxySettings;
use passquorum_client::target::Target;
use std::path::Path;

/// The connections that a client tries for a host, in order. If the settings allow none, the result is empty and the
/// report says why.
pub(super) async fn ways(
    settings: Option<&ProxySettings>,
    target: &Target,
    net: &Net,
    report: &mut DiagnosisReport,
) -> Vec<Way> {
    let Some(settings) = settings else { return vec![Way::Direct] };
    let mut ways = match settings.route(target) {
        Ok(Route::Bypassed) => {
            report.good(Stage::Proxy, None, format!("{} is reached without the proxy", target.host));
            return vec![Way::Direct];
        }
        Ok(Route::Server(host, port)) => vec![Way::Through(host, port)],
        Ok(Route::Script(script)) => match read(script, net).await {
            Ok(text) => of_script(script, &text, report),
            Err(why) => {
                report.wrong(Stage::Proxy, Some(script), Fault::ProxyScriptUnreadable, why);
                Vec::new()
            }
        },
        Err(why) => {
            report.wrong(Stage::Proxy, None, Fault::ProxySettingsWrong, why.to_string());
            Vec::new()
        }
    };
    if settings.direct_fallback && !ways.contains(&Way::Direct) {
        ways.push(Way::Direct);
    }
    ways
}

async fn read(script: &str, net: &Net) -> Result<String, String> {
    let Some(target) = Target::parse(script) else {
        let saved = bounded_file::read(Path::new(script)).map_err(|error| error.to_string())?;
        return passquorum_text::decode(&saved).map(|decoded| decoded.text).map_err(|why| why.to_string());
    };
    let answer = net.get(&target, &Way::Direct, &mut Notes::new()).await.map_err(|problem| problem.saw)?;
    if !answer.status().is_success() {
        return Err(format!("the server answered {}", answer.status()));
    }
    Ok(String::from_utf8_lossy(answer.body()).into_owned())
}

fn of_script(script: &str, text: &str, report: &mut DiagnosisReport) -> Vec<Way> {
    let Some(read) = Script::read(text) else {
        let saw = "the script contains neither PROXY host:port nor DIRECT";
        report.wrong(Stage::Proxy, Some(script), Fault::ProxyScriptUnreadable, saw);
        return Vec::new();
    };
    let Script { results, taken } = &read;
    if results.iter().all(|result| result == taken) {
        report.good(Stage::Proxy, Some(script), format!("the script can only return {taken:?}"));
    } else {
        let saw = format!(
            "the script can return {}; it is not run here, and {taken:?} is assumed",
            results.iter().map(|result| format!("{result:?}")).collect::<Vec<_>>().join(", ")
        );
        report.doubtful(Stage::Proxy, Some(script), Fault::ProxyScriptAssumed, saw);
    }
    read.ways()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn through(host: &str, port: u16) -> Way {
        Way::Through(host.to_owned(), port)
    }

    #[test]
    fn a_script_that_returns_one_thing_is_read_and_any_other_is_assumed() {
        let mut report = DiagnosisReport::default();
        let one = "function FindProxyForURL(url, host) { // \"DIRECT\"\n return \"PROXY p.example:8080; DIRECT\"; }";
        assert_eq!(of_script("s", one, &mut report), [through("p.example", 8080), Way::Direct]);
        assert_eq!(report.steps[0].fault, None);
        let two = "if (isPlainHostName(host)) return 'DIRECT'; /* 'PROXY x:1' */ return 'PROXY q:3128';";
        assert_eq!(of_script("s", two, &mut report), [through("q", 3128)]);
        assert_eq!(report.steps[1].fault, Some(Fault::ProxyScriptAssumed));
        assert!(of_script("s", "return x;", &mut report).is_empty());
        assert_eq!(report.steps[2].fault, Some(Fault::ProxyScriptUnreadable));
    }
}
