# As in English
displayName = passquorum Secure Password Extension
description = Nastavení zásad skupiny pro klienty Secure Password Extension.
SUPPORTED_Client = Počítače s klientem passquorum pro Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Umístění webu Samoobsluha
# As in English
Category_Proxy = Proxy server
Category_LogonScreen = Přihlašovací obrazovka
Category_Reminders = Zástupci a připomenutí
Category_OfflineReset = Offline resetování hesla
Category_Log = Protokolování
SelfServiceUrl = Zadat adresu URL samoobsluhy
SelfServiceUrl_Help =
    Adresa URL, kterou klient otevře, když nemá žádný použitelný spojovací bod služby. Počítač, který je mimo doménu, používá naposledy načtené body.

    Povoleno: klient v takovém případě použije tuto adresu URL.
    Zakázáno nebo Není nakonfigurováno: bez spojovacího bodu služby nemá klient žádnou adresu URL.

    Zadejte úplnou adresu URL nástroje pro vyrovnávání zatížení nebo uzlu, například https://pw.example.com/PMUser/. Přepisující adresa URL má přednost.
OverrideUrl = Přepsat adresu URL samoobsluhy
OverrideUrl_Help =
    Adresa URL, kterou klient otevře místo adres ze spojovacích bodů služby.

    Povoleno: klient otevře tuto adresu URL. Klíč pro offline resetování nadále čte z bodů.
    Zakázáno nebo Není nakonfigurováno: klient použije nejnovější spojovací bod služby a poté výše uvedenou adresu URL samoobsluhy.
RealmAffinity = Svázat klienty s jednou sférou
RealmAffinity_Help =
    Pokud v doméně publikuje spojovací body služby více sfér nebo produktů, klient použije nejnovější ze všech.

    Povoleno: klient používá jen body této sféry. ID sféry zobrazí příkaz passquorum directory point list.
    Zakázáno nebo Není nakonfigurováno: klient použije libovolný bod. Pro offline resetování zůstává u sféry, ve které se zaregistroval.
ConnectionAttempts = Omezit počet pokusů o připojení
ConnectionAttempts_Help =
    Kolik adres URL klient vyzkouší, než zobrazí chybu.

    Povoleno: vyzkouší zadaný počet.
    Zakázáno nebo Není nakonfigurováno: vyzkouší jich 5.
RefreshInterval = Nastavit četnost aktualizace nastavení
RefreshInterval_Help =
    Jak často klient znovu načítá svá nastavení a spojovací body služby.

    Povoleno: po zadaném počtu minut.
    Zakázáno nebo Není nakonfigurováno: každých 5 minut.
EnableProxy = Povolit přístup přes proxy server
EnableProxy_Help =
    Určuje, zda připojení z přihlašovací obrazovky k webu Samoobsluha procházejí přes proxy server.

    Povoleno: používají proxy server z dalších dvou nastavení v této složce.
    Zakázáno nebo Není nakonfigurováno: vedou přímo k webu.

    Na přihlašovací obrazovce není nikdo přihlášen, takže nelze použít proxy server, který vyžaduje uživatelské jméno a heslo.
ProxyRequired = Konfigurovat povinná nastavení proxy serveru
ProxyRequired_Help =
    Adresa proxy serveru nebo konfiguračního skriptu (PAC). Přístup přes proxy server vyžaduje jednu z nich; adresa serveru má přednost.

    Povoleno: klient použije tyto hodnoty.
    Zakázáno nebo Není nakonfigurováno: přístup přes proxy server nefunguje.
ProxyOptional = Konfigurovat volitelná nastavení proxy serveru
ProxyOptional_Help =
    Výjimky z přístupu přes proxy server.

    Povoleno: k uvedeným hostitelům se klient připojuje přímo (oddělte je středníky; * odpovídá libovolnému textu). Volitelně se připojuje přímo ke všem hostitelům, když je proxy server nedostupný.
    Zakázáno nebo Není nakonfigurováno: neplatí žádné výjimky.
LinkProvider = Zvolit zprostředkovatele přihlašovacích údajů, který zobrazuje odkaz
LinkProvider_Help =
    Zprostředkovatel přihlašovacích údajů, na jehož dlaždici se zobrazuje odkaz na web Samoobsluha.

    Povoleno: zprostředkovatel s tímto identifikátorem GUID ve složených závorkách.
    Zakázáno nebo Není nakonfigurováno: zprostředkovatel hesel systému Windows.
SeparateTile = Zobrazit samostatnou dlaždici
SeparateTile_Help =
    Určuje, zda je na přihlašovací obrazovce samostatná dlaždice pro web Samoobsluha.

    Povoleno: dlaždice se zobrazuje.
    Zakázáno nebo Není nakonfigurováno: zobrazuje se jen odkaz.
SeparateTileOnly = Zobrazit jen samostatnou dlaždici
SeparateTileOnly_Help =
    Určuje, zda klient ponechá všechny poskytovatele přihlašovacích údajů systému Windows beze změny. Microsoft to doporučuje.

    Povoleno: odkazy jsou jen na samostatné dlaždici.
    Zakázáno: odkazy jsou na dlaždici hesla. Klient jejího poskytovatele obalí a skryje.
    Není nakonfigurováno: platí volba z instalace. Nová instalace zobrazuje jen samostatnou dlaždici.
TileTexts = Nastavit text dlaždice
TileTexts_Help =
    Text dlaždice pro jednotlivé jazyky.

    Povoleno: názvem každé hodnoty je jazyk, například en nebo de-DE, a hodnotou je text.
    Zakázáno nebo Není nakonfigurováno: zobrazuje se vlastní text klienta.
LinkTexts = Nastavit text odkazu
LinkTexts_Help =
    Text odkazu pro jednotlivé jazyky.

    Povoleno: názvem každé hodnoty je jazyk, například en nebo de-DE, a hodnotou je text.
    Zakázáno nebo Není nakonfigurováno: zobrazuje se vlastní text klienta.
DesktopShortcut = Umístit zástupce na plochu
DesktopShortcut_Help =
    Určuje, zda mají uživatelé na ploše zástupce webu Samoobsluha.

    Povoleno: zástupce se vytvoří.
    Zakázáno nebo Není nakonfigurováno: zástupce není k dispozici.
StartMenuShortcut = Umístit zástupce do nabídky Start
StartMenuShortcut_Help =
    Určuje, zda mají uživatelé v nabídce Start zástupce webu Samoobsluha.

    Povoleno: zástupce se vytvoří.
    Zakázáno nebo Není nakonfigurováno: zástupce není k dispozici.
ToastRecurrence = Připomínat uživatelům registraci
ToastRecurrence_Help =
    Určuje, zda a jak často se uživatelům připomíná registrace nebo aktualizace profilu.

    Povoleno: v tomto intervalu (v minutách).
    Zakázáno: nikdy.
    Není nakonfigurováno: každých 5 minut.
OfflineResetButton = Zobrazit tlačítko pro offline resetování hesla
OfflineResetButton_Help =
    Určuje, zda přihlašovací obrazovka nabízí resetování hesla na počítači, který nemá připojení k doméně, a jaký text má příslušné tlačítko.

    Povoleno: tlačítko se zobrazuje. Počítač vytvoří pár klíčů a veřejný klíč publikuje pod svým účtem, takže se musí jednou spojit s řadičem domény. Názvem každé hodnoty v seznamu je jazyk a hodnotou je text; bez položky se zobrazuje vlastní text klienta.
    Zakázáno nebo Není nakonfigurováno: tlačítko se nezobrazuje. Počítač svůj klíč odvolá a odstraní.
SharedSecretReaders = Zvolit, kdo smí číst sdílený tajný klíč (ignorováno)
SharedSecretReaders_Help =
    Nahrazený produkt ukládal pod každý účet počítače tajný klíč a toto nastavení určovalo, kdo ho smí číst.

    Klient toto nastavení ignoruje. Publikuje jen veřejný klíč, takže nemusíte udělovat žádná oprávnění.
Log = Nastavit, co klient protokoluje
Log_Help =
    Kolik toho klient zapisuje do svého protokolu a kam. Každá úroveň zahrnuje i ty předchozí. Protokol tvoří dva soubory po 1 MiB a neobsahuje žádná hesla, klíče ani kódy odpovědí.

    Povoleno: klient používá tuto úroveň a také tuto složku, pokud ji zadáte. Zadejte složku, do které mohou zapisovat jen správci a systém.
    Zakázáno nebo Není nakonfigurováno: platí úroveň Informace a protokol je ve vlastní složce klienta.
Log_None = Žádné
Log_Error = Chyba
Log_Warning = Upozornění
Log_Info = Informace
Log_All = Vše
label-SelfServiceUrl = Adresa URL samoobsluhy:
label-OverrideUrl = Přepisující adresa URL:
label-RealmAffinity = ID sféry:
label-MaximumConnectionAttempts = Maximální počet pokusů:
label-RefreshIntervalMinutes = Počet minut:
label-ProxyServer = Proxy server, například http://proxy.example.com:8080:
label-ProxyScriptUrl = Konfigurační skript, například http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hostitelé, pro které se proxy server nepoužívá:
label-ProxyDirectFallback = Připojit se přímo, když je proxy server nedostupný
label-CredentialProviderGuid = GUID zprostředkovatele přihlašovacích údajů:
label-TileTexts = Jazyk a text:
label-LinkTexts = Jazyk a text:
label-ToastRecurrenceMinutes = Počet minut mezi dvěma připomenutími:
label-OfflineResetTexts = Jazyk a text:
label-SharedSecretReaders = Uživatelé a skupiny:
label-LogLevel = Úroveň:
label-LogFolder = Složka:
