# SPDX-License-Identifier: Apache-2.0
# As cert-manager's: a definition in crds/, an object of it in the same release, and a controller that writes that object's status.
become_administrator # the chart has a CRD
chart operator
file operator/crds/issuers.yaml <<'END'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: issuers.samples.example}
spec:
  group: samples.example
  scope: Namespaced
  names: {plural: issuers, kind: Issuer}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns: [{name: Days, type: integer, jsonPath: .spec.days}]
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, properties: {days: {type: integer, default: 90}}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
END
file operator/templates/operator.yaml <<'END'
apiVersion: samples.example/v1
kind: Issuer
metadata: {name: own}
spec: {}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: controller}
rules: [{apiGroups: [samples.example], resources: [issuers/status], verbs: [patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: controller}
subjects: [{kind: ServiceAccount, name: default, namespace: {{ .Release.Namespace }}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: controller}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: controller
        image: '@SERVERS@'
        workingDir: /var/run/secrets/kubernetes.io/serviceaccount
        command:
        - sh
        - -c
        - >
          curl -fsS --cacert ca.crt -H "Authorization: Bearer `cat token`" -X PATCH -H 'Content-Type: application/merge-patch+json'
          -d '{"status": {"conditions": [{"type": "Ready", "status": "True"}]}}'
          "https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/apis/samples.example/v1/namespaces/`cat namespace`/issuers/own/status"
END
helm install operator ./operator --wait --wait-for-jobs
kubectl wait issuers.samples.example/own --for=condition=Ready
says 90 kubectl get issuers.samples.example
helm uninstall operator --wait
kubectl delete crd issuers.samples.example
