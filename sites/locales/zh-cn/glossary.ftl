# Not: 口令
password = 密码
# Not: 重设
reset = 重置
# Not: 修改密码
change = 更改
unlock = 解锁
# Not: 帐户, 帐号, 账号
account = 账户
user-name = 用户名
# Not: 登陆, 登入
sign-in = 登录
# Not: 登录界面
logon-screen = 登录屏幕
domain = 域
# Not: 帮助台
helpdesk = 服务台
self-service = 自助服务
# Not: 通行码, 通行证
passcode = 临时访问码
code = 验证码
# Not: 电邮
email = 电子邮件
# Not: 备用码, 恢复代码
recovery-code = 恢复码
passkey = 通行密钥
authenticator-app = 身份验证器应用
# Not: 密保问题
security-question = 安全问题
# Not: 验证方法, 认证方式
method = 验证方式
register = 注册
# Not: 政策
policy = 策略
# Not: 呼叫者, 主叫, 致电者
caller = 来电者
# Not: 身份提供商
identity-provider = 身份提供程序
# Not: 挑战
challenge = 质询码
# Not: 应答码
response = 响应码
