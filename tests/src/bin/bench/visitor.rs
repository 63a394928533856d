//! A user of the Self-Service site without a browser. It keeps one connection from its own address, its cookies, the
//! questions of the current page and the time that each response took.

pub(super) mod factors;

use crate::Failure;
use rand::RngExt as _;
use reqwest::{Certificate, Client, RequestBuilder, StatusCode, redirect};
use std::collections::hash_map::DefaultHasher;
use std::hash::{Hash as _, Hasher as _};
use std::net::{IpAddr, Ipv4Addr};
use std::time::{Duration, Instant};

const STEP: &str = "/self-service/step";
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// The site's address and its CA.
#[derive(Clone)]
pub(crate) struct Site {
    address: String,
    ca_certificate: Certificate,
}

impl Site {
    /// `authority` is a PEM file.
    pub(crate) fn new(address: String, authority: &str) -> Result<Self, Failure> {
        // Fails only if a provider is already installed, and that provider is ring too.
        let _ = rustls::crypto::ring::default_provider().install_default();
        Ok(Self { address, ca_certificate: Certificate::from_pem(&std::fs::read(authority)?)? })
    }

    /// A new visitor with a random loopback address, so that the per-source limits do not interfere.
    pub(crate) fn visitor(&self) -> Result<Visitor, Failure> {
        let [a, b, c] = rand::rng().random::<[u8; 3]>();
        let own = Ipv4Addr::new(127, a.max(1), b, c.clamp(1, 254));
        let client = Client::builder()
            .tls_certs_only([self.ca_certificate.clone()])
            .local_address(IpAddr::V4(own))
            .cookie_store(true)
            .redirect(redirect::Policy::none())
            .timeout(REQUEST_TIMEOUT)
            .build()?;
        Ok(Visitor { client, site: self.address.clone(), exchanges: Vec::new() })
    }
}

/// One request, and everything that an anonymous visitor can observe of its response.
pub(crate) struct Exchange {
    pub(crate) step: &'static str,
    pub(crate) status: StatusCode,
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body: String,
    pub(crate) took: Duration,
}

pub(crate) struct Visitor {
    client: Client,
    site: String,
    exchanges: Vec<Exchange>,
}

impl Visitor {
    /// The requests and responses so far, in order.
    pub(crate) fn exchanges(&self) -> &[Exchange] {
        &self.exchanges
    }

    /// Starts a task with this user name, and reads the next page.
    pub(crate) async fn begin(&mut self, task: &str, name: &str) -> Result<(), Failure> {
        let path = format!("/self-service/start/{task}");
        self.open("start", &path).await?;
        self.send(["name", "first step"], &path, vec![("name".to_owned(), name.to_owned())]).await
    }

    /// Enters this user name on the page for callers, with a number that no operator has created.
    pub(crate) async fn guess_number(&mut self, name: &str) -> Result<(), Failure> {
        let path = "/self-service/call";
        self.open("start", path).await?;
        self.expect("name=\"number\"")?;
        let fields = vec![("name".to_owned(), name.to_owned()), ("number".to_owned(), "123456".to_owned())];
        self.send(["name", "first step"], path, fields).await?;
        self.expect("the number is wrong")
    }

    /// Submits the current step and reads the next page. `steps` names these two exchanges.
    pub(crate) async fn step(
        &mut self,
        steps: [&'static str; 2],
        fields: Vec<(String, String)>,
    ) -> Result<(), Failure> {
        self.send(steps, STEP, fields).await
    }

    /// The right answers to the questions on the current page, as [`Visitor::register`] set them.
    pub(crate) fn answers(&self) -> Vec<(String, String)> {
        let labels = self.page().split("<label for=\"answer-").skip(1);
        let parts = labels.filter_map(|rest| rest.split_once("</label>")?.0.split_once("\">"));
        parts.map(|(number, question)| (format!("answer-{number}"), answer(question))).collect()
    }

    /// Registers with the password and an answer to each question. Where the page offers a list of questions, a hash of
    /// the user name picks one. If the workflow goes on to factors, the user registers these too.
    pub(crate) async fn register(&mut self, name: &str, password: &str) -> Result<(), Failure> {
        self.begin("register", name).await?;
        let password = vec![("password".to_owned(), password.to_owned())];
        self.step(["password", "questions"], password).await?;
        let mut fields = Vec::new();
        for (number, part) in self.page().split("<legend>").skip(1).enumerate() {
            let options: Vec<(&str, &str)> = part
                .split("<option value=\"")
                .filter_map(|rest| rest.split_once("</option>")?.0.split_once("\">"))
                .filter(|(id, _)| !id.is_empty())
                .collect();
            let question = if options.is_empty() {
                let label =
                    part.split_once("<label for=\"answer-").and_then(|(_, rest)| rest.split_once("\">"));
                label.and_then(|(_, rest)| rest.split_once("</label>")).map(|(text, _)| text)
            } else {
                let taken = options.get(digest(name) as usize % options.len());
                fields.extend(taken.map(|(id, _)| (format!("question-{number}"), (*id).to_owned())));
                taken.map(|(_, text)| *text)
            };
            fields.extend(question.map(|text| (format!("answer-{number}"), answer(text))));
        }
        self.step(["answers", "registered"], fields).await?;
        if self.expect("<h1>Your methods</h1>").is_ok() {
            return factors::register(self).await;
        }
        self.expect("Your security questions have been saved")
    }

    /// The first part of the current page between these texts.
    pub(crate) fn between(&self, start: &str, end: &str) -> Option<&str> {
        Some(self.page().split_once(start)?.1.split_once(end)?.0)
    }

    /// Fails unless the current page contains `words`.
    pub(crate) fn expect(&self, words: &str) -> Result<(), Failure> {
        if self.page().contains(words) {
            Ok(())
        } else {
            Err(format!("no {words:?} in {}", self.page()).into())
        }
    }

    fn page(&self) -> &str {
        self.exchanges.last().map_or("", |exchange| &exchange.body)
    }

    async fn open(&mut self, step: &'static str, path: &str) -> Result<(), Failure> {
        self.exchange(step, self.client.get(format!("{}{path}", self.site))).await
    }

    /// Submits the form of the current page, hidden fields included, and follows the redirect.
    async fn send(
        &mut self,
        [step, next]: [&'static str; 2],
        path: &str,
        mut fields: Vec<(String, String)>,
    ) -> Result<(), Failure> {
        for name in ["csrf", "step"] {
            let after = self.page().split_once(&format!("name=\"{name}\" value=\""));
            let value = after.and_then(|(_, rest)| rest.split_once('"')).map(|(value, _)| value.to_owned());
            fields.extend(value.map(|value| (name.to_owned(), value)));
        }
        self.exchange(step, self.client.post(format!("{}{path}", self.site)).form(&fields)).await?;
        let Some(last) = self.exchanges.last().filter(|last| last.status.is_redirection()) else {
            return Ok(());
        };
        let target =
            last.headers.iter().find(|(name, _)| name == "location").map(|(_, target)| target.clone());
        self.open(next, &target.ok_or("a redirection leads nowhere")?).await
    }

    async fn exchange(&mut self, step: &'static str, request: RequestBuilder) -> Result<(), Failure> {
        let sent = Instant::now();
        let response = request.send().await?;
        let status = response.status();
        let text = |value: &http::HeaderValue| String::from_utf8_lossy(value.as_bytes()).into_owned();
        let headers =
            response.headers().iter().map(|(name, value)| (name.to_string(), text(value))).collect();
        let body = response.text().await?;
        self.exchanges.push(Exchange { step, status, headers, body, took: sent.elapsed() });
        Ok(())
    }
}

/// An answer that differs from question to question and repeats no word of it.
fn answer(question: &str) -> String {
    format!("zq{:016x}", digest(question))
}

fn digest(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}
