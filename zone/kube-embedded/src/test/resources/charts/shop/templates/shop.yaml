apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  strategy: {type: {{ ternary "Recreate" "RollingUpdate" .Values.recreate }}}
  template:
    metadata: {labels: {app: web}, annotations: {}}
    spec:
      containers:
        - {name: web, image: {{ .Values.image | quote }}, args: [], env: [{name: EMPTY, value: ""}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - {name: db, image: {{ .Values.image | quote }}, volumeMounts: [{name: data, mountPath: /data}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1024Mi}}}
---
apiVersion: shop.example.org/v1
kind: Boat
metadata: {name: ferry}
spec: {image: {{ .Values.image | quote }}}
{{- if and .Values.nightly (.Capabilities.APIVersions.Has "batch/v1/CronJob") }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly}
spec:
  schedule: "0 3 * * *"
  timeZone: Europe/Berlin
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: sum, image: "shop:1"}]}}}}
{{- end }}
