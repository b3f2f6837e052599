// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.ToLongFunction;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The uploads have tokens of another machine, or from before a restart. */
class ImageQuotasTest {
    @TempDir
    Path root;

    @Test
    void firstCheckAppliesTheQuota() throws IOException {
        Path large = upload("shop", 2 << 20);
        Path small = upload("blog", 10);
        ImageQuotas quotas = quotas(_ -> 1 << 20);

        quotas.enforce();

        assertThat(large).doesNotExist();
        assertThat(small).hasSize(10);
        assertThat(quotas.admit("shop").orElseThrow()).contains("its uploads need at least 3Mi");
        assertThat(quotas.admit("new")).isEmpty();
    }

    @Test
    void uploadIsAbortedWhileItsQuotaIsUnknownButCanBeRepeated() throws IOException {
        Path data = upload("shop", 10);

        quotas(_ -> {
                    throw new StateMeshException(ClientErrors.UNREACHABLE, "The API is down.");
                })
                .enforce();

        assertThat(data).doesNotExist();
        assertThat(upload("shop", 10)).exists();
    }

    private ImageQuotas quotas(ToLongFunction<String> limits) {
        return new ImageQuotas(root, limits, () -> Long.MAX_VALUE, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    }

    private Path upload(String project, int bytes) throws IOException {
        Path folder = root.resolve("docker/registry/v2/repositories", project, "web/_uploads/1");
        return Files.write(Files.createDirectories(folder).resolve("data"), new byte[bytes]);
    }
}
