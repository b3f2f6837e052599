# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Miniflux
  description: A feed reader, with PostgreSQL.
  notes: Sign in as admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD, DB_PASSWORD]

services:
  ${INSTANCE}:
    image: miniflux/miniflux:2.3.5
    restart: always
    ports:
      - {target: 8080, app_protocol: http}
    depends_on:
      ${INSTANCE}-db: {condition: service_healthy}
    environment:
      BASE_URL: ${PUBLIC_URL}
      DATABASE_URL: postgres://miniflux:${DB_PASSWORD}@${INSTANCE}-db/miniflux?sslmode=disable
      RUN_MIGRATIONS: "1"
      CREATE_ADMIN: "1"
      ADMIN_USERNAME: admin
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    mem_limit: 256m
    mem_reservation: 128m
    healthcheck:
      test: [CMD, /usr/bin/miniflux, -healthcheck, auto]
      interval: 10s
      timeout: 5s
      start_period: 2m
  ${INSTANCE}-db:
    image: postgres:17-alpine
    restart: always
    environment:
      POSTGRES_USER: miniflux
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes:
      - data:/var/lib/postgresql/data
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U miniflux
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  data:
    x-statemesh: {size: 2g}
