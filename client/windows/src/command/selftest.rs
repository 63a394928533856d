//! `selftest`: checks all that the links on the logon screen need. It changes no setting, and no logon.

use super::{platform, site};
use passquorum_client::log::ClientLog;
use passquorum_client::settings::ClientSettings;
use passquorum_client::store::SiteCache;
use passquorum_client::target_url::TargetUrl;
use passquorum_win32::logons::{self, NotCachedReason};
use passquorum_win32::providers::{self, FILTER_CLSID, SEPARATE_TILE_CLSID, WRAPPER_CLSID};
use passquorum_win32::web::{self, WinHttpError};
use passquorum_win32::{computer, policy};
use passquorum_windows::selftest::{SelfTest, WindowsCheckOutcome};
use passquorum_windows::service;
use std::io;
use std::time::SystemTime;

const SECONDS_PER_DAY: u64 = 24 * 60 * 60;

/// Returns whether no check has failed.
pub(super) fn run() -> io::Result<bool> {
    let (settings, errors) = policy::read();
    let site_cache = platform::load_site_cache(&ClientLog::default());
    let mut test = SelfTest::default();
    test.record("registration", check_registration());
    test.record("logon screen", check_logon_screen(&settings));
    test.record("service", service::check_running(platform::SERVICE_NAME, "the Application log"));
    if errors.is_empty() {
        test.record("settings", WindowsCheckOutcome::passed("each value is valid"));
    }
    for error in errors {
        test.record(
            "settings",
            WindowsCheckOutcome::failed(
                error,
                format_args!(r"correct the group policy that writes HKLM\{}", policy::POLICY_KEY),
            ),
        );
    }
    let urls = site_cache.urls(&settings);
    test.record("domain", check_domain(&settings, &site_cache));
    if urls.is_empty() {
        let fix = "publish the realm's service connection point (`passquorum directory point list`), or set SelfServiceUrl";
        test.record("site", WindowsCheckOutcome::failed("no address is known", fix));
    }
    for site in urls.iter().filter_map(|url| TargetUrl::parse(url)) {
        let (reachability, certificate) = check_site(&settings, &site);
        test.record("site", reachability);
        test.record("certificate", certificate);
    }
    test.record("enrolment", check_enrolment(&settings));
    check_cached_logons(&settings).into_iter().for_each(|outcome| test.record("cached logon", outcome));
    test.finish()
}

fn check_registration() -> WindowsCheckOutcome {
    let library = |class| providers::library_path(class).filter(|library| library.is_file());
    match [WRAPPER_CLSID, SEPARATE_TILE_CLSID, FILTER_CLSID].map(library) {
        [Some(library), Some(_), Some(_)] => WindowsCheckOutcome::passed(library.display()),
        _ => WindowsCheckOutcome::failed(
            "the credential provider's library is not registered, or missing",
            "install the MSI package again",
        ),
    }
}

fn check_logon_screen(settings: &ClientSettings) -> WindowsCheckOutcome {
    let wrapped = providers::class_to_wrap(settings);
    let needed = if wrapped.is_some() {
        &[WRAPPER_CLSID, FILTER_CLSID, SEPARATE_TILE_CLSID][..]
    } else {
        &[SEPARATE_TILE_CLSID]
    };
    if let Some(class) = needed.iter().find(|class| !providers::is_in_use(**class)) {
        return WindowsCheckOutcome::failed(
            format_args!("Windows does not load {{{class:?}}}"),
            "take it out of the policy \"Exclude credential providers\", remove its value Disabled, or install the MSI package again",
        );
    }
    match wrapped {
        None => WindowsCheckOutcome::passed("the links have a tile of their own, and no provider is hidden"),
        Some(class) if providers::is_in_use(class) => {
            WindowsCheckOutcome::passed(format_args!("the links are on the tiles of {{{class:?}}}"))
        }
        Some(class) => WindowsCheckOutcome::failed(
            format_args!("the provider {{{class:?}}} that should show the links is missing or turned off"),
            "correct CredentialProviderGuid, or turn SeparateTileOnly on",
        ),
    }
}

fn check_domain(settings: &ClientSettings, site_cache: &SiteCache) -> WindowsCheckOutcome {
    let domain = match computer::domain() {
        Ok(domain) => domain,
        Err(_) if !settings.offline_reset && !site_cache.urls(settings).is_empty() => {
            return WindowsCheckOutcome::skipped(
                "this computer is in no domain, which the link does not need",
            );
        }
        Err(error) => return WindowsCheckOutcome::from_error(error, "restart Windows"),
    };
    let age =
        SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs().saturating_sub(site_cache.synced);
    if age > 2 * SECONDS_PER_DAY {
        let fix = "connect the computer to the company network and restart the service; sync.log says why a sync fails";
        return WindowsCheckOutcome::failed(
            format_args!("no sync with {domain} has succeeded for two days"),
            fix,
        );
    }
    WindowsCheckOutcome::passed(format_args!("{domain}, last sync {} min ago", age / 60))
}

/// Whether the site answers on one of the window's ways, and what that shows of its certificate.
fn check_site(settings: &ClientSettings, site: &TargetUrl) -> (WindowsCheckOutcome, WindowsCheckOutcome) {
    let mut response = Err(WinHttpError::Other(io::Error::other("the proxy settings leave no way")));
    for proxy in site::proxy_candidates(settings, site, &ClientLog::default()) {
        response = web::fetch_status(site, proxy.as_deref());
        if response.is_ok() {
            break;
        }
    }
    let certificate = match &response {
        _ if !site.is_tls => WindowsCheckOutcome::failed(
            format_args!("{site} would get passwords unencrypted"),
            "give the site an https address",
        ),
        Ok(_) => WindowsCheckOutcome::passed(format_args!("Windows trusts that of {}", site.host)),
        Err(WinHttpError::Untrusted) => WindowsCheckOutcome::failed(
            format_args!("Windows refuses that of {}", site.host),
            "add its CA to the computer's Trusted Root Certification Authorities, and check its names, its dates and the clock",
        ),
        Err(_) => WindowsCheckOutcome::skipped(format_args!("{} is not reached", site.host)),
    };
    let reachability = match response {
        Ok(status @ ..400) => WindowsCheckOutcome::passed(format_args!("{site} answers with {status}")),
        Ok(407) => WindowsCheckOutcome::failed(
            "the proxy asks for a password",
            "let computers reach the site without one, or set ProxyBypass",
        ),
        Ok(status) => WindowsCheckOutcome::failed(
            format_args!("{site} answers with {status}"),
            "check the address, and run `passquorum doctor` on a node",
        ),
        Err(WinHttpError::Untrusted) => WindowsCheckOutcome::skipped(format_args!(
            "{site} is reached, but no page is asked for without trust"
        )),
        Err(WinHttpError::UnknownName) => WindowsCheckOutcome::failed(
            format_args!("DNS does not know {} or the proxy", site.host),
            "connect to the company network, or correct the name",
        ),
        Err(WinHttpError::Other(error)) => WindowsCheckOutcome::failed(
            format_args!("{site} is not reached: {error}"),
            "check the firewall and the proxy settings",
        ),
    };
    (reachability, certificate)
}

fn check_enrolment(settings: &ClientSettings) -> WindowsCheckOutcome {
    match platform::with_client(settings, "sync", |client| {
        client.enrolment_status().map_err(io::Error::other)
    }) {
        Err(error) => WindowsCheckOutcome::from_error(error, "run as an administrator"),
        _ if !settings.offline_reset => WindowsCheckOutcome::skipped("OfflineResetButton is off"),
        Ok(Some(status)) => {
            WindowsCheckOutcome::passed(format_args!("as {} with realm {}", status.computer, status.realm))
        }
        Ok(None) => WindowsCheckOutcome::failed(
            "this computer has no key for offline reset",
            "turn offline reset on in the realm, and see sync.log",
        ),
    }
}

fn check_cached_logons(settings: &ClientSettings) -> Vec<WindowsCheckOutcome> {
    let size = logons::cache_size();
    let users = logons::list_users();
    if !settings.offline_reset {
        return vec![WindowsCheckOutcome::skipped("OfflineResetButton is off")];
    }
    if size == 0 {
        let fix = "raise the policy \"Interactive logon: Number of previous logons to cache\", or turn OfflineResetButton off";
        return vec![WindowsCheckOutcome::failed("Windows keeps none, so offline reset serves no user", fix)];
    }
    if users.is_empty() {
        return vec![WindowsCheckOutcome::skipped("no domain user has logged on here")];
    }
    let check_user = |user: &logons::WindowsUser| {
        let name = format!(r"{}\{}", user.domain, user.name);
        match user.not_cached {
            None => WindowsCheckOutcome::passed(format_args!("{name} can reset offline")),
            Some(NotCachedReason::Evicted) => WindowsCheckOutcome::skipped(format_args!(
                "{name} has none: Windows keeps only the last {size} users"
            )),
            Some(NotCachedReason::ProtectedUser) => {
                WindowsCheckOutcome::skipped(format_args!("{name} has none, as a member of Protected Users"))
            }
        }
    };
    users.iter().map(check_user).collect()
}
