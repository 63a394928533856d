# As in English
displayName = passquorum Secure Password Extension
description = Secure Password Extension クライアントのグループ ポリシー設定です。
SUPPORTED_Client = Windows 用 passquorum クライアントがインストールされたコンピューター
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = セルフサービスサイトの場所
Category_Proxy = プロキシサーバー
Category_LogonScreen = ログオン画面
Category_Reminders = ショートカットとリマインダー
Category_OfflineReset = オフラインでのパスワードリセット
Category_Log = ログ記録
SelfServiceUrl = セルフサービスの URL を指定する
SelfServiceUrl_Help =
    使用できるサービス接続ポイントがない場合に、クライアントが開く URL です。ドメインから離れているコンピューターは、最後に読み取った接続ポイントを使用します。

    有効: その場合、クライアントはこの URL を使用します。
    無効または未構成: サービス接続ポイントがなければ、クライアントが使用できる URL はありません。

    https://pw.example.com/PMUser/ のように、ロードバランサーまたはノードの完全な URL を入力してください。上書き URL の方が優先されます。
OverrideUrl = セルフサービスの URL を上書きする
OverrideUrl_Help =
    サービス接続ポイントの URL の代わりに、クライアントが開く URL です。

    有効: クライアントはこの URL を開きます。オフラインリセット用のキーは、引き続き接続ポイントから読み取ります。
    無効または未構成: クライアントは最新のサービス接続ポイントを使用し、次に上記のセルフサービスの URL を使用します。
RealmAffinity = クライアントを 1 つの領域に固定する
RealmAffinity_Help =
    複数の領域または製品がドメインにサービス接続ポイントを公開している場合、クライアントはその中で最新のものを使用します。

    有効: クライアントはこの領域の接続ポイントだけを使用します。領域の ID は passquorum directory point list で確認できます。
    無効または未構成: クライアントは任意の接続ポイントを使用します。オフラインリセットでは、登録先の領域を使い続けます。
ConnectionAttempts = 接続の試行回数を制限する
ConnectionAttempts_Help =
    エラーを表示するまでに、クライアントが試す URL の数です。

    有効: 指定した数だけ試します。
    無効または未構成: 5 個試します。
RefreshInterval = 設定の更新間隔を指定する
RefreshInterval_Help =
    クライアントが設定とサービス接続ポイントを読み取り直す間隔です。

    有効: 指定した分数ごとに読み取ります。
    無効または未構成: 5 分ごとに読み取ります。
EnableProxy = プロキシサーバー経由のアクセスを有効にする
EnableProxy_Help =
    ログオン画面からセルフサービスサイトへの接続で、プロキシサーバーを経由するかどうかを指定します。

    有効: このフォルダーの他の 2 つの設定で指定したプロキシサーバーを使用します。
    無効または未構成: サイトに直接接続します。

    ログオン画面では誰もサインインしていないため、ユーザー名とパスワードを要求するプロキシは使用できません。
ProxyRequired = 必須のプロキシ設定を構成する
ProxyRequired_Help =
    プロキシサーバーのアドレス、または構成スクリプト (PAC) のアドレスです。プロキシサーバー経由のアクセスにはどちらか一方が必要で、サーバーのアドレスが優先されます。

    有効: クライアントはこれらの値を使用します。
    無効または未構成: プロキシサーバー経由のアクセスは機能しません。
ProxyOptional = オプションのプロキシ設定を構成する
ProxyOptional_Help =
    プロキシサーバー経由のアクセスの例外です。

    有効: クライアントは一覧のホストに直接接続します (セミコロンで区切ります。* は任意の文字列に一致します)。プロキシサーバーに接続できないときに、すべてのホストに直接接続させることもできます。
    無効または未構成: 例外はありません。
LinkProvider = リンクを表示する資格情報プロバイダーを選択する
LinkProvider_Help =
    セルフサービスサイトへのリンクをタイルに表示する資格情報プロバイダーです。

    有効: この GUID (中かっこで囲みます) のプロバイダー。
    無効または未構成: Windows のパスワードプロバイダー。
SeparateTile = 専用のタイルを表示する
SeparateTile_Help =
    ログオン画面にセルフサービスサイト専用のタイルを表示するかどうかを指定します。

    有効: タイルが表示されます。
    無効または未構成: リンクだけが表示されます。
SeparateTileOnly = 専用のタイルだけを表示する
SeparateTileOnly_Help =
    クライアントが Windows の資格情報プロバイダーを一切変更しないかどうかを指定します。Microsoft はこれを推奨しています。

    有効: リンクは専用のタイルにだけ表示されます。
    無効: リンクはパスワードのタイルに表示されます。クライアントはそのプロバイダーをラップして非表示にします。
    未構成: インストール時の選択が適用されます。新規インストールでは専用のタイルだけが表示されます。
TileTexts = タイルのテキストを設定する
TileTexts_Help =
    言語ごとのタイルのテキストです。

    有効: 各値の名前には en や de-DE などの言語を、値にはテキストを指定します。
    無効または未構成: クライアントの既定のテキストが表示されます。
LinkTexts = リンクのテキストを設定する
LinkTexts_Help =
    言語ごとのリンクのテキストです。

    有効: 各値の名前には en や de-DE などの言語を、値にはテキストを指定します。
    無効または未構成: クライアントの既定のテキストが表示されます。
DesktopShortcut = デスクトップにショートカットを配置する
DesktopShortcut_Help =
    ユーザーのデスクトップにセルフサービスサイトへのショートカットを配置するかどうかを指定します。

    有効: ショートカットが作成されます。
    無効または未構成: ショートカットはありません。
StartMenuShortcut = スタートメニューにショートカットを配置する
StartMenuShortcut_Help =
    ユーザーのスタートメニューにセルフサービスサイトへのショートカットを配置するかどうかを指定します。

    有効: ショートカットが作成されます。
    無効または未構成: ショートカットはありません。
ToastRecurrence = ユーザーに登録を促す
ToastRecurrence_Help =
    登録やプロファイルの更新をユーザーに促すかどうかと、その間隔を指定します。

    有効: 指定した間隔 (分) で通知します。
    無効: 通知しません。
    未構成: 5 分ごとに通知します。
OfflineResetButton = オフラインでのパスワードリセットのボタンを表示する
OfflineResetButton_Help =
    ドメインに接続されていないコンピューターのログオン画面でパスワードのリセットを提供するかどうかと、そのボタンのテキストを指定します。

    有効: ボタンが表示されます。コンピューターはキーペアを作成し、公開キーを自身のアカウントの下に公開するため、一度ドメインコントローラーに接続する必要があります。一覧の各値の名前には言語を、値にはテキストを指定します。エントリがない場合は、クライアントの既定のテキストが表示されます。
    無効または未構成: ボタンは表示されません。コンピューターはキーの公開を取り消し、キーを削除します。
SharedSecretReaders = 共有シークレットを読み取れるユーザーを選択する (無視されます)
SharedSecretReaders_Help =
    置き換え前の製品は各コンピューターアカウントの下にシークレットを保存しており、この設定でその読み取りを許可する対象を指定していました。

    クライアントはこの設定を無視します。公開するのは公開キーだけなので、アクセス許可を付与する必要はありません。
Log = クライアントがログに記録する内容を設定する
Log_Help =
    クライアントがログに書き込む量と場所です。各レベルには、それより前のレベルが含まれます。ログは各 1 MiB の 2 つのファイルで構成され、パスワード、キー、応答コードは含まれません。

    有効: クライアントはこのレベルを使用し、フォルダーを指定した場合はそのフォルダーを使用します。管理者とシステムだけが書き込めるフォルダーを指定してください。
    無効または未構成: レベルは「情報」で、ログはクライアント自身のフォルダーに保存されます。
Log_None = なし
Log_Error = エラー
Log_Warning = 警告
Log_Info = 情報
Log_All = すべて
label-SelfServiceUrl = セルフサービスの URL:
label-OverrideUrl = 上書き URL:
label-RealmAffinity = 領域 ID:
label-MaximumConnectionAttempts = 最大試行回数:
label-RefreshIntervalMinutes = 分:
label-ProxyServer = プロキシサーバー (例: http://proxy.example.com:8080):
label-ProxyScriptUrl = 構成スクリプト (例: http://proxy.example.com/proxy.pac):
label-ProxyBypass = プロキシサーバーを経由しないホスト:
label-ProxyDirectFallback = プロキシサーバーに接続できないときは直接接続する
label-CredentialProviderGuid = 資格情報プロバイダーの GUID:
label-TileTexts = 言語とテキスト:
label-LinkTexts = 言語とテキスト:
label-ToastRecurrenceMinutes = リマインダーの間隔 (分):
label-OfflineResetTexts = 言語とテキスト:
label-SharedSecretReaders = ユーザーとグループ:
label-LogLevel = レベル:
label-LogFolder = フォルダー:
