// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.volumes.source.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepositoryTest {
    private static final String MONDAY = "20260105T000000Z-one";
    private static final String TUESDAY = "20260106T000000Z-one";

    private final MemoryBucket bucket = new MemoryBucket();

    /** Each extent is one letter, a million times; a blank is an empty one. */
    record Letters(String text, AtomicInteger reads) implements Source {
        Letters(String text) {
            this(text, new AtomicInteger());
        }

        @Override
        public long sizeBytes() {
            return (long) text.length() << 20;
        }

        @Override
        public BitSet extents() {
            return IntStream.range(0, text.length())
                    .filter(i -> text.charAt(i) != ' ')
                    .collect(BitSet::new, BitSet::set, BitSet::or);
        }

        @Override
        public byte[] read(int extent) {
            reads.incrementAndGet();
            return text.substring(extent, extent + 1).repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public void close() {}
    }

    /** How many extents were read for it. */
    private static int write(Repository repository, String name, String text) throws IOException {
        Letters source = new Letters(text);
        repository.write(name, source, text::charAt);
        return source.reads.get();
    }

    /** longhorn/longhorn#9784: blocks went missing, and no increment healed that. juicedata/juicefs#6479: an error while listing deleted live objects. */
    @Test
    void incrementSendsWhatChangedOrWasLostAndPruningSparesWhatOthersName() throws Exception {
        Repository repository = Repository.open(bucket, "words", true);
        assertThat(write(repository, MONDAY, "a")).isOne();
        bucket.delete("extents/" + bucket.list("extents/").first());
        assertThat(write(repository, MONDAY, "ab cc")).isEqualTo(4);
        assertThat(write(repository, TUESDAY, "ax cc")).isOne();
        write(repository, "20260101T000000Z-other", "z");
        assertThatThrownBy(() -> repository.find("")).hasMessageContainingAll("--at", TUESDAY);

        byte[] list = bucket.objects.put("backups/" + TUESDAY, new byte[40]);
        assertThatThrownBy(() -> repository.prune(List.of(MONDAY))).hasMessageContaining("lost or changed");
        assertThat(bucket.list("extents/")).hasSize(5);

        bucket.put("backups/" + TUESDAY, list);
        repository.prune(List.of(MONDAY));
        assertThat(bucket.list("extents/")).hasSize(4);
        repository.compare(TUESDAY, repository.source(TUESDAY, () -> {}));
        assertThatThrownBy(() -> repository.compare(TUESDAY, new Letters("ab cc")))
                .hasMessageContaining("in extent 1");
    }

    @Test
    void formatOneOpensWithItsPassphraseAlone() throws Exception {
        Properties objects = new Properties();
        try (InputStream in = RepositoryTest.class.getResourceAsStream("format-1.properties")) {
            objects.load(in);
        }
        objects.stringPropertyNames()
                .forEach(name -> bucket.put(name, Base64.getDecoder().decode(objects.getProperty(name))));

        assertThatThrownBy(() -> Repository.open(bucket, "cafe", false))
                .hasMessageContaining("STATEMESH_BACKUP_PASSPHRASE");
        Repository repository =
                Repository.open(bucket, "cafe\u0301", false); // it was made with the accent and the letter in one
        assertThat(repository.source(repository.find(""), () -> {}).read(1)).isEqualTo(new Letters(" a").read(1));
    }

    @Test
    void folderThatLostItsLabelIsNotBegunAnew() {
        bucket.put("backups/" + MONDAY, new byte[1]);

        assertThatThrownBy(() -> Repository.open(bucket, "words", true)).hasMessageContaining("an empty one");
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, true, true",
        "10.0.0.1, false, true",
        "127.0.0.1, false, true",
        "fd00::1, false, true",
        "169.254.0.1, false, false"
    })
    void customersNameNoBucketInTheZonesOwnSurroundings(String address, boolean always, boolean whereAllowed) {
        assertThat(S3Bucket.isAllowed(InetAddress.ofLiteral(address), false)).isEqualTo(always);
        assertThat(S3Bucket.isAllowed(InetAddress.ofLiteral(address), true)).isEqualTo(whereAllowed);
    }
}
