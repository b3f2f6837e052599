# SPDX-License-Identifier: Apache-2.0
# As Plausible's and Immich's: services extend a common one, a migration runs once, an override and a profile add to the file.
echo "services: {base: {image: '@SERVERS@', stop_grace_period: 1s}}" | file common.yaml
printf 'SCHEMA=7\r\n' | file .env
file compose.yaml <<'END'
name: analytics
services:
  cache:
    extends: {file: common.yaml, service: base}
    environment: {TIER: queue}
    healthcheck: {test: [CMD-SHELL, redis-cli ping], interval: 1s}
  migration:
    extends: {file: common.yaml, service: base}
    entrypoint: redis-cli -h cache set schema ${SCHEMA:?set SCHEMA}
    depends_on: {cache: {condition: service_healthy}}
  server:
    extends: {file: common.yaml, service: base}
    entrypoint: [sh, -c, 'echo "schema `redis-cli -h cache get schema`" >/tmp/index.html; exec busybox httpd -f -p 8000 -h /tmp']
    depends_on: {migration: {condition: service_completed_successfully}}
  console:
    extends: {file: common.yaml, service: base}
    entrypoint: [busybox, sleep, '3600']
    profiles: [tools]
END
echo "services: {server: {ports: [{target: 8000, published: 80, app_protocol: http}]}}" | file compose.override.yaml
says 'schema 7' get "$(statemesh deploy -f .)"
[[ $(statemesh apps list -o name) != *console* ]]
statemesh deploy -f . --profile tools
says PONG statemesh apps exec console -- redis-cli -h cache ping
