//! The texts in German.

use crate::mail::MailTemplate;
use crate::types::language::Language;

pub(super) fn language() -> Language {
    // This tag is valid, so parsing cannot fail.
    "de".parse().unwrap_or_default()
}

pub(super) fn text(template: MailTemplate) -> (&'static str, &'static str) {
    match template {
        MailTemplate::PasswordReset => (
            "Ihr Kennwort wurde zurückgesetzt",
            "Guten Tag {user_name},

das Kennwort Ihres Kontos {account} wurde am {time} über „{task}“ zurückgesetzt.

Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes Ihre Identitätsprüfung bestanden.

{organisation}
{site}
",
        ),
        MailTemplate::PasswordChanged => (
            "Ihr Kennwort wurde geändert",
            "Guten Tag {user_name},

das Kennwort Ihres Kontos {account} wurde am {time} geändert.

Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Dann kennt jemand anderes Ihr Kennwort.

{organisation}
{site}
",
        ),
        MailTemplate::AccountUnlocked => (
            "Ihr Konto wurde entsperrt",
            "Guten Tag {user_name},

Ihr Konto {account} wurde am {time} entsperrt. Ihr Kennwort ist dasselbe wie zuvor.

Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes Ihre Identitätsprüfung bestanden.

{organisation}
{site}
",
        ),
        MailTemplate::Registered => (
            "Sie sind für den Self-Service registriert",
            "Guten Tag {user_name},

für Ihr Konto {account} wurden am {time} Sicherheitsfragen hinterlegt. Mit Ihren Antworten können Sie Ihr Kennwort selbst zurücksetzen und Ihr Konto selbst entsperren.

Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::ProfileChanged => (
            "Ihre Sicherheitsfragen wurden geändert",
            "Guten Tag {user_name},

die Sicherheitsfragen Ihres Kontos {account} wurden am {time} geändert.

Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Wer die Antworten kennt, kann Ihr Kennwort zurücksetzen.

{organisation}
{site}
",
        ),
        MailTemplate::TaskDone => (
            "Erledigt: {task}",
            "Guten Tag {user_name},

„{task}“ wurde für Ihr Konto {account} am {time} ausgeführt.

Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::TaskFailed => (
            "Nicht erledigt: {task}",
            "Guten Tag {user_name},

„{task}“ für Ihr Konto {account} konnte am {time} nicht abgeschlossen werden ({reason}).

Sie können es noch einmal versuchen. Wenn es wieder misslingt, wenden Sie sich an Ihren Helpdesk und nennen Sie den Code in der Klammer. Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::LockLifted => (
            "Der Helpdesk hat Ihre Self-Service-Sperre aufgehoben",
            "Guten Tag {user_name},

der Self-Service für Ihr Konto {account} war nach zu vielen Fehlversuchen gesperrt. Der Helpdesk hat diese Sperre am {time} aufgehoben; Sie können es wieder versuchen.

Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::HelpdeskReset => (
            "Der Helpdesk hat Ihr Kennwort zurückgesetzt",
            "Guten Tag {user_name},

der Helpdesk hat am {time} ein neues Kennwort für Ihr Konto {account} gesetzt. Ihr altes Kennwort gilt nicht mehr.

Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes in Ihrem Namen angerufen.

{organisation}
{site}
",
        ),
        MailTemplate::HelpdeskUnlocked => (
            "Der Helpdesk hat Ihr Konto entsperrt",
            "Guten Tag {user_name},

der Helpdesk hat am {time} Ihr Konto {account} entsperrt. Ihr Kennwort ist dasselbe wie zuvor.

Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::HelpdeskEnabled => (
            "Der Helpdesk hat Ihr Konto aktiviert",
            "Guten Tag {user_name},

der Helpdesk hat am {time} Ihr Konto {account} aktiviert. Ihr Kennwort ist dasselbe wie zuvor.

Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::MustChangePassword => (
            "Sie müssen Ihr Kennwort ändern",
            "Guten Tag {user_name},

der Helpdesk hat am {time} bestimmt, dass das Kennwort Ihres Kontos {account} geändert werden muss: Bei der nächsten Anmeldung werden Sie nach einem neuen gefragt.

Wenn Sie nicht wissen, warum, fragen Sie bitte Ihren Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::MustUpdateProfile => (
            "Bitte wählen Sie neue Sicherheitsfragen",
            "Guten Tag {user_name},

der Helpdesk hat am {time} bestimmt, dass die Sicherheitsfragen Ihres Kontos {account} neu gewählt werden müssen. Sie werden danach gefragt, wenn Sie diese Seite das nächste Mal benutzen.

Wenn Sie nicht wissen, warum, fragen Sie bitte Ihren Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::PasscodeAssigned => (
            "Der Helpdesk hat Ihnen einen Passcode gegeben",
            "Guten Tag {user_name},

der Helpdesk hat am {time} einen Passcode für Ihr Konto {account} vergeben. Damit kommen Sie einmal wieder in Ihr Konto. Der Passcode selbst steht in keiner Mail: Der Helpdesk nennt ihn Ihnen.

Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes in Ihrem Namen angerufen.

{organisation}
{site}
",
        ),
        MailTemplate::OneTimeCode => (
            "Ihr Code für {task}",
            "Guten Tag {user_name},

Ihr Code lautet {code}.

Geben Sie ihn auf der Seite ein, die danach gefragt hat. Er gilt einmal und nur für kurze Zeit. Geben Sie ihn niemandem weiter: Ihr Helpdesk wird Sie nie danach fragen.

Wenn Sie keinen Code angefordert haben, hat jemand anderes versucht, Ihr Konto {account} zu benutzen. Melden Sie es bitte Ihrem Helpdesk.

{organisation}
{site}
",
        ),
        MailTemplate::AdministratorDone => (
            "Self-Service: {task}, erledigt für {account}",
            "„{task}“ wurde für {user_name} ({account}) am {time} ausgeführt.

{organisation}
{site}
",
        ),
        MailTemplate::AdministratorFailed => (
            "Self-Service: {task}, misslungen für {account}",
            "„{task}“ für {user_name} ({account}) ist am {time} misslungen: {reason}.

Mehr steht im Audit der Admin-Seite.

{organisation}
{site}
",
        ),
        MailTemplate::Test => (
            "Testmail von {organisation}",
            "Dies ist ein Test der Mailserver von {organisation}. Er wurde am {time} gesendet.

Wenn Sie das lesen, funktionieren sie. Es ist nichts zu tun.

{site}
",
        ),
        MailTemplate::RegistrationInvitation => (
            "Registrieren Sie sich für den Self-Service",
            "Guten Tag {user_name},

mit dem Self-Service können Sie für Ihr Konto {account} selbst ein neues Kennwort setzen, wenn Sie es vergessen haben, und Ihr Konto selbst entsperren, jederzeit und ohne Anruf.

Dafür müssen Sie sich einmal registrieren: Legen Sie fest, wie Sie Ihre Identität bestätigen. Das dauert wenige Minuten. Öffnen Sie diese Adresse und wählen Sie die Registrierung:

{site}

{organisation}
",
        ),
        MailTemplate::RegistrationReminder => (
            "Erinnerung: Sie sind noch nicht für den Self-Service registriert",
            "Guten Tag {user_name},

Sie haben für Ihr Konto {account} noch nicht festgelegt, wie Sie Ihre Identität bestätigen. Ohne das können Sie kein neues Kennwort setzen, wenn Sie Ihres vergessen haben.

Das dauert wenige Minuten. Öffnen Sie diese Adresse und wählen Sie die Registrierung:

{site}

{organisation}
",
        ),
        MailTemplate::UpdateInvitation => (
            "Bitte bringen Sie Ihre Sicherheitsfragen auf den neuesten Stand",
            "Guten Tag {user_name},

Ihre Organisation hat die Anforderungen an Sicherheitsfragen geändert, und die Ihres Kontos {account} erfüllen sie nicht mehr.

Bitte wählen Sie sie neu, damit Sie sich weiterhin selbst helfen können, wenn Sie Ihr Kennwort vergessen haben. Öffnen Sie diese Adresse und ändern Sie Ihre Fragen:

{site}

{organisation}
",
        ),
        MailTemplate::UpdateReminder => (
            "Erinnerung: Ihre Sicherheitsfragen sind nicht mehr aktuell",
            "Guten Tag {user_name},

die Sicherheitsfragen Ihres Kontos {account} erfüllen die Anforderungen Ihrer Organisation noch immer nicht.

Bitte wählen Sie sie neu. Öffnen Sie diese Adresse und ändern Sie Ihre Fragen:

{site}

{organisation}
",
        ),
        MailTemplate::PasswordExpiry => (
            "Ihr Kennwort läuft bald ab",
            "Guten Tag {user_name},

das Kennwort Ihres Kontos {account} läuft am {expires} ab. Danach können Sie sich damit erst wieder anmelden, wenn Sie es geändert haben.

Ändern Sie es vorher, an Ihrem Computer oder hier:

{site}

{organisation}
",
        ),
        MailTemplate::AddressCode => (
            "Ihr Code für {task}",
            "Guten Tag,

Ihr Code lautet {code}.

Geben Sie ihn auf der Seite ein, die danach gefragt hat, damit diese Adresse dort hinterlegt wird. Er gilt einmal und nur für kurze Zeit. Geben Sie ihn niemandem weiter.

Wenn Sie keinen Code angefordert haben, hat jemand aus Versehen Ihre Adresse eingegeben. Sie müssen nichts tun.

{organisation}
{site}
",
        ),
        MailTemplate::PrivateAddressChanged => (
            "Ihre private Mailadresse wurde geändert",
            "Guten Tag {user_name},

die private Mailadresse Ihres Kontos {account} wurde am {time} hinterlegt, geändert oder entfernt.

Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Wer die Mails an diese Adresse liest, kann möglicherweise Ihr Kennwort zurücksetzen.

{organisation}
{site}
",
        ),
        MailTemplate::MethodAdded => (
            "Ihrem Konto wurde eine Methode hinzugefügt",
            "Guten Tag {user_name},

Ihrem Konto {account} wurde am {time} eine Methode hinzugefügt, mit der Sie sich ausweisen können:

{method}

Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Wer sie hinzugefügt hat, kann möglicherweise Ihr Kennwort zurücksetzen.

{organisation}
{site}
",
        ),
        MailTemplate::FirstPassword => (
            "Wählen Sie Ihr Kennwort für {organisation}",
            "Guten Tag {user_name},

Ihr Konto bei {organisation} ist bereit. Ihr Benutzername ist {account}.

Öffnen Sie diesen Link, um Ihr Kennwort zu wählen:

{link}

Er gilt einmal, von {valid_from} bis {expires}. Leiten Sie ihn nicht weiter: Wer ihn hat, kann Ihr Konto übernehmen.

Wenn Sie diese E-Mail nicht erwartet haben, löschen Sie sie bitte.

{organisation}
",
        ),
        MailTemplate::MethodRemoved => (
            "Aus Ihrem Konto wurde eine Methode entfernt",
            "Guten Tag {user_name},

aus Ihrem Konto {account} wurde am {time} eine Methode entfernt, mit der Sie sich ausweisen konnten:

{method}

Wenn Sie das selbst getan oder darum gebeten haben, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk.

{organisation}
{site}
",
        ),
    }
}
