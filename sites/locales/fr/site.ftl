language-name = Français
date-time = DD/MM/YYYY hh:mm
date-months = janv. févr. mars avr. mai juin juil. août sept. oct. nov. déc.

skip = Aller au contenu
language = Langue
site-self-service = Libre-service
site-helpdesk = Assistance
signed-in-as = Connecté en tant que { $name }
served-by = Page fournie par { $node }
help = Aide
call-helpdesk = Assistance : { $phone }
show = Afficher
hide = Masquer
copy = Copier
copied = Copié
download = Télécharger
print = Imprimer
continue = Continuer
cancel = Annuler
save = Enregistrer
to-start = Aller à l’accueil
try-again = Réessayer
please-check = Il y a un problème
# As in English
code = Code
request = Requête

home-title = Que souhaitez-vous faire ?
home-lead = -
maintenance-notice = -
home-reset = J’ai oublié mon mot de passe
home-change = Modifier mon mot de passe
home-methods = Configurer la récupération du mot de passe
home-others = Autres options
home-nothing = Aucune tâche n’est encore disponible. Un administrateur doit d’abord configurer ce service.
your-user-name = Votre nom d’utilisateur
your-user-name-hint = Le nom avec lequel vous vous connectez, ou votre adresse e‑mail.
same-name-hint = Si le même nom d’utilisateur existe dans un autre domaine, le vôtre ne fonctionne que précédé du domaine.
your-domain = Votre domaine
search-instead = Me rechercher par mon nom
search-title = Trouvez votre compte
search-lead = Saisissez vos prénom et nom, ou votre adresse e‑mail complète.
search-name = Votre nom ou votre adresse e‑mail
search = Rechercher
search-again = Nouvelle recherche
search-choose = Laquelle de ces personnes êtes-vous ?
search-nobody = Aucun utilisateur ne correspond. Essayez une autre orthographe ou demandez votre nom d’utilisateur à l’assistance.

steps = Étapes de cette tâche
part-who = Identité
part-password = Mot de passe
# As in English
part-questions = Questions
part-passcode = Code d’accès
part-new-password = Nouveau mot de passe
part-unlock = Déverrouillage
part-enable = Activation
part-agreement = Conditions
part-captcha = Contrôle
part-methods = Vérification
# As in English
part-mail-code = Code
# As in English
part-notifications = Notifications
part-private-address = Adresse personnelle
part-custom = Détails
details = Détails
part-done = Terminé

for-user = Pour
not-you = Ce n’est pas vous ?
questions-title = Répondez à vos questions de sécurité
answers-hint = Les réponses ne sont pas sensibles à la casse et les espaces en trop sont ignorés.
password-title = Saisissez votre mot de passe
password-lead = Le mot de passe que vous utilisez actuellement pour vous connecter.
profile-title = Choisissez vos questions de sécurité
profile-lead = Si vous oubliez un jour votre mot de passe, ces réponses prouveront votre identité. Choisissez des réponses dont vous vous souviendrez et que personne d’autre ne peut découvrir.
choose-a-question = Choisissez une question
please-choose = Veuillez choisir
own-question = Rédigez votre propre question
your-answer = Votre réponse
answer-length = { $count ->
    [one] Utilisez au moins { $count } caractère pour chaque réponse.
   *[other] Utilisez au moins { $count } caractères pour chaque réponse.
}
answer-is-kept = L’assistance peut voir cette réponse pour vérifier votre identité lorsque vous appelez.
new-password-title = Choisissez un nouveau mot de passe
set-new-password = Définir le mot de passe
unlock-title = Déverrouillez votre compte
unlock-lead = Nous allons déverrouiller votre compte. Votre mot de passe ne changera pas.
unlock-my-account = Déverrouiller mon compte
enable-title = Activez votre compte
enable-lead = Nous allons activer votre compte. Votre mot de passe ne changera pas.
enable-my-account = Activer mon compte
passcode = Code d’accès temporaire
passcode-title = Saisissez votre code d’accès temporaire
passcode-lead = Il ne sert qu’une fois. La casse, les espaces et les tirets sont ignorés.
agreement-title = Veuillez lire et accepter
accept = J’ai lu ce texte et je l’accepte
captcha-title = Un rapide contrôle
captcha-lead = Ce contrôle bloque les tentatives automatisées. Il n’utilise ni images ni sons, et ne fait appel à aucun tiers.
captcha-works = Votre navigateur effectue le contrôle. Cela prend quelques secondes.
captcha-done = Votre navigateur a terminé le contrôle. Vous pouvez continuer.
captcha-sum = Combien font { $one } plus { $other } ?
captcha-type = Saisissez le nombre.
captcha-pause = { $count ->
    [one] Vous pouvez envoyer la réponse { $count } seconde après l’ouverture de cette page.
   *[other] Vous pouvez envoyer la réponse { $count } secondes après l’ouverture de cette page.
}
captcha-instead = Répondre plutôt à une question
methods-title = Comment voulez-vous prouver votre identité ?
methods-lead = Choisissez la méthode la plus simple pour vous. Les tentatives échouées se cumulent, toutes méthodes confondues.
methods = Méthodes
method-questions = Répondre à mes questions de sécurité
method-password = Saisir mon mot de passe actuel
method-mail-code = Recevoir un code par e‑mail
choose-another-way = Choisir une autre méthode
stuck = J’ai besoin d’aide
methods-have-none = Je n’ai aucune de ces méthodes
stuck-no-method = Si vous n’avez jamais enregistré de méthode ou si vous avez perdu les vôtres, contactez l’assistance. Les administrateurs et les opérateurs s’adressent à un administrateur.
stuck-helpdesk = L’assistance peut vous aider à retrouver l’accès à votre compte.
mail-code-title = Recevez un code par e‑mail
mail-code-to = Nous allons envoyer un code à
mail-at-hand = Assurez-vous de pouvoir consulter vos e‑mails maintenant.
mail-code-sent-title = Saisissez le code reçu par e‑mail
mail-code-sent-to = Si nous disposons de votre adresse e‑mail, nous avons envoyé un code à
code-to-private = l’adresse e‑mail personnelle que vous avez enregistrée
code-to-private-or-other = l’adresse e‑mail personnelle que vous avez enregistrée ou, à défaut, à votre adresse professionnelle
code-digits = { $count ->
    [one] Un code comporte { $count } chiffre.
   *[other] Un code comporte { $count } chiffres.
}
code-life = { $count ->
    [one] Le code est valable { $count } minute, dans ce navigateur.
   *[other] Le code est valable { $count } minutes, dans ce navigateur.
}
send-code = Envoyer le code
send-another-code = Envoyer un autre code
private-title = Enregistrez une adresse e‑mail personnelle
private-lead = Si vous oubliez votre mot de passe, nous pourrons envoyer un code à cette adresse pour vérifier votre identité. Choisissez une adresse à laquelle vous avez accès sans ce mot de passe.
private-address = Adresse e‑mail personnelle
private-present = Votre adresse personnelle est
private-keep = Conserver cette adresse
private-without = Continuer sans adresse
private-remove = La supprimer
private-other = Utiliser une autre adresse
private-sent-to = Nous avons envoyé un e‑mail à
notifications-title = Choisissez vos notifications
notifications-lead = Nous les envoyons à votre adresse e‑mail professionnelle.
notifications-when = M’avertir dans ces cas
notifications-always = Vous recevez toujours ces notifications, si votre organisation en envoie :
notification-password = Mon mot de passe a été modifié
notification-account = Mon compte a été déverrouillé ou activé
notification-questions = Mon profil ou mon adresse e‑mail personnelle a été modifié
notification-other = Une autre tâche a été effectuée
notification-failure = Une tâche a échoué
notification-helpdesk = L’assistance est intervenue pour moi
notification-reminders = Je dois m’inscrire, ou mon mot de passe expire bientôt

label-user-name = Nom d’utilisateur
label-password = Mot de passe
label-current-password = Mot de passe actuel
label-new-password = Nouveau mot de passe
label-new-password-again = Confirmation du nouveau mot de passe
label-answer = Réponse { $number }
# As in English
label-question = Question { $number }
label-sum = Réponse

rule-min = { $count ->
    [one] Au moins { $count } caractère
   *[other] Au moins { $count } caractères
}
rule-max = { $count ->
    [one] Au plus { $count } caractère
   *[other] Au plus { $count } caractères
}
rule-kinds = Au moins { $count } de ces types : majuscules, minuscules, chiffres, symboles
rule-names = Ne contient ni votre nom ni votre nom d’utilisateur
rule-names-of-user = Ne contient ni le nom ni le nom d’utilisateur de cette personne
rule-row = { $count ->
    [one] Aucun caractère deux fois de suite
   *[other] Aucun caractère plus de { $count } fois de suite
}
rule-often = Aucun caractère plus de { $count } fois
rule-sequence = { $count ->
    [one] Au plus { $count } lettre ou chiffre en séquence, comme abc ou 321
   *[other] Au plus { $count } lettres ou chiffres en séquence, comme abc ou 321
}
rule-palindrome = Ne se lit pas de la même façon à l’envers
rule-ends = { $count ->
    [one] Au plus { $count } caractère du début répété à l’envers à la fin
   *[other] Au plus { $count } caractères du début répétés à l’envers à la fin
}
rule-part = { $count ->
    [one] Aucune partie de plus de { $count } caractère qui se lise de la même façon à l’envers
   *[other] Aucune partie de plus de { $count } caractères qui se lise de la même façon à l’envers
}
rule-words = Ne contient pas de mot interdit
rule-word = N’est pas un mot interdit
rule-properties = Aucune information de votre compte, comme votre adresse e‑mail
rule-properties-of-user = Aucune information du compte de cet utilisateur, comme l’adresse e‑mail
rule-breached = Ne figure dans aucune fuite de données connue
rule-common = N’est pas un mot de passe courant
rule-at-least = { $kind } : au moins { $count }
rule-at-most = { $kind } : au plus { $count }
rule-none = { $kind } : ne pas en utiliser
kind-capitals = Majuscules
kind-small = Minuscules
kind-letters = Lettres
kind-digits = Chiffres
kind-others = Symboles
kind-spaces = Espaces
kind-non-ascii = Lettres accentuées et autres caractères absents d’un clavier anglais
kind-listed = Caractères parmi { $list }
kind-different = Caractères différents
rule-keyboard = { $count ->
    [one] Au plus { $count } touche voisine sur une même rangée, comme sdfg
   *[other] Au plus { $count } touches voisines sur une même rangée, comme sdfg
}
rule-similar = { $count ->
    [one] Au plus { $count } caractère consécutif de votre mot de passe actuel
   *[other] Au plus { $count } caractères consécutifs de votre mot de passe actuel
}
rule-history = { $count ->
    [one] Différent du dernier mot de passe
   *[other] Différent des { $count } derniers mots de passe
}
rule-age = { $count ->
    [one] Le mot de passe actuel date d’au moins { $count } jour
   *[other] Le mot de passe actuel date d’au moins { $count } jours
}
rule-more = D’autres règles peuvent s’appliquer à votre compte. Nous les vérifions à l’envoi du formulaire.
password-rules = Règles de mot de passe
rule-interval = Délai minimal entre deux changements : { $span }
rule-same = Les deux saisies sont identiques
strength = Robustesse
strength-is = { $score ->
    [0] Très faible
    [1] Faible
    [2] Moyenne
    [3] Forte
   *[other] Très forte
}

done-title-questions = Vos questions de sécurité ont été enregistrées
done-title-password = Votre mot de passe a été modifié
done-title-unlock = Votre compte a été déverrouillé
done-title-not-locked = Votre compte n’était pas verrouillé
done-title-notifications = Vos choix ont été enregistrés
done-title-custom = Terminé
done-questions = Vous pouvez désormais les utiliser si vous oubliez votre mot de passe ou si votre compte est verrouillé.
done-password = Utilisez désormais le nouveau mot de passe. Un téléphone ou un autre appareil qui a un ancien mot de passe peut verrouiller votre compte. Mettez-le à jour.
done-unlock = Vous pouvez de nouveau vous connecter avec votre mot de passe actuel. Un téléphone ou un autre appareil qui a un ancien mot de passe peut verrouiller votre compte. Mettez-le à jour.
done-not-locked = Essayez de vous connecter avec votre mot de passe. Si votre mot de passe n’est pas accepté, réinitialisez-le depuis la page d’accueil.
done-password-unblocked = Ce site avait bloqué votre mot de passe après des tentatives erronées, et l’accepte de nouveau.
done-title-barred = Vous ne pouvez pas encore vous connecter
done-title-unconfirmed = Le résultat n’est pas confirmé
unix-password-expired = Les ordinateurs Unix peuvent encore considérer le mot de passe comme expiré (shadowLastChange).
result-unconfirmed = L’annuaire a accepté la demande, mais le résultat n’a pas pu être confirmé.
done-still-locked = Votre compte est toujours verrouillé. Contactez l’assistance.
done-still-disabled = Votre compte est désactivé. Contactez l’assistance.
done-still-expired = Votre compte a expiré, n’est pas encore valide ou est resté inactif trop longtemps. Contactez l’assistance.
reset-may-unlock = Réinitialiser le mot de passe peut lever le verrouillage.
done-must-change = Vous devrez modifier votre mot de passe à la prochaine connexion.
done-notifications = Vous recevrez les e‑mails que vous avez choisis.
done-custom = Tout ce que vous avez demandé a été effectué.
systems-ahead = Le nouveau mot de passe sera aussi défini dans :
systems-title = Autres systèmes
system-set = Le nouveau mot de passe est défini.
system-accepted = Le système a accepté le nouveau mot de passe. Connectez-vous-y pour le vérifier.
system-refused = Le système a refusé le nouveau mot de passe. Le mot de passe y reste inchangé.
system-unreachable = Le nouveau mot de passe n’est pas parvenu au système. Le mot de passe y reste inchangé.
system-unknown = Le système n’a pas répondu. Soit le nouveau mot de passe, soit l’ancien y fonctionne.
system-no-account = Aucun compte n’a été trouvé dans ce système.
system-not-allowed = Le mot de passe de ce compte ne peut pas être défini depuis ce site. Il reste inchangé.
system-temporary = Les mots de passe temporaires ne sont pas définis dans ce système. L’utilisateur peut définir un mot de passe pour tous les systèmes en modifiant le sien sur le site libre-service.
systems-task = Nouveau mot de passe dans { $systems }
systems-retry = Pour réessayer dans les systèmes où l’opération a échoué, saisissez encore une fois le nouveau mot de passe.
systems-other-password = Saisissez le nouveau mot de passe que vous venez de définir.
close-to-logon = Fermez cette fenêtre pour revenir à l’écran de connexion.
close-window = Si cet ordinateur est partagé, fermez cette fenêtre.
unknown-outcome = L’annuaire de votre organisation n’a pas répondu à la requête. La modification a peut-être été appliquée, ou peut-être pas.
unknown-password = Essayez d’abord de vous connecter avec le nouveau mot de passe. S’il n’est pas accepté, votre ancien mot de passe est toujours valable : recommencez cette tâche.
unknown-unlock = Essayez de vous connecter avec votre mot de passe. Si votre compte est toujours verrouillé, recommencez cette tâche.
unknown-other = Attendez deux minutes, puis recommencez cette tâche par précaution.

not-a-passcode = Ceci n’est pas un code d’accès temporaire : un tel code comporte de { $least } à { $most } lettres et chiffres.
attempts-left = { $count ->
    [one] { $wrong } Il vous reste { $count } tentative.
   *[other] { $wrong } Il vous reste { $count } tentatives.
}
wrong-answers = Ces réponses ne nous ont pas permis de vérifier votre identité. Vérifiez aussi le nom d’utilisateur.
wrong-answer = Cette réponse est incorrecte.
wrong-passcode = Ce code d’accès temporaire est incorrect, a déjà été utilisé ou a expiré.
check-over = Ce contrôle a expiré. En voici un nouveau.
check-wrong = C’est incorrect. Voici une autre question.
check-not-done = Votre navigateur n’a pas terminé le contrôle et vous n’avez pas saisi de réponse. Répondez à la question pour continuer.
too-early = { $count ->
    [one] C’était plus rapide qu’une saisie humaine. Renvoyez la réponse dans { $count } seconde.
   *[other] C’était plus rapide qu’une saisie humaine. Renvoyez la réponse dans { $count } secondes.
}
wrong-code = Ce code est incorrect, a déjà été utilisé ou a expiré.
wrong-name-or-code = Le nom d’utilisateur ou le code est incorrect, ou le code a déjà été utilisé ou a expiré.
no-code-sent = Aucun code n’a encore été envoyé. Demandez-en un d’abord.
too-many-codes = Un code vient d’être envoyé, ou plusieurs l’ont été au cours de la dernière heure. Vous pourrez en demander un autre dans { $span }.
international-domain = Les caractères internationaux après le @ ne sont pas pris en charge. Utilisez une autre adresse.
not-an-address = Ceci n’est pas une adresse e‑mail. Utilisez une adresse comme jane@example.com.
not-a-private-address = Ce domaine appartient à votre organisation : vous pourriez avoir besoin de votre mot de passe pour y lire vos e‑mails. Utilisez une autre adresse.
choose-method = Choisissez l’une de ces options.
own-field = { $label } : { $what }
own-length = { $most ->
    [one] Utilisez de { $least } à { $most } caractère.
   *[other] Utilisez de { $least } à { $most } caractères.
}
accept-first = Acceptez le texte ci-dessus pour continuer.
wrong-password = Le nom d’utilisateur ou le mot de passe est incorrect, ou ce compte ne peut pas se connecter pour le moment. Il est peut-être verrouillé.
role-on-helpdesk = Votre mot de passe est correct, mais vous n’avez aucun rôle sur ce site. Vous en avez un sur le site d’assistance : connectez-vous à l’adresse /helpdesk/. Pour obtenir un rôle ici, adressez-vous à un administrateur.
role-on-admin = Votre mot de passe est correct, mais vous n’avez aucun rôle sur ce site. Vous en avez un sur le site d’administration : connectez-vous à l’adresse /admin/. Pour obtenir un rôle ici, adressez-vous à un administrateur.
field-empty = Remplissez ce champ.
field-too-long = Ce texte dépasse la longueur autorisée (256 caractères).
field-control = Ce texte contient un caractère qui n’est pas autorisé ici.
name-invalid = Saisissez votre nom d’utilisateur, par exemple jdoe, CORP\jdoe ou jdoe@example.com.
search-invalid = Saisissez au moins deux lettres de votre nom, ou votre adresse e‑mail complète.
search-too-many = Trop de personnes correspondent. Saisissez une plus grande partie de votre nom.
confirmation-differs = Les deux nouveaux mots de passe ne correspondent pas.
same-as-current = Le nouveau mot de passe est identique à l’actuel.
domain-refuses-password = Votre organisation n’accepte pas ce mot de passe. Il est peut-être trop court, trop simple ou déjà utilisé, ou la dernière modification est trop récente. Choisissez-en un autre.
password-maybe-used = Votre organisation n’accepte pas ce mot de passe. Il a peut-être déjà été utilisé. Choisissez-en un autre.
directory-too-short = Votre organisation exige un mot de passe plus long. Choisissez-en un autre.
directory-too-long = Votre organisation exige un mot de passe plus court. Choisissez-en un autre.
directory-name-token = Le mot de passe contient une partie du nom, du service ou de l’adresse e‑mail du compte (caractères consécutifs : { $count }). Choisissez-en un autre.
directory-too-simple = Votre organisation n’accepte pas ce mot de passe, car il est trop simple ou trop court. Choisissez-en un autre.
choose-question = Choisissez une question dans la liste.
question-unknown = Cette question ne figure plus dans la liste.
question-twice = Vous avez choisi cette question deux fois.
question-length = Rédigez une question de { $min } à 300 caractères.
answer-too-short = { $min ->
    [one] Utilisez au moins { $min } caractère.
   *[other] Utilisez au moins { $min } caractères.
}
answer-twice = Vous avez déjà donné cette réponse à une autre question.
answer-in-question = La question contient déjà cette réponse.
question-unanswered = Vous devez répondre à la question « { $question } ».
optional-count = Choisissez { $wanted } des questions facultatives.
own-count = { $wanted ->
    [one] Rédigez vous-même { $wanted } question.
   *[other] Rédigez vous-même { $wanted } questions.
}
password-too-short = { $min ->
    [one] Utilisez au moins { $min } caractère.
   *[other] Utilisez au moins { $min } caractères.
}
password-too-long = { $max ->
    [one] Utilisez au plus { $max } caractère.
   *[other] Utilisez au plus { $max } caractères.
}
password-kinds = Combinez au moins { $kinds } de ces types : majuscules, minuscules, chiffres, symboles. Les espaces ne comptent pas.
password-holds-name = N’utilisez ni votre nom ni votre nom d’utilisateur.
password-row = { $most ->
    [one] N’utilisez pas le même caractère deux fois de suite.
   *[other] Utilisez le même caractère au plus { $most } fois de suite.
}
password-often = { $most ->
    [one] N’utilisez chaque caractère qu’une seule fois.
   *[other] Utilisez le même caractère au plus { $most } fois.
}
password-sequence = { $most ->
    [one] Utilisez au plus { $most } lettre ou chiffre en séquence, comme abc ou 321.
   *[other] Utilisez au plus { $most } lettres ou chiffres en séquence, comme abc ou 321.
}
password-palindrome = Choisissez un mot de passe qui ne se lit pas de la même façon à l’envers.
password-ends = { $most ->
    [one] Répétez au plus { $most } caractère du début à l’envers à la fin.
   *[other] Répétez au plus { $most } caractères du début à l’envers à la fin.
}
password-part = { $most ->
    [one] Aucune partie de plus de { $most } caractère ne doit se lire de la même façon à l’envers.
   *[other] Aucune partie de plus de { $most } caractères ne doit se lire de la même façon à l’envers.
}
password-word = Choisissez un mot de passe sans mot interdit.
password-properties = N’utilisez pas les informations de votre compte, comme votre adresse e‑mail.
password-breaks-rule = Le mot de passe ne respecte pas cette règle : { $rule }
password-used-before = Ce mot de passe a déjà été utilisé. Choisissez-en un autre.
password-too-young = Vous avez modifié votre mot de passe récemment et ne pouvez donc pas encore le modifier. Si quelqu’un d’autre est susceptible de le connaître, contactez l’assistance.
password-too-young-until = Vous avez modifié votre mot de passe récemment. Vous pourrez de nouveau le modifier à partir du { $at }. Si quelqu’un d’autre est susceptible de le connaître, contactez l’assistance.
password-breached = Ce mot de passe figure dans une fuite de données : d’autres pourraient l’essayer. Choisissez-en un autre.
password-common = Ce mot de passe est trop courant, même suivi de chiffres ou de symboles. Essayez plusieurs mots sans rapport entre eux, avec une majuscule et un chiffre. Les autres règles s’appliquent toujours.

title-no-quorum = Indisponible pour le moment
title-unknown-outcome = Nous ne connaissons pas le résultat
title-locked = Verrouillage temporaire
title-ticket-used = Déjà effectué
title-not-found = Page introuvable
title-too-large = Trop volumineux
title-bad-input = Requête non comprise
title-unauthenticated = Veuillez vous connecter
title-forbidden = Non autorisé
title-csrf = Veuillez répéter cette étape
title-session-expired = Veuillez recommencer
title-stale-revision = Modifié entre-temps
title-other = Un problème est survenu
node-holds-no-key = Ce serveur n’a pas encore reçu les clés dont il a besoin et ne peut donc pas traiter votre demande.
not-this-node = Ce serveur ne peut pas effectuer cette modification. Rien n’a été modifié. Utilisez l’un de ces serveurs : { $nodes }
name-the-domain = L’un des annuaires de votre organisation est injoignable pour le moment. Rien n’a été modifié. Si votre compte se trouve dans un autre, saisissez son domaine avant votre nom, par exemple CORP\jdoe.
source-is-full = Le service traite déjà trop de requêtes provenant de votre adresse réseau. Réessayez dans quelques secondes.
task-not-offered = Cette tâche n’est pas proposée ici.
task-changed = Un administrateur a modifié les paramètres de cette tâche pendant que vous l’utilisiez. Cette étape n’a pas été effectuée.
time-running-out = Pour votre sécurité, cette tâche prendra fin dans deux minutes environ.
time-extend = J’ai besoin de plus de temps
time-left = Minutes restantes pour cette page : { $count }
task-ended = Cette tâche a pris fin. Elle a été annulée, ou une autre tâche a été lancée dans ce navigateur. Les étapes déjà effectuées restent valables.
task-revoked = Cette tâche a pris fin, car votre mot de passe, vos méthodes ou votre compte ont changé depuis son début.
task-account-disabled = Votre compte est désactivé : cette tâche ne peut pas continuer. Contactez l’assistance.
task-left-alone = Après quelques minutes d’inactivité, cette tâche a pris fin pour protéger votre compte. Les étapes déjà effectuées restent valables.
task-replaced = Vous avez démarré une autre tâche dans un autre onglet ou une autre fenêtre de ce navigateur, et une seule tâche peut être en cours à la fois. Continuez dans l’autre onglet ou fenêtre. Les étapes déjà effectuées restent valables.
task-still-open = Une tâche est encore ouverte dans ce navigateur. Démarrer celle-ci y mettra fin.
task-open-continue = Continuer la tâche ouverte
step-not-done = Cette étape n’a pas pu être effectuée pour le moment. Les étapes précédentes restent valables.
step-not-done-after-password = Votre mot de passe a été modifié. Cette étape n’a pas pu être effectuée pour le moment. Les étapes précédentes restent valables.
profile-changed = Vos questions de sécurité ont été modifiées ailleurs au même moment : cette modification n’a donc pas été enregistrée.
questions-first = Vos questions de sécurité ne sont pas valables pour le moment : vous ne pouvez donc pas enregistrer d’adresse personnelle. Choisissez d’abord de nouvelles questions.
attempt-unsure = Nous n’avons pas pu confirmer l’enregistrement de votre tentative : elle n’a donc pas été vérifiée. Elle peut compter comme une tentative.
task-standing-changed = Les groupes ou les règles de votre compte ont changé depuis le début de cette tâche. Recommencez la tâche.
passcode-only-at-sign-in = Votre code d’accès temporaire ne fonctionne qu’à la connexion des administrateurs et de l’assistance, après votre mot de passe. Il vient d’être utilisé et n’est plus valable. Demandez-en un nouveau à un administrateur.
passcode-not-for-staff = Votre compte dispose de droits particuliers : un code d’accès temporaire de l’assistance ne fonctionne donc pas pour vous. Demandez-en un à un administrateur.
password-is-managed = Seuls un administrateur ou l’assistance peuvent définir le mot de passe de ce compte. Rien n’a été modifié.
smart-card-only = Ce compte exige une carte à puce. Aucun mot de passe ne peut donc être défini ici.
ticket-unsure = Nous n’avons pas pu confirmer l’enregistrement de cette étape : elle n’a donc pas été effectuée. Attendez deux minutes avant de réessayer.
happened-no-quorum = Le service ne peut pas confirmer de modifications pour le moment, car la plupart de ses serveurs sont injoignables.
happened-no-voter = Le service est injoignable pour le moment.
happened-busy = Trop de personnes utilisent le service en ce moment.
happened-unknown-outcome = Votre requête a été envoyée, mais aucune réponse n’est arrivée. Nous ne savons pas si elle a pris effet.
happened-locked = Le libre-service est temporairement verrouillé pour cet utilisateur : il y a eu trop de tentatives, ou un administrateur l’a verrouillé.
happened-too-many-requests = Trop de tentatives proviennent de votre adresse réseau.
happened-ticket-used = Cette étape a déjà été effectuée, ou une autre modification est en cours pour le même utilisateur. L’étape n’a pas été répétée.
happened-not-found = Cette page n’existe pas ici.
happened-bad-input = La requête ne peut pas être interprétée.
happened-too-large = Vous avez envoyé plus de données que cette page n’en accepte.
happened-unauthenticated = Vous n’êtes pas connecté.
happened-forbidden = Vous n’avez pas l’autorisation d’effectuer cette action.
happened-csrf = Ce formulaire a expiré : rien n’a donc été fait. Il est peut-être resté ouvert trop longtemps, ou votre navigateur bloque peut-être les cookies.
happened-session-expired = Votre session a expiré, ou la tâche n’a pas été démarrée dans ce navigateur.
happened-directory-unreachable = L’annuaire de votre organisation est injoignable pour le moment.
happened-directory-read-only = L’annuaire de votre organisation n’accepte aucune modification pour le moment.
happened-directory-refused = L’annuaire de votre organisation a refusé la requête.
happened-foreign-value = Vos questions de sécurité ne peuvent pas être enregistrées, car un autre programme utilise leur emplacement dans l’annuaire. Rien n’a été modifié.
happened-realm-full = L’espace de stockage de ce service est plein. Rien n’a été enregistré.
happened-no-breach-list = Les nouveaux mots de passe ne peuvent pas être vérifiés pour le moment : aucun ne peut donc être défini.
happened-internal = Un problème est survenu de notre côté.
happened-own-failed = Cette étape, que votre organisation a configurée elle-même, a échoué.
remedy-no-quorum = Patientez un instant et réessayez. Si le problème persiste ou en cas d’urgence, appelez l’assistance et indiquez-lui le code ci-dessous.
remedy-unknown-outcome = Vérifiez si l’opération a pris effet avant de réessayer. En cas de doute, contactez l’assistance et indiquez-lui le code et le numéro de requête ci-dessous.
remedy-ticket-used = Recommencez depuis la première page.
remedy-not-found = Allez à la page d’accueil et choisissez ce que vous voulez faire.
remedy-bad-input = Revenez en arrière, rechargez la page et remplissez le formulaire.
remedy-too-large = Revenez en arrière et envoyez moins de données : un texte plus court ou un fichier plus petit.
remedy-csrf = Rechargez la page et répétez l’étape. Les cookies doivent être autorisés pour ce site.
remedy-directory-unreachable = Réessayez dans quelques minutes. Si le problème persiste, indiquez à l’assistance le code et le numéro de requête ci-dessous.
remedy-directory-refused = Contactez l’assistance et indiquez-lui le code et le numéro de requête ci-dessous.
remedy-locked = Attendez la fin du verrouillage ou contactez l’assistance.
remedy-too-many-requests = Attendez quelques minutes.
remedy-session-expired = Recommencez depuis la première page.
remedy-unauthenticated = Connectez-vous.
remedy-forbidden = Demandez à un administrateur le rôle ou l’étendue nécessaire.
remedy-staff = Réessayez dans quelques minutes. Si le problème persiste, indiquez à un administrateur le code et le numéro de requête ci-dessous.
remedy-staff-permanent = Il est inutile de réessayer. Il faut d’abord modifier le compte ou sa stratégie de mot de passe.
remedy-staff-unknown = Vérifiez si l’opération a pris effet avant de réessayer.
remedy-staff-locked = Attendez la fin du verrouillage.
remedy-staff-no-profile = L’utilisateur doit d’abord s’inscrire. S’il a un code d’accès temporaire, il peut s’en servir pour s’inscrire.
lock-ends = Le verrouillage prend fin dans { $span }, le { $at }.
method-locked = Cette méthode est verrouillée ici après trop de tentatives erronées. D’autres méthodes peuvent encore fonctionner, comme une clé d’accès ou un code de récupération. { $ends }
password-locked = Le mot de passe est bloqué ici après trop de tentatives. Pour y mettre fin, déverrouillez votre compte ou réinitialisez votre mot de passe. { $ends }
method-off = Cette méthode est désactivée après trop de tentatives erronées. Utilisez une autre méthode ou un navigateur dans lequel vous l’avez déjà utilisée, ou demandez un code d’accès temporaire.
span-minutes = { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
}
span-hours = { $count ->
    [one] { $count } heure
   *[other] { $count } heures
}
bad-method = Cette page n’accepte pas ce type de requête.
bad-not-a-form = La requête n’est pas un formulaire.
bad-broken-off = La requête a été interrompue.
bad-escape = Le formulaire est mal formé : un % sans deux chiffres.
bad-utf8 = Le formulaire contient du texte qui n’est pas de l’UTF-8 valide.

caller-not-verified = Ces réponses ne confirment pas l’identité de l’appelant. Elles comptent comme si l’utilisateur les avait saisies.
no-password-can-be-made = Aucun mot de passe conforme aux règles de cet utilisateur n’a pu être généré. Saisissez-en un.
sign-in = Se connecter
sign-in-lead = Utilisez votre compte d’annuaire. Les groupes dont vous êtes membre déterminent si vous pouvez travailler ici.
sign-out = Se déconnecter
find-user = Rechercher un utilisateur
find-label = Nom, e‑mail, téléphone ou service
find-hint = Saisissez une partie d’un nom. Un nom de connexion complet ou une adresse e‑mail complète ouvre directement la fiche de l’utilisateur.
find-invalid = Saisissez au moins deux lettres ou chiffres, et au plus 100 caractères.
find-nobody = Aucun résultat parmi les utilisateurs que vous pouvez aider.
find-count = Utilisateurs trouvés : { $count }
find-more = D’autres comptes correspondent. Précisez la recherche, par exemple avec le prénom et le nom.
find-untold = Si l’utilisateur n’apparaît pas, précisez la recherche, par exemple avec le prénom et le nom.
find-unfinished = L’annuaire a mis trop de temps à répondre : il peut manquer des utilisateurs. Le début d’un nom est trouvé plus rapidement.
find-unreachable = Un domaine est injoignable : ses utilisateurs n’apparaissent pas.
find-further = Rechercher aussi à l’intérieur des noms, services et numéros
find-in-directory = Rechercher aussi les utilisateurs nouveaux ou renommés (plus lent)
fact-name = Nom
fact-department = Service
fact-mail = Adresse e‑mail
fact-phone = Téléphone
fact-mobile = Portable
fact-employee-id = Matricule
fact-writable = modifiable par l’utilisateur
fact-maybe-writable = peut-être modifiable par l’utilisateur
own-address = Lien vers cette page
find = Rechercher
not-served = Aucun des utilisateurs que vous pouvez aider ne porte ce nom.
several = Plusieurs utilisateurs portent ce nom. Utilisez DOMAINE\nom ou le nom d’utilisateur principal (UPN).
not-there = Cet utilisateur n’existe pas, ou vous n’avez pas l’autorisation de l’aider.
form-not-whole = Le formulaire est incomplet. Recherchez de nouveau l’utilisateur.
new-password-made = Le nouveau mot de passe
new-password-once = Il n’est affiché que cette fois-ci. Lisez-le à l’utilisateur une fois son identité établie avec certitude. Les tirets en font partie.
passcode-made = Le code d’accès temporaire
passcode-usage = Il peut être utilisé une seule fois sous « J’ai un code d’accès temporaire ». Il n’est affiché que cette fois-ci. Lisez-le à l’utilisateur une fois son identité établie avec certitude.
caller-verified-until = Vous avez vérifié l’identité de l’appelant. Cette vérification est valable jusqu’au { $until }.
caller-verified = L’identité de l’appelant est vérifiée.
verify-title = Vérifier l’identité de l’appelant
verify-cannot = La stratégie « { $policy } » exige que l’assistance vérifie l’identité des appelants, mais cet utilisateur n’a pas enregistré assez d’informations pour cela. Vous ne pouvez pas l’aider ici tant qu’il ne l’a pas fait.
verify-locked = Cet utilisateur est verrouillé. Aucune méthode ne vous permet de vérifier qu’un appelant est cet utilisateur avant la fin du verrouillage.
verify-lead = Lisez chaque question à l’appelant et saisissez ce qu’il répond. Une mauvaise réponse compte comme si l’utilisateur l’avait saisie. La casse et les espaces en trop sont ignorés.
verify = Vérifier
verify-see = Vous verrez les questions avec leurs réponses et les comparerez à ce que dit l’appelant. Le journal d’audit consigne que vous les avez vues. Cela compte comme une tentative tant que l’identité de l’appelant n’est pas vérifiée.
show-answers = Afficher les réponses
verify-characters = Demandez ces caractères à l’appelant et saisissez-les sans espaces. Ne comptez pas les espaces de la réponse. Une mauvaise réponse compte comme si l’utilisateur l’avait saisie. La casse est ignorée.
verify-one-character = Caractère n° { $number } de la réponse à : { $question }
verify-these-characters = Caractères { $numbers } et { $last } de la réponse à : { $question }
verify-compare = Interrogez l’appelant. Ne lisez aucune réponse à voix haute et ne lui dites pas s’il en était proche.
caller-knows = L’appelant connaît les réponses
caller-does-not = L’appelant ne les connaît pas
verify-nothing = Il n’y a rien à vérifier. Recherchez de nouveau l’utilisateur.
verify-first = Vérifiez d’abord l’identité de l’appelant.
policy-forbids = La stratégie de cet utilisateur n’autorise pas l’assistance à effectuer cette action.
protected-not-helped = Il s’agit d’un compte protégé, comme celui d’un administrateur du domaine : vous ne pouvez donc pas faire cela pour ce compte ici. Adressez-vous à un administrateur.
staff-not-helped = Cet utilisateur appartient à un groupe d’administrateurs ou d’opérateurs : vous ne pouvez donc pas faire cela pour lui ici.
standing-unknown = Un groupe d’administrateurs est absent de l’annuaire, si bien qu’on ignore qui a des droits particuliers. Cette action est impossible tant qu’un administrateur n’y a pas remédié.
workflows = Flux de travail
workflow-open = Ouvrir
workflow-order = Ces actions s’exécutent dans cet ordre. Le flux de travail s’arrête à la première action qui échoue :
workflow-run = Exécuter toutes les actions
workflow-done = Le flux de travail est terminé
workflow-stopped = Le flux de travail s’est arrêté. Ce qui a déjà été fait reste valable.
workflow-nothing = Il n’y avait rien à faire.
workflow-not-begun = Non démarrée.
workflow-first-unknown = Le premier contrôle n’a pas donné de réponse : son résultat est inconnu. Aucune action n’a été démarrée.
self-service = Libre-service
fact-questions = Questions de sécurité
fact-lock = Verrouillage du libre-service
fact-passcode = Code d’accès temporaire
fact-policy = Stratégie
fact-policy-group = Attribuée par groupe
fact-policy-ou = Attribuée par unité d’organisation
fact-logon-name = Nom de connexion
fact-status = État
fact-object = Objet
in-directory = Dans l’annuaire
locked-for = Verrouillé pendant { $span }
lock-imposed = Un administrateur a verrouillé le libre-service pour cet utilisateur, peut-être après une compromission. D’autres personnes peuvent connaître les réponses. Consultez les administrateurs avant de le déverrouiller.
locked-until = jusqu’au { $at }
locked-since = depuis le { $at }
locked-cause = Si le verrouillage revient, un téléphone ou un autre appareil a sans doute un ancien mot de passe.
not-locked = Non verrouillé
locked-in-part = Le libre-service est partiellement verrouillé après des tentatives incorrectes
fact-methods-off = Méthodes désactivées
methods-off-remedy = Il y a eu trop de tentatives erronées de suite. L’utilisation d’un code d’accès temporaire réactive la méthode.
off-email-code = Code par e‑mail
off-radius = Jeton RADIUS
off-provider = Téléphone ou notification push
identity-provider = Fournisseur d’identité
attempts-count = { $count ->
    [one] { $count } tentative comptée
   *[other] { $count } tentatives comptées
}
passcode-assigned = Attribué, valable jusqu’au { $until }
lift-lock = Déverrouiller le libre-service
no-lock = Le libre-service n’était pas verrouillé pour cet utilisateur.
lock-lifted = Le libre-service est déverrouillé.
is-staff = Cet utilisateur appartient à un groupe d’administrateurs ou d’opérateurs : vous ne pouvez donc rien faire d’autre pour lui ici.
own-account = Il s’agit de votre propre compte. Adressez-vous à un autre opérateur ou à un administrateur.
verdict-can = Peut réinitialiser son mot de passe
verdict-can-with = Peut réinitialiser avec { $methods }
list-of = { $list }, { $next }
with-questions = des questions de sécurité
with-email-code = un code par e‑mail
with-app = une application d’authentification
with-passkey = une clé d’accès
with-recovery-code = un code de récupération
verdict-no-policy = Ne peut pas réinitialiser : aucune stratégie ne s’applique à cet utilisateur
verdict-not-offered = Ne peut pas réinitialiser : la stratégie ne propose pas de réinitialisation
verdict-disabled = Ne peut pas réinitialiser : le compte est désactivé
verdict-expired = Ne peut pas réinitialiser : le compte a expiré
verdict-password-managed = Ne peut pas réinitialiser : le compte a l’option « L’utilisateur ne peut pas changer de mot de passe »
verdict-staff = Ne peut pas réinitialiser : le personnel d’administration ou d’assistance et les comptes protégés ne peuvent pas utiliser une stratégie qui a ses propres administrateurs
verdict-no-notification = Ne peut pas réinitialiser : la stratégie exige un e‑mail signalant la réinitialisation, et aucun ne peut être envoyé
verdict-locked = Ne peut pas réinitialiser : le libre-service est verrouillé
verdict-not-registered = Pas d’inscription au libre-service
verdict-inside-only = { $verdict } (uniquement sur le réseau de l’organisation)
verdict-registration-ended = Ne peut pas réinitialiser : la période d’inscription est terminée et l’utilisateur a besoin d’un code d’accès temporaire
verdict-not-delegated = Ne peut pas réinitialiser : ce service n’a pas d’autorisation sur le compte. Un administrateur doit vérifier la délégation et l’héritage
invitation-sent = Invitation envoyée le { $date }
invitation-held = L’invitation est en attente
invitation-unreachable = L’invitation n’a pas pu être envoyée
invitation-none = Aucune invitation
invitation-deadline = { $invitation }. Date limite d’inscription : { $date }
verdict-needs-passcode = Ne peut pas réinitialiser : les méthodes de l’utilisateur ont été supprimées ou ne fonctionnent plus
verdict-unreadable = Ne peut pas réinitialiser : le profil dans l’annuaire est illisible
verdict-methods-blocked = Ne peut pas réinitialiser dans un nouveau navigateur : des méthodes sont verrouillées ou désactivées après des tentatives incorrectes
verdict-others-blocked = { $verdict }. D’autres méthodes sont indisponibles après des tentatives incorrectes
verdict-missing = { $verdict }. Il en faut encore { $count } parmi celles-ci : { $methods }
verdict-missing-outside = { $verdict }. Depuis l’extérieur, il en faut encore { $count } parmi : { $methods }
verdict-combined-outside = { $verdict }. De l’extérieur, chacune exige aussi une autre méthode : { $methods }
verdict-too-few = Ne peut pas réinitialiser : les méthodes enregistrées ne suffisent pas pour cette stratégie
verdict-work-mailbox = Réinitialisation possible uniquement avec un code envoyé à la messagerie professionnelle, qui peut être inaccessible sans le mot de passe
passcode-fits = Avec un code d’accès temporaire, l’utilisateur peut enregistrer des méthodes et définir un nouveau mot de passe sans connaître l’ancien.
fact-password-set = Dernière définition du mot de passe
fact-password-expired = Mot de passe expiré
fact-password-expires = Expiration du mot de passe
password-never-expires = Jamais
tasks-not-allowed = Non disponible pour cet utilisateur
only-in-workflow = Utilisez l’un des flux de travail ci-dessous.
enforce-update-ask = L’utilisateur devra choisir de nouvelles questions lors de sa prochaine réinitialisation. Cette action ne peut pas être annulée.
enforce-update-yes = Oui, les exiger
lost-method-ask = Cette action ne peut pas être annulée.
lost-method-ends-passcode = Après la suppression : Le code d’accès temporaire de l’utilisateur ne fonctionne plus.
lost-method-yes = Oui, la supprimer
passcode-characters = Longueur du code d’accès temporaire
passcode-hours = Validité (heures)
assign-passcode = Attribuer un code d’accès temporaire
withdraw-passcode = Retirer le code d’accès temporaire
passcode-sent = Le code d’accès temporaire est en cours d’envoi à { $to }. Il est valable du { $from } au { $until }.
passcode-delayed = Attribué, valable du { $from } au { $until }
passcode-starts = Ce code d’accès temporaire est valable à partir du { $from }.
passcode-not-yet = Ce code d’accès temporaire est valable à partir du { $from }. Saisissez-le de nouveau à ce moment-là.
passcode-no-address = La stratégie envoie les codes d’accès temporaires par e‑mail, mais cet utilisateur n’a aucune adresse que son mot de passe seul ne puisse modifier. Demandez un code d’accès temporaire à un administrateur.
passcode-withdrawn = Le code d’accès temporaire est retiré.
passcode-none = L’utilisateur n’a pas de code d’accès temporaire inutilisé. L’historique indique s’il a été utilisé.
passcode-ended-too = { $done } Le code d’accès temporaire de l’utilisateur ne fonctionne plus.
no-passcode-task = Aucun flux de travail de la stratégie de cet utilisateur n’accepte de code d’accès temporaire.
number-between = { $field } : utilisez un nombre de { $least } à { $most }.
enforce-update = Exiger de nouvelles questions de sécurité
update-enforced = L’utilisateur devra choisir de nouvelles questions de sécurité lorsqu’il réinitialisera un mot de passe oublié.
account = Compte
account-fine = Le compte est actif
account-locked = Verrouillé par le domaine
account-disabled = Désactivé
account-expired = Expiré ou pas encore valide
account-must-change = Mot de passe à modifier
account-smart-card = Carte à puce requise
unlock-account = Déverrouiller le compte
account-unlocked = Le compte est déverrouillé.
account-was-not-locked = Le compte n’était pas verrouillé. Si l’utilisateur ne peut pas se connecter, la cause est ailleurs, par exemple un mot de passe oublié.
account-limit-computers = Ce compte ne fonctionne que sur certains ordinateurs.
account-limit-hours = Ce compte ne fonctionne que pendant certaines heures.
account-limit-kerberos = Ce compte appartient au groupe Protected Users. Ce site ne peut donc pas vérifier son mot de passe.
enable-account = Activer le compte
disabled-by-filter = Un attribut de l’annuaire désactive ce compte. Il ne peut être activé que dans l’annuaire.
account-enabled = Le compte est activé.
force-change = Imposer un changement de mot de passe à la prochaine connexion
change-forced = L’utilisateur doit modifier le mot de passe à la prochaine connexion.
account-still-barred = L’utilisateur ne peut toujours pas se connecter : { $reasons }.
change-not-enforced = L’annuaire n’exige pas le changement de ce mot de passe. Sa stratégie de mot de passe ou les paramètres du compte l’en empêchent.
change-not-marked = L’annuaire n’exige pas le changement de ce mot de passe. Demandez à l’utilisateur de le modifier.
change-never-demanded = Le domaine ne demande jamais de modifier ce mot de passe : il n’expire jamais, ou le compte nécessite une carte à puce. Rien n’a été modifié.
change-not-possible = Ce compte a l’option « L’utilisateur ne peut pas changer de mot de passe » : un changement imposé empêcherait l’utilisateur de se connecter. Rien n’a été modifié.
not-registered = Non inscrit
not-registered-foreign = Non inscrit : l’attribut du profil contient d’autres données
not-registered-rewritten = Non inscrit : le profil stocké a été remplacé en dehors de ce service
registered = Inscrit
registered-outdated = Inscrit, doit choisir de nouvelles questions à la prochaine réinitialisation du mot de passe
registered-not-enough = Inscrit, mais ne respecte plus la stratégie
registered-too-few = Ne peut pas réinitialiser : l’utilisateur n’a pas enregistré les méthodes qu’exige une réinitialisation
user-not-registered = Cet utilisateur n’est pas inscrit.
reset-title = Réinitialiser le mot de passe
reset-made = Générer un mot de passe et l’afficher une seule fois
reset-typed = Utiliser ce mot de passe
reset-typed-and-generated = Vous avez saisi un mot de passe, mais choisi d’en générer un. Rien n’a été modifié. Saisissez-le de nouveau, ou choisissez d’en générer un et laissez le champ vide.
reset-must-change = L’utilisateur doit le modifier à la prochaine connexion.
reset-may-change = L’utilisateur doit le modifier à la prochaine connexion
set-the-new-password = Définir le mot de passe
reset-done = Le nouveau mot de passe est défini.
reset-done-must-change = Le nouveau mot de passe est défini. L’utilisateur doit le modifier à la prochaine connexion.
reset-change-inside-only = Sur le site libre-service, l’utilisateur ne peut le modifier que depuis le réseau de l’organisation.
reset-done-cannot-change = Le nouveau mot de passe est défini. L’utilisateur le conserve, car ce compte a l’option « L’utilisateur ne peut pas changer de mot de passe ».
reset-too-many-guesses = Trop de mots de passe saisis ont été refusés pour cet utilisateur au cours de la dernière heure. Utilisez un mot de passe généré.
reset-needs-enabling = Le compte doit être activé avant de recevoir un nouveau mot de passe.
reset-unknown = Le domaine n’a pas répondu : ce mot de passe a peut-être été défini, ou peut-être pas. Essayez-le, ou définissez-en un autre.
events = Derniers événements
events-none = Aucun.
events-earlier = Afficher les événements antérieurs
events-table = Tableau
event-who = Auteur
event-when = Date
event-what = Événement
own-actions = Mes actions des dernières 24 heures
codes-go-to = Destination actuelle des codes de réinitialisation
codes-no-address = Aucune adresse e‑mail
codes-private-or = L’adresse e‑mail personnelle si elle existe, sinon { $address }
events-cut = Les événements antérieurs ne peuvent pas être lus pour le moment. Rechargez la page plus tard.

who-user = L’utilisateur
who-operator = Un opérateur
who-administrator = Un administrateur
who-program = Un programme
who-service = Le service
who-visitor = Un visiteur
did-reset = { $who } a défini un nouveau mot de passe
did-change = { $who } a modifié le mot de passe
did-set-in-system = { $who } a défini le nouveau mot de passe dans un système connecté
did-find-no-account = L’utilisateur n’a pas de compte dans un système connecté
did-force-change = { $who } a exigé un changement de mot de passe à la prochaine connexion
did-unlock = { $who } a déverrouillé le compte
did-find-no-lock = { $who } a demandé un déverrouillage, mais le compte n’était pas verrouillé
did-enable = { $who } a activé le compte
did-save-questions = { $who } a enregistré des questions de sécurité
did-unregister = { $who } a supprimé les questions de sécurité
did-enforce-update = { $who } a exigé de nouvelles questions de sécurité
did-change-address = { $who } a modifié l’adresse e‑mail personnelle
did-run-workflow = { $who } a exécuté un flux de travail
to-reset = définir un nouveau mot de passe
to-change = modifier le mot de passe
to-set-in-system = définir le nouveau mot de passe dans un système connecté
to-force-change = exiger un changement de mot de passe
to-unlock = déverrouiller le compte
to-enable = activer le compte
to-save-questions = enregistrer des questions de sécurité
to-unregister = supprimer les questions de sécurité
to-enforce-update = exiger de nouvelles questions de sécurité
to-change-address = modifier l’adresse e‑mail personnelle
to-run-workflow = exécuter un flux de travail
did-begin = { $who } a commencé à { $task }
did-fail = { $who } a cherché à { $task }, mais l’opération a échoué
did-perhaps = { $who } a cherché à { $task } ; le résultat est inconnu
attempt-right = { $who } a fourni une réponse, un mot de passe ou un code correct
attempt-right-at-desk = { $who } a reçu de l’appelant une réponse ou un code correct
attempt-wrong = Réponse, mot de passe ou code incorrect
attempt-wrong-used = { $used ->
    [one] { $what } : { $used } tentative utilisée sur { $all }
   *[other] { $what } : { $used } tentatives utilisées sur { $all }
}
attempt-wrong-left = { $count ->
    [one] { $what } : il reste { $count } tentative
   *[other] { $what } : il reste { $count } tentatives
}
attempt-locks = Verrouillage après trop de tentatives
attempt-counted = Une tentative a été comptée
attempt-at-desk = { $what } ({ $who } a pris l’appel)
cause-wrong = réponse incorrecte
cause-invalid = code incorrect, déjà utilisé ou expiré
cause-refused = refus
cause-directory = défaillance de l’annuaire
cause-unregistered = méthode non enregistrée
cause-suspended = méthode suspendue
cause-managed = l’utilisateur ne peut pas changer de mot de passe
cause-too-few = méthodes insuffisantes
cause-outside = hors du réseau de l’entreprise
cause-registration = inscription avec le seul mot de passe
did-lock = { $who } a verrouillé le libre-service
did-lift-lock = { $who } a déverrouillé le libre-service
did-assign-passcode = { $who } a attribué un code d’accès temporaire
did-use-passcode = { $who } a utilisé le code d’accès temporaire
did-withdraw-passcode = { $who } a retiré le code d’accès temporaire
did-type-earlier-password = { $who } a saisi le mot de passe actuel ou un ancien comme nouveau mot de passe
did-ask-for-code = { $who } a demandé un code par e‑mail
did-use-code = { $who } a utilisé le code reçu par e‑mail
did-verify = { $who } a vérifié l’identité de l’appelant
did-verify-another-way = { $who } a vérifié l’identité de l’appelant d’une autre manière
did-see-answers = { $who } a vu des réponses aux questions de sécurité
did-refuse-profile = Les questions de sécurité ont été refusées : elles ont été remplacées en dehors de ce service
did-choose-notifications = { $who } a choisi des notifications
did-add-method = { $who } a enregistré une méthode
did-remove-method = { $who } a supprimé une méthode
did-use-method = Identité vérifiée
did-get-response = { $who } a obtenu un code de réponse pour une réinitialisation hors connexion
did-get-no-response = { $who } s’est vu refuser un code de réponse pour une réinitialisation hors connexion
did-send-mail = Un e‑mail a été envoyé
did-not-send-mail = Un e‑mail n’a pas pu être envoyé
did-queue-mail = Un e‑mail a été mis en file d’attente
did-sign-in = { $who } a ouvert une session
did-search = { $who } a recherché des utilisateurs
did-dry-run = { $who } a testé un flux de travail sans rien modifier
did-ask-service = Un service externe a été appelé
did-miss-service = Un service externe n’a renvoyé aucune réponse exploitable
did-with-detail = { $what } ({ $detail })

usual-forgot = J’ai oublié mon mot de passe
usual-forgot-about = Répondez à vos questions de sécurité et choisissez un nouveau mot de passe.
usual-forgot-by-methods = Confirmez votre identité et choisissez un nouveau mot de passe.
usual-unlock = Déverrouiller mon compte
usual-unlock-about = Répondez à vos questions de sécurité et déverrouillez votre compte. Votre mot de passe reste le même.
usual-unlock-by-methods = Confirmez votre identité et déverrouillez votre compte. Votre mot de passe ne changera pas.
usual-change = Modifier mon mot de passe
usual-change-about = Modifiez un mot de passe que vous connaissez encore.
usual-register = Configurer la récupération du mot de passe
usual-register-about = Choisissez des questions de sécurité pour pouvoir vous dépanner vous-même plus tard.
usual-register-by-methods = Définissez comment confirmer votre identité pour pouvoir vous dépanner vous-même plus tard.
usual-profile = Gérer mon profil
usual-profile-about = Modifiez vos questions de sécurité et vos réponses.
usual-profile-by-methods = Modifiez la façon dont vous confirmez votre identité.
usual-passcode = J’ai un code d’accès temporaire
usual-passcode-about = Utilisez le code d’accès temporaire que l’assistance vous a donné et choisissez de nouvelles questions de sécurité.
usual-passcode-by-methods = Utilisez le code d’accès temporaire pour retrouver l’accès à votre compte.
usual-notifications = Mes notifications
usual-notifications-about = Choisissez ce qui vous est signalé par e‑mail.
usual-question-school = Quel était le nom de votre première école ?
usual-question-town = Dans quelle ville vos parents se sont-ils rencontrés ?
usual-question-pet = Quel était le nom de votre premier animal de compagnie ?
usual-question-film = Quel est le premier film que vous avez vu au cinéma ?
usual-question-cousin = Quel est le deuxième prénom de l’aîné de vos cousins et cousines ?
usual-question-toy = Quel était votre jouet préféré quand vous étiez enfant ?
usual-question-street = Dans quelle rue habitiez-vous à l’âge de dix ans ?

part-register-methods = Méthodes
method-app = Saisir un code de mon application d’authentification
method-passkey = Utiliser ma clé d’accès
method-recovery-code = Saisir l’un de mes codes de récupération
method-gone = Cette méthode n’est plus proposée.
methods-needed = { $count ->
    [one] Il vous faut { $count } méthode.
   *[other] Il vous faut { $count } méthodes différentes, l’une après l’autre.
}
methods-needed-or-passkey = { $count ->
    [one] Il vous faut une clé d’accès, ou { $count } autre méthode.
   *[other] Il vous faut une clé d’accès, ou { $count } autres méthodes, l’une après l’autre.
}
methods-another-title = Choisissez une autre méthode
methods-another-lead = C’est correct. Cette tâche nécessite encore une de vos méthodes.
task-inside-only = Cette tâche n’est disponible que sur le réseau de votre organisation. Réessayez depuis ce réseau ou contactez l’assistance.
task-inside-for-some = Certains comptes ne peuvent pas utiliser cette tâche hors du réseau de votre organisation. En cas d’échec, réessayez depuis ce réseau ou contactez l’assistance.
task-moved-outside = Hors du réseau de votre organisation, cette tâche exige davantage de méthodes. Recommencez-la.
methods-too-few-outside = Vous n’avez pas enregistré assez de méthodes pour le faire hors du réseau de votre organisation. Réessayez depuis ce réseau ou contactez l’assistance.
methods-fewer-inside = Sur le réseau de votre organisation, cette tâche demande moins de méthodes.
registration-inside-only = Vous ne pouvez vous inscrire avec votre mot de passe que sur le réseau de votre organisation.
registration-ended = La période d’inscription avec votre mot de passe est terminée.
registration-try-inside = Réessayez depuis ce réseau ou contactez l’assistance.
registration-ask-passcode = Demandez un code d’accès temporaire à l’assistance ; le personnel d’administration ou d’assistance s’adresse à un administrateur.
registration-password-new = Votre mot de passe a été modifié récemment. Il ne permet pas encore d’enregistrer une méthode.
registration-try-later = Revenez après { $at } ou contactez l’assistance.
methods-too-few = Vous n’avez pas enregistré assez de méthodes pour cette tâche. L’assistance peut vous aider.
methods-too-few-staff = Vous n’avez pas enregistré assez de méthodes pour cette tâche, et l’assistance ne peut pas modifier ce compte. Demandez à un administrateur un nouveau mot de passe dans l’annuaire, puis un code d’accès temporaire.
reset-needs-notification = Ce mot de passe ne peut pas être réinitialisé ici, car aucun e‑mail signalant la réinitialisation ne peut être envoyé. Un administrateur doit vérifier le serveur de messagerie, la stratégie et l’adresse e‑mail du compte.
happened-service-failed = Le service utilisé par cette méthode a renvoyé une réponse non valide. Réessayez ou utilisez une autre méthode.
app-title = Saisissez le code de votre application
app-lead = Ouvrez l’application d’authentification que vous avez enregistrée. Chaque code ne sert qu’une fois.
app-two-codes = Si un code correct est refusé, l’horloge de votre appareil est peut-être décalée. Saisissez le code actuel, attendez le suivant et saisissez-le dans le même champ.
app-code = Code de l’application
app-or-recovery-code = Code de l’application ou code de récupération
new-app-title = Ajoutez une application d’authentification
new-app-lead = Scannez ce code QR avec une application d’authentification, ou saisissez-y la clé. Saisissez ensuite le code affiché par l’application.
new-app-picture = Code QR pour l’application. Sur un téléphone, il ouvre l’application.
new-app-key = Clé
new-app-open = Ouvrir dans l’application
new-app-wrong = Ce code ne correspond pas à la clé de cette page. Vérifiez la clé et l’heure de votre téléphone.
recovery-code = Code de récupération
recovery-code-title = Saisissez un code de récupération
recovery-code-lead = Utilisez un code de la liste que vous avez imprimée ou enregistrée, puis rayez-le. La casse, les espaces et les tirets sont ignorés.
not-a-recovery-code = { $count ->
    [one] Un code de récupération comporte { $count } lettre ou chiffre.
   *[other] Un code de récupération comporte { $count } lettres et chiffres.
}
wrong-recovery-code = Ce code de récupération est incorrect ou a déjà été utilisé.
recovery-codes-left = { $count ->
    [one] { $count } restant
   *[other] { $count } restants
}
new-codes-title = Conservez vos codes de récupération
new-codes-lead = Imprimez-les ou notez-les, et gardez-les en lieu sûr. Vous ne les reverrez plus. Chacun ne sert qu’une fois.
new-codes-kept = J’ai conservé ces codes
passkey-title = Utilisez votre clé d’accès
passkey-lead = Votre navigateur va demander votre empreinte digitale, votre visage ou votre code PIN. La clé d’accès peut se trouver sur cet appareil, sur votre téléphone ou sur une clé de sécurité.
passkey-use = Utiliser la clé d’accès
passkey-none = Votre navigateur n’a pas fourni de clé d’accès. Réessayez ou utilisez une autre méthode.
passkey-needs-script = Les clés d’accès nécessitent JavaScript.
passkey-wrong-address = Les clés d’accès ne fonctionnent pas à cette adresse. Ouvrez le site à son adresse habituelle ou utilisez une autre méthode.
passkey-wrong = Cette clé d’accès n’a pas été acceptée pour ce compte. Vérifiez aussi le nom d’utilisateur.
new-passkey-title = Ajoutez une clé d’accès
new-passkey-lead = Choisissez un emplacement qui reste accessible lorsque vous ne pouvez plus vous connecter à cet ordinateur, comme votre téléphone ou une clé de sécurité.
new-passkey-create = Créer la clé d’accès
new-passkey-wrong = Cette clé d’accès ne peut pas être utilisée ici. Son appareil doit demander une empreinte digitale, le visage ou un code PIN. Réessayez ou utilisez un autre appareil.
new-passkey-known = Vous avez déjà enregistré cette clé d’accès.
credentials-all = L’ensemble des applications d’authentification, clés d’accès, numéros de téléphone et codes de récupération. Sans autre méthode, il vous faut un code d’accès temporaire de l’assistance pour vous inscrire à nouveau.
credential-app = Application d’authentification
credential-passkey = Clé d’accès
credential-phone = Numéro de téléphone
credential-recovery-codes = Codes de récupération
credential-name = Nom (facultatif)
credential-name-hint = Un nom qui vous aidera à vous y retrouver plus tard, par exemple « téléphone professionnel ».
credential-used = Ajout : { $added }. Dernière utilisation : { $used }.
credential-unused = Ajout : { $added }. Aucune utilisation depuis.
credentials-full = Vous avez atteint la limite. Supprimez d’abord un élément.
methods-own-title = Vos méthodes
methods-own-lead = Elles servent à confirmer votre identité si vous oubliez votre mot de passe. Les modifications s’appliquent immédiatement.
methods-added = La méthode a été ajoutée.
methods-replace-lost = Si vous avez perdu un appareil de cette liste, supprimez-le et ajoutez une autre méthode. Tant qu’il n’est pas supprimé, la personne qui le trouve pourrait l’utiliser.
methods-password-follows = Après cette page, vous définirez un nouveau mot de passe.
methods-last = Si vous supprimez cette méthode sans rien pour la remplacer, vous aurez besoin d’un code d’accès temporaire pour vous inscrire à nouveau.
methods-none-left = Ajoutez une méthode avant de quitter cette page. Sinon, vous aurez besoin d’un code d’accès temporaire pour vous inscrire à nouveau.
methods-confirm = Avant toute modification, confirmez qu’il s’agit bien de vous
confirm-title = Confirmez qu’il s’agit bien de vous
methods-confirm-other = Si vous ne pouvez en utiliser aucune, demandez un code d’accès temporaire à l’assistance. Les administrateurs et les opérateurs s’adressent à un administrateur.
confirm-no-way = Vous n’avez aucune méthode permettant de le confirmer. Demandez un code d’accès temporaire à l’assistance ; le personnel d’administration ou d’assistance s’adresse à un administrateur.
methods-least = Ajoutez une autre méthode avant de terminer. Il vous en faut au moins { $count }.
methods-add-more = Ajoutez une méthode. Vous n’en avez pas encore assez pour réinitialiser votre mot de passe.
methods-questions = Questions de sécurité
methods-registered = Enregistrement effectué
methods-add-another = Ajouter une autre méthode
methods-recommended = Recommandé
methods-about-passkey = Confirmez avec votre empreinte, votre visage ou votre code PIN, sur votre téléphone ou une clé de sécurité.
methods-about-app = Une application sur votre téléphone affiche un code. Utilisez par exemple Microsoft Authenticator ou Google Authenticator.
methods-about-phone = Vous recevez un code par SMS ou par appel.
methods-about-recovery-codes = Une liste à imprimer, en cas de perte de votre téléphone. Chaque code ne sert qu’une fois.
methods-about-private-address = Vous recevez un code dans une messagerie accessible sans votre mot de passe professionnel.
methods-about-questions = Vous donnez des réponses que personne d’autre ne connaît.
ability-ready = Vous avez assez de méthodes pour réinitialiser votre mot de passe.
ability-none = Vous ne pouvez pas encore réinitialiser votre mot de passe. Enregistrez d’abord d’autres méthodes.
ability-needs-address = Vous ne pouvez pas encore réinitialiser votre mot de passe. Ajoutez d’abord une adresse e‑mail personnelle.
ability-missing-outside = Vos méthodes ne suffisent que sur le réseau de votre organisation. Pour réinitialiser votre mot de passe de chez vous, enregistrez-en d’autres.
ability-closed-outside = Vous ne pouvez réinitialiser votre mot de passe que sur le réseau de votre organisation.
methods-remove-ask = Supprimer cette méthode ? Elle cessera aussitôt de fonctionner. Sans elle, vous risquez de ne plus pouvoir réinitialiser votre mot de passe, surtout de chez vous.
new-codes-ask = Remplacer vos codes de récupération ? Les anciens cesseront aussitôt de fonctionner.
methods-remove = Supprimer
methods-back = Retour à mes méthodes
methods-done = Terminé
add-passkey = Ajouter une clé d’accès
add-app = Ajouter une application
add-phone = Ajouter un numéro
change-phone = Modifier le numéro
add-recovery-codes = Créer de nouveaux codes
add-first-codes = Créer des codes
add-private-address = Ajouter une adresse
change-private-address = Modifier l’adresse
add-questions = Choisir des questions
done-title-methods = Vos méthodes ont été enregistrées
done-methods = Vous pourrez les utiliser si vous oubliez votre mot de passe.
done-register-offer = Votre inscription n’est pas encore faite. Faites-la maintenant pour pouvoir réinitialiser vous-même un mot de passe oublié.

radius-lead = Saisissez votre code d’authentification. Si votre téléphone vous demande une approbation, donnez-la pendant que cette page attend.
radius-lead-caller = Demandez à l’appelant son code d’authentification. Si son téléphone lui demande une approbation, il doit la donner pendant que cette page attend.
radius-passcode = Code d’authentification
radius-challenge = Des informations supplémentaires sont nécessaires.
radius-challenge-caller = Des informations supplémentaires sont nécessaires. Lisez ceci à l’appelant.
radius-response = Réponse
radius-wrong = Cette saisie n’a pas été acceptée.
radius-too-long = Cette saisie est plus longue que tout code d’authentification.
radius-over = Cette demande a expiré. Recommencez.
radius-unanswered = Aucune approbation n’est arrivée à temps. Vous pouvez réessayer.
radius-lead-push = Nous allons envoyer une demande au téléphone. Approuvez-la sur celui-ci.
provider-lead-sms = Nous allons envoyer un SMS à votre téléphone.
provider-lead-call = Nous allons appeler votre téléphone.
provider-lead-push = Nous allons envoyer une notification à l’application de votre téléphone.
provider-lead-caller = Cette action contacte le téléphone de l’appelant. Prévenez-le avant de continuer.
provider-send-sms = Envoyer le SMS
provider-send-call = Appeler maintenant
provider-send-push = Envoyer la notification
provider-maybe-sent = Si nous pouvons joindre votre téléphone, nous le contactons en ce moment.
provider-sent = Nous contactons le téléphone en ce moment.
provider-sent-to = Nous contactons le numéro
# As in English
provider-code = Code
provider-code-lead = Saisissez le code de votre téléphone ou de votre jeton.
provider-code-lead-caller = Demandez à l’appelant le code fourni par son téléphone ou son jeton.
provider-not-a-code = Un code ne comporte que des chiffres, au moins quatre.
provider-approve = Approuvez la demande sur votre téléphone.
provider-approve-caller = Demandez à l’appelant d’approuver la demande sur son téléphone.
provider-number = N’approuvez que si votre téléphone affiche ce nombre
provider-number-caller = Lisez ce nombre à l’appelant. Il ne doit approuver que si son téléphone l’affiche
provider-waiting = En attente de l’approbation…
provider-refused = La demande a été refusée. Vous pouvez en envoyer une autre.
provider-expired = La demande a expiré. Envoyez-en une autre.
provider-unreachable = Nous n’avons aucun numéro ni compte utilisable pour cette méthode. Utilisez une autre méthode.
provider-message-code = { $code } est votre code pour { $organisation }. Utilisez-le seulement si la demande vient de vous.
provider-message-call = Votre code est { $code }.
provider-message-approve = { $organisation } vous demande de confirmer votre identité. Approuvez seulement si la demande vient de vous.
new-phone-title = Enregistrez un numéro de téléphone
new-phone-lead = Nous allons contacter ce numéro pour confirmer qu’il est bien le vôtre. Il remplace celui que vous avez enregistré auparavant.
new-phone-number = Numéro de téléphone
new-phone-hint = Commencez par + et l’indicatif du pays, par exemple +33 6 39 98 12 34.
new-phone-wrong = Ce numéro de téléphone n’est pas complet. Commencez par + et l’indicatif du pays.
new-phone-not-allowed = Nous ne pouvons pas contacter ce numéro. Utilisez-en un autre, sans numéro de poste, ou demandez à l’assistance quels pays sont autorisés.
new-phone-other = Utiliser un autre numéro

method-identity = Me connecter sur { $issuer }
identity-title = Prouvez votre identité sur { $issuer }
identity-lead = Vous vous y connectez, puis vous revenez sur cette page.
identity-go = Aller sur { $issuer }
identity-back = Vous revenez du fournisseur d’identité
identity-other-site = Le fournisseur d’identité ne peut pas vous renvoyer à cette adresse. Recommencez sur { $site }.
identity-stale = Cette réponse du fournisseur d’identité est trop ancienne ou concerne une autre connexion. Reconnectez-vous auprès de lui.
identity-declined = Le fournisseur d’identité n’a pas ouvert votre session. Réessayez ou utilisez une autre méthode.
identity-away = Le fournisseur d’identité a renvoyé une réponse non valide. Réessayez plus tard ou utilisez une autre méthode.
identity-clocks = La réponse du fournisseur d’identité a expiré, ou les horloges du fournisseur et de ce site diffèrent. Demandez à un administrateur de comparer les horloges.
identity-not-fresh = Le fournisseur d’identité a utilisé une connexion antérieure. Déconnectez-vous auprès de lui, puis réessayez.
identity-unusable = Ce site ne peut pas accepter la réponse du fournisseur d’identité. Un administrateur en trouvera la cause dans le journal d’audit.
identity-weak = Votre authentification auprès du fournisseur d’identité n’était pas assez forte. Connectez-vous auprès de lui avec votre second facteur.
signed-out = Votre session est fermée
signed-out-lead = Votre session est toujours ouverte sur { $issuer }. Tant que vous ne l’y avez pas fermée, toute personne utilisant ce navigateur peut se connecter ici en votre nom.
sign-out-at = Se déconnecter sur { $issuer }
identity-of-another = L’identité utilisée pour vous connecter ne correspond pas à ce nom d’utilisateur.

sign-in-with = Se connecter avec { $issuer }
sign-in-kerberos = Se connecter avec ma session Windows
sign-in-passkey = Utiliser plutôt une clé d’accès
sign-in-again = Cette partie du site exige une connexion récente. Reconnectez-vous pour y revenir.
sign-in-stale = Rien n’a été modifié, car cette action exige une connexion récente. Reconnectez-vous, puis refaites la modification.
not-set-up = Ce service n’est pas encore configuré : personne ne peut se connecter.
not-set-up-remedy = Ouvrez le lien à usage unique affiché par « passquorum init ». Sur l’hôte d’un nœud, « passquorum access link » en affiche un autre.
sign-in-emergency-only = Ici, un mot de passe ne fonctionne que pour les comptes d’urgence.
sign-in-no-role = Votre compte n’est pas autorisé à utiliser ce site. Demandez un rôle à un administrateur.
sign-in-no-factor = Votre rôle exige un second facteur, et vous n’en avez enregistré aucun. Ouvrez le site libre-service, choisissez la tâche qui enregistre vos méthodes et ajoutez-en une. Reconnectez-vous ensuite.
sign-in-expired = Cette connexion a expiré. Reconnectez-vous.
sign-in-second-factor = Votre compte a besoin d’un second facteur pour ce site.
sign-in-passcode-lead = Pour en enregistrer un, saisissez le code d’accès temporaire qu’un administrateur vous a donné. Sur un serveur, « passquorum user passcode » en crée un également.
sign-in-have-passcode = J’ai un code d’accès temporaire
sign-in-passcode-hint = Uniquement si votre mot de passe ou une méthode sont verrouillés ou désactivés. Ce code est fourni par un administrateur et ne sert qu’une fois.
sign-in-enrol = Enregistrer une nouvelle méthode
sign-in-no-ticket = Votre navigateur n’a envoyé aucun ticket Kerberos. Il lui faut une session ouverte dans le domaine, et il doit faire confiance à ce site. Choisissez un autre moyen ou adressez-vous à un administrateur.
sign-in-ticket-refused = Le ticket Kerberos de votre navigateur a été refusé. Choisissez un autre moyen. Un administrateur en trouvera la cause dans le journal d’audit.

caller-methods-title = Vérifier l’identité de l’appelant par une méthode
caller-methods = Lisez ces choix à l’appelant et retenez celui qu’il peut utiliser maintenant.
caller-method-lead = Le texte ci-dessous s’adresse à l’appelant. Lisez-le-lui et saisissez ce qu’il répond. Un code erroné compte comme si l’utilisateur l’avait saisi.
call-title = Confirmer un appel à l’assistance
call-lead = Ne continuez que si vous avez vous-même appelé l’assistance.
call-number = Numéro de confirmation
call-wrong = Le nom d’utilisateur ou le numéro est incorrect, ou le numéro a expiré. Vérifiez-les ou demandez un nouveau numéro à l’assistance.
call-ended = Cette confirmation n’est plus valable. Recommencez avec un nouveau numéro.
call-allows = Si vous confirmez, { $operator }, de l’assistance, pourra effectuer ces actions sur votre compte :
call-elsewhere = Le numéro a depuis été saisi dans un autre navigateur. Si c’était vous, continuez dans cet autre navigateur.
call-confirm = Confirmer l’appel
call-decline = Je n’ai pas appelé
call-declined = Vous n’avez rien autorisé. Indiquez à l’assistance qui vous a donné ce numéro.
call-wait = Vous avez confirmé l’appel. Gardez cette page ouverte jusqu’à ce que l’assistance ait terminé.
call-passcode = Notez ce code d’accès temporaire. Ne le communiquez à personne, pas même à l’assistance.
call-start = Créer un numéro pour l’appelant
call-offer = Donnez à l’appelant un numéro à saisir sur le site de libre-service.
call-read = Demandez à l’appelant de choisir « { $task } » dans le libre-service et de saisir ce numéro. Cette page passera automatiquement à la suite.
call-in-browser = Avec un numéro, l’appelant choisit un mot de passe ou voit un code d’accès temporaire uniquement dans son propre navigateur.
call-impostor = L’utilisateur a nié avoir appelé l’assistance ({ $at }). L’appelant est peut-être un imposteur.
wait-no-script = Cette page ne s’actualise pas seule. Appuyez sur « { $button } » pour vérifier de nouveau.
call-allow-password = Laisser l’appelant choisir un mot de passe
call-granted-passcode = { $validity }. L’appelant peut maintenant continuer dans son navigateur.
call-granted = L’appelant peut maintenant continuer dans son navigateur.
did-create-number = { $who } a créé un numéro pour l’appelant
did-decline-call = L’utilisateur a nié avoir appelé l’assistance
did-grant-to-caller = { $who } a autorisé l’appelant à continuer dans son navigateur
caller-method-back = Retour à l’utilisateur
caller-method-not-offered = Cette méthode ne permet pas de vérifier l’identité de cet appelant. Recherchez de nouveau l’utilisateur et choisissez une méthode proposée.
verify-nothing-registered = Cet utilisateur n’a rien enregistré qui permette de vérifier l’identité d’un appelant. Vérifiez-la d’une autre manière.
verify-what-now = Si l’appelant connaît son mot de passe, demandez-lui de s’inscrire sur le site libre-service. Sinon, transférez l’appel à un administrateur, qui peut réinitialiser le mot de passe dans le domaine.
another-way-title = Vérifier l’identité de l’appelant autrement
another-way-lead = Suivez les règles de votre organisation, par exemple rappeler un numéro connu ou contrôler un badge. Le journal d’audit consigne ce que vous écrivez, avec votre nom.
approvals = Approbations
approval-tasks = Actions qu’une deuxième personne doit approuver
approval-ask = Demander une approbation
approval-choose = Choisissez au moins une action.
approval-waiting = La demande attend une deuxième personne jusqu’au { $until }.
approval-approvers = Qui peut approuver :
approval-check = Vérifier à nouveau
approval-withdraw = Retirer la demande
approval-withdrawn = La demande d’approbation est retirée.
approval-granted = La demande a été approuvée.
approval-valid = La demande est approuvée. Cela vaut jusqu’au { $until }.
approval-denied = La demande a été refusée.
approval-other = { $operator } a une demande en cours pour cet utilisateur. Une nouvelle demande la remplace.
approval-replaced = { $operator } a remplacé votre demande par la sienne.
approval-replaces = Votre demande a remplacé celle de { $operator }.
approval-not-covered = L’approbation ne couvre pas ou plus cette action. Retirez la demande et faites-en une nouvelle.
approval-no-manager = L’utilisateur n’a aucun responsable pouvant approuver. Un responsable doit posséder une méthode forte depuis sept jours. Transférez l’appel à un administrateur.
approval-barred = Vous ne pouvez pas approuver : l’assistance a récemment modifié votre compte, ou vous avez contesté une modification. Une autre personne doit décider.
approval-weak-method = Vous ne pouvez pas approuver avec cette méthode. Recommencez avec une méthode forte que vous possédez depuis sept jours, ou dites à l’assistance de solliciter quelqu’un d’autre.
approval-denied-before = Une demande antérieure pour cet utilisateur a été refusée ({ $at }).
approval-own = Il s’agit de votre propre demande. Quelqu’un d’autre doit décider.
approval-none = Aucune demande ne vous attend.
approval-not-open = Cette demande n’est plus ouverte. L’assistance peut en faire une nouvelle.
approval-summary = { $operator } demande à effectuer ces actions pour { $user } :
approval-link = Envoyer à { $to } un lien valable à partir du { $from }. Qui reçoit le lien obtient le compte.
approval-remove = Supprimer ces méthodes : { $methods }.
approval-clear = Clore le signalement, de sorte que les méthodes suspendues fonctionnent de nouveau si elles ne sont pas supprimées.
approval-reason = Motif :
approval-warning = N’approuvez que si vous avez vérifié vous-même que cette personne a demandé de l’aide.
approval-review = Examiner la demande
approval-approve = Approuver
approval-deny = Refuser
who-manager = Responsable
did-request-approval = { $who } a demandé une approbation
did-approve = { $who } a approuvé la demande
did-deny = { $who } a refusé la demande
did-use-approval = { $who } a utilisé l’approbation
did-withdraw-request = { $who } a retiré la demande
did-restore-approval = L’action n’a rien changé, son approbation est donc de nouveau valable
another-way-reason = Comment avez-vous vérifié l’identité de l’appelant, et pourquoi de cette manière ?
another-way = J’ai vérifié son identité
ticket-number = Numéro de ticket pour les prochaines actions
reason-length = Écrivez entre { $least } et { $most } caractères.
user-methods = Méthodes
registered-other-methods = Aucune ; inscrit avec d’autres méthodes
lost-method = Supprimer une méthode
lost-method-choose = Choisissez la méthode à supprimer.
lost-method-removed = La méthode est supprimée.
lost-method-last = C’est la dernière méthode. Si rien ne la remplace, l’utilisateur aura besoin d’un code d’accès temporaire pour s’inscrire à nouveau.
lost-method-removed-last = La méthode est supprimée. C’était la dernière. Si rien ne la remplace, l’utilisateur aura besoin d’un code d’accès temporaire pour s’inscrire à nouveau.
lost-method-gone = L’utilisateur n’a plus cette méthode.
lost-method-instead = Si un appareil est perdu, attribuez un code d’accès temporaire. Il permet à l’utilisateur de supprimer la méthode sur le site libre-service. Un administrateur peut aussi la supprimer.
lost-method-verify = Si un appareil est perdu, vérifiez d’abord l’identité de l’appelant. « { $action } » apparaît ensuite sur cette page.
lost-method-manual = Si l’appelant n’a pas d’autre méthode, choisissez « { $way } ».
lost-method-approval = Cochez-y « { $action } » et demandez une approbation.
lost-method-remains = Le code ne supprime pas un appareil perdu. Demandez à l’appelant de saisir le code sur le site libre-service, d’y supprimer tout appareil perdu et d’ajouter une nouvelle méthode.

offline-task = Réinitialisation pour un ordinateur hors réseau
offline-legend = Ce qu’affiche votre ordinateur
offline-computer = Nom de l’ordinateur
offline-challenge = Code de demande
offline-challenge-optional = Laissez ce champ vide pour définir le mot de passe sans code de réponse pour l’ordinateur.
offline-name-invalid = Saisissez le nom de l’ordinateur tel qu’il l’affiche.
offline-challenge-length = Saisissez les 10 lettres et chiffres du code de demande.
offline-challenge-mistyped = Le code de demande contient une faute de frappe. Comparez-le avec l’écran de l’ordinateur.
offline-not-for-you = La réinitialisation hors connexion n’est pas disponible pour votre compte. Votre ordinateur n’acceptera le nouveau mot de passe qu’une fois connecté au réseau de l’entreprise.
offline-account-closed = Le compte est désactivé ou a expiré : aucun ordinateur n’obtient de code de réponse pour ce compte.
offline-not-allowed = Aucun ordinateur de ce nom n’est autorisé à réinitialiser des mots de passe hors connexion. Vérifiez le nom.
offline-not-enrolled = Cet ordinateur n’est pas inscrit à la réinitialisation hors connexion. Il doit d’abord se connecter au réseau de l’entreprise.
offline-other-computer = Ce code de demande ne provient pas de cet ordinateur. Vérifiez le nom de l’ordinateur.
offline-revoked = Un administrateur a révoqué la réinitialisation hors connexion pour cet ordinateur.
offline-unknown-key = Cet ordinateur utilise une clé que ce service ne possède pas : la clé a été retirée, ou le service a été restauré à partir d’une sauvegarde plus ancienne. L’ordinateur doit d’abord se connecter au réseau de l’entreprise.
offline-answered = Ce code de demande a déjà reçu une réponse. Redémarrez l’ordinateur pour en obtenir un nouveau.
offline-restored = Ce service vient d’être restauré à partir d’une sauvegarde et ne répond à aucun code de demande jusqu’au { $until }. Réessayez alors avec un nouveau code de demande.
offline-no-response = Le nouveau mot de passe est défini, mais aucun code de réponse n’a pu être créé pour l’ordinateur. Définissez de nouveau le mot de passe pour en obtenir un.
offline-done-title = Saisissez ce code de réponse sur votre ordinateur
offline-done = Votre nouveau mot de passe est défini. Votre ordinateur demande ce code de réponse, puis ce même nouveau mot de passe.
offline-done-more = Ce code ne sert qu’une fois, pour vous, sur cet ordinateur. Ne redémarrez pas l’ordinateur avant d’avoir saisi le code, et ne communiquez celui-ci à personne.
offline-callers-computer = Si l’ordinateur de l’appelant est hors réseau
offline-callers-computer-hint = Saisissez ce qu’affiche son écran de connexion. Sinon, laissez ces champs vides.
offline-response = Code de réponse pour l’ordinateur
offline-read-aloud = Lisez-le à l’appelant. L’ordinateur demande ce code de réponse, puis le nouveau mot de passe.
spelling-alphabet = Alfa Bravo Charlie Delta Echo Foxtrot Golf Hôtel India Juliette Kilo Lima Mike Novembre Oscar Papa Québec Roméo Sierra Tango Uniforme Victor Whisky Xray Yankee Zoulou

link-title = Premier mot de passe
link-lead = Bienvenue. Vous allez choisir votre mot de passe, puis configurer ce dont vous aurez besoin si vous l’oubliez un jour. Cela prend environ cinq minutes.
link-not-whole = Ce lien n’est pas complet. Rouvrez-le depuis le message, ou copiez-le en entier.
link-not-yet = Ce lien fonctionnera à partir du { $from }. Rouvrez-le à ce moment-là.
objection-title = Ce n’était pas moi
objection-lead = Si vous n’avez ni effectué ni demandé l’action indiquée dans l’e‑mail, verrouillez votre libre-service pendant 24 heures. Cela suspend aussi les méthodes utilisées ou ajoutées et alerte les administrateurs.
objection-paste = Collez le lien de l’e‑mail
objection-confirm = Bloquer la réinitialisation de mon mot de passe
objection-done = Votre libre-service est verrouillé. Contactez l’assistance maintenant : quelqu’un d’autre pourrait encore se connecter à votre compte. Les administrateurs et les opérateurs s’adressent à un administrateur.
objection-void = Ce lien a expiré, ou un signalement a déjà été fait. Contactez l’assistance. Les administrateurs et les opérateurs s’adressent à un administrateur.
objection-locked = Le libre-service est verrouillé après un signalement « Ce n’était pas moi ». Le verrouillage prend fin le { $until }. Les méthodes suspendues le resteront ensuite, contactez donc l’assistance. Les administrateurs et les opérateurs s’adressent à un administrateur.
objection-summary = Signalé le { $at }, au sujet de l’e‑mail du { $notice }. Quelqu’un d’autre peut connaître le mot de passe ou les réponses, et être l’appelant.
objection-password = Quelqu’un d’autre peut peut-être encore se connecter avec le mot de passe actuel.
objection-methods = Ces méthodes sont suspendues, car quelqu’un d’autre les a peut-être utilisées ou ajoutées :
objection-remove-step = Supprimer les méthodes que quelqu’un d’autre peut détenir
objection-remove = Supprimer ces méthodes
objection-passcode = Un code d’accès temporaire approuvé ou attribué avant le signalement fonctionne encore. Faites-le retirer maintenant.
objection-approval = Une demande d’approbation antérieure au signalement est encore valable.
objection-bars = Pendant ce verrouillage, aucun numéro ne permet de vérifier un appelant. Une méthode suspendue ne le permet jamais.
objection-resolved = Signalé le { $at }. Le signalement est clos.
objection-removed = Les méthodes sont supprimées.
objection-outside-methods = Ces méthodes sont suspendues jusqu’à la clôture du signalement. Faites-les d’abord vérifier ou remplacer :
objection-clear-lead = La clôture déverrouille le libre-service et rétablit toutes les méthodes suspendues. Supprimez d’abord celles que quelqu’un d’autre pourrait détenir.
objection-clear = Clore le signalement
objection-cleared = Le signalement est clos. Le libre-service est déverrouillé et aucune méthode n’est suspendue.
objection-none = Cet utilisateur n’a aucun signalement ouvert.
objection-not-clearable = Il n’y a aucun signalement que l’assistance puisse clore. S’il en reste un ouvert, adressez-vous à un administrateur.
objection-staff = Seul un administrateur peut supprimer les méthodes de ce compte ou clore son signalement.
objection-only-alerted = Votre signalement est enregistré. Il n’entraîne aucun nouveau verrouillage, car cet e‑mail concerne une récupération approuvée après un signalement antérieur. Contactez l’assistance maintenant. Les administrateurs et les opérateurs s’adressent à un administrateur.
method-suspended = Cette méthode est suspendue en raison d’un signalement « Ce n’était pas moi ». Utilisez-en une autre ou contactez l’assistance ; le personnel d’administration ou d’assistance s’adresse à un administrateur.
credential-suspended = Méthode suspendue. { $usage }
credential-void = Ne fonctionne plus, car l’adresse de ce site a changé. { $usage }
verdict-suspended = Ne peut pas réinitialiser : des méthodes sont suspendues après le signalement « Ce n’était pas moi ».
did-object = Signalement « Ce n’était pas moi »
did-clear-objection = { $who } a clos le signalement
link-void = Ce lien ne fonctionne plus : il a été utilisé, a expiré ou a été retiré. Si vous n’avez pas encore choisi de mot de passe, contactez l’assistance.
link-message = Choisissez votre mot de passe pour { $organisation } dès le { $from } sur { $link }
link-send = Envoyer le lien
link-send-lead = Ce compte est nouveau. Avec un lien, l’utilisateur choisit un mot de passe et s’inscrit. Quiconque reçoit le lien obtient le compte : utilisez donc une adresse issue du dossier du personnel.
link-to-email = Adresse e‑mail personnelle
link-to-any = Adresse e‑mail ou numéro de téléphone personnels
link-from = Premier jour (vide pour aujourd’hui)
link-sent = Le lien est en cours d’envoi à { $to }. Il ne sert qu’une fois, du { $from } au { $until }.
fact-link = Lien pour un premier mot de passe
link-valid = Envoyé, valable du { $from } au { $until }
link-withdraw = Retirer le lien
link-withdrawn = Le lien est retiré.
link-not-an-email = Saisissez une adresse e‑mail, par exemple name@example.com.
link-not-a-number = Saisissez une adresse e‑mail, ou un numéro de téléphone, avec l’indicatif du pays, que le fournisseur est autorisé à contacter.
link-not-a-date = Saisissez une date au format année-mois-jour, par exemple 2027-03-01.
link-no-mail-server = Aucun serveur de messagerie n’est configuré. Demandez à un administrateur d’en ajouter un.
link-too-many = Ce compte a reçu trop de liens. Réessayez après { $until }.
link-notice-task = Envoyer un lien pour un premier mot de passe
link-too-late = Le compte n’est considéré comme nouveau que jusqu’au { $until }. Choisissez un jour antérieur.
link-not-in-policy = Aucune stratégie prévoyant des liens pour un premier mot de passe ne s’applique à cet utilisateur. Un administrateur peut les activer.
link-not-for-privileged = Le personnel d’administration ou d’assistance, les comptes d’accès et les comptes protégés par le domaine ne reçoivent pas de lien. Un administrateur définit leur mot de passe.
link-needs-active-directory = Les liens pour un premier mot de passe ne fonctionnent qu’avec Active Directory.
link-has-logged-on = Ce compte s’est déjà connecté, ou le compte d’accès n’est pas autorisé à lire cette information. Il ne reçoit pas de lien ; utilisez un code d’accès temporaire.
link-account-too-old = Ce compte est plus ancien que la stratégie ne le permet pour un lien, ou son ancienneté est inconnue. Utilisez un code d’accès temporaire.
link-had-methods = Cet utilisateur a déjà eu une méthode et ne reçoit donc pas de lien. Il a besoin d’un code d’accès temporaire.
link-has-methods = Cet utilisateur est déjà inscrit et ne reçoit donc pas de lien. Il peut réinitialiser son mot de passe lui-même.
did-send-link = { $who } a envoyé un lien pour un premier mot de passe
did-use-link = { $who } a utilisé le lien pour un premier mot de passe

contact-name = Contact au dossier
contact-from = { $contact }, à partir du { $from }
contact-serves-later = À partir du { $at }, vous pourrez aussi vous inscrire d’ici.
method-contact = Envoyer un code au contact personnel que mon organisation a dans mon dossier
contact-code-title = Saisissez le code que nous vous envoyons
contact-sent-to = Nous avons envoyé un code au contact personnel que votre organisation a dans votre dossier :
contact-register-first = Enregistrez une méthode avant de modifier votre mot de passe d’ici
contact-objection-title = Ce contact est incorrect
contact-objection-lead = Si le contact personnel indiqué dans le message n’est pas le vôtre, ou si vous ne vouliez pas le modifier, suspendez-le. Il ne recevra plus de codes pour votre compte et les administrateurs seront alertés. Rien d’autre n’est verrouillé.
contact-objection-confirm = Suspendre le contact
contact-objection-done = Le contact est suspendu. Donnez le bon au service du personnel et demandez à un administrateur de clore votre signalement.
did-object-to-contact = L’utilisateur a contesté le contact figurant à son dossier
contact-message-changed = { $organisation } n’utilise plus ce numéro pour votre compte. Si c’est une erreur, signalez-la sur { $link }
contact-message-invitation = { $organisation } vous invite à vous inscrire pour pouvoir réinitialiser vous-même votre mot de passe sur { $link }

vouch-title = Obtenir un code d’accès temporaire pour un collègue
vouch-own-name = Pour les responsables et leurs suppléants. Saisissez d’abord votre propre nom d’utilisateur.
vouch-lead = Ce code permet à votre collègue de définir un nouveau mot de passe : ne le donnez à personne d’autre. Votre collègue recevra un e‑mail avec votre nom.
vouch-report = Qui a besoin du code ?
vouch-name = Nom complet ou nom d’utilisateur du collègue
vouch-confirm = J’ai moi-même vu cette personne ou je lui ai parlé, et elle a demandé le code
vouch-get = Obtenir le code
vouch-choose = Choisissez ou saisissez une seule personne.
vouch-unconfirmed = Ne demandez un code que pour une personne que vous avez vue ou à qui vous avez parlé vous-même, et confirmez-le ici.
vouch-not-found = Vous ne pouvez obtenir de code pour personne de ce nom. Vérifiez l’orthographe ou utilisez son nom d’utilisateur.
vouch-user-waits = Cette personne a déjà un code ou un lien inutilisé, ou a signalé « Ce n’était pas moi ». Elle doit l’utiliser ou contacter l’assistance.
vouch-nobody = Vous ne pouvez obtenir de code pour personne. Seuls les responsables et leurs suppléants le peuvent, s’ils ne sont ni administrateurs ni opérateurs.
vouch-weak-method = Pour obtenir un code pour un collègue, il vous faut une méthode forte, et vous ne pouvez utiliser que des méthodes que vous possédez depuis sept jours.
vouch-disputed = Vous ne pouvez pas obtenir de code tant que l’assistance n’a pas clos un signalement : un collègue qui en a reçu un de vous a signalé « Ce n’était pas moi ».
vouch-helped = Vous ne pouvez pas obtenir de code pendant environ une semaine après avoir reçu de l’aide pour accéder à votre propre compte, ou après avoir signalé « Ce n’était pas moi ».
vouch-limit = Vous avez obtenu trois codes en une semaine. Vous pourrez obtenir le prochain à partir du { $at }.
vouch-code-for = Ne donnez ce code qu’à { $user }, en personne ou par téléphone. Il est utilisable une fois, du { $from } au { $until }, sous « J’ai un code d’accès temporaire ».
vouch-code-ended = Le code a été utilisé ou n’est plus valable.
vouched-needs-more = Hors du réseau de votre organisation, ce code d’accès temporaire exige une preuve de plus. Si vous n’en avez pas, utilisez-le sur le réseau de votre organisation : il reste valable.
done-vouched = { $voucher } a répondu de vous et a obtenu votre code d’accès temporaire.
