language-name = Português (Portugal)
date-time = DD/MM/YYYY hh:mm
date-months = jan. fev. mar. abr. mai. jun. jul. ago. set. out. nov. dez.

skip = Saltar para o conteúdo
language = Idioma
# As in English
site-self-service = Self-Service
site-helpdesk = Suporte técnico
signed-in-as = Sessão iniciada como { $name }
served-by = Servidor: { $node }
help = Ajuda
call-helpdesk = Suporte técnico: { $phone }
show = Mostrar
hide = Ocultar
copy = Copiar
copied = Copiado
download = Transferir
print = Imprimir
continue = Continuar
cancel = Cancelar
save = Guardar
to-start = Ir para a página inicial
try-again = Tentar novamente
please-check = Existe um problema
code = Código
request = Pedido

home-title = O que pretende fazer?
home-lead = -
maintenance-notice = -
home-reset = Esqueci-me da palavra-passe
home-change = Alterar a minha palavra-passe
home-methods = Configurar a recuperação da palavra-passe
home-others = Outras opções
home-nothing = Ainda não existem tarefas disponíveis. Um administrador tem de configurar primeiro este serviço.
your-user-name = O seu nome de utilizador
your-user-name-hint = O nome com que inicia sessão ou o seu endereço de e‑mail.
same-name-hint = Se existir o mesmo nome de utilizador noutro domínio, o seu só funciona precedido do domínio.
your-domain = O seu domínio
search-instead = Procurar pelo meu nome
search-title = Encontre a sua conta
search-lead = Introduza o seu nome próprio e apelido ou o seu endereço de e‑mail completo.
search-name = O seu nome ou endereço de e‑mail
search = Procurar
search-again = Procurar novamente
search-choose = Qual destes nomes é o seu?
search-nobody = Não encontrámos nenhum utilizador correspondente. Experimente outra grafia ou peça o seu nome de utilizador ao suporte técnico.

steps = Passos desta tarefa
part-who = Identificação
part-password = Palavra-passe
part-questions = Perguntas
part-passcode = Código de acesso
part-new-password = Nova palavra-passe
part-unlock = Desbloquear
part-enable = Ativar
part-agreement = Termos
part-captcha = Teste de segurança
part-methods = Verificação
part-mail-code = Código
part-notifications = Notificações
part-private-address = E‑mail pessoal
part-custom = Detalhes
details = Detalhes
part-done = Concluído

for-user = Para
not-you = Não é a sua conta?
questions-title = Responda às suas perguntas de segurança
answers-hint = As respostas não distinguem maiúsculas de minúsculas e os espaços a mais são ignorados.
password-title = Introduza a sua palavra-passe
password-lead = A palavra-passe com que inicia sessão atualmente.
profile-title = Escolha as suas perguntas de segurança
profile-lead = Se algum dia se esquecer da palavra-passe, estas respostas comprovam a sua identidade. Escolha respostas de que se vá lembrar e que outras pessoas não consigam descobrir.
choose-a-question = Escolha uma pergunta
please-choose = Selecione
own-question = Escreva uma pergunta sua
your-answer = A sua resposta
answer-length = { $count ->
    [one] Utilize pelo menos { $count } caráter em cada resposta.
   *[other] Utilize pelo menos { $count } carateres em cada resposta.
}
answer-is-kept = O suporte técnico pode ver esta resposta para verificar a sua identidade quando telefonar.
new-password-title = Escolha uma nova palavra-passe
set-new-password = Definir palavra-passe
unlock-title = Desbloqueie a sua conta
unlock-lead = Vamos agora desbloquear a sua conta. A sua palavra-passe não será alterada.
unlock-my-account = Desbloquear a minha conta
enable-title = Ative a sua conta
enable-lead = Vamos agora ativar a sua conta. A sua palavra-passe não será alterada.
enable-my-account = Ativar a minha conta
passcode = Código de acesso temporário
passcode-title = Introduza o seu código de acesso temporário
passcode-lead = Só funciona uma vez. Não há distinção entre maiúsculas e minúsculas, e os espaços e hífenes são ignorados.
agreement-title = Leia e aceite
accept = Li e aceito
captcha-title = Um breve teste
captcha-lead = Este teste bloqueia tentativas automatizadas. Não recorre a imagens, a sons nem a terceiros.
captcha-works = O seu browser está a executar o teste. Demora alguns segundos.
captcha-done = O seu browser terminou o teste. Pode continuar.
captcha-sum = Quanto é { $one } mais { $other }?
captcha-type = Escreva o número.
captcha-pause = { $count ->
    [one] Pode enviar a resposta { $count } segundo depois de esta página abrir.
   *[other] Pode enviar a resposta { $count } segundos depois de esta página abrir.
}
captcha-instead = Responder antes a uma pergunta
methods-title = Como pretende comprovar a sua identidade?
methods-lead = Escolha o método que lhe for mais fácil. As tentativas falhadas de todos os métodos contam em conjunto.
methods = Métodos
method-questions = Responder às minhas perguntas de segurança
method-password = Escrever a minha palavra-passe atual
method-mail-code = Receber um código por e‑mail
choose-another-way = Escolher outro método
stuck = Preciso de ajuda
methods-have-none = Não tenho nenhum destes
stuck-no-method = Se nunca registou um método ou perdeu os seus, contacte o suporte técnico. Os administradores e operadores devem contactar um administrador.
stuck-helpdesk = O suporte técnico pode ajudar a recuperar o acesso à sua conta.
mail-code-title = Receba um código por e‑mail
mail-code-to = Vamos enviar um código para
mail-at-hand = Certifique-se de que consegue aceder agora ao seu e‑mail.
mail-code-sent-title = Introduza o código que recebeu por e‑mail
mail-code-sent-to = Caso tenhamos o seu endereço de e‑mail, foi enviado um código para
code-to-private = o endereço de e‑mail pessoal que registou
code-to-private-or-other = o endereço de e‑mail pessoal que registou ou, na falta deste, o seu endereço de e‑mail profissional
code-digits = { $count ->
    [one] O código tem { $count } dígito.
   *[other] O código tem { $count } dígitos.
}
code-life = { $count ->
    [one] O código é válido durante { $count } minuto, neste browser.
   *[other] O código é válido durante { $count } minutos, neste browser.
}
send-code = Enviar o código
send-another-code = Enviar outro código
private-title = Registe um endereço de e‑mail pessoal
private-lead = Caso se esqueça da palavra-passe, podemos enviar um código para este endereço para verificar a sua identidade. Escolha um endereço a que consiga aceder sem essa palavra-passe.
private-address = Endereço de e‑mail pessoal
private-present = O seu endereço pessoal é
private-keep = Manter este endereço
private-without = Continuar sem endereço
private-remove = Remover
private-other = Utilizar outro endereço
private-sent-to = Enviámos um e‑mail para
notifications-title = Escolha as suas notificações
notifications-lead = São enviadas para o seu endereço de e‑mail profissional.
notifications-when = Notificar-me nestes casos
notifications-always = Se a sua organização enviar notificações, recebe-as sempre nestes casos:
notification-password = A minha palavra-passe foi alterada
notification-account = A minha conta foi desbloqueada ou ativada
notification-questions = O meu perfil ou o meu e‑mail pessoal foi alterado
notification-other = Foi realizada outra tarefa
notification-failure = Uma tarefa falhou
notification-helpdesk = O suporte técnico fez algo por mim
notification-reminders = Tenho de me registar ou a minha palavra-passe está quase a expirar

label-user-name = Nome de utilizador
label-password = Palavra-passe
label-current-password = Palavra-passe atual
label-new-password = Nova palavra-passe
label-new-password-again = Confirmar nova palavra-passe
label-answer = Resposta { $number }
label-question = Pergunta { $number }
label-sum = Resposta

rule-min = { $count ->
    [one] Pelo menos { $count } caráter
   *[other] Pelo menos { $count } carateres
}
rule-max = { $count ->
    [one] No máximo { $count } caráter
   *[other] No máximo { $count } carateres
}
rule-kinds = Pelo menos { $count } destes tipos: maiúsculas, minúsculas, algarismos, símbolos
rule-names = Não contém o seu nome nem o seu nome de utilizador
rule-names-of-user = Não contém o nome nem o nome de utilizador desta pessoa
rule-row = { $count ->
    [one] Nenhum caráter duas vezes seguidas
   *[other] Nenhum caráter mais de { $count } vezes seguidas
}
rule-often = { $count ->
    [one] Nenhum caráter mais de { $count } vez
   *[other] Nenhum caráter mais de { $count } vezes
}
rule-sequence = { $count ->
    [one] No máximo { $count } letra ou algarismo em sequência, como abc ou 321
   *[other] No máximo { $count } letras ou algarismos em sequência, como abc ou 321
}
rule-palindrome = Não se lê da mesma forma de trás para a frente
rule-ends = { $count ->
    [one] No máximo { $count } caráter do início repetido no fim por ordem inversa
   *[other] No máximo { $count } carateres do início repetidos no fim por ordem inversa
}
rule-part = { $count ->
    [one] Nenhuma parte com mais de { $count } caráter que se leia da mesma forma de trás para a frente
   *[other] Nenhuma parte com mais de { $count } carateres que se leia da mesma forma de trás para a frente
}
rule-words = Não contém uma palavra proibida
rule-word = Não é uma palavra proibida
rule-properties = Nenhum dado da sua conta, como o endereço de e‑mail
rule-properties-of-user = Nenhum dado da conta deste utilizador, como o endereço de e‑mail
rule-breached = Não foi exposta numa fuga de dados
rule-common = Não é uma palavra-passe comum
rule-at-least = { $kind }: pelo menos { $count }
rule-at-most = { $kind }: no máximo { $count }
rule-none = { $kind }: não utilizar
kind-capitals = Letras maiúsculas
kind-small = Letras minúsculas
kind-letters = Letras
kind-digits = Algarismos
kind-others = Símbolos
kind-spaces = Espaços
kind-non-ascii = Letras acentuadas e outros carateres que não existem num teclado inglês
kind-listed = Carateres de entre { $list }
kind-different = Carateres diferentes
rule-keyboard = { $count ->
    [one] No máximo { $count } tecla adjacente seguida, como asdf
   *[other] No máximo { $count } teclas adjacentes seguidas, como asdf
}
rule-similar = { $count ->
    [one] No máximo { $count } caráter seguido da sua palavra-passe atual
   *[other] No máximo { $count } carateres seguidos da sua palavra-passe atual
}
rule-history = { $count ->
    [one] Diferente da última palavra-passe
   *[other] Diferente das últimas { $count } palavras-passe
}
rule-age = { $count ->
    [one] A palavra-passe atual tem pelo menos { $count } dia
   *[other] A palavra-passe atual tem pelo menos { $count } dias
}
rule-more = A sua conta pode ter outras regras. Serão verificadas quando submeter o formulário.
password-rules = Regras da palavra-passe
rule-interval = Tempo mínimo entre alterações: { $span }
rule-same = Os dois campos coincidem
strength = Segurança
strength-is = { $score ->
    [0] Muito fraca
    [1] Fraca
    [2] Razoável
    [3] Forte
   *[other] Muito forte
}

done-title-questions = As suas perguntas de segurança foram guardadas
done-title-password = A sua palavra-passe foi alterada
done-title-unlock = A sua conta foi desbloqueada
done-title-not-locked = A sua conta não estava bloqueada
done-title-notifications = As suas opções foram guardadas
done-title-custom = Concluído
done-questions = A partir de agora, pode utilizá-las caso se esqueça da palavra-passe ou a sua conta fique bloqueada.
done-password = Passe a utilizar a nova palavra-passe. Um telemóvel ou outro dispositivo com uma palavra-passe antiga pode bloquear a sua conta. Atualize-a nele.
done-unlock = Já pode voltar a iniciar sessão com a sua palavra-passe atual. Um telemóvel ou outro dispositivo com uma palavra-passe antiga pode bloquear a sua conta. Atualize-a nele.
done-not-locked = Tente iniciar sessão com a sua palavra-passe. Se a sua palavra-passe não for aceite, reponha-a a partir da página inicial.
done-password-unblocked = Este site tinha bloqueado a sua palavra-passe após tentativas erradas e volta a aceitá-la.
done-title-barred = Ainda não pode iniciar sessão
done-title-unconfirmed = O resultado não está confirmado
unix-password-expired = Os computadores Unix podem continuar a considerar a palavra-passe expirada (shadowLastChange).
result-unconfirmed = O diretório aceitou o pedido, mas não foi possível confirmar o resultado.
done-still-locked = A sua conta continua bloqueada. Contacte o suporte técnico.
done-still-disabled = A sua conta está desativada. Contacte o suporte técnico.
done-still-expired = A sua conta expirou, ainda não é válida ou esteve inativa demasiado tempo. Contacte o suporte técnico.
reset-may-unlock = Repor a palavra-passe pode remover o bloqueio.
done-must-change = Tem de alterar a palavra-passe no próximo início de sessão.
done-notifications = Vai receber os e‑mails que escolheu.
done-custom = Tudo o que pediu está feito.
systems-ahead = A nova palavra-passe também será definida em:
systems-title = Outros sistemas
system-set = A nova palavra-passe foi definida.
system-accepted = O sistema aceitou a nova palavra-passe. Inicie sessão nesse sistema para a verificar.
system-refused = O sistema recusou a nova palavra-passe. A palavra-passe nesse sistema não foi alterada.
system-unreachable = A nova palavra-passe não chegou ao sistema. A palavra-passe nesse sistema não foi alterada.
system-unknown = O sistema não respondeu. Nele funciona ou a nova palavra-passe ou a antiga.
system-no-account = Não foi encontrada nenhuma conta nesse sistema.
system-not-allowed = A palavra-passe desta conta não pode ser definida a partir daqui. Não foi alterada.
system-temporary = As palavras-passe temporárias não são definidas nesse sistema. O utilizador pode definir uma palavra-passe para todos os sistemas alterando a sua no site de Self-Service.
systems-task = Nova palavra-passe em { $systems }
systems-retry = Para tentar novamente nos sistemas em que houve falha, introduza mais uma vez a nova palavra-passe.
systems-other-password = Introduza a nova palavra-passe que acabou de definir.
close-to-logon = Feche esta janela para voltar ao ecrã de início de sessão.
close-window = Se este computador for partilhado, feche esta janela.
unknown-outcome = O diretório da sua organização não respondeu ao pedido. A alteração pode ter sido aplicada ou não.
unknown-password = Comece por tentar iniciar sessão com a nova palavra-passe. Se não for aceite, a antiga continua válida: volte a iniciar esta tarefa.
unknown-unlock = Tente iniciar sessão com a sua palavra-passe. Se a conta continuar bloqueada, volte a iniciar esta tarefa.
unknown-other = Aguarde dois minutos e, para ter a certeza, volte a iniciar esta tarefa.

not-a-passcode = Isto não é um código de acesso temporário, que tem entre { $least } e { $most } letras e algarismos.
attempts-left = { $count ->
    [one] { $wrong } Resta-lhe { $count } tentativa.
   *[other] { $wrong } Restam-lhe { $count } tentativas.
}
wrong-answers = Não foi possível verificar a sua identidade com estas respostas. Verifique também o nome de utilizador.
wrong-answer = Esta resposta está incorreta.
wrong-passcode = Este código de acesso temporário está incorreto, já foi utilizado ou expirou.
check-over = Este teste expirou. Eis um novo.
check-wrong = A resposta está incorreta. Eis outra pergunta.
check-not-done = O seu browser não terminou o teste e não foi escrita nenhuma resposta. Responda à pergunta para continuar.
too-early = { $count ->
    [one] Foi mais rápido do que uma pessoa consegue escrever. Volte a enviar dentro de { $count } segundo.
   *[other] Foi mais rápido do que uma pessoa consegue escrever. Volte a enviar dentro de { $count } segundos.
}
wrong-code = Este código está incorreto, já foi utilizado ou expirou.
wrong-name-or-code = O nome de utilizador ou o código estão incorretos, ou o código já foi utilizado ou expirou.
no-code-sent = Ainda não foi enviado nenhum código. Peça um primeiro.
too-many-codes = Foi enviado um código há instantes, ou foram enviados vários na última hora. Pode pedir outro dentro de { $span }.
international-domain = Os carateres internacionais após a @ não são suportados. Utilize outro endereço.
not-an-address = Isto não é um endereço de e‑mail. Utilize um endereço como maria@example.com.
not-a-private-address = Este domínio pertence à sua organização, pelo que pode precisar da sua palavra-passe para ler aí o e‑mail. Utilize outro endereço.
choose-method = Escolha uma destas opções.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Utilize entre { $least } e { $most } caráter.
   *[other] Utilize entre { $least } e { $most } carateres.
}
accept-first = Aceite o texto acima para continuar.
wrong-password = O nome de utilizador ou a palavra-passe estão incorretos, ou esta conta não pode iniciar sessão de momento. Pode estar bloqueada.
role-on-helpdesk = A palavra-passe está correta, mas a sua conta não tem nenhuma função neste site. Tem uma função no site do Suporte técnico: inicie sessão aí, em /helpdesk/. Para obter uma função aqui, contacte um administrador.
role-on-admin = A palavra-passe está correta, mas a sua conta não tem nenhuma função neste site. Tem uma função no site de Administração: inicie sessão aí, em /admin/. Para obter uma função aqui, contacte um administrador.
field-empty = Preencha este campo.
field-too-long = O texto excede o comprimento permitido (256 carateres).
field-control = O texto contém um caráter que não é permitido aqui.
name-invalid = Introduza o seu nome de utilizador, por exemplo jsilva, CORP\jsilva ou jsilva@example.com.
search-invalid = Introduza pelo menos duas letras do seu nome ou o seu endereço de e‑mail completo.
search-too-many = Foram encontradas demasiadas pessoas. Escreva uma parte maior do seu nome.
confirmation-differs = As duas novas palavras-passe não coincidem.
same-as-current = A nova palavra-passe é igual à atual.
domain-refuses-password = A sua organização não aceita esta palavra-passe. Pode ser demasiado curta ou simples, já ter sido utilizada, ou a última alteração ser demasiado recente. Escolha outra.
password-maybe-used = A sua organização não aceita esta palavra-passe. Pode já ter sido utilizada. Escolha outra.
directory-too-short = A sua organização exige uma palavra-passe mais longa. Escolha outra.
directory-too-long = A sua organização exige uma palavra-passe mais curta. Escolha outra.
directory-name-token = A palavra-passe contém parte do nome, do departamento ou do endereço de e‑mail da conta (carateres seguidos: { $count }). Escolha outra.
directory-too-simple = A sua organização não aceita esta palavra-passe porque é demasiado simples ou demasiado curta. Escolha outra.
choose-question = Escolha uma pergunta da lista.
question-unknown = Esta pergunta já não consta da lista.
question-twice = Escolheu esta pergunta duas vezes.
question-length = Escreva uma pergunta com { $min } a 300 carateres.
answer-too-short = { $min ->
    [one] Utilize pelo menos { $min } caráter.
   *[other] Utilize pelo menos { $min } carateres.
}
answer-twice = Já deu esta resposta a outra pergunta.
answer-in-question = A pergunta já contém esta resposta.
question-unanswered = A pergunta «{ $question }» é de resposta obrigatória.
optional-count = Escolha { $wanted } das perguntas opcionais.
own-count = { $wanted ->
    [one] Escreva { $wanted } pergunta sua.
   *[other] Escreva { $wanted } perguntas suas.
}
password-too-short = { $min ->
    [one] Utilize pelo menos { $min } caráter.
   *[other] Utilize pelo menos { $min } carateres.
}
password-too-long = { $max ->
    [one] Utilize no máximo { $max } caráter.
   *[other] Utilize no máximo { $max } carateres.
}
password-kinds = Combine pelo menos { $kinds } destes tipos: maiúsculas, minúsculas, algarismos, símbolos. Os espaços não contam.
password-holds-name = Não utilize o seu nome nem o seu nome de utilizador.
password-row = { $most ->
    [one] Não utilize o mesmo caráter duas vezes seguidas.
   *[other] Utilize o mesmo caráter no máximo { $most } vezes seguidas.
}
password-often = { $most ->
    [one] Utilize cada caráter apenas uma vez.
   *[other] Utilize o mesmo caráter no máximo { $most } vezes.
}
password-sequence = { $most ->
    [one] Utilize no máximo { $most } letra ou algarismo em sequência, como abc ou 321.
   *[other] Utilize no máximo { $most } letras ou algarismos em sequência, como abc ou 321.
}
password-palindrome = Escolha uma palavra-passe que não se leia da mesma forma de trás para a frente.
password-ends = { $most ->
    [one] Repita no fim, por ordem inversa, no máximo { $most } caráter do início.
   *[other] Repita no fim, por ordem inversa, no máximo { $most } carateres do início.
}
password-part = { $most ->
    [one] Nenhuma parte com mais de { $most } caráter se pode ler da mesma forma de trás para a frente.
   *[other] Nenhuma parte com mais de { $most } carateres se pode ler da mesma forma de trás para a frente.
}
password-word = Escolha uma palavra-passe sem palavras proibidas.
password-properties = Não inclua dados da sua conta, como o endereço de e‑mail.
password-breaks-rule = A palavra-passe não cumpre esta regra: { $rule }
password-used-before = Esta palavra-passe já foi utilizada. Escolha outra.
password-too-young = Alterou a palavra-passe há pouco tempo, pelo que ainda não a pode alterar. Se for possível que outra pessoa a conheça, contacte o suporte técnico.
password-too-young-until = Alterou a palavra-passe há pouco tempo. Pode voltar a alterá-la a partir de { $at }. Se for possível que outra pessoa a conheça, contacte o suporte técnico.
password-breached = Esta palavra-passe foi exposta numa fuga de dados, pelo que outras pessoas a podem experimentar. Escolha outra.
password-common = Esta palavra-passe é demasiado comum, mesmo com algarismos ou símbolos no fim. Experimente várias palavras sem relação entre si, com uma letra maiúscula e um algarismo. As restantes regras continuam a aplicar-se.

title-no-quorum = Indisponível de momento
title-unknown-outcome = Não sabemos o resultado
title-locked = Bloqueio temporário
title-ticket-used = Já efetuado
title-not-found = Página não encontrada
title-too-large = Demasiado grande
title-bad-input = Pedido não compreendido
title-unauthenticated = Inicie sessão
title-forbidden = Não permitido
title-csrf = Repita este passo
title-session-expired = Comece de novo
title-stale-revision = Alterado entretanto
title-other = Ocorreu um erro
node-holds-no-key = Este servidor ainda não recebeu as chaves de que necessita, pelo que não pode atender o seu pedido.
not-this-node = Este servidor não pode efetuar esta alteração. Nada foi alterado. Utilize um destes servidores: { $nodes }
name-the-domain = De momento, não é possível contactar um dos diretórios da sua organização. Nada foi alterado. Se a sua conta estiver noutro, escreva o respetivo domínio antes do seu nome, por exemplo CORP\jsilva.
source-is-full = O serviço já está a responder a demasiados pedidos do seu endereço de rede. Tente novamente dentro de alguns segundos.
task-not-offered = Esta tarefa não está disponível aqui.
task-changed = Um administrador alterou as definições desta tarefa enquanto a estava a utilizar. Este passo não foi efetuado.
time-running-out = Para sua segurança, esta tarefa terminará dentro de cerca de dois minutos.
time-extend = Preciso de mais tempo
time-left = Minutos restantes para esta página: { $count }
task-ended = Esta tarefa terminou. Foi cancelada ou foi iniciada outra tarefa neste browser. Os passos já efetuados mantêm-se em vigor.
task-revoked = Esta tarefa terminou porque, depois de ter começado, houve uma alteração na sua palavra-passe, nos seus métodos ou na sua conta.
task-account-disabled = A sua conta está desativada, pelo que esta tarefa não pode continuar. Contacte o suporte técnico.
task-left-alone = Como não continuou durante alguns minutos, esta tarefa terminou para proteger a sua conta. Os passos já efetuados mantêm-se em vigor.
task-replaced = Iniciou outra tarefa noutro separador ou janela deste browser e só pode decorrer uma tarefa de cada vez. Continue nesse separador ou janela. Os passos já efetuados mantêm-se em vigor.
task-still-open = Ainda há uma tarefa aberta neste browser. Termina se iniciar esta.
task-open-continue = Continuar a tarefa aberta
step-not-done = De momento, não foi possível efetuar este passo. Os passos anteriores mantêm-se em vigor.
step-not-done-after-password = A sua palavra-passe foi alterada. De momento, não foi possível efetuar este passo. Os passos anteriores mantêm-se em vigor.
profile-changed = As suas perguntas de segurança foram alteradas noutro local ao mesmo tempo, pelo que esta alteração não foi guardada.
questions-first = De momento, as suas perguntas de segurança não são válidas, pelo que não pode registar um endereço pessoal. Escolha primeiro novas perguntas.
attempt-unsure = Não foi possível confirmar que a sua tentativa ficou registada, pelo que não foi verificada. Poderá contar como uma tentativa.
task-standing-changed = Os grupos ou as regras da sua conta mudaram desde o início desta tarefa. Volte a iniciar a tarefa.
passcode-only-at-sign-in = O seu código de acesso temporário só funciona no início de sessão de administradores e do suporte técnico, após a palavra-passe. Acabou de ser utilizado e já não é válido. Peça um novo a um administrador.
passcode-not-for-staff = Como a sua conta tem direitos especiais, um código de acesso temporário do suporte técnico não funciona no seu caso. Peça outro a um administrador.
password-is-managed = A palavra-passe desta conta só pode ser definida por um administrador ou pelo suporte técnico. Nada foi alterado.
smart-card-only = Esta conta exige um smart card, pelo que não é possível definir aqui uma palavra-passe.
ticket-unsure = Não foi possível confirmar que este passo ficou registado, pelo que não foi efetuado. Aguarde dois minutos antes de tentar novamente.
happened-no-quorum = De momento, o serviço não consegue confirmar alterações, porque não é possível contactar a maioria dos seus servidores.
happened-no-voter = De momento, não é possível contactar o serviço.
happened-busy = De momento, há demasiadas pessoas a utilizar o serviço.
happened-unknown-outcome = O seu pedido foi enviado, mas não chegou nenhuma resposta. Não sabemos se produziu efeito.
happened-locked = O self-service está temporariamente bloqueado para este utilizador: houve demasiadas tentativas ou um administrador bloqueou-o.
happened-too-many-requests = Foram feitas demasiadas tentativas a partir do seu endereço de rede.
happened-ticket-used = Este passo já foi efetuado ou está em curso outra alteração para o mesmo utilizador. O passo não foi repetido.
happened-not-found = Esta página não existe aqui.
happened-bad-input = Não é possível compreender o pedido.
happened-too-large = Enviou mais do que esta página aceita.
happened-unauthenticated = Não tem sessão iniciada.
happened-forbidden = Não tem permissão para efetuar esta ação.
happened-csrf = Este formulário expirou, pelo que nada foi feito. Pode ter estado aberto demasiado tempo ou o seu browser pode estar a bloquear cookies.
happened-session-expired = A sua sessão expirou ou a tarefa não foi iniciada neste browser.
happened-directory-unreachable = De momento, não é possível contactar o diretório da sua organização.
happened-directory-read-only = O diretório da sua organização não aceita alterações de momento.
happened-directory-refused = O diretório da sua organização recusou o pedido.
happened-foreign-value = Não é possível guardar as suas perguntas de segurança, porque outro programa ocupa o respetivo lugar no diretório. Nada foi alterado.
happened-realm-full = O armazenamento deste serviço está cheio, pelo que nada foi guardado.
happened-no-breach-list = De momento, não é possível verificar novas palavras-passe, pelo que não é possível definir nenhuma.
happened-internal = Ocorreu um erro do nosso lado.
happened-own-failed = Este passo foi configurado pela sua própria organização e falhou.
remedy-no-quorum = Aguarde um momento e tente novamente. Se o problema persistir ou for urgente, ligue para o suporte técnico e indique o código abaixo.
remedy-unknown-outcome = Antes de tentar novamente, verifique se o pedido produziu efeito. Se não tiver a certeza, contacte o suporte técnico e indique o código e o número do pedido abaixo.
remedy-ticket-used = Recomece a partir da primeira página.
remedy-not-found = Vá para a página inicial e escolha o que pretende fazer.
remedy-bad-input = Retroceda, volte a carregar a página e preencha o formulário.
remedy-too-large = Retroceda e envie menos dados: um texto mais curto ou um ficheiro mais pequeno.
remedy-csrf = Volte a carregar a página e repita o passo. É necessário permitir cookies para este site.
remedy-directory-unreachable = Tente novamente dentro de alguns minutos. Se o problema persistir, indique ao suporte técnico o código e o número do pedido abaixo.
remedy-directory-refused = Contacte o suporte técnico e indique o código e o número do pedido abaixo.
remedy-locked = Aguarde até o bloqueio terminar ou contacte o suporte técnico.
remedy-too-many-requests = Aguarde alguns minutos.
remedy-session-expired = Recomece a partir da primeira página.
remedy-unauthenticated = Inicie sessão.
remedy-forbidden = Peça a um administrador a função ou o âmbito adequado.
remedy-staff = Tente novamente dentro de alguns minutos. Se o problema persistir, indique a um administrador o código e o número do pedido abaixo.
remedy-staff-permanent = Tentar novamente não resolve. Primeiro é necessário alterar a conta ou a sua política de palavras-passe.
remedy-staff-unknown = Antes de tentar novamente, verifique se o pedido produziu efeito.
remedy-staff-locked = Aguarde até o bloqueio terminar.
remedy-staff-no-profile = O utilizador tem de se registar primeiro. Se tiver um código de acesso temporário, pode registar-se com ele.
lock-ends = O bloqueio termina dentro de { $span }, em { $at }.
method-locked = Este método ficou bloqueado aqui após demasiadas tentativas erradas. É possível que outros métodos ainda funcionem, como uma chave de acesso ou um código de recuperação. { $ends }
password-locked = A palavra-passe está bloqueada aqui após demasiadas tentativas. Para resolver, desbloqueie a sua conta ou reponha a palavra-passe. { $ends }
method-off = Este método foi desativado após demasiadas tentativas erradas. Utilize outro método ou um browser em que já o tenha utilizado, ou peça um código de acesso temporário.
span-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minutos
}
span-hours = { $count ->
    [one] { $count } hora
   *[other] { $count } horas
}
bad-method = Esta página não aceita este tipo de pedido.
bad-not-a-form = O pedido não é um formulário.
bad-broken-off = O pedido foi interrompido.
bad-escape = O formulário tem um formato incorreto: um % sem dois dígitos.
bad-utf8 = O formulário contém texto que não é UTF-8 válido.

caller-not-verified = Estas respostas não confirmam a identidade do autor da chamada. Contam como se tivessem sido introduzidas pelo utilizador.
no-password-can-be-made = Não foi possível gerar uma palavra-passe que cumpra as regras deste utilizador. Introduza uma.
sign-in = Iniciar sessão
sign-in-lead = Utilize a sua conta do diretório. Os grupos a que pertence determinam se pode trabalhar aqui.
sign-out = Terminar sessão
find-user = Procurar um utilizador
find-label = Nome, e‑mail, telefone ou departamento
find-hint = Introduza parte de um nome. Um nome de início de sessão ou endereço de e‑mail completo abre diretamente o utilizador.
find-invalid = Escreva pelo menos duas letras ou algarismos e, no máximo, 100 carateres.
find-nobody = Não há utilizadores correspondentes a quem possa prestar assistência.
find-count = Utilizadores encontrados: { $count }
find-more = Há mais contas correspondentes. Escreva mais, por exemplo o nome próprio e o apelido.
find-untold = Se o utilizador não aparecer, escreva mais, por exemplo o nome próprio e o apelido.
find-unfinished = O diretório demorou demasiado, pelo que podem faltar utilizadores. É mais rápido procurar pelo início de um nome.
find-unreachable = Não é possível contactar um domínio, pelo que faltam os respetivos utilizadores.
find-further = Procurar também no interior de nomes, departamentos e números
find-in-directory = Procurar também utilizadores novos ou que mudaram de nome (mais lento)
fact-name = Nome
fact-department = Departamento
fact-mail = Endereço de e‑mail
fact-phone = Telefone
fact-mobile = Telemóvel
fact-employee-id = Número de funcionário
fact-writable = o utilizador pode alterar este dado
fact-maybe-writable = talvez o utilizador possa alterar este dado
own-address = Ligação para esta página
find = Procurar
not-served = Nenhum utilizador a quem possa prestar assistência tem este nome.
several = Há mais de um utilizador com este nome. Utilize DOMÍNIO\nome ou o nome principal de utilizador.
not-there = Este utilizador não existe ou a sua conta não tem permissão para lhe prestar assistência.
form-not-whole = O formulário está incompleto. Volte a procurar o utilizador.
new-password-made = A nova palavra-passe
new-password-once = Só é apresentada desta vez. Dite-a ao utilizador quando tiver a certeza de quem se trata. Os hífenes fazem parte da palavra-passe.
passcode-made = O código de acesso temporário
passcode-usage = Pode ser utilizado uma vez em «Tenho um código de acesso temporário». Só é apresentado desta vez. Dite-o ao utilizador quando tiver a certeza de quem se trata.
caller-verified-until = Verificou a identidade do autor da chamada. A verificação é válida até { $until }.
caller-verified = A identidade do autor da chamada está verificada.
verify-title = Verificar o autor da chamada
verify-cannot = A política «{ $policy }» exige que o suporte técnico verifique o autor da chamada, mas este utilizador não registou o suficiente para tal. Enquanto não o fizer, não lhe pode prestar assistência aqui.
verify-locked = Este utilizador está bloqueado. Até o bloqueio terminar, não pode verificar por nenhum método que o autor de uma chamada é este utilizador.
verify-lead = Leia cada pergunta ao autor da chamada e escreva o que este disser. Uma resposta errada conta como se tivesse sido escrita pelo utilizador. Não há distinção entre maiúsculas e minúsculas, e os espaços a mais são ignorados.
verify = Verificar
verify-see = Vai ver as perguntas e as respostas, para as comparar com o que o autor da chamada disser. Fica no registo de auditoria que as viu. Isto conta como uma tentativa até o autor da chamada ser verificado.
show-answers = Mostrar as respostas
verify-characters = Peça estes carateres ao autor da chamada e escreva-os sem espaços. Não conte os espaços da resposta. Uma resposta errada conta como se tivesse sido escrita pelo utilizador. Não há distinção entre maiúsculas e minúsculas.
verify-one-character = Caráter { $number } da resposta a: { $question }
verify-these-characters = Carateres { $numbers } e { $last } da resposta a: { $question }
verify-compare = Pergunte ao autor da chamada. Não leia nenhuma resposta em voz alta nem lhe diga se esteve perto de acertar.
caller-knows = Sabe as respostas
caller-does-not = Não sabe as respostas
verify-nothing = Não há nada para verificar. Volte a procurar o utilizador.
verify-first = Verifique primeiro o autor da chamada.
policy-forbids = A política deste utilizador não permite ao suporte técnico efetuar esta ação.
protected-not-helped = Esta é uma conta protegida, como a de um administrador do domínio, pelo que não é possível efetuar aqui esta ação para ela. Contacte um administrador.
staff-not-helped = Este utilizador pertence a um grupo de administradores ou operadores, pelo que não é possível efetuar aqui esta ação por ele.
standing-unknown = Falta um grupo de administradores no diretório, pelo que não se sabe quem tem direitos especiais. Esta ação não é possível até que um administrador corrija a situação.
workflows = Fluxos de trabalho
workflow-open = Abrir
workflow-order = Estas ações são executadas por esta ordem. O fluxo de trabalho é interrompido na primeira ação que falhar:
workflow-run = Executar todas as ações
workflow-done = O fluxo de trabalho está concluído
workflow-stopped = O fluxo de trabalho foi interrompido. O que já foi efetuado mantém-se em vigor.
workflow-nothing = Não havia nada a fazer.
workflow-not-begun = Não iniciada.
workflow-first-unknown = A primeira verificação não deu resposta, pelo que se desconhece o resultado. Não foi iniciada nenhuma ação.
# As in English
self-service = Self-service
fact-questions = Perguntas de segurança
fact-lock = Bloqueio do self-service
fact-passcode = Código de acesso temporário
fact-policy = Política
fact-policy-group = Atribuída por grupo
fact-policy-ou = Atribuída por UO
fact-logon-name = Nome de início de sessão
fact-status = Estado
fact-object = Objeto
in-directory = No diretório
locked-for = Bloqueado durante { $span }
lock-imposed = Um administrador bloqueou o self-service para este utilizador, talvez na sequência de uma falha de segurança. Outras pessoas podem conhecer as respostas. Consulte os administradores antes de o desbloquear.
locked-until = até { $at }
locked-since = desde { $at }
locked-cause = Se o bloqueio voltar, é provável que um telemóvel ou outro dispositivo tenha uma palavra-passe antiga.
not-locked = Não bloqueado
locked-in-part = O self-service está parcialmente bloqueado após tentativas erradas
fact-methods-off = Desativado
methods-off-remedy = Houve demasiadas tentativas erradas seguidas. A utilização de um código de acesso temporário volta a ativar o método.
off-email-code = Código por e‑mail
off-radius = Token RADIUS
off-provider = Telefone ou notificação push
identity-provider = Fornecedor de identidade
attempts-count = { $count ->
    [one] { $count } tentativa contabilizada
   *[other] { $count } tentativas contabilizadas
}
passcode-assigned = Atribuído, válido até { $until }
lift-lock = Desbloquear o self-service
no-lock = O self-service não estava bloqueado para este utilizador.
lock-lifted = O self-service está desbloqueado.
is-staff = Este utilizador pertence a um grupo de administradores ou operadores, pelo que não é possível fazer aqui mais nada por ele.
own-account = Esta é a sua própria conta. Peça a outro operador ou a um administrador.
verdict-can = O utilizador pode repor a própria palavra-passe
verdict-can-with = O utilizador pode repor com { $methods }
list-of = { $list }, { $next }
with-questions = perguntas de segurança
with-email-code = um código por e‑mail
with-app = uma aplicação de autenticação
with-passkey = uma chave de acesso
with-recovery-code = um código de recuperação
verdict-no-policy = O utilizador não pode repor: não se lhe aplica nenhuma política
verdict-not-offered = O utilizador não pode repor: a política não prevê a reposição
verdict-disabled = O utilizador não pode repor: a conta está desativada
verdict-expired = O utilizador não pode repor: a conta expirou
verdict-password-managed = O utilizador não pode repor: a conta tem a opção «O utilizador não pode alterar a palavra-passe»
verdict-staff = O utilizador não pode repor: o pessoal de administração e suporte e as contas protegidas não podem utilizar uma política com administradores próprios
verdict-no-notification = O utilizador não pode repor: a política exige um e‑mail sobre a reposição e não é possível enviá-lo
verdict-locked = O utilizador não pode repor: o self-service está bloqueado
verdict-not-registered = Sem registo no self-service
verdict-inside-only = { $verdict } (apenas na rede da organização)
verdict-registration-ended = O utilizador não pode repor: o prazo de registo terminou e precisa de um código de acesso temporário
verdict-not-delegated = O utilizador não pode repor: este serviço não tem permissão sobre a conta. Um administrador deve verificar a delegação e a herança
invitation-sent = Convite enviado em { $date }
invitation-held = O convite está retido
invitation-unreachable = Não foi possível enviar o convite
invitation-none = Sem convite
invitation-deadline = { $invitation }. Prazo de registo: { $date }
verdict-needs-passcode = O utilizador não pode repor: os seus métodos foram removidos ou já não funcionam
verdict-unreadable = O utilizador não pode repor: não é possível ler o perfil no diretório
verdict-methods-blocked = O utilizador não pode repor num novo browser: há métodos bloqueados ou desativados após tentativas incorretas
verdict-others-blocked = { $verdict }. Outros métodos estão indisponíveis após tentativas erradas
verdict-missing = { $verdict }. A política exige mais { $count } destes: { $methods }
verdict-missing-outside = { $verdict }. Fora dela, precisa de mais { $count } destes: { $methods }
verdict-combined-outside = { $verdict }. No exterior, cada um destes exige também outro método: { $methods }
verdict-too-few = O utilizador não pode repor: os métodos registados não são suficientes para esta política
verdict-work-mailbox = Só pode repor com um código enviado para a caixa de correio do trabalho, que pode estar inacessível sem a palavra-passe
passcode-fits = Com um código de acesso temporário, o utilizador pode registar métodos e definir uma nova palavra-passe sem saber a antiga.
fact-password-set = Última definição da palavra-passe
fact-password-expired = A palavra-passe expirou
fact-password-expires = A palavra-passe expira
password-never-expires = Nunca
tasks-not-allowed = Indisponível para este utilizador
only-in-workflow = Utilize um dos fluxos de trabalho abaixo.
enforce-update-ask = O utilizador terá de escolher novas perguntas na próxima reposição. Esta ação não pode ser anulada.
enforce-update-yes = Sim, exigir
lost-method-ask = Esta ação não pode ser anulada.
lost-method-ends-passcode = Após a remoção: O código de acesso temporário do utilizador deixou de funcionar.
lost-method-yes = Sim, remover
passcode-characters = Comprimento do código de acesso
passcode-hours = Validade (horas)
assign-passcode = Atribuir código de acesso temporário
withdraw-passcode = Revogar o código de acesso
passcode-sent = O código de acesso temporário está a caminho de { $to }. É válido de { $from } até { $until }.
passcode-delayed = Atribuído, válido de { $from } até { $until }
passcode-starts = Este código de acesso temporário é válido a partir de { $from }.
passcode-not-yet = Este código de acesso temporário é válido a partir de { $from }. Introduza-o novamente nessa altura.
passcode-no-address = A política envia códigos de acesso temporários por e‑mail, mas este utilizador não tem um endereço que não possa ser alterado só com a palavra-passe. Peça um código de acesso temporário a um administrador.
passcode-withdrawn = O código de acesso temporário foi revogado.
passcode-none = O utilizador não tem nenhum código de acesso temporário por utilizar. O histórico mostra se foi utilizado.
passcode-ended-too = { $done } O código de acesso temporário do utilizador deixou de funcionar.
no-passcode-task = Nenhuma tarefa da política deste utilizador aceita um código de acesso temporário.
number-between = { $field }: utilize um número entre { $least } e { $most }.
enforce-update = Exigir novas perguntas de segurança
update-enforced = O utilizador terá de escolher novas perguntas de segurança quando repuser uma palavra-passe esquecida.
account = Conta
account-fine = A conta está ativa
account-locked = Bloqueada pelo domínio
account-disabled = Desativada
account-expired = Expirada ou ainda não válida
account-must-change = A palavra-passe tem de ser alterada
account-smart-card = Smart card obrigatório
unlock-account = Desbloquear a conta
account-unlocked = A conta está desbloqueada.
account-was-not-locked = A conta não estava bloqueada. Se o utilizador não consegue iniciar sessão, a causa é outra, por exemplo uma palavra-passe esquecida.
account-limit-computers = Esta conta só funciona em determinados computadores.
account-limit-hours = Esta conta só funciona a determinadas horas.
account-limit-kerberos = Esta conta pertence ao grupo Protected Users, pelo que este site não pode verificar a respetiva palavra-passe.
enable-account = Ativar a conta
disabled-by-filter = Um atributo no diretório desativa esta conta. Só aí pode ser ativada.
account-enabled = A conta está ativada.
force-change = Exigir nova palavra-passe no próximo início de sessão
change-forced = O utilizador tem de alterar a palavra-passe no próximo início de sessão.
account-still-barred = O utilizador ainda não pode iniciar sessão: { $reasons }.
change-not-enforced = O diretório não exige a alteração desta palavra-passe. A política de palavras-passe ou as definições da conta impedem-no.
change-not-marked = O diretório não exige a alteração desta palavra-passe. Peça ao utilizador que a altere.
change-never-demanded = O domínio nunca pede a alteração desta palavra-passe: esta nunca expira ou a conta requer um smart card. Nada foi alterado.
change-not-possible = Esta conta tem a opção «O utilizador não pode alterar a palavra-passe», pelo que uma alteração forçada deixaria o utilizador sem acesso. Nada foi alterado.
not-registered = Não registado
not-registered-foreign = Não registado: o atributo do perfil contém outros dados
not-registered-rewritten = Não registado: o perfil guardado foi substituído fora deste serviço
registered = Registado
registered-outdated = Registado; tem de escolher novas perguntas na próxima reposição da palavra-passe
registered-not-enough = Registado, mas já não cumpre a política
registered-too-few = O utilizador não pode repor: não registou os métodos que a reposição exige
user-not-registered = Este utilizador não está registado.
reset-title = Repor a palavra-passe
reset-made = Gerar uma palavra-passe e mostrá-la uma vez
reset-typed = Utilizar esta palavra-passe
reset-typed-and-generated = Escreveu uma palavra-passe, mas optou por gerar uma. Nada foi alterado. Volte a escrevê-la ou opte por gerar uma e deixe o campo em branco.
reset-must-change = O utilizador tem de a alterar no próximo início de sessão.
reset-may-change = O utilizador tem de a alterar no próximo início de sessão
set-the-new-password = Definir a palavra-passe
reset-done = A nova palavra-passe está definida.
reset-done-must-change = A nova palavra-passe está definida. O utilizador tem de a alterar no próximo início de sessão.
reset-change-inside-only = No site de Self-Service, o utilizador só a pode alterar na rede da organização.
reset-done-cannot-change = A nova palavra-passe está definida. O utilizador fica com ela, porque esta conta tem a opção «O utilizador não pode alterar a palavra-passe».
reset-too-many-guesses = Na última hora, foram recusadas demasiadas palavras-passe escritas para este utilizador. Utilize uma palavra-passe gerada.
reset-needs-enabling = A conta tem de ser ativada antes de receber uma nova palavra-passe.
reset-unknown = O domínio não respondeu: esta palavra-passe pode ter ficado definida ou não. Experimente-a ou defina outra.
events = Eventos mais recentes
events-none = Nenhum.
events-earlier = Mostrar eventos anteriores
events-table = Tabela
event-who = Por
event-when = Quando
event-what = Evento
own-actions = As minhas ações nas últimas 24 horas
codes-go-to = Destino atual dos códigos de reposição
codes-no-address = Nenhum endereço de e‑mail
codes-private-or = O endereço de e‑mail pessoal ou, na falta deste, { $address }
events-cut = Neste momento, não é possível ler os eventos anteriores. Volte a carregar a página mais tarde.

who-user = O utilizador
who-operator = Um operador
who-administrator = Um administrador
who-program = Um programa
who-service = O serviço
who-visitor = Um visitante
did-reset = { $who } definiu uma nova palavra-passe
did-change = { $who } alterou a palavra-passe
did-set-in-system = { $who } definiu a nova palavra-passe num sistema ligado
did-find-no-account = O utilizador não tem conta num sistema ligado
did-force-change = { $who } exigiu a alteração da palavra-passe no próximo início de sessão
did-unlock = { $who } desbloqueou a conta
did-find-no-lock = { $who } pediu um desbloqueio, mas a conta não estava bloqueada
did-enable = { $who } ativou a conta
did-save-questions = { $who } guardou perguntas de segurança
did-unregister = { $who } removeu as perguntas de segurança
did-enforce-update = { $who } exigiu novas perguntas de segurança
did-change-address = { $who } alterou o endereço de e‑mail pessoal
did-run-workflow = { $who } executou um fluxo de trabalho
to-reset = definir uma nova palavra-passe
to-change = alterar a palavra-passe
to-set-in-system = definir a nova palavra-passe num sistema ligado
to-force-change = exigir a alteração da palavra-passe
to-unlock = desbloquear a conta
to-enable = ativar a conta
to-save-questions = guardar perguntas de segurança
to-unregister = remover as perguntas de segurança
to-enforce-update = exigir novas perguntas de segurança
to-change-address = alterar o endereço de e‑mail pessoal
to-run-workflow = executar um fluxo de trabalho
did-begin = { $who } começou a { $task }
did-fail = { $who } tentou { $task }, mas sem êxito
did-perhaps = { $who } tentou { $task }; desconhece-se o resultado
attempt-right = { $who } indicou corretamente uma resposta, uma palavra-passe ou um código
attempt-right-at-desk = { $who } recebeu do autor da chamada uma resposta certa ou um código certo
attempt-wrong = Resposta, palavra-passe ou código errado
attempt-wrong-used = { $what }. Tentativas utilizadas: { $used } de { $all }
attempt-wrong-left = { $count ->
    [one] { $what }: resta { $count } tentativa
   *[other] { $what }: restam { $count } tentativas
}
attempt-locks = Bloqueado após demasiadas tentativas
attempt-counted = Foi contabilizada uma tentativa
attempt-at-desk = { $what } ({ $who } estava a atender a chamada)
cause-wrong = resposta errada
cause-invalid = código errado, já utilizado ou expirado
cause-refused = tentativa recusada
cause-directory = falha do diretório
cause-unregistered = método não registado
cause-suspended = método suspenso
cause-managed = o utilizador não pode alterar a palavra-passe
cause-too-few = métodos insuficientes
cause-outside = fora da rede da empresa
cause-registration = registo apenas com palavra-passe
did-lock = { $who } bloqueou o self-service
did-lift-lock = { $who } desbloqueou o self-service
did-assign-passcode = { $who } atribuiu um código de acesso temporário
did-use-passcode = { $who } utilizou o código de acesso temporário
did-withdraw-passcode = { $who } revogou o código de acesso temporário
did-type-earlier-password = { $who } introduziu como nova a palavra-passe atual ou uma anterior
did-ask-for-code = { $who } pediu um código por e‑mail
did-use-code = { $who } utilizou o código recebido por e‑mail
did-verify = { $who } verificou o autor da chamada
did-verify-another-way = { $who } verificou o autor da chamada de outra forma
did-see-answers = { $who } viu respostas a perguntas de segurança
did-refuse-profile = As perguntas de segurança foram recusadas: foram substituídas fora deste serviço
did-choose-notifications = { $who } escolheu notificações
did-add-method = { $who } registou um método
did-remove-method = { $who } removeu um método
did-use-method = Identidade verificada
did-get-response = { $who } obteve um código de resposta para uma reposição offline
did-get-no-response = { $who } viu recusado um código de resposta para uma reposição offline
did-send-mail = Foi enviado um e‑mail
did-not-send-mail = Não foi possível enviar um e‑mail
did-queue-mail = Foi colocado um e‑mail em fila de espera
did-sign-in = { $who } iniciou sessão
did-search = { $who } procurou utilizadores
did-dry-run = { $who } experimentou um fluxo de trabalho sem alterar nada
did-ask-service = Foi chamado um serviço externo
did-miss-service = Um serviço externo não devolveu uma resposta utilizável
did-with-detail = { $what } ({ $detail })

usual-forgot = Esqueci-me da palavra-passe
usual-forgot-about = Responda às suas perguntas de segurança e escolha uma nova palavra-passe.
usual-forgot-by-methods = Confirme a sua identidade e escolha uma nova palavra-passe.
usual-unlock = Desbloquear a minha conta
usual-unlock-about = Responda às suas perguntas de segurança e desbloqueie a sua conta. A palavra-passe mantém-se.
usual-unlock-by-methods = Confirme a sua identidade e desbloqueie a sua conta. A palavra-passe não será alterada.
usual-change = Alterar a minha palavra-passe
usual-change-about = Altere uma palavra-passe de que ainda se lembra.
usual-register = Configurar a recuperação da palavra-passe
usual-register-about = Escolha perguntas de segurança para, mais tarde, não precisar de pedir ajuda.
usual-register-by-methods = Configure a forma de confirmar a sua identidade para, mais tarde, não precisar de pedir ajuda.
usual-profile = Gerir o meu perfil
usual-profile-about = Altere as suas perguntas de segurança e as respetivas respostas.
usual-profile-by-methods = Altere a forma como confirma a sua identidade.
usual-passcode = Tenho um código de acesso temporário
usual-passcode-about = Utilize o código de acesso temporário que o suporte técnico lhe deu e escolha novas perguntas de segurança.
usual-passcode-by-methods = Utilize o código de acesso temporário para recuperar o acesso à sua conta.
usual-notifications = As minhas notificações
usual-notifications-about = Escolha as notificações que recebe por e‑mail.
usual-question-school = Como se chamava a sua primeira escola?
usual-question-town = Em que localidade se conheceram os seus pais?
usual-question-pet = Como se chamava o seu primeiro animal de estimação?
usual-question-film = Qual foi o primeiro filme que viu no cinema?
usual-question-cousin = Qual é o segundo nome do seu primo ou prima com mais idade?
usual-question-toy = Qual era o seu brinquedo preferido em criança?
usual-question-street = Em que rua morava quando tinha dez anos?

part-register-methods = Métodos
method-app = Escrever um código da minha aplicação de autenticação
method-passkey = Utilizar a minha chave de acesso
method-recovery-code = Escrever um dos meus códigos de recuperação
method-gone = Este método já não está disponível.
methods-needed = { $count ->
    [one] Precisa de { $count } método.
   *[other] Precisa de { $count } métodos diferentes, um a seguir ao outro.
}
methods-needed-or-passkey = { $count ->
    [one] Precisa de uma chave de acesso ou de { $count } outro método.
   *[other] Precisa de uma chave de acesso ou de { $count } outros métodos, um a seguir ao outro.
}
methods-another-title = Escolha outro método
methods-another-lead = Está correto. Esta tarefa requer mais um dos seus métodos.
task-inside-only = Esta tarefa só está disponível na rede da sua organização. Tente novamente nessa rede ou contacte o suporte técnico.
task-inside-for-some = Algumas contas não podem utilizar esta tarefa fora da rede da sua organização. Se falhar, tente novamente nessa rede ou contacte o suporte técnico.
task-moved-outside = Fora da rede da sua organização, esta tarefa exige mais métodos. Inicie-a novamente.
methods-too-few-outside = Não registou métodos suficientes para o fazer fora da rede da sua organização. Tente novamente nessa rede ou contacte o suporte técnico.
methods-fewer-inside = Na rede da sua organização, esta tarefa exige menos métodos.
registration-inside-only = Só pode registar-se com a sua palavra-passe na rede da sua organização.
registration-ended = O prazo para se registar com a sua palavra-passe terminou.
registration-try-inside = Tente novamente nessa rede ou contacte o suporte técnico.
registration-ask-passcode = Peça um código de acesso temporário ao suporte técnico; o pessoal de administração e suporte deve pedi-lo a um administrador.
registration-password-new = A sua palavra-passe foi alterada há pouco tempo, pelo que ainda não permite registar um método.
registration-try-later = Volte depois de { $at } ou contacte o suporte técnico.
methods-too-few = Não registou métodos suficientes para esta tarefa. O suporte técnico pode ajudar.
methods-too-few-staff = Não registou métodos suficientes para esta tarefa e o suporte técnico não pode alterar esta conta. Peça a um administrador uma nova palavra-passe no diretório e, depois, um código de acesso temporário.
reset-needs-notification = Esta palavra-passe não pode ser reposta aqui, porque não é possível enviar um e‑mail sobre a reposição. Um administrador tem de verificar o servidor de correio, a política e o endereço de e‑mail da conta.
happened-service-failed = O serviço em que este método se baseia devolveu uma resposta inválida. Tente novamente ou utilize outro método.
app-title = Introduza o código da sua aplicação
app-lead = Abra a aplicação de autenticação que registou. Cada código só funciona uma vez.
app-two-codes = Se um código correto for recusado, o relógio do dispositivo pode estar errado. Introduza o código atual, aguarde pelo seguinte e introduza-o no mesmo campo.
app-code = Código da aplicação
app-or-recovery-code = Código da aplicação ou código de recuperação
new-app-title = Adicione uma aplicação de autenticação
new-app-lead = Leia este código QR com uma aplicação de autenticação ou introduza nela a chave. Em seguida, introduza o código que a aplicação apresentar.
new-app-picture = Código QR para a aplicação. Num telemóvel, abre a aplicação.
new-app-key = Chave
new-app-open = Abrir na aplicação
new-app-wrong = Este código não corresponde à chave desta página. Verifique a chave e a hora do seu telemóvel.
recovery-code = Código de recuperação
recovery-code-title = Introduza um código de recuperação
recovery-code-lead = Utilize um código da lista que imprimiu ou guardou e risque-o. Não há distinção entre maiúsculas e minúsculas, e os espaços e hífenes são ignorados.
not-a-recovery-code = Um código de recuperação tem { $count } letras e algarismos.
wrong-recovery-code = Este código de recuperação está incorreto ou já foi utilizado.
recovery-codes-left = { $count ->
    [one] Resta { $count }
   *[other] Restam { $count }
}
new-codes-title = Guarde os seus códigos de recuperação
new-codes-lead = Imprima-os ou anote-os e guarde-os num local seguro. Não voltará a vê-los. Cada um só funciona uma vez.
new-codes-kept = Guardei estes códigos
passkey-title = Utilize a sua chave de acesso
passkey-lead = O browser vai pedir a sua impressão digital, o rosto ou o PIN. A chave de acesso pode estar neste dispositivo, no seu telemóvel ou numa chave de segurança.
passkey-use = Utilizar a chave de acesso
passkey-none = O seu browser não forneceu nenhuma chave de acesso. Tente novamente ou utilize outro método.
passkey-needs-script = As chaves de acesso requerem JavaScript.
passkey-wrong-address = As chaves de acesso não funcionam neste endereço. Abra o site no endereço habitual ou utilize outro método.
passkey-wrong = Esta chave de acesso não foi aceite para esta conta. Verifique também o nome de utilizador.
new-passkey-title = Adicione uma chave de acesso
new-passkey-lead = Escolha um local a que consiga aceder quando ficar sem acesso a este computador, como o seu telemóvel ou uma chave de segurança.
new-passkey-create = Criar a chave de acesso
new-passkey-wrong = Esta chave de acesso não pode ser utilizada aqui. O respetivo dispositivo tem de pedir a impressão digital, o rosto ou o PIN. Tente novamente ou utilize outro dispositivo.
new-passkey-known = Já registou esta chave de acesso.
credentials-all = Todas as aplicações de autenticação, as chaves de acesso, os números de telefone e os códigos de recuperação. Sem outro método, precisa de um código de acesso temporário do suporte técnico para voltar a registar-se.
credential-app = Aplicação de autenticação
credential-passkey = Chave de acesso
credential-phone = Número de telefone
credential-recovery-codes = Códigos de recuperação
credential-name = Nome (opcional)
credential-name-hint = Algo que ajude a reconhecer o método mais tarde, como «telemóvel de serviço».
credential-used = Adicionado em { $added }. Última utilização em { $used }.
credential-unused = Adicionado em { $added }. Não foi utilizado desde então.
credentials-full = Atingiu o limite. Remova primeiro um.
methods-own-title = Os seus métodos
methods-own-lead = Utilize-os para confirmar a sua identidade caso se esqueça da palavra-passe. As alterações têm efeito imediato.
methods-added = O método foi adicionado.
methods-replace-lost = Se perdeu um dispositivo desta lista, remova-o e adicione outro método. Até ser removido, quem o encontrar poderá utilizá-lo.
methods-password-follows = Depois desta página, irá definir uma nova palavra-passe.
methods-last = Se remover este método e não tiver outro que o substitua, precisará de um código de acesso temporário para voltar a registar-se.
methods-none-left = Adicione um método antes de sair desta página. Caso contrário, precisará de um código de acesso temporário para voltar a registar-se.
methods-confirm = Antes de fazer alterações, confirme a sua identidade
confirm-title = Confirme a sua identidade
methods-confirm-other = Se não conseguir utilizar nenhum destes métodos, peça um código de acesso temporário ao suporte técnico. Os administradores e operadores devem contactar um administrador.
confirm-no-way = Não tem nenhum método que permita esta confirmação. Peça um código de acesso temporário ao suporte técnico; o pessoal de administração e suporte deve pedi-lo a um administrador.
methods-least = Adicione outro método antes de concluir. Precisa de pelo menos { $count }.
methods-add-more = Adicione um método. Ainda não tem métodos suficientes para repor a palavra-passe.
methods-questions = Perguntas de segurança
methods-registered = Registado
methods-add-another = Adicionar outro método
methods-recommended = Recomendado
methods-about-passkey = Confirme com a impressão digital, o rosto ou o PIN, no telemóvel ou numa chave de segurança.
methods-about-app = Uma aplicação no seu telemóvel apresenta um código. Utilize, por exemplo, o Microsoft Authenticator ou o Google Authenticator.
methods-about-phone = Recebe um código por SMS ou chamada.
methods-about-recovery-codes = Uma lista para imprimir, caso perca o telemóvel. Cada código funciona uma vez.
methods-about-private-address = Recebe um código numa caixa de correio que pode abrir sem a palavra-passe do trabalho.
methods-about-questions = Dá respostas que mais ninguém conhece.
ability-ready = Tem métodos suficientes para repor a sua palavra-passe.
ability-none = Ainda não pode repor a sua palavra-passe. Registe primeiro mais métodos.
ability-needs-address = Ainda não pode repor a sua palavra-passe. Adicione primeiro um endereço de e‑mail pessoal.
ability-missing-outside = Os seus métodos só bastam na rede da sua organização. Para repor a palavra-passe a partir de casa, registe outros.
ability-closed-outside = Só pode repor a sua palavra-passe na rede da sua organização.
methods-remove-ask = Remover este método? Deixará de funcionar de imediato. Sem ele, poderá não conseguir repor a palavra-passe, sobretudo a partir de casa.
new-codes-ask = Substituir os seus códigos de recuperação? Os antigos deixarão de funcionar de imediato.
methods-remove = Remover
methods-back = Voltar aos meus métodos
methods-done = Concluir
add-passkey = Adicionar chave de acesso
add-app = Adicionar aplicação
add-phone = Adicionar número
change-phone = Alterar o número
add-recovery-codes = Criar novos códigos
add-first-codes = Criar códigos
add-private-address = Adicionar endereço
change-private-address = Alterar o endereço
add-questions = Escolher perguntas
done-title-methods = Os seus métodos foram guardados
done-methods = Pode utilizá-los caso se esqueça da palavra-passe.
done-register-offer = Ainda não se registou. Faça-o agora para poder repor, sem ajuda, uma palavra-passe esquecida.

radius-lead = Introduza o seu código de acesso. Se o telemóvel lhe pedir aprovação, aprove enquanto esta página aguarda.
radius-lead-caller = Peça o código de acesso ao autor da chamada. Se o telemóvel deste pedir aprovação, deve dá-la enquanto esta página aguarda.
radius-passcode = Código de acesso
radius-challenge = São necessárias mais informações.
radius-challenge-caller = São necessárias mais informações. Leia isto ao autor da chamada.
radius-response = Resposta
radius-wrong = O que introduziu não foi aceite.
radius-too-long = O que introduziu é mais comprido do que qualquer código de acesso.
radius-over = Este pedido expirou. Comece de novo.
radius-unanswered = Não chegou nenhuma aprovação a tempo. Pode tentar novamente.
radius-lead-push = Vamos enviar um pedido para o telemóvel. Aprove-o aí.
provider-lead-sms = Vamos enviar um SMS para o seu telemóvel.
provider-lead-call = Vamos ligar para o seu telefone.
provider-lead-push = Vamos enviar uma notificação para a aplicação do seu telemóvel.
provider-lead-caller = Esta ação contacta o telefone do autor da chamada. Avise-o antes de continuar.
provider-send-sms = Enviar o SMS
provider-send-call = Ligar agora
provider-send-push = Enviar a notificação
provider-maybe-sent = Se o seu telefone estiver contactável, estamos a contactá-lo neste momento.
provider-sent = Estamos a contactar o telefone.
provider-sent-to = Estamos a contactar o número
provider-code = Código
provider-code-lead = Introduza o código do seu telefone ou token.
provider-code-lead-caller = Peça ao autor da chamada o código do respetivo telefone ou token.
provider-not-a-code = Um código só tem algarismos, pelo menos quatro.
provider-approve = Aprove o pedido no seu telefone.
provider-approve-caller = Peça ao autor da chamada que aprove o pedido no telefone.
provider-number = Aprove apenas se o seu telefone mostrar este número
provider-number-caller = Leia este número ao autor da chamada, que só deve aprovar se o telefone o mostrar
provider-waiting = A aguardar a aprovação…
provider-refused = O pedido foi recusado. Pode enviar outro.
provider-expired = O pedido expirou. Envie outro.
provider-unreachable = Não temos nenhum número ou conta utilizável para este método. Utilize outro método.
provider-message-code = { $code } é o seu código para { $organisation }. Use-o apenas se o pediu.
provider-message-call = O seu código é { $code }.
provider-message-approve = { $organisation } pede que confirme a sua identidade. Aprove apenas se fez este pedido.
new-phone-title = Registe um número de telefone
new-phone-lead = Vamos contactar agora este número para confirmar que é seu. Substitui o que registou anteriormente.
new-phone-number = Número de telefone
new-phone-hint = Comece por + e o indicativo do país, por exemplo +351 912 345 678.
new-phone-wrong = Este número de telefone não está completo. Comece por + e o indicativo do país.
new-phone-not-allowed = Não podemos contactar este número. Utilize outro, sem extensão, ou pergunte ao suporte técnico que países são permitidos.
new-phone-other = Utilizar outro número

method-identity = Iniciar sessão em { $issuer }
identity-title = Comprove a sua identidade em { $issuer }
identity-lead = Vai iniciar sessão nesse serviço e, em seguida, regressa a esta página.
identity-go = Ir para { $issuer }
identity-back = Regressou do fornecedor de identidade
identity-other-site = O fornecedor de identidade não consegue reencaminhar para este endereço. Recomece em { $site }.
identity-stale = Esta resposta do fornecedor de identidade é demasiado antiga ou pertence a outro início de sessão. Volte a iniciar sessão no fornecedor.
identity-declined = O fornecedor de identidade não iniciou a sua sessão. Tente novamente ou utilize outro método.
identity-away = O fornecedor de identidade devolveu uma resposta inválida. Tente novamente mais tarde ou utilize outro método.
identity-clocks = A resposta do fornecedor de identidade expirou ou os relógios do fornecedor e deste site não coincidem. Peça a um administrador que compare os relógios.
identity-not-fresh = O fornecedor de identidade utilizou um início de sessão anterior. Termine sessão no fornecedor e tente novamente.
identity-unusable = Este site não pode aceitar a resposta do fornecedor de identidade. Um administrador pode consultar a causa no registo de auditoria.
identity-weak = O seu início de sessão no fornecedor de identidade não foi suficientemente forte. Inicie sessão no fornecedor com o seu segundo fator.
signed-out = A sua sessão foi terminada
signed-out-lead = Continua com sessão iniciada em { $issuer }. Enquanto não a terminar, qualquer pessoa que utilize este browser pode iniciar sessão aqui em seu nome.
sign-out-at = Terminar sessão em { $issuer }
identity-of-another = A identidade com que iniciou sessão não pertence a este nome de utilizador.

sign-in-with = Iniciar sessão com { $issuer }
sign-in-kerberos = Utilizar a minha sessão do Windows
sign-in-passkey = Utilizar antes uma chave de acesso
sign-in-again = Esta parte do site requer um início de sessão recente. Volte a iniciar sessão para regressar a ela.
sign-in-stale = Nada foi alterado, porque esta ação requer um início de sessão recente. Volte a iniciar sessão e repita a alteração.
not-set-up = Este serviço ainda não está configurado, pelo que ninguém pode iniciar sessão.
not-set-up-remedy = Abra a ligação de utilização única apresentada por «passquorum init». No anfitrião de um nó, «passquorum access link» apresenta outra.
sign-in-emergency-only = Aqui, a palavra-passe só funciona para as contas de emergência.
sign-in-no-role = A sua conta não tem permissão para utilizar este site. Peça uma função a um administrador.
sign-in-no-factor = A sua função requer um segundo fator e não registou nenhum. Abra o site de Self-Service, escolha a tarefa que regista os seus métodos e adicione um. Em seguida, volte a iniciar sessão.
sign-in-expired = Este início de sessão expirou. Volte a iniciar sessão.
sign-in-second-factor = A sua conta precisa de um segundo fator para este site.
sign-in-passcode-lead = Para registar um, introduza o código de acesso temporário que um administrador lhe deu. Num servidor, «passquorum user passcode» também cria um.
sign-in-have-passcode = Tenho um código de acesso temporário
sign-in-passcode-hint = Apenas em caso de bloqueio ou desativação da sua palavra-passe ou de um método. É fornecido por um administrador e só funciona uma vez.
sign-in-enrol = Registar um novo método
sign-in-no-ticket = O seu browser não enviou nenhum ticket Kerberos. Precisa de uma sessão iniciada no domínio e tem de confiar neste site. Escolha outra forma ou contacte um administrador.
sign-in-ticket-refused = O ticket Kerberos do seu browser foi recusado. Escolha outra forma. Um administrador pode consultar a causa no registo de auditoria.

caller-methods-title = Verificar o autor da chamada através de um método
caller-methods = Leia estas opções ao autor da chamada e escolha a que este puder utilizar agora.
caller-method-lead = O texto abaixo destina-se ao autor da chamada. Leia-o em voz alta e escreva o que este disser. Um código errado conta como se tivesse sido escrito pelo utilizador.
call-title = Confirmar uma chamada para o suporte técnico
call-lead = Continue apenas se a chamada para o suporte técnico foi feita por si.
call-number = Número de confirmação
call-wrong = O nome de utilizador ou o número está incorreto, ou o número expirou. Verifique ambos ou peça um novo número ao suporte técnico.
call-ended = Esta confirmação já não é válida. Recomece com um novo número.
call-allows = Se confirmar, { $operator }, do suporte técnico, poderá fazer o seguinte na sua conta:
call-elsewhere = O número foi entretanto introduzido noutro browser. Se foi introduzido por si, continue aí.
call-confirm = Confirmar a chamada
call-decline = Não fui eu que liguei
call-declined = Não autorizou nada. Diga ao suporte técnico quem lhe deu o número.
call-wait = Confirmou a chamada. Mantenha esta página aberta até o suporte técnico terminar.
call-passcode = Anote este código de acesso temporário. Não o revele a ninguém, nem ao suporte técnico.
call-start = Criar um número para o autor da chamada
call-offer = Indique ao autor da chamada um número para introduzir no site de self-service.
call-read = Peça ao autor da chamada que escolha «{ $task }» no Self-Service e introduza este número. Esta página avança automaticamente.
call-in-browser = Com um número, o autor da chamada escolhe uma palavra-passe ou vê um código de acesso temporário apenas no seu próprio browser.
call-impostor = O utilizador negou ter ligado para o suporte técnico ({ $at }). O autor da chamada pode ser um impostor.
wait-no-script = Esta página não se atualiza sozinha. Prima «{ $button }» para verificar novamente.
call-allow-password = Permitir que o autor da chamada escolha uma palavra-passe
call-granted-passcode = { $validity }. O autor da chamada já pode continuar no browser.
call-granted = O autor da chamada já pode continuar no browser.
did-create-number = { $who } criou um número para o autor da chamada
did-decline-call = O utilizador negou ter ligado para o suporte técnico
did-grant-to-caller = { $who } permitiu ao autor da chamada continuar no browser
caller-method-back = Voltar ao utilizador
caller-method-not-offered = Este método não permite verificar o autor desta chamada. Volte a procurar o utilizador e escolha um dos métodos disponíveis.
verify-nothing-registered = Este utilizador não registou nada que permita verificar o autor da chamada. Verifique-o de outra forma.
verify-what-now = Se o autor da chamada souber a palavra-passe, peça-lhe que se registe no site de Self-Service. Se não souber, encaminhe a chamada para um administrador, que pode repor a palavra-passe no domínio.
another-way-title = Verificar o autor da chamada de outra forma
another-way-lead = Siga as regras da sua organização, como devolver a chamada para um número conhecido ou ver um cartão de identificação. O que escrever fica no registo de auditoria, com o seu nome.
approvals = Aprovações
approval-tasks = Ações que uma segunda pessoa tem de aprovar
approval-ask = Pedir aprovação
approval-choose = Escolha pelo menos uma ação.
approval-waiting = O pedido aguarda uma segunda pessoa até { $until }.
approval-approvers = Quem pode aprovar:
approval-check = Verificar novamente
approval-withdraw = Retirar o pedido
approval-withdrawn = O pedido de aprovação foi retirado.
approval-granted = O pedido foi aprovado.
approval-valid = O pedido foi aprovado. É válido até { $until }.
approval-denied = O pedido foi recusado.
approval-other = { $operator } tem um pedido aberto para este utilizador. Um novo pedido substitui-o.
approval-replaced = { $operator } substituiu o seu pedido por outro.
approval-replaces = O seu pedido substituiu o de { $operator }.
approval-not-covered = A aprovação não permite, ou já não permite, esta ação. Retire o pedido e faça outro.
approval-no-manager = O utilizador não tem nenhum responsável que possa aprovar. Um responsável precisa de ter um método forte há sete dias. Passe a chamada a um administrador.
approval-barred = Não pode aprovar: contestou uma alteração, ou o suporte técnico alterou recentemente a sua conta. Outra pessoa tem de decidir.
approval-weak-method = Não pode aprovar com este método. Recomece com um método forte que tenha há sete dias ou diga ao suporte técnico para pedir a outra pessoa.
approval-denied-before = Um pedido anterior para este utilizador foi recusado ({ $at }).
approval-own = Este pedido é seu. Tem de ser outra pessoa a decidir.
approval-none = Não tem pedidos pendentes.
approval-not-open = Este pedido já não está aberto. O suporte técnico pode fazer outro.
approval-summary = { $operator } pede para executar estas ações para { $user }:
approval-link = Enviar para { $to } uma ligação válida a partir de { $from }. Quem receber a ligação fica com a conta.
approval-remove = Remover estes métodos: { $methods }.
approval-clear = Encerrar o alerta, de modo que os métodos suspensos voltem a funcionar se não forem removidos.
approval-reason = Motivo:
approval-warning = Aprove apenas se confirmou pessoalmente que esta pessoa pediu ajuda.
approval-review = Analisar o pedido
approval-approve = Aprovar
approval-deny = Recusar
who-manager = Responsável
did-request-approval = { $who } pediu aprovação
did-approve = { $who } aprovou o pedido
did-deny = { $who } recusou o pedido
did-use-approval = { $who } utilizou a aprovação
did-withdraw-request = { $who } retirou o pedido
did-restore-approval = A ação não alterou nada, pelo que a aprovação volta a ser válida
another-way-reason = Como verificou o autor da chamada e porquê dessa forma?
another-way = Verifiquei o autor da chamada
ticket-number = Número do ticket para as próximas ações
reason-length = Escreva entre { $least } e { $most } carateres.
user-methods = Métodos
registered-other-methods = Nenhuma; registado com outros métodos
lost-method = Remover um método
lost-method-choose = Escolha o método a remover.
lost-method-removed = O método foi removido.
lost-method-last = Este é o último método. Sem outro que o substitua, o utilizador precisa de um código de acesso temporário para voltar a registar-se.
lost-method-removed-last = O método foi removido. Era o último. Sem outro que o substitua, o utilizador precisa de um código de acesso temporário para voltar a registar-se.
lost-method-gone = O utilizador já não tem este método.
lost-method-instead = Dispositivo perdido? Atribua um código de acesso temporário. Com ele, o utilizador pode remover o método no site de self-service. Um administrador também o pode remover.
lost-method-verify = Dispositivo perdido? Verifique primeiro o autor da chamada. Depois, «{ $action }» aparece nesta página.
lost-method-manual = Se o autor da chamada não tiver outro método, escolha «{ $way }».
lost-method-approval = Selecione aí «{ $action }» e peça aprovação.
lost-method-remains = O código não remove um dispositivo perdido. Peça ao autor da chamada que introduza o código no site de self-service, remova aí os dispositivos perdidos e adicione um novo método.

offline-task = Reposição para um computador fora da rede
offline-legend = O que o seu computador apresenta
offline-computer = Nome do computador
offline-challenge = Código de pedido
offline-challenge-optional = Deixe em branco para definir a palavra-passe sem um código de resposta para o computador.
offline-name-invalid = Introduza o nome do computador tal como este o apresenta.
offline-challenge-length = Introduza os 10 carateres (letras e algarismos) do código de pedido.
offline-challenge-mistyped = O código de pedido tem um erro de escrita. Compare-o com o ecrã do computador.
offline-not-for-you = A reposição offline não está disponível para a sua conta. O seu computador só aceita a nova palavra-passe depois de se ligar à rede da empresa.
offline-account-closed = A conta está desativada ou expirou, pelo que nenhum computador recebe um código de resposta para ela.
offline-not-allowed = Nenhum computador com este nome está autorizado a repor palavras-passe offline. Verifique o nome.
offline-not-enrolled = Este computador não está inscrito para a reposição offline. Tem de se ligar primeiro à rede da empresa.
offline-other-computer = Este código de pedido não provém deste computador. Verifique o nome do computador.
offline-revoked = Um administrador revogou a reposição offline para este computador.
offline-unknown-key = Este computador utiliza uma chave que este serviço não tem: a chave foi retirada ou o serviço foi restaurado a partir de uma cópia de segurança mais antiga. O computador tem de se ligar primeiro à rede da empresa.
offline-answered = Este código de pedido já foi respondido. Reinicie o computador para obter um novo.
offline-restored = Este serviço acabou de ser restaurado a partir de uma cópia de segurança e não responde a nenhum código de pedido até { $until }. Nessa altura, tente novamente com um novo código de pedido.
offline-no-response = A nova palavra-passe está definida, mas não foi possível criar um código de resposta para o computador. Volte a definir a palavra-passe para obter um.
offline-done-title = Escreva este código de resposta no seu computador
offline-done = A sua nova palavra-passe está definida. O computador vai pedir este código de resposta e, em seguida, essa mesma nova palavra-passe.
offline-done-more = O código funciona uma única vez, para si, neste computador. Não reinicie o computador enquanto não tiver introduzido o código e não o revele a ninguém.
offline-callers-computer = Se o computador do autor da chamada estiver fora da rede
offline-callers-computer-hint = Introduza o que aparece no respetivo ecrã de início de sessão. Caso contrário, deixe estes campos em branco.
offline-response = Código de resposta para o computador
offline-read-aloud = Dite-o ao autor da chamada. O computador vai pedir este código de resposta e, em seguida, a nova palavra-passe.
spelling-alphabet = Alfa Bravo Charlie Delta Echo Foxtrot Golf Hotel India Juliett Kilo Lima Mike November Oscar Papa Quebec Romeo Sierra Tango Uniform Victor Whiskey Xray Yankee Zulu

link-title = Primeira palavra-passe
link-lead = Damos-lhe as boas-vindas. A seguir, vai escolher a sua palavra-passe e configurar o necessário para o caso de se esquecer dela. Demora cerca de cinco minutos.
link-not-whole = Esta ligação não está completa. Volte a abri-la a partir da mensagem ou copie-a na íntegra.
link-not-yet = Esta ligação funciona a partir de { $from }. Volte a abri-la nessa altura.
objection-title = Não fui eu
objection-lead = Se não fez nem pediu o que o e‑mail indica, bloqueie o seu self-service durante 24 horas. Isto também suspende os métodos utilizados ou adicionados e alerta os administradores.
objection-paste = Cole a ligação do e‑mail
objection-confirm = Bloquear a reposição da minha palavra-passe
objection-done = O seu self-service está bloqueado. Contacte já o suporte técnico: outra pessoa poderá ainda iniciar sessão na sua conta. Os administradores e operadores devem contactar um administrador.
objection-void = Esta ligação expirou ou já foi enviado um alerta. Contacte o suporte técnico. Os administradores e operadores devem contactar um administrador.
objection-locked = O self-service está bloqueado devido a um alerta «Não fui eu». O bloqueio termina em { $until }. Os métodos suspensos continuam assim depois disso, pelo que deve contactar o suporte técnico. Os administradores e operadores devem contactar um administrador.
objection-summary = Alerta de { $at } sobre o e‑mail de { $notice }. Outra pessoa pode conhecer a palavra-passe ou as respostas, e pode ser o autor da chamada.
objection-password = Outra pessoa pode ainda conseguir iniciar sessão com a palavra-passe atual.
objection-methods = Estes métodos estão suspensos, porque outra pessoa pode tê-los utilizado ou adicionado:
objection-remove-step = Remover os métodos que outra pessoa possa ter
objection-remove = Remover estes métodos
objection-passcode = Um código de acesso temporário aprovado ou atribuído antes do alerta ainda funciona. Peça já a sua revogação.
objection-approval = Um pedido de aprovação anterior ao alerta ainda é válido.
objection-bars = Durante este bloqueio, nenhum número verifica o autor da chamada. Um método suspenso nunca o faz.
objection-resolved = Alerta de { $at }. O alerta foi encerrado.
objection-removed = Os métodos foram removidos.
objection-outside-methods = Estes métodos estão suspensos até o alerta ser encerrado. Peça primeiro a sua verificação ou substituição:
objection-clear-lead = Encerrar desbloqueia o self-service e reativa todos os métodos suspensos. Remova primeiro os que outra pessoa possa ter.
objection-clear = Encerrar o alerta
objection-cleared = O alerta foi encerrado. O self-service está desbloqueado e nenhum método está suspenso.
objection-none = Este utilizador não tem nenhum alerta aberto.
objection-not-clearable = Não há nenhum alerta que o suporte técnico possa encerrar. Se houver um aberto, contacte um administrador.
objection-staff = Só um administrador pode remover os métodos desta conta ou encerrar o respetivo alerta.
objection-only-alerted = O seu alerta foi registado. Não origina um novo bloqueio, porque este e‑mail se refere a uma recuperação aprovada após um alerta anterior. Contacte já o suporte técnico. Os administradores e operadores devem contactar um administrador.
method-suspended = Este método está suspenso devido a um alerta «Não fui eu». Utilize outro ou contacte o suporte técnico; o pessoal de administração e suporte deve contactar um administrador.
credential-suspended = Suspenso. { $usage }
credential-void = Já não funciona porque o endereço deste site mudou. { $usage }
verdict-suspended = O utilizador não pode repor: há métodos suspensos após o alerta «Não fui eu».
did-object = Alerta «Não fui eu»
did-clear-objection = { $who } encerrou o alerta
link-void = Esta ligação já não funciona: foi utilizada, expirou ou foi revogada. Se ainda não escolheu uma palavra-passe, contacte o suporte técnico.
link-message = Escolha a sua palavra-passe para { $organisation } a partir de { $from }: { $link }
link-send = Enviar a ligação
link-send-lead = Esta conta é nova. Com uma ligação, o utilizador escolhe uma palavra-passe e regista-se. Quem receber a ligação fica com a conta; por isso, utilize um endereço dos registos de pessoal.
link-to-email = Endereço de e‑mail pessoal
link-to-any = E‑mail ou número de telefone pessoal
link-from = Primeiro dia (em branco para hoje)
link-sent = A ligação está a ser enviada para { $to }. Funciona uma única vez, de { $from } até { $until }.
fact-link = Ligação para a primeira palavra-passe
link-valid = Enviada, válida de { $from } até { $until }
link-withdraw = Revogar a ligação
link-withdrawn = A ligação foi revogada.
link-not-an-email = Introduza um endereço de e‑mail, por exemplo nome@example.com.
link-not-a-number = Introduza um endereço de e‑mail ou um número de telefone, com o indicativo do país, que o fornecedor esteja autorizado a contactar.
link-not-a-date = Introduza uma data no formato ano-mês-dia, por exemplo 2027-03-01.
link-no-mail-server = Não está configurado nenhum servidor de correio. Peça a um administrador que adicione um.
link-too-many = Esta conta recebeu demasiadas ligações. Tente novamente após { $until }.
link-notice-task = Enviar uma ligação para a primeira palavra-passe
link-too-late = A conta só é considerada nova até { $until }. Escolha um dia anterior.
link-not-in-policy = Este utilizador não é abrangido por nenhuma política com ligações para a primeira palavra-passe. Um administrador pode ativá-las.
link-not-for-privileged = O pessoal de administração e suporte, as contas de acesso e as contas protegidas pelo domínio não recebem ligação. A respetiva palavra-passe é definida por um administrador.
link-needs-active-directory = As ligações para a primeira palavra-passe só funcionam com o Active Directory.
link-has-logged-on = Esta conta já iniciou sessão ou a conta de acesso não tem permissão para ler essa informação. Não recebe ligação; utilize um código de acesso temporário.
link-account-too-old = Esta conta é mais antiga do que a política permite para uma ligação, ou desconhece-se a sua antiguidade. Utilize um código de acesso temporário.
link-had-methods = Este utilizador já teve um método, pelo que não recebe ligação. Precisa de um código de acesso temporário.
link-has-methods = Este utilizador já se registou, pelo que não recebe ligação. Pode ser o próprio a repor a palavra-passe.
did-send-link = { $who } enviou uma ligação para a primeira palavra-passe
did-use-link = { $who } utilizou a ligação para a primeira palavra-passe

contact-name = Contacto registado
contact-from = { $contact }, a partir de { $from }
contact-serves-later = A partir de { $at }, também poderá registar-se a partir daqui.
method-contact = Enviar um código para o meu contacto pessoal registado pela organização
contact-code-title = Introduza o código que lhe enviamos
contact-sent-to = Enviámos um código para o seu contacto pessoal registado pela organização:
contact-register-first = Registe um método antes de alterar a palavra-passe a partir daqui
contact-objection-title = Este contacto está errado
contact-objection-lead = Se o contacto pessoal na mensagem não é seu, ou se não queria alterá-lo, suspenda-o. Este deixa de receber códigos para a sua conta e os administradores são alertados. Nada mais é bloqueado.
contact-objection-confirm = Suspender o contacto
contact-objection-done = O contacto está suspenso. Indique o correto aos recursos humanos e peça a um administrador para encerrar o seu alerta.
did-object-to-contact = O utilizador contestou o seu contacto registado
contact-message-changed = { $organisation } já não utiliza este número para a sua conta. Se for um erro, comunique-o aqui: { $link }
contact-message-invitation = { $organisation } pede-lhe que se registe, para poder repor a sua palavra-passe sem ajuda: { $link }

vouch-title = Obter um código de acesso temporário para um colega
vouch-own-name = Para responsáveis e substitutos. Introduza primeiro o seu próprio nome de utilizador.
vouch-lead = Com este código, o seu colega pode definir uma nova palavra-passe; por isso, não o dê a mais ninguém. O colega recebe um e‑mail com o seu nome.
vouch-report = Quem precisa do código?
vouch-name = Nome completo ou nome de utilizador do colega
vouch-confirm = Vi esta pessoa ou falei diretamente com ela, e ela pediu o código
vouch-get = Obter o código
vouch-choose = Escolha ou escreva exatamente uma pessoa.
vouch-unconfirmed = Obtenha um código apenas para alguém que viu ou com quem falou diretamente, e confirme-o aqui.
vouch-not-found = Não pode obter um código para ninguém com este nome. Verifique a grafia ou utilize o nome de utilizador.
vouch-user-waits = Esta pessoa já tem um código ou uma ligação por utilizar, ou comunicou «Não fui eu». Tem de utilizar o que recebeu ou contactar o suporte técnico.
vouch-nobody = Não há ninguém para quem possa obter um código. Só os responsáveis e substitutos o podem fazer, desde que não sejam administradores nem operadores.
vouch-weak-method = Para obter um código para um colega, precisa de um método forte e só pode utilizar métodos que tenha há sete dias.
vouch-disputed = Não pode obter um código até o suporte técnico encerrar um alerta: um colega a quem deu um código comunicou «Não fui eu».
vouch-helped = Não pode obter um código durante cerca de uma semana depois de receber ajuda para aceder à sua própria conta ou de comunicar «Não fui eu».
vouch-limit = Obteve três códigos numa semana. Pode obter o próximo a partir de { $at }.
vouch-code-for = Dê este código apenas a { $user }, pessoalmente ou por telefone. É válido uma vez, de { $from } até { $until }, em «Tenho um código de acesso temporário».
vouch-code-ended = O código foi utilizado ou já não é válido.
vouched-needs-more = Fora da rede da sua organização, este código de acesso temporário exige mais uma prova. Se não tiver nenhuma, utilize o código na rede da organização: continua válido.
done-vouched = { $voucher } confirmou a sua identidade e obteve o seu código de acesso temporário.
