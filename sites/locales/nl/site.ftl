language-name = Nederlands
date-time = DD-MM-YYYY hh:mm
date-months = jan feb mrt apr mei jun jul aug sep okt nov dec

skip = Naar de inhoud
language = Taal
site-self-service = Selfservice
# As in English
site-helpdesk = Helpdesk
signed-in-as = Aangemeld als { $name }
served-by = Server: { $node }
# As in English
help = Help
# As in English
call-helpdesk = Helpdesk: { $phone }
show = Weergeven
hide = Verbergen
copy = Kopiëren
copied = Gekopieerd
download = Downloaden
print = Afdrukken
continue = Doorgaan
cancel = Annuleren
save = Opslaan
to-start = Naar de startpagina
try-again = Opnieuw proberen
please-check = Er is een probleem
# As in English
code = Code
request = Verzoek

home-title = Wat wilt u doen?
home-lead = -
maintenance-notice = -
home-reset = Wachtwoord vergeten
home-change = Mijn wachtwoord wijzigen
home-methods = Wachtwoordherstel instellen
home-others = Andere opties
home-nothing = Er zijn nog geen taken beschikbaar. Een beheerder moet deze service eerst instellen.
your-user-name = Uw gebruikersnaam
your-user-name-hint = De naam waarmee u zich aanmeldt, of uw e‑mailadres.
same-name-hint = Als dezelfde gebruikersnaam ook in een ander domein bestaat, werkt de uwe alleen met het domein ervoor.
your-domain = Uw domein
search-instead = Zoeken op mijn naam
search-title = Zoek uw account
search-lead = Voer uw voor- en achternaam of uw volledige e‑mailadres in.
search-name = Uw naam of e‑mailadres
search = Zoeken
search-again = Opnieuw zoeken
search-choose = Wie van deze personen bent u?
search-nobody = We hebben geen overeenkomende gebruiker gevonden. Probeer een andere spelling of vraag de helpdesk om uw gebruikersnaam.

steps = Stappen van deze taak
part-who = Wie u bent
part-password = Wachtwoord
part-questions = Vragen
part-passcode = Toegangscode
part-new-password = Nieuw wachtwoord
part-unlock = Ontgrendelen
part-enable = Inschakelen
part-agreement = Voorwaarden
part-captcha = Controle
part-methods = Verificatie
# As in English
part-mail-code = Code
part-notifications = Meldingen
part-private-address = Privéadres
part-custom = Gegevens
details = Gegevens
part-done = Gereed

for-user = Voor
not-you = Bent u dit niet?
questions-title = Beantwoord uw beveiligingsvragen
answers-hint = Antwoorden zijn niet hoofdlettergevoelig en extra spaties worden genegeerd.
password-title = Voer uw wachtwoord in
password-lead = Het wachtwoord waarmee u zich nu aanmeldt.
profile-title = Kies uw beveiligingsvragen
profile-lead = Als u uw wachtwoord ooit vergeet, bewijst u met deze antwoorden wie u bent. Kies antwoorden die u onthoudt en die anderen niet kunnen achterhalen.
choose-a-question = Kies een vraag
please-choose = Maak een keuze
own-question = Schrijf een eigen vraag
your-answer = Uw antwoord
answer-length = { $count ->
    [one] Gebruik voor elk antwoord minimaal { $count } teken.
   *[other] Gebruik voor elk antwoord minimaal { $count } tekens.
}
answer-is-kept = De helpdesk kan dit antwoord inzien om uw identiteit te verifiëren wanneer u belt.
new-password-title = Kies een nieuw wachtwoord
set-new-password = Wachtwoord instellen
unlock-title = Ontgrendel uw account
unlock-lead = We ontgrendelen nu uw account. Uw wachtwoord verandert niet.
unlock-my-account = Account ontgrendelen
enable-title = Schakel uw account in
enable-lead = We schakelen nu uw account in. Uw wachtwoord verandert niet.
enable-my-account = Account inschakelen
passcode = Toegangscode
passcode-title = Voer uw toegangscode in
passcode-lead = Deze werkt één keer. Hoofdlettergebruik, spaties en streepjes maken niet uit.
agreement-title = Lees en accepteer
accept = Ik heb dit gelezen en ga akkoord
captcha-title = Een korte controle
captcha-lead = Deze controle houdt geautomatiseerde pogingen tegen. Er komen geen afbeeldingen, geluiden of derden aan te pas.
captcha-works = Uw browser voert de controle uit. Dit duurt enkele seconden.
captcha-done = Uw browser heeft de controle voltooid. U kunt doorgaan.
captcha-sum = Hoeveel is { $one } plus { $other }?
captcha-type = Typ het getal.
captcha-pause = { $count ->
    [one] U kunt het antwoord { $count } seconde na het openen van deze pagina verzenden.
   *[other] U kunt het antwoord { $count } seconden na het openen van deze pagina verzenden.
}
captcha-instead = Liever een vraag beantwoorden
methods-title = Hoe wilt u bewijzen wie u bent?
methods-lead = Kies de methode die voor u het gemakkelijkst is. Mislukte pogingen van alle methoden worden bij elkaar opgeteld.
methods = Methoden
method-questions = Mijn beveiligingsvragen beantwoorden
method-password = Mijn huidige wachtwoord typen
method-mail-code = Een code per e‑mail ontvangen
choose-another-way = Andere methode kiezen
stuck = Ik heb hulp nodig
methods-have-none = Ik heb geen van deze
stuck-no-method = Neem contact op met de helpdesk als u nooit een methode hebt geregistreerd of uw methoden kwijt bent. Beheerders en helpdeskmedewerkers nemen contact op met een beheerder.
stuck-helpdesk = De helpdesk kan u helpen weer toegang tot uw account te krijgen.
mail-code-title = Ontvang een code per e‑mail
mail-code-to = We sturen een code naar
mail-at-hand = Zorg dat u nu bij uw e‑mail kunt.
mail-code-sent-title = Voer de code uit de e‑mail in
mail-code-sent-to = Als uw e‑mailadres bij ons bekend is, hebben we een code gestuurd naar
code-to-private = het persoonlijke e‑mailadres dat u hebt geregistreerd
code-to-private-or-other = het persoonlijke e‑mailadres dat u hebt geregistreerd, of anders uw zakelijke e‑mailadres
code-digits = { $count ->
    [one] Een code heeft { $count } cijfer.
   *[other] Een code heeft { $count } cijfers.
}
code-life = { $count ->
    [one] De code is { $count } minuut geldig, in deze browser.
   *[other] De code is { $count } minuten geldig, in deze browser.
}
send-code = Code verzenden
send-another-code = Nieuwe code verzenden
private-title = Registreer een persoonlijk e‑mailadres
private-lead = Als u uw wachtwoord vergeet, kunnen we een code naar dit adres sturen om uw identiteit te verifiëren. Kies een adres waar u zonder dat wachtwoord bij kunt.
private-address = Persoonlijk e‑mailadres
private-present = Uw persoonlijke e‑mailadres is
private-keep = Dit adres behouden
private-without = Doorgaan zonder adres
private-remove = Verwijderen
private-other = Ander adres gebruiken
private-sent-to = We hebben een e‑mail gestuurd naar
notifications-title = Kies uw meldingen
notifications-lead = We sturen ze naar uw zakelijke e‑mailadres.
notifications-when = Stuur mij in deze gevallen een melding
notifications-always = Deze meldingen ontvangt u altijd, als uw organisatie meldingen verstuurt:
notification-password = Mijn wachtwoord is gewijzigd
notification-account = Mijn account is ontgrendeld of ingeschakeld
notification-questions = Mijn profiel of mijn persoonlijke e‑mailadres is gewijzigd
notification-other = Er is een andere taak uitgevoerd
notification-failure = Een taak is mislukt
notification-helpdesk = De helpdesk heeft iets voor mij gedaan
notification-reminders = Ik moet me registreren, of mijn wachtwoord verloopt binnenkort

label-user-name = Gebruikersnaam
label-password = Wachtwoord
label-current-password = Huidig wachtwoord
label-new-password = Nieuw wachtwoord
label-new-password-again = Nieuw wachtwoord bevestigen
label-answer = Antwoord { $number }
label-question = Vraag { $number }
label-sum = Antwoord

rule-min = { $count ->
    [one] Minimaal { $count } teken
   *[other] Minimaal { $count } tekens
}
rule-max = { $count ->
    [one] Maximaal { $count } teken
   *[other] Maximaal { $count } tekens
}
rule-kinds = Minimaal { $count } van deze soorten: hoofdletters, kleine letters, cijfers, symbolen
rule-names = Bevat niet uw naam of uw gebruikersnaam
rule-names-of-user = Bevat niet de naam of de gebruikersnaam van deze gebruiker
rule-row = { $count ->
    [one] Geen enkel teken twee keer achter elkaar
   *[other] Geen enkel teken meer dan { $count } keer achter elkaar
}
rule-often = { $count ->
    [one] Geen enkel teken meer dan één keer
   *[other] Geen enkel teken meer dan { $count } keer
}
rule-sequence = { $count ->
    [one] Maximaal { $count } letter of cijfer in een reeks, zoals abc of 321
   *[other] Maximaal { $count } letters of cijfers in een reeks, zoals abc of 321
}
rule-palindrome = Achterstevoren niet hetzelfde
rule-ends = { $count ->
    [one] Maximaal { $count } teken van het begin achterstevoren herhaald aan het eind
   *[other] Maximaal { $count } tekens van het begin achterstevoren herhaald aan het eind
}
rule-part = { $count ->
    [one] Geen deel van meer dan { $count } teken dat achterstevoren hetzelfde is
   *[other] Geen deel van meer dan { $count } tekens dat achterstevoren hetzelfde is
}
rule-words = Bevat geen geblokkeerd woord
rule-word = Is geen geblokkeerd woord
rule-properties = Geen gegevens van uw account, zoals uw e‑mailadres
rule-properties-of-user = Geen accountgegevens van deze gebruiker, zoals het e‑mailadres
rule-breached = Niet bekend uit een datalek
rule-common = Geen veelgebruikt wachtwoord
rule-at-least = { $kind }: minimaal { $count }
rule-at-most = { $kind }: maximaal { $count }
rule-none = { $kind }: geen
kind-capitals = Hoofdletters
kind-small = Kleine letters
# As in English
kind-letters = Letters
kind-digits = Cijfers
kind-others = Symbolen
kind-spaces = Spaties
kind-non-ascii = Letters met accenten en andere tekens die niet op een Engels toetsenbord staan
kind-listed = Tekens uit { $list }
kind-different = Verschillende tekens
rule-keyboard = { $count ->
    [one] Maximaal { $count } aangrenzende toets op een rij, zoals asdf
   *[other] Maximaal { $count } aangrenzende toetsen op een rij, zoals asdf
}
rule-similar = { $count ->
    [one] Maximaal { $count } teken uit uw huidige wachtwoord
   *[other] Maximaal { $count } opeenvolgende tekens uit uw huidige wachtwoord
}
rule-history = { $count ->
    [one] Niet het laatste wachtwoord
   *[other] Geen van de laatste { $count } wachtwoorden
}
rule-age = { $count ->
    [one] Het huidige wachtwoord is minimaal { $count } dag oud
   *[other] Het huidige wachtwoord is minimaal { $count } dagen oud
}
rule-more = Voor uw account kunnen nog andere regels gelden. We controleren die wanneer u het formulier verzendt.
password-rules = Wachtwoordregels
rule-interval = Minimale tijd tussen wijzigingen: { $span }
rule-same = Beide velden zijn gelijk
strength = Sterkte
strength-is = { $score ->
    [0] Zeer zwak
    [1] Zwak
    [2] Redelijk
    [3] Sterk
   *[other] Zeer sterk
}

done-title-questions = Uw beveiligingsvragen zijn opgeslagen
done-title-password = Uw wachtwoord is gewijzigd
done-title-unlock = Uw account is ontgrendeld
done-title-not-locked = Uw account was niet vergrendeld
done-title-notifications = Uw keuzes zijn opgeslagen
done-title-custom = Gereed
done-questions = U kunt ze voortaan gebruiken als u uw wachtwoord vergeet of als uw account is vergrendeld.
done-password = Gebruik voortaan het nieuwe wachtwoord. Een telefoon of ander apparaat met een oud wachtwoord kan uw account vergrendelen. Werk het daar bij.
done-unlock = U kunt zich weer aanmelden met uw huidige wachtwoord. Een telefoon of ander apparaat met een oud wachtwoord kan uw account vergrendelen. Werk het daar bij.
done-not-locked = Probeer u aan te melden met uw wachtwoord. Als uw wachtwoord niet wordt geaccepteerd, stel het dan opnieuw in via de startpagina.
done-password-unblocked = Deze site had uw wachtwoord na foute pogingen geblokkeerd en accepteert het nu weer.
done-title-barred = U kunt zich nog niet aanmelden
done-title-unconfirmed = Het resultaat is niet bevestigd
unix-password-expired = Unix-computers kunnen het wachtwoord nog als verlopen beschouwen (shadowLastChange).
result-unconfirmed = De directory heeft de aanvraag geaccepteerd, maar het resultaat kon niet worden bevestigd.
done-still-locked = Uw account is nog steeds vergrendeld. Neem contact op met de helpdesk.
done-still-disabled = Uw account is uitgeschakeld. Neem contact op met de helpdesk.
done-still-expired = Uw account is verlopen, is nog niet geldig of was te lang inactief. Neem contact op met de helpdesk.
reset-may-unlock = Mogelijk wordt de vergrendeling opgeheven als het wachtwoord opnieuw wordt ingesteld.
done-must-change = U moet uw wachtwoord bij de volgende aanmelding wijzigen.
done-notifications = U ontvangt de e‑mails die u hebt gekozen.
done-custom = Alles waar u om hebt gevraagd, is uitgevoerd.
systems-ahead = Het nieuwe wachtwoord wordt ook ingesteld in:
systems-title = Andere systemen
system-set = Het nieuwe wachtwoord is ingesteld.
system-accepted = Het systeem heeft het nieuwe wachtwoord geaccepteerd. Meld u daar aan om het te controleren.
system-refused = Het systeem heeft het nieuwe wachtwoord geweigerd. Het wachtwoord is daar niet gewijzigd.
system-unreachable = Het nieuwe wachtwoord heeft het systeem niet bereikt. Het wachtwoord is daar niet gewijzigd.
system-unknown = Het systeem heeft niet gereageerd. Daar werkt ofwel het nieuwe, ofwel het oude wachtwoord.
system-no-account = Daar is geen account gevonden.
system-not-allowed = Het wachtwoord van dit account kan niet van hieruit worden ingesteld. Het is niet gewijzigd.
system-temporary = Een tijdelijk wachtwoord wordt daar niet ingesteld. De gebruiker kan een wachtwoord voor alle systemen instellen door het wachtwoord op de selfservicesite te wijzigen.
systems-task = Nieuw wachtwoord in { $systems }
systems-retry = Voer het nieuwe wachtwoord nogmaals in om het opnieuw te proberen in de systemen waar het is mislukt.
systems-other-password = Voer het nieuwe wachtwoord in dat u zojuist hebt ingesteld.
close-to-logon = Sluit dit venster om terug te gaan naar het aanmeldingsscherm.
close-window = Sluit dit venster als dit een gedeelde computer is.
unknown-outcome = De directory van uw organisatie heeft niet op het verzoek gereageerd. Het is onzeker of de wijziging is doorgevoerd.
unknown-password = Probeer u eerst aan te melden met het nieuwe wachtwoord. Als dat niet wordt geaccepteerd, is uw oude wachtwoord nog geldig: start deze taak dan opnieuw.
unknown-unlock = Probeer u aan te melden met uw wachtwoord. Als uw account nog steeds is vergrendeld, start deze taak dan opnieuw.
unknown-other = Wacht twee minuten en start deze taak dan voor de zekerheid opnieuw.

not-a-passcode = Dit is geen toegangscode: een toegangscode heeft { $least } tot { $most } letters en cijfers.
attempts-left = { $count ->
    [one] { $wrong } U hebt nog { $count } poging.
   *[other] { $wrong } U hebt nog { $count } pogingen.
}
wrong-answers = We konden uw identiteit niet verifiëren met deze antwoorden. Controleer ook de gebruikersnaam.
wrong-answer = Dit antwoord is onjuist.
wrong-passcode = Deze toegangscode is onjuist, al gebruikt of verlopen.
check-over = Deze controle is verlopen. Hier is een nieuwe.
check-wrong = Dat is onjuist. Hier is een andere vraag.
check-not-done = Uw browser heeft de controle niet voltooid en u hebt geen antwoord getypt. Beantwoord de vraag om door te gaan.
too-early = { $count ->
    [one] Dat was sneller dan een mens typt. Verzend het over { $count } seconde opnieuw.
   *[other] Dat was sneller dan een mens typt. Verzend het over { $count } seconden opnieuw.
}
wrong-code = Deze code is onjuist, al gebruikt of verlopen.
wrong-name-or-code = De gebruikersnaam of de code is onjuist, of de code is al gebruikt of verlopen.
no-code-sent = Er is nog geen code verzonden. Vraag er eerst een aan.
too-many-codes = Er is zojuist een code verzonden, of er zijn het afgelopen uur meerdere verzonden. Over { $span } kunt u een nieuwe aanvragen.
international-domain = Internationale tekens na de @ worden niet ondersteund. Gebruik een ander adres.
not-an-address = Dit is geen e‑mailadres. Gebruik een adres zoals anna@example.com.
not-a-private-address = Dit domein is van uw organisatie, dus u hebt mogelijk uw wachtwoord nodig om daar e‑mail te lezen. Gebruik een ander adres.
choose-method = Kies een van deze opties.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Gebruik { $least } tot { $most } teken.
   *[other] Gebruik { $least } tot { $most } tekens.
}
accept-first = Accepteer de bovenstaande tekst om door te gaan.
wrong-password = De gebruikersnaam of het wachtwoord is onjuist, of aanmelden met dit account is momenteel niet mogelijk. Het is mogelijk vergrendeld.
role-on-helpdesk = Uw wachtwoord is juist, maar u hebt geen rol op deze site. U hebt wel een rol op de helpdesksite: meld u daar aan, op /helpdesk/. Vraag een beheerder om een rol voor deze site.
role-on-admin = Uw wachtwoord is juist, maar u hebt geen rol op deze site. U hebt wel een rol op de beheersite: meld u daar aan, op /admin/. Vraag een beheerder om een rol voor deze site.
field-empty = Vul dit veld in.
field-too-long = Dit is langer dan toegestaan (256 tekens).
field-control = Dit bevat een teken dat hier niet is toegestaan.
name-invalid = Voer uw gebruikersnaam in, zoals jjansen, CORP\jjansen of jjansen@example.com.
search-invalid = Voer minimaal twee letters van uw naam in, of uw volledige e‑mailadres.
search-too-many = Er zijn te veel personen gevonden. Typ een groter deel van uw naam.
confirmation-differs = De twee nieuwe wachtwoorden komen niet overeen.
same-as-current = Het nieuwe wachtwoord is hetzelfde als het huidige.
domain-refuses-password = Uw organisatie accepteert dit wachtwoord niet. Mogelijk is het te kort, te eenvoudig of al eerder gebruikt, of is de vorige wijziging te recent. Kies een ander wachtwoord.
password-maybe-used = Uw organisatie accepteert dit wachtwoord niet. Het is mogelijk al eerder gebruikt. Kies een ander wachtwoord.
directory-too-short = Uw organisatie vereist een langer wachtwoord. Kies een ander wachtwoord.
directory-too-long = Uw organisatie vereist een korter wachtwoord. Kies een ander wachtwoord.
directory-name-token = Het wachtwoord bevat een deel van de naam, de afdeling of het e‑mailadres van het account (tekens achter elkaar: { $count }). Kies een ander wachtwoord.
directory-too-simple = Uw organisatie accepteert dit wachtwoord niet, omdat het te eenvoudig of te kort is. Kies een ander wachtwoord.
choose-question = Kies een vraag uit de lijst.
question-unknown = Deze vraag staat niet meer in de lijst.
question-twice = U hebt deze vraag twee keer gekozen.
question-length = Schrijf een vraag van { $min } tot 300 tekens.
answer-too-short = { $min ->
    [one] Gebruik minimaal { $min } teken.
   *[other] Gebruik minimaal { $min } tekens.
}
answer-twice = U hebt dit antwoord al op een andere vraag gegeven.
answer-in-question = Dit antwoord staat al in de vraag.
question-unanswered = De vraag ‘{ $question }’ moet worden beantwoord.
optional-count = Kies { $wanted } van de optionele vragen.
own-count = { $wanted ->
    [one] Schrijf { $wanted } eigen vraag.
   *[other] Schrijf { $wanted } eigen vragen.
}
password-too-short = { $min ->
    [one] Gebruik minimaal { $min } teken.
   *[other] Gebruik minimaal { $min } tekens.
}
password-too-long = { $max ->
    [one] Gebruik maximaal { $max } teken.
   *[other] Gebruik maximaal { $max } tekens.
}
password-kinds = Combineer minimaal { $kinds } van deze soorten: hoofdletters, kleine letters, cijfers, symbolen. Spaties tellen niet mee.
password-holds-name = Gebruik niet uw naam of uw gebruikersnaam.
password-row = { $most ->
    [one] Gebruik hetzelfde teken niet twee keer achter elkaar.
   *[other] Gebruik hetzelfde teken maximaal { $most } keer achter elkaar.
}
password-often = { $most ->
    [one] Gebruik elk teken maar één keer.
   *[other] Gebruik hetzelfde teken maximaal { $most } keer.
}
password-sequence = { $most ->
    [one] Gebruik maximaal { $most } letter of cijfer in een reeks, zoals abc of 321.
   *[other] Gebruik maximaal { $most } letters of cijfers in een reeks, zoals abc of 321.
}
password-palindrome = Kies een wachtwoord dat achterstevoren niet hetzelfde is.
password-ends = { $most ->
    [one] Herhaal maximaal { $most } teken van het begin achterstevoren aan het eind.
   *[other] Herhaal maximaal { $most } tekens van het begin achterstevoren aan het eind.
}
password-part = { $most ->
    [one] Geen enkel deel van meer dan { $most } teken mag achterstevoren hetzelfde zijn.
   *[other] Geen enkel deel van meer dan { $most } tekens mag achterstevoren hetzelfde zijn.
}
password-word = Kies een wachtwoord zonder geblokkeerd woord.
password-properties = Gebruik geen gegevens van uw account, zoals uw e‑mailadres.
password-breaks-rule = Het wachtwoord voldoet niet aan deze regel: { $rule }
password-used-before = Dit wachtwoord is al eerder gebruikt. Kies een ander wachtwoord.
password-too-young = U hebt uw wachtwoord pas gewijzigd en kunt het daarom nog niet opnieuw wijzigen. Neem contact op met de helpdesk als iemand anders het mogelijk kent.
password-too-young-until = U hebt uw wachtwoord pas gewijzigd. Vanaf { $at } kunt u het weer wijzigen. Neem contact op met de helpdesk als iemand anders het mogelijk kent.
password-breached = Dit wachtwoord is bekend uit een datalek, dus anderen kunnen het proberen. Kies een ander wachtwoord.
password-common = Dit wachtwoord wordt te veel gebruikt, ook met cijfers of symbolen erachter. Probeer een paar woorden die niets met elkaar te maken hebben, met een hoofdletter en een cijfer. De overige regels blijven gelden.

title-no-quorum = Momenteel niet beschikbaar
title-unknown-outcome = We kennen het resultaat niet
title-locked = Tijdelijk vergrendeld
title-ticket-used = Al uitgevoerd
title-not-found = Pagina niet gevonden
title-too-large = Te groot
title-bad-input = Verzoek niet begrepen
title-unauthenticated = Meld u aan
title-forbidden = Niet toegestaan
title-csrf = Herhaal deze stap
title-session-expired = Begin opnieuw
title-stale-revision = Intussen gewijzigd
title-other = Er is iets misgegaan
node-holds-no-key = Deze server heeft de benodigde sleutels nog niet ontvangen en kan u daarom niet helpen.
not-this-node = Deze server kan deze wijziging niet doorvoeren. Er is niets gewijzigd. Gebruik een van deze servers: { $nodes }
name-the-domain = Een van de directory’s van uw organisatie is momenteel niet bereikbaar. Er is niets gewijzigd. Als uw account in een andere directory staat, typ dan het domein ervan vóór uw naam, zoals CORP\jjansen.
source-is-full = De service verwerkt al te veel verzoeken van uw netwerkadres. Probeer het over enkele seconden opnieuw.
task-not-offered = Deze taak wordt hier niet aangeboden.
task-changed = Een beheerder heeft de instellingen van deze taak gewijzigd terwijl u ermee bezig was. Deze stap is niet uitgevoerd.
time-running-out = Voor uw veiligheid eindigt deze taak over ongeveer twee minuten.
time-extend = Ik heb meer tijd nodig
time-left = Resterende minuten voor deze pagina: { $count }
task-ended = Deze taak is beëindigd. De taak is geannuleerd, of er is in deze browser een andere taak gestart. De stappen die al zijn uitgevoerd, blijven van kracht.
task-revoked = Deze taak is beëindigd, omdat uw wachtwoord, uw methoden of uw account na de start ervan zijn gewijzigd.
task-account-disabled = Uw account is uitgeschakeld, dus deze taak kan niet worden voortgezet. Neem contact op met de helpdesk.
task-left-alone = U bent enkele minuten niet verdergegaan. Daarom is deze taak beëindigd om uw account te beschermen. De stappen die al zijn uitgevoerd, blijven van kracht.
task-replaced = U hebt in een ander tabblad of venster van deze browser een andere taak gestart, en er kan maar één taak tegelijk actief zijn. Ga daar verder. De stappen die al zijn uitgevoerd, blijven van kracht.
task-still-open = In deze browser staat nog een taak open. Die eindigt als u deze start.
task-open-continue = Doorgaan met de open taak
step-not-done = Deze stap kon momenteel niet worden uitgevoerd. De voorgaande stappen blijven van kracht.
step-not-done-after-password = Uw wachtwoord is gewijzigd. Deze stap kon momenteel niet worden uitgevoerd. De voorgaande stappen blijven van kracht.
profile-changed = Uw beveiligingsvragen zijn op hetzelfde moment ergens anders gewijzigd. Daarom is deze wijziging niet opgeslagen.
questions-first = Uw beveiligingsvragen zijn momenteel niet geldig, dus u kunt geen persoonlijk e‑mailadres registreren. Kies eerst nieuwe vragen.
attempt-unsure = We konden niet bevestigen dat uw poging is vastgelegd. Daarom is deze niet gecontroleerd. Mogelijk telt dit wel als één poging.
task-standing-changed = De groepen of regels van uw account zijn gewijzigd sinds het begin van deze taak. Start de taak opnieuw.
passcode-only-at-sign-in = Uw toegangscode werkt alleen bij de aanmelding voor beheerders en de helpdesk, na uw wachtwoord. Deze is nu verbruikt. Vraag een beheerder om een nieuwe.
passcode-not-for-staff = Uw account heeft speciale rechten. Daarom werkt een toegangscode van de helpdesk niet voor u. Vraag een beheerder om een toegangscode.
password-is-managed = Het wachtwoord van dit account kan alleen door een beheerder of de helpdesk worden ingesteld. Er is niets gewijzigd.
smart-card-only = Voor dit account is een smartcard vereist. Daarom kan hier geen wachtwoord worden ingesteld.
ticket-unsure = We konden niet bevestigen dat deze stap is vastgelegd. Daarom is deze niet uitgevoerd. Wacht twee minuten voordat u het opnieuw probeert.
happened-no-quorum = De service kan momenteel geen wijzigingen bevestigen, omdat de meeste servers niet bereikbaar zijn.
happened-no-voter = De service is momenteel niet bereikbaar.
happened-busy = Er maken momenteel te veel mensen gebruik van de service.
happened-unknown-outcome = Uw verzoek is verzonden, maar er kwam geen antwoord. We weten niet of het is uitgevoerd.
happened-locked = De selfservice is voor deze gebruiker tijdelijk vergrendeld: er zijn te veel pogingen gedaan, of een beheerder heeft de selfservice vergrendeld.
happened-too-many-requests = Er zijn te veel pogingen gedaan vanaf uw netwerkadres.
happened-ticket-used = Deze stap is al uitgevoerd, of er loopt een andere wijziging voor dezelfde gebruiker. De stap is niet opnieuw uitgevoerd.
happened-not-found = Deze pagina bestaat hier niet.
happened-bad-input = Het verzoek is niet te begrijpen.
happened-too-large = U hebt meer verzonden dan deze pagina accepteert.
happened-unauthenticated = U bent niet aangemeld.
happened-forbidden = U bent niet gemachtigd om dit te doen.
happened-csrf = Dit formulier is verlopen, dus er is niets uitgevoerd. Mogelijk heeft het te lang opengestaan of blokkeert uw browser cookies.
happened-session-expired = Uw sessie is verlopen, of de taak is niet in deze browser gestart.
happened-directory-unreachable = De directory van uw organisatie is momenteel niet bereikbaar.
happened-directory-read-only = De directory van uw organisatie accepteert momenteel geen wijzigingen.
happened-directory-refused = De directory van uw organisatie heeft het verzoek geweigerd.
happened-foreign-value = Uw beveiligingsvragen kunnen niet worden opgeslagen, omdat een ander programma hun plaats in de directory gebruikt. Er is niets gewijzigd.
happened-realm-full = De opslag van deze service is vol, dus er is niets opgeslagen.
happened-no-breach-list = Nieuwe wachtwoorden kunnen momenteel niet worden gecontroleerd en daarom ook niet worden ingesteld.
happened-internal = Er is aan onze kant iets misgegaan.
happened-own-failed = Uw organisatie heeft deze stap zelf ingesteld, en de stap is mislukt.
remedy-no-quorum = Wacht even en probeer het opnieuw. Als dit aanhoudt of als het dringend is, bel dan de helpdesk en geef de onderstaande code door.
remedy-unknown-outcome = Controleer of het is uitgevoerd voordat u het opnieuw probeert. Weet u het niet zeker, neem dan contact op met de helpdesk en geef de code en het verzoeknummer hieronder door.
remedy-ticket-used = Begin opnieuw op de eerste pagina.
remedy-not-found = Ga naar de startpagina en kies wat u wilt doen.
remedy-bad-input = Ga terug, laad de pagina opnieuw en vul het formulier in.
remedy-too-large = Ga terug en verzend minder: een kortere tekst of een kleiner bestand.
remedy-csrf = Laad de pagina opnieuw en herhaal de stap. Cookies moeten voor deze site zijn toegestaan.
remedy-directory-unreachable = Probeer het over enkele minuten opnieuw. Als dit aanhoudt, geef dan de code en het verzoeknummer hieronder door aan de helpdesk.
remedy-directory-refused = Neem contact op met de helpdesk en geef de code en het verzoeknummer hieronder door.
remedy-locked = Wacht tot de vergrendeling afloopt of neem contact op met de helpdesk.
remedy-too-many-requests = Wacht enkele minuten.
remedy-session-expired = Begin opnieuw op de eerste pagina.
remedy-unauthenticated = Meld u aan.
remedy-forbidden = Vraag een beheerder om de juiste rol of het juiste bereik.
remedy-staff = Probeer het over enkele minuten opnieuw. Als dit aanhoudt, geef dan de code en het verzoeknummer hieronder door aan een beheerder.
remedy-staff-permanent = Opnieuw proberen helpt niet. Eerst moet het account of het wachtwoordbeleid worden gewijzigd.
remedy-staff-unknown = Controleer of het is uitgevoerd voordat u het opnieuw probeert.
remedy-staff-locked = Wacht tot de vergrendeling afloopt.
remedy-staff-no-profile = De gebruiker moet zich eerst registreren. Wie een toegangscode heeft, kan zich daarmee registreren.
lock-ends = De vergrendeling loopt over { $span } af, op { $at }.
method-locked = Deze methode is hier vergrendeld na te veel onjuiste pogingen. Andere methoden werken mogelijk nog wel, zoals een wachtwoordsleutel of een herstelcode. { $ends }
password-locked = Het wachtwoord is hier geblokkeerd na te veel pogingen. Ontgrendel uw account of stel uw wachtwoord opnieuw in om dit op te heffen. { $ends }
method-off = Deze methode is uitgeschakeld na te veel onjuiste pogingen. Gebruik een andere methode of een browser waarin u deze methode eerder hebt gebruikt, of vraag om een toegangscode.
span-minutes = { $count ->
    [one] { $count } minuut
   *[other] { $count } minuten
}
span-hours = { $count ->
    [one] { $count } uur
   *[other] { $count } uur
}
bad-method = Deze pagina accepteert dit soort verzoeken niet.
bad-not-a-form = Het verzoek is geen formulier.
bad-broken-off = Het verzoek is afgebroken.
bad-escape = Het formulier is ongeldig: een % zonder twee cijfers.
bad-utf8 = Het formulier bevat tekst die geen geldige UTF-8 is.

caller-not-verified = Met deze antwoorden is de beller niet geverifieerd. Ze tellen alsof de gebruiker ze zelf heeft ingevoerd.
no-password-can-be-made = Er kon geen wachtwoord worden gegenereerd dat aan de regels voor deze gebruiker voldoet. Voer er zelf een in.
sign-in = Aanmelden
sign-in-lead = Gebruik uw directoryaccount. Uw groepslidmaatschappen bepalen of u hier mag werken.
sign-out = Afmelden
find-user = Gebruiker zoeken
find-label = Naam, e‑mail, telefoon of afdeling
find-hint = Voer een deel van een naam in. Met een volledige aanmeldingsnaam of een volledig e‑mailadres opent u de gebruiker direct.
find-invalid = Typ minimaal twee letters of cijfers en maximaal 100 tekens.
find-nobody = Geen overeenkomende gebruikers die u kunt helpen.
find-count = Gevonden gebruikers: { $count }
find-more = Er komen nog meer accounts overeen. Typ meer, bijvoorbeeld de voor- en achternaam.
find-untold = Als de gebruiker ontbreekt, typ dan meer, bijvoorbeeld de voor- en achternaam.
find-unfinished = De directory deed er te lang over, dus mogelijk ontbreken er gebruikers. Het begin van een naam wordt sneller gevonden.
find-unreachable = Een domein is niet bereikbaar, dus de gebruikers ervan ontbreken.
find-further = Ook binnen namen, afdelingen en nummers zoeken
find-in-directory = Ook naar nieuwe en hernoemde gebruikers zoeken (langzamer)
fact-name = Naam
fact-department = Afdeling
fact-mail = E‑mailadres
fact-phone = Telefoon
fact-mobile = Mobiel
fact-employee-id = Personeelsnummer
fact-writable = de gebruiker kan dit wijzigen
fact-maybe-writable = de gebruiker kan dit mogelijk wijzigen
own-address = Link naar deze pagina
find = Zoeken
not-served = Geen enkele gebruiker die u kunt helpen, heeft deze naam.
several = Meer dan één gebruiker heeft deze naam. Gebruik DOMEIN\naam of de User Principal Name (UPN).
not-there = Deze gebruiker bestaat niet, of u mag deze gebruiker niet helpen.
form-not-whole = Het formulier is onvolledig. Zoek de gebruiker opnieuw.
new-password-made = Het nieuwe wachtwoord
new-password-once = Het wordt alleen deze ene keer weergegeven. Lees het voor aan de gebruiker wanneer u zeker weet wie u spreekt. De streepjes horen erbij.
passcode-made = De toegangscode
passcode-usage = De toegangscode kan één keer worden gebruikt via ‘Ik heb een toegangscode’, en wordt alleen deze ene keer weergegeven. Lees de code voor aan de gebruiker wanneer u zeker weet wie u spreekt.
caller-verified-until = U hebt de beller geverifieerd. Dit is geldig tot { $until }.
caller-verified = De beller is geverifieerd.
verify-title = Beller verifiëren
verify-cannot = Volgens het beleid ‘{ $policy }’ moet de helpdesk bellers verifiëren, maar deze gebruiker heeft daarvoor niet genoeg geregistreerd. Zolang dat niet is gebeurd, kunt u deze gebruiker hier niet helpen.
verify-locked = Deze gebruiker is vergrendeld. Tot de vergrendeling afloopt, kunt u met geen enkele methode verifiëren dat een beller deze gebruiker is.
verify-lead = Lees elke vraag voor aan de beller en typ wat de beller zegt. Een onjuist antwoord telt alsof de gebruiker het zelf heeft getypt. Hoofdlettergebruik en extra spaties maken niet uit.
verify = Verifiëren
verify-see = U krijgt de vragen met de antwoorden te zien en vergelijkt die met wat de beller zegt. In het auditlogboek wordt vastgelegd dat u ze hebt gezien. Dit telt als een poging totdat de beller is geverifieerd.
show-answers = Antwoorden weergeven
verify-characters = Vraag de beller om deze tekens en typ ze zonder spaties. Tel spaties in het antwoord niet mee. Een onjuist antwoord telt alsof de gebruiker het zelf heeft getypt. Hoofdlettergebruik maakt niet uit.
verify-one-character = Teken { $number } van het antwoord op: { $question }
verify-these-characters = Tekens { $numbers } en { $last } van het antwoord op: { $question }
verify-compare = Stel de vragen aan de beller. Lees geen antwoord voor en zeg niet hoe dicht de beller erbij zat.
caller-knows = De beller weet de antwoorden
caller-does-not = De beller weet ze niet
verify-nothing = Er valt niets te verifiëren. Zoek de gebruiker opnieuw.
verify-first = Verifieer eerst de beller.
policy-forbids = Het beleid van deze gebruiker staat niet toe dat de helpdesk dit doet.
protected-not-helped = Dit is een beschermd account, zoals dat van een domeinbeheerder. Daarom kunt u dit hier niet voor dit account doen. Neem contact op met een beheerder.
staff-not-helped = Deze gebruiker zit in een groep van beheerders of helpdeskmedewerkers. Daarom kunt u dit hier niet voor deze gebruiker doen.
standing-unknown = Er ontbreekt een groep van beheerders in de directory. Daarom is niet bekend wie speciale rechten heeft. Dit kan pas weer als een beheerder dat heeft hersteld.
workflows = Werkstromen
workflow-open = Openen
workflow-order = Deze acties worden in deze volgorde uitgevoerd. De werkstroom stopt bij de eerste actie die mislukt:
workflow-run = Alle acties uitvoeren
workflow-done = De werkstroom is voltooid
workflow-stopped = De werkstroom is gestopt. Wat al is uitgevoerd, blijft van kracht.
workflow-nothing = Er was niets te doen.
workflow-not-begun = Niet gestart.
workflow-first-unknown = De eerste controle gaf geen antwoord, dus het resultaat ervan is onbekend. Er is geen actie gestart.
self-service = Selfservice
fact-questions = Beveiligingsvragen
fact-lock = Vergrendeling van selfservice
fact-passcode = Toegangscode
fact-policy = Beleid
fact-policy-group = Toegewezen via groep
fact-policy-ou = Toegewezen via OU
fact-logon-name = Aanmeldingsnaam
# As in English
fact-status = Status
# As in English
fact-object = Object
in-directory = In de directory
locked-for = Vergrendeld gedurende { $span }
lock-imposed = Een beheerder heeft de selfservice voor deze gebruiker vergrendeld, misschien na een beveiligingsincident. Mogelijk kennen anderen de antwoorden. Overleg met de beheerders voordat u de selfservice ontgrendelt.
locked-until = tot { $at }
locked-since = sinds { $at }
locked-cause = Komt de vergrendeling terug, dan heeft een telefoon of ander apparaat waarschijnlijk een oud wachtwoord.
not-locked = Niet vergrendeld
locked-in-part = Selfservice is na foute pogingen gedeeltelijk vergrendeld
fact-methods-off = Uitgeschakeld
methods-off-remedy = Er zijn te veel onjuiste pogingen achter elkaar gedaan. Door een toegangscode te gebruiken wordt de methode weer ingeschakeld.
off-email-code = Code per e‑mail
off-radius = RADIUS-token
off-provider = Telefoon of pushmelding
identity-provider = Identiteitsprovider
attempts-count = { $count ->
    [one] { $count } poging geteld
   *[other] { $count } pogingen geteld
}
passcode-assigned = Toegewezen, geldig tot { $until }
lift-lock = Selfservice ontgrendelen
no-lock = De selfservice was voor deze gebruiker niet vergrendeld.
lock-lifted = De selfservice is ontgrendeld.
is-staff = Deze gebruiker zit in een groep van beheerders of helpdeskmedewerkers. Daarom kunt u hier verder niets voor deze gebruiker doen.
own-account = Dit is uw eigen account. Vraag het een andere helpdeskmedewerker of een beheerder.
verdict-can = Kan het wachtwoord zelf opnieuw instellen
verdict-can-with = Kan opnieuw instellen met { $methods }
list-of = { $list }, { $next }
with-questions = beveiligingsvragen
with-email-code = een code per e‑mail
with-app = een authenticator-app
with-passkey = een wachtwoordsleutel
with-recovery-code = een herstelcode
verdict-no-policy = Kan niet opnieuw instellen: voor deze gebruiker geldt geen beleid
verdict-not-offered = Kan niet opnieuw instellen: het beleid biedt die mogelijkheid niet
verdict-disabled = Kan niet opnieuw instellen: het account is uitgeschakeld
verdict-expired = Kan niet opnieuw instellen: het account is verlopen
verdict-password-managed = Kan niet opnieuw instellen: het account heeft de optie ‘Gebruiker kan wachtwoord niet wijzigen’
verdict-staff = Kan niet opnieuw instellen: beheerders, helpdeskmedewerkers en beschermde accounts kunnen geen beleid gebruiken dat eigen beheerders heeft
verdict-no-notification = Kan niet opnieuw instellen: het beleid vereist daarover een e‑mail, en die kan niet worden verzonden
verdict-locked = Kan niet opnieuw instellen: de selfservice is vergrendeld
verdict-not-registered = Niet geregistreerd voor de selfservice
verdict-inside-only = { $verdict } (alleen in het netwerk van de organisatie)
verdict-registration-ended = Kan niet opnieuw instellen: de registratieperiode is voorbij en de gebruiker heeft een toegangscode nodig
verdict-not-delegated = Kan niet opnieuw instellen: deze dienst heeft geen machtiging voor het account. Een beheerder moet delegering en overname controleren
invitation-sent = Uitgenodigd op { $date }
invitation-held = De uitnodiging wordt vastgehouden
invitation-unreachable = De uitnodiging kon niet worden verzonden
invitation-none = Niet uitgenodigd
invitation-deadline = { $invitation }. Uiterste registratiedatum: { $date }
verdict-needs-passcode = Kan niet opnieuw instellen: de methoden van de gebruiker zijn verwijderd of werken niet meer
verdict-unreadable = Kan niet opnieuw instellen: het profiel in de directory is niet leesbaar
verdict-methods-blocked = Kan niet opnieuw instellen in een nieuwe browser: methoden zijn na onjuiste pogingen vergrendeld of uitgeschakeld
verdict-others-blocked = { $verdict }. Andere methoden zijn na foute pogingen niet beschikbaar
verdict-missing = { $verdict }. Het vereist nog { $count } van deze: { $methods }
verdict-missing-outside = { $verdict }. Van buitenaf nog { $count } van deze nodig: { $methods }
verdict-combined-outside = { $verdict }. Van buiten is bij elk hiervan nog een methode nodig: { $methods }
verdict-too-few = Kan niet opnieuw instellen: de geregistreerde methoden zijn niet voldoende voor dit beleid
verdict-work-mailbox = Opnieuw instellen kan alleen met een code naar het werkpostvak, dat zonder wachtwoord ontoegankelijk kan zijn
passcode-fits = Met een toegangscode kan de gebruiker methoden registreren en een nieuw wachtwoord instellen zonder het oude te kennen.
fact-password-set = Wachtwoord laatst ingesteld
fact-password-expired = Wachtwoord verlopen
fact-password-expires = Wachtwoord verloopt
password-never-expires = Nooit
tasks-not-allowed = Niet beschikbaar voor deze gebruiker
only-in-workflow = Gebruik een van de onderstaande werkstromen.
enforce-update-ask = De gebruiker moet nieuwe vragen kiezen wanneer die het wachtwoord de volgende keer opnieuw instelt. Dit kan niet ongedaan worden gemaakt.
enforce-update-yes = Ja, verplichten
lost-method-ask = Dit kan niet ongedaan worden gemaakt.
lost-method-ends-passcode = Na het verwijderen: De toegangscode van de gebruiker werkt niet meer.
lost-method-yes = Ja, verwijderen
passcode-characters = Lengte van de toegangscode
passcode-hours = Geldigheid (uren)
assign-passcode = Toegangscode toewijzen
withdraw-passcode = Toegangscode intrekken
passcode-sent = De toegangscode is onderweg naar { $to }. Deze is geldig van { $from } tot { $until }.
passcode-delayed = Toegewezen, geldig van { $from } tot { $until }
passcode-starts = Deze toegangscode is geldig vanaf { $from }.
passcode-not-yet = Deze toegangscode is geldig vanaf { $from }. Voer deze dan opnieuw in.
passcode-no-address = Het beleid verzendt toegangscodes per e‑mail, maar deze gebruiker heeft geen adres dat niet met alleen het wachtwoord te wijzigen is. Vraag een beheerder om een toegangscode.
passcode-withdrawn = De toegangscode is ingetrokken.
passcode-none = De gebruiker heeft geen ongebruikte toegangscode. In de geschiedenis ziet u of de code is gebruikt.
passcode-ended-too = { $done } De toegangscode van de gebruiker werkt niet meer.
no-passcode-task = Geen enkele taak in het beleid van deze gebruiker accepteert een toegangscode.
number-between = { $field }: gebruik een getal van { $least } tot en met { $most }.
enforce-update = Nieuwe beveiligingsvragen verplichten
update-enforced = De gebruiker moet nieuwe beveiligingsvragen kiezen bij het opnieuw instellen van een vergeten wachtwoord.
# As in English
account = Account
account-fine = Account is actief
account-locked = Vergrendeld door het domein
account-disabled = Uitgeschakeld
account-expired = Verlopen of nog niet geldig
account-must-change = Wachtwoord moet worden gewijzigd
account-smart-card = Smartcard vereist
unlock-account = Account ontgrendelen
account-unlocked = Het account is ontgrendeld.
account-was-not-locked = Het account was niet vergrendeld. Als de gebruiker zich niet kan aanmelden, heeft dat een andere oorzaak, zoals een vergeten wachtwoord.
account-limit-computers = Dit account werkt alleen op bepaalde computers.
account-limit-hours = Dit account werkt alleen op bepaalde tijden.
account-limit-kerberos = Dit account zit in de groep Protected Users. Daarom kan deze site het wachtwoord niet controleren.
enable-account = Account inschakelen
disabled-by-filter = Een kenmerk in de directory schakelt dit account uit. Het kan alleen daar worden ingeschakeld.
account-enabled = Het account is ingeschakeld.
force-change = Wachtwoordwijziging afdwingen bij volgende aanmelding
change-forced = De gebruiker moet het wachtwoord bij de volgende aanmelding wijzigen.
account-still-barred = De gebruiker kan zich nog steeds niet aanmelden: { $reasons }.
change-not-enforced = De directory eist geen wijziging van dit wachtwoord. Het wachtwoordbeleid of de accountinstellingen verhinderen dat.
change-not-marked = De directory eist geen wijziging van dit wachtwoord. Vraag de gebruiker het te wijzigen.
change-never-demanded = Het domein vraagt nooit om wijziging van dit wachtwoord: het verloopt nooit, of het account vereist een smartcard. Er is niets gewijzigd.
change-not-possible = Dit account heeft de optie ‘Gebruiker kan wachtwoord niet wijzigen’, dus een afgedwongen wijziging zou de gebruiker buitensluiten. Er is niets gewijzigd.
not-registered = Niet geregistreerd
not-registered-foreign = Niet geregistreerd: het profielkenmerk bevat andere gegevens
not-registered-rewritten = Niet geregistreerd: het opgeslagen profiel is buiten deze service om vervangen
registered = Geregistreerd
registered-outdated = Geregistreerd; moet nieuwe vragen kiezen wanneer het wachtwoord de volgende keer opnieuw wordt ingesteld
registered-not-enough = Geregistreerd, maar voldoet niet meer aan het beleid
registered-too-few = Kan niet opnieuw instellen: de gebruiker heeft de daarvoor vereiste methoden niet geregistreerd
user-not-registered = Deze gebruiker is niet geregistreerd.
reset-title = Wachtwoord opnieuw instellen
reset-made = Een wachtwoord genereren en één keer weergeven
reset-typed = Dit wachtwoord gebruiken
reset-typed-and-generated = U hebt een wachtwoord getypt, maar ervoor gekozen er een te genereren. Er is niets gewijzigd. Typ het opnieuw, of kies voor genereren en laat het veld leeg.
reset-must-change = De gebruiker moet het bij de volgende aanmelding wijzigen.
reset-may-change = De gebruiker moet het bij de volgende aanmelding wijzigen
set-the-new-password = Wachtwoord instellen
reset-done = Het nieuwe wachtwoord is ingesteld.
reset-done-must-change = Het nieuwe wachtwoord is ingesteld. De gebruiker moet het bij de volgende aanmelding wijzigen.
reset-change-inside-only = Op de selfservicesite kan de gebruiker het alleen vanuit het netwerk van de organisatie wijzigen.
reset-done-cannot-change = Het nieuwe wachtwoord is ingesteld. De gebruiker houdt het, omdat dit account de optie ‘Gebruiker kan wachtwoord niet wijzigen’ heeft.
reset-too-many-guesses = Het afgelopen uur zijn voor deze gebruiker te veel getypte wachtwoorden geweigerd. Gebruik een gegenereerd wachtwoord.
reset-needs-enabling = Het account moet worden ingeschakeld voordat het een nieuw wachtwoord kan krijgen.
reset-unknown = Het domein heeft niet geantwoord: het is onzeker of dit wachtwoord is ingesteld. Probeer het uit of stel een ander in.
events = Recente gebeurtenissen
events-none = Geen.
events-earlier = Eerdere gebeurtenissen
events-table = Tabel
event-who = Door
event-when = Wanneer
event-what = Gebeurtenis
own-actions = Mijn acties in de afgelopen 24 uur
codes-go-to = Codes voor opnieuw instellen gaan nu naar
codes-no-address = Geen e‑mailadres
codes-private-or = Het persoonlijke e‑mailadres als dat er is, anders { $address }
events-cut = Eerdere gebeurtenissen kunnen nu niet worden gelezen. Laad de pagina later opnieuw.

who-user = De gebruiker
who-operator = Een helpdeskmedewerker
who-administrator = Een beheerder
who-program = Een programma
who-service = De service
who-visitor = Een bezoeker
did-reset = { $who } heeft een nieuw wachtwoord ingesteld
did-change = { $who } heeft het wachtwoord gewijzigd
did-set-in-system = { $who } heeft het nieuwe wachtwoord in een gekoppeld systeem ingesteld
did-find-no-account = De gebruiker heeft geen account in een gekoppeld systeem
did-force-change = { $who } heeft een wachtwoordwijziging bij de volgende aanmelding verplicht gesteld
did-unlock = { $who } heeft het account ontgrendeld
did-find-no-lock = { $who } vroeg om ontgrendeling, maar het account was niet vergrendeld
did-enable = { $who } heeft het account ingeschakeld
did-save-questions = { $who } heeft beveiligingsvragen opgeslagen
did-unregister = { $who } heeft de beveiligingsvragen verwijderd
did-enforce-update = { $who } heeft nieuwe beveiligingsvragen verplicht gesteld
did-change-address = { $who } heeft het persoonlijke e‑mailadres gewijzigd
did-run-workflow = { $who } heeft een werkstroom uitgevoerd
to-reset = een nieuw wachtwoord in te stellen
to-change = het wachtwoord te wijzigen
to-set-in-system = het nieuwe wachtwoord in een gekoppeld systeem in te stellen
to-force-change = een wachtwoordwijziging verplicht te stellen
to-unlock = het account te ontgrendelen
to-enable = het account in te schakelen
to-save-questions = beveiligingsvragen op te slaan
to-unregister = de beveiligingsvragen te verwijderen
to-enforce-update = nieuwe beveiligingsvragen verplicht te stellen
to-change-address = het persoonlijke e‑mailadres te wijzigen
to-run-workflow = een werkstroom uit te voeren
did-begin = { $who } is begonnen { $task }
did-fail = { $who } heeft geprobeerd { $task }, maar dat is mislukt
did-perhaps = { $who } heeft geprobeerd { $task }; het resultaat is onbekend
attempt-right = { $who } heeft een juist antwoord of wachtwoord of een juiste code opgegeven
attempt-right-at-desk = { $who } heeft van de beller een juist antwoord of een juiste code gekregen
attempt-wrong = Antwoord, wachtwoord of code onjuist
attempt-wrong-used = { $all ->
    [one] { $what }: { $used } van { $all } poging gebruikt
   *[other] { $what }: { $used } van { $all } pogingen gebruikt
}
attempt-wrong-left = { $count ->
    [one] { $what }: nog { $count } poging
   *[other] { $what }: nog { $count } pogingen
}
attempt-locks = Vergrendeld na te veel pogingen
attempt-counted = Er is een poging geteld
attempt-at-desk = { $what } ({ $who } voerde het gesprek)
cause-wrong = onjuist
cause-invalid = onjuist, al gebruikt of verlopen
cause-refused = niet geaccepteerd
cause-directory = storing in de directory
cause-unregistered = niet geregistreerd
cause-suspended = opgeschort
cause-managed = gebruiker kan wachtwoord niet wijzigen
cause-too-few = te weinig methoden
cause-outside = buiten het bedrijfsnetwerk
cause-registration = registratie met alleen een wachtwoord
did-lock = { $who } heeft de selfservice vergrendeld
did-lift-lock = { $who } heeft de selfservice ontgrendeld
did-assign-passcode = { $who } heeft een toegangscode toegewezen
did-use-passcode = { $who } heeft de toegangscode gebruikt
did-withdraw-passcode = { $who } heeft de toegangscode ingetrokken
did-type-earlier-password = { $who } heeft het huidige of een eerder wachtwoord als nieuw wachtwoord ingevoerd
did-ask-for-code = { $who } heeft een code per e‑mail aangevraagd
did-use-code = { $who } heeft de code uit een e‑mail gebruikt
did-verify = { $who } heeft de beller geverifieerd
did-verify-another-way = { $who } heeft de beller op een andere manier geverifieerd
did-see-answers = { $who } heeft antwoorden op beveiligingsvragen gezien
did-refuse-profile = De beveiligingsvragen zijn geweigerd: ze zijn buiten deze service om vervangen
did-choose-notifications = { $who } heeft meldingen gekozen
did-add-method = { $who } heeft een methode geregistreerd
did-remove-method = { $who } heeft een methode verwijderd
did-use-method = Identiteit geverifieerd
did-get-response = { $who } heeft een antwoordcode voor offline opnieuw instellen gekregen
did-get-no-response = { $who } kreeg geen antwoordcode voor offline opnieuw instellen: het verzoek is geweigerd
did-send-mail = Er is een e‑mail verzonden
did-not-send-mail = Een e‑mail kon niet worden verzonden
did-queue-mail = Er is een e‑mail in de wachtrij geplaatst
did-sign-in = { $who } heeft zich aangemeld
did-search = { $who } heeft naar gebruikers gezocht
did-dry-run = { $who } heeft een werkstroom uitgeprobeerd zonder iets te wijzigen
did-ask-service = Er is een externe service aangeroepen
did-miss-service = Een externe service heeft geen bruikbaar antwoord gegeven
did-with-detail = { $what } ({ $detail })

usual-forgot = Wachtwoord vergeten
usual-forgot-about = Beantwoord uw beveiligingsvragen en kies een nieuw wachtwoord.
usual-forgot-by-methods = Verifieer uw identiteit en kies een nieuw wachtwoord.
usual-unlock = Mijn account ontgrendelen
usual-unlock-about = Beantwoord uw beveiligingsvragen en ontgrendel uw account. Uw wachtwoord blijft hetzelfde.
usual-unlock-by-methods = Verifieer uw identiteit en ontgrendel uw account. Uw wachtwoord verandert niet.
usual-change = Mijn wachtwoord wijzigen
usual-change-about = Wijzig een wachtwoord dat u nog weet.
usual-register = Wachtwoordherstel instellen
usual-register-about = Kies beveiligingsvragen, zodat u later uzelf kunt helpen.
usual-register-by-methods = Stel in hoe u uw identiteit verifieert, zodat u later uzelf kunt helpen.
usual-profile = Mijn profiel beheren
usual-profile-about = Wijzig uw beveiligingsvragen en antwoorden.
usual-profile-by-methods = Wijzig hoe u uw identiteit verifieert.
usual-passcode = Ik heb een toegangscode
usual-passcode-about = Gebruik de toegangscode die u van de helpdesk hebt gekregen en kies nieuwe beveiligingsvragen.
usual-passcode-by-methods = Gebruik de toegangscode om weer in uw account te komen.
usual-notifications = Mijn meldingen
usual-notifications-about = Kies waarover u per e‑mail bericht krijgt.
usual-question-school = Hoe heette uw eerste school?
usual-question-town = In welke plaats hebben uw ouders elkaar ontmoet?
usual-question-pet = Hoe heette uw eerste huisdier?
usual-question-film = Wat was de eerste film die u in de bioscoop zag?
usual-question-cousin = Wat is de tweede voornaam van uw oudste volle neef of nicht?
usual-question-toy = Wat was als kind uw favoriete speelgoed?
usual-question-street = In welke straat woonde u toen u tien was?

part-register-methods = Methoden
method-app = Een code uit mijn authenticator-app typen
method-passkey = Mijn wachtwoordsleutel gebruiken
method-recovery-code = Een van mijn herstelcodes typen
method-gone = Deze methode wordt niet meer aangeboden.
methods-needed = { $count ->
    [one] U hebt { $count } methode nodig.
   *[other] U hebt { $count } verschillende methoden nodig, na elkaar.
}
methods-needed-or-passkey = { $count ->
    [one] U hebt een wachtwoordsleutel nodig, of { $count } andere methode.
   *[other] U hebt een wachtwoordsleutel nodig, of { $count } andere methoden na elkaar.
}
methods-another-title = Kies nog een methode
methods-another-lead = Dat was juist. Voor deze taak is nog een van uw methoden nodig.
task-inside-only = Deze taak is alleen beschikbaar in het netwerk van uw organisatie. Probeer het daar opnieuw of neem contact op met de helpdesk.
task-inside-for-some = Sommige accounts kunnen deze taak niet buiten het netwerk van uw organisatie gebruiken. Lukt het niet, probeer het dan in dat netwerk opnieuw of neem contact op met de helpdesk.
task-moved-outside = Buiten het netwerk van uw organisatie zijn voor deze taak meer methoden nodig. Begin opnieuw.
methods-too-few-outside = U hebt niet genoeg methoden geregistreerd om dit buiten het netwerk van uw organisatie te doen. Probeer het in dat netwerk opnieuw of neem contact op met de helpdesk.
methods-fewer-inside = In het netwerk van uw organisatie zijn voor deze taak minder methoden nodig.
registration-inside-only = U kunt zich alleen in het netwerk van uw organisatie met uw wachtwoord registreren.
registration-ended = De periode voor registratie met uw wachtwoord is voorbij.
registration-try-inside = Probeer het in dat netwerk opnieuw of neem contact op met de helpdesk.
registration-ask-passcode = Vraag de helpdesk om een toegangscode; beheerders en helpdeskmedewerkers vragen die aan een beheerder.
registration-password-new = Uw wachtwoord is kort geleden gewijzigd. U kunt er daarom nog geen methode mee registreren.
registration-try-later = Kom terug na { $at } of neem contact op met de helpdesk.
methods-too-few = U hebt niet genoeg methoden geregistreerd voor deze taak. De helpdesk kan u helpen.
methods-too-few-staff = U hebt niet genoeg methoden geregistreerd voor deze taak en de helpdesk kan dit account niet wijzigen. Vraag een beheerder om een nieuw wachtwoord in de directory en daarna om een toegangscode.
reset-needs-notification = Dit wachtwoord kan hier niet opnieuw worden ingesteld, omdat daarover geen e‑mail kan worden verzonden. Een beheerder moet de e‑mailserver, het beleid en het e‑mailadres van het account controleren.
happened-service-failed = De service achter deze methode heeft een ongeldig antwoord gegeven. Probeer het opnieuw of gebruik een andere methode.
app-title = Voer de code uit uw app in
app-lead = Open de authenticator-app die u hebt geregistreerd. Elke code werkt één keer.
app-two-codes = Als een juiste code wordt geweigerd, loopt de klok van uw apparaat mogelijk verkeerd. Typ de huidige code, wacht op de volgende en typ die in hetzelfde veld.
app-code = Code uit de app
app-or-recovery-code = Code uit de app of herstelcode
new-app-title = Voeg een authenticator-app toe
new-app-lead = Scan deze QR-code met een authenticator-app of voer de sleutel in de app in. Voer daarna de code in die de app weergeeft.
new-app-picture = QR-code voor de app. Op een telefoon opent u hiermee de app.
new-app-key = Sleutel
new-app-open = Openen in uw app
new-app-wrong = Deze code past niet bij de sleutel op deze pagina. Controleer de sleutel en de tijd op uw telefoon.
recovery-code = Herstelcode
recovery-code-title = Voer een herstelcode in
recovery-code-lead = Gebruik een code uit de lijst die u hebt afgedrukt of opgeslagen en streep deze door. Hoofdlettergebruik, spaties en streepjes maken niet uit.
not-a-recovery-code = Een herstelcode heeft { $count } letters en cijfers.
wrong-recovery-code = Deze herstelcode is onjuist of al gebruikt.
recovery-codes-left = Nog { $count } over
new-codes-title = Bewaar uw herstelcodes
new-codes-lead = Druk ze af of schrijf ze op, en bewaar ze op een veilige plaats. U krijgt ze niet meer te zien. Elke code werkt één keer.
new-codes-kept = Ik heb deze codes bewaard
passkey-title = Gebruik uw wachtwoordsleutel
passkey-lead = Uw browser vraagt om uw vingerafdruk, gezicht of pincode. De wachtwoordsleutel kan op dit apparaat, op uw telefoon of op een beveiligingssleutel staan.
passkey-use = Wachtwoordsleutel gebruiken
passkey-none = Uw browser heeft geen wachtwoordsleutel verstrekt. Probeer het opnieuw of gebruik een andere methode.
passkey-needs-script = Voor wachtwoordsleutels is JavaScript nodig.
passkey-wrong-address = Wachtwoordsleutels werken niet op dit adres. Open de site op het gebruikelijke adres of gebruik een andere methode.
passkey-wrong = Deze wachtwoordsleutel is niet geaccepteerd voor dit account. Controleer ook de gebruikersnaam.
new-passkey-title = Voeg een wachtwoordsleutel toe
new-passkey-lead = Kies een plaats waar u bij kunt wanneer u geen toegang tot deze computer hebt, zoals uw telefoon of een beveiligingssleutel.
new-passkey-create = Wachtwoordsleutel maken
new-passkey-wrong = Deze wachtwoordsleutel kan hier niet worden gebruikt. Het apparaat moet om een vingerafdruk, gezicht of pincode vragen. Probeer het opnieuw of gebruik een ander apparaat.
new-passkey-known = U hebt deze wachtwoordsleutel al geregistreerd.
credentials-all = Alle authenticator-apps, wachtwoordsleutels, telefoonnummers en herstelcodes. Zonder andere methode hebt u een toegangscode van de helpdesk nodig om u opnieuw te registreren.
credential-app = Authenticator-app
credential-passkey = Wachtwoordsleutel
credential-phone = Telefoonnummer
credential-recovery-codes = Herstelcodes
credential-name = Naam (optioneel)
credential-name-hint = Iets waaraan u de methode later herkent, zoals ‘werktelefoon’.
credential-used = Toegevoegd op { $added }. Laatst gebruikt op { $used }.
credential-unused = Toegevoegd op { $added }. Sindsdien niet gebruikt.
credentials-full = U hebt het maximum bereikt. Verwijder er eerst een.
methods-own-title = Uw methoden
methods-own-lead = Hiermee verifieert u uw identiteit als u uw wachtwoord vergeet. Wijzigingen gaan direct in.
methods-added = De methode is toegevoegd.
methods-replace-lost = Bent u een apparaat uit deze lijst kwijt, verwijder het dan en voeg een andere methode toe. Tot het is verwijderd, kan de vinder het mogelijk gebruiken.
methods-password-follows = Na deze pagina stelt u een nieuw wachtwoord in.
methods-last = Als u deze methode verwijdert en geen vervanging hebt, hebt u een toegangscode nodig om u opnieuw te registreren.
methods-none-left = Voeg een methode toe voordat u deze pagina verlaat. Anders hebt u een toegangscode nodig om u opnieuw te registreren.
methods-confirm = Bevestig dat u het bent voordat u iets wijzigt
confirm-title = Bevestig dat u het bent
methods-confirm-other = Als u geen van deze methoden kunt gebruiken, vraag de helpdesk dan om een toegangscode. Beheerders en helpdeskmedewerkers nemen contact op met een beheerder.
confirm-no-way = U hebt geen methode waarmee u dit kunt bevestigen. Vraag de helpdesk om een toegangscode; beheerders en helpdeskmedewerkers vragen die aan een beheerder.
methods-least = Voeg nog een methode toe voordat u afrondt. U hebt er minimaal { $count } nodig.
methods-add-more = Voeg een methode toe. U hebt er nog niet genoeg om uw wachtwoord opnieuw in te stellen.
methods-questions = Beveiligingsvragen
methods-registered = Geregistreerd
methods-add-another = Nog een methode toevoegen
methods-recommended = Aanbevolen
methods-about-passkey = Bevestig met uw vingerafdruk, gezicht of pincode, op uw telefoon of een beveiligingssleutel.
methods-about-app = Een app op uw telefoon toont een code. Gebruik bijvoorbeeld Microsoft Authenticator of Google Authenticator.
methods-about-phone = U ontvangt een code via sms of een telefoonoproep.
methods-about-recovery-codes = Een lijst om af te drukken, voor als u uw telefoon kwijtraakt. Elke code werkt één keer.
methods-about-private-address = U ontvangt een code in een postvak dat u zonder het wachtwoord van uw werk kunt openen.
methods-about-questions = U geeft antwoorden die alleen u kent.
ability-ready = U hebt genoeg methoden om uw wachtwoord opnieuw in te stellen.
ability-none = U kunt uw wachtwoord nog niet opnieuw instellen. Registreer eerst meer methoden.
ability-needs-address = U kunt uw wachtwoord nog niet opnieuw instellen. Voeg eerst een persoonlijk e‑mailadres toe.
ability-missing-outside = Uw methoden volstaan alleen in het netwerk van uw organisatie. Registreer er meer om uw wachtwoord thuis opnieuw in te stellen.
ability-closed-outside = U kunt uw wachtwoord alleen in het netwerk van uw organisatie opnieuw instellen.
methods-remove-ask = Deze methode verwijderen? Deze werkt dan direct niet meer. Zonder deze methode kunt u uw wachtwoord mogelijk niet opnieuw instellen, vooral thuis.
new-codes-ask = Uw herstelcodes vervangen? De oude werken dan direct niet meer.
methods-remove = Verwijderen
methods-back = Terug naar mijn methoden
methods-done = Gereed
add-passkey = Wachtwoordsleutel toevoegen
add-app = App toevoegen
add-phone = Nummer toevoegen
change-phone = Nummer wijzigen
add-recovery-codes = Nieuwe codes maken
add-first-codes = Codes maken
add-private-address = Adres toevoegen
change-private-address = Adres wijzigen
add-questions = Vragen kiezen
done-title-methods = Uw methoden zijn opgeslagen
done-methods = U kunt ze gebruiken als u uw wachtwoord vergeet.
done-register-offer = U bent nog niet geregistreerd. Doe dat nu, zodat u een vergeten wachtwoord zelf opnieuw kunt instellen.

radius-lead = Voer uw tokencode in. Als uw telefoon om goedkeuring vraagt, geef die dan terwijl deze pagina wacht.
radius-lead-caller = Vraag de beller om de tokencode. Als de telefoon van de beller om goedkeuring vraagt, geeft de beller die terwijl deze pagina wacht.
# As in English
radius-passcode = Tokencode
radius-challenge = Er is meer informatie nodig.
radius-challenge-caller = Er is meer informatie nodig. Lees dit voor aan de beller.
radius-response = Antwoord
radius-wrong = Dit is niet geaccepteerd.
radius-too-long = Dit is langer dan een tokencode kan zijn.
radius-over = Dit verzoek is verlopen. Begin opnieuw.
radius-unanswered = Er is niet op tijd een goedkeuring ontvangen. U kunt het opnieuw proberen.
radius-lead-push = We sturen een verzoek naar de telefoon. Keur het daar goed.
provider-lead-sms = We sturen een sms naar uw telefoon.
provider-lead-call = We bellen u op uw telefoon.
provider-lead-push = We sturen een melding naar de app op uw telefoon.
provider-lead-caller = Hiermee wordt contact opgenomen met de telefoon van de beller. Zeg dit tegen de beller voordat u doorgaat.
provider-send-sms = Sms verzenden
provider-send-call = Nu bellen
provider-send-push = Melding verzenden
provider-maybe-sent = Als we uw telefoon kunnen bereiken, nemen we er nu contact mee op.
provider-sent = We nemen nu contact op met de telefoon.
provider-sent-to = We nemen contact op met het nummer
# As in English
provider-code = Code
provider-code-lead = Voer de code van uw telefoon of token in.
provider-code-lead-caller = Vraag de beller om de code van de telefoon of het token.
provider-not-a-code = Een code bestaat alleen uit cijfers, minimaal vier.
provider-approve = Keur het verzoek goed op uw telefoon.
provider-approve-caller = Vraag de beller het verzoek op de telefoon goed te keuren.
provider-number = Keur alleen goed als uw telefoon dit getal weergeeft
provider-number-caller = Lees dit getal voor aan de beller. De beller mag alleen goedkeuren als de telefoon het weergeeft
provider-waiting = Wachten op goedkeuring…
provider-refused = Het verzoek is geweigerd. U kunt een nieuw verzoek verzenden.
provider-expired = Het verzoek is verlopen. Verzend een nieuw verzoek.
provider-unreachable = We hebben geen bruikbaar nummer of account voor deze methode. Gebruik een andere methode.
provider-message-code = { $code } is uw code voor { $organisation }. Gebruik deze alleen als u erom hebt gevraagd.
provider-message-call = Uw code is { $code }.
provider-message-approve = { $organisation } vraagt u te bevestigen dat u het bent. Keur alleen goed als u hierom hebt gevraagd.
new-phone-title = Registreer een telefoonnummer
new-phone-lead = We nemen nu contact op met dit nummer om te bevestigen dat het van u is. Het vervangt het nummer dat u eerder hebt geregistreerd.
new-phone-number = Telefoonnummer
new-phone-hint = Begin met + en het landnummer, zoals +31 6 12345678.
new-phone-wrong = Dit is geen volledig telefoonnummer. Begin met + en het landnummer.
new-phone-not-allowed = We kunnen geen contact opnemen met dit nummer. Gebruik een ander nummer, zonder toestelnummer, of vraag de helpdesk welke landen zijn toegestaan.
new-phone-other = Ander nummer gebruiken

method-identity = Aanmelden bij { $issuer }
identity-title = Bewijs bij { $issuer } wie u bent
identity-lead = U meldt zich daar aan en komt daarna terug op deze pagina.
identity-go = Naar { $issuer }
identity-back = U bent terug van de identiteitsprovider
identity-other-site = De identiteitsprovider kan u niet naar dit adres terugsturen. Begin opnieuw op { $site }.
identity-stale = Dit antwoord van de identiteitsprovider is te oud of hoort bij een andere aanmelding. Meld u daar opnieuw aan.
identity-declined = De identiteitsprovider heeft u niet aangemeld. Probeer het opnieuw of gebruik een andere methode.
identity-away = De identiteitsprovider heeft een ongeldig antwoord gegeven. Probeer het later opnieuw of gebruik een andere methode.
identity-clocks = Het antwoord van de identiteitsprovider is verlopen, of de klokken van de provider en deze site lopen niet gelijk. Vraag een beheerder de klokken te vergelijken.
identity-not-fresh = De identiteitsprovider heeft een eerdere aanmelding gebruikt. Meld u daar af en probeer het opnieuw.
identity-unusable = Deze site kan het antwoord van de identiteitsprovider niet accepteren. Een beheerder vindt de oorzaak in het auditlogboek.
identity-weak = Uw aanmelding bij de identiteitsprovider was niet sterk genoeg. Meld u daar aan met uw tweede factor.
signed-out = U bent afgemeld
signed-out-lead = U bent nog aangemeld bij { $issuer }. Totdat u zich daar afmeldt, kan iedereen die deze browser gebruikt zich hier onder uw naam aanmelden.
sign-out-at = Afmelden bij { $issuer }
identity-of-another = De identiteit waarmee u zich hebt aangemeld, hoort niet bij deze gebruikersnaam.

sign-in-with = Aanmelden met { $issuer }
sign-in-kerberos = Mijn Windows-aanmelding gebruiken
sign-in-passkey = Wachtwoordsleutel gebruiken
sign-in-again = Voor dit deel van de site is een recente aanmelding nodig. Meld u opnieuw aan, dan komt u er weer terug.
sign-in-stale = Er is niets gewijzigd, omdat hiervoor een recente aanmelding nodig is. Meld u opnieuw aan en herhaal de wijziging.
not-set-up = Deze service is nog niet ingesteld, dus niemand kan zich aanmelden.
not-set-up-remedy = Open de eenmalige link die ‘passquorum init’ heeft weergegeven. Op de host van een knooppunt geeft ‘passquorum access link’ een nieuwe weer.
sign-in-emergency-only = Een wachtwoord werkt hier alleen voor de noodaccounts.
sign-in-no-role = Uw account mag deze site niet gebruiken. Vraag een beheerder om een rol.
sign-in-no-factor = Voor uw rol is een tweede factor nodig, en u hebt er geen geregistreerd. Open de selfservicesite, kies de taak waarmee u uw methoden registreert en voeg er een toe. Meld u daarna opnieuw aan.
sign-in-expired = Deze aanmelding is verlopen. Meld u opnieuw aan.
sign-in-second-factor = Uw account heeft voor deze site een tweede factor nodig.
sign-in-passcode-lead = Voer de toegangscode in die u van een beheerder hebt gekregen om een factor te registreren. Op een server maakt ook ‘passquorum user passcode’ een toegangscode.
sign-in-have-passcode = Ik heb een toegangscode
sign-in-passcode-hint = Alleen als uw wachtwoord of een methode is vergrendeld of uitgeschakeld. De toegangscode komt van een beheerder en werkt één keer.
sign-in-enrol = Nieuwe methode registreren
sign-in-no-ticket = Uw browser heeft geen Kerberos-ticket verzonden. Daarvoor is een aanmelding bij het domein nodig, en de browser moet deze site vertrouwen. Kies een andere manier of neem contact op met een beheerder.
sign-in-ticket-refused = Het Kerberos-ticket van uw browser is geweigerd. Kies een andere manier. Een beheerder vindt de oorzaak in het auditlogboek.

caller-methods-title = Beller verifiëren met een methode
caller-methods = Lees deze opties voor aan de beller en kies de optie die de beller nu kan gebruiken.
caller-method-lead = De onderstaande tekst is voor de beller. Lees deze voor en typ wat de beller zegt. Een onjuiste code telt alsof de gebruiker die zelf heeft getypt.
call-title = Gesprek met de helpdesk bevestigen
call-lead = Ga alleen door als u de helpdesk zelf hebt gebeld.
call-number = Bevestigingsnummer
call-wrong = De gebruikersnaam of het nummer is onjuist, of het nummer is verlopen. Controleer beide of vraag de helpdesk om een nieuw nummer.
call-ended = Deze bevestiging is niet meer geldig. Begin opnieuw met een nieuw nummer.
call-allows = Als u bevestigt, mag { $operator } van de helpdesk dit voor uw account doen:
call-elsewhere = Het nummer is inmiddels in een andere browser ingevoerd. Was u dat, ga dan daar verder.
call-confirm = Gesprek bevestigen
call-decline = Ik heb niet gebeld
call-declined = U hebt niets toegestaan. Vertel de helpdesk wie u het nummer heeft gegeven.
call-wait = U hebt het gesprek bevestigd. Houd deze pagina open tot de helpdesk klaar is.
call-passcode = Noteer deze toegangscode. Geef deze aan niemand, ook niet aan de helpdesk.
call-start = Nummer voor de beller maken
call-offer = Geef de beller een nummer om in te voeren op de selfservicesite.
call-read = Vraag de beller om in Selfservice ‘{ $task }’ te kiezen en dit nummer in te voeren. Deze pagina gaat vanzelf verder.
call-in-browser = Met een nummer kan de beller alleen in de eigen browser een wachtwoord kiezen of een toegangscode zien.
call-impostor = De gebruiker heeft ontkend de helpdesk te hebben gebeld ({ $at }). De beller kan een bedrieger zijn.
wait-no-script = Deze pagina wordt niet vanzelf bijgewerkt. Kies ‘{ $button }’ om opnieuw te controleren.
call-allow-password = De beller een wachtwoord laten kiezen
call-granted-passcode = { $validity }. De beller kan nu doorgaan in de eigen browser.
call-granted = De beller kan nu doorgaan in de eigen browser.
did-create-number = { $who } heeft een nummer voor de beller gemaakt
did-decline-call = De gebruiker heeft ontkend de helpdesk te hebben gebeld
did-grant-to-caller = { $who } heeft de beller in de browser laten doorgaan
caller-method-back = Terug naar de gebruiker
caller-method-not-offered = Met deze methode kan deze beller niet worden geverifieerd. Zoek de gebruiker opnieuw en kies een methode die wordt aangeboden.
verify-nothing-registered = Deze gebruiker heeft niets geregistreerd waarmee een beller kan worden geverifieerd. Verifieer de beller op een andere manier.
verify-what-now = Als de beller het wachtwoord weet, vraag de beller dan zich te registreren op de selfservicesite. Zo niet, verbind dan door met een beheerder, die het wachtwoord in het domein opnieuw kan instellen.
another-way-title = Beller op een andere manier verifiëren
another-way-lead = Volg de regels van uw organisatie, zoals terugbellen naar een bekend nummer of een personeelspas bekijken. Wat u schrijft, wordt met uw naam vastgelegd in het auditlogboek.
approvals = Goedkeuringen
approval-tasks = Acties die een tweede persoon moet goedkeuren
approval-ask = Goedkeuring vragen
approval-choose = Kies ten minste één actie.
approval-waiting = De aanvraag wacht tot { $until } op een tweede persoon.
approval-approvers = Wie kan goedkeuren:
approval-check = Opnieuw controleren
approval-withdraw = Aanvraag intrekken
approval-withdrawn = De goedkeuringsaanvraag is ingetrokken.
approval-granted = De aanvraag is goedgekeurd.
approval-valid = De aanvraag is goedgekeurd. Dit geldt tot { $until }.
approval-denied = De aanvraag is afgewezen.
approval-other = { $operator } heeft een openstaande aanvraag voor deze gebruiker. Een nieuwe aanvraag vervangt die.
approval-replaced = { $operator } heeft uw aanvraag door een eigen aanvraag vervangen.
approval-replaces = Uw aanvraag heeft die van { $operator } vervangen.
approval-not-covered = De goedkeuring geldt niet of niet meer voor deze actie. Trek de aanvraag in en dien een nieuwe in.
approval-no-manager = De gebruiker heeft geen leidinggevende die kan goedkeuren. Een leidinggevende moet al zeven dagen een sterke methode hebben. Verbind de beller door met een beheerder.
approval-barred = U kunt niet goedkeuren: de helpdesk heeft uw account onlangs gewijzigd, of u hebt bezwaar gemaakt tegen een wijziging. Iemand anders moet beslissen.
approval-weak-method = U kunt met deze methode niet goedkeuren. Begin opnieuw met een sterke methode die u al zeven dagen hebt, of laat de helpdesk iemand anders vragen.
approval-denied-before = Een eerdere aanvraag voor deze gebruiker is afgewezen ({ $at }).
approval-own = Dit is uw eigen aanvraag. Iemand anders moet beslissen.
approval-none = Er wacht geen aanvraag op u.
approval-not-open = Deze aanvraag staat niet meer open. De helpdesk kan een nieuwe indienen.
approval-summary = { $operator } wil deze acties uitvoeren voor { $user }:
approval-link = Een link naar { $to } sturen die vanaf { $from } werkt. Wie de link krijgt, krijgt het account.
approval-remove = Deze methoden verwijderen: { $methods }.
approval-clear = De melding afsluiten, zodat opgeschorte methoden weer werken tenzij ze worden verwijderd.
approval-reason = Reden:
approval-warning = Keur alleen goed als u zelf hebt gecontroleerd dat deze persoon om hulp heeft gevraagd.
approval-review = Verzoek beoordelen
approval-approve = Goedkeuren
approval-deny = Afwijzen
who-manager = Leidinggevende
did-request-approval = { $who } heeft om goedkeuring gevraagd
did-approve = { $who } heeft de aanvraag goedgekeurd
did-deny = { $who } heeft de aanvraag afgewezen
did-use-approval = { $who } heeft de goedkeuring gebruikt
did-withdraw-request = { $who } heeft de aanvraag ingetrokken
did-restore-approval = De actie heeft niets gewijzigd, dus de goedkeuring geldt weer
another-way-reason = Hoe hebt u de beller geverifieerd, en waarom op deze manier?
another-way = Ik heb de beller geverifieerd
ticket-number = Ticketnummer voor de volgende acties
reason-length = Schrijf tussen { $least } en { $most } tekens.
user-methods = Methoden
registered-other-methods = Geen; geregistreerd met andere methoden
lost-method = Methode verwijderen
lost-method-choose = Kies de methode die u wilt verwijderen.
lost-method-removed = De methode is verwijderd.
lost-method-last = Dit is de laatste methode. Zonder vervanging heeft de gebruiker een toegangscode nodig om zich opnieuw te registreren.
lost-method-removed-last = De methode is verwijderd. Het was de laatste. Zonder vervanging heeft de gebruiker een toegangscode nodig om zich opnieuw te registreren.
lost-method-gone = De gebruiker heeft deze methode niet meer.
lost-method-instead = Apparaat kwijt? Wijs een toegangscode toe. Daarmee kan de gebruiker de methode op de selfservicesite verwijderen. Ook een beheerder kan de methode verwijderen.
lost-method-verify = Apparaat kwijt? Verifieer eerst de beller. Daarna verschijnt ‘{ $action }’ op deze pagina.
lost-method-manual = Heeft de beller geen andere methode, kies dan ‘{ $way }’.
lost-method-approval = Selecteer daar ‘{ $action }’ en vraag goedkeuring.
lost-method-remains = De code verwijdert een verloren apparaat niet. Vraag de beller de code op de selfservicesite in te voeren, daar verloren apparaten te verwijderen en een nieuwe methode toe te voegen.

offline-task = Opnieuw instellen voor een computer buiten het netwerk
offline-legend = Wat uw computer weergeeft
offline-computer = Computernaam
offline-challenge = Aanvraagcode
offline-challenge-optional = Laat dit leeg om het wachtwoord in te stellen zonder antwoordcode voor de computer.
offline-name-invalid = Voer de computernaam in zoals de computer die weergeeft.
offline-challenge-length = Voer de 10 letters en cijfers van de aanvraagcode in.
offline-challenge-mistyped = De aanvraagcode bevat een typefout. Vergelijk de code met het scherm van de computer.
offline-not-for-you = Offline opnieuw instellen is niet beschikbaar voor uw account. Uw computer accepteert het nieuwe wachtwoord pas wanneer er verbinding met het bedrijfsnetwerk is.
offline-account-closed = Het account is uitgeschakeld of verlopen, dus geen enkele computer krijgt er een antwoordcode voor.
offline-not-allowed = Er is geen computer met deze naam die wachtwoorden offline opnieuw mag instellen. Controleer de naam.
offline-not-enrolled = Deze computer is niet ingeschreven voor offline opnieuw instellen. De computer moet eerst verbinding maken met het bedrijfsnetwerk.
offline-other-computer = Deze aanvraagcode is niet afkomstig van deze computer. Controleer de computernaam.
offline-revoked = Een beheerder heeft offline opnieuw instellen voor deze computer ingetrokken.
offline-unknown-key = Deze computer gebruikt een sleutel die deze service niet heeft: de sleutel is buiten gebruik gesteld, of de service is hersteld vanuit een oudere back-up. De computer moet eerst verbinding maken met het bedrijfsnetwerk.
offline-answered = Deze aanvraagcode is al beantwoord. Start de computer opnieuw op om een nieuwe te krijgen.
offline-restored = Deze service is zojuist hersteld vanuit een back-up en beantwoordt tot { $until } geen aanvraagcodes. Probeer het daarna opnieuw met een nieuwe aanvraagcode.
offline-no-response = Het nieuwe wachtwoord is ingesteld, maar er kon geen antwoordcode voor de computer worden gemaakt. Stel het wachtwoord nogmaals in om er een te krijgen.
offline-done-title = Typ deze antwoordcode op uw computer
offline-done = Uw nieuwe wachtwoord is ingesteld. Uw computer vraagt om deze antwoordcode en daarna om datzelfde nieuwe wachtwoord.
offline-done-more = De code werkt één keer, voor u, op deze computer. Start de computer niet opnieuw op voordat u de code hebt ingevoerd, en deel de code met niemand.
offline-callers-computer = Als de computer van de beller buiten het netwerk is
offline-callers-computer-hint = Voer in wat het aanmeldingsscherm weergeeft. Laat deze velden anders leeg.
offline-response = Antwoordcode voor de computer
offline-read-aloud = Lees de code voor aan de beller. De computer vraagt om deze antwoordcode en daarna om het nieuwe wachtwoord.
spelling-alphabet = Anton Bernard Cornelis Dirk Eduard Ferdinand Gerard Hendrik Izaak Johan Karel Lodewijk Maria Nico Otto Pieter Quirinus Rudolf Simon Theodoor Utrecht Victor Willem Xantippe Ypsilon Zaandam

link-title = Eerste wachtwoord
link-lead = Welkom. U kiest zo uw wachtwoord en stelt in wat u nodig hebt voor het geval u het ooit vergeet. Dit duurt ongeveer vijf minuten.
link-not-whole = Deze link is niet volledig. Open de link opnieuw vanuit het bericht of kopieer de hele link.
link-not-yet = Deze link werkt vanaf { $from }. Open de link dan opnieuw.
objection-title = Dit was ik niet
objection-lead = Hebt u niet gedaan of gevraagd wat in de e‑mail staat? Vergrendel dan uw selfservice voor 24 uur. Ook worden de gebruikte of toegevoegde methoden opgeschort en de beheerders gewaarschuwd.
objection-paste = Plak de link uit de e‑mail
objection-confirm = Opnieuw instellen van mijn wachtwoord blokkeren
objection-done = Uw selfservice is vergrendeld. Neem nu contact op met de helpdesk: mogelijk kan iemand anders zich nog aanmelden met uw account. Beheerders en helpdeskmedewerkers nemen contact op met een beheerder.
objection-void = Deze link is verlopen, of er is al een melding gedaan. Neem contact op met de helpdesk. Beheerders en helpdeskmedewerkers nemen contact op met een beheerder.
objection-locked = De selfservice is vergrendeld na de melding ‘Dit was ik niet’. De vergrendeling eindigt op { $until }. Opgeschorte methoden blijven daarna opgeschort, dus neem contact op met de helpdesk. Beheerders en helpdeskmedewerkers nemen contact op met een beheerder.
objection-summary = Gemeld op { $at }, over de e‑mail van { $notice }. Iemand anders kan het wachtwoord of de antwoorden kennen, en kan de beller zijn.
objection-password = Iemand anders kan zich mogelijk nog met het huidige wachtwoord aanmelden.
objection-methods = Deze methoden zijn opgeschort, omdat iemand anders ze mogelijk heeft gebruikt of toegevoegd:
objection-remove-step = Methoden verwijderen die iemand anders kan hebben
objection-remove = Deze methoden verwijderen
objection-passcode = Een toegangscode die vóór de melding is goedgekeurd of toegewezen, werkt nog. Laat deze nu intrekken.
objection-approval = Een goedkeuringsaanvraag van vóór de melding is nog geldig.
objection-bars = Tijdens deze vergrendeling kan een beller niet met een nummer worden geverifieerd. Met een opgeschorte methode kan dat nooit.
objection-resolved = Gemeld op { $at }. De melding is afgesloten.
objection-removed = De methoden zijn verwijderd.
objection-outside-methods = Deze methoden zijn opgeschort totdat de melding is afgesloten. Laat ze eerst controleren of vervangen:
objection-clear-lead = Afsluiten ontgrendelt de selfservice, en alle opgeschorte methoden werken weer. Verwijder eerst de methoden die iemand anders mogelijk heeft.
objection-clear = Melding afsluiten
objection-cleared = De melding is afgesloten. Selfservice is ontgrendeld en er is geen methode opgeschort.
objection-none = Deze gebruiker heeft geen open melding.
objection-not-clearable = Er is geen melding die de helpdesk kan afsluiten. Staat er een open, vraag het dan een beheerder.
objection-staff = Alleen een beheerder kan de methoden van dit account verwijderen of de melding afsluiten.
objection-only-alerted = Uw melding is vastgelegd. Er volgt geen nieuwe vergrendeling, omdat deze e‑mail hoort bij een herstel dat na een eerdere melding is goedgekeurd. Neem nu contact op met de helpdesk. Beheerders en helpdeskmedewerkers nemen contact op met een beheerder.
method-suspended = Deze methode is opgeschort omdat ‘Dit was ik niet’ is gemeld. Gebruik een andere of vraag de helpdesk om hulp; beheerders en helpdeskmedewerkers vragen een beheerder.
credential-suspended = Opgeschort. { $usage }
credential-void = Werkt niet meer, omdat het adres van deze site is gewijzigd. { $usage }
verdict-suspended = Kan niet opnieuw instellen: methoden zijn opgeschort na ‘Dit was ik niet’.
did-object = Melding ‘Dit was ik niet’
did-clear-objection = { $who } heeft de melding afgesloten
link-void = Deze link werkt niet meer: de link is gebruikt, verlopen of ingetrokken. Neem contact op met de helpdesk als u nog geen wachtwoord hebt gekozen.
link-message = Kies uw wachtwoord voor { $organisation }, vanaf { $from }: { $link }
link-send = Link verzenden
link-send-lead = Dit account is nieuw. Met een link kiest de gebruiker een wachtwoord en registreert die zich. Wie de link krijgt, krijgt het account. Gebruik daarom een adres uit de personeelsadministratie.
link-to-email = Persoonlijk e‑mailadres
link-to-any = Persoonlijk e‑mailadres of telefoonnummer
link-from = Eerste dag (leeg voor vandaag)
link-sent = De link is onderweg naar { $to } en werkt één keer, van { $from } tot { $until }.
fact-link = Link voor een eerste wachtwoord
link-valid = Verzonden, geldig van { $from } tot { $until }
link-withdraw = Link intrekken
link-withdrawn = De link is ingetrokken.
link-not-an-email = Voer een e‑mailadres in, zoals naam@example.com.
link-not-a-number = Voer een e‑mailadres in, of een telefoonnummer met landnummer waarmee de provider contact mag opnemen.
link-not-a-date = Voer een datum in als jaar-maand-dag, zoals 2027-03-01.
link-no-mail-server = Er is geen e‑mailserver ingesteld. Vraag een beheerder er een toe te voegen.
link-too-many = Dit account heeft te veel links ontvangen. Probeer het na { $until } opnieuw.
link-notice-task = Een link voor een eerste wachtwoord verzenden
link-too-late = Het account geldt slechts tot { $until } als nieuw. Kies een eerdere dag.
link-not-in-policy = Voor deze gebruiker geldt geen beleid met links voor een eerste wachtwoord. Een beheerder kan ze inschakelen.
link-not-for-privileged = Beheerders, helpdeskmedewerkers, toegangsaccounts en accounts die het domein beschermt, krijgen geen link. Een beheerder stelt hun wachtwoord in.
link-needs-active-directory = Links voor een eerste wachtwoord werken alleen met Active Directory.
link-has-logged-on = Met dit account is al eens aangemeld, of het toegangsaccount mag dat gegeven niet lezen. Het account krijgt geen link; gebruik een toegangscode.
link-account-too-old = Dit account is ouder dan het beleid voor een link toestaat, of het is onbekend hoe oud het is. Gebruik een toegangscode.
link-had-methods = Deze gebruiker heeft eerder een methode gehad en krijgt daarom geen link. De gebruiker heeft een toegangscode nodig.
link-has-methods = Deze gebruiker is al geregistreerd en krijgt daarom geen link. De gebruiker kan het wachtwoord zelf opnieuw instellen.
did-send-link = { $who } heeft een link voor een eerste wachtwoord verzonden
did-use-link = { $who } heeft de link voor een eerste wachtwoord gebruikt

contact-name = Vastgelegd contactgegeven
contact-from = { $contact }, vanaf { $from }
contact-serves-later = Vanaf { $at } kunt u zich ook vanaf hier registreren.
method-contact = Een code sturen naar het privécontactgegeven dat mijn organisatie van mij heeft
contact-code-title = Voer de code in die we u sturen
contact-sent-to = We hebben een code gestuurd naar het privécontactgegeven dat uw organisatie van u heeft:
contact-register-first = Registreer een methode voordat u uw wachtwoord vanaf hier wijzigt
contact-objection-title = Dit contactgegeven klopt niet
contact-objection-lead = Is het privécontactgegeven in het bericht niet van u, of wilde u het niet wijzigen? Schort het dan op. Het ontvangt dan geen codes voor uw account en de beheerders worden gewaarschuwd. Verder wordt niets vergrendeld.
contact-objection-confirm = Contactgegeven opschorten
contact-objection-done = Het contactgegeven is opgeschort. Geef het juiste door aan personeelszaken en vraag een beheerder uw melding af te sluiten.
did-object-to-contact = De gebruiker heeft bezwaar gemaakt tegen het vastgelegde contactgegeven
contact-message-changed = { $organisation } gebruikt dit nummer niet meer voor uw account. Klopt dat niet? Meld het hier: { $link }
contact-message-invitation = { $organisation } vraagt u zich te registreren, zodat u zelf uw wachtwoord opnieuw kunt instellen: { $link }

vouch-title = Een toegangscode voor een collega ophalen
vouch-own-name = Voor leidinggevenden en plaatsvervangers. Voer eerst uw eigen gebruikersnaam in.
vouch-lead = Met deze code kan uw collega een nieuw wachtwoord instellen. Geef de code dus aan niemand anders. Uw collega krijgt een e‑mail met uw naam.
vouch-report = Wie heeft de code nodig?
vouch-name = Volledige naam of gebruikersnaam van de collega
vouch-confirm = Ik heb deze persoon zelf gezien of gesproken, en die heeft om de code gevraagd
vouch-get = Code ophalen
vouch-choose = Kies of typ precies één persoon.
vouch-unconfirmed = Haal alleen een code op voor iemand die u zelf hebt gezien of gesproken, en bevestig dat hier.
vouch-not-found = U kunt voor niemand met deze naam een code ophalen. Controleer de spelling of gebruik de gebruikersnaam.
vouch-user-waits = Deze persoon heeft al een ongebruikte code of link, of heeft ‘Dit was ik niet’ gemeld. De persoon moet die gebruiken of contact opnemen met de helpdesk.
vouch-nobody = Er is niemand voor wie u een code kunt ophalen. Alleen leidinggevenden en plaatsvervangers kunnen dat, tenzij ze beheerder of helpdeskmedewerker zijn.
vouch-weak-method = Om een code voor een collega op te halen, hebt u een sterke methode nodig en mag u alleen methoden gebruiken die u al zeven dagen hebt.
vouch-disputed = U kunt pas een code ophalen als de helpdesk een melding heeft afgesloten: een collega die er een van u kreeg, heeft ‘Dit was ik niet’ gemeld.
vouch-helped = U kunt ongeveer een week geen code ophalen nadat iemand u toegang tot uw eigen account heeft helpen krijgen, of nadat u ‘Dit was ik niet’ hebt gemeld.
vouch-limit = U hebt binnen een week drie codes opgehaald. De volgende kunt u ophalen vanaf { $at }.
vouch-code-for = Geef deze code alleen aan { $user }, persoonlijk of telefonisch. De code werkt één keer, van { $from } tot { $until }, onder ‘Ik heb een toegangscode’.
vouch-code-ended = De code is gebruikt of werkt niet meer.
vouched-needs-more = Buiten het netwerk van uw organisatie is bij deze toegangscode nog een bewijs nodig. Hebt u dat niet, gebruik de code dan in het netwerk van uw organisatie: de code is niet verbruikt.
done-vouched = { $voucher } heeft voor u ingestaan en uw toegangscode opgehaald.
