// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;
import net.statemesh.node.trace.Findings;
import net.statemesh.node.trace.TraceQuery;
import net.statemesh.node.trace.TraceResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComplaintTest {
    private static final Instant NOW = Instant.parse("2030-03-01T10:00:00Z");
    private static final TraceQuery QUERY = new TraceQuery("192.0.2.1", 4000, "203.0.113.9", 0, NOW.toEpochMilli(), 5);

    @Test
    void theTimeIsReadWithItsOffset() {
        assertThat(Complaint.query("192.0.2.1:4000", "2030-03-01 12:00:00+02:00", "203.0.113.9", 5, NOW))
                .isEqualTo(QUERY);
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 2030-03-01T09:00:00Z, 5, ADDRESS:PORT",
        "192.0.2.1:65536, 2030-03-01T09:00:00Z, 5, ADDRESS:PORT",
        "192.0.2.256:1, 2030-03-01T09:00:00Z, 5, ADDRESS:PORT",
        "192.0.2.1:1, 2030-03-01T09:00:00, 5, TIME",
        "192.0.2.1:1, 2030-03-01T11:00:00Z, 5, TIME",
        "192.0.2.1:1, 2030-03-01T09:00:00Z, -1, --window"
    })
    void anInvalidArgumentIsNamed(String source, String time, int window, String field) {
        assertThatThrownBy(() -> Complaint.query(source, time, null, window, NOW))
                .hasMessageContaining(field + " cannot be");
    }

    @Test
    void onlyTheOperatorAtTheAddressSeesTheQuery() {
        MeshStatus mesh = new MeshStatus(
                "control",
                "10.32.0.1",
                true,
                "",
                "",
                false,
                1,
                List.of(),
                List.of(),
                List.of(
                        peer("edge", "10.32.2.1", "192.0.2.2", 1),
                        peer("home", "10.32.4.1", "192.0.2.1", 1),
                        peer("other", "10.32.4.2", "192.0.2.11", 1),
                        peer("unproven", "10.32.4.3", "192.0.2.1", 0)));
        Ipv4Range control = Ipv4Range.of("10.32.0.0/22");

        assertThat(Complaint.machinesAt("192.0.2.1", mesh, control)).containsOnlyKeys("home");
        assertThat(Complaint.machinesAt("192.0.2.99", mesh, control)).containsOnlyKeys("control", "edge");
    }

    @Test
    void aGapOrAnUnprovenAddressMakesAMatchUncertain() {
        Findings match = new Findings(
                List.of(new Findings.Match("shop", Findings.Basis.ADDRESS, 6, "", "", "", 0, 1)), List.of());
        Findings gap = new Findings(List.of(), List.of(new Findings.Gap(0, 1, "", "it is down")));

        assertThat(AbuseTraceCommand.text(TraceResult.of(QUERY, Map.of("a", match), true)))
                .contains("belongs to the project shop");
        assertThat(AbuseTraceCommand.text(TraceResult.of(QUERY, Map.of("a", match, "b", gap), true)))
                .contains("cannot rule out", "it is down");
        assertThat(TraceResult.of(QUERY, Map.of("a", match), false).project()).isEmpty();
    }

    private static PeerStatus peer(String name, String address, String seenAt, long handshake) {
        return new PeerStatus(
                name,
                "node",
                address,
                "",
                "",
                "",
                PeerStatus.State.DIRECT,
                "",
                List.of(),
                List.of(new PeerStatus.PathStatus("", "smesh0", seenAt + ":21820", handshake, true, true, 1, 1420)));
    }
}
