# SPDX-License-Identifier: Apache-2.0
# As Fluent Bit's chart without its folders of the node: a DaemonSet that tolerates everything and knows where it is.
become_administrator # the sample lists nodes
chart agent
file agent/templates/agent.yaml <<'END'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  updateStrategy: {rollingUpdate: {maxUnavailable: 50%}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      terminationGracePeriodSeconds: 1
      tolerations: [{operator: Exists}]
      nodeSelector: {kubernetes.io/os: linux}
      containers:
      - name: agent
        image: '@SMALL@'
        command: [sh, -c, 'echo "release {{ .Release.Revision }} on $(NODE)"; sleep 3600']
        env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
END
helm install agent ./agent --wait
helm upgrade agent ./agent --wait
kubectl rollout status daemonset/agent
for node in $(kubectl get nodes -o 'jsonpath={.items[*].metadata.name}'); do
  says "release 2 on $node" kubectl logs -l app=agent
done
