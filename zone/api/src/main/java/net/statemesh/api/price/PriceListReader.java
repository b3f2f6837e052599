// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.price;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the price list. A watch is not possible, because the permission to read it exists only in a metered zone. */
public final class PriceListReader {
    private static final Logger LOG = LoggerFactory.getLogger(PriceListReader.class);
    private static final int REFRESH_SECONDS = 5;

    private final KubernetesClient client;
    private Optional<PriceList> latest = Optional.empty();
    private long readAt;

    public PriceListReader(KubernetesClient client) {
        this.client = client;
    }

    /** Empty in a zone that is not metered. While the list is unreadable or malformed, the previous one applies. */
    public Optional<PriceList> read(long now) {
        if (Math.abs(now - readAt) >= REFRESH_SECONDS) {
            readAt = now;
            try {
                latest = Optional.ofNullable(client.configMaps()
                                .inNamespace(PriceList.NAMESPACE)
                                .withName(PriceList.NAME)
                                .get())
                        .map(found -> PriceList.of(found.getData()));
            } catch (KubernetesClientException e) {
                LOG.debug("event=price-list-not-read", e);
            } catch (StateMeshException e) {
                LOG.warn("event=price-list-ignored cause=\"{}\"", e.sentence());
            }
        }
        return latest;
    }
}
