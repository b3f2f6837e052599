// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import java.util.Optional;
import net.statemesh.kube.embedded.crud.Follower;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.store.ObjectKey;

/** Keeps the usage in the status of ResourceQuotas up to date. */
public final class QuotaStatus implements AutoCloseable {

    private final QuotaCount count;
    private final Follower<String> follower;

    public QuotaStatus(ObjectWriter writer) {
        count = new QuotaCount(writer);
        follower = new Follower<>("quota-status", writer.store(), this::recount);
        follower.follow(
                "",
                change -> Optional.of(change.object().key())
                        .filter(key -> !key.namespace().isEmpty())
                        .filter(key -> change.previous() == null
                                || change.removed()
                                || QuotaCount.CHANGING.contains(key.resource()))
                        .map(ObjectKey::namespace));
        writer.store()
                .list(QuotaCount.QUOTAS, "")
                .objects()
                .forEach(quota -> follower.lookAt(quota.key().namespace()));
    }

    /** Updates the status of a namespace's quotas synchronously. */
    public void recount(String namespace) {
        count.recount(namespace);
    }

    QuotaCount count() {
        return count;
    }

    @Override
    public void close() {
        follower.close();
    }
}
