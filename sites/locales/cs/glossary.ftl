password = heslo
reset = resetovat
change = změnit
# Not: odblok
unlock = odemknout
account = účet
user-name = uživatelské jméno
sign-in = přihlásit se
logon-screen = přihlašovací obrazovka
domain = doména
# As in English
# Not: technická podpora, technickou podporu
helpdesk = helpdesk
self-service = samoobsluha
# Not: propustk, propustc, propustek
passcode = dočasný přístupový kód
code = kód
# Not: _mail, _email, _mejl
email = e-mail
# Not: záložní kód
recovery-code = kód pro obnovení
# Not: passkey
passkey = přístupový klíč
authenticator-app = ověřovací aplikace
# Not: kontrolní otázk
security-question = bezpečnostní otázka
method = metoda
register = zaregistrovat
# Not: politik, politic
policy = zásada
caller = volající
# Not: poskytovatel identity, poskytovatele identity
identity-provider = zprostředkovatel identity
# Not: _výzva_, _výzvu_, _výzvou_, _výzvě_
challenge = kód výzvy
response = kód odpovědi
