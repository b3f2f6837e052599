# SPDX-License-Identifier: Apache-2.0
# statemesh_health_check is 0 for a check that passes, 1 for a warning and 2 for a failure.
groups:
  - name: statemesh
    rules:
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: Alerting works. This alert always fires.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#watchdog
      - alert: HealthChecksStopped
        expr: |
          absent(time() - statemesh_health_evaluated_timestamp_seconds < 90 and up{job="health"} == 1)
        for: 30s
        labels: {severity: critical, check: component, subject: zone-maintenance}
        annotations:
          summary: The health checks of this control machine do not run.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#healthchecksstopped
      - alert: ComponentDown
        expr: statemesh_health_check{check="component"} == 2
        for: 20s
        labels: {severity: critical}
        annotations:
          summary: The component {{ $labels.subject }} is stopped or does not respond.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#componentdown
      - alert: NodeUnhealthy
        expr: statemesh_health_check{check="node", subject!=""} == 2
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: The node {{ $labels.subject }} is down or unhealthy.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#nodeunhealthy
      - alert: CheckFailing
        expr: statemesh_health_check{check!="component"} == 2 unless statemesh_health_check{check="node", subject!=""}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The check {{ $labels.check }} fails{{ with $labels.subject }} for {{ . }}{{ end }}.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#checkfailing
      # Only a node's operator can upgrade its runtime, and an end of life lasts for months.
      - alert: CheckWarning
        expr: statemesh_health_check{check!~"runtime|support"} == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The check {{ $labels.check }} warns{{ with $labels.subject }} for {{ . }}{{ end }}.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#checkwarning
      - alert: AlertDeliveryFailing
        expr: sum by (integration) (increase(alertmanager_notifications_failed_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Alertmanager cannot deliver by {{ $labels.integration }}.
          runbook_url: file:///usr/share/doc/statemesh/runbook.md#alertdeliveryfailing
