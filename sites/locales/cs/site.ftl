language-name = Čeština
date-time = D. M. YYYY hh:mm
date-months = led úno bře dub kvě čvn čvc srp zář říj lis pro

skip = Přejít k obsahu
language = Jazyk
site-self-service = Samoobsluha
# As in English
site-helpdesk = Helpdesk
signed-in-as = Přihlášený uživatel: { $name }
served-by = Obsluhuje server { $node }
help = Nápověda
# As in English
call-helpdesk = Helpdesk: { $phone }
show = Zobrazit
hide = Skrýt
copy = Kopírovat
copied = Zkopírováno
download = Stáhnout
print = Vytisknout
continue = Pokračovat
cancel = Zrušit
save = Uložit
to-start = Na úvodní stránku
try-again = Zkusit znovu
please-check = Vyskytl se problém
code = Kód
request = Požadavek

home-title = Co chcete udělat?
home-lead = -
maintenance-notice = -
home-reset = Zapomenuté heslo
home-change = Změnit heslo
home-methods = Nastavit obnovení hesla
home-others = Další možnosti
home-nothing = Zatím nejsou k dispozici žádné úlohy. Správce musí tuto službu nejprve nastavit.
your-user-name = Vaše uživatelské jméno
your-user-name-hint = Jméno, kterým se přihlašujete, případně vaše e‑mailová adresa.
same-name-hint = Pokud stejné uživatelské jméno existuje i v jiné doméně, funguje to vaše jen s doménou na začátku.
your-domain = Vaše doména
search-instead = Najít mě podle jména
search-title = Vyhledejte se
search-lead = Zadejte své jméno a příjmení nebo celou e‑mailovou adresu.
search-name = Vaše jméno nebo e‑mailová adresa
search = Hledat
search-again = Hledat znovu
search-choose = Která z těchto osob jste vy?
search-nobody = Nenašli jsme žádného odpovídajícího uživatele. Zkuste jméno napsat jinak, nebo se na své uživatelské jméno zeptejte helpdesku.

steps = Kroky této úlohy
part-who = Kdo jste
part-password = Heslo
part-questions = Otázky
part-passcode = Dočasný kód
part-new-password = Nové heslo
part-unlock = Odemknutí
part-enable = Povolení
part-agreement = Souhlas
part-captcha = Kontrola
part-methods = Ověření
part-mail-code = Kód
part-notifications = Oznámení
part-private-address = Soukromá adresa
part-custom = Údaje
details = Údaje
part-done = Hotovo

for-user = Uživatel:
not-you = Nejste to vy?
questions-title = Odpovězte na své bezpečnostní otázky
answers-hint = V odpovědích se nerozlišují velká a malá písmena a nadbytečné mezery se ignorují.
password-title = Zadejte své heslo
password-lead = Heslo, kterým se nyní přihlašujete.
profile-title = Zvolte si bezpečnostní otázky
profile-lead = Pokud někdy zapomenete heslo, těmito odpověďmi prokážete svou totožnost. Zvolte odpovědi, které si zapamatujete a které ostatní nemohou zjistit.
choose-a-question = Vyberte otázku
please-choose = Vyberte
own-question = Napište vlastní otázku
your-answer = Vaše odpověď
answer-length = { $count ->
    [one] V každé odpovědi použijte alespoň { $count } znak.
    [few] V každé odpovědi použijte alespoň { $count } znaky.
   *[other] V každé odpovědi použijte alespoň { $count } znaků.
}
answer-is-kept = Helpdesk může tuto odpověď vidět, aby ověřil vaši totožnost, když zavoláte.
new-password-title = Zvolte si nové heslo
set-new-password = Nastavit nové heslo
unlock-title = Odemkněte svůj účet
unlock-lead = Nyní váš účet odemkneme. Vaše heslo se nezmění.
unlock-my-account = Odemknout účet
enable-title = Povolte svůj účet
enable-lead = Nyní váš účet povolíme. Vaše heslo se nezmění.
enable-my-account = Povolit účet
passcode = Dočasný přístupový kód
passcode-title = Zadejte svůj dočasný přístupový kód
passcode-lead = Lze ho použít jednou. Na velikosti písmen, mezerách a spojovnících nezáleží.
agreement-title = Přečtěte si text a potvrďte souhlas
accept = Potvrzuji přečtení a souhlasím
captcha-title = Krátká kontrola
captcha-lead = Tato kontrola blokuje automatizované pokusy. Nepoužívá obrázky, zvuky ani služby třetích stran.
captcha-works = Váš prohlížeč provádí kontrolu. Potrvá to několik sekund.
captcha-done = Váš prohlížeč dokončil kontrolu. Můžete pokračovat.
captcha-sum = Kolik je { $one } plus { $other }?
captcha-type = Zadejte číslo.
captcha-pause = { $count ->
    [one] Odpověď můžete odeslat { $count } sekundu po otevření této stránky.
    [few] Odpověď můžete odeslat { $count } sekundy po otevření této stránky.
   *[other] Odpověď můžete odeslat { $count } sekund po otevření této stránky.
}
captcha-instead = Raději odpovědět na otázku
methods-title = Jak chcete prokázat svou totožnost?
methods-lead = Zvolte metodu, která je pro vás nejsnazší. Neúspěšné pokusy se sčítají za všechny metody.
methods = Metody
method-questions = Odpovědět na bezpečnostní otázky
method-password = Zadat aktuální heslo
method-mail-code = Získat kód e‑mailem
choose-another-way = Zvolit jinou metodu
stuck = Potřebuji pomoc
methods-have-none = Nemám žádnou z těchto metod
stuck-no-method = Pokud jste si nikdy nezaregistrovali metodu nebo jste o své metody přišli, obraťte se na helpdesk. Správci a pracovníci helpdesku se obracejí na správce.
stuck-helpdesk = S obnovením přístupu k účtu vám může pomoci helpdesk.
mail-code-title = Získejte kód e‑mailem
mail-code-to = Kód pošleme na
mail-at-hand = Ujistěte se, že teď máte přístup ke svému e‑mailu.
mail-code-sent-title = Zadejte kód z e‑mailu
mail-code-sent-to = Pokud máme vaši e‑mailovou adresu, poslali jsme kód na
code-to-private = vaši zaregistrovanou soukromou e‑mailovou adresu
code-to-private-or-other = vaši zaregistrovanou soukromou e‑mailovou adresu, a pokud ji nemáte, na pracovní
code-digits = { $count ->
    [one] Kód má { $count } číslici.
    [few] Kód má { $count } číslice.
   *[other] Kód má { $count } číslic.
}
code-life = { $count ->
    [one] Kód platí { $count } minutu, a to v tomto prohlížeči.
    [few] Kód platí { $count } minuty, a to v tomto prohlížeči.
   *[other] Kód platí { $count } minut, a to v tomto prohlížeči.
}
send-code = Poslat kód
send-another-code = Poslat další kód
private-title = Zaregistrujte si soukromou e‑mailovou adresu
private-lead = Pokud zapomenete heslo, můžeme na tuto adresu poslat kód k ověření vaší totožnosti. Zvolte adresu, ke které se dostanete i bez tohoto hesla.
private-address = Soukromá e‑mailová adresa
private-present = Vaše soukromá adresa je
private-keep = Ponechat tuto adresu
private-without = Pokračovat bez adresy
private-remove = Odebrat adresu
private-other = Použít jinou adresu
private-sent-to = Poslali jsme e‑mail na adresu
notifications-title = Vyberte si oznámení
notifications-lead = Posíláme je na vaši pracovní e‑mailovou adresu.
notifications-when = Upozornit mě, když
notifications-always = Tato oznámení dostáváte vždy, pokud vaše organizace nějaká posílá:
notification-password = Moje heslo bylo změněno
notification-account = Můj účet byl odemknut nebo povolen
notification-questions = Můj profil nebo soukromá e‑mailová adresa se změnily
notification-other = Byla provedena jiná úloha
notification-failure = Úloha se nezdařila
notification-helpdesk = Helpdesk pro mě něco provedl
notification-reminders = Mám se zaregistrovat nebo mi brzy vyprší platnost hesla

label-user-name = Uživatelské jméno
label-password = Heslo
label-current-password = Aktuální heslo
label-new-password = Nové heslo
label-new-password-again = Nové heslo znovu
label-answer = Odpověď { $number }
label-question = Otázka { $number }
label-sum = Odpověď

rule-min = { $count ->
    [one] Alespoň { $count } znak
    [few] Alespoň { $count } znaky
   *[other] Alespoň { $count } znaků
}
rule-max = { $count ->
    [one] Nejvýše { $count } znak
    [few] Nejvýše { $count } znaky
   *[other] Nejvýše { $count } znaků
}
rule-kinds = Alespoň { $count } z těchto skupin: velká písmena, malá písmena, číslice, symboly
rule-names = Neobsahuje vaše jméno ani uživatelské jméno
rule-names-of-user = Neobsahuje jméno ani uživatelské jméno tohoto uživatele
rule-row = { $count ->
    [one] Žádný znak dvakrát za sebou
    [few] Žádný znak více než { $count }krát za sebou
   *[other] Žádný znak více než { $count }krát za sebou
}
rule-often = { $count ->
    [one] Žádný znak více než jednou
    [few] Žádný znak více než { $count }krát
   *[other] Žádný znak více než { $count }krát
}
rule-sequence = { $count ->
    [one] Nejvýše { $count } písmeno nebo číslice v posloupnosti, jako je abc nebo 321
    [few] Nejvýše { $count } písmena nebo číslice v posloupnosti, jako je abc nebo 321
   *[other] Nejvýše { $count } písmen nebo číslic v posloupnosti, jako je abc nebo 321
}
rule-palindrome = Nečte se pozpátku stejně
rule-ends = { $count ->
    [one] Nejvýše { $count } znak ze začátku se na konci opakuje pozpátku
    [few] Nejvýše { $count } znaky ze začátku se na konci opakují pozpátku
   *[other] Nejvýše { $count } znaků ze začátku se na konci opakuje pozpátku
}
rule-part = { $count ->
    [one] Žádná část delší než { $count } znak, která se čte pozpátku stejně
    [few] Žádná část delší než { $count } znaky, která se čte pozpátku stejně
   *[other] Žádná část delší než { $count } znaků, která se čte pozpátku stejně
}
rule-words = Neobsahuje zakázané slovo
rule-word = Není to zakázané slovo
rule-properties = Žádné údaje z vašeho účtu, například e‑mailová adresa
rule-properties-of-user = Žádné údaje z účtu tohoto uživatele, například e‑mailová adresa
rule-breached = Není známé z úniku dat
rule-common = Není to běžné heslo
rule-at-least = { $kind }: alespoň { $count }
rule-at-most = { $kind }: nejvýše { $count }
rule-none = { $kind }: žádný výskyt
kind-capitals = Velká písmena
kind-small = Malá písmena
kind-letters = Písmena
kind-digits = Číslice
kind-others = Symboly
kind-spaces = Mezery
kind-non-ascii = Písmena s diakritikou a další znaky, které nejsou na anglické klávesnici
kind-listed = Znaky ze sady { $list }
kind-different = Různé znaky
rule-keyboard = { $count ->
    [one] Nejvýše { $count } sousední klávesa v řadě, jako je asdf
    [few] Nejvýše { $count } sousední klávesy v řadě, jako je asdf
   *[other] Nejvýše { $count } sousedních kláves v řadě, jako je asdf
}
rule-similar = { $count ->
    [one] Nejvýše { $count } znak za sebou z vašeho aktuálního hesla
    [few] Nejvýše { $count } znaky za sebou z vašeho aktuálního hesla
   *[other] Nejvýše { $count } znaků za sebou z vašeho aktuálního hesla
}
rule-history = { $count ->
    [one] Není to poslední heslo
    [few] Žádné z posledních { $count } hesel
   *[other] Žádné z posledních { $count } hesel
}
rule-age = { $count ->
    [one] Aktuální heslo je staré alespoň { $count } den
    [few] Aktuální heslo je staré alespoň { $count } dny
   *[other] Aktuální heslo je staré alespoň { $count } dní
}
rule-more = Pro váš účet mohou platit i další pravidla. Zkontrolujeme je po odeslání formuláře.
password-rules = Pravidla pro heslo
rule-interval = Mezi změnami je nutné počkat { $span }
rule-same = Obě zadání se shodují
strength = Síla hesla
strength-is = { $score ->
    [0] Velmi slabé
    [1] Slabé
    [2] Průměrné
    [3] Silné
   *[other] Velmi silné
}

done-title-questions = Vaše bezpečnostní otázky byly uloženy
done-title-password = Vaše heslo bylo změněno
done-title-unlock = Váš účet byl odemknut
done-title-not-locked = Váš účet nebyl uzamčen
done-title-notifications = Vaše volby byly uloženy
done-title-custom = Hotovo
done-questions = Od této chvíle je můžete použít, když zapomenete heslo nebo se vám uzamkne účet.
done-password = Od této chvíle používejte nové heslo. Telefon nebo jiné zařízení se starým heslem může váš účet uzamknout. Heslo v něm aktualizujte.
done-unlock = Můžete se znovu přihlásit svým aktuálním heslem. Telefon nebo jiné zařízení se starým heslem může váš účet uzamknout. Heslo v něm aktualizujte.
done-not-locked = Zkuste se přihlásit svým heslem. Pokud vaše heslo není přijato, resetujte ho z úvodní stránky.
done-password-unblocked = Tento web po chybných pokusech vaše heslo zablokoval a nyní ho opět přijímá.
done-title-barred = Zatím se nemůžete přihlásit
done-title-unconfirmed = Výsledek není potvrzen
unix-password-expired = Počítače s Unixem mohou heslo dál považovat za prošlé (shadowLastChange).
result-unconfirmed = Adresář požadavek přijal, ale výsledek se nepodařilo potvrdit.
done-still-locked = Váš účet je stále uzamčen. Obraťte se na helpdesk.
done-still-disabled = Váš účet je zakázán. Obraťte se na helpdesk.
done-still-expired = Váš účet již neplatí, ještě neplatí nebo byl příliš dlouho neaktivní. Obraťte se na helpdesk.
reset-may-unlock = Resetování hesla může uzamčení zrušit.
done-must-change = Při příštím přihlášení musíte změnit heslo.
done-notifications = Budete dostávat e‑maily, které jste si vybrali.
done-custom = Vše, o co jste požádali, je hotovo.
systems-ahead = Nové heslo se nastaví také v těchto systémech:
systems-title = Další systémy
system-set = Nové heslo je nastaveno.
system-accepted = Systém nové heslo přijal. Ověřte je přihlášením do něj.
system-refused = Systém nové heslo odmítl. Heslo v něm zůstává beze změny.
system-unreachable = Nové heslo se do systému nedostalo. Heslo v něm zůstává beze změny.
system-unknown = Systém neodpověděl. Platí v něm buď nové, nebo staré heslo.
system-no-account = V systému nebyl nalezen žádný účet.
system-not-allowed = Heslo tohoto účtu odsud nelze nastavit. Zůstává beze změny.
system-temporary = Dočasné heslo se v tomto systému nenastavuje. Uživatel si může nastavit heslo pro všechny systémy tak, že si ho změní na webu Samoobsluha.
systems-task = Nové heslo v systémech: { $systems }
systems-retry = Chcete-li to zkusit znovu v systémech, kde se nastavení nezdařilo, zadejte nové heslo ještě jednou.
systems-other-password = Zadejte nové heslo, které jste právě nastavili.
close-to-logon = Zavřením tohoto okna se vrátíte na přihlašovací obrazovku.
close-window = Pokud jde o sdílený počítač, zavřete toto okno.
unknown-outcome = Adresářová služba vaší organizace na požadavek neodpověděla. Změna se mohla, ale nemusela provést.
unknown-password = Nejprve se zkuste přihlásit novým heslem. Pokud nebude přijato, stále platí vaše staré heslo: spusťte tuto úlohu znovu.
unknown-unlock = Zkuste se přihlásit svým heslem. Pokud je váš účet stále uzamčen, spusťte tuto úlohu znovu.
unknown-other = Počkejte dvě minuty a pak pro jistotu spusťte tuto úlohu znovu.

not-a-passcode = { $most ->
    [one] Toto není dočasný přístupový kód: ten má { $least } až { $most } znak (písmena a číslice).
    [few] Toto není dočasný přístupový kód: ten má { $least } až { $most } znaky (písmena a číslice).
   *[other] Toto není dočasný přístupový kód: ten má { $least } až { $most } znaků (písmena a číslice).
}
attempts-left = { $count ->
    [one] { $wrong } Zbývá vám { $count } pokus.
    [few] { $wrong } Zbývají vám { $count } pokusy.
   *[other] { $wrong } Zbývá vám { $count } pokusů.
}
wrong-answers = Podle těchto odpovědí se nám nepodařilo ověřit vaši totožnost. Zkontrolujte také uživatelské jméno.
wrong-answer = Tato odpověď není správná.
wrong-passcode = Tento dočasný přístupový kód není správný, už byl použit nebo jeho platnost vypršela.
check-over = Platnost této kontroly vypršela. Zde je nová.
check-wrong = To není správně. Zde je jiná otázka.
check-not-done = Váš prohlížeč kontrolu nedokončil a vy jste nezadali odpověď. Chcete-li pokračovat, odpovězte na otázku.
too-early = { $count ->
    [one] To bylo rychlejší, než píše člověk. Odešlete odpověď znovu za { $count } sekundu.
    [few] To bylo rychlejší, než píše člověk. Odešlete odpověď znovu za { $count } sekundy.
   *[other] To bylo rychlejší, než píše člověk. Odešlete odpověď znovu za { $count } sekund.
}
wrong-code = Tento kód není správný, už byl použit nebo jeho platnost vypršela.
wrong-name-or-code = Uživatelské jméno nebo kód není správný, případně už byl kód použit nebo jeho platnost vypršela.
no-code-sent = Zatím nebyl odeslán žádný kód. Nejprve si ho vyžádejte.
too-many-codes = Před chvílí byl odeslán kód, nebo jich za poslední hodinu bylo odesláno několik. Další si můžete vyžádat za { $span }.
international-domain = Mezinárodní znaky za znakem @ nejsou podporovány. Použijte jinou adresu.
not-an-address = Toto není e‑mailová adresa. Zadejte ji ve tvaru jana@example.com.
not-a-private-address = Tato doména patří vaší organizaci, takže ke čtení tamní pošty můžete potřebovat své heslo. Použijte jinou adresu.
choose-method = Vyberte jednu z těchto možností.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Použijte { $least } až { $most } znak.
    [few] Použijte { $least } až { $most } znaky.
   *[other] Použijte { $least } až { $most } znaků.
}
accept-first = Chcete-li pokračovat, potvrďte souhlas s textem výše.
wrong-password = Uživatelské jméno nebo heslo není správné, nebo se tento účet momentálně nemůže přihlásit. Může být uzamčen.
role-on-helpdesk = Heslo je správné, ale na tomto webu nemáte žádnou roli. Máte roli na webu Helpdesk: přihlaste se tam, na adrese /helpdesk/. O roli na tomto webu požádejte správce.
role-on-admin = Heslo je správné, ale na tomto webu nemáte žádnou roli. Máte roli na webu pro správu: přihlaste se tam, na adrese /admin/. O roli na tomto webu požádejte správce.
field-empty = Vyplňte toto pole.
field-too-long = Text je delší, než je povoleno (256 znaků).
field-control = Text obsahuje znak, který zde není povolen.
name-invalid = Zadejte své uživatelské jméno, například jnovak, CORP\jnovak nebo jnovak@example.com.
search-invalid = Zadejte alespoň dvě písmena svého jména nebo celou e‑mailovou adresu.
search-too-many = Hledání odpovídá příliš mnoho osob. Zadejte větší část svého jména.
confirmation-differs = Zadaná nová hesla se neshodují.
same-as-current = Nové heslo je stejné jako aktuální.
domain-refuses-password = Vaše organizace toto heslo nepřijímá. Může být příliš krátké, příliš jednoduché nebo už použité, případně od poslední změny uplynula příliš krátká doba. Zvolte jiné.
password-maybe-used = Vaše organizace toto heslo nepřijímá. Možná už bylo použito. Zvolte jiné.
directory-too-short = Vaše organizace vyžaduje delší heslo. Zvolte jiné.
directory-too-long = Vaše organizace vyžaduje kratší heslo. Zvolte jiné.
directory-name-token = Heslo obsahuje část jména, oddělení nebo e‑mailové adresy účtu (počet znaků za sebou: { $count }). Zvolte jiné.
directory-too-simple = Vaše organizace toto heslo nepřijímá, protože je příliš jednoduché nebo příliš krátké. Zvolte jiné.
choose-question = Vyberte otázku ze seznamu.
question-unknown = Tato otázka už v seznamu není.
question-twice = Tuto otázku jste vybrali dvakrát.
question-length = Napište otázku o délce { $min } až 300 znaků.
answer-too-short = { $min ->
    [one] Použijte alespoň { $min } znak.
    [few] Použijte alespoň { $min } znaky.
   *[other] Použijte alespoň { $min } znaků.
}
answer-twice = Tuto odpověď jste už zadali u jiné otázky.
answer-in-question = Tato odpověď je už obsažena v otázce.
question-unanswered = Na otázku „{ $question }“ je nutné odpovědět.
optional-count = { $wanted ->
    [one] Vyberte { $wanted } volitelnou otázku.
    [few] Vyberte { $wanted } volitelné otázky.
   *[other] Vyberte { $wanted } volitelných otázek.
}
own-count = { $wanted ->
    [one] Napište { $wanted } vlastní otázku.
    [few] Napište { $wanted } vlastní otázky.
   *[other] Napište { $wanted } vlastních otázek.
}
password-too-short = { $min ->
    [one] Použijte alespoň { $min } znak.
    [few] Použijte alespoň { $min } znaky.
   *[other] Použijte alespoň { $min } znaků.
}
password-too-long = { $max ->
    [one] Použijte nejvýše { $max } znak.
    [few] Použijte nejvýše { $max } znaky.
   *[other] Použijte nejvýše { $max } znaků.
}
password-kinds = Zkombinujte alespoň { $kinds } z těchto skupin: velká písmena, malá písmena, číslice, symboly. Mezery se nepočítají.
password-holds-name = Nepoužívejte své jméno ani uživatelské jméno.
password-row = { $most ->
    [one] Nepoužívejte stejný znak dvakrát za sebou.
    [few] Stejný znak použijte nejvýše { $most }krát za sebou.
   *[other] Stejný znak použijte nejvýše { $most }krát za sebou.
}
password-often = { $most ->
    [one] Každý znak použijte jen jednou.
    [few] Stejný znak použijte nejvýše { $most }krát.
   *[other] Stejný znak použijte nejvýše { $most }krát.
}
password-sequence = { $most ->
    [one] Použijte nejvýše { $most } písmeno nebo číslici v posloupnosti, jako je abc nebo 321.
    [few] Použijte nejvýše { $most } písmena nebo číslice v posloupnosti, jako je abc nebo 321.
   *[other] Použijte nejvýše { $most } písmen nebo číslic v posloupnosti, jako je abc nebo 321.
}
password-palindrome = Zvolte heslo, které se nečte pozpátku stejně.
password-ends = { $most ->
    [one] Na konci zopakujte pozpátku nejvýše { $most } znak ze začátku.
    [few] Na konci zopakujte pozpátku nejvýše { $most } znaky ze začátku.
   *[other] Na konci zopakujte pozpátku nejvýše { $most } znaků ze začátku.
}
password-part = { $most ->
    [one] Žádná část delší než { $most } znak se nesmí číst pozpátku stejně.
    [few] Žádná část delší než { $most } znaky se nesmí číst pozpátku stejně.
   *[other] Žádná část delší než { $most } znaků se nesmí číst pozpátku stejně.
}
password-word = Zvolte heslo, které neobsahuje zakázané slovo.
password-properties = Vynechte údaje ze svého účtu, například e‑mailovou adresu.
password-breaks-rule = Heslo nesplňuje toto pravidlo: { $rule }
password-used-before = Toto heslo už bylo použito. Zvolte jiné.
password-too-young = Heslo jste si změnili teprve nedávno, takže ho zatím nemůžete změnit. Pokud ho může znát někdo jiný, obraťte se na helpdesk.
password-too-young-until = Heslo jste si změnili teprve nedávno. Znovu ho můžete změnit od { $at }. Pokud ho může znát někdo jiný, obraťte se na helpdesk.
password-breached = Toto heslo je známé z úniku dat, takže ho mohou zkoušet i jiní. Zvolte jiné.
password-common = Toto heslo je příliš běžné, a to i s číslicemi nebo symboly na konci. Zkuste několik nesouvisejících slov s velkým písmenem a číslicí. Ostatní pravidla platí i nadále.

title-no-quorum = Momentálně není k dispozici
title-unknown-outcome = Výsledek neznáme
title-locked = Dočasně uzamčeno
title-ticket-used = Již provedeno
title-not-found = Stránka nebyla nalezena
title-too-large = Příliš velké
title-bad-input = Nesrozumitelný požadavek
title-unauthenticated = Přihlaste se
title-forbidden = Není povoleno
title-csrf = Zopakujte tento krok
title-session-expired = Začněte znovu
title-stale-revision = Mezitím došlo ke změně
title-other = Něco se nepovedlo
node-holds-no-key = Tento server zatím neobdržel potřebné klíče, takže vás nemůže obsloužit.
not-this-node = Tento server nemůže tuto změnu provést. Nic se nezměnilo. Použijte jeden z těchto serverů: { $nodes }
name-the-domain = Jedna z adresářových služeb vaší organizace je momentálně nedostupná. Nic se nezměnilo. Pokud máte účet v jiné, zadejte před své jméno její doménu, například CORP\jnovak.
source-is-full = Služba už vyřizuje příliš mnoho požadavků z vaší síťové adresy. Zkuste to znovu za několik sekund.
task-not-offered = Tato úloha se zde nenabízí.
task-changed = Správce změnil nastavení této úlohy, zatímco jste ji používali. Tento krok nebyl proveden.
time-running-out = Z bezpečnostních důvodů tato úloha skončí asi za dvě minuty.
time-extend = Potřebuji více času
time-left = Zbývající minuty pro tuto stránku: { $count }
task-ended = Tato úloha skončila. Byla zrušena, nebo byla v tomto prohlížeči spuštěna jiná úloha. Dříve provedené kroky zůstávají v platnosti.
task-revoked = Tato úloha skončila, protože se po jejím zahájení změnilo vaše heslo, vaše metody nebo váš účet.
task-account-disabled = Váš účet je zakázán, takže tato úloha nemůže pokračovat. Obraťte se na helpdesk.
task-left-alone = Několik minut jste nepokračovali, a proto byla tato úloha kvůli ochraně vašeho účtu ukončena. Dříve provedené kroky zůstávají v platnosti.
task-replaced = Na jiné kartě nebo v jiném okně tohoto prohlížeče jste spustili jinou úlohu a najednou může běžet jen jedna. Pokračujte tam. Dříve provedené kroky zůstávají v platnosti.
task-still-open = V tomto prohlížeči je stále otevřená úloha. Spuštěním nové ji ukončíte.
task-open-continue = Pokračovat v otevřené úloze
step-not-done = Tento krok se momentálně nepodařilo provést. Předchozí kroky zůstávají v platnosti.
step-not-done-after-password = Vaše heslo bylo změněno. Tento krok se momentálně nepodařilo provést. Předchozí kroky zůstávají v platnosti.
profile-changed = Vaše bezpečnostní otázky byly ve stejnou dobu změněny jinde, takže tato změna nebyla uložena.
questions-first = Vaše bezpečnostní otázky momentálně nejsou platné, takže si nemůžete zaregistrovat soukromou adresu. Nejprve si zvolte nové otázky.
attempt-unsure = Nepodařilo se potvrdit, že byl váš pokus zaznamenán, a proto nebyl vyhodnocen. Může se započítat jako jeden pokus.
task-standing-changed = Od zahájení této úlohy se změnily skupiny nebo pravidla vašeho účtu. Spusťte úlohu znovu.
passcode-only-at-sign-in = Váš dočasný přístupový kód platí jen při přihlášení správců a helpdesku, po zadání hesla. Nyní je spotřebovaný. Požádejte správce o nový.
passcode-not-for-staff = Váš účet má zvláštní oprávnění, proto pro vás dočasný přístupový kód od helpdesku neplatí. Požádejte o něj správce.
password-is-managed = Heslo tohoto účtu může nastavit jen správce nebo helpdesk. Nic se nezměnilo.
smart-card-only = Tento účet vyžaduje čipovou kartu, proto mu zde nelze nastavit heslo.
ticket-unsure = Nepodařilo se potvrdit, že byl tento krok zaznamenán, a proto nebyl proveden. Než to zkusíte znovu, počkejte dvě minuty.
happened-no-quorum = Služba momentálně nemůže potvrzovat změny, protože většina jejích serverů je nedostupná.
happened-no-voter = Služba je momentálně nedostupná.
happened-busy = Službu momentálně používá příliš mnoho lidí.
happened-unknown-outcome = Váš požadavek byl odeslán, ale nepřišla žádná odpověď. Nevíme, zda se provedl.
happened-locked = Samoobsluha je pro tohoto uživatele dočasně uzamčena: pokusů bylo příliš mnoho, nebo ji uzamkl správce.
happened-too-many-requests = Z vaší síťové adresy přišlo příliš mnoho pokusů.
happened-ticket-used = Tento krok už byl proveden, nebo u stejného uživatele právě probíhá jiná změna. Znovu proveden nebyl.
happened-not-found = Taková stránka zde není.
happened-bad-input = Požadavku nelze porozumět.
happened-too-large = Odeslali jste více dat, než tato stránka přijímá.
happened-unauthenticated = Nejste přihlášeni.
happened-forbidden = K této akci nemáte oprávnění.
happened-csrf = Platnost tohoto formuláře vypršela, takže se nic neprovedlo. Možná byl otevřený příliš dlouho, nebo váš prohlížeč blokuje soubory cookie.
happened-session-expired = Platnost vaší relace vypršela, nebo úloha nebyla spuštěna v tomto prohlížeči.
happened-directory-unreachable = Adresářová služba vaší organizace je momentálně nedostupná.
happened-directory-read-only = Adresář vaší organizace momentálně nepřijímá změny.
happened-directory-refused = Adresářová služba vaší organizace požadavek odmítla.
happened-foreign-value = Vaše bezpečnostní otázky nelze uložit, protože jejich místo v adresářové službě používá jiný program. Nic se nezměnilo.
happened-realm-full = Úložiště této služby je plné, takže se nic neuložilo.
happened-no-breach-list = Nová hesla momentálně nelze kontrolovat, takže žádné nelze nastavit.
happened-internal = Na naší straně se něco nepovedlo.
happened-own-failed = Tento krok nastavila vaše organizace sama a nezdařil se.
remedy-no-quorum = Chvíli počkejte a zkuste to znovu. Pokud potíže potrvají nebo to spěchá, zavolejte na helpdesk a sdělte níže uvedený kód.
remedy-unknown-outcome = Než to zkusíte znovu, zkontrolujte, zda se změna provedla. Pokud si nejste jisti, obraťte se na helpdesk a sdělte níže uvedený kód a číslo požadavku.
remedy-ticket-used = Začněte znovu od první stránky.
remedy-not-found = Přejděte na úvodní stránku a vyberte, co chcete udělat.
remedy-bad-input = Vraťte se zpět, načtěte stránku znovu a vyplňte formulář.
remedy-too-large = Vraťte se zpět a odešlete méně dat: kratší text nebo menší soubor.
remedy-csrf = Načtěte stránku znovu a zopakujte krok. Pro tento web musí být povoleny soubory cookie.
remedy-directory-unreachable = Zkuste to znovu za několik minut. Pokud potíže potrvají, sdělte helpdesku níže uvedený kód a číslo požadavku.
remedy-directory-refused = Obraťte se na helpdesk a sdělte níže uvedený kód a číslo požadavku.
remedy-locked = Počkejte, až uzamčení skončí, nebo se obraťte na helpdesk.
remedy-too-many-requests = Počkejte několik minut.
remedy-session-expired = Začněte znovu od první stránky.
remedy-unauthenticated = Přihlaste se.
remedy-forbidden = Požádejte správce o potřebnou roli nebo rozsah.
remedy-staff = Zkuste to znovu za několik minut. Pokud potíže potrvají, sdělte správci níže uvedený kód a číslo požadavku.
remedy-staff-permanent = Další pokus nepomůže. Nejprve je nutné změnit účet nebo jeho zásady hesel.
remedy-staff-unknown = Než to zkusíte znovu, zkontrolujte, zda se změna provedla.
remedy-staff-locked = Počkejte, až uzamčení skončí.
remedy-staff-no-profile = Uživatel se musí nejprve zaregistrovat. Pokud má dočasný přístupový kód, může se zaregistrovat pomocí něj.
lock-ends = Uzamčení skončí za { $span } ({ $at }).
method-locked = Tato metoda je zde po příliš mnoha chybných pokusech uzamčena. Jiné metody, například přístupový klíč nebo kód pro obnovení, mohou stále fungovat. { $ends }
password-locked = Heslo je zde po příliš mnoha pokusech zablokováno. Blokování ukončíte odemknutím účtu nebo resetováním hesla. { $ends }
method-off = Tato metoda je po příliš mnoha chybných pokusech vypnuta. Použijte jinou metodu nebo prohlížeč, ve kterém jste ji už dříve použili, případně požádejte o dočasný přístupový kód.
span-minutes = { $count ->
    [one] { $count } minutu
    [few] { $count } minuty
   *[other] { $count } minut
}
span-hours = { $count ->
    [one] { $count } hodinu
    [few] { $count } hodiny
   *[other] { $count } hodin
}
bad-method = Tato stránka nepřijímá tento druh požadavku.
bad-not-a-form = Požadavek není formulář.
bad-broken-off = Požadavek byl přerušen.
bad-escape = Formulář má chybný formát: znak % bez dvou číslic.
bad-utf8 = Formulář obsahuje text, který není v platném kódování UTF-8.

caller-not-verified = Tyto odpovědi volajícího neověřují. Počítají se, jako by je zadal sám uživatel.
no-password-can-be-made = Nepodařilo se vygenerovat heslo, které splňuje pravidla pro tohoto uživatele. Zadejte ho ručně.
sign-in = Přihlásit se
sign-in-lead = Použijte svůj účet z adresářové služby. O tom, zda zde smíte pracovat, rozhoduje vaše členství ve skupinách.
sign-out = Odhlásit se
find-user = Najít uživatele
find-label = Jméno, e‑mail, telefon nebo oddělení
find-hint = Zadejte část jména. Celé přihlašovací jméno nebo e‑mailová adresa otevře uživatele přímo.
find-invalid = Zadejte alespoň dvě písmena nebo číslice a nejvýše 100 znaků.
find-nobody = Hledání neodpovídá žádný uživatel, kterému můžete pomoci.
find-count = Počet nalezených uživatelů: { $count }
find-more = Hledání odpovídají i další účty. Upřesněte ho, například zadejte jméno i příjmení.
find-untold = Pokud uživatel chybí, upřesněte hledání, například zadejte jméno i příjmení.
find-unfinished = Adresářová služba odpovídala příliš dlouho, takže někteří uživatelé mohou chybět. Podle začátku jména se hledá rychleji.
find-unreachable = Jedna z domén je nedostupná, takže její uživatelé chybějí.
find-further = Hledat také uvnitř jmen, oddělení a čísel
find-in-directory = Hledat také nové a přejmenované uživatele (pomalejší)
fact-name = Jméno
fact-department = Oddělení
fact-mail = E‑mailová adresa
fact-phone = Telefon
fact-mobile = Mobil
fact-employee-id = Osobní číslo
fact-writable = uživatel může údaj změnit
fact-maybe-writable = uživatel možná může údaj změnit
own-address = Odkaz na tuto stránku
find = Najít
not-served = Toto jméno nemá žádný uživatel, kterému můžete pomoci.
several = Toto jméno má více uživatelů. Použijte tvar DOMÉNA\jméno nebo hlavní název uživatele (UPN).
not-there = Tento uživatel neexistuje, nebo nemáte oprávnění mu pomáhat.
form-not-whole = Formulář je neúplný. Vyhledejte uživatele znovu.
new-password-made = Nové heslo
new-password-once = Zobrazí se jen tentokrát. Přečtěte ho uživateli, až si budete jisti jeho totožností. Spojovníky jsou součástí hesla.
passcode-made = Dočasný přístupový kód
passcode-usage = Lze ho použít jednou v části „Mám dočasný přístupový kód“. Zobrazí se jen tentokrát. Přečtěte ho uživateli, až si budete jisti jeho totožností.
caller-verified-until = Ověřili jste volajícího. Ověření platí do { $until }.
caller-verified = Volající je ověřen.
verify-title = Ověřit volajícího
verify-cannot = Zásada „{ $policy }“ vyžaduje, aby helpdesk volající ověřoval, ale tento uživatel k tomu nemá zaregistrováno dost údajů. Dokud je nezaregistruje, nemůžete mu zde pomoci.
verify-locked = Tento uživatel je uzamčen. Dokud uzamčení neskončí, nemůžete žádnou metodou ověřit, že volající je tímto uživatelem.
verify-lead = Přečtěte volajícímu každou otázku a zadejte, co odpoví. Chybná odpověď se počítá, jako by ji zadal sám uživatel. Na velikosti písmen a nadbytečných mezerách nezáleží.
verify = Ověřit
verify-see = Uvidíte otázky s odpověďmi a porovnáte je s tím, co řekne volající. Do protokolu auditu se zaznamená, že jste je viděli. Dokud není volající ověřen, počítá se to jako pokus.
show-answers = Zobrazit odpovědi
verify-characters = Zeptejte se volajícího na tyto znaky a zadejte je bez mezer. Mezery v odpovědi nepočítejte. Chybná odpověď se počítá, jako by ji zadal sám uživatel. Na velikosti písmen nezáleží.
verify-one-character = Znak na pozici { $number } v odpovědi na otázku: { $question }
verify-these-characters = Znaky na pozicích { $numbers } a { $last } v odpovědi na otázku: { $question }
verify-compare = Zeptejte se volajícího. Žádnou odpověď nečtěte nahlas a neříkejte, jak blízko byl volající správné odpovědi.
caller-knows = Volající odpovědi zná
caller-does-not = Volající je nezná
verify-nothing = Není co ověřovat. Vyhledejte uživatele znovu.
verify-first = Nejprve ověřte volajícího.
policy-forbids = Zásada tohoto uživatele helpdesku tuto akci nepovoluje.
protected-not-helped = Toto je chráněný účet, jako je například účet správce domény, proto pro něj zde tuto akci nemůžete provést. Obraťte se na správce.
staff-not-helped = Tento uživatel je ve skupině správců nebo operátorů, proto pro něj zde tuto akci nemůžete provést.
standing-unknown = V adresáři chybí jedna ze skupin správců, proto není známo, kdo má zvláštní oprávnění. Dokud to správce neopraví, nelze tuto akci provést.
workflows = Pracovní postupy
workflow-open = Otevřít
workflow-order = Tyto akce se spustí v uvedeném pořadí. Pracovní postup se zastaví u první akce, která se nezdaří:
workflow-run = Spustit všechny akce
workflow-done = Pracovní postup je dokončen
workflow-stopped = Pracovní postup se zastavil. Co už bylo provedeno, zůstává v platnosti.
workflow-nothing = Nebylo třeba nic dělat.
workflow-not-begun = Nespuštěno.
workflow-first-unknown = První kontrola nevrátila odpověď, takže její výsledek není znám. Žádná akce nebyla spuštěna.
self-service = Samoobsluha
fact-questions = Bezpečnostní otázky
fact-lock = Uzamčení samoobsluhy
fact-passcode = Dočasný přístupový kód
fact-policy = Zásada
fact-policy-group = Přiřazeno podle skupiny
fact-policy-ou = Přiřazeno podle organizační jednotky
fact-logon-name = Přihlašovací jméno
fact-status = Stav
fact-object = Objekt
in-directory = V adresáři
locked-for = Uzamčeno na { $span }
lock-imposed = Správce tomuto uživateli uzamkl samoobsluhu, možná po narušení zabezpečení. Odpovědi mohou znát i jiní. Než ji odemknete, zeptejte se správců.
locked-until = do { $at }
locked-since = od { $at }
locked-cause = Pokud se uzamčení opakuje, má nejspíš telefon nebo jiné zařízení staré heslo.
not-locked = Neuzamčeno
locked-in-part = Samoobsluha je po chybných pokusech částečně uzamčena
fact-methods-off = Vypnuto
methods-off-remedy = Bylo příliš mnoho chybných pokusů za sebou. Použitím dočasného přístupového kódu se metoda znovu zapne.
off-email-code = Kód e‑mailem
off-radius = Token RADIUS
off-provider = Telefon nebo nabízené oznámení
identity-provider = Zprostředkovatel identity
attempts-count = { $count ->
    [one] Započten { $count } pokus
    [few] Započteny { $count } pokusy
   *[other] Započteno { $count } pokusů
}
passcode-assigned = Přidělen, platí do { $until }
lift-lock = Odemknout samoobsluhu
no-lock = Samoobsluha nebyla pro tohoto uživatele uzamčena.
lock-lifted = Samoobsluha je odemknuta.
is-staff = Tento uživatel je ve skupině správců nebo operátorů, proto pro něj zde nemůžete udělat nic dalšího.
own-account = Toto je váš vlastní účet. Požádejte jiného operátora nebo správce.
verdict-can = Může si resetovat heslo
verdict-can-with = Může resetovat pomocí { $methods }
list-of = { $list }, { $next }
with-questions = bezpečnostních otázek
with-email-code = kódu z e‑mailu
with-app = ověřovací aplikace
with-passkey = přístupového klíče
with-recovery-code = kódu pro obnovení
verdict-no-policy = Nemůže resetovat: na tohoto uživatele se nevztahuje žádná zásada
verdict-not-offered = Nemůže resetovat: zásada resetování nenabízí
verdict-disabled = Nemůže resetovat: účet je zakázán
verdict-expired = Nemůže resetovat: platnost účtu vypršela
verdict-password-managed = Nemůže resetovat: účet má nastaveno „Uživatel nemůže měnit heslo“
verdict-staff = Nemůže resetovat: pracovníci správy a helpdesku ani chráněné účty nemohou používat zásadu, která má vlastní správce
verdict-no-notification = Nemůže resetovat: zásada vyžaduje e‑mail o resetování, ale žádný nelze odeslat
verdict-locked = Nemůže resetovat: samoobsluha je uzamčena
verdict-not-registered = Bez registrace do samoobsluhy
verdict-inside-only = { $verdict } (jen v síti organizace)
verdict-registration-ended = Nemůže resetovat: lhůta pro registraci skončila a uživatel potřebuje dočasný přístupový kód
verdict-not-delegated = Nemůže resetovat: tato služba nemá oprávnění k účtu. Správce musí zkontrolovat delegování a dědičnost
invitation-sent = Pozvánka odeslána { $date }
invitation-held = Pozvánka je pozdržena
invitation-unreachable = Pozvánku nebylo možné odeslat
invitation-none = Bez pozvánky
invitation-deadline = { $invitation }. Lhůta pro registraci: { $date }
verdict-needs-passcode = Nemůže resetovat: metody uživatele byly odebrány nebo už nefungují
verdict-unreadable = Nemůže resetovat: profil v adresáři nelze přečíst
verdict-methods-blocked = Nemůže resetovat v novém prohlížeči: metody jsou po chybných pokusech uzamčeny nebo vypnuty
verdict-others-blocked = { $verdict }. Ostatní metody jsou po chybných pokusech nedostupné
verdict-missing = { $verdict }. Chybí ještě { $count } z těchto: { $methods }
verdict-missing-outside = { $verdict }. Mimo ni je potřeba ještě { $count } z těchto: { $methods }
verdict-combined-outside = { $verdict }. Mimo síť vyžaduje každá z nich ještě další metodu: { $methods }
verdict-too-few = Nemůže resetovat: zaregistrované metody pro tuto zásadu nestačí
verdict-work-mailbox = Heslo lze resetovat jen kódem zaslaným do pracovní schránky, která může být bez hesla nedostupná
passcode-fits = S dočasným přístupovým kódem může uživatel zaregistrovat metody a nastavit si nové heslo, aniž by znal to staré.
fact-password-set = Poslední nastavení hesla
fact-password-expired = Platnost hesla vypršela
fact-password-expires = Platnost hesla vyprší
password-never-expires = Nikdy
tasks-not-allowed = Pro tohoto uživatele není k dispozici
only-in-workflow = Použijte jeden z pracovních postupů níže.
enforce-update-ask = Uživatel si při příštím resetování bude muset zvolit nové otázky. Tuto akci nelze vrátit zpět.
enforce-update-yes = Ano, vyžadovat
lost-method-ask = Tuto akci nelze vrátit zpět.
lost-method-ends-passcode = Po odebrání: Dočasný přístupový kód uživatele už neplatí.
lost-method-yes = Ano, odebrat
passcode-characters = Délka kódu
passcode-hours = Platnost (v hodinách)
assign-passcode = Přidělit dočasný přístupový kód
withdraw-passcode = Zneplatnit dočasný přístupový kód
passcode-sent = Dočasný přístupový kód se odesílá na adresu { $to }. Platí od { $from } do { $until }.
passcode-delayed = Přidělen, platí od { $from } do { $until }
passcode-starts = Tento dočasný přístupový kód platí od { $from }.
passcode-not-yet = Tento dočasný přístupový kód platí od { $from }. Potom ho zadejte znovu.
passcode-no-address = Podle zásad se dočasné přístupové kódy posílají e‑mailem, ale tento uživatel nemá adresu, kterou nelze změnit pouhým heslem. Požádejte o takový kód správce.
passcode-withdrawn = Dočasný přístupový kód je zneplatněn.
passcode-none = Uživatel nemá žádný nepoužitý dočasný přístupový kód. V historii uvidíte, zda byl použit.
passcode-ended-too = { $done } Dočasný přístupový kód uživatele už neplatí.
no-passcode-task = Žádný pracovní postup v zásadě tohoto uživatele nepřijímá dočasný přístupový kód.
number-between = { $field }: použijte číslo od { $least } do { $most }.
enforce-update = Vyžadovat nové bezpečnostní otázky
update-enforced = Uživatel si při resetování zapomenutého hesla musí zvolit nové bezpečnostní otázky.
account = Účet
account-fine = Účet je aktivní
account-locked = Uzamčen doménou
account-disabled = Zakázán
account-expired = Platnost vypršela nebo ještě nezačala
account-must-change = Je nutné změnit heslo
account-smart-card = Je vyžadována čipová karta
unlock-account = Odemknout účet
account-unlocked = Účet je odemknut.
account-was-not-locked = Účet nebyl uzamčen. Pokud se uživatel nemůže přihlásit, je příčina jinde, například v zapomenutém hesle.
account-limit-computers = Tento účet funguje jen na určitých počítačích.
account-limit-hours = Tento účet funguje jen v určitých hodinách.
account-limit-kerberos = Tento účet je ve skupině Protected Users, proto tento web nemůže ověřit jeho heslo.
enable-account = Povolit účet
disabled-by-filter = Tento účet je zakázán atributem v adresáři. Povolit jej lze jen tam.
account-enabled = Účet je povolen.
force-change = Vynutit změnu hesla při příštím přihlášení
change-forced = Uživatel musí při příštím přihlášení změnit heslo.
account-still-barred = Uživatel se stále nemůže přihlásit: { $reasons }.
change-not-enforced = Adresář změnu tohoto hesla nevyžaduje. Brání tomu zásady hesel nebo nastavení účtu.
change-not-marked = Adresář změnu tohoto hesla nevyžaduje. Požádejte uživatele, aby si heslo změnil.
change-never-demanded = Doména změnu tohoto hesla nikdy nevyžaduje: jeho platnost nikdy nevyprší, nebo účet vyžaduje čipovou kartu. Nic se nezměnilo.
change-not-possible = Tento účet má nastaveno „Uživatel nemůže měnit heslo“, takže vynucená změna by uživateli znemožnila přihlášení. Nic se nezměnilo.
not-registered = Nezaregistrován
not-registered-foreign = Nezaregistrován: atribut profilu obsahuje jiná data
not-registered-rewritten = Nezaregistrován: uložený profil byl nahrazen mimo tuto službu
registered = Zaregistrován
registered-outdated = Zaregistrován, při příštím resetování hesla si musí zvolit nové otázky
registered-not-enough = Zaregistrován, ale už nesplňuje zásadu
registered-too-few = Nemůže resetovat: uživatel nemá zaregistrované metody, které resetování vyžaduje
user-not-registered = Tento uživatel není zaregistrován.
reset-title = Resetovat heslo
reset-made = Vygenerovat heslo a jednou ho zobrazit
reset-typed = Použít toto heslo
reset-typed-and-generated = Zadali jste heslo, ale zvolili jste jeho vygenerování. Nic se nezměnilo. Zadejte ho znovu, nebo zvolte vygenerování a nechte pole prázdné.
reset-must-change = Uživatel ho musí při příštím přihlášení změnit.
reset-may-change = Uživatel ho musí při příštím přihlášení změnit
set-the-new-password = Nastavit nové heslo
reset-done = Nové heslo je nastaveno.
reset-done-must-change = Nové heslo je nastaveno. Uživatel ho musí při příštím přihlášení změnit.
reset-change-inside-only = Na webu Samoobsluha ho uživatel může změnit jen ze sítě organizace.
reset-done-cannot-change = Nové heslo je nastaveno. Uživateli zůstane, protože tento účet má nastaveno „Uživatel nemůže měnit heslo“.
reset-too-many-guesses = Za poslední hodinu bylo u tohoto uživatele odmítnuto příliš mnoho ručně zadaných hesel. Použijte vygenerované heslo.
reset-needs-enabling = Než účet dostane nové heslo, musí být povolen.
reset-unknown = Doména neodpověděla: toto heslo může, ale nemusí být nastaveno. Vyzkoušejte ho, nebo nastavte jiné.
events = Poslední události
events-none = Žádné.
events-earlier = Zobrazit starší události
events-table = Tabulka
event-who = Kdo
event-when = Kdy
event-what = Událost
own-actions = Moje akce za posledních 24 hodin
codes-go-to = Současná adresa pro kódy k resetování
codes-no-address = Žádná e‑mailová adresa
codes-private-or = Soukromá e‑mailová adresa, pokud existuje, jinak { $address }
events-cut = Starší události nyní nelze načíst. Načtěte stránku později znovu.

who-user = Uživatel
who-operator = Operátor
who-administrator = Správce
who-program = Program
who-service = Služba
who-visitor = Návštěvník
did-reset = { $who }: nastavení nového hesla
did-change = { $who }: změna hesla
did-set-in-system = { $who }: nastavení nového hesla v připojeném systému
did-find-no-account = Uživatel nemá v připojeném systému účet
did-force-change = { $who }: vynucení změny hesla při příštím přihlášení
did-unlock = { $who }: odemknutí účtu
did-find-no-lock = { $who }: žádost o odemknutí, účet však nebyl uzamčen
did-enable = { $who }: povolení účtu
did-save-questions = { $who }: uložení bezpečnostních otázek
did-unregister = { $who }: odebrání bezpečnostních otázek
did-enforce-update = { $who }: vyžádání nových bezpečnostních otázek
did-change-address = { $who }: změna soukromé e‑mailové adresy
did-run-workflow = { $who }: spuštění pracovního postupu
to-reset = nastavení nového hesla
to-change = změnu hesla
to-set-in-system = nastavení nového hesla v připojeném systému
to-force-change = vynucení změny hesla
to-unlock = odemknutí účtu
to-enable = povolení účtu
to-save-questions = uložení bezpečnostních otázek
to-unregister = odebrání bezpečnostních otázek
to-enforce-update = vyžádání nových bezpečnostních otázek
to-change-address = změnu soukromé e‑mailové adresy
to-run-workflow = spuštění pracovního postupu
did-begin = { $who }: zahájen pokus o { $task }
did-fail = { $who }: neúspěšný pokus o { $task }
did-perhaps = { $who }: pokus o { $task }; výsledek není znám
attempt-right = { $who }: správná odpověď, heslo nebo kód
attempt-right-at-desk = { $who }: volající uvedl správnou odpověď nebo kód
attempt-wrong = Chybná odpověď, heslo nebo kód
attempt-wrong-used = { $all ->
    [one] { $what }: vyčerpáno { $used } z { $all } pokusu
    [few] { $what }: vyčerpáno { $used } z { $all } pokusů
   *[other] { $what }: vyčerpáno { $used } z { $all } pokusů
}
attempt-wrong-left = { $count ->
    [one] { $what }: zbývá { $count } pokus
    [few] { $what }: zbývají { $count } pokusy
   *[other] { $what }: zbývá { $count } pokusů
}
attempt-locks = Uzamčeno po příliš mnoha pokusech
attempt-counted = Byl započten pokus
attempt-at-desk = { $what } (hovor vede: { $who })
cause-wrong = nesprávně
cause-invalid = nesprávný, použitý nebo prošlý kód
cause-refused = nepřijato
cause-directory = chyba adresářové služby
cause-unregistered = nezaregistrováno
cause-suspended = pozastaveno
cause-managed = uživatel nemůže měnit heslo
cause-too-few = málo metod
cause-outside = mimo firemní síť
cause-registration = registrace pouze heslem
did-lock = { $who }: uzamčení samoobsluhy
did-lift-lock = { $who }: odemknutí samoobsluhy
did-assign-passcode = { $who }: přidělení dočasného přístupového kódu
did-use-passcode = { $who }: použití dočasného přístupového kódu
did-withdraw-passcode = { $who }: zneplatnění dočasného přístupového kódu
did-type-earlier-password = { $who }: zadání aktuálního nebo dřívějšího hesla jako nového
did-ask-for-code = { $who }: vyžádání kódu e‑mailem
did-use-code = { $who }: použití kódu z e‑mailu
did-verify = { $who }: ověření volajícího
did-verify-another-way = { $who }: ověření volajícího jiným způsobem
did-see-answers = { $who }: zobrazení odpovědí na bezpečnostní otázky
did-refuse-profile = Bezpečnostní otázky byly odmítnuty: byly nahrazeny mimo tuto službu
did-choose-notifications = { $who }: výběr oznámení
did-add-method = { $who }: registrace metody
did-remove-method = { $who }: odebrání metody
did-use-method = Totožnost ověřena
did-get-response = { $who }: získání kódu odpovědi pro offline resetování
did-get-no-response = { $who }: žádost o kód odpovědi pro offline resetování byla zamítnuta
did-send-mail = Byl odeslán e‑mail
did-not-send-mail = E‑mail se nepodařilo odeslat
did-queue-mail = E‑mail byl zařazen do fronty
did-sign-in = { $who }: přihlášení
did-search = { $who }: hledání uživatelů
did-dry-run = { $who }: vyzkoušení pracovního postupu bez provedení změn
did-ask-service = Byla volána externí služba
did-miss-service = Externí služba nevrátila použitelnou odpověď
did-with-detail = { $what } ({ $detail })

usual-forgot = Zapomenuté heslo
usual-forgot-about = Odpovězte na své bezpečnostní otázky a zvolte si nové heslo.
usual-forgot-by-methods = Ověřte svou totožnost a zvolte si nové heslo.
usual-unlock = Odemknout účet
usual-unlock-about = Odpovězte na své bezpečnostní otázky a odemkněte svůj účet. Heslo vám zůstane.
usual-unlock-by-methods = Ověřte svou totožnost a odemkněte svůj účet. Vaše heslo se nezmění.
usual-change = Změnit heslo
usual-change-about = Změňte si heslo, které ještě znáte.
usual-register = Nastavit obnovení hesla
usual-register-about = Zvolte si bezpečnostní otázky, abyste si později dokázali pomoci sami.
usual-register-by-methods = Nastavte si způsob ověřování totožnosti, abyste si později dokázali pomoci sami.
usual-profile = Spravovat profil
usual-profile-about = Změňte si bezpečnostní otázky a odpovědi.
usual-profile-by-methods = Změňte si způsob ověřování totožnosti.
usual-passcode = Mám dočasný přístupový kód
usual-passcode-about = Použijte dočasný přístupový kód od helpdesku a zvolte si nové bezpečnostní otázky.
usual-passcode-by-methods = Použijte dočasný přístupový kód a získejte znovu přístup ke svému účtu.
usual-notifications = Moje oznámení
usual-notifications-about = Vyberte si, o čem chcete dostávat e‑maily.
usual-question-school = Jak se jmenovala vaše první škola?
usual-question-town = Ve kterém městě se poznali vaši rodiče?
usual-question-pet = Jak se jmenovalo vaše první domácí zvíře?
usual-question-film = Který film jste viděli v kině jako první?
usual-question-cousin = Jaké je druhé jméno nejstaršího z vašich bratranců a sestřenic?
usual-question-toy = Jaká byla v dětství vaše oblíbená hračka?
usual-question-street = Ve které ulici jste bydleli, když vám bylo deset let?

part-register-methods = Metody
method-app = Zadat kód z ověřovací aplikace
method-passkey = Použít přístupový klíč
method-recovery-code = Zadat jeden z kódů pro obnovení
method-gone = Tato metoda se už nenabízí.
methods-needed = { $count ->
    [one] Potřebujete { $count } metodu.
    [few] Potřebujete { $count } různé metody, jednu po druhé.
   *[other] Potřebujete { $count } různých metod, jednu po druhé.
}
methods-needed-or-passkey = { $count ->
    [one] Potřebujete přístupový klíč, nebo { $count } jinou metodu.
    [few] Potřebujete přístupový klíč, nebo { $count } jiné metody, jednu po druhé.
   *[other] Potřebujete přístupový klíč, nebo { $count } jiných metod, jednu po druhé.
}
methods-another-title = Zvolte další metodu
methods-another-lead = To bylo správně. Tato úloha vyžaduje ještě jednu z vašich metod.
task-inside-only = Tato úloha je dostupná jen v síti vaší organizace. Zkuste to znovu z této sítě nebo se obraťte na helpdesk.
task-inside-for-some = Některé účty nemohou tuto úlohu použít mimo síť vaší organizace. Pokud se nezdaří, zkuste to znovu v této síti nebo se obraťte na helpdesk.
task-moved-outside = Mimo síť vaší organizace vyžaduje tato úloha více metod. Spusťte ji znovu.
methods-too-few-outside = Mimo síť vaší organizace k tomu nemáte zaregistrováno dost metod. Zkuste to znovu v této síti nebo se obraťte na helpdesk.
methods-fewer-inside = V síti vaší organizace vyžaduje tato úloha méně metod.
registration-inside-only = Heslem se můžete zaregistrovat jen v síti své organizace.
registration-ended = Lhůta pro registraci heslem skončila.
registration-try-inside = Zkuste to znovu v této síti nebo se obraťte na helpdesk.
registration-ask-passcode = Požádejte helpdesk o dočasný přístupový kód; pracovníci správy a helpdesku o něj žádají správce.
registration-password-new = Vaše heslo bylo nedávno změněno, proto s ním zatím nelze zaregistrovat metodu.
registration-try-later = Vraťte se po { $at }, nebo kontaktujte helpdesk.
methods-too-few = Pro tuto úlohu nemáte zaregistrováno dost metod. Může vám pomoci helpdesk.
methods-too-few-staff = Pro tuto úlohu nemáte zaregistrováno dost metod a helpdesk tento účet nemůže měnit. Požádejte správce o nové heslo v adresáři a poté o dočasný přístupový kód.
reset-needs-notification = Toto heslo zde nelze resetovat, protože nelze odeslat e‑mail o resetování. Správce musí zkontrolovat poštovní server, zásadu a e‑mailovou adresu účtu.
happened-service-failed = Služba, která tuto metodu zajišťuje, vrátila neplatnou odpověď. Zkuste to znovu, nebo použijte jinou metodu.
app-title = Zadejte kód z aplikace
app-lead = Otevřete ověřovací aplikaci, kterou máte zaregistrovanou. Každý kód lze použít jednou.
app-two-codes = Pokud je správný kód odmítnut, hodiny zařízení možná nejdou přesně. Zadejte aktuální kód, počkejte na další a zadejte ho do stejného pole.
app-code = Kód z aplikace
app-or-recovery-code = Kód z aplikace nebo kód pro obnovení
new-app-title = Přidejte ověřovací aplikaci
new-app-lead = Naskenujte tento QR kód ověřovací aplikací, nebo do ní zadejte klíč. Pak zadejte kód, který aplikace zobrazí.
new-app-picture = QR kód pro aplikaci. V telefonu aplikaci otevře.
new-app-key = Klíč
new-app-open = Otevřít v aplikaci
new-app-wrong = Tento kód neodpovídá klíči na této stránce. Zkontrolujte klíč a čas v telefonu.
recovery-code = Kód pro obnovení
recovery-code-title = Zadejte kód pro obnovení
recovery-code-lead = Použijte kód ze seznamu, který jste si vytiskli nebo uložili, a škrtněte si ho. Na velikosti písmen, mezerách a spojovnících nezáleží.
not-a-recovery-code = { $count ->
    [one] Kód pro obnovení má { $count } znak (písmena a číslice).
    [few] Kód pro obnovení má { $count } znaky (písmena a číslice).
   *[other] Kód pro obnovení má { $count } znaků (písmena a číslice).
}
wrong-recovery-code = Tento kód pro obnovení není správný nebo už byl použit.
recovery-codes-left = { $count ->
    [one] zbývá { $count }
    [few] zbývají { $count }
   *[other] zbývá { $count }
}
new-codes-title = Uložte si kódy pro obnovení
new-codes-lead = Vytiskněte si je nebo opište a uschovejte je na bezpečném místě. Znovu se vám už nezobrazí. Každý lze použít jednou.
new-codes-kept = Kódy mám uložené
passkey-title = Použijte svůj přístupový klíč
passkey-lead = Prohlížeč si vyžádá otisk prstu, sken obličeje nebo PIN. Přístupový klíč může být v tomto zařízení, v telefonu nebo na klíči zabezpečení.
passkey-use = Použít přístupový klíč
passkey-none = Váš prohlížeč neposkytl přístupový klíč. Zkuste to znovu, nebo použijte jinou metodu.
passkey-needs-script = Přístupové klíče vyžadují JavaScript.
passkey-wrong-address = Přístupové klíče na této adrese nefungují. Otevřete web na obvyklé adrese, nebo použijte jinou metodu.
passkey-wrong = Tento přístupový klíč nebyl pro tento účet přijat. Zkontrolujte také uživatelské jméno.
new-passkey-title = Přidejte přístupový klíč
new-passkey-lead = Zvolte umístění, ke kterému se dostanete, i když se nebudete moci přihlásit k tomuto počítači, například telefon nebo klíč zabezpečení.
new-passkey-create = Vytvořit přístupový klíč
new-passkey-wrong = Tento přístupový klíč zde nelze použít. Jeho zařízení musí vyžadovat otisk prstu, sken obličeje nebo PIN. Zkuste to znovu, nebo použijte jiné zařízení.
new-passkey-known = Tento přístupový klíč už máte zaregistrovaný.
credentials-all = Všechny ověřovací aplikace, přístupové klíče, telefonní čísla a kódy pro obnovení. Bez jiné metody potřebujete k nové registraci dočasný přístupový kód od helpdesku.
credential-app = Ověřovací aplikace
credential-passkey = Přístupový klíč
credential-phone = Telefonní číslo
credential-recovery-codes = Kódy pro obnovení
credential-name = Název (nepovinné)
credential-name-hint = Něco, podle čeho metodu později poznáte, například „pracovní telefon“.
credential-used = Přidáno { $added }. Naposledy použito { $used }.
credential-unused = Přidáno { $added }. Od té doby nepoužito.
credentials-full = Dosáhli jste limitu. Nejprve některou položku odeberte.
methods-own-title = Vaše metody
methods-own-lead = Těmito metodami ověříte svou totožnost, když zapomenete heslo. Změny platí okamžitě.
methods-added = Metoda byla přidána.
methods-replace-lost = Pokud jste některé z těchto zařízení ztratili, odeberte ho a přidejte jinou metodu. Dokud ho neodeberete, mohl by ho použít nálezce.
methods-password-follows = Po této stránce si nastavíte nové heslo.
methods-last = Pokud tuto metodu odeberete a nebudete za ni mít náhradu, budete k nové registraci potřebovat dočasný přístupový kód.
methods-none-left = Než tuto stránku opustíte, přidejte metodu. Jinak budete k nové registraci potřebovat dočasný přístupový kód.
methods-confirm = Než cokoli změníte, potvrďte, že jste to vy
confirm-title = Potvrďte, že jste to vy
methods-confirm-other = Pokud nemůžete použít žádnou z těchto metod, požádejte helpdesk o dočasný přístupový kód. Správci a pracovníci helpdesku se obracejí na správce.
confirm-no-way = Nemáte žádnou metodu, kterou to lze potvrdit. Požádejte helpdesk o dočasný přístupový kód; pracovníci správy a helpdesku o něj žádají správce.
methods-least = { $count ->
    [one] Před dokončením přidejte další metodu. Potřebujete alespoň { $count } metodu.
    [few] Před dokončením přidejte další metodu. Potřebujete alespoň { $count } metody.
   *[other] Před dokončením přidejte další metodu. Potřebujete alespoň { $count } metod.
}
methods-add-more = Přidejte metodu. K resetování hesla jich zatím nemáte dost.
methods-questions = Bezpečnostní otázky
methods-registered = Zaregistrováno
methods-add-another = Přidat další metodu
methods-recommended = Doporučeno
methods-about-passkey = Potvrďte otiskem prstu, obličejem nebo kódem PIN na telefonu či bezpečnostním klíči.
methods-about-app = Aplikace ve vašem telefonu zobrazí kód. Použijte například Microsoft Authenticator nebo Google Authenticator.
methods-about-phone = Kód dostanete zprávou SMS nebo hovorem.
methods-about-recovery-codes = Seznam, který si vytisknete pro případ ztráty telefonu. Každý kód platí jednou.
methods-about-private-address = Kód dostanete do schránky, kterou otevřete bez pracovního hesla.
methods-about-questions = Zadáte odpovědi, které znáte jen vy.
ability-ready = Máte dost metod k resetování hesla.
ability-none = Heslo zatím nemůžete resetovat. Nejprve zaregistrujte další metody.
ability-needs-address = Heslo zatím nemůžete resetovat. Nejprve přidejte soukromou e‑mailovou adresu.
ability-missing-outside = Vaše metody stačí jen v síti vaší organizace. Chcete-li heslo resetovat z domova, zaregistrujte další.
ability-closed-outside = Heslo můžete resetovat jen v síti vaší organizace.
methods-remove-ask = Odebrat tuto metodu? Okamžitě přestane fungovat. Bez ní možná nebudete moci resetovat heslo, zejména z domova.
new-codes-ask = Nahradit vaše kódy? Staré okamžitě přestanou fungovat.
methods-remove = Odebrat
methods-back = Zpět na moje metody
methods-done = Hotovo
add-passkey = Přidat přístupový klíč
add-app = Přidat aplikaci
add-phone = Přidat číslo
change-phone = Změnit číslo
add-recovery-codes = Vytvořit nové kódy
add-first-codes = Vytvořit kódy
add-private-address = Přidat adresu
change-private-address = Změnit adresu
add-questions = Zvolit otázky
done-title-methods = Vaše metody byly uloženy
done-methods = Můžete je použít, když zapomenete heslo.
done-register-offer = Zatím nemáte registraci. Zaregistrujte se nyní, abyste si mohli zapomenuté heslo resetovat sami.

radius-lead = Zadejte kód z tokenu. Pokud vás telefon požádá o schválení, proveďte ho, zatímco tato stránka čeká.
radius-lead-caller = Zeptejte se volajícího na kód z jeho tokenu. Pokud ho telefon požádá o schválení, ať ho provede, zatímco tato stránka čeká.
radius-passcode = Kód z tokenu
radius-challenge = Jsou potřeba další údaje.
radius-challenge-caller = Jsou potřeba další údaje. Přečtěte volajícímu tento text.
radius-response = Odpověď
radius-wrong = Zadání nebylo přijato.
radius-too-long = Zadání je delší než jakýkoli kód z tokenu.
radius-over = Platnost této žádosti vypršela. Začněte znovu.
radius-unanswered = Schválení nepřišlo včas. Můžete to zkusit znovu.
radius-lead-push = Do telefonu pošleme žádost. Schvalte ji v něm.
provider-lead-sms = Na váš telefon pošleme SMS.
provider-lead-call = Zavoláme na váš telefon.
provider-lead-push = Do aplikace ve vašem telefonu pošleme oznámení.
provider-lead-caller = Tímto kontaktujete telefon volajícího. Než budete pokračovat, upozorněte ho na to.
provider-send-sms = Poslat zprávu
provider-send-call = Zavolat teď
provider-send-push = Poslat oznámení
provider-maybe-sent = Pokud se s vaším telefonem můžeme spojit, právě ho kontaktujeme.
provider-sent = Právě kontaktujeme telefon.
provider-sent-to = Kontaktujeme číslo
provider-code = Kód
provider-code-lead = Zadejte kód z telefonu nebo tokenu.
provider-code-lead-caller = Zeptejte se volajícího na kód z jeho telefonu nebo tokenu.
provider-not-a-code = Kód obsahuje jen číslice, a to alespoň čtyři.
provider-approve = Schvalte žádost v telefonu.
provider-approve-caller = Požádejte volajícího, aby žádost schválil ve svém telefonu.
provider-number = Žádost schvalte, jen pokud telefon zobrazuje toto číslo
provider-number-caller = Přečtěte volajícímu toto číslo. Žádost má schválit, jen pokud ho jeho telefon zobrazuje
provider-waiting = Čeká se na schválení…
provider-refused = Žádost byla zamítnuta. Můžete poslat další.
provider-expired = Platnost žádosti vypršela. Pošlete další.
provider-unreachable = Pro tuto metodu nemáme použitelné číslo ani účet. Použijte jinou metodu.
provider-message-code = { $code } je váš kód ({ $organisation }). Použijte ho, jen pokud jste o něj žádali.
provider-message-call = Váš kód je { $code }.
provider-message-approve = { $organisation } žádá o potvrzení, že jste to vy. Schvalte, jen pokud jste o to žádali.
new-phone-title = Zaregistrujte si telefonní číslo
new-phone-lead = Toto číslo nyní kontaktujeme, abychom potvrdili, že je vaše. Nahradí číslo, které jste zaregistrovali dříve.
new-phone-number = Telefonní číslo
new-phone-hint = Začněte znakem + a předvolbou země, například +420 601 123 456.
new-phone-wrong = Toto není úplné telefonní číslo. Začněte znakem + a předvolbou země.
new-phone-not-allowed = Toto číslo nemůžeme kontaktovat. Použijte jiné, bez čísla linky, nebo se zeptejte helpdesku, které země jsou povoleny.
new-phone-other = Použít jiné číslo

method-identity = Přihlásit se ve službě { $issuer }
identity-title = Prokažte svou totožnost ve službě { $issuer }
identity-lead = Přihlásíte se tam a pak se vrátíte na tuto stránku.
identity-go = Přejít do služby { $issuer }
identity-back = Jste zpět od zprostředkovatele identity
identity-other-site = Zprostředkovatel identity vás nemůže vrátit na tuto adresu. Začněte znovu na adrese { $site }.
identity-stale = Tato odpověď zprostředkovatele identity je příliš stará nebo patří k jinému přihlášení. Přihlaste se u něj znovu.
identity-declined = Zprostředkovatel identity vás nepřihlásil. Zkuste to znovu, nebo použijte jinou metodu.
identity-away = Zprostředkovatel identity vrátil neplatnou odpověď. Zkuste to znovu později, nebo použijte jinou metodu.
identity-clocks = Platnost odpovědi zprostředkovatele identity vypršela, nebo se čas zprostředkovatele a tohoto webu liší. Požádejte správce, aby hodiny porovnal.
identity-not-fresh = Zprostředkovatel identity použil dřívější přihlášení. Odhlaste se u něj a zkuste to znovu.
identity-unusable = Tento web nemůže přijmout odpověď zprostředkovatele identity. Správce najde příčinu v protokolu auditu.
identity-weak = Vaše přihlášení u zprostředkovatele identity nebylo dostatečně silné. Přihlaste se u něj s druhým faktorem.
signed-out = Jste odhlášeni
signed-out-lead = Ve službě { $issuer } jste stále přihlášeni. Dokud se tam neodhlásíte, může se zde kdokoli v tomto prohlížeči přihlásit za vás.
sign-out-at = Odhlásit se ze služby { $issuer }
identity-of-another = Identita, se kterou jste se přihlásili, nepatří k tomuto uživatelskému jménu.

sign-in-with = Přihlásit se přes { $issuer }
sign-in-kerberos = Použít přihlášení k Windows
sign-in-passkey = Raději použít přístupový klíč
sign-in-again = Tato část webu vyžaduje nedávné přihlášení. Přihlaste se znovu a vrátíte se do ní.
sign-in-stale = Nic se nezměnilo, protože tato akce vyžaduje nedávné přihlášení. Přihlaste se znovu a pak změnu zopakujte.
not-set-up = Tato služba ještě není nastavena, takže se nikdo nemůže přihlásit.
not-set-up-remedy = Otevřete jednorázový odkaz, který vypsal příkaz „passquorum init“. Další vypíše příkaz „passquorum access link“ na hostiteli uzlu.
sign-in-emergency-only = Heslo zde funguje jen u nouzových účtů.
sign-in-no-role = Váš účet nesmí tento web používat. Požádejte správce o roli.
sign-in-no-factor = Vaše role vyžaduje druhý faktor a vy nemáte žádný zaregistrovaný. Otevřete web Samoobsluha, zvolte úlohu pro registraci metod a jednu přidejte. Pak se přihlaste znovu.
sign-in-expired = Platnost tohoto přihlášení vypršela. Přihlaste se znovu.
sign-in-second-factor = Váš účet potřebuje pro tento web druhý faktor.
sign-in-passcode-lead = Chcete-li ho zaregistrovat, zadejte dočasný přístupový kód od správce. Na serveru kód vytvoří také příkaz „passquorum user passcode“.
sign-in-have-passcode = Mám dočasný přístupový kód
sign-in-passcode-hint = Jen pokud máte uzamčené nebo vypnuté heslo či metodu. Vydává ho správce a lze ho použít jednou.
sign-in-enrol = Zaregistrovat novou metodu
sign-in-no-ticket = Váš prohlížeč neodeslal lístek Kerberos. Potřebuje přihlášení k doméně a musí tomuto webu důvěřovat. Zvolte jiný způsob, nebo se obraťte na správce.
sign-in-ticket-refused = Lístek Kerberos vašeho prohlížeče byl odmítnut. Zvolte jiný způsob. Správce najde příčinu v protokolu auditu.

caller-methods-title = Ověřit volajícího některou metodou
caller-methods = Přečtěte volajícímu tyto možnosti a vyberte tu, kterou teď může použít.
caller-method-lead = Text níže je určen volajícímu. Přečtěte ho a zadejte, co volající řekne. Chybný kód se počítá, jako by ho zadal sám uživatel.
call-title = Potvrdit hovor s helpdeskem
call-lead = Pokračujte, jen pokud jste na helpdesk sami zavolali.
call-number = Potvrzovací číslo
call-wrong = Uživatelské jméno nebo číslo není správné, nebo platnost čísla vypršela. Zkontrolujte obojí, nebo požádejte helpdesk o nové číslo.
call-ended = Toto potvrzení už neplatí. Začněte znovu s novým číslem.
call-allows = Po potvrzení smí { $operator } z helpdesku u vašeho účtu provést toto:
call-elsewhere = Číslo bylo mezitím zadáno v jiném prohlížeči. Pokud jste to byli vy, pokračujte tam.
call-confirm = Potvrdit hovor
call-decline = Já jsem nevolal(a)
call-declined = Nic jste nepovolili. Sdělte helpdesku, kdo vám číslo dal.
call-wait = Hovor je potvrzen. Nechte tuto stránku otevřenou, dokud helpdesk neskončí.
call-passcode = Tento dočasný přístupový kód si zapište. Nikomu ho nesdělujte, ani helpdesku.
call-start = Vytvořit číslo pro volajícího
call-offer = Sdělte volajícímu číslo, které zadá v samoobsluze.
call-read = Požádejte volajícího, aby v samoobsluze zvolil „{ $task }“ a zadal toto číslo. Stránka bude pokračovat automaticky.
call-in-browser = Při použití čísla si volající zvolí heslo nebo uvidí dočasný přístupový kód jen ve svém prohlížeči.
call-impostor = Uživatel popřel, že volal na helpdesk ({ $at }). Volající může být podvodník.
wait-no-script = Tato stránka se sama neobnovuje. Pro novou kontrolu stiskněte „{ $button }“.
call-allow-password = Nechat volajícího zvolit heslo
call-granted-passcode = { $validity }. Volající teď může pokračovat ve svém prohlížeči.
call-granted = Volající teď může pokračovat ve svém prohlížeči.
did-create-number = { $who }: vytvořeno číslo pro volajícího
did-decline-call = Uživatel popřel, že volal na helpdesk
did-grant-to-caller = { $who }: volajícímu povoleno pokračovat v prohlížeči
caller-method-back = Zpět na uživatele
caller-method-not-offered = Touto metodou nelze tohoto volajícího ověřit. Vyhledejte uživatele znovu a zvolte některou z nabízených.
verify-nothing-registered = Tento uživatel nemá zaregistrováno nic, čím lze ověřit volajícího. Ověřte volajícího jiným způsobem.
verify-what-now = Pokud volající zná své heslo, požádejte ho, aby se zaregistroval na webu Samoobsluha. Pokud ne, předejte hovor správci, který může heslo resetovat v doméně.
another-way-title = Ověřit volajícího jiným způsobem
another-way-lead = Postupujte podle pravidel své organizace, například zavolejte zpět na známé číslo nebo si nechte ukázat průkaz. Co napíšete, se zaznamená do protokolu auditu s vaším jménem.
approvals = Schvalování
approval-tasks = Akce, které musí schválit druhá osoba
approval-ask = Požádat o schválení
approval-choose = Vyberte alespoň jednu akci.
approval-waiting = Žádost čeká na druhou osobu do { $until }.
approval-approvers = Kdo může schválit:
approval-check = Zkontrolovat znovu
approval-withdraw = Stáhnout žádost
approval-withdrawn = Žádost o schválení byla stažena.
approval-granted = Žádost byla schválena.
approval-valid = Žádost byla schválena. Platí to do { $until }.
approval-denied = Žádost byla zamítnuta.
approval-other = { $operator } má pro tohoto uživatele otevřenou žádost. Nová žádost ji nahradí.
approval-replaced = Vaši žádost nahradila žádost, kterou podal operátor { $operator }.
approval-replaces = Vaše žádost nahradila žádost, kterou podal operátor { $operator }.
approval-not-covered = Schválení se na tuto akci nevztahuje nebo se na ni vztahovat přestalo. Stáhněte žádost a požádejte znovu.
approval-no-manager = Uživatel nemá nadřízeného, který by mohl žádost schválit. Nadřízený potřebuje silnou metodu, kterou má už sedm dní. Předejte hovor správci.
approval-barred = Nemůžete schvalovat: helpdesk nedávno změnil váš účet, nebo jste proti změně vznesli námitku. Rozhodnout musí někdo jiný.
approval-weak-method = Touto metodou nemůžete schvalovat. Začněte znovu se silnou metodou, kterou máte už sedm dní, nebo řekněte helpdesku, ať požádá někoho jiného.
approval-denied-before = Dřívější žádost pro tohoto uživatele byla zamítnuta ({ $at }).
approval-own = Toto je vaše vlastní žádost. Rozhodnout musí někdo jiný.
approval-none = Nečeká na vás žádná žádost.
approval-not-open = Tato žádost už není otevřená. Helpdesk může podat novou.
approval-summary = { $operator } žádá o souhlas s provedením těchto akcí pro uživatele { $user }:
approval-link = Odeslat na { $to } odkaz, který platí od { $from }. Kdo odkaz dostane, získá účet.
approval-remove = Odebrat tyto metody: { $methods }.
approval-clear = Uzavřít hlášení, takže pozastavené metody budou opět fungovat, pokud nebudou odebrány.
approval-reason = Důvod:
approval-warning = Schvalte pouze tehdy, pokud jste si sami ověřili, že tato osoba požádala o pomoc.
approval-review = Posoudit žádost
approval-approve = Schválit
approval-deny = Zamítnout
who-manager = Nadřízený
did-request-approval = { $who }: žádost o schválení
did-approve = { $who }: schválení žádosti
did-deny = { $who }: zamítnutí žádosti
did-use-approval = { $who }: použití schválení
did-withdraw-request = { $who }: stažení žádosti
did-restore-approval = Akce nic nezměnila, takže její schválení opět platí
another-way-reason = Jak jste volajícího ověřili a proč právě takto?
another-way = Potvrzuji ověření volajícího
ticket-number = Číslo tiketu pro další akce
reason-length = { $most ->
    [one] Napište { $least } až { $most } znak.
    [few] Napište { $least } až { $most } znaky.
   *[other] Napište { $least } až { $most } znaků.
}
user-methods = Metody
registered-other-methods = Žádné; zaregistrován s jinými metodami
lost-method = Odebrat metodu
lost-method-choose = Vyberte metodu, kterou chcete odebrat.
lost-method-removed = Metoda je odebrána.
lost-method-last = Toto je poslední metoda. Pokud za ni uživatel nemá náhradu, potřebuje k nové registraci dočasný přístupový kód.
lost-method-removed-last = Metoda je odebrána. Byla poslední. Pokud za ni uživatel nemá náhradu, potřebuje k nové registraci dočasný přístupový kód.
lost-method-gone = Uživatel už tuto metodu nemá.
lost-method-instead = Ztracené zařízení? Přidělte dočasný přístupový kód. Uživatel s ním může metodu odebrat v samoobsluze. Odebrat ji může také správce.
lost-method-verify = Ztracené zařízení? Nejprve ověřte volajícího. Poté se na této stránce zobrazí „{ $action }“.
lost-method-manual = Pokud volající nemá jinou metodu, zvolte „{ $way }“.
lost-method-approval = Tam vyberte „{ $action }“ a požádejte o schválení.
lost-method-remains = Kód ztracené zařízení neodebere. Řekněte volajícímu, ať kód zadá v samoobsluze, odebere tam ztracená zařízení a přidá novou metodu.

offline-task = Resetování pro počítač mimo síť
offline-legend = Co zobrazuje váš počítač
offline-computer = Název počítače
offline-challenge = Kód výzvy
offline-challenge-optional = Chcete-li nastavit heslo bez kódu odpovědi pro počítač, nechte pole prázdné.
offline-name-invalid = Zadejte název počítače tak, jak ho počítač zobrazuje.
offline-challenge-length = Zadejte 10 písmen a číslic kódu výzvy.
offline-challenge-mistyped = V kódu výzvy je překlep. Porovnejte ho s obrazovkou počítače.
offline-not-for-you = Offline resetování není pro váš účet k dispozici. Počítač přijme nové heslo teprve po připojení k firemní síti.
offline-account-closed = Účet je zakázán nebo jeho platnost vypršela, takže pro něj žádný počítač kód odpovědi nedostane.
offline-not-allowed = Žádný počítač s tímto názvem nesmí resetovat hesla offline. Zkontrolujte název.
offline-not-enrolled = Tento počítač není zaregistrován k offline resetování. Musí se nejprve připojit k firemní síti.
offline-other-computer = Tento kód výzvy nepochází z tohoto počítače. Zkontrolujte název počítače.
offline-revoked = Správce tomuto počítači odebral možnost offline resetování.
offline-unknown-key = Tento počítač používá klíč, který tato služba nemá: klíč byl vyřazen, nebo byla služba obnovena ze starší zálohy. Počítač se musí nejprve připojit k firemní síti.
offline-answered = Na tento kód výzvy už bylo odpovězeno. Nový získáte restartováním počítače.
offline-restored = Tato služba byla právě obnovena ze zálohy a do { $until } neodpovídá na žádný kód výzvy. Potom to zkuste znovu s novým kódem výzvy.
offline-no-response = Nové heslo je nastaveno, ale kód odpovědi pro počítač se nepodařilo vytvořit. Chcete-li ho získat, nastavte heslo znovu.
offline-done-title = Zadejte tento kód odpovědi do počítače
offline-done = Vaše nové heslo je nastaveno. Počítač si vyžádá tento kód odpovědi a potom stejné nové heslo.
offline-done-more = Kód platí jednou, pro vás a na tomto počítači. Dokud ho nezadáte, počítač nerestartujte. Kód nikomu nesdělujte.
offline-callers-computer = Pokud je počítač volajícího mimo síť
offline-callers-computer-hint = Zadejte, co zobrazuje jeho přihlašovací obrazovka. Jinak nechte tato pole prázdná.
offline-response = Kód odpovědi pro počítač
offline-read-aloud = Přečtěte ho volajícímu. Počítač si vyžádá tento kód odpovědi a potom nové heslo.
spelling-alphabet = Adam Božena Cyril David Emil František Gustav Helena Ivan Josef Karel Ludvík Marie Norbert Oto Petr Quido Rudolf Svatopluk Tomáš Urban Václav Whisky Xaver Ypsilon Zuzana

link-title = První heslo
link-lead = Vítejte. Nyní si zvolíte heslo a nastavíte vše potřebné pro případ, že byste ho někdy zapomněli. Zabere to asi pět minut.
link-not-whole = Tento odkaz není úplný. Otevřete ho znovu ze zprávy, nebo ho zkopírujte celý.
link-not-yet = Tento odkaz platí od { $from }. Potom ho otevřete znovu.
objection-title = To jsem nebyl(a) já
objection-lead = Pokud jste akci uvedenou v e‑mailu neprovedli ani o ni nežádali, uzamkněte svou samoobsluhu na 24 hodin. Tím také pozastavíte použité nebo přidané metody a upozorníte správce.
objection-paste = Vložte odkaz z e‑mailu
objection-confirm = Zablokovat resetování hesla k mému účtu
objection-done = Vaše samoobsluha je uzamčena. Ihned kontaktujte helpdesk: někdo jiný se možná stále může přihlásit k vašemu účtu. Správci a pracovníci helpdesku se obracejí na správce.
objection-void = Platnost odkazu vypršela, nebo už bylo hlášení odesláno. Kontaktujte helpdesk. Správci a pracovníci helpdesku se obracejí na správce.
objection-locked = Samoobsluha je uzamčena po hlášení „To jsem nebyl(a) já“. Uzamčení skončí { $until }. Pozastavené metody zůstanou pozastavené i poté, proto kontaktujte helpdesk. Správci a pracovníci helpdesku se obracejí na správce.
objection-summary = Nahlášeno { $at } k e‑mailu z { $notice }. Někdo jiný může znát heslo nebo odpovědi a může být volajícím.
objection-password = Se současným heslem se možná stále může přihlásit někdo jiný.
objection-methods = Tyto metody jsou pozastaveny, protože je mohl použít nebo přidat někdo jiný:
objection-remove-step = Odebrat metody, které může mít někdo jiný
objection-remove = Odebrat tyto metody
objection-passcode = Dočasný přístupový kód schválený nebo přidělený před nahlášením stále platí. Nechte ho ihned zneplatnit.
objection-approval = Žádost o schválení podaná před nahlášením stále platí.
objection-bars = Během tohoto uzamčení nelze volajícího ověřit žádným číslem. Pozastavenou metodou to nelze nikdy.
objection-resolved = Nahlášeno { $at }. Hlášení je uzavřeno.
objection-removed = Metody byly odebrány.
objection-outside-methods = Tyto metody jsou pozastaveny do uzavření hlášení. Nejprve je nechte zkontrolovat nebo nahradit:
objection-clear-lead = Uzavřením se samoobsluha odemkne a všechny pozastavené metody budou opět fungovat. Nejprve odeberte ty, které může mít někdo jiný.
objection-clear = Uzavřít hlášení
objection-cleared = Hlášení je uzavřeno. Samoobsluha je odemčena a žádná metoda není pozastavena.
objection-none = Tento uživatel nemá žádné otevřené hlášení.
objection-not-clearable = Není žádné hlášení, které by helpdesk mohl uzavřít. Pokud je nějaké otevřené, obraťte se na správce.
objection-staff = Odebrat metody tohoto účtu nebo uzavřít jeho hlášení může jen správce.
objection-only-alerted = Vaše hlášení je zaznamenáno. Nic se nově neuzamyká, protože tento e‑mail se týká obnovení přístupu schváleného po dřívějším hlášení. Ihned kontaktujte helpdesk. Správci a pracovníci helpdesku se obracejí na správce.
method-suspended = Tato metoda je pozastavena kvůli hlášení „To jsem nebyl(a) já“. Použijte jinou, nebo se obraťte na helpdesk; pracovníci správy a helpdesku se obracejí na správce.
credential-suspended = Pozastaveno. { $usage }
credential-void = Už nefunguje, protože se změnila adresa tohoto webu. { $usage }
verdict-suspended = Nemůže resetovat: metody jsou po hlášení „To jsem nebyl(a) já“ pozastaveny.
did-object = Hlášení „To jsem nebyl(a) já“
did-clear-objection = { $who }: uzavření hlášení
link-void = Tento odkaz už nefunguje: byl použit, vypršela jeho platnost, nebo byl zneplatněn. Pokud jste si ještě nezvolili heslo, obraťte se na helpdesk.
link-message = { $organisation }: zvolte si heslo (odkaz platí od { $from }): { $link }
link-send = Poslat odkaz
link-send-lead = Tento účet je nový. Pomocí odkazu si uživatel zvolí heslo a zaregistruje se. Kdo získá odkaz, získá i účet, proto použijte adresu z personální evidence.
link-to-email = Soukromá e‑mailová adresa
link-to-any = Soukromá e‑mailová adresa nebo telefonní číslo
link-from = První den (prázdné znamená dnes)
link-sent = Odkaz je na cestě na { $to }. Lze ho použít jednou, od { $from } do { $until }.
fact-link = Odkaz pro první heslo
link-valid = Odeslán, platí od { $from } do { $until }
link-withdraw = Zneplatnit odkaz
link-withdrawn = Odkaz je zneplatněn.
link-not-an-email = Zadejte e‑mailovou adresu, například jmeno@example.com.
link-not-a-number = Zadejte e‑mailovou adresu nebo telefonní číslo s předvolbou země, které smí poskytovatel kontaktovat.
link-not-a-date = Zadejte datum ve tvaru rok-měsíc-den, například 2027-03-01.
link-no-mail-server = Není nastaven žádný poštovní server. Požádejte správce, aby ho přidal.
link-too-many = Tento účet obdržel příliš mnoho odkazů. Zkuste to znovu po { $until }.
link-notice-task = Odeslání odkazu pro první heslo
link-too-late = Účet se považuje za nový jen do { $until }. Zvolte dřívější den.
link-not-in-policy = Na tohoto uživatele se nevztahuje žádná zásada s odkazy pro první heslo. Správce je může zapnout.
link-not-for-privileged = Pracovníci správy a helpdesku, přístupové účty a účty chráněné doménou odkaz nedostávají. Heslo jim nastavuje správce.
link-needs-active-directory = Odkazy pro první heslo fungují jen s Active Directory.
link-has-logged-on = Tento účet se už někdy přihlásil, nebo přístupový účet nesmí tento údaj číst. Odkaz nedostane; použijte dočasný přístupový kód.
link-account-too-old = Tento účet je starší, než zásada pro odkaz povoluje, nebo jeho stáří není známo. Použijte dočasný přístupový kód.
link-had-methods = Tento uživatel už dříve nějakou metodu měl, takže odkaz nedostane. Potřebuje dočasný přístupový kód.
link-has-methods = Tento uživatel je už zaregistrován, takže odkaz nedostane. Heslo si může resetovat sám.
did-send-link = { $who }: odeslání odkazu pro první heslo
did-use-link = { $who }: použití odkazu pro první heslo

contact-name = Evidovaný kontakt
contact-from = { $contact }, od { $from }
contact-serves-later = Od { $at } se budete moci zaregistrovat i odsud.
method-contact = Poslat kód na můj soukromý kontakt, který eviduje moje organizace
contact-code-title = Zadejte kód, který vám pošleme
contact-sent-to = Poslali jsme kód na váš soukromý kontakt, který eviduje vaše organizace:
contact-register-first = Než si odsud změníte heslo, zaregistrujte si metodu
contact-objection-title = Tento kontakt je nesprávný
contact-objection-lead = Pokud soukromý kontakt ve zprávě není váš nebo jste ho nechtěli změnit, pozastavte ho. Nebudou na něj pak chodit kódy k vašemu účtu a správci dostanou upozornění. Nic jiného se neuzamkne.
contact-objection-confirm = Pozastavit kontakt
contact-objection-done = Kontakt je pozastaven. Sdělte personálnímu oddělení ten správný a požádejte správce o uzavření svého hlášení.
did-object-to-contact = Uživatel nahlásil svůj evidovaný kontakt jako nesprávný
contact-message-changed = { $organisation } už toto číslo pro váš účet nepoužívá. Pokud je to chyba, nahlaste ji: { $link }
contact-message-invitation = { $organisation } vás žádá o registraci, abyste si mohli sami resetovat heslo: { $link }

vouch-title = Získat dočasný přístupový kód pro kolegu
vouch-own-name = Pro nadřízené a jejich zástupce. Nejprve zadejte své vlastní uživatelské jméno.
vouch-lead = S tímto kódem si kolega může nastavit nové heslo, proto ho nedávejte nikomu jinému. Kolega dostane e‑mail s vaším jménem.
vouch-report = Kdo kód potřebuje?
vouch-name = Celé jméno nebo uživatelské jméno kolegy
vouch-confirm = Tuto osobu jsem sám (sama) viděl(a) nebo s ní mluvil(a) a o kód požádala
vouch-get = Získat kód
vouch-choose = Vyberte nebo zadejte právě jednu osobu.
vouch-unconfirmed = Kód získávejte jen pro někoho, koho jste sami viděli nebo s kým jste sami mluvili, a zde to potvrďte.
vouch-not-found = Pro nikoho s tímto jménem nemůžete kód získat. Zkontrolujte, jak je napsáno, nebo použijte uživatelské jméno.
vouch-user-waits = Tato osoba už má nepoužitý kód či odkaz, nebo nahlásila „To jsem nebyl(a) já“. Musí ho použít, nebo kontaktovat helpdesk.
vouch-nobody = Není nikdo, pro koho můžete získat kód. Mohou to jen nadřízení a jejich zástupci, pokud nejsou správci ani pracovníky helpdesku.
vouch-weak-method = K získání kódu pro kolegu potřebujete silnou metodu a smíte použít jen metody, které máte už sedm dní.
vouch-disputed = Kód nemůžete získat, dokud helpdesk neuzavře hlášení: kolega, který od vás kód dostal, nahlásil „To jsem nebyl(a) já“.
vouch-helped = Kód nemůžete získat asi týden poté, co vám někdo pomohl s přístupem k vašemu účtu nebo co jste nahlásili „To jsem nebyl(a) já“.
vouch-limit = Během týdne jste získali tři kódy. Další můžete získat od { $at }.
vouch-code-for = Tento kód smí dostat jen { $user }, a to osobně nebo telefonicky. Funguje jednou, od { $from } do { $until }, pod volbou „Mám dočasný přístupový kód“.
vouch-code-ended = Kód byl použit nebo už neplatí.
vouched-needs-more = Mimo síť vaší organizace vyžaduje tento dočasný přístupový kód ještě jedno ověření. Pokud žádné nemáte, použijte kód v síti organizace: zůstává nevyužitý.
done-vouched = { $voucher } se za vás zaručil(a) a získal(a) váš dočasný přístupový kód.
