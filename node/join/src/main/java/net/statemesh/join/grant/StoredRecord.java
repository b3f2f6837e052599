// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.EnrollmentJson;
import org.jspecify.annotations.Nullable;

/** A record as JSON in a ConfigMap beside the grants. Its name must have a dot, which the names of machines lack. */
public record StoredRecord<T extends Record>(
        KubernetesClient client, String name, Class<T> type, Map<String, String> labels) {
    private static final String KEY = "record";

    public Optional<T> read() {
        return Optional.ofNullable(resource().get()).map(stored -> parse(stored, type));
    }

    /** Changes the record with a compare-and-set, and returns the result. An empty result writes nothing. */
    public Optional<T> change(UnaryOperator<Optional<T>> change) {
        return GrantStore.retryOnConflict(() -> {
            Version<T> before = version();
            Optional<T> after = change.apply(before.value());
            after.ifPresent(next -> replace(before, next));
            return after;
        });
    }

    /** The record as it was read. */
    record Version<V>(Optional<V> value, @Nullable String resourceVersion) {}

    Version<T> version() {
        ConfigMap stored = resource().get();
        return stored == null
                ? new Version<>(Optional.empty(), null)
                : new Version<>(
                        Optional.of(parse(stored, type)), stored.getMetadata().getResourceVersion());
    }

    /** Writes a different value, and fails with a conflict if the record has changed since it was read. */
    void replace(Version<T> before, T value) {
        if (before.value().equals(Optional.of(value))) {
            return;
        }
        Resource<ConfigMap> next = client.resource(new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(GrantRoles.NAMESPACE)
                .withName(name)
                .withLabels(labels)
                .withResourceVersion(before.resourceVersion())
                .endMetadata()
                .addToData(KEY, EnrollmentJson.write(value))
                .build());
        ConfigMap _ = before.value().isEmpty() ? next.create() : next.update();
    }

    public void delete() {
        resource().delete();
    }

    static <T> T parse(ConfigMap stored, Class<T> type) {
        try {
            return EnrollmentJson.read(stored.getData().getOrDefault(KEY, ""), type);
        } catch (IOException e) {
            String name = stored.getMetadata().getName();
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNAVAILABLE,
                    "the ConfigMap " + name + " is damaged: " + e.getMessage() + ".",
                    "kubectl -n " + GrantRoles.NAMESPACE + " delete configmap " + name);
        }
    }

    private Resource<ConfigMap> resource() {
        return client.configMaps().inNamespace(GrantRoles.NAMESPACE).withName(name);
    }
}
