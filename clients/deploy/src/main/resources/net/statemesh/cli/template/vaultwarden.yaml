# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Vaultwarden
  description: A password manager for Bitwarden clients.
  notes: Open /admin at the address with the generated ADMIN_TOKEN, and invite your mail address. Only invited addresses can register.
  secrets: [ADMIN_TOKEN]

services:
  ${INSTANCE}:
    image: vaultwarden/server:1.37.5
    restart: always
    ports:
      - {target: 80, app_protocol: http}
    environment:
      DOMAIN: ${PUBLIC_URL}
      SIGNUPS_ALLOWED: "false"
      ADMIN_TOKEN: ${ADMIN_TOKEN}
    volumes:
      - files:/data
    mem_limit: 256m
    mem_reservation: 128m
    healthcheck:
      test: curl -fsS -o /dev/null http://127.0.0.1/alive
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 1g}
