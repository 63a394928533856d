# As in English
displayName = passquorum Secure Password Extension
description = Configuración de directiva de grupo para los clientes de Secure Password Extension.
SUPPORTED_Client = Equipos con el cliente de passquorum para Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Ubicación del sitio de autoservicio
Category_Proxy = Servidor proxy
Category_LogonScreen = Pantalla de inicio de sesión
Category_Reminders = Accesos directos y recordatorios
Category_OfflineReset = Restablecimiento de contraseña sin conexión
Category_Log = Registro
SelfServiceUrl = Especificar la URL de autoservicio
SelfServiceUrl_Help =
    URL que abre un cliente cuando no tiene ningún punto de conexión de servicio utilizable. Un equipo sin conexión con el dominio usa los últimos puntos que leyó.

    Habilitada: el cliente usa esta URL en ese caso.
    Deshabilitada o no configurada: sin un punto de conexión de servicio, el cliente no tiene ninguna URL.

    Escriba la URL completa de un equilibrador de carga o de un nodo, como https://pw.example.com/PMUser/. La URL de reemplazo tiene prioridad.
OverrideUrl = Reemplazar la URL de autoservicio
OverrideUrl_Help =
    URL que abre un cliente en lugar de las de los puntos de conexión de servicio.

    Habilitada: el cliente abre esta URL. Sigue leyendo de los puntos la clave para el restablecimiento sin conexión.
    Deshabilitada o no configurada: el cliente usa el punto de conexión de servicio más reciente y, después, la URL de autoservicio anterior.
RealmAffinity = Vincular los clientes a un solo realm
RealmAffinity_Help =
    Si varios realms o productos publican puntos de conexión de servicio en un dominio, un cliente usa el más reciente de todos.

    Habilitada: el cliente usa solo los puntos de este realm. El comando passquorum directory point list muestra el identificador del realm.
    Deshabilitada o no configurada: el cliente usa cualquier punto. Para el restablecimiento sin conexión, se mantiene en el realm en el que se inscribió.
ConnectionAttempts = Limitar los intentos de conexión
ConnectionAttempts_Help =
    Número de URL que prueba un cliente antes de mostrar un error.

    Habilitada: prueba el número indicado.
    Deshabilitada o no configurada: prueba 5.
RefreshInterval = Establecer la frecuencia de actualización de la configuración
RefreshInterval_Help =
    Frecuencia con la que un cliente vuelve a leer su configuración y los puntos de conexión de servicio.

    Habilitada: tras el número de minutos indicado.
    Deshabilitada o no configurada: cada 5 minutos.
EnableProxy = Habilitar el acceso mediante servidor proxy
EnableProxy_Help =
    Determina si las conexiones desde la pantalla de inicio de sesión al sitio de autoservicio pasan por un servidor proxy.

    Habilitada: usan el servidor proxy de las otras dos opciones de esta carpeta.
    Deshabilitada o no configurada: van directamente al sitio.

    En la pantalla de inicio de sesión nadie ha iniciado sesión, por lo que no se puede usar un proxy que pida nombre de usuario y contraseña.
ProxyRequired = Configurar las opciones de proxy obligatorias
ProxyRequired_Help =
    Dirección del servidor proxy o de un script de configuración (PAC). El acceso mediante servidor proxy necesita una de las dos; la dirección del servidor tiene prioridad.

    Habilitada: el cliente usa estos valores.
    Deshabilitada o no configurada: el acceso mediante servidor proxy no funciona.
ProxyOptional = Configurar las opciones de proxy adicionales
ProxyOptional_Help =
    Excepciones al acceso mediante servidor proxy.

    Habilitada: el cliente se conecta directamente a los hosts indicados (sepárelos con punto y coma; * coincide con cualquier texto). Opcionalmente, se conecta directamente a todos los hosts cuando no se puede acceder al servidor proxy.
    Deshabilitada o no configurada: no hay excepciones.
LinkProvider = Elegir el proveedor de credenciales que muestra el vínculo
LinkProvider_Help =
    Proveedor de credenciales cuyo icono muestra el vínculo al sitio de autoservicio.

    Habilitada: el proveedor con este GUID, entre llaves.
    Deshabilitada o no configurada: el proveedor de contraseñas de Windows.
SeparateTile = Mostrar un icono independiente
SeparateTile_Help =
    Determina si la pantalla de inicio de sesión tiene un icono independiente para el sitio de autoservicio.

    Habilitada: se muestra el icono.
    Deshabilitada o no configurada: solo se muestra el vínculo.
SeparateTileOnly = Mostrar solo el icono independiente
SeparateTileOnly_Help =
    Determina si el cliente deja sin cambios todos los proveedores de credenciales de Windows. Microsoft lo recomienda.

    Habilitada: solo el icono independiente tiene los vínculos.
    Deshabilitada: los vínculos están en el icono de contraseña. El cliente encapsula y oculta su proveedor.
    No configurada: se aplica la elección de la instalación. Una instalación nueva muestra solo el icono independiente.
TileTexts = Establecer el texto del icono
TileTexts_Help =
    Texto del icono, para cada idioma.

    Habilitada: el nombre de cada valor es un idioma, como en o de-DE, y el valor es el texto.
    Deshabilitada o no configurada: se muestra el texto propio del cliente.
LinkTexts = Establecer el texto del vínculo
LinkTexts_Help =
    Texto del vínculo, para cada idioma.

    Habilitada: el nombre de cada valor es un idioma, como en o de-DE, y el valor es el texto.
    Deshabilitada o no configurada: se muestra el texto propio del cliente.
DesktopShortcut = Colocar un acceso directo en el escritorio
DesktopShortcut_Help =
    Determina si los usuarios tienen un acceso directo al sitio de autoservicio en el escritorio.

    Habilitada: se crea el acceso directo.
    Deshabilitada o no configurada: no hay acceso directo.
StartMenuShortcut = Colocar un acceso directo en el menú Inicio
StartMenuShortcut_Help =
    Determina si los usuarios tienen un acceso directo al sitio de autoservicio en el menú Inicio.

    Habilitada: se crea el acceso directo.
    Deshabilitada o no configurada: no hay acceso directo.
ToastRecurrence = Recordar a los usuarios que se registren
ToastRecurrence_Help =
    Determina si se recuerda a los usuarios que se registren o actualicen su perfil, y con qué frecuencia.

    Habilitada: con este intervalo, en minutos.
    Deshabilitada: nunca.
    No configurada: cada 5 minutos.
OfflineResetButton = Mostrar el botón de restablecimiento de contraseña sin conexión
OfflineResetButton_Help =
    Determina si la pantalla de inicio de sesión ofrece restablecer la contraseña en un equipo que no tiene conexión con el dominio, así como el texto del botón.

    Habilitada: se muestra el botón. El equipo crea un par de claves y publica la clave pública bajo su cuenta, por lo que debe comunicarse una vez con un controlador de dominio. El nombre de cada valor de la lista es un idioma, y el valor es el texto; si no hay ninguna entrada, se muestra el texto propio del cliente.
    Deshabilitada o no configurada: no se muestra el botón. El equipo retira y elimina su clave.
SharedSecretReaders = Elegir quién puede leer el secreto compartido (se ignora)
SharedSecretReaders_Help =
    El producto reemplazado guardaba un secreto bajo cada cuenta de equipo, y esta opción indicaba quién podía leerlo.

    El cliente la ignora. Solo publica una clave pública, por lo que no es necesario conceder ningún permiso.
Log = Establecer qué registra el cliente
Log_Help =
    Determina cuánto escribe el cliente en su registro y dónde. Cada nivel incluye los anteriores. Un registro consta de dos archivos de 1 MiB cada uno y no contiene contraseñas, claves ni códigos de respuesta.

    Habilitada: el cliente usa este nivel y, si indica una, esta carpeta. Indique una carpeta en la que solo puedan escribir los administradores y el sistema.
    Deshabilitada o no configurada: el nivel es Información y el registro está en la carpeta del propio cliente.
Log_None = Ninguno
# As in English
Log_Error = Error
Log_Warning = Advertencia
Log_Info = Información
Log_All = Todo
label-SelfServiceUrl = URL de autoservicio:
label-OverrideUrl = URL de reemplazo:
label-RealmAffinity = Identificador del realm:
label-MaximumConnectionAttempts = Número máximo de intentos:
label-RefreshIntervalMinutes = Minutos:
label-ProxyServer = Servidor proxy, como http://proxy.example.com:8080:
label-ProxyScriptUrl = Script de configuración, como http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hosts que omiten el servidor proxy:
label-ProxyDirectFallback = Conectar directamente cuando no se pueda acceder al servidor proxy
label-CredentialProviderGuid = GUID del proveedor de credenciales:
label-TileTexts = Idioma y texto:
label-LinkTexts = Idioma y texto:
label-ToastRecurrenceMinutes = Minutos entre dos recordatorios:
label-OfflineResetTexts = Idioma y texto:
label-SharedSecretReaders = Usuarios y grupos:
label-LogLevel = Nivel:
label-LogFolder = Carpeta:
