# The emails: a subject and a body each. An administrator can replace them on the page Email.

password-reset-subject = Your password was reset
password-reset =
    Hello { $user_name },

    The password of your account { $account } was reset on { $time } using "{ $task }".

    If this was you, no action is needed. If it was not, contact your helpdesk immediately: someone else may have passed your identity check.

    { $organisation }
    { $site }

password-changed-subject = Your password was changed
password-changed =
    Hello { $user_name },

    The password of your account { $account } was changed on { $time }.

    If this was you, no action is needed. If it was not, contact your helpdesk immediately: someone else knows your password.

    { $organisation }
    { $site }

account-unlocked-subject = Your account was unlocked
account-unlocked =
    Hello { $user_name },

    Your account { $account } was unlocked on { $time }. Your password has not changed.

    If this was not you, contact your helpdesk immediately: someone else may have passed your identity check.

    { $organisation }
    { $site }

registered-subject = You are registered for self-service
registered =
    Hello { $user_name },

    Security questions for your account { $account } were registered on { $time }. With your answers you can reset your password and unlock your account yourself.

    If this was not you, contact your helpdesk immediately.

    { $organisation }
    { $site }

profile-changed-subject = Your security questions were changed
profile-changed =
    Hello { $user_name },

    The security questions of your account { $account } were changed on { $time }.

    If this was you, no action is needed. If it was not, contact your helpdesk immediately: someone else may know the answers, which can reset your password.

    { $organisation }
    { $site }

task-done-subject = Done: { $task }
task-done =
    Hello { $user_name },

    "{ $task }" was done for your account { $account } on { $time }.

    If this was not you, contact your helpdesk immediately.

    { $organisation }
    { $site }

task-failed-subject = Not done: { $task }
task-failed =
    Hello { $user_name },

    "{ $task }" for your account { $account } could not be finished on { $time } ({ $reason }).

    You can try again. If it fails again, ask your helpdesk and give them the code in brackets. If this was not you, contact your helpdesk immediately.

    { $organisation }
    { $site }

lock-lifted-subject = The helpdesk unlocked self-service for you
lock-lifted =
    Hello { $user_name },

    Self-service for your account { $account } had been locked. The helpdesk unlocked it on { $time }.

    If you did not ask for this, contact your helpdesk immediately.

    { $organisation }
    { $site }

helpdesk-reset-subject = The helpdesk reset your password
helpdesk-reset =
    Hello { $user_name },

    The helpdesk set a new password for your account { $account } on { $time }. Your old password no longer works.

    If you did not ask for this, contact your helpdesk immediately: someone else may have called in your name.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = The helpdesk unlocked your account
helpdesk-unlocked =
    Hello { $user_name },

    The helpdesk unlocked your account { $account } on { $time }. Your password has not changed.

    If you did not ask for this, contact your helpdesk immediately.

    { $organisation }
    { $site }

account-not-locked-subject = Your account was not locked
account-not-locked =
    Hello { $user_name },

    An unlock of your account { $account } was requested on { $time }, but the account was not locked. Your password has not changed.

    If you did not ask for this, contact your helpdesk immediately.

    { $organisation }
    { $site }

helpdesk-enabled-subject = The helpdesk enabled your account
helpdesk-enabled =
    Hello { $user_name },

    The helpdesk enabled your account { $account } on { $time }. Your password has not changed.

    If you did not ask for this, contact your helpdesk immediately.

    { $organisation }
    { $site }

must-change-password-subject = You must change your password
must-change-password =
    Hello { $user_name },

    On { $time } the helpdesk asked you to change the password of your account { $account }. You have to choose a new one when you next log on.

    If you do not know why, ask your helpdesk.

    { $organisation }
    { $site }

must-update-profile-subject = Please choose new security questions
must-update-profile =
    Hello { $user_name },

    On { $time } the helpdesk asked you to choose new security questions for your account { $account }. You have to choose them when you next use this site.

    If you do not know why, ask your helpdesk.

    { $organisation }
    { $site }

passcode-delivery-subject = Your temporary access code
passcode-delivery =
    Hello { $user_name },

    The helpdesk assigned a temporary access code for your account { $account } on { $time }. You can use it once, to get back into your account.

    { $code }

    It works from { $valid_from } until { $expires }. Do not give it to anyone, not even to the helpdesk.

    If you did not ask for this, contact your helpdesk immediately: someone else may have called in your name.

    { $organisation }
    { $site }

passcode-assigned-subject = The helpdesk assigned you a temporary access code
passcode-assigned =
    Hello { $user_name },

    The helpdesk assigned a temporary access code for your account { $account } on { $time }. You can use it once, to get back into your account.

    If you did not ask for this, contact your helpdesk immediately: someone else may have called in your name.

    { $organisation }
    { $site }

staff-passcode-subject = An administrator assigned you a temporary access code
staff-passcode =
    Hello { $user_name },

    The temporary access code for { $account } works once, and only when you sign in to the Helpdesk or Admin site, with your password:

    { $site }/helpdesk/
    { $site }/admin/

    If you did not ask for this, contact your helpdesk immediately: someone else may have called in your name.

    { $organisation }

one-time-code-subject = Your code for { $task }
one-time-code =
    Hello { $user_name },

    Your code is { $code }.

    Type it into the page that asked for it. It can be used once, for a short time. Do not give it to anyone: your helpdesk will never ask for it.

    If you did not ask for a code, someone else has tried to use your account { $account }. Tell your helpdesk.

    { $organisation }
    { $site }

administrator-done-subject = Self-service: { $task }, done for { $account }
administrator-done =
    "{ $task }" was done for { $user_name } ({ $account }) on { $time }.

    { $organisation }
    { $site }

objection-link = Was this not you? Lock self-service for your account with this link. It works once, for seven days:

report-cleared-subject = Your report was cleared
report-cleared =
    Hello { $user_name },

    The report "This was not me" for your account { $account } was cleared on { $time }. Self-service is unlocked, and all suspended methods that were not removed work again.

    If you did not ask for this, contact your helpdesk immediately.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = "This was not me" was reported during a recovery ({ $account })
administrator-recovery-objection =
    "This was not me" was reported
    { $user_name } ({ $account }), { $time }

    Nothing was locked or suspended, because the email belongs to a temporary access code that was approved after an earlier report. Either somebody else reads the mailbox, or the temporary access code went to the wrong person. Ask the user.

    { $organisation }
    { $site }

administrator-objection-subject = "This was not me" was reported ({ $account })
administrator-objection =
    "This was not me" was reported
    { $user_name } ({ $account }), { $time }

    Self-service is locked for 24 hours, and the methods involved are suspended. The password still works. Check the account now: the dashboard of the Admin site lists it.

    { $organisation }
    { $site }

administrator-security-subject = Security settings have changed at { $organisation }
administrator-security =
    The change below was made on { $time }. If you did not expect it, check the audit log on the Admin site now.

    { $site }

administrator-failed-subject = Self-service: { $task }, failed for { $account }
administrator-failed =
    "{ $task }" for { $user_name } ({ $account }) failed on { $time }: { $reason }.

    See the audit log on the Admin site for details.

    { $organisation }
    { $site }

test-subject = Test email from { $organisation }
test =
    This is a test of the mail servers of { $organisation }. It was sent on { $time }.

    The servers work. No action is needed.

    { $site }

registration-invitation-subject = Set up password recovery
registration-invitation =
    Hello { $user_name },

    With self-service you can reset a forgotten password and unlock your account { $account } yourself, at any time and without a call. Register now. It takes a few minutes:

    { $site }

    { $organisation }

registration-reminder-subject = Reminder: set up password recovery
registration-reminder =
    Hello { $user_name },

    You have not set up how you verify your identity for your account { $account } yet. Without that you cannot set a new password yourself when you have forgotten it. Register now. It takes a few minutes:

    { $site }

    { $organisation }

registration-passcode-subject = Set up password recovery
registration-passcode =
    Hello { $user_name },

    To register your account { $account } for self-service, you need a temporary access code (passcode). Ask the helpdesk for one. Administrators and operators ask an administrator. Then enter the code here:

    { $site }

    { $organisation }

registration-incomplete-subject = Add another method for password resets
registration-incomplete =
    Hello { $user_name },

    Your account { $account } needs another method, or you may be unable to reset a forgotten password. A reset from home can need more methods than one at work. Adding one takes a few minutes:

    { $site }

    { $organisation }

registration-codes-void-subject = Your recovery codes no longer work
registration-codes-void =
    Hello { $user_name },

    This service was restored after an outage, and the recovery codes of your account { $account } no longer work. Register again with your password, so that you can still reset it if you forget it:

    { $site }

    { $organisation }

registration-deadline = Register by { $deadline }. After that you need a temporary access code from the helpdesk.
registration-location = You can register with your password only on the company network. Elsewhere you need a temporary access code from the helpdesk.

update-invitation-subject = Please update your security questions
update-invitation =
    Hello { $user_name },

    Your organisation has changed its rules for security questions. The questions of your account { $account } no longer meet them.

    Please choose new ones, so that you can still reset a forgotten password yourself. Open this address and change your questions:

    { $site }

    { $organisation }

update-reminder-subject = Reminder: your security questions are out of date
update-reminder =
    Hello { $user_name },

    The security questions of your account { $account } still do not meet the rules of your organisation.

    Please choose new ones. Open this address and change your questions:

    { $site }

    { $organisation }

password-expiry-subject = Your password expires soon
password-expiry =
    Hello { $user_name },

    The password of your account { $account } expires on { $expires }. After that you cannot log on with it until you have changed it.

    Change it before then, on your computer or here:

    { $site }

    { $organisation }

address-code-subject = Your code for { $task }
address-code =
    Hello,

    Your code is { $code }.

    Type it into the page that asked for it, to register this address. It can be used once, for a short time. Do not give it to anyone.

    If you did not ask for a code, someone has typed your address by mistake. No action is needed.

    { $organisation }
    { $site }

private-address-changed-subject = Your private email address was changed
private-address-changed =
    Hello { $user_name },

    The private email address of your account { $account } was registered, changed or removed on { $time }.

    If this was you, no action is needed. If it was not, contact your helpdesk immediately: anyone who can read email at that address may be able to reset your password.

    { $organisation }
    { $site }

method-added-subject = A method was added to your account
method-added =
    Hello { $user_name },

    A verification method was added to your account { $account } on { $time }:

    { $method }

    If this was you, no action is needed. If it was not, contact your helpdesk immediately: the person who added it may be able to reset your password.

    { $organisation }
    { $site }

first-password-subject = Choose your password for { $organisation }
first-password =
    Hello { $user_name },

    Your account at { $organisation } is ready. Your user name is { $account }.

    Open this link to choose your password:

    { $link }

    It works once, from { $valid_from } until { $expires }. Do not forward it: whoever has it can take over your account.

    If you did not expect this email, delete it.

    { $organisation }

approval-request-subject = The helpdesk asks for your approval
approval-request =
    The helpdesk needs your approval to help { $user_name } ({ $account }). Verify your identity here and decide by { $expires }:

    { $link }

    Approve only if you have checked for yourself that this person asked for help.

    { $organisation }

method-removed-subject = A method was removed from your account
method-removed =
    Hello { $user_name },

    A verification method was removed from your account { $account } on { $time }:

    { $method }

    If you did this or asked for it, no action is needed. If not, contact your helpdesk immediately.

    { $organisation }
    { $site }

task-unknown-subject = We do not know the outcome: { $task }
task-unknown =
    Hello { $user_name },

    We do not know whether "{ $task }" took effect for the account { $account } on { $time }.

    Check whether it took effect before you try again.

    If this was not you, contact your helpdesk immediately.

    { $organisation }
    { $site }

administrator-unknown-subject = We do not know the outcome: { $task } ({ $account })
administrator-unknown =
    We do not know whether "{ $task }" took effect for the account { $account } on { $time }.

    See the audit log on the Admin site for details.

    { $organisation }
    { $site }

passcode-vouched-subject = A colleague got a temporary access code for you
passcode-vouched =
    Hello { $user_name },

    { $voucher } got a temporary access code for your account { $account } on { $time }. Whoever has it can set a new password.

    If you did not ask for this, contact your helpdesk immediately.

    { $organisation }
    { $site }

contact-recorded-subject = Your private contact was recorded
contact-recorded =
    Hello { $user_name },

    Your organisation has recorded this private contact for your account { $account }: { $contact }

    It replaces any earlier one, so check its spelling. After seven days it can get codes that help you to register, and to reset your password from home. Such a code is never enough alone. If the contact is yours, no action is needed.

    { $organisation }

contact-removed-subject = Your private contact was removed
contact-removed =
    Hello { $user_name },

    Your organisation has removed the private contact that it had recorded for your account { $account }. It gets no more codes. Another contact may have taken its place.

    { $organisation }

contact-objection-link = Is this wrong? Report it with this link, and no recorded contact gets a code for your account. The link works for seven days:

administrator-contact-objection-subject = A recorded contact was reported as wrong ({ $account })
administrator-contact-objection =
    A recorded contact was reported as wrong
    { $user_name } ({ $account }), { $time }

    The contact is suspended, and nothing else is locked. Ask the user and personnel, check who imported the contact, and then clear the report on the user's page of the Admin site.

    { $organisation }
    { $site }
