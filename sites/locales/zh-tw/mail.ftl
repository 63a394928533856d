password-reset-subject = 您的密碼已重設
password-reset =
    { $user_name } 您好：

    您的帳戶 { $account } 的密碼已於 { $time } 透過「{ $task }」重設。

    如果是您本人操作，則不需採取任何動作。如果不是，請立即連絡服務台：可能有其他人通過了您的身分驗證。

    { $organisation }
    { $site }

password-changed-subject = 您的密碼已變更
password-changed =
    { $user_name } 您好：

    您的帳戶 { $account } 的密碼已於 { $time } 變更。

    如果是您本人操作，則不需採取任何動作。如果不是，請立即連絡服務台：有其他人知道您的密碼。

    { $organisation }
    { $site }

account-unlocked-subject = 您的帳戶已解除鎖定
account-unlocked =
    { $user_name } 您好：

    您的帳戶 { $account } 已於 { $time } 解除鎖定。您的密碼並未變更。

    如果不是您本人操作，請立即連絡服務台：可能有其他人通過了您的身分驗證。

    { $organisation }
    { $site }

registered-subject = 您已註冊自助服務
registered =
    { $user_name } 您好：

    您的帳戶 { $account } 已於 { $time } 註冊安全性問題。您可以憑答案自行重設密碼及解除鎖定帳戶。

    如果不是您本人操作，請立即連絡服務台。

    { $organisation }
    { $site }

profile-changed-subject = 您的安全性問題已變更
profile-changed =
    { $user_name } 您好：

    您的帳戶 { $account } 的安全性問題已於 { $time } 變更。

    如果是您本人操作，則不需採取任何動作。如果不是，請立即連絡服務台：可能有其他人知道答案，而這些答案可用來重設您的密碼。

    { $organisation }
    { $site }

task-done-subject = 已完成：{ $task }
task-done =
    { $user_name } 您好：

    您的帳戶 { $account } 已於 { $time } 完成「{ $task }」。

    如果不是您本人操作，請立即連絡服務台。

    { $organisation }
    { $site }

task-failed-subject = 未完成：{ $task }
task-failed =
    { $user_name } 您好：

    您的帳戶 { $account } 於 { $time } 未能完成「{ $task }」（{ $reason }）。

    您可以再試一次。如果再度失敗，請洽詢服務台並提供括號中的代碼。如果不是您本人操作，請立即連絡服務台。

    { $organisation }
    { $site }

lock-lifted-subject = 服務台已為您解除鎖定自助服務
lock-lifted =
    { $user_name } 您好：

    您的帳戶 { $account } 的自助服務先前遭到鎖定。服務台已於 { $time } 解除鎖定。

    如果您並未提出此要求，請立即連絡服務台。

    { $organisation }
    { $site }

helpdesk-reset-subject = 服務台已重設您的密碼
helpdesk-reset =
    { $user_name } 您好：

    服務台已於 { $time } 為您的帳戶 { $account } 設定新密碼。您的舊密碼已失效。

    如果您並未提出此要求，請立即連絡服務台：可能有人冒用您的名義來電。

    { $organisation }
    { $site }

helpdesk-unlocked-subject = 服務台已解除鎖定您的帳戶
helpdesk-unlocked =
    { $user_name } 您好：

    服務台已於 { $time } 解除鎖定您的帳戶 { $account }。您的密碼並未變更。

    如果您並未提出此要求，請立即連絡服務台。

    { $organisation }
    { $site }

account-not-locked-subject = 您的帳戶並未被鎖定
account-not-locked =
    { $user_name } 您好：

    有人於 { $time } 要求解除您帳戶 { $account } 的鎖定，但該帳戶並未被鎖定。您的密碼並未變更。

    如果您並未提出此要求，請立即連絡服務台。

    { $organisation }
    { $site }

helpdesk-enabled-subject = 服務台已啟用您的帳戶
helpdesk-enabled =
    { $user_name } 您好：

    服務台已於 { $time } 啟用您的帳戶 { $account }。您的密碼並未變更。

    如果您並未提出此要求，請立即連絡服務台。

    { $organisation }
    { $site }

must-change-password-subject = 您必須變更密碼
must-change-password =
    { $user_name } 您好：

    服務台於 { $time } 要求您變更帳戶 { $account } 的密碼。您下次登入時必須設定新密碼。

    如果您不清楚原因，請洽詢服務台。

    { $organisation }
    { $site }

must-update-profile-subject = 請選擇新的安全性問題
must-update-profile =
    { $user_name } 您好：

    服務台於 { $time } 要求您為帳戶 { $account } 選擇新的安全性問題。您下次使用此網站時必須進行選擇。

    如果您不清楚原因，請洽詢服務台。

    { $organisation }
    { $site }

passcode-delivery-subject = 您的臨時存取碼
passcode-delivery =
    { $user_name } 您好：

    服務台已於 { $time } 為您的帳戶 { $account } 核發臨時存取碼。您可以使用一次，以重新存取帳戶。

    { $code }

    有效期間為 { $valid_from } 至 { $expires }。請勿告訴任何人，包括服務台。

    如果您並未提出此要求，請立即連絡服務台：可能有人冒用您的名義來電。

    { $organisation }
    { $site }

passcode-assigned-subject = 服務台已核發臨時存取碼給您
passcode-assigned =
    { $user_name } 您好：

    服務台已於 { $time } 為您的帳戶 { $account } 核發臨時存取碼。您可以使用一次，以重新存取帳戶。

    如果您並未提出此要求，請立即連絡服務台：可能有人冒用您的名義來電。

    { $organisation }
    { $site }

staff-passcode-subject = 系統管理員已指派臨時存取碼給您
staff-passcode =
    { $user_name } 您好：

    { $account } 的臨時存取碼只能在工作人員登入時與密碼一起使用一次：

    { $site }/helpdesk/
    { $site }/admin/

    如果您並未提出此要求，請立即連絡服務台：可能有人冒用您的名義來電。

    { $organisation }

one-time-code-subject = 用於「{ $task }」的驗證碼
one-time-code =
    { $user_name } 您好：

    您的驗證碼是 { $code }

    請在要求驗證碼的頁面中輸入。驗證碼只能在短時間內使用一次。請勿告訴任何人：服務台絕不會向您索取此驗證碼。

    如果您並未索取驗證碼，表示有其他人試圖使用您的帳戶 { $account }。請告知服務台。

    { $organisation }
    { $site }

administrator-done-subject = 自助服務：{ $account } 的「{ $task }」已完成
administrator-done =
    { $user_name }（{ $account }）的「{ $task }」已於 { $time } 完成。

    { $organisation }
    { $site }

objection-link = 不是您本人操作？請透過此連結鎖定自助服務。連結七天內有效，僅能使用一次：

report-cleared-subject = 您的通報已結案
report-cleared =
    { $user_name } 您好：

    您的帳戶 { $account } 的「非本人操作」通報已於 { $time } 結案。自助服務已解除鎖定，所有已暫停且未移除的驗證方法均已恢復。

    如果您並未提出此要求，請立即連絡服務台。

    { $organisation }
    { $site }

administrator-recovery-objection-subject = 復原期間收到「非本人操作」通報 ({ $account })
administrator-recovery-objection =
    收到「非本人操作」通報
    { $user_name } ({ $account }), { $time }

    未執行任何鎖定或暫停，因為該郵件涉及在先前通報之後核准的臨時存取碼。不是有其他人在讀取該信箱，就是臨時存取碼給錯了人。請詢問使用者。

    { $organisation }
    { $site }

administrator-objection-subject = 收到「非本人操作」通報 ({ $account })
administrator-objection =
    收到「非本人操作」通報
    { $user_name } ({ $account }), { $time }

    自助服務已鎖定 24 小時，相關驗證方法已暫停。密碼仍然有效。請立即檢查該帳戶：它已列在管理網站的儀表板上。

    { $organisation }
    { $site }

administrator-security-subject = { $organisation } 的安全性設定已變更
administrator-security =
    下列變更發生於 { $time }。如果這不在您的預期之內，請立即查看管理網站的稽核記錄。

    { $site }

administrator-failed-subject = 自助服務：{ $account } 的「{ $task }」失敗
administrator-failed =
    { $user_name }（{ $account }）的「{ $task }」於 { $time } 失敗：{ $reason }。

    如需詳細資料，請查看管理網站的稽核記錄。

    { $organisation }
    { $site }

test-subject = 來自 { $organisation } 的測試郵件
test =
    這是 { $organisation } 郵件伺服器的測試，寄送時間為 { $time }。

    伺服器運作正常，不需採取任何動作。

    { $site }

registration-invitation-subject = 設定密碼復原方式
registration-invitation =
    { $user_name } 您好：

    透過自助服務，您可以在忘記密碼時自行為帳戶 { $account } 設定新密碼，也可以解除鎖定帳戶，隨時可用，不必打電話。請立即註冊，只需幾分鐘：

    { $site }

    { $organisation }

registration-reminder-subject = 提醒：設定密碼復原方式
registration-reminder =
    { $user_name } 您好：

    您尚未為帳戶 { $account } 設定驗證身分的方法。若未設定，您在忘記密碼時將無法自行設定新密碼。請立即註冊，只需幾分鐘：

    { $site }

    { $organisation }

registration-passcode-subject = 設定密碼復原方式
registration-passcode =
    { $user_name } 您好：

    註冊帳戶 { $account } 需要臨時存取碼。請向服務台索取臨時存取碼；工作人員請向系統管理員索取。然後在此輸入該存取碼：

    { $site }

    { $organisation }

registration-incomplete-subject = 請再新增一種重設密碼的方法
registration-incomplete =
    { $user_name } 您好：

    您的帳戶 { $account } 需要再新增一種驗證方法，否則忘記密碼時可能無法重設。在家中重設可能比在公司需要更多方法。新增只需幾分鐘：

    { $site }

    { $organisation }

registration-codes-void-subject = 您的復原碼已失效
registration-codes-void =
    { $user_name } 您好：

    此服務在故障後已還原，您的帳戶 { $account } 的復原碼已失效。請使用密碼重新註冊，以便忘記密碼時仍可重設：

    { $site }

    { $organisation }

registration-deadline = 請在 { $deadline } 之前註冊。之後需要服務台提供的臨時存取碼。
registration-location = 您只能在組織的網路內使用密碼註冊。在其他地方需要服務台提供的臨時存取碼。

update-invitation-subject = 請更新您的安全性問題
update-invitation =
    { $user_name } 您好：

    貴組織已變更安全性問題的規則。您的帳戶 { $account } 的問題已不再符合規則。

    請選擇新的問題，以便忘記密碼時仍能自行重設。請開啟下列網址並變更問題：

    { $site }

    { $organisation }

update-reminder-subject = 提醒：您的安全性問題已過時
update-reminder =
    { $user_name } 您好：

    您的帳戶 { $account } 的安全性問題仍不符合貴組織的規則。

    請選擇新的問題。請開啟下列網址並變更問題：

    { $site }

    { $organisation }

password-expiry-subject = 您的密碼即將到期
password-expiry =
    { $user_name } 您好：

    您的帳戶 { $account } 的密碼將於 { $expires } 到期。到期後，在變更密碼之前您將無法用它登入。

    請在到期前於您的電腦上或透過下列網址變更密碼：

    { $site }

    { $organisation }

address-code-subject = 用於「{ $task }」的驗證碼
address-code =
    您好：

    您的驗證碼是 { $code }

    請在要求驗證碼的頁面中輸入，以註冊此地址。驗證碼只能在短時間內使用一次。請勿告訴任何人。

    如果您並未索取驗證碼，表示有人誤填了您的地址。不需採取任何動作。

    { $organisation }
    { $site }

private-address-changed-subject = 您的私人電子郵件地址已變更
private-address-changed =
    { $user_name } 您好：

    您的帳戶 { $account } 的私人電子郵件地址已於 { $time } 註冊、變更或移除。

    如果是您本人操作，則不需採取任何動作。如果不是，請立即連絡服務台：任何能讀取該地址郵件的人都可能重設您的密碼。

    { $organisation }
    { $site }

method-added-subject = 您的帳戶已新增一種驗證方法
method-added =
    { $user_name } 您好：

    您的帳戶 { $account } 已於 { $time } 新增下列驗證方法：

    { $method }

    如果是您本人操作，則不需採取任何動作。如果不是，請立即連絡服務台：新增該方法的人可能有辦法重設您的密碼。

    { $organisation }
    { $site }

first-password-subject = 請設定您的 { $organisation } 密碼
first-password =
    { $user_name } 您好：

    您在 { $organisation } 的帳戶已準備就緒。您的使用者名稱是 { $account }。

    請開啟下列連結設定密碼：

    { $link }

    此連結可在 { $valid_from } 至 { $expires } 期間使用一次。請勿轉寄：任何持有此連結的人都能接管您的帳戶。

    如果您並未預期收到這封郵件，請將它刪除。

    { $organisation }

approval-request-subject = 服務台請您核准
approval-request =
    服務台需要您核准才能協助{ $user_name }（{ $account }）。請在此驗證您的身分，並於 { $expires } 前做出決定：

    { $link }

    請僅在親自確認此人確實曾求助後才核准。

    { $organisation }

method-removed-subject = 您的帳戶已移除一種驗證方法
method-removed =
    { $user_name } 您好：

    下列驗證方法已於 { $time } 從您的帳戶 { $account } 中移除：

    { $method }

    如果是您本人操作或要求的，則不需採取任何動作。如果不是，請立即連絡服務台。

    { $organisation }
    { $site }

task-unknown-subject = 無法確定結果：{ $task }
task-unknown =
    { $user_name } 您好：

    無法確定 { $time } 為 { $account } 執行的「{ $task }」是否已生效。

    重試之前，請先確認是否已生效。

    如果不是您本人操作，請立即連絡服務台。

    { $organisation }
    { $site }

administrator-unknown-subject = 無法確定結果：{ $task } ({ $account })
administrator-unknown =
    無法確定 { $time } 為 { $account } 執行的「{ $task }」是否已生效。

    如需詳細資料，請查看管理網站的稽核記錄。

    { $organisation }
    { $site }

passcode-vouched-subject = 同事為您取得了臨時存取碼
passcode-vouched =
    { $user_name } 您好：

    { $voucher } 已於 { $time } 為您的帳戶 { $account } 取得臨時存取碼。持有它的人可以設定新密碼。

    如果您並未提出此要求，請立即連絡服務台。

    { $organisation }
    { $site }

contact-recorded-subject = 您的私人連絡方式已登記
contact-recorded =
    { $user_name } 您好：

    您的組織已為您的帳戶 { $account } 登記此私人連絡方式：{ $contact }

    它會取代先前的連絡方式（如有），請核對拼字。七天後，它可以接收驗證碼，協助您註冊以及在家重設密碼。僅憑這種驗證碼絕不足以完成操作。如果這是您的連絡方式，則不需採取任何動作。

    { $organisation }

contact-removed-subject = 您的私人連絡方式已移除
contact-removed =
    { $user_name } 您好：

    您的組織已移除為您的帳戶 { $account } 登記的私人連絡方式。它不會再收到驗證碼。它可能已被另一個連絡方式取代。

    { $organisation }

contact-objection-link = 資訊有誤？請透過此連結通報，之後任何已登記的連絡方式都不會收到您帳戶的驗證碼。連結七天內有效：

administrator-contact-objection-subject = 已登記的連絡方式被通報有誤 ({ $account })
administrator-contact-objection =
    已登記的連絡方式被通報有誤
    { $user_name } ({ $account }), { $time }

    該連絡方式已暫停，其他項目均未鎖定。請詢問使用者和人事部門，檢查是誰匯入了該連絡方式，然後在管理網站的使用者頁面上解除通報。

    { $organisation }
    { $site }
