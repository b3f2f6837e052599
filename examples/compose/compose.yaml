# Three services of nothing but busybox. A zone of `statemesh up` has such an image already:
#
#   export IMAGE=$(./statemesh apps info hello -o json | sed -n 's/.*"image" : "\(.*\)".*/\1/p' | head -1)
#   ./statemesh deploy -f examples/compose
#
# Images are private to their project. In another project, deploy examples/hello there first.
name: clock

x-busybox: &busybox
  image: ${IMAGE:?any image with busybox}
  stop_grace_period: 1s

services:
  page:
    <<: *busybox
    entrypoint: busybox httpd -f -p 8080 -h /pages
    ports: [{target: 8080, published: 8080, app_protocol: http}]
    volumes: ["./pages:/pages:ro"]
    depends_on:
      first-look: {condition: service_completed_successfully}

  first-look:
    <<: *busybox
    entrypoint: wget -qO- http://clock:9000/time
    depends_on:
      clock: {condition: service_healthy}

  clock:
    <<: *busybox
    entrypoint: sh -c 'busybox httpd -p 9000 -h /data; while true; do busybox date > /data/time; sleep 1; done'
    tmpfs: /data:size=16m
    healthcheck:
      test: wget -qO- http://127.0.0.1:9000/time
      interval: 2s
