// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import static net.statemesh.volumes.backup.S3TestServer.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Properties;
import net.statemesh.api.volume.VolumeSpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RepositoryTest {
    private static final String UNMARKED = "20261225T000000Z-one";

    @AutoClose
    private final S3TestServer store = new S3TestServer();

    private Repository open(String passphrase, boolean isWriter) throws IOException {
        return Repository.open(store.bucket(ACCESS), passphrase, isWriter);
    }

    private void load(String resource) throws IOException {
        Properties objects = new Properties();
        try (InputStream in = RepositoryTest.class.getResourceAsStream(resource)) {
            objects.load(in);
        }
        objects.stringPropertyNames()
                .forEach(name -> store.objects.put(name, Base64.getDecoder().decode(objects.getProperty(name))));
    }

    private static String backUp(Repository repository, String text, String time) throws IOException {
        Backups.Order order = new Backups.Order(
                "default", "one", new VolumeSpec.Backup("url", 2, ""), () -> "", () -> repository, _ -> false);
        return new BackupRun(repository.folder(), order, _ -> {})
                .run(new Letters(text), text::charAt, Instant.parse(time))
                .name();
    }

    @Test
    @Tag("slow")
    void folderWithoutMarksIsRestoredWithItsPassphraseAloneAndIsNotChanged() throws Exception {
        load("format-1.properties");

        assertThatThrownBy(() -> open("cafe", false)).hasMessageContaining("STATEMESH_BACKUP_PASSPHRASE");
        Repository repository = open("cafe\u0301", false); // It was written with the precomposed letter.
        Repository.Choice choice = repository.choose("", "", "again");

        assertThat(choice.warning()).contains("no verification mark");
        assertThat(Letters.of(repository.source(choice.name(), () -> {}))).startsWith(" a");
        assertThat(store.requests).extracting(S3TestServer.Request::method).containsOnly("GET", "LIST");
    }

    @Test
    void backupWithoutMarkStaysUntilEnoughVerifiedOnesReplaceIt() throws Exception {
        load("format-1.properties");
        Repository repository = open("caf\u00e9", true);

        String first = backUp(repository, " b", "2026-12-26T00:00:00Z");
        assertThat(repository.find("")).isEqualTo(first);
        assertThat(Letters.of(repository.source(repository.find("20261225"), () -> {})))
                .startsWith(" a");
        assertThat(repository.names()).containsExactly(UNMARKED, first);

        String second = backUp(repository, " c", "2026-12-27T00:00:00Z");
        assertThat(repository.names()).containsExactly(first, second);
        assertThat(store.names("extents/")).hasSize(2);
    }

    @Test
    void folderWithMarksTellsANewZoneWhatToRestore() throws Exception {
        load("format-1-marked.properties");

        Repository repository = open("words", false);

        assertThat(repository.choose("", "db-data", "again"))
                .isEqualTo(new Repository.Choice("20261226T000000Z-one", "fast", 14, ""));
        assertThat(Letters.of(repository.source(repository.find(""), () -> {}))).isEqualTo(" a");
    }

    /** longhorn/longhorn#1212: one corrupt metadata object broke the list of backups. */
    @Test
    @Tag("slow")
    void losingTheLabelOrAnIndexLosesNothing() throws Exception {
        String name = backUp(open("words", true), "ab", "2026-12-26T00:00:00Z");
        byte[] label = store.objects.put("statemesh.json", "{\"format\":1".getBytes(StandardCharsets.UTF_8));
        store.objects.remove("backups/" + name);

        Repository repository = open("words", false);
        assertThat(Letters.of(repository.source(repository.find(""), () -> {}))).isEqualTo("ab");
        open("words", true).close();
        assertThat(store.objects.get("statemesh.json")).isEqualTo(label);

        store.objects.put("duplicates/" + name, new byte[40]);
        assertThatThrownBy(() -> repository.source(name, () -> {})).hasMessageContainingAll("corrupt", "--at");
    }

    @Test
    void folderThatLostItsLabelIsNotInitializedAgain() {
        store.objects.put("backups/" + UNMARKED, new byte[1]);

        assertThatThrownBy(() -> open("words", true)).hasMessageContaining("an empty one");
        assertThat(store.objects).hasSize(1);
    }

    @Test
    void laterFormatIsRefusedAndLeftAlone() {
        store.objects.put("statemesh.json", "{\"format\":2}".getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> open("words", true)).hasMessageContaining("install a newer version");
        assertThat(store.objects).hasSize(1);
    }
}
