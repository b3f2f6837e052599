# SPDX-License-Identifier: Apache-2.0
# As Bitnami's PostgreSQL: a StatefulSet with a claim, a confined container, and a password that `lookup` keeps over upgrades.
chart db
file db/templates/db.yaml <<'END'
apiVersion: v1
kind: Secret
metadata: {name: db}
data: {password: {{ dig "data" "password" (randAlphaNum 12 | b64enc) (lookup "v1" "Secret" .Release.Namespace "db") }}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 512Mi}}}
  template:
    metadata: {labels: {app: db}, annotations: {release: '{{ .Release.Revision }}'}}
    spec:
      securityContext: {fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch, supplementalGroups: [], sysctls: []}
      volumes: [{name: scratch, emptyDir: {}}, {name: shm, emptyDir: {medium: Memory}}, {name: secret, secret: {secretName: db}}]
      containers:
      - name: db
        image: '@SERVERS@'
        command:
        - sh
        - -c
        - |
          [ -e /data/db ] || { initdb -D /data/db -U shop -A scram-sha-256 --pwfile /secret/password --no-sync; echo 'host all all all scram-sha-256' >>/data/db/pg_hba.conf; }
          exec postgres -D /data/db -h '*' -k /tmp
        env:
        - {name: PATH, value: '/usr/lib/postgresql/15/bin:/usr/bin:/bin'}
        - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
        readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1]}, periodSeconds: 1, timeoutSeconds: 5}
        securityContext:
          {runAsUser: 1000, runAsNonRoot: true, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false,
           capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}, seLinuxOptions: {}}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scratch, mountPath: /tmp, subPath: tmp-dir}
        - {name: shm, mountPath: /dev/shm}
        - {name: secret, mountPath: /secret}
END
ask() { kubectl exec db-0 -- psql -h db-0.db -U shop postgres -Atc "$1"; }
helm install db ./db --wait
says 'CREATE TABLE' ask 'create table kept (word text)'
ask "insert into kept values ('lasting')"
helm upgrade db ./db --wait
says '2 true' kubectl get pod db-0 -o 'jsonpath={.metadata.annotations.release} {.status.containerStatuses[0].ready}'
says lasting ask 'select word from kept'
helm uninstall db --wait
says Bound kubectl get pvc data-db-0
statemesh volumes delete data-db-0 --yes --purge
