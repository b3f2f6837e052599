#!/bin/sh
if count=$(psql --quiet --tuples-only --no-align -c 'insert into visits default values' -c 'select count(*) from visits'); then
  printf 'Content-Type: text/plain\r\n\r\nvisits: %s\n' "$count"
else
  printf 'Status: 503 Service Unavailable\r\n\r\n'
fi
