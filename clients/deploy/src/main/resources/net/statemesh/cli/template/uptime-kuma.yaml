# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Uptime Kuma
  description: Uptime monitoring and status pages.
  notes: Sign in as admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD]

services:
  ${INSTANCE}:
    image: louislam/uptime-kuma:2
    restart: always
    # The setup uses a temporary server on the loopback address. The public port opens only after it has succeeded.
    entrypoint: [/usr/bin/dumb-init, --, /bin/sh, -ec]
    command:
      - |
        set_up() {
          node --input-type=module <<'JS'
        import {io} from "socket.io-client";
        setTimeout(() => { throw new Error("The setup API did not respond"); }, 20000);
        const socket = io("http://127.0.0.1:18080", {transports: ["websocket"]});
        // The server ignores requests until it has sent this event.
        await new Promise((resolve) => socket.once("info", resolve));
        if ((await socket.emitWithAck("needSetup")) !== false) {
          const result = await socket.emitWithAck("setup", "admin", process.env.ADMIN_PASSWORD);
          if (!result.ok) throw new Error("The administrator was not created: " + result.msg);
        }
        process.exit(0);
        JS
        }
        UPTIME_KUMA_HOST=127.0.0.1 UPTIME_KUMA_PORT=18080 node server/server.js &
        server=$$!
        trap 'kill $$server; wait; exit 1' TERM
        until curl -fs -o /dev/null http://127.0.0.1:18080/ && set_up; do
          kill -0 $$server
          sleep 2
        done
        kill $$server
        wait
        unset ADMIN_PASSWORD
        exec node server/server.js
    ports:
      - {target: 3001, app_protocol: http}
    environment:
      UPTIME_KUMA_PORT: "3001"
      UPTIME_KUMA_DB_TYPE: sqlite
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    volumes:
      - files:/app/data
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      test: curl -fsS -o /dev/null http://127.0.0.1:3001/
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 2g}
