password-reset-subject = Ditt lösenord har återställts
password-reset =
    Hej { $user_name }!

    Lösenordet för ditt konto { $account } återställdes { $time } via ”{ $task }”.

    Om det var du behöver du inte göra något. Om det inte var du ska du kontakta supporten omedelbart: någon annan kan ha klarat din identitetskontroll.

    { $organisation }
    { $site }

password-changed-subject = Ditt lösenord har ändrats
password-changed =
    Hej { $user_name }!

    Lösenordet för ditt konto { $account } ändrades { $time }.

    Om det var du behöver du inte göra något. Om det inte var du ska du kontakta supporten omedelbart: någon annan kan ditt lösenord.

    { $organisation }
    { $site }

account-unlocked-subject = Ditt konto har låsts upp
account-unlocked =
    Hej { $user_name }!

    Ditt konto { $account } låstes upp { $time }. Ditt lösenord har inte ändrats.

    Om det inte var du ska du kontakta supporten omedelbart: någon annan kan ha klarat din identitetskontroll.

    { $organisation }
    { $site }

registered-subject = Du är registrerad för självbetjäning
registered =
    Hej { $user_name }!

    Säkerhetsfrågor för ditt konto { $account } registrerades { $time }. Med dina svar kan du själv återställa ditt lösenord och låsa upp ditt konto.

    Om det inte var du ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

profile-changed-subject = Dina säkerhetsfrågor har ändrats
profile-changed =
    Hej { $user_name }!

    Säkerhetsfrågorna för ditt konto { $account } ändrades { $time }.

    Om det var du behöver du inte göra något. Om det inte var du ska du kontakta supporten omedelbart: någon annan kan känna till svaren, som kan användas för att återställa ditt lösenord.

    { $organisation }
    { $site }

task-done-subject = Utfört: { $task }
task-done =
    Hej { $user_name }!

    ”{ $task }” utfördes { $time } för ditt konto { $account }.

    Om det inte var du ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

task-failed-subject = Inte utfört: { $task }
task-failed =
    Hej { $user_name }!

    ”{ $task }” för ditt konto { $account } kunde inte slutföras { $time } ({ $reason }).

    Du kan försöka igen. Om det misslyckas igen kontaktar du supporten och uppger koden inom parentes. Om det inte var du ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

lock-lifted-subject = Supporten har låst upp självbetjäningen åt dig
lock-lifted =
    Hej { $user_name }!

    Självbetjäningen för ditt konto { $account } hade låsts. Supporten låste upp den { $time }.

    Om du inte har bett om detta ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

helpdesk-reset-subject = Supporten har återställt ditt lösenord
helpdesk-reset =
    Hej { $user_name }!

    Supporten angav { $time } ett nytt lösenord för ditt konto { $account }. Ditt gamla lösenord fungerar inte längre.

    Om du inte har bett om detta ska du kontakta supporten omedelbart: någon annan kan ha ringt i ditt namn.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = Supporten har låst upp ditt konto
helpdesk-unlocked =
    Hej { $user_name }!

    Ditt konto { $account } låstes upp av supporten { $time }. Ditt lösenord har inte ändrats.

    Om du inte har bett om detta ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

account-not-locked-subject = Ditt konto var inte låst
account-not-locked =
    Hej { $user_name }!

    Upplåsning av ditt konto { $account } begärdes { $time }, men kontot var inte låst. Ditt lösenord har inte ändrats.

    Om du inte har bett om detta ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

helpdesk-enabled-subject = Supporten har aktiverat ditt konto
helpdesk-enabled =
    Hej { $user_name }!

    Ditt konto { $account } aktiverades av supporten { $time }. Ditt lösenord har inte ändrats.

    Om du inte har bett om detta ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

must-change-password-subject = Du måste ändra ditt lösenord
must-change-password =
    Hej { $user_name }!

    Supporten begärde { $time } att du ändrar lösenordet för ditt konto { $account }. Du måste välja ett nytt nästa gång du loggar in.

    Fråga supporten om du inte vet varför.

    { $organisation }
    { $site }

must-update-profile-subject = Välj nya säkerhetsfrågor
must-update-profile =
    Hej { $user_name }!

    Supporten begärde { $time } att du väljer nya säkerhetsfrågor för ditt konto { $account }. Du måste välja dem nästa gång du använder den här webbplatsen.

    Fråga supporten om du inte vet varför.

    { $organisation }
    { $site }

passcode-delivery-subject = Din supportkod
passcode-delivery =
    Hej { $user_name }!

    Supporten tilldelade { $time } en supportkod för ditt konto { $account }. Du kan använda den en gång för att komma in på kontot igen.

    { $code }

    Den gäller från { $valid_from } till { $expires }. Lämna inte ut den till någon, inte ens till supporten.

    Om du inte har bett om detta ska du kontakta supporten omedelbart: någon annan kan ha ringt i ditt namn.

    { $organisation }
    { $site }

passcode-assigned-subject = Supporten har tilldelat dig en supportkod
passcode-assigned =
    Hej { $user_name }!

    Supporten tilldelade { $time } en supportkod för ditt konto { $account }. Du kan använda den en gång för att komma in på kontot igen.

    Om du inte har bett om detta ska du kontakta supporten omedelbart: någon annan kan ha ringt i ditt namn.

    { $organisation }
    { $site }

staff-passcode-subject = En administratör har tilldelat dig en supportkod
staff-passcode =
    Hej { $user_name }!

    Supportkoden för { $account } fungerar en gång och bara vid personalens inloggning, med ditt lösenord:

    { $site }/helpdesk/
    { $site }/admin/

    Om du inte har bett om detta ska du kontakta supporten omedelbart: någon annan kan ha ringt i ditt namn.

    { $organisation }

one-time-code-subject = Din kod för { $task }
one-time-code =
    Hej { $user_name }!

    Din kod är { $code }.

    Ange den på sidan som bad om den. Den kan användas en gång, under en kort tid. Ge den inte till någon. Supporten kommer aldrig att be om den.

    Om du inte har begärt någon kod har någon annan försökt använda ditt konto { $account }. Meddela supporten.

    { $organisation }
    { $site }

administrator-done-subject = Självbetjäning: { $task }, utfört för { $account }
administrator-done =
    ”{ $task }” utfördes för { $user_name } ({ $account }) { $time }.

    { $organisation }
    { $site }

objection-link = Var det inte du? Lås din självbetjäning med den här länken. Den fungerar en gång och gäller i sju dagar:

report-cleared-subject = Din anmälan har avslutats
report-cleared =
    Hej { $user_name }!

    Anmälan ”Det var inte jag” för ditt konto { $account } avslutades { $time }. Självbetjäningen är upplåst och alla spärrade metoder som inte har tagits bort fungerar igen.

    Om du inte har bett om detta ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = ”Det var inte jag” anmäldes under en återställning ({ $account })
administrator-recovery-objection =
    ”Det var inte jag” anmäldes
    { $user_name } ({ $account }), { $time }

    Inget låstes eller spärrades, eftersom e-postmeddelandet hör till en supportkod som godkändes efter en tidigare anmälan. Antingen läser någon annan e-posten, eller så gick supportkoden till fel person. Fråga användaren.

    { $organisation }
    { $site }

administrator-objection-subject = ”Det var inte jag” anmäldes ({ $account })
administrator-objection =
    ”Det var inte jag” anmäldes
    { $user_name } ({ $account }), { $time }

    Självbetjäningen är låst i 24 timmar och de berörda metoderna är spärrade. Lösenordet fungerar fortfarande. Kontrollera kontot nu: det visas i översikten på administrationswebbplatsen.

    { $organisation }
    { $site }

administrator-security-subject = Säkerhetsinställningar har ändrats hos { $organisation }
administrator-security =
    Ändringen nedan gjordes { $time }. Om du inte väntade dig den, kontrollera granskningsloggen på administrationswebbplatsen nu.

    { $site }

administrator-failed-subject = Självbetjäning: { $task }, misslyckades för { $account }
administrator-failed =
    ”{ $task }” för { $user_name } ({ $account }) misslyckades { $time }: { $reason }.

    Mer information finns i granskningsloggen på administrationswebbplatsen.

    { $organisation }
    { $site }

test-subject = Testmeddelande från { $organisation }
test =
    Det här är ett test av e-postservrarna hos { $organisation }. Det skickades { $time }.

    Servrarna fungerar. Du behöver inte göra något.

    { $site }

registration-invitation-subject = Konfigurera återställning av lösenord
registration-invitation =
    Hej { $user_name }!

    Med självbetjäning kan du själv ange ett nytt lösenord för ditt konto { $account } när du har glömt det, och låsa upp ditt konto – när som helst och utan att ringa. Registrera dig nu. Det tar några minuter:

    { $site }

    { $organisation }

registration-reminder-subject = Påminnelse: konfigurera återställning av lösenord
registration-reminder =
    Hej { $user_name }!

    Du har ännu inte ställt in hur du verifierar din identitet för ditt konto { $account }. Utan det kan du inte själv ange ett nytt lösenord när du har glömt det. Registrera dig nu. Det tar några minuter:

    { $site }

    { $organisation }

registration-passcode-subject = Konfigurera återställning av lösenord
registration-passcode =
    Hej { $user_name }!

    Du behöver en supportkod för att registrera ditt konto { $account }. Be supporten om en supportkod. Administratörer och operatörer vänder sig till en administratör. Ange sedan koden här:

    { $site }

    { $organisation }

registration-incomplete-subject = Lägg till en metod till för att återställa lösenordet
registration-incomplete =
    Hej { $user_name }!

    Ditt konto { $account } behöver en metod till, annars kanske du inte kan återställa ett glömt lösenord. Återställning hemifrån kan kräva fler metoder än på jobbet. Det tar några minuter att lägga till en:

    { $site }

    { $organisation }

registration-codes-void-subject = Dina återställningskoder fungerar inte längre
registration-codes-void =
    Hej { $user_name }!

    Tjänsten har återställts efter ett avbrott, och återställningskoderna för ditt konto { $account } fungerar inte längre. Registrera dig igen med ditt lösenord, så att du kan återställa det om du glömmer det:

    { $site }

    { $organisation }

registration-deadline = Registrera dig senast { $deadline }. Därefter behöver du en supportkod från supporten.
registration-location = Du kan bara registrera dig med ditt lösenord i din organisations nätverk. På andra platser behöver du en supportkod från supporten.

update-invitation-subject = Uppdatera dina säkerhetsfrågor
update-invitation =
    Hej { $user_name }!

    Din organisation har ändrat sina regler för säkerhetsfrågor. Frågorna för ditt konto { $account } uppfyller dem inte längre.

    Välj nya så att du även i fortsättningen kan återställa ett glömt lösenord själv. Öppna den här adressen och ändra dina frågor:

    { $site }

    { $organisation }

update-reminder-subject = Påminnelse: dina säkerhetsfrågor är inaktuella
update-reminder =
    Hej { $user_name }!

    Säkerhetsfrågorna för ditt konto { $account } uppfyller fortfarande inte organisationens regler.

    Välj nya. Öppna den här adressen och ändra dina frågor:

    { $site }

    { $organisation }

password-expiry-subject = Ditt lösenord går snart ut
password-expiry =
    Hej { $user_name }!

    Lösenordet för ditt konto { $account } går ut { $expires }. Därefter kan du inte logga in med det förrän du har ändrat det.

    Ändra det innan dess, på din dator eller här:

    { $site }

    { $organisation }

address-code-subject = Din kod för { $task }
address-code =
    Hej!

    Din kod är { $code }.

    Ange den på sidan som bad om den för att registrera den här adressen. Den kan användas en gång, under en kort tid. Ge den inte till någon.

    Om du inte har begärt någon kod har någon skrivit din adress av misstag. Du behöver inte göra något.

    { $organisation }
    { $site }

private-address-changed-subject = Din privata e-postadress har ändrats
private-address-changed =
    Hej { $user_name }!

    Den privata e-postadressen för ditt konto { $account } registrerades, ändrades eller togs bort { $time }.

    Om det var du behöver du inte göra något. Om det inte var du ska du kontakta supporten omedelbart: alla som kan läsa e-post på den adressen kan eventuellt återställa ditt lösenord.

    { $organisation }
    { $site }

method-added-subject = En metod har lagts till i ditt konto
method-added =
    Hej { $user_name }!

    En verifieringsmetod för ditt konto { $account } lades till { $time }:

    { $method }

    Om det var du behöver du inte göra något. Om det inte var du ska du kontakta supporten omedelbart: den som lade till metoden kan eventuellt återställa ditt lösenord.

    { $organisation }
    { $site }

first-password-subject = Välj ditt lösenord för { $organisation }
first-password =
    Hej { $user_name }!

    Ditt konto hos { $organisation } är klart. Ditt användarnamn är { $account }.

    Öppna den här länken för att välja ditt lösenord:

    { $link }

    Den fungerar en gång, från { $valid_from } till { $expires }. Vidarebefordra den inte: den som har länken kan ta över ditt konto.

    Ta bort det här meddelandet om du inte väntade dig det.

    { $organisation }

approval-request-subject = Supporten ber om ditt godkännande
approval-request =
    Supporten behöver ditt godkännande för att hjälpa { $user_name } ({ $account }). Verifiera din identitet här och besluta senast { $expires }:

    { $link }

    Godkänn bara om du själv har kontrollerat att personen har bett om hjälp.

    { $organisation }

method-removed-subject = En metod har tagits bort från ditt konto
method-removed =
    Hej { $user_name }!

    En verifieringsmetod för ditt konto { $account } togs bort { $time }:

    { $method }

    Om du själv gjorde det eller bad om det behöver du inte göra något. Om inte, kontakta supporten omedelbart.

    { $organisation }
    { $site }

task-unknown-subject = Vi vet inte hur det gick: { $task }
task-unknown =
    Hej { $user_name }!

    Vi vet inte om ”{ $task }” genomfördes för kontot { $account } den { $time }.

    Kontrollera om det genomfördes innan du försöker igen.

    Om det inte var du ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

administrator-unknown-subject = Vi vet inte hur det gick: { $task } ({ $account })
administrator-unknown =
    Vi vet inte om ”{ $task }” genomfördes för kontot { $account } den { $time }.

    Mer information finns i granskningsloggen på administrationswebbplatsen.

    { $organisation }
    { $site }

passcode-vouched-subject = En kollega har hämtat en supportkod åt dig
passcode-vouched =
    Hej { $user_name }!

    { $voucher } hämtade { $time } en supportkod för ditt konto { $account }. Den som har koden kan välja ett nytt lösenord.

    Om du inte har bett om detta ska du kontakta supporten omedelbart.

    { $organisation }
    { $site }

contact-recorded-subject = Din privata kontaktuppgift har noterats
contact-recorded =
    Hej { $user_name }!

    Din organisation har noterat den här privata kontaktuppgiften för ditt konto { $account }: { $contact }

    Den ersätter en eventuell tidigare uppgift, så kontrollera stavningen. Efter sju dagar kan den få koder som hjälper dig att registrera dig och att återställa lösenordet hemifrån. En sådan kod räcker aldrig ensam. Om kontaktuppgiften är din behöver du inte göra något.

    { $organisation }

contact-removed-subject = Din privata kontaktuppgift har tagits bort
contact-removed =
    Hej { $user_name }!

    Din organisation har tagit bort den privata kontaktuppgift som var noterad för ditt konto { $account }. Den får inga fler koder. En annan kontaktuppgift kan ha ersatt den.

    { $organisation }

contact-objection-link = Är det fel? Anmäl det med den här länken, så får ingen noterad kontaktuppgift någon kod för ditt konto. Länken gäller i sju dagar:

administrator-contact-objection-subject = En noterad kontaktuppgift anmäldes som felaktig ({ $account })
administrator-contact-objection =
    En noterad kontaktuppgift anmäldes som felaktig
    { $user_name } ({ $account }), { $time }

    Kontaktuppgiften är spärrad och inget annat är låst. Fråga användaren och personalavdelningen, kontrollera vem som importerade uppgiften och avsluta sedan anmälan på användarens sida på administrationswebbplatsen.

    { $organisation }
    { $site }
