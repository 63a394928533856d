password-reset-subject = Vaše heslo bylo resetováno
password-reset =
    Dobrý den, { $user_name },

    heslo vašeho účtu { $account } bylo dne { $time } resetováno pomocí úlohy „{ $task }“.

    Pokud jste to byli vy, nemusíte nic dělat. Pokud ne, ihned kontaktujte helpdesk: vaším ověřením totožnosti mohl projít někdo jiný.

    { $organisation }
    { $site }

password-changed-subject = Vaše heslo bylo změněno
password-changed =
    Dobrý den, { $user_name },

    heslo vašeho účtu { $account } bylo dne { $time } změněno.

    Pokud jste to byli vy, nemusíte nic dělat. Pokud ne, ihned kontaktujte helpdesk: vaše heslo zná někdo jiný.

    { $organisation }
    { $site }

account-unlocked-subject = Váš účet byl odemknut
account-unlocked =
    Dobrý den, { $user_name },

    váš účet { $account } byl dne { $time } odemknut. Vaše heslo se nezměnilo.

    Pokud jste to nebyli vy, ihned kontaktujte helpdesk: vaším ověřením totožnosti mohl projít někdo jiný.

    { $organisation }
    { $site }

registered-subject = Jste zaregistrováni do samoobsluhy
registered =
    Dobrý den, { $user_name },

    k vašemu účtu { $account } byly dne { $time } zaregistrovány bezpečnostní otázky. Pomocí svých odpovědí si můžete sami resetovat heslo a odemknout účet.

    Pokud jste to nebyli vy, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

profile-changed-subject = Vaše bezpečnostní otázky byly změněny
profile-changed =
    Dobrý den, { $user_name },

    bezpečnostní otázky vašeho účtu { $account } byly dne { $time } změněny.

    Pokud jste to byli vy, nemusíte nic dělat. Pokud ne, ihned kontaktujte helpdesk: někdo jiný může znát odpovědi, kterými lze resetovat vaše heslo.

    { $organisation }
    { $site }

task-done-subject = Provedeno: { $task }
task-done =
    Dobrý den, { $user_name },

    u vašeho účtu { $account } byla dne { $time } provedena úloha „{ $task }“.

    Pokud jste to nebyli vy, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

task-failed-subject = Neprovedeno: { $task }
task-failed =
    Dobrý den, { $user_name },

    úlohu „{ $task }“ se u vašeho účtu { $account } dne { $time } nepodařilo dokončit ({ $reason }).

    Můžete to zkusit znovu. Pokud se to opět nezdaří, obraťte se na helpdesk a sdělte kód v závorce. Pokud jste to nebyli vy, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

lock-lifted-subject = Helpdesk vám odemkl samoobsluhu
lock-lifted =
    Dobrý den, { $user_name },

    samoobsluha byla pro váš účet { $account } uzamčena. Helpdesk ji dne { $time } odemkl.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

helpdesk-reset-subject = Helpdesk resetoval vaše heslo
helpdesk-reset =
    Dobrý den, { $user_name },

    helpdesk dne { $time } nastavil nové heslo k vašemu účtu { $account }. Vaše staré heslo už neplatí.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk: vaším jménem mohl volat někdo jiný.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = Helpdesk odemkl váš účet
helpdesk-unlocked =
    Dobrý den, { $user_name },

    helpdesk dne { $time } odemkl váš účet { $account }. Vaše heslo se nezměnilo.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

account-not-locked-subject = Váš účet nebyl uzamčen
account-not-locked =
    Dobrý den, { $user_name },

    dne { $time } bylo vyžádáno odemknutí vašeho účtu { $account }, účet však nebyl uzamčen. Vaše heslo se nezměnilo.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

helpdesk-enabled-subject = Helpdesk povolil váš účet
helpdesk-enabled =
    Dobrý den, { $user_name },

    helpdesk dne { $time } povolil váš účet { $account }. Vaše heslo se nezměnilo.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

must-change-password-subject = Musíte si změnit heslo
must-change-password =
    Dobrý den, { $user_name },

    helpdesk vás dne { $time } požádal o změnu hesla k vašemu účtu { $account }. Při příštím přihlášení si musíte zvolit nové.

    Pokud nevíte proč, zeptejte se helpdesku.

    { $organisation }
    { $site }

must-update-profile-subject = Zvolte si nové bezpečnostní otázky
must-update-profile =
    Dobrý den, { $user_name },

    helpdesk vás dne { $time } požádal, abyste si pro svůj účet { $account } zvolili nové bezpečnostní otázky. Musíte si je zvolit při příštím použití tohoto webu.

    Pokud nevíte proč, zeptejte se helpdesku.

    { $organisation }
    { $site }

passcode-delivery-subject = Váš dočasný přístupový kód
passcode-delivery =
    Dobrý den, { $user_name },

    helpdesk dne { $time } přidělil k vašemu účtu { $account } dočasný přístupový kód. Můžete ho jednou použít k obnovení přístupu k účtu.

    { $code }

    Platí od { $valid_from } do { $expires }. Nikomu ho nesdělujte, ani helpdesku.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk: vaším jménem mohl volat někdo jiný.

    { $organisation }
    { $site }

passcode-assigned-subject = Helpdesk vám přidělil dočasný přístupový kód
passcode-assigned =
    Dobrý den, { $user_name },

    helpdesk dne { $time } přidělil k vašemu účtu { $account } dočasný přístupový kód. Můžete ho jednou použít k obnovení přístupu k účtu.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk: vaším jménem mohl volat někdo jiný.

    { $organisation }
    { $site }

staff-passcode-subject = Správce vám přidělil dočasný přístupový kód
staff-passcode =
    Dobrý den, { $user_name },

    Dočasný přístupový kód pro { $account } platí jednou, a to jen při přihlášení personálu spolu s heslem:

    { $site }/helpdesk/
    { $site }/admin/

    Pokud jste o to nežádali, ihned kontaktujte helpdesk: vaším jménem mohl volat někdo jiný.

    { $organisation }

one-time-code-subject = Váš kód pro úlohu „{ $task }“
one-time-code =
    Dobrý den, { $user_name },

    váš kód je { $code }.

    Zadejte ho na stránce, která o něj požádala. Lze ho použít jednou a jen po krátkou dobu. Nikomu ho nesdělujte: helpdesk ho po vás nikdy nebude chtít.

    Pokud jste o kód nežádali, pokusil se váš účet { $account } použít někdo jiný. Oznamte to helpdesku.

    { $organisation }
    { $site }

administrator-done-subject = Samoobsluha: { $task }, provedeno pro účet { $account }
administrator-done =
    Úloha „{ $task }“ byla dne { $time } provedena pro uživatele { $user_name } ({ $account }).

    { $organisation }
    { $site }

objection-link = Nebyli jste to vy? Uzamkněte svou samoobsluhu tímto odkazem. Funguje jednou a platí sedm dní:

report-cleared-subject = Vaše hlášení bylo uzavřeno
report-cleared =
    Dobrý den, { $user_name },

    hlášení „To jsem nebyl(a) já“ pro váš účet { $account } bylo dne { $time } uzavřeno. Samoobsluha je odemčena a všechny pozastavené metody, které nebyly odebrány, opět fungují.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Hlášení „To jsem nebyl(a) já“ během obnovení přístupu ({ $account })
administrator-recovery-objection =
    Hlášení „To jsem nebyl(a) já“
    { $user_name } ({ $account }), { $time }

    Nic nebylo uzamčeno ani pozastaveno, protože e-mail se týká dočasného přístupového kódu schváleného po dřívějším hlášení. Buď schránku čte někdo jiný, nebo kód dostala nesprávná osoba. Zeptejte se uživatele.

    { $organisation }
    { $site }

administrator-objection-subject = Hlášení „To jsem nebyl(a) já“ ({ $account })
administrator-objection =
    Hlášení „To jsem nebyl(a) já“
    { $user_name } ({ $account }), { $time }

    Samoobsluha je uzamčena na 24 hodin a dotčené metody jsou pozastaveny. Heslo stále platí. Ihned zkontrolujte účet: je uveden v přehledu na webu pro správu.

    { $organisation }
    { $site }

administrator-security-subject = Nastavení zabezpečení v organizaci { $organisation } se změnilo
administrator-security =
    Níže uvedená změna byla provedena { $time }. Pokud jste ji nečekali, ihned zkontrolujte protokol auditu na webu pro správu.

    { $site }

administrator-failed-subject = Samoobsluha: { $task }, nezdařilo se pro účet { $account }
administrator-failed =
    Úloha „{ $task }“ pro uživatele { $user_name } ({ $account }) se dne { $time } nezdařila: { $reason }.

    Podrobnosti najdete v protokolu auditu na webu pro správu.

    { $organisation }
    { $site }

test-subject = Testovací e-mail organizace { $organisation }
test =
    Toto je test poštovních serverů organizace { $organisation }. Byl odeslán dne { $time }.

    Servery fungují. Nemusíte nic dělat.

    { $site }

registration-invitation-subject = Nastavit obnovení hesla
registration-invitation =
    Dobrý den, { $user_name },

    v samoobsluze si můžete sami nastavit nové heslo ke svému účtu { $account }, když ho zapomenete, a také si účet odemknout, a to kdykoli a bez telefonování. Zaregistrujte se nyní. Zabere to několik minut:

    { $site }

    { $organisation }

registration-reminder-subject = Připomenutí: nastavit obnovení hesla
registration-reminder =
    Dobrý den, { $user_name },

    pro svůj účet { $account } jste si ještě nenastavili způsob ověřování totožnosti. Bez toho si nemůžete sami nastavit nové heslo, když ho zapomenete. Zaregistrujte se nyní. Zabere to několik minut:

    { $site }

    { $organisation }

registration-passcode-subject = Nastavit obnovení hesla
registration-passcode =
    Dobrý den, { $user_name },

    K registraci účtu { $account } potřebujete dočasný přístupový kód. Požádejte helpdesk o dočasný přístupový kód; pracovníci správy a helpdesku o něj žádají správce. Kód poté zadejte zde:

    { $site }

    { $organisation }

registration-incomplete-subject = Přidejte další metodu pro resetování hesla
registration-incomplete =
    Dobrý den, { $user_name },

    Váš účet { $account } potřebuje další metodu, jinak možná nebudete moci obnovit zapomenuté heslo. Resetování z domova může vyžadovat více metod než v práci. Přidání zabere několik minut:

    { $site }

    { $organisation }

registration-codes-void-subject = Vaše kódy pro obnovení už nefungují
registration-codes-void =
    Dobrý den, { $user_name },

    Tato služba byla po výpadku obnovena a kódy pro obnovení k vašemu účtu { $account } už nefungují. Zaregistrujte se znovu pomocí hesla, abyste je mohli resetovat, když je zapomenete:

    { $site }

    { $organisation }

registration-deadline = Zaregistrujte se do { $deadline }. Poté budete potřebovat dočasný přístupový kód od helpdesku.
registration-location = Heslem se můžete zaregistrovat jen v síti své organizace. Jinde potřebujete dočasný přístupový kód od helpdesku.

update-invitation-subject = Aktualizujte si bezpečnostní otázky
update-invitation =
    Dobrý den, { $user_name },

    vaše organizace změnila pravidla pro bezpečnostní otázky. Otázky vašeho účtu { $account } je už nesplňují.

    Zvolte si prosím nové, abyste si i nadále mohli sami resetovat zapomenuté heslo. Otevřete tuto adresu a změňte si otázky:

    { $site }

    { $organisation }

update-reminder-subject = Připomenutí: vaše bezpečnostní otázky jsou zastaralé
update-reminder =
    Dobrý den, { $user_name },

    bezpečnostní otázky vašeho účtu { $account } stále nesplňují pravidla vaší organizace.

    Zvolte si prosím nové. Otevřete tuto adresu a změňte si otázky:

    { $site }

    { $organisation }

password-expiry-subject = Platnost vašeho hesla brzy vyprší
password-expiry =
    Dobrý den, { $user_name },

    platnost hesla vašeho účtu { $account } vyprší dne { $expires }. Potom se s ním nebudete moci přihlásit, dokud ho nezměníte.

    Změňte si ho do té doby na svém počítači nebo zde:

    { $site }

    { $organisation }

address-code-subject = Váš kód pro úlohu „{ $task }“
address-code =
    Dobrý den,

    váš kód je { $code }.

    Zadejte ho na stránce, která o něj požádala, a tuto adresu tím zaregistrujete. Lze ho použít jednou a jen po krátkou dobu. Nikomu ho nesdělujte.

    Pokud jste o kód nežádali, zadal někdo vaši adresu omylem. Nemusíte nic dělat.

    { $organisation }
    { $site }

private-address-changed-subject = Vaše soukromá e-mailová adresa byla změněna
private-address-changed =
    Dobrý den, { $user_name },

    soukromá e-mailová adresa vašeho účtu { $account } byla dne { $time } zaregistrována, změněna nebo odebrána.

    Pokud jste to byli vy, nemusíte nic dělat. Pokud ne, ihned kontaktujte helpdesk: kdokoli, kdo může číst poštu na této adrese, by mohl resetovat vaše heslo.

    { $organisation }
    { $site }

method-added-subject = K vašemu účtu byla přidána metoda
method-added =
    Dobrý den, { $user_name },

    k vašemu účtu { $account } byla dne { $time } přidána metoda ověření:

    { $method }

    Pokud jste to byli vy, nemusíte nic dělat. Pokud ne, ihned kontaktujte helpdesk: osoba, která ji přidala, by mohla resetovat vaše heslo.

    { $organisation }
    { $site }

first-password-subject = { $organisation }: zvolte si heslo
first-password =
    Dobrý den, { $user_name },

    váš účet v organizaci { $organisation } je připraven. Vaše uživatelské jméno je { $account }.

    Otevřete tento odkaz a zvolte si heslo:

    { $link }

    Lze ho použít jednou, od { $valid_from } do { $expires }. Nepřeposílejte ho: kdo ho má, může převzít váš účet.

    Pokud jste tento e-mail nečekali, odstraňte ho.

    { $organisation }

approval-request-subject = Helpdesk vás žádá o schválení
approval-request =
    Helpdesk potřebuje vaše schválení, aby mohl pomoci uživateli { $user_name } ({ $account }). Zde ověřte svou totožnost a rozhodněte do { $expires }:

    { $link }

    Schvalte pouze tehdy, pokud jste si sami ověřili, že tato osoba požádala o pomoc.

    { $organisation }

method-removed-subject = Z vašeho účtu byla odebrána metoda
method-removed =
    Dobrý den, { $user_name },

    z vašeho účtu { $account } byla dne { $time } odebrána metoda ověření:

    { $method }

    Pokud jste to udělali vy nebo jste o to požádali, nemusíte nic dělat. Pokud ne, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

task-unknown-subject = Výsledek neznáme: { $task }
task-unknown =
    Dobrý den, { $user_name },

    Nevíme, zda se úloha „{ $task }“ pro účet { $account } dne { $time } provedla.

    Než to zkusíte znovu, zkontrolujte, zda se změna provedla.

    Pokud jste to nebyli vy, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

administrator-unknown-subject = Výsledek neznáme: { $task } ({ $account })
administrator-unknown =
    Nevíme, zda se úloha „{ $task }“ pro účet { $account } dne { $time } provedla.

    Podrobnosti najdete v protokolu auditu na webu pro správu.

    { $organisation }
    { $site }

passcode-vouched-subject = Kolega pro vás získal dočasný přístupový kód
passcode-vouched =
    Dobrý den, { $user_name },

    { $voucher } dne { $time } získal(a) dočasný přístupový kód k vašemu účtu { $account }. Kdo ho má, může nastavit nové heslo.

    Pokud jste o to nežádali, ihned kontaktujte helpdesk.

    { $organisation }
    { $site }

contact-recorded-subject = Váš soukromý kontakt byl zaevidován
contact-recorded =
    Dobrý den, { $user_name },

    vaše organizace zaevidovala k vašemu účtu { $account } tento soukromý kontakt: { $contact }

    Nahrazuje případný dřívější kontakt, proto zkontrolujte, zda je napsán správně. Po sedmi dnech na něj mohou chodit kódy, které vám pomohou se zaregistrovat a resetovat heslo z domova. Takový kód sám o sobě nikdy nestačí. Pokud je kontakt váš, nemusíte nic dělat.

    { $organisation }

contact-removed-subject = Váš soukromý kontakt byl odebrán
contact-removed =
    Dobrý den, { $user_name },

    vaše organizace odebrala soukromý kontakt, který evidovala k vašemu účtu { $account }. Kódy na něj už chodit nebudou. Mohl ho nahradit jiný kontakt.

    { $organisation }

contact-objection-link = Je to chyba? Nahlaste ji tímto odkazem a na žádný evidovaný kontakt nepřijde kód k vašemu účtu. Odkaz platí sedm dní:

administrator-contact-objection-subject = Evidovaný kontakt byl nahlášen jako nesprávný ({ $account })
administrator-contact-objection =
    Evidovaný kontakt byl nahlášen jako nesprávný
    { $user_name } ({ $account }), { $time }

    Kontakt je pozastaven a nic jiného není uzamčeno. Zeptejte se uživatele a personálního oddělení, ověřte, kdo kontakt importoval, a poté hlášení uzavřete na stránce uživatele na webu pro správu.

    { $organisation }
    { $site }
