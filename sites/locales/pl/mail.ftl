password-reset-subject = Twoje hasło zostało zresetowane
password-reset =
    Dzień dobry, { $user_name },

    hasło do Twojego konta { $account } zostało zresetowane dnia { $time } za pomocą zadania „{ $task }”.

    Jeśli to Ty, nie musisz nic robić. Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną: ktoś inny mógł przejść weryfikację Twojej tożsamości.

    { $organisation }
    { $site }

password-changed-subject = Twoje hasło zostało zmienione
password-changed =
    Dzień dobry, { $user_name },

    hasło do Twojego konta { $account } zostało zmienione dnia { $time }.

    Jeśli to Ty, nie musisz nic robić. Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną: ktoś inny zna Twoje hasło.

    { $organisation }
    { $site }

account-unlocked-subject = Twoje konto zostało odblokowane
account-unlocked =
    Dzień dobry, { $user_name },

    Twoje konto { $account } zostało odblokowane dnia { $time }. Hasło się nie zmieniło.

    Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną: ktoś inny mógł przejść weryfikację Twojej tożsamości.

    { $organisation }
    { $site }

registered-subject = Zarejestrowano Cię w samoobsłudze
registered =
    Dzień dobry, { $user_name },

    dnia { $time } zarejestrowano pytania zabezpieczające dla Twojego konta { $account }. Dzięki swoim odpowiedziom możesz samodzielnie zresetować hasło i odblokować konto.

    Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

profile-changed-subject = Twoje pytania zabezpieczające zostały zmienione
profile-changed =
    Dzień dobry, { $user_name },

    pytania zabezpieczające Twojego konta { $account } zostały zmienione dnia { $time }.

    Jeśli to Ty, nie musisz nic robić. Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną: ktoś inny może znać odpowiedzi, które pozwalają zresetować Twoje hasło.

    { $organisation }
    { $site }

task-done-subject = Wykonano: { $task }
task-done =
    Dzień dobry, { $user_name },

    dnia { $time } wykonano zadanie „{ $task }” dla Twojego konta { $account }.

    Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

task-failed-subject = Nie wykonano: { $task }
task-failed =
    Dzień dobry, { $user_name },

    dnia { $time } nie udało się ukończyć zadania „{ $task }” dla Twojego konta { $account } ({ $reason }).

    Możesz spróbować ponownie. Jeśli znów się nie uda, skontaktuj się z pomocą techniczną i podaj kod z nawiasu. Jeśli to nie była Twoja próba, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

lock-lifted-subject = Pomoc techniczna odblokowała Ci samoobsługę
lock-lifted =
    Dzień dobry, { $user_name },

    samoobsługa dla Twojego konta { $account } była zablokowana. Pomoc techniczna odblokowała ją dnia { $time }.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

helpdesk-reset-subject = Pomoc techniczna zresetowała Twoje hasło
helpdesk-reset =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna ustawiła nowe hasło do Twojego konta { $account }. Stare hasło już nie działa.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną: ktoś inny mógł zadzwonić, podając się za Ciebie.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = Pomoc techniczna odblokowała Twoje konto
helpdesk-unlocked =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna odblokowała Twoje konto { $account }. Hasło się nie zmieniło.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

account-not-locked-subject = Twoje konto nie było zablokowane
account-not-locked =
    Dzień dobry, { $user_name },

    dnia { $time } poproszono o odblokowanie Twojego konta { $account }, ale nie było ono zablokowane. Twoje hasło się nie zmieniło.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

helpdesk-enabled-subject = Pomoc techniczna włączyła Twoje konto
helpdesk-enabled =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna włączyła Twoje konto { $account }. Hasło się nie zmieniło.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

must-change-password-subject = Musisz zmienić hasło
must-change-password =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna poprosiła Cię o zmianę hasła do konta { $account }. Przy następnym logowaniu musisz wybrać nowe.

    Jeśli nie wiesz dlaczego, zapytaj pomoc techniczną.

    { $organisation }
    { $site }

must-update-profile-subject = Wybierz nowe pytania zabezpieczające
must-update-profile =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna poprosiła Cię o wybranie nowych pytań zabezpieczających dla konta { $account }. Musisz je wybrać przy następnym użyciu tej witryny.

    Jeśli nie wiesz dlaczego, zapytaj pomoc techniczną.

    { $organisation }
    { $site }

passcode-delivery-subject = Twój tymczasowy kod dostępu
passcode-delivery =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna przydzieliła tymczasowy kod dostępu do Twojego konta { $account }. Możesz go użyć jeden raz, aby odzyskać dostęp do konta.

    { $code }

    Jest ważny od { $valid_from } do { $expires }. Nie podawaj go nikomu, nawet pomocy technicznej.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną: ktoś inny mógł zadzwonić, podając się za Ciebie.

    { $organisation }
    { $site }

passcode-assigned-subject = Pomoc techniczna przydzieliła Ci tymczasowy kod dostępu
passcode-assigned =
    Dzień dobry, { $user_name },

    dnia { $time } pomoc techniczna przydzieliła tymczasowy kod dostępu do Twojego konta { $account }. Możesz go użyć jeden raz, aby odzyskać dostęp do konta.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną: ktoś inny mógł zadzwonić, podając się za Ciebie.

    { $organisation }
    { $site }

staff-passcode-subject = Administrator przydzielił Ci tymczasowy kod dostępu
staff-passcode =
    Dzień dobry, { $user_name },

    Tymczasowy kod dostępu dla { $account } działa raz i tylko przy logowaniu personelu, razem z hasłem:

    { $site }/helpdesk/
    { $site }/admin/

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną: ktoś inny mógł zadzwonić, podając się za Ciebie.

    { $organisation }

one-time-code-subject = Twój kod do zadania „{ $task }”
one-time-code =
    Dzień dobry, { $user_name },

    Twój kod to { $code }.

    Wpisz go na stronie, która o niego poprosiła. Można go użyć jeden raz, przez krótki czas. Nikomu go nie podawaj: pomoc techniczna nigdy o niego nie poprosi.

    Jeśli prośba o kod nie pochodziła od Ciebie, ktoś inny próbował użyć Twojego konta { $account }. Powiadom pomoc techniczną.

    { $organisation }
    { $site }

administrator-done-subject = Samoobsługa: { $task }, wykonano dla konta { $account }
administrator-done =
    Dnia { $time } wykonano zadanie „{ $task }” dla użytkownika { $user_name } ({ $account }).

    { $organisation }
    { $site }

objection-link = To nie Ty? Zablokuj samoobsługę za pomocą tego linku. Działa raz i jest ważny siedem dni:

report-cleared-subject = Twoje zgłoszenie zostało zamknięte
report-cleared =
    Dzień dobry, { $user_name },

    zgłoszenie „To nie ja” dla Twojego konta { $account } zamknięto dnia { $time }. Samoobsługa jest odblokowana, a wszystkie zawieszone metody, których nie usunięto, znów działają.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Zgłoszenie „To nie ja” podczas odzyskiwania dostępu ({ $account })
administrator-recovery-objection =
    Zgłoszenie „To nie ja”
    { $user_name } ({ $account }), { $time }

    Niczego nie zablokowano ani nie zawieszono, ponieważ e-mail dotyczy tymczasowego kodu dostępu zatwierdzonego po wcześniejszym zgłoszeniu. Albo ktoś inny czyta pocztę, albo kod trafił do niewłaściwej osoby. Zapytaj użytkownika.

    { $organisation }
    { $site }

administrator-objection-subject = Zgłoszenie „To nie ja” ({ $account })
administrator-objection =
    Zgłoszenie „To nie ja”
    { $user_name } ({ $account }), { $time }

    Samoobsługa jest zablokowana na 24 godziny, a powiązane metody są zawieszone. Hasło nadal działa. Sprawdź teraz konto: widnieje na pulpicie witryny administracyjnej.

    { $organisation }
    { $site }

administrator-security-subject = Zmieniono ustawienia zabezpieczeń w organizacji { $organisation }
administrator-security =
    Poniższą zmianę wprowadzono { $time }. Jeśli jest nieoczekiwana, sprawdź teraz dziennik inspekcji w witrynie administracyjnej.

    { $site }

administrator-failed-subject = Samoobsługa: { $task }, niepowodzenie dla konta { $account }
administrator-failed =
    Zadanie „{ $task }” dla użytkownika { $user_name } ({ $account }) nie powiodło się dnia { $time }: { $reason }.

    Szczegóły znajdziesz w dzienniku inspekcji w witrynie administracyjnej.

    { $organisation }
    { $site }

test-subject = Testowa wiadomość e-mail od organizacji { $organisation }
test =
    To jest test serwerów poczty organizacji { $organisation }. Wysłano go dnia { $time }.

    Serwery działają. Nie musisz nic robić.

    { $site }

registration-invitation-subject = Skonfiguruj odzyskiwanie hasła
registration-invitation =
    Dzień dobry, { $user_name },

    dzięki samoobsłudze możesz samodzielnie ustawić nowe hasło do swojego konta { $account }, gdy go zapomnisz, oraz odblokować konto – w dowolnej chwili i bez dzwonienia. Zarejestruj się teraz. Zajmie to kilka minut:

    { $site }

    { $organisation }

registration-reminder-subject = Przypomnienie: skonfiguruj odzyskiwanie hasła
registration-reminder =
    Dzień dobry, { $user_name },

    nie masz jeszcze skonfigurowanego sposobu weryfikacji tożsamości dla konta { $account }. Bez tego nie możesz samodzielnie ustawić nowego hasła, gdy go zapomnisz. Zarejestruj się teraz. Zajmie to kilka minut:

    { $site }

    { $organisation }

registration-passcode-subject = Skonfiguruj odzyskiwanie hasła
registration-passcode =
    Dzień dobry, { $user_name },

    Aby zarejestrować konto { $account }, potrzebny jest tymczasowy kod dostępu. Poproś pomoc techniczną o tymczasowy kod dostępu; administratorzy i operatorzy proszą o niego administratora. Następnie wpisz kod tutaj:

    { $site }

    { $organisation }

registration-incomplete-subject = Dodaj kolejną metodę resetowania hasła
registration-incomplete =
    Dzień dobry, { $user_name },

    Twoje konto { $account } wymaga jeszcze jednej metody. Bez niej zresetowanie zapomnianego hasła może być niemożliwe. Resetowanie z domu może wymagać więcej metod niż w pracy. Dodanie metody zajmie kilka minut:

    { $site }

    { $organisation }

registration-codes-void-subject = Twoje kody odzyskiwania już nie działają
registration-codes-void =
    Dzień dobry, { $user_name },

    Ta usługa została przywrócona po awarii i kody odzyskiwania do Twojego konta { $account } już nie działają. Zarejestruj się ponownie za pomocą hasła, aby móc je zresetować, gdy je zapomnisz:

    { $site }

    { $organisation }

registration-deadline = Zarejestruj się do { $deadline }. Później potrzebny będzie tymczasowy kod dostępu od pomocy technicznej.
registration-location = Za pomocą hasła możesz zarejestrować się tylko w sieci swojej organizacji. Poza nią potrzebny jest tymczasowy kod dostępu od pomocy technicznej.

update-invitation-subject = Zaktualizuj pytania zabezpieczające
update-invitation =
    Dzień dobry, { $user_name },

    Twoja organizacja zmieniła reguły dotyczące pytań zabezpieczających. Pytania Twojego konta { $account } już ich nie spełniają.

    Wybierz nowe, aby nadal móc samodzielnie zresetować zapomniane hasło. Otwórz ten adres i zmień pytania:

    { $site }

    { $organisation }

update-reminder-subject = Przypomnienie: Twoje pytania zabezpieczające są nieaktualne
update-reminder =
    Dzień dobry, { $user_name },

    pytania zabezpieczające Twojego konta { $account } nadal nie spełniają reguł Twojej organizacji.

    Wybierz nowe. Otwórz ten adres i zmień pytania:

    { $site }

    { $organisation }

password-expiry-subject = Twoje hasło wkrótce wygaśnie
password-expiry =
    Dzień dobry, { $user_name },

    hasło do Twojego konta { $account } wygaśnie dnia { $expires }. Potem nie zalogujesz się za jego pomocą, dopóki go nie zmienisz.

    Zmień je wcześniej na swoim komputerze lub tutaj:

    { $site }

    { $organisation }

address-code-subject = Twój kod do zadania „{ $task }”
address-code =
    Dzień dobry,

    Twój kod to { $code }.

    Wpisz go na stronie, która o niego poprosiła, aby zarejestrować ten adres. Można go użyć jeden raz, przez krótki czas. Nikomu go nie podawaj.

    Jeśli prośba o kod nie pochodziła od Ciebie, ktoś omyłkowo wpisał Twój adres. Nie musisz nic robić.

    { $organisation }
    { $site }

private-address-changed-subject = Twój prywatny adres e-mail został zmieniony
private-address-changed =
    Dzień dobry, { $user_name },

    prywatny adres e-mail Twojego konta { $account } został zarejestrowany, zmieniony lub usunięty dnia { $time }.

    Jeśli to Ty, nie musisz nic robić. Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną: każdy, kto ma dostęp do poczty pod tym adresem, może być w stanie zresetować Twoje hasło.

    { $organisation }
    { $site }

method-added-subject = Do Twojego konta dodano metodę
method-added =
    Dzień dobry, { $user_name },

    dnia { $time } do Twojego konta { $account } dodano metodę weryfikacji:

    { $method }

    Jeśli to Ty, nie musisz nic robić. Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną: osoba, która ją dodała, może być w stanie zresetować Twoje hasło.

    { $organisation }
    { $site }

first-password-subject = { $organisation }: wybierz swoje hasło
first-password =
    Dzień dobry, { $user_name },

    Twoje konto w organizacji { $organisation } jest gotowe. Twoja nazwa użytkownika to { $account }.

    Otwórz ten link, aby wybrać hasło:

    { $link }

    Link działa jeden raz, od { $valid_from } do { $expires }. Nie przesyłaj go dalej: każdy, kto go ma, może przejąć Twoje konto.

    Jeśli nie spodziewasz się tej wiadomości, usuń ją.

    { $organisation }

approval-request-subject = Pomoc techniczna prosi o zatwierdzenie
approval-request =
    Pomoc techniczna potrzebuje Twojego zatwierdzenia, aby pomóc użytkownikowi { $user_name } ({ $account }). Potwierdź tutaj swoją tożsamość i zdecyduj do { $expires }:

    { $link }

    Zatwierdź tylko po samodzielnym sprawdzeniu, że ta osoba prosiła o pomoc.

    { $organisation }

method-removed-subject = Z Twojego konta usunięto metodę
method-removed =
    Dzień dobry, { $user_name },

    dnia { $time } z Twojego konta { $account } usunięto metodę weryfikacji:

    { $method }

    Jeśli to Twoje działanie lub stało się to na Twoją prośbę, nie musisz nic robić. W przeciwnym razie natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

task-unknown-subject = Nie znamy wyniku: { $task }
task-unknown =
    Dzień dobry, { $user_name },

    Nie wiemy, czy zadanie „{ $task }” zostało wykonane dla konta { $account } w dniu { $time }.

    Zanim spróbujesz ponownie, sprawdź, czy zmiana została wprowadzona.

    Jeśli to nie Ty, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

administrator-unknown-subject = Nie znamy wyniku: { $task } ({ $account })
administrator-unknown =
    Nie wiemy, czy zadanie „{ $task }” zostało wykonane dla konta { $account } w dniu { $time }.

    Szczegóły znajdziesz w dzienniku inspekcji w witrynie administracyjnej.

    { $organisation }
    { $site }

passcode-vouched-subject = Współpracownik uzyskał dla Ciebie tymczasowy kod dostępu
passcode-vouched =
    Dzień dobry, { $user_name },

    dnia { $time } współpracownik ({ $voucher }) uzyskał tymczasowy kod dostępu do Twojego konta { $account }. Kto go ma, może ustawić nowe hasło.

    Jeśli nie stało się to na Twoją prośbę, natychmiast skontaktuj się z pomocą techniczną.

    { $organisation }
    { $site }

contact-recorded-subject = Zapisano Twój prywatny kontakt
contact-recorded =
    Dzień dobry, { $user_name },

    Twoja organizacja zapisała ten prywatny kontakt dla Twojego konta { $account }: { $contact }

    Zastępuje on ewentualny wcześniejszy kontakt, dlatego sprawdź jego pisownię. Po siedmiu dniach będzie mógł otrzymywać kody, które pomogą Ci się zarejestrować i zresetować hasło z domu. Sam taki kod nigdy nie wystarcza. Jeśli to Twój kontakt, nie musisz nic robić.

    { $organisation }

contact-removed-subject = Usunięto Twój prywatny kontakt
contact-removed =
    Dzień dobry, { $user_name },

    Twoja organizacja usunęła prywatny kontakt zapisany dla Twojego konta { $account }. Nie będzie on już otrzymywać kodów. Mógł go zastąpić inny kontakt.

    { $organisation }

contact-objection-link = To błąd? Zgłoś go za pomocą tego linku, a żaden zapisany kontakt nie otrzyma kodu do Twojego konta. Link jest ważny siedem dni:

administrator-contact-objection-subject = Zapisany kontakt zgłoszono jako błędny ({ $account })
administrator-contact-objection =
    Zapisany kontakt zgłoszono jako błędny
    { $user_name } ({ $account }), { $time }

    Kontakt jest zawieszony, nic innego nie jest zablokowane. Zapytaj użytkownika i dział kadr, sprawdź, kto zaimportował kontakt, a następnie zamknij zgłoszenie na stronie użytkownika w witrynie administracyjnej.

    { $organisation }
    { $site }
