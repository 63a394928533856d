//! The tasks of the Self-Service site, and the fields of the form that begins one.

use crate::error::AppError;
use crate::locale::{MessageKey, text};
use crate::run::ConsentPurpose;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::{ApproverKind, Location};
use passquorum_domain::policy::workflow::{Workflow, WorkflowKind};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::WorkflowId;

/// The form fields with the visitor's languages, for emails and for pages. They are form fields because voters of every release can
/// read forms.
pub const LANGUAGE_FIELD: &str = "language";
pub const PAGE_LANGUAGE_FIELD: &str = "page-language";

/// The field with the chosen domain.
pub const DOMAIN_FIELD: &str = "domain";
/// The field with the domain controller that the visitor's computer uses.
pub const CONTROLLER_FIELD: &str = "dc";
/// The field with the user whom the visitor chose from a search.
pub const PERSON_FIELD: &str = "person";

/// The task that a visitor wants to start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestedTask {
    Kind(WorkflowKind),
    /// A workflow that an administrator defined.
    Custom(WorkflowId),
}

impl RequestedTask {
    /// Finds a task by its name in URLs.
    pub fn from_slug(name: &str) -> Option<Self> {
        let built_in = TASK_SLUGS.iter().find(|(_, slug)| *slug == name).map(|(kind, _)| Self::Kind(*kind));
        built_in.or_else(|| name.parse().ok().map(Self::Custom))
    }

    /// Whether the task is offered, but to no user at this location.
    pub fn is_closed_to_all(self, config: &RealmConfig, location: Location) -> bool {
        let serving = config.policies.iter().filter(|policy| policy.has_allowed_scope());
        let mut offers = serving.filter_map(|policy| Some((policy, self.find_workflow(policy)?))).peekable();
        offers.peek().is_some() && !offers.any(|(policy, workflow)| policy.is_open(workflow, location))
    }

    /// The workflow of a policy for this task.
    pub fn find_workflow(self, policy: &ManagementPolicy) -> Option<&Workflow> {
        match self {
            Self::Kind(kind) => policy.workflow(kind),
            Self::Custom(id) => policy.custom_workflow(id),
        }
    }
}

/// What a manager does for another user. It begins as their own reset does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ManagerTask {
    Approve,
    Vouch,
}

impl ManagerTask {
    pub const ALL: [Self; 2] = [Self::Approve, Self::Vouch];

    /// Its name in the URL and the API, and the field that starts its run.
    #[must_use]
    pub fn slug(self) -> &'static str {
        match self {
            Self::Approve => "approve",
            Self::Vouch => "vouch",
        }
    }

    /// The address holds no secret and names no user.
    #[must_use]
    pub fn path(self) -> String {
        format!("/self-service/start/{}", self.slug())
    }

    #[must_use]
    pub fn title(self) -> MessageKey {
        match self {
            Self::Approve => MessageKey("approvals"),
            Self::Vouch => MessageKey("vouch-title"),
        }
    }

    pub(super) fn purpose(self) -> ConsentPurpose {
        match self {
            Self::Approve => ConsentPurpose::Approval,
            Self::Vouch => ConsentPurpose::Vouching,
        }
    }

    /// Fails unless some policy has it.
    pub fn require_offer(self, config: &RealmConfig) -> Result<(), AppError> {
        let is_offered = match self {
            Self::Approve => config
                .policies
                .iter()
                .any(|policy| policy.safeguards.approvers.contains(&ApproverKind::Manager)),
            Self::Vouch => config.offers_vouching(),
        };
        if is_offered {
            Ok(())
        } else {
            Err(AppError::new(ErrorCode::NotFound).with_message(text::TASK_NOT_OFFERED))
        }
    }
}

/// The first policy that offers the task. Its texts are shown before the user is known.
pub fn find_offering_policy(
    config: &RealmConfig,
    task: RequestedTask,
) -> Result<(&ManagementPolicy, &Workflow), AppError> {
    // Policies without a scope come last. They serve no user, so they would reveal that a name is unknown.
    let (serving, idle): (Vec<_>, Vec<_>) =
        config.policies.iter().partition(|policy| policy.has_allowed_scope());
    serving
        .into_iter()
        .chain(idle)
        .find_map(|policy| task.find_workflow(policy).map(|workflow| (policy, workflow)))
        .ok_or_else(|| AppError::new(ErrorCode::NotFound).with_message(text::TASK_NOT_OFFERED))
}

/// The tasks with their names in URLs. The most needed come first.
pub const TASK_SLUGS: [(WorkflowKind, &str); 7] = [
    (WorkflowKind::ForgotPassword, "forgot-password"),
    (WorkflowKind::UnlockAccount, "unlock-account"),
    (WorkflowKind::ManagePasswords, "change-password"),
    (WorkflowKind::Register, "register"),
    (WorkflowKind::ManageProfile, "manage-profile"),
    (WorkflowKind::UsePasscode, "use-passcode"),
    (WorkflowKind::Notifications, "my-notifications"),
];
