//! Tests of the requests to a provider, and of what its answers mean.

use super::*;
use passquorum_async_methods::async_methods;
use passquorum_domain::config::factors::ProviderTemplate;
use passquorum_domain::ports::{DatagramSocket, HttpResponse};
use passquorum_domain::types::address::HostPort;
use proptest::prelude::*;

struct Answers(u16, &'static str);

#[async_methods]
impl ExternalServices for Answers {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        let is_token = request.url.path().ends_with("/token");
        let (status, body) = if is_token { (200, r#"{"access_token":"t"}"#) } else { (self.0, self.1) };
        Ok(HttpResponse { status, body: Zeroizing::new(body.into()) })
    }

    async fn connect_udp(&self, _: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        Err(ServiceError::Timeout)
    }
}

fn client(template: ProviderTemplate, status: u16, body: &'static str) -> ProviderClient {
    let provider = MessageProvider { user: "AC1".into(), ..template.to_provider("one".parse().unwrap()) };
    ProviderClient {
        services: Arc::new(Answers(status, body)),
        provider,
        password: Zeroizing::new("key".into()),
        tokens: AccessTokenCache::default(),
        now: Timestamp(0),
    }
}

#[test]
fn a_call_spells_its_code_and_carries_the_account() {
    let client = client(ProviderTemplate::TwilioCall, 200, "");
    let values = ProviderVariables {
        to: "+4930123456".into(),
        language: voice_language(&"de".parse().unwrap()),
        ..ProviderVariables::default()
    };
    let message = client.render_message(&values, "123", "%PASS% %CODE%");
    assert_eq!(*message, "%PASS% 1, 2, 3");
    let request = client.build_request(&client.provider.start, &values, "123", &message).unwrap();
    assert_eq!(request.url.path(), "/2010-04-01/Accounts/AC1/Calls.json");
    assert_eq!(*request.headers[1].1, "Basic QUMxOmtleQ==");
    let fields: Vec<_> = form_urlencoded::parse(&request.body).map(|(_, value)| value).collect();
    assert_eq!(
        fields,
        ["+4930123456", "", "<Response><Say loop=\"3\" language=\"de-DE\">%PASS% 1, 2, 3</Say></Response>"]
    );
}

#[tokio::test]
async fn a_refusal_with_status_200_may_concern_the_recipient() {
    for (template, body) in [
        (ProviderTemplate::VonageSms, r#"{"status": "7"}"#),
        (ProviderTemplate::InfobipSms, r#"{"groupName": "REJECTED"}"#),
    ] {
        let result = client(template, 200, body).start(&ProviderVariables::default(), "1", "").await;
        assert!(result.unwrap_err().may_concern_recipient(), "{body}");
    }
}

#[tokio::test]
async fn only_an_expected_answer_is_a_yes() {
    use ProviderError::{NoReference, Redirect, Status, Unmatched};
    use ProviderTemplate::{StarlingCode, StarlingPush, VonageSms};
    let values = ProviderVariables { account: "7".into(), ..ProviderVariables::default() };
    let start = async |template, status, body| client(template, status, body).start(&values, "1", "").await;
    assert_eq!(start(VonageSms, 200, r#"{"status": "0"}"#).await, Ok(String::new()));
    assert_eq!(start(VonageSms, 200, "{}").await, Err(Unmatched(200)));
    assert_eq!(
        start(VonageSms, 200, r#"[{"status": "0"}, {"status": "9"}]"#).await,
        Err(ProviderError::Refused(200))
    );
    assert_eq!(start(VonageSms, 500, r#"{"status": "0"}"#).await, Err(Status(500)));
    assert_eq!(start(VonageSms, 302, r#"{"status": "0"}"#).await, Err(Redirect(302)));
    assert_eq!(start(StarlingPush, 200, r#"{"id":"a1"}"#).await, Ok("a1".into()));
    assert_eq!(start(StarlingPush, 200, "<html>").await, Err(NoReference));
    let poll = async |body| client(StarlingPush, 200, body).poll(&values).await.unwrap();
    assert_eq!(poll(r#"{"status":"approved"}"#).await, Some(true));
    assert_eq!(poll(r#"{"status":"pending"}"#).await, None);
    assert_eq!(poll(r#"{"status":"denied","last":{"status":"approved"}}"#).await, Some(false));
    let check = async |status| client(StarlingCode, status, "").check_code(&values, "123456").await;
    assert_eq!(
        [check(200).await, check(401).await, check(204).await],
        [Ok(true), Ok(false), Err(Status(204))]
    );
}

#[tokio::test]
async fn an_account_cannot_lead_to_another_path() {
    let values = ProviderVariables { account: "..".into(), ..ProviderVariables::default() };
    let checked = client(ProviderTemplate::StarlingCode, 200, "").check_code(&values, "123456").await;
    assert_eq!(checked, Err(ProviderError::Address));
}

proptest! {
    #[test]
    fn any_value_stays_a_value(value in "(%PASS%|[\"\\\\<&=\r\n+]|.){0,20}") {
        let at = |template, context| fill_template(template, context, |_| &value);
        let json: Vec<String> = serde_json::from_str(&at("[\"%TO%\"]", EscapeContext::Json)).unwrap();
        prop_assert_eq!(json, [value.as_str()]);
        let form = at("a=%TO%", EscapeContext::Url);
        let fields: Vec<_> = form_urlencoded::parse(form.as_bytes()).map(|(_, value)| value).collect();
        prop_assert_eq!(fields, [value.as_str()]);
        prop_assert!(!at("%TO%", EscapeContext::Header).contains(char::is_control));
        prop_assert!(!at("%TO%", EscapeContext::Xml).replace("&#", "").contains(['<', '"', '&']));
    }
}
