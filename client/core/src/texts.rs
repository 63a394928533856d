//! The client's own texts in English, German and Arabic. Other languages get English.

use crate::language::Language;
use std::fmt::Display;

macro_rules! texts {
    ($($name:ident: $en:literal, $de:literal, $ar:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Text {
            $(#[doc = $en] $name,)*
        }

        impl Text {
            #[cfg(test)]
            pub(crate) const ALL: &[Self] = &[$(Self::$name),*];

            #[must_use]
            pub fn of(self, language: &Language) -> &'static str {
                match language.primary() {
                    "de" => match self { $(Self::$name => $de,)* },
                    "ar" => match self { $(Self::$name => $ar,)* },
                    _ => match self { $(Self::$name => $en,)* },
                }
            }
        }
    };
}

impl Text {
    /// The text with a value in the place of `{}`.
    pub fn with(self, language: &Language, value: impl Display) -> String {
        // Without these marks, right-to-left text swaps the groups of a code that begins with digits.
        let mark = if language.is_right_to_left() { "\u{200E}" } else { "" };
        self.of(language).replace("{}", &format!("{mark}{value}{mark}"))
    }
}

texts! {
    Link: "Forgot My Password",
        "Kennwort vergessen",
        "نسيت كلمة المرور";
    OfflineReset: "Reset my password offline",
        "Kennwort offline zurücksetzen",
        "إعادة تعيين كلمة المرور دون اتصال";
    Shortcut: "Password self-service",
        "Kennwort-Self-Service",
        "الخدمة الذاتية لكلمة المرور";
    NoSite: "This computer does not know the address of the password site. Connect it to the company network, or call the helpdesk.",
        "Dieser Computer kennt die Adresse der Kennwort-Website nicht. Verbinden Sie ihn mit dem Firmennetz, oder rufen Sie den Helpdesk an.",
        "لا يعرف هذا الكمبيوتر عنوان موقع كلمات المرور. صِله بشبكة الشركة أو اتصل بمكتب المساعدة.";
    MustRegister: "Register now, so that you can reset your password yourself if you forget it.",
        "Registrieren Sie sich jetzt, damit Sie Ihr Kennwort selbst zurücksetzen können, falls Sie es vergessen.",
        "سجّل الآن لتتمكن من إعادة تعيين كلمة المرور بنفسك إذا نسيتها.";
    MustUpdate: "Update your profile, so that you can still reset your password yourself.",
        "Aktualisieren Sie Ihr Profil, damit Sie Ihr Kennwort weiterhin selbst zurücksetzen können.",
        "حدّث ملفك الشخصي لتبقى قادرًا على إعادة تعيين كلمة المرور بنفسك.";
    OpenSite: "Open",
        "Öffnen",
        "فتح";
    Later: "Later",
        "Später",
        "لاحقًا";
    Continue: "Continue",
        "Weiter",
        "متابعة";
    Cancel: "Cancel",
        "Abbrechen",
        "إلغاء";
    AskUser: "User name",
        "Benutzername",
        "اسم المستخدم";
    AskResponse: "Response code",
        "Antwortcode",
        "رمز الاستجابة";
    AskPassword: "New password",
        "Neues Kennwort",
        "كلمة المرور الجديدة";
    Scan: "Or scan this code with your phone.",
        "Oder scannen Sie diesen Code mit Ihrem Telefon.",
        "أو امسح هذا الرمز بهاتفك.";
    Done: "Your new password now works on this computer.",
        "Ihr neues Kennwort gilt jetzt auf diesem Computer.",
        "كلمة المرور الجديدة تعمل الآن على هذا الكمبيوتر.";
    Open: "On your phone or another device, open {} and reset your password.",
        "Öffnen Sie {} auf Ihrem Telefon oder einem anderen Gerät, und setzen Sie Ihr Kennwort zurück.",
        "افتح {} على هاتفك أو على جهاز آخر وأعد تعيين كلمة المرور.";
    OpenUnknown: "On your phone or another device, open the password site and reset your password.",
        "Öffnen Sie die Kennwort-Website auf Ihrem Telefon oder einem anderen Gerät, und setzen Sie Ihr Kennwort zurück.",
        "افتح موقع كلمات المرور على هاتفك أو على جهاز آخر وأعد تعيين كلمة المرور.";
    Computer: "Computer: {}",
        "Computer: {}",
        "الكمبيوتر: {}";
    Challenge: "Challenge: {}",
        "Anfragecode: {}",
        "رمز التحدي: {}";
    MinutesLeft: "The challenge is valid for {} min. Do not restart the computer.",
        "Der Anfragecode gilt noch {} Min. Starten Sie den Computer nicht neu.",
        "الدقائق المتبقية لصلاحية رمز التحدي: {}. لا تُعد تشغيل الكمبيوتر.";
    TurnedOff: "Offline reset is turned off on this computer. Connect it to the company network, or call the helpdesk.",
        "Das Zurücksetzen ohne Verbindung ist auf diesem Computer ausgeschaltet. Verbinden Sie ihn mit dem Firmennetz, oder rufen Sie den Helpdesk an.",
        "إعادة التعيين دون اتصال معطّلة على هذا الكمبيوتر. صِله بشبكة الشركة أو اتصل بمكتب المساعدة.";
    NotEnrolled: "This computer is not set up for offline reset yet. Connect it to the company network, or call the helpdesk.",
        "Dieser Computer ist noch nicht für das Zurücksetzen ohne Verbindung eingerichtet. Verbinden Sie ihn mit dem Firmennetz, oder rufen Sie den Helpdesk an.",
        "لم يتم إعداد هذا الكمبيوتر بعد لإعادة التعيين دون اتصال. صِله بشبكة الشركة أو اتصل بمكتب المساعدة.";
    NeverLoggedOn: "This user has never logged on to this computer. Check the user name, or connect the computer to the company network.",
        "Dieser Benutzer hat sich noch nie an diesem Computer angemeldet. Prüfen Sie den Benutzernamen, oder verbinden Sie den Computer mit dem Firmennetz.",
        "لم يسبق لهذا المستخدم تسجيل الدخول إلى هذا الكمبيوتر. تحقق من اسم المستخدم أو صِل الكمبيوتر بشبكة الشركة.";
    Paused: "Too many failed attempts. Wait {} min, then start again.",
        "Es gab zu viele Fehlversuche. Warten Sie {} Min., und beginnen Sie dann von vorn.",
        "كثرت المحاولات الخاطئة. انتظر ثم ابدأ من جديد. مدة الانتظار بالدقائق: {}.";
    WrongLength: "The response code has 12 letters and digits; you typed {}. Type it again.",
        "Der Antwortcode hat 12 Buchstaben und Ziffern; Sie haben {} eingegeben. Geben Sie ihn noch einmal ein.",
        "يتكون رمز الاستجابة من 12 حرفًا ورقمًا، وقد أدخلت {}. أدخله مرة أخرى.";
    Mistyped: "The code contains a typo. Compare it with the site and type it again.",
        "Der Code enthält einen Tippfehler. Vergleichen Sie ihn mit der Website, und geben Sie ihn noch einmal ein.",
        "في الرمز خطأ كتابي. قارنه بما يعرضه الموقع وأدخله مرة أخرى.";
    ChallengeTyped: "That is the challenge. Enter it on the site, then type the response code that the site shows here.",
        "Das ist der Anfragecode. Geben Sie ihn auf der Website ein und hier den Antwortcode, den die Website zeigt.",
        "هذا هو رمز التحدي. أدخله في الموقع، ثم أدخل هنا رمز الاستجابة الذي يعرضه الموقع.";
    NoPassword: "Type the new password that you set on the site.",
        "Geben Sie das neue Kennwort ein, das Sie auf der Website festgelegt haben.",
        "أدخل كلمة المرور الجديدة التي عيّنتها في الموقع.";
    NotReplaced: "The code was right, but this computer could not store the new password. Start again, or call the helpdesk.",
        "Der Code war richtig, aber dieser Computer konnte das neue Kennwort nicht speichern. Beginnen Sie von vorn, oder rufen Sie den Helpdesk an.",
        "الرمز صحيح، لكن تعذّر على هذا الكمبيوتر حفظ كلمة المرور الجديدة. ابدأ من جديد أو اتصل بمكتب المساعدة.";
    Broken: "Offline reset failed on this computer. Call the helpdesk; the reason is in the client's log.",
        "Das Zurücksetzen ist auf diesem Computer fehlgeschlagen. Rufen Sie den Helpdesk an; der Grund steht im Protokoll des Clients.",
        "فشلت إعادة التعيين دون اتصال على هذا الكمبيوتر. اتصل بمكتب المساعدة؛ السبب مذكور في سجل البرنامج.";
    Foreign: "This code is for another computer or another user, or was created with an earlier key.",
        "Dieser Code gilt für einen anderen Computer oder Benutzer, oder er wurde mit einem früheren Schlüssel erstellt.",
        "هذا الرمز لكمبيوتر آخر أو لمستخدم آخر، أو أُنشئ بمفتاح سابق.";
    OtherPassword: "This is not the password that you set on the site.",
        "Das ist nicht das Kennwort, das Sie auf der Website festgelegt haben.",
        "هذه ليست كلمة المرور التي عيّنتها في الموقع.";
    Used: "This code has already been used.",
        "Dieser Code wurde schon verwendet.",
        "سبق استخدام هذا الرمز.";
    Expired: "The challenge for this code has expired.",
        "Der Anfragecode zu diesem Code ist abgelaufen.",
        "انتهت صلاحية رمز التحدي الخاص بهذا الرمز.";
    Restarted: "The computer was restarted after it showed the challenge for this code.",
        "Der Computer wurde neu gestartet, nachdem er den Anfragecode zu diesem Code gezeigt hat.",
        "أُعيد تشغيل الكمبيوتر بعد أن عرض رمز التحدي الخاص بهذا الرمز.";
    ClockSetBack: "The computer's clock was set back after it showed the challenge for this code.",
        "Die Uhr des Computers wurde zurückgestellt, nachdem er den Anfragecode zu diesem Code gezeigt hat.",
        "أُرجعت ساعة الكمبيوتر إلى الوراء بعد أن عرض رمز التحدي الخاص بهذا الرمز.";
    EndedByTries: "The challenge for this code expired after three failed attempts.",
        "Der Anfragecode zu diesem Code ist nach drei Fehlversuchen verfallen.",
        "أُلغي رمز التحدي الخاص بهذا الرمز بعد ثلاث محاولات خاطئة.";
    NewKey: "The computer renewed its key after it showed the challenge for this code.",
        "Der Computer hat seinen Schlüssel erneuert, nachdem er den Anfragecode zu diesem Code gezeigt hat.",
        "جدّد الكمبيوتر مفتاحه بعد أن عرض رمز التحدي الخاص بهذا الرمز.";
    TryResponse: "Get a code for your user name and the challenge shown here. Attempts left: {}.",
        "Holen Sie einen Code für Ihren Benutzernamen und den hier gezeigten Anfragecode. Verbleibende Versuche: {}.",
        "احصل على رمز لاسم المستخدم الخاص بك ولرمز التحدي المعروض هنا. المحاولات المتبقية: {}.";
    TryPassword: "Check the keyboard layout and type it again. Attempts left: {}.",
        "Prüfen Sie das Tastaturlayout, und geben Sie es noch einmal ein. Verbleibende Versuche: {}.",
        "تحقق من تخطيط لوحة المفاتيح وأدخلها مرة أخرى. المحاولات المتبقية: {}.";
    BeginAgain: "Start again with a new challenge.",
        "Beginnen Sie mit einem neuen Anfragecode von vorn.",
        "ابدأ من جديد برمز تحدٍّ جديد.";
    NoTriesLeft: "No attempts are left. After a pause, start again with a new challenge.",
        "Es bleiben keine Versuche. Beginnen Sie nach einer Pause mit einem neuen Anfragecode von vorn.",
        "لم تتبقَّ أي محاولات. انتظر قليلًا ثم ابدأ من جديد برمز تحدٍّ جديد.";
}
