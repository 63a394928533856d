//! The ordered list of management policies. Administrators can move or copy a policy, and count its users.

use super::{PAGE_PATH, parse};
use crate::admin::context::AdminContext;
use crate::admin::form::confirm;
use crate::admin::form::edit::{EditOutcome, PageNotice, SubmittedEdit, saved};
use crate::admin::form::fields::FormReader;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_as};
use askama::Template;
use axum::extract::Path;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{PolicyId, Revision, WorkflowId};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::profiles::user_count::{self, UserCount};
use passquorum_sites_engine::visitor::FormData;
use std::time::Duration;

/// The time limit for a count. Browsers and load balancers do not wait much longer.
const COUNT_TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Template)]
#[template(path = "admin/policies.html")]
struct PolicyListPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    revision: Revision,
    /// Whether there is a domain whose users a policy could serve.
    has_domain: bool,
    rows: Vec<PolicyRow>,
    counted: Option<UserCountView>,
}

/// The count of one policy's users.
struct UserCountView {
    name: String,
    at: String,
    /// How long it took, in seconds.
    took: String,
    count: UserCount,
    users: u64,
    registered: u64,
    profile_only: u64,
    /// The objects that the policy names but that do not exist in its domains.
    gone: Vec<String>,
}

struct PolicyRow {
    id: PolicyId,
    name: String,
    methods: String,
    workflows: String,
    threshold: u32,
    /// Whether the policy is known to serve no user.
    is_idle: bool,
}

impl PolicyRow {
    fn of(policy: &ManagementPolicy, config: &RealmConfig, idle: &[PolicyId]) -> Self {
        let enabled: Vec<_> =
            policy.workflows.iter().filter(|workflow| workflow.enabled).map(|w| w.name.as_str()).collect();
        let label = |method: &ListedMethod| match method {
            ListedMethod::Questions => "Security questions".to_owned(),
            ListedMethod::EmailCode => "Code by email".to_owned(),
            ListedMethod::Factor(factor) => config.general.factors.label(factor),
        };
        Self {
            id: policy.id,
            name: policy.name.clone(),
            methods: policy.closest_methods().offered.iter().map(label).collect::<Vec<_>>().join(", "),
            workflows: enabled.join(", "),
            threshold: policy.lockout.threshold,
            is_idle: idle.contains(&policy.id),
        }
    }
}

fn page(
    context: &AdminContext,
    config: &RealmConfig,
    status: StatusCode,
    notice: PageNotice,
    counted: Option<UserCountView>,
) -> Result<Response, PageError> {
    let shown = context.page("Policies")?;
    let seen = config.policies.iter().filter(|policy| shown.opens(format!("{PAGE_PATH}/{}", policy.id)));
    let idle = config.idle_policies(context.app.ports.consensus.local().statistics());
    let idle: Vec<_> = idle.into_iter().map(|policy| policy.id).collect();
    let page = PolicyListPage {
        part: PAGE_PATH,
        notice,
        revision: config.revision,
        has_domain: config.user_connections().next().is_some(),
        rows: seen.map(|policy| PolicyRow::of(policy, config, &idle)).collect(),
        page: shown,
        counted,
    };
    render_as(status, &page)
}

pub(crate) async fn list(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    page(&context, &config, StatusCode::OK, PageNotice::after(context.saved), None)
}

/// Counts the users of one policy, as far as it gets within [`COUNT_TIMEOUT`].
pub(crate) async fn count(
    context: AdminContext,
    Path(id): Path<String>,
    _: CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let policy = config.policy(parse(&id)?).ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let _place = context.app.sources.count_users()?;
    let ports = &context.app.ports;
    let begun = ports.now();
    let count = match user_count::within(COUNT_TIMEOUT, ports, &config, policy.id).await {
        Ok(count) => count,
        Err(why) => {
            let notice = PageNotice::Error(format!(
                "The users were not counted. {} {}",
                why.what(),
                why.remedy(Site::Admin)
            ));
            return page(&context, &config, StatusCode::SERVICE_UNAVAILABLE, notice, None);
        }
    };
    let Some(count) = count else {
        let notice = PageNotice::Error(format!(
            "The users could not be counted within {} seconds.",
            COUNT_TIMEOUT.as_secs()
        ));
        return page(&context, &config, StatusCode::SERVICE_UNAVAILABLE, notice, None);
    };
    let ended = ports.now();
    let of_it = count.policies.iter().find(|one| one.id == policy.id);
    let (users, registered) = of_it.map_or((0, 0), |one| (one.users, one.can_reset));
    let profile_only = of_it.map_or(0, |one| one.profile_only);
    let gone = of_it.into_iter().flat_map(|one| &one.gone).map(ToString::to_string).collect();
    let took = Duration::from_millis(ended.0.saturating_sub(begun.0)).as_secs_f64();
    let name = policy.name.clone();
    let at = text::utc(ended);
    let took = format!("{took:.1}");
    let counted = UserCountView { name, at, took, count, users, registered, profile_only, gone };
    page(&context, &config, StatusCode::OK, PageNotice::None, Some(counted))
}

/// Puts a policy one place earlier.
pub(crate) async fn earlier(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    change(&context, &id, "earlier", form, |config, place| {
        config.policies.swap(place, place.checked_sub(1)?);
        Some("Moved up")
    })
    .await
}

/// Puts a policy one place later.
pub(crate) async fn later(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    change(&context, &id, "later", form, |config, place| {
        let next = place.checked_add(1).filter(|next| *next < config.policies.len())?;
        config.policies.swap(place, next);
        Some("Moved down")
    })
    .await
}

/// Inserts a copy after a policy. The copy serves no user until it gets a scope. It has the same questions, so that
/// users who move to it keep their profiles.
pub(crate) async fn clone(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let entropy = context.app.ports.entropy.clone();
    change(&context, &id, "clone", form, move |config, place| {
        let mut copy = config.policies.get(place)?.clone();
        copy.id = PolicyId(fresh_uuid(&*entropy));
        copy.name = format!("Copy of {}", copy.name).chars().take(100).collect();
        copy.scope.clear();
        for workflow in &mut copy.workflows {
            workflow.id = WorkflowId(fresh_uuid(&*entropy));
        }
        config.policies.insert(place.saturating_add(1), copy);
        Some("Copied")
    })
    .await
}

/// Applies `edit` to the list of policies. If `edit` returns `None`, it only shows the list again.
async fn change(
    context: &AdminContext,
    id: &str,
    verb: &str,
    form: FormData,
    edit: impl FnOnce(&mut RealmConfig, usize) -> Option<&'static str>,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let id = parse(id)?;
    let found = config.policies.iter().enumerate().find(|(_, policy)| policy.id == id);
    let (place, policy) = found.ok_or_else(|| AppError::new(ErrorCode::NotFound))?;
    let mut changed = RealmConfig::clone(&config);
    let Some(done) = edit(&mut changed, place) else {
        return page(context, &config, StatusCode::OK, PageNotice::None, None);
    };
    let mut fields = FormReader::new(form);
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::Replace(Box::new(changed)))?;
    let note = format!("{done}: policy {}", policy.name);
    match context.propose(&edit, &note).await? {
        EditOutcome::Saved(revision) => Ok(saved(PAGE_PATH, revision)),
        EditOutcome::Back => page(context, &config, StatusCode::OK, PageNotice::None, None),
        EditOutcome::Unconfirmed(outlook) => {
            let action = format!("{PAGE_PATH}/{id}/{verb}");
            confirm::page(context, PAGE_PATH, &action, &note, edit.base, outlook, fields.sent())
        }
        EditOutcome::Invalid(problems) => {
            let why = problems.first().map(ToString::to_string).unwrap_or_default();
            page(context, &config, StatusCode::UNPROCESSABLE_ENTITY, PageNotice::Error(why), None)
        }
        EditOutcome::Stale(present) => {
            let why =
                "The configuration changed in the meantime, so nothing was done. This page shows the current state.".to_owned();
            page(context, &present, StatusCode::CONFLICT, PageNotice::Error(why), None)
        }
    }
}
