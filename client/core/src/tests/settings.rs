//! Settings, languages and the choice of a site.

use crate::language::UserLanguage;
use crate::proxy::{ProxyError, ProxyRoute};
use crate::settings::{ClientLogLevel, ClientSettings, PolicyValue, PolicyValues, SETTING_NAMES};
use crate::site_selection::parse_timestamp;
use crate::target_url::TargetUrl;
use crate::texts::Text;
use proptest::prelude::*;
use std::assert_matches;
use std::time::Duration;

#[test]
fn a_code_page_is_refused_except_in_a_comment() {
    assert!(ClientSettings::from_bytes(b"SeparateTile = true # f\xfcr alle").is_ok());
    let error = ClientSettings::from_bytes(b"\nLogFolder = 'f\xfcr'").unwrap_err().to_string();
    assert!(error.contains("line 2 is not UTF-8"), "{error}");
}

#[test]
fn each_value_is_read_from_a_file_that_powershell_wrote() {
    let text = "CredentialProviderGuid = '{00112233-4455-6677-8899-AABBCCDDEEFF}'\r\nSeparateTile = true\r\n\
                RefreshIntervalMinutes = 60\r\nDesktopShortcut = 1\r\nStartMenuShortcut = true\r\n\
                OfflineResetButton = true\r\nSharedSecretReaders = ['CORP\\svc']\r\nLogLevel = 'all'\r\n\
                LogFolder = 'C:\\Logs'\r\nOfflineResetTexts = { de = 'Zurücksetzen' }\r\n";
    let bytes: Vec<u8> = format!("\u{FEFF}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let read = ClientSettings::from_bytes(&bytes).unwrap();
    assert_eq!(read.offline_text(&UserLanguage::from_locale("de")), "Zurücksetzen");
    let expected = ClientSettings {
        credential_provider: Some(super::LAPTOP),
        separate_tile: true,
        refresh: Duration::from_hours(1),
        desktop_shortcut: true,
        start_menu_shortcut: true,
        offline_reset: true,
        log_level: ClientLogLevel::All,
        log_folder: Some(r"C:\Logs".into()),
        offline_texts: read.offline_texts.clone(),
        ..ClientSettings::default()
    };
    assert_eq!(read, expected);
}

#[test]
fn a_wrong_value_is_named_and_leaves_the_others_in_force() {
    for name in SETTING_NAMES.into_iter().filter(|name| *name != "SharedSecretReaders") {
        let mut values = PolicyValues::from([("EnableProxy".to_owned(), PolicyValue::Number(1))]);
        values.insert(name.to_owned(), PolicyValue::Other);
        let (settings, errors) = ClientSettings::from_values(&values);
        assert_matches!(&errors[..], [error] if error.to_string().starts_with(name), "{name}: {errors:?}");
        assert_eq!(settings.proxy.is_some(), name != "EnableProxy");
    }
    let error = ClientSettings::parse("LogLevel = 'loud'").unwrap_err();
    assert_eq!(error.to_string(), "LogLevel: use None, Error, Warning, Info or All");
}

#[test]
fn a_text_is_chosen_by_region_then_by_language_then_from_our_own() {
    let settings =
        ClientSettings::parse("LinkTexts = { de = 'de', de-CH = 'ch', en-GB = 'gb', ar = ' ' }").unwrap();
    for (language, text) in [
        ("de_CH.UTF-8@euro", "ch"),
        ("de-AT", "de"),
        ("en-US", "gb"),
        ("C.UTF-8", "gb"),
        ("ar-EG", "نسيت كلمة المرور"),
        ("fi", "Forgot My Password"),
    ] {
        assert_eq!(settings.link_text(&UserLanguage::from_locale(language)), text, "{language}");
    }
}

#[test]
fn each_text_has_its_value_in_every_language() {
    let placeholders =
        |text: &Text, language| text.localize(&UserLanguage::from_locale(language)).matches('{').count();
    for text in Text::ALL {
        assert!(!text.localize(&UserLanguage::default()).is_empty(), "{text:?}");
        assert_eq!(
            [placeholders(text, "de"), placeholders(text, "ar")],
            [placeholders(text, "en"); 2],
            "{text:?}"
        );
    }
    let cancel = ["zh_HK.UTF-8", "pt-AO", "fr_CA", "fi-FI", "C"]
        .map(|name| Text::Cancel.localize(&UserLanguage::from_locale(name)));
    assert_eq!(cancel, ["取消", "Cancelar", "Annuler", "Cancel", "Cancel"]);
    let arabic = Text::Challenge.localize_with(&UserLanguage::from_locale("ar"), "12345-6789A");
    assert!(arabic.ends_with("\u{200E}12345-6789A\u{200E}"));
}

#[test]
fn time_stamps_are_read_in_their_forms() {
    for same in
        ["2026-11-25T23:00:00Z", "2026-11-25T23:00:00", "2026-11-25 23:00:00", "2026-11-26T01:00:00+02:00"]
    {
        assert_eq!(parse_timestamp(same), Some(Duration::from_secs(1_795_647_600)), "{same}");
    }
    assert_eq!([parse_timestamp("yesterday"), parse_timestamp("1969-12-31T00:00:00Z")], [None, None]);
}

#[test]
fn a_reminder_leads_to_the_site_for_browsers() {
    let url = crate::reminder::registration_url("https://pw.example/it/PMUser/");
    assert_eq!(url, "https://pw.example/it/self-service/");
}

#[test]
fn the_sites_lie_below_the_path_prefix_of_a_url() {
    let sites = |url| TargetUrl::parse(url).unwrap().base_url();
    assert_eq!(sites("https://pw.example/it/pwreset/PMUser/?x=/logon/"), "https://pw.example/it/pwreset");
    assert_eq!(sites("https://pw.example:8443/logon/"), "https://pw.example:8443");
    assert_eq!(sites("https://pw.example/help/page"), "https://pw.example");
}

#[test]
fn an_origin_is_scheme_host_and_port() {
    let target = |url| TargetUrl::parse(url).unwrap();
    let site = target("https://PW.example:443/PMUser/");
    assert_eq!(site.origin(), "https://pw.example");
    assert_eq!(target("http://[::1]:443/x").origin(), "http://[::1]:443");
    assert!(site.is_same_origin(&target("https://pw.example/other")));
    for other in ["http://pw.example:443/", "https://pw.example:8443/", "https://pw.example.org/"] {
        assert!(!site.is_same_origin(&target(other)), "{other}");
    }
}

#[test]
fn host_uses_or_bypasses_the_proxy() {
    let proxy = |more| {
        ClientSettings::parse(&format!("EnableProxy = true\nProxyBypass = '*.corp'\n{more}"))
            .unwrap()
            .proxy
            .unwrap()
    };
    let [inside, outside] =
        ["https://a.CORP/", "https://a.example/"].map(|url| TargetUrl::parse(url).unwrap());
    assert_eq!(proxy("").route(&inside), Ok(ProxyRoute::Bypassed));
    assert_eq!(proxy("").route(&outside), Err(ProxyError::Unspecified));
    assert_eq!(proxy("ProxyScriptUrl = 's'").route(&outside), Ok(ProxyRoute::Script("s")));
    assert_eq!(
        proxy("ProxyServer = 'p:1'\nProxyScriptUrl = 's'").route(&outside),
        Ok(ProxyRoute::Server("p".to_owned(), 1))
    );
}

proptest! {
    #[test]
    fn any_file_and_language_is_read_without_a_panic(bytes in any::<Vec<u8>>(), text in any::<String>()) {
        ClientSettings::from_bytes(&bytes).ok();
        prop_assert!(!ClientSettings::parse(&text).unwrap_or_default().link_text(&UserLanguage::from_locale(&text)).is_empty());
    }
}
