//! The organisation's branding, and its two files: the logo and the style sheet with the colours. Their URLs depend on
//! their content, so that browsers cache them and never show an old version.
//!
//! The logo has its own Content Security Policy. If a visitor opens it directly, nothing in it is run or loaded.

use crate::page_error::PageError;
use crate::routing::get;
use crate::static_files::{self, CACHE_CONTROL_IMMUTABLE};
use axum::Router;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::{HeaderValue, header};
use passquorum_domain::config::{
    AccentColours, Branding, Colour, ColourScheme, ImageFormat, Logo, RealmConfig,
};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;

/// The Content Security Policy of a logo.
const LOGO_CSP: &str = "default-src 'none'; style-src 'unsafe-inline'; sandbox";

/// The branding that the shell of a page shows.
pub(crate) struct BrandingView {
    pub(crate) logo: String,
    pub(crate) dark_logo: Option<String>,
    /// Whether the logo is the organisation's own.
    pub(crate) has_custom_logo: bool,
    /// The style sheet with the colours.
    pub(crate) colours: Option<String>,
    pub(crate) product: String,
    pub(crate) help: Option<String>,
    pub(crate) phone: Option<String>,
    pub(crate) footer: Option<String>,
}

impl BrandingView {
    pub(crate) fn from_config(config: Option<&RealmConfig>) -> Self {
        let branding = config.map(|config| &config.general.branding);
        let non_empty =
            |text: fn(&Branding) -> &String| branding.map(text).filter(|text| !text.is_empty()).cloned();
        let logo = branding.and_then(|branding| branding.logo.as_ref());
        let dark_logo = branding.and_then(|branding| branding.dark_logo.as_ref());
        let logo_url = |logo: &Logo| format!("/static/logo/{}", logo.hash());
        Self {
            logo: logo.map_or_else(|| static_files::url("logo.svg"), logo_url),
            dark_logo: dark_logo.map(logo_url),
            has_custom_logo: logo.or(dark_logo).is_some(),
            colours: branding.and_then(|branding| stylesheet_url(branding.accent)),
            product: non_empty(|branding| &branding.product).unwrap_or_else(|| "passquorum".to_owned()),
            help: non_empty(|branding| &branding.help),
            phone: non_empty(|branding| &branding.phone),
            footer: non_empty(|branding| &branding.footer),
        }
    }
}

/// A logo on the background of one colour scheme. It is part of its page, since it may not be saved yet.
pub(crate) struct LogoPreview {
    pub(crate) scheme: ColourScheme,
    /// A `data:` URL.
    pub(crate) data_url: String,
}

impl LogoPreview {
    pub(crate) fn for_branding(branding: &Branding) -> Vec<Self> {
        let preview = |(scheme, logo): (ColourScheme, Option<&Logo>)| {
            let kind = logo?.detect_format().ok()?.media_type();
            let bytes = logo?.as_bytes();
            Some(Self { scheme, data_url: format!("data:{kind};base64,{}", STANDARD.encode(bytes)) })
        };
        let light = branding.logo.as_ref();
        let dark = branding.dark_logo.as_ref();
        [(ColourScheme::Light, light), (ColourScheme::Dark, dark.or(light))]
            .into_iter()
            .filter_map(preview)
            .collect()
    }
}

/// The URL of the colours' style sheet. It contains the colours, so that any node can serve it whatever revision it
/// has.
pub fn stylesheet_url(accent: AccentColours) -> Option<String> {
    let digits = |colour: Option<Colour>| {
        colour.map(|colour| colour.to_string().trim_start_matches('#').to_owned()).unwrap_or_default()
    };
    let url = format!("/static/colours/{}-{}", digits(accent.light), digits(accent.dark));
    (!accent.is_default()).then_some(url)
}

pub(crate) fn routes() -> Router<App> {
    Router::new()
        .route("/static/logo/{hash}", get(serve_logo))
        .route("/static/colours/{colours}", get(serve_colours))
}

/// Serves this node's logo. If the URL names another hash, the response must not be cached.
async fn serve_logo(State(app): State<App>, Path(hash): Path<String>) -> Result<Response, PageError> {
    let not_found = || AppError::new(ErrorCode::NotFound);
    let config = app.ports.local_config().ok_or_else(not_found)?;
    let Branding { logo, dark_logo, .. } = &config.general.branding;
    let logo =
        dark_logo.as_ref().filter(|dark| dark.hash() == hash).or(logo.as_ref()).ok_or_else(not_found)?;
    let kind = logo.detect_format().map_err(|_| not_found())?;
    Ok(logo_response(logo, kind, if logo.hash() == hash { CACHE_CONTROL_IMMUTABLE } else { "no-store" }))
}

fn logo_response(logo: &Logo, kind: ImageFormat, cache_control: &'static str) -> Response {
    let headers = [
        (header::CONTENT_TYPE, kind.media_type()),
        (header::CONTENT_SECURITY_POLICY, LOGO_CSP),
        (header::CACHE_CONTROL, cache_control),
    ];
    (headers, logo.as_bytes().to_vec()).into_response()
}

async fn serve_colours(Path(segment): Path<String>) -> Result<Response, PageError> {
    let not_found = || AppError::new(ErrorCode::NotFound);
    let (light, dark) = segment.split_once('-').ok_or_else(not_found)?;
    let colour = |digits: &str| match digits {
        "" => Ok(None),
        digits => format!("#{digits}").parse().map(Some).map_err(|_| not_found()),
    };
    let accent = AccentColours { light: colour(light)?, dark: colour(dark)? };
    let headers = [
        (header::CONTENT_TYPE, HeaderValue::from_static("text/css; charset=utf-8")),
        (header::CACHE_CONTROL, HeaderValue::from_static(CACHE_CONTROL_IMMUTABLE)),
    ];
    Ok((headers, render_stylesheet(accent)).into_response())
}

/// The CSS variables that are derived from the accent colours.
pub fn render_stylesheet(accent: AccentColours) -> String {
    let tokens = |(mode, accent): (ColourScheme, Colour)| {
        format!(
            "@media (prefers-color-scheme: {}) {{ :root {{ --brand: {accent}; --brand-strong: {}; --on-brand: {}; --tint: {}; }} }}\n",
            mode.name(),
            mode.hover_colour(accent),
            mode.button_text_colour(),
            mode.tint(accent),
        )
    };
    accent.colours().map(tokens).collect()
}
