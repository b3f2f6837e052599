// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.history;

import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.history.History;
import net.statemesh.api.history.HistoryEntry;
import net.statemesh.api.history.HistorySpec;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.history.Chronicle;
import net.statemesh.zone.plan.history.Subject;

/**
 * Reads and writes Histories, which keep an object's Events after they expire. {@code Chronicle.written} merges and
 * prunes entries. A concurrent change causes a conflict.
 */
final class Histories {
    private final KubernetesClient client;

    Histories(KubernetesClient client) {
        this.client = client;
    }

    /** Reads one page at a time. */
    void forEach(long pageSize, Consumer<History> action) {
        String next = null;
        do {
            KubernetesResourceList<History> page = client.resources(History.class)
                    .inAnyNamespace()
                    .list(new ListOptionsBuilder()
                            .withLimit(pageSize)
                            .withContinue(next)
                            .build());
            page.getItems().forEach(action);
            next = page.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
    }

    void add(Subject subject, Collection<HistoryEntry> happened, Instant now) {
        History history = client.resources(History.class)
                .inNamespace(subject.namespace())
                .withName(subject.historyName())
                .get();
        if (history != null) {
            write(history, Chronicle.written(history.getSpec(), happened, now));
            return;
        }
        History first = new History();
        first.setMetadata(ObjectMetadata.named(subject.namespace(), subject.historyName()));
        first.setSpec(Chronicle.written(HistorySpec.of(subject.kind(), subject.name()), happened, now));
        client.resource(first).create();
    }

    /** Removes expired entries. */
    void prune(History history, Instant now) {
        write(history, Chronicle.written(history.getSpec(), List.of(), now));
    }

    void delete(History history) {
        ExactDeletion.delete(client, history);
    }

    private void write(History history, HistorySpec next) {
        if (!next.equals(history.getSpec())) {
            history.setSpec(next);
            client.resource(history).update();
        }
    }
}
