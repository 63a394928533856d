# promtool test rules alerts_test.yml: some alerts fire on what they are for, and are silent on a sound realm.

rule_files:
  - alerts.yml

evaluation_interval: 10s

tests:
  - name: a sound realm is silent
    interval: 10s
    input_series:
      - { series: 'up{job="passquorum", instance="n1"}', values: "1x60" }
      - { series: 'pq_raft_has_leader{instance="n1"}', values: "1x60" }
      - { series: 'pq_raft_is_leader{instance="n1"}', values: "1x60" }
      - { series: 'pq_raft_voters{instance="n1"}', values: "3x60" }
      - { series: 'pq_raft_member_answers{instance="n1", member="2"}', values: "1x60" }
      - { series: 'pq_ready{instance="n1"}', values: "1x60" }
      - { series: 'pq_certificate_expiry_timestamp_seconds{instance="n1", certificate="node"}', values: "5000000x60" }
      - { series: 'pq_tickets_closed_total{instance="n1", kind="reset", result="unknown"}', values: "0x60" }
    alert_rule_test:
      - { eval_time: 9m, alertname: PassquorumNodeDown }
      - { eval_time: 9m, alertname: PassquorumNoQuorum }
      - { eval_time: 9m, alertname: PassquorumMemberSilent }
      - { eval_time: 9m, alertname: PassquorumNodeNotReady }
      - { eval_time: 9m, alertname: PassquorumFewVoters }
      - { eval_time: 9m, alertname: PassquorumCertificateEnds }
      - { eval_time: 9m, alertname: PassquorumUnknownOutcomes }

  - name: a lost quorum wakes somebody up though one node still believes in a leader for a moment
    interval: 10s
    input_series:
      - { series: 'pq_raft_has_leader{instance="n1"}', values: "1 1 1 0x30" }
      - { series: 'pq_raft_has_leader{instance="n2"}', values: "1 0x32" }
    alert_rule_test:
      - { eval_time: 40s, alertname: PassquorumNoQuorum }
      - eval_time: 1m30s
        alertname: PassquorumNoQuorum
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No node reports a leader with a majority, so users cannot reset passwords (PQ-NO-QUORUM); or Prometheus can scrape no node.
              remedy: Start the stopped nodes or repair the network between them. `passquorum status` on any node names them.

  - name: nodes of which none can be scraped are no sound realm
    interval: 10s
    input_series:
      - { series: 'up{job="passquorum", instance="n1"}', values: "0x30" }
      - { series: 'up{job="passquorum", instance="n2"}', values: "0x30" }
    alert_rule_test:
      - eval_time: 1m
        alertname: PassquorumNoQuorum
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No node reports a leader with a majority, so users cannot reset passwords (PQ-NO-QUORUM); or Prometheus can scrape no node.
              remedy: Start the stopped nodes or repair the network between them. `passquorum status` on any node names them.

  - name: only the leader's word on a silent member counts
    interval: 10s
    input_series:
      - { series: 'pq_raft_is_leader{instance="n1"}', values: "1x30" }
      - { series: 'pq_raft_is_leader{instance="n2"}', values: "0x30" }
      - { series: 'pq_raft_member_answers{instance="n1", member="3"}', values: "0x30" }
      - { series: 'pq_raft_member_answers{instance="n2", member="1"}', values: "0x30" }
    alert_rule_test:
      - eval_time: 2m
        alertname: PassquorumMemberSilent
        exp_alerts:
          - exp_labels: { severity: warning, instance: n1, member: "3" }
            exp_annotations:
              summary: Node 3 does not answer the leader.
              remedy: Start it, or repair the network to it. If its host is lost, `passquorum replace 3`.

  - name: a certificate that ends and a change without an answer are told of
    interval: 1m
    input_series:
      - { series: 'pq_certificate_expiry_timestamp_seconds{instance="n1", certificate="node"}', values: "864600x10" }
      - { series: 'pq_tickets_closed_total{instance="n1", kind="reset", result="unknown"}', values: "0 0 1x10" }
    alert_rule_test:
      - eval_time: 10m
        alertname: PassquorumCertificateEnds
        exp_alerts:
          - exp_labels: { severity: warning, instance: n1, certificate: node }
            exp_annotations:
              summary: The certificate (node) of n1 expires in 10d 0h 0m 0s.
              remedy: >-
                The node renews its own certificates; read its log to see why it did not. If node.toml sets site.certificate,
                renew the certificate `site` yourself and replace the files that site.certificate and site.key name.
      - eval_time: 10m
        alertname: PassquorumUnknownOutcomes
        exp_alerts:
          - exp_labels: { severity: warning, kind: reset }
            exp_annotations:
              summary: Changes in the directory (reset) ended without an answer; they may or may not have happened.
              remedy: Find the changes in the audit. Ask each user to try the new password, and check the domain controller.

  - name: a controller that does not enforce the password rules is named once, and one that does is not
    interval: 10s
    input_series:
      - { series: 'pq_controller_state{instance="n1", controller="dc1", state="does-not-enforce"}', values: "0x6" }
      - { series: 'pq_controller_state{instance="n1", controller="dc2", state="does-not-enforce"}', values: "1x6" }
      - { series: 'pq_controller_state{instance="n2", controller="dc2", state="does-not-enforce"}', values: "1x6" }
      - { series: 'pq_controller_state{instance="n1", controller="dc1", state="old-rules"}', values: "1x6" }
    alert_rule_test:
      - { eval_time: 1m, alertname: PassquorumControllerHasOldRules }
      - eval_time: 1m
        alertname: PassquorumControllerDoesNotEnforce
        exp_alerts:
          - exp_labels: { severity: warning, controller: dc2 }
            exp_annotations:
              summary: The domain controller dc2 does not enforce the password rules.
              remedy: Run `passquorum-agent status` there, or install the agent and the filter.

  - name: a state near its maximum is told of, and a smaller one is not
    interval: 1m
    input_series:
      - { series: 'pq_state_bytes{instance="n1"}', values: "8053063680x70" }
      - { series: 'pq_state_bytes{instance="n2"}', values: "1073741824x70" }
    alert_rule_test:
      - eval_time: 70m
        alertname: PassquorumStateGrows
        exp_alerts:
          - exp_labels: { severity: warning, instance: n1 }
            exp_annotations:
              summary: The state on n1 has 7.5GiB, and the maximum is 8 GiB.
              remedy: Remove the methods of users who have left. At the maximum, users can register no new method (PQ-REALM-FULL).

  - name: a lasting finding alerts once, and a note or a brief one does not
    interval: 10s
    input_series:
      - { series: 'pq_finding{instance="n1", code="bind-refused", severity="bad", affected="realm"}', values: "1x12" }
      - { series: 'pq_finding{instance="n2", code="bind-refused", severity="bad", affected="realm"}', values: "1x12" }
      - { series: 'pq_finding{instance="n1", code="disk-low", severity="warning", affected="2"}', values: "1x12" }
      - { series: 'pq_finding{instance="n1", code="voter-count", severity="note", affected="realm"}', values: "1x12" }
      - { series: 'pq_finding{instance="n1", code="no-quorum", severity="bad", affected="realm"}', values: "_x10 1 1 1" }
    alert_rule_test:
      - eval_time: 2m
        alertname: PassquorumFinding
        exp_alerts:
          - exp_labels: { severity: critical, code: bind-refused, affected: realm }
            exp_annotations:
              summary: "Finding bind-refused (affected: realm)."
              remedy: Run `passquorum status` on a voter for the cause and the fix. docs/findings.md lists the codes.
          - exp_labels: { severity: warning, code: disk-low, affected: "2" }
            exp_annotations:
              summary: "Finding disk-low (affected: 2)."
              remedy: Run `passquorum status` on a voter for the cause and the fix. docs/findings.md lists the codes.

  - name: only a date within the next 14 days alerts, or 180 for the CA
    interval: 1m
    input_series:
      - { series: 'pq_expiry_timestamp_seconds{instance="n1", kind="access-password", subject="CORP"}', values: "172860x2" }
      - { series: 'pq_expiry_timestamp_seconds{instance="n1", kind="access-account", subject="CORP"}', values: "1300000x2" }
      - { series: 'pq_expiry_timestamp_seconds{instance="n1", kind="node-certificate", subject="node 4"}', values: "1x2" }
      - { series: 'pq_expiry_timestamp_seconds{instance="n1", kind="ca-certificate", subject="the CA"}', values: "15465660x2" }
    alert_rule_test:
      - eval_time: 1m
        alertname: PassquorumExpiring
        exp_alerts:
          - exp_labels: { severity: warning, kind: ca-certificate, subject: the CA }
            exp_annotations:
              summary: the CA (ca-certificate) expires in 179d 0h 0m 0s.
              remedy: Renew it before then. `passquorum status` says how.
          - exp_labels: { severity: warning, kind: access-password, subject: CORP }
            exp_annotations:
              summary: CORP (access-password) expires in 2d 0h 0m 0s.
              remedy: Renew it before then. `passquorum status` says how.

  - name: an hour without a current backup alerts, until one is completed
    interval: 1m
    input_series:
      - { series: 'pq_backup_current{instance="n1"}', values: "0x70 1x10" }
      - { series: 'pq_backup_current{instance="n2"}', values: "0x80" }
    alert_rule_test:
      - { eval_time: 50m, alertname: PassquorumNoBackup, exp_alerts: [] }
      - eval_time: 65m
        alertname: PassquorumNoBackup
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The realm has no recent, completed backup with its present keys.
              remedy: Run `passquorum doctor --check` on a voter for the cause and the fix.
      - { eval_time: 75m, alertname: PassquorumNoBackup, exp_alerts: [] }
