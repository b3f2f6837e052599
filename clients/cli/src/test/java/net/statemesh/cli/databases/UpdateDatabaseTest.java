// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class UpdateDatabaseTest {
    private final DatabaseView former = database(backups("former", 7, 24));
    private final DatabaseView changed = database(backups("failed", 9, 6));

    @Test
    void revertKeepsABucketThatAnotherCommandHasSet() {
        ObjectNode current = backups("concurrent", 9, 6);

        assertThat(UpdateDatabase.revert(current, former, changed)).isFalse();
        assertThat(current).isEqualTo(backups("concurrent", 9, 6));
    }

    @Test
    void revertKeepsARetentionThatAnotherCommandHasSet() {
        ObjectNode current = backups("failed", 30, 6);

        assertThat(UpdateDatabase.revert(current, former, changed)).isTrue();
        assertThat(database(current).spec())
                .isEqualTo(database(backups("former", 30, 24)).spec());
    }

    private static ObjectNode backups(String bucket, int retentionDays, int intervalHours) {
        ObjectNode backups = Json.object().put("retentionDays", retentionDays).put("intervalHours", intervalHours);
        backups.putObject("bucket").put("url", "s3://" + bucket).put("secret", bucket);
        return backups;
    }

    private static DatabaseView database(ObjectNode backups) {
        ObjectNode document = Json.object();
        document.putObject("spec").set("backups", backups);
        return new DatabaseView(document);
    }
}
