# The texts of the Self-Service and Helpdesk sites. English is the source: every other catalogue translates this one.
# What stands in { } is put in; a catalogue may leave it out, but can name nothing else.

language-name = English
# How a date with its time is written. M and D are month and day without a leading zero; hh counts 24 hours.
date-time = D MMM YYYY, hh:mm
date-months = Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec

## On every page

skip = Skip to the content
language = Language
site-self-service = Self-Service
site-helpdesk = Helpdesk
signed-in-as = Signed in as { $name }
served-by = Served by { $node }
help = Help
call-helpdesk = Helpdesk: { $phone }
show = Show
hide = Hide
copy = Copy
copied = Copied
download = Download
print = Print
continue = Continue
cancel = Cancel
save = Save
to-start = Go to the start page
try-again = Try again
please-check = There is a problem
code = Code
# Before the number of a request, on an error page.
request = Request

## The start page, and the user name

home-title = What would you like to do?
# A sentence below the heading of the start page. A dash means none.
home-lead = -
# A notice on the start page, such as planned maintenance. A dash means none. Languages without their own show the English one.
maintenance-notice = -
home-reset = Forgot my password
home-change = Change my password
home-methods = Set up password recovery
home-others = Other options
home-nothing = No tasks are available yet. An administrator must set up this service first.
your-user-name = Your user name
your-user-name-hint = The name that you sign in with, or your email address.
same-name-hint = If another domain has the same user name, yours works only with the domain in front.
your-domain = Your domain
search-instead = Find me by my name
search-title = Find yourself
search-lead = Enter your first and last name, or your full email address.
search-name = Your name or email address
search = Search
search-again = Search again
search-choose = Which of these people are you?
search-nobody = We found no matching user. Try another spelling, or ask the helpdesk for your user name.

## The bar that shows where one is in a task

steps = Steps of this task
part-who = Who you are
part-password = Password
part-questions = Questions
part-passcode = Access code
part-new-password = New password
part-unlock = Unlock
part-enable = Enable
part-agreement = Agreement
part-captcha = Security check
part-methods = Verification
part-mail-code = Code
part-notifications = Notifications
part-private-address = Private address
part-custom = Details
details = Details
part-done = Done

## The steps

# Before the name of the user whom a task is for.
for-user = For
not-you = Not you?
questions-title = Answer your security questions
answers-hint = Answers are not case-sensitive, and extra spaces are ignored.
password-title = Enter your password
password-lead = The password that you currently use to sign in.
profile-title = Choose your security questions
profile-lead = If you ever forget your password, these answers prove who you are. Choose answers that you will remember and that others cannot find out.
choose-a-question = Choose a question
please-choose = Please choose
own-question = Write a question of your own
your-answer = Your answer
answer-length = Use at least { $count } characters for each answer.
answer-is-kept = The helpdesk may see this answer to verify your identity when you call.
new-password-title = Choose a new password
set-new-password = Set new password
unlock-title = Unlock your account
unlock-lead = We will unlock your account now. Your password won't change.
unlock-my-account = Unlock my account
enable-title = Enable your account
enable-lead = We will enable your account now. Your password won't change.
enable-my-account = Enable my account
passcode = Temporary access code
passcode-title = Enter your temporary access code
passcode-lead = The code works once. Case, spaces and hyphens are ignored.
agreement-title = Please read and accept
accept = I have read this and accept it
captcha-title = A short check
captcha-lead = This check blocks automated attempts. It uses no pictures or sounds, and no third party.
captcha-works = Your browser is running the check. This takes a few seconds.
captcha-done = Your browser has finished the check. You can continue.
captcha-sum = What is { $one } plus { $other }?
captcha-type = Type the number.
captcha-pause = { $count ->
    [one] You can send the answer 1 second after this page has opened.
   *[other] You can send the answer { $count } seconds after this page has opened.
}
captcha-instead = Answer a question instead
methods-title = How do you want to prove who you are?
methods-lead = Choose the method that is easiest for you. Failed attempts count across all methods.
methods = Methods
method-questions = Answer my security questions
method-password = Type my current password
method-mail-code = Get a code by email
choose-another-way = Choose another method
stuck = I need help
methods-have-none = I have none of these
stuck-no-method = If you have never registered a method, or have lost yours, contact the helpdesk. Administrators and operators contact an administrator instead.
stuck-helpdesk = Your helpdesk can help you get back into your account.
mail-code-title = Get a code by email
# An email address follows this text and the next but two, or one of the "code-to-" texts.
mail-code-to = We will send a code to
mail-at-hand = Make sure that you can access your email now.
mail-code-sent-title = Enter the code from your email
mail-code-sent-to = If we have your email address, we sent a code to
code-to-private = the private email address that you registered
code-to-private-or-other = the private email address that you registered, or else your work email address
code-digits = { $count ->
    [one] A code has 1 digit.
   *[other] A code has { $count } digits.
}
code-life = { $count ->
    [one] The code is valid for 1 minute, in this browser.
   *[other] The code is valid for { $count } minutes, in this browser.
}
send-code = Send the code
send-another-code = Send another code
private-title = Register a private email address
private-lead = If you forget your password, we can send a code to this address to verify your identity. Choose an address that you can access without that password.
private-address = Private email address
private-present = Your private address is
private-keep = Keep this address
private-without = Continue without one
private-remove = Remove it
private-other = Use another address
private-sent-to = We sent an email to
notifications-title = Choose your notifications
notifications-lead = We send them to your work email address.
notifications-when = Notify me when
notifications-always = You always get these notifications, if your organisation sends any:
notification-password = My password was changed
notification-account = My account was unlocked or enabled
notification-questions = My profile or my private email address was changed
notification-other = Another task was done
notification-failure = A task failed
notification-helpdesk = The helpdesk did something for me
notification-reminders = I need to register, or my password expires soon

## Labels of fields, before what is wrong with them

label-user-name = User name
label-password = Password
label-current-password = Current password
label-new-password = New password
label-new-password-again = New password again
label-answer = Answer { $number }
label-question = Question { $number }
label-sum = Answer

## The rules for a new password

rule-min = At least { $count } characters
rule-max = At most { $count } characters
rule-kinds = At least { $count } of these: uppercase letters, lowercase letters, numbers, symbols
rule-names = Does not contain your name or your user name
rule-names-of-user = Does not contain the name or the user name of this user
rule-row = { $count ->
    [one] No character twice in a row
   *[other] No character more than { $count } times in a row
}
rule-often = { $count ->
    [one] No character more than once
   *[other] No character more than { $count } times
}
rule-sequence = At most { $count } letters or digits in sequence, such as abc or 321
rule-palindrome = Not the same backwards
rule-ends = { $count ->
    [one] At most 1 character of the beginning repeated backwards at the end
   *[other] At most { $count } characters of the beginning repeated backwards at the end
}
rule-part = { $count ->
    [one] No part of more than 1 character that reads the same backwards
   *[other] No part of more than { $count } characters that reads the same backwards
}
rule-words = Contains no blocked word
rule-word = Not a blocked word
rule-properties = None of your account details, such as your email address
rule-properties-of-user = None of this user's account details, such as the email address
rule-breached = Not known from a data breach
rule-common = Not a common password
rule-at-least = { $kind }: at least { $count }
rule-at-most = { $kind }: at most { $count }
rule-none = { $kind }: none
kind-capitals = Uppercase letters
kind-small = Lowercase letters
kind-letters = Letters
kind-digits = Numbers
kind-others = Symbols
kind-spaces = Spaces
kind-non-ascii = Accented letters and other characters that an English keyboard lacks
kind-listed = Characters out of { $list }
kind-different = Different characters
rule-keyboard = At most { $count } neighbouring keys in a line, such as asdf
rule-similar = At most { $count } characters in a row from your current password
rule-history = { $count ->
    [one] Not the last password
   *[other] None of the last { $count } passwords
}
rule-age = { $count ->
    [one] The current password is at least 1 day old
   *[other] The current password is at least { $count } days old
}
rule-more = Your account may have other rules. We check them when you send the form.
password-rules = Password rules
rule-interval = Minimum time between changes: { $span }
rule-same = Both entries are the same
strength = Strength
strength-is = { $score ->
    [0] Very weak
    [1] Weak
    [2] Fair
    [3] Strong
   *[other] Very strong
}

## The end of a task

done-title-questions = Your security questions have been saved
done-title-password = Your password has been changed
done-title-unlock = Your account has been unlocked
done-title-not-locked = Your account was not locked
done-title-notifications = Your choices have been saved
done-title-custom = Done
done-questions = From now on you can use them if you forget your password or if your account is locked.
done-password = Use the new password from now on. Update any phone or other device that has an old password, or it may lock your account.
done-unlock = You can sign in again. Update any phone or other device that has an old password, or it may lock your account.
done-not-locked = Try to sign in with your password. If your password is not accepted, reset it from the start page.
done-password-unblocked = This site had blocked your password after wrong attempts, and accepts your password again.
done-title-barred = You cannot sign in yet
done-title-unconfirmed = The result is not confirmed
unix-password-expired = Unix computers may still treat the password as expired (shadowLastChange).
result-unconfirmed = The directory accepted the request, but the result could not be confirmed.
done-still-locked = Your account is still locked. Contact the helpdesk.
done-still-disabled = Your account is disabled. Contact the helpdesk.
done-still-expired = Your account has expired, is not yet valid, or was inactive for too long. Contact the helpdesk.
reset-may-unlock = A password reset may end the lock.
done-must-change = You have to change your password the next time you sign in.
done-notifications = You will get the emails that you chose.
done-custom = Everything that you asked for is done.
# Before a list of the names of other systems, on the page that asks for a new password.
systems-ahead = The new password will also be set in:
systems-title = Other systems
# Each of these stands below the name of a system. Users and helpdesk operators read them.
system-set = The new password is set.
system-accepted = It accepted the new password. Sign in there to check it.
system-refused = It refused the new password. The password there is unchanged.
system-unreachable = The new password did not reach it. The password there is unchanged.
system-unknown = It did not answer. Either the new or the old password works there.
system-no-account = No account was found there.
system-not-allowed = The password of this account cannot be set from here. It is unchanged.
system-temporary = A temporary password is not set there. The user can set one for all systems by changing the password at the Self-Service site.
# The name of a task in an email: Not done: New password in Wiki, Payroll
systems-task = New password in { $systems }
systems-retry = To try the failed systems again, enter the new password once more.
systems-other-password = Enter the new password that you have just set.
close-to-logon = Close this window to go back to the logon screen.
close-window = If this is a shared computer, close this window.
unknown-outcome = Your organisation's directory did not respond to the request. The change may or may not have taken effect.
unknown-password = First try to sign in with the new password. If it is not accepted, your old password is still valid: start this task again.
unknown-unlock = Try to sign in with your password. If your account is still locked, start this task again.
unknown-other = Wait two minutes, then start this task again to be sure.

## What is wrong with what was entered

not-a-passcode = A temporary access code has { $least } to { $most } letters and digits. Check what you typed.
attempts-left = { $wrong } { $count ->
    [one] You have 1 attempt left.
   *[other] You have { $count } attempts left.
}
wrong-answers = We could not verify you with these answers. Check the user name too.
wrong-answer = This answer is incorrect.
wrong-passcode = This temporary access code is incorrect, was already used, or has expired.
check-over = This check has expired. Here is a new one.
check-wrong = That is incorrect. Here is another question.
check-not-done = Your browser did not finish the check, and you did not type an answer. Answer the question to continue.
too-early = { $count ->
    [one] That was quicker than a person types. Send it again in 1 second.
   *[other] That was quicker than a person types. Send it again in { $count } seconds.
}
wrong-code = This code is incorrect, was already used, or has expired.
wrong-name-or-code = The user name or the code is incorrect, or the code was already used or has expired.
no-code-sent = No code was sent yet. Request one first.
too-many-codes = A code was sent a moment ago, or several codes within the last hour. You can request another one in { $span }.
international-domain = International characters after the @ are not supported. Use another address.
not-an-address = This is not an email address. Use one such as jane@example.com.
not-a-private-address = This domain belongs to your organisation, so you may need your password to read email there. Use another address.
choose-method = Choose one of these.
own-field = { $label }: { $what }
own-length = Use { $least } to { $most } characters.
accept-first = Accept the text above to continue.
wrong-password = The user name or password is incorrect, or this account cannot sign in at the moment. It may be locked.
role-on-helpdesk = Your password is correct, but you have no role on this site. You have a role on the Helpdesk site: sign in there, at /helpdesk/. To get a role here, ask an administrator.
role-on-admin = Your password is correct, but you have no role on this site. You have a role on the Admin site: sign in there, at /admin/. To get a role here, ask an administrator.
field-empty = Fill in this field.
field-too-long = This is longer than allowed (256 characters).
field-control = This contains a character that is not allowed here.
name-invalid = Enter your user name, such as jdoe, CORP\jdoe or jdoe@example.com.
search-invalid = Enter at least two letters of your name, or your full email address.
search-too-many = Too many people match. Type more of your name.
confirmation-differs = The two new passwords do not match.
same-as-current = The new password is the same as the current one.
domain-refuses-password = Your organisation does not accept this password. It may be too short, too simple, used before, or changed too recently. Choose another one.
password-maybe-used = Your organisation does not accept this password. It may have been used before. Choose another one.
directory-too-short = Your organisation requires a longer password. Choose another one.
directory-too-long = Your organisation requires a shorter password. Choose another one.
directory-name-token = The password contains a part of the account's name, department or email address (characters in a row: { $count }). Choose another one.
directory-too-simple = Your organisation does not accept this password, because it is too simple or too short. Choose another one.
choose-question = Choose a question from the list.
question-unknown = This question is not on the list any more.
question-twice = You have chosen this question twice.
question-length = Write a question of { $min } to 300 characters.
answer-too-short = Use at least { $min } characters.
answer-twice = You have given this answer to another question.
answer-in-question = The question already contains this answer.
question-unanswered = The question “{ $question }” must be answered.
optional-count = Choose { $wanted } of the optional questions.
own-count = Write { $wanted } questions of your own.
password-too-short = Use at least { $min } characters.
password-too-long = Use at most { $max } characters.
password-kinds = Mix at least { $kinds } of: uppercase letters, lowercase letters, numbers, symbols. Spaces do not count.
password-holds-name = Do not use your name or your user name.
password-row = { $most ->
    [one] Do not use the same character twice in a row.
   *[other] Use the same character at most { $most } times in a row.
}
password-often = { $most ->
    [one] Use each character only once.
   *[other] Use the same character at most { $most } times.
}
password-sequence = Use at most { $most } letters or digits in sequence, such as abc or 321.
password-palindrome = Choose a password that does not read the same backwards.
password-ends = { $most ->
    [one] Repeat at most 1 character of the beginning backwards at the end.
   *[other] Repeat at most { $most } characters of the beginning backwards at the end.
}
password-part = { $most ->
    [one] No part of more than 1 character may read the same backwards.
   *[other] No part of more than { $most } characters may read the same backwards.
}
password-word = Choose a password without a blocked word.
password-properties = Leave out your account details, such as your email address.
password-breaks-rule = The password does not meet this rule: { $rule }
password-used-before = This password was used before. Choose another one.
password-too-young = You changed your password only recently, so you cannot change it yet. If somebody else may know it, ask your helpdesk.
password-too-young-until = You changed your password only recently. You can change it again from { $at }. If somebody else may know it, ask your helpdesk.
password-breached = This password is known from a data breach, so others may try it. Choose another one.
password-common = This password is too common, even with numbers or symbols at its end. Try several unrelated words, with an uppercase letter and a number. The other rules still apply.

## A failure: its heading, what happened, and what the visitor can do

title-no-quorum = Not available at the moment
title-unknown-outcome = We do not know the outcome
title-locked = Temporarily locked
title-ticket-used = Already done
title-not-found = Page not found
title-too-large = Too large
title-bad-input = Request not understood
title-unauthenticated = Please sign in
title-forbidden = Not allowed
title-csrf = Please repeat this step
title-session-expired = Please start again
title-stale-revision = Changed in the meantime
title-other = Something went wrong
node-holds-no-key = This server has not received the keys it needs yet, so it cannot serve you.
not-this-node = This server cannot make this change. Nothing was changed. Use one of these servers: { $nodes }
name-the-domain = One of your organisation's directories cannot be reached at the moment. Nothing was changed. If your account is in another one, type its domain before your name, such as CORP\jdoe.
source-is-full = The service is already answering too many requests from your network address. Try again in a few seconds.
task-not-offered = This task is not offered here.
task-changed = An administrator changed the settings of this task while you were using it. This step was not done.
time-running-out = For your security, this task will end in about two minutes.
time-extend = I need more time
time-left = Minutes left for this page: { $count }
task-ended = This task has ended. It was cancelled, or another task was started in this browser. The steps that were done before remain in effect.
task-revoked = This task has ended, because your password, your methods or your account changed after it began.
task-account-disabled = Your account is disabled, so this task cannot continue. Contact the helpdesk.
task-left-alone = You did not continue for some minutes, so this task has ended to protect your account. The steps that were done before remain in effect.
task-replaced = You started another task in another tab or window of this browser, and only one task can run at a time. Continue there. The steps that were done before remain in effect.
task-still-open = A task is still open in this browser. Starting this one ends it.
task-open-continue = Continue the open task
step-not-done = This step could not be done at the moment. The steps before it remain in effect.
step-not-done-after-password = Your password has been changed. This step could not be done at the moment. The steps before it remain in effect.
profile-changed = Your security questions were changed somewhere else at the same time, so this change was not saved.
questions-first = Your security questions are not valid at the moment, so you cannot register a private address. Choose new questions first.
attempt-unsure = We could not confirm that your attempt was recorded, so it was not checked. It may count as one attempt.
task-standing-changed = Your account's groups or rules have changed since this task began. Start the task again.
passcode-only-at-sign-in = Your temporary access code works only when you sign in to the Helpdesk or Admin site, after your password. It is now used up. Ask an administrator for a new one.
passcode-not-for-staff = Your account has special rights, so a temporary access code from the helpdesk does not work for you. Ask an administrator for one.
password-is-managed = The password of this account can only be set by an administrator or the helpdesk. Nothing was changed.
smart-card-only = This account requires a smart card, so no password can be set for it here.
ticket-unsure = We could not confirm that this step was recorded, so it was not done. Wait two minutes before you try again.
happened-no-quorum = The service cannot confirm changes at the moment, because most of its servers cannot be reached.
happened-no-voter = The service cannot be reached at the moment.
happened-busy = Too many people are using the service at the moment.
happened-unknown-outcome = Your request was sent, but no answer came. We do not know whether it took effect.
happened-locked = Self-service is temporarily locked for this user: there were too many attempts, or an administrator locked it.
happened-too-many-requests = Too many attempts came from your network address.
happened-ticket-used = This step was already done, or another change for the same user is in progress. It was not done again.
happened-not-found = There is no such page here.
happened-bad-input = The request cannot be understood.
happened-too-large = You sent more than this page accepts.
happened-unauthenticated = You are not signed in.
happened-forbidden = You are not allowed to do this.
happened-csrf = This form has expired, so nothing was done. It may have been open for too long, or your browser may be blocking cookies.
happened-session-expired = Your session has expired, or the task was not started in this browser.
happened-directory-unreachable = Your organisation's directory cannot be reached at the moment.
happened-directory-read-only = Your organisation's directory accepts no changes at the moment.
happened-directory-refused = Your organisation's directory refused the request.
happened-foreign-value = Your security questions cannot be saved, because another program uses their place in the directory. Nothing was changed.
happened-realm-full = The storage of this service is full, so nothing was saved.
happened-no-breach-list = New passwords cannot be checked at the moment, so none can be set.
happened-internal = Something went wrong on our side.
happened-own-failed = Your organisation set up this step itself, and the step failed.
remedy-no-quorum = Wait a moment and try again. If this continues, or if it is urgent, call the helpdesk and tell them the code below.
remedy-unknown-outcome = Check whether it took effect before you try again. If you are not sure, ask the helpdesk and tell them the code and the request number below.
remedy-ticket-used = Start again from the first page.
remedy-not-found = Go to the start page and choose what you want to do.
remedy-bad-input = Go back, load the page again and fill in the form.
remedy-too-large = Go back and send less: a shorter text, or a smaller file.
remedy-csrf = Load the page again and repeat the step. Cookies must be allowed for this site.
remedy-directory-unreachable = Try again in a few minutes. If this continues, tell the helpdesk the code and the request number below.
remedy-directory-refused = Ask the helpdesk and tell them the code and the request number below.
remedy-locked = Wait until the lock ends, or ask the helpdesk.
remedy-too-many-requests = Wait a few minutes.
remedy-session-expired = Start again from the first page.
remedy-unauthenticated = Sign in.
remedy-forbidden = Ask an administrator for the right role or scope.
remedy-staff = Try again in a few minutes. If this continues, tell an administrator the code and the request number below.
remedy-staff-permanent = Trying again will not help. The account or its password policy must be changed first.
remedy-staff-unknown = Check whether it took effect before you try again.
remedy-staff-locked = Wait until the lock ends.
remedy-staff-no-profile = The user has to register first. A user with a temporary access code can register with it.
lock-ends = The lock ends in { $span }, at { $at }.
method-locked = This method is locked here after too many wrong attempts. Other methods may still work, such as a passkey or a recovery code. { $ends }
password-locked = The password is blocked here after too many attempts. To end this, unlock your account or reset your password. { $ends }
method-off = This method is turned off after too many wrong attempts. Use another method or a browser in which you have used it before, or ask for a temporary access code.
# These are the $span of other texts, after "in" or "for".
span-minutes = { $count ->
    [one] 1 minute
   *[other] { $count } minutes
}
span-hours = { $count ->
    [one] 1 hour
   *[other] { $count } hours
}
bad-method = This page does not accept this kind of request.
bad-not-a-form = The request is not a form.
bad-broken-off = The request was cut off.
bad-escape = The form is malformed: a % without two digits.
bad-utf8 = The form contains text that is not valid UTF-8.

## The Helpdesk

caller-not-verified = These answers do not verify the caller. They count as if the user had entered them.
no-password-can-be-made = No password that meets the rules for this user could be generated. Enter one.
sign-in = Sign in
sign-in-lead = Use your directory account. Your group memberships decide whether you may work here.
sign-out = Sign out
find-user = Find a user
find-label = Name, email, phone or department
find-hint = Enter part of a name. A full logon name or email address opens the user directly.
find-invalid = Type at least two letters or digits, and at most 100 characters.
find-nobody = No matching users that you can help.
find-count = Users found: { $count }
find-more = More accounts match. Type more, such as the first and the last name.
find-untold = If the user is missing, type more, such as the first and the last name.
find-unfinished = The directory took too long, so users may be missing. The beginning of a name is found more quickly.
find-unreachable = A domain cannot be reached, so its users are missing.
find-further = Also search inside names, departments and numbers
find-in-directory = Also search for new and renamed users (slower)
fact-name = Name
fact-department = Department
fact-mail = Email address
fact-phone = Phone
fact-mobile = Mobile
fact-employee-id = Employee ID
fact-writable = the user can change this
fact-maybe-writable = the user may be able to change this
own-address = Link to this page
find = Find
not-served = No user that you can help has this name.
several = More than one user has this name. Use DOMAIN\name or the user principal name.
not-there = This user does not exist, or you may not help this user.
form-not-whole = The form is incomplete. Find the user again.
new-password-made = The new password
new-password-once = It is shown only this once. Read it to the user when you are sure who they are. The hyphens are part of it.
passcode-made = The temporary access code
passcode-usage = It can be used once under “I have a temporary access code”. It is shown only this once. Read it to the user when you are sure who they are.
caller-verified-until = You have verified the caller. This is valid until { $until }.
caller-verified = The caller is verified.
verify-title = Verify the caller
verify-cannot = The policy “{ $policy }” requires the helpdesk to verify callers, but this user has not registered enough for that. You cannot help this user here until they have.
verify-locked = This user is locked. You cannot verify a caller as this user by any method until the lock ends.
verify-lead = Read each question to the caller and type what the caller says. A wrong answer counts as if the user had typed it. Case and extra spaces are ignored.
verify = Verify
verify-see = You will see the questions with their answers, and compare what the caller says. The audit log records that you saw them. This counts as an attempt until the caller is verified.
show-answers = Show the answers
verify-characters = Ask the caller for these characters and type them without spaces. Do not count spaces in the answer. A wrong answer counts as if the user had typed it. Case is ignored.
verify-one-character = Character { $number } of the answer to: { $question }
verify-these-characters = Characters { $numbers } and { $last } of the answer to: { $question }
verify-compare = Ask the caller. Do not read out an answer, and do not say how close the caller was.
caller-knows = The caller knows the answers
caller-does-not = The caller does not
verify-nothing = There is nothing to verify. Find the user again.
verify-first = Verify the caller first.
policy-forbids = The policy of this user does not allow the helpdesk to do this.
protected-not-helped = This is a protected account, such as that of a domain administrator, so you cannot do this for it here. Ask an administrator.
staff-not-helped = This user is in a group of administrators or operators, so you cannot do this for them here.
standing-unknown = A group of administrators is missing from the directory, so it is not known who has special rights. This is not possible until an administrator corrects that.
workflows = Workflows
workflow-open = Open
workflow-order = These actions run in this order. The workflow stops at the first action that fails:
workflow-run = Run all actions
workflow-done = The workflow is done
workflow-stopped = The workflow stopped. What was done before remains in effect.
workflow-nothing = There was nothing to do.
workflow-not-begun = Not started.
workflow-first-unknown = The first check gave no answer, so its result is unknown. No action was started.
self-service = Self-service
fact-questions = Security questions
fact-lock = Self-service lock
fact-passcode = Temporary access code
fact-policy = Policy
fact-policy-group = Assigned by group
fact-policy-ou = Assigned by OU
fact-logon-name = Logon name
fact-status = Status
# The distinguished name of the account.
fact-object = Object
in-directory = In the directory
locked-for = Locked for { $span }
lock-imposed = An administrator has locked self-service for this user, perhaps after a breach. Others may know the answers. Ask the administrators before you unlock self-service.
locked-until = until { $at }
locked-since = since { $at }
locked-cause = If the lock returns, a phone or other device probably has an old password.
not-locked = Not locked
locked-in-part = Self-service is partly locked after wrong attempts
fact-methods-off = Turned off
methods-off-remedy = There were too many wrong attempts in a row. Using a temporary access code turns it on again.
off-email-code = Code by email
off-radius = RADIUS token
off-provider = Phone or push notification
identity-provider = Identity provider
attempts-count = { $count ->
    [one] 1 attempt counted
   *[other] { $count } attempts counted
}
passcode-assigned = Assigned, valid until { $until }
lift-lock = Unlock self-service
no-lock = Self-service was not locked for this user.
lock-lifted = Self-service is unlocked.
is-staff = This user is in a group of administrators or operators, so you can do nothing else for them here.
own-account = This is your own account. Ask another operator or an administrator.
verdict-can = Can reset their password
# $methods is a list of the "with-" texts.
verdict-can-with = Can reset with { $methods }
list-of = { $list }, { $next }
with-questions = security questions
with-email-code = a code by email
with-app = an authenticator app
with-passkey = a passkey
with-recovery-code = a recovery code
verdict-no-policy = Cannot reset: no policy applies to this user
verdict-not-offered = Cannot reset: the policy does not offer a reset
verdict-disabled = Cannot reset: the account is disabled
verdict-expired = Cannot reset: the account has expired
verdict-password-managed = Cannot reset: the account has “User cannot change password”
verdict-staff = Cannot reset: administrators, operators and protected accounts cannot use a policy that has its own administrators
verdict-no-notification = Cannot reset: the policy requires an email about the reset, and none can be sent
verdict-locked = Cannot reset: self-service is locked
verdict-not-registered = Not registered for self-service
verdict-inside-only = { $verdict } (only on the company network)
verdict-registration-ended = Cannot reset: the registration deadline has passed, and the user needs a temporary access code
verdict-not-delegated = Cannot reset: this service has no permission for the account. An administrator must check delegation and inheritance
invitation-sent = Invited on { $date }
invitation-held = The invitation is held
invitation-unreachable = No invitation could be sent
invitation-none = Not invited
invitation-deadline = { $invitation }. Registration deadline: { $date }
verdict-needs-passcode = Cannot reset: the user's methods were removed or no longer work
verdict-unreadable = Cannot reset: the profile in the directory cannot be read
verdict-methods-blocked = Cannot reset in a new browser: methods are locked or turned off after wrong attempts
verdict-others-blocked = { $verdict }. Other methods are unavailable after wrong attempts
verdict-missing = { $verdict }. The user needs { $count } more of these: { $methods }
verdict-missing-outside = { $verdict }. Outside the company network the user needs { $count } more of these: { $methods }
verdict-combined-outside = { $verdict }. Outside the company network, these work only in combination: { $methods }
verdict-too-few = Cannot reset: the registered methods are not enough for this policy
verdict-work-mailbox = Can reset only with a code to the work mailbox, which may be closed without the password
passcode-fits = With a temporary access code, the user can register methods and set a new password without knowing the old one.
fact-password-set = Password last set
fact-password-expired = Password expired
fact-password-expires = Password expires
password-never-expires = Never
tasks-not-allowed = Not available for this user
only-in-workflow = Use one of the workflows below.
enforce-update-ask = The user will have to choose new questions at their next reset. This cannot be undone.
enforce-update-yes = Yes, require them
lost-method-ask = This cannot be undone.
lost-method-ends-passcode = This also ends the user's temporary access code.
lost-method-yes = Yes, remove it
passcode-characters = Code length
passcode-hours = Valid for (hours)
assign-passcode = Assign a temporary access code
withdraw-passcode = Withdraw the access code
passcode-sent = The temporary access code is on its way to { $to }. It works from { $from } until { $until }.
passcode-delayed = Assigned, valid from { $from } until { $until }
passcode-starts = This temporary access code works from { $from }.
passcode-not-yet = This temporary access code works from { $from }. Enter it again then.
passcode-no-address = The policy sends temporary access codes by email, but this user has no address that is safe from a stolen password. Ask an administrator for a code.
passcode-withdrawn = The temporary access code is withdrawn.
passcode-none = The user has no unused temporary access code. The history shows whether it was used.
passcode-ended-too = { $done } The user's temporary access code no longer works.
no-passcode-task = No workflow in this user's policy accepts a temporary access code.
number-between = { $field }: use a number from { $least } to { $most }.
enforce-update = Require new security questions
update-enforced = The user must choose new security questions when they reset a forgotten password.
account = Account
account-fine = Account is active
account-locked = Locked by the domain
account-disabled = Disabled
account-expired = Expired or not yet valid
account-must-change = Password must be changed
account-smart-card = Smart card is required
unlock-account = Unlock the account
account-unlocked = The account is unlocked.
account-was-not-locked = The account was not locked. If the user cannot log on, something else is the cause, such as a forgotten password.
account-limit-computers = This account works only on certain computers.
account-limit-hours = This account works only at certain hours.
account-limit-kerberos = This account is in the group Protected Users, so this site cannot check its password.
enable-account = Enable the account
disabled-by-filter = An attribute in the directory disables this account. It can be enabled only there.
account-enabled = The account is enabled.
force-change = Require a new password at the next logon
change-forced = The user has to change the password at the next logon.
account-still-barred = The user still cannot log on: { $reasons }.
change-not-enforced = The directory does not demand a change of this password. Its password policy or the account's settings prevent that.
change-not-marked = The directory does not demand a change of this password. Ask the user to change it.
change-never-demanded = The domain never asks for a change of this password: it never expires, or the account needs a smart card. Nothing was changed.
change-not-possible = This account has “User cannot change password”, so a forced change would shut the user out. Nothing was changed.
not-registered = Not registered
not-registered-foreign = Not registered: the profile attribute contains other data
not-registered-rewritten = Not registered: the stored profile was replaced outside this service
registered = Registered
registered-outdated = Registered, must choose new questions at the next password reset
registered-not-enough = Registered, but no longer meets the policy
registered-too-few = Cannot reset: the user has not registered the methods that a reset asks for
user-not-registered = This user is not registered.
reset-title = Reset the password
reset-made = Generate a password and show it once
reset-typed = Use this password
reset-typed-and-generated = You typed a password but chose to generate one. Nothing was changed. Type it again, or choose to generate one and leave it empty.
reset-must-change = The user must change it at the next logon.
reset-may-change = The user has to change it at the next logon
set-the-new-password = Set the new password
reset-done = The new password is set.
reset-done-must-change = The new password is set. The user has to change it at the next logon.
reset-change-inside-only = On the Self-Service site, the user can change it only from the company network.
reset-done-cannot-change = The new password is set. The user keeps it, because this account has “User cannot change password”.
reset-too-many-guesses = Too many typed passwords were refused for this user within the last hour. Use a generated password.
reset-needs-enabling = The account must be enabled before it can get a new password.
reset-unknown = The domain did not answer: this password may or may not have been set. Try it, or set another.
events = Latest events
events-none = None.
events-earlier = Show earlier events
events-table = Table
# The column with who did it.
event-who = By
event-when = When
event-what = Event
own-actions = My actions in the last 24 hours
codes-go-to = Codes for a reset now go to
codes-no-address = No email address
codes-private-or = The private email address if there is one, otherwise { $address }
events-cut = Earlier events cannot be read now. Load the page again later.

## What happened, in sentences. Each "to-" text completes the three texts that take $task

who-user = The user
who-operator = An operator
who-administrator = An administrator
who-program = A program
who-service = The service
who-visitor = A visitor
did-reset = { $who } set a new password
did-change = { $who } changed the password
did-set-in-system = { $who } set the new password in a connected system
did-find-no-account = The user has no account in a connected system
did-force-change = { $who } required a password change at the next logon
did-unlock = { $who } unlocked the account
did-find-no-lock = { $who } asked for an unlock, but the account was not locked
did-enable = { $who } enabled the account
did-save-questions = { $who } saved security questions
did-unregister = { $who } removed the security questions
did-enforce-update = { $who } required new security questions
did-change-address = { $who } changed the private email address
did-run-workflow = { $who } ran a workflow
to-reset = set a new password
to-change = change the password
to-set-in-system = set the new password in a connected system
to-force-change = require a password change
to-unlock = unlock the account
to-enable = enable the account
to-save-questions = save security questions
to-unregister = remove the security questions
to-enforce-update = require new security questions
to-change-address = change the private email address
to-run-workflow = run a workflow
did-begin = { $who } began to { $task }
did-fail = { $who } tried to { $task }, but it failed
did-perhaps = { $who } tried to { $task }; the outcome is unknown
attempt-right = { $who } gave a correct answer, password or code
attempt-right-at-desk = The caller gave { $who } a correct answer or code
attempt-wrong = Wrong answer, password or code
attempt-wrong-used = { $what }: { $used } of { $all } attempts used
attempt-wrong-left = { $what }: { $count ->
    [one] 1 attempt left
   *[other] { $count } attempts left
}
attempt-locks = Locked after too many attempts
attempt-counted = An attempt was counted
attempt-at-desk = { $what } (in a call with { $who })
# The "cause-" texts stand in brackets after a method, or after "Not allowed".
cause-wrong = incorrect
cause-invalid = incorrect, already used or expired
cause-refused = not accepted
cause-directory = directory fault
cause-unregistered = not registered
cause-suspended = suspended
cause-managed = user cannot change password
cause-too-few = too few methods
cause-outside = outside the company network
cause-registration = registration with only a password
did-lock = { $who } locked self-service
did-lift-lock = { $who } unlocked self-service
did-assign-passcode = { $who } assigned a temporary access code
did-use-passcode = { $who } used the temporary access code
did-withdraw-passcode = { $who } withdrew the temporary access code
did-type-earlier-password = { $who } entered a current or earlier password as the new one
did-ask-for-code = { $who } requested a code by email
did-use-code = { $who } used the code from an email
did-verify = { $who } verified the caller
did-verify-another-way = { $who } verified the caller manually
did-see-answers = { $who } saw answers to security questions
did-refuse-profile = The security questions were refused: they were replaced outside this service
did-choose-notifications = { $who } chose notifications
did-add-method = { $who } registered a method
did-remove-method = { $who } removed a method
did-use-method = Identity verified
did-get-response = { $who } got a response for an offline reset
did-get-no-response = { $who } was refused a response for an offline reset
did-send-mail = An email was sent
did-not-send-mail = An email could not be sent
did-queue-mail = An email was queued
did-sign-in = { $who } signed in
did-search = { $who } searched for users
did-dry-run = { $who } tried a workflow without changing anything
did-ask-service = An external service was called
did-miss-service = An external service returned no usable response
did-with-detail = { $what } ({ $detail })

## What a new realm begins with, as long as nobody says it otherwise

usual-forgot = Forgot my password
usual-forgot-about = Answer your security questions and choose a new password.
usual-forgot-by-methods = Verify your identity and choose a new password.
usual-unlock = Unlock my account
usual-unlock-about = Answer your security questions and unlock your account. Your password stays.
usual-unlock-by-methods = Verify your identity and unlock your account. Your password won't change.
usual-change = Change my password
usual-change-about = Change a password that you still know.
usual-register = Set up password recovery
usual-register-about = Choose security questions, so that you can help yourself later.
usual-register-by-methods = Set up how you verify your identity, so that you can help yourself later.
usual-profile = Manage my profile
usual-profile-about = Change your security questions and answers.
usual-profile-by-methods = Change how you verify your identity.
usual-passcode = I have a temporary access code
usual-passcode-about = Use the temporary access code that the helpdesk gave you, and choose new security questions.
usual-passcode-by-methods = Use the temporary access code to get back into your account.
usual-notifications = My notifications
usual-notifications-about = Choose your email notifications.
# Stored answers belong to these questions. Never change what one asks, in any language: add a new one.
usual-question-school = What was the name of your first school?
usual-question-town = In which town did your parents meet?
usual-question-pet = What was the name of your first pet?
usual-question-film = What was the first film you saw in a cinema?
# Only older policies have this one. Not every language has middle names.
usual-question-cousin = What is the middle name of your oldest cousin?
usual-question-toy = What was your favourite toy as a child?
usual-question-street = Which street did you live in when you were ten?

## Factors
part-register-methods = Methods
method-app = Type a code from my authenticator app
method-passkey = Use my passkey
method-recovery-code = Type one of my recovery codes
method-gone = This method is no longer offered.
methods-needed = You need { $count } different methods, one after the other.
methods-needed-or-passkey = You need a passkey, or { $count } other methods, one after the other.
methods-another-title = Choose another method
methods-another-lead = That was correct. This task needs one more of your methods.
task-inside-only = This task is available only on the company network. Try again from there, or contact the helpdesk.
task-inside-for-some = Some accounts cannot use this task outside the company network. If it fails, try again on that network, or contact the helpdesk.
task-moved-outside = Outside the company network this task needs more methods. Start it again.
methods-too-few-outside = You have not registered enough methods to do this outside the company network. Try again on that network, or contact the helpdesk.
methods-fewer-inside = On the company network, this task needs fewer methods.
registration-inside-only = You can register with your password only on the company network.
registration-ended = The deadline for registering with your password has passed.
registration-try-inside = Try again on that network, or contact the helpdesk.
registration-ask-passcode = Ask the helpdesk for a temporary access code; administrators and operators ask an administrator.
registration-password-new = Your password was changed a short while ago, so it cannot register a method yet.
registration-try-later = Come back after { $at }, or contact the helpdesk.
methods-too-few = You have not registered enough methods for this task. The helpdesk can help you.
methods-too-few-staff = You have not registered enough methods for this task, and the helpdesk cannot change this account. Ask an administrator for a new password in the directory, and then for a temporary access code.
reset-needs-notification = This password cannot be reset here, because no email about the reset can be sent. An administrator must check the mail server, the policy and the email address of the account.
happened-service-failed = The service behind this method returned an invalid response. Try again, or use another method.
app-title = Enter the code from your app
app-lead = Open the authenticator app that you have registered. Each code works once.
app-two-codes = If a correct code is refused, your device's clock may be off. Type the current code, wait for the next one, and type it into the same field.
app-code = Code from the app
app-or-recovery-code = Code from your app, or a recovery code
new-app-title = Add an authenticator app
new-app-lead = Scan this QR code with an authenticator app, or enter the key in it. Then enter the code that the app shows.
new-app-picture = QR code for the app. On a phone, it opens the app.
new-app-key = Key
new-app-open = Open in your app
new-app-wrong = This code does not match the key on this page. Check the key, and the time on your phone.
recovery-code = Recovery code
recovery-code-title = Enter a recovery code
recovery-code-lead = Use a code from the list that you printed or saved, and cross it out. Case, spaces and hyphens are ignored.
not-a-recovery-code = A recovery code has { $count } letters and digits.
wrong-recovery-code = This recovery code is incorrect, or was already used.
recovery-codes-left = { $count } left
new-codes-title = Save your recovery codes
new-codes-lead = Print them or write them down, and keep them in a safe place. You will not see them again. Each works once.
new-codes-kept = I've saved these codes
passkey-title = Use your passkey
passkey-lead = Your browser will ask for your fingerprint, face or PIN. The passkey can be on this device, on your phone or on a security key.
passkey-use = Use the passkey
passkey-none = Your browser did not provide a passkey. Try again, or use another method.
passkey-needs-script = Passkeys need JavaScript.
passkey-wrong-address = Passkeys do not work at this address. Open the site at its usual address, or use another method.
passkey-wrong = This passkey was not accepted for this account. Check the user name too.
new-passkey-title = Add a passkey
new-passkey-lead = Choose a place that you can reach when you are locked out of this computer, such as your phone or a security key.
new-passkey-create = Create the passkey
new-passkey-wrong = This passkey cannot be used here. Its device must ask for a fingerprint, face or PIN. Try again, or use another device.
new-passkey-known = You have already registered this passkey.
credentials-all = All authenticator apps, passkeys, phone numbers and recovery codes. With no other method, you need a temporary access code from the helpdesk to register again.
credential-app = Authenticator app
credential-passkey = Passkey
credential-phone = Phone number
credential-recovery-codes = Recovery codes
credential-name = Name (optional)
credential-name-hint = Something that helps you recognise it later, such as “work phone”.
credential-used = Added { $added }. Last used { $used }.
credential-unused = Added { $added }. Not used since.
credentials-full = You have reached the limit. Remove one first.
methods-own-title = Your methods
methods-own-lead = Use these to verify your identity if you forget your password. Changes apply immediately.
methods-added = The method has been added.
methods-replace-lost = If a device in this list is lost, remove it and add another method. Until it is removed, whoever finds it may be able to use it.
methods-password-follows = After this page, you set a new password.
methods-last = If you remove this and have nothing in its place, you will need a temporary access code to register again.
methods-none-left = Add a method before you leave this page. Otherwise you will need a temporary access code to register again.
methods-confirm = Before you change anything, confirm that it is you
confirm-title = Confirm that it is you
methods-confirm-other = If you cannot use any of these, ask the helpdesk for a temporary access code. Administrators and operators contact an administrator instead.
confirm-no-way = You have no method that can confirm this. Ask the helpdesk for a temporary access code; administrators and operators ask an administrator.
methods-least = Add another method before you finish. You need at least { $count }.
methods-add-more = Add a method. You do not have enough yet to reset your password.
methods-questions = Security questions
methods-registered = Registered
methods-add-another = Add another method
methods-recommended = Recommended
methods-about-passkey = Confirm with your fingerprint, face or PIN, on your phone or a security key.
methods-about-app = An app on your phone shows a code. For example, use Microsoft Authenticator or Google Authenticator.
methods-about-phone = You get a code by text message or phone call.
methods-about-recovery-codes = A list to print, in case you lose your phone. Each code works once.
methods-about-private-address = You get a code in a mailbox that you can open without your work password.
methods-about-questions = You give answers that only you know.
ability-ready = You have enough methods to reset your password.
ability-none = You cannot reset your password yet. Register more methods first.
ability-needs-address = You cannot reset your password yet. Add a private email address first.
ability-missing-outside = Your methods are enough only on the company network. To reset your password from home, register more.
ability-closed-outside = You can reset your password only on the company network.
methods-remove-ask = Remove this method? It stops working immediately. Without it you may be unable to reset your password, especially from home.
new-codes-ask = Replace your recovery codes? The old ones stop working immediately.
methods-remove = Remove
methods-back = Back to my methods
methods-done = Done
add-passkey = Add a passkey
add-app = Add an app
add-phone = Add a number
change-phone = Change the number
add-recovery-codes = Create new codes
add-first-codes = Create codes
add-private-address = Add an address
change-private-address = Change the address
add-questions = Choose questions
done-title-methods = Your methods have been saved
done-methods = You can use them if you forget your password.
done-register-offer = You have not registered yet. Do it now, so that you can reset a forgotten password yourself.

## RADIUS, messages and telephone numbers
radius-lead = Enter your token code. If your phone asks you to approve, do so while this page waits.
radius-lead-caller = Ask the caller for their token code. If their phone asks them to approve, they do so while this page waits.
radius-passcode = Token code
radius-challenge = More information is needed.
radius-challenge-caller = More information is needed. Read this to the caller.
radius-response = Answer
radius-wrong = This was not accepted.
radius-too-long = This is longer than any token code.
radius-over = This request has expired. Start again.
radius-unanswered = No approval arrived in time. You can try again.
radius-lead-push = We will send a request to the phone. Approve it there.
provider-lead-sms = We will send a text message to your phone.
provider-lead-call = We will call your phone.
provider-lead-push = We will send a notification to the app on your phone.
provider-lead-caller = This contacts the caller’s phone. Tell them before you continue.
provider-send-sms = Send the message
provider-send-call = Call now
provider-send-push = Send the notification
provider-maybe-sent = If we can reach your phone, we are contacting it now.
provider-sent = We are contacting the phone now.
provider-sent-to = We are contacting the number
provider-code = Code
provider-code-lead = Enter the code from your phone or token.
provider-code-lead-caller = Ask the caller for the code from their phone or token.
provider-not-a-code = A code has only digits, at least four of them.
provider-approve = Approve the request on your phone.
provider-approve-caller = Ask the caller to approve the request on their phone.
provider-number = Approve only if your phone shows this number
provider-number-caller = Read this number to the caller. They approve only if their phone shows it
provider-waiting = Waiting for the approval …
provider-refused = The request was declined. You can send another one.
provider-expired = The request has expired. Send another one.
provider-unreachable = We have no usable number or account for this method. Use another method.
provider-message-code = { $code } is your code for { $organisation }. Use it only if you asked for it.
provider-message-call = Your code is { $code }.
provider-message-approve = { $organisation } asks you to confirm that it is you. Approve only if you asked for this.
new-phone-title = Register a phone number
new-phone-lead = We will contact this number now, to confirm that it is yours. It replaces the one that you have registered before.
new-phone-number = Phone number
new-phone-hint = Begin with + and the country code, such as +44 7700 900123.
new-phone-wrong = This is not a complete phone number. Begin with + and the country code.
new-phone-not-allowed = We cannot contact this number. Use another one, without an extension, or ask the helpdesk which countries are allowed.
new-phone-other = Use another number

## Outside identities
method-identity = Sign in at { $issuer }
identity-title = Prove who you are at { $issuer }
identity-lead = You sign in there, and then come back to this page.
identity-go = Go to { $issuer }
identity-back = You are back from the identity provider
identity-other-site = The identity provider cannot send you back to this address. Begin again at { $site }.
identity-stale = This response from the identity provider is too old, or belongs to another sign-in. Sign in there again.
identity-declined = The identity provider did not sign you in. Try again, or use another method.
identity-away = The identity provider returned an invalid response. Try again later, or use another method.
identity-clocks = The identity provider's answer has expired, or the clocks of the provider and this site differ. Ask an administrator to compare the clocks.
identity-not-fresh = The identity provider has used an earlier sign-in. Sign out there, and try again.
identity-unusable = This site cannot accept the identity provider's answer. An administrator finds the cause in the audit log.
identity-weak = Your sign-in at the identity provider was not strong enough. Sign in there with your second factor.
signed-out = You are signed out
signed-out-lead = You are still signed in at { $issuer }. Until you sign out there, anyone at this browser can sign in here as you.
sign-out-at = Sign out at { $issuer }
identity-of-another = The identity with which you signed in does not belong to this user name.

## Staff sign-in
sign-in-with = Sign in with { $issuer }
sign-in-kerberos = Sign in with my Windows logon
sign-in-passkey = Use a passkey instead
sign-in-again = This part of the site needs a recent sign-in. Sign in again, and you return to it.
sign-in-stale = Nothing was changed, since this needs a recent sign-in. Sign in again, then repeat the change.
not-set-up = This service is not set up yet, so nobody can sign in.
not-set-up-remedy = Open the one-time link that “passquorum init” printed. On the host of a node, “passquorum access link” prints another one.
sign-in-emergency-only = A password works here only for the emergency accounts.
sign-in-no-role = Your account may not use this site. Ask an administrator for a role.
sign-in-no-factor = Your role needs a second factor, and you have registered none. Open the Self-Service site, choose the task that registers your methods, and add one. Then sign in again.
sign-in-expired = This sign-in has expired. Sign in again.
sign-in-second-factor = Your account needs a second factor for this site.
sign-in-passcode-lead = To register one, enter the temporary access code that an administrator gave you. On a server, “passquorum user passcode” creates one too.
sign-in-have-passcode = I have a temporary access code
sign-in-passcode-hint = Only if your password or a method is locked or turned off. It comes from an administrator and works once.
sign-in-enrol = Register a new method
sign-in-no-ticket = Your browser sent no Kerberos ticket. It needs a logon in the domain, and it must trust this site. Choose another way, or ask an administrator.
sign-in-ticket-refused = The Kerberos ticket of your browser was refused. Choose another way. An administrator finds the cause in the audit log.

## Factors at the helpdesk
caller-methods-title = Verify the caller by a method
caller-methods = Ask the caller which of these methods they can use now.
caller-method-lead = The text below is for the caller. Read it out, and type what the caller says. A wrong code counts as if the user had typed it.
call-title = Confirm a call to the helpdesk
call-lead = Continue only if you have called the helpdesk yourself.
call-number = Confirmation number
call-wrong = The user name or the number is wrong, or the number has expired. Check both, or ask the helpdesk for a new number.
call-ended = This confirmation is no longer valid. Start again with a new number.
call-allows = If you confirm, { $operator } from the helpdesk may do this for your account:
call-elsewhere = The number has since been entered in another browser. If that was you, continue there.
call-confirm = Confirm the call
call-decline = I did not call
call-declined = You have allowed nothing. Tell your helpdesk who gave you the number.
call-wait = You have confirmed the call. Keep this page open until the helpdesk has finished.
call-passcode = Write this temporary access code down. Tell it to nobody, not even the helpdesk.
call-start = Create a number for the caller
call-offer = Give the caller a number to enter on the Self-Service site.
call-read = Ask the caller to choose “{ $task }” in Self-Service and to enter this number. This page continues by itself.
call-in-browser = A caller who was verified by a number gets their new password or temporary access code only in their own browser.
call-impostor = The user denied having called the helpdesk ({ $at }). The caller may be an impostor.
wait-no-script = This page does not update by itself. Press “{ $button }” to check again.
call-allow-password = Let the caller choose a password
call-granted-passcode = { $validity }. The caller can now continue in their browser.
call-granted = The caller can now continue in their browser.
did-create-number = { $who } created a number for the caller
did-decline-call = The user denied having called the helpdesk
did-grant-to-caller = { $who } let the caller continue in their browser
caller-method-back = Back to the user
caller-method-not-offered = This method cannot verify this caller. Find the user again, and choose one that is offered.
verify-nothing-registered = This user has registered nothing that verifies a caller. Verify the caller manually.
verify-what-now = If the caller knows their password, ask them to register on the Self-Service site. If not, pass the call to an administrator, who can reset the password in the domain.
another-way-title = Verify the caller manually
another-way-lead = Follow the rules of your organisation, such as calling back a known number or seeing a badge. The audit log records what you write, with your name.
approvals = Approvals
approval-tasks = Actions that a second person must approve
approval-ask = Ask for approval
approval-choose = Choose at least one action.
approval-waiting = The request waits for a second person until { $until }.
approval-approvers = Who can approve:
approval-check = Check again
approval-withdraw = Withdraw the request
approval-withdrawn = The request for approval is withdrawn.
approval-granted = The request was approved.
approval-valid = The request was approved. This is valid until { $until }.
approval-denied = The request was denied.
approval-other = { $operator } has an open request for this user. A new request replaces it.
approval-replaced = { $operator } has replaced your request with their own.
approval-replaces = Your request has replaced the one of { $operator }.
approval-not-covered = The approval does not allow this action, or no longer does. Withdraw the request and ask again.
approval-no-manager = The user has no manager who can approve. A manager needs a strong method that they have had for seven days. Pass the call to an administrator.
approval-barred = You cannot approve: the helpdesk recently changed your account, or you objected to a change. Somebody else must decide.
approval-weak-method = You cannot approve with this method. Start again with a strong method that you have had for seven days, or tell the helpdesk to ask somebody else.
approval-denied-before = An earlier request for this user was denied ({ $at }).
approval-own = This is your own request. Somebody else must decide.
approval-none = No request waits for you.
approval-not-open = This request is no longer open. The helpdesk can make a new one.
approval-summary = { $operator } asks to take these actions for { $user }:
approval-link = Send a link to { $to } that works from { $from }. Whoever gets the link gets the account.
approval-remove = Remove these methods: { $methods }.
approval-clear = Clear the report, so that suspended methods work again unless they are removed.
approval-reason = Reason:
approval-warning = Approve only if you have checked for yourself that this person asked for help.
approval-review = Review the request
approval-approve = Approve
approval-deny = Deny
who-manager = Manager
did-request-approval = { $who } asked for approval
did-approve = { $who } approved the request
did-deny = { $who } denied the request
did-use-approval = { $who } used the approval
did-withdraw-request = { $who } withdrew the request
did-restore-approval = The action changed nothing, so its approval is valid again
another-way-reason = How did you verify the caller, and why this way?
another-way = I have verified the caller
ticket-number = Ticket number for the next actions
reason-length = Write between { $least } and { $most } characters.
user-methods = Methods
registered-other-methods = None; registered with other methods
lost-method = Remove a method
lost-method-choose = Choose the method to remove.
lost-method-removed = The method is removed.
lost-method-last = This is the last one. With nothing in its place, the user needs a temporary access code to register again.
lost-method-removed-last = The method is removed. It was the last one: with nothing in its place, the user needs a temporary access code to register again.
lost-method-gone = The user does not have this method any more.
lost-method-instead = Lost device? Assign a temporary access code. With it, the user can remove the method on the Self-Service site. An administrator can also remove it.
lost-method-verify = Lost device? Verify the caller first. Then “{ $action }” appears on this page.
lost-method-manual = If the caller has no other method, choose “{ $way }”.
lost-method-approval = Select “{ $action }” there and ask for approval.
lost-method-remains = The code does not remove a lost device. Tell the caller to enter the code on the Self-Service site, remove any lost device there and add a new method.

## Offline reset

offline-task = Reset for a computer away from the network
offline-legend = What your computer shows
offline-computer = Computer name
offline-challenge = Challenge
offline-challenge-optional = Leave it empty to set the password without a response for the computer.
offline-name-invalid = Enter the computer name as the computer shows it.
offline-challenge-length = Enter the 10 letters and digits of the challenge.
offline-challenge-mistyped = The challenge has a typing error. Compare it with the computer’s screen.
offline-not-for-you = Offline reset is not available for your account. Your computer accepts the new password only once it reaches the company network.
offline-account-closed = The account is disabled or has expired, so no computer gets a response for it.
offline-not-allowed = No computer with this name may reset passwords offline. Check the name.
offline-not-enrolled = This computer has not enrolled for offline reset. It has to reach the company network first.
offline-other-computer = This challenge does not come from this computer. Check the computer name.
offline-revoked = An administrator has revoked offline reset for this computer.
offline-unknown-key = This computer uses a key that this service does not have: the key was retired, or the service was restored from an older backup. The computer has to reach the company network first.
offline-answered = This challenge was answered before. Restart the computer to get a new one.
offline-restored = This service was just restored from a backup, and answers no challenge until { $until }. Try again then with a new challenge.
offline-no-response = The new password is set, but no response for the computer could be created. Set the password again to get one.
offline-done-title = Type this response at your computer
offline-done = Your new password is set. Your computer asks for this response, and then for the same new password.
offline-done-more = It works once, for you, at this computer. Do not restart the computer until you have entered it, and do not share it.
offline-callers-computer = If the caller’s computer is away from the network
offline-callers-computer-hint = Enter what its logon screen shows. Otherwise leave these fields empty.
offline-response = Response for the computer
offline-read-aloud = Read it to the caller. The computer asks for this response, and then for the new password.
# One word for each letter from A to Z.
spelling-alphabet = Alfa Bravo Charlie Delta Echo Foxtrot Golf Hotel India Juliett Kilo Lima Mike November Oscar Papa Quebec Romeo Sierra Tango Uniform Victor Whiskey Xray Yankee Zulu

## First password
link-title = First password
link-lead = Welcome. Next you choose your password, and set up what you need in case you ever forget it. This takes about five minutes.
link-not-whole = This link is not complete. Open it again from the message, or copy all of it.
link-not-yet = This link works from { $from }. Open it again then.
objection-title = This was not me
objection-lead = If you did not do or ask for what the email reports, lock self-service for your account for 24 hours. This also suspends the methods that were used or added, and alerts the administrators.
objection-paste = Paste the link from the email
objection-confirm = Block password resets for my account
objection-done = Your self-service is locked. Contact the helpdesk now: somebody else may still be able to sign in to your account. Administrators and operators contact an administrator instead.
objection-void = This link has expired, or a report was already made. Contact the helpdesk. Administrators and operators contact an administrator instead.
objection-locked = Self-service is locked because "This was not me" was reported. The lock ends on { $until }. Suspended methods stay suspended after that, so contact the helpdesk. Administrators and operators contact an administrator instead.
objection-summary = Reported on { $at }, about the email of { $notice }. Somebody else may know the password or the answers, and may be the caller.
objection-password = Somebody else may still be able to sign in with the present password.
objection-methods = These methods are suspended, because somebody else may have used or added them:
objection-remove-step = Remove the methods that somebody else may have
objection-remove = Remove these methods
objection-passcode = A temporary access code that was approved or assigned before the report still works. Have it withdrawn now.
objection-approval = A request for approval from before the report is still valid.
objection-bars = During this lock, no number verifies a caller. A suspended method never does.
objection-resolved = Reported on { $at }. The report is cleared.
objection-removed = The methods are removed.
objection-outside-methods = These methods are suspended until the report is cleared. Have them checked or replaced first:
objection-clear-lead = Clearing unlocks self-service, and all suspended methods work again. First remove those that somebody else may have.
objection-clear = Clear the report
objection-cleared = The report is cleared. Self-service is unlocked, and no method is suspended.
objection-none = This user has no open report.
objection-not-clearable = There is no report that the helpdesk can clear. If one is open, ask an administrator.
objection-staff = Only an administrator can remove the methods of this account or clear its report.
objection-only-alerted = Your report is recorded. It sets no new lock, because this email belongs to a recovery that was approved after an earlier report. Contact the helpdesk now. Administrators and operators contact an administrator instead.
method-suspended = This method is suspended because "This was not me" was reported. Use another one, or ask the helpdesk; administrators and operators ask an administrator.
credential-suspended = Suspended. { $usage }
credential-void = No longer works, because the address of this site has changed. { $usage }
verdict-suspended = Cannot reset: methods are suspended after "This was not me".
did-object = "This was not me" was reported
did-clear-objection = { $who } cleared the report
link-void = This link no longer works: it was used, has expired or was withdrawn. If you have not chosen a password yet, ask the helpdesk.
link-message = Choose your password for { $organisation }, from { $from }: { $link }
link-send = Send the link
link-send-lead = This account is new. With a link the user chooses a password and registers. Whoever gets the link gets the account, so use an address from the personnel records.
link-to-email = Private email address
link-to-any = Private email address or phone number
link-from = First day (empty for today)
link-sent = The link is on its way to { $to }. It works once, from { $from } until { $until }.
fact-link = Link for a first password
link-valid = Sent, valid from { $from } until { $until }
link-withdraw = Withdraw the link
link-withdrawn = The link is withdrawn.
link-not-an-email = Enter an email address, such as name@example.com.
link-not-a-number = Enter an email address, or a phone number with its country code that the provider may contact.
link-not-a-date = Enter a date as year-month-day, such as 2027-03-01.
link-no-mail-server = No mail server is set up. Ask an administrator to add one.
link-too-many = This account has received too many links. Try again after { $until }.
link-notice-task = Send a link for a first password
link-too-late = The account counts as new only until { $until }. Choose an earlier day.
link-not-in-policy = No policy with links for a first password serves this user. An administrator can turn them on.
link-not-for-privileged = Administrators, operators, service accounts and accounts that the domain protects get no link. An administrator sets their password.
link-needs-active-directory = Links for a first password work only with Active Directory.
link-has-logged-on = This account has logged on before, or the service account may not read that. It gets no link; use a temporary access code.
link-account-too-old = This account is older than the policy allows for a link, or its age is unknown. Use a temporary access code.
link-had-methods = This user has had a method before, so they get no link. They need a temporary access code.
link-has-methods = This user has registered already, so they get no link. They can reset their password themselves.
did-send-link = { $who } sent a link for a first password
did-use-link = { $who } used the link for a first password

## Recorded contacts: the private email address or phone number that personnel has for a user

contact-name = Recorded contact
contact-from = { $contact }, from { $from }
contact-serves-later = From { $at } you can also register from here.
method-contact = Send a code to the private contact that my organisation has for me
contact-code-title = Enter the code that we send you
contact-sent-to = We sent a code to the private contact that your organisation has for you:
contact-register-first = Register a method before you change your password from here
contact-objection-title = This contact is wrong
contact-objection-lead = If the private contact in the message is not yours, or you did not want it changed, suspend it. It then gets no codes for your account, and the administrators are alerted. Nothing else is locked.
contact-objection-confirm = Suspend the contact
contact-objection-done = The contact is suspended. Give personnel your correct one, and ask an administrator to clear your report.
did-object-to-contact = The user objected to their recorded contact
# Text messages.
contact-message-changed = { $organisation } no longer uses this number for your account. If that is wrong, report it here: { $link }
contact-message-invitation = { $organisation } asks you to register, so that you can reset your password yourself: { $link }

## Vouching: a manager or deputy gets a temporary access code for a colleague

vouch-title = Get a temporary access code for a colleague
vouch-own-name = For managers and deputies. Enter your own user name first.
vouch-lead = With this code your colleague can set a new password, so give it to nobody else. They get an email with your name.
vouch-report = Who needs the code?
vouch-name = Full name or user name of the colleague
vouch-confirm = I have seen or spoken to this person myself, and they asked for the code
vouch-get = Get the code
vouch-choose = Choose or type exactly one person.
vouch-unconfirmed = Get a code only for somebody whom you have seen or spoken to yourself, and confirm that here.
vouch-not-found = You cannot get a code for anybody with this name. Check the spelling, or use their user name.
vouch-user-waits = This person already has an unused code or link, or has reported "This was not me". They need to use it, or contact the helpdesk.
vouch-nobody = There is nobody for whom you can get a code. Only managers and deputies can, unless they are administrators or operators.
vouch-weak-method = To get a code for a colleague, you need a strong method, and may use only methods that you have had for seven days.
vouch-disputed = You cannot get a code until the helpdesk has cleared a report: a colleague who got one from you reported "This was not me".
vouch-helped = You cannot get a code for about a week after somebody helped you into your own account, or after you reported "This was not me".
vouch-limit = You have had three codes within a week. You can get the next one from { $at }.
vouch-code-for = Give this code only to { $user }, in person or by phone. It works once, from { $from } until { $until }, under “I have a temporary access code”.
vouch-code-ended = The code was used, or no longer works.
vouched-needs-more = Outside the company network, this temporary access code needs one more proof. If you have none, use the code on the company network: it is not used up.
done-vouched = { $voucher } vouched for you, and got your temporary access code.
