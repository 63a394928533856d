# As in English
displayName = passquorum Secure Password Extension
description = Ustawienia zasad grupy dla klientów Secure Password Extension.
SUPPORTED_Client = Komputery z klientem passquorum dla systemu Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Lokalizacja witryny samoobsługi
Category_Proxy = Serwer proxy
Category_LogonScreen = Ekran logowania
Category_Reminders = Skróty i przypomnienia
Category_OfflineReset = Resetowanie hasła offline
Category_Log = Rejestrowanie
SelfServiceUrl = Określ adres URL samoobsługi
SelfServiceUrl_Help =
    Adres URL otwierany przez klienta, gdy nie ma on punktu połączenia z usługą, którego mógłby użyć. Komputer będący poza domeną używa ostatnio odczytanych punktów.

    Włączone: klient używa w takim przypadku tego adresu URL.
    Wyłączone lub Nie skonfigurowano: bez punktu połączenia z usługą klient nie ma adresu URL.

    Wprowadź pełny adres URL modułu równoważenia obciążenia lub węzła, np. https://pw.example.com/PMUser/. Zastępujący adres URL ma pierwszeństwo.
OverrideUrl = Zastąp adres URL samoobsługi
OverrideUrl_Help =
    Adres URL otwierany przez klienta zamiast adresów z punktów połączenia z usługą.

    Włączone: klient otwiera ten adres URL. Klucz do resetowania offline nadal odczytuje z punktów.
    Wyłączone lub Nie skonfigurowano: klient używa najnowszego punktu połączenia z usługą, a w dalszej kolejności powyższego adresu URL samoobsługi.
RealmAffinity = Powiąż klientów z jednym obszarem
RealmAffinity_Help =
    Jeśli punkty połączenia z usługą publikuje w domenie kilka obszarów lub produktów, klient używa najnowszego ze wszystkich.

    Włączone: klient używa tylko punktów tego obszaru. Identyfikator obszaru wyświetla polecenie passquorum directory point list.
    Wyłączone lub Nie skonfigurowano: klient używa dowolnego punktu. Na potrzeby resetowania offline pozostaje przy obszarze, w którym się zarejestrował.
ConnectionAttempts = Ogranicz liczbę prób połączenia
ConnectionAttempts_Help =
    Określa, ile adresów URL klient wypróbowuje, zanim wyświetli błąd.

    Włączone: wypróbowuje podaną liczbę adresów.
    Wyłączone lub Nie skonfigurowano: wypróbowuje 5 adresów.
RefreshInterval = Ustaw częstotliwość odświeżania ustawień
RefreshInterval_Help =
    Określa, jak często klient ponownie odczytuje swoje ustawienia i punkty połączenia z usługą.

    Włączone: po podanej liczbie minut.
    Wyłączone lub Nie skonfigurowano: co 5 minut.
EnableProxy = Włącz dostęp przez serwer proxy
EnableProxy_Help =
    Określa, czy połączenia z ekranu logowania do witryny samoobsługi przechodzą przez serwer proxy.

    Włączone: używają serwera proxy z dwóch pozostałych ustawień w tym folderze.
    Wyłączone lub Nie skonfigurowano: trafiają bezpośrednio do witryny.

    Na ekranie logowania nikt nie jest zalogowany, więc nie można użyć serwera proxy, który żąda nazwy użytkownika i hasła.
ProxyRequired = Konfiguruj wymagane ustawienia serwera proxy
ProxyRequired_Help =
    Adres serwera proxy lub skryptu konfiguracji (PAC). Dostęp przez serwer proxy wymaga jednego z nich; adres serwera ma pierwszeństwo.

    Włączone: klient używa tych wartości.
    Wyłączone lub Nie skonfigurowano: dostęp przez serwer proxy nie działa.
ProxyOptional = Konfiguruj opcjonalne ustawienia serwera proxy
ProxyOptional_Help =
    Wyjątki od dostępu przez serwer proxy.

    Włączone: klient łączy się bezpośrednio z wymienionymi hostami (rozdziel je średnikami; * pasuje do dowolnego tekstu). Opcjonalnie łączy się bezpośrednio z każdym hostem, gdy serwer proxy jest nieosiągalny.
    Wyłączone lub Nie skonfigurowano: nie ma wyjątków.
LinkProvider = Wybierz dostawcę poświadczeń, który wyświetla link
LinkProvider_Help =
    Dostawca poświadczeń, na którego kafelku jest wyświetlany link do witryny samoobsługi.

    Włączone: dostawca o tym identyfikatorze GUID, podanym w nawiasach klamrowych.
    Wyłączone lub Nie skonfigurowano: dostawca haseł systemu Windows.
SeparateTile = Pokaż osobny kafelek
SeparateTile_Help =
    Określa, czy na ekranie logowania jest osobny kafelek witryny samoobsługi.

    Włączone: kafelek jest wyświetlany.
    Wyłączone lub Nie skonfigurowano: wyświetlany jest tylko link.
SeparateTileOnly = Pokaż tylko osobny kafelek
SeparateTileOnly_Help =
    Określa, czy klient pozostawia wszystkich dostawców poświadczeń systemu Windows bez zmian. Microsoft to zaleca.

    Włączone: linki są tylko na osobnym kafelku.
    Wyłączone: linki są na kafelku hasła. Klient opakowuje i ukrywa jego dostawcę.
    Nie skonfigurowano: obowiązuje wybór z instalacji. Nowa instalacja pokazuje tylko osobny kafelek.
TileTexts = Ustaw tekst kafelka
TileTexts_Help =
    Tekst kafelka dla poszczególnych języków.

    Włączone: nazwą każdej wartości jest język, np. en lub de-DE, a wartością jest tekst.
    Wyłączone lub Nie skonfigurowano: wyświetlany jest własny tekst klienta.
LinkTexts = Ustaw tekst linku
LinkTexts_Help =
    Tekst linku dla poszczególnych języków.

    Włączone: nazwą każdej wartości jest język, np. en lub de-DE, a wartością jest tekst.
    Wyłączone lub Nie skonfigurowano: wyświetlany jest własny tekst klienta.
DesktopShortcut = Umieść skrót na pulpicie
DesktopShortcut_Help =
    Określa, czy użytkownicy mają na pulpicie skrót do witryny samoobsługi.

    Włączone: skrót jest tworzony.
    Wyłączone lub Nie skonfigurowano: nie ma skrótu.
StartMenuShortcut = Umieść skrót w menu Start
StartMenuShortcut_Help =
    Określa, czy użytkownicy mają w menu Start skrót do witryny samoobsługi.

    Włączone: skrót jest tworzony.
    Wyłączone lub Nie skonfigurowano: nie ma skrótu.
ToastRecurrence = Przypominaj użytkownikom o rejestracji
ToastRecurrence_Help =
    Określa, czy i jak często użytkownicy otrzymują przypomnienia o rejestracji lub aktualizacji profilu.

    Włączone: w tym odstępie czasu (w minutach).
    Wyłączone: nigdy.
    Nie skonfigurowano: co 5 minut.
OfflineResetButton = Pokaż przycisk resetowania hasła offline
OfflineResetButton_Help =
    Określa, czy ekran logowania oferuje resetowanie hasła na komputerze, który nie ma połączenia z domeną, oraz tekst tego przycisku.

    Włączone: przycisk jest wyświetlany. Komputer tworzy parę kluczy i publikuje klucz publiczny pod swoim kontem, więc musi raz połączyć się z kontrolerem domeny. Nazwą każdej wartości na liście jest język, a wartością jest tekst; bez wpisu wyświetlany jest własny tekst klienta.
    Wyłączone lub Nie skonfigurowano: przycisk nie jest wyświetlany. Komputer wycofuje i usuwa swój klucz.
SharedSecretReaders = Wybierz, kto może odczytywać wspólny klucz tajny (ignorowane)
SharedSecretReaders_Help =
    Zastąpiony produkt przechowywał klucz tajny pod każdym kontem komputera, a to ustawienie wskazywało, kto może go odczytywać.

    Klient ignoruje to ustawienie. Publikuje tylko klucz publiczny, więc nie trzeba przyznawać żadnych uprawnień.
Log = Ustaw, co klient zapisuje w dzienniku
Log_Help =
    Określa, ile informacji klient zapisuje w dzienniku i gdzie. Każdy poziom obejmuje poprzednie. Dziennik składa się z dwóch plików po 1 MiB i nie zawiera haseł, kluczy ani kodów odpowiedzi.

    Włączone: klient używa tego poziomu oraz tego folderu, jeśli go podasz. Podaj folder, w którym mogą zapisywać tylko administratorzy i system.
    Wyłączone lub Nie skonfigurowano: obowiązuje poziom Informacje, a dziennik znajduje się we własnym folderze klienta.
Log_None = Brak
Log_Error = Błąd
Log_Warning = Ostrzeżenie
Log_Info = Informacje
Log_All = Wszystko
label-SelfServiceUrl = Adres URL samoobsługi:
label-OverrideUrl = Zastępujący adres URL:
label-RealmAffinity = Identyfikator obszaru:
label-MaximumConnectionAttempts = Maksymalna liczba prób:
label-RefreshIntervalMinutes = Liczba minut:
label-ProxyServer = Serwer proxy, np. http://proxy.example.com:8080:
label-ProxyScriptUrl = Skrypt konfiguracji, np. http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hosty, dla których serwer proxy jest pomijany:
label-ProxyDirectFallback = Łącz bezpośrednio, gdy serwer proxy jest nieosiągalny
label-CredentialProviderGuid = Identyfikator GUID dostawcy poświadczeń:
label-TileTexts = Język i tekst:
label-LinkTexts = Język i tekst:
label-ToastRecurrenceMinutes = Liczba minut między dwoma przypomnieniami:
label-OfflineResetTexts = Język i tekst:
label-SharedSecretReaders = Użytkownicy i grupy:
label-LogLevel = Poziom:
# As in English
label-LogFolder = Folder:
