# As in English
# Not: parola d’ordine
password = password
# Not: resett
reset = reimpostare
change = cambiare
unlock = sbloccare
# As in English
account = account
# Not: username
user-name = nome utente
# Not: _login_
sign-in = accedere
logon-screen = schermata di accesso
domain = dominio
# Not: supporto tecnico
helpdesk = help desk
# As in English
self-service = self-service
# Not: lasciapassare
passcode = codice di accesso temporaneo
code = codice
# Not: _email, _mail_
email = e-mail
# Not: codice di recupero, codici di recupero
recovery-code = codice di ripristino
# As in English
passkey = passkey
authenticator-app = app di autenticazione
# Not: domanda segreta, domande segrete
security-question = domanda di sicurezza
method = metodo
register = registrare
# Not: policy
policy = criterio
caller = chiamante
identity-provider = provider di identità
# Not: _sfida_, _sfide_
challenge = codice di richiesta
response = codice di risposta
