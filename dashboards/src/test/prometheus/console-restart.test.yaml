# Copyright Kafka Client Telemetry authors.
# SPDX-License-Identifier: Apache-2.0
#
# Prometheus and a console restart together after minute 2, while Kafka is unreachable. The console's new series have no cluster id,
# and Prometheus does not mark the old ones as stale, so both exist until minute 7. Run by src/build/check-rules.sh.
rule_files: [../../../../examples/prometheus/console.rules.yaml]
evaluation_interval: 1m
tests:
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
