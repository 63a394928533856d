//! The domain controllers as the Admin site, `status` and the API show them, and their problems with remedies.

use super::findings::{Finding, FindingCode, Severity};
use crate::state::RealmState;
use crate::state::controllers::{ControllerStatus, DomainStatus, EnforcementStatus};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainControllers {
    /// The alias of the connection.
    pub domain: String,
    #[serde(flatten)]
    pub status: DomainStatus,
}

impl DomainControllers {
    /// The domains that the leader has looked at.
    #[must_use]
    pub fn from_state(state: &RealmState) -> Vec<Self> {
        let with_alias = |(connection, status): (_, &DomainStatus)| {
            let domain = state.config()?.connection(connection)?.alias.clone();
            Some(Self { domain, status: status.clone() })
        };
        state.controllers().filter_map(with_alias).collect()
    }

    pub fn findings(&self) -> impl Iterator<Item = Finding> {
        let publish_errors = self.status.last_error.iter().map(|reason| {
            let message =
                format!("The controllers of {} do not get the current password rules.", self.domain);
            Finding::new(FindingCode::ControllerRules, message, reason).about(&self.domain)
        });
        publish_errors.chain(self.status.controllers.iter().flat_map(controller_findings))
    }
}

fn controller_findings(controller: &ControllerStatus) -> impl Iterator<Item = Finding> {
    let ControllerStatus { name, enforcement, agent_runs, problems } = controller;
    let advice = match enforcement {
        EnforcementStatus::Enforces => None,
        EnforcementStatus::RefusesEverything => Some((
            Severity::Bad,
            "Run passquorum-agent status there. Its rules are unusable and it fails closed, or Samba's check password script names a missing program.",
        )),
        EnforcementStatus::DoesNotEnforce => Some((
            Severity::Warning,
            "Users can set any password there. Install the agent and the filter as docs/controllers.md says, or run passquorum-agent status there.",
        )),
        EnforcementStatus::OldRules => Some((
            Severity::Warning,
            "After a change this lasts until the domain has replicated it. If it lasts longer, run passquorum-agent status there.",
        )),
        EnforcementStatus::NotProved => Some((
            Severity::Note,
            "Its agent reports the current rules. Try a password that they refuse there by hand.",
        )),
    };
    let state = advice.map(|(severity, remedy)| {
        Finding::new(
            FindingCode::ControllerRules,
            format!("The domain controller {name} {enforcement}."),
            remedy,
        )
        .with_severity(severity)
        .about(name)
    });
    let agent = (!agent_runs && *enforcement != EnforcementStatus::DoesNotEnforce).then(|| {
        let message = format!(
            "The agent on {name} does not run, so changes of rules and groups do not reach that controller."
        );
        Finding::new(FindingCode::ControllerRules, message, "Start the service passquorum-agent there.")
            .about(format!("{name}, agent"))
    });
    let problems = problems.iter().enumerate().map(move |(index, problem)| {
        Finding::new(
            FindingCode::ControllerRules,
            format!("The domain controller {name} has a problem."),
            problem,
        )
        .about(format!("{name}, problem {}", index + 1))
    });
    state.into_iter().chain(agent).chain(problems)
}
