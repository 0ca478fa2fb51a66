# SPDX-License-Identifier: Apache-2.0
# Alerts for Prometheus (rule_files). Thresholds are for nodes that are scraped every 15 s or more often.
groups:
  - name: sluice
    rules:
      - alert: SluiceNodeCutOff
        expr: sluice_cluster_majority == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees no majority of the voters"
          description: Writes are not acknowledged there, and the node stops itself after sluice.cluster.minority.grace.ms.
      - alert: SluiceNodeNotReady
        expr: sluice_node_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: Clients should not be sent there; /health/ready says why.
      - alert: SluicePartitionsWithoutLeader
        expr: max(sluice_partitions_leaderless) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: They can be neither written nor read. Which ones, says sluice cluster status.
      - alert: SluicePartitionsUnderReplicated
        expr: sum(sluice_partitions_under_replicated) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions have fewer replicas than they should"
      - alert: SluicePartitionsOffline
        expr: sluice_partitions_offline > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions are offline on {{ $labels.instance }}"
          description: A disk has failed, or a log is damaged; the log of the node says which and why.
      - alert: SluiceDamageWithoutGoodCopy
        expr: sluice_damage_ranges{state="no-good-copy"} > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} damaged ranges on {{ $labels.instance }} have no good copy"
          description: Readers stop there. Run sluice cluster status for the offsets and the next step.
      - alert: SluiceDamageNotRepaired
        expr: sum without (state) (sluice_damage_ranges{state!="no-good-copy"}) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} damaged ranges on {{ $labels.instance }} are not repaired yet"
          description: Run sluice cluster status to see what the repair waits for.
      - alert: SluiceDamageFound
        # The second part is for damage that a node finds as it starts, before its first scrape.
        expr: >-
          increase(sluice_damage_found_total[1h]) > 0
          or (sluice_damage_found_total > 0 and on (job, instance) process_uptime_seconds < 3600)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damage in its logs"
          description: Check its disk. Run sluice cluster scrub --status for the repairs.
      - alert: SluiceScrubOverdue
        expr: sluice_scrub_overdue == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not completed a check of its logs for two intervals"
          description: Run sluice cluster scrub. If the node has much data, raise sluice.scrub.bytes.per.second.
      - alert: SluiceBackupOverdue
        expr: max without (instance, node) (sluice_backup_overdue) == 1
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: The cluster has completed no backup for two intervals
          description: Run sluice backup create. It takes one, or says what prevents it.
      - alert: SluiceBackupFailed
        expr: increase(sluice_backup_failures_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A backup job has failed or found damage on {{ $labels.instance }}"
          description: The log of the node has the reason. Run sluice backup list for the complete backups.
      - alert: SluiceDiskFull
        expr: sluice_disk_full > 0 or increase(sluice_partition_disk_full_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.instance }}, or of a replica that it needs, is full
      - alert: SluiceReplicationInterrupted
        expr: rate(sluice_replica_fetch_failures_total[5m]) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps losing its connections to other nodes"
      - alert: SluiceAppendsRefused
        expr: rate(sluice_partition_mailbox_refused_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses records because too many bytes wait to be written"
          description: The disk does not keep up, or sluice.partition.mailbox.max.bytes is too small.
      - alert: SluiceConnectionsRefused
        expr: rate(sluice_kafka_connections_refused_total[5m]) + rate(sluice_http_connections_refused_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses connections: a limit is reached"
      - alert: SluiceRequestsFail
        expr: increase(sluice_kafka_requests_failed_total[10m]) + increase(sluice_http_requests_failed_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Requests met a bug on {{ $labels.instance }}; its log has more
      - alert: SluiceGroupFallsBehind
        expr: sum by (group) (sluice_group_lag_records) > 10000 and sum by (group) (delta(sluice_group_lag_records[15m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} is {{ $value }} records behind, and falls further behind"
      - alert: SluiceGroupIsLate
        expr: max by (group) (sluice_group_lag_time_seconds) > 3600 and sum by (group) (delta(sluice_group_lag_records[15m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The first record that group {{ $labels.group }} has not consumed is {{ $value | humanizeDuration }} old, and it falls further behind"
      - alert: SluiceGroupLagNotPublished
        expr: sluice_group_lag_omitted > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not publish the lag of {{ $value }} partitions of groups, or more"
          description: There are more than sluice.group.lag.partitions.max.
      - alert: SluiceSubscriptionsRefused
        expr: rate(sluice_subscriptions_refused_total[5m]) + rate(sluice_websocket_connections_refused_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses subscriptions: a limit is reached"
      - alert: SluiceTransactionHanging
        expr: sluice_partitions_transaction_overdue > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} have a transaction that should have timed out"
          description: It blocks compaction and consumers with read_committed. Find it with kafka-transactions.sh find-hanging.
      - alert: SluiceTransactionsIncomplete
        expr: sluice_transaction_markers_oldest_age_seconds > 60
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has been unable to complete a transaction for {{ $value | humanizeDuration }}"
          description: One of its partitions cannot be written. Check sluice cluster status and the log of the node.
      - alert: SluiceTierStoreFails
        expr: sluice_tier_store_failing == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use the store of tiered topics"
          description: Tiered records cannot be read, and the disk fills up. The log of the node names the store and the reason.
      - alert: SluiceTierUploadsThrottled
        expr: sluice_tier_uploads_throttled > 0 and delta(sluice_tier_pending_bytes[15m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The uploads of {{ $labels.instance }} fall behind because of their quota"
          description: Raise remote.log.manager.copy.max.bytes.per.second before the disk is full.
      - alert: SluiceTierBlockedByTransaction
        expr: sluice_tier_partitions_blocked > 0
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} upload nothing because a transaction is open"
          description: Find it with kafka-transactions.sh find-hanging.
      - alert: SluiceTierPartitionsStopped
        expr: sluice_tier_partitions_stopped > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} have stopped their uploads"
          description: A segment or an object is damaged, or the store does not fit the log. The log of the node says which and why.
      - alert: SluiceConnectorsFailed
        expr: max_over_time(sluice_connect_failed[2m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} connectors or tasks on {{ $labels.instance }} keep failing"
          description: sluice connect list has the cause, or the statement that a sink waits for.
      - alert: SluiceConnectorRefusedRecords
        expr: max without (instance, node) (sluice_connector_refused_records) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.connector }} has refused {{ $value }} records{{ with $labels.topic }} of {{ . }}{{ end }}{{ with $labels.table }} for {{ . }}{{ end }}{{ with $labels.reason }}, reason: {{ . }}{{ end }}"
          description: sluice connect list has the whole message. Correct the cause, and run sluice connect redeliver.
      - alert: SluiceConnectorFaults
        expr: sum without (instance, node) (sluice_connector_faults) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.connector }} has {{ $value }} faults"
          description: A database refuses updates or can't be checked, or a copy differs. sluice connect list has the remedy.
      - alert: SluiceConnectorDroppedRecords
        expr: sum without (instance, node) (sluice_connector_dropped_records) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.connector }} has dropped {{ $value }} records"
          description: Set errors.tolerance=none, or give a sink a dead-letter topic that takes them.
      - alert: SluiceReplicationSlotBehind
        expr: max without (instance, node) (sluice_connector_slot_retained_bytes{state="behind"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The slot {{ $labels.slot }} of {{ $labels.connector }} holds back {{ $value | humanize1024 }}B"
          description: The disk of the database fills. Let the connector run, with a heartbeat if its tables are quiet.
      - alert: SluiceReplicationSlotLost
        expr: max without (instance, node) (sluice_connector_slot_retained_bytes{state="lost"})
        labels: {severity: critical}
        annotations:
          summary: "The slot {{ $labels.slot }} of {{ $labels.connector }} is lost"
          description: Changes are missing. Drop the slot, and reset the offsets of the connector for a new snapshot.
      - alert: SluiceSqlQueriesDown
        expr: max without (instance, node) (sluice_sql_queries{state=~"stopped|failed"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} SQL queries have {{ $labels.state }}"
          description: SHOW QUERIES has the reason. A stopped query does not start again by itself.
      - alert: SluiceSqlQueriesStalled
        expr: max without (instance, node) (sluice_sql_stalled) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} SQL queries run but do not advance"
          description: SHOW QUERIES has the reason, and logs/sql.log the warnings of Kafka Streams.
      - alert: SluiceSqlRecordsExpired
        expr: increase(sluice_sql_rows_dropped_total{reason="retention"}[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Records were deleted before a SQL query on {{ $labels.instance }} had read them"
          description: SHOW QUERIES names the query in droppedBy. Raise the retention of its sources.
