password-reset-subject = Se ha restablecido su contraseña
password-reset =
    Hola, { $user_name }:

    La contraseña de su cuenta { $account } se restableció el { $time } mediante «{ $task }».

    Si ha sido usted, no tiene que hacer nada. Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona haya superado la verificación de su identidad.

    { $organisation }
    { $site }

password-changed-subject = Se ha cambiado su contraseña
password-changed =
    Hola, { $user_name }:

    La contraseña de su cuenta { $account } se cambió el { $time }.

    Si ha sido usted, no tiene que hacer nada. Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico: otra persona conoce su contraseña.

    { $organisation }
    { $site }

account-unlocked-subject = Se ha desbloqueado su cuenta
account-unlocked =
    Hola, { $user_name }:

    Su cuenta { $account } se desbloqueó el { $time }. Su contraseña no ha cambiado.

    Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona haya superado la verificación de su identidad.

    { $organisation }
    { $site }

registered-subject = Se ha registrado en el autoservicio
registered =
    Hola, { $user_name }:

    El { $time } se registraron preguntas de seguridad para su cuenta { $account }. Con sus respuestas puede restablecer su contraseña y desbloquear su cuenta sin ayuda.

    Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

profile-changed-subject = Se han cambiado sus preguntas de seguridad
profile-changed =
    Hola, { $user_name }:

    Las preguntas de seguridad de su cuenta { $account } se cambiaron el { $time }.

    Si ha sido usted, no tiene que hacer nada. Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona conozca las respuestas, que permiten restablecer su contraseña.

    { $organisation }
    { $site }

task-done-subject = Tarea realizada: { $task }
task-done =
    Hola, { $user_name }:

    La tarea «{ $task }» se realizó para su cuenta { $account } el { $time }.

    Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

task-failed-subject = Tarea no realizada: { $task }
task-failed =
    Hola, { $user_name }:

    La tarea «{ $task }» no se pudo completar para su cuenta { $account } el { $time } ({ $reason }).

    Puede volver a intentarlo. Si falla de nuevo, consulte al soporte técnico e indique el código que aparece entre paréntesis. Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

lock-lifted-subject = El soporte técnico le ha desbloqueado el autoservicio
lock-lifted =
    Hola, { $user_name }:

    El autoservicio de su cuenta { $account } se había bloqueado. El soporte técnico lo desbloqueó el { $time }.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

helpdesk-reset-subject = El soporte técnico ha restablecido su contraseña
helpdesk-reset =
    Hola, { $user_name }:

    El soporte técnico estableció una nueva contraseña para su cuenta { $account } el { $time }. Su contraseña anterior ya no funciona.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona haya llamado en su nombre.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = El soporte técnico ha desbloqueado su cuenta
helpdesk-unlocked =
    Hola, { $user_name }:

    El soporte técnico desbloqueó su cuenta { $account } el { $time }. Su contraseña no ha cambiado.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

account-not-locked-subject = Su cuenta no estaba bloqueada
account-not-locked =
    Hola, { $user_name }:

    El { $time } se pidió el desbloqueo de su cuenta { $account }, pero no estaba bloqueada. Su contraseña no ha cambiado.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

helpdesk-enabled-subject = El soporte técnico ha habilitado su cuenta
helpdesk-enabled =
    Hola, { $user_name }:

    El soporte técnico habilitó su cuenta { $account } el { $time }. Su contraseña no ha cambiado.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

must-change-password-subject = Debe cambiar su contraseña
must-change-password =
    Hola, { $user_name }:

    El { $time }, el soporte técnico le pidió que cambiara la contraseña de su cuenta { $account }. Tendrá que elegir una nueva la próxima vez que inicie sesión.

    Si no sabe por qué, consulte al soporte técnico.

    { $organisation }
    { $site }

must-update-profile-subject = Elija nuevas preguntas de seguridad
must-update-profile =
    Hola, { $user_name }:

    El { $time }, el soporte técnico le pidió que eligiera nuevas preguntas de seguridad para su cuenta { $account }. Tendrá que elegirlas la próxima vez que use este sitio.

    Si no sabe por qué, consulte al soporte técnico.

    { $organisation }
    { $site }

passcode-delivery-subject = Su código de acceso temporal
passcode-delivery =
    Hola, { $user_name }:

    El soporte técnico asignó un código de acceso temporal a su cuenta { $account } el { $time }. Puede usarlo una sola vez para recuperar el acceso a su cuenta.

    { $code }

    Es válido desde el { $valid_from } hasta el { $expires }. No se lo dé a nadie, ni siquiera al soporte técnico.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona haya llamado en su nombre.

    { $organisation }
    { $site }

passcode-assigned-subject = El soporte técnico le ha asignado un código de acceso temporal
passcode-assigned =
    Hola, { $user_name }:

    El soporte técnico asignó un código de acceso temporal a su cuenta { $account } el { $time }. Puede usarlo una sola vez para recuperar el acceso a su cuenta.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona haya llamado en su nombre.

    { $organisation }
    { $site }

staff-passcode-subject = Un administrador le ha asignado un código de acceso temporal
staff-passcode =
    Hola, { $user_name }:

    El código de acceso temporal de { $account } sirve una vez, y solo en el inicio de sesión del personal, con su contraseña:

    { $site }/helpdesk/
    { $site }/admin/

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico: puede que otra persona haya llamado en su nombre.

    { $organisation }

one-time-code-subject = Su código para «{ $task }»
one-time-code =
    Hola, { $user_name }:

    Su código es { $code }.

    Escríbalo en la página que lo ha pedido. Se puede usar una sola vez y durante poco tiempo. No se lo dé a nadie: el soporte técnico nunca se lo pedirá.

    Si no ha solicitado ningún código, otra persona ha intentado usar su cuenta { $account }. Avise al soporte técnico.

    { $organisation }
    { $site }

administrator-done-subject = Autoservicio: tarea «{ $task }» realizada para { $account }
administrator-done =
    La tarea «{ $task }» se realizó para { $user_name } ({ $account }) el { $time }.

    { $organisation }
    { $site }

objection-link = ¿No ha sido usted? Bloquee su autoservicio con este vínculo. Sirve una vez, durante siete días:

report-cleared-subject = Su aviso se ha cerrado
report-cleared =
    Hola, { $user_name }:

    El aviso «No he sido yo» de su cuenta { $account } se cerró el { $time }. El autoservicio está desbloqueado y todos los métodos suspendidos que no se quitaron vuelven a funcionar.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = Aviso «No he sido yo» durante una recuperación ({ $account })
administrator-recovery-objection =
    Aviso «No he sido yo»
    { $user_name } ({ $account }), { $time }

    No se bloqueó ni suspendió nada, porque el correo corresponde a un código de acceso temporal aprobado tras un aviso anterior. O bien otra persona lee el buzón, o bien el código llegó a la persona equivocada. Pregunte al usuario.

    { $organisation }
    { $site }

administrator-objection-subject = Aviso «No he sido yo» ({ $account })
administrator-objection =
    Aviso «No he sido yo»
    { $user_name } ({ $account }), { $time }

    El autoservicio está bloqueado durante 24 horas y los métodos afectados están suspendidos. La contraseña sigue siendo válida. Revise ahora la cuenta: figura en el panel del sitio de administración.

    { $organisation }
    { $site }

administrator-security-subject = La configuración de seguridad de { $organisation } ha cambiado
administrator-security =
    El siguiente cambio se hizo el { $time }. Si no lo esperaba, revise ahora el registro de auditoría del sitio de administración.

    { $site }

administrator-failed-subject = Autoservicio: tarea «{ $task }» fallida para { $account }
administrator-failed =
    La tarea «{ $task }» falló para { $user_name } ({ $account }) el { $time }: { $reason }.

    Consulte los detalles en el registro de auditoría del sitio de administración.

    { $organisation }
    { $site }

test-subject = Correo de prueba de { $organisation }
test =
    Esta es una prueba de los servidores de correo de { $organisation }. Se envió el { $time }.

    Los servidores funcionan. No tiene que hacer nada.

    { $site }

registration-invitation-subject = Configurar la recuperación de contraseña
registration-invitation =
    Hola, { $user_name }:

    Con el autoservicio puede establecer sin ayuda una nueva contraseña para su cuenta { $account } si la ha olvidado, y desbloquear su cuenta, en cualquier momento y sin llamar a nadie. Regístrese ahora. Le llevará unos minutos:

    { $site }

    { $organisation }

registration-reminder-subject = Recordatorio: configurar la recuperación de contraseña
registration-reminder =
    Hola, { $user_name }:

    Aún no ha configurado cómo verificar su identidad para su cuenta { $account }. Sin ello, no podrá establecer sin ayuda una nueva contraseña si la olvida. Regístrese ahora. Le llevará unos minutos:

    { $site }

    { $organisation }

registration-passcode-subject = Configurar la recuperación de contraseña
registration-passcode =
    Hola, { $user_name }:

    Para registrar su cuenta { $account } necesita un código de acceso temporal. Pida un código de acceso temporal al soporte técnico; el personal de administración o de soporte debe pedirlo a un administrador. Después, escriba el código aquí:

    { $site }

    { $organisation }

registration-incomplete-subject = Agregue otro método para restablecer la contraseña
registration-incomplete =
    Hola, { $user_name }:

    Su cuenta { $account } necesita otro método; de lo contrario, quizá no pueda restablecer una contraseña olvidada. Restablecerla desde casa puede requerir más métodos que en el trabajo. Agregar uno le llevará unos minutos:

    { $site }

    { $organisation }

registration-codes-void-subject = Sus códigos de recuperación ya no funcionan
registration-codes-void =
    Hola, { $user_name }:

    Este servicio se restauró tras una interrupción y los códigos de recuperación de su cuenta { $account } ya no funcionan. Regístrese de nuevo con su contraseña para poder restablecerla si la olvida:

    { $site }

    { $organisation }

registration-deadline = Regístrese antes del { $deadline }. Después necesitará un código de acceso temporal del soporte técnico.
registration-location = Solo puede registrarse con su contraseña en la red de su organización. Fuera de ella necesita un código de acceso temporal del soporte técnico.

update-invitation-subject = Actualice sus preguntas de seguridad
update-invitation =
    Hola, { $user_name }:

    Su organización ha cambiado sus reglas sobre las preguntas de seguridad. Las preguntas de su cuenta { $account } ya no las cumplen.

    Elija otras nuevas para poder seguir restableciendo sin ayuda una contraseña olvidada. Abra esta dirección y cambie sus preguntas:

    { $site }

    { $organisation }

update-reminder-subject = Recordatorio: sus preguntas de seguridad están desactualizadas
update-reminder =
    Hola, { $user_name }:

    Las preguntas de seguridad de su cuenta { $account } siguen sin cumplir las reglas de su organización.

    Elija otras nuevas. Abra esta dirección y cambie sus preguntas:

    { $site }

    { $organisation }

password-expiry-subject = Su contraseña expirará pronto
password-expiry =
    Hola, { $user_name }:

    La contraseña de su cuenta { $account } expira el { $expires }. Después no podrá iniciar sesión con ella hasta que la haya cambiado.

    Cámbiela antes de esa fecha, en su equipo o aquí:

    { $site }

    { $organisation }

address-code-subject = Su código para «{ $task }»
address-code =
    Hola:

    Su código es { $code }.

    Escríbalo en la página que lo ha pedido para registrar esta dirección. Se puede usar una sola vez y durante poco tiempo. No se lo dé a nadie.

    Si no ha solicitado ningún código, alguien ha escrito su dirección por error. No tiene que hacer nada.

    { $organisation }
    { $site }

private-address-changed-subject = Se ha cambiado su dirección de correo personal
private-address-changed =
    Hola, { $user_name }:

    La dirección de correo personal de su cuenta { $account } se registró, se cambió o se quitó el { $time }.

    Si ha sido usted, no tiene que hacer nada. Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico: cualquiera que pueda leer el correo de esa dirección podría restablecer su contraseña.

    { $organisation }
    { $site }

method-added-subject = Se ha agregado un método a su cuenta
method-added =
    Hola, { $user_name }:

    Se agregó un método de verificación a su cuenta { $account } el { $time }:

    { $method }

    Si ha sido usted, no tiene que hacer nada. Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico: la persona que lo agregó podría restablecer su contraseña.

    { $organisation }
    { $site }

first-password-subject = Elija su contraseña para { $organisation }
first-password =
    Hola, { $user_name }:

    Su cuenta de { $organisation } está lista. Su nombre de usuario es { $account }.

    Abra este vínculo para elegir su contraseña:

    { $link }

    Sirve una sola vez, desde el { $valid_from } hasta el { $expires }. No lo reenvíe: quien lo tenga puede apoderarse de su cuenta.

    Si no esperaba este correo, elimínelo.

    { $organisation }

approval-request-subject = El soporte técnico solicita su aprobación
approval-request =
    El soporte técnico necesita su aprobación para ayudar a { $user_name } ({ $account }). Verifique aquí su identidad y decida antes del { $expires }:

    { $link }

    Apruebe solo si ha comprobado personalmente que esta persona pidió ayuda.

    { $organisation }

method-removed-subject = Se ha quitado un método de su cuenta
method-removed =
    Hola, { $user_name }:

    Se quitó un método de verificación de su cuenta { $account } el { $time }:

    { $method }

    Si lo ha hecho o solicitado usted, no tiene que hacer nada. Si no, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

task-unknown-subject = No conocemos el resultado: { $task }
task-unknown =
    Hola, { $user_name }:

    No sabemos si la tarea «{ $task }» se aplicó a la cuenta { $account } el { $time }.

    Compruebe si se ha aplicado antes de volver a intentarlo.

    Si no ha sido usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

administrator-unknown-subject = No conocemos el resultado: { $task } ({ $account })
administrator-unknown =
    No sabemos si la tarea «{ $task }» se aplicó a la cuenta { $account } el { $time }.

    Consulte los detalles en el registro de auditoría del sitio de administración.

    { $organisation }
    { $site }

passcode-vouched-subject = Un compañero obtuvo un código de acceso temporal para usted
passcode-vouched =
    Hola, { $user_name }:

    { $voucher } obtuvo un código de acceso temporal para su cuenta { $account } el { $time }. Quien lo tenga puede establecer una contraseña nueva.

    Si no lo ha solicitado usted, póngase en contacto de inmediato con el soporte técnico.

    { $organisation }
    { $site }

contact-recorded-subject = Se ha guardado su contacto personal
contact-recorded =
    Hola, { $user_name }:

    Su organización ha guardado este contacto personal para su cuenta { $account }: { $contact }

    Sustituye a cualquier contacto anterior, así que compruebe que está bien escrito. Pasados siete días, podrá recibir códigos que le ayudan a registrarse y a restablecer su contraseña desde casa. Un código así nunca basta por sí solo. Si el contacto es suyo, no tiene que hacer nada.

    { $organisation }

contact-removed-subject = Se ha quitado su contacto personal
contact-removed =
    Hola, { $user_name }:

    Su organización ha quitado el contacto personal que tenía guardado para su cuenta { $account }. Ese contacto ya no recibirá códigos. Es posible que otro contacto lo haya sustituido.

    { $organisation }

contact-objection-link = ¿Es un error? Avise con este vínculo y ningún contacto del expediente recibirá códigos para su cuenta. El vínculo sirve durante siete días:

administrator-contact-objection-subject = Aviso de contacto incorrecto en un expediente ({ $account })
administrator-contact-objection =
    Aviso de contacto incorrecto en un expediente
    { $user_name } ({ $account }), { $time }

    El contacto está suspendido y no se ha bloqueado nada más. Pregunte al usuario y a Recursos Humanos, compruebe quién importó el contacto y cierre después el aviso en la página del usuario del sitio de administración.

    { $organisation }
    { $site }
