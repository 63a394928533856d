//! One problem of the realm or of a node: what is wrong, what users notice, and what to do.

pub use super::finding_code::{FindingCode, Severity};
pub use super::finding_effect::Effect;

use super::ids::NodeId;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeSet;

const MAX_DIAGNOSTIC_CHARS: usize = 300;
const MAX_TEXT_CHARS: usize = 2000;

/// One problem. Its code, node and subject identify it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    #[serde(default)]
    pub code: FindingCode,
    pub severity: Severity,
    /// The affected node, or `None` for the realm.
    #[serde(default)]
    pub node: Option<NodeId>,
    /// An alias, a server or a file; never a user.
    #[serde(default)]
    pub subject: String,
    /// What is wrong.
    pub what: String,
    /// What users notice.
    #[serde(default)]
    pub impact: String,
    /// What to do.
    pub remedy: String,
    /// The server's own words.
    #[serde(default)]
    pub diagnostic: String,
    /// Set where code and severity do not decide it: read [`Self::effect`]. Only nodes exchange it.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "read_known_effect")]
    pub effect: Option<Effect>,
}

/// An effect of a newer program leaves the decision to the code.
fn read_known_effect<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Effect>, D::Error> {
    Ok(serde_json::from_value(serde_json::Value::deserialize(deserializer)?).ok())
}

impl Finding {
    /// A finding about the realm, with the severity and impact of its code.
    #[must_use]
    pub fn new(code: FindingCode, what: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            code,
            severity: code.severity(),
            node: None,
            subject: String::new(),
            what: what.into(),
            impact: code.impact().to_owned(),
            remedy: remedy.into(),
            diagnostic: String::new(),
            effect: None,
        }
    }

    #[must_use]
    pub fn on(self, node: NodeId) -> Self {
        Self { node: Some(node), ..self }
    }

    #[must_use]
    pub fn about(self, subject: impl Into<String>) -> Self {
        Self { subject: subject.into(), ..self }
    }

    #[must_use]
    pub fn with_severity(self, severity: Severity) -> Self {
        Self { severity, ..self }
    }

    /// Keeps the start of the text, without control characters.
    #[must_use]
    pub fn with_diagnostic(self, text: &str) -> Self {
        let diagnostic: String = sanitize_text(text).chars().take(MAX_DIAGNOSTIC_CHARS).collect();
        Self { diagnostic: diagnostic.trim().to_owned(), ..self }
    }

    #[must_use]
    pub fn with_effect(self, effect: Effect) -> Self {
        Self { effect: Some(effect), ..self }
    }

    #[must_use]
    pub fn in_doubt(self, effect: Effect) -> Self {
        let doubt =
            Self { severity: Severity::Warning, impact: FindingCode::Other.impact().to_owned(), ..self };
        doubt.with_effect(Effect::InDoubt(Box::new(effect)))
    }

    pub fn set_effect(&mut self, effect: Effect) {
        self.effect = Some(effect);
    }

    #[must_use]
    pub fn effect(&self) -> Effect {
        self.effect.clone().unwrap_or_else(|| match (self.code.effect(), self.severity) {
            (effect @ (Effect::NotInService | Effect::StopsWrites), _)
            | (effect @ (Effect::StopsNode | Effect::StopsFactor(_)), Severity::Warning)
            | (effect, Severity::Bad) => effect,
            _ => Effect::None,
        })
    }

    #[must_use]
    pub fn stops_writes(&self) -> bool {
        self.effect() == Effect::StopsWrites
    }

    pub(super) fn key(&self) -> FindingKey {
        (self.code, self.node, self.subject.clone())
    }

    /// Makes the texts safe for a terminal.
    pub(super) fn sanitize(&mut self) {
        for text in
            [&mut self.subject, &mut self.what, &mut self.impact, &mut self.remedy, &mut self.diagnostic]
        {
            *text = sanitize_text(text);
        }
    }
}

pub(super) type FindingKey = (FindingCode, Option<NodeId>, String);

pub(super) fn sanitize_text(text: &str) -> String {
    text.chars().take(MAX_TEXT_CHARS).map(|c| if c.is_control() { ' ' } else { c }).collect()
}

/// Sanitizes the texts and sorts the worst first. Of equal findings it keeps the worst, or else the first.
pub(crate) fn merge_findings(mut findings: Vec<Finding>) -> Vec<Finding> {
    findings.iter_mut().for_each(Finding::sanitize);
    findings.sort_by_key(|finding| (finding.severity, finding.code, finding.node));
    let mut keys = BTreeSet::new();
    findings.retain(|finding| keys.insert(finding.key()));
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_effect_of_a_newer_program_leaves_the_decision_to_the_code() {
        let text =
            r#"{"code":"no-quorum","severity":"bad","what":"a","remedy":"b","effect":{"stops-moon":1}}"#;
        assert_eq!(serde_json::from_str::<Finding>(text).unwrap().effect(), Effect::StopsAll);
    }

    #[test]
    fn a_diagnostic_is_one_short_line() {
        let diagnostic =
            |text: &str| Finding::new(FindingCode::Other, "", "").with_diagnostic(text).diagnostic;
        assert_eq!(diagnostic("data\n52e\0"), "data 52e");
        assert_eq!(diagnostic(&"é".repeat(1000)).chars().count(), MAX_DIAGNOSTIC_CHARS);
    }
}
