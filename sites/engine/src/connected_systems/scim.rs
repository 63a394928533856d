//! A connected system that is a SCIM 2.0 service (RFC 7643 and RFC 7644).

use super::scim_response::{PasswordSupport, ScimResource, parse_page, parse_request_error, parse_support};
use super::{LOOKUP_TIMEOUT, SET_TIMEOUT, SystemError, eq_ignore_case};
use crate::ports::Ports;
use futures::future::try_join_all;
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::config::connected_systems::{ConnectedSystem, ScimAttribute, ScimTarget};
use passquorum_domain::config::factors::HttpMethod;
use passquorum_domain::ports::{ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_domain::webhook::WebhookUrl;
use std::collections::BTreeSet;
use std::sync::Arc;
use zeroize::Zeroizing;

const CONFIG_PATH: &str = "ServiceProviderConfig";
const MEDIA_TYPE: &str = "application/scim+json";
/// The most groups of one account, nested ones included. Each costs a request.
const MAX_GROUPS: usize = 200;
/// A name that no user or group has.
const UNUSED_NAME: &str = "passquorum check";
const UNDECLARED_WARNING: &str = "does not say in a ServiceProviderConfig that it takes passwords, so it may ignore them. Change a test user's password, and sign in there.";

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

/// Returns what could not be checked, as a sentence that lacks its subject.
pub(super) async fn check(ports: &Ports, target: &ScimTarget) -> Result<Option<&'static str>, SystemError> {
    let client = ScimClient::new(ports, target)?;
    let support = client.require_support().await?;
    client.search_users(target.attribute, UNUSED_NAME, support).await?;
    if let Some(id) = client.fetch_excluded_groups(target).await?.first() {
        client.search_parents(id).await?;
    }
    Ok((support == PasswordSupport::Undeclared).then_some(UNDECLARED_WARNING))
}

/// Warns of what [`check`] finds. A service that does not answer gets a finding from the nodes' own probes.
pub(crate) async fn support_warning(ports: &Ports, system: &ConnectedSystem) -> Option<String> {
    let target = system.scim()?;
    let client = ScimClient::new(ports, target).ok()?;
    let request = client.build_request(HttpMethod::Get, CONFIG_PATH).ok()?;
    let result = match client.services.send_http(request).await {
        Err(ServiceError::Unreachable(_) | ServiceError::Timeout) => return None,
        Err(error) => Err(permanent_error(error)),
        Ok(_) => check(ports, target).await,
    };
    let name = &system.name;
    match result {
        Ok(warning) => warning.map(|warning| format!("The connected system {name} {warning}")),
        Err(error) => Some(format!("The connected system {name} cannot be used: {}.", error.cause)),
    }
}

pub(super) async fn find_account(
    ports: &Ports,
    target: &ScimTarget,
    value: &str,
) -> Result<ScimAccount, SystemError> {
    let client = ScimClient::new(ports, target)?;
    let attribute = target.attribute;
    let support = client.require_support().await?;
    let user = match <[ScimResource; 1]>::try_from(client.search_users(attribute, value, support).await?) {
        Ok([user]) if user.has_value(attribute, value) => user,
        Err(users) if users.len() > 1 => return Err(SystemError::ambiguous(attribute.name(), value)),
        Ok(_) | Err(_) => return Err(SystemError::no_account(attribute.name(), value)),
    };
    let name = user.user_name.clone().unwrap_or_else(|| user.id.clone());
    if !user.is_active {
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
            Ok(response) => Err(patch_error(&response)),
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

    async fn get(&self, path: &str) -> Result<HttpResponse, SystemError> {
        let request = self.build_request(HttpMethod::Get, path)?;
        self.services
            .send_http(request)
            .await
            .map_err(|error| SystemError::new(ErrorCode::ServiceFailed, error))
    }

    async fn fetch_support(&self) -> Result<PasswordSupport, SystemError> {
        let response = self.get(CONFIG_PATH).await?;
        match response.status {
            200 => Ok(parse_support(&response.body)),
            429 | 502.. => Err(status_error(response.status)),
            _ => Ok(PasswordSupport::Undeclared),
        }
    }

    /// A service without support may answer 200 to a password that it ignores.
    async fn require_support(&self) -> Result<PasswordSupport, SystemError> {
        match self.fetch_support().await? {
            PasswordSupport::Unsupported(cause) => Err(SystemError::forbidden(cause)),
            support => Ok(support),
        }
    }

    /// The matches of all pages (RFC 7644, 3.4.2.4). `None` is HTTP 404, which some services send for an empty result.
    async fn search(
        &self,
        endpoint: &str,
        attribute: &str,
        value: &str,
        attributes: &str,
    ) -> Result<Option<Vec<ScimResource>>, SystemError> {
        let filter = url_encode(&format!("{attribute} eq {}", serde_json::Value::from(value)));
        let first_path = format!("{endpoint}?filter={filter}&attributes={attributes}");
        let mut path = first_path.clone();
        let mut first_total = None;
        let mut ids = BTreeSet::new();
        let mut resources: Vec<ScimResource> = Vec::new();
        loop {
            let response = self.get(&path).await?;
            if response.status == 404 && resources.is_empty() {
                return Ok(None);
            }
            if response.status != 200 {
                let SystemError { code, cause } = status_error(response.status);
                return Err(SystemError::new(
                    code,
                    format!("{cause}, at a search in {endpoint} by {attribute}"),
                ));
            }
            let page = parse_page(&response.body)
                .map_err(|problem| permanent_error(format!("its answer for {endpoint} {problem}")))?;
            let total = *first_total.get_or_insert(page.total);
            if total > MAX_GROUPS {
                return Err(permanent_error(format!(
                    "a search in {endpoint} by {attribute} has {total} matches, and the limit is {MAX_GROUPS}"
                )));
            }
            // Pages that shift or repeat could hide an excluded group.
            let is_consistent =
                page.total == total && page.resources.iter().all(|resource| ids.insert(resource.id.clone()));
            let is_last = page.resources.is_empty();
            resources.extend(page.resources);
            if is_consistent && resources.len() == total {
                return Ok(Some(resources));
            }
            if !is_consistent || is_last || resources.len() > total {
                return Err(permanent_error(format!(
                    "its pages do not add up to its {total} matches in {endpoint}"
                )));
            }
            path = format!("{first_path}&startIndex={}", resources.len() + 1);
        }
    }

    async fn search_users(
        &self,
        attribute: ScimAttribute,
        value: &str,
        support: PasswordSupport,
    ) -> Result<Vec<ScimResource>, SystemError> {
        let users =
            self.search("Users", attribute.name(), value, "userName,externalId,active,groups").await?;
        let may_be_wrong_url = users.is_none() && support == PasswordSupport::Undeclared;
        if may_be_wrong_url && self.get("Users?count=1&attributes=id").await?.status != 200 {
            return Err(permanent_error("it answers with HTTP 404 for Users; check the URL"));
        }
        Ok(users.unwrap_or_default())
    }

    async fn search_groups(&self, name: &str) -> Result<Option<Vec<ScimResource>>, SystemError> {
        self.search("Groups", "displayName", name, "displayName").await
    }

    /// The groups with this member. HTTP 404 means none only at a service that also sends it for an unknown name.
    async fn search_parents(&self, id: &str) -> Result<Vec<ScimResource>, SystemError> {
        let groups = self.search("Groups", "members.value", id, "displayName").await?;
        if groups.is_none() && self.search_groups(UNUSED_NAME).await?.is_some() {
            return Err(permanent_error("it answers with HTTP 404, at a search in Groups by members.value"));
        }
        Ok(groups.unwrap_or_default())
    }

    /// Their ids. A group that was renamed must not let its members in.
    async fn fetch_excluded_groups(&self, target: &ScimTarget) -> Result<BTreeSet<String>, SystemError> {
        let mut ids = BTreeSet::new();
        for name in &target.excluded_groups {
            let groups = self.search_groups(name).await?.unwrap_or_default();
            if groups.is_empty() {
                return Err(permanent_error(format!("the excluded group {name:?} does not exist")));
            }
            ids.extend(groups.into_iter().map(|group| group.id));
        }
        Ok(ids)
    }

    /// The ids of the user's groups at any depth. Services need not fill `groups`, nor list nested groups there.
    async fn fetch_groups(&self, user: &ScimResource) -> Result<BTreeSet<String>, SystemError> {
        let mut group_ids: BTreeSet<_> = user.group_ids.iter().cloned().collect();
        let mut members: Vec<_> = group_ids.iter().chain([&user.id]).cloned().collect();
        while !members.is_empty() {
            if group_ids.len() > MAX_GROUPS {
                return Err(permanent_error(format!("the account is in more than {MAX_GROUPS} groups")));
            }
            let batch = members.split_off(members.len().saturating_sub(8));
            let searches: Vec<_> = batch.iter().map(|id| self.search_parents(id)).collect();
            let parents = try_join_all(searches).await?.into_iter().flatten().map(|group| group.id);
            members.extend(parents.filter(|id| group_ids.insert(id.clone())));
        }
        Ok(group_ids)
    }
}

/// It has no text of the response, since a service may quote the password.
fn patch_error(response: &HttpResponse) -> SystemError {
    let status = response.status;
    match (status, parse_request_error(&response.body)) {
        (400 | 422, Some(scim_type)) => SystemError::forbidden(format!(
            "it takes no password for this account (HTTP {status}, {scim_type})"
        )),
        (400 | 422, None) => {
            SystemError::new(ErrorCode::PasswordPolicy, format!("it refuses the password (HTTP {status})"))
        }
        (405 | 501, _) => SystemError::forbidden(format!("it does not take PATCH requests (HTTP {status})")),
        (300..=499 | 503, _) => status_error(status),
        _ => SystemError::new(ErrorCode::UnknownOutcome, format!("it answers with HTTP {status}")),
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
