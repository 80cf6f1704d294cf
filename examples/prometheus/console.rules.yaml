# Alerts for a Prometheus that scrapes /metrics of client-metrics console. The label url is the console's --external-url.
groups:
  - name: client-metrics-console
    rules:
      # The rule and the application change with the cause. They are not labels, so that a new cause does not page again.
      # After Prometheus restarts, a console's old series remain for five minutes. Duplicates would fail the join, so topk takes the newest.
      - alert: KafkaClientCriticalFinding
        expr: |
          group by (job, url, severity, subject) (
            client_metrics_findings{severity="critical"}
            * on (job, instance) group_left (url) topk by (job, instance) (1, timestamp(client_metrics_console_ready))
          )
        # Keeps the alert firing across a failed scrape or a restart of the console.
        keep_firing_for: 3m
        labels: {alert_source: kafka-client-telemetry}
        annotations:
          summary: >-
            {{ $labels.subject }} is losing data, has stopped or is far behind:
            {{- range printf "group by (rule) (client_metrics_findings{severity='critical', job=%q, subject=%q})" $labels.job $labels.subject | query }}
            {{ .Labels.rule }}{{ end }}
          runbook_url: '{{ $labels.url }}findings?subject={{ urlquery $labels.subject }}'

      # This alert needs no job name, and also fires if the target disappears. It resolves a day after the console was last ready.
      # A console is identified by its cluster, by its URL while it does not know the cluster, or by its scrape address.
      - alert: KafkaClientConsoleDown
        expr: |
          group by (job, url, cluster_id) (
            max_over_time(client_metrics_console_ready[1d]) == 1
            unless on (job, cluster_id) client_metrics_console_ready{cluster_id!=""}
            unless on (job, url) client_metrics_console_ready{cluster_id=""}
            unless on (job, instance) client_metrics_console_ready
          )
        for: 2m
        labels: {alert_source: kafka-client-telemetry, severity: critical}
        annotations:
          summary: The console cannot be scraped. Its alerts will resolve, even if the problems continue.

      - alert: KafkaClientConsoleStale
        expr: max by (job, url) (client_metrics_console_ready) == 0
        for: 5m
        labels: {alert_source: kafka-client-telemetry, severity: critical}
        annotations:
          summary: The console cannot read the cluster, or its evaluation fails. It cannot detect new problems. See its log.
          runbook_url: '{{ $labels.url }}'

      - alert: KafkaClientConsoleDegraded
        expr: |
          group by (job, url) (
            client_metrics_console_ready == 1 and on (job, instance) (
              client_metrics_console_gaps{kind=~"unavailable|denied"}
              or increase(client_metrics_console_errors_total[3m]) > 0
            )
          )
        for: 5m
        labels: {alert_source: kafka-client-telemetry, severity: warning}
        annotations:
          summary: The console cannot read or examine a part of the cluster, or cannot write its state file. See "Not checked" and its log.
          runbook_url: '{{ $labels.url }}findings'

      # Kafka omits what a principal may not describe, so a lost permission only shows in the names that clients push.
      # Any client can make up such a name.
      - alert: KafkaClientConsoleHiddenResources
        expr: group by (job, url) (client_metrics_console_gaps{kind="hidden"})
        for: 5m
        labels: {alert_source: kafka-client-telemetry, severity: info}
        annotations:
          summary: Clients name groups or transactions that the console cannot see. Check its permissions; see "Not checked".
          runbook_url: '{{ $labels.url }}findings'
