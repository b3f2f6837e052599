// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Packaging runs a small zone to make the AOT caches. */
@Tag("acceptance")
class TrainingTest {
    private static final Path ROOT = Path.of(Shell.statemesh()).toAbsolutePath().getParent();
    private static final String TRAIN =
            ROOT.resolve("product/launcher/src/main/product/train").toString();

    /** In a network of its own, which stands for the machine's. */
    private static final String TRAIN_AND_LOOK = """
            set -e
            ip link set lo up
            "$0" "$1" agent >&2
            ip -4 -brief address
            ip -4 route
            """;

    /** An address that stayed kept the machine's first zone from its usual network and ports. */
    @Test
    @Timeout(600)
    void agentsCacheIsMadeWithoutATraceInTheMachinesNetwork(@TempDir Path product) throws IOException {
        Path caches = linkProduct(product);

        String network = new Shell()
                .run("unshare", "--net", "sh", "-c", TRAIN_AND_LOOK, TRAIN, product.toString())
                .succeeded();

        assertThat(caches.resolve("agent.aot")).isNotEmptyFile();
        assertThat(network).contains("127.0.0.1").doesNotContain("10.");
    }

    /** A failed rehearsal still leaves a cache, with which every first takeover of a volume would be slower. */
    @Test
    @Timeout(600)
    void storageCacheIsMadeAfterAVolumeWasUsed(@TempDir Path product) throws IOException {
        Path caches = linkProduct(product);

        new Shell().run(TRAIN, product.toString(), "storage").succeeded();

        assertThat(caches.resolve("storage.aot")).isNotEmptyFile();
        assertThat(caches.resolve("storage.log"))
                .content()
                .contains("was encrypted with a different key", "The rehearsal has used a volume.");
    }

    /** Makes the folder a packaged product without caches, and returns the folder for them. */
    private static Path linkProduct(Path product) throws IOException {
        for (String part : List.of("bin", "jvm", "native", "classpath", "complete", "version")) {
            Files.createSymbolicLink(
                    product.resolve(part),
                    ROOT.resolve("launcher/target/statemesh").resolve(part));
        }
        return Files.createDirectory(product.resolve("aot"));
    }
}
