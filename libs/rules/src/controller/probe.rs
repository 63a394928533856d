//! The questions by which the leader finds out whether a controller enforces the rules.
//!
//! The leader asks the controller to validate a password for [`PROBE_ACCOUNT`] (`SamrValidatePassword`), which sets nothing.
//! Each of these passwords meets the usual rules of a domain, so a refusal can only come from our filter. The filter
//! loads its rules as for any user, and fails open or closed as for any user. Only then does it answer the question.

use super::published::RulesVersion;

/// The account in the leader's questions. No account can have this name, so no user escapes the rules by it.
pub const PROBE_ACCOUNT: &str = "passquorum?probe";

/// Makes each password long and complex enough for the domain's own rules.
const PASSWORD_PADDING: &str = "Zq7-Xv4_Kw9.Jh2-Yg8_Bn5.Tc3-Rm6_Ld1.Fs0-Wp7_Hx4.";

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProbeKind {
    /// A filter with usable rules accepts this.
    Acceptable,
    /// A filter with usable rules refuses this.
    Unacceptable,
    /// The filter accepts this only if its rules have this version.
    HasVersion(RulesVersion),
    /// The filter accepts this only if its agent runs.
    AgentRuns,
}

impl ProbeKind {
    #[must_use]
    pub fn password(&self) -> String {
        match self {
            Self::Acceptable => format!("{PASSWORD_PADDING}accept"),
            Self::Unacceptable => format!("{PASSWORD_PADDING}refuse"),
            Self::HasVersion(version) => format!("{PASSWORD_PADDING}{version}"),
            Self::AgentRuns => format!("{PASSWORD_PADDING}agent"),
        }
    }
}

/// Whether a validation is one of the questions. Windows passes no account name to a filter when it only validates a password.
#[must_use]
pub fn is_probe(account: &str, password: &str) -> bool {
    account == PROBE_ACCOUNT || account.is_empty() && password.starts_with(PASSWORD_PADDING)
}

/// Whether a filter with usable rules of this version accepts a password for [`PROBE_ACCOUNT`].
pub fn accepts(password: &str, version: &RulesVersion, is_agent_running: impl FnOnce() -> bool) -> bool {
    password == ProbeKind::Acceptable.password()
        || password == ProbeKind::HasVersion(version.clone()).password()
        || password == ProbeKind::AgentRuns.password() && is_agent_running()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_answer_says_one_thing_about_the_controller() {
        let version = |text: &str| serde_json::from_value::<RulesVersion>(text.into()).unwrap();
        let questions = [
            ProbeKind::Acceptable,
            ProbeKind::Unacceptable,
            ProbeKind::HasVersion(version("new")),
            ProbeKind::AgentRuns,
        ];
        let answers = |has: &str, runs| {
            questions.each_ref().map(|question| accepts(&question.password(), &version(has), || runs))
        };
        assert_eq!(answers("new", true), [true, false, true, true]);
        assert_eq!(answers("old", true), [true, false, false, true]);
        assert_eq!(answers("new", false), [true, false, true, false]);
    }
}
