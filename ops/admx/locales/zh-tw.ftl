# As in English
displayName = passquorum Secure Password Extension
description = Secure Password Extension 用戶端的群組原則設定。
SUPPORTED_Client = 已安裝 Windows 版 passquorum 用戶端的電腦
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = 自助服務網站的位置
Category_Proxy = Proxy 伺服器
Category_LogonScreen = 登入畫面
Category_Reminders = 捷徑與提醒
Category_OfflineReset = 離線密碼重設
Category_Log = 記錄
SelfServiceUrl = 指定自助服務 URL
SelfServiceUrl_Help =
    用戶端沒有可用的服務連接點時所開啟的 URL。未連上網域的電腦會使用上次讀取的連接點。

    已啟用：用戶端在此情況下會使用這個 URL。
    已停用或尚未設定：若沒有服務連接點，用戶端就沒有 URL。

    請輸入負載平衡器或節點的完整 URL，例如 https://pw.example.com/PMUser/ 。覆寫 URL 優先。
OverrideUrl = 覆寫自助服務 URL
OverrideUrl_Help =
    用戶端所開啟的 URL，用來取代服務連接點中的 URL。

    已啟用：用戶端會開啟這個 URL，但仍會從連接點讀取離線重設所用的金鑰。
    已停用或尚未設定：用戶端會先使用最新的服務連接點，其次使用上述的自助服務 URL。
RealmAffinity = 將用戶端繫結至單一領域
RealmAffinity_Help =
    如果有多個領域或產品在網域中發佈服務連接點，用戶端會使用其中最新的一個。

    已啟用：用戶端只使用此領域的連接點。passquorum directory point list 會顯示領域的識別碼。
    已停用或尚未設定：用戶端會使用任何連接點。至於離線重設，用戶端會繼續使用當初註冊的領域。
ConnectionAttempts = 限制連線嘗試次數
ConnectionAttempts_Help =
    用戶端在顯示錯誤之前嘗試的 URL 數目。

    已啟用：嘗試指定的數目。
    已停用或尚未設定：嘗試 5 個。
RefreshInterval = 指定設定的重新整理頻率
RefreshInterval_Help =
    用戶端重新讀取其設定與服務連接點的頻率。

    已啟用：每隔指定的分鐘數。
    已停用或尚未設定：每 5 分鐘。
EnableProxy = 啟用 Proxy 伺服器存取
EnableProxy_Help =
    從登入畫面到自助服務網站的連線是否經由 Proxy 伺服器。

    已啟用：連線會使用此資料夾中另外兩項設定所指定的 Proxy 伺服器。
    已停用或尚未設定：直接連線到網站。

    在登入畫面時還沒有人登入，因此無法使用要求使用者名稱與密碼的 Proxy。
ProxyRequired = 設定必要的 Proxy 設定
ProxyRequired_Help =
    Proxy 伺服器的位址或設定指令碼 (PAC) 的位址。Proxy 伺服器存取需要其中之一；伺服器位址優先。

    已啟用：用戶端會使用這些值。
    已停用或尚未設定：Proxy 伺服器存取無法運作。
ProxyOptional = 設定選用的 Proxy 設定
ProxyOptional_Help =
    Proxy 伺服器存取的例外。

    已啟用：用戶端會直接連線到列出的主機（以半形分號分隔；* 代表任何文字）。也可選擇在無法連線到 Proxy 伺服器時直接連線到所有主機。
    已停用或尚未設定：沒有例外。
LinkProvider = 選擇顯示連結的認證提供者
LinkProvider_Help =
    在其磚上顯示自助服務網站連結的認證提供者。

    已啟用：具有此 GUID（以大括弧括住）的提供者。
    已停用或尚未設定：Windows 的密碼提供者。
SeparateTile = 顯示獨立的磚
SeparateTile_Help =
    登入畫面上是否有自助服務網站的獨立磚。

    已啟用：顯示磚。
    已停用或尚未設定：只顯示連結。
SeparateTileOnly = 只顯示獨立的磚
SeparateTileOnly_Help =
    用戶端是否讓 Windows 的所有認證提供者維持不變。Microsoft 建議這麼做。

    已啟用：只有獨立的磚上有連結。
    已停用：連結位於密碼磚上。用戶端會包裝並隱藏其提供者。
    尚未設定：採用安裝時的選擇。新安裝只顯示獨立的磚。
TileTexts = 設定磚的文字
TileTexts_Help =
    各語言的磚文字。

    已啟用：每個值的名稱是語言（例如 en 或 de-DE），值則是文字。
    已停用或尚未設定：顯示用戶端內建的文字。
LinkTexts = 設定連結的文字
LinkTexts_Help =
    各語言的連結文字。

    已啟用：每個值的名稱是語言（例如 en 或 de-DE），值則是文字。
    已停用或尚未設定：顯示用戶端內建的文字。
DesktopShortcut = 在桌面上放置捷徑
DesktopShortcut_Help =
    使用者的桌面上是否有自助服務網站的捷徑。

    已啟用：建立捷徑。
    已停用或尚未設定：沒有捷徑。
StartMenuShortcut = 在「開始」功能表中放置捷徑
StartMenuShortcut_Help =
    使用者的「開始」功能表中是否有自助服務網站的捷徑。

    已啟用：建立捷徑。
    已停用或尚未設定：沒有捷徑。
ToastRecurrence = 提醒使用者註冊
ToastRecurrence_Help =
    是否提醒使用者註冊或更新設定檔，以及提醒的頻率。

    已啟用：依此間隔（分鐘）提醒。
    已停用：永不提醒。
    尚未設定：每 5 分鐘提醒一次。
OfflineResetButton = 顯示離線密碼重設按鈕
OfflineResetButton_Help =
    在未連上網域的電腦上，登入畫面是否提供密碼重設，以及其按鈕的文字。

    已啟用：顯示按鈕。電腦會建立金鑰組，並將公開金鑰發佈在其帳戶之下，因此必須連線到網域控制站一次。清單中每個值的名稱是語言，值則是文字；若沒有項目，則顯示用戶端內建的文字。
    已停用或尚未設定：不顯示按鈕。電腦會撤銷並刪除其金鑰。
SharedSecretReaders = 選擇誰可以讀取共用祕密（已忽略）
SharedSecretReaders_Help =
    被取代的產品會在每個電腦帳戶之下儲存一個祕密，此設定用來指定其讀取者。

    用戶端會忽略此設定。用戶端只發佈公開金鑰，因此您不需要授與任何權限。
Log = 設定用戶端記錄的內容
Log_Help =
    用戶端寫入記錄檔的詳細程度及位置。每個層級都包含在它之前的層級。記錄檔由兩個各 1 MiB 的檔案組成，不含密碼、金鑰或回應碼。

    已啟用：用戶端會使用此層級；若指定了資料夾，則使用該資料夾。請指定只有系統管理員與系統可以寫入的資料夾。
    已停用或尚未設定：層級為「資訊」，記錄檔位於用戶端自己的資料夾中。
Log_None = 無
Log_Error = 錯誤
Log_Warning = 警告
Log_Info = 資訊
Log_All = 全部
label-SelfServiceUrl = 自助服務 URL：
label-OverrideUrl = 覆寫 URL：
label-RealmAffinity = 領域識別碼：
label-MaximumConnectionAttempts = 嘗試次數上限：
label-RefreshIntervalMinutes = 分鐘：
label-ProxyServer = Proxy 伺服器（例如 http://proxy.example.com:8080）：
label-ProxyScriptUrl = 設定指令碼（例如 http://proxy.example.com/proxy.pac）：
label-ProxyBypass = 略過 Proxy 伺服器的主機：
label-ProxyDirectFallback = 無法連線到 Proxy 伺服器時直接連線
label-CredentialProviderGuid = 認證提供者的 GUID：
label-TileTexts = 語言與文字：
label-LinkTexts = 語言與文字：
label-ToastRecurrenceMinutes = 兩次提醒之間的分鐘數：
label-OfflineResetTexts = 語言與文字：
label-SharedSecretReaders = 使用者與群組：
label-LogLevel = 層級：
label-LogFolder = 資料夾：
