//! RADIUS servers and a provider that note each request and take a second to answer.

use md5::{Digest as _, Md5};
use passquorum_async_methods::async_methods;
use passquorum_domain::ports::{DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError};
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::time::Span;
use serde_json::Value;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::timeout;

pub(super) const SECRET: &[u8] = b"shared-secret";

#[derive(Default)]
pub(crate) struct Played {
    state: Arc<Mutex<Script>>,
    arrived: Notify,
}

#[derive(Default)]
pub(super) struct Script {
    /// The addresses of RADIUS servers that do not answer.
    pub(super) silent: Vec<&'static str>,
    /// Whether the RADIUS servers accept everything.
    pub(super) fails_open: bool,
    /// The names of the decoys that followed an Accept.
    pub(super) decoys: Vec<String>,
    /// The server and the bytes of each other datagram.
    pub(super) datagrams: Vec<(String, Vec<u8>)>,
    /// The path and the body of each HTTP request.
    pub(super) requests: Vec<(String, Value)>,
    /// The status of every HTTP answer, if the provider is broken.
    pub(super) broken: Option<u16>,
    /// How many access tokens were given out. Only the last one is valid.
    pub(super) tokens: u32,
    /// What the user has done with the notification.
    pub(super) approval: &'static str,
}

impl Played {
    pub(super) fn script(&self) -> MutexGuard<'_, Script> {
        self.state.lock().unwrap()
    }

    pub(crate) fn approve_all(&self) {
        self.script().approval = "approved";
    }

    /// Lets enough simulated time pass for the requests that nodes send in the background.
    pub(crate) async fn wait_for_requests(&self) {
        pass(Span::seconds(30)).await;
    }

    /// The code in the newest text message to one of these numbers. It forgets all requests.
    pub(crate) async fn take_code(&self, numbers: &[&str]) -> Option<String> {
        self.wait_for_requests().await;
        let requests = std::mem::take(&mut self.script().requests);
        let message = requests.iter().map(|(_, body)| &body["messages"][0]).rfind(|message| {
            numbers.iter().any(|number| message["destinations"][0]["to"] == number.trim_start_matches('+'))
        })?;
        Some(message["content"]["text"].as_str()?[..6].to_owned())
    }

    /// Waits for the HTTP request with this index, and returns its body.
    pub(super) async fn body(&self, index: usize) -> Value {
        loop {
            let found = self.script().requests.get(index).map(|(_, body)| body.clone());
            match found {
                Some(body) => return body,
                None => timeout(Duration::from_secs(60), self.arrived.notified()).await.unwrap(),
            }
        }
    }

    /// The code in the text message with this index.
    pub(super) async fn code(&self, index: usize) -> String {
        self.body(index).await["messages"][0]["content"]["text"].as_str().unwrap()[..6].to_owned()
    }
}

/// Lets simulated time pass.
pub(super) async fn pass(span: Span) {
    timeout(Duration::from_millis(span.0), std::future::pending::<()>()).await.unwrap_err();
}

#[async_methods]
impl ExternalServices for Played {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        let path = request.url.path();
        let carries = |end: &[u8]| request.headers.iter().any(|(_, value)| value.as_bytes().ends_with(end));
        if path.ends_with("/token") {
            assert!(carries(b"Basic YWNjb3VudDpzaGFyZWQtc2VjcmV0"));
            self.script().tokens += 1;
            let body = format!(r#"{{"access_token":"t{}"}}"#, self.script().tokens);
            return Ok(HttpResponse { status: 200, body: body.into_bytes().into() });
        }
        if !carries(SECRET) && !carries(format!("Bearer t{}", self.script().tokens).as_bytes()) {
            return Ok(HttpResponse { status: 401, body: Vec::new().into() });
        }
        self.script()
            .requests
            .push((path.clone(), serde_json::from_slice(&request.body).unwrap_or_default()));
        self.arrived.notify_one();
        pass(Span::seconds(1)).await;
        let Script { broken, approval, .. } = *self.script();
        let (status, body) = match path.as_str() {
            "/sms/3/messages" => (200, r#"{"groupName":"PENDING"}"#.to_owned()),
            "/v1/Users/alice/approvalrequests" => (200, r#"{"id":"r/1"}"#.to_owned()),
            "/v1/ApprovalRequests/r%2F1" => (200, format!(r#"{{"status":"{approval}"}}"#)),
            "/v1/Users/alice/verify?tokenResponse=7654321" => (200, String::new()),
            _ if path.contains("/verify?") => (401, String::new()),
            _ => (404, String::new()),
        };
        Ok(HttpResponse { status: broken.unwrap_or(status), body: body.into_bytes().into() })
    }

    async fn connect_udp(&self, server: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        // The directory in memory speaks no Kerberos.
        if server.as_str().ends_with(":88") {
            return Err(ServiceError::Timeout);
        }
        Ok(Box::new(Socket {
            state: self.state.clone(),
            server: server.to_string(),
            answer: None,
            delay: Span(0),
        }))
    }
}

struct Socket {
    state: Arc<Mutex<Script>>,
    server: String,
    answer: Option<Vec<u8>>,
    delay: Span,
}

pub(super) fn attribute(packet: &[u8], kind: u8) -> Option<&[u8]> {
    let mut rest = &packet[20..];
    while let [found, length, ..] = *rest {
        let (one, after) = rest.split_at(length.into());
        if found == kind {
            return Some(&one[2..]);
        }
        rest = after;
    }
    None
}

#[async_methods]
impl DatagramSocket for Socket {
    /// The answer depends on the password alone, so that any name could pass.
    async fn send(&mut self, request: &[u8]) -> Result<(), ServiceError> {
        let mut script = self.state.lock().unwrap();
        let pad = Md5::digest([SECRET, &request[4..20]].concat());
        let clear = attribute(request, 2).unwrap().iter().zip(pad).map(|(hidden, pad)| hidden ^ pad);
        let password: Vec<u8> = clear.take_while(|byte| *byte != 0).collect();
        let name = String::from_utf8_lossy(attribute(request, 1).unwrap());
        let state = attribute(request, 24);
        if name.starts_with("unknown-") && state.is_none() && password.iter().all(u8::is_ascii_digit) {
            script.decoys.push(name.into_owned());
        } else {
            script.datagrams.push((self.server.clone(), request.to_vec()));
        }
        let (code, body): (u8, &[u8]) = match (&password[..], state) {
            _ if script.fails_open => (2, b""),
            (b"at-once" | b"push", None) | (b"424242", Some(b"S1")) => (2, b""),
            ([b'p', b'i', b'n', ..], _) => (11, b"\x12\x0a<b>Code?\x18\x04S1"),
            _ => (3, b"\x12\x0eNo such user"),
        };
        let head = [code, request[1], 0, 20 + u8::try_from(body.len()).unwrap()];
        let digest = Md5::digest([&head[..], &request[4..20], body, SECRET].concat());
        self.delay = Span::seconds(if password.starts_with(b"push") { 60 } else { 1 });
        let is_silent = script.silent.contains(&self.server.as_str());
        self.answer = (!is_silent).then(|| [&head[..], &digest[..], body].concat());
        Ok(())
    }

    async fn receive(&mut self, timeout: Span) -> Result<Vec<u8>, ServiceError> {
        self.answer.take_if(|_| self.delay > timeout);
        pass(if self.answer.is_some() { self.delay } else { timeout }).await;
        self.answer.take().ok_or(ServiceError::Timeout)
    }
}
