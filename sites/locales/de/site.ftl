# Die Texte der Seiten für den Self-Service und den Helpdesk.

language-name = Deutsch
date-time = DD.MM.YYYY, hh:mm
date-months = Jan. Feb. März Apr. Mai Juni Juli Aug. Sept. Okt. Nov. Dez.

## Auf jeder Seite

skip = Zum Inhalt springen
language = Sprache
# As in English
site-self-service = Self-Service
# As in English
site-helpdesk = Helpdesk
signed-in-as = Angemeldet als { $name }
served-by = Bereitgestellt von { $node }
help = Hilfe
# As in English
call-helpdesk = Helpdesk: { $phone }
show = Anzeigen
hide = Ausblenden
copy = Kopieren
copied = Kopiert
download = Herunterladen
print = Drucken
continue = Weiter
cancel = Abbrechen
save = Speichern
to-start = Zur Startseite
try-again = Erneut versuchen
please-check = Es gibt ein Problem
# As in English
code = Code
request = Anfrage

## Die Startseite und der Benutzername

home-title = Was möchten Sie tun?
home-lead = -
maintenance-notice = -
home-reset = Kennwort vergessen
home-change = Mein Kennwort ändern
home-methods = Wiederherstellung des Kennworts einrichten
home-others = Weitere Optionen
home-nothing = Es sind noch keine Aufgaben verfügbar. Zuerst muss ein Administrator diesen Dienst einrichten.
your-user-name = Ihr Benutzername
your-user-name-hint = Der Name, mit dem Sie sich anmelden, oder Ihre E‑Mail-Adresse.
same-name-hint = Gibt es denselben Benutzernamen in einer anderen Domäne, müssen Sie Ihre Domäne voranstellen.
your-domain = Ihre Domäne
search-instead = Nach meinem Namen suchen
search-title = Suchen Sie Ihr Konto
search-lead = Geben Sie Ihren Vor- und Nachnamen oder Ihre vollständige E‑Mail-Adresse ein.
search-name = Ihr Name oder Ihre E‑Mail-Adresse
search = Suchen
search-again = Erneut suchen
search-choose = Welche dieser Personen sind Sie?
search-nobody = Es wurde kein passender Benutzer gefunden. Versuchen Sie eine andere Schreibweise, oder fragen Sie den Helpdesk nach Ihrem Benutzernamen.

## Die Leiste, die zeigt, wo man in einer Aufgabe ist

steps = Schritte dieser Aufgabe
part-who = Wer Sie sind
part-password = Kennwort
part-questions = Fragen
part-passcode = Zugriffscode
part-new-password = Neues Kennwort
part-unlock = Entsperren
part-enable = Aktivieren
part-agreement = Zustimmung
part-captcha = Sicherheitsprüfung
part-methods = Verifizierung
# As in English
part-mail-code = Code
part-notifications = Benachrichtigungen
part-private-address = Private Adresse
part-custom = Angaben
details = Angaben
part-done = Fertig

## Die Schritte

for-user = Für
not-you = Das sind nicht Sie?
questions-title = Beantworten Sie Ihre Sicherheitsfragen
answers-hint = Groß- und Kleinschreibung und zusätzliche Leerzeichen spielen keine Rolle.
password-title = Geben Sie Ihr Kennwort ein
password-lead = Das Kennwort, mit dem Sie sich derzeit anmelden.
profile-title = Wählen Sie Ihre Sicherheitsfragen
profile-lead = Falls Sie Ihr Kennwort vergessen, weisen Sie mit diesen Antworten Ihre Identität nach. Wählen Sie Antworten, die Sie sich merken können und die andere nicht herausfinden können.
choose-a-question = Wählen Sie eine Frage
please-choose = Bitte wählen
own-question = Schreiben Sie eine eigene Frage
your-answer = Ihre Antwort
answer-length = { $count ->
    [one] Verwenden Sie für jede Antwort mindestens ein Zeichen.
   *[other] Verwenden Sie für jede Antwort mindestens { $count } Zeichen.
}
answer-is-kept = Der Helpdesk kann diese Antwort einsehen, um bei einem Anruf Ihre Identität zu prüfen.
new-password-title = Wählen Sie ein neues Kennwort
set-new-password = Neues Kennwort festlegen
unlock-title = Ihr Konto entsperren
unlock-lead = Wir entsperren jetzt Ihr Konto. Ihr Kennwort ändert sich nicht.
unlock-my-account = Mein Konto entsperren
enable-title = Ihr Konto aktivieren
enable-lead = Wir aktivieren jetzt Ihr Konto. Ihr Kennwort ändert sich nicht.
enable-my-account = Mein Konto aktivieren
passcode = Zugriffscode
passcode-title = Geben Sie Ihren Zugriffscode ein
passcode-lead = Er gilt nur einmal. Groß- und Kleinschreibung, Leerzeichen und Bindestriche spielen keine Rolle.
agreement-title = Bitte lesen und zustimmen
accept = Ich habe den Text gelesen und stimme zu
captcha-title = Eine kurze Prüfung
captcha-lead = Diese Prüfung blockiert automatisierte Versuche. Sie kommt ohne Bilder, Töne und Drittanbieter aus.
captcha-works = Ihr Browser führt die Prüfung aus. Das dauert einige Sekunden.
captcha-done = Ihr Browser hat die Prüfung abgeschlossen. Sie können fortfahren.
captcha-sum = Wie viel ist { $one } plus { $other }?
captcha-type = Geben Sie die Zahl ein.
captcha-pause = { $count ->
    [one] Sie können die Antwort eine Sekunde nach dem Öffnen dieser Seite senden.
   *[other] Sie können die Antwort { $count } Sekunden nach dem Öffnen dieser Seite senden.
}
captcha-instead = Stattdessen eine Frage beantworten
methods-title = Wie möchten Sie Ihre Identität nachweisen?
methods-lead = Wählen Sie die Methode, die für Sie am einfachsten ist. Die Fehlversuche aller Methoden werden zusammengezählt.
methods = Methoden
method-questions = Meine Sicherheitsfragen beantworten
method-password = Mein aktuelles Kennwort eingeben
method-mail-code = Einen Code per E‑Mail erhalten
choose-another-way = Eine andere Methode wählen
stuck = Ich brauche Hilfe
methods-have-none = Ich habe nichts davon
stuck-no-method = Wenn Sie nie eine Methode registriert oder Ihre verloren haben, wenden Sie sich an den Helpdesk. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
stuck-helpdesk = Ihr Helpdesk kann Ihnen helfen, wieder Zugang zu Ihrem Konto zu erhalten.
mail-code-title = Einen Code per E‑Mail erhalten
mail-code-to = Wir senden einen Code an
mail-at-hand = Stellen Sie sicher, dass Sie jetzt auf Ihre E‑Mails zugreifen können.
mail-code-sent-title = Geben Sie den Code aus Ihrer E‑Mail ein
mail-code-sent-to = Falls uns Ihre E‑Mail-Adresse vorliegt, haben wir einen Code gesendet an
code-to-private = die private E‑Mail-Adresse, die Sie registriert haben
code-to-private-or-other = die private E‑Mail-Adresse, die Sie registriert haben, andernfalls an Ihre dienstliche E‑Mail-Adresse
code-digits = { $count ->
    [one] Ein Code hat eine Ziffer.
   *[other] Ein Code hat { $count } Ziffern.
}
code-life = { $count ->
    [one] Der Code gilt in diesem Browser eine Minute lang.
   *[other] Der Code gilt in diesem Browser { $count } Minuten lang.
}
send-code = Code senden
send-another-code = Neuen Code senden
private-title = Registrieren Sie eine private E‑Mail-Adresse
private-lead = Falls Sie Ihr Kennwort vergessen, können wir einen Code an diese Adresse senden, um Ihre Identität zu prüfen. Wählen Sie eine Adresse, auf die Sie ohne dieses Kennwort zugreifen können.
private-address = Private E‑Mail-Adresse
private-present = Ihre private Adresse lautet
private-keep = Diese Adresse beibehalten
private-without = Ohne Adresse fortfahren
private-remove = Adresse entfernen
private-other = Eine andere Adresse verwenden
private-sent-to = Wir haben eine E‑Mail gesendet an
notifications-title = Wählen Sie Ihre Benachrichtigungen
notifications-lead = Wir senden sie an Ihre dienstliche E‑Mail-Adresse.
notifications-when = In diesen Fällen benachrichtigen
notifications-always = Diese Benachrichtigungen erhalten Sie immer, sofern Ihre Organisation welche sendet:
notification-password = Mein Kennwort wurde geändert
notification-account = Mein Konto wurde entsperrt oder aktiviert
notification-questions = Mein Profil oder meine private E‑Mail-Adresse wurde geändert
notification-other = Eine andere Aufgabe wurde erledigt
notification-failure = Eine Aufgabe ist fehlgeschlagen
notification-helpdesk = Der Helpdesk hat etwas für mich getan
notification-reminders = Ich muss mich registrieren, oder mein Kennwort läuft bald ab

## Bezeichnungen der Felder, vor dem, was an ihnen falsch ist

label-user-name = Benutzername
label-password = Kennwort
label-current-password = Aktuelles Kennwort
label-new-password = Neues Kennwort
label-new-password-again = Neues Kennwort wiederholen
label-answer = Antwort { $number }
label-question = Frage { $number }
label-sum = Antwort

## Die Regeln für ein neues Kennwort

rule-min = { $count ->
    [one] Mindestens ein Zeichen
   *[other] Mindestens { $count } Zeichen
}
rule-max = { $count ->
    [one] Höchstens ein Zeichen
   *[other] Höchstens { $count } Zeichen
}
rule-kinds = Mindestens { $count } dieser Zeichenarten: Großbuchstaben, Kleinbuchstaben, Ziffern, Sonderzeichen
rule-names = Enthält weder Ihren Namen noch Ihren Benutzernamen
rule-names-of-user = Enthält weder den Namen noch den Benutzernamen dieses Benutzers
rule-row = { $count ->
    [one] Kein Zeichen zweimal hintereinander
   *[other] Kein Zeichen öfter als { $count }-mal hintereinander
}
rule-often = { $count ->
    [one] Kein Zeichen mehr als einmal
   *[other] Kein Zeichen öfter als { $count }-mal
}
rule-sequence = Höchstens { $count } aufeinanderfolgende Buchstaben oder Ziffern, etwa abc oder 321
rule-palindrome = Lautet rückwärts nicht gleich
rule-ends = { $count ->
    [one] Am Ende höchstens ein Zeichen des Anfangs rückwärts wiederholt
   *[other] Am Ende höchstens { $count } Zeichen des Anfangs rückwärts wiederholt
}
rule-part = { $count ->
    [one] Kein Teil aus mehr als einem Zeichen, der rückwärts gleich lautet
   *[other] Kein Teil aus mehr als { $count } Zeichen, der rückwärts gleich lautet
}
rule-words = Enthält kein gesperrtes Wort
rule-word = Kein gesperrtes Wort
rule-properties = Keine Angaben aus Ihrem Konto, etwa Ihre E‑Mail-Adresse
rule-properties-of-user = Keine Angaben aus dem Konto dieses Benutzers, etwa die E‑Mail-Adresse
rule-breached = Nicht aus einem Datenleck bekannt
rule-common = Kein häufig verwendetes Kennwort
rule-at-least = { $kind }: mindestens { $count }
rule-at-most = { $kind }: höchstens { $count }
rule-none = { $kind }: keine
kind-capitals = Großbuchstaben
kind-small = Kleinbuchstaben
kind-letters = Buchstaben
kind-digits = Ziffern
kind-others = Sonderzeichen
kind-spaces = Leerzeichen
kind-non-ascii = Umlaute, Buchstaben mit Akzent und andere Zeichen, die auf einer englischen Tastatur fehlen
kind-listed = Zeichen aus { $list }
kind-different = Verschiedene Zeichen
rule-keyboard = Höchstens { $count } benachbarte Tasten in einer Reihe, etwa asdf
rule-similar = Höchstens { $count } Zeichen hintereinander aus Ihrem aktuellen Kennwort
rule-history = { $count ->
    [one] Nicht das letzte Kennwort
   *[other] Keines der letzten { $count } Kennwörter
}
rule-age = { $count ->
    [one] Das aktuelle Kennwort ist mindestens einen Tag alt
   *[other] Das aktuelle Kennwort ist mindestens { $count } Tage alt
}
rule-more = Für Ihr Konto können andere Regeln gelten. Wir prüfen sie, wenn Sie das Formular senden.
password-rules = Kennwortregeln
rule-interval = Mindestzeit zwischen Änderungen: { $span }
rule-same = Beide Eingaben stimmen überein
strength = Stärke
strength-is = { $score ->
    [0] Sehr schwach
    [1] Schwach
    [2] Mittel
    [3] Stark
   *[other] Sehr stark
}

## Das Ende einer Aufgabe

done-title-questions = Ihre Sicherheitsfragen wurden gespeichert
done-title-password = Ihr Kennwort wurde geändert
done-title-unlock = Ihr Konto wurde entsperrt
done-title-not-locked = Ihr Konto war nicht gesperrt
done-title-notifications = Ihre Auswahl wurde gespeichert
done-title-custom = Fertig
done-questions = Sie können die Fragen ab jetzt verwenden, wenn Sie Ihr Kennwort vergessen haben oder Ihr Konto gesperrt ist.
done-password = Verwenden Sie ab jetzt das neue Kennwort. Ein Telefon oder anderes Gerät mit einem alten Kennwort kann Ihr Konto sperren. Aktualisieren Sie es dort.
done-unlock = Sie können sich mit Ihrem aktuellen Kennwort wieder anmelden. Ein Telefon oder anderes Gerät mit einem alten Kennwort kann Ihr Konto sperren. Aktualisieren Sie es dort.
done-not-locked = Versuchen Sie, sich mit Ihrem Kennwort anzumelden. Wird es nicht akzeptiert, setzen Sie es über die Startseite zurück.
done-password-unblocked = Diese Website hatte Ihr Kennwort nach Fehlversuchen blockiert und nimmt es jetzt wieder an.
done-title-barred = Sie können sich noch nicht anmelden
done-title-unconfirmed = Das Ergebnis ist nicht bestätigt
unix-password-expired = Unix-Computer behandeln das Kennwort möglicherweise weiter als abgelaufen (shadowLastChange).
result-unconfirmed = Das Verzeichnis hat die Anfrage angenommen, aber das Ergebnis ließ sich nicht bestätigen.
done-still-locked = Ihr Konto ist weiterhin gesperrt. Wenden Sie sich an den Helpdesk.
done-still-disabled = Ihr Konto ist deaktiviert. Wenden Sie sich an den Helpdesk.
done-still-expired = Ihr Konto ist abgelaufen, noch nicht gültig oder war zu lange inaktiv. Wenden Sie sich an den Helpdesk.
reset-may-unlock = Das Zurücksetzen des Kennworts kann die Sperre aufheben.
done-must-change = Sie müssen Ihr Kennwort bei der nächsten Anmeldung ändern.
done-notifications = Sie erhalten künftig die ausgewählten E‑Mails.
done-custom = Alles, was Sie angefordert haben, ist erledigt.
systems-ahead = Das neue Kennwort wird auch in diesen Systemen festgelegt:
systems-title = Andere Systeme
system-set = Das neue Kennwort wurde festgelegt.
system-accepted = Das System hat das neue Kennwort akzeptiert. Melden Sie sich dort an, um es zu prüfen.
system-refused = Das System hat das neue Kennwort abgelehnt. Das Kennwort dort ist unverändert.
system-unreachable = Das neue Kennwort hat das System nicht erreicht. Das Kennwort dort ist unverändert.
system-unknown = Das System hat nicht geantwortet. Dort gilt entweder das neue oder das alte Kennwort.
system-no-account = Dort wurde kein Konto gefunden.
system-not-allowed = Das Kennwort dieses Kontos kann von hier aus nicht festgelegt werden. Es ist unverändert.
system-temporary = Ein temporäres Kennwort wird dort nicht festgelegt. Der Benutzer kann ein Kennwort für alle Systeme festlegen, indem er es auf der Self-Service-Website ändert.
systems-task = Neues Kennwort in { $systems }
systems-retry = Um es in den Systemen mit Fehlern erneut zu versuchen, geben Sie das neue Kennwort noch einmal ein.
systems-other-password = Geben Sie das neue Kennwort ein, das Sie gerade festgelegt haben.
close-to-logon = Schließen Sie dieses Fenster, um zum Anmeldebildschirm zurückzukehren.
close-window = Schließen Sie dieses Fenster, wenn auch andere diesen Computer verwenden.
unknown-outcome = Das Verzeichnis Ihrer Organisation hat auf die Anfrage nicht geantwortet. Es ist unklar, ob die Änderung wirksam geworden ist.
unknown-password = Versuchen Sie zuerst, sich mit dem neuen Kennwort anzumelden. Wird es nicht akzeptiert, gilt noch Ihr altes Kennwort: Beginnen Sie diese Aufgabe dann von vorn.
unknown-unlock = Versuchen Sie, sich mit Ihrem Kennwort anzumelden. Ist Ihr Konto noch gesperrt, beginnen Sie diese Aufgabe von vorn.
unknown-other = Warten Sie zwei Minuten und beginnen Sie diese Aufgabe dann sicherheitshalber von vorn.

## Was an einer Eingabe falsch ist

not-a-passcode = Das ist kein Zugriffscode: Ein Zugriffscode hat { $least } bis { $most } Buchstaben und Ziffern.
attempts-left = { $wrong } { $count ->
    [one] Sie haben noch einen Versuch.
   *[other] Sie haben noch { $count } Versuche.
}
wrong-answers = Wir konnten Ihre Identität mit diesen Antworten nicht bestätigen. Prüfen Sie auch den Benutzernamen.
wrong-answer = Diese Antwort ist nicht richtig.
wrong-passcode = Dieser Zugriffscode ist nicht richtig, wurde schon verwendet oder ist abgelaufen.
check-over = Diese Prüfung ist abgelaufen. Hier ist eine neue.
check-wrong = Das ist nicht richtig. Hier ist eine andere Frage.
check-not-done = Ihr Browser hat die Prüfung nicht abgeschlossen, und Sie haben keine Antwort eingegeben. Beantworten Sie die Frage, um fortzufahren.
too-early = { $count ->
    [one] Das war schneller, als ein Mensch tippt. Senden Sie die Antwort in einer Sekunde noch einmal.
   *[other] Das war schneller, als ein Mensch tippt. Senden Sie die Antwort in { $count } Sekunden noch einmal.
}
wrong-code = Dieser Code ist nicht richtig, wurde schon verwendet oder ist abgelaufen.
wrong-name-or-code = Der Benutzername oder der Code ist nicht richtig, oder der Code wurde schon verwendet oder ist abgelaufen.
no-code-sent = Es wurde noch kein Code gesendet. Fordern Sie zuerst einen an.
too-many-codes = Gerade wurde ein Code gesendet, oder es wurden in der letzten Stunde mehrere gesendet. In { $span } können Sie einen neuen anfordern.
international-domain = Umlaute und andere internationale Zeichen nach dem @ werden nicht unterstützt. Verwenden Sie eine andere Adresse.
not-an-address = Das ist keine E‑Mail-Adresse. Verwenden Sie eine Adresse wie jana@example.com.
not-a-private-address = Diese Domäne gehört Ihrer Organisation. Sie benötigen daher möglicherweise Ihr Kennwort, um dort E‑Mails zu lesen. Verwenden Sie eine andere Adresse.
choose-method = Wählen Sie eine dieser Optionen.
own-field = { $label }: { $what }
own-length = Verwenden Sie { $least } bis { $most } Zeichen.
accept-first = Stimmen Sie dem Text oben zu, um fortzufahren.
wrong-password = Der Benutzername oder das Kennwort ist nicht richtig, oder dieses Konto kann sich derzeit nicht anmelden. Es ist vielleicht gesperrt.
role-on-helpdesk = Ihr Kennwort ist richtig, aber Sie haben auf dieser Website keine Rolle. Sie haben eine Rolle auf der Helpdesk-Website: Melden Sie sich dort an, unter /helpdesk/. Um hier eine Rolle zu erhalten, wenden Sie sich an einen Administrator.
role-on-admin = Ihr Kennwort ist richtig, aber Sie haben auf dieser Website keine Rolle. Sie haben eine Rolle auf der Admin-Website: Melden Sie sich dort an, unter /admin/. Um hier eine Rolle zu erhalten, wenden Sie sich an einen Administrator.
field-empty = Füllen Sie dieses Feld aus.
field-too-long = Die Eingabe ist länger als erlaubt (256 Zeichen).
field-control = Die Eingabe enthält ein Zeichen, das hier nicht erlaubt ist.
name-invalid = Geben Sie Ihren Benutzernamen ein, zum Beispiel jdoe, CORP\jdoe oder jdoe@example.com.
search-invalid = Geben Sie mindestens zwei Buchstaben Ihres Namens oder Ihre vollständige E‑Mail-Adresse ein.
search-too-many = Es gibt zu viele Treffer. Geben Sie einen größeren Teil Ihres Namens ein.
confirmation-differs = Die beiden neuen Kennwörter stimmen nicht überein.
same-as-current = Das neue Kennwort ist mit dem aktuellen identisch.
domain-refuses-password = Ihre Organisation akzeptiert dieses Kennwort nicht. Möglicherweise ist es zu kurz oder zu einfach, es wurde schon verwendet, oder die letzte Änderung liegt nicht lange genug zurück. Wählen Sie ein anderes.
password-maybe-used = Ihre Organisation akzeptiert dieses Kennwort nicht. Es wurde vielleicht schon einmal verwendet. Wählen Sie ein anderes.
directory-too-short = Ihre Organisation verlangt ein längeres Kennwort. Wählen Sie ein anderes.
directory-too-long = Ihre Organisation verlangt ein kürzeres Kennwort. Wählen Sie ein anderes.
directory-name-token = Das Kennwort enthält einen Teil des Namens, der Abteilung oder der E‑Mail-Adresse des Kontos (Zeichen in Folge: { $count }). Wählen Sie ein anderes.
directory-too-simple = Ihre Organisation akzeptiert dieses Kennwort nicht, weil es zu einfach oder zu kurz ist. Wählen Sie ein anderes.
choose-question = Wählen Sie eine Frage aus der Liste.
question-unknown = Diese Frage steht nicht mehr auf der Liste.
question-twice = Sie haben diese Frage zweimal gewählt.
question-length = Schreiben Sie eine Frage mit { $min } bis 300 Zeichen.
answer-too-short = { $min ->
    [one] Verwenden Sie mindestens ein Zeichen.
   *[other] Verwenden Sie mindestens { $min } Zeichen.
}
answer-twice = Sie haben diese Antwort schon auf eine andere Frage gegeben.
answer-in-question = Die Frage enthält diese Antwort bereits.
question-unanswered = Die Frage „{ $question }“ muss beantwortet werden.
optional-count = { $wanted ->
    [one] Wählen Sie eine der optionalen Fragen.
   *[other] Wählen Sie { $wanted } der optionalen Fragen.
}
own-count = { $wanted ->
    [one] Schreiben Sie eine eigene Frage.
   *[other] Schreiben Sie { $wanted } eigene Fragen.
}
password-too-short = { $min ->
    [one] Verwenden Sie mindestens ein Zeichen.
   *[other] Verwenden Sie mindestens { $min } Zeichen.
}
password-too-long = { $max ->
    [one] Verwenden Sie höchstens ein Zeichen.
   *[other] Verwenden Sie höchstens { $max } Zeichen.
}
password-kinds = Kombinieren Sie mindestens { $kinds } dieser Zeichenarten: Großbuchstaben, Kleinbuchstaben, Ziffern, Sonderzeichen. Leerzeichen zählen nicht.
password-holds-name = Verwenden Sie weder Ihren Namen noch Ihren Benutzernamen.
password-row = { $most ->
    [one] Verwenden Sie kein Zeichen zweimal hintereinander.
   *[other] Verwenden Sie dasselbe Zeichen höchstens { $most }-mal hintereinander.
}
password-often = { $most ->
    [one] Verwenden Sie jedes Zeichen nur einmal.
   *[other] Verwenden Sie dasselbe Zeichen höchstens { $most }-mal.
}
password-sequence = Verwenden Sie höchstens { $most } aufeinanderfolgende Buchstaben oder Ziffern, etwa abc oder 321.
password-palindrome = Wählen Sie ein Kennwort, das rückwärts nicht gleich lautet.
password-ends = { $most ->
    [one] Wiederholen Sie am Ende höchstens ein Zeichen des Anfangs rückwärts.
   *[other] Wiederholen Sie am Ende höchstens { $most } Zeichen des Anfangs rückwärts.
}
password-part = { $most ->
    [one] Kein Teil aus mehr als einem Zeichen darf rückwärts gleich lauten.
   *[other] Kein Teil aus mehr als { $most } Zeichen darf rückwärts gleich lauten.
}
password-word = Wählen Sie ein Kennwort ohne gesperrtes Wort.
password-properties = Lassen Sie Angaben aus Ihrem Konto weg, etwa Ihre E‑Mail-Adresse.
password-breaks-rule = Das Kennwort erfüllt diese Regel nicht: { $rule }
password-used-before = Dieses Kennwort wurde schon einmal verwendet. Wählen Sie ein anderes.
password-too-young = Sie haben Ihr Kennwort erst vor Kurzem geändert und können es noch nicht wieder ändern. Wenn jemand anderes es kennen könnte, wenden Sie sich an Ihren Helpdesk.
password-too-young-until = Sie haben Ihr Kennwort erst vor Kurzem geändert. Sie können es ab { $at } wieder ändern. Wenn jemand anderes es kennen könnte, wenden Sie sich an Ihren Helpdesk.
password-breached = Dieses Kennwort ist aus einem Datenleck bekannt. Andere könnten es daher ausprobieren. Wählen Sie ein anderes.
password-common = Dieses Kennwort wird zu häufig verwendet, auch mit Ziffern oder Sonderzeichen am Ende. Versuchen Sie mehrere Wörter ohne Zusammenhang, mit einem Großbuchstaben und einer Ziffer. Die übrigen Regeln gelten weiterhin.

## Ein Fehler: die Überschrift, was geschehen ist, und was man tun kann

title-no-quorum = Im Moment nicht verfügbar
title-unknown-outcome = Das Ergebnis ist unbekannt
title-locked = Vorübergehend gesperrt
title-ticket-used = Bereits erledigt
title-not-found = Seite nicht gefunden
title-too-large = Zu groß
title-bad-input = Anfrage nicht verstanden
title-unauthenticated = Bitte melden Sie sich an
title-forbidden = Nicht erlaubt
title-csrf = Bitte wiederholen Sie diesen Schritt
title-session-expired = Bitte beginnen Sie von vorn
title-stale-revision = Inzwischen geändert
title-other = Ein Fehler ist aufgetreten
node-holds-no-key = Dieser Server hat die nötigen Schlüssel noch nicht erhalten und kann Ihre Anfrage daher nicht bearbeiten.
not-this-node = Dieser Server kann diese Änderung nicht ausführen. Es wurde nichts geändert. Verwenden Sie einen dieser Server: { $nodes }
name-the-domain = Eines der Verzeichnisse Ihrer Organisation ist im Moment nicht erreichbar. Es wurde nichts geändert. Ist Ihr Konto in einem anderen, geben Sie dessen Domäne vor Ihrem Namen ein, zum Beispiel CORP\jdoe.
source-is-full = Der Dienst bearbeitet bereits zu viele Anfragen von Ihrer Netzwerkadresse. Versuchen Sie es in einigen Sekunden erneut.
task-not-offered = Diese Aufgabe wird hier nicht angeboten.
task-changed = Ein Administrator hat die Einstellungen dieser Aufgabe geändert, während Sie sie bearbeitet haben. Dieser Schritt wurde nicht ausgeführt.
time-running-out = Zu Ihrer Sicherheit endet diese Aufgabe in etwa zwei Minuten.
time-extend = Ich brauche mehr Zeit
time-left = Verbleibende Minuten für diese Seite: { $count }
task-ended = Diese Aufgabe ist beendet. Sie wurde abgebrochen, oder in diesem Browser wurde eine andere Aufgabe gestartet. Bereits ausgeführte Schritte bleiben wirksam.
task-revoked = Diese Aufgabe ist beendet, weil sich Ihr Kennwort, Ihre Methoden oder Ihr Konto seit ihrem Beginn geändert haben.
task-account-disabled = Ihr Konto ist deaktiviert. Deshalb kann diese Aufgabe nicht fortgesetzt werden. Wenden Sie sich an den Helpdesk.
task-left-alone = Sie waren einige Minuten inaktiv. Zum Schutz Ihres Kontos wurde diese Aufgabe deshalb beendet. Bereits ausgeführte Schritte bleiben wirksam.
task-replaced = Sie haben in einem anderen Tab oder Fenster dieses Browsers eine weitere Aufgabe begonnen. Ihre Eingaben hier wurden nicht gespeichert. Bereits ausgeführte Schritte bleiben wirksam.
task-still-open = In diesem Browser ist noch eine Aufgabe offen. Sie endet, wenn Sie diese starten.
task-open-continue = Offene Aufgabe fortsetzen
step-not-done = Dieser Schritt konnte im Moment nicht ausgeführt werden. Die vorherigen Schritte bleiben wirksam.
step-not-done-after-password = Ihr Kennwort wurde geändert. Dieser Schritt konnte im Moment nicht ausgeführt werden. Die vorherigen Schritte bleiben wirksam.
profile-changed = Ihre Sicherheitsfragen wurden zur selben Zeit an anderer Stelle geändert, daher wurde diese Änderung nicht gespeichert.
questions-first = Ihre Sicherheitsfragen gelten zurzeit nicht, daher können Sie keine private Adresse registrieren. Wählen Sie zuerst neue Fragen.
attempt-unsure = Wir konnten nicht bestätigen, dass Ihr Versuch erfasst wurde. Daher wurde er nicht geprüft. Er zählt möglicherweise trotzdem als Versuch.
task-standing-changed = Die Gruppen oder Regeln Ihres Kontos haben sich seit Beginn dieser Aufgabe geändert. Beginnen Sie die Aufgabe von vorn.
passcode-only-at-sign-in = Ihr Zugriffscode gilt nur bei der Anmeldung für Administratoren und Helpdesk, nach Ihrem Kennwort. Er ist jetzt verbraucht. Bitten Sie einen Administrator um einen neuen.
passcode-not-for-staff = Ihr Konto hat besondere Rechte. Deshalb gilt ein Zugriffscode des Helpdesks für Sie nicht. Bitten Sie einen Administrator um einen Zugriffscode.
password-is-managed = Das Kennwort dieses Kontos kann nur ein Administrator oder der Helpdesk festlegen. Es wurde nichts geändert.
smart-card-only = Dieses Konto erfordert eine Smartcard. Deshalb kann hier kein Kennwort dafür festgelegt werden.
ticket-unsure = Wir konnten nicht bestätigen, dass dieser Schritt erfasst wurde. Daher wurde er nicht ausgeführt. Warten Sie zwei Minuten, bevor Sie es erneut versuchen.
happened-no-quorum = Der Dienst kann im Moment keine Änderungen bestätigen, weil die meisten seiner Server nicht erreichbar sind.
happened-no-voter = Der Dienst ist im Moment nicht erreichbar.
happened-busy = Im Moment verwenden zu viele Personen den Dienst.
happened-unknown-outcome = Ihre Anfrage wurde gesendet, aber es kam keine Antwort. Wir wissen nicht, ob sie wirksam geworden ist.
happened-locked = Der Self-Service ist für diesen Benutzer vorübergehend gesperrt: Es gab zu viele Versuche, oder ein Administrator hat ihn gesperrt.
happened-too-many-requests = Von Ihrer Netzwerkadresse kamen zu viele Versuche.
happened-ticket-used = Dieser Schritt wurde bereits ausgeführt, oder für denselben Benutzer läuft gerade eine andere Änderung. Der Schritt wurde nicht wiederholt.
happened-not-found = Diese Seite gibt es hier nicht.
happened-bad-input = Die Anfrage ist nicht verständlich.
happened-too-large = Sie haben mehr Daten gesendet, als diese Seite annimmt.
happened-unauthenticated = Sie sind nicht angemeldet.
happened-forbidden = Sie sind dazu nicht berechtigt.
happened-csrf = Dieses Formular ist abgelaufen, daher wurde nichts ausgeführt. Möglicherweise war es zu lange geöffnet, oder Ihr Browser blockiert Cookies.
happened-session-expired = Ihre Sitzung ist abgelaufen, oder die Aufgabe wurde nicht in diesem Browser begonnen.
happened-directory-unreachable = Das Verzeichnis Ihrer Organisation ist im Moment nicht erreichbar.
happened-directory-read-only = Das Verzeichnis Ihrer Organisation nimmt zurzeit keine Änderungen an.
happened-directory-refused = Das Verzeichnis Ihrer Organisation hat die Anfrage abgelehnt.
happened-foreign-value = Ihre Sicherheitsfragen können nicht gespeichert werden, weil ein anderes Programm deren Speicherort im Verzeichnis verwendet. Es wurde nichts geändert.
happened-realm-full = Der Speicher dieses Dienstes ist voll, deshalb wurde nichts gespeichert.
happened-no-breach-list = Neue Kennwörter können im Moment nicht geprüft werden, deshalb kann keines festgelegt werden.
happened-internal = Bei uns ist ein Fehler aufgetreten.
happened-own-failed = Dieser Schritt, den Ihre Organisation selbst eingerichtet hat, ist fehlgeschlagen.
remedy-no-quorum = Warten Sie einen Moment und versuchen Sie es erneut. Wenn das Problem bestehen bleibt oder es dringend ist, rufen Sie den Helpdesk an und nennen Sie den unten angezeigten Code.
remedy-unknown-outcome = Prüfen Sie, ob die Änderung wirksam geworden ist, bevor Sie es erneut versuchen. Wenden Sie sich im Zweifel an den Helpdesk und nennen Sie den Code und die Anfragenummer, die unten stehen.
remedy-ticket-used = Beginnen Sie auf der ersten Seite von vorn.
remedy-not-found = Gehen Sie zur Startseite und wählen Sie, was Sie tun möchten.
remedy-bad-input = Gehen Sie zurück, laden Sie die Seite neu und füllen Sie das Formular aus.
remedy-too-large = Gehen Sie zurück und senden Sie weniger: einen kürzeren Text oder eine kleinere Datei.
remedy-csrf = Laden Sie die Seite neu und wiederholen Sie den Schritt. Cookies müssen für diese Website erlaubt sein.
remedy-directory-unreachable = Versuchen Sie es in einigen Minuten erneut. Wenn das Problem bestehen bleibt, nennen Sie dem Helpdesk den Code und die Anfragenummer, die unten stehen.
remedy-directory-refused = Wenden Sie sich an den Helpdesk und nennen Sie den Code und die Anfragenummer, die unten stehen.
remedy-locked = Warten Sie, bis die Sperre endet, oder wenden Sie sich an den Helpdesk.
remedy-too-many-requests = Warten Sie einige Minuten.
remedy-session-expired = Beginnen Sie auf der ersten Seite von vorn.
remedy-unauthenticated = Melden Sie sich an.
remedy-forbidden = Bitten Sie einen Administrator um die passende Rolle oder den passenden Berechtigungsbereich.
remedy-staff = Versuchen Sie es in einigen Minuten erneut. Wenn das Problem bestehen bleibt, nennen Sie einem Administrator den Code und die Anfragenummer, die unten stehen.
remedy-staff-permanent = Ein neuer Versuch hilft nicht. Zuerst muss das Konto oder seine Kennwortrichtlinie geändert werden.
remedy-staff-unknown = Prüfen Sie, ob die Änderung wirksam geworden ist, bevor Sie es erneut versuchen.
remedy-staff-locked = Warten Sie, bis die Sperre endet.
remedy-staff-no-profile = Der Benutzer muss sich zuerst registrieren. Hat er einen Zugriffscode, kann er sich damit registrieren.
lock-ends = Die Sperre endet in { $span }, am { $at }.
method-locked = Diese Methode ist hier nach zu vielen Fehlversuchen gesperrt. Andere Methoden können noch funktionieren, etwa ein Passkey oder ein Wiederherstellungscode. { $ends }
password-locked = Das Kennwort ist hier nach zu vielen Versuchen blockiert. Entsperren Sie Ihr Konto oder setzen Sie Ihr Kennwort zurück, um das zu beenden. { $ends }
method-off = Diese Methode ist nach zu vielen Fehlversuchen deaktiviert. Verwenden Sie eine andere Methode oder einen Browser, in dem Sie diese Methode schon verwendet haben, oder bitten Sie um einen Zugriffscode.
span-minutes = { $count ->
    [one] einer Minute
   *[other] { $count } Minuten
}
span-hours = { $count ->
    [one] einer Stunde
   *[other] { $count } Stunden
}
bad-method = Diese Seite akzeptiert keine Anfragen dieser Art.
bad-not-a-form = Die Anfrage ist kein Formular.
bad-broken-off = Die Anfrage wurde nicht vollständig übertragen.
bad-escape = Das Formular ist fehlerhaft: ein % ohne zwei Ziffern.
bad-utf8 = Das Formular enthält Text, der kein gültiges UTF-8 ist.

## Der Helpdesk

caller-not-verified = Mit diesen Antworten lässt sich die anrufende Person nicht verifizieren. Die Antworten zählen, als hätte der Benutzer sie eingegeben.
no-password-can-be-made = Es ließ sich kein Kennwort erzeugen, das die Regeln für diesen Benutzer erfüllt. Geben Sie eines ein.
sign-in = Anmelden
sign-in-lead = Verwenden Sie Ihr Verzeichniskonto. Ihre Gruppenmitgliedschaften bestimmen, ob Sie hier arbeiten dürfen.
sign-out = Abmelden
find-user = Benutzer suchen
find-label = Name, E‑Mail, Telefon oder Abteilung
find-hint = Geben Sie einen Teil eines Namens ein. Ein vollständiger Anmeldename oder eine vollständige E‑Mail-Adresse führt direkt zum Benutzer.
find-invalid = Geben Sie mindestens zwei Buchstaben oder Ziffern und höchstens 100 Zeichen ein.
find-nobody = Kein Benutzer, dem Sie helfen dürfen, passt zur Suche.
find-count = Gefundene Benutzer: { $count }
find-more = Es gibt weitere passende Konten. Geben Sie mehr ein, etwa Vor- und Nachnamen.
find-untold = Wenn der Benutzer fehlt, geben Sie mehr ein, etwa Vor- und Nachnamen.
find-unfinished = Das Verzeichnis hat zu lange gebraucht, daher können Benutzer fehlen. Der Anfang eines Namens wird schneller gefunden.
find-unreachable = Eine Domäne ist nicht erreichbar, daher fehlen ihre Benutzer.
find-further = Auch innerhalb von Namen, Abteilungen und Nummern suchen
find-in-directory = Auch neue und umbenannte Benutzer suchen (langsamer)
# As in English
fact-name = Name
fact-department = Abteilung
fact-mail = E‑Mail-Adresse
fact-phone = Telefon
fact-mobile = Mobil
fact-employee-id = Personalnummer
fact-writable = vom Benutzer änderbar
fact-maybe-writable = möglicherweise vom Benutzer änderbar
own-address = Link zu dieser Seite
find = Suchen
not-served = Kein Benutzer, dem Sie helfen dürfen, hat diesen Namen.
several = Mehrere Benutzer haben diesen Namen. Verwenden Sie DOMÄNE\Name oder den Benutzerprinzipalnamen (UPN).
not-there = Diesen Benutzer gibt es nicht, oder Sie dürfen ihm nicht helfen.
form-not-whole = Das Formular ist unvollständig. Suchen Sie den Benutzer noch einmal.
new-password-made = Das neue Kennwort
new-password-once = Es wird nur dieses eine Mal angezeigt. Lesen Sie es dem Benutzer vor, sobald Sie sich seiner Identität sicher sind. Die Bindestriche gehören dazu.
passcode-made = Der Zugriffscode
passcode-usage = Er kann einmal unter „Ich habe einen Zugriffscode“ verwendet werden. Er wird nur dieses eine Mal angezeigt. Lesen Sie ihn dem Benutzer vor, sobald Sie sich seiner Identität sicher sind.
caller-verified-until = Sie haben die anrufende Person verifiziert. Das gilt bis { $until }.
caller-verified = Die anrufende Person ist verifiziert.
verify-title = Anrufende Person verifizieren
verify-cannot = Die Richtlinie „{ $policy }“ verlangt, dass der Helpdesk anrufende Personen verifiziert, aber dieser Benutzer hat dafür nicht genug registriert. Sie können ihm hier erst helfen, wenn er das nachgeholt hat.
verify-locked = Dieser Benutzer ist gesperrt. Bis die Sperre endet, können Sie eine anrufende Person mit keiner Methode als diesen Benutzer verifizieren.
verify-lead = Lesen Sie der anrufenden Person jede Frage vor und geben Sie ein, was sie sagt. Eine falsche Antwort zählt, als hätte der Benutzer sie eingegeben. Groß- und Kleinschreibung und zusätzliche Leerzeichen spielen keine Rolle.
verify = Verifizieren
verify-see = Sie sehen gleich die Fragen samt Antworten und vergleichen diese mit den Angaben der anrufenden Person. Das Überwachungsprotokoll hält fest, dass Sie die Antworten gesehen haben. Das zählt als Versuch, bis die anrufende Person verifiziert ist.
show-answers = Antworten anzeigen
verify-characters = Fragen Sie die anrufende Person nach diesen Zeichen und geben Sie sie ohne Leerzeichen ein. Leerzeichen der Antwort zählen nicht mit. Eine falsche Antwort zählt, als hätte der Benutzer sie eingegeben. Groß- und Kleinschreibung spielt keine Rolle.
verify-one-character = Zeichen { $number } der Antwort auf: { $question }
verify-these-characters = Zeichen { $numbers } und { $last } der Antwort auf: { $question }
verify-compare = Fragen Sie die anrufende Person. Lesen Sie keine Antwort vor und verraten Sie nicht, wie nah die Person an der richtigen Antwort war.
caller-knows = Die anrufende Person kennt die Antworten
caller-does-not = Die anrufende Person kennt sie nicht
verify-nothing = Es gibt nichts zu verifizieren. Suchen Sie den Benutzer noch einmal.
verify-first = Verifizieren Sie zuerst die anrufende Person.
policy-forbids = Die Richtlinie dieses Benutzers erlaubt dem Helpdesk das nicht.
protected-not-helped = Dies ist ein geschütztes Konto, etwa das eines Domänenadministrators, daher können Sie das hier nicht für dieses Konto tun. Wenden Sie sich an einen Administrator.
staff-not-helped = Dieser Benutzer gehört zu einer Gruppe von Administratoren oder Helpdesk-Mitarbeitern. Daher können Sie das hier nicht für ihn tun.
standing-unknown = Im Verzeichnis fehlt eine Gruppe von Administratoren, daher ist unbekannt, wer besondere Rechte hat. Dies ist erst möglich, wenn ein Administrator das behoben hat.
# As in English
workflows = Workflows
workflow-open = Öffnen
workflow-order = Diese Aktionen werden in dieser Reihenfolge ausgeführt. Der Workflow endet bei der ersten Aktion, die fehlschlägt:
workflow-run = Alle Aktionen ausführen
workflow-done = Der Workflow ist abgeschlossen
workflow-stopped = Der Workflow wurde abgebrochen. Bereits ausgeführte Aktionen bleiben wirksam.
workflow-nothing = Es war nichts zu tun.
workflow-not-begun = Nicht gestartet.
workflow-first-unknown = Die erste Prüfung hat keine Antwort geliefert, daher ist ihr Ergebnis unbekannt. Es wurde keine Aktion gestartet.
self-service = Self-Service
fact-questions = Sicherheitsfragen
fact-lock = Self-Service-Sperre
fact-passcode = Zugriffscode
fact-policy = Richtlinie
fact-policy-group = Zugewiesen über Gruppe
fact-policy-ou = Zugewiesen über OU
fact-logon-name = Anmeldename
# As in English
fact-status = Status
fact-object = Objekt
in-directory = Im Verzeichnis
locked-for = Sperre endet in { $span }
lock-imposed = Ein Administrator hat den Self-Service für diesen Benutzer gesperrt, vielleicht nach einem Sicherheitsvorfall. Andere könnten die Antworten kennen. Fragen Sie die Administratoren, bevor Sie die Sperre aufheben.
locked-until = bis { $at }
locked-since = seit { $at }
locked-cause = Kehrt die Sperre wieder, hat wohl ein Telefon oder anderes Gerät ein altes Kennwort.
not-locked = Nicht gesperrt
locked-in-part = Self-Service ist nach Fehlversuchen teilweise gesperrt
fact-methods-off = Deaktiviert
methods-off-remedy = Es gab zu viele Fehlversuche in Folge. Sobald ein Zugriffscode verwendet wird, ist die Methode wieder aktiviert.
off-email-code = Code per E‑Mail
off-radius = RADIUS-Token
off-provider = Telefon oder Push-Benachrichtigung
identity-provider = Identitätsanbieter
attempts-count = { $count ->
    [one] 1 Versuch gezählt
   *[other] { $count } Versuche gezählt
}
passcode-assigned = Zugewiesen, gültig bis { $until }
lift-lock = Self-Service entsperren
no-lock = Der Self-Service war für diesen Benutzer nicht gesperrt.
lock-lifted = Der Self-Service ist entsperrt.
is-staff = Dieser Benutzer gehört zu einer Gruppe von Administratoren oder Helpdesk-Mitarbeitern. Daher können Sie hier sonst nichts für ihn tun.
own-account = Das ist Ihr eigenes Konto. Wenden Sie sich an eine andere Person im Helpdesk oder an einen Administrator.
verdict-can = Kann das Kennwort selbst zurücksetzen
verdict-can-with = Kann zurücksetzen mit: { $methods }
list-of = { $list }, { $next }
with-questions = Sicherheitsfragen
with-email-code = Code per E‑Mail
with-app = Authenticator-App
with-passkey = Passkey
with-recovery-code = Wiederherstellungscode
verdict-no-policy = Kann nicht zurücksetzen: Für diesen Benutzer gilt keine Richtlinie
verdict-not-offered = Kann nicht zurücksetzen: Die Richtlinie bietet kein Zurücksetzen an
verdict-disabled = Kann nicht zurücksetzen: Das Konto ist deaktiviert
verdict-expired = Kann nicht zurücksetzen: Das Konto ist abgelaufen
verdict-password-managed = Kann nicht zurücksetzen: Für das Konto gilt „Benutzer kann Kennwort nicht ändern“
verdict-staff = Kann nicht zurücksetzen: Administratoren, Helpdesk und geschützte Konten können keine Richtlinie mit eigenen Administratoren nutzen
verdict-no-notification = Kann nicht zurücksetzen: Die Richtlinie verlangt eine E‑Mail über das Zurücksetzen, aber es kann keine gesendet werden
verdict-locked = Kann nicht zurücksetzen: Der Self-Service ist gesperrt
verdict-not-registered = Nicht für den Self-Service registriert
verdict-inside-only = { $verdict } (nur im Netzwerk der Organisation)
verdict-registration-ended = Kann nicht zurücksetzen: Die Registrierungsfrist ist abgelaufen, und der Benutzer braucht einen Zugriffscode
verdict-not-delegated = Kann nicht zurücksetzen: Dieser Dienst hat keine Berechtigung für das Konto. Ein Administrator muss Delegierung und Vererbung prüfen
invitation-sent = Eingeladen am { $date }
invitation-held = Die Einladung wird zurückgehalten
invitation-unreachable = Die Einladung konnte nicht gesendet werden
invitation-none = Nicht eingeladen
invitation-deadline = { $invitation }. Registrierungsfrist: { $date }
verdict-needs-passcode = Kann nicht zurücksetzen: Die Methoden des Benutzers wurden entfernt oder funktionieren nicht mehr
verdict-unreadable = Kann nicht zurücksetzen: Das Profil im Verzeichnis ist nicht lesbar
verdict-methods-blocked = Kann in einem neuen Browser nicht zurücksetzen: Methoden sind nach Fehlversuchen gesperrt oder deaktiviert
verdict-others-blocked = { $verdict }. Andere Methoden sind nach Fehlversuchen nicht verfügbar
verdict-missing = { $verdict }. Sie verlangt noch { $count } von diesen: { $methods }
verdict-missing-outside = { $verdict }. Von außerhalb braucht es noch { $count } davon: { $methods }
verdict-combined-outside = { $verdict }. Außerhalb ist dazu jeweils eine weitere Methode nötig: { $methods }
verdict-too-few = Kann nicht zurücksetzen: Die registrierten Methoden reichen für diese Richtlinie nicht aus
verdict-work-mailbox = Zurücksetzen nur mit einem Code an das Arbeitspostfach möglich, das ohne Kennwort gesperrt sein kann
passcode-fits = Mit einem Zugriffscode kann der Benutzer Methoden registrieren und ein neues Kennwort festlegen, ohne das alte zu kennen.
fact-password-set = Kennwort zuletzt festgelegt
fact-password-expired = Kennwort abgelaufen
fact-password-expires = Kennwort läuft ab
password-never-expires = Nie
tasks-not-allowed = Für diesen Benutzer nicht verfügbar
only-in-workflow = Verwenden Sie einen der folgenden Workflows.
enforce-update-ask = Der Benutzer muss beim nächsten Zurücksetzen neue Fragen wählen. Das lässt sich nicht rückgängig machen.
enforce-update-yes = Ja, verlangen
lost-method-ask = Das lässt sich nicht rückgängig machen.
lost-method-ends-passcode = Nach dem Entfernen: Der Zugriffscode des Benutzers gilt nicht mehr.
lost-method-yes = Ja, entfernen
passcode-characters = Länge des Zugriffscodes
passcode-hours = Gültigkeit (Stunden)
assign-passcode = Zugriffscode zuweisen
withdraw-passcode = Zugriffscode zurückziehen
passcode-sent = Der Zugriffscode wird an { $to } gesendet. Er gilt von { $from } bis { $until }.
passcode-delayed = Zugewiesen, gültig von { $from } bis { $until }
passcode-starts = Dieser Zugriffscode gilt ab { $from }.
passcode-not-yet = Dieser Zugriffscode gilt ab { $from }. Geben Sie ihn dann erneut ein.
passcode-no-address = Die Richtlinie sendet Zugriffscodes per E‑Mail, aber dieser Benutzer hat keine Adresse, die sich nicht mit dem Kennwort allein ändern lässt. Bitten Sie einen Administrator um einen Zugriffscode.
passcode-withdrawn = Der Zugriffscode wurde zurückgezogen.
passcode-none = Der Benutzer hat keinen unbenutzten Zugriffscode. Der Verlauf zeigt, ob er verwendet wurde.
passcode-ended-too = { $done } Der Zugriffscode des Benutzers gilt nicht mehr.
no-passcode-task = Kein Workflow in der Richtlinie dieses Benutzers akzeptiert einen Zugriffscode.
number-between = { $field }: Verwenden Sie eine Zahl von { $least } bis { $most }.
enforce-update = Neue Sicherheitsfragen verlangen
update-enforced = Der Benutzer muss neue Sicherheitsfragen wählen, wenn er ein vergessenes Kennwort zurücksetzt.
account = Konto
account-fine = Konto ist aktiv
account-locked = Von der Domäne gesperrt
account-disabled = Deaktiviert
account-expired = Abgelaufen oder noch nicht gültig
account-must-change = Kennwort muss geändert werden
account-smart-card = Smartcard erforderlich
unlock-account = Konto entsperren
account-unlocked = Das Konto ist entsperrt.
account-was-not-locked = Das Konto war nicht gesperrt. Kann sich der Benutzer nicht anmelden, hat das einen anderen Grund, etwa ein vergessenes Kennwort.
account-limit-computers = Dieses Konto funktioniert nur an bestimmten Computern.
account-limit-hours = Dieses Konto funktioniert nur zu bestimmten Zeiten.
account-limit-kerberos = Dieses Konto ist in der Gruppe Protected Users. Daher kann diese Website sein Kennwort nicht prüfen.
enable-account = Konto aktivieren
disabled-by-filter = Ein Attribut im Verzeichnis deaktiviert dieses Konto. Es kann nur dort aktiviert werden.
account-enabled = Das Konto ist aktiviert.
force-change = Neues Kennwort bei der nächsten Anmeldung verlangen
change-forced = Der Benutzer muss das Kennwort bei der nächsten Anmeldung ändern.
account-still-barred = Der Benutzer kann sich weiterhin nicht anmelden: { $reasons }.
change-not-enforced = Das Verzeichnis verlangt keine Änderung dieses Kennworts. Seine Kennwortrichtlinie oder die Kontoeinstellungen verhindern das.
change-not-marked = Das Verzeichnis verlangt keine Änderung dieses Kennworts. Bitten Sie den Benutzer, das Kennwort zu ändern.
change-never-demanded = Die Domäne verlangt nie eine Änderung dieses Kennworts: Es läuft nie ab, oder das Konto braucht eine Smartcard. Es wurde nichts geändert.
change-not-possible = Für dieses Konto gilt „Benutzer kann Kennwort nicht ändern“. Eine erzwungene Änderung würde den Benutzer aussperren. Es wurde nichts geändert.
not-registered = Nicht registriert
not-registered-foreign = Nicht registriert: Das Profilattribut enthält andere Daten
not-registered-rewritten = Nicht registriert: Das gespeicherte Profil wurde außerhalb dieses Dienstes ersetzt
registered = Registriert
registered-outdated = Registriert, muss beim nächsten Zurücksetzen des Kennworts neue Fragen wählen
registered-not-enough = Registriert, erfüllt aber die Richtlinie nicht mehr
registered-too-few = Kann nicht zurücksetzen: Der Benutzer hat die dafür nötigen Methoden nicht registriert
user-not-registered = Dieser Benutzer ist nicht registriert.
reset-title = Kennwort zurücksetzen
reset-made = Ein Kennwort erzeugen und einmal anzeigen
reset-typed = Dieses Kennwort verwenden
reset-typed-and-generated = Sie haben ein Kennwort eingegeben, aber ausgewählt, dass eines erzeugt werden soll. Es wurde nichts geändert. Geben Sie es erneut ein, oder wählen Sie das Erzeugen und lassen Sie das Feld leer.
reset-must-change = Der Benutzer muss es bei der nächsten Anmeldung ändern.
reset-may-change = Der Benutzer muss es bei der nächsten Anmeldung ändern
set-the-new-password = Neues Kennwort festlegen
reset-done = Das neue Kennwort wurde festgelegt.
reset-done-must-change = Das neue Kennwort wurde festgelegt. Der Benutzer muss es bei der nächsten Anmeldung ändern.
reset-change-inside-only = Im Self-Service kann der Benutzer es nur aus dem Netzwerk der Organisation ändern.
reset-done-cannot-change = Das neue Kennwort wurde festgelegt. Der Benutzer behält es, weil für dieses Konto „Benutzer kann Kennwort nicht ändern“ gilt.
reset-too-many-guesses = Für diesen Benutzer wurden in der letzten Stunde zu viele eingegebene Kennwörter abgelehnt. Verwenden Sie ein erzeugtes Kennwort.
reset-needs-enabling = Das Konto muss aktiviert werden, bevor es ein neues Kennwort erhalten kann.
reset-unknown = Die Domäne hat nicht geantwortet. Es ist unklar, ob dieses Kennwort festgelegt wurde. Probieren Sie es aus oder legen Sie ein anderes fest.
events = Letzte Ereignisse
events-none = Keine.
events-earlier = Frühere Ereignisse anzeigen
events-table = Tabelle
event-who = Von
event-when = Zeitpunkt
event-what = Ereignis
own-actions = Meine Aktionen der letzten 24 Stunden
codes-go-to = Codes zum Zurücksetzen gehen derzeit an
codes-no-address = Keine E‑Mail-Adresse
codes-private-or = Die private E‑Mail-Adresse, falls vorhanden, sonst { $address }
events-cut = Frühere Ereignisse sind gerade nicht lesbar. Laden Sie die Seite später neu.

## Was geschehen ist, in Sätzen

who-user = Der Benutzer
who-operator = Ein Helpdesk-Mitarbeiter
who-administrator = Ein Administrator
who-program = Ein Programm
who-service = Der Dienst
who-visitor = Ein Besucher
did-reset = { $who } hat ein neues Kennwort festgelegt
did-change = { $who } hat das Kennwort geändert
did-set-in-system = { $who } hat das neue Kennwort in einem verbundenen System festgelegt
did-find-no-account = Der Benutzer hat in einem verbundenen System kein Konto
did-force-change = { $who } hat eine Kennwortänderung bei der nächsten Anmeldung verlangt
did-unlock = { $who } hat das Konto entsperrt
did-find-no-lock = { $who } wollte das Konto entsperren, es war aber nicht gesperrt
did-enable = { $who } hat das Konto aktiviert
did-save-questions = { $who } hat Sicherheitsfragen gespeichert
did-unregister = { $who } hat die Sicherheitsfragen entfernt
did-enforce-update = { $who } hat neue Sicherheitsfragen verlangt
did-change-address = { $who } hat die private E‑Mail-Adresse geändert
did-run-workflow = { $who } hat einen Workflow ausgeführt
to-reset = ein neues Kennwort festzulegen
to-change = das Kennwort zu ändern
to-set-in-system = das neue Kennwort in einem verbundenen System festzulegen
to-force-change = eine Kennwortänderung zu verlangen
to-unlock = das Konto zu entsperren
to-enable = das Konto zu aktivieren
to-save-questions = Sicherheitsfragen zu speichern
to-unregister = die Sicherheitsfragen zu entfernen
to-enforce-update = neue Sicherheitsfragen zu verlangen
to-change-address = die private E‑Mail-Adresse zu ändern
to-run-workflow = einen Workflow auszuführen
did-begin = { $who } hat begonnen, { $task }
did-fail = { $who } hat vergeblich versucht, { $task }
did-perhaps = { $who } hat versucht, { $task }; das Ergebnis ist unbekannt
attempt-right = { $who } hat Antwort, Kennwort oder Code richtig eingegeben
attempt-right-at-desk = { $who } hat von der anrufenden Person eine richtige Antwort oder einen richtigen Code erhalten
attempt-wrong = Antwort, Kennwort oder Code falsch
attempt-wrong-used = { $what }: { $used } von { $all } Versuchen verbraucht
attempt-wrong-left = { $what }: { $count ->
    [one] noch 1 Versuch
   *[other] noch { $count } Versuche
}
attempt-locks = Nach zu vielen Versuchen gesperrt
attempt-counted = Ein Versuch wurde gezählt
attempt-at-desk = { $what } ({ $who } hat das Gespräch geführt)
cause-wrong = falsch
cause-invalid = falsch, bereits verwendet oder abgelaufen
cause-refused = nicht akzeptiert
cause-directory = Störung des Verzeichnisses
cause-unregistered = nicht registriert
cause-suspended = ausgesetzt
cause-managed = Benutzer kann Kennwort nicht ändern
cause-too-few = zu wenige Methoden
cause-outside = außerhalb des Firmennetzwerks
cause-registration = Registrierung nur mit Kennwort
did-lock = { $who } hat den Self-Service gesperrt
did-lift-lock = { $who } hat den Self-Service entsperrt
did-assign-passcode = { $who } hat einen Zugriffscode zugewiesen
did-use-passcode = { $who } hat den Zugriffscode verwendet
did-withdraw-passcode = { $who } hat den Zugriffscode zurückgezogen
did-type-earlier-password = { $who } hat das aktuelle oder ein früheres Kennwort als neues eingegeben
did-ask-for-code = { $who } hat einen Code per E‑Mail angefordert
did-use-code = { $who } hat den Code aus einer E‑Mail verwendet
did-verify = { $who } hat die anrufende Person verifiziert
did-verify-another-way = { $who } hat die anrufende Person auf andere Weise verifiziert
did-see-answers = { $who } hat Antworten auf Sicherheitsfragen gesehen
did-refuse-profile = Die Sicherheitsfragen wurden abgelehnt: Sie wurden außerhalb dieses Dienstes ersetzt
did-choose-notifications = { $who } hat Benachrichtigungen gewählt
did-add-method = { $who } hat eine Methode registriert
did-remove-method = { $who } hat eine Methode entfernt
did-use-method = Identität bestätigt
did-get-response = { $who } hat einen Antwortcode für das Offline-Zurücksetzen erhalten
did-get-no-response = { $who } hat einen Antwortcode für das Offline-Zurücksetzen angefordert, der verweigert wurde
did-send-mail = Eine E‑Mail wurde gesendet
did-not-send-mail = Eine E‑Mail konnte nicht gesendet werden
did-queue-mail = Eine E‑Mail wurde in die Warteschlange gestellt
did-sign-in = { $who } hat sich angemeldet
did-search = { $who } hat nach Benutzern gesucht
did-dry-run = { $who } hat einen Workflow getestet, ohne etwas zu ändern
did-ask-service = Ein externer Dienst wurde aufgerufen
did-miss-service = Ein externer Dienst hat keine verwendbare Antwort geliefert
did-with-detail = { $what } ({ $detail })

## Womit ein neuer Realm beginnt, solange es niemand anders sagt

usual-forgot = Kennwort vergessen
usual-forgot-about = Beantworten Sie Ihre Sicherheitsfragen und wählen Sie ein neues Kennwort.
usual-forgot-by-methods = Bestätigen Sie Ihre Identität und wählen Sie ein neues Kennwort.
usual-unlock = Mein Konto entsperren
usual-unlock-about = Beantworten Sie Ihre Sicherheitsfragen und entsperren Sie Ihr Konto. Ihr Kennwort bleibt unverändert.
usual-unlock-by-methods = Bestätigen Sie Ihre Identität und entsperren Sie Ihr Konto. Ihr Kennwort ändert sich nicht.
usual-change = Mein Kennwort ändern
usual-change-about = Ändern Sie ein Kennwort, das Sie noch kennen.
usual-register = Wiederherstellung des Kennworts einrichten
usual-register-about = Wählen Sie Sicherheitsfragen, damit Sie sich später selbst helfen können.
usual-register-by-methods = Legen Sie fest, wie Sie Ihre Identität bestätigen, damit Sie sich später selbst helfen können.
usual-profile = Mein Profil verwalten
usual-profile-about = Ändern Sie Ihre Sicherheitsfragen und Antworten.
usual-profile-by-methods = Ändern Sie, wie Sie Ihre Identität bestätigen.
usual-passcode = Ich habe einen Zugriffscode
usual-passcode-about = Verwenden Sie den Zugriffscode vom Helpdesk und wählen Sie neue Sicherheitsfragen.
usual-passcode-by-methods = Verwenden Sie den Zugriffscode, um wieder Zugang zu Ihrem Konto zu erhalten.
usual-notifications = Meine Benachrichtigungen
usual-notifications-about = Wählen Sie, welche E‑Mails Sie erhalten.
usual-question-school = Wie hieß Ihre erste Schule?
usual-question-town = In welcher Stadt haben sich Ihre Eltern kennengelernt?
usual-question-pet = Wie hieß Ihr erstes Haustier?
usual-question-film = Welchen Film haben Sie als ersten im Kino gesehen?
usual-question-cousin = Wie lautet der zweite Vorname Ihres ältesten Cousins oder Ihrer ältesten Cousine?
usual-question-toy = Was war als Kind Ihr Lieblingsspielzeug?
usual-question-street = In welcher Straße haben Sie mit zehn Jahren gewohnt?

## Faktoren
part-register-methods = Methoden
method-app = Einen Code aus meiner Authenticator-App eingeben
method-passkey = Meinen Passkey verwenden
method-recovery-code = Einen meiner Wiederherstellungscodes eingeben
method-gone = Diese Methode wird nicht mehr angeboten.
methods-needed = Sie brauchen { $count } verschiedene Methoden, eine nach der anderen.
methods-needed-or-passkey = Sie brauchen einen Passkey oder { $count } andere Methoden, eine nach der anderen.
methods-another-title = Wählen Sie eine weitere Methode
methods-another-lead = Das war richtig. Diese Aufgabe erfordert eine weitere Ihrer Methoden.
task-inside-only = Diese Aufgabe ist nur im Netzwerk Ihrer Organisation verfügbar. Versuchen Sie es dort erneut oder wenden Sie sich an den Helpdesk.
task-inside-for-some = Manche Konten können diese Aufgabe außerhalb des Netzwerks Ihrer Organisation nicht verwenden. Falls sie fehlschlägt, versuchen Sie es in diesem Netzwerk erneut oder wenden Sie sich an den Helpdesk.
task-moved-outside = Außerhalb des Netzwerks Ihrer Organisation erfordert diese Aufgabe mehr Methoden. Beginnen Sie sie erneut.
methods-too-few-outside = Sie haben nicht genug Methoden registriert, um dies außerhalb des Netzwerks Ihrer Organisation zu tun. Versuchen Sie es in diesem Netzwerk erneut oder wenden Sie sich an den Helpdesk.
methods-fewer-inside = Im Netzwerk Ihrer Organisation braucht diese Aufgabe weniger Methoden.
registration-inside-only = Mit Ihrem Kennwort können Sie sich nur im Netzwerk Ihrer Organisation registrieren.
registration-ended = Die Frist für die Registrierung mit Ihrem Kennwort ist abgelaufen.
registration-try-inside = Versuchen Sie es in diesem Netzwerk erneut oder wenden Sie sich an den Helpdesk.
registration-ask-passcode = Bitten Sie den Helpdesk um einen Zugriffscode. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
registration-password-new = Ihr Kennwort wurde vor Kurzem geändert. Deshalb können Sie damit noch keine Methode registrieren.
registration-try-later = Versuchen Sie es nach { $at } erneut oder wenden Sie sich an den Helpdesk.
methods-too-few = Sie haben für diese Aufgabe nicht genug Methoden registriert. Der Helpdesk kann Ihnen helfen.
methods-too-few-staff = Sie haben für diese Aufgabe nicht genug Methoden registriert, und der Helpdesk kann dieses Konto nicht ändern. Bitten Sie einen Administrator um ein neues Kennwort im Verzeichnis und danach um einen Zugriffscode.
reset-needs-notification = Dieses Kennwort kann hier nicht zurückgesetzt werden, weil keine E‑Mail darüber gesendet werden kann. Ein Administrator muss den E‑Mail-Server, die Richtlinie und die E‑Mail-Adresse des Kontos prüfen.
happened-service-failed = Der Dienst für diese Methode hat eine ungültige Antwort geliefert. Versuchen Sie es erneut oder verwenden Sie eine andere Methode.
app-title = Geben Sie den Code aus Ihrer App ein
app-lead = Öffnen Sie die Authenticator-App, die Sie registriert haben. Jeder Code gilt nur einmal.
app-two-codes = Wird ein richtiger Code abgelehnt, geht die Uhr Ihres Geräts vielleicht falsch. Geben Sie den aktuellen Code ein, warten Sie auf den nächsten und geben Sie ihn in dasselbe Feld ein.
app-code = Code aus der App
app-or-recovery-code = Code aus der App oder Wiederherstellungscode
new-app-title = Authenticator-App hinzufügen
new-app-lead = Scannen Sie diesen QR-Code mit einer Authenticator-App oder geben Sie dort den Schlüssel ein. Geben Sie dann den Code ein, den die App anzeigt.
new-app-picture = QR-Code für die App. Auf einem Telefon öffnet er die App.
new-app-key = Schlüssel
new-app-open = In Ihrer App öffnen
new-app-wrong = Dieser Code passt nicht zum Schlüssel auf dieser Seite. Prüfen Sie den Schlüssel und die Uhrzeit Ihres Telefons.
recovery-code = Wiederherstellungscode
recovery-code-title = Geben Sie einen Wiederherstellungscode ein
recovery-code-lead = Verwenden Sie einen Code aus der Liste, die Sie gedruckt oder gespeichert haben, und streichen Sie ihn durch. Groß- und Kleinschreibung, Leerzeichen und Bindestriche spielen keine Rolle.
not-a-recovery-code = Ein Wiederherstellungscode hat { $count } Buchstaben und Ziffern.
wrong-recovery-code = Dieser Wiederherstellungscode ist nicht richtig oder wurde schon verwendet.
recovery-codes-left = Noch { $count } übrig
new-codes-title = Sichern Sie Ihre Wiederherstellungscodes
new-codes-lead = Drucken oder notieren Sie die Codes und bewahren Sie sie sicher auf. Die Codes werden nicht noch einmal angezeigt. Jeder gilt nur einmal.
new-codes-kept = Ich habe diese Codes gesichert
passkey-title = Verwenden Sie Ihren Passkey
passkey-lead = Ihr Browser fragt nach Fingerabdruck, Gesicht oder PIN. Der Passkey kann auf diesem Gerät, Ihrem Telefon oder einem Sicherheitsschlüssel liegen.
passkey-use = Passkey verwenden
passkey-none = Ihr Browser hat keinen Passkey bereitgestellt. Versuchen Sie es erneut oder verwenden Sie eine andere Methode.
passkey-needs-script = Passkeys erfordern JavaScript.
passkey-wrong-address = Passkeys funktionieren unter dieser Adresse nicht. Öffnen Sie die übliche Adresse oder verwenden Sie eine andere Methode.
passkey-wrong = Dieser Passkey wurde für dieses Konto nicht akzeptiert. Prüfen Sie auch den Benutzernamen.
new-passkey-title = Passkey hinzufügen
new-passkey-lead = Wählen Sie einen Speicherort, den Sie auch erreichen, wenn Sie sich an diesem Computer nicht anmelden können, etwa Ihr Telefon oder einen Sicherheitsschlüssel.
new-passkey-create = Passkey erstellen
new-passkey-wrong = Dieser Passkey kann hier nicht verwendet werden. Das zugehörige Gerät muss nach Fingerabdruck, Gesicht oder PIN fragen. Versuchen Sie es erneut oder mit einem anderen Gerät.
new-passkey-known = Diesen Passkey haben Sie schon registriert.
credentials-all = Alle Authenticator-Apps, Passkeys, Telefonnummern und Wiederherstellungscodes. Ohne andere Methode brauchen Sie einen Zugriffscode vom Helpdesk, um sich erneut zu registrieren.
credential-app = Authenticator-App
# As in English
credential-passkey = Passkey
credential-phone = Telefonnummer
credential-recovery-codes = Wiederherstellungscodes
# As in English
credential-name = Name (optional)
credential-name-hint = Ein Name, an dem Sie den Eintrag später erkennen, etwa „Diensttelefon“.
credential-used = Hinzugefügt: { $added }. Zuletzt verwendet: { $used }.
credential-unused = Hinzugefügt: { $added }. Seitdem nicht verwendet.
credentials-full = Sie haben die Höchstzahl erreicht. Entfernen Sie zuerst einen Eintrag.
methods-own-title = Ihre Methoden
methods-own-lead = Mit diesen Methoden bestätigen Sie Ihre Identität, wenn Sie Ihr Kennwort vergessen haben. Änderungen gelten sofort.
methods-added = Die Methode wurde hinzugefügt.
methods-replace-lost = Wenn Sie ein Gerät aus dieser Liste verloren haben, entfernen Sie es und fügen Sie eine andere Methode hinzu. Bis es entfernt ist, könnte ein Finder es verwenden.
methods-password-follows = Nach dieser Seite legen Sie ein neues Kennwort fest.
methods-last = Wenn Sie diese Methode entfernen und keinen Ersatz haben, brauchen Sie einen Zugriffscode, um sich erneut zu registrieren.
methods-none-left = Fügen Sie eine Methode hinzu, bevor Sie diese Seite verlassen. Sonst brauchen Sie einen Zugriffscode, um sich erneut zu registrieren.
methods-confirm = Bestätigen Sie vor einer Änderung, dass Sie es sind
confirm-title = Bestätigen Sie, dass Sie es sind
methods-confirm-other = Wenn Sie nichts davon verwenden können, bitten Sie den Helpdesk um einen Zugriffscode. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
confirm-no-way = Sie haben keine Methode, mit der Sie das bestätigen können. Bitten Sie den Helpdesk um einen Zugriffscode. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
methods-least = Fügen Sie eine weitere Methode hinzu, bevor Sie abschließen. Sie brauchen mindestens { $count }.
methods-add-more = Fügen Sie eine Methode hinzu. Sie haben noch nicht genug, um Ihr Kennwort zurückzusetzen.
methods-questions = Sicherheitsfragen
methods-registered = Registriert
methods-add-another = Weitere Methode hinzufügen
methods-recommended = Empfohlen
methods-about-passkey = Bestätigen Sie mit Fingerabdruck, Gesicht oder PIN auf Ihrem Smartphone oder einem Sicherheitsschlüssel.
methods-about-app = Eine App auf Ihrem Smartphone zeigt einen Code. Verwenden Sie zum Beispiel Microsoft Authenticator oder Google Authenticator.
methods-about-phone = Sie erhalten einen Code per SMS oder Anruf.
methods-about-recovery-codes = Eine Liste zum Ausdrucken, falls Sie Ihr Smartphone verlieren. Jeder Code gilt nur einmal.
methods-about-private-address = Sie erhalten einen Code in einem Postfach, das Sie ohne Ihr dienstliches Kennwort öffnen können.
methods-about-questions = Sie geben Antworten, die nur Sie kennen.
ability-ready = Sie haben genug Methoden, um Ihr Kennwort zurückzusetzen.
ability-none = Sie können Ihr Kennwort noch nicht zurücksetzen. Registrieren Sie zuerst weitere Methoden.
ability-needs-address = Sie können Ihr Kennwort noch nicht zurücksetzen. Fügen Sie zuerst eine private E‑Mail-Adresse hinzu.
ability-missing-outside = Ihre Methoden genügen nur im Netzwerk Ihrer Organisation. Registrieren Sie weitere, um Ihr Kennwort von zu Hause aus zurückzusetzen.
ability-closed-outside = Sie können Ihr Kennwort nur im Netzwerk Ihrer Organisation zurücksetzen.
methods-remove-ask = Diese Methode entfernen? Sie wird sofort ungültig. Ohne sie können Sie Ihr Kennwort möglicherweise nicht zurücksetzen, vor allem von zu Hause.
new-codes-ask = Ihre Wiederherstellungscodes ersetzen? Die alten werden sofort ungültig.
methods-remove = Entfernen
methods-back = Zurück zu meinen Methoden
methods-done = Fertig
add-passkey = Passkey hinzufügen
add-app = App hinzufügen
add-phone = Nummer hinzufügen
change-phone = Nummer ändern
add-recovery-codes = Neue Codes erstellen
add-first-codes = Codes erstellen
add-private-address = Adresse hinzufügen
change-private-address = Adresse ändern
add-questions = Fragen wählen
done-title-methods = Ihre Methoden wurden gespeichert
done-methods = Sie können sie verwenden, wenn Sie Ihr Kennwort vergessen haben.
done-register-offer = Sie haben sich noch nicht registriert. Holen Sie das jetzt nach, damit Sie ein vergessenes Kennwort selbst zurücksetzen können.

## RADIUS, Nachrichten und Telefonnummern
radius-lead = Geben Sie Ihren Tokencode ein. Falls Ihr Telefon um eine Bestätigung bittet, bestätigen Sie, während diese Seite wartet.
radius-lead-caller = Fragen Sie die anrufende Person nach ihrem Tokencode. Falls ihr Telefon um eine Bestätigung bittet, muss sie bestätigen, während diese Seite wartet.
radius-passcode = Tokencode
radius-challenge = Es sind weitere Angaben erforderlich.
radius-challenge-caller = Es sind weitere Angaben erforderlich. Lesen Sie dies der anrufenden Person vor.
radius-response = Antwort
radius-wrong = Die Eingabe wurde nicht akzeptiert.
radius-too-long = Die Eingabe ist länger als jeder Tokencode.
radius-over = Diese Anfrage ist abgelaufen. Beginnen Sie von vorn.
radius-unanswered = Die Bestätigung ist nicht rechtzeitig eingegangen. Sie können es erneut versuchen.
radius-lead-push = Wir senden eine Anfrage an das Telefon. Bestätigen Sie sie dort.
provider-lead-sms = Wir senden eine SMS an Ihr Telefon.
provider-lead-call = Wir rufen Sie an.
provider-lead-push = Wir senden eine Benachrichtigung an die App auf Ihrem Telefon.
provider-lead-caller = Damit kontaktieren Sie das Telefon der anrufenden Person. Sagen Sie ihr vorher Bescheid.
provider-send-sms = SMS senden
provider-send-call = Jetzt anrufen
provider-send-push = Benachrichtigung senden
provider-maybe-sent = Falls wir Ihr Telefon erreichen können, kontaktieren wir es jetzt.
provider-sent = Wir kontaktieren jetzt das Telefon.
provider-sent-to = Wir kontaktieren jetzt die Nummer
# As in English
provider-code = Code
provider-code-lead = Geben Sie den Code von Ihrem Telefon oder Token ein.
provider-code-lead-caller = Fragen Sie die anrufende Person nach dem Code von ihrem Telefon oder Token.
provider-not-a-code = Ein Code besteht nur aus Ziffern und hat mindestens vier Stellen.
provider-approve = Bestätigen Sie die Anfrage auf Ihrem Telefon.
provider-approve-caller = Bitten Sie die anrufende Person, die Anfrage auf ihrem Telefon zu bestätigen.
provider-number = Bestätigen Sie nur, wenn Ihr Telefon diese Zahl zeigt
provider-number-caller = Lesen Sie der anrufenden Person diese Zahl vor. Die Person darf nur bestätigen, wenn ihr Telefon dieselbe Zahl zeigt
provider-waiting = Wir warten auf die Bestätigung …
provider-refused = Die Anfrage wurde abgelehnt. Sie können eine weitere senden.
provider-expired = Die Anfrage ist abgelaufen. Senden Sie eine neue.
provider-unreachable = Für diese Methode fehlt uns eine verwendbare Nummer oder ein verwendbares Konto. Verwenden Sie eine andere Methode.
provider-message-code = { $code } ist Ihr Code für { $organisation }. Verwenden Sie ihn nur, wenn Sie ihn angefordert haben.
provider-message-call = Ihr Code lautet { $code }.
provider-message-approve = { $organisation } bittet Sie zu bestätigen, dass Sie es sind. Bestätigen Sie nur, wenn Sie das angefordert haben.
new-phone-title = Telefonnummer registrieren
new-phone-lead = Wir kontaktieren diese Nummer jetzt, um zu bestätigen, dass sie Ihnen gehört. Sie ersetzt die bisher registrierte.
new-phone-number = Telefonnummer
new-phone-hint = Beginnen Sie mit + und der Ländervorwahl, etwa +49 171 3920012.
new-phone-wrong = Das ist keine vollständige Telefonnummer. Beginnen Sie mit + und der Ländervorwahl.
new-phone-not-allowed = Diese Nummer können wir nicht kontaktieren. Verwenden Sie eine andere ohne Durchwahl, oder fragen Sie den Helpdesk, welche Länder erlaubt sind.
new-phone-other = Eine andere Nummer verwenden

## Externe Identitäten
method-identity = Bei { $issuer } anmelden
identity-title = Weisen Sie sich bei { $issuer } aus
identity-lead = Sie melden sich dort an und kehren dann zu dieser Seite zurück.
identity-go = Weiter zu { $issuer }
identity-back = Sie sind vom Identitätsanbieter zurück
identity-other-site = Der Identitätsanbieter kann Sie nicht zu dieser Adresse zurückleiten. Beginnen Sie neu unter { $site }.
identity-stale = Diese Antwort des Identitätsanbieters ist zu alt oder gehört zu einer anderen Anmeldung. Melden Sie sich dort noch einmal an.
identity-declined = Der Identitätsanbieter hat Sie nicht angemeldet. Versuchen Sie es erneut oder verwenden Sie eine andere Methode.
identity-away = Der Identitätsanbieter hat eine ungültige Antwort geliefert. Versuchen Sie es später erneut oder verwenden Sie eine andere Methode.
identity-clocks = Die Antwort des Identitätsanbieters ist abgelaufen, oder die Uhren des Anbieters und dieser Website weichen voneinander ab. Bitten Sie einen Administrator, die Uhren zu vergleichen.
identity-not-fresh = Der Identitätsanbieter hat eine frühere Anmeldung verwendet. Melden Sie sich dort ab und versuchen Sie es noch einmal.
identity-unusable = Diese Website kann die Antwort des Identitätsanbieters nicht akzeptieren. Ein Administrator findet die Ursache im Überwachungsprotokoll.
identity-weak = Ihre Anmeldung beim Identitätsanbieter war nicht stark genug. Melden Sie sich dort mit Ihrem zweiten Faktor an.
signed-out = Sie sind abgemeldet
signed-out-lead = Bei { $issuer } sind Sie noch angemeldet. Bis Sie sich dort abmelden, kann sich jeder an diesem Browser hier in Ihrem Namen anmelden.
sign-out-at = Bei { $issuer } abmelden
identity-of-another = Die Identität, mit der Sie sich angemeldet haben, gehört nicht zu diesem Benutzernamen.

## Die Anmeldung des Personals
sign-in-with = Mit { $issuer } anmelden
sign-in-kerberos = Mit meiner Windows-Anmeldung anmelden
sign-in-passkey = Stattdessen einen Passkey verwenden
sign-in-again = Für diesen Bereich darf Ihre Anmeldung nicht lange zurückliegen. Melden Sie sich erneut an, dann kehren Sie dorthin zurück.
sign-in-stale = Es wurde nichts geändert, weil Ihre Anmeldung dafür zu lange zurückliegt. Melden Sie sich erneut an und wiederholen Sie die Änderung.
not-set-up = Dieser Dienst ist noch nicht eingerichtet. Deshalb kann sich niemand anmelden.
not-set-up-remedy = Öffnen Sie den einmaligen Link, den „passquorum init“ ausgegeben hat. Auf dem Host eines Knotens gibt „passquorum access link“ einen weiteren aus.
sign-in-emergency-only = Ein Kennwort gilt hier nur für die Notfallkonten.
sign-in-no-role = Ihr Konto darf diese Website nicht verwenden. Bitten Sie einen Administrator um eine Rolle.
sign-in-no-factor = Ihre Rolle verlangt einen zweiten Faktor, und Sie haben keinen registriert. Öffnen Sie die Self-Service-Website, wählen Sie die Aufgabe zum Registrieren Ihrer Methoden und fügen Sie einen zweiten Faktor hinzu. Melden Sie sich dann erneut an.
sign-in-expired = Diese Anmeldung ist abgelaufen. Melden Sie sich erneut an.
sign-in-second-factor = Ihr Konto braucht für diese Website einen zweiten Faktor.
sign-in-passcode-lead = Um einen zu registrieren, geben Sie den Zugriffscode ein, den Sie von einem Administrator erhalten haben. Auf einem Server erzeugt auch „passquorum user passcode“ einen Zugriffscode.
sign-in-have-passcode = Ich habe einen Zugriffscode
sign-in-passcode-hint = Nur nötig, wenn Ihr Kennwort oder eine Methode gesperrt oder deaktiviert ist. Sie erhalten den Zugriffscode von einem Administrator. Er gilt nur einmal.
sign-in-enrol = Neue Methode registrieren
sign-in-no-ticket = Ihr Browser hat kein Kerberos-Ticket gesendet. Er braucht eine Anmeldung in der Domäne und muss dieser Website vertrauen. Wählen Sie eine andere Anmeldeart oder wenden Sie sich an einen Administrator.
sign-in-ticket-refused = Das Kerberos-Ticket Ihres Browsers wurde abgelehnt. Wählen Sie eine andere Anmeldeart. Ein Administrator findet die Ursache im Überwachungsprotokoll.

## Faktoren am Helpdesk
caller-methods-title = Anrufende Person mit einer Methode verifizieren
caller-methods = Lesen Sie der anrufenden Person diese Möglichkeiten vor und wählen Sie diejenige, die sie jetzt verwenden kann.
caller-method-lead = Der folgende Text richtet sich an die anrufende Person. Lesen Sie ihn vor und geben Sie ein, was sie sagt. Ein falscher Code zählt, als hätte der Benutzer ihn eingegeben.
call-title = Anruf beim Helpdesk bestätigen
call-lead = Fahren Sie nur fort, wenn Sie den Helpdesk selbst angerufen haben.
call-number = Bestätigungsnummer
call-wrong = Der Benutzername oder die Nummer ist falsch, oder die Nummer ist abgelaufen. Prüfen Sie beides, oder bitten Sie den Helpdesk um eine neue Nummer.
call-ended = Diese Bestätigung gilt nicht mehr. Beginnen Sie mit einer neuen Nummer von vorn.
call-allows = Wenn Sie bestätigen, darf { $operator } vom Helpdesk Folgendes für Ihr Konto tun:
call-elsewhere = Die Nummer wurde inzwischen in einem anderen Browser eingegeben. Wenn Sie das waren, fahren Sie dort fort.
call-confirm = Anruf bestätigen
call-decline = Ich habe nicht angerufen
call-declined = Sie haben nichts erlaubt. Teilen Sie Ihrem Helpdesk mit, wer Ihnen die Nummer gegeben hat.
call-wait = Sie haben den Anruf bestätigt. Lassen Sie diese Seite geöffnet, bis der Helpdesk fertig ist.
call-passcode = Notieren Sie diesen Zugriffscode. Nennen Sie ihn niemandem, auch nicht dem Helpdesk.
call-start = Nummer für die anrufende Person erstellen
call-offer = Nennen Sie der anrufenden Person eine Nummer, die sie im Self-Service eingibt.
call-read = Bitten Sie die anrufende Person, im Self-Service „{ $task }“ zu wählen und diese Nummer einzugeben. Danach geht es hier automatisch weiter.
call-in-browser = Mit einer Nummer kann die anrufende Person nur im eigenen Browser ein Kennwort wählen oder einen Zugriffscode sehen.
call-impostor = Der Benutzer hat bestritten, den Helpdesk angerufen zu haben ({ $at }). Die anrufende Person gibt sich möglicherweise nur als dieser Benutzer aus.
wait-no-script = Diese Seite aktualisiert sich nicht von selbst. Wählen Sie „{ $button }“, um erneut zu prüfen.
call-allow-password = Anrufende Person ein Kennwort wählen lassen
call-granted-passcode = { $validity }. Die anrufende Person kann jetzt in ihrem Browser fortfahren.
call-granted = Die anrufende Person kann jetzt in ihrem Browser fortfahren.
did-create-number = { $who } hat eine Nummer für die anrufende Person erstellt
did-decline-call = Der Benutzer hat bestritten, den Helpdesk angerufen zu haben
did-grant-to-caller = { $who } hat die anrufende Person in ihrem Browser fortfahren lassen
caller-method-back = Zurück zum Benutzer
caller-method-not-offered = Mit dieser Methode lässt sich die anrufende Person nicht verifizieren. Suchen Sie den Benutzer noch einmal und wählen Sie eine der angebotenen Methoden.
verify-nothing-registered = Dieser Benutzer hat nichts registriert, womit sich eine anrufende Person verifizieren lässt. Verifizieren Sie die Person auf andere Weise.
verify-what-now = Wenn die anrufende Person ihr Kennwort kennt, bitten Sie sie, sich im Self-Service zu registrieren. Wenn nicht, geben Sie den Anruf an einen Administrator weiter, der das Kennwort in der Domäne zurücksetzen kann.
another-way-title = Anrufende Person auf andere Weise verifizieren
another-way-lead = Befolgen Sie die Regeln Ihrer Organisation: Rufen Sie zum Beispiel unter einer bekannten Nummer zurück oder lassen Sie sich einen Ausweis zeigen. Das Überwachungsprotokoll hält Ihre Angaben mit Ihrem Namen fest.
approvals = Genehmigungen
approval-tasks = Aktionen, die eine zweite Person genehmigen muss
approval-ask = Genehmigung anfordern
approval-choose = Wählen Sie mindestens eine Aktion.
approval-waiting = Die Anfrage wartet bis { $until } auf eine zweite Person.
approval-approvers = Wer genehmigen kann:
approval-check = Erneut prüfen
approval-withdraw = Anfrage zurückziehen
approval-withdrawn = Die Genehmigungsanfrage wurde zurückgezogen.
approval-granted = Die Anfrage wurde genehmigt.
approval-valid = Die Anfrage wurde genehmigt. Das gilt bis { $until }.
approval-denied = Die Anfrage wurde abgelehnt.
approval-other = { $operator } hat eine offene Anfrage für diesen Benutzer. Eine neue Anfrage ersetzt sie.
approval-replaced = { $operator } hat Ihre Anfrage durch eine eigene ersetzt.
approval-replaces = Ihre Anfrage hat die von { $operator } ersetzt.
approval-not-covered = Die Genehmigung gilt nicht oder nicht mehr für diese Aktion. Ziehen Sie die Anfrage zurück und stellen Sie eine neue.
approval-no-manager = Der Benutzer hat keine Führungskraft, die genehmigen kann. Eine Führungskraft braucht eine starke Methode, die sie seit sieben Tagen hat. Geben Sie den Anruf an einen Administrator weiter.
approval-barred = Sie können nicht genehmigen: Der Helpdesk hat Ihr Konto kürzlich geändert, oder Sie haben einer Änderung widersprochen. Eine andere Person muss entscheiden.
approval-weak-method = Mit dieser Methode können Sie nicht genehmigen. Beginnen Sie neu mit einer starken Methode, die Sie seit sieben Tagen haben, oder bitten Sie den Helpdesk, jemand anderen zu fragen.
approval-denied-before = Eine frühere Anfrage für diesen Benutzer wurde abgelehnt ({ $at }).
approval-own = Dies ist Ihre eigene Anfrage. Jemand anderes muss entscheiden.
approval-none = Für Sie liegt keine Anfrage vor.
approval-not-open = Diese Anfrage ist nicht mehr offen. Der Helpdesk kann eine neue stellen.
approval-summary = { $operator } möchte diese Aktionen für { $user } ausführen:
approval-link = Einen Link an { $to } senden, der ab { $from } gilt. Wer den Link erhält, erhält das Konto.
approval-remove = Diese Methoden entfernen: { $methods }.
approval-clear = Meldung abschließen, sodass ausgesetzte Methoden wieder gelten, wenn sie nicht entfernt werden.
approval-reason = Begründung:
approval-warning = Genehmigen Sie nur, wenn Sie selbst geprüft haben, dass diese Person um Hilfe gebeten hat.
approval-review = Anfrage prüfen
approval-approve = Genehmigen
approval-deny = Ablehnen
who-manager = Führungskraft
did-request-approval = { $who } hat eine Genehmigung angefordert
did-approve = { $who } hat die Anfrage genehmigt
did-deny = { $who } hat die Anfrage abgelehnt
did-use-approval = { $who } hat die Genehmigung verwendet
did-withdraw-request = { $who } hat die Anfrage zurückgezogen
did-restore-approval = Die Aktion hat nichts geändert, daher gilt ihre Genehmigung wieder
another-way-reason = Wie haben Sie die anrufende Person verifiziert, und warum auf diese Weise?
another-way = Ich habe die anrufende Person verifiziert
ticket-number = Ticketnummer für die nächsten Aktionen
reason-length = Schreiben Sie zwischen { $least } und { $most } Zeichen.
user-methods = Methoden
registered-other-methods = Keine; mit anderen Methoden registriert
lost-method = Eine Methode entfernen
lost-method-choose = Wählen Sie die Methode, die entfernt werden soll.
lost-method-removed = Die Methode wurde entfernt.
lost-method-last = Dies ist die letzte Methode. Ohne Ersatz braucht der Benutzer einen Zugriffscode, um sich erneut zu registrieren.
lost-method-removed-last = Die Methode wurde entfernt. Es war die letzte: Ohne Ersatz braucht der Benutzer einen Zugriffscode, um sich erneut zu registrieren.
lost-method-gone = Der Benutzer hat diese Methode nicht mehr.
lost-method-instead = Gerät verloren? Weisen Sie einen Zugriffscode zu. Damit kann der Benutzer die Methode im Self-Service entfernen. Auch ein Administrator kann sie entfernen.
lost-method-verify = Gerät verloren? Verifizieren Sie zuerst die anrufende Person. Danach erscheint „{ $action }“ auf dieser Seite.
lost-method-manual = Hat sie keine andere Methode, wählen Sie „{ $way }“.
lost-method-approval = Wählen Sie dort „{ $action }“ aus und fordern Sie die Genehmigung an.
lost-method-remains = Der Code entfernt kein verlorenes Gerät. Bitten Sie die anrufende Person, den Code im Self-Service einzugeben, dort verlorene Geräte zu entfernen und eine neue Methode hinzuzufügen.

## Offline reset

offline-task = Zurücksetzen für einen Computer außerhalb des Netzwerks
offline-legend = Was Ihr Computer anzeigt
offline-computer = Computername
offline-challenge = Anfragecode
offline-challenge-optional = Lassen Sie das Feld leer, um das Kennwort ohne Antwortcode für den Computer festzulegen.
offline-name-invalid = Geben Sie den Computernamen so ein, wie der Computer ihn anzeigt.
offline-challenge-length = Geben Sie die 10 Buchstaben und Ziffern des Anfragecodes ein.
offline-challenge-mistyped = Der Anfragecode enthält einen Tippfehler. Vergleichen Sie ihn mit dem Bildschirm des Computers.
offline-not-for-you = Für Ihr Konto ist das Offline-Zurücksetzen nicht verfügbar. Ihr Computer akzeptiert das neue Kennwort erst, wenn er mit dem Firmennetz verbunden ist.
offline-account-closed = Das Konto ist deaktiviert oder abgelaufen. Deshalb erhält kein Computer dafür einen Antwortcode.
offline-not-allowed = Kein Computer mit diesem Namen darf Kennwörter offline zurücksetzen. Prüfen Sie den Namen.
offline-not-enrolled = Dieser Computer ist nicht für das Offline-Zurücksetzen registriert. Er muss zuerst mit dem Firmennetz verbunden werden.
offline-other-computer = Dieser Anfragecode stammt nicht von diesem Computer. Prüfen Sie den Computernamen.
offline-revoked = Ein Administrator hat diesem Computer die Berechtigung zum Offline-Zurücksetzen entzogen.
offline-unknown-key = Dieser Computer verwendet einen Schlüssel, den dieser Dienst nicht hat: Der Schlüssel wurde außer Betrieb genommen, oder der Dienst wurde aus einer älteren Sicherung wiederhergestellt. Der Computer muss zuerst mit dem Firmennetz verbunden werden.
offline-answered = Dieser Anfragecode wurde schon beantwortet. Starten Sie den Computer neu, um einen neuen zu erhalten.
offline-restored = Dieser Dienst wurde gerade aus einer Sicherung wiederhergestellt und beantwortet bis { $until } keinen Anfragecode. Versuchen Sie es dann mit einem neuen Anfragecode.
offline-no-response = Das neue Kennwort wurde festgelegt, aber der Antwortcode für den Computer konnte nicht erstellt werden. Legen Sie das Kennwort erneut fest, um einen zu erhalten.
offline-done-title = Geben Sie diesen Antwortcode am Computer ein
offline-done = Ihr neues Kennwort wurde festgelegt. Ihr Computer fragt nach diesem Antwortcode und dann nach demselben neuen Kennwort.
offline-done-more = Der Antwortcode gilt nur einmal, nur für Sie und nur an diesem Computer. Starten Sie den Computer nicht neu, bevor Sie den Code eingegeben haben, und geben Sie den Code nicht weiter.
offline-callers-computer = Wenn der Computer der anrufenden Person nicht im Firmennetz ist
offline-callers-computer-hint = Geben Sie ein, was sein Anmeldebildschirm zeigt. Lassen Sie die Felder sonst leer.
offline-response = Antwortcode für den Computer
offline-read-aloud = Lesen Sie ihn der anrufenden Person vor. Der Computer fragt nach diesem Antwortcode und dann nach dem neuen Kennwort.
# One word for each letter from A to Z.
spelling-alphabet = Anton Berta Cäsar Dora Emil Friedrich Gustav Heinrich Ida Julius Kaufmann Ludwig Martha Nordpol Otto Paula Quelle Richard Samuel Theodor Ulrich Viktor Wilhelm Xanthippe Ypsilon Zacharias

## First password
link-title = Erstes Kennwort
link-lead = Willkommen. Sie wählen jetzt Ihr Kennwort und richten ein, was Sie brauchen, falls Sie es einmal vergessen. Das dauert etwa fünf Minuten.
link-not-whole = Dieser Link ist nicht vollständig. Öffnen Sie ihn noch einmal aus der Nachricht oder kopieren Sie ihn ganz.
link-not-yet = Dieser Link gilt ab { $from }. Öffnen Sie ihn dann noch einmal.
objection-title = Das war ich nicht
objection-lead = Wenn Sie den Vorgang in der E‑Mail weder ausgeführt noch veranlasst haben, sperren Sie Ihren Self-Service für 24 Stunden. Dabei werden auch die verwendeten oder hinzugefügten Methoden ausgesetzt und die Administratoren alarmiert.
objection-paste = Fügen Sie den Link aus der E‑Mail ein
objection-confirm = Zurücksetzen meines Kennworts sperren
objection-done = Ihr Self-Service ist gesperrt. Wenden Sie sich jetzt an den Helpdesk: Jemand anderes kann sich vielleicht noch mit Ihrem Konto anmelden. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
objection-void = Dieser Link ist abgelaufen, oder es liegt bereits eine Meldung vor. Wenden Sie sich an den Helpdesk. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
objection-locked = Der Self-Service ist gesperrt, weil „Das war ich nicht“ gemeldet wurde. Die Sperre endet am { $until }. Ausgesetzte Methoden bleiben auch danach ausgesetzt. Wenden Sie sich daher an den Helpdesk. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
objection-summary = Gemeldet am { $at } zur E‑Mail vom { $notice }. Jemand anderes könnte das Kennwort oder die Antworten kennen und die anrufende Person sein.
objection-password = Mit dem jetzigen Kennwort kann sich womöglich noch jemand anderes anmelden.
objection-methods = Diese Methoden sind ausgesetzt, da jemand anderes sie verwendet oder hinzugefügt haben könnte:
objection-remove-step = Methoden entfernen, die jemand anderes haben könnte
objection-remove = Diese Methoden entfernen
objection-passcode = Ein Zugriffscode, der vor der Meldung genehmigt oder zugewiesen wurde, gilt weiterhin. Lassen Sie ihn jetzt zurückziehen.
objection-approval = Eine Genehmigungsanfrage aus der Zeit vor der Meldung gilt weiterhin.
objection-bars = Während dieser Sperre lässt sich eine anrufende Person mit keiner Nummer verifizieren. Mit einer ausgesetzten Methode geht das nie.
objection-resolved = Gemeldet am { $at }. Die Meldung ist abgeschlossen.
objection-removed = Die Methoden wurden entfernt.
objection-outside-methods = Diese Methoden sind ausgesetzt, bis die Meldung abgeschlossen ist. Lassen Sie sie zuerst prüfen oder ersetzen:
objection-clear-lead = Das Abschließen entsperrt den Self-Service, und alle ausgesetzten Methoden gelten wieder. Entfernen Sie zuerst jene, die jemand anderes haben könnte.
objection-clear = Meldung abschließen
objection-cleared = Die Meldung ist abgeschlossen. Der Self-Service ist entsperrt, und keine Methode ist ausgesetzt.
objection-none = Dieser Benutzer hat keine offene Meldung.
objection-not-clearable = Es gibt keine Meldung, die der Helpdesk abschließen kann. Ist eine offen, fragen Sie einen Administrator.
objection-staff = Nur ein Administrator kann die Methoden dieses Kontos entfernen oder dessen Meldung abschließen.
objection-only-alerted = Ihre Meldung ist erfasst. Sie löst keine neue Sperre aus, da diese E‑Mail zu einer Wiederherstellung gehört, die nach einer früheren Meldung genehmigt wurde. Wenden Sie sich jetzt an den Helpdesk. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
method-suspended = Diese Methode ist ausgesetzt, da „Das war ich nicht“ gemeldet wurde. Verwenden Sie eine andere, oder fragen Sie den Helpdesk; Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator.
credential-suspended = Ausgesetzt. { $usage }
credential-void = Funktioniert nicht mehr, weil sich die Adresse dieser Website geändert hat. { $usage }
verdict-suspended = Kann nicht zurücksetzen: Methoden sind nach „Das war ich nicht“ ausgesetzt.
did-object = „Das war ich nicht“ wurde gemeldet
did-clear-objection = { $who } hat die Meldung abgeschlossen
link-void = Dieser Link gilt nicht mehr: Er wurde verwendet, ist abgelaufen oder wurde zurückgezogen. Wenn Sie noch kein Kennwort gewählt haben, wenden Sie sich an den Helpdesk.
link-message = Wählen Sie Ihr Kennwort für { $organisation }, ab { $from }: { $link }
link-send = Link senden
link-send-lead = Dieses Konto ist neu. Mit einem Link wählt der Benutzer ein Kennwort und registriert sich. Wer den Link erhält, erhält das Konto. Nehmen Sie daher eine Adresse aus der Personalakte.
link-to-email = Private E‑Mail-Adresse
link-to-any = Private E‑Mail-Adresse oder Telefonnummer
link-from = Erster Tag (leer für heute)
link-sent = Der Link wird an { $to } gesendet. Er gilt nur einmal, von { $from } bis { $until }.
fact-link = Link für ein erstes Kennwort
link-valid = Gesendet, gültig von { $from } bis { $until }
link-withdraw = Link zurückziehen
link-withdrawn = Der Link wurde zurückgezogen.
link-not-an-email = Geben Sie eine E‑Mail-Adresse ein, etwa name@example.com.
link-not-a-number = Geben Sie eine E‑Mail-Adresse ein oder eine Telefonnummer mit Ländervorwahl, die der Anbieter kontaktieren darf.
link-not-a-date = Geben Sie ein Datum als Jahr-Monat-Tag ein, etwa 2027-03-01.
link-no-mail-server = Es ist kein E‑Mail-Server eingerichtet. Bitten Sie einen Administrator, einen einzutragen.
link-too-many = Dieses Konto hat zu viele Links erhalten. Versuchen Sie es nach { $until } erneut.
link-notice-task = Link für ein erstes Kennwort senden
link-too-late = Das Konto gilt nur bis { $until } als neu. Wählen Sie einen früheren Tag.
link-not-in-policy = Für diesen Benutzer gilt keine Richtlinie mit Links für ein erstes Kennwort. Ein Administrator kann diese Links aktivieren.
link-not-for-privileged = Administratoren, Helpdesk-Mitarbeiter, Zugriffskonten und von der Domäne geschützte Konten erhalten keinen Link. Ein Administrator legt ihr Kennwort fest.
link-needs-active-directory = Links für ein erstes Kennwort funktionieren nur mit Active Directory.
link-has-logged-on = Dieses Konto hat sich schon angemeldet, oder das Zugriffskonto darf das nicht lesen. Es erhält keinen Link; verwenden Sie einen Zugriffscode.
link-account-too-old = Dieses Konto ist älter, als die Richtlinie für einen Link erlaubt, oder sein Alter ist unbekannt. Verwenden Sie einen Zugriffscode.
link-had-methods = Dieser Benutzer hatte schon einmal eine Methode und erhält daher keinen Link. Er braucht einen Zugriffscode.
link-has-methods = Dieser Benutzer ist schon registriert und erhält daher keinen Link. Er kann sein Kennwort selbst zurücksetzen.
did-send-link = { $who } hat einen Link für ein erstes Kennwort gesendet
did-use-link = { $who } hat den Link für ein erstes Kennwort verwendet

## Erfasste Kontakte

contact-name = Erfasster Kontakt
contact-from = { $contact }, ab { $from }
contact-serves-later = Ab { $at } können Sie sich auch von hier aus registrieren.
method-contact = Code an den privaten Kontakt senden, den meine Organisation von mir hat
contact-code-title = Geben Sie den Code ein, den wir Ihnen senden
contact-sent-to = Wir haben einen Code an den privaten Kontakt gesendet, den Ihre Organisation von Ihnen hat:
contact-register-first = Registrieren Sie eine Methode, bevor Sie Ihr Kennwort von hier aus ändern
contact-objection-title = Dieser Kontakt ist falsch
contact-objection-lead = Wenn der private Kontakt in der Nachricht nicht Ihrer ist oder Sie die Änderung nicht wollten, setzen Sie ihn aus. Er erhält dann keine Codes für Ihr Konto, und die Administratoren werden alarmiert. Sonst wird nichts gesperrt.
contact-objection-confirm = Kontakt aussetzen
contact-objection-done = Der Kontakt ist ausgesetzt. Nennen Sie der Personalabteilung den richtigen, und bitten Sie einen Administrator, Ihre Meldung abzuschließen.
did-object-to-contact = Der Benutzer hat seinem erfassten Kontakt widersprochen
contact-message-changed = { $organisation } nutzt diese Nummer nicht mehr für Ihr Konto. Ist das falsch, melden Sie es hier: { $link }
contact-message-invitation = { $organisation } bittet Sie, sich zu registrieren, damit Sie Ihr Kennwort selbst zurücksetzen können: { $link }

## Bürgen für Kolleginnen und Kollegen

vouch-title = Zugriffscode für eine Kollegin oder einen Kollegen abrufen
vouch-own-name = Für Führungskräfte und ihre Vertretungen. Geben Sie zuerst Ihren eigenen Benutzernamen ein.
vouch-lead = Mit diesem Code kann die Person ein neues Kennwort festlegen. Geben Sie ihn daher niemand anderem. Die Person erhält eine E‑Mail mit Ihrem Namen.
vouch-report = Wer braucht den Code?
vouch-name = Vollständiger Name oder Benutzername der Person
vouch-confirm = Ich habe diese Person selbst gesehen oder gesprochen, und sie hat um den Code gebeten
vouch-get = Code abrufen
vouch-choose = Wählen Sie genau eine Person aus, oder geben Sie eine ein.
vouch-unconfirmed = Rufen Sie einen Code nur für jemanden ab, den Sie selbst gesehen oder gesprochen haben, und bestätigen Sie das hier.
vouch-not-found = Sie können für niemanden mit diesem Namen einen Code abrufen. Prüfen Sie die Schreibweise, oder verwenden Sie den Benutzernamen.
vouch-user-waits = Diese Person hat schon einen unbenutzten Code oder Link oder hat „Das war ich nicht“ gemeldet. Sie muss ihn verwenden oder sich an den Helpdesk wenden.
vouch-nobody = Es gibt niemanden, für den Sie einen Code abrufen können. Das können nur Führungskräfte und ihre Vertretungen, sofern sie keine Administratoren oder Helpdesk-Mitarbeiter sind.
vouch-weak-method = Um einen Code für jemanden abzurufen, brauchen Sie eine starke Methode und dürfen nur Methoden verwenden, die Sie seit sieben Tagen haben.
vouch-disputed = Sie können erst wieder einen Code abrufen, wenn der Helpdesk eine Meldung abgeschlossen hat: Jemand, der einen Code von Ihnen erhielt, hat „Das war ich nicht“ gemeldet.
vouch-helped = Sie können etwa eine Woche lang keinen Code abrufen, nachdem Ihnen jemand in Ihr eigenes Konto geholfen hat oder Sie „Das war ich nicht“ gemeldet haben.
vouch-limit = Sie haben innerhalb einer Woche drei Codes abgerufen. Den nächsten erhalten Sie ab { $at }.
vouch-code-for = Geben Sie diesen Code nur an { $user } weiter, persönlich oder am Telefon. Er gilt einmal, von { $from } bis { $until }, unter „Ich habe einen Zugriffscode“.
vouch-code-ended = Der Code wurde verwendet oder gilt nicht mehr.
vouched-needs-more = Außerhalb des Netzwerks Ihrer Organisation braucht dieser Zugriffscode einen weiteren Nachweis. Wenn Sie keinen haben, verwenden Sie den Code im Netzwerk Ihrer Organisation: Er ist nicht verbraucht.
done-vouched = { $voucher } hat für Sie gebürgt und Ihren Zugriffscode abgerufen.
