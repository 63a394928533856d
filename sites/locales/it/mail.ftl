password-reset-subject = La sua password è stata reimpostata
password-reset =
    Gentile { $user_name },

    la password del suo account { $account } è stata reimpostata in data { $time } tramite «{ $task }».

    Se è stata una sua operazione, non deve fare nulla. In caso contrario, contatti subito l’help desk: qualcun altro potrebbe aver superato la verifica della sua identità.

    { $organisation }
    { $site }

password-changed-subject = La sua password è stata cambiata
password-changed =
    Gentile { $user_name },

    la password del suo account { $account } è stata cambiata in data { $time }.

    Se è stata una sua operazione, non deve fare nulla. In caso contrario, contatti subito l’help desk: qualcun altro conosce la sua password.

    { $organisation }
    { $site }

account-unlocked-subject = Il suo account è stato sbloccato
account-unlocked =
    Gentile { $user_name },

    il suo account { $account } è stato sbloccato in data { $time }. La sua password non è cambiata.

    Se non è stata una sua operazione, contatti subito l’help desk: qualcun altro potrebbe aver superato la verifica della sua identità.

    { $organisation }
    { $site }

registered-subject = La sua registrazione al self-service è completata
registered =
    Gentile { $user_name },

    in data { $time } sono state registrate le domande di sicurezza per il suo account { $account }. Con le sue risposte può reimpostare la password e sbloccare l’account in autonomia.

    Se non è stata una sua operazione, contatti subito l’help desk.

    { $organisation }
    { $site }

profile-changed-subject = Le sue domande di sicurezza sono state modificate
profile-changed =
    Gentile { $user_name },

    le domande di sicurezza del suo account { $account } sono state modificate in data { $time }.

    Se è stata una sua operazione, non deve fare nulla. In caso contrario, contatti subito l’help desk: qualcun altro potrebbe conoscere le risposte, che consentono di reimpostare la sua password.

    { $organisation }
    { $site }

task-done-subject = Attività eseguita: { $task }
task-done =
    Gentile { $user_name },

    l’attività «{ $task }» è stata eseguita per il suo account { $account } in data { $time }.

    Se non è stata una sua operazione, contatti subito l’help desk.

    { $organisation }
    { $site }

task-failed-subject = Attività non eseguita: { $task }
task-failed =
    Gentile { $user_name },

    in data { $time } non è stato possibile completare l’attività «{ $task }» per il suo account { $account } ({ $reason }).

    Può riprovare. Se l’errore si ripete, si rivolga all’help desk e comunichi il codice tra parentesi. Se non è stata una sua operazione, contatti subito l’help desk.

    { $organisation }
    { $site }

lock-lifted-subject = L’help desk le ha sbloccato il self-service
lock-lifted =
    Gentile { $user_name },

    il self-service per il suo account { $account } era stato bloccato. L’help desk lo ha sbloccato in data { $time }.

    Se non lo ha richiesto lei, contatti subito l’help desk.

    { $organisation }
    { $site }

helpdesk-reset-subject = L’help desk ha reimpostato la sua password
helpdesk-reset =
    Gentile { $user_name },

    l’help desk ha impostato una nuova password per il suo account { $account } in data { $time }. La vecchia password non funziona più.

    Se non lo ha richiesto lei, contatti subito l’help desk: qualcun altro potrebbe aver chiamato a suo nome.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = L’help desk ha sbloccato il suo account
helpdesk-unlocked =
    Gentile { $user_name },

    l’help desk ha sbloccato il suo account { $account } in data { $time }. La sua password non è cambiata.

    Se non lo ha richiesto lei, contatti subito l’help desk.

    { $organisation }
    { $site }

account-not-locked-subject = Il suo account non era bloccato
account-not-locked =
    Gentile { $user_name },

    in data { $time } è stato chiesto lo sblocco del suo account { $account }, che però non era bloccato. La sua password non è cambiata.

    Se non lo ha richiesto lei, contatti subito l’help desk.

    { $organisation }
    { $site }

helpdesk-enabled-subject = L’help desk ha abilitato il suo account
helpdesk-enabled =
    Gentile { $user_name },

    l’help desk ha abilitato il suo account { $account } in data { $time }. La sua password non è cambiata.

    Se non lo ha richiesto lei, contatti subito l’help desk.

    { $organisation }
    { $site }

must-change-password-subject = Deve cambiare la password
must-change-password =
    Gentile { $user_name },

    in data { $time } l’help desk le ha chiesto di cambiare la password del suo account { $account }. Dovrà sceglierne una nuova al prossimo accesso.

    Se non ne conosce il motivo, si rivolga all’help desk.

    { $organisation }
    { $site }

must-update-profile-subject = Scelga nuove domande di sicurezza
must-update-profile =
    Gentile { $user_name },

    in data { $time } l’help desk le ha chiesto di scegliere nuove domande di sicurezza per il suo account { $account }. Dovrà sceglierle la prossima volta che userà questo sito.

    Se non ne conosce il motivo, si rivolga all’help desk.

    { $organisation }
    { $site }

passcode-delivery-subject = Il suo codice di accesso temporaneo
passcode-delivery =
    Gentile { $user_name },

    l’help desk ha assegnato un codice di accesso temporaneo al suo account { $account } in data { $time }. Può usarlo una sola volta, per rientrare nel suo account.

    { $code }

    È valido dal { $valid_from } al { $expires }. Non lo comunichi a nessuno, nemmeno all’help desk.

    Se non lo ha richiesto lei, contatti subito l’help desk: qualcun altro potrebbe aver chiamato a suo nome.

    { $organisation }
    { $site }

passcode-assigned-subject = L’help desk le ha assegnato un codice di accesso temporaneo
passcode-assigned =
    Gentile { $user_name },

    l’help desk ha assegnato un codice di accesso temporaneo al suo account { $account } in data { $time }. Può usarlo una sola volta, per rientrare nel suo account.

    Se non lo ha richiesto lei, contatti subito l’help desk: qualcun altro potrebbe aver chiamato a suo nome.

    { $organisation }
    { $site }

staff-passcode-subject = Un amministratore le ha assegnato un codice di accesso temporaneo
staff-passcode =
    Gentile { $user_name },

    Il codice di accesso temporaneo per { $account } vale una volta, e solo all’accesso del personale, con la sua password:

    { $site }/helpdesk/
    { $site }/admin/

    Se non lo ha richiesto lei, contatti subito l’help desk: qualcun altro potrebbe aver chiamato a suo nome.

    { $organisation }

one-time-code-subject = Il suo codice per «{ $task }»
one-time-code =
    Gentile { $user_name },

    il suo codice è { $code }.

    Lo digiti nella pagina che lo ha chiesto. Si può usare una sola volta, per breve tempo. Non lo comunichi a nessuno: l’help desk non glielo chiederà mai.

    Se non ha richiesto un codice, qualcun altro ha tentato di usare il suo account { $account }. Avvisi l’help desk.

    { $organisation }
    { $site }

administrator-done-subject = Self-service: attività «{ $task }» eseguita per { $account }
administrator-done =
    L’attività «{ $task }» è stata eseguita per { $user_name } ({ $account }) in data { $time }.

    { $organisation }
    { $site }

objection-link = Non era lei? Blocchi il self-service con questo link. Vale una sola volta, per sette giorni:

report-cleared-subject = La sua segnalazione è stata chiusa
report-cleared =
    Gentile { $user_name },

    la segnalazione «Non ero io» per il suo account { $account } è stata chiusa in data { $time }. Il self-service è sbloccato e tutti i metodi sospesi che non sono stati rimossi funzionano di nuovo.

    Se non lo ha richiesto lei, contatti subito l’help desk.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Segnalazione «Non ero io» durante un ripristino ({ $account })
administrator-recovery-objection =
    Segnalazione «Non ero io»
    { $user_name } ({ $account }), { $time }

    Nulla è stato bloccato o sospeso, perché l’e-mail riguarda un codice di accesso temporaneo approvato dopo una segnalazione precedente. O qualcun altro legge la casella, o il codice è andato alla persona sbagliata. Chieda all’utente.

    { $organisation }
    { $site }

administrator-objection-subject = Segnalazione «Non ero io» ({ $account })
administrator-objection =
    Segnalazione «Non ero io»
    { $user_name } ({ $account }), { $time }

    Il self-service è bloccato per 24 ore e i metodi coinvolti sono sospesi. La password è ancora valida. Controlli subito l’account: è elencato nella dashboard del sito di amministrazione.

    { $organisation }
    { $site }

administrator-security-subject = Le impostazioni di sicurezza di { $organisation } sono cambiate
administrator-security =
    La modifica seguente è stata eseguita il { $time }. Se non era prevista, controlli subito il log di audit nel sito di amministrazione.

    { $site }

administrator-failed-subject = Self-service: attività «{ $task }» non riuscita per { $account }
administrator-failed =
    L’attività «{ $task }» per { $user_name } ({ $account }) non è riuscita in data { $time }: { $reason }.

    Per i dettagli, consulti il log di audit nel sito di amministrazione.

    { $organisation }
    { $site }

test-subject = E-mail di prova da { $organisation }
test =
    Questa è una prova dei server di posta di { $organisation }. È stata inviata in data { $time }.

    I server funzionano. Non deve fare nulla.

    { $site }

registration-invitation-subject = Configura il recupero della password
registration-invitation =
    Gentile { $user_name },

    con il self-service può impostare in autonomia una nuova password per il suo account { $account } se l’ha dimenticata, e sbloccare l’account, in qualsiasi momento e senza telefonare. Si registri ora. Bastano pochi minuti:

    { $site }

    { $organisation }

registration-reminder-subject = Promemoria: configura il recupero della password
registration-reminder =
    Gentile { $user_name },

    non ha ancora impostato come confermare la sua identità per l’account { $account }. Senza questo passaggio non potrà impostare in autonomia una nuova password se la dimentica. Si registri ora. Bastano pochi minuti:

    { $site }

    { $organisation }

registration-passcode-subject = Configura il recupero della password
registration-passcode =
    Gentile { $user_name },

    Per registrare il suo account { $account } le serve un codice di accesso temporaneo. Chieda un codice di accesso temporaneo all’help desk; il personale di amministrazione o dell’help desk deve chiederlo a un amministratore. Poi inserisca il codice qui:

    { $site }

    { $organisation }

registration-incomplete-subject = Aggiunga un altro metodo per reimpostare la password
registration-incomplete =
    Gentile { $user_name },

    Il suo account { $account } richiede un altro metodo, altrimenti potrebbe non riuscire a reimpostare una password dimenticata. La reimpostazione da casa può richiedere più metodi che al lavoro. Per aggiungerne uno bastano pochi minuti:

    { $site }

    { $organisation }

registration-codes-void-subject = I suoi codici di ripristino non funzionano più
registration-codes-void =
    Gentile { $user_name },

    Questo servizio è stato ripristinato dopo un guasto e i codici di ripristino del suo account { $account } non funzionano più. Si registri di nuovo con la password, per poterla reimpostare se la dimentica:

    { $site }

    { $organisation }

registration-deadline = Si registri entro il { $deadline }. In seguito le servirà un codice di accesso temporaneo dell’help desk.
registration-location = Può registrarsi con la password solo nella rete della sua organizzazione. Altrove le serve un codice di accesso temporaneo dell’help desk.

update-invitation-subject = Aggiorni le sue domande di sicurezza
update-invitation =
    Gentile { $user_name },

    la sua organizzazione ha cambiato le regole per le domande di sicurezza. Le domande del suo account { $account } non le rispettano più.

    Ne scelga di nuove, per poter continuare a reimpostare in autonomia una password dimenticata. Apra questo indirizzo e modifichi le domande:

    { $site }

    { $organisation }

update-reminder-subject = Promemoria: le sue domande di sicurezza non sono aggiornate
update-reminder =
    Gentile { $user_name },

    le domande di sicurezza del suo account { $account } continuano a non rispettare le regole della sua organizzazione.

    Ne scelga di nuove. Apra questo indirizzo e modifichi le domande:

    { $site }

    { $organisation }

password-expiry-subject = La sua password sta per scadere
password-expiry =
    Gentile { $user_name },

    la password del suo account { $account } scade in data { $expires }. Dopo la scadenza non potrà usarla per accedere finché non l’avrà cambiata.

    La cambi prima di allora, sul suo computer oppure qui:

    { $site }

    { $organisation }

address-code-subject = Il suo codice per «{ $task }»
address-code =
    Gentile utente,

    il suo codice è { $code }.

    Lo digiti nella pagina che lo ha chiesto, per registrare questo indirizzo. Si può usare una sola volta, per breve tempo. Non lo comunichi a nessuno.

    Se non ha richiesto un codice, qualcuno ha digitato il suo indirizzo per errore. Non deve fare nulla.

    { $organisation }
    { $site }

private-address-changed-subject = Il suo indirizzo e-mail personale è stato modificato
private-address-changed =
    Gentile { $user_name },

    l’indirizzo e-mail personale del suo account { $account } è stato registrato, modificato o rimosso in data { $time }.

    Se è stata una sua operazione, non deve fare nulla. In caso contrario, contatti subito l’help desk: chiunque possa leggere la posta di quell’indirizzo potrebbe reimpostare la sua password.

    { $organisation }
    { $site }

method-added-subject = È stato aggiunto un metodo al suo account
method-added =
    Gentile { $user_name },

    in data { $time } è stato aggiunto un metodo di verifica al suo account { $account }:

    { $method }

    Se è stata una sua operazione, non deve fare nulla. In caso contrario, contatti subito l’help desk: chi lo ha aggiunto potrebbe reimpostare la sua password.

    { $organisation }
    { $site }

first-password-subject = Scelga la sua password per { $organisation }
first-password =
    Gentile { $user_name },

    il suo account presso { $organisation } è pronto. Il suo nome utente è { $account }.

    Apra questo link per scegliere la password:

    { $link }

    Vale una sola volta, dal { $valid_from } al { $expires }. Non lo inoltri: chi lo possiede può impadronirsi del suo account.

    Se non aspettava questa e-mail, la elimini.

    { $organisation }

approval-request-subject = L’help desk chiede la sua approvazione
approval-request =
    L’help desk ha bisogno della sua approvazione per aiutare { $user_name } ({ $account }). Verifichi qui la sua identità e decida entro il { $expires }:

    { $link }

    Approvi solo se ha verificato personalmente che questa persona ha chiesto aiuto.

    { $organisation }

method-removed-subject = È stato rimosso un metodo dal suo account
method-removed =
    Gentile { $user_name },

    in data { $time } è stato rimosso un metodo di verifica dal suo account { $account }:

    { $method }

    Se lo ha fatto o richiesto lei, non deve fare nulla. In caso contrario, contatti subito l’help desk.

    { $organisation }
    { $site }

task-unknown-subject = Non conosciamo l’esito: { $task }
task-unknown =
    Gentile { $user_name },

    non sappiamo se l’attività «{ $task }» ha avuto effetto per l’account { $account } in data { $time }.

    Prima di riprovare, controlli se l’operazione ha avuto effetto.

    Se non è stata una sua operazione, contatti subito l’help desk.

    { $organisation }
    { $site }

administrator-unknown-subject = Non conosciamo l’esito: { $task } ({ $account })
administrator-unknown =
    Non sappiamo se l’attività «{ $task }» ha avuto effetto per l’account { $account } in data { $time }.

    Per i dettagli, consulti il log di audit nel sito di amministrazione.

    { $organisation }
    { $site }

passcode-vouched-subject = Un collega ha ottenuto un codice di accesso temporaneo per lei
passcode-vouched =
    Gentile { $user_name },

    { $voucher } ha ottenuto un codice di accesso temporaneo per il suo account { $account } in data { $time }. Chi lo possiede può impostare una nuova password.

    Se non lo ha richiesto lei, contatti subito l’help desk.

    { $organisation }
    { $site }

contact-recorded-subject = Il suo recapito personale è stato inserito in anagrafica
contact-recorded =
    Gentile { $user_name },

    la sua organizzazione ha inserito in anagrafica questo recapito personale per il suo account { $account }: { $contact }

    Sostituisce l’eventuale recapito precedente, quindi controlli che sia scritto correttamente. Dopo sette giorni potrà ricevere codici che la aiutano a registrarsi e a reimpostare la password da casa. Un codice di questo tipo non basta mai da solo. Se il recapito è suo, non deve fare nulla.

    { $organisation }

contact-removed-subject = Il suo recapito personale è stato rimosso
contact-removed =
    Gentile { $user_name },

    la sua organizzazione ha rimosso il recapito personale che aveva in anagrafica per il suo account { $account }. Il recapito non riceverà più codici. Potrebbe essere stato sostituito da un altro recapito.

    { $organisation }

contact-objection-link = È un errore? Lo segnali con questo link e nessun recapito in anagrafica riceverà codici per il suo account. Il link vale per sette giorni:

administrator-contact-objection-subject = Un recapito in anagrafica è stato segnalato come errato ({ $account })
administrator-contact-objection =
    Un recapito in anagrafica è stato segnalato come errato
    { $user_name } ({ $account }), { $time }

    Il recapito è sospeso e nient’altro è bloccato. Chieda all’utente e all’ufficio del personale, controlli chi ha importato il recapito, poi chiuda la segnalazione nella pagina dell’utente del sito di amministrazione.

    { $organisation }
    { $site }
