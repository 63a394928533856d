//! The preconditions and bodies of API requests.

use bytes::Bytes;
use http::header::{IF_MATCH, IF_NONE_MATCH};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use passquorum_sites::api::request::{RawBody, base_revision, parse_if_match, parse_if_none_match};
use passquorum_sites_engine::helpdesk::api::TaskRequest;

fn with(name: HeaderName, value: &'static str) -> HeaderMap {
    HeaderMap::from_iter([(name, HeaderValue::from_static(value))])
}

#[test]
fn a_condition_is_one_quoted_revision_or_a_star() {
    assert_eq!(parse_if_match(&HeaderMap::new()), Ok(None));
    assert_eq!(parse_if_match(&with(IF_MATCH, "\"12\"")), Ok(Some(12)));
    for broken in ["12", "*", "\"x\"", "W/\"12\"", "\"1\", \"2\"", "\"\""] {
        assert!(parse_if_match(&with(IF_MATCH, broken)).is_err(), "{broken}");
    }
    assert_eq!(parse_if_none_match(&with(IF_NONE_MATCH, "*")), Ok(true));
    assert!(parse_if_none_match(&with(IF_NONE_MATCH, "\"1\"")).is_err());
}

#[test]
fn edit_requires_a_base_revision() {
    let problem = base_revision(&HeaderMap::new()).unwrap_err();
    assert_eq!(problem.status, StatusCode::PRECONDITION_REQUIRED);
}

#[test]
fn a_list_is_not_taken_for_the_object_whose_fields_it_could_be() {
    #[derive(Debug, PartialEq, serde::Deserialize)]
    struct Form {
        #[serde(default)]
        to: Option<u64>,
    }
    for list in ["[]", "[1]", "", "null", "\"to\""] {
        let body = RawBody(Bytes::from_static(list.as_bytes()));
        assert!(body.json::<Form>().is_err(), "{list}");
        assert!(body.secret_json::<Form>().is_err(), "{list}");
    }
    assert_eq!(RawBody(Bytes::from_static(b" \r\n{}")).json(), Ok(Form { to: None }));
}

#[test]
fn a_body_that_holds_a_secret_is_never_quoted() {
    #[derive(Debug, serde::Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Form {
        #[expect(dead_code, reason = "only its parsing is tested")]
        bind_password: bool,
    }
    let body = RawBody(Bytes::from_static(b"{\"bind_password\": \"planted\"}"));
    assert!(!body.secret_json::<Form>().unwrap_err().detail.contains("planted"));
    let unknown = RawBody(Bytes::from_static(b"{\"planted\": 1}"));
    assert!(!unknown.secret_json::<Form>().unwrap_err().detail.contains("planted"));
    assert!(unknown.json::<Form>().unwrap_err().detail.contains("planted"), "elsewhere the field is named");
}

#[test]
fn a_body_is_utf8_with_or_without_a_byte_order_mark() {
    let parse = |body: &'static [u8]| RawBody(Bytes::from_static(body)).secret_json::<serde_json::Value>();
    assert!(parse(b"\xef\xbb\xbf{}").is_ok());
    for body in [&b"{\"a\":\"\xfc\"}"[..], b"\xff\xfe{\0}\0"] {
        assert!(format!("{:?}", parse(body)).contains("not UTF-8"));
    }
}

#[test]
fn an_error_names_its_field_but_no_secret() {
    for (body, field, hint) in [
        (r#"{"person": {"Name": "planted"}}"#, "person.Name", "`name`"),
        (r#"{"person": {"planted": 1}}"#, "person", "`guid`"),
        (r#"{"planted: x": 1}"#, "body", "`session`"),
        (r#"{"person": {"name": "planted"}}"#, "person.guid", "missing"),
        (r#"{"task": "planted"}"#, "task", "`assign-passcode`"),
        (r#"{"fields": {"hours": "planted"}}"#, "fields.hours", "invalid type"),
        (r#"{"session": planted}"#, "session", "line 1"),
    ] {
        let problem = RawBody(Bytes::from(body)).secret_json::<TaskRequest>().map(drop).unwrap_err();
        assert_eq!(problem.fields[0].field, field, "{body}");
        assert!(problem.detail.contains(hint) && !problem.detail.contains("planted"), "{problem:?}");
    }
    assert!(RawBody(Bytes::from("{} {}")).json::<serde_json::Value>().is_err());
}
