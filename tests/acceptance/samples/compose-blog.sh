# SPDX-License-Identifier: Apache-2.0
# As WordPress's and Ghost's: a database on a named volume, which keeps its rows when the file changes.
echo 'TIER=lasting-db' | file db.env
file docker-compose.yml <<'END'
version: '3.8'
services:
  db:
    image: '@SERVERS@'
    restart: always
    env_file: db.env
    environment: ['RELEASE=${RELEASE:-1}']
    expose: [5432]
    volumes: ['db_data:/data']
volumes:
  db_data: {x-statemesh: {size: 512m}}
END
ask() { statemesh apps exec db -- /usr/lib/postgresql/15/bin/psql -h db -U shop postgres -Atc "$1"; }
statemesh deploy -f .
says 'CREATE TABLE' ask 'create table posts (title text)'
ask "insert into posts values ('welcome')"
RELEASE=2 statemesh deploy -f .
says RELEASE=2 statemesh apps exec db -- busybox env
says welcome ask 'select title from posts'
statemesh apps delete db --volumes --yes
