# Not: palavra-passe
password = senha
# Not: _reset
reset = redefinir
change = alterar
unlock = desbloquear
account = conta
# Not: utilizador
user-name = nome de usuário
# Not: _login_
sign-in = entrar
logon-screen = tela de logon
domain = domínio
# Not: help desk
helpdesk = suporte técnico
# Not: autosserviço
self-service = autoatendimento
# Not: passe temporário, passes temporários, _um passe_, _o passe_
passcode = código de acesso temporário
code = código
# Not: _email, correio eletrônico
email = e-mail
# Not: código de backup, códigos de backup
recovery-code = código de recuperação
# Not: passkey
passkey = chave de acesso
authenticator-app = aplicativo autenticador
# Not: pergunta secreta, perguntas secretas
security-question = pergunta de segurança
method = método
register = cadastrar
# Not: diretiva
policy = política
# Not: chamador, _quem liga_, quem está ligando
caller = solicitante
identity-provider = provedor de identidade
# Not: desafio
challenge = código de solicitação
response = código de resposta
