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
    # The setup uses a temporary server on the loopback address. The public port opens only after it has succeeded.
    entrypoint: [/bin/sh, -ec]
    command:
      - |
        set_up() {
          node --input-type=module <<'JS'
        const post = (path, body, headers) => fetch("http://127.0.0.1:18080/api/" + path, {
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
        }
        # The start script of the image listens on all addresses, so its steps run separately.
        PATH=/app/node_modules/.bin:$$PATH node scripts/check-db.js
        node scripts/update-tracker.js
        HOSTNAME=127.0.0.1 PORT=18080 node server.js &
        server=$$!
        trap 'kill $$server; wait; exit 1' TERM
        until curl -fs -o /dev/null http://127.0.0.1:18080/api/heartbeat && set_up; do
          kill -0 $$server
          sleep 2
        done
        kill $$server
        wait
        unset ADMIN_PASSWORD
        exec node server.js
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
      test: curl -fsS -o /dev/null http://127.0.0.1:3000/api/heartbeat
      interval: 10s
      timeout: 5s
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
