//! The style sheets, the scripts and the logo, built into the program with their compressed forms.
//!
//! Pages name a file as `/static/NAME?v=HASH`. Only a node whose file has that hash lets browsers keep it for good.
//! `ops/static-files.mjs` writes the compressed forms. No other response is compressed, since its length could reveal a secret.
//!
//! The hash is in the query, so that during an upgrade any node can answer, possibly with the other release's file.

pub(crate) mod negotiation;

use crate::routing::get;
use crate::static_files::negotiation::ContentCoding;
use axum::Router;
use axum::response::{IntoResponse, Response};
use data_encoding::HEXLOWER;
use http::{HeaderMap, StatusCode, Uri, header};
use ring::digest::{SHA256, digest};
use std::sync::OnceLock;

/// The `Cache-Control` of a response whose URL depends on its content.
pub(crate) const CACHE_CONTROL_IMMUTABLE: &str = "public, max-age=31536000, immutable";

const CSS_MIME: &str = "text/css; charset=utf-8";
const JS_MIME: &str = "text/javascript; charset=utf-8";

struct StaticFile {
    name: &'static str,
    media_type: &'static str,
    content: &'static [u8],
    brotli: &'static [u8],
    gzip: &'static [u8],
    hash: OnceLock<String>,
}

macro_rules! static_file {
    ($name:literal, $media_type:expr) => {
        static_file!($name, $media_type, $name)
    };
    ($name:literal, $media_type:expr, $source:literal) => {
        StaticFile {
            name: $name,
            media_type: $media_type,
            content: include_bytes!(concat!("../static/", $source)),
            brotli: include_bytes!(concat!("../static/compressed/", $source, ".br")),
            gzip: include_bytes!(concat!("../static/compressed/", $source, ".gz")),
            hash: OnceLock::new(),
        }
    };
}

static STATIC_FILES: [StaticFile; 24] = [
    static_file!("passquorum.css", CSS_MIME),
    static_file!("passquorum.js", JS_MIME),
    static_file!("rules.js", JS_MIME),
    static_file!("rules.wasm", "application/wasm"),
    static_file!("strength.js", JS_MIME),
    static_file!("zxcvbn-ts/core.js", JS_MIME),
    static_file!("zxcvbn-ts/common.js", JS_MIME, "zxcvbn-ts/common-sorted.js"),
    static_file!("captcha.js", JS_MIME),
    static_file!("factors.js", JS_MIME),
    static_file!("keep.js", JS_MIME),
    static_file!("change.js", JS_MIME),
    static_file!("helpdesk.js", JS_MIME),
    static_file!("objection.js", JS_MIME),
    static_file!("admin.css", CSS_MIME),
    static_file!("admin.js", JS_MIME),
    static_file!("forms.js", JS_MIME),
    static_file!("lists.js", JS_MIME),
    static_file!("lookup.js", JS_MIME),
    static_file!("designer.js", JS_MIME),
    static_file!("helpdesk.css", CSS_MIME),
    static_file!("reports.css", CSS_MIME),
    static_file!("tour.css", CSS_MIME),
    static_file!("drill.css", CSS_MIME),
    static_file!("logo.svg", "image/svg+xml"),
];

impl StaticFile {
    fn hash(&self) -> &str {
        self.hash.get_or_init(|| {
            HEXLOWER.encode(digest(&SHA256, self.content).as_ref()).chars().take(16).collect()
        })
    }

    fn respond(&self, uri: &Uri, request: &HeaderMap) -> Response {
        let cache_control = match uri.query().and_then(|query| query.strip_prefix("v=")) {
            None => "public, max-age=300",
            Some(hash) if hash == self.hash() => CACHE_CONTROL_IMMUTABLE,
            // The page is from a node of another release. This file serves it better than none.
            Some(_) => "no-store",
        };
        let tag = format!("\"{}\"", self.hash());
        let headers = [
            (header::CACHE_CONTROL, cache_control.to_owned()),
            (header::VARY, "Accept-Encoding".to_owned()),
            // Weak, since all codings share it.
            (header::ETAG, format!("W/{tag}")),
        ];
        if negotiation::is_cached(request, &tag) {
            return (StatusCode::NOT_MODIFIED, headers).into_response();
        }
        let (coding, body) = match negotiation::preferred_coding(request) {
            ContentCoding::Brotli => (Some("br"), self.brotli),
            ContentCoding::Gzip => (Some("gzip"), self.gzip),
            ContentCoding::Identity => (None, self.content),
        };
        let coding = coding.map(|coding| [(header::CONTENT_ENCODING, coding)]);
        (headers, coding, [(header::CONTENT_TYPE, self.media_type)], body).into_response()
    }
}

/// The URL by which pages name a file.
pub(crate) fn url(name: &str) -> String {
    let hash = STATIC_FILES.iter().find(|file| file.name == name).map(StaticFile::hash).unwrap_or_default();
    format!("/static/{name}?v={hash}")
}

/// The files that need no realm.
pub fn static_routes<S: Clone + Send + Sync + 'static>() -> Router<S> {
    STATIC_FILES.iter().fold(Router::new(), |router, file: &'static StaticFile| {
        let serve = move |uri: Uri, request: HeaderMap| async move { file.respond(&uri, &request) };
        router.route(&format!("/static/{}", file.name), get(serve))
    })
}
