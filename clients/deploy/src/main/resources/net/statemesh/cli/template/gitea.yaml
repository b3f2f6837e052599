# SPDX-License-Identifier: Apache-2.0
x-template:
  title: Gitea
  description: Git hosting over HTTPS, with issues and pull requests.
  notes: Sign in as gitea_admin, with the generated ADMIN_PASSWORD.
  secrets: [ADMIN_PASSWORD, SECRET_KEY]

services:
  ${INSTANCE}:
    image: docker.gitea.com/gitea:1.27.3
    restart: always
    ports:
      - {target: 3000, app_protocol: http}
    environment:
      GITEA__server__ROOT_URL: ${PUBLIC_URL}/
      GITEA__server__DOMAIN: $$(INGRESS_DOMAIN)
      GITEA__server__DISABLE_SSH: "true"
      GITEA__database__DB_TYPE: sqlite3
      GITEA__service__DISABLE_REGISTRATION: "true"
      GITEA__security__INSTALL_LOCK: "true"
      GITEA__security__SECRET_KEY: ${SECRET_KEY}
      ADMIN_PASSWORD: ${ADMIN_PASSWORD}
    volumes:
      - files:/data
    mem_limit: 512m
    mem_reservation: 256m
    healthcheck:
      # The installer and registration are off. This check creates the administrator once the database exists.
      test: |
        set -e
        wget -q -O /dev/null http://127.0.0.1:3000/api/healthz
        if [ -e /tmp/admin-ready ]; then exit 0; fi
        admins=$$(su-exec git gitea admin user list --admin)
        if ! echo "$$admins" | grep -Eq '^[0-9]+ '; then
          su-exec git gitea admin user create --admin --username gitea_admin \
            --email admin@example.com --password "$$ADMIN_PASSWORD"
        fi
        touch /tmp/admin-ready
      interval: 10s
      timeout: 30s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 5g}
