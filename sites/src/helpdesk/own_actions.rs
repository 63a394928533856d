//! The page with an operator's own actions of the last 24 hours.

use super::operator::OperatorRequest;
use super::user_page::user_url;
use crate::page_error::PageError;
use crate::view::{PageLayout, render};
use askama::Template;
use axum::response::Response;
use passquorum_sites_engine::helpdesk::own_actions::{self, HelpedUser, OwnActions};
use passquorum_sites_engine::locale::MessageKey;

#[derive(Template)]
#[template(path = "helpdesk/own_actions.html")]
struct OwnActionsPage {
    page: PageLayout,
    users: Vec<(String, HelpedUser)>,
    is_incomplete: bool,
}

pub(super) async fn show_list(context: OperatorRequest) -> Result<Response, PageError> {
    let OwnActions { users, is_incomplete } = own_actions::load(&context).await?;
    let users = users.into_iter().map(|user| (user_url(&user.record.user), user)).collect();
    let page = context.page_layout(MessageKey("own-actions")).await?;
    render(&OwnActionsPage { page, users, is_incomplete })
}
