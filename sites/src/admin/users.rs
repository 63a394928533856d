//! One user, for administrators: whether they can reset their password, and which policy applies and why. Only roles that may read
//! the audit see the user's methods and history.

use crate::admin::context::AdminContext;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render_with_status};
use askama::Template;
use axum::response::Response;
use http::StatusCode;
use passquorum_domain::directory::LoginName;
use passquorum_sites_engine::helpdesk::history::{self, HistorySubject, UserHistory};
use passquorum_sites_engine::helpdesk::person_status::DEFAULT_HISTORY_ROWS;
use passquorum_sites_engine::locale::{Message, text};
use passquorum_sites_engine::methods::credentials::{self, CredentialSummary};
use passquorum_sites_engine::profiles::explanation::{self, ExplainedDecision, PolicyExplanation};
use passquorum_sites_engine::profiles::reset_verdict::ResetObstacle;
use passquorum_sites_engine::staff::permission::Permission;
use passquorum_sites_engine::users::standing::claims;

pub(super) const PAGE_PATH: &str = "/admin/users";

#[derive(Template)]
#[template(path = "admin/user.html")]
struct AdminUserPage {
    page: PageLayout,
    menu_path: &'static str,
    name: String,
    result: Option<Result<PolicyExplanation, Message>>,
    records: Option<(Vec<CredentialSummary>, UserHistory)>,
}

/// The address and the label of the page that removes an obstacle.
fn remedy_link(
    obstacle: Option<&ResetObstacle>,
    policies: &[ExplainedDecision],
) -> Option<(String, &'static str)> {
    let policy_url = |rest| {
        Some(format!("/admin/policies/{}{rest}", policies.iter().find(|decision| decision.serves)?.id))
    };
    Some(match obstacle? {
        ResetObstacle::NoPolicy | ResetObstacle::Staff => {
            ("/admin/policies".to_owned(), "Change which users a policy serves")
        }
        ResetObstacle::NotOffered => (policy_url("/workflows")?, "Turn on Forgot My Password"),
        ResetObstacle::NoNotification => ("/admin/mail".to_owned(), "Check the email settings"),
        ResetObstacle::NotRegistered | ResetObstacle::TooFewMethods => {
            ("/admin/factors/passcode".to_owned(), "Create a passcode")
        }
        ResetObstacle::Disabled | ResetObstacle::PasswordManaged | ResetObstacle::Locked => return None,
    })
}

impl AdminUserPage {
    fn empty(context: &AdminContext) -> Result<Self, PageError> {
        Ok(Self {
            page: context.page_layout("Users")?,
            menu_path: PAGE_PATH,
            name: String::new(),
            result: None,
            records: None,
        })
    }
}

pub(super) async fn show_search(context: AdminContext) -> Result<Response, PageError> {
    render_with_status(StatusCode::OK, &AdminUserPage::empty(&context)?)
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

/// A POST, so that no user name appears in a URL.
pub(super) async fn find_user(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let ports = &context.app.ports;
    let input = form.text("name").unwrap_or("").trim();
    let mut page = AdminUserPage {
        name: input.chars().take(LoginName::MAX_LEN).collect(),
        ..AdminUserPage::empty(&context)?
    };
    let Ok(name) = LoginName::parse(input) else {
        page.result = Some(Err(text::NAME_INVALID.into()));
        return render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page);
    };
    let explanation = explanation::explain(ports, &name).await?;
    if let PolicyExplanation::One { account, .. } = &explanation
        && context.rights.allows(Permission::ViewAudit, None)
    {
        let subject = account.subject;
        let display_name = account.record.display_name.as_str();
        let events = history::load_for_user(
            ports,
            HistorySubject { subject, display_name, threshold: None },
            DEFAULT_HISTORY_ROWS,
        )
        .await;
        page.records = Some((credentials::list(ports, &ports.consensus.local_state(), subject), events));
    }
    page.result = Some(Ok(explanation));
    render_with_status(StatusCode::OK, &page)
}
