# Not: paswoord
password = wachtwoord
# Not: resetten, gereset
reset = opnieuw instellen
change = wijzigen
# Not: deblokk
unlock = ontgrendelen
# As in English
account = account
user-name = gebruikersnaam
# Not: inlog, ingelogd
sign-in = aanmelden
# Not: aanmeldscherm
logon-screen = aanmeldingsscherm
domain = domein
# As in English
# Not: servicedesk
helpdesk = helpdesk
# Not: zelfbediening
self-service = selfservice
# Not: toegangspas, wachtwoordcode
passcode = toegangscode
# As in English
code = code
# Not: _mail, _email
email = e-mail
recovery-code = herstelcode
# Not: passkey, toegangssleutel
passkey = wachtwoordsleutel
authenticator-app = authenticator-app
security-question = beveiligingsvraag
method = methode
register = registreren
# Not: policy
policy = beleid
# Not: oproeper
caller = beller
identity-provider = identiteitsprovider
# Not: uitdaging
challenge = aanvraagcode
response = antwoordcode
