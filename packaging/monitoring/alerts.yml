# Prometheus alert rules for Quorate: docs/monitoring.md. They expect a scrape job named quorate.
# Test: promtool test rules alerts.test.yml

groups:
  - name: quorate
    rules:
      - alert: QuorateDown
        expr: up{job="quorate"} == 0 or absent(up{job="quorate"})
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot read the metrics of Quorate."
          description: "Check the server, and the password of the scrape."

      - alert: QuorateStatusUnreadable
        expr: quorate_status_readable == 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The state of the instance cannot be read."
          description: "Run quorate status and quorate doctor."

      - alert: QuorateRunFailed
        expr: quorate_run_state{state=~"failed|interrupted"} == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The last run ended as {{ $labels.state }}."
          description: "Read its output, correct the cause, and start quorate run again."

      - alert: QuorateRunOverdue
        expr: time() - quorate_run_success_timestamp_seconds > 26 * 3600 or (quorate_status_readable == 1 unless quorate_run_success_timestamp_seconds)
        for: 1h
        labels: { severity: critical }
        annotations:
          summary: "No run has succeeded in the last 26 hours."
          description: "Check the timer and the output of the last run."

      - alert: QuorateRunSlow
        expr: time() - quorate_run_start_timestamp_seconds > 8 * 3600 and ignoring (state) quorate_run_state{state="running"} == 1
        labels: { severity: warning }
        annotations:
          summary: "A run has lasted more than 8 hours."
          description: "See docs/limits.md."

      - alert: QuorateDeliveryRefused
        expr: quorate_deliveries_refused > 0
        labels: { severity: warning }
        annotations:
          summary: "A delivery was refused, and releases are postponed."
          description: "quorate status names the folder."

      - alert: QuorateDaysMissing
        expr: quorate_day_states{state="missing"} > 0
        for: 6h
        labels: { severity: warning }
        annotations:
          summary: "Days of {{ $labels.class }} are missing."
          description: "Deliver them, or add them to skip_days."

      - alert: QuorateDayPartial
        expr: quorate_day_states{state="partial"} > quorate_day_states{state="partial"} offset 1d
        labels: { severity: warning }
        annotations:
          summary: "A day of {{ $labels.class }} looks incomplete."
          description: "Run quorate status, which names the cause and the choices."

      - alert: QuorateOptOutListOld
        expr: quorate_optout_lag_seconds > 26 * 3600
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The newest opt-out list is more than 26 hours old."
          description: "Deliver a list every day, also on days without other files."

      - alert: QuorateWaitingForEngineer
        expr: quorate_waiting{role="engineer"} > 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: "Something has waited for an engineer for a day."
          description: "Run quorate status."

      - alert: QuorateWaitingForOfficer
        expr: quorate_waiting{role="officer"} > 0
        for: 3d
        labels: { severity: info }
        annotations:
          summary: "Something has waited for an officer for three days."
          description: "Run quorate status."

      - alert: QuorateFrozen
        expr: quorate_freezes > 0
        labels: { severity: info }
        annotations:
          summary: "A freeze is in force."
          description: "Two officers end it with quorate thaw."

      - alert: QuorateBudgetLow
        expr: quorate_budget_questions_left < 3 and quorate_budget_questions_left < quorate_budget_questions_left offset 1d
        labels: { severity: info }
        annotations:
          summary: "The reserve of {{ $labels.period }} pays for fewer than 3 questions."
          description: "Tell the partners; a lower accuracy costs less."

      - alert: QuorateDiskLow
        expr: quorate_disk_free_bytes < 1e9 or quorate_disk_free_bytes / quorate_disk_size_bytes < 0.1
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "Less than 1 GB or a tenth of the disk is free."
          description: "Add disk space, or shorten the retention."

      - alert: QuorateQueue
        expr: quorate_queued > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Statements have been waiting for 15 minutes."
          description: "See docs/limits.md."

      - alert: QuorateWorkersEnded
        expr: increase(quorate_workers_ended_total[1h]) > 5
        labels: { severity: warning }
        annotations:
          summary: "More than 5 workers were ended in an hour."
          description: "Some statements need too much memory or time."

      - alert: QuorateStatementsFailing
        expr: increase(quorate_statements_total{outcome="failed"}[15m]) > 5
        labels: { severity: warning }
        annotations:
          summary: "More than 5 statements failed in 15 minutes."
          description: "The log of the server has the error codes."

      - alert: QuorateEndingSoon
        expr: quorate_endings > 0
        labels: { severity: warning }
        annotations:
          summary: "An agreement, the evidence, a certificate or the list of holidays ends within a month."
          description: "Run quorate status."
