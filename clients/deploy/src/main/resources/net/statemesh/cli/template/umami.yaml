# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Umami
  description: Web analytics without cookies, with PostgreSQL.
  notes: Sign in as admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD, APP_SECRET, DB_PASSWORD]

services:
  ${INSTANCE}:
    image: ghcr.io/umami-software/umami:3.3
    restart: always
    ports:
      - {target: 3000, app_protocol: http}
    depends_on:
      ${INSTANCE}-db: {condition: service_healthy}
    environment:
      DATABASE_URL: postgresql://umami:${DB_PASSWORD}@${INSTANCE}-db:5432/umami
      APP_SECRET: ${APP_SECRET}
      HOSTNAME: 0.0.0.0
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    mem_limit: 1024m
    mem_reservation: 512m
    healthcheck:
      # Public requests arrive only after this check has passed, so it replaces the default password first.
      test: |
        set -e
        curl -fsS -o /dev/null http://127.0.0.1:3000/api/heartbeat
        if [ -e /tmp/admin-ready ]; then exit 0; fi
        node --input-type=module <<'JS'
        const post = (path, body, headers) => fetch("http://127.0.0.1:3000/api/" + path, {
          method: "POST",
          headers: {"Content-Type": "application/json", ...headers},
          body: JSON.stringify(body),
        });
        const tryDefault = () => post("auth/login", {username: "admin", password: "umami"});
        let response = await tryDefault();
        if (response.ok) {
          const session = {Authorization: "Bearer " + (await response.json()).token};
          await post("me/password", {currentPassword: "umami", newPassword: process.env.ADMIN_PASSWORD}, session);
          response = await tryDefault();
        }
        if (response.status !== 401) throw new Error("The default password was not refused: " + response.status);
        JS
        touch /tmp/admin-ready
      interval: 10s
      timeout: 30s
      start_period: 2m
  ${INSTANCE}-db:
    image: postgres:17-alpine
    restart: always
    environment:
      POSTGRES_USER: umami
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes:
      - data:/var/lib/postgresql/data
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U umami
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  data:
    x-statemesh: {size: 2g}
