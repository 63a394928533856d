password = hasło
reset = resetuj
change = zmień
unlock = odblokuj
account = konto
# Not: _login
user-name = nazwa użytkownika
sign-in = zaloguj się
logon-screen = ekran logowania
domain = domena
# Not: help desk, wsparcie techniczne
helpdesk = pomoc techniczna
self-service = samoobsługa
# Not: przepustk, przepustc, przepustek
passcode = tymczasowy kod dostępu
code = kod
# Not: _mail, _email, _mejl
email = e-mail
# Not: kod zapasowy, kody zapasowe
recovery-code = kod odzyskiwania
# Not: passkey
passkey = klucz dostępu
authenticator-app = aplikacja uwierzytelniająca
# Not: pytanie bezpieczeństwa, pytania bezpieczeństwa, pytanie pomocnicze, pytania pomocnicze
security-question = pytanie zabezpieczające
method = metoda
register = zarejestruj
# Not: polityk, polityc
policy = zasady
# Not: dzwoniącego, rozmówc
caller = osoba dzwoniąca
identity-provider = dostawca tożsamości
# Not: wyzwani, wyzwań
challenge = kod żądania
response = kod odpowiedzi
