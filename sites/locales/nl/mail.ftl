password-reset-subject = Uw wachtwoord is opnieuw ingesteld
password-reset =
    Beste { $user_name },

    Het wachtwoord van uw account { $account } is op { $time } opnieuw ingesteld via ‘{ $task }’.

    Als u dit zelf was, hoeft u niets te doen. Was u het niet, neem dan onmiddellijk contact op met de helpdesk: mogelijk is iemand anders door uw identiteitscontrole gekomen.

    { $organisation }
    { $site }

password-changed-subject = Uw wachtwoord is gewijzigd
password-changed =
    Beste { $user_name },

    Het wachtwoord van uw account { $account } is op { $time } gewijzigd.

    Als u dit zelf was, hoeft u niets te doen. Was u het niet, neem dan onmiddellijk contact op met de helpdesk: iemand anders kent uw wachtwoord.

    { $organisation }
    { $site }

account-unlocked-subject = Uw account is ontgrendeld
account-unlocked =
    Beste { $user_name },

    Uw account { $account } is op { $time } ontgrendeld. Uw wachtwoord is niet gewijzigd.

    Was u dit niet, neem dan onmiddellijk contact op met de helpdesk: mogelijk is iemand anders door uw identiteitscontrole gekomen.

    { $organisation }
    { $site }

registered-subject = U bent geregistreerd voor de selfservice
registered =
    Beste { $user_name },

    Op { $time } zijn beveiligingsvragen geregistreerd voor uw account { $account }. Met uw antwoorden kunt u zelf uw wachtwoord opnieuw instellen en uw account ontgrendelen.

    Was u dit niet, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

profile-changed-subject = Uw beveiligingsvragen zijn gewijzigd
profile-changed =
    Beste { $user_name },

    De beveiligingsvragen van uw account { $account } zijn op { $time } gewijzigd.

    Als u dit zelf was, hoeft u niets te doen. Was u het niet, neem dan onmiddellijk contact op met de helpdesk: mogelijk kent iemand anders de antwoorden, en daarmee kan uw wachtwoord opnieuw worden ingesteld.

    { $organisation }
    { $site }

task-done-subject = Uitgevoerd: { $task }
task-done =
    Beste { $user_name },

    De taak ‘{ $task }’ is op { $time } uitgevoerd voor uw account { $account }.

    Was u dit niet, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

task-failed-subject = Niet uitgevoerd: { $task }
task-failed =
    Beste { $user_name },

    De taak ‘{ $task }’ voor uw account { $account } kon op { $time } niet worden voltooid ({ $reason }).

    U kunt het opnieuw proberen. Mislukt het weer, neem dan contact op met de helpdesk en geef de code tussen haakjes door. Was u dit niet, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

lock-lifted-subject = De helpdesk heeft de selfservice voor u ontgrendeld
lock-lifted =
    Beste { $user_name },

    De selfservice voor uw account { $account } was vergrendeld. De helpdesk heeft deze op { $time } ontgrendeld.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

helpdesk-reset-subject = De helpdesk heeft uw wachtwoord opnieuw ingesteld
helpdesk-reset =
    Beste { $user_name },

    De helpdesk heeft op { $time } een nieuw wachtwoord ingesteld voor uw account { $account }. Uw oude wachtwoord werkt niet meer.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk: mogelijk heeft iemand anders onder uw naam gebeld.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = De helpdesk heeft uw account ontgrendeld
helpdesk-unlocked =
    Beste { $user_name },

    De helpdesk heeft uw account { $account } op { $time } ontgrendeld. Uw wachtwoord is niet gewijzigd.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

account-not-locked-subject = Uw account was niet vergrendeld
account-not-locked =
    Beste { $user_name },

    Op { $time } is om ontgrendeling van uw account { $account } gevraagd, maar het was niet vergrendeld. Uw wachtwoord is niet gewijzigd.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

helpdesk-enabled-subject = De helpdesk heeft uw account ingeschakeld
helpdesk-enabled =
    Beste { $user_name },

    De helpdesk heeft uw account { $account } op { $time } ingeschakeld. Uw wachtwoord is niet gewijzigd.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

must-change-password-subject = U moet uw wachtwoord wijzigen
must-change-password =
    Beste { $user_name },

    Op { $time } heeft de helpdesk u gevraagd het wachtwoord van uw account { $account } te wijzigen. Bij uw volgende aanmelding moet u een nieuw wachtwoord kiezen.

    Weet u niet waarom, vraag het dan aan de helpdesk.

    { $organisation }
    { $site }

must-update-profile-subject = Kies nieuwe beveiligingsvragen
must-update-profile =
    Beste { $user_name },

    Op { $time } heeft de helpdesk u gevraagd nieuwe beveiligingsvragen te kiezen voor uw account { $account }. U moet ze kiezen wanneer u deze site de volgende keer gebruikt.

    Weet u niet waarom, vraag het dan aan de helpdesk.

    { $organisation }
    { $site }

passcode-delivery-subject = Uw toegangscode
passcode-delivery =
    Beste { $user_name },

    De helpdesk heeft op { $time } een toegangscode toegewezen voor uw account { $account }. U kunt deze één keer gebruiken om weer toegang tot uw account te krijgen.

    { $code }

    Deze is geldig van { $valid_from } tot { $expires }. Geef deze aan niemand, ook niet aan de helpdesk.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk: mogelijk heeft iemand anders onder uw naam gebeld.

    { $organisation }
    { $site }

passcode-assigned-subject = De helpdesk heeft u een toegangscode toegewezen
passcode-assigned =
    Beste { $user_name },

    De helpdesk heeft op { $time } een toegangscode toegewezen voor uw account { $account }. U kunt deze één keer gebruiken om weer toegang tot uw account te krijgen.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk: mogelijk heeft iemand anders onder uw naam gebeld.

    { $organisation }
    { $site }

staff-passcode-subject = Een beheerder heeft u een toegangscode toegewezen
staff-passcode =
    Beste { $user_name },

    De toegangscode voor { $account } werkt één keer, alleen bij de aanmelding voor personeel, met uw wachtwoord:

    { $site }/helpdesk/
    { $site }/admin/

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk: mogelijk heeft iemand anders onder uw naam gebeld.

    { $organisation }

one-time-code-subject = Uw code voor { $task }
one-time-code =
    Beste { $user_name },

    Uw code is { $code }.

    Typ de code op de pagina die erom vroeg. De code is één keer te gebruiken en kort geldig. Geef de code aan niemand: de helpdesk zal er nooit om vragen.

    Als u geen code hebt aangevraagd, heeft iemand anders geprobeerd uw account { $account } te gebruiken. Meld dit bij de helpdesk.

    { $organisation }
    { $site }

administrator-done-subject = Selfservice: { $task }, uitgevoerd voor { $account }
administrator-done =
    De taak ‘{ $task }’ is op { $time } uitgevoerd voor { $user_name } ({ $account }).

    { $organisation }
    { $site }

objection-link = Was u dit niet? Vergrendel uw selfservice met deze link. De link werkt één keer en is zeven dagen geldig:

report-cleared-subject = Uw melding is afgesloten
report-cleared =
    Beste { $user_name },

    De melding ‘Dit was ik niet’ voor uw account { $account } is op { $time } afgesloten. De selfservice is ontgrendeld, en alle opgeschorte methoden die niet zijn verwijderd, werken weer.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Melding ‘Dit was ik niet’ tijdens een herstel ({ $account })
administrator-recovery-objection =
    Melding ‘Dit was ik niet’
    { $user_name } ({ $account }), { $time }

    Er is niets vergrendeld of opgeschort, omdat de e-mail hoort bij een toegangscode die na een eerdere melding is goedgekeurd. Of iemand anders leest het postvak, of de toegangscode ging naar de verkeerde persoon. Vraag het de gebruiker.

    { $organisation }
    { $site }

administrator-objection-subject = Melding ‘Dit was ik niet’ ({ $account })
administrator-objection =
    Melding ‘Dit was ik niet’
    { $user_name } ({ $account }), { $time }

    De selfservice is 24 uur vergrendeld en de betrokken methoden zijn opgeschort. Het wachtwoord werkt nog. Controleer het account nu: het staat op het dashboard van de beheersite.

    { $organisation }
    { $site }

administrator-security-subject = Beveiligingsinstellingen bij { $organisation } zijn gewijzigd
administrator-security =
    De onderstaande wijziging is aangebracht op { $time }. Had u die niet verwacht, controleer dan nu het auditlogboek op de beheersite.

    { $site }

administrator-failed-subject = Selfservice: { $task }, mislukt voor { $account }
administrator-failed =
    De taak ‘{ $task }’ voor { $user_name } ({ $account }) is op { $time } mislukt: { $reason }.

    Zie het auditlogboek op de beheersite voor meer informatie.

    { $organisation }
    { $site }

test-subject = Testbericht van { $organisation }
test =
    Dit is een test van de e-mailservers van { $organisation }. Het bericht is verzonden op { $time }.

    De servers werken. U hoeft niets te doen.

    { $site }

registration-invitation-subject = Wachtwoordherstel instellen
registration-invitation =
    Beste { $user_name },

    Met de selfservice kunt u zelf een nieuw wachtwoord voor uw account { $account } instellen wanneer u het bent vergeten, en uw account ontgrendelen, op elk moment en zonder te bellen. Registreer u nu. Dit duurt enkele minuten:

    { $site }

    { $organisation }

registration-reminder-subject = Herinnering: wachtwoordherstel instellen
registration-reminder =
    Beste { $user_name },

    U hebt voor uw account { $account } nog niet ingesteld hoe u uw identiteit verifieert. Daardoor kunt u niet zelf een nieuw wachtwoord instellen wanneer u het bent vergeten. Registreer u nu. Dit duurt enkele minuten:

    { $site }

    { $organisation }

registration-passcode-subject = Wachtwoordherstel instellen
registration-passcode =
    Beste { $user_name },

    Om uw account { $account } te registreren, hebt u een toegangscode nodig. Vraag de helpdesk om een toegangscode; beheerders en helpdeskmedewerkers vragen die aan een beheerder. Voer de code daarna hier in:

    { $site }

    { $organisation }

registration-incomplete-subject = Voeg nog een methode toe voor wachtwoordherstel
registration-incomplete =
    Beste { $user_name },

    Uw account { $account } heeft nog een methode nodig, anders kunt u een vergeten wachtwoord mogelijk niet opnieuw instellen. Thuis kunnen meer methoden nodig zijn dan op het werk. Toevoegen duurt enkele minuten:

    { $site }

    { $organisation }

registration-codes-void-subject = Uw herstelcodes werken niet meer
registration-codes-void =
    Beste { $user_name },

    Deze dienst is na een storing hersteld en de herstelcodes van uw account { $account } werken niet meer. Registreer u opnieuw met uw wachtwoord, zodat u het opnieuw kunt instellen als u het vergeet:

    { $site }

    { $organisation }

registration-deadline = Registreer u uiterlijk { $deadline }. Daarna hebt u een toegangscode van de helpdesk nodig.
registration-location = U kunt zich alleen in het netwerk van uw organisatie met uw wachtwoord registreren. Daarbuiten hebt u een toegangscode van de helpdesk nodig.

update-invitation-subject = Werk uw beveiligingsvragen bij
update-invitation =
    Beste { $user_name },

    Uw organisatie heeft de regels voor beveiligingsvragen gewijzigd. De vragen van uw account { $account } voldoen daar niet meer aan.

    Kies nieuwe vragen, zodat u een vergeten wachtwoord zelf opnieuw kunt blijven instellen. Open dit adres en wijzig uw vragen:

    { $site }

    { $organisation }

update-reminder-subject = Herinnering: uw beveiligingsvragen zijn verouderd
update-reminder =
    Beste { $user_name },

    De beveiligingsvragen van uw account { $account } voldoen nog steeds niet aan de regels van uw organisatie.

    Kies nieuwe vragen. Open dit adres en wijzig uw vragen:

    { $site }

    { $organisation }

password-expiry-subject = Uw wachtwoord verloopt binnenkort
password-expiry =
    Beste { $user_name },

    Het wachtwoord van uw account { $account } verloopt op { $expires }. Daarna kunt u zich er niet mee aanmelden totdat u het hebt gewijzigd.

    Wijzig het vóór die tijd, op uw computer of hier:

    { $site }

    { $organisation }

address-code-subject = Uw code voor { $task }
address-code =
    Goedendag,

    Uw code is { $code }.

    Typ de code op de pagina die erom vroeg, om dit adres te registreren. De code is één keer te gebruiken en kort geldig. Geef de code aan niemand.

    Als u geen code hebt aangevraagd, heeft iemand per ongeluk uw adres getypt. U hoeft niets te doen.

    { $organisation }
    { $site }

private-address-changed-subject = Uw persoonlijke e-mailadres is gewijzigd
private-address-changed =
    Beste { $user_name },

    Het persoonlijke e-mailadres van uw account { $account } is op { $time } geregistreerd, gewijzigd of verwijderd.

    Als u dit zelf was, hoeft u niets te doen. Was u het niet, neem dan onmiddellijk contact op met de helpdesk: iedereen die de e-mail op dat adres kan lezen, kan mogelijk uw wachtwoord opnieuw instellen.

    { $organisation }
    { $site }

method-added-subject = Er is een methode aan uw account toegevoegd
method-added =
    Beste { $user_name },

    Op { $time } is een verificatiemethode toegevoegd aan uw account { $account }:

    { $method }

    Als u dit zelf was, hoeft u niets te doen. Was u het niet, neem dan onmiddellijk contact op met de helpdesk: degene die de methode heeft toegevoegd, kan mogelijk uw wachtwoord opnieuw instellen.

    { $organisation }
    { $site }

first-password-subject = Kies uw wachtwoord voor { $organisation }
first-password =
    Beste { $user_name },

    Uw account bij { $organisation } staat klaar. Uw gebruikersnaam is { $account }.

    Open deze link om uw wachtwoord te kiezen:

    { $link }

    De link werkt één keer, van { $valid_from } tot { $expires }. Stuur de link niet door: wie deze heeft, kan uw account overnemen.

    Als u deze e-mail niet verwachtte, verwijder deze dan.

    { $organisation }

approval-request-subject = De helpdesk vraagt om uw goedkeuring
approval-request =
    De helpdesk heeft uw goedkeuring nodig om { $user_name } ({ $account }) te helpen. Bevestig hier uw identiteit en beslis vóór { $expires }:

    { $link }

    Keur alleen goed als u zelf hebt gecontroleerd dat deze persoon om hulp heeft gevraagd.

    { $organisation }

method-removed-subject = Er is een methode uit uw account verwijderd
method-removed =
    Beste { $user_name },

    Op { $time } is een verificatiemethode verwijderd uit uw account { $account }:

    { $method }

    Als u dit zelf hebt gedaan of erom hebt gevraagd, hoeft u niets te doen. Zo niet, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

task-unknown-subject = We kennen het resultaat niet: { $task }
task-unknown =
    Beste { $user_name },

    We weten niet of "{ $task }" op { $time } is uitgevoerd voor het account { $account }.

    Controleer of het is uitgevoerd voordat u het opnieuw probeert.

    Was u dit niet, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

administrator-unknown-subject = We kennen het resultaat niet: { $task } ({ $account })
administrator-unknown =
    We weten niet of "{ $task }" op { $time } is uitgevoerd voor het account { $account }.

    Zie het auditlogboek op de beheersite voor meer informatie.

    { $organisation }
    { $site }

passcode-vouched-subject = Een collega heeft een toegangscode voor u opgehaald
passcode-vouched =
    Beste { $user_name },

    { $voucher } heeft op { $time } een toegangscode voor uw account { $account } opgehaald. Wie deze heeft, kan een nieuw wachtwoord instellen.

    Hebt u hier niet om gevraagd, neem dan onmiddellijk contact op met de helpdesk.

    { $organisation }
    { $site }

contact-recorded-subject = Uw privécontactgegeven is vastgelegd
contact-recorded =
    Beste { $user_name },

    Uw organisatie heeft dit privécontactgegeven vastgelegd voor uw account { $account }: { $contact }

    Het vervangt een eventueel eerder contactgegeven, dus controleer de spelling. Na zeven dagen kan het codes ontvangen die u helpen om u te registreren en thuis uw wachtwoord opnieuw in te stellen. Zo’n code alleen is nooit genoeg. Is het contactgegeven van u, dan hoeft u niets te doen.

    { $organisation }

contact-removed-subject = Uw privécontactgegeven is verwijderd
contact-removed =
    Beste { $user_name },

    Uw organisatie heeft het privécontactgegeven verwijderd dat voor uw account { $account } was vastgelegd. Het ontvangt geen codes meer. Mogelijk is er een ander contactgegeven voor in de plaats gekomen.

    { $organisation }

contact-objection-link = Klopt dit niet? Meld het met deze link. Dan ontvangt geen enkel vastgelegd contactgegeven een code voor uw account. De link is zeven dagen geldig:

administrator-contact-objection-subject = Een vastgelegd contactgegeven is als onjuist gemeld ({ $account })
administrator-contact-objection =
    Een vastgelegd contactgegeven is als onjuist gemeld
    { $user_name } ({ $account }), { $time }

    Het contactgegeven is opgeschort en verder is niets vergrendeld. Vraag het na bij de gebruiker en personeelszaken, controleer wie het heeft geïmporteerd en sluit daarna de melding af op de pagina van de gebruiker op de beheersite.

    { $organisation }
    { $site }
