# For promtool test rules; ConsoleRulesTest runs it.
rule_files: [../../../../examples/prometheus/console.rules.yaml]
evaluation_interval: 1m
tests:
  - name: a change of the cause keeps the alert
    interval: 1m
    input_series:
      - series: client_metrics_console_ready{job="c", instance="a", url="http://c/"}
        values: 1x20
      - series: client_metrics_findings{job="c", instance="a", severity="critical", rule="partition-stuck", client_application="billing", subject='group "a\\b" & c'}
        values: 1x4 stale
      - series: client_metrics_findings{job="c", instance="a", severity="critical", rule="open-transaction", client_application="checkout", subject='group "a\\b" & c'}
        values: _x5 1x4 stale
      - series: client_metrics_findings{job="c", instance="a", severity="warning", rule="lag-grows", subject="group other"}
        values: 1x20
    alert_rule_test:
      - alertname: KafkaClientCriticalFinding
        eval_time: 4m
        exp_alerts:
          - exp_labels: &identity {alert_source: kafka-client-telemetry, job: c, url: "http://c/", severity: critical, subject: 'group "a\b" & c'}
            exp_annotations:
              summary: 'group "a\b" & c is losing data, has stopped or is far behind: partition-stuck'
              runbook_url: &link http://c/findings?subject=group+%22a%5Cb%22+%26+c
      - alertname: KafkaClientCriticalFinding
        eval_time: 6m
        exp_alerts:
          - exp_labels: *identity
            exp_annotations:
              summary: 'group "a\b" & c is losing data, has stopped or is far behind: open-transaction'
              runbook_url: *link
      - {alertname: KafkaClientCriticalFinding, eval_time: 15m}

  - name: an outage and a new pod keep the alert, and the console is stale but not down
    interval: 1m
    input_series:
      - series: client_metrics_console_ready{job="c", instance="a", url="http://c/"}
        values: 1 1 stale
      - series: client_metrics_findings{job="c", instance="a", severity="critical", rule="consumer-hung", subject="group g"}
        values: 1 1 stale
      - series: client_metrics_console_ready{job="c", instance="b", url="http://c/"}
        values: _x3 0x20
      - series: client_metrics_findings{job="c", instance="b", severity="critical", rule="consumer-hung", subject="group g"}
        values: _x4 1x19
      - series: client_metrics_console_gaps{job="c", instance="b", kind="unavailable"}
        values: _x3 2x20
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="KafkaClientCriticalFinding"}[1h])
        eval_time: 19m
        exp_samples:
          - labels: '{alertname="KafkaClientCriticalFinding", alertstate="firing", alert_source="kafka-client-telemetry", job="c", url="http://c/", severity="critical", subject="group g"}'
            value: 20
      - expr: &firing count by (alertname) (last_over_time(ALERTS{alertstate="firing", subject=""}[1h]))
        eval_time: 19m
        exp_samples: [{labels: '{alertname="KafkaClientConsoleStale"}', value: 1}]

  - name: one of two consoles disappears
    interval: 1m
    input_series:
      - series: client_metrics_console_ready{job="c", instance="a", url="http://c/"}
        values: 1 1 stale
      - series: client_metrics_console_ready{job="c", instance="b", url="http://d/"}
        values: 1x20
    promql_expr_test:
      - {expr: *firing, eval_time: 4m, exp_samples: [{labels: '{alertname="KafkaClientConsoleDown"}', value: 1}]}

  - name: a console that has changed is not down. Its series has no cluster id until it has read the cluster
    interval: 1m
    input_series:
      - {series: 'client_metrics_console_ready{job="new-url", instance="a", url="http://c/"}', values: 0 stale}
      - {series: 'client_metrics_console_ready{job="new-url", instance="a", url="http://c/", cluster_id="x"}', values: _ 1 1 stale}
      - {series: 'client_metrics_console_ready{job="new-url", instance="a", url="http://d/", cluster_id="x"}', values: _x4 1x20}
      - {series: 'client_metrics_console_ready{job="new-pod", instance="a", url="http://c/"}', values: 0 stale}
      - {series: 'client_metrics_console_ready{job="new-pod", instance="a", url="http://c/", cluster_id="x"}', values: _ 1 1 stale}
      - {series: 'client_metrics_console_ready{job="new-pod", instance="b", url="http://c/", cluster_id="x"}', values: _x4 1x20}
      - {series: 'client_metrics_console_ready{job="new-url-and-pod", instance="a", url="http://c/"}', values: 0 stale}
      - {series: 'client_metrics_console_ready{job="new-url-and-pod", instance="a", url="http://c/", cluster_id="x"}', values: _ 1 1 stale}
      - {series: 'client_metrics_console_ready{job="new-url-and-pod", instance="b", url="http://d/", cluster_id="x"}', values: _x4 1x20}
      - {series: 'client_metrics_console_ready{job="new-cluster", instance="a", url="http://c/"}', values: 0 stale}
      - {series: 'client_metrics_console_ready{job="new-cluster", instance="a", url="http://c/", cluster_id="x"}', values: _ 1 1 stale}
      - {series: 'client_metrics_console_ready{job="new-cluster", instance="a", url="http://c/", cluster_id="y"}', values: _x4 1x20}
      - {series: 'client_metrics_console_ready{job="new-pod-not-ready", instance="a", url="http://c/", cluster_id="x"}', values: 1 1 stale}
      - {series: 'client_metrics_console_ready{job="new-pod-not-ready", instance="b", url="http://c/"}', values: _x3 0x20}
    promql_expr_test:
      - expr: &down count by (job, url) (last_over_time(ALERTS{alertname="KafkaClientConsoleDown", alertstate="firing"}[1h]))
        eval_time: 19m

  - name: the console of another cluster does not hide a dead console
    interval: 1m
    input_series:
      - {series: 'client_metrics_console_ready{job="own-url", instance="a", url="http://c/", cluster_id="x"}', values: 1 1 stale}
      - {series: 'client_metrics_console_ready{job="own-url", instance="b", url="http://d/", cluster_id="y"}', values: 1x20}
      - {series: 'client_metrics_console_ready{job="same-url", instance="a", url="http://c/", cluster_id="x"}', values: 1 1 stale}
      - {series: 'client_metrics_console_ready{job="same-url", instance="b", url="http://c/", cluster_id="y"}', values: 1x20}
      - {series: 'client_metrics_console_ready{job="not-ready", instance="a", url="http://c/", cluster_id="x"}', values: 1 1 stale}
      - {series: 'client_metrics_console_ready{job="not-ready", instance="b", url="http://d/"}', values: 0x20}
    promql_expr_test:
      - expr: *down
        eval_time: 4m
        exp_samples:
          - {labels: '{job="own-url", url="http://c/"}', value: 1}
          - {labels: '{job="same-url", url="http://c/"}', value: 1}
          - {labels: '{job="not-ready", url="http://c/"}', value: 1}

  - name: a denied read and repeated internal errors count as degraded; skipped records, a missing plugin and pushed names do not
    interval: 1m
    input_series:
      - {series: 'client_metrics_console_ready{job="denied", instance="a"}', values: 1x20}
      - {series: 'client_metrics_console_gaps{job="denied", instance="a", kind="denied"}', values: 1x20}
      - {series: 'client_metrics_console_ready{job="errors", instance="a"}', values: 1x20}
      - {series: 'client_metrics_console_errors_total{job="errors", instance="a"}', values: 0+4x20}
      - {series: 'client_metrics_console_ready{job="fine", instance="a"}', values: 1x20}
      - {series: 'client_metrics_console_errors_total{job="fine", instance="a"}', values: 0 0 1x18}
      - {series: 'client_metrics_console_gaps{job="fine", instance="a", kind="skipped"}', values: 1x20}
      - {series: 'client_metrics_console_gaps{job="fine", instance="a", kind="no_plugin"}', values: 1x20}
      - {series: 'client_metrics_console_ready{job="hidden", instance="a"}', values: 1x20}
      - {series: 'client_metrics_console_gaps{job="hidden", instance="a", kind="hidden"}', values: 1x20}
    promql_expr_test:
      - expr: count by (alertname, job) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="KafkaClientConsoleDegraded", job="denied"}', value: 1}
          - {labels: '{alertname="KafkaClientConsoleDegraded", job="errors"}', value: 1}
          - {labels: '{alertname="KafkaClientConsoleHiddenResources", job="hidden"}', value: 1}

  # Prometheus and a console restart together after minute 2, while Kafka is unreachable. The console's new series have no cluster id,
  # and Prometheus does not mark the old ones as stale, so both exist until minute 7.
  - name: the open page lasts, and the new finding of another console pages
    interval: 1m
    input_series:
      - {series: 'client_metrics_console_ready{job="c", instance="a", url="http://a/", cluster_id="x"}', values: 1 1 1}
      - {series: 'client_metrics_console_ready{job="c", instance="a", url="http://a/"}', values: _x3 0x20}
      - &before {series: 'client_metrics_findings{job="c", instance="a", severity="critical", subject="open", cluster_id="x"}', values: 1 1 1}
      - &after {series: 'client_metrics_findings{job="c", instance="a", severity="critical", subject="open"}', values: _x3 1x20}
      - &other {series: 'client_metrics_console_ready{job="c", instance="b", url="http://b/", cluster_id="y"}', values: 1x20}
      - &new {series: 'client_metrics_findings{job="c", instance="b", severity="critical", subject="new", cluster_id="y"}', values: _x4 1x20}
    promql_expr_test:
      - expr: &minutesFiring sum by (url, subject) (count_over_time(ALERTS{alertname="KafkaClientCriticalFinding"}[1h]))
        eval_time: 19m
        exp_samples:
          - {labels: '{url="http://a/", subject="open"}', value: 20}
          - {labels: '{url="http://b/", subject="new"}', value: 16}

  # The URL is a label of the alert. The page with the old URL is kept for three minutes, so the subject is never without a page.
  - name: if the URL has changed too, the page links to the new URL at once
    interval: 1m
    input_series:
      - {series: 'client_metrics_console_ready{job="c", instance="a", url="http://a/", cluster_id="x"}', values: 1 1 1}
      - {series: 'client_metrics_console_ready{job="c", instance="a", url="http://moved/"}', values: _x3 0x20}
      - *before
      - *after
      - *other
      - *new
    promql_expr_test:
      - expr: *minutesFiring
        eval_time: 19m
        exp_samples:
          - {labels: '{url="http://a/", subject="open"}', value: 6}
          - {labels: '{url="http://moved/", subject="open"}', value: 17}
          - {labels: '{url="http://b/", subject="new"}', value: 16}
