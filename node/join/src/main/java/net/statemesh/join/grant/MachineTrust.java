// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.join.protocol.Messages;
import net.statemesh.machine.Json;

/**
 * Records in the grants which machines are asked to use these CAs, and which have confirmed it. The API holds only digests, so write access to it cannot introduce a CA.
 */
public record MachineTrust(KubernetesClient client, String authorities) {
    /** Also an annotation of the Node, which the node service watches. */
    public static final String REQUESTED = "grant.statemesh.net/requested-authorities";

    private static final String CONFIRMED = "grant.statemesh.net/confirmed-authorities";

    /** Returns the enrolled nodes and edge machines. */
    public static List<MachineEntry> members(KubernetesClient client) {
        return new GrantStore(client)
                .entries().list().getItems().stream()
                        .map(MachineEntry::new)
                        .filter(MachineTrust::isMember)
                        .toList();
    }

    public String digest() {
        return Messages.Trust.digestOf(authorities);
    }

    public boolean isRequested(MachineEntry entry) {
        return has(entry, REQUESTED);
    }

    public boolean isConfirmed(MachineEntry entry) {
        return has(entry, CONFIRMED);
    }

    public boolean isBehind(String name) {
        return new GrantStore(client)
                .find(name)
                .filter(entry -> isMember(entry) && !isConfirmed(entry))
                .isPresent();
    }

    public void request(String name) {
        annotate(name, REQUESTED);
        Node node = client.nodes().withName(name).get();
        if (node != null) {
            client.resource(node)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Json.tree(Map.of("metadata", Map.of("annotations", Map.of(REQUESTED, digest()))))
                                    .toString());
        }
    }

    public void confirm(String name) {
        annotate(name, CONFIRMED);
    }

    private void annotate(String name, String key) {
        GrantStore store = new GrantStore(client);
        Optional<MachineEntry> _ = GrantStore.retryOnConflict(() -> store.find(name)
                .filter(entry -> !has(entry, key))
                .map(entry -> store.save(new MachineEntry(entry.stored()
                        .edit()
                        .editMetadata()
                        .addToAnnotations(key, digest())
                        .endMetadata()
                        .build()))));
    }

    private boolean has(MachineEntry entry, String key) {
        return digest().equals(entry.stored().getMetadata().getAnnotations().get(key));
    }

    private static boolean isMember(MachineEntry entry) {
        return entry.terms().isPresent()
                && entry.grant().isPresent()
                && entry.revocation().isEmpty();
    }
}
