# Routes the alerts of all rule files in this directory. Critical alerts go to PagerDuty and Slack, and the others only to Slack.
route:
  receiver: kafka-client-telemetry-slack
  # Groups by all labels, so that each consumer group, application or broker gets its own notification and summary.
  group_by: ['...']
  routes:
    - matchers: ['severity = "critical"']
      receiver: kafka-client-telemetry-pagerduty
      continue: true
    - receiver: kafka-client-telemetry-slack

receivers:
  - name: kafka-client-telemetry-slack
    slack_configs:
      - api_url_file: /etc/alertmanager/slack-webhook-url
        send_resolved: true
        title: '{{ .Status | toUpper }}: {{ .CommonLabels.alertname }}'
        title_link: '{{ .CommonAnnotations.runbook_url }}'
        # Clients choose their own names, so Slack must not interpret the summary as a mention or a link.
        text: '{{ .CommonAnnotations.summary | reReplaceAll "&" "&amp;" | reReplaceAll "<" "&lt;" | reReplaceAll ">" "&gt;" }}'
        fallback: '{{ .Status | toUpper }}: {{ .CommonLabels.alertname }}'
  - name: kafka-client-telemetry-pagerduty
    pagerduty_configs:
      - routing_key_file: /etc/alertmanager/pagerduty-integration-key
        severity: critical
        description: '{{ .CommonAnnotations.summary }}'
        links:
          - href: '{{ or .CommonAnnotations.runbook_url .CommonLabels.url }}'
            text: Details
