# For a Prometheus that scrapes /metrics of client-metrics console. The link starts with the console's --external-url.
groups:
  - name: client-metrics-console
    rules:
      - alert: KafkaClientCriticalFinding
        expr: |
          max by (job, rule, severity, application, url) (
            client_metrics_findings{severity="critical"}
            * on (job, instance) group_left (url) client_metrics_console_ready
          ) > 0
        # Bridges a failed scrape or a restart of the console.
        keep_firing_for: 3m
        annotations:
          summary: '{{ $labels.rule }}{{ with $labels.application }} in {{ . }}{{ end }}: data is lost, or processing has stopped'
          runbook_url: '{{ $labels.url }}{{ with $labels.application }}application?name={{ urlquery . }}{{ end }}'
