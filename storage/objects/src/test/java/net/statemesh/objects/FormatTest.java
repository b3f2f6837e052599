// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the server finds in its folder at the start. */
class FormatTest {
    private static final String DATA_FILE = "store/data/7d/1517ae4e5bdd5a7d";
    private static final String FILE_CONTENT = "x".repeat(70_000);

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFormat1() throws IOException, SQLException {
        Files.createDirectories(folder.resolve(DATA_FILE).getParent());
        Files.writeString(folder.resolve(DATA_FILE), FILE_CONTENT);
        try (InputStream dump = FormatTest.class.getResourceAsStream("format-1.sql")) {
            execute(new String(dump.readAllBytes(), UTF_8));
        }
    }

    private void execute(String statements) throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("store/objects.db"));
                Statement statement = database.createStatement()) {
            statement.executeUpdate(statements);
        }
    }

    private ObjectServer start() throws IOException {
        return ObjectServer.start(new ObjectServer.Options(
                folder.resolve("store"), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
    }

    private static Request request(ObjectServer server, String method, String rest) {
        return new Request(server.address(), Instant.now(), method, "/photos" + rest).as(TestServer.WRITER);
    }

    @Test
    void format1OpensWhole() throws IOException {
        try (ObjectServer server = start()) {
            Function<String, Response> get =
                    rest -> request(server, "GET", rest).send().succeeded();

            Response latest = request(server, "GET", "/a")
                    .headers("x-amz-checksum-mode", "ENABLED")
                    .send();
            assertThat(latest.text()).isEqualTo("123456789");
            assertThat(latest.headers())
                    .containsAllEntriesOf(Map.of(
                            "content-type",
                            "text/plain",
                            "x-amz-meta-k",
                            "v",
                            "x-amz-tagging-count",
                            "1",
                            "x-amz-checksum-crc32",
                            "y/Q5Jg==",
                            "x-amz-object-lock-mode",
                            "COMPLIANCE",
                            "x-amz-object-lock-retain-until-date",
                            "2200-01-01T00:00:00.000Z",
                            "x-amz-object-lock-legal-hold",
                            "ON"));
            assertThat(get.apply("/a?versionId=null").text()).isEqualTo("before versioning");
            assertThat(request(server, "GET", "/file").as(null).send().text()).isEqualTo(FILE_CONTENT);
            assertThat(get.apply("/parts?partNumber=1").text()).isEqualTo("part");
            assertThat(get.apply("?versions").all("Key")).containsExactly("a", "a", "deleted", "file", "parts");
            assertThat(get.apply("?list-type=2").all("Key")).containsExactly("a", "file", "parts");
            assertThat(get.apply("?lifecycle").one("DaysAfterInitiation")).isEqualTo("100000");
            assertThat(get.apply("?cors").one("AllowedOrigin")).isEqualTo("*");
            assertThat(get.apply("?tagging").one("Key")).isEqualTo("t");
            assertThat(server.status().buckets())
                    .extracting(Status.Bucket::bytes)
                    .containsExactly(0L, 70_034L);

            request(server, "POST", "/open?uploadId=" + get.apply("?uploads").one("UploadId"))
                    .body(
                            "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>f4c9385f1902f7334b00b9b4ecd164de</ETag></Part></CompleteMultipartUpload>")
                    .send()
                    .succeeded();
            assertThat(get.apply("/open").headers())
                    .containsEntry("x-amz-meta-k", "v")
                    .containsEntry("x-amz-object-lock-mode", "GOVERNANCE");
        }
    }

    @Test
    void format1TakesAclsAndOpensAgain() throws IOException {
        try (ObjectServer server = start()) {
            server.declare(TestServer.declaration(Integer.MAX_VALUE, List.of(), Declaration.Bucket.named("photos")));
            request(server, "DELETE", "?policy").as(TestServer.ADMIN).send().succeeded();
            assertThat(server.store().buckets().allowsAnonymous("photos")).isFalse();
            request(server, "PUT", "/a?acl")
                    .headers("x-amz-acl", "public-read")
                    .send()
                    .succeeded();
        }
        try (ObjectServer server = start()) {
            assertThat(server.store().buckets().allowsAnonymous("photos")).isTrue();
            assertThat(request(server, "GET", "/a").as(null).send().text()).isEqualTo("123456789");
        }
    }

    @Test
    void laterFormatIsRefusedAndLeftUnchanged() throws IOException, SQLException {
        execute("PRAGMA user_version = 3");
        byte[] before = Files.readAllBytes(folder.resolve("store/objects.db"));

        assertThatThrownBy(this::start).hasMessageContainingAll("format 3", "newer release");
        assertThat(folder.resolve("store/objects.db")).hasBinaryContent(before);
    }

    /** An empty database would name no file, and the sweep would erase them all. */
    @Test
    void dataFilesWithoutADatabaseAreRefused() throws IOException {
        Files.delete(folder.resolve("store/objects.db"));

        assertThatThrownBy(this::start).hasMessageContaining("Restore the volume");
        assertThat(folder.resolve(DATA_FILE)).exists();
    }

    @Test
    void sweepRemovesOnlyDataFilesThatNoRowNames() throws IOException {
        Path leftOver = Files.writeString(folder.resolve(DATA_FILE).resolveSibling("000000000000017d"), "partial");
        Path foreign = Files.writeString(folder.resolve(DATA_FILE).resolveSibling("notes.txt"), "text");

        try (ObjectServer server = start()) {
            server.store().sweep();
            server.store().reclaim();
        }

        assertThat(leftOver).doesNotExist();
        assertThat(List.of(foreign, folder.resolve(DATA_FILE))).allMatch(Files::exists);
    }

    @Test
    @Tag("slow")
    void folderHasOnlyOneServer() throws IOException {
        try (ObjectServer _ = start()) {
            assertThatThrownBy(this::start).hasMessageContaining("Another server");
        }
    }
}
