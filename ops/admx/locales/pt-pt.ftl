# As in English
displayName = passquorum Secure Password Extension
description = Definições de Política de Grupo para clientes do Secure Password Extension.
SUPPORTED_Client = Computadores com o cliente passquorum para Windows
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = Localização do site de Self-Service
Category_Proxy = Servidor proxy
Category_LogonScreen = Ecrã de início de sessão
Category_Reminders = Atalhos e lembretes
Category_OfflineReset = Reposição offline da palavra-passe
Category_Log = Registo
SelfServiceUrl = Especificar o URL do Self-Service
SelfServiceUrl_Help =
    O URL que um cliente abre quando não dispõe de um ponto de ligação de serviço utilizável. Um computador que esteja fora do domínio utiliza os pontos que leu pela última vez.

    Ativado: nesse caso, o cliente utiliza este URL.
    Desativado ou não configurado: sem um ponto de ligação de serviço, o cliente não tem nenhum URL.

    Introduza o URL completo de um balanceador de carga ou de um nó, por exemplo https://pw.example.com/PMUser/. O URL de substituição tem precedência.
OverrideUrl = Substituir o URL do Self-Service
OverrideUrl_Help =
    O URL que um cliente abre em vez dos indicados nos pontos de ligação de serviço.

    Ativado: o cliente abre este URL. Continua a ler nos pontos a chave para a reposição offline.
    Desativado ou não configurado: o cliente utiliza o ponto de ligação de serviço mais recente e, depois, o URL do Self-Service acima.
RealmAffinity = Associar os clientes a um único realm
RealmAffinity_Help =
    Se vários realms ou produtos publicarem pontos de ligação de serviço num domínio, o cliente utiliza o mais recente de todos.

    Ativado: o cliente utiliza apenas os pontos deste realm. O comando passquorum directory point list mostra o ID do realm.
    Desativado ou não configurado: o cliente utiliza qualquer ponto. Para a reposição offline, mantém-se no realm em que se inscreveu.
ConnectionAttempts = Limitar as tentativas de ligação
ConnectionAttempts_Help =
    Quantos URLs um cliente experimenta antes de apresentar um erro.

    Ativado: experimenta o número indicado.
    Desativado ou não configurado: experimenta 5.
RefreshInterval = Definir a frequência de atualização das definições
RefreshInterval_Help =
    Com que frequência um cliente volta a ler as suas definições e os pontos de ligação de serviço.

    Ativado: ao fim do número de minutos indicado.
    Desativado ou não configurado: de 5 em 5 minutos.
EnableProxy = Ativar o acesso através de servidor proxy
EnableProxy_Help =
    Determina se as ligações do ecrã de início de sessão ao site de Self-Service passam por um servidor proxy.

    Ativado: utilizam o servidor proxy das outras duas definições desta pasta.
    Desativado ou não configurado: são feitas diretamente ao site.

    No ecrã de início de sessão ninguém tem sessão iniciada, pelo que não é possível utilizar um proxy que peça nome de utilizador e palavra-passe.
ProxyRequired = Configurar as definições de proxy obrigatórias
ProxyRequired_Help =
    O endereço do servidor proxy ou de um script de configuração (PAC). O acesso através de servidor proxy requer um dos dois; o endereço do servidor tem precedência.

    Ativado: o cliente utiliza estes valores.
    Desativado ou não configurado: o acesso através de servidor proxy não funciona.
ProxyOptional = Configurar as definições de proxy opcionais
ProxyOptional_Help =
    Exceções ao acesso através de servidor proxy.

    Ativado: o cliente liga-se diretamente aos anfitriões indicados (separe-os por ponto e vírgula; * corresponde a qualquer texto). Opcionalmente, liga-se diretamente a todos os anfitriões quando não é possível contactar o servidor proxy.
    Desativado ou não configurado: não há exceções.
LinkProvider = Escolher o fornecedor de credenciais que mostra a ligação
LinkProvider_Help =
    O fornecedor de credenciais cujo mosaico mostra a ligação para o site de Self-Service.

    Ativado: o fornecedor com este GUID, entre chavetas.
    Desativado ou não configurado: o fornecedor de palavras-passe do Windows.
SeparateTile = Mostrar um mosaico separado
SeparateTile_Help =
    Determina se o ecrã de início de sessão tem um mosaico separado para o site de Self-Service.

    Ativado: o mosaico é apresentado.
    Desativado ou não configurado: só é apresentada a ligação.
SeparateTileOnly = Mostrar apenas o mosaico separado
SeparateTileOnly_Help =
    Determina se o cliente deixa inalterados todos os fornecedores de credenciais do Windows. A Microsoft recomenda-o.

    Ativado: só o mosaico separado tem as ligações.
    Desativado: as ligações estão no mosaico da palavra-passe. O cliente encapsula e oculta o respetivo fornecedor.
    Não configurado: aplica-se a escolha da instalação. Uma nova instalação mostra apenas o mosaico separado.
TileTexts = Definir o texto do mosaico
TileTexts_Help =
    O texto do mosaico, para cada idioma.

    Ativado: o nome de cada valor é um idioma, como en ou de-DE, e o valor é o texto.
    Desativado ou não configurado: é apresentado o texto do próprio cliente.
LinkTexts = Definir o texto da ligação
LinkTexts_Help =
    O texto da ligação, para cada idioma.

    Ativado: o nome de cada valor é um idioma, como en ou de-DE, e o valor é o texto.
    Desativado ou não configurado: é apresentado o texto do próprio cliente.
DesktopShortcut = Colocar um atalho no ambiente de trabalho
DesktopShortcut_Help =
    Determina se os utilizadores têm um atalho para o site de Self-Service no ambiente de trabalho.

    Ativado: o atalho é criado.
    Desativado ou não configurado: não existe atalho.
StartMenuShortcut = Colocar um atalho no menu Iniciar
StartMenuShortcut_Help =
    Determina se os utilizadores têm um atalho para o site de Self-Service no menu Iniciar.

    Ativado: o atalho é criado.
    Desativado ou não configurado: não existe atalho.
ToastRecurrence = Lembrar os utilizadores de se registarem
ToastRecurrence_Help =
    Determina se, e com que frequência, os utilizadores são lembrados de se registarem ou de atualizarem o perfil.

    Ativado: com este intervalo, em minutos.
    Desativado: nunca.
    Não configurado: de 5 em 5 minutos.
OfflineResetButton = Mostrar o botão de reposição offline da palavra-passe
OfflineResetButton_Help =
    Determina se o ecrã de início de sessão disponibiliza a reposição da palavra-passe num computador sem ligação ao domínio, bem como o texto do botão.

    Ativado: o botão é apresentado. O computador cria um par de chaves e publica a chave pública sob a respetiva conta, pelo que tem de contactar uma vez um controlador de domínio. O nome de cada valor da lista é um idioma e o valor é o texto; na falta de uma entrada, é apresentado o texto do próprio cliente.
    Desativado ou não configurado: o botão não é apresentado. O computador retira e elimina a sua chave.
SharedSecretReaders = Escolher quem pode ler o segredo partilhado (ignorado)
SharedSecretReaders_Help =
    O produto substituído guardava um segredo sob cada conta de computador e esta definição indicava quem o podia ler.

    O cliente ignora-a. Publica apenas uma chave pública, pelo que não é necessário conceder nenhuma permissão.
Log = Definir o que o cliente regista
Log_Help =
    A quantidade de informação que o cliente escreve no registo, e onde. Cada nível inclui os anteriores. Um registo é constituído por dois ficheiros de 1 MiB cada e não contém palavras-passe, chaves nem códigos de resposta.

    Ativado: o cliente utiliza este nível e, se for indicada, esta pasta. Indique uma pasta em que só os administradores e o sistema possam escrever.
    Desativado ou não configurado: o nível é Informações e o registo fica na pasta do próprio cliente.
Log_None = Nenhum
Log_Error = Erro
Log_Warning = Aviso
Log_Info = Informações
Log_All = Tudo
label-SelfServiceUrl = URL do Self-Service:
label-OverrideUrl = URL de substituição:
label-RealmAffinity = ID do realm:
label-MaximumConnectionAttempts = Número máximo de tentativas:
label-RefreshIntervalMinutes = Minutos:
label-ProxyServer = Servidor proxy, por exemplo http://proxy.example.com:8080:
label-ProxyScriptUrl = Script de configuração, por exemplo http://proxy.example.com/proxy.pac:
label-ProxyBypass = Anfitriões que ignoram o servidor proxy:
label-ProxyDirectFallback = Ligar diretamente quando não for possível contactar o servidor proxy
label-CredentialProviderGuid = GUID do fornecedor de credenciais:
label-TileTexts = Idioma e texto:
label-LinkTexts = Idioma e texto:
label-ToastRecurrenceMinutes = Minutos entre dois lembretes:
label-OfflineResetTexts = Idioma e texto:
label-SharedSecretReaders = Utilizadores e grupos:
label-LogLevel = Nível:
label-LogFolder = Pasta:
