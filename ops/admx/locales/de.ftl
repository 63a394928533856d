# As in English
displayName = passquorum Secure Password Extension
description = Gruppenrichtlinieneinstellungen für Clients der Secure Password Extension.
SUPPORTED_Client = Computer mit dem passquorum-Client für Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Adresse der Self-Service-Website
Category_Proxy = Proxyserver
Category_LogonScreen = Anmeldebildschirm
Category_Reminders = Verknüpfungen und Erinnerungen
Category_OfflineReset = Offline-Zurücksetzen des Kennworts
Category_Log = Protokollierung
SelfServiceUrl = Self-Service-URL angeben
SelfServiceUrl_Help =
    Die URL, die ein Client öffnet, wenn er keinen verwendbaren Dienstverbindungspunkt hat. Ein Computer ohne Verbindung zur Domäne verwendet die zuletzt gelesenen Punkte.

    Aktiviert: Der Client verwendet in diesem Fall diese URL.
    Deaktiviert oder nicht konfiguriert: Ohne Dienstverbindungspunkt hat der Client keine URL.

    Geben Sie die vollständige URL eines Lastenausgleichsmoduls oder eines Knotens ein, zum Beispiel https://pw.example.com/PMUser/. Die überschreibende URL hat Vorrang.
OverrideUrl = Self-Service-URL überschreiben
OverrideUrl_Help =
    Die URL, die ein Client anstelle der URLs in den Dienstverbindungspunkten öffnet.

    Aktiviert: Der Client öffnet diese URL. Den Schlüssel für das Offline-Zurücksetzen liest er weiterhin aus den Punkten.
    Deaktiviert oder nicht konfiguriert: Der Client verwendet den neuesten Dienstverbindungspunkt, danach die oben angegebene Self-Service-URL.
RealmAffinity = Clients an einen Realm binden
RealmAffinity_Help =
    Wenn mehrere Realms oder Produkte in einer Domäne Dienstverbindungspunkte veröffentlichen, verwendet ein Client den neuesten von allen.

    Aktiviert: Der Client verwendet nur die Punkte dieses Realms. passquorum directory point list zeigt die ID des Realms.
    Deaktiviert oder nicht konfiguriert: Der Client verwendet einen beliebigen Punkt. Für das Offline-Zurücksetzen bleibt er bei dem Realm, bei dem er sich registriert hat.
ConnectionAttempts = Verbindungsversuche begrenzen
ConnectionAttempts_Help =
    Wie viele URLs ein Client versucht, bevor er einen Fehler anzeigt.

    Aktiviert: Er versucht die angegebene Anzahl.
    Deaktiviert oder nicht konfiguriert: Er versucht 5 URLs.
RefreshInterval = Aktualisierungsintervall der Einstellungen festlegen
RefreshInterval_Help =
    Wie oft ein Client seine Einstellungen und die Dienstverbindungspunkte neu liest.

    Aktiviert: Nach der angegebenen Anzahl von Minuten.
    Deaktiviert oder nicht konfiguriert: Alle 5 Minuten.
EnableProxy = Zugriff über Proxyserver aktivieren
EnableProxy_Help =
    Ob Verbindungen vom Anmeldebildschirm zur Self-Service-Website über einen Proxyserver laufen.

    Aktiviert: Sie verwenden den Proxyserver aus den beiden anderen Einstellungen in diesem Ordner.
    Deaktiviert oder nicht konfiguriert: Sie gehen direkt zur Website.

    Am Anmeldebildschirm ist niemand angemeldet. Ein Proxy, der Benutzername und Kennwort verlangt, kann daher nicht verwendet werden.
ProxyRequired = Erforderliche Proxyeinstellungen konfigurieren
ProxyRequired_Help =
    Die Adresse des Proxyservers oder eines Konfigurationsskripts (PAC). Der Zugriff über einen Proxyserver braucht eine von beiden; die Adresse des Proxyservers hat Vorrang.

    Aktiviert: Der Client verwendet diese Werte.
    Deaktiviert oder nicht konfiguriert: Der Zugriff über einen Proxyserver funktioniert nicht.
ProxyOptional = Optionale Proxyeinstellungen konfigurieren
ProxyOptional_Help =
    Ausnahmen vom Zugriff über den Proxyserver.

    Aktiviert: Der Client verbindet sich direkt mit den aufgeführten Hosts (trennen Sie sie durch Semikolons; * steht für beliebigen Text). Wahlweise verbindet er sich mit jedem Host direkt, wenn der Proxyserver nicht erreichbar ist.
    Deaktiviert oder nicht konfiguriert: Es gibt keine Ausnahmen.
LinkProvider = Anmeldeinformationsanbieter wählen, der den Link anzeigt
LinkProvider_Help =
    Der Anmeldeinformationsanbieter, dessen Kachel den Link zur Self-Service-Website anzeigt.

    Aktiviert: Der Anbieter mit dieser GUID, in geschweiften Klammern.
    Deaktiviert oder nicht konfiguriert: Der Kennwortanbieter von Windows.
SeparateTile = Separate Kachel anzeigen
SeparateTile_Help =
    Ob der Anmeldebildschirm eine separate Kachel für die Self-Service-Website hat.

    Aktiviert: Die Kachel wird angezeigt.
    Deaktiviert oder nicht konfiguriert: Nur der Link wird angezeigt.
SeparateTileOnly = Nur die separate Kachel anzeigen
SeparateTileOnly_Help =
    Ob der Client alle Anmeldeinformationsanbieter von Windows unverändert lässt. Microsoft empfiehlt das.

    Aktiviert: Nur die separate Kachel hat die Links.
    Deaktiviert: Die Links stehen auf der Kennwortkachel. Der Client umschließt deren Anbieter und blendet ihn aus.
    Nicht konfiguriert: Es gilt die Auswahl bei der Installation. Eine neue Installation zeigt nur die separate Kachel an.
TileTexts = Text der Kachel festlegen
TileTexts_Help =
    Der Text der Kachel für jede Sprache.

    Aktiviert: Der Name jedes Werts ist eine Sprache wie en oder de-DE, und der Wert ist der Text.
    Deaktiviert oder nicht konfiguriert: Der Standardtext des Clients wird angezeigt.
LinkTexts = Text des Links festlegen
LinkTexts_Help =
    Der Text des Links für jede Sprache.

    Aktiviert: Der Name jedes Werts ist eine Sprache wie en oder de-DE, und der Wert ist der Text.
    Deaktiviert oder nicht konfiguriert: Der Standardtext des Clients wird angezeigt.
DesktopShortcut = Verknüpfung auf dem Desktop anlegen
DesktopShortcut_Help =
    Ob Benutzer auf ihrem Desktop eine Verknüpfung zur Self-Service-Website haben.

    Aktiviert: Die Verknüpfung wird angelegt.
    Deaktiviert oder nicht konfiguriert: Es gibt keine Verknüpfung.
StartMenuShortcut = Verknüpfung im Startmenü anlegen
StartMenuShortcut_Help =
    Ob Benutzer im Startmenü eine Verknüpfung zur Self-Service-Website haben.

    Aktiviert: Die Verknüpfung wird angelegt.
    Deaktiviert oder nicht konfiguriert: Es gibt keine Verknüpfung.
ToastRecurrence = Benutzer an die Registrierung erinnern
ToastRecurrence_Help =
    Ob und wie oft Benutzer daran erinnert werden, sich zu registrieren oder ihr Profil zu aktualisieren.

    Aktiviert: In diesem Abstand, in Minuten.
    Deaktiviert: Nie.
    Nicht konfiguriert: Alle 5 Minuten.
OfflineResetButton = Schaltfläche zum Offline-Zurücksetzen des Kennworts anzeigen
OfflineResetButton_Help =
    Ob der Anmeldebildschirm auf einem Computer ohne Verbindung zur Domäne das Zurücksetzen des Kennworts anbietet, und der Text der Schaltfläche.

    Aktiviert: Die Schaltfläche wird angezeigt. Der Computer erstellt ein Schlüsselpaar und veröffentlicht den öffentlichen Schlüssel unterhalb seines Kontos; dazu muss er einmal einen Domänencontroller erreichen. Der Name jedes Werts in der Liste ist eine Sprache, und der Wert ist der Text; ohne Eintrag wird der Standardtext des Clients angezeigt.
    Deaktiviert oder nicht konfiguriert: Die Schaltfläche wird nicht angezeigt. Der Computer zieht seinen Schlüssel zurück und löscht ihn.
SharedSecretReaders = Festlegen, wer das gemeinsame Geheimnis lesen darf (wird ignoriert)
SharedSecretReaders_Help =
    Das abgelöste Produkt speicherte unter jedem Computerkonto ein Geheimnis, und diese Einstellung nannte, wer es lesen durfte.

    Der Client ignoriert sie. Er veröffentlicht nur einen öffentlichen Schlüssel, daher müssen Sie keine Berechtigung erteilen.
Log = Festlegen, was der Client protokolliert
Log_Help =
    Wie viel der Client in sein Protokoll schreibt und wohin. Jede Stufe schließt die vorherigen ein. Ein Protokoll besteht aus zwei Dateien zu je 1 MiB und enthält keine Kennwörter, Schlüssel oder Antwortcodes.

    Aktiviert: Der Client verwendet diese Stufe und, wenn Sie einen angeben, diesen Ordner. Geben Sie einen Ordner an, in den nur Administratoren und das System schreiben können.
    Deaktiviert oder nicht konfiguriert: Die Stufe ist Information, und das Protokoll liegt im eigenen Ordner des Clients.
Log_None = Keine
Log_Error = Fehler
Log_Warning = Warnung
Log_Info = Information
Log_All = Alles
label-SelfServiceUrl = Self-Service-URL:
label-OverrideUrl = Überschreibende URL:
label-RealmAffinity = Realm-ID:
label-MaximumConnectionAttempts = Höchstzahl der Versuche:
label-RefreshIntervalMinutes = Minuten:
label-ProxyServer = Proxyserver, zum Beispiel http://proxy.example.com:8080:
label-ProxyScriptUrl = Konfigurationsskript, zum Beispiel http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hosts, die den Proxyserver umgehen:
label-ProxyDirectFallback = Direkt verbinden, wenn der Proxyserver nicht erreichbar ist
label-CredentialProviderGuid = GUID des Anmeldeinformationsanbieters:
label-TileTexts = Sprache und Text:
label-LinkTexts = Sprache und Text:
label-ToastRecurrenceMinutes = Minuten zwischen zwei Erinnerungen:
label-OfflineResetTexts = Sprache und Text:
label-SharedSecretReaders = Benutzer und Gruppen:
label-LogLevel = Stufe:
label-LogFolder = Ordner:
