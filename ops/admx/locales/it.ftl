# As in English
displayName = passquorum Secure Password Extension
description = Impostazioni di Criteri di gruppo per i client Secure Password Extension.
SUPPORTED_Client = Computer con il client passquorum per Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Posizione del sito self-service
Category_Proxy = Server proxy
Category_LogonScreen = Schermata di accesso
Category_Reminders = Collegamenti e promemoria
Category_OfflineReset = Reimpostazione della password offline
Category_Log = Registrazione nel log
SelfServiceUrl = Specifica l’URL del self-service
SelfServiceUrl_Help =
    URL che un client apre quando non ha alcun punto di connessione del servizio utilizzabile. Un computer che non raggiunge il dominio usa gli ultimi punti letti.

    Attivata: in tal caso il client usa questo URL.
    Disattivata o non configurata: senza un punto di connessione del servizio, il client non ha alcun URL.

    Inserire l’URL completo di un servizio di bilanciamento del carico o di un nodo, ad esempio https://pw.example.com/PMUser/. L’URL sostitutivo ha la precedenza.
OverrideUrl = Sostituisci l’URL del self-service
OverrideUrl_Help =
    URL che un client apre al posto di quelli dei punti di connessione del servizio.

    Attivata: il client apre questo URL. Continua a leggere dai punti la chiave per la reimpostazione offline.
    Disattivata o non configurata: il client usa il punto di connessione del servizio più recente, poi l’URL del self-service indicato sopra.
RealmAffinity = Associa i client a un solo realm
RealmAffinity_Help =
    Se più realm o prodotti pubblicano punti di connessione del servizio in un dominio, un client usa il più recente di tutti.

    Attivata: il client usa solo i punti di questo realm. Il comando passquorum directory point list mostra l’ID del realm.
    Disattivata o non configurata: il client usa qualsiasi punto. Per la reimpostazione offline resta con il realm presso cui si è registrato.
ConnectionAttempts = Limita i tentativi di connessione
ConnectionAttempts_Help =
    Numero di URL che un client prova prima di mostrare un errore.

    Attivata: ne prova il numero indicato.
    Disattivata o non configurata: ne prova 5.
RefreshInterval = Imposta la frequenza di aggiornamento delle impostazioni
RefreshInterval_Help =
    Frequenza con cui un client rilegge le proprie impostazioni e i punti di connessione del servizio.

    Attivata: dopo il numero di minuti indicato.
    Disattivata o non configurata: ogni 5 minuti.
EnableProxy = Abilita l’accesso tramite server proxy
EnableProxy_Help =
    Determina se le connessioni dalla schermata di accesso al sito self-service passano per un server proxy.

    Attivata: usano il server proxy delle altre due impostazioni di questa cartella.
    Disattivata o non configurata: vanno direttamente al sito.

    Nella schermata di accesso nessuno ha eseguito l’accesso, quindi non è possibile usare un proxy che chiede nome utente e password.
ProxyRequired = Configura le impostazioni proxy obbligatorie
ProxyRequired_Help =
    Indirizzo del server proxy o di uno script di configurazione (PAC). L’accesso tramite server proxy richiede uno dei due; l’indirizzo del server ha la precedenza.

    Attivata: il client usa questi valori.
    Disattivata o non configurata: l’accesso tramite server proxy non funziona.
ProxyOptional = Configura le impostazioni proxy facoltative
ProxyOptional_Help =
    Eccezioni all’accesso tramite server proxy.

    Attivata: il client si connette direttamente agli host elencati (separarli con punti e virgola; * corrisponde a qualsiasi testo). Facoltativamente, si connette direttamente a tutti gli host quando il server proxy non è raggiungibile.
    Disattivata o non configurata: non ci sono eccezioni.
LinkProvider = Scegli il provider di credenziali che mostra il link
LinkProvider_Help =
    Provider di credenziali il cui riquadro mostra il link al sito self-service.

    Attivata: il provider con questo GUID, tra parentesi graffe.
    Disattivata o non configurata: il provider di password di Windows.
SeparateTile = Mostra un riquadro separato
SeparateTile_Help =
    Determina se la schermata di accesso ha un riquadro separato per il sito self-service.

    Attivata: il riquadro viene mostrato.
    Disattivata o non configurata: viene mostrato solo il link.
SeparateTileOnly = Mostra solo il riquadro separato
SeparateTileOnly_Help =
    Determina se il client lascia invariati tutti i provider di credenziali di Windows. Microsoft lo consiglia.

    Attivata: solo il riquadro separato contiene i link.
    Disattivata: i link sono nel riquadro della password. Il client ne incapsula e nasconde il provider.
    Non configurata: vale la scelta dell’installazione. Una nuova installazione mostra solo il riquadro separato.
TileTexts = Imposta il testo del riquadro
TileTexts_Help =
    Testo del riquadro, per ogni lingua.

    Attivata: il nome di ogni valore è una lingua, come en o de-DE, e il valore è il testo.
    Disattivata o non configurata: viene mostrato il testo predefinito del client.
LinkTexts = Imposta il testo del link
LinkTexts_Help =
    Testo del link, per ogni lingua.

    Attivata: il nome di ogni valore è una lingua, come en o de-DE, e il valore è il testo.
    Disattivata o non configurata: viene mostrato il testo predefinito del client.
DesktopShortcut = Crea un collegamento sul desktop
DesktopShortcut_Help =
    Determina se gli utenti hanno un collegamento al sito self-service sul desktop.

    Attivata: il collegamento viene creato.
    Disattivata o non configurata: non c’è alcun collegamento.
StartMenuShortcut = Crea un collegamento nel menu Start
StartMenuShortcut_Help =
    Determina se gli utenti hanno un collegamento al sito self-service nel menu Start.

    Attivata: il collegamento viene creato.
    Disattivata o non configurata: non c’è alcun collegamento.
ToastRecurrence = Ricorda agli utenti di registrarsi
ToastRecurrence_Help =
    Determina se e con quale frequenza viene ricordato agli utenti di registrarsi o di aggiornare il profilo.

    Attivata: con questo intervallo, in minuti.
    Disattivata: mai.
    Non configurata: ogni 5 minuti.
OfflineResetButton = Mostra il pulsante per la reimpostazione della password offline
OfflineResetButton_Help =
    Determina se la schermata di accesso offre la reimpostazione della password su un computer senza connessione al dominio, e il testo del relativo pulsante.

    Attivata: il pulsante viene mostrato. Il computer crea una coppia di chiavi e pubblica la chiave pubblica sotto il proprio account, quindi deve raggiungere una volta un controller di dominio. Il nome di ogni valore dell’elenco è una lingua, e il valore è il testo; in assenza di una voce viene mostrato il testo predefinito del client.
    Disattivata o non configurata: il pulsante non viene mostrato. Il computer ritira ed elimina la propria chiave.
SharedSecretReaders = Scegli chi può leggere il segreto condiviso (ignorata)
SharedSecretReaders_Help =
    Il prodotto sostituito memorizzava un segreto sotto ogni account computer, e questa impostazione indicava chi poteva leggerlo.

    Il client la ignora. Pubblica solo una chiave pubblica, quindi non è necessario concedere alcuna autorizzazione.
Log = Imposta che cosa registra il client
Log_Help =
    Determina quanto scrive il client nel proprio log, e dove. Ogni livello include i precedenti. Un log è formato da due file da 1 MiB ciascuno e non contiene password, chiavi né codici di risposta.

    Attivata: il client usa questo livello e, se indicata, questa cartella. Indicare una cartella in cui possano scrivere solo gli amministratori e il sistema.
    Disattivata o non configurata: il livello è Informazioni e il log si trova nella cartella del client.
Log_None = Nessuno
Log_Error = Errore
Log_Warning = Avviso
Log_Info = Informazioni
Log_All = Tutto
label-SelfServiceUrl = URL del self-service:
label-OverrideUrl = URL sostitutivo:
label-RealmAffinity = ID del realm:
label-MaximumConnectionAttempts = Numero massimo di tentativi:
label-RefreshIntervalMinutes = Minuti:
label-ProxyServer = Server proxy, ad esempio http://proxy.example.com:8080:
label-ProxyScriptUrl = Script di configurazione, ad esempio http://proxy.example.com/proxy.pac:
label-ProxyBypass = Host che ignorano il server proxy:
label-ProxyDirectFallback = Connetti direttamente quando il server proxy non è raggiungibile
label-CredentialProviderGuid = GUID del provider di credenziali:
label-TileTexts = Lingua e testo:
label-LinkTexts = Lingua e testo:
label-ToastRecurrenceMinutes = Minuti tra due promemoria:
label-OfflineResetTexts = Lingua e testo:
label-SharedSecretReaders = Utenti e gruppi:
label-LogLevel = Livello:
label-LogFolder = Cartella:
