//! Reads and writes `[otlp]` of `node.toml`: the collector that also receives the log and traces.

use super::{ConfigReader, parse_absolute_path, parse_value};
use crate::config::{CollectorUrl, OtlpSettings, OtlpSignals};
use toml::Value;

const KEY_PREFIX: &str = "otlp.";
const SIGNALS_HINT: &str = "use logs, traces or both";

impl ConfigReader {
    pub(super) fn read_otlp(&mut self) -> Option<OtlpSettings> {
        let has_section = self.values.keys().any(|key| key.starts_with(KEY_PREFIX));
        let is_plain_http = self
            .values
            .get("otlp.endpoint")
            .and_then(Value::as_str)
            .is_some_and(|url| url.to_ascii_lowercase().starts_with("http:"));
        let has_send_key = self.values.contains_key("otlp.send");
        let ca = self.read_optional("otlp.ca", parse_absolute_path);
        if ca.is_some() && is_plain_http {
            self.add_problem("otlp.ca", "http checks no certificate; use https in otlp.endpoint".to_owned());
        }
        let headers = self.read_optional("otlp.headers", parse_absolute_path);
        let entries = self.read_list("otlp.send", |text| match text {
            "logs" => Ok(OtlpSignals { logs: true, traces: false }),
            "traces" => Ok(OtlpSignals { logs: false, traces: true }),
            _ => Err(SIGNALS_HINT.to_owned()),
        });
        let merge = |left: OtlpSignals, right: OtlpSignals| OtlpSignals {
            logs: left.logs || right.logs,
            traces: left.traces || right.traces,
        };
        let signals = match entries.into_iter().reduce(merge) {
            Some(signals) => signals,
            None => {
                if has_send_key && !self.problems.iter().any(|problem| problem.key == "otlp.send") {
                    self.add_problem("otlp.send", SIGNALS_HINT.to_owned());
                }
                OtlpSignals::default()
            }
        };
        if !has_section {
            return None;
        }
        let endpoint = self.read_required("otlp.endpoint", parse_value::<CollectorUrl>)?;
        if headers.is_some() && !endpoint.is_confidential() {
            self.add_problem(
                "otlp.headers",
                "they would be sent unencrypted; use https in otlp.endpoint".to_owned(),
            );
        }
        Some(OtlpSettings { endpoint, ca, headers, signals })
    }
}

pub(super) fn render(settings: &OtlpSettings, write_line: &mut impl FnMut(&str, String)) {
    let text = |text: &str| Value::String(text.to_owned()).to_string();
    write_line("otlp", String::new());
    write_line("endpoint", text(settings.endpoint.as_str()));
    for (key, file) in [("ca", &settings.ca), ("headers", &settings.headers)] {
        if let Some(file) = file {
            write_line(key, text(&file.to_string_lossy()));
        }
    }
    let OtlpSignals { logs, traces } = settings.signals;
    let names = [("logs", logs), ("traces", traces)].into_iter().filter(|(_, sent)| *sent);
    let names: Vec<_> = names.map(|(name, _)| text(name)).collect();
    write_line("send", format!("[{}]", names.join(", ")));
}

#[cfg(test)]
pub(super) fn sample() -> OtlpSettings {
    OtlpSettings {
        endpoint: "https://collector.example:4318/otlp".parse().unwrap(),
        ca: Some("/ca.pem".into()),
        headers: Some("/headers".into()),
        signals: OtlpSignals { logs: false, traces: true },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The settings of a section, or the keys with problems.
    fn read(text: &str) -> Result<Option<OtlpSettings>, Vec<String>> {
        let mut reader = ConfigReader::new(text.parse().unwrap());
        let settings = reader.read_otlp();
        let problems = reader.finish();
        if problems.is_empty() {
            Ok(settings)
        } else {
            Err(problems.into_iter().map(|left| left.key).collect())
        }
    }

    #[test]
    fn endpoint_enables_both_logs_and_traces() {
        assert_eq!(read(""), Ok(None));
        let settings = read("[otlp]\nendpoint = 'http://collector:4318'").unwrap().unwrap();
        assert_eq!(settings.signals, OtlpSignals { logs: true, traces: true });
        assert_eq!((settings.ca, settings.headers), (None, None));
    }

    #[test]
    fn invalid_settings_are_reported_by_key() {
        for (text, keys) in [
            ("send = ['logs']", vec!["otlp.endpoint"]),
            ("endpoint = 'https://user:secret@collector'", vec!["otlp.endpoint"]),
            ("endpoint = 'https://collector'\nsend = []", vec!["otlp.send"]),
            ("endpoint = 'https://collector'\nsend = ['logs', 'metrics']", vec!["otlp.send"]),
            ("endpoint = 'http://collector'\nca = '/ca.pem'", vec!["otlp.ca"]),
            ("endpoint = 'HTTP://collector'\nheaders = '/headers'", vec!["otlp.headers"]),
            ("headers = 'here'\nsend = 'logs'", vec!["otlp.headers", "otlp.send", "otlp.endpoint"]),
        ] {
            let found = read(&format!("[otlp]\n{text}")).unwrap_err();
            assert_eq!(found, keys, "{text}");
        }
    }
}
