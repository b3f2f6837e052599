apiVersion: statemesh.net/v1alpha1
kind: Application
metadata:
  name: website
spec:
  replicas: 2

  # Init containers run to completion, in order, before the other containers start.
  initContainers:
    - name: render
      image: busybox:1.37
      command: [sh, -c, 'sed "s/GREETING/$GREETING/" /etc/website/template.html > /www/index.html']
      env:
        - {name: GREETING, value: Hello from a manifest}
        # To read a variable from a Secret of the project:
        # - {name: API_TOKEN, secret: {name: website, key: token}}

  containers:
    - name: web
      image: busybox:1.37
      # Process 1 ignores SIGTERM unless it handles it, so the shell exits on the server's behalf.
      command: [sh, -c, 'trap exit TERM; busybox httpd -f -p 8080 -h /www & wait']
      user: "65534:65534"
      ports:
        - {name: http, port: 8080}
      resources:
        requests: {cpu: 50m, memory: 32Mi}
        limits: {cpu: 500m, memory: 64Mi}
      # The other probes begin after this one has passed.
      startupProbe: {tcp: {port: 8080}, periodSeconds: 1, failureThreshold: 30}
      # A replica that fails this probe receives no requests.
      readinessProbe: {http: {path: /, port: 8080}, periodSeconds: 2}
      # A container that fails this probe is restarted.
      livenessProbe: {http: {path: /, port: 8080}, periodSeconds: 10, failureThreshold: 3}

  # For a private registry, name a Secret of type kubernetes.io/dockerconfigjson:
  # imagePullSecrets: [registry]

  # An entrypoint without a host is served at the application's generated host name.
  entrypoints:
    - port: 8080
      rules: {compress: true}

  # Every container of a replica sees every mount.
  files:
    - path: /etc/website/template.html
      content: |
        <!doctype html><title>Website</title><h1>GREETING</h1>
  scratch:
    - {path: /www, size: 16Mi}

  placement:
    spread:
      - {across: Node}

  updateStrategy: Rolling
  drainSeconds: 5
  terminationGracePeriodSeconds: 10
  progressDeadlineSeconds: 180
  automaticRollback: true
