# Alerting rule for the hourly "fams-ops backup". Add this file to rule_files in prometheus.yml.
groups:
  - name: fams-ops-${cluster}-backup
    rules:
      - alert: FamsOpsBackupTooOld
        expr: >-
          time() - fams_ops_backup_last_success_timestamp_seconds{cluster="${cluster}"} > 3 * 3600
          or absent(fams_ops_backup_last_success_timestamp_seconds{cluster="${cluster}"})
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'No backup of cluster ${cluster} to ${annotationBackupDir} has completed in the last 3 hours'
          remedy: 'Check "journalctl -u fams-ops-backup", or the cron mail, on the machine that runs the backup. If the backups succeed, check that node_exporter can read ${backupMetrics}.'
