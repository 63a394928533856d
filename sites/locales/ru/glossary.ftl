password = пароль
reset = сбросить
change = изменить
unlock = разблокировать
# Not: аккаунт, учётн
account = учетная запись
# Not: логин
user-name = имя пользователя
sign-in = войти
logon-screen = экран входа
domain = домен
# Not: техподдержк, хелпдеск
helpdesk = служба поддержки
self-service = самообслуживание
# Not: _пропуск_, _пропуска_, _пропуску_, _пропуском_, _пропуске_, _пропусков_
passcode = временный код доступа
code = код
# Not: имейл, емейл, e-mail
email = электронная почта
# Not: резервный код, резервные коды
recovery-code = код восстановления
passkey = ключ доступа
# Not: аутентификатор
authenticator-app = приложение для проверки подлинности
# Not: секретный вопрос, секретные вопросы
security-question = контрольный вопрос
# Not: _метод
method = способ
register = зарегистрировать
policy = политика
# Not: абонент
caller = звонящий
identity-provider = поставщик удостоверений
# Not: код вызова
challenge = код запроса
response = код ответа
