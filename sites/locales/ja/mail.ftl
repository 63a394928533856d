password-reset-subject = パスワードがリセットされました
password-reset =
    { $user_name } 様

    アカウント { $account } のパスワードが、{ $time } に「{ $task }」でリセットされました。

    ご自身で行った場合、対応は不要です。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。他人が本人確認を通過した可能性があります。

    { $organisation }
    { $site }

password-changed-subject = パスワードが変更されました
password-changed =
    { $user_name } 様

    アカウント { $account } のパスワードが、{ $time } に変更されました。

    ご自身で行った場合、対応は不要です。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。パスワードが他人に知られています。

    { $organisation }
    { $site }

account-unlocked-subject = アカウントのロックが解除されました
account-unlocked =
    { $user_name } 様

    アカウント { $account } のロックが、{ $time } に解除されました。パスワードは変更されていません。

    お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。他人が本人確認を通過した可能性があります。

    { $organisation }
    { $site }

registered-subject = セルフサービスへの登録が完了しました
registered =
    { $user_name } 様

    アカウント { $account } のセキュリティの質問が、{ $time } に登録されました。この回答を使って、パスワードのリセットとアカウントのロック解除をご自身で行えます。

    お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

profile-changed-subject = セキュリティの質問が変更されました
profile-changed =
    { $user_name } 様

    アカウント { $account } のセキュリティの質問が、{ $time } に変更されました。

    ご自身で行った場合、対応は不要です。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。パスワードのリセットに使える回答を、他人が知っている可能性があります。

    { $organisation }
    { $site }

task-done-subject = 完了: { $task }
task-done =
    { $user_name } 様

    アカウント { $account } の「{ $task }」が、{ $time } に完了しました。

    お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

task-failed-subject = 未完了: { $task }
task-failed =
    { $user_name } 様

    { $time } に、アカウント { $account } の「{ $task }」を完了できませんでした ({ $reason })。

    もう一度お試しいただけます。再び失敗する場合は、ヘルプデスクにかっこ内のコードをお伝えください。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

lock-lifted-subject = ヘルプデスクがセルフサービスのロックを解除しました
lock-lifted =
    { $user_name } 様

    アカウント { $account } のセルフサービスはロックされていました。{ $time } にヘルプデスクがロックを解除しました。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

helpdesk-reset-subject = ヘルプデスクがパスワードをリセットしました
helpdesk-reset =
    { $user_name } 様

    { $time } に、ヘルプデスクがアカウント { $account } の新しいパスワードを設定しました。古いパスワードはもう使用できません。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。他人がご本人を装って電話した可能性があります。

    { $organisation }
    { $site }

helpdesk-unlocked-subject = ヘルプデスクがアカウントのロックを解除しました
helpdesk-unlocked =
    { $user_name } 様

    { $time } に、ヘルプデスクがアカウント { $account } のロックを解除しました。パスワードは変更されていません。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

account-not-locked-subject = アカウントはロックされていませんでした
account-not-locked =
    { $user_name } 様

    { $time } にアカウント { $account } のロック解除が求められましたが、ロックされていませんでした。パスワードは変更されていません。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

helpdesk-enabled-subject = ヘルプデスクがアカウントを有効にしました
helpdesk-enabled =
    { $user_name } 様

    { $time } に、ヘルプデスクがアカウント { $account } を有効にしました。パスワードは変更されていません。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

must-change-password-subject = パスワードの変更が必要です
must-change-password =
    { $user_name } 様

    { $time } に、ヘルプデスクからアカウント { $account } のパスワードの変更が求められました。次回ログオン時に、新しいパスワードを設定する必要があります。

    理由がわからない場合は、ヘルプデスクにお問い合わせください。

    { $organisation }
    { $site }

must-update-profile-subject = 新しいセキュリティの質問を選択してください
must-update-profile =
    { $user_name } 様

    { $time } に、ヘルプデスクからアカウント { $account } の新しいセキュリティの質問の選択が求められました。次回このサイトを利用するときに、選択する必要があります。

    理由がわからない場合は、ヘルプデスクにお問い合わせください。

    { $organisation }
    { $site }

passcode-delivery-subject = 一時アクセスコードのお知らせ
passcode-delivery =
    { $user_name } 様

    { $time } に、ヘルプデスクがアカウント { $account } の一時アクセスコードを発行しました。アカウントを再び使えるようにするために、1 回だけ使用できます。

    { $code }

    { $valid_from } から { $expires } まで有効です。ヘルプデスクを含め、誰にも教えないでください。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。他人がご本人を装って電話した可能性があります。

    { $organisation }
    { $site }

passcode-assigned-subject = ヘルプデスクが一時アクセスコードを発行しました
passcode-assigned =
    { $user_name } 様

    { $time } に、ヘルプデスクがアカウント { $account } の一時アクセスコードを発行しました。アカウントを再び使えるようにするために、1 回だけ使用できます。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。他人がご本人を装って電話した可能性があります。

    { $organisation }
    { $site }

staff-passcode-subject = 管理者が一時アクセスコードを割り当てました
staff-passcode =
    { $user_name } 様

    { $account } の一時アクセスコードは、スタッフのサインインでのみ、パスワードと共に 1 回使用できます:

    { $site }/helpdesk/
    { $site }/admin/

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。他人がご本人を装って電話した可能性があります。

    { $organisation }

one-time-code-subject = 「{ $task }」のコード
one-time-code =
    { $user_name } 様

    コードは { $code } です。

    コードを求めているページに入力してください。短時間に限り、1 回だけ使用できます。誰にも教えないでください。ヘルプデスクがこのコードを尋ねることは決してありません。

    コードを要求していない場合は、他人がアカウント { $account } を使用しようとしました。ヘルプデスクにお知らせください。

    { $organisation }
    { $site }

administrator-done-subject = セルフサービス: { $account } の「{ $task }」が完了しました
administrator-done =
    { $user_name } ({ $account }) の「{ $task }」が、{ $time } に完了しました。

    { $organisation }
    { $site }

objection-link = 心当たりがない場合は、次のリンクでセルフサービスをロックしてください。7日間、1回だけ使用できます。

report-cleared-subject = 報告が解決済みになりました
report-cleared =
    { $user_name } 様

    アカウント { $account } の「心当たりがありません」の報告は、{ $time } に解決済みになりました。セルフサービスのロックは解除され、一時停止されていた認証方法は、削除されたものを除きすべて再び使えます。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

administrator-recovery-objection-subject = 回復手続き中の「心当たりがありません」の報告 ({ $account })
administrator-recovery-objection =
    「心当たりがありません」の報告
    { $user_name } ({ $account }), { $time }

    対象のメールは以前の報告の後に承認された一時アクセスコードに関するものであるため、ロックや一時停止は行われていません。他人がメールボックスを読んでいるか、一時アクセスコードが別人に渡っています。ユーザーに確認してください。

    { $organisation }
    { $site }

administrator-objection-subject = 「心当たりがありません」の報告 ({ $account })
administrator-objection =
    「心当たりがありません」の報告
    { $user_name } ({ $account }), { $time }

    セルフサービスは24時間ロックされています。関係する認証方法は一時停止中です。パスワードは引き続き有効です。今すぐアカウントを確認してください。管理サイトのダッシュボードに表示されています。

    { $organisation }
    { $site }

administrator-security-subject = { $organisation } のセキュリティ設定が変更されました
administrator-security =
    { $time } に以下の変更が行われました。予期しない変更の場合は、今すぐ管理サイトの監査ログを確認してください。

    { $site }

administrator-failed-subject = セルフサービス: { $account } の「{ $task }」が失敗しました
administrator-failed =
    { $user_name } ({ $account }) の「{ $task }」が、{ $time } に失敗しました: { $reason }

    詳細は、管理サイトの監査ログをご覧ください。

    { $organisation }
    { $site }

test-subject = { $organisation } からのテストメール
test =
    これは { $organisation } のメールサーバーのテストです。{ $time } に送信されました。

    サーバーは正常に動作しています。対応は不要です。

    { $site }

registration-invitation-subject = パスワード回復の設定
registration-invitation =
    { $user_name } 様

    セルフサービスを使うと、アカウント { $account } のパスワードを忘れたときのリセットやアカウントのロック解除を、いつでも、電話をかけずにご自身で行えます。今すぐご登録ください。数分で完了します:

    { $site }

    { $organisation }

registration-reminder-subject = 再度のお知らせ: パスワード回復の設定
registration-reminder =
    { $user_name } 様

    アカウント { $account } の本人確認の方法が、まだ設定されていません。設定しないと、パスワードを忘れたときにご自身で新しいパスワードを設定できません。今すぐご登録ください。数分で完了します:

    { $site }

    { $organisation }

registration-passcode-subject = パスワード回復の設定
registration-passcode =
    { $user_name } 様

    アカウント { $account } の登録には一時アクセスコードが必要です。ヘルプデスクに一時アクセスコードの発行を依頼してください。スタッフの方は管理者に依頼してください。コードは次のアドレスで入力してください:

    { $site }

    { $organisation }

registration-incomplete-subject = パスワードのリセット用に方法を追加してください
registration-incomplete =
    { $user_name } 様

    アカウント { $account } には認証方法の追加が必要です。追加しないと、パスワードを忘れたときにリセットできない場合があります。自宅からのリセットには、職場より多くの方法が必要な場合があります。追加は数分で完了します:

    { $site }

    { $organisation }

registration-codes-void-subject = 回復コードは使用できなくなりました
registration-codes-void =
    { $user_name } 様

    このサービスは障害の後に復元されたため、アカウント { $account } の回復コードは使用できなくなりました。パスワードを忘れたときにリセットできるように、パスワードを使ってもう一度登録してください:

    { $site }

    { $organisation }

registration-deadline = 登録期限は { $deadline } です。期限後は、ヘルプデスクが発行する一時アクセスコードが必要です。
registration-location = パスワードによる登録は、組織のネットワーク内でのみ行えます。それ以外の場所では、ヘルプデスクが発行する一時アクセスコードが必要です。

update-invitation-subject = セキュリティの質問を更新してください
update-invitation =
    { $user_name } 様

    組織のセキュリティの質問に関するルールが変更されました。アカウント { $account } の質問は、ルールを満たさなくなりました。

    忘れたパスワードを引き続きご自身でリセットできるよう、新しい質問を選択してください。次のアドレスを開き、質問を変更してください:

    { $site }

    { $organisation }

update-reminder-subject = 再度のお知らせ: セキュリティの質問の更新が必要です
update-reminder =
    { $user_name } 様

    アカウント { $account } のセキュリティの質問は、まだ組織のルールを満たしていません。

    新しい質問を選択してください。次のアドレスを開き、質問を変更してください:

    { $site }

    { $organisation }

password-expiry-subject = パスワードの有効期限が近づいています
password-expiry =
    { $user_name } 様

    アカウント { $account } のパスワードは、{ $expires } に有効期限が切れます。期限が切れると、パスワードを変更するまで、パスワードではログオンできません。

    期限までに、お使いのコンピューターまたは次のアドレスで変更してください:

    { $site }

    { $organisation }

address-code-subject = 「{ $task }」のコード
address-code =
    ご利用者様

    コードは { $code } です。

    このアドレスを登録するには、コードを求めているページに入力してください。短時間に限り、1 回だけ使用できます。誰にも教えないでください。

    コードを要求していない場合は、どなたかが誤ってこのアドレスを入力したものです。対応は不要です。

    { $organisation }
    { $site }

private-address-changed-subject = 個人用メールアドレスが変更されました
private-address-changed =
    { $user_name } 様

    アカウント { $account } の個人用メールアドレスが、{ $time } に登録、変更、または削除されました。

    ご自身で行った場合、対応は不要です。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。そのアドレスのメールを読める人なら誰でも、パスワードをリセットできる可能性があります。

    { $organisation }
    { $site }

method-added-subject = アカウントに認証方法が追加されました
method-added =
    { $user_name } 様

    { $time } に、アカウント { $account } に次の認証方法が追加されました:

    { $method }

    ご自身で行った場合、対応は不要です。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。追加した人がパスワードをリセットできる可能性があります。

    { $organisation }
    { $site }

first-password-subject = { $organisation } のパスワードを設定してください
first-password =
    { $user_name } 様

    { $organisation } のアカウントの準備ができました。ユーザー名は { $account } です。

    次のリンクを開いて、パスワードを設定してください:

    { $link }

    このリンクは、{ $valid_from } から { $expires } まで、1 回だけ使用できます。転送しないでください。リンクを持っている人なら誰でも、アカウントを乗っ取ることができます。

    このメールにお心当たりがない場合は、削除してください。

    { $organisation }

approval-request-subject = ヘルプデスクからの承認依頼
approval-request =
    ヘルプデスクが{ $user_name }（{ $account }）さんをサポートするには、あなたの承認が必要です。こちらでご自身の本人確認を行い、{ $expires }までに判断してください:

    { $link }

    本人がサポートを依頼したことをご自身で確認した場合にのみ承認してください。

    { $organisation }

method-removed-subject = アカウントから認証方法が削除されました
method-removed =
    { $user_name } 様

    { $time } に、アカウント { $account } から次の認証方法が削除されました:

    { $method }

    ご自身で行った場合や依頼した場合、対応は不要です。お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

task-unknown-subject = 結果を確認できません: { $task }
task-unknown =
    { $user_name } 様

    アカウント { $account } の「{ $task }」({ $time }) が反映されたかどうかを確認できません。

    再試行する前に、反映されたかどうかを確認してください。

    お心当たりがない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

administrator-unknown-subject = 結果を確認できません: { $task } ({ $account })
administrator-unknown =
    アカウント { $account } の「{ $task }」({ $time }) が反映されたかどうかを確認できません。

    詳細は、管理サイトの監査ログをご覧ください。

    { $organisation }
    { $site }

passcode-vouched-subject = 同僚があなたの一時アクセスコードを取得しました
passcode-vouched =
    { $user_name } 様

    { $time } に、{ $voucher } さんがアカウント { $account } の一時アクセスコードを取得しました。このコードを持つ人は新しいパスワードを設定できます。

    ご自身で依頼していない場合は、直ちにヘルプデスクにご連絡ください。

    { $organisation }
    { $site }

contact-recorded-subject = 個人の連絡先が記録されました
contact-recorded =
    { $user_name } 様

    組織がアカウント { $account } に次の個人の連絡先を記録しました: { $contact }

    以前の連絡先がある場合は置き換えられます。つづりに誤りがないか確認してください。7日後から、この連絡先で、登録や自宅からのパスワードのリセットに使うコードを受け取れます。このコードだけで手続きが完了することはありません。ご自身の連絡先であれば、対応は不要です。

    { $organisation }

contact-removed-subject = 個人の連絡先が削除されました
contact-removed =
    { $user_name } 様

    組織がアカウント { $account } に記録していた個人の連絡先を削除しました。この連絡先には今後コードは届きません。別の連絡先に置き換えられた可能性があります。

    { $organisation }

contact-objection-link = 誤りの場合は、次のリンクで報告してください。記録済みのどの連絡先にもアカウントのコードが届かなくなります。リンクは7日間有効です。

administrator-contact-objection-subject = 記録済みの連絡先が誤りとして報告されました ({ $account })
administrator-contact-objection =
    記録済みの連絡先が誤りとして報告されました
    { $user_name } ({ $account }), { $time }

    連絡先は一時停止中です。ほかには何もロックされていません。ユーザーと人事部門に問い合わせ、誰が連絡先をインポートしたかを確認してから、管理サイトのユーザーのページで報告を解除してください。

    { $organisation }
    { $site }
