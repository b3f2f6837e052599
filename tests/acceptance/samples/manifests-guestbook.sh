# SPDX-License-Identifier: Apache-2.0
# As Kubernetes' guestbook, in a folder for `statemesh deploy -f`: the page finds Redis by the variables of its Service.
file guestbook/redis.yaml <<'END'
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Service
  metadata: {name: redis-leader}
  spec: {selector: {tier: backend}, ports: [{port: 6379}]}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: redis-leader}
  spec:
    selector: {matchLabels: {tier: backend}}
    template:
      metadata: {labels: {tier: backend}}
      spec: {containers: [{name: redis, image: '@SERVERS@', env: [{name: TIER, value: queue}]}]}
END
file guestbook/frontend.json <<'END'
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "frontend"},
 "spec": {"replicas": 2, "selector": {"matchLabels": {"tier": "frontend"}},
  "template": {"metadata": {"labels": {"tier": "frontend"}},
   "spec": {"terminationGracePeriodSeconds": 1, "containers": [{"name": "page", "image": "@SERVERS@",
    "command": ["sh", "-c", "until redis-cli -h $REDIS_LEADER_SERVICE_HOST incr guests; do sleep 1; done; sleep 3600"]}]}}}}
END
statemesh deploy -f guestbook
says 2 kubectl exec deployment/redis-leader -- redis-cli get guests
kubectl scale deployment frontend --replicas 3
says 3 kubectl exec deployment/redis-leader -- redis-cli get guests
