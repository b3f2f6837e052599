// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One list and the watch that follows it. An informer would not do: a version must mean the same membership on all
 * control machines, and an informer's cache passes through states that never existed while it lists again.
 */
final class GrantWatch implements Watcher<ConfigMap> {
    private static final Logger LOG = LoggerFactory.getLogger(GrantWatch.class);

    private final Predicate<MachineEntry> isListed;
    private final Consumer<Membership> listener;
    private final Map<String, Grant> grants = new TreeMap<>();
    private final Map<String, String> revoked = new HashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param isListed whether a revoked entry is listed as revoked; otherwise it is only left out */
    GrantWatch(Predicate<MachineEntry> isListed, Consumer<Membership> listener) {
        this.isListed = isListed;
        this.listener = listener;
    }

    /** Returns when the watch cannot be resumed. */
    void follow(GrantStore store) throws InterruptedException {
        String version = list(store);
        try (Watch _ = store.entries().withResourceVersion(version).watch(this)) {
            closed.await();
        }
    }

    /** Publishes the present membership, and returns its version. */
    String list(GrantStore store) {
        ConfigMapList list = store.entries().list();
        String version = list.getMetadata().getResourceVersion();
        list.getItems().forEach(item -> add(new MachineEntry(item)));
        publish(version);
        return version;
    }

    @Override
    public void eventReceived(Watcher.Action action, ConfigMap item) {
        if (action == Watcher.Action.BOOKMARK || action == Watcher.Action.ERROR) {
            return;
        }
        MachineEntry entry = new MachineEntry(item);
        grants.remove(entry.name());
        revoked.remove(entry.name());
        if (action != Watcher.Action.DELETED) {
            add(entry);
        }
        publish(item.getMetadata().getResourceVersion());
    }

    @Override
    public void onClose(WatcherException cause) {
        closed.countDown();
    }

    private void add(MachineEntry entry) {
        try {
            entry.grant().ifPresent(grant -> {
                if (entry.revocation().isEmpty()) {
                    grants.put(entry.name(), grant);
                } else if (isListed.test(entry)) {
                    revoked.put(entry.name(), grant.id());
                }
            });
        } catch (StateMeshException e) {
            LOG.warn("event=grant-ignored reason=\"{}\"", e.sentence());
        }
    }

    private void publish(String version) {
        listener.accept(
                new Membership(Long.parseLong(version), List.copyOf(grants.values()), Set.copyOf(revoked.values())));
    }
}
