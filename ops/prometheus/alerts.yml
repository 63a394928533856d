# Alerts for the nodes of one realm, which Prometheus scrapes as the job `passquorum`. `critical` wakes somebody up:
# people cannot reset their passwords, or soon will not be able to. What an error code means: passquorum doctor --explain.

groups:
  - name: passquorum-findings
    rules:
      # A node that is cut off says cannot-reset for itself. While another node serves, only some users are affected.
      - alert: PassquorumVerdict
        expr: >-
          max(pq_verdict{state="cannot-reset"}) == 1
          unless max(pq_verdict{state=~"can-reset|some-cannot-reset"}) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Users cannot reset their passwords.
          remedy: Run `passquorum status` on a voter for the cause and the fix.
      - alert: PassquorumVerdict
        expr: >-
          max(pq_verdict{state=~"cannot-reset|some-cannot-reset"}) == 1
          and max(pq_verdict{state=~"can-reset|some-cannot-reset"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Some users cannot reset their passwords.
          remedy: Run `passquorum status` for the cause and the fix, on a node whose pq_verdict is not can-reset.
      # Every node reports the whole realm's findings, so the rules merge them.
      - alert: PassquorumFinding
        expr: max by (code, affected) (pq_finding{severity="bad"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Finding {{ $labels.code }} (affected: {{ $labels.affected }})."
          remedy: Run `passquorum status` on a voter for the cause and the fix. docs/findings.md lists the codes.
      - alert: PassquorumFinding
        expr: max by (code, affected) (pq_finding{severity="warning"})
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Finding {{ $labels.code }} (affected: {{ $labels.affected }})."
          remedy: Run `passquorum status` on a voter for the cause and the fix. docs/findings.md lists the codes.
      - alert: PassquorumExpiring
        # What fails after the date is a finding.
        expr: >-
          min by (kind, subject) (pq_expiry_timestamp_seconds - time() > 0) < 14 * 86400
          or min by (kind, subject) (pq_expiry_timestamp_seconds{kind="ca-certificate"} - time() > 0) < 180 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.subject }} ({{ $labels.kind }}) expires in {{ $value | humanizeDuration }}."
          remedy: Renew it before then. `passquorum status` says how.

  - name: passquorum-cluster
    rules:
      - alert: PassquorumNoNodeScraped
        expr: absent(pq_ready)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: Prometheus can scrape no node. Either all are down, or no other alert about them can fire.
          remedy: Run `passquorum status` on a node's host. If the nodes run, the page Targets of Prometheus shows why it cannot read them.
      - alert: PassquorumNodeDown
        expr: up{job="passquorum"} == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is down, or Prometheus cannot scrape it."
          remedy: Look at `systemctl status passquorum` and the log of that host. If the host is lost, `passquorum node replace NODE`.
      - alert: PassquorumApplyLag
        expr: pq_raft_apply_lag_entries > 1000
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} entries in its log that it has not applied."
          remedy: Check its processor load and its disk.
      - alert: PassquorumLeaderChangesOften
        # A rolling restart or a drill also moves the leadership several times, but then it ends.
        expr: max(changes(pq_raft_term[15m])) > 4
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: The leader keeps changing, {{ $value }} times in the last quarter of an hour.
          remedy: Check the nodes that led for a slow disk or a network that loses packets. If neither can be fixed, raise raft.election_min_ms.
      - alert: PassquorumFewVoters
        # One voter and a running standby are a supported layout. DMZ nodes, which export pq_perimeter_voters, cannot take over.
        expr: >-
          max(pq_raft_voters) < 3
          unless (max(pq_raft_voters) == 1 and count(pq_raft_voters unless pq_perimeter_voters) > 1)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The realm has {{ $value }} voters; the failure of one stops it.
          remedy: Start the standby, if there is one. Otherwise let more nodes join with `passquorum token create --role voter`.
      - alert: PassquorumStateUnchecked
        expr: pq_raft_applied_index - pq_state_checked_index > 20000
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The state of {{ $labels.instance }} was not compared with the others' for {{ $value }} entries.
          remedy: A majority of the voters must answer for that. Look for PQ-DIVERGED in the logs.

  - name: passquorum-host
    rules:
      - alert: PassquorumStateGrows
        expr: pq_state_bytes > 7 * 2^30
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The state on {{ $labels.instance }} has {{ $value | humanize1024 }}B, and the maximum is 8 GiB.
          remedy: Remove the methods of users who have left. At the maximum, users can register no new method (PQ-REALM-FULL).
      - alert: PassquorumDescriptorsRunOut
        expr: process_open_fds{job="passquorum"} / process_max_fds{job="passquorum"} > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors."
          remedy: Raise LimitNOFILE, or lower site.connections.
      - alert: PassquorumRestarts
        expr: changes(process_start_time_seconds{job="passquorum"}[15m]) > 2
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} started {{ $value }} times within a quarter of an hour."
          remedy: Read its log. It names the reason for each stop with an error code.
      - alert: PassquorumLogLinesLost
        expr: increase(pq_log_lines_lost_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} could not write lines into its log file."
          remedy: Check the disk that stores the log.
      - alert: PassquorumOtlpDropped
        expr: increase(pq_otlp_dropped_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "The OTLP collector does not get all {{ $labels.signal }} of {{ $labels.instance }}."
          remedy: Read the node's log for the reason. The node itself is not affected.

  - name: passquorum-service
    rules:
      - alert: PassquorumServerErrors
        expr: >-
          sum by (instance) (rate(pq_http_requests_total{status="5xx", site!="ready"}[5m]))
          / sum by (instance) (rate(pq_http_requests_total{site!="ready"}[5m])) > 0.05
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} answers {{ $value | humanizePercentage }} of its requests with an error of its own."
          remedy: Read its log, which lists each error with a code and a request id.
      - alert: PassquorumDirectoryFails
        expr: >-
          sum by (instance) (rate(pq_directory_requests_total{result=~"PQ-DIRECTORY-.*"}[5m]))
          / sum by (instance) (rate(pq_directory_requests_total[5m])) > 0.1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests from {{ $labels.instance }} to domain controllers fail."
          remedy: Check the servers, certificates and service account of the domain connections on the Admin site.
      - alert: PassquorumUnknownOutcomes
        expr: sum by (kind) (increase(pq_tickets_closed_total{result="unknown"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: Changes in the directory ({{ $labels.kind }}) ended without an answer; they may or may not have happened.
          remedy: Find the changes in the audit. Ask each user to try the new password, and check the domain controller.
      - alert: PassquorumMailWaits
        expr: max(pq_mail_most_attempts) > 5 or max(pq_mail_waiting) > 500
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Mails are waiting. The mail servers refuse them, or are too slow.
          remedy: "`passquorum mail queue` lists the mails. The leader's log shows what each mail server answered."
      - alert: PassquorumNoBackup
        expr: max(pq_backup_current) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: The realm has no recent, completed backup with its present keys.
          remedy: Run `passquorum doctor --check` on a voter for the cause and the fix.
      - alert: PassquorumBusy
        expr: sum by (instance, limit) (rate(pq_refused_total{limit!="wrong-tokens"}[5m])) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value }} requests a second because of its limit {{ $labels.limit }}."
          remedy: docs/request-limits.md explains each limit. If a single source sends too much, block it at the firewall.
      - alert: PassquorumSlowWrites
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(pq_proposal_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: One in a hundred commands of {{ $labels.instance }} takes longer than {{ $value }} s.
          remedy: Check the disks of the voters and the network between them.

  - name: passquorum-security
    rules:
      - alert: PassquorumWrongTokens
        expr: increase(pq_refused_total{limit="wrong-tokens"}[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: A client sends wrong tokens to {{ $labels.instance }}.
          remedy: Find the source in the firewall's log. Tokens have 256 bits and cannot be guessed, so this is usually a script with an old token.
      - alert: PassquorumManyWrongAttempts
        expr: sum(rate(pq_attempts_total{result=~"wrong|locked"}[10m])) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Users enter {{ $value }} wrong answers or passwords a second. This may be an attack.
          remedy: Check the audit for a single source or user. Each is locked out automatically. If the attempts go on, lower the limit for each network address.
