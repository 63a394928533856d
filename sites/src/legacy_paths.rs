//! Redirects the paths of the replaced product's sites, so that legacy clients and bookmarks work. They match in any
//! letter case and with any subpath.
//!
//! Legacy clients at the logon screen open `/PMUser` and `/PMUserADLDS`. The redirect is a 302, since the web view of
//! an old Windows does not know 308. It keeps the domain controller that the client names.

use crate::extract::computer::ComputerParams;
use crate::extract::entry_point::EntryPoint;
use crate::page_error::PageError;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, Method, StatusCode, Uri, header};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::error::AppError;

const SELF_SERVICE_REDIRECTS: [(&str, EntryPoint); 4] = [
    ("pmuser", EntryPoint::LegacyLogon),
    ("pmuseradlds", EntryPoint::LegacyLogon),
    ("pmselfservice", EntryPoint::Browser),
    ("pmnewuser", EntryPoint::Browser),
];
const STAFF_REDIRECTS: [(&str, &str); 2] = [("pmhelpdesk", "/helpdesk/"), ("pmadmin", "/admin/")];

/// Redirects the old paths of every site. Any other path is answered with *not found*.
pub(crate) async fn redirect_all_sites(method: Method, uri: Uri) -> Response {
    redirect_or_not_found(&method, self_service_target(&uri).or_else(|| staff_target(&uri)))
}

/// The same on a node that serves the Self-Service site only.
pub(crate) async fn redirect_self_service(method: Method, uri: Uri) -> Response {
    redirect_or_not_found(&method, self_service_target(&uri))
}

fn self_service_target(uri: &Uri) -> Option<String> {
    let entry_point = find_target(uri, &SELF_SERVICE_REDIRECTS)?;
    Some(format!("{}{}", entry_point.home_path(), ComputerParams::from_uri(uri).query_string()))
}

fn staff_target(uri: &Uri) -> Option<String> {
    find_target(uri, &STAFF_REDIRECTS).map(str::to_owned)
}

fn find_target<T: Copy>(uri: &Uri, redirects: &[(&str, T)]) -> Option<T> {
    let first_segment = uri.path().split('/').nth(1).unwrap_or_default();
    redirects.iter().find(|(name, _)| name.eq_ignore_ascii_case(first_segment)).map(|(_, target)| *target)
}

fn redirect_or_not_found(method: &Method, target: Option<String>) -> Response {
    let target = target.filter(|_| [Method::GET, Method::HEAD].contains(method));
    match target.map(HeaderValue::try_from) {
        Some(Ok(target)) => (StatusCode::FOUND, [(header::LOCATION, target)]).into_response(),
        Some(Err(error)) => PageError(AppError::internal(error)).into_response(),
        None => PageError(AppError::new(ErrorCode::NotFound)).into_response(),
    }
}
