//! The ordered list of management policies. Administrators can move or copy a policy, and count its users.

use super::{PAGE_PATH, find_policy, parse_policy_id};
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditRoute, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{PolicyId, Revision, WorkflowId};
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::user_count::{self, UserCount};
use passquorum_sites_engine::users::listing;
use passquorum_sites_engine::visitor::FormData;
use std::time::Duration;

/// The time limit for a count. Browsers and load balancers do not wait much longer.
const COUNT_TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Template)]
#[template(path = "admin/policies.html")]
struct PolicyListPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    revision: Revision,
    /// Whether there is a domain whose users a policy could serve.
    has_domain: bool,
    rows: Vec<PolicyRow>,
    user_count: Option<UserCountView>,
}

/// The count of one policy's users.
struct UserCountView {
    name: String,
    at: Timestamp,
    /// How long it took, in seconds.
    elapsed_secs: String,
    count: UserCount,
    users: u64,
    registered: u64,
    profile_only: u64,
    /// The objects that the policy names but that do not exist in its domains.
    missing: Vec<String>,
}

struct PolicyRow {
    id: PolicyId,
    name: String,
    methods: String,
    workflow_count: usize,
    /// Whether the policy is known to serve no user.
    is_idle: bool,
}

impl PolicyRow {
    fn new(policy: &ManagementPolicy, config: &RealmConfig, idle: &[PolicyId]) -> Self {
        let label = |method: &ListedMethod| match method {
            ListedMethod::Questions => "Security questions".to_owned(),
            ListedMethod::EmailCode => "Code by email".to_owned(),
            ListedMethod::Factor(factor) => config.general.factors.label(factor),
        };
        Self {
            id: policy.id,
            name: policy.name.clone(),
            methods: policy.method_list().offered.iter().map(label).collect::<Vec<_>>().join(", "),
            workflow_count: policy.workflows.iter().filter(|workflow| workflow.enabled).count(),
            is_idle: idle.contains(&policy.id),
        }
    }
}

fn render_page(
    context: &AdminContext,
    config: &RealmConfig,
    status: StatusCode,
    notice: PageNotice,
    user_count: Option<UserCountView>,
) -> Result<Response, PageError> {
    let layout = context.page_layout("Policies")?;
    let visible =
        config.policies.iter().filter(|policy| layout.can_open(format!("{PAGE_PATH}/{}", policy.id)));
    let idle = config.idle_policies(context.app.ports.consensus.local_state().statistics());
    let idle: Vec<_> = idle.into_iter().map(|policy| policy.id).collect();
    let page = PolicyListPage {
        menu_path: PAGE_PATH,
        notice,
        revision: config.revision,
        has_domain: config.user_connections().next().is_some(),
        rows: visible.map(|policy| PolicyRow::new(policy, config, &idle)).collect(),
        page: layout,
        user_count,
    };
    render_with_status(status, &page)
}

pub(crate) async fn list_policies(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    render_page(&context, &config, StatusCode::OK, PageNotice::after_save(context.saved_revision), None)
}

/// Counts the users of one policy, within [`COUNT_TIMEOUT`].
pub(crate) async fn count_users(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = find_policy(&config, &id)?;
    let _permit = context.app.sources.reserve_user_count()?;
    let ports = &context.app.ports;
    let started_at = ports.now();
    let count = match user_count::count_with_timeout(COUNT_TIMEOUT, ports, &config, policy).await {
        Ok(count) => count,
        Err(error) => {
            let notice = PageNotice::Error(format!(
                "The users were not counted. {} {}",
                error.user_message(),
                error.remedy(Site::Admin)
            ));
            return render_page(&context, &config, StatusCode::SERVICE_UNAVAILABLE, notice, None);
        }
    };
    let Some(count) = count else {
        let notice = PageNotice::Error(format!(
            "The users could not be counted within {} seconds. The directory is still being read: try again in a minute.",
            COUNT_TIMEOUT.as_secs()
        ));
        return render_page(&context, &config, StatusCode::SERVICE_UNAVAILABLE, notice, None);
    };
    let finished_at = ports.now();
    let policy_count = count.policies.iter().find(|entry| entry.id == policy.id);
    let (users, registered) = policy_count.map_or((0, 0), |entry| (entry.users, entry.can_reset));
    let profile_only = policy_count.map_or(0, |entry| entry.profile_only);
    let missing = policy_count.into_iter().flat_map(|entry| &entry.gone).map(ToString::to_string).collect();
    let elapsed_secs = Duration::from_millis(finished_at.0.saturating_sub(started_at.0)).as_secs_f64();
    let name = policy.name.clone();
    let elapsed_secs = format!("{elapsed_secs:.1}");
    let notice = listing::describe_age(ports).map_or(PageNotice::None, PageNotice::Success);
    let user_count = UserCountView {
        name,
        at: finished_at,
        elapsed_secs,
        count,
        users,
        registered,
        profile_only,
        missing,
    };
    render_page(&context, &config, StatusCode::OK, notice, Some(user_count))
}

/// Puts a policy one place earlier.
pub(crate) async fn move_up(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    edit_policy_list(&context, &id, "earlier", form, |config, index| {
        config.policies.swap(index, index.checked_sub(1)?);
        Some("Moved up")
    })
    .await
}

/// Puts a policy one place later.
pub(crate) async fn move_down(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    edit_policy_list(&context, &id, "later", form, |config, index| {
        let next = index.checked_add(1).filter(|next| *next < config.policies.len())?;
        config.policies.swap(index, next);
        Some("Moved down")
    })
    .await
}

/// Inserts a copy after a policy. The copy keeps the denials, and allows nobody yet. It has the same questions, so that
/// users who move to it keep their profiles.
pub(crate) async fn copy_policy(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let entropy = context.app.ports.entropy.clone();
    edit_policy_list(&context, &id, "clone", form, move |config, index| {
        let mut copy = config.policies.get(index)?.clone();
        copy.id = PolicyId(random_uuid(&*entropy));
        let name = |number| {
            let number = if number > 1 { format!(" {number}") } else { String::new() };
            format!("Copy{number} of {}", copy.name)
                .chars()
                .take(100)
                .collect::<String>()
                .trim_end()
                .to_owned()
        };
        let is_free = |name: &String| {
            passquorum_text::find_by_name(config.policies.iter(), |policy| &policy.name, name).is_none()
        };
        copy.name = (1..=config.policies.len()).map(name).find(is_free)?;
        for scope in &mut copy.scope {
            scope.allowed_groups.clear();
            scope.allowed_ous.clear();
        }
        copy.scope.retain(|scope| !scope.is_empty());
        for workflow in &mut copy.workflows {
            workflow.id = WorkflowId(random_uuid(&*entropy));
        }
        config.policies.insert(index.saturating_add(1), copy);
        Some("Copied")
    })
    .await
}

/// Applies `edit` to the list of policies. If `edit` returns `None`, it only shows the list again.
async fn edit_policy_list(
    context: &AdminContext,
    id: &str,
    verb: &str,
    form: FormData,
    edit: impl FnOnce(&mut RealmConfig, usize) -> Option<&'static str>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = parse_policy_id(id)?;
    let found = config.policies.iter().enumerate().find(|(_, policy)| policy.id == id);
    let (index, policy) = found.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let mut changed = RealmConfig::clone(&config);
    let Some(description) = edit(&mut changed, index) else {
        return render_page(context, &config, StatusCode::OK, PageNotice::None, None);
    };
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::Replace(Box::new(changed)))?;
    let note = format!("{description}: policy {}", policy.name);
    let action = format!("{PAGE_PATH}/{id}/{verb}");
    let route = EditRoute { menu_path: PAGE_PATH, action: &action, saved_path: PAGE_PATH, note: &note };
    let result = context.save(&edit, route, fields.to_pairs()).await?;
    result.or_else(|unsaved| {
        let config = unsaved.latest.as_ref().unwrap_or(&config);
        render_page(context, config, unsaved.status, unsaved.notice("done"), None)
    })
}
