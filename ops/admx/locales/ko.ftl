# As in English
displayName = passquorum Secure Password Extension
description = Secure Password Extension 클라이언트의 그룹 정책 설정입니다.
SUPPORTED_Client = Windows용 passquorum 클라이언트가 설치된 컴퓨터
# As in English
Category_Spe = passquorum Secure Password Extension
Category_Location = 셀프 서비스 사이트 위치
Category_Proxy = 프록시 서버
Category_LogonScreen = 로그온 화면
Category_Reminders = 바로 가기 및 미리 알림
Category_OfflineReset = 오프라인 암호 재설정
Category_Log = 로깅
SelfServiceUrl = 셀프 서비스 URL 지정
SelfServiceUrl_Help =
    사용 가능한 서비스 연결 지점이 없을 때 클라이언트가 여는 URL입니다. 도메인 외부에 있는 컴퓨터는 마지막으로 읽은 연결 지점을 사용합니다.

    사용: 이러한 경우 클라이언트가 이 URL을 사용합니다.
    사용 안 함 또는 구성되지 않음: 서비스 연결 지점이 없으면 클라이언트에 URL이 없습니다.

    부하 분산 장치 또는 노드의 전체 URL을 입력하세요(예: https://pw.example.com/PMUser/). 재정의 URL이 우선합니다.
OverrideUrl = 셀프 서비스 URL 재정의
OverrideUrl_Help =
    클라이언트가 서비스 연결 지점의 URL 대신 여는 URL입니다.

    사용: 클라이언트가 이 URL을 엽니다. 오프라인 재설정용 키는 계속 연결 지점에서 읽습니다.
    사용 안 함 또는 구성되지 않음: 클라이언트가 최신 서비스 연결 지점을 사용하고, 그다음으로 위의 셀프 서비스 URL을 사용합니다.
RealmAffinity = 클라이언트를 하나의 영역에 바인딩
RealmAffinity_Help =
    여러 영역(realm)이나 제품이 한 도메인에 서비스 연결 지점을 게시하면 클라이언트는 그중 최신 연결 지점을 사용합니다.

    사용: 클라이언트가 이 영역의 연결 지점만 사용합니다. 영역 ID는 passquorum directory point list 명령으로 확인할 수 있습니다.
    사용 안 함 또는 구성되지 않음: 클라이언트가 어느 연결 지점이든 사용합니다. 오프라인 재설정에는 등록했던 영역을 계속 사용합니다.
ConnectionAttempts = 연결 시도 횟수 제한
ConnectionAttempts_Help =
    클라이언트가 오류를 표시하기 전에 시도하는 URL의 수입니다.

    사용: 지정한 수만큼 시도합니다.
    사용 안 함 또는 구성되지 않음: 5개를 시도합니다.
RefreshInterval = 설정 새로 고침 주기 지정
RefreshInterval_Help =
    클라이언트가 설정과 서비스 연결 지점을 다시 읽는 주기입니다.

    사용: 지정한 시간(분)마다 읽습니다.
    사용 안 함 또는 구성되지 않음: 5분마다 읽습니다.
EnableProxy = 프록시 서버 액세스 사용
EnableProxy_Help =
    로그온 화면에서 셀프 서비스 사이트에 연결할 때 프록시 서버를 거칠지 여부입니다.

    사용: 이 폴더의 다른 두 설정에 지정된 프록시 서버를 사용합니다.
    사용 안 함 또는 구성되지 않음: 사이트에 직접 연결합니다.

    로그온 화면에서는 로그인한 사용자가 없으므로 사용자 이름과 암호를 요구하는 프록시는 사용할 수 없습니다.
ProxyRequired = 필수 프록시 설정 구성
ProxyRequired_Help =
    프록시 서버 또는 구성 스크립트(PAC)의 주소입니다. 프록시 서버 액세스에는 둘 중 하나가 필요하며 프록시 서버 주소가 우선합니다.

    사용: 클라이언트가 이 값을 사용합니다.
    사용 안 함 또는 구성되지 않음: 프록시 서버 액세스가 작동하지 않습니다.
ProxyOptional = 선택적 프록시 설정 구성
ProxyOptional_Help =
    프록시 서버 액세스의 예외입니다.

    사용: 클라이언트가 나열된 호스트에 직접 연결합니다(세미콜론으로 구분하며 *는 모든 텍스트와 일치). 프록시 서버에 연결할 수 없을 때 모든 호스트에 직접 연결하도록 선택할 수도 있습니다.
    사용 안 함 또는 구성되지 않음: 예외가 없습니다.
LinkProvider = 링크를 표시할 자격 증명 공급자 선택
LinkProvider_Help =
    타일에 셀프 서비스 사이트 링크를 표시할 자격 증명 공급자입니다.

    사용: 이 GUID(중괄호 포함)의 공급자를 사용합니다.
    사용 안 함 또는 구성되지 않음: Windows의 암호 공급자를 사용합니다.
SeparateTile = 별도의 타일 표시
SeparateTile_Help =
    로그온 화면에 셀프 서비스 사이트용 타일을 별도로 표시할지 여부입니다.

    사용: 타일이 표시됩니다.
    사용 안 함 또는 구성되지 않음: 링크만 표시됩니다.
SeparateTileOnly = 별도의 타일만 표시
SeparateTileOnly_Help =
    클라이언트가 Windows의 모든 자격 증명 공급자를 변경하지 않고 그대로 둘지 여부입니다. Microsoft는 이를 권장합니다.

    사용: 별도의 타일에만 링크가 표시됩니다.
    사용 안 함: 암호 타일에 링크가 표시됩니다. 클라이언트가 해당 공급자를 래핑하고 숨깁니다.
    구성되지 않음: 설치할 때의 선택이 적용됩니다. 새로 설치하면 별도의 타일만 표시됩니다.
TileTexts = 타일 텍스트 설정
TileTexts_Help =
    언어별 타일 텍스트입니다.

    사용: 각 값의 이름은 언어(예: en 또는 de-DE)이고 값은 텍스트입니다.
    사용 안 함 또는 구성되지 않음: 클라이언트의 기본 텍스트가 표시됩니다.
LinkTexts = 링크 텍스트 설정
LinkTexts_Help =
    언어별 링크 텍스트입니다.

    사용: 각 값의 이름은 언어(예: en 또는 de-DE)이고 값은 텍스트입니다.
    사용 안 함 또는 구성되지 않음: 클라이언트의 기본 텍스트가 표시됩니다.
DesktopShortcut = 바탕 화면에 바로 가기 만들기
DesktopShortcut_Help =
    사용자의 바탕 화면에 셀프 서비스 사이트 바로 가기를 둘지 여부입니다.

    사용: 바로 가기가 만들어집니다.
    사용 안 함 또는 구성되지 않음: 바로 가기가 없습니다.
StartMenuShortcut = 시작 메뉴에 바로 가기 만들기
StartMenuShortcut_Help =
    사용자의 시작 메뉴에 셀프 서비스 사이트 바로 가기를 둘지 여부입니다.

    사용: 바로 가기가 만들어집니다.
    사용 안 함 또는 구성되지 않음: 바로 가기가 없습니다.
ToastRecurrence = 사용자에게 등록 미리 알림 표시
ToastRecurrence_Help =
    사용자에게 등록이나 프로필 업데이트를 알릴지 여부와 그 주기입니다.

    사용: 지정한 간격(분)으로 알립니다.
    사용 안 함: 알리지 않습니다.
    구성되지 않음: 5분마다 알립니다.
OfflineResetButton = 오프라인 암호 재설정 단추 표시
OfflineResetButton_Help =
    도메인에 연결되지 않은 컴퓨터의 로그온 화면에서 암호 재설정을 제공할지 여부와 해당 단추의 텍스트입니다.

    사용: 단추가 표시됩니다. 컴퓨터가 키 쌍을 만들고 자신의 계정 아래에 공개 키를 게시하므로 도메인 컨트롤러에 한 번은 연결되어야 합니다. 목록에서 각 값의 이름은 언어이고 값은 텍스트입니다. 항목이 없으면 클라이언트의 기본 텍스트가 표시됩니다.
    사용 안 함 또는 구성되지 않음: 단추가 표시되지 않습니다. 컴퓨터가 자신의 키를 철회하고 삭제합니다.
SharedSecretReaders = 공유 비밀을 읽을 수 있는 사용자 선택(무시됨)
SharedSecretReaders_Help =
    교체되기 전의 제품은 각 컴퓨터 계정 아래에 비밀을 저장했으며, 이 설정으로 비밀을 읽을 수 있는 사용자를 지정했습니다.

    클라이언트는 이 설정을 무시합니다. 공개 키만 게시하므로 어떤 권한도 부여할 필요가 없습니다.
Log = 클라이언트가 기록할 내용 설정
Log_Help =
    클라이언트가 로그에 기록하는 양과 위치입니다. 각 수준에는 그 앞의 수준이 포함됩니다. 로그는 각각 1MiB인 파일 두 개로 이루어지며 암호, 키 또는 응답 코드는 포함하지 않습니다.

    사용: 클라이언트가 이 수준을 사용하며, 폴더를 지정하면 해당 폴더를 사용합니다. 관리자와 시스템만 쓸 수 있는 폴더를 지정하세요.
    사용 안 함 또는 구성되지 않음: 수준은 “정보”이며 로그는 클라이언트 자체 폴더에 저장됩니다.
Log_None = 없음
Log_Error = 오류
Log_Warning = 경고
Log_Info = 정보
Log_All = 모두
label-SelfServiceUrl = 셀프 서비스 URL:
label-OverrideUrl = 재정의 URL:
label-RealmAffinity = 영역 ID:
label-MaximumConnectionAttempts = 최대 시도 횟수:
label-RefreshIntervalMinutes = 분:
label-ProxyServer = 프록시 서버(예: http://proxy.example.com:8080):
label-ProxyScriptUrl = 구성 스크립트(예: http://proxy.example.com/proxy.pac):
label-ProxyBypass = 프록시 서버를 거치지 않는 호스트:
label-ProxyDirectFallback = 프록시 서버에 연결할 수 없으면 직접 연결
label-CredentialProviderGuid = 자격 증명 공급자의 GUID:
label-TileTexts = 언어 및 텍스트:
label-LinkTexts = 언어 및 텍스트:
label-ToastRecurrenceMinutes = 미리 알림 간격(분):
label-OfflineResetTexts = 언어 및 텍스트:
label-SharedSecretReaders = 사용자 및 그룹:
label-LogLevel = 수준:
label-LogFolder = 폴더:
