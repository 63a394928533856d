# promtool test rules alerts_test.yml: some alerts fire on what they are for, and are silent on a sound realm.

rule_files:
  - alerts.yml

evaluation_interval: 10s

tests:
  - name: a sound realm is silent
    interval: 10s
    input_series:
      - { series: 'up{job="passquorum", instance="n1"}', values: "1x60" }
      - { series: 'pq_raft_voters{instance="n1"}', values: "3x60" }
      - { series: 'pq_verdict{instance="n1", state="can-reset"}', values: "1x60" }
      - { series: 'pq_verdict{instance="n1", state="cannot-reset"}', values: "0x60" }
      - { series: 'pq_ready{instance="n1"}', values: "1x60" }
      - { series: 'pq_tickets_closed_total{instance="n1", kind="reset", result="unknown"}', values: "0x60" }
    alert_rule_test:
      - { eval_time: 9m, alertname: PassquorumNodeDown }
      - { eval_time: 9m, alertname: PassquorumNoNodeScraped }
      - { eval_time: 9m, alertname: PassquorumVerdict }
      - { eval_time: 9m, alertname: PassquorumFewVoters }
      - { eval_time: 9m, alertname: PassquorumUnknownOutcomes }

  - name: a red verdict is critical after a minute, also while a node has none yet
    interval: 1m
    input_series:
      - { series: 'pq_verdict{instance="n1", state="can-reset"}', values: "1 0x4 1" }
      - { series: 'pq_verdict{instance="n1", state="cannot-reset"}', values: "0 1x4 0" }
      - { series: 'pq_verdict{instance="n2", state="can-reset"}', values: "0x6" }
      - { series: 'pq_verdict{instance="n2", state="unknown"}', values: "1x6" }
    alert_rule_test:
      - { eval_time: 1m30s, alertname: PassquorumVerdict }
      - eval_time: 2m
        alertname: PassquorumVerdict
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Users cannot reset their passwords.
              remedy: Run `passquorum status` on a voter for the cause and the fix.
      - { eval_time: 6m, alertname: PassquorumVerdict }

  - name: a node that is cut off is a warning, whether the others serve all users or some
    interval: 1m
    input_series:
      - { series: 'pq_verdict{instance="n1", state="can-reset"}', values: "1x2 0x2" }
      - { series: 'pq_verdict{instance="n1", state="some-cannot-reset"}', values: "0x2 1x2" }
      - { series: 'pq_verdict{instance="n1", state="cannot-reset"}', values: "0x5" }
      - { series: 'pq_verdict{instance="dmz", state="can-reset"}', values: "0x5" }
      - { series: 'pq_verdict{instance="dmz", state="cannot-reset"}', values: "1x5" }
    alert_rule_test:
      - eval_time: 2m
        alertname: PassquorumVerdict
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Some users cannot reset their passwords.
              remedy: Run `passquorum status` for the cause and the fix, on a node whose pq_verdict is not can-reset.
      - eval_time: 5m
        alertname: PassquorumVerdict
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Some users cannot reset their passwords.
              remedy: Run `passquorum status` for the cause and the fix, on a node whose pq_verdict is not can-reset.

  - name: a partial verdict is a warning
    interval: 1m
    input_series:
      - { series: 'pq_verdict{instance="n1", state="some-cannot-reset"}', values: "1x2" }
      - { series: 'pq_verdict{instance="n1", state="cannot-reset"}', values: "0x2" }
    alert_rule_test:
      - { eval_time: 30s, alertname: PassquorumVerdict }
      - eval_time: 2m
        alertname: PassquorumVerdict
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Some users cannot reset their passwords.
              remedy: Run `passquorum status` for the cause and the fix, on a node whose pq_verdict is not can-reset.

  - name: a test copy or an unfinished set-up is silent
    interval: 1m
    input_series:
      - { series: 'pq_verdict{instance="n1", state="not-in-service"}', values: "1x5" }
      - { series: 'pq_verdict{instance="n1", state="can-reset"}', values: "0x5" }
      - { series: 'pq_verdict{instance="n1", state="some-cannot-reset"}', values: "0x5" }
      - { series: 'pq_verdict{instance="n1", state="cannot-reset"}', values: "0x5" }
    alert_rule_test:
      - { eval_time: 5m, alertname: PassquorumVerdict }

  - name: it is critical once the last node cannot be scraped
    interval: 1m
    input_series:
      - { series: 'pq_ready{instance="n1"}', values: "1 stale" }
      - { series: 'pq_ready{instance="n2"}', values: "0x2 stale" }
    alert_rule_test:
      - { eval_time: 2m, alertname: PassquorumNoNodeScraped }
      - eval_time: 4m
        alertname: PassquorumNoNodeScraped
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Prometheus can scrape no node. Either all are down, or no other alert about them can fire.
              remedy: Run `passquorum status` on a node's host. If the nodes run, the page Targets of Prometheus shows why it cannot read them.

  - name: a voter and its standby are enough, but not a voter and a DMZ node
    interval: 1m
    input_series:
      - { series: 'pq_raft_voters{instance="n1"}', values: "1x40" }
      - { series: 'pq_raft_voters{instance="n2"}', values: "1x20 stale" }
      - { series: 'pq_raft_voters{instance="dmz"}', values: "1x40" }
      - { series: 'pq_perimeter_voters{instance="dmz"}', values: "1x40" }
    alert_rule_test:
      - { eval_time: 20m, alertname: PassquorumFewVoters }
      - eval_time: 40m
        alertname: PassquorumFewVoters
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The realm has 1 voters; the failure of one stops it.
              remedy: Start the standby, if there is one. Otherwise let more nodes join with `passquorum token create --role voter`.

  - name: two voters are too few
    interval: 1m
    input_series:
      - { series: 'pq_raft_voters{instance="n1"}', values: "2x20" }
      - { series: 'pq_raft_voters{instance="n2"}', values: "2x20" }
    alert_rule_test:
      - eval_time: 20m
        alertname: PassquorumFewVoters
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The realm has 2 voters; the failure of one stops it.
              remedy: Start the standby, if there is one. Otherwise let more nodes join with `passquorum token create --role voter`.

  # Five voters hand over and take back the leadership within ten minutes. Two drills follow.
  - name: a rolling restart and live drills are no unstable leadership
    interval: 1m
    input_series:
      - { series: 'pq_raft_term{instance="n1"}', values: "1+1x10 11 12 13 13 14 15x45" }
    alert_rule_test:
      - { eval_time: 10m, alertname: PassquorumLeaderChangesOften }
      - { eval_time: 20m, alertname: PassquorumLeaderChangesOften }
      - { eval_time: 26m, alertname: PassquorumLeaderChangesOften }
      - { eval_time: 36m, alertname: PassquorumLeaderChangesOften }

  - name: a leader that changes every two minutes is told of
    interval: 1m
    input_series:
      - { series: 'pq_raft_term{instance="n1"}', values: "1 1 2 2 3 3 4 4 5 5 6 6 7 7 8 8 9 9 10 10 11 11 12 12 13 13 14 14 15 15 16 16 17 17 18 18 19 19 20 20 21 21 22 22 23 23" }
    alert_rule_test:
      - eval_time: 45m
        alertname: PassquorumLeaderChangesOften
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: The leader keeps changing, 7 times in the last quarter of an hour.
              remedy: Check the nodes that led for a slow disk or a network that loses packets. If neither can be fixed, raise raft.election_min_ms.

  - name: a change without an answer is told of
    interval: 1m
    input_series:
      - { series: 'pq_tickets_closed_total{instance="n1", kind="reset", result="unknown"}', values: "0 0 1x10" }
    alert_rule_test:
      - eval_time: 10m
        alertname: PassquorumUnknownOutcomes
        exp_alerts:
          - exp_labels: { severity: warning, kind: reset }
            exp_annotations:
              summary: Changes in the directory (reset) ended without an answer; they may or may not have happened.
              remedy: Find the changes in the audit. Ask each user to try the new password, and check the domain controller.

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
