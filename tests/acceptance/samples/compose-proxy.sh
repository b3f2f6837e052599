# SPDX-License-Identifier: Apache-2.0
# As awesome-compose's nginx before a backend: a stage of a Dockerfile is built, and nginx gets its configuration by a bind mount.
install -D /bin/busybox backend/busybox
file backend/Dockerfile <<'END'
FROM scratch AS serving
ARG WORD=none
COPY busybox /
RUN ["/busybox", "sh", "-c", "/busybox mkdir /page && echo $WORD >/page/index.html"]
CMD ["/busybox", "httpd", "-f", "-p", "8000", "-h", "/page"]
FROM serving AS development
CMD ["/busybox", "false"]
END
file proxy/nginx.conf <<'END'
daemon off; pid /tmp/pid; events {}
http {
  access_log off;
  client_body_temp_path /tmp; proxy_temp_path /tmp; fastcgi_temp_path /tmp; uwsgi_temp_path /tmp; scgi_temp_path /tmp;
  server { listen 8080; location / { proxy_pass http://backend:8000; } }
}
END
file compose.yaml <<'END'
services:
  backend:
    build: {context: backend, target: serving, args: {WORD: proxied}}
    stop_grace_period: 1s
    expose: [8000]
    x-statemesh: {fixed_address: true}
  proxy:
    image: '@SERVERS@'
    entrypoint: [/usr/sbin/nginx, -e, stderr, -c, /etc/proxy.conf]
    volumes: [{type: bind, source: ./proxy/nginx.conf, target: /etc/proxy.conf, read_only: true}]
    ports: [{target: 8080, published: 80, app_protocol: http}]
    depends_on: [backend]
END
says proxied get "$(statemesh deploy -f compose.yaml)"
