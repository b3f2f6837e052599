apiVersion: statemesh.net/v1alpha1
kind: Application
metadata:
  name: journal
spec:
  # Nothing runs between the scheduled times. The container is the template for the runs.
  replicas: 0
  containers:
    - name: journal
      image: busybox:1.37
  volumes:
    - {name: data, path: /data, size: 512Mi}
  schedules:
    - name: entry
      cron: "* * * * *"
      timeZone: Europe/Berlin
      run:
        command: [sh, -c, 'date "+entry at %FT%TZ" | tee -a /data/journal.txt']
        timeoutSeconds: 300
