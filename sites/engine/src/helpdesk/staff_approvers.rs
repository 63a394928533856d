//! Finds members of staff who can decide a request for approval, and emails them.

use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::error::AppError;
use crate::notify::{self, EmailDraft};
use crate::ports::Ports;
use crate::users;
use crate::users::group_members;
use crate::users::roles::{GroupMember, may_help};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::approval::Approval;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::{EmailId, KeyedHash};
use passquorum_domain::types::language::Language;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// A large helpdesk must not use up the mail server's limits.
const MAX_APPROVERS: usize = 10;
/// How long the operator waits for the directory.
const SEARCH_TIMEOUT: Duration = Duration::from_secs(3);
/// Those of one group from whom they are drawn.
const MAX_MEMBERS: usize = 1_000;
/// All names must fit into the request's details.
const MAX_NAME_CHARS: usize = 64;

pub(super) struct StaffApprover {
    subject: KeyedHash,
    record: UserRecord,
    language: Option<Language>,
    site: Site,
}

impl StaffApprover {
    pub(super) fn name(&self) -> String {
        self.record.display_name.chars().take(MAX_NAME_CHARS).collect()
    }

    /// The email has nothing that the operator typed.
    async fn notify(&self, search: &ApproverSearch) -> Result<(), AppError> {
        let ApproverSearch { context, config, user, .. } = search;
        let ports = &context.app.ports;
        let Some(settings) = &config.general.email else { return Ok(()) };
        let Some(to) = notify::email_address(&self.record) else { return Ok(()) };
        let not_after = ports.now().plus(Approval::PENDING_LIFETIME);
        let values = notify::user_parameters(ports, user, "")
            .with(EmailParameter::Link, &self.page_url(ports))
            .with_time(EmailParameter::Expires, not_after);
        let draft = EmailDraft {
            template: EmailTemplate::ApprovalRequest,
            policy: None,
            language: self.language.as_ref(),
            values: &values,
        };
        let id = EmailId(random_uuid(&*ports.entropy));
        let content = notify::seal_email_with_id(id, ports, settings, to, draft)?;
        let action = Action::QueueMail { id, subject: Some(self.subject), content, not_after };
        ports.commit(context.staff.actor(), action).await.map(drop)
    }

    fn page_url(&self, ports: &Ports) -> String {
        let state = ports.consensus.local_state();
        let base =
            state.instance(ports.consensus.node_id()).map_or("", |node| node.site_url.trim_end_matches('/'));
        let site = if self.site == Site::Admin { "admin" } else { "helpdesk" };
        format!("{base}/{site}/approvals")
    }
}

/// What a search needs of the request. It may outlast that.
#[derive(Clone)]
pub(super) struct ApproverSearch {
    context: OperatorContext,
    config: Arc<RealmConfig>,
    policy: ManagementPolicy,
    user: UserRecord,
    subject: KeyedHash,
}

impl ApproverSearch {
    pub(super) fn new(context: &OperatorContext, user: &PersonStatus) -> Self {
        let (config, policy) = (Arc::clone(&user.config), user.policy.clone());
        Self { context: context.clone(), config, policy, user: user.record.clone(), subject: user.subject }
    }

    /// None if the directory is slow.
    pub(super) async fn find_in_time(&self) -> Option<Vec<StaffApprover>> {
        timeout(SEARCH_TIMEOUT, Box::pin(self.find())).await.ok()
    }

    /// Emails the approvers. If they are not known yet, that follows in the background.
    pub(super) async fn notify(self, found: Option<Vec<StaffApprover>>) {
        match found {
            Some(approvers) => self.notify_all(approvers).await,
            None => drop(passquorum_spawn::spawn(async move { self.notify_all(self.find().await).await })),
        }
    }

    async fn notify_all(&self, approvers: Vec<StaffApprover>) {
        for approver in approvers {
            if let Err(error) = approver.notify(self).await {
                return tracing::warn!(failure = %error, "cannot queue the emails to approvers");
            }
        }
    }

    /// Operators come before administrators. A failing directory shortens the list, and never stops the request.
    async fn find(&self) -> Vec<StaffApprover> {
        let mut found = Vec::new();
        if !self.policy.safeguards.approvers.contains(&ApproverKind::Staff) {
            return found;
        }
        let operators = self.policy.helpdesk.groups.iter().chain(&self.config.helpdesk);
        let administrators = self.config.administrators.iter().filter(|group| group.role.is_full());
        let groups: Vec<_> = operators
            .map(|group| (group.clone(), Site::Helpdesk))
            .chain(administrators.map(|group| (group.members(), Site::Admin)))
            .collect();
        for (scope, site) in groups {
            if found.len() < MAX_APPROVERS
                && let Err(error) = self.add_group(&mut found, &scope, site).await
            {
                tracing::warn!(group = %scope.group, failure = %error, "cannot list the approvers of a group");
            }
        }
        found
    }

    async fn add_group(
        &self,
        found: &mut Vec<StaffApprover>,
        scope: &RoleScope,
        site: Site,
    ) -> Result<(), AppError> {
        let ports = &self.context.app.ports;
        let mut members = group_members::read(ports, scope.connection, &scope.group, MAX_MEMBERS)
            .await?
            .unwrap_or_default();
        // Otherwise the same few members of a large group would get every request.
        if members.len() > MAX_APPROVERS {
            members.sort_by_cached_key(|_| random_uuid(&*ports.entropy));
        }
        for member in members {
            let approver = self.read_approver(&member.user, scope, site).await?;
            let is_new =
                |approver: &StaffApprover| found.iter().all(|other| other.subject != approver.subject);
            found.extend(approver.filter(is_new));
            if found.len() == MAX_APPROVERS {
                break;
            }
        }
        Ok(())
    }

    async fn read_approver(
        &self,
        account: &UserRef,
        scope: &RoleScope,
        site: Site,
    ) -> Result<Option<StaffApprover>, AppError> {
        let ports = &self.context.app.ports;
        let subject = users::subject(ports, account)?;
        if [self.subject, self.context.staff.subject].contains(&subject)
            || ports.consensus.local_state().is_barred_from_approving(subject, ports.now())
        {
            return Ok(None);
        }
        let Some(matches) = users::find_by_ref(ports, &self.config, account).await? else {
            return Ok(None);
        };
        let record = UserRecord::clone(&matches.first.record);
        let member = GroupMember::absent(matches, false);
        let can_approve = !record.status.disabled
            && !record.status.expired
            && member.is_in(std::slice::from_ref(scope)).await?
            && (site == Site::Admin || may_help(&member, true, &self.policy).await?);
        if !can_approve {
            return Ok(None);
        }
        let language = notify::preferred_language(ports, &member.matches.first, None).await?;
        Ok(Some(StaffApprover { subject, record, language, site }))
    }
}
