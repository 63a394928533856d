password-reset-subject = تمت إعادة تعيين كلمة مرورك
password-reset =
    مرحبًا { $user_name }،

    أُعيد تعيين كلمة مرور حسابك { $account } في { $time } من خلال «{ $task }».

    إذا كنت أنت من فعل ذلك، فلا يلزم اتخاذ أي إجراء. وإلا فاتصل بمكتب المساعدة فورًا: ربما اجتاز شخص آخر التحقق من هويتك.

    { $organisation }
    { $site }

password-changed-subject = تم تغيير كلمة مرورك
password-changed =
    مرحبًا { $user_name }،

    غُيّرت كلمة مرور حسابك { $account } في { $time }.

    إذا كنت أنت من فعل ذلك، فلا يلزم اتخاذ أي إجراء. وإلا فاتصل بمكتب المساعدة فورًا: شخص آخر يعرف كلمة مرورك.

    { $organisation }
    { $site }

account-unlocked-subject = تم إلغاء قفل حسابك
account-unlocked =
    مرحبًا { $user_name }،

    أُلغي قفل حسابك { $account } في { $time }. لم تتغير كلمة مرورك.

    إذا لم تكن أنت من فعل ذلك، فاتصل بمكتب المساعدة فورًا: ربما اجتاز شخص آخر التحقق من هويتك.

    { $organisation }
    { $site }

registered-subject = أنت مسجّل في الخدمة الذاتية
registered =
    مرحبًا { $user_name }،

    سُجّلت أسئلة الأمان لحسابك { $account } في { $time }. يمكنك بإجاباتك إعادة تعيين كلمة المرور وإلغاء قفل حسابك بنفسك.

    إذا لم تكن أنت من فعل ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

profile-changed-subject = تم تغيير أسئلة الأمان الخاصة بك
profile-changed =
    مرحبًا { $user_name }،

    غُيّرت أسئلة الأمان لحسابك { $account } في { $time }.

    إذا كنت أنت من فعل ذلك، فلا يلزم اتخاذ أي إجراء. وإلا فاتصل بمكتب المساعدة فورًا: قد يعرف شخص آخر الإجابات، وهي تتيح إعادة تعيين كلمة مرورك.

    { $organisation }
    { $site }

task-done-subject = تم التنفيذ: { $task }
task-done =
    مرحبًا { $user_name }،

    نُفّذت المهمة «{ $task }» لحسابك { $account } في { $time }.

    إذا لم تكن أنت من فعل ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

task-failed-subject = لم يتم التنفيذ: { $task }
task-failed =
    مرحبًا { $user_name }،

    تعذّر إكمال المهمة «{ $task }» لحسابك { $account } في { $time } ({ $reason }).

    يمكنك المحاولة مرة أخرى. إذا لم تنجح ثانيةً، فاتصل بمكتب المساعدة واذكر الرمز الموجود بين القوسين. وإذا لم تكن أنت من فعل ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

lock-lifted-subject = ألغى مكتب المساعدة قفل الخدمة الذاتية لحسابك
lock-lifted =
    مرحبًا { $user_name }،

    كانت الخدمة الذاتية لحسابك { $account } مقفلة. ألغى مكتب المساعدة هذا القفل في { $time }.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

helpdesk-reset-subject = أعاد مكتب المساعدة تعيين كلمة مرورك
helpdesk-reset =
    مرحبًا { $user_name }،

    عيّن مكتب المساعدة كلمة مرور جديدة لحسابك { $account } في { $time }. لم تعد كلمة المرور القديمة صالحة.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = ألغى مكتب المساعدة قفل حسابك
helpdesk-unlocked =
    مرحبًا { $user_name }،

    ألغى مكتب المساعدة قفل حسابك { $account } في { $time }. لم تتغير كلمة مرورك.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

account-not-locked-subject = لم يكن حسابك مقفلاً
account-not-locked =
    مرحبًا { $user_name }،

    طُلب إلغاء قفل حسابك { $account } في { $time }، لكن الحساب لم يكن مقفلاً. لم تتغير كلمة مرورك.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

helpdesk-enabled-subject = مكّن مكتب المساعدة حسابك
helpdesk-enabled =
    مرحبًا { $user_name }،

    مكّن مكتب المساعدة حسابك { $account } في { $time }. لم تتغير كلمة مرورك.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

must-change-password-subject = يجب عليك تغيير كلمة المرور
must-change-password =
    مرحبًا { $user_name }،

    طلب منك مكتب المساعدة في { $time } تغيير كلمة مرور حسابك { $account }. يجب عليك اختيار كلمة مرور جديدة عند تسجيل الدخول التالي.

    إذا كنت لا تعرف السبب، فاسأل مكتب المساعدة.

    { $organisation }
    { $site }

must-update-profile-subject = يُرجى اختيار أسئلة أمان جديدة
must-update-profile =
    مرحبًا { $user_name }،

    طلب منك مكتب المساعدة في { $time } اختيار أسئلة أمان جديدة لحسابك { $account }. يجب عليك اختيارها عند استخدامك التالي لهذا الموقع.

    إذا كنت لا تعرف السبب، فاسأل مكتب المساعدة.

    { $organisation }
    { $site }

passcode-delivery-subject = رمز الوصول المؤقت الخاص بك
passcode-delivery =
    مرحبًا { $user_name }،

    خصّص مكتب المساعدة رمز وصول مؤقتًا لحسابك { $account } في { $time }. يمكنك استخدامه مرة واحدة لاستعادة الوصول إلى حسابك.

    { $code }

    يسري من { $valid_from } حتى { $expires }. لا تعطه لأي شخص، ولا حتى لمكتب المساعدة.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }
    { $site }

passcode-assigned-subject = خصّص لك مكتب المساعدة رمز وصول مؤقتًا
passcode-assigned =
    مرحبًا { $user_name }،

    خصّص مكتب المساعدة رمز وصول مؤقتًا لحسابك { $account } في { $time }. يمكنك استخدامه مرة واحدة لاستعادة الوصول إلى حسابك.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }
    { $site }

staff-passcode-subject = عيّن لك مسؤول رمز وصول مؤقتًا
staff-passcode =
    مرحبًا { $user_name }،

    يعمل رمز الوصول المؤقت للحساب { $account } مرة واحدة، وفقط عند تسجيل دخول فريق العمل، مع كلمة المرور:

    { $site }/helpdesk/
    { $site }/admin/

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا: ربما اتصل شخص آخر باسمك.

    { $organisation }

one-time-code-subject = رمزك للمهمة «{ $task }»
one-time-code =
    مرحبًا { $user_name }،

    رمزك هو { $code }.

    اكتبه في الصفحة التي طلبته. يمكن استخدامه مرة واحدة ولمدة قصيرة. لا تعطه لأحد: لن يطلبه منك مكتب المساعدة أبدًا.

    إذا لم تطلب رمزًا، فقد حاول شخص آخر استخدام حسابك { $account }. أبلغ مكتب المساعدة.

    { $organisation }
    { $site }

administrator-done-subject = الخدمة الذاتية: { $task }، تمت للحساب { $account }
administrator-done =
    نُفّذت المهمة «{ $task }» للمستخدم { $user_name } ({ $account }) في { $time }.

    { $organisation }
    { $site }

objection-link = لم تكن أنت؟ اقفل الخدمة الذاتية بهذا الرابط. يعمل مرة واحدة خلال سبعة أيام:

report-cleared-subject = أُغلق بلاغك
report-cleared =
    مرحبًا { $user_name }،

    أُغلق بلاغ «لم أكن أنا» الخاص بحسابك { $account } في { $time }. أُلغي قفل الخدمة الذاتية، وعادت إلى العمل كل الطرق المعلّقة التي لم تتم إزالتها.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = ورد بلاغ «لم أكن أنا» أثناء عملية استرداد ({ $account })
administrator-recovery-objection =
    ورد بلاغ «لم أكن أنا»
    { $user_name } ({ $account })، { $time }

    لم يُقفل أو يُعلَّق أي شيء، لأن الرسالة تخص رمز وصول مؤقتًا تمت الموافقة عليه بعد بلاغ سابق. إما أن شخصًا آخر يقرأ البريد، أو أن الرمز وصل إلى الشخص الخطأ. اسأل المستخدم.

    { $organisation }
    { $site }

administrator-objection-subject = ورد بلاغ «لم أكن أنا» ({ $account })
administrator-objection =
    ورد بلاغ «لم أكن أنا»
    { $user_name } ({ $account })، { $time }

    الخدمة الذاتية مقفلة لمدة 24 ساعة، والطرق المعنية معلّقة. لا تزال كلمة المرور صالحة. افحص الحساب الآن: فهو مدرج في لوحة معلومات موقع الإدارة.

    { $organisation }
    { $site }

administrator-security-subject = تغيّرت إعدادات الأمان في { $organisation }
administrator-security =
    أُجري التغيير أدناه في { $time }. إذا لم تكن تتوقعه، فراجع الآن سجل التدقيق في موقع الإدارة.

    { $site }

administrator-failed-subject = الخدمة الذاتية: { $task }، فشلت للحساب { $account }
administrator-failed =
    فشلت المهمة «{ $task }» للمستخدم { $user_name } ({ $account }) في { $time }: { $reason }.

    للاطلاع على التفاصيل، راجع سجل التدقيق في موقع الإدارة.

    { $organisation }
    { $site }

test-subject = رسالة بريد إلكتروني تجريبية من { $organisation }
test =
    هذا اختبار لخوادم البريد في { $organisation }. أُرسل في { $time }.

    الخوادم تعمل. لا يلزم اتخاذ أي إجراء.

    { $site }

registration-invitation-subject = إعداد استرداد كلمة المرور
registration-invitation =
    مرحبًا { $user_name }،

    تتيح لك الخدمة الذاتية تعيين كلمة مرور جديدة لحسابك { $account } بنفسك إذا نسيتها، وإلغاء قفل حسابك، في أي وقت ودون الاتصال بمكتب المساعدة. سجّل الآن. يستغرق ذلك بضع دقائق:

    { $site }

    { $organisation }

registration-reminder-subject = تذكير: إعداد استرداد كلمة المرور
registration-reminder =
    مرحبًا { $user_name }،

    لم تجهّز بعد طريقة للتحقق من هويتك لحسابك { $account }. بدونها لا يمكنك تعيين كلمة مرور جديدة بنفسك إذا نسيت كلمة مرورك. سجّل الآن. يستغرق ذلك بضع دقائق:

    { $site }

    { $organisation }

registration-passcode-subject = إعداد استرداد كلمة المرور
registration-passcode =
    مرحبًا { $user_name }،

    لتسجيل حسابك { $account } تحتاج إلى رمز وصول مؤقت. اطلب رمز وصول مؤقتًا من مكتب المساعدة؛ أما المسؤولون وموظفو مكتب المساعدة فيطلبونه من أحد المسؤولين. ثم أدخل الرمز هنا:

    { $site }

    { $organisation }

registration-incomplete-subject = أضف طريقة أخرى لإعادة تعيين كلمة المرور
registration-incomplete =
    مرحبًا { $user_name }،

    يحتاج حسابك { $account } إلى طريقة أخرى، وإلا فقد لا تتمكن من إعادة تعيين كلمة المرور إذا نسيتها. قد تتطلب إعادة التعيين من المنزل طرقًا أكثر مما في العمل. تستغرق الإضافة بضع دقائق:

    { $site }

    { $organisation }

registration-codes-void-subject = لم تعد رموز الاسترداد الخاصة بك تعمل
registration-codes-void =
    مرحبًا { $user_name }،

    تمت استعادة هذه الخدمة بعد انقطاع، ولم تعد رموز الاسترداد لحسابك { $account } تعمل. سجّل مرة أخرى باستخدام كلمة المرور، حتى تتمكن من إعادة تعيينها إذا نسيتها:

    { $site }

    { $organisation }

registration-deadline = سجّل قبل { $deadline }. بعد ذلك ستحتاج إلى رمز وصول مؤقت من مكتب المساعدة.
registration-location = يمكنك التسجيل بكلمة المرور داخل شبكة مؤسستك فقط. وخارجها تحتاج إلى رمز وصول مؤقت من مكتب المساعدة.

update-invitation-subject = يرجى تحديث أسئلة الأمان الخاصة بك
update-invitation =
    مرحبًا { $user_name }،

    غيّرت مؤسستك قواعد أسئلة الأمان، ولم تعد أسئلة حسابك { $account } تستوفيها.

    يرجى اختيار أسئلة جديدة ليظل بإمكانك إعادة تعيين كلمة مرورك بنفسك إذا نسيتها. افتح هذا العنوان وغيّر أسئلتك:

    { $site }

    { $organisation }

update-reminder-subject = تذكير: أسئلة الأمان الخاصة بك بحاجة إلى تحديث
update-reminder =
    مرحبًا { $user_name }،

    ما زالت أسئلة الأمان لحسابك { $account } لا تستوفي قواعد مؤسستك.

    يرجى اختيار أسئلة جديدة. افتح هذا العنوان وغيّر أسئلتك:

    { $site }

    { $organisation }

password-expiry-subject = ستنتهي صلاحية كلمة مرورك قريبًا
password-expiry =
    مرحبًا { $user_name }،

    تنتهي صلاحية كلمة مرور حسابك { $account } في { $expires }. بعد ذلك لا يمكنك تسجيل الدخول بها حتى تغيّرها.

    غيّرها قبل ذلك، على جهاز الكمبيوتر الخاص بك أو هنا:

    { $site }

    { $organisation }

address-code-subject = رمزك للمهمة «{ $task }»
address-code =
    مرحبًا،

    رمزك هو { $code }.

    اكتبه في الصفحة التي طلبته لتسجيل هذا العنوان. يمكن استخدامه مرة واحدة ولمدة قصيرة. لا تعطه لأحد.

    إذا لم تطلب رمزًا، فقد كتب شخص ما عنوانك خطأً، ولا يلزم اتخاذ أي إجراء.

    { $organisation }
    { $site }

private-address-changed-subject = تم تغيير عنوان بريدك الإلكتروني الشخصي
private-address-changed =
    مرحبًا { $user_name }،

    سُجّل عنوان البريد الإلكتروني الشخصي لحسابك { $account } أو غُيّر أو أُزيل في { $time }.

    إذا كنت أنت من فعل ذلك، فلا يلزم اتخاذ أي إجراء. وإلا فاتصل بمكتب المساعدة فورًا: أي شخص يستطيع قراءة البريد الإلكتروني على ذلك العنوان قد يتمكن من إعادة تعيين كلمة مرورك.

    { $organisation }
    { $site }

method-added-subject = أُضيفت طريقة تحقق إلى حسابك
method-added =
    مرحبًا { $user_name }،

    أُضيفت إلى حسابك { $account } طريقة للتحقق من الهوية في { $time }:

    { $method }

    إذا كنت أنت من فعل ذلك، فلا يلزم اتخاذ أي إجراء. وإلا فاتصل بمكتب المساعدة فورًا: من أضافها قد يتمكن من إعادة تعيين كلمة مرورك.

    { $organisation }
    { $site }

first-password-subject = اختر كلمة مرورك لدى { $organisation }
first-password =
    مرحبًا { $user_name }،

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

method-removed-subject = أُزيلت طريقة تحقق من حسابك
method-removed =
    مرحبًا { $user_name }،

    أُزيلت من حسابك { $account } طريقة للتحقق من الهوية في { $time }:

    { $method }

    إذا كنت أنت من فعل ذلك أو طلبه، فلا يلزم اتخاذ أي إجراء. وإلا فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

task-unknown-subject = النتيجة غير معروفة: { $task }
task-unknown =
    مرحبًا { $user_name }،

    لا نعرف ما إذا كانت المهمة «{ $task }» قد نُفّذت للحساب { $account } في { $time }.

    تحقق مما إذا كانت قد نُفّذت قبل أن تحاول مرة أخرى.

    إذا لم تكن أنت من فعل ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

administrator-unknown-subject = النتيجة غير معروفة: { $task } ({ $account })
administrator-unknown =
    لا نعرف ما إذا كانت المهمة «{ $task }» قد نُفّذت للحساب { $account } في { $time }.

    للاطلاع على التفاصيل، راجع سجل التدقيق في موقع الإدارة.

    { $organisation }
    { $site }

passcode-vouched-subject = حصل زميل على رمز وصول مؤقت لك
passcode-vouched =
    مرحبًا { $user_name }،

    تم الحصول على رمز وصول مؤقت لحسابك { $account } بواسطة { $voucher } في { $time }. يستطيع من يملكه تعيين كلمة مرور جديدة.

    إذا لم تطلب ذلك، فاتصل بمكتب المساعدة فورًا.

    { $organisation }
    { $site }

contact-recorded-subject = سُجّلت جهة اتصالك الشخصية
contact-recorded =
    مرحبًا { $user_name }،

    سجّلت مؤسستك جهة الاتصال الشخصية هذه لحسابك { $account }: { $contact }

    تحل محل أي جهة اتصال سابقة، لذا تحقق من كتابتها. بعد سبعة أيام يمكنها تلقي رموز تساعدك على التسجيل وعلى إعادة تعيين كلمة المرور من المنزل. هذا الرمز لا يكفي وحده أبدًا. إذا كانت جهة الاتصال تخصّك، فلا يلزم أي إجراء.

    { $organisation }

contact-removed-subject = أُزيلت جهة اتصالك الشخصية
contact-removed =
    مرحبًا { $user_name }،

    أزالت مؤسستك جهة الاتصال الشخصية التي كانت مسجّلة لحسابك { $account }. لن تتلقى رموزًا بعد الآن. ربما حلّت محلها جهة اتصال أخرى.

    { $organisation }

contact-objection-link = هل هذا خطأ؟ أبلغ عنه بهذا الرابط، ولن تتلقى أي جهة اتصال مسجّلة رمزًا لحسابك. يعمل الرابط لمدة سبعة أيام:

administrator-contact-objection-subject = ورد بلاغ بأن جهة اتصال مسجّلة خاطئة ({ $account })
administrator-contact-objection =
    ورد بلاغ بأن جهة اتصال مسجّلة خاطئة
    { $user_name } ({ $account })، { $time }

    جهة الاتصال معلّقة، ولم يُقفل أي شيء آخر. اسأل المستخدم والموارد البشرية، وتحقق ممن استورد جهة الاتصال، ثم أغلق البلاغ في صفحة المستخدم على موقع الإدارة.

    { $organisation }
    { $site }
