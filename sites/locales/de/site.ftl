# Die Texte der Seiten für den Self-Service und den Helpdesk.

language-name = Deutsch
date-time = DD.MM.YYYY, hh:mm

## Auf jeder Seite

skip = Zum Inhalt springen
language = Sprache
# As in English
site-self-service = Self-Service
# As in English
site-helpdesk = Helpdesk
signed-in-as = Angemeldet als { $name }
served-by = Bedient von { $node }
help = Hilfe
# As in English
call-helpdesk = Helpdesk: { $phone }
show = Anzeigen
hide = Verbergen
copy = Kopieren
copied = Kopiert
download = Herunterladen
print = Drucken
continue = Weiter
cancel = Abbrechen
save = Speichern
to-start = Zur Startseite
try-again = Erneut versuchen
please-check = Bitte prüfen Sie dies
# As in English
code = Code
request = Anfrage

## Die Startseite und der Benutzername

home-title = Was möchten Sie tun?
home-lead = Verwalten Sie Ihr Kennwort und Ihr Konto selbst. Es dauert nur ein bis zwei Minuten.
home-reset = Kennwort vergessen
home-change = Mein Kennwort ändern
home-methods = Wiederherstellung des Kennworts einrichten
home-others = Weitere Möglichkeiten
home-nothing = Hier wird noch nichts angeboten. Zuerst muss ein Administrator diesen Dienst einrichten.
your-user-name = Ihr Benutzername
your-user-name-hint = So, wie Sie ihn an Ihrem Computer eingeben, zum Beispiel jdoe oder CORP\jdoe, oder Ihre Mailadresse.
same-name-hint = Hat eine andere Domäne denselben Benutzernamen, gilt Ihrer nur mit der Domäne davor.
your-domain = Ihre Domäne
search-instead = Mich über meinen Namen finden
search-title = Finden Sie sich
search-lead = Geben Sie Ihren Vor- und Nachnamen oder Ihre ganze Mailadresse ein.
search-name = Ihr Name oder Ihre Mailadresse
search = Suchen
search-again = Noch einmal suchen
search-choose = Wer davon sind Sie?
search-nobody = Es wurde kein passender Benutzer gefunden. Versuchen Sie eine andere Schreibweise, oder fragen Sie den Helpdesk nach Ihrem Benutzernamen.

## Die Leiste, die zeigt, wo man in einer Aufgabe ist

steps = Schritte dieser Aufgabe
part-who = Wer Sie sind
part-password = Kennwort
part-questions = Fragen
# As in English
part-passcode = Passcode
part-new-password = Neues Kennwort
part-unlock = Entsperren
part-enable = Aktivieren
part-agreement = Zustimmung
part-captcha = Sicherheitsprüfung
part-methods = Bestätigung
# As in English
part-mail-code = Code
part-notifications = Benachrichtigungen
part-private-address = Private Adresse
part-custom = Angaben
part-done = Fertig

## Die Schritte

for-user = Für
not-you = Das sind nicht Sie?
questions-title = Beantworten Sie Ihre Sicherheitsfragen
answers-hint = Groß- und Kleinschreibung und zusätzliche Leerzeichen spielen keine Rolle.
password-title = Geben Sie Ihr Kennwort ein
password-lead = Das Kennwort, das Sie derzeit an Ihrem Computer verwenden.
profile-title = Wählen Sie Ihre Sicherheitsfragen
profile-lead = Falls Sie einmal Ihr Kennwort vergessen, beweisen diese Antworten, wer Sie sind. Wählen Sie Antworten, an die Sie sich erinnern werden und die andere nicht herausfinden können.
choose-a-question = Wählen Sie eine Frage
please-choose = Bitte wählen
own-question = Schreiben Sie eine eigene Frage
your-answer = Ihre Antwort
answer-length = { $count ->
    [one] Eine Antwort hat mindestens ein Zeichen.
   *[other] Eine Antwort hat mindestens { $count } Zeichen.
}
answer-is-kept = Der Helpdesk darf diese Antwort sehen, um sicherzugehen, dass Sie es sind, wenn Sie anrufen.
new-password-title = Wählen Sie ein neues Kennwort
set-new-password = Neues Kennwort setzen
unlock-title = Ihr Konto entsperren
unlock-lead = Wir entsperren nun Ihr Konto. Ihr Kennwort bleibt, wie es ist.
unlock-my-account = Mein Konto entsperren
enable-title = Ihr Konto aktivieren
enable-lead = Wir aktivieren nun Ihr Konto. Ihr Kennwort bleibt, wie es ist.
enable-my-account = Mein Konto aktivieren
# As in English
passcode = Passcode
passcode-title = Geben Sie Ihren Passcode ein
passcode-lead = Sie haben ihn vom Helpdesk erhalten. Er gilt einmal; Großschreibung, Leerzeichen und Bindestriche spielen keine Rolle.
agreement-title = Bitte lesen und zustimmen
accept = Ich habe dies gelesen und stimme zu
captcha-title = Eine kurze Prüfung
captcha-lead = Diese Prüfung hält Programme davon ab, viele Namen auszuprobieren. Sie müssen keine Bilder oder Töne erkennen, und keine andere Firma ist beteiligt.
captcha-works = Ihr Browser führt die Prüfung aus. Das dauert einige Sekunden.
captcha-done = Ihr Browser hat die Prüfung abgeschlossen. Sie können fortfahren.
captcha-sum = Wie viel ist { $one } plus { $other }?
captcha-type = Geben Sie die Zahl ein.
captcha-pause = { $count ->
    [one] Sie wird angenommen, sobald diese Seite eine Sekunde lang offen ist.
   *[other] Sie wird angenommen, sobald diese Seite { $count } Sekunden lang offen ist.
}
captcha-instead = Stattdessen eine Frage beantworten
methods-title = Wie möchten Sie beweisen, wer Sie sind?
methods-lead = Wählen Sie, was für Sie am einfachsten ist. Falsche Versuche werden für alle Methoden zusammengezählt.
methods = Methoden
method-questions = Meine Sicherheitsfragen beantworten
method-password = Mein derzeitiges Kennwort eingeben
method-mail-code = Einen Code per Mail erhalten
choose-another-way = Eine andere Methode wählen
stuck = Ich kann das nicht verwenden
stuck-helpdesk = Ihr Helpdesk kann Ihnen helfen, wieder in Ihr Konto zu kommen.
mail-code-title = Einen Code per Mail erhalten
mail-code-to = Wir senden einen Code an
mail-at-hand = Stellen Sie sicher, dass Sie Ihre Mails jetzt lesen können.
mail-code-sent-title = Geben Sie den Code aus Ihrer Mail ein
mail-code-sent-to = Falls wir eine Adresse von Ihnen haben, ist eine Mail unterwegs an
code-to-private = die private Mailadresse, die Sie hinterlegt haben
code-to-private-or-other = die private Mailadresse, die Sie hinterlegt haben, sonst an die, die Ihre Organisation von Ihnen hat
code-digits = { $count ->
    [one] Ein Code hat eine Ziffer.
   *[other] Ein Code hat { $count } Ziffern.
}
code-life = { $count ->
    [one] Der Code gilt eine Minute lang, in diesem Browser.
   *[other] Der Code gilt { $count } Minuten lang, in diesem Browser.
}
send-code = Code senden
send-another-code = Einen weiteren Code senden
private-title = Hinterlegen Sie eine private Mailadresse
private-lead = Falls Sie einmal Ihr Kennwort vergessen, kann ein Code, den wir dorthin senden, beweisen, wer Sie sind. Wählen Sie eine Adresse, deren Mails Sie ohne dieses Kennwort lesen können.
private-address = Private Mailadresse
private-present = Ihre private Adresse ist
private-keep = So lassen, wie sie ist
private-without = Ohne Adresse fortfahren
private-remove = Adresse entfernen
private-other = Eine andere Adresse verwenden
private-sent-to = Eine Mail ist unterwegs an
notifications-title = Wählen Sie Ihre Benachrichtigungen
notifications-lead = Wir senden sie per Mail an die Adresse, die Ihre Organisation von Ihnen hat.
notifications-when = Benachrichtigen Sie mich, wenn
notifications-always = Hierüber werden Sie immer benachrichtigt, sofern Ihre Organisation überhaupt Benachrichtigungen sendet:
notification-password = Mein Kennwort wurde geändert
notification-account = Mein Konto wurde entsperrt oder aktiviert
notification-questions = Mein Profil oder meine private Mailadresse wurde geändert
notification-other = Eine andere Aufgabe wurde erledigt
notification-failure = Eine Aufgabe ist fehlgeschlagen
notification-helpdesk = Der Helpdesk hat etwas für mich getan
notification-reminders = Ich soll mich registrieren oder bald mein Kennwort ändern

## Bezeichnungen der Felder, vor dem, was an ihnen falsch ist

label-user-name = Benutzername
label-password = Kennwort
label-current-password = Derzeitiges Kennwort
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
rule-kinds = Mindestens { $count } von diesen: Großbuchstaben, Kleinbuchstaben, Ziffern, andere Zeichen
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
rule-palindrome = Rückwärts nicht gleich
rule-ends = { $count ->
    [one] Am Ende höchstens ein Zeichen des Anfangs rückwärts wiederholt
   *[other] Am Ende höchstens { $count } Zeichen des Anfangs rückwärts wiederholt
}
rule-part = { $count ->
    [one] Kein Teil aus mehr als einem Zeichen, der rückwärts gleich ist
   *[other] Kein Teil aus mehr als { $count } Zeichen, der rückwärts gleich ist
}
rule-words = Enthält kein gesperrtes Wort
rule-word = Kein gesperrtes Wort
rule-properties = Keine Angaben aus Ihrem Konto, etwa Ihre Mailadresse
rule-properties-of-user = Keine Angaben aus dem Konto dieses Benutzers, etwa die Mailadresse
rule-breached = Nicht aus einem Datenleck bekannt. Das prüfen wir beim Absenden.
rule-common = Kein verbreitetes Kennwort. Das prüfen wir beim Absenden.
rule-at-least = { $kind }: mindestens { $count }
rule-at-most = { $kind }: höchstens { $count }
rule-none = { $kind }: keine
kind-capitals = Großbuchstaben
kind-small = Kleinbuchstaben
kind-letters = Buchstaben
kind-digits = Ziffern
kind-others = Andere Zeichen als Buchstaben und Ziffern
kind-spaces = Leerzeichen
kind-non-ascii = Umlaute und andere Zeichen, die eine englische Tastatur nicht hat
kind-listed = Zeichen aus { $list }
kind-different = Verschiedene Zeichen
rule-keyboard = Höchstens { $count } benachbarte Tasten in einer Reihe, etwa asdf
rule-similar = Höchstens { $count } Zeichen hintereinander aus Ihrem bisherigen Kennwort
rule-history = { $count ->
    [one] Nicht das letzte Kennwort
   *[other] Keines der letzten { $count } Kennwörter
}
rule-age = { $count ->
    [one] Das bisherige Kennwort ist mindestens einen Tag alt
   *[other] Das bisherige Kennwort ist mindestens { $count } Tage alt
}
rule-more = Für Ihr Konto können andere Regeln gelten. Wir prüfen sie, wenn Sie das Formular senden.
rule-same = Beide Eingaben sind gleich
strength = Wie schwer zu erraten
strength-is = { $score ->
    [0] Sehr leicht zu erraten
    [1] Leicht zu erraten
    [2] Könnte besser sein
    [3] Gut
   *[other] Sehr gut
}

## Das Ende einer Aufgabe

done-title-questions = Ihre Sicherheitsfragen sind gespeichert
done-title-password = Ihr Kennwort ist geändert
done-title-unlock = Ihr Konto ist entsperrt
done-title-not-locked = Ihr Konto war nicht gesperrt
done-title-notifications = Ihre Auswahl ist gespeichert
done-title-custom = Fertig
done-questions = Von nun an können Sie sie verwenden, wenn Sie Ihr Kennwort vergessen haben oder Ihr Konto gesperrt ist.
done-password = Verwenden Sie von nun an das neue Kennwort. Geräte, die das alte gespeichert haben, etwa Ihr Telefon, werden nach dem neuen fragen. An manchen Stellen kann das alte Kennwort noch bis zu einer Stunde lang gelten.
done-unlock = Sie können sich mit Ihrem bisherigen Kennwort wieder anmelden.
done-not-locked = Versuchen Sie, sich mit Ihrem Kennwort anzumelden. Wird Ihr Kennwort nicht angenommen, haben Sie es vielleicht vergessen: Wählen Sie von der Startseite aus ein neues.
done-password-ldap = Verwenden Sie von nun an das neue Kennwort. Geräte, die das alte gespeichert haben, etwa Ihr Telefon, werden nach dem neuen fragen.
done-title-barred = Sie können sich noch nicht anmelden
done-title-unconfirmed = Das Ergebnis ist nicht bestätigt
unix-password-expired = Unix-Computer behandeln das Kennwort möglicherweise weiter als abgelaufen (shadowLastChange).
result-unconfirmed = Das Verzeichnis hat die Anfrage angenommen, aber das Ergebnis ließ sich nicht bestätigen.
done-still-locked = Ihr Konto ist weiterhin gesperrt. Wenden Sie sich an den Helpdesk.
done-still-disabled = Ihr Konto ist deaktiviert. Wenden Sie sich an den Helpdesk.
done-still-expired = Ihr Konto ist abgelaufen, noch nicht gültig oder war zu lange inaktiv. Wenden Sie sich an den Helpdesk.
reset-may-unlock = Das Zurücksetzen des Kennworts kann die Sperre aufheben.
done-must-change = Sie müssen Ihr Kennwort bei der nächsten Anmeldung ändern.
done-notifications = Von nun an erhalten Sie die Mails, die Sie gewählt haben.
done-custom = Alles, was Sie gewünscht haben, ist erledigt.
systems-ahead = Das neue Kennwort wird auch in diesen Systemen gesetzt:
systems-title = Andere Systeme
system-set = Das neue Kennwort ist gesetzt.
system-accepted = Das System hat das neue Kennwort angenommen. Melden Sie sich dort an, um es zu prüfen.
system-refused = Das System hat das neue Kennwort abgelehnt. Das Kennwort dort ist unverändert.
system-unreachable = Das neue Kennwort hat das System nicht erreicht. Das Kennwort dort ist unverändert.
system-unknown = Das System hat nicht geantwortet. Dort gilt entweder das neue oder das alte Kennwort.
system-no-account = Dort wurde kein Konto gefunden.
system-not-allowed = Das Kennwort dieses Kontos kann von hier aus nicht gesetzt werden. Es ist unverändert.
system-temporary = Ein vorläufiges Kennwort wird dort nicht gesetzt. Die Person kann ein Kennwort für alle Systeme setzen, indem sie ihr Kennwort im Self-Service ändert.
systems-task = Neues Kennwort in { $systems }
systems-retry = Um es in den Systemen mit Fehlern erneut zu versuchen, geben Sie das neue Kennwort noch einmal ein.
systems-other-password = Geben Sie das neue Kennwort ein, das Sie gerade gesetzt haben.
close-to-logon = Schließen Sie dieses Fenster, um zum Anmeldebildschirm zurückzukehren.
close-window = Schließen Sie zu Ihrer Sicherheit dieses Fenster, wenn andere den Computer mitbenutzen.
unknown-outcome = Ihre Anfrage wurde an das Verzeichnis Ihrer Organisation gesendet, aber es kam keine Antwort. Sie kann wirksam geworden sein oder nicht.
unknown-password = Versuchen Sie zuerst, sich mit dem neuen Kennwort anzumelden. Wird es nicht angenommen, gilt noch Ihr altes Kennwort: Beginnen Sie diese Aufgabe dann von vorn.
unknown-unlock = Versuchen Sie, sich mit Ihrem Kennwort anzumelden. Ist Ihr Konto noch gesperrt, beginnen Sie diese Aufgabe von vorn.
unknown-other = Warten Sie zwei Minuten und beginnen Sie diese Aufgabe dann sicherheitshalber von vorn.

## Was an einer Eingabe falsch ist

not-a-passcode = Das ist kein Passcode: Ein Passcode hat { $least } bis { $most } Buchstaben und Ziffern.
attempts-left = { $wrong } { $count ->
    [one] Sie haben noch einen Versuch.
   *[other] Sie haben noch { $count } Versuche.
}
wrong-answers = Wir konnten Sie mit diesen Antworten nicht bestätigen.
wrong-answer = Diese Antwort ist nicht richtig.
wrong-passcode = Dieser Passcode ist nicht richtig, wurde schon verwendet oder ist abgelaufen.
check-over = Diese Prüfung ist abgelaufen. Hier ist eine neue.
check-wrong = Das ist nicht richtig. Hier ist eine andere Frage.
check-not-done = Ihr Browser hat die Prüfung nicht abgeschlossen, und Sie haben keine Antwort eingegeben. Beantworten Sie die Frage, um fortzufahren.
too-early = { $count ->
    [one] Das war schneller, als ein Mensch tippt. Senden Sie es in einer Sekunde noch einmal.
   *[other] Das war schneller, als ein Mensch tippt. Senden Sie es in { $count } Sekunden noch einmal.
}
wrong-code = Dieser Code ist nicht richtig, wurde schon verwendet oder ist abgelaufen.
no-code-sent = Es wurde noch kein Code gesendet. Fordern Sie zuerst einen an.
too-many-codes = Gerade eben wurde ein Code gesendet, oder mehrere in der letzten Stunde. Sie können in { $span } einen weiteren anfordern.
international-domain = Umlaute und andere internationale Zeichen nach dem @ werden nicht unterstützt. Verwenden Sie eine andere Adresse.
not-an-address = Das ist keine Mailadresse. Verwenden Sie eine wie jana@example.com.
not-a-private-address = Ihre Organisation verwendet diese Maildomäne, sodass Sie vielleicht Ihr Kennwort brauchen, um Mails dort zu lesen. Verwenden Sie eine andere Adresse.
choose-method = Wählen Sie eines davon.
own-field = { $label }: { $what }
own-length = Verwenden Sie { $least } bis { $most } Zeichen.
accept-first = Stimmen Sie dem Text oben zu, um fortzufahren.
wrong-password = Der Benutzername oder das Kennwort ist nicht richtig, oder dieses Konto kann sich derzeit nicht anmelden.
role-on-helpdesk = Ihr Kennwort ist richtig, aber Sie haben auf dieser Seite keine Rolle. Sie haben eine auf der Helpdesk-Seite: Melden Sie sich dort an, unter /helpdesk/. Für eine Rolle hier fragen Sie einen Administrator.
role-on-admin = Ihr Kennwort ist richtig, aber Sie haben auf dieser Seite keine Rolle. Sie haben eine auf der Admin-Seite: Melden Sie sich dort an, unter /admin/. Für eine Rolle hier fragen Sie einen Administrator.
field-empty = Füllen Sie dieses Feld aus.
field-too-long = Das ist länger als erlaubt (256 Zeichen).
field-control = Das enthält ein Zeichen, das hier nicht erlaubt ist.
name-invalid = Geben Sie Ihren Benutzernamen ein, zum Beispiel jdoe, CORP\jdoe oder jdoe@example.com.
search-invalid = Geben Sie mindestens zwei Buchstaben Ihres Namens oder Ihre ganze Mailadresse ein.
search-too-many = Zu viele Personen passen dazu. Geben Sie mehr von Ihrem Namen ein.
confirmation-differs = Die beiden neuen Kennwörter sind nicht gleich.
same-as-current = Das neue Kennwort ist das derzeitige.
domain-refuses-password = Ihre Organisation nimmt dieses Kennwort nicht an. Es kann zu kurz, zu einfach oder schon verwendet worden sein, oder die letzte Änderung liegt zu kurz zurück. Wählen Sie ein anderes.
directory-too-short = Ihre Organisation verlangt ein längeres Kennwort. Wählen Sie ein anderes.
directory-too-long = Ihre Organisation verlangt ein kürzeres Kennwort. Wählen Sie ein anderes.
directory-name-token = Das Kennwort enthält einen Teil des Namens, der Abteilung oder der E‑Mail-Adresse des Kontos (Zeichen in Folge: { $count }). Wählen Sie ein anderes.
directory-too-simple = Ihre Organisation nimmt dieses Kennwort nicht an, weil es zu einfach oder zu kurz ist. Wählen Sie ein anderes.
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
    [one] Wählen Sie eine der freiwilligen Fragen.
   *[other] Wählen Sie { $wanted } der freiwilligen Fragen.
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
password-kinds = Mischen Sie mindestens { $kinds } von diesen: Großbuchstaben, Kleinbuchstaben, Ziffern, andere Zeichen. Leerzeichen zählen nicht.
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
password-palindrome = Wählen Sie ein Kennwort, das rückwärts nicht gleich ist.
password-ends = { $most ->
    [one] Wiederholen Sie am Ende höchstens ein Zeichen des Anfangs rückwärts.
   *[other] Wiederholen Sie am Ende höchstens { $most } Zeichen des Anfangs rückwärts.
}
password-part = { $most ->
    [one] Kein Teil aus mehr als einem Zeichen darf rückwärts gleich sein.
   *[other] Kein Teil aus mehr als { $most } Zeichen darf rückwärts gleich sein.
}
password-word = Wählen Sie ein Kennwort ohne gesperrtes Wort.
password-properties = Lassen Sie Angaben aus Ihrem Konto weg, etwa Ihre Mailadresse.
password-breaks-rule = Das Kennwort erfüllt diese Regel nicht: { $rule }
password-used-before = Dieses Kennwort wurde schon einmal verwendet. Wählen Sie ein anderes.
password-too-young = Sie haben Ihr Kennwort erst vor Kurzem geändert und können es noch nicht wieder ändern. Falls es jemand kennen könnte, wenden Sie sich an Ihren Helpdesk.
password-too-young-until = Sie haben Ihr Passwort erst vor Kurzem geändert. Sie können es ab { $at } wieder ändern. Wenn jemand anderes es kennen könnte, wenden Sie sich an Ihren Helpdesk.
password-breached = Dieses Kennwort ist aus einem Datenleck bekannt, sodass andere es probieren könnten. Wählen Sie ein anderes.
password-common = Dieses Kennwort ist zu verbreitet, auch mit Ziffern oder Sonderzeichen am Ende. Versuchen Sie mehrere Wörter ohne Zusammenhang, mit einem Großbuchstaben und einer Ziffer. Die übrigen Regeln gelten weiterhin.

## Ein Fehler: die Überschrift, was geschehen ist, und was man tun kann

title-no-quorum = Im Moment nicht verfügbar
title-unknown-outcome = Der Ausgang ist uns nicht bekannt
title-locked = Für eine Weile gesperrt
title-ticket-used = Schon erledigt
title-not-found = Seite nicht gefunden
title-too-large = Zu groß
title-bad-input = Anfrage nicht verstanden
title-unauthenticated = Bitte melden Sie sich an
title-forbidden = Nicht erlaubt
title-csrf = Bitte wiederholen Sie diesen Schritt
title-session-expired = Bitte beginnen Sie von vorn
title-stale-revision = Inzwischen geändert
title-other = Etwas ist fehlgeschlagen
node-holds-no-key = Dieser Server hat die nötigen Schlüssel noch nicht erhalten und kann Sie daher nicht bedienen.
not-this-node = Dieser Server kann diese Änderung nicht ausführen. Es wurde nichts geändert. Verwenden Sie einen dieser Server: { $nodes }
name-the-domain = Eines der Verzeichnisse Ihrer Organisation ist im Moment nicht erreichbar. Es wurde nichts geändert. Ist Ihr Konto in einem anderen, geben Sie dessen Domäne vor Ihrem Namen ein, zum Beispiel CORP\jdoe.
source-is-full = Im Moment werden zu viele Anfragen von Ihrer Netzwerkadresse beantwortet. Versuchen Sie es in einigen Sekunden erneut.
task-not-offered = Diese Aufgabe wird hier nicht angeboten.
task-changed = Ein Administrator hat die Einstellungen dieser Aufgabe geändert, während Sie dabei waren. Dieser Schritt wurde nicht ausgeführt.
task-ended = Diese Aufgabe ist beendet: Sie wurde abgebrochen, oder in diesem Browser wurde eine andere Seite dieses Dienstes geöffnet. Was vorher erledigt wurde, bleibt bestehen.
task-revoked = Diese Aufgabe ist beendet, weil sich Ihr Kennwort, Ihre Methoden oder Ihr Konto seit ihrem Beginn geändert haben.
task-account-disabled = Ihr Konto ist deaktiviert. Deshalb kann diese Aufgabe nicht fortgesetzt werden. Wenden Sie sich an den Helpdesk.
task-left-alone = Sie haben einige Minuten lang nicht weitergemacht. Zum Schutz Ihres Kontos ist diese Aufgabe deshalb beendet. Was vorher erledigt wurde, bleibt bestehen.
task-replaced = Sie haben in einem anderen Tab oder Fenster dieses Browsers eine andere Aufgabe begonnen, und es geht nur eine zur selben Zeit. Was Sie hier eingegeben haben, wurde nicht gespeichert. Machen Sie dort weiter. Wenn Sie hier von vorn beginnen, endet die andere Aufgabe.
step-not-done = Dieser Schritt konnte im Moment nicht ausgeführt werden. Was Sie in den Schritten davor getan haben, bleibt bestehen.
step-not-done-after-password = Ihr Kennwort ist geändert. Dieser Schritt konnte im Moment nicht ausgeführt werden. Was Sie in den Schritten davor getan haben, bleibt bestehen.
profile-changed = Ihre Sicherheitsfragen wurden zur selben Zeit an anderer Stelle geändert, daher wurde diese Änderung nicht gespeichert.
questions-first = Ihre Sicherheitsfragen gelten zurzeit nicht, daher können Sie keine private Adresse hinterlegen. Wählen Sie zuerst neue Fragen.
attempt-unsure = Wir konnten nicht sicherstellen, dass Ihr Versuch verzeichnet wurde, daher wurde er nicht geprüft. Er kann als ein Versuch zählen.
task-standing-changed = Die Gruppen oder Regeln Ihres Kontos haben sich seit Beginn dieser Aufgabe geändert. Beginnen Sie die Aufgabe von vorn.
passcode-only-at-sign-in = Ihr Passcode gilt nur bei der Anmeldung für Administration und Helpdesk, nach Ihrem Kennwort. Er ist jetzt verbraucht. Bitten Sie die Administration um einen neuen.
passcode-not-for-staff = Ihr Konto hat besondere Rechte. Deshalb gilt ein Passcode des Helpdesks für Sie nicht. Bitten Sie die Administration um einen.
password-is-managed = Das Kennwort dieses Kontos kann nur die Administration oder der Helpdesk setzen. Es wurde nichts geändert.
ticket-unsure = Wir konnten nicht sicherstellen, dass dieser Schritt verzeichnet wurde, daher wurde er nicht ausgeführt. Warten Sie zwei Minuten, bevor Sie es erneut versuchen.
happened-no-quorum = Der Dienst kann im Moment keine Änderungen bestätigen, weil die meisten seiner Server nicht erreichbar sind.
happened-no-voter = Der Dienst ist im Moment nicht erreichbar.
happened-busy = Im Moment verwenden zu viele Personen den Dienst.
happened-unknown-outcome = Ihre Anfrage wurde gesendet, aber es kam keine Antwort. Wir wissen nicht, ob sie wirksam geworden ist.
happened-locked = Dieser Dienst ist für diesen Benutzer eine Weile gesperrt: Es gab zu viele Versuche, oder ein Administrator hat ihn gesperrt.
happened-too-many-requests = Von Ihrer Netzwerkadresse kamen zu viele Versuche.
happened-ticket-used = Dieser Schritt wurde schon ausgeführt, oder eine andere Änderung für denselben Benutzer ist im Gange. Er wurde nicht noch einmal ausgeführt.
happened-not-found = Eine solche Seite gibt es hier nicht.
happened-bad-input = Die Anfrage ist nicht verständlich.
happened-too-large = Sie haben mehr gesendet, als diese Seite annimmt.
happened-unauthenticated = Sie sind nicht angemeldet.
happened-forbidden = Das ist Ihnen nicht erlaubt.
happened-csrf = Dieses Formular gilt nicht mehr, daher wurde nichts ausgeführt. Vielleicht war es zu lange offen, oder Ihr Browser nimmt keine Cookies an.
happened-session-expired = Ihre Zeit für diese Aufgabe ist abgelaufen, oder die Aufgabe wurde nicht in diesem Browser begonnen.
happened-directory-unreachable = Das Verzeichnis Ihrer Organisation ist im Moment nicht erreichbar.
happened-directory-read-only = Das Verzeichnis Ihrer Organisation nimmt zurzeit keine Änderungen an.
happened-directory-refused = Das Verzeichnis Ihrer Organisation hat die Anfrage abgelehnt.
happened-foreign-value = Ihre Sicherheitsfragen können nicht gespeichert werden, weil ein anderes Programm ihren Platz im Verzeichnis verwendet. Es wurde nichts geändert.
happened-realm-full = Der Speicher dieses Dienstes ist voll, deshalb wurde nichts gespeichert.
happened-no-breach-list = Neue Kennwörter können im Moment nicht geprüft werden, deshalb kann keines gesetzt werden.
happened-internal = Bei uns ist etwas fehlgeschlagen.
happened-own-failed = Diesen Schritt hat Ihre Organisation selbst erstellt, und er konnte nicht ausgeführt werden.
remedy-no-quorum = Warten Sie einen Moment und versuchen Sie es erneut. Bleibt es so, oder ist es dringend, rufen Sie den Helpdesk an und nennen Sie den Code unten.
remedy-unknown-outcome = Prüfen Sie, ob es wirksam geworden ist, bevor Sie es erneut versuchen. Sind Sie nicht sicher, fragen Sie den Helpdesk und nennen Sie den Code und die Nummer der Anfrage unten.
remedy-ticket-used = Beginnen Sie auf der ersten Seite von vorn.
remedy-not-found = Gehen Sie zur Startseite und wählen Sie, was Sie tun möchten.
remedy-bad-input = Gehen Sie zurück, laden Sie die Seite neu und füllen Sie das Formular aus.
remedy-too-large = Gehen Sie zurück und senden Sie weniger: einen kürzeren Text oder eine kleinere Datei.
remedy-csrf = Laden Sie die Seite neu und wiederholen Sie den Schritt. Cookies müssen für diese Seite erlaubt sein.
remedy-directory-unreachable = Versuchen Sie es in einigen Minuten erneut. Bleibt es so, nennen Sie dem Helpdesk den Code und die Nummer der Anfrage unten.
remedy-directory-refused = Fragen Sie den Helpdesk und nennen Sie den Code und die Nummer der Anfrage unten.
remedy-locked = Warten Sie, bis die Sperre endet, oder fragen Sie den Helpdesk.
remedy-too-many-requests = Warten Sie einige Minuten.
remedy-session-expired = Beginnen Sie auf der ersten Seite von vorn.
remedy-unauthenticated = Melden Sie sich an.
remedy-forbidden = Bitten Sie einen Administrator um die nötigen Rechte.
remedy-staff = Versuchen Sie es in einigen Minuten erneut. Bleibt es so, nennen Sie einem Administrator den Code und die Nummer der Anfrage unten.
remedy-staff-permanent = Ein neuer Versuch hilft nicht. Zuerst muss das Konto oder seine Kennwortrichtlinie geändert werden.
remedy-staff-unknown = Prüfen Sie, ob es wirksam geworden ist, bevor Sie es erneut versuchen.
remedy-staff-locked = Warten Sie, bis die Sperre endet.
remedy-staff-no-profile = Der Benutzer muss sich zuerst registrieren. Hat er einen Passcode, kann er sich damit registrieren.
lock-ends = Die Sperre endet in { $span }, um { $at }.
method-locked = Diese Methode ist hier nach zu vielen falschen Versuchen gesperrt. Andere Methoden können noch funktionieren, etwa ein Passkey oder ein Wiederherstellungscode. { $ends }
method-off = Diese Methode ist nach zu vielen falschen Versuchen abgeschaltet. Nutzen Sie eine andere Methode oder einen Browser, in dem Sie sie schon verwendet haben, oder bitten Sie um einen Passcode.
span-minutes = { $count ->
    [one] einer Minute
   *[other] { $count } Minuten
}
span-hours = { $count ->
    [one] einer Stunde
   *[other] { $count } Stunden
}
bad-method = Eine solche Anfrage nimmt diese Seite nicht an.
bad-not-a-form = Die Anfrage ist kein Formular.
bad-broken-off = Die Anfrage brach ab.
bad-escape = Das Formular ist fehlerhaft: ein % ohne zwei Ziffern.
bad-utf8 = Das Formular enthält Text, der kein gültiges UTF-8 ist.

## Der Helpdesk

caller-not-verified = Diese Antworten bestätigen die anrufende Person nicht. Sie zählen, als hätte der Benutzer sie eingegeben.
no-password-can-be-made = Es ließ sich kein Kennwort erzeugen, das die Regeln für diesen Benutzer erfüllt. Geben Sie eines ein.
sign-in = Anmelden
sign-in-lead = Verwenden Sie Ihr Konto im Verzeichnis. Ihre Gruppen entscheiden, ob Sie hier arbeiten dürfen.
sign-out = Abmelden
find-user = Benutzer suchen
find-label = Name, Mailadresse, Telefon oder Abteilung
find-hint = Ein Teil genügt. Ein ganzer Anmeldename oder eine ganze Mailadresse öffnet den Benutzer sofort.
find-invalid = Geben Sie mindestens zwei Buchstaben oder Ziffern und höchstens 100 Zeichen ein.
find-nobody = Kein Benutzer, dem Sie helfen dürfen, wurde gefunden.
find-count = Gefundene Benutzer: { $count }
find-more = Es passen noch mehr Konten. Geben Sie mehr ein, etwa Vor- und Nachnamen.
find-untold = Wenn der Benutzer fehlt, geben Sie mehr ein, etwa Vor- und Nachnamen.
find-unfinished = Das Verzeichnis hat zu lange gebraucht, daher können Benutzer fehlen. Der Anfang eines Namens wird schneller gefunden.
find-unreachable = Eine Domäne ist nicht erreichbar, daher fehlen ihre Benutzer.
find-further = Auch innerhalb von Namen, Abteilungen und Nummern suchen
find-in-directory = Auch neue und umbenannte Benutzer suchen (langsamer)
# As in English
fact-name = Name
fact-department = Abteilung
fact-mail = Mailadresse
own-address = Link zu dieser Seite
find = Suchen
not-served = Kein Benutzer, dem Sie helfen dürfen, hat diesen Namen.
several = Mehr als ein Benutzer hat diesen Namen. Verwenden Sie DOMÄNE\Name oder den User Principal Name.
not-there = Diesen Benutzer gibt es nicht, oder Sie dürfen ihm nicht helfen.
form-not-whole = Das Formular ist unvollständig. Suchen Sie den Benutzer noch einmal.
new-password-made = Das neue Kennwort
new-password-once = Es wird nur jetzt angezeigt: Lesen Sie es dem Benutzer vor, wenn Sie sicher sind, wer es ist. Die Bindestriche gehören dazu.
passcode-made = Der Passcode
passcode-once = Er gilt einmal, bis { $until }, unter „Ich habe einen Passcode“. Er wird nur jetzt angezeigt: Lesen Sie ihn dem Benutzer vor, wenn Sie sicher sind, wer es ist.
caller-verified-until = Sie haben die anrufende Person bestätigt. Das gilt bis { $until }.
caller-verified = Die anrufende Person ist bestätigt.
verify-title = Die anrufende Person bestätigen
verify-cannot = Die Richtlinie „{ $policy }“ verlangt, dass der Helpdesk anrufende Personen bestätigt, aber dieser Benutzer hat dafür nicht genug registriert. Bis dahin können Sie ihm hier nicht helfen.
verify-locked = Dieser Benutzer ist gesperrt. Sie können niemanden mit einer Methode als diesen Benutzer bestätigen, bis die Sperre endet.
verify-lead = Lesen Sie der anrufenden Person jede Frage vor und geben Sie ein, was sie sagt. Eine falsche Antwort zählt, als hätte der Benutzer sie eingegeben. Groß- und Kleinschreibung und zusätzliche Leerzeichen spielen keine Rolle.
verify = Bestätigen
verify-see = Sie werden die Fragen mit den Antworten sehen und vergleichen, was die anrufende Person sagt. Das Audit verzeichnet, dass Sie sie gesehen haben. Das zählt als Versuch, bis die anrufende Person bestätigt ist.
show-answers = Antworten anzeigen
verify-characters = Fragen Sie die anrufende Person nach diesen Zeichen und geben Sie sie ohne Leerzeichen ein. Leerzeichen der Antwort zählen nicht mit. Eine falsche Antwort zählt, als hätte der Benutzer sie eingegeben. Großschreibung spielt keine Rolle.
verify-one-character = Zeichen { $number } der Antwort auf: { $question }
verify-these-characters = Zeichen { $numbers } und { $last } der Antwort auf: { $question }
verify-compare = Fragen Sie die anrufende Person. Lesen Sie keine Antwort vor und sagen Sie nichts darüber, wie nah ihre war.
caller-knows = Die anrufende Person kennt die Antworten
caller-does-not = Sie kennt sie nicht
verify-nothing = Es gibt nichts zu bestätigen. Suchen Sie den Benutzer noch einmal.
verify-first = Prüfen Sie zuerst den Anrufer.
policy-forbids = Die Richtlinie dieses Benutzers erlaubt dem Helpdesk das nicht.
protected-not-helped = Dies ist ein geschütztes Konto, etwa das eines Domänenadministrators, daher können Sie das hier nicht für dieses Konto tun. Wenden Sie sich an die Administration.
staff-not-helped = Dieser Benutzer ist in einer Gruppe der Administration oder des Helpdesks, daher können Sie das hier nicht für ihn tun.
standing-unknown = Im Verzeichnis fehlt eine Gruppe von Administratoren, daher ist unbekannt, wer besondere Rechte hat. Dies ist erst möglich, wenn die Administration das behoben hat.
workflows = Abläufe
workflow-open = Öffnen
workflow-order = Diese Aufgaben laufen in dieser Reihenfolge. Der Ablauf endet bei der ersten, die misslingt:
workflow-run = Alle Aufgaben ausführen
workflow-done = Der Ablauf ist erledigt
workflow-stopped = Der Ablauf wurde angehalten. Was vorher getan wurde, bleibt bestehen.
workflow-nothing = Hier war nichts zu tun.
workflow-not-begun = Nicht begonnen.
workflow-first-unknown = Die erste Prüfung hat nicht geantwortet, daher ist ihr Ergebnis nicht bekannt. Keine Aufgabe wurde begonnen.
self-service = Self-Service
fact-questions = Sicherheitsfragen
fact-lock = Self-Service-Sperre
# As in English
fact-passcode = Passcode
fact-policy = Richtlinie
fact-policy-group = Zugewiesen über Gruppe
fact-policy-ou = Zugewiesen über OU
fact-logon-name = Anmeldename
fact-status = Zustand
fact-object = Objekt
locked-for = Noch gesperrt, Ende in { $span }
lock-imposed = Ein Administrator hat den Self-Service für diesen Benutzer gesperrt, vielleicht nach einem Sicherheitsvorfall. Andere könnten die Antworten kennen. Fragen Sie die Administratoren, bevor Sie die Sperre aufheben.
locked-until = bis { $at }
not-locked = Nicht gesperrt
locked-in-part = Für das Kennwort oder in einem Browser gesperrt
fact-methods-off = Abgeschaltet
methods-off-remedy = Es gab zu viele falsche Versuche in Folge. Mit einem Passcode wird es wieder eingeschaltet.
off-email-code = Code per Mail
off-radius = RADIUS-Token
off-provider = Telefon oder Push-Benachrichtigung
attempts-count = { $count ->
    [one] 1 Versuch gezählt
   *[other] { $count } Versuche gezählt
}
passcode-assigned = Zugeteilt, gültig bis { $until }
lift-lock = Self-Service entsperren
no-lock = Der Self-Service war für diesen Benutzer nicht gesperrt.
lock-lifted = Der Self-Service ist entsperrt. Der Benutzer kann es wieder versuchen.
is-staff = Dieser Benutzer ist in einer Gruppe der Administration oder des Helpdesks, daher können Sie hier sonst nichts für ihn tun.
own-account = Das ist Ihr eigenes Konto. Wenden Sie sich an eine andere Person im Helpdesk oder an die Administration.
verdict-can = Kann das Passwort zurücksetzen
verdict-can-with = Kann zurücksetzen mit: { $methods }
list-of = { $list }, { $next }
with-questions = Sicherheitsfragen
with-email-code = Code per Mail
with-app = Authenticator-App
with-passkey = Passkey
with-recovery-code = Wiederherstellungscode
verdict-no-policy = Kann nicht zurücksetzen: Für diesen Benutzer gilt keine Richtlinie
verdict-not-offered = Kann nicht zurücksetzen: Die Richtlinie bietet es nicht an
verdict-disabled = Kann nicht zurücksetzen: Das Konto ist deaktiviert
verdict-password-managed = Kann nicht zurücksetzen: Das Konto hat „Benutzer kann Kennwort nicht ändern“
verdict-staff = Kann nicht zurücksetzen: Administratoren, Helpdesk und geschützte Konten können keine Richtlinie mit eigenen Administratoren nutzen
verdict-no-notification = Kann nicht zurücksetzen: Die Richtlinie verlangt eine Mail darüber, und es kann keine gesendet werden
verdict-locked = Kann nicht zurücksetzen: Der Self-Service ist gesperrt
verdict-not-registered = Nicht für den Self-Service registriert
verdict-inside-only = { $verdict } (nur im Netzwerk der Organisation)
verdict-registration-ended = Kann nicht zurücksetzen: Die Registrierungsfrist ist abgelaufen, und der Benutzer braucht einen Passcode
verdict-needs-passcode = Kann nicht zurücksetzen: Der Benutzer hat seine Methoden verloren und braucht einen Passcode, um sich erneut zu registrieren
verdict-unreadable = Kann nicht zurücksetzen: Das Profil im Verzeichnis ist nicht lesbar
verdict-too-few = Kann nicht zurücksetzen: Die registrierten Methoden reichen für diese Richtlinie nicht aus
passcode-fits = Mit einem Passcode kann sich der Benutzer registrieren und wieder an sein Konto kommen.
fact-password-set = Passwort zuletzt gesetzt
fact-password-expired = Kennwort abgelaufen
fact-password-expires = Passwort läuft ab
password-never-expires = Nie
tasks-not-allowed = Für diesen Benutzer nicht verfügbar
only-in-workflow = Verwenden Sie einen der Abläufe unten.
enforce-update-ask = Der Benutzer muss beim nächsten Zurücksetzen neue Fragen wählen. Das lässt sich nicht rückgängig machen.
enforce-update-yes = Ja, verlangen
lost-method-ask = Das lässt sich nicht rückgängig machen.
lost-method-yes = Ja, entfernen
passcode-characters = Länge des Passcodes
passcode-hours = Gültig (Stunden)
assign-passcode = Passcode zuteilen
withdraw-passcode = Passcode zurückziehen
passcode-sent = Der Passcode ist auf dem Weg an { $to }. Er gilt von { $from } bis { $until }.
passcode-delayed = Vergeben, gültig von { $from } bis { $until }
passcode-starts = Dieser Passcode gilt ab { $from }.
passcode-not-yet = Dieser Passcode gilt ab { $from }. Geben Sie ihn dann erneut ein.
passcode-no-address = Die Richtlinie sendet Passcodes per E‑Mail, aber dieser Benutzer hat keine Adresse, die sich nicht mit dem Kennwort allein ändern lässt. Bitten Sie einen Administrator um einen Passcode.
passcode-withdrawn = Der Passcode ist zurückgezogen.
passcode-none = Der Benutzer hat keinen unbenutzten Passcode. Der Verlauf zeigt, ob er verwendet wurde.
passcode-ended-too = { $done } Der Passcode des Benutzers gilt nicht mehr.
no-passcode-task = Keine Aufgabe in der Richtlinie dieses Benutzers nimmt einen Passcode an.
number-between = { $field }: Verwenden Sie eine Zahl von { $least } bis { $most }.
enforce-update = Neue Sicherheitsfragen verlangen
update-enforced = Der Benutzer muss neue Sicherheitsfragen wählen, wenn er ein vergessenes Kennwort zurücksetzt.
account = Konto
account-fine = Konto ist aktiv
account-locked = Von der Domäne gesperrt
account-disabled = Deaktiviert
account-expired = Abgelaufen oder noch nicht gültig
account-must-change = Kennwort muss geändert werden
unlock-account = Konto entsperren
account-unlocked = Das Konto ist entsperrt.
account-was-not-locked = Das Konto war nicht gesperrt. Kann sich der Benutzer nicht anmelden, hat das einen anderen Grund, etwa ein vergessenes Kennwort.
enable-account = Konto aktivieren
disabled-by-filter = Ein Attribut im Verzeichnis deaktiviert dieses Konto. Es kann nur dort aktiviert werden.
account-enabled = Das Konto ist aktiviert.
force-change = Kennwortänderung bei der nächsten Anmeldung verlangen
change-forced = Der Benutzer muss das Kennwort bei der nächsten Anmeldung ändern.
account-still-barred = Der Benutzer kann sich weiterhin nicht anmelden: { $reasons }.
change-not-enforced = Das Verzeichnis verlangt keine Änderung dieses Kennworts. Seine Kennwortrichtlinie oder die Kontoeinstellungen verhindern das.
change-not-marked = Das Verzeichnis verlangt keine Änderung dieses Kennworts. Bitten Sie den Benutzer, das Kennwort zu ändern.
change-never-demanded = Die Domäne verlangt keine Änderung dieses Kennworts: Es läuft nie ab, oder das Konto braucht eine Smartcard. Es wurde nichts geändert.
change-not-possible = Für dieses Konto gilt „Benutzer kann Kennwort nicht ändern“. Eine erzwungene Änderung würde den Benutzer aussperren. Es wurde nichts geändert.
not-registered = Nicht registriert
not-registered-foreign = Nicht registriert: Das Profilattribut enthält andere Daten
not-registered-rewritten = Nicht registriert: Das gespeicherte Profil wurde außerhalb dieses Dienstes ersetzt
registered = Registriert
registered-outdated = Registriert, muss beim nächsten Zurücksetzen des Kennworts neue Fragen wählen
registered-not-enough = Registriert, erfüllt aber die Richtlinie nicht mehr
registered-too-few = Kein Zurücksetzen möglich: Der Benutzer hat die dafür nötigen Methoden nicht registriert
user-not-registered = Dieser Benutzer ist nicht registriert.
reset-title = Kennwort zurücksetzen
reset-made = Ein Kennwort erzeugen und einmal anzeigen
reset-typed = Dieses Kennwort verwenden
reset-typed-and-generated = Sie haben ein Passwort eingegeben, aber das Erzeugen gewählt. Es wurde nichts geändert. Geben Sie es erneut ein, oder wählen Sie das Erzeugen und lassen Sie das Feld leer.
reset-must-change = Der Benutzer muss es bei der nächsten Anmeldung ändern.
reset-may-change = Der Benutzer muss es bei der nächsten Anmeldung ändern
set-the-new-password = Das neue Kennwort setzen
reset-done = Das neue Kennwort ist gesetzt.
reset-done-must-change = Das neue Kennwort ist gesetzt. Der Benutzer muss es bei der nächsten Anmeldung ändern.
reset-done-cannot-change = Das neue Kennwort ist gesetzt. Der Benutzer behält es, weil für dieses Konto „Benutzer kann Kennwort nicht ändern“ gilt.
reset-too-many-guesses = Für diesen Benutzer wurden in der letzten Stunde zu viele eingegebene Kennwörter abgelehnt. Verwenden Sie ein erzeugtes Kennwort.
reset-needs-enabling = Das Konto muss aktiviert werden, bevor es ein neues Kennwort erhalten kann.
reset-unknown = Die Domäne hat nicht geantwortet: Dieses Kennwort kann gesetzt sein oder nicht. Probieren Sie es aus oder setzen Sie ein anderes.
events = Letzte Ereignisse
events-none = Keine.
events-earlier = Frühere Ereignisse anzeigen
events-table = Tabelle
event-who = Von
event-when = Wann
event-what = Ereignis
events-cut = Frühere Ereignisse sind gerade nicht lesbar. Laden Sie die Seite später neu.

## Was geschehen ist, in Sätzen

who-user = Ein Benutzer
who-operator = Ein Helpdesk-Mitarbeiter
who-administrator = Ein Administrator
who-program = Ein Programm
who-service = Der Dienst
who-visitor = Ein Besucher
did-reset = { $who } hat ein neues Kennwort gesetzt
did-change = { $who } hat das Kennwort geändert
did-set-in-system = { $who } hat das neue Kennwort in einem verbundenen System gesetzt
did-force-change = { $who } hat eine Kennwortänderung bei der nächsten Anmeldung verlangt
did-unlock = { $who } hat das Konto entsperrt
did-enable = { $who } hat das Konto aktiviert
did-save-questions = { $who } hat Sicherheitsfragen gespeichert
did-unregister = { $who } hat die Sicherheitsfragen entfernt
did-enforce-update = { $who } hat neue Sicherheitsfragen verlangt
did-change-address = { $who } hat die private Mailadresse geändert
did-run-workflow = { $who } hat einen Ablauf ausgeführt
to-reset = ein neues Kennwort zu setzen
to-change = das Kennwort zu ändern
to-set-in-system = das neue Kennwort in einem verbundenen System zu setzen
to-force-change = eine Kennwortänderung zu verlangen
to-unlock = das Konto zu entsperren
to-enable = das Konto zu aktivieren
to-save-questions = Sicherheitsfragen zu speichern
to-unregister = die Sicherheitsfragen zu entfernen
to-enforce-update = neue Sicherheitsfragen zu verlangen
to-change-address = die private Mailadresse zu ändern
to-run-workflow = einen Ablauf auszuführen
did-begin = { $who } hat begonnen, { $task }
did-fail = { $who } hat vergeblich versucht, { $task }
did-perhaps = { $who } hat versucht, { $task }; der Ausgang ist unbekannt
attempt-right = { $who } hat Antwort, Kennwort oder Code richtig eingegeben
attempt-right-at-desk = Die anrufende Person hat { $who } Antwort oder Code richtig genannt
attempt-wrong = Antwort, Kennwort oder Code falsch
attempt-wrong-used = Antwort, Kennwort oder Code falsch: { $used } von { $all } Versuchen verbraucht
attempt-wrong-left = Antwort, Kennwort oder Code falsch: { $count ->
    [one] noch 1 Versuch
   *[other] noch { $count } Versuche
}
attempt-locks = Nach zu vielen Versuchen gesperrt
attempt-counted = Ein Versuch wurde gezählt
attempt-at-desk = { $what } (im Gespräch mit { $who })
did-lock = { $who } hat den Self-Service gesperrt
did-lift-lock = { $who } hat den Self-Service entsperrt
did-assign-passcode = { $who } hat einen Passcode zugeteilt
did-use-passcode = { $who } hat den Passcode verwendet
did-withdraw-passcode = { $who } hat den Passcode zurückgezogen
did-type-earlier-password = { $who } hat das aktuelle oder ein früheres Kennwort als neues eingegeben
did-ask-for-code = { $who } hat einen Code per Mail angefordert
did-use-code = { $who } hat den Code aus einer Mail verwendet
did-verify = { $who } hat die anrufende Person bestätigt
did-verify-another-way = { $who } hat die anrufende Person auf andere Weise bestätigt
did-see-answers = { $who } hat Antworten auf Sicherheitsfragen gesehen
did-refuse-profile = Die Sicherheitsfragen wurden abgelehnt: Sie wurden außerhalb dieses Dienstes ersetzt
did-choose-notifications = { $who } hat Benachrichtigungen gewählt
did-add-method = { $who } hat eine Methode registriert
did-remove-method = { $who } hat eine Methode entfernt
did-use-method = Identität bestätigt
did-get-response = { $who } hat einen Antwortcode für einen Computer ohne Netz erhalten
did-get-no-response = { $who } hat keinen Antwortcode für einen Computer ohne Netz erhalten
did-send-mail = Eine Mail wurde gesendet
did-queue-mail = Eine Mail wurde zum Senden eingereiht
did-sign-in = { $who } hat sich angemeldet
did-search = { $who } hat nach Benutzern gesucht
did-dry-run = { $who } hat einen Ablauf erprobt, ohne etwas zu ändern
did-ask-service = Ein externer Dienst wurde gefragt
did-miss-service = Ein externer Dienst hat keine brauchbare Antwort gegeben
did-with-detail = { $what } ({ $detail })

## Womit ein neuer Realm beginnt, solange es niemand anders sagt

usual-forgot = Kennwort vergessen
usual-forgot-about = Beantworten Sie Ihre Sicherheitsfragen und wählen Sie ein neues Kennwort.
usual-forgot-by-methods = Bestätigen Sie Ihre Identität und wählen Sie ein neues Kennwort.
usual-unlock = Mein Konto entsperren
usual-unlock-about = Beantworten Sie Ihre Sicherheitsfragen und entsperren Sie Ihr Konto. Ihr Kennwort bleibt.
usual-unlock-by-methods = Bestätigen Sie Ihre Identität und entsperren Sie Ihr Konto. Ihr Kennwort ändert sich nicht.
usual-change = Mein Kennwort ändern
usual-change-about = Ändern Sie ein Kennwort, das Sie noch wissen.
usual-register = Wiederherstellung des Kennworts einrichten
usual-register-about = Wählen Sie Sicherheitsfragen, damit Sie sich später selbst helfen können.
usual-register-by-methods = Legen Sie fest, wie Sie Ihre Identität bestätigen, damit Sie sich später selbst helfen können.
usual-profile = Mein Profil verwalten
usual-profile-about = Ändern Sie Ihre Sicherheitsfragen und Antworten.
usual-profile-by-methods = Ändern Sie, wie Sie Ihre Identität bestätigen.
usual-passcode = Ich habe einen Passcode
usual-passcode-about = Verwenden Sie den Passcode vom Helpdesk und wählen Sie neue Sicherheitsfragen.
usual-passcode-by-methods = Kommen Sie mit dem Passcode vom Helpdesk wieder in Ihr Konto.
usual-notifications = Meine Benachrichtigungen
usual-notifications-about = Wählen Sie, worüber Sie per Mail benachrichtigt werden.
usual-question-school = Wie hieß Ihre erste Schule?
usual-question-town = In welcher Stadt haben sich Ihre Eltern kennengelernt?
usual-question-pet = Wie hieß Ihr erstes Haustier?
usual-question-film = Welchen Film haben Sie als ersten im Kino gesehen?
usual-question-cousin = Wie lautet der zweite Vorname Ihres ältesten Cousins oder Ihrer ältesten Cousine?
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
methods-another-lead = Das war richtig. Diese Aufgabe braucht einen weiteren Nachweis mit einer Ihrer Methoden.
task-inside-only = Diese Aufgabe ist nur im Netzwerk Ihrer Organisation verfügbar. Versuchen Sie es dort erneut oder wenden Sie sich an den Helpdesk.
task-moved-outside = Außerhalb des Netzwerks Ihrer Organisation erfordert diese Aufgabe mehr Methoden. Beginnen Sie sie erneut.
methods-too-few-outside = Sie haben nicht genug Methoden registriert, um dies außerhalb des Netzwerks Ihrer Organisation zu tun. Versuchen Sie es in diesem Netzwerk erneut oder wenden Sie sich an den Helpdesk.
registration-inside-only = Mit Ihrem Kennwort können Sie sich nur im Netzwerk Ihrer Organisation registrieren.
registration-ended = Die Frist für die Registrierung mit Ihrem Kennwort ist abgelaufen.
methods-too-few = Sie haben für diese Aufgabe nicht genug Methoden registriert. Der Helpdesk kann Ihnen helfen.
reset-needs-notification = Dieses Kennwort kann hier nicht zurückgesetzt werden, weil keine Mail darüber gesendet werden kann. Die Administration muss den Mailserver, die Richtlinie und die Mailadresse des Kontos prüfen.
happened-service-failed = Der Dienst hinter dieser Methode antwortet nicht wie erwartet. Versuchen Sie es noch einmal oder verwenden Sie eine andere Methode.
app-title = Geben Sie den Code aus Ihrer App ein
app-lead = Öffnen Sie die Authenticator-App, die Sie registriert haben. Jeder Code gilt einmal.
app-code = Code aus der App
new-app-title = Authenticator-App hinzufügen
new-app-lead = Scannen Sie dieses Bild mit der App oder tippen Sie den Schlüssel dort ein. Geben Sie dann den Code ein, den die App zeigt.
new-app-picture = QR-Code für die App. Auf einem Telefon öffnet er die App.
new-app-key = Schlüssel
new-app-open = In Ihrer App öffnen
new-app-wrong = Dieser Code gehört nicht zum Schlüssel auf dieser Seite. Prüfen Sie den Schlüssel und die Uhrzeit Ihres Telefons.
recovery-code = Wiederherstellungscode
recovery-code-title = Geben Sie einen Wiederherstellungscode ein
recovery-code-lead = Nehmen Sie einen von der Liste, die Sie gedruckt oder gespeichert haben, und streichen Sie ihn. Großbuchstaben, Leerzeichen und Bindestriche spielen keine Rolle.
not-a-recovery-code = Ein Wiederherstellungscode hat { $count } Buchstaben und Ziffern.
wrong-recovery-code = Dieser Wiederherstellungscode ist nicht richtig oder wurde schon verwendet.
recovery-codes-left = Übrige Codes: { $count }
new-codes-title = Bewahren Sie Ihre Wiederherstellungscodes auf
new-codes-lead = Drucken Sie sie aus oder schreiben Sie sie ab, und bewahren Sie sie sicher auf. Sie werden nicht noch einmal gezeigt. Jeder gilt einmal, und sie ersetzen Ihre früheren.
new-codes-kept = Ich habe sie aufbewahrt
passkey-title = Verwenden Sie Ihren Passkey
passkey-lead = Ihr Browser fragt nach Fingerabdruck, Gesicht oder PIN. Der Passkey kann auf diesem Gerät, Ihrem Telefon oder einem Sicherheitsschlüssel liegen.
passkey-use = Passkey verwenden
passkey-none = Ihr Browser hat keinen Passkey geliefert. Versuchen Sie es noch einmal oder verwenden Sie eine andere Methode.
passkey-needs-script = Passkeys brauchen JavaScript.
passkey-wrong = Dieser Passkey wurde für dieses Konto nicht angenommen.
new-passkey-title = Passkey hinzufügen
new-passkey-lead = Wählen Sie einen Ort, den Sie auch erreichen, wenn dieser Computer gesperrt ist, etwa Ihr Telefon oder einen Sicherheitsschlüssel.
new-passkey-create = Passkey erstellen
new-passkey-wrong = Dieser Passkey kann hier nicht verwendet werden. Sein Gerät muss nach Fingerabdruck, Gesicht oder PIN fragen. Versuchen Sie es noch einmal oder mit einem anderen Gerät.
new-passkey-known = Diesen Passkey haben Sie schon registriert.
credentials-all = Alle Authenticator-Apps, Passkeys, Telefonnummern und Wiederherstellungscodes. Ohne andere Methode brauchen Sie einen Passcode vom Helpdesk, um sich erneut zu registrieren.
credential-app = Authenticator-App
# As in English
credential-passkey = Passkey
credential-phone = Telefonnummer
credential-recovery-codes = Wiederherstellungscodes
credential-name = Name (freiwillig)
credential-name-hint = Etwas, woran Sie es später erkennen, etwa „Diensttelefon“.
credential-used = Hinzugefügt: { $added }. Zuletzt verwendet: { $used }.
credential-unused = Hinzugefügt: { $added }. Noch nicht verwendet.
credentials-full = Mehr davon können Sie nicht haben. Entfernen Sie zuerst eines.
methods-own-title = Ihre Methoden
methods-own-lead = Damit weisen Sie sich aus, wenn Sie Ihr Kennwort vergessen haben. Jede Änderung gilt sofort.
methods-check-lead = Prüfen Sie Ihre Methoden, bevor Sie fortfahren. Fügen Sie eine hinzu, wenn Sie keine mehr haben, und entfernen Sie jedes Gerät, das Sie verloren haben.
methods-last = Wenn Sie diese Methode entfernen und keinen Ersatz haben, brauchen Sie einen Passcode, um sich erneut zu registrieren.
methods-none-left = Fügen Sie eine Methode hinzu, bevor Sie diese Seite verlassen. Sonst brauchen Sie einen Passcode, um sich erneut zu registrieren.
methods-confirm = Bestätigen Sie vor einer Änderung, dass Sie es sind
confirm-title = Bestätigen Sie, dass Sie es sind
methods-confirm-other = Wenn Sie nichts davon verwenden können, bitten Sie den Helpdesk um einen Passcode.
confirm-no-way = Sie haben keine Methode, die das bestätigen kann. Bitten Sie den Helpdesk um einen Passcode; Mitarbeitende mit einer Rolle bitten die Administration.
methods-least = Registrieren Sie weitere Arten von Methoden, bevor Sie abschließen. Sie brauchen mindestens { $count }.
methods-add-more = Fügen Sie eine Methode hinzu. Sie haben noch nicht genug, um Ihr Kennwort zurückzusetzen.
methods-questions = Sicherheitsfragen
methods-registered = Registriert
methods-none = Noch nichts
methods-recommended = Auf diesem Gerät empfohlen
methods-about-passkey = Bestätigen Sie mit Fingerabdruck, Gesicht oder PIN auf Ihrem Smartphone oder einem Sicherheitsschlüssel.
methods-about-app = Eine App auf Ihrem Smartphone zeigt einen Code. Verwenden Sie zum Beispiel Microsoft Authenticator oder Google Authenticator.
methods-about-phone = Sie erhalten einen Code per SMS oder Anruf.
methods-about-recovery-codes = Eine Liste zum Ausdrucken, falls Sie Ihr Smartphone verlieren. Jeder Code gilt einmal.
methods-about-private-address = Sie erhalten einen Code in einem Postfach, das Sie ohne Ihr dienstliches Kennwort öffnen können.
methods-about-questions = Sie geben Antworten, die nur Sie kennen.
methods-remove = Entfernen
methods-back = Zurück zu meinen Methoden
methods-done = Fertig
add-passkey = Passkey hinzufügen
add-app = App hinzufügen
add-phone = Nummer hinzufügen
change-phone = Nummer ändern
add-recovery-codes = Neue Codes erstellen
add-private-address = Adresse hinzufügen
change-private-address = Adresse ändern
add-questions = Fragen wählen
done-title-methods = Ihre Methoden sind gespeichert
done-methods = Sie können sie verwenden, wenn Sie Ihr Kennwort vergessen haben.

## RADIUS, Nachrichten und Telefonnummern
radius-lead = Geben Sie Ihren Tokencode ein. Falls Ihr Telefon um eine Bestätigung bittet, bestätigen Sie, während diese Seite wartet.
radius-lead-caller = Fragen Sie die anrufende Person nach ihrem Tokencode. Falls ihr Telefon um eine Bestätigung bittet, bestätigt sie, während diese Seite wartet.
# As in English
radius-passcode = Tokencode
radius-challenge = Der Server braucht eine weitere Angabe.
radius-challenge-caller = Der Server braucht eine weitere Angabe. Lesen Sie dies der anrufenden Person vor.
radius-response = Antwort
radius-wrong = Das wurde nicht angenommen.
radius-too-long = Das ist länger als jeder Tokencode.
radius-over = Diese Frage ist nicht mehr offen. Beginnen Sie noch einmal.
radius-unanswered = Es kam keine Bestätigung rechtzeitig an. Sie können es erneut versuchen.
radius-lead-push = Wir senden eine Anfrage an das Telefon. Bestätigen Sie sie dort.
provider-lead-sms = Wir senden eine SMS an Ihr Telefon.
provider-lead-call = Wir rufen Ihr Telefon an.
provider-lead-push = Wir senden eine Mitteilung an die App auf Ihrem Telefon.
provider-lead-caller = Damit kontaktieren Sie das Telefon der anrufenden Person. Sagen Sie ihr vorher Bescheid.
provider-send-sms = SMS senden
provider-send-call = Jetzt anrufen
provider-send-push = Mitteilung senden
provider-maybe-sent = Falls wir Ihr Telefon erreichen können, kontaktieren wir es jetzt.
provider-sent = Wir kontaktieren jetzt das Telefon.
provider-sent-to = Wir kontaktieren jetzt die Nummer
# As in English
provider-code = Code
provider-code-lead = Geben Sie den Code von Ihrem Telefon oder Token ein.
provider-code-lead-caller = Fragen Sie die anrufende Person nach dem Code von ihrem Telefon oder Token.
provider-not-a-code = Ein Code hat nur Ziffern, und zwar mindestens vier.
provider-approve = Bestätigen Sie die Anfrage auf Ihrem Telefon.
provider-approve-caller = Bitten Sie die anrufende Person, die Anfrage auf ihrem Telefon zu bestätigen.
provider-number = Bestätigen Sie nur, wenn Ihr Telefon diese Zahl zeigt
provider-number-caller = Lesen Sie der anrufenden Person diese Zahl vor. Sie bestätigt nur, wenn ihr Telefon dieselbe zeigt
provider-waiting = Wir warten auf die Bestätigung …
provider-refused = Die Anfrage wurde abgelehnt. Sie können eine weitere senden.
provider-expired = Die Zeit ist abgelaufen. Senden Sie eine weitere Anfrage.
provider-unreachable = Für diese Methode haben wir keine brauchbare Nummer und kein Konto. Verwenden Sie eine andere Methode.
provider-message-code = { $code } ist Ihr Code für { $organisation }. Verwenden Sie ihn nur, wenn Sie ihn angefordert haben.
provider-message-call = Ihr Code lautet { $code }.
provider-message-approve = { $organisation } bittet Sie zu bestätigen, dass Sie es sind. Bestätigen Sie nur, wenn Sie das angefordert haben.
new-phone-title = Eine Telefonnummer hinterlegen
new-phone-lead = Wir kontaktieren diese Nummer jetzt, um zu bestätigen, dass sie Ihnen gehört. Sie ersetzt die bisher hinterlegte.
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
identity-other-site = Der Identitätsanbieter kann Sie nicht zu dieser Adresse zurückschicken. Beginnen Sie neu unter { $site }.
identity-stale = Diese Antwort des Identitätsanbieters ist zu alt oder gehört zu einer anderen Anmeldung. Melden Sie sich dort noch einmal an.
identity-declined = Der Identitätsanbieter hat Sie nicht angemeldet. Versuchen Sie es noch einmal oder wählen Sie einen anderen Weg.
identity-away = Der Identitätsanbieter antwortet nicht wie erwartet. Versuchen Sie es später noch einmal oder wählen Sie einen anderen Weg.
identity-clocks = Die Antwort des Identitätsanbieters ist abgelaufen, oder die Uhren des Anbieters und dieser Website weichen voneinander ab. Bitten Sie die Administration, die Uhren zu vergleichen.
identity-not-fresh = Der Identitätsanbieter hat eine frühere Anmeldung verwendet. Melden Sie sich dort ab und versuchen Sie es noch einmal.
identity-unusable = Diese Website kann die Antwort des Identitätsanbieters nicht annehmen. Die Administration findet die Ursache im Audit.
identity-weak = Ihre Anmeldung beim Identitätsanbieter war nicht stark genug. Melden Sie sich dort mit Ihrem zweiten Faktor an.
signed-out = Sie sind abgemeldet
signed-out-lead = Bei { $issuer } sind Sie noch angemeldet. Bis Sie sich dort abmelden, kann sich jeder an diesem Browser hier in Ihrem Namen anmelden.
sign-out-at = Bei { $issuer } abmelden
identity-of-another = Die Identität, mit der Sie sich angemeldet haben, gehört nicht zu diesem Benutzernamen.

## Die Anmeldung des Personals
sign-in-with = Mit { $issuer } anmelden
sign-in-kerberos = Mit meiner Windows-Anmeldung anmelden
sign-in-passkey = Stattdessen einen Passkey verwenden
sign-in-again = Dieser Bereich verlangt eine frische Anmeldung. Melden Sie sich erneut an, dann kehren Sie dorthin zurück.
sign-in-stale = Es wurde nichts geändert, weil dafür eine frische Anmeldung nötig ist. Melden Sie sich erneut an und wiederholen Sie die Änderung.
not-set-up = Dieser Dienst ist noch nicht eingerichtet. Deshalb kann sich niemand anmelden.
not-set-up-remedy = Öffnen Sie den einmaligen Link, den „passquorum init“ ausgegeben hat. Auf dem Rechner eines Knotens gibt „passquorum access link“ einen weiteren aus.
sign-in-emergency-only = Ein Kennwort gilt hier nur für die Notfallkonten.
sign-in-no-role = Ihr Konto darf diese Website nicht verwenden. Bitten Sie die Administration um eine Rolle.
sign-in-no-factor = Ihre Rolle verlangt einen zweiten Faktor, und Sie haben keinen registriert. Öffnen Sie den Self-Service, wählen Sie die Aufgabe zum Registrieren Ihrer Methoden und fügen Sie einen hinzu. Melden Sie sich dann erneut an.
sign-in-expired = Diese Anmeldung ist abgelaufen. Melden Sie sich erneut an.
sign-in-second-factor = Ihre Rolle verlangt einen zweiten Faktor.
sign-in-passcode-lead = Um einen zu registrieren, geben Sie den Passcode ein, den Sie von der Administration erhalten haben. Auf einem Server erzeugt auch „passquorum methods passcode“ einen.
sign-in-have-passcode = Ich habe einen Passcode
sign-in-passcode-hint = Nur wenn Ihr Kennwort oder ein Faktor gesperrt oder abgeschaltet ist. Er kommt von einem Administrator und gilt einmal.
sign-in-other-factors = Andere Wege
sign-in-enrol = Einen neuen Faktor registrieren
sign-in-no-ticket = Ihr Browser hat kein Kerberos-Ticket gesendet. Er braucht eine Anmeldung in der Domäne und muss dieser Website vertrauen. Wählen Sie einen anderen Weg oder fragen Sie die Administration.
sign-in-ticket-refused = Das Kerberos-Ticket Ihres Browsers wurde abgelehnt. Wählen Sie einen anderen Weg. Die Administration findet die Ursache im Audit.

## Faktoren am Helpdesk
caller-methods-title = Die anrufende Person mit einer Methode bestätigen
caller-methods = Lesen Sie der anrufenden Person diese Möglichkeiten vor und wählen Sie die, die sie jetzt verwenden kann.
caller-method-lead = Der folgende Text richtet sich an die anrufende Person. Lesen Sie ihn vor und geben Sie ein, was sie sagt. Ein falscher Code zählt, als hätte der Benutzer ihn eingegeben.
call-title = Anruf beim Helpdesk bestätigen
call-lead = Fahren Sie nur fort, wenn Sie den Helpdesk selbst angerufen haben.
call-number = Bestätigungsnummer
call-wrong = Der Benutzername oder die Nummer ist falsch, oder die Nummer ist abgelaufen. Prüfen Sie beides, oder bitten Sie den Helpdesk um eine neue Nummer.
call-ended = Diese Bestätigung gilt nicht mehr. Beginnen Sie mit einer neuen Nummer von vorn.
call-allows = Wenn Sie bestätigen, darf { $operator } vom Helpdesk Folgendes für Ihr Konto tun:
call-confirm = Anruf bestätigen
call-decline = Ich habe nicht angerufen
call-declined = Sie haben nichts erlaubt. Teilen Sie Ihrem Helpdesk mit, wer Ihnen die Nummer gegeben hat.
call-wait = Sie haben den Anruf bestätigt. Lassen Sie diese Seite geöffnet, bis der Helpdesk fertig ist.
call-passcode = Notieren Sie diesen Passcode. Nennen Sie ihn niemandem, auch nicht dem Helpdesk.
call-start = Nummer für die anrufende Person erstellen
call-read = Bitten Sie die anrufende Person, im Self-Service „{ $task }“ zu wählen und diese Nummer einzugeben. Danach geht es hier automatisch weiter.
call-in-browser = Mit einer Nummer kann die anrufende Person nur im eigenen Browser ein Kennwort wählen oder einen Passcode sehen.
call-impostor = Der Benutzer hat verneint, den Helpdesk angerufen zu haben ({ $at }). Der Anrufer könnte ein Betrüger sein.
wait-no-script = Diese Seite aktualisiert sich nicht von selbst. Wählen Sie „{ $button }“, um erneut zu prüfen.
call-allow-password = Den Anrufer ein Kennwort wählen lassen
call-granted-passcode = { $validity }. Die anrufende Person kann jetzt in ihrem Browser fortfahren.
call-granted = Die anrufende Person kann jetzt in ihrem Browser fortfahren.
did-create-number = { $who } hat eine Nummer für die anrufende Person erstellt
did-decline-call = Der Benutzer hat verneint, den Helpdesk angerufen zu haben
did-grant-to-caller = { $who } hat die anrufende Person in ihrem Browser fortfahren lassen
caller-method-back = Zurück zum Benutzer
caller-method-not-offered = Diese Methode kann die anrufende Person nicht bestätigen. Suchen Sie den Benutzer noch einmal und wählen Sie eine der angebotenen.
verify-nothing-registered = Dieser Benutzer hat nichts registriert, was eine anrufende Person bestätigt. Bestätigen Sie sie auf anderem Weg.
verify-what-now = Wenn die anrufende Person ihr Kennwort kennt, bitten Sie sie, sich im Self-Service zu registrieren. Wenn nicht, geben Sie den Anruf an die Administration weiter, die das Kennwort in der Domäne zurücksetzen kann.
another-way-title = Die anrufende Person auf anderem Weg bestätigen
another-way-lead = Folgen Sie den Regeln Ihrer Organisation, etwa mit einem Rückruf an eine bekannte Nummer oder einem Blick auf den Ausweis. Das Audit verzeichnet, was Sie schreiben, mit Ihrem Namen.
approvals = Genehmigungen
approval-tasks = Aufgaben, die eine zweite Person genehmigen muss
approval-ask = Genehmigung anfordern
approval-choose = Wählen Sie mindestens eine Aufgabe.
approval-waiting = Die Anfrage wartet bis { $until } auf eine zweite Person.
approval-check = Erneut prüfen
approval-withdraw = Anfrage zurückziehen
approval-withdrawn = Die Genehmigungsanfrage ist zurückgezogen.
approval-granted = Die Anfrage wurde genehmigt.
approval-denied = Die Anfrage wurde abgelehnt.
approval-not-covered = Die Genehmigung gilt nicht oder nicht mehr für diese Aufgabe. Ziehen Sie die Anfrage zurück und stellen Sie eine neue.
approval-no-manager = Das Verzeichnis nennt keine Führungskraft, die genehmigen kann. Geben Sie den Anruf an einen Administrator weiter.
approval-barred = Sie können nicht genehmigen: Der Helpdesk hat Ihr Konto kürzlich geändert, oder Sie haben einer Änderung widersprochen. Eine andere Person muss entscheiden.
approval-own = Dies ist Ihre eigene Anfrage. Jemand anderes muss entscheiden.
approval-none = Für Sie liegt keine Anfrage vor.
approval-not-open = Diese Anfrage ist nicht mehr offen. Der Helpdesk kann eine neue stellen.
approval-summary = { $operator } möchte diese Aufgaben für { $user } ausführen:
approval-reason = Begründung:
approval-warning = Genehmigen Sie nur, wenn Sie selbst geprüft haben, dass diese Person um Hilfe gebeten hat.
approval-approve = Genehmigen
approval-deny = Ablehnen
who-manager = Führungskraft
did-request-approval = { $who } hat eine Genehmigung angefordert
did-approve = { $who } hat die Anfrage genehmigt
did-deny = { $who } hat die Anfrage abgelehnt
did-use-approval = { $who } hat die Genehmigung verwendet
another-way-reason = Wie haben Sie die anrufende Person bestätigt, und warum so?
another-way = Ich habe die anrufende Person bestätigt
reason-length = Schreiben Sie zwischen { $least } und { $most } Zeichen.
user-methods = Methoden
registered-other-methods = Keine; mit anderen Methoden registriert
lost-method = Eine Methode entfernen
lost-method-choose = Wählen Sie die Methode, die entfernt werden soll.
lost-method-removed = Die Methode ist entfernt.
lost-method-last = Dies ist die letzte Methode. Ohne Ersatz braucht der Benutzer einen Passcode, um sich erneut zu registrieren.
lost-method-removed-last = Die Methode ist entfernt. Es war die letzte: Ohne Ersatz braucht der Benutzer einen Passcode, um sich erneut zu registrieren.
lost-method-gone = Der Benutzer hat diese Methode nicht mehr.

## Offline reset

offline-task = Zurücksetzen für einen Computer ohne Firmennetz
offline-task-about = Ihr Computer zeigt bei der Anmeldung einen Anfragecode. Setzen Sie ein neues Kennwort, und Sie erhalten den Antwortcode.
offline-legend = Was Ihr Computer anzeigt
offline-computer = Name des Computers
offline-challenge = Anfragecode
offline-challenge-optional = Lassen Sie das Feld leer, um das Kennwort ohne Antwortcode für den Computer zu setzen.
offline-name-invalid = Geben Sie den Namen so ein, wie der Computer ihn anzeigt.
offline-challenge-length = Geben Sie die 10 Buchstaben und Ziffern des Anfragecodes ein.
offline-challenge-mistyped = Der Anfragecode enthält einen Tippfehler. Vergleichen Sie ihn mit dem Bildschirm des Computers.
offline-not-for-you = Für Ihr Konto ist das Zurücksetzen ohne Firmennetz nicht verfügbar. Ihr Computer nimmt das neue Kennwort erst an, wenn er das Firmennetz erreicht.
offline-account-closed = Das Konto ist deaktiviert oder abgelaufen. Deshalb gibt es dafür keinen Antwortcode.
offline-not-allowed = Kein Computer mit diesem Namen darf Kennwörter ohne Firmennetz zurücksetzen. Prüfen Sie den Namen.
offline-not-enrolled = Dieser Computer ist dafür noch nicht eingerichtet. Er muss zuerst das Firmennetz erreichen.
offline-other-computer = Dieser Anfragecode stammt nicht von diesem Computer. Prüfen Sie den Namen des Computers.
offline-revoked = Ein Administrator hat diesen Computer für das Zurücksetzen ohne Firmennetz gesperrt.
offline-unknown-key = Dieser Computer verwendet einen Schlüssel, den dieser Dienst nicht hat: Der Schlüssel wurde gelöscht, oder der Dienst wurde aus einer älteren Sicherung wiederhergestellt. Der Computer muss zuerst das Firmennetz erreichen.
offline-answered = Dieser Anfragecode wurde schon beantwortet. Starten Sie den Computer neu, um einen neuen zu erhalten.
offline-restored = Dieser Dienst wurde gerade aus einer Sicherung wiederhergestellt und beantwortet bis { $until } keinen Anfragecode. Versuchen Sie es dann mit einem neuen Anfragecode.
offline-no-response = Das neue Kennwort ist gesetzt, aber der Antwortcode für den Computer konnte nicht erstellt werden. Setzen Sie das Kennwort noch einmal, um einen zu erhalten.
offline-done-title = Geben Sie diesen Antwortcode am Computer ein
offline-done = Ihr neues Kennwort ist gesetzt. Ihr Computer fragt nach diesem Antwortcode und dann nach demselben neuen Kennwort.
offline-done-more = Er gilt einmal, für Sie, an diesem Computer. Starten Sie den Computer vorher nicht neu, und geben Sie den Code keiner anderen Person.
offline-callers-computer = Wenn der Computer des Anrufers nicht im Firmennetz ist
offline-callers-computer-hint = Geben Sie ein, was sein Anmeldebildschirm zeigt. Lassen Sie die Felder sonst leer.
offline-response = Antwortcode für den Computer
offline-read-aloud = Lesen Sie ihn dem Anrufer vor. Der Computer fragt nach diesem Code und dann nach dem neuen Kennwort.
# One word for each letter from A to Z.
spelling-alphabet = Anton Berta Cäsar Dora Emil Friedrich Gustav Heinrich Ida Julius Kaufmann Ludwig Martha Nordpol Otto Paula Quelle Richard Samuel Theodor Ulrich Viktor Wilhelm Xanthippe Ypsilon Zacharias

## First password
link-title = Erstes Kennwort
link-lead = Willkommen. Sie wählen jetzt Ihr Kennwort und richten ein, was Sie brauchen, falls Sie es einmal vergessen. Das dauert etwa fünf Minuten.
link-not-whole = Dieser Link ist nicht vollständig. Öffnen Sie ihn noch einmal aus der Nachricht oder kopieren Sie ihn ganz.
link-not-yet = Dieser Link gilt ab { $from }. Öffnen Sie ihn dann noch einmal.
objection-title = Das war ich nicht
objection-lead = Wenn Sie den Vorgang in der E‑Mail weder ausgeführt noch veranlasst haben, sperren Sie Ihren Self-Service für 24 Stunden. Dabei werden auch die Administratoren alarmiert.
objection-paste = Fügen Sie den Link aus der E‑Mail ein
objection-confirm = Meinen Self-Service sperren
objection-done = Ihr Self-Service ist gesperrt. Wenden Sie sich jetzt an den Helpdesk: Jemand anderes kann sich vielleicht noch mit Ihrem Konto anmelden.
objection-void = Dieser Link ist abgelaufen, oder es liegt bereits eine Meldung vor. Wenden Sie sich an den Helpdesk.
objection-locked = Der Self-Service ist gesperrt, weil „Das war ich nicht“ gemeldet wurde. Die Sperre endet am { $until }.
objection-summary = Gemeldet am { $at } zur E‑Mail vom { $notice }. Jemand anderes könnte das Kennwort oder die Antworten kennen und der Anrufer sein.
objection-methods = Diese Methoden könnte jemand anderes hinzugefügt haben:
objection-remove = Diese Methoden entfernen
objection-passcode = Ein Passcode, der vor der Meldung genehmigt oder vergeben wurde, gilt weiterhin. Lassen Sie ihn jetzt zurückziehen.
objection-approval = Eine Genehmigungsanfrage aus der Zeit vor der Meldung gilt weiterhin.
objection-bars = Während dieser Sperre lässt sich ein Anrufer weder mit einer Nummer noch mit einer verdächtigen Methode prüfen.
objection-one-request = Beantragen Sie die Genehmigung für alle Aufgaben auf einmal, auch für einen Passcode, falls keine Methode übrig bleibt.
objection-resolved = Gemeldet am { $at }. Der Self-Service wurde entsperrt, und es gibt keine verdächtige Methode mehr.
objection-removed = Die Methoden wurden entfernt.
did-object = „Das war ich nicht“ wurde gemeldet
link-void = Dieser Link gilt nicht mehr: Er wurde verwendet, ist abgelaufen oder wurde zurückgezogen. Wenn Sie noch kein Kennwort gewählt haben, wenden Sie sich an den Helpdesk.
link-message = Wählen Sie Ihr Kennwort für { $organisation }, ab { $from }: { $link }
link-send = Link senden
link-send-lead = Dieses Konto ist neu. Mit einem Link wählt der Benutzer ein Kennwort und registriert sich. Wer den Link erhält, erhält das Konto. Nehmen Sie daher eine Adresse aus der Personalakte.
link-to-email = Private Mailadresse
link-to-any = Private Mailadresse oder Telefonnummer
link-from = Erster Tag (leer für heute)
link-sent = Der Link ist unterwegs an { $to }. Er gilt einmal, von { $from } bis { $until }.
fact-link = Link für ein erstes Kennwort
link-valid = Gesendet, gültig von { $from } bis { $until }
link-withdraw = Link zurückziehen
link-withdrawn = Der Link ist zurückgezogen.
link-not-an-email = Geben Sie eine Mailadresse ein, etwa name@example.com.
link-not-a-number = Geben Sie eine Mailadresse ein oder eine Telefonnummer mit Ländervorwahl, die der Anbieter erreichen darf.
link-not-a-date = Geben Sie ein Datum als Jahr-Monat-Tag ein, etwa 2027-03-01.
link-no-mail-server = Es ist kein Mailserver eingerichtet. Bitten Sie einen Administrator, einen einzutragen.
link-too-many = Dieses Konto hat zu viele Links erhalten. Versuchen Sie es nach { $until } erneut.
link-notice-task = Link für ein erstes Kennwort senden
link-too-late = Das Konto gilt nur bis { $until } als neu. Wählen Sie einen früheren Tag.
link-not-in-policy = Für diesen Benutzer gilt keine Richtlinie mit Links für ein erstes Kennwort. Ein Administrator kann sie einschalten.
link-not-for-privileged = Administratoren, Helpdesk-Mitarbeiter, Zugriffskonten und von der Domäne geschützte Konten erhalten keinen Link. Ein Administrator setzt ihr Kennwort.
link-needs-active-directory = Links für ein erstes Kennwort funktionieren nur mit Active Directory.
link-has-logged-on = Dieses Konto hat sich schon angemeldet, oder das Zugriffskonto darf das nicht lesen. Es erhält keinen Link; verwenden Sie einen Passcode.
link-account-too-old = Dieses Konto ist älter, als die Richtlinie für einen Link erlaubt, oder sein Alter ist unbekannt. Verwenden Sie einen Passcode.
link-had-methods = Dieser Benutzer hatte schon einmal eine Methode und erhält daher keinen Link. Er braucht einen Passcode.
link-has-methods = Dieser Benutzer ist schon registriert und erhält daher keinen Link. Er kann sein Kennwort selbst zurücksetzen.
did-send-link = { $who } hat einen Link für ein erstes Kennwort gesendet
did-use-link = { $who } hat den Link für ein erstes Kennwort verwendet
