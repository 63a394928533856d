# As in English
displayName = passquorum Secure Password Extension
description = Secure Password Extension 客户端的组策略设置。
SUPPORTED_Client = 安装了 Windows 版 passquorum 客户端的计算机
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = 自助服务站点的位置
Category_Proxy = 代理服务器
Category_LogonScreen = 登录屏幕
Category_Reminders = 快捷方式和提醒
Category_OfflineReset = 脱机密码重置
Category_Log = 日志记录
SelfServiceUrl = 指定自助服务 URL
SelfServiceUrl_Help =
    客户端在没有可用的服务连接点时打开的 URL。未连接到域的计算机会使用上次读取的连接点。

    已启用：客户端在这种情况下使用此 URL。
    已禁用或未配置：如果没有服务连接点，客户端就没有 URL。

    请输入负载均衡器或节点的完整 URL，例如 https://pw.example.com/PMUser/ 。替代 URL 优先。
OverrideUrl = 替代自助服务 URL
OverrideUrl_Help =
    客户端打开的 URL，用于代替服务连接点中的 URL。

    已启用：客户端打开此 URL，但仍从连接点读取用于脱机重置的密钥。
    已禁用或未配置：客户端先使用最新的服务连接点，其次使用上述自助服务 URL。
RealmAffinity = 将客户端绑定到一个领域
RealmAffinity_Help =
    如果多个领域或产品在一个域中发布服务连接点，客户端会使用其中最新的一个。

    已启用：客户端仅使用此领域的连接点。passquorum directory point list 会显示领域的 ID。
    已禁用或未配置：客户端使用任意连接点。对于脱机重置，客户端会继续使用其注册的领域。
ConnectionAttempts = 限制连接尝试次数
ConnectionAttempts_Help =
    客户端在显示错误之前尝试的 URL 数量。

    已启用：尝试指定的数量。
    已禁用或未配置：尝试 5 个。
RefreshInterval = 指定设置的刷新频率
RefreshInterval_Help =
    客户端重新读取其设置和服务连接点的频率。

    已启用：每隔指定的分钟数。
    已禁用或未配置：每 5 分钟。
EnableProxy = 启用代理服务器访问
EnableProxy_Help =
    从登录屏幕到自助服务站点的连接是否经过代理服务器。

    已启用：连接使用此文件夹中另外两项设置指定的代理服务器。
    已禁用或未配置：直接连接到站点。

    在登录屏幕上还没有人登录，因此无法使用要求用户名和密码的代理。
ProxyRequired = 配置必需的代理设置
ProxyRequired_Help =
    代理服务器的地址或配置脚本 (PAC) 的地址。代理服务器访问需要二者之一；服务器地址优先。

    已启用：客户端使用这些值。
    已禁用或未配置：代理服务器访问无法工作。
ProxyOptional = 配置可选的代理设置
ProxyOptional_Help =
    代理服务器访问的例外。

    已启用：客户端直接连接到列出的主机（用半角分号分隔；* 匹配任意文本）。还可以选择在无法连接代理服务器时直接连接所有主机。
    已禁用或未配置：没有例外。
LinkProvider = 选择显示链接的凭据提供程序
LinkProvider_Help =
    在其磁贴上显示自助服务站点链接的凭据提供程序。

    已启用：具有此 GUID（用大括号括起）的提供程序。
    已禁用或未配置：Windows 的密码提供程序。
SeparateTile = 显示单独的磁贴
SeparateTile_Help =
    登录屏幕上是否有自助服务站点的单独磁贴。

    已启用：显示磁贴。
    已禁用或未配置：仅显示链接。
SeparateTileOnly = 仅显示单独的磁贴
SeparateTileOnly_Help =
    客户端是否保持 Windows 的所有凭据提供程序不变。Microsoft 建议这样做。

    已启用：仅单独的磁贴上有链接。
    已禁用：链接位于密码磁贴上。客户端会包装并隐藏其提供程序。
    未配置：采用安装时的选择。新安装仅显示单独的磁贴。
TileTexts = 设置磁贴的文本
TileTexts_Help =
    每种语言的磁贴文本。

    已启用：每个值的名称是语言（如 en 或 de-DE），值是文本。
    已禁用或未配置：显示客户端自带的文本。
LinkTexts = 设置链接的文本
LinkTexts_Help =
    每种语言的链接文本。

    已启用：每个值的名称是语言（如 en 或 de-DE），值是文本。
    已禁用或未配置：显示客户端自带的文本。
DesktopShortcut = 在桌面上放置快捷方式
DesktopShortcut_Help =
    用户桌面上是否有自助服务站点的快捷方式。

    已启用：创建快捷方式。
    已禁用或未配置：没有快捷方式。
StartMenuShortcut = 在“开始”菜单中放置快捷方式
StartMenuShortcut_Help =
    用户的“开始”菜单中是否有自助服务站点的快捷方式。

    已启用：创建快捷方式。
    已禁用或未配置：没有快捷方式。
ToastRecurrence = 提醒用户注册
ToastRecurrence_Help =
    是否提醒用户注册或更新个人资料，以及提醒的频率。

    已启用：按此间隔（分钟）提醒。
    已禁用：从不提醒。
    未配置：每 5 分钟提醒一次。
OfflineResetButton = 显示脱机密码重置按钮
OfflineResetButton_Help =
    在未连接到域的计算机上，登录屏幕是否提供密码重置，以及其按钮的文本。

    已启用：显示按钮。计算机会创建密钥对并将公钥发布在其账户下，因此必须连接一次域控制器。列表中每个值的名称是语言，值是文本；如果没有条目，则显示客户端自带的文本。
    已禁用或未配置：不显示按钮。计算机会撤销并删除其密钥。
SharedSecretReaders = 选择谁可以读取共享机密（已忽略）
SharedSecretReaders_Help =
    被替换的产品在每个计算机账户下存储一个机密，此设置用于指定其读取者。

    客户端会忽略此设置。它只发布公钥，因此您无需授予任何权限。
Log = 设置客户端记录的内容
Log_Help =
    客户端向日志写入多少内容以及写入位置。每个级别都包含其前面的级别。日志由两个各 1 MiB 的文件组成，不包含密码、密钥或响应码。

    已启用：客户端使用此级别；如果指定了文件夹，则使用该文件夹。请指定只有管理员和系统可以写入的文件夹。
    已禁用或未配置：级别为“信息”，日志位于客户端自己的文件夹中。
Log_None = 无
Log_Error = 错误
Log_Warning = 警告
Log_Info = 信息
Log_All = 全部
label-SelfServiceUrl = 自助服务 URL：
label-OverrideUrl = 替代 URL：
label-RealmAffinity = 领域 ID：
label-MaximumConnectionAttempts = 最大尝试次数：
label-RefreshIntervalMinutes = 分钟：
label-ProxyServer = 代理服务器（例如 http://proxy.example.com:8080）：
label-ProxyScriptUrl = 配置脚本（例如 http://proxy.example.com/proxy.pac）：
label-ProxyBypass = 绕过代理服务器的主机：
label-ProxyDirectFallback = 无法连接代理服务器时直接连接
label-CredentialProviderGuid = 凭据提供程序的 GUID：
label-TileTexts = 语言和文本：
label-LinkTexts = 语言和文本：
label-ToastRecurrenceMinutes = 两次提醒之间的分钟数：
label-OfflineResetTexts = 语言和文本：
label-SharedSecretReaders = 用户和组：
label-LogLevel = 级别：
label-LogFolder = 文件夹：
