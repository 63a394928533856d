//! What the visitor's computer says in the first URL. A client at the logon screen names its domain controller as
//! `?dc=NAME`. The QR code of an offline reset has `?computer=NAME&challenge=CODE`. Each page passes them on to the
//! next, until the form with the user name submits them.
//!
//! Invariant: only a host name is passed on as a controller. The code that knows the controllers decides whether to use it.

use axum::extract::FromRequestParts;
use http::Uri;
use http::request::Parts;
use passquorum_domain::directory::ClientController;
use passquorum_sites_engine::offline::{CHALLENGE_FIELD, COMPUTER_FIELD};
use passquorum_sites_engine::self_service::tasks::CONTROLLER_FIELD;
use passquorum_sites_engine::visitor::FormData;
use std::convert::Infallible;

#[derive(Debug, Clone, Default)]
pub struct ComputerParams {
    controller: Option<ClientController>,
    /// Present in an offline reset.
    pub(crate) offline: Option<OfflineFields>,
}

/// What the visitor has typed of the computer's screen so far.
#[derive(Debug, Clone, Default)]
pub(crate) struct OfflineFields {
    pub(crate) computer: String,
    pub(crate) challenge: String,
}

impl ComputerParams {
    pub fn from_uri(uri: &Uri) -> Self {
        let pairs = form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
        Self::from_form(&pairs.into_owned().collect::<Vec<_>>().into())
    }

    pub(crate) fn from_form(form: &FormData) -> Self {
        let sanitize =
            |text: &str| text.chars().filter(|character| !character.is_control()).take(64).collect();
        let offline = form.text(CHALLENGE_FIELD).map(|challenge| OfflineFields {
            computer: sanitize(form.text(COMPUTER_FIELD).unwrap_or("")),
            challenge: sanitize(challenge),
        });
        Self { controller: form.text(CONTROLLER_FIELD).and_then(ClientController::parse), offline }
    }

    /// The same as the beginning of an offline reset.
    pub(crate) fn with_offline(self) -> Self {
        Self { offline: Some(self.offline.unwrap_or_default()), ..self }
    }

    /// The same for any other task.
    pub(crate) fn without_offline(self) -> Self {
        Self { offline: None, ..self }
    }

    /// The query string for a URL, with its `?`, or empty.
    pub fn query_string(&self) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        query.extend_pairs(self.controller.iter().map(|controller| (CONTROLLER_FIELD, controller.as_str())));
        if let Some(OfflineFields { computer, challenge }) = &self.offline {
            query.append_pair(COMPUTER_FIELD, computer).append_pair(CHALLENGE_FIELD, challenge);
        }
        let query = query.finish();
        if query.is_empty() { query } else { format!("?{query}") }
    }

    /// The value for the form: the controller's name, or empty.
    pub(crate) fn controller_name(&self) -> &str {
        self.controller.as_ref().map_or("", ClientController::as_str)
    }
}

impl<S: Send + Sync> FromRequestParts<S> for ComputerParams {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        Ok(Self::from_uri(&parts.uri))
    }
}
