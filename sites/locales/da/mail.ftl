password-reset-subject = Din adgangskode er blevet nulstillet
password-reset =
    Hej { $user_name }

    Adgangskoden til din konto { $account } blev nulstillet den { $time } via ”{ $task }”.

    Hvis det var dig, behøver du ikke gøre noget. Hvis det ikke var dig, skal du straks kontakte din helpdesk: En anden kan have bestået identitetskontrollen i dit navn.

    { $organisation }
    { $site }

password-changed-subject = Din adgangskode er blevet ændret
password-changed =
    Hej { $user_name }

    Adgangskoden til din konto { $account } blev ændret den { $time }.

    Hvis det var dig, behøver du ikke gøre noget. Hvis det ikke var dig, skal du straks kontakte din helpdesk: En anden kender din adgangskode.

    { $organisation }
    { $site }

account-unlocked-subject = Din konto er blevet låst op
account-unlocked =
    Hej { $user_name }

    Din konto { $account } blev låst op den { $time }. Din adgangskode er ikke ændret.

    Hvis det ikke var dig, skal du straks kontakte din helpdesk: En anden kan have bestået identitetskontrollen i dit navn.

    { $organisation }
    { $site }

registered-subject = Du er registreret til selvbetjening
registered =
    Hej { $user_name }

    Der blev registreret sikkerhedsspørgsmål for din konto { $account } den { $time }. Med dine svar kan du selv nulstille din adgangskode og låse din konto op.

    Hvis det ikke var dig, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

profile-changed-subject = Dine sikkerhedsspørgsmål er blevet ændret
profile-changed =
    Hej { $user_name }

    Sikkerhedsspørgsmålene for din konto { $account } blev ændret den { $time }.

    Hvis det var dig, behøver du ikke gøre noget. Hvis det ikke var dig, skal du straks kontakte din helpdesk: En anden kender muligvis svarene, som kan bruges til at nulstille din adgangskode.

    { $organisation }
    { $site }

task-done-subject = Udført: { $task }
task-done =
    Hej { $user_name }

    ”{ $task }” blev udført for din konto { $account } den { $time }.

    Hvis det ikke var dig, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

task-failed-subject = Ikke udført: { $task }
task-failed =
    Hej { $user_name }

    ”{ $task }” for din konto { $account } kunne ikke fuldføres den { $time } ({ $reason }).

    Du kan prøve igen. Hvis det mislykkes igen, skal du kontakte din helpdesk og oplyse koden i parentesen. Hvis det ikke var dig, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

lock-lifted-subject = Helpdesk har låst selvbetjening op for dig
lock-lifted =
    Hej { $user_name }

    Selvbetjening for din konto { $account } var låst. Helpdesk låste den op den { $time }.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

helpdesk-reset-subject = Helpdesk har nulstillet din adgangskode
helpdesk-reset =
    Hej { $user_name }

    Helpdesk angav en ny adgangskode til din konto { $account } den { $time }. Din gamle adgangskode virker ikke længere.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk: En anden kan have ringet i dit navn.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = Helpdesk har låst din konto op
helpdesk-unlocked =
    Hej { $user_name }

    Helpdesk låste din konto { $account } op den { $time }. Din adgangskode er ikke ændret.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

account-not-locked-subject = Din konto var ikke låst
account-not-locked =
    Hej { $user_name }

    Der blev bedt om oplåsning af din konto { $account } den { $time }, men kontoen var ikke låst. Din adgangskode er ikke ændret.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

helpdesk-enabled-subject = Helpdesk har aktiveret din konto
helpdesk-enabled =
    Hej { $user_name }

    Helpdesk aktiverede din konto { $account } den { $time }. Din adgangskode er ikke ændret.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

must-change-password-subject = Du skal skifte din adgangskode
must-change-password =
    Hej { $user_name }

    Den { $time } bad helpdesk dig om at skifte adgangskoden til din konto { $account }. Du skal vælge en ny, næste gang du logger på.

    Spørg din helpdesk, hvis du ikke ved hvorfor.

    { $organisation }
    { $site }

must-update-profile-subject = Vælg nye sikkerhedsspørgsmål
must-update-profile =
    Hej { $user_name }

    Den { $time } bad helpdesk dig om at vælge nye sikkerhedsspørgsmål for din konto { $account }. Du skal vælge dem, næste gang du bruger dette websted.

    Spørg din helpdesk, hvis du ikke ved hvorfor.

    { $organisation }
    { $site }

passcode-delivery-subject = Din supportkode
passcode-delivery =
    Hej { $user_name }

    Helpdesk tildelte en supportkode til din konto { $account } den { $time }. Du kan bruge den én gang til at få adgang til din konto igen.

    { $code }

    Den gælder fra { $valid_from } til { $expires }. Giv den ikke til nogen, heller ikke til helpdesk.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk: En anden kan have ringet i dit navn.

    { $organisation }
    { $site }

passcode-assigned-subject = Helpdesk har tildelt dig en supportkode
passcode-assigned =
    Hej { $user_name }

    Helpdesk tildelte en supportkode til din konto { $account } den { $time }. Du kan bruge den én gang til at få adgang til din konto igen.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk: En anden kan have ringet i dit navn.

    { $organisation }
    { $site }

staff-passcode-subject = En administrator har tildelt dig en supportkode
staff-passcode =
    Hej { $user_name }

    Supportkoden til { $account } virker én gang og kun ved personalets login sammen med din adgangskode:

    { $site }/helpdesk/
    { $site }/admin/

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk: En anden kan have ringet i dit navn.

    { $organisation }

one-time-code-subject = Din kode til { $task }
one-time-code =
    Hej { $user_name }

    Din kode er { $code }.

    Skriv den på den side, der bad om den. Den kan bruges én gang og kun i kort tid. Giv den ikke til nogen. Din helpdesk vil aldrig bede om den.

    Hvis du ikke har bedt om en kode, har en anden forsøgt at bruge din konto { $account }. Giv din helpdesk besked.

    { $organisation }
    { $site }

administrator-done-subject = Selvbetjening: { $task }, udført for { $account }
administrator-done =
    ”{ $task }” blev udført for { $user_name } ({ $account }) den { $time }.

    { $organisation }
    { $site }

objection-link = Var det ikke dig? Lås din selvbetjening med dette link. Det virker én gang og gælder i syv dage:

report-cleared-subject = Din anmeldelse er lukket
report-cleared =
    Hej { $user_name }

    Anmeldelsen "Det var ikke mig" for din konto { $account } blev lukket den { $time }. Selvbetjening er låst op, og alle suspenderede metoder, der ikke blev fjernet, virker igen.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = "Det var ikke mig" blev anmeldt under en genoprettelse ({ $account })
administrator-recovery-objection =
    "Det var ikke mig" blev anmeldt
    { $user_name } ({ $account }), { $time }

    Intet blev låst eller suspenderet, fordi mailen hører til en supportkode, der blev godkendt efter en tidligere anmeldelse. Enten læser en anden med i postkassen, eller også gik supportkoden til den forkerte. Spørg brugeren.

    { $organisation }
    { $site }

administrator-objection-subject = "Det var ikke mig" blev anmeldt ({ $account })
administrator-objection =
    "Det var ikke mig" blev anmeldt
    { $user_name } ({ $account }), { $time }

    Selvbetjening er låst i 24 timer, og de berørte metoder er suspenderet. Adgangskoden virker stadig. Kontrollér kontoen nu: Den står i oversigten på administrationswebstedet.

    { $organisation }
    { $site }

administrator-security-subject = Sikkerhedsindstillinger er ændret hos { $organisation }
administrator-security =
    Ændringen nedenfor blev foretaget { $time }. Hvis du ikke forventede den, skal du kontrollere overvågningsloggen på administrationswebstedet nu.

    { $site }

administrator-failed-subject = Selvbetjening: { $task }, mislykkedes for { $account }
administrator-failed =
    ”{ $task }” for { $user_name } ({ $account }) mislykkedes den { $time }: { $reason }.

    Se flere oplysninger i overvågningsloggen på administrationswebstedet.

    { $organisation }
    { $site }

test-subject = Testmail fra { $organisation }
test =
    Dette er en test af mailserverne hos { $organisation }. Den blev sendt den { $time }.

    Serverne virker. Du behøver ikke gøre noget.

    { $site }

registration-invitation-subject = Konfigurer gendannelse af adgangskode
registration-invitation =
    Hej { $user_name }

    Med selvbetjening kan du selv angive en ny adgangskode til din konto { $account }, når du har glemt den, og låse din konto op – når som helst og uden at ringe. Registrer dig nu. Det tager et par minutter:

    { $site }

    { $organisation }

registration-reminder-subject = Påmindelse: Konfigurer gendannelse af adgangskode
registration-reminder =
    Hej { $user_name }

    Du har endnu ikke valgt, hvordan du bekræfter din identitet for din konto { $account }. Uden det kan du ikke selv angive en ny adgangskode, når du har glemt den. Registrer dig nu. Det tager et par minutter:

    { $site }

    { $organisation }

registration-passcode-subject = Konfigurer gendannelse af adgangskode
registration-passcode =
    Hej { $user_name }

    Du skal bruge en supportkode for at registrere din konto { $account }. Bed helpdesk om en supportkode. Administratorer og operatører skal spørge en administrator. Indtast derefter koden her:

    { $site }

    { $organisation }

registration-incomplete-subject = Tilføj endnu en metode til nulstilling af adgangskode
registration-incomplete =
    Hej { $user_name }

    Din konto { $account } skal have en metode mere, ellers kan du måske ikke nulstille en glemt adgangskode. Nulstilling hjemmefra kan kræve flere metoder end på arbejdet. Det tager et par minutter at tilføje en:

    { $site }

    { $organisation }

registration-codes-void-subject = Dine genoprettelseskoder virker ikke længere
registration-codes-void =
    Hej { $user_name }

    Tjenesten er blevet gendannet efter et nedbrud, og genoprettelseskoderne til din konto { $account } virker ikke længere. Registrer dig igen med din adgangskode, så du stadig kan nulstille den, hvis du glemmer den:

    { $site }

    { $organisation }

registration-deadline = Registrer dig senest { $deadline }. Derefter skal du bruge en supportkode fra helpdesk.
registration-location = Du kan kun registrere dig med din adgangskode på din organisations netværk. Andre steder skal du bruge en supportkode fra helpdesk.

update-invitation-subject = Opdater dine sikkerhedsspørgsmål
update-invitation =
    Hej { $user_name }

    Din organisation har ændret sine regler for sikkerhedsspørgsmål. Spørgsmålene for din konto { $account } overholder dem ikke længere.

    Vælg nye, så du fortsat selv kan nulstille en glemt adgangskode. Åbn denne adresse, og skift dine spørgsmål:

    { $site }

    { $organisation }

update-reminder-subject = Påmindelse: Dine sikkerhedsspørgsmål er forældede
update-reminder =
    Hej { $user_name }

    Sikkerhedsspørgsmålene for din konto { $account } overholder stadig ikke din organisations regler.

    Vælg nye. Åbn denne adresse, og skift dine spørgsmål:

    { $site }

    { $organisation }

password-expiry-subject = Din adgangskode udløber snart
password-expiry =
    Hej { $user_name }

    Adgangskoden til din konto { $account } udløber den { $expires }. Derefter kan du ikke logge på med den, før du har skiftet den.

    Skift den inden da, på din computer eller her:

    { $site }

    { $organisation }

address-code-subject = Din kode til { $task }
address-code =
    Hej

    Din kode er { $code }.

    Skriv den på den side, der bad om den, for at registrere denne adresse. Den kan bruges én gang og kun i kort tid. Giv den ikke til nogen.

    Hvis du ikke har bedt om en kode, har nogen skrevet din adresse ved en fejl. Du behøver ikke gøre noget.

    { $organisation }
    { $site }

private-address-changed-subject = Din private mailadresse er blevet ændret
private-address-changed =
    Hej { $user_name }

    Den private mailadresse for din konto { $account } blev registreret, ændret eller fjernet den { $time }.

    Hvis det var dig, behøver du ikke gøre noget. Hvis det ikke var dig, skal du straks kontakte din helpdesk: Alle, der kan læse mail på den adresse, kan muligvis nulstille din adgangskode.

    { $organisation }
    { $site }

method-added-subject = Der er føjet en metode til din konto
method-added =
    Hej { $user_name }

    Der blev føjet en bekræftelsesmetode til din konto { $account } den { $time }:

    { $method }

    Hvis det var dig, behøver du ikke gøre noget. Hvis det ikke var dig, skal du straks kontakte din helpdesk: Den, der tilføjede metoden, kan muligvis nulstille din adgangskode.

    { $organisation }
    { $site }

first-password-subject = Vælg din adgangskode til { $organisation }
first-password =
    Hej { $user_name }

    Din konto hos { $organisation } er klar. Dit brugernavn er { $account }.

    Åbn dette link for at vælge din adgangskode:

    { $link }

    Det virker én gang, fra { $valid_from } til { $expires }. Videresend det ikke: Den, der har linket, kan overtage din konto.

    Slet denne mail, hvis du ikke ventede den.

    { $organisation }

approval-request-subject = Helpdesk beder om din godkendelse
approval-request =
    Helpdesk skal have din godkendelse for at hjælpe { $user_name } ({ $account }). Bekræft din identitet her, og tag stilling senest { $expires }:

    { $link }

    Godkend kun, hvis du selv har kontrolleret, at denne person har bedt om hjælp.

    { $organisation }

method-removed-subject = Der er fjernet en metode fra din konto
method-removed =
    Hej { $user_name }

    Der blev fjernet en bekræftelsesmetode fra din konto { $account } den { $time }:

    { $method }

    Hvis du selv har gjort det eller bedt om det, behøver du ikke gøre noget. Hvis ikke, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

task-unknown-subject = Vi kender ikke resultatet: { $task }
task-unknown =
    Hej { $user_name }

    Vi ved ikke, om "{ $task }" blev gennemført for kontoen { $account } den { $time }.

    Kontrollér, om det blev gennemført, før du prøver igen.

    Hvis det ikke var dig, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

administrator-unknown-subject = Vi kender ikke resultatet: { $task } ({ $account })
administrator-unknown =
    Vi ved ikke, om "{ $task }" blev gennemført for kontoen { $account } den { $time }.

    Se flere oplysninger i overvågningsloggen på administrationswebstedet.

    { $organisation }
    { $site }

passcode-vouched-subject = En kollega har hentet en supportkode til dig
passcode-vouched =
    Hej { $user_name }

    { $voucher } hentede en supportkode til din konto { $account } den { $time }. Den, der har koden, kan vælge en ny adgangskode.

    Hvis du ikke har bedt om dette, skal du straks kontakte din helpdesk.

    { $organisation }
    { $site }

contact-recorded-subject = Din private kontaktoplysning er noteret
contact-recorded =
    Hej { $user_name }

    Din organisation har noteret denne private kontaktoplysning til din konto { $account }: { $contact }

    Den erstatter en eventuel tidligere, så kontrollér, at den er skrevet rigtigt. Efter syv dage kan den modtage koder, der hjælper dig med at registrere dig og nulstille din adgangskode hjemmefra. Sådan en kode er aldrig nok alene. Hvis kontaktoplysningen er din, skal du ikke gøre noget.

    { $organisation }

contact-removed-subject = Din private kontaktoplysning er fjernet
contact-removed =
    Hej { $user_name }

    Din organisation har fjernet den private kontaktoplysning, der var noteret til din konto { $account }. Den får ikke flere koder. En anden kontaktoplysning kan have erstattet den.

    { $organisation }

contact-objection-link = Er det forkert? Anmeld det med dette link, så får ingen noteret kontaktoplysning en kode til din konto. Linket gælder i syv dage:

administrator-contact-objection-subject = En noteret kontaktoplysning blev anmeldt som forkert ({ $account })
administrator-contact-objection =
    En noteret kontaktoplysning blev anmeldt som forkert
    { $user_name } ({ $account }), { $time }

    Kontaktoplysningen er suspenderet, og intet andet er låst. Spørg brugeren og personaleafdelingen, kontrollér, hvem der importerede oplysningen, og luk derefter anmeldelsen på brugerens side på administrationswebstedet.

    { $organisation }
    { $site }
