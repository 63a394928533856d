password-reset-subject = Ihr Kennwort wurde zurückgesetzt
password-reset =
    Guten Tag { $user_name },

    das Kennwort Ihres Kontos { $account } wurde am { $time } über „{ $task }“ zurückgesetzt.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise hat jemand anderes Ihre Identitätsprüfung bestanden.

    { $organisation }
    { $site }

password-changed-subject = Ihr Kennwort wurde geändert
password-changed =
    Guten Tag { $user_name },

    das Kennwort Ihres Kontos { $account } wurde am { $time } geändert.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, wenden Sie sich sofort an Ihren Helpdesk: Dann kennt jemand anderes Ihr Kennwort.

    { $organisation }
    { $site }

account-unlocked-subject = Ihr Konto wurde entsperrt
account-unlocked =
    Guten Tag { $user_name },

    Ihr Konto { $account } wurde am { $time } entsperrt. Ihr Kennwort hat sich nicht geändert.

    Wenn Sie das nicht selbst waren, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise hat jemand anderes Ihre Identitätsprüfung bestanden.

    { $organisation }
    { $site }

registered-subject = Sie sind für den Self-Service registriert
registered =
    Guten Tag { $user_name },

    für Ihr Konto { $account } wurden am { $time } Sicherheitsfragen registriert. Mit Ihren Antworten können Sie Ihr Kennwort selbst zurücksetzen und Ihr Konto selbst entsperren.

    Wenn Sie das nicht selbst waren, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

profile-changed-subject = Ihre Sicherheitsfragen wurden geändert
profile-changed =
    Guten Tag { $user_name },

    die Sicherheitsfragen Ihres Kontos { $account } wurden am { $time } geändert.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise kennt jemand anderes die Antworten und kann damit Ihr Kennwort zurücksetzen.

    { $organisation }
    { $site }

task-done-subject = Erledigt: { $task }
task-done =
    Guten Tag { $user_name },

    „{ $task }“ wurde für Ihr Konto { $account } am { $time } ausgeführt.

    Wenn Sie das nicht selbst waren, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

task-failed-subject = Nicht erledigt: { $task }
task-failed =
    Guten Tag { $user_name },

    „{ $task }“ für Ihr Konto { $account } konnte am { $time } nicht abgeschlossen werden ({ $reason }).

    Sie können es erneut versuchen. Wenn es wieder fehlschlägt, wenden Sie sich an Ihren Helpdesk und nennen Sie den Code in Klammern. Wenn Sie das nicht selbst waren, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

lock-lifted-subject = Der Helpdesk hat den Self-Service für Sie entsperrt
lock-lifted =
    Guten Tag { $user_name },

    der Self-Service für Ihr Konto { $account } war gesperrt. Der Helpdesk hat ihn am { $time } entsperrt.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

helpdesk-reset-subject = Der Helpdesk hat Ihr Kennwort zurückgesetzt
helpdesk-reset =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } ein neues Kennwort für Ihr Konto { $account } festgelegt. Ihr altes Kennwort gilt nicht mehr.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise hat jemand anderes in Ihrem Namen angerufen.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = Der Helpdesk hat Ihr Konto entsperrt
helpdesk-unlocked =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } Ihr Konto { $account } entsperrt. Ihr Kennwort hat sich nicht geändert.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

account-not-locked-subject = Ihr Konto war nicht gesperrt
account-not-locked =
    Guten Tag { $user_name },

    am { $time } wurde die Entsperrung Ihres Kontos { $account } angefordert, es war aber nicht gesperrt. Ihr Kennwort wurde nicht geändert.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

helpdesk-enabled-subject = Der Helpdesk hat Ihr Konto aktiviert
helpdesk-enabled =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } Ihr Konto { $account } aktiviert. Ihr Kennwort hat sich nicht geändert.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

must-change-password-subject = Sie müssen Ihr Kennwort ändern
must-change-password =
    Guten Tag { $user_name },

    der Helpdesk hat Sie am { $time } aufgefordert, das Kennwort Ihres Kontos { $account } zu ändern. Bei der nächsten Anmeldung müssen Sie ein neues wählen.

    Wenn Sie den Grund nicht kennen, fragen Sie Ihren Helpdesk.

    { $organisation }
    { $site }

must-update-profile-subject = Bitte wählen Sie neue Sicherheitsfragen
must-update-profile =
    Guten Tag { $user_name },

    der Helpdesk hat Sie am { $time } aufgefordert, neue Sicherheitsfragen für Ihr Konto { $account } zu wählen. Das müssen Sie tun, wenn Sie diese Website das nächste Mal verwenden.

    Wenn Sie den Grund nicht kennen, fragen Sie Ihren Helpdesk.

    { $organisation }
    { $site }

passcode-delivery-subject = Ihr Zugriffscode
passcode-delivery =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } einen Zugriffscode für Ihr Konto { $account } zugewiesen. Sie können ihn einmal verwenden, um wieder Zugang zu Ihrem Konto zu erhalten.

    { $code }

    Er gilt von { $valid_from } bis { $expires }. Geben Sie ihn an niemanden weiter, auch nicht an den Helpdesk.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise hat jemand anderes in Ihrem Namen angerufen.

    { $organisation }
    { $site }

passcode-assigned-subject = Der Helpdesk hat Ihnen einen Zugriffscode zugewiesen
passcode-assigned =
    Guten Tag { $user_name },

    der Helpdesk hat am { $time } einen Zugriffscode für Ihr Konto { $account } zugewiesen. Sie können ihn einmal verwenden, um wieder Zugang zu Ihrem Konto zu erhalten.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise hat jemand anderes in Ihrem Namen angerufen.

    { $organisation }
    { $site }

staff-passcode-subject = Ein Administrator hat Ihnen einen Zugriffscode zugewiesen
staff-passcode =
    Guten Tag { $user_name },

    Der Zugriffscode für { $account } gilt einmal und nur bei der Anmeldung für Personal, zusammen mit Ihrem Kennwort:

    { $site }/helpdesk/
    { $site }/admin/

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk: Möglicherweise hat jemand anderes in Ihrem Namen angerufen.

    { $organisation }

one-time-code-subject = Ihr Code für { $task }
one-time-code =
    Guten Tag { $user_name },

    Ihr Code lautet { $code }.

    Geben Sie ihn auf der Seite ein, die danach gefragt hat. Er gilt nur einmal und nur für kurze Zeit. Geben Sie ihn an niemanden weiter: Ihr Helpdesk wird Sie nie danach fragen.

    Wenn Sie keinen Code angefordert haben, hat jemand anderes versucht, Ihr Konto { $account } zu verwenden. Informieren Sie Ihren Helpdesk.

    { $organisation }
    { $site }

administrator-done-subject = Self-Service: { $task }, erledigt für { $account }
administrator-done =
    „{ $task }“ wurde für { $user_name } ({ $account }) am { $time } ausgeführt.

    { $organisation }
    { $site }

objection-link = Das waren nicht Sie? Sperren Sie Ihren Self-Service mit diesem Link. Er gilt sieben Tage und kann einmal verwendet werden:

report-cleared-subject = Ihre Meldung wurde abgeschlossen
report-cleared =
    Guten Tag { $user_name },

    die Meldung „Das war ich nicht“ für Ihr Konto { $account } wurde am { $time } abgeschlossen. Der Self-Service ist entsperrt, und alle ausgesetzten Methoden, die nicht entfernt wurden, gelten wieder.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = „Das war ich nicht“ wurde während einer Wiederherstellung gemeldet ({ $account })
administrator-recovery-objection =
    „Das war ich nicht“ wurde gemeldet
    { $user_name } ({ $account }), { $time }

    Nichts wurde gesperrt oder ausgesetzt, da die E-Mail zu einem Zugriffscode gehört, der nach einer früheren Meldung genehmigt wurde. Entweder liest jemand anderes das Postfach, oder der Zugriffscode ging an die falsche Person. Fragen Sie den Benutzer.

    { $organisation }
    { $site }

administrator-objection-subject = „Das war ich nicht“ wurde gemeldet ({ $account })
administrator-objection =
    „Das war ich nicht“ wurde gemeldet
    { $user_name } ({ $account }), { $time }

    Der Self-Service ist für 24 Stunden gesperrt, und die betroffenen Methoden sind ausgesetzt. Das Kennwort gilt weiterhin. Prüfen Sie das Konto jetzt: Es steht im Dashboard der Admin-Website.

    { $organisation }
    { $site }

administrator-security-subject = Sicherheitseinstellungen bei { $organisation } wurden geändert
administrator-security =
    Die folgende Änderung erfolgte am { $time }. Wenn Sie sie nicht erwartet haben, prüfen Sie jetzt das Überwachungsprotokoll auf der Admin-Website.

    { $site }

administrator-failed-subject = Self-Service: { $task }, fehlgeschlagen für { $account }
administrator-failed =
    „{ $task }“ für { $user_name } ({ $account }) ist am { $time } fehlgeschlagen: { $reason }.

    Einzelheiten finden Sie im Überwachungsprotokoll auf der Admin-Website.

    { $organisation }
    { $site }

test-subject = Test-E-Mail von { $organisation }
test =
    Dies ist ein Test der E-Mail-Server von { $organisation }. Er wurde am { $time } gesendet.

    Die Server funktionieren. Sie müssen nichts weiter tun.

    { $site }

registration-invitation-subject = Wiederherstellung des Kennworts einrichten
registration-invitation =
    Guten Tag { $user_name },

    mit dem Self-Service können Sie für Ihr Konto { $account } selbst ein neues Kennwort festlegen, wenn Sie Ihres vergessen haben, und Ihr Konto selbst entsperren, jederzeit und ohne Anruf beim Helpdesk. Registrieren Sie sich jetzt. Das dauert wenige Minuten:

    { $site }

    { $organisation }

registration-reminder-subject = Erinnerung: Wiederherstellung des Kennworts einrichten
registration-reminder =
    Guten Tag { $user_name },

    Sie haben für Ihr Konto { $account } noch nicht festgelegt, wie Sie Ihre Identität bestätigen. Ohne diese Registrierung können Sie ein vergessenes Kennwort nicht selbst durch ein neues ersetzen. Registrieren Sie sich jetzt. Das dauert wenige Minuten:

    { $site }

    { $organisation }

registration-passcode-subject = Wiederherstellung des Kennworts einrichten
registration-passcode =
    Guten Tag { $user_name },

    Um Ihr Konto { $account } zu registrieren, benötigen Sie einen Zugriffscode. Bitten Sie den Helpdesk um einen Zugriffscode. Administratoren und Helpdesk-Mitarbeiter wenden sich an einen Administrator. Geben Sie den Code dann hier ein:

    { $site }

    { $organisation }

registration-incomplete-subject = Fügen Sie eine weitere Methode zum Zurücksetzen hinzu
registration-incomplete =
    Guten Tag { $user_name },

    Ihr Konto { $account } benötigt eine weitere Methode. Sonst können Sie ein vergessenes Kennwort möglicherweise nicht zurücksetzen. Das Zurücksetzen von zu Hause kann mehr Methoden erfordern als am Arbeitsplatz. Das Hinzufügen dauert wenige Minuten:

    { $site }

    { $organisation }

registration-codes-void-subject = Ihre Wiederherstellungscodes gelten nicht mehr
registration-codes-void =
    Guten Tag { $user_name },

    Dieser Dienst wurde nach einem Ausfall wiederhergestellt, und die Wiederherstellungscodes für Ihr Konto { $account } gelten nicht mehr. Registrieren Sie sich mit Ihrem Kennwort erneut, damit Sie es weiterhin zurücksetzen können, wenn Sie es vergessen:

    { $site }

    { $organisation }

registration-deadline = Registrieren Sie sich bis { $deadline }. Danach benötigen Sie einen Zugriffscode vom Helpdesk.
registration-location = Mit Ihrem Kennwort können Sie sich nur im Netzwerk Ihrer Organisation registrieren. Außerhalb benötigen Sie einen Zugriffscode vom Helpdesk.

update-invitation-subject = Bitte aktualisieren Sie Ihre Sicherheitsfragen
update-invitation =
    Guten Tag { $user_name },

    Ihre Organisation hat die Regeln für Sicherheitsfragen geändert. Die Fragen Ihres Kontos { $account } erfüllen sie nicht mehr.

    Bitte wählen Sie neue Fragen, damit Sie ein vergessenes Kennwort weiterhin selbst zurücksetzen können. Öffnen Sie diese Adresse und ändern Sie Ihre Fragen:

    { $site }

    { $organisation }

update-reminder-subject = Erinnerung: Ihre Sicherheitsfragen sind nicht mehr aktuell
update-reminder =
    Guten Tag { $user_name },

    die Sicherheitsfragen Ihres Kontos { $account } erfüllen die Regeln Ihrer Organisation noch immer nicht.

    Bitte wählen Sie neue Fragen. Öffnen Sie diese Adresse und ändern Sie Ihre Fragen:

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

    Geben Sie ihn auf der Seite ein, die danach gefragt hat, um diese Adresse zu registrieren. Er gilt nur einmal und nur für kurze Zeit. Geben Sie ihn an niemanden weiter.

    Wenn Sie keinen Code angefordert haben, hat jemand aus Versehen Ihre Adresse eingegeben. Sie müssen nichts tun.

    { $organisation }
    { $site }

private-address-changed-subject = Ihre private E-Mail-Adresse wurde geändert
private-address-changed =
    Guten Tag { $user_name },

    die private E-Mail-Adresse Ihres Kontos { $account } wurde am { $time } registriert, geändert oder entfernt.

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, wenden Sie sich sofort an Ihren Helpdesk: Wer die E-Mails an diese Adresse lesen kann, kann möglicherweise Ihr Kennwort zurücksetzen.

    { $organisation }
    { $site }

method-added-subject = Ihrem Konto wurde eine Methode hinzugefügt
method-added =
    Guten Tag { $user_name },

    Ihrem Konto { $account } wurde am { $time } eine Methode zur Identitätsprüfung hinzugefügt:

    { $method }

    Wenn Sie das selbst waren, müssen Sie nichts weiter tun. Wenn nicht, wenden Sie sich sofort an Ihren Helpdesk: Wer die Methode hinzugefügt hat, kann möglicherweise Ihr Kennwort zurücksetzen.

    { $organisation }
    { $site }

first-password-subject = Wählen Sie Ihr Kennwort für { $organisation }
first-password =
    Guten Tag { $user_name },

    Ihr Konto bei { $organisation } ist bereit. Ihr Benutzername ist { $account }.

    Öffnen Sie diesen Link, um Ihr Kennwort zu wählen:

    { $link }

    Er gilt nur einmal, von { $valid_from } bis { $expires }. Leiten Sie ihn nicht weiter: Wer ihn hat, kann Ihr Konto übernehmen.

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

    aus Ihrem Konto { $account } wurde am { $time } eine Methode zur Identitätsprüfung entfernt:

    { $method }

    Wenn Sie das selbst getan oder darum gebeten haben, müssen Sie nichts weiter tun. Wenn nicht, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

task-unknown-subject = Das Ergebnis ist unbekannt: { $task }
task-unknown =
    Guten Tag { $user_name },

    wir wissen nicht, ob „{ $task }“ für das Konto { $account } am { $time } wirksam geworden ist.

    Prüfen Sie, ob die Änderung wirksam geworden ist, bevor Sie es erneut versuchen.

    Wenn Sie das nicht selbst waren, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

administrator-unknown-subject = Das Ergebnis ist unbekannt: { $task } ({ $account })
administrator-unknown =
    Wir wissen nicht, ob „{ $task }“ für das Konto { $account } am { $time } wirksam geworden ist.

    Einzelheiten finden Sie im Überwachungsprotokoll auf der Admin-Website.

    { $organisation }
    { $site }

passcode-vouched-subject = Eine Kollegin oder ein Kollege hat einen Zugriffscode für Sie abgerufen
passcode-vouched =
    Guten Tag { $user_name },

    { $voucher } hat am { $time } einen Zugriffscode für Ihr Konto { $account } abgerufen. Wer ihn hat, kann ein neues Kennwort festlegen.

    Wenn Sie nicht darum gebeten haben, wenden Sie sich sofort an Ihren Helpdesk.

    { $organisation }
    { $site }

contact-recorded-subject = Ihr privater Kontakt wurde erfasst
contact-recorded =
    Guten Tag { $user_name },

    Ihre Organisation hat diesen privaten Kontakt für Ihr Konto { $account } erfasst: { $contact }

    Er ersetzt einen etwaigen früheren Kontakt. Prüfen Sie daher die Schreibweise. Nach sieben Tagen kann er Codes erhalten, die Ihnen helfen, sich zu registrieren und Ihr Kennwort von zu Hause aus zurückzusetzen. Ein solcher Code allein genügt nie. Wenn es Ihr Kontakt ist, müssen Sie nichts tun.

    { $organisation }

contact-removed-subject = Ihr privater Kontakt wurde entfernt
contact-removed =
    Guten Tag { $user_name },

    Ihre Organisation hat den privaten Kontakt entfernt, den sie für Ihr Konto { $account } erfasst hatte. Er erhält keine Codes mehr. Möglicherweise wurde er durch einen anderen Kontakt ersetzt.

    { $organisation }

contact-objection-link = Ist das falsch? Melden Sie es mit diesem Link. Dann erhält kein erfasster Kontakt einen Code für Ihr Konto. Der Link gilt sieben Tage:

administrator-contact-objection-subject = Ein erfasster Kontakt wurde als falsch gemeldet ({ $account })
administrator-contact-objection =
    Ein erfasster Kontakt wurde als falsch gemeldet
    { $user_name } ({ $account }), { $time }

    Der Kontakt ist ausgesetzt, sonst ist nichts gesperrt. Fragen Sie den Benutzer und die Personalabteilung, prüfen Sie, wer den Kontakt importiert hat, und schließen Sie dann die Meldung auf der Seite des Benutzers in der Admin-Website ab.

    { $organisation }
    { $site }
