language-name = Español
date-time = DD/MM/YYYY, hh:mm
date-months = ene feb mar abr may jun jul ago sept oct nov dic

skip = Saltar al contenido
language = Idioma
site-self-service = Autoservicio
site-helpdesk = Soporte técnico
signed-in-as = Sesión iniciada como { $name }
served-by = Página servida por { $node }
help = Ayuda
call-helpdesk = Soporte técnico: { $phone }
show = Mostrar
hide = Ocultar
copy = Copiar
copied = Copiado
download = Descargar
print = Imprimir
continue = Continuar
cancel = Cancelar
save = Guardar
to-start = Ir a la página de inicio
try-again = Reintentar
please-check = Hay un problema
code = Código
request = Solicitud

home-title = ¿Qué desea hacer?
home-lead = -
maintenance-notice = -
home-reset = He olvidado mi contraseña
home-change = Cambiar mi contraseña
home-methods = Configurar la recuperación de contraseña
home-others = Otras opciones
home-nothing = Aún no hay tareas disponibles. Primero, un administrador debe configurar este servicio.
your-user-name = Su nombre de usuario
your-user-name-hint = El nombre con el que inicia sesión o su dirección de correo.
same-name-hint = Si el mismo nombre de usuario existe en otro dominio, el suyo solo funciona con el dominio delante.
your-domain = Su dominio
search-instead = Buscarme por mi nombre
search-title = Busque su cuenta
search-lead = Escriba su nombre y apellidos, o su dirección de correo completa.
search-name = Su nombre o dirección de correo
search = Buscar
search-again = Buscar de nuevo
search-choose = ¿Cuál de estas personas es usted?
search-nobody = No hemos encontrado ningún usuario que coincida. Pruebe a escribirlo de otra forma o pida su nombre de usuario al soporte técnico.

steps = Pasos de esta tarea
part-who = Identidad
part-password = Contraseña
part-questions = Preguntas
part-passcode = Código de acceso
part-new-password = Nueva contraseña
part-unlock = Desbloqueo
part-enable = Habilitación
part-agreement = Condiciones
part-captcha = Comprobación
part-methods = Verificación
part-mail-code = Código
part-notifications = Notificaciones
part-private-address = Correo personal
part-custom = Detalles
details = Detalles
part-done = Listo

for-user = Para
not-you = ¿No es usted?
questions-title = Responda a sus preguntas de seguridad
answers-hint = Las respuestas no distinguen mayúsculas de minúsculas y los espacios de más se ignoran.
password-title = Escriba su contraseña
password-lead = La contraseña que usa actualmente para iniciar sesión.
profile-title = Elija sus preguntas de seguridad
profile-lead = Si alguna vez olvida su contraseña, estas respuestas demostrarán quién es. Elija respuestas que vaya a recordar y que otros no puedan averiguar.
choose-a-question = Elija una pregunta
please-choose = Elija una opción
own-question = Escriba su propia pregunta
your-answer = Su respuesta
answer-length = { $count ->
    [one] Use al menos { $count } carácter en cada respuesta.
   *[other] Use al menos { $count } caracteres en cada respuesta.
}
answer-is-kept = El soporte técnico puede ver esta respuesta para verificar su identidad cuando llame.
new-password-title = Elija una nueva contraseña
set-new-password = Establecer contraseña
unlock-title = Desbloquee su cuenta
unlock-lead = Vamos a desbloquear su cuenta. Su contraseña no cambiará.
unlock-my-account = Desbloquear mi cuenta
enable-title = Habilite su cuenta
enable-lead = Vamos a habilitar su cuenta. Su contraseña no cambiará.
enable-my-account = Habilitar mi cuenta
passcode = Código de acceso temporal
passcode-title = Escriba su código de acceso temporal
passcode-lead = Solo sirve una vez. No se distinguen mayúsculas de minúsculas; los espacios y los guiones se ignoran.
agreement-title = Lea y acepte
accept = He leído este texto y lo acepto
captcha-title = Una breve comprobación
captcha-lead = Esta comprobación bloquea los intentos automatizados. No usa imágenes ni sonidos, ni recurre a terceros.
captcha-works = Su navegador está realizando la comprobación. Tardará unos segundos.
captcha-done = Su navegador ha terminado la comprobación. Puede continuar.
captcha-sum = ¿Cuánto es { $one } más { $other }?
captcha-type = Escriba el número.
captcha-pause = { $count ->
    [one] Puede enviar la respuesta { $count } segundo después de abrirse esta página.
   *[other] Puede enviar la respuesta { $count } segundos después de abrirse esta página.
}
captcha-instead = Prefiero responder a una pregunta
methods-title = ¿Cómo quiere demostrar quién es?
methods-lead = Elija el método que le resulte más fácil. Los intentos fallidos de todos los métodos se suman.
methods = Métodos
method-questions = Responder a mis preguntas de seguridad
method-password = Escribir mi contraseña actual
method-mail-code = Recibir un código por correo
choose-another-way = Elegir otro método
stuck = Necesito ayuda
methods-have-none = No tengo ninguno de estos
stuck-no-method = Si nunca ha registrado un método o ha perdido los suyos, contacte con el soporte técnico. Los administradores y operadores deben dirigirse a un administrador.
stuck-helpdesk = El soporte técnico puede ayudarle a recuperar el acceso a su cuenta.
mail-code-title = Reciba un código por correo
mail-code-to = Enviaremos un código a
mail-at-hand = Asegúrese de que puede acceder ahora a su correo.
mail-code-sent-title = Escriba el código recibido por correo
mail-code-sent-to = Si tenemos su dirección de correo, hemos enviado un código a
code-to-private = la dirección de correo personal que registró
code-to-private-or-other = la dirección de correo personal que registró o, en su defecto, a la del trabajo
code-digits = { $count ->
    [one] Un código tiene { $count } dígito.
   *[other] Un código tiene { $count } dígitos.
}
code-life = { $count ->
    [one] El código es válido durante { $count } minuto, en este navegador.
   *[other] El código es válido durante { $count } minutos, en este navegador.
}
send-code = Enviar el código
send-another-code = Enviar otro código
private-title = Registre una dirección de correo personal
private-lead = Si olvida su contraseña, podremos enviar un código a esta dirección para verificar su identidad. Elija una dirección a la que pueda acceder sin esa contraseña.
private-address = Dirección de correo personal
private-present = Su dirección personal es
private-keep = Conservar esta dirección
private-without = Continuar sin dirección
private-remove = Quitarla
private-other = Usar otra dirección
private-sent-to = Hemos enviado un correo a
notifications-title = Elija sus notificaciones
notifications-lead = Las enviamos a su dirección de correo del trabajo.
notifications-when = Avisarme en estos casos
notifications-always = Siempre recibirá estas notificaciones, si su organización las envía:
notification-password = Se ha cambiado mi contraseña
notification-account = Se ha desbloqueado o habilitado mi cuenta
notification-questions = Se ha cambiado mi perfil o mi dirección de correo personal
notification-other = Se ha realizado otra tarea
notification-failure = Ha fallado una tarea
notification-helpdesk = El soporte técnico ha hecho algo por mí
notification-reminders = Debo registrarme o mi contraseña va a expirar pronto

label-user-name = Nombre de usuario
label-password = Contraseña
label-current-password = Contraseña actual
label-new-password = Nueva contraseña
label-new-password-again = Confirmación de la nueva contraseña
label-answer = Respuesta { $number }
label-question = Pregunta { $number }
label-sum = Respuesta

rule-min = { $count ->
    [one] Al menos { $count } carácter
   *[other] Al menos { $count } caracteres
}
rule-max = { $count ->
    [one] Como máximo { $count } carácter
   *[other] Como máximo { $count } caracteres
}
rule-kinds = Al menos { $count } de estos tipos: mayúsculas, minúsculas, números, símbolos
rule-names = No contiene su nombre ni su nombre de usuario
rule-names-of-user = No contiene el nombre ni el nombre de usuario de esta persona
rule-row = { $count ->
    [one] Ningún carácter dos veces seguidas
   *[other] Ningún carácter más de { $count } veces seguidas
}
rule-often = { $count ->
    [one] Ningún carácter más de { $count } vez
   *[other] Ningún carácter más de { $count } veces
}
rule-sequence = { $count ->
    [one] Como máximo { $count } letra o dígito en secuencia, como abc o 321
   *[other] Como máximo { $count } letras o dígitos en secuencia, como abc o 321
}
rule-palindrome = No se lee igual al revés
rule-ends = { $count ->
    [one] Como máximo { $count } carácter del principio repetido al revés al final
   *[other] Como máximo { $count } caracteres del principio repetidos al revés al final
}
rule-part = { $count ->
    [one] Ninguna parte de más de { $count } carácter que se lea igual al revés
   *[other] Ninguna parte de más de { $count } caracteres que se lea igual al revés
}
rule-words = No contiene ninguna palabra prohibida
rule-word = No es una palabra prohibida
rule-properties = Ningún dato de su cuenta, como su dirección de correo
rule-properties-of-user = Ningún dato de la cuenta de este usuario, como la dirección de correo
rule-breached = No aparece en ninguna filtración de datos conocida
rule-common = No es una contraseña común
rule-at-least = { $kind }: al menos { $count }
rule-at-most = { $kind }: como máximo { $count }
rule-none = { $kind }: no se permiten
kind-capitals = Mayúsculas
kind-small = Minúsculas
kind-letters = Letras
kind-digits = Números
kind-others = Símbolos
kind-spaces = Espacios
kind-non-ascii = Letras acentuadas y otros caracteres que no tiene un teclado inglés
kind-listed = Caracteres de entre { $list }
kind-different = Caracteres distintos
rule-keyboard = { $count ->
    [one] Como máximo { $count } tecla contigua de una fila, como asdf
   *[other] Como máximo { $count } teclas contiguas de una fila, como asdf
}
rule-similar = { $count ->
    [one] Como máximo { $count } carácter seguido de su contraseña actual
   *[other] Como máximo { $count } caracteres seguidos de su contraseña actual
}
rule-history = { $count ->
    [one] Distinta de la última contraseña
   *[other] Distinta de las últimas { $count } contraseñas
}
rule-age = { $count ->
    [one] La contraseña actual tiene al menos { $count } día de antigüedad
   *[other] La contraseña actual tiene al menos { $count } días de antigüedad
}
rule-more = Su cuenta puede tener otras reglas. Las comprobamos cuando envía el formulario.
password-rules = Reglas de contraseña
rule-interval = Tiempo mínimo entre cambios: { $span }
rule-same = Las dos entradas coinciden
strength = Seguridad
strength-is = { $score ->
    [0] Muy baja
    [1] Baja
    [2] Aceptable
    [3] Alta
   *[other] Muy alta
}

done-title-questions = Se han guardado sus preguntas de seguridad
done-title-password = Se ha cambiado su contraseña
done-title-unlock = Se ha desbloqueado su cuenta
done-title-not-locked = Su cuenta no estaba bloqueada
done-title-notifications = Se han guardado sus preferencias
done-title-custom = Listo
done-questions = A partir de ahora puede usarlas si olvida su contraseña o si se bloquea su cuenta.
done-password = Use la nueva contraseña a partir de ahora. Un teléfono u otro dispositivo con una contraseña anterior puede bloquear su cuenta. Actualícela en él.
done-unlock = Ya puede volver a iniciar sesión con su contraseña actual. Un teléfono u otro dispositivo con una contraseña anterior puede bloquear su cuenta. Actualícela en él.
done-not-locked = Intente iniciar sesión con su contraseña. Si no se acepta su contraseña, restablézcala desde la página de inicio.
done-password-unblocked = Este sitio había bloqueado su contraseña tras varios intentos erróneos y vuelve a aceptarla.
done-title-barred = Aún no puede iniciar sesión
done-title-unconfirmed = El resultado no está confirmado
unix-password-expired = Los equipos Unix pueden seguir considerando expirada la contraseña (shadowLastChange).
result-unconfirmed = El directorio aceptó la solicitud, pero no se pudo confirmar el resultado.
done-still-locked = Su cuenta sigue bloqueada. Póngase en contacto con el soporte técnico.
done-still-disabled = Su cuenta está deshabilitada. Póngase en contacto con el soporte técnico.
done-still-expired = Su cuenta ha expirado, aún no es válida o estuvo inactiva demasiado tiempo. Póngase en contacto con el soporte técnico.
reset-may-unlock = Restablecer la contraseña puede quitar el bloqueo.
done-must-change = Debe cambiar su contraseña la próxima vez que inicie sesión.
done-notifications = Recibirá los correos que ha elegido.
done-custom = Se ha hecho todo lo que ha solicitado.
systems-ahead = La nueva contraseña también se establecerá en:
systems-title = Otros sistemas
system-set = Se ha establecido la nueva contraseña.
system-accepted = El sistema ha aceptado la nueva contraseña. Inicie sesión allí para comprobarla.
system-refused = El sistema ha rechazado la nueva contraseña. Allí la contraseña no ha cambiado.
system-unreachable = La nueva contraseña no ha llegado al sistema. Allí la contraseña no ha cambiado.
system-unknown = El sistema no ha respondido. Allí funciona o bien la nueva contraseña o bien la anterior.
system-no-account = No se ha encontrado ninguna cuenta en el sistema.
system-not-allowed = La contraseña de esta cuenta no se puede establecer desde aquí. No ha cambiado.
system-temporary = En este sistema no se establecen contraseñas temporales. El usuario puede establecer una contraseña para todos los sistemas cambiando la suya en el sitio de autoservicio.
systems-task = Nueva contraseña en { $systems }
systems-retry = Para reintentarlo en los sistemas en los que ha fallado, escriba otra vez la nueva contraseña.
systems-other-password = Escriba la nueva contraseña que acaba de establecer.
close-to-logon = Cierre esta ventana para volver a la pantalla de inicio de sesión.
close-window = Si este equipo es compartido, cierre esta ventana.
unknown-outcome = El directorio de su organización no ha respondido a la solicitud. Puede que el cambio se haya aplicado o puede que no.
unknown-password = Intente primero iniciar sesión con la nueva contraseña. Si no se acepta, la anterior sigue siendo válida: vuelva a empezar esta tarea.
unknown-unlock = Intente iniciar sesión con su contraseña. Si su cuenta sigue bloqueada, vuelva a empezar esta tarea.
unknown-other = Espere dos minutos y vuelva a empezar esta tarea para asegurarse.

not-a-passcode = Esto no es un código de acceso temporal: estos códigos tienen entre { $least } y { $most } letras y dígitos.
attempts-left = { $count ->
    [one] { $wrong } Le queda { $count } intento.
   *[other] { $wrong } Le quedan { $count } intentos.
}
wrong-answers = No hemos podido verificar su identidad con estas respuestas. Compruebe también el nombre de usuario.
wrong-answer = Esta respuesta es incorrecta.
wrong-passcode = Este código de acceso temporal es incorrecto, ya se ha usado o ha expirado.
check-over = Esta comprobación ha expirado. Aquí tiene otra.
check-wrong = No es correcto. Aquí tiene otra pregunta.
check-not-done = Su navegador no ha terminado la comprobación y usted no ha escrito ninguna respuesta. Responda a la pregunta para continuar.
too-early = { $count ->
    [one] Ha sido más rápido de lo que escribe una persona. Vuelva a enviarlo dentro de { $count } segundo.
   *[other] Ha sido más rápido de lo que escribe una persona. Vuelva a enviarlo dentro de { $count } segundos.
}
wrong-code = Este código es incorrecto, ya se ha usado o ha expirado.
wrong-name-or-code = El nombre de usuario o el código son incorrectos, o el código ya se ha usado o ha expirado.
no-code-sent = Aún no se ha enviado ningún código. Solicite uno primero.
too-many-codes = Se acaba de enviar un código, o se han enviado varios en la última hora. Podrá solicitar otro dentro de { $span }.
international-domain = No se admiten caracteres internacionales después de la @. Use otra dirección.
not-an-address = Esto no es una dirección de correo. Use una como jane@example.com.
not-a-private-address = Este dominio pertenece a su organización, por lo que podría necesitar su contraseña para leer ese correo. Use otra dirección.
choose-method = Elija una de estas opciones.
own-field = { $label }: { $what }
own-length = { $most ->
    [one] Use entre { $least } y { $most } carácter.
   *[other] Use entre { $least } y { $most } caracteres.
}
accept-first = Acepte el texto anterior para continuar.
wrong-password = El nombre de usuario o la contraseña son incorrectos, o esta cuenta no puede iniciar sesión en este momento. Puede que esté bloqueada.
role-on-helpdesk = Su contraseña es correcta, pero no tiene ningún rol en este sitio. Sí tiene uno en el sitio de soporte técnico: inicie sesión allí, en /helpdesk/. Para obtener un rol aquí, pídaselo a un administrador.
role-on-admin = Su contraseña es correcta, pero no tiene ningún rol en este sitio. Sí tiene uno en el sitio de administración: inicie sesión allí, en /admin/. Para obtener un rol aquí, pídaselo a un administrador.
field-empty = Rellene este campo.
field-too-long = Este texto supera la longitud permitida (256 caracteres).
field-control = Este texto contiene un carácter que no se permite aquí.
name-invalid = Escriba su nombre de usuario, como jdoe, CORP\jdoe o jdoe@example.com.
search-invalid = Escriba al menos dos letras de su nombre, o su dirección de correo completa.
search-too-many = Coinciden demasiadas personas. Escriba una parte mayor de su nombre.
confirmation-differs = Las dos contraseñas nuevas no coinciden.
same-as-current = La nueva contraseña es igual que la actual.
domain-refuses-password = Su organización no acepta esta contraseña. Puede que sea demasiado corta o sencilla, que ya se haya usado o que el último cambio sea demasiado reciente. Elija otra.
password-maybe-used = Su organización no acepta esta contraseña. Puede que ya se haya usado. Elija otra.
directory-too-short = Su organización exige una contraseña más larga. Elija otra.
directory-too-long = Su organización exige una contraseña más corta. Elija otra.
directory-name-token = La contraseña contiene parte del nombre, del departamento o de la dirección de correo de la cuenta (caracteres seguidos: { $count }). Elija otra.
directory-too-simple = Su organización no acepta esta contraseña porque es demasiado sencilla o demasiado corta. Elija otra.
choose-question = Elija una pregunta de la lista.
question-unknown = Esta pregunta ya no está en la lista.
question-twice = Ha elegido esta pregunta dos veces.
question-length = Escriba una pregunta de entre { $min } y 300 caracteres.
answer-too-short = { $min ->
    [one] Use al menos { $min } carácter.
   *[other] Use al menos { $min } caracteres.
}
answer-twice = Ya ha dado esta respuesta a otra pregunta.
answer-in-question = La pregunta ya contiene esta respuesta.
question-unanswered = Debe responder a la pregunta «{ $question }».
optional-count = Elija { $wanted } de las preguntas opcionales.
own-count = { $wanted ->
    [one] Escriba { $wanted } pregunta propia.
   *[other] Escriba { $wanted } preguntas propias.
}
password-too-short = { $min ->
    [one] Use al menos { $min } carácter.
   *[other] Use al menos { $min } caracteres.
}
password-too-long = { $max ->
    [one] Use como máximo { $max } carácter.
   *[other] Use como máximo { $max } caracteres.
}
password-kinds = Combine al menos { $kinds } de estos tipos: mayúsculas, minúsculas, números, símbolos. Los espacios no cuentan.
password-holds-name = No use su nombre ni su nombre de usuario.
password-row = { $most ->
    [one] No use el mismo carácter dos veces seguidas.
   *[other] Use el mismo carácter como máximo { $most } veces seguidas.
}
password-often = { $most ->
    [one] Use cada carácter una sola vez.
   *[other] Use el mismo carácter como máximo { $most } veces.
}
password-sequence = { $most ->
    [one] Use como máximo { $most } letra o dígito en secuencia, como abc o 321.
   *[other] Use como máximo { $most } letras o dígitos en secuencia, como abc o 321.
}
password-palindrome = Elija una contraseña que no se lea igual al revés.
password-ends = { $most ->
    [one] Repita al final, al revés, como máximo { $most } carácter del principio.
   *[other] Repita al final, al revés, como máximo { $most } caracteres del principio.
}
password-part = { $most ->
    [one] Ninguna parte de más de { $most } carácter debe leerse igual al revés.
   *[other] Ninguna parte de más de { $most } caracteres debe leerse igual al revés.
}
password-word = Elija una contraseña sin palabras prohibidas.
password-properties = No incluya datos de su cuenta, como su dirección de correo.
password-breaks-rule = La contraseña no cumple esta regla: { $rule }
password-used-before = Esta contraseña ya se ha usado. Elija otra.
password-too-young = Ha cambiado su contraseña hace poco, por lo que aún no puede cambiarla. Si es posible que otra persona la conozca, consulte al soporte técnico.
password-too-young-until = Ha cambiado su contraseña hace poco. Podrá volver a cambiarla a partir del { $at }. Si es posible que otra persona la conozca, consulte al soporte técnico.
password-breached = Esta contraseña aparece en una filtración de datos, por lo que otros podrían probarla. Elija otra.
password-common = Esta contraseña es demasiado común, incluso con números o símbolos al final. Pruebe con varias palabras sin relación entre sí, con una mayúscula y un número. Las demás reglas siguen vigentes.

title-no-quorum = No disponible en este momento
title-unknown-outcome = No conocemos el resultado
title-locked = Bloqueo temporal
title-ticket-used = Ya se ha hecho
title-not-found = Página no encontrada
title-too-large = Demasiado grande
title-bad-input = No se entiende la solicitud
title-unauthenticated = Inicie sesión
title-forbidden = No permitido
title-csrf = Repita este paso
title-session-expired = Vuelva a empezar
title-stale-revision = Ha cambiado entretanto
title-other = Algo ha salido mal
node-holds-no-key = Este servidor aún no ha recibido las claves que necesita, por lo que no puede atenderle.
not-this-node = Este servidor no puede hacer este cambio. No se ha cambiado nada. Use uno de estos servidores: { $nodes }
name-the-domain = En este momento no se puede acceder a uno de los directorios de su organización. No se ha cambiado nada. Si su cuenta está en otro, escriba el dominio delante de su nombre, como CORP\jdoe.
source-is-full = El servicio ya está atendiendo demasiadas solicitudes de su dirección de red. Vuelva a intentarlo dentro de unos segundos.
task-not-offered = Esta tarea no se ofrece aquí.
task-changed = Un administrador ha cambiado la configuración de esta tarea mientras usted la usaba. Este paso no se ha realizado.
time-running-out = Por su seguridad, esta tarea finalizará en unos dos minutos.
time-extend = Necesito más tiempo
time-left = Minutos restantes para esta página: { $count }
task-ended = Esta tarea ha finalizado. Se ha cancelado, o se ha iniciado otra tarea en este navegador. Los pasos ya realizados siguen siendo válidos.
task-revoked = Esta tarea ha finalizado porque su contraseña, sus métodos o su cuenta han cambiado después de que empezara.
task-account-disabled = Su cuenta está deshabilitada, por lo que esta tarea no puede continuar. Póngase en contacto con el soporte técnico.
task-left-alone = Tras unos minutos de inactividad, esta tarea ha finalizado para proteger su cuenta. Los pasos ya realizados siguen siendo válidos.
task-replaced = Ha iniciado otra tarea en otra pestaña o ventana de este navegador, y solo puede haber una tarea en curso a la vez. Continúe allí. Los pasos ya realizados siguen siendo válidos.
task-still-open = Aún hay una tarea abierta en este navegador. Finalizará si inicia esta.
task-open-continue = Continuar la tarea abierta
step-not-done = Este paso no se ha podido realizar en este momento. Los pasos anteriores siguen siendo válidos.
step-not-done-after-password = Se ha cambiado su contraseña. Este paso no se ha podido realizar en este momento. Los pasos anteriores siguen siendo válidos.
profile-changed = Sus preguntas de seguridad se han cambiado en otro lugar al mismo tiempo, por lo que este cambio no se ha guardado.
questions-first = Sus preguntas de seguridad no son válidas en este momento, por lo que no puede registrar una dirección personal. Elija primero nuevas preguntas.
attempt-unsure = No hemos podido confirmar que su intento se haya registrado, por lo que no se ha comprobado. Puede que cuente como un intento.
task-standing-changed = Los grupos o las reglas de su cuenta han cambiado desde que empezó esta tarea. Vuelva a empezar la tarea.
passcode-only-at-sign-in = Su código de acceso temporal solo sirve en el inicio de sesión de administración y soporte técnico, después de su contraseña. Se acaba de usar y ya no es válido. Pida uno nuevo a un administrador.
passcode-not-for-staff = Su cuenta tiene derechos especiales, por lo que un código de acceso temporal del soporte técnico no le sirve. Pida uno a un administrador.
password-is-managed = Solo un administrador o el soporte técnico pueden establecer la contraseña de esta cuenta. No se ha cambiado nada.
smart-card-only = Esta cuenta requiere una tarjeta inteligente, por lo que aquí no se le puede establecer una contraseña.
ticket-unsure = No hemos podido confirmar que este paso se haya registrado, por lo que no se ha realizado. Espere dos minutos antes de volver a intentarlo.
happened-no-quorum = El servicio no puede confirmar cambios en este momento porque no se puede acceder a la mayoría de sus servidores.
happened-no-voter = No se puede acceder al servicio en este momento.
happened-busy = Hay demasiadas personas usando el servicio en este momento.
happened-unknown-outcome = Su solicitud se ha enviado, pero no ha llegado ninguna respuesta. No sabemos si se ha aplicado.
happened-locked = El autoservicio está bloqueado temporalmente para este usuario: ha habido demasiados intentos o lo ha bloqueado un administrador.
happened-too-many-requests = Han llegado demasiados intentos desde su dirección de red.
happened-ticket-used = Este paso ya se ha realizado, o hay otro cambio en curso para el mismo usuario. El paso no se ha repetido.
happened-not-found = Esta página no existe aquí.
happened-bad-input = No se puede interpretar la solicitud.
happened-too-large = Ha enviado más datos de los que acepta esta página.
happened-unauthenticated = No ha iniciado sesión.
happened-forbidden = No tiene permiso para hacer esto.
happened-csrf = Este formulario ha expirado, por lo que no se ha hecho nada. Puede que haya estado abierto demasiado tiempo o que su navegador bloquee las cookies.
happened-session-expired = Su sesión ha expirado o la tarea no se inició en este navegador.
happened-directory-unreachable = No se puede acceder al directorio de su organización en este momento.
happened-directory-read-only = El directorio de su organización no acepta cambios en este momento.
happened-directory-refused = El directorio de su organización ha rechazado la solicitud.
happened-foreign-value = Sus preguntas de seguridad no se pueden guardar porque otro programa usa el lugar que les corresponde en el directorio. No se ha cambiado nada.
happened-realm-full = El almacenamiento de este servicio está lleno, por lo que no se ha guardado nada.
happened-no-breach-list = En este momento no se pueden comprobar las contraseñas nuevas, por lo que no se puede establecer ninguna.
happened-internal = Algo ha fallado por nuestra parte.
happened-own-failed = Este paso, configurado por su propia organización, ha fallado.
remedy-no-quorum = Espere un momento y vuelva a intentarlo. Si el problema continúa o es urgente, llame al soporte técnico e indique el código que aparece abajo.
remedy-unknown-outcome = Compruebe si se ha aplicado antes de volver a intentarlo. En caso de duda, consulte al soporte técnico e indique el código y el número de solicitud que aparecen abajo.
remedy-ticket-used = Vuelva a empezar desde la primera página.
remedy-not-found = Vaya a la página de inicio y elija lo que desea hacer.
remedy-bad-input = Vuelva atrás, cargue de nuevo la página y rellene el formulario.
remedy-too-large = Vuelva atrás y envíe menos datos: un texto más corto o un archivo más pequeño.
remedy-csrf = Cargue de nuevo la página y repita el paso. Las cookies deben estar permitidas para este sitio.
remedy-directory-unreachable = Vuelva a intentarlo dentro de unos minutos. Si el problema continúa, indique al soporte técnico el código y el número de solicitud que aparecen abajo.
remedy-directory-refused = Consulte al soporte técnico e indique el código y el número de solicitud que aparecen abajo.
remedy-locked = Espere a que termine el bloqueo o consulte al soporte técnico.
remedy-too-many-requests = Espere unos minutos.
remedy-session-expired = Vuelva a empezar desde la primera página.
remedy-unauthenticated = Inicie sesión.
remedy-forbidden = Pida a un administrador el rol o el ámbito adecuado.
remedy-staff = Vuelva a intentarlo dentro de unos minutos. Si el problema continúa, indique a un administrador el código y el número de solicitud que aparecen abajo.
remedy-staff-permanent = Reintentarlo no servirá. Primero hay que cambiar la cuenta o su directiva de contraseñas.
remedy-staff-unknown = Compruebe si se ha aplicado antes de volver a intentarlo.
remedy-staff-locked = Espere a que termine el bloqueo.
remedy-staff-no-profile = El usuario debe registrarse primero. Si tiene un código de acceso temporal, puede registrarse con él.
lock-ends = El bloqueo termina dentro de { $span }, el { $at }.
method-locked = Este método está bloqueado aquí tras demasiados intentos incorrectos. Puede que otros métodos sigan funcionando, como una clave de paso o un código de recuperación. { $ends }
password-locked = La contraseña está bloqueada aquí tras demasiados intentos. Para resolverlo, desbloquee su cuenta o restablezca su contraseña. { $ends }
method-off = Este método está desactivado tras demasiados intentos incorrectos. Use otro método o un navegador en el que ya lo haya usado, o pida un código de acceso temporal.
span-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minutos
}
span-hours = { $count ->
    [one] { $count } hora
   *[other] { $count } horas
}
bad-method = Esta página no acepta este tipo de solicitud.
bad-not-a-form = La solicitud no es un formulario.
bad-broken-off = La solicitud se ha interrumpido.
bad-escape = El formulario tiene un formato incorrecto: un % sin dos dígitos.
bad-utf8 = El formulario contiene texto que no es UTF-8 válido.

caller-not-verified = Estas respuestas no verifican al interlocutor. Cuentan como si las hubiera escrito el usuario.
no-password-can-be-made = No se ha podido generar ninguna contraseña que cumpla las reglas de este usuario. Escriba una.
sign-in = Iniciar sesión
sign-in-lead = Use su cuenta del directorio. Los grupos a los que pertenece determinan si puede trabajar aquí.
sign-out = Cerrar sesión
find-user = Buscar un usuario
find-label = Nombre, correo, teléfono o departamento
find-hint = Escriba parte de un nombre. Un nombre de inicio de sesión o una dirección de correo completos abren directamente la ficha del usuario.
find-invalid = Escriba al menos dos letras o dígitos y como máximo 100 caracteres.
find-nobody = No coincide ningún usuario al que pueda ayudar.
find-count = Usuarios encontrados: { $count }
find-more = Coinciden más cuentas. Escriba más datos, como el nombre y los apellidos.
find-untold = Si el usuario no aparece, escriba más datos, como el nombre y los apellidos.
find-unfinished = El directorio ha tardado demasiado, por lo que pueden faltar usuarios. El principio de un nombre se encuentra más rápido.
find-unreachable = No se puede acceder a un dominio, por lo que faltan sus usuarios.
find-further = Buscar también dentro de nombres, departamentos y números
find-in-directory = Buscar también usuarios nuevos o con el nombre cambiado (más lento)
fact-name = Nombre
fact-department = Departamento
fact-mail = Dirección de correo
fact-phone = Teléfono
fact-mobile = Móvil
fact-employee-id = Número de empleado
fact-writable = el usuario puede cambiar este dato
fact-maybe-writable = es posible que el usuario pueda cambiar este dato
own-address = Vínculo a esta página
find = Buscar
not-served = Ningún usuario al que pueda ayudar tiene este nombre.
several = Hay más de un usuario con este nombre. Use DOMINIO\nombre o el nombre principal de usuario (UPN).
not-there = Este usuario no existe o usted no tiene permiso para ayudarle.
form-not-whole = El formulario está incompleto. Busque de nuevo al usuario.
new-password-made = La nueva contraseña
new-password-once = Solo se muestra esta vez. Léasela al usuario cuando tenga la certeza de quién es. Los guiones forman parte de ella.
passcode-made = El código de acceso temporal
passcode-usage = Se puede usar una sola vez en «Tengo un código de acceso temporal». Solo se muestra esta vez. Léaselo al usuario cuando tenga la certeza de quién es.
caller-verified-until = Ha verificado al interlocutor. La verificación es válida hasta el { $until }.
caller-verified = El interlocutor está verificado.
verify-title = Verificar al interlocutor
verify-cannot = La directiva «{ $policy }» exige que el soporte técnico verifique a los interlocutores, pero este usuario no ha registrado lo suficiente para ello. No puede ayudarle aquí hasta que lo haga.
verify-locked = Este usuario está bloqueado. Hasta que termine el bloqueo, no puede verificar con ningún método que un interlocutor sea este usuario.
verify-lead = Lea cada pregunta al interlocutor y escriba lo que responda. Una respuesta incorrecta cuenta como si la hubiera escrito el usuario. No se distinguen mayúsculas de minúsculas y los espacios de más se ignoran.
verify = Verificar
verify-see = Verá las preguntas con sus respuestas y las comparará con lo que diga el interlocutor. En el registro de auditoría consta que las ha visto. Esto cuenta como un intento hasta que se verifique al interlocutor.
show-answers = Mostrar las respuestas
verify-characters = Pida estos caracteres al interlocutor y escríbalos sin espacios. No cuente los espacios de la respuesta. Una respuesta incorrecta cuenta como si la hubiera escrito el usuario. No se distinguen mayúsculas de minúsculas.
verify-one-character = Carácter n.º { $number } de la respuesta a: { $question }
verify-these-characters = Caracteres { $numbers } y { $last } de la respuesta a: { $question }
verify-compare = Pregunte al interlocutor. No lea ninguna respuesta en voz alta ni le diga cuánto se ha acercado.
caller-knows = El interlocutor sabe las respuestas
caller-does-not = El interlocutor no las sabe
verify-nothing = No hay nada que verificar. Busque de nuevo al usuario.
verify-first = Verifique primero al interlocutor.
policy-forbids = La directiva de este usuario no permite al soporte técnico hacer esto.
protected-not-helped = Esta es una cuenta protegida, como la de un administrador del dominio, por lo que usted no puede hacer esto para ella aquí. Consulte a un administrador.
staff-not-helped = Este usuario pertenece a un grupo de administradores u operadores, por lo que usted no puede hacer esto por él aquí.
standing-unknown = Falta un grupo de administradores en el directorio, por lo que no se sabe quién tiene derechos especiales. Esto no es posible hasta que un administrador lo corrija.
workflows = Flujos de trabajo
workflow-open = Abrir
workflow-order = Estas acciones se ejecutan en este orden. El flujo de trabajo se detiene en la primera acción que falle:
workflow-run = Ejecutar todas las acciones
workflow-done = El flujo de trabajo se ha completado
workflow-stopped = El flujo de trabajo se ha detenido. Lo que ya se ha hecho sigue siendo válido.
workflow-nothing = No había nada que hacer.
workflow-not-begun = No iniciada.
workflow-first-unknown = La primera comprobación no ha dado respuesta, por lo que se desconoce su resultado. No se ha iniciado ninguna acción.
self-service = Autoservicio
fact-questions = Preguntas de seguridad
fact-lock = Bloqueo del autoservicio
fact-passcode = Código de acceso temporal
fact-policy = Directiva
fact-policy-group = Asignada por grupo
fact-policy-ou = Asignada por unidad organizativa
fact-logon-name = Nombre de inicio de sesión
fact-status = Estado
fact-object = Objeto
in-directory = En el directorio
locked-for = Bloqueado durante { $span }
lock-imposed = Un administrador ha bloqueado el autoservicio para este usuario, quizá tras un incidente de seguridad. Puede que otros conozcan las respuestas. Consulte a los administradores antes de desbloquearlo.
locked-until = hasta el { $at }
locked-since = desde el { $at }
locked-cause = Si el bloqueo se repite, es probable que un teléfono u otro dispositivo tenga una contraseña anterior.
not-locked = No bloqueado
locked-in-part = El autoservicio está parcialmente bloqueado tras intentos fallidos
fact-methods-off = Métodos desactivados
methods-off-remedy = Ha habido demasiados intentos incorrectos seguidos. Al usar un código de acceso temporal, el método vuelve a activarse.
off-email-code = Código por correo
off-radius = Token RADIUS
off-provider = Teléfono o notificación push
identity-provider = Proveedor de identidades
attempts-count = { $count ->
    [one] { $count } intento contabilizado
   *[other] { $count } intentos contabilizados
}
passcode-assigned = Asignado, válido hasta el { $until }
lift-lock = Desbloquear el autoservicio
no-lock = El autoservicio no estaba bloqueado para este usuario.
lock-lifted = El autoservicio está desbloqueado.
is-staff = Este usuario pertenece a un grupo de administradores u operadores, por lo que usted no puede hacer nada más por él aquí.
own-account = Esta es su propia cuenta. Acuda a otro operador o a un administrador.
verdict-can = El usuario puede restablecer su contraseña
verdict-can-with = El usuario puede restablecer con { $methods }
list-of = { $list }, { $next }
with-questions = preguntas de seguridad
with-email-code = un código por correo
with-app = una aplicación de autenticación
with-passkey = una clave de paso
with-recovery-code = un código de recuperación
verdict-no-policy = El usuario no puede restablecer: no se le aplica ninguna directiva
verdict-not-offered = El usuario no puede restablecer: la directiva no ofrece el restablecimiento
verdict-disabled = El usuario no puede restablecer: la cuenta está deshabilitada
verdict-expired = El usuario no puede restablecer: la cuenta ha expirado
verdict-password-managed = El usuario no puede restablecer: la cuenta tiene la opción «El usuario no puede cambiar la contraseña»
verdict-staff = El usuario no puede restablecer: el personal de administración o de soporte y las cuentas protegidas no pueden usar una directiva que tiene sus propios administradores
verdict-no-notification = El usuario no puede restablecer: la directiva exige un correo sobre el restablecimiento y no se puede enviar ninguno
verdict-locked = El usuario no puede restablecer: el autoservicio está bloqueado
verdict-not-registered = Sin registrar en el autoservicio
verdict-inside-only = { $verdict } (solo en la red de la organización)
verdict-registration-ended = El usuario no puede restablecer: el plazo de registro ha terminado y necesita un código de acceso temporal
verdict-not-delegated = El usuario no puede restablecer: este servicio no tiene permiso sobre la cuenta. Un administrador debe revisar la delegación y la herencia
invitation-sent = Invitación enviada el { $date }
invitation-held = La invitación está retenida
invitation-unreachable = No se pudo enviar la invitación
invitation-none = Sin invitación
invitation-deadline = { $invitation }. Plazo de registro: { $date }
verdict-needs-passcode = El usuario no puede restablecer: se quitaron sus métodos o ya no funcionan
verdict-unreadable = El usuario no puede restablecer: no se puede leer el perfil del directorio
verdict-methods-blocked = El usuario no puede restablecer en un navegador nuevo: hay métodos bloqueados o desactivados tras intentos fallidos
verdict-others-blocked = { $verdict }. Otros métodos no están disponibles tras intentos fallidos
verdict-missing = { $verdict }. Necesita { $count } más de estos: { $methods }
verdict-missing-outside = { $verdict }. Desde fuera necesita { $count } más de estos: { $methods }
verdict-combined-outside = { $verdict }. Desde fuera, cada uno de estos necesita además otro método: { $methods }
verdict-too-few = El usuario no puede restablecer: los métodos registrados no bastan para esta directiva
verdict-work-mailbox = Solo puede restablecer con un código enviado al buzón del trabajo, que puede ser inaccesible sin la contraseña
passcode-fits = Con un código de acceso temporal, el usuario puede registrar métodos y establecer una contraseña nueva sin conocer la anterior.
fact-password-set = Último cambio de contraseña
fact-password-expired = La contraseña expiró
fact-password-expires = La contraseña expira
password-never-expires = Nunca
tasks-not-allowed = No disponible para este usuario
only-in-workflow = Use uno de los flujos de trabajo siguientes.
enforce-update-ask = El usuario tendrá que elegir nuevas preguntas en su próximo restablecimiento. Esto no se puede deshacer.
enforce-update-yes = Sí, exigirlas
lost-method-ask = Esto no se puede deshacer.
lost-method-ends-passcode = Tras quitarlo: El código de acceso temporal del usuario ya no funciona.
lost-method-yes = Sí, quitarlo
passcode-characters = Longitud del código de acceso temporal
passcode-hours = Validez (horas)
assign-passcode = Asignar un código de acceso temporal
withdraw-passcode = Retirar el código de acceso temporal
passcode-sent = El código de acceso temporal se está enviando a { $to }. Es válido desde el { $from } hasta el { $until }.
passcode-delayed = Asignado, válido desde el { $from } hasta el { $until }
passcode-starts = Este código de acceso temporal es válido a partir del { $from }.
passcode-not-yet = Este código de acceso temporal es válido a partir del { $from }. Vuelva a escribirlo entonces.
passcode-no-address = La directiva envía los códigos de acceso temporales por correo, pero este usuario no tiene ninguna dirección que no pueda cambiarse solo con su contraseña. Pida un código de acceso temporal a un administrador.
passcode-withdrawn = Se ha retirado el código de acceso temporal.
passcode-none = El usuario no tiene ningún código de acceso temporal sin usar. El historial muestra si se usó.
passcode-ended-too = { $done } El código de acceso temporal del usuario ya no funciona.
no-passcode-task = Ningún flujo de trabajo de la directiva de este usuario acepta un código de acceso temporal.
number-between = { $field }: use un número entre { $least } y { $most }.
enforce-update = Exigir nuevas preguntas de seguridad
update-enforced = El usuario deberá elegir nuevas preguntas de seguridad cuando restablezca una contraseña olvidada.
account = Cuenta
account-fine = La cuenta está activa
account-locked = Bloqueada por el dominio
account-disabled = Deshabilitada
account-expired = Expirada o aún no válida
account-must-change = Debe cambiarse la contraseña
account-smart-card = Se requiere tarjeta inteligente
unlock-account = Desbloquear la cuenta
account-unlocked = La cuenta está desbloqueada.
account-was-not-locked = La cuenta no estaba bloqueada. Si el usuario no puede iniciar sesión, la causa es otra, como una contraseña olvidada.
account-limit-computers = Esta cuenta solo funciona en determinados equipos.
account-limit-hours = Esta cuenta solo funciona a determinadas horas.
account-limit-kerberos = Esta cuenta pertenece al grupo Protected Users, por lo que este sitio no puede comprobar su contraseña.
enable-account = Habilitar la cuenta
disabled-by-filter = Un atributo del directorio deshabilita esta cuenta. Solo se puede habilitar allí.
account-enabled = La cuenta está habilitada.
force-change = Forzar el cambio de contraseña en el siguiente inicio de sesión
change-forced = El usuario debe cambiar la contraseña en el siguiente inicio de sesión.
account-still-barred = El usuario sigue sin poder iniciar sesión: { $reasons }.
change-not-enforced = El directorio no exige cambiar esta contraseña. La directiva de contraseñas del directorio o la configuración de la cuenta lo impiden.
change-not-marked = El directorio no exige cambiar esta contraseña. Pida al usuario que la cambie.
change-never-demanded = El dominio nunca pide cambiar esta contraseña: nunca expira, o la cuenta requiere una tarjeta inteligente. No se ha cambiado nada.
change-not-possible = Esta cuenta tiene la opción «El usuario no puede cambiar la contraseña», por lo que un cambio forzado dejaría al usuario sin acceso. No se ha cambiado nada.
not-registered = No registrado
not-registered-foreign = No registrado: el atributo del perfil contiene otros datos
not-registered-rewritten = No registrado: el perfil guardado se reemplazó fuera de este servicio
registered = Registrado
registered-outdated = Registrado; debe elegir nuevas preguntas en el próximo restablecimiento de contraseña
registered-not-enough = Registrado, pero ya no cumple la directiva
registered-too-few = El usuario no puede restablecer: no ha registrado los métodos que exige el restablecimiento
user-not-registered = Este usuario no está registrado.
reset-title = Restablecer la contraseña
reset-made = Generar una contraseña y mostrarla una sola vez
reset-typed = Usar esta contraseña
reset-typed-and-generated = Ha escrito una contraseña, pero ha elegido generar una. No se ha cambiado nada. Escríbala de nuevo, o elija generar una y deje el campo vacío.
reset-must-change = El usuario debe cambiarla en el siguiente inicio de sesión.
reset-may-change = El usuario debe cambiarla en el siguiente inicio de sesión
set-the-new-password = Establecer la contraseña
reset-done = Se ha establecido la nueva contraseña.
reset-done-must-change = Se ha establecido la nueva contraseña. El usuario debe cambiarla en el siguiente inicio de sesión.
reset-change-inside-only = En el sitio de autoservicio, el usuario solo puede cambiarla desde la red de la organización.
reset-done-cannot-change = Se ha establecido la nueva contraseña. El usuario la conservará, porque esta cuenta tiene la opción «El usuario no puede cambiar la contraseña».
reset-too-many-guesses = En la última hora se han rechazado demasiadas contraseñas escritas para este usuario. Use una contraseña generada.
reset-needs-enabling = Hay que habilitar la cuenta antes de darle una contraseña nueva.
reset-unknown = El dominio no ha respondido: puede que esta contraseña se haya establecido o puede que no. Pruébela o establezca otra.
events = Últimos eventos
events-none = Ninguno.
events-earlier = Mostrar eventos anteriores
events-table = Tabla
event-who = Autor
event-when = Fecha
event-what = Evento
own-actions = Mis acciones de las últimas 24 horas
codes-go-to = Los códigos de restablecimiento se envían ahora a
codes-no-address = Ninguna dirección de correo
codes-private-or = La dirección de correo personal, si existe; si no, { $address }
events-cut = Ahora no se pueden leer los eventos anteriores. Vuelva a cargar la página más tarde.

who-user = El usuario
who-operator = Un operador
who-administrator = Un administrador
who-program = Un programa
who-service = El servicio
who-visitor = Un visitante
did-reset = { $who } estableció una nueva contraseña
did-change = { $who } cambió la contraseña
did-set-in-system = { $who } estableció la nueva contraseña en un sistema conectado
did-find-no-account = El usuario no tiene cuenta en un sistema conectado
did-force-change = { $who } exigió un cambio de contraseña en el siguiente inicio de sesión
did-unlock = { $who } desbloqueó la cuenta
did-find-no-lock = { $who } pidió un desbloqueo, pero la cuenta no estaba bloqueada
did-enable = { $who } habilitó la cuenta
did-save-questions = { $who } guardó preguntas de seguridad
did-unregister = { $who } quitó las preguntas de seguridad
did-enforce-update = { $who } exigió nuevas preguntas de seguridad
did-change-address = { $who } cambió la dirección de correo personal
did-run-workflow = { $who } ejecutó un flujo de trabajo
to-reset = establecer una nueva contraseña
to-change = cambiar la contraseña
to-set-in-system = establecer la nueva contraseña en un sistema conectado
to-force-change = exigir un cambio de contraseña
to-unlock = desbloquear la cuenta
to-enable = habilitar la cuenta
to-save-questions = guardar preguntas de seguridad
to-unregister = quitar las preguntas de seguridad
to-enforce-update = exigir nuevas preguntas de seguridad
to-change-address = cambiar la dirección de correo personal
to-run-workflow = ejecutar un flujo de trabajo
did-begin = { $who } empezó a { $task }
did-fail = { $who } intentó { $task }, pero la operación falló
did-perhaps = { $who } intentó { $task }; se desconoce el resultado
attempt-right = { $who } dio una respuesta, una contraseña o un código correctos
attempt-right-at-desk = { $who } recibió del interlocutor una respuesta o un código correctos
attempt-wrong = Respuesta, contraseña o código incorrectos
attempt-wrong-used = { $used ->
    [one] { $what }: { $used } intento usado de { $all }
   *[other] { $what }: { $used } intentos usados de { $all }
}
attempt-wrong-left = { $count ->
    [one] { $what }: queda { $count } intento
   *[other] { $what }: quedan { $count } intentos
}
attempt-locks = Bloqueo tras demasiados intentos
attempt-counted = Se contabilizó un intento
attempt-at-desk = { $what } ({ $who } atendió la llamada)
cause-wrong = respuesta incorrecta
cause-invalid = código incorrecto, usado o caducado
cause-refused = no se aceptó
cause-directory = fallo del directorio
cause-unregistered = sin registrar
cause-suspended = método suspendido
cause-managed = el usuario no puede cambiar la contraseña
cause-too-few = métodos insuficientes
cause-outside = fuera de la red de la empresa
cause-registration = registro solo con contraseña
did-lock = { $who } bloqueó el autoservicio
did-lift-lock = { $who } desbloqueó el autoservicio
did-assign-passcode = { $who } asignó un código de acceso temporal
did-use-passcode = { $who } usó el código de acceso temporal
did-withdraw-passcode = { $who } retiró el código de acceso temporal
did-type-earlier-password = { $who } escribió como nueva contraseña la actual o una anterior
did-ask-for-code = { $who } solicitó un código por correo
did-use-code = { $who } usó el código recibido por correo
did-verify = { $who } verificó al interlocutor
did-verify-another-way = { $who } verificó al interlocutor de otra forma
did-see-answers = { $who } vio respuestas a preguntas de seguridad
did-refuse-profile = Se rechazaron las preguntas de seguridad: se habían reemplazado fuera de este servicio
did-choose-notifications = { $who } eligió notificaciones
did-add-method = { $who } registró un método
did-remove-method = { $who } quitó un método
did-use-method = Identidad verificada
did-get-response = { $who } obtuvo un código de respuesta para un restablecimiento sin conexión
did-get-no-response = { $who } pidió un código de respuesta para un restablecimiento sin conexión y se le denegó
did-send-mail = Se envió un correo
did-not-send-mail = No se pudo enviar un correo
did-queue-mail = Se puso un correo en cola
did-sign-in = { $who } inició sesión
did-search = { $who } buscó usuarios
did-dry-run = { $who } probó un flujo de trabajo sin cambiar nada
did-ask-service = Se llamó a un servicio externo
did-miss-service = Un servicio externo no devolvió ninguna respuesta utilizable
did-with-detail = { $what } ({ $detail })

usual-forgot = He olvidado mi contraseña
usual-forgot-about = Responda a sus preguntas de seguridad y elija una nueva contraseña.
usual-forgot-by-methods = Verifique su identidad y elija una nueva contraseña.
usual-unlock = Desbloquear mi cuenta
usual-unlock-about = Responda a sus preguntas de seguridad y desbloquee su cuenta. Su contraseña sigue siendo la misma.
usual-unlock-by-methods = Verifique su identidad y desbloquee su cuenta. Su contraseña no cambiará.
usual-change = Cambiar mi contraseña
usual-change-about = Cambie una contraseña que aún recuerda.
usual-register = Configurar la recuperación de contraseña
usual-register-about = Elija preguntas de seguridad para poder recuperar el acceso sin ayuda más adelante.
usual-register-by-methods = Configure cómo verificar su identidad para poder recuperar el acceso sin ayuda más adelante.
usual-profile = Administrar mi perfil
usual-profile-about = Cambie sus preguntas de seguridad y sus respuestas.
usual-profile-by-methods = Cambie la forma de verificar su identidad.
usual-passcode = Tengo un código de acceso temporal
usual-passcode-about = Use el código de acceso temporal que le dio el soporte técnico y elija nuevas preguntas de seguridad.
usual-passcode-by-methods = Use el código de acceso temporal para recuperar el acceso a su cuenta.
usual-notifications = Mis notificaciones
usual-notifications-about = Elija de qué se le avisa por correo.
usual-question-school = ¿Cómo se llamaba su primer colegio?
usual-question-town = ¿En qué ciudad se conocieron sus padres?
usual-question-pet = ¿Cómo se llamaba su primera mascota?
usual-question-film = ¿Cuál fue la primera película que vio en el cine?
usual-question-cousin = ¿Cuál es el segundo nombre del mayor de sus primos o primas?
usual-question-toy = ¿Cuál era su juguete favorito en la infancia?
usual-question-street = ¿En qué calle vivía cuando tenía diez años?

part-register-methods = Métodos
method-app = Escribir un código de mi aplicación de autenticación
method-passkey = Usar mi clave de paso
method-recovery-code = Escribir uno de mis códigos de recuperación
method-gone = Este método ya no se ofrece.
methods-needed = { $count ->
    [one] Necesita { $count } método.
   *[other] Necesita { $count } métodos distintos, uno tras otro.
}
methods-needed-or-passkey = { $count ->
    [one] Necesita una clave de paso, o bien { $count } método de otro tipo.
   *[other] Necesita una clave de paso, o bien { $count } métodos de otro tipo, uno tras otro.
}
methods-another-title = Elija otro método
methods-another-lead = Correcto. Esta tarea requiere uno más de sus métodos.
task-inside-only = Esta tarea solo está disponible en la red de su organización. Vuelva a intentarlo desde allí o contacte con el soporte técnico.
task-inside-for-some = Algunas cuentas no pueden usar esta tarea fuera de la red de su organización. Si falla, vuelva a intentarlo en esa red o contacte con el soporte técnico.
task-moved-outside = Fuera de la red de su organización, esta tarea requiere más métodos. Iníciela de nuevo.
methods-too-few-outside = No ha registrado suficientes métodos para hacerlo fuera de la red de su organización. Vuelva a intentarlo en esa red o contacte con el soporte técnico.
methods-fewer-inside = En la red de su organización, esta tarea requiere menos métodos.
registration-inside-only = Solo puede registrarse con su contraseña en la red de su organización.
registration-ended = El plazo para registrarse con su contraseña ha terminado.
registration-try-inside = Vuelva a intentarlo en esa red o contacte con el soporte técnico.
registration-ask-passcode = Pida un código de acceso temporal al soporte técnico; el personal de administración o de soporte debe pedirlo a un administrador.
registration-password-new = Su contraseña se cambió hace poco, por lo que aún no sirve para registrar un método.
registration-try-later = Vuelva después de { $at } o contacte con el soporte técnico.
methods-too-few = No ha registrado suficientes métodos para esta tarea. El soporte técnico puede ayudarle.
methods-too-few-staff = No ha registrado suficientes métodos para esta tarea y el soporte técnico no puede modificar esta cuenta. Pida a un administrador una nueva contraseña en el directorio y, después, un código de acceso temporal.
reset-needs-notification = Esta contraseña no se puede restablecer aquí porque no se puede enviar ningún correo sobre el restablecimiento. Un administrador debe comprobar el servidor de correo, la directiva y la dirección de correo de la cuenta.
happened-service-failed = El servicio del que depende este método ha devuelto una respuesta no válida. Vuelva a intentarlo o use otro método.
app-title = Escriba el código de su aplicación
app-lead = Abra la aplicación de autenticación que registró. Cada código sirve una sola vez.
app-two-codes = Si se rechaza un código correcto, puede que el reloj de su dispositivo esté desajustado. Escriba el código actual, espere al siguiente y escríbalo en el mismo campo.
app-code = Código de la aplicación
app-or-recovery-code = Código de la aplicación o código de recuperación
new-app-title = Agregue una aplicación de autenticación
new-app-lead = Escanee este código QR con una aplicación de autenticación o escriba en ella la clave. Después, escriba el código que muestre la aplicación.
new-app-picture = Código QR para la aplicación. En un teléfono, abre la aplicación.
new-app-key = Clave
new-app-open = Abrir en la aplicación
new-app-wrong = Este código no corresponde a la clave de esta página. Compruebe la clave y la hora de su teléfono.
recovery-code = Código de recuperación
recovery-code-title = Escriba un código de recuperación
recovery-code-lead = Use un código de la lista que imprimió o guardó, y táchelo. No se distinguen mayúsculas de minúsculas; los espacios y los guiones se ignoran.
not-a-recovery-code = { $count ->
    [one] Un código de recuperación tiene { $count } letra o dígito.
   *[other] Un código de recuperación tiene { $count } letras y dígitos.
}
wrong-recovery-code = Este código de recuperación es incorrecto o ya se ha usado.
recovery-codes-left = { $count ->
    [one] Queda { $count }
   *[other] Quedan { $count }
}
new-codes-title = Guarde sus códigos de recuperación
new-codes-lead = Imprímalos o anótelos y guárdelos en un lugar seguro. No volverá a verlos. Cada uno sirve una sola vez.
new-codes-kept = He guardado estos códigos
passkey-title = Use su clave de paso
passkey-lead = Su navegador le pedirá la huella digital, el rostro o el PIN. La clave de paso puede estar en este dispositivo, en su teléfono o en una llave de seguridad.
passkey-use = Usar la clave de paso
passkey-none = Su navegador no ha proporcionado ninguna clave de paso. Vuelva a intentarlo o use otro método.
passkey-needs-script = Las claves de paso requieren JavaScript.
passkey-wrong-address = Las claves de paso no funcionan en esta dirección. Abra el sitio en su dirección habitual o use otro método.
passkey-wrong = Esta clave de paso no se ha aceptado para esta cuenta. Compruebe también el nombre de usuario.
new-passkey-title = Agregue una clave de paso
new-passkey-lead = Elija un lugar al que tenga acceso cuando no pueda entrar en este equipo, como su teléfono o una llave de seguridad.
new-passkey-create = Crear la clave de paso
new-passkey-wrong = Esta clave de paso no se puede usar aquí. El dispositivo que la guarda debe pedir la huella digital, el rostro o un PIN. Vuelva a intentarlo o use otro dispositivo.
new-passkey-known = Ya ha registrado esta clave de paso.
credentials-all = Todas las aplicaciones de autenticación, las claves de paso, los números de teléfono y los códigos de recuperación. Sin otro método, necesita un código de acceso temporal del soporte técnico para volver a registrarse.
credential-app = Aplicación de autenticación
credential-passkey = Clave de paso
credential-phone = Número de teléfono
credential-recovery-codes = Códigos de recuperación
credential-name = Nombre (opcional)
credential-name-hint = Algo que le ayude a reconocer este método más adelante, como «teléfono del trabajo».
credential-used = Se agregó el { $added }. Último uso: { $used }.
credential-unused = Se agregó el { $added }. No se ha usado desde entonces.
credentials-full = Ha alcanzado el límite. Quite primero un elemento.
methods-own-title = Sus métodos
methods-own-lead = Úselos para verificar su identidad si olvida su contraseña. Los cambios se aplican de inmediato.
methods-added = Se ha agregado el método.
methods-replace-lost = Si ha perdido un dispositivo de esta lista, quítelo y agregue otro método. Hasta que lo quite, quien lo encuentre podría usarlo.
methods-password-follows = Después de esta página, establecerá una contraseña nueva.
methods-last = Si quita este método y no tiene otro que lo sustituya, necesitará un código de acceso temporal para volver a registrarse.
methods-none-left = Agregue un método antes de salir de esta página. De lo contrario, necesitará un código de acceso temporal para volver a registrarse.
methods-confirm = Antes de cambiar nada, confirme que es usted
confirm-title = Confirme que es usted
methods-confirm-other = Si no puede usar ninguno, pida un código de acceso temporal al soporte técnico. Los administradores y operadores deben dirigirse a un administrador.
confirm-no-way = No tiene ningún método con el que confirmarlo. Pida un código de acceso temporal al soporte técnico; el personal de administración o de soporte debe pedirlo a un administrador.
methods-least = Agregue otro método antes de terminar. Necesita al menos { $count }.
methods-add-more = Agregue un método. Aún no tiene suficientes para restablecer su contraseña.
methods-questions = Preguntas de seguridad
methods-registered = Registro completado
methods-add-another = Agregar otro método
methods-recommended = Recomendado
methods-about-passkey = Confirme con su huella, su rostro o su PIN, en su teléfono o en una llave de seguridad.
methods-about-app = Una aplicación de su teléfono muestra un código. Use, por ejemplo, Microsoft Authenticator o Google Authenticator.
methods-about-phone = Recibe un código por SMS o por llamada.
methods-about-recovery-codes = Una lista para imprimir, por si pierde el teléfono. Cada código sirve una vez.
methods-about-private-address = Recibe un código en un buzón que puede abrir sin su contraseña del trabajo.
methods-about-questions = Da respuestas que solo usted conoce.
ability-ready = Tiene suficientes métodos para restablecer su contraseña.
ability-none = Aún no puede restablecer su contraseña. Registre primero más métodos.
ability-needs-address = Aún no puede restablecer su contraseña. Agregue primero una dirección de correo personal.
ability-missing-outside = Sus métodos solo bastan en la red de su organización. Para restablecer su contraseña desde casa, registre más.
ability-closed-outside = Solo puede restablecer su contraseña en la red de su organización.
methods-remove-ask = ¿Quitar este método? Dejará de funcionar de inmediato. Sin él quizá no pueda restablecer su contraseña, sobre todo desde casa.
new-codes-ask = ¿Reemplazar sus códigos de recuperación? Los anteriores dejarán de funcionar de inmediato.
methods-remove = Quitar
methods-back = Volver a mis métodos
methods-done = Listo
add-passkey = Agregar una clave de paso
add-app = Agregar una aplicación
add-phone = Agregar un número
change-phone = Cambiar el número
add-recovery-codes = Crear códigos nuevos
add-first-codes = Crear códigos
add-private-address = Agregar una dirección
change-private-address = Cambiar la dirección
add-questions = Elegir preguntas
done-title-methods = Se han guardado sus métodos
done-methods = Podrá usarlos si olvida su contraseña.
done-register-offer = Todavía no se ha registrado. Hágalo ahora para poder restablecer por su cuenta una contraseña olvidada.

radius-lead = Escriba su código de autenticación. Si su teléfono le pide una aprobación, dela mientras esta página espera.
radius-lead-caller = Pida al interlocutor su código de autenticación. Si el teléfono le pide una aprobación, debe darla mientras esta página espera.
radius-passcode = Código de autenticación
radius-challenge = Se necesita más información.
radius-challenge-caller = Se necesita más información. Lea esto al interlocutor.
radius-response = Respuesta
radius-wrong = No se ha aceptado.
radius-too-long = Esto es más largo que cualquier código de autenticación.
radius-over = Esta solicitud ha expirado. Vuelva a empezar.
radius-unanswered = No ha llegado ninguna aprobación a tiempo. Puede volver a intentarlo.
radius-lead-push = Enviaremos una solicitud al teléfono. Apruébela allí.
provider-lead-sms = Enviaremos un SMS a su teléfono.
provider-lead-call = Llamaremos a su teléfono.
provider-lead-push = Enviaremos una notificación a la aplicación de su teléfono.
provider-lead-caller = Esta acción contacta con el teléfono del interlocutor. Avísele antes de continuar.
provider-send-sms = Enviar el mensaje
provider-send-call = Llamar ahora
provider-send-push = Enviar la notificación
provider-maybe-sent = Si podemos comunicarnos con su teléfono, lo estamos haciendo ahora.
provider-sent = Estamos contactando con el teléfono.
provider-sent-to = Estamos contactando con el número
provider-code = Código
provider-code-lead = Escriba el código que le da su teléfono o su token.
provider-code-lead-caller = Pida al interlocutor el código que le da su teléfono o su token.
provider-not-a-code = Un código solo tiene dígitos, como mínimo cuatro.
provider-approve = Apruebe la solicitud en su teléfono.
provider-approve-caller = Pida al interlocutor que apruebe la solicitud en su teléfono.
provider-number = Apruebe solo si su teléfono muestra este número
provider-number-caller = Lea este número al interlocutor. Solo debe aprobar si su teléfono lo muestra
provider-waiting = Esperando la aprobación…
provider-refused = Se ha rechazado la solicitud. Puede enviar otra.
provider-expired = La solicitud ha expirado. Envíe otra.
provider-unreachable = No tenemos ningún número ni cuenta utilizables para este método. Use otro método.
provider-message-code = { $code } es su código para { $organisation }. Úselo solo si lo ha pedido.
provider-message-call = Su código es { $code }.
provider-message-approve = { $organisation } le pide que confirme que es usted. Apruebe solo si lo ha pedido.
new-phone-title = Registre un número de teléfono
new-phone-lead = Contactaremos ahora con este número para confirmar que es suyo. Reemplaza al que haya registrado antes.
new-phone-number = Número de teléfono
new-phone-hint = Empiece por + y el prefijo del país, por ejemplo, +34 600 000 000.
new-phone-wrong = Este número de teléfono no está completo. Empiece por + y el prefijo del país.
new-phone-not-allowed = No podemos contactar con este número. Use otro, sin extensión, o pregunte al soporte técnico qué países se permiten.
new-phone-other = Usar otro número

method-identity = Iniciar sesión en { $issuer }
identity-title = Demuestre quién es en { $issuer }
identity-lead = Iniciará sesión allí y después volverá a esta página.
identity-go = Ir a { $issuer }
identity-back = Ha vuelto del proveedor de identidades
identity-other-site = El proveedor de identidades no puede redirigirle de vuelta a esta dirección. Vuelva a empezar en { $site }.
identity-stale = Esta respuesta del proveedor de identidades es demasiado antigua o pertenece a otro inicio de sesión. Vuelva a iniciar sesión allí.
identity-declined = El proveedor de identidades no ha iniciado su sesión. Vuelva a intentarlo o use otro método.
identity-away = El proveedor de identidades ha devuelto una respuesta no válida. Vuelva a intentarlo más tarde o use otro método.
identity-clocks = La respuesta del proveedor de identidades ha expirado, o los relojes del proveedor y de este sitio no coinciden. Pida a un administrador que los compare.
identity-not-fresh = El proveedor de identidades ha usado un inicio de sesión anterior. Cierre la sesión allí y vuelva a intentarlo.
identity-unusable = Este sitio no puede aceptar la respuesta del proveedor de identidades. Un administrador encontrará la causa en el registro de auditoría.
identity-weak = Su inicio de sesión en el proveedor de identidades no ha sido lo bastante seguro. Inicie sesión allí con su segundo factor.
signed-out = Ha cerrado la sesión
signed-out-lead = Su sesión sigue abierta en { $issuer }. Hasta que la cierre allí, cualquiera que use este navegador puede iniciar sesión aquí en su nombre.
sign-out-at = Cerrar sesión en { $issuer }
identity-of-another = La identidad con la que ha iniciado sesión no corresponde a este nombre de usuario.

sign-in-with = Iniciar sesión con { $issuer }
sign-in-kerberos = Entrar con mi sesión de Windows
sign-in-passkey = Prefiero usar una clave de paso
sign-in-again = Esta parte del sitio requiere un inicio de sesión reciente. Inicie sesión de nuevo y volverá a ella.
sign-in-stale = No se ha cambiado nada, porque esto requiere un inicio de sesión reciente. Inicie sesión de nuevo y repita el cambio.
not-set-up = Este servicio aún no está configurado, por lo que nadie puede iniciar sesión.
not-set-up-remedy = Abra el vínculo de un solo uso que mostró «passquorum init». En el host de un nodo, «passquorum access link» muestra otro.
sign-in-emergency-only = Aquí la contraseña solo sirve para las cuentas de emergencia.
sign-in-no-role = Su cuenta no tiene permiso para usar este sitio. Pida un rol a un administrador.
sign-in-no-factor = Su rol requiere un segundo factor y no ha registrado ninguno. Abra el sitio de autoservicio, elija la tarea que registra sus métodos y agregue uno. Después, inicie sesión de nuevo.
sign-in-expired = Este inicio de sesión ha expirado. Inicie sesión de nuevo.
sign-in-second-factor = Su cuenta necesita un segundo factor para este sitio.
sign-in-passcode-lead = Para registrar uno, escriba el código de acceso temporal que le dio un administrador. En un servidor, «passquorum user passcode» también crea uno.
sign-in-have-passcode = Tengo un código de acceso temporal
sign-in-passcode-hint = Solo si su contraseña o un método están bloqueados o desactivados. Lo proporciona un administrador y sirve una sola vez.
sign-in-enrol = Registrar un nuevo método
sign-in-no-ticket = Su navegador no ha enviado ningún vale de Kerberos. Necesita una sesión iniciada en el dominio y debe confiar en este sitio. Elija otra forma o consulte a un administrador.
sign-in-ticket-refused = Se ha rechazado el vale de Kerberos de su navegador. Elija otra forma. Un administrador encontrará la causa en el registro de auditoría.

caller-methods-title = Verificar al interlocutor con un método
caller-methods = Lea estas opciones al interlocutor y elija la que él pueda usar ahora.
caller-method-lead = El texto siguiente es para el interlocutor. Léaselo y escriba lo que responda. Un código incorrecto cuenta como si lo hubiera escrito el usuario.
call-title = Confirmar una llamada al soporte técnico
call-lead = Continúe solo si ha sido usted quien ha llamado al soporte técnico.
call-number = Número de confirmación
call-wrong = El nombre de usuario o el número es incorrecto, o el número ha expirado. Revise ambos o pida otro número al soporte técnico.
call-ended = Esta confirmación ya no es válida. Vuelva a empezar con un número nuevo.
call-allows = Si confirma, { $operator }, del soporte técnico, podrá hacer lo siguiente en su cuenta:
call-elsewhere = El número se ha escrito después en otro navegador. Si fue usted, continúe allí.
call-confirm = Confirmar la llamada
call-decline = Yo no he llamado
call-declined = No ha autorizado nada. Informe al soporte técnico de quién le dio el número.
call-wait = Ha confirmado la llamada. Mantenga esta página abierta hasta que el soporte técnico termine.
call-passcode = Anote este código de acceso temporal. No se lo diga a nadie, ni siquiera al soporte técnico.
call-start = Crear un número para el interlocutor
call-offer = Dé al interlocutor un número para que lo escriba en el sitio de autoservicio.
call-read = Pida al interlocutor que elija «{ $task }» en el autoservicio y escriba este número. Esta página avanzará automáticamente.
call-in-browser = Con un número, el interlocutor elige una contraseña o ve un código de acceso temporal solo en su propio navegador.
call-impostor = El usuario negó haber llamado al soporte técnico ({ $at }). El interlocutor podría ser un impostor.
wait-no-script = Esta página no se actualiza sola. Pulse «{ $button }» para volver a comprobar.
call-allow-password = Permitir que el interlocutor elija una contraseña
call-granted-passcode = { $validity }. El interlocutor ya puede continuar en su navegador.
call-granted = El interlocutor ya puede continuar en su navegador.
did-create-number = { $who } creó un número para el interlocutor
did-decline-call = El usuario negó haber llamado al soporte técnico
did-grant-to-caller = { $who } permitió al interlocutor continuar en su navegador
caller-method-back = Volver al usuario
caller-method-not-offered = Este método no puede verificar a este interlocutor. Busque de nuevo al usuario y elija uno de los que se ofrecen.
verify-nothing-registered = Este usuario no ha registrado nada que permita verificar a un interlocutor. Verifíquelo de otra forma.
verify-what-now = Si el interlocutor sabe su contraseña, pídale que se registre en el sitio de autoservicio. Si no, pase la llamada a un administrador, que puede restablecer la contraseña en el dominio.
another-way-title = Verificar al interlocutor de otra forma
another-way-lead = Siga las normas de su organización, como devolver la llamada a un número conocido o ver una tarjeta de identificación. En el registro de auditoría constará lo que escriba, junto con su nombre.
approvals = Aprobaciones
approval-tasks = Acciones que debe aprobar una segunda persona
approval-ask = Solicitar aprobación
approval-choose = Elija al menos una acción.
approval-waiting = La solicitud espera a una segunda persona hasta el { $until }.
approval-approvers = Quién puede aprobar:
approval-check = Volver a comprobar
approval-withdraw = Retirar la solicitud
approval-withdrawn = Se ha retirado la solicitud de aprobación.
approval-granted = Se aprobó la solicitud.
approval-valid = Se ha aprobado la solicitud. Es válido hasta { $until }.
approval-denied = Se denegó la solicitud.
approval-other = { $operator } tiene una solicitud abierta para este usuario. Una solicitud nueva la sustituye.
approval-replaced = { $operator } ha sustituido su solicitud por otra propia.
approval-replaces = Su solicitud ha sustituido a la de { $operator }.
approval-not-covered = La aprobación no permite esta acción o ha dejado de permitirla. Retire la solicitud y haga otra.
approval-no-manager = El usuario no tiene ningún responsable que pueda aprobar. Un responsable necesita un método seguro que tenga desde hace siete días. Pase la llamada a un administrador.
approval-barred = No puede aprobar: el soporte técnico cambió su cuenta hace poco o usted se opuso a un cambio. Debe decidir otra persona.
approval-weak-method = No puede aprobar con este método. Empiece de nuevo con un método seguro que tenga desde hace siete días o diga al soporte técnico que se lo pida a otra persona.
approval-denied-before = Se denegó una solicitud anterior para este usuario ({ $at }).
approval-own = Esta solicitud es suya. Debe decidir otra persona.
approval-none = No tiene solicitudes pendientes.
approval-not-open = Esta solicitud ya no está abierta. El soporte técnico puede hacer otra.
approval-summary = { $operator } solicita realizar estas acciones para { $user }:
approval-link = Enviar a { $to } un enlace válido desde { $from }. Quien reciba el enlace obtiene la cuenta.
approval-remove = Quitar estos métodos: { $methods }.
approval-clear = Cerrar el aviso, de modo que los métodos suspendidos vuelvan a funcionar si no se quitan.
approval-reason = Motivo:
approval-warning = Apruebe solo si ha comprobado personalmente que esta persona pidió ayuda.
approval-review = Revisar la solicitud
approval-approve = Aprobar
approval-deny = Denegar
who-manager = Responsable
did-request-approval = { $who } solicitó una aprobación
did-approve = { $who } aprobó la solicitud
did-deny = { $who } denegó la solicitud
did-use-approval = { $who } usó la aprobación
did-withdraw-request = { $who } retiró la solicitud
did-restore-approval = La acción no cambió nada, así que su aprobación vuelve a ser válida
another-way-reason = ¿Cómo ha verificado al interlocutor y por qué de esta forma?
another-way = He verificado al interlocutor
ticket-number = Número de ticket para las próximas acciones
reason-length = Escriba entre { $least } y { $most } caracteres.
user-methods = Métodos
registered-other-methods = Ninguna; registrado con otros métodos
lost-method = Quitar un método
lost-method-choose = Elija el método que desea quitar.
lost-method-removed = Se ha quitado el método.
lost-method-last = Este es el último método. Sin otro que lo sustituya, el usuario necesita un código de acceso temporal para volver a registrarse.
lost-method-removed-last = Se ha quitado el método. Era el último. Sin otro que lo sustituya, el usuario necesita un código de acceso temporal para volver a registrarse.
lost-method-gone = El usuario ya no tiene este método.
lost-method-instead = ¿Dispositivo perdido? Asigne un código de acceso temporal. Con él, el usuario puede quitar el método en el sitio de autoservicio. También puede quitarlo un administrador.
lost-method-verify = ¿Dispositivo perdido? Verifique primero al interlocutor. Después aparecerá «{ $action }» en esta página.
lost-method-manual = Si el interlocutor no tiene otro método, elija «{ $way }».
lost-method-approval = Marque allí «{ $action }» y solicite la aprobación.
lost-method-remains = El código no quita un dispositivo perdido. Pida al interlocutor que escriba el código en el sitio de autoservicio, quite allí los dispositivos perdidos y agregue un método nuevo.

offline-task = Restablecer para un equipo fuera de la red
offline-legend = Lo que muestra su equipo
offline-computer = Nombre del equipo
offline-challenge = Código de solicitud
offline-challenge-optional = Déjelo vacío para establecer la contraseña sin código de respuesta para el equipo.
offline-name-invalid = Escriba el nombre del equipo tal como este lo muestra.
offline-challenge-length = Escriba los 10 caracteres (letras y dígitos) del código de solicitud.
offline-challenge-mistyped = El código de solicitud tiene un error de escritura. Compárelo con la pantalla del equipo.
offline-not-for-you = El restablecimiento sin conexión no está disponible para su cuenta. Su equipo solo aceptará la nueva contraseña cuando se conecte a la red de la empresa.
offline-account-closed = La cuenta está deshabilitada o ha expirado, por lo que ningún equipo recibe un código de respuesta para ella.
offline-not-allowed = Ningún equipo con este nombre tiene permiso para restablecer contraseñas sin conexión. Compruebe el nombre.
offline-not-enrolled = Este equipo no se ha inscrito para el restablecimiento sin conexión. Primero debe conectarse a la red de la empresa.
offline-other-computer = Este código de solicitud no procede de este equipo. Compruebe el nombre del equipo.
offline-revoked = Un administrador ha revocado el restablecimiento sin conexión para este equipo.
offline-unknown-key = Este equipo usa una clave que este servicio no tiene: la clave se retiró o el servicio se restauró desde una copia de seguridad anterior. Primero, el equipo debe conectarse a la red de la empresa.
offline-answered = Ya se ha respondido a este código de solicitud. Reinicie el equipo para obtener uno nuevo.
offline-restored = Este servicio se acaba de restaurar desde una copia de seguridad y no responde a ningún código de solicitud hasta el { $until }. Vuelva a intentarlo entonces con un nuevo código de solicitud.
offline-no-response = Se ha establecido la nueva contraseña, pero no se ha podido crear un código de respuesta para el equipo. Vuelva a establecer la contraseña para obtener uno.
offline-done-title = Escriba este código de respuesta en su equipo
offline-done = Se ha establecido su nueva contraseña. Su equipo le pedirá este código de respuesta y, después, esa misma contraseña nueva.
offline-done-more = El código sirve una sola vez, para usted y en este equipo. No reinicie el equipo hasta haber escrito el código, y no se lo comunique a nadie.
offline-callers-computer = Si el equipo del interlocutor está fuera de la red
offline-callers-computer-hint = Escriba lo que muestra la pantalla de inicio de sesión de ese equipo. En caso contrario, deje estos campos vacíos.
offline-response = Código de respuesta para el equipo
offline-read-aloud = Léaselo al interlocutor. El equipo pedirá este código de respuesta y, después, la nueva contraseña.
spelling-alphabet = Alfa Bravo Charlie Delta Eco Foxtrot Golf Hotel India Julieta Kilo Lima Mike Noviembre Óscar Papa Quebec Romeo Sierra Tango Uniforme Víctor Whisky Xray Yanqui Zulú

link-title = Primera contraseña
link-lead = Le damos la bienvenida. A continuación elegirá su contraseña y configurará lo necesario por si alguna vez la olvida. Le llevará unos cinco minutos.
link-not-whole = Este vínculo no está completo. Ábralo de nuevo desde el mensaje o cópielo entero.
link-not-yet = Este vínculo funcionará a partir del { $from }. Vuelva a abrirlo entonces.
objection-title = No he sido yo
objection-lead = Si no hizo ni pidió lo que indica el correo, bloquee su autoservicio durante 24 horas. También se suspenderán los métodos usados o agregados y se avisará a los administradores.
objection-paste = Pegue el vínculo del correo
objection-confirm = Bloquear el restablecimiento de mi contraseña
objection-done = Su autoservicio está bloqueado. Contacte ahora con el soporte técnico: puede que otra persona aún pueda iniciar sesión con su cuenta. Los administradores y operadores deben dirigirse a un administrador.
objection-void = Este vínculo ha expirado o ya se envió un aviso «No he sido yo». Contacte con el soporte técnico. Los administradores y operadores deben dirigirse a un administrador.
objection-locked = El autoservicio está bloqueado por un aviso «No he sido yo». El bloqueo termina el { $until }. Los métodos suspendidos seguirán así después, por lo que debe contactar con el soporte técnico. Los administradores y operadores deben dirigirse a un administrador.
objection-summary = Aviso del { $at } sobre el correo del { $notice }. Otra persona podría conocer la contraseña o las respuestas, y ser el interlocutor.
objection-password = Es posible que otra persona aún pueda iniciar sesión con la contraseña actual.
objection-methods = Estos métodos están suspendidos porque otra persona podría haberlos usado o agregado:
objection-remove-step = Quitar los métodos que otra persona pueda tener
objection-remove = Quitar estos métodos
objection-passcode = Un código de acceso temporal aprobado o asignado antes del aviso sigue funcionando. Pida que lo retiren ahora.
objection-approval = Una solicitud de aprobación anterior al aviso sigue siendo válida.
objection-bars = Durante este bloqueo, ningún número verifica al interlocutor. Un método suspendido no lo hace nunca.
objection-resolved = Notificado el { $at }. El aviso está cerrado.
objection-removed = Se han quitado los métodos.
objection-outside-methods = Estos métodos están suspendidos hasta que se cierre el aviso. Pida antes que los revisen o sustituyan:
objection-clear-lead = Al cerrar el aviso, se desbloquea el autoservicio y todos los métodos suspendidos vuelven a funcionar. Quite antes los que pueda tener otra persona.
objection-clear = Cerrar el aviso
objection-cleared = El aviso está cerrado. El autoservicio está desbloqueado y no hay métodos suspendidos.
objection-none = Este usuario no tiene ningún aviso abierto.
objection-not-clearable = No hay ningún aviso que el soporte técnico pueda cerrar. Si hay uno abierto, acuda a un administrador.
objection-staff = Solo un administrador puede quitar los métodos de esta cuenta o cerrar su aviso.
objection-only-alerted = Su aviso ha quedado registrado. No provoca un nuevo bloqueo, porque este correo corresponde a una recuperación aprobada tras un aviso anterior. Contacte ahora con el soporte técnico. Los administradores y operadores deben dirigirse a un administrador.
method-suspended = Este método está suspendido por un aviso «No he sido yo». Use otro o acuda al soporte técnico; el personal de administración o de soporte debe acudir a un administrador.
credential-suspended = Suspendido. { $usage }
credential-void = Ya no funciona porque la dirección de este sitio ha cambiado. { $usage }
verdict-suspended = El usuario no puede restablecer: hay métodos suspendidos tras el aviso «No he sido yo».
did-object = Aviso «No he sido yo»
did-clear-objection = { $who } cerró el aviso
link-void = Este vínculo ya no funciona: se ha usado, ha expirado o se ha retirado. Si aún no ha elegido una contraseña, consulte al soporte técnico.
link-message = Elija su contraseña para { $organisation } a partir del { $from }: { $link }
link-send = Enviar el vínculo
link-send-lead = Esta cuenta es nueva. Con un vínculo, el usuario elige una contraseña y se registra. Quien reciba el vínculo obtiene la cuenta, así que use una dirección de los expedientes de personal.
link-to-email = Dirección de correo personal
link-to-any = Dirección de correo o número de teléfono personales
link-from = Primer día (vacío si es hoy)
link-sent = El vínculo se está enviando a { $to }. Sirve una sola vez, desde el { $from } hasta el { $until }.
fact-link = Vínculo para la primera contraseña
link-valid = Enviado, válido desde el { $from } hasta el { $until }
link-withdraw = Retirar el vínculo
link-withdrawn = Se ha retirado el vínculo.
link-not-an-email = Escriba una dirección de correo, como name@example.com.
link-not-a-number = Escriba una dirección de correo, o un número de teléfono con prefijo de país con el que el proveedor tenga permitido contactar.
link-not-a-date = Escriba una fecha con el formato año-mes-día, como 2027-03-01.
link-no-mail-server = No hay ningún servidor de correo configurado. Pida a un administrador que agregue uno.
link-too-many = Esta cuenta ha recibido demasiados vínculos. Vuelva a intentarlo después de { $until }.
link-notice-task = Enviar un vínculo para la primera contraseña
link-too-late = La cuenta solo se considera nueva hasta el { $until }. Elija un día anterior.
link-not-in-policy = A este usuario no se le aplica ninguna directiva con vínculos para la primera contraseña. Un administrador puede activarlos.
link-not-for-privileged = El personal de administración o de soporte, las cuentas de acceso y las cuentas que protege el dominio no reciben ningún vínculo. Un administrador establece su contraseña.
link-needs-active-directory = Los vínculos para la primera contraseña solo funcionan con Active Directory.
link-has-logged-on = Esta cuenta ya ha iniciado sesión, o la cuenta de acceso no tiene permiso para leer ese dato. No recibe ningún vínculo; use un código de acceso temporal.
link-account-too-old = Esta cuenta es más antigua de lo que permite la directiva para un vínculo, o se desconoce su antigüedad. Use un código de acceso temporal.
link-had-methods = Este usuario ya ha tenido un método, por lo que no recibe ningún vínculo. Necesita un código de acceso temporal.
link-has-methods = Este usuario ya se ha registrado, por lo que no recibe ningún vínculo. Puede restablecer la contraseña él mismo.
did-send-link = { $who } envió un vínculo para la primera contraseña
did-use-link = { $who } usó el vínculo para la primera contraseña

contact-name = Contacto del expediente
contact-from = { $contact }, a partir del { $from }
contact-serves-later = A partir del { $at } también podrá registrarse desde aquí.
method-contact = Enviar un código al contacto personal que mi organización tiene de mí
contact-code-title = Escriba el código que le enviamos
contact-sent-to = Hemos enviado un código al contacto personal que su organización tiene de usted:
contact-register-first = Registre un método antes de cambiar su contraseña desde aquí
contact-objection-title = Este contacto es incorrecto
contact-objection-lead = Si el contacto personal del mensaje no es suyo o no quería que se cambiara, suspéndalo. Ya no recibirá códigos para su cuenta y se avisará a los administradores. No se bloquea nada más.
contact-objection-confirm = Suspender el contacto
contact-objection-done = El contacto está suspendido. Dé el correcto a Recursos Humanos y pida a un administrador que cierre su aviso.
did-object-to-contact = El usuario rechazó el contacto de su expediente
contact-message-changed = { $organisation } ya no usa este número para su cuenta. Si es un error, avise aquí: { $link }
contact-message-invitation = { $organisation } le pide que se registre para poder restablecer su contraseña sin ayuda: { $link }

vouch-title = Obtener un código de acceso temporal para un compañero
vouch-own-name = Para responsables y suplentes. Escriba primero su propio nombre de usuario.
vouch-lead = Con este código, su compañero puede establecer una contraseña nueva, así que no se lo dé a nadie más. Su compañero recibirá un correo con el nombre de usted.
vouch-report = ¿Quién necesita el código?
vouch-name = Nombre completo o nombre de usuario del compañero
vouch-confirm = He visto a esta persona o he hablado con ella personalmente, y me ha pedido el código
vouch-get = Obtener el código
vouch-choose = Elija o escriba una sola persona.
vouch-unconfirmed = Obtenga un código solo para alguien a quien haya visto o con quien haya hablado personalmente, y confírmelo aquí.
vouch-not-found = No puede obtener un código para nadie con este nombre. Revise cómo está escrito o use su nombre de usuario.
vouch-user-waits = Esta persona ya tiene un código o vínculo sin usar, o ha enviado el aviso «No he sido yo». Debe usarlo o contactar con el soporte técnico.
vouch-nobody = No hay nadie para quien pueda obtener un código. Solo pueden hacerlo los responsables y suplentes que no sean administradores ni operadores.
vouch-weak-method = Para obtener un código para un compañero, necesita un método seguro y solo puede usar métodos que tenga desde hace siete días.
vouch-disputed = No puede obtener un código hasta que el soporte técnico cierre un aviso: un compañero que recibió uno de usted envió el aviso «No he sido yo».
vouch-helped = No puede obtener un código durante aproximadamente una semana después de recibir ayuda para acceder a su propia cuenta o de enviar el aviso «No he sido yo».
vouch-limit = Ha obtenido tres códigos en una semana. Podrá obtener el siguiente a partir del { $at }.
vouch-code-for = Dé este código solo a { $user }, en persona o por teléfono. Sirve una vez, desde el { $from } hasta el { $until }, en «Tengo un código de acceso temporal».
vouch-code-ended = El código ya se usó o ha dejado de ser válido.
vouched-needs-more = Fuera de la red de su organización, este código de acceso temporal necesita una prueba más. Si no tiene ninguna, úselo en la red de su organización: no se ha gastado.
done-vouched = { $voucher } respondió por usted y obtuvo su código de acceso temporal.
