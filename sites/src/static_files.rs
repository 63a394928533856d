//! The style sheet, the script modules and the logo, built into the program.

use crate::view::branding;
use axum::Router;
use axum::routing::get;
use http::header;
use passquorum_sites_engine::app::App;

const FILES: [(&str, &str, &[u8]); 19] = [
    ("/static/passquorum.css", "text/css; charset=utf-8", include_bytes!("../static/passquorum.css")),
    ("/static/passquorum.js", "text/javascript; charset=utf-8", include_bytes!("../static/passquorum.js")),
    ("/static/rules.js", "text/javascript; charset=utf-8", include_bytes!("../static/rules.js")),
    ("/static/rules.wasm", "application/wasm", include_bytes!("../static/rules.wasm")),
    ("/static/strength.js", "text/javascript; charset=utf-8", include_bytes!("../static/strength.js")),
    (
        "/static/zxcvbn-ts/core.js",
        "text/javascript; charset=utf-8",
        include_bytes!("../static/zxcvbn-ts/core.js"),
    ),
    (
        "/static/zxcvbn-ts/common.js",
        "text/javascript; charset=utf-8",
        include_bytes!("../static/zxcvbn-ts/common.js"),
    ),
    ("/static/captcha.js", "text/javascript; charset=utf-8", include_bytes!("../static/captcha.js")),
    ("/static/factors.js", "text/javascript; charset=utf-8", include_bytes!("../static/factors.js")),
    ("/static/keep.js", "text/javascript; charset=utf-8", include_bytes!("../static/keep.js")),
    ("/static/admin.css", "text/css; charset=utf-8", include_bytes!("../static/admin.css")),
    ("/static/admin.js", "text/javascript; charset=utf-8", include_bytes!("../static/admin.js")),
    ("/static/forms.js", "text/javascript; charset=utf-8", include_bytes!("../static/forms.js")),
    ("/static/lists.js", "text/javascript; charset=utf-8", include_bytes!("../static/lists.js")),
    ("/static/lookup.js", "text/javascript; charset=utf-8", include_bytes!("../static/lookup.js")),
    ("/static/designer.js", "text/javascript; charset=utf-8", include_bytes!("../static/designer.js")),
    ("/static/reports.css", "text/css; charset=utf-8", include_bytes!("../static/reports.css")),
    ("/static/tour.css", "text/css; charset=utf-8", include_bytes!("../static/tour.css")),
    ("/static/logo.svg", "image/svg+xml", include_bytes!("../static/logo.svg")),
];

pub(crate) fn routes() -> Router<App> {
    built_in().merge(branding::routes())
}

/// The files that need no realm.
pub fn built_in<S: Clone + Send + Sync + 'static>() -> Router<S> {
    FILES.into_iter().fold(Router::new(), |router, (path, kind, content)| {
        let headers = [(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, "public, max-age=300")];
        router.route(path, get(move || async move { (headers, content) }))
    })
}
