password-reset-subject = تمت إعادة تعيين كلمة المرور
password-reset =
    السلام عليكم { $user_name }،

    أُعيد تعيين كلمة مرور حسابك { $account } في { $time } من خلال «{ $task }».

    إذا كنت أنت من فعل ذلك، فلا يلزمك شيء آخر. وإلا فأبلغ مكتب المساعدة فورًا: ربما اجتاز شخص آخر التحقق من هويتك.

    { $organisation }
    { $site }

password-changed-subject = تم تغيير كلمة المرور
password-changed =
    السلام عليكم { $user_name }،

    غُيّرت كلمة مرور حسابك { $account } في { $time }.

    إذا كنت أنت من فعل ذلك، فلا يلزمك شيء آخر. وإلا فأبلغ مكتب المساعدة فورًا: شخص آخر يعرف كلمة مرورك.

    { $organisation }
    { $site }

account-unlocked-subject = تم إلغاء قفل حسابك
account-unlocked =
    السلام عليكم { $user_name }،

    أُلغي قفل حسابك { $account } في { $time }. وبقيت كلمة المرور كما كانت.

    إذا لم تكن أنت من فعل ذلك، فأبلغ مكتب المساعدة فورًا: ربما اجتاز شخص آخر التحقق من هويتك.

    { $organisation }
    { $site }

registered-subject = أنت مسجّل في الخدمة الذاتية
registered =
    السلام عليكم { $user_name }،

    سُجّلت أسئلة الأمان لحسابك { $account } في { $time }. يمكنك بإجاباتك إعادة تعيين كلمة المرور وإلغاء قفل حسابك بنفسك.

    إذا لم تكن أنت من فعل ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

profile-changed-subject = تم تغيير أسئلة الأمان
profile-changed =
    السلام عليكم { $user_name }،

    غُيّرت أسئلة الأمان لحسابك { $account } في { $time }.

    إذا كنت أنت من فعل ذلك، فلا يلزمك شيء آخر. وإلا فأبلغ مكتب المساعدة فورًا: من يعرف الإجابات يمكنه إعادة تعيين كلمة مرورك.

    { $organisation }
    { $site }

task-done-subject = تم: { $task }
task-done =
    السلام عليكم { $user_name }،

    نُفّذت «{ $task }» لحسابك { $account } في { $time }.

    إذا لم تكن أنت من فعل ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

task-failed-subject = لم يتم: { $task }
task-failed =
    السلام عليكم { $user_name }،

    لم تكتمل «{ $task }» لحسابك { $account } في { $time } ({ $reason }).

    يمكنك المحاولة مرة أخرى. إذا لم تنجح ثانيةً، فاسأل مكتب المساعدة واذكر الرمز الموجود بين القوسين. وإذا لم تكن أنت من فعل ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

lock-lifted-subject = رفع مكتب المساعدة قفل الخدمة الذاتية عنك
lock-lifted =
    السلام عليكم { $user_name }،

    كانت الخدمة الذاتية لحسابك { $account } مقفلة بعد محاولات فاشلة كثيرة. رفع مكتب المساعدة هذا القفل في { $time }، ويمكنك الآن المحاولة مرة أخرى.

    إذا لم تطلب ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

helpdesk-reset-subject = أعاد مكتب المساعدة تعيين كلمة مرورك
helpdesk-reset =
    السلام عليكم { $user_name }،

    عيّن مكتب المساعدة كلمة مرور جديدة لحسابك { $account } في { $time }. لم تعد كلمة المرور القديمة صالحة.

    إذا لم تطلب ذلك، فأبلغ مكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = ألغى مكتب المساعدة قفل حسابك
helpdesk-unlocked =
    السلام عليكم { $user_name }،

    ألغى مكتب المساعدة قفل حسابك { $account } في { $time }. وبقيت كلمة المرور كما كانت.

    إذا لم تطلب ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

helpdesk-enabled-subject = فعّل مكتب المساعدة حسابك
helpdesk-enabled =
    السلام عليكم { $user_name }،

    فعّل مكتب المساعدة حسابك { $account } في { $time }. وبقيت كلمة المرور كما كانت.

    إذا لم تطلب ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

must-change-password-subject = يجب عليك تغيير كلمة المرور
must-change-password =
    السلام عليكم { $user_name }،

    قرر مكتب المساعدة في { $time } أنه يجب تغيير كلمة مرور حسابك { $account }: ستُطلب منك كلمة جديدة عند تسجيل الدخول التالي.

    إذا كنت لا تعرف السبب، فاسأل مكتب المساعدة.

    { $organisation }
    { $site }

must-update-profile-subject = يُرجى اختيار أسئلة الأمان من جديد
must-update-profile =
    السلام عليكم { $user_name }،

    قرر مكتب المساعدة في { $time } أنه يجب اختيار أسئلة الأمان لحسابك { $account } من جديد. سيُطلب منك ذلك عند استخدامك التالي لهذا الموقع.

    إذا كنت لا تعرف السبب، فاسأل مكتب المساعدة.

    { $organisation }
    { $site }

passcode-delivery-subject = رمز الدخول الخاص بك
passcode-delivery =
    السلام عليكم { $user_name }،

    خصّص مكتب المساعدة رمز دخول لحسابك { $account } في { $time }. يمكنك استخدامه مرة واحدة لاستعادة الوصول إلى حسابك.

    { $code }

    يسري من { $valid_from } حتى { $expires }. لا تعطه لأي شخص، ولا حتى لمكتب المساعدة.

    إذا لم تطلب ذلك، فأبلغ مكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }
    { $site }

passcode-assigned-subject = خصّص لك مكتب المساعدة رمز دخول
passcode-assigned =
    السلام عليكم { $user_name }،

    خصّص مكتب المساعدة رمز دخول لحسابك { $account } في { $time }. يمكنك استخدامه مرة واحدة لاستعادة الوصول إلى حسابك.

    إذا لم تطلب ذلك، فأبلغ مكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }
    { $site }

one-time-code-subject = رمزك من أجل { $task }
one-time-code =
    السلام عليكم { $user_name }،

    رمزك هو { $code }.

    اكتبه في الصفحة التي طلبته. يمكن استخدامه مرة واحدة ولمدة قصيرة. لا تعطه لأحد: لن يطلبه منك مكتب المساعدة أبدًا.

    إذا لم تطلب رمزًا، فقد حاول شخص آخر استخدام حسابك { $account }. أبلغ مكتب المساعدة.

    { $organisation }
    { $site }

administrator-done-subject = الخدمة الذاتية: { $task }، تمت للحساب { $account }
administrator-done =
    نُفّذت «{ $task }» للمستخدم { $user_name } ({ $account }) في { $time }.

    { $organisation }
    { $site }

objection-link = لم تكن أنت؟ اقفل الخدمة الذاتية بهذا الرابط. يعمل مرة واحدة خلال سبعة أيام:

administrator-objection-subject = بلاغ «لم أكن أنا» ({ $account })
administrator-objection =
    بلاغ «لم أكن أنا»
    { $user_name } ({ $account }), { $time }

    الخدمة الذاتية مقفلة لمدة 24 ساعة. لا تزال كلمة المرور صالحة. افحص الحساب الآن في موقع مكتب المساعدة.

    { $organisation }
    { $site }

administrator-failed-subject = الخدمة الذاتية: { $task }، لم تتم للحساب { $account }
administrator-failed =
    لم تتم «{ $task }» للمستخدم { $user_name } ({ $account }) في { $time }: { $reason }.

    تجد المزيد في سجل التدقيق في موقع الإدارة.

    { $organisation }
    { $site }

test-subject = بريد تجريبي من { $organisation }
test =
    هذا اختبار لخوادم البريد في { $organisation }. أُرسل في { $time }.

    من يقرأ هذا يعرف أنها تعمل. لا يلزم فعل شيء.

    { $site }

registration-invitation-subject = سجّل في الخدمة الذاتية
registration-invitation =
    السلام عليكم { $user_name }،

    تتيح لك الخدمة الذاتية تعيين كلمة مرور جديدة لحسابك { $account } بنفسك إذا نسيتها، وإلغاء قفل حسابك، في أي وقت ودون اتصال.

    لهذا عليك أن تسجّل مرة واحدة: أعدّ طريقة إثبات هويتك. يستغرق ذلك بضع دقائق. افتح هذا العنوان واختر «إعداد استرداد كلمة المرور»:

    { $site }

    { $organisation }

registration-reminder-subject = تذكير: لم تسجّل بعد في الخدمة الذاتية
registration-reminder =
    السلام عليكم { $user_name }،

    لم تُعدّ بعد طريقة إثبات هويتك لحسابك { $account }. بدونها لا يمكنك تعيين كلمة مرور جديدة بنفسك إذا نسيت كلمة مرورك.

    يستغرق ذلك بضع دقائق. افتح هذا العنوان واختر «إعداد استرداد كلمة المرور»:

    { $site }

    { $organisation }

update-invitation-subject = يرجى تحديث أسئلة الأمان الخاصة بك
update-invitation =
    السلام عليكم { $user_name }،

    غيّرت مؤسستك ما تطلبه من أسئلة الأمان، ولم تعد أسئلة حسابك { $account } تستوفي ذلك.

    يرجى اختيارها من جديد، كي تستطيع مساعدة نفسك إذا نسيت كلمة مرورك. افتح هذا العنوان وغيّر أسئلتك:

    { $site }

    { $organisation }

update-reminder-subject = تذكير: أسئلة الأمان الخاصة بك قديمة
update-reminder =
    السلام عليكم { $user_name }،

    ما زالت أسئلة الأمان لحسابك { $account } لا تستوفي ما تطلبه مؤسستك.

    يرجى اختيارها من جديد. افتح هذا العنوان وغيّر أسئلتك:

    { $site }

    { $organisation }

password-expiry-subject = ستنتهي صلاحية كلمة مرورك قريبًا
password-expiry =
    السلام عليكم { $user_name }،

    تنتهي صلاحية كلمة مرور حسابك { $account } في { $expires }. بعد ذلك لا يمكنك تسجيل الدخول بها حتى تغيّرها.

    غيّرها قبل ذلك، على جهاز الكمبيوتر الخاص بك أو هنا:

    { $site }

    { $organisation }

address-code-subject = رمزك من أجل { $task }
address-code =
    السلام عليكم،

    رمزك هو { $code }.

    اكتبه في الصفحة التي طلبته ليُسجَّل هذا العنوان فيها. يمكن استخدامه مرة واحدة ولمدة قصيرة. لا تعطه لأحد.

    إذا لم تطلب رمزًا، فقد كتب شخص ما عنوانك خطأً، ولا يلزمك فعل أي شيء.

    { $organisation }
    { $site }

private-address-changed-subject = تم تغيير عنوان بريدك الخاص
private-address-changed =
    السلام عليكم { $user_name }،

    سُجّل عنوان البريد الخاص لحسابك { $account } أو غُيّر أو أُزيل في { $time }.

    إذا كنت أنت من فعل ذلك، فلا يلزمك شيء آخر. وإلا فأبلغ مكتب المساعدة فورًا: من يقرأ البريد على ذلك العنوان قد يتمكن من إعادة تعيين كلمة مرورك.

    { $organisation }
    { $site }

method-added-subject = أُضيفت طريقة إلى حسابك
method-added =
    السلام عليكم { $user_name }،

    أُضيفت إلى حسابك { $account } طريقة لإثبات هويتك في { $time }:

    { $method }

    إذا كنت أنت من فعل ذلك، فلا يلزمك شيء آخر. وإلا فأبلغ مكتب المساعدة فورًا: من أضافها قد يتمكن من إعادة تعيين كلمة مرورك.

    { $organisation }
    { $site }

first-password-subject = اختر كلمة مرورك لدى { $organisation }
first-password =
    السلام عليكم { $user_name }،

    حسابك لدى { $organisation } جاهز. اسم المستخدم هو { $account }.

    افتح هذا الرابط لاختيار كلمة مرورك:

    { $link }

    يعمل الرابط مرة واحدة، من { $valid_from } حتى { $expires }. لا تُعد توجيهه: فمن يملكه يستطيع الاستيلاء على حسابك.

    إذا لم تكن تتوقع هذه الرسالة، فاحذفها.

    { $organisation }

approval-request-subject = مكتب المساعدة يطلب موافقتك
approval-request =
    يحتاج مكتب المساعدة إلى موافقتك لمساعدة { $user_name } ({ $account }). أثبت هويتك هنا واتخذ قرارك قبل { $expires }:

    { $link }

    لا توافق إلا إذا تأكدت بنفسك من أن هذا الشخص طلب المساعدة.

    { $organisation }

method-removed-subject = أُزيلت طريقة من حسابك
method-removed =
    السلام عليكم { $user_name }،

    أُزيلت من حسابك { $account } طريقة لإثبات هويتك في { $time }:

    { $method }

    إذا كنت أنت من فعل ذلك أو طلبه، فلا يلزمك شيء آخر. وإلا فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

task-unknown-subject = النتيجة غير معروفة: { $task }
task-unknown =
    السلام عليكم { $user_name }،

    لا نعرف ما إذا كان "{ $task }" قد نُفّذ للحساب { $account } في { $time }.

    تحقق مما إذا كان الطلب قد نُفّذ قبل أن تحاول مرة أخرى.

    إذا لم تكن أنت من فعل ذلك، فأبلغ مكتب المساعدة فورًا.

    { $organisation }
    { $site }

administrator-unknown-subject = النتيجة غير معروفة: { $task } ({ $account })
administrator-unknown =
    لا نعرف ما إذا كان "{ $task }" قد نُفّذ للحساب { $account } في { $time }.

    تجد المزيد في سجل التدقيق في موقع الإدارة.

    { $organisation }
    { $site }
