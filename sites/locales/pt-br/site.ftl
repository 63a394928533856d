language-name = Português (Brasil)
date-time = DD/MM/YYYY hh:mm
date-months = jan. fev. mar. abr. mai. jun. jul. ago. set. out. nov. dez.

skip = Pular para o conteúdo
language = Idioma
site-self-service = Autoatendimento
site-helpdesk = Suporte técnico
signed-in-as = Conectado como { $name }
served-by = Servidor: { $node }
help = Ajuda
call-helpdesk = Suporte técnico: { $phone }
show = Mostrar
hide = Ocultar
copy = Copiar
copied = Copiado
download = Baixar
print = Imprimir
continue = Continuar
cancel = Cancelar
save = Salvar
to-start = Ir para a página inicial
try-again = Tentar novamente
please-check = Há um problema
code = Código
request = Solicitação

home-title = O que você deseja fazer?
home-lead = -
maintenance-notice = -
home-reset = Esqueci minha senha
home-change = Alterar minha senha
home-methods = Configurar a recuperação de senha
home-others = Outras opções
home-nothing = Ainda não há tarefas disponíveis. Primeiro, um administrador precisa configurar este serviço.
your-user-name = Seu nome de usuário
your-user-name-hint = O nome que você usa para entrar ou seu endereço de e‑mail.
same-name-hint = Se outro domínio tiver o mesmo nome de usuário, o seu só funcionará precedido do domínio.
your-domain = Seu domínio
search-instead = Procurar pelo meu nome
search-title = Encontre sua conta
search-lead = Digite seu nome e sobrenome ou seu endereço de e‑mail completo.
search-name = Seu nome ou endereço de e‑mail
search = Pesquisar
search-again = Pesquisar novamente
search-choose = Qual destas pessoas é você?
search-nobody = Não encontramos nenhum usuário correspondente. Tente outra grafia ou peça seu nome de usuário ao suporte técnico.

steps = Etapas desta tarefa
part-who = Quem é você
part-password = Senha
part-questions = Perguntas
part-passcode = Código de acesso
part-new-password = Nova senha
part-unlock = Desbloquear
part-enable = Habilitar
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
not-you = Não é você?
questions-title = Responda às suas perguntas de segurança
answers-hint = As respostas não diferenciam maiúsculas de minúsculas, e os espaços extras são ignorados.
password-title = Digite sua senha
password-lead = A senha que você usa atualmente para entrar.
profile-title = Escolha suas perguntas de segurança
profile-lead = Se um dia você esquecer a senha, estas respostas comprovarão sua identidade. Escolha respostas de que você vá se lembrar e que outras pessoas não possam descobrir.
choose-a-question = Escolha uma pergunta
please-choose = Selecione
own-question = Escreva sua própria pergunta
your-answer = Sua resposta
answer-length = { $count ->
    [one] Use pelo menos { $count } caractere em cada resposta.
   *[other] Use pelo menos { $count } caracteres em cada resposta.
}
answer-is-kept = O suporte técnico poderá ver esta resposta para verificar sua identidade quando você ligar.
new-password-title = Escolha uma nova senha
set-new-password = Definir nova senha
unlock-title = Desbloqueie sua conta
unlock-lead = Vamos desbloquear sua conta agora. Sua senha não será alterada.
unlock-my-account = Desbloquear minha conta
enable-title = Habilite sua conta
enable-lead = Vamos habilitar sua conta agora. Sua senha não será alterada.
enable-my-account = Habilitar minha conta
passcode = Código de acesso temporário
passcode-title = Digite seu código de acesso temporário
passcode-lead = Ele funciona uma única vez. Maiúsculas e minúsculas, espaços e hifens não fazem diferença.
agreement-title = Leia e aceite
accept = Li e aceito
captcha-title = Um teste rápido
captcha-lead = Este teste bloqueia tentativas automatizadas. Ele não usa imagens, sons nem serviços de terceiros.
captcha-works = Seu navegador está executando o teste. Isso leva alguns segundos.
captcha-done = Seu navegador concluiu o teste. Você pode continuar.
captcha-sum = Quanto é { $one } mais { $other }?
captcha-type = Digite o número.
captcha-pause = { $count ->
    [one] Você pode enviar a resposta { $count } segundo após a abertura desta página.
   *[other] Você pode enviar a resposta { $count } segundos após a abertura desta página.
}
captcha-instead = Prefiro responder a uma pergunta
methods-title = Como você quer comprovar sua identidade?
methods-lead = Escolha o método mais fácil para você. As tentativas malsucedidas de todos os métodos são somadas.
methods = Métodos
method-questions = Responder às minhas perguntas de segurança
method-password = Digitar minha senha atual
method-mail-code = Receber um código por e‑mail
choose-another-way = Escolher outro método
stuck = Preciso de ajuda
methods-have-none = Não tenho nenhum destes
stuck-no-method = Se você nunca cadastrou um método ou perdeu os seus, fale com o suporte técnico. Administradores e operadores devem procurar um administrador.
stuck-helpdesk = O suporte técnico pode ajudar você a recuperar o acesso à sua conta.
mail-code-title = Receba um código por e‑mail
mail-code-to = Enviaremos um código para
mail-at-hand = Confira se você consegue acessar seu e‑mail agora.
mail-code-sent-title = Digite o código recebido por e‑mail
mail-code-sent-to = Se tivermos seu endereço de e‑mail, um código foi enviado para
code-to-private = o endereço de e‑mail pessoal que você cadastrou
code-to-private-or-other = o endereço de e‑mail pessoal que você cadastrou ou, na falta dele, seu e‑mail corporativo
code-digits = { $count ->
    [one] O código tem { $count } dígito.
   *[other] O código tem { $count } dígitos.
}
code-life = { $count ->
    [one] O código é válido por { $count } minuto, neste navegador.
   *[other] O código é válido por { $count } minutos, neste navegador.
}
send-code = Enviar o código
send-another-code = Enviar outro código
private-title = Cadastre um endereço de e‑mail pessoal
private-lead = Se você esquecer a senha, poderemos enviar um código para este endereço para verificar sua identidade. Escolha um endereço que você consiga acessar sem essa senha.
private-address = Endereço de e‑mail pessoal
private-present = Seu endereço pessoal é
private-keep = Manter este endereço
private-without = Continuar sem endereço
private-remove = Remover
private-other = Usar outro endereço
private-sent-to = Enviamos um e‑mail para
notifications-title = Escolha suas notificações
notifications-lead = Elas são enviadas para seu e‑mail corporativo.
notifications-when = Notificar-me nestes casos
notifications-always = Se sua organização enviar notificações, você sempre as receberá nestes casos:
notification-password = Minha senha foi alterada
notification-account = Minha conta foi desbloqueada ou habilitada
notification-questions = Meu perfil ou meu e‑mail pessoal foi alterado
notification-other = Outra tarefa foi realizada
notification-failure = Uma tarefa falhou
notification-helpdesk = O suporte técnico fez algo por mim
notification-reminders = Preciso me cadastrar ou minha senha está prestes a expirar

label-user-name = Nome de usuário
label-password = Senha
label-current-password = Senha atual
label-new-password = Nova senha
label-new-password-again = Confirmar nova senha
label-answer = Resposta { $number }
label-question = Pergunta { $number }
label-sum = Resposta

rule-min = { $count ->
    [one] Pelo menos { $count } caractere
   *[other] Pelo menos { $count } caracteres
}
rule-max = { $count ->
    [one] No máximo { $count } caractere
   *[other] No máximo { $count } caracteres
}
rule-kinds = Pelo menos { $count } destes tipos: letras maiúsculas, letras minúsculas, números, símbolos
rule-names = Não contém seu nome nem seu nome de usuário
rule-names-of-user = Não contém o nome nem o nome de usuário desta pessoa
rule-row = { $count ->
    [one] Nenhum caractere duas vezes seguidas
   *[other] Nenhum caractere mais de { $count } vezes seguidas
}
rule-often = { $count ->
    [one] Nenhum caractere mais de { $count } vez
   *[other] Nenhum caractere mais de { $count } vezes
}
rule-sequence = { $count ->
    [one] No máximo { $count } letra ou dígito em sequência, como abc ou 321
   *[other] No máximo { $count } letras ou dígitos em sequência, como abc ou 321
}
rule-palindrome = Não é igual de trás para a frente
rule-ends = { $count ->
    [one] No máximo { $count } caractere do início repetido em ordem inversa no final
   *[other] No máximo { $count } caracteres do início repetidos em ordem inversa no final
}
rule-part = { $count ->
    [one] Nenhum trecho com mais de { $count } caractere que seja igual de trás para a frente
   *[other] Nenhum trecho com mais de { $count } caracteres que seja igual de trás para a frente
}
rule-words = Não contém uma palavra proibida
rule-word = Não é uma palavra proibida
rule-properties = Nenhum dado da sua conta, como seu endereço de e‑mail
rule-properties-of-user = Nenhum dado da conta deste usuário, como o endereço de e‑mail
rule-breached = Não consta em vazamentos de dados conhecidos
rule-common = Não é uma senha comum
rule-at-least = { $kind }: pelo menos { $count }
rule-at-most = { $kind }: no máximo { $count }
rule-none = { $kind }: não usar
kind-capitals = Letras maiúsculas
kind-small = Letras minúsculas
kind-letters = Letras
kind-digits = Números
kind-others = Símbolos
kind-spaces = Espaços
kind-non-ascii = Letras acentuadas e outros caracteres que não existem no teclado inglês
kind-listed = Caracteres da lista { $list }
kind-different = Caracteres diferentes
rule-keyboard = { $count ->
    [one] No máximo { $count } tecla vizinha em sequência, como asdf
   *[other] No máximo { $count } teclas vizinhas em sequência, como asdf
}
rule-similar = { $count ->
    [one] No máximo { $count } caractere seguido da sua senha atual
   *[other] No máximo { $count } caracteres seguidos da sua senha atual
}
rule-history = { $count ->
    [one] Diferente da última senha
   *[other] Diferente das últimas { $count } senhas
}
rule-age = { $count ->
    [one] A senha atual tem pelo menos { $count } dia
   *[other] A senha atual tem pelo menos { $count } dias
}
rule-more = Sua conta pode ter outras regras. Elas são verificadas quando você envia o formulário.
password-rules = Regras de senha
rule-interval = Tempo mínimo entre alterações: { $span }
rule-same = As duas senhas digitadas são iguais
strength = Força
strength-is = { $score ->
    [0] Muito fraca
    [1] Fraca
    [2] Razoável
    [3] Forte
   *[other] Muito forte
}

done-title-questions = Suas perguntas de segurança foram salvas
done-title-password = Sua senha foi alterada
done-title-unlock = Sua conta foi desbloqueada
done-title-not-locked = Sua conta não estava bloqueada
done-title-notifications = Suas escolhas foram salvas
done-title-custom = Concluído
done-questions = A partir de agora, você poderá usá-las se esquecer a senha ou se sua conta for bloqueada.
done-password = Use a nova senha a partir de agora. Um celular ou outro dispositivo com uma senha antiga pode bloquear sua conta. Atualize-a nele.
done-unlock = Você já pode entrar novamente com sua senha atual. Um celular ou outro dispositivo com uma senha antiga pode bloquear sua conta. Atualize-a nele.
done-not-locked = Tente entrar com sua senha. Se sua senha não for aceita, redefina-a na página inicial.
done-password-unblocked = Este site havia bloqueado sua senha após tentativas erradas e voltou a aceitá-la.
done-title-barred = Você ainda não pode entrar
done-title-unconfirmed = O resultado não foi confirmado
unix-password-expired = Computadores Unix ainda podem considerar a senha expirada (shadowLastChange).
result-unconfirmed = O diretório aceitou a solicitação, mas não foi possível confirmar o resultado.
done-still-locked = Sua conta continua bloqueada. Entre em contato com o suporte técnico.
done-still-disabled = Sua conta está desabilitada. Entre em contato com o suporte técnico.
done-still-expired = Sua conta expirou, ainda não é válida ou ficou inativa por muito tempo. Entre em contato com o suporte técnico.
reset-may-unlock = Redefinir a senha pode remover o bloqueio.
done-must-change = Você deve alterar sua senha na próxima vez que entrar.
done-notifications = Você receberá os e‑mails que escolheu.
done-custom = Tudo o que você solicitou foi feito.
systems-ahead = A nova senha também será definida em:
systems-title = Outros sistemas
system-set = A nova senha foi definida.
system-accepted = O sistema aceitou a nova senha. Entre nesse sistema para verificá-la.
system-refused = O sistema recusou a nova senha. A senha nesse sistema não foi alterada.
system-unreachable = A nova senha não chegou ao sistema. A senha nesse sistema não foi alterada.
system-unknown = O sistema não respondeu. Nele funciona ou a nova senha ou a antiga.
system-no-account = Nenhuma conta foi encontrada nesse sistema.
system-not-allowed = A senha desta conta não pode ser definida por aqui. Ela não foi alterada.
system-temporary = Senhas temporárias não são definidas nesse sistema. O usuário pode definir uma senha para todos os sistemas alterando a senha no site de Autoatendimento.
systems-task = Nova senha em { $systems }
systems-retry = Para tentar novamente nos sistemas em que houve falha, digite a nova senha mais uma vez.
systems-other-password = Digite a nova senha que você acabou de definir.
close-to-logon = Feche esta janela para voltar à tela de logon.
close-window = Se este computador for compartilhado, feche esta janela.
unknown-outcome = O diretório da sua organização não respondeu à solicitação. A alteração pode ou não ter sido aplicada.
unknown-password = Primeiro, tente entrar com a nova senha. Se ela não for aceita, a senha antiga continua válida: inicie esta tarefa novamente.
unknown-unlock = Tente entrar com sua senha. Se a conta ainda estiver bloqueada, inicie esta tarefa novamente.
unknown-other = Aguarde dois minutos e, por garantia, inicie esta tarefa novamente.

not-a-passcode = Isto não é um código de acesso temporário: esses códigos têm de { $least } a { $most } letras e dígitos.
attempts-left = { $count ->
    [one] { $wrong } Resta { $count } tentativa.
   *[other] { $wrong } Restam { $count } tentativas.
}
wrong-answers = Não foi possível verificar sua identidade com estas respostas. Verifique também o nome de usuário.
wrong-answer = Esta resposta está incorreta.
wrong-passcode = Este código de acesso temporário está incorreto, já foi usado ou expirou.
check-over = Este teste expirou. Aqui está um novo.
check-wrong = Resposta incorreta. Aqui está outra pergunta.
check-not-done = Seu navegador não concluiu o teste, e você não digitou uma resposta. Responda à pergunta para continuar.
too-early = { $count ->
    [one] Isso foi mais rápido do que uma pessoa digita. Envie novamente em { $count } segundo.
   *[other] Isso foi mais rápido do que uma pessoa digita. Envie novamente em { $count } segundos.
}
wrong-code = Este código está incorreto, já foi usado ou expirou.
wrong-name-or-code = O nome de usuário ou o código estão incorretos, ou o código já foi usado ou expirou.
no-code-sent = Nenhum código foi enviado ainda. Solicite um primeiro.
too-many-codes = Um código acabou de ser enviado, ou vários foram enviados na última hora. Você poderá solicitar outro em { $span }.
international-domain = Não há suporte para caracteres internacionais após o @. Use outro endereço.
not-an-address = Isto não é um endereço de e‑mail. Use um endereço como maria@example.com.
not-a-private-address = Este domínio pertence à sua organização, por isso você pode precisar da sua senha para ler os e‑mails nele. Use outro endereço.
choose-method = Escolha uma destas opções.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Use de { $least } a { $most } caractere.
   *[other] Use de { $least } a { $most } caracteres.
}
accept-first = Aceite o texto acima para continuar.
wrong-password = O nome de usuário ou a senha estão incorretos, ou não é possível entrar com esta conta no momento. Ela pode estar bloqueada.
role-on-helpdesk = Sua senha está correta, mas você não tem nenhuma função neste site. Você tem uma função no site do Suporte técnico: entre nele, em /helpdesk/. Para obter uma função aqui, fale com um administrador.
role-on-admin = Sua senha está correta, mas você não tem nenhuma função neste site. Você tem uma função no site de Administração: entre nele, em /admin/. Para obter uma função aqui, fale com um administrador.
field-empty = Preencha este campo.
field-too-long = O texto é maior que o permitido (256 caracteres).
field-control = O texto contém um caractere que não é permitido aqui.
name-invalid = Digite seu nome de usuário, como jsilva, CORP\jsilva ou jsilva@example.com.
search-invalid = Digite pelo menos duas letras do seu nome ou seu endereço de e‑mail completo.
search-too-many = Há resultados demais. Digite uma parte maior do seu nome.
confirmation-differs = As duas novas senhas não coincidem.
same-as-current = A nova senha é igual à atual.
domain-refuses-password = Sua organização não aceita esta senha. Talvez ela seja curta ou simples demais, já tenha sido usada, ou a última alteração seja muito recente. Escolha outra.
password-maybe-used = Sua organização não aceita esta senha. Ela pode já ter sido usada. Escolha outra.
directory-too-short = Sua organização exige uma senha mais longa. Escolha outra.
directory-too-long = Sua organização exige uma senha mais curta. Escolha outra.
directory-name-token = A senha contém parte do nome, do departamento ou do endereço de e‑mail da conta (caracteres seguidos: { $count }). Escolha outra.
directory-too-simple = Sua organização não aceita esta senha porque ela é simples ou curta demais. Escolha outra.
choose-question = Escolha uma pergunta da lista.
question-unknown = Esta pergunta não está mais na lista.
question-twice = Você escolheu esta pergunta duas vezes.
question-length = Escreva uma pergunta de { $min } a 300 caracteres.
answer-too-short = { $min ->
    [one] Use pelo menos { $min } caractere.
   *[other] Use pelo menos { $min } caracteres.
}
answer-twice = Você já deu esta resposta a outra pergunta.
answer-in-question = A pergunta já contém esta resposta.
question-unanswered = É obrigatório responder à pergunta “{ $question }”.
optional-count = Escolha { $wanted } das perguntas opcionais.
own-count = { $wanted ->
    [one] Escreva { $wanted } pergunta própria.
   *[other] Escreva { $wanted } perguntas próprias.
}
password-too-short = { $min ->
    [one] Use pelo menos { $min } caractere.
   *[other] Use pelo menos { $min } caracteres.
}
password-too-long = { $max ->
    [one] Use no máximo { $max } caractere.
   *[other] Use no máximo { $max } caracteres.
}
password-kinds = Combine pelo menos { $kinds } destes tipos: letras maiúsculas, letras minúsculas, números, símbolos. Espaços não contam.
password-holds-name = Não use seu nome nem seu nome de usuário.
password-row = { $most ->
    [one] Não use o mesmo caractere duas vezes seguidas.
   *[other] Use o mesmo caractere no máximo { $most } vezes seguidas.
}
password-often = { $most ->
    [one] Use cada caractere apenas uma vez.
   *[other] Use o mesmo caractere no máximo { $most } vezes.
}
password-sequence = { $most ->
    [one] Use no máximo { $most } letra ou dígito em sequência, como abc ou 321.
   *[other] Use no máximo { $most } letras ou dígitos em sequência, como abc ou 321.
}
password-palindrome = Escolha uma senha que não seja igual de trás para a frente.
password-ends = { $most ->
    [one] Repita no máximo { $most } caractere do início em ordem inversa no final.
   *[other] Repita no máximo { $most } caracteres do início em ordem inversa no final.
}
password-part = { $most ->
    [one] Nenhum trecho com mais de { $most } caractere pode ser igual de trás para a frente.
   *[other] Nenhum trecho com mais de { $most } caracteres pode ser igual de trás para a frente.
}
password-word = Escolha uma senha sem palavras proibidas.
password-properties = Não inclua dados da sua conta, como seu endereço de e‑mail.
password-breaks-rule = A senha não atende a esta regra: { $rule }
password-used-before = Esta senha já foi usada. Escolha outra.
password-too-young = Você alterou sua senha há pouco tempo, por isso ainda não pode alterá-la. Se for possível que outra pessoa a conheça, fale com o suporte técnico.
password-too-young-until = Você alterou sua senha há pouco tempo. Poderá alterá-la novamente a partir de { $at }. Se for possível que outra pessoa a conheça, fale com o suporte técnico.
password-breached = Esta senha consta em um vazamento de dados, por isso outras pessoas podem tentar usá-la. Escolha outra.
password-common = Esta senha é comum demais, mesmo com números ou símbolos no final. Experimente várias palavras sem relação entre si, com uma letra maiúscula e um número. As outras regras continuam valendo.

title-no-quorum = Indisponível no momento
title-unknown-outcome = Não sabemos o resultado
title-locked = Bloqueio temporário
title-ticket-used = Já realizado
title-not-found = Página não encontrada
title-too-large = Grande demais
title-bad-input = Solicitação não compreendida
title-unauthenticated = Entre para continuar
title-forbidden = Não permitido
title-csrf = Repita esta etapa
title-session-expired = Comece novamente
title-stale-revision = Alterado nesse meio-tempo
title-other = Algo deu errado
node-holds-no-key = Este servidor ainda não recebeu as chaves de que precisa, por isso não pode atender você.
not-this-node = Este servidor não pode fazer esta alteração. Nada foi alterado. Use um destes servidores: { $nodes }
name-the-domain = Um dos diretórios da sua organização está inacessível no momento. Nada foi alterado. Se sua conta estiver em outro, digite o domínio dela antes do seu nome, como CORP\jsilva.
source-is-full = O serviço já está atendendo a solicitações demais do seu endereço de rede. Tente novamente em alguns segundos.
task-not-offered = Esta tarefa não é oferecida aqui.
task-changed = Um administrador alterou as configurações desta tarefa enquanto você a usava. Esta etapa não foi realizada.
time-running-out = Para sua segurança, esta tarefa será encerrada em cerca de dois minutos.
time-extend = Preciso de mais tempo
time-left = Minutos restantes para esta página: { $count }
task-ended = Esta tarefa foi encerrada. Ela foi cancelada, ou outra tarefa foi iniciada neste navegador. As etapas já realizadas continuam valendo.
task-revoked = Esta tarefa foi encerrada porque sua senha, seus métodos ou sua conta foram alterados depois que ela começou.
task-account-disabled = Sua conta está desabilitada, por isso esta tarefa não pode continuar. Entre em contato com o suporte técnico.
task-left-alone = Você ficou alguns minutos sem continuar, por isso esta tarefa foi encerrada para proteger sua conta. As etapas já realizadas continuam valendo.
task-replaced = Você iniciou outra tarefa em outra guia ou janela deste navegador, e só é possível executar uma tarefa por vez. Continue por lá. As etapas já realizadas continuam valendo.
task-still-open = Ainda há uma tarefa aberta neste navegador. Ela será encerrada se você iniciar esta.
task-open-continue = Continuar a tarefa aberta
step-not-done = Não foi possível realizar esta etapa no momento. As etapas anteriores continuam valendo.
step-not-done-after-password = Sua senha foi alterada. Não foi possível realizar esta etapa no momento. As etapas anteriores continuam valendo.
profile-changed = Suas perguntas de segurança foram alteradas em outro lugar ao mesmo tempo, por isso esta alteração não foi salva.
questions-first = Suas perguntas de segurança não são válidas no momento, por isso você não pode cadastrar um endereço pessoal. Primeiro, escolha novas perguntas.
attempt-unsure = Não conseguimos confirmar o registro da sua tentativa, por isso ela não foi verificada. Ela pode contar como uma tentativa.
task-standing-changed = Os grupos ou as regras da sua conta mudaram desde o início desta tarefa. Inicie a tarefa novamente.
passcode-only-at-sign-in = Seu código de acesso temporário só funciona no logon de administradores e do suporte técnico, depois da sua senha. Ele acabou de ser usado e não é mais válido. Peça um novo a um administrador.
passcode-not-for-staff = Sua conta tem direitos especiais, por isso um código de acesso temporário do suporte técnico não funciona para você. Peça um a um administrador.
password-is-managed = A senha desta conta só pode ser definida por um administrador ou pelo suporte técnico. Nada foi alterado.
smart-card-only = Esta conta exige um cartão inteligente, por isso não é possível definir uma senha para ela aqui.
ticket-unsure = Não conseguimos confirmar o registro desta etapa, por isso ela não foi realizada. Aguarde dois minutos antes de tentar novamente.
happened-no-quorum = O serviço não pode confirmar alterações no momento, porque a maioria dos servidores está inacessível.
happened-no-voter = O serviço está inacessível no momento.
happened-busy = Há pessoas demais usando o serviço no momento.
happened-unknown-outcome = Sua solicitação foi enviada, mas não houve resposta. Não sabemos se ela foi aplicada.
happened-locked = O autoatendimento está temporariamente bloqueado para este usuário: houve tentativas demais, ou um administrador o bloqueou.
happened-too-many-requests = Houve tentativas demais a partir do seu endereço de rede.
happened-ticket-used = Esta etapa já foi realizada, ou há outra alteração em andamento para o mesmo usuário. A etapa não foi realizada novamente.
happened-not-found = Esta página não existe aqui.
happened-bad-input = Não é possível entender a solicitação.
happened-too-large = Você enviou mais do que esta página aceita.
happened-unauthenticated = Você não está conectado.
happened-forbidden = Você não tem permissão para fazer isso.
happened-csrf = Este formulário expirou, por isso nada foi feito. Talvez ele tenha ficado aberto por tempo demais, ou seu navegador esteja bloqueando cookies.
happened-session-expired = Sua sessão expirou, ou a tarefa não foi iniciada neste navegador.
happened-directory-unreachable = O diretório da sua organização está inacessível no momento.
happened-directory-read-only = O diretório da sua organização não aceita alterações no momento.
happened-directory-refused = O diretório da sua organização recusou a solicitação.
happened-foreign-value = Não é possível salvar suas perguntas de segurança, porque outro programa usa o lugar delas no diretório. Nada foi alterado.
happened-realm-full = O armazenamento deste serviço está cheio, por isso nada foi salvo.
happened-no-breach-list = Não é possível verificar novas senhas no momento, por isso nenhuma pode ser definida.
happened-internal = Algo deu errado do nosso lado.
happened-own-failed = Esta etapa foi configurada pela sua própria organização e falhou.
remedy-no-quorum = Aguarde um momento e tente novamente. Se o problema persistir ou for urgente, ligue para o suporte técnico e informe o código abaixo.
remedy-unknown-outcome = Verifique se a solicitação foi aplicada antes de tentar novamente. Se não tiver certeza, fale com o suporte técnico e informe o código e o número da solicitação abaixo.
remedy-ticket-used = Recomece pela primeira página.
remedy-not-found = Vá para a página inicial e escolha o que deseja fazer.
remedy-bad-input = Volte, recarregue a página e preencha o formulário.
remedy-too-large = Volte e envie menos dados: um texto mais curto ou um arquivo menor.
remedy-csrf = Recarregue a página e repita a etapa. Os cookies precisam estar permitidos para este site.
remedy-directory-unreachable = Tente novamente em alguns minutos. Se o problema persistir, informe ao suporte técnico o código e o número da solicitação abaixo.
remedy-directory-refused = Fale com o suporte técnico e informe o código e o número da solicitação abaixo.
remedy-locked = Aguarde até o fim do bloqueio ou fale com o suporte técnico.
remedy-too-many-requests = Aguarde alguns minutos.
remedy-session-expired = Recomece pela primeira página.
remedy-unauthenticated = Entre com sua conta.
remedy-forbidden = Peça a um administrador a função ou o escopo adequado.
remedy-staff = Tente novamente em alguns minutos. Se o problema persistir, informe a um administrador o código e o número da solicitação abaixo.
remedy-staff-permanent = Tentar novamente não resolve. Primeiro é preciso alterar a conta ou sua política de senhas.
remedy-staff-unknown = Verifique se a solicitação foi aplicada antes de tentar novamente.
remedy-staff-locked = Aguarde até o fim do bloqueio.
remedy-staff-no-profile = O usuário precisa se cadastrar primeiro. Quem tem um código de acesso temporário pode se cadastrar com ele.
lock-ends = O bloqueio termina daqui a { $span }, em { $at }.
method-locked = Este método foi bloqueado aqui por excesso de tentativas incorretas. Outros métodos ainda podem funcionar, como uma chave de acesso ou um código de recuperação. { $ends }
password-locked = A senha está bloqueada aqui após muitas tentativas. Para resolver, desbloqueie sua conta ou redefina sua senha. { $ends }
method-off = Este método foi desativado por excesso de tentativas incorretas. Use outro método ou um navegador em que você já o tenha usado, ou peça um código de acesso temporário.
span-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minutos
}
span-hours = { $count ->
    [one] { $count } hora
   *[other] { $count } horas
}
bad-method = Esta página não aceita este tipo de solicitação.
bad-not-a-form = A solicitação não é um formulário.
bad-broken-off = A solicitação foi interrompida.
bad-escape = O formulário está malformado: há um % sem dois dígitos.
bad-utf8 = O formulário contém texto que não é UTF-8 válido.

caller-not-verified = Estas respostas não confirmam a identidade do solicitante. Elas contam como se o usuário as tivesse digitado.
no-password-can-be-made = Não foi possível gerar uma senha que atenda às regras deste usuário. Digite uma.
sign-in = Entrar
sign-in-lead = Use sua conta do diretório. Os grupos a que você pertence determinam se você pode trabalhar aqui.
sign-out = Sair
find-user = Localizar um usuário
find-label = Nome, e‑mail, telefone ou departamento
find-hint = Digite parte de um nome. Um nome de logon ou endereço de e‑mail completo abre o usuário diretamente.
find-invalid = Digite pelo menos duas letras ou dígitos e no máximo 100 caracteres.
find-nobody = Nenhum usuário correspondente que você possa atender.
find-count = Usuários encontrados: { $count }
find-more = Há mais contas correspondentes. Digite mais, como o nome e o sobrenome.
find-untold = Se o usuário não aparecer, digite mais, como o nome e o sobrenome.
find-unfinished = O diretório demorou demais, por isso podem faltar usuários. A pesquisa pelo início de um nome é mais rápida.
find-unreachable = Um domínio está inacessível, por isso os usuários dele não aparecem.
find-further = Pesquisar também dentro de nomes, departamentos e números
find-in-directory = Pesquisar também usuários novos e renomeados (mais lento)
fact-name = Nome
fact-department = Departamento
fact-mail = Endereço de e‑mail
fact-phone = Telefone
fact-mobile = Celular
fact-employee-id = Matrícula
fact-writable = o usuário pode alterar este dado
fact-maybe-writable = talvez o usuário possa alterar este dado
own-address = Link para esta página
find = Localizar
not-served = Nenhum usuário que você possa atender tem este nome.
several = Mais de um usuário tem este nome. Use DOMÍNIO\nome ou o nome UPN.
not-there = Este usuário não existe, ou você não tem permissão para atendê-lo.
form-not-whole = O formulário está incompleto. Localize o usuário novamente.
new-password-made = A nova senha
new-password-once = Ela é exibida somente desta vez. Leia-a para o usuário quando tiver certeza da identidade dele. Os hifens fazem parte da senha.
passcode-made = O código de acesso temporário
passcode-usage = Ele pode ser usado uma única vez em “Tenho um código de acesso temporário”. É exibido somente desta vez. Leia-o para o usuário quando tiver certeza da identidade dele.
caller-verified-until = Você verificou a identidade do solicitante. A verificação é válida até { $until }.
caller-verified = A identidade do solicitante foi verificada.
verify-title = Verificar o solicitante
verify-cannot = A política “{ $policy }” exige que o suporte técnico verifique os solicitantes, mas este usuário não cadastrou o suficiente para isso. Você não pode atendê-lo aqui até que ele o faça.
verify-locked = Este usuário está bloqueado. Até o fim do bloqueio, não é possível verificar por nenhum método que um solicitante é este usuário.
verify-lead = Leia cada pergunta para o solicitante e digite o que ele disser. Uma resposta errada conta como se o usuário a tivesse digitado. Maiúsculas e minúsculas e espaços extras não fazem diferença.
verify = Verificar
verify-see = Você verá as perguntas com as respostas e as comparará com o que o solicitante disser. O log de auditoria registra que você as viu. Isso conta como uma tentativa até que o solicitante seja verificado.
show-answers = Mostrar as respostas
verify-characters = Peça estes caracteres ao solicitante e digite-os sem espaços. Não conte os espaços da resposta. Uma resposta errada conta como se o usuário a tivesse digitado. Maiúsculas e minúsculas não fazem diferença.
verify-one-character = Caractere { $number } da resposta a: { $question }
verify-these-characters = Caracteres { $numbers } e { $last } da resposta a: { $question }
verify-compare = Pergunte ao solicitante. Não leia nenhuma resposta em voz alta e não diga se ele chegou perto.
caller-knows = O solicitante sabe as respostas
caller-does-not = O solicitante não sabe
verify-nothing = Não há nada a verificar. Localize o usuário novamente.
verify-first = Primeiro, verifique o solicitante.
policy-forbids = A política deste usuário não permite que o suporte técnico faça isso.
protected-not-helped = Esta é uma conta protegida, como a de um administrador do domínio, por isso você não pode fazer isso para ela aqui. Peça a um administrador.
staff-not-helped = Este usuário está em um grupo de administradores ou operadores, por isso você não pode fazer isso por ele aqui.
standing-unknown = Falta um grupo de administradores no diretório, por isso não se sabe quem tem direitos especiais. Esta ação não é possível até que um administrador corrija isso.
workflows = Fluxos de trabalho
workflow-open = Abrir
workflow-order = Estas ações são executadas nesta ordem. O fluxo de trabalho é interrompido na primeira ação que falhar:
workflow-run = Executar todas as ações
workflow-done = O fluxo de trabalho foi concluído
workflow-stopped = O fluxo de trabalho foi interrompido. O que já foi feito continua valendo.
workflow-nothing = Não havia nada a fazer.
workflow-not-begun = Não iniciada.
workflow-first-unknown = A primeira verificação não respondeu, por isso o resultado dela é desconhecido. Nenhuma ação foi iniciada.
self-service = Autoatendimento
fact-questions = Perguntas de segurança
fact-lock = Bloqueio do autoatendimento
fact-passcode = Código de acesso temporário
fact-policy = Política
fact-policy-group = Atribuída por grupo
fact-policy-ou = Atribuída por UO
fact-logon-name = Nome de logon
# As in English
fact-status = Status
fact-object = Objeto
in-directory = No diretório
locked-for = Bloqueado por { $span }
lock-imposed = Um administrador bloqueou o autoatendimento para este usuário, talvez após uma violação de segurança. Outras pessoas podem saber as respostas. Consulte os administradores antes de desbloqueá-lo.
locked-until = até { $at }
locked-since = desde { $at }
locked-cause = Se o bloqueio voltar, é provável que um celular ou outro dispositivo tenha uma senha antiga.
not-locked = Não bloqueado
locked-in-part = O autoatendimento está parcialmente bloqueado após tentativas incorretas
fact-methods-off = Desativado
methods-off-remedy = Houve um excesso de tentativas incorretas seguidas. O uso de um código de acesso temporário reativa o método.
off-email-code = Código por e‑mail
off-radius = Token RADIUS
off-provider = Telefone ou notificação por push
identity-provider = Provedor de identidade
attempts-count = { $count ->
    [one] { $count } tentativa contabilizada
   *[other] { $count } tentativas contabilizadas
}
passcode-assigned = Atribuído, válido até { $until }
lift-lock = Desbloquear autoatendimento
no-lock = O autoatendimento não estava bloqueado para este usuário.
lock-lifted = O autoatendimento foi desbloqueado.
is-staff = Este usuário está em um grupo de administradores ou operadores, por isso você não pode fazer mais nada por ele aqui.
own-account = Esta é sua própria conta. Peça a outro operador ou a um administrador.
verdict-can = Pode redefinir a própria senha
verdict-can-with = Pode redefinir com { $methods }
list-of = { $list }, { $next }
with-questions = perguntas de segurança
with-email-code = um código por e‑mail
with-app = um aplicativo autenticador
with-passkey = uma chave de acesso
with-recovery-code = um código de recuperação
verdict-no-policy = Não pode redefinir: nenhuma política se aplica a este usuário
verdict-not-offered = Não pode redefinir: a política não oferece redefinição
verdict-disabled = Não pode redefinir: a conta está desabilitada
verdict-expired = Não pode redefinir: a conta expirou
verdict-password-managed = Não pode redefinir: a conta tem a opção “O usuário não pode alterar a senha”
verdict-staff = Não pode redefinir: a equipe de administração e suporte e as contas protegidas não podem usar uma política que tenha administradores próprios
verdict-no-notification = Não pode redefinir: a política exige um e‑mail sobre a redefinição, e não é possível enviá-lo
verdict-locked = Não pode redefinir: o autoatendimento está bloqueado
verdict-not-registered = Sem cadastro no autoatendimento
verdict-inside-only = { $verdict } (somente na rede da organização)
verdict-registration-ended = Não pode redefinir: o prazo de cadastro terminou e o usuário precisa de um código de acesso temporário
verdict-not-delegated = Não pode redefinir: este serviço não tem permissão sobre a conta. Um administrador deve verificar a delegação e a herança
invitation-sent = Convite enviado em { $date }
invitation-held = O convite está retido
invitation-unreachable = Não foi possível enviar o convite
invitation-none = Sem convite
invitation-deadline = { $invitation }. Prazo de cadastro: { $date }
verdict-needs-passcode = Não pode redefinir: os métodos do usuário foram removidos ou não funcionam mais
verdict-unreadable = Não pode redefinir: não é possível ler o perfil no diretório
verdict-methods-blocked = Não pode redefinir em um novo navegador: há métodos bloqueados ou desativados após tentativas incorretas
verdict-others-blocked = { $verdict }. Outros métodos estão indisponíveis após tentativas incorretas
verdict-missing = { $verdict }. Ela exige mais { $count } destes: { $methods }
verdict-missing-outside = { $verdict }. Fora dela, precisa de mais { $count } destes: { $methods }
verdict-combined-outside = { $verdict }. De fora, cada um destes também exige outro método: { $methods }
verdict-too-few = Não pode redefinir: os métodos cadastrados não são suficientes para esta política
verdict-work-mailbox = Só pode redefinir com um código enviado à caixa de correio do trabalho, que pode estar inacessível sem a senha
passcode-fits = Com um código de acesso temporário, o usuário pode cadastrar métodos e definir uma nova senha sem saber a antiga.
fact-password-set = Última definição da senha
fact-password-expired = Senha expirada
fact-password-expires = Expiração da senha
password-never-expires = Nunca
tasks-not-allowed = Não disponível para este usuário
only-in-workflow = Use um dos fluxos de trabalho abaixo.
enforce-update-ask = O usuário terá de escolher novas perguntas na próxima redefinição. Não é possível desfazer esta ação.
enforce-update-yes = Sim, exigir
lost-method-ask = Não é possível desfazer esta ação.
lost-method-ends-passcode = Após a remoção: O código de acesso temporário do usuário não funciona mais.
lost-method-yes = Sim, remover
passcode-characters = Tamanho do código de acesso temporário
passcode-hours = Validade (horas)
assign-passcode = Atribuir código de acesso temporário
withdraw-passcode = Revogar código de acesso temporário
passcode-sent = O código de acesso temporário está a caminho de { $to }. Ele vale de { $from } até { $until }.
passcode-delayed = Atribuído, válido de { $from } até { $until }
passcode-starts = Este código de acesso temporário vale a partir de { $from }.
passcode-not-yet = Este código de acesso temporário vale a partir de { $from }. Digite-o novamente nesse momento.
passcode-no-address = A política envia códigos de acesso temporários por e‑mail, mas este usuário não tem um endereço que não possa ser alterado só com a senha. Peça um código de acesso temporário a um administrador.
passcode-withdrawn = O código de acesso temporário foi revogado.
passcode-none = O usuário não tem nenhum código de acesso temporário não utilizado. O histórico mostra se ele foi usado.
passcode-ended-too = { $done } O código de acesso temporário do usuário não funciona mais.
no-passcode-task = Nenhum fluxo de trabalho da política deste usuário aceita um código de acesso temporário.
number-between = { $field }: use um número de { $least } a { $most }.
enforce-update = Exigir novas perguntas de segurança
update-enforced = O usuário terá de escolher novas perguntas de segurança ao redefinir uma senha esquecida.
account = Conta
account-fine = Conta ativa
account-locked = Bloqueada pelo domínio
account-disabled = Desabilitada
account-expired = Expirada ou ainda não válida
account-must-change = A senha deve ser alterada
account-smart-card = Cartão inteligente obrigatório
unlock-account = Desbloquear a conta
account-unlocked = A conta foi desbloqueada.
account-was-not-locked = A conta não estava bloqueada. Se o usuário não consegue fazer logon, a causa é outra, como uma senha esquecida.
account-limit-computers = Esta conta só funciona em determinados computadores.
account-limit-hours = Esta conta só funciona em determinados horários.
account-limit-kerberos = Esta conta está no grupo Protected Users, por isso este site não pode verificar a senha dela.
enable-account = Habilitar a conta
disabled-by-filter = Um atributo no diretório desabilita esta conta. Ela só pode ser habilitada lá.
account-enabled = A conta foi habilitada.
force-change = Exigir alteração da senha no próximo logon
change-forced = O usuário terá de alterar a senha no próximo logon.
account-still-barred = O usuário ainda não pode entrar: { $reasons }.
change-not-enforced = O diretório não exige a alteração desta senha. A política de senhas ou as configurações da conta impedem isso.
change-not-marked = O diretório não exige a alteração desta senha. Peça ao usuário que a altere.
change-never-demanded = O domínio nunca pede a alteração desta senha: ela nunca expira, ou a conta exige um cartão inteligente. Nada foi alterado.
change-not-possible = Esta conta tem a opção “O usuário não pode alterar a senha”, por isso exigir uma alteração deixaria o usuário sem acesso. Nada foi alterado.
not-registered = Não cadastrado
not-registered-foreign = Não cadastrado: o atributo do perfil contém outros dados
not-registered-rewritten = Não cadastrado: o perfil armazenado foi substituído fora deste serviço
registered = Cadastrado
registered-outdated = Cadastrado; deve escolher novas perguntas na próxima redefinição de senha
registered-not-enough = Cadastrado, mas não atende mais à política
registered-too-few = Não pode redefinir: o usuário não cadastrou os métodos exigidos para a redefinição
user-not-registered = Este usuário não está cadastrado.
reset-title = Redefinir a senha
reset-made = Gerar uma senha e exibi-la uma única vez
reset-typed = Usar esta senha
reset-typed-and-generated = Você digitou uma senha, mas optou por gerar uma. Nada foi alterado. Digite-a novamente, ou opte por gerar uma e deixe o campo vazio.
reset-must-change = O usuário deve alterá-la no próximo logon.
reset-may-change = O usuário deve alterá-la no próximo logon
set-the-new-password = Definir a nova senha
reset-done = A nova senha foi definida.
reset-done-must-change = A nova senha foi definida. O usuário terá de alterá-la no próximo logon.
reset-change-inside-only = No site de Autoatendimento, o usuário só pode alterá-la na rede da organização.
reset-done-cannot-change = A nova senha foi definida. O usuário ficará com ela, porque esta conta tem a opção “O usuário não pode alterar a senha”.
reset-too-many-guesses = Houve um excesso de senhas digitadas e recusadas para este usuário na última hora. Use uma senha gerada.
reset-needs-enabling = A conta precisa ser habilitada antes de receber uma nova senha.
reset-unknown = O domínio não respondeu: esta senha pode ou não ter sido definida. Teste-a ou defina outra.
events = Eventos recentes
events-none = Nenhum.
events-earlier = Mostrar eventos anteriores
events-table = Tabela
event-who = Por
event-when = Quando
event-what = Evento
own-actions = Minhas ações nas últimas 24 horas
codes-go-to = Destino atual dos códigos de redefinição
codes-no-address = Nenhum endereço de e‑mail
codes-private-or = O endereço de e‑mail pessoal ou, na falta dele, { $address }
events-cut = Não é possível ler os eventos anteriores agora. Recarregue a página mais tarde.

who-user = O usuário
who-operator = Um operador
who-administrator = Um administrador
who-program = Um programa
who-service = O serviço
who-visitor = Um visitante
did-reset = { $who } definiu uma nova senha
did-change = { $who } alterou a senha
did-set-in-system = { $who } definiu a nova senha em um sistema conectado
did-find-no-account = O usuário não tem conta em um sistema conectado
did-force-change = { $who } exigiu a alteração da senha no próximo logon
did-unlock = { $who } desbloqueou a conta
did-find-no-lock = { $who } pediu um desbloqueio, mas a conta não estava bloqueada
did-enable = { $who } habilitou a conta
did-save-questions = { $who } salvou perguntas de segurança
did-unregister = { $who } removeu as perguntas de segurança
did-enforce-update = { $who } exigiu novas perguntas de segurança
did-change-address = { $who } alterou o endereço de e‑mail pessoal
did-run-workflow = { $who } executou um fluxo de trabalho
to-reset = definir uma nova senha
to-change = alterar a senha
to-set-in-system = definir a nova senha em um sistema conectado
to-force-change = exigir a alteração da senha
to-unlock = desbloquear a conta
to-enable = habilitar a conta
to-save-questions = salvar perguntas de segurança
to-unregister = remover as perguntas de segurança
to-enforce-update = exigir novas perguntas de segurança
to-change-address = alterar o endereço de e‑mail pessoal
to-run-workflow = executar um fluxo de trabalho
did-begin = { $who } começou a { $task }
did-fail = { $who } tentou { $task }, mas não conseguiu
did-perhaps = { $who } tentou { $task }; o resultado é desconhecido
attempt-right = { $who } informou corretamente uma resposta, uma senha ou um código
attempt-right-at-desk = { $who } recebeu do solicitante uma resposta correta ou um código correto
attempt-wrong = Resposta, senha ou código incorreto
attempt-wrong-used = { $what }. Tentativas usadas: { $used } de { $all }
attempt-wrong-left = { $count ->
    [one] { $what }: resta { $count } tentativa
   *[other] { $what }: restam { $count } tentativas
}
attempt-locks = Bloqueado por excesso de tentativas
attempt-counted = Uma tentativa foi contabilizada
attempt-at-desk = { $what } ({ $who } atendia a ligação)
cause-wrong = resposta incorreta
cause-invalid = código incorreto, já usado ou expirado
cause-refused = tentativa recusada
cause-directory = falha do diretório
cause-unregistered = método não cadastrado
cause-suspended = método suspenso
cause-managed = o usuário não pode alterar a senha
cause-too-few = métodos insuficientes
cause-outside = fora da rede da empresa
cause-registration = cadastro somente com senha
did-lock = { $who } bloqueou o autoatendimento
did-lift-lock = { $who } desbloqueou o autoatendimento
did-assign-passcode = { $who } atribuiu um código de acesso temporário
did-use-passcode = { $who } usou o código de acesso temporário
did-withdraw-passcode = { $who } revogou o código de acesso temporário
did-type-earlier-password = { $who } digitou a senha atual ou uma anterior como nova senha
did-ask-for-code = { $who } solicitou um código por e‑mail
did-use-code = { $who } usou o código recebido por e‑mail
did-verify = { $who } verificou o solicitante
did-verify-another-way = { $who } verificou o solicitante de outra forma
did-see-answers = { $who } viu respostas de perguntas de segurança
did-refuse-profile = As perguntas de segurança foram recusadas: elas foram substituídas fora deste serviço
did-choose-notifications = { $who } escolheu notificações
did-add-method = { $who } cadastrou um método
did-remove-method = { $who } removeu um método
did-use-method = Identidade verificada
did-get-response = { $who } obteve um código de resposta para uma redefinição offline
did-get-no-response = { $who } teve recusado um código de resposta para uma redefinição offline
did-send-mail = Um e‑mail foi enviado
did-not-send-mail = Não foi possível enviar um e‑mail
did-queue-mail = Um e‑mail foi colocado na fila
did-sign-in = { $who } entrou
did-search = { $who } pesquisou usuários
did-dry-run = { $who } testou um fluxo de trabalho sem alterar nada
did-ask-service = Um serviço externo foi chamado
did-miss-service = Um serviço externo não retornou uma resposta utilizável
did-with-detail = { $what } ({ $detail })

usual-forgot = Esqueci minha senha
usual-forgot-about = Responda às suas perguntas de segurança e escolha uma nova senha.
usual-forgot-by-methods = Confirme sua identidade e escolha uma nova senha.
usual-unlock = Desbloquear minha conta
usual-unlock-about = Responda às suas perguntas de segurança e desbloqueie sua conta. Sua senha continua a mesma.
usual-unlock-by-methods = Confirme sua identidade e desbloqueie sua conta. Sua senha não será alterada.
usual-change = Alterar minha senha
usual-change-about = Altere uma senha que você ainda sabe.
usual-register = Configurar a recuperação de senha
usual-register-about = Escolha perguntas de segurança para poder resolver problemas por conta própria depois.
usual-register-by-methods = Configure como confirmar sua identidade para poder resolver problemas por conta própria depois.
usual-profile = Gerenciar meu perfil
usual-profile-about = Altere suas perguntas de segurança e as respostas.
usual-profile-by-methods = Altere a forma de confirmar sua identidade.
usual-passcode = Tenho um código de acesso temporário
usual-passcode-about = Use o código de acesso temporário fornecido pelo suporte técnico e escolha novas perguntas de segurança.
usual-passcode-by-methods = Use o código de acesso temporário para recuperar o acesso à sua conta.
usual-notifications = Minhas notificações
usual-notifications-about = Escolha quais avisos você recebe por e‑mail.
usual-question-school = Qual era o nome da sua primeira escola?
usual-question-town = Em que cidade seus pais se conheceram?
usual-question-pet = Qual era o nome do seu primeiro animal de estimação?
usual-question-film = Qual foi o primeiro filme que você viu no cinema?
usual-question-cousin = Qual é o nome do meio do seu primo ou prima de mais idade?
usual-question-toy = Qual era seu brinquedo favorito na infância?
usual-question-street = Em que rua você morava aos dez anos?

part-register-methods = Métodos
method-app = Digitar um código do meu aplicativo autenticador
method-passkey = Usar minha chave de acesso
method-recovery-code = Digitar um dos meus códigos de recuperação
method-gone = Este método não é mais oferecido.
methods-needed = { $count ->
    [one] Você precisa de { $count } método.
   *[other] Você precisa de { $count } métodos diferentes, um após o outro.
}
methods-needed-or-passkey = { $count ->
    [one] Você precisa de uma chave de acesso ou de { $count } outro método.
   *[other] Você precisa de uma chave de acesso ou de { $count } outros métodos, um após o outro.
}
methods-another-title = Escolha outro método
methods-another-lead = Correto. Esta tarefa exige mais um dos seus métodos.
task-inside-only = Esta tarefa só está disponível na rede da sua organização. Tente novamente nessa rede ou fale com o suporte técnico.
task-inside-for-some = Algumas contas não podem usar esta tarefa fora da rede da sua organização. Se ela falhar, tente novamente nessa rede ou fale com o suporte técnico.
task-moved-outside = Fora da rede da sua organização, esta tarefa exige mais métodos. Comece novamente.
methods-too-few-outside = Você não cadastrou métodos suficientes para fazer isso fora da rede da sua organização. Tente novamente nessa rede ou fale com o suporte técnico.
methods-fewer-inside = Na rede da sua organização, esta tarefa exige menos métodos.
registration-inside-only = Você só pode se cadastrar com sua senha na rede da sua organização.
registration-ended = O prazo para se cadastrar com sua senha terminou.
registration-try-inside = Tente novamente nessa rede ou fale com o suporte técnico.
registration-ask-passcode = Peça um código de acesso temporário ao suporte técnico; quem é da equipe de administração ou suporte deve pedir a um administrador.
registration-password-new = Sua senha foi alterada há pouco tempo, por isso ainda não permite cadastrar um método.
registration-try-later = Volte depois de { $at } ou entre em contato com o suporte técnico.
methods-too-few = Você não cadastrou métodos suficientes para esta tarefa. O suporte técnico pode ajudar.
methods-too-few-staff = Você não cadastrou métodos suficientes para esta tarefa, e o suporte técnico não pode alterar esta conta. Peça a um administrador uma nova senha no diretório e, depois, um código de acesso temporário.
reset-needs-notification = Esta senha não pode ser redefinida aqui, porque não é possível enviar um e‑mail sobre a redefinição. Um administrador precisa verificar o servidor de e‑mail, a política e o endereço de e‑mail da conta.
happened-service-failed = O serviço usado por este método retornou uma resposta inválida. Tente novamente ou use outro método.
app-title = Digite o código do aplicativo
app-lead = Abra o aplicativo autenticador que você cadastrou. Cada código funciona uma única vez.
app-two-codes = Se um código correto for recusado, o relógio do dispositivo pode estar errado. Digite o código atual, aguarde o próximo e digite-o no mesmo campo.
app-code = Código do aplicativo
app-or-recovery-code = Código do aplicativo ou código de recuperação
new-app-title = Adicione um aplicativo autenticador
new-app-lead = Escaneie este código QR com um aplicativo autenticador ou digite a chave nele. Depois, digite o código que o aplicativo mostrar.
new-app-picture = Código QR para o aplicativo. No celular, ele abre o aplicativo.
new-app-key = Chave
new-app-open = Abrir no aplicativo
new-app-wrong = Este código não corresponde à chave desta página. Confira a chave e a hora do seu celular.
recovery-code = Código de recuperação
recovery-code-title = Digite um código de recuperação
recovery-code-lead = Use um código da lista que você imprimiu ou salvou e risque-o. Maiúsculas e minúsculas, espaços e hifens não fazem diferença.
not-a-recovery-code = Um código de recuperação tem { $count } letras e dígitos.
wrong-recovery-code = Este código de recuperação está incorreto ou já foi usado.
recovery-codes-left = { $count ->
    [one] Resta { $count }
   *[other] Restam { $count }
}
new-codes-title = Guarde seus códigos de recuperação
new-codes-lead = Imprima-os ou anote-os e guarde-os em local seguro. Você não os verá novamente. Cada um funciona uma única vez.
new-codes-kept = Guardei estes códigos
passkey-title = Use sua chave de acesso
passkey-lead = Seu navegador pedirá sua impressão digital, seu rosto ou seu PIN. A chave de acesso pode estar neste dispositivo, no seu celular ou em uma chave de segurança.
passkey-use = Usar a chave de acesso
passkey-none = Seu navegador não forneceu uma chave de acesso. Tente novamente ou use outro método.
passkey-needs-script = As chaves de acesso precisam de JavaScript.
passkey-wrong-address = As chaves de acesso não funcionam neste endereço. Abra o site no endereço habitual ou use outro método.
passkey-wrong = Esta chave de acesso não foi aceita para esta conta. Verifique também o nome de usuário.
new-passkey-title = Adicione uma chave de acesso
new-passkey-lead = Escolha um local que você consiga acessar quando não puder entrar neste computador, como seu celular ou uma chave de segurança.
new-passkey-create = Criar a chave de acesso
new-passkey-wrong = Esta chave de acesso não pode ser usada aqui. O dispositivo dela precisa pedir impressão digital, rosto ou PIN. Tente novamente ou use outro dispositivo.
new-passkey-known = Você já cadastrou esta chave de acesso.
credentials-all = Todos os aplicativos autenticadores, chaves de acesso, números de telefone e códigos de recuperação. Sem outro método, você precisa de um código de acesso temporário do suporte técnico para se cadastrar novamente.
credential-app = Aplicativo autenticador
credential-passkey = Chave de acesso
credential-phone = Número de telefone
credential-recovery-codes = Códigos de recuperação
credential-name = Nome (opcional)
credential-name-hint = Algo que ajude você a reconhecer o método depois, como “celular do trabalho”.
credential-used = Adicionado em { $added }. Último uso em { $used }.
credential-unused = Adicionado em { $added }. Não foi usado desde então.
credentials-full = Você atingiu o limite. Remova um primeiro.
methods-own-title = Seus métodos
methods-own-lead = Use-os para confirmar sua identidade se você esquecer a senha. As alterações valem imediatamente.
methods-added = O método foi adicionado.
methods-replace-lost = Se você perdeu um dispositivo desta lista, remova-o e adicione outro método. Até que seja removido, quem o encontrar poderá usá-lo.
methods-password-follows = Depois desta página, você definirá uma nova senha.
methods-last = Se você remover este método e não tiver outro no lugar, precisará de um código de acesso temporário para se cadastrar novamente.
methods-none-left = Adicione um método antes de sair desta página. Caso contrário, você precisará de um código de acesso temporário para se cadastrar novamente.
methods-confirm = Antes de alterar algo, confirme que é você
confirm-title = Confirme que é você
methods-confirm-other = Se você não conseguir usar nenhum deles, peça um código de acesso temporário ao suporte técnico. Administradores e operadores devem procurar um administrador.
confirm-no-way = Você não tem nenhum método que possa confirmar isso. Peça um código de acesso temporário ao suporte técnico; quem é da equipe de administração ou suporte deve pedir a um administrador.
methods-least = Adicione outro método antes de concluir. Você precisa de pelo menos { $count }.
methods-add-more = Adicione um método. Você ainda não tem métodos suficientes para redefinir sua senha.
methods-questions = Perguntas de segurança
methods-registered = Cadastrado
methods-add-another = Adicionar outro método
methods-recommended = Recomendado
methods-about-passkey = Confirme com sua digital, seu rosto ou seu PIN, no celular ou em uma chave de segurança.
methods-about-app = Um aplicativo no seu celular mostra um código. Use, por exemplo, o Microsoft Authenticator ou o Google Authenticator.
methods-about-phone = Você recebe um código por SMS ou ligação.
methods-about-recovery-codes = Uma lista para imprimir, caso você perca o celular. Cada código funciona uma vez.
methods-about-private-address = Você recebe um código em uma caixa de entrada que pode abrir sem a senha do trabalho.
methods-about-questions = Você dá respostas que só você sabe.
ability-ready = Você tem métodos suficientes para redefinir sua senha.
ability-none = Você ainda não pode redefinir sua senha. Cadastre mais métodos primeiro.
ability-needs-address = Você ainda não pode redefinir sua senha. Adicione primeiro um endereço de e‑mail pessoal.
ability-missing-outside = Seus métodos só bastam na rede da sua organização. Para redefinir sua senha de casa, cadastre outros.
ability-closed-outside = Você só pode redefinir sua senha na rede da sua organização.
methods-remove-ask = Remover este método? Ele deixará de funcionar imediatamente. Sem ele, talvez você não consiga redefinir sua senha, principalmente de casa.
new-codes-ask = Substituir seus códigos de recuperação? Os antigos deixarão de funcionar imediatamente.
methods-remove = Remover
methods-back = Voltar aos meus métodos
methods-done = Concluir
add-passkey = Adicionar chave de acesso
add-app = Adicionar aplicativo
add-phone = Adicionar número
change-phone = Alterar o número
add-recovery-codes = Criar novos códigos
add-first-codes = Criar códigos
add-private-address = Adicionar endereço
change-private-address = Alterar o endereço
add-questions = Escolher perguntas
done-title-methods = Seus métodos foram salvos
done-methods = Você poderá usá-los se esquecer a senha.
done-register-offer = Você ainda não se cadastrou. Faça isso agora para poder redefinir por conta própria uma senha esquecida.

radius-lead = Digite seu código de acesso. Se o celular pedir sua aprovação, aprove enquanto esta página aguarda.
radius-lead-caller = Peça o código de acesso ao solicitante. Se o celular dele pedir aprovação, ele deve aprovar enquanto esta página aguarda.
radius-passcode = Código de acesso
radius-challenge = São necessárias mais informações.
radius-challenge-caller = São necessárias mais informações. Leia isto para o solicitante.
radius-response = Resposta
radius-wrong = Isso não foi aceito.
radius-too-long = Isso é mais longo do que qualquer código de acesso.
radius-over = Esta solicitação expirou. Comece novamente.
radius-unanswered = Nenhuma aprovação chegou a tempo. Você pode tentar novamente.
radius-lead-push = Enviaremos uma solicitação ao celular. Aprove-a nele.
provider-lead-sms = Enviaremos um SMS para seu celular.
provider-lead-call = Ligaremos para seu telefone.
provider-lead-push = Enviaremos uma notificação para o aplicativo no seu celular.
provider-lead-caller = Esta ação entra em contato com o telefone do solicitante. Avise-o antes de continuar.
provider-send-sms = Enviar o SMS
provider-send-call = Ligar agora
provider-send-push = Enviar a notificação
provider-maybe-sent = Se for possível alcançar seu telefone, estamos entrando em contato com ele agora.
provider-sent = Estamos entrando em contato com o telefone agora.
provider-sent-to = Estamos entrando em contato com o número
provider-code = Código
provider-code-lead = Digite o código do seu telefone ou token.
provider-code-lead-caller = Peça ao solicitante o código do telefone ou token dele.
provider-not-a-code = Um código tem apenas dígitos, no mínimo quatro.
provider-approve = Aprove a solicitação no seu telefone.
provider-approve-caller = Peça ao solicitante que aprove o pedido no telefone dele.
provider-number = Aprove somente se seu telefone mostrar este número
provider-number-caller = Leia este número para o solicitante. Ele só deve aprovar se o telefone mostrar o mesmo número
provider-waiting = Aguardando a aprovação…
provider-refused = A solicitação foi recusada. Você pode enviar outra.
provider-expired = A solicitação expirou. Envie outra.
provider-unreachable = Não temos um número ou uma conta utilizável para este método. Use outro método.
provider-message-code = { $code } é seu código para { $organisation }. Use-o apenas se você o pediu.
provider-message-call = Seu código é { $code }.
provider-message-approve = { $organisation } pede que confirme que é você. Aprove apenas se você pediu isso.
new-phone-title = Cadastre um número de telefone
new-phone-lead = Entraremos em contato com este número agora para confirmar que ele é seu. Ele substitui o que você cadastrou antes.
new-phone-number = Número de telefone
new-phone-hint = Comece com + e o código do país, como +55 11 91234 5678.
new-phone-wrong = Este número de telefone não está completo. Comece com + e o código do país.
new-phone-not-allowed = Não podemos entrar em contato com este número. Use outro, sem ramal, ou pergunte ao suporte técnico quais países são permitidos.
new-phone-other = Usar outro número

method-identity = Entrar em { $issuer }
identity-title = Comprove sua identidade em { $issuer }
identity-lead = Você entra lá e depois volta para esta página.
identity-go = Ir para { $issuer }
identity-back = Você voltou do provedor de identidade
identity-other-site = O provedor de identidade não pode enviar você de volta a este endereço. Recomece em { $site }.
identity-stale = Esta resposta do provedor de identidade é antiga demais ou pertence a outro logon. Entre lá novamente.
identity-declined = O provedor de identidade não autenticou você. Tente novamente ou use outro método.
identity-away = O provedor de identidade retornou uma resposta inválida. Tente novamente mais tarde ou use outro método.
identity-clocks = A resposta do provedor de identidade expirou, ou os relógios do provedor e deste site estão diferentes. Peça a um administrador que compare os relógios.
identity-not-fresh = O provedor de identidade usou um logon anterior. Saia da sua conta lá e tente novamente.
identity-unusable = Este site não pode aceitar a resposta do provedor de identidade. Um administrador pode ver a causa no log de auditoria.
identity-weak = Sua autenticação no provedor de identidade não foi forte o suficiente. Entre lá com seu segundo fator.
signed-out = Você saiu
signed-out-lead = Sua sessão em { $issuer } continua aberta. Até que você saia de lá, qualquer pessoa que use este navegador poderá entrar aqui em seu nome.
sign-out-at = Sair de { $issuer }
identity-of-another = A identidade com que você entrou não pertence a este nome de usuário.

sign-in-with = Entrar com { $issuer }
sign-in-kerberos = Entrar com meu logon do Windows
sign-in-passkey = Usar uma chave de acesso
sign-in-again = Esta parte do site exige um logon recente. Entre novamente para voltar a ela.
sign-in-stale = Nada foi alterado, pois esta ação exige um logon recente. Entre novamente e repita a alteração.
not-set-up = Este serviço ainda não foi configurado, por isso ninguém pode entrar.
not-set-up-remedy = Abra o link de uso único exibido por “passquorum init”. No host de um nó, “passquorum access link” exibe outro.
sign-in-emergency-only = Aqui, a senha funciona somente para as contas de emergência.
sign-in-no-role = Sua conta não tem permissão para usar este site. Peça uma função a um administrador.
sign-in-no-factor = Sua função exige um segundo fator, e você não cadastrou nenhum. Abra o site de Autoatendimento, escolha a tarefa que cadastra seus métodos e adicione um. Depois, entre novamente.
sign-in-expired = Este logon expirou. Entre novamente.
sign-in-second-factor = Sua conta precisa de um segundo fator para este site.
sign-in-passcode-lead = Para cadastrar um, digite o código de acesso temporário fornecido por um administrador. Em um servidor, “passquorum user passcode” também cria um código.
sign-in-have-passcode = Tenho um código de acesso temporário
sign-in-passcode-hint = Somente em caso de bloqueio ou desativação da sua senha ou de um método. O código é fornecido por um administrador e funciona uma única vez.
sign-in-enrol = Cadastrar um novo método
sign-in-no-ticket = Seu navegador não enviou nenhum tíquete Kerberos. Ele precisa de um logon no domínio e deve confiar neste site. Escolha outra forma ou fale com um administrador.
sign-in-ticket-refused = O tíquete Kerberos do seu navegador foi recusado. Escolha outra forma. Um administrador pode ver a causa no log de auditoria.

caller-methods-title = Verificar o solicitante por um método
caller-methods = Leia estas opções para o solicitante e escolha a que ele pode usar agora.
caller-method-lead = O texto abaixo é para o solicitante. Leia-o em voz alta e digite o que ele disser. Um código errado conta como se o usuário o tivesse digitado.
call-title = Confirmar uma ligação para o suporte técnico
call-lead = Continue somente se foi você quem ligou para o suporte técnico.
call-number = Número de confirmação
call-wrong = O nome de usuário ou o número está incorreto, ou o número expirou. Confira os dois ou peça um novo número ao suporte técnico.
call-ended = Esta confirmação não é mais válida. Recomece com um novo número.
call-allows = Se você confirmar, { $operator }, do suporte técnico, poderá fazer o seguinte na sua conta:
call-elsewhere = O número foi digitado depois em outro navegador. Se foi você, continue lá.
call-confirm = Confirmar a ligação
call-decline = Eu não liguei
call-declined = Você não autorizou nada. Informe ao suporte técnico quem lhe passou o número.
call-wait = Você confirmou a ligação. Mantenha esta página aberta até o suporte técnico terminar.
call-passcode = Anote este código de acesso temporário. Não o informe a ninguém, nem mesmo ao suporte técnico.
call-start = Criar um número para o solicitante
call-offer = Informe ao solicitante um número para digitar no site de autoatendimento.
call-read = Peça ao solicitante que escolha “{ $task }” no autoatendimento e digite este número. Esta página avança automaticamente.
call-in-browser = Com um número, o solicitante escolhe uma senha ou vê um código de acesso temporário somente no próprio navegador.
call-impostor = O usuário negou ter ligado para o suporte técnico ({ $at }). O solicitante pode ser um impostor.
wait-no-script = Esta página não se atualiza sozinha. Pressione “{ $button }” para verificar novamente.
call-allow-password = Permitir que o solicitante escolha uma senha
call-granted-passcode = { $validity }. O solicitante já pode continuar no navegador.
call-granted = O solicitante já pode continuar no navegador.
did-create-number = { $who } criou um número para o solicitante
did-decline-call = O usuário negou ter ligado para o suporte técnico
did-grant-to-caller = { $who } permitiu que o solicitante continuasse no navegador
caller-method-back = Voltar ao usuário
caller-method-not-offered = Este método não pode verificar este solicitante. Localize o usuário novamente e escolha um dos métodos oferecidos.
verify-nothing-registered = Este usuário não cadastrou nada que permita verificar um solicitante. Verifique o solicitante de outra forma.
verify-what-now = Se o solicitante souber a senha, peça que ele se cadastre no site de Autoatendimento. Se não souber, transfira a ligação para um administrador, que pode redefinir a senha no domínio.
another-way-title = Verificar o solicitante de outra forma
another-way-lead = Siga as regras da sua organização, como retornar a ligação para um número conhecido ou conferir um crachá. O log de auditoria registra o que você escrever, junto com seu nome.
approvals = Aprovações
approval-tasks = Ações que uma segunda pessoa deve aprovar
approval-ask = Solicitar aprovação
approval-choose = Escolha pelo menos uma ação.
approval-waiting = A solicitação aguarda uma segunda pessoa até { $until }.
approval-approvers = Quem pode aprovar:
approval-check = Verificar novamente
approval-withdraw = Retirar a solicitação
approval-withdrawn = A solicitação de aprovação foi retirada.
approval-granted = A solicitação foi aprovada.
approval-valid = A solicitação foi aprovada. Isso vale até { $until }.
approval-denied = A solicitação foi negada.
approval-other = { $operator } tem uma solicitação aberta para este usuário. Uma nova solicitação a substitui.
approval-replaced = { $operator } substituiu a sua solicitação por outra.
approval-replaces = A sua solicitação substituiu a de { $operator }.
approval-not-covered = A aprovação não permite, ou não permite mais, esta ação. Retire a solicitação e faça outra.
approval-no-manager = O usuário não tem gestor que possa aprovar. Um gestor precisa ter um método forte há sete dias. Transfira a chamada para um administrador.
approval-barred = Você não pode aprovar: o suporte técnico alterou sua conta recentemente ou você contestou uma alteração. Outra pessoa deve decidir.
approval-weak-method = Você não pode aprovar com este método. Recomece com um método forte que tenha há sete dias ou diga ao suporte técnico para pedir a outra pessoa.
approval-denied-before = Uma solicitação anterior para este usuário foi negada ({ $at }).
approval-own = Esta solicitação é sua. Outra pessoa precisa decidir.
approval-none = Você não tem solicitações pendentes.
approval-not-open = Esta solicitação não está mais aberta. O suporte técnico pode fazer outra.
approval-summary = { $operator } pede para executar estas ações para { $user }:
approval-link = Enviar para { $to } um link válido a partir de { $from }. Quem receber o link fica com a conta.
approval-remove = Remover estes métodos: { $methods }.
approval-clear = Encerrar o alerta, de modo que os métodos suspensos voltem a funcionar se não forem removidos.
approval-reason = Motivo:
approval-warning = Aprove somente se você confirmou por conta própria que esta pessoa pediu ajuda.
approval-review = Analisar a solicitação
approval-approve = Aprovar
approval-deny = Negar
who-manager = Gestor
did-request-approval = { $who } solicitou aprovação
did-approve = { $who } aprovou a solicitação
did-deny = { $who } negou a solicitação
did-use-approval = { $who } usou a aprovação
did-withdraw-request = { $who } retirou a solicitação
did-restore-approval = A ação não alterou nada, por isso a aprovação voltou a valer
another-way-reason = Como você verificou o solicitante, e por que dessa forma?
another-way = Verifiquei o solicitante
ticket-number = Número do chamado para as próximas ações
reason-length = Escreva entre { $least } e { $most } caracteres.
user-methods = Métodos
registered-other-methods = Nenhuma; cadastrado com outros métodos
lost-method = Remover um método
lost-method-choose = Escolha o método a remover.
lost-method-removed = O método foi removido.
lost-method-last = Este é o último método. Sem outro no lugar, o usuário precisa de um código de acesso temporário para se cadastrar novamente.
lost-method-removed-last = O método foi removido. Era o último. Sem outro no lugar, o usuário precisa de um código de acesso temporário para se cadastrar novamente.
lost-method-gone = O usuário não tem mais este método.
lost-method-instead = Dispositivo perdido? Atribua um código de acesso temporário. Com ele, o usuário pode remover o método no site de autoatendimento. Um administrador também pode removê-lo.
lost-method-verify = Dispositivo perdido? Verifique primeiro o solicitante. Depois, “{ $action }” aparece nesta página.
lost-method-manual = Se o solicitante não tiver outro método, escolha “{ $way }”.
lost-method-approval = Marque ali “{ $action }” e solicite aprovação.
lost-method-remains = O código não remove um dispositivo perdido. Peça ao solicitante que digite o código no site de autoatendimento, remova ali os dispositivos perdidos e adicione um novo método.

offline-task = Redefinição para um computador fora da rede
offline-legend = O que seu computador mostra
offline-computer = Nome do computador
offline-challenge = Código de solicitação
offline-challenge-optional = Deixe em branco para definir a senha sem um código de resposta para o computador.
offline-name-invalid = Digite o nome do computador como ele aparece na tela.
offline-challenge-length = Digite os 10 caracteres (letras e dígitos) do código de solicitação.
offline-challenge-mistyped = O código de solicitação tem um erro de digitação. Compare-o com a tela do computador.
offline-not-for-you = A redefinição offline não está disponível para sua conta. Seu computador só aceitará a nova senha quando se conectar à rede da empresa.
offline-account-closed = A conta está desabilitada ou expirou, por isso nenhum computador recebe um código de resposta para ela.
offline-not-allowed = Nenhum computador com este nome tem permissão para redefinir senhas offline. Confira o nome.
offline-not-enrolled = Este computador não foi registrado para a redefinição offline. Primeiro, ele precisa se conectar à rede da empresa.
offline-other-computer = Este código de solicitação não vem deste computador. Confira o nome do computador.
offline-revoked = Um administrador revogou a redefinição offline para este computador.
offline-unknown-key = Este computador usa uma chave que este serviço não tem: a chave foi desativada, ou o serviço foi restaurado de um backup mais antigo. Primeiro, o computador precisa se conectar à rede da empresa.
offline-answered = Este código de solicitação já foi respondido. Reinicie o computador para obter um novo.
offline-restored = Este serviço acabou de ser restaurado de um backup e não responde a nenhum código de solicitação até { $until }. Depois disso, tente novamente com um novo código de solicitação.
offline-no-response = A nova senha foi definida, mas não foi possível criar um código de resposta para o computador. Defina a senha novamente para obter um.
offline-done-title = Digite este código de resposta no seu computador
offline-done = Sua nova senha foi definida. Seu computador pedirá este código de resposta e, depois, essa mesma nova senha.
offline-done-more = O código funciona uma única vez, para você, neste computador. Não reinicie o computador antes de digitar o código e não o revele a ninguém.
offline-callers-computer = Se o computador do solicitante estiver fora da rede
offline-callers-computer-hint = Digite o que a tela de logon dele mostra. Caso contrário, deixe estes campos em branco.
offline-response = Código de resposta para o computador
offline-read-aloud = Leia-o para o solicitante. O computador pedirá este código de resposta e, depois, a nova senha.
spelling-alphabet = Alfa Bravo Charlie Delta Echo Foxtrot Golf Hotel India Juliett Kilo Lima Mike November Oscar Papa Quebec Romeo Sierra Tango Uniform Victor Whiskey Xray Yankee Zulu

link-title = Primeira senha
link-lead = Boas-vindas! A seguir, você escolherá sua senha e configurará o que for necessário para o caso de esquecê-la. Isso leva cerca de cinco minutos.
link-not-whole = Este link não está completo. Abra-o novamente pela mensagem ou copie-o por inteiro.
link-not-yet = Este link funciona a partir de { $from }. Abra-o novamente nessa data.
objection-title = Não fui eu
objection-lead = Se você não fez nem pediu o que o e‑mail informa, bloqueie seu autoatendimento por 24 horas. Isso também suspende os métodos usados ou adicionados e alerta os administradores.
objection-paste = Cole o link do e‑mail
objection-confirm = Bloquear a redefinição da minha senha
objection-done = Seu autoatendimento está bloqueado. Fale agora com o suporte técnico: outra pessoa talvez ainda consiga entrar na sua conta. Administradores e operadores devem procurar um administrador.
objection-void = Este link expirou ou um alerta “Não fui eu” já foi enviado. Fale com o suporte técnico. Administradores e operadores devem procurar um administrador.
objection-locked = O autoatendimento está bloqueado devido a um alerta “Não fui eu”. O bloqueio termina em { $until }. Os métodos suspensos continuam assim depois disso, portanto fale com o suporte técnico. Administradores e operadores devem procurar um administrador.
objection-summary = Alerta de { $at } sobre o e‑mail de { $notice }. Outra pessoa pode saber a senha ou as respostas, e pode ser o solicitante.
objection-password = Outra pessoa talvez ainda consiga entrar com a senha atual.
objection-methods = Estes métodos estão suspensos, pois outra pessoa pode tê-los usado ou adicionado:
objection-remove-step = Remover os métodos que outra pessoa possa ter
objection-remove = Remover estes métodos
objection-passcode = Um código de acesso temporário aprovado ou atribuído antes do alerta ainda funciona. Peça sua revogação agora.
objection-approval = Uma solicitação de aprovação anterior ao alerta ainda é válida.
objection-bars = Durante este bloqueio, nenhum número verifica o solicitante. Um método suspenso nunca o verifica.
objection-resolved = Alerta enviado em { $at }. O alerta foi encerrado.
objection-removed = Os métodos foram removidos.
objection-outside-methods = Estes métodos estão suspensos até o alerta ser encerrado. Peça antes sua verificação ou substituição:
objection-clear-lead = Encerrar desbloqueia o autoatendimento e reativa todos os métodos suspensos. Remova antes os que outra pessoa possa ter.
objection-clear = Encerrar o alerta
objection-cleared = O alerta foi encerrado. O autoatendimento está desbloqueado e nenhum método está suspenso.
objection-none = Este usuário não tem alerta aberto.
objection-not-clearable = Não há alerta que o suporte técnico possa encerrar. Se houver um aberto, fale com um administrador.
objection-staff = Só um administrador pode remover os métodos desta conta ou encerrar o alerta dela.
objection-only-alerted = Seu alerta foi registrado. Ele não gera um novo bloqueio, pois este e‑mail se refere a uma recuperação aprovada após um alerta anterior. Fale agora com o suporte técnico. Administradores e operadores devem procurar um administrador.
method-suspended = Este método está suspenso devido a um alerta “Não fui eu”. Use outro ou fale com o suporte técnico; a equipe de administração ou suporte deve falar com um administrador.
credential-suspended = Suspenso. { $usage }
credential-void = Não funciona mais porque o endereço deste site mudou. { $usage }
verdict-suspended = Não pode redefinir: há métodos suspensos após o alerta “Não fui eu”.
did-object = Alerta “Não fui eu”
did-clear-objection = { $who } encerrou o alerta
link-void = Este link não funciona mais: ele já foi usado, expirou ou foi revogado. Se você ainda não escolheu uma senha, fale com o suporte técnico.
link-message = Escolha sua senha para { $organisation } a partir de { $from }: { $link }
link-send = Enviar o link
link-send-lead = Esta conta é nova. Com um link, o usuário escolhe uma senha e se cadastra. Quem receber o link fica com a conta, por isso use um endereço dos registros do RH.
link-to-email = Endereço de e‑mail pessoal
link-to-any = E‑mail ou número de telefone pessoal
link-from = Primeiro dia (em branco para hoje)
link-sent = O link está sendo enviado para { $to }. Ele funciona uma única vez, de { $from } até { $until }.
fact-link = Link para a primeira senha
link-valid = Enviado, válido de { $from } até { $until }
link-withdraw = Revogar o link
link-withdrawn = O link foi revogado.
link-not-an-email = Digite um endereço de e‑mail, como nome@example.com.
link-not-a-number = Digite um endereço de e‑mail ou um número de telefone, com o código do país, que o provedor tenha permissão para contatar.
link-not-a-date = Digite uma data no formato ano-mês-dia, como 2027-03-01.
link-no-mail-server = Nenhum servidor de e‑mail está configurado. Peça a um administrador que adicione um.
link-too-many = Esta conta recebeu links demais. Tente novamente após { $until }.
link-notice-task = Enviar um link para a primeira senha
link-too-late = A conta só é considerada nova até { $until }. Escolha um dia anterior.
link-not-in-policy = Nenhuma política com links para a primeira senha se aplica a este usuário. Um administrador pode ativá-los.
link-not-for-privileged = A equipe de administração e suporte, as contas de acesso e as contas protegidas pelo domínio não recebem link. Um administrador define a senha delas.
link-needs-active-directory = Os links para a primeira senha só funcionam com o Active Directory.
link-has-logged-on = Esta conta já fez logon, ou a conta de acesso não tem permissão para ler essa informação. Ela não recebe link; use um código de acesso temporário.
link-account-too-old = Esta conta é mais antiga do que a política permite para um link, ou a idade dela é desconhecida. Use um código de acesso temporário.
link-had-methods = Este usuário já teve um método, por isso não recebe link. Ele precisa de um código de acesso temporário.
link-has-methods = Este usuário já se cadastrou, por isso não recebe link. Ele mesmo pode redefinir a senha.
did-send-link = { $who } enviou um link para a primeira senha
did-use-link = { $who } usou o link para a primeira senha

contact-name = Contato registrado
contact-from = { $contact }, a partir de { $from }
contact-serves-later = A partir de { $at }, você também poderá se registrar daqui.
method-contact = Enviar um código ao meu contato pessoal registrado pela organização
contact-code-title = Digite o código que enviamos a você
contact-sent-to = Enviamos um código ao seu contato pessoal registrado pela organização:
contact-register-first = Cadastre um método antes de alterar sua senha daqui
contact-objection-title = Este contato está errado
contact-objection-lead = Se o contato pessoal da mensagem não é seu, ou se você não queria alterá-lo, suspenda-o. Ele não receberá códigos da sua conta e os administradores serão alertados. Nada mais é bloqueado.
contact-objection-confirm = Suspender o contato
contact-objection-done = O contato está suspenso. Informe o correto ao RH e peça a um administrador para encerrar seu alerta.
did-object-to-contact = O usuário contestou seu contato registrado
contact-message-changed = { $organisation } não usa mais este número para sua conta. Se for um erro, avise aqui: { $link }
contact-message-invitation = { $organisation } pede que você se cadastre para poder redefinir sua senha por conta própria: { $link }

vouch-title = Obter um código de acesso temporário para um colega
vouch-own-name = Para gestores e substitutos. Digite primeiro seu próprio nome de usuário.
vouch-lead = Com este código, seu colega pode definir uma nova senha, por isso não o entregue a mais ninguém. Ele receberá um e‑mail com o seu nome.
vouch-report = Quem precisa do código?
vouch-name = Nome completo ou nome de usuário do colega
vouch-confirm = Vi esta pessoa ou falei diretamente com ela, e ela pediu o código
vouch-get = Obter o código
vouch-choose = Escolha ou digite exatamente uma pessoa.
vouch-unconfirmed = Só obtenha um código para alguém que você viu ou com quem falou diretamente, e confirme isso aqui.
vouch-not-found = Você não pode obter um código para ninguém com este nome. Confira a grafia ou use o nome de usuário.
vouch-user-waits = Esta pessoa já tem um código ou link não usado, ou informou “Não fui eu”. Ela precisa usá-lo ou falar com o suporte técnico.
vouch-nobody = Não há ninguém para quem você possa obter um código. Só gestores e substitutos podem, desde que não sejam administradores nem operadores.
vouch-weak-method = Para obter um código para um colega, você precisa de um método forte e só pode usar métodos que tenha há sete dias.
vouch-disputed = Você não pode obter um código até o suporte técnico encerrar um alerta: um colega que recebeu um código seu informou “Não fui eu”.
vouch-helped = Você não pode obter um código por cerca de uma semana depois de receber ajuda para entrar na sua própria conta ou de informar “Não fui eu”.
vouch-limit = Você obteve três códigos em uma semana. Poderá obter o próximo a partir de { $at }.
vouch-code-for = Entregue este código somente a { $user }, pessoalmente ou por telefone. Ele vale uma vez, de { $from } até { $until }, em “Tenho um código de acesso temporário”.
vouch-code-ended = O código foi usado ou não vale mais.
vouched-needs-more = Fora da rede da sua organização, este código de acesso temporário exige mais uma comprovação. Se você não tiver nenhuma, use o código na rede da organização: ele continua válido.
done-vouched = { $voucher } confirmou sua identidade e obteve seu código de acesso temporário.
