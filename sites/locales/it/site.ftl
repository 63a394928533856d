language-name = Italiano
date-time = DD/MM/YYYY, hh:mm
date-months = gen feb mar apr mag giu lug ago set ott nov dic

skip = Vai al contenuto
language = Lingua
site-self-service = Self-service
site-helpdesk = Help desk
signed-in-as = Accesso eseguito come { $name }
served-by = Pagina fornita da { $node }
help = Guida
call-helpdesk = Help desk: { $phone }
show = Mostra
hide = Nascondi
copy = Copia
copied = Copiato
download = Scarica
print = Stampa
continue = Continua
cancel = Annulla
save = Salva
to-start = Vai alla pagina iniziale
try-again = Riprova
please-check = C’è un problema
code = Codice
request = Richiesta

home-title = Che cosa desidera fare?
home-lead = -
maintenance-notice = -
home-reset = Password dimenticata
home-change = Cambia la password
home-methods = Configura il recupero della password
home-others = Altre opzioni
home-nothing = Non ci sono ancora attività disponibili. Un amministratore deve prima configurare questo servizio.
your-user-name = Il suo nome utente
your-user-name-hint = Il nome con cui accede, oppure il suo indirizzo e‑mail.
same-name-hint = Se lo stesso nome utente esiste in un altro dominio, il suo funziona solo se preceduto dal dominio.
your-domain = Il suo dominio
search-instead = Cerca per nome e cognome
search-title = Trovi il suo account
search-lead = Inserisca nome e cognome, oppure il suo indirizzo e‑mail completo.
search-name = Il suo nome o indirizzo e‑mail
search = Cerca
search-again = Cerca di nuovo
search-choose = Quale di queste persone è lei?
search-nobody = Non abbiamo trovato nessun utente corrispondente. Provi un’altra grafia o chieda il suo nome utente all’help desk.

steps = Passaggi di questa attività
part-who = Identità
# As in English
part-password = Password
part-questions = Domande
part-passcode = Codice di accesso
part-new-password = Nuova password
part-unlock = Sblocco
part-enable = Abilitazione
part-agreement = Condizioni
part-captcha = Controllo
part-methods = Verifica
part-mail-code = Codice
part-notifications = Notifiche
part-private-address = Indirizzo personale
part-custom = Dettagli
details = Dettagli
part-done = Fine

for-user = Per
not-you = Non è lei?
questions-title = Risponda alle domande di sicurezza
answers-hint = Le risposte non distinguono tra maiuscole e minuscole e gli spazi in più vengono ignorati.
password-title = Inserisca la sua password
password-lead = La password che usa attualmente per accedere.
profile-title = Scelga le domande di sicurezza
profile-lead = Se dovesse dimenticare la password, queste risposte dimostreranno la sua identità. Scelga risposte che ricorderà e che altri non possano scoprire.
choose-a-question = Scelga una domanda
please-choose = Scelga un’opzione
own-question = Scriva una domanda personalizzata
your-answer = La sua risposta
answer-length = { $count ->
    [one] Usi almeno { $count } carattere per ogni risposta.
   *[other] Usi almeno { $count } caratteri per ogni risposta.
}
answer-is-kept = L’help desk può vedere questa risposta per verificare la sua identità quando chiama.
new-password-title = Scelga una nuova password
set-new-password = Imposta nuova password
unlock-title = Sblocchi il suo account
unlock-lead = Ora sbloccheremo il suo account. La password non cambierà.
unlock-my-account = Sblocca il mio account
enable-title = Abiliti il suo account
enable-lead = Ora abiliteremo il suo account. La password non cambierà.
enable-my-account = Abilita il mio account
passcode = Codice di accesso temporaneo
passcode-title = Inserisca il codice di accesso temporaneo
passcode-lead = Vale una sola volta. Non si distingue tra maiuscole e minuscole; spazi e trattini vengono ignorati.
agreement-title = Legga e accetti
accept = Ho letto e accetto
captcha-title = Un breve controllo
captcha-lead = Questo controllo blocca i tentativi automatizzati. Non usa immagini né suoni e non coinvolge terze parti.
captcha-works = Il browser sta eseguendo il controllo. Occorrono alcuni secondi.
captcha-done = Il browser ha completato il controllo. Può continuare.
captcha-sum = Quanto fa { $one } più { $other }?
captcha-type = Digiti il numero.
captcha-pause = { $count ->
    [one] Può inviare la risposta { $count } secondo dopo l’apertura di questa pagina.
   *[other] Può inviare la risposta { $count } secondi dopo l’apertura di questa pagina.
}
captcha-instead = Rispondi invece a una domanda
methods-title = Come vuole dimostrare la sua identità?
methods-lead = Scelga il metodo più comodo per lei. I tentativi non riusciti di tutti i metodi si sommano.
methods = Metodi
method-questions = Rispondi alle domande di sicurezza
method-password = Digita la password attuale
method-mail-code = Ricevi un codice via e‑mail
choose-another-way = Scegli un altro metodo
stuck = Ho bisogno di aiuto
methods-have-none = Non ho nessuno di questi
stuck-no-method = Se non ha mai registrato un metodo o ha perso i suoi, contatti l’help desk. Amministratori e operatori devono invece rivolgersi a un amministratore.
stuck-helpdesk = L’help desk può aiutarla a rientrare nel suo account.
mail-code-title = Riceva un codice via e‑mail
mail-code-to = Invieremo un codice a questo recapito:
mail-at-hand = Si assicuri di poter leggere subito la sua posta.
mail-code-sent-title = Inserisca il codice ricevuto via e‑mail
mail-code-sent-to = Se disponiamo del suo indirizzo e‑mail, abbiamo inviato un codice a questo recapito:
code-to-private = l’indirizzo e‑mail personale che ha registrato
code-to-private-or-other = l’indirizzo e‑mail personale che ha registrato o, in mancanza, quello di lavoro
code-digits = { $count ->
    [one] Un codice ha { $count } cifra.
   *[other] Un codice ha { $count } cifre.
}
code-life = { $count ->
    [one] Il codice è valido per { $count } minuto, in questo browser.
   *[other] Il codice è valido per { $count } minuti, in questo browser.
}
send-code = Invia il codice
send-another-code = Invia un altro codice
private-title = Registri un indirizzo e‑mail personale
private-lead = Se dimentica la password, potremo inviare un codice a questo indirizzo per verificare la sua identità. Scelga un indirizzo a cui può accedere senza quella password.
private-address = Indirizzo e‑mail personale
private-present = Il suo indirizzo personale è
private-keep = Mantieni questo indirizzo
private-without = Continua senza indirizzo
private-remove = Rimuovilo
private-other = Usa un altro indirizzo
private-sent-to = Abbiamo inviato un’e‑mail a
notifications-title = Scelga le sue notifiche
notifications-lead = Le inviamo al suo indirizzo e‑mail di lavoro.
notifications-when = Avvisami quando
notifications-always = Riceve sempre queste notifiche, se la sua organizzazione ne invia:
notification-password = La mia password è stata cambiata
notification-account = Il mio account è stato sbloccato o abilitato
notification-questions = Il mio profilo o il mio indirizzo e‑mail personale è stato modificato
notification-other = È stata eseguita un’altra attività
notification-failure = Un’attività non è riuscita
notification-helpdesk = L’help desk è intervenuto per me
notification-reminders = Devo registrarmi o la mia password sta per scadere

label-user-name = Nome utente
# As in English
label-password = Password
label-current-password = Password attuale
label-new-password = Nuova password
label-new-password-again = Conferma della nuova password
label-answer = Risposta { $number }
label-question = Domanda { $number }
label-sum = Risposta

rule-min = { $count ->
    [one] Almeno { $count } carattere
   *[other] Almeno { $count } caratteri
}
rule-max = { $count ->
    [one] Al massimo { $count } carattere
   *[other] Al massimo { $count } caratteri
}
rule-kinds = Almeno { $count } di questi tipi: maiuscole, minuscole, numeri, simboli
rule-names = Non contiene il suo nome né il suo nome utente
rule-names-of-user = Non contiene il nome né il nome utente di questa persona
rule-row = { $count ->
    [one] Nessun carattere due volte di seguito
   *[other] Nessun carattere più di { $count } volte di seguito
}
rule-often = { $count ->
    [one] Nessun carattere più di { $count } volta
   *[other] Nessun carattere più di { $count } volte
}
rule-sequence = { $count ->
    [one] Al massimo { $count } lettera o cifra in sequenza, come abc o 321
   *[other] Al massimo { $count } lettere o cifre in sequenza, come abc o 321
}
rule-palindrome = Non si legge uguale al contrario
rule-ends = { $count ->
    [one] Al massimo { $count } carattere iniziale ripetuto al contrario alla fine
   *[other] Al massimo { $count } caratteri iniziali ripetuti al contrario alla fine
}
rule-part = { $count ->
    [one] Nessuna parte di più di { $count } carattere che si legga uguale al contrario
   *[other] Nessuna parte di più di { $count } caratteri che si legga uguale al contrario
}
rule-words = Non contiene parole vietate
rule-word = Non è una parola vietata
rule-properties = Nessun dato del suo account, come l’indirizzo e‑mail
rule-properties-of-user = Nessun dato dell’account di questo utente, come l’indirizzo e‑mail
rule-breached = Non compare in violazioni di dati note
rule-common = Non è una password comune
rule-at-least = { $kind }: almeno { $count }
rule-at-most = { $kind }: al massimo { $count }
rule-none = { $kind }: da non usare
kind-capitals = Lettere maiuscole
kind-small = Lettere minuscole
kind-letters = Lettere
kind-digits = Numeri
kind-others = Simboli
kind-spaces = Spazi
kind-non-ascii = Lettere accentate e altri caratteri assenti da una tastiera inglese
kind-listed = Caratteri tra { $list }
kind-different = Caratteri diversi
rule-keyboard = { $count ->
    [one] Al massimo { $count } tasto adiacente in fila, come asdf
   *[other] Al massimo { $count } tasti adiacenti in fila, come asdf
}
rule-similar = { $count ->
    [one] Al massimo { $count } carattere consecutivo della password attuale
   *[other] Al massimo { $count } caratteri consecutivi della password attuale
}
rule-history = { $count ->
    [one] Diversa dall’ultima password
   *[other] Diversa dalle ultime { $count } password
}
rule-age = { $count ->
    [one] La password attuale ha almeno { $count } giorno
   *[other] La password attuale ha almeno { $count } giorni
}
rule-more = Per il suo account possono valere altre regole. Le controlliamo all’invio del modulo.
password-rules = Regole della password
rule-interval = Tempo minimo tra due cambi: { $span }
rule-same = Le due password coincidono
strength = Robustezza
strength-is = { $score ->
    [0] Molto bassa
    [1] Bassa
    [2] Discreta
    [3] Alta
   *[other] Molto alta
}

done-title-questions = Le sue domande di sicurezza sono state salvate
done-title-password = La sua password è stata cambiata
done-title-unlock = Il suo account è stato sbloccato
done-title-not-locked = Il suo account non era bloccato
done-title-notifications = Le sue scelte sono state salvate
done-title-custom = Fatto
done-questions = D’ora in poi può usarle se dimentica la password o se il suo account è bloccato.
done-password = D’ora in poi usi la nuova password. Un telefono o un altro dispositivo con una vecchia password può bloccare il suo account. La aggiorni anche lì.
done-unlock = Può di nuovo accedere con la password attuale. Un telefono o un altro dispositivo con una vecchia password può bloccare il suo account. La aggiorni anche lì.
done-not-locked = Provi ad accedere con la sua password. Se la password non viene accettata, la reimposti dalla pagina iniziale.
done-password-unblocked = Questo sito aveva bloccato la sua password dopo alcuni tentativi errati e ora la accetta di nuovo.
done-title-barred = Non può ancora accedere
done-title-unconfirmed = Il risultato non è confermato
unix-password-expired = I computer Unix potrebbero considerare la password ancora scaduta (shadowLastChange).
result-unconfirmed = La directory ha accettato la richiesta, ma non è stato possibile confermare il risultato.
done-still-locked = Il suo account è ancora bloccato. Contatti l’help desk.
done-still-disabled = Il suo account è disabilitato. Contatti l’help desk.
done-still-expired = Il suo account è scaduto, non è ancora valido o è rimasto inattivo troppo a lungo. Contatti l’help desk.
reset-may-unlock = Reimpostare la password può rimuovere il blocco.
done-must-change = Deve cambiare la password al prossimo accesso.
done-notifications = Riceverà le e‑mail che ha scelto.
done-custom = Tutto ciò che ha richiesto è stato eseguito.
systems-ahead = La nuova password verrà impostata anche in:
systems-title = Altri sistemi
system-set = La nuova password è stata impostata.
system-accepted = Il sistema ha accettato la nuova password. Acceda al sistema per verificarla.
system-refused = Il sistema ha rifiutato la nuova password. La password nel sistema è invariata.
system-unreachable = La nuova password non ha raggiunto il sistema. La password nel sistema è invariata.
system-unknown = Il sistema non ha risposto. Nel sistema funziona o la nuova password o quella vecchia.
system-no-account = Non è stato trovato alcun account nel sistema.
system-not-allowed = La password di questo account non può essere impostata da qui. È invariata.
system-temporary = In questo sistema non vengono impostate password temporanee. L’utente può impostare una password per tutti i sistemi cambiando la propria nel sito self-service.
systems-task = Nuova password in { $systems }
systems-retry = Per riprovare nei sistemi in cui l’operazione non è riuscita, inserisca ancora una volta la nuova password.
systems-other-password = Inserisca la nuova password che ha appena impostato.
close-to-logon = Chiuda questa finestra per tornare alla schermata di accesso.
close-window = Se il computer è condiviso, chiuda questa finestra.
unknown-outcome = La directory della sua organizzazione non ha risposto alla richiesta. La modifica potrebbe essere stata applicata oppure no.
unknown-password = Provi prima ad accedere con la nuova password. Se non viene accettata, quella vecchia è ancora valida: ricominci questa attività.
unknown-unlock = Provi ad accedere con la sua password. Se l’account è ancora bloccato, ricominci questa attività.
unknown-other = Attenda due minuti, poi per sicurezza ricominci questa attività.

not-a-passcode = Questo non è un codice di accesso temporaneo: questi codici hanno da { $least } a { $most } lettere e cifre.
attempts-left = { $count ->
    [one] { $wrong } Le resta { $count } tentativo.
   *[other] { $wrong } Le restano { $count } tentativi.
}
wrong-answers = Non abbiamo potuto verificare la sua identità con queste risposte. Controlli anche il nome utente.
wrong-answer = Questa risposta non è corretta.
wrong-passcode = Questo codice di accesso temporaneo è errato, è già stato usato o è scaduto.
check-over = Questo controllo è scaduto. Eccone uno nuovo.
check-wrong = Non è corretto. Ecco un’altra domanda.
check-not-done = Il browser non ha completato il controllo e lei non ha digitato una risposta. Risponda alla domanda per continuare.
too-early = { $count ->
    [one] Una persona non digita così in fretta. Ripeta l’invio tra { $count } secondo.
   *[other] Una persona non digita così in fretta. Ripeta l’invio tra { $count } secondi.
}
wrong-code = Questo codice è errato, è già stato usato o è scaduto.
wrong-name-or-code = Il nome utente o il codice non sono corretti, oppure il codice è già stato usato o è scaduto.
no-code-sent = Non è ancora stato inviato alcun codice. Ne richieda prima uno.
too-many-codes = È appena stato inviato un codice, oppure ne sono stati inviati diversi nell’ultima ora. Potrà richiederne un altro tra { $span }.
international-domain = I caratteri internazionali dopo la @ non sono supportati. Usi un altro indirizzo.
not-an-address = Questo non è un indirizzo e‑mail. Ne usi uno come jane@example.com.
not-a-private-address = Questo dominio appartiene alla sua organizzazione, quindi per leggerne la posta potrebbe servirle la password. Usi un altro indirizzo.
choose-method = Scelga una di queste opzioni.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Usi da { $least } a { $most } carattere.
   *[other] Usi da { $least } a { $most } caratteri.
}
accept-first = Per continuare, accetti il testo qui sopra.
wrong-password = Il nome utente o la password non sono corretti, oppure al momento questo account non può accedere. Potrebbe essere bloccato.
role-on-helpdesk = La password è corretta, ma lei non ha alcun ruolo in questo sito. Ne ha uno nel sito dell’help desk: acceda lì, all’indirizzo /helpdesk/. Per avere un ruolo qui, si rivolga a un amministratore.
role-on-admin = La password è corretta, ma lei non ha alcun ruolo in questo sito. Ne ha uno nel sito di amministrazione: acceda lì, all’indirizzo /admin/. Per avere un ruolo qui, si rivolga a un amministratore.
field-empty = Compili questo campo.
field-too-long = Il testo supera la lunghezza consentita (256 caratteri).
field-control = Il testo contiene un carattere che qui non è consentito.
name-invalid = Inserisca il suo nome utente, ad esempio jdoe, CORP\jdoe o jdoe@example.com.
search-invalid = Inserisca almeno due lettere del suo nome, oppure il suo indirizzo e‑mail completo.
search-too-many = Ci sono troppe persone corrispondenti. Digiti una parte più lunga del suo nome.
confirmation-differs = Le due nuove password non coincidono.
same-as-current = La nuova password è uguale a quella attuale.
domain-refuses-password = La sua organizzazione non accetta questa password. Potrebbe essere troppo corta, troppo semplice o già usata, oppure l’ultimo cambio è troppo recente. Ne scelga un’altra.
password-maybe-used = La sua organizzazione non accetta questa password. Potrebbe essere già stata usata. Ne scelga un’altra.
directory-too-short = La sua organizzazione richiede una password più lunga. Ne scelga un’altra.
directory-too-long = La sua organizzazione richiede una password più corta. Ne scelga un’altra.
directory-name-token = La password contiene una parte del nome, del reparto o dell’indirizzo e‑mail dell’account (caratteri consecutivi: { $count }). Ne scelga un’altra.
directory-too-simple = La sua organizzazione non accetta questa password perché è troppo semplice o troppo corta. Ne scelga un’altra.
choose-question = Scelga una domanda dall’elenco.
question-unknown = Questa domanda non è più nell’elenco.
question-twice = Ha scelto questa domanda due volte.
question-length = Scriva una domanda lunga da { $min } a 300 caratteri.
answer-too-short = { $min ->
    [one] Usi almeno { $min } carattere.
   *[other] Usi almeno { $min } caratteri.
}
answer-twice = Ha già dato questa risposta a un’altra domanda.
answer-in-question = La domanda contiene già questa risposta.
question-unanswered = È necessario rispondere alla domanda «{ $question }».
optional-count = Scelga { $wanted } delle domande facoltative.
own-count = { $wanted ->
    [one] Scriva { $wanted } domanda personalizzata.
   *[other] Scriva { $wanted } domande personalizzate.
}
password-too-short = { $min ->
    [one] Usi almeno { $min } carattere.
   *[other] Usi almeno { $min } caratteri.
}
password-too-long = { $max ->
    [one] Usi al massimo { $max } carattere.
   *[other] Usi al massimo { $max } caratteri.
}
password-kinds = Combini almeno { $kinds } di questi tipi: maiuscole, minuscole, numeri, simboli. Gli spazi non contano.
password-holds-name = Non usi il suo nome né il suo nome utente.
password-row = { $most ->
    [one] Non usi lo stesso carattere due volte di seguito.
   *[other] Usi lo stesso carattere al massimo { $most } volte di seguito.
}
password-often = { $most ->
    [one] Usi ogni carattere una sola volta.
   *[other] Usi lo stesso carattere al massimo { $most } volte.
}
password-sequence = { $most ->
    [one] Usi al massimo { $most } lettera o cifra in sequenza, come abc o 321.
   *[other] Usi al massimo { $most } lettere o cifre in sequenza, come abc o 321.
}
password-palindrome = Scelga una password che non si legga uguale al contrario.
password-ends = { $most ->
    [one] Ripeta alla fine, al contrario, al massimo { $most } carattere iniziale.
   *[other] Ripeta alla fine, al contrario, al massimo { $most } caratteri iniziali.
}
password-part = { $most ->
    [one] Nessuna parte di più di { $most } carattere deve leggersi uguale al contrario.
   *[other] Nessuna parte di più di { $most } caratteri deve leggersi uguale al contrario.
}
password-word = Scelga una password senza parole vietate.
password-properties = Non includa dati del suo account, come l’indirizzo e‑mail.
password-breaks-rule = La password non rispetta questa regola: { $rule }
password-used-before = Questa password è già stata usata. Ne scelga un’altra.
password-too-young = Ha cambiato la password da poco, quindi non può ancora cambiarla. Se qualcun altro potrebbe conoscerla, si rivolga all’help desk.
password-too-young-until = Ha cambiato la password da poco. Potrà cambiarla di nuovo dal giorno { $at }. Se qualcun altro potrebbe conoscerla, si rivolga all’help desk.
password-breached = Questa password compare in una violazione di dati, quindi altri potrebbero provarla. Ne scelga un’altra.
password-common = Questa password è troppo comune, anche con numeri o simboli alla fine. Provi con più parole non collegate tra loro, con una lettera maiuscola e un numero. Le altre regole restano valide.

title-no-quorum = Al momento non disponibile
title-unknown-outcome = Non conosciamo l’esito
title-locked = Blocco temporaneo
title-ticket-used = Già eseguito
title-not-found = Pagina non trovata
title-too-large = Troppo grande
title-bad-input = Richiesta non compresa
title-unauthenticated = Esegua l’accesso
title-forbidden = Non consentito
title-csrf = Ripeta questo passaggio
title-session-expired = Ricominci da capo
title-stale-revision = Modificato nel frattempo
title-other = Si è verificato un problema
node-holds-no-key = Questo server non ha ancora ricevuto le chiavi necessarie, quindi non può gestire la sua richiesta.
not-this-node = Questo server non può eseguire questa modifica. Non è stato modificato nulla. Usi uno di questi server: { $nodes }
name-the-domain = Una delle directory della sua organizzazione al momento non è raggiungibile. Non è stato modificato nulla. Se il suo account si trova in un’altra, ne digiti il dominio prima del nome, ad esempio CORP\jdoe.
source-is-full = Il servizio sta già rispondendo a troppe richieste dal suo indirizzo di rete. Riprovi tra qualche secondo.
task-not-offered = Questa attività non è disponibile qui.
task-changed = Un amministratore ha modificato le impostazioni di questa attività mentre lei la usava. Questo passaggio non è stato eseguito.
time-running-out = Per la sua sicurezza, questa attività terminerà tra circa due minuti.
time-extend = Ho bisogno di più tempo
time-left = Minuti rimanenti per questa pagina: { $count }
task-ended = Questa attività è terminata. È stata annullata, oppure in questo browser è stata avviata un’altra attività. I passaggi già eseguiti restano validi.
task-revoked = Questa attività è terminata perché la sua password, i suoi metodi o il suo account sono cambiati dopo l’inizio.
task-account-disabled = Il suo account è disabilitato, quindi questa attività non può continuare. Contatti l’help desk.
task-left-alone = Dopo alcuni minuti di inattività, questa attività è stata interrotta per proteggere il suo account. I passaggi già eseguiti restano validi.
task-replaced = Ha avviato un’altra attività in un’altra scheda o finestra di questo browser, e può essere in corso una sola attività alla volta. Continui lì. I passaggi già eseguiti restano validi.
task-still-open = In questo browser è ancora aperta un’attività. Terminerà se avvia questa.
task-open-continue = Continua l’attività aperta
step-not-done = Al momento non è stato possibile eseguire questo passaggio. I passaggi precedenti restano validi.
step-not-done-after-password = La sua password è stata cambiata. Al momento non è stato possibile eseguire questo passaggio. I passaggi precedenti restano validi.
profile-changed = Le sue domande di sicurezza sono state modificate altrove nello stesso momento, quindi questa modifica non è stata salvata.
questions-first = Le sue domande di sicurezza al momento non sono valide, quindi non può registrare un indirizzo personale. Scelga prima nuove domande.
attempt-unsure = Non abbiamo potuto confermare che il suo tentativo sia stato registrato, quindi non è stato controllato. Potrebbe contare come un tentativo.
task-standing-changed = I gruppi o le regole del suo account sono cambiati dall’inizio di questa attività. Ricominci l’attività.
passcode-only-at-sign-in = Il suo codice di accesso temporaneo funziona solo all’accesso per amministratori e help desk, dopo la password. È stato appena usato e non è più valido. Ne chieda uno nuovo a un amministratore.
passcode-not-for-staff = Il suo account ha diritti speciali, quindi un codice di accesso temporaneo dell’help desk per lei non funziona. Ne chieda uno a un amministratore.
password-is-managed = La password di questo account può essere impostata solo da un amministratore o dall’help desk. Non è stato modificato nulla.
smart-card-only = Questo account richiede una smart card, quindi qui non è possibile impostare una password.
ticket-unsure = Non abbiamo potuto confermare che questo passaggio sia stato registrato, quindi non è stato eseguito. Attenda due minuti prima di riprovare.
happened-no-quorum = Al momento il servizio non può confermare modifiche, perché la maggior parte dei suoi server non è raggiungibile.
happened-no-voter = Al momento il servizio non è raggiungibile.
happened-busy = Al momento troppe persone stanno usando il servizio.
happened-unknown-outcome = La sua richiesta è stata inviata, ma non è arrivata alcuna risposta. Non sappiamo se abbia avuto effetto.
happened-locked = Il self-service è temporaneamente bloccato per questo utente: ci sono stati troppi tentativi, oppure lo ha bloccato un amministratore.
happened-too-many-requests = Dal suo indirizzo di rete sono arrivati troppi tentativi.
happened-ticket-used = Questo passaggio è già stato eseguito, oppure è in corso un’altra modifica per lo stesso utente. Il passaggio non è stato ripetuto.
happened-not-found = Questa pagina qui non esiste.
happened-bad-input = Non è possibile interpretare la richiesta.
happened-too-large = Ha inviato più dati di quanti questa pagina ne accetti.
happened-unauthenticated = Non ha eseguito l’accesso.
happened-forbidden = Non ha l’autorizzazione per questa operazione.
happened-csrf = Questo modulo è scaduto, quindi non è stato eseguito nulla. Forse è rimasto aperto troppo a lungo, o forse il browser blocca i cookie.
happened-session-expired = La sessione è scaduta, oppure l’attività non è stata avviata in questo browser.
happened-directory-unreachable = Al momento la directory della sua organizzazione non è raggiungibile.
happened-directory-read-only = La directory della sua organizzazione al momento non accetta modifiche.
happened-directory-refused = La directory della sua organizzazione ha rifiutato la richiesta.
happened-foreign-value = Non è possibile salvare le sue domande di sicurezza, perché un altro programma usa il loro spazio nella directory. Non è stato modificato nulla.
happened-realm-full = Lo spazio di archiviazione di questo servizio è pieno, quindi non è stato salvato nulla.
happened-no-breach-list = Al momento non è possibile controllare le nuove password, quindi non se ne può impostare nessuna.
happened-internal = Si è verificato un problema da parte nostra.
happened-own-failed = Questo passaggio, configurato dalla sua stessa organizzazione, non è riuscito.
remedy-no-quorum = Attenda un momento e riprovi. Se il problema persiste o è urgente, chiami l’help desk e comunichi il codice qui sotto.
remedy-unknown-outcome = Prima di riprovare, controlli se l’operazione ha avuto effetto. In caso di dubbio, si rivolga all’help desk e comunichi il codice e il numero della richiesta qui sotto.
remedy-ticket-used = Ricominci dalla prima pagina.
remedy-not-found = Vada alla pagina iniziale e scelga che cosa fare.
remedy-bad-input = Torni indietro, ricarichi la pagina e compili il modulo.
remedy-too-large = Torni indietro e invii meno dati: un testo più breve o un file più piccolo.
remedy-csrf = Ricarichi la pagina e ripeta il passaggio. I cookie devono essere consentiti per questo sito.
remedy-directory-unreachable = Riprovi tra qualche minuto. Se il problema persiste, comunichi all’help desk il codice e il numero della richiesta qui sotto.
remedy-directory-refused = Si rivolga all’help desk e comunichi il codice e il numero della richiesta qui sotto.
remedy-locked = Attenda la fine del blocco o si rivolga all’help desk.
remedy-too-many-requests = Attenda qualche minuto.
remedy-session-expired = Ricominci dalla prima pagina.
remedy-unauthenticated = Esegua l’accesso.
remedy-forbidden = Chieda a un amministratore il ruolo o l’ambito necessario.
remedy-staff = Riprovi tra qualche minuto. Se il problema persiste, comunichi a un amministratore il codice e il numero della richiesta qui sotto.
remedy-staff-permanent = Riprovare non serve. Occorre prima modificare l’account o i suoi criteri password.
remedy-staff-unknown = Prima di riprovare, controlli se l’operazione ha avuto effetto.
remedy-staff-locked = Attenda la fine del blocco.
remedy-staff-no-profile = L’utente deve prima registrarsi. Se ha un codice di accesso temporaneo, può usarlo per registrarsi.
lock-ends = Il blocco termina tra { $span }, il giorno { $at }.
method-locked = Questo metodo è bloccato qui dopo troppi tentativi errati. Altri metodi potrebbero ancora funzionare, come una passkey o un codice di ripristino. { $ends }
password-locked = La password è bloccata qui dopo troppi tentativi. Per risolvere, sblocchi il suo account o reimposti la password. { $ends }
method-off = Questo metodo è disattivato dopo troppi tentativi errati. Usi un altro metodo o un browser in cui lo ha già usato, oppure chieda un codice di accesso temporaneo.
span-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minuti
}
span-hours = { $count ->
    [one] { $count } ora
   *[other] { $count } ore
}
bad-method = Questa pagina non accetta questo tipo di richiesta.
bad-not-a-form = La richiesta non è un modulo.
bad-broken-off = La richiesta è stata interrotta.
bad-escape = Il formato del modulo non è valido: un % senza due cifre.
bad-utf8 = Il modulo contiene testo che non è UTF-8 valido.

caller-not-verified = Queste risposte non confermano l’identità del chiamante. Contano come se le avesse inserite l’utente.
no-password-can-be-made = Non è stato possibile generare una password conforme alle regole per questo utente. Ne inserisca una.
sign-in = Accedi
sign-in-lead = Usi il suo account della directory. I gruppi a cui appartiene determinano se può lavorare qui.
sign-out = Esci
find-user = Trova un utente
find-label = Nome, e‑mail, telefono o reparto
find-hint = Inserisca parte di un nome. Un nome di accesso o un indirizzo e‑mail completo apre direttamente la scheda dell’utente.
find-invalid = Digiti almeno due lettere o cifre e al massimo 100 caratteri.
find-nobody = Nessun risultato tra gli utenti che può assistere.
find-count = Utenti trovati: { $count }
find-more = Ci sono altri account corrispondenti. Precisi la ricerca, ad esempio con nome e cognome.
find-untold = Se l’utente non compare, precisi la ricerca, ad esempio con nome e cognome.
find-unfinished = La directory ha impiegato troppo tempo, quindi potrebbero mancare degli utenti. L’inizio di un nome viene trovato più in fretta.
find-unreachable = Un dominio non è raggiungibile, quindi mancano i relativi utenti.
find-further = Cerca anche all’interno di nomi, reparti e numeri
find-in-directory = Cerca anche utenti nuovi e rinominati (più lento)
fact-name = Nome
fact-department = Reparto
fact-mail = Indirizzo e‑mail
fact-phone = Telefono
fact-mobile = Cellulare
fact-employee-id = Matricola
fact-writable = modificabile dall’utente
fact-maybe-writable = forse modificabile dall’utente
own-address = Link a questa pagina
find = Trova
not-served = Nessuno degli utenti che può assistere ha questo nome.
several = Più utenti hanno questo nome. Usi DOMINIO\nome o il nome dell’entità utente (UPN).
not-there = Questo utente non esiste, oppure lei non ha l’autorizzazione per assisterlo.
form-not-whole = Il modulo è incompleto. Cerchi di nuovo l’utente.
new-password-made = La nuova password
new-password-once = Viene mostrata solo questa volta. La legga all’utente quando ha la certezza della sua identità. I trattini ne fanno parte.
passcode-made = Il codice di accesso temporaneo
passcode-usage = Si può usare una sola volta in «Ho un codice di accesso temporaneo». Viene mostrato solo questa volta. Lo legga all’utente quando ha la certezza della sua identità.
caller-verified-until = Ha verificato il chiamante. La verifica è valida fino al giorno { $until }.
caller-verified = Il chiamante è verificato.
verify-title = Verifica del chiamante
verify-cannot = Il criterio «{ $policy }» richiede che l’help desk verifichi i chiamanti, ma questo utente non ha registrato dati sufficienti. Non può assisterlo qui finché non lo avrà fatto.
verify-locked = Questo utente è bloccato. Fino al termine del blocco non può verificare con alcun metodo che un chiamante sia questo utente.
verify-lead = Legga ogni domanda al chiamante e digiti ciò che risponde. Una risposta errata conta come se l’avesse digitata l’utente. Non si distingue tra maiuscole e minuscole e gli spazi in più vengono ignorati.
verify = Verifica
verify-see = Vedrà le domande con le relative risposte e le confronterà con ciò che dice il chiamante. Il log di audit registra che le ha viste. Conta come un tentativo finché il chiamante non è verificato.
show-answers = Mostra le risposte
verify-characters = Chieda questi caratteri al chiamante e li digiti senza spazi. Non conti gli spazi nella risposta. Una risposta errata conta come se l’avesse digitata l’utente. Non si distingue tra maiuscole e minuscole.
verify-one-character = Carattere n. { $number } della risposta a: { $question }
verify-these-characters = Caratteri { $numbers } e { $last } della risposta a: { $question }
verify-compare = Ponga le domande al chiamante. Non legga le risposte ad alta voce e non dica quanto ci è andato vicino.
caller-knows = Il chiamante sa le risposte
caller-does-not = Il chiamante non le sa
verify-nothing = Non c’è nulla da verificare. Cerchi di nuovo l’utente.
verify-first = Verifichi prima il chiamante.
policy-forbids = Il criterio di questo utente non consente all’help desk questa operazione.
protected-not-helped = Questo è un account protetto, come quello di un amministratore di dominio, quindi lei qui non può eseguire questa operazione su di esso. Si rivolga a un amministratore.
staff-not-helped = Questo utente fa parte di un gruppo di amministratori o di operatori, quindi lei qui non può eseguire questa operazione per lui.
standing-unknown = Nella directory manca un gruppo di amministratori, quindi non è noto chi abbia diritti speciali. L’operazione non è possibile finché un amministratore non risolve il problema.
workflows = Flussi di lavoro
workflow-open = Apri
workflow-order = Queste azioni vengono eseguite in quest’ordine. Il flusso di lavoro si ferma alla prima azione non riuscita:
workflow-run = Esegui tutte le azioni
workflow-done = Il flusso di lavoro è completato
workflow-stopped = Il flusso di lavoro si è fermato. Quanto già eseguito resta valido.
workflow-nothing = Non c’era nulla da fare.
workflow-not-begun = Non avviata.
workflow-first-unknown = Il primo controllo non ha dato risposta, quindi il suo esito è sconosciuto. Non è stata avviata alcuna azione.
# As in English
self-service = Self-service
fact-questions = Domande di sicurezza
fact-lock = Blocco del self-service
fact-passcode = Codice di accesso temporaneo
fact-policy = Criterio
fact-policy-group = Assegnato per gruppo
fact-policy-ou = Assegnato per unità organizzativa
fact-logon-name = Nome di accesso
fact-status = Stato
fact-object = Oggetto
in-directory = Nella directory
locked-for = Bloccato per { $span }
lock-imposed = Un amministratore ha bloccato il self-service per questo utente, forse dopo una violazione. Altri potrebbero conoscere le risposte. Consulti gli amministratori prima di sbloccarlo.
locked-until = fino al giorno { $at }
locked-since = dal giorno { $at }
locked-cause = Se il blocco si ripete, è probabile che un telefono o un altro dispositivo abbia una vecchia password.
not-locked = Non bloccato
locked-in-part = Il self-service è parzialmente bloccato dopo tentativi errati
fact-methods-off = Metodi disattivati
methods-off-remedy = Ci sono stati troppi tentativi errati di seguito. L’uso di un codice di accesso temporaneo riattiva il metodo.
off-email-code = Codice via e‑mail
off-radius = Token RADIUS
off-provider = Telefono o notifica push
identity-provider = Provider di identità
attempts-count = { $count ->
    [one] { $count } tentativo conteggiato
   *[other] { $count } tentativi conteggiati
}
passcode-assigned = Assegnato, valido fino al giorno { $until }
lift-lock = Sblocca il self-service
no-lock = Il self-service non era bloccato per questo utente.
lock-lifted = Il self-service è sbloccato.
is-staff = Questo utente fa parte di un gruppo di amministratori o di operatori, quindi lei qui non può fare altro per lui.
own-account = Questo account è il suo. Si rivolga a un altro operatore o a un amministratore.
verdict-can = L’utente può reimpostare la propria password
verdict-can-with = L’utente può reimpostare con { $methods }
list-of = { $list }, { $next }
with-questions = le domande di sicurezza
with-email-code = un codice via e‑mail
with-app = un’app di autenticazione
with-passkey = una passkey
with-recovery-code = un codice di ripristino
verdict-no-policy = L’utente non può reimpostare: non gli si applica alcun criterio
verdict-not-offered = L’utente non può reimpostare: il criterio non prevede la reimpostazione
verdict-disabled = L’utente non può reimpostare: l’account è disabilitato
verdict-expired = L’utente non può reimpostare: l’account è scaduto
verdict-password-managed = L’utente non può reimpostare: l’account ha l’opzione «Cambiamento password non consentito»
verdict-staff = L’utente non può reimpostare: il personale di amministrazione o dell’help desk e gli account protetti non possono usare un criterio che ha amministratori propri
verdict-no-notification = L’utente non può reimpostare: il criterio richiede un’e‑mail sulla reimpostazione e non è possibile inviarla
verdict-locked = L’utente non può reimpostare: il self-service è bloccato
verdict-not-registered = Utente non registrato al self-service
verdict-inside-only = { $verdict } (solo nella rete dell’organizzazione)
verdict-registration-ended = L’utente non può reimpostare: il periodo di registrazione è terminato e serve un codice di accesso temporaneo
verdict-not-delegated = L’utente non può reimpostare: questo servizio non ha autorizzazioni sull’account. Un amministratore deve controllare delega ed ereditarietà
invitation-sent = Invito inviato il { $date }
invitation-held = L’invito è in attesa
invitation-unreachable = Non è stato possibile inviare l’invito
invitation-none = Nessun invito
invitation-deadline = { $invitation }. Termine per la registrazione: { $date }
verdict-needs-passcode = L’utente non può reimpostare: i suoi metodi sono stati rimossi o non funzionano più
verdict-unreadable = L’utente non può reimpostare: il profilo nella directory non è leggibile
verdict-methods-blocked = L’utente non può reimpostare in un nuovo browser: i metodi sono bloccati o disattivati dopo tentativi errati
verdict-others-blocked = { $verdict }. Altri metodi non sono disponibili dopo tentativi errati
verdict-missing = { $verdict }. Il criterio ne richiede ancora { $count } tra questi: { $methods }
verdict-missing-outside = { $verdict }. Dall’esterno ne richiede ancora { $count } tra questi: { $methods }
verdict-combined-outside = { $verdict }. Dall’esterno ognuno di questi richiede anche un altro metodo: { $methods }
verdict-too-few = L’utente non può reimpostare: i metodi registrati non bastano per questo criterio
verdict-work-mailbox = Reimpostazione possibile solo con un codice inviato alla casella di lavoro, che senza la password potrebbe essere inaccessibile
passcode-fits = Con un codice di accesso temporaneo l’utente può registrare metodi e impostare una nuova password senza conoscere quella precedente.
fact-password-set = Ultima impostazione della password
fact-password-expired = Password scaduta
fact-password-expires = Scadenza della password
password-never-expires = Mai
tasks-not-allowed = Non disponibile per questo utente
only-in-workflow = Usi uno dei flussi di lavoro qui sotto.
enforce-update-ask = L’utente dovrà scegliere nuove domande alla prossima reimpostazione. L’operazione non può essere annullata.
enforce-update-yes = Sì, richiedile
lost-method-ask = L’operazione non può essere annullata.
lost-method-ends-passcode = Dopo la rimozione: Il codice di accesso temporaneo dell’utente non funziona più.
lost-method-yes = Sì, rimuovilo
passcode-characters = Lunghezza del codice di accesso temporaneo
passcode-hours = Validità (ore)
assign-passcode = Assegna un codice di accesso temporaneo
withdraw-passcode = Revoca il codice di accesso temporaneo
passcode-sent = Il codice di accesso temporaneo è in fase di invio a { $to }. È valido dal { $from } al { $until }.
passcode-delayed = Assegnato, valido dal { $from } al { $until }
passcode-starts = Questo codice di accesso temporaneo è valido dal { $from }.
passcode-not-yet = Questo codice di accesso temporaneo è valido dal { $from }. Lo inserisca di nuovo allora.
passcode-no-address = Il criterio invia i codici di accesso temporanei via e‑mail, ma questo utente non ha un indirizzo che non sia modificabile con la sola password. Chieda un codice di accesso temporaneo a un amministratore.
passcode-withdrawn = Il codice di accesso temporaneo è stato revocato.
passcode-none = L’utente non ha un codice di accesso temporaneo inutilizzato. La cronologia mostra se è stato usato.
passcode-ended-too = { $done } Il codice di accesso temporaneo dell’utente non funziona più.
no-passcode-task = Nessun flusso di lavoro del criterio di questo utente accetta un codice di accesso temporaneo.
number-between = { $field }: usi un numero da { $least } a { $most }.
enforce-update = Richiedi nuove domande di sicurezza
update-enforced = L’utente dovrà scegliere nuove domande di sicurezza quando reimposterà una password dimenticata.
# As in English
account = Account
account-fine = L’account è attivo
account-locked = Bloccato dal dominio
account-disabled = Disabilitato
account-expired = Scaduto o non ancora valido
account-must-change = Password da cambiare
account-smart-card = Smart card obbligatoria
unlock-account = Sblocca l’account
account-unlocked = L’account è sbloccato.
account-was-not-locked = L’account non era bloccato. Se l’utente non riesce ad accedere, la causa è un’altra, ad esempio una password dimenticata.
account-limit-computers = Questo account funziona solo su determinati computer.
account-limit-hours = Questo account funziona solo in determinati orari.
account-limit-kerberos = Questo account fa parte del gruppo Protected Users, quindi questo sito non può verificarne la password.
enable-account = Abilita l’account
disabled-by-filter = Un attributo nella directory disabilita questo account. Può essere abilitato solo lì.
account-enabled = L’account è abilitato.
force-change = Imponi il cambio password al prossimo accesso
change-forced = L’utente deve cambiare la password al prossimo accesso.
account-still-barred = L’utente non può ancora accedere: { $reasons }.
change-not-enforced = La directory non richiede di cambiare questa password. Lo impediscono i criteri password o le impostazioni dell’account.
change-not-marked = La directory non richiede di cambiare questa password. Chieda all’utente di cambiarla.
change-never-demanded = Il dominio non chiede mai di cambiare questa password: non scade mai, oppure l’account richiede una smart card. Non è stato modificato nulla.
change-not-possible = Questo account ha l’opzione «Cambiamento password non consentito», quindi un cambio imposto impedirebbe all’utente di accedere. Non è stato modificato nulla.
not-registered = Non registrato
not-registered-foreign = Non registrato: l’attributo del profilo contiene altri dati
not-registered-rewritten = Non registrato: il profilo memorizzato è stato sostituito al di fuori di questo servizio
registered = Registrato
registered-outdated = Registrato, deve scegliere nuove domande alla prossima reimpostazione della password
registered-not-enough = Registrato, ma non soddisfa più il criterio
registered-too-few = L’utente non può reimpostare: non ha registrato i metodi richiesti per la reimpostazione
user-not-registered = Questo utente non è registrato.
reset-title = Reimposta la password
reset-made = Genera una password e mostrala una sola volta
reset-typed = Usa questa password
reset-typed-and-generated = Ha digitato una password ma ha scelto di generarne una. Non è stato modificato nulla. La digiti di nuovo, oppure scelga di generarne una e lasci vuoto il campo.
reset-must-change = L’utente deve cambiarla al prossimo accesso.
reset-may-change = L’utente deve cambiarla al prossimo accesso
set-the-new-password = Imposta la nuova password
reset-done = La nuova password è impostata.
reset-done-must-change = La nuova password è impostata. L’utente deve cambiarla al prossimo accesso.
reset-change-inside-only = Nel sito self-service l’utente può cambiarla solo dalla rete dell’organizzazione.
reset-done-cannot-change = La nuova password è impostata. L’utente la mantiene, perché questo account ha l’opzione «Cambiamento password non consentito».
reset-too-many-guesses = Nell’ultima ora sono state rifiutate troppe password digitate per questo utente. Usi una password generata.
reset-needs-enabling = L’account deve essere abilitato prima di ricevere una nuova password.
reset-unknown = Il dominio non ha risposto: questa password potrebbe essere stata impostata oppure no. La provi o ne imposti un’altra.
events = Ultimi eventi
events-none = Nessuno.
events-earlier = Mostra eventi precedenti
events-table = Tabella
event-who = Autore
event-when = Data
event-what = Evento
own-actions = Le mie azioni nelle ultime 24 ore
codes-go-to = Destinazione attuale dei codici di reimpostazione
codes-no-address = Nessun indirizzo e‑mail
codes-private-or = L’indirizzo e‑mail personale, se presente, altrimenti { $address }
events-cut = Al momento non è possibile leggere gli eventi precedenti. Ricarichi la pagina più tardi.

who-user = L’utente
who-operator = Un operatore
who-administrator = Un amministratore
who-program = Un programma
who-service = Il servizio
who-visitor = Un visitatore
did-reset = { $who } ha impostato una nuova password
did-change = { $who } ha cambiato la password
did-set-in-system = { $who } ha impostato la nuova password in un sistema collegato
did-find-no-account = L’utente non ha un account in un sistema collegato
did-force-change = { $who } ha imposto il cambio della password al prossimo accesso
did-unlock = { $who } ha sbloccato l’account
did-find-no-lock = { $who } ha chiesto lo sblocco, ma l’account non era bloccato
did-enable = { $who } ha abilitato l’account
did-save-questions = { $who } ha salvato le domande di sicurezza
did-unregister = { $who } ha rimosso le domande di sicurezza
did-enforce-update = { $who } ha richiesto nuove domande di sicurezza
did-change-address = { $who } ha cambiato l’indirizzo e‑mail personale
did-run-workflow = { $who } ha eseguito un flusso di lavoro
to-reset = impostare una nuova password
to-change = cambiare la password
to-set-in-system = impostare la nuova password in un sistema collegato
to-force-change = imporre il cambio della password
to-unlock = sbloccare l’account
to-enable = abilitare l’account
to-save-questions = salvare le domande di sicurezza
to-unregister = rimuovere le domande di sicurezza
to-enforce-update = richiedere nuove domande di sicurezza
to-change-address = cambiare l’indirizzo e‑mail personale
to-run-workflow = eseguire un flusso di lavoro
did-begin = { $who } ha iniziato a { $task }
did-fail = { $who } ha tentato di { $task }, ma l’operazione non è riuscita
did-perhaps = { $who } ha tentato di { $task }; l’esito è sconosciuto
attempt-right = { $who } ha fornito una risposta, una password o un codice corretti
attempt-right-at-desk = { $who } ha ricevuto dal chiamante una risposta o un codice corretti
attempt-wrong = Risposta, password o codice errati
attempt-wrong-used = { $used ->
    [one] { $what }: { $used } tentativo usato su { $all }
   *[other] { $what }: { $used } tentativi usati su { $all }
}
attempt-wrong-left = { $count ->
    [one] { $what }: resta { $count } tentativo
   *[other] { $what }: restano { $count } tentativi
}
attempt-locks = Blocco dopo troppi tentativi
attempt-counted = È stato conteggiato un tentativo
attempt-at-desk = { $what } ({ $who } ha gestito la chiamata)
cause-wrong = risposta errata
cause-invalid = codice errato, già usato o scaduto
cause-refused = tentativo rifiutato
cause-directory = errore della directory
cause-unregistered = metodo non registrato
cause-suspended = metodo sospeso
cause-managed = cambiamento password non consentito
cause-too-few = metodi insufficienti
cause-outside = fuori dalla rete aziendale
cause-registration = registrazione con la sola password
did-lock = { $who } ha bloccato il self-service
did-lift-lock = { $who } ha sbloccato il self-service
did-assign-passcode = { $who } ha assegnato un codice di accesso temporaneo
did-use-passcode = { $who } ha usato il codice di accesso temporaneo
did-withdraw-passcode = { $who } ha revocato il codice di accesso temporaneo
did-type-earlier-password = { $who } ha inserito come nuova password quella attuale o una precedente
did-ask-for-code = { $who } ha richiesto un codice via e‑mail
did-use-code = { $who } ha usato il codice ricevuto via e‑mail
did-verify = { $who } ha verificato il chiamante
did-verify-another-way = { $who } ha verificato il chiamante in un altro modo
did-see-answers = { $who } ha visto delle risposte alle domande di sicurezza
did-refuse-profile = Le domande di sicurezza sono state rifiutate: erano state sostituite al di fuori di questo servizio
did-choose-notifications = { $who } ha scelto le notifiche
did-add-method = { $who } ha registrato un metodo
did-remove-method = { $who } ha rimosso un metodo
did-use-method = Identità verificata
did-get-response = { $who } ha ottenuto un codice di risposta per una reimpostazione offline
did-get-no-response = { $who } ha chiesto un codice di risposta per una reimpostazione offline, che è stato negato
did-send-mail = È stata inviata un’e‑mail
did-not-send-mail = Non è stato possibile inviare un’e‑mail
did-queue-mail = È stata messa in coda un’e‑mail
did-sign-in = { $who } ha eseguito l’accesso
did-search = { $who } ha cercato degli utenti
did-dry-run = { $who } ha provato un flusso di lavoro senza modificare nulla
did-ask-service = È stato chiamato un servizio esterno
did-miss-service = Un servizio esterno non ha restituito una risposta utilizzabile
did-with-detail = { $what } ({ $detail })

usual-forgot = Password dimenticata
usual-forgot-about = Risponda alle domande di sicurezza e scelga una nuova password.
usual-forgot-by-methods = Confermi la sua identità e scelga una nuova password.
usual-unlock = Sblocca il mio account
usual-unlock-about = Risponda alle domande di sicurezza e sblocchi il suo account. La password resta la stessa.
usual-unlock-by-methods = Confermi la sua identità e sblocchi il suo account. La password non cambierà.
usual-change = Cambia la password
usual-change-about = Cambi una password che ricorda ancora.
usual-register = Configura il recupero della password
usual-register-about = Scelga le domande di sicurezza, per poter fare da sé in futuro.
usual-register-by-methods = Imposti come confermare la sua identità, per poter fare da sé in futuro.
usual-profile = Gestisci il mio profilo
usual-profile-about = Modifichi le domande di sicurezza e le risposte.
usual-profile-by-methods = Modifichi il modo in cui conferma la sua identità.
usual-passcode = Ho un codice di accesso temporaneo
usual-passcode-about = Usi il codice di accesso temporaneo ricevuto dall’help desk e scelga nuove domande di sicurezza.
usual-passcode-by-methods = Usi il codice di accesso temporaneo per rientrare nel suo account.
usual-notifications = Le mie notifiche
usual-notifications-about = Scelga quali avvisi ricevere via e‑mail.
usual-question-school = Come si chiamava la sua prima scuola?
usual-question-town = In quale città si sono conosciuti i suoi genitori?
usual-question-pet = Come si chiamava il suo primo animale domestico?
usual-question-film = Qual è il primo film che ha visto al cinema?
usual-question-cousin = Qual è il secondo nome del maggiore tra i suoi cugini e cugine?
usual-question-toy = Qual era il suo giocattolo preferito durante l’infanzia?
usual-question-street = In quale via abitava a dieci anni?

part-register-methods = Metodi
method-app = Digita un codice dell’app di autenticazione
method-passkey = Usa la passkey
method-recovery-code = Digita un codice di ripristino
method-gone = Questo metodo non è più disponibile.
methods-needed = { $count ->
    [one] Le serve { $count } metodo.
   *[other] Le servono { $count } metodi diversi, uno dopo l’altro.
}
methods-needed-or-passkey = { $count ->
    [one] Le serve una passkey, oppure { $count } altro metodo.
   *[other] Le serve una passkey, oppure altri { $count } metodi, uno dopo l’altro.
}
methods-another-title = Scelga un altro metodo
methods-another-lead = Corretto. Questa attività richiede ancora uno dei suoi metodi.
task-inside-only = Questa attività è disponibile solo nella rete della sua organizzazione. Riprovi da lì o contatti l’help desk.
task-inside-for-some = Alcuni account non possono usare questa attività fuori dalla rete della sua organizzazione. Se non riesce, riprovi da quella rete o contatti l’help desk.
task-moved-outside = Fuori dalla rete della sua organizzazione questa attività richiede più metodi. La avvii di nuovo.
methods-too-few-outside = Non ha registrato abbastanza metodi per farlo fuori dalla rete della sua organizzazione. Riprovi da quella rete o contatti l’help desk.
methods-fewer-inside = Nella rete della sua organizzazione questa attività richiede meno metodi.
registration-inside-only = Può registrarsi con la password solo nella rete della sua organizzazione.
registration-ended = Il periodo per registrarsi con la password è terminato.
registration-try-inside = Riprovi da quella rete o contatti l’help desk.
registration-ask-passcode = Chieda un codice di accesso temporaneo all’help desk; il personale di amministrazione o dell’help desk deve chiederlo a un amministratore.
registration-password-new = La password è stata modificata da poco, quindi non consente ancora di registrare un metodo.
registration-try-later = Riprovi dopo { $at } o contatti l’help desk.
methods-too-few = Non ha registrato abbastanza metodi per questa attività. L’help desk può aiutarla.
methods-too-few-staff = Non ha registrato abbastanza metodi per questa attività e l’help desk non può modificare questo account. Chieda a un amministratore una nuova password nella directory e poi un codice di accesso temporaneo.
reset-needs-notification = Questa password non può essere reimpostata qui, perché non è possibile inviare un’e‑mail sulla reimpostazione. Un amministratore deve controllare il server di posta, il criterio e l’indirizzo e‑mail dell’account.
happened-service-failed = Il servizio su cui si basa questo metodo ha restituito una risposta non valida. Riprovi o usi un altro metodo.
app-title = Inserisca il codice della sua app
app-lead = Apra l’app di autenticazione che ha registrato. Ogni codice vale una sola volta.
app-two-codes = Se un codice corretto viene rifiutato, l’orologio del dispositivo potrebbe essere impreciso. Digiti il codice attuale, attenda il successivo e lo digiti nello stesso campo.
app-code = Codice dell’app
app-or-recovery-code = Codice dell’app o codice di ripristino
new-app-title = Aggiunga un’app di autenticazione
new-app-lead = Scansioni questo codice QR con un’app di autenticazione, oppure inserisca la chiave nell’app. Poi inserisca il codice mostrato dall’app.
new-app-picture = Codice QR per l’app. Su un telefono, apre l’app.
new-app-key = Chiave
new-app-open = Apri nell’app
new-app-wrong = Questo codice non corrisponde alla chiave in questa pagina. Controlli la chiave e l’ora del telefono.
recovery-code = Codice di ripristino
recovery-code-title = Inserisca un codice di ripristino
recovery-code-lead = Usi un codice dell’elenco che ha stampato o salvato, poi lo depenni. Non si distingue tra maiuscole e minuscole; spazi e trattini vengono ignorati.
not-a-recovery-code = { $count ->
    [one] Un codice di ripristino ha { $count } lettera o cifra.
   *[other] Un codice di ripristino ha { $count } lettere e cifre.
}
wrong-recovery-code = Questo codice di ripristino è errato o è già stato usato.
recovery-codes-left = { $count ->
    [one] { $count } rimasto
   *[other] { $count } rimasti
}
new-codes-title = Salvi i suoi codici di ripristino
new-codes-lead = Li stampi o li trascriva e li conservi in un luogo sicuro. Non li vedrà più. Ognuno vale una sola volta.
new-codes-kept = Ho salvato questi codici
passkey-title = Usi la sua passkey
passkey-lead = Il browser le chiederà l’impronta digitale, il volto o il PIN. La passkey può trovarsi su questo dispositivo, sul telefono o su una chiave di sicurezza.
passkey-use = Usa la passkey
passkey-none = Il browser non ha fornito una passkey. Riprovi o usi un altro metodo.
passkey-needs-script = Le passkey richiedono JavaScript.
passkey-wrong-address = Le passkey non funzionano a questo indirizzo. Apra il sito all’indirizzo abituale o usi un altro metodo.
passkey-wrong = Questa passkey non è stata accettata per questo account. Controlli anche il nome utente.
new-passkey-title = Aggiunga una passkey
new-passkey-lead = Scelga una posizione che resti raggiungibile quando non può accedere a questo computer, come il telefono o una chiave di sicurezza.
new-passkey-create = Crea la passkey
new-passkey-wrong = Questa passkey non può essere usata qui. Il dispositivo che la contiene deve chiedere l’impronta digitale, il volto o un PIN. Riprovi o usi un altro dispositivo.
new-passkey-known = Ha già registrato questa passkey.
credentials-all = Tutte le app di autenticazione, le passkey, i numeri di telefono e i codici di ripristino. Senza un altro metodo, le serve un codice di accesso temporaneo dell’help desk per registrarsi di nuovo.
credential-app = App di autenticazione
# As in English
credential-passkey = Passkey
credential-phone = Numero di telefono
credential-recovery-codes = Codici di ripristino
credential-name = Nome (facoltativo)
credential-name-hint = Qualcosa che la aiuti a riconoscere questo metodo in seguito, ad esempio «telefono di lavoro».
credential-used = Data di aggiunta: { $added }. Ultimo utilizzo: { $used }.
credential-unused = Data di aggiunta: { $added }. Nessun utilizzo da allora.
credentials-full = Ha raggiunto il limite. Rimuova prima un elemento.
methods-own-title = I suoi metodi
methods-own-lead = Li usi per confermare la sua identità se dimentica la password. Le modifiche hanno effetto immediato.
methods-added = Il metodo è stato aggiunto.
methods-replace-lost = Se ha smarrito un dispositivo di questo elenco, lo rimuova e aggiunga un altro metodo. Finché non viene rimosso, chi lo trova potrebbe usarlo.
methods-password-follows = Dopo questa pagina imposterà una nuova password.
methods-last = Se rimuove questo metodo e non ne ha un altro che lo sostituisca, avrà bisogno di un codice di accesso temporaneo per registrarsi di nuovo.
methods-none-left = Aggiunga un metodo prima di lasciare questa pagina. Altrimenti avrà bisogno di un codice di accesso temporaneo per registrarsi di nuovo.
methods-confirm = Prima di qualsiasi modifica, confermi la sua identità
confirm-title = Confermi la sua identità
methods-confirm-other = Se non può usarne nessuno, chieda un codice di accesso temporaneo all’help desk. Amministratori e operatori devono invece rivolgersi a un amministratore.
confirm-no-way = Non ha alcun metodo con cui confermarlo. Chieda un codice di accesso temporaneo all’help desk; il personale di amministrazione o dell’help desk deve chiederlo a un amministratore.
methods-least = Aggiunga un altro metodo prima di terminare. Deve averne almeno { $count }.
methods-add-more = Aggiunga un metodo. Non ne ha ancora abbastanza per reimpostare la password.
methods-questions = Domande di sicurezza
methods-registered = Registrazione eseguita
methods-add-another = Aggiungi un altro metodo
methods-recommended = Consigliato
methods-about-passkey = Confermi con l’impronta, il volto o il PIN, sul telefono o su una chiave di sicurezza.
methods-about-app = Un’app sul telefono mostra un codice. Usi ad esempio Microsoft Authenticator o Google Authenticator.
methods-about-phone = Riceve un codice tramite SMS o chiamata.
methods-about-recovery-codes = Un elenco da stampare, in caso di smarrimento del telefono. Ogni codice vale una sola volta.
methods-about-private-address = Riceve un codice in una casella che può aprire senza la password di lavoro.
methods-about-questions = Fornisce risposte che nessun altro conosce.
ability-ready = Ha abbastanza metodi per reimpostare la password.
ability-none = Non può ancora reimpostare la password. Registri prima altri metodi.
ability-needs-address = Non può ancora reimpostare la password. Aggiunga prima un indirizzo e‑mail personale.
ability-missing-outside = I suoi metodi bastano solo nella rete della sua organizzazione. Per reimpostare la password da casa, ne registri altri.
ability-closed-outside = Può reimpostare la password solo nella rete della sua organizzazione.
methods-remove-ask = Rimuovere questo metodo? Smetterà subito di funzionare. Senza, potrebbe non riuscire a reimpostare la password, soprattutto da casa.
new-codes-ask = Sostituire i codici? Quelli precedenti smetteranno subito di funzionare.
methods-remove = Rimuovi
methods-back = Torna ai miei metodi
methods-done = Fine
add-passkey = Aggiungi una passkey
add-app = Aggiungi un’app
add-phone = Aggiungi un numero
change-phone = Cambia il numero
add-recovery-codes = Crea nuovi codici
add-first-codes = Crea codici
add-private-address = Aggiungi un indirizzo
change-private-address = Cambia l’indirizzo
add-questions = Scegli le domande
done-title-methods = I suoi metodi sono stati salvati
done-methods = Potrà usarli se dimentica la password.
done-register-offer = Non ha ancora effettuato la registrazione. La effettui ora, così potrà reimpostare in autonomia una password dimenticata.

radius-lead = Inserisca il suo codice di autenticazione. Se il telefono le chiede di approvare, lo faccia mentre questa pagina è in attesa.
radius-lead-caller = Chieda al chiamante il codice di autenticazione. Se il telefono gli chiede di approvare, deve farlo mentre questa pagina è in attesa.
radius-passcode = Codice di autenticazione
radius-challenge = Servono altre informazioni.
radius-challenge-caller = Servono altre informazioni. Legga questo testo al chiamante.
radius-response = Risposta
radius-wrong = Il valore non è stato accettato.
radius-too-long = Il valore è più lungo di qualsiasi codice di autenticazione.
radius-over = Questa richiesta è scaduta. Ricominci.
radius-unanswered = Non è arrivata alcuna approvazione in tempo. Può riprovare.
radius-lead-push = Invieremo una richiesta al telefono. La approvi da lì.
provider-lead-sms = Invieremo un SMS al suo telefono.
provider-lead-call = La chiameremo al telefono.
provider-lead-push = Invieremo una notifica all’app sul suo telefono.
provider-lead-caller = Questa operazione contatta il telefono del chiamante. Lo avvisi prima di continuare.
provider-send-sms = Invia il messaggio
provider-send-call = Chiama ora
provider-send-push = Invia la notifica
provider-maybe-sent = Se possiamo raggiungere il suo telefono, lo stiamo contattando ora.
provider-sent = Stiamo contattando il telefono.
provider-sent-to = Stiamo contattando il numero
provider-code = Codice
provider-code-lead = Inserisca il codice fornito dal telefono o dal token.
provider-code-lead-caller = Chieda al chiamante il codice fornito dal telefono o dal token.
provider-not-a-code = Un codice contiene solo cifre, almeno quattro.
provider-approve = Approvi la richiesta sul suo telefono.
provider-approve-caller = Chieda al chiamante di approvare la richiesta sul proprio telefono.
provider-number = Approvi solo se il telefono mostra questo numero
provider-number-caller = Legga questo numero al chiamante, che deve approvare solo se lo vede sul proprio telefono
provider-waiting = In attesa dell’approvazione…
provider-refused = La richiesta è stata rifiutata. Può inviarne un’altra.
provider-expired = La richiesta è scaduta. Ne invii un’altra.
provider-unreachable = Non abbiamo un numero o un account utilizzabile per questo metodo. Usi un altro metodo.
provider-message-code = { $code } è il suo codice per { $organisation }. Lo usi solo se lo ha richiesto.
provider-message-call = Il suo codice è { $code }.
provider-message-approve = { $organisation } le chiede di confermare la sua identità. Approvi solo se lo ha richiesto lei.
new-phone-title = Registri un numero di telefono
new-phone-lead = Ora contatteremo questo numero per confermare che è il suo. Sostituisce quello registrato in precedenza.
new-phone-number = Numero di telefono
new-phone-hint = Inizi con + e il prefisso internazionale, ad esempio +39 300 000 0000.
new-phone-wrong = Questo numero di telefono non è completo. Inizi con + e il prefisso internazionale.
new-phone-not-allowed = Non possiamo contattare questo numero. Ne usi un altro, senza interno, oppure chieda all’help desk quali paesi sono consentiti.
new-phone-other = Usa un altro numero

method-identity = Accedi su { $issuer }
identity-title = Dimostri la sua identità su { $issuer }
identity-lead = Eseguirà l’accesso lì, poi tornerà a questa pagina.
identity-go = Vai su { $issuer }
identity-back = È di ritorno dal provider di identità
identity-other-site = Il provider di identità non può riportarla a questo indirizzo. Ricominci da { $site }.
identity-stale = Questa risposta del provider di identità è troppo vecchia o appartiene a un altro accesso. Acceda di nuovo presso il provider.
identity-declined = Il provider di identità non le ha concesso l’accesso. Riprovi o usi un altro metodo.
identity-away = Il provider di identità ha restituito una risposta non valida. Riprovi più tardi o usi un altro metodo.
identity-clocks = La risposta del provider di identità è scaduta, oppure gli orologi del provider e di questo sito non coincidono. Chieda a un amministratore di confrontarli.
identity-not-fresh = Il provider di identità ha usato un accesso precedente. Si disconnetta dal provider e riprovi.
identity-unusable = Questo sito non può accettare la risposta del provider di identità. Un amministratore può trovarne la causa nel log di audit.
identity-weak = Il suo accesso presso il provider di identità non era abbastanza sicuro. Acceda lì con il secondo fattore.
signed-out = Disconnessione eseguita
signed-out-lead = La sua sessione su { $issuer } è ancora aperta. Finché non la chiude, chiunque usi questo browser può accedere qui a suo nome.
sign-out-at = Esci da { $issuer }
identity-of-another = L’identità con cui ha eseguito l’accesso non corrisponde a questo nome utente.

sign-in-with = Accedi con { $issuer }
sign-in-kerberos = Accedi con la sessione di Windows
sign-in-passkey = Usa invece una passkey
sign-in-again = Questa parte del sito richiede un accesso recente. Acceda di nuovo per tornarvi.
sign-in-stale = Non è stato modificato nulla, perché serve un accesso recente. Acceda di nuovo, poi ripeta la modifica.
not-set-up = Questo servizio non è ancora configurato, quindi nessuno può accedere.
not-set-up-remedy = Apra il link monouso mostrato da «passquorum init». Sull’host di un nodo, «passquorum access link» ne mostra un altro.
sign-in-emergency-only = Qui la password funziona solo per gli account di emergenza.
sign-in-no-role = Il suo account non è autorizzato a usare questo sito. Chieda un ruolo a un amministratore.
sign-in-no-factor = Il suo ruolo richiede un secondo fattore e lei non ne ha registrato nessuno. Apra il sito self-service, scelga l’attività che registra i metodi e ne aggiunga uno. Poi acceda di nuovo.
sign-in-expired = Questo accesso è scaduto. Acceda di nuovo.
sign-in-second-factor = Il suo account richiede un secondo fattore per questo sito.
sign-in-passcode-lead = Per registrarne uno, inserisca il codice di accesso temporaneo ricevuto da un amministratore. Su un server, anche «passquorum user passcode» ne crea uno.
sign-in-have-passcode = Ho un codice di accesso temporaneo
sign-in-passcode-hint = Solo se la password o un metodo sono bloccati o disattivati. Lo fornisce un amministratore e vale una sola volta.
sign-in-enrol = Registra un nuovo metodo
sign-in-no-ticket = Il browser non ha inviato alcun ticket Kerberos. Serve un accesso al dominio e il browser deve considerare attendibile questo sito. Scelga un altro modo o si rivolga a un amministratore.
sign-in-ticket-refused = Il ticket Kerberos del browser è stato rifiutato. Scelga un altro modo. Un amministratore può trovarne la causa nel log di audit.

caller-methods-title = Verifica del chiamante con un metodo
caller-methods = Legga queste opzioni al chiamante e scelga quella che lui può usare adesso.
caller-method-lead = Il testo qui sotto è per il chiamante. Glielo legga e digiti ciò che risponde. Un codice errato conta come se l’avesse digitato l’utente.
call-title = Conferma una chiamata all’help desk
call-lead = Continui solo se ha chiamato personalmente l’help desk.
call-number = Numero di conferma
call-wrong = Il nome utente o il numero è errato, oppure il numero è scaduto. Li controlli o chieda un nuovo numero all’help desk.
call-ended = Questa conferma non è più valida. Ricominci con un nuovo numero.
call-allows = Se conferma, { $operator } dell’help desk potrà eseguire queste operazioni sul suo account:
call-elsewhere = Nel frattempo il numero è stato inserito in un altro browser. Se lo ha fatto lei, continui lì.
call-confirm = Conferma la chiamata
call-decline = Non ho chiamato
call-declined = Non ha autorizzato nulla. Comunichi all’help desk chi le ha dato il numero.
call-wait = Ha confermato la chiamata. Tenga aperta questa pagina finché l’help desk non ha finito.
call-passcode = Annoti questo codice di accesso temporaneo. Non lo comunichi a nessuno, nemmeno all’help desk.
call-start = Crea un numero per il chiamante
call-offer = Comunichi al chiamante un numero da inserire nel sito self-service.
call-read = Chieda al chiamante di scegliere «{ $task }» nel self-service e di inserire questo numero. Questa pagina proseguirà automaticamente.
call-in-browser = Con un numero, il chiamante sceglie una password o vede un codice di accesso temporaneo solo nel proprio browser.
call-impostor = L’utente ha negato di aver chiamato l’help desk ({ $at }). Il chiamante potrebbe essere un impostore.
wait-no-script = Questa pagina non si aggiorna da sola. Prema «{ $button }» per controllare di nuovo.
call-allow-password = Consenti al chiamante di scegliere una password
call-granted-passcode = { $validity }. Ora il chiamante può continuare nel proprio browser.
call-granted = Ora il chiamante può continuare nel proprio browser.
did-create-number = { $who } ha creato un numero per il chiamante
did-decline-call = L’utente ha negato di aver chiamato l’help desk
did-grant-to-caller = { $who } ha consentito al chiamante di continuare nel browser
caller-method-back = Torna all’utente
caller-method-not-offered = Questo metodo non può verificare questo chiamante. Cerchi di nuovo l’utente e scelga uno dei metodi proposti.
verify-nothing-registered = Questo utente non ha registrato nulla che consenta di verificare un chiamante. Verifichi il chiamante in un altro modo.
verify-what-now = Se il chiamante conosce la propria password, gli chieda di registrarsi nel sito self-service. Altrimenti passi la chiamata a un amministratore, che può reimpostare la password nel dominio.
another-way-title = Verifica del chiamante in un altro modo
another-way-lead = Segua le regole della sua organizzazione, ad esempio richiamare un numero noto o controllare un badge. Il log di audit registra ciò che scrive, insieme al suo nome.
approvals = Approvazioni
approval-tasks = Azioni che una seconda persona deve approvare
approval-ask = Richiedi approvazione
approval-choose = Scelga almeno un’azione.
approval-waiting = La richiesta attende una seconda persona fino al { $until }.
approval-approvers = Chi può approvare:
approval-check = Controlla di nuovo
approval-withdraw = Ritira la richiesta
approval-withdrawn = La richiesta di approvazione è stata ritirata.
approval-granted = La richiesta è stata approvata.
approval-valid = La richiesta è stata approvata. Vale fino al { $until }.
approval-denied = La richiesta è stata rifiutata.
approval-other = { $operator } ha una richiesta aperta per questo utente. Una nuova richiesta la sostituisce.
approval-replaced = { $operator } ha sostituito la sua richiesta con la propria.
approval-replaces = La sua richiesta ha sostituito quella di { $operator }.
approval-not-covered = L’approvazione non consente, o non consente più, questa azione. Ritiri la richiesta e ne invii una nuova.
approval-no-manager = L’utente non ha un responsabile che possa approvare. Un responsabile deve possedere un metodo forte da sette giorni. Passi la chiamata a un amministratore.
approval-barred = Non può approvare: l’help desk ha modificato di recente il suo account oppure lei ha contestato una modifica. Deve decidere un’altra persona.
approval-weak-method = Non può approvare con questo metodo. Ricominci con un metodo forte che possiede da sette giorni, oppure dica all’help desk di chiedere a qualcun altro.
approval-denied-before = Una richiesta precedente per questo utente è stata rifiutata ({ $at }).
approval-own = Questa richiesta è sua. Deve decidere qualcun altro.
approval-none = Non ha richieste in attesa.
approval-not-open = Questa richiesta non è più aperta. L’help desk può inviarne una nuova.
approval-summary = { $operator } chiede di eseguire queste azioni per { $user }:
approval-link = Inviare a { $to } un link valido dal { $from }. Chi riceve il link ottiene l’account.
approval-remove = Rimuovere questi metodi: { $methods }.
approval-clear = Chiudere la segnalazione, così i metodi sospesi tornano a funzionare se non vengono rimossi.
approval-reason = Motivo:
approval-warning = Approvi solo se ha verificato personalmente che questa persona ha chiesto aiuto.
approval-review = Esamina la richiesta
approval-approve = Approva
approval-deny = Rifiuta
who-manager = Responsabile
did-request-approval = { $who } ha richiesto un’approvazione
did-approve = { $who } ha approvato la richiesta
did-deny = { $who } ha rifiutato la richiesta
did-use-approval = { $who } ha usato l’approvazione
did-withdraw-request = { $who } ha ritirato la richiesta
did-restore-approval = L’azione non ha cambiato nulla, quindi la sua approvazione è di nuovo valida
another-way-reason = Come ha verificato il chiamante, e perché in questo modo?
another-way = Ho verificato il chiamante
ticket-number = Numero del ticket per le prossime azioni
reason-length = Scriva da { $least } a { $most } caratteri.
user-methods = Metodi
registered-other-methods = Nessuna; registrato con altri metodi
lost-method = Rimuovi un metodo
lost-method-choose = Scelga il metodo da rimuovere.
lost-method-removed = Il metodo è stato rimosso.
lost-method-last = Questo è l’ultimo metodo. Senza un altro che lo sostituisca, l’utente ha bisogno di un codice di accesso temporaneo per registrarsi di nuovo.
lost-method-removed-last = Il metodo è stato rimosso. Era l’ultimo. Senza un altro che lo sostituisca, l’utente ha bisogno di un codice di accesso temporaneo per registrarsi di nuovo.
lost-method-gone = L’utente non ha più questo metodo.
lost-method-instead = Dispositivo smarrito? Assegni un codice di accesso temporaneo. Con questo l’utente può rimuovere il metodo nel sito self-service. Può rimuoverlo anche un amministratore.
lost-method-verify = Dispositivo smarrito? Verifichi prima il chiamante. Poi in questa pagina compare «{ $action }».
lost-method-manual = Se il chiamante non ha un altro metodo, scelga «{ $way }».
lost-method-approval = Lì selezioni «{ $action }» e richieda l’approvazione.
lost-method-remains = Il codice non rimuove un dispositivo smarrito. Dica al chiamante di inserire il codice nel sito self-service, rimuovere lì i dispositivi smarriti e aggiungere un nuovo metodo.

offline-task = Reimpostazione per un computer fuori rete
offline-legend = Che cosa mostra il suo computer
offline-computer = Nome del computer
offline-challenge = Codice di richiesta
offline-challenge-optional = Lo lasci vuoto per impostare la password senza un codice di risposta per il computer.
offline-name-invalid = Inserisca il nome del computer così come il computer lo mostra.
offline-challenge-length = Inserisca le 10 lettere e cifre del codice di richiesta.
offline-challenge-mistyped = Il codice di richiesta contiene un errore di battitura. Lo confronti con lo schermo del computer.
offline-not-for-you = La reimpostazione offline non è disponibile per il suo account. Il computer accetterà la nuova password solo dopo essersi connesso alla rete aziendale.
offline-account-closed = L’account è disabilitato o scaduto, quindi nessun computer riceve un codice di risposta per questo account.
offline-not-allowed = Nessun computer con questo nome è autorizzato a reimpostare password offline. Controlli il nome.
offline-not-enrolled = Questo computer non è registrato per la reimpostazione offline. Deve prima connettersi alla rete aziendale.
offline-other-computer = Questo codice di richiesta non proviene da questo computer. Controlli il nome del computer.
offline-revoked = Un amministratore ha revocato la reimpostazione offline per questo computer.
offline-unknown-key = Questo computer usa una chiave che il servizio non possiede: la chiave è stata ritirata, oppure il servizio è stato ripristinato da un backup precedente. Il computer deve prima connettersi alla rete aziendale.
offline-answered = Questo codice di richiesta ha già ricevuto risposta. Riavvii il computer per ottenerne uno nuovo.
offline-restored = Questo servizio è appena stato ripristinato da un backup e non risponde ad alcun codice di richiesta fino al giorno { $until }. Riprovi allora con un nuovo codice di richiesta.
offline-no-response = La nuova password è impostata, ma non è stato possibile creare un codice di risposta per il computer. Imposti di nuovo la password per ottenerne uno.
offline-done-title = Digiti questo codice di risposta sul suo computer
offline-done = La sua nuova password è impostata. Il computer chiederà questo codice di risposta e poi la stessa nuova password.
offline-done-more = Il codice vale una sola volta, per lei, su questo computer. Non riavvii il computer prima di aver inserito il codice, e non lo comunichi a nessuno.
offline-callers-computer = Se il computer del chiamante è fuori rete
offline-callers-computer-hint = Inserisca ciò che mostra la schermata di accesso di quel computer. Altrimenti lasci vuoti questi campi.
offline-response = Codice di risposta per il computer
offline-read-aloud = Lo legga al chiamante. Il computer chiederà questo codice di risposta e poi la nuova password.
spelling-alphabet = Ancona Bologna Como Domodossola Empoli Firenze Genova Hotel Imola Jolly Kappa Livorno Milano Napoli Otranto Palermo Quarto Roma Savona Torino Udine Venezia Washington Xilofono York Zara

link-title = Prima password
link-lead = Le diamo il benvenuto. Ora sceglierà la sua password e configurerà ciò che le serve nel caso la dimenticasse. Occorrono circa cinque minuti.
link-not-whole = Questo link non è completo. Lo apra di nuovo dal messaggio o lo copi per intero.
link-not-yet = Questo link funzionerà dal giorno { $from }. Lo riapra allora.
objection-title = Non ero io
objection-lead = Se non ha eseguito né richiesto quanto indicato nell’e‑mail, blocchi il self-service per 24 ore. Verranno anche sospesi i metodi usati o aggiunti e avvisati gli amministratori.
objection-paste = Incolli il link dell’e‑mail
objection-confirm = Blocca la reimpostazione della mia password
objection-done = Il self-service è bloccato. Contatti subito l’help desk: qualcun altro potrebbe ancora accedere al suo account. Amministratori e operatori devono invece rivolgersi a un amministratore.
objection-void = Questo link è scaduto, oppure è già stata fatta una segnalazione. Contatti l’help desk. Amministratori e operatori devono invece rivolgersi a un amministratore.
objection-locked = Il self-service è bloccato per una segnalazione «Non ero io». Il blocco termina il { $until }. I metodi sospesi restano tali anche dopo, quindi contatti l’help desk. Amministratori e operatori devono invece rivolgersi a un amministratore.
objection-summary = Segnalazione del { $at } sull’e‑mail del { $notice }. Qualcun altro potrebbe conoscere la password o le risposte, ed essere il chiamante.
objection-password = Qualcun altro potrebbe ancora accedere con la password attuale.
objection-methods = Questi metodi sono sospesi perché qualcun altro potrebbe averli usati o aggiunti:
objection-remove-step = Rimuovi i metodi che qualcun altro potrebbe avere
objection-remove = Rimuovi questi metodi
objection-passcode = Un codice di accesso temporaneo approvato o assegnato prima della segnalazione funziona ancora. Lo faccia revocare subito.
objection-approval = Una richiesta di approvazione precedente alla segnalazione è ancora valida.
objection-bars = Durante questo blocco nessun numero verifica un chiamante. Un metodo sospeso non lo fa mai.
objection-resolved = Segnalato il { $at }. La segnalazione è chiusa.
objection-removed = I metodi sono stati rimossi.
objection-outside-methods = Questi metodi sono sospesi fino alla chiusura della segnalazione. Li faccia prima controllare o sostituire:
objection-clear-lead = La chiusura sblocca il self-service e riattiva tutti i metodi sospesi. Rimuova prima quelli che qualcun altro potrebbe avere.
objection-clear = Chiudi la segnalazione
objection-cleared = La segnalazione è chiusa. Il self-service è sbloccato e nessun metodo è sospeso.
objection-none = Questo utente non ha segnalazioni aperte.
objection-not-clearable = Non ci sono segnalazioni che l’help desk possa chiudere. Se ce n’è una aperta, si rivolga a un amministratore.
objection-staff = Solo un amministratore può rimuovere i metodi di questo account o chiuderne la segnalazione.
objection-only-alerted = La segnalazione è stata registrata. Non comporta un nuovo blocco, perché questa e‑mail riguarda un ripristino approvato dopo una segnalazione precedente. Contatti subito l’help desk. Amministratori e operatori devono invece rivolgersi a un amministratore.
method-suspended = Questo metodo è sospeso per una segnalazione «Non ero io». Ne usi un altro o contatti l’help desk; il personale di amministrazione o dell’help desk deve rivolgersi a un amministratore.
credential-suspended = Sospeso. { $usage }
credential-void = Non funziona più perché l’indirizzo di questo sito è cambiato. { $usage }
verdict-suspended = L’utente non può reimpostare: ci sono metodi sospesi dopo la segnalazione «Non ero io».
did-object = Segnalazione «Non ero io»
did-clear-objection = { $who } ha chiuso la segnalazione
link-void = Questo link non funziona più: è stato usato, è scaduto o è stato revocato. Se non ha ancora scelto una password, si rivolga all’help desk.
link-message = Scelga la sua password per { $organisation }, dal { $from }: { $link }
link-send = Invia il link
link-send-lead = Questo account è nuovo. Con un link l’utente sceglie una password e si registra. Chi riceve il link ottiene l’account, quindi usi un recapito presente nell’anagrafica del personale.
link-to-email = Indirizzo e‑mail personale
link-to-any = Indirizzo e‑mail o numero di telefono personale
link-from = Primo giorno (vuoto per oggi)
link-sent = Il link è in corso di invio a { $to }. Vale una sola volta, dal { $from } al { $until }.
fact-link = Link per la prima password
link-valid = Inviato, valido dal { $from } al { $until }
link-withdraw = Revoca il link
link-withdrawn = Il link è stato revocato.
link-not-an-email = Inserisca un indirizzo e‑mail, ad esempio name@example.com.
link-not-a-number = Inserisca un indirizzo e‑mail, oppure un numero di telefono con prefisso internazionale che il provider sia autorizzato a contattare.
link-not-a-date = Inserisca una data nel formato anno-mese-giorno, ad esempio 2027-03-01.
link-no-mail-server = Non è configurato alcun server di posta. Chieda a un amministratore di aggiungerne uno.
link-too-many = Questo account ha ricevuto troppi link. Riprovi dopo { $until }.
link-notice-task = Invio di un link per la prima password
link-too-late = L’account è considerato nuovo solo fino al giorno { $until }. Scelga un giorno precedente.
link-not-in-policy = A questo utente non si applica alcun criterio con link per la prima password. Un amministratore può attivarli.
link-not-for-privileged = Il personale di amministrazione o dell’help desk, gli account di accesso e gli account protetti dal dominio non ricevono link. La loro password viene impostata da un amministratore.
link-needs-active-directory = I link per la prima password funzionano solo con Active Directory.
link-has-logged-on = Questo account ha già eseguito un accesso, oppure l’account di accesso non è autorizzato a leggere questo dato. Non riceve alcun link; usi un codice di accesso temporaneo.
link-account-too-old = Questo account è più vecchio di quanto il criterio consenta per un link, oppure non si sa quando è stato creato. Usi un codice di accesso temporaneo.
link-had-methods = Questo utente ha già avuto un metodo, quindi non riceve alcun link. Ha bisogno di un codice di accesso temporaneo.
link-has-methods = Questo utente è già registrato, quindi non riceve alcun link. Può reimpostare la password da sé.
did-send-link = { $who } ha inviato un link per la prima password
did-use-link = { $who } ha usato il link per la prima password

contact-name = Recapito in anagrafica
contact-from = { $contact }, dal { $from }
contact-serves-later = Dal { $at } potrà registrarsi anche da qui.
method-contact = Invia un codice al mio recapito personale noto alla mia organizzazione
contact-code-title = Inserisca il codice che le inviamo
contact-sent-to = Abbiamo inviato un codice al recapito personale noto alla sua organizzazione:
contact-register-first = Registri un metodo prima di cambiare la password da qui
contact-objection-title = Questo recapito è errato
contact-objection-lead = Se il recapito personale nel messaggio non è suo, o non voleva che fosse cambiato, lo sospenda. Non riceverà più codici per il suo account e gli amministratori verranno avvisati. Non viene bloccato nient’altro.
contact-objection-confirm = Sospendi il recapito
contact-objection-done = Il recapito è sospeso. Comunichi quello corretto all’ufficio del personale e chieda a un amministratore di chiudere la segnalazione.
did-object-to-contact = L’utente ha contestato il proprio recapito in anagrafica
contact-message-changed = { $organisation } non usa più questo numero per il suo account. Se è un errore, lo segnali qui: { $link }
contact-message-invitation = { $organisation } le chiede di registrarsi per poter reimpostare la password in autonomia: { $link }

vouch-title = Ottieni un codice di accesso temporaneo per un collega
vouch-own-name = Per responsabili e sostituti. Inserisca prima il suo nome utente.
vouch-lead = Con questo codice il collega può impostare una nuova password, quindi non lo dia a nessun altro. Il collega riceverà un’e‑mail con il suo nome.
vouch-report = A chi serve il codice?
vouch-name = Nome completo o nome utente del collega
vouch-confirm = Ho visto o sentito personalmente questa persona, che ha chiesto il codice
vouch-get = Ottieni il codice
vouch-choose = Scelga o digiti una sola persona.
vouch-unconfirmed = Richieda un codice solo per chi ha visto o sentito personalmente, e lo confermi qui.
vouch-not-found = Non può ottenere un codice per nessuno con questo nome. Controlli come è scritto o usi il nome utente.
vouch-user-waits = Questa persona ha già un codice o un link non usato, oppure ha segnalato «Non ero io». Deve usarlo o contattare l’help desk.
vouch-nobody = Non c’è nessuno per cui può ottenere un codice. Possono farlo solo responsabili e sostituti che non siano amministratori o operatori.
vouch-weak-method = Per ottenere un codice per un collega le serve un metodo forte, e può usare solo metodi che possiede da sette giorni.
vouch-disputed = Non può ottenere un codice finché l’help desk non chiude una segnalazione: un collega che ne ha ricevuto uno da lei ha segnalato «Non ero io».
vouch-helped = Non può ottenere un codice per circa una settimana dopo aver ricevuto aiuto per rientrare nel suo account o dopo aver segnalato «Non ero io».
vouch-limit = Ha ottenuto tre codici in una settimana. Potrà ottenere il prossimo dal { $at }.
vouch-code-for = Dia questo codice solo a { $user }, di persona o per telefono. Vale una sola volta, dal { $from } al { $until }, alla voce «Ho un codice di accesso temporaneo».
vouch-code-ended = Il codice è stato usato o non è più valido.
vouched-needs-more = Fuori dalla rete della sua organizzazione, questo codice di accesso temporaneo richiede un’altra prova. Se non ne ha, lo usi nella rete dell’organizzazione: è ancora valido.
done-vouched = { $voucher } ha garantito per lei e ha ottenuto il suo codice di accesso temporaneo.
