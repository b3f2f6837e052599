// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class RestoredDeletionsTest {
    private static final Instant NOW = Instant.parse("2027-03-01T00:00:00Z");

    @Test
    void aDeletedStoreGetsAnotherWeek() {
        assertThat(renewed(
                        "{'spec': {'purge': true}, 'status': {'phase': 'Erasing', 'eraseAt': '2027-01-08T00:00:00Z'}}"))
                .isEqualTo(
                        parse(
                                "{'spec': {'purge': false}, 'status': {'phase': 'Deleted', 'eraseAt': '2027-03-08T00:00:00Z'}}"));
    }

    @Test
    void anOrphanedVolumeLosesItsTimeAndItsPurge() {
        assertThat(
                        renewed(
                                "{'metadata': {'annotations': {'statemesh.net/orphaned-at': 'a', 'statemesh.net/purge': 'b', 'c': 'd'}}}"))
                .isEqualTo(parse("{'metadata': {'annotations': {'c': 'd'}}}"));
    }

    private static JsonNode renewed(String object) {
        return RestoredDeletions.renewed((ObjectNode) parse(object), NOW);
    }

    private static JsonNode parse(String object) {
        return Json.treeOrMissing(object.replace('\'', '"'));
    }
}
