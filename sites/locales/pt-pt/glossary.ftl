# Not: _senha, palavra-chave
password = palavra-passe
# Not: _redefini
reset = repor
change = alterar
unlock = desbloquear
account = conta
# Not: usuário
user-name = nome de utilizador
# Not: login
sign-in = iniciar sessão
# Not: _tela_
logon-screen = ecrã de início de sessão
domain = domínio
helpdesk = suporte técnico
# As in English
self-service = self-service
# Not: credencial, credenciais temporárias
passcode = código de acesso temporário
code = código
# Not: _email, correio eletrónico
email = e-mail
recovery-code = código de recuperação
# Not: passkey
passkey = chave de acesso
# Not: aplicativo
authenticator-app = aplicação de autenticação
security-question = pergunta de segurança
method = método
# Not: registr, cadastr
register = registar
policy = política
# Not: chamador, quem liga, quem ligou, quem telefona, quem está a ligar
caller = autor da chamada
# Not: provedor
identity-provider = fornecedor de identidade
# Not: desafio
challenge = código de pedido
response = código de resposta
