# SPDX-License-Identifier: Apache-2.0
rule_files: [../../../../../../main/resources/net/statemesh/launcher/prometheus/rules.yml]
evaluation_interval: 10s
tests:
  # A short failure and an old runtime raise nothing.
  - interval: 10s
    input_series:
      - {series: 'up{job="health"}', values: 1+0x400}
      - {series: 'statemesh_health_evaluated_timestamp_seconds{job="health"}', values: 0+10x400}
      - {series: 'statemesh_health_check{check="component",subject="etcd"}', values: 0 2 2 0+0x400}
      - {series: 'statemesh_health_check{check="runtime"}', values: 1+0x400}
      - {series: 'statemesh_health_check{check="support"}', values: 1+0x400}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 20s
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
  # Each failure raises one alert, which ends with it.
  - interval: 10s
    input_series:
      - {series: 'up{job="health"}', values: 1+0x400}
      - {series: 'statemesh_health_evaluated_timestamp_seconds{job="health"}', values: 0+10x400}
      - {series: 'statemesh_health_check{check="component",subject="etcd"}', values: 2+0x5 0}
      - {series: 'statemesh_health_check{check="node",subject="node-1"}', values: 2+0x5 stale}
      - {series: 'statemesh_health_check{check="node"}', values: 2+0x5 0}
      - {series: 'statemesh_health_check{check="volume",subject="shop/data"}', values: 2+0x5 stale}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 30s
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
          - {labels: '{alertname="ComponentDown",subject="etcd"}', value: 1}
          - {labels: '{alertname="NodeUnhealthy",subject="node-1"}', value: 1}
          - {labels: '{alertname="CheckFailing"}', value: 1}
          - {labels: '{alertname="CheckFailing",subject="shop/data"}', value: 1}
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 70s
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
  # A warning must last.
  - interval: 10s
    input_series:
      - {series: 'up{job="health"}', values: 1+0x400}
      - {series: 'statemesh_health_evaluated_timestamp_seconds{job="health"}', values: 0+10x400}
      - {series: 'statemesh_health_check{check="disk"}', values: 1+0x400}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
          - {labels: '{alertname="CheckWarning"}', value: 1}
  # The checks' process hangs.
  - interval: 10s
    input_series:
      - {series: 'up{job="health"}', values: 1 0+0x9}
      - {series: 'statemesh_health_evaluated_timestamp_seconds{job="health"}', values: 0 stale}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 40s
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
          - {labels: '{alertname="HealthChecksStopped",subject="zone-maintenance"}', value: 1}
  # Only the checks' thread hangs.
  - interval: 10s
    input_series:
      - {series: 'up{job="health"}', values: 1+0x400}
      - {series: 'statemesh_health_evaluated_timestamp_seconds{job="health"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 80s
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
          - {labels: '{alertname="HealthChecksStopped",subject="zone-maintenance"}', value: 1}
  # Deliveries keep failing.
  - interval: 10s
    input_series:
      - {series: 'up{job="health"}', values: 1+0x400}
      - {series: 'statemesh_health_evaluated_timestamp_seconds{job="health"}', values: 0+10x400}
      - {series: 'alertmanager_notifications_failed_total{integration="email"}', values: 0+1x90}
    promql_expr_test:
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
      - expr: count by (alertname, subject) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="Watchdog"}', value: 1}
          - {labels: '{alertname="AlertDeliveryFailing"}', value: 1}
