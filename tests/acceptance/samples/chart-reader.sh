# SPDX-License-Identifier: Apache-2.0
# As kube-state-metrics: a pod reads the API with its account's token, as far as its role goes.
become_administrator # the chart has a ClusterRole
chart reader
file reader/templates/reader.yaml <<'END'
apiVersion: v1
kind: ServiceAccount
metadata: {name: reader}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: {{ .Release.Namespace }}}
rules: [{apiGroups: [''], resources: [nodes, pods], verbs: [list, watch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ .Release.Namespace }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Namespace }}}
subjects: [{kind: ServiceAccount, name: reader, namespace: {{ .Release.Namespace }}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reader}
spec:
  selector: {matchLabels: {app: reader}}
  template:
    metadata: {labels: {app: reader}}
    spec:
      serviceAccountName: reader
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534}
      containers: [{name: reader, image: '@SERVERS@', command: [sh, -c, sleep 3600]}]
END
# shellcheck disable=SC2016 # for the pod's shell
from_pod() {
  kubectl exec deployment/reader -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount
    curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" "https://kubernetes.default.svc$0"' "$1"
}
helm install reader ./reader --wait
says NodeList from_pod /api/v1/nodes
says 'secrets is forbidden' from_pod /api/v1/secrets
helm uninstall reader --wait
