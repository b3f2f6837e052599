// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import org.junit.jupiter.api.Test;

class DirectoryPlanTest {
    private static final DirectoryPlan PLAN = new DirectoryPlan(
            new TreeMap<>(Map.of("a", "10.0.0.1", "b", "10.0.0.2", "c", "10.0.0.3", "d", "10.0.0.4")),
            "10.1.0.1:10273");

    private static View leaving(String node, String... voters) {
        List<Host> hosts = PLAN.addresses().keySet().stream()
                .map(name -> new Host(
                        name, name, name.equals(node) ? Host.Use.LEAVING : Host.Use.OPEN, 0, 1, 0, 1, Set.of()))
                .toList();
        return new View(0, List.of(), Map.of(), List.of(), hosts, Map.of(), List.of(voters));
    }

    @Test
    void storedBulletinAdmitsNodesOnlyAtTheirGrantedAddresses() {
        Node granted = new NodeBuilder()
                .withNewMetadata()
                .withName("a")
                .addToAnnotations("grant.statemesh.net/address", "10.32.4.1")
                .endMetadata()
                .build();
        Node other =
                new NodeBuilder().withNewMetadata().withName("b").endMetadata().build();
        Directory planned = Directory.ofFounders(List.of(), "y:3")
                .withNodeAddresses(ControlMembership.grantedAddresses(List.of(granted, other)));

        Directory stored = Bulletin.of(new Bulletin(UUID.randomUUID(), "", planned).toConfigMap(null))
                .directory();

        assertThat(stored).isEqualTo(planned);
        assertThat(stored.admits("a", InetAddress.ofLiteral("10.32.4.1"))).isTrue();
        assertThat(stored.admits("a", InetAddress.ofLiteral("10.32.4.2"))).isFalse();
        assertThat(stored.admits("b", InetAddress.ofLiteral("10.32.4.1"))).isFalse();
    }

    @Test
    void changeStaysPlannedWhileItIsUnderWayAndNobodyFoundsAnyMore() {
        Directory planned = PLAN.after(PLAN.first(), leaving("a", "a", "b", "c"));

        assertThat(planned.founding()).isFalse();
        assertThat(planned.next()).extracting(Voter::node).containsExactly("a", "b", "c", "d");
        assertThat(PLAN.after(planned, leaving("a"))).isEqualTo(planned);
        assertThat(PLAN.after(planned, leaving("a", "a", "b", "c", "d")).next())
                .extracting(Voter::node)
                .containsExactly("b", "c", "d");
    }

    @Test
    void voterThatMovedIsFoundWithoutALeaderAndThoseWithoutAPodKeepTheirAddresses() {
        Directory moved =
                new DirectoryPlan(new TreeMap<>(Map.of("b", "fd00::2")), "10.1.0.9:10273").moved(PLAN.first());

        assertThat(moved.all())
                .extracting(Voter::raftAddress)
                .containsExactly("10.0.0.1:10271", "[fd00::2]:10271", "10.0.0.3:10271");
        assertThat(moved.controllerAddress()).isEqualTo("10.1.0.9:10273");
    }

    @Test
    void bulletinOfFormatOneIsRead() {
        Bulletin read = Bulletin.of(
                new ConfigMapBuilder().addToData("directory.json", """
                {"installation": "00000000-0000-0001-0000-000000000002", "authority": "PEM", "directory": {
                 "voters": [{"node": "a", "address": "x:1", "raftAddress": "x:2"}], "next": [], "founding": true, "controllerAddress": "y:3"}}
                """).build());

        assertThat(read)
                .isEqualTo(new Bulletin(
                        new UUID(1, 2),
                        "PEM",
                        new Directory(List.of(new Voter("a", "x:1", "x:2")), List.of(), true, "y:3")));
    }
}
