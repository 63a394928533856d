//! The fuzz target for the Admin and Helpdesk sites: staff open pages and type anything into their forms. A panic, an
//! internal error or typed markup in a page is a finding.
//!
//! Each line of an input is one request. `/PATH` opens a page. `/PATH A=B&C=D` sends the page's form for that path with
//! these values, and confirms it; the path `.` means the first form. A number in the place of a name counts the form's fields.
//! An input that begins with the form of the set-up has the link of a realm with a domain alone. Every other one is signed in.

#![expect(clippy::unwrap_used, reason = "a finding is a panic")]

use crate::browser::{Browser, FORM, fields_in};
use crate::fakes::{World, config};
use axum::body::Body;
use http::{Method, StatusCode, header};
use http_body_util::BodyExt as _;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::state::audit::Actor;
use passquorum_sites_engine::configuration::setup;
use tower::ServiceExt as _;

/// The most requests of one input.
const STEPS: usize = 8;
/// The seeds type this, and no page has such an element.
const MARKUP: &str = "<typed";

/// Plays the input in a new realm. Returns each form that the site has read, by its path.
pub(crate) async fn staff_forms(data: &[u8]) -> Vec<String> {
    let mut visit = if data.starts_with(b"/admin/setup ") {
        Visit::invited().await
    } else if data.starts_with(b"/helpdesk") {
        Visit::signed_in("/helpdesk/sign-in", "hilda", "Hilda-0ld-Secret").await
    } else {
        Visit::signed_in("/admin/sign-in", "root", "Rita-0ld-Secret").await
    };
    for line in String::from_utf8_lossy(data).lines().take(STEPS) {
        match line.split_once(' ') {
            None => visit.request(Method::GET, line.to_owned(), String::new()).await,
            Some((path, typed)) => {
                visit.send(path, typed).await;
                if visit.page.contains("value=\"confirmed\"") {
                    visit.send(".", "stage=confirmed&save_anyway=yes").await;
                }
            }
        }
    }
    visit.read
}

struct Visit {
    browser: Browser,
    page: String,
    read: Vec<String>,
}

impl Visit {
    async fn invited() -> Self {
        let world = World::with(RealmConfig { connections: config().connections, ..RealmConfig::empty() });
        let link = setup::issue_link(&world.ports(), Actor::Realm).await.unwrap();
        let mut browser = Browser::new(world.node("n1"));
        let page = browser.get(&link[link.find(setup::SETUP_PATH).unwrap()..]).await.html;
        Self { browser, page, read: Vec::new() }
    }

    async fn signed_in(path: &str, name: &str, password: &str) -> Self {
        let mut browser = Browser::new(World::new().node("n1"));
        browser.get(path).await;
        browser.submit(path, &[("name", name), ("password", password)]).await;
        Self { browser, page: String::new(), read: Vec::new() }
    }

    async fn send(&mut self, path: &str, typed: &str) {
        let main = self.page.split_once("<main").map_or("", |(_, main)| main);
        let mut forms = main.split("<form method=\"post\" action=\"").skip(1).map(|rest| {
            let (action, rest) = rest.split_once('"').unwrap();
            (action.split('#').next().unwrap(), rest.split("</form>").next().unwrap())
        });
        let (path, form) = forms.find(|(action, _)| [".", action].contains(&path)).unwrap_or((path, ""));
        let mut names: Vec<_> =
            form.split(" name=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        // The buttons of a form share one name.
        names.dedup();
        let mut fields = fields_in(form);
        for (name, value) in form_urlencoded::parse(typed.as_bytes()) {
            let counted =
                name.parse::<usize>().ok().and_then(|index| names.get(index.checked_rem(names.len())?));
            let name = counted.copied().unwrap_or(&name);
            fields.retain(|(present, _)| present != name);
            fields.push((name.to_owned(), value.into_owned()));
        }
        fields.retain(|(name, _)| name != "csrf");
        fields.push(("csrf".to_owned(), self.browser.csrf.clone()));
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        self.request(Method::POST, path.to_owned(), body).await;
    }

    /// Follows redirects.
    async fn request(&mut self, method: Method, path: String, body: String) {
        let mut next = Some((method, path, body));
        while let Some((method, path, body)) = next.take() {
            let request = self.browser.request(method.as_str(), &path).header(header::CONTENT_TYPE, FORM);
            let Ok(request) = request.body(Body::from(body)) else { return };
            let (head, body) = self.browser.node.clone().oneshot(request).await.unwrap().into_parts();
            self.browser.keep_cookies(&head.headers);
            let value = |name| head.headers.get(name).and_then(|value| value.to_str().ok());
            self.page = String::from_utf8_lossy(&body.collect().await.unwrap().to_bytes()).into_owned();
            assert_ne!(head.status, StatusCode::INTERNAL_SERVER_ERROR, "{method} {path}: {}", self.page);
            if value(header::CONTENT_TYPE).is_some_and(|kind| kind.starts_with("text/html")) {
                assert!(!self.page.contains(MARKUP), "{method} {path}: {}", self.page);
            } else {
                self.page.clear();
            }
            next = value(header::LOCATION).map(|to| (Method::GET, to.to_owned(), String::new()));
            let is_read = head.status.as_u16() < 400 || head.status == StatusCode::UNPROCESSABLE_ENTITY;
            if method == Method::POST && is_read {
                self.read.push(path);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_sites::admin::ROUTES;
    use std::path::Path;

    /// Forms that are only a button, and those of the sign-in.
    const WITHOUT_FIELDS: [&str; 15] = [
        "/sign-",
        "/remove",
        "/revoke",
        "/retry",
        "/forget-claim",
        "/clear-objection",
        "/rebuild",
        "/approve",
        "/approvals",
        "/stop",
        "/tasks/leavers",
        "/earlier",
        "/later",
        "/history/",
        "/instances/",
    ];

    #[tokio::test]
    async fn every_input_of_staff_forms_passes_and_each_admin_form_has_one() {
        let mut read = Vec::new();
        let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/fuzz/corpus/staff_forms");
        for input in std::fs::read_dir(corpus).unwrap() {
            read.extend(staff_forms(&std::fs::read(input.unwrap().path()).unwrap()).await);
        }
        let is_reached = |route: &str| {
            let fits = |(pattern, part): (&str, &str)| pattern == part || pattern.starts_with('{');
            let same_depth = read.iter().filter(|path| path.split('/').count() == route.split('/').count());
            same_depth.into_iter().any(|path| route.split('/').zip(path.split('/')).all(fits))
        };
        let forms = ROUTES.iter().filter(|route| route.method == Method::POST).map(|route| route.path);
        let with_fields = forms.filter(|path| !WITHOUT_FIELDS.iter().any(|part| path.contains(part)));
        let missed: Vec<_> = with_fields.filter(|path| !is_reached(path)).collect();
        assert!(
            missed.is_empty(),
            "add a file to tests/fuzz/corpus/staff_forms that sends each of {missed:?}"
        );
    }
}
