# The texts of the administrative template, by the id of a string, or by "label-" and the refId of a control.
# "Enabled", "Disabled" and "Not configured" are the words of the Group Policy editor.

displayName = passquorum Secure Password Extension
description = Group Policy settings for Secure Password Extension clients.
SUPPORTED_Client = Computers with the passquorum client for Windows
Category_Spe = passquorum Secure Password Extension
Category_Location = Location of the Self-Service site
Category_Proxy = Proxy server
Category_LogonScreen = Logon screen
Category_Reminders = Shortcuts and reminders
Category_OfflineReset = Offline password reset
Category_Log = Logging
SelfServiceUrl = Specify the Self-Service URL
SelfServiceUrl_Help =
    The URL that a client opens when it has no usable service connection point. A computer that is away from the domain uses the points that it read last.

    Enabled: the client uses this URL in that case.
    Disabled or not configured: without a service connection point, the client has no URL.

    Enter the full URL of a load balancer or a node, such as https://pw.example.com/PMUser/. The override URL takes precedence.
OverrideUrl = Override the Self-Service URL
OverrideUrl_Help =
    The URL that a client opens instead of those in service connection points.

    Enabled: the client opens this URL. It still reads the key for offline reset from the points.
    Disabled or not configured: the client uses the newest service connection point, then the Self-Service URL above.
RealmAffinity = Bind clients to one realm
RealmAffinity_Help =
    If several realms or products publish service connection points in a domain, a client uses the newest of them all.

    Enabled: the client uses only the points of this realm. passquorum directory point list shows the realm's ID.
    Disabled or not configured: the client uses any point. For offline reset it stays with the realm with which it enrolled.
ConnectionAttempts = Limit the connection attempts
ConnectionAttempts_Help =
    How many URLs a client tries before it shows an error.

    Enabled: it tries this many.
    Disabled or not configured: it tries 5.
RefreshInterval = Set how often settings are refreshed
RefreshInterval_Help =
    How often a client reads its settings and the service connection points again.

    Enabled: after this many minutes.
    Disabled or not configured: every 5 minutes.
EnableProxy = Enable proxy server access
EnableProxy_Help =
    Whether connections from the logon screen to the Self-Service site go through a proxy server.

    Enabled: they use the proxy server of the two other settings in this folder.
    Disabled or not configured: they go directly to the site.

    Nobody is signed in at the logon screen, so a proxy that asks for a user name and password cannot be used.
ProxyRequired = Configure required proxy settings
ProxyRequired_Help =
    The address of the proxy server, or of a configuration script (PAC). Proxy server access needs one of the two; the address takes precedence.

    Enabled: the client uses these values.
    Disabled or not configured: proxy server access does not work.
ProxyOptional = Configure optional proxy settings
ProxyOptional_Help =
    Exceptions from proxy server access.

    Enabled: the client connects directly to the listed hosts (separate them with semicolons; * matches any text). Optionally it connects directly to every host when the proxy server cannot be reached.
    Disabled or not configured: there are no exceptions.
LinkProvider = Choose the credential provider that shows the link
LinkProvider_Help =
    The credential provider whose tile shows the link to the Self-Service site.

    Enabled: the provider with this GUID, in braces.
    Disabled or not configured: the password provider of Windows.
SeparateTile = Show a separate tile
SeparateTile_Help =
    Whether the logon screen has a separate tile for the Self-Service site.

    Enabled: the tile is shown.
    Disabled or not configured: only the link is shown.
SeparateTileOnly = Show only the separate tile
SeparateTileOnly_Help =
    Whether the client leaves all credential providers of Windows unchanged. Microsoft advises this.

    Enabled: only the separate tile has the links.
    Disabled: the links are on the password tile. The client wraps and hides its provider.
    Not configured: the choice of the installation applies. A new installation shows only the separate tile.
TileTexts = Set the text of the tile
TileTexts_Help =
    The text of the tile, for each language.

    Enabled: the name of each value is a language such as en or de-DE, and the value is the text.
    Disabled or not configured: the client's own text is shown.
LinkTexts = Set the text of the link
LinkTexts_Help =
    The text of the link, for each language.

    Enabled: the name of each value is a language such as en or de-DE, and the value is the text.
    Disabled or not configured: the client's own text is shown.
DesktopShortcut = Put a shortcut on the desktop
DesktopShortcut_Help =
    Whether users have a shortcut to the Self-Service site on their desktop.

    Enabled: the shortcut is created.
    Disabled or not configured: there is no shortcut.
StartMenuShortcut = Put a shortcut in the Start menu
StartMenuShortcut_Help =
    Whether users have a shortcut to the Self-Service site in the Start menu.

    Enabled: the shortcut is created.
    Disabled or not configured: there is no shortcut.
ToastRecurrence = Remind users to register
ToastRecurrence_Help =
    Whether and how often users are reminded to register or to update their profile.

    Enabled: at this interval, in minutes.
    Disabled: never.
    Not configured: every 5 minutes.
OfflineResetButton = Show the button for offline password reset
OfflineResetButton_Help =
    Whether the logon screen offers a password reset on a computer that has no connection to the domain, and the text of its button.

    Enabled: the button is shown. The computer creates a key pair and publishes the public key below its account, so it must reach a domain controller once. The name of each value in the list is a language, and the value is the text; without an entry the client's own text is shown.
    Disabled or not configured: the button is not shown. The computer withdraws and deletes its key.
SharedSecretReaders = Choose who may read the shared secret (ignored)
SharedSecretReaders_Help =
    The replaced product stored a secret under each computer account, and this setting named its readers.

    The client ignores it. It publishes only a public key, so you need not grant any permission.
Log = Set what the client logs
Log_Help =
    How much the client writes to its log, and where. Each level includes those before it. A log is two files of 1 MiB each, and contains no password, key or response code.

    Enabled: the client uses this level, and this folder if you name one. Name a folder that only administrators and the system can write to.
    Disabled or not configured: the level is Info, and the log is in the client's own folder.
Log_None = None
Log_Error = Error
Log_Warning = Warning
Log_Info = Info
Log_All = All
label-SelfServiceUrl = Self-Service URL:
label-OverrideUrl = Override URL:
label-RealmAffinity = Realm ID:
label-MaximumConnectionAttempts = Maximum attempts:
label-RefreshIntervalMinutes = Minutes:
label-ProxyServer = Proxy server, such as http://proxy.example.com:8080:
label-ProxyScriptUrl = Configuration script, such as http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hosts that bypass the proxy server:
label-ProxyDirectFallback = Connect directly when the proxy server cannot be reached
label-CredentialProviderGuid = GUID of the credential provider:
label-TileTexts = Language and text:
label-LinkTexts = Language and text:
label-ToastRecurrenceMinutes = Minutes between two reminders:
label-OfflineResetTexts = Language and text:
label-SharedSecretReaders = Users and groups:
label-LogLevel = Level:
label-LogFolder = Folder:
