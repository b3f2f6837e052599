// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shortest path through claim, provisioning, mount and unmount. {@link VolumeLife} covers the rest, on a zone of its own. */
abstract class PersistentData extends ZoneSubject<Zone> {
    PersistentData(Zone zone) {
        super(zone);
    }

    @Test
    @Tag(Tiers.SMOKE)
    void dataOnAVolumeOutlivesItsApplication() {
        deploy();
        ok("apps", "exec", "ledger", "--", "sh", "-c", "echo kept >/data/entry");
        delete("ledger");

        deploy();
        assertThat(ok("apps", "exec", "ledger", "--", "cat", "/data/entry").strip())
                .isEqualTo("kept");
        delete("ledger");
        ok("volumes", "delete", "ledger-data", "--purge", "--yes");
    }

    private void deploy() {
        ok("apps", "deploy", "ledger", "--image", image(), "--volume", "data:/data:400Mi");
    }
}
