// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Virtual machines on the embedded engine. These tests stop nodes. */
@Tag("acceptance")
class VirtualMachineTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
    }

    @BeforeAll
    void enable() {
        assertThat(zone().statemesh("vms", "create", "early", "--image=tiny").err())
                .contains("SM-VM-006");
        zone().admin().ok("vms", "enable");
    }

    @Nested
    @ZoneLocks.Alone
    class Tiny extends TinyVmLife {
        Tiny() {
            super(zone());
        }

        @Override
        List<Runnable> componentRestarts(String node) {
            return Stream.of("storage-" + node, "agent-" + node, "master")
                    .<Runnable>map(component -> () -> zone.kill(component))
                    .toList();
        }
    }

    @Nested
    @ZoneLocks.Alone
    class Debian extends DebianVmLife {
        Debian() {
            super(zone());
        }
    }
}
