# Routes the alerts of console.rules.yaml. Critical alerts go to PagerDuty and Slack, and the others only to Slack.
route:
  receiver: slack
  # Each subject, such as a consumer group, gets its own incident. The label url tells consoles apart.
  group_by: [alertname, url, subject]
  routes:
    - matchers: ['severity = "critical"']
      receiver: pagerduty
      continue: true
    - receiver: slack

receivers:
  - name: slack
    slack_configs:
      - api_url_file: /etc/alertmanager/slack-webhook-url
        send_resolved: true
        title: '{{ .Status | toUpper }}: {{ .CommonLabels.alertname }}'
        title_link: '{{ .CommonAnnotations.runbook_url }}'
        # Clients choose their own names, so Slack must not interpret the summary as a mention or a link.
        text: '{{ .CommonAnnotations.summary | reReplaceAll "&" "&amp;" | reReplaceAll "<" "&lt;" | reReplaceAll ">" "&gt;" }}'
        fallback: '{{ .Status | toUpper }}: {{ .CommonLabels.alertname }}'
  - name: pagerduty
    pagerduty_configs:
      - routing_key_file: /etc/alertmanager/pagerduty-integration-key
        severity: critical
        description: '{{ .CommonAnnotations.summary }}'
        links:
          - href: '{{ or .CommonAnnotations.runbook_url .CommonLabels.url }}'
            text: Open the console
