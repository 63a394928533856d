password-reset-subject = 您的密码已重置
password-reset =
    { $user_name }，您好：

    您的账户 { $account } 的密码已于 { $time } 通过“{ $task }”重置。

    如果是您本人操作，则无需采取任何措施。如果不是，请立即联系服务台：可能有他人通过了您的身份验证。

    { $organisation }
    { $site }

password-changed-subject = 您的密码已更改
password-changed =
    { $user_name }，您好：

    您的账户 { $account } 的密码已于 { $time } 更改。

    如果是您本人操作，则无需采取任何措施。如果不是，请立即联系服务台：有他人知道您的密码。

    { $organisation }
    { $site }

account-unlocked-subject = 您的账户已解锁
account-unlocked =
    { $user_name }，您好：

    您的账户 { $account } 已于 { $time } 解锁。您的密码没有更改。

    如果不是您本人操作，请立即联系服务台：可能有他人通过了您的身份验证。

    { $organisation }
    { $site }

registered-subject = 您已注册自助服务
registered =
    { $user_name }，您好：

    您的账户 { $account } 已于 { $time } 注册安全问题。凭借您的答案，您可以自行重置密码和解锁账户。

    如果不是您本人操作，请立即联系服务台。

    { $organisation }
    { $site }

profile-changed-subject = 您的安全问题已更改
profile-changed =
    { $user_name }，您好：

    您的账户 { $account } 的安全问题已于 { $time } 更改。

    如果是您本人操作，则无需采取任何措施。如果不是，请立即联系服务台：可能有他人知道答案，而这些答案可用于重置您的密码。

    { $organisation }
    { $site }

task-done-subject = 已完成：{ $task }
task-done =
    { $user_name }，您好：

    您的账户 { $account } 已于 { $time } 完成“{ $task }”。

    如果不是您本人操作，请立即联系服务台。

    { $organisation }
    { $site }

task-failed-subject = 未完成：{ $task }
task-failed =
    { $user_name }，您好：

    您的账户 { $account } 于 { $time } 未能完成“{ $task }”（{ $reason }）。

    您可以重试。如果再次失败，请联系服务台并提供括号中的代码。如果不是您本人操作，请立即联系服务台。

    { $organisation }
    { $site }

lock-lifted-subject = 服务台已为您解锁自助服务
lock-lifted =
    { $user_name }，您好：

    您的账户 { $account } 的自助服务曾被锁定。服务台已于 { $time } 将其解锁。

    如果您没有提出此请求，请立即联系服务台。

    { $organisation }
    { $site }

helpdesk-reset-subject = 服务台已重置您的密码
helpdesk-reset =
    { $user_name }，您好：

    服务台已于 { $time } 为您的账户 { $account } 设置新密码。您的旧密码已失效。

    如果您没有提出此请求，请立即联系服务台：可能有人冒用您的名义致电。

    { $organisation }
    { $site }

helpdesk-unlocked-subject = 服务台已解锁您的账户
helpdesk-unlocked =
    { $user_name }，您好：

    服务台已于 { $time } 解锁您的账户 { $account }。您的密码没有更改。

    如果您没有提出此请求，请立即联系服务台。

    { $organisation }
    { $site }

account-not-locked-subject = 您的账户并未被锁定
account-not-locked =
    { $user_name }，您好：

    有人于 { $time } 请求解锁您的账户 { $account }，但该账户并未被锁定。您的密码没有更改。

    如果您没有提出此请求，请立即联系服务台。

    { $organisation }
    { $site }

helpdesk-enabled-subject = 服务台已启用您的账户
helpdesk-enabled =
    { $user_name }，您好：

    服务台已于 { $time } 启用您的账户 { $account }。您的密码没有更改。

    如果您没有提出此请求，请立即联系服务台。

    { $organisation }
    { $site }

must-change-password-subject = 您必须更改密码
must-change-password =
    { $user_name }，您好：

    服务台于 { $time } 要求您更改账户 { $account } 的密码。您下次登录时必须设置新密码。

    如果您不清楚原因，请询问服务台。

    { $organisation }
    { $site }

must-update-profile-subject = 请选择新的安全问题
must-update-profile =
    { $user_name }，您好：

    服务台于 { $time } 要求您为账户 { $account } 选择新的安全问题。您下次使用此站点时必须进行选择。

    如果您不清楚原因，请询问服务台。

    { $organisation }
    { $site }

passcode-delivery-subject = 您的临时访问码
passcode-delivery =
    { $user_name }，您好：

    服务台已于 { $time } 为您的账户 { $account } 分配临时访问码。您可以使用一次，以恢复对账户的访问。

    { $code }

    有效期为 { $valid_from } 至 { $expires }。请勿告诉任何人，包括服务台。

    如果您没有提出此请求，请立即联系服务台：可能有人冒用您的名义致电。

    { $organisation }
    { $site }

passcode-assigned-subject = 服务台已为您分配临时访问码
passcode-assigned =
    { $user_name }，您好：

    服务台已于 { $time } 为您的账户 { $account } 分配临时访问码。您可以使用一次，以恢复对账户的访问。

    如果您没有提出此请求，请立即联系服务台：可能有人冒用您的名义致电。

    { $organisation }
    { $site }

staff-passcode-subject = 管理员为您分配了临时访问码
staff-passcode =
    { $user_name }，您好：

    { $account } 的临时访问码只能在工作人员登录时与密码一起使用一次：

    { $site }/helpdesk/
    { $site }/admin/

    如果您没有提出此请求，请立即联系服务台：可能有人冒用您的名义致电。

    { $organisation }

one-time-code-subject = 用于“{ $task }”的验证码
one-time-code =
    { $user_name }，您好：

    您的验证码是 { $code }

    请在要求输入验证码的页面中输入。验证码只能在短时间内使用一次。请勿告诉任何人：服务台绝不会向您索要此验证码。

    如果您没有请求验证码，则说明有他人试图使用您的账户 { $account }。请告知服务台。

    { $organisation }
    { $site }

administrator-done-subject = 自助服务：{ $account } 的“{ $task }”已完成
administrator-done =
    { $user_name }（{ $account }）的“{ $task }”已于 { $time } 完成。

    { $organisation }
    { $site }

objection-link = 不是您本人操作？请通过此链接锁定自助服务。链接七天内有效，仅可使用一次：

report-cleared-subject = 您的报告已结案
report-cleared =
    { $user_name }，您好：

    您的账户 { $account } 的“非本人操作”报告已于 { $time } 结案。自助服务已解锁，所有已暂停且未被删除的验证方式均已恢复。

    如果您没有提出此请求，请立即联系服务台。

    { $organisation }
    { $site }

administrator-recovery-objection-subject = 恢复期间收到“非本人操作”报告 ({ $account })
administrator-recovery-objection =
    收到“非本人操作”报告
    { $user_name } ({ $account }), { $time }

    未执行任何锁定或暂停，因为该邮件涉及在先前报告之后批准的临时访问码。要么他人在查看该邮箱，要么临时访问码给错了人。请询问用户。

    { $organisation }
    { $site }

administrator-objection-subject = 收到“非本人操作”报告 ({ $account })
administrator-objection =
    收到“非本人操作”报告
    { $user_name } ({ $account }), { $time }

    自助服务已锁定 24 小时，相关验证方式已暂停。密码仍然有效。请立即检查该账户：它已列在管理站点的仪表板上。

    { $organisation }
    { $site }

administrator-security-subject = { $organisation } 的安全设置已更改
administrator-security =
    以下更改发生于 { $time }。如果这不在您的预期之内，请立即查看管理站点的审核日志。

    { $site }

administrator-failed-subject = 自助服务：{ $account } 的“{ $task }”失败
administrator-failed =
    { $user_name }（{ $account }）的“{ $task }”于 { $time } 失败：{ $reason }。

    有关详细信息，请查看管理站点的审核日志。

    { $organisation }
    { $site }

test-subject = 来自 { $organisation } 的测试邮件
test =
    这是对 { $organisation } 邮件服务器的测试，发送于 { $time }。

    服务器工作正常，无需采取任何措施。

    { $site }

registration-invitation-subject = 设置密码找回方式
registration-invitation =
    { $user_name }，您好：

    借助自助服务，您可以在忘记密码时自行为账户 { $account } 设置新密码，也可以解锁账户，随时可用，无需致电。请立即注册，只需几分钟：

    { $site }

    { $organisation }

registration-reminder-subject = 提醒：设置密码找回方式
registration-reminder =
    { $user_name }，您好：

    您尚未为账户 { $account } 设置验证身份的方式。如果不设置，您在忘记密码时将无法自行设置新密码。请立即注册，只需几分钟：

    { $site }

    { $organisation }

registration-passcode-subject = 设置密码找回方式
registration-passcode =
    { $user_name }，您好：

    注册 { $account } 需要临时访问码。请向服务台索取临时访问码；工作人员请向管理员索取。然后在此输入该访问码：

    { $site }

    { $organisation }

registration-incomplete-subject = 请再添加一种重置密码的方法
registration-incomplete =
    { $user_name }，您好：

    您需要为 { $account } 再添加一种验证方式，否则忘记密码时可能无法重置。在家中重置可能比在单位需要更多方法。添加只需几分钟：

    { $site }

    { $organisation }

registration-codes-void-subject = 您的恢复码已失效
registration-codes-void =
    { $user_name }，您好：

    此服务在故障后已还原，{ $account } 的恢复码已失效。请使用密码重新注册，以便忘记密码时仍可重置：

    { $site }

    { $organisation }

registration-deadline = 请在 { $deadline } 之前注册。此后需要服务台提供的临时访问码。
registration-location = 您只能在组织的网络内使用密码注册。在其他地方需要服务台提供的临时访问码。

update-invitation-subject = 请更新您的安全问题
update-invitation =
    { $user_name }，您好：

    您的组织更改了安全问题的规则。您的账户 { $account } 的问题已不再符合这些规则。

    请选择新问题，以便您在忘记密码时仍能自行重置。请打开以下地址并更改问题：

    { $site }

    { $organisation }

update-reminder-subject = 提醒：您的安全问题已过时
update-reminder =
    { $user_name }，您好：

    您的账户 { $account } 的安全问题仍不符合您组织的规则。

    请选择新问题。请打开以下地址并更改问题：

    { $site }

    { $organisation }

password-expiry-subject = 您的密码即将过期
password-expiry =
    { $user_name }，您好：

    您的账户 { $account } 的密码将于 { $expires } 过期。过期后，在更改密码之前您将无法用它登录。

    请在过期前在您的计算机上或通过以下地址更改密码：

    { $site }

    { $organisation }

address-code-subject = 用于“{ $task }”的验证码
address-code =
    您好：

    您的验证码是 { $code }

    请在要求输入验证码的页面中输入，以注册此地址。验证码只能在短时间内使用一次。请勿告诉任何人。

    如果您没有请求验证码，则是有人误输入了您的地址。无需采取任何措施。

    { $organisation }
    { $site }

private-address-changed-subject = 您的个人电子邮件地址已更改
private-address-changed =
    { $user_name }，您好：

    您的账户 { $account } 的个人电子邮件地址已于 { $time } 注册、更改或删除。

    如果是您本人操作，则无需采取任何措施。如果不是，请立即联系服务台：任何能查看该地址邮件的人都可能重置您的密码。

    { $organisation }
    { $site }

method-added-subject = 您的账户添加了一种验证方式
method-added =
    { $user_name }，您好：

    您的账户 { $account } 已于 { $time } 添加以下验证方式：

    { $method }

    如果是您本人操作，则无需采取任何措施。如果不是，请立即联系服务台：添加该方式的人可能能够重置您的密码。

    { $organisation }
    { $site }

first-password-subject = 请设置您的 { $organisation } 密码
first-password =
    { $user_name }，您好：

    您在 { $organisation } 的账户已准备就绪。您的用户名是 { $account }。

    请打开以下链接设置密码：

    { $link }

    此链接可在 { $valid_from } 至 { $expires } 期间使用一次。请勿转发：任何持有此链接的人都能接管您的账户。

    如果您没有预期会收到此邮件，请将其删除。

    { $organisation }

approval-request-subject = 服务台请求您批准
approval-request =
    服务台需要您批准才能帮助{ $user_name }（{ $account }）。请在此验证您的身份，并在 { $expires } 前作出决定：

    { $link }

    请仅在亲自确认此人确实曾求助后才批准。

    { $organisation }

method-removed-subject = 您的账户删除了一种验证方式
method-removed =
    { $user_name }，您好：

    以下验证方式已于 { $time } 从您的账户 { $account } 中删除：

    { $method }

    如果是您本人操作或请求的，则无需采取任何措施。如果不是，请立即联系服务台。

    { $organisation }
    { $site }

task-unknown-subject = 无法确定结果：{ $task }
task-unknown =
    { $user_name }，您好：

    无法确定 { $time } 为 { $account } 执行的“{ $task }”是否已生效。

    重试之前，请先确认是否已生效。

    如果不是您本人操作，请立即联系服务台。

    { $organisation }
    { $site }

administrator-unknown-subject = 无法确定结果：{ $task } ({ $account })
administrator-unknown =
    无法确定 { $time } 为 { $account } 执行的“{ $task }”是否已生效。

    有关详细信息，请查看管理站点的审核日志。

    { $organisation }
    { $site }

passcode-vouched-subject = 同事为您获取了临时访问码
passcode-vouched =
    { $user_name }，您好：

    { $voucher } 已于 { $time } 为您的账户 { $account } 获取临时访问码。持有它的人可以设置新密码。

    如果您没有提出此请求，请立即联系服务台。

    { $organisation }
    { $site }

contact-recorded-subject = 您的个人联系方式已登记
contact-recorded =
    { $user_name }，您好：

    您的组织已为您的账户 { $account } 登记此个人联系方式：{ $contact }

    它会取代之前的联系方式（如有），请核对拼写。七天后，它可以接收验证码，帮助您注册以及在家重置密码。仅凭这种验证码绝不足以完成操作。如果这是您的联系方式，则无需任何操作。

    { $organisation }

contact-removed-subject = 您的个人联系方式已删除
contact-removed =
    { $user_name }，您好：

    您的组织已删除为您的账户 { $account } 登记的个人联系方式。它不会再收到验证码。它可能已被另一个联系方式取代。

    { $organisation }

contact-objection-link = 信息有误？请通过此链接报告，此后任何已登记的联系方式都不会收到您账户的验证码。链接七天内有效：

administrator-contact-objection-subject = 已登记的联系方式被报告有误 ({ $account })
administrator-contact-objection =
    已登记的联系方式被报告有误
    { $user_name } ({ $account }), { $time }

    该联系方式已暂停，其他内容均未锁定。请询问用户和人事部门，检查是谁导入了该联系方式，然后在管理站点的用户页面上解除报告。

    { $organisation }
    { $site }
