# SPDX-License-Identifier: Apache-2.0
# As kustomize's hello world: an overlay with a prefix and a generated ConfigMap, whose new name rolls the pods.
echo '{resources: [hello.yaml], configMapGenerator: [{name: greeting, literals: [WORD=base]}]}' | file base/kustomization.yaml
file base/hello.yaml <<'END'
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello}
spec:
  selector: {matchLabels: {app: hello}}
  template:
    metadata: {labels: {app: hello}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: hello, image: '@SMALL@', command: [sleep, '3600'], envFrom: [{configMapRef: {name: greeting}}]}]
END
for word in staging production; do
  echo "{bases: [../base], namePrefix: my-, configMapGenerator: [{name: greeting, behavior: merge, literals: [WORD=$word]}]}" | file overlay/kustomization.yaml
  kubectl apply -k overlay
  kubectl rollout status deployment/my-hello
  says "WORD=$word" kubectl exec deployment/my-hello -- busybox env
done
kubectl diff -k overlay
kubectl delete -k overlay
