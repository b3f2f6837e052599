// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeletedProjectsTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @Test
    void nameIsRetiredForEverybodyButItsOwner() {
        DeletedProjects deleted = new DeletedProjects(Map.of("damaged", "x"))
                .with("shop", "0x" + "AB".repeat(20), false, NOW)
                .with("internal", null, false, NOW);

        assertThat(deleted.isRetired("shop", "0x" + "ab".repeat(20))).isFalse();
        assertThat(deleted.isRetired("shop", null)).isTrue();
        assertThat(deleted.isRetired("internal", null)).isFalse();
        assertThat(deleted.isRetired("internal", "eve")).isTrue();
        assertThat(deleted.isRetired("damaged", "eve")).isTrue();
        assertThat(deleted.isRetired("unused", "eve")).isFalse();
    }

    @Test
    void selfServiceProjectsCannotPushOtherNamesOut() {
        Map<String, String> full = new HashMap<>(Map.of("shop", "0 assigned alice"));
        IntStream.range(1, DeletedProjects.MAX_ENTRIES).forEach(i -> full.put("p" + i, i + " self-service eve"));

        DeletedProjects deleted = new DeletedProjects(full).with("last", "eve", true, NOW);

        assertThat(deleted.data())
                .hasSize(DeletedProjects.MAX_ENTRIES)
                .containsKeys("shop", "last")
                .doesNotContainKey("p1");
        assertThat(deleted.recentSelfServiceOwners(NOW)).containsExactly("eve");
    }
}
