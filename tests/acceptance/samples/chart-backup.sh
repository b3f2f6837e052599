# SPDX-License-Identifier: Apache-2.0
# As the charts that dump databases: a CronJob with a claim, run once after the installation and then by its schedule.
chart backup
file backup/templates/backup.yaml <<'END'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: dumps, annotations: {helm.sh/resource-policy: keep}}
spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 320Mi}}}
---
apiVersion: batch/{{ .Capabilities.APIVersions.Has "batch/v1/CronJob" | ternary "v1" "v1beta1" }}
kind: CronJob
metadata: {name: backup}
spec:
  schedule: '* * * * *'
  suspend: {{ .Values.suspend | default false }}
  concurrencyPolicy: Forbid
  jobTemplate: {{- include "dump" . | nindent 4 }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: first, annotations: {helm.sh/hook: post-install}}
{{ include "dump" . }}
END
file backup/templates/_dump.tpl <<'END'
{{- define "dump" -}}
spec:
  template:
    metadata: {labels: {app: backup}}
    spec:
      restartPolicy: Never
      volumes: [{name: dumps, persistentVolumeClaim: {claimName: dumps}}]
      containers:
      - name: dump
        image: '@SMALL@'
        command: [sh, -c, 'echo dump >>/dumps/all; busybox sync; echo "dump number `busybox wc -l </dumps/all`"']
        volumeMounts: [{name: dumps, mountPath: /dumps}]
{{- end }}
END
helm install backup ./backup --set suspend=true
helm upgrade backup ./backup --set suspend=false
says 'dump number 2' kubectl logs -l app=backup
helm uninstall backup --wait
says Bound kubectl get pvc dumps
statemesh volumes delete dumps --yes --purge
