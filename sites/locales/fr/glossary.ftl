password = mot de passe
reset = réinitialiser
change = modifier
# Not: débloqu, déblocage
unlock = déverrouiller
account = compte
# Not: _login_
user-name = nom d’utilisateur
sign-in = se connecter
# Not: écran d’ouverture de session
logon-screen = écran de connexion
domain = domaine
# Not: help desk, support technique
helpdesk = assistance
# Not: self-service
self-service = libre-service
# Not: laissez-passer
passcode = code d’accès temporaire
# As in English
code = code
# Not: courriel, _email, _mail_, _mails_
email = e-mail
# Not: code de secours, codes de secours
recovery-code = code de récupération
# Not: passkey
passkey = clé d’accès
authenticator-app = application d’authentification
# Not: question secrète, questions secrètes
security-question = question de sécurité
method = méthode
register = s’inscrire (utilisateur), enregistrer (méthode)
# Not: politique
policy = stratégie
caller = appelant
identity-provider = fournisseur d’identité
# Not: _défi_, _défis_
challenge = code de demande
response = code de réponse
