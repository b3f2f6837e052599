# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Grafana
  description: Dashboards for metrics and logs.
  notes: Sign in as admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD, SECRET_KEY]

services:
  ${INSTANCE}:
    image: grafana/grafana:13.2
    restart: always
    ports:
      - {target: 3000, app_protocol: http}
    environment:
      GF_SERVER_ROOT_URL: ${PUBLIC_URL}
      GF_SECURITY_ADMIN_PASSWORD: ${ADMIN_PASSWORD}
      GF_SECURITY_SECRET_KEY: ${SECRET_KEY}
    volumes:
      - files:/var/lib/grafana
    mem_limit: 1024m
    mem_reservation: 512m
    healthcheck:
      test: wget -q -O /dev/null http://127.0.0.1:3000/api/health
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 2g}
