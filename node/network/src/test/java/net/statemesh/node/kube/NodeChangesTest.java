// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NodeChangesTest {
    @Test
    void onlyTheLossAndReturnOfANodeListAllNodes() {
        AtomicInteger lists = new AtomicInteger();
        NodeChanges changes = new NodeChanges(List::of, LostNodes.only(_ -> lists.incrementAndGet()));

        changes.onAdd(node("True"));
        changes.onUpdate(node("True"), node("Unknown"));
        changes.onDelete(node("True"), false);
        assertThat(lists).hasValue(0);

        changes.onUpdate(node("True"), node("False"));
        changes.onUpdate(node("False"), node("True"));
        changes.onAdd(node("False"));
        changes.onDelete(node("False"), false);
        assertThat(lists).hasValue(4);
    }

    private static Node node(String alive) {
        return new NodeBuilder()
                .withNewStatus()
                .addNewCondition()
                .withType("Alive")
                .withStatus(alive)
                .endCondition()
                .endStatus()
                .build();
    }
}
