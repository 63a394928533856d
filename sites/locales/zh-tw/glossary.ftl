password = 密碼
# Not: 重置
reset = 重設
# Not: 更改, 修改密碼
change = 變更
# Not: 解鎖
unlock = 解除鎖定
# Not: 帳號, 賬戶
account = 帳戶
# Not: 用戶名
user-name = 使用者名稱
# Not: 登陸
sign-in = 登入
logon-screen = 登入畫面
domain = 網域
# Not: 服務臺, 幫助台
helpdesk = 服務台
self-service = 自助服務
# Not: 通行碼, 通行證
passcode = 臨時存取碼
code = 驗證碼
# Not: 電郵
email = 電子郵件
# Not: 恢復碼, 備用碼
recovery-code = 復原碼
# Not: 通行密鑰, 通行金鑰
passkey = 密碼金鑰
authenticator-app = 驗證器應用程式
# Not: 安全問題
security-question = 安全性問題
# Not: 驗證方式, 認證方式
method = 驗證方法
register = 註冊
# Not: 政策, 策略
policy = 原則
# Not: 呼叫者, 發話者, 致電者
caller = 來電者
identity-provider = 身分識別提供者
# Not: 質詢碼
challenge = 挑戰碼
# Not: 響應碼
response = 回應碼
