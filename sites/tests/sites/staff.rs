//! What people do on the Admin and Helpdesk sites: sign in, look at a form, change a field, send it.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

pub(crate) mod tokens;

use crate::browser::{Browser, Page, fields_in};
use crate::fakes::{CONNECTION, World};
use axum::body::Body;
use http::header;
use std::fmt::Write as _;
use uuid::Uuid;

/// Signs in, and returns the response without following its redirect.
pub(crate) async fn sign_in(browser: &mut Browser, site: &str, name: &str, password: &str) -> Page {
    let path = format!("/{site}/sign-in");
    browser.get(&path).await;
    browser.submit(&path, &[("name", name), ("password", password)]).await
}

/// A browser that is signed in on the Admin site.
pub(crate) async fn administrator(world: &World) -> Browser {
    let mut browser = Browser::new(world.node("n1"));
    let page = sign_in(&mut browser, "admin", "root", "Rita-0ld-Secret").await;
    assert_eq!(location(&page), "/admin/", "{}", page.html);
    browser
}

/// The `Location` header of a response.
pub(crate) fn location(page: &Page) -> &str {
    page.headers.get(header::LOCATION).map_or("", |value| value.to_str().unwrap())
}

/// Loads a page without following redirects.
pub(crate) async fn look(browser: &mut Browser, path: &str) -> Page {
    browser.send(browser.request("GET", path).body(Body::empty()).unwrap()).await
}

/// Fills in the parameters of a route's path, with existing ids where possible.
pub(crate) fn concrete(path: &str) -> String {
    path.replace("{id}", &CONNECTION.to_string())
        .replace("{question}", &Uuid::nil().to_string())
        .replace("{workflow}", &Uuid::nil().to_string())
        .replace("{template}", "test")
        .replace("{language}", "en")
        .replace("{name}", "second-person")
        .replace("{key}", "save")
        .replace("{picture}", "diagram-concepts.svg")
}

/// What a browser would send from a page with one edit form: every input's name and value.
pub(crate) fn fields_of(page: &Page) -> Vec<(String, String)> {
    let form = page.html.split("<main").nth(1).unwrap();
    fields_in(&form[..form.find("</form>").unwrap()])
}

/// Types something into a field.
pub(crate) fn set(fields: &mut Vec<(String, String)>, name: &str, value: &str) {
    fields.retain(|(present, _)| present != name);
    fields.push((name.to_owned(), value.to_owned()));
}

/// Submits a form and confirms the change, also if it names a server that the test does not play.
pub(crate) async fn send(browser: &mut Browser, path: &str, fields: &[(String, String)]) -> Page {
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    save(browser, path, &fields).await
}

/// Like [`send`], for borrowed fields.
pub(crate) async fn save(browser: &mut Browser, path: &str, fields: &[(&str, &str)]) -> Page {
    let page = browser.submit(path, fields).await;
    if !page.html.contains("value=\"confirmed\"") {
        return page;
    }
    let mut again = fields_of(&page);
    set(&mut again, "stage", "confirmed");
    if page.html.contains("name=\"save_anyway\"") {
        set(&mut again, "save_anyway", "yes");
    }
    let again: Vec<_> = again.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    browser.submit(path, &again).await
}

/// Submits a multipart form with one file, given as input name, file name and content.
pub(crate) async fn upload(
    browser: &mut Browser,
    path: &str,
    fields: &[(String, String)],
    (input, file, content): (&str, &str, &[u8]),
) -> Page {
    let mut head = String::new();
    let csrf = ("csrf".to_owned(), browser.csrf.clone());
    for (name, value) in fields.iter().chain([&csrf]).filter(|(name, _)| name != input) {
        write!(head, "--edge\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n").unwrap();
    }
    write!(
        head,
        "--edge\r\nContent-Disposition: form-data; name=\"{input}\"; filename=\"{file}\"\r\n\
         Content-Type: application/octet-stream\r\n\r\n"
    )
    .unwrap();
    let body = [head.as_bytes(), content, b"\r\n--edge--\r\n"].concat();
    let request = browser.request("POST", path);
    let request = request.header(header::CONTENT_TYPE, "multipart/form-data; boundary=edge");
    browser.send(request.body(Body::from(body)).unwrap()).await
}
