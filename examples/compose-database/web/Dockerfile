# A web service in two small parts: BusyBox serves HTTP, and psql queries the database.
FROM docker.io/library/busybox:1.37-musl AS busybox

FROM docker.io/library/postgres:17
COPY --from=busybox /bin/busybox /usr/local/bin/busybox
COPY index.cgi /www/cgi-bin/index.cgi
ENTRYPOINT ["busybox", "httpd", "-f", "-p", "8080", "-h", "/www"]
