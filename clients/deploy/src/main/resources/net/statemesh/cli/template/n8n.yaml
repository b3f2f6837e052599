# SPDX-License-Identifier: Apache-2.0
x-template:
  title: n8n
  description: Workflow automation.
  notes: Sign in as admin@example.com, with the generated ADMIN_PASSWORD. You can change both after the first restart.
  secrets: [ADMIN_PASSWORD, ENCRYPTION_KEY]

services:
  ${INSTANCE}:
    image: n8nio/n8n:2.47.7
    restart: always
    # n8n takes only a bcrypt hash. It locks an owner that variables manage, so they apply only until one exists.
    entrypoint: [tini, --, /bin/sh, -ec]
    command:
      - |
        if [ ! -e /home/node/.n8n/admin-ready ]; then
          hash=$$(cd /usr/local/lib/node_modules/n8n && node -p 'require("bcryptjs").hashSync(process.env.ADMIN_PASSWORD, 10)')
          export N8N_INSTANCE_OWNER_MANAGED_BY_ENV=true N8N_INSTANCE_OWNER_PASSWORD_HASH="$$hash"
        fi
        unset ADMIN_PASSWORD
        exec /docker-entrypoint.sh
    ports:
      - {target: 5678, app_protocol: http}
    environment:
      N8N_PORT: "5678"
      N8N_EDITOR_BASE_URL: ${PUBLIC_URL}
      WEBHOOK_URL: ${PUBLIC_URL}/
      N8N_PROXY_HOPS: "1"
      N8N_ENCRYPTION_KEY: ${ENCRYPTION_KEY}
      N8N_INSTANCE_OWNER_EMAIL: admin@example.com
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    volumes:
      - files:/home/node/.n8n
    mem_limit: 1024m
    mem_reservation: 512m
    healthcheck:
      # Public requests arrive only after this check has passed, so it fails while n8n offers its setup page.
      test: |
        set -e
        wget -q -O - http://127.0.0.1:5678/rest/settings | grep -q '"showSetupOnFirstLoad":false'
        [ -e /home/node/.n8n/admin-ready ] || touch /home/node/.n8n/admin-ready
      interval: 10s
      timeout: 5s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 2g}
