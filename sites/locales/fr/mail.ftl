password-reset-subject = Votre mot de passe a été réinitialisé
password-reset =
    Bonjour { $user_name },

    Le mot de passe de votre compte { $account } a été réinitialisé le { $time } au moyen de « { $task } ».

    Si c’était vous, vous n’avez rien à faire. Si ce n’était pas vous, contactez immédiatement l’assistance : quelqu’un d’autre a peut-être réussi la vérification de votre identité.

    { $organisation }
    { $site }

password-changed-subject = Votre mot de passe a été modifié
password-changed =
    Bonjour { $user_name },

    Le mot de passe de votre compte { $account } a été modifié le { $time }.

    Si c’était vous, vous n’avez rien à faire. Si ce n’était pas vous, contactez immédiatement l’assistance : quelqu’un d’autre connaît votre mot de passe.

    { $organisation }
    { $site }

account-unlocked-subject = Votre compte a été déverrouillé
account-unlocked =
    Bonjour { $user_name },

    Votre compte { $account } a été déverrouillé le { $time }. Votre mot de passe n’a pas changé.

    Si ce n’était pas vous, contactez immédiatement l’assistance : quelqu’un d’autre a peut-être réussi la vérification de votre identité.

    { $organisation }
    { $site }

registered-subject = Votre inscription au libre-service est effectuée
registered =
    Bonjour { $user_name },

    Des questions de sécurité ont été enregistrées pour votre compte { $account } le { $time }. Grâce à vos réponses, vous pouvez réinitialiser votre mot de passe et déverrouiller votre compte vous-même.

    Si ce n’était pas vous, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

profile-changed-subject = Vos questions de sécurité ont été modifiées
profile-changed =
    Bonjour { $user_name },

    Les questions de sécurité de votre compte { $account } ont été modifiées le { $time }.

    Si c’était vous, vous n’avez rien à faire. Si ce n’était pas vous, contactez immédiatement l’assistance : quelqu’un d’autre connaît peut-être les réponses, qui permettent de réinitialiser votre mot de passe.

    { $organisation }
    { $site }

task-done-subject = Tâche effectuée : { $task }
task-done =
    Bonjour { $user_name },

    La tâche « { $task } » a été effectuée pour votre compte { $account } le { $time }.

    Si ce n’était pas vous, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

task-failed-subject = Tâche non effectuée : { $task }
task-failed =
    Bonjour { $user_name },

    La tâche « { $task } » n’a pas pu être terminée pour votre compte { $account } le { $time } ({ $reason }).

    Vous pouvez réessayer. En cas de nouvel échec, contactez l’assistance et indiquez-lui le code entre parenthèses. Si ce n’était pas vous, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

lock-lifted-subject = L’assistance a déverrouillé le libre-service pour vous
lock-lifted =
    Bonjour { $user_name },

    Le libre-service avait été verrouillé pour votre compte { $account }. L’assistance l’a déverrouillé le { $time }.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

helpdesk-reset-subject = L’assistance a réinitialisé votre mot de passe
helpdesk-reset =
    Bonjour { $user_name },

    L’assistance a défini un nouveau mot de passe pour votre compte { $account } le { $time }. Votre ancien mot de passe ne fonctionne plus.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance : quelqu’un d’autre a peut-être appelé en votre nom.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = L’assistance a déverrouillé votre compte
helpdesk-unlocked =
    Bonjour { $user_name },

    L’assistance a déverrouillé votre compte { $account } le { $time }. Votre mot de passe n’a pas changé.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

account-not-locked-subject = Votre compte n’était pas verrouillé
account-not-locked =
    Bonjour { $user_name },

    Le déverrouillage de votre compte { $account } a été demandé le { $time }, mais il n’était pas verrouillé. Votre mot de passe n’a pas changé.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

helpdesk-enabled-subject = L’assistance a activé votre compte
helpdesk-enabled =
    Bonjour { $user_name },

    L’assistance a activé votre compte { $account } le { $time }. Votre mot de passe n’a pas changé.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

must-change-password-subject = Vous devez modifier votre mot de passe
must-change-password =
    Bonjour { $user_name },

    Le { $time }, l’assistance vous a demandé de modifier le mot de passe de votre compte { $account }. Vous devrez en choisir un nouveau à votre prochaine connexion.

    Si vous ne savez pas pourquoi, renseignez-vous auprès de l’assistance.

    { $organisation }
    { $site }

must-update-profile-subject = Veuillez choisir de nouvelles questions de sécurité
must-update-profile =
    Bonjour { $user_name },

    Le { $time }, l’assistance vous a demandé de choisir de nouvelles questions de sécurité pour votre compte { $account }. Vous devrez les choisir lors de votre prochaine utilisation de ce site.

    Si vous ne savez pas pourquoi, renseignez-vous auprès de l’assistance.

    { $organisation }
    { $site }

passcode-delivery-subject = Votre code d’accès temporaire
passcode-delivery =
    Bonjour { $user_name },

    L’assistance a attribué un code d’accès temporaire à votre compte { $account } le { $time }. Vous pouvez l’utiliser une seule fois, pour retrouver l’accès à votre compte.

    { $code }

    Il est valable du { $valid_from } au { $expires }. Ne le donnez à personne, pas même à l’assistance.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance : quelqu’un d’autre a peut-être appelé en votre nom.

    { $organisation }
    { $site }

passcode-assigned-subject = L’assistance vous a attribué un code d’accès temporaire
passcode-assigned =
    Bonjour { $user_name },

    L’assistance a attribué un code d’accès temporaire à votre compte { $account } le { $time }. Vous pouvez l’utiliser une seule fois, pour retrouver l’accès à votre compte.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance : quelqu’un d’autre a peut-être appelé en votre nom.

    { $organisation }
    { $site }

staff-passcode-subject = Un administrateur vous a attribué un code d’accès temporaire
staff-passcode =
    Bonjour { $user_name },

    Le code d’accès temporaire de { $account } sert une fois, uniquement à la connexion du personnel, avec votre mot de passe :

    { $site }/helpdesk/
    { $site }/admin/

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance : quelqu’un d’autre a peut-être appelé en votre nom.

    { $organisation }

one-time-code-subject = Votre code pour « { $task } »
one-time-code =
    Bonjour { $user_name },

    Votre code est { $code }.

    Saisissez-le sur la page qui l’a demandé. Il ne peut être utilisé qu’une fois, pendant une courte durée. Ne le communiquez à personne : l’assistance ne vous le demandera jamais.

    Si vous n’avez pas demandé de code, quelqu’un d’autre a essayé d’utiliser votre compte { $account }. Prévenez l’assistance.

    { $organisation }
    { $site }

administrator-done-subject = Libre-service : tâche « { $task } » effectuée pour { $account }
administrator-done =
    La tâche « { $task } » a été effectuée pour { $user_name } ({ $account }) le { $time }.

    { $organisation }
    { $site }

objection-link = Ce n’était pas vous ? Verrouillez votre libre-service avec ce lien. Il est utilisable une fois, pendant sept jours :

report-cleared-subject = Votre signalement a été clos
report-cleared =
    Bonjour { $user_name },

    Le signalement « Ce n’était pas moi » pour votre compte { $account } a été clos le { $time }. Le libre-service est déverrouillé et toutes les méthodes suspendues qui n’ont pas été supprimées sont rétablies.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Signalement « Ce n’était pas moi » pendant une récupération ({ $account })
administrator-recovery-objection =
    Signalement « Ce n’était pas moi »
    { $user_name } ({ $account }), { $time }

    Rien n’a été verrouillé ni suspendu, car l’e-mail concerne un code d’accès temporaire approuvé après un signalement antérieur. Soit quelqu’un d’autre lit la boîte aux lettres, soit le code a été remis à la mauvaise personne. Interrogez l’utilisateur.

    { $organisation }
    { $site }

administrator-objection-subject = Signalement « Ce n’était pas moi » ({ $account })
administrator-objection =
    Signalement « Ce n’était pas moi »
    { $user_name } ({ $account }), { $time }

    Le libre-service est verrouillé pendant 24 heures et les méthodes concernées sont suspendues. Le mot de passe reste valide. Vérifiez le compte maintenant : il figure sur le tableau de bord du site d’administration.

    { $organisation }
    { $site }

administrator-security-subject = Des paramètres de sécurité ont changé chez { $organisation }
administrator-security =
    La modification ci-dessous a été faite le { $time }. Si elle est inattendue, consultez maintenant le journal d’audit sur le site d’administration.

    { $site }

administrator-failed-subject = Libre-service : échec de la tâche « { $task } » pour { $account }
administrator-failed =
    La tâche « { $task } » a échoué pour { $user_name } ({ $account }) le { $time } : { $reason }.

    Pour plus de détails, consultez le journal d’audit sur le site d’administration.

    { $organisation }
    { $site }

test-subject = E-mail de test envoyé par { $organisation }
test =
    Ceci est un test des serveurs de messagerie utilisés par { $organisation }. Il a été envoyé le { $time }.

    Les serveurs fonctionnent. Vous n’avez rien à faire.

    { $site }

registration-invitation-subject = Configurer la récupération du mot de passe
registration-invitation =
    Bonjour { $user_name },

    Avec le libre-service, vous pouvez définir vous-même un nouveau mot de passe pour votre compte { $account } si vous l’avez oublié, et déverrouiller votre compte, à tout moment et sans appeler personne. Inscrivez-vous maintenant. Cela prend quelques minutes :

    { $site }

    { $organisation }

registration-reminder-subject = Rappel : configurer la récupération du mot de passe
registration-reminder =
    Bonjour { $user_name },

    Vous n’avez pas encore défini comment confirmer votre identité pour votre compte { $account }. Sans cela, vous ne pourrez pas définir vous-même un nouveau mot de passe en cas d’oubli. Inscrivez-vous maintenant. Cela prend quelques minutes :

    { $site }

    { $organisation }

registration-passcode-subject = Configurer la récupération du mot de passe
registration-passcode =
    Bonjour { $user_name },

    Pour inscrire votre compte { $account }, il vous faut un code d’accès temporaire. Demandez un code d’accès temporaire à l’assistance ; le personnel d’administration ou d’assistance s’adresse à un administrateur. Saisissez ensuite le code ici :

    { $site }

    { $organisation }

registration-incomplete-subject = Ajoutez une méthode pour réinitialiser votre mot de passe
registration-incomplete =
    Bonjour { $user_name },

    Votre compte { $account } a besoin d’une méthode supplémentaire, sinon vous risquez de ne pas pouvoir réinitialiser un mot de passe oublié. Une réinitialisation de chez vous peut exiger plus de méthodes qu’au travail. En ajouter une prend quelques minutes :

    { $site }

    { $organisation }

registration-codes-void-subject = Vos codes de récupération ne fonctionnent plus
registration-codes-void =
    Bonjour { $user_name },

    Ce service a été restauré après une panne, et les codes de récupération de votre compte { $account } ne fonctionnent plus. Inscrivez-vous de nouveau avec votre mot de passe, afin de pouvoir le réinitialiser si vous l’oubliez :

    { $site }

    { $organisation }

registration-deadline = Inscrivez-vous avant le { $deadline }. Ensuite, il vous faudra un code d’accès temporaire fourni par l’assistance.
registration-location = Vous ne pouvez vous inscrire avec votre mot de passe que sur le réseau de votre organisation. Ailleurs, il vous faut un code d’accès temporaire fourni par l’assistance.

update-invitation-subject = Veuillez mettre à jour vos questions de sécurité
update-invitation =
    Bonjour { $user_name },

    Votre organisation a modifié ses règles relatives aux questions de sécurité. Les questions de votre compte { $account } ne les respectent plus.

    Veuillez en choisir de nouvelles afin de pouvoir continuer à réinitialiser vous-même un mot de passe oublié. Ouvrez cette adresse et modifiez vos questions :

    { $site }

    { $organisation }

update-reminder-subject = Rappel : vos questions de sécurité ne sont plus à jour
update-reminder =
    Bonjour { $user_name },

    Les questions de sécurité de votre compte { $account } ne respectent toujours pas les règles de votre organisation.

    Veuillez en choisir de nouvelles. Ouvrez cette adresse et modifiez vos questions :

    { $site }

    { $organisation }

password-expiry-subject = Votre mot de passe expire bientôt
password-expiry =
    Bonjour { $user_name },

    Le mot de passe de votre compte { $account } expire le { $expires }. Ensuite, vous ne pourrez plus vous connecter avec ce mot de passe tant que vous ne l’aurez pas modifié.

    Modifiez-le avant cette date, sur votre ordinateur ou ici :

    { $site }

    { $organisation }

address-code-subject = Votre code pour « { $task } »
address-code =
    Bonjour,

    Votre code est { $code }.

    Saisissez-le sur la page qui l’a demandé pour enregistrer cette adresse. Il ne peut être utilisé qu’une fois, pendant une courte durée. Ne le communiquez à personne.

    Si vous n’avez pas demandé de code, quelqu’un a saisi votre adresse par erreur. Vous n’avez rien à faire.

    { $organisation }
    { $site }

private-address-changed-subject = Votre adresse e-mail personnelle a été modifiée
private-address-changed =
    Bonjour { $user_name },

    L’adresse e-mail personnelle de votre compte { $account } a été enregistrée, modifiée ou supprimée le { $time }.

    Si c’était vous, vous n’avez rien à faire. Si ce n’était pas vous, contactez immédiatement l’assistance : toute personne pouvant lire les e-mails reçus à cette adresse pourrait réinitialiser votre mot de passe.

    { $organisation }
    { $site }

method-added-subject = Une méthode a été ajoutée à votre compte
method-added =
    Bonjour { $user_name },

    Une méthode de vérification a été ajoutée à votre compte { $account } le { $time } :

    { $method }

    Si c’était vous, vous n’avez rien à faire. Si ce n’était pas vous, contactez immédiatement l’assistance : la personne qui l’a ajoutée pourrait réinitialiser votre mot de passe.

    { $organisation }
    { $site }

first-password-subject = Choisissez votre mot de passe pour { $organisation }
first-password =
    Bonjour { $user_name },

    Votre compte chez { $organisation } est prêt. Votre nom d’utilisateur est { $account }.

    Ouvrez ce lien pour choisir votre mot de passe :

    { $link }

    Il ne sert qu’une fois, du { $valid_from } au { $expires }. Ne le transférez pas : quiconque le possède peut prendre le contrôle de votre compte.

    Si vous n’attendiez pas cet e-mail, supprimez-le.

    { $organisation }

approval-request-subject = L’assistance demande votre approbation
approval-request =
    L’assistance a besoin de votre approbation pour aider { $user_name } ({ $account }). Confirmez votre identité ici et décidez avant le { $expires } :

    { $link }

    N’approuvez que si vous avez vérifié vous-même que cette personne a demandé de l’aide.

    { $organisation }

method-removed-subject = Une méthode a été supprimée de votre compte
method-removed =
    Bonjour { $user_name },

    Une méthode de vérification a été supprimée de votre compte { $account } le { $time } :

    { $method }

    Si vous l’avez fait ou demandé, vous n’avez rien à faire. Sinon, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

task-unknown-subject = Nous ne connaissons pas le résultat : { $task }
task-unknown =
    Bonjour { $user_name },

    Nous ne savons pas si la tâche « { $task } » a pris effet pour le compte { $account } le { $time }.

    Vérifiez si l’opération a pris effet avant de réessayer.

    Si ce n’était pas vous, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

administrator-unknown-subject = Nous ne connaissons pas le résultat : { $task } ({ $account })
administrator-unknown =
    Nous ne savons pas si la tâche « { $task } » a pris effet pour le compte { $account } le { $time }.

    Pour plus de détails, consultez le journal d’audit sur le site d’administration.

    { $organisation }
    { $site }

passcode-vouched-subject = Un collègue a obtenu un code d’accès temporaire pour vous
passcode-vouched =
    Bonjour { $user_name },

    { $voucher } a obtenu un code d’accès temporaire pour votre compte { $account } le { $time }. Quiconque le détient peut définir un nouveau mot de passe.

    Si vous ne l’avez pas demandé, contactez immédiatement l’assistance.

    { $organisation }
    { $site }

contact-recorded-subject = Votre contact personnel a été ajouté à votre dossier
contact-recorded =
    Bonjour { $user_name },

    Votre organisation a ajouté ce contact personnel au dossier de votre compte { $account } : { $contact }

    Il remplace tout contact précédent. Vérifiez donc son orthographe. Au bout de sept jours, il pourra recevoir des codes qui vous aident à vous inscrire et à réinitialiser votre mot de passe depuis chez vous. Un tel code ne suffit jamais à lui seul. Si ce contact est le vôtre, vous n’avez rien à faire.

    { $organisation }

contact-removed-subject = Votre contact personnel a été supprimé
contact-removed =
    Bonjour { $user_name },

    Votre organisation a supprimé le contact personnel qui figurait au dossier de votre compte { $account }. Il ne recevra plus de codes. Un autre contact l’a peut-être remplacé.

    { $organisation }

contact-objection-link = C’est une erreur ? Signalez-la avec ce lien, et aucun contact au dossier ne recevra de code pour votre compte. Le lien est valable sept jours :

administrator-contact-objection-subject = Un contact au dossier a été signalé comme incorrect ({ $account })
administrator-contact-objection =
    Un contact au dossier a été signalé comme incorrect
    { $user_name } ({ $account }), { $time }

    Le contact est suspendu et rien d’autre n’est verrouillé. Interrogez l’utilisateur et le service du personnel, vérifiez qui a importé le contact, puis clôturez le signalement sur la page de l’utilisateur du site d’administration.

    { $organisation }
    { $site }
