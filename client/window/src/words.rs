//! The window's own few words. The link's text comes from the settings, and everything else from the site.

pub(crate) struct Words {
    pub(crate) is_right_to_left: bool,
    pub(crate) close: &'static str,
    pub(crate) retry: &'static str,
    pub(crate) connecting: &'static str,
    pub(crate) unreachable: WindowError,
    pub(crate) untrusted: WindowError,
    pub(crate) offline: &'static str,
}

pub(crate) struct WindowError {
    pub(crate) heading: &'static str,
    pub(crate) advice: &'static str,
}

const ENGLISH: Words = Words {
    is_right_to_left: false,
    close: "Close",
    retry: "Try again",
    connecting: "Connecting…",
    unreachable: WindowError {
        heading: "The password site cannot be reached",
        advice: "Check that this computer is connected to your organisation's network.",
    },
    untrusted: WindowError {
        heading: "The connection is not secure",
        advice: "This computer does not trust the site's certificate. Use another network, or tell your helpdesk.",
    },
    offline: "Away from the network? Close this window, enter your user name, and type “?” as the password. \
              You can then reset your password with your phone or the helpdesk.",
};

const GERMAN: Words = Words {
    is_right_to_left: false,
    close: "Schließen",
    retry: "Erneut versuchen",
    connecting: "Verbindung wird hergestellt …",
    unreachable: WindowError {
        heading: "Die Passwort-Website ist nicht erreichbar",
        advice: "Prüfen Sie, ob dieser Computer mit dem Netzwerk Ihrer Organisation verbunden ist.",
    },
    untrusted: WindowError {
        heading: "Die Verbindung ist nicht sicher",
        advice: "Dieser Computer vertraut dem Zertifikat der Website nicht. Verwenden Sie ein anderes Netzwerk \
                 oder wenden Sie sich an den Helpdesk.",
    },
    offline: "Unterwegs? Schließen Sie dieses Fenster, geben Sie Ihren Benutzernamen und als Passwort „?“ ein. \
              Danach können Sie Ihr Passwort mit dem Smartphone oder über den Helpdesk zurücksetzen.",
};

const ARABIC: Words = Words {
    is_right_to_left: true,
    close: "إغلاق",
    retry: "إعادة المحاولة",
    connecting: "جارٍ الاتصال…",
    unreachable: WindowError {
        heading: "تعذّر الوصول إلى موقع كلمات المرور",
        advice: "تحقّق من اتصال هذا الحاسوب بشبكة مؤسستك.",
    },
    untrusted: WindowError {
        heading: "الاتصال غير آمن",
        advice: "لا يثق هذا الحاسوب بشهادة الموقع. استخدم شبكة أخرى أو أبلغ مكتب المساعدة.",
    },
    offline: "هل أنت خارج الشبكة؟ أغلق هذه النافذة، وأدخل اسم المستخدم، ثم اكتب «?» مكان كلمة المرور. \
              يمكنك بعدها إعادة تعيين كلمة المرور بهاتفك أو عبر مكتب المساعدة.",
};

/// The login screen's language as a tag such as `de-AT`. The locale need not be installed.
pub(crate) fn language() -> String {
    let mut locales =
        ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().filter_map(|name| std::env::var(name).ok());
    tag(&locales.find(|locale| !locale.is_empty()).unwrap_or_default())
}

fn tag(locale: &str) -> String {
    match locale.split(['.', '@']).next() {
        None | Some("" | "C" | "POSIX") => "en".to_owned(),
        Some(name) => name.replace('_', "-"),
    }
}

pub(crate) fn of(language: &str) -> &'static Words {
    match language.split('-').next() {
        Some("de") => &GERMAN,
        Some("ar") => &ARABIC,
        _ => &ENGLISH,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_locale_chooses_the_words_and_english_serves_the_rest() {
        assert_eq!(tag("de_AT.UTF-8@euro"), "de-AT");
        for (locale, close) in
            [("de_AT.UTF-8", "Schließen"), ("ar_EG", "إغلاق"), ("fr_FR", "Close"), ("C.UTF-8", "Close")]
        {
            assert_eq!(of(&tag(locale)).close, close);
        }
    }
}
