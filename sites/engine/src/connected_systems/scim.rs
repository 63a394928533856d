//! A connected system that is a SCIM 2.0 service (RFC 7643 and RFC 7644).

use super::{LOOKUP_TIMEOUT, SET_TIMEOUT, SystemError, eq_ignore_case};
use crate::ports::Ports;
use futures::future::try_join_all;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::connected_systems::{ScimAttribute, ScimTarget};
use passquorum_domain::config::factors::HttpMethod;
use passquorum_domain::ports::{ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_domain::webhook::WebhookUrl;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::sync::Arc;
use zeroize::Zeroizing;

const MEDIA_TYPE: &str = "application/scim+json";
/// The most groups of one account, nested ones included. Each costs a request.
const MAX_GROUPS: usize = 200;

#[derive(Clone)]
struct ScimClient {
    services: Arc<dyn ExternalServices>,
    url: WebhookUrl,
    trusted_cas: String,
    authorization: Zeroizing<String>,
}

#[derive(Clone)]
pub(super) struct ScimAccount {
    client: ScimClient,
    id: String,
    pub(super) name: String,
}

#[derive(Deserialize)]
struct ListResponse {
    #[serde(rename = "totalResults")]
    total: usize,
    #[serde(rename = "Resources", default)]
    resources: Option<Vec<ScimResource>>,
}

/// A user or a group.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ScimResource {
    id: String,
    user_name: Option<String>,
    external_id: Option<String>,
    active: Option<bool>,
    groups: Option<Vec<ScimReference>>,
}

#[derive(Deserialize)]
struct ScimReference {
    value: String,
}

pub(super) async fn check(ports: &Ports, target: &ScimTarget) -> Result<(), SystemError> {
    let client = ScimClient::new(ports, target)?;
    client.search_users(target.attribute, "passquorum check").await?;
    client.fetch_excluded_groups(target).await.map(drop)
}

pub(super) async fn find_account(
    ports: &Ports,
    target: &ScimTarget,
    value: &str,
) -> Result<ScimAccount, SystemError> {
    let client = ScimClient::new(ports, target)?;
    let attribute = target.attribute;
    let user = match <[ScimResource; 1]>::try_from(client.search_users(attribute, value).await?) {
        Ok([user]) if user.has_value(attribute, value) => user,
        Err(users) if users.len() > 1 => return Err(SystemError::ambiguous(attribute.name(), value)),
        Ok(_) | Err(_) => return Err(SystemError::no_account(attribute.name(), value)),
    };
    let name = user.user_name.clone().unwrap_or_else(|| user.id.clone());
    if user.active == Some(false) {
        return Err(SystemError::forbidden(format!("{name} is disabled")));
    }
    let excluded = client.fetch_excluded_groups(target).await?;
    if !excluded.is_empty() && !client.fetch_groups(&user).await?.is_disjoint(&excluded) {
        return Err(SystemError::forbidden(format!("{name} is in an excluded group")));
    }
    Ok(ScimAccount { client, id: user.id, name })
}

impl ScimResource {
    fn has_value(&self, attribute: ScimAttribute, value: &str) -> bool {
        match attribute {
            ScimAttribute::UserName => {
                self.user_name.as_deref().is_some_and(|name| eq_ignore_case(name, value))
            }
            ScimAttribute::ExternalId => self.external_id.as_deref() == Some(value),
        }
    }
}

impl ScimAccount {
    /// An error names only the status, since a service may quote the password in its answer.
    pub(super) async fn set_password(&self, password: &Password) -> Result<(), SystemError> {
        let mut body = Zeroizing::new(Vec::with_capacity(2048));
        body.extend(br#"{"schemas":["urn:ietf:params:scim:api:messages:2.0:PatchOp"],"#);
        body.extend(br#""Operations":[{"op":"replace","path":"password","value":"#);
        serde_json::to_writer(&mut *body, password.expose()).map_err(permanent_error)?;
        body.extend(b"}]}");
        let request =
            self.client.build_request(HttpMethod::Patch, &format!("Users/{}", url_encode(&self.id)))?;
        let timeout = Span::seconds(SET_TIMEOUT.as_secs());
        match self.client.services.send_http(HttpRequest { body, timeout, ..request }).await {
            Ok(HttpResponse { status: 200 | 204, .. }) => Ok(()),
            Ok(HttpResponse { status, .. }) => Err(match status {
                400 | 422 => SystemError::new(
                    ErrorCode::PasswordPolicy,
                    format!("it refuses the password (HTTP {status})"),
                ),
                300..=499 | 501 | 503 => status_error(status),
                _ => SystemError::new(ErrorCode::UnknownOutcome, format!("it answers with HTTP {status}")),
            }),
            Err(error @ (ServiceError::Timeout | ServiceError::Broken(_))) => {
                Err(SystemError::new(ErrorCode::UnknownOutcome, error))
            }
            Err(error) => Err(SystemError::new(ErrorCode::ServiceFailed, error)),
        }
    }
}

impl ScimClient {
    fn new(ports: &Ports, target: &ScimTarget) -> Result<Self, SystemError> {
        let token = ports
            .vault
            .open(KeyPurpose::ServiceSecret, &target.context(), &target.token)
            .map_err(permanent_error)?;
        Ok(Self {
            services: Arc::clone(&ports.services),
            url: target.url.clone(),
            trusted_cas: target.authorities.clone(),
            authorization: Zeroizing::new(
                ["Bearer ", std::str::from_utf8(&token).map_err(permanent_error)?].concat(),
            ),
        })
    }

    fn build_request(&self, method: HttpMethod, path: &str) -> Result<HttpRequest, SystemError> {
        let url = format!("{}/{path}", self.url.as_str().trim_end_matches('/'));
        let media_type = |name: &str| (name.to_owned(), Zeroizing::new(MEDIA_TYPE.to_owned()));
        Ok(HttpRequest {
            method,
            url: url.parse().map_err(|_| permanent_error("the URL of a request is too long"))?,
            headers: vec![
                ("Authorization".to_owned(), self.authorization.clone()),
                media_type("Accept"),
                media_type("Content-Type"),
            ],
            body: Zeroizing::default(),
            ca_pem: self.trusted_cas.clone(),
            timeout: Span::seconds(LOOKUP_TIMEOUT.as_secs()),
        })
    }

    /// Fails unless one answer has all matches.
    async fn search(
        &self,
        endpoint: &str,
        attribute: &str,
        value: &str,
        attributes: &str,
    ) -> Result<Vec<ScimResource>, SystemError> {
        let filter = url_encode(&format!("{attribute} eq {}", serde_json::Value::from(value)));
        let request = self
            .build_request(HttpMethod::Get, &format!("{endpoint}?filter={filter}&attributes={attributes}"))?;
        let response = self
            .services
            .send_http(request)
            .await
            .map_err(|error| SystemError::new(ErrorCode::ServiceFailed, error))?;
        if response.status != 200 {
            let SystemError { code, cause } = status_error(response.status);
            return Err(SystemError::new(code, format!("{cause}, at a search in {endpoint} by {attribute}")));
        }
        let list: ListResponse = serde_json::from_slice(&response.body).map_err(|_| {
            permanent_error(format!("its answer for {endpoint} is not a SCIM list; check the URL"))
        })?;
        let resources = list.resources.unwrap_or_default();
        if resources.len() != list.total {
            return Err(permanent_error(format!(
                "it returns {} of {} matches in {endpoint}",
                resources.len(),
                list.total
            )));
        }
        Ok(resources)
    }

    async fn search_users(
        &self,
        attribute: ScimAttribute,
        value: &str,
    ) -> Result<Vec<ScimResource>, SystemError> {
        self.search("Users", attribute.name(), value, "userName,externalId,active,groups").await
    }

    /// Their ids. A group that was renamed must not let its members in.
    async fn fetch_excluded_groups(&self, target: &ScimTarget) -> Result<BTreeSet<String>, SystemError> {
        let mut ids = BTreeSet::new();
        for name in &target.excluded_groups {
            let groups = self.search("Groups", "displayName", name, "displayName").await?;
            if groups.is_empty() {
                return Err(permanent_error(format!("the excluded group {name:?} does not exist")));
            }
            ids.extend(groups.into_iter().map(|group| group.id));
        }
        Ok(ids)
    }

    /// The ids of the user's groups at any depth. Services need not fill `groups`, nor list nested groups there.
    async fn fetch_groups(&self, user: &ScimResource) -> Result<BTreeSet<String>, SystemError> {
        let mut group_ids: BTreeSet<_> =
            user.groups.iter().flatten().map(|group| group.value.clone()).collect();
        let mut members: Vec<_> = group_ids.iter().chain([&user.id]).cloned().collect();
        while !members.is_empty() {
            if group_ids.len() > MAX_GROUPS {
                return Err(permanent_error(format!("the account is in more than {MAX_GROUPS} groups")));
            }
            let batch = members.split_off(members.len().saturating_sub(8));
            let searches: Vec<_> =
                batch.iter().map(|id| self.search("Groups", "members.value", id, "displayName")).collect();
            let parents = try_join_all(searches).await?.into_iter().flatten().map(|group| group.id);
            members.extend(parents.filter(|id| group_ids.insert(id.clone())));
        }
        Ok(group_ids)
    }
}

fn status_error(status: u16) -> SystemError {
    match status {
        401 | 403 => {
            permanent_error(format!("it does not accept the token for this request (HTTP {status})"))
        }
        429 | 500 | 502.. => {
            SystemError::new(ErrorCode::ServiceFailed, format!("it is not available (HTTP {status})"))
        }
        _ => permanent_error(format!("it answers with HTTP {status}")),
    }
}

fn permanent_error(cause: impl ToString) -> SystemError {
    SystemError::new(ErrorCode::DirectoryRefused, cause)
}

fn url_encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20")
}
