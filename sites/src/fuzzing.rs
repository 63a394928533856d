//! Fuzz targets for what browsers and API clients send. Only tests and the fuzzer call them; each function
//! takes any bytes, and a finding is a panic.

use crate::extract::computer::ComputerParams;
use crate::extract::tab::BrowserTab;
use crate::extract::{cookies, source};
use crate::extract::{path_prefix, svg};
use crate::static_files::negotiation;
use crate::{admin, api};
use http::{HeaderMap, HeaderValue, Request, Uri, header};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::audit::note::{AuditNote, split_detail};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::notify::objection_link;
use passquorum_sites_engine::ports::SiteSettings;
use passquorum_sites_engine::run::RunProgress;
use passquorum_sites_engine::staff::sign_in::openid::AuthorizationRequest;
use passquorum_sites_engine::visitor::FormData;
use passquorum_sites_engine::visitor::session::{StaffSession, decode_sealed, parse_unexpired, store};

/// The body of a form, read as fields of the Self-Service site and as the Admin site's form of a policy.
pub fn forms(data: &[u8]) {
    drop(svg::normalize(data.to_vec()));
    let _ =
        passquorum_sites_engine::configuration::logo_warnings::svg_warning(&String::from_utf8_lossy(data));
    drop(path_prefix::prefix_urls("/pw", &String::from_utf8_lossy(data)));
    let _ = svg::has_illustrator_data(data);
    drop(objection_link::parse_unverified(&String::from_utf8_lossy(data)));
    let Ok(form) = FormData::parse(data) else { return };
    for name in ["name", "csrf", "step", "answer-0", "password"] {
        form.text(name);
        drop(form.password(name));
        drop(form.answer(name));
    }
    form.iter().for_each(|(_, value)| admin::fuzzing::text(value));
    admin::fuzzing::fields(form);
}

/// Parses the bytes as a `Cookie` header, and as the plaintext of a sealed cookie or audit detail. Only a holder of the
/// realm key or another release could produce such a plaintext.
pub fn cookies(data: &[u8]) {
    let headers = single_header(header::COOKIE, data);
    cookies::browser_id(&headers);
    if let Some(run) = cookies::sealed_run(&headers) {
        assert!(cookies::set_run(run).is_ok(), "what a browser carries can be kept");
    }
    drop((
        cookies::return_path(&headers).map(cookies::set_return_path),
        cookies::language(&headers).as_ref().map(cookies::set_language),
    ));
    let detail = split_detail(data);
    if let Ok(text) = str::from_utf8(data) {
        assert_eq!(detail, (text.to_owned(), None), "no note can imitate facts");
        audit_note(text);
        drop((
            decode_sealed(text),
            store::parse_reference(text),
            AuthorizationRequest::parse(text, Site::Admin),
        ));
    }
    // A browser carries the failure of its last form without a seal.
    if let Ok(error) = serde_json::from_slice::<AppError>(data) {
        drop((error.http_status(), error.remedy(Site::SelfService), error.localize(&Texts::english())));
    }
    if let Some(progress) = parse_unexpired::<RunProgress>(data, Timestamp(0)) {
        progress.step_marker();
        progress.with_next_ticket();
    }
    if let Some(staff) = parse_unexpired::<StaffSession>(data, Timestamp(0)) {
        let _ = staff.actor();
    }
}

/// Reads the text as a note, and writes it as a name that somebody typed.
fn audit_note(text: &str) {
    let note = AuditNote(text);
    drop((
        note.address(),
        note.logon_names(),
        note.operator(),
        note.author(),
        note.requester_logon_name(note.head()),
    ));
    let origin = std::net::IpAddr::from([192, 0, 2, 1]).into();
    assert_eq!(AuditNote(&AuditNote::visit(text, origin)).logon_names(), [text]);
    assert_eq!(AuditNote(&AuditNote::sign_in(&text, origin)).sign_in_name(), Some(text));
}

/// Parses the bytes as the headers that carry the caller's token, source address, codings and preconditions, and as the request's URL.
pub fn api_headers(data: &[u8]) {
    if let Ok(uri) = Uri::try_from(data) {
        drop(path_prefix::strip_prefix("/pw", &uri));
        let query = ComputerParams::from_uri(&uri).query_string();
        let reparsed =
            Uri::try_from(format!("/{query}")).map(|uri| ComputerParams::from_uri(&uri).query_string());
        assert_eq!(reparsed.ok(), Some(query));
        drop(BrowserTab::from_uri(&uri).cookie());
    }
    api::fuzzing::headers(&|name| single_header(name, data));
    negotiation::preferred_coding(&single_header(header::ACCEPT_ENCODING, data));
    negotiation::is_cached(&single_header(header::IF_NONE_MATCH, data), "\"12\"");
    let mut request = Request::new(());
    *request.headers_mut() = single_header(header::HeaderName::from_static("x-forwarded-for"), data);
    let mut settings = SiteSettings::new("node");
    settings.trusted_proxies =
        [[0, 0, 0, 0], [192, 0, 2, 1]].map(|address| std::net::IpAddr::from(address).into()).into();
    source::client_ip(&request, &settings);
}

fn single_header(name: header::HeaderName, data: &[u8]) -> HeaderMap {
    HeaderValue::from_bytes(data).map(|value| HeaderMap::from_iter([(name, value)])).unwrap_or_default()
}
