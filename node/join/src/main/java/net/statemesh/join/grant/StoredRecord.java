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
            ConfigMap stored = resource().get();
            Optional<T> before = Optional.ofNullable(stored).map(found -> parse(found, type));
            Optional<T> after = change.apply(before);
            if (after.isPresent() && !after.equals(before)) {
                Resource<ConfigMap> next = client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(GrantRoles.NAMESPACE)
                        .withName(name)
                        .withLabels(labels)
                        .withResourceVersion(
                                stored == null ? null : stored.getMetadata().getResourceVersion())
                        .endMetadata()
                        .addToData(KEY, EnrollmentJson.write(after.get()))
                        .build());
                ConfigMap _ = stored == null ? next.create() : next.update();
            }
            return after;
        });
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
