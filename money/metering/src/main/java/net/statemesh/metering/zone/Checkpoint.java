// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import net.statemesh.api.price.PriceList;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * The state from which the next leading master continues.
 *
 * @param offers by node name; it omits nodes that have never made an offer
 * @param replicas those whose prices differ from the cap
 */
record Checkpoint(
        long observedUntil, PriceHistory cap, Map<String, PriceHistory> offers, List<ReplicaPrices.Replica> replicas) {
    static final String NAME = "checkpoint";

    private static final String KEY = "v1.json.gz";

    /** It is stored beside the JSON, in which earlier versions accept no new field during a rolling upgrade. */
    private static final String LIMITS_FROM_KEY = "limitsFrom";

    Checkpoint {
        // The checkpoints of earlier versions have no replicas.
        replicas = Objects.requireNonNullElse(replicas, List.of());
    }

    static Optional<Checkpoint> read(KubernetesClient client) {
        ConfigMap stored = stored(client);
        if (stored == null) {
            return Optional.empty();
        }
        byte[] bytes = Base64.getDecoder().decode(stored.getBinaryData().getOrDefault(KEY, ""));
        try (InputStream json = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return Optional.of(Json.standard().readValue(json, Checkpoint.class));
        } catch (IOException e) {
            throw new UncheckedIOException("the ConfigMap " + PriceList.NAMESPACE + "/" + NAME + " is damaged", e);
        }
    }

    /**
     * Returns the second from which new pods pay for their limits: 0 without a checkpoint, and {@code unset} if an
     * earlier version wrote it.
     */
    static long limitsFrom(KubernetesClient client, long unset) {
        ConfigMap stored = stored(client);
        return stored == null
                ? 0
                : Optional.ofNullable(stored.getData().get(LIMITS_FROM_KEY))
                        .map(Long::parseLong)
                        .orElse(unset);
    }

    private static @Nullable ConfigMap stored(KubernetesClient client) {
        return client.configMaps()
                .inNamespace(PriceList.NAMESPACE)
                .withName(NAME)
                .get();
    }

    void write(KubernetesClient client, long limitsFrom) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Json.standard().writeValue(new GZIPOutputStream(bytes), this);
        client.resource(new ConfigMapBuilder()
                        .withMetadata(MeteringObjects.named(NAME))
                        .addToData(LIMITS_FROM_KEY, Long.toString(limitsFrom))
                        .addToBinaryData(KEY, Base64.getEncoder().encodeToString(bytes.toByteArray()))
                        .build())
                .createOr(existing -> existing.update());
    }
}
