//! The static files: their codings, how long browsers keep them, and the bytes that the page for a new password takes.

#![expect(clippy::unwrap_used, reason = "a response without what it must have stops the test")]

use crate::browser::STEP;
use crate::fakes::World;
use crate::password_policies::open_reset_form;
use crate::perimeter::Wire;
use axum::Router;
use axum::body::Body;
use bytes::Bytes;
use http::header::{ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, ETAG, IF_NONE_MATCH, VARY};
use http::{HeaderMap, HeaderName, Request, Response, StatusCode};
use http_body_util::BodyExt;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use std::io::Read;
use std::path::{Path, PathBuf};
use tower::ServiceExt;

const STYLE: &str = "/static/passquorum.css";
const IMMUTABLE: &str = "public, max-age=31536000, immutable";
const CHROMIUM: &str = "gzip, deflate, br, zstd";
const REMEDY: &str = "run ops/static-files.mjs";

async fn fetch(node: &Router, url: &str, headers: &[(HeaderName, &str)]) -> Response<Bytes> {
    let request =
        headers.iter().fold(Request::get(url), |request, (name, value)| request.header(name, *value));
    let (head, body) = node.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap().into_parts();
    Response::from_parts(head, body.collect().await.unwrap().to_bytes())
}

fn coding(headers: &HeaderMap) -> &str {
    headers.get(CONTENT_ENCODING).map_or("identity", |coding| coding.to_str().unwrap())
}

fn files_in(folder: &str) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).unwrap();
    entries.map(|entry| entry.unwrap().path()).collect()
}

/// The paths of all static files.
fn paths() -> Vec<String> {
    let own = files_in("static").into_iter().filter(|path| path.is_file());
    let own = own.map(|path| path.file_name().unwrap().to_str().unwrap().to_owned());
    let others = ["zxcvbn-ts/core.js", "zxcvbn-ts/common.js"].map(str::to_owned);
    own.chain(others).map(|name| format!("/static/{name}")).collect()
}

/// The URLs of the files that one of our scripts loads.
async fn loaded_by(node: &Router, url: &str) -> Vec<String> {
    let has_ending = |url: &str, ending: &str| url.split('?').next().unwrap().ends_with(ending);
    if !has_ending(url, ".js") || url.contains("zxcvbn-ts") {
        return Vec::new();
    }
    let script = String::from_utf8(fetch(node, url, &[]).await.body().to_vec()).unwrap();
    let names = script.split('"').filter(|text| has_ending(text, ".js") || has_ending(text, ".wasm"));
    let names = names.filter(|text| !text.contains(char::is_whitespace));
    names.map(|name| format!("/static/{}", name.trim_start_matches("./"))).collect()
}

/// The size of a response in HTTP/1.1, with room for the status line and the date.
fn transferred(headers: &HeaderMap, body: &[u8]) -> usize {
    let lines: usize = headers.iter().map(|(name, value)| name.as_str().len() + value.len() + 4).sum();
    64 + lines + body.len()
}

/// The bytes of a first visit to these URLs. A second visit must need none.
async fn first_visit(node: &Router, urls: &BTreeSet<String>) -> usize {
    let mut bytes = 0;
    for url in urls {
        let file = fetch(node, url, &[(ACCEPT_ENCODING, CHROMIUM)]).await;
        assert_eq!(file.status(), StatusCode::OK, "{url}");
        assert_eq!(file.headers()[CACHE_CONTROL], IMMUTABLE, "{url}");
        bytes += transferred(file.headers(), file.body());
    }
    bytes
}

#[tokio::test]
async fn the_password_page_is_usable_after_30_kb_and_complete_after_300_and_its_files_are_loaded_once() {
    let (browser, page) = open_reset_form(&World::new(), "alice").await;
    let named = page.html.split('"').filter(|value| value.starts_with("/static/"));
    let named: BTreeSet<String> = named.map(str::to_owned).collect();
    let mut later = BTreeSet::new();
    for url in &named {
        later.extend(loaded_by(&browser.node, url).await);
    }
    assert_eq!(later.len(), 3, "the rules, the estimator and its dictionary: {later:?}");
    let usable = transferred(&page.headers, page.html.as_bytes()) + first_visit(&browser.node, &named).await;
    let all = usable + first_visit(&browser.node, &later).await;
    assert!(usable <= 30_000 && all <= 300_000, "{usable} bytes until it is usable, {all} in all");
}

#[tokio::test]
async fn the_compressed_forms_of_each_file_have_its_content() {
    let node = World::new().node("n1");
    for path in paths() {
        let plain = fetch(&node, &path, &[]).await;
        let brotli = fetch(&node, &path, &[(ACCEPT_ENCODING, "br")]).await;
        let gzip = fetch(&node, &path, &[(ACCEPT_ENCODING, "gzip")]).await;
        let decoders: [Box<dyn Read + '_>; 2] = [
            Box::new(brotli_decompressor::Decompressor::new(&brotli.body()[..], 4096)),
            Box::new(flate2::read::GzDecoder::new(&gzip.body()[..])),
        ];
        for mut decoder in decoders {
            let mut content = Vec::new();
            decoder.read_to_end(&mut content).unwrap();
            assert!(content == plain.body()[..], "{path}: {REMEDY}");
        }
    }
}

#[tokio::test]
async fn scripts_name_other_files_by_their_present_hashes() {
    let node = World::new().node("n1");
    for path in paths() {
        for url in loaded_by(&node, &path).await {
            let file = fetch(&node, &url, &[]).await;
            assert_eq!(file.headers()[CACHE_CONTROL], IMMUTABLE, "{path} needs {url} with ?v=HASH: {REMEDY}");
        }
    }
}

#[test]
fn templates_name_only_files_that_exist_and_none_without_its_hash() {
    let paths = paths();
    let folders = files_in("templates").into_iter().filter(|path| path.is_dir());
    for template in folders.flat_map(|folder| files_in(folder.to_str().unwrap())) {
        let text = std::fs::read_to_string(&template).unwrap();
        assert!(!text.contains("/static/"), "{template:?} must use page.file");
        for name in text.split("page.file(\"").skip(1).map(|rest| rest.split('"').next().unwrap()) {
            assert!(paths.contains(&format!("/static/{name}")), "{template:?} names {name}");
        }
    }
}

#[tokio::test]
async fn a_file_is_immutable_only_under_its_own_hash_and_is_served_under_any() {
    let world = World::new();
    for node in [world.node("n1"), world.dmz_router(Wire::to(&world))] {
        let content = fetch(&node, STYLE, &[]).await.into_body();
        let hash: String =
            Sha256::digest(&content).iter().take(8).map(|byte| format!("{byte:02x}")).collect();
        let own = format!("?v={hash}");
        for (query, caching) in [
            (own.as_str(), IMMUTABLE),
            ("", "public, max-age=300"),
            ("?v=0123456789abcdef", "no-store"),
            ("?v=", "no-store"),
        ] {
            let file = fetch(&node, &format!("{STYLE}{query}"), &[]).await;
            assert_eq!(file.headers()[CACHE_CONTROL], caching, "{query}");
            assert_eq!(file.body(), &content, "{query}");
        }
    }
}

#[tokio::test]
async fn a_client_that_has_the_file_gets_no_body() {
    let node = World::new().node("n1");
    let file = fetch(&node, STYLE, &[]).await;
    let tag = file.headers()[ETAG].to_str().unwrap();
    let list = format!("\"other\", {tag}");
    for held in [tag, tag.trim_start_matches("W/"), list.as_str(), "*"] {
        let again = fetch(&node, STYLE, &[(IF_NONE_MATCH, held)]).await;
        assert_eq!((again.status(), again.body().len()), (StatusCode::NOT_MODIFIED, 0), "{held}");
        for name in [CACHE_CONTROL, ETAG, VARY] {
            assert_eq!(again.headers()[&name], file.headers()[&name]);
        }
    }
    assert_eq!(fetch(&node, STYLE, &[(IF_NONE_MATCH, "\"other\"")]).await.status(), StatusCode::OK);
}

#[tokio::test]
async fn a_client_gets_the_coding_that_it_prefers_and_none_that_it_refuses() {
    let node = World::new().node("n1");
    for (accepted, expected) in [
        (CHROMIUM, "br"),
        ("gzip, deflate", "gzip"),
        ("x-gzip", "gzip"),
        ("", "identity"),
        ("brotli, gzipped", "identity"),
        ("*", "br"),
        ("*;q=0", "identity"),
        ("*, br;q=0", "gzip"),
        ("br;q=0.000, gzip;q=0", "identity"),
        ("br;q=0.5, GZIP ; Q=0.8", "gzip"),
        ("br;q=0.5, identity", "identity"),
        ("br;q=NaN, gzip;q=2", "identity"),
    ] {
        let file = fetch(&node, STYLE, &[(ACCEPT_ENCODING, accepted)]).await;
        assert_eq!(coding(file.headers()), expected, "{accepted}");
        assert_eq!(file.headers()[VARY], "Accept-Encoding");
    }
    let two_lines = fetch(&node, STYLE, &[(ACCEPT_ENCODING, "gzip"), (ACCEPT_ENCODING, "br")]).await;
    assert_eq!(coding(two_lines.headers()), "br");
}

#[tokio::test]
async fn pages_and_the_api_are_never_compressed() {
    let (mut browser, _) = open_reset_form(&World::new(), "alice").await;
    for path in [STEP, "/admin/sign-in", "/helpdesk/sign-in", "/api/v1/status"] {
        let request = browser.request("GET", path).header(ACCEPT_ENCODING, CHROMIUM);
        let page = browser.send(request.body(Body::empty()).unwrap()).await;
        assert_eq!(coding(&page.headers), "identity", "{path}");
    }
}
