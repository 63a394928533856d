password-reset-subject = 암호가 재설정되었습니다
password-reset =
    { $user_name } 님, 안녕하세요.

    { $time }에 “{ $task }” 작업을 통해 { $account } 계정의 암호가 재설정되었습니다.

    본인이 한 일이라면 별도의 조치가 필요하지 않습니다. 본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하의 본인 확인을 통과했을 수 있습니다.

    { $organisation }
    { $site }

password-changed-subject = 암호가 변경되었습니다
password-changed =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 암호가 변경되었습니다.

    본인이 한 일이라면 별도의 조치가 필요하지 않습니다. 본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하의 암호를 알고 있습니다.

    { $organisation }
    { $site }

account-unlocked-subject = 계정 잠금이 해제되었습니다
account-unlocked =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 잠금이 해제되었습니다. 암호는 변경되지 않았습니다.

    본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하의 본인 확인을 통과했을 수 있습니다.

    { $organisation }
    { $site }

registered-subject = 셀프 서비스에 등록되었습니다
registered =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 보안 질문이 등록되었습니다. 등록한 답변으로 직접 암호를 재설정하고 계정 잠금을 해제할 수 있습니다.

    본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

profile-changed-subject = 보안 질문이 변경되었습니다
profile-changed =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 보안 질문이 변경되었습니다.

    본인이 한 일이라면 별도의 조치가 필요하지 않습니다. 본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요. 귀하의 암호를 재설정할 수 있는 답변을 다른 사람이 알고 있을 수 있습니다.

    { $organisation }
    { $site }

task-done-subject = 완료됨: { $task }
task-done =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정에 대해 “{ $task }” 작업이 완료되었습니다.

    본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

task-failed-subject = 완료되지 않음: { $task }
task-failed =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정에 대한 “{ $task }” 작업을 완료하지 못했습니다({ $reason }).

    다시 시도할 수 있습니다. 또 실패하면 헬프데스크에 문의하여 괄호 안의 코드를 알려 주세요. 본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

lock-lifted-subject = 헬프데스크에서 셀프 서비스 잠금을 해제했습니다
lock-lifted =
    { $user_name } 님, 안녕하세요.

    { $account } 계정의 셀프 서비스가 잠겨 있었습니다. { $time }에 헬프데스크에서 잠금을 해제했습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

helpdesk-reset-subject = 헬프데스크에서 암호를 재설정했습니다
helpdesk-reset =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정의 새 암호를 설정했습니다. 이전 암호는 더 이상 사용할 수 없습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하를 사칭하여 전화했을 수 있습니다.

    { $organisation }
    { $site }

helpdesk-unlocked-subject = 헬프데스크에서 계정 잠금을 해제했습니다
helpdesk-unlocked =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정의 잠금을 해제했습니다. 암호는 변경되지 않았습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

account-not-locked-subject = 계정이 잠겨 있지 않았습니다
account-not-locked =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 잠금 해제가 요청되었지만 계정이 잠겨 있지 않았습니다. 암호는 변경되지 않았습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

helpdesk-enabled-subject = 헬프데스크에서 계정을 사용하도록 설정했습니다
helpdesk-enabled =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정을 사용하도록 설정했습니다. 암호는 변경되지 않았습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

must-change-password-subject = 암호를 변경해야 합니다
must-change-password =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정의 암호 변경을 요청했습니다. 다음에 로그온할 때 새 암호를 정해야 합니다.

    이유를 모르면 헬프데스크에 문의하세요.

    { $organisation }
    { $site }

must-update-profile-subject = 새 보안 질문을 선택해 주세요
must-update-profile =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정의 새 보안 질문을 선택하도록 요청했습니다. 다음에 이 사이트를 사용할 때 질문을 선택해야 합니다.

    이유를 모르면 헬프데스크에 문의하세요.

    { $organisation }
    { $site }

passcode-delivery-subject = 임시 액세스 코드 안내
passcode-delivery =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정의 임시 액세스 코드를 발급했습니다. 계정에 다시 접근하는 데 한 번 사용할 수 있습니다.

    { $code }

    { $valid_from }부터 { $expires }까지 유효합니다. 헬프데스크를 포함하여 누구에게도 알려 주지 마세요.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하를 사칭하여 전화했을 수 있습니다.

    { $organisation }
    { $site }

passcode-assigned-subject = 헬프데스크에서 임시 액세스 코드를 발급했습니다
passcode-assigned =
    { $user_name } 님, 안녕하세요.

    { $time }에 헬프데스크에서 { $account } 계정의 임시 액세스 코드를 발급했습니다. 계정에 다시 접근하는 데 한 번 사용할 수 있습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하를 사칭하여 전화했을 수 있습니다.

    { $organisation }
    { $site }

staff-passcode-subject = 관리자가 임시 액세스 코드를 할당했습니다
staff-passcode =
    { $user_name } 님, 안녕하세요.

    { $account }의 임시 액세스 코드는 담당자 로그인에서만 암호와 함께 한 번 사용할 수 있습니다:

    { $site }/helpdesk/
    { $site }/admin/

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요. 다른 사람이 귀하를 사칭하여 전화했을 수 있습니다.

    { $organisation }

one-time-code-subject = “{ $task }” 작업용 코드
one-time-code =
    { $user_name } 님, 안녕하세요.

    코드는 { $code }입니다.

    코드를 요청한 페이지에 입력하세요. 짧은 시간 동안 한 번만 사용할 수 있습니다. 누구에게도 알려 주지 마세요. 헬프데스크는 절대 이 코드를 묻지 않습니다.

    코드를 요청하지 않았다면 다른 사람이 귀하의 { $account } 계정을 사용하려고 한 것입니다. 헬프데스크에 알려 주세요.

    { $organisation }
    { $site }

administrator-done-subject = 셀프 서비스: { $account } 계정의 “{ $task }” 작업 완료
administrator-done =
    { $time }에 { $user_name }({ $account }) 사용자에 대해 “{ $task }” 작업이 완료되었습니다.

    { $organisation }
    { $site }

objection-link = 본인이 한 일이 아닌가요? 다음 링크로 셀프 서비스를 잠그세요. 7일 동안 한 번만 사용할 수 있습니다.

report-cleared-subject = 신고가 종결되었습니다
report-cleared =
    { $user_name } 님, 안녕하세요.

    { $account } 계정의 "본인이 아닙니다" 신고가 { $time }에 종결되었습니다. 셀프 서비스 잠금이 해제되었으며, 정지된 인증 방법 중 제거되지 않은 것은 모두 다시 작동합니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

administrator-recovery-objection-subject = 복구 중 "본인이 아닙니다" 신고 ({ $account })
administrator-recovery-objection =
    "본인이 아닙니다" 신고
    { $user_name } ({ $account }), { $time }

    해당 이메일은 이전 신고 후 승인된 임시 액세스 코드에 관한 것이므로 아무것도 잠기거나 정지되지 않았습니다. 다른 사람이 사서함을 읽고 있거나 코드가 다른 사람에게 전달되었습니다. 사용자에게 확인하세요.

    { $organisation }
    { $site }

administrator-objection-subject = "본인이 아닙니다" 신고 ({ $account })
administrator-objection =
    "본인이 아닙니다" 신고
    { $user_name } ({ $account }), { $time }

    셀프 서비스가 24시간 동안 잠긴 상태입니다. 관련 인증 방법은 정지되었습니다. 암호는 여전히 유효합니다. 지금 계정을 확인하세요. 관리 사이트의 대시보드에 표시됩니다.

    { $organisation }
    { $site }

administrator-security-subject = { $organisation }의 보안 설정이 변경되었습니다
administrator-security =
    { $time }에 아래와 같이 변경되었습니다. 예상하지 못한 변경이라면 지금 관리 사이트의 감사 로그를 확인하세요.

    { $site }

administrator-failed-subject = 셀프 서비스: { $account } 계정의 “{ $task }” 작업 실패
administrator-failed =
    { $time }에 { $user_name }({ $account }) 사용자에 대한 “{ $task }” 작업이 실패했습니다. 원인: { $reason }

    자세한 내용은 관리 사이트의 감사 로그를 참조하세요.

    { $organisation }
    { $site }

test-subject = { $organisation }에서 보낸 테스트 이메일
test =
    { $organisation }의 메일 서버를 테스트하는 이메일입니다. { $time }에 전송되었습니다.

    서버가 정상적으로 작동합니다. 별도의 조치가 필요하지 않습니다.

    { $site }

registration-invitation-subject = 암호 복구 설정
registration-invitation =
    { $user_name } 님, 안녕하세요.

    셀프 서비스를 이용하면 전화하지 않고도 언제든지 { $account } 계정의 암호를 잊었을 때 직접 새 암호를 설정하고 계정 잠금을 해제할 수 있습니다. 지금 등록하세요. 몇 분이면 됩니다.

    { $site }

    { $organisation }

registration-reminder-subject = 알림: 암호 복구 설정
registration-reminder =
    { $user_name } 님, 안녕하세요.

    { $account } 계정의 본인 확인에 사용할 인증 방법을 아직 설정하지 않았습니다. 설정하지 않으면 암호를 잊었을 때 직접 새 암호를 설정할 수 없습니다. 지금 등록하세요. 몇 분이면 됩니다.

    { $site }

    { $organisation }

registration-passcode-subject = 암호 복구 설정
registration-passcode =
    { $user_name } 님, 안녕하세요.

    { $account } 계정을 등록하려면 임시 액세스 코드가 필요합니다. 헬프데스크에 임시 액세스 코드를 요청하세요. 운영 담당자는 관리자에게 요청하세요. 그런 다음 여기에 코드를 입력하세요.

    { $site }

    { $organisation }

registration-incomplete-subject = 암호 재설정 방법을 추가하세요
registration-incomplete =
    { $user_name } 님, 안녕하세요.

    { $account } 계정에 인증 방법을 추가해야 합니다. 추가하지 않으면 잊어버린 암호를 재설정하지 못할 수 있습니다. 집에서 재설정하려면 직장보다 더 많은 방법이 필요할 수 있습니다. 추가는 몇 분이면 됩니다.

    { $site }

    { $organisation }

registration-codes-void-subject = 복구 코드를 더 이상 사용할 수 없습니다
registration-codes-void =
    { $user_name } 님, 안녕하세요.

    장애 후 서비스가 복원되어 { $account } 계정의 복구 코드를 더 이상 사용할 수 없습니다. 암호를 잊어버렸을 때 재설정할 수 있도록 암호로 다시 등록하세요.

    { $site }

    { $organisation }

registration-deadline = 등록 기한은 { $deadline }입니다. 그 후에는 헬프데스크에서 발급한 임시 액세스 코드가 필요합니다.
registration-location = 암호를 사용한 등록은 조직 네트워크에서만 가능합니다. 그 밖의 장소에서는 헬프데스크에서 발급한 임시 액세스 코드가 필요합니다.

update-invitation-subject = 보안 질문을 업데이트해 주세요
update-invitation =
    { $user_name } 님, 안녕하세요.

    조직에서 보안 질문 규칙을 변경했습니다. { $account } 계정의 질문은 더 이상 규칙을 충족하지 않습니다.

    앞으로도 잊어버린 암호를 직접 재설정할 수 있도록 새 질문을 선택해 주세요. 다음 주소를 열고 질문을 변경하세요.

    { $site }

    { $organisation }

update-reminder-subject = 알림: 보안 질문을 업데이트해야 합니다
update-reminder =
    { $user_name } 님, 안녕하세요.

    { $account } 계정의 보안 질문이 여전히 조직의 규칙을 충족하지 않습니다.

    새 질문을 선택해 주세요. 다음 주소를 열고 질문을 변경하세요.

    { $site }

    { $organisation }

password-expiry-subject = 암호가 곧 만료됩니다
password-expiry =
    { $user_name } 님, 안녕하세요.

    { $account } 계정의 암호가 { $expires }에 만료됩니다. 만료된 후에는 암호를 변경하기 전까지 이 암호로 로그온할 수 없습니다.

    만료되기 전에 컴퓨터나 다음 주소에서 암호를 변경하세요.

    { $site }

    { $organisation }

address-code-subject = “{ $task }” 작업용 코드
address-code =
    안녕하세요.

    코드는 { $code }입니다.

    이 주소를 등록하려면 코드를 요청한 페이지에 입력하세요. 짧은 시간 동안 한 번만 사용할 수 있습니다. 누구에게도 알려 주지 마세요.

    코드를 요청하지 않았다면 누군가 실수로 귀하의 주소를 입력한 것입니다. 별도의 조치가 필요하지 않습니다.

    { $organisation }
    { $site }

private-address-changed-subject = 개인 이메일 주소가 변경되었습니다
private-address-changed =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 개인 이메일 주소가 등록, 변경 또는 제거되었습니다.

    본인이 한 일이라면 별도의 조치가 필요하지 않습니다. 본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요. 해당 주소의 이메일을 읽을 수 있는 사람은 누구나 귀하의 암호를 재설정할 가능성이 있습니다.

    { $organisation }
    { $site }

method-added-subject = 계정에 인증 방법이 추가되었습니다
method-added =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정에 다음 인증 방법이 추가되었습니다.

    { $method }

    본인이 한 일이라면 별도의 조치가 필요하지 않습니다. 본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요. 이 방법을 추가한 사람이 귀하의 암호를 재설정할 가능성이 있습니다.

    { $organisation }
    { $site }

first-password-subject = { $organisation } 암호를 설정하세요
first-password =
    { $user_name } 님, 안녕하세요.

    { $organisation } 계정이 준비되었습니다. 사용자 이름은 { $account }입니다.

    다음 링크를 열어 암호를 정하세요.

    { $link }

    이 링크는 { $valid_from }부터 { $expires }까지 한 번만 사용할 수 있습니다. 링크를 전달하지 마세요. 링크를 가진 사람은 누구나 귀하의 계정을 차지할 수 있습니다.

    예상하지 못한 이메일이라면 삭제하세요.

    { $organisation }

approval-request-subject = 헬프데스크의 승인 요청
approval-request =
    헬프데스크가 { $user_name }({ $account }) 님을 지원하려면 귀하의 승인이 필요합니다. 여기에서 본인임을 인증하고 { $expires }까지 결정하세요:

    { $link }

    이 사람이 도움을 요청했음을 직접 확인한 경우에만 승인하세요.

    { $organisation }

method-removed-subject = 계정에서 인증 방법이 제거되었습니다
method-removed =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정에서 다음 인증 방법이 제거되었습니다.

    { $method }

    본인이 제거했거나 제거를 요청했다면 별도의 조치가 필요하지 않습니다. 그렇지 않다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

task-unknown-subject = 결과를 알 수 없습니다: { $task }
task-unknown =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $account } 계정의 "{ $task }" 작업이 적용되었는지 알 수 없습니다.

    다시 시도하기 전에 적용되었는지 확인하세요.

    본인이 한 일이 아니라면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

administrator-unknown-subject = 결과를 알 수 없습니다: { $task } ({ $account })
administrator-unknown =
    { $time }에 { $account } 계정의 "{ $task }" 작업이 적용되었는지 알 수 없습니다.

    자세한 내용은 관리 사이트의 감사 로그를 참조하세요.

    { $organisation }
    { $site }

passcode-vouched-subject = 동료가 귀하의 임시 액세스 코드를 받았습니다
passcode-vouched =
    { $user_name } 님, 안녕하세요.

    { $time }에 { $voucher } 님이 { $account } 계정의 임시 액세스 코드를 받았습니다. 이 코드를 가진 사람은 새 암호를 설정할 수 있습니다.

    본인이 요청하지 않았다면 즉시 헬프데스크에 연락하세요.

    { $organisation }
    { $site }

contact-recorded-subject = 개인 연락처가 기록되었습니다
contact-recorded =
    { $user_name } 님, 안녕하세요.

    조직에서 { $account } 계정에 다음 개인 연락처를 기록했습니다: { $contact }

    이전 연락처가 있으면 이 연락처로 대체되므로 철자를 확인하세요. 7일 후부터 이 연락처로 등록하거나 집에서 암호를 재설정하는 데 쓰는 코드를 받을 수 있습니다. 이 코드만으로는 절대 충분하지 않습니다. 본인의 연락처라면 별도의 조치가 필요하지 않습니다.

    { $organisation }

contact-removed-subject = 개인 연락처가 제거되었습니다
contact-removed =
    { $user_name } 님, 안녕하세요.

    조직에서 { $account } 계정에 기록했던 개인 연락처를 제거했습니다. 이 연락처로는 더 이상 코드가 전송되지 않습니다. 다른 연락처로 대체되었을 수 있습니다.

    { $organisation }

contact-objection-link = 잘못된 내용인가요? 다음 링크로 신고하면 기록된 어떤 연락처로도 계정의 코드가 전송되지 않습니다. 링크는 7일 동안 유효합니다.

administrator-contact-objection-subject = 기록된 연락처 오류 신고 ({ $account })
administrator-contact-objection =
    기록된 연락처 오류 신고
    { $user_name } ({ $account }), { $time }

    연락처가 정지되었으며 그 밖에는 아무것도 잠기지 않았습니다. 사용자와 인사 부서에 문의하고 누가 연락처를 가져왔는지 확인한 다음, 관리 사이트의 사용자 페이지에서 신고를 해제하세요.

    { $organisation }
    { $site }
