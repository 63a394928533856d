# As in English
displayName = passquorum Secure Password Extension
description = Paramètres de stratégie de groupe pour les clients Secure Password Extension.
SUPPORTED_Client = Ordinateurs équipés du client passquorum pour Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Emplacement du site libre-service
Category_Proxy = Serveur proxy
Category_LogonScreen = Écran de connexion
Category_Reminders = Raccourcis et rappels
Category_OfflineReset = Réinitialisation du mot de passe hors connexion
Category_Log = Journalisation
SelfServiceUrl = Spécifier l’URL du libre-service
SelfServiceUrl_Help =
    URL qu’un client ouvre lorsqu’il n’a aucun point de connexion de service utilisable. Un ordinateur hors de portée du domaine utilise les derniers points qu’il a lus.

    Activé : le client utilise cette URL dans ce cas.
    Désactivé ou non configuré : sans point de connexion de service, le client n’a pas d’URL.

    Saisissez l’URL complète d’un équilibreur de charge ou d’un nœud, par exemple https://pw.example.com/PMUser/. L’URL de remplacement est prioritaire.
OverrideUrl = Remplacer l’URL du libre-service
OverrideUrl_Help =
    URL qu’un client ouvre à la place de celles des points de connexion de service.

    Activé : le client ouvre cette URL. Il continue de lire dans les points la clé de la réinitialisation hors connexion.
    Désactivé ou non configuré : le client utilise le point de connexion de service le plus récent, puis l’URL du libre-service ci-dessus.
RealmAffinity = Lier les clients à un seul realm
RealmAffinity_Help =
    Si plusieurs realms ou produits publient des points de connexion de service dans un domaine, un client utilise le plus récent de tous.

    Activé : le client n’utilise que les points de ce realm. La commande passquorum directory point list affiche l’ID du realm.
    Désactivé ou non configuré : le client utilise n’importe quel point. Pour la réinitialisation hors connexion, il conserve le realm auprès duquel il s’est inscrit.
ConnectionAttempts = Limiter les tentatives de connexion
ConnectionAttempts_Help =
    Nombre d’URL qu’un client essaie avant d’afficher une erreur.

    Activé : il en essaie autant qu’indiqué.
    Désactivé ou non configuré : il en essaie 5.
RefreshInterval = Définir la fréquence d’actualisation des paramètres
RefreshInterval_Help =
    Fréquence à laquelle un client relit ses paramètres et les points de connexion de service.

    Activé : après le nombre de minutes indiqué.
    Désactivé ou non configuré : toutes les 5 minutes.
EnableProxy = Activer l’accès par serveur proxy
EnableProxy_Help =
    Détermine si les connexions de l’écran de connexion vers le site libre-service passent par un serveur proxy.

    Activé : elles utilisent le serveur proxy défini par les deux autres paramètres de ce dossier.
    Désactivé ou non configuré : elles vont directement au site.

    Personne n’est connecté à l’écran de connexion : un proxy qui demande un nom d’utilisateur et un mot de passe ne peut donc pas être utilisé.
ProxyRequired = Configurer les paramètres de proxy obligatoires
ProxyRequired_Help =
    Adresse du serveur proxy ou d’un script de configuration (PAC). L’accès par serveur proxy nécessite l’une des deux ; l’adresse du serveur est prioritaire.

    Activé : le client utilise ces valeurs.
    Désactivé ou non configuré : l’accès par serveur proxy ne fonctionne pas.
ProxyOptional = Configurer les paramètres de proxy facultatifs
ProxyOptional_Help =
    Exceptions à l’accès par serveur proxy.

    Activé : le client se connecte directement aux hôtes indiqués (séparez-les par des points-virgules ; * correspond à n’importe quel texte). En option, il se connecte directement à tous les hôtes lorsque le serveur proxy est injoignable.
    Désactivé ou non configuré : il n’y a pas d’exceptions.
LinkProvider = Choisir le fournisseur d’informations d’identification qui affiche le lien
LinkProvider_Help =
    Fournisseur d’informations d’identification dont la vignette affiche le lien vers le site libre-service.

    Activé : le fournisseur ayant ce GUID, entre accolades.
    Désactivé ou non configuré : le fournisseur de mot de passe de Windows.
SeparateTile = Afficher une vignette distincte
SeparateTile_Help =
    Détermine si l’écran de connexion comporte une vignette distincte pour le site libre-service.

    Activé : la vignette est affichée.
    Désactivé ou non configuré : seul le lien est affiché.
SeparateTileOnly = Afficher uniquement la vignette distincte
SeparateTileOnly_Help =
    Détermine si le client laisse inchangés tous les fournisseurs d’informations d’identification de Windows. Microsoft le recommande.

    Activé : seule la vignette distincte comporte les liens.
    Désactivé : les liens sont sur la vignette du mot de passe. Le client encapsule et masque son fournisseur.
    Non configuré : le choix de l’installation s’applique. Une nouvelle installation affiche uniquement la vignette distincte.
TileTexts = Définir le texte de la vignette
TileTexts_Help =
    Texte de la vignette, pour chaque langue.

    Activé : le nom de chaque valeur est une langue, comme en ou de-DE, et la valeur est le texte.
    Désactivé ou non configuré : le texte propre au client est affiché.
LinkTexts = Définir le texte du lien
LinkTexts_Help =
    Texte du lien, pour chaque langue.

    Activé : le nom de chaque valeur est une langue, comme en ou de-DE, et la valeur est le texte.
    Désactivé ou non configuré : le texte propre au client est affiché.
DesktopShortcut = Placer un raccourci sur le Bureau
DesktopShortcut_Help =
    Détermine si les utilisateurs ont un raccourci vers le site libre-service sur leur Bureau.

    Activé : le raccourci est créé.
    Désactivé ou non configuré : il n’y a pas de raccourci.
StartMenuShortcut = Placer un raccourci dans le menu Démarrer
StartMenuShortcut_Help =
    Détermine si les utilisateurs ont un raccourci vers le site libre-service dans le menu Démarrer.

    Activé : le raccourci est créé.
    Désactivé ou non configuré : il n’y a pas de raccourci.
ToastRecurrence = Rappeler aux utilisateurs de s’inscrire
ToastRecurrence_Help =
    Détermine si, et à quelle fréquence, il est rappelé aux utilisateurs de s’inscrire ou de mettre à jour leur profil.

    Activé : à cet intervalle, en minutes.
    Désactivé : jamais.
    Non configuré : toutes les 5 minutes.
OfflineResetButton = Afficher le bouton de réinitialisation du mot de passe hors connexion
OfflineResetButton_Help =
    Détermine si l’écran de connexion propose de réinitialiser le mot de passe sur un ordinateur sans connexion au domaine, ainsi que le texte du bouton.

    Activé : le bouton est affiché. L’ordinateur crée une paire de clés et publie la clé publique sous son compte ; il doit donc joindre un contrôleur de domaine une fois. Le nom de chaque valeur de la liste est une langue, et la valeur est le texte ; sans entrée, le texte propre au client est affiché.
    Désactivé ou non configuré : le bouton n’est pas affiché. L’ordinateur retire et supprime sa clé.
SharedSecretReaders = Choisir qui peut lire le secret partagé (ignoré)
SharedSecretReaders_Help =
    Le produit remplacé stockait un secret sous chaque compte d’ordinateur, et ce paramètre désignait ceux qui pouvaient le lire.

    Le client ignore ce paramètre. Il ne publie qu’une clé publique : vous n’avez donc aucune autorisation à accorder.
Log = Définir ce que le client journalise
Log_Help =
    Détermine la quantité d’informations que le client écrit dans son journal, et où. Chaque niveau inclut les précédents. Un journal se compose de deux fichiers de 1 Mio chacun et ne contient ni mot de passe, ni clé, ni code de réponse.

    Activé : le client utilise ce niveau, et ce dossier si vous en indiquez un. Indiquez un dossier dans lequel seuls les administrateurs et le système peuvent écrire.
    Désactivé ou non configuré : le niveau est Informations, et le journal se trouve dans le dossier du client.
Log_None = Aucun
Log_Error = Erreur
Log_Warning = Avertissement
Log_Info = Informations
Log_All = Tout
label-SelfServiceUrl = URL du libre-service :
label-OverrideUrl = URL de remplacement :
label-RealmAffinity = ID du realm :
label-MaximumConnectionAttempts = Nombre maximal de tentatives :
label-RefreshIntervalMinutes = Minutes :
label-ProxyServer = Serveur proxy, par exemple http://proxy.example.com:8080 :
label-ProxyScriptUrl = Script de configuration, par exemple http://proxy.example.com/proxy.pac :
label-ProxyBypass = Hôtes qui contournent le serveur proxy :
label-ProxyDirectFallback = Se connecter directement lorsque le serveur proxy est injoignable
label-CredentialProviderGuid = GUID du fournisseur d’informations d’identification :
label-TileTexts = Langue et texte :
label-LinkTexts = Langue et texte :
label-ToastRecurrenceMinutes = Minutes entre deux rappels :
label-OfflineResetTexts = Langue et texte :
label-SharedSecretReaders = Utilisateurs et groupes :
label-LogLevel = Niveau :
label-LogFolder = Dossier :
