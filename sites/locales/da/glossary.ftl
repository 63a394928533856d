# Not: kodeord, kendeord
password = adgangskode
# Not: resette
reset = nulstille
change = skifte
unlock = låse op
account = konto
user-name = brugernavn
# Not: logge ind, log ind, logget ind
sign-in = logge på
# Not: loginskærm
logon-screen = logonskærm
domain = domæne
# As in English
# Not: servicedesk
helpdesk = helpdesk
self-service = selvbetjening
# Not: adgangspas, passérseddel
passcode = supportkode
code = kode
# Not: e-mail, e‑mail, _email
email = mail
# Not: gendannelseskode
recovery-code = genoprettelseskode
# Not: passkey
passkey = adgangsnøgle
authenticator-app = godkendelsesapp
security-question = sikkerhedsspørgsmål
method = metode
register = registrere
# Not: policy
policy = politik
# Not: indringer
caller = opkalder
identity-provider = identitetsudbyder
# Not: udfordring
challenge = anmodningskode
response = svarkode
