password-reset-subject = A sua palavra-passe foi reposta
password-reset =
    Olá, { $user_name },

    A palavra-passe da sua conta { $account } foi reposta em { $time } através de «{ $task }».

    Se esta ação foi sua, não precisa de fazer nada. Se não foi, contacte imediatamente o suporte técnico: outra pessoa pode ter passado na sua verificação de identidade.

    { $organisation }
    { $site }

password-changed-subject = A sua palavra-passe foi alterada
password-changed =
    Olá, { $user_name },

    A palavra-passe da sua conta { $account } foi alterada em { $time }.

    Se esta ação foi sua, não precisa de fazer nada. Se não foi, contacte imediatamente o suporte técnico: outra pessoa conhece a sua palavra-passe.

    { $organisation }
    { $site }

account-unlocked-subject = A sua conta foi desbloqueada
account-unlocked =
    Olá, { $user_name },

    A sua conta { $account } foi desbloqueada em { $time }. A sua palavra-passe não foi alterada.

    Se esta ação não foi sua, contacte imediatamente o suporte técnico: outra pessoa pode ter passado na sua verificação de identidade.

    { $organisation }
    { $site }

registered-subject = O seu registo no self-service está concluído
registered =
    Olá, { $user_name },

    Em { $time }, foram registadas perguntas de segurança para a sua conta { $account }. Com as suas respostas, pode repor a palavra-passe e desbloquear a conta autonomamente.

    Se esta ação não foi sua, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

profile-changed-subject = As suas perguntas de segurança foram alteradas
profile-changed =
    Olá, { $user_name },

    As perguntas de segurança da sua conta { $account } foram alteradas em { $time }.

    Se esta ação foi sua, não precisa de fazer nada. Se não foi, contacte imediatamente o suporte técnico: outra pessoa pode conhecer as respostas, que permitem repor a sua palavra-passe.

    { $organisation }
    { $site }

task-done-subject = Concluído: { $task }
task-done =
    Olá, { $user_name },

    A tarefa «{ $task }» foi efetuada para a sua conta { $account } em { $time }.

    Se esta ação não foi sua, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

task-failed-subject = Não concluído: { $task }
task-failed =
    Olá, { $user_name },

    Em { $time }, não foi possível concluir a tarefa «{ $task }» para a sua conta { $account } ({ $reason }).

    Pode tentar novamente. Se voltar a falhar, contacte o suporte técnico e indique o código entre parênteses. Se esta ação não foi sua, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

lock-lifted-subject = O suporte técnico desbloqueou-lhe o self-service
lock-lifted =
    Olá, { $user_name },

    O self-service da sua conta { $account } tinha sido bloqueado. O suporte técnico desbloqueou-o em { $time }.

    Se não fez este pedido, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

helpdesk-reset-subject = O suporte técnico repôs a sua palavra-passe
helpdesk-reset =
    Olá, { $user_name },

    O suporte técnico definiu uma nova palavra-passe para a sua conta { $account } em { $time }. A palavra-passe antiga já não funciona.

    Se não fez este pedido, contacte imediatamente o suporte técnico: outra pessoa pode ter telefonado em seu nome.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = O suporte técnico desbloqueou a sua conta
helpdesk-unlocked =
    Olá, { $user_name },

    O suporte técnico desbloqueou a sua conta { $account } em { $time }. A sua palavra-passe não foi alterada.

    Se não fez este pedido, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

account-not-locked-subject = A sua conta não estava bloqueada
account-not-locked =
    Olá, { $user_name },

    O desbloqueio da sua conta { $account } foi pedido em { $time }, mas a conta não estava bloqueada. A sua palavra-passe não foi alterada.

    Se não fez este pedido, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

helpdesk-enabled-subject = O suporte técnico ativou a sua conta
helpdesk-enabled =
    Olá, { $user_name },

    O suporte técnico ativou a sua conta { $account } em { $time }. A sua palavra-passe não foi alterada.

    Se não fez este pedido, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

must-change-password-subject = Tem de alterar a sua palavra-passe
must-change-password =
    Olá, { $user_name },

    Em { $time }, o suporte técnico pediu-lhe que alterasse a palavra-passe da sua conta { $account }. Terá de escolher uma nova da próxima vez que iniciar sessão.

    Se não souber porquê, pergunte ao suporte técnico.

    { $organisation }
    { $site }

must-update-profile-subject = Escolha novas perguntas de segurança
must-update-profile =
    Olá, { $user_name },

    Em { $time }, o suporte técnico pediu-lhe que escolhesse novas perguntas de segurança para a sua conta { $account }. Terá de as escolher da próxima vez que utilizar este site.

    Se não souber porquê, pergunte ao suporte técnico.

    { $organisation }
    { $site }

passcode-delivery-subject = O seu código de acesso temporário
passcode-delivery =
    Olá, { $user_name },

    O suporte técnico atribuiu um código de acesso temporário à sua conta { $account } em { $time }. Pode utilizá-lo uma vez, para recuperar o acesso à conta.

    { $code }

    É válido de { $valid_from } até { $expires }. Não o dê a ninguém, nem mesmo ao suporte técnico.

    Se não fez este pedido, contacte imediatamente o suporte técnico: outra pessoa pode ter telefonado em seu nome.

    { $organisation }
    { $site }

passcode-assigned-subject = O suporte técnico atribuiu-lhe um código de acesso temporário
passcode-assigned =
    Olá, { $user_name },

    O suporte técnico atribuiu um código de acesso temporário à sua conta { $account } em { $time }. Pode utilizá-lo uma vez, para recuperar o acesso à conta.

    Se não fez este pedido, contacte imediatamente o suporte técnico: outra pessoa pode ter telefonado em seu nome.

    { $organisation }
    { $site }

staff-passcode-subject = Um administrador atribuiu-lhe um código de acesso temporário
staff-passcode =
    Olá, { $user_name },

    O código de acesso temporário de { $account } funciona uma vez, e só no início de sessão do pessoal, com a sua palavra-passe:

    { $site }/helpdesk/
    { $site }/admin/

    Se não fez este pedido, contacte imediatamente o suporte técnico: outra pessoa pode ter telefonado em seu nome.

    { $organisation }

one-time-code-subject = O seu código para { $task }
one-time-code =
    Olá, { $user_name },

    O seu código é { $code }.

    Escreva-o na página que o pediu. Pode ser utilizado uma vez, durante pouco tempo. Não o dê a ninguém: o suporte técnico nunca lho pedirá.

    Se não pediu nenhum código, outra pessoa tentou utilizar a sua conta { $account }. Informe o suporte técnico.

    { $organisation }
    { $site }

administrator-done-subject = Self-service: { $task }, concluído para { $account }
administrator-done =
    A tarefa «{ $task }» foi efetuada para { $user_name } ({ $account }) em { $time }.

    { $organisation }
    { $site }

objection-link = Não reconhece esta ação? Bloqueie o seu self-service com esta ligação. É válida uma vez, durante sete dias:

report-cleared-subject = O seu alerta foi encerrado
report-cleared =
    Olá, { $user_name },

    O alerta «Não fui eu» da sua conta { $account } foi encerrado em { $time }. O self-service está desbloqueado e todos os métodos suspensos que não foram removidos voltaram a funcionar.

    Se não fez este pedido, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Alerta «Não fui eu» durante uma recuperação ({ $account })
administrator-recovery-objection =
    Alerta «Não fui eu»
    { $user_name } ({ $account }), { $time }

    Nada foi bloqueado nem suspenso, porque o e-mail se refere a um código de acesso temporário aprovado após um alerta anterior. Ou outra pessoa lê a caixa de correio, ou o código foi para a pessoa errada. Pergunte ao utilizador.

    { $organisation }
    { $site }

administrator-objection-subject = Alerta «Não fui eu» ({ $account })
administrator-objection =
    Alerta «Não fui eu»
    { $user_name } ({ $account }), { $time }

    O self-service está bloqueado durante 24 horas e os métodos envolvidos estão suspensos. A palavra-passe continua válida. Verifique já a conta: consta do painel do site de Administração.

    { $organisation }
    { $site }

administrator-security-subject = Definições de segurança alteradas em { $organisation }
administrator-security =
    A alteração abaixo foi feita em { $time }. Se não a esperava, consulte já o registo de auditoria no site de Administração.

    { $site }

administrator-failed-subject = Self-service: { $task }, falhou para { $account }
administrator-failed =
    A tarefa «{ $task }» para { $user_name } ({ $account }) falhou em { $time }: { $reason }.

    Para mais detalhes, consulte o registo de auditoria no site de Administração.

    { $organisation }
    { $site }

test-subject = E-mail de teste de { $organisation }
test =
    Isto é um teste aos servidores de correio de { $organisation }. Foi enviado em { $time }.

    Os servidores estão a funcionar. Não precisa de fazer nada.

    { $site }

registration-invitation-subject = Configurar a recuperação da palavra-passe
registration-invitation =
    Olá, { $user_name },

    Com o self-service, pode definir autonomamente uma nova palavra-passe para a sua conta { $account }, quando se esquecer da atual, e desbloquear a conta, a qualquer hora e sem ter de telefonar. Registe-se agora. Demora poucos minutos:

    { $site }

    { $organisation }

registration-reminder-subject = Lembrete: configurar a recuperação da palavra-passe
registration-reminder =
    Olá, { $user_name },

    Ainda não configurou a forma de confirmar a sua identidade para a conta { $account }. Sem isso, não pode definir autonomamente uma nova palavra-passe quando se esquecer da atual. Registe-se agora. Demora poucos minutos:

    { $site }

    { $organisation }

registration-passcode-subject = Configurar a recuperação da palavra-passe
registration-passcode =
    Olá, { $user_name },

    Para registar a sua conta { $account }, precisa de um código de acesso temporário. Peça um código de acesso temporário ao suporte técnico; o pessoal de administração e suporte deve pedi-lo a um administrador. Depois, introduza o código aqui:

    { $site }

    { $organisation }

registration-incomplete-subject = Adicione outro método para repor a palavra-passe
registration-incomplete =
    Olá, { $user_name },

    A sua conta { $account } precisa de mais um método; sem ele, poderá não conseguir repor uma palavra-passe esquecida. A reposição a partir de casa pode exigir mais métodos do que no trabalho. Adicionar um demora poucos minutos:

    { $site }

    { $organisation }

registration-codes-void-subject = Os seus códigos de recuperação já não funcionam
registration-codes-void =
    Olá, { $user_name },

    Este serviço foi restaurado após uma falha e os códigos de recuperação da sua conta { $account } já não funcionam. Registe-se novamente com a sua palavra-passe, para a poder repor caso a esqueça:

    { $site }

    { $organisation }

registration-deadline = Registe-se até { $deadline }. Depois disso, precisará de um código de acesso temporário do suporte técnico.
registration-location = Só pode registar-se com a sua palavra-passe na rede da sua organização. Fora dela, precisa de um código de acesso temporário do suporte técnico.

update-invitation-subject = Atualize as suas perguntas de segurança
update-invitation =
    Olá, { $user_name },

    A sua organização alterou as regras das perguntas de segurança. As perguntas da sua conta { $account } já não as cumprem.

    Escolha novas perguntas para continuar a poder repor autonomamente uma palavra-passe esquecida. Abra este endereço e altere as suas perguntas:

    { $site }

    { $organisation }

update-reminder-subject = Lembrete: as suas perguntas de segurança estão desatualizadas
update-reminder =
    Olá, { $user_name },

    As perguntas de segurança da sua conta { $account } continuam a não cumprir as regras da sua organização.

    Escolha novas perguntas. Abra este endereço e altere-as:

    { $site }

    { $organisation }

password-expiry-subject = A sua palavra-passe expira em breve
password-expiry =
    Olá, { $user_name },

    A palavra-passe da sua conta { $account } expira em { $expires }. A partir daí, não poderá iniciar sessão com ela enquanto não a alterar.

    Altere-a antes dessa data, no seu computador ou aqui:

    { $site }

    { $organisation }

address-code-subject = O seu código para { $task }
address-code =
    Olá,

    O seu código é { $code }.

    Escreva-o na página que o pediu, para registar este endereço. Pode ser utilizado uma vez, durante pouco tempo. Não o dê a ninguém.

    Se não pediu nenhum código, alguém escreveu o seu endereço por engano. Não precisa de fazer nada.

    { $organisation }
    { $site }

private-address-changed-subject = O seu endereço de e-mail pessoal foi alterado
private-address-changed =
    Olá, { $user_name },

    O endereço de e-mail pessoal da sua conta { $account } foi registado, alterado ou removido em { $time }.

    Se esta ação foi sua, não precisa de fazer nada. Se não foi, contacte imediatamente o suporte técnico: quem tiver acesso ao e-mail desse endereço poderá conseguir repor a sua palavra-passe.

    { $organisation }
    { $site }

method-added-subject = Foi adicionado um método à sua conta
method-added =
    Olá, { $user_name },

    Em { $time }, foi adicionado um método de verificação à sua conta { $account }:

    { $method }

    Se esta ação foi sua, não precisa de fazer nada. Se não foi, contacte imediatamente o suporte técnico: quem o adicionou poderá conseguir repor a sua palavra-passe.

    { $organisation }
    { $site }

first-password-subject = Escolha a sua palavra-passe para { $organisation }
first-password =
    Olá, { $user_name },

    A sua conta em { $organisation } está pronta. O seu nome de utilizador é { $account }.

    Abra esta ligação para escolher a sua palavra-passe:

    { $link }

    Funciona uma única vez, de { $valid_from } até { $expires }. Não a reencaminhe: quem a tiver pode apoderar-se da sua conta.

    Se não estava à espera deste e-mail, elimine-o.

    { $organisation }

approval-request-subject = O suporte técnico pede a sua aprovação
approval-request =
    O suporte técnico precisa da sua aprovação para ajudar { $user_name } ({ $account }). Confirme aqui a sua identidade e decida até { $expires }:

    { $link }

    Aprove apenas se confirmou pessoalmente que esta pessoa pediu ajuda.

    { $organisation }

method-removed-subject = Foi removido um método da sua conta
method-removed =
    Olá, { $user_name },

    Em { $time }, foi removido um método de verificação da sua conta { $account }:

    { $method }

    Se efetuou ou pediu esta remoção, não precisa de fazer nada. Caso contrário, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

task-unknown-subject = Não sabemos o resultado: { $task }
task-unknown =
    Olá, { $user_name },

    Não sabemos se a tarefa «{ $task }» produziu efeito na conta { $account } em { $time }.

    Antes de tentar novamente, verifique se o pedido produziu efeito.

    Se esta ação não foi sua, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

administrator-unknown-subject = Não sabemos o resultado: { $task } ({ $account })
administrator-unknown =
    Não sabemos se a tarefa «{ $task }» produziu efeito na conta { $account } em { $time }.

    Para mais detalhes, consulte o registo de auditoria no site de Administração.

    { $organisation }
    { $site }

passcode-vouched-subject = Um colega obteve um código de acesso temporário para si
passcode-vouched =
    Olá, { $user_name },

    { $voucher } obteve um código de acesso temporário para a sua conta { $account } em { $time }. Quem o tiver pode definir uma nova palavra-passe.

    Se não fez este pedido, contacte imediatamente o suporte técnico.

    { $organisation }
    { $site }

contact-recorded-subject = O seu contacto pessoal foi registado
contact-recorded =
    Olá, { $user_name },

    A sua organização registou este contacto pessoal para a sua conta { $account }: { $contact }

    Substitui qualquer contacto anterior, por isso verifique se está bem escrito. Após sete dias, este pode receber códigos que ajudam a registar-se e a repor a palavra-passe a partir de casa. Um código destes nunca basta por si só. Se o contacto é seu, não precisa de fazer nada.

    { $organisation }

contact-removed-subject = O seu contacto pessoal foi removido
contact-removed =
    Olá, { $user_name },

    A sua organização removeu o contacto pessoal que tinha registado para a sua conta { $account }. Este já não recebe códigos. Pode ter sido substituído por outro contacto.

    { $organisation }

contact-objection-link = Está errado? Comunique-o com esta ligação e nenhum contacto registado receberá códigos para a sua conta. A ligação é válida durante sete dias:

administrator-contact-objection-subject = Um contacto registado foi comunicado como errado ({ $account })
administrator-contact-objection =
    Um contacto registado foi comunicado como errado
    { $user_name } ({ $account }), { $time }

    O contacto está suspenso e nada mais está bloqueado. Consulte o utilizador e os recursos humanos, verifique quem importou o contacto e depois encerre o alerta na página do utilizador no site de Administração.

    { $organisation }
    { $site }
