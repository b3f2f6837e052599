# SPDX-License-Identifier: Apache-2.0
# As Bitnami's Redis with replication: scripts in a ConfigMap, and replicas that find their primary by its pod's name.
chart redis
echo 'replicas: 2' | file redis/values.yaml
file redis/templates/redis.yaml <<'END'
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data:
  start: |
    #!/bin/sh
    [ "$POD" = redis-0 ] || set -- --replicaof redis-0.redis.{{ .Release.Namespace }}.svc.cluster.local 6379
    exec redis-server --protected-mode no --dir /data --repl-diskless-sync-delay 0 "$@"
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec: {clusterIP: None, selector: {app: redis}, ports: [{name: redis, port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  serviceName: redis
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis}}}]
      volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 0755}}, {name: data, emptyDir: {}}]
      containers:
      - name: redis
        image: '@SERVERS@'
        command: [/scripts/start]
        env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
        startupProbe: {tcpSocket: {port: 6379}, periodSeconds: 1, failureThreshold: 60}
        volumeMounts: [{name: scripts, mountPath: /scripts}, {name: data, mountPath: /data}]
END
helm install redis ./redis --wait
kubectl exec redis-0 -- redis-cli set word copied
helm upgrade redis ./redis --set replicas=3 --wait
says copied kubectl exec redis-2 -- redis-cli get word
[ "$(kubectl get pods -o 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}' | sort -u | wc -l)" = 3 ]
