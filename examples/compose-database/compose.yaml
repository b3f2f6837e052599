name: visits

x-client: &client
  PGHOST: visits_db
  PGUSER: visits
  PGPASSWORD: ${DB_PASSWORD:?choose a database password}

services:
  visits_db:
    image: postgres:17
    restart: always
    environment:
      POSTGRES_USER: visits
      POSTGRES_PASSWORD: ${DB_PASSWORD}
      PGDATA: /var/lib/postgresql/data/pgdata
    volumes:
      - data:/var/lib/postgresql/data
    stop_signal: SIGINT
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1]
      interval: 2s
      start_period: 2m

  visits_migrate:
    image: postgres:17
    command: [psql, --set, ON_ERROR_STOP=1, --file, /schema.sql]
    user: postgres
    environment: *client
    volumes:
      - ./schema.sql:/schema.sql:ro
    depends_on:
      visits_db: {condition: service_healthy}

  visits_web:
    build: web
    user: postgres
    environment: *client
    ports: [{target: 8080, published: 8080, app_protocol: http}]
    # The base image declares this path as a volume. The web service keeps nothing there.
    tmpfs: /var/lib/postgresql/data:size=1m
    stop_grace_period: 1s
    depends_on:
      visits_migrate: {condition: service_completed_successfully}

volumes:
  data:
    x-statemesh: {size: 1g}
