// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.machine.Json;

/**
 * The zone's receiver, in the Secret {@code statemesh-system/alerts}. Reads of Secrets are audited, so control machines poll the ConfigMap of
 * the same name, in which they also report their state.
 */
public record ReceiverStore(KubernetesClient client) {
    public static final String READY = "ready";

    private static final String NAME = "alerts";
    private static final String RECEIVER = "receiver";
    private static final String REVISION = "revision";
    private static final String MACHINE = "machine.";

    /** The ConfigMap, which has no secrets. */
    public record Status(ConfigMap stored) {
        public String revision() {
            return stored.getData().getOrDefault(REVISION, "");
        }

        public String receiver() {
            return stored.getData().getOrDefault(RECEIVER, "");
        }

        /** Returns {@link #READY} or a problem, once the machine has seen this revision. */
        public Optional<String> of(String machine) {
            return Optional.ofNullable(stored.getData().get(MACHINE + machine));
        }
    }

    /** Neither write has a precondition, because machines report at any time. Replacing the data discards their earlier reports. */
    public void set(AlertReceiver receiver) {
        ObjectMeta name = new ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(NAME)
                .build();
        client.resource(new SecretBuilder()
                        .withMetadata(name)
                        .addToData(RECEIVER, Base64.getEncoder().encodeToString(Json.bytes(receiver)))
                        .build())
                .forceConflicts()
                .serverSideApply();
        Map<String, String> data = Map.of(REVISION, receiver.revision(), RECEIVER, receiver.toString());
        String replacement = Json.text(List.of(Map.of("op", "add", "path", "/data", "value", data)));
        client.resource(new ConfigMapBuilder().withMetadata(name).withData(data).build())
                .createOr(existing -> existing.patch(PatchContext.of(PatchType.JSON), replacement));
    }

    public void remove() {
        configMap().delete();
        secret().delete();
    }

    /** Empty if the zone has no receiver. */
    public Optional<Status> status() {
        return Optional.ofNullable(configMap().get()).map(Status::new);
    }

    public AlertReceiver read() throws IOException {
        return AlertReceiver.parse(
                Base64.getDecoder().decode(secret().require().getData().getOrDefault(RECEIVER, "")));
    }

    /** Fails with a conflict if the status has changed since it was read. */
    public void report(Status status, String machine, String state) {
        if (!status.of(machine).equals(Optional.of(state))) {
            client.resource(status.stored()
                            .edit()
                            .addToData(MACHINE + machine, state)
                            .build())
                    .update();
        }
    }

    private Resource<ConfigMap> configMap() {
        return client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(NAME);
    }

    private Resource<Secret> secret() {
        return client.secrets().inNamespace(SystemNames.NAMESPACE).withName(NAME);
    }
}
