//! The window with the site. The logon screen starts it as SYSTEM, which only starts it again without rights.

use super::platform;
use passquorum_client::language::UserLanguage;
use passquorum_client::log::ClientLog;
use passquorum_client::proxy::ProxyRoute;
use passquorum_client::settings::ClientSettings;
use passquorum_client::target_url::TargetUrl;
use passquorum_client::texts::Text;
use passquorum_win32::browser::BrowserOptions;
use passquorum_win32::form::{DialogForm, DialogLine};
use passquorum_win32::policy::{self, StateFolder};
use passquorum_win32::{computer, logon_screen, process, web};
use std::io;
use std::process::ExitCode;
use std::time::Duration;

/// The command of the process without rights.
pub(super) const CONFINED_COMMAND: &str = "confined-window";
/// The next person at the computer must not find a run that is half done.
const IDLE_TIMEOUT: Duration = Duration::from_mins(5);
/// The exit code of that process if the first page did not load.
const EXIT_NOT_LOADED: u8 = 2;

pub(super) fn open() -> io::Result<()> {
    let settings = policy::read().0;
    let language = computer::language();
    let state = StateFolder::open(&settings, "logon-screen");
    let log = state.as_ref().map(|state| state.log.clone()).unwrap_or_default();
    let urls = platform::load_site_cache(&log).urls(&settings);
    if urls.is_empty() {
        return show_message(
            &settings,
            &language,
            Text::NoSite.localize(&UserLanguage::from_locale(&language)),
        );
    }
    match open_first_reachable(&urls, &settings, &language, &log).inspect_err(|error| log.error(error)) {
        Ok(true) => Ok(()),
        failed => show_message(
            &settings,
            &language,
            Text::NotOpened.localize(&UserLanguage::from_locale(&language)),
        )
        .and(failed.map(drop)),
    }
}

/// Tries each URL, on each way to it, until one loads. Each try is a process, since a proxy holds for a process.
fn open_first_reachable(
    urls: &[String],
    settings: &ClientSettings,
    language: &str,
    log: &ClientLog,
) -> io::Result<bool> {
    let program = std::env::current_exe()?;
    let owner = logon_screen::owner().addr().to_string();
    for (url, site) in urls.iter().filter_map(|url| Some((url, TargetUrl::parse(url)?))) {
        for proxy in proxy_candidates(settings, &site, log) {
            let via = proxy.as_ref().map_or("directly".into(), |proxy| format!("through {proxy}"));
            log.detail(format_args!("opening {url} {via}"));
            match process::run_confined(
                &program,
                &[CONFINED_COMMAND, language, url, proxy.as_deref().unwrap_or_default(), &owner],
            )? {
                0 => return Ok(true),
                code if code == u32::from(EXIT_NOT_LOADED) => {
                    log.warning(format_args!("cannot load {url} {via}; `selftest` finds the reason"));
                }
                code => {
                    return Err(io::Error::other(format!("the window ended with {code:#x}; see window.log")));
                }
            }
        }
    }
    Ok(false)
}

/// In the process without rights. An empty `proxy` is a direct connection.
pub(super) fn browse(language: &str, url: &str, proxy: &str) -> ExitCode {
    let settings = policy::read().0;
    let result = TargetUrl::parse(url)
        .ok_or_else(|| io::Error::other(format!("{url} is not a site")))
        .and_then(|site| {
            let title = settings.link_text(&UserLanguage::from_locale(language));
            let proxy = Some(proxy).filter(|proxy| !proxy.is_empty());
            BrowserOptions {
                title,
                url,
                proxy,
                is_url_allowed: Box::new(move |url| is_on_site(&site, url)),
                idle_timeout: IDLE_TIMEOUT,
            }
            .show()
        });
    match result {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => EXIT_NOT_LOADED.into(),
        Err(error) => {
            policy::open_user_log(&settings, "window").error(error);
            ExitCode::FAILURE
        }
    }
}

/// A site that is named with `http` may also move to `https`.
fn is_on_site(site: &TargetUrl, url: &str) -> bool {
    let secured = TargetUrl { is_tls: true, port: 443, ..site.clone() };
    TargetUrl::parse(url)
        .is_some_and(|next| site.is_same_origin(&next) || (!site.is_tls && secured.is_same_origin(&next)))
}

/// The proxies to try, in order. `None` is a direct connection.
pub(super) fn proxy_candidates(
    settings: &ClientSettings,
    site: &TargetUrl,
    log: &ClientLog,
) -> Vec<Option<String>> {
    let Some(proxy) = &settings.proxy else { return vec![None] };
    let proxies = match proxy.route(site).map_err(io::Error::other) {
        Ok(ProxyRoute::Bypassed) => Ok(Vec::new()),
        Ok(ProxyRoute::Server(host, port)) => Ok(vec![TargetUrl { host, port, ..site.clone() }.authority()]),
        Ok(ProxyRoute::Script(script)) => web::run_proxy_script(script, &site.to_string()),
        Err(error) => Err(error),
    };
    let proxies = proxies.inspect_err(|error| log.error(format_args!("no proxy: {error}")));
    let is_direct = proxy.direct_fallback || proxies.as_ref().is_ok_and(Vec::is_empty);
    proxies.unwrap_or_default().into_iter().map(Some).chain(is_direct.then_some(None)).collect()
}

fn show_message(settings: &ClientSettings, language: &str, text: &str) -> io::Result<()> {
    let language = UserLanguage::from_locale(language);
    let form = DialogForm {
        title: settings.link_text(&language).to_owned(),
        is_right_to_left: language.is_right_to_left(),
        lines: vec![DialogLine::Text(text.to_owned())],
        qr: None,
        field: None,
        confirm: Text::Continue.localize(&language).to_owned(),
        cancel: None,
    };
    form.show_modal(IDLE_TIMEOUT).map(drop)
}
