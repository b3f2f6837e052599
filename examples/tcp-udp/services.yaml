apiVersion: statemesh.net/v1alpha1
kind: Application
metadata:
  name: echo-tcp
spec:
  containers:
    - name: echo
      image: alpine/socat:latest
      command: [socat, "TCP4-LISTEN:7000,fork", PIPE]
      ports:
        - {port: 7000, protocol: TCP}
  entrypoints:
    - {port: 7000, protocol: TCP}
---
apiVersion: statemesh.net/v1alpha1
kind: Application
metadata:
  name: echo-udp
spec:
  containers:
    - name: echo
      image: alpine/socat:latest
      command: [socat, "UDP4-RECVFROM:7001,fork", PIPE]
      ports:
        - {port: 7001, protocol: UDP}
  entrypoints:
    - {port: 7001, protocol: UDP}
