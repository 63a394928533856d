password = contraseña
# Not: resete
reset = restablecer
change = cambiar
unlock = desbloquear
account = cuenta
user-name = nombre de usuario
# Not: _login_
sign-in = iniciar sesión
logon-screen = pantalla de inicio de sesión
domain = dominio
# Not: mesa de ayuda
helpdesk = soporte técnico
self-service = autoservicio
# Not: pase temporal, pases temporales
passcode = código de acceso temporal
code = código
# Not: email, e-mail, e‑mail
email = correo
# Not: código de respaldo, códigos de respaldo
recovery-code = código de recuperación
# Not: passkey, llave de acceso, llaves de acceso
passkey = clave de paso
authenticator-app = aplicación de autenticación
# Not: pregunta secreta, preguntas secretas
security-question = pregunta de seguridad
method = método
register = registrar
# Not: política
policy = directiva
# Not: llamante, quien llama, quienes llaman
caller = interlocutor
identity-provider = proveedor de identidades
# Not: desafío, _reto_
challenge = código de solicitud
response = código de respuesta
