//! The search for a user, as the Helpdesk and the Admin site show it in `layout/user_search.html`.

use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_sites_engine::helpdesk::search::{IncompleteReason, SearchResult, SearchResults};
use passquorum_sites_engine::locale::{Message, MessageKey};

pub(crate) struct UserSearch {
    /// The path that the forms are sent to.
    pub(crate) action: &'static str,
    pub(crate) label: Message,
    pub(crate) hint: Message,
    pub(crate) name: String,
    /// Why the input leads to no user.
    pub(crate) error: Option<Message>,
    /// The users, each with the address of their page if there is one.
    pub(crate) users: Vec<(SearchResult, Option<String>)>,
    /// Why a matching user may be missing.
    pub(crate) incomplete_reason: Option<MessageKey>,
    /// The words that offer the full search.
    pub(crate) full_search_label: Option<MessageKey>,
}

impl UserSearch {
    pub(crate) fn new(action: &'static str, name: &str, error: Option<Message>) -> Self {
        Self {
            action,
            label: MessageKey("find-label").into(),
            hint: MessageKey("find-hint").into(),
            name: name.chars().take(LoginName::MAX_LEN).collect(),
            error,
            users: Vec::new(),
            incomplete_reason: None,
            full_search_label: None,
        }
    }

    pub(crate) fn set_results(
        &mut self,
        results: SearchResults,
        user_url: impl Fn(&UserRef) -> Option<String>,
    ) {
        let with_url = |result: SearchResult| {
            let url = user_url(&result.user);
            (result, url)
        };
        self.users = results.users.into_iter().map(with_url).collect();
        self.incomplete_reason = results.incomplete.map(IncompleteReason::message_key);
        self.full_search_label = results.full_search_label;
    }
}
