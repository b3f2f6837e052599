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
      # Public requests arrive only after this check has passed, so it creates the administrator first.
      test: |
        set -e
        curl -fsS -o /dev/null http://127.0.0.1:3001/
        if [ -e /tmp/admin-ready ]; then exit 0; fi
        node --input-type=module <<'JS'
        import {io} from "socket.io-client";
        setTimeout(() => { throw new Error("The setup API did not respond"); }, 20000);
        const socket = io("http://127.0.0.1:3001", {transports: ["websocket"]});
        // The server ignores requests until it has sent this event.
        await new Promise((resolve) => socket.once("info", resolve));
        if ((await socket.emitWithAck("needSetup")) !== false) {
          const result = await socket.emitWithAck("setup", "admin", process.env.ADMIN_PASSWORD);
          if (!result.ok) throw new Error("The administrator was not created: " + result.msg);
        }
        process.exit(0);
        JS
        touch /tmp/admin-ready
      interval: 10s
      timeout: 30s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 2g}
