// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.api.access.AuditHistories;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.history.History;
import net.statemesh.api.history.HistoryEntry;
import net.statemesh.api.history.HistorySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the changes of a project's account to its audit trail. The API server's audit log cannot have them, because they
 * are in the ledger.
 */
final class BillingAudit {
    private static final int MAX_ATTEMPTS = 3;
    private static final String NAME = AuditHistories.name(AuditHistories.BILLING);
    private static final Logger LOG = LoggerFactory.getLogger(BillingAudit.class);

    private final KubernetesClient client;
    private final InstantSource clock;

    BillingAudit(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    /** The change has been made, so a failure is only logged. {@code value} must not be a secret. */
    synchronized void record(Caller caller, String project, String setting, String value) {
        String user = UserNames.display(caller.name());
        String time = clock.instant().toString();
        LOG.info("event=account-changed project={} user={} setting={} value={}", project, user, setting, value);
        HistoryEntry entry = new HistoryEntry(
                time,
                time,
                1,
                false,
                "update",
                user,
                value,
                "billing/" + setting,
                UUID.randomUUID().toString());
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                append(project, entry);
                return;
            } catch (KubernetesClientException e) {
                LOG.warn(
                        "event=audit-entry-not-written project={} attempt={} cause=\"{}\"",
                        project,
                        attempt,
                        e.getMessage());
            }
        }
    }

    /** Returns who linked this wallet, or empty unless that was the last recorded wallet change. */
    Optional<String> linker(String project, String wallet) {
        return Stream.ofNullable(stored(project))
                .flatMap(history -> history.getSpec().entries().reversed().stream())
                .filter(entry -> "billing/wallet".equals(entry.message()))
                .findFirst()
                .filter(entry -> wallet.equalsIgnoreCase(entry.about()))
                .map(HistoryEntry::actor);
    }

    private @Nullable History stored(String project) {
        return client.resources(History.class)
                .inNamespace(project)
                .withName(NAME)
                .get();
    }

    private void append(String project, HistoryEntry entry) {
        History stored = stored(project);
        History next = stored == null ? new History() : stored;
        List<HistoryEntry> earlier =
                stored == null ? List.of() : stored.getSpec().entries();
        List<HistoryEntry> entries = Stream.concat(earlier.stream(), Stream.of(entry))
                .skip(Math.max(0, earlier.size() + 1 - AuditHistories.MAX_ENTRIES))
                .toList();
        next.setSpec(new HistorySpec(AuditHistories.KIND, AuditHistories.BILLING, entries, null, 0));
        if (stored == null) {
            next.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(project)
                    .withName(NAME)
                    .addToLabels(AuditHistories.LABEL, "true")
                    .build());
            client.resource(next).create();
        } else {
            client.resource(next).update();
        }
    }
}
