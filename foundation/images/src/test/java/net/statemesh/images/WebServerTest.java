// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import static net.statemesh.images.ServedSite.header;
import static net.statemesh.images.ServedSite.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What browsers get of a deployed folder. */
class WebServerTest {
    @TempDir
    Path site;

    @TempDir
    Path first;

    @TempDir
    Path second;

    @Test
    @Tag("slow")
    void aChangedFileIsSentAnewHoweverLongItIs() throws IOException {
        write("index.html", "open till 18:00");
        write("manual.txt", "a".repeat(5000));
        String page;
        String manual;
        String compressed;
        try (ServedSite before = serve(first)) {
            page = header(before.get("/"), "ETag");
            manual = header(before.get("/manual.txt"), "ETag");
            compressed = header(before.get("/manual.txt", "Accept-Encoding", "gzip"), "ETag");
            assertThat(before.get("/", "If-None-Match", page).statusCode()).isEqualTo(304);
            assertThat(before.get("/manual.txt", "If-None-Match", compressed, "Accept-Encoding", "gzip")
                            .statusCode())
                    .isEqualTo(304);
            assertThat(before.get("/manual.txt", "Range", "bytes=4000-", "If-Range", manual)
                            .body())
                    .hasSize(1000);
        }
        write("index.html", "open till 20:00");
        write("manual.txt", "b".repeat(5000));
        try (ServedSite after = serve(second)) {
            assertThat(text(after.get("/", "If-None-Match", page))).isEqualTo("open till 20:00");
            assertThat(text(after.get("/", "If-Modified-Since", "Fri, 01 Jan 2038 00:00:00 GMT")))
                    .isEqualTo("open till 20:00");
            assertThat(after.get("/manual.txt", "If-None-Match", compressed, "Accept-Encoding", "gzip")
                            .statusCode())
                    .isEqualTo(200);
            HttpResponse<byte[]> rest = after.get("/manual.txt", "Range", "bytes=4000-", "If-Range", manual);
            assertThat(rest.statusCode()).isEqualTo(200);
            assertThat(rest.body()).hasSize(5000);
            assertThat(header(rest, "Cache-Control")).isEqualTo("no-cache");
            assertThat(header(rest, "Last-Modified")).isEmpty();
        }
    }

    @Test
    void aPartHasTheTypeOfTheWhole() throws IOException {
        write("index.html", "x");
        write("film.mp4", "0123456789");
        try (ServedSite served = serve(first)) {
            HttpResponse<byte[]> part = served.get("/film.mp4", "Range", "bytes=4-");
            assertThat(part.statusCode()).isEqualTo(206);
            assertThat(header(part, "Content-Type")).isEqualTo("video/mp4");
            assertThat(header(part, "Content-Range")).isEqualTo("bytes 4-9/10");
            assertThat(text(part)).isEqualTo("456789");
            assertThat(served.get("/film.mp4", "Range", "bytes=10-").statusCode())
                    .isEqualTo(416);
        }
    }

    @Test
    void foldersAndPagesAreFoundUnderTheNamesThatPeopleType() throws IOException {
        write("index.html", "start");
        write("about.html", "about");
        write("100% wool/index.html", "sheep");
        write("menu/this & more?.txt", "bread");
        write("empty/picture.png", "p");
        write("what? c#/index.html", "language");
        try (ServedSite served = serve(first)) {
            assertThat(text(served.get("/100%25%20wool/"))).isEqualTo("sheep");
            HttpResponse<byte[]> redirect = served.get("/100%25%20wool?a=b%20c", "X-Forwarded-Proto", "https");
            assertThat(redirect.statusCode()).isEqualTo(301);
            assertThat(header(redirect, "Location"))
                    .isEqualTo("https://127.0.0.1:" + served.port() + "/100%25%20wool/?a=b%20c");
            assertThat(header(served.get("//empty"), "Location"))
                    .isEqualTo("http://127.0.0.1:" + served.port() + "/empty/");
            assertThat(header(served.get("/what%3F%20c%23?q=%3F"), "Location"))
                    .isEqualTo("http://127.0.0.1:" + served.port() + "/what%3F%20c%23/?q=%3F");
            assertThat(text(served.get("/about"))).isEqualTo("about");
            assertThat(text(served.get("/menu/this%20&%20more%3F.txt"))).isEqualTo("bread");
            // a URI names the bytes of a file, which a string cannot do in every locale
            String breakfast = "menu/Fr%C3%BChst%C3%BCck.txt";
            Files.writeString(Path.of(URI.create(first.resolve("srv/www").toUri() + breakfast)), "soup");
            assertThat(text(served.get("/" + breakfast))).isEqualTo("soup");
            assertThat(served.get("/empty/").statusCode()).isEqualTo(404);
            assertThat(served.get("/..%2f..%2fetc/httpd/media-types").statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void filesOfServersArePagesLikeOthers() throws IOException {
        Map<String, String> files = Map.of(
                "index.html", "hello",
                "docs/page.html", "page",
                "docs/httpd.conf", "D:*",
                "cgi-bin/tool.txt", "tool",
                "cgi-bin/run.sh", "#!/bin/sh\necho run",
                "index.php", "<?php echo 1;",
                "server.shtml", "<!--#exec cmd=\"id\" -->");
        for (Map.Entry<String, String> file : files.entrySet()) {
            write(file.getKey(), file.getValue());
        }
        try (ServedSite served = serve(first)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                assertThat(text(served.get("/" + file.getKey()))).isEqualTo(file.getValue());
            }
        }
    }

    @Test
    void typesAndCompressionFollowTheName() throws IOException {
        write("index.html", "<h1>hi</h1>");
        write("app.min.js", "x".repeat(3000));
        write("data.JSON", "{}");
        write("site.tar.gz", "g");
        write("module.wasm", "w");
        write("LICENSE", "free");
        try (ServedSite served = serve(first)) {
            assertThat(List.of("/", "/app.min.js", "/data.JSON", "/site.tar.gz", "/module.wasm", "/LICENSE"))
                    .extracting(path -> header(served.get(path), "Content-Type"))
                    .containsExactly(
                            "text/html; charset=utf-8",
                            "text/javascript; charset=utf-8",
                            "application/json",
                            "application/gzip",
                            "application/wasm",
                            "");
            HttpResponse<byte[]> script = served.get("/app.min.js", "Accept-Encoding", "gzip");
            assertThat(header(script, "Content-Encoding")).isEqualTo("gzip");
            assertThat(header(script, "Vary")).isEqualTo("Accept-Encoding");
            assertThat(script.body().length).isLessThan(200);
            assertThat(header(served.get("/site.tar.gz", "Accept-Encoding", "gzip"), "Content-Encoding"))
                    .isEmpty();
        }
    }

    @Test
    void whatIsMissingGivesTheOwnPage() throws IOException {
        write("index.html", "start");
        write("404.html", "gone");
        try (ServedSite served = serve(first)) {
            HttpResponse<byte[]> missing = served.get("/nope/deeper.html");
            assertThat(missing.statusCode()).isEqualTo(404);
            assertThat(text(missing)).isEqualTo("gone");
        }
    }

    @Test
    void aSinglePageApplicationAnswersForEveryPath() throws IOException {
        write("index.html", "application");
        write("assets/app.js", "script");
        try (ServedSite served = new ServedSite(site, first, new SiteOptions(true, _ -> false))) {
            for (String path : List.of("/", "/users/42", "/users/42/", "/assets/", "/a%20b%3Fc")) {
                HttpResponse<byte[]> answer = served.get(path);
                assertThat(answer.statusCode()).as(path).isEqualTo(200);
                assertThat(text(answer)).as(path).isEqualTo("application");
            }
            assertThat(text(served.get("/assets/app.js"))).isEqualTo("script");
        }
    }

    @Test
    void readsOnlyAndLogsWhatWasAsked() throws IOException {
        write("index.html", "start");
        try (ServedSite served = serve(first)) {
            HttpResponse<byte[]> refused = served.request("PUT", "/");
            assertThat(refused.statusCode()).isEqualTo(405);
            assertThat(header(refused, "Allow")).contains("GET", "HEAD").doesNotContain("PUT", "TRACE");
            served.get("/", "X-Forwarded-For", "192.0.2.7");
            // a request is logged after it was answered
            await().untilAsserted(() -> assertThat(served.log()).contains("192.0.2.7 \"GET / HTTP/1.1\" 200 5"));
        }
    }

    private ServedSite serve(Path work) throws IOException {
        return new ServedSite(site, work, SiteOptions.DEFAULTS);
    }

    private void write(String path, String content) throws IOException {
        Path file = site.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
