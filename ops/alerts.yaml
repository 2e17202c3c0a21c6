# Alert rules for Prometheus (rule_files). For what each alert means and what to do, see docs/admin/monitoring.md.
# The job that scrapes the nodes' web ports must be named holdfast, because HoldfastNodeDown selects it by name.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNodeDown
        expr: >-
          up{job="holdfast"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is not responding. If it has exited, its log says why.'
      - alert: HoldfastNoMajority
        expr: >-
          holdfast_node_healthy == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot reach a majority of the nodes and is rejecting requests'
      - alert: HoldfastNoFaultTolerated
        expr: >-
          holdfast_faults_tolerated_max > 0 and holdfast_faults_tolerated_now == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: 'No fault tolerance: the next node failure stops the cluster'
      - alert: HoldfastFaultsToleratedLow
        expr: >-
          holdfast_faults_tolerated_now < holdfast_faults_tolerated_max
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The cluster can survive fewer node failures than usual'
      - alert: HoldfastSiteCritical
        expr: >-
          holdfast_sites > 1 and holdfast_sites_critical_now > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Losing one site would stop the cluster. Run "holdfast status" to see which site.'
      - alert: HoldfastNodeDiverged
        expr: >-
          max(holdfast_nodes_diverged) > 0
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: 'One node has different data from the others. Run "holdfast status" to see which node.'
      - alert: HoldfastCriticalCondition
        expr: >-
          max(holdfast_conditions_critical) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'A node has damaged data or another critical condition. Run "holdfast status" for details and what to do.'
      - alert: HoldfastUnderReplicated
        expr: >-
          holdfast_files_under_replicated + holdfast_packs_under_replicated > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is missing copies of files or old messages'
      - alert: HoldfastPeerLinkBroken
        expr: >-
          holdfast_peer_links_broken > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} cannot reach a running node. Run "holdfast status" to see the address.'
      - alert: HoldfastRaftPortBlocked
        expr: >-
          holdfast_raft_port_blocked > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'The other nodes cannot reach the Raft port of {{ $labels.instance }}. Check its firewall.'
      - alert: HoldfastNodeUnfit
        expr: >-
          holdfast_node_unfit > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} is only partly working. Run "holdfast status" to see why.'
      - alert: HoldfastClockWrong
        expr: >-
          holdfast_clock_offset_seconds != 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The clock on {{ $labels.instance }} is off by {{ $value }} s'
      - alert: HoldfastClockUnconfirmed
        expr: >-
          holdfast_clock_confirmed == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot confirm the time and has paused age-based deletion'
      - alert: HoldfastFilesRefused
        expr: >-
          sum by (instance, reason) (increase(holdfast_refusals_total{reason=~"FILES_FULL|FILES_UNAVAILABLE"}[10m])) > 0
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is rejecting files. See its log for the cause.'
      - alert: HoldfastInternalErrors
        expr: >-
          increase(holdfast_refusals_total{reason="INTERNAL"}[5m]) > 0
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: 'Requests to {{ $labels.instance }} are failing with internal errors. See its log.'
      - alert: HoldfastUnavailable
        expr: >-
          sum by (instance) (rate(holdfast_calls_total{status="UNAVAILABLE"}[5m])) > 0.05 * sum by (instance) (rate(holdfast_calls_total[5m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'More than 5% of requests to {{ $labels.instance }} are failing with UNAVAILABLE'
      - alert: HoldfastUnknownOutcomes
        expr: >-
          increase(holdfast_commits_total{outcome="unknown"}[5m]) > 10
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot tell whether some of its commits succeeded'
      - alert: HoldfastSlowSends
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(holdfast_call_seconds_bucket{method="SendMessage"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'More than 1% of messages take over 1 s to send'
      - alert: HoldfastSlowStore
        expr: >-
          histogram_quantile(0.99, sum by (instance, le) (rate(holdfast_commit_batch_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'More than 1% of database writes take over 0.5 s. Check for a slow disk or network.'
      - alert: HoldfastCommitsWaiting
        expr: >-
          holdfast_commits_waiting > 2000
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'Writes are queuing up on {{ $labels.instance }} because the database cannot keep up'
      - alert: HoldfastFeedLag
        expr: >-
          holdfast_feed_lag_seconds > 5
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is delivering events to subscribers late'
      - alert: HoldfastDiskAlmostFull
        expr: >-
          holdfast_disk_free_bytes < 1073741824
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The disk on {{ $labels.instance }} is almost full, and new files will soon be rejected'
      - alert: HoldfastSpaceLow
        expr: >-
          holdfast_store_space_level == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The database has less than 30% of its space left'
      - alert: HoldfastSpaceFull
        expr: >-
          holdfast_store_space_level == 2
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: 'The database is full and is rejecting chat messages and new accounts'
      - alert: HoldfastLeaderChanges
        expr: >-
          increase(holdfast_leader_changes_total[15m]) > 6
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: 'The cluster leader is changing frequently'
      - alert: HoldfastEventLoopDelay
        expr: >-
          nodejs_eventloop_lag_p99_seconds > 0.25
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} has more work than one CPU core can handle'
      - alert: HoldfastMemory
        expr: >-
          nodejs_heap_size_used_bytes + nodejs_external_memory_bytes > 1.5e9
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Holdfast is using more than 1.5 GB of memory, not counting the database'
      - alert: HoldfastPasswordsGuessed
        expr: >-
          sum(increase(holdfast_refusals_total{reason=~"LOGIN_DELAYED|LOGINS_TOO_MANY|CODES_PAUSED"}[10m])) > 50
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: 'Someone may be trying to guess passwords'
      - alert: HoldfastLimitsReached
        expr: >-
          sum by (instance, reason) (increase(holdfast_refusals_total{reason=~"CALLS_TOO_MANY|SENDS_TOO_MANY|SEARCHES_TOO_MANY|STREAMS_TOO_MANY|EXCHANGES_TOO_MANY|SUBSCRIPTIONS_TOO_MANY|ACCOUNTS_TOO_MANY|ADDITIONS_TOO_MANY|REPORTS_TOO_MANY|SEND_QUEUE_FULL|PASSWORD_QUEUE_FULL|UPLOADS_TOO_MANY|UPLOAD_SLOW|FILE_SPACE_USED|MAIL_CODES_TOO_MANY|CONTACT_CODES_TOO_MANY|BOT_TOO_FAST|VOICE_RINGS_TOO_MANY|RESET_REQUESTS_TOO_MANY|CONNECTIONS_TOO_MANY"}[10m])) > 100
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is rejecting requests with {{ $labels.reason }}'
      - alert: HoldfastOverloaded
        expr: >-
          increase(holdfast_refusals_total{reason="SERVER_OVERLOADED"}[2m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is overloaded and is rejecting requests'
      - alert: HoldfastSlowReaders
        expr: >-
          increase(holdfast_refusals_total{reason="SUBSCRIBER_SLOW"}[10m]) > 20
        for: 0m
        labels:
          severity: warning
        annotations:
          summary: 'Many subscribers are too slow to read their events'
      - alert: HoldfastConnections
        expr: >-
          holdfast_connections > 8000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} is close to its connection limit (10,000 by default)'
      - alert: HoldfastCertificateOverdue
        expr: >-
          holdfast_acme_overdue_certificates > 0
        for: 3h
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} cannot get or renew a public certificate'
      - alert: HoldfastCertificateExpiring
        expr: >-
          holdfast_certificate_expiring > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The {{ $labels.kind }} certificate on {{ $labels.instance }} expires soon'
      - alert: HoldfastCertificateExpired
        expr: >-
          (holdfast_certificate_expiry_timestamp_seconds > 0) < time()
        for: 0m
        labels:
          severity: critical
        annotations:
          summary: 'The {{ $labels.kind }} certificate on {{ $labels.instance }} has expired'
      - alert: HoldfastBackupOld
        expr: >-
          time() - (max without (instance) (holdfast_backup_last_success_timestamp_seconds) > 0) > (1.25 * (max without (instance) (holdfast_backup_interval_seconds) > 0) or max without (instance) (holdfast_backup_interval_seconds) + 7 * 86400)
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: 'The last successful backup is {{ $value | humanizeDuration }} old'
      - alert: HoldfastBackupNeverSucceeded
        expr: >-
          max without (instance) (holdfast_backup_interval_seconds) > 0 and max without (instance) (holdfast_backup_last_success_timestamp_seconds) == 0
        for: 2h
        labels:
          severity: critical
        annotations:
          summary: 'Backups are configured, but none has succeeded'
      - alert: HoldfastBackupFailing
        expr: >-
          max without (instance) (holdfast_backup_failures) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'Backups are failing. Run "holdfast admin last-backup" to see why.'
