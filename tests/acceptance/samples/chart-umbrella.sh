# SPDX-License-Identifier: Apache-2.0
# As Airflow's and Gitea's: a subchart behind a condition, global values, and a migration by a hook that fails an atomic upgrade.
chart shop 'dependencies: [{name: cache, version: 1.0.0, condition: cache.enabled}]'
chart shop/charts/cache
printf '%s\n' "global: {image: '@SERVERS@'}" 'cache: {enabled: true}' 'migration: redis-cli -h cache incr schema' | file shop/values.yaml
file shop/charts/cache/templates/cache.yaml <<'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      containers:
      - {name: cache, image: '{{ .Values.global.image }}', env: [{name: TIER, value: queue}], readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 1}}
---
apiVersion: v1
kind: Service
metadata: {name: cache}
spec: {selector: {app: cache}, ports: [{port: 6379}]}
END
file shop/templates/migration.yaml <<'END'
apiVersion: batch/v1
kind: Job
metadata:
  name: migration
  annotations: {helm.sh/hook: 'post-install,pre-upgrade', helm.sh/hook-delete-policy: 'before-hook-creation,hook-succeeded'}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      initContainers: [{name: wait, image: '{{ .Values.global.image }}', command: [sh, -c, 'until redis-cli -h cache ping; do sleep 1; done']}]
      containers: [{name: migrate, image: '{{ .Values.global.image }}', command: [sh, -c, {{ .Values.migration | quote }}]}]
END
helm install shop ./shop --wait
helm upgrade shop ./shop --wait
[ "$(kubectl exec deployment/cache -- redis-cli get schema)" = 2 ]
[[ $(helm upgrade shop ./shop --atomic --set migration='exit 1' 2>&1) == *BackoffLimitExceeded* ]]
says 'Rollback to 2' helm history shop
