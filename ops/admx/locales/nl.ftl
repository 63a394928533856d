# As in English
displayName = passquorum Secure Password Extension
description = Groepsbeleidsinstellingen voor clients van Secure Password Extension.
SUPPORTED_Client = Computers met de passquorum-client voor Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Locatie van de selfservicesite
Category_Proxy = Proxyserver
Category_LogonScreen = Aanmeldingsscherm
Category_Reminders = Snelkoppelingen en herinneringen
Category_OfflineReset = Wachtwoord offline opnieuw instellen
Category_Log = Logboekregistratie
SelfServiceUrl = De selfservice-URL opgeven
SelfServiceUrl_Help =
    De URL die een client opent wanneer er geen bruikbaar serviceverbindingspunt is. Een computer buiten het domein gebruikt de punten die het laatst zijn gelezen.

    Ingeschakeld: de client gebruikt in dat geval deze URL.
    Uitgeschakeld of niet geconfigureerd: zonder serviceverbindingspunt heeft de client geen URL.

    Voer de volledige URL van een load balancer of een knooppunt in, zoals https://pw.example.com/PMUser/. De vervangende URL heeft voorrang.
OverrideUrl = De selfservice-URL vervangen
OverrideUrl_Help =
    De URL die een client opent in plaats van de URL’s in serviceverbindingspunten.

    Ingeschakeld: de client opent deze URL. De sleutel voor offline opnieuw instellen wordt nog steeds uit de punten gelezen.
    Uitgeschakeld of niet geconfigureerd: de client gebruikt het nieuwste serviceverbindingspunt en daarna de bovenstaande selfservice-URL.
RealmAffinity = Clients aan één realm binden
RealmAffinity_Help =
    Als meerdere realms of producten serviceverbindingspunten in een domein publiceren, gebruikt een client het nieuwste van allemaal.

    Ingeschakeld: de client gebruikt alleen de punten van deze realm. De opdracht passquorum directory point list toont de id van de realm.
    Uitgeschakeld of niet geconfigureerd: de client kan elk punt gebruiken. Voor offline opnieuw instellen blijft de client bij de realm waarbij deze is ingeschreven.
ConnectionAttempts = Het aantal verbindingspogingen beperken
ConnectionAttempts_Help =
    Hoeveel URL’s een client probeert voordat er een fout wordt weergegeven.

    Ingeschakeld: de client probeert dit aantal.
    Uitgeschakeld of niet geconfigureerd: de client probeert er 5.
RefreshInterval = Instellen hoe vaak instellingen worden vernieuwd
RefreshInterval_Help =
    Hoe vaak een client de instellingen en de serviceverbindingspunten opnieuw leest.

    Ingeschakeld: na dit aantal minuten.
    Uitgeschakeld of niet geconfigureerd: elke 5 minuten.
EnableProxy = Toegang via een proxyserver inschakelen
EnableProxy_Help =
    Bepaalt of verbindingen van het aanmeldingsscherm naar de selfservicesite via een proxyserver lopen.

    Ingeschakeld: ze gebruiken de proxyserver uit de twee andere instellingen in deze map.
    Uitgeschakeld of niet geconfigureerd: ze gaan rechtstreeks naar de site.

    Op het aanmeldingsscherm is niemand aangemeld, dus een proxy die om een gebruikersnaam en wachtwoord vraagt, kan niet worden gebruikt.
ProxyRequired = Vereiste proxy-instellingen configureren
ProxyRequired_Help =
    Het adres van de proxyserver of van een configuratiescript (PAC). Voor toegang via een proxyserver is een van beide nodig; het adres van de server heeft voorrang.

    Ingeschakeld: de client gebruikt deze waarden.
    Uitgeschakeld of niet geconfigureerd: toegang via een proxyserver werkt niet.
ProxyOptional = Optionele proxy-instellingen configureren
ProxyOptional_Help =
    Uitzonderingen op toegang via een proxyserver.

    Ingeschakeld: de client maakt rechtstreeks verbinding met de vermelde hosts (scheid ze met puntkomma’s; * staat voor willekeurige tekst). Desgewenst maakt de client rechtstreeks verbinding met elke host wanneer de proxyserver niet bereikbaar is.
    Uitgeschakeld of niet geconfigureerd: er zijn geen uitzonderingen.
LinkProvider = De referentieprovider kiezen die de link weergeeft
LinkProvider_Help =
    De referentieprovider waarvan de tegel de link naar de selfservicesite weergeeft.

    Ingeschakeld: de provider met deze GUID, tussen accolades.
    Uitgeschakeld of niet geconfigureerd: de wachtwoordprovider van Windows.
SeparateTile = Een afzonderlijke tegel weergeven
SeparateTile_Help =
    Bepaalt of het aanmeldingsscherm een afzonderlijke tegel voor de selfservicesite heeft.

    Ingeschakeld: de tegel wordt weergegeven.
    Uitgeschakeld of niet geconfigureerd: alleen de link wordt weergegeven.
SeparateTileOnly = Alleen de afzonderlijke tegel weergeven
SeparateTileOnly_Help =
    Bepaalt of de client alle referentieproviders van Windows ongewijzigd laat. Microsoft raadt dit aan.

    Ingeschakeld: alleen de afzonderlijke tegel heeft de links.
    Uitgeschakeld: de links staan op de wachtwoordtegel. De client omhult en verbergt de provider daarvan.
    Niet geconfigureerd: de keuze van de installatie geldt. Een nieuwe installatie geeft alleen de afzonderlijke tegel weer.
TileTexts = De tekst van de tegel instellen
TileTexts_Help =
    De tekst van de tegel, per taal.

    Ingeschakeld: de naam van elke waarde is een taal, zoals en of de-DE, en de waarde is de tekst.
    Uitgeschakeld of niet geconfigureerd: de eigen tekst van de client wordt weergegeven.
LinkTexts = De tekst van de link instellen
LinkTexts_Help =
    De tekst van de link, per taal.

    Ingeschakeld: de naam van elke waarde is een taal, zoals en of de-DE, en de waarde is de tekst.
    Uitgeschakeld of niet geconfigureerd: de eigen tekst van de client wordt weergegeven.
DesktopShortcut = Een snelkoppeling op het bureaublad plaatsen
DesktopShortcut_Help =
    Bepaalt of gebruikers een snelkoppeling naar de selfservicesite op hun bureaublad hebben.

    Ingeschakeld: de snelkoppeling wordt gemaakt.
    Uitgeschakeld of niet geconfigureerd: er is geen snelkoppeling.
StartMenuShortcut = Een snelkoppeling in het menu Start plaatsen
StartMenuShortcut_Help =
    Bepaalt of gebruikers een snelkoppeling naar de selfservicesite in het menu Start hebben.

    Ingeschakeld: de snelkoppeling wordt gemaakt.
    Uitgeschakeld of niet geconfigureerd: er is geen snelkoppeling.
ToastRecurrence = Gebruikers eraan herinneren zich te registreren
ToastRecurrence_Help =
    Bepaalt of en hoe vaak gebruikers eraan worden herinnerd zich te registreren of hun profiel bij te werken.

    Ingeschakeld: met dit interval, in minuten.
    Uitgeschakeld: nooit.
    Niet geconfigureerd: elke 5 minuten.
OfflineResetButton = De knop voor offline opnieuw instellen van het wachtwoord weergeven
OfflineResetButton_Help =
    Bepaalt of het aanmeldingsscherm aanbiedt het wachtwoord opnieuw in te stellen op een computer zonder verbinding met het domein, en welke tekst de knop heeft.

    Ingeschakeld: de knop wordt weergegeven. De computer maakt een sleutelpaar en publiceert de openbare sleutel onder het computeraccount, en moet daarvoor één keer een domeincontroller bereiken. De naam van elke waarde in de lijst is een taal en de waarde is de tekst; zonder vermelding wordt de eigen tekst van de client weergegeven.
    Uitgeschakeld of niet geconfigureerd: de knop wordt niet weergegeven. De computer trekt zijn sleutel in en verwijdert deze.
SharedSecretReaders = Kiezen wie het gedeelde geheim mag lezen (wordt genegeerd)
SharedSecretReaders_Help =
    Het vervangen product sloeg onder elk computeraccount een geheim op, en deze instelling bepaalde wie dat mocht lezen.

    De client negeert deze instelling. De client publiceert alleen een openbare sleutel, dus u hoeft geen machtiging te verlenen.
Log = Instellen wat de client in het logboek vastlegt
Log_Help =
    Hoeveel de client naar het logboek schrijft, en waar. Elk niveau omvat de voorgaande niveaus. Een logboek bestaat uit twee bestanden van elk 1 MiB en bevat geen wachtwoorden, sleutels of antwoordcodes.

    Ingeschakeld: de client gebruikt dit niveau, en deze map als u er een opgeeft. Geef een map op waarin alleen beheerders en het systeem kunnen schrijven.
    Uitgeschakeld of niet geconfigureerd: het niveau is Informatie en het logboek staat in de eigen map van de client.
Log_None = Geen
Log_Error = Fout
Log_Warning = Waarschuwing
Log_Info = Informatie
Log_All = Alles
label-SelfServiceUrl = Selfservice-URL:
label-OverrideUrl = Vervangende URL:
label-RealmAffinity = Realm-id:
label-MaximumConnectionAttempts = Maximumaantal pogingen:
label-RefreshIntervalMinutes = Minuten:
label-ProxyServer = Proxyserver, zoals http://proxy.example.com:8080:
label-ProxyScriptUrl = Configuratiescript, zoals http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hosts waarvoor de proxyserver niet wordt gebruikt:
label-ProxyDirectFallback = Rechtstreeks verbinden wanneer de proxyserver niet bereikbaar is
label-CredentialProviderGuid = GUID van de referentieprovider:
label-TileTexts = Taal en tekst:
label-LinkTexts = Taal en tekst:
label-ToastRecurrenceMinutes = Minuten tussen twee herinneringen:
label-OfflineResetTexts = Taal en tekst:
label-SharedSecretReaders = Gebruikers en groepen:
label-LogLevel = Niveau:
label-LogFolder = Map:
