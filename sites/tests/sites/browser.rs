//! A browser without a screen: keeps cookies, follows redirects, and fills in the hidden fields of the last page.

#![expect(
    clippy::unwrap_used,
    clippy::indexing_slicing,
    reason = "a page without what it must have stops the test"
)]

use axum::Router;
use axum::body::Body;
use http::{Request, StatusCode, header};
use http_body_util::BodyExt;
use std::collections::BTreeMap;
use tower::ServiceExt;

pub(crate) const FORM: &str = "application/x-www-form-urlencoded";

/// Of one response. nginx takes 4,096 bytes, with the status line and what the server adds.
const MAX_HEADER_BYTES: usize = 3_400;

/// One response.
#[derive(Debug)]
pub(crate) struct Page {
    pub(crate) status: StatusCode,
    pub(crate) headers: http::HeaderMap,
    pub(crate) html: String,
}

impl Page {
    /// The value of a hidden field.
    pub(crate) fn hidden(&self, name: &str) -> Option<String> {
        let start = format!("<input type=\"hidden\" name=\"{name}\" value=\"");
        let rest = self.html.split_once(&start)?.1;
        rest.split_once('"').map(|(value, _)| value.to_owned())
    }

    /// The text of the first heading.
    /// Whether it says that the method has had too many wrong attempts.
    pub(crate) fn is_locked(&self) -> bool {
        self.html.contains("This method is locked here") || self.html.contains("The password is blocked here")
    }

    pub(crate) fn heading(&self) -> &str {
        let rest = self.html.split_once("<h1>").map_or("", |(_, rest)| rest);
        rest.split_once("</h1>").map_or("", |(heading, _)| heading)
    }
}

#[derive(Clone)]
pub(crate) struct Browser {
    pub(crate) node: Router,
    pub(crate) cookies: BTreeMap<String, String>,
    /// The hidden fields of the last page with a form.
    pub(crate) csrf: String,
    pub(crate) step: String,
}

/// Removes the task's name from a page, since it differs in each run.
pub(crate) fn without_task(html: &str) -> String {
    let mut parts = html.split("task=");
    let first = parts.next().unwrap().to_owned();
    parts.fold(first, |page, part| page + &part[8..])
}

impl Browser {
    pub(crate) fn new(node: Router) -> Self {
        Self { node, cookies: BTreeMap::new(), csrf: String::new(), step: String::new() }
    }

    pub(crate) fn request(&self, method: &str, path: &str) -> http::request::Builder {
        let cookies: Vec<_> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
        Request::builder().method(method).uri(path).header(header::COOKIE, cookies.join("; "))
    }

    /// Sends a request and keeps the cookies. Does not follow redirects.
    pub(crate) async fn send(&mut self, request: Request<Body>) -> Page {
        let (method, uri) = (request.method().clone(), request.uri().clone());
        let response = self.node.clone().oneshot(request).await.unwrap();
        let (parts, body) = response.into_parts();
        self.keep_cookies(&parts.headers);
        let headers: usize =
            parts.headers.iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
        assert!(headers <= MAX_HEADER_BYTES, "a response has {headers} bytes of headers");
        let bytes = body.collect().await.unwrap().to_bytes();
        // A fuzz target uses this browser too, and has no golden files.
        #[cfg(test)]
        crate::released_api::check(&method, uri.path(), parts.status, &parts.headers, &bytes);
        let page = Page {
            status: parts.status,
            headers: parts.headers,
            html: String::from_utf8(bytes.to_vec()).unwrap(),
        };
        #[cfg(test)]
        crate::logon::check_page(uri.path(), &page);
        if let Some(csrf) = page.hidden("csrf") {
            self.csrf = csrf;
            self.step = page.hidden("step").unwrap_or_default();
        }
        page
    }

    pub(crate) fn keep_cookies(&mut self, headers: &http::HeaderMap) {
        for cookie in headers.get_all(header::SET_COOKIE) {
            let cookie = cookie.to_str().unwrap();
            assert!(cookie.len() < 4096, "a cookie of {} bytes", cookie.len());
            let (name, rest) = cookie.split_once('=').unwrap();
            self.cookies.insert(name.to_owned(), rest.split(';').next().unwrap().to_owned());
        }
    }

    pub(crate) async fn get(&mut self, path: &str) -> Page {
        let page = self.send(self.request("GET", path).body(Body::empty()).unwrap()).await;
        self.follow(page).await
    }

    /// Submits a form with the hidden fields of the last page, and follows redirects.
    pub(crate) async fn post(&mut self, path: &str, fields: &[(&str, &str)]) -> Page {
        let page = self.submit(path, fields).await;
        self.follow(page).await
    }

    /// Submits a form with the hidden fields of the last page.
    pub(crate) async fn submit(&mut self, path: &str, fields: &[(&str, &str)]) -> Page {
        let csrf = self.csrf.clone();
        let step = self.step.clone();
        let hidden = [("csrf", csrf.as_str()), ("step", step.as_str())];
        let pairs: Vec<_> =
            hidden.iter().chain(fields).map(|(n, v)| format!("{}={}", encode(n), encode(v))).collect();
        let page = self.post_raw(path, pairs.join("&").into_bytes()).await;
        let secret = |name: &str| {
            name.starts_with("answer-") || ["password", "current", "new", "confirm"].contains(&name)
        };
        for (name, value) in fields.iter().filter(|(name, value)| secret(name) && value.len() > 4) {
            assert!(!page.html.contains(value), "{path} shows the {name} that was typed");
        }
        page
    }

    pub(crate) async fn post_raw(&mut self, path: &str, body: Vec<u8>) -> Page {
        let request = self.request("POST", path).header(header::CONTENT_TYPE, FORM);
        self.send(request.body(Body::from(body)).unwrap()).await
    }

    async fn follow(&mut self, mut page: Page) -> Page {
        while page.status.is_redirection() {
            let path = page.headers[header::LOCATION].to_str().unwrap().to_owned();
            page = self.send(self.request("GET", &path).body(Body::empty()).unwrap()).await;
        }
        page
    }
}

/// What a browser would send from the markup of one form, without the CSRF token.
pub(crate) fn fields_in(form: &str) -> Vec<(String, String)> {
    let unescape = |text: &str| {
        let plain = text.replace("&#34;", "\"").replace("&#39;", "'").replace("&#60;", "<");
        plain.replace("&#62;", ">").replace("&#38;", "&")
    };
    let attribute = |tag: &str, name: &str| {
        let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
        Some(unescape(rest.split('"').next()?))
    };
    let mut fields = Vec::new();
    for tag in form.split("<input").skip(1).map(|rest| rest.split('>').next().unwrap()) {
        let unticked = tag.contains("type=\"checkbox\"") && !tag.contains(" checked");
        if let (Some(name), false) = (attribute(tag, "name"), unticked) {
            fields.push((name, attribute(tag, "value").unwrap_or_default()));
        }
    }
    for area in form.split("<textarea").skip(1) {
        let (tag, rest) = area.split_once('>').unwrap();
        let value = rest.split("</textarea>").next().unwrap().trim_start_matches('\n');
        fields.push((attribute(tag, "name").unwrap(), unescape(value)));
    }
    for list in form.split("<select").skip(1) {
        let (tag, rest) = list.split_once('>').unwrap();
        let options: Vec<_> = rest.split("</select>").next().unwrap().split("<option").skip(1).collect();
        let chosen = options.iter().find(|option| option.split('>').next().unwrap().contains(" selected"));
        let chosen = chosen.or(options.first()).unwrap();
        fields.push((attribute(tag, "name").unwrap(), attribute(chosen, "value").unwrap()));
    }
    fields.retain(|(name, _)| name != "csrf");
    fields
}

/// Percent-encodes every byte.
pub(crate) fn encode(text: &str) -> String {
    text.bytes().map(|byte| format!("%{byte:02X}")).collect()
}

/// The answers that every test user registers.
pub(crate) const ANSWERS: [(&str, &str); 4] = [
    ("answer-0", "Stavoren"),
    ("answer-1", "Lindenhof"),
    ("answer-2", "Biscuit"),
    ("answer-3", "under the stairs"),
];

/// Starts a task for a user.
pub(crate) async fn start(browser: &mut Browser, task: &str, name: &str) -> Page {
    let path = format!("/self-service/start/{task}");
    browser.get(&path).await;
    browser.post(&path, &[("name", name)]).await
}

/// Registers the questions of a user.
pub(crate) async fn register(node: &Router, name: &str, password: &str) -> Page {
    let mut browser = Browser::new(node.clone());
    start(&mut browser, "register", name).await;
    browser.post(STEP, &[("password", password)]).await;
    let mut fields = vec![
        ("question-2", "00000000-0000-0000-0000-000000000003"),
        ("question-3", "Where was the secret den?"),
    ];
    fields.extend(ANSWERS);
    browser.post(STEP, &fields).await
}

pub(crate) const STEP: &str = "/self-service/step";
