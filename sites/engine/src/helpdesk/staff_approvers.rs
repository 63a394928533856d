//! Finds members of staff who can decide a request for approval, and emails them.

use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::error::AppError;
use crate::notify::{self, EmailDraft};
use crate::ports::Ports;
use crate::users;
use crate::users::roles::{GroupMember, may_help};
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::safeguards::ApproverKind;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::ports::{UserFilter, random_uuid};
use passquorum_domain::state::approval::Approval;
use passquorum_domain::state::audit::Site;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::{EmailId, KeyedHash};
use passquorum_domain::types::language::Language;
use std::time::Duration;
use tokio::time::timeout;

/// A large helpdesk must not use up the mail server's limits.
const MAX_APPROVERS: usize = 10;
/// How long the operator waits for the directory.
const SEARCH_TIMEOUT: Duration = Duration::from_secs(3);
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
    pub(super) async fn notify(
        &self,
        context: &OperatorContext,
        user: &PersonStatus,
    ) -> Result<(), AppError> {
        let ports = &context.app.ports;
        let Some(settings) = &user.config.general.email else { return Ok(()) };
        let Some(to) = notify::email_address(&self.record) else { return Ok(()) };
        let not_after = ports.now().plus(Approval::PENDING_LIFETIME);
        let values = notify::user_parameters(ports, &user.record, "")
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

/// Operators come before administrators. A failing directory shortens the list, and never stops the request.
pub(super) async fn find(context: &OperatorContext, user: &PersonStatus) -> Vec<StaffApprover> {
    if !user.policy.safeguards.approvers.contains(&ApproverKind::Staff) {
        return Vec::new();
    }
    let mut search = ApproverSearch { context, user, found: Vec::new() };
    if timeout(SEARCH_TIMEOUT, Box::pin(search.add_all())).await.is_err() {
        tracing::warn!("some approvers get no email: the directory did not list them in time");
    }
    search.found
}

fn approver_groups(user: &PersonStatus) -> Vec<(RoleScope, Site)> {
    let operators = user.policy.helpdesk.groups.iter().chain(&user.config.helpdesk);
    let administrators = user.config.administrators.iter().filter(|group| group.role.is_full());
    operators
        .map(|group| (group.clone(), Site::Helpdesk))
        .chain(administrators.map(|group| (group.members(), Site::Admin)))
        .collect()
}

struct ApproverSearch<'a> {
    context: &'a OperatorContext,
    user: &'a PersonStatus,
    found: Vec<StaffApprover>,
}

impl ApproverSearch<'_> {
    async fn add_all(&mut self) {
        for (scope, site) in approver_groups(self.user) {
            if self.found.len() < MAX_APPROVERS
                && let Err(error) = self.add_group(&scope, site).await
            {
                tracing::warn!(group = %scope.group, failure = %error, "cannot list the approvers of a group");
            }
        }
    }

    async fn add_group(&mut self, scope: &RoleScope, site: Site) -> Result<(), AppError> {
        let ports = &self.context.app.ports;
        let directory = ports.directories.open(scope.connection).await?;
        let known = ports.consensus.local_state().known_objects(scope.connection);
        let mut names =
            users::objects::present_names(&known, &*directory, std::slice::from_ref(&scope.group)).await?;
        let Some(group) = names.pop() else { return Ok(()) };
        let filter = UserFilter { member_of: Some(group), ..UserFilter::default() };
        let mut pages = directory.list_users(&filter).await?;
        while let Some(mut members) = pages.next_page().await? {
            // Otherwise the same few members of a large group would get every request.
            if members.len() > MAX_APPROVERS {
                members.sort_by_cached_key(|_| random_uuid(&*ports.entropy));
            }
            for member in members {
                let approver = self.read_approver(&member.user, scope, site).await?;
                self.found.extend(approver);
                if self.found.len() == MAX_APPROVERS {
                    return Ok(());
                }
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
        if [self.user.subject, self.context.staff.subject].contains(&subject)
            || self.found.iter().any(|approver| approver.subject == subject)
            || ports.consensus.local_state().is_barred_from_approving(subject, ports.now())
        {
            return Ok(None);
        }
        let Some(matches) = users::find_by_ref(ports, &self.user.config, account).await? else {
            return Ok(None);
        };
        let record = UserRecord::clone(&matches.first.record);
        let member = GroupMember::absent(matches, false);
        let can_approve = !record.status.disabled
            && !record.status.expired
            && member.is_in(std::slice::from_ref(scope)).await?
            && (site == Site::Admin || may_help(&member, true, &self.user.policy).await?);
        if !can_approve {
            return Ok(None);
        }
        let language = notify::preferred_language(ports, &member.matches.first, None).await?;
        Ok(Some(StaffApprover { subject, record, language, site }))
    }
}
