//! Reads the responses of a SCIM service. Names have no case (RFC 7643, 2.1), and services mix up strings, numbers and booleans.

use serde_json::Value;

pub(super) struct ListPage {
    /// The number of matches on all pages.
    pub(super) total: usize,
    pub(super) resources: Vec<ScimResource>,
}

/// A user or a group.
pub(super) struct ScimResource {
    pub(super) id: String,
    pub(super) user_name: Option<String>,
    pub(super) external_id: Option<String>,
    pub(super) is_active: bool,
    pub(super) group_ids: Vec<String>,
}

/// What a `ServiceProviderConfig` says about setting a password (RFC 7643, 5).
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PasswordSupport {
    Declared,
    Undeclared,
    /// With the cause.
    Unsupported(&'static str),
}

pub(super) fn parse_support(body: &[u8]) -> PasswordSupport {
    let config: Value = serde_json::from_slice(body).unwrap_or_default();
    let supports = |feature: &str| to_bool(field(field(&config, feature)?, "supported")?);
    match (supports("changePassword"), supports("patch")) {
        (Some(false), _) => PasswordSupport::Unsupported(
            "it does not take passwords (changePassword is false in its ServiceProviderConfig); turn that on there, or remove the system",
        ),
        (_, Some(false)) => PasswordSupport::Unsupported(
            "it does not take PATCH requests (patch is false in its ServiceProviderConfig); turn that on there, or remove the system",
        ),
        (Some(true), Some(true)) => PasswordSupport::Declared,
        _ => PasswordSupport::Undeclared,
    }
}

/// An error completes the sentence "its answer …".
pub(super) fn parse_page(body: &[u8]) -> Result<ListPage, &'static str> {
    const NO_LIST: &str = "is not a SCIM list; check the URL";
    let list: Value = serde_json::from_slice(body).map_err(|_| NO_LIST)?;
    let total = text_field(&list, "totalResults").and_then(|total| total.parse().ok()).ok_or(NO_LIST)?;
    let resources = list_field(&list, "Resources").iter().map(parse_resource).collect::<Result<_, _>>()?;
    Ok(ListPage { total, resources })
}

fn parse_resource(resource: &Value) -> Result<ScimResource, &'static str> {
    let is_active = field(resource, "active").map_or(Some(true), to_bool);
    let group_ids: Option<_> =
        list_field(resource, "groups").iter().map(|group| text_field(group, "value")).collect();
    Ok(ScimResource {
        id: text_field(resource, "id").filter(|id| !id.is_empty()).ok_or("has an entry without an id")?,
        user_name: text_field(resource, "userName"),
        external_id: text_field(resource, "externalId"),
        is_active: is_active.ok_or("has an account whose \"active\" is neither true nor false")?,
        group_ids: group_ids.ok_or("has an account with a group that has no \"value\"")?,
    })
}

/// The type of an error, if it blames the request and not the value (RFC 7644, 3.12). It returns no text of the response, since that
/// may quote the password.
pub(super) fn parse_request_error(body: &[u8]) -> Option<&'static str> {
    let error: Value = serde_json::from_slice(body).ok()?;
    let scim_type = field(&error, "scimType")?.as_str()?;
    ["invalidPath", "noTarget", "mutability"].into_iter().find(|known| known.eq_ignore_ascii_case(scim_type))
}

fn field<'v>(object: &'v Value, name: &str) -> Option<&'v Value> {
    let (_, value) = object.as_object()?.iter().find(|(key, _)| key.eq_ignore_ascii_case(name))?;
    (!value.is_null()).then_some(value)
}

fn text_field(object: &Value, name: &str) -> Option<String> {
    match field(object, name)? {
        Value::String(text) => Some(text.clone()),
        // A float has lost digits, and could name another account.
        Value::Number(number) if !number.is_f64() => Some(number.to_string()),
        _ => None,
    }
}

fn list_field<'v>(object: &'v Value, name: &str) -> &'v [Value] {
    match field(object, name) {
        Some(Value::Array(values)) => values,
        Some(value) => std::slice::from_ref(value),
        None => &[],
    }
}

fn to_bool(value: &Value) -> Option<bool> {
    value.as_bool().or_else(|| value.as_str()?.to_ascii_lowercase().parse().ok())
}

/// The part of a fuzz target about SCIM.
#[cfg(any(feature = "testing", fuzzing))]
pub fn fuzz_scim_response(body: &[u8]) {
    drop((parse_support(body), parse_page(body), parse_request_error(body)));
}
