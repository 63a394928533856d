# As in English
displayName = passquorum Secure Password Extension
description = Configurações de Política de Grupo para clientes do Secure Password Extension.
SUPPORTED_Client = Computadores com o cliente passquorum para Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Local do site de Autoatendimento
Category_Proxy = Servidor proxy
Category_LogonScreen = Tela de logon
Category_Reminders = Atalhos e lembretes
Category_OfflineReset = Redefinição de senha offline
Category_Log = Registro em log
SelfServiceUrl = Especificar a URL do Autoatendimento
SelfServiceUrl_Help =
    A URL que o cliente abre quando não tem um ponto de conexão de serviço utilizável. Um computador que está fora do domínio usa os últimos pontos que leu.

    Habilitado: o cliente usa esta URL nesse caso.
    Desabilitado ou não configurado: sem um ponto de conexão de serviço, o cliente não tem nenhuma URL.

    Digite a URL completa de um balanceador de carga ou de um nó, como https://pw.example.com/PMUser/. A URL de substituição tem precedência.
OverrideUrl = Substituir a URL do Autoatendimento
OverrideUrl_Help =
    A URL que o cliente abre em vez das que constam nos pontos de conexão de serviço.

    Habilitado: o cliente abre esta URL. Ele continua lendo dos pontos a chave da redefinição offline.
    Desabilitado ou não configurado: o cliente usa o ponto de conexão de serviço mais recente e, em seguida, a URL do Autoatendimento acima.
RealmAffinity = Vincular os clientes a um único realm
RealmAffinity_Help =
    Se vários realms ou produtos publicarem pontos de conexão de serviço em um domínio, o cliente usará o mais recente de todos.

    Habilitado: o cliente usa somente os pontos deste realm. O comando passquorum directory point list mostra a ID do realm.
    Desabilitado ou não configurado: o cliente usa qualquer ponto. Para a redefinição offline, ele permanece no realm em que se registrou.
ConnectionAttempts = Limitar as tentativas de conexão
ConnectionAttempts_Help =
    Quantas URLs o cliente tenta antes de mostrar um erro.

    Habilitado: ele tenta esta quantidade.
    Desabilitado ou não configurado: ele tenta 5.
RefreshInterval = Definir a frequência de atualização das configurações
RefreshInterval_Help =
    Com que frequência o cliente relê suas configurações e os pontos de conexão de serviço.

    Habilitado: após este número de minutos.
    Desabilitado ou não configurado: a cada 5 minutos.
EnableProxy = Habilitar o acesso por servidor proxy
EnableProxy_Help =
    Determina se as conexões da tela de logon com o site de Autoatendimento passam por um servidor proxy.

    Habilitado: elas usam o servidor proxy das outras duas configurações desta pasta.
    Desabilitado ou não configurado: elas vão diretamente para o site.

    Na tela de logon, ninguém está conectado, por isso não é possível usar um proxy que peça nome de usuário e senha.
ProxyRequired = Definir as configurações obrigatórias de proxy
ProxyRequired_Help =
    O endereço do servidor proxy ou de um script de configuração (PAC). O acesso por servidor proxy precisa de um dos dois; o endereço do servidor tem precedência.

    Habilitado: o cliente usa estes valores.
    Desabilitado ou não configurado: o acesso por servidor proxy não funciona.
ProxyOptional = Definir as configurações opcionais de proxy
ProxyOptional_Help =
    Exceções ao acesso por servidor proxy.

    Habilitado: o cliente se conecta diretamente aos hosts listados (separe-os com ponto e vírgula; * corresponde a qualquer texto). Opcionalmente, ele se conecta diretamente a todos os hosts quando o servidor proxy está inacessível.
    Desabilitado ou não configurado: não há exceções.
LinkProvider = Escolher o provedor de credenciais que mostra o link
LinkProvider_Help =
    O provedor de credenciais cujo bloco mostra o link para o site de Autoatendimento.

    Habilitado: o provedor com este GUID, entre chaves.
    Desabilitado ou não configurado: o provedor de senha do Windows.
SeparateTile = Mostrar um bloco separado
SeparateTile_Help =
    Determina se a tela de logon tem um bloco separado para o site de Autoatendimento.

    Habilitado: o bloco é mostrado.
    Desabilitado ou não configurado: somente o link é mostrado.
SeparateTileOnly = Mostrar somente o bloco separado
SeparateTileOnly_Help =
    Determina se o cliente deixa inalterados todos os provedores de credenciais do Windows. A Microsoft recomenda isso.

    Habilitado: somente o bloco separado tem os links.
    Desabilitado: os links ficam no bloco de senha. O cliente encapsula e oculta o provedor dele.
    Não configurado: vale a escolha da instalação. Uma nova instalação mostra somente o bloco separado.
TileTexts = Definir o texto do bloco
TileTexts_Help =
    O texto do bloco, para cada idioma.

    Habilitado: o nome de cada valor é um idioma, como en ou de-DE, e o valor é o texto.
    Desabilitado ou não configurado: é mostrado o texto do próprio cliente.
LinkTexts = Definir o texto do link
LinkTexts_Help =
    O texto do link, para cada idioma.

    Habilitado: o nome de cada valor é um idioma, como en ou de-DE, e o valor é o texto.
    Desabilitado ou não configurado: é mostrado o texto do próprio cliente.
DesktopShortcut = Colocar um atalho na área de trabalho
DesktopShortcut_Help =
    Determina se os usuários têm um atalho para o site de Autoatendimento na área de trabalho.

    Habilitado: o atalho é criado.
    Desabilitado ou não configurado: não há atalho.
StartMenuShortcut = Colocar um atalho no menu Iniciar
StartMenuShortcut_Help =
    Determina se os usuários têm um atalho para o site de Autoatendimento no menu Iniciar.

    Habilitado: o atalho é criado.
    Desabilitado ou não configurado: não há atalho.
ToastRecurrence = Lembrar os usuários de se cadastrar
ToastRecurrence_Help =
    Determina se, e com que frequência, os usuários são lembrados de se cadastrar ou de atualizar o perfil.

    Habilitado: neste intervalo, em minutos.
    Desabilitado: nunca.
    Não configurado: a cada 5 minutos.
OfflineResetButton = Mostrar o botão de redefinição de senha offline
OfflineResetButton_Help =
    Determina se a tela de logon oferece a redefinição de senha em um computador sem conexão com o domínio, e o texto do botão.

    Habilitado: o botão é mostrado. O computador cria um par de chaves e publica a chave pública sob sua conta, por isso precisa acessar um controlador de domínio uma vez. O nome de cada valor da lista é um idioma, e o valor é o texto; sem uma entrada, é mostrado o texto do próprio cliente.
    Desabilitado ou não configurado: o botão não é mostrado. O computador retira e exclui sua chave.
SharedSecretReaders = Escolher quem pode ler o segredo compartilhado (ignorado)
SharedSecretReaders_Help =
    O produto substituído armazenava um segredo sob cada conta de computador, e esta configuração indicava quem podia lê-lo.

    O cliente a ignora. Ele publica somente uma chave pública, por isso você não precisa conceder nenhuma permissão.
Log = Definir o que o cliente registra em log
Log_Help =
    Quanto o cliente grava no log, e onde. Cada nível inclui os anteriores. Um log é composto por dois arquivos de 1 MiB cada e não contém senhas, chaves nem códigos de resposta.

    Habilitado: o cliente usa este nível e esta pasta, se você indicar uma. Indique uma pasta em que somente os administradores e o sistema possam gravar.
    Desabilitado ou não configurado: o nível é Informações, e o log fica na pasta do próprio cliente.
Log_None = Nenhum
Log_Error = Erro
Log_Warning = Aviso
Log_Info = Informações
Log_All = Tudo
label-SelfServiceUrl = URL do Autoatendimento:
label-OverrideUrl = URL de substituição:
label-RealmAffinity = ID do realm:
label-MaximumConnectionAttempts = Máximo de tentativas:
label-RefreshIntervalMinutes = Minutos:
label-ProxyServer = Servidor proxy, como http://proxy.example.com:8080:
label-ProxyScriptUrl = Script de configuração, como http://proxy.example.com/proxy.pac:
label-ProxyBypass = Hosts que ignoram o servidor proxy:
label-ProxyDirectFallback = Conectar diretamente quando o servidor proxy estiver inacessível
label-CredentialProviderGuid = GUID do provedor de credenciais:
label-TileTexts = Idioma e texto:
label-LinkTexts = Idioma e texto:
label-ToastRecurrenceMinutes = Minutos entre dois lembretes:
label-OfflineResetTexts = Idioma e texto:
label-SharedSecretReaders = Usuários e grupos:
label-LogLevel = Nível:
label-LogFolder = Pasta:
