# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Nextcloud
  description: File sharing, calendars and contacts, with PostgreSQL.
  notes: Sign in as admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD, DB_PASSWORD]

services:
  ${INSTANCE}:
    image: nextcloud:34-apache
    restart: always
    # After an interrupted installation, the image would serve the installer, which must not become public.
    entrypoint: [/bin/sh, -ec]
    command:
      - |
        NEXTCLOUD_UPDATE=1 /entrypoint.sh true
        if ! grep -Eq "'installed' *=> *true" /var/www/html/config/config.php; then
          echo 'The installation is incomplete, so the web server does not start.' >&2
          exit 1
        fi
        exec /entrypoint.sh apache2-foreground
    ports:
      - {target: 80, app_protocol: http}
    depends_on:
      ${INSTANCE}-db: {condition: service_healthy}
    environment:
      POSTGRES_HOST: ${INSTANCE}-db
      POSTGRES_DB: nextcloud
      POSTGRES_USER: nextcloud
      POSTGRES_PASSWORD: ${DB_PASSWORD}
      NEXTCLOUD_ADMIN_USER: admin
      NEXTCLOUD_ADMIN_PASSWORD: ${ADMIN_PASSWORD}
      NEXTCLOUD_TRUSTED_DOMAINS: $$(INGRESS_DOMAIN)
      OVERWRITEPROTOCOL: https
      OVERWRITECLIURL: ${PUBLIC_URL}
    volumes:
      - files:/var/www/html
    mem_limit: 1024m
    mem_reservation: 512m
    healthcheck:
      test: |
        curl -fsS http://127.0.0.1/status.php | grep -q '"installed":true'
      interval: 10s
      timeout: 5s
      start_period: 10m
  ${INSTANCE}-db:
    image: postgres:17-alpine
    restart: always
    environment:
      POSTGRES_USER: nextcloud
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes:
      - data:/var/lib/postgresql/data
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U nextcloud
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 10g}
  data:
    x-statemesh: {size: 2g}
