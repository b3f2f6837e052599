// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.ApiException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Objects whose contents live on disk. */
class LargeObjectsTest {
    private static final int LARGE = 100_000;
    private static final ObjectKey KEY = new ObjectKey("configmaps", "a", "big");

    @TempDir
    private Path folder;

    @Test
    void everyVersionCanBeReadWhileItIsRemembered() throws Exception {
        try (ObjectStore store = ObjectStore.open(folder)) {
            List<Change> told = new ArrayList<>();
            store.subscribe("", "", 0, told::add);
            StoredObject first = done(store, Write.create(KEY, tree("1")));
            StoredObject second = done(store, Write.update(first, tree("2")));
            done(store, Write.remove(second));

            assertThat(told).hasSize(3);
            for (Change each : told) {
                each.object().forgetTree();
            }
            assertThat(text(told.get(0).object())).startsWith("1");
            assertThat(text(told.get(1).object())).startsWith("2");
            assertThat(text(told.get(2).object())).startsWith("2");
            assertThat(store.get(KEY)).isNull();
        }
    }

    @Test
    @Tag("slow")
    void versionThatIsForgottenIsRefusedAsTooOld() throws Exception {
        try (ObjectStore store = ObjectStore.open(folder)) {
            StoredObject first = done(store, Write.create(KEY, tree("first")));
            StoredObject now = first;
            long bytes = 0;
            int large = 2 << 20;
            while (bytes <= History.MAX_BYTES + 3L * large) {
                now = done(store, Write.update(now, Json.object().put("text", "x".repeat(large))));
                bytes += large;
            }
            first.forgetTree();
            assertThatThrownBy(first::tree)
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(410));
        }
    }

    @Test
    void metadataAreKnownWithoutTheRest() throws Exception {
        ObjectNode tree = tree("1");
        Meta.of(tree).put("uid", "u").putObject("annotations").put("long", "x");
        try (ObjectStore store = ObjectStore.open(folder)) {
            done(store, Write.create(KEY, tree));
        }
        try (ObjectStore store = ObjectStore.open(folder)) {
            StoredObject found = store.get(KEY);
            assertThat(found.head().toString())
                    .isEqualTo("{\"kind\":\"ConfigMap\",\"metadata\":{\"uid\":\"u\",\"resourceVersion\":\"1\"}}");
            assertThat(text(found)).hasSize(LARGE);
        }
    }

    @Test
    @Tag("slow")
    void fileThatIsMostlyEmptyGivesItsRoomBack() throws Exception {
        Path file = folder.resolve("objects.sqlite");
        try (ObjectStore store = ObjectStore.open(folder)) {
            for (int i = 0; i < 36; i++) {
                ObjectNode tree = Json.object().put("text", "x".repeat(2 << 20));
                done(store, Write.remove(done(store, Write.create(new ObjectKey("configmaps", "a", "m" + i), tree))));
            }
            done(store, Write.create(KEY, tree("stays")));
        }
        assertThat(Files.size(file)).isGreaterThan(64 << 20);
        try (ObjectStore store = ObjectStore.open(folder)) {
            assertThat(text(store.get(KEY))).startsWith("stays");
        }
        assertThat(Files.size(file)).isLessThan(1 << 20);
    }

    /** The tables as commit a863dde makes them. */
    @Test
    void folderOfTheFirstFormatOpensWhole() throws Exception {
        try (Connection old = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("objects.sqlite"));
                Statement statement = old.createStatement()) {
            statement.execute("PRAGMA journal_mode = WAL");
            statement.execute("CREATE TABLE objects(resource TEXT, namespace TEXT, name TEXT, revision INTEGER,"
                    + " json BLOB, PRIMARY KEY(resource, namespace, name)) WITHOUT ROWID");
            statement.execute("CREATE TABLE counter(revision INTEGER)");
            statement.execute("INSERT INTO counter VALUES (7)");
            try (PreparedStatement insert =
                    old.prepareStatement("INSERT INTO objects VALUES ('configmaps', 'a', ?, ?, ?)")) {
                insert(insert, "big", 5, "y".repeat(LARGE));
                insert(insert, "small", 6, "z");
            }
        }
        try (ObjectStore store = ObjectStore.open(folder)) {
            assertThat(store.revision()).isEqualTo(7);
            assertThat(text(store.get(KEY))).isEqualTo("y".repeat(LARGE));
            assertThat(text(store.get(new ObjectKey("configmaps", "a", "small"))))
                    .isEqualTo("z");
            assertThat(done(store, Write.update(store.get(KEY), tree("new"))).revision())
                    .isEqualTo(8);
        }
    }

    @Test
    void folderOfALaterFormatIsLeftAlone() throws SQLException {
        try (Connection later = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("objects.sqlite"));
                Statement statement = later.createStatement()) {
            statement.execute("PRAGMA user_version = 1");
        }
        assertThatThrownBy(() -> ObjectStore.open(folder))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("written by a later version of StateMesh");
    }

    private static void insert(PreparedStatement insert, String name, long revision, String text) throws SQLException {
        insert.setString(1, name);
        insert.setLong(2, revision);
        insert.setBytes(3, ("{\"text\":\"" + text + "\"}").getBytes(StandardCharsets.UTF_8));
        insert.executeUpdate();
    }

    private static String text(StoredObject object) {
        return object.tree().path("text").asText();
    }

    private static ObjectNode tree(String start) {
        return Json.object().put("kind", "ConfigMap").put("text", start + "x".repeat(LARGE - start.length()));
    }

    private static StoredObject done(ObjectStore store, Write write) throws InterruptedException, ExecutionException {
        WriteResult result = store.submit(write).get();
        assertThat(result).isInstanceOf(WriteResult.Done.class);
        return ((WriteResult.Done) result).object();
    }
}
