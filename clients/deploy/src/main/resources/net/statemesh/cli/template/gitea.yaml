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
          # The command accepts a password only as an argument, so it generates one, which the API then replaces.
          (umask 077 && touch /data/admin-pending)
          su-exec git gitea admin user create --admin --username gitea_admin --email admin@example.com \
            --random-password --random-password-length 32 --must-change-password=false >/data/admin-pending
        fi
        replace_password() {
          curl -fsS -o /dev/null -X PATCH -K - http://127.0.0.1:3000/api/v1/admin/users/gitea_admin <<CURL
        user = "gitea_admin:$$1"
        header = "Content-Type: application/json"
        data = "{\"source_id\": 0, \"login_name\": \"gitea_admin\", \"password\": \"$$ADMIN_PASSWORD\"}"
        CURL
        }
        if [ -e /data/admin-pending ]; then
          temporary=$$(sed -n -e 's/["\\]/\\&/g' -e "s/^generated random password is '\(.*\)'/\1/p" /data/admin-pending)
          # An interrupted check may have replaced the password already.
          replace_password "$$temporary" || replace_password "$$ADMIN_PASSWORD"
          rm /data/admin-pending
        fi
        touch /tmp/admin-ready
      interval: 10s
      timeout: 30s
      start_period: 2m

volumes:
  files:
    x-statemesh: {size: 5g}
