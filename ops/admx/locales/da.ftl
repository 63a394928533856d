# As in English
displayName = passquorum Secure Password Extension
description = Indstillinger for Gruppepolitik til Secure Password Extension-klienter.
SUPPORTED_Client = Computere med passquorum-klienten til Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Selvbetjeningswebstedets placering
Category_Proxy = Proxyserver
Category_LogonScreen = Logonskærm
Category_Reminders = Genveje og påmindelser
Category_OfflineReset = Offlinenulstilling af adgangskode
Category_Log = Logføring
SelfServiceUrl = Angiv URL-adressen til selvbetjening
SelfServiceUrl_Help =
    Den URL-adresse, en klient åbner, når den ikke har et brugbart tjenesteforbindelsespunkt. En computer, der er uden for domænet, bruger de punkter, den senest har læst.

    Aktiveret: Klienten bruger denne URL-adresse i det tilfælde.
    Deaktiveret eller ikke konfigureret: Uden et tjenesteforbindelsespunkt har klienten ingen URL-adresse.

    Angiv hele URL-adressen til en belastningsfordeler eller en node, f.eks. https://pw.example.com/PMUser/. Den tilsidesættende URL-adresse har forrang.
OverrideUrl = Tilsidesæt URL-adressen til selvbetjening
OverrideUrl_Help =
    Den URL-adresse, en klient åbner i stedet for adresserne i tjenesteforbindelsespunkterne.

    Aktiveret: Klienten åbner denne URL-adresse. Den læser stadig nøglen til offlinenulstilling fra punkterne.
    Deaktiveret eller ikke konfigureret: Klienten bruger det nyeste tjenesteforbindelsespunkt og derefter URL-adressen til selvbetjening ovenfor.
RealmAffinity = Bind klienter til ét realm
RealmAffinity_Help =
    Hvis flere realms eller produkter udgiver tjenesteforbindelsespunkter i et domæne, bruger en klient det nyeste af dem alle.

    Aktiveret: Klienten bruger kun punkterne fra dette realm. passquorum directory point list viser realmets id.
    Deaktiveret eller ikke konfigureret: Klienten bruger et hvilket som helst punkt. Ved offlinenulstilling holder den sig til det realm, den er tilmeldt.
ConnectionAttempts = Begræns antallet af forbindelsesforsøg
ConnectionAttempts_Help =
    Hvor mange URL-adresser en klient prøver, før den viser en fejl.

    Aktiveret: Den prøver dette antal.
    Deaktiveret eller ikke konfigureret: Den prøver 5.
RefreshInterval = Angiv, hvor ofte indstillinger opdateres
RefreshInterval_Help =
    Hvor ofte en klient genindlæser sine indstillinger og tjenesteforbindelsespunkterne.

    Aktiveret: Efter dette antal minutter.
    Deaktiveret eller ikke konfigureret: Hvert 5. minut.
EnableProxy = Aktivér adgang via proxyserver
EnableProxy_Help =
    Om forbindelser fra logonskærmen til selvbetjeningswebstedet går gennem en proxyserver.

    Aktiveret: De bruger proxyserveren fra de to andre indstillinger i denne mappe.
    Deaktiveret eller ikke konfigureret: De går direkte til webstedet.

    Ingen er logget på ved logonskærmen, så en proxy, der beder om brugernavn og adgangskode, kan ikke bruges.
ProxyRequired = Konfigurer påkrævede proxyindstillinger
ProxyRequired_Help =
    Adressen på proxyserveren eller på et konfigurationsscript (PAC). Adgang via proxyserver kræver en af de to. Proxyserverens adresse har forrang.

    Aktiveret: Klienten bruger disse værdier.
    Deaktiveret eller ikke konfigureret: Adgang via proxyserver virker ikke.
ProxyOptional = Konfigurer valgfrie proxyindstillinger
ProxyOptional_Help =
    Undtagelser fra adgang via proxyserver.

    Aktiveret: Klienten opretter direkte forbindelse til de angivne værter (adskil dem med semikolon; * matcher enhver tekst). Den kan også indstilles til at oprette direkte forbindelse til alle værter, når proxyserveren ikke kan nås.
    Deaktiveret eller ikke konfigureret: Der er ingen undtagelser.
LinkProvider = Vælg den udbyder af legitimationsoplysninger, der viser linket
LinkProvider_Help =
    Den udbyder af legitimationsoplysninger, hvis felt viser linket til selvbetjeningswebstedet.

    Aktiveret: Udbyderen med dette GUID, i krøllede parenteser.
    Deaktiveret eller ikke konfigureret: Windows' adgangskodeudbyder.
SeparateTile = Vis et separat felt
SeparateTile_Help =
    Om logonskærmen har et separat felt til selvbetjeningswebstedet.

    Aktiveret: Feltet vises.
    Deaktiveret eller ikke konfigureret: Kun linket vises.
SeparateTileOnly = Vis kun det separate felt
SeparateTileOnly_Help =
    Om klienten lader alle udbydere af legitimationsoplysninger i Windows være uændrede. Microsoft anbefaler dette.

    Aktiveret: Kun det separate felt har linkene.
    Deaktiveret: Linkene er på adgangskodefeltet. Klienten ombryder og skjuler dets udbyder.
    Ikke konfigureret: Valget fra installationen gælder. En ny installation viser kun det separate felt.
TileTexts = Angiv feltets tekst
TileTexts_Help =
    Feltets tekst for hvert sprog.

    Aktiveret: Navnet på hver værdi er et sprog, f.eks. en eller de-DE, og værdien er teksten.
    Deaktiveret eller ikke konfigureret: Klientens egen tekst vises.
LinkTexts = Angiv linkets tekst
LinkTexts_Help =
    Linkets tekst for hvert sprog.

    Aktiveret: Navnet på hver værdi er et sprog, f.eks. en eller de-DE, og værdien er teksten.
    Deaktiveret eller ikke konfigureret: Klientens egen tekst vises.
DesktopShortcut = Placer en genvej på skrivebordet
DesktopShortcut_Help =
    Om brugerne har en genvej til selvbetjeningswebstedet på skrivebordet.

    Aktiveret: Genvejen oprettes.
    Deaktiveret eller ikke konfigureret: Der er ingen genvej.
StartMenuShortcut = Placer en genvej i menuen Start
StartMenuShortcut_Help =
    Om brugerne har en genvej til selvbetjeningswebstedet i menuen Start.

    Aktiveret: Genvejen oprettes.
    Deaktiveret eller ikke konfigureret: Der er ingen genvej.
ToastRecurrence = Mind brugerne om at registrere sig
ToastRecurrence_Help =
    Om og hvor ofte brugerne mindes om at registrere sig eller opdatere deres profil.

    Aktiveret: Med dette interval i minutter.
    Deaktiveret: Aldrig.
    Ikke konfigureret: Hvert 5. minut.
OfflineResetButton = Vis knappen til offlinenulstilling af adgangskode
OfflineResetButton_Help =
    Om logonskærmen tilbyder nulstilling af adgangskoden på en computer uden forbindelse til domænet, samt teksten på knappen.

    Aktiveret: Knappen vises. Computeren opretter et nøglepar og udgiver den offentlige nøgle under sin konto, så den skal have forbindelse til en domænecontroller én gang. Navnet på hver værdi på listen er et sprog, og værdien er teksten. Uden en post vises klientens egen tekst.
    Deaktiveret eller ikke konfigureret: Knappen vises ikke. Computeren tilbagekalder og sletter sin nøgle.
SharedSecretReaders = Vælg, hvem der må læse den delte hemmelighed (ignoreres)
SharedSecretReaders_Help =
    Det erstattede produkt gemte en hemmelighed under hver computerkonto, og denne indstilling angav, hvem der måtte læse den.

    Klienten ignorerer indstillingen. Den udgiver kun en offentlig nøgle, så du behøver ikke give nogen tilladelser.
Log = Angiv, hvad klienten logfører
Log_Help =
    Hvor meget klienten skriver i sin log, og hvor. Hvert niveau omfatter de foregående. En log består af to filer på hver 1 MiB og indeholder ingen adgangskoder, nøgler eller svarkoder.

    Aktiveret: Klienten bruger dette niveau og denne mappe, hvis du angiver en. Angiv en mappe, som kun administratorer og systemet kan skrive til.
    Deaktiveret eller ikke konfigureret: Niveauet er Oplysninger, og loggen ligger i klientens egen mappe.
Log_None = Ingen
Log_Error = Fejl
Log_Warning = Advarsel
Log_Info = Oplysninger
Log_All = Alt
label-SelfServiceUrl = URL-adresse til selvbetjening:
label-OverrideUrl = Tilsidesættende URL-adresse:
label-RealmAffinity = Realm-id:
label-MaximumConnectionAttempts = Maksimalt antal forsøg:
label-RefreshIntervalMinutes = Minutter:
label-ProxyServer = Proxyserver, f.eks. http://proxy.example.com:8080:
label-ProxyScriptUrl = Konfigurationsscript, f.eks. http://proxy.example.com/proxy.pac:
label-ProxyBypass = Værter, der går uden om proxyserveren:
label-ProxyDirectFallback = Opret direkte forbindelse, når proxyserveren ikke kan nås
label-CredentialProviderGuid = GUID for udbyderen af legitimationsoplysninger:
label-TileTexts = Sprog og tekst:
label-LinkTexts = Sprog og tekst:
label-ToastRecurrenceMinutes = Minutter mellem to påmindelser:
label-OfflineResetTexts = Sprog og tekst:
label-SharedSecretReaders = Brugere og grupper:
label-LogLevel = Niveau:
label-LogFolder = Mappe:
