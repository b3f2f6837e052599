# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Ghost
  description: Blogs and newsletters, with MySQL.
  notes: Sign in at /ghost as admin@example.com, with the generated ADMIN_PASSWORD. Sign-in codes by mail are off, because no mail server is set.
  secrets: [ADMIN_PASSWORD, DB_PASSWORD, DB_ROOT_PASSWORD]

services:
  ${INSTANCE}:
    image: ghost:6-alpine
    restart: always
    # The setup uses a temporary server on the loopback address. The public port opens only after it has succeeded.
    entrypoint: [/bin/sh, -ec]
    command:
      - |
        set_up() {
          node --input-type=module <<'JS'
        const setup = async (request) => {
          const response = await fetch("http://127.0.0.1:18080/ghost/api/admin/authentication/setup/", {
            headers: {"Content-Type": "application/json", "X-Forwarded-Proto": "https"},
            redirect: "error",
            ...request,
          });
          if (!response.ok) throw new Error("The setup API returned " + response.status);
          return response.json();
        };
        const hasOwner = async () => (await setup()).setup[0].status === true;
        if (!(await hasOwner())) {
          const owner = {name: "Admin", email: "admin@example.com", password: process.env.ADMIN_PASSWORD};
          await setup({method: "POST", body: JSON.stringify({setup: [{...owner, blogTitle: "Ghost"}]})});
          if (!(await hasOwner())) throw new Error("The owner was not created");
        }
        JS
        }
        server__host=127.0.0.1 server__port=18080 docker-entrypoint.sh node current/index.js &
        server=$$!
        trap 'kill $$server; wait; exit 1' TERM
        until nc -z 127.0.0.1 18080 && set_up; do
          kill -0 $$server
          sleep 2
        done
        kill $$server
        wait
        unset ADMIN_PASSWORD
        exec docker-entrypoint.sh node current/index.js
    ports:
      - {target: 2368, app_protocol: http}
    depends_on:
      ${INSTANCE}-db: {condition: service_healthy}
    environment:
      url: ${PUBLIC_URL}
      database__client: mysql
      database__connection__host: ${INSTANCE}-db
      database__connection__database: ghost
      database__connection__user: ghost
      database__connection__password: ${DB_PASSWORD}
      security__staffDeviceVerification: "false"
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    volumes:
      - files:/var/lib/ghost/content
    mem_limit: 1024m
    mem_reservation: 512m
    healthcheck:
      test: |
        wget -q -O /dev/null --header 'X-Forwarded-Proto: https' http://127.0.0.1:2368/ghost/api/admin/authentication/setup/
      interval: 10s
      timeout: 5s
      start_period: 2m
  ${INSTANCE}-db:
    image: mysql:8.4
    restart: always
    environment:
      MYSQL_DATABASE: ghost
      MYSQL_USER: ghost
      MYSQL_PASSWORD: ${DB_PASSWORD}
      MYSQL_ROOT_PASSWORD: ${DB_ROOT_PASSWORD}
    volumes:
      - data:/var/lib/mysql
    mem_limit: 1024m
    mem_reservation: 512m
    healthcheck:
      test: mysqladmin ping -h 127.0.0.1
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 2g}
  data:
    x-statemesh: {size: 2g}
