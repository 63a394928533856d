# Not: passord
password = lösenord
reset = återställa
change = ändra
unlock = låsa upp
account = konto
user-name = användarnamn
# Not: logga på
sign-in = logga in
logon-screen = inloggningsskärm
domain = domän
# Not: servicedesk
helpdesk = support
# Not: självservice
self-service = självbetjäning
# Not: lösenkod, passerkod
passcode = supportkod
code = kod
# Not: mejl, _mail
email = e-post
# Not: reservkod
recovery-code = återställningskod
# Not: passkey, lösennyck
passkey = nyckel
authenticator-app = autentiseringsapp
security-question = säkerhetsfråga
method = metod
register = registrera
# Not: policy
policy = princip
# Not: den som ringer, inringare
caller = uppringare
identity-provider = identitetsleverantör
# Not: utmaning
challenge = frågekod
response = svarskod
