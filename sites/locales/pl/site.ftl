language-name = Polski
date-time = DD.MM.YYYY hh:mm
date-months = sty lut mar kwi maj cze lip sie wrz paź lis gru

skip = Przejdź do treści
language = Język
site-self-service = Samoobsługa
site-helpdesk = Pomoc techniczna
signed-in-as = Zalogowano jako { $name }
served-by = Obsługuje serwer { $node }
help = Pomoc
call-helpdesk = Pomoc techniczna: { $phone }
show = Pokaż
hide = Ukryj
copy = Kopiuj
copied = Skopiowano
download = Pobierz
print = Drukuj
continue = Kontynuuj
cancel = Anuluj
save = Zapisz
to-start = Przejdź do strony głównej
try-again = Spróbuj ponownie
please-check = Wystąpił problem
code = Kod
request = Żądanie

home-title = Co chcesz zrobić?
home-lead = -
maintenance-notice = -
home-reset = Nie pamiętam hasła
home-change = Zmień hasło
home-methods = Skonfiguruj odzyskiwanie hasła
home-others = Inne opcje
home-nothing = Żadne zadania nie są jeszcze dostępne. Administrator musi najpierw skonfigurować tę usługę.
your-user-name = Twoja nazwa użytkownika
your-user-name-hint = Nazwa, której używasz do logowania, albo Twój adres e‑mail.
same-name-hint = Jeśli taka sama nazwa użytkownika istnieje w innej domenie, Twoja zadziała tylko z domeną na początku.
your-domain = Twoja domena
search-instead = Znajdź mnie po nazwisku
search-title = Znajdź siebie
search-lead = Wprowadź swoje imię i nazwisko lub pełny adres e‑mail.
search-name = Imię i nazwisko lub adres e‑mail
search = Szukaj
search-again = Szukaj ponownie
search-choose = Która z tych osób to Ty?
search-nobody = Nie znaleźliśmy pasującego użytkownika. Spróbuj innej pisowni lub zapytaj pomoc techniczną o swoją nazwę użytkownika.

steps = Kroki tego zadania
part-who = Kim jesteś
part-password = Hasło
part-questions = Pytania
part-passcode = Kod tymczasowy
part-new-password = Nowe hasło
part-unlock = Odblokowanie
part-enable = Włączenie
part-agreement = Zgoda
part-captcha = Kontrola
part-methods = Weryfikacja
part-mail-code = Kod
part-notifications = Powiadomienia
part-private-address = Adres prywatny
part-custom = Dane
details = Dane
part-done = Gotowe

for-user = Użytkownik:
not-you = To nie Ty?
questions-title = Odpowiedz na pytania zabezpieczające
answers-hint = Wielkość liter w odpowiedziach nie ma znaczenia, a dodatkowe spacje są ignorowane.
password-title = Wprowadź hasło
password-lead = Hasło, którego obecnie używasz do logowania.
profile-title = Wybierz pytania zabezpieczające
profile-lead = Jeśli kiedyś zapomnisz hasła, te odpowiedzi potwierdzą Twoją tożsamość. Wybierz odpowiedzi, które zapamiętasz i których inni nie zdołają ustalić.
choose-a-question = Wybierz pytanie
please-choose = Wybierz
own-question = Napisz własne pytanie
your-answer = Twoja odpowiedź
answer-length = { $count ->
    [one] Każda odpowiedź musi mieć co najmniej { $count } znak.
    [few] Każda odpowiedź musi mieć co najmniej { $count } znaki.
   *[many] Każda odpowiedź musi mieć co najmniej { $count } znaków.
}
answer-is-kept = Pomoc techniczna może zobaczyć tę odpowiedź, aby zweryfikować Twoją tożsamość, gdy zadzwonisz.
new-password-title = Wybierz nowe hasło
set-new-password = Ustaw nowe hasło
unlock-title = Odblokuj swoje konto
unlock-lead = Teraz odblokujemy Twoje konto. Hasło się nie zmieni.
unlock-my-account = Odblokuj konto
enable-title = Włącz swoje konto
enable-lead = Teraz włączymy Twoje konto. Hasło się nie zmieni.
enable-my-account = Włącz konto
passcode = Tymczasowy kod dostępu
passcode-title = Wprowadź tymczasowy kod dostępu
passcode-lead = Działa on jeden raz. Wielkość liter, spacje i łączniki nie mają znaczenia.
agreement-title = Przeczytaj i zaakceptuj
accept = Potwierdzam przeczytanie i akceptuję
captcha-title = Krótka kontrola
captcha-lead = Ta kontrola blokuje zautomatyzowane próby. Nie korzysta z obrazów, dźwięków ani usług innych firm.
captcha-works = Przeglądarka przeprowadza kontrolę. Potrwa to kilka sekund.
captcha-done = Przeglądarka zakończyła kontrolę. Możesz kontynuować.
captcha-sum = Ile to jest { $one } plus { $other }?
captcha-type = Wpisz liczbę.
captcha-pause = { $count ->
    [one] Odpowiedź możesz wysłać { $count } sekundę po otwarciu tej strony.
    [few] Odpowiedź możesz wysłać { $count } sekundy po otwarciu tej strony.
   *[many] Odpowiedź możesz wysłać { $count } sekund po otwarciu tej strony.
}
captcha-instead = Zamiast tego odpowiedz na pytanie
methods-title = Jak chcesz potwierdzić swoją tożsamość?
methods-lead = Wybierz najłatwiejszą dla siebie metodę. Nieudane próby są liczone łącznie dla wszystkich metod.
methods = Metody
method-questions = Odpowiedz na pytania zabezpieczające
method-password = Wpisz bieżące hasło
method-mail-code = Uzyskaj kod e‑mailem
choose-another-way = Wybierz inną metodę
stuck = Potrzebuję pomocy
methods-have-none = Nie mam żadnej z tych metod
stuck-no-method = Jeśli nie masz zarejestrowanej metody lub nie masz już do niej dostępu, zwróć się do pomocy technicznej. Administratorzy i operatorzy kontaktują się z administratorem.
stuck-helpdesk = Dostęp do konta możesz odzyskać, kontaktując się z pomocą techniczną.
mail-code-title = Uzyskaj kod e‑mailem
mail-code-to = Wyślemy kod na
mail-at-hand = Upewnij się, że masz teraz dostęp do swojej poczty e‑mail.
mail-code-sent-title = Wprowadź kod z wiadomości e‑mail
mail-code-sent-to = Jeśli mamy Twój adres e‑mail, wysłaliśmy kod na
code-to-private = zarejestrowany przez Ciebie prywatny adres e‑mail
code-to-private-or-other = zarejestrowany przez Ciebie prywatny adres e‑mail, a w razie jego braku na adres służbowy
code-digits = { $count ->
    [one] Kod ma { $count } cyfrę.
    [few] Kod ma { $count } cyfry.
   *[many] Kod ma { $count } cyfr.
}
code-life = { $count ->
    [one] Kod jest ważny przez { $count } minutę, w tej przeglądarce.
    [few] Kod jest ważny przez { $count } minuty, w tej przeglądarce.
   *[many] Kod jest ważny przez { $count } minut, w tej przeglądarce.
}
send-code = Wyślij kod
send-another-code = Wyślij kolejny kod
private-title = Zarejestruj prywatny adres e‑mail
private-lead = Jeśli zapomnisz hasła, możemy wysłać na ten adres kod, aby zweryfikować Twoją tożsamość. Wybierz adres, do którego masz dostęp bez tego hasła.
private-address = Prywatny adres e‑mail
private-present = Twój adres prywatny to
private-keep = Zachowaj ten adres
private-without = Kontynuuj bez adresu
private-remove = Usuń adres
private-other = Użyj innego adresu
private-sent-to = Wysłaliśmy wiadomość e‑mail na adres
notifications-title = Wybierz powiadomienia
notifications-lead = Wysyłamy je na Twój służbowy adres e‑mail.
notifications-when = Powiadom mnie, gdy
notifications-always = Te powiadomienia otrzymujesz zawsze, o ile Twoja organizacja jakieś wysyła:
notification-password = Zmieniono moje hasło
notification-account = Odblokowano lub włączono moje konto
notification-questions = Zmieniono mój profil lub prywatny adres e‑mail
notification-other = Wykonano inne zadanie
notification-failure = Zadanie nie powiodło się
notification-helpdesk = Pomoc techniczna coś dla mnie zrobiła
notification-reminders = Muszę się zarejestrować lub moje hasło wkrótce wygaśnie

label-user-name = Nazwa użytkownika
label-password = Hasło
label-current-password = Bieżące hasło
label-new-password = Nowe hasło
label-new-password-again = Powtórz nowe hasło
label-answer = Odpowiedź { $number }
label-question = Pytanie { $number }
label-sum = Odpowiedź

rule-min = { $count ->
    [one] Co najmniej { $count } znak
    [few] Co najmniej { $count } znaki
   *[many] Co najmniej { $count } znaków
}
rule-max = { $count ->
    [one] Maksymalnie { $count } znak
    [few] Maksymalnie { $count } znaki
   *[many] Maksymalnie { $count } znaków
}
rule-kinds = Co najmniej { $count } z tych grup: wielkie litery, małe litery, cyfry, symbole
rule-names = Nie zawiera Twojego imienia, nazwiska ani nazwy użytkownika
rule-names-of-user = Nie zawiera imienia, nazwiska ani nazwy tego użytkownika
rule-row = { $count ->
    [one] Żaden znak nie występuje dwa razy z rzędu
    [few] Żaden znak nie występuje więcej niż { $count } razy z rzędu
   *[many] Żaden znak nie występuje więcej niż { $count } razy z rzędu
}
rule-often = { $count ->
    [one] Żaden znak nie występuje więcej niż raz
    [few] Żaden znak nie występuje więcej niż { $count } razy
   *[many] Żaden znak nie występuje więcej niż { $count } razy
}
rule-sequence = { $count ->
    [one] Maksymalnie { $count } litera lub cyfra po kolei, np. abc lub 321
    [few] Maksymalnie { $count } litery lub cyfry po kolei, np. abc lub 321
   *[many] Maksymalnie { $count } liter lub cyfr po kolei, np. abc lub 321
}
rule-palindrome = Nie brzmi tak samo czytane wspak
rule-ends = { $count ->
    [one] Maksymalnie { $count } znak z początku powtórzony wspak na końcu
    [few] Maksymalnie { $count } znaki z początku powtórzone wspak na końcu
   *[many] Maksymalnie { $count } znaków z początku powtórzonych wspak na końcu
}
rule-part = { $count ->
    [one] Bez fragmentów dłuższych niż { $count } znak, które czytane wspak brzmią tak samo
    [few] Bez fragmentów dłuższych niż { $count } znaki, które czytane wspak brzmią tak samo
   *[many] Bez fragmentów dłuższych niż { $count } znaków, które czytane wspak brzmią tak samo
}
rule-words = Nie zawiera zabronionego słowa
rule-word = Nie jest zabronionym słowem
rule-properties = Bez danych Twojego konta, takich jak adres e‑mail
rule-properties-of-user = Bez danych konta tego użytkownika, takich jak adres e‑mail
rule-breached = Nie jest znane z wycieku danych
rule-common = Nie jest popularnym hasłem
rule-at-least = { $kind }: co najmniej { $count }
rule-at-most = { $kind }: maksymalnie { $count }
rule-none = { $kind }: niedozwolone
kind-capitals = Wielkie litery
kind-small = Małe litery
kind-letters = Litery
kind-digits = Cyfry
kind-others = Symbole
kind-spaces = Spacje
kind-non-ascii = Litery ze znakami diakrytycznymi i inne znaki, których nie ma na klawiaturze angielskiej
kind-listed = Znaki z zestawu { $list }
kind-different = Różne znaki
rule-keyboard = { $count ->
    [one] Maksymalnie { $count } sąsiedni klawisz w rzędzie, np. asdf
    [few] Maksymalnie { $count } sąsiednie klawisze w rzędzie, np. asdf
   *[many] Maksymalnie { $count } sąsiednich klawiszy w rzędzie, np. asdf
}
rule-similar = { $count ->
    [one] Maksymalnie { $count } kolejny znak z Twojego bieżącego hasła
    [few] Maksymalnie { $count } kolejne znaki z Twojego bieżącego hasła
   *[many] Maksymalnie { $count } kolejnych znaków z Twojego bieżącego hasła
}
rule-history = { $count ->
    [one] Inne niż ostatnie hasło
    [few] Inne niż { $count } ostatnie hasła
   *[many] Inne niż { $count } ostatnich haseł
}
rule-age = { $count ->
    [one] Bieżące hasło ma co najmniej { $count } dzień
    [few] Bieżące hasło ma co najmniej { $count } dni
   *[many] Bieżące hasło ma co najmniej { $count } dni
}
rule-more = Twojego konta mogą dotyczyć też inne reguły. Sprawdzimy je po wysłaniu formularza.
password-rules = Reguły hasła
rule-interval = Między zmianami trzeba odczekać { $span }
rule-same = Oba wpisy są takie same
strength = Siła hasła
strength-is = { $score ->
    [0] Bardzo słabe
    [1] Słabe
    [2] Średnie
    [3] Silne
   *[other] Bardzo silne
}

done-title-questions = Twoje pytania zabezpieczające zostały zapisane
done-title-password = Twoje hasło zostało zmienione
done-title-unlock = Twoje konto zostało odblokowane
done-title-not-locked = Twoje konto nie było zablokowane
done-title-notifications = Twój wybór został zapisany
done-title-custom = Gotowe
done-questions = Od teraz możesz ich użyć, jeśli zapomnisz hasła lub Twoje konto zostanie zablokowane.
done-password = Od teraz używaj nowego hasła. Telefon lub inne urządzenie ze starym hasłem może zablokować Twoje konto. Zaktualizuj na nim hasło.
done-unlock = Możesz znów zalogować się za pomocą bieżącego hasła. Telefon lub inne urządzenie ze starym hasłem może zablokować Twoje konto. Zaktualizuj na nim hasło.
done-not-locked = Spróbuj zalogować się za pomocą swojego hasła. Jeśli Twoje hasło nie jest akceptowane, zresetuj je na stronie głównej.
done-password-unblocked = Ta witryna zablokowała Twoje hasło po błędnych próbach, a teraz znów je przyjmuje.
done-title-barred = Nie możesz się jeszcze zalogować
done-title-unconfirmed = Wynik nie został potwierdzony
unix-password-expired = Komputery z systemem Unix mogą nadal uznawać hasło za wygasłe (shadowLastChange).
result-unconfirmed = Katalog przyjął żądanie, ale nie udało się potwierdzić wyniku.
done-still-locked = Twoje konto jest nadal zablokowane. Skontaktuj się z pomocą techniczną.
done-still-disabled = Twoje konto jest wyłączone. Skontaktuj się z pomocą techniczną.
done-still-expired = Twoje konto wygasło, nie jest jeszcze ważne lub było zbyt długo nieaktywne. Skontaktuj się z pomocą techniczną.
reset-may-unlock = Zresetowanie hasła może usunąć blokadę.
done-must-change = Przy następnym logowaniu musisz zmienić hasło.
done-notifications = Będziesz otrzymywać wybrane wiadomości e‑mail.
done-custom = Wszystkie żądane czynności zostały wykonane.
systems-ahead = Nowe hasło zostanie ustawione także w tych systemach:
systems-title = Inne systemy
system-set = Nowe hasło zostało ustawione.
system-accepted = System przyjął nowe hasło. Zaloguj się w nim, aby je sprawdzić.
system-refused = System odrzucił nowe hasło. Hasło w tym systemie pozostaje bez zmian.
system-unreachable = Nowe hasło nie dotarło do systemu. Hasło w tym systemie pozostaje bez zmian.
system-unknown = System nie odpowiedział. Działa w nim albo nowe, albo stare hasło.
system-no-account = W tym systemie nie znaleziono konta.
system-not-allowed = Hasła tego konta nie można ustawić z tego miejsca. Pozostaje ono bez zmian.
system-temporary = Hasło tymczasowe nie jest ustawiane w tym systemie. Użytkownik może ustawić hasło we wszystkich systemach, zmieniając je w witrynie samoobsługi.
systems-task = Nowe hasło w systemach: { $systems }
systems-retry = Aby spróbować ponownie w systemach, w których się to nie udało, wpisz nowe hasło jeszcze raz.
systems-other-password = Wpisz nowe hasło, które zostało przed chwilą ustawione.
close-to-logon = Zamknij to okno, aby wrócić do ekranu logowania.
close-window = Jeśli z tego komputera korzystają też inne osoby, zamknij to okno.
unknown-outcome = Usługa katalogowa Twojej organizacji nie odpowiedziała na żądanie. Zmiana mogła, ale nie musiała zostać wprowadzona.
unknown-password = Najpierw spróbuj zalogować się za pomocą nowego hasła. Jeśli nie zostanie przyjęte, stare hasło jest nadal ważne: rozpocznij to zadanie ponownie.
unknown-unlock = Spróbuj zalogować się za pomocą swojego hasła. Jeśli konto jest nadal zablokowane, rozpocznij to zadanie ponownie.
unknown-other = Poczekaj dwie minuty, a potem dla pewności rozpocznij to zadanie ponownie.

not-a-passcode = { $most ->
    [one] To nie jest tymczasowy kod dostępu: taki kod ma od { $least } do { $most } litery lub cyfry.
    [few] To nie jest tymczasowy kod dostępu: taki kod ma od { $least } do { $most } liter i cyfr.
   *[many] To nie jest tymczasowy kod dostępu: taki kod ma od { $least } do { $most } liter i cyfr.
}
attempts-left = { $count ->
    [one] { $wrong } Pozostała Ci { $count } próba.
    [few] { $wrong } Pozostały Ci { $count } próby.
   *[many] { $wrong } Pozostało Ci { $count } prób.
}
wrong-answers = Nie udało się zweryfikować Twojej tożsamości na podstawie tych odpowiedzi. Sprawdź też nazwę użytkownika.
wrong-answer = Ta odpowiedź jest nieprawidłowa.
wrong-passcode = Ten tymczasowy kod dostępu jest nieprawidłowy, został już użyty lub wygasł.
check-over = Ta kontrola wygasła. Oto nowa.
check-wrong = To nieprawidłowa odpowiedź. Oto inne pytanie.
check-not-done = Przeglądarka nie zakończyła kontroli i nie wpisano odpowiedzi. Aby kontynuować, odpowiedz na pytanie.
too-early = { $count ->
    [one] Człowiek nie pisze tak szybko. Wyślij odpowiedź ponownie za { $count } sekundę.
    [few] Człowiek nie pisze tak szybko. Wyślij odpowiedź ponownie za { $count } sekundy.
   *[many] Człowiek nie pisze tak szybko. Wyślij odpowiedź ponownie za { $count } sekund.
}
wrong-code = Ten kod jest nieprawidłowy, został już użyty lub wygasł.
wrong-name-or-code = Nazwa użytkownika lub kod są nieprawidłowe albo kod został już użyty lub wygasł.
no-code-sent = Nie wysłano jeszcze żadnego kodu. Najpierw o niego poproś.
too-many-codes = Przed chwilą wysłano kod albo w ciągu ostatniej godziny wysłano ich kilka. O kolejny możesz poprosić za { $span }.
international-domain = Znaki narodowe po znaku @ nie są obsługiwane. Użyj innego adresu.
not-an-address = To nie jest adres e‑mail. Wpisz adres w postaci anna@example.com.
not-a-private-address = Ta domena należy do Twojej organizacji, więc do odczytania poczty możesz potrzebować swojego hasła. Użyj innego adresu.
choose-method = Wybierz jedną z tych opcji.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Użyj od { $least } do { $most } znaku.
    [few] Użyj od { $least } do { $most } znaków.
   *[many] Użyj od { $least } do { $most } znaków.
}
accept-first = Aby kontynuować, zaakceptuj powyższy tekst.
wrong-password = Nazwa użytkownika lub hasło są nieprawidłowe albo na to konto nie można się teraz zalogować. Może być zablokowane.
role-on-helpdesk = Hasło jest prawidłowe, ale nie masz roli w tej witrynie. Masz rolę w witrynie pomocy technicznej: zaloguj się tam, pod adresem /helpdesk/. O rolę w tej witrynie poproś administratora.
role-on-admin = Hasło jest prawidłowe, ale nie masz roli w tej witrynie. Masz rolę w witrynie administracyjnej: zaloguj się tam, pod adresem /admin/. O rolę w tej witrynie poproś administratora.
field-empty = Wypełnij to pole.
field-too-long = Tekst przekracza dozwoloną długość (256 znaków).
field-control = Tekst zawiera znak, który nie jest tu dozwolony.
name-invalid = Wprowadź swoją nazwę użytkownika, np. jnowak, CORP\jnowak lub jnowak@example.com.
search-invalid = Wprowadź co najmniej dwie litery imienia lub nazwiska albo pełny adres e‑mail.
search-too-many = Pasuje zbyt wiele osób. Wpisz większą część imienia i nazwiska.
confirmation-differs = Wpisane nowe hasła nie są zgodne.
same-as-current = Nowe hasło jest takie samo jak bieżące.
domain-refuses-password = Twoja organizacja nie akceptuje tego hasła. Może być za krótkie, za proste lub już używane albo od ostatniej zmiany minęło za mało czasu. Wybierz inne.
password-maybe-used = Twoja organizacja nie akceptuje tego hasła. Mogło być już używane. Wybierz inne.
directory-too-short = Twoja organizacja wymaga dłuższego hasła. Wybierz inne.
directory-too-long = Twoja organizacja wymaga krótszego hasła. Wybierz inne.
directory-name-token = Hasło zawiera fragment imienia, nazwiska, nazwy konta, działu lub adresu e‑mail (liczba kolejnych znaków: { $count }). Wybierz inne.
directory-too-simple = Twoja organizacja nie akceptuje tego hasła, ponieważ jest za proste lub za krótkie. Wybierz inne.
choose-question = Wybierz pytanie z listy.
question-unknown = Tego pytania nie ma już na liście.
question-twice = To pytanie wybrano dwukrotnie.
question-length = Napisz pytanie o długości od { $min } do 300 znaków.
answer-too-short = { $min ->
    [one] Użyj co najmniej { $min } znaku.
    [few] Użyj co najmniej { $min } znaków.
   *[many] Użyj co najmniej { $min } znaków.
}
answer-twice = Tę odpowiedź podano już przy innym pytaniu.
answer-in-question = Pytanie zawiera już tę odpowiedź.
question-unanswered = Odpowiedź na pytanie „{ $question }” jest wymagana.
optional-count = { $wanted ->
    [one] Wybierz { $wanted } pytanie opcjonalne.
    [few] Wybierz { $wanted } pytania opcjonalne.
   *[many] Wybierz { $wanted } pytań opcjonalnych.
}
own-count = { $wanted ->
    [one] Napisz { $wanted } własne pytanie.
    [few] Napisz { $wanted } własne pytania.
   *[many] Napisz { $wanted } własnych pytań.
}
password-too-short = { $min ->
    [one] Użyj co najmniej { $min } znaku.
    [few] Użyj co najmniej { $min } znaków.
   *[many] Użyj co najmniej { $min } znaków.
}
password-too-long = { $max ->
    [one] Użyj maksymalnie { $max } znaku.
    [few] Użyj maksymalnie { $max } znaków.
   *[many] Użyj maksymalnie { $max } znaków.
}
password-kinds = Połącz co najmniej { $kinds } z tych grup: wielkie litery, małe litery, cyfry, symbole. Spacje się nie liczą.
password-holds-name = Nie używaj swojego imienia, nazwiska ani nazwy użytkownika.
password-row = { $most ->
    [one] Nie używaj tego samego znaku dwa razy z rzędu.
    [few] Użyj tego samego znaku maksymalnie { $most } razy z rzędu.
   *[many] Użyj tego samego znaku maksymalnie { $most } razy z rzędu.
}
password-often = { $most ->
    [one] Użyj każdego znaku tylko raz.
    [few] Użyj tego samego znaku maksymalnie { $most } razy.
   *[many] Użyj tego samego znaku maksymalnie { $most } razy.
}
password-sequence = { $most ->
    [one] Użyj maksymalnie { $most } litery lub cyfry po kolei, np. abc lub 321.
    [few] Użyj maksymalnie { $most } liter lub cyfr po kolei, np. abc lub 321.
   *[many] Użyj maksymalnie { $most } liter lub cyfr po kolei, np. abc lub 321.
}
password-palindrome = Wybierz hasło, które czytane wspak nie brzmi tak samo.
password-ends = { $most ->
    [one] Na końcu powtórz wspak maksymalnie { $most } znak z początku.
    [few] Na końcu powtórz wspak maksymalnie { $most } znaki z początku.
   *[many] Na końcu powtórz wspak maksymalnie { $most } znaków z początku.
}
password-part = { $most ->
    [one] Żaden fragment dłuższy niż { $most } znak nie może brzmieć tak samo czytany wspak.
    [few] Żaden fragment dłuższy niż { $most } znaki nie może brzmieć tak samo czytany wspak.
   *[many] Żaden fragment dłuższy niż { $most } znaków nie może brzmieć tak samo czytany wspak.
}
password-word = Wybierz hasło, które nie zawiera zabronionego słowa.
password-properties = Pomiń dane swojego konta, takie jak adres e‑mail.
password-breaks-rule = Hasło nie spełnia tej reguły: { $rule }
password-used-before = To hasło było już używane. Wybierz inne.
password-too-young = Twoje hasło zostało niedawno zmienione, więc nie możesz go jeszcze zmienić. Jeśli może je znać ktoś inny, skontaktuj się z pomocą techniczną.
password-too-young-until = Twoje hasło zostało niedawno zmienione. Możesz je zmienić ponownie od { $at }. Jeśli może je znać ktoś inny, skontaktuj się z pomocą techniczną.
password-breached = To hasło jest znane z wycieku danych, więc inni mogą próbować go użyć. Wybierz inne.
password-common = To hasło jest zbyt popularne, nawet z cyframi lub symbolami na końcu. Spróbuj użyć kilku niepowiązanych słów z wielką literą i cyfrą. Pozostałe reguły nadal obowiązują.

title-no-quorum = Chwilowo niedostępne
title-unknown-outcome = Nie znamy wyniku
title-locked = Tymczasowa blokada
title-ticket-used = Już wykonano
title-not-found = Nie znaleziono strony
title-too-large = Za duży rozmiar
title-bad-input = Niezrozumiałe żądanie
title-unauthenticated = Zaloguj się
title-forbidden = Brak uprawnień
title-csrf = Powtórz ten krok
title-session-expired = Zacznij od nowa
title-stale-revision = W międzyczasie zaszła zmiana
title-other = Coś poszło nie tak
node-holds-no-key = Ten serwer nie otrzymał jeszcze potrzebnych kluczy, więc nie może Cię obsłużyć.
not-this-node = Ten serwer nie może wprowadzić tej zmiany. Niczego nie zmieniono. Użyj jednego z tych serwerów: { $nodes }
name-the-domain = Jedna z usług katalogowych Twojej organizacji jest teraz nieosiągalna. Niczego nie zmieniono. Jeśli Twoje konto jest w innej, wpisz jej domenę przed swoją nazwą, np. CORP\jnowak.
source-is-full = Usługa obsługuje już zbyt wiele żądań z Twojego adresu sieciowego. Spróbuj ponownie za kilka sekund.
task-not-offered = To zadanie nie jest tu dostępne.
task-changed = Administrator zmienił ustawienia tego zadania w trakcie jego wykonywania. Ten krok nie został wykonany.
time-running-out = Ze względów bezpieczeństwa to zadanie zakończy się za około dwie minuty.
time-extend = Potrzebuję więcej czasu
time-left = Pozostałe minuty na tę stronę: { $count }
task-ended = To zadanie zostało zakończone. Anulowano je lub w tej przeglądarce rozpoczęto inne zadanie. Wykonane wcześniej kroki pozostają w mocy.
task-revoked = To zadanie zostało zakończone, ponieważ po jego rozpoczęciu zmieniono Twoje hasło, metody lub konto.
task-account-disabled = Twoje konto jest wyłączone, więc nie można kontynuować tego zadania. Skontaktuj się z pomocą techniczną.
task-left-alone = Przez kilka minut nie było aktywności, więc zadanie zostało zakończone w celu ochrony Twojego konta. Wykonane wcześniej kroki pozostają w mocy.
task-replaced = Na innej karcie lub w innym oknie tej przeglądarki rozpoczęto inne zadanie, a naraz może trwać tylko jedno. Kontynuuj tam. Wykonane wcześniej kroki pozostają w mocy.
task-still-open = W tej przeglądarce jest nadal otwarte zadanie. Rozpoczęcie nowego je zakończy.
task-open-continue = Kontynuuj otwarte zadanie
step-not-done = Nie udało się teraz wykonać tego kroku. Poprzednie kroki pozostają w mocy.
step-not-done-after-password = Twoje hasło zostało zmienione. Nie udało się teraz wykonać tego kroku. Poprzednie kroki pozostają w mocy.
profile-changed = Twoje pytania zabezpieczające zostały w tym samym czasie zmienione w innym miejscu, więc ta zmiana nie została zapisana.
questions-first = Twoje pytania zabezpieczające nie są obecnie ważne, więc nie możesz zarejestrować adresu prywatnego. Najpierw wybierz nowe pytania.
attempt-unsure = Nie udało się potwierdzić, że Twoja próba została zapisana, więc nie została sprawdzona. Może zostać policzona jako jedna próba.
task-standing-changed = Od rozpoczęcia tego zadania zmieniły się grupy lub reguły Twojego konta. Rozpocznij zadanie ponownie.
passcode-only-at-sign-in = Twój tymczasowy kod dostępu działa tylko przy logowaniu administratorów i pomocy technicznej, po podaniu hasła. Został właśnie zużyty. Poproś administratora o nowy.
passcode-not-for-staff = Twoje konto ma specjalne uprawnienia, więc tymczasowy kod dostępu od pomocy technicznej w Twoim przypadku nie działa. Poproś o niego administratora.
password-is-managed = Hasło do tego konta może ustawić tylko administrator lub pomoc techniczna. Niczego nie zmieniono.
smart-card-only = To konto wymaga karty inteligentnej, dlatego nie można tu ustawić dla niego hasła.
ticket-unsure = Nie udało się potwierdzić, że ten krok został zapisany, więc nie został wykonany. Zanim spróbujesz ponownie, poczekaj dwie minuty.
happened-no-quorum = Usługa nie może teraz potwierdzać zmian, ponieważ większość jej serwerów jest nieosiągalna.
happened-no-voter = Usługa jest teraz nieosiągalna.
happened-busy = Z usługi korzysta teraz zbyt wiele osób.
happened-unknown-outcome = Twoje żądanie zostało wysłane, ale nie nadeszła odpowiedź. Nie wiemy, czy zostało wykonane.
happened-locked = Samoobsługa jest tymczasowo zablokowana dla tego użytkownika: było zbyt wiele prób lub zablokował ją administrator.
happened-too-many-requests = Z Twojego adresu sieciowego podjęto zbyt wiele prób.
happened-ticket-used = Ten krok został już wykonany lub trwa inna zmiana dotycząca tego samego użytkownika. Nie wykonano go ponownie.
happened-not-found = Nie ma tu takiej strony.
happened-bad-input = Nie można zrozumieć żądania.
happened-too-large = Wysłano więcej danych, niż przyjmuje ta strona.
happened-unauthenticated = Nie zalogowano się.
happened-forbidden = Nie masz uprawnień do tej czynności.
happened-csrf = Ten formularz wygasł, więc niczego nie wykonano. Być może był otwarty zbyt długo lub przeglądarka blokuje pliki cookie.
happened-session-expired = Twoja sesja wygasła lub zadanie nie zostało rozpoczęte w tej przeglądarce.
happened-directory-unreachable = Usługa katalogowa Twojej organizacji jest teraz nieosiągalna.
happened-directory-read-only = Katalog Twojej organizacji nie przyjmuje teraz zmian.
happened-directory-refused = Usługa katalogowa Twojej organizacji odrzuciła żądanie.
happened-foreign-value = Nie można zapisać Twoich pytań zabezpieczających, ponieważ ich miejsca w usłudze katalogowej używa inny program. Niczego nie zmieniono.
happened-realm-full = Magazyn danych tej usługi jest pełny, więc niczego nie zapisano.
happened-no-breach-list = Nie można teraz sprawdzać nowych haseł, więc nie można żadnego ustawić.
happened-internal = Coś poszło nie tak po naszej stronie.
happened-own-failed = Ten krok, skonfigurowany samodzielnie przez Twoją organizację, nie powiódł się.
remedy-no-quorum = Poczekaj chwilę i spróbuj ponownie. Jeśli problem nie ustąpi lub sprawa jest pilna, zadzwoń do pomocy technicznej i podaj poniższy kod.
remedy-unknown-outcome = Zanim spróbujesz ponownie, sprawdź, czy zmiana została wprowadzona. Jeśli nie masz pewności, skontaktuj się z pomocą techniczną i podaj poniższy kod oraz numer żądania.
remedy-ticket-used = Zacznij od nowa od pierwszej strony.
remedy-not-found = Przejdź do strony głównej i wybierz, co chcesz zrobić.
remedy-bad-input = Wróć, załaduj stronę ponownie i wypełnij formularz.
remedy-too-large = Wróć i wyślij mniej danych: krótszy tekst lub mniejszy plik.
remedy-csrf = Załaduj stronę ponownie i powtórz krok. Pliki cookie muszą być dozwolone dla tej witryny.
remedy-directory-unreachable = Spróbuj ponownie za kilka minut. Jeśli problem nie ustąpi, podaj pomocy technicznej poniższy kod oraz numer żądania.
remedy-directory-refused = Skontaktuj się z pomocą techniczną i podaj poniższy kod oraz numer żądania.
remedy-locked = Poczekaj na koniec blokady lub skontaktuj się z pomocą techniczną.
remedy-too-many-requests = Poczekaj kilka minut.
remedy-session-expired = Zacznij od nowa od pierwszej strony.
remedy-unauthenticated = Zaloguj się.
remedy-forbidden = Poproś administratora o odpowiednią rolę lub zakres.
remedy-staff = Spróbuj ponownie za kilka minut. Jeśli problem nie ustąpi, podaj administratorowi poniższy kod oraz numer żądania.
remedy-staff-permanent = Ponowna próba nie pomoże. Najpierw trzeba zmienić konto lub jego zasady haseł.
remedy-staff-unknown = Zanim spróbujesz ponownie, sprawdź, czy zmiana została wprowadzona.
remedy-staff-locked = Poczekaj na koniec blokady.
remedy-staff-no-profile = Użytkownik musi się najpierw zarejestrować. Jeśli ma tymczasowy kod dostępu, może się zarejestrować za jego pomocą.
lock-ends = Blokada skończy się za { $span } ({ $at }).
method-locked = Ta metoda jest tu zablokowana po zbyt wielu błędnych próbach. Inne metody, np. klucz dostępu lub kod odzyskiwania, mogą nadal działać. { $ends }
password-locked = Hasło jest tu zablokowane po zbyt wielu próbach. Aby to zakończyć, odblokuj konto lub zresetuj hasło. { $ends }
method-off = Ta metoda została wyłączona po zbyt wielu błędnych próbach. Użyj innej metody lub takiej przeglądarki, w której ta metoda była już przez Ciebie używana, albo poproś o tymczasowy kod dostępu.
span-minutes = { $count ->
    [one] { $count } minutę
    [few] { $count } minuty
   *[many] { $count } minut
}
span-hours = { $count ->
    [one] { $count } godzinę
    [few] { $count } godziny
   *[many] { $count } godzin
}
bad-method = Ta strona nie przyjmuje żądań tego rodzaju.
bad-not-a-form = Żądanie nie jest formularzem.
bad-broken-off = Żądanie zostało przerwane.
bad-escape = Formularz ma nieprawidłowy format: znak % bez dwóch cyfr.
bad-utf8 = Formularz zawiera tekst, który nie jest prawidłowo zakodowany w UTF-8.

caller-not-verified = Te odpowiedzi nie potwierdzają tożsamości osoby dzwoniącej. Liczą się tak, jakby wprowadził je użytkownik.
no-password-can-be-made = Nie udało się wygenerować hasła spełniającego reguły dla tego użytkownika. Wprowadź je ręcznie.
sign-in = Zaloguj się
sign-in-lead = Użyj swojego konta z usługi katalogowej. O tym, czy możesz tu pracować, decyduje Twoje członkostwo w grupach.
sign-out = Wyloguj się
find-user = Znajdź użytkownika
find-label = Imię, nazwisko, e‑mail, telefon lub dział
find-hint = Wprowadź część imienia lub nazwiska. Pełna nazwa logowania lub adres e‑mail od razu otwiera stronę użytkownika.
find-invalid = Wpisz co najmniej dwie litery lub cyfry i maksymalnie 100 znaków.
find-nobody = Brak pasujących użytkowników, którym możesz pomóc.
find-count = Liczba znalezionych użytkowników: { $count }
find-more = Pasuje więcej kont. Wpisz więcej danych, np. imię i nazwisko.
find-untold = Jeśli brakuje użytkownika, wpisz więcej danych, np. imię i nazwisko.
find-unfinished = Usługa katalogowa odpowiadała zbyt długo, więc może brakować niektórych użytkowników. Wyszukiwanie według początku imienia lub nazwiska jest szybsze.
find-unreachable = Jedna z domen jest nieosiągalna, więc brakuje jej użytkowników.
find-further = Szukaj też wewnątrz imion, nazwisk, działów i numerów
find-in-directory = Szukaj też nowych użytkowników i tych o zmienionej nazwie (wolniej)
fact-name = Imię i nazwisko
fact-department = Dział
fact-mail = Adres e‑mail
fact-phone = Telefon
fact-mobile = Telefon komórkowy
fact-employee-id = Numer pracownika
fact-writable = użytkownik może to zmienić
fact-maybe-writable = możliwe, że użytkownik może to zmienić
own-address = Link do tej strony
find = Znajdź
not-served = Żaden użytkownik, któremu możesz pomóc, nie ma tej nazwy.
several = Tę nazwę ma więcej niż jeden użytkownik. Użyj postaci DOMENA\nazwa lub głównej nazwy użytkownika (UPN).
not-there = Ten użytkownik nie istnieje lub nie masz uprawnień, aby mu pomóc.
form-not-whole = Formularz jest niekompletny. Znajdź użytkownika ponownie.
new-password-made = Nowe hasło
new-password-once = Jest wyświetlane tylko ten jeden raz. Odczytaj je użytkownikowi, gdy będziesz mieć pewność co do jego tożsamości. Łączniki są częścią hasła.
passcode-made = Tymczasowy kod dostępu
passcode-usage = Można go użyć jeden raz po wybraniu opcji „Mam tymczasowy kod dostępu”. Jest wyświetlany tylko ten jeden raz. Odczytaj go użytkownikowi, gdy będziesz mieć pewność co do jego tożsamości.
caller-verified-until = Osoba dzwoniąca została przez Ciebie zweryfikowana. Weryfikacja jest ważna do { $until }.
caller-verified = Osoba dzwoniąca jest zweryfikowana.
verify-title = Zweryfikuj osobę dzwoniącą
verify-cannot = Zasady „{ $policy }” wymagają, aby pomoc techniczna weryfikowała osoby dzwoniące, ale ten użytkownik nie zarejestrował wystarczających do tego danych. Dopóki tego nie zrobi, nie możesz mu tu pomóc.
verify-locked = Ten użytkownik jest zablokowany. Dopóki blokada się nie skończy, nie możesz żadną metodą zweryfikować osoby dzwoniącej jako tego użytkownika.
verify-lead = Odczytaj osobie dzwoniącej każde pytanie i wpisz to, co powie. Błędna odpowiedź liczy się tak, jakby wpisał ją użytkownik. Wielkość liter i dodatkowe spacje nie mają znaczenia.
verify = Zweryfikuj
verify-see = Zobaczysz pytania z odpowiedziami i porównasz je z tym, co powie osoba dzwoniąca. Ich wyświetlenie przez Ciebie zostanie zapisane w dzienniku inspekcji. Dopóki osoba dzwoniąca nie zostanie zweryfikowana, liczy się to jako próba.
show-answers = Pokaż odpowiedzi
verify-characters = Poproś osobę dzwoniącą o te znaki i wpisz je bez spacji. Nie licz spacji w odpowiedzi. Błędna odpowiedź liczy się tak, jakby wpisał ją użytkownik. Wielkość liter nie ma znaczenia.
verify-one-character = Znak nr { $number } odpowiedzi na pytanie: { $question }
verify-these-characters = Znaki nr { $numbers } i { $last } odpowiedzi na pytanie: { $question }
verify-compare = Zapytaj osobę dzwoniącą. Nie odczytuj żadnej odpowiedzi i nie mów, jak bliska prawidłowej była jej odpowiedź.
caller-knows = Osoba dzwoniąca zna odpowiedzi
caller-does-not = Nie zna odpowiedzi
verify-nothing = Nie ma czego weryfikować. Znajdź użytkownika ponownie.
verify-first = Najpierw zweryfikuj osobę dzwoniącą.
policy-forbids = Zasady tego użytkownika nie zezwalają pomocy technicznej na tę czynność.
protected-not-helped = To jest konto chronione, takie jak konto administratora domeny, więc nie możesz tu tego dla niego zrobić. Zwróć się do administratora.
staff-not-helped = Ten użytkownik należy do grupy administratorów lub operatorów, więc nie możesz tu tego dla niego zrobić.
standing-unknown = W katalogu brakuje jednej z grup administratorów, więc nie wiadomo, kto ma specjalne uprawnienia. Ta czynność nie jest możliwa, dopóki administrator tego nie naprawi.
workflows = Przepływy pracy
workflow-open = Otwórz
workflow-order = Te czynności są wykonywane w podanej kolejności. Przepływ pracy zatrzymuje się na pierwszej czynności, która się nie powiedzie:
workflow-run = Wykonaj wszystkie czynności
workflow-done = Przepływ pracy został ukończony
workflow-stopped = Przepływ pracy został zatrzymany. To, co wykonano wcześniej, pozostaje w mocy.
workflow-nothing = Nie było nic do zrobienia.
workflow-not-begun = Nie rozpoczęto.
workflow-first-unknown = Pierwsze sprawdzenie nie dało odpowiedzi, więc jego wynik jest nieznany. Nie rozpoczęto żadnej czynności.
self-service = Samoobsługa
fact-questions = Pytania zabezpieczające
fact-lock = Blokada samoobsługi
fact-passcode = Tymczasowy kod dostępu
fact-policy = Zasady
fact-policy-group = Przypisane według grupy
fact-policy-ou = Przypisane według jednostki organizacyjnej
fact-logon-name = Nazwa logowania
fact-status = Stan
fact-object = Obiekt
in-directory = W katalogu
locked-for = Zablokowano na { $span }
lock-imposed = Administrator zablokował samoobsługę dla tego użytkownika, być może po naruszeniu zabezpieczeń. Odpowiedzi mogą znać inne osoby. Zanim ją odblokujesz, zapytaj administratorów.
locked-until = do { $at }
locked-since = od { $at }
locked-cause = Jeśli blokada wraca, telefon lub inne urządzenie ma zapewne stare hasło.
not-locked = Brak blokady
locked-in-part = Samoobsługa jest częściowo zablokowana po błędnych próbach
fact-methods-off = Wyłączone
methods-off-remedy = Było zbyt wiele błędnych prób z rzędu. Użycie tymczasowego kodu dostępu ponownie włącza metodę.
off-email-code = Kod e‑mailem
off-radius = Token RADIUS
off-provider = Telefon lub powiadomienie push
identity-provider = Dostawca tożsamości
attempts-count = { $count ->
    [one] Policzono { $count } próbę
    [few] Policzono { $count } próby
   *[many] Policzono { $count } prób
}
passcode-assigned = Przydzielony, ważny do { $until }
lift-lock = Odblokuj samoobsługę
no-lock = Samoobsługa nie była zablokowana dla tego użytkownika.
lock-lifted = Samoobsługa jest odblokowana.
is-staff = Ten użytkownik należy do grupy administratorów lub operatorów, więc nie możesz tu zrobić dla niego nic więcej.
own-account = To Twoje własne konto. Poproś innego operatora lub administratora.
verdict-can = Może zresetować swoje hasło
verdict-can-with = Może zresetować za pomocą { $methods }
list-of = { $list }, { $next }
with-questions = pytań zabezpieczających
with-email-code = kodu z wiadomości e‑mail
with-app = aplikacji uwierzytelniającej
with-passkey = klucza dostępu
with-recovery-code = kodu odzyskiwania
verdict-no-policy = Nie może zresetować: tego użytkownika nie dotyczą żadne zasady
verdict-not-offered = Nie może zresetować: zasady nie przewidują resetowania
verdict-disabled = Nie może zresetować: konto jest wyłączone
verdict-expired = Nie może zresetować: konto wygasło
verdict-password-managed = Nie może zresetować: konto ma ustawienie „Użytkownik nie może zmienić hasła”
verdict-staff = Nie może zresetować: administratorzy, operatorzy i konta chronione nie mogą korzystać z zasad, które mają własnych administratorów
verdict-no-notification = Nie może zresetować: zasady wymagają wiadomości e‑mail o resetowaniu, a nie można jej wysłać
verdict-locked = Nie może zresetować: samoobsługa jest zablokowana
verdict-not-registered = Brak rejestracji w samoobsłudze
verdict-inside-only = { $verdict } (tylko w sieci organizacji)
verdict-registration-ended = Nie może zresetować: termin rejestracji minął i użytkownik potrzebuje tymczasowego kodu dostępu
verdict-not-delegated = Nie może zresetować: ta usługa nie ma uprawnień do konta. Administrator musi sprawdzić delegowanie i dziedziczenie
invitation-sent = Zaproszono { $date }
invitation-held = Zaproszenie jest wstrzymane
invitation-unreachable = Nie udało się wysłać zaproszenia
invitation-none = Nie zaproszono
invitation-deadline = { $invitation }. Termin rejestracji: { $date }
verdict-needs-passcode = Nie może zresetować: metody użytkownika zostały usunięte lub już nie działają
verdict-unreadable = Nie może zresetować: nie można odczytać profilu w katalogu
verdict-methods-blocked = Nie może zresetować w nowej przeglądarce: metody są zablokowane lub wyłączone po błędnych próbach
verdict-others-blocked = { $verdict }. Inne metody są niedostępne po błędnych próbach
verdict-missing = { $verdict }. Brakuje jeszcze { $count } z następujących: { $methods }
verdict-missing-outside = { $verdict }. Spoza niej potrzeba jeszcze { $count } z tych: { $methods }
verdict-combined-outside = { $verdict }. Spoza sieci każda z nich wymaga jeszcze innej metody: { $methods }
verdict-too-few = Nie może zresetować: zarejestrowane metody nie wystarczają dla tych zasad
verdict-work-mailbox = Reset jest możliwy tylko kodem wysłanym na skrzynkę służbową, która bez hasła może być niedostępna
passcode-fits = Dzięki tymczasowemu kodowi dostępu użytkownik może zarejestrować metody i ustawić nowe hasło, nie znając starego.
fact-password-set = Ostatnie ustawienie hasła
fact-password-expired = Hasło wygasło
fact-password-expires = Hasło wygasa
password-never-expires = Nigdy
tasks-not-allowed = Niedostępne dla tego użytkownika
only-in-workflow = Użyj jednego z poniższych przepływów pracy.
enforce-update-ask = Przy następnym resetowaniu użytkownik będzie musiał wybrać nowe pytania. Nie można tego cofnąć.
enforce-update-yes = Tak, wymagaj
lost-method-ask = Nie można tego cofnąć.
lost-method-ends-passcode = Po usunięciu: Tymczasowy kod dostępu użytkownika już nie działa.
lost-method-yes = Tak, usuń
passcode-characters = Długość kodu
passcode-hours = Ważność (w godzinach)
assign-passcode = Przydziel tymczasowy kod dostępu
withdraw-passcode = Unieważnij tymczasowy kod dostępu
passcode-sent = Tymczasowy kod dostępu jest wysyłany na adres { $to }. Jest ważny od { $from } do { $until }.
passcode-delayed = Przydzielony, ważny od { $from } do { $until }
passcode-starts = Ten tymczasowy kod dostępu jest ważny od { $from }.
passcode-not-yet = Ten tymczasowy kod dostępu jest ważny od { $from }. Wpisz go wtedy ponownie.
passcode-no-address = Zgodnie z zasadami tymczasowe kody dostępu są wysyłane e‑mailem, ale ten użytkownik nie ma adresu, którego nie można zmienić samym hasłem. Poproś administratora o taki kod.
passcode-withdrawn = Tymczasowy kod dostępu został unieważniony.
passcode-none = Użytkownik nie ma niewykorzystanego tymczasowego kodu dostępu. W historii widać, czy został użyty.
passcode-ended-too = { $done } Tymczasowy kod dostępu użytkownika już nie działa.
no-passcode-task = Żaden przepływ pracy w zasadach tego użytkownika nie przyjmuje tymczasowego kodu dostępu.
number-between = { $field }: użyj liczby od { $least } do { $most }.
enforce-update = Wymagaj nowych pytań zabezpieczających
update-enforced = Podczas resetowania zapomnianego hasła użytkownik musi wybrać nowe pytania zabezpieczające.
account = Konto
account-fine = Konto jest aktywne
account-locked = Zablokowane przez domenę
account-disabled = Wyłączone
account-expired = Wygasło lub nie jest jeszcze ważne
account-must-change = Wymagana zmiana hasła
account-smart-card = Wymagana karta inteligentna
unlock-account = Odblokuj konto
account-unlocked = Konto zostało odblokowane.
account-was-not-locked = Konto nie było zablokowane. Jeśli użytkownik nie może się zalogować, przyczyna jest inna, np. zapomniane hasło.
account-limit-computers = To konto działa tylko na określonych komputerach.
account-limit-hours = To konto działa tylko w określonych godzinach.
account-limit-kerberos = To konto należy do grupy Protected Users, więc jego hasło nie może zostać sprawdzone w tej witrynie.
enable-account = Włącz konto
disabled-by-filter = To konto jest wyłączone przez atrybut w katalogu. Można je włączyć tylko tam.
account-enabled = Konto zostało włączone.
force-change = Wymuś zmianę hasła przy następnym logowaniu
change-forced = Użytkownik musi zmienić hasło przy następnym logowaniu.
account-still-barred = Użytkownik nadal nie może się zalogować: { $reasons }.
change-not-enforced = Katalog nie wymaga zmiany tego hasła. Uniemożliwiają to zasady haseł lub ustawienia konta.
change-not-marked = Katalog nie wymaga zmiany tego hasła. Poproś użytkownika o zmianę hasła.
change-never-demanded = Domena nigdy nie żąda zmiany tego hasła: hasło nigdy nie wygasa lub konto wymaga karty inteligentnej. Niczego nie zmieniono.
change-not-possible = To konto ma ustawienie „Użytkownik nie może zmienić hasła”, więc wymuszona zmiana uniemożliwiłaby użytkownikowi logowanie. Niczego nie zmieniono.
not-registered = Niezarejestrowany
not-registered-foreign = Niezarejestrowany: atrybut profilu zawiera inne dane
not-registered-rewritten = Niezarejestrowany: zapisany profil został zastąpiony poza tą usługą
registered = Zarejestrowany
registered-outdated = Zarejestrowany, musi wybrać nowe pytania przy następnym resetowaniu hasła
registered-not-enough = Zarejestrowany, ale nie spełnia już wymagań zasad
registered-too-few = Nie może zresetować: użytkownik nie zarejestrował metod wymaganych do resetowania
user-not-registered = Ten użytkownik nie jest zarejestrowany.
reset-title = Zresetuj hasło
reset-made = Wygeneruj hasło i pokaż je jeden raz
reset-typed = Użyj tego hasła
reset-typed-and-generated = Wpisano hasło, ale wybrano jego wygenerowanie. Niczego nie zmieniono. Wpisz je ponownie albo wybierz generowanie i pozostaw pole puste.
reset-must-change = Użytkownik musi je zmienić przy następnym logowaniu.
reset-may-change = Użytkownik musi je zmienić przy następnym logowaniu
set-the-new-password = Ustaw nowe hasło
reset-done = Nowe hasło zostało ustawione.
reset-done-must-change = Nowe hasło zostało ustawione. Użytkownik musi je zmienić przy następnym logowaniu.
reset-change-inside-only = W witrynie samoobsługi użytkownik może je zmienić tylko z sieci organizacji.
reset-done-cannot-change = Nowe hasło zostało ustawione. Użytkownik je zachowa, ponieważ to konto ma ustawienie „Użytkownik nie może zmienić hasła”.
reset-too-many-guesses = W ciągu ostatniej godziny odrzucono zbyt wiele haseł wpisanych dla tego użytkownika. Użyj wygenerowanego hasła.
reset-needs-enabling = Konto trzeba włączyć, zanim otrzyma nowe hasło.
reset-unknown = Domena nie odpowiedziała: to hasło mogło, ale nie musiało zostać ustawione. Wypróbuj je lub ustaw inne.
events = Ostatnie zdarzenia
events-none = Brak.
events-earlier = Pokaż wcześniejsze zdarzenia
events-table = Tabela
event-who = Kto
event-when = Kiedy
event-what = Zdarzenie
own-actions = Moje działania z ostatnich 24 godzin
codes-go-to = Kody do resetowania trafiają obecnie na
codes-no-address = Brak adresu e‑mail
codes-private-or = Prywatny adres e‑mail, a w razie jego braku { $address }
events-cut = Nie można teraz odczytać wcześniejszych zdarzeń. Załaduj stronę ponownie później.

who-user = Użytkownik
who-operator = Operator
who-administrator = Administrator
who-program = Program
who-service = Usługa
who-visitor = Gość
did-reset = { $who }: ustawienie nowego hasła
did-change = { $who }: zmiana hasła
did-set-in-system = { $who }: ustawienie nowego hasła w połączonym systemie
did-find-no-account = Użytkownik nie ma konta w połączonym systemie
did-force-change = { $who }: wymuszenie zmiany hasła przy następnym logowaniu
did-unlock = { $who }: odblokowanie konta
did-find-no-lock = { $who }: prośba o odblokowanie, ale konto nie było zablokowane
did-enable = { $who }: włączenie konta
did-save-questions = { $who }: zapisanie pytań zabezpieczających
did-unregister = { $who }: usunięcie pytań zabezpieczających
did-enforce-update = { $who }: zażądanie nowych pytań zabezpieczających
did-change-address = { $who }: zmiana prywatnego adresu e‑mail
did-run-workflow = { $who }: uruchomienie przepływu pracy
to-reset = ustawienia nowego hasła
to-change = zmiany hasła
to-set-in-system = ustawienia nowego hasła w połączonym systemie
to-force-change = wymuszenia zmiany hasła
to-unlock = odblokowania konta
to-enable = włączenia konta
to-save-questions = zapisania pytań zabezpieczających
to-unregister = usunięcia pytań zabezpieczających
to-enforce-update = zażądania nowych pytań zabezpieczających
to-change-address = zmiany prywatnego adresu e‑mail
to-run-workflow = uruchomienia przepływu pracy
did-begin = { $who }: rozpoczęcie próby { $task }
did-fail = { $who }: nieudana próba { $task }
did-perhaps = { $who }: próba { $task }; wynik jest nieznany
attempt-right = { $who }: podanie prawidłowej odpowiedzi, hasła lub kodu
attempt-right-at-desk = { $who }: osoba dzwoniąca podała prawidłową odpowiedź lub kod
attempt-wrong = Błędna odpowiedź, hasło lub kod
attempt-wrong-used = { $all ->
    [one] { $what }: wykorzystano { $used } z { $all } próby
    [few] { $what }: wykorzystano { $used } z { $all } prób
   *[many] { $what }: wykorzystano { $used } z { $all } prób
}
attempt-wrong-left = { $count ->
    [one] { $what }: pozostała { $count } próba
    [few] { $what }: pozostały { $count } próby
   *[many] { $what }: pozostało { $count } prób
}
attempt-locks = Zablokowano po zbyt wielu próbach
attempt-counted = Policzono próbę
attempt-at-desk = { $what } (rozmowę prowadzi: { $who })
cause-wrong = błędna odpowiedź
cause-invalid = kod błędny, użyty lub wygasły
cause-refused = nie zaakceptowano
cause-directory = awaria usługi katalogowej
cause-unregistered = nie zarejestrowano
cause-suspended = zawieszono
cause-managed = użytkownik nie może zmienić hasła
cause-too-few = za mało metod
cause-outside = poza siecią firmową
cause-registration = rejestracja samym hasłem
did-lock = { $who }: zablokowanie samoobsługi
did-lift-lock = { $who }: odblokowanie samoobsługi
did-assign-passcode = { $who }: przydzielenie tymczasowego kodu dostępu
did-use-passcode = { $who }: użycie tymczasowego kodu dostępu
did-withdraw-passcode = { $who }: unieważnienie tymczasowego kodu dostępu
did-type-earlier-password = { $who }: podanie bieżącego lub wcześniejszego hasła jako nowego
did-ask-for-code = { $who }: prośba o kod e‑mailem
did-use-code = { $who }: użycie kodu z wiadomości e‑mail
did-verify = { $who }: zweryfikowanie osoby dzwoniącej
did-verify-another-way = { $who }: zweryfikowanie osoby dzwoniącej w inny sposób
did-see-answers = { $who }: wyświetlenie odpowiedzi na pytania zabezpieczające
did-refuse-profile = Pytania zabezpieczające zostały odrzucone: zastąpiono je poza tą usługą
did-choose-notifications = { $who }: wybór powiadomień
did-add-method = { $who }: zarejestrowanie metody
did-remove-method = { $who }: usunięcie metody
did-use-method = Tożsamość zweryfikowana
did-get-response = { $who }: otrzymanie kodu odpowiedzi do resetowania offline
did-get-no-response = { $who }: prośba o kod odpowiedzi do resetowania offline została odrzucona
did-send-mail = Wysłano wiadomość e‑mail
did-not-send-mail = Nie udało się wysłać wiadomości e‑mail
did-queue-mail = Dodano wiadomość e‑mail do kolejki
did-sign-in = { $who }: zalogowanie się
did-search = { $who }: wyszukiwanie użytkowników
did-dry-run = { $who }: wypróbowanie przepływu pracy bez wprowadzania zmian
did-ask-service = Wywołano usługę zewnętrzną
did-miss-service = Usługa zewnętrzna nie zwróciła użytecznej odpowiedzi
did-with-detail = { $what } ({ $detail })

usual-forgot = Nie pamiętam hasła
usual-forgot-about = Odpowiedz na pytania zabezpieczające i wybierz nowe hasło.
usual-forgot-by-methods = Zweryfikuj swoją tożsamość i wybierz nowe hasło.
usual-unlock = Odblokuj konto
usual-unlock-about = Odpowiedz na pytania zabezpieczające i odblokuj swoje konto. Hasło pozostanie bez zmian.
usual-unlock-by-methods = Zweryfikuj swoją tożsamość i odblokuj konto. Hasło się nie zmieni.
usual-change = Zmień hasło
usual-change-about = Zmień hasło, które nadal znasz.
usual-register = Skonfiguruj odzyskiwanie hasła
usual-register-about = Wybierz pytania zabezpieczające, aby później móc poradzić sobie samodzielnie.
usual-register-by-methods = Skonfiguruj sposób weryfikacji tożsamości, aby później móc poradzić sobie samodzielnie.
usual-profile = Zarządzaj profilem
usual-profile-about = Zmień swoje pytania zabezpieczające i odpowiedzi.
usual-profile-by-methods = Zmień sposób weryfikacji tożsamości.
usual-passcode = Mam tymczasowy kod dostępu
usual-passcode-about = Użyj tymczasowego kodu dostępu otrzymanego od pomocy technicznej i wybierz nowe pytania zabezpieczające.
usual-passcode-by-methods = Użyj tymczasowego kodu dostępu, aby odzyskać dostęp do konta.
usual-notifications = Moje powiadomienia
usual-notifications-about = Wybierz, o czym mamy Cię informować e‑mailem.
usual-question-school = Jak nazywała się Twoja pierwsza szkoła?
usual-question-town = W jakim mieście poznali się Twoi rodzice?
usual-question-pet = Jak miało na imię Twoje pierwsze zwierzę?
usual-question-film = Jaki był pierwszy film obejrzany przez Ciebie w kinie?
usual-question-cousin = Jak ma na drugie imię najstarsza osoba z Twojego kuzynostwa?
usual-question-toy = Jaka była Twoja ulubiona zabawka w dzieciństwie?
usual-question-street = Przy jakiej ulicy mieszkałeś/mieszkałaś w wieku dziesięciu lat?

part-register-methods = Metody
method-app = Wpisz kod z aplikacji uwierzytelniającej
method-passkey = Użyj klucza dostępu
method-recovery-code = Wpisz jeden z kodów odzyskiwania
method-gone = Ta metoda nie jest już dostępna.
methods-needed = { $count ->
    [one] Musisz użyć { $count } metody.
    [few] Musisz użyć { $count } różnych metod, jednej po drugiej.
   *[many] Musisz użyć { $count } różnych metod, jednej po drugiej.
}
methods-needed-or-passkey = { $count ->
    [one] Musisz użyć klucza dostępu albo { $count } innej metody.
    [few] Musisz użyć klucza dostępu albo { $count } innych metod, jednej po drugiej.
   *[many] Musisz użyć klucza dostępu albo { $count } innych metod, jednej po drugiej.
}
methods-another-title = Wybierz kolejną metodę
methods-another-lead = Zgadza się. To zadanie wymaga jeszcze jednej z Twoich metod.
task-inside-only = To zadanie jest dostępne tylko w sieci Twojej organizacji. Spróbuj ponownie z tej sieci lub zwróć się do pomocy technicznej.
task-inside-for-some = Niektóre konta nie mogą używać tego zadania poza siecią Twojej organizacji. Jeśli się nie powiedzie, spróbuj ponownie w tej sieci lub zwróć się do pomocy technicznej.
task-moved-outside = Poza siecią Twojej organizacji to zadanie wymaga większej liczby metod. Rozpocznij je ponownie.
methods-too-few-outside = Masz za mało zarejestrowanych metod, aby zrobić to poza siecią swojej organizacji. Spróbuj ponownie w tej sieci lub zwróć się do pomocy technicznej.
methods-fewer-inside = W sieci Twojej organizacji to zadanie wymaga mniej metod.
registration-inside-only = Za pomocą hasła możesz zarejestrować się tylko w sieci swojej organizacji.
registration-ended = Termin rejestracji za pomocą hasła minął.
registration-try-inside = Spróbuj ponownie w tej sieci lub zwróć się do pomocy technicznej.
registration-ask-passcode = Poproś pomoc techniczną o tymczasowy kod dostępu; administratorzy i operatorzy proszą o niego administratora.
registration-password-new = Twoje hasło zostało niedawno zmienione, więc nie można nim jeszcze zarejestrować metody.
registration-try-later = Wróć po { $at } lub skontaktuj się z pomocą techniczną.
methods-too-few = Nie masz zarejestrowanej wystarczającej liczby metod do tego zadania. Możesz zwrócić się do pomocy technicznej.
methods-too-few-staff = Nie masz zarejestrowanej wystarczającej liczby metod do tego zadania, a pomoc techniczna nie może zmienić tego konta. Poproś administratora o nowe hasło w katalogu, a potem o tymczasowy kod dostępu.
reset-needs-notification = Tego hasła nie można tu zresetować, ponieważ nie można wysłać wiadomości e‑mail o resetowaniu. Administrator musi sprawdzić serwer poczty, zasady i adres e‑mail konta.
happened-service-failed = Usługa obsługująca tę metodę zwróciła nieprawidłową odpowiedź. Spróbuj ponownie lub użyj innej metody.
app-title = Wprowadź kod z aplikacji
app-lead = Otwórz zarejestrowaną aplikację uwierzytelniającą. Każdy kod działa jeden raz.
app-two-codes = Jeśli poprawny kod jest odrzucany, zegar urządzenia może być niedokładny. Wpisz bieżący kod, poczekaj na następny i wpisz go w tym samym polu.
app-code = Kod z aplikacji
app-or-recovery-code = Kod z aplikacji lub kod odzyskiwania
new-app-title = Dodaj aplikację uwierzytelniającą
new-app-lead = Zeskanuj ten kod QR aplikacją uwierzytelniającą lub wprowadź w niej klucz. Następnie wprowadź kod wyświetlony przez aplikację.
new-app-picture = Kod QR dla aplikacji. Na telefonie otwiera aplikację.
new-app-key = Klucz
new-app-open = Otwórz w aplikacji
new-app-wrong = Ten kod nie pasuje do klucza na tej stronie. Sprawdź klucz oraz godzinę w telefonie.
recovery-code = Kod odzyskiwania
recovery-code-title = Wprowadź kod odzyskiwania
recovery-code-lead = Użyj kodu z wydrukowanej lub zapisanej listy i skreśl go. Wielkość liter, spacje i łączniki nie mają znaczenia.
not-a-recovery-code = { $count ->
    [one] Kod odzyskiwania ma { $count } literę lub cyfrę.
    [few] Kod odzyskiwania ma { $count } litery i cyfry.
   *[many] Kod odzyskiwania ma { $count } liter i cyfr.
}
wrong-recovery-code = Ten kod odzyskiwania jest nieprawidłowy lub został już użyty.
recovery-codes-left = { $count ->
    [one] pozostał { $count }
    [few] pozostały { $count }
   *[many] pozostało { $count }
}
new-codes-title = Zapisz kody odzyskiwania
new-codes-lead = Wydrukuj je lub przepisz i przechowuj w bezpiecznym miejscu. Nie zobaczysz ich ponownie. Każdy działa jeden raz.
new-codes-kept = Mam zapisane te kody
passkey-title = Użyj swojego klucza dostępu
passkey-lead = Przeglądarka poprosi o odcisk palca, skan twarzy lub numer PIN. Klucz dostępu może być na tym urządzeniu, w telefonie lub na kluczu zabezpieczeń.
passkey-use = Użyj klucza dostępu
passkey-none = Przeglądarka nie przekazała klucza dostępu. Spróbuj ponownie lub użyj innej metody.
passkey-needs-script = Klucze dostępu wymagają języka JavaScript.
passkey-wrong-address = Klucze dostępu nie działają pod tym adresem. Otwórz witrynę pod jej zwykłym adresem lub użyj innej metody.
passkey-wrong = Ten klucz dostępu nie został zaakceptowany dla tego konta. Sprawdź też nazwę użytkownika.
new-passkey-title = Dodaj klucz dostępu
new-passkey-lead = Wybierz miejsce, do którego masz dostęp, gdy nie możesz zalogować się na tym komputerze, np. telefon lub klucz zabezpieczeń.
new-passkey-create = Utwórz klucz dostępu
new-passkey-wrong = Tego klucza dostępu nie można tu użyć. Jego urządzenie musi wymagać odcisku palca, skanu twarzy lub numeru PIN. Spróbuj ponownie lub użyj innego urządzenia.
new-passkey-known = Ten klucz dostępu masz już zarejestrowany.
credentials-all = Wszystkie aplikacje uwierzytelniające, klucze dostępu, numery telefonów i kody odzyskiwania. Bez innej metody do ponownej rejestracji potrzebny jest tymczasowy kod dostępu od pomocy technicznej.
credential-app = Aplikacja uwierzytelniająca
credential-passkey = Klucz dostępu
credential-phone = Numer telefonu
credential-recovery-codes = Kody odzyskiwania
credential-name = Nazwa (opcjonalnie)
credential-name-hint = Coś, co ułatwi Ci późniejsze rozpoznanie, np. „telefon służbowy”.
credential-used = Dodano { $added }. Ostatnio użyto { $used }.
credential-unused = Dodano { $added }. Od tego czasu nie użyto.
credentials-full = Osiągnięto limit. Najpierw usuń jedną z pozycji.
methods-own-title = Twoje metody
methods-own-lead = Za ich pomocą zweryfikujesz swoją tożsamość, jeśli zapomnisz hasła. Zmiany obowiązują od razu.
methods-added = Metoda została dodana.
methods-replace-lost = Jeśli urządzenie z tej listy zaginęło, usuń je i dodaj inną metodę. Dopóki go nie usuniesz, znalazca może go użyć.
methods-password-follows = Po tej stronie ustawisz nowe hasło.
methods-last = Jeśli usuniesz tę metodę i nie będziesz mieć innej w jej miejsce, do ponownej rejestracji będzie potrzebny tymczasowy kod dostępu.
methods-none-left = Zanim opuścisz tę stronę, dodaj metodę. W przeciwnym razie do ponownej rejestracji będzie potrzebny tymczasowy kod dostępu.
methods-confirm = Zanim cokolwiek zmienisz, potwierdź, że to Ty
confirm-title = Potwierdź, że to Ty
methods-confirm-other = Jeśli nie możesz użyć żadnej z tych metod, poproś pomoc techniczną o tymczasowy kod dostępu. Administratorzy i operatorzy kontaktują się z administratorem.
confirm-no-way = Nie masz żadnej metody, którą można to potwierdzić. Poproś pomoc techniczną o tymczasowy kod dostępu; administratorzy i operatorzy proszą o niego administratora.
methods-least = { $count ->
    [one] Zanim zakończysz, dodaj kolejną metodę. Potrzebujesz co najmniej { $count } metody.
    [few] Zanim zakończysz, dodaj kolejną metodę. Potrzebujesz co najmniej { $count } metod.
   *[many] Zanim zakończysz, dodaj kolejną metodę. Potrzebujesz co najmniej { $count } metod.
}
methods-add-more = Dodaj metodę. Nie masz ich jeszcze dość, aby zresetować hasło.
methods-questions = Pytania zabezpieczające
methods-registered = Zarejestrowano
methods-add-another = Dodaj inną metodę
methods-recommended = Zalecane
methods-about-passkey = Potwierdź odciskiem palca, twarzą lub kodem PIN na telefonie albo kluczu zabezpieczeń.
methods-about-app = Aplikacja na telefonie wyświetla kod. Użyj na przykład Microsoft Authenticator lub Google Authenticator.
methods-about-phone = Otrzymasz kod przez SMS lub połączenie telefoniczne.
methods-about-recovery-codes = Lista do wydrukowania na wypadek utraty telefonu. Każdy kod działa raz.
methods-about-private-address = Otrzymasz kod na skrzynkę, którą otworzysz bez służbowego hasła.
methods-about-questions = Podajesz odpowiedzi, których nie zna nikt inny.
ability-ready = Masz wystarczająco dużo metod, aby zresetować hasło.
ability-none = Nie możesz jeszcze zresetować hasła. Najpierw zarejestruj więcej metod.
ability-needs-address = Nie możesz jeszcze zresetować hasła. Najpierw dodaj prywatny adres e‑mail.
ability-missing-outside = Twoje metody wystarczają tylko w sieci Twojej organizacji. Aby zresetować hasło z domu, zarejestruj kolejne.
ability-closed-outside = Hasło możesz zresetować tylko w sieci swojej organizacji.
methods-remove-ask = Usunąć tę metodę? Natychmiast przestanie działać. Bez niej zresetowanie hasła może być niemożliwe, zwłaszcza z domu.
new-codes-ask = Zastąpić kody odzyskiwania? Stare natychmiast przestaną działać.
methods-remove = Usuń
methods-back = Wróć do moich metod
methods-done = Gotowe
add-passkey = Dodaj klucz dostępu
add-app = Dodaj aplikację
add-phone = Dodaj numer
change-phone = Zmień numer
add-recovery-codes = Utwórz nowe kody
add-first-codes = Utwórz kody
add-private-address = Dodaj adres
change-private-address = Zmień adres
add-questions = Wybierz pytania
done-title-methods = Twoje metody zostały zapisane
done-methods = Możesz ich użyć, jeśli zapomnisz hasła.
done-register-offer = Nie masz jeszcze rejestracji. Zarejestruj się teraz, aby móc samodzielnie zresetować zapomniane hasło.

radius-lead = Wprowadź kod z tokenu. Jeśli telefon poprosi o zatwierdzenie, zrób to, gdy ta strona czeka.
radius-lead-caller = Poproś osobę dzwoniącą o kod z jej tokenu. Jeśli telefon poprosi ją o zatwierdzenie, powinna to zrobić, gdy ta strona czeka.
radius-passcode = Kod z tokenu
radius-challenge = Potrzebne są dodatkowe informacje.
radius-challenge-caller = Potrzebne są dodatkowe informacje. Odczytaj to osobie dzwoniącej.
radius-response = Odpowiedź
radius-wrong = Wpis nie został zaakceptowany.
radius-too-long = Wpis jest dłuższy niż jakikolwiek kod z tokenu.
radius-over = To żądanie wygasło. Zacznij od nowa.
radius-unanswered = Zatwierdzenie nie nadeszło na czas. Możesz spróbować ponownie.
radius-lead-push = Wyślemy żądanie na telefon. Zatwierdź je na nim.
provider-lead-sms = Wyślemy SMS na Twój telefon.
provider-lead-call = Zadzwonimy na Twój telefon.
provider-lead-push = Wyślemy powiadomienie do aplikacji w Twoim telefonie.
provider-lead-caller = Spowoduje to kontakt z telefonem osoby dzwoniącej. Uprzedź ją, zanim przejdziesz dalej.
provider-send-sms = Wyślij wiadomość
provider-send-call = Zadzwoń teraz
provider-send-push = Wyślij powiadomienie
provider-maybe-sent = Jeśli możemy skontaktować się z Twoim telefonem, właśnie to robimy.
provider-sent = Właśnie kontaktujemy się z telefonem.
provider-sent-to = Kontaktujemy się z numerem
provider-code = Kod
provider-code-lead = Wprowadź kod z telefonu lub tokenu.
provider-code-lead-caller = Poproś osobę dzwoniącą o kod z jej telefonu lub tokenu.
provider-not-a-code = Kod składa się tylko z cyfr, co najmniej czterech.
provider-approve = Zatwierdź żądanie na telefonie.
provider-approve-caller = Poproś osobę dzwoniącą o zatwierdzenie żądania na jej telefonie.
provider-number = Zatwierdź tylko wtedy, gdy telefon wyświetla tę liczbę
provider-number-caller = Odczytaj tę liczbę osobie dzwoniącej. Ma zatwierdzić tylko wtedy, gdy jej telefon ją wyświetla
provider-waiting = Oczekiwanie na zatwierdzenie…
provider-refused = Żądanie zostało odrzucone. Możesz wysłać kolejne.
provider-expired = Żądanie wygasło. Wyślij kolejne.
provider-unreachable = Nie mamy numeru ani konta, którego można użyć w tej metodzie. Użyj innej metody.
provider-message-code = { $code } to Twój kod ({ $organisation }). Użyj go tylko wtedy, gdy to Ty o niego prosisz.
provider-message-call = Twój kod to { $code }.
provider-message-approve = { $organisation } prosi o potwierdzenie, że to Ty. Zatwierdź tylko wtedy, gdy to Twoje żądanie.
new-phone-title = Zarejestruj numer telefonu
new-phone-lead = Skontaktujemy się teraz z tym numerem, aby potwierdzić, że należy do Ciebie. Zastąpi on numer zarejestrowany wcześniej.
new-phone-number = Numer telefonu
new-phone-hint = Zacznij od znaku + i numeru kierunkowego kraju, np. +48 512 345 678.
new-phone-wrong = To nie jest pełny numer telefonu. Zacznij od znaku + i numeru kierunkowego kraju.
new-phone-not-allowed = Nie możemy skontaktować się z tym numerem. Użyj innego, bez numeru wewnętrznego, lub zapytaj pomoc techniczną, które kraje są dozwolone.
new-phone-other = Użyj innego numeru

method-identity = Zaloguj się w usłudze { $issuer }
identity-title = Potwierdź swoją tożsamość w usłudze { $issuer }
identity-lead = Zalogujesz się tam, a potem wrócisz na tę stronę.
identity-go = Przejdź do usługi { $issuer }
identity-back = Wracasz od dostawcy tożsamości
identity-other-site = Dostawca tożsamości nie może odesłać Cię pod ten adres. Zacznij od nowa pod adresem { $site }.
identity-stale = Ta odpowiedź dostawcy tożsamości jest zbyt stara lub dotyczy innego logowania. Zaloguj się u niego ponownie.
identity-declined = Dostawca tożsamości Cię nie zalogował. Spróbuj ponownie lub użyj innej metody.
identity-away = Dostawca tożsamości zwrócił nieprawidłową odpowiedź. Spróbuj ponownie później lub użyj innej metody.
identity-clocks = Odpowiedź dostawcy tożsamości wygasła lub zegary dostawcy i tej witryny się różnią. Poproś administratora o porównanie zegarów.
identity-not-fresh = Dostawca tożsamości użył wcześniejszego logowania. Wyloguj się u niego i spróbuj ponownie.
identity-unusable = Ta witryna nie może przyjąć odpowiedzi dostawcy tożsamości. Administrator znajdzie przyczynę w dzienniku inspekcji.
identity-weak = Twoje logowanie u dostawcy tożsamości nie było wystarczająco silne. Zaloguj się u niego z użyciem drugiego składnika.
signed-out = Wylogowano Cię
signed-out-lead = Twoja sesja w usłudze { $issuer } nadal trwa. Dopóki się tam nie wylogujesz, każdy, kto korzysta z tej przeglądarki, może zalogować się tutaj jako Ty.
sign-out-at = Wyloguj się z usługi { $issuer }
identity-of-another = Tożsamość użyta do zalogowania nie należy do tej nazwy użytkownika.

sign-in-with = Zaloguj się przez { $issuer }
sign-in-kerberos = Użyj logowania do systemu Windows
sign-in-passkey = Zamiast tego użyj klucza dostępu
sign-in-again = Ta część witryny wymaga niedawnego zalogowania. Zaloguj się ponownie, a do niej wrócisz.
sign-in-stale = Niczego nie zmieniono, ponieważ ta czynność wymaga niedawnego zalogowania. Zaloguj się ponownie, a potem powtórz zmianę.
not-set-up = Ta usługa nie jest jeszcze skonfigurowana, więc nikt nie może się zalogować.
not-set-up-remedy = Otwórz jednorazowy link wyświetlony przez polecenie „passquorum init”. Kolejny wyświetli polecenie „passquorum access link” na hoście węzła.
sign-in-emergency-only = Hasło działa tu tylko w przypadku kont awaryjnych.
sign-in-no-role = Twoje konto nie ma uprawnień do tej witryny. Poproś administratora o rolę.
sign-in-no-factor = Twoja rola wymaga drugiego składnika, a nie masz zarejestrowanego żadnego. Otwórz witrynę samoobsługi, wybierz zadanie rejestracji metod i dodaj jedną z nich. Następnie zaloguj się ponownie.
sign-in-expired = To logowanie wygasło. Zaloguj się ponownie.
sign-in-second-factor = Twoje konto wymaga drugiego składnika w tej witrynie.
sign-in-passcode-lead = Aby go zarejestrować, wprowadź tymczasowy kod dostępu otrzymany od administratora. Na serwerze taki kod tworzy też polecenie „passquorum user passcode”.
sign-in-have-passcode = Mam tymczasowy kod dostępu
sign-in-passcode-hint = Tylko jeśli Twoje hasło lub metodę zablokowano albo wyłączono. Wydaje go administrator i działa on jeden raz.
sign-in-enrol = Zarejestruj nową metodę
sign-in-no-ticket = Przeglądarka nie wysłała biletu Kerberos. Wymaga to zalogowania do domeny, a przeglądarka musi ufać tej witrynie. Wybierz inny sposób lub zwróć się do administratora.
sign-in-ticket-refused = Bilet Kerberos Twojej przeglądarki został odrzucony. Wybierz inny sposób. Administrator znajdzie przyczynę w dzienniku inspekcji.

caller-methods-title = Zweryfikuj osobę dzwoniącą jedną z metod
caller-methods = Odczytaj te opcje osobie dzwoniącej i wybierz tę, której może teraz użyć.
caller-method-lead = Poniższy tekst jest przeznaczony dla osoby dzwoniącej. Odczytaj go i wpisz to, co powie. Błędny kod liczy się tak, jakby wpisał go użytkownik.
call-title = Potwierdź rozmowę z pomocą techniczną
call-lead = Kontynuuj tylko wtedy, gdy połączenie z pomocą techniczną zostało wykonane przez Ciebie.
call-number = Numer potwierdzenia
call-wrong = Nazwa użytkownika lub numer są nieprawidłowe albo numer wygasł. Sprawdź je lub poproś pomoc techniczną o nowy numer.
call-ended = To potwierdzenie jest już nieważne. Zacznij od początku z nowym numerem.
call-allows = Po potwierdzeniu { $operator } z pomocy technicznej może wykonać na Twoim koncie te czynności:
call-elsewhere = Numer wpisano później w innej przeglądarce. Jeśli to Ty, kontynuuj tam.
call-confirm = Potwierdź rozmowę
call-decline = To nie ja dzwonię
call-declined = Nie udzielono żadnej zgody. Poinformuj pomoc techniczną, kto podał Ci ten numer.
call-wait = Rozmowa została potwierdzona. Nie zamykaj tej strony, dopóki pomoc techniczna nie skończy.
call-passcode = Zapisz ten tymczasowy kod dostępu. Nie podawaj go nikomu, nawet pomocy technicznej.
call-start = Utwórz numer dla osoby dzwoniącej
call-offer = Podaj osobie dzwoniącej numer do wpisania w witrynie samoobsługi.
call-read = Poproś osobę dzwoniącą o wybranie w samoobsłudze opcji „{ $task }” i wpisanie tego numeru. Strona przejdzie dalej automatycznie.
call-in-browser = Po użyciu numeru osoba dzwoniąca wybiera hasło lub widzi tymczasowy kod dostępu tylko we własnej przeglądarce.
call-impostor = Użytkownik zaprzeczył, że dzwonił do pomocy technicznej ({ $at }). Osoba dzwoniąca może być oszustem.
wait-no-script = Ta strona nie odświeża się sama. Naciśnij „{ $button }”, aby sprawdzić ponownie.
call-allow-password = Pozwól osobie dzwoniącej wybrać hasło
call-granted-passcode = { $validity }. Osoba dzwoniąca może teraz kontynuować w swojej przeglądarce.
call-granted = Osoba dzwoniąca może teraz kontynuować w swojej przeglądarce.
did-create-number = { $who }: utworzono numer dla osoby dzwoniącej
did-decline-call = Użytkownik zaprzeczył, że dzwonił do pomocy technicznej
did-grant-to-caller = { $who }: zezwolono osobie dzwoniącej na kontynuowanie w przeglądarce
caller-method-back = Wróć do użytkownika
caller-method-not-offered = Tą metodą nie można zweryfikować tej osoby dzwoniącej. Znajdź użytkownika ponownie i wybierz jedną z dostępnych metod.
verify-nothing-registered = Ten użytkownik nie zarejestrował niczego, co pozwala zweryfikować osobę dzwoniącą. Zweryfikuj ją w inny sposób.
verify-what-now = Jeśli osoba dzwoniąca zna swoje hasło, poproś ją o zarejestrowanie się w witrynie samoobsługi. Jeśli nie, przekaż rozmowę administratorowi, który może zresetować hasło w domenie.
another-way-title = Zweryfikuj osobę dzwoniącą w inny sposób
another-way-lead = Postępuj zgodnie z regułami swojej organizacji, np. oddzwoń pod znany numer lub sprawdź identyfikator. To, co napiszesz, zostanie zapisane w dzienniku inspekcji z Twoim nazwiskiem.
approvals = Zatwierdzenia
approval-tasks = Czynności, które musi zatwierdzić druga osoba
approval-ask = Poproś o zatwierdzenie
approval-choose = Wybierz co najmniej jedną czynność.
approval-waiting = Wniosek czeka na drugą osobę do { $until }.
approval-approvers = Kto może zatwierdzić:
approval-check = Sprawdź ponownie
approval-withdraw = Wycofaj wniosek
approval-withdrawn = Wniosek o zatwierdzenie został wycofany.
approval-granted = Wniosek został zatwierdzony.
approval-valid = Wniosek został zatwierdzony. Obowiązuje to do { $until }.
approval-denied = Wniosek został odrzucony.
approval-other = { $operator } ma otwarty wniosek dotyczący tego użytkownika. Nowy wniosek go zastąpi.
approval-replaced = Twój wniosek został zastąpiony wnioskiem, którego autorem jest { $operator }.
approval-replaces = Twój wniosek zastąpił wniosek, którego autorem jest { $operator }.
approval-not-covered = Zatwierdzenie nie obejmuje tej czynności lub przestało ją obejmować. Wycofaj wniosek i złóż nowy.
approval-no-manager = Użytkownik nie ma przełożonego, który może zatwierdzić wniosek. Przełożony potrzebuje silnej metody, którą ma od siedmiu dni. Przekaż rozmowę administratorowi.
approval-barred = Nie możesz zatwierdzać: pomoc techniczna niedawno zmieniła Twoje konto lub zgłoszono Twój sprzeciw wobec zmiany. Musi zdecydować ktoś inny.
approval-weak-method = Nie możesz zatwierdzać tą metodą. Zacznij od nowa z silną metodą, którą masz od siedmiu dni, lub poproś pomoc techniczną o zwrócenie się do kogoś innego.
approval-denied-before = Wcześniejszy wniosek dotyczący tego użytkownika został odrzucony ({ $at }).
approval-own = To Twój własny wniosek. Musi zdecydować ktoś inny.
approval-none = Nie czeka na Ciebie żaden wniosek.
approval-not-open = Ten wniosek nie jest już otwarty. Pomoc techniczna może złożyć nowy.
approval-summary = { $operator } prosi o zgodę na wykonanie tych czynności dla użytkownika { $user }:
approval-link = Wyślij na { $to } link ważny od { $from }. Kto otrzyma link, otrzyma konto.
approval-remove = Usuń te metody: { $methods }.
approval-clear = Zamknij zgłoszenie, przez co zawieszone metody znów zadziałają, o ile nie zostaną usunięte.
approval-reason = Powód:
approval-warning = Zatwierdź tylko po samodzielnym sprawdzeniu, że ta osoba prosiła o pomoc.
approval-review = Rozpatrz prośbę
approval-approve = Zatwierdź
approval-deny = Odrzuć
who-manager = Przełożony
did-request-approval = { $who }: wniosek o zatwierdzenie
did-approve = { $who }: zatwierdzenie wniosku
did-deny = { $who }: odrzucenie wniosku
did-use-approval = { $who }: użycie zatwierdzenia
did-withdraw-request = { $who }: wycofanie wniosku
did-restore-approval = Działanie niczego nie zmieniło, więc jego zatwierdzenie znów obowiązuje
another-way-reason = Jak zweryfikowano osobę dzwoniącą i dlaczego w ten sposób?
another-way = Potwierdzam weryfikację
ticket-number = Numer zgłoszenia dla kolejnych działań
reason-length = { $most ->
    [one] Wpisz od { $least } do { $most } znaku.
    [few] Wpisz od { $least } do { $most } znaków.
   *[many] Wpisz od { $least } do { $most } znaków.
}
user-methods = Metody
registered-other-methods = Brak; zarejestrowany z innymi metodami
lost-method = Usuń metodę
lost-method-choose = Wybierz metodę do usunięcia.
lost-method-removed = Metoda została usunięta.
lost-method-last = To ostatnia metoda. Bez innej w jej miejsce użytkownik potrzebuje tymczasowego kodu dostępu, aby zarejestrować się ponownie.
lost-method-removed-last = Metoda została usunięta. Była to ostatnia metoda. Bez innej w jej miejsce użytkownik potrzebuje tymczasowego kodu dostępu, aby zarejestrować się ponownie.
lost-method-gone = Użytkownik nie ma już tej metody.
lost-method-instead = Zgubione urządzenie? Przydziel tymczasowy kod dostępu. Za jego pomocą użytkownik może usunąć metodę w witrynie samoobsługi. Może ją też usunąć administrator.
lost-method-verify = Zgubione urządzenie? Najpierw zweryfikuj osobę dzwoniącą. Wtedy na tej stronie pojawi się opcja „{ $action }”.
lost-method-manual = Jeśli ta osoba nie ma innej metody, wybierz „{ $way }”.
lost-method-approval = Zaznacz tam „{ $action }” i poproś o zatwierdzenie.
lost-method-remains = Kod nie usuwa zgubionego urządzenia. Poproś osobę dzwoniącą, aby wpisała kod w witrynie samoobsługi, usunęła tam zgubione urządzenia i dodała nową metodę.

offline-task = Resetowanie dla komputera poza siecią
offline-legend = Co wyświetla Twój komputer
offline-computer = Nazwa komputera
offline-challenge = Kod żądania
offline-challenge-optional = Pozostaw to pole puste, aby ustawić hasło bez kodu odpowiedzi dla komputera.
offline-name-invalid = Wprowadź nazwę komputera tak, jak wyświetla ją komputer.
offline-challenge-length = Wprowadź 10 liter i cyfr kodu żądania.
offline-challenge-mistyped = W kodzie żądania jest literówka. Porównaj go z ekranem komputera.
offline-not-for-you = Resetowanie offline nie jest dostępne dla Twojego konta. Komputer przyjmie nowe hasło dopiero po połączeniu z siecią firmową.
offline-account-closed = Konto jest wyłączone lub wygasło, więc żaden komputer nie otrzyma dla niego kodu odpowiedzi.
offline-not-allowed = Żaden komputer o tej nazwie nie ma uprawnień do resetowania haseł offline. Sprawdź nazwę.
offline-not-enrolled = Ten komputer nie jest zarejestrowany do resetowania offline. Musi najpierw połączyć się z siecią firmową.
offline-other-computer = Ten kod żądania nie pochodzi z tego komputera. Sprawdź nazwę komputera.
offline-revoked = Administrator odebrał temu komputerowi możliwość resetowania offline.
offline-unknown-key = Ten komputer używa klucza, którego ta usługa nie ma: klucz został wycofany lub usługę przywrócono ze starszej kopii zapasowej. Komputer musi najpierw połączyć się z siecią firmową.
offline-answered = Na ten kod żądania już odpowiedziano. Uruchom ponownie komputer, aby uzyskać nowy.
offline-restored = Ta usługa została właśnie przywrócona z kopii zapasowej i do { $until } nie odpowiada na żadne kody żądania. Po tym czasie spróbuj ponownie z nowym kodem żądania.
offline-no-response = Nowe hasło zostało ustawione, ale nie udało się utworzyć kodu odpowiedzi dla komputera. Aby go uzyskać, ustaw hasło ponownie.
offline-done-title = Wpisz ten kod odpowiedzi na komputerze
offline-done = Twoje nowe hasło zostało ustawione. Komputer poprosi o ten kod odpowiedzi, a potem o to samo nowe hasło.
offline-done-more = Kod działa jeden raz, dla Ciebie, na tym komputerze. Nie uruchamiaj ponownie komputera, dopóki nie wprowadzisz kodu, i nikomu nie udostępniaj kodu.
offline-callers-computer = Jeśli komputer osoby dzwoniącej jest poza siecią
offline-callers-computer-hint = Wprowadź to, co wyświetla jego ekran logowania. W przeciwnym razie pozostaw te pola puste.
offline-response = Kod odpowiedzi dla komputera
offline-read-aloud = Odczytaj go osobie dzwoniącej. Komputer poprosi o ten kod odpowiedzi, a potem o nowe hasło.
spelling-alphabet = Alfa Bravo Charlie Delta Echo Foxtrot Golf Hotel India Juliett Kilo Lima Mike November Oscar Papa Quebec Romeo Sierra Tango Uniform Victor Whiskey Xray Yankee Zulu

link-title = Pierwsze hasło
link-lead = Witamy. Za chwilę wybierzesz hasło i skonfigurujesz to, co będzie potrzebne, jeśli kiedyś go zapomnisz. Zajmie to około pięciu minut.
link-not-whole = Ten link jest niekompletny. Otwórz go ponownie z wiadomości lub skopiuj go w całości.
link-not-yet = Ten link działa od { $from }. Otwórz go wtedy ponownie.
objection-title = To nie ja
objection-lead = Jeśli czynność opisana w e‑mailu nie została wykonana przez Ciebie ani na Twoją prośbę, zablokuj samoobsługę na 24 godziny. Użyte lub dodane metody zostaną też zawieszone, a administratorzy powiadomieni.
objection-paste = Wklej link z e‑maila
objection-confirm = Zablokuj resetowanie hasła do mojego konta
objection-done = Samoobsługa jest zablokowana. Skontaktuj się teraz z pomocą techniczną: ktoś inny może nadal mieć dostęp do Twojego konta. Administratorzy i operatorzy kontaktują się z administratorem.
objection-void = Ten link wygasł lub zgłoszenie zostało już wysłane. Skontaktuj się z pomocą techniczną. Administratorzy i operatorzy kontaktują się z administratorem.
objection-locked = Samoobsługa jest zablokowana po zgłoszeniu „To nie ja”. Koniec blokady: { $until }. Zawieszone metody pozostaną zawieszone także później, więc skontaktuj się z pomocą techniczną. Administratorzy i operatorzy kontaktują się z administratorem.
objection-summary = Zgłoszenie z { $at } dotyczy e‑maila z { $notice }. Ktoś inny może znać hasło lub odpowiedzi i może być osobą dzwoniącą.
objection-password = Ktoś inny może nadal być w stanie zalogować się obecnym hasłem.
objection-methods = Te metody są zawieszone, ponieważ ktoś inny mógł ich użyć lub je dodać:
objection-remove-step = Usuń metody, które może mieć ktoś inny
objection-remove = Usuń te metody
objection-passcode = Tymczasowy kod dostępu zatwierdzony lub przydzielony przed zgłoszeniem nadal działa. Zleć teraz jego unieważnienie.
objection-approval = Wniosek o zatwierdzenie sprzed zgłoszenia jest nadal ważny.
objection-bars = Podczas tej blokady żaden numer nie weryfikuje osoby dzwoniącej. Zawieszona metoda nie weryfikuje jej nigdy.
objection-resolved = Zgłoszono { $at }. Zgłoszenie zamknięto.
objection-removed = Metody zostały usunięte.
objection-outside-methods = Te metody są zawieszone do zamknięcia zgłoszenia. Najpierw zleć ich sprawdzenie lub wymianę:
objection-clear-lead = Zamknięcie odblokuje samoobsługę i przywróci wszystkie zawieszone metody. Najpierw usuń te, które może mieć ktoś inny.
objection-clear = Zamknij zgłoszenie
objection-cleared = Zgłoszenie zamknięto. Samoobsługa jest odblokowana i żadna metoda nie jest zawieszona.
objection-none = Ten użytkownik nie ma otwartego zgłoszenia.
objection-not-clearable = Nie ma zgłoszenia, które pomoc techniczna może zamknąć. Jeśli jakieś jest otwarte, zwróć się do administratora.
objection-staff = Tylko administrator może usunąć metody tego konta lub zamknąć jego zgłoszenie.
objection-only-alerted = Zgłoszenie zostało zapisane. Nie powoduje nowej blokady, ponieważ ten e‑mail dotyczy odzyskiwania dostępu zatwierdzonego po wcześniejszym zgłoszeniu. Skontaktuj się teraz z pomocą techniczną. Administratorzy i operatorzy kontaktują się z administratorem.
method-suspended = Ta metoda jest zawieszona z powodu zgłoszenia „To nie ja”. Użyj innej lub zwróć się do pomocy technicznej; administratorzy i operatorzy zwracają się do administratora.
credential-suspended = Zawieszono. { $usage }
credential-void = Już nie działa, ponieważ zmienił się adres tej witryny. { $usage }
verdict-suspended = Nie może zresetować: metody są zawieszone po zgłoszeniu „To nie ja”.
did-object = Zgłoszenie „To nie ja”
did-clear-objection = { $who }: zamknięcie zgłoszenia
link-void = Ten link już nie działa: został użyty, wygasł lub został unieważniony. Jeśli nie masz jeszcze wybranego hasła, skontaktuj się z pomocą techniczną.
link-message = { $organisation }: wybierz hasło (link ważny od { $from }): { $link }
link-send = Wyślij link
link-send-lead = To konto jest nowe. Za pomocą linku użytkownik wybiera hasło i rejestruje się. Kto otrzyma link, otrzyma też konto, dlatego użyj adresu z akt osobowych.
link-to-email = Prywatny adres e‑mail
link-to-any = Prywatny adres e‑mail lub numer telefonu
link-from = Pierwszy dzień (puste oznacza dziś)
link-sent = Link jest w drodze do odbiorcy { $to }. Działa jeden raz, od { $from } do { $until }.
fact-link = Link do pierwszego hasła
link-valid = Wysłany, ważny od { $from } do { $until }
link-withdraw = Unieważnij link
link-withdrawn = Link został unieważniony.
link-not-an-email = Wprowadź adres e‑mail, np. nazwa@example.com.
link-not-a-number = Wprowadź adres e‑mail albo numer telefonu (z numerem kierunkowym kraju), z którym dostawca może się kontaktować.
link-not-a-date = Wprowadź datę w postaci rok-miesiąc-dzień, np. 2027-03-01.
link-no-mail-server = Nie skonfigurowano serwera poczty. Poproś administratora o jego dodanie.
link-too-many = To konto otrzymało zbyt wiele linków. Spróbuj ponownie po { $until }.
link-notice-task = Wysłanie linku do pierwszego hasła
link-too-late = Konto jest uznawane za nowe tylko do { $until }. Wybierz wcześniejszy dzień.
link-not-in-policy = Tego użytkownika nie dotyczą żadne zasady z linkami do pierwszego hasła. Administrator może włączyć takie linki.
link-not-for-privileged = Administratorzy, operatorzy, konta dostępowe i konta chronione przez domenę nie otrzymują linku. Ich hasła ustawia administrator.
link-needs-active-directory = Linki do pierwszego hasła działają tylko z Active Directory.
link-has-logged-on = Na to konto już się logowano lub konto dostępowe nie ma uprawnień, aby to odczytać. Nie otrzyma ono linku; użyj tymczasowego kodu dostępu.
link-account-too-old = To konto jest starsze, niż zasady dopuszczają dla linku, lub jego wiek jest nieznany. Użyj tymczasowego kodu dostępu.
link-had-methods = Ten użytkownik miał już wcześniej metodę, więc nie otrzyma linku. Potrzebuje tymczasowego kodu dostępu.
link-has-methods = Ten użytkownik jest już zarejestrowany, więc nie otrzyma linku. Może samodzielnie zresetować hasło.
did-send-link = { $who }: wysłanie linku do pierwszego hasła
did-use-link = { $who }: użycie linku do pierwszego hasła

contact-name = Zapisany kontakt
contact-from = { $contact }, od { $from }
contact-serves-later = Od { $at } rejestracja będzie możliwa także stąd.
method-contact = Wyślij kod na mój prywatny kontakt zapisany przez organizację
contact-code-title = Wpisz kod, który Ci wyślemy
contact-sent-to = Wysłaliśmy kod na Twój prywatny kontakt zapisany przez organizację:
contact-register-first = Zarejestruj metodę, zanim zmienisz hasło z tego miejsca
contact-objection-title = Ten kontakt jest błędny
contact-objection-lead = Jeśli prywatny kontakt w wiadomości nie należy do Ciebie lub zmieniono go wbrew Twojej woli, zawieś go. Nie będzie wtedy otrzymywać kodów do Twojego konta, a administratorzy zostaną powiadomieni. Nic innego nie zostanie zablokowane.
contact-objection-confirm = Zawieś kontakt
contact-objection-done = Kontakt jest zawieszony. Podaj poprawny działowi kadr i poproś administratora o zamknięcie zgłoszenia.
did-object-to-contact = Użytkownik zakwestionował swój zapisany kontakt
contact-message-changed = { $organisation } nie używa już tego numeru dla Twojego konta. Jeśli to błąd, zgłoś go: { $link }
contact-message-invitation = { $organisation } prosi o rejestrację, która pozwoli Ci samodzielnie resetować hasło: { $link }

vouch-title = Uzyskaj tymczasowy kod dostępu dla współpracownika
vouch-own-name = Dla przełożonych i zastępców. Najpierw wpisz własną nazwę użytkownika.
vouch-lead = Tym kodem współpracownik może ustawić nowe hasło, więc nie dawaj go nikomu innemu. Współpracownik otrzyma e‑mail z Twoim nazwiskiem.
vouch-report = Kto potrzebuje kodu?
vouch-name = Imię i nazwisko lub nazwa użytkownika współpracownika
vouch-confirm = Ta osoba poprosiła mnie o kod podczas bezpośredniego spotkania lub rozmowy
vouch-get = Uzyskaj kod
vouch-choose = Wybierz lub wpisz dokładnie jedną osobę.
vouch-unconfirmed = Uzyskuj kod tylko po osobistym spotkaniu lub rozmowie z daną osobą i potwierdź to tutaj.
vouch-not-found = Nie możesz uzyskać kodu dla nikogo o tym nazwisku. Sprawdź pisownię lub użyj nazwy użytkownika.
vouch-user-waits = Ta osoba ma już nieużyty kod lub link albo zgłosiła „To nie ja”. Musi go użyć lub skontaktować się z pomocą techniczną.
vouch-nobody = Nie ma nikogo, dla kogo możesz uzyskać kod. Mogą to robić tylko przełożeni i zastępcy, którzy nie są administratorami ani operatorami.
vouch-weak-method = Aby uzyskać kod dla współpracownika, potrzebujesz silnej metody i możesz używać tylko metod, które masz od siedmiu dni.
vouch-disputed = Nie możesz uzyskać kodu, dopóki pomoc techniczna nie zamknie zgłoszenia: współpracownik, który dostał kod od Ciebie, zgłosił „To nie ja”.
vouch-helped = Nie możesz uzyskać kodu przez około tydzień po tym, jak ktoś pomógł Ci odzyskać dostęp do Twojego konta, lub po Twoim zgłoszeniu „To nie ja”.
vouch-limit = W ciągu tygodnia wydano Ci trzy kody. Następny możesz uzyskać od { $at }.
vouch-code-for = Ten kod może otrzymać tylko { $user }, osobiście lub telefonicznie. Działa raz, od { $from } do { $until }, w opcji „Mam tymczasowy kod dostępu”.
vouch-code-ended = Kod został użyty lub już nie działa.
vouched-needs-more = Poza siecią Twojej organizacji ten tymczasowy kod dostępu wymaga jeszcze jednego potwierdzenia. Jeśli go nie masz, użyj kodu w sieci organizacji: nie został zużyty.
done-vouched = Osoba, która poręczyła za Ciebie i uzyskała Twój tymczasowy kod dostępu: { $voucher }.
