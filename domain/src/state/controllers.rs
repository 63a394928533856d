//! Whether the domain controllers enforce the password rules. The leader finds out and commits each change, so every
//! node shows the same.

use crate::directory::DistinguishedName;
use crate::state::RealmState;
use crate::state::ca_rotation::SealedCa;
use crate::types::time::Timestamp;
use passquorum_rules::controller::published::RulesVersion;
use passquorum_rules::controller::report::{self, AgentReport};
use serde::{Deserialize, Serialize};
use std::fmt;

impl RealmState {
    /// The CA whose key signs the password rules: the oldest one that was not stolen. An agent knows one key, and cannot
    /// learn another by itself.
    #[must_use]
    pub fn rules_ca(&self) -> Option<SealedCa> {
        let former = self.former_cas().iter().find_map(|ca| Some((&ca.certificate, ca.key.as_ref()?)));
        let current = self.realm().map(|realm| (&realm.authority, &realm.authority_key));
        former
            .or(current)
            .map(|(certificate, key)| SealedCa { certificate: certificate.clone(), key: key.clone() })
    }
}

/// The controllers of one domain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainStatus {
    /// The object that holds the rules.
    pub container: DistinguishedName,
    /// The rules that the leader wrote last.
    pub version: Option<RulesVersion>,
    /// When the leader signed them.
    pub issued: Option<Timestamp>,
    /// Why the leader cannot write the present rules, or cannot list the controllers.
    #[serde(rename = "trouble")]
    pub last_error: Option<String>,
    pub controllers: Vec<ControllerStatus>,
}

impl DomainStatus {
    /// The status before the leader's first look.
    #[must_use]
    pub fn unknown(container: DistinguishedName) -> Self {
        Self { container, version: None, issued: None, last_error: None, controllers: Vec::new() }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ControllerStatus {
    /// Its DNS name.
    pub name: String,
    pub enforcement: EnforcementStatus,
    pub agent_runs: bool,
    /// What its agent reports, and why there is no proof.
    pub problems: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EnforcementStatus {
    /// It refused a password by the present rules and accepted another.
    Enforces,
    OldRules,
    DoesNotEnforce,
    RefusesEverything,
    /// Its agent reports the current rules, but the controller gave no proof.
    NotProved,
}

impl EnforcementStatus {
    pub const ALL: [Self; 5] =
        [Self::Enforces, Self::OldRules, Self::DoesNotEnforce, Self::RefusesEverything, Self::NotProved];

    /// Its name in metrics and in the API.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Enforces => "enforces",
            Self::OldRules => "old-rules",
            Self::DoesNotEnforce => "does-not-enforce",
            Self::RefusesEverything => "refuses-everything",
            Self::NotProved => "not-proved",
        }
    }
}

impl fmt::Display for EnforcementStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Enforces => "enforces the password rules",
            Self::OldRules => "runs old password rules",
            Self::DoesNotEnforce => "does not enforce the password rules",
            Self::RefusesEverything => "refuses every password",
            Self::NotProved => "gives no proof that it enforces the password rules",
        })
    }
}

/// What the leader has learned about a writable controller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControllerObservation {
    pub name: String,
    pub report: Option<AgentReport>,
    /// Its answers to the probe, or why there are none. `None` if the leader is not to ask.
    pub probe: Option<Result<ProbeResults, String>>,
}

/// Which passwords of the probe a controller accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ProbeResults {
    pub acceptable: bool,
    pub unacceptable: bool,
    pub has_version: bool,
    pub agent_runs: bool,
}

/// The most problems of one controller, and the most characters of one. An agent's text goes into the log.
const MAX_PROBLEMS: usize = 5;
const MAX_PROBLEM_LEN: usize = 400;

impl ControllerObservation {
    /// The controller's own answers count first. The report counts only where they prove nothing.
    #[must_use]
    pub fn into_status(self, current: &RulesVersion, now: Timestamp) -> ControllerStatus {
        let report = self.report.as_ref();
        let probe = self.probe.clone().and_then(Result::ok);
        let proof = probe.filter(|probe| probe.acceptable && !probe.unacceptable);
        let reported = report
            .filter(|report| report.filter_is_active != Some(false))
            .and_then(|report| report.version.as_ref());
        let enforcement = match (probe, proof, reported) {
            (_, Some(ProbeResults { has_version: true, .. }), _) => EnforcementStatus::Enforces,
            (_, Some(_), _) => EnforcementStatus::OldRules,
            (Some(ProbeResults { acceptable: false, .. }), ..) => EnforcementStatus::RefusesEverything,
            // Samba is known to ask its check when it validates a password. For Windows that is open.
            (Some(_), ..) if report.is_some_and(|report| report.is_samba) => {
                EnforcementStatus::DoesNotEnforce
            }
            (.., None) => EnforcementStatus::DoesNotEnforce,
            (.., Some(version)) if version != current => EnforcementStatus::OldRules,
            (.., Some(_)) => EnforcementStatus::NotProved,
        };
        let is_recent = |report: &AgentReport| {
            (now.0 / 1000).saturating_sub(report.written) < 2 * report::REPORT_INTERVAL.as_secs()
        };
        let reports_running = || report.is_some_and(|report| report.runs && is_recent(report));
        let agent_runs = proof.map_or_else(reports_running, |proof| proof.agent_runs);
        let probe_error = self.probe.and_then(Result::err);
        let problems = probe_error.iter().chain(report.into_iter().flat_map(|report| &report.problems));
        let sanitize =
            |problem: &String| problem.chars().filter(|c| !c.is_control()).take(MAX_PROBLEM_LEN).collect();
        let problems = problems.take(MAX_PROBLEMS).map(sanitize).collect();
        ControllerStatus { name: self.name, enforcement, agent_runs, problems }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn version(text: &str) -> RulesVersion {
        serde_json::from_value(text.into()).unwrap()
    }

    fn report(has: Option<&str>, filter_is_active: Option<bool>) -> Option<AgentReport> {
        let release = String::new();
        let problems = Vec::new();
        Some(AgentReport {
            release,
            written: 0,
            runs: true,
            is_samba: false,
            version: has.map(version),
            filter_is_active,
            problems,
        })
    }

    fn into_status(
        is_samba: bool,
        report: Option<AgentReport>,
        accepted: Option<[bool; 4]>,
        hours: u64,
    ) -> (EnforcementStatus, bool) {
        let probe = accepted.map(|[acceptable, unacceptable, has_version, agent_runs]| ProbeResults {
            acceptable,
            unacceptable,
            has_version,
            agent_runs,
        });
        let probe = Some(probe.ok_or_else(|| "no answer".to_owned()));
        let report = report.map(|report| AgentReport { is_samba, ..report });
        let sighting = ControllerObservation { name: "dc".into(), report, probe };
        let status = sighting.into_status(&version("new"), Timestamp(hours * 3_600_000));
        (status.enforcement, status.agent_runs)
    }

    #[test]
    fn a_controllers_answers_count_more_than_its_agents_report() {
        let by = |accepted| into_status(true, report(Some("new"), Some(true)), Some(accepted), 0);
        assert_eq!(by([true, false, true, true]), (EnforcementStatus::Enforces, true));
        assert_eq!(by([true, false, true, false]), (EnforcementStatus::Enforces, false));
        assert_eq!(by([true, false, false, true]).0, EnforcementStatus::OldRules);
        assert_eq!(by([true; 4]).0, EnforcementStatus::DoesNotEnforce);
        assert_eq!(by([false; 4]).0, EnforcementStatus::RefusesEverything);
    }

    #[test]
    fn a_windows_controller_that_accepts_everything_and_a_silent_one_are_judged_by_their_reports() {
        for (is_samba, accepted) in [(false, Some([true; 4])), (true, None)] {
            let by = |report, hours| into_status(is_samba, report, accepted, hours);
            assert_eq!(by(report(Some("new"), None), 1), (EnforcementStatus::NotProved, true));
            assert_eq!(by(report(Some("new"), None), 2), (EnforcementStatus::NotProved, false));
            assert_eq!(by(report(Some("old"), None), 0).0, EnforcementStatus::OldRules);
            for without in [None, report(None, None), report(Some("new"), Some(false))] {
                assert_eq!(by(without, 0).0, EnforcementStatus::DoesNotEnforce);
            }
        }
    }
}
