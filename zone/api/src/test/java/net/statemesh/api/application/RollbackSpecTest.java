// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import net.statemesh.api.route.RulesJson;
import org.junit.jupiter.api.Test;

class RollbackSpecTest {
    private static final String PASSWORD = "{basicAuth: ['ann:new']}";
    private static final Quantity SIZE = new Quantity("1Gi");

    @Test
    void theCodeReturnsAndTheSchedulesAndTheScaleStay() {
        Schedule nightly = new Schedule("nightly", "0 3 * * *", "UTC", new Task(List.of("report"), 60));
        Schedule retired = new Schedule("retired", "0 4 * * *", "UTC", new Task(List.of("purge"), 60));

        assertThat(RollbackSpec.of(
                        shop(2, 80).schedules(List.of(nightly)).replicas(3).build(),
                        shop(1, 80).schedules(List.of(retired)).build()))
                .isEqualTo(shop(1, 80).schedules(List.of(nightly)).replicas(3).build());
    }

    @Test
    void theCurrentGuardsStayBesideTheEarlierRules() {
        String earlier = "{basicAuth: ['bob:old'], allowFrom: ['192.0.2.0/24'], compress: true%s}";

        assertThat(rolledBack(
                        List.of(route("/", 90, PASSWORD)),
                        List.of(route("/", 80, earlier.formatted(", public: true")))))
                .containsExactly(route("/", 80, earlier.formatted("").replace("bob:old", "ann:new")));
    }

    @Test
    void aGuardedPathThatWasAddedLaterMovesToTheEarlierPort() {
        assertThat(rolledBack(
                        List.of(Entrypoint.toPort(90), route("/admin", 90, PASSWORD), route("/new", 90, "{}")),
                        List.of(Entrypoint.toPort(80))))
                .containsExactly(Entrypoint.toPort(80), route("/admin", 80, PASSWORD));
    }

    @Test
    void aPathThatReturnsGetsTheGuardThatCoversItNow() {
        assertThat(rolledBack(List.of(route("/", 90, PASSWORD)), List.of(route("/files", 80, "{}"))))
                .containsExactly(route("/files", 80, PASSWORD), route("/", 80, PASSWORD));
    }

    @Test
    void storageStaysMountedAndWhatTheEarlierCodeUsedReturns() {
        Mounts.Volume restored = new Mounts.Volume("restored", "/data", null, null, false);
        Mounts.Volume uploads = new Mounts.Volume("uploads", "/uploads", SIZE, null, false);
        Mounts.Volume index = new Mounts.Volume("index", "/index", SIZE, null, false);
        List<Mounts.Shared> media = List.of(new Mounts.Shared("media", "/media", false));

        assertThat(RollbackSpec.of(
                        shop(2, 80)
                                .volumes(List.of(uploads, restored))
                                .shared(media)
                                .build(),
                        shop(1, 80)
                                .volumes(List.of(index, new Mounts.Volume("data", "/data", SIZE, null, false)))
                                .scratch(List.of(new Mounts.Scratch("/uploads", SIZE)))
                                .build()))
                .isEqualTo(shop(1, 80)
                        .volumes(List.of(index, restored, uploads))
                        .shared(media)
                        .build());
    }

    private static List<Entrypoint> rolledBack(List<Entrypoint> current, List<Entrypoint> earlier) {
        return RollbackSpec.of(
                        shop(2, 90).entrypoints(current).build(),
                        shop(1, 80).entrypoints(earlier).build())
                .entrypoints();
    }

    private static Entrypoint route(String path, int port, String rules) {
        return new Entrypoint(null, path, Entrypoint.PathType.PREFIX, port).withRules(RulesJson.read(rules));
    }

    private static ApplicationSpecBuilder shop(int version, int port) {
        return ApplicationSpec.of(ContainerSpec.of("shop", "shop:" + version).withPorts(List.of(PortSpec.tcp(port))));
    }
}
