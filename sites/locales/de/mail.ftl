password-reset-subject = Ihr Kennwort wurde zurückgesetzt
password-reset =
    Guten Tag { $user_name },

    das Kennwort Ihres Kontos { $account } wurde am { $time } über „{ $task }“ zurückgesetzt.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes Ihre Identitätsprüfung bestanden.

    { $organisation }
    { $site }

password-changed-subject = Ihr Kennwort wurde geändert
password-changed =
    Guten Tag { $user_name },

    das Kennwort Ihres Kontos { $account } wurde am { $time } geändert.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Dann kennt jemand anderes Ihr Kennwort.

    { $organisation }
    { $site }

account-unlocked-subject = Ihr Konto wurde entsperrt
account-unlocked =
    Guten Tag { $user_name },

    Ihr Konto { $account } wurde am { $time } entsperrt. Ihr Kennwort ist dasselbe wie zuvor.

    Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes Ihre Identitätsprüfung bestanden.

    { $organisation }
    { $site }

registered-subject = Sie sind für den Self-Service registriert
registered =
    Guten Tag { $user_name },

    für Ihr Konto { $account } wurden am { $time } Sicherheitsfragen hinterlegt. Mit Ihren Antworten können Sie Ihr Kennwort selbst zurücksetzen und Ihr Konto selbst entsperren.

    Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

profile-changed-subject = Ihre Sicherheitsfragen wurden geändert
profile-changed =
    Guten Tag { $user_name },

    die Sicherheitsfragen Ihres Kontos { $account } wurden am { $time } geändert.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Wer die Antworten kennt, kann Ihr Kennwort zurücksetzen.

    { $organisation }
    { $site }

task-done-subject = Erledigt: { $task }
task-done =
    Guten Tag { $user_name },

    „{ $task }“ wurde für Ihr Konto { $account } am { $time } ausgeführt.

    Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

task-failed-subject = Nicht erledigt: { $task }
task-failed =
    Guten Tag { $user_name },

    „{ $task }“ für Ihr Konto { $account } konnte am { $time } nicht abgeschlossen werden ({ $reason }).

    Sie können es noch einmal versuchen. Wenn es wieder misslingt, wenden Sie sich an Ihren Helpdesk und nennen Sie den Code in der Klammer. Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

lock-lifted-subject = Der Helpdesk hat Ihre Self-Service-Sperre aufgehoben
lock-lifted =
    Guten Tag { $user_name },

    der Self-Service für Ihr Konto { $account } war nach zu vielen Fehlversuchen gesperrt. Der Helpdesk hat diese Sperre am { $time } aufgehoben; Sie können es wieder versuchen.

    Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

helpdesk-reset-subject = Der Helpdesk hat Ihr Kennwort zurückgesetzt
helpdesk-reset =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } ein neues Kennwort für Ihr Konto { $account } gesetzt. Ihr altes Kennwort gilt nicht mehr.

    Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes in Ihrem Namen angerufen.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = Der Helpdesk hat Ihr Konto entsperrt
helpdesk-unlocked =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } Ihr Konto { $account } entsperrt. Ihr Kennwort ist dasselbe wie zuvor.

    Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

helpdesk-enabled-subject = Der Helpdesk hat Ihr Konto aktiviert
helpdesk-enabled =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } Ihr Konto { $account } aktiviert. Ihr Kennwort ist dasselbe wie zuvor.

    Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

must-change-password-subject = Sie müssen Ihr Kennwort ändern
must-change-password =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } bestimmt, dass das Kennwort Ihres Kontos { $account } geändert werden muss: Bei der nächsten Anmeldung werden Sie nach einem neuen gefragt.

    Wenn Sie nicht wissen, warum, fragen Sie bitte Ihren Helpdesk.

    { $organisation }
    { $site }

must-update-profile-subject = Bitte wählen Sie neue Sicherheitsfragen
must-update-profile =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } bestimmt, dass die Sicherheitsfragen Ihres Kontos { $account } neu gewählt werden müssen. Sie werden danach gefragt, wenn Sie diese Seite das nächste Mal benutzen.

    Wenn Sie nicht wissen, warum, fragen Sie bitte Ihren Helpdesk.

    { $organisation }
    { $site }

passcode-delivery-subject = Ihr Passcode
passcode-delivery =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } einen Passcode für Ihr Konto { $account } vergeben. Damit kommen Sie einmal wieder in Ihr Konto.

    { $code }

    Er gilt von { $valid_from } bis { $expires }. Geben Sie ihn niemandem, auch nicht dem Helpdesk.

    Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes in Ihrem Namen angerufen.

    { $organisation }
    { $site }

passcode-assigned-subject = Der Helpdesk hat Ihnen einen Passcode gegeben
passcode-assigned =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } einen Passcode für Ihr Konto { $account } vergeben. Damit kommen Sie einmal wieder in Ihr Konto.

    Wenn Sie nicht darum gebeten haben, melden Sie es bitte sofort Ihrem Helpdesk: Dann hat vielleicht jemand anderes in Ihrem Namen angerufen.

    { $organisation }
    { $site }

one-time-code-subject = Ihr Code für { $task }
one-time-code =
    Guten Tag { $user_name },

    Ihr Code lautet { $code }.

    Geben Sie ihn auf der Seite ein, die danach gefragt hat. Er gilt einmal und nur für kurze Zeit. Geben Sie ihn niemandem weiter: Ihr Helpdesk wird Sie nie danach fragen.

    Wenn Sie keinen Code angefordert haben, hat jemand anderes versucht, Ihr Konto { $account } zu benutzen. Melden Sie es bitte Ihrem Helpdesk.

    { $organisation }
    { $site }

administrator-done-subject = Self-Service: { $task }, erledigt für { $account }
administrator-done =
    „{ $task }“ wurde für { $user_name } ({ $account }) am { $time } ausgeführt.

    { $organisation }
    { $site }

objection-link = Das waren nicht Sie? Sperren Sie Ihren Self-Service mit diesem Link. Er gilt einmal, sieben Tage lang:

administrator-objection-subject = „Das war ich nicht“ wurde gemeldet ({ $account })
administrator-objection =
    „Das war ich nicht“ wurde gemeldet
    { $user_name } ({ $account }), { $time }

    Der Self-Service ist für 24 Stunden gesperrt. Das Kennwort gilt weiterhin. Prüfen Sie das Konto jetzt auf der Helpdesk-Website.

    { $organisation }
    { $site }

administrator-failed-subject = Self-Service: { $task }, misslungen für { $account }
administrator-failed =
    „{ $task }“ für { $user_name } ({ $account }) ist am { $time } misslungen: { $reason }.

    Mehr steht im Audit der Admin-Seite.

    { $organisation }
    { $site }

test-subject = Testmail von { $organisation }
test =
    Dies ist ein Test der Mailserver von { $organisation }. Er wurde am { $time } gesendet.

    Wenn Sie das lesen, funktionieren sie. Es ist nichts zu tun.

    { $site }

registration-invitation-subject = Registrieren Sie sich für den Self-Service
registration-invitation =
    Guten Tag { $user_name },

    mit dem Self-Service können Sie für Ihr Konto { $account } selbst ein neues Kennwort setzen, wenn Sie es vergessen haben, und Ihr Konto selbst entsperren, jederzeit und ohne Anruf.

    Dafür müssen Sie sich einmal registrieren: Legen Sie fest, wie Sie Ihre Identität bestätigen. Das dauert wenige Minuten. Öffnen Sie diese Adresse und wählen Sie „Wiederherstellung des Kennworts einrichten“:

    { $site }

    { $organisation }

registration-reminder-subject = Erinnerung: Sie sind noch nicht für den Self-Service registriert
registration-reminder =
    Guten Tag { $user_name },

    Sie haben für Ihr Konto { $account } noch nicht festgelegt, wie Sie Ihre Identität bestätigen. Ohne das können Sie kein neues Kennwort setzen, wenn Sie Ihres vergessen haben.

    Das dauert wenige Minuten. Öffnen Sie diese Adresse und wählen Sie „Wiederherstellung des Kennworts einrichten“:

    { $site }

    { $organisation }

update-invitation-subject = Bitte bringen Sie Ihre Sicherheitsfragen auf den neuesten Stand
update-invitation =
    Guten Tag { $user_name },

    Ihre Organisation hat die Anforderungen an Sicherheitsfragen geändert, und die Ihres Kontos { $account } erfüllen sie nicht mehr.

    Bitte wählen Sie sie neu, damit Sie sich weiterhin selbst helfen können, wenn Sie Ihr Kennwort vergessen haben. Öffnen Sie diese Adresse und ändern Sie Ihre Fragen:

    { $site }

    { $organisation }

update-reminder-subject = Erinnerung: Ihre Sicherheitsfragen sind nicht mehr aktuell
update-reminder =
    Guten Tag { $user_name },

    die Sicherheitsfragen Ihres Kontos { $account } erfüllen die Anforderungen Ihrer Organisation noch immer nicht.

    Bitte wählen Sie sie neu. Öffnen Sie diese Adresse und ändern Sie Ihre Fragen:

    { $site }

    { $organisation }

password-expiry-subject = Ihr Kennwort läuft bald ab
password-expiry =
    Guten Tag { $user_name },

    das Kennwort Ihres Kontos { $account } läuft am { $expires } ab. Danach können Sie sich damit erst wieder anmelden, wenn Sie es geändert haben.

    Ändern Sie es vorher, an Ihrem Computer oder hier:

    { $site }

    { $organisation }

address-code-subject = Ihr Code für { $task }
address-code =
    Guten Tag,

    Ihr Code lautet { $code }.

    Geben Sie ihn auf der Seite ein, die danach gefragt hat, damit diese Adresse dort hinterlegt wird. Er gilt einmal und nur für kurze Zeit. Geben Sie ihn niemandem weiter.

    Wenn Sie keinen Code angefordert haben, hat jemand aus Versehen Ihre Adresse eingegeben. Sie müssen nichts tun.

    { $organisation }
    { $site }

private-address-changed-subject = Ihre private Mailadresse wurde geändert
private-address-changed =
    Guten Tag { $user_name },

    die private Mailadresse Ihres Kontos { $account } wurde am { $time } hinterlegt, geändert oder entfernt.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Wer die Mails an diese Adresse liest, kann möglicherweise Ihr Kennwort zurücksetzen.

    { $organisation }
    { $site }

method-added-subject = Ihrem Konto wurde eine Methode hinzugefügt
method-added =
    Guten Tag { $user_name },

    Ihrem Konto { $account } wurde am { $time } eine Methode hinzugefügt, mit der Sie sich ausweisen können:

    { $method }

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk: Wer sie hinzugefügt hat, kann möglicherweise Ihr Kennwort zurücksetzen.

    { $organisation }
    { $site }

first-password-subject = Wählen Sie Ihr Kennwort für { $organisation }
first-password =
    Guten Tag { $user_name },

    Ihr Konto bei { $organisation } ist bereit. Ihr Benutzername ist { $account }.

    Öffnen Sie diesen Link, um Ihr Kennwort zu wählen:

    { $link }

    Er gilt einmal, von { $valid_from } bis { $expires }. Leiten Sie ihn nicht weiter: Wer ihn hat, kann Ihr Konto übernehmen.

    Wenn Sie diese E-Mail nicht erwartet haben, löschen Sie sie bitte.

    { $organisation }

approval-request-subject = Der Helpdesk bittet um Ihre Genehmigung
approval-request =
    Der Helpdesk braucht Ihre Genehmigung, um { $user_name } ({ $account }) zu helfen. Bestätigen Sie hier Ihre Identität und entscheiden Sie bis { $expires }:

    { $link }

    Genehmigen Sie nur, wenn Sie selbst geprüft haben, dass diese Person um Hilfe gebeten hat.

    { $organisation }

method-removed-subject = Aus Ihrem Konto wurde eine Methode entfernt
method-removed =
    Guten Tag { $user_name },

    aus Ihrem Konto { $account } wurde am { $time } eine Methode entfernt, mit der Sie sich ausweisen konnten:

    { $method }

    Wenn Sie das selbst getan oder darum gebeten haben, müssen Sie nichts weiter tun. Wenn nicht, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

task-unknown-subject = Der Ausgang ist uns nicht bekannt: { $task }
task-unknown =
    Guten Tag { $user_name },

    Wir wissen nicht, ob „{ $task }“ für das Konto { $account } am { $time } wirksam geworden ist.

    Prüfen Sie, ob es wirksam geworden ist, bevor Sie es erneut versuchen.

    Wenn Sie das nicht selbst waren, melden Sie es bitte sofort Ihrem Helpdesk.

    { $organisation }
    { $site }

administrator-unknown-subject = Der Ausgang ist uns nicht bekannt: { $task } ({ $account })
administrator-unknown =
    Wir wissen nicht, ob „{ $task }“ für das Konto { $account } am { $time } wirksam geworden ist.

    Mehr steht im Audit der Admin-Seite.

    { $organisation }
    { $site }
