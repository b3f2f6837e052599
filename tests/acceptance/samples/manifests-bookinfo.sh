# SPDX-License-Identifier: Apache-2.0
# As Istio's bookinfo without the mesh: two versions behind one Service, and a page whose init container and second container share a folder.
become_administrator # the manifests have a bare pod
for version in v1 v2; do
  file "reviews-$version.yaml" <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: reviews-$version}
spec:
  selector: {matchLabels: {app: reviews, version: $version}}
  template:
    metadata: {labels: {app: reviews, version: $version}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: about, downwardAPI: {items: [{path: index.html, fieldRef: {fieldPath: "metadata.labels['version']"}}]}}]
      containers:
      - {name: reviews, image: '@SMALL@', command: [busybox, httpd, -f, -p, '9080', -h, /about], volumeMounts: [{name: about, mountPath: /about}]}
END
done
file page.yaml <<'END'
apiVersion: v1
kind: Service
metadata: {name: reviews}
spec: {selector: {app: reviews}, ports: [{port: 9080, protocol: TCP}]} # server-side apply of Kubernetes 1.20 wants it said
---
apiVersion: v1
kind: Service
metadata: {name: ratings}
spec: {type: ExternalName, externalName: reviews.sample-manifests-bookinfo.svc.cluster.local}
---
apiVersion: v1
kind: Pod
metadata: {name: page}
spec:
  terminationGracePeriodSeconds: 1
  volumes: [{name: page, emptyDir: {sizeLimit: 1Mi}}]
  initContainers:
  - name: first
    image: '@SMALL@'
    command: [sh, -c, 'until busybox wget -qO /page/index.html http://reviews:9080; do sleep 1; done']
    volumeMounts: [{name: page, mountPath: /page}]
  containers:
  - {name: page, image: '@SMALL@', command: [busybox, httpd, -f, -p, '9080', -h, /page], volumeMounts: [{name: page, mountPath: /page}]}
  - {name: beside, image: '@SMALL@', command: [sleep, '3600']}
END
kubectl apply --server-side -f .
from_page() { kubectl exec page -c beside -- busybox wget -qO- "http://$1:9080"; }
says v from_page 127.0.0.1
says v1 from_page reviews
says v2 from_page ratings
