# Each rule of alerts.yml is silent at first and fires later: promtool test rules alerts.test.yml

rule_files: [alerts.yml]
evaluation_interval: 5m

tests:
  - interval: 5m
    input_series:
      - { series: 'up{job="quorate"}', values: 1x11 0x12 }
    alert_rule_test:
      - { alertname: QuorateDown, eval_time: 55m }
      - alertname: QuorateDown
        eval_time: 70m
        exp_alerts:
          - exp_labels: { job: quorate, severity: critical }
            exp_annotations:
              summary: "Prometheus cannot read the metrics of Quorate."
              description: "Check the server, and the password of the scrape."

  - interval: 5m
    input_series:
      - { series: 'quorate_status_readable', values: 1x11 0x12 }
    alert_rule_test:
      - { alertname: QuorateStatusUnreadable, eval_time: 55m }
      - alertname: QuorateStatusUnreadable
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "The state of the instance cannot be read."
              description: "Run quorate status and quorate doctor."

  - interval: 5m
    input_series:
      - { series: 'quorate_run_state{state="attention"}', values: 1x11 0x12 }
      - { series: 'quorate_run_state{state="interrupted"}', values: 0x11 1x12 }
    alert_rule_test:
      - { alertname: QuorateRunFailed, eval_time: 55m }
      - alertname: QuorateRunFailed
        eval_time: 80m
        exp_alerts:
          - exp_labels: { state: interrupted, severity: warning }
            exp_annotations:
              summary: "The last run ended as interrupted."
              description: "Read its output, correct the cause, and start quorate run again."

  - interval: 5m
    input_series:
      - { series: 'quorate_status_readable', values: 1x340 }
      - { series: 'quorate_run_success_timestamp_seconds', values: 0x340 }
    alert_rule_test:
      - { alertname: QuorateRunOverdue, eval_time: 26h }
      - alertname: QuorateRunOverdue
        eval_time: 28h
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "No run has succeeded in the last 26 hours."
              description: "Check the timer and the output of the last run."

  # No run has ever succeeded.
  - interval: 5m
    input_series:
      - { series: 'quorate_status_readable', values: 1x24 }
    alert_rule_test:
      - { alertname: QuorateRunOverdue, eval_time: 30m }
      - alertname: QuorateRunOverdue
        eval_time: 90m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "No run has succeeded in the last 26 hours."
              description: "Check the timer and the output of the last run."

  - interval: 5m
    input_series:
      - { series: 'quorate_run_start_timestamp_seconds', values: 0x110 }
      - { series: 'quorate_run_state{state="running"}', values: 1x110 }
    alert_rule_test:
      - { alertname: QuorateRunSlow, eval_time: 8h }
      - alertname: QuorateRunSlow
        eval_time: 9h
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "A run has lasted more than 8 hours."
              description: "See docs/limits.md."

  - interval: 5m
    input_series:
      - { series: 'quorate_deliveries_refused', values: 0x11 1x12 }
    alert_rule_test:
      - { alertname: QuorateDeliveryRefused, eval_time: 55m }
      - alertname: QuorateDeliveryRefused
        eval_time: 1h
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "A delivery was refused, and releases are postponed."
              description: "quorate status names the folder."

  - interval: 5m
    input_series:
      - { series: 'quorate_day_states{class="web",state="expected"}', values: 3x100 }
      - { series: 'quorate_day_states{class="web",state="missing"}', values: 0x11 1x90 }
    alert_rule_test:
      - { alertname: QuorateDaysMissing, eval_time: 6h }
      - alertname: QuorateDaysMissing
        eval_time: 8h
        exp_alerts:
          - exp_labels: { class: web, state: missing, severity: warning }
            exp_annotations:
              summary: "Days of web are missing."
              description: "Deliver them, or add them to skip_days."

  - interval: 5m
    input_series:
      - { series: 'quorate_day_states{class="events",state="partial"}', values: 1x299 2x12 }
    alert_rule_test:
      - { alertname: QuorateDayPartial, eval_time: 1470m }
      - alertname: QuorateDayPartial
        eval_time: 1510m
        exp_alerts:
          - exp_labels: { class: events, state: partial, severity: warning }
            exp_annotations:
              summary: "A day of events looks incomplete."
              description: "Run quorate status, which names the cause and the choices."

  - interval: 5m
    input_series:
      - { series: 'quorate_optout_lag_seconds', values: 0+300x340 }
    alert_rule_test:
      - { alertname: QuorateOptOutListOld, eval_time: 26h }
      - alertname: QuorateOptOutListOld
        eval_time: 28h
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "The newest opt-out list is more than 26 hours old."
              description: "Deliver a list every day, also on days without other files."

  - interval: 5m
    input_series:
      - { series: 'quorate_waiting{role="engineer"}', values: 1x300 }
    alert_rule_test:
      - { alertname: QuorateWaitingForEngineer, eval_time: 23h }
      - alertname: QuorateWaitingForEngineer
        eval_time: 25h
        exp_alerts:
          - exp_labels: { role: engineer, severity: warning }
            exp_annotations:
              summary: "Something has waited for an engineer for a day."
              description: "Run quorate status."

  - interval: 5m
    input_series:
      - { series: 'quorate_waiting{role="officer"}', values: 1x880 }
    alert_rule_test:
      - { alertname: QuorateWaitingForOfficer, eval_time: 71h }
      - alertname: QuorateWaitingForOfficer
        eval_time: 73h
        exp_alerts:
          - exp_labels: { role: officer, severity: info }
            exp_annotations:
              summary: "Something has waited for an officer for three days."
              description: "Run quorate status."

  - interval: 5m
    input_series:
      - { series: 'quorate_freezes', values: 0x11 1x12 }
    alert_rule_test:
      - { alertname: QuorateFrozen, eval_time: 55m }
      - alertname: QuorateFrozen
        eval_time: 1h
        exp_alerts:
          - exp_labels: { severity: info }
            exp_annotations:
              summary: "A freeze is in force."
              description: "Two officers end it with quorate thaw."

  - interval: 5m
    input_series:
      - { series: 'quorate_budget_questions_left{period="2026-09"}', values: 0x320 }
      - { series: 'quorate_budget_questions_left{period="2026-10"}', values: 9x299 2x12 }
    alert_rule_test:
      - { alertname: QuorateBudgetLow, eval_time: 1470m }
      - alertname: QuorateBudgetLow
        eval_time: 1510m
        exp_alerts:
          - exp_labels: { period: 2026-10, severity: info }
            exp_annotations:
              summary: "The reserve of 2026-10 pays for fewer than 3 questions."
              description: "Tell the partners; a lower accuracy costs less."

  - interval: 5m
    input_series:
      - { series: 'quorate_disk_free_bytes', values: 20000000000x11 9000000000x12 }
      - { series: 'quorate_disk_size_bytes', values: 100000000000x24 }
    alert_rule_test:
      - { alertname: QuorateDiskLow, eval_time: 55m }
      - alertname: QuorateDiskLow
        eval_time: 80m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "Less than 1 GB or a tenth of the disk is free."
              description: "Add disk space, or shorten the retention."

  - interval: 5m
    input_series:
      - { series: 'quorate_queued', values: 0 4 4 0x8 4x12 }
    alert_rule_test:
      - { alertname: QuorateQueue, eval_time: 55m }
      - alertname: QuorateQueue
        eval_time: 80m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "Statements have been waiting for 15 minutes."
              description: "See docs/limits.md."

  - interval: 5m
    input_series:
      - { series: 'quorate_workers_ended_total', values: 0 1x10 2+2x12 }
    alert_rule_test:
      - { alertname: QuorateWorkersEnded, eval_time: 55m }
      - alertname: QuorateWorkersEnded
        eval_time: 100m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "More than 5 workers were ended in an hour."
              description: "Some statements need too much memory or time."

  - interval: 5m
    input_series:
      - { series: 'quorate_statements_total{outcome="refused"}', values: 0+50x24 }
      - { series: 'quorate_statements_total{outcome="failed"}', values: 0x11 5+5x12 }
    alert_rule_test:
      - { alertname: QuorateStatementsFailing, eval_time: 55m }
      - alertname: QuorateStatementsFailing
        eval_time: 90m
        exp_alerts:
          - exp_labels: { outcome: failed, severity: warning }
            exp_annotations:
              summary: "More than 5 statements failed in 15 minutes."
              description: "The log of the server has the error codes."

  - interval: 5m
    input_series:
      - { series: 'quorate_endings{kind="agreement"}', values: 0x11 1x12 }
    alert_rule_test:
      - { alertname: QuorateEndingSoon, eval_time: 55m }
      - alertname: QuorateEndingSoon
        eval_time: 90m
        exp_alerts:
          - exp_labels: { kind: agreement, severity: warning }
            exp_annotations:
              summary: "An agreement, the evidence, a certificate or the list of holidays ends within a month."
              description: "Run quorate status."
