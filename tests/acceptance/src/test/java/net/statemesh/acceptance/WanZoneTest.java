// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A zone of one control machine and three nodes that joined it over a {@link Wan}. It runs for over 20 minutes. */
@Tag("machines")
class WanZoneTest extends ZoneSubjects<EmbeddedZone> {
    private static final Duration WITHOUT_FAILURES = Duration.ofMinutes(15);

    @AutoClose
    private Wan wan;

    private Instant started;

    @Override
    EmbeddedZone start() {
        EmbeddedZone zone = new EmbeddedZone();
        // Without executables, `up` stops after it has created the empty machines.
        assertThatThrownBy(() -> zone.up("--engine=kubernetes", "--binaries=" + zone.home()))
                .hasMessageContaining("does not contain etcd");
        wan = new Wan(zone);
        wan.connectAll();
        zone.beforeNodeStart(wan::connect);
        zone.up(EmbeddedZone.onKubernetes("--no-elections"));
        zone.addOwner();
        started = Instant.now();
        return zone;
    }

    /** These provide the load for the 15 minutes of {@link Detection}. */
    @Nested
    @Order(1)
    class Healthy {
        @Nested
        class Policies extends WanPolicies {
            Policies() {
                super(zone());
            }
        }

        @Nested
        class Tour extends WanTour {
            Tour() {
                super(zone());
            }
        }

        @Nested
        @Tag("soak")
        class Composing extends ComposeFiles {
            Composing() {
                super(zone());
            }
        }

        @Nested
        class Tools extends OwnerTools {
            Tools() {
                super(zone());
            }
        }

        @Nested
        @Tag("soak")
        class Routing extends Traffic {
            Routing() {
                super(zone());
            }
        }
    }

    @Nested
    @Order(2)
    @Tag("soak")
    class Detection {
        @Test
        void noNodeIsDeclaredDeadIn15Minutes() {
            Awaitility.await()
                    .atMost(WITHOUT_FAILURES.multipliedBy(2))
                    .pollInterval(Duration.ofSeconds(10))
                    .until(() -> {
                        boolean elapsed = Instant.now().isAfter(started.plus(WITHOUT_FAILURES));
                        assertThat(zone().admin()
                                        .kubectl("get", "events", "-A", "--field-selector=reason=NodeDead")
                                        .succeeded())
                                .isEmpty();
                        return elapsed;
                    });
            assertThat(zone().admin()
                            .kubectl("get", "nodes", "-o", "jsonpath={..conditions[?(@.type=='Alive')].status}")
                            .succeeded())
                    .isEqualTo("True True True");
        }
    }

    @Nested
    @Order(3)
    @Tag("soak")
    class LosingANode extends NodeLoss {
        LosingANode() {
            super(zone());
        }
    }

    @Nested
    @Order(4)
    class Partitioning extends NodePartition {
        Partitioning() {
            super(zone());
        }
    }
}
