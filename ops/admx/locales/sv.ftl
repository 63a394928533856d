# As in English
displayName = passquorum Secure Password Extension
description = Grupprincipinställningar för Secure Password Extension-klienter.
SUPPORTED_Client = Datorer med passquorum-klienten för Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Självbetjäningswebbplatsens adress
Category_Proxy = Proxyserver
Category_LogonScreen = Inloggningsskärm
Category_Reminders = Genvägar och påminnelser
Category_OfflineReset = Offlineåterställning av lösenord
Category_Log = Loggning
SelfServiceUrl = Ange URL för självbetjäning
SelfServiceUrl_Help =
    Den URL som en klient öppnar när den inte har någon användbar tjänstanslutningspunkt. En dator som är utanför domänen använder de punkter som den läste senast.

    Aktiverad: klienten använder denna URL i det fallet.
    Inaktiverad eller inte konfigurerad: utan en tjänstanslutningspunkt har klienten ingen URL.

    Ange en fullständig URL till en lastbalanserare eller en nod, till exempel https://pw.example.com/PMUser/. En åsidosättande URL har företräde.
OverrideUrl = Åsidosätt URL för självbetjäning
OverrideUrl_Help =
    Den URL som en klient öppnar i stället för dem i tjänstanslutningspunkterna.

    Aktiverad: klienten öppnar denna URL. Den läser fortfarande krypteringsnyckeln för offlineåterställning från punkterna.
    Inaktiverad eller inte konfigurerad: klienten använder den nyaste tjänstanslutningspunkten och därefter den URL för självbetjäning som anges ovan.
RealmAffinity = Bind klienter till en sfär
RealmAffinity_Help =
    Om flera sfärer (realms) eller produkter publicerar tjänstanslutningspunkter i en domän använder en klient den nyaste av dem alla.

    Aktiverad: klienten använder bara den här sfärens punkter. passquorum directory point list visar sfärens ID.
    Inaktiverad eller inte konfigurerad: klienten använder vilken punkt som helst. För offlineåterställning håller den sig till sfären där den registrerades.
ConnectionAttempts = Begränsa antalet anslutningsförsök
ConnectionAttempts_Help =
    Hur många URL:er en klient provar innan den visar ett fel.

    Aktiverad: den provar så här många.
    Inaktiverad eller inte konfigurerad: den provar 5.
RefreshInterval = Ange hur ofta inställningarna uppdateras
RefreshInterval_Help =
    Hur ofta en klient läser sina inställningar och tjänstanslutningspunkterna på nytt.

    Aktiverad: efter så här många minuter.
    Inaktiverad eller inte konfigurerad: var 5:e minut.
EnableProxy = Aktivera åtkomst via proxyserver
EnableProxy_Help =
    Om anslutningar från inloggningsskärmen till självbetjäningswebbplatsen går via en proxyserver.

    Aktiverad: de använder proxyservern i de två andra inställningarna i den här mappen.
    Inaktiverad eller inte konfigurerad: de går direkt till webbplatsen.

    Ingen är inloggad på inloggningsskärmen, så en proxy som ber om användarnamn och lösenord kan inte användas.
ProxyRequired = Konfigurera obligatoriska proxyinställningar
ProxyRequired_Help =
    Adressen till proxyservern eller till ett konfigurationsskript (PAC). Åtkomst via proxyserver kräver en av de två. Proxyserverns adress har företräde.

    Aktiverad: klienten använder dessa värden.
    Inaktiverad eller inte konfigurerad: åtkomst via proxyserver fungerar inte.
ProxyOptional = Konfigurera valfria proxyinställningar
ProxyOptional_Help =
    Undantag från åtkomst via proxyserver.

    Aktiverad: klienten ansluter direkt till de angivna värdarna (avgränsa dem med semikolon; * matchar valfri text). Om du vill ansluter den direkt till alla värdar när proxyservern inte kan nås.
    Inaktiverad eller inte konfigurerad: det finns inga undantag.
LinkProvider = Välj den autentiseringsprovider som visar länken
LinkProvider_Help =
    Den autentiseringsprovider vars panel visar länken till självbetjäningswebbplatsen.

    Aktiverad: providern med detta GUID, inom klammerparenteser.
    Inaktiverad eller inte konfigurerad: lösenordsprovidern i Windows.
SeparateTile = Visa en separat panel
SeparateTile_Help =
    Om inloggningsskärmen har en separat panel för självbetjäningswebbplatsen.

    Aktiverad: panelen visas.
    Inaktiverad eller inte konfigurerad: bara länken visas.
SeparateTileOnly = Visa bara den separata panelen
SeparateTileOnly_Help =
    Om klienten lämnar alla providrar för autentiseringsuppgifter i Windows oförändrade. Microsoft rekommenderar det.

    Aktiverad: bara den separata panelen har länkarna.
    Inaktiverad: länkarna finns på lösenordspanelen. Klienten omsluter och döljer dess provider.
    Inte konfigurerad: valet från installationen gäller. En ny installation visar bara den separata panelen.
TileTexts = Ange panelens text
TileTexts_Help =
    Panelens text för varje språk.

    Aktiverad: namnet på varje värde är ett språk, till exempel en eller de-DE, och värdet är texten.
    Inaktiverad eller inte konfigurerad: klientens egen text visas.
LinkTexts = Ange länkens text
LinkTexts_Help =
    Länkens text för varje språk.

    Aktiverad: namnet på varje värde är ett språk, till exempel en eller de-DE, och värdet är texten.
    Inaktiverad eller inte konfigurerad: klientens egen text visas.
DesktopShortcut = Lägg en genväg på skrivbordet
DesktopShortcut_Help =
    Om användarna har en genväg till självbetjäningswebbplatsen på skrivbordet.

    Aktiverad: genvägen skapas.
    Inaktiverad eller inte konfigurerad: det finns ingen genväg.
StartMenuShortcut = Lägg en genväg på Start-menyn
StartMenuShortcut_Help =
    Om användarna har en genväg till självbetjäningswebbplatsen på Start-menyn.

    Aktiverad: genvägen skapas.
    Inaktiverad eller inte konfigurerad: det finns ingen genväg.
ToastRecurrence = Påminn användarna om att registrera sig
ToastRecurrence_Help =
    Om och hur ofta användarna påminns om att registrera sig eller uppdatera sin profil.

    Aktiverad: med det här intervallet, i minuter.
    Inaktiverad: aldrig.
    Inte konfigurerad: var 5:e minut.
OfflineResetButton = Visa knappen för offlineåterställning av lösenord
OfflineResetButton_Help =
    Om inloggningsskärmen erbjuder lösenordsåterställning på en dator som saknar anslutning till domänen, samt texten på knappen.

    Aktiverad: knappen visas. Datorn skapar ett nyckelpar och publicerar den offentliga nyckeln under sitt konto, så den måste nå en domänkontrollant en gång. Namnet på varje värde i listan är ett språk och värdet är texten. Utan en post visas klientens egen text.
    Inaktiverad eller inte konfigurerad: knappen visas inte. Datorn återkallar och tar bort sin krypteringsnyckel.
SharedSecretReaders = Välj vem som får läsa den delade hemligheten (ignoreras)
SharedSecretReaders_Help =
    Den ersatta produkten lagrade en hemlighet under varje datorkonto, och den här inställningen angav vem som fick läsa den.

    Klienten ignorerar inställningen. Den publicerar bara en offentlig nyckel, så du behöver inte bevilja någon behörighet.
Log = Ange vad klienten loggar
Log_Help =
    Hur mycket klienten skriver i sin logg, och var. Varje nivå omfattar de föregående. En logg består av två filer på 1 MiB vardera och innehåller inga lösenord, nycklar eller svarskoder.

    Aktiverad: klienten använder den här nivån, och den här mappen om du anger en. Ange en mapp som bara administratörer och systemet kan skriva till.
    Inaktiverad eller inte konfigurerad: nivån är Information och loggen finns i klientens egen mapp.
Log_None = Ingen
Log_Error = Fel
Log_Warning = Varning
Log_Info = Information
Log_All = Allt
label-SelfServiceUrl = URL för självbetjäning:
label-OverrideUrl = Åsidosättande URL:
label-RealmAffinity = Sfärens ID:
label-MaximumConnectionAttempts = Högsta antal försök:
label-RefreshIntervalMinutes = Minuter:
label-ProxyServer = Proxyserver, till exempel http://proxy.example.com:8080:
label-ProxyScriptUrl = Konfigurationsskript, till exempel http://proxy.example.com/proxy.pac:
label-ProxyBypass = Värdar som kringgår proxyservern:
label-ProxyDirectFallback = Anslut direkt när proxyservern inte kan nås
label-CredentialProviderGuid = Autentiseringsproviderns GUID:
label-TileTexts = Språk och text:
label-LinkTexts = Språk och text:
label-ToastRecurrenceMinutes = Minuter mellan två påminnelser:
label-OfflineResetTexts = Språk och text:
label-SharedSecretReaders = Användare och grupper:
label-LogLevel = Nivå:
label-LogFolder = Mapp:
