# SPDX-License-Identifier: Apache-2.0
# As the charts that dump databases: a CronJob with a claim, run by its schedule and by hand.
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
  jobTemplate:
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
END
helm install backup ./backup --set suspend=true
kubectl create job by-hand --from cronjob/backup
kubectl wait job/by-hand --for=condition=Complete --timeout "${patience}s"
helm upgrade backup ./backup --set suspend=false
says 'dump number 2' kubectl logs -l app=backup
helm uninstall backup --wait
says Bound kubectl get pvc dumps
statemesh volumes delete dumps --yes --purge
