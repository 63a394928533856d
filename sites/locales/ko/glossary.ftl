# Not: 비밀번호, 패스워드
password = 암호
# Not: 초기화, 리셋
reset = 재설정
change = 변경
unlock = 잠금 해제
account = 계정
# Not: 사용자명
user-name = 사용자 이름
sign-in = 로그인
# Not: 로그인 화면
logon-screen = 로그온 화면
domain = 도메인
# Not: 헬프 데스크, 서비스 데스크
helpdesk = 헬프데스크
# Not: 셀프서비스
self-service = 셀프 서비스
# Not: 임시 패스, 패스코드, 출입증
passcode = 임시 액세스 코드
code = 코드
# Not: 전자 메일, 전자 우편
email = 이메일
# Not: 백업 코드
recovery-code = 복구 코드
passkey = 패스키
authenticator-app = 인증 앱
# Not: 비밀 질문
security-question = 보안 질문
# Not: 인증 방식
method = 인증 방법
register = 등록
policy = 정책
# Not: 발신자, 통화자, 전화한 사람
caller = 문의자
# Not: ID 제공자
identity-provider = ID 공급자
# Not: 도전 코드
challenge = 챌린지 코드
response = 응답 코드
