//! One user, for administrators: whether they can reset their password, and which policy applies and why. Only roles that may read
//! the audit see the user's methods and history. Only the full role gets lists of users.

use crate::admin::context::AdminContext;
use crate::admin::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::user_search::UserSearch;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_sites_engine::contacts::ContactStatus;
use passquorum_sites_engine::helpdesk::history::{self, HistorySubject, UserHistory};
use passquorum_sites_engine::helpdesk::objection::OpenObjection;
use passquorum_sites_engine::helpdesk::person_status::DEFAULT_HISTORY_ROWS;
use passquorum_sites_engine::helpdesk::search::{self, SearchDepth, SearchScope};
use passquorum_sites_engine::locale::{MessageKey, text};
use passquorum_sites_engine::methods::credentials::{self, CredentialSummary};
use passquorum_sites_engine::reset_ability::explanation::{self, ExplainedDecision, PolicyExplanation};
use passquorum_sites_engine::reset_ability::obstacle::ResetObstacle;
use passquorum_sites_engine::reset_ability::verdict::ResetVerdict;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::user_methods::{self, CredentialSelection};
use passquorum_sites_engine::users::standing::claims;
use passquorum_sites_engine::visitor::FormData;

pub(super) const PAGE_PATH: &str = "/admin/users";

#[derive(Template)]
#[template(path = "admin/user.html")]
struct AdminUserPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    search: UserSearch,
    explanation: Option<PolicyExplanation>,
    records: Option<(Vec<CredentialSummary>, UserHistory)>,
    objection: Option<OpenObjection>,
    contact: Option<ContactStatus>,
    /// The names of the API tokens that the user has made, directly or through others.
    tokens: Vec<String>,
    is_own_account: bool,
}

fn applied_policy(policies: &[ExplainedDecision]) -> Option<&ExplainedDecision> {
    policies.iter().find(|decision| decision.serves)
}

/// The address and the label of the page that removes an obstacle.
fn remedy_link(
    obstacle: Option<&ResetObstacle>,
    policies: &[ExplainedDecision],
) -> Option<(String, &'static str)> {
    let policy = applied_policy(policies);
    Some(match obstacle? {
        ResetObstacle::NoPolicy | ResetObstacle::Staff => {
            ("/admin/policies".to_owned(), "Change which users a policy serves")
        }
        ResetObstacle::NotOffered => {
            (format!("/admin/policies/{}/workflows", policy?.id), "Turn on Forgot my password")
        }
        ResetObstacle::SmartCard => (
            format!("/admin/safeguards/{}#f-safeguards-allow-smart-card-passwords", policy?.id),
            "Allow passwords for smart-card accounts",
        ),
        ResetObstacle::NoNotification => ("/admin/mail".to_owned(), "Check the email settings"),
        ResetObstacle::NotRegistered
        | ResetObstacle::TooFewMethods
        | ResetObstacle::Disabled
        | ResetObstacle::Expired
        | ResetObstacle::PasswordManaged
        | ResetObstacle::NotDelegated
        | ResetObstacle::Locked => return None,
    })
}

fn needs_passcode(obstacle: Option<&ResetObstacle>) -> bool {
    matches!(obstacle, Some(ResetObstacle::NotRegistered | ResetObstacle::TooFewMethods))
}

impl AdminUserPage {
    fn new(context: &AdminContext, input: &str) -> Result<Self, PageError> {
        let mut search = UserSearch::new(PAGE_PATH, input, None);
        if !context.rights.is_full() {
            search.label = "User name".into();
            search.hint =
                "Enter a full logon name or email address. Your role cannot search by other names.".into();
        }
        Ok(Self {
            page: context.page_layout("Find a user")?,
            menu_path: PAGE_PATH,
            notice: PageNotice::None,
            search,
            explanation: None,
            records: None,
            objection: None,
            contact: None,
            tokens: Vec::new(),
            is_own_account: false,
        })
    }
}

pub(super) async fn show_search(context: AdminContext) -> Result<Response, PageError> {
    render_with_status(StatusCode::OK, &AdminUserPage::new(&context, "")?)
}

pub(super) async fn delete_claim(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    if let Ok(name) = LoginName::parse(form.text("name").unwrap_or("").trim()) {
        claims::forget(&context.app.ports, context.staff.actor(), &name).await?;
    }
    find_user(context, CsrfCheckedForm(form)).await
}

pub(super) async fn clear_objection(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    if let Ok(name) = LoginName::parse(form.text("name").unwrap_or("").trim()) {
        user_methods::clear_objection(&context.app.ports, &context.staff.actor(), &name).await?;
        let message = "The report is cleared.";
        return render_user(context, form, PageNotice::Success(message.to_owned())).await;
    }
    find_user(context, CsrfCheckedForm(form)).await
}

pub(super) async fn remove_suspended(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let selection = match form.text("credential") {
        Some("profile") => Some(CredentialSelection::SuspendedProfile),
        id => id.and_then(|id| id.parse().ok()).map(CredentialSelection::Suspended),
    };
    if let Ok(name) = LoginName::parse(form.text("name").unwrap_or("").trim())
        && let Some(selection) = selection
    {
        user_methods::remove(&context.app.ports, &context.staff.actor(), &name, selection).await?;
        let notice = PageNotice::Success("The suspended method was removed.".to_owned());
        return render_user(context, form, notice).await;
    }
    find_user(context, CsrfCheckedForm(form)).await
}

/// A POST, so that no user name appears in a URL.
pub(super) async fn find_user(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    render_user(context, form, PageNotice::None).await
}

async fn render_user(
    context: AdminContext,
    form: FormData,
    notice: PageNotice,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let input = form.text("name").unwrap_or("").trim();
    let depth = SearchDepth::from_form(&form);
    let mut page = AdminUserPage { notice, ..AdminUserPage::new(&context, input)? };
    if depth == SearchDepth::QuickFirst
        && let Ok(name) = LoginName::parse(input)
    {
        page.explanation = Some(explanation::explain(ports, &name).await?);
    }
    let Some(PolicyExplanation::One { account, .. }) = &page.explanation else {
        return render_matches(&context, page, depth).await;
    };
    if context.rights.allows(Permission::ViewAudit, None) {
        let subject = account.subject;
        let events = history::load_for_user(
            ports,
            HistorySubject { subject, logon_name: &account.name, threshold: None },
            DEFAULT_HISTORY_ROWS,
        )
        .await;
        let state = ports.consensus.local_state();
        page.records = Some((credentials::list(ports, &state, subject), events));
        page.objection = OpenObjection::read(&state, subject, ports.now());
        page.contact = ContactStatus::read(ports, &state, subject);
        let tokens = state.api_tokens().filter(|token| state.token_creator(token.id) == Some(subject));
        page.tokens = tokens.map(|token| token.name.clone()).collect();
        page.is_own_account = subject == context.staff.subject;
    } else if let Some(PolicyExplanation::One { verdict, .. }) = &mut page.explanation {
        verdict.invitation = None;
        // The detailed text names the user's methods.
        verdict.text = verdict
            .obstacle
            .map_or_else(|| MessageKey("verdict-can").into(), |obstacle| ResetVerdict::from(obstacle).text);
    }
    render_with_status(StatusCode::OK, &page)
}

/// Answers an input that is not the logon name of exactly one user.
async fn render_matches(
    context: &AdminContext,
    mut page: AdminUserPage,
    depth: SearchDepth,
) -> Result<Response, PageError> {
    let may_list = context.rights.is_full();
    let results = if may_list {
        search::list_users(&context.app, &context.staff, SearchScope::AllUsers, &page.search.name, depth)
            .await?
    } else {
        None
    };
    if let Some(results) = results {
        page.search.set_results(results, |_| None);
    } else if page.explanation.is_none() {
        let reason = if may_list { MessageKey("find-invalid") } else { text::NAME_INVALID };
        page.search.error = Some(reason.into());
        return render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    }
    if matches!(page.explanation, Some(PolicyExplanation::Several)) {
        page.search.error =
            Some("More than one user has this name. Use DOMAIN\\name or the user principal name.".into());
    } else if page.search.users.is_empty() {
        page.search.error = Some("No user in any domain has this name.".into());
    }
    render_with_status(StatusCode::OK, &page)
}
