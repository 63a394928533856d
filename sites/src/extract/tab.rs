//! Tracks which task a browser window shows. All windows of a browser share one task at a time, so the URL of a step
//! names the task that began in its window. If another window has begun a task since, the page reports that instead of
//! showing the other task.
//!
//! Nothing else depends on this name: a form is bound to its run by the run's own data.

use crate::extract::cookies;
use http::{HeaderMap, HeaderValue, Uri};
use uuid::Uuid;

const TASK_PARAM: &str = "task";
const COOKIE_NAME: &str = "__Host-pq-task";
/// The length of a task's name, in characters.
const TASK_ID_LEN: usize = 8;

/// The task that a URL names, if any.
#[derive(Debug, Clone, Default)]
pub struct BrowserTab(Option<String>);

impl BrowserTab {
    pub fn from_uri(uri: &Uri) -> Self {
        let pairs = uri.query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
        let is_name = |value: &str| {
            value.len() == TASK_ID_LEN && value.bytes().all(|byte| byte.is_ascii_alphanumeric())
        };
        Self(
            pairs
                .filter(|(key, value)| *key == TASK_PARAM && is_name(value))
                .map(|(_, value)| value.to_owned())
                .next(),
        )
    }

    /// The name of a task that begins with this request.
    pub(crate) fn new(request_id: Uuid) -> Self {
        Self(Some(request_id.simple().to_string().chars().take(TASK_ID_LEN).collect()))
    }

    /// The `Set-Cookie` that makes it the browser's task.
    pub(crate) fn cookie(&self) -> HeaderValue {
        cookies::set_strict(COOKIE_NAME, self.0.clone().unwrap_or_default())
    }

    /// Whether the browser has begun another task since.
    pub(crate) fn is_replaced(&self, headers: &HeaderMap) -> bool {
        let current = cookies::get(headers, COOKIE_NAME);
        self.0.as_deref().zip(current).is_some_and(|(task, current)| task != current)
    }

    /// Appends the task's name to a URL.
    pub fn append_to(&self, url: String) -> String {
        let Some(name) = &self.0 else { return url };
        let separator = if url.contains('?') { '&' } else { '?' };
        format!("{url}{separator}{TASK_PARAM}={name}")
    }
}
