// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.price.PriceList;
import net.statemesh.machine.Json;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Interval;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the evidence of masters and routers in ConfigMaps until it is collected. A fixed set of names bounds the queue,
 * and adding throws when it is nearly full.
 */
public final class ZoneQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneQueue.class);
    private static final ObjectReader EVIDENCE =
            Json.standard().readerFor(Evidence.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    private static final String LABEL = ApiGroup.GROUP + "/evidence";
    private static final String KEY = "evidence";
    private static final int SLOTS = 4096;
    private static final int MAX_PROBES = 16;
    private static final long PAGE_SIZE = 50;

    private final KubernetesClient client;

    public ZoneQueue(KubernetesClient client) {
        this.client = client;
    }

    /** Whether a billing period or an evidence window has ended between two times. */
    static boolean windowEnded(PriceList list, long before, long now) {
        return before / list.periodSeconds() != now / list.periodSeconds()
                || before / Evidence.WINDOW_SECONDS != now / Evidence.WINDOW_SECONDS;
    }

    static List<Evidence> batches(String source, long sequence, Collection<? extends Interval> rows) {
        return rows.stream()
                .gather(Gatherers.windowFixed(Evidence.MAX_ROWS))
                .map(batch -> Evidence.of(source, sequence, batch))
                .toList();
    }

    void add(Evidence evidence) {
        ConfigMapBuilder entry =
                new ConfigMapBuilder().addToData(KEY, Json.tree(evidence).toString());
        for (int probe = 0; probe < MAX_PROBES; probe++) {
            ObjectMeta slot = MeteringObjects.named(
                    "evidence-" + ThreadLocalRandom.current().nextInt(SLOTS));
            slot.setLabels(Map.of(LABEL, "true"));
            try {
                client.resource(entry.withMetadata(slot).build()).create();
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
        throw new KubernetesClientException("the queue of usage evidence is full; check that the billing service runs");
    }

    /** Passes each entry to {@code store}, and deletes it only afterwards. Malformed entries are discarded. */
    public void drainTo(Consumer<Evidence> store) {
        for (int page = 0; page <= SLOTS / PAGE_SIZE; page++) {
            List<ConfigMap> entries = client.configMaps()
                    .inNamespace(PriceList.NAMESPACE)
                    .withLabel(LABEL)
                    .list(new ListOptionsBuilder().withLimit(PAGE_SIZE).build())
                    .getItems();
            for (ConfigMap entry : entries) {
                try {
                    Evidence evidence = EVIDENCE.readValue(entry.getData().getOrDefault(KEY, ""));
                    store.accept(evidence);
                } catch (JsonProcessingException e) {
                    LOG.error(
                            "event=evidence-discarded name={}",
                            entry.getMetadata().getName(),
                            e);
                }
                client.resource(entry)
                        .lockResourceVersion(entry.getMetadata().getResourceVersion())
                        .delete();
            }
            if (entries.size() < PAGE_SIZE) {
                return;
            }
        }
    }

    /** The epoch second up to which the master has queued its observations, or 0. */
    public long observedUntil() {
        return Checkpoint.read(client).map(Checkpoint::observedUntil).orElse(0L);
    }

    /**
     * Pods that were created before this epoch second pay for their requests, as all do until the master is upgraded.
     */
    public long limitsFrom() {
        return Checkpoint.limitsFrom(client, Long.MAX_VALUE);
    }
}
