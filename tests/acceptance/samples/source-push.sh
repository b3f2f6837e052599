# SPDX-License-Identifier: Apache-2.0
# As Dokku's and Docker's getting started: a Dockerfile of two stages, deployed by each push.
install -D /bin/busybox site/busybox
file site/Dockerfile <<'END'
FROM scratch AS build
COPY busybox word /
RUN ["/busybox", "sh", "-c", "/busybox tr a-z A-Z </word >/index.html"]
FROM scratch
COPY busybox /
COPY --from=build /index.html /page/
EXPOSE 3000
STOPSIGNAL SIGKILL
CMD ["/busybox", "httpd", "-f", "-p", "3000", "-h", "/page"]
END
cd site
for word in first second; do
  echo "$word" >word
  commit "$word"
  [ "$word" != first ] || statemesh apps remote -- --port 3000
  git push statemesh main
  says "${word^^}" get "$(url_of site)"
done
