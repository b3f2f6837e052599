# SPDX-License-Identifier: Apache-2.0
# As podinfo's chart: Deployment, Ingress, autoscaler, budget and a test; pods follow their configuration by a checksum.
chart web
echo 'message: first' | file web/values.yaml
file web/templates/page.yaml <<'END'
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data: {index.html: {{ .Values.message | quote }}}
END
file web/templates/web.yaml <<'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  template:
    metadata:
      labels: {app: web}
      annotations: {checksum: {{ include (print .Template.BasePath "/page.yaml") . | sha256sum }}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: page, configMap: {name: web}}]
      containers:
      - name: web
        image: '@SMALL@'
        command: [busybox, httpd, -f, -p, '9898', -h, /page]
        ports: [{name: http, containerPort: 9898}]
        readinessProbe: {httpGet: {port: http}, periodSeconds: 1}
        resources: {requests: {cpu: 50m, memory: 16Mi}}
        volumeMounts: [{name: page, mountPath: /page}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: http}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: statemesh
  rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}}]
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 3}
---
apiVersion: policy/{{ .Capabilities.APIVersions.Has "policy/v1" | ternary "v1" "v1beta1" }}
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: v1
kind: Pod
metadata: {name: test, annotations: {helm.sh/hook: test}}
spec: {restartPolicy: Never, containers: [{name: test, image: '@SMALL@', command: [busybox, wget, -qO-, 'http://web']}]}
END
helm install web ./web --wait
says first through_ingress web /
says 2 kubectl get deployment web -o 'jsonpath={.status.readyReplicas}'
says 1 kubectl get poddisruptionbudget web -o 'jsonpath={.status.disruptionsAllowed}'
(become_administrator; helm test web --logs) | grep -F first
helm upgrade web ./web --set message=second --wait
says second through_ingress web /
helm rollback web --wait
says first through_ingress web /
helm uninstall web --wait
