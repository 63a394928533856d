//! The first policy of a realm: the default workflows, a question list and sensible rules. Administrators can change
//! all of it on the Admin site.

use passquorum_domain::authentication::lockout::LockoutSettings;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::password_rules::{ComplexityRule, LengthRule, PasswordRule};
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::scope::UserScope;
use passquorum_domain::policy::workflow::Workflow;
use passquorum_domain::ports::{Entropy, fresh_uuid};
use passquorum_domain::types::ids::{PolicyId, QuestionId, WorkflowId};

pub fn policy(name: &str, scope: UserScope, entropy: &dyn Entropy) -> ManagementPolicy {
    ManagementPolicy {
        id: PolicyId(fresh_uuid(entropy)),
        name: name.to_owned(),
        scope: vec![scope],
        qa: QaPolicy::proposed(|| QuestionId(fresh_uuid(entropy))),
        lockout: LockoutSettings::DEFAULT,
        notices: passquorum_domain::mail::Notices::default(),
        helpdesk: passquorum_domain::policy::helpdesk::HelpdeskPolicy::default(),
        enforcement: passquorum_domain::policy::enforcement::EnforcementRules::default(),
        password_rules: vec![
            PasswordRule::Length(LengthRule { min: 10, max: 128 }),
            PasswordRule::Complexity(ComplexityRule { min_kinds: 3, forbid_names: true }),
        ],
        workflows: Workflow::defaults(|| WorkflowId(fresh_uuid(entropy))),
    }
}
