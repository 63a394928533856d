password-reset-subject = Sua senha foi redefinida
password-reset =
    Olá, { $user_name },

    A senha da sua conta { $account } foi redefinida em { $time } por meio de “{ $task }”.

    Se foi você, não é preciso fazer nada. Se não foi, entre em contato com o suporte técnico imediatamente: outra pessoa pode ter passado pela sua verificação de identidade.

    { $organisation }
    { $site }

password-changed-subject = Sua senha foi alterada
password-changed =
    Olá, { $user_name },

    A senha da sua conta { $account } foi alterada em { $time }.

    Se foi você, não é preciso fazer nada. Se não foi, entre em contato com o suporte técnico imediatamente: outra pessoa sabe sua senha.

    { $organisation }
    { $site }

account-unlocked-subject = Sua conta foi desbloqueada
account-unlocked =
    Olá, { $user_name },

    Sua conta { $account } foi desbloqueada em { $time }. Sua senha não foi alterada.

    Se não foi você, entre em contato com o suporte técnico imediatamente: outra pessoa pode ter passado pela sua verificação de identidade.

    { $organisation }
    { $site }

registered-subject = Seu cadastro no autoatendimento foi concluído
registered =
    Olá, { $user_name },

    Foram cadastradas perguntas de segurança para sua conta { $account } em { $time }. Com suas respostas, você pode redefinir sua senha e desbloquear sua conta sem precisar de ajuda.

    Se não foi você, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

profile-changed-subject = Suas perguntas de segurança foram alteradas
profile-changed =
    Olá, { $user_name },

    As perguntas de segurança da sua conta { $account } foram alteradas em { $time }.

    Se foi você, não é preciso fazer nada. Se não foi, entre em contato com o suporte técnico imediatamente: outra pessoa pode saber as respostas, que permitem redefinir sua senha.

    { $organisation }
    { $site }

task-done-subject = Concluído: { $task }
task-done =
    Olá, { $user_name },

    A tarefa “{ $task }” foi realizada para sua conta { $account } em { $time }.

    Se não foi você, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

task-failed-subject = Não concluído: { $task }
task-failed =
    Olá, { $user_name },

    Não foi possível concluir a tarefa “{ $task }” para sua conta { $account } em { $time } ({ $reason }).

    Você pode tentar novamente. Se falhar de novo, fale com o suporte técnico e informe o código entre parênteses. Se não foi você, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

lock-lifted-subject = O suporte técnico desbloqueou o autoatendimento para você
lock-lifted =
    Olá, { $user_name },

    O autoatendimento da sua conta { $account } havia sido bloqueado. O suporte técnico o desbloqueou em { $time }.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

helpdesk-reset-subject = O suporte técnico redefiniu sua senha
helpdesk-reset =
    Olá, { $user_name },

    O suporte técnico definiu uma nova senha para sua conta { $account } em { $time }. Sua senha antiga não funciona mais.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente: outra pessoa pode ter ligado em seu nome.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = O suporte técnico desbloqueou sua conta
helpdesk-unlocked =
    Olá, { $user_name },

    O suporte técnico desbloqueou sua conta { $account } em { $time }. Sua senha não foi alterada.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

account-not-locked-subject = Sua conta não estava bloqueada
account-not-locked =
    Olá, { $user_name },

    O desbloqueio da sua conta { $account } foi pedido em { $time }, mas ela não estava bloqueada. Sua senha não foi alterada.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

helpdesk-enabled-subject = O suporte técnico habilitou sua conta
helpdesk-enabled =
    Olá, { $user_name },

    O suporte técnico habilitou sua conta { $account } em { $time }. Sua senha não foi alterada.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

must-change-password-subject = Você precisa alterar sua senha
must-change-password =
    Olá, { $user_name },

    Em { $time }, o suporte técnico solicitou que você altere a senha da sua conta { $account }. Você terá de escolher uma nova no próximo logon.

    Se você não souber o motivo, pergunte ao suporte técnico.

    { $organisation }
    { $site }

must-update-profile-subject = Escolha novas perguntas de segurança
must-update-profile =
    Olá, { $user_name },

    Em { $time }, o suporte técnico solicitou que você escolha novas perguntas de segurança para sua conta { $account }. Você terá de escolhê-las na próxima vez que usar este site.

    Se você não souber o motivo, pergunte ao suporte técnico.

    { $organisation }
    { $site }

passcode-delivery-subject = Seu código de acesso temporário
passcode-delivery =
    Olá, { $user_name },

    O suporte técnico atribuiu um código de acesso temporário à sua conta { $account } em { $time }. Você pode usá-lo uma única vez, para recuperar o acesso à conta.

    { $code }

    Ele vale de { $valid_from } até { $expires }. Não o informe a ninguém, nem mesmo ao suporte técnico.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente: outra pessoa pode ter ligado em seu nome.

    { $organisation }
    { $site }

passcode-assigned-subject = O suporte técnico atribuiu um código de acesso temporário a você
passcode-assigned =
    Olá, { $user_name },

    O suporte técnico atribuiu um código de acesso temporário à sua conta { $account } em { $time }. Você pode usá-lo uma única vez, para recuperar o acesso à conta.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente: outra pessoa pode ter ligado em seu nome.

    { $organisation }
    { $site }

staff-passcode-subject = Um administrador atribuiu um código de acesso temporário a você
staff-passcode =
    Olá, { $user_name },

    O código de acesso temporário de { $account } funciona uma vez, e só na entrada da equipe, com sua senha:

    { $site }/helpdesk/
    { $site }/admin/

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente: outra pessoa pode ter ligado em seu nome.

    { $organisation }

one-time-code-subject = Seu código para { $task }
one-time-code =
    Olá, { $user_name },

    Seu código é { $code }.

    Digite-o na página que o solicitou. Ele pode ser usado uma única vez, por pouco tempo. Não o informe a ninguém: o suporte técnico nunca pedirá esse código.

    Se você não solicitou um código, outra pessoa tentou usar sua conta { $account }. Avise o suporte técnico.

    { $organisation }
    { $site }

administrator-done-subject = Autoatendimento: { $task }, concluído para { $account }
administrator-done =
    A tarefa “{ $task }” foi realizada para { $user_name } ({ $account }) em { $time }.

    { $organisation }
    { $site }

objection-link = Não foi você? Bloqueie seu autoatendimento com este link. Ele vale uma vez, por sete dias:

report-cleared-subject = Seu alerta foi encerrado
report-cleared =
    Olá, { $user_name },

    O alerta “Não fui eu” da sua conta { $account } foi encerrado em { $time }. O autoatendimento está desbloqueado e todos os métodos suspensos que não foram removidos voltaram a funcionar.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Alerta “Não fui eu” durante uma recuperação ({ $account })
administrator-recovery-objection =
    Alerta “Não fui eu”
    { $user_name } ({ $account }), { $time }

    Nada foi bloqueado nem suspenso, pois o e-mail se refere a um código de acesso temporário aprovado após um alerta anterior. Ou outra pessoa lê a caixa de entrada, ou o código foi para a pessoa errada. Pergunte ao usuário.

    { $organisation }
    { $site }

administrator-objection-subject = Alerta “Não fui eu” ({ $account })
administrator-objection =
    Alerta “Não fui eu”
    { $user_name } ({ $account }), { $time }

    O autoatendimento está bloqueado por 24 horas e os métodos envolvidos estão suspensos. A senha continua válida. Verifique a conta agora: ela aparece no painel do site de Administração.

    { $organisation }
    { $site }

administrator-security-subject = Configurações de segurança alteradas em { $organisation }
administrator-security =
    A alteração abaixo foi feita em { $time }. Se você não a esperava, verifique agora o log de auditoria do site de Administração.

    { $site }

administrator-failed-subject = Autoatendimento: { $task }, falhou para { $account }
administrator-failed =
    A tarefa “{ $task }” para { $user_name } ({ $account }) falhou em { $time }: { $reason }.

    Consulte os detalhes no log de auditoria do site de Administração.

    { $organisation }
    { $site }

test-subject = E-mail de teste de { $organisation }
test =
    Este é um teste dos servidores de e-mail de { $organisation }. Ele foi enviado em { $time }.

    Os servidores estão funcionando. Não é preciso fazer nada.

    { $site }

registration-invitation-subject = Configurar a recuperação de senha
registration-invitation =
    Olá, { $user_name },

    Com o autoatendimento, você pode definir uma nova senha para sua conta { $account } quando esquecer a atual e desbloquear a conta, a qualquer hora e sem precisar ligar para ninguém. Cadastre-se agora. Leva poucos minutos:

    { $site }

    { $organisation }

registration-reminder-subject = Lembrete: configurar a recuperação de senha
registration-reminder =
    Olá, { $user_name },

    Você ainda não configurou como confirmar sua identidade para a conta { $account }. Sem isso, você não poderá definir uma nova senha por conta própria quando esquecer a atual. Cadastre-se agora. Leva poucos minutos:

    { $site }

    { $organisation }

registration-passcode-subject = Configurar a recuperação de senha
registration-passcode =
    Olá, { $user_name },

    Para cadastrar sua conta { $account }, você precisa de um código de acesso temporário. Peça um código de acesso temporário ao suporte técnico; quem é da equipe de administração ou suporte deve pedir a um administrador. Depois, digite o código aqui:

    { $site }

    { $organisation }

registration-incomplete-subject = Adicione outro método para redefinir a senha
registration-incomplete =
    Olá, { $user_name },

    Sua conta { $account } precisa de mais um método; sem ele, talvez você não consiga redefinir uma senha esquecida. A redefinição de casa pode exigir mais métodos do que no trabalho. Adicionar um leva poucos minutos:

    { $site }

    { $organisation }

registration-codes-void-subject = Seus códigos de recuperação não funcionam mais
registration-codes-void =
    Olá, { $user_name },

    Este serviço foi restaurado após uma falha, e os códigos de recuperação da sua conta { $account } não funcionam mais. Cadastre-se novamente com sua senha, para poder redefini-la se a esquecer:

    { $site }

    { $organisation }

registration-deadline = Cadastre-se até { $deadline }. Depois disso, você precisará de um código de acesso temporário do suporte técnico.
registration-location = Você só pode se cadastrar com sua senha na rede da sua organização. Fora dela, você precisa de um código de acesso temporário do suporte técnico.

update-invitation-subject = Atualize suas perguntas de segurança
update-invitation =
    Olá, { $user_name },

    Sua organização alterou as regras das perguntas de segurança. As perguntas da sua conta { $account } não atendem mais a essas regras.

    Escolha novas perguntas para continuar podendo redefinir uma senha esquecida por conta própria. Abra este endereço e altere suas perguntas:

    { $site }

    { $organisation }

update-reminder-subject = Lembrete: suas perguntas de segurança estão desatualizadas
update-reminder =
    Olá, { $user_name },

    As perguntas de segurança da sua conta { $account } ainda não atendem às regras da sua organização.

    Escolha novas perguntas. Abra este endereço e altere-as:

    { $site }

    { $organisation }

password-expiry-subject = Sua senha expira em breve
password-expiry =
    Olá, { $user_name },

    A senha da sua conta { $account } expira em { $expires }. Depois disso, você não poderá fazer logon com ela até alterá-la.

    Altere-a antes dessa data, no seu computador ou aqui:

    { $site }

    { $organisation }

address-code-subject = Seu código para { $task }
address-code =
    Olá,

    Seu código é { $code }.

    Digite-o na página que o solicitou, para cadastrar este endereço. Ele pode ser usado uma única vez, por pouco tempo. Não o informe a ninguém.

    Se você não solicitou um código, alguém digitou seu endereço por engano. Não é preciso fazer nada.

    { $organisation }
    { $site }

private-address-changed-subject = Seu endereço de e-mail pessoal foi alterado
private-address-changed =
    Olá, { $user_name },

    O endereço de e-mail pessoal da sua conta { $account } foi cadastrado, alterado ou removido em { $time }.

    Se foi você, não é preciso fazer nada. Se não foi, entre em contato com o suporte técnico imediatamente: quem conseguir ler os e-mails desse endereço talvez consiga redefinir sua senha.

    { $organisation }
    { $site }

method-added-subject = Um método foi adicionado à sua conta
method-added =
    Olá, { $user_name },

    Um método de verificação foi adicionado à sua conta { $account } em { $time }:

    { $method }

    Se foi você, não é preciso fazer nada. Se não foi, entre em contato com o suporte técnico imediatamente: a pessoa que o adicionou talvez consiga redefinir sua senha.

    { $organisation }
    { $site }

first-password-subject = Escolha sua senha para { $organisation }
first-password =
    Olá, { $user_name },

    Sua conta em { $organisation } está pronta. Seu nome de usuário é { $account }.

    Abra este link para escolher sua senha:

    { $link }

    Ele funciona uma única vez, de { $valid_from } até { $expires }. Não o encaminhe: quem tiver o link pode assumir o controle da sua conta.

    Se você não esperava este e-mail, exclua-o.

    { $organisation }

approval-request-subject = O suporte técnico pede sua aprovação
approval-request =
    O suporte técnico precisa da sua aprovação para ajudar { $user_name } ({ $account }). Confirme sua identidade aqui e decida até { $expires }:

    { $link }

    Aprove somente se você confirmou por conta própria que esta pessoa pediu ajuda.

    { $organisation }

method-removed-subject = Um método foi removido da sua conta
method-removed =
    Olá, { $user_name },

    Um método de verificação foi removido da sua conta { $account } em { $time }:

    { $method }

    Se você fez ou solicitou isso, não é preciso fazer nada. Caso contrário, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

task-unknown-subject = Não sabemos o resultado: { $task }
task-unknown =
    Olá, { $user_name },

    Não sabemos se a tarefa “{ $task }” foi aplicada à conta { $account } em { $time }.

    Verifique se a solicitação foi aplicada antes de tentar novamente.

    Se não foi você, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

administrator-unknown-subject = Não sabemos o resultado: { $task } ({ $account })
administrator-unknown =
    Não sabemos se a tarefa “{ $task }” foi aplicada à conta { $account } em { $time }.

    Consulte os detalhes no log de auditoria do site de Administração.

    { $organisation }
    { $site }

passcode-vouched-subject = Um colega obteve um código de acesso temporário para você
passcode-vouched =
    Olá, { $user_name },

    { $voucher } obteve um código de acesso temporário para sua conta { $account } em { $time }. Quem o tiver pode definir uma nova senha.

    Se você não solicitou isso, entre em contato com o suporte técnico imediatamente.

    { $organisation }
    { $site }

contact-recorded-subject = Seu contato pessoal foi registrado
contact-recorded =
    Olá, { $user_name },

    Sua organização registrou este contato pessoal para sua conta { $account }: { $contact }

    Ele substitui qualquer contato anterior; por isso, confira a grafia. Após sete dias, ele poderá receber códigos que ajudam você a se cadastrar e a redefinir sua senha de casa. Um código desses nunca basta sozinho. Se o contato é seu, não é preciso fazer nada.

    { $organisation }

contact-removed-subject = Seu contato pessoal foi removido
contact-removed =
    Olá, { $user_name },

    Sua organização removeu o contato pessoal que havia registrado para sua conta { $account }. Ele não receberá mais códigos. Outro contato pode ter tomado o lugar dele.

    { $organisation }

contact-objection-link = Isso está errado? Avise por este link, e nenhum contato registrado receberá códigos da sua conta. O link vale por sete dias:

administrator-contact-objection-subject = Um contato registrado foi informado como errado ({ $account })
administrator-contact-objection =
    Um contato registrado foi informado como errado
    { $user_name } ({ $account }), { $time }

    O contato está suspenso e nada mais está bloqueado. Consulte o usuário e o RH, verifique quem importou o contato e depois encerre o alerta na página do usuário no site de Administração.

    { $organisation }
    { $site }
