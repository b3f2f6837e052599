# SPDX-License-Identifier: Apache-2.0
# As Docker's voting application: a page, Redis, a worker and PostgreSQL in two networks, which wait for each other's health.
file compose.yaml <<'END'
x-tier: &tier {image: '@SERVERS@', stop_grace_period: 1s}
services:
  front:
    <<: *tier
    environment: [TIER=front]
    ports: [{target: 8080, published: 5000, app_protocol: http}]
    depends_on: {queue: {condition: service_healthy}}
    networks: [front-tier, back-tier]
  worker:
    <<: *tier
    environment: {TIER: worker}
    depends_on: {queue: {condition: service_healthy}, db: {condition: service_healthy}}
    networks: [back-tier]
  queue:
    <<: *tier
    environment: {TIER: queue}
    healthcheck: {test: redis-cli ping, interval: 1s}
    networks: [back-tier]
  db:
    <<: *tier
    environment: {TIER: db}
    healthcheck: {test: [CMD, /usr/lib/postgresql/15/bin/pg_isready, -h, 127.0.0.1], interval: 1s}
    networks: [back-tier]
networks: {front-tier: , back-tier: }
END
url=$(statemesh deploy -f compose.yaml)
get -X POST "$url/cgi-bin/orders?cats"
says 1 get "$url/cgi-bin/orders"
